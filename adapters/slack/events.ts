// Follows what happens to channels and workspaces: people write or join, a channel is renamed or deleted, or the app is removed.

import type { App, Context, Middleware, ReceiverEvent, SlackEventMiddlewareArgs } from '@slack/bolt'
import { z } from 'zod'
import { isWanted, type MessageActivity, type Watching } from '../../src/core/platform/watching.ts'
import type { Store } from '../../src/store/store.ts'
import type { Services } from './answer.ts'
import { asFound, joinKey } from './history/channel-source.ts'
import { msOf } from './history/history.ts'
import { isWatchedMessage } from './history/watched.ts'
import { locateChannels } from './lookups/channels.ts'
import type { Delivery } from './lookups/senders.ts'
import { decodeByAuthor } from './markup.ts'
import type { Installations } from './oauth/install.ts'
import { withRetries } from './oauth/rotation.ts'
import { eventTeam, eventWorkspace, readDeletion, workspaceOf } from './receive.ts'

const message = z.looseObject({
  ts: z.string(),
  thread_ts: z.string().exactOptional(),
  subtype: z.string().exactOptional(),
  text: z.string().default(''),
  user: z.string().exactOptional(),
  bot_id: z.string().exactOptional(),
})
type Message = z.infer<typeof message>
const messageEvent = message.extend({ message: message.optional(), previous_message: message.optional() })

interface Body {
  readonly enterprise_id?: string
  readonly event?: { readonly type?: string; readonly channel_type?: string; readonly channel?: unknown }
}

/** The channel of an event about a message in one. A mention comes like this too, besides its own event. */
const placeOfMessage = ({ event }: Body): string | undefined =>
  event?.type === 'message' && (event.channel_type === 'channel' || event.channel_type === 'group')
    ? String(event.channel)
    : undefined

/** An event's message, if it's one that people wrote to each other. A deleted message that has replies becomes a tombstone, which isn't. */
const ifWatched = (posted: Message | undefined, context: Context): Message | undefined =>
  posted && isWatchedMessage(posted, { context }) ? posted : undefined

const ownWords = (posted: Message): string => decodeByAuthor(posted, posted.bot_id !== undefined).text

/** Describes a change of a message for `/slo watch`: its thread (empty at the top level), its time, and what happened. */
const activityOf = ({ ts, thread_ts = ts }: Message, change: MessageActivity['change']) => ({
  thread: thread_ts === ts ? '' : thread_ts,
  at: msOf(ts),
  change,
})

/** Whether a message is new, edited or deleted, and where. Undefined if what people said to each other stays the same. */
function readChange({ body, context }: Delivery) {
  const event = messageEvent.safeParse((body as Body).event).data
  const isEdit = event?.subtype === 'message_changed'
  const before = ifWatched(event?.previous_message, context)
  const after = ifWatched(isEdit ? event.message : event, context)
  if (!after) return before && activityOf(before, 'deleted')
  // Link previews and replies change a message too.
  if (before && ownWords(before) === ownWords(after)) return undefined
  return activityOf(after, isEdit ? 'edited' : 'new')
}

/** Registers the middleware that keeps the caches, the core and `/slo watch` up to date. It has to come before the listeners that answer. */
export function followChannels(app: App, services: Services): void {
  const { watching } = services.bot
  followJoins(app, services)
  followVisibility(app, services)
  dropUnwatchedMessages(app, watching)
  if (!watching) return
  followMessages(app, watching, services)
  followNewChannels(app, watching, services)
}

/**
 * Drops what's cached about a channel's readers when somebody joins, since the event doesn't say whether they're a guest or from another
 * company.
 */
function followJoins(app: App, { guests, infos }: Services): void {
  app.use(async (args) => {
    if ('event' in args && args.event.type === 'member_joined_channel') {
      guests.noteJoin(args.event.channel, args.event.user)
      infos.forget(args.event.channel)
    }
    await args.next()
  })
}

