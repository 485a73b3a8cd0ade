// Reads the messages of one thread, when somebody there asks for that.
//
// The Message Content switch of the application is all that this needs. The gateway never asks for that intent, so the text of other
// messages doesn't reach the bot.

import { type AnyThreadChannel, type Client, type Message, MessageType, SnowflakeUtil } from 'discord.js'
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
import { failureOf } from './errors.ts'
import { withoutWaiting } from './gateway.ts'
import { isPreview, readTarget, readWhole } from './receive.ts'

const PAGE = 100
const NO_PERMISSION = "I'm not allowed to read this thread. An admin can give me Read Message History in this channel."
const NO_INTENT =
  "Discord doesn't show me what people wrote. Whoever runs me can turn on Message Content Intent on the application's Bot page."

export const authorOf = ({ author }: Message): string => (author.bot ? author.displayName : mention(author.id))

/** Whether a message has a picture, of its own or in what it forwards. */
export const hasPicture = (message: Message): boolean =>
  [message, ...message.messageSnapshots.values()].some(
    ({ attachments, embeds }) =>
      attachments.some(({ contentType }) => contentType?.startsWith('image/')) ||
      embeds.some((embed) => embed.image !== null && !isPreview(embed)),
  )

export function readThreadMessage(message: Message): ThreadMessage {
  const { content, embeds, components, author } = message
  const forwarded = message.messageSnapshots
    .map(({ content, embeds, components }) => readTarget({ content, embeds, components }))
    .join('\n')
  return {
    author: authorOf(message),
    // People can't write embeds, so theirs are all previews.
    text: readWhole({ content, embeds: author.bot ? embeds : [], components }),
    ...(forwarded && { forwarded }),
    ...(hasPicture(message) && { hasPicture: true }),
    ...((message.pinned || message.reactions.cache.has('📌')) && { isPinned: true }),
    at: message.createdTimestamp,
    editedAt: message.editedTimestamp ?? undefined,
    link: message.url,
    isApp: author.bot,
  }
}

function isTalk({ system, type, author, mentions, client, guild }: Message): boolean {
  const role = guild?.roles.botRoleFor(client.user)
  const isToBot = mentions.users.has(client.user.id) || mentions.roles.has(role?.id ?? '')
  return !system && type !== MessageType.ThreadStarterMessage && author.id !== client.user.id && !isToBot
}

/** Without the Message Content switch, Discord sends messages like this. It doesn't hide stickers. */
const isEmptied = ({ content, embeds, components, attachments, stickers, messageSnapshots, poll }: Message): boolean =>
  !content &&
  !poll &&
  embeds.length + components.length + attachments.size + stickers.size + messageSnapshots.size === 0

const readAll = (messages: readonly Message[]): ThreadMessage[] =>
  messages.map(readThreadMessage).filter((message) => !isBlank(message))

const oldestFirst = (messages: Iterable<Message>): Message[] =>
  [...messages].sort((a, b) => (BigInt(a.id) < BigInt(b.id) ? -1 : 1))

const isRefusal = (error: unknown): boolean => failureOf(error).outcome === 'refused'

/** The SDK waits out rate limits by itself. */
export async function readThread(client: Client, place: string, since?: number): Promise<History> {
  const thread = await client.channels.fetch(place).catch(() => null)
  if (!thread?.isThread()) throw notInThread()
  let [count, emptied] = [0, 0]

  // An id begins with its time, so this one lies just before all messages of the next millisecond.
  const start = since && String((BigInt(since + 1 - SnowflakeUtil.epochNumber) << 22n) - 1n)

  const history = await readPages(async (cursor) => {
    const after = cursor ?? start
    const page = await thread.messages.fetch({ after: after || '0', limit: PAGE, cache: false })
    const all = oldestFirst(page.values())
    // A thread's first message stands in its channel, except in a forum.
    const first = after || page.has(thread.id) ? null : await thread.fetchStarterMessage().catch(() => null)
    const talk = [first ?? [], all].flat().filter(isTalk)
    count += all.length
    emptied += talk.filter(isEmptied).length
    const messages = readAll(talk)
    const last = all.at(-1)
    return {
      messages,
      count: all.length,
      lastAt: last?.createdTimestamp ?? 0,
      next: all.length === PAGE ? last?.id : undefined,
    }
  }).catch((error: unknown) => {
    throw cannotRead(
      isRefusal(error) ? NO_PERMISSION : "Discord doesn't answer right now. Ask me again in a few minutes.",
    )
  })
  // Discord reports neither: without the permission it sends no messages, and without the intent it sends them empty.
  if (count === 0 && !since && (thread.messageCount ?? 0) > 0) throw cannotRead(NO_PERMISSION)
  if (emptied > 0 && history.messages.length === 0) throw cannotRead(NO_INTENT)
  return history
}

/** A thread's first message has the thread's id. It stands in the channel, except in a forum, and may have been deleted. */
const firstMessageIn = (thread: AnyThreadChannel): Promise<Message | null> =>
  thread
    .fetchStarterMessage({ cache: false })
    .catch((error: unknown) => (isRefusal(error) ? null : Promise.reject(error)))

/** Reads backwards from the latest message. */
async function* readEnd(client: Client, place: string): AsyncGenerator<Recent> {
  const thread = await client.channels.fetch(place)
  if (!thread?.isThread()) return
  const starter = firstMessageIn(thread).catch(() => undefined)
  let all: Message[] = []
  for (let hasMore = true; hasMore && all.length < MOST_RECENT; ) {
    const before = all[0]?.id
    const page = await thread.messages.fetch({ limit: PAGE, cache: false, ...(before && { before }) })
    all = [...oldestFirst(page.values()), ...all]
    hasMore = page.size === PAGE
    const talk = all.filter(({ id }) => id !== thread.id).filter(isTalk)
    const messages = readAll(talk)
    const isHidden = messages.length === 0 && (talk.some(isEmptied) || (all.length === 0 && !!thread.messageCount))
    if (isHidden) return yield { messages, missing: 'refused' }
    // The first message may be slow.
    if (!before) yield { messages, missing: 'part' }
    const first = await starter
    const whole = [...readAll(first && isTalk(first) ? [first] : []), ...messages]
    yield hasMore || first === undefined ? { messages: whole, missing: 'part' } : { messages: whole }
  }
}

export const readRecent = (client: Client, place: string): Promise<Recent> =>
  withoutWaiting(() => readInTime(readEnd(client, place), isRefusal))

/** The message that this one replies to, or that began its thread. The gateway sends the first without its text, so it's fetched again. */
export async function readParent({ channel, reference, type }: Message): Promise<ThreadMessage | undefined> {
  const id = type === MessageType.Reply ? reference?.messageId : undefined
  const fetchIt = async (): Promise<Message | null> =>
    id
      ? channel.messages.fetch({ message: id, force: true, cache: false })
      : channel.isThread()
        ? firstMessageIn(channel)
        : null
  const parent = await within(PARENT_MS, withoutWaiting(fetchIt))
  return parent && isTalk(parent) ? readThreadMessage(parent) : undefined
}
