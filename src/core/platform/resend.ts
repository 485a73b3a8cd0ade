// Sends a message until the platform takes it: again after the wait that it asks for, or in a plainer form if it refuses the first.
//
// This is for answers, which people wait for. The quiz retries its daily posts itself, because it knows when one is too late.

import { setTimeout as pause } from 'node:timers/promises'
import type { Failure } from './adapter.ts'

/** After this long nobody is waiting for the answer any more. */
const PATIENCE_SECONDS = 300
const LEAST_PAUSE_SECONDS = 1
/** The pauses after failures that leave open whether the message went out. A duplicate is better than no answer, but the tries are few. */
const BACKOFF_SECONDS = [0.25, 0.5, 1]
/** A request that fails this late has timed out. A slow platform often posts it anyway, so it gets only one more try. */
const SLOW_MS = 5000

interface Platform<Message, Payload> {
  /** Returns the message as it should look, followed by plainer fallbacks. The last fallback is only text. */
  withFallbacks(message: Message): readonly [Message, ...Message[]]
  toPayload(message: Message): Payload | Promise<Payload>
  /** Says whether a failed request was refused, can be tried later, or may have gone through. */
  failureOf(error: unknown): Failure
}

/** Returns a function that says how many seconds to wait after each failure of one request, or undefined to give up. */
function createBackoff(patience: number): (failure: Failure, tookMs: number) => number | undefined {
  let waited = 0
  let unknownFailures = 0
  return (failure, tookMs) => {
    const isSlowRetry = failure.outcome === 'unknown' && unknownFailures > 0 && tookMs > SLOW_MS
    if (failure.outcome === 'refused' || isSlowRetry) return undefined
    const seconds =
      failure.outcome === 'later'
        ? Math.max(LEAST_PAUSE_SECONDS, failure.seconds)
        : BACKOFF_SECONDS[unknownFailures++]
    if (seconds === undefined || waited + seconds > patience) return undefined
    waited += seconds
    return seconds
  }
}

/** Sends answers to one platform. `patience` is how many seconds may be waited in all: with 0, a message goes out now or not at all. */
export function createSender<Message, Payload>({ withFallbacks, toPayload, failureOf }: Platform<Message, Payload>) {
  /**
   * Retries a request until the platform accepts it, or else throws the last error. `simplify` switches to a plainer
   * form of the message, and returns whether there was one.
   */
  async function retried<Result>(
    call: () => Promise<Result>,
    patience = PATIENCE_SECONDS,
    simplify = () => false,
  ): Promise<Result> {
    const nextPause = createBackoff(patience)
    for (;;) {
      const began = performance.now()
      try {
        return await call()
      } catch (error) {
        const failure = failureOf(error)
        if (failure.outcome === 'refused' && failure.form && simplify()) continue
        const seconds = nextPause(failure, performance.now() - began)
        if (seconds === undefined) throw error
        await pause(seconds * 1000)
      }
    }
  }

  /** Sends the messages of a reply in order, each until it's taken, and resolves to what `sendOne` returned for each. */
  async function send<Sent>(
    messages: readonly Message[],
    sendOne: (payload: Payload, index: number) => Promise<Sent>,
    patience?: number,
  ): Promise<readonly Sent[]> {
    const sent: Sent[] = []
    for (const [index, message] of messages.entries()) {
      const versions = withFallbacks(message)
      let at = 0
      const call = async (): Promise<Sent> => sendOne(await toPayload(versions[at] ?? message), index)
      sent.push(await retried(call, patience, () => ++at < versions.length))
    }
    return sent
  }

  return { send, retried }
}

/** When to try again if the platform doesn't say. */
export const TRY_LATER: Failure = { outcome: 'later', seconds: 10 }
const CONNECTION_ERRORS = new Set([
  'ECONNREFUSED',
  'ENOTFOUND',
  'EAI_AGAIN',
  'EHOSTUNREACH',
  'UND_ERR_CONNECT_TIMEOUT',
])

/** Whether no connection could be made, so that the platform never saw the request. */
export function isConnectionError(error: unknown): boolean {
  const { code } = ((error as Error | undefined)?.cause ?? error ?? {}) as NodeJS.ErrnoException
  return CONNECTION_ERRORS.has(String(code))
}

/** Wraps a request function so that it calls `onLimited` at each 429, "Too Many Requests". */
export const reportingRateLimits =
  <Args extends unknown[], Result extends { readonly status: number }>(
    request: (...args: Args) => Promise<Result>,
    onLimited?: () => void,
  ) =>
  async (...args: Args): Promise<Result> => {
    const response = await request(...args)
    if (response.status === 429) onLimited?.()
    return response
  }
