// SLOs: their budgets, and whether those allow a deploy. This file works out what the incidents of a period spend, and is all pure.
//
// At 99.9% over 30 days, 43 minutes are `allowed`. A logged outage of 14 minutes and an unconfirmed one of 10 make `spent.logged` 14
// minutes and `spent.seen` 24. load-budget.ts reads the record for it, verdict.ts decides on it, and budget-text.ts words it.

import { compare, div, most, ONE, type Ratio, ratio, sub, ZERO } from '../../lib/math/rational.ts'
import type { BadNews, Figures, Incident } from '../../store/record.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import { countedBetween, countedLength, isInMaintenance } from '../../values/hours/counted.ts'
import type { Period } from '../../values/periods/period.ts'
import { DAY_MS } from '../../values/time.ts'
import { budgetOf } from '../budgets/math/error-budget.ts'
import { asOutage } from '../record/bad-news.ts'
import { hasSize, isExact, isRunning, lacksLength, mayOverlap, type Sized, sizeOf, startOf } from '../record/size.ts'
import {
  type Account,
  asMeasured,
  costsOf,
  type Ledger,
  type Spent,
  spentBy,
  spentByCostliest,
  touches,
} from './ledger.ts'
import { type Measured, measure, type Problem, type Series } from './measured/measure.ts'
import { isAccountedFor, measuredSpent } from './measured/spent.ts'
import { objectiveUntil, periodTraffic, savedAt, targetAsRatio, withSchedule } from './objective.ts'

/** What a budget is worked out from. */
export interface Basis {
  readonly slo: SloRow
  readonly period: Period
  /** In order, also planned and excluded ones. */
  readonly incidents: readonly Incident[]
  readonly badNews: readonly BadNews[]
  readonly now: Ms
  /** A connected SLO needs this, for at least its period. */
  readonly series?: Series | Problem | undefined
  /** See `overWholePeriod`. */
  readonly withTimeToCome?: boolean
}

export interface Budget extends Basis, Ledger {
  /** In percent, as it stood in the period. */
  readonly target: string
  /** The period's counted seconds, and how many of them may be spent. */
  readonly whole: Ratio
  readonly allowed: Ratio
  readonly spent: Spent
  /** The counted incidents that aren't logged. */
  readonly unconfirmed: readonly Incident[]
  /** Those of them that `spent.seen` has. On a connected SLO, that takes a burn or a gap. */
  readonly sized: readonly Incident[]
  /** A model's older findings without an SLO, which are only mentioned. */
  readonly lapsed: readonly Incident[]
  readonly measured?: Measured | undefined
  /** The logged incidents that only bear on a verdict, because Prometheus doesn't show them. */
  readonly unseen: readonly Incident[]
  /** Why it has no figures, as a sentence. Anything may have been spent then. */
  readonly problem?: string | undefined
}

/** Reduces an outage to what the ledger needs: the times in which it failed, and its count of failed events. */
export const accountOf = (outage: Figures & Sized, now: Ms): Account => ({
  spells: sizeOf(outage, now),
  failed: outage.failed,
  counted: outage.counted,
})

export const countedIn = ({ incidents }: Pick<Basis, 'incidents'>): Incident[] =>
  incidents.filter(({ counts }) => counts === 'yes')

/** The incidents that are logged and count. */
export const loggedIn = (basis: Pick<Basis, 'incidents'>): Incident[] =>
  countedIn(basis).filter(({ isLogged }) => isLogged)

/** The seconds of a budget that these outages spend together. */
export function spentByOutages(outages: readonly Incident[], budget: Ledger & Pick<Basis, 'now'>): Ratio {
  const accounts = outages.map((outage) => accountOf(outage, budget.now))
  return spentBy(accounts, budget)
}

/** Whether nobody has said what an outage was on, so that it may be on any SLO. */
export const isOnAnySlo = ({ slo, service }: Incident): boolean => slo === null && service === null

/** A model's finding that nobody has put on an SLO only counts for a day. */
const hasLapsed = (incident: Incident, now: Ms): boolean =>
  isOnAnySlo(incident) &&
  incident.toldBy === 'model' &&
  now - Math.max(incident.toldAt, ...sizeOf(incident, now).map(({ to }) => to)) > DAY_MS

/** Whether an outage began in the maintenance window that is still going on. */
export function staysInMaintenance(outage: Figures, { schedule }: Period, now: Ms): boolean {
  const hasStatedStart = outage.phases.every((phase) => phase.kind === 'timed' && !phase.lacksStart)
  return Boolean(schedule && hasStatedStart && isInMaintenance({ from: startOf(outage), to: now, schedule }))
}

const isUntimed = ({ phases }: Figures): boolean => phases.some(({ kind }) => kind === 'untimed')

