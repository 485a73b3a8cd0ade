// Reads the outages that a calculation is given: "12m, 30% 14:02-14:49". Their times are read like those of a report, but
// their lengths and impacts stay exact, and no word may be left over.

import { durationText } from '../../lib/format/numbers.ts'
import { compare, complement, fromNumber, mul, ONE, type Ratio, ratio, toNumber } from '../../lib/math/rational.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import { cacheRecent } from '../../lib/runtime/recent.ts'
import { overlap, replaceRange } from '../kind.ts'
import { colonReadings, onlyQuantity, partOf, quantitiesIn } from '../quantity.ts'
import { lengthAsTyped } from '../time.ts'
import { readZone } from '../time-zones.ts'
import type { Clock, Quantity, ScannedValue, TextRange } from '../types.ts'
import { isUsed, refuseStrayWords, strayWord } from '../unused.ts'
import { isTimed, valuesIn } from '../values.ts'
import { isDayOfAny, readTimes } from './build.ts'
import { type Placement, placeValues } from './place.ts'
import { announcedList } from './quantities.ts'
import { takesOff } from './roles.ts'
import { WORD_BEFORE_TIME } from './time-or-length.ts'
import { type Impact, JOINS, type PlacedOutage, textBetween } from './types.ts'
import { gaugeAround } from './unclear-number.ts'
import { unclearTimeIn } from './unclear-word.ts'
import { foreignWords } from './vocabulary.ts'

export const EXAMPLE = '/budget 99.9 30d 47m'

export interface ListedImpact extends Impact {
  /** The share that was hit. */
  readonly impact: Ratio
  readonly isGood: boolean
  /** In words that read back the same wherever they stand. */
  readonly text: string
}

/** Of so many at least, a part is counted in requests and not in regions or hosts. */
const MANY = ratio(1000)
const SEPARATOR = /;|,(?!\d)|\n|\s(?:and|then|plus|&)\s/i

/** Where the shares stand that an outage didn't hit: "92% good". */
export const sparedIn = cacheRecent((text): readonly TextRange[] =>
  placeValues(text).flatMap(({ role, value }) => (role === 'spared' ? value : [])),
)

/** The shares among the quantities. "12m; 8300 of 12M" has none, because a count that stands apart says nothing of the outage. */
export const impactsIn = (
  text: string,
  quantities: readonly Quantity[],
  times: readonly TextRange[],
): ListedImpact[] =>
  quantities.flatMap((each) => {
    const share = partOf(each)
    const isCount = each.kind === 'of' && compare(each.whole, MANY) >= 0
    if (!share || (isCount && times.every((time) => SEPARATOR.test(textBetween(text, time, each))))) return []
    const isGood = sparedIn(text).some((range) => overlap(range, each))
    const impact = isGood ? complement(share) : share
    const { n, d } = each.kind === 'of' ? { n: each.part.n, d: each.whole.n } : share
    const words = `${each.kind === 'percent' ? each.text : `${n} of ${d}`}${isGood ? ' good' : ''}`
    return { from: each.from, to: each.to, percent: 100 * toNumber(impact), impact, isGood, text: words }
  })

/** A length as the builder takes it. What has no unit ("1:30") has no value. */
export const asLength = (each: Quantity): ScannedValue =>
  each.kind === 'duration'
    ? { ...each, kind: 'length', amount: each.seconds, value: toNumber(each.seconds) }
    : { ...each, kind: 'length', value: Number.NaN }

/** "30% 47m". Without its "for", "5% 500s" would be answers with that status. */
export const withImpact = (impact: ListedImpact | undefined, time: string): string =>
  impact ? `${impact.text}${impact.isGood || /^[45]\d\ds/.test(time) ? ' for ' : ' '}${time}` : time

