// Sends the weekly and monthly posts that are due. Features supply the content.
//
// A replica first moves a schedule a few minutes on, so that only one writes the post and a crash while writing loses nothing. Just
// before sending, it moves the schedule on to the next post. So a post goes out once, or not at all and with a reason.

import { isDeepStrictEqual } from 'node:util'
import type { Ms, WeeklyRow } from '../../store/schema.ts'
import { asMemberAlone, isConfined, seesWorkspace } from '../access/viewer.ts'
import type { Asker } from '../asker.ts'
import type { AnswerType } from '../known-names.ts'
import type { Poster, PostOutcome, Role } from '../platform/adapter.ts'
import { type Block, buttons, code, type Reply, text } from '../reply.ts'
import { ALWAYS_ANSWER } from '../run/outsiders.ts'
import { anyReaderIn, whoReadsAlong } from './any-reader.ts'
import { attemptEach, MAX_REFUSALS, postButton, type Sender } from './jobs.ts'
import type { Rhythm } from './recurrence.ts'

/** The post, the reason why there's none this time, or the time until which it has to wait. */
type Draft = Reply | string | { readonly waitsUntil: Ms }

/** What a post is written from. */
interface Writing extends Omit<Sender, 'log'> {
  readonly now: Temporal.Instant
  /** The local date that the post belongs to, even if it's late: 2026-11-23. */
  readonly date: string
  readonly author: Author
}

export interface ScheduledPost {
  /** Stored with the schedule, and the `type` of its subcommand's answer. */
  readonly kind: AnswerType
  readonly rhythm: Rhythm
  /** The command that makes whoever types it the schedule's author, if the post may have what's from other channels. */
  readonly takeOver?: string
  write(schedule: WeeklyRow, writing: Writing): Promise<Draft>
}

const BATCH = 20
/** A post that isn't written by then is written again. */
const WRITING_MS = 10 * 60_000

/** An error in one channel doesn't affect the others. */
export async function sendScheduledPosts(
  posts: readonly ScheduledPost[],
  sender: Sender,
  now: Temporal.Instant,
): Promise<void> {
  const horizons = posts.map(({ kind, rhythm }) => ({ kind, horizon: now.epochMilliseconds + rhythm.maxAhead }))
  const due = await sender.store.weeklyPosts.due(now.epochMilliseconds, horizons, BATCH)
  const postOf = (row: WeeklyRow) => posts.find(({ kind }) => kind === row.kind) as ScheduledPost
  await attemptEach(due, (row) => sendIfDue(row, postOf(row), sender, now), {
    log: sender.log,
    failure: 'a scheduled post failed',
  })
}

/** Claims a schedule, writes its post, sends it, and stores how that went. A post that's sent already, or too late, is skipped. */
async function sendIfDue(
  row: WeeklyRow,
  post: ScheduledPost,
  sender: Sender,
  instant: Temporal.Instant,
): Promise<unknown> {
  const { store, poster } = sender
  const { updateIf } = store.weeklyPosts
  const { next, maxLate, samePostWithin } = post.rhythm
  const now = instant.epochMilliseconds
  const nextAt = next(row, now).at
  const { at: dueAt, date } = next(row, now - maxLate)
  const wasClockAhead = Number(row.nextAt) > now
  if (wasClockAhead) return updateIf(row, { nextAt, reason: null, coveredUntil: Math.min(row.coveredUntil, now) })
  const isSent = Math.abs(dueAt - row.sentAt) <= samePostWithin
  if (isSent) return updateIf(row, { nextAt })
  if (dueAt > now) return updateIf(row, { nextAt, reason: "I couldn't post it in time" })

  const claimed = { ...row, nextAt: now + WRITING_MS }
  if (!(await updateIf(row, { nextAt: claimed.nextAt }))) return
  const author = authorOf(row, poster, await anyReaderIn(row, sender, instant))
  const draft = await writeForAllReaders(row, post, { ...sender, now: instant, date, author })
  if (typeof draft === 'string') return updateIf(claimed, { nextAt, sentAt: dueAt, reason: draft })
  if ('waitsUntil' in draft) return updateIf(claimed, { nextAt: draft.waitsUntil })

  const reason = 'I was interrupted while posting, and it may be there'
  if (!(await updateIf(claimed, { nextAt, sentAt: dueAt, reason }))) return
  const posted = await poster.post(row.workspace, row.place, draft, `${row.kind}-${date}`)
  return updateIf({ ...row, nextAt }, changeAfterSending(posted, row, now, maxLate))
}

