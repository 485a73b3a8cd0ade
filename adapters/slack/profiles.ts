// Looks up what a payload doesn't say: time zone, names, who is an admin, and whether the bot may post in the channel.

import type { webApi } from '@slack/bolt'
import type { Asker } from '../../src/core/asker.ts'
import type { Role } from '../../src/core/platform/adapter.ts'
import { ifAnswered } from '../../src/lib/runtime/timeout.ts'
import { isGuestUser, isOfOtherCompany, type SlackUser } from './company.ts'
import { CHANNEL_ERRORS, isHidden, reasonOf } from './errors.ts'
import { type Guests, listMembers } from './guests.ts'
import { type Infos, listChannels, type SlackChannel } from './locate.ts'
import { isSystemUser, type Sender, workspaceOf } from './receive.ts'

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

/** Time zones and names are cached; who is an admin is asked each time, since it may change any day. */
export function createProfiles(
  guests: Guests,
  infos: Infos,
): (client: webApi.WebClient, sender: Pick<Sender, 'workspace' | 'person' | 'place' | 'direct'>) => Lookups {
  return (client, { workspace, person: sender, place, direct }) => {
    const fetchUser = (person: string, freshMs?: number) => guests.fetchUser(client, workspace, person, freshMs)
    const describe: Describe = (channel) => infos.refresh(client, workspace, channel)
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
        const found = await Promise.all(people.map(async (each) => [each, await inTime(nameOf(each))] as const))
        return new Map(found.flatMap(([each, name]) => (name === undefined ? [] : [[each, name] as const])))
      },
      isIn: (channel, person = sender) => isMember(client, channel, person),
      ownChannels: () => (ownChannels ??= listOwn(client, workspace, sender)),
      async canOpen(channel, person = sender) {
        const isIn = await isMember(client, channel, person)
        return isIn === false ? isOpenTo(client, { workspace, place: channel }, person, describe) : isIn
      },
      async barred() {
        if (place.startsWith('D') && !direct)
          return "I can't post in other people's direct messages. Use a channel, or message me directly."
        return (await inTime(isOutside(place, describe))) ? INVITE : undefined
      },
    }
  }
}

/** Undefined if Slack no longer knows them. */
async function findUser(client: webApi.WebClient, person: string): Promise<webApi.UsersInfoResponse['user']> {
  try {
    return (await client.users.info({ user: person })).user
  } catch (error) {
    if (reasonOf(error) === 'user_not_found') return undefined
    throw error
  }
}

export async function fetchRole(client: webApi.WebClient, workspace: string, person: string): Promise<Role> {
  const [user, { enterprise_id }] = await Promise.all([findUser(client, person), client.auth.test()])
  if (!user || user.deleted || isGuestUser(user, workspace)) return 'other'
  const company = { workspace, enterpriseId: enterprise_id }
  if (await isOfOtherCompany({ person, team: undefined }, company, async () => user)) return 'other'
  return user.is_admin || user.is_owner ? 'manager' : 'member'
}

async function listOwn(client: webApi.WebClient, workspace: string, user: string): Promise<ReadonlySet<string>> {
  const own = listChannels(client, workspace, 'users.conversations', { user, withPrivate: true, withArchived: true })
  return new Set(await Array.fromAsync(own, ({ id = '' }) => id))
}

const inTime = <T>(work: Promise<T>): Promise<T | undefined> => ifAnswered(work, TIMEOUT_MS)

const INVITE = "I'm not in this channel. Type /invite @nines to add me."

/** Whether the place is a channel that the bot isn't in. */
async function isOutside(channel: string, describe: Describe): Promise<boolean> {
  if (!/^[CG]/.test(channel)) return false
  try {
    return (await describe(channel)).is_member === false
  } catch (error) {
    return reasonOf(error) === 'channel_not_found'
  }
}

/** Undefined for direct messages and group messages, whose members the app's scopes don't show. */
async function isMember(client: webApi.WebClient, channel: string, person: string): Promise<boolean | undefined> {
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

/** A workspace's public channels are open to its full members, but not to guests or the people of a sister workspace. */
async function isOpenTo(
  client: webApi.WebClient,
  { workspace, place }: Pick<Sender, 'workspace' | 'place'>,
  person: string,
  describe: Describe,
): Promise<boolean> {
  try {
    if ((await describe(place)).is_private !== false) return false
    const { user } = await client.users.info({ user: person })
    const isOwn = user?.enterprise_user !== undefined || workspaceOf(user?.team_id ?? '') === workspace
    return isOwn && !isGuestUser(user, workspace) && !user?.deleted
  } catch (error) {
    if (isHidden(error) || reasonOf(error) === 'user_not_found') return false
    throw error
  }
}

export const linkTo = async (client: webApi.WebClient, channel: string, ts: string): Promise<string | undefined> =>
  (await inTime(client.chat.getPermalink({ channel, message_ts: ts })))?.permalink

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
