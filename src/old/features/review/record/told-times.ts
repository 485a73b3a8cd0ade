// Narrows a vague outage's ranges by what a person has told. A time or a length that somebody gives settles it, but never its share.

import { withoutGuesses } from '../../../../assistant/talk/reading/seen.ts'
import type { ToldPhase } from '../../../../assistant/talk/reading/told-phase.ts'
import { compact } from '../../../../core/reply.ts'
import type { Ms } from '../../../../store/schema.ts'
import type { Incident } from '../../../store/slos.ts'
import { hasOpenStart, rangesOf, toldPhasesOf, withRanges } from '../../slo/size.ts'
import type { Review } from './review.ts'

/** Which of an outage's times a person has given. They may be the very ones that stood in for its ranges. */
export interface ToldTimes {
  readonly start?: boolean | undefined
  readonly end?: boolean | undefined
  readonly length?: boolean | undefined
  /** It only confirms a share that the model had assumed. */
  readonly share?: boolean | undefined
  /** The index of the phase that they're of. By default the start is the first one's, and the end the last one's. */
  readonly phase?: number | 'each' | undefined
  /** The shortest and the longest length that members have given, if they disagree. */
  readonly disputed?: readonly [Ms, Ms] | undefined
}

export const ALL_TIMES: ToldTimes = { start: true, end: true, phase: 'each' }

/** The ranges of an incident, or those of the review's outage that makes none yet. */
export const rangesIn = ({ incidents, facts }: Pick<Review, 'incidents' | 'facts'>, incident: Incident | undefined) =>
  incidents.length > 0 ? rangesOf(incident) : facts?.[0]?.read?.ranges

/** What of it is about one of an outage's phases. */
function toldOfPhase({ start, end, length, share, phase }: ToldTimes, at: number, count: number): ToldTimes {
  const isMeant = (usual: number): boolean => phase === 'each' || at === (phase ?? usual)
  return {
    start: start && isMeant(0),
    end: end && isMeant(count - 1),
    length: length && isMeant(at),
    share: share && isMeant(at),
  }
}

/** Any two of a start, an end and a length give the third, and a length alone leaves nothing open but where it lies. */
const withoutToldRanges = (phase: ToldPhase, { start, end, length }: ToldTimes): ToldPhase => ({
  ...phase,
  ...((start || length) && { earliest: undefined, began: undefined }),
  ...((end || length) && { lastSign: undefined }),
  ...((length || (start && end)) && { shortest: undefined }),
})

/** The range of starts with which a length agrees best with what is known of a phase. An edge that is exact stays where it is. */
function startsFor(length: Ms, phase: ToldPhase & { readonly from: Ms }, now: Ms): [Ms, Ms] {
  const { began, from, earliest = from, to, lastSign = to ?? from } = phase
  if (!hasOpenStart(phase)) return [from, from]
  // After an earlier length, the range of its start only follows from that of its end.
  const [firstStart, lastStart] = began ? [0, began[1]] : [earliest, from]
  const firstEnd = began && to ? to : lastSign
  const lastEnd = to ? to + lastStart - from : now
  if (firstEnd === lastEnd) return [lastEnd - length, lastEnd - length]
  const edges = [Math.max(firstStart, firstEnd - length), Math.min(lastStart, lastEnd - length)]
  return [Math.min(...edges), Math.max(...edges)]
}

/** The same figures, with whatever range each had before. Giving an outage's share mustn't make its start exact. */
function withUntouchedRanges(phases: readonly ToldPhase[], before: readonly ToldPhase[]): ToldPhase[] {
  return phases.map((phase, at) => {
    const { from, to, seconds, percent } = phase
    const same = phases.length === before.length ? before[at] : undefined
    const sameStart = from ? before.find((each) => each.from === from) : undefined
    return {
      ...phase,
      earliest: sameStart?.earliest,
      lastSign: before.find((each) => each.to === to && !seconds)?.lastSign ?? phase.lastSign,
      began: sameStart?.began,
      isDisputed: sameStart?.to === to && sameStart?.lastSign ? sameStart.isDisputed : undefined,
      said: same?.said?.filter((value) => phase[value] === same[value]),
      shortest: seconds === same?.seconds ? same?.shortest : undefined,
      ...(same && percent === same.percent && { shares: same.shares, isEstimate: same.isEstimate }),
    }
  })
}

/** The range of an outage's start. Of two lengths that members disagree on, the longer one decides that. */
function startsOf(
  { startsAt, endsAt, clocked }: Incident,
  old: ToldPhase | undefined,
  told: ToldTimes,
  now: Ms,
): readonly [Ms, Ms] {
  const length = (endsAt ?? now) - startsAt
  if (!clocked || !old?.from) return [startsAt, startsAt]
  if (told.disputed && length < told.disputed[1]) return old.began ?? [old.from, old.from]
  const isOnlyLength = told.length && !told.start && !told.end
  return isOnlyLength ? startsFor(length, { ...old, from: old.from }, now) : [startsAt, startsAt]
}

/** Gives an outage with one phase the length that was told, without making up a start or an end for it. */
function withLengthPlaced<T extends Incident>(changed: T, old: ToldPhase | undefined, told: ToldTimes, now: Ms) {
  const { startsAt, endsAt, clocked, phases } = changed
  if (endsAt === null || phases) return { incident: changed }
  const [shortest, length] = told.disputed ?? [endsAt - startsAt, endsAt - startsAt]
  const [from, last] = startsOf(changed, old, told, now)
  const dispute = clocked ? { lastSign: from + shortest, isDisputed: true as const } : { shortest: shortest / 1000 }
  const ranges: ToldPhase = { ...(from < last && { began: [from, last] }), ...(shortest < length && dispute) }
  return { incident: { ...changed, startsAt: from, endsAt: from + length }, ranges }
}

/** Keeps the model's guesses marked, but for the values that a person has given or changed. */
function withRemainingGuesses(phase: ToldPhase, old: ToldPhase | undefined, told: ToldTimes): ToldPhase {
  if (!old?.guessed) return phase
  const { guessed, reportedAt, overBy } = old
  // A length alone moves the stand-ins, and only gives the end if the start was seen.
  const isOnlyLength = told.length && !told.start && !told.end
  const hasStart = !isOnlyLength && (told.start || phase.from !== old.from)
  const hasEnd = isOnlyLength ? !guessed.includes('from') && !hasOpenStart(old) : told.end || phase.to !== old.to
  const given = compact([
    hasStart && 'from',
    hasEnd && 'to',
    (hasEnd || told.length) && 'lastSign',
    ...(told.length || phase.seconds !== old.seconds ? (['shortest', 'seconds'] as const) : []),
    (told.share || phase.percent !== old.percent) && 'percent',
  ] as const)
  return withoutGuesses({ ...phase, guessed, reportedAt, overBy }, given)
}

/** Returns an outage that a person has changed, with the ranges and the guesses that are left of those that it had. */
export function withRemainingRanges<T extends Incident>(
  changed: T,
  before: readonly ToldPhase[],
  told: ToldTimes,
  now: Ms,
): T {
  const { incident, ranges } = withLengthPlaced(changed, before[1] ? undefined : before[0], told, now)
  const open = before.map((phase, at) => withoutToldRanges(phase, toldOfPhase(told, at, before.length)))
  const phases = withUntouchedRanges(toldPhasesOf(incident, now), open).map((phase, at, all) => {
    const old = all.length === before.length ? before[at] : before.find(({ from }) => from === phase.from)
    return withRemainingGuesses({ ...phase, ...ranges }, old, toldOfPhase(told, at, all.length))
  })
  return withRanges(incident, phases)
}
