// Updates quiz posts after they were sent: shows how many people have answered, and reveals the answer once a question is over.
//
// A lease on the row (`claimedBy`, `claimedAt`; free again once a post is sent) lets one replica edit a message at a time, so an older
// text never overwrites a newer one. An edit that was cut short is repeated, which does no harm.

import type { EditOutcome } from '../../../core/platform/adapter.ts'
import type { Reply } from '../../../core/reply.ts'
import { attemptEach } from '../../../core/schedule/jobs.ts'
import type { QuizQuestion } from '../../../core/services/quiz.ts'
import type { Ms } from '../../../store/schema.ts'
import type { Post } from '../../../store/schema-quiz.ts'
import { DAY_MS } from '../../../values/time.ts'
import { questionMessage, revealMessage, weekBlock } from '../messages.ts'
import { questionOf } from '../questions.ts'
import { gradeOfChannel, updateCard } from '../spaced-repetition.ts'
import type { PostingServices, QuizStore } from '../store.ts'
import { revealTime } from './due.ts'
import { findRecap } from './recap.ts'

const EDIT_EVERY_MS = 5000
/** When the lease of a replica that died is free again. */
const LEASE_MS = 60_000
const RETRY_MS = 60_000
/** A reveal that has failed for so long is given up. */
const REVEAL_WITHIN_MS = DAY_MS
const BATCH = 100
const CONCURRENT_EDITS = 8
const NO_LEASE = { claimedBy: null, claimedAt: null } as const

interface Votes {
  /** By option, in the order shown. */
  readonly counts: readonly number[]
  readonly answered: number
}

async function loadVotes({ answers }: QuizStore, post: Post): Promise<Votes> {
  const chosen = await answers.counts(post.workspace, post.id)
  const counts = [0, 1, 2, 3].map((optionIndex) => chosen.find(({ option }) => option === optionIndex)?.count ?? 0)
  return { counts, answered: counts.reduce((sum, count) => sum + count, 0) }
}

/** Where a closed question's answer stands, or why it couldn't be shown. */
function closingState({ ref }: Post, edited: EditOutcome): Pick<Post, 'reason' | 'ref'> {
  if (edited.outcome === 'posted') return { reason: null, ref: edited.reference }
  return { reason: `not revealed: ${'reason' in edited ? edited.reason : 'busy'}`, ref }
}

