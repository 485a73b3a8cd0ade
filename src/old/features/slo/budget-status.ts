// Works out where one SLO stands, from its logged incidents or from Prometheus.

import type { Clock } from '../../../core/read/values.ts'
import { withStore } from '../../../core/with-store.ts'
import { impossibleText } from '../../../prometheus/check.ts'
import { NoData } from '../../../prometheus/client.ts'
import { type Indicator, parseIndicator } from '../../../prometheus/indicator.ts'
import { prometheusOf } from '../../../prometheus/prometheus.ts'
import { sumOf } from '../../../prometheus/steps.ts'
import { objectiveToMeasure } from '../../../slos/measured/series.ts'
import {
  exclusiveEnd,
  objectiveUntil,
  periodAt,
  periodTraffic,
  savedAt,
  withSchedule,
} from '../../../slos/objective.ts'
import type { SloRow } from '../../../store/schema.ts'
import type { Period } from '../../../values/budget-period.ts'
import { countedLength } from '../../../values/hours/counted.ts'
import { DAY_MS } from '../../../values/time.ts'
import type { Context } from '../../declarations/context.ts'
import type { Incident } from '../../store/slos.ts'
import { asCorrected } from './assumptions.ts'
import { type BudgetStatus, computeSpending, type SloPeriod, type SloStatus, type UnmeasuredStatus } from './ledger.ts'
import { elapsedSpan, isMeasured, measuredStatus, windowEnding } from './measured.ts'
import { findOverride } from './pending/override-cover.ts'

const MOST_DAYS_READ = 410

/** Reads an SLO's status from Prometheus. Rejects with NoData if there are no usable numbers. */
async function loadMeasuredStatus(
  of: SloPeriod,
  indicator: Indicator,
  context: Pick<Context, 'prometheus'>,
  waitMs?: number,
): Promise<SloStatus> {
  const { slo, target, period, clock } = of
  const now = clock.now.epochMilliseconds
  const prometheus = prometheusOf(context, slo.workspace)
  const span = elapsedSpan(of)
  if (span.from > now) throw new NoData("That's in the future, so Prometheus has no data for it.")
  if (span.to - span.from > MOST_DAYS_READ * DAY_MS)
    throw new NoData("That's too long to read from Prometheus. Ask for a year or less.")
  const { origin } = indicator
  // If the SLO came from recording rules with this very target and window, their own figure is fetched to compare with ours.
  const isComparable =
    !period.schedule && origin?.target === target && period.to === now && now - period.from === origin.days * DAY_MS
  const [recordedFigure, steps] = await Promise.all([
    isComparable ? prometheus.recordedFigure(origin, now) : undefined,
    prometheus.steps(indicator, objectiveToMeasure(slo), span, now, waitMs),
  ])
  const impossible = impossibleText(sumOf(steps))
  if (impossible) throw new NoData(impossible)
  return measuredStatus(of, { indicator, steps, recordedFigure })
}

/** An SLO's logged incidents in a period, the earliest first. One without a time of day only belongs to the period that has its start. */
export async function loadIncidents(
  slo: SloRow,
  period: Period,
  context: Pick<Context, 'store'> & Partial<Pick<Context, 'thread'>>,
): Promise<Incident[]> {
  const { workspace, place, id } = slo
  const found = await withStore(context, ({ slos }) =>
    slos.incidents(workspace, place, id, period.from, exclusiveEnd(period)),
  )
  const { subject } = context.thread ?? {}
  const all = subject?.corrected
    ? found.map((each) => asCorrected(each, subject)).sort((a, b) => a.startsAt - b.startsAt)
    : found
  return all.filter(({ clocked, startsAt }) => clocked || startsAt >= period.from)
}

