// The team's Prometheus as commands see it. The only way to the server and the cache is through the check of the workspace.
//
// This folder turns an SLO's counters into five-minute steps of failed and total requests, and finds the burns in them:
//
//   const steps = await prometheusOf(context, workspace).steps(indicator, objective, lastWeek, now)
//   findBurns(steps, 0.001) // [{ from, to, bad: 1204, total: 31000, … }]
//
// A step's path is client.ts (HTTP), chunks.ts (the cache), steps.ts, and exact-steps.ts (recounts from raw samples).

import { LRUCache } from 'lru-cache'
import pLimit from 'p-limit'
import type { Services } from '../../core/context.ts'
import type {
  Breakdown,
  BreakdownSpan,
  Indicator,
  Objective,
  Prometheus,
  Step,
} from '../../core/services/prometheus.ts'
import { isListed } from '../../lib/runtime/config.ts'
import { TimeoutError, within } from '../../lib/runtime/timeout.ts'
import type { Ms } from '../../store/schema.ts'
import { DAY_MS } from '../../values/time.ts'
import type { TimeSpan } from '../../values/types.ts'
import { readSliceSteps } from './breakdown/count.ts'
import { readBreakdown } from './breakdown/read.ts'
import { checkSelectors, findSeveralBuckets, impossibleText } from './check.ts'
import { createChunks, FRESH_MS } from './chunks.ts'
import { cacheAnswers, createClient, LIMITS, type Limits, NoData } from './client.ts'
import type { PrometheusConfig } from './config.ts'
import { floorTo, sumOf } from './counts.ts'
import { discover } from './discover.ts'
import { createStepReader } from './exact-steps.ts'
import { recordedFigureQuery, STEP_MS } from './indicator.ts'
import { openLookups } from './lookups.ts'
import { badSelector } from './promql.ts'
import { checkClaims } from './scope.ts'
import { readSteps } from './steps.ts'

export interface Connection {
  forWorkspace(workspace: string): Prometheus
  cachedBytes(): number
  close(): void
}

const FIGURE_MS = 3000
const BREAKDOWN_KEPT_MS = 10 * 60_000
const MOST_WAITING = 5

export const tooSlow = (): NoData => new NoData('Prometheus is taking a while. Ask again in a minute.')

/** Connects the client, the caches and the limits on waiting. It makes no request until something is asked. */
export function openPrometheus(config: PrometheusConfig, limits: Limits = LIMITS): Connection {
  const client = createClient(config, limits)
  const chunks = createChunks(client, limits.cacheBytes)
  const readExactSteps = createStepReader(chunks)
  const lookups = openLookups(config, limits)
  const withDeadline = <T>(work: Promise<T>, waitMs = limits.answerMs): Promise<T> =>
    within(waitMs, work).catch((error: unknown) => {
      throw error instanceof TimeoutError ? tooSlow() : error
    })
  const discoverAt = cacheAnswers(2, FRESH_MS, (at: Ms) => discover(client, at))
  const figureAt = cacheAnswers(500, FRESH_MS, client.instant)
  const severalBuckets = cacheAnswers(500, STEP_MS, (indicator: Indicator, span: TimeSpan) =>
    findSeveralBuckets(client, indicator, span),
  )

  /** Says so if a saved selector matches several buckets. A histogram can get new ones, and earlier releases didn't check. */
  async function bucketProblem(indicator: Indicator, { from, to }: TimeSpan): Promise<string | undefined> {
    const several = await severalBuckets(indicator, {
      from: floorTo(from, DAY_MS),
      to: floorTo(to, STEP_MS) + STEP_MS,
    })
    return several && `${several.problem} Connect it again with ${several.corrected}`
  }

  async function steps(
    indicator: Indicator,
    objective: Objective,
    span: TimeSpan,
    now: Ms,
  ): Promise<readonly Step[]> {
    const problem = await bucketProblem(indicator, span)
    if (problem) throw new NoData(problem)
    return readExactSteps(indicator, objective, span, now)
  }

  // One at a time, so that they leave connections for the gate, and only one has its samples in memory.
  const queue = pLimit(1)
  const enqueue = <T>(read: () => Promise<T>): Promise<T> =>
    queue.pendingCount < MOST_WAITING ? queue(read) : Promise.reject(tooSlow())
  const breakdowns = new LRUCache<string, Breakdown, [Indicator, BreakdownSpan, Ms]>({
    max: 50,
    ttl: BREAKDOWN_KEPT_MS,
    ignoreFetchAbort: true,
    fetchMethod: (_key, _stale, { context }) => enqueue(() => readBreakdown(client, ...context)),
  })

  async function check(indicator: Indicator, window: TimeSpan): Promise<boolean> {
    const hasSeries = await checkSelectors(client, indicator, window)
    const lastDay = { ...window, from: window.to - DAY_MS }
    const daySteps = await readSteps(chunks, indicator, lastDay, window.to)
    const impossible = impossibleText(sumOf(daySteps.filter(({ to }) => to > lastDay.from)))
    if (impossible) throw badSelector(indicator.kind, impossible)
    return hasSeries
  }

  const prometheus: Omit<Prometheus, 'lookups'> = {
    steps: (indicator, objective, span, now, waitMs) => withDeadline(steps(indicator, objective, span, now), waitMs),
    bucketProblem: (indicator, span) => withDeadline(bucketProblem(indicator, span)),
    check: (indicator, window) => withDeadline(check(indicator, window)),
    checkClaims: ({ selector, total = selector }, claims, span, waitMs) =>
      withDeadline(checkClaims(client, [...new Set([total, selector])], claims, span), waitMs),
    breakdown(indicator, span, now, waitMs) {
      const isRecent = now - span.to < BREAKDOWN_KEPT_MS
      const key = JSON.stringify([indicator, span, isRecent && floorTo(now, FRESH_MS)])
      const forceRefresh = waitMs === undefined
      return withDeadline(breakdowns.forceFetch(key, { context: [indicator, span, now], forceRefresh }), waitMs)
    },
    sliceSteps: (indicator, slice, span, waitMs) =>
      withDeadline(
        enqueue(() => readSliceSteps(client, indicator, slice, span)),
        waitMs,
      ),
    discover: (now) => withDeadline(discoverAt(floorTo(now, FRESH_MS))),
    async recordedFigure(origin, now) {
      const figure = figureAt(recordedFigureQuery(origin), floorTo(now, FRESH_MS))
      return (await withDeadline(figure, FIGURE_MS).catch(() => []))[0]?.value
    },
  }
  return {
    forWorkspace(workspace) {
      if (isListed(config.workspaces, workspace)) return { ...prometheus, lookups: lookups.forWorkspace(workspace) }
      throw new NoData(
        `This workspace may not query Prometheus. Whoever runs me can add ${workspace} to PROMETHEUS_WORKSPACES.`,
        undefined,
        'no-prometheus',
      )
    },
    cachedBytes: chunks.bytes,
    close() {
      client.close()
      lookups.close()
    },
  }
}

/** Throws NoData if there's no server for this workspace. */
export function prometheusOf({ prometheus }: Pick<Services, 'prometheus'>, workspace: string): Prometheus {
  if (prometheus) return prometheus(workspace)
  throw new NoData('I have no Prometheus to ask. Whoever runs me can set PROMETHEUS_URL.', undefined, 'no-prometheus')
}
