// Describes and lists channels, and finds out which of them are public.
//
// lookups/ asks Slack for what a payload doesn't say, and caches the answers. If Slack fails, the last answer stands or the cautious
// one is taken. For example, a channel that may be shared with another company is treated as if it were.

import type { webApi } from '@slack/bolt'
import { LRUCache } from 'lru-cache'
import { MOST_ASKED_ALONE, type PlaceFacts, type StoredVisibility } from '../../../src/core/platform/watching.ts'
import { ifAnswered } from '../../../src/lib/runtime/timeout.ts'
import { isHidden } from '../errors.ts'
import { teamOf } from '../receive.ts'
import type { Client } from '../send.ts'
import { createLastKnown, type Page } from './cache.ts'

export type SlackChannel = NonNullable<webApi.ConversationsInfoResponse['channel']>
export type ClientOf = (workspace: string) => Promise<Client>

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

export type Infos = ReturnType<typeof createInfos>

/** Creates the cache of channels' descriptions from conversations.info, so that all steps of a reply share one call. */
export function createInfos() {
  const known = createLastKnown<SlackChannel>(READERS_KEPT_MS)
  const lastCalls = new LRUCache<string, readonly number[]>({ max: 500 })
  const ownLists = new LRUCache<string, Promise<Page<SlackChannel> | undefined>>({ max: 20, ttl: OWN_FRESH_MS })

  /** Calls conversations.info, and notes the time of the call for `isBusy`. */
  async function fetchInfo(client: Client, workspace: string, id: string): Promise<SlackChannel> {
    lastCalls.set(workspace, [performance.now(), ...(lastCalls.get(workspace) ?? [])].slice(0, BUSY_AFTER))
    const { channel } = await client.conversations.info({ channel: id })
    if (!channel) throw new Error("Slack didn't describe the channel")
    return channel
  }

  /** Whether the last minute has had so many calls of conversations.info that the rest is left to questions. */
  const isBusy = (workspace: string): boolean =>
    performance.now() - (lastCalls.get(workspace)?.[BUSY_AFTER - 1] ?? -Infinity) < 60_000

  /** Looks on the first page of the bot's own channels, which has a rate limit of its own. */
  async function findInOwn(client: Client, workspace: string, id: string): Promise<SlackChannel | undefined> {
    let page = ownLists.get(workspace)
    if (!page) {
      page = ifAnswered(pageOfChannels(client, workspace, 'users.conversations', '', { withPrivate: true }))
      ownLists.set(workspace, page)
    }
    return (await page)?.items.find((channel) => channel.id === id)
  }

  /** An answer that is at most `freshMs` old, or the last one if Slack fails. It also rejects if the bot can't see the channel. */
  const recent = (client: Client, workspace: string, id: string, freshMs = 0): Promise<SlackChannel> =>
    known.get(`${workspace}/${id}`, () => fetchInfo(client, workspace, id), { freshMs, waitsMs: INFO_WAITS_MS })

  /** Describes a channel as it is now, and caches that. Rejects if Slack fails. */
  const refresh = (client: Client, workspace: string, id: string): Promise<SlackChannel> =>
    known.refresh(`${workspace}/${id}`, () => fetchInfo(client, workspace, id))

  return {
    recent,
    refresh,

    /**
     * Describes a channel before a post that nobody has asked for. One outage redraws the cards of many channels, so after many calls the
     * list of the bot's own channels answers, if it shows that the channel isn't shared.
     */
    async forPost(client: Client, workspace: string, id: string): Promise<SlackChannel> {
      const key = `${workspace}/${id}`
      const listed = isBusy(workspace) ? await findInOwn(client, workspace, id) : undefined
      if (!listed) return recent(client, workspace, id)
      // An earlier "not shared" mustn't stand if the call fails.
      if (isShared(listed)) known.forget((each) => each === key)
      const wasShared = isShared(known.peek(key)?.value ?? listed)
      const isSurelyUnshared = !isShared(listed) && listed.is_pending_ext_shared === false && !wasShared
      return isSurelyUnshared ? listed : recent(client, workspace, id)
    },

    /** Describes a channel as it is now. Undefined unless it's a channel that the bot can see. */
    async current(client: Client, workspace: string, id: string): Promise<SlackChannel | undefined> {
      if (!isChannelId(id)) return undefined
      try {
        const channel = await refresh(client, workspace, id)
        return channel.is_mpim ? undefined : channel
      } catch (error) {
        if (isHidden(error)) return undefined
        throw error
      }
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

/** Fetches one page of a list of channels, with the cursor of the next. */
export async function pageOfChannels(
  client: Client,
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
  client: Client,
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

/** Whether a channel is one of this workspace's. In Enterprise Grid the bot may see a channel that is only public in sister workspaces. */
function belongsTo(channel: SlackChannel, workspace: string): boolean {
  const { context_team_id, shared_team_ids = [], internal_team_ids = [] } = channel
  const teams = [context_team_id, ...shared_team_ids, ...internal_team_ids].filter(Boolean)
  return channel.is_global_shared === true || teams.length === 0 || teams.includes(teamOf(workspace))
}

/** A channel's name, and whether it's public in this workspace. Without a channel, it's missing. */
function factsOf(channel: SlackChannel | undefined, workspace: string): PlaceFacts {
  if (!channel) return MISSING
  const isPublic = channel.is_private === false && belongsTo(channel, workspace)
  return { visibility: isPublic ? 'public' : 'private', name: channel.name ?? '' }
}

/** Puts channels in a random order, so that each gets its turn sooner or later if only some can be asked about. */
const shuffled = (places: readonly string[]): string[] =>
  places
    .map((place) => ({ place, turn: Math.random() }))
    .sort((a, b) => a.turn - b.turn)
    .map(({ place }) => place)

/**
 * Says of each channel whether it's public, private or missing, and leaves out those that Slack didn't answer about. It looks in the bot's
 * own channels first, because that list is short and has the private ones. Then comes the list of all public channels, which may have more
 * pages than a minute allows. At last it asks about a few one by one.
 */
export async function locateChannels(
  { client, infos }: { readonly client: Client; readonly infos: Infos },
  workspace: string,
  places: readonly string[],
  stored?: StoredVisibility,
): Promise<ReadonlyMap<string, PlaceFacts>> {
  const located = new Map(places.filter((place) => !isChannelId(place)).map((place) => [place, MISSING]))
  const unsettled = new Set(places.filter(isChannelId))

  /** Records what a channel has turned out to be, unless that's known already. */
  function settle(place: string, channel: SlackChannel | undefined): void {
    if (unsettled.delete(place)) located.set(place, factsOf(channel, workspace))
  }

  /** Settles the channels that a list has. Resolves to whether it has read the whole list. */
  async function search(method: ListMethod, wanted: Wanted): Promise<boolean> {
    try {
      for await (const channel of listChannels(client, workspace, method, wanted)) {
        settle(channel.id ?? '', channel)
        if (unsettled.size === 0) return false
      }
      return true
    } catch {
      return false
    }
  }

  // Group chats and private channels without the bot are in no list, so they're no reason to read one.
  const wasMissing = (place: string): boolean => stored?.get(place) === 'missing'
  const sought = (): string[] => [...unsettled].filter((place) => !wasMissing(place))
  const hasAllOwn =
    unsettled.size > MOST_ASKED_ALONE &&
    (await search('users.conversations', { withPrivate: true, withArchived: true }))
  const hasAllPublic =
    sought().length > MOST_ASKED.beforeListing && (await search('conversations.list', { withArchived: true }))
  if (hasAllOwn && hasAllPublic) for (const place of unsettled) settle(place, undefined)
  const askedAlone = [
    ...shuffled(sought()).slice(0, MOST_ASKED.afterFailure),
    ...shuffled([...unsettled].filter(wasMissing)).slice(0, MOST_ASKED.ofMissing),
  ]
  await Promise.allSettled(
    askedAlone.map(async (place) => settle(place, await infos.current(client, workspace, place))),
  )
  // The public list only proves that the others aren't public. A private one stays as it was.
  const werePublic = [...unsettled].filter((place) => stored?.get(place) === 'public')
  if (hasAllPublic) for (const place of werePublic) settle(place, undefined)
  return located
}