/**
 * Whether an incident may be a second report of one of the others, and would count twice. The ledger only takes an overlap once
 * if both have times of day and no count.
 */
function mayRepeat(incident: Incident, others: readonly Incident[], { traffic }: Ledger): boolean {
  const addsUp = (each: Incident): boolean => isUntimed(each) || (traffic !== undefined && each.failed !== null)
  return others.some((other) => (addsUp(incident) || addsUp(other)) && mayOverlap(incident, other))
}

/** Turns each unconfirmed report that an incident was worse ("bad news") into an outage with that incident's id and number. */
export const newsAsOutages = ({ incidents, badNews }: Pick<Basis, 'incidents' | 'badNews'>): Incident[] =>
  badNews.flatMap((news) => incidents.filter(({ id }) => id === news.incident).map((each) => asOutage(news, each)))

/** The unconfirmed outages that a budget counts. A guest's figures may be wrong, and one that nobody has placed may be another SLO's. */
function findSized(budget: Omit<Budget, 'sized' | 'spent'>): Incident[] {
  const { slo, unconfirmed } = budget
  const isOnSlo = (outage: Incident): boolean =>
    slo.id === '' || !(isOnAnySlo(outage) || outage.mayBeOn?.includes(slo.id))
  const sized = unconfirmed.filter(
    (each) => isOnSlo(each) && each.toldBy !== 'guest' && hasSize(asMeasured(each, budget)),
  )
  // The counters have each error once, however many people report it.
  if (budget.measured) return sized
  const logged = loggedIn(budget)
  return sized.filter((outage, at) => !mayRepeat(outage, [...logged, ...sized.slice(0, at)], budget))
}

/** Whether an outage has no length that could bound its cost. A count of failed events does as well, but not for a relapse. */
export function isUnbounded(outage: Incident, { traffic, period }: Ledger, now: Ms): boolean {
  const isCounted = traffic !== undefined && outage.failed !== null && outage.phases.length === 1
  return lacksLength(outage) && !isCounted && !staysInMaintenance(outage, period, now)
}

/** What all of a budget's outages spend, each by the costlier of its own figures and its bad news. */
export function spentWithUnconfirmed(budget: Omit<Budget, 'spent'>): Ratio | undefined {
  const { now } = budget
  const outages = [...countedIn(budget), ...newsAsOutages(budget)]
  if (outages.some((outage) => isUnbounded(outage, budget, now))) return undefined
  const byIncident = [...Map.groupBy(outages, ({ id }) => id).values()]
  const accounts = byIncident.map((versions) => versions.map((version) => accountOf(version, now)))
  return spentByCostliest(accounts, budget)
}

/** What a budget that goes by incidents has spent: by the logged ones, with the sized unconfirmed ones, and at worst. */
function spentIn(budget: Omit<Budget, 'spent'>): Spent {
  const { unconfirmed, sized, badNews } = budget
  const loggedIncidents = loggedIn(budget)
  const logged = spentByOutages(loggedIncidents, budget)
  if (unconfirmed.length + badNews.length === 0) return { logged, seen: logged, withUnconfirmed: logged }
  const seen = spentByOutages([...loggedIncidents, ...sized], budget)
  return { logged, seen, withUnconfirmed: spentWithUnconfirmed(budget) }
}

/** Whether an outage may have been in a period. */
export function mayTouch(outage: Figures & Sized, period: Period, now: Ms): boolean {
  // An outage without an all-clear holds deploys, even if a new month has begun since its last sign.
  if (period.from <= now && now <= period.to && outage.counts === 'yes' && isRunning(outage, now)) return true
  return sizeOf(outage, now).some((spell) => touches(spell, period))
}

const NOT_READ: Problem = { problem: "I haven't asked Prometheus for that time." }
const UNKNOWN: Spent = { logged: ZERO, seen: ZERO, withUnconfirmed: undefined }

/** Fills in a connected SLO's budget from Prometheus' series, or gives it a `problem` if those have no figures. */
function withMeasurement(budget: Budget, series: Series | Problem): Budget {
  const { slo, target, withTimeToCome = false } = budget
  const measured = 'problem' in series ? series : measure(series, { ...budget, name: slo.name, withTimeToCome })
  if ('problem' in measured) return { ...budget, problem: measured.problem }
  const { whole } = measured
  const known = { ...budget, measured, whole, allowed: budgetOf(targetAsRatio(target), whole) }
  const sized = findSized(known).filter((each) => isAccountedFor(each, known))
  const unseen = loggedIn(known).filter((each) => !isAccountedFor(each, known))
  return { ...known, sized, unseen, spent: measuredSpent(known, sized) }
}

