// Reads the messages of a thread or a channel when somebody there asks for that, and downloads the files that people send.
//
// The Message Content switch of the application is all that this needs. The gateway never asks for that intent, so the text of other
// messages doesn't reach the bot.

import {
  type AnyThreadChannel,
  type Attachment,
  ChannelType,
  type Client,
  type Guild,
  type GuildTextBasedChannel,
  type Message,
  MessageType,
  type NewsChannel,
  PermissionFlagsBits,
  SnowflakeUtil,
  type TextChannel,
} from 'discord.js'
import { type Asker, placeOf } from '../../src/core/asker.ts'
import { download, type SentFile } from '../../src/core/platform/download.ts'
import {
  type ChannelPage,
  type ChannelPart,
  type ChannelReader,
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
} from '../../src/core/platform/history.ts'
import { mention } from '../../src/lib/format/mentions.ts'
import { within } from '../../src/lib/runtime/timeout.ts'
import { isRefusal } from './errors.ts'
import { withoutWaiting } from './gateway.ts'
import { isPreview, readTarget, readWhole } from './receive.ts'
import { factsOf, isOpenThreadIn } from './visibility.ts'

const PAGE = 100
const NO_PERMISSION =
  "I'm not allowed to read this thread. An admin can give me Read Message History in this channel."
export const NO_INTENT =
  "Discord doesn't show me what people wrote. Whoever runs me can turn on Message Content Intent on the application's Bot page."
const NO_ANSWER = "Discord doesn't answer right now. Ask me again in a few minutes."
const ORIGINS = ['https://cdn.discordapp.com', 'https://media.discordapp.net']

/** Discord may leave out a file's media type. */
export const isPicture = ({ contentType, name }: Attachment): boolean =>
  contentType?.startsWith('image/') ?? /\.(?:png|jpe?g|gif|webp)$/i.test(name)

export const downloadFile = (file: Attachment, { rest }: Client): Promise<SentFile> =>
  download(file, { origins: [...ORIGINS, new URL(rest.options.api).origin] })

export const authorOf = ({ author }: Message): string => (author.bot ? author.displayName : mention(author.id))

/** Whether a message has a picture, of its own or in what it forwards. */
export const hasPicture = (message: Message): boolean =>
  [message, ...message.messageSnapshots.values()].some(
    ({ attachments, embeds }) =>
      attachments.some(isPicture) || embeds.some((embed) => embed.image !== null && !isPreview(embed)),
  )

/** Converts a Discord message to the bot's own form: its author, text, forwarded text, times and link. */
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
    at: message.createdTimestamp,
    editedAt: message.editedTimestamp ?? undefined,
    link: message.url,
    isApp: author.bot,
  }
}

const isToBot = ({ mentions, client, guild }: Message): boolean =>
  mentions.users.has(client.user.id) || mentions.roles.has(guild?.roles.botRoleFor(client.user)?.id ?? '')

/** Whether people or apps wrote a message to each other, so that it's neither Discord's, nor the bot's, nor addressed to it. */
export function isWrittenMessage(message: Message): boolean {
  const { system, type, author, client } = message
  return !system && type !== MessageType.ThreadStarterMessage && author.id !== client.user.id && !isToBot(message)
}

const isOwn = ({ system, type, author, client }: Message): boolean =>
  author.id === client.user.id && !system && type !== MessageType.ThreadStarterMessage

/**
 * Converts one of the bot's own messages, and works out whether it answers a message, or a command or button.
 * @param isAbove it began the thread, or the asker replies to it
 * @param mentionedAt when the bot was mentioned there, since only the first part of a long answer is sent as a reply
 */
export function readOwnMessage(message: Message, isAbove: boolean, mentionedAt: readonly number[] = []): OwnMessage {
  const { text, at } = readThreadMessage(message)
  const isReply = message.type === MessageType.Reply || followsMention(at, mentionedAt)
  return { text, at, answers: whatItAnswers(message.webhookId !== null, isReply), isAbove }
}

/** Picks the bot's own messages out of a thread's, and converts them. */
function ownMessages(all: readonly Message[], thread: string): OwnMessage[] {
  const mentionedAt = all.filter((each) => !isOwn(each) && isToBot(each)).map((each) => each.createdTimestamp)
  return all.filter(isOwn).map((each) => readOwnMessage(each, each.id === thread, mentionedAt))
}

/** Whether a message has no content at all, which is how Discord sends it without the Message Content switch. It doesn't hide stickers. */
const isEmptied = ({
  content,
  embeds,
  components,
  attachments,
  stickers,
  messageSnapshots,
  poll,
}: Message): boolean =>
  !content &&
  !poll &&
  embeds.length + components.length + attachments.size + stickers.size + messageSnapshots.size === 0

const readNonBlank = (messages: readonly Message[]): ThreadMessage[] =>
  messages.map(readThreadMessage).filter((message) => !isBlank(message))

