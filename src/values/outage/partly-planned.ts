// Works out what counts of an outage that was partly planned: "3 hours, 2 of them planned", "planned for 10:00-10:30, but it ran until
// 10:55". Its last time says which part was planned, or how far the planned work ran over.

import { unlessRefused } from '../../lib/refusal.ts'
import { words } from '../../lib/search/words.ts'
import { readRange, readTime } from '../time.ts'
import type { Clock } from '../types.ts'
import { isShare, isTimed, namesDay, valuesIn } from '../values.ts'
import { isEnd } from './build.ts'
import { applyChange, withDuration } from './change.ts'
import { CAUSE } from './clauses.ts'
import type { Placement } from './place.ts'
import { PLANNED, plannedIn } from './planned.ts'
import { ADDS, AUDIENCE, type Beside, INSIDE, RESPONSE } from './roles.ts'
import { CHANGE } from './timeline-words.ts'
import { JOINS, type Outage } from './types.ts'
import { hasOtherTopic } from './vocabulary.ts'

/** What a value gives: the outage's planned or unplanned part, or else how long planned work ran over, or what it took in all. */
type Part = 'planned' | 'unplanned' | 'excess' | 'actual'

const RUNS_ON = ['overran', 'overrun', 'overshot', 'ran', 'took', 'lasted', 'dragged', 'extended']
const EXCEEDS = ['by', 'over', 'longer', 'late', 'extra', 'more', 'past', 'beyond']

const saysAny = (text: string, list: readonly string[]): boolean => words(text).some((word) => list.includes(word))

const hasDay = (phrase: string): boolean => valuesIn(phrase).some(namesDay)

/** Whether a value's own words make it the planned or the unplanned part of an outage. */
function partNamed({ value, before, after, phrase }: Beside): Part | undefined {
  const around = `${before}#${after}`
  const isUntil = value.kind === 'time' && isEnd(around, { from: before.length, to: before.length })
  // A time of day only divides the outage as an end ("planned until 14:30"). Other values need words such as "of them".
  const isInside =
    value.kind === 'time'
      ? isUntil && plannedIn(phrase)
      : INSIDE.test(before + value.text + after) || INSIDE.test(around)
  if (!isInside || CAUSE.test(phrase) || (isShare(value) && AUDIENCE.test(phrase))) return undefined
  if (plannedIn(phrase) === false) return 'unplanned'
  if (!PLANNED.test(around) || saysAny(around, RUNS_ON)) return undefined
  // "20 minutes of it outside the maintenance" names the plan, but is the unplanned part.
  if (saysAny(around, ['outside', 'after', 'before', 'past', 'beyond'])) return isUntil ? undefined : 'unplanned'
  return /\bnot\b|n't/i.test(phrase) ? undefined : 'planned'
}

/** Without a "but", "down for 50 minutes" is another outage. */
function saysWorkRanOn({ value, before, phrase }: Beside, isExcess: boolean): boolean {
  if (!saysAny(before, ['down'])) return saysAny(before, isExcess ? [...RUNS_ON, 'went'] : RUNS_ON)
  const mayBeAnother = hasDay(phrase) || ADDS.test(phrase)
  return saysAny(before, ['but']) && value.kind === 'length' && !mayBeAnother
}

/** "The rollback took 50 minutes" isn't about the planned work. */
function isOfSomethingElse(before: string): boolean {
  const subject = before
    .toLowerCase()
    .split(' ')
    .filter((word) => !RUNS_ON.includes(word))
  return RESPONSE.test(before) || (!PLANNED.test(before) && hasOtherTopic(subject.join(' ')))
}

/** Whether the value says how the planned work before it really went. */
function overrunNamed(beside: Beside, text: string): Part | undefined {
  const { value, before, after } = beside
  if (isOfSomethingElse(before)) return undefined
  if (value.kind === 'time') return isEnd(text, value) || saysAny(before, RUNS_ON) ? 'actual' : undefined
  // "Ran 25 minutes over" gives the excess, and "took over an hour" the whole.
  const isExcess = saysAny(words(after)[0] ?? '', EXCEEDS) || saysAny(before, ['by', 'extra', 'overran', 'overrun'])
  if (!saysWorkRanOn(beside, isExcess)) return undefined
  return isExcess && value.kind === 'length' && !saysAny(before, ['to']) ? 'excess' : 'actual'
}

const SOME = [
  'partly',
  'partially',
  'mostly',
  ...['part', 'some', 'most'].flatMap((some) => [`${some} of it`, `${some} of which`]),
]

/** The words that call a part planned without saying how much. */
export const vaguelyPlanned = (text: string): string[] =>
  SOME.flatMap((some) => [`${some} planned`, `${some} was planned`]).filter((said) =>
    text.toLowerCase().includes(said),
  )

interface Division {
  readonly by: Beside
  readonly part: Part
}

/** Whether a planned length lies inside the outage without an "of which": "3h (2h planned)", "10:00-13:00, 2 hours planned". */
function isPlannedWithin({ value, before, phrase }: Beside, whole: Beside): boolean {
  if (value.kind !== 'length' || JOINS.test(phrase) || hasDay(phrase)) return false
  const hasNoUnit = valuesIn(value.text)[0]?.kind === 'number'
  const isInside = whole.value.kind === 'range' || hasNoUnit || ['(', 'only'].includes(before.trim())
  return isInside && plannedIn(phrase.replace('only', '')) === true
}

/** "The upgrade was scheduled for 02:00-03:00" is planned work, and "the meeting was" isn't. */
const isPlannedWork = ({ phrase }: Beside): boolean =>
  Boolean(plannedIn(phrase) ?? (PLANNED.test(phrase) && CHANGE.test(phrase)))

