// Gathers all that a report on a month, a quarter or a year has, in a fixed number of queries.

import { OPEN } from '../../core/access/rules.ts'
import { storedPastReadings } from '../../store/queries/past-readings.ts'
import { watchQueries } from '../../store/queries/watches.ts'
import type { AuditEntry, BadNews, Edit } from '../../store/record.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import type { PastReadingRow } from '../../store/schema-watches.ts'
import { calendarName } from '../../values/calendar.ts'
import type { Period } from '../../values/periods/period.ts'
import { calendarAround, periodBefore } from '../../values/periods/read.ts'
import { DAY_MS, localOf } from '../../values/time.ts'
import { type History, loadHistory } from '../incidents/actions/history.ts'
import type { PostmortemState } from '../incidents/postmortem/state.ts'
import { loadRepeats, type Repeats, repeatedBy } from '../incidents/repeats.ts'
import { countsOn, isOutage } from '../record/counts-on.ts'
import { badNewsFor, findIncidents, inOrder, type Reader } from '../record/reader.ts'
import { startOf } from '../record/size.ts'
import { type Budget, computeBudget } from '../slos/budget.ts'
import { shareOfBudget } from '../slos/budget-json.ts'
import { excludedIn } from '../slos/exclusions.ts'
import { keepsZone } from '../slos/hours/change.ts'
import { loadSeries } from '../slos/measured/series.ts'
import { windowDays } from '../slos/objective.ts'
import { LONGEST_OVERRIDE_MS } from '../slos/override.ts'
import { loadHolds } from '../slos/standing.ts'
import { logQueries } from './audit-log.ts'
import {
  findRelapses,
  groupByCause,
  groupByRepeats,
  type Recurring,
  type Relapse,
  recurringCauses,
} from './causes.ts'
import { asOutages, figuresIn, type Outage, type PeriodFigures } from './figures.ts'
import { reviewLacks } from './filter.ts'
import { loadMeasurements, type Measurements } from './measured-rows.ts'
import { loadOpenActions, type OpenActions } from './open-actions.ts'
import { findOverlaps, type Overlaps } from './overlaps.ts'
import { loadOwedBefore, loadStatesOf } from './owed.ts'
import { type Decisions, decisionsOn, mayBeMissed, type Result, rankOf, resultOf } from './result.ts'
import { asListed, incidentsOf, inPeriod, type Listed, loadListed } from './rows.ts'

export interface ReportRequest {
  readonly slos: readonly SloRow[]
  /** The report is about one SLO that somebody named, so it leaves out the channel's other actions. */
  readonly isNamed: boolean
  readonly unit: string
  /** Any time in the period. */
  readonly at: Ms
  readonly zone: string
}

export interface Standing {
  readonly budget: Budget
  /** Of the whole period, or of the worst month if the SLO promises each month. */
  readonly result: Result
  /** The months that may have missed the target, which a longer period's budget would hide. */
  readonly badMonths: readonly Budget[]
  readonly decisions: Decisions
  /** The months whose results the decisions have changed, unless that's the whole period's. */
  readonly decidedMonths: readonly Budget[]
}

export interface Report {
  readonly request: ReportRequest
  /** Such as "2026-11" or "2026-Q4". */
  readonly id: string
  /** The worst first. */
  readonly standings: readonly Standing[]
  /** The period's incidents, also unconfirmed and planned ones. */
  readonly rows: readonly Listed[]
  readonly figures: PeriodFigures
  readonly before: PeriodFigures
  readonly overlaps: Overlaps
  /** For a year or a half: each month that has begun. */
  readonly months: readonly PeriodFigures[]
  readonly recurring: readonly Recurring[]
  readonly relapses: readonly Relapse[]
  /** Of the relapses' actions. */
  readonly history: History
  readonly actions: OpenActions
  readonly measurements: Measurements
  readonly unreviewed: readonly Listed[]
  /** Of the period's outages, as they stand today. */
  readonly postmortems: readonly PostmortemState[]
  /** Those that are still owed from the months before. */
  readonly owedBefore: readonly PostmortemState[]
  /** Something in the period may tell of an outage, and wasn't read. */
  readonly hasHold: boolean
  /** It stays true after the hold for those messages has lapsed. */
  readonly hasUnreadMessages: boolean
  /** The readings of past messages of this channel, or ordered in it, that may have covered some of the period. */
  readonly past: readonly PastReadingRow[]
}

export const periodId = (unit: string, { from }: Period, zone: string): string =>
  calendarName(unit, localOf(from, zone).toPlainDate())

function periodAround(at: Ms, unit: string, zone: string, back = 0): Period {
  const calendar = calendarAround(at, unit, zone, back)
  if (!calendar) throw new Error(`there's no ${unit} around ${at}`)
  return { from: calendar.from, to: calendar.to, name: calendar.name, kind: 'calendar', text: `in ${calendar.name}` }
}

