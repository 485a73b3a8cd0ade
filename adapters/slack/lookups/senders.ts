// Works out what a payload doesn't say about its channel: which workspace it's stored under in Enterprise Grid, whether the sender is
// from another company in Slack Connect, and whether a direct message is with the bot or between two people.

import type { Context } from '@slack/bolt'
import { LRUCache } from 'lru-cache'
import type { ChannelFacts, ChannelReader } from '../../../src/core/platform/history.ts'
import { storeIsDown, UNCHECKED, unchecked } from '../../../src/core/refusals.ts'
import type { LogProblem } from '../../../src/lib/log.ts'
import { ifAnswered } from '../../../src/lib/runtime/timeout.ts'
import type { Store } from '../../../src/store/store.ts'
import { reasonOf, retryAfterOf } from '../errors.ts'
import { type Reader, readChannelPart, readParent, readRecent, readThread } from '../history/history.ts'
import { createReadLimits } from '../history/read-limit.ts'
import { isSlackWorkspace, type Sender, threadOf, workspaceOf } from '../receive.ts'
import { type Client, createStatusWarning, showWaiting } from '../send.ts'
import { type Infos, isShared, type SlackChannel } from './channels.ts'
import { type Guests, isOfOtherCompany } from './people.ts'

/** What Bolt gives every listener. */
export interface Delivery {
  readonly client: Client
  readonly body: object
  readonly context: Context
}

/** Finds the workspace that a channel is stored under. Rejects if the store fails. */
export type StoredUnder = (context: Context, workspace: string, place: string) => Promise<string>

export type Senders = ReturnType<typeof createSenders>

/** The fields that tell who is from where, of events and of interactions. */
interface Body {
  readonly is_ext_shared_channel?: boolean
  readonly event?: {
    readonly user_team?: string
    readonly team?: string
    readonly ts?: string
    readonly channel?: string
  }
  readonly user?: { readonly team_id?: string }
  readonly team?: unknown
}

/** A reply that takes longer asks again before it's posted. */
const INFO_FRESH_MS = 5000
const CACHE = { max: 5000, ttl: 10 * 60 * 1000 }

/**
 * Creates `locate`, which completes the sender of a payload, and the lookups that it shares with the listeners of events.
 * @param hasOneToken the app has a single installation, so all that is stored belongs to it
 */
