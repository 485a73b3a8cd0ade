// The health and metrics pages of a running bot. Label values never come from users, so nobody can create new series by asking.

import { Counter, collectDefaultMetrics, Gauge, Histogram, Registry } from '@prometheus-io/client'
import type { Adapter, Page, Poster, PostOutcome } from '../core/platform/adapter.ts'
import { HEALTHZ, JSON_TYPE } from '../core/platform/http-server.ts'
import type { Event } from '../lib/log.ts'
import type { Ready, Store } from '../store/store.ts'

interface HealthChecks {
  /** By platform: whether it can reach us, or we it. */
  connected(): Readonly<Record<string, boolean>>
  store(): Promise<Ready>
}

export type Metrics = ReturnType<typeof createMetrics>

/** Seconds. An answer from memory takes less than a millisecond; after three seconds the platforms hang up. */
const BUCKETS = [0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2, 3]

/** What was asked names no command of ours. */
const NO_COMMAND = 'none'
const FALLBACKS = ['timeout', 'error', 'unusable', 'guards', 'silent', 'paused', 'busy', 'limit', 'store', 'too-long']
const POSTED: readonly PostOutcome['outcome'][] = ['posted', 'refused', 'unknown', 'later']

/** `names` are those of all commands. `contentFaults` counts what was left out of a team's content, and `unreadMs` is the age of the oldest unread messages. */
export function createMetrics(
  { connected, store }: HealthChecks,
  names: readonly string[],
  contentFaults = (): number => 0,
  unreadMs = (): number => 0,
) {
  const registry = new Registry()
  const registers = [registry]
  collectDefaultMetrics({ register: registry })
  const counter = (name: string, help: string, ...labelNames: string[]): Counter<string> =>
    new Counter({ name, help, labelNames, registers })
  const gauge = (name: string, help: string, ...labelNames: string[]): Gauge<string> =>
    new Gauge({ name, help, labelNames, registers })
  const histogram = (name: string, help: string, label: string, buckets: number[]): Histogram<string> =>
    new Histogram({ name, help, labelNames: [label], buckets, registers })
  const commands = counter('nines_commands_total', 'Calls by command and outcome', 'command', 'outcome')
  const seconds = histogram(
    'nines_command_duration_seconds',
    'From the arrival of a call in the bot to its answer',
    'command',
    BUCKETS,
  )
  const missed = counter('nines_lookups_not_found_total', 'Lookups that found nothing')
  const limited = counter(
    'nines_rate_limited_total',
    'Calls that were turned away: by the limit of a person, of a workspace, or of all that is worked on at once',
    'limit',
  )
  const turnedAway = counter(
    'nines_platform_rate_limited_total',
    'Requests to a platform that it turned away as too many (HTTP 429)',
    'platform',
  )
  const posts = counter(
    'nines_quiz_posts_total',
    'Quiz and weekly posts by platform and outcome',
    'platform',
    'outcome',
  )
  const storeFaults = counter(
    'nines_store_faults_total',
    'Times that the store failed or kept an answer waiting too long',
  )
  const modelSeconds = histogram(
    'nines_model_request_duration_seconds',
    'Requests to the language model by outcome, and how long they took',
    'outcome',
    [0.25, 0.5, 1, 2, 4, 8, 15, 30, 60],
  )
  const modelTokens = counter(
    'nines_model_tokens_total',
    'Tokens that the language model read (input) and wrote (output)',
    'direction',
  )
  const fallbacks = counter(
    'nines_model_fallbacks_total',
    'Messages that the built-in reader answered in place of the language model, by reason',
    'reason',
  )
  const readings = counter('nines_watch_readings_total', 'Readings of a watched channel, by outcome', 'outcome')
  const unreadAge = gauge(
    'nines_watch_unread_age_seconds',
    'The age of the oldest watched message that is still unread',
  )
  const platforms = gauge('nines_platform_connected', '1 while the platform is connected', 'platform')
  const storeReady = gauge('nines_store_ready', '1 while the store answers')
  const faults = gauge(
    'nines_content_faults',
    'Things in the folders of CONTENT_DIRS that could not be read and were left out',
  )
  // Series start at 0, because Prometheus sees no increase from a missing series to 1.
  for (const reason of FALLBACKS) fallbacks.inc({ reason }, 0)
  for (const outcome of ['read', 'failed']) readings.inc({ outcome }, 0)
  for (const limit of ['person', 'workspace', 'load'] as const) limited.inc({ limit }, 0)
  for (const command of [NO_COMMAND, ...names]) {
    for (const outcome of ['refusal', 'bug']) commands.inc({ command, outcome }, 0)
    seconds.zero({ command })
  }

  return {
    type: registry.contentType,
    event({ command = NO_COMMAND, outcome, code = '', limit, ms, tokens }: Event) {
      if (outcome === 'store') return storeFaults.inc()
      if (outcome === 'reading') return readings.inc({ outcome: code })
      if (outcome === 'fallback') return fallbacks.inc({ reason: code })
      if (tokens)
        for (const direction of ['input', 'output'] as const) modelTokens.inc({ direction }, tokens[direction])
      if (outcome === 'model') return modelSeconds.observe({ outcome: code }, (ms ?? 0) / 1000)
      commands.inc({ command, outcome })
      if (limit) limited.inc({ limit })
      else if (ms !== undefined) seconds.observe({ command }, ms / 1000)
      if (outcome === 'unknown') missed.inc()
    },
    /** The same poster, with its posts counted. */
    counted: (poster: Poster): Poster => ({
      ...poster,
      async post(workspace, ...message) {
        const [platform = ''] = workspace.split(':')
        try {
          const posted = await poster.post(workspace, ...message)
          posts.inc({ platform, outcome: posted.outcome })
          return posted
        } catch (error) {
          posts.inc({ platform, outcome: 'unknown' })
          throw error
        }
      },
    }),
    /** Returns what to call each time that the platform turns a request away as one too many. */
    rateLimitedBy(platform: string): () => void {
      turnedAway.inc({ platform }, 0)
      for (const outcome of POSTED) posts.inc({ platform, outcome }, 0)
      return () => turnedAway.inc({ platform })
    },
    async text(): Promise<string> {
      for (const [platform, isConnected] of Object.entries(connected()))
        platforms.set({ platform }, Number(isConnected))
      storeReady.set(Number((await store()).ready))
      faults.set(contentFaults())
      unreadAge.set(unreadMs() / 1000)
      return registry.metrics()
    },
  }
}

