// Greets a server that adds the bot, and keeps the store in step when the bot, a channel or a message is removed.

import {
  type APIThreadChannel,
  ChannelType,
  type Client,
  Events,
  GatewayDispatchEvents,
  type Guild,
  MessageFlags,
  PermissionFlagsBits,
  type REST,
  RESTJSONErrorCodes,
  Routes,
  SnowflakeUtil,
} from 'discord.js'
import type { Bot } from '../../src/core/bot.ts'
import type { Claims } from '../../src/core/platform/deduplicate.ts'
import { type AdapterOptions, GREET } from '../../src/core/platform/respond.ts'
import type { UncheckedThread } from '../../src/store/schema.ts'
import type { Store } from '../../src/store/store.ts'
import { ignoring, isRefusal } from './errors.ts'
import { deletedIds, type Listeners, type Track } from './gateway.ts'
import { readAsker, serverIdOf, workspaceOf } from './receive.ts'
import { render } from './render.ts'
import { send } from './send.ts'

const MAY_POST = [PermissionFlagsBits.ViewChannel, PermissionFlagsBits.SendMessages] as const
const RECHECK_MS = 60_000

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

/** Listens to the events that change what is stored. Returns a function that cancels a check which is still to come. */
export function keepStoreInStep(
  { on, onRaw, onDeletion }: Listeners,
  client: Client,
  { bot, store, log }: Required<Pick<AdapterOptions, 'bot' | 'store' | 'log'>>,
  track: Track,
): () => void {
  let recheck: NodeJS.Timeout | undefined
  /** Checks which stored threads are private, and tries again in a minute if that fails. */
  async function checkOrRetry(): Promise<void> {
    try {
      await checkThreads(client.rest, await store())
    } catch (error) {
      log('warn', 'checking which threads are private failed, will retry', error)
      clearTimeout(recheck)
      recheck = setTimeout(() => track(checkOrRetry), RECHECK_MS).unref()
    }
  }

  for (const event of [Events.GuildCreate, Events.ShardReady] as const)
    on(event, 'keeping the data of a server', async () => keepServers(client, await store()).finally(checkOrRetry))
  // The SDK only reports changes of the threads that it has cached, and it forgets archived ones.
  onRaw(GatewayDispatchEvents.ThreadUpdate, 'waking a thread', (thread: APIThreadChannel) => wakeThread(thread, bot))
  // Nor does it report the deletion of a message that it hasn't cached.
  onDeletion('forgetting a deleted message', (deletion) =>
    forgetMessages(deletion.guild_id ?? null, deletion.channel_id, deletedIds(deletion), client, bot),
  )
  // The bot was removed from a server. Discord announces a server with an outage by another event.
  on(Events.GuildDelete, 'a removal', async ({ id }) => {
    await (await store()).appRemoved(workspaceOf(id), Temporal.Now.instant().epochMilliseconds)
  })
  // The SDK reports no deletion of an archived thread.
  for (const event of [GatewayDispatchEvents.ChannelDelete, GatewayDispatchEvents.ThreadDelete])
    onRaw(event, 'a removal', async ({ id, guild_id }: { id: string; guild_id?: string }) => {
      const { places } = await store()
      if (guild_id) await places.remove(workspaceOf(guild_id), id)
    })
  return () => clearTimeout(recheck)
}

/** Keeps the data of servers that have added the bot again, also if they did that while it wasn't running. */
async function keepServers({ guilds }: Client, store: Store): Promise<void> {
  for (const workspace of await store.removedWorkspaces())
    if (guilds.cache.has(serverIdOf(workspace))) await store.appAdded(workspace)
}

/**
 * Tells the bot to forget deleted messages. The event doesn't name the author of deleted messages. Direct messages are that person's
 * workspace, so it's looked up.
 */
async function forgetMessages(
  guildId: string | null,
  channelId: string,
  ids: string[],
  client: Client,
  bot: Bot,
): Promise<void> {
  const direct = guildId === null
  const channel = direct ? await client.channels.fetch(channelId) : null
  const user = { id: channel && 'recipientId' in channel ? channel.recipientId : '', displayName: '' }
  const where = readAsker({ user, guildId, channelId, direct, manager: false }, Temporal.Now.instant())
  const writtenAt = ids.map((id) => SnowflakeUtil.timestampFrom(id))
  await bot.forgetMessages?.(where, ids, where.now, writtenAt)
}

/**
 * Tells the bot that a thread is no longer archived. Discord refuses edits in an archived thread, so its card catches up when the thread is
 * open again.
 */
async function wakeThread(thread: APIThreadChannel, bot: Bot): Promise<void> {
  const { id, guild_id, parent_id, thread_metadata } = thread
  if (thread_metadata?.archived !== false) return
  await bot.wakeThread?.({ workspace: `discord:${guild_id}`, place: parent_id ?? '' }, id, Temporal.Now.instant())
}

/**
 * Asks Discord, once for each, whether the threads that earlier versions stored entries for are private. Rejects if Discord fails.
 * A thread that the bot may not look at stays unchecked, and is asked about at the next start.
 */
async function checkThreads(rest: REST, { uncheckedThreads }: Store): Promise<void> {
  for (const thread of await uncheckedThreads.list()) {
    try {
      const isClosed = await isPrivate(rest, thread)
      await uncheckedThreads.settle(thread, isClosed, Temporal.Now.instant().epochMilliseconds)
    } catch (error) {
      if (!isRefusal(error)) throw error
    }
  }
}

/** Asks Discord whether a stored thread is private. One that's gone counts as private, unless its first message is still in the channel. */
async function isPrivate(rest: REST, { place, thread }: UncheckedThread): Promise<boolean> {
  const channel = await rest.get(Routes.channel(thread)).catch(ignoring(RESTJSONErrorCodes.UnknownChannel))
  if (channel !== undefined) return (channel as { type: ChannelType }).type === ChannelType.PrivateThread
  // It's a chain of replies, or a thread that was deleted. A chain and a public thread have the id of a message in the channel.
  const message = await rest
    .get(Routes.channelMessage(place, thread))
    .catch(ignoring(RESTJSONErrorCodes.UnknownMessage))
  return message === undefined
}
