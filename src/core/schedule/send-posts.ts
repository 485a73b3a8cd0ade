// Sends the weekly and monthly posts that are due. Features supply the content.
//
// A replica first moves a schedule a few minutes on, so that only one writes the post and a crash while writing loses nothing. Just
// before sending, it moves the schedule on to the next post. So a post goes out once, or not at all and with a reason.

import { isDeepStrictEqual } from 'node:util'
import type { LogProblem } from '../../lib/log.ts'
import type { Ms, WeeklyRow } from '../../store/schema.ts'
import type { Store } from '../../store/store.ts'
import { seesWorkspace } from '../access/checks.ts'
import { asMemberAlone, isConfined } from '../access/viewer.ts'
import type { Context } from '../context.ts'
import type { AnswerType } from '../known-names.ts'
import type { Poster, PostOutcome } from '../platform/adapter.ts'
import { type Block, buttons, code, type Reply, text } from '../reply.ts'
import { ALWAYS_ANSWER } from '../run/outsiders.ts'
import { anyReaderIn, whoReadsAlong } from './any-reader.ts'
import { type Author, authorOf } from './author.ts'
import { postButton } from './post-button.ts'
import type { Rhythm } from './rhythms.ts'

interface Sending<S extends Store = Store> extends Pick<Context, 'prometheus'> {
  readonly store: S
  readonly poster: Poster
  readonly log: LogProblem
}

/** What a post is written from. */
interface Writing<S extends Store> extends Pick<Sending<S>, 'store' | 'poster' | 'prometheus'> {
  readonly now: Temporal.Instant
  /** The local date that the post belongs to, even if it's late: 2026-11-23. */
  readonly date: string
  readonly author: Author
}

export interface ScheduledPost<S extends Store = Store> {
  /** Stored with the schedule, and the `type` of its subcommand's answer. */
  readonly kind: AnswerType
  readonly rhythm: Rhythm
  /** The command that makes whoever types it the schedule's author, if the post may have what's from other channels. */
  readonly takeOver?: string
  /** Resolves to the post, to the reason why there's none this time, or to the time until which it has to wait. */
  write(schedule: WeeklyRow, writing: Writing<S>): Promise<Reply | string | { readonly waitsUntil: Ms }>
}

const BATCH = 20
/** The schedule ends after this many refusals in a row. */
const MAX_REFUSALS = 3
/** A post that isn't written by then is written again. */
const WRITING_MS = 10 * 60_000

/** An error in one channel doesn't affect the others. */
export async function sendScheduledPosts(
  posts: readonly ScheduledPost[],
  sending: Sending,
  now: Temporal.Instant,
): Promise<void> {
  const ms = now.epochMilliseconds
  const horizons = posts.map(({ kind, rhythm }) => ({ kind, horizon: ms + rhythm.maxAhead }))
  for (const row of await sending.store.weeklyPosts.due(ms, horizons, BATCH)) {
    const post = posts.find(({ kind }) => kind === row.kind) as ScheduledPost
    await send(row, post, sending, now).catch((error: unknown) =>
      sending.log('error', 'a scheduled post failed', error),
    )
  }
}

async function send(
  row: WeeklyRow,
  post: ScheduledPost,
  sending: Sending,
  instant: Temporal.Instant,
): Promise<unknown> {
  const { store, poster } = sending
  const { updateIf } = store.weeklyPosts
  const { next, maxLate, samePostWithin } = post.rhythm
  const now = instant.epochMilliseconds
  const nextAt = next(row, now).at
  const { at, date } = next(row, now - maxLate)
  if (Number(row.nextAt) > now)
    return updateIf(row, { nextAt, reason: null, coveredUntil: Math.min(row.coveredUntil, now) })
  if (Math.abs(at - row.sentAt) <= samePostWithin) return updateIf(row, { nextAt })
  if (at > now) return updateIf(row, { nextAt, reason: "I couldn't post it in time" })

  const held = { ...row, nextAt: now + WRITING_MS }
  if (!(await updateIf(row, { nextAt: held.nextAt }))) return
  const author = authorOf(row, poster, await anyReaderIn(row, sending, instant))
  const written = await writeForAll(row, post, { ...sending, now: instant, date, author })
  if (typeof written === 'string') return updateIf(held, { nextAt, sentAt: at, reason: written })
  if ('waitsUntil' in written) return updateIf(held, { nextAt: written.waitsUntil })

  const reason = 'I was interrupted while posting, and it may be there'
  if (!(await updateIf(held, { nextAt, sentAt: at, reason }))) return
  const posted = await poster.post(row.workspace, row.place, written, `${row.kind}-${date}`)
  return updateIf({ ...row, nextAt }, afterSending(posted, row, now, maxLate))
}

const LEAVES_OUT = "This post leaves out what's from other channels"

/** Why a post can only have its channel's own, and what would change that. Undefined if it can have more. */
async function limitOf(author: Author, takeOver: string): Promise<{ why: string; blocks: Block[] } | undefined> {
  const { asker } = author
  if (isConfined(asker)) {
    const why = whoReadsAlong(asker)
    const allow = seesWorkspace(asker) && postButton('Always answer here', ALWAYS_ANSWER)
    return { why, blocks: [text(`${LEAVES_OUT}, because ${why}.`), ...buttons([allow])] }
  }
  const why = await author.whyRestricted()
  if (!why) return undefined
  return { why, blocks: [text(`${LEAVES_OUT}, because ${why}. A member can set it again with `, code(takeOver))] }
}

/** The post as everybody there may read it. It says so if members alone would have got more. */
async function writeForAll(
  row: WeeklyRow,
  post: ScheduledPost,
  writing: Writing<Store>,
): ReturnType<typeof post.write> {
  const { author } = writing
  const written = await post.write(row, writing)
  const limit = post.takeOver === undefined ? undefined : await limitOf(author, post.takeOver)
  if (!limit) return written
  const whole = await post.write(row, { ...writing, author: { ...author, asker: asMemberAlone(author.asker) } })
  if (isDeepStrictEqual(written, whole)) return written
  if (typeof written === 'string') return `I only had other channels' SLOs, and ${limit.why}`
  return 'blocks' in written ? { ...written, blocks: [...written.blocks, ...limit.blocks] } : written
}

function afterSending(posted: PostOutcome, before: WeeklyRow, now: Ms, maxLate: Ms): Partial<WeeklyRow> {
  if (posted.outcome === 'posted') return { reason: null, failures: 0, coveredUntil: now }
  if (posted.outcome === 'unknown') return { reason: `${posted.reason}, and it may be there` }
  if (posted.outcome === 'later')
    return { reason: null, sentAt: before.sentAt, nextAt: now + Math.min(posted.seconds * 1000, maxLate) }
  const failures = before.failures + 1
  return { reason: posted.reason, failures, ...(failures >= MAX_REFUSALS && { nextAt: null }) }
}
