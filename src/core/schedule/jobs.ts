// Runs work that's due by the clock: the quiz, weekly posts, reminders, cards and watching. src/cli/jobs.ts lists it all.
//
// Every replica runs every job every few seconds. So a job looks up what's due, claims each item in the store, and only then sends it.
// Whatever fails is logged, and is still due at the next tick:
//
//   async function sendNotices({ store, poster, log }: Sender): Promise<void> {
//     await attemptEach(await findDueNotices(store), claimAndPost, { log, failure: "a channel's notice failed" })
//   }

import pLimit from 'p-limit'
import type { LogProblem } from '../../lib/log.ts'
import type { Store } from '../../store/store.ts'
import { encodePress } from '../buttons.ts'
import type { Call } from '../call.ts'
import type { Context } from '../context.ts'
import type { Poster } from '../platform/adapter.ts'
import type { Button } from '../reply.ts'

export type Job = (now: Temporal.Instant) => Promise<void>

/** What a job works with. */
export interface Sender extends Pick<Context, 'prometheus'> {
  readonly store: Store
  readonly poster: Poster
  readonly log: LogProblem
}

/** A recurring post is paused once the platform has refused it this many times in a row. */
export const MAX_REFUSALS = 3

/** Joins jobs into one that runs them one after the other. */
export function chainJobs(jobs: readonly Job[]): Job {
  return async (now) => {
    for (const job of jobs) await job(now)
  }
}

/** Makes a handler for `catch`, which logs a line such as "loading the watches failed, will retry". */
export function logRetry(log: LogProblem, work: string, level: 'warn' | 'error' = 'error'): (error: unknown) => void {
  return (error) => log(level, `${work} failed, will retry`, error)
}

/** Does the work for each item, by default one at a time. If one fails, `failure` is logged and the others go on. */
export async function attemptEach<T>(
  items: readonly T[],
  work: (item: T) => Promise<unknown>,
  { log, failure, atOnce = 1 }: { readonly log: LogProblem; readonly failure: string; readonly atOnce?: number },
): Promise<void> {
  await pLimit(atOnce).map(items, (item) => work(item).catch((error: unknown) => log('error', failure, error)))
}

/** Makes a button for a post that nobody asked for. Undefined if the call doesn't fit the token, since nothing is stored for it. */
export function postButton(label: string, call: Call): Button | undefined {
  const token = encodePress({ act: 'call', call })
  return token ? { label, token } : undefined
}
