// Looks up what a payload doesn't say of a person: their time zone and name, whether they're an admin, and which channels they can open.

import type { webApi } from '@slack/bolt'
import type { Asker } from '../../../src/core/asker.ts'
import type { Adapter, Role } from '../../../src/core/platform/adapter.ts'
import { ifAnswered } from '../../../src/lib/runtime/timeout.ts'
import { CHANNEL_ERRORS, isHidden, reasonOf } from '../errors.ts'
import { type Sender, workspaceOf } from '../receive.ts'
import type { Client } from '../send.ts'
import { type ClientOf, type Infos, isChannelId, isShared, listChannels, type SlackChannel } from './channels.ts'
import { type Guests, isGuestUser, isOfOtherCompany, listMembers } from './people.ts'
import { isInChannel } from './senders.ts'

/** A command must be acknowledged within 3 s. */
const TIMEOUT_MS = 1500
const NAME_FRESH_MS = 10 * 60 * 1000

type Describe = (channel: string) => Promise<SlackChannel>

type Lookups = Required<
  Pick<
    Asker,
    'zone' | 'manages' | 'names' | 'barred' | 'isIn' | 'ownChannels' | 'canOpen' | 'isRestricted' | 'hasGuests'
  >
>

export type LookUp = (client: Client, sender: Pick<Sender, 'workspace' | 'person' | 'place' | 'direct'>) => Lookups

/**
 * Returns a function that gives a sender's lookups, such as their time zone and their channels. Time zones and names are cached; who is an
 * admin is asked each time, since it may change any day.
 */
export function createProfiles(guests: Guests, infos: Infos): LookUp {
  return (client, { workspace, person: sender, place, direct }) => {
    const fetchUser = (person: string, freshMs?: number) => guests.fetchUser(client, workspace, person, freshMs)
    const describe: Describe = (channel) => infos.refresh(client, workspace, channel)
    /** The name of a person ("U123") or a public channel ("#C123"). Undefined for a user group or a private channel. */
    async function nameOf(id: string): Promise<string | undefined> {
      // A user group's name would take another scope.
      if (id.startsWith('&')) return undefined
      if (id.startsWith('#')) {
        const channel = await infos.recent(client, workspace, id.slice(1), NAME_FRESH_MS)
        // Its name is only for its members.
        return channel.is_private ? undefined : channel.name
      }
      const user = await fetchUser(id)
      return user?.profile?.display_name || user?.real_name || user?.name
    }

    let ownChannels: Promise<ReadonlySet<string>> | undefined

    return {
      zone: async () => (await fetchUser(sender).catch(() => undefined))?.tz,
      isRestricted: async (person = sender) => isGuestUser(await fetchUser(person), workspace),
      hasGuests: async () => !direct && guests.areIn(client, workspace, place),
      async manages() {
        const user = await fetchUser(sender, 0)
        return user?.is_admin === true || user?.is_owner === true
      },
      async names(people) {
        const names = await Promise.all(people.map(async (id) => [id, await inTime(nameOf(id))] as const))
        return new Map(names.filter((pair): pair is [string, string] => pair[1] !== undefined))
      },
      isIn: (channel, person = sender) => isMember(client, channel, person),
      ownChannels: () => (ownChannels ??= listChannelsOf(client, workspace, sender)),
      async canOpen(channel, person = sender) {
        const isIn = await isMember(client, channel, person)
        return isIn === false ? isOpenTo(client, workspace, person, describe(channel)) : isIn
      },
      async barred() {
        if (place.startsWith('D') && !direct)
          return "I can't post in other people's direct messages. Use a channel, or message me directly."
        return (await inTime(isBotMissing(place, describe))) ? INVITE : undefined
      },
    }
  }
}

