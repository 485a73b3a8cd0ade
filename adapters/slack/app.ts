// The Slack adapter: connects @slack/bolt to the bot.

import { App, webApi } from '@slack/bolt'
import { type Adapter, Unreachable } from '../../src/core/platform/adapter.ts'
import type { HttpOptions } from '../../src/core/platform/http-server.ts'
import { createInFlight } from '../../src/core/platform/in-flight.ts'
import { reportingRateLimits } from '../../src/core/platform/resend.ts'
import type { AdapterOptions } from '../../src/core/platform/respond.ts'
import { createThreadLinks } from '../../src/core/platform/thread-links.ts'
import { ConfigError } from '../../src/lib/runtime/config.ts'
import { placeStates } from '../../src/store/place-states.ts'
import { type AnswerInput, addListeners, createCommandListener } from './answer.ts'
import { createChannelSource } from './channel-source.ts'
import { createChannels, isInChannel } from './channels.ts'
import { isGuestUser } from './company.ts'
import type { SlackConfig } from './config.ts'
import { createBoltLogger } from './connection.ts'
import { isHidden, reasonOf, tokenProblem } from './errors.ts'
import { createFetch } from './fetch.ts'
import { downloadFiles, postWithPictures } from './files.ts'
import { addJoins, createGuests, keepPeopleFresh, listMembers } from './guests.ts'
import { createHomePublisher } from './home.ts'
import { connectByHttp } from './http.ts'
import { addPlaceChanges, createInfos, isChannelId, isShared } from './locate.ts'
import { scopesOf } from './manifest.ts'
import { addGreetings, addRemovals, keepIfInstalled } from './membership.ts'
import { createInstall } from './oauth/install.ts'
import { createWithClient, type WithClient } from './oauth/tokens.ts'
import { createProfiles, fetchRole } from './profiles.ts'
import { isTeamId, threadOf, workspaceOf } from './receive.ts'
import { createRespond, post, updateIn } from './send.ts'
import { connectBySocket } from './socket.ts'
import { addWatching } from './watching.ts'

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
  const guests = createGuests(clientOf, stopping.signal)
  const infos = createInfos()
  const lookUp = createProfiles(guests, infos)
  const links = createThreadLinks(store)
  /** Adds what the payload lacks (the conversation, the files' contents and profile lookups), and asks the bot. */
  const answer: AnswerInput = async (client, input, sender, files) => {
    const thread = threadOf(sender)
    const linked = thread && { thread, conversation: { id: await links.resolve(sender, thread) } }
    const whole = files ? { ...input, files: await downloadFiles(client, files) } : input
    return bot.answer(whole, { ...sender, ...linked, ...lookUp(client, sender) })
  }
  const channels = createChannels(store, !install, { guests, infos }, log)
  const { forgetMessages } = bot
  const publishHome = createHomePublisher(bot, answer, (client, sender) => ({ ...sender, ...lookUp(client, sender) }))
  const listening = {
    answer,
    publishHome,
    forgetMessages,
    locate: channels.locate,
    home: channels.home,
    fetchUser: guests.fetchUser,
    respond,
    claims,
    links,
  }
  const onCommand = createCommandListener(listening)
  const inFlight = createInFlight()
  // Commands are answered here because Bolt would first ask every listener whether it wants them.
  app.use((args) => inFlight.run(() => ('command' in args ? onCommand(args) : args.next())))
  addJoins(app, guests, infos)
  addPlaceChanges(app, bot, channels.home, infos)
  addWatching(app, bot.watching, channels.home, claims, infos)
  addListeners(app, listening)
  addGreetings(app, answer, claims, publishHome)
  if (store) addRemovals(app, store, install?.installations, claims, channels)
  const withClient: WithClient = install
    ? createWithClient(install.installations, clientOptions)
    : (_, work) => work(app.client)
  async function clientOf(workspace: string): Promise<webApi.WebClient> {
    const token = await install?.installations.token(workspace)
    return token === undefined ? app.client : new webApi.WebClient(token, clientOptions)
  }
  /** Those with a stored channel. Before the first one, that of the app's only token. */
  async function workspacesInUse(): Promise<string[]> {
    const stored = (await (await store?.())?.use(placeStates).due(Number.MAX_SAFE_INTEGER)) ?? []
    const own = stored.filter((workspace) => workspace.startsWith(workspaceOf('')))
    if (install || own.length > 0) return own
    return [(await app.client.auth.test()).team_id].filter(isTeamId).map(workspaceOf)
  }
  /** Looks something up when nobody is asking. */
  async function about<T>(
    workspace: string,
    person: string,
    read: (lookups: ReturnType<typeof lookUp>, client: webApi.WebClient) => Promise<T>,
  ) {
    const client = await clientOf(workspace)
    return read(lookUp(client, { workspace, person, place: '', direct: false }), client)
  }

  return {
    port: () => connection.port(),
    idle: () => inFlight.idle(),
    connected: () => connection.connected(),
    channels: createChannelSource(clientOf, channels.limitOf, claims, { guests, infos }, stopping.signal),

    async start() {
      // First, so that the health pages are up while the database is away.
      await connection.listen()
      await install?.installations.check()
      try {
        await app.init()
        await connection.open()
        if (store && !install) void keepIfInstalled(app.client, store, stopping.signal)
        if (options.preloadsPeople) void keepPeopleFresh(guests, workspacesInUse, stopping.signal)
      } catch (error) {
        const problem = tokenProblem(error, 'SLACK_BOT_TOKEN')
        if (problem !== undefined) throw new ConfigError([problem])
        throw error instanceof ConfigError ? error : new Unreachable('Slack', apiUrl, reasonOf(error))
      }
    },

    async stop() {
      stopping.abort()
      await connection.close(() => inFlight.idle())
      await install?.idle()
    },

    names: (workspace, people) => about(workspace, '', ({ names }) => names(people)),
    isIn: (workspace, place, person) => about(workspace, person, ({ isIn }) => isIn(place)),
    canOpen: (workspace, place, person) => about(workspace, person, ({ canOpen }) => canOpen(place)),
    roleOf: async (workspace, person) => fetchRole(await clientOf(workspace), workspace, person),
    async hasOutsiders(workspace, place) {
      if (!isInChannel({ place, person: '' })) return false
      return about(workspace, '', (_, client) => infos.forPost(client, workspace, place)).then(
        isShared,
        // Asking again wouldn't clear a channel that Slack refuses to describe.
        (error: unknown) => isHidden(error) || undefined,
      )
    },
    hasGuests: async (workspace, place) =>
      isChannelId(place) && guests.areIn(await clientOf(workspace), workspace, place),
    member: (workspace, place, person) =>
      about(workspace, person, async ({ zone, names }, client) => {
        // A no ends the person's tokens for good, and `isIn` also gives one if the bot can't see the channel.
        const [channel, { user }, members] = await Promise.all([
          infos.refresh(client, workspace, place),
          client.users.info({ user: person }),
          listMembers(client, place),
        ])
        if (!user) throw new Error("Slack didn't say who is in the channel")
        if (!members.includes(person) || user.deleted || isGuestUser(user, workspace)) return undefined
        return {
          zone,
          names,
          hasOutsiders: async () => isShared(channel),
          hasGuests: () => guests.areIn(client, workspace, place),
        }
      }),

    async post(place, reply, _, workspace, within) {
      const thread = within?.thread || undefined
      const posted = await withClient(workspace, (client) =>
        postWithPictures(client, reply, place.replace(/^@/, ''), thread),
      )
      // The thread under a message in the channel goes on with its conversation.
      if (posted.outcome === 'posted' && workspace && within?.conversation && !within.thread)
        await links.link(
          { workspace, place, now: Temporal.Now.instant() },
          posted.reference.split('/')[1] ?? '',
          within.conversation,
        )
      return posted
    },

    edit(reference, reply, workspace) {
      const [channel = '', ts = ''] = reference.split('/')
      return withClient(workspace, (client) => post(reply, updateIn(client, channel, ts)))
    },
  }
}
