// Reads a watched channel or thread from a time on, with its snippets, emails and topic changes.

import { type Attached, isProseFile, withAttached } from '../../src/bot/platform/attached-text.ts'
import { withinLimit } from '../../src/bot/platform/channel-source.ts'
import { type History, isBlank, MOST_MESSAGES, readPages, type ThreadMessage } from '../../src/declarations/history.ts'
import type { ChannelHistory, ThreadActivity } from '../../src/declarations/watching.ts'
import { DAY_MS } from '../../src/values/time.ts'
import { reasonOf } from './errors.ts'
import { downloadFiles } from './files.ts'
import {
  createMessageDecoder,
  fetchReplies,
  isTalk,
  LARGEST_PAGE,
  msOf,
  type Reader,
  type SlackMessage,
  threadsIn,
  tsOf,
} from './history.ts'
import { messageUrl, WRITTEN } from './markup.ts'
import type { SlackFile } from './receive.ts'

/** The most that conversations.history takes. */
const PAGE = LARGEST_PAGE - 1
/** Incident tools keep the state in the channel's topic. */
const WATCHED = [...WRITTEN, 'channel_topic', 'channel_purpose', 'group_topic', 'group_purpose']

export const isWatchedTalk = (message: SlackMessage, reader: Pick<Reader, 'context'>): boolean =>
  isTalk(message, reader, WATCHED)

interface SharedFile extends SlackFile {
  readonly mode?: string
  readonly title?: string
  readonly preview?: string
  /** Of an email. */
  readonly subject?: string
  readonly plain_text?: string
  readonly preview_plain_text?: string
}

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
  const whole = { size: file.size ?? 0, download: async () => (await downloadFiles(client, [file]))[0] }
  return { kind: 'Snippet', title, text: preview, ...(Buffer.byteLength(preview) < whole.size && { whole }) }
}

function createDecoder(reader: Reader, channel: string, thread: string) {
  const decode = createMessageDecoder(reader, (ts) => messageUrl(undefined, channel, ts, thread))
  return async (all: readonly SlackMessage[]): Promise<ThreadMessage[]> => {
    const messages: ThreadMessage[] = []
    for (const message of all.filter((each) => isWatchedTalk(each, reader))) {
      const files = ((message.files ?? []) as SharedFile[]).flatMap((file) => toAttached(file, reader))
      const decoded = await decode(message)
      messages.push(decoded.isOutsider ? decoded : await withAttached(decoded, files, Temporal.Now.instant()))
    }
    return messages.filter((message) => !isBlank(message))
  }
}

/** Slack leaves out the message at `oldest`. */
const oldestFor = (from: number): string => tsOf(Math.max(0, from - 1))

/** The top level between two times, both included, with the latest first. */
async function* messagesBack(
  { client, limit }: Reader,
  channel: string,
  from: number,
  to = Temporal.Now.instant().epochMilliseconds + DAY_MS,
): AsyncGenerator<SlackMessage> {
  const request = { channel, limit: PAGE, oldest: oldestFor(from), latest: tsOf(to + 1) }
  let cursor: string | undefined
  do {
    await limit.takeUnasked('history')
    const page = await client.conversations.history({ ...request, ...(cursor && { cursor }) })
    const messages = (page.messages ?? []) as readonly SlackMessage[]
    yield* messages.filter(({ ts }) => msOf(ts) >= from).sort((a, b) => Number(b.ts) - Number(a.ts))
    cursor = page.response_metadata?.next_cursor || undefined
  } while (cursor)
}

/**
 * See `ChannelSource.read`. Slack only pages backwards, so the first read of a long backlog has to pass all of it. It leaves a bookmark
 * at each page, even if a rate limit ends it, and later reads begin two bookmarks ahead.
 * @param bookmarks the channel's, in epoch milliseconds. Without them a read only takes more requests.
 */
export async function readTopLevel(
  reader: Reader,
  channel: string,
  from: number,
  bookmarks: Set<number>,
): Promise<ChannelHistory> {
  const [, to] = [...bookmarks].filter((at) => at > from).sort((a, b) => a - b)
  const oldest: SlackMessage[] = []
  let count = 0
  for await (const message of messagesBack(reader, channel, from, to)) {
    if (count > 0 && count % PAGE === 0) bookmarks.add(msOf(message.ts))
    count++
    oldest.unshift(message)
    if (oldest.length > MOST_MESSAGES) oldest.pop()
  }
  const cutAt = count > oldest.length ? msOf(oldest.at(-1)?.ts ?? '0') : to
  const threads = threadsIn(oldest, reader).map(({ id, lastAt }) => ({ thread: id, lastAt }))
  return { messages: await createDecoder(reader, channel, '')(oldest), cutAt, threads }
}

/** See `ChannelSource.read`. */
export async function readReplies(reader: Reader, channel: string, thread: string, from: number): Promise<History> {
  const decode = createDecoder(reader, channel, thread)
  const history = readPages(async (cursor) => {
    await reader.limit.takeUnasked('replies')
    const request = { channel, ts: thread, limit: LARGEST_PAGE, oldest: oldestFor(from), ...(cursor && { cursor }) }
    const page = await fetchReplies(reader, request)
    const all = ((page.messages ?? []) as readonly SlackMessage[]).filter(({ ts }) => !cursor || ts !== thread)
    return {
      messages: await decode(all.filter(({ ts }) => msOf(ts) >= from)),
      count: all.length,
      lastAt: Math.max(from, msOf(all.at(-1)?.ts ?? '0')),
      next: page.response_metadata?.next_cursor || undefined,
    }
  })
  return history.then(withinLimit, (error: unknown) =>
    reasonOf(error) === 'thread_not_found' ? { messages: [] } : Promise.reject(error),
  )
}

/** See `ChannelSource.activity`. */
export async function readActivity(reader: Reader, channel: string, from: number): Promise<ThreadActivity[]> {
  const threads: ThreadActivity[] = []
  let top: ThreadActivity | undefined
  for await (const message of messagesBack(reader, channel, from)) {
    if (isWatchedTalk(message, reader)) top ??= { thread: '', lastAt: msOf(message.ts) }
    for (const { id, lastAt } of threadsIn([message], reader)) threads.push({ thread: id, lastAt })
  }
  threads.reverse()
  return top ? [top, ...threads] : threads
}