/** The adapter's lookups for when nobody is asking, such as before a scheduled post. */
export function createUnaskedLookups(clientOf: ClientOf, guests: Guests, infos: Infos) {
  const lookUp = createProfiles(guests, infos)
  const about = async (workspace: string, person = '') =>
    lookUp(await clientOf(workspace), { workspace, person, place: '', direct: false })

  return {
    names: async (workspace, people) => (await about(workspace)).names(people),
    isIn: async (workspace, place, person) => (await about(workspace, person)).isIn(place),
    canOpen: async (workspace, place, person) => (await about(workspace, person)).canOpen(place),
    roleOf: async (workspace, person) => fetchRole(await clientOf(workspace), workspace, person),
    hasGuests: async (workspace, place) =>
      isChannelId(place) && guests.areIn(await clientOf(workspace), workspace, place),

    async hasOutsiders(workspace, place) {
      if (!isInChannel({ place, person: '' })) return false
      try {
        return isShared(await infos.forPost(await clientOf(workspace), workspace, place))
      } catch (error) {
        // Asking again wouldn't clear a channel that Slack refuses to describe.
        return isHidden(error) || undefined
      }
    },

    /** Checks, without any cache, that somebody is a full member who is in a channel, and gives their lookups. Undefined if they aren't. */
    async member(workspace, place, person) {
      const client = await clientOf(workspace)
      // A no ends the person's tokens for good, and `isIn` also gives one if the bot can't see the channel.
      const [channel, { user }, members] = await Promise.all([
        infos.refresh(client, workspace, place),
        client.users.info({ user: person }),
        listMembers(client, place),
      ])
      if (!user) throw new Error("Slack didn't say who is in the channel")
      if (!members.includes(person) || user.deleted || isGuestUser(user, workspace)) return undefined
      const { zone, names, hasGuests } = lookUp(client, { workspace, person, place, direct: false })
      return { zone, names, hasGuests, hasOutsiders: async () => isShared(channel) }
    },
  } satisfies Partial<Adapter>
}

/** Fetches a user's profile without any cache. Undefined if Slack no longer knows them. */
async function findUser(client: Client, person: string): Promise<webApi.UsersInfoResponse['user']> {
  try {
    return (await client.users.info({ user: person })).user
  } catch (error) {
    if (reasonOf(error) === 'user_not_found') return undefined
    throw error
  }
}

/** Asks Slack whether somebody is an admin, a full member, or neither: a guest, deactivated, or from another company. */
async function fetchRole(client: Client, workspace: string, person: string): Promise<Role> {
  const [user, { enterprise_id }] = await Promise.all([findUser(client, person), client.auth.test()])
  if (!user || user.deleted || isGuestUser(user, workspace)) return 'other'
  const company = { workspace, enterpriseId: enterprise_id }
  if (await isOfOtherCompany({ person, team: undefined }, company, async () => user)) return 'other'
  return user.is_admin || user.is_owner ? 'manager' : 'member'
}

/** The channels that a person is in, as far as the bot can see them. */
async function listChannelsOf(client: Client, workspace: string, user: string): Promise<ReadonlySet<string>> {
  const channels = listChannels(client, workspace, 'users.conversations', {
    user,
    withPrivate: true,
    withArchived: true,
  })
  return new Set(await Array.fromAsync(channels, ({ id = '' }) => id))
}

const inTime = <T>(work: Promise<T>): Promise<T | undefined> => ifAnswered(work, TIMEOUT_MS)

const INVITE = "I'm not in this channel. Type /invite @nines to add me."

/** Whether the place is a channel that the bot isn't in. */
async function isBotMissing(channel: string, describe: Describe): Promise<boolean> {
  if (!/^[CG]/.test(channel)) return false
  try {
    return (await describe(channel)).is_member === false
  } catch (error) {
    return reasonOf(error) === 'channel_not_found'
  }
}

/** Whether somebody is in a channel. Undefined for direct messages and group messages, whose members the app's scopes don't show. */
async function isMember(client: Client, channel: string, person: string): Promise<boolean | undefined> {
  if (!/^[CG]/.test(channel)) return undefined
  try {
    return (await listMembers(client, channel)).includes(person)
  } catch (error) {
    if (reasonOf(error) === 'missing_scope') return undefined
    // Other errors, such as fetch_members_failed, say nothing about the person and may pass.
    if (CHANNEL_ERRORS.has(reasonOf(error))) return false
    throw error
  }
}

/**
 * Whether somebody could open a channel that they aren't in. A workspace's public channels are open to its full members, but not to guests
 * or the people of a sister workspace.
 */
async function isOpenTo(
  client: Client,
  workspace: string,
  person: string,
  channel: Promise<SlackChannel>,
): Promise<boolean> {
  try {
    if ((await channel).is_private !== false) return false
    const { user } = await client.users.info({ user: person })
    const isOwn = user?.enterprise_user !== undefined || workspaceOf(user?.team_id ?? '') === workspace
    return isOwn && !isGuestUser(user, workspace) && !user?.deleted
  } catch (error) {
    if (isHidden(error) || reasonOf(error) === 'user_not_found') return false
    throw error
  }
}

/** Asks Slack for a message's link. Undefined if that fails or is slow. */
export const linkTo = async (client: Client, channel: string, ts: string): Promise<string | undefined> =>
  (await inTime(client.chat.getPermalink({ channel, message_ts: ts })))?.permalink
