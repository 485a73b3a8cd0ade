// Greets a server that adds the bot, and deletes what is stored when the bot, a channel or a message is removed.

import {
  type APIThreadChannel,
  type Client,
  type GatewayMessageDeleteBulkDispatchData,
  type GatewayMessageDeleteDispatchData,
  type Guild,
  MessageFlags,
  PermissionFlagsBits,
  SnowflakeUtil,
} from 'discord.js'
import type { Bot } from '../../src/core/bot.ts'
import type { Claims } from '../../src/core/platform/deduplicate.ts'
import { GREET } from '../../src/core/platform/respond.ts'
import type { Store } from '../../src/store/store.ts'
import { readAsker } from './receive.ts'
import { render } from './render.ts'
import { send } from './send.ts'

const MAY_POST = [PermissionFlagsBits.ViewChannel, PermissionFlagsBits.SendMessages] as const

/** Greets once, in the channel for system messages if the bot may post there. */
export async function greetServer(guild: Guild, bot: Bot, claims: Claims): Promise<void> {
  const now = Temporal.Now.instant()
  const channel = guild.systemChannel
  const me = guild.members.me
  if (!channel || !me || !channel.permissionsFor(me).has(MAY_POST)) return
  if (!(await claims.claim(`discord/greeting/${guild.id}`, now))) return
  // `direct` leaves out the Share button, since everybody sees the greeting anyway.
  const asker = readAsker({ user: me, guildId: guild.id, channelId: channel.id, direct: true, manager: false }, now)
  const { reply } = await bot.answer(GREET, asker)
  await send(render(reply), (message) => channel.send({ ...message, flags: MessageFlags.IsComponentsV2 }))
}

/** The bot was removed from a server. Discord announces a server with an outage by another event. */
export async function forgetServer(guild: Guild, store: Store): Promise<void> {
  await store.appRemoved(`discord:${guild.id}`, Temporal.Now.instant().epochMilliseconds)
}

/** Keeps the data of servers that have added the bot again, also if they did that while it wasn't running. */
export async function keepServers({ guilds }: Client, store: Store): Promise<void> {
  for (const workspace of await store.removedWorkspaces())
    if (guilds.cache.has(workspace.replace('discord:', ''))) await store.appAdded(workspace)
}

/** A channel or thread was deleted. This takes the raw event, because the SDK reports none for an archived thread. */
export async function forgetChannel({ id, guild_id }: { id: string; guild_id?: string }, store: Store): Promise<void> {
  if (guild_id) await store.places.remove(`discord:${guild_id}`, id)
}

/** One message was deleted, or several at once. The event doesn't name their author, whose workspace direct messages are. */
export async function forgetDeleted(
  event: GatewayMessageDeleteDispatchData | GatewayMessageDeleteBulkDispatchData,
  client: Client,
  bot: Bot,
): Promise<void> {
  const { guild_id: guildId = null, channel_id: channelId } = event
  const channel = guildId === null ? await client.channels.fetch(channelId) : null
  const user = { id: channel && 'recipientId' in channel ? channel.recipientId : '', displayName: '' }
  const where = readAsker(
    { user, guildId, channelId, direct: guildId === null, manager: false },
    Temporal.Now.instant(),
  )
  const ids = 'ids' in event ? event.ids : [event.id]
  const writtenAt = ids.map((id) => SnowflakeUtil.timestampFrom(id))
  await bot.forgetMessages?.(where, ids, where.now, writtenAt)
}

/** Discord refuses edits in an archived thread, so its card catches up when the thread is open again. */
export async function wakeThread(thread: APIThreadChannel, bot: Bot): Promise<void> {
  const { id, guild_id, parent_id, thread_metadata } = thread
  if (thread_metadata?.archived !== false) return
  await bot.wakeThread?.({ workspace: `discord:${guild_id}`, place: parent_id ?? '' }, id, Temporal.Now.instant())
}
