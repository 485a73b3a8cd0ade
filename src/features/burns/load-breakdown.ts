// Loads where a measured SLO failed during an outage or a period, and stores that, since Prometheus soon forgets.
//
// What's stored has label values, and nobody's words.

import { seesSeries } from '../../core/access/rules.ts'
import { withStore } from '../../core/context.ts'
import type { BreakdownSpan, Indicator, SloBreakdown, Step } from '../../core/services/prometheus.ts'
import { addUp } from '../../lib/lists.ts'
import { asUpkeep } from '../../store/attempt.ts'
import type { BreakdownRow, Ms, SloRow } from '../../store/schema.ts'
import { type Db, table } from '../../store/table.ts'
import { DAY_MS, HOUR_MS } from '../../values/time.ts'
import type { TimeSpan } from '../../values/types.ts'
import { findBurns } from '../prometheus/burns.ts'
import { ignoring, NoData } from '../prometheus/client.ts'
import {
  countedSpan,
  countsInSpell,
  findDataGaps,
  overlapOf,
  overlapShare,
  SCRAPE_MS,
  sumOf,
} from '../prometheus/counts.ts'
import { isBucket, parseIndicator } from '../prometheus/indicator.ts'
import { prometheusOf } from '../prometheus/prometheus.ts'
import { lengthText } from '../record/describe.ts'
import { objectiveToMeasure } from '../slos/measured/series.ts'
import type { SeriesSource } from './claims.ts'

function storedBreakdowns(db: Db) {
  const breakdowns = table(db, 'breakdowns', 'slo', 'startsAt')
  return {
    /** The SLO's latest one that overlaps this time. */
    during: ({ workspace, id }: SloRow, from: Ms, to: Ms): Promise<BreakdownRow | undefined> =>
      breakdowns
        .select({ workspace, slo: id })
        .where('startsAt', '<', to)
        .where('endsAt', '>', from)
        .orderBy('at', 'desc')
        .executeTakeFirst(),
    /** It replaces those that it overlaps, as after an outage's times were corrected. */
    async put(row: BreakdownRow): Promise<void> {
      const { workspace, slo, startsAt, endsAt } = row
      await breakdowns.put(row)
      await db
        .deleteFrom('breakdowns')
        .where((eb) => eb.and({ workspace, slo }))
        .where('startsAt', '<', endsAt)
        .where('startsAt', '<>', startsAt)
        .where('endsAt', '>', startsAt)
        .execute()
    },
  }
}

/** The time that is asked about. People's times for an outage give way to those of its burn. */
export interface AskedSpan extends TimeSpan {
  readonly isOutage: boolean
}

/** A burn that reaches further beyond an outage is more than that outage. */
const MOST_BEYOND_MS = HOUR_MS
const LONGEST_MS = 31 * DAY_MS
/** By then late samples have arrived, and a relapse would no longer join its burn. */
const FINAL_AFTER_MS = HOUR_MS
const MOST_IN_GAPS = 0.2

/** Prometheus has answered, but has forgotten that time or never had it. */
class MissingData extends NoData {}

/** Moves an outage's edges to those of its burns, since starting late would take its first minutes for the usual rate. */
function spanOfBurns(asked: AskedSpan, steps: readonly Step[], slo: SloRow): BreakdownSpan {
  const burns = findBurns(steps, objectiveToMeasure(slo).allowed).filter(
    (burn) => !burn.isInGap && overlapOf(burn, asked) > 0,
  )
  const from = burns[0]?.from ?? 0
  const to = burns.at(-1)?.to ?? 0
  const reachesBeyond = from < asked.from - MOST_BEYOND_MS || to > asked.to + MOST_BEYOND_MS
  if (!asked.isOutage || !burns[0] || reachesBeyond) return { from: asked.from, to: asked.to, isWholeBurn: false }
  // A burn's edges are only known to a scrape or two.
  const isNear = (a: Ms, b: Ms): boolean => Math.abs(a - b) <= 2 * SCRAPE_MS
  return {
    from: isNear(from, asked.from) ? Math.min(from, asked.from) : from,
    to: isNear(to, asked.to) ? Math.max(to, asked.to) : to,
    isWholeBurn: true,
  }
}

const stepsTouching = (steps: readonly Step[], span: TimeSpan): Step[] =>
  steps.filter((step) => overlapOf(countedSpan(step), span) > 0)

const gapLengthIn = (steps: readonly Step[], span: TimeSpan): Ms =>
  addUp(findDataGaps(stepsTouching(steps, span), span).map((gap) => overlapOf(gap, span)))

/** The requests during a span, or zero if it has a gap. */
function requestsIn(steps: readonly Step[], span: TimeSpan): number {
  const complete = gapLengthIn(steps, span) > 0 ? [] : stepsTouching(steps, span)
  return addUp(complete.map((step) => step.total * overlapShare(countedSpan(step), span)))
}

/** The most errors that the steps allow for a span. They end a little before now, and any request since then may have failed. */
function mostErrorsIn(steps: readonly Step[], span: TimeSpan): number {
  const withLateScrapes = { from: span.from, to: span.to + 2 * SCRAPE_MS }
  const uncountedMs = Math.max(0, span.to - (steps.at(-1)?.to ?? span.to))
  const latestRates = steps.slice(-2).map((step) => step.total / (step.to - countedSpan(step).from))
  return 1.5 * sumOf(stepsTouching(steps, withLateScrapes)).bad + 100 + uncountedMs * Math.max(0, ...latestRates)
}

