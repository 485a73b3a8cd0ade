// Works out an outage's phases from a timeline, and checks a summary against them. It's all pure.

import { unlessRefused } from '../../../lib/refusal.ts'
import { words } from '../../../lib/search/words.ts'
import type { Impact, Phase, TimedPhase } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { dayOf } from '../../../values/day.ts'
import { isoDayOf, readRange } from '../../../values/time.ts'
import { cuesOf, END, START } from '../../../values/timeline/cues.ts'
import type { TimedLine } from '../../../values/timeline/instants.ts'
import type { Roles } from '../../../values/timeline/roles.ts'
import { stretchAt, uncountedLines } from '../../../values/timeline/uncounted.ts'
import type { Clock } from '../../../values/types.ts'
import { isUsed } from '../../../values/unused.ts'
import { valuesIn } from '../../../values/values.ts'
import { endingAt, endOf, impactOf, overlaid, startingAt, timedPhase } from '../../record/phases.ts'
import { isOpen, LATE_MS } from '../../record/size.ts'

interface Outline {
  readonly from: Ms
  readonly to: Ms | undefined
}

function showsTrouble({ text }: TimedLine): boolean {
  const { start, end, still, noticed } = cuesOf(text)
  return still || (end === END.none && (start >= START.symptom || noticed))
}

const showsRecovery = ({ text }: Pick<TimedLine, 'text'>): boolean => cuesOf(text).end >= END.closed

type Start = Pick<TimedPhase, 'start' | 'lacksStart'>
type End = Pick<TimedPhase, 'end' | 'ending'>

/**
 * When a timeline's first outage began. If several lines may be the start, it stays unknown, and the first with trouble is its first
 * report.
 */
function firstStart({ from, to = Infinity }: Outline, { lines, doubt, guessed }: Roles): Start {
  const choices = doubt?.about === 'start' ? doubt.choices : guessed.filter(({ at }) => at === from)
  if (choices.length === 0) return { start: from }
  const earliest = Math.min(from, ...choices.map(({ at }) => at))
  const during = lines.filter(({ at }) => at >= earliest && at < to)
  const first = during.find(showsTrouble) ?? during.find(({ at }) => at > earliest)
  return { start: first?.at ?? earliest, lacksStart: true }
}

/**
 * Estimates the end of an outage whose timeline states none clearly. The work on an outage shows that it was going on, up to the first
 * recovery after its last trouble.
 */
function unclearEnd(lastTrouble: Ms, since: readonly TimedLine[]): End {
  const later = since.filter(({ at }) => at > lastTrouble)
  const recovery = later.find(showsRecovery)?.at
  const isSign = ({ at, text }: TimedLine): boolean =>
    recovery === undefined ? cuesOf(text).responded || cuesOf(text).end > END.none : at < recovery
  const lastSign = later.findLast(isSign)?.at ?? lastTrouble
  if (recovery === undefined) return { end: lastSign, ending: 'none' }
  return { end: recovery - lastSign <= LATE_MS ? recovery : lastSign, ending: 'unknown' }
}

/** The times outside all outages at which a line tells of trouble: just before a relapse, or after an end. */
function strayTrouble({ lines, stretches }: Roles): Record<'earlyStarts' | 'afterEnds', Ms[]> {
  const stray = uncountedLines(lines, stretches).filter(({ line }) => stretchAt(stretches, line.at) === undefined)
  const { earlyStarts = [], afterEnds = [] } = Object.groupBy(stray, ({ instead }) =>
    stretches.some(({ to }) => to === instead?.[0]?.to) ? 'earlyStarts' : 'afterEnds',
  )
  return { earlyStarts: earlyStarts.map(({ line }) => line.at), afterEnds: afterEnds.map(({ line }) => line.at) }
}

/**
 * When a relapse began. If a line tells of trouble between the last end and its stated start, it's that line, and the true start is
 * unknown.
 */
function laterStart({ from }: Outline, lastEnd: Ms, earlyStarts: readonly Ms[]): Start {
  const early = earlyStarts.find((at) => at >= lastEnd && at < from)
  return early === undefined ? { start: from } : { start: early, lacksStart: true }
}

/** Turns a timeline into an outage's phases. A start or an end that its lines don't state clearly stays unknown. */
export function phasesOf(timeline: Roles, share: Impact | null): TimedPhase[] {
  const outlines: readonly Outline[] = timeline.unsettled ?? timeline.stretches
  const { earlyStarts, afterEnds } = strayTrouble(timeline)
  const starts = outlines.map((outline, nth) => {
    const last = outlines[nth - 1]
    return last ? laterStart(outline, last.to ?? last.from, earlyStarts) : firstStart(outline, timeline)
  })
  return outlines.map(({ to }, nth) => {
    const phase = { kind: 'timed', ...(starts[nth] as Start), share } as const
    const next = starts[nth + 1]
    const isDuring = (at: Ms): boolean => at > phase.start && at < (next?.start ?? Infinity)
    const stray = afterEnds.findLast(isDuring)
    const isGuessed = timeline.guessed.some(({ at, until = at }) => until === to)
    // An end isn't certain if it was guessed, or if a later line still tells of trouble.
    if (to !== undefined && !isGuessed && stray === undefined) return { ...phase, end: to, ending: 'known' }
    const since = timeline.lines.filter(({ at }) => isDuring(at))
    const { end, ending } = unclearEnd(Math.max(since.findLast(showsTrouble)?.at ?? phase.start, stray ?? 0), since)
    // Only the last phase can still be running.
    return { ...phase, end, ending: next ? 'unknown' : ending }
  })
}

