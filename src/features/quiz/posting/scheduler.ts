// Posts the quiz's questions: at each tick it sends those that are due, updates their answer counts, and reveals their answers.
//
// A post is a row before it is a message. At 09:00 it's `claimed`, then `posted`, and the next morning `revealed`. It's `due` while it
// waits for a retry, and may end as `skipped` or `unknown`, with a reason. Any number of replicas may run this at once, and any of them
// may die at any point. Posting late is annoying, posting twice is worse.

import { attemptEach } from '../../../core/schedule/jobs.ts'
import type { Scheduler } from '../../../core/services/quiz.ts'
import type { Ms } from '../../../store/schema.ts'
import type { Post, ScheduleRow } from '../../../store/schema-quiz.ts'
import { topicsOf } from '../daily/schedule.ts'
import type { PostingServices } from '../store.ts'
import { isDaily, isPaused, planDue } from './due.ts'
import { createSender, resendWindow } from './send.ts'
import { createPostUpdater } from './update.ts'

/** A claim that hasn't changed for so long belongs to a replica that died: no request takes as long. */
const ABANDONED_MS = 60_000
/** Schedules taken at once. With all the days that each may have missed they must fit one statement. */
const BATCH = 100
const CONCURRENT_POSTS = 10
/** Posts that are due beyond this time wait for the next tick, so that edits get their turn. */
const TICK_MS = 30_000

/** The column by which a post was found waiting, and which no other replica may have changed since. */
type WaitingSince = 'retryAt' | 'claimedAt'

export function createScheduler(services: PostingServices): Scheduler {
  const { store, poster, replica, log } = services
  const { posts, schedules } = store
  const sender = createSender(services)
  const updater = createPostUpdater(services)
  const eachPost = { log, failure: 'a post failed; it is tried again', atOnce: CONCURRENT_POSTS }

  async function tick({ epochMilliseconds: now }: Temporal.Instant): Promise<void> {
    const started = performance.now()
    const clock = (): Ms => now + Math.round(performance.now() - started)
    const resumeAll = (waiting: readonly Post[], since: WaitingSince): Promise<void> =>
      attemptEach(waiting, (post) => resume(post, since, now, clock), eachPost)
    const steps = {
      'taking what is due': () => sendDuePosts(now, clock),
      'trying again': async () => resumeAll(await posts.toRetry(now, BATCH), 'retryAt'),
      'taking over': async () => resumeAll(await posts.abandoned(now - ABANDONED_MS, BATCH), 'claimedAt'),
      revealing: () => updater.closeQuestions(now),
      counting: () => updater.updateCounts(now),
    }
    await sender.retryUnfinished(now)
    for (const [name, step] of Object.entries(steps))
      await step().catch((error: unknown) => log('error', `${name} failed; it is tried again`, error))
  }

  async function sendDuePosts(now: Ms, clock: () => Ms): Promise<void> {
    while (clock() - now < TICK_MS) {
      const due = await schedules.takeDue(now, BATCH, (schedule) => planDue(schedule, now, replica))
      const claimed = due.flatMap(({ schedule, posts: added }) =>
        added.filter(({ state }) => state === 'claimed').map((post) => ({ post, schedule })),
      )
      await attemptEach(claimed, ({ post, schedule }) => sender.send(post, { schedule }, now, clock), eachPost)
      if (due.length < BATCH) return
    }
  }

  /** How a waiting post ends if it's out of date, or if sending it again could post it twice. Undefined if it may be sent. */
  function endingOf(
    post: Post,
    schedule: ScheduleRow | undefined,
    at: Ms,
  ): Pick<Post, 'state' | 'reason'> | undefined {
    // `sendingAt` is set just before a post is sent, so this one may have gone out already.
    if (post.sendingAt !== null) {
      // Until 4.0, an answer had a row too, without a question.
      const mayResend = post.question !== null && at - post.sendingAt <= resendWindow(poster, post)
      return mayResend ? undefined : { state: 'unknown', reason: post.reason ?? 'no-answer: the bot was stopped' }
    }
    // Somebody asked for this one on the spot, so it isn't sent later.
    if (!isDaily(post)) return { state: 'skipped', reason: 'abandoned' }
    return schedule && isPaused(schedule, at) ? { state: 'skipped', reason: 'paused' } : undefined
  }

  /** Claims and sends a post that waits for a retry or was abandoned, or ends it. */
  async function resume(post: Post, since: WaitingSince, now: Ms, clock: () => Ms): Promise<void> {
    const { workspace, id, place, state, sendingAt, claimedBy } = post
    const at = clock()
    const expected = { state, sendingAt, claimedBy, [since]: post[since] }
    const schedule = isDaily(post) ? await schedules.get(workspace, place) : undefined
    const ending = endingOf(post, schedule, at)
    const change = ending ?? ({ state: 'claimed', claimedBy: replica, claimedAt: at } as const)
    const changed = await posts.updateIf(workspace, id, expected, { ...change, retryAt: null })
    if (!changed) return
    if (ending) log('warn', `a post is ${ending.state} (${ending.reason})`)
    else await sender.send(changed, schedule ? { schedule } : {}, now, clock)
  }

  return {
    tick,
    async postNow({ workspace, place }, wanted, person, { epochMilliseconds: now }) {
      const schedule = await schedules.get(workspace, place)
      const claim = { state: 'claimed', claimedBy: replica, claimedAt: now } as const
      const post = await posts.claim({ workspace, place, key: `now-${now}-${person}`, dueAt: now, ...claim })
      if (!post) return { outcome: 'refused', reason: 'asked already' }
      const usual = { topics: schedule ? topicsOf(schedule) : [], level: schedule?.level }
      const posted = await sender.send(post, { ...usual, ...wanted, once: true }, now, () => now)
      return posted ?? { outcome: 'refused', reason: 'abandoned' }
    },
  }
}
