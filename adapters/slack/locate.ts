// Finds out which channels are public: when the core asks, and when an event says that one has changed.

import type { App, Context, webApi } from '@slack/bolt'
import { LRUCache } from 'lru-cache'
import type { Bot } from '../../src/core/bot.ts'
import { MOST_ASKED_ALONE, type PlaceFacts, type StoredVisibility } from '../../src/core/platform/watching.ts'
import { ifAnswered } from '../../src/lib/runtime/timeout.ts'
import { isHidden } from './errors.ts'
import { createLastKnown } from './last-known.ts'
import type { Page } from './listings.ts'
import { eventWorkspace, teamOf } from './receive.ts'

export type SlackChannel = NonNullable<webApi.ConversationsInfoResponse['channel']>

const MISSING: PlaceFacts = { visibility: 'missing', name: '' }
/** conversations.info allows about 50 a minute, and questions need most of them. */
const MOST_ASKED = { beforeListing: 10, afterFailure: 15, ofMissing: 5 }
/** The most that Slack gives on one page of a list. */
export const PAGE = 999
/** While Slack fails, what it last said of a channel's readers stands for so long, or until somebody joins. */
export const READERS_KEPT_MS = 10 * 60_000
const INFO_WAITS_MS = 1500
/** After so many calls of conversations.info in a minute, the rest is left to those who ask something. */
const BUSY_AFTER = 20
/** The cards that one change redraws share a list. */
const OWN_FRESH_MS = 1000

export const isChannelId = (place: string): boolean => /^[CG][A-Z0-9]+$/.test(place)

/** Whether the channel is shared with another company, or one is invited, which will see its history. */
export const isShared = (channel: SlackChannel): boolean =>
  channel.is_ext_shared === true || channel.is_pending_ext_shared === true

async function askForInfo(client: webApi.WebClient, id: string): Promise<SlackChannel> {
  const { channel } = await client.conversations.info({ channel: id })
  if (!channel) throw new Error("Slack didn't describe the channel")
  return channel
}

export type Infos = ReturnType<typeof createInfos>

/** What conversations.info says. All steps of a reply share one call. */
export function createInfos() {
  const known = createLastKnown<SlackChannel>(READERS_KEPT_MS)
  const lastCalls = new LRUCache<string, readonly number[]>({ max: 500 })
  const ownLists = new LRUCache<string, Promise<Page<SlackChannel> | undefined>>({ max: 20, ttl: OWN_FRESH_MS })

  function ask(client: webApi.WebClient, workspace: string, id: string): Promise<SlackChannel> {
    lastCalls.set(workspace, [performance.now(), ...(lastCalls.get(workspace) ?? [])].slice(0, BUSY_AFTER))
    return askForInfo(client, id)
  }

  const isBusy = (workspace: string): boolean =>
    performance.now() - (lastCalls.get(workspace)?.[BUSY_AFTER - 1] ?? -Infinity) < 60_000

  /** Looks on the first page of the bot's own channels, which has a rate limit of its own. */
  async function findInOwn(client: webApi.WebClient, workspace: string, id: string): Promise<SlackChannel | undefined> {
    let page = ownLists.get(workspace)
    if (!page) {
      page = ifAnswered(pageOfChannels(client, workspace, 'users.conversations', '', { withPrivate: true }))
      ownLists.set(workspace, page)
    }
    return (await page)?.items.find((channel) => channel.id === id)
  }

  /** An answer that is at most `freshMs` old, or the last one if Slack fails. It also rejects if the bot can't see the channel. */
  const recent = (client: webApi.WebClient, workspace: string, id: string, freshMs = 0): Promise<SlackChannel> =>
    known.get(`${workspace}/${id}`, () => ask(client, workspace, id), { freshMs, waitsMs: INFO_WAITS_MS })

  /** Never from memory, and rejects if Slack fails. */
  const refresh = (client: webApi.WebClient, workspace: string, id: string): Promise<SlackChannel> =>
    known.refresh(`${workspace}/${id}`, () => ask(client, workspace, id))

  return {
    recent,
    refresh,

    /** Like `recent`, before a post that nobody has asked for. One outage redraws the cards of many channels. */
    async forPost(client: webApi.WebClient, workspace: string, id: string): Promise<SlackChannel> {
      const key = `${workspace}/${id}`
      const listed = isBusy(workspace) ? await findInOwn(client, workspace, id) : undefined
      // An earlier no mustn't stand if the call fails.
      if (listed && isShared(listed)) known.forget((each) => each === key)
      else if (listed?.is_pending_ext_shared === false && !isShared(known.peek(key)?.value ?? listed)) return listed
      return recent(client, workspace, id)
    },

    /** Never from memory. Undefined unless it's a channel that the bot can see. */
    async current(client: webApi.WebClient, workspace: string, id: string): Promise<SlackChannel | undefined> {
      if (!isChannelId(id)) return undefined
      const asking = refresh(client, workspace, id)
      const channel = await asking.catch((error: unknown) => (isHidden(error) ? undefined : Promise.reject(error)))
      return channel?.is_mpim ? undefined : channel
    },

    forget(id: string): void {
      known.forget((key) => key.endsWith(`/${id}`))
      ownLists.clear()
    },
  }
}