export function createSenders(
  store: (() => Promise<Store>) | undefined,
  hasOneToken: boolean,
  { guests, infos }: { readonly guests: Guests; readonly infos: Infos },
  log: LogProblem,
) {
  const warnOfStatus = createStatusWarning(log)
  const limitOf = createReadLimits(store)
  const described = new LRUCache<string, ChannelFacts>({ ...CACHE, noDeleteOnStaleGet: true })
  const homes = new LRUCache<string, string>(CACHE)
  const withBot = new LRUCache<string, boolean>({ max: CACHE.max })

  /** Whether the app may serve several workspaces of one organisation, which can have channels in common. */
  const hasSiblings = ({ enterpriseId, isEnterpriseInstall }: Context): boolean =>
    Boolean(enterpriseId) && (hasOneToken || isEnterpriseInstall)

  const storedUnder: StoredUnder = async (context, workspace, place) => {
    if (!store || !hasSiblings(context)) return workspace
    const key = `${context.enterpriseId}/${workspace}/${place}`
    const cached = homes.get(key)
    if (cached !== undefined) return cached
    const { installations, places } = await store()
    const siblings = hasOneToken ? undefined : await installations.linked(workspaceOf(context.enterpriseId ?? ''))
    const isSibling = (other: string) => siblings?.includes(other) ?? isSlackWorkspace(other)
    const home = await places.home(workspace, place, isSibling)
    homes.set(key, home)
    return home
  }

  /**
   * Whether a direct chat is one with the bot. Commands and buttons also come from direct messages between two people, and look the same
   * there. Undefined if Slack fails.
   */
  async function isWithBot(
    { client, body }: Delivery,
    workspace: string,
    place: string,
  ): Promise<boolean | undefined> {
    const key = `${workspace}/${place}`
    // Only the bot's own have events. That saves a call of which some apps get one a minute.
    if ((body as Body).event?.channel === place) withBot.set(key, true)
    if (!withBot.has(key)) withBot.set(key, await ifAnswered(canReadHistory(client, place)))
    return withBot.get(key)
  }

  /** Whether a place is the sender's own chat with the bot, or their home tab, whose place is their id. Throws if Slack doesn't say. */
  async function isDirect(delivery: Delivery, { workspace, person }: Sender, place: string): Promise<boolean> {
    if (!place.startsWith('D')) return place === person
    const isOurs = await isWithBot(delivery, workspace, place)
    if (isOurs === undefined) throw unchecked("Slack didn't answer, so I changed nothing. Try again in a minute.")
    return isOurs
  }

  /**
   * Makes a function that describes a channel as it is since this input arrived. Slack doesn't tell us when a channel turns private or
   * invites another company, so each input asks again.
   */
  function createInfoOf({ client, body }: Delivery, sender: Sender): InfoOf {
    const arrivedAt = performance.now()
    if ((body as Body).is_ext_shared_channel) infos.forget(sender.place)
    return (place) =>
      infos.recent(client, sender.workspace, place, Math.min(performance.now() - arrivedAt, INFO_FRESH_MS))
  }

  /**
   * Makes a function that gives a channel's name, and whether it's private or shared. If Slack fails, the last answer stands however old it
   * is, so that an incident's channel stays one conversation.
   */
  function createDescribe(infoOf: InfoOf, sender: Sender): ChannelReader['describe'] {
    return async (place = sender.place, mayBeStale = false) => {
      const key = `${sender.workspace}/${place}`
      const channel = mayBeStale && described.has(key) ? undefined : await ifAnswered(infoOf(place))
      if (channel?.name)
        described.set(key, {
          name: channel.name,
          isPrivate: channel.is_private !== false,
          isShared: isShared(channel),
        })
      return described.get(key, { allowStale: true })
    }
  }

  /** Completes a sender with the channel's workspace, whether they're an outsider, and the means to read their channel. */
  async function locate(delivery: Delivery, sender: Sender): Promise<Sender> {
    const { client, context, body } = delivery
    const infoOf = createInfoOf(delivery, sender)
    const authors = authorLookups(delivery, sender.workspace, guests)
    const [workspace, isOutside, withBotAlone] = await Promise.all([
      hasSiblings(context) ? ifAnswered(storedUnder(context, sender.workspace, sender.place)) : sender.workspace,
      isOutsider(delivery, sender, authors, infoOf).catch(() => undefined),
      sender.direct && ('view' in body || isWithBot(delivery, sender.workspace, sender.place)),
    ])
    const direct = withBotAlone === true
    // Most inputs read no messages, so the reader is only made when it's needed.
    let reader: Reader | undefined
    const getReader = () => (reader ??= { client, context, ...authors, limit: limitOf(sender.workspace) })
    const located = direct === sender.direct ? sender : { ...sender, direct }
    return {
      ...located,
      // A change under the wrong workspace would split the channel's record.
      ...(workspace === undefined ? { readOnly: storeIsDown().message } : { workspace }),
      ...threadReaders(getReader, body, located, createDescribe(infoOf, sender)),
      ...restrictionsOf(isOutside, withBotAlone),
      showWorking: () => showWaiting(client, sender, (body as Body).event?.ts, warnOfStatus),
      isDirect: (place) => isDirect(delivery, sender, place),
      async hasOutsiders(otherChannel) {
        if (otherChannel) return !otherChannel.startsWith('D') && isShared(await infoOf(otherChannel))
        if (isOutside || direct) return isOutside === true
        return mayBeShared(body, () => infoOf(sender.place))
      },
    }
  }

  return { storedUnder, limitOf, locate }
}

/** What a sender may not do. Each argument is undefined if Slack didn't say, and then they can change nothing. */
function restrictionsOf(isOutside: boolean | undefined, withBotAlone: boolean | undefined): Partial<Sender> {
  if (isOutside === undefined) return { isOutsider: true, isUnsure: true, readOnly: UNCHECKED }
  if (isOutside)
    return { isOutsider: true, readOnly: 'Only people from the workspace that added me can change that.' }
  return withBotAlone === undefined ? { readOnly: UNCHECKED } : {}
}

