// Works out an SLO's budget for a period: what the logged incidents spend, and what the unconfirmed outages add.

import { compare, div, most, ONE, type Ratio, ratio, sub, ZERO } from '../../lib/math/rational.ts'
import type { BadNews, Figures, Incident } from '../../store/record.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import type { Period } from '../../values/budget-period.ts'
import { countedBetween, countedLength, isInMaintenance } from '../../values/hours/counted.ts'
import { DAY_MS } from '../../values/time.ts'
import { budgetOf } from '../budgets/math/error-budget.ts'
import { NoData } from '../prometheus/client.ts'
import { asOutage } from '../record/bad-news.ts'
import { countsOn } from '../record/counts-on.ts'
import { incidentsWithNews, type Reader } from '../record/reader.ts'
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
import { type Measured, measure } from './measured/measure.ts'
import { BRIEF_WAIT_MS, loadSeries, type Problem, type Series } from './measured/series.ts'
import { isAccountedFor, measuredSpent } from './measured/spent.ts'
import { objectiveUntil, periodAt, periodTraffic, savedAt, targetAsRatio, withSchedule } from './objective.ts'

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

export const accountOf = (outage: Figures & Sized, now: Ms): Account => ({
  spells: sizeOf(outage, now),
  failed: outage.failed,
  counted: outage.counted,
})

/** Nobody has said what it was on. */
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

/** The ledger only takes an overlap once if both have times of day and no count. Any other may be a second account of the same outage. */
function mayRepeat(incident: Incident, others: readonly Incident[], { traffic }: Ledger): boolean {
  const addsUp = (each: Incident): boolean => isUntimed(each) || (traffic !== undefined && each.failed !== null)
  return others.some((other) => (addsUp(incident) || addsUp(other)) && mayOverlap(incident, other))
}

/** Each piece of bad news as an outage with its incident's number. */
export const newsAsOutages = ({ incidents, badNews }: Pick<Basis, 'incidents' | 'badNews'>): Incident[] =>
  badNews.flatMap((news) => incidents.filter(({ id }) => id === news.incident).map((each) => asOutage(news, each)))

/** The unconfirmed outages that a budget counts. A guest's figures may be wrong, and one that nobody has placed may be another SLO's. */
function findSized({ incidents, slo }: Basis, unconfirmed: readonly Incident[], ledger: Ledger): Incident[] {
  const logged = incidents.filter(({ isLogged, counts }) => isLogged && counts === 'yes')
  const isOnIt = (each: Incident): boolean => slo.id === '' || !(isOnAnySlo(each) || each.mayBeOn?.includes(slo.id))
  const own = unconfirmed.filter((each) => isOnIt(each) && each.toldBy !== 'guest' && hasSize(asMeasured(each, ledger)))
  // The counters have each error once, however many people report it.
  return ledger.measured ? own : own.filter((each, at) => !mayRepeat(each, [...logged, ...own.slice(0, at)], ledger))
}

/** Whether an outage has no length that could bound its cost. A count of failed events does as well, but not for a relapse. */
export function isUnbounded(outage: Incident, { traffic, period }: Ledger, now: Ms): boolean {
  const isCounted = traffic !== undefined && outage.failed !== null && outage.phases.length === 1
  return lacksLength(outage) && !isCounted && !staysInMaintenance(outage, period, now)
}

/** What all of a budget's outages spend, each by the costlier of its own figures and its bad news. */
export function spentWithUnconfirmed(
  basis: Pick<Basis, 'incidents' | 'badNews' | 'now'>,
  ledger: Ledger,
): Ratio | undefined {
  const { now } = basis
  const outages = [...basis.incidents.filter(({ counts }) => counts === 'yes'), ...newsAsOutages(basis)]
  if (outages.some((each) => isUnbounded(each, ledger, now))) return undefined
  const versions = [...Map.groupBy(outages, ({ id }) => id).values()]
  return spentByCostliest(
    versions.map((all) => all.map((each) => accountOf(each, now))),
    ledger,
  )
}