const oldestFirst = (messages: Iterable<Message>): Message[] =>
  [...messages].sort((a, b) => (BigInt(a.id) < BigInt(b.id) ? -1 : 1))

/** Fetches the messages that follow an id, oldest first, and what `readPages` needs in order to go on. */
export async function fetchPageAfter({ messages }: GuildTextBasedChannel, after: string) {
  const page = oldestFirst((await messages.fetch({ after, limit: PAGE, cache: false })).values())
  const last = page.at(-1)
  const next = page.length === PAGE ? last?.id : undefined
  return { page, progress: { count: page.length, lastAt: last?.createdTimestamp ?? 0, next } }
}

/** Reads a whole thread, or what was written after `since`. The SDK waits out rate limits by itself. */
export async function readThread(client: Client, place: string, since?: number): Promise<History> {
  const thread = await client.channels.fetch(place).catch((error: unknown) => {
    if (!isRefusal(error)) throw cannotRead(NO_ANSWER)
  })
  if (!thread?.isThread()) throw notInThread()
  let count = 0
  let hasEmptied = false
  const start = since && idBefore(since + 1)
  const history = await readPages(async (cursor) => {
    const after = cursor ?? start
    const { page, progress } = await fetchPageAfter(thread, after || '0')
    // A thread's first message has the thread's id, but it may stand in the parent channel, so it's fetched separately.
    const lacksFirst = !after && !page.some(({ id }) => id === thread.id)
    const first = lacksFirst ? await firstMessageIn(thread) : null
    const written = [first ?? [], page].flat().filter(isWrittenMessage)
    count += page.length
    hasEmptied ||= written.some(isEmptied)
    return { messages: readNonBlank(written), ...progress }
  }).catch((error: unknown) => {
    throw cannotRead(isRefusal(error) ? NO_PERMISSION : NO_ANSWER)
  })
  // Without the permission to read history, Discord sends an empty list instead of an error.
  const isWithheld = count === 0 && !since && (thread.messageCount ?? 0) > 0
  if (isWithheld) throw cannotRead(NO_PERMISSION)
  // Without the Message Content intent, the messages arrive without their text.
  if (hasEmptied && history.messages.length === 0) throw cannotRead(NO_INTENT)
  return history
}

/**
 * Fetches the message that began a thread, or gives null if Discord refuses. A thread's first message has the thread's id. It stands in the
 * channel, except in a forum, and may have been deleted. Without `force`, the SDK returns the gateway's copy while that's the channel's
 * latest message, and that has no text.
 */
export const firstMessageIn = (thread: AnyThreadChannel): Promise<Message | null> =>
  thread
    .fetchStarterMessage({ force: true, cache: false })
    .catch((error: unknown) => (isRefusal(error) ? null : Promise.reject(error)))

/** Makes an id that lies just before all messages of this millisecond. That works because Discord's ids begin with their time. */
export const idBefore = (at: number): string =>
  String((BigInt(Math.floor(at) - SnowflakeUtil.epochNumber) << 22n) - 1n)

/** Yields a channel's messages page by page, going back from `until` or from now. Within a page, the oldest comes first. */
async function* pagesBack({ messages }: GuildTextBasedChannel, until?: number): AsyncGenerator<Message[]> {
  let before = until === undefined ? undefined : idBefore(until + 1)
  for (;;) {
    const page = oldestFirst(
      (await messages.fetch({ limit: PAGE, cache: false, ...(before && { before }) })).values(),
    )
    yield page
    if (page.length !== PAGE) return
    before = page[0]?.id
  }
}

/**
 * Whether Discord keeps the messages from the bot. It reports no error: without the permission it sends no messages, and without the
 * intent it sends them empty.
 */
export function isHidden(all: readonly Message[], hasMessages: boolean): boolean {
  const written = all.filter(isWrittenMessage)
  if (readNonBlank(written).length > 0) return false
  const lacksPermission = all.length === 0 && hasMessages
  return lacksPermission || written.some(isEmptied)
}

/** Whether a thread's first message is a question to the bot, or the bot's answer to one. */
const isQuestionOrAnswer = (first: Message): boolean =>
  isToBot(first) || (first.author.id === first.client.user.id && first.type === MessageType.Reply)

/**
 * Reads a thread backwards from its latest message, and yields all that it has after each page, so that the caller can stop when time
 * is up. As a part of its channel, a thread needs no first message.
 */
