// Reads all that is unread in a watched channel, a request at a time, and closes in on a message that the model keeps failing on.

import { groupBySize } from '../../core/replies/plain-text.ts'
import type { Model } from '../../core/services/model.ts'
import type { Ms } from '../../store/schema.ts'
import { DAY_MS } from '../../values/time.ts'
import { lastEditedAt, type MessageItem } from '../messages/reading/items.ts'
import { roomForItems, sizeForModel } from '../messages/reading/request.ts'
import { asGreeting, giveUpOn, MOST_STRIKES, NOT_ASKED, Overtaken, withCheck } from './failures.ts'
import { type Fetched, fetchContext, fetchThread, inOrderOfChange } from './fetch.ts'
import { checkStillWatched, findInChannel, readPart } from './read-part.ts'
import type { Watched } from './scope.ts'

/** Where the last reading of a channel failed. */
export interface Setback {
  readonly at: Ms
  /** The last message of the request that failed. */
  readonly until: Ms
  /** How often that was a single message, while the model could read others. */
  readonly strikes: number
  /** As the model gives it. */
  readonly reason: string
}

interface ChannelReading {
  readonly scope: Watched
  readonly model: Model
  /** Call it before each request. */
  renewLease(): Promise<void>
}

/** The most threads that are fetched at once. */
const MOST_THREADS = 30

/** Moves a thread's cursor past what is read. It stays unread if any of its messages are left. */
async function moveCursorOn(
  fetched: Fetched,
  unread: readonly MessageItem[],
  until: Ms,
  { watches, now }: Watched,
): Promise<void> {
  const { cursor: seen } = fetched
  if (!seen) return
  const stillUnread = fetched.fresh.filter((message) => unread.includes(message))
  const isDone = stillUnread.length === 0
  const later = stillUnread.map(({ at }) => at).filter((at) => at > until)
  const unreadFrom = isDone ? fetched.cutAt : Math.min(until + 1, ...later)
  const readUntil = Math.max(seen.readUntil, isDone ? (fetched.cutAt ?? fetched.lastAt) : until)
  // Only threads that have told of something are searched for lost replies.
  const hasDiscussion = fetched.thread !== '' && fetched.fresh.length > 1
  const about = seen.about ?? (hasDiscussion ? '{}' : null)
  const hasMoved = await watches.moveCursor({
    seen,
    readUntil,
    rest: unreadFrom,
    keepsEdits: !isDone,
    about,
    at: now,
  })
  fetched.cursor = hasMoved && !isDone ? { ...seen, readUntil } : undefined
}

/** Groups new messages into requests, with a message's pieces together. What failed last time is halved, to close in on the one that can't be read. */
function toParts(fresh: readonly MessageItem[], last: Setback | undefined, model: Model): MessageItem[][] {
  const messages = [...Map.groupBy(fresh, lastEditedAt).values()]
  const failed = messages.filter(([piece]) => piece && lastEditedAt(piece) <= (last?.until ?? 0))
  const half = Math.ceil(failed.length / 2)
  return [failed.slice(0, half), failed.slice(half), messages.slice(failed.length)]
    .filter(({ length }) => length > 0)
    .flatMap((group) => groupBySize(group, roomForItems(model), sizeForModel))
    .map((part) => part.flat())
}

/** Whether the model can read a greeting in place of these messages. Only then are they to blame for its failure. */
async function worksWithout(part: readonly MessageItem[], { scope, model }: ChannelReading): Promise<boolean> {
  return (await findInChannel({ earlier: [], fresh: asGreeting(part) }, { reviews: [] }, model, scope)) !== undefined
}

/** Notes where the model has failed, and gives up on a message that has had all its strikes. */
async function setbackAt(
  part: readonly MessageItem[],
  strikes: number,
  { scope, model }: ChannelReading,
): Promise<Setback> {
  const message = part.at(-1) as MessageItem
  const reason = model.failure() ?? 'unusable'
  const setback = {
    at: scope.now,
    until: lastEditedAt(message),
    reason,
    strikes: NOT_ASKED.includes(reason) ? 0 : strikes,
  }
  if (setback.strikes < MOST_STRIKES) return setback
  await giveUpOn(message, scope.watch, scope)
  return { ...setback, strikes: 0 }
}

/** A part's earlier messages. A request that lacks room drops them from the start, so those of its own threads come last. */
function earlierFor(
  part: readonly MessageItem[],
  before: readonly MessageItem[],
  context: readonly MessageItem[],
): MessageItem[] {
  const isOfPart = (message: MessageItem): boolean => part.some((other) => other.in?.thread === message.in?.thread)
  const isRepeated = ({ at, author }: MessageItem): boolean =>
    part.some((other) => other.at === at && other.author === author)
  const ofOtherThreads = before
    .filter((message) => !isOfPart(message))
    .map((message) => ({ ...message, isContext: true }))
  const ordered = [...inOrderOfChange([...context, ...ofOtherThreads]), ...inOrderOfChange(before.filter(isOfPart))]
  return ordered.filter((message) => !isRepeated(message))
}

/** Reads the threads' new messages a request at a time, and resolves to a setback at the first that fails. */
async function readParts(threads: readonly Fetched[], last: Setback | undefined, reading: ChannelReading) {
  const { scope, model } = reading
  const fresh = inOrderOfChange(threads.flatMap((thread) => thread.fresh))
  const parts = toParts(fresh, last, model)
  const context = fresh[0] ? await fetchContext(threads, lastEditedAt(fresh[0]) - DAY_MS, scope) : []
  for (const [nth, part] of parts.entries()) {
    const before = [...threads.flatMap(({ earlier }) => earlier), ...parts.slice(0, nth).flat()]
    const earlier = earlierFor(part, before, context)
    const isSuspect = last !== undefined && nth === 0 && part.every((each) => lastEditedAt(each) === last.until)
    await reading.renewLease()
    if (isSuspect && !(await worksWithout(part, reading))) return setbackAt(part, 0, reading)
    const outcome = await readPart({ earlier, fresh: part }, model, scope)
    if (outcome === 'failed') return setbackAt(part, isSuspect ? last.strikes + 1 : 0, reading)
    const until = lastEditedAt(part.at(-1) as MessageItem)
    for (const thread of threads) await moveCursorOn(thread, parts.slice(nth + 1).flat(), until, scope)
  }
  return undefined
}

/** Reads a channel's unread threads. Resolves to a setback if the model fails, and rejects if the platform does. What wasn't read stays unread. */
export async function readChannel(reading: ChannelReading, last: Setback | undefined): Promise<Setback | undefined> {
  const { scope } = reading
  const threads: Fetched[] = []
  const errors: unknown[] = []
  await scope.watches.beginFetch(scope)
  for (const [nth, cursor] of (await scope.watches.unread(scope)).slice(0, MOST_THREADS).entries())
    await fetchThread(cursor, nth + 1, scope).then(
      (thread) => threads.push(thread),
      (error: unknown) => errors.push(error),
    )
  // Such a thread may only have a guest's message.
  for (const thread of threads) if (thread.fresh.length === 0) await moveCursorOn(thread, [], 0, scope)
  const model = withCheck(reading.model, () => checkStillWatched(scope))
  const setback = await readParts(threads, last, { ...reading, model }).catch((error: unknown) => {
    if (error instanceof Overtaken) return undefined
    throw error
  })
  if (!setback && errors.length > 0) throw errors[0]
  return setback
}
