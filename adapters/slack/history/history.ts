// Reads the messages of a thread or a channel, when somebody there asks for that.
//
// history/ has all reading of messages, within Slack's rate limits. For "catch up on this thread", `readThread` pages through
// conversations.replies, and returns what people and apps wrote to each other, without the bot's messages and those addressed to it.

import type { AllMiddlewareArgs, webApi } from '@slack/bolt'
import {
  type ChannelPage,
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
  readChannel,
  readInTime,
  readPages,
  type ThreadMessage,
  whatItAnswers,
} from '../../../src/core/platform/history.ts'
import { compact } from '../../../src/core/reply.ts'
import { mention } from '../../../src/lib/format/mentions.ts'
import { within } from '../../../src/lib/runtime/timeout.ts'
import { isRefused, reasonOf } from '../errors.ts'
import { type Author, isPerson, type SlackUser } from '../lookups/people.ts'
import { HISTORY_SCOPES } from '../manifest.ts'
import { decodeByAuthor, hasPicture, messageUrl, WRITTEN } from '../markup.ts'
import { type Sender, threadOf } from '../receive.ts'
import { retried } from '../send.ts'
import type { ReadLimit } from './read-limit.ts'

const PAGE = 200
/** The most that Slack gives at once. */
export const LARGEST_PAGE = 1000
const MOST_REQUESTS = 5