async function* readThreadEnd(client: Client, place: string, isOfChannel = false): AsyncGenerator<Recent> {
  const thread = await client.channels.fetch(place)
  if (!thread?.isThread()) return
  if (isOfChannel && thread.type === ChannelType.PrivateThread) return yield { messages: [] }
  const starter = isOfChannel ? null : firstMessageIn(thread).catch(() => undefined)
  let all: Message[] = []
  for await (const page of pagesBack(thread)) {
    all = [...page, ...all]
    if (isHidden(all, Boolean(thread.messageCount))) return yield { messages: [], missing: 'refused' }
    const messages = readNonBlank(all.filter(({ id }) => id !== thread.id).filter(isWrittenMessage))
    // The first message may be slow.
    if (all.length === page.length) yield { messages, missing: 'part' }
    const first = await starter
    const own = ownMessages([first ?? [], all].flat(), thread.id)
    yield {
      messages: [...readNonBlank(first && isWrittenMessage(first) ? [first] : []), ...messages],
      ...(own[0] && { own }),
      // A full page may have older ones before it. `first` is only undefined if fetching it has failed.
      ...((page.length === PAGE || first === undefined) && { missing: 'part' }),
      ...(first && isQuestionOrAnswer(first) && { askedAt: first.createdTimestamp }),
    }
    if (all.length >= (isOfChannel ? MOST_MESSAGES : MOST_RECENT)) return
  }
}

/** Reads the latest messages of a thread for a short time, without waiting out any rate limit. */
export const readRecent = (client: Client, place: string): Promise<Recent> =>
  withoutWaiting(() => readInTime(readThreadEnd(client, place), isRefusal))

class HiddenError extends Error {}

/**
 * Lists a channel's public threads, each with the time of its last known message. The SDK knows the active threads, and learns of an
 * archived one from the message that began it, or from Discord's notice of it.
 */
function threadsIn(channel: TextChannel | NewsChannel, page: readonly Message[]): ChannelPage['threads'] {
  const noticed = page.flatMap(({ type, reference, createdTimestamp: lastAt }) =>
    type === MessageType.ThreadCreated && reference ? { id: reference.channelId, lastAt } : [],
  )
  const known = channel.threads.cache
    .filter(({ type }) => type !== ChannelType.PrivateThread)
    .map(({ id, lastMessageId }) => ({ id, lastAt: SnowflakeUtil.timestampFrom(lastMessageId ?? id) }))
  return [...noticed, ...known]
}

/** Yields a channel's top level page by page, going back in time. Throws a HiddenError if Discord keeps it from the bot. */
async function* pagesOf(channel: TextChannel | NewsChannel, part: ChannelPart): AsyncGenerator<ChannelPage> {
  const { from = 0, to } = part === 'whole' ? {} : part
  const me = channel.guild.members.me
  if (me && !channel.permissionsFor(me).has(PermissionFlagsBits.ReadMessageHistory)) throw new HiddenError()
  let hasText = false
  for await (const page of pagesBack(channel, to)) {
    const within = page.filter(({ createdTimestamp }) => createdTimestamp >= from)
    if (!hasText && isHidden(within, false)) throw new HiddenError()
    const messages = readNonBlank(within.filter(isWrittenMessage))
    hasText ||= messages.length > 0
    yield { messages, count: within.length, threads: threadsIn(channel, page), hasMore: within.length === PAGE }
    if (within.length < PAGE) return
  }
}

/** Creates the reader of the asker's channel. Undefined in a forum, whose posts stand by themselves, and in a voice channel. */
export function channelReaderFor(asker: Asker, guild: Guild): ChannelReader | undefined {
  const channel = guild.channels.cache.get(placeOf(asker))
  if (channel?.type !== ChannelType.GuildText && channel?.type !== ChannelType.GuildAnnouncement) return undefined
  const readThread = (id: string) => readThreadEnd(guild.client, id, true)
  return {
    isTopLevel: asker.channel === undefined,
    async describe(place = channel.id) {
      const { visibility, name } = factsOf(guild.channels.cache.get(place))
      return visibility === 'missing' ? undefined : { name, isPrivate: visibility === 'private' }
    },
    async readThread(id) {
      const thread = await guild.channels.fetch(id).catch((error: unknown) => (isRefusal(error) ? null : undefined))
      if (thread === undefined) return { messages: [], missing: 'part' }
      return isOpenThreadIn(channel.id, thread) ? readRecent(guild.client, id) : { messages: [] }
    },
    read(part, ms) {
      const reading = readChannel(pagesOf(channel, part), part === 'whole' ? readThread : undefined)
      return withoutWaiting(() =>
        readInTime(reading, (error) => error instanceof HiddenError || isRefusal(error), ms),
      )
    },
  }
}

/** The message that this one replies to, or that began its thread. The gateway sends the first without its text, so it's fetched again. */
export async function readParent({ channel, reference, type }: Message): Promise<ThreadMessage | undefined> {
  const id = type === MessageType.Reply ? reference?.messageId : undefined
  async function fetchParent(): Promise<Message | null> {
    if (id) return channel.messages.fetch({ message: id, force: true, cache: false })
    return channel.isThread() ? firstMessageIn(channel) : null
  }
  const parent = await within(PARENT_MS, withoutWaiting(fetchParent))
  return parent && isWrittenMessage(parent) ? readThreadMessage(parent) : undefined
}
