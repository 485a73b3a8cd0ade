// Reads a watched channel or thread from a time on, with its snippets, emails and topic changes.

import { type Attached, isProseFile, withAttached } from '../../../src/core/platform/download.ts'
import {
  type History,
  isBlank,
  MOST_MESSAGES,
  readPages,
  type ThreadMessage,
} from '../../../src/core/platform/history.ts'
import type { ChannelHistory, ThreadActivity } from '../../../src/core/platform/watching.ts'
import { withinLimit } from '../../../src/core/platform/watching.ts'
import { DAY_MS } from '../../../src/values/time.ts'
import { reasonOf } from '../errors.ts'
import { downloadFile } from '../files.ts'
import { WRITTEN } from '../markup.ts'
import type { SlackFile } from '../receive.ts'
import {
  createMessageDecoder,
  fetchReplies,
  isWrittenMessage,
  LARGEST_PAGE,
  lastAtOf,
  msOf,
  type PostedMessage,
  type Reader,
  readPage,
  threadsIn,
  tsOf,
} from './history.ts'

/** The most that conversations.history takes. */
const PAGE = LARGEST_PAGE - 1
/** How far back the free plan shows messages. Slack's answer only says that it hides some. */
const FREE_PLAN_DAYS = 90
/** A search that has rested for longer begins again. */
const RESUME_MS = 60 * 60_000
/** What stands for a channel's top level among its threads. */
const TOP_LEVEL = ''
/** Incident tools keep the state in the channel's topic. */
const WATCHED = [...WRITTEN, 'channel_topic', 'channel_purpose', 'group_topic', 'group_purpose']

/** An unfinished search for lost events. */
interface Search {
  readonly reached: number
  /** The time of each thread's last message. */
  readonly lastAts: ReadonlyMap<string, number>
  /** By the monotonic clock. */
  readonly at: number
}

/** How far earlier reads of a channel got, in epoch milliseconds and without any words. Losing it only costs requests. */
export interface Progress {
  readonly bookmarks: Set<number>
  search?: Search | undefined
}

export const isWatchedMessage = (message: PostedMessage, reader: Pick<Reader, 'context'>): boolean =>
  isWrittenMessage(message, reader, WATCHED)

interface SharedFile extends SlackFile {
  readonly mode?: string
  readonly title?: string
  readonly preview?: string
  /** Of an email. */
  readonly subject?: string
  readonly plain_text?: string
  readonly preview_plain_text?: string
}

/** What a file adds to a watched message. A deleted file and a picture add nothing. */
function toAttached(file: SharedFile, { client }: Reader): Attached | [] {
  const { mode, title = file.name ?? '' } = file
  const mimetype = file.mimetype ?? ''
  if (mode === 'tombstone' || mimetype.startsWith('image/')) return []
  if (mode === 'email')
    return { kind: 'Email', title: file.subject ?? title, text: file.plain_text ?? file.preview_plain_text ?? '' }
  if (mimetype === 'application/vnd.slack-docs') return { kind: 'canvas', title, text: '' }
  const isText = mode === 'snippet' || mimetype.startsWith('text/')
  if (!isText || !isProseFile(file.name ?? '')) return { kind: 'file', title, text: '' }
  const preview = file.preview ?? ''
  const whole = { size: file.size ?? 0, download: () => downloadFile(client, file) }
  // The file only needs a download if Slack's preview is shorter than the file.
  return { kind: 'Snippet', title, text: preview, ...(Buffer.byteLength(preview) < whole.size && { whole }) }
}

/** Makes a function that decodes the watched ones among some messages, with the text of their files. An outsider's files stay unread. */
function createDecoder(reader: Reader, channel: string, thread?: string) {
  const decode = createMessageDecoder(reader, channel, thread)
  return async (all: readonly PostedMessage[]): Promise<ThreadMessage[]> => {
    const messages: ThreadMessage[] = []
    for (const message of all.filter((each) => isWatchedMessage(each, reader))) {
      const files = ((message.files ?? []) as SharedFile[]).flatMap((file) => toAttached(file, reader))
      const decoded = await decode(message)
      messages.push(decoded.isOutsider ? decoded : await withAttached(decoded, files, Temporal.Now.instant()))
    }
    return messages.filter((message) => !isBlank(message))
  }
}

/**
 * The value of `oldest` that gets the messages from this time on. It's a millisecond earlier, since Slack leaves out the one at `oldest`.
 */
const oldestFor = (from: number): string => tsOf(Math.max(0, from - 1))

interface TopLevelPage {
  /** The latest first. */
  readonly messages: readonly PostedMessage[]
  /** The time of its oldest message, if more are to come. */
  readonly reached: number | undefined
  /** The workspace is on the free plan, and has older messages than that shows. */
  readonly isLimited: boolean
}

