// The figures that a language model may use without a sum: the calendar's, small counts, and other spellings of what people wrote.

import { ONE, type Ratio, sub, toNumber } from '../../lib/math/rational.ts'
import { minutesOf, startBefore } from '../../values/clock-time.ts'
import { lowerEndsIn, valuesInMessage } from '../../values/messages.ts'
import { HOUR, MINUTE } from '../../values/scan/lengths.ts'
import { scan } from '../../values/scan/scan.ts'
import type { ScannedValue } from '../../values/types.ts'
import { isShare } from '../../values/values.ts'

/** Numbers up to this one are in any material, as those of entries and phases. In words, they usually count things that it lists. */
export const SMALL = 12

export const speaksOfBudget = (text: string): boolean =>
  letterWords(text).some((word) => word.includes('budget') || word === 'slo' || word === 'slos')

/** The shares and lengths in the sentences of a checked answer that speak of a budget. The check skips code, so this does too. */
export const costsIn = (answer: string): string[] =>
  answer
    .replace(/`[^`]*`/g, '…')
    .split(/(?<=[.!?]) |\n/)
    .filter(speaksOfBudget)
    .flatMap((sentence) => scan(sentence))
    .flatMap(({ kind, text }) => (kind === 'percent' || kind === 'length' ? text : []))

const WINDOW_DAYS = [7, 28, 30, 31, 90, 365, 365.25]
/** A day and each window in days, hours, minutes and seconds, then the weeks of a year, an average month, and the steps of bytes. */
const CONVERSIONS = new Set([
  ...[1, ...WINDOW_DAYS].flatMap((days) => [1, 24, 1440, 86_400].map((each) => days * each)),
  ...[52, 30.4, 30.44, 730, 43_800, 1024, 1e6, 1e9],
])

/** Whether a sum may multiply or divide by this without a source. */
export function isCommonFactor(operand: string): boolean {
  const value = Number(operand.replaceAll(',', ''))
  return (
    CONVERSIONS.has(value) ||
    (Number.isInteger(value) && value <= SMALL) ||
    ['1s', '1h', '24h', '1d'].includes(operand)
  )
}

export const isWindowLength = (seconds: number): boolean => WINDOW_DAYS.includes(seconds / 86_400)

/** Whether so many minutes are a day or a window, of which a target allows a share. */
export const isPeriodLength = (minutes: number): boolean =>
  [1, 30.4, 30.44, 365 / 12, ...WINDOW_DAYS].some((days) => Math.abs(days * 1440 - minutes) < 0.5)

/** Whether these multiply to a window in minutes, the unit of every sum, as 30 * 24 * 60 does. */
export function makesWindow(operands: readonly string[]): boolean {
  const product = operands.reduce((soFar, operand) => soFar * Number(operand.replaceAll(',', '')), 1)
  return isWindowLength(product * 60)
}

const USUAL_TARGETS = ['99', '99.5', '99.9', '99.95', '99.99', '99.995', '99.999', '99.9999']

export const isUsualTarget = (percent: string): boolean => USUAL_TARGETS.includes(String(Number(percent)))

/** The runs of letters in a text, in lower case. */
export const letterWords = (text: string): string[] => text.toLowerCase().match(/\p{L}+/gu) ?? []

/** In "2 to 15%" and "10 -> 50MB", the unit holds for both ends. */
const SHARED_UNIT =
  /(?<![\w#:.,-])(\d[\d.,]{0,12})(?: to | ?(?:-{1,2}>|=>|→|–|\.\.) ?|-)(\d[\d.,]{0,12})(%| ?[a-z]{1,12}\b)/gi
/** The scanner takes "on 4.87." for a day. */
const AT_SENTENCE_END = /(?<![\d.])\d+\.\d+(?=\.(?:\s|$))/g

const DAY = 24 * HOUR
/** A setting, such as a TTL, counts nothing and has no commas. */
const SETTING = /(?<![\w.,])\d{2,6}00(?![\w%]|[.,]\d| [a-z]+s\b)/g
const RANGE = /\d:\d\d\D{1,12}\d\d?:\d\d/

/** The length of a range of two bare times: "23:00 to 00:20" gives [80]. Empty for any other value. */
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

/** The material, with a further line for each figure that it has shortened. "2 to 15%" adds "2%" and "15%". */
export function withFiguresSpelledOut(material: string): string {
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

/** A text with more counts than this is a table or a log, in which some quotient fits any share. */
const MOST_COUNTS = 6

/** Each fraction that a text may stand for, with its rest. "58%", "0.58" and "58 of 100" all give 0.58 and 0.42. */
export function sharesIn(text: string): number[] {
  const values = scan(text)
  const counts = values.flatMap(({ kind, value }) => (kind === 'number' || kind === 'rate' ? value : []))
  const quotients = counts.length > MOST_COUNTS ? [] : counts.flatMap((part) => counts.map((whole) => part / whole))
  const stated = [...values, ...valuesInMessage(text), ...lowerEndsIn(text)].filter(isShare).map(({ value }) => value)
  return [...stated, ...counts, ...quotients]
    .filter((each) => each > 0 && each < 1)
    .flatMap((each) => [each, 1 - each])
}

/** People give no finer fraction in words. */
const FINEST_FRACTION = 12n

/** The exact fractions that a text states, each with its rest. "A third" gives 1/3 and 2/3. */
export const statedShares = (text: string): Ratio[] =>
  valuesInMessage(text).flatMap((value) =>
    isShare(value) && value.amount ? [value.amount, sub(ONE, value.amount)] : [],
  )

/**
 * Puts the stated fraction in place of each percentage that only rounds it. A model writes "a third" as 33%, which would make 9.9
 * minutes of 10. A percentage that was stated itself stays.
 */
export function withExactFractions(
  written: string,
  stated: readonly Ratio[],
  print: (fraction: Ratio) => string,
): string {
  return written.replace(/(?<![\d.])\d+(?:\.(\d+))?%/g, (percentage, places = '') => {
    const gapTo = (share: Ratio): number => Math.abs(100 * toNumber(share) - Number.parseFloat(percentage))
    if (stated.some((share) => gapTo(share) < 1e-12)) return percentage
    // Two thirds may have been cut off, as in 66%.
    const isRounded = (share: Ratio): boolean => gapTo(share) < 0.9 * 10 ** -places.length
    const fraction = stated.find((share) => share.d <= FINEST_FRACTION && isRounded(share))
    return fraction ? print(fraction) : percentage
  })
}
