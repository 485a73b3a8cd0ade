// Runs a call within a time limit, and makes sure that its reply tells the truth about a write: it was stored, it wasn't, or we'll say
// which as soon as we know.

import { LRUCache } from 'lru-cache'
import { clean } from '../../lib/format/text.ts'
import { Refusal } from '../../lib/refusal.ts'
import { TimeoutError, within } from '../../lib/runtime/timeout.ts'
import { Attempt, SETTLE_MS } from '../../store/attempt.ts'
import { isStoreDown } from '../../store/errors.ts'
import { askToConfirm } from '../ask-first.ts'
import type { Asker } from '../asker.ts'
import type { Call } from '../call.ts'
import { findSubcommand, optionsFor, type Subcommand } from '../command.ts'
import type { Context } from '../context.ts'
import { nameOf } from '../people.ts'
import { person, type Reply, text } from '../reply.ts'
import { pinRaw } from '../subcommand.ts'

/** Platforms hang up after three seconds. A call times out before that, so that there's still time to say so. */
const PATIENCE_MS = 2500

/** Posts in the asker's channel without waiting for the post to go out. */
type Post = (reply: Reply) => void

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
  if (subcommand.asksModel && context.model) return subcommand.call(call.raw, { ...context, digest: call.digest })
  return runWithTimeout(subcommand, call, context, tell, patienceMs)
}

/** Cleans and trims a call's values, and drops the blank ones. */
export function cleanCall(call: Call): Call {
  const raw = Object.entries(call.raw).map(([name, value]) => [clean(name).trim(), clean(value).trim()] as const)
  return { ...call, raw: Object.fromEntries(raw.filter(([, value]) => value !== '')) }
}

/** Pins a call's values, so that "yesterday" and "me" mean the same later. Throws a Refusal if one of them can't be read. */
export async function pinCall(call: Call, context: Context): Promise<Call> {
  const cleaned = cleanCall(call)
  const subcommand = findSubcommand(context.commands, call)
  if (!subcommand) return cleaned
  const options = optionsFor(subcommand, cleaned.raw)
  return { ...call, raw: await pinRaw(options, cleaned.raw, context, subcommand.example) }
}

type Runnable = Pick<Subcommand, 'call' | 'changes' | 'checksShown' | 'takesLong'>

const STILL_SAVING = "I'm still saving that, because my database is slow. You don't need to send it again."
const UNKNOWN =
  "My database stopped answering while I was saving that, so I can't tell yet if it's stored. Don't send it again. I'll say here how it ended, and if I haven't in ten minutes, check for yourself."
const PARTLY_STORED =
  'My database failed while I was saving that. Some of it may be stored, so check before you send it again.'

/**
 * Runs a call within its time limit, and tells the asker if it's unclear whether its write was stored. If this function throws a
 * TimeoutError or an error of the store, nothing is stored or will be.
 */
export async function runWithTimeout(
  subcommand: Runnable,
  call: Call,
  context: Context,
  tell: Post,
  patienceMs = PATIENCE_MS,
): Promise<Reply> {
  const { asker } = context
  // Only a change to what others see is tracked. Other calls may still write, such as a quiz answer.
  const settle = subcommand.changes ? trackChange(subcommand, call, asker) : () => {}
  const running = startCall(subcommand, call, context)
  const { attempt } = running
  try {
    const reply = await waitForReply(running, subcommand, patienceMs)
    settle({ isStoredSilently: false })
    return reply
  } catch (error) {
    const isFault = error instanceof TimeoutError || isStoreDown(error)
    const isOutcomeClear = !isFault || attempt.cancel()
    if (isOutcomeClear) {
      settle({ isStoredSilently: false })
      throw error
    }
    if (running.hasEnded()) {
      settle({ isStoredSilently: true })
      throw new Refusal('unsettled', PARTLY_STORED)
    }
    reportEnding(running, asker, settle, tell).catch(() => {})
    throw new Refusal('unsettled', UNKNOWN)
  }
}

interface RunningCall {
  readonly reply: Promise<Reply>
  /** Counts the call's commits, and can keep it from making any. */
  readonly attempt: Attempt
  usesPrometheus(): boolean
  hasEnded(): boolean
}