/** The top level between two times, both included, with the latest first. */
async function* pagesBack(
  { client, limit }: Reader,
  channel: string,
  from: number,
  to = Temporal.Now.instant().epochMilliseconds + DAY_MS,
): AsyncGenerator<TopLevelPage> {
  const request = { channel, limit: PAGE, oldest: oldestFor(from), latest: tsOf(to + 1) }
  let cursor: string | undefined
  do {
    await limit.takeUnasked('history')
    const page = await client.conversations.history({ ...request, ...(cursor && { cursor }) })
    const { messages: all, cursor: next } = readPage(page)
    cursor = next
    limit.notePage(all.length, cursor !== undefined)
    const messages = all.filter(({ ts }) => msOf(ts) >= from).sort((a, b) => Number(b.ts) - Number(a.ts))
    const last = cursor ? messages.at(-1) : undefined
    yield { messages, reached: last && msOf(last.ts), isLimited: 'is_limited' in page && page.is_limited === true }
  } while (cursor)
}

/**
 * Reads the oldest messages of a channel's top level from a time on. Slack only pages backwards, so the first read of a long backlog has to
 * pass all of it. It leaves a bookmark at each page, even if a rate limit ends it. Later reads begin two bookmarks ahead, or one if they
 * only get one page.
 */
export async function readTopLevel(
  reader: Reader,
  channel: string,
  from: number,
  { bookmarks }: Progress,
): Promise<ChannelHistory> {
  const ahead = [...bookmarks].filter((at) => at > from).sort((a, b) => a - b)
  const to = ahead[reader.limit.hasFewReads() ? 0 : 1]
  let oldest: PostedMessage[] = []
  let count = 0
  let hiddenUntil: number | undefined
  for await (const { messages, reached, isLimited } of pagesBack(reader, channel, from, to)) {
    const hasPassedFullPage = (count % PAGE) + messages.length >= PAGE || reader.limit.hasFewReads()
    if (reached && hasPassedFullPage) bookmarks.add(reached)
    if (isLimited) hiddenUntil = Temporal.Now.instant().epochMilliseconds - FREE_PLAN_DAYS * DAY_MS
    count += messages.length
    oldest = [...messages.toReversed(), ...oldest].slice(0, MOST_MESSAGES)
  }
  const cutAt = count > oldest.length ? lastAtOf(oldest) : to
  const threads = threadsIn(oldest, reader).map(({ id, lastAt }) => ({ thread: id, lastAt }))
  return { messages: await createDecoder(reader, channel)(oldest), cutAt, threads, hiddenUntil }
}

/** Reads a watched thread from a time on. A deleted thread has no messages. */
export async function readReplies(reader: Reader, channel: string, thread: string, from: number): Promise<History> {
  const decode = createDecoder(reader, channel, thread)
  const history = readPages(async (cursor) => {
    await reader.limit.takeUnasked('replies')
    const request = { channel, ts: thread, limit: LARGEST_PAGE, oldest: oldestFor(from), ...(cursor && { cursor }) }
    const page = await fetchReplies(reader, request)
    // Slack repeats the first message on every page.
    const all = page.messages.filter(({ ts }) => !cursor || ts !== thread)
    reader.limit.notePage(all.length, page.cursor !== undefined)
    const messages = await decode(all.filter(({ ts }) => msOf(ts) >= from))
    return { messages, count: all.length, lastAt: Math.max(from, lastAtOf(all)), next: page.cursor }
  })
  return history.then(withinLimit, (error: unknown) =>
    reasonOf(error) === 'thread_not_found' ? { messages: [] } : Promise.reject(error),
  )
}

/**
 * Lists the top level and the threads that have had a message since `from`. With one page a minute, it goes on where the rate limit ended
 * its last try.
 */
export async function readActivity(
  reader: Reader,
  channel: string,
  from: number,
  progress: Progress,
): Promise<ThreadActivity[]> {
  const { search } = progress
  const canResume = search && search.reached >= from && performance.now() - search.at < RESUME_MS
  const lastAts = new Map(canResume ? search.lastAts : [])
  const to = canResume ? search.reached : undefined
  for await (const { messages, reached } of pagesBack(reader, channel, from, to)) {
    const latest = messages.find((message) => isWatchedMessage(message, reader))
    if (latest) lastAts.getOrInsert(TOP_LEVEL, msOf(latest.ts))
    for (const { id, lastAt } of threadsIn(messages, reader)) lastAts.set(id, lastAt)
    progress.search = reached && reader.limit.hasFewReads() ? { reached, lastAts, at: performance.now() } : undefined
  }
  return [...lastAts]
    .map(([thread, lastAt]) => ({ thread, lastAt }))
    .sort((a, b) => Number(a.thread) - Number(b.thread))
}
