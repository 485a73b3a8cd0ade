// Finds out whether a guest is in a channel. No field says so, so its members are compared with the workspace's people.

import { setTimeout as pause } from 'node:timers/promises'
import type { App, webApi } from '@slack/bolt'
import { LRUCache } from 'lru-cache'
import { ifAnswered } from '../../src/runtime/timeout.ts'
import { isGuestUser, type SlackUser } from './company.ts'
import { reasonOf, retryAfterOf } from './errors.ts'
import { teamOf } from './receive.ts'

/** A join ends this at once, but Slack only tells one replica, and only if the bot is in the channel. */
const MEMBERS_CACHED_MS = 10_000
/** So long can a member who is made a guest go unnoticed. */
const PEOPLE_CACHED_MS = 10 * 60_000
/** A large workspace takes minutes to list. Meanwhile the last list stands, unless it's older than this. */
const LIST_USABLE_MS = 60 * 60_000
/** How long an answer waits for the list, if its channel is too large to do without. */
const LIST_PATIENCE_MS = 8000
const MOST_PAUSES = 20
/** users.info allows about 100 a minute. */
const MOST_ASKED = 30

export interface Guests {
  /** Undefined if Slack doesn't know them. A failure rejects, because taking a member for a stranger would lose what they said. */
  fetchUser(client: webApi.WebClient, workspace: string, person: string): Promise<SlackUser | undefined>
  /** Rejects unless Slack says who all its members are, or that one is a guest. */
  areIn(client: webApi.WebClient, workspace: string, channel: string): Promise<boolean>
  forgetMembers(channel: string): void
}

/** For each of a workspace's people, whether they read as a guest. */
type People = ReadonlyMap<string, boolean>

function readsAsGuest(user: SlackUser | undefined, workspace: string): boolean {
  // Somebody who has only left this workspace is marked as deleted too, and still reads the channels that it shares.
  const isDeactivated = user?.deleted && !user.enterprise_user?.teams?.length
  return !user?.is_bot && !isDeactivated && isGuestUser(user, workspace)
}

/** Rejects unless Slack lists them all. */
export async function listMembers(client: webApi.WebClient, channel: string): Promise<string[]> {
  const all: string[] = []
  for await (const page of client.paginate('conversations.members', { channel, limit: 999 })) {
    const { members } = page as webApi.ConversationsMembersResponse
    if (!members) throw new Error("Slack didn't list the channel's members")
    all.push(...members)
  }
  return all
}

/** Waits out the rate limit, which allows about 20 pages a minute. */
async function listPeople(client: webApi.WebClient, workspace: string, signal: AbortSignal): Promise<People> {
  const people = new Map<string, boolean>()
  let cursor = ''
  let pauses = 0
  for (;;) {
    signal.throwIfAborted()
    try {
      const page = await client.users.list({ limit: 999, team_id: teamOf(workspace), ...(cursor && { cursor }) })
      for (const user of (page.members ?? []) as SlackUser[]) people.set(user.id ?? '', readsAsGuest(user, workspace))
      cursor = page.response_metadata?.next_cursor ?? ''
      if (!cursor) return people
    } catch (error) {
      const seconds = retryAfterOf(error)
      pauses += 1
      if (seconds === undefined || pauses > MOST_PAUSES) throw error
      await pause(seconds * 1000, undefined, { signal, ref: false })
    }
  }
}

/** Shares a request between all who ask within `ttl` of its start. A failure isn't kept. */
function createShared<T>(ttl: number) {
  const requests = new LRUCache<string, Promise<T>>({ max: 500, ttl, ttlResolution: 0 })
  function get(key: string, start: () => Promise<T>): Promise<T> {
    const running = requests.get(key)
    if (running) return running
    const started = start()
    requests.set(key, started)
    started.catch(() => requests.delete(key))
    return started
  }
  return { get, requests }
}

/** @param signal ends a listing that is under way */
export function createGuests(signal: AbortSignal): Guests {
  const users = new LRUCache<string, { readonly user?: SlackUser }>({ max: 5000, ttl: PEOPLE_CACHED_MS })
  const lastLists = new LRUCache<string, People>({ max: 500, ttl: LIST_USABLE_MS })
  const lists = createShared<People>(PEOPLE_CACHED_MS)
  const members = createShared<readonly string[]>(MEMBERS_CACHED_MS)

  const fetchUser: Guests['fetchUser'] = async (client, workspace, person) => {
    const key = `${workspace}/${person}`
    const cached = users.get(key)
    if (cached) return cached.user
    try {
      const { user } = await client.users.info({ user: person })
      // The profile is most of its size, and isn't needed.
      users.set(key, user ? { user: { ...user, profile: {} } } : {})
      return user
    } catch (error) {
      if (!/^user_not_(?:found|visible)$/.test(reasonOf(error))) throw error
      users.set(key, {})
      return undefined
    }
  }

  /** The list goes on loading if it takes too long for this answer. */
  async function peopleOf(client: webApi.WebClient, workspace: string, isNeeded: boolean): Promise<People> {
    const listing = lists.get(workspace, async () => {
      const people = await listPeople(client, workspace, signal)
      lastLists.set(workspace, people)
      return people
    })
    const patience = isNeeded && !lastLists.has(workspace) ? LIST_PATIENCE_MS : undefined
    return (await ifAnswered(listing, patience)) ?? lastLists.get(workspace) ?? new Map()
  }

  return {
    fetchUser,

    forgetMembers(channel) {
      for (const key of [...members.requests.keys()]) if (key.endsWith(`/${channel}`)) members.requests.delete(key)
    },

    async areIn(client, workspace, channel) {
      const present = await members.get(`${workspace}/${channel}`, () => listMembers(client, channel))
      const people = await peopleOf(client, workspace, present.length > MOST_ASKED)
      function isKnownGuest(person: string): boolean {
        const asked = users.get(`${workspace}/${person}`)
        return people.get(person) === true || (asked !== undefined && readsAsGuest(asked.user, workspace))
      }
      if (present.some(isKnownGuest)) return true
      // The list lacks newcomers and the people of sister workspaces.
      const unknown = () => present.filter((person) => !people.has(person) && !users.has(`${workspace}/${person}`))
      const asked = unknown().slice(0, MOST_ASKED)
      await Promise.allSettled(asked.map((person) => fetchUser(client, workspace, person)))
      if (present.some(isKnownGuest)) return true
      if (unknown().length > 0) throw new Error("Slack didn't say who is in the channel")
      return false
    },
  }
}

/** Whoever joins a channel may be a guest, which the event doesn't say. */
export function addJoins(app: App, guests: Guests): void {
  app.use(async (args) => {
    if ('event' in args && args.event.type === 'member_joined_channel') guests.forgetMembers(args.event.channel)
    await args.next()
  })
}
