// Finds the words of a report that Nines has to ask about, because it's unclear how they go together with its outages.

import { spanText } from '../../lib/format/numbers.ts'
import { ratio } from '../../lib/math/rational.ts'
import { mayBePm } from '../clock-time.ts'
import { matchesOf } from '../scan/patterns.ts'
import { spokenTimesIn } from '../scan/spellings.ts'
import { DAY_MS } from '../time.ts'
import type { Clock, ScannedValue, TextRange } from '../types.ts'
import { hasTime, valuesIn } from '../values.ts'
import { isDayOfAny } from './build.ts'
import { outsideWindow } from './partly-planned.ts'
import type { Placement } from './place.ts'
import { JOINS, type Outage, type OutageReport, type PlacedOutage, textBetween } from './types.ts'
import { minutesBesideHour, unclearPlace, unreadWords } from './unclear-word.ts'

export function overlapInTime(a: Outage, b: Outage): boolean {
  if (a.from === undefined || b.from === undefined) return false
  return a.from < b.from + 1000 * b.seconds && b.from < a.from + 1000 * a.seconds
}

/** Nobody says "half past one" on a 24-hour clock, so an outage of over 12 hours may well have it in the wrong half of the day. */
function inEitherHalfOfDay(placed: readonly PlacedOutage[], text: string): TextRange[] {
  if (placed.every(({ outage }) => 1000 * outage.seconds < DAY_MS / 2)) return []
  return spokenTimesIn(text).filter(({ spelled }) => mayBePm(spelled.split(' ')[0] ?? ''))
}

/** The "+1" of "10:00-10:20 (+1)" may be a day or a zone, and is never a note. */
function offsetsOfTimes(text: string): TextRange[] {
  const values = valuesIn(text)
  return values.flatMap(({ kind, from, to }, at) => {
    const last = values[at - 1]
    const gap = last && ['range', 'time'].includes(last.kind) ? text.slice(last.to, from).trimStart() : ''
    const isOffset = ['(+', '[+'].includes(gap) || (gap === '+' && kind === 'number')
    return isOffset ? { from: from - 1, to } : []
  })
}

/** Two ranges at once are mostly those of two services, unless their impacts differ. */
const overlappingOutages = (placed: readonly PlacedOutage[]): PlacedOutage[] =>
  placed.filter(({ outage: b }, at) => {
    const a = placed[at - 1]?.outage
    return a !== undefined && a.percent === b.percent && overlapInTime(a, b)
  })

/** Some teams count an outage during planned work, and some don't. */
const plannedDuringOutage = (placed: readonly PlacedOutage[], marked: readonly Outage[]): PlacedOutage[] =>
  placed.filter(
    ({ outage }, at) => marked[at]?.planned && marked.some((each) => !each.planned && overlapInTime(each, outage)),
  )

const VAGUE_IMPACT =
  /\b(?:partially|partly|(?:a handful of|a few|some)(?: of)?(?: our| the)? (?:users|customers)(?= (?:from|for|between)\b)|every (?:other|third|fourth|fifth|tenth)(?= (?:\w+ )?request))\b/gi
export const vagueImpacts = (text: string): TextRange[] =>
  matchesOf(text, VAGUE_IMPACT).map(({ 0: words, index }) => ({ from: index, to: index + words.length }))

/** Two times are two outages only if something joins them, or they're listed. "14:02-14:49 (57 min)" contradicts itself. */
function isSecondOutage(first: PlacedOutage, second: PlacedOutage, count: number, text: string): boolean {
  const hasClock = ({ outage }: PlacedOutage): boolean => outage.from !== undefined
  // "Between 10 and 20 minutes" is one vague length.
  if (!hasClock(first) && /\bbetween\s*$/i.test(text.slice(0, first.from))) return false
  const gap = textBetween(text, first, second)
  if (JOINS.test(gap)) return true
  if (hasClock(first) || hasClock(second)) return hasClock(first) && hasClock(second)
  return first.outage.day !== second.outage.day || (gap === ', ' && count > 2)
}

const unjoinedOutages = (placed: readonly PlacedOutage[], text: string): PlacedOutage[] =>
  placed.slice(1).filter((each, at) => !isSecondOutage(placed[at] as PlacedOutage, each, placed.length, text))

/** Whether a value's role is known, but not which outage it's of. */
function isStray({ role, value, phrase }: Placement, placed: readonly PlacedOutage[], clock: Clock): boolean {
  if (placed.length === 0) return false
  if (role === 'difference') return true
  if (role === 'day') return !isDayOfAny(value, placed, clock)
  if (role !== 'hit' && role !== 'spared') return false
  // "10 and 20 minutes, half of the users" may hold for one or for both.
  const mayBeOfAll = !hasTime(phrase) || /\b(?:each|both)\b/i.test(phrase)
  return placed.length > 1 && mayBeOfAll && placed.some(({ outage }) => outage.percent === undefined)
}

/** A report whose outages have been built. */
interface Reading {
  readonly text: string
  readonly isTyped: boolean
  readonly values: readonly Placement[]
  readonly times: readonly ScannedValue[]
  readonly placed: readonly PlacedOutage[]
  /** The outages of `placed`, with the planned ones marked. */
  readonly marked: readonly Outage[]
}

