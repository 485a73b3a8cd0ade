// Works out the sums that a language model writes as {= (22 + 18) / 43.2 as percent}, exactly, and prints their results.
//
// Lengths and times count in minutes. A time is an instant, so a difference is right across midnight and a change of the clocks.

import { budgetFactor } from '../../features/budgets/replies/window.ts'
import { aboutShare, plural } from '../../lib/format/numbers.ts'
import * as exact from '../../lib/math/rational.ts'
import { type Ratio, ratio } from '../../lib/math/rational.ts'
import { scan } from '../../values/scan/scan.ts'
import { readOffset, zoneNamed } from '../../values/time-zones.ts'
import { statedShares, withExactFractions } from './common-figures.ts'

/** What a time without a day or a zone is read against. */
export interface Calendar {
  readonly zone: string
  /** The day as an ISO date, such as 2026-11-17. */
  readonly day: string
}

/** Operands that are multiplied, without their shares. One of them, or all together, have to be a length. */
interface Length {
  readonly operands: readonly string[]
  readonly minutes: readonly number[]
}

export interface Sum {
  /** The sum as the model wrote it, with its braces. */
  readonly written: string
  /** Undefined if the sum can't be worked out, and then `fault` says why. */
  readonly result?: string
  readonly fault?: string
  /** The numbers, lengths and times that went into the sum, as they were written. */
  readonly operands: readonly string[]
  /** The operands that only count or convert. Any other is itself a length, a time or a cost. */
  readonly factors?: readonly string[]
  /** If it gives a length, a time, money or a share of a budget, the operands of each thing that it adds up. Any other share is one thing. */
  readonly costs?: readonly (readonly string[])[]
  /** If it gives a length or a share of a budget, the things that it adds up and that can only be lengths. */
  readonly lengths?: readonly Length[]
  /** The model says that it only recommends this target, or compares with it. */
  readonly isTarget?: boolean
  /** The result before rounding. The model doesn't see how Nines rounds, so it goes on with digits of its own. */
  readonly unrounded?: string | undefined
}

/** A value within a sum. `times` counts its instants: 1 for a time, and 0 for a number, a length or the difference of two times. */
interface Value {
  readonly amount: Ratio
  readonly times: number
}

/** Whether so many minutes are an error budget. A share of one is rounded as on the card. */
type IsBudget = (minutes: Ratio) => boolean

