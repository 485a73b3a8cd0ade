// Finds when and where people wrote, and picks as much of that as one request takes, so that the past is read in order across threads.
//
// The survey keeps no words. Each part is fetched again when its turn comes, which may be days later, so edits and deletions until then count.

import type { ThreadMessage } from '../../../core/platform/history.ts'
import type { ChannelHistory } from '../../../core/platform/watching.ts'
import type { Ms } from '../../../store/schema.ts'
import type { PastReadingRow } from '../../../store/schema-watches.ts'
import { type Findings, type MessageItem, MOST_EARLIER } from '../../messages/reading/items.ts'
import { sizeForModel } from '../../messages/reading/request.ts'
import { deletedKey, loadLeftOut } from '../failures.ts'
import { inOrderOfChange, readableIn, roomName } from '../fetch.ts'
import type { Scope, Watched } from '../scope.ts'

/** Of more messages than this, only the newest are read. */
export const MOST_PAST_MESSAGES = 100_000

/** A message without its words. */
interface Stub {
  /** Empty for the top level. */
  readonly thread: string
  readonly at: Ms
  /** About how many characters of a request it takes. */
  readonly size: number
}

/** What is still to be fetched of a thread. Both times are included. */
export interface Stretch {
  /** Empty for the top level. */
  readonly thread: string
  from: Ms
  readonly to: Ms
}

export interface Survey {
  todo: Stretch[]
  stubs: Stub[]
  startsAt: Ms
}

export function startSurvey({ askedFrom, startsAt, until }: PastReadingRow): Survey {
  return { todo: [{ thread: '', from: askedFrom, to: until - 1 }], stubs: [], startsAt }
}

/** As much of a stretch as the platform gives at once, and where the rest begins. */
export type PastPage = ChannelHistory & { readonly next: Ms }

export async function fetchPage({ thread, from, to }: Stretch, scope: Scope): Promise<PastPage> {
  const page = await scope.channels.read(scope.workspace, scope.place, thread, from, true)
  // A page may end between two messages of the same instant, so the next one has both.
  const next = Math.min(to + 1, Math.max(from + 1, page.cutAt ?? Infinity))
  return { ...page, messages: page.messages.filter(({ at }) => at < next), next }
}

/** Sorts the stubs, and drops the oldest beyond the limit. */
export function keepNewest(survey: Survey): void {
  survey.stubs.sort((a, b) => a.at - b.at)
  const lastDropped = survey.stubs.at(-MOST_PAST_MESSAGES - 1)
  if (!lastDropped) return
  survey.startsAt = lastDropped.at + 1
  survey.stubs = survey.stubs.filter(({ at }) => at >= survey.startsAt)
}

/** Notes the time and size of a page's messages in the survey, and queues the threads that it reveals. If the platform fails, nothing changes. */
export async function surveyPage(
  stretch: Stretch,
  page: PastPage,
  survey: Survey,
  reading: PastReadingRow,
  scope: Scope,
): Promise<void> {
  const { from, to } = stretch
  const isChannelStart = stretch.thread === '' && from === reading.askedFrom
  const threads =
    page.threads ?? (isChannelStart ? await scope.channels.activity(scope.workspace, scope.place, from) : [])
  const known = new Set(survey.todo.map(({ thread }) => thread))
  for (const { thread, lastAt } of threads)
    if (!known.has(thread) && lastAt > reading.readUntil) survey.todo.push({ thread, from: survey.startsAt, to })

  for (const { at, author, text } of page.messages.filter((message) => message.at >= survey.startsAt)) {
    const room = roomName(reading.name, stretch.thread, 10)
    const size = text.length + sizeForModel([{ at, author, text: '', room }])
    survey.stubs.push({ thread: stretch.thread, at, size })
  }
  if (survey.stubs.length > 1.1 * MOST_PAST_MESSAGES) keepNewest(survey)
}

/** So that a part's words are only minutes old, even under a rate limit. */
const MOST = { threads: 40, messages: Infinity }
const MOST_WITH_FEW_READS = { threads: 3, messages: 50 }

export interface PastPart {
  readonly stubs: readonly Stub[]
  readonly until: Ms
  readonly pickedAt: Ms
  readonly todo: Stretch[]
  readonly messages: Map<string, ThreadMessage[]>
  /** What the model has found in these of its messages, while the check before saving that has no answer. */
  readonly unsaved?: { readonly findings: Findings; readonly readable: readonly MessageItem[] }
}

/**
 * Picks the oldest messages after `readUntil` that fit into one request, and the stretches to fetch for them. Those of one instant stay
 * together. Undefined if none is left.
 * @param space in characters
 */
export function pickPart(all: readonly Stub[], readUntil: Ms, space: number, scope: Scope): PastPart | undefined {
  const most = scope.channels.hasFewReads?.(scope.workspace) ? MOST_WITH_FEW_READS : MOST
  const start = all.findIndex(({ at }) => at > readUntil)
  if (start < 0) return undefined
  const stubs: Stub[] = []
  const threads = new Set<string>()
  let size = 0
  let until = readUntil
  for (const stub of all.values().drop(start)) {
    size += stub.size
    const isThreadTooMany = threads.size >= most.threads && !threads.has(stub.thread)
    const isFull = size > space || stubs.length >= most.messages || isThreadTooMany
    if (isFull && stubs.length > 0 && stub.at > until) break
    stubs.push(stub)
    threads.add(stub.thread)
    until = stub.at
  }
  const earlier = all.filter(({ thread, at }) => at <= readUntil && threads.has(thread)).slice(-MOST_EARLIER)
  const todo = [...Map.groupBy([...earlier, ...stubs], ({ thread }) => thread)].map(([thread, ofThread]) => {
    const times = ofThread.map(({ at }) => at)
    return { thread, from: Math.min(...times), to: Math.max(...times) }
  })
  return { stubs, until, pickedAt: scope.now, todo, messages: new Map() }
}

export function addToPart({ thread }: Stretch, page: PastPage, { messages }: PastPart): void {
  messages.set(thread, [...(messages.get(thread) ?? []), ...page.messages])
}

/** The part's messages that may go to the model right now, the oldest first. */
export async function readableOf(part: PastPart, scope: Watched): Promise<MessageItem[]> {
  const leftOut = await loadLeftOut(scope)
  const readable: MessageItem[] = []
  for (const [nth, [thread, messages]] of [...part.messages].entries()) {
    const standing = messages.filter(({ at }) => !leftOut.has(deletedKey(at, scope)))
    readable.push(...(await readableIn(standing, thread, nth + 1, scope)))
  }
  return inOrderOfChange(readable).sort((a, b) => a.at - b.at)
}
