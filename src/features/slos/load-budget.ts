// Loads budgets from the record and from Prometheus, and reads the periods that a question about them names.

import { Refusal } from '../../lib/refusal.ts'
import type { SloRow } from '../../store/schema.ts'
import { calendarName } from '../../values/calendar.ts'
import { todayOf } from '../../values/day.ts'
import type { Period } from '../../values/periods/period.ts'
import { calendarUnit, periodBefore, readPeriod } from '../../values/periods/read.ts'
import { DAY_MS } from '../../values/time.ts'
import { NoData } from '../prometheus/client.ts'
import type { Turn } from '../record/confirmation.ts'
import { countsOn } from '../record/counts-on.ts'
import { incidentsWithNews, type Reader } from '../record/reader.ts'
import { type Budget, computeBudget } from './budget.ts'
import { keepsZone } from './hours/change.ts'
import { BRIEF_WAIT_MS, loadSeries } from './measured/series.ts'
import { periodAt } from './objective.ts'

/**
 * The budgets of these SLOs, in a fixed number of queries to the database. Each is for its own window unless `periodOf` gives another.
 * One has a `problem` if Prometheus gives no figures for it within `waitMs`.
 */
export async function tryBudgets(
  reader: Reader,
  slos: readonly SloRow[],
  { periodOf, waitMs }: { periodOf?: ((slo: SloRow) => Period) | undefined; waitMs?: number } = {},
): Promise<Budget[]> {
  const periods = slos.map((slo) => periodOf?.(slo) ?? periodAt(slo, reader.clock.now))
  const from = Math.min(...periods.map((period) => period.from))
  const to = Math.max(...periods.map((period) => period.to))
  // An incident from just before a period may reach into it, for want of an all-clear.
  const [{ incidents: all, badNews }, series] = await Promise.all([
    incidentsWithNews(reader, slos, from - DAY_MS, to),
    Promise.all(slos.map((slo, at) => loadSeries(slo, periods[at] as Period, reader, waitMs))),
  ])
  return slos.map((slo, at) => {
    const incidents = all.filter((each) => countsOn(each, slo, reader))
    const period = periods[at] as Period
    return computeBudget({ slo, period, incidents, badNews, now: reader.now, series: series[at] })
  })
}

/** Today's budget for a reply that is still useful without it, and so only waits briefly for Prometheus. */
export async function tryBudget(reader: Reader, slo: SloRow): Promise<Budget> {
  const [budget] = await tryBudgets(reader, [slo], { waitMs: BRIEF_WAIT_MS })
  return budget as Budget
}

/** One SLO's budget, for its own window by default. Throws a Refusal if it has no figures. */
export async function loadBudget(reader: Reader, slo: SloRow, period?: Period): Promise<Budget> {
  const [budget] = await tryBudgets(reader, [slo], { periodOf: period && (() => period) })
  return withData(budget as Budget)
}

/** Throws a Refusal if Prometheus gave no figures. */
export function withData(budget: Budget): Budget {
  if (budget.problem) throw new NoData(`I can't tell where ${budget.slo.name} stands. ${budget.problem}`)
  return budget
}

const zoneOf = (slo: SloRow, { clock }: Turn): string => (keepsZone(slo) ? slo.zone : clock.zone)

/** The period that is named, or else the SLO's own window. */
export async function periodFor(slo: SloRow, typed: string | undefined, turn: Turn): Promise<Period> {
  if (typed === undefined) return periodAt(slo, turn.clock.now)
  const period = await readPeriod(typed, turn.context, zoneOf(slo, turn))
  if (period.from !== 0) return period
  throw new Refusal('bad-window', 'A budget needs a window. Which one?', '/slo', ['30d', 'this year'], 'period')
}

/** The two periods of a comparison. If only a past month is named, it's compared with this month, and not with the SLO's window. */
export async function comparedPeriods(
  slo: SloRow,
  typed: string | undefined,
  versus: string,
  turn: Turn,
): Promise<readonly [shown: Period, other: Period]> {
  const zone = zoneOf(slo, turn)
  const named = versus.toLowerCase() === 'before' ? undefined : await periodFor(slo, versus, turn)
  const unit = named && calendarUnit(named, zone)
  const runningPeriod = unit && calendarName(unit, todayOf({ ...turn.clock, zone }))
  const shown = await periodFor(slo, typed ?? (named?.kind === 'rolling' ? versus : runningPeriod), turn)
  const isSame = named?.from === shown.from && named.to === shown.to
  return [shown, named && !isSame ? named : periodBefore(shown, zone)]
}
