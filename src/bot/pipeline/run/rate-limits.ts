// Rate limits per person and workspace, and a concurrency limit. Whoever hits one is told privately.

import { setImmediate as nextTurn } from 'node:timers/promises'
import type { Event } from '../../../declarations/adapter.ts'
import { text } from '../../../declarations/reply.ts'
import { plural } from '../../../format/numbers.ts'
import type { Bot } from '../../bot.ts'
import type { Outcome } from '../../delivery/delivery.ts'

/** Generous: whoever reads and clicks never meets these, a script that loops does. */
export const LIMITS = {
  /** `burst` calls at once, then so many a minute. A press is a call. */
  person: { burst: 20, perMinute: 30 },
  /** A whole channel answers the question of the day within seconds, so a workspace has a minute's worth at once. */
  workspace: { burst: 600, perMinute: 600 },
  /**
   * Calls that are worked on at once, and what waits beyond them. The platforms give three seconds to acknowledge: whoever has
   * waited half of that is told so, while there is time left to tell.
   */
  work: { atOnce: 200, waiting: 1000, waitMs: 1500 },
} as const

interface Rate {
  readonly burst: number
  readonly perMinute: number
}
export interface Limits {
  readonly person: Rate
  readonly workspace: Rate
  readonly work: { readonly atOnce: number; readonly waiting: number; readonly waitMs: number }
}

/** More keys than this at once are an attack; the oldest is forgotten. */
const MOST_BUCKETS = 100_000

/** Characters in the files of all calls that are at work or waiting. A table takes over ten times its size in memory. */
const MOST_UPLOADED = 8_000_000

/** Token buckets in memory, one for each key. */
interface Buckets {
  /** Takes one token. 0 where there was one, else the seconds until there is, rounded up. */
  take(key: string): number
  /** How many keys are kept. */
  readonly size: number
}

/** `now` gives milliseconds that never run backwards, so that a clock which jumps opens and closes nothing. */
export function createBuckets({ burst, perMinute }: Rate, now: () => number): Buckets {
  const refillMs = 60_000 / perMinute
  const fillMs = burst * refillMs
  /** When each bucket will be full again. A key that isn't kept has a full one. */
  const fullAt = new Map<string, number>()
  let sweptAt = now()
  return {
    get size() {
      return fullAt.size
    },
    take(key) {
      // In whole milliseconds, so that rounding can't cost a burst its last token.
      const at = Math.floor(now())
      if (at - sweptAt > fillMs) {
        for (const [each, full] of fullAt) if (full <= at) fullAt.delete(each)
        sweptAt = at
      }
      const owedMs = Math.max(0, (fullAt.get(key) ?? at) - at) + refillMs
      if (owedMs > fillMs) return Math.ceil((owedMs - fillMs) / 1000)
      fullAt.set(key, at + owedMs)
      if (fullAt.size > MOST_BUCKETS) fullAt.delete(fullAt.keys().next().value ?? key)
      return 0
    },
  }
}

/** So much at once, so many waiting, and nobody waits beyond the time in which they can still be told that it was in vain. */
interface Queue {
  /**
   * Does the work when there is room. Undefined where there was none in time: then the work has not been begun, and never will be.
   * `isLight` is asked only where there is no room: work that needs nothing others wait for goes past the queue.
   */
  run<T>(work: () => Promise<T>, isLight: () => boolean): Promise<T | undefined>
}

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

export function createQueue({ atOnce, waiting, waitMs }: Limits['work']): Queue {
  let running = 0
  const queue = new Set<(hasRoom: boolean) => void>()

  const turnToWaitFor = createTurns()

  async function counted<T>(work: () => Promise<T>): Promise<T> {
    const turn = turnToWaitFor()
    try {
      if (turn) await turn
      return await work()
    } finally {
      const [next] = queue
      // Whoever waits takes the room over, so nobody who came later gets in between.
      if (next) next(true)
      else running--
    }
  }

  /** True once there is room; false where it took too long. */
  const room = (): Promise<boolean> =>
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
    run(work, isLight) {
      if (running < atOnce) {
        running++
        return counted(work)
      }
      if (isLight()) return work()
      if (queue.size >= waiting) return Promise.resolve(undefined)
      return room().then((hasRoom) => (hasRoom ? counted(work) : undefined))
    },
  }
}

interface RateLimitOptions {
  readonly onEvent: (event: Event) => void
  readonly limits?: Limits
  /** Milliseconds that never run backwards. */
  readonly now?: () => number
}

/** The same bot, which answers no more than the limits allow. Completions are not counted: they come with every key that is pressed. */
export function withRateLimits(
  bot: Bot,
  { onEvent, limits = LIMITS, now = () => performance.now() }: RateLimitOptions,
): Bot {
  const people = createBuckets(limits.person, now)
  const workspaces = createBuckets(limits.workspace, now)
  const gate = createQueue(limits.work)
  let uploaded = 0

  function turnedAway(limit: NonNullable<Event['limit']>, code: string, message: string): Outcome {
    onEvent({ outcome: 'refusal', code, limit, ms: 0 })
    const answer = { type: 'refusal', code, message, example: bot.typed('/nines help') } as const
    return { to: 'asker', act: 'post', reply: { private: true, blocks: [text(message)], answer } }
  }

  return {
    ...bot,

    async answer(input, asker) {
      const own = people.take(`${asker.workspace} ${asker.person}`)
      if (own > 0)
        return turnedAway('person', 'too-many', `Too many questions at once. Try again in ${plural(own, 'second')}.`)
      const all = workspaces.take(asker.workspace)
      if (all > 0)
        return turnedAway(
          'workspace',
          'too-many',
          `Your workspace is asking too many questions at once. Try again in ${plural(all, 'second')}.`,
        )
      const size = (input.files ?? []).reduce((sum, file) => sum + ('text' in file ? file.text.length : 0), 0)
      if (size > 0 && uploaded > 0 && uploaded + size > MOST_UPLOADED)
        return turnedAway('load', 'busy', "I'm reading too many large files at once. Send yours again in a moment.")
      uploaded += size
      const outcome = await gate
        .run(
          () => bot.answer(input, asker),
          () => bot.fromMemory(input),
        )
        .finally(() => {
          uploaded -= size
        })
      return outcome ?? turnedAway('load', 'busy', "I'm getting too many questions at once. Try again in a moment.")
    },
  }
}
