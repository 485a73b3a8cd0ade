// Several places of one workspace on Slack or Discord, through the real SDK, with everything that was sent to each.

import type { Bot } from '../../src/core/bot.ts'
import type { Route } from '../../src/core/platform/adapter.ts'
import type { Store } from '../../src/store/store.ts'
import type { Json } from './discord/check.ts'
import type { Held } from './discord/messages.ts'
import * as people from './discord/people.ts'
import { after, running } from './discord/run-bot.ts'
import { buttonsOf } from './discord/seen.ts'
import { ADA, BOT, CHANNEL, directId, GUILD, guild, PRIVATE_THREAD } from './discord/world.ts'
import { mentioned, run } from './slack/run-bot.ts'
import { see } from './slack/seen.ts'
import { BOT_TOKEN } from './slack/web-api.ts'
import { openWholeBot, startModel } from './whole-bot.ts'

export const PLATFORMS = ['Slack', 'Discord'] as const
export type Where = 'public' | 'private' | 'direct' | 'thread'

/** On Discord, a guest may only read the channel, and an outsider has installed the app for themselves. Both can only use commands. */
export type Visitor = 'guest' | 'outsider'

interface Driver extends AsyncDisposable {
  readonly route: Route
  /** The platform's id of each place. */
  readonly ids: Partial<Record<Where, string>>
  say(id: string, text: string): Promise<unknown>
  /** Says it in the public channel, outside any review's thread. */
  visit(who: Visitor, text: string): Promise<unknown>
  /** Presses the last button there with this label. */
  press(id: string, label: string): Promise<unknown>
  /** The payloads since the last call, with their files. One that names no channel has gone to whoever acted. */
  take(): Promise<{ readonly id: string | undefined; readonly text: string }[]>
}

async function onSlack(bot: Bot, store: () => Promise<Store>): Promise<Driver> {
  const program = await run('socket', async () => bot, store)
  const { api, sent } = program.slack
  const { ada } = api.people
  const created = await api.act<{ channel: { id: string } }>('conversations.create', {
    name: 'security',
    is_private: 'true',
  })
  await api.act('conversations.join', { channel: api.channel })
  const threads = new Map<string, string>()
  for (const channel of [api.channel, created.channel.id])
    threads.set(channel, (await api.act<{ ts: string }>('chat.postMessage', { channel, text: 'an outage' })).ts)
  const download = async ({ url_private }: { url_private: string }) =>
    (await fetch(url_private, { headers: { authorization: `Bearer ${BOT_TOKEN}` } })).text()
  let [taken, guests] = [0, 0]
  return {
    route: program.adapter(),
    ids: { public: api.channel, private: created.channel.id, direct: api.direct },
    say: (channel, text) =>
      channel === api.direct
        ? program.event('message-im', { text, channel })
        : program.event('app-mention', { text: mentioned(text), channel, thread_ts: threads.get(channel) }),
    async visit(who, text) {
      const { channel } = api
      const { ts } = await api.act<{ ts: string }>('chat.postMessage', { channel, text: 'a question' })
      const event = { text: mentioned(text), channel, thread_ts: ts }
      if (who === 'outsider')
        return program.event('app-mention', { ...event, user_team: 'T9' }, { is_ext_shared_channel: true })
      // A profile is only looked up once.
      if (guests++ === 0)
        api.next('users.info', { body: { ok: true, user: { name: 'bob', tz: 'UTC', is_restricted: true } } })
      return program.event('app-mention', { ...event, user: api.people.bob })
    },
    press(channel, label) {
      const on = sent
        .flatMap((each) => see(each, ada))
        .findLast(({ buttons }) => buttons.some((each) => each.label === label))
      if (!on) throw new Error(`there is no button ${label}`)
      const handle = on.handle as { origin: object }
      const origin = { ...handle.origin, channel, thread: threads.get(channel) }
      return program.press({ ...on, handle: { ...handle, origin } }, label, ada)
    },
    take() {
      const fresh = sent.slice(taken)
      taken = sent.length
      return Promise.all(
        fresh.map(async (each) => {
          const files = each.via === 'api' ? ((each.answer.files ?? []) as { url_private: string }[]) : []
          const id = each.via === 'api' ? (each.body.channel ?? each.body.channel_id) : each.origin.channel
          const texts = [JSON.stringify(each.body), ...(await Promise.all(files.map(download)))]
          return { id: id as string | undefined, text: texts.join('\n') }
        }),
      )
    },
    [Symbol.asyncDispose]: program.stop,
  }
}