function spentIn(budget: Omit<Budget, 'spent'>): Spent {
  const { incidents, unconfirmed, sized, badNews, now } = budget
  const accounts = incidents
    .filter(({ isLogged, counts }) => isLogged && counts === 'yes')
    .map((each) => accountOf(each, now))
  const logged = spentBy(accounts, budget)
  if (unconfirmed.length + badNews.length === 0) return { logged, seen: logged, feared: logged }
  const seen = spentBy([...accounts, ...sized.map((each) => accountOf(each, now))], budget)
  return { logged, seen, feared: spentWithUnconfirmed(budget, budget) }
}

/** Whether an outage may have been in a period. */
export function mayTouch(outage: Figures & Sized, period: Period, now: Ms): boolean {
  // An outage without an all-clear holds deploys, even if a new month has begun since its last sign.
  if (period.from <= now && now <= period.to && outage.counts === 'yes' && isRunning(outage, now)) return true
  return sizeOf(outage, now).some((spell) => touches(spell, period))
}

const NOT_READ: Problem = { problem: "I haven't asked Prometheus for that time." }
const UNKNOWN: Spent = { logged: ZERO, seen: ZERO, feared: undefined }

function withMeasurement(budget: Budget, series: Series | Problem): Budget {
  const { slo, target, withTimeToCome = false } = budget
  const measured = 'problem' in series ? series : measure(series, { ...budget, name: slo.name, withTimeToCome })
  if ('problem' in measured) return { ...budget, problem: measured.problem }
  const { whole } = measured
  const known = { ...budget, measured, whole, allowed: budgetOf(targetAsRatio(target), whole) }
  const sized = findSized(known, known.unconfirmed, known).filter((each) => isAccountedFor(each, known))
  const unseen = known.incidents.filter(
    (each) => each.isLogged && each.counts === 'yes' && !isAccountedFor(each, known),
  )
  return { ...known, sized, unseen, spent: measuredSpent(known, sized) }
}

/** The period gets the hours, the target and the traffic that the SLO had then. Incidents outside it are left out. Pure. */
export function computeBudget(given: Basis): Budget {
  const { slo, now } = given
  const period = withSchedule(slo, given.period, now)
  const ledger = { period, traffic: periodTraffic(slo, period, now) }
  const disputed = new Set(given.badNews.flatMap((each) => (mayTouch(each, period, now) ? each.incident : [])))
  const touching = given.incidents.filter((each) => disputed.has(each.id) || mayTouch(each, period, now))
  const { incidents = [], lapsed = [] } = Object.groupBy(touching, (each) =>
    slo.id !== '' && !disputed.has(each.id) && hasLapsed(each, now) ? 'lapsed' : 'incidents',
  )
  const ids = new Set(given.badNews.length > 0 ? incidents.map(({ id }) => id) : [])
  const basis = {
    slo,
    period,
    now,
    incidents,
    badNews: given.badNews.filter(({ incident }) => ids.has(incident)),
  }
  const { target } = objectiveUntil(slo, period.to, now)
  const whole = ratio(Math.max(1, countedLength(period)), 1000)
  const unconfirmed = incidents.filter(({ isLogged, counts }) => !isLogged && counts === 'yes')
  const allowed = budgetOf(targetAsRatio(target), whole)
  const sized = findSized(basis, unconfirmed, ledger)
  const budget = { ...basis, ...ledger, target, whole, allowed, unconfirmed, sized, lapsed, unseen: [] }
  if (period.schedule && countedLength(period) === 0) {
    const problem = `It has no budget ${period.text}, because its hours, maintenance and holidays leave no time that counts.`
    return { ...budget, spent: UNKNOWN, problem }
  }
  if (!slo.indicator) return { ...budget, spent: spentIn(budget) }
  const { series = NOT_READ, withTimeToCome = false } = given
  return withMeasurement({ ...budget, series, withTimeToCome, spent: UNKNOWN }, series)
}