interface ChannelEvent {
  readonly type?: string
  readonly subtype?: string
  readonly user?: unknown
  readonly channel?: string | { readonly id?: string }
}

const TURNED_PRIVATE = 'channel_convert_to_private'
/** These come as messages, so only if the app is set up for watching. */
const CONVERSIONS: readonly unknown[] = [TURNED_PRIVATE, 'channel_convert_to_public']
const CHANGES: readonly unknown[] = ['channel_rename', 'channel_left', 'group_left']

/** The channel whose name or visibility may have changed. The bot only sees a private one while it's a member. */
function changedChannel({ type, subtype, user, channel }: ChannelEvent, botUser?: string): string | undefined {
  const hasBotJoined = type === 'member_joined_channel' && user === botUser
  if (!(hasBotJoined || CHANGES.includes(type) || CONVERSIONS.includes(subtype))) return undefined
  return typeof channel === 'string' ? channel : channel?.id
}

/** Tells the core of a change before its next sweep would. Events can come late or twice, so Slack is asked how things stand now. */
function followVisibility(app: App, { bot: { notePlace }, storedUnder, infos }: Services): void {
  app.use(async ({ body, context, client, next }) => {
    const { event = {} } = body as { readonly event?: ChannelEvent }
    const place = changedChannel(event, context.botUserId)
    if (!notePlace || !place) return next()
    try {
      const workspace = await storedUnder(context, eventWorkspace(body), place)
      const byEvent = event.subtype === TURNED_PRIVATE ? ({ visibility: 'private', name: '' } as const) : undefined
      const facts = (await locateChannels({ client, infos }, workspace, [place])).get(place) ?? byEvent
      if (facts) await notePlace({ workspace, place }, facts, Temporal.Now.instant())
    } finally {
      await next()
    }
  })
}

/**
 * With the events for watching, Slack sends every message of every channel that the bot is in, even if `watching` is off. Most are
 * dropped here, because Bolt looks up the workspace's token before it runs any middleware.
 */
function dropUnwatchedMessages(app: App, watching: Watching | undefined): void {
  /** Whether Bolt has to see an event. Of a channel's messages, it only needs watched ones, deletions, and changes of visibility. */
  function isNeeded(body: ReceiverEvent['body']): boolean {
    const place = placeOfMessage(body)
    if (!place || CONVERSIONS.includes(body.event.subtype) || readDeletion(body.event, body)) return true
    if (!watching) return false
    // In Enterprise Grid, the channel may be stored under another of the organisation's workspaces.
    if (body.enterprise_id) return true
    const isNew = !body.event.previous_message
    return isWanted(watching, eventWorkspace(body), place, isNew)
  }
  const processEvent = app.processEvent.bind(app)
  app.processEvent = (received) => (isNeeded(received.body) ? processEvent(received) : received.ack())
}

/** Tells `/slo watch` where people have written. Only a deletion goes on to the listeners, since its message may have been kept for the model. */
function followMessages(app: App, watching: Watching, { storedUnder }: Services): void {
  async function noteActivity(delivery: Delivery, place: string): Promise<void> {
    const activity = readChange(delivery)
    if (!activity) return
    const named = eventWorkspace(delivery.body)
    const workspace = watching.wasWatched(named, place) ? named : await storedUnder(delivery.context, named, place)
    if (isWanted(watching, workspace, place, activity.change === 'new'))
      await watching.noteActivity({ workspace, place, ...activity }, Temporal.Now.instant())
  }
  app.use(async (args) => {
    const place = placeOfMessage(args.body as Body)
    if (!place) return args.next()
    const isDeletion = readDeletion((args.body as Body).event, args.body) !== undefined
    await Promise.all([noteActivity(args, place), isDeletion && args.next()])
  })
}

