// Finds the figures in a language model's text that aren't in its material: numbers with their units, times and days.
//
// It compares values, so "20k" backs "20,000" and "43.2 minutes" backs "43 minutes". It can't tell whether a figure is in the right place.

import type { ScannedValue } from '../../declarations/values.ts'
import { minutesOf, startBefore } from '../../values/clock-time.ts'
import { isoDay, MONTHS } from '../../values/day.ts'
import { scan } from '../../values/scan/scan.ts'
import { DAY } from '../../values/scan/times.ts'
import { blankOut } from '../../values/values.ts'

/** An address, or a name with a digit in it, such as "us-east-1", "SEV1" or "24/7". */
const NAME = /\b[a-z][\w+.-]{0,20}:\/\/\S+|(?<![\p{L}\d-])\p{L}[\p{L}_-]{0,60}\d(?:[\w-]|\.(?=\w))*|\b24\/7\b/giu
const VERSION = /^\d+(?:\.\d+){2,}$/
const CLOCK = /noon|midday|midnight|\d{1,2}(?:[:.h]\d\d){0,2}(?:\s?[ap]\.?m)?/gi
const DAYS = new RegExp(DAY, 'giu')
const NUMERAL = /\p{N}+(?:[.,]\p{N}+)*/gu

/**
 * Numbers up to this one appear in any material, as the numbers of lines and phases. Written as words, they usually
 * count things that the material lists.
 */
const SMALL = 12
/** What a sum may use without a source: the units of time and of percent. */
const CONSTANTS = ['1', '2', '7', '12', '24', '60', '100', '1,000', '1000', '1440', '3600', '100%']

/** A figure is backed by one with the same unit, the same value after rounding, and all of its parts. */
interface Figure {
  readonly unit: string
  readonly value: number
  /** How far the value may be off, going by its last digit. */
  readonly rounding: number
  /** The parts of a day, such as "2026", "nov", "17" and "tue". */
  readonly parts: readonly string[]
  readonly mayBeAfternoon?: boolean
}

const figure = (unit: string, value: number, rounding = 0): Figure => ({ unit, value, rounding, parts: [] })

function dayFigure(text: string): Figure {
  const date = isoDay(/\d{4}-\d\d-\d\d/.exec(text)?.[0] ?? '')
  const named = date ? `${date.year} ${MONTHS[date.month - 1]} ${date.day} ${date.toLocaleString('en', WEEKDAY)}` : text
  const parts = named.toLowerCase().match(/\d+|\b(?!the\b)[a-z]{3}/g) ?? []
  return { ...figure('day', 0), parts: parts.map((part) => part.replace(/^0/, '')) }
}
const WEEKDAY = { weekday: 'short' } as const

/** Reads a time of day. People leave out the "pm", so "2:05" may be 14:05, but "02:05" can't. */
const timeFigure = (text: string): Figure => ({
  ...figure('time', Math.floor(minutesOf(text))),
  mayBeAfternoon: /^(?:[1-9]|1[0-2])[:.]\d\d$/.test(text),
})
const HALF_DAY_MINUTES = 720

/** The number that stands before its unit. */
const lastNumeral = (text: string): string => text.match(NUMERAL)?.at(-1)?.replaceAll(',', '') ?? ''

/** How far a rounded value may be off, which is half of its last digit's worth. An availability isn't rounded, since that could turn a missed target into a met one. */
function roundingMargin({ kind, text, value }: ScannedValue): number {
  const [numeral = '', second] = text.match(NUMERAL)?.map((each) => each.replaceAll(',', '')) ?? []
  if (second !== undefined) return kind === 'length' ? 30 : 0
  const isAvailability = kind === 'percent' && value > 0.99 && value <= 1
  if (!Number(numeral) || isAvailability) return 0
  const [whole = '', places = ''] = numeral.split('.')
  // "About 170,000" is rounded to its last digit that isn't 0, but "100,000" doesn't stand for 140,000.
  const zeros = places === '' && whole.length > 3 ? Math.min(whole.length - 2, /0*$/.exec(whole)?.[0].length ?? 0) : 0
  return Math.min((value / Number(numeral)) * 10 ** (zeros - places.length), value / 2) / 2
}

/** One value can hold several figures. "09:30 on 18 November" has a time and a day. */
function splitIntoFigures(amount: ScannedValue): Figure[] {
  const { kind, text, value } = amount
  if (kind === 'day' || kind === 'period') return [dayFigure(text)]
  if (kind !== 'time' && kind !== 'range')
    return [figure(kind === 'part' || kind === 'nines' ? 'percent' : kind, value, roundingMargin(amount))]
  const times = text.replace(DAYS, ' ').match(CLOCK) ?? []
  return [
    ...times.map((time, at) => timeFigure(startBefore(time, times[at + 1]))),
    ...(text.match(DAYS) ?? []).filter((day) => /\d/.test(day)).map(dayFigure),
  ]
}

/**
 * Whether a value is a figure that has to be checked. "Ten minutes" and "forty customers" are, but "half", "tomorrow"
 * and "the second wave" aren't.
 */
