// Finds the figures in a language model's text that aren't in its material: numbers with their units, and times. Days aren't checked.
//
// It compares values, so "20k" backs "20,000" and "43.2 minutes" backs "43 minutes". It can't tell whether a figure is in the right place.
// Only what could be a wrong cost counts as a figure, so a year, a version, a ticket's number and "Route 53" don't.

import { minutesOf, startBefore } from '../../values/clock-time.ts'
import { clockTimesOf, valuesInMessage } from '../../values/messages.ts'
import { HOUR } from '../../values/scan/lengths.ts'
import { scan } from '../../values/scan/scan.ts'
import { DAY } from '../../values/scan/times.ts'
import type { ScannedValue } from '../../values/types.ts'
import {
  hasShortUnit,
  isUsualTarget,
  isWindowLength,
  numbersFor,
  SMALL,
  speaksOfBudget,
  withFiguresSpelledOut,
} from './common-figures.ts'

/** An address, or a name with a digit in it, such as "us-east-1", "SEV1", "7.0.1" or "24/7". */
const NAME =
  /(?:\b[a-z][\w+.-]{0,20}:\/|\.[a-z]{2,20})\/\S+|(?<![\p{L}\d-])\p{L}[\p{L}_-]{0,60}\d(?:[\w-]|\.(?=\w))*|\b24\/7\b|(?<![\d.])\d+(?:\.\d+){2,}/giu
