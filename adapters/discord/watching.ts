// Discord's part of `/slo watch`: reports where people have written and which channels are new, and reads those messages.
//
// The gateway signals every message without its text, so the text is fetched when the watch asks for it.

import {
  type AnyThreadChannel,
  type Attachment,
  type Channel,
  ChannelType,
  type Client,
  Events,
  GatewayDispatchEvents,
  type GatewayThreadDeleteDispatchData,
  type GuildTextBasedChannel,
  type Message,
  MessageType,
  SnowflakeUtil,
} from 'discord.js'
import { CLAIMED_MS } from '../../src/core/platform/deduplicate.ts'
import { type Attached, isProseFile, withAttached } from '../../src/core/platform/download.ts'
import { type History, isBlank, nameParts, readPages, type ThreadMessage } from '../../src/core/platform/history.ts'
import {
  type FoundChannel,
  isWanted,
  type MessageActivity,
  type Watching,
  withinLimit,
} from '../../src/core/platform/watching.ts'
import { mention, withoutMentions } from '../../src/lib/format/mentions.ts'
import { deletedIds, type Listeners } from './gateway.ts'
import {
  downloadFile,
  fetchPageAfter,
  firstMessageIn,
  idBefore,
  isHidden,
  isPicture,
  isWrittenMessage,
  NO_INTENT,
  readThreadMessage,
} from './history.ts'
import { workspaceOf } from './receive.ts'
import { asFound, isPublic, isWatchable } from './visibility.ts'

/** Listens for new, edited and deleted messages and for new channels, and tells `/slo watch` of them. */
export function reportActivity({ on, onRaw, onDeletion }: Listeners, client: Client, watching: Watching): void {
  on(Events.MessageCreate, 'noting talk', (message) => noteMessage(watching, message, 'new'))
  on(Events.MessageUpdate, 'noting talk', (_, message) => noteMessage(watching, message, 'edited'))
  // The event doesn't say whose message it was, so the bot's own are noted too.
  onDeletion('noting talk', async (deletion) => {
    const channel = await findChannel(watching, client, deletion.guild_id ?? '', deletion.channel_id)
    for (const id of deletedIds(deletion)) await noteIfWatched(watching, whereIs(channel), id, 'deleted')
  })
  onRaw(GatewayDispatchEvents.ThreadDelete, 'noting talk', noteDeletedThread.bind(undefined, watching))
  on(Events.ChannelCreate, 'noting a channel', (channel) => noteChannel(watching, channel))
  on(Events.ChannelUpdate, 'noting a channel', (before, channel) => noteChannel(watching, channel, before))
}

type Where = Pick<MessageActivity, 'workspace' | 'place' | 'thread' | 'isWholeThread'>

/** The workspace, channel and thread that a Discord channel stands for. Undefined for direct messages and private threads. */
function whereIs(channel: Channel | null | undefined): Where | undefined {
  if (!channel || channel.isDMBased() || channel.type === ChannelType.PrivateThread) return undefined
  const workspace = workspaceOf(channel.guildId)
  if (!channel.isThread()) return { workspace, place: channel.id, thread: '' }
  return channel.parentId ? { workspace, place: channel.parentId, thread: channel.id } : undefined
}

/** Tells `/slo watch` that the message with this id is new, edited or deleted, if its channel is watched. */
async function noteIfWatched(
  watching: Watching,
  where: Where | undefined,
  id: string,
  change: MessageActivity['change'],
) {
  if (where && isWanted(watching, where.workspace, where.place, change === 'new'))
    await watching.noteActivity({ ...where, at: SnowflakeUtil.timestampFrom(id), change }, Temporal.Now.instant())
}

/** Tells `/slo watch` of a message that people wrote to each other, or of a recent edit of one. */
async function noteMessage(watching: Watching, message: Message, change: 'new' | 'edited'): Promise<void> {
  const { channel, id, author, editedTimestamp } = message
  // A pin or a link preview is an update too, but leaves the time of the last edit as it is.
  const sinceEditMs = Temporal.Now.instant().epochMilliseconds - (editedTimestamp ?? 0)
  if (change === 'edited' && sinceEditMs >= CLAIMED_MS) return
  // An update may lack the author, whatever the types say.
  if (!author || isWatchedMessage(message)) await noteIfWatched(watching, whereIs(channel), id, change)
}

/**
 * Finds the channel or thread of a deleted message. The SDK forgets archived threads, and only Discord knows which channel one belongs to.
 * It's only asked if the server has a watch.
 */
