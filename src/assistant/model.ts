// Decides whether an input may use the language model (its workspace, the daily limit, load, recent failures), and makes its requests.

import { setTimeout as sleep } from 'node:timers/promises'
import type { Asker } from '../core/asker.ts'
import { withoutPrintedNames } from '../core/people.ts'
import type { Model, ModelRequest, WithModel } from '../core/services/model.ts'
import { maskSecrets } from '../lib/format/secrets.ts'
import type { Event } from '../lib/log.ts'
import { isListed } from '../lib/runtime/config.ts'
import { within } from '../lib/runtime/timeout.ts'
import { STORE_TIMEOUT_MS } from '../store/lazy-store.ts'
import type { Store } from '../store/store.ts'
import { type Completion, createClient } from './client.ts'
import { ANSWER_TIMEOUTS, type ModelConfig } from './config.ts'
import { createDailyLimit } from './daily-limit.ts'
import { watchDeletions } from './deletions.ts'
import { createPseudonyms } from './pseudonyms.ts'

export interface ModelOptions {
  readonly config: ModelConfig
  /** The system prompt of a request that has none of its own. */
  readonly system?: string
  readonly store: () => Promise<Pick<Store, 'claims'>>
  readonly onEvent?: ((event: Event) => void) | undefined
  /** Receives what people typed, so it's only for `ask --explain`. */
  readonly onExplain?: ((line: string) => void) | undefined
  /** Ends every request, so that people get Nines' own replies before the program stops. */
  readonly giveUp?: AbortSignal | undefined
  /** A monotonic clock in milliseconds. */
  readonly now?: () => number
}

const BREAKER = { failures: 3, pauseMs: 60_000 }
/**
 * This many inputs may wait for the model. That's half of what the bot works on at once, so commands always find room.
 */
const MOST_WAITING = 100
/** These errors may be the fault of a single request, so they don't pause the model for everybody. */
const BAD_REQUEST = /^HTTP (?:400|413|422)$/
/** A busy server gets two more tries. These are the pauses before them, unless it names its own. */
const RETRY = { reason: /^HTTP (?:429|5\d\d)$/, pausesMs: [500, 1500] }

interface Deadline {
  readonly signal: AbortSignal
  /** By the monotonic clock. */
  readonly at: number
}

export async function openModel(options: ModelOptions): Promise<WithModel> {
  const { config, store, onEvent = () => {}, onExplain = () => {}, now = () => performance.now() } = options
  const client = await createClient(config, options.system ?? 'Reply with JSON only.')
  const isWithinLimit = createDailyLimit(config.dailyLimit, store)
  /** A watch's long readings may fail where questions don't, so each has its own count. */
  const breakers = { asked: { failures: 0, at: 0 }, unasked: { failures: 0, at: 0 }, past: { failures: 0, at: 0 } }
  function breakerOf({ isUnasked, canWait }: Asker) {
    if (canWait) return breakers.past
    return isUnasked ? breakers.unasked : breakers.asked
  }
  let waiting = 0

  /** Returns why an input can't use the model now, or undefined if it can. */
  async function obstacleFor(asker: Asker): Promise<string | undefined> {
    const { failures, at } = breakerOf(asker)
    if (failures >= BREAKER.failures && now() - at < BREAKER.pauseMs) return 'paused'
    if (waiting > MOST_WAITING) return 'busy'
    return within(STORE_TIMEOUT_MS, isWithinLimit(asker)).then(
      (isWithin) => (isWithin ? undefined : 'limit'),
      () => 'store',
    )
  }

  const deadlineIn = (ms: number, signal = AbortSignal.timeout(ms)): Deadline => ({
    signal: AbortSignal.any([signal, ...(options.giveUp ? [options.giveUp] : [])]),
    at: now() + ms,
  })

  async function withRetries<T>(request: ModelRequest<T>, { signal, at }: Deadline): Promise<Completion<T>> {
    for (const pauseMs of RETRY.pausesMs) {
      const done = await client(request, signal)
      if (done.outcome !== 'error' || !RETRY.reason.test(done.reason)) return done
      const ms = done.retryAfterMs ?? pauseMs
      const hasWaited = now() + ms < at && (await sleep(ms, true, { signal }).catch(() => false))
      if (!hasWaited) return done
      await request.beforeRetry?.()
      onExplain(`retry: ${done.reason}`)
    }
    return client(request, signal)
  }

  /** Makes one request, reports how it went, and counts the failures in a row. */
  async function send<T>(request: ModelRequest<T>, deadline: Deadline, breaker: typeof breakers.asked) {
    const began = now()
    const done = await withRetries(request, deadline)
    const { outcome } = done
    const detail = 'tokens' in done ? { tokens: done.tokens } : { reason: done.reason }
    onEvent({ outcome: 'model', code: outcome, ms: now() - began, ...detail })
    if ('tokens' in done) breaker.failures = 0
    else if (!BAD_REQUEST.test(done.reason)) Object.assign(breaker, { failures: breaker.failures + 1, at: now() })
    if (outcome !== 'answered') onExplain(`${outcome}: ${detail.reason ?? "the reply doesn't fit the schema"}`)
    return done
  }

  return async (asker, work) => {
    if (!isListed(config.workspaces, asker.workspace)) return work(undefined)
    const people = createPseudonyms(asker.person)
    const deletions = watchDeletions(store, asker)
    let isAdmitted = false
    const deadlines = new Map<string, Deadline>()
    let fallback: string | undefined
    let stopWorking: (() => void) | undefined

    function deadlineFor({ limits, signal, sharesTimeAs }: ModelRequest<unknown>): Deadline {
      const ms = limits?.timeoutMs ? Math.max(config.timeoutMs, limits.timeoutMs) : config.timeoutMs * ANSWER_TIMEOUTS
      if (sharesTimeAs === undefined) return deadlineIn(ms, signal)
      const deadline = deadlines.get(sharesTimeAs) ?? deadlineIn(ms, signal)
      deadlines.set(sharesTimeAs, deadline)
      return deadline
    }

    async function ask<T>(request: ModelRequest<T>): Promise<T | undefined> {
      if (!isAdmitted) waiting++
      isAdmitted = true
      fallback ??= await obstacleFor(asker)
      if (fallback) return undefined
      stopWorking ??= asker.showWorking?.()
      const turns = request.turns.map((turn) => people.hide(maskSecrets(withoutPrintedNames(turn, asker))))
      await deletions.add([...people.ids, ...(request.authors ?? [])])
      const done = await send({ ...request, turns }, deadlineFor(request), breakerOf(asker))
      await deletions.check()
      if (done.outcome === 'answered') return people.restore(done.value)
      fallback = done.outcome
      return undefined
    }

    const model: Model = {
      name: `${config.name} at ${new URL(config.url).host}`,
      mayWrite: config.mayWrite,
      keepsMessages: config.keepsMessages,
      metrics: config.metrics,
      contextTokens: config.contextTokens,
      answerMs: config.timeoutMs * ANSWER_TIMEOUTS,
      ask,
      failure: () => fallback,
      isAskerGone: () => deletions.isAskerGone,
      overrule(reason) {
        fallback ??= reason
      },
      explain: onExplain,
    }
    try {
      return await work(model)
    } finally {
      if (isAdmitted) waiting--
      stopWorking?.()
      await deletions.end()
      if (fallback) {
        onEvent({ outcome: 'fallback', code: fallback })
        onExplain(`built-in reader: ${fallback}`)
      }
    }
  }
}
