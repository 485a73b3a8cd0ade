// Reads the messages of one thread, when somebody there asks for that.

import type { AllMiddlewareArgs } from '@slack/bolt'
import {
  cannotRead,
  type History,
  isBlank,
  MOST_RECENT,
  notInThread,
  PARENT_MS,
  type Recent,
  readInTime,
  readPages,
  type ThreadMessage,
} from '../../src/declarations/history.ts'
import { mention } from '../../src/format/mentions.ts'
import { within } from '../../src/runtime/timeout.ts'
import { isRefused, reasonOf } from './errors.ts'
import { HISTORY_SCOPES } from './manifest.ts'
import { decodeByAuthor, hasPicture, messageUrl, WRITTEN } from './markup.ts'
import { isPerson } from './profiles.ts'
import { type Sender, threadOf } from './receive.ts'
import { retried } from './send.ts'

const PAGE = 200
/** The most that Slack gives at once. */
const LARGEST_PAGE = 1000
const MOST_REQUESTS = 5
/** An app that gets 15 messages a minute has only one request, so the first asks for this much before the question. */
const LAST_MINUTES_MS = 10 * 60_000

interface SlackMessage {
  readonly ts: string
  readonly subtype?: string
  readonly text?: string
  readonly files?: unknown
  readonly user?: string
  readonly team?: string
  readonly user_team?: string
  readonly bot_id?: string
  readonly username?: string
  readonly bot_profile?: { readonly name?: string }
  readonly edited?: { readonly ts: string }
  /** The channels in which it's pinned. */
  readonly pinned_to?: readonly string[]
  readonly reactions?: readonly { readonly name: string }[]
  /** Of a thread's first message. */
  readonly reply_count?: number
  readonly latest_reply?: string
}

const msOf = (ts: string): number => Math.floor(Number(ts) * 1000)

const tsOf = (ms: number): string => (ms / 1000).toFixed(6)

const isPinned = ({ pinned_to = [], reactions = [] }: SlackMessage): boolean =>
  pinned_to.length > 0 || reactions.some(({ name }) => name === 'pushpin')

export interface Reader extends Pick<AllMiddlewareArgs, 'client' | 'context'> {
  /** Whether somebody of this workspace is from another company. */
  isOutside(person: string, team: string): Promise<boolean>
}

/** Makes a function that keeps what people and apps said to each other. It looks each author up once. */
function createDecoder({ client, context, isOutside }: Reader, link: (ts: string) => string) {
  const isTalk = ({ subtype, user, bot_id, text = '' }: SlackMessage): boolean =>
    WRITTEN.includes(subtype) &&
    user !== context.botUserId &&
    (bot_id === undefined || bot_id !== context.botId) &&
    !text.includes(`<@${context.botUserId}`)

  const authors = new Map<string, Promise<{ isApp: boolean; isOutsider: boolean }>>()
  async function lookUp(message: SlackMessage) {
    const { user = '', team, user_team = team } = message
    const isApp = !(await isPerson(client, message))
    return { isApp, isOutsider: !isApp && user_team !== undefined && (await isOutside(user, user_team)) }
  }

  async function decode(message: SlackMessage): Promise<ThreadMessage> {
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
      ...(isPinned(message) && { isPinned: true }),
      at: msOf(ts),
      editedAt: edited && msOf(edited.ts),
      link: link(ts),
      isApp,
      isOutsider,
    }
  }

  return async (messages: readonly SlackMessage[]): Promise<ThreadMessage[]> =>
    (await Promise.all(messages.filter(isTalk).map(decode))).filter((message) => !isBlank(message))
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
    const page = await retried(() => client.conversations.replies(request), seconds)
    const all = (page.messages ?? []) as readonly SlackMessage[]
    const messages = await decode(all.filter(isNew))
    return {
      messages,
      count: all.length,
      lastAt: msOf(all.at(-1)?.ts ?? '0'),
      next: page.response_metadata?.next_cursor || undefined,
    }
  }).catch((error: unknown) => {
    if (reasonOf(error) === 'missing_scope')
      throw cannotRead(
        `I'm not allowed to read threads yet. An admin can add the scopes ${HISTORY_SCOPES.join(' and ')} to the app and reinstall it.`,
      )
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
async function fetchPage({ client }: Reader, channel: string, thread: string, oldest: string | undefined) {
  const page = await client.conversations.replies({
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

/** Slack only pages forwards. So this reads the last minutes, then from the start, and skips the middle of a long thread. */
async function* readEnd(reader: Reader, { place: channel, now }: Sender, thread: string): AsyncGenerator<Recent> {
  const decode = createDecoder(reader, (ts) => messageUrl(undefined, channel, ts, thread))
  const isReply = ({ ts }: SlackMessage): boolean => ts !== thread
  const found = new Map<string, SlackMessage>()
  const lastMinutes = now.epochMilliseconds - LAST_MINUTES_MS
  let isFromStart = lastMinutes <= msOf(thread)
  let next = { oldest: isFromStart ? undefined : tsOf(lastMinutes), skippedTo: 0 }
  for (let requests = 0; requests < MOST_REQUESTS; requests++) {
    const { oldest, skippedTo } = next
    const page = await fetchPage(reader, channel, thread, oldest)
    for (const message of page.messages) found.set(message.ts, message)
    const first = found.get(thread)
    const replies = [...found.values()].filter(isReply).sort((a, b) => Number(a.ts) - Number(b.ts))
    const afterGap = replies.filter(({ ts }) => msOf(ts) >= skippedTo)
    const talk = await decode(afterGap.length > 0 ? afterGap : replies)
    const hasAll = !page.hasMore && skippedTo === 0 && (isFromStart || replies.length === first?.reply_count)
    const messages = [...(await decode(first ? [first] : [])), ...talk.slice(-MOST_RECENT)]
    yield hasAll && talk.length <= MOST_RECENT ? { messages } : { messages, missing: 'part' }

    if (page.hasMore) next = nextStart(page.messages.filter(isReply), first, now.epochMilliseconds, skippedTo)
    else if (hasAll || isFromStart || skippedTo > 0 || talk.length >= MOST_RECENT) return
    else {
      // The last minutes had too few messages, so the thread is read from its start.
      next = { oldest: undefined, skippedTo }
      isFromStart = true
    }
  }
}

export const readRecent = (reader: Reader, sender: Sender, thread: string): Promise<Recent> =>
  readInTime(readEnd(reader, sender, thread), isRefused)

/** The message that began a thread. */
export async function readParent(
  reader: Reader,
  { place: channel }: Sender,
  thread: string,
): Promise<ThreadMessage | undefined> {
  const page = await within(PARENT_MS, reader.client.conversations.replies({ channel, ts: thread, limit: 1 }))
  const decode = createDecoder(reader, (ts) => messageUrl(undefined, channel, ts, thread))
  return (await decode(((page.messages ?? []) as readonly SlackMessage[]).slice(0, 1)))[0]
}
