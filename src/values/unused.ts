// The one check for values and words that a reading hasn't used. Whether such a value is asked about or only named is up to its reader.

import { quoted, Refusal } from '../lib/refusal.ts'
import { overlap } from './kind.ts'
import type { TextRange } from './types.ts'
import { blankOut } from './values.ts'

type Options = Readonly<Record<string, string>>

/** An amount, or any from the least to the most. */
type Amount = number | readonly [least: number, most: number]

/** A value of a message, with whatever it may stand for. One of several amounts is enough, but a range needs both of its times. */
export interface Meaning extends Partial<TextRange> {
  /** As it was typed. */
  readonly text: string
  readonly numbers?: readonly number[]
  readonly seconds?: readonly number[]
  readonly percents?: readonly number[]
  /** In milliseconds. Its day and its half of the day are values of their own. */
  readonly times?: readonly number[]
  /** 'YYYY-MM-DD', or '-MM-' for a month. A value that has one is only used with it. */
  readonly day?: string | undefined
  /** In milliseconds, where its day is settled too. A range has two. */
  readonly instants?: readonly number[]
  /** By how many seconds a length or an instant may be off, because people round. Under a minute by default. */
  readonly leeway?: number
}

/** What came of a reading. */
export interface Result extends Pick<Meaning, 'numbers' | 'percents' | 'times'> {
  /** The values of the message that went into it as they are, such as a target. */
  readonly taken?: readonly (TextRange | undefined)[]
  /** The stretches of the text that went into it, with every value that they touch. */
  readonly covered?: readonly TextRange[]
  readonly options?: Options
  readonly days?: readonly string[]
  readonly seconds?: readonly Amount[]
  readonly instants?: readonly Amount[]
}

const HALF_DAY_MS = 12 * 3_600_000

/** Whether an option's text has a value, and not as a part of a longer number: "147m" lacks "47". */
const contains = (option: string, value: string): boolean =>
  new RegExp(String.raw`(?<![\d.,])${RegExp.escape(value)}(?![\d.,]*\d)`).test(option)

/** The 2 of "2 outages, 5m and 9m" */
const isCountOf = (option: string, value: string): boolean =>
  option.includes(';') && String(option.split(';').length) === value

function isNear(wanted: number, amount: Amount, leeway: number): boolean {
  const [least, most] = typeof amount === 'number' ? [amount, amount] : amount
  return Math.max(least - wanted, wanted - most) <= leeway
}

const hasAny = (wanted: readonly number[] = [], all: readonly Amount[] = [], leeway = 0): boolean =>
  wanted.some((amount) => all.some((each) => isNear(amount, each, leeway)))

const hasAll = (wanted: readonly number[] = [], all: readonly Amount[] = [], leeway = 0): boolean =>
  wanted.length > 0 && wanted.every((amount) => hasAny([amount], all, leeway))

const hasTimes = (wanted: readonly number[] = [], all: readonly number[] = []): boolean =>
  wanted.length > 0 && wanted.every((at) => all.some((each) => Math.abs(each - at) % HALF_DAY_MS < 60_000))

function isTaken({ from, to }: Meaning, { taken = [], covered = [] }: Result): boolean {
  if (from === undefined || to === undefined) return false
  return taken.some((each) => each?.from === from) || covered.some((each) => overlap(each, { from, to }))
}

export function isUsed(value: Meaning, result: Result): boolean {
  const { text, day, times, leeway = 59 } = value
  if (isTaken(value, result)) return true
  // A value with a day is only used if that day is. If it has times too, they're checked below.
  if (day !== undefined && !result.days?.some((each) => each.includes(day))) return false
  if (day !== undefined && !times) return true
  return (
    Object.values(result.options ?? {}).some((option) => contains(option, text) || isCountOf(option, text)) ||
    hasAny(value.numbers, result.numbers) ||
    hasAny(value.seconds, result.seconds, leeway) ||
    hasAny(value.percents, result.percents, 0.49) ||
    hasTimes(times, result.times) ||
    hasAll(value.instants, result.instants, 1000 * leeway)
  )
}

/** The values of a message that the result lacks. One that no parser took still counts as used if the result has it anyway. */
export const unusedValues = <M extends Meaning>(values: readonly M[], result: Result): M[] =>
  values.filter((value) => !isUsed(value, result))

/** Those of these typed values that none of a call's options has. */
export function unusedTexts(texts: readonly string[], options: Options): string[] {
  const values = texts.map((text) => ({ text }))
  return unusedValues(values, { options }).map(({ text }) => text)
}

/** Number words are mostly no values, as in "the last one". */
export const hasDigits = ({ text }: Pick<Meaning, 'text'>): boolean => /\d/.test(text)

/** These say nothing in any value. */
const FILLERS = 'a an the our of and about around roughly approx approximately just only is was were'

/** The first word or number outside the spans that isn't a filler or one of `words`, which stand apart by spaces. */
export function strayWord(text: string, used: readonly TextRange[], words = ''): string | undefined {
  const known = `${FILLERS} ${words}`.split(/\s+/)
  const rest = blankOut(text, used)
  return text.matchAll(/[\p{L}\p{N}]+(?:[-:.'’][\p{L}\p{N}]+)*/gu).find(({ 0: word, index }) => {
    const outside = rest.slice(index, index + word.length)
    // A value may have an ending ("November's"), but no second number ("10m-20m").
    return outside === word ? !known.includes(word.toLowerCase()) : /\d/.test(outside)
  })?.[0]
}

/** Refuses an option's text if it has a word that its kind of value doesn't know: "47m except Friday" must not count as 47 minutes. */
export function refuseStrayWords(text: string, used: readonly TextRange[], words?: string): void {
  const word = strayWord(text, used, words)
  if (word !== undefined)
    throw new Refusal('left-over', `I can't tell how ${quoted(word)} fits into ${quoted(text)}.`, '/nines help')
}
