// The Slack adapter: connects @slack/bolt to the bot.
//
// Somebody types `/concept cap`. connection/ checks the payload, and receive.ts turns it into an input and its sender. lookups/ adds
// what the payload doesn't say, answer.ts asks the bot, render/ turns the reply into blocks, and send.ts sends those.

import { setTimeout as pause } from 'node:timers/promises'
import { App, webApi } from '@slack/bolt'
import { type Adapter, Unreachable } from '../../src/core/platform/adapter.ts'
import { createInFlight } from '../../src/core/platform/deduplicate.ts'
import type { HttpOptions } from '../../src/core/platform/http-server.ts'
import { reportingRateLimits } from '../../src/core/platform/resend.ts'
import type { AdapterOptions } from '../../src/core/platform/respond.ts'
import { createThreadLinks } from '../../src/core/platform/thread-links.ts'
import { ConfigError } from '../../src/lib/runtime/config.ts'
import { placeStates } from '../../src/store/queries/place-states.ts'
import type { Store } from '../../src/store/store.ts'
import { type AnswerInput, addMessageListeners, answerCommand, type PublishHome } from './answer.ts'
import { addControlListeners } from './answer-controls.ts'
import type { SlackConfig } from './config.ts'
import { createBoltLogger, createFetch } from './connection/connection.ts'
import { connectByHttp } from './connection/http.ts'
import { connectBySocket } from './connection/socket.ts'
import { reasonOf, tokenProblem } from './errors.ts'
import { followChannels, followRemovals } from './events.ts'
import { downloadFile, postWithPictures } from './files.ts'
import { createChannelSource } from './history/channel-source.ts'
import { addGreetings, buildAndPublishHome } from './home.ts'
import { createInfos } from './lookups/channels.ts'
import { createGuests } from './lookups/people.ts'
import { createProfiles, createUnaskedLookups } from './lookups/profiles.ts'
import { createSenders } from './lookups/senders.ts'
import { scopesOf } from './manifest.ts'
import { createInstall, createWithClient, type WithClient } from './oauth/install.ts'
import { isSlackWorkspace, isTeamId, threadOf, workspaceOf } from './receive.ts'
import { type Client, createRespond, post, updateIn } from './send.ts'

/** The port and its pages are only served if Slack's requests come by HTTP. */
interface SlackOptions extends AdapterOptions, HttpOptions {
  readonly config: SlackConfig
  /** Lists each workspace's people from the start. Otherwise the first answer that needs them does. */
  readonly preloadsPeople?: boolean
}

export interface SlackAdapter extends Adapter {
  /** The port that HTTP is served on; the system chooses one if the configuration says 0. */
  port(): number
  /** Resolves once everything that has arrived is answered. */
  idle(): Promise<void>
}

const INSTALL_CHECK_EVERY_MS = 10 * 60_000
const PRELOAD_EVERY_MS = 60_000
/** The other workspaces' people are listed when they're needed. */
const MOST_PRELOADED = 100

/** Does some work again and again until `signal` aborts. A failure is left to the next round. */
async function repeat(everyMs: number, signal: AbortSignal, work: () => Promise<void>): Promise<void> {
  while (!signal.aborted) {
    await work().catch(() => {})
    await pause(everyMs, undefined, { signal, ref: false }).catch(() => {})
  }
}

/**
 * Keeps the data of a workspace that was marked as removed, if the app is back. Slack sends no event when an app with a single token is
 * installed again, so a token that works is the proof.
 */
async function keepIfInstalled(client: Client, store: Store): Promise<void> {
  const removed = await store.removedWorkspaces()
  if (!removed.some(isSlackWorkspace)) return
  const { team_id } = await client.auth.test()
  await store.appAdded(workspaceOf(team_id ?? ''))
}

