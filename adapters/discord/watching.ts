// Tells `/slo watch` where people have talked and which channels are new. The gateway signals every message, without its text.

import {
  type Channel,
  ChannelType,
  type Client,
  type GatewayMessageDeleteBulkDispatchData,
  type GatewayMessageDeleteDispatchData,
  type GatewayThreadDeleteDispatchData,
  type Message,
  SnowflakeUtil,
} from 'discord.js'
import { CLAIMED_MS } from '../../src/core/platform/deduplicate.ts'
import { isWanted, type MessageActivity, type Watching } from '../../src/core/platform/watching.ts'
import { asFound, isWatchable } from './channel-source.ts'
import { isPublic } from './public.ts'
import { isWatchedMessage } from './watched-messages.ts'

type Where = Pick<MessageActivity, 'workspace' | 'place' | 'thread' | 'isWholeThread'>

/** Undefined in direct messages and private threads. */
function locate(channel: Channel | null | undefined): Where | undefined {
  if (!channel || channel.isDMBased() || channel.type === ChannelType.PrivateThread) return undefined
  const [place, thread] = channel.isThread() ? [channel.parentId, channel.id] : [channel.id, '']
  return place ? { workspace: `discord:${channel.guildId}`, place, thread } : undefined
}

async function note(watching: Watching, where: Where | undefined, id: string, change: MessageActivity['change']) {
  if (where && isWanted(watching, where.workspace, where.place, change === 'new'))
    await watching.noteActivity({ ...where, at: SnowflakeUtil.timestampFrom(id), change }, Temporal.Now.instant())
}

export async function noteMessage(watching: Watching, message: Message, change: 'new' | 'edited'): Promise<void> {
  const { channel, id, author, editedTimestamp } = message
  // A pin or a link preview is an update too, but leaves the time of the last edit as it is.
  if (change === 'edited' && Temporal.Now.instant().epochMilliseconds - (editedTimestamp ?? 0) >= CLAIMED_MS) return
  // An update may lack the author, whatever the types say.
  if (!author || isWatchedMessage(message)) await note(watching, locate(channel), id, change)
}

/** The event doesn't say whose message it was, so the bot's own are noted too. */
export async function noteDeleted(
  watching: Watching,
  event: GatewayMessageDeleteDispatchData | GatewayMessageDeleteBulkDispatchData,
  { channels, guilds }: Client,
): Promise<void> {
  const { guild_id = '', channel_id } = event
  const hasWatch = () =>
    guilds.cache.get(guild_id)?.channels.cache.some(({ id }) => watching.wasWatched(`discord:${guild_id}`, id))
  // The SDK forgets archived threads, and only Discord knows which channel one belongs to.
  const channel = channels.cache.get(channel_id) ?? (hasWatch() ? await channels.fetch(channel_id) : undefined)
  for (const id of 'ids' in event ? event.ids : [event.id]) await note(watching, locate(channel), id, 'deleted')
}

/** No event comes for the messages of a deleted thread, so it's noted once, with the time of its first. */
export async function noteDeletedThread(watching: Watching, event: GatewayThreadDeleteDispatchData): Promise<void> {
  const { id, guild_id, parent_id, type } = event
  if (parent_id && type !== ChannelType.PrivateThread)
    await note(
      watching,
      { workspace: `discord:${guild_id}`, place: parent_id, thread: id, isWholeThread: true },
      id,
      'deleted',
    )
}

function foundIfPublic(channel: Channel | undefined) {
  if (!isWatchable(channel) || !isPublic(channel) || !channel.guild.members.me) return undefined
  return { workspace: `discord:${channel.guildId}`, ...asFound(channel, channel.guild.members.me) }
}

/** Notes a public channel that's new, has another name, or has just been opened to everybody or to the bot. */
export async function noteChannel(watching: Watching, channel: Channel, before?: Channel): Promise<void> {
  const [found, known] = [foundIfPublic(channel), foundIfPublic(before)]
  if (!found || (found.name === known?.name && found.isIn === known.isIn)) return
  const { workspace, ...rest } = found
  await watching.noteChannel(workspace, rest, Temporal.Now.instant())
}