async function readBreakdown(
  slo: SloRow,
  asked: AskedSpan,
  source: SeriesSource,
  waitMs?: number,
): Promise<SloBreakdown> {
  const now = source.asker.now.epochMilliseconds
  if (asked.from >= now) throw new NoData("That hasn't begun yet.")
  if (asked.to - asked.from > LONGEST_MS)
    throw new NoData('I can break down 31 days at most. Ask for a shorter period.')
  const prometheus = prometheusOf(source, slo.workspace)
  const indicator = parseIndicator(slo) as Indicator
  const around = { from: asked.from - DAY_MS - 2 * MOST_BEYOND_MS, to: Math.min(now, asked.to + 2 * MOST_BEYOND_MS) }
  const steps = await prometheus.steps(indicator, objectiveToMeasure(slo), around, now, waitMs)
  const span = spanOfBurns({ ...asked, to: Math.min(now, asked.to) }, steps, slo)
  const gapMs = gapLengthIn(steps, span)
  if (stepsTouching(steps, span).length === 0)
    throw new MissingData("Prometheus has no data for that time, so I can't break it down.")
  if (gapMs > MOST_IN_GAPS * (span.to - span.from))
    throw new MissingData(
      `Prometheus shows a gap for ${lengthText(gapMs)} of that time, so I can't tell where it failed.`,
    )

  const breakdown = await prometheus.breakdown(indicator, span, now, waitMs)
  if (breakdown.total === 0) throw new NoData('Prometheus shows no requests then, so there are none to break down.')
  // A series that is back after hours looks new, with all that it has ever counted.
  if (breakdown.bad > mostErrorsIn(steps, span))
    throw new NoData("The series in Prometheus don't add up to the SLO's errors then, so I can't break them down.")
  const requestsDayBefore = requestsIn(steps, { from: span.from - DAY_MS, to: span.to - DAY_MS })
  const isComparable = requestsDayBefore > 0 && gapMs === 0 && (asked.isOutage || span.to - span.from <= DAY_MS)
  return {
    ...breakdown,
    trafficRatio: isComparable ? breakdown.total / requestsDayBefore : null,
    counted: countsInSpell(span, steps),
    gapMs,
    isLatency: isBucket(indicator.selector),
  }
}

async function loadStored(slo: SloRow, asked: TimeSpan, source: SeriesSource) {
  const row = await withStore(source, (store) => store.use(storedBreakdowns).during(slo, asked.from, asked.to))
  if (!row || row.indicator !== slo.indicator) return undefined
  const breakdown = JSON.parse(row.result) as SloBreakdown
  const hasSameTimes = row.startsAt === asked.from && row.endsAt === asked.to
  const longerMs = Math.max(breakdown.to - breakdown.from, asked.to - asked.from)
  return {
    breakdown,
    /** Nothing that Prometheus gets later can change it. */
    isFinal: hasSameTimes && row.at - Math.max(asked.to, breakdown.to) >= FINAL_AFTER_MS,
    /** It can stand in, even if the outage's times have been corrected a little since Prometheus forgot it. */
    fits: hasSameTimes || overlapOf(breakdown, asked) >= 0.8 * longerMs,
  }
}

async function storeBreakdown(
  slo: SloRow,
  { from, to }: TimeSpan,
  breakdown: SloBreakdown,
  source: SeriesSource,
): Promise<void> {
  const { workspace, place, id, indicator } = slo
  const at = source.asker.now.epochMilliseconds
  const row = { workspace, place, slo: id, indicator: indicator ?? '', startsAt: from, endsAt: to, at }
  await asUpkeep(() =>
    withStore(source, (store) => store.use(storedBreakdowns).put({ ...row, result: JSON.stringify(breakdown) })),
  )
}

/** Rejects if a closed SLO measured these series first. It looks up to now, since Prometheus may have forgotten the outage's time. */
async function checkClaims(slo: SloRow, asked: TimeSpan, source: SeriesSource, waitMs?: number): Promise<void> {
  const claims = await source.claims()
  if (claims.length === 0) return
  const now = source.asker.now.epochMilliseconds
  const span = { from: Math.min(asked.from, now) - DAY_MS, to: now }
  await prometheusOf(source, slo.workspace).checkClaims(parseIndicator(slo) as Indicator, claims, span, waitMs)
}

/**
 * An outage's breakdown is stored once it's over, and outlasts Prometheus' data. Rejects with NoData. The caller has to check `seesSeries`.
 * @param waitMs limits each wait for Prometheus, for a reply that prefers the stored one. Without it, Prometheus is always asked.
 */
export async function loadBreakdown(
  slo: SloRow,
  asked: AskedSpan,
  source: SeriesSource,
  waitMs?: number,
): Promise<SloBreakdown> {
  await checkClaims(slo, asked, source, waitMs)
  const isOver = asked.isOutage && asked.to < source.asker.now.epochMilliseconds
  if (!isOver) return readBreakdown(slo, asked, source, waitMs)
  const stored = await loadStored(slo, asked, source)
  if (stored?.isFinal && waitMs !== undefined) return stored.breakdown
  try {
    const breakdown = await readBreakdown(slo, asked, source, waitMs)
    if (!stored?.isFinal) await storeBreakdown(slo, asked, breakdown, source)
    return breakdown
  } catch (error) {
    const takesStored = error instanceof (waitMs === undefined ? MissingData : NoData)
    if (takesStored && stored?.fits) return stored.breakdown
    throw error
  }
}

/** For a reply that is still useful without it. Undefined if the SLO isn't measured, the readers may not see it, or Prometheus gives none. */
export async function tryBreakdown(
  slo: SloRow,
  asked: AskedSpan,
  source: SeriesSource,
  waitMs?: number,
): Promise<SloBreakdown | undefined> {
  if (parseIndicator(slo)?.total === undefined || !(await seesSeries(source.asker, source.viewer, slo)))
    return undefined
  return loadBreakdown(slo, asked, source, waitMs).catch(ignoring(NoData))
}
