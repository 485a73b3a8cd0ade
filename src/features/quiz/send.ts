// Sends a claimed quiz post to its platform, at most once, and records the outcome.
//
// Before the request leaves, the row says so (`sendingAt`). A claim without that mark can be taken over by anybody; a claim with it
// may have been posted, and is sent again only if the platform drops a second message with the same key, and only for as long as it
// does. Every step updates the row only if it is still exactly what this replica read, so a replica that has lost a post stops.

import type { Poster, PostOutcome } from '../../core/platform/adapter.ts'
import type { Reply } from '../../core/reply.ts'
import type { QuestionRequest } from '../../core/services/quiz.ts'
import type { Ms, Post, ScheduleRow } from '../../store/schema.ts'
import { DAY_MS } from '../../values/time.ts'
import type { PostingServices } from './bank.ts'
import { chooseForPost } from './choose-question.ts'
import { findSameDayPost, isDaily, isLate, reasonToSkip, revealTime } from './due.ts'
import { pausedMessage, questionMessage } from './messages.ts'
import type { PostChange } from './queries/posts.ts'
import { shuffleOptions } from './questions.ts'
import { findRecap, HISTORY } from './recap.ts'

type SkipReason = 'late' | 'paused' | 'schedule-gone' | 'no-question' | 'same-day' | 'abandoned' | 'busy'

/** `schedule` is set for a daily post. */
export interface SendRequest extends QuestionRequest {
  /** Don't retry: somebody waits for the platform's answer. */
  readonly once?: true
}

/** The answer of the platform to a post. `resent`: it was sent before, and nobody knows the outcome of that. */
interface PostResult {
  readonly post: Post
  readonly posted: PostOutcome
  readonly resent: boolean
  readonly request: SendRequest
  readonly history: readonly Post[]
}

/** After so many refusals in a row the schedule of the place is paused. */
const MAX_REFUSALS = 3
/** The shortest wait before a refused post is tried again; the wait doubles. */
const RETRY_MS = 5 * 60_000
/** When the platform's answer was lost: the wait before sending again with the same key. */
const RESEND_MS = 5000
/** The wait before looking again whether another post of the same day went out. */
const SAME_DAY_RETRY_MS = 90_000

/** For how many milliseconds after `sendingAt` a post may be sent again without the risk of posting it twice. */
export const resendWindow = (poster: Poster, { workspace }: Pick<Post, 'workspace'>): Ms =>
  poster.repeatable?.(workspace) ?? 0

/** A question that went out after its closing time stays open until the next one. */
function closingOf(post: Post, schedule: ScheduleRow | undefined, now: Ms): Ms {
  const planned = revealTime(post, schedule)
  return planned > now ? planned : Math.max(now, revealTime(post, schedule && { ...schedule, revealTime: null }))
}

