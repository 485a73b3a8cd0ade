// Writes out the figures that people shorten in chat, so that a language model may spell them in full.

import { minutesOf, startBefore } from '../../values/clock-time.ts'
import { HOUR, MINUTE } from '../../values/scan/lengths.ts'
import { scan } from '../../values/scan/scan.ts'
import type { ScannedValue } from '../../values/types.ts'

/** In "2 to 15%" and "10 -> 50MB", the unit holds for both ends. */
const SHARED_UNIT =
  /(?<![\w#:.,-])(\d[\d.,]{0,12})(?: to | ?(?:-{1,2}>|=>|→|–|\.\.) ?|-)(\d[\d.,]{0,12})(%| ?[a-z]{1,12}\b)/gi
/** The scanner takes "on 4.87." for a day. */
const AT_SENTENCE_END = /(?<![\d.])\d+\.\d+(?=\.(?:\s|$))/g

const DAY = 24 * HOUR
/** A setting, such as a TTL, counts nothing and has no commas. */
const SETTING = /(?<![\w.,])\d{2,6}00(?![\w%]|[.,]\d| [a-z]+s\b)/g
const RANGE = /\d:\d\d\D{1,12}\d\d?:\d\d/

function rangeMinutes({ kind, parts }: ScannedValue): number[] {
  const { fromTime, toTime, ...others } = parts ?? {}
  if (kind !== 'range' || !fromTime || !toTime || Object.values(others).some(Boolean)) return []
  const minutes = minutesOf(toTime) - minutesOf(startBefore(fromTime, toTime))
  return [minutes < 0 ? minutes + DAY / MINUTE : minutes]
}

/** The lengths that people read off without a sum: "24 hours" for a TTL of 86400, and "80 minutes" for "23:00 to 00:20". */
export function impliedLengths(material: string): string[] {
  const settings = (material.match(SETTING) ?? []).map(Number).filter((seconds) => seconds % HOUR === 0)
  const ranges = material.split('\n').flatMap((line) => (RANGE.test(line) ? scan(line).flatMap(rangeMinutes) : []))
  return [...settings.map((seconds) => `${seconds / HOUR} hours`), ...ranges.map((minutes) => `${minutes} minutes`)]
}

/** The material, with a further line for each figure that it has shortened. */
export function writtenOut(material: string): string {
  const ends = [...material.matchAll(SHARED_UNIT)].flatMap(([, from, to, unit]) => [`${from}${unit}`, `${to}${unit}`])
  return [
    material,
    ...new Set([...ends, ...(material.match(AT_SENTENCE_END) ?? []), ...impliedLengths(material)]),
  ].join('\n')
}

/** Whether the material has an amount's number before a word that begins as its unit does, as "9 gig" is for "9 GB". */
export function hasShortUnit(amount: string, material: string): boolean {
  const [, number = '', letter] = /^([\d.,]+) ?([a-z])/i.exec(amount) ?? []
  if (!letter) return false
  return new RegExp(`(?<![\\d.,:])${RegExp.escape(number)} ?${letter}[a-z]{0,4}\\b`, 'i').test(material)
}

/** The bare numbers that a value may be written as, such as 14 for two weeks. */
export function numbersFor({ kind, value }: ScannedValue): number[] {
  if (kind !== 'length') return [value]
  return [value / MINUTE, ...[value / HOUR, value / DAY].filter(Number.isInteger)]
}