/** How far back past talk was read for an SLO. Its own window doesn't depend on that, and is spared the query. */
async function loadRecordFrom(
  slo: SloRow,
  period: Period,
  clock: Clock,
  context: Pick<Context, 'store'>,
): Promise<number | undefined> {
  if (period.from >= savedAt(slo) || period.from >= periodAt(slo, clock.now).from) return undefined
  const past = await withStore(context, ({ pastReadings }) => pastReadings.find(slo))
  return past?.recordFrom && savedAt(slo) <= past.orderedAt ? past.recordFrom : undefined
}

/**
 * Works out what an SLO has spent and left, from Prometheus if it's connected and from its logged incidents otherwise.
 * If Prometheus has no numbers, or no time of the period counts, the result has a `problem` instead.
 * @param waitMs limits the wait for Prometheus, for replies that are still useful without the budget
 */
export async function loadBudgetStatusForPeriod(
  slo: SloRow,
  context: Pick<Context, 'store' | 'prometheus'> & Partial<Pick<Context, 'allowsOverrides'>>,
  clock: Clock,
  asked = periodAt(slo, clock.now),
  waitMs?: number,
): Promise<BudgetStatus> {
  const now = clock.now.epochMilliseconds
  const period = withSchedule(slo, asked, now)
  const [incidents, policy, inForce] = await Promise.all([
    loadIncidents(slo, period, context),
    withStore(context, ({ slos }) => slos.policy(slo.workspace, slo.place)),
    context.allowsOverrides ? withStore(context, ({ decisions }) => decisions.inForce(slo)) : [],
  ])
  const { target } = objectiveUntil(slo, period.to, now)
  const recordFrom = await loadRecordFrom(slo, period, clock, context)
  const minimum = policy?.minimum ?? undefined
  const of = {
    slo,
    target,
    period,
    traffic: periodTraffic(slo, period, now),
    incidents,
    clock,
    minimum,
    recordFrom,
    override: findOverride(slo, inForce, now),
  }
  if (period.schedule && countedLength(period) === 0)
    return {
      ...of,
      problem: `It has no budget ${period.text}, because its hours, maintenance and holidays leave no time that counts.`,
    }
  const indicator = parseIndicator(slo)
  if (!indicator) return { ...of, ...computeSpending(of) }
  return loadMeasuredStatus(of, indicator, context, waitMs).catch((error: unknown) => {
    if (error instanceof NoData) return { ...of, problem: error.message }
    throw error
  })
}

/** Without that traffic, a cost goes by the period's own. */
const WINDOWS_WAIT_MS = 5000

/** Adds the traffic of the SLO's own windows, so that a quiet day's list gives an outage the same cost as its card. */
export async function withWindowsTraffic(
  status: BudgetStatus,
  context: Pick<Context, 'store' | 'prometheus'>,
): Promise<BudgetStatus> {
  if (!isMeasured(status)) return status
  const { slo, clock, period } = status
  const first = windowEnding(status, period.from + 1)
  const last = windowEnding(status, period.to)
  const wider = { ...period, from: first.period.from, to: Math.max(period.to, last.period.to) }
  const all = await loadBudgetStatusForPeriod(slo, context, clock, wider, WINDOWS_WAIT_MS)
  return isMeasured(all) ? { ...status, measured: { ...status.measured, ofWindows: all.measured } } : status
}

/** Returns the budget status if it has numbers, and throws NoData otherwise. */
export function requireData<T extends SloPeriod>(budgetStatus: T | UnmeasuredStatus): Exclude<T, UnmeasuredStatus> {
  if ('problem' in budgetStatus)
    throw new NoData(`I can't tell where ${budgetStatus.slo.name} stands. ${budgetStatus.problem}`)
  return budgetStatus as Exclude<T, UnmeasuredStatus>
}

/** Like `loadBudgetStatusForPeriod`, but rejects with NoData if the SLO is connected and Prometheus gives no numbers. */
export const loadStatus = (
  slo: SloRow,
  context: Pick<Context, 'store' | 'prometheus'>,
  clock: Clock,
  period?: Period,
): Promise<SloStatus> => loadBudgetStatusForPeriod(slo, context, clock, period).then(requireData)
