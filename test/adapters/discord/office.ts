// A company on the local Discord, through discord.js and its gateway.

import { onTestFinished } from 'vitest'
import { createDiscordAdapter } from '../../../adapters/discord/app.ts'
import { startBot } from '../../support/chat.ts'
import { keyWith, type Office, type Place, type Shown, type Spot, startClock } from '../office.ts'
import { toSeen } from './chat.ts'
import type { Json } from './check.ts'
import type { Effect, Held } from './messages.ts'
import { fill, press } from './people.ts'
import { startDiscord } from './server.ts'
import {
  ADA,
  APPLICATION,
  BOT,
  CHANNEL,
  directId,
  EVE,
  GUILD,
  guild,
  interaction,
  MENTION,
  member,
  PRIVATE_THREAD,
  snowflake,
  THREAD,
  THREADS,
  TOKEN,
  user,
  written,
} from './world.ts'

const OTHER_GUILD = '1180000000000000101'
const VIEW_CHANNEL = String(1n << 10n)
const MANAGE_SERVER = 1n << 5n
const SEND_MESSAGES = String(1n << 11n)

const IDS = {
  team: CHANNEL,
  other: '1180000000000000260',
  private: '1180000000000000261',
  foreign: '1180000000000000262',
  hidden: PRIVATE_THREAD,
  direct: directId(ADA),
  bobs: directId(EVE),
}

const idOf = (place: Place): string => IDS[place as keyof typeof IDS]
const personOf = ({ who }: Spot) => (who === 'ada' ? ADA : EVE)
const isDirect = ({ place }: Spot): boolean => place === 'direct' || place === 'bobs'

function channelFor(name: Place, { closed = false } = {}): Json {
  const [channel] = guild(name === 'foreign' ? OTHER_GUILD : GUILD, idOf(name), { closed }).channels as [Json]
  const allowed = [BOT, ADA].map(({ id }) => ({ id, type: 1, allow: VIEW_CHANNEL, deny: '0' }))
  return { ...channel, name, permission_overwrites: [...(channel.permission_overwrites as Json[]), ...allowed] }
}

function initialOf({ value, default_values = [], options = [] }: Json): string {
  const chosen = [...(default_values as Json[]), ...(options as Json[]).filter((each) => each.default)]
  return String(value ?? chosen.map((each) => each.id ?? each.value).join(';'))
}

function valuesOf({ components }: Json): Record<string, string> {
  const inputs = (components as { component?: Json }[]).flatMap(({ component }) => (component ? [component] : []))
  return Object.fromEntries(inputs.map((each) => [each.custom_id, initialOf(each)]))
}

interface DiscordOffice extends Office {
  lockThread(spot: Spot): void
  /** The next post there meets a rate limit. */
  limitPosts(spot: Spot): void
  deleteChannel(place: Place): Promise<unknown>
}

