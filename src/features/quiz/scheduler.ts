// The scheduler of quiz posts: at each tick it posts the questions that are due, updates their answer counts, and reveals the answers.
//
// A post is a row before it is a message: due -> claimed -> posted -> revealed, or skipped or unknown with a reason. Any number of
// replicas may run this at once, and any of them may die at any point. Posting late is annoying, posting twice is worse.

import pLimit from 'p-limit'
import type { Scheduler } from '../../core/services/quiz.ts'
import type { Ms, Post } from '../../store/schema.ts'
import type { PostingServices } from './bank.ts'
import { topicsOf } from './daily-schedule.ts'
import { isDaily, isPaused, planDue } from './due.ts'
import { createSender, resendWindow, type SendRequest } from './send.ts'
import { createPostUpdater } from './update-posts.ts'

/** A claim that hasn't changed for so long belongs to a replica that died: no request takes as long. */
const ABANDONED_MS = 60_000
/** Schedules taken at once. With all the days that each may have missed they must fit one statement. */
const BATCH = 100
const CONCURRENT_POSTS = 10
/** Posts that are due beyond this time wait for the next tick, so that edits get their turn. */
const TICK_MS = 30_000

export function createScheduler(given: PostingServices): Scheduler {
  const { store, poster, replica, log } = given
  const { posts, schedules } = store
  const [sender, updater] = [createSender(given), createPostUpdater(given)]

  /** Runs one step of a tick. If it fails, the error is logged and the other steps go on. */
  const step = (name: string, run: () => Promise<unknown>): Promise<unknown> =>
    run().catch((error: unknown) => log('error', `${name} failed; it is tried again`, error))
  const forEach = <T>(all: readonly T[], run: (one: T) => Promise<unknown>): Promise<unknown> =>
    pLimit(CONCURRENT_POSTS).map(all, (one) => step('a post', () => run(one)))

  async function tick(instant: Temporal.Instant): Promise<void> {
    const now = instant.epochMilliseconds
    const started = performance.now()
    const clock = (): Ms => now + Math.round(performance.now() - started)
    const resumeAll = (waiting: readonly Post[], since: 'retryAt' | 'claimedAt') =>
      forEach(waiting, async (post) => {
        const resumed = await resume(post, since, clock())
        if (resumed) await sender.send(resumed.post, resumed.request, now, clock)
      })

    await sender.retryUnfinished(now)
    await step('taking what is due', async () => {
      while (clock() - now < TICK_MS) {
        const due = await schedules.takeDue(now, BATCH, (schedule) => planDue(schedule, now, replica))
        const claimed = due.flatMap(({ schedule, posts: won }) =>
          won.filter(({ state }) => state === 'claimed').map((post) => ({ post, schedule })),
        )
        await forEach(claimed, ({ post, schedule }) => sender.send(post, { schedule }, now, clock))
        if (due.length < BATCH) break
      }
    })
    await step('trying again', async () => resumeAll(await posts.toRetry(now, BATCH), 'retryAt'))
    await step('taking over', async () => resumeAll(await posts.abandoned(now - ABANDONED_MS, BATCH), 'claimedAt'))
    await step('revealing', () => updater.closeQuestions(now))
    await step('counting', () => updater.updateCounts(now))
  }

  /**
   * Claims a post that waits for a retry or was abandoned, if sending it again can't post it twice; otherwise ends it. `since` is the
   * column that must not have changed meanwhile. Resolves to undefined if it is not to be sent.
   */
  async function resume(
    post: Post,
    since: 'retryAt' | 'claimedAt',
    at: Ms,
  ): Promise<{ readonly post: Post; readonly request: SendRequest } | undefined> {
    const { workspace, id, place, state, sendingAt, claimedBy } = post
    const expected = { state, sendingAt, claimedBy, [since]: post[since] }
    const schedule = isDaily(post) ? await schedules.get(workspace, place) : undefined
    const end = async (to: 'unknown' | 'skipped', reason: string): Promise<undefined> => {
      if (await posts.updateIf(workspace, id, expected, { state: to, reason, retryAt: null }))
        log('warn', `a post is ${to} (${reason})`)
    }
    if (sendingAt !== null) {
      // Until 4.0, an answer had a row too, without a question.
      if (post.question === null || at - sendingAt > resendWindow(poster, post))
        return end('unknown', post.reason ?? 'no-answer: the bot was stopped')
    } else if (!isDaily(post)) return end('skipped', 'abandoned')
    else if (schedule && isPaused(schedule, at)) return end('skipped', 'paused')
    const claim = { state: 'claimed', claimedBy: replica, claimedAt: at, retryAt: null } as const
    const claimed = await posts.updateIf(workspace, id, expected, claim)
    return claimed && { post: claimed, request: schedule ? { schedule } : {} }
  }

  return {
    tick,

    async postNow({ workspace, place }, wanted, person, instant) {
      const now = instant.epochMilliseconds
      const schedule = await schedules.get(workspace, place)
      const claim = { state: 'claimed', claimedBy: replica, claimedAt: now } as const
      const post = await posts.claim({ workspace, place, key: `now-${now}-${person}`, dueAt: now, ...claim })
      if (!post) return { outcome: 'refused', reason: 'asked already' }
      const request = {
        topics: schedule ? topicsOf(schedule) : [],
        level: schedule?.level,
        ...wanted,
        once: true,
      } as const
      return (await sender.send(post, request, now, () => now)) ?? { outcome: 'refused', reason: 'abandoned' }
    },
  }
}