const monthsIn = ({ from, to }: Period, zone: string, now: Ms): Period[] =>
  Array.from({ length: 12 }, (_, later) => periodAround(from, 'month', zone, -later)).filter(
    (month) => month.from < to && month.from <= now,
  )

const LONGEST_MONTH_DAYS = 31
/** An SLO's month begins at midnight in its own zone, which is less than this from the report's. */
const ZONES_APART = 2 * DAY_MS

/** An SLO's budget for the report's period, and for each of its months if the SLO's window is no longer than one. */
async function budgetsOf(
  slo: SloRow,
  request: ReportRequest,
  rows: readonly Listed[],
  badNews: readonly BadNews[],
  reader: Reader,
) {
  const { now } = reader
  const zone = keepsZone(slo) ? slo.zone : request.zone
  const wellInside = periodAround(request.at, request.unit, request.zone).from + 10 * DAY_MS
  const period = periodAround(wellInside, request.unit, zone)
  const incidents = inOrder(rows.flatMap(({ incident }) => (countsOn(incident, slo, reader) ? incident : [])))
  const series = await loadSeries(slo, period, reader)
  const budgetIn = (each: Period): Budget =>
    computeBudget({ slo, period: each, incidents, badNews, now, series, withTimeToCome: true })
  const hasMonths =
    request.unit !== 'month' &&
    (incidents.length > 0 || series !== undefined) &&
    windowDays(slo.window) <= LONGEST_MONTH_DAYS
  return { budget: budgetIn(period), months: hasMonths ? monthsIn(period, zone, now).map(budgetIn) : [] }
}

/** An SLO's result for the period, with the months that missed the target and those that a decision has saved. */
function standingOf(budget: Budget, months: readonly Budget[], decisionsOf: (budget: Budget) => Decisions): Standing {
  const whole = resultOf(budget)
  const isMonthly = budget.slo.window === 'month'
  const badMonths = months.filter(
    (month) => mayBeMissed(resultOf(month)) && (isMonthly || rankOf(resultOf(month)) < rankOf(whole)),
  )
  const monthlyResults = isMonthly ? badMonths.map(resultOf) : []
  const result = monthlyResults.sort((a, b) => rankOf(a) - rankOf(b))[0] ?? whole
  const decisions = decisionsOf(budget)
  const decided = months
    .filter((month) => isMonthly || (!decisions.effect && excludedIn(month).length > 0))
    .map((month) => ({ month, ...decisionsOf(month) }))
    .filter(({ effect }) => effect)
  if (decided.length === 0) return { budget, result, badMonths, decisions, decidedMonths: [] }
  const effect = decided.every((each) => each.effect === 'changed') ? 'changed' : 'may-have-changed'
  const grounds = [...new Set(decided.flatMap((each) => each.grounds))]
  const decidedMonths = decided.map(({ month }) => month)
  return { budget, result, badMonths, decisions: { ...decisions, effect, grounds }, decidedMonths }
}

/** Until when an entry of the log matters. An override also bears on the period that it reaches into. */
function lastsUntil(entry: AuditEntry, all: readonly AuditEntry[]): Ms {
  const { kind, after } = entry as Edit
  if (kind !== 'override' || !after) return entry.at
  const next = all.find((each) => each.kind === kind && each.slo === entry.slo && each.sequence > entry.sequence)
  return Math.max(entry.at, Math.min(after.until - 1, next?.at ?? Infinity))
}

const usedShare = ({ budget }: Standing): number => shareOfBudget(budget, budget.spent.seen) ?? 0

const OF_CAUSES = ['cause', 'trigger', 'action'] as const

/** The outages before a time whose actions are still open, since such a cause may come back after any time. */
async function loadUnfinished(
  { slos }: ReportRequest,
  { incidents }: OpenActions,
  to: Ms,
  reader: Reader,
): Promise<Outage[]> {
  const older = incidents.filter((each) => startOf(each) < to)
  if (older.length === 0) return []
  const reviews = new Set(older.map(({ review }) => review))
  const sloIds = new Set<string | null>(slos.map(({ id }) => id))
  const ofReviews = await findIncidents(reader, { review: [...reviews] })
  const unfinished = ofReviews.filter((each) => sloIds.has(each.slo) && isOutage(each) && startOf(each) < to)
  return asOutages(await asListed(unfinished, reader, OF_CAUSES))
}

/** The outages that these are recorded to repeat, whenever they were, and whichever team had them. */
async function loadRepeated(outages: readonly Outage[], repeats: Repeats, reader: Reader): Promise<Outage[]> {
  const earlier = outages.flatMap(([{ incident }]) => repeatedBy(incident.review, repeats))
  return (await asListed([...new Set(earlier)], reader, OF_CAUSES)).map((row) => [row])
}

