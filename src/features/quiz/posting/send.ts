// Sends a claimed quiz post to its platform, at most once, and records the outcome.
//
// Before the request leaves, the row says so (`sendingAt`). A claim without that mark can be taken over by anybody; a claim with it
// may have been posted, and is sent again only if the platform drops a second message with the same key, and only for as long as it
// does. Every step updates the row only if it is still exactly what this replica read, so a replica that has lost a post stops.

import type { Poster, PostOutcome } from '../../../core/platform/adapter.ts'
import { bold, code, type Reply, text } from '../../../core/reply.ts'
import { MAX_REFUSALS } from '../../../core/schedule/jobs.ts'
import type { QuestionRequest, QuizQuestion } from '../../../core/services/quiz.ts'
import type { Ms } from '../../../store/schema.ts'
import type { Post, ScheduleRow } from '../../../store/schema-quiz.ts'
import { DAY_MS } from '../../../values/time.ts'
import { chooseForPost } from '../choose-question.ts'
import { questionMessage } from '../messages.ts'
import type { PostChange } from '../queries/posts.ts'
import { shuffleOptions } from '../questions.ts'
import type { PostingServices } from '../store.ts'
import { findSameDayPost, isDaily, isLate, reasonToSkip, revealTime } from './due.ts'
import { findRecap, HISTORY } from './recap.ts'

type SkipReason = 'late' | 'paused' | 'schedule-gone' | 'no-question' | 'same-day' | 'abandoned' | 'busy'

/** `schedule` is set for a daily post. */
export interface SendRequest extends QuestionRequest {
  /** Don't retry: somebody waits for the platform's answer. */
  readonly once?: true
}

interface Attempt {
  readonly post: Post
  readonly posted: PostOutcome
  /** It was sent before, and nobody knows the outcome of that. */
  readonly isResend: boolean
  readonly request: SendRequest
  readonly history: readonly Post[]
}

/** The shortest wait before a refused post is tried again; the wait doubles. */
const RETRY_MS = 5 * 60_000
/** When the platform's answer was lost: the wait before sending again with the same key. */
const RESEND_MS = 5000
/** The wait before looking again whether another post of the same day went out. */
const SAME_DAY_RETRY_MS = 90_000

/** For how many milliseconds after `sendingAt` a post may be sent again without the risk of posting it twice. */
export const resendWindow = (poster: Poster, { workspace }: Pick<Post, 'workspace'>): Ms =>
  poster.repeatable?.(workspace) ?? 0

/** When a question that is posted now closes. One that went out after its closing time stays open until the next one. */
function closingOf(post: Post, schedule: ScheduleRow | undefined, now: Ms): Ms {
  const planned = revealTime(post, schedule)
  return planned > now ? planned : Math.max(now, revealTime(post, schedule && { ...schedule, revealTime: null }))
}

/** Tells the person who set a schedule that the platform keeps refusing its posts. */
const pausedMessage = (place: string, reason: string) => ({
  private: true as const,
  blocks: [
    text(bold('The daily question is paused'), ' in the channel ', code(place), ', where you set it.'),
    text(
      `I tried to post there ${MAX_REFUSALS} times and was turned away (${reason}). The channel may be archived or deleted, `,
      "or I may not be in it. Once that's fixed, type ",
      code('/quiz resume'),
      ' in that channel.',
    ),
  ],
  answer: { type: 'quiz-paused', place, reason } as const,
})

