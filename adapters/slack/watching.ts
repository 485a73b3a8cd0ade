// Tells `/slo watch` where people have talked and which channels are new. With `watch`, Slack sends every message of every channel
// that the bot is in, so most of them are dropped at once.

import type { App } from '@slack/bolt'
import { z } from 'zod'
import type { Claims } from '../../src/core/platform/deduplicate.ts'
import { isWanted, type MessageActivity, type Watching } from '../../src/core/platform/watching.ts'
import { asFound, joinKey } from './channel-source.ts'
import type { Channels, Delivery } from './channels.ts'
import { msOf } from './history.ts'
import { CONVERSIONS, type Infos } from './locate.ts'
import { decodeByAuthor } from './markup.ts'
import { eventWorkspace, readDeletion } from './receive.ts'
import { isWatchedMessage } from './watched-messages.ts'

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

const ownWords = (each: Message): string => decodeByAuthor(each, each.bot_id !== undefined).text

/** Undefined if what people said to each other stays the same. */
function readChange({ body, context }: Delivery): Omit<MessageActivity, 'workspace' | 'place'> | undefined {
  const event = messageEvent.safeParse((body as Body).event).data
  // A deleted message that has replies is changed to a tombstone, which isn't talk.
  const [before, after] = [event?.previous_message, event?.subtype === 'message_changed' ? event.message : event].map(
    (each) => (each && isWatchedMessage(each, { context }) ? each : undefined),
  )
  const changed = after ?? before
  // Link previews and replies change a message too.
  if (!changed || (before && after && ownWords(before) === ownWords(after))) return undefined
  const { ts, thread_ts = ts } = changed
  const change = after ? (after === event ? 'new' : 'edited') : 'deleted'
  return { thread: thread_ts === ts ? '' : thread_ts, at: msOf(ts), change }
}

/**
 * Keeps channels' messages from the listeners that answer, even if `watching` is off and the app still has the events. A deletion
 * does reach them, since its message may have been kept for the model.
 */
export function addWatching(
  app: App,
  watching: Watching | undefined,
  home: Channels['home'],
  claims: Claims,
  infos: Infos,
): void {
  // Bolt looks up the workspace's token before it runs any middleware.
  const processEvent = app.processEvent.bind(app)
  app.processEvent = (received) => {
    const { body } = received
    const place = placeOfMessage(body)
    const isNew = !body.event?.previous_message
    // In Enterprise Grid, the channel may be stored under another of the organisation's workspaces.
    const goesOn =
      !place ||
      CONVERSIONS.includes(body.event.subtype) ||
      readDeletion(body.event, body) ||
      (watching && (body.enterprise_id || isWanted(watching, eventWorkspace(body), place, isNew)))
    return goesOn ? processEvent(received) : received.ack()
  }
  if (!watching) return

  const noteActivity = async (args: Delivery, place: string): Promise<void> => {
    const [change, named] = [readChange(args), eventWorkspace(args.body)]
    if (!change) return
    const workspace = watching.wasWatched(named, place) ? named : await home(args.context, named, place)
    if (isWanted(watching, workspace, place, change.change === 'new'))
      await watching.noteActivity({ workspace, place, ...change }, Temporal.Now.instant())
  }
  app.use(async (args) => {
    const place = placeOfMessage(args.body as Body)
    if (!place) return args.next()
    const isDeletion = readDeletion((args.body as Body).event, args.body) !== undefined
    await Promise.all([noteActivity(args, place), isDeletion && args.next()])
  })

  const noteChannel = async ({ client, body }: Delivery, id: string): Promise<void> => {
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
