// Reads a team's unread talk in parts, in the order in which it was written, and narrows a failure down to the message that causes it.

import { MOST_EARLIER } from '../../../assistant/talk/reading/read.ts'
import { roomForItems, sizeForModel } from '../../../assistant/talk/reading/request.ts'
import { delayOf, MOST_STRIKES, NOT_ASKED, Overtaken } from '../../../assistant/watching/checked-model.ts'
import { giveUpOn } from '../../../assistant/watching/left-out.ts'
import type { Delay } from '../../../assistant/watching/reasons.ts'
import type { Heard } from '../../../assistant/watching/team.ts'
import { groupBySize } from '../../../core/replies/plain-text.ts'
import type { Ms } from '../../../store/schema.ts'
import type { Team } from './channels.ts'
import { changedAt, type Fetched, fetchUnread, inOrder, isIn } from './fetch-unread.ts'
import { type Part, type Reading, readPart, worksWithout } from './read-part.ts'

/** The last failure of the model. The next reading halves the part that failed, until only one message is left to blame. */
export interface Setback {
  readonly at: Ms
  readonly delay: Delay
  /** The part's last message. */
  readonly until: Ms
  readonly strikes: number
}

const setbackAt = (part: Part, strikes: number, { team, model }: Reading): Setback => ({
  at: team.now,
  delay: delayOf(model),
  until: Math.max(...part.fresh.map(changedAt)),
  strikes,
})

/** Messages of the same instant stay together, since a cursor can't stand between them. */
const byInstant = (messages: readonly Heard[]): Heard[][] => [...Map.groupBy(messages, changedAt).values()]

function partAt(nth: number, batches: readonly Heard[][], all: readonly Fetched[], context: readonly Fetched[]): Part {
  const fresh = batches[nth] ?? []
  const threads = all.filter(({ cursor }) => fresh.some((each) => isIn(each, cursor)))
  const done = batches.slice(0, nth).flat()
  const before = threads.flatMap(({ earlier, cursor }) => [...earlier, ...done.filter((each) => isIn(each, cursor))])
  const own = inOrder(before).slice(-MOST_EARLIER)
  // A thread's first message stands at the top level too.
  const isOwn = ({ at, author }: Heard): boolean =>
    [...own, ...fresh].some((each) => each.at === at && each.author === author)
  const others = inOrder(context.flatMap(({ earlier }) => earlier)).filter((each) => !isOwn(each))
  // A request that lacks room drops its earlier messages from the start.
  return {
    fresh,
    threads,
    context,
    earlier: [...others.slice(-MOST_EARLIER), ...own],
    later: batches.slice(nth + 1).flat(),
  }
}

async function readUsual(part: Part, reading: Reading): Promise<Setback | undefined> {
  return (await readPart(part, reading)) === 'read' ? undefined : setbackAt(part, 0, reading)
}

/** Reads the one message that is left to blame, and skips it if it has failed too often. */
async function readSuspect(part: Part, strikes: number, reading: Reading): Promise<Setback | undefined> {
  if (!(await worksWithout(part, reading))) return setbackAt(part, strikes, reading)
  if ((await readPart(part, reading)) === 'read') return undefined
  if (NOT_ASKED.includes(reading.model.failure() ?? '')) return setbackAt(part, 0, reading)
  if (strikes + 1 < MOST_STRIKES) return setbackAt(part, strikes + 1, reading)
  for (const { cursor, watch } of part.threads)
    for (const message of part.fresh.filter((each) => isIn(each, cursor))) await giveUpOn(message, watch, reading.team)
  return setbackAt(part, 0, reading)
}

/** Stops at the first part that fails. */
async function readInParts(
  fresh: readonly Heard[],
  threads: readonly Fetched[],
  context: readonly Fetched[],
  last: Setback | undefined,
  reading: Reading,
): Promise<Setback | undefined> {
  const failedUntil = last?.until ?? 0
  const failed = byInstant(fresh.filter((each) => changedAt(each) <= failedUntil))
  const untried = byInstant(fresh.filter((each) => changedAt(each) > failedUntil))
  // Halving what failed last time closes in on the one message that the model can't read.
  const half = Math.ceil(failed.length / 2)
  const batches = [failed.slice(0, half), failed.slice(half), untried]
    .filter((instants) => instants.length > 0)
    .flatMap((instants) => groupBySize(instants, roomForItems(reading.model), sizeForModel))
    .map((instants) => instants.flat())
  for (const nth of batches.keys()) {
    const part = partAt(nth, batches, threads, context)
    const isSuspect = last !== undefined && nth === 0 && failed.length === 1
    const setback = await (isSuspect ? readSuspect(part, last.strikes, reading) : readUsual(part, reading))
    if (setback) return setback
  }
  return undefined
}

/** Moves on the cursor of a thread that has nothing for the model, such as only a guest's message. */
async function passOver({ cursor, fresh, cutAt }: Fetched, { store, now }: Team): Promise<void> {
  const readUntil = Math.max(cursor.readUntil, cutAt ?? 0, ...fresh.map(changedAt))
  await store.reviews.commit({ cursors: [{ seen: cursor, readUntil, rest: cutAt, about: cursor.about, at: now }] })
}

/**
 * Reads the threads that have been unread for longest. Resolves to a setback if the model fails, and rejects if the platform does. Either
 * way, what wasn't read stays unread.
 */
export async function readUnread(reading: Reading, last: Setback | undefined): Promise<Setback | undefined> {
  const { threads, context, errors } = await fetchUnread(reading.team)
  const fresh = inOrder(threads.flatMap((each) => each.fresh))
  const silent = threads.filter(({ cursor }) => !fresh.some((each) => isIn(each, cursor)))
  for (const thread of silent) await passOver(thread, reading.team)
  try {
    const setback = await readInParts(fresh, threads, context, last, reading)
    if (setback) return setback
  } catch (error) {
    if (!(error instanceof Overtaken)) throw error
  }
  if (errors.length > 0) throw errors[0]
  return undefined
}