/** What to store after sending a post. If the platform says to wait, it's due again then. Three refusals in a row pause it. */
function changeAfterSending(posted: PostOutcome, before: WeeklyRow, now: Ms, maxLate: Ms): Partial<WeeklyRow> {
  if (posted.outcome === 'posted') return { reason: null, failures: 0, coveredUntil: now }
  if (posted.outcome === 'unknown') return { reason: `${posted.reason}, and it may be there` }
  if (posted.outcome === 'later')
    return { reason: null, sentAt: before.sentAt, nextAt: now + Math.min(posted.seconds * 1000, maxLate) }
  const failures = before.failures + 1
  return { reason: posted.reason, failures, ...(failures >= MAX_REFUSALS && { nextAt: null }) }
}

/** `forgotten` is somebody who has deleted their data. With `unknown`, the platform didn't answer. */
type AuthorRole = Role | 'forgotten' | 'unknown'

/** The person who has set a schedule. A post shows no more than they may see by now. */
interface Author {
  /** Nobody in particular, in the schedule's channel, with no more than the author and all its readers may see. */
  readonly asker: Asker
  /** Asks the platform, but only once. */
  role(): Promise<AuthorRole>
}

const WHY_NO_MEMBER: Partial<Record<AuthorRole, string>> = {
  other: "whoever set it up isn't a full member of this workspace",
  forgotten: "I don't know who set it up",
  unknown: "I couldn't check whether whoever set it up is still a member",
}

/** Whoever has set a schedule. Their post is read as a guest's unless they're still a member. */
function authorOf({ workspace, setBy }: WeeklyRow, poster: Poster, reader: Asker): Author {
  let cachedRole: Promise<AuthorRole> | undefined
  const lookUpRole = async (): Promise<AuthorRole> =>
    setBy === '' ? 'forgotten' : ((await poster.roleOf?.(workspace, setBy)) ?? 'manager')
  function role(): Promise<AuthorRole> {
    cachedRole ??= lookUpRole().catch(() => 'unknown')
    return cachedRole
  }
  return { asker: { ...reader, isRestricted: async () => (await role()) in WHY_NO_MEMBER }, role }
}

const LEAVES_OUT = "This post leaves out what's from other channels"

/** Why a post can only have its channel's own, and what would change that. Undefined if it can have more. */
async function findRestriction(
  { asker, role }: Author,
  takeOver: string,
): Promise<{ why: string; blocks: Block[] } | undefined> {
  if (isConfined(asker)) {
    const why = whoReadsAlong(asker)
    const allow = seesWorkspace(asker) && postButton('Always answer here', ALWAYS_ANSWER)
    return { why, blocks: [text(`${LEAVES_OUT}, because ${why}.`), ...buttons([allow])] }
  }
  const why = WHY_NO_MEMBER[await role()]
  if (!why) return undefined
  return { why, blocks: [text(`${LEAVES_OUT}, because ${why}. A member can set it again with `, code(takeOver))] }
}

/** Writes the post as everybody there may read it. It says so if members alone would have got more. */
async function writeForAllReaders(row: WeeklyRow, post: ScheduledPost, writing: Writing): Promise<Draft> {
  const { author } = writing
  const draft = await post.write(row, writing)
  const restriction = post.takeOver !== undefined && (await findRestriction(author, post.takeOver))
  if (!restriction) return draft
  const forMembers = await post.write(row, { ...writing, author: { ...author, asker: asMemberAlone(author.asker) } })
  if (isDeepStrictEqual(draft, forMembers)) return draft
  if (typeof draft === 'string') return `I only had other channels' SLOs, and ${restriction.why}`
  return 'blocks' in draft ? { ...draft, blocks: [...draft.blocks, ...restriction.blocks] } : draft
}
