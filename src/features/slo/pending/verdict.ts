// Weighs a budget against all that is pending, and decides whether it holds. Every verdict and the gate come from here.

import { compact } from '../../../declarations/reply.ts'
import type { Clock } from '../../../declarations/values.ts'
import { compare, mul, ratio, sign } from '../../../math/rational.ts'
import type { Incident } from '../../../store/slos.ts'
import { atShare, isShareOpen, isUpperBound, mentionedShare, waitsInThread, withoutProposals } from '../assumptions.ts'
import { inOrder } from '../cost.ts'
import type { BudgetStatus, SloStatus } from '../ledger.ts'
import { isMeasured, withIncidents } from '../measured.ts'
import { measuredTrouble, type Trouble } from '../measured-text.ts'
import { haveSamePhases, phasesBetween, splitIntoPhases, withPhases } from '../phases.ts'
import { isWorseThan, LEEWAY_MS, overlap, sameness, uncoveredPart } from '../same-outage.ts'
import { hasReview, isAccountedFor, isInPeriod, isListed, isOnSlo, type PendingImpact } from './impact.ts'

/** What a verdict may depend on: a share that nobody has given, a change that waits for a yes in the thread, or a pending impact. */
export type Reason = { readonly kind: 'share' | 'proposal' } | PendingImpact

export interface Assessment {
  /** The status that was assessed, without anything pending. */
  readonly logged: SloStatus
  /** If every doubt ends well. */
  readonly best: SloStatus
  /** With the unconfirmed outages in `counted`. */
  readonly likely: SloStatus
  /** If every doubt ends badly. Undefined if one of them has no bound. */
  readonly worst: SloStatus | undefined
  readonly counted: readonly PendingImpact[]
  /** The outages that were taken for another incident. */
  readonly duplicates: readonly PendingImpact[]
  /** The rest of what only `worst` counts. */
  readonly uncounted: readonly PendingImpact[]
  /** Why `best` and `worst` may differ, the weightiest first. */
  readonly reasons: readonly Reason[]
}

/** Every status that gets a verdict has its assessment. */
export type Assessed = SloStatus & { readonly assessment?: Assessment | undefined }

export interface AssessOptions {
  /** The incidents that a what-if has replaced. Pending reports of them don't count either. */
  readonly real?: readonly Incident[]
  /** Somebody has said that the thread's own outage is none of the others. */
  readonly isApart?: boolean | undefined
}

/** Prometheus wins for the time that it has data for. Only a correction can still say that this time wasn't planned. */
function affects(impact: PendingImpact, { slo, period, measured }: SloStatus): boolean {
  const { startsAt, incident, during, replaces } = impact
  const time = { startsAt, endsAt: incident?.endsAt ?? during?.to ?? null }
  const isMeasured = measured?.blind.every(({ from, to }) => !overlap(time, { startsAt: from, endsAt: to }))
  if (incident?.planned || (isMeasured && !replaces)) return false
  if (isListed(impact) && (impact.isDismissed || impact.isUnrelated || slo.key === '')) return false
  return (!impact.slo || isOnSlo(impact, slo)) && isInPeriod(impact, period)
}

/** An outage that was last seen running is over if a known incident of that time has ended since. */
function withKnownEnd(
  { incident, seenAt = Infinity }: PendingImpact,
  known: readonly Incident[],
): Incident | undefined {
  if (incident?.endsAt !== null) return incident
  const last = splitIntoPhases(incident).at(-1) as Incident
  const { endsAt } =
    known.find((each) => each.clocked && overlap(each, last) && (each.endsAt ?? 0) + LEEWAY_MS >= seenAt) ?? {}
  return endsAt ? withPhases(incident, phasesBetween(splitIntoPhases(incident), 0, endsAt)) : incident
}

/** The part of an impact that these incidents don't have. */
export function remainderOf(
  impact: PendingImpact,
  known: readonly Incident[],
  clock: Clock,
  same = 1,
): Incident | undefined {
  const told = withKnownEnd(impact, known)
  return told && uncoveredPart(told, known, clock, same)
}

