// Runs the bot as a service: the adapters that have credentials, the scheduled jobs, and the health and metrics pages.

import { setTimeout } from 'node:timers/promises'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { type Adapter, createPoster } from '../core/platform/adapter.ts'
import { createSharedClaims } from '../core/platform/deduplicate.ts'
import { createHttp } from '../core/platform/http-server.ts'
import { withRateLimits } from '../core/platform/rate-limits.ts'
import { stopWaitingForWrites } from '../core/run/dispatch.ts'
import { describeFaults } from '../features/concepts/content/faults.ts'
import { commands } from '../features/index.ts'
import { createLog, type Event } from '../lib/log.ts'
import { secretsOf } from '../lib/runtime/config.ts'
import { createTicker } from '../lib/runtime/jobs.ts'
import { usesProxy } from '../lib/runtime/proxy.ts'
import { isTemporary } from '../store/errors.ts'
import type { Config } from './config.ts'
import { createMetrics, healthChecks, pages as makePages } from './metrics.ts'
import { open } from './open.ts'
import { createReload, FIRST_MESSAGES, laterMessages, shutDown, startAdapters, warmUp } from './start-stop.ts'

/** Posts need no connection to come in by, so they wait no longer than this for one, in milliseconds. */
const STARTING_MS = 10_000
/** How long a stop waits for the language model. The rest of its time is for the replies that take the place of the model's. */
const MODEL_GRACE_MS = 3000
/** The same for a change that waits for the database. */
const WRITE_GRACE_MS = 5000
/**
 * How far the heap may grow between two full garbage collections. Under steady load, V8's own choice sinks to 10%, and it then marks
 * the whole library every few seconds. NODE_OPTIONS doesn't take this flag.
 */
const HEAP_GROWTH_FLAG = '--heap-growing-percent=60'

/** The flag only holds from the next full collection on. Until then, V8 would let the heap grow to several times its size. */
export function limitHeapGrowth(): void {
  setFlagsFromString(HEAP_GROWTH_FLAG)
  setFlagsFromString('--expose-gc')
  runInNewContext('gc()')
}

