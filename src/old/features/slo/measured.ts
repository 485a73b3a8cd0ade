// What a connected SLO has spent, from its measured steps and its logged incidents.
//
// Each moment has one source. Where there's data the counters decide, and in a gap a logged incident counts as an estimate.

import type { Step, TimeSpan } from '../../../core/services/prometheus.ts'
import { shareAsRatio } from '../../../imports/flat-incident.ts'
import {
  add,
  complement,
  div,
  fromNumber,
  most,
  mul,
  type Ratio,
  ratio,
  sub,
  sum,
  toNumber,
  ZERO,
} from '../../../math/rational.ts'
import { type Burn, errorRate, findBurns } from '../../../prometheus/burns.ts'
import { NoData } from '../../../prometheus/client.ts'
import { addUp, countsDuring, inCountedTime, overlapShare, touches } from '../../../prometheus/counts.ts'
import { blindSpans, countedSpan, SCRAPE_MS } from '../../../prometheus/gaps.ts'
import { overlapOf, sumOf } from '../../../prometheus/steps.ts'
import {
  countedSeconds,
  isCalendar,
  objectiveUntil,
  periodAt,
  targetAsRatio,
  withSchedule,
} from '../../../slos/objective.ts'
import type { Ms } from '../../../store/schema.ts'
import { countedBetween, countedLength } from '../../../values/hours/counted.ts'
import type { MeasuredEvents, PrometheusSeries } from '../../declarations/domain/budget.ts'
import { EXCLUDED, type Incident } from '../../store/slos.ts'
import { budgetBalance, computeSpending, type SloPeriod, type SloStatus, secondsSpent } from './ledger.ts'
import { sortedPhases } from './phases.ts'
import { withSize } from './size.ts'

export type MeasuredStatus = SloStatus & { readonly measured: MeasuredEvents }
export const isMeasured = (status: SloPeriod): status is MeasuredStatus => 'measured' in status

export const countsRequests = ({ measured }: SloStatus): boolean => measured?.indicator.total !== undefined

/** Returns the share of failures that the target allows, such as 0.001 for a target of 99.9. */
export const allowedErrorRate = ({ target }: SloPeriod): number => toNumber(complement(targetAsRatio(target)))

/** The part of the period that has passed. */
export const elapsedSpan = ({ period, clock }: SloPeriod): TimeSpan => ({
  from: period.from,
  to: Math.min(period.to, clock.now.epochMilliseconds),
})

/** The time that an incident covers. It's empty for one without a time of day, so that it overlaps nothing. */
export const incidentSpan = ({ startsAt, endsAt, clocked }: Incident, now: Ms): TimeSpan => ({
  from: startsAt,
  to: clocked ? (endsAt ?? now) : startsAt,
})

/** The seconds that incidents spent while there was no data. */
export function spentDuringGaps(
  { incidents, period, clock }: SloPeriod,
  blind: readonly TimeSpan[],
  until: Ms = period.to,
): Ratio {
  const timed = incidents.filter(({ clocked }) => clocked)
  const now = clock.now.epochMilliseconds
  const hit = blind.filter((gap) => timed.some((each) => overlapOf(incidentSpan(each, now), gap) > 0))
  return sum(hit.map(({ from, to }) => secondsSpent(timed, { ...period, from, to: Math.min(to, until) }, now)))
}

/** The error rate up to which a step belongs to planned work. A share is only a rough mean, so it takes far more to be an outage. */
function excusedRate(work: Incident): number {
  // An exclusion, or a share that Prometheus gave, is about the very errors that were measured.
  if (work.planned === EXCLUDED || work.read?.match?.found === 'burn') return Infinity
  return toNumber(shareAsRatio(work)) + 0.5
}

export function withoutPlannedWork(steps: readonly Step[], { incidents, clock }: SloPeriod): Step[] {
  const planned = sortedPhases(incidents)
    .filter((each) => each.planned)
    .map((each) => ({ ...incidentSpan(each, clock.now.epochMilliseconds), rate: excusedRate(each) }))
  return steps.filter((step) => !planned.some((work) => touches(step, work) && errorRate(step) <= work.rate))
}

/** How much of a period's counted time has passed. */
export const elapsedLength = (of: SloPeriod): Ms => countedLength({ ...of.period, ...elapsedSpan(of) })

/** How much of the counted time that has passed these spans cover. */
function coveredLength(spans: readonly TimeSpan[], of: SloPeriod): Ms {
  const elapsed = elapsedSpan(of)
  const inside = spans.filter((span) => overlapOf(span, elapsed) > 0)
  return addUp(
    inside.map(({ from, to }) =>
      countedBetween(Math.max(from, elapsed.from), Math.min(to, elapsed.to), of.period.schedule),
    ),
  )
}