export function createSlackAdapter(options: SlackOptions): SlackAdapter {
  const { bot, config, claims, store, log, onLimited } = options
  const { apiUrl, mode } = config
  const fetch = reportingRateLimits(createFetch(), onLimited)
  const clientOptions: webApi.WebClientOptions = {
    slackApiUrl: apiUrl,
    fetch,
    timeout: 10_000,
    rejectRateLimitedCalls: true,
    retryConfig: { retries: 0 },
  }
  const logger = createBoltLogger(log)
  const wiring = { clientOptions, logger, log }
  const scopes = scopesOf(bot.readsThreads, bot.watching !== undefined)
  const install = mode.kind === 'oauth' ? createInstall(mode, wiring, store, scopes) : undefined
  const respond = createRespond(fetch)
  const connection =
    mode.kind === 'socket'
      ? connectBySocket(mode.appToken, wiring, respond)
      : connectByHttp(mode.signingSecret, wiring, options, install)
  const app = new App({
    ...(config.botToken !== undefined && { token: config.botToken }),
    receiver: connection.receiver,
    clientOptions,
    logger,
    deferInitialization: true,
    ignoreSelf: true,
    // Bolt would keep state for each conversation.
    convoStore: false,
  })
  app.error(async (error) => log('error', 'a listener failed', error))

  const stopping = new AbortController()
  const { signal } = stopping
  const installations = install?.installations
  const guests = createGuests(clientOf, signal)
  const infos = createInfos()
  const lookUp = createProfiles(guests, infos)
  const links = createThreadLinks(store)
  const { locate, storedUnder, limitOf } = createSenders(store, !install, { guests, infos }, log)
  /** Adds what the payload lacks (the conversation, the files' contents and profile lookups), and asks the bot. */
  const answer: AnswerInput = async (client, input, sender, files) => {
    const thread = threadOf(sender)
    const linked = thread && { thread, conversation: { id: await links.resolve(sender, thread) } }
    const downloaded = files && (await Promise.all(files.map((file) => downloadFile(client, file))))
    const asker = { ...sender, ...linked, ...lookUp(client, sender) }
    return bot.answer(downloaded ? { ...input, files: downloaded } : input, asker)
  }
  const publishHome: PublishHome = (client, sender) => buildAndPublishHome(bot, answer, lookUp, client, sender)
  const services = {
    bot,
    answer,
    publishHome,
    locate,
    storedUnder,
    guests,
    infos,
    respond,
    claims,
    links,
  }
  const inFlight = createInFlight()
  // Commands are answered here because Bolt would first ask every listener whether it wants them.
  app.use((args) => inFlight.run(() => ('command' in args ? answerCommand(services, args) : args.next())))
  followChannels(app, services)
  addMessageListeners(app, services)
  addControlListeners(app, services)
  addGreetings(app, services)
  if (store) followRemovals(app, store, installations, services)

  const withClient: WithClient = installations
    ? createWithClient(installations, clientOptions)
    : (_, work) => work(app.client)

  /** The client with a workspace's own token, or with the app's only one. */
  async function clientOf(workspace: string): Promise<Client> {
    const token = await installations?.token(workspace)
    return token === undefined ? app.client : new webApi.WebClient(token, clientOptions)
  }

  /** The workspaces with a stored channel. Before the first one, that of the app's only token. */
  async function workspacesInUse(): Promise<string[]> {
    const stored = (await (await store?.())?.use(placeStates).due(Number.MAX_SAFE_INTEGER)) ?? []
    const onSlack = stored.filter(isSlackWorkspace)
    if (install || onSlack.length > 0) return onSlack
    return [(await app.client.auth.test()).team_id].filter(isTeamId).map(workspaceOf)
  }

  /** Loads the lists of people ahead, so that no answer has to wait for one. */
  async function preloadPeople(): Promise<void> {
    for (const workspace of (await workspacesInUse()).slice(0, MOST_PRELOADED)) guests.preload(workspace)
  }

  return {
    ...createUnaskedLookups(clientOf, guests, infos),
    port: connection.port,
    idle: inFlight.idle,
    connected: connection.connected,
    channels: createChannelSource(clientOf, limitOf, claims, { guests, infos }, signal),

    async start() {
      // First, so that the health pages are up while the database is away.
      await connection.listen()
      await installations?.check()
      try {
        await app.init()
        await connection.open()
        // It's repeated because the database may be away at first.
        if (store && !install)
          void repeat(INSTALL_CHECK_EVERY_MS, signal, async () => keepIfInstalled(app.client, await store()))
        if (options.preloadsPeople) void repeat(PRELOAD_EVERY_MS, signal, preloadPeople)
      } catch (error) {
        const problem = tokenProblem(error, 'SLACK_BOT_TOKEN')
        if (problem !== undefined) throw new ConfigError([problem])
        throw error instanceof ConfigError ? error : new Unreachable('Slack', apiUrl, reasonOf(error))
      }
    },

    async stop() {
      stopping.abort()
      await connection.close(inFlight.idle)
      await install?.idle()
    },

    async post(place, reply, _, workspace, within) {
      const thread = within?.thread || undefined
      const posted = await withClient(workspace, (client) =>
        // A place such as "@U123" is a direct chat, for which Slack takes the person's id as the channel.
        postWithPictures(client, reply, place.replace(/^@/, ''), thread),
      )
      // The thread under a message in the channel goes on with its conversation.
      if (posted.outcome === 'posted' && workspace && within?.conversation && !thread) {
        const [, ts = ''] = posted.reference.split('/')
        await links.link({ workspace, place, now: Temporal.Now.instant() }, ts, within.conversation)
      }
      return posted
    },

    edit(reference, reply, workspace) {
      const [channel = '', ts = ''] = reference.split('/')
      return withClient(workspace, (client) => post(reply, updateIn(client, channel, ts)))
    },
  }
}
