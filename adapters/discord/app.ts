// The Discord adapter: connects discord.js to the bot.
//
// For `/concept cap`, the gateway (gateway.ts) sends an interaction. answer.ts reads it (receive.ts) and asks the bot, and respond.ts sends
// the reply (render.ts). Posts that nobody has asked for go through send.ts, which needs no gateway.

import { Events, type Guild, type Message, Status } from 'discord.js'
import type { Adapter } from '../../src/core/platform/adapter.ts'
import { createInFlight } from '../../src/core/platform/deduplicate.ts'
import { reportingRateLimits } from '../../src/core/platform/resend.ts'
import { type AdapterOptions, createMessageHandler } from '../../src/core/platform/respond.ts'
import { createThreadLinks } from '../../src/core/platform/thread-links.ts'
import { within } from '../../src/lib/runtime/timeout.ts'
import { answerInteraction, answerMessage, askerOf, isFreshEdit } from './answer.ts'
import { createChannelSource } from './channel-source.ts'
import type { DiscordConfig } from './config.ts'
import { createConversations } from './conversations.ts'
import { connect, createClient, createListeners, isCurrent } from './gateway.ts'
import { greetServer, keepStoreInStep } from './membership.ts'
import { canRead, fetchRole, namesIn } from './people.ts'
import { isPersonal, serverIdOf } from './receive.ts'
import { bufferedRequest, createPosts } from './send.ts'
import { notePlace, noteRole } from './visibility.ts'
import { reportActivity } from './watching.ts'

export interface DiscordOptions extends AdapterOptions {
  readonly config: DiscordConfig
  readonly prefix: string
  /** How long a start waits until the gateway has let the bot in, in milliseconds. */
  readonly readyMs?: number
}

export interface DiscordAdapter extends Adapter {
  /** Resolves once everything that has arrived is answered. */
  idle(): Promise<void>
}

const READY_MS = 30_000
/** How long a stop waits for what is in flight. The program gives each adapter a second more, in which the lease is given back. */
const DRAIN_MS = 6000

export function createDiscordAdapter(options: DiscordOptions): DiscordAdapter {
  const { bot, config, prefix, claims, store, log, onLimited, readyMs = READY_MS } = options
  const makeRequest = reportingRateLimits(bufferedRequest, onLimited)
  const client = createClient(config, makeRequest, log)
  const posts = createPosts(config, makeRequest)
  const links = createThreadLinks(store)
  const conversations = createConversations(links)
  const inFlight = createInFlight()
  const listeners = createListeners(client, inFlight.run, log)

  /**
   * Fetches a workspace's server, or gives null for a person's own workspace. It skips the cache on a replica that stands by, which has no
   * gateway to keep that up to date.
   */
  async function guildOf(workspace: string): Promise<Guild | null> {
    client.rest.setToken(config.token)
    if (isPersonal(workspace)) return null
    const guild = serverIdOf(workspace)
    return client.guilds.fetch({ guild, force: !isCurrent(client.guilds.cache.get(guild)) })
  }

  const { on } = listeners
  const handleMessage = createMessageHandler(claims)
  const onMessage = (message: Message): Promise<void> => answerMessage(message, bot, handleMessage, conversations)
  on(Events.InteractionCreate, 'an interaction', (interaction) =>
    answerInteraction(interaction, { asker: askerOf(interaction), bot, prefix, conversations }),
  )
  on(Events.MessageCreate, 'a message', onMessage)
  on(Events.MessageUpdate, 'a message', async (_, message) => (isFreshEdit(message) ? onMessage(message) : undefined))
  on(Events.GuildCreate, 'a greeting', (guild) => greetServer(guild, bot, claims))
  on(Events.ChannelCreate, 'noting who reads a channel', (channel) => notePlace(bot, channel))
  on(Events.ChannelUpdate, 'noting who reads a channel', (_, channel) => notePlace(bot, channel))
  on(Events.GuildRoleUpdate, 'noting who reads a channel', (before, role) => noteRole(bot, before, role))
  if (bot.watching) reportActivity(listeners, client, bot.watching)
  const stopRechecking = store && keepStoreInStep(listeners, client, { bot, store, log }, inFlight.run)

  return {
    idle: inFlight.idle,
    channels: createChannelSource(client, guildOf),
    start: () => connect(client, config, readyMs),
    connected: () => client.isReady() && client.ws.shards.some(({ status }) => status === Status.Ready),

    async stop() {
      listeners.removeAll()
      await within(DRAIN_MS, inFlight.idle()).catch(() => {})
      stopRechecking?.()
      await client.destroy()
    },

    // Counted, so that stopping waits for posts too.
    post: (place, reply, key, workspace = '', within = { thread: '', conversation: '' }) =>
      inFlight.run(async () => {
        const { thread, conversation } = within
        const posted = await posts.post(thread || place, reply, key, workspace, within)
        if (posted.outcome !== 'posted' || thread || !conversation) return posted
        // In a channel, only the link tells which conversation a button belongs to.
        const [, ...ids] = posted.reference.split('/')
        for (const id of ids) await links.link({ workspace, place, now: Temporal.Now.instant() }, id, conversation)
        return posted
      }),
    names: async (workspace, people) => namesIn(client, await guildOf(workspace), people),
    isIn: async (workspace, place, person) => canRead(client, await guildOf(workspace), place, person),
    roleOf: async (workspace, person) => fetchRole(await guildOf(workspace), person),
    async member(workspace, place, person) {
      const guild = await guildOf(workspace)
      // This rejects if Discord refuses the bot itself, which `canRead` would take for a no.
      await client.channels.fetch(place, { force: true })
      if (!(await canRead(client, guild, place, person))) return undefined
      return { names: (people) => namesIn(client, guild, people), hasOutsiders: async () => false }
    },
    edit: (reference, reply) => inFlight.run(() => posts.edit(reference, reply)),
    isDirectApart: true,
    repeatableMs: posts.repeatableMs,
  }
}