export interface ImpactFrom {
  readonly at: Ms
  readonly percent: number
}

/**
 * Cuts an outage into phases where its impact changes. The first impact holds from the start.
 * Undefined unless the outage is one stretch, and each later impact begins inside it.
 */
export function steppedPhases(phases: readonly Phase[], steps: readonly ImpactFrom[]): TimedPhase[] | undefined {
  const [whole, other] = phases
  if (whole?.kind !== 'timed' || other || steps.length === 0) return undefined
  const cuts = steps.slice(1).map(({ at }) => at)
  const isInside = cuts.every((at, nth) => at > (cuts[nth - 1] ?? whole.start) && at < whole.end)
  if (!isInside) return undefined
  return steps.map(({ at, percent }, nth) => {
    const next = cuts[nth]
    const phase = { ...(nth > 0 ? startingAt(whole, at) : whole), share: impactOf({ percent }) }
    return next === undefined ? phase : endingAt(phase, next)
  })
}

export interface Misfit {
  readonly text: string
  /** The outage if those words are right. Undefined if that wouldn't be longer. */
  readonly longer?: readonly TimedPhase[] | undefined
}

type Value = ReturnType<typeof valuesIn>[number]
type Phases = readonly [TimedPhase, ...TimedPhase[]]

/** A summary rounds its figures. Both are in seconds. */
export const TIME_LEEWAY = 120
export const lengthLeeway = (seconds: number): number => Math.max(TIME_LEEWAY, seconds / 10)

/** The words before a length that is the whole outage's. */
const OF_WHOLE = ['duration', 'downtime', 'lasted', 'down for']

/** Checks a summary's range, such as "14:02-15:30", against the phases. Undefined if they agree. */
function rangeMisfit({ text, parts = {} }: Value, phases: Phases, clock: Clock): Misfit | undefined {
  const [first] = phases
  const day = isoDayOf(first.start, clock.zone)
  const range = unlessRefused(() => readRange(parts, clock, { day }))
  if (!range) return undefined
  const { from, to } = range
  const whole = [first.start, endOf(phases.at(-1) ?? first)] as const
  if (isUsed({ text, instants: [from, to], leeway: TIME_LEEWAY }, { instants: [whole] })) return undefined
  return { text, longer: overlaid(phases, timedPhase(from, to, first.share, clock.now.epochMilliseconds)) }
}

/** Checks a summary's length, such as "2 hours", against the phases. Undefined if they agree. */
function lengthMisfit({ text, value }: Value, phases: Phases, clock: Clock): Misfit | undefined {
  const last = phases.at(-1) ?? phases[0]
  const stated = value * 1000
  const down = phases.reduce((total, phase) => total + endOf(phase) - phase.start, 0)
  const extent = endOf(last) - phases[0].start
  const meaning = { text, seconds: [value], leeway: lengthLeeway(value) }
  if (isUsed(meaning, { seconds: [[down / 1000, extent / 1000]] })) return undefined
  if (stated < down) return { text }
  const now = clock.now.epochMilliseconds
  const end = Math.min(now, endOf(last) + stated - down)
  return { text, longer: phases.with(-1, timedPhase(last.start, end, last.share, now)) }
}

/** Checks a summary's date, such as "6 May", against the phases. Undefined if the outage touched that day. */
function dayMisfit({ text }: Value, phases: Phases, clock: Clock): Misfit | undefined {
  const day = unlessRefused(() => dayOf(text, clock))?.toString()
  if (!day || !/\d/.test(text)) return undefined
  const days = phases.flatMap((phase) => [phase.start, endOf(phase)]).map((at) => isoDayOf(at, clock.zone))
  return isUsed({ text, day }, { days }) ? undefined : { text }
}

/**
 * Finds the ranges, lengths and days in a summary that the phases don't bear out, such as "down for 2 hours" above a timeline of one.
 * @param clock in the timeline's zone
 */
export function misfitsIn(summary: string, timedPhases: readonly TimedPhase[], clock: Clock): Misfit[] {
  const [first, ...later] = timedPhases
  if (!first || timedPhases.some(isOpen)) return []
  const phases: Phases = [first, ...later]
  return summary.split('\n').flatMap((row) =>
    valuesIn(row).flatMap((value) => {
      const before = words(row.slice(0, value.from).replace(/:\s*$/, ''))
      const leads = [before.slice(-1).join(' '), before.slice(-2).join(' ')]
      if (value.kind === 'range') return rangeMisfit(value, phases, clock) ?? []
      if (value.kind === 'day' && before.join() === 'on') return dayMisfit(value, phases, clock) ?? []
      const isWhole = value.kind === 'length' && leads.some((lead) => OF_WHOLE.includes(lead))
      return (isWhole && lengthMisfit(value, phases, clock)) || []
    }),
  )
}