/** Picks the incidents that may have been in a period, by their own figures or by a report that they were worse, and sets the lapsed ones apart. */
function outagesIn(period: Period, basis: Basis): Pick<Budget, 'incidents' | 'lapsed' | 'badNews'> {
  const { slo, now } = basis
  const disputed = new Set(basis.badNews.flatMap((news) => (mayTouch(news, period, now) ? news.incident : [])))
  const touching = basis.incidents.filter((each) => disputed.has(each.id) || mayTouch(each, period, now))
  const isLapsed = (each: Incident): boolean => slo.id !== '' && !disputed.has(each.id) && hasLapsed(each, now)
  const { incidents = [], lapsed = [] } = Object.groupBy(touching, (each) =>
    isLapsed(each) ? 'lapsed' : 'incidents',
  )
  const ids = new Set(basis.badNews.length > 0 ? incidents.map(({ id }) => id) : [])
  return { incidents, lapsed, badNews: basis.badNews.filter(({ incident }) => ids.has(incident)) }
}

/** Works out a period's budget and what its incidents spend, by the hours, the target and the traffic that the SLO had then. */
export function computeBudget(basis: Basis): Budget {
  const { slo, now, series = NOT_READ, withTimeToCome = false } = basis
  const period = withSchedule(slo, basis.period, now)
  const traffic = periodTraffic(slo, period, now)
  const { target } = objectiveUntil(slo, period.to, now)
  const whole = ratio(Math.max(1, countedLength(period)), 1000)
  const allowed = budgetOf(targetAsRatio(target), whole)
  const outages = outagesIn(period, basis)
  const unconfirmed = countedIn(outages).filter(({ isLogged }) => !isLogged)
  const unsized = { slo, period, now, traffic, target, whole, allowed, ...outages, unconfirmed, unseen: [] }
  const budget = { ...unsized, sized: findSized(unsized) }
  if (period.schedule && countedLength(period) === 0) {
    const problem = `It has no budget ${period.text}, because its hours, maintenance and holidays leave no time that counts.`
    return { ...budget, spent: UNKNOWN, problem }
  }
  if (!slo.indicator) return { ...budget, spent: spentIn(budget) }
  return withMeasurement({ ...budget, series, withTimeToCome, spent: UNKNOWN }, series)
}

/** Extends a measured budget, which only covers the time that has passed, over the rest of a running period, as if traffic went on. */
export const overWholePeriod = (budget: Budget): Budget =>
  budget.measured && budget.period.to > budget.now ? computeBudget({ ...budget, withTimeToCome: true }) : budget

/** The seconds of a budget that are left. Below zero if it's overspent. */
export const leftAfter = ({ allowed }: Pick<Budget, 'allowed'>, spent: Ratio): Ratio => sub(allowed, spent)

/** Whether the target is met, by the outages that the budget counts. Undefined if it would be missed with the other unconfirmed ones. */
export function isMet(budget: Budget): boolean | undefined {
  const { seen, withUnconfirmed } = budget.spent
  if (compare(seen, budget.allowed) > 0) return false
  return withUnconfirmed && compare(withUnconfirmed, budget.allowed) <= 0 ? true : undefined
}

/** The availability over the time that has passed. */
export function uptimeOf({ period, whole, now, measured }: Budget, spent: Ratio): Ratio {
  if (measured) return most(ZERO, sub(ONE, div(spent, measured.wholeSoFar)))
  const passed = period.to <= now ? 0 : countedBetween(period.from, now, period.schedule)
  return most(ZERO, sub(ONE, div(spent, passed === 0 ? whole : ratio(passed, 1000))))
}

/** Whether the period ended before the SLO was saved, and has no incident. Having no record doesn't mean that it was always up. */
export const isUntracked = ({ slo, period, incidents, now }: Budget): boolean =>
  !slo.indicator && incidents.length === 0 && period.to < now && savedAt(slo) >= period.to

/**
 * What each incident costs, as people saw it, by its id. An overlap is charged to a logged incident before an unconfirmed one, to an exact
 * one before a vague one, and otherwise to the earlier one.
 */
export function incidentCosts(incidents: readonly Incident[], ledger: Ledger, now: Ms): (id: string) => Ratio {
  function rank({ isLogged, phases }: Incident): number {
    if (isLogged) return 0
    return phases.every(isExact) ? 1 : 2
  }
  const counted = countedIn({ incidents }).sort((a, b) => rank(a) - rank(b))
  const accounts = counted.map((each) => accountOf(asMeasured(each, ledger), now))
  const costAt = costsOf(accounts, ledger)
  const places = new Map(counted.map(({ id }, at) => [id, at]))
  return (id) => {
    const at = places.get(id)
    return at === undefined ? ZERO : costAt(at)
  }
}