export async function officeOnDiscord(env: NodeJS.ProcessEnv = {}): Promise<DiscordOffice> {
  const setClock = startClock()
  const discord = await startDiscord()
  onTestFinished(discord.stop)
  const config = { apiUrl: discord.url, applicationId: APPLICATION, token: TOKEN }
  const opened = await startBot('discord', env, (options) => createDiscordAdapter({ ...options, config, prefix: '' }))
  const channels = new Map<string, Json>(Object.entries(THREADS))
  const spots = new Map<string, Omit<Spot, 'who'>>()

  function announce(event: string, channel: Json): void {
    channels.set(String(channel.id), channel)
    discord.deliver(event, channel)
  }

  /** A thread is made when it's first named. */
  function channelIdOf({ place, thread }: Spot): string {
    if (thread === undefined || ['direct', 'bobs', 'hidden'].includes(place)) return idOf(place)
    const [known] = [...spots].find(([, spot]) => spot.place === place && spot.thread === thread) ?? []
    if (known) return known
    const id = snowflake()
    spots.set(id, { place, thread })
    const { guild_id } = channelFor(place)
    announce('THREAD_CREATE', { ...THREADS[THREAD], id, guild_id, parent_id: idOf(place), name: 'Outage' })
    return id
  }

  function shownFor(effect: Effect, actor: Spot): Shown {
    if (effect.how === 'form')
      return { ...toSeen(effect), spot: actor, payload: JSON.stringify(effect.form), values: valuesOf(effect.form) }
    const { channelId, data, uploads } = effect.message
    const where = spots.get(channelId) ?? { place: keyWith(IDS, channelId) ?? 'foreign' }
    const payload = JSON.stringify([data.components, uploads.map((file) => String(file.data))])
    return { ...toSeen(effect), spot: { ...where, who: actor.who }, payload }
  }

  let isAdmin = false
  let taken = 0
  async function news(actor: Spot): Promise<Shown[]> {
    await discord.probe()
    await opened.adapter.idle()
    const effects = discord.effects.slice(taken)
    taken += effects.length
    return effects.map((each) => shownFor(each, actor))
  }

  /** The events of `world.ts` only know one server and its first channel. */
  function send(event: string, spot: Spot, data: Json): Promise<Shown[]> {
    const channel = channels.get(String(data.channel_id))
    const guild_id = channel?.guild_id
    const server = { guild: { id: guild_id }, authorizing_integration_owners: { 0: guild_id } }
    const isByAdmin = isAdmin && spot.who === 'ada' && event === 'INTERACTION_CREATE' && channel
    const rights = isByAdmin && { member: { ...member(MANAGE_SERVER), user: user(ADA) } }
    discord.deliver(event, {
      ...data,
      ...rights,
      ...(channel && { channel, channel_type: channel.type, guild_id, ...server }),
    })
    return news(spot)
  }

  discord.deliver('GUILD_CREATE', guild(OTHER_GUILD, snowflake()))
  announce('CHANNEL_UPDATE', channelFor('team'))
  for (const name of ['other', 'private', 'foreign'] as const)
    announce('CHANNEL_CREATE', channelFor(name, { closed: name === 'private' }))
  await news({ place: 'foreign', who: 'bob' })

  return {
    ...opened,
    platform: 'discord',
    places: Object.keys(IDS) as Place[],
    mention: (who) => `<@${personOf({ place: 'team', who }).id}>`,
    idsOf: (spot) => ({
      workspace: `discord:${channelFor(spot.place).guild_id}`,
      place: idOf(spot.place),
      person: personOf(spot).id,
    }),
    say(spot, text) {
      const content = isDirect(spot) ? text : `${MENTION} ${text}`
      return send('MESSAGE_CREATE', spot, written(personOf(spot), content, channelIdOf(spot)))
    },
    press(on, { token }, who = on.spot.who) {
      const spot = { ...on.spot, who }
      return send('INTERACTION_CREATE', spot, press(on.handle as Held, token, personOf(spot)))
    },
    fill({ handle, spot, values = {} }, typed) {
      const { form, on } = handle as Extract<Effect, { how: 'form' }>
      const sent = Object.fromEntries(Object.entries(values).map(([name, value]) => [name, typed[name] ?? value]))
      const { type, data, message } = fill(form, sent, on, personOf(spot))
      const event = interaction(Number(type), data as Json, personOf(spot), { message }, channelIdOf(spot))
      return send('INTERACTION_CREATE', spot, event)
    },
    menu(spot, name, text) {
      const id = channelIdOf(spot)
      const message = written(personOf(spot), text, id)
      const resolved = { messages: { [String(message.id)]: message } }
      const data = { id: '1', type: 3, name, target_id: message.id, resolved }
      return send('INTERACTION_CREATE', spot, interaction(2, data, personOf(spot), {}, id))
    },
    tick: (time) => opened.parts.tick(setClock(time)).then(() => news({ place: 'foreign', who: 'bob' })),
    renameBob(name, options) {
      const bob = { ...EVE, global_name: name }
      const namesakes = options?.hasNamesake ? [{ ...bob, id: snowflake(), username: 'gus' }] : []
      const body = [ADA, bob, ...namesakes].map((each) => ({ ...member(), user: user(each) }))
      discord.fail({ method: 'GET', path: /\/members\/search$/, answer: { status: 200, body }, times: 99 })
    },
    lockThread(spot) {
      const answer = { status: 403, body: { message: 'Thread is locked', code: 160005 } }
      discord.fail({
        method: 'POST',
        path: new RegExp(`^/channels/${channelIdOf(spot)}/messages`),
        answer,
        times: 99,
      })
    },
    limitPosts(spot) {
      const answer = { status: 429, headers: { 'retry-after': '0.01' }, body: { retry_after: 0.01, global: false } }
      discord.fail({ method: 'POST', path: new RegExp(`^/channels/${channelIdOf(spot)}/messages`), answer })
    },
    deleteChannel(place) {
      discord.deliver('CHANNEL_DELETE', channelFor(place))
      return news({ place, who: 'ada' })
    },
    makeAdmin() {
      isAdmin = true
    },
    forbidPosting(place) {
      const denied = { id: ADA.id, type: 1, allow: '0', deny: SEND_MESSAGES }
      announce('CHANNEL_UPDATE', { ...channelFor(place), permission_overwrites: [denied] })
      return news({ place, who: 'ada' })
    },
    makePrivate(place) {
      announce('CHANNEL_UPDATE', channelFor(place, { closed: true }))
      return news({ place, who: 'ada' })
    },
  }
}
