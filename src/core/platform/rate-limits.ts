// Rate limits per person and workspace, and a concurrency limit. Whoever hits one is told privately.

import { setImmediate as nextTurn } from 'node:timers/promises'
import { plural } from '../../lib/format/numbers.ts'
import type { Event } from '../../lib/log.ts'
import { createBuckets, type Rate } from '../../lib/runtime/throttles.ts'
import type { Bot, Outcome } from '../bot.ts'
import { text } from '../reply.ts'

/** People who read and click never reach these limits, but a script in a loop does. */
export const LIMITS = {
  /** A person may make `burst` calls at once, and then `perMinute`. A press counts as a call. */
  person: { burst: 20, perMinute: 30 },
  /** A whole channel answers the question of the day within seconds, so a workspace has a minute's worth at once. */
  workspace: { burst: 600, perMinute: 600 },
  /**
   * How many calls run at once, and how many more may wait. Platforms allow three seconds to acknowledge, so a call is turned away
   * after half of that, while there's still time to say so.
   */
  work: { atOnce: 200, waiting: 1000, waitMs: 1500 },
} as const

export interface Limits {
  readonly person: Rate
  readonly workspace: Rate
  readonly work: { readonly atOnce: number; readonly waiting: number; readonly waitMs: number }
}

/**
 * The most characters that the files of all running and waiting calls may have together. A table takes over ten times
 * its size in memory.
 */
const MOST_UPLOADED = 8_000_000

/** More calls than this in one turn of the event loop are a backlog. */
const MOST_IN_TURN = 10

/**
 * Gives each call of a backlog a turn of its own to wait for, in order. Other calls get undefined.
 *
 * Node accepts one new connection per turn. If a turn took on every call that has arrived, a busy process would leave new
 * connections waiting for seconds, while it answers later requests on open ones.
 */
function createTurns(): () => Promise<void> | undefined {
  let begun = 0
  let waiting = 0
  let last: Promise<void> = Promise.resolve()
  return () => {
    if (waiting === 0 && begun < MOST_IN_TURN) {
      if (begun++ === 0)
        setImmediate(() => {
          begun = 0
        })
      return undefined
    }
    waiting++
    last = last.then(async () => {
      await nextTurn()
      waiting--
    })
    return last
  }
}

/** Limits how much work runs at once, how much waits, and for how long. */
export function createQueue({ atOnce, waiting, waitMs }: Limits['work']) {
  let running = 0
  const queue = new Set<(hasRoom: boolean) => void>()

  const turnToWaitFor = createTurns()

  /** Runs work in a slot that is already taken, and then hands that slot to the next in the queue, or frees it. */
  async function runInSlot<T>(work: () => Promise<T>): Promise<T> {
    const turn = turnToWaitFor()
    try {
      if (turn) await turn
      return await work()
    } finally {
      const [next] = queue
      // The first in the queue takes this slot directly, so that a later call can't get in between.
      if (next) next(true)
      else running--
    }
  }

  /** Resolves to true once there's room, or to false if that takes too long. */
  const waitForSlot = (): Promise<boolean> =>
    new Promise((resolve) => {
      const leave = (hasRoom: boolean): void => {
        clearTimeout(timer)
        queue.delete(leave)
        resolve(hasRoom)
      }
      const timer = setTimeout(leave, waitMs, false)
      queue.add(leave)
    })

  return {
    /**
     * Runs the work when there's room. Resolves to undefined if there was none in time, and then the work never starts.
     * `isLight` is only called if there's no room. Light work needs nothing that the others wait for, so it skips the queue.
     */
    run<T>(work: () => Promise<T>, isLight: () => boolean): Promise<T | undefined> {
      if (running < atOnce) {
        running++
        return runInSlot(work)
      }
      if (isLight()) return work()
      if (queue.size >= waiting) return Promise.resolve(undefined)
      return waitForSlot().then((hasRoom) => (hasRoom ? runInSlot(work) : undefined))
    },
  }
}

interface RateLimitOptions {
  readonly onEvent: (event: Event) => void
  readonly limits?: Limits
  /** A monotonic clock in milliseconds. */
  readonly now?: () => number
}

const tryAgainIn = (seconds: number): string => `Try again in ${plural(seconds, 'second')}.`

/** Wraps a bot in the limits. Completions aren't counted, because they come with every keystroke. */
export function withRateLimits<B extends Bot>(
  bot: B,
  { onEvent, limits = LIMITS, now = () => performance.now() }: RateLimitOptions,
): B {
  const people = createBuckets(limits.person, now)
  const workspaces = createBuckets(limits.workspace, now)
  const gate = createQueue(limits.work)
  let uploaded = 0

  /** Logs that a limit was hit, and builds the private refusal that says so. */
  function turnedAway(limit: NonNullable<Event['limit']>, code: string, message: string): Outcome {
    onEvent({ outcome: 'refusal', code, limit, ms: 0 })
    const answer = { type: 'refusal', code, message, example: bot.typed('/nines help') } as const
    return { to: 'asker', act: 'post', reply: { private: true, blocks: [text(message)], answer } }
  }

  return {
    ...bot,

    async answer(input, asker) {
      const personWait = people.take(`${asker.workspace} ${asker.person}`)
      if (personWait > 0)
        return turnedAway('person', 'too-many', `Too many questions at once. ${tryAgainIn(personWait)}`)
      const wait = workspaces.take(asker.workspace)
      if (wait > 0)
        return turnedAway(
          'workspace',
          'too-many',
          `Your workspace is asking too many questions at once. ${tryAgainIn(wait)}`,
        )
      const size = (input.files ?? []).reduce((sum, file) => sum + ('text' in file ? file.text.length : 0), 0)
      if (size > 0 && uploaded > 0 && uploaded + size > MOST_UPLOADED)
        return turnedAway('load', 'busy', "I'm reading too many large files at once. Send yours again in a moment.")
      uploaded += size
      const work = () => bot.answer(input, asker)
      const isLight = () => bot.fromMemory(input)
      const outcome = await gate.run(work, isLight).finally(() => {
        uploaded -= size
      })
      return outcome ?? turnedAway('load', 'busy', "I'm getting too many questions at once. Try again in a moment.")
    },
  }
}