/** Starts a call, and watches what it does. */
function startCall(subcommand: Runnable, call: Call, context: Context): RunningCall {
  let usesPrometheus = false
  let hasEnded = false
  const { prometheus } = context
  const watched: Context['prometheus'] =
    prometheus &&
    ((workspace) => {
      usesPrometheus = true
      return prometheus(workspace)
    })
  const attempt = new Attempt(subcommand.changes === true)
  const reply = attempt
    .run(() => subcommand.call(call.raw, { ...context, prometheus: watched, digest: call.digest }))
    .finally(() => {
      hasEnded = true
    })
  return { reply, attempt, usesPrometheus: () => usesPrometheus, hasEnded: () => hasEnded }
}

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

/** Waits for the reply, and extends the limit once if the call turns out to be writing, querying Prometheus or reading a long record. */
async function waitForReply(running: RunningCall, { takesLong }: Runnable, patienceMs: number): Promise<Reply> {
  try {
    return await within(patienceMs, running.reply)
  } catch (error) {
    if (!(error instanceof TimeoutError)) throw error
    // A change may still go through, so its asker has to hear how it ends.
    const isWriting = running.attempt.isChange || running.attempt.commits > 0
    if (isWriting) return waitLonger(running.reply, { isWriting })
    if (!running.usesPrometheus() && !takesLong) throw error
    if (slowCalls >= SLOW.atOnce) throw tooManyWaiting(running.usesPrometheus() ? 'Prometheus' : 'my database')
    return waitLonger(running.reply, { isWriting })
  }
}

/** Waits for a slow call's reply once more, and counts it among the slow calls meanwhile. A shutdown ends a write's wait. */
function waitLonger(reply: Promise<Reply>, { isWriting }: { isWriting: boolean }): Promise<Reply> {
  const stopped = Promise.withResolvers<never>()
  if (isWriting) waitingWrites.add(stopped.reject)
  slowCalls++
  return within(SLOW.moreMs, Promise.race([reply, stopped.promise])).finally(() => {
    slowCalls--
    waitingWrites.delete(stopped.reject)
  })
}

/** Whoever sends the same change again after waiting this long for its reply is retrying it. */
const RETRY_AFTER_MS = 2500

/**
 * The changes that have no clear reply yet, keyed by asker and call. An entry is `stored` if the change was stored but
 * its asker may not have heard so.
 */
const unanswered = new LRUCache<string, { readonly since: number } | 'stored'>({ max: 5000, ttl: 2 * SETTLE_MS })

/** Notes that a change has ended. With `isStoredSilently`, it was stored without a reply that said so. */
type Settle = (ending: { isStoredSilently: boolean }) => void

/**
 * Notes that a change is on its way, and returns the function to call when it has ended. Throws a Refusal if the asker has sent the same
 * before, and that's still running, or was stored without a reply that said so.
 */
function trackChange({ checksShown }: Runnable, call: Call, asker: Asker): Settle {
  // Where a subcommand checks the digest itself, only that tells its question from the Yes.
  const digest = checksShown ? call.digest : undefined
  const key = JSON.stringify([asker.workspace, asker.place, asker.person, call.command, call.form, call.raw, digest])
  const earlier = unanswered.get(key)
  if (earlier === 'stored') {
    unanswered.delete(key)
    throw askToConfirm(
      'My database was failing when you last sent that, but I stored some or all of it. Should I do it again?',
      call,
    )
  }
  const pending = { since: performance.now() }
  if (earlier && pending.since - earlier.since > RETRY_AFTER_MS) throw new Refusal('unsettled', STILL_SAVING)
  if (!earlier) unanswered.set(key, pending)

  return ({ isStoredSilently }) => {
    if (isStoredSilently) unanswered.set(key, 'stored')
    else if (unanswered.get(key) === pending) unanswered.delete(key)
  }
}

/** Waits for a slow write, and posts how it ended. Everybody in the channel may read that, so it doesn't say what the change was. */
async function reportEnding(
  { reply, attempt }: RunningCall,
  asker: Asker,
  settle: Settle,
  tell: Post,
): Promise<void> {
  const [{ status }] = await Promise.allSettled([reply])
  settle({ isStoredSilently: attempt.commits > 0 })
  const ending = endingText(status === 'fulfilled', attempt)
  const notice = text(person(await nameOf(asker)), `, the change that my database held up ${ending}`)
  tell({ blocks: [notice], answer: { type: 'refusal' } })
}

function endingText(isDone: boolean, { commits }: Attempt): string {
  if (isDone) return "is stored now. You don't need to send it again."
  if (commits === 0) return "wasn't stored. Please send it again."
  return 'may be stored in part. Check before you send it again.'
}
