// Works out the least and the most that an unconfirmed outage may have cost, which verdicts go by, and its estimate for a period's totals.

import {
  lacksEnd,
  MINUTE_MS,
  RUNNING_MS,
  settledBy,
  type ToldPhase,
  WIDE_END_MS,
} from '../../../assistant/talk/reading/told-phase.ts'
import { shareAsRatio, splitIntoPhases } from '../../../imports/flat-incident.ts'
import { compare, mul, ratio, toNumber } from '../../../math/rational.ts'
import type { Ms, Phase } from '../../../store/schema.ts'
import { fractionOf } from '../../../values/outage/share.ts'
import { DAY_MS } from '../../../values/time.ts'
import type { Incident, Size } from '../../store/slos.ts'
import { figuresKey, isShareOpen, overlaid } from './phases.ts'

/** An estimate then ends this long after the last sign. */
const USUAL_TAIL_MS = 30 * MINUTE_MS

const BLANK = { number: 0, slo: '', note: '', planned: 0, clocked: 1, share: '1/1' } as const

/** Whether nobody has stated one figure for a phase's share. */
export const lacksShare = ({ percent, isEstimate }: ToldPhase): boolean => percent === undefined || isEstimate === true

/** How far apart the ends of its widest range of times are. */
export function timeSpread(phase: ToldPhase): Ms {
  const { earliest, from, to, lastSign, seconds = 0, shortest = seconds } = phase
  if (lacksEnd(phase)) return Infinity
  const atStart = earliest === undefined ? 0 : (from ?? Infinity) - earliest
  const atEnd = to && lastSign ? to - lastSign : 0
  const ofPlacing = from && phase.began ? phase.began[1] - from : 0
  return Math.max(atStart, atEnd, ofPlacing, 1000 * (seconds - shortest))
}

/** Whether a phase has more to it than an incident can hold. */
export const hasRange = (phase: ToldPhase): boolean =>
  timeSpread(phase) > 0 || phase.shares !== undefined || (phase.began ?? phase.settlesAt) !== undefined

/** Whether a model has guessed a phase's length and given it no range, so that it has no least. */
export const isBareGuess = (phase: ToldPhase): boolean =>
  phase.guessed?.includes('seconds') === true && !hasRange(phase)

/** The ranges that a reading has given an incident. A what-if or a part of it has other figures, and so none. */
export function rangesOf(incident: Incident | undefined): readonly ToldPhase[] | undefined {
  return incident?.ranges && incident.ranges.of === figuresKey(incident) ? incident.ranges.phases : undefined
}

export const hasOpenStart = ({ earliest, began }: ToldPhase): boolean =>
  earliest !== undefined || (began !== undefined && began[0] < began[1])

/** Whether its start is only known as a range, so that nothing can be measured from it. */
export function hasVagueStart(incident: Incident): boolean {
  const [first] = incident.size?.phases ?? rangesOf(incident) ?? []
  return first !== undefined && (hasOpenStart(first) || first.guessed?.includes('from') === true)
}

/** Whether an incident's own fields would make these phases look better known than they are. */
export const needsRanges = (phases: readonly ToldPhase[], failed: Incident['failed']): boolean =>
  phases.some(
    (phase) => hasRange(phase) || phase.isEstimate || phase.guessed || (phase.percent === undefined && !failed),
  )

export const withRanges = <T extends Incident>(incident: T, phases: readonly ToldPhase[]): T => ({
  ...incident,
  ranges: needsRanges(phases, incident.failed) ? { of: figuresKey(incident), phases } : undefined,
})

/** Whether nobody has told of its end. Its likely figure may still stop at its last sign. */
export const isEndless = ({ size, endsAt }: Incident): boolean => (size ? size.ending !== 'over' : endsAt === null)

/** Joins phases that may overlap or be empty. Where they overlap, the larger share counts. */
export function joinPhases(base: Incident, given: readonly Phase[]): Incident {
  const mildestFirst = given
    .filter(({ startsAt, endsAt }) => startsAt < (endsAt ?? Infinity))
    .sort((a, b) => compare(shareAsRatio(a), shareAsRatio(b)))
  const phases = mildestFirst.reduce<Phase[]>(overlaid, [])
  const { startsAt } = phases[0] ?? base
  const { endsAt = startsAt } = phases.at(-1) ?? {}
  const { share } = mildestFirst.at(-1) ?? base
  return { ...base, startsAt, endsAt, share, phases: phases.length > 1 ? phases : null }
}

function endingOf(last: ToldPhase, now: Ms): Size['ending'] {
  if (!lacksEnd(last)) return 'over'
  const quiet = now - (last.lastSign ?? now)
  // "There was trouble today" doesn't say that there still is.
  const maySayRunning = last.to === null || last.from !== undefined
  if (quiet < RUNNING_MS && maySayRunning) return 'running'
  return quiet < DAY_MS ? 'unbounded' : 'bounded'
}

type Bound = 'certain' | 'least' | 'likely' | 'most'

/** Whether even its least is only a model's guess. */
export const isUncertain = (phase: ToldPhase): boolean => phase.isEstimate === true || isBareGuess(phase)

function shareAt(bound: Bound, phase: ToldPhase): string {
  const { percent, shares } = phase
  const [low, high] = shares ?? [percent ?? 0, percent ?? 100]
  if (bound === 'certain' && isUncertain(phase)) return fractionOf(0)
  return fractionOf((bound === 'certain' || bound === 'least' ? low : high) / 100)
}