async function loadRecurringCauses(
  loaded: readonly Listed[],
  { request, figures, before, actions }: Pick<Report, 'request' | 'figures' | 'before' | 'actions'>,
  reader: Reader,
): Promise<Pick<Report, 'recurring' | 'relapses' | 'history'>> {
  const [older, repeats] = await Promise.all([
    loadUnfinished(request, actions, before.period.from, reader),
    loadRepeats(reader),
  ])
  const isRecent = (start: Ms): boolean => start >= before.period.from && start < figures.period.to
  // The figures leave out an excluded outage, but its cause has come back anyway.
  const recent = asOutages(loaded.filter(({ incident }) => isOutage(incident) && isRecent(startOf(incident))))
  const groups = [
    ...groupByRepeats([...recent, ...(await loadRepeated(recent, repeats, reader))], repeats),
    ...(await groupByCause([...older, ...recent], repeats)),
  ]
  const history = await loadHistory(
    groups.flatMap(({ outages }) => outages.flatMap(({ row }) => row.entries)),
    reader,
  )
  return {
    recurring: recurringCauses(groups, figures.period, before.period),
    relapses: findRelapses(groups, figures.period, history),
    history,
  }
}

export async function gatherReport(request: ReportRequest, reader: Reader): Promise<Report> {
  const { slos, unit, zone } = request
  const { now, workspace } = reader
  const period = periodAround(request.at, unit, zone)
  const earlier = periodBefore(period, zone)
  const places = [...new Set(slos.map(({ place }) => place))]
  const hasOpenSlo = slos.some(({ shared }) => shared === OPEN)
  const [loaded, entries, actions, holds, measurements, past, hasUnreadMessages] = await Promise.all([
    loadListed(reader, slos, { from: earlier.from, to: period.to + ZONES_APART }, 'none'),
    reader.store.use(logQueries).revisions(workspace, places, period.from - ZONES_APART - LONGEST_OVERRIDE_MS),
    loadOpenActions(reader, slos, { withOwn: !request.isNamed }),
    loadHolds(reader),
    loadMeasurements(slos, period, reader),
    reader.store.use(storedPastReadings).around(reader.viewer),
    reader.store.use(watchQueries).hasUnreadMessages(workspace, places, hasOpenSlo, period),
  ])
  const badNews = await badNewsFor(reader, incidentsOf(loaded))
  const bySlo = Map.groupBy(loaded, ({ incident }) => incident.slo)
  const rowsOf = ({ id }: SloRow): Listed[] => [...(bySlo.get(id) ?? []), ...(bySlo.get(null) ?? [])]
  const budgets = await Promise.all(slos.map((slo) => budgetsOf(slo, request, rowsOf(slo), badNews, reader)))
  const entriesByPlace = Map.groupBy(entries, ({ place }) => place)
  const standings = budgets.map(({ budget, months }) => {
    const ofChannel = entriesByPlace.get(budget.slo.place) ?? []
    const relevant = ofChannel.filter((entry) => lastsUntil(entry, ofChannel) >= budget.period.from)
    return standingOf(budget, months, (each) => decisionsOn(each, relevant, reader))
  })
  const figures = figuresIn(loaded, period, now)
  const before = figuresIn(loaded, earlier, now)
  const months = unit === 'half' || unit === 'year' ? monthsIn(period, zone, now) : []
  const rows = inPeriod(loaded, period, now)
  const postmortems = await loadStatesOf(incidentsOf(rows), measurements, reader)
  const owedBefore = await loadOwedBefore(period.from, slos, reader)
  return {
    request,
    id: periodId(unit, period, zone),
    standings: standings.sort((a, b) => rankOf(a.result) - rankOf(b.result) || usedShare(b) - usedShare(a)),
    rows,
    figures,
    before,
    overlaps: findOverlaps(figures, now),
    months: months.map((month) => figuresIn(loaded, month, now)),
    ...(await loadRecurringCauses(loaded, { request, figures, before, actions }, reader)),
    actions,
    measurements,
    unreviewed: figures.outages.flatMap(([row]) => (reviewLacks(row, 'review') ? row : [])),
    postmortems: [...postmortems.values()],
    owedBefore: owedBefore.filter(({ incidents }) => !incidents.some(({ review }) => postmortems.has(review))),
    past: places.includes(reader.viewer.place) ? past.filter(({ orderedAt }) => orderedAt >= period.from) : [],
    hasUnreadMessages,
    hasHold: holds.some((hold) => hold.since < period.to && slos.some((slo) => countsOn(hold, slo, reader))),
  }
}
