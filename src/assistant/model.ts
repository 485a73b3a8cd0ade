// Decides whether an input may use the language model (its workspace, the daily limit, load, recent failures), and makes its requests.

import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Asker } from '../core/asker.ts'
import { withoutPrintedNames } from '../core/people.ts'
import type { Model, ModelRequest, WithModel } from '../core/services/model.ts'
import { mention, replaceMentions } from '../lib/format/mentions.ts'
import { maskSecrets } from '../lib/format/secrets.ts'
import type { Event } from '../lib/log.ts'
import { Refusal } from '../lib/refusal.ts'
import { isListed } from '../lib/runtime/config.ts'
import { within } from '../lib/runtime/timeout.ts'
import { asUpkeep } from '../store/attempt.ts'
import { STORE_TIMEOUT_MS } from '../store/lazy-store.ts'
import type { Store } from '../store/store.ts'
import { type Completion, createClient } from './client.ts'
import { ANSWER_TIMEOUTS, type ModelConfig } from './config.ts'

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
/** This many inputs may wait for the model. That's half of what the bot works on at once, so commands always find room. */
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

/**
 * Returns a function that counts a request, and tells whether it's within the limit. Each request stores a claim before it counts the
 * day's claims, so replicas together can't pass the limit.
 */
function createDailyLimit(limit: number, store: ModelOptions['store']) {
  /** The day on which a workspace reached its limit. */
  const exhaustedDays = new Map<string, string>()
  return async ({ workspace, now: at, isUnasked, canWait }: Asker): Promise<boolean> => {
    const day = `model/${at.toString().slice(0, 10)}/`
    if (exhaustedDays.get(workspace) === day) return false
    const { claims } = await store()
    const prefix = isUnasked ? `${day}watch/` : day
    // Watching leaves half of the day's requests to questions, and reading the past leaves half of the rest to new messages.
    const share = Math.floor(limit / (canWait ? 4 : 2))
    if (isUnasked && (await claims.count(workspace, prefix)) >= share) return false
    await claims.claim(workspace, prefix + randomUUID(), at.epochMilliseconds)
    if ((await claims.count(workspace, day)) > limit) exhaustedDays.set(workspace, day)
    return exhaustedDays.get(workspace) !== day
  }
}

/** Hides people from the model as "@1" and "@2", and restores them in its reply. The asker is "@1". */
function createPseudonyms(asker: string) {
  const people = [asker]
  const withMentions = (text: string): string =>
    text.replace(/(?<!\w)@(\d+)\b(?!\.\d)/g, (whole, nth) => {
      const id = people[nth - 1]
      return id === undefined ? whole : mention(id)
    })
  return {
    ids: people,
    hide: (text: string): string => replaceMentions(text, (id) => `@${people.indexOf(id) + 1 || people.push(id)}`),
    restore: <T>(reply: T): T =>
      JSON.parse(JSON.stringify(reply), (_, value) => (typeof value === 'string' ? withMentions(value) : value)),
  }
}

/** PostgreSQL limits the length of a key. */
const IDS_A_CLAIM = 50

/**
 * Notices if somebody deletes their data while the model is working with it, which can take minutes. The people of a request get a claim
 * with their ids, which goes with their data on any replica.
 */
function watchDeletions(store: ModelOptions['store'], asker: Asker) {
  const { workspace, person, now } = asker
  const start = `asking/${randomUUID()}/`
  const watched = new Set<string>()
  const keys: string[] = []
  let isAskerGone = false

  /** Uses the stored claims, or gives undefined if the store fails. It then can't delete anything either, so the reply goes on. */
  const withClaims = <T>(use: (claims: Store['claims']) => Promise<T>): Promise<T | undefined> =>
    asUpkeep(() =>
      within(
        STORE_TIMEOUT_MS,
        store().then(({ claims }) => use(claims)),
      ),
    ).catch(() => undefined)

  async function claim(kind: 'asker' | 'others', people: readonly string[]): Promise<void> {
    const unwatched = [...new Set(people).difference(watched)]
    for (const id of unwatched) watched.add(id)
    while (unwatched.length > 0) {
      const key = `${start}${kind}/${unwatched.splice(0, IDS_A_CLAIM).join('/')}/`
      if (await withClaims((claims) => claims.claim(workspace, key, now.epochMilliseconds))) keys.push(key)
    }
  }

  return {
    /** Watches these people from now on, and the asker. */
    async add(people: readonly string[]): Promise<void> {
      await claim('asker', [person])
      await claim('others', people)
    },
    /** Throws a Refusal if one of them has deleted their data since. */
    async check(): Promise<void> {
      const claimed = keys.length
      const remaining = (await withClaims((claims) => claims.count(workspace, start))) ?? claimed
      if (remaining >= claimed) return
      isAskerGone = !(await withClaims((claims) => claims.count(workspace, `${start}asker/`)))
      const who = isAskerGone ? 'You deleted your data' : 'Somebody in this thread deleted their data'
      throw new Refusal(
        'not-now',
        `${who} while I was working on that, so I've dropped it. Send it again if you still want it.`,
      )
    },
    isAskerGone: (): boolean => isAskerGone,
    async end() {
      await Promise.all(keys.map((key) => withClaims((claims) => claims.release(workspace, key))))
    },
  }
}

/** Returns a function that runs one input's work with the model, or without it if the input's workspace isn't listed. */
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
      const completion = await client(request, signal)
      if (completion.outcome !== 'error' || !RETRY.reason.test(completion.reason)) return completion
      const waitMs = completion.retryAfterMs ?? pauseMs
      const hasWaited = now() + waitMs < at && (await sleep(waitMs, true, { signal }).catch(() => false))
      if (!hasWaited) return completion
      await request.beforeRetry?.()
      onExplain(`retry: ${completion.reason}`)
    }
    return client(request, signal)
  }

  /** Makes one request, reports how it went, and counts the failures in a row. */
  async function send<T>(request: ModelRequest<T>, deadline: Deadline, breaker: typeof breakers.asked) {
    const began = now()
    const completion = await withRetries(request, deadline)
    const { outcome } = completion
    const detail = 'tokens' in completion ? { tokens: completion.tokens } : { reason: completion.reason }
    onEvent({ outcome: 'model', code: outcome, ms: now() - began, ...detail })
    if ('tokens' in completion) breaker.failures = 0
    // A bad request says nothing about the server's health, so it doesn't count towards a pause.
    else if (!BAD_REQUEST.test(completion.reason))
      Object.assign(breaker, { failures: breaker.failures + 1, at: now() })
    if (outcome !== 'answered') onExplain(`${outcome}: ${detail.reason ?? "the reply doesn't fit the schema"}`)
    return completion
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
      return deadlines.getOrInsertComputed(sharesTimeAs, () => deadlineIn(ms, signal))
    }

    async function ask<T>(request: ModelRequest<T>): Promise<T | undefined> {
      // An input counts as waiting once, however many requests it makes.
      if (!isAdmitted) waiting++
      isAdmitted = true
      // After one obstacle or failure, this input makes no more requests.
      fallback ??= await obstacleFor(asker)
      if (fallback) return undefined
      stopWorking ??= asker.showWorking?.()
      const turns = request.turns.map((turn) => people.hide(maskSecrets(withoutPrintedNames(turn, asker))))
      await deletions.add([...people.ids, ...(request.authors ?? [])])
      const completion = await send({ ...request, turns }, deadlineFor(request), breakerOf(asker))
      await deletions.check()
      if (completion.outcome === 'answered') return people.restore(completion.value)
      fallback = completion.outcome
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
      isAskerGone: deletions.isAskerGone,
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
