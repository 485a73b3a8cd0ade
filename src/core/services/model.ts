// The language model as features use it. src/assistant/ implements it.

import type { z } from 'zod'
import type { Asker } from '../asker.ts'

export interface ModelRequest<T> {
  /** Takes the place of the system prompt that says how to translate. */
  readonly system?: string
  /** The task, in fixed words. They follow the part that all requests share, which providers cache. Missing for a message to translate. */
  readonly instructions?: string
  /** The chat's messages, alternating between ours and the model's, ours first. Mentions in them are sent as "@1" and "@2". */
  readonly turns: readonly string[]
  /** Providers want an object at the root, every field required, and no unions or bounds. */
  readonly schema: z.ZodType<T>
  /** It gets this timeout, or NINES_MODEL_TIMEOUT if that's longer. Without one, it has as long as an answer. */
  readonly limits?: { readonly timeoutMs?: number | undefined; readonly outputTokens: number }
  /** An input's requests that have the same name here share one timeout, which starts with the first. */
  readonly sharesTimeAs?: string
  /** Whose words it holds, besides the asker and those it mentions. Its reply is dropped if one deletes their data meanwhile. */
  readonly authors?: readonly string[]
  /** Takes the place of its timeout, for requests that share their time. */
  readonly signal?: AbortSignal
  /** Runs before a busy server gets the request again. If it rejects, nothing is sent and the request rejects too. */
  readonly beforeRetry?: () => Promise<void>
}

/** What the writer may read of Prometheus: only totals, the series of an SLO's service, or any. */
export type MetricsAccess = '0' | 'slo' | 'all'

/** The model for one input, or for one reading of a watch. */
export interface Model {
  /** Its name and its host, to tell people. */
  readonly name: string
  /** Whether the operator lets people see its own words: answers and drafts. */
  readonly mayWrite: boolean
  /** Whether the messages to Nines are kept for it. */
  readonly keepsMessages: boolean
  readonly metrics: MetricsAccess
  readonly contextTokens: number
  /** How long an answer may take. */
  readonly answerMs: number
  /**
   * Sends a request within the workspace's limits, with people's ids and names hidden and secrets masked, and logs its use. Resolves to undefined
   * if the model may not be used now, or if this or an earlier request of the input has failed. Throws a Refusal if somebody in the
   * request has deleted their data meanwhile.
   */
  ask<T>(request: ModelRequest<T>): Promise<T | undefined>
  /** Why the input goes without the model, as the log words it. Undefined while all is well. */
  failure(): string | undefined
  /** Gives up on the model for this input. */
  overrule(reason: string): void
  /** The asker has deleted their data during a request, so nothing of this input may be kept. */
  isAskerGone(): boolean
  /** Notes a step for `ask --explain`. */
  explain(line: string): void
}

/** Runs the work for one input, with the model if its workspace may use it. */
export type WithModel = <T>(asker: Asker, work: (model: Model | undefined) => Promise<T>) => Promise<T>

export const WITHOUT_MODEL: WithModel = (_asker, work) => work(undefined)
