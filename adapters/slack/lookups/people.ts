// Finds out who somebody is, whether they're a guest or from another company, and who goes by a name. Slack has no call that finds
// a channel's guests or a name, so those come from a list of the workspace's people.

import type { webApi } from '@slack/bolt'
import { LRUCache } from 'lru-cache'
import { goesBy, type Person, personWith, type Readers } from '../../../src/core/platform/people.ts'
import { DAY_MS } from '../../../src/values/time.ts'
import { reasonOf } from '../errors.ts'
import { isSystemUser, teamOf, workspaceOf } from '../receive.ts'
import type { Client } from '../send.ts'
import { createLastKnown, createListings, type Known, type Listing, type Page } from './cache.ts'
import { type ClientOf, isChannelId, PAGE, READERS_KEPT_MS } from './channels.ts'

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

export type Guests = ReturnType<typeof createGuests>

/** Reduces a user to the few fields that are cached. A profile is a few kilobytes, and a workspace may have 100,000. */
function essentialsOf(user: SlackUser): SlackUser {
  const { profile, enterprise_user: grid } = user
  return {
    id: user.id,
    team_id: user.team_id,
    name: user.name,
    real_name: user.real_name,
    tz: user.tz,
    deleted: user.deleted,
    is_bot: user.is_bot,
    is_admin: user.is_admin,
    is_owner: user.is_owner,
    is_restricted: user.is_restricted,
    is_ultra_restricted: user.is_ultra_restricted,
    is_stranger: user.is_stranger,
    profile: { real_name: profile?.real_name, display_name: profile?.display_name },
    enterprise_user: grid && { enterprise_id: grid.enterprise_id, teams: grid.teams },
  } as SlackUser
}

/** Whether somebody is a guest who can still read along. A bot or a deactivated account isn't. */
function readsAsGuest(user: SlackUser | undefined, workspace: string): boolean {
  // Somebody who has only left this workspace is marked as deleted too, and still reads the channels that it shares.
  const isDeactivated = user?.deleted && !user.enterprise_user?.teams?.length
  return !user?.is_bot && !isDeactivated && isGuestUser(user, workspace)
}

/** A user's id with all the names that they go by. A bot and a deactivated person get none. */
function asPerson({ id = '', deleted, is_bot, real_name, profile, name }: SlackUser): Person {
  const isActivePerson = !deleted && !is_bot && !isSystemUser(id)
  return personWith(id, isActivePerson ? [real_name, profile?.real_name, profile?.display_name, name] : [])
}

/** Lists the ids of a channel's members. Rejects unless Slack lists them all. */
export async function listMembers(client: Client, channel: string): Promise<string[]> {
  const all: string[] = []
  for await (const page of client.paginate('conversations.members', { channel, limit: PAGE })) {
    const { members } = page as webApi.ConversationsMembersResponse
    if (!members) throw new Error("Slack didn't list the channel's members")
    all.push(...members)
  }
  return all
}

async function pageOfPeople(client: Client, workspace: string, cursor: string): Promise<Page<SlackUser>> {
  const page = await client.users.list({ limit: PAGE, team_id: teamOf(workspace), ...(cursor && { cursor }) })
  if (!page.members) throw new Error("Slack didn't list the people")
  const items = (page.members as SlackUser[]).map(essentialsOf)
  return { items, cursor: page.response_metadata?.next_cursor ?? '' }
}

/** Fetches a user's profile. Undefined if Slack doesn't know or show them. */
async function askForUser(client: Client, person: string): Promise<SlackUser | undefined> {
  try {
    const { user } = await client.users.info({ user: person })
    if (!user) throw new Error("Slack didn't describe the person")
    return essentialsOf({ ...user, id: person })
  } catch (error) {
    if (/^user_not_(?:found|visible)$/.test(reasonOf(error))) return undefined
    throw error
  }
}

/** For `.catch`: takes a deleted open channel to have no members, since what was written there may outlive it. Rethrows other errors. */
const noMembersIfGone =
  (isOpen: boolean) =>
  (error: unknown): readonly string[] => {
    if (isOpen && reasonOf(error) === 'channel_not_found') return []
    throw error
  }

/**
 * Creates the cached lookups of people: their profiles, whether a channel has guests, and who goes by a name.
 * @param signal ends a listing that is under way
 */