const WITH_SLASHES = /(?<![\d./])(?:20\d\d\/\d\d\/\d\d|\d\d?\/\d\d?\/20\d\d)(?![\d/])/g
const YEAR_OR_STATUS = /^(?:19\d\d|20\d\d|[23]0[0-4]|40\d|429|499|50[0-4])$/
/** What stands before a number that names something. */
const LABEL = /(?:#|\b(?:issue|ticket|pr|port|version|step|code|error|status) )$/i
const CAPITALISED = /\b\p{Lu}\p{L}+ $/u
const HEDGE = /\b(?:about|around|roughly|nearly|almost|only|just|over|under|all|some|another|of|the|that|by|at) $/i
/** What follows a number that counts something. */
export const COUNTED = /^(?: of\b| (?!(?:errors|responses|is|was|has|as|does)\b)[a-z]+s\b| people\b)/
const CLOCK = /noon|midday|midnight|\d{1,2}(?:[:.h]\d\d){0,2}(?:\s?[ap]\.?m)?/gi
const DAYS = new RegExp(DAY, 'giu')
const NUMERAL = /\p{N}+(?:[.,]\p{N}+)*/gu

/** What a sum may use without a source: the units of time and of percent. */
const CONSTANTS = ['1', '2', '7', '12', '24', '60', '100', '1,000', '1000', '1440', '3600', '100%']

/** A figure is backed by one with the same unit, and the same value after rounding. */
interface Figure {
  readonly unit: string
  readonly value: number
  /** How far the value may be off, going by its last digit. */
  readonly rounding: number
  readonly mayBeAfternoon?: boolean
}

const figure = (unit: string, value: number, rounding = 0): Figure => ({ unit, value, rounding })

/** What an answer is checked for. Its other numbers are mostly advice, and people can see the thread. */
const COSTS = ['length', 'percent', 'part', 'nines', 'money']

const isWindow = ({ kind, value }: ScannedValue): boolean => kind === 'length' && isWindowLength(value)

/** Whether a length names a period to count in, as in "27,000 requests in 30 days". "It lasted 7 days" is a claim instead. */
function isPeriod(amount: ScannedValue, words: string): boolean {
  if (!isWindow(amount)) return false
  const sentenceEnd = /[.!?]\s|\n/
  const around = `${words.slice(0, amount.from).split(sentenceEnd).at(-1)} ${words.slice(amount.to).split(sentenceEnd)[0]}`
  return /\d|window|rolling/i.test(around) || speaksOfBudget(around)
}

/** Reads a time of day. People leave out the "pm", so "2:05" may be 14:05, but "02:05" can't. */
const timeFigure = (text: string): Figure => ({
  ...figure('time', Math.floor(minutesOf(text))),
  mayBeAfternoon: /^(?:[1-9]|1[0-2])[:.]\d\d$/.test(text),
})
const HALF_DAY_MINUTES = 720
const DAY_SECONDS = 86_400

/** The number that stands before its unit. */
const lastNumeral = (text: string): string => text.match(NUMERAL)?.at(-1)?.replaceAll(',', '') ?? ''

/** How far a rounded value may be off, which is half of its last digit's worth: 30 seconds for "43 minutes". */
function roundingMargin({ kind, text, value }: ScannedValue): number {
  const [numeral = '', secondNumeral] = text.match(NUMERAL)?.map((each) => each.replaceAll(',', '')) ?? []
  // A length in two parts, such as "1h 20m", may be off by half a minute. Any other value with two numbers has to be exact.
  if (secondNumeral !== undefined) return kind === 'length' ? 30 : 0
  // "Three hours" is rounded as "3 hours" is.
  if (numeral === '' && kind === 'length') return value > HOUR && value % HOUR === 0 ? HOUR / 2 : 0
  // Nothing is rounded into a target, which would then look met.
  const isTarget = kind === 'percent' && value > 0.99 && (value === 1 || isUsualTarget(numeral))
  if (!Number(numeral) || isTarget) return 0
  const [whole = '', decimals = ''] = numeral.split('.')
  // "About 170,000" is rounded to its last digit that isn't 0, but "100,000" doesn't stand for 140,000.
  const zeros =
    decimals === '' && whole.length > 3 ? Math.min(whole.length - 2, /0*$/.exec(whole)?.[0].length ?? 0) : 0
  const lastDigitsWorth = (value / Number(numeral)) * 10 ** (zeros - decimals.length)
  // The margin is at most a quarter of the value, so "1 hour" doesn't stand for 85 minutes.
  return Math.min(lastDigitsWorth, value / 2) / 2
}

/** The figures of a scanned value. "14:02 to 14:49" has two, and a day has none. */
function splitIntoFigures(amount: ScannedValue): Figure[] {
  const { kind, text, value } = amount
  if (kind === 'day' || kind === 'period') return []
  if (kind !== 'time' && kind !== 'range')
    return [figure(kind === 'part' || kind === 'nines' ? 'percent' : kind, value, roundingMargin(amount))]
  const times = text.replace(DAYS, ' ').match(CLOCK) ?? []
  return times.map((time, at) => timeFigure(startBefore(time, times[at + 1])))
}

/** Whether a bare number names something, such as a year, a status code, a version or a product, and counts nothing. */
function isIdentifier({ text, from, to, value }: ScannedValue, words: string): boolean {
  const before = words.slice(Math.max(0, from - 20), from)
  const after = words.slice(to, to + 20)
  if (Number.isNaN(value) || LABEL.test(before) || /^(?:xx|G\b|[GM]i\b|-bit\b)/.test(after)) return true
  if (COUNTED.test(after) || !/^[\d.]{1,5}$/.test(text)) return false
  return YEAR_OR_STATUS.test(text) || (CAPITALISED.test(before) && !HEDGE.test(before))
}

/** Whether a value has to be checked. "Ten minutes" and "forty customers" do, but "half", "tomorrow" and "the second wave" don't. */
function isFigure(amount: ScannedValue, words: string): boolean {
  const { kind, text, value } = amount
  if (kind === 'number') return (value > SMALL || !Number.isInteger(value)) && !isIdentifier(amount, words)
  if (/\d/.test(text)) return true
  const hasNumberAndUnit = /^(?!an? )\w+[ -]\w/i.test(text)
  return ['length', 'percent', 'nines', 'money'].includes(kind) && hasNumberAndUnit && !Number.isNaN(value)
}

const isCost = (amount: ScannedValue, words: string): boolean =>
  COSTS.includes(amount.kind) && !isPeriod(amount, words) && isFigure(amount, words)

/** Whether a figure of the material supports a figure of the model's text. */
function backs(known: Figure, { unit, value, rounding, mayBeAfternoon }: Figure): boolean {
  if (known.unit !== unit) return false
  const distance = Math.abs(known.value - value)
  if (mayBeAfternoon || known.mayBeAfternoon) return distance % HALF_DAY_MINUTES === 0
  return distance <= rounding + 1e-9 * Math.abs(value)
}

/** In "in 2025 $702", the scanner would give the sign to the number before it. */
const BEFORE_MONEY = /(?<=\d) (?=[$€£¥]\d)/g

/** These scripts put no space before a figure, which would then pass for a part of a name. */
const UNSPACED = /[\p{scx=Han}\p{scx=Hiragana}\p{scx=Katakana}\p{scx=Thai}]/gu
/** 1,296 as German or French writes it. */
const GROUPED = /(?<![\d.,])[1-9]\d{0,2}(?:[.\p{Zs}]\d{3})+(?!\d)/gu

const blankOutNames = (text: string): string =>
  text
    .replace(UNSPACED, ';')
    .replace(WITH_SLASHES, (day) => '_'.repeat(day.length))
    .replace(NAME, (name) => '_'.repeat(name.length))
    .replace(BEFORE_MONEY, ';')

/** What an engineer reads into the material without a sum: the 0.5% that 99.5% allows, 1% beyond a p99, and 58% in 0.58. */
function impliedFigures(figures: readonly Figure[], material: string): Figure[] {
  const percentiles = [...material.matchAll(/\bp(9\d(?:\.\d+)?)\b/gi)].map(([, rank]) => Number(rank) / 100)
  const targets = figures.flatMap(({ unit, value }) => {
    // A lower percentage is more often a full disk than a target.
    if (unit === 'percent') return value >= 0.99 && value < 1 ? value : []
    return unit === 'number' && value > 99 && value < 100 ? value / 100 : []
  })
  return [
    ...targets.flatMap((target) => [
      figure('percent', 1 - target),
      figure('number', 1 - target),
      figure('number', target),
    ]),
    ...percentiles.flatMap((share) => [figure('percent', share), figure('percent', 1 - share)]),
    ...figures.flatMap(({ unit, value }) => (unit === 'number' && value < 1 ? figure('percent', value) : [])),
  ]
}

const RELATIVE = /^ (?:later?|after(?:wards?)?|earl(?:y|ier)|before(?:hand)?|sooner|faster|quicker|prior)\b/i

/**
 * Whether a length is the rough distance of two times, as in "two minutes later" or "within half an hour". A long thread has
 * nearly every distance, so a length in digits or one that stands by itself, which may be a cost, still needs its sum.
 */
function isTimeGap(
  { kind, text, value, from, to }: ScannedValue,
  words: string,
  figures: readonly Figure[],
): boolean {
  if (kind !== 'length' || /\d/.test(text)) return false
  const lead = words.slice(Math.max(0, from - 16), from).toLowerCase()
  const isRelative = RELATIVE.test(words.slice(to, to + 12)) && !/\b(?:for|lasted) $/.test(lead)
  // "Back after ten minutes" is the outage's length.
  if (lead.includes('after ') || !(isRelative || lead.includes('within '))) return false
  const times = [...new Set(figures.flatMap((each) => (each.unit === 'time' ? each.value * 60 : [])))]
  return times.some((first) => times.some((second) => Math.abs(second - first - value) <= value / 10))
}

/** Whether a length is the distance of two days, as in "one week" or "three days later". Days aren't checked, so neither is that. */
function isBetweenDays({ kind, text, value, from, to }: ScannedValue, words: string): boolean {
  if (kind !== 'length' || /\d/.test(text) || value % DAY_SECONDS !== 0 || value > 14 * DAY_SECONDS) return false
  if (/\b(?:for|lasted|took) $/i.test(words.slice(Math.max(0, from - 8), from))) return false
  return /^one /i.test(text) || /^ (?:later|earlier|apart|ago|after|before)\b/.test(words.slice(to, to + 10))
}

/** The times of day that people give as a bare hour, as in "at 10". */
function bareHours(material: string): Figure[] {
  const phrases = new Set(material.match(/\b(?:at|until|till|since) \d\d?(?![\w%]|[.,:]\d)(?: ?[\p{L}%]+)?/giu))
  return [...phrases].flatMap((phrase) =>
    valuesInMessage(phrase).flatMap((value) => {
      const written = phrase.slice(value.from, value.to)
      return clockTimesOf(value)[0] && /^\d+$/.test(written) ? timeFigure(`${written}:00`) : []
    }),
  )
}

/** Reads "00:41:17", as tools print a length, with and without its seconds, which people drop. After a date, it's a time. */
function stopwatchLengths(material: string): Figure[] {
  return [...material.matchAll(/(?<![\d:]|\d[ T])0?0:([0-5]\d):([0-5]\d)(?!\d)/g)].flatMap(([, minutes, seconds]) => [
    figure('length', 60 * Number(minutes)),
    figure('length', 60 * Number(minutes) + Number(seconds)),
  ])
}

/** The lengths under a minute between neighbouring times of a log. Nobody writes a sum for those. */
function secondsBetween(material: string): Figure[] {
  const stamps = material.match(/(?<![\d:])\d\d:\d\d:\d\d(?!\d)/g) ?? []
  const times = [...new Set(stamps)].map((time) => Math.round(60 * minutesOf(time))).sort((a, b) => a - b)
  const gaps = times.slice(1).map((time, at) => time - (times[at] ?? 0))
  return [...new Set(gaps)].flatMap((seconds) => (seconds < 60 ? figure('length', seconds) : []))
}

/** A query's result has no unit. It may be a count, a ratio, a percentage, seconds or milliseconds. */
const inAnyUnit = (value: number): Figure[] => [
  figure('number', value),
  figure('percent', value / 100),
  figure('length', value),
  figure('length', value / 1000),
  ...(value <= 1 ? [figure('percent', value)] : []),
]

export interface KnownFigures {
  /** Lists the figures of a text that neither the material nor the `results` of its sums back, as the text writes them. */
  missingFrom(text: string, results?: readonly string[], isAnswer?: boolean): string[]
  /** Whether a sum may use this number, length or time. */
  hasOperand(operand: string, results: readonly string[]): boolean
  /** The same, but not for a mere constant. */
  isGiven(operand: string, results: readonly string[]): boolean
  /** Whether the material has so many minutes as a length. Having that number as a share or a line's isn't enough. */
  hasMinutes(minutes: number, results: readonly string[]): boolean
}

/** Collects the figures in the material, and the `measured` values of queries, so that the model's texts can be checked against them. */
export function knownFigures(material: string, measured: readonly number[] = []): KnownFigures {
  const flatMaterial = blankOutNames(material).replace(/[*`]/g, '').replace(/\s+/g, ' ')
  const amounts = withFiguresSpelledOut(material)
    .split('\n')
    .flatMap((line) => (line.trim() === '' ? [] : scan(blankOutNames(line))))
  const stated = amounts.flatMap(splitIntoFigures)
  const materialFigures = [
    ...stated,
    ...impliedFigures(stated, material),
    ...secondsBetween(material),
    ...bareHours(material),
    ...stopwatchLengths(material),
    ...measured.map(Math.abs).flatMap(inAnyUnit),
  ]
  /** Whether the material has these very characters. Its words around them may have made the scanner read them differently. */
  const isCopied = ({ kind, text }: ScannedValue): boolean =>
    kind !== 'number' &&
    new RegExp(`(?<!\\d[.,:]?)${text.split(/\s+/).map(RegExp.escape).join(' ?')}(?![\\p{L}\\d]|[.,:]\\d)`, 'iu').test(
      flatMaterial,
    )

  /**
   * Whether the material has an amount's number with another unit or none. "22 of 43 minutes" backs both "22 minutes"
   * and a bare "43", and "171,400" backs "171,400 webhooks a day".
   * @param bare results of sums that back the amount's number whatever its unit is
   */
  function isKnownWithOtherUnit(amount: ScannedValue, bare: readonly number[]): boolean {
    const numeral = Number(lastNumeral(amount.text))
    if (amount.text.match(NUMERAL)?.length !== 1 || ['time', 'range', 'day'].includes(amount.kind)) return false
    if (bare.includes(numeral)) return true
    if (amount.kind === 'number') return isWritten(amount.value, roundingMargin(amount))
    // A length's value is in seconds, and 1,380 errors aren't 23 minutes.
    const withoutUnit = ['percent', 'length'].includes(amount.kind) ? numeral : amount.value
    const isCounted = (value: number): boolean =>
      materialFigures.some((known) => known.unit === 'number' && known.value === value)
    // A 0.58 is more likely 58% than 0.58%.
    const isRare = numeral > SMALL || (numeral > 1 && /\.\d\d/.test(amount.text))
    if (isRare && (isCounted(numeral) || isCounted(withoutUnit))) return true
    return !COSTS.includes(amount.kind) && hasShortUnit(amount.text, flatMaterial)
  }
  // A number without a unit may repeat any number that the material writes outside its times and dates.
  const written = amounts.filter(({ kind }) => !['time', 'range', 'day', 'period'].includes(kind))
  const writtenValues = written.flatMap((amount) => [
    ...(amount.text.match(NUMERAL) ?? []).map((each) => Number(each.replaceAll(',', ''))),
    ...numbersFor(amount),
  ])
  const isWritten = (numeral: number, rounding: number): boolean =>
    writtenValues.some((value) => Math.abs(value - numeral) <= rounding + 1e-9 * numeral)

  // These include the 128 of "[-1,128]", and a date's day.
  const fragments = new Set(
    material.replace(/\d+(?::\d\d)+|\d{1,3}(?:,\d{3}){2,}|(?<![\d,[(-])\d{1,3},\d{3}/g, ' ').match(/\d+(?:\.\d+)?/g),
  )
  /** Whether a number that counts nothing is a part of something in the material but a time, as 4.87 is of "v4.87". */
  function isFragment({ kind, text, value, to }: ScannedValue, words: string): boolean {
    const isCount = Number.isInteger(value) && COUNTED.test(words.slice(to, to + 20))
    return kind === 'number' && words !== text && fragments.has(text) && !isCount
  }

  /** Turns "1.296" into "1,296" if the material has that number, and not the fraction. */
  function withEnglishGroups(number: string): string {
    const isGrouped = isWritten(Number(number.replace(/\D/g, '')), 0) && !isWritten(Number(number), 0)
    return isGrouped ? number.replace(/\D/g, ',') : number
  }

  /** The values of a text that `isChecked` picks, and that neither the material nor the results of its sums back. */
  function missingFrom(text: string, results: readonly string[] = [], isChecked = isFigure): string[] {
    const words = blankOutNames(text).replace(GROUPED, withEnglishGroups)
    const resultFigures = results.flatMap((result) => scan(result)).flatMap(splitIntoFigures)
    const backing = [...materialFigures, ...resultFigures, ...impliedFigures(resultFigures, '')]
    // The model may put a unit on a sum's plain result, as in "${= 400,000 * 10%}".
    const bare = results.flatMap((result) => (/^-?[\d,.]+$/.test(result) ? Number(lastNumeral(result)) : []))
    const numbers = results.map((result) => Number(lastNumeral(result)))
    const isRoundedResult = (amount: ScannedValue): boolean =>
      numbers.some((each) => Math.abs(each - amount.value) <= roundingMargin(amount))
    const isBacked = (amount: ScannedValue): boolean =>
      splitIntoFigures(amount).every((each) => backing.some((known) => backs(known, each))) ||
      isKnownWithOtherUnit(amount, amount.kind === 'number' ? numbers : bare) ||
      (amount.kind === 'number' && isRoundedResult(amount)) ||
      isCopied(amount) ||
      isFragment(amount, words) ||
      isBetweenDays(amount, words) ||
      isTimeGap(amount, words, materialFigures)
    return scan(words).flatMap((amount) => (isChecked(amount, words) && !isBacked(amount) ? amount.text : []))
  }

  function isGiven(operand: string, results: readonly string[]): boolean {
    const isBackedWith = (extraResults: readonly string[]): boolean =>
      missingFrom(operand.replace(/^([\d.]+)m$/, '$1'), extraResults, (amount) => !isWindow(amount)).length === 0
    // Most operands are backed without the results, and scanning the results again for each operand would be slow.
    return isBackedWith([]) || isBackedWith([...new Set(results)])
  }

  return {
    missingFrom: (text, results, isAnswer) => missingFrom(text, results, isAnswer ? isCost : isFigure),
    hasOperand: (operand, results) => CONSTANTS.includes(operand) || isGiven(operand, results),
    isGiven,
    hasMinutes: (minutes, results) => missingFrom(`${minutes} minutes`, results).length === 0,
  }
}