/** Works out an SLO's status from what Prometheus measured. Throws NoData if nothing was counted. */
export function measuredStatus(of: SloPeriod, reading: PrometheusSeries, supposed = ZERO): MeasuredStatus {
  const { slo, target, period } = of
  const { steps, indicator } = reading
  const elapsed = elapsedSpan(of)
  if (period.schedule && elapsedLength(of) === 0)
    throw new NoData(`No time has counted yet ${period.text}, so there's nothing to measure.`)
  const inHours = inCountedTime(steps, period)
  if (steps.length > 0 && inHours.length === 0)
    throw new NoData(`Prometheus has no data in the hours that count for ${slo.name} ${period.text}.`)
  const counted = withoutPlannedWork(inHours, of)
  const sums = sumOf(counted)
  const total = Math.round(sums.total)
  if (total === 0) {
    const what = steps.length === 0 ? 'no data' : counted.length === 0 ? 'only planned work' : 'no requests'
    throw new NoData(`Prometheus shows ${what} for ${slo.name} ${period.text}.`)
  }
  const bad = Math.min(total, Math.max(0, Math.round(sums.bad)))
  const blind = blindSpans(steps, elapsed)
  const estimated = spentDuringGaps(of, blind)
  // Failed requests become the seconds of a full outage that would spend as much, so that every answer can use them.
  const whole = indicator.total === undefined ? add(ratio(total), estimated) : countedSeconds(period)
  const secondsEach = indicator.total === undefined ? ratio(1) : div(whole, ratio(total))
  const spent = most(ZERO, sum([mul(ratio(bad), secondsEach), estimated, supposed]))
  const coveredRatio = coveredLength(steps, of) / elapsedLength(of)
  return {
    ...of,
    ...budgetBalance(target, whole, spent),
    measured: { ...reading, counted, bad, total, secondsEach, blind, estimated, supposed, coveredRatio },
  }
}

/** Whether a budget's figure is a pace. A measured budget only covers the part of its period that has passed. */
export const isPace = ({ measured, period, clock }: SloStatus): boolean =>
  measured !== undefined && period.to > clock.now.epochMilliseconds

/** Adds the rest of a running period to its budget, as if the traffic so far went on. Time without data stays left out. */
export function overWholePeriod(status: SloStatus): SloStatus {
  if (!isMeasured(status) || !isPace(status)) return status
  const { target, period, spent, measured } = status
  const passed = elapsedLength(status)
  const ahead = ratio(countedLength(period) - passed, 1000)
  if (!countsRequests(status))
    return { ...status, ...budgetBalance(target, sum([ratio(measured.total), measured.estimated, ahead]), spent) }
  const covered = ratio(Math.round(measured.coveredRatio * passed), 1000)
  const counted = mul(ratio(measured.bad), measured.secondsEach)
  const forecast = mul(counted, div(ahead, add(covered, ahead)))
  return { ...status, ...budgetBalance(target, countedSeconds(period), most(ZERO, sub(spent, forecast))) }
}

/** The SLO's own window and target when an outage ended. Its cost is a share of that budget, whatever period is shown. */
export function windowEnding({ slo, clock }: SloPeriod, end: Ms): Pick<SloPeriod, 'period' | 'target'> {
  const now = clock.now.epochMilliseconds
  const at = Math.min(end, now)
  const objective = objectiveUntil(slo, at, now)
  // An outage that ends at midnight doesn't touch the next month.
  const period = periodAt(objective, Temporal.Instant.fromEpochMilliseconds(isCalendar(objective.window) ? at - 1 : at))
  return { period: withSchedule(slo, period, now), target: objectiveUntil(slo, period.to, now).target }
}

/** The budget that a cost is a share of. Like the balance, it leaves out time without data. Unlike it, it includes time to come. */
interface CostBasis {
  /** In seconds of a full outage. */
  readonly budget: number
  /** What one failed request spends of those, or one second of downtime for a gauge. */
  readonly each: number
  /** How much of the window has data, if some that has passed has none. */
  readonly covered: Ms | undefined
  /** The part of the window that it's the budget of. */
  readonly part: number
}

/** Less missing time than this changes no figure that is shown by much. */
const NEARLY_ALL = 0.95