/** Runs the adapters that have credentials until a signal stops them. */
export async function serve(config: Config): Promise<number> {
  const { core, slack, discord } = config

  const { log, event, problem } = createLog(core.logLevel, { secrets: secretsOf(process.env) })
  const onError = problem.bind(undefined, 'error')
  const stopped = new Promise<NodeJS.Signals>((resolve) => {
    // Not `once`: under npm, Ctrl-C arrives twice, from the terminal and from npm.
    for (const signal of ['SIGTERM', 'SIGINT'] as const) process.on(signal, resolve)
  })
  const stopping = new AbortController()
  const givingUp = new AbortController()
  const adapters: Record<string, Adapter> = {}
  const health = healthChecks(adapters, () => parts.store())
  let contentFaults = 0
  const metrics = createMetrics(
    health,
    commands.map(({ name }) => name),
    () => contentFaults,
    (): number => Math.max(0, Date.now() - (unreadSince() ?? Infinity)),
  )
  const onEvent = (each: Event): void => {
    event(each)
    metrics.event(each)
  }
  const poster = metrics.counted(createPoster(adapters, problem))
  const { parts, bot, unreadSince, library, leftOut, reload } = await open(config, {
    poster,
    onEvent,
    giveUp: givingUp.signal,
    scansLater: true,
    log: problem,
    onProgress: (message) => log.info(message),
  })
  const guarded = withRateLimits(bot, { onEvent })
  async function logContentFaults(): Promise<void> {
    const faults = await leftOut()
    const { taken } = library()
    contentFaults = faults.length
    if (faults.length > 0)
      log.warn({ count: faults.length, faults: describeFaults(faults) }, 'left out of your content')
    if (taken.length > 0) log.info({ count: taken.length, names: taken.slice(0, 20) }, 'your content wins over ours')
  }
  await logContentFaults()
  // A wrong password or a newer schema stops the start. A database that is only away doesn't: every tick tries to open it again.
  await parts.quiz().catch((error: unknown) => {
    if (!isTemporary(error)) throw error
    problem('warn', 'starting without the database, will keep trying', error)
  })
  const claims = createSharedClaims(parts.store, (error) => problem('warn', 'a delivery could not be claimed', error))
  const address = { pages: makePages(health, metrics), host: core.host, port: core.port }
  // One server a port: where Slack is served by HTTP, it serves the pages too.
  const http = slack && slack.mode.kind !== 'socket' ? undefined : createHttp(address)
  let server: { port(): number | undefined } | undefined = http
  const shared = { bot: guarded, claims, store: parts.store, log: problem }
  if (slack) {
    const { createSlackAdapter } = await import('../../adapters/slack/app.ts')
    const onLimited = metrics.rateLimitedBy('slack')
    const adapter = createSlackAdapter({ ...shared, ...address, config: slack, onLimited, preloadsPeople: true })
    adapters.slack = adapter
    server ??= adapter
  }
  if (discord) {
    if (usesProxy()) (await import('../../adapters/discord/proxy.ts')).sendWebSocketsThroughProxy()
    const { createSharedDiscordAdapter } = await import('../../adapters/discord/leader.ts')
    const onLimited = metrics.rateLimitedBy('discord')
    adapters.discord = createSharedDiscordAdapter({ ...shared, config: discord, prefix: core.prefix, onLimited })
  }
  const api =
    config.api &&
    (await import('../../adapters/mcp/http.ts')).createApi({
      ...config.api,
      host: core.host,
      bot,
      store: parts.store,
      platforms: adapters,
      hasPrometheus: config.prometheus !== undefined,
      log: problem,
      now: () => Temporal.Now.instant(),
    })
  const tickers = parts.jobs.map((job) =>
    createTicker({ tick: () => job(Temporal.Now.instant()), onError: (error) => onError('a tick failed', error) }),
  )
  const onHangUp = createReload({
    reload,
    async onDone({ concepts }) {
      log.info({ concepts: concepts.length }, 'content reloaded')
      await logContentFaults()
    },
    onRefused: onError,
  })
  const { folder } = parts.documents
  async function scanFolder(): Promise<void> {
    if (!folder) return
    const { skipped } = await folder.scan()
    log.info({ documents: folder.index.documentCount, skipped: skipped.size }, 'documents read')
  }
  process.on('SIGHUP', onHangUp).on('SIGHUP', scanFolder)
  void scanFolder()
  try {
    await warmUp(FIRST_MESSAGES, library, stopping.signal)
    // Only now that the sources are loaded, because V8 rejects cached code that was compiled under other flags.
    limitHeapGrowth()
    await http?.start()
    await api?.start()
    const adaptersStarted = startAdapters(adapters, {
      stopping: stopping.signal,
      onProblem: (message, error) => problem('warn', message, error),
      onLate: (platform) => log.info({ platform }, 'connected'),
    })
    // A start that waits for a platform can be stopped too, and does not keep the others waiting for ever.
    const wait = setTimeout(STARTING_MS, undefined, { ref: false })
    const earlySignal = await Promise.race([adaptersStarted, stopped, wait])
    // The race only has a value if a signal to stop came during the start.
    if (!earlySignal) {
      for (const ticker of tickers) ticker.start()
      log.info(
        {
          slack: slack?.mode.kind,
          discord: discord !== undefined,
          http: server?.port(),
          api: api?.port(),
          commands: commands.length,
          concepts: library().concepts.length,
        },
        'ready',
      )
      warmUp(laterMessages(library()), library, stopping.signal).catch((error) => onError('warming up failed', error))
    }
    log.info({ signal: await Promise.race([stopped, adaptersStarted.then(() => stopped)]) }, 'stopping')
  } finally {
    stopping.abort()
    void setTimeout(MODEL_GRACE_MS, undefined, { ref: false }).then(() => givingUp.abort())
    void setTimeout(WRITE_GRACE_MS, undefined, { ref: false }).then(stopWaitingForWrites)
    process.off('SIGHUP', onHangUp).off('SIGHUP', scanFolder)
    const adapterStops = Object.entries(adapters).map(([name, adapter]) => [name, () => adapter.stop()] as const)
    await shutDown(
      {
        ticker: () => Promise.all(tickers.map((ticker) => ticker.stop())),
        api: async () => api?.stop(),
        ...Object.fromEntries(adapterStops),
      },
      { store: () => parts.close(), http: async () => http?.stop() },
      onError,
    )
  }
  return 0
}
