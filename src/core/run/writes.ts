// Makes sure that a reply tells the truth about its write: it was stored, it wasn't, or we'll say which as soon as we know.

import { LRUCache } from 'lru-cache'
import { Refusal } from '../../lib/refusal.ts'
import { TimeoutError } from '../../lib/runtime/timeout.ts'
import { Attempt, SETTLE_MS } from '../../store/attempt.ts'
import { isStoreDown } from '../../store/errors.ts'
import { askToConfirm } from '../ask-first.ts'
import type { Asker } from '../asker.ts'
import type { Call } from '../call.ts'
import { nameOf } from '../people.ts'
import { person, type Reply, text } from '../reply.ts'

/** Whoever sends the same change again after waiting this long for its reply is retrying it. */
const RETRY_AFTER_MS = 2500

/**
 * The changes that have no clear reply yet, keyed by asker and call. An entry is `stored` if the change was stored but
 * its asker may not have heard so.
 */
const unanswered = new LRUCache<string, { readonly since: number } | 'stored'>({ max: 5000, ttl: 2 * SETTLE_MS })

const STILL_SAVING = "I'm still saving that, because my database is slow. You don't need to send it again."
const UNKNOWN =
  "My database stopped answering while I was saving that, so I can't tell yet if it's stored. Don't send it again. I'll say here how it ended, and if I haven't in ten minutes, check for yourself."
const PARTLY_STORED =
  'My database failed while I was saving that. Some of it may be stored, so check before you send it again.'

const uncertainWriteRefusal = (message: string): Refusal => new Refusal('unsettled', message)

/** Throws a Refusal if this is a retry of a change that is on its way, or that was stored without a reply that said so. */
function refuseRetry(key: string, call: Call): void {
  const earlier = unanswered.get(key)
  if (earlier === 'stored') {
    unanswered.delete(key)
    throw askToConfirm(
      'My database was failing when you last sent that, but I stored some or all of it. Should I do it again?',
      call,
    )
  }
  if (earlier && performance.now() - earlier.since > RETRY_AFTER_MS) throw uncertainWriteRefusal(STILL_SAVING)
}

/**
 * Builds the notice on how a slow write ended. Everybody in the channel may read the notice, so it doesn't say what the
 * change was.
 */
async function lateNotice(asker: Asker, isDone: boolean, attempt: Attempt): Promise<Reply> {
  const ending = isDone
    ? "is stored now. You don't need to send it again."
    : attempt.commits === 0
      ? "wasn't stored. Please send it again."
      : 'may be stored in part. Check before you send it again.'
  const notice = text(person(await nameOf(asker)), `, the change that my database held up ${ending}`)
  return { blocks: [notice], answer: { type: 'refusal' } }
}

interface Write {
  readonly call: Call
  readonly asker: Asker
  /**
   * Whether the call's subcommand declares that it changes what others see. Other calls may still write, such as a quiz
   * answer.
   */
  readonly isChange: boolean
  run(): Promise<Reply>
  /** Waits for the reply, and rejects with a TimeoutError once the asker has waited long enough. */
  wait(answered: Promise<Reply>, attempt: Attempt): Promise<Reply>
  /** Posts in the asker's channel. */
  tell(reply: Reply): void
}

/**
 * Runs a call, and tells the asker if it's unclear whether its write was stored. If this function throws a TimeoutError
 * or an error of the store, nothing is stored or will be.
 */
export async function runTrackedWrite({ call, asker, isChange, run, wait, tell }: Write): Promise<Reply> {
  const key = isChange ? JSON.stringify([asker.workspace, asker.place, asker.person, call]) : undefined
  const pending = { since: performance.now() }
  if (key) refuseRetry(key, call)
  if (key && !unanswered.has(key)) unanswered.set(key, pending)
  const attempt = new Attempt(isChange)
  let hasEnded = false
  const answered = attempt.run(run).finally(() => {
    hasEnded = true
  })
  const settle = (isStored: boolean): void => {
    if (key && isStored) unanswered.set(key, 'stored')
    else if (key && unanswered.get(key) === pending) unanswered.delete(key)
  }
  try {
    const reply = await wait(answered, attempt)
    settle(false)
    return reply
  } catch (error) {
    const isFault = error instanceof TimeoutError || isStoreDown(error)
    if (!isFault || attempt.cancel()) {
      settle(false)
      throw error
    }
    if (hasEnded) {
      settle(true)
      throw uncertainWriteRefusal(PARTLY_STORED)
    }
    const report = async (isDone: boolean): Promise<void> => {
      settle(attempt.commits > 0)
      tell(await lateNotice(asker, isDone, attempt))
    }
    answered
      .then(
        () => true,
        () => false,
      )
      .then(report)
      .catch(() => {})
    throw uncertainWriteRefusal(UNKNOWN)
  }
}
