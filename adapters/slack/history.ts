// Reads the messages of a thread or a channel, when somebody there asks for that.

import type { AllMiddlewareArgs, webApi } from '@slack/bolt'
import { type ChannelPage, readChannel } from '../../src/core/platform/channel-history.ts'
import {
  type ChannelPart,
  cannotRead,
  followsMention,
  type History,
  isBlank,
  MOST_MESSAGES,
  MOST_RECENT,
  notInThread,
  type OwnMessage,
  PARENT_MS,
  type Recent,
  readInTime,
  readPages,
  type ThreadMessage,
  whatItAnswers,
} from '../../src/core/platform/history.ts'
import { mention } from '../../src/lib/format/mentions.ts'
import { within } from '../../src/lib/runtime/timeout.ts'
import type { Author, SlackUser } from './company.ts'
import { isRefused, reasonOf } from './errors.ts'
import { HISTORY_SCOPES } from './manifest.ts'
import { decodeByAuthor, hasPicture, messageUrl, WRITTEN } from './markup.ts'
import { isPerson } from './profiles.ts'
import type { ReadLimit } from './read-limit.ts'
import { type Sender, threadOf } from './receive.ts'
import { retried } from './send.ts'

const PAGE = 200
/** The most that Slack gives at once. */
export const LARGEST_PAGE = 1000
const MOST_REQUESTS = 5

export interface SlackMessage {
  readonly ts: string
  readonly subtype?: string
  readonly text?: string
  readonly files?: unknown
  readonly user?: string
  readonly team?: string
  readonly user_team?: string
  readonly bot_id?: string
  readonly username?: string
  readonly bot_profile?: { readonly name?: string; readonly team_id?: string }
  readonly edited?: { readonly ts: string }
  /** Of a thread's first message. */
  readonly reply_count?: number
  readonly latest_reply?: string
  readonly reply_users?: readonly string[]
}

export const msOf = (ts: string): number => Math.floor(Number(ts) * 1000)

export const tsOf = (ms: number): string => (ms / 1000).toFixed(6)

export interface Reader extends Pick<AllMiddlewareArgs, 'client' | 'context'> {
  fetchUser(person: string): Promise<SlackUser | undefined>
  /** Whether a person or an app is from another company. */
  isOutside(author: Author): Promise<boolean>
  readonly limit: ReadLimit
}

export function fetchReplies({ client, limit }: Reader, request: webApi.ConversationsRepliesArguments) {
  limit.count()
  return client.conversations.replies(request)
}

const isToBot = ({ text = '' }: SlackMessage, { context }: Pick<Reader, 'context'>): boolean =>
  text.includes(`<@${context.botUserId}`)

const isOfBot = ({ user, bot_id }: SlackMessage, { context }: Pick<Reader, 'context'>): boolean =>
  (user !== undefined && user === context.botUserId) || (bot_id !== undefined && bot_id === context.botId)

export const isWrittenMessage = (
  message: SlackMessage,
  { context }: Pick<Reader, 'context'>,
  subtypes = WRITTEN,
): boolean => subtypes.includes(message.subtype) && !isOfBot(message, { context }) && !isToBot(message, { context })

/** The bot's own messages in a thread. What went through the response URL of a command or a button has no user. */
function ownMessages(all: readonly SlackMessage[], thread: string, reader: Reader): OwnMessage[] {
  const { own = [], others = [] } = Object.groupBy(all, (each) => (isOfBot(each, reader) ? 'own' : 'others'))
  const mentionedAt = others.filter((each) => isToBot(each, reader)).map(({ ts }) => msOf(ts))
  return own.map((message) => {
    const { ts, user } = message
    const isReply = ts !== thread && followsMention(msOf(ts), mentionedAt)
    return {
      text: decodeByAuthor({ text: '', ...message }, true).text,
      at: msOf(ts),
      answers: whatItAnswers(user === undefined, isReply),
      isAbove: ts === thread,
    }
  })
}

/** Makes a function that decodes a message. It looks each author up once. */
export function createMessageDecoder({ fetchUser, isOutside }: Reader, link: (ts: string) => string) {
  const authors = new Map<string, Promise<{ isApp: boolean; isOutsider: boolean }>>()
  async function lookUp(message: SlackMessage) {
    const team = message.user_team ?? message.team ?? message.bot_profile?.team_id
    const isApp = !(await isPerson(fetchUser, message))
    return { isApp, isOutsider: await isOutside({ person: message.user, team }) }
  }

  return async (message: SlackMessage): Promise<ThreadMessage> => {
    const { ts, user = '', bot_id, edited } = message
    const key = `${user} ${bot_id}`
    const author = authors.get(key) ?? lookUp(message)
    authors.set(key, author)
    const { isApp, isOutsider } = await author
    const { text, forwarded } = decodeByAuthor({ text: '', ...message }, bot_id !== undefined)
    return {
      author: isApp ? (message.username ?? message.bot_profile?.name ?? 'An app') : mention(user),
      text,
      ...(forwarded && { forwarded }),
      ...(hasPicture(message) && { hasPicture: true }),
      at: msOf(ts),
      editedAt: edited && msOf(edited.ts),
      link: link(ts),
      isApp,
      isOutsider,
    }
  }
}