function costBasis(status: MeasuredStatus, window: Pick<SloPeriod, 'period' | 'target'> = status): CostBasis {
  const { counted, steps, blind, ofWindows } = status.measured
  const isInWindow = (step: Step): boolean => overlapOf(countedSpan(step), window.period) > 0
  const own = ofWindows?.counted.filter(isInWindow) ?? []
  // Without its window's steps, the period's own stand in.
  const [total, seen, of] =
    ofWindows && sumOf(own).total > 0
      ? [sumOf(own).total, ofWindows.steps.filter(isInWindow), { ...status, period: window.period }]
      : [sumOf(counted).total, steps, status]
  const [length, passed] = [countedLength(of.period), elapsedLength(of)]
  const covered = coveredLength(seen.map(countedSpan), of)
  const whole = (allowedErrorRate({ ...status, ...window }) * countedLength(window.period)) / 1000
  const partly = covered < NEARLY_ALL * passed ? covered : undefined
  if (countsRequests(status)) {
    const part = (covered + length - passed) / length
    return { budget: whole, each: covered / 1000 / part / Math.round(total), covered: partly, part }
  }
  const known = 1000 * (Math.round(total) + toNumber(spentDuringGaps(of, blind))) + length - passed
  return { budget: (whole * known) / length, each: 1, covered: partly, part: known / length }
}

/** @param end of an outage, if the status isn't of the SLO's own window */
const basisAt = (status: MeasuredStatus, end?: Ms): CostBasis =>
  costBasis(status, end === undefined ? status : windowEnding(status, end))

const shareOfBudget = (seconds: number, { budget }: CostBasis): number => (budget === 0 ? 0 : seconds / budget)

/**
 * What `bad` failed requests cost of a window's budget, or `bad` seconds of downtime for a gauge.
 * @param end of their outage, if the status isn't of the SLO's own window
 */
export function budgetShareSpent(status: MeasuredStatus, bad: number, end?: Ms): number {
  const basis = basisAt(status, end)
  return shareOfBudget(bad * basis.each, basis)
}

/** Like `budgetShareSpent`, but of a whole window's budget, as if time without data had the same traffic. */
export const shareOfWholeWindow = (status: MeasuredStatus, bad: number, end: Ms): number =>
  budgetShareSpent(status, bad, end) * basisAt(status, end).part

/** How much of the window behind `budgetShareSpent` has data, if much of it has none. */
export const partlyCovered = (status: MeasuredStatus, end?: Ms): Ms | undefined => basisAt(status, end).covered

/** The seconds of budget that were spent before a time. */
export function spentBefore(status: MeasuredStatus, at: Ms): Ratio {
  const { counted, secondsEach, blind } = status.measured
  if (at >= elapsedSpan(status).to) return status.spent
  // A chart asks this a hundred times, so it makes no list.
  let bad = 0
  for (const step of counted) {
    if (step.to > at) break
    bad += step.bad
  }
  return add(mul(fromNumber(Math.round(bad)), secondsEach), spentDuringGaps(status, blind, at))
}

/** The balance at an incident's start or end. The step that contains this moment counts as part of the incident. */
export function measuredAt(status: MeasuredStatus, at: Ms, edge: 'start' | 'end'): MeasuredStatus {
  const { target, measured } = status
  const lastStep = measured.counted.findLast((step) => countedSpan(step).from < at + SCRAPE_MS)
  const spent = spentBefore(status, edge === 'start' ? at : Math.max(at, lastStep?.to ?? at))
  const whole = add(
    mul(ratio(measured.total), measured.secondsEach),
    countsRequests(status) ? ZERO : measured.estimated,
  )
  return { ...status, ...budgetBalance(target, whole, spent) }
}

const SMALLEST_BURN = 0.01

/** @param smallest as a share of the budget */
export function notableBurns(
  status: MeasuredStatus,
  steps = status.measured.counted,
  smallest = SMALLEST_BURN,
): readonly Burn[] {
  const each = budgetShareSpent(status, 1)
  return findBurns(steps, allowedErrorRate(status)).filter(({ bad }) => bad * each >= smallest)
}

const spansOf = (incidents: readonly Incident[], { clock }: SloPeriod): TimeSpan[] =>
  sortedPhases(incidents).map((phase) => incidentSpan(phase, clock.now.epochMilliseconds))

/** Whether it's an outage from chat that has been looked for, and has no burn. What Prometheus counted in its time isn't its cost. */
export const isUnmatched = ({ read }: Incident): boolean => read?.match !== undefined && read.match.found !== 'burn'

export interface Impact {
  /** The failed requests, or the seconds of downtime for a gauge. */
  readonly badEvents: number
  readonly totalEvents: number
  /** The share that failed during the incident. */
  readonly share: number
  readonly spentRatio: number
  /** As `partlyCovered` gives it. */
  readonly covered: Ms | undefined
}

/**
 * Returns what Prometheus measured during an incident. Undefined if the SLO isn't connected, the incident has no time
 * of day, or most of the incident has no data.
 */