async function onDiscord(bot: Bot, store: () => Promise<Store>): Promise<Driver> {
  const program = await running({ bot, store })
  const { discord, adapter } = program
  const send = (event: string, data: Json) => after({ discord, adapter }, event, data)
  const closed = '1180000000000000250'
  const [hidden] = guild(GUILD, closed, { closed: true }).channels as [Json]
  const allowed = [BOT, ADA].map(({ id }) => ({ id, type: 1, allow: String(1n << 10n), deny: '0' }))
  const channel = { ...hidden, permission_overwrites: [...(hidden.permission_overwrites as Json[]), ...allowed] }
  // The server learns of a channel by the first event, and the SDK by the second.
  for (const event of ['THREAD_CREATE', 'CHANNEL_CREATE']) await send(event, channel)
  const messages = (from = 0): Held[] =>
    discord.effects.slice(from).flatMap((each) => ('message' in each ? each.message : []))
  let taken = 0
  return {
    route: adapter,
    ids: { public: CHANNEL, private: closed, direct: directId(ADA), thread: PRIVATE_THREAD },
    say: (id, text) =>
      send('MESSAGE_CREATE', id === directId(ADA) ? people.direct(text) : people.mention(text, ADA, id)),
    async visit(who, text) {
      const typed = people.command(text)
      const reader = { member: { ...(typed.member as Json), permissions: '1024' } }
      const ownApp = { authorizing_integration_owners: { 1: ADA.id } }
      const visitor = who === 'guest' ? reader : ownApp
      // This button is their only way to a model.
      for (const on of await send('INTERACTION_CREATE', { ...typed, ...visitor })) {
        const draft = buttonsOf(on.data).find(({ label }) => label === 'Draft it')
        if (draft) await send('INTERACTION_CREATE', { ...people.press(on, draft.token), ...visitor })
      }
    },
    press(id, label) {
      const tokenOf = ({ data }: Held) => buttonsOf(data).find((each) => each.label === label)?.token
      const on = messages().findLast((each) => each.channelId === id && tokenOf(each))
      if (!on) throw new Error(`there is no button ${label}`)
      return send('INTERACTION_CREATE', { ...people.press(on, tokenOf(on) ?? ''), ...(id === closed && { channel }) })
    },
    async take() {
      await discord.settle()
      const fresh = messages(taken)
      taken = discord.effects.length
      return fresh.map(({ channelId, data, uploads }) => ({
        id: channelId,
        text: [JSON.stringify(data), ...uploads.map((file) => String(file.data))].join('\n'),
      }))
    },
    [Symbol.asyncDispose]: program[Symbol.asyncDispose],
  }
}

/** Each action resolves to what was sent to its own place. */
export async function openPlaces(platform: (typeof PLATFORMS)[number]) {
  const model = await startModel()
  const { routes, bot, parts } = await openWholeBot(model.env)
  model.says({ text: 'I have no idea.' })
  const driver = await (platform === 'Slack' ? onSlack : onDiscord)(bot, parts.store)
  routes[platform.toLowerCase()] = driver.route

  const sent: { id: string | undefined; text: string }[] = []
  const textFor = (where: Where, from = 0): string =>
    sent
      .slice(from)
      .flatMap(({ id, text }) => (id === driver.ids[where] ? text : []))
      .join('\n')
  async function act(where: Where, action: (id: string) => Promise<unknown>): Promise<string> {
    const [from, actor = ''] = [sent.length, driver.ids[where]]
    await action(actor)
    for (const { id = actor, text } of await driver.take()) sent.push({ id, text })
    return textFor(where, from)
  }
  const say = (where: Where, text: string, who?: Visitor) =>
    act(where, (id) => (who ? driver.visit(who, text) : driver.say(id, text)))
  return {
    all: Object.keys(driver.ids) as Where[],
    say,
    press: (where: Where, label: string) => act(where, (id) => driver.press(id, label)),
    tick: (now: Temporal.Instant) => act('public', () => parts.tick(now)),
    /** Resolves to what the model was sent, which counts as sent to that place. */
    async sayToModel(where: Where, text: string, who?: Visitor): Promise<string> {
      model.says({ commands: ['/slo review'] }, { text: 'I have no idea.' })
      await say(where, text, who)
      const requests = model.requests.flat().join('\n')
      sent.push({ id: driver.ids[where], text: requests })
      return requests
    },
    sentTo: (where: Where) => textFor(where),
    [Symbol.asyncDispose]: driver[Symbol.asyncDispose],
  }
}

export type Places = Awaited<ReturnType<typeof openPlaces>>
