// Finds out who somebody is, whether a guest is in a channel, and who goes by a name. Slack has no call for the last two, so they use a
// list of the workspace's people.

import { setTimeout as pause } from 'node:timers/promises'
import type { App, webApi } from '@slack/bolt'
import { LRUCache } from 'lru-cache'
import { goesBy, type Person, personWith, type Readers } from '../../src/core/platform/people.ts'
import { DAY_MS } from '../../src/values/time.ts'
import { isGuestUser, type SlackUser } from './company.ts'
import { reasonOf } from './errors.ts'
import { createLastKnown, type Known } from './last-known.ts'
import { createListings, type Listing, type Page } from './listings.ts'
import { type Infos, isChannelId, PAGE, READERS_KEPT_MS } from './locate.ts'
import { isSystemUser, teamOf } from './receive.ts'

/** For each page of members. A join ends it at once, but Slack only tells one replica, and only if the bot is in the channel. */
const MEMBERS_FRESH_MS = 10_000
/** So long can a member who is made a guest go unnoticed. People also travel, and Slack changes their zone with them. */
const PEOPLE_FRESH_MS = 10 * 60_000
/** A command must be acknowledged within 3 s. */
const WAITS_MS = 1500
/** For a long list that an answer can't do without. */
const LIST_WAITS_MS = 8000
/** users.info allows 100 calls a minute, and those who ask something need the rest. */
const MOST_ASKED = { atOnce: 30, inAMinute: 60 }

export interface Guests {
  /** Undefined if Slack doesn't know them. It rejects if Slack fails and has never said, since a member mustn't be taken for a stranger. */
  fetchUser(
    client: webApi.WebClient,
    workspace: string,
    person: string,
    freshMs?: number,
  ): Promise<SlackUser | undefined>
  /** Rejects unless Slack has said who all its members are, or that one is a guest. */
  areIn(client: webApi.WebClient, workspace: string, channel: string): Promise<boolean>
  /** See `ChannelSource.peopleNamed`. */
  named(client: webApi.WebClient, workspace: string, name: string, readers: Readers): Promise<Person[]>
  noteJoin(channel: string, person: string): void
  /** Begins to load the workspace's people, unless their list is fresh. */
  preload(workspace: string): void
}

/** A profile is a few kilobytes, and a workspace may have 100,000. */
function essentialsOf(user: SlackUser): SlackUser {
  const { id, team_id, name, real_name, tz, deleted, is_bot, is_admin, is_owner, profile, enterprise_user: grid } = user
  const { is_restricted, is_ultra_restricted, is_stranger } = user
  return {
    ...{ id, team_id, name, real_name, tz, deleted, is_bot, is_admin, is_owner },
    ...{ is_restricted, is_ultra_restricted, is_stranger },
    profile: { real_name: profile?.real_name, display_name: profile?.display_name },
    enterprise_user: grid && { enterprise_id: grid.enterprise_id, teams: grid.teams },
  } as SlackUser
}

function readsAsGuest(user: SlackUser | undefined, workspace: string): boolean {
  // Somebody who has only left this workspace is marked as deleted too, and still reads the channels that it shares.
  const isDeactivated = user?.deleted && !user.enterprise_user?.teams?.length
  return !user?.is_bot && !isDeactivated && isGuestUser(user, workspace)
}

/** A bot and a deactivated person have no names. */
function asPerson({ id = '', deleted, is_bot, real_name, profile, name }: SlackUser): Person {
  const isActivePerson = !deleted && !is_bot && !isSystemUser(id)
  return personWith(id, isActivePerson ? [real_name, profile?.real_name, profile?.display_name, name] : [])
}

/** Rejects unless Slack lists them all. */
export async function listMembers(client: webApi.WebClient, channel: string): Promise<string[]> {
  const all: string[] = []
  for await (const page of client.paginate('conversations.members', { channel, limit: PAGE })) {
    const { members } = page as webApi.ConversationsMembersResponse
    if (!members) throw new Error("Slack didn't list the channel's members")
    all.push(...members)
  }
  return all
}

async function pageOfPeople(client: webApi.WebClient, workspace: string, cursor: string): Promise<Page<SlackUser>> {
  const page = await client.users.list({ limit: PAGE, team_id: teamOf(workspace), ...(cursor && { cursor }) })
  if (!page.members) throw new Error("Slack didn't list the people")
  return { items: (page.members as SlackUser[]).map(essentialsOf), cursor: page.response_metadata?.next_cursor ?? '' }
}

async function askForUser(client: webApi.WebClient, person: string): Promise<SlackUser | undefined> {
  try {
    const { user } = await client.users.info({ user: person })
    if (!user) throw new Error("Slack didn't describe the person")
    return essentialsOf({ ...user, id: person })
  } catch (error) {
    if (/^user_not_(?:found|visible)$/.test(reasonOf(error))) return undefined
    throw error
  }
}

/** What's open to the workspace may have outlived its channel, which then has no members. */
const unlessGone =
  (isOpen: boolean) =>
  (error: unknown): readonly string[] => {
    if (isOpen && reasonOf(error) === 'channel_not_found') return []
    throw error
  }

