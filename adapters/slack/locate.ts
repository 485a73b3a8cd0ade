// Finds out which channels are public: when the core asks, and when an event says that one has changed.

import type { App, Context, webApi } from '@slack/bolt'
import type { Bot } from '../../src/core/bot.ts'
import { MOST_ASKED_ALONE, type PlaceFacts } from '../../src/core/platform/watching.ts'
import { reasonOf } from './errors.ts'
import { eventWorkspace, teamOf } from './receive.ts'

export type SlackChannel = NonNullable<webApi.ConversationsInfoResponse['channel']>

const MISSING: PlaceFacts = { visibility: 'missing', name: '' }
/** conversations.info allows about 50 a minute, and questions need most of them. */
const MOST_ASKED_AFTER_FAILURE = 15
/** A group message gives `missing_scope`. */
const HIDDEN = ['channel_not_found', 'not_in_channel', 'missing_scope', 'team_access_not_granted']

export const isChannelId = (place: string): boolean => /^[CG][A-Z0-9]+$/.test(place)

/** Undefined unless it's a channel that the bot can see. */
export async function fetchInfo(client: webApi.WebClient, id: string): Promise<SlackChannel | undefined> {
  if (!isChannelId(id)) return undefined
  try {
    const { channel } = await client.conversations.info({ channel: id })
    if (!channel) throw new Error("Slack didn't describe the channel")
    return channel.is_mpim ? undefined : channel
  } catch (error) {
    if (HIDDEN.includes(reasonOf(error))) return undefined
    throw error
  }
}

/** conversations.list has the workspace's channels, and users.conversations those that the bot, or else `user`, is in and the bot can see. */
export async function* listChannels(
  client: webApi.WebClient,
  workspace: string,
  method: 'conversations.list' | 'users.conversations',
  { withPrivate = false, withArchived = false, user = '' } = {},
): AsyncGenerator<SlackChannel> {
  const types = withPrivate ? 'public_channel,private_channel' : 'public_channel'
  // An organisation's token needs the team to list anything, and other tokens ignore it.
  const request = { types, exclude_archived: !withArchived, limit: 999, team_id: teamOf(workspace) }
  for await (const page of client.paginate(method, { ...request, ...(user && { user }) })) {
    const { channels } = page as { readonly channels?: readonly SlackChannel[] }
    if (!channels) throw new Error("Slack didn't list the channels")
    yield* channels
  }
}

/** In Enterprise Grid the bot may see a channel that is only public in sister workspaces. */
function belongsTo(channel: SlackChannel, workspace: string): boolean {
  const { context_team_id, shared_team_ids = [], internal_team_ids = [] } = channel
  const teams = [context_team_id, ...shared_team_ids, ...internal_team_ids].filter(Boolean)
  return channel.is_global_shared === true || teams.length === 0 || teams.includes(teamOf(workspace))
}

function factsOf(channel: SlackChannel | undefined, workspace: string): PlaceFacts {
  if (!channel) return MISSING
  const isPublic = channel.is_private === false && belongsTo(channel, workspace)
  return { visibility: isPublic ? 'public' : 'private', name: channel.name ?? '' }
}

/** If only some can be asked about, each gets its turn sooner or later. */
const shuffled = (places: ReadonlySet<string>): string[] =>
  [...places]
    .map((place) => ({ place, turn: Math.random() }))
    .sort((a, b) => a.turn - b.turn)
    .map(({ place }) => place)

/**
 * See `ChannelSource.locate`. The bot's own channels come first, because that list is short and has the private ones. The list of all
 * public channels may have more pages than a minute allows.
 */
export async function locateChannels(
  client: webApi.WebClient,
  workspace: string,
  places: readonly string[],
): Promise<ReadonlyMap<string, PlaceFacts>> {
  const located = new Map(places.filter((place) => !isChannelId(place)).map((place) => [place, MISSING]))
  const left = new Set(places.filter(isChannelId))

  function settle(place: string, channel: SlackChannel | undefined): void {
    if (left.delete(place)) located.set(place, factsOf(channel, workspace))
  }

  /** Resolves to whether it has read the whole list. */
  async function search(list: AsyncIterable<SlackChannel>): Promise<boolean> {
    if (left.size <= MOST_ASKED_ALONE) return false
    try {
      for await (const channel of list) {
        settle(channel.id ?? '', channel)
        if (left.size === 0) return false
      }
      return true
    } catch {
      return false
    }
  }

  const own = listChannels(client, workspace, 'users.conversations', { withPrivate: true, withArchived: true })
  const hasAllOwn = await search(own)
  const hasAllPublic = await search(listChannels(client, workspace, 'conversations.list', { withArchived: true }))
  const asked = hasAllOwn && hasAllPublic ? [] : shuffled(left).slice(0, MOST_ASKED_AFTER_FAILURE)
  await Promise.allSettled(asked.map(async (place) => settle(place, await fetchInfo(client, place))))
  if (hasAllPublic) for (const place of left) settle(place, undefined)
  return located
}

interface ChannelEvent {
  readonly type?: string
  readonly subtype?: string
  readonly user?: unknown
  readonly channel?: string | { readonly id?: string }
}

const TURNED_PRIVATE = 'channel_convert_to_private'
/** These come as messages, so only if the app is set up for watching. */
export const CONVERSIONS: readonly unknown[] = [TURNED_PRIVATE, 'channel_convert_to_public']
const CHANGES: readonly unknown[] = ['channel_rename', 'channel_left', 'group_left']

/** The channel whose name or visibility may have changed. The bot only sees a private one while it's a member. */
function changedChannel({ type, subtype, user, channel }: ChannelEvent, botUser?: string): string | undefined {
  const hasBotJoined = type === 'member_joined_channel' && user === botUser
  if (!(hasBotJoined || CHANGES.includes(type) || CONVERSIONS.includes(subtype))) return undefined
  return typeof channel === 'string' ? channel : channel?.id
}

/** The workspace that a channel is stored under. */
type Home = (context: Context, workspace: string, place: string) => Promise<string>

/** Tells the core of a change before its next sweep would. Events can come late or twice, so Slack is asked how things stand now. */
export function addPlaceChanges(app: App, { notePlace }: Bot, home: Home): void {
  app.use(async ({ body, context, client, next }) => {
    const { event = {} } = body as { readonly event?: ChannelEvent }
    const place = changedChannel(event, context.botUserId)
    if (!notePlace || !place) return next()
    try {
      const workspace = await home(context, eventWorkspace(body), place)
      const told = event.subtype === TURNED_PRIVATE ? ({ visibility: 'private', name: '' } as const) : undefined
      const facts = (await locateChannels(client, workspace, [place])).get(place) ?? told
      if (facts) await notePlace({ workspace, place }, facts, Temporal.Now.instant())
    } finally {
      await next()
    }
  })
}