export function createSender(given: PostingServices) {
  const { store, poster, log } = given
  const { posts, schedules } = store
  let unfinished: { readonly at: Ms; run(now: Ms): Promise<unknown> }[] = []

  const asClaimed = ({ claimedBy, claimedAt, sendingAt }: Post) =>
    ({ state: 'claimed', claimedBy, claimedAt, sendingAt }) as const
  const update = (post: Post, to: PostChange): Promise<Post | undefined> =>
    posts.updateIf(post.workspace, post.id, asClaimed(post), to)

  async function skip(post: Post, reason: SkipReason | `refused: ${string}`): Promise<void> {
    if (await update(post, { state: 'skipped', reason, sendingAt: null })) log('warn', `a post was skipped (${reason})`)
  }

  /** Ends a post that won't be sent. */
  async function drop(post: Post, reason: SkipReason = 'no-question'): Promise<PostOutcome> {
    await (post.sendingAt === null ? skip(post, reason) : giveUp(post, 'the question is gone'))
    return { outcome: 'refused', reason }
  }

  /**
   * `post` must be claimed by this replica. Whether it is late is judged by `now`, whether a claim is old by `clock`. Resolves to the
   * platform's answer, or to the reason why it will never go out. Undefined if it's tried again later, or another replica has it.
   */
  async function send(post: Post, request: SendRequest, now: Ms, clock: () => Ms): Promise<PostOutcome | undefined> {
    const resent = post.sendingAt !== null
    const history = await posts.ofPlace(post.workspace, post.place, { limit: HISTORY })
    const reason = resent ? undefined : reasonToSkip(post, request.schedule, history, now)
    const question = reason ? undefined : await chooseForPost(post, request, history, given)
    if (!question) return drop(post, reason)
    // Before the mark, because it may wait for people's names.
    const recap = await findRecap(given, post, history)
    const at = clock()
    const marked = resent
      ? post
      : await update(post, { question: question.id, seed: post.id, sendingAt: at, claimedAt: at })
    if (!marked || (!resent && request.schedule && (await yieldsToSameDayPost(marked, request.schedule, now))))
      return undefined
    const reply = questionMessage({
      post,
      question: shuffleOptions(question, marked.seed ?? post.id),
      answered: 0,
      recap,
    })
    const posted = await deliver(marked, reply)
    await untilDone(now, (at) => record({ post: marked, posted, resent, request, history }, at))
    return posted
  }

  /** Checked after the mark is set: if two posts of one day are sent at once, at least one of them sees the other, and waits. */
  async function yieldsToSameDayPost(post: Post, schedule: ScheduleRow, now: Ms): Promise<boolean> {
    let other: ReturnType<typeof findSameDayPost> = 'maybe-posted'
    try {
      const recent = await posts.ofPlace(post.workspace, post.place, { since: post.dueAt - 3 * DAY_MS, limit: 50 })
      other = findSameDayPost(post, schedule, recent)
    } catch (error) {
      log('error', 'it could not be seen whether a post is the only one of its day', error)
    }
    if (other === 'posted') await skip(post, 'same-day')
    // Nothing has been sent, so the mark is removed; if the store fails now too, it is removed later.
    else if (other)
      await untilDone(now, (at) => update(post, { state: 'due', retryAt: at + SAME_DAY_RETRY_MS, sendingAt: null }))
    return other !== undefined
  }

  async function deliver(post: Post, reply: Reply): Promise<PostOutcome> {
    try {
      return await poster.post(post.workspace, post.place, reply, post.key)
    } catch (error) {
      log('error', 'a post failed in a way that no adapter tells', error)
      return { outcome: 'unknown', reason: 'a fault of the bot' }
    }
  }

  async function record(result: PostResult, now: Ms): Promise<void> {
    const { post, posted, resent, request } = result
    if (posted.outcome === 'posted') return recordPosted(result, posted.reference, now)
    if (posted.outcome === 'unknown') {
      const reason = `no-answer: ${posted.reason}`
      // Sent again soon, since the platform remembers the key for minutes only.
      if (resendWindow(poster, post) > 0) await update(post, { state: 'due', retryAt: now + RESEND_MS, reason })
      else await giveUp(post, reason)
      return
    }
    if (posted.outcome === 'later') {
      if (request.once && !resent) return skip(post, 'busy')
      const retryAt = now + Math.max(1, posted.seconds) * 1000
      // That this attempt was not posted says nothing about the first one.
      await update(post, { state: 'due', retryAt, ...(!resent && { sendingAt: null }) })
      return
    }
    const reason = `refused: ${posted.reason}` as const
    if (resent) return giveUp(post, reason)
    const { schedule } = request
    if (!schedule) return skip(post, reason)
    const refusals = posted.place && (await schedules.countFailure(post.workspace, post.place, now))
    const retryAt = now + Math.max(RETRY_MS, now - post.dueAt)
    if (refusals && refusals >= MAX_REFUSALS) await pause(post, schedule, posted.reason, now)
    else if (isLate(post.dueAt, retryAt)) await skip(post, reason)
    else await update(post, { state: 'due', retryAt, sendingAt: null, reason })
  }

  /** It may have been posted, and nobody will ever know. */
  async function giveUp(post: Post, reason: string): Promise<void> {
    if (await update(post, { state: 'unknown', reason })) log('warn', `a post may stand or not (${reason})`)
  }

  async function recordPosted({ post, request, history }: PostResult, ref: string, now: Ms): Promise<void> {
    const { schedule } = request
    const to: PostChange = {
      state: 'posted',
      reason: null,
      ref,
      postedAt: now,
      revealAt: closingOf(post, schedule, now),
      claimedBy: null,
      claimedAt: null,
      retryAt: null,
    }
    // Another replica may have given it up as unknown meanwhile; this is the better news.
    const recorded =
      (await update(post, to)) ??
      (await posts.updateIf(post.workspace, post.id, { ...asClaimed(post), state: 'unknown' }, to))
    if (!recorded) return
    // A new question reveals the answers of those before it. A daily one stays open until the next daily one, whoever asks for more.
    for (const each of history)
      if (each.state === 'posted' && each.id !== post.id && (isDaily(post) || !isDaily(each)))
        await posts.updateIf(each.workspace, each.id, { state: 'posted' }, { revealAt: now })
    if (schedule && schedule.failures > 0) await schedules.update(post.workspace, post.place, { failures: 0 }, now)
  }

  /** Pauses the schedule of a place that refuses every post, and tells whoever set it. */
  async function pause(post: Post, { setBy }: ScheduleRow, reason: string, now: Ms): Promise<void> {
    const { workspace, place } = post
    const pausedReason = `I failed to post here ${MAX_REFUSALS} times in a row (${reason})`
    await schedules.update(workspace, place, { pausedReason, pausedFrom: null, pausedUntil: null, nextAt: null }, now)
    await skip(post, `refused: ${reason}`)
    if (setBy === '') return
    const message = pausedMessage({ place, reason, tries: MAX_REFUSALS })
    const notify = async (at: Ms): Promise<void> => {
      const sent = await poster.post(workspace, `@${setBy}`, message, `paused/${place}/${post.key}`)
      if (sent.outcome === 'later' && !isLate(post.dueAt, at))
        unfinished.push({ at: at + sent.seconds * 1000, run: notify })
      else if (sent.outcome !== 'posted')
        log('warn', `nobody could be told that a schedule is paused (${sent.outcome})`)
    }
    await notify(now)
  }

  /** Runs it now. If the store fails, later ticks try again until it works. */
  async function untilDone(now: Ms, run: (now: Ms) => Promise<unknown>): Promise<void> {
    try {
      await run(now)
    } catch (error) {
      log('error', 'what became of a post could not be recorded; it is tried again', error)
      unfinished.push({ at: now, run })
    }
  }

  return {
    send,
    /** Tries again to record or to announce what could not be recorded or announced before. */
    async retryUnfinished(now: Ms): Promise<void> {
      const due = unfinished.filter(({ at }) => at <= now)
      unfinished = unfinished.filter(({ at }) => at > now)
      for (const { run } of due) await untilDone(now, run)
    },
  }
}
