// Sorts what is pending on a budget by how it counts.
//
// An outage counts whole, as it will once it's logged, and the ledger takes the largest share at each moment. Only a second account of a
// known outage doesn't.

import { withoutGuesses } from '../../../../assistant/talk/reading/seen.ts'
import { SAME_OUTAGE } from '../../../../assistant/talk/reading/told-phase.ts'
import type { Clock } from '../../../../core/read/values.ts'
import { shareAsRatio, splitIntoPhases } from '../../../../imports/flat-incident.ts'
import { compare, type Ratio, sign } from '../../../../math/rational.ts'
import type { Ms } from '../../../../store/schema.ts'
import type { Period } from '../../../../values/budget-period.ts'
import type { SloStatus } from '../../../declarations/domain/budget.ts'
import type { PendingImpact } from '../../../declarations/domain/pending.ts'
import type { Incident } from '../../../store/slos.ts'
import { waitsInThread } from '../assumptions.ts'
import { isLeftRunning } from '../gained-time.ts'
import { staysInMaintenance } from '../hours/placing.ts'
import { isLogged, isSavedSlo, isUnlogged } from '../ledger.ts'
import {
  FULLY_COVERED,
  isDuring,
  isLoggedAs,
  isWorseThan,
  LEEWAY_MS,
  lastedUntil,
  sameness,
  sharesTimeWith,
  uncoveredPart,
} from '../same-outage.ts'
import { isEndless, joinPhases, type SizedIncident, sizeOutage } from '../size.ts'
import { hasVagueShare } from '../size-text.ts'
import { mayLieInGap } from '../unplaced.ts'
import { withCorrectionsPlaced, withoutUpdated } from './corrections.ts'
import { hasReview, isAccountedFor, isInPeriod, isListed, isOnSlo, isUpdate, sizedIncident } from './impact.ts'
import { isAnsweredBy } from './questions.ts'

export interface AssessOptions {
  /** The incidents that a what-if has replaced. Pending reports of them don't count either. */
  readonly real?: readonly Incident[]
  /** Somebody has said that the thread's own outage is none of the others. */
  readonly isApart?: boolean | undefined
}

/**
 * Only the first group is in the likely figure.
 * - `counted`: outages of their own, even if they overlap a known one
 * - `duplicates`: outages that may repeat a known one
 * - `uncounted`: doubts, corrections, and anything of unknown size
 * - `margins`: the few minutes that another report of a known outage adds
 */
type Group = 'counted' | 'duplicates' | 'uncounted' | 'margins'

/** An outage without an end holds deploys, but not while all that is known of it lies in a maintenance window. */
function isMaintenanceSoFar(impact: PendingImpact, { schedule }: Period, now: Ms): boolean {
  const outage = schedule && !impact.replaces && !impact.isPartial && sizedIncident(impact, now)
  return outage ? isEndless(outage) && staysInMaintenance(outage, schedule, now) : false
}

/** Whether an impact is unplanned, not dismissed, in the budget's period, and not on another SLO. */
export function concernsBudget(impact: PendingImpact, { slo, period, clock, incidents }: SloStatus): boolean {
  if (impact.incident?.planned || isAnsweredBy(impact, incidents)) return false
  if (isListed(impact) && (impact.isDismissed || impact.isUnrelated || !isSavedSlo(slo))) return false
  if (isMaintenanceSoFar(impact, period, clock.now.epochMilliseconds)) return false
  return (!impact.slo || isOnSlo(impact, slo)) && isInPeriod(impact, period, clock.now.epochMilliseconds)
}

/** Prometheus wins for the time that it has data for. Only a correction can still say that this time wasn't planned. */
export function isMeasuredInstead(impact: PendingImpact, status: SloStatus): boolean {
  const { measured, clock } = status
  if (!measured || impact.replaces || impact.question) return false
  const { kind, startsAt, during } = impact
  const roughly = { startsAt, endsAt: kind === 'review' ? null : (during?.to ?? null) }
  const outage = sizedIncident(impact, clock.now.epochMilliseconds)
  if (outage && mayLieInGap(outage, status)) return false
  return measured.blind.every((gap) => !isDuring(outage?.size.most ?? roughly, gap))
}

const exceeds = (share: Ratio, other: Incident): boolean => compare(share, shareAsRatio(other)) > 0

/**
 * An impact's outage with its size. If it has no end, it only gets one from a full account of itself: an unplanned incident at its time
 * that lasted until its last sign, and at no smaller share.
 */