/** conversations.list has the workspace's channels, and users.conversations those that the bot, or else `user`, is in and the bot can see. */
type ListMethod = 'conversations.list' | 'users.conversations'

interface Wanted {
  readonly withPrivate?: boolean
  readonly withArchived?: boolean
  readonly user?: string
}

export async function pageOfChannels(
  client: webApi.WebClient,
  workspace: string,
  method: ListMethod,
  cursor: string,
  { withPrivate, withArchived, user }: Wanted,
): Promise<Page<SlackChannel>> {
  const types = withPrivate ? 'public_channel,private_channel' : 'public_channel'
  // An organisation's token needs the team to list anything, and other tokens ignore it.
  const request = { types, exclude_archived: !withArchived, limit: PAGE, team_id: teamOf(workspace) }
  const page = await client.apiCall(method, { ...request, ...(user && { user }), ...(cursor && { cursor }) })
  const { channels } = page as { readonly channels?: readonly SlackChannel[] }
  if (!channels) throw new Error("Slack didn't list the channels")
  return { items: channels, cursor: page.response_metadata?.next_cursor ?? '' }
}

export async function* listChannels(
  client: webApi.WebClient,
  workspace: string,
  method: ListMethod,
  wanted: Wanted,
): AsyncGenerator<SlackChannel> {
  let cursor = ''
  do {
    const page = await pageOfChannels(client, workspace, method, cursor, wanted)
    yield* page.items
    cursor = page.cursor
  } while (cursor)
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
const shuffled = (places: readonly string[]): string[] =>
  places
    .map((place) => ({ place, turn: Math.random() }))
    .sort((a, b) => a.turn - b.turn)
    .map(({ place }) => place)

/**
 * See `ChannelSource.locate`. The bot's own channels come first, because that list is short and has the private ones. The list of all
 * public channels may have more pages than a minute allows.
 */
export async function locateChannels(
  { client, infos }: { readonly client: webApi.WebClient; readonly infos: Infos },
  workspace: string,
  places: readonly string[],
  stored?: StoredVisibility,
): Promise<ReadonlyMap<string, PlaceFacts>> {
  const located = new Map(places.filter((place) => !isChannelId(place)).map((place) => [place, MISSING]))
  const left = new Set(places.filter(isChannelId))

  function settle(place: string, channel: SlackChannel | undefined): void {
    if (left.delete(place)) located.set(place, factsOf(channel, workspace))
  }

  /** Resolves to whether it has read the whole list. */
  async function search(list: AsyncIterable<SlackChannel>): Promise<boolean> {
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

  // Group chats and private channels without the bot are in no list, so they're no reason to read one.
  const isMissing = (place: string): boolean => stored?.get(place) === 'missing'
  const sought = (): string[] => [...left].filter((place) => !isMissing(place))
  const own = listChannels(client, workspace, 'users.conversations', { withPrivate: true, withArchived: true })
  const hasAllOwn = left.size > MOST_ASKED_ALONE && (await search(own))
  const all = listChannels(client, workspace, 'conversations.list', { withArchived: true })
  const hasAllPublic = sought().length > MOST_ASKED.beforeListing && (await search(all))
  if (hasAllOwn && hasAllPublic) for (const place of left) settle(place, undefined)
  const asked = [
    ...shuffled(sought()).slice(0, MOST_ASKED.afterFailure),
    ...shuffled([...left].filter(isMissing)).slice(0, MOST_ASKED.ofMissing),
  ]
  await Promise.allSettled(asked.map(async (place) => settle(place, await infos.current(client, workspace, place))))
  // The public list only proves that the others aren't public. A private one stays as it was.
  if (hasAllPublic) for (const place of left) if (stored?.get(place) === 'public') settle(place, undefined)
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
export function addPlaceChanges(app: App, { notePlace }: Bot, home: Home, infos: Infos): void {
  app.use(async ({ body, context, client, next }) => {
    const { event = {} } = body as { readonly event?: ChannelEvent }
    const place = changedChannel(event, context.botUserId)
    if (!notePlace || !place) return next()
    try {
      const workspace = await home(context, eventWorkspace(body), place)
      const told = event.subtype === TURNED_PRIVATE ? ({ visibility: 'private', name: '' } as const) : undefined
      const facts = (await locateChannels({ client, infos }, workspace, [place])).get(place) ?? told
      if (facts) await notePlace({ workspace, place }, facts, Temporal.Now.instant())
    } finally {
      await next()
    }
  })
}