export interface PostedMessage {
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

/** Converts Slack's timestamp to epoch milliseconds: "1700000000.000100" gives 1700000000000. */
export const msOf = (ts: string): number => Math.floor(Number(ts) * 1000)

export const tsOf = (ms: number): string => (ms / 1000).toFixed(6)

export interface Reader extends Pick<AllMiddlewareArgs, 'client' | 'context'> {
  fetchUser(person: string): Promise<SlackUser | undefined>
  /** Whether a person or an app is from another company. */
  isOutside(author: Author): Promise<boolean>
  readonly limit: ReadLimit
}

/** One page of a thread or a channel. `cursor` is undefined on the last one. */
export function readPage(page: webApi.ConversationsRepliesResponse | webApi.ConversationsHistoryResponse) {
  const cursor = page.response_metadata?.next_cursor || undefined
  const messages = (page.messages ?? []) as readonly PostedMessage[]
  return { messages, cursor, hasMore: cursor !== undefined || page.has_more === true }
}

/** Fetches one page of a thread, and counts that towards the rate limit. */
export async function fetchReplies({ client, limit }: Reader, request: webApi.ConversationsRepliesArguments) {
  limit.count()
  return readPage(await client.conversations.replies(request))
}

/** When the last of some messages was written, or 0 if there are none. */
export const lastAtOf = (messages: readonly PostedMessage[]): number => msOf(messages.at(-1)?.ts ?? '0')

const isToBot = ({ text = '' }: PostedMessage, { context }: Pick<Reader, 'context'>): boolean =>
  text.includes(`<@${context.botUserId}`)

const isOfBot = ({ user, bot_id }: PostedMessage, { context }: Pick<Reader, 'context'>): boolean =>
  (user !== undefined && user === context.botUserId) || (bot_id !== undefined && bot_id === context.botId)

/** Whether people or apps wrote a message to each other, so that it's neither the bot's nor addressed to it. */
export const isWrittenMessage = (
  message: PostedMessage,
  reader: Pick<Reader, 'context'>,
  subtypes = WRITTEN,
): boolean => subtypes.includes(message.subtype) && !isOfBot(message, reader) && !isToBot(message, reader)

/** The bot's own messages in a thread. What went through the response URL of a command or a button has no user. */
function ownMessages(all: readonly PostedMessage[], thread: string, reader: Reader): OwnMessage[] {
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
export function createMessageDecoder(
  { fetchUser, isOutside }: Reader,
  channel: string,
  thread?: string,
  domain?: string,
) {
  const authors = new Map<string, Promise<{ isApp: boolean; isOutsider: boolean }>>()
  async function lookUp(message: PostedMessage) {
    const team = message.user_team ?? message.team ?? message.bot_profile?.team_id
    const isApp = !(await isPerson(fetchUser, message))
    return { isApp, isOutsider: await isOutside({ person: message.user, team }) }
  }

  return async (message: PostedMessage): Promise<ThreadMessage> => {
    const { ts, user = '', bot_id, edited } = message
    const { isApp, isOutsider } = await authors.getOrInsertComputed(`${user} ${bot_id}`, () => lookUp(message))
    const { text, forwarded } = decodeByAuthor({ text: '', ...message }, bot_id !== undefined)
    return {
      author: isApp ? (message.username ?? message.bot_profile?.name ?? 'An app') : mention(user),
      text,
      ...(forwarded && { forwarded }),
      ...(hasPicture(message) && { hasPicture: true }),
      at: msOf(ts),
      editedAt: edited && msOf(edited.ts),
      link: messageUrl(domain, channel, ts, thread),
      isApp,
      isOutsider,
    }
  }
}

/** Makes a function that decodes what people and apps said to each other, and drops all other messages. */
function createDecoder(reader: Reader, channel: string, thread?: string, domain?: string) {
  const decode = createMessageDecoder(reader, channel, thread, domain)
  return async (messages: readonly PostedMessage[]): Promise<ThreadMessage[]> => {
    const written = messages.filter((message) => isWrittenMessage(message, reader))
    const decoded = await Promise.all(written.map(decode))
    return decoded.filter((message) => !isBlank(message))
  }
}

/** Tells the asker why Slack didn't give a thread. */
function whyUnread(error: unknown): string {
  if (!isRefused(error)) return "Slack doesn't answer right now. Ask me again in a few minutes."
  const reason = reasonOf(error)
  if (reason !== 'missing_scope')
    return `Slack won't show me this thread (${reason}). Check that I'm in this channel.`
  const { provided = '' } = (error as { data: { provided?: string } }).data
  const lacking = HISTORY_SCOPES.filter((scope) => !provided.split(',').includes(scope))
  // If the token has all that the manifest asks for, this is a group DM, which would need mpim:history.
  if (lacking.length === 0)
    return "I don't read group DMs. Ask me in a channel, or paste the messages under “catch up”."
  const scopes = `${lacking.length > 1 ? 'scopes' : 'scope'} ${lacking.join(' and ')}`
  return `I'm not allowed to read threads yet. An admin can add the ${scopes} to the app and reinstall it.`
}

/** Reads the sender's thread from its start, or what was written there after a time. Throws a refusal if it can't. */
export async function readThread(reader: Reader, sender: Sender, after = 0): Promise<History> {
  const thread = threadOf(sender)
  if (thread === undefined) throw notInThread()
  const { url } = await retried(() => reader.client.auth.test())
  const domain = /^https:\/\/([\w.-]+)\.slack\.com/.exec(url ?? '')?.[1]
  const decode = createDecoder(reader, sender.place, thread, domain)
  const request = {
    channel: sender.place,
    ts: thread,
    limit: PAGE,
    ...(after > 0 && { oldest: tsOf(after) }),
  }
  // Slack repeats the first message on every page.
  const seen = new Set<string>()
  function isNew({ ts }: PostedMessage): boolean {
    if (seen.has(ts)) return false
    seen.add(ts)
    return msOf(ts) > after
  }

  return readPages(async (cursor, seconds) => {
    const page = await retried(() => fetchReplies(reader, { ...request, ...(cursor && { cursor }) }), seconds)
    const messages = await decode(page.messages.filter(isNew))
    return {
      messages,
      count: page.messages.length,
      lastAt: lastAtOf(page.messages),
      next: page.cursor,
    }
  }).catch((error: unknown) => {
    throw cannotRead(whyUnread(error))
  })
}

/**
 * Where the last page of a thread probably begins, going by the pace of a full page. It takes the earlier of two guesses, because a
 * thread is often quiet for hours after an incident. Reading goes on from there.
 */
function startOfLastPage(page: readonly PostedMessage[], first: PostedMessage | undefined, now: number): number {
  const from = msOf(page[0]?.ts ?? '0')
  const msPerMessage = (lastAtOf(page) - from) / page.length
  // A little less than a page, so that it still fits if the pace has picked up.
  const count = page.length * 0.8
  const lastReplyAt = first?.latest_reply ? msOf(first.latest_reply) : now
  const guessFromEnd = lastReplyAt - count * msPerMessage
  if (!first?.reply_count) return guessFromEnd
  const guessFromStart = from + (first.reply_count - count) * msPerMessage
  return Math.min(guessFromEnd, guessFromStart)
}

/** Where to read on after a full page of replies: right behind it, or further on. The middle of a thread is only skipped once. */
function nextStart(page: readonly PostedMessage[], first: PostedMessage | undefined, now: number, skippedTo: number) {
  const guess = skippedTo > 0 ? 0 : startOfLastPage(page, first, now)
  if (guess > lastAtOf(page) + 1) return { oldest: tsOf(guess), skippedTo: guess }
  return { oldest: page.at(-1)?.ts, skippedTo }
}

/**
 * Reads the end of a thread, and yields all that it has after each request. Slack only pages forwards, so this reads from the start and
 * skips the middle of a long thread. An app that gets one request a minute then has all of a short thread, however old that is.
 */
async function* readThreadEnd(
  reader: Reader,
  sender: Sender,
  thread: string,
  most = MOST_RECENT,
): AsyncGenerator<Recent> {
  const { place: channel, now } = sender
  const decode = createDecoder(reader, channel, thread)
  const isReply = ({ ts }: PostedMessage): boolean => ts !== thread
  const fetched = new Map<string, PostedMessage>()
  let next: ReturnType<typeof nextStart> = { oldest: undefined, skippedTo: 0 }
  for (let requests = 0; requests < MOST_REQUESTS; requests++) {
    const { oldest, skippedTo } = next
    // Every page has the thread's first message too.
    const page = await fetchReplies(reader, { channel, ts: thread, limit: LARGEST_PAGE, ...(oldest && { oldest }) })
    for (const message of page.messages) fetched.set(message.ts, message)
    const first = fetched.get(thread)
    const replies = [...fetched.values()].filter(isReply).sort((a, b) => Number(a.ts) - Number(b.ts))
    const afterGap = replies.filter(({ ts }) => msOf(ts) >= skippedTo)
    const written = await decode(afterGap.length > 0 ? afterGap : replies)
    const own = ownMessages(compact([first, ...replies.slice(-most)]), thread, reader)
    const hasAll = !page.hasMore && skippedTo === 0 && written.length <= most
    yield {
      messages: [...(await decode(compact([first]))), ...written.slice(-most)],
      ...(own.length > 0 && { own }),
      ...(!hasAll && { missing: 'part' }),
      ...(first && isToBot(first, reader) && { askedAt: msOf(thread) }),
    }
    if (!page.hasMore) return
    next = nextStart(page.messages.filter(isReply), first, now.epochMilliseconds, skippedTo)
  }
}

export const readRecent = (reader: Reader, sender: Sender, thread: string): Promise<Recent> =>
  readInTime(readThreadEnd(reader, sender, thread), isRefused)

/** The threads in which people have replied. Every answer to a mention in the channel begins a thread, and most of those have nothing else. */
export function threadsIn(messages: readonly PostedMessage[], { context }: Reader): ChannelPage['threads'] {
  const hasPeople = ({ reply_count, reply_users }: PostedMessage) =>
    reply_count && (reply_users?.some((user) => user !== context.botUserId) ?? true)
  return messages.filter(hasPeople).map(({ ts, latest_reply = ts }) => ({ id: ts, lastAt: msOf(latest_reply) }))
}

/** The pages of a channel's top level. A short page isn't the end. Without `latest`, Slack may give the earliest page instead of the latest. */
async function* pagesOf(reader: Reader, { place: channel }: Sender, part: ChannelPart): AsyncGenerator<ChannelPage> {
  const decode = createDecoder(reader, channel)
  const stretch = part !== 'whole' && { oldest: tsOf(part.from), latest: tsOf(part.to) }
  let cursor: string | undefined
  do {
    const request = { channel, limit: LARGEST_PAGE - 1, ...stretch, ...(cursor && { cursor }) }
    const page = readPage(await reader.client.conversations.history(request))
    const { messages, hasMore } = page
    yield {
      messages: await decode(messages),
      count: messages.length,
      threads: threadsIn(messages, reader),
      hasMore,
    }
    cursor = page.cursor
  } while (cursor)
}

/** Reads one of a channel's threads while the rate limit has room. They're begun with the latest, so it's the oldest that go unread. */
async function* readWithinLimit(
  reader: Reader,
  sender: Sender,
  thread: string,
  counted: Promise<void>,
): AsyncGenerator<Recent> {
  await counted
  if (!reader.limit.hasRoom()) return yield { messages: [], missing: 'part' }
  for await (const soFar of readThreadEnd(reader, sender, thread, MOST_MESSAGES)) {
    yield soFar
    if (!reader.limit.hasRoom()) return
  }
}

/** Reads a stretch of the sender's channel, or all of it with its threads, for `ms` at most. */
export function readChannelPart(reader: Reader, sender: Sender, part: ChannelPart, ms: number): Promise<Recent> {
  const counted = part === 'whole' ? reader.limit.refresh() : undefined
  const readThread = counted && ((id: string) => readWithinLimit(reader, sender, id, counted))
  return readInTime(readChannel(pagesOf(reader, sender, part), readThread), isRefused, ms)
}

/** The message that began a thread. */
export async function readParent(
  reader: Reader,
  { place }: Sender,
  thread: string,
): Promise<ThreadMessage | undefined> {
  const page = await within(PARENT_MS, fetchReplies(reader, { channel: place, ts: thread, limit: 1 }))
  const [parent] = await createDecoder(reader, place, thread)(page.messages.slice(0, 1))
  return parent
}