/** A measured budget only covers the time that has passed. This one also has the rest of a running period, as if traffic went on. */
export const overWholePeriod = (budget: Budget): Budget =>
  budget.measured && budget.period.to > budget.now ? computeBudget({ ...budget, withTimeToCome: true }) : budget

/** Throws a Refusal if Prometheus gave no figures. */
export function withData(budget: Budget): Budget {
  if (budget.problem) throw new NoData(`I can't tell where ${budget.slo.name} stands. ${budget.problem}`)
  return budget
}

type PeriodOf = (slo: SloRow) => Period

/**
 * The budgets of these SLOs, in a fixed number of queries to the database. Each is for its own window unless `periodOf` gives another.
 * One has a `problem` if Prometheus gives no figures for it within `waitMs`.
 */
export async function tryBudgets(
  reader: Reader,
  slos: readonly SloRow[],
  {
    periodOf = (slo) => periodAt(slo, reader.clock.now),
    waitMs,
  }: { periodOf?: PeriodOf | undefined; waitMs?: number } = {},
): Promise<Budget[]> {
  const periods = slos.map(periodOf)
  const [from, to] = [Math.min(...periods.map((it) => it.from)), Math.max(...periods.map((it) => it.to))]
  // An incident from just before a period may reach into it, for want of an all-clear.
  const [{ incidents: all, badNews }, series] = await Promise.all([
    incidentsWithNews(reader, slos, from - DAY_MS, to),
    Promise.all(slos.map((slo, at) => loadSeries(slo, periods[at] as Period, reader, waitMs))),
  ])
  return slos.map((slo, at) => {
    const incidents = all.filter((each) => countsOn(each, slo, reader))
    return computeBudget({
      slo,
      period: periods[at] as Period,
      incidents,
      badNews,
      now: reader.now,
      series: series[at],
    })
  })
}

/** Today's budget for a reply that is still useful without it, and so only waits briefly for Prometheus. */
export async function tryBudget(reader: Reader, slo: SloRow): Promise<Budget> {
  const [budget] = await tryBudgets(reader, [slo], { waitMs: BRIEF_WAIT_MS })
  return budget as Budget
}

/** Like `tryBudgets`, but throws a Refusal if one has no figures. */
export const loadBudgets = async (reader: Reader, slos: readonly SloRow[], periodOf?: PeriodOf): Promise<Budget[]> =>
  (await tryBudgets(reader, slos, { periodOf })).map(withData)

export async function loadBudget(reader: Reader, slo: SloRow, period?: Period): Promise<Budget> {
  const [budget] = await loadBudgets(reader, [slo], period && (() => period))
  return budget as Budget
}

/** Below zero if it's overspent. */
export const leftAfter = ({ allowed }: Pick<Budget, 'allowed'>, spent: Ratio): Ratio => sub(allowed, spent)

/** By the outages that the budget counts. Undefined if it would be missed with the other unconfirmed ones. */
export function isMet(budget: Budget): boolean | undefined {
  const { seen, feared } = budget.spent
  if (compare(seen, budget.allowed) > 0) return false
  return feared && compare(feared, budget.allowed) <= 0 ? true : undefined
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
  const rank = ({ isLogged, phases }: Incident): number => (isLogged ? 0 : phases.every(isExact) ? 1 : 2)
  const counted = incidents.filter(({ counts }) => counts === 'yes').sort((a, b) => rank(a) - rank(b))
  const costAt = costsOf(
    counted.map((each) => accountOf(asMeasured(each, ledger), now)),
    ledger,
  )
  const places = new Map(counted.map(({ id }, at) => [id, at]))
  return (id) => {
    const at = places.get(id)
    return at === undefined ? ZERO : costAt(at)
  }
}