function withKnownEnd(impact: PendingImpact, known: readonly Incident[], now: Ms): SizedIncident | undefined {
  const told = sizedIncident(impact, now)
  if (!told || told.size.ending === 'over') return told
  const { phases } = told.size
  const { lastSign = now, ...last } = phases.at(-1) ?? {}
  const time = { startsAt: last.from ?? told.startsAt, endsAt: lastSign + LEEWAY_MS }
  // A share that nobody has stated may be larger than any other.
  const share = shareAsRatio(told.size.most)
  function hasEndedIt(other: Incident): boolean {
    if (other.planned || !other.clocked || isEndless(other)) return false
    // A vague one may have been over before this one began.
    const sure = other.size?.least ?? other
    return sharesTimeWith(sure, time) && lastedUntil(sure, lastSign) && !exceeds(share, other)
  }
  const to = known.find(hasEndedIt)?.endsAt
  if (!to) return told
  const stretched = splitIntoPhases(told).map((each, at, all) =>
    at === all.length - 1 ? { ...each, endsAt: to } : each,
  )
  return sizeOutage(phases.with(-1, withoutGuesses({ ...last, to }, ['to'])), joinPhases(told, stretched), now)
}

/** The part of an impact that these incidents don't have, as it was told. */
export function remainderOf(
  impact: PendingImpact,
  known: readonly Incident[],
  clock: Clock,
  same = FULLY_COVERED,
): Incident | undefined {
  const { incident } = impact
  const ended = incident?.endsAt === null && withKnownEnd(impact, known, clock.now.epochMilliseconds)
  const told = ended && !isEndless(ended) ? { ...ended, size: undefined } : incident
  return told && uncoveredPart(told, known, clock, same)
}

/**
 * Whether a report may repeat another incident, though its times can't prove that: "20 minutes on Monday" may be
 * Monday's 14:00-14:30. It also may if its thread was joined to another incident on a guess (`isJoined`).
 */
function mayBeDuplicate(
  { isJoined, isApart, incident }: PendingImpact,
  others: readonly Incident[],
  clock: Clock,
): boolean {
  if (isJoined) return true
  // The thread's own outage may be imagined. A real one was matched when it was reported.
  const ofChannel = others.filter((each) => isLogged(each) || each.proposed?.isOfChannel)
  const matchesByDayAlone = (other: Incident) =>
    incident && !(incident.clocked && other.clocked) && sameness(incident, other, clock)
  return !isApart && ofChannel.some(matchesByDayAlone)
}

/** A range of shares claims its low end, and an unknown share nothing. */
function statesLargerShare(told: SizedIncident, other: Incident): boolean {
  const stated = hasVagueShare(told.size.phases) ? told.size.certain : told
  const hasTimes = told.clocked && other.clocked && stated.endsAt !== stated.startsAt
  return Boolean(hasTimes) && !told.failed && isWorseThan(stated, other)
}

/** Whether an outage is one of its own, and costs more, although these incidents have most of its time. */
export function addsToCovered(
  impact: PendingImpact,
  told: SizedIncident,
  known: readonly Incident[],
  clock: Clock,
): boolean {
  if (!told.clocked || !hasReview(impact)) return false
  const outages = known.filter((each) => each.clocked && !each.planned && sharesTimeWith(told, each))
  if (impact.isApart)
    return outages.some((each) => (told.failed ? told.failed !== each.failed : isWorseThan(told, each)))
  return !known.some((each) => isLoggedAs(told, each, clock)) && outages.some((each) => statesLargerShare(told, each))
}

const asUnconfirmed = (incident: Incident): Incident => ({
  ...incident,
  proposed: { instead: incident.proposed?.instead ?? [], isOfChannel: true },
})

type Placed = [Group, PendingImpact]

/** A second account of a known outage only counts in the worst case, as far as it claims more. Undefined if it doesn't. */
function placeRepeat(
  impact: PendingImpact,
  told: SizedIncident,
  rivals: readonly Incident[],
  clock: Clock,
): Placed | undefined {
  const whole = { ...impact, incident: told }
  // The ledger settles a share for its own channel. Between any other two accounts, the larger one may be right.
  const isElsewhere = isListed(impact) && impact.isElsewhere
  if (rivals.some((each) => (each.proposed?.isOfChannel || isElsewhere) && statesLargerShare(told, each)))
    return ['uncounted', { ...whole, doubt: 'smaller-share' }]

  // As when 14:00-14:50 is reported, and 14:02-14:49 is known. The known times settle its ranges.
  const margin = uncoveredPart(told, rivals, clock, FULLY_COVERED)
  if (margin)
    return ['margins', { ...impact, incident: { ...asUnconfirmed(margin), size: undefined, ranges: undefined } }]

  // A report that waits for a yes mustn't hide an outage that stands without it.
  const confirmed = rivals.filter((each) => !waitsInThread(each))
  const standsAlone = hasReview(impact) && uncoveredPart(told, confirmed, clock)
  return impact.isPartial || standsAlone ? ['uncounted', whole] : undefined
}