/** A typed line asks about a place in its own way, and the rest is its note or was typed on purpose. */
function doubtsOfSentence({ text, values, times, placed }: Reading, clock: Clock): TextRange[] {
  const lacksImpact = placed.length > 0 && !values.some(({ role }) => role === 'hit' || role === 'spared')
  return [
    ...[unclearPlace(text, times, clock) ?? []].flat(),
    ...overlappingOutages(placed),
    ...(lacksImpact ? vagueImpacts(text) : []),
  ]
}

export function findDoubts(reading: Reading, clock: Clock): TextRange[] {
  const { text, isTyped, values, placed, marked } = reading
  return [
    ...unjoinedOutages(placed, text),
    ...values.filter((each) => isStray(each, placed, clock)).map(({ value }) => value),
    ...(isTyped ? [] : doubtsOfSentence(reading, clock)),
    ...unreadWords(text, values),
    ...minutesBesideHour(text, values),
    ...offsetsOfTimes(text),
    ...inEitherHalfOfDay(placed, text),
    ...(isTyped ? plannedDuringOutage(placed, marked) : []),
  ]
}

// A length or a second range that may lie within a clock range, as in "flapping 9:00 to 10:00, 20 minutes in all". It may be a part of
// the range, a correction of it, or another outage.

interface OutageChoice {
  readonly label: string
  readonly outages: readonly Outage[]
}

/** The one finished range of a report and the one length beside it, if it's open how the two relate. */
function rangeAndLength(text: string, { outages, doubts, roles }: OutageReport): [Outage, Outage] | undefined {
  const ranges = outages.filter(({ from }) => from)
  const stated = roles.flatMap(({ role, value }) => (role === 'time' || role === 'doubt' ? value : []))
  const statedLengths = stated.filter(({ kind }) => kind === 'length')
  if (ranges.length > 1 || statedLengths.length > 1 || doubts.length !== 1) return undefined
  const [range] = ranges
  const [statedLength] = statedLengths
  if (!range || !statedLength || range.running) return undefined

  const length = outages.find(({ from }) => !from) ?? { seconds: statedLength.value }
  const hasOwnImpactOrDay = length.percent !== undefined || (length.day ?? range.day) !== range.day
  // "20 minutes more" has its joining word behind it.
  const isJoined = JOINS.test(text.slice(statedLength.to).split(' ', 2)[1] ?? '')
  if (hasOwnImpactOrDay || isJoined || length.seconds === range.seconds) return undefined

  const mayBeInDoubt = outages.length > 1 ? stated : statedLengths
  return mayBeInDoubt.some((value) => value.text === doubts[0]) ? [range, length] : undefined
}

const lengthLabel = ({ seconds }: Outage): string => spanText(ratio(Math.round(seconds), 1))

/** A shorter length is a part of the range, and a longer one takes its place. */
function byLength(range: Outage, length: Outage): OutageChoice {
  if (length.seconds < range.seconds) {
    const percent = ((range.percent ?? 100) * length.seconds) / range.seconds
    return { label: `${lengthLabel(length)} within the ${lengthLabel(range)}`, outages: [{ ...range, percent }] }
  }
  const outage = range.percent ? { ...length, percent: range.percent } : length
  return { label: `Only the ${lengthLabel(length)}`, outages: [outage] }
}

/** "flapping 9:00 to 10:00, 20 minutes in all" */
function ofLength(text: string, report: OutageReport): readonly OutageChoice[] {
  const found = rangeAndLength(text, report)
  if (!found) return []
  const [range, length] = found
  return [
    byLength(range, length),
    { label: `Only the ${lengthLabel(range)}`, outages: [range] },
    { label: 'Both', outages: [range, length] },
  ]
}

/** "Stripe was down 10:00-11:00, but we only failed 10:20-10:35" */
function ofRanges({ outages, doubts, roles }: OutageReport): readonly OutageChoice[] {
  const ranges = roles.flatMap(({ role, value }) => (role === 'time' && value.kind === 'range' ? value : []))
  if (outages.length !== 2 || ranges.length !== 2 || doubts.length !== 1 || doubts[0] !== ranges[1]?.text) return []
  const each = ranges.map(({ parts }, at) => ({
    label: `Only ${parts?.fromTime} to ${parts?.toTime}`,
    outages: outages.slice(at, at + 1),
  }))
  return [...each.toReversed(), { label: 'Both', outages }]
}

/** Some teams count an outage during a maintenance window, and some don't. */
export function aroundWindow(outages: readonly Outage[], clock: Clock): readonly OutageChoice[] {
  const window = outages.find(({ planned }) => planned)
  const outage = outages.find(({ planned }) => !planned)
  if (outages.length !== 2 || !window || !outage || !overlapInTime(window, outage)) return []
  const outside = outsideWindow(outage, window, clock)
  return [
    { label: 'Only outside the window', outages: outside[0] ? outside : [{ ...outage, planned: true }] },
    { label: 'The whole outage', outages: [outage] },
  ]
}

/** The likeliest first. Empty if the message has no such value. */
export const readingsOf = (text: string, report: OutageReport): readonly OutageChoice[] => [
  ...ofLength(text, report),
  ...ofRanges(report),
]