export function createSender(services: PostingServices) {
  const { store, poster, log } = services
  const { posts, schedules } = store
  let pendingRetries: { readonly at: Ms; run(now: Ms): Promise<unknown> }[] = []

  const claimOf = ({ claimedBy, claimedAt, sendingAt }: Post) =>
    ({ state: 'claimed', claimedBy, claimedAt, sendingAt }) as const
  const updateClaimed = (post: Post, to: PostChange): Promise<Post | undefined> =>
    posts.updateIf(post.workspace, post.id, claimOf(post), to)

  async function skip(post: Post, reason: SkipReason | `refused: ${string}`): Promise<void> {
    if (await updateClaimed(post, { state: 'skipped', reason, sendingAt: null }))
      log('warn', `a post was skipped (${reason})`)
  }

  /** Ends a post that won't be sent: it's skipped, or given up as unknown if it may have gone out before. */
  async function drop(post: Post, reason: SkipReason = 'no-question'): Promise<PostOutcome> {
    await (post.sendingAt === null ? skip(post, reason) : giveUp(post, 'the question is gone'))
    return { outcome: 'refused', reason }
  }

  /**
   * Sends a post that this replica has claimed. `now` judges whether it's late, and `clock` whether a claim is old. Resolves to the
   * platform's answer, or to why it will never go out. Undefined if it's tried again later, or another replica has it.
   */
  async function send(post: Post, request: SendRequest, now: Ms, clock: () => Ms): Promise<PostOutcome | undefined> {
    // The mark, `sendingAt`, is set just before sending. A post that has it may be out, so it's repeated unchanged.
    const isResend = post.sendingAt !== null
    const history = await posts.ofPlace(post.workspace, post.place, { limit: HISTORY })
    const reason = isResend ? undefined : reasonToSkip(post, request.schedule, history, now)
    const question = reason ? undefined : await chooseForPost(post, request, history, services)
    if (!question) return drop(post, reason)
    // Before the mark, because it may wait for people's names.
    const recap = await findRecap(services, post, history)
    const marked = isResend ? post : await markAsSending(post, question, clock())
    if (!marked) return undefined
    if (!isResend && request.schedule && (await yieldsToSameDayPost(marked, request.schedule, now))) return undefined
    const shuffled = shuffleOptions(question, marked.seed ?? post.id)
    const posted = await deliver(marked, questionMessage({ post, question: shuffled, answered: 0, recap }))
    await runUntilDone(now, (at) => recordOutcome({ post: marked, posted, isResend, request, history }, at))
    return posted
  }

  const markAsSending = (post: Post, question: QuizQuestion, at: Ms): Promise<Post | undefined> =>
    updateClaimed(post, { question: question.id, seed: post.id, sendingAt: at, claimedAt: at })

  /** Whether a post gives way to another of its day. It runs after the mark is set, so of two at once at least one sees the other. */
  async function yieldsToSameDayPost(post: Post, schedule: ScheduleRow, now: Ms): Promise<boolean> {
    let sameDayPost: ReturnType<typeof findSameDayPost> = 'maybe-posted'
    try {
      const recent = await posts.ofPlace(post.workspace, post.place, { since: post.dueAt - 3 * DAY_MS, limit: 50 })
      sameDayPost = findSameDayPost(post, schedule, recent)
    } catch (error) {
      log('error', 'it could not be seen whether a post is the only one of its day', error)
    }
    if (sameDayPost === 'posted') await skip(post, 'same-day')
    // Nothing has been sent, so the mark is removed; if the store fails now too, it is removed later.
    else if (sameDayPost)
      await runUntilDone(now, (at) =>
        updateClaimed(post, { state: 'due', retryAt: at + SAME_DAY_RETRY_MS, sendingAt: null }),
      )
    return sameDayPost !== undefined
  }

  async function deliver(post: Post, reply: Reply): Promise<PostOutcome> {
    try {
      return await poster.post(post.workspace, post.place, reply, post.key)
    } catch (error) {
      log('error', 'a post failed in a way that no adapter tells', error)
      return { outcome: 'unknown', reason: 'a fault of the bot' }
    }
  }

  function recordOutcome(attempt: Attempt, now: Ms): Promise<unknown> {
    const { post, posted } = attempt
    if (posted.outcome === 'posted') return recordPosted(attempt, posted.reference, now)
    if (posted.outcome === 'unknown') return recordNoAnswer(post, `no-answer: ${posted.reason}`, now)
    if (posted.outcome === 'later') return recordRateLimit(attempt, now + Math.max(1, posted.seconds) * 1000)
    return recordRefusal(attempt, posted.reason, Boolean(posted.place), now)
  }

  /** After a lost answer, a post is sent again soon or never, since a platform remembers its key for minutes at most. */
  function recordNoAnswer(post: Post, reason: string, now: Ms): Promise<unknown> {
    if (resendWindow(poster, post) > 0) return updateClaimed(post, { state: 'due', retryAt: now + RESEND_MS, reason })
    return giveUp(post, reason)
  }

  function recordRateLimit({ post, isResend, request }: Attempt, retryAt: Ms): Promise<unknown> {
    // That this attempt wasn't posted says nothing about the first one, so the mark stays.
    if (isResend) return updateClaimed(post, { state: 'due', retryAt })
    return request.once ? skip(post, 'busy') : updateClaimed(post, { state: 'due', retryAt, sendingAt: null })
  }

  /** Tries a daily post again until it's too late. Refusals that are the channel's fault count towards a pause. */
  async function recordRefusal(attempt: Attempt, why: string, isPlacesFault: boolean, now: Ms): Promise<unknown> {
    const { post, isResend, request } = attempt
    const reason = `refused: ${why}` as const
    if (isResend) return giveUp(post, reason)
    if (!request.schedule) return skip(post, reason)
    const refusals = isPlacesFault && (await schedules.countFailure(post.workspace, post.place, now))
    if (refusals && refusals >= MAX_REFUSALS) return pauseSchedule(post, request.schedule, why, now)
    // Each wait is as long as the post is overdue, but at least `RETRY_MS`, so the waits soon double.
    const retryAt = now + Math.max(RETRY_MS, now - post.dueAt)
    if (isLate(post.dueAt, retryAt)) return skip(post, reason)
    return updateClaimed(post, { state: 'due', retryAt, sendingAt: null, reason })
  }

  /** Marks a post as unknown: it may have been posted, and nobody will ever know. */
  async function giveUp(post: Post, reason: string): Promise<void> {
    if (await updateClaimed(post, { state: 'unknown', reason })) log('warn', `a post may stand or not (${reason})`)
  }

  async function recordPosted({ post, request, history }: Attempt, ref: string, now: Ms): Promise<void> {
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
      (await updateClaimed(post, to)) ??
      (await posts.updateIf(post.workspace, post.id, { ...claimOf(post), state: 'unknown' }, to))
    if (!recorded) return
    // A new question reveals the answers of those before it. A daily one stays open until the next daily one, whoever asks for more.
    const stillOpen = history.filter(({ state, id }) => state === 'posted' && id !== post.id)
    for (const earlier of stillOpen)
      if (isDaily(post) || !isDaily(earlier))
        await posts.updateIf(earlier.workspace, earlier.id, { state: 'posted' }, { revealAt: now })
    if (schedule && schedule.failures > 0) await schedules.update(post.workspace, post.place, { failures: 0 }, now)
  }

  /** Pauses the schedule of a place that refuses every post, and tells whoever set it. */
  async function pauseSchedule(post: Post, { setBy }: ScheduleRow, reason: string, now: Ms): Promise<void> {
    const { workspace, place } = post
    const pausedReason = `I failed to post here ${MAX_REFUSALS} times in a row (${reason})`
    await schedules.update(workspace, place, { pausedReason, pausedFrom: null, pausedUntil: null, nextAt: null }, now)
    await skip(post, `refused: ${reason}`)
    if (setBy === '') return
    const message = pausedMessage(place, reason)
    const notify = async (at: Ms): Promise<void> => {
      const sent = await poster.post(workspace, `@${setBy}`, message, `paused/${place}/${post.key}`)
      if (sent.outcome === 'later' && !isLate(post.dueAt, at))
        pendingRetries.push({ at: at + sent.seconds * 1000, run: notify })
      else if (sent.outcome !== 'posted')
        log('warn', `nobody could be told that a schedule is paused (${sent.outcome})`)
    }
    await notify(now)
  }

  /** Runs it now. If the store fails, later ticks try again until it works. */
  async function runUntilDone(now: Ms, run: (now: Ms) => Promise<unknown>): Promise<void> {
    try {
      await run(now)
    } catch (error) {
      log('error', 'what became of a post could not be recorded; it is tried again', error)
      pendingRetries.push({ at: now, run })
    }
  }

  return {
    send,
    /** Tries again to record or to announce what could not be recorded or announced before. */
    async retryUnfinished(now: Ms): Promise<void> {
      const due = pendingRetries.filter(({ at }) => at <= now)
      pendingRetries = pendingRetries.filter(({ at }) => at > now)
      for (const { run } of due) await runUntilDone(now, run)
    },
  }
}
