// Checks the figures that a language model restates from people's words, as in {16:30 from 'half 4'}.
//
// A model reads any spelling better than we do. So the quote only has to be there, have the figure's numbers, and not be something else.

import { quoted } from '../../lib/refusal.ts'
import { words } from '../../lib/search/words.ts'
import { minutesOf } from '../../values/clock-time.ts'
import { scan } from '../../values/scan/scan.ts'
import type { ScannedValue } from '../../values/types.ts'
import { SMALL } from './common-figures.ts'
import { COUNTED } from './figures.ts'
import { findExactly } from './said.ts'

export interface Restated {
  readonly figure: string
  readonly isTime: boolean
  /** Why the quote doesn't back the figure. */
  readonly fault: string | undefined
}

/** Code, which may be left open at the end of a text. */
export const CODE = /(`{3,}|~{3,})[\s\S]*?(\1|$)|(`+)[^`]*(\3|$)/g
/** Wider than the prompt's form, since readers would see the braces of any that it misses. */
const RESTATED = /\{=? *([^{}\n"\s][^{}\n"]{0,60}?),? from ['"`“‘„«]([^{}\n]{0,300}?)['"`”’“»] ?\}/gi
/** If the quote has no marks, it has to begin with its figure. */
const UNMARKED = /\{(?:= ?)?([$€£]?\d[^{}\n'"]{0,30}?) from ([\p{L}\d:][^{}\n'"]{0,80})\}/gu
/** Each is looked for in all of the thread. */
const MOST_CHECKED = 60
/** The words around a quote decide what its number is. */
const AROUND = 40
const NUMERAL = /\d+(?:[.,]\d+|[ '’]\d{3}(?!\d))*/g
const BEFORE_TIME = ['at', 'until', 'till']
const MOMENTS = ['time', 'range', 'day', 'period']

/** A quote where it stands. */
interface Source {
  /** Its numbers. One with a point or a comma counts in both ways to read that. */
  readonly numbers: readonly number[]
  /** The values that it has or is a part of. */
  readonly values: readonly ScannedValue[]
  /** Its number counts things, as in "16 pods". */
  readonly isCount: boolean
}

const readingsOf = (numeral: string): number[] =>
  [/[, '’](?=\d{3}\b)/g, /[. '’](?=\d{3}\b)/g].map((groups) => Number(numeral.replace(groups, '').replace(',', '.')))

function findSource(quote: string, line: string): Source | undefined {
  const range = findExactly(quote, line)
  if (!range) return undefined
  const start = Math.max(0, range.from - AROUND)
  const near = line.slice(start, range.to + AROUND)
  // "At 20h" is a time of day, though the scanner finds a length.
  const isAsScanned = ({ kind, text, from }: ScannedValue): boolean =>
    kind !== 'length' || !text.endsWith('h') || !BEFORE_TIME.includes(words(near.slice(0, from)).at(-1) ?? '')
  const values = scan(near).filter(
    (each) => start + each.from < range.to && start + each.to > range.from && isAsScanned(each),
  )
  const bare = values.filter(({ kind }) => kind === 'number')
  const spelled = bare.flatMap(({ text, value }) => (/^[\d.,]+$/.test(text) ? [] : value))
  return {
    numbers: [...(quote.match(NUMERAL) ?? []).flatMap(readingsOf), ...spelled].filter(Number.isFinite),
    values,
    isCount: bare.some(({ to }) => COUNTED.test(near.slice(to))),
  }
}

/** Each number of the quote has to be its hour or its minute. "Ten to two" counts back from the next hour. */
function mayBeTime(time: number, { numbers, values, isCount }: Source, facts: string): boolean {
  const hour = Math.floor(time / 60)
  const minute = time % 60
  const near = minute === 0 ? [hour] : [hour, (hour + 1) % 24]
  const hours = near.flatMap((each) => [each, each % 12 || 12])
  // As in "0140" and "01.40".
  const whole = [hour, hour % 12 || 12].flatMap((each) => [100 * each + minute, (100 * each + minute) / 100])
  const minutes = [minute, 60 - minute]
  const has = (parts: readonly number[]): boolean => numbers.some((each) => [...parts, ...whole].includes(each))
  // The scanner takes the "quarter" of "quarter past" for three months, and "9h24" for a length.
  const isOther = ({ kind, value, text }: ScannedValue): boolean =>
    kind === 'part' ? !minutes.includes(60 * value) : kind !== 'number' && !(kind === 'length' && !/\d.*\D$/.test(text))
  const isPart = (number: number): boolean => [...hours, ...minutes, ...whole].includes(number)
  if (isCount || values.some(isOther) || !numbers.every(isPart)) return false
  // "From :24" leaves its hour to the messages around it.
  const isKnownHour = near.some((each) => facts.includes(`${`${each}`.padStart(2, '0')}:`))
  return has(hours) ? has(minutes) || minute % 15 === 0 : has(minutes) && isKnownHour
}

/** The figure has to be the quote's number, perhaps in a larger unit. A number that has a unit or counts things keeps that. */
function mayBeAmount({ kind, text, value }: ScannedValue, { numbers, values, isCount }: Source): boolean {
  const numeralOf = (words: string): number => Number(words.match(NUMERAL)?.[0]?.replaceAll(',', ''))
  const isSame = (a: number, b: number): boolean => Math.abs(a - b) <= 1e-9 * Math.abs(b)
  const numeral = numeralOf(text)
  const units = values.filter((each) => each.kind !== 'number')
  if (units.some((each) => MOMENTS.includes(each.kind))) return false
  if (kind === 'number') return numbers.some((each) => isSame(each, value))
  const hasSameUnit = (each: ScannedValue): boolean =>
    each.kind === kind && isSame(each.value / numeralOf(each.text), value / numeral)
  if (units[0]) return units.every(hasSameUnit) && numbers.includes(numeral)
  return !isCount && numbers.some((each) => isSame(each, value) || (each === numeral && numeral > SMALL))
}

/**
 * Puts each restated figure in its place, and says whether its quote backs it.
 * @param said what people have written
 * @param facts all of the material
 */
export function withRestated(text: string, said: string, facts: string): { text: string; restated: Restated[] } {
  const restated: Restated[] = []
  function fill(_: string, figure: string, quote: string): string {
    if (restated.length >= MOST_CHECKED || quote.trim() === '') return figure
    const [value, other] = scan(figure)
    const isTime = value?.kind === 'time'
    const lines = said.split('\n').filter((line) => line.toLowerCase().includes(quote.trim().toLowerCase()))
    const sources = lines.slice(0, MOST_CHECKED).flatMap((line) => findSource(quote.trim(), line) ?? [])
    const backs = (source: Source): boolean =>
      value !== undefined && (isTime ? mayBeTime(minutesOf(figure), source, facts) : mayBeAmount(value, source))
    const why = sources[0] ? `${quoted(quote)} doesn't say ${quoted(figure)}.` : `Nobody wrote ${quoted(quote)}.`
    restated.push({ figure, isTime, fault: !other && sources.some(backs) ? undefined : why })
    return figure
  }
  // Commands have braces too, as in `awk '{print $1 from "x"}'`.
  const code = [...text.matchAll(CODE)]
  const isInCode = (at: number): boolean => code.some(({ index, 0: words }) => at > index && at < index + words.length)
  const filled = text.replace(RESTATED, (whole, figure: string, quote: string, at: number) =>
    /^\W?\d/.test(figure) || !isInCode(at) ? fill(whole, figure, quote) : whole,
  )
  return { text: filled.replace(UNMARKED, fill), restated }
}