/** @param signal ends a listing that is under way */
export function createGuests(clientOf: (workspace: string) => Promise<webApi.WebClient>, signal: AbortSignal): Guests {
  // A person's id is unique within their workspace only, so the keys have both.
  const users = createLastKnown<SlackUser | undefined>(DAY_MS)
  const members = createLastKnown<readonly string[]>(READERS_KEPT_MS)
  const people = createListings(
    async (workspace, cursor) => pageOfPeople(await clientOf(workspace), workspace, cursor),
    () => PEOPLE_FRESH_MS,
    signal,
  )
  const allowances = new LRUCache<string, { left: number }>({
    max: 500,
    ttl: 60_000,
    memoMethod: () => ({ left: MOST_ASKED.inAMinute }),
  })

  /** What Slack has said of them last, in their profile or in the list. */
  function lastKnown(workspace: string, person: string): Known<SlackUser | undefined> | undefined {
    const [asked, listed] = [users.peek(`${workspace}/${person}`), people.find(workspace, person)]
    return asked && listed && listed.at > asked.at ? listed : (asked ?? listed)
  }

  const fetchUser: Guests['fetchUser'] = async (client, workspace, person, freshMs = PEOPLE_FRESH_MS) => {
    const user = await users
      .get(`${workspace}/${person}`, () => askForUser(client, person), { freshMs, waitsMs: WAITS_MS })
      .catch((error: unknown) => people.find(workspace, person)?.value ?? Promise.reject(error))
    const last = lastKnown(workspace, person)?.value
    return last && isGuestUser(last, workspace) ? last : user
  }

  function membersOf(client: webApi.WebClient, workspace: string, channel: string): Promise<readonly string[]> {
    const key = `${workspace}/${channel}`
    const freshMs = MEMBERS_FRESH_MS * Math.ceil((members.peek(key)?.value.length || 1) / PAGE)
    return members.get(key, () => listMembers(client, channel), { freshMs, waitsMs: LIST_WAITS_MS })
  }

  /** The list lacks newcomers, the people of sister workspaces and those of other companies. Resolves to whether all are known now. */
  async function askAbout(
    client: webApi.WebClient,
    workspace: string,
    unlisted: readonly string[],
    { isWhole }: Listing<SlackUser>,
  ): Promise<boolean> {
    const due = unlisted.filter((person) => !users.peek(`${workspace}/${person}`, PEOPLE_FRESH_MS))
    const allowance = allowances.memo(workspace)
    const most = Math.min(MOST_ASKED.atOnce, allowance.left)
    // The rest of the list will be there sooner than answers about too many.
    const asked = isWhole || due.length <= most ? due.slice(0, most) : []
    allowance.left -= asked.length
    await Promise.allSettled(asked.map((person) => fetchUser(client, workspace, person)))
    return unlisted.every((person) => users.peek(`${workspace}/${person}`))
  }

  return {
    fetchUser,
    preload: (workspace) => void people.get(workspace, 0, 0),

    noteJoin(channel, person) {
      members.forget((key) => key.endsWith(`/${channel}`))
      // A guest's profile stays, since the list may still have them as a member.
      users.forget((key) => key.endsWith(`/${person}`) && !users.peek(key)?.value?.is_restricted)
    },

    async areIn(client, workspace, channel) {
      const [present, list] = await Promise.all([
        membersOf(client, workspace, channel),
        people.get(workspace, WAITS_MS),
      ])
      function isKnownGuest(person: string): boolean {
        const [listed, last] = [list.items.get(person), lastKnown(workspace, person)]
        return Boolean((listed && readsAsGuest(listed, workspace)) || (last && readsAsGuest(last.value, workspace)))
      }
      const unlisted = present.filter((person) => !list.items.has(person))
      if (present.some((person) => list.items.has(person) && isKnownGuest(person))) return true
      const knowsAll = await askAbout(client, workspace, unlisted, list)
      if (unlisted.some(isKnownGuest)) return true
      if (!knowsAll) throw new Error("Slack didn't say who is in the channel")
      return false
    },

    async named(client, workspace, name, { place, isOpen }) {
      const [list, present] = await Promise.all([
        people.get(workspace, LIST_WAITS_MS),
        // The app's scopes don't show who is in a direct chat.
        isChannelId(place) ? membersOf(client, workspace, place).catch(unlessGone(isOpen)) : [],
      ])
      const unlisted = present.filter((person) => !list.items.has(person))
      if (!list.isWhole || !(await askAbout(client, workspace, unlisted, list)))
        throw new Error("Slack didn't list everybody")
      const isPresent = new Set(present)
      const canRead = (user: SlackUser) => isPresent.has(user.id ?? '') || (isOpen && !readsAsGuest(user, workspace))
      const others = unlisted.flatMap((person) => users.peek(`${workspace}/${person}`)?.value ?? [])
      const readers = [...list.items.values(), ...others].filter(canRead).map(asPerson)
      return readers.filter((person) => goesBy(person, name))
    },
  }
}

const PRELOAD_EVERY_MS = 60_000
/** The others' lists are loaded when they're needed. */
const MOST_PRELOADED = 100

/** Loads the lists of people until `signal` aborts, so that no answer has to wait for one. */
export async function keepPeopleFresh(
  guests: Guests,
  workspacesInUse: () => Promise<readonly string[]>,
  signal: AbortSignal,
): Promise<void> {
  while (!signal.aborted) {
    const workspaces = await workspacesInUse().catch(() => [])
    for (const workspace of workspaces.slice(0, MOST_PRELOADED)) guests.preload(workspace)
    await pause(PRELOAD_EVERY_MS, undefined, { signal, ref: false }).catch(() => {})
  }
}

/** Whoever joins a channel may be a guest or from another company, which the event doesn't say. */
export function addJoins(app: App, guests: Guests, infos: Infos): void {
  app.use(async (args) => {
    if ('event' in args && args.event.type === 'member_joined_channel') {
      guests.noteJoin(args.event.channel, args.event.user)
      infos.forget(args.event.channel)
    }
    await args.next()
  })
}