/** Makes a function that keeps what people and apps said to each other. */
function createDecoder(reader: Reader, link: (ts: string) => string) {
  const decode = createMessageDecoder(reader, link)
  return async (messages: readonly SlackMessage[]): Promise<ThreadMessage[]> =>
    (await Promise.all(messages.filter((each) => isWrittenMessage(each, reader)).map(decode))).filter(
      (message) => !isBlank(message),
    )
}

/** If the token has all that the manifest asks for, this is a group DM, which would need mpim:history. */
function missingScopeText(error: unknown): string {
  const { provided = '' } = (error as { data: { provided?: string } }).data
  const lacking = HISTORY_SCOPES.filter((scope) => !provided.split(',').includes(scope))
  return lacking[0]
    ? `I'm not allowed to read threads yet. An admin can add the ${lacking[1] ? 'scopes' : 'scope'} ${lacking.join(' and ')} to the app and reinstall it.`
    : "I don't read group DMs. Ask me in a channel, or paste the messages under “catch up”."
}

export async function readThread(reader: Reader, sender: Sender, after = 0): Promise<History> {
  const { client } = reader
  const [channel, thread] = [sender.place, threadOf(sender)]
  if (thread === undefined) throw notInThread()
  const { url } = await retried(() => client.auth.test())
  const domain = /^https:\/\/([\w.-]+)\.slack\.com/.exec(url ?? '')?.[1]
  const decode = createDecoder(reader, (ts) => messageUrl(domain, channel, ts, thread))
  // Slack repeats the first message on every page.
  const seen = new Set<string>()
  const isNew = ({ ts }: SlackMessage): boolean => seen.size < seen.add(ts).size && msOf(ts) > after

  return readPages(async (cursor, seconds) => {
    const request = {
      channel,
      ts: thread,
      limit: PAGE,
      ...(after > 0 && { oldest: tsOf(after) }),
      ...(cursor && { cursor }),
    }
    const page = await retried(() => fetchReplies(reader, request), seconds)
    const all = (page.messages ?? []) as readonly SlackMessage[]
    const messages = await decode(all.filter(isNew))
    return {
      messages,
      count: all.length,
      lastAt: msOf(all.at(-1)?.ts ?? '0'),
      next: page.response_metadata?.next_cursor || undefined,
    }
  }).catch((error: unknown) => {
    if (reasonOf(error) === 'missing_scope') throw cannotRead(missingScopeText(error))
    throw cannotRead(
      isRefused(error)
        ? `Slack won't show me this thread (${reasonOf(error)}). Check that I'm in this channel.`
        : "Slack doesn't answer right now. Ask me again in a few minutes.",
    )
  })
}

/**
 * Where the last page of a thread probably begins, going by the pace of a full page. It takes the earlier of two guesses, because a
 * thread is often quiet for hours after an incident. Reading goes on from there.
 */
function startOfLastPage(page: readonly SlackMessage[], first: SlackMessage | undefined, now: number): number {
  const [from, to] = [msOf(page[0]?.ts ?? '0'), msOf(page.at(-1)?.ts ?? '0')]
  const msEach = (to - from) / page.length
  // A little less than a page, so that it still fits if the pace has picked up.
  const count = page.length * 0.8
  const byEnd = (first?.latest_reply ? msOf(first.latest_reply) : now) - count * msEach
  return first?.reply_count ? Math.min(byEnd, from + (first.reply_count - count) * msEach) : byEnd
}

/** As much of a thread as Slack gives at once, from `oldest` on. Every page has the thread's first message too. */
async function fetchPage(reader: Reader, channel: string, thread: string, oldest: string | undefined) {
  const page = await fetchReplies(reader, {
    channel,
    ts: thread,
    limit: LARGEST_PAGE,
    ...(oldest && { oldest }),
  })
  return {
    messages: (page.messages ?? []) as readonly SlackMessage[],
    hasMore: page.has_more === true || Boolean(page.response_metadata?.next_cursor),
  }
}

/** Where to read on after a full page of replies: right behind it, or further on. The middle of a thread is only skipped once. */
function nextStart(page: readonly SlackMessage[], first: SlackMessage | undefined, now: number, skippedTo: number) {
  const last = page.at(-1)?.ts
  const guess = skippedTo > 0 ? 0 : startOfLastPage(page, first, now)
  return guess > msOf(last ?? '0') + 1 ? { oldest: tsOf(guess), skippedTo: guess } : { oldest: last, skippedTo }
}