export function measuredImpact(status: SloPeriod, incident: Incident): Impact | undefined {
  if (!isMeasured(status)) return undefined
  const spans = spansOf([incident], status)
  const steps = status.measured.steps.filter(({ since }) => since === undefined)
  const { bad, total } = countsDuring(steps, spans)
  const badEvents = Math.max(0, Math.round(bad))
  const totalEvents = Math.max(badEvents, Math.round(total))
  const seen = addUp(spans.flatMap((span) => steps.map((step) => overlapOf(step, span))))
  const { period } = status
  const inHours = period.schedule
    ? Math.max(0, Math.round(countsDuring(inCountedTime(steps, period), spans).bad))
    : badEvents
  if (totalEvents === 0 || seen < 0.8 * addUp(spans.map(({ from, to }) => to - from))) return undefined
  const end = status.measured.ofWindows && spans.at(-1)?.to
  return {
    badEvents,
    totalEvents,
    share: badEvents / totalEvents,
    spentRatio: incident.planned ? 0 : budgetShareSpent(status, inHours, end),
    covered: partlyCovered(status, end),
  }
}

/** What incidents cost, measured and estimated, in seconds of their window's budget. Every reply's cost comes from here. */
export const secondsSpentBy = (status: MeasuredStatus, ...incidents: readonly Incident[]): number =>
  secondsInWindow(status, incidents, costBasis(status))

function secondsInWindow(status: MeasuredStatus, incidents: readonly Incident[], { each }: CostBasis): number {
  const { counted, blind } = status.measured
  const bad = Math.max(0, Math.round(countsDuring(counted, spansOf(incidents, status)).bad))
  return bad * each + toNumber(spentDuringGaps({ ...status, incidents }, blind))
}

/** What an incident cost in any period, as a share of the budget of the SLO's own window. */
export function shareSpentBy(status: MeasuredStatus, incident: Incident): number {
  const basis = basisAt(status, Math.min(incident.endsAt ?? Infinity, status.period.to))
  return shareOfBudget(secondsInWindow(status, [incident], basis), basis)
}

/** The steps with one incident's measured errors taken out, and another's put in. */
function withImaginedErrors(
  steps: readonly Step[],
  status: MeasuredStatus,
  real: Incident | undefined,
  instead: Incident | undefined,
): readonly Step[] {
  const now = status.clock.now.epochMilliseconds
  const impact = real && measuredImpact(status, real)
  const share = impact && instead?.share === real.share ? impact.share : instead ? toNumber(shareAsRatio(instead)) : 0
  return steps.map((step) => {
    const part = instead && step.since === undefined ? overlapShare(step, incidentSpan(instead, now)) : 0
    const bad = Math.max(impact && touches(step, incidentSpan(real, now)) ? 0 : step.bad, step.total * part * share)
    return bad === step.bad ? step : { ...step, bad, minutes: undefined, rateNow: undefined }
  })
}

/** The phases of `all` that `others` doesn't have. Each phase of `others` cancels only one with the same times and share. */
function without(all: readonly Incident[], others: readonly Incident[]): Incident[] {
  const fingerprint = ({ startsAt, endsAt, share }: Incident): string => `${startsAt} ${endsAt} ${share}`
  const twins = Map.groupBy(others, fingerprint)
  return all.filter((each) => !twins.get(fingerprint(each))?.pop())
}

/**
 * Works out where an SLO stands with other incidents or another target. For a connected SLO, changing or leaving out an
 * incident also changes or removes its measured errors. An added incident has already been measured, so it only adds
 * errors in a what-if.
 */
export function withIncidents(
  status: SloStatus,
  incidents: readonly Incident[],
  target = status.target,
  isWhatIf = false,
): SloStatus {
  const changed = { ...status, target, incidents, assessment: undefined }
  const now = status.clock.now.epochMilliseconds
  if (!isMeasured(status)) {
    const sized = { ...changed, incidents: incidents.map((each) => withSize(each, now)) }
    return { ...sized, ...computeSpending(sized) }
  }
  const [before, after] = [sortedPhases(status.incidents), sortedPhases(incidents)]
  const [gone, added] = [without(before, after), without(after, before)]
  const isUntimed = ({ clocked }: Incident): boolean => !clocked
  const untimed = (all: readonly Incident[]): Ratio => secondsSpent(all.filter(isUntimed), status.period, now)
  const unpaired = Map.groupBy(added, ({ number }) => number)
  let { steps } = status.measured
  for (const real of gone) {
    const instead = unpaired.get(real.number)?.shift()
    // Giving it a time only says where its errors were counted.
    if (real.clocked || isWhatIf) steps = withImaginedErrors(steps, status, real, instead)
  }
  if (isWhatIf)
    for (const each of [...unpaired.values()].flat()) steps = withImaginedErrors(steps, status, undefined, each)
  return measuredStatus(
    changed,
    { indicator: status.measured.indicator, steps },
    isWhatIf ? sub(untimed(added), untimed(gone)) : ZERO,
  )
}
