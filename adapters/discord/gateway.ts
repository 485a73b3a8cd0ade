// Connects discord.js to the gateway, listens to its events, and keeps its faults from ending the process.

import { AsyncLocalStorage } from 'node:async_hooks'
import {
  Options as CacheOptions,
  Client,
  type ClientEvents,
  DiscordAPIError,
  DiscordjsError,
  DiscordjsErrorCodes,
  Events,
  GatewayCloseCodes,
  GatewayDispatchEvents,
  GatewayIntentBits,
  type GatewayMessageDeleteBulkDispatchData,
  type GatewayMessageDeleteDispatchData,
  type Guild,
  Partials,
  type RESTOptions,
  Routes,
  Status,
} from 'discord.js'
import { Unreachable } from '../../src/core/platform/adapter.ts'
import type { LogProblem } from '../../src/lib/log.ts'
import { ConfigError } from '../../src/lib/runtime/config.ts'
import { within } from '../../src/lib/runtime/timeout.ts'
import { type DiscordConfig, TOKEN_REJECTED } from './config.ts'

const longestWait = new AsyncLocalStorage<number>()

/** Runs work whose requests fail if a rate limit is longer than `ms`. The SDK would wait it out, and has no such option for one request. */
export const waitingAtMost = <T>(ms: number, work: () => T): T => longestWait.run(ms, work)
export const withoutWaiting = <T>(work: () => T): T => waitingAtMost(-Infinity, work)

/** Whether the gateway is keeping the SDK's copy of a server up to date. The client stays "ready" while it reconnects. */
export const isCurrent = (guild: Guild | undefined): boolean =>
  guild?.available === true && guild.client.isReady() && guild.shard?.status === Status.Ready

/** Creates the discord.js client with small caches, and logs the gateway's failures. */
export function createClient(
  { apiUrl }: DiscordConfig,
  makeRequest: RESTOptions['makeRequest'],
  log: LogProblem,
): Client {
  const client = new Client({
    intents: [GatewayIntentBits.Guilds, GatewayIntentBits.GuildMessages, GatewayIntentBits.DirectMessages],
    shards: 'auto',
    // Direct messages arrive in channels that the SDK hasn't seen before, and edits are of messages that it hasn't kept.
    partials: [Partials.Channel, Partials.Message],
    // Not `repliedUser`, which only a reply to a message needs: the SDK renames it with `delete`, and that makes the whole body slow to serialise.
    allowedMentions: { parse: [] },
    // A question may be deleted before its answer is out.
    failIfNotExists: false,
    // Our messages are already written as Discord's API wants them. By default the SDK checks every key, a fifth of the time of an answer.
    jsonTransformer: (message: unknown) => message,
    // The bot keeps no conversations. By default the SDK caches the last 200 messages of each channel; two are a message and the one that
    // it replies to, which comes with it.
    makeCache: CacheOptions.cacheWithLimits({ ...CacheOptions.DefaultMakeCacheSettings, MessageManager: 2 }),
    rest: {
      api: apiUrl,
      retries: 1,
      timeout: 15_000,
      makeRequest,
      rejectOnRateLimit: ({ retryAfter }) => retryAfter > (longestWait.getStore() ?? Infinity),
    },
  })
  client.on(Events.Error, (error) => log('error', 'the gateway failed', error))
  // The SDK reports only the disconnects after which it gives up.
  client.on(Events.ShardDisconnect, ({ code }) =>
    log(
      'error',
      code === GatewayCloseCodes.AuthenticationFailed
        ? `${TOKEN_REJECTED}, then restart the bot`
        : `Discord closed the gateway for good (${code}). Restart the bot`,
    ),
  )
  // A full cache drops its oldest message to take a new one, and that may be the very message it replies to.
  client.on(Events.Raw, ({ d }: { d?: { channel_id?: string } | null }) => {
    const channel = client.channels.cache.get(d?.channel_id ?? '')
    if (channel?.isTextBased() && channel.messages.cache.size > 0) channel.messages.cache.clear()
  })
  skipUnreadablePackets(client, log)
  return client
}