/** Whether a report is only taken for one of the others. Without times of day, their day is all that says so. */
function mayBeDuplicate(
  { isJoined, isApart, incident }: PendingImpact,
  others: readonly Incident[],
  clock: Clock,
): boolean {
  if (isJoined) return true
  // The thread's own outage may be imagined. A real one was matched when it was reported.
  const ofChannel = others.filter(({ number, proposed }) => number > 0 || proposed?.isOfChannel)
  const isLike = (other: Incident) =>
    incident && !(incident.clocked && other.clocked) && sameness(incident, other, clock)
  return !isApart && ofChannel.some(isLike)
}

/** Those with times of day come first, so that they win over a rough length. Among those, what people told wins over a count. */
const rankOf = ({ incident, kind }: PendingImpact): number => (incident?.clocked ?? -1) - (kind === 'counted' ? 0.5 : 0)

/**
 * Cuts each impact down to the time that no incident before it has, and sorts it by how sure it is. `margins` are the few minutes that
 * another report of a known outage adds.
 */
function sortImpacts(status: SloStatus, pending: readonly PendingImpact[], { real = [], isApart }: AssessOptions) {
  const { clock, measured } = status
  const sorted: Record<'counted' | 'duplicates' | 'uncounted' | 'margins', PendingImpact[]> = {
    counted: [],
    duplicates: [],
    uncounted: [],
    margins: [],
  }
  const known = [...status.incidents, ...real]
  const apart = new Set(known.filter(({ number }) => isApart && number === 0))
  // Adding an incident would drop what a what-if has supposed on top of the measurements.
  const isSupposed = measured && sign(measured.supposed) !== 0
  function add(impact: PendingImpact, told: Incident): void {
    // Even outages that somebody has told apart can't spend the same minutes twice.
    const rivals = known.filter((each) => (each.clocked && told.clocked) || !(impact.isApart || apart.has(each)))
    const part = uncoveredPart(told, rivals, clock, 1)
    const rest = { ...impact, incident: part && { ...part, proposed: { instead: [], isOfChannel: true } } }
    // The ledger settles a share for its own channel. Between any other two accounts, the larger one may be right.
    const isRival = (each: Incident) => each.proposed?.isOfChannel || (isListed(impact) && impact.isElsewhere)
    if (
      told.clocked &&
      !told.failed &&
      !isShareOpen(told) &&
      rivals.some((each) => isRival(each) && each.clocked && isWorseThan(told, each))
    )
      sorted.uncounted.push({ ...impact, incident: told, doubt: 'another account of that time has a smaller share' })
    else if (!rest.incident) {
      // A report that waits for a yes mustn't hide an outage that stands without it.
      const confirmed = known.filter((each) => !waitsInThread(each))
      if (impact.isPartial || (hasReview(impact) && uncoveredPart(told, confirmed, clock)))
        sorted.uncounted.push(impact)
    } else if (!impact.open && part !== told && !uncoveredPart(told, rivals, clock)) sorted.margins.push(rest)
    else if (impact.doubt || !hasReview(impact) || isSupposed) sorted.uncounted.push({ ...impact, incident: told })
    else if (mayBeDuplicate(impact, rivals, clock)) sorted.duplicates.push(rest)
    else {
      known.push(rest.incident)
      if (impact.isApart) apart.add(rest.incident)
      sorted.counted.push(rest)
    }
  }
  for (const impact of pending.filter((each) => affects(each, status)).sort((a, b) => rankOf(b) - rankOf(a))) {
    const told = withKnownEnd(impact, known)
    if (told && !impact.replaces) add(impact, told)
    else if (!isAccountedFor(impact, known, clock)) sorted.uncounted.push(impact)
  }
  return sorted
}

const bySpent = (all: readonly SloStatus[]): SloStatus[] => all.toSorted((a, b) => compare(a.spent, b.spent))

export const withImpacts = (status: SloStatus, impacts: readonly PendingImpact[]): SloStatus =>
  impacts[0]
    ? withIncidents(status, inOrder([...status.incidents, ...compact(impacts.map((it) => it.incident))]))
    : status