/** A store that takes longer than this to answer counts as unreachable. */
const STORE_MS = 1000

/** Checks the platforms and the store, which it opens if needed. `adapters` may be filled later. */
export function healthChecks(
  adapters: Readonly<Record<string, Pick<Adapter, 'connected'>>>,
  store: () => Promise<Pick<Store, 'ready'>>,
): HealthChecks {
  return {
    connected: () =>
      Object.fromEntries(Object.entries(adapters).map(([name, adapter]) => [name, adapter.connected()] as const)),
    async store() {
      try {
        return await (await store()).ready(STORE_MS)
      } catch (error) {
        return { ready: false, reason: (error as Error).message }
      }
    },
  }
}

/**
 * `/healthz`: the process answers. `/readyz`: the store can save and at least one platform is connected, else 503; the body says
 * which is missing. `/metrics`: for Prometheus.
 */
export function pages({ connected, store }: HealthChecks, metrics: Pick<Metrics, 'text' | 'type'>): readonly Page[] {
  return [
    HEALTHZ,
    {
      path: '/readyz',
      async read() {
        const platforms = connected()
        const storeState = await store()
        const ready = storeState.ready && Object.values(platforms).includes(true)
        const body = `${JSON.stringify({ ready, store: storeState.ready, platforms })}\n`
        return { status: ready ? 200 : 503, type: JSON_TYPE, body }
      },
    },
    { path: '/metrics', read: async () => ({ status: 200, type: metrics.type, body: await metrics.text() }) },
  ]
}