/** An outage without an end may have gone on after its last sign, when all of these were over. */
function mayOutlast(told: SizedIncident, others: readonly Incident[]): boolean {
  const latest = told.size.most.endsAt ?? Infinity
  return isEndless(told) && others.every((each) => !isEndless(each) && (each.endsAt ?? 0) < latest)
}

/**
 * Returns an impact's group, and the impact as that group counts it. Undefined if it adds nothing.
 * @param rivals the known incidents that it may be another account of
 */
function placeImpact(
  impact: PendingImpact,
  told: SizedIncident,
  rivals: readonly Incident[],
  { clock, measured }: SloStatus,
): Placed | undefined {
  // A correction, or an outage that goes on, is news even if most of its time is known.
  const rest = uncoveredPart(told, rivals, clock, impact.open || isEndless(told) ? FULLY_COVERED : SAME_OUTAGE)
  const isCovered = !rest && !mayOutlast(told, rivals)
  if (isCovered && !addsToCovered(impact, told, rivals, clock)) return placeRepeat(impact, told, rivals, clock)

  // Adding an incident would drop what a what-if has supposed on top of the measurements.
  const isSupposed = measured && sign(measured.supposed) !== 0
  if (impact.doubt || !(hasReview(impact) || isUpdate(impact)) || isSupposed)
    return ['uncounted', { ...impact, incident: told }]
  return [
    mayBeDuplicate(impact, rivals, clock) ? 'duplicates' : 'counted',
    { ...impact, incident: asUnconfirmed(told) },
  ]
}

/** Ranks reports of one outage, and the highest counts. Times of day beat a rough length, and then people's words beat a model's count. */
const rankOf = ({ incident, kind }: PendingImpact): number => (incident?.clocked ?? -1) - (kind === 'counted' ? 0.5 : 0)

/** @param pending only those that could change this budget */
export function groupImpacts(
  status: SloStatus,
  pending: readonly PendingImpact[],
  { real = [], isApart }: AssessOptions,
): Record<Group, PendingImpact[]> {
  const { clock } = status
  const groups: Record<Group, PendingImpact[]> = { counted: [], duplicates: [], uncounted: [], margins: [] }
  const impacts = withCorrectionsPlaced(status.incidents, pending).sort((a, b) => rankOf(b) - rankOf(a))
  const known = [...withoutUpdated(status.incidents, impacts), ...real]
  // The outages that somebody has called separate from all others.
  const apart = new Set(isApart ? known.filter(isUnlogged) : [])

  function isRival(other: Incident, impact: PendingImpact, told: SizedIncident): boolean {
    if (isLeftRunning(other, told.startsAt)) return false
    // Planned work and an exclusion only excuse the share that they have, and an unknown share may be larger.
    if (other.planned && exceeds(shareAsRatio(told.size.most), other)) return false
    if (!other.clocked || !told.clocked) return !impact.isApart && !apart.has(other)
    // A vague outage may not have covered the time that it seems to. So both count, and the ledger takes the worse at each instant.
    const isEitherVague = told.size.isVague || other.size?.isVague
    return !(isEitherVague && other.proposed?.isOfChannel)
  }

  for (const impact of impacts) {
    // A correction that reopens an incident mustn't get that one's end.
    const told = withKnownEnd(impact, impact.replaces ? [] : known, clock.now.epochMilliseconds)
    if (!told || impact.replaces) {
      if (!isAccountedFor(impact, known, clock)) groups.uncounted.push({ ...impact, incident: told })
      continue
    }
    const rivals = known.filter((each) => isRival(each, impact, told))
    const [group, placed] = placeImpact(impact, told, rivals, status) ?? []
    if (group && placed) groups[group].push(placed)
    if (group !== 'counted' || !placed?.incident) continue
    known.push(placed.incident)
    if (impact.isApart) apart.add(placed.incident)
  }
  return groups
}