/** The value that divides the outage, if there is one. */
export function findDivision(all: readonly Placement[], text: string): Division | undefined {
  const first = all.find(({ role }) => role === 'time')
  if (!first) return undefined
  const isPlan = isPlannedWork(first)
  const later = all.slice(all.indexOf(first) + 1).filter(({ value }) => isTimed(value) || isShare(value))
  // "2 of the 3 hours were planned" has the part first.
  if (isPlan && first.after === ' of the ' && later[0]?.value.kind === 'length') return { by: first, part: 'planned' }
  for (const by of later) {
    // Planned work with a length or a range can run over, as in "planned for 30 minutes but took 50".
    const mayOverrun = isPlan && isTimed(by.value) && first.value.kind !== 'time'
    const part = (mayOverrun ? overrunNamed(by, text) : undefined) ?? partNamed(by)
    if (part) return { by, part }
    if (!isPlan && isPlannedWithin(by, first)) return { by, part: 'planned' }
  }
  return undefined
}

/** Takes the dividing value out of the outage's times, and a length that only says what is left: "3h, 2 planned and 1 unplanned". */
export function withDivision(all: readonly Placement[], division: Division | undefined): readonly Placement[] {
  if (!division) return all
  const { by } = division
  const whole = all.find((each) => each !== by && each.role === 'time')
  const isRest = (each: Placement): boolean =>
    each.value.value + by.value.value === whole?.value.value &&
    plannedIn(each.phrase) === (division.part !== 'planned')
  return all.map((each) =>
    each === by || isRest(each) ? { ...each, role: 'deducted', rule: 'partly planned' } : each,
  )
}

/** Seconds from the outage's start. They may lie beyond its end. */
type Span = readonly [from: number, to: number]

/** The parts of the outage's clock time that lie outside a span. */
const spansOutside = ({ seconds }: Outage, [from, to]: Span): Span[] => [
  [0, from],
  [to, seconds],
]

const cutTo = (outage: Outage, spans: readonly Span[], clock: Clock): Outage[] =>
  spans
    .filter(([from, to]) => from < to)
    .map(([from, to]) => applyChange(outage, { startBy: from, endBy: to - outage.seconds, planned: false }, clock))

/** The outage without its time in a window that it overlaps. Both have clock times. */
export function outsideWindow(outage: Outage, { from = 0, seconds }: Outage, clock: Clock): Outage[] {
  const start = (from - (outage.from ?? 0)) / 1000
  return cutTo(outage, spansOutside(outage, [start, start + seconds]), clock)
}

function spanOf({ value, before }: Beside, { from, seconds, zone }: Outage, asker: Clock): Span | undefined {
  if (value.kind === 'length' || isShare(value)) {
    const length = isShare(value) ? value.value * seconds : value.value
    return saysAny(before, ['last']) ? [seconds - length, seconds] : [0, length]
  }
  const clock = { ...asker, zone: zone ?? asker.zone }
  const { parts = {} } = value
  if (value.kind === 'time')
    return from === undefined
      ? undefined
      : [0, (readTime(parts, clock, { near: from + 1000 * seconds }) - from) / 1000]
  const range = readRange(parts, clock, { near: from })
  const start = from ?? range.from
  return [(range.from - start) / 1000, (range.to - start) / 1000]
}

interface Divided {
  /** What counts. */
  readonly outages: Outage[]
  /** What was taken off. */
  readonly plannedSeconds: number
}

const allPlanned = (outage: Outage, seconds: number): Divided => ({
  outages: [{ ...withDuration(outage, seconds), planned: true }],
  plannedSeconds: 0,
})

/** "Planned for 30 minutes, but took 50": the first time is the plan, and only what came after it counts. */
function overrunOf(plan: Outage, actualSeconds: number, clock: Clock): Divided | undefined {
  const outages = cutTo(plan, [[plan.seconds, actualSeconds]], clock)
  return outages.length > 0 ? { outages, plannedSeconds: plan.seconds } : undefined
}

/** "An hour, 20 minutes of it planned": the first time is the whole outage, and the span lies within it. */
function partOf(outage: Outage, span: Span, { by, part }: Division, clock: Clock): Divided | undefined {
  const [from, to] = span
  if (from < 0 || to > outage.seconds || to <= from) return undefined
  if (to - from === outage.seconds) return part === 'planned' ? allPlanned(outage, to) : undefined
  const plannedSeconds = part === 'planned' ? to - from : outage.seconds - (to - from)
  const saysWhichPart = ['range', 'time'].includes(by.value.kind) || saysAny(by.before, ['first', 'last'])
  if (saysWhichPart)
    return { outages: cutTo(outage, part === 'planned' ? spansOutside(outage, span) : [span], clock), plannedSeconds }
  // What's left has no known place on the clock.
  const { from: start, planned, ...unclocked } = outage
  return { outages: [withDuration(unclocked, outage.seconds - plannedSeconds)], plannedSeconds }
}

/** Takes the planned time off an outage. Undefined if the value doesn't fit the outage. */
export function divide(outage: Outage, division: Division, clock: Clock): Divided | undefined {
  const { by, part } = division
  const span = unlessRefused(() => spanOf(by, outage, clock))
  if (!span || outage.running) return undefined
  if (part === 'planned' || part === 'unplanned') return partOf(outage, span, division, clock)
  const [from, to] = span
  if (from !== 0) return undefined
  if (part === 'excess') return overrunOf(outage, outage.seconds + to, clock)
  const keptToPlan = to > 0 && to <= outage.seconds
  return keptToPlan ? allPlanned(outage, to) : overrunOf(outage, to, clock)
}