const ONE_OR_OTHER = /^\s*(?:(?:out )?of(?:\s+(?:the|an?))?|to|or|up to|[–~/-])\s*$/i
const IN_BRACKETS = /^\s*(?:\p{L}+\s*)?\(\s*(?:~|about |for )?$/iu

const ARTICLES = ['a', 'an', 'the']
/** The length after one of these holds the one before it, whatever else stands between them. */
const HOLDS = ['in', 'total']
/** These also lead to a share or a day, so they only tie two lengths together if they stand alone. */
const TIES = ['for', 'at', 'on', 'with', 'from', 'each', 'between', 'window']

/** Whether the words between two lengths say the second of the first, so that it's no further outage: "3h down in 210h". */
function tiesLengths(gap: string): boolean {
  const said = gap
    .toLowerCase()
    .split(' ')
    .filter((word) => word !== '' && !ARTICLES.includes(word))
  const last = said.at(-1) ?? ''
  return HOLDS.includes(last) || (said.length === 1 && TIES.includes(last))
}

/** Whether they're two lengths for one outage: "1h of 2h", "10m to 20m", "3h in 210h", "14:02-14:49 (57 min)". */
export function areRivals(text: string, one: PlacedOutage, next: PlacedOutage): boolean {
  const gap = textBetween(text, one, next)
  if (ONE_OR_OTHER.test(gap)) return true
  return next.length !== undefined && (tiesLengths(gap) || (!one.length && IN_BRACKETS.test(gap)))
}

/** The place of both, with the bracket that closes the second. */
export const bothOf = (text: string, one: TextRange, next: TextRange): TextRange => ({
  from: one.from,
  to: next.to + Number(text[next.to] === ')'),
})

function whichLength(text: string, one: PlacedOutage, next: PlacedOutage): Refusal {
  const both = bothOf(text, one, next)
  const first = one.length?.text ?? durationText(exactSeconds(one))
  const second = text.slice(next.from, next.to)
  return new Refusal(
    'mixed',
    one.length
      ? `${quoted(text.slice(both.from, both.to))} has two durations. How long was the outage?`
      : `From start to end it's ${first}, but you also say ${second}. Which one is right?`,
    EXAMPLE,
    [first, second].map((each) => replaceRange(text, both, each)),
  )
}

export const exactSeconds = ({ length, outage }: PlacedOutage): Ratio =>
  length?.amount ?? ratio(Math.round(outage.seconds * 1000), 1000)

/** The refusal for a value that belongs to none of the outages beside it. */
export function strayIn(text: string): Refusal {
  if (onlyQuantity(text)?.kind === 'number')
    return new Refusal('no-unit', `What unit is ${quoted(text)} in?`, EXAMPLE)
  const why = `I can't tell which outage ${quoted(text)} belongs to.`
  return quantitiesIn(text).length > 0
    ? new Refusal('mixed', `${why} Give me one percentage for each outage, or only a request count.`, EXAMPLE)
    : new Refusal('left-over', why, EXAMPLE)
}

/** What may stand between the values. */
export const WORDS = `for at with from on in plus then also again another each down downtime outage outages incidents blips offline degraded full fully total
  impact affected users customers requests traffic regions zones nodes errors error rate failed failing maintenance window work
  between until till since starting started began ending ended`
const GOOD_WORDS = 'good fine healthy success succeeded successful available availability uptime'

/** The first word between two outages that may do something else than add them up: "1h minus 10m". */
export function wordBetween(text: string, one: TextRange, next: TextRange): string | undefined {
  const gap = textBetween(text, one, next)
  const isJoined = SEPARATOR.test(gap) || JOINS.test(gap)
  if (isJoined) return foreignWords(gap).find((word) => strayWord(word, [], `${WORDS} ${GOOD_WORDS}`))
  return strayWord(gap, valuesIn(gap), `${WORDS} ${GOOD_WORDS}`)
}

export type ListedOutage = PlacedOutage<ListedImpact>

/** Offers the difference if the word asks for it, then all of them, and then all but the one after the word. */
function howToCount(word: string, text: string, placed: readonly ListedOutage[], at: number): Refusal {
  const [one, next] = placed.slice(at) as [ListedOutage, ListedOutage]
  const all = placed.map((each) => withImpact(each.share, text.slice(each.from, each.to)))
  const rest = one.outage.seconds - next.outage.seconds
  const difference = rest > 0 ? [all.toSpliced(at, 2, withImpact(one.share, lengthAsTyped(rest)))] : []
  const withoutNext = all.toSpliced(at + 1, 1)
  const readings = takesOff(word) ? [...difference, withoutNext, all] : [all, withoutNext, ...difference]
  const likely = readings.map((each) => each.join('; '))
  return new Refusal('left-over', `I can't tell how ${quoted(word)} fits in. What should I count?`, EXAMPLE, likely)
}

/** How many equal outages a length stands for: "3 x 10m". */
export function timesOf({ length }: PlacedOutage): number {
  const each = valuesIn(length?.text ?? '').find(({ kind }) => kind === 'length')?.value
  return length && each ? Math.round(length.value / each) : 1
}

/** A list has no note, so every time in it is an outage's. A length comes with its sign and its factor. */
function rolesIn(text: string): Pick<Placement, 'role' | 'value'>[] {
  const placements = placeValues(text, true).filter(({ value }) => value.kind !== 'length' || !value.parts?.word)
  const durations = quantitiesIn(text).filter(({ kind }) => kind === 'duration')
  const values = placements.flatMap(({ value }, at): ScannedValue | [] => {
    if (value.kind !== 'length') return isTimed(value) || value.kind === 'day' ? value : []
    const duration = durations.find((each) => overlap(each, value))
    // A bare number has the unit of the length that it's listed with.
    if (!duration)
      return /^[\d.]+$/.test(value.text)
        ? { ...value, amount: fromNumber(value.value), text: lengthAsTyped(value.value) }
        : []
    return applyMultiplier(asLength(duration), placements[at + 1])
  })
  // Here "503s" is no status code.
  const others = durations.filter((each) => !values.some((value) => overlap(each, value))).map(asLength)
  return [...values, ...others]
    .sort((a, b) => a.from - b.from)
    .map((value) => ({ role: value.kind === 'day' ? 'day' : 'time', value }))
}

/** "10m x3", "10m twice" */
function applyMultiplier(length: ScannedValue, next: Placement | undefined): ScannedValue {
  const isFactor =
    next?.value.kind === 'times' &&
    ['', 'each'].includes(next.before.trim()) &&
    next.value.from - length.to === next.before.length
  const count = next?.value.value ?? 0
  if (!isFactor || !length.amount || !Number.isInteger(count) || count < 1) return length
  const amount = mul(length.amount, ratio(count))
  return { ...length, to: next.value.to, text: `${count} x ${length.text}`, amount, value: toNumber(amount) }
}

/** Throws a Refusal for a spelling with two readings, such as "1.30h", and for a zone that doesn't exist. */
function refuseUnclear(text: string): void {
  const unclear = unclearTimeIn(text)
  const likely = unclear?.readings.flatMap((each) => (each.note ? [] : each.text))
  if (unclear) throw new Refusal('bad-when', unclear.question, EXAMPLE, likely)
  // The scanner leaves such a zone out, and this refuses it by name.
  readZone(/\d ([A-Z][a-z]+\/[A-Z][\w/+-]+)/.exec(text)?.[1])
}

function refuseImpact(impact: ListedImpact, text: string): void {
  if (impact.impact.n <= 0n || compare(impact.impact, ONE) > 0)
    throw new Refusal('bad-share', `The percentage in ${quoted(text)} has to be above 0% and at most 100%.`, EXAMPLE)
  const gauge = gaugeAround(text, impact)
  if (!gauge) return
  const likely = ['', impact.text].map((each) => replaceRange(text, gauge, each).trim())
  const question = `Is ${quoted(text.slice(gauge.from, gauge.to))} the percentage of users affected? Tell me what to count.`
  throw new Refusal('bad-share', question, EXAMPLE, likely)
}

/** A question about one outage, which offers each reading as the whole text, for whichever option holds that. */
function inList({ code, message, likely }: Refusal, { from, to, length }: ListedOutage, text: string): Refusal {
  // A reading has its own word in front.
  const [lead = ''] = WORD_BEFORE_TIME.exec(text.slice(0, from)) ?? []
  // The day of a plain length stands outside its place, so a reading would say it twice.
  const isOnlyLength = length?.from === from && length.to === to && lead === ''
  if (isOnlyLength) return new Refusal('bad-when', message, EXAMPLE)
  const readings = likely.map((time) => replaceRange(text, { from: from - lead.length, to }, time))
  return new Refusal(code, message, EXAMPLE, readings)
}

function refuseMisfits(text: string, placed: readonly ListedOutage[]): void {
  for (const [at, each] of placed.entries()) {
    const { problem, outage, share } = each
    const next = placed[at + 1]
    if (problem) throw inList(problem, each, text)
    if (share) refuseImpact(share, text)
    if (outage.seconds < 0)
      throw new Refusal('negative', `An outage can't be negative, and ${quoted(text)} is.`, EXAMPLE)
    if (!next) continue
    if (areRivals(text, each, next)) throw whichLength(text, each, next)
    const word = wordBetween(text, each, next)
    if (word) throw howToCount(word, text, placed, at)
  }
}

/** The outages of a text without ";". None if it has no length and no clock range. Throws a Refusal for anything that it can't use. */
export function listIn(text: string, clock: Clock): readonly ListedOutage[] {
  refuseUnclear(text)
  const roles = rolesIn(text)
  const count = [announcedList(text)?.count ?? []].flat()
  const known = [...roles.map(({ value }) => value), ...count]
  const free = quantitiesIn(text).filter((each) => !known.some((value) => overlap(each, value)))
  const shares = impactsIn(
    text,
    free,
    roles.flatMap(({ role, value }) => (role === 'time' ? value : [])),
  )
  const { placed, loose, times, days, isRunning } = readTimes({ text, roles, shares, use: 'list' }, clock)
  // An outage is open if it lacks a length, as with a lone time of day, and the text doesn't say that it's still going on.
  const isOpen = (each: ListedOutage): boolean =>
    !each.length && !isRunning && !isWhole(text.slice(each.from, each.to), each, times)
  const open = placed.find(isOpen)
  // A lone "1:30" was read as a time of day, but in a list it's more likely a length.
  const colon = open && quantitiesIn(text).find((each) => each.kind === 'colon' && overlap(each, open))
  if (colon) {
    const likely = colonReadings(colon.text).map((each) => replaceRange(text, colon, each))
    throw new Refusal('no-unit', `Is ${quoted(colon.text)} in hours or in minutes?`, EXAMPLE, likely)
  }
  if (placed.every(isOpen)) return []
  refuseMisfits(text, placed)
  const unused = free.filter(({ text, from, to }) => !isUsed({ text, from, to }, { covered: shares }))
  // Nothing is dropped silently: an open outage, an impact without an outage, or a spare count is refused.
  const stray =
    open ?? loose[0] ?? unused.find((each) => each.kind === 'of' || (each.kind === 'number' && !/x/.test(each.text)))
  if (stray) throw strayIn(text.slice(stray.from, stray.to))
  const isGood = shares.length > 0 && shares.every((each) => each.isGood)
  const dated = days.filter((day) => isDayOfAny(day, placed, clock))
  refuseStrayWords(text, [...times, ...shares, ...dated, ...count], isGood ? `${WORDS} ${GOOD_WORDS}` : WORDS)
  return placed
}

/** Whether an outage has a start and an end. "1:30, 2:15" are rather two lengths. */
function isWhole(written: string, range: TextRange, times: readonly ScannedValue[]): boolean {
  const [first, second] = times.filter((each) => overlap(each, range))
  return first?.kind === 'range' || (second !== undefined && !SEPARATOR.test(written) && !/^\d:\d\d \d/.test(written))
}
