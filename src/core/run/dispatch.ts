// Runs a call within a time limit, and pins the values that depend on the time or the asker, such as "yesterday" and "me".

import { Refusal } from '../../lib/refusal.ts'
import { TimeoutError, within } from '../../lib/runtime/timeout.ts'
import type { Attempt } from '../../store/attempt.ts'
import type { Call } from '../call.ts'
import { findSubcommand, optionsFor, type Subcommand } from '../command.ts'
import type { Context } from '../context.ts'
import type { Candidate } from '../grammar/candidate.ts'
import type { Reply } from '../reply.ts'
import { pinRaw, readArgs } from '../subcommand.ts'
import { cleanCall } from './calls.ts'
import { runTrackedWrite } from './writes.ts'

/** Platforms hang up after three seconds. A call times out before that, so that there's still time to say so. */
const PATIENCE_MS = 2500

/** A call that writes, asks Prometheus or reads a long record is acknowledged first and answered later. `atOnce` keeps these from crowding out the other calls. */
export const SLOW = { moreMs: 27_000, atOnce: 100 }
let slowCalls = 0

/** For each write that waits for a slow database, the function that ends its wait. */
const waitingWrites = new Set<(error: Error) => void>()

/** Called before the process stops, so that everybody still hears whether their change was stored. */
export function stopWaitingForWrites(): void {
  for (const reject of waitingWrites) reject(new TimeoutError('the process is stopping'))
}

const tooManyWaiting = (what: string): Refusal =>
  new Refusal('no-data', `Too many questions are waiting for ${what}. Ask again in a minute.`, '/slo')

/** Posts in the asker's channel without waiting for the post to go out. */
type Post = (reply: Reply) => void

/** Runs a call within its time limit. A call that is writing or waiting for Prometheus gets more time. */
export function runWithTimeout(
  subcommand: Pick<Subcommand, 'call' | 'changes' | 'takesLong'>,
  call: Call,
  context: Context,
  tell: Post,
  patienceMs = PATIENCE_MS,
): Promise<Reply> {
  const { prometheus, asker } = context
  let usesPrometheus = false
  const watched: Context['prometheus'] =
    prometheus &&
    ((workspace) => {
      usesPrometheus = true
      return prometheus(workspace)
    })
  /** Waits for the reply, and extends the limit once if the call turns out to be writing or querying Prometheus. */
  async function wait(answered: Promise<Reply>, attempt: Attempt): Promise<Reply> {
    try {
      return await within(patienceMs, answered)
    } catch (error) {
      // A change may still go through, so its asker has to hear how it ends.
      const isWriting = attempt.isChange || attempt.commits > 0
      if (!(error instanceof TimeoutError) || !(usesPrometheus || isWriting || subcommand.takesLong)) throw error
      if (slowCalls >= SLOW.atOnce && !isWriting) throw tooManyWaiting(usesPrometheus ? 'Prometheus' : 'my database')
      const stopped = Promise.withResolvers<never>()
      if (isWriting) waitingWrites.add(stopped.reject)
      slowCalls++
      return within(SLOW.moreMs, Promise.race([answered, stopped.promise])).finally(() => {
        slowCalls--
        waitingWrites.delete(stopped.reject)
      })
    }
  }
  const run = (): Promise<Reply> => subcommand.call(call.raw, { ...context, prometheus: watched })
  return runTrackedWrite({ call, asker, isChange: subcommand.changes === true, run, wait, tell })
}

/**
 * Runs a call and returns its reply. Throws a Refusal, or a TimeoutError if a lookup takes too long.
 * @param tell says how a write ended, if that wasn't known in time for its reply
 */
export async function dispatch(
  call: Call,
  context: Context,
  tell: Post = () => {},
  patienceMs = PATIENCE_MS,
): Promise<Reply> {
  const subcommand = findSubcommand(context.commands, call)
  if (!subcommand)
    throw new Refusal('unknown-command', "I don't have that command any more. Ask again in your own words.")
  if (subcommand.timeless) return subcommand.call(call.raw, context)
  await context.messageReader?.readBefore(call, context)
  return subcommand.asksModel && context.model
    ? subcommand.call(call.raw, context)
    : runWithTimeout(subcommand, call, context, tell, patienceMs)
}

/**
 * Pins a call's values, so that "yesterday" and "me" mean the same later, or returns the Refusal that says why they
 * can't be read. A write is checked before anybody is asked to confirm it. A call that waits for any other answer stays
 * as it is.
 */
export async function pinCall({ call, ask }: Candidate, context: Context): Promise<Call | Refusal> {
  if (ask && ask.code !== 'confirm') return call
  const [subcommand, cleaned] = [findSubcommand(context.commands, call), cleanCall(call)]
  if (!subcommand) return cleaned
  try {
    const options = optionsFor(subcommand, cleaned.raw)
    const raw = await pinRaw(options, cleaned.raw, context, subcommand.example)
    if (ask) readArgs(options, raw, context, subcommand.example)
    return { ...call, raw }
  } catch (error) {
    if (error instanceof Refusal) return error
    throw error
  }
}
