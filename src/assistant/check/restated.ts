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

/** Reads a numeral in the English and in the German way: "1,296" gives 1296 and 1.296. */
const readingsOf = (numeral: string): number[] =>
  [/[, '’](?=\d{3}\b)/g, /[. '’](?=\d{3}\b)/g].map((groups) => Number(numeral.replace(groups, '').replace(',', '.')))

/** Finds a quote in a line, and scans it with the words around it. Undefined if it isn't there. */
function findQuote(quote: string, line: string): Source | undefined {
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
  const bareNumbers = values.filter(({ kind }) => kind === 'number')
  const spelledOut = bareNumbers.flatMap(({ text, value }) => (/^[\d.,]+$/.test(text) ? [] : value))
  return {
    numbers: [...(quote.match(NUMERAL) ?? []).flatMap(readingsOf), ...spelledOut].filter(Number.isFinite),
    values,
    isCount: bareNumbers.some(({ to }) => COUNTED.test(near.slice(to))),
  }
}

/** Whether a quote such as "half 4" or "ten to two" can mean this minute of the day: each of its numbers is the hour or the minute. */
function mayBeTime(time: number, { numbers, values, isCount }: Source, facts: string): boolean {
  const hour = Math.floor(time / 60)
  const minute = time % 60
  const nearHours = minute === 0 ? [hour] : [hour, (hour + 1) % 24]
  const hours = nearHours.flatMap((each) => [each, each % 12 || 12])
  // As in "0140" and "01.40".
  const runTogether = [hour, hour % 12 || 12].flatMap((each) => [100 * each + minute, (100 * each + minute) / 100])
  const minutes = [minute, 60 - minute]
  const quoteHas = (parts: readonly number[]): boolean =>
    numbers.some((each) => [...parts, ...runTogether].includes(each))
  // The scanner takes the "quarter" of "quarter past" for three months, and "9h24" for a length.
  function isNoTime({ kind, value, text }: ScannedValue): boolean {
    if (kind === 'part') return !minutes.includes(60 * value)
    return kind === 'length' ? /\d.*\D$/.test(text) : kind !== 'number'
  }
  const isPart = (number: number): boolean => [...hours, ...minutes, ...runTogether].includes(number)
  if (isCount || values.some(isNoTime) || !numbers.every(isPart)) return false
  // "From :24" leaves its hour to the messages around it.
  const isKnownHour = nearHours.some((each) => facts.includes(`${`${each}`.padStart(2, '0')}:`))
  // With the hour alone, the minute has to be one that words can give, as "half" and "quarter" do.
  return quoteHas(hours) ? quoteHas(minutes) || minute % 15 === 0 : quoteHas(minutes) && isKnownHour
}

/** Whether a quote can mean this amount: it has its number, perhaps in a larger unit, and no other unit or counted thing. */
function mayBeAmount({ kind, text, value }: ScannedValue, { numbers, values, isCount }: Source): boolean {
  const numeralOf = (words: string): number => Number(words.match(NUMERAL)?.[0]?.replaceAll(',', ''))
  const isSame = (a: number, b: number): boolean => Math.abs(a - b) <= 1e-9 * Math.abs(b)
  const numeral = numeralOf(text)
  const withUnits = values.filter((each) => each.kind !== 'number')
  if (withUnits.some((each) => MOMENTS.includes(each.kind))) return false
  if (kind === 'number') return numbers.some((each) => isSame(each, value))
  const hasSameUnit = (each: ScannedValue): boolean =>
    each.kind === kind && isSame(each.value / numeralOf(each.text), value / numeral)
  if (withUnits[0]) return withUnits.every(hasSameUnit) && numbers.includes(numeral)
  return !isCount && numbers.some((each) => isSame(each, value) || (each === numeral && numeral > SMALL))
}

/**
 * Puts each restated figure in its place, and says whether its quote backs it.
 * @param said what people have written
 * @param facts all of the material
 */
export function withRestated(text: string, said: string, facts: string): { text: string; restated: Restated[] } {
  const restated: Restated[] = []
  function checkQuote(_: string, figure: string, quote: string): string {
    if (restated.length >= MOST_CHECKED || quote.trim() === '') return figure
    const [value, secondValue] = scan(figure)
    const isTime = value?.kind === 'time'
    const lines = said.split('\n').filter((line) => line.toLowerCase().includes(quote.trim().toLowerCase()))
    const sources = lines.slice(0, MOST_CHECKED).flatMap((line) => findQuote(quote.trim(), line) ?? [])
    const backs = (source: Source): boolean =>
      value !== undefined && (isTime ? mayBeTime(minutesOf(figure), source, facts) : mayBeAmount(value, source))
    const objection = sources[0]
      ? `${quoted(quote)} doesn't say ${quoted(figure)}.`
      : `Nobody wrote ${quoted(quote)}.`
    // Only the figure's first value is checked, so a figure with a second one is never backed.
    restated.push({ figure, isTime, fault: !secondValue && sources.some(backs) ? undefined : objection })
    return figure
  }
  // Commands have braces too, as in `awk '{print $1 from "x"}'`.
  const code = [...text.matchAll(CODE)]
  const isInCode = (at: number): boolean =>
    code.some(({ index, 0: words }) => at > index && at < index + words.length)
  const filled = text.replace(RESTATED, (whole, figure: string, quote: string, at: number) =>
    /^\W?\d/.test(figure) || !isInCode(at) ? checkQuote(whole, figure, quote) : whole,
  )
  return { text: filled.replace(UNMARKED, checkQuote), restated }
}