export function createPostUpdater(services: PostingServices) {
  const { store, bank, poster, replica, log } = services
  const { posts, schedules } = store
  const editLimit = createEditLimit(store.claims)

  /** Updates a post and ends the lease, if this replica still has it. */
  const release = ({ workspace, id, claimedAt }: Post, to: Partial<Post>): Promise<Post | undefined> =>
    posts.updateIf(workspace, id, { state: 'posted', claimedBy: replica, claimedAt }, { ...to, ...NO_LEASE })

  async function edit(post: Post, reply: Reply, now: Ms): Promise<EditOutcome> {
    const edited = await poster
      .edit(post.workspace, post.ref ?? '', reply)
      .catch((error: Error): EditOutcome => ({ outcome: 'unknown', reason: error.message }))
    if (edited.outcome === 'later') editLimit.pause(post.workspace, now + edited.seconds * 1000)
    return edited
  }

  /** Leases and edits each free post, and goes on if one fails. At the rate limit, it puts off the time in the column `due`. */
  function updateEach(
    waiting: readonly Post[],
    now: Ms,
    due: 'revealAt' | 'editAt',
    update: (leased: Post, now: Ms) => Promise<unknown>,
  ): Promise<unknown> {
    async function leaseAndUpdate({ workspace, id, claimedAt, editAt, revealAt }: Post): Promise<unknown> {
      if (claimedAt !== null && claimedAt > now - LEASE_MS) return
      const expected = { state: 'posted', claimedAt, editAt, revealAt } as const
      const leased = await posts.updateIf(workspace, id, expected, { claimedBy: replica, claimedAt: now })
      if (!leased) return
      // After the lease, so that no permit is taken for an edit that another replica makes.
      const waitUntil = await editLimit.take(workspace, now)
      return waitUntil === undefined ? update(leased, now) : release(leased, { [due]: waitUntil })
    }
    const failure = 'a post could not be brought up to date; it is tried again'
    return attemptEach(waiting, leaseAndUpdate, { log, failure, atOnce: CONCURRENT_EDITS })
  }

  /** Posts an answer as a new message. Unlike an edit, that isn't retried if it may have arrived. */
  async function postAnew({ workspace, place, key }: Post, reply: Reply): Promise<EditOutcome> {
    const posted = await poster.post(workspace, place, reply, `${key}/answer`)
    return posted.outcome === 'unknown' ? { outcome: 'refused', reason: posted.reason } : posted
  }

  /** When to try a reveal again. Undefined if it worked, was refused, or has been failing for too long. */
  async function retryTime(post: Post, edited: EditOutcome, now: Ms): Promise<Ms | undefined> {
    if (edited.outcome !== 'later' && edited.outcome !== 'unknown') return undefined
    const dueAt = revealTime(post, await schedules.get(post.workspace, post.place))
    const wait = edited.outcome === 'later' ? edited.seconds * 1000 : RETRY_MS
    return now - dueAt <= REVEAL_WITHIN_MS ? now + wait : undefined
  }

  async function showAnswer(post: Post, question: QuizQuestion, votes: Votes, now: Ms): Promise<EditOutcome> {
    const { week } = await findRecap(services, post)
    const reply = revealMessage({ question, ...votes, after: week && weekBlock(week, post) })
    const edited = await edit(post, reply, now)
    // An archived thread lets nobody change its messages, and a new one opens it again.
    return edited.outcome === 'refused' && edited.place ? postAnew(post, reply) : edited
  }

  const markRevealed = (post: Post, to: Partial<Post>, now: Ms): Promise<Post | undefined> =>
    release(post, { state: 'revealed', revealedAt: now, editAt: null, ...to })

  /** Reveals a question's answer and ends its post, or puts that off if the platform fails. */
  async function closeQuestion(post: Post, now: Ms): Promise<unknown> {
    const question = questionOf(post, bank)
    if (!question) return markRevealed(post, { reason: 'the question is gone' }, now)
    const votes = await loadVotes(store, post)
    const edited = await showAnswer(post, question, votes, now)
    const revealAt = await retryTime(post, edited, now)
    if (revealAt !== undefined) return release(post, { revealAt })
    const { reason, ref } = closingState(post, edited)
    if (reason !== null) log('warn', `a post was ${reason}`)
    const closed = await markRevealed(post, { reason, ref, shown: votes.answered }, now)
    return closed && finishClosing(closed, question, now)
  }

  /** Shows the answers that came while the message was edited, and grades the channel on the question's topic. */
  async function finishClosing(closed: Post, question: QuizQuestion, now: Ms): Promise<void> {
    const votes = await loadVotes(store, closed)
    if (votes.answered !== closed.shown && closed.reason === null) await showAnswer(closed, question, votes, now)
    const grade = gradeOfChannel(votes.counts[question.options.findIndex(({ right }) => right)] ?? 0, votes.answered)
    if (grade) await updateCard(store, closed, question.topic, grade, now)
  }

  /** Ends the edits of a post whose count is up to date. */
  async function stopCounting(post: Post, now: Ms): Promise<void> {
    await release(post, { editAt: null })
    // An answer that came since the count found `editAt` still set, so it did not set it.
    if ((await loadVotes(store, post)).answered !== post.shown)
      await posts.updateIf(
        post.workspace,
        post.id,
        { state: 'posted', editAt: null },
        { editAt: now + EDIT_EVERY_MS },
      )
  }

  async function updateCount(post: Post, now: Ms): Promise<unknown> {
    const question = questionOf(post, bank)
    const { answered } = await loadVotes(store, post)
    if (!question) return release(post, { editAt: null })
    if (answered === post.shown) return stopCounting(post, now)

    const reply = questionMessage({ post, question, answered, recap: await findRecap(services, post) })
    const edited = await edit(post, reply, now)
    if (edited.outcome === 'posted')
      return release(post, { shown: answered, ref: edited.reference, editAt: now + EDIT_EVERY_MS })
    if (edited.outcome === 'refused') {
      log('warn', `a count could not be shown (${edited.reason})`)
      return release(post, { editAt: null, reason: `not counted: ${edited.reason}` })
    }
    const wait = edited.outcome === 'later' ? Math.max(EDIT_EVERY_MS, edited.seconds * 1000) : RETRY_MS
    return release(post, { editAt: now + wait })
  }

  return {
    /** Closes the questions that are over. Each gets its answer by an edit, which notifies nobody. */
    async closeQuestions(now: Ms): Promise<void> {
      await updateEach(await posts.toReveal(now, BATCH), now, 'revealAt', closeQuestion)
    },
    /** Shows how many people have answered. Questions that are over are revealed, not counted. */
    async updateCounts(now: Ms): Promise<void> {
      const open = (await posts.toEdit(now, BATCH)).filter(({ revealAt }) => revealAt === null || revealAt > now)
      await updateEach(open, now, 'editAt', updateCount)
    },
  }
}

/** The strictest known limit is 50 a minute in a workspace; any minute touches three windows. */
const WINDOW_MS = 30_000
const PERMITS = 16

/**
 * Limits the edits of all replicas together. Platforms limit edits per workspace and per channel, and a workspace may have a question in
 * every channel. Each edit takes one permit, which is a claim in the store.
 */
function createEditLimit(claims: QuizStore['claims']) {
  /** For the current window, by workspace: the first permit that is not known to be taken. */
  const nextPermit = new Map<string, number>()
  let currentWindow = 0
  const pausedUntil = new Map<string, Ms>()
  return {
    /** Takes one permit. If none is left, resolves to the time at which to ask again, else to undefined. */
    async take(workspace: string, now: Ms): Promise<Ms | undefined> {
      const until = pausedUntil.get(workspace) ?? 0
      if (until > now) return until
      pausedUntil.delete(workspace)
      const window = Math.floor(now / WINDOW_MS)
      if (window !== currentWindow) nextPermit.clear()
      currentWindow = window
      for (;;) {
        const permit = nextPermit.get(workspace) ?? 0
        if (permit >= PERMITS) return (window + 1) * WINDOW_MS
        // Counted before the claim, so that two calls at once try different permits.
        nextPermit.set(workspace, permit + 1)
        if (await claims.claim(workspace, `edit/${window}/${permit}`, now)) return undefined
      }
    },
    /** The platform wants no edits in this workspace until then. */
    pause(workspace: string, until: Ms): void {
      pausedUntil.set(workspace, Math.max(until, pausedUntil.get(workspace) ?? 0))
    },
  }
}