/** Tells `/slo watch` of a public channel that is created, renamed or joined. If the bot has joined by itself, it doesn't greet. */
function followNewChannels(app: App, watching: Watching, { claims, infos }: Services): void {
  async function noteChannel({ client, body }: Delivery, id: string): Promise<void> {
    const channel = await infos.current(client, eventWorkspace(body), id)
    if (channel?.is_private === false && !channel.is_archived)
      await watching.noteChannel(eventWorkspace(body), asFound(channel), Temporal.Now.instant())
  }
  for (const name of ['channel_created', 'channel_rename'] as const)
    app.event(name, (args) => noteChannel(args, args.event.channel.id))
  app.use(async (args) => {
    const event = 'event' in args && args.event.type === 'member_joined_channel' ? args.event : undefined
    if (!event || event.user !== args.context.botUserId) return args.next()
    try {
      if (await claims.claim(joinKey(event.channel), Temporal.Now.instant())) await args.next()
    } finally {
      await noteChannel(args, event.channel)
    }
  })
}

const CHANNEL_REMOVALS = ['channel_left', 'group_left', 'channel_deleted', 'group_deleted'] as const

/**
 * Deletes what's stored of a channel or a workspace when the app is removed from it.
 * @param installations if the app is in many workspaces. Each of them has tokens, which are deleted too.
 */
export function followRemovals(
  app: App,
  store: () => Promise<Store>,
  installations: Installations | undefined,
  { claims, storedUnder }: Services,
): void {
  /** An event that Slack repeats late would delete what has been set up again since. */
  const once: Middleware<SlackEventMiddlewareArgs> = async ({ body, next }) => {
    if (await claims.claim(`slack/${body.event_id}`, Temporal.Now.instant())) await next()
  }

  for (const name of CHANNEL_REMOVALS) {
    app.event(name, once, async ({ event, body, context }) => {
      const { channel } = z.object({ channel: z.string() }).parse(event)
      const workspace = await storedUnder(context, workspaceOf(eventTeam.parse(body)), channel)
      // Slash commands still work in a channel that the bot has left, so its record stays.
      await (await store()).places[name.endsWith('_deleted') ? 'remove' : 'leave'](workspace, channel)
    })
  }
  // A private channel gets a new id when it's shared with another company.
  app.event('channel_id_changed', once, async ({ event, body, context }) => {
    const ids = z.object({ old_channel_id: z.string(), new_channel_id: z.string() }).parse(event)
    const workspace = await storedUnder(context, workspaceOf(eventTeam.parse(body)), ids.old_channel_id)
    await (await store()).places.move(workspace, ids.old_channel_id, ids.new_channel_id)
  })
  if (!installations) {
    app.event('app_uninstalled', once, async ({ body }) =>
      (await store()).appRemoved(workspaceOf(body.team_id), Temporal.Now.instant().epochMilliseconds),
    )
    return
  }
  /** Retries a removal until the store takes it. Slack was already told that the event has arrived, so it won't send it again. */
  const retryRemoval = (remove: () => Promise<void>): Promise<void> => withRetries(remove, 400)
  const uninstalled = (body: { team_id?: string; enterprise_id?: string }, { isEnterpriseInstall }: Context) =>
    retryRemoval(() =>
      installations.deleteInstallation({
        teamId: body.team_id,
        enterpriseId: body.enterprise_id,
        isEnterpriseInstall,
      }),
    )
  app.event('app_uninstalled', once, ({ body, context }) => uninstalled(body, context))
  app.event('tokens_revoked', once, async ({ event, body, context }) => {
    // The app asks for no user tokens, so those are not its own.
    if ((event.tokens.bot ?? []).length > 0) await uninstalled(body, context)
  })
  app.event('team_access_revoked', once, ({ event }) => retryRemoval(() => installations.deleteTeams(event.team_ids)))
  app.event('team_access_granted', once, ({ event, context }) =>
    installations.addTeams(event.team_ids, workspaceOf(context.enterpriseId ?? '')),
  )
}