export function createGuests(clientOf: ClientOf, signal: AbortSignal) {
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

  /** The newer of a person's cached profile and their entry in the workspace's list. */
  function lastKnown(workspace: string, person: string): Known<SlackUser | undefined> | undefined {
    const asked = users.peek(`${workspace}/${person}`)
    const listed = people.find(workspace, person)
    if (!asked || !listed) return asked ?? listed
    return listed.at > asked.at ? listed : asked
  }

  /**
   * Gives a person's profile, or undefined if Slack doesn't know them. If the latest news is that they're a guest, that wins. It rejects if
   * Slack fails and has never said, since a member mustn't be taken for a stranger.
   */
  async function fetchUser(
    client: Client,
    workspace: string,
    person: string,
    freshMs = PEOPLE_FRESH_MS,
  ): Promise<SlackUser | undefined> {
    const user = await users
      .get(`${workspace}/${person}`, () => askForUser(client, person), { freshMs, waitsMs: WAITS_MS })
      .catch((error: unknown) => people.find(workspace, person)?.value ?? Promise.reject(error))
    const last = lastKnown(workspace, person)?.value
    return last && isGuestUser(last, workspace) ? last : user
  }

  /** The ids of a channel's members, from a cache that lasts the longer the more pages they take. */
  function membersOf(client: Client, workspace: string, channel: string): Promise<readonly string[]> {
    const key = `${workspace}/${channel}`
    const freshMs = MEMBERS_FRESH_MS * Math.ceil((members.peek(key)?.value.length || 1) / PAGE)
    return members.get(key, () => listMembers(client, channel), { freshMs, waitsMs: LIST_WAITS_MS })
  }

  /**
   * Asks Slack about those whom the list lacks: newcomers, and people of sister workspaces or other companies. Resolves to whether all
   * are known now.
   */
  async function askAbout(
    client: Client,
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
    /** Begins to load the workspace's people, unless their list is fresh. */
    preload: (workspace: string) => void people.get(workspace, 0, 0),

    /** Drops the cached members of a channel, and the profile of whoever has joined it. */
    noteJoin(channel: string, person: string): void {
      members.forget((key) => key.endsWith(`/${channel}`))
      // A guest's profile stays, since the list may still have them as a member.
      users.forget((key) => key.endsWith(`/${person}`) && !users.peek(key)?.value?.is_restricted)
    },

    /** Whether a guest is in a channel. Rejects unless Slack has said who all its members are, or that one is a guest. */
    async areIn(client: Client, workspace: string, channel: string): Promise<boolean> {
      const [present, list] = await Promise.all([
        membersOf(client, workspace, channel),
        people.get(workspace, WAITS_MS),
      ])
      function isKnownGuest(person: string): boolean {
        const listed = list.items.get(person)
        const last = lastKnown(workspace, person)
        if (listed && readsAsGuest(listed, workspace)) return true
        return last !== undefined && readsAsGuest(last.value, workspace)
      }
      const unlisted = present.filter((person) => !list.items.has(person))
      // One guest settles it, so the list is checked before any call is spent on those whom it lacks.
      if (present.some((person) => list.items.has(person) && isKnownGuest(person))) return true
      const knowsAll = await askAbout(client, workspace, unlisted, list)
      if (unlisted.some(isKnownGuest)) return true
      if (!knowsAll) throw new Error("Slack didn't say who is in the channel")
      return false
    },

    /** Finds the readers of a channel who go by a name. Rejects unless Slack has said who all of them are. */
    async named(client: Client, workspace: string, name: string, { place, isOpen }: Readers): Promise<Person[]> {
      const [list, present] = await Promise.all([
        people.get(workspace, LIST_WAITS_MS),
        // The app's scopes don't show who is in a direct chat.
        isChannelId(place) ? membersOf(client, workspace, place).catch(noMembersIfGone(isOpen)) : [],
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

export type SlackUser = NonNullable<webApi.UsersInfoResponse['user']>

export interface Author {
  /** A webhook has none. */
  readonly person: string | undefined
  /** Slack leaves it out of some messages, such as those with a file. */
  readonly team: string | undefined
}

interface Company {
  readonly workspace: string
  /** In Enterprise Grid, all the organisation's workspaces are one company. */
  readonly enterpriseId: string | undefined
}

/**
 * Whether somebody is less than a full member of the workspace. Somebody whom Slack doesn't know counts as a guest, and so do the people of
 * a sister workspace in Enterprise Grid.
 */
export function isGuestUser(user: SlackUser | undefined, workspace: string): boolean {
  if (!user || user.is_restricted || user.is_ultra_restricted || user.is_stranger) return true
  if (!user.enterprise_user) return false
  // `team_id` only names one of their workspaces.
  const { teams } = user.enterprise_user
  const theirTeams = teams?.length ? teams : [user.team_id]
  return !theirTeams.includes(teamOf(workspace))
}

/**
 * Whether a message's author is from another company. A channel keeps their messages after it has stopped being shared.
 * @param fetchUser only called if the message doesn't settle it. Without a profile, any other workspace is another company.
 */
export async function isOfOtherCompany(
  { person, team }: Author,
  { workspace, enterpriseId }: Company,
  fetchUser: (person: string) => Promise<SlackUser | undefined>,
): Promise<boolean> {
  const isOwn = (id: string): boolean => workspaceOf(id) === workspace || id === enterpriseId
  if (team && isOwn(team)) return false
  if (team && !enterpriseId) return true
  const user = person ? await fetchUser(person) : undefined
  if (enterpriseId && user?.enterprise_user?.enterprise_id === enterpriseId) return false
  const authorTeam = team || user?.team_id
  return authorTeam ? !isOwn(authorTeam) : user?.is_stranger === true
}

/**
 * Whether a person wrote a message. One who posts through an app has its `bot_id` beside their own id, just like the app's bot user,
 * so only their profile tells. It rejects if that can't be had.
 */
export async function isPerson(
  fetchUser: (person: string) => Promise<SlackUser | undefined>,
  { user, bot_id, subtype }: { readonly user?: string; readonly bot_id?: string; readonly subtype?: string },
): Promise<boolean> {
  if (bot_id === undefined) return true
  if (user === undefined || isSystemUser(user) || subtype === 'bot_message') return false
  return (await fetchUser(user))?.is_bot === false
}