/**
 * Logs and skips a gateway event that the SDK fails on. The SDK (discord.js 14.28.1) doesn't await the reading of a packet, so one that it
 * can't read would end the process.
 */
function skipUnreadablePackets(client: Client, log: LogProblem): void {
  const manager = client.ws as unknown as { handlePacket: (...args: unknown[]) => unknown }
  const handlePacket = manager.handlePacket.bind(manager)
  manager.handlePacket = (...args) => {
    try {
      return handlePacket(...args)
    } catch (error) {
      log('error', "couldn't read a gateway event", error)
      return false
    }
  }
}

/** Runs work so that a stop waits for it. */
export type Track = (work: () => Promise<void>) => Promise<void>

type Deletion = GatewayMessageDeleteDispatchData | GatewayMessageDeleteBulkDispatchData
export type Listeners = ReturnType<typeof createListeners>

/** Adds listeners whose errors are logged as "`what` failed". Otherwise they would end the process. */
export function createListeners(client: Client, track: Track, log: LogProblem) {
  const events = new Set<keyof ClientEvents>()
  const run = (what: string, work: () => Promise<void>): Promise<void> =>
    track(work).catch((error) => log('error', `${what} failed`, error))

  /** Listens to an event as the gateway sends it, since the SDK drops those about things that it hasn't cached. */
  function onRaw<Data>(event: GatewayDispatchEvents, what: string, listener: (data: Data) => Promise<void>): void {
    client.ws.on(event, (data: Data) => run(what, () => listener(data)))
  }

  return {
    onRaw,
    on<E extends keyof ClientEvents>(event: E, what: string, listener: (...args: ClientEvents[E]) => Promise<void>) {
      events.add(event)
      client.on(event, (...args) => run(what, () => listener(...args)))
    },
    /** Listens for deleted messages: one, or several at once. */
    onDeletion(what: string, listener: (deletion: Deletion) => Promise<void>) {
      onRaw(GatewayDispatchEvents.MessageDelete, what, listener)
      onRaw(GatewayDispatchEvents.MessageDeleteBulk, what, listener)
    },
    removeAll() {
      for (const event of events) client.removeAllListeners(event)
    },
  }
}

export const deletedIds = (deletion: Deletion): string[] => ('ids' in deletion ? deletion.ids : [deletion.id])

/** Resolves once the gateway has let the bot in. Throws a ConfigError if the token is refused, otherwise Unreachable. */
export async function connect(client: Client, { token, apiUrl }: DiscordConfig, timeoutMs: number): Promise<void> {
  try {
    // The SDK would silently go on trying a gateway that doesn't answer.
    await within(timeoutMs, login(client, token))
  } catch (error) {
    const isRejected =
      (error instanceof DiscordjsError && error.code === DiscordjsErrorCodes.TokenInvalid) ||
      (error instanceof DiscordAPIError && error.status === 401)
    throw isRejected ? new ConfigError([TOKEN_REJECTED]) : new Unreachable('Discord', apiUrl, reasonOf(error))
  }
}

/** Logs in to the gateway, and resolves once the client is ready. */
async function login(client: Client, token: string): Promise<void> {
  const gateway = (await client.rest.setToken(token).get(Routes.gatewayBot())) as { readonly url?: unknown } | null
  const url = String(gateway?.url)
  // The SDK connects to any URL that it is given, and a wrong one ends the process.
  if (!/^wss?:/.test(url) || !URL.canParse(url)) throw new TypeError('Discord names no gateway')
  const ready = new Promise<void>((resolve) => client.once(Events.ClientReady, () => resolve()))
  await client.login(token)
  await ready
}

/** Says in a few words why connecting failed. Never quotes what a proxy or another server may have answered in Discord's place. */
function reasonOf(error: unknown): string {
  if (error instanceof TypeError || error instanceof SyntaxError) return "the answer doesn't look like Discord's"
  const { message, code } = error as NodeJS.ErrnoException
  return message || String(code)
}