function timesAt(bound: Bound, phase: ToldPhase, base: Incident, now: Ms): Omit<Phase, 'share'> {
  const { earliest, from, to, seconds, shortest } = phase
  const isLow = bound === 'certain' || bound === 'least'
  if (seconds !== undefined) {
    const length = 1000 * (isLow ? (shortest ?? seconds) : seconds)
    return { startsAt: base.startsAt, endsAt: base.startsAt + length, clocked: 0 }
  }
  const lastSign = phase.lastSign ?? to ?? now
  if (isLow) return { startsAt: from ?? lastSign, endsAt: lastSign, clocked: 1 }
  // A single sign of trouble stands for a minute, so that lists have an outage to show.
  const firstSign = from ?? Math.max(earliest ?? 0, (to ?? lastSign) - MINUTE_MS)
  if (bound === 'most')
    return { startsAt: earliest ?? firstSign, endsAt: to ?? Math.min(now, lastSign + DAY_MS), clocked: 1 }
  const isRunning = to === null && endingOf(phase, now) === 'running'
  const lastKnown = to ?? Math.max(lastSign, Math.min(now, firstSign + MINUTE_MS))
  return { startsAt: firstSign, endsAt: isRunning ? null : lastKnown, clocked: 1 }
}

/**
 * A phase from the late edge of its start to that of its end, or else to its last sign, at the middle of its share's range. Undefined with
 * only one sign, only a day, or no hint of a share.
 */
function estimatedPhase(phase: ToldPhase, base: Incident, now: Ms): Phase | undefined {
  const percent = phase.shares ? (phase.shares[0] + phase.shares[1]) / 2 : phase.percent
  if (percent === undefined || (phase.from ?? phase.seconds) === undefined) return undefined
  const { startsAt, endsAt, clocked } = timesAt('least', phase, base, now)
  const end = estimatedEnd(phase, endsAt ?? now, timesAt('most', phase, base, now).endsAt ?? now, now)
  return end > startsAt ? { startsAt, endsAt: end, clocked, share: fractionOf(percent / 100) } : undefined
}

function estimatedEnd(phase: ToldPhase, lastSign: Ms, latest: Ms, now: Ms): Ms {
  if (lacksEnd(phase)) return phase.to === null && endingOf(phase, now) === 'running' ? now : lastSign
  return latest - lastSign > WIDE_END_MS ? lastSign + USUAL_TAIL_MS : latest
}

export type SizedIncident = Incident & { readonly size: Size }

/**
 * Returns an outage as its likely figure counts it, with its `size`. That's from the first sign of trouble to the sign that it's over, at
 * the high share.
 * @param told at least one phase
 * @param stored the incident that they make, if they make one
 */
export function sizeOutage(told: readonly ToldPhase[], stored: Incident | undefined, now: Ms): SizedIncident {
  const phases = told.with(-1, settledBy(told.at(-1) as ToldPhase, now))
  const first = phases[0] as ToldPhase
  const last = phases.at(-1) as ToldPhase
  const startsAt = first.from ?? first.earliest ?? now
  const base: Incident = { ...BLANK, startsAt, endsAt: null, ...stored, openShare: undefined, size: undefined }
  const bare = { ...base, read: undefined, ranges: undefined }
  const at = (bound: Bound): Incident =>
    joinPhases(
      bare,
      phases.map((phase) => ({ ...timesAt(bound, phase, base, now), share: shareAt(bound, phase) })),
    )
  const likely = at('likely')
  // Most outages have exact figures, and every verdict sizes each of them.
  if (stored && last === told.at(-1) && !needsRanges(phases, null)) {
    const bounds = { certain: likely, least: likely, estimate: likely, most: likely }
    return { ...stored, size: { phases, isVague: false, ending: 'over', ...bounds } }
  }

  // While people say that it's still down, the time until now is no guess.
  const isOnlyRunning = likely.endsAt === null && last.earliest === undefined && !last.shares
  const isSettling = last !== told.at(-1)
  const isVague =
    isSettling || phases.some(isBareGuess) || (isOnlyRunning ? phases.slice(0, -1) : phases).some(hasRange)
  const estimated = phases.map((phase) => estimatedPhase(phase, base, now))
  const least = at('least')
  const size = {
    phases,
    isVague,
    ending: endingOf(last, now),
    certain: phases.some(isUncertain) ? at('certain') : least,
    least,
    estimate: estimated.every((phase) => phase !== undefined) ? joinPhases(bare, estimated) : undefined,
    most: at('most'),
  }
  return { ...(isVague || !stored ? likely : stored), ...(stored?.read && { read: stored.read }), size }
}

/**
 * The phases of an incident that has no ranges. Only its share or its end can be unknown.
 * @param lastSign when somebody last said that it's still down
 */
export function toldPhasesOf(incident: Incident, lastSign: Ms): ToldPhase[] {
  return splitIntoPhases(incident).map(({ startsAt, endsAt, clocked, share }) => {
    const isUntold = share === '1/1' && isShareOpen(incident)
    const percent = isUntold ? undefined : toNumber(mul(shareAsRatio({ share }), ratio(100)))
    if (!clocked) return { percent, seconds: ((endsAt ?? startsAt) - startsAt) / 1000 }
    return { percent, from: startsAt, to: endsAt, lastSign: endsAt === null ? Math.max(startsAt, lastSign) : undefined }
  })
}

/** Gives an incident its size if a reading has given it ranges. Any other is returned as it is. */
export function withSize(incident: Incident, now: Ms): Incident {
  const ranges = incident.size ? undefined : rangesOf(incident)
  return ranges ? sizeOutage(ranges, incident, now) : incident
}

/** Undefined unless an incident has to be shown as a range. */
export function vagueSizeOf(incident: Incident, now: Ms): Size | undefined {
  const { size } = withSize(incident, now)
  return size?.isVague ? size : undefined
}