function isFigure({ kind, text, value }: ScannedValue): boolean {
  if (/\d/.test(text)) return true
  if (kind === 'number') return value > SMALL
  return (
    ['length', 'percent', 'nines', 'money'].includes(kind) && /^(?!an? )\w+[ -]\w/i.test(text) && !Number.isNaN(value)
  )
}

/** Whether a figure of the material supports a figure of the model's text. */
function backs(known: Figure, { unit, value, rounding, parts, mayBeAfternoon }: Figure): boolean {
  if (known.unit !== unit || !parts.every((part) => known.parts.includes(part))) return false
  const distance = Math.abs(known.value - value)
  if (mayBeAfternoon || known.mayBeAfternoon) return distance % HALF_DAY_MINUTES === 0
  return distance <= rounding + 1e-9 * Math.abs(value)
}

const withoutNames = (text: string): string => text.replace(NAME, (name) => '_'.repeat(name.length))

export interface KnownFigures {
  /**
   * Lists the figures of a text that the material doesn't back, as the text writes them. `results` are the results of
   * the text's sums.
   */
  missingFrom(text: string, results?: readonly string[]): string[]
  /** Whether a sum may use this number, length or time. */
  hasOperand(operand: string, results: readonly string[]): boolean
}

/**
 * Collects the figures in the material, so that any number of the model's texts can be checked for invented figures.
 */
export function knownFigures(material: string): KnownFigures {
  const lower = material.toLowerCase()
  // `amounts` are the material's values as scanned, `all` their single figures, and `numerals` its plain runs of
  // digits.
  const amounts = material.split('\n').flatMap((line) => (line.trim() === '' ? [] : scan(withoutNames(line))))
  const all = amounts.flatMap(splitIntoFigures)
  const numerals = new Set(lower.match(NUMERAL)?.map((each) => each.replaceAll(',', '')))

  /**
   * Whether the material has an amount's number with another unit or none. "22 of 43 minutes" backs both "22 minutes"
   * and a bare "43", and "171,400" backs "171,400 webhooks a day".
   * @param bare results of sums that back the amount's number whatever its unit is
   */
  function isKnownWithOtherUnit(amount: ScannedValue, bare: readonly number[]): boolean {
    const numeral = Number(lastNumeral(amount.text))
    if (amount.text.match(NUMERAL)?.length !== 1 || ['time', 'range', 'day'].includes(amount.kind)) return false
    if (bare.includes(numeral)) return true
    if (amount.kind === 'number') return numeral === amount.value && isWritten(numeral, roundingMargin(amount))
    const withoutUnit = amount.kind === 'percent' ? numeral : amount.value
    const isCounted = (value: number): boolean => all.some((known) => known.unit === 'number' && known.value === value)
    return numeral > SMALL && (isCounted(numeral) || isCounted(withoutUnit))
  }
  // A number without a unit may repeat any number that the material writes outside its times and dates.
  const written = amounts.filter(({ kind }) => !['time', 'range', 'day', 'period'].includes(kind))
  const writtenValues = written.flatMap(({ text, value, kind }) => [
    ...(text.match(NUMERAL) ?? []).map((each) => Number(each.replaceAll(',', ''))),
    kind === 'length' ? value / 60 : value,
  ])
  const isWritten = (numeral: number, rounding: number): boolean =>
    writtenValues.some((value) => Math.abs(value - numeral) <= rounding + 1e-9 * numeral)

  function missingFrom(text: string, results: readonly string[] = []): string[] {
    const backing = [...all, ...results.flatMap((result) => scan(result)).flatMap(splitIntoFigures)]
    // The model may put a unit on a sum's plain result, as in "${= 400,000 * 10%}".
    const bare = results.flatMap((result) => (/^-?[\d,.]+$/.test(result) ? Number(lastNumeral(result)) : []))
    const numbers = results.map((result) => Number(lastNumeral(result)))
    const isBacked = (amount: ScannedValue): boolean =>
      (VERSION.test(amount.text) && numerals.has(amount.text)) ||
      splitIntoFigures(amount).every((each) => backing.some((known) => backs(known, each))) ||
      isKnownWithOtherUnit(amount, amount.kind === 'number' ? numbers : bare)
    const words = withoutNames(text)
    const found = scan(words)
    return [
      ...(text.match(NAME) ?? []).filter((name) => !isKnownName(name.toLowerCase())),
      ...found.filter((amount) => isFigure(amount) && !isBacked(amount)).map((amount) => amount.text),
      ...(blankOut(words, found).match(NUMERAL) ?? []).filter((each) => !numerals.has(each.replaceAll(',', ''))),
    ]
  }
  /**
   * Whether a name with digits may pass. Addresses have a check of their own. "S3" and "p99" are words, but "x9000" may
   * hide a figure, so the material has to have it.
   */
  const isKnownName = (name: string): boolean => name.includes('://') || lower.includes(name) || !/\d{3}/.test(name)

  function hasOperand(operand: string, results: readonly string[]): boolean {
    const isBackedWith = (more: readonly string[]): boolean =>
      missingFrom(operand.replace(/^([\d.]+)m$/, '$1'), more).length === 0
    // Most operands are backed without the results, and scanning the results again for each operand would be slow.
    return CONSTANTS.includes(operand) || isBackedWith([]) || isBackedWith([...new Set(results)])
  }

  return { missingFrom, hasOperand }
}