/**
 * Slack only pages forwards, so this reads from the start and skips the middle of a long thread. An app that gets one request a minute
 * then has all of a short thread, however old that is.
 */
async function* readEnd(reader: Reader, sender: Sender, thread: string, most = MOST_RECENT): AsyncGenerator<Recent> {
  const { place: channel, now } = sender
  const decode = createDecoder(reader, (ts) => messageUrl(undefined, channel, ts, thread))
  const isReply = ({ ts }: SlackMessage): boolean => ts !== thread
  const found = new Map<string, SlackMessage>()
  let next: ReturnType<typeof nextStart> = { oldest: undefined, skippedTo: 0 }
  for (let requests = 0; requests < MOST_REQUESTS; requests++) {
    const { oldest, skippedTo } = next
    const page = await fetchPage(reader, channel, thread, oldest)
    for (const message of page.messages) found.set(message.ts, message)
    const first = found.get(thread)
    const replies = [...found.values()].filter(isReply).sort((a, b) => Number(a.ts) - Number(b.ts))
    const afterGap = replies.filter(({ ts }) => msOf(ts) >= skippedTo)
    const written = await decode(afterGap.length > 0 ? afterGap : replies)
    const own = ownMessages([...(first ? [first] : []), ...replies.slice(-most)], thread, reader)
    const hasAll = !page.hasMore && skippedTo === 0 && written.length <= most
    yield {
      messages: [...(await decode(first ? [first] : [])), ...written.slice(-most)],
      ...(own[0] && { own }),
      ...(!hasAll && { missing: 'part' }),
      ...(first && isToBot(first, reader) && { askedAt: msOf(thread) }),
    }
    if (!page.hasMore) return
    next = nextStart(page.messages.filter(isReply), first, now.epochMilliseconds, skippedTo)
  }
}

export const readRecent = (reader: Reader, sender: Sender, thread: string): Promise<Recent> =>
  readInTime(readEnd(reader, sender, thread), isRefused)

/** Every answer to a mention in the channel begins a thread, and most of those have nothing else. */
export const threadsIn = (messages: readonly SlackMessage[], { context }: Reader): ChannelPage['threads'] =>
  messages
    .filter(
      ({ reply_count, reply_users = [''] }) => reply_count && reply_users.some((user) => user !== context.botUserId),
    )
    .map(({ ts, latest_reply = ts }) => ({ id: ts, lastAt: msOf(latest_reply) }))

/** A short page isn't the end. Without `latest`, Slack may give the earliest page instead of the latest. */
async function* pagesOf(reader: Reader, { place: channel }: Sender, part: ChannelPart): AsyncGenerator<ChannelPage> {
  const decode = createDecoder(reader, (ts) => messageUrl(undefined, channel, ts))
  const stretch = part !== 'whole' && { oldest: tsOf(part.from), latest: tsOf(part.to) }
  let cursor: string | undefined
  do {
    const request = { channel, limit: LARGEST_PAGE - 1, ...stretch, ...(cursor && { cursor }) }
    const page = await reader.client.conversations.history(request)
    const all = (page.messages ?? []) as readonly SlackMessage[]
    cursor = page.response_metadata?.next_cursor || undefined
    yield {
      messages: await decode(all),
      count: all.length,
      threads: threadsIn(all, reader),
      hasMore: cursor !== undefined || page.has_more === true,
    }
  } while (cursor)
}

/** One of a channel's threads. They're begun in the order of their last messages, so it's the oldest that go unread. */
async function* readWithinLimit(
  reader: Reader,
  sender: Sender,
  thread: string,
  counted: Promise<void>,
): AsyncGenerator<Recent> {
  await counted
  if (!reader.limit.hasRoom()) return yield { messages: [], missing: 'part' }
  for await (const soFar of readEnd(reader, sender, thread, MOST_MESSAGES)) {
    yield soFar
    if (!reader.limit.hasRoom()) return
  }
}

export function readChannelPart(reader: Reader, sender: Sender, part: ChannelPart, ms: number): Promise<Recent> {
  const counted = part === 'whole' ? reader.limit.refresh() : undefined
  const readThread = counted && ((id: string) => readWithinLimit(reader, sender, id, counted))
  return readInTime(readChannel(pagesOf(reader, sender, part), readThread), isRefused, ms)
}

/** The message that began a thread. */
export async function readParent(
  reader: Reader,
  { place: channel }: Sender,
  thread: string,
): Promise<ThreadMessage | undefined> {
  const page = await within(PARENT_MS, fetchReplies(reader, { channel, ts: thread, limit: 1 }))
  const decode = createDecoder(reader, (ts) => messageUrl(undefined, channel, ts, thread))
  return (await decode(((page.messages ?? []) as readonly SlackMessage[]).slice(0, 1)))[0]
}