/** A sum, and the "of" behind it if it's a share of a budget. */
const SUM = /(\{=[^{}\n]*\}?)(%? of(?=(?: [^\s{]+){0,5}? budget))?/g
const LONGEST_SUM = 300
/** A sum may use any earlier result, so the time to check a text grows with the square of its number of sums. */
const MOST_SUMS = 100
/** People say "tomorrow" or "in two weeks", so a date may be this far from another without a figure in the material. */
const FEW_DAYS = /^(?:\d|1[0-4])d$/
const MINUTE_MS = 60_000n

const TIME = String.raw`\d{4}-\d\d-\d\d(?:[ T]\d\d?:\d\d(?::\d\d)?)?|\d\d?:\d\d(?::\d\d)?`
const NUMBER = String.raw`\d+(?:,\d{3})*(?:\.\d+)?`
const TOKEN = new RegExp(String.raw`${TIME}|${NUMBER}ms|(?:${NUMBER}[dhms])+\d*|${NUMBER}[%kM]?|\S`, 'g')
const UNITS: Readonly<Record<string, Ratio>> = {
  '': exact.ONE,
  '%': ratio(1, 100),
  k: ratio(1000),
  M: ratio(1_000_000),
  d: ratio(1440),
  h: ratio(60),
  m: exact.ONE,
  s: ratio(1, 60),
  ms: ratio(1, 60_000),
}
/** The last number of "2h05" or "2m30" is in the next smaller unit. */
const NEXT_UNIT: Readonly<Record<string, string>> = { d: 'h', h: 'm', m: 's' }

/** Parses a figure such as "1,200", "30%", "2h05" or "14:02". Lengths and times come out in minutes. */
function readOperand(token: string, { zone, day }: Calendar): Value {
  if (/[-:]/.test(token)) {
    const whole = token.includes('-') ? token : `${day} ${token}`
    const local = Temporal.PlainDateTime.from(whole.replace(/[ T](?=\d:)/, ' 0'))
    return { amount: ratio(local.toZonedDateTime(zone).epochMilliseconds, MINUTE_MS), times: 1 }
  }
  const parts = [...token.replaceAll(',', '').matchAll(/([\d.]+)(\D*)/g)]
  const amounts = parts.map(([, digits = '', writtenUnit], at) => {
    const unit = writtenUnit || (at === 0 ? '' : NEXT_UNIT[parts[at - 1]?.[2] ?? ''])
    if (unit === undefined) throw new RangeError('a number after the seconds needs a unit')
    return exact.mul(exact.decimal(digits), UNITS[unit] as Ratio)
  })
  return { amount: exact.sum(amounts), times: 0 }
}

function applyOperator(sign: string, left: Value, right: Value): Value {
  if (sign === '+') return { amount: exact.add(left.amount, right.amount), times: left.times + right.times }
  if (sign === '-') return { amount: exact.sub(left.amount, right.amount), times: left.times - right.times }
  if (left.times !== 0 || right.times !== 0) throw new RangeError("a time of day can't be multiplied or divided")
  return { amount: (sign === '*' ? exact.mul : exact.div)(left.amount, right.amount), times: 0 }
}

/** Evaluates a sum's tokens. Throws a RangeError that tells the model what's wrong. */
function evaluate(tokens: readonly string[], calendar: Calendar): Value {
  const unread = [...tokens]
  function readChain(signs: readonly string[], operand: () => Value): Value {
    let value = operand()
    while (signs.includes(unread[0] ?? '')) value = applyOperator(unread.shift() as string, value, operand())
    return value
  }
  const terms = (): Value => readChain(['+', '-'], () => readChain(['*', '/'], readFactor))
  function readFactor(): Value {
    const token = unread.shift() ?? ''
    if (token === '-') return applyOperator('-', { amount: exact.ZERO, times: 0 }, readFactor())
    if (/^\d/.test(token)) return readOperand(token, calendar)
    const inner = token === '(' ? terms() : undefined
    if (!inner || unread.shift() !== ')') throw new RangeError('it may only have figures, + - * / and brackets')
    return inner
  }
  const value = terms()
  if (unread.length > 0) throw new RangeError('it may only have figures, + - * / and brackets')
  return value
}

const withCommas = (digits: string): string => digits.replace(/\d+/, (whole) => BigInt(whole).toLocaleString('en'))

/** Rounds an amount, with more places if fewer would turn it into zero or `edge`. 99.96% isn't 100%, and 0.04 minutes aren't 0. */
function roundedAmountText(amount: Ratio, places: number, edge = exact.ZERO): string {
  const digits = exact.toFixed(amount, places)
  const isOnEdge = [edge, exact.ZERO].some((each) => exact.equal(exact.decimal(digits), each))
  const hidesDifference = isOnEdge && !exact.equal(exact.decimal(digits), amount) && places < 9
  return hidesDifference ? roundedAmountText(amount, places + 1, edge) : withCommas(digits)
}

function percentText(share: Ratio): string {
  const whole = ratio(100)
  const percent = exact.mul(share, whole)
  const mayBeAvailability = exact.compare(percent, ratio(99)) > 0 && exact.compare(percent, whole) < 0
  // An availability is rounded down, so that a missed target never looks met.
  if (mayBeAvailability) return `${exact.toFixed(ratio(exact.floor(exact.mul(percent, ratio(1000))), 1000), 3)}%`
  // "39.4%" would make a rough share look measured, so away from the edges a tenth only stays if it's exact.
  const isInMiddle = exact.compare(percent, ratio(10)) > 0 && exact.compare(percent, ratio(90)) < 0
  const isExact = exact.mul(percent, ratio(10)).d === 1n
  return `${roundedAmountText(percent, isInMiddle && !isExact ? 0 : 1, whole)}%`
}

function hoursText(amount: Ratio): string {
  if (exact.compare(amount, ratio(60)) < 0) return minutesText(amount)
  // Nobody says "2 hours 5.7 minutes".
  const minutes = Number(exact.toFixed(amount, 0))
  const parts = [plural(Math.floor(minutes / 60), 'hour'), minutes % 60 && plural(minutes % 60, 'minute')]
  return parts.filter(Boolean).join(' ')
}

const secondsText = (amount: Ratio, places: number): string =>
  `${roundedAmountText(exact.mul(amount, ratio(60)), places)} seconds`.replace(/^(1 \w+)s$/, '$1')

/** Less than a minute comes out in seconds, since nobody says "0.7 minutes". */
function minutesText(amount: Ratio): string {
  if (exact.sign(amount) > 0 && exact.compare(amount, exact.ONE) < 0) return secondsText(amount, 1)
  return `${roundedAmountText(amount, 1)} minutes`.replace(/^1 minutes/, '1 minute')
}

const localTime = (amount: Ratio, zone: string): Temporal.ZonedDateTime =>
  Temporal.Instant.fromEpochMilliseconds(Number(exact.round(exact.mul(amount, ratio(MINUTE_MS))))).toZonedDateTimeISO(
    zone,
  )

const FORMATS: Readonly<Record<string, (amount: Ratio, zone: string) => string>> = {
  number: (amount) => roundedAmountText(amount, exact.compare(exact.abs(amount), ratio(1000)) < 0 ? 2 : 0),
  estimate: (amount) => withCommas(exact.toPrecision(amount, 2)),
  money: (amount) => roundedAmountText(amount, 2).replace(/\.\d$/, '$&0'),
  percent: percentText,
  target: (amount) =>
    `${exact.toFixed(exact.compare(amount, exact.ONE) > 0 ? amount : exact.mul(amount, ratio(100)), 8)}%`,
  seconds: (amount) => secondsText(amount, 3),
  minutes: minutesText,
  hours: hoursText,
  time: (amount, zone) => localTime(amount, zone).toPlainTime().toString({ smallestUnit: 'minute' }),
  date: (amount, zone) =>
    localTime(amount, zone).toPlainDate().toLocaleString('en-GB', { weekday: 'long', day: 'numeric', month: 'long' }),
}

const LENGTHS = ['seconds', 'minutes', 'hours']

function unroundedText({ amount, times }: Value, format: string): string | undefined {
  if (times !== 0) return undefined
  if (format === 'percent') return `${exact.toFixed(exact.mul(amount, ratio(100)), 8)}%`
  return `${exact.toFixed(amount, 8)}${LENGTHS.includes(format) ? ' minutes' : ''}`
}

const isFactor = (at: number, tokens: readonly string[]): boolean =>
  ['*', '/'].includes(tokens[at - 1] ?? '') || tokens[at + 1] === '*'

/** Splits tokens at each plus or minus outside brackets. "2 * 3 + (4 - 1)" has two terms. */
function termsOf(tokens: readonly string[]): string[][] {
  const terms: string[][] = [[]]
  let depth = 0
  for (const token of tokens) {
    depth += Number(token === '(') - Number(token === ')')
    if (depth === 0 && ['+', '-'].includes(token)) terms.push([])
    else terms.at(-1)?.push(token)
  }
  return terms
}

const isOperand = (token: string): boolean => /^\d/.test(token)

/**
 * The terms of a sum that can only be lengths, such as the 47 in "47 * 30%". A quotient may make a length of other things, such as bytes
 * and a speed, and so may two times.
 */
function lengthsIn(tokens: readonly string[], calendar: Calendar): Length[] {
  return termsOf(tokens).flatMap((term) => {
    const operands = term.filter((token) => isOperand(token) && !token.endsWith('%'))
    const values = operands.map((operand) => readOperand(operand, calendar))
    if (term.includes('/') || operands.length === 0 || values.some(({ times }) => times > 0)) return []
    const minutes = values.map(({ amount }) => exact.toNumber(amount))
    const product = minutes.filter((number) => number > 1).reduce((soFar, number) => soFar * number, 1)
    return { operands, minutes: product > 1 ? [...minutes, product] : minutes }
  })
}

/** The tokens that come to a length: all of a sum "as minutes", or a share of a budget without its last two, such as "/ 43.2". */
function lengthTokens(tokens: readonly string[], format: string, isOfBudget: boolean): readonly string[] {
  if (isOfBudget) return tokens.slice(0, -2)
  return LENGTHS.includes(format) ? tokens : []
}

/** The kind of value that the text makes of the sum between `from` and `to`, such as a length in "{= 5 * 9} minutes". */
function unitAround(text: string, from: number, to: number): string {
  const withSampleNumber = `${text[from - 1] ?? ''}15${text.slice(to, to + 12)}`
  return scan(withSampleNumber)[0]?.kind ?? ''
}

/** Prints a value in a format such as "minutes" or "time in Asia/Tokyo". Throws a RangeError if that doesn't fit it. */
function print({ amount, times }: Value, wanted: string, calendar: Calendar): string {
  const [format = '', ...place] = (wanted || (times === 1 ? 'time' : 'number')).split(/ +(?:in +)?/)
  const zoneName = place.join(' ')
  const zone = zoneName === '' ? calendar.zone : (readOffset(zoneName) ?? zoneNamed(zoneName))
  if (!Object.hasOwn(FORMATS, format) || !zone)
    throw new RangeError(`the formats are ${Object.keys(FORMATS).join(', ')}`)
  // `times` counts points in time, added minus subtracted: 1 for "14:00 + 20m", and 0 for "15:00 - 14:00", which is a length.
  if (times !== Number(format === 'time' || format === 'date'))
    throw new RangeError('a time or a date is one time, plus or minus lengths. Anything else needs times in pairs')
  if (LENGTHS.includes(format) && exact.sign(amount) < 0)
    throw new RangeError("a length can't be negative. Across midnight, give both days")
  return FORMATS[format]?.(amount, zone) ?? ''
}

/** In minutes. With a longer night, the model has more likely swapped its two times. */
const LONGEST_NIGHT = ratio(6 * 60)

/** Reads the difference of two bare times as one across midnight, if that is short. "00:20 - 23:00" is 80 minutes. */
function adjustAcrossMidnight(value: Value, expression: string): Value {
  const overnight = exact.add(value.amount, UNITS.d as Ratio)
  const hasNoDays = /^\d\d?:\d\d *- *\d\d?:\d\d$/.test(expression)
  return hasNoDays && exact.compare(overnight, LONGEST_NIGHT) <= 0 ? { ...value, amount: overnight } : value
}

/** Whether a sum only moves an offset or an id, as 1200345 + 10 does. People paste that into a command, so it gets no commas. */
const movesOffset = (tokens: readonly string[]): boolean =>
  tokens.some((token) => /^\d{5,}$/.test(token)) && !tokens.some((token) => /[*/,]/.test(token))

/** What the text around a sum makes of its result. */
interface Surroundings {
  /** It goes on with "of the budget". */
  readonly isBeforeBudget: boolean
  readonly unit: string
}

function resultText(value: Value, printed: string, tokens: readonly string[], isOfBudget: boolean): string {
  if (isOfBudget) return aboutShare(value.amount)
  return movesOffset(tokens) ? printed.replaceAll(',', '') : printed
}

/** Splits a cost into its terms, and finds its factors, which may need no source. In "2 * 47 + 10", those are 2 and 47. */
function partsOfCost(tokens: readonly string[], operands: readonly string[]): Pick<Sum, 'factors' | 'costs'> {
  const summands = tokens.filter((_, at) => !isFactor(at, tokens))
  const factors = operands.filter((operand) => !summands.includes(operand))
  return { factors, costs: termsOf(tokens).map((term) => term.filter(isOperand)) }
}

/** Works out one sum such as "{= 47 * 30% as minutes}", and notes which of its operands need a source. */
function workOut(
  written: string,
  calendar: Calendar,
  isBudget: IsBudget,
  { isBeforeBudget, unit }: Surroundings,
): Sum {
  if (!written.endsWith('}') || written.length > LONGEST_SUM)
    return { written, fault: `it must end with } within ${LONGEST_SUM} characters`, operands: [] }
  const inner = written.slice(2, -1).trim()
  const [expression = '', format = ''] = inner.split(/ +as +/)
  const tokens = expression.replaceAll('−', '-').replaceAll('×', '*').match(TOKEN) ?? []
  const operands = tokens.filter((token) => isOperand(token) && !(format === 'date' && FEW_DAYS.test(token)))
  // Between bare dates every day counts the same, even one on which the clocks change.
  const isInDays = !expression.includes(':') && !/^(?:time|date) /.test(format)
  const sumCalendar = isInDays ? { ...calendar, zone: 'UTC' } : calendar
  try {
    const value = adjustAcrossMidnight(evaluate(tokens, sumCalendar), expression)
    const isPercent = format === 'percent'
    const isOfBudget =
      isPercent && tokens.at(-2) === '/' && isBudget(readOperand(operands.at(-1) ?? '', calendar).amount)
    const result = resultText(value, print(value, format, sumCalendar), tokens, isOfBudget)
    // Far beyond a budget, people say "3 times the budget".
    const multiple = isBeforeBudget && isPercent ? budgetFactor(value.amount) : ''
    const isAmount = ['length', 'money'].includes(unit) || [...LENGTHS, 'money'].includes(format)
    const isCost = isAmount || isOfBudget || isBeforeBudget || value.times !== 0
    // The 100 in a percentage only converts it, so it needs no source.
    const shares = isPercent || unit === 'percent' ? [operands.filter((operand) => operand !== '100')] : []
    return {
      written,
      result: multiple.endsWith('times') ? multiple : result,
      operands,
      ...(isCost ? partsOfCost(tokens, operands) : { costs: shares }),
      lengths: lengthsIn(lengthTokens(tokens, format, isOfBudget), sumCalendar),
      isTarget: format === 'target',
      unrounded: unroundedText(value, format),
    }
  } catch (error) {
    if (!(error instanceof RangeError)) throw error
    return { written, fault: error.message, operands }
  }
}

/** Marks a sum that can't be worked out, until its sentence goes. */
const NO_RESULT = '\u{FFFC}'

/** Drops each sentence whose sum has failed, since it says nothing without its figure. A table's cell gets a question mark. */
function withoutFailedSums(text: string): string {
  const lines = text.split('\n').flatMap((line) => {
    if (!line.includes(NO_RESULT)) return line
    if (line.startsWith('|')) return line.replaceAll(NO_RESULT, '?')
    const sentences = line.split(/(?<=\D[.!?]|\d{3}[.!?]) /).filter((each) => !each.includes(NO_RESULT))
    return sentences.length > 0 ? sentences.join(' ') : []
  })
  return lines.join('\n')
}
/** A model may write the unit behind a sum whose format prints it already. */
const UNIT_TWICE = /(?<=%) ?%|(?<=\b(minute|hour|second)s?) (?:\1|hour)s?\b|(?<=\d seconds?) minutes?\b/g
/** Or the weekday in front of a date. */
const WEEKDAY_TWICE = /\b(\p{Lu}\p{Ll}+),? (?=\1 \d)/gu

/** The text with the fraction that people have stated in place of each operand that rounds it. */
export function withExactOperands(text: string, said: string): string {
  if (!text.match(SUM)?.some((sum) => sum.includes('%'))) return text
  const stated = said.split('\n').flatMap(statedShares)
  return text.replace(SUM, (sum) => withExactFractions(sum, stated, ({ n, d }) => `(${n} / ${d})`))
}

export function withSums(
  text: string,
  calendar: Calendar,
  isBudget: IsBudget = () => false,
): { readonly text: string; readonly sums: readonly Sum[] } {
  const sums: Sum[] = []
  const filled = text.replace(SUM, (_, written: string, of: string = '', at: number) => {
    const surroundings = { isBeforeBudget: of !== '', unit: unitAround(text, at, at + written.length) }
    const sum: Sum =
      sums.length < MOST_SUMS
        ? workOut(written, calendar, isBudget, surroundings)
        : { written, fault: `a text may have ${MOST_SUMS} sums`, operands: [] }
    sums.push(sum)
    const { result = NO_RESULT } = sum
    return result.endsWith('times') ? result : result + of
  })
  if (sums.length === 0) return { text, sums }
  return { text: withoutFailedSums(filled).replace(UNIT_TWICE, '').replace(WEEKDAY_TWICE, ''), sums }
}