/**
 * Whether the bot has access to a chat's messages. Undefined if Slack fails. It asks for messages from 1970, so it reads none.
 * conversations.info would need another scope.
 */
async function canReadHistory(client: Client, channel: string): Promise<boolean | undefined> {
  try {
    await client.conversations.history({ channel, latest: '1', limit: 1 })
    return true
  } catch (error) {
    return reasonOf(error) === 'channel_not_found' ? false : undefined
  }
}

type InfoOf = (place: string) => Promise<SlackChannel>
type Authors = Pick<Reader, 'fetchUser' | 'isOutside'>

/** The lookups about a message's author. Both reject if Slack fails. */
export function authorLookups(
  { client, context }: Omit<Delivery, 'body'>,
  workspace: string,
  guests: Guests,
): Authors {
  const fetchUser = (person: string) => guests.fetchUser(client, workspace, person)
  const company = { workspace, enterpriseId: context.enterpriseId }
  return { fetchUser, isOutside: (author) => isOfOtherCompany(author, company, fetchUser) }
}

/** Whether a place is a channel, and so neither anybody's direct messages nor a view that names no channel. */
export const isInChannel = ({ place, person }: Pick<Sender, 'place' | 'person'>): boolean =>
  !place.startsWith('D') && place !== person

/** The ways to read what people have written around a sender: their thread, its first message and their channel. */
function threadReaders(
  getReader: () => Reader,
  { event }: Body,
  sender: Sender,
  describe: ChannelReader['describe'],
): Partial<Sender> {
  const thread = threadOf(sender)
  // A mention in the channel begins its thread, and in direct messages everything is said to the bot.
  const hasMessages = thread !== undefined && thread !== event?.ts && !sender.direct
  return {
    history: (after) => readThread(getReader(), sender, after),
    ...(isInChannel(sender) && {
      channelReader: {
        isTopLevel: !hasMessages,
        describe,
        readThread: (id) => readRecent(getReader(), sender, id),
        read: (part, ms) => readChannelPart(getReader(), sender, part, ms),
      },
    }),
    ...(hasMessages && {
      recent: () => readRecent(getReader(), sender, thread),
      parent: () => readParent(getReader(), sender, thread),
    }),
  }
}

/**
 * Whether another company can read the sender's channel. Only events say whether their channel is shared, and they don't tell of an
 * invitation. So Slack is asked, and an event's no only stands if a burst has used up the rate limit.
 */
async function mayBeShared(
  { is_ext_shared_channel: isSharedByEvent }: Body,
  ask: () => Promise<SlackChannel>,
): Promise<boolean> {
  try {
    return isSharedByEvent || isShared(await ask())
  } catch (error) {
    if (isSharedByEvent === false && retryAfterOf(error) !== undefined) return false
    throw error
  }
}

/** Whether the sender is from another company, which can't use slash commands. Rejects if it depends on a call that fails. */
async function isOutsider(
  { body, context }: Delivery,
  { workspace, place, person }: Pick<Sender, 'workspace' | 'place' | 'person'>,
  { fetchUser, isOutside }: Authors,
  infoOf: InfoOf,
): Promise<boolean> {
  const { event, user, team, is_ext_shared_channel } = body as Body
  const senderTeam = event?.user_team ?? event?.team ?? user?.team_id
  // A message with a file may name no workspace.
  if (senderTeam === undefined && is_ext_shared_channel)
    return !(await fetchUser(person)) || isOutside({ person, team: undefined })
  // A place that is the person's own id is their home tab.
  if (senderTeam === undefined || place === person) return false
  // If an organisation installed the app, an interaction has no `team`, and names no workspace but the sender's own.
  if (workspaceOf(senderTeam) === workspace && team !== null) return false
  // If Slack doesn't describe the channel, it's taken as shared, which is the safe side.
  const isChannelShared = is_ext_shared_channel ?? (await infoOf(place).then(isShared, () => true))
  if (isChannelShared === false) return false
  // Outside Enterprise Grid, any other workspace is another company.
  if (!context.enterpriseId) return true
  const profile = await fetchUser(person)
  return profile?.enterprise_user?.enterprise_id !== context.enterpriseId
}
