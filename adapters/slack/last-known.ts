// Remembers Slack's answers, so that the last one stands if a call fails or is slow. Without one, the failure is passed on.

import { LRUCache } from 'lru-cache'
import { within } from '../../src/lib/runtime/timeout.ts'
import { isHidden } from './errors.ts'

/** How long an answer waits for a call that it can do without. */
export const PATIENCE_MS = 800

interface Wishes {
  /** An answer that is younger than this needs no call. */
  readonly freshMs: number
  /** How long to wait if there's no earlier answer. */
  readonly waitsMs: number
}

export interface Known<T> {
  readonly value: T
  /** When Slack was asked, by `performance.now`. */
  readonly at: number
}

interface Request<T> {
  readonly began: number
  readonly answer: Promise<T>
}

/** Waits until `ms` after a request began, so that one slow call doesn't hold up each step of a reply in turn. */
export const waitFor = <T>({ began, answer }: Request<T>, ms: number): Promise<T> =>
  within(Math.max(0, Math.ceil(began + ms - performance.now())), answer)

/** @param keptMs an answer that is older no longer stands */
export function createLastKnown<T>(keptMs: number) {
  const known = new LRUCache<string, Known<T>>({ max: 5000, ttl: keptMs })
  const running = new Map<string, Request<T>>()

  function start(key: string, ask: () => Promise<T>): Request<T> {
    const request = { began: performance.now(), answer: ask() }
    running.set(key, request)
    const isLatest = (): boolean => running.get(key) === request && running.delete(key)
    // An answer that has been overtaken isn't kept, but an even older one mustn't stand in its place.
    const dropOlder = (): boolean => (known.get(key)?.at ?? 0) < request.began && known.delete(key)
    request.answer.then(
      (value) => (isLatest() ? known.set(key, { value, at: request.began }) : dropOlder()),
      // That the bot can't see a channel any more is an answer too.
      (error: unknown) => isLatest() && isHidden(error) && known.delete(key),
    )
    return request
  }

  function peek(key: string, freshMs = keptMs): Known<T> | undefined {
    const last = known.get(key)
    return last && performance.now() - last.at < freshMs ? last : undefined
  }

  return {
    peek,
    /** Asks in any case, and rejects if that fails. Others may use its answer. */
    refresh: (key: string, ask: () => Promise<T>): Promise<T> => start(key, ask).answer,

    async get(key: string, ask: () => Promise<T>, { freshMs, waitsMs }: Wishes): Promise<T> {
      const fresh = peek(key, freshMs)
      if (fresh) return fresh.value
      try {
        return await waitFor(running.get(key) ?? start(key, ask), known.has(key) ? PATIENCE_MS : waitsMs)
      } catch (error) {
        const last = peek(key)
        if (!last) throw error
        return last.value
      }
    },

    /** Also ignores the answers to calls that are under way. */
    forget(isOutdated: (key: string) => boolean): void {
      for (const key of [...known.keys(), ...running.keys()].filter(isOutdated)) {
        known.delete(key)
        running.delete(key)
      }
    },
  }
}