async function findChannel(watching: Watching, { channels, guilds }: Client, guildId: string, channelId: string) {
  const cached = channels.cache.get(channelId)
  if (cached) return cached
  const hasWatch = guilds.cache
    .get(guildId)
    ?.channels.cache.some(({ id }) => watching.wasWatched(workspaceOf(guildId), id))
  return hasWatch ? channels.fetch(channelId) : undefined
}

/** No event comes for the messages of a deleted thread, so it's noted once, with the time of its first. */
async function noteDeletedThread(watching: Watching, event: GatewayThreadDeleteDispatchData): Promise<void> {
  const { id, guild_id, parent_id, type } = event
  if (!parent_id || type === ChannelType.PrivateThread) return
  const where: Where = {
    workspace: workspaceOf(guild_id),
    place: parent_id,
    thread: id,
    isWholeThread: true,
  }
  await noteIfWatched(watching, where, id, 'deleted')
}

function describeIfPublic(channel: Channel | undefined): FoundChannel | undefined {
  if (!isWatchable(channel) || !isPublic(channel) || !channel.guild.members.me) return undefined
  return asFound(channel, channel.guild.members.me)
}

/** Notes a public channel that's new, has another name, or has just been opened to everybody or to the bot. */
async function noteChannel(watching: Watching, channel: Channel, before?: Channel): Promise<void> {
  const current = describeIfPublic(channel)
  const earlier = describeIfPublic(before)
  if (!current || channel.isDMBased()) return
  if (current.name === earlier?.name && current.isIn === earlier.isIn) return
  await watching.noteChannel(workspaceOf(channel.guildId), current, Temporal.Now.instant())
}

/** Teams rename a thread when its incident is resolved. */
const isRenaming = ({ type }: Message): boolean => type === MessageType.ChannelNameChange

const isWatchedMessage = (message: Message): boolean => isWrittenMessage(message) || isRenaming(message)

/**
 * What a file adds to a watched message: a text to download, a note that it's unread, or nothing for a picture. Discord turns a paste of
 * over 2,000 characters into message.txt.
 */
function toAttached(file: Attachment, client: Client): Attached | [] {
  const { name: title, size, contentType } = file
  if (isPicture(file)) return []
  const mayBeText = contentType?.startsWith('text/') ?? true
  if (!mayBeText || !isProseFile(title)) return { kind: 'file', title, text: '' }
  return { kind: 'Snippet', title, text: '', whole: { size, download: () => downloadFile(file, client) } }
}

/** Converts a watched message, and adds the text of its files. The renaming of a thread becomes a sentence. */
async function readWithFiles(message: Message): Promise<ThreadMessage> {
  const decoded = readThreadMessage(message)
  if (isRenaming(message)) return { ...decoded, text: `Renamed this thread to "${decoded.text}"` }
  const files = [...message.attachments.values()].flatMap((file) => toAttached(file, message.client))
  return withAttached(decoded, files, Temporal.Now.instant())
}

/** The title as a message of whoever began the thread. Discord suggests the first message's first words, and those add nothing. */
function titleOf({ id, name, ownerId, url }: AnyThreadChannel, first: Message | undefined): ThreadMessage[] {
  const firstWords = nameParts(first?.cleanContent ?? '').join(' ')
  if (firstWords.startsWith(nameParts(name).join(' '))) return []
  const text = `This thread's current title: "${withoutMentions(name)}"`
  const owner = first?.author.id === ownerId ? readThreadMessage(first) : { author: mention(ownerId), isApp: false }
  return [{ author: owner.author, isApp: owner.isApp === true, text, at: SnowflakeUtil.timestampFrom(id), link: url }]
}

/** Reads a channel or thread from a time on, with its text files and the thread's title. The caller has checked that the bot may. */
export async function readSince(channel: GuildTextBasedChannel, from: number): Promise<History> {
  const start = from > SnowflakeUtil.epochNumber ? idBefore(from) : '0'
  const history = await readPages(async (cursor) => {
    const after = cursor ?? start
    const { page, progress } = await fetchPageAfter(channel, after)
    const isThreadStart = channel.isThread() && BigInt(channel.id) > BigInt(after)
    const firstOnPage = page.find(({ id }) => id === channel.id)
    const starter = isThreadStart && !firstOnPage ? await firstMessageIn(channel) : null
    const all = starter ? [starter, ...page] : page
    if (isHidden(all, false)) throw new Error(NO_INTENT)
    const watched = all.filter(isWatchedMessage)
    const messages = isThreadStart && watched.length > 0 ? titleOf(channel, starter ?? firstOnPage) : []
    for (const message of watched) messages.push(await readWithFiles(message))
    return { messages: messages.filter((message) => !isBlank(message)), ...progress }
  })
  return withinLimit(history)
}