/** The status with one more impact, unless that would give budget back. */
function atWorst(status: SloStatus, { incident, replaces = [], isApart }: PendingImpact): SloStatus {
  const isReplaced = (each: Incident): boolean =>
    replaces.includes(each.startsAt) || (!isApart && !!incident && haveSamePhases(each, incident))
  const replaced = status.incidents.find(isReplaced)
  const next = compact([...status.incidents.filter((each) => each !== replaced), incident])
  return bySpent([status, withIncidents(status, inOrder(next))])[1] as SloStatus
}

const isUnbounded = ({ incident, isPartial }: PendingImpact): boolean => !incident?.endsAt || isPartial === true

const atLeastShare = (status: SloStatus): SloStatus =>
  isUpperBound(status) ? atShare(status, mentionedShare(status.incidents)?.percent ?? 0) : status

/** Works out the range of what a budget may have left. It reads nothing but its arguments. */
export function assessBudget(
  logged: SloStatus,
  pending: readonly PendingImpact[],
  options: AssessOptions = {},
): Assessment {
  const { counted, duplicates, uncounted, margins } = sortImpacts(logged, pending, options)
  const likely = withImpacts(logged, counted)
  const confirmed = withoutProposals(logged)
  const all = [...counted, ...uncounted, ...duplicates, ...margins]
  const unbounded = all.filter(isUnbounded)
  const higher = confirmed && compare(confirmed.spent, logged.spent) > 0 ? withImpacts(confirmed, counted) : likely
  const worst = unbounded[0] ? undefined : uncounted.reduce(atWorst, withImpacts(higher, [...duplicates, ...margins]))
  const reasons = compact<Reason>([
    atLeastShare(likely).met !== likely.met && { kind: 'share' },
    confirmed && confirmed.met !== logged.met && { kind: 'proposal' },
    ...new Set([...unbounded, ...(likely.met ? uncounted : []), ...all]),
    confirmed && { kind: 'proposal' },
    isUpperBound(logged) && { kind: 'share' },
  ])
  const best = bySpent(compact([logged, confirmed]).map(atLeastShare))[0] as SloStatus
  // A few minutes more are only worth a word if they could matter.
  const mentioned = worst && hasEnough(worst) ? uncounted : [...uncounted, ...margins]
  return { logged, best, likely, worst, counted, duplicates, uncounted: mentioned, reasons }
}

/** A status that nobody has assessed, such as a plain sum's, only has its own assumptions to weigh. */
export const assessmentOf = (status: Assessed): Assessment => status.assessment ?? assessBudget(status, [])

/** True if even the worst case passes, false if even the best case fails, and undefined otherwise. */
export function holdsEitherWay(
  { best, worst }: Assessment,
  test = ({ met }: SloStatus): boolean => met,
): boolean | undefined {
  return test(best) && ((worst && test(worst)) || undefined)
}

/** @param minimum in percent of the budget. Without it, anything above 0 is enough. */
export const hasEnough = ({ left, budget, met }: SloStatus, minimum?: number): boolean =>
  met && (minimum === undefined ? sign(left) > 0 : compare(left, mul(budget, ratio(minimum, 100))) >= 0)

/** Finds what's wrong right now, whatever the budget says. */
export function currentTrouble(status: BudgetStatus): Trouble | undefined {
  if (status.incidents.some(({ endsAt, planned }) => endsAt === null && !planned))
    return { verb: 'is', what: 'still down' }
  return isMeasured(status) ? measuredTrouble(status) : undefined
}

export type Decision = 'enough' | 'budget' | 'running' | 'unconfirmed'

/** @param minimum the percentage of the budget that has to be left, even in the worst case */
export function decideDeploy(assessment: Assessment, minimum?: number): Decision {
  if (currentTrouble(assessment.logged)) return 'running'
  const isEnough = holdsEitherWay(assessment, (status) => hasEnough(status, minimum))
  return isEnough === undefined ? 'unconfirmed' : isEnough ? 'enough' : 'budget'
}
