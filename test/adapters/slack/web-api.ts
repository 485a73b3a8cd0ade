// Slack's Web API, by an emulator that we didn't write. It checks the scopes of tokens, channels, triggers and views. A proxy before it adds
// what it lacks (it takes any token, opens no sockets, knows no time zones), and can be told to fail.

import { createEmulator } from 'emulate'
import { scopesOf } from '../../../adapters/slack/manifest.ts'

export const BOT_TOKEN = 'xoxb-0-nines'
export const APP_TOKEN = 'xapp-1-nines'
const APP = 'A123456'
export const BOT = 'U0NINES'
export const ZONE = 'Asia/Tokyo'
/** Acts for the test itself, with scopes that the app has not. */
const TEST_TOKEN = 'xoxb-0-test'

export type Fields = Readonly<Record<string, unknown>>

export interface Answer {
  readonly status?: number
  readonly headers?: Readonly<Record<string, string>>
  readonly body: Fields
  /** Sent as it is, in place of the body. */
  readonly text?: string
}

interface Held {
  /** Resolves once the call has arrived. */
  readonly arrived: Promise<void>
  release(): void
}

export interface WebApi {
  readonly people: { readonly ada: string; readonly bob: string }
  readonly channel: string
  /** Ada's direct messages with the bot. */
  readonly direct: string
  answer(method: string, token: string, form: string): Promise<Answer>
  /** Calls a method for the test itself. Throws if it's refused. */
  act<T>(method: string, fields: Readonly<Record<string, string>>): Promise<T>
  /** What people wrote in a thread, after what the bot posted there. */
  readonly history: Fields[]
  /** From now on Slack says this of a person, in every method. */
  setUser(id: string, fields: Fields): void
  /** The same for a channel. */
  setChannel(id: string, fields: Fields): void
  /** A trigger that opens one view within 3 s. */
  trigger(person: string, view?: string): Promise<string>
  /** The next call of this method is answered so. */
  next(method: string, answer: Answer): void
  /** The next call of this method waits until it is released. */
  hold(method: string): Held
  /** From now on messages with a block of this type are refused. */
  refuse(type: 'table' | 'data_visualization'): void
  /** Whether one of the refused blocks is in a message. */
  isRefused(message: string): boolean
  close(): Promise<void>
}

const failed = (error: string): Answer => ({ body: { ok: false, error } })

export async function startWebApi(socketUrl: () => string): Promise<WebApi> {
  const emulator = await createEmulator({
    service: 'slack',
    port: 0,
    seed: {
      slack: {
        strict_scopes: true,
        users: [{ name: 'ada', real_name: 'Ada' }, { name: 'bob' }, { name: 'gus' }, { name: 'oz' }],
        channels: [{ name: 'incidents' }],
        oauth_apps: [
          { client_id: '1.2', client_secret: '-', app_id: APP, name: 'Nines', redirect_uris: [], bot_user_id: BOT },
        ],
        tokens: [
          { token: BOT_TOKEN, user: BOT, app_id: APP, scopes: scopesOf(false, true) },
          {
            token: TEST_TOKEN,
            user: BOT,
            app_id: APP,
            scopes: [
              'users:read',
              'channels:read',
              'groups:read',
              'groups:write',
              'channels:manage',
              'im:write',
              'chat:write',
              'channels:join',
              'channels:history',
            ],
          },
        ],
      },
    },
  })
  const base = `http://127.0.0.1:${new URL(emulator.url).port}/api/`
  const canned = new Map<string, Answer[]>()
  const gates = new Map<string, { arrive(): void; open: Promise<void> }>()
  const refused = new Set<string>()
  const isRefused = (message: string): boolean => [...refused].some((type) => message.includes(`"type":"${type}"`))

  async function forward(method: string, token: string, form: string): Promise<Answer> {
    const response = await fetch(base + method, {
      method: 'POST',
      headers: { authorization: `Bearer ${token}`, 'content-type': 'application/x-www-form-urlencoded' },
      body: form,
    })
    return { status: response.status, body: (await response.json()) as Fields }
  }

  async function ask<T>(method: string, fields: Readonly<Record<string, string>> = {}): Promise<T> {
    const { body } = await forward(method, TEST_TOKEN, new URLSearchParams(fields).toString())
    if (body.ok !== true) throw new Error(`${method}: ${body.error}`)
    return body as T
  }

  const history: Fields[] = []
  /** The emulator has no pages. Slack starts each with the thread's first message. */
  async function replies(form: string): Promise<Answer> {
    const { cursor = '0', oldest = '0', limit, ...thread } = Object.fromEntries(new URLSearchParams(form))
    const [first, ...all] = [
      ...(await ask<{ messages: Fields[] }>('conversations.replies', thread)).messages,
      ...history,
    ]
    const rest = all.filter(({ ts }) => Number(ts) > Number(oldest))
    const next = Number(cursor) + Number(limit)
    const response_metadata = { next_cursor: next < rest.length ? String(next) : '' }
    return { body: { ok: true, messages: [first, ...rest.slice(Number(cursor), next)], response_metadata } }
  }

  const changes = new Map<unknown, Fields>()
  const asUser = (user: Fields): Fields => ({ ...user, tz: ZONE, team_id: 'T0001', ...changes.get(user.id) })
  const asChannel = (channel: Fields): Fields => ({ ...channel, ...changes.get(channel.id) })

  /** The emulator lacks users.conversations, and can't convert a channel. */
  async function listChannels(method: string, form: string): Promise<Answer> {
    const asked = new URLSearchParams(form)
    const types = asked.get('types') ?? 'public_channel'
    asked.set('types', 'public_channel,private_channel')
    const { body } = await forward('conversations.list', BOT_TOKEN, asked.toString())
    const all = (body.channels as Fields[]).map(asChannel)
    const wanted = all.filter(({ is_private }) => types.includes(is_private ? 'private' : 'public'))
    if (method === 'conversations.list') return { body: { ...body, channels: wanted } }
    const own: Fields[] = []
    for (const { is_member, ...channel } of wanted) {
      const user = asked.get('user')
      const listed = user && (await ask<{ members: string[] }>('conversations.members', { channel: `${channel.id}` }))
      if (listed ? listed.members.includes(user) : is_member) own.push(channel)
    }
    return { body: { ...body, channels: own } }
  }

  function withChanges(method: string, body: Fields): Fields {
    if (method === 'users.info') return { ...body, user: asUser({ ...(body.user as Fields) }) }
    if (!body.ok) return body
    if (method === 'users.list') return { ...body, members: (body.members as Fields[]).map(asUser) }
    return method === 'conversations.info' ? { ...body, channel: asChannel(body.channel as Fields) } : body
  }

  const { members } = await ask<{ members: { id: string; name: string }[] }>('users.list')
  const idOf = (name: string): string => members.find((each) => each.name === name)?.id ?? ''
  const people = { ada: idOf('ada'), bob: idOf('bob') }
  const { channels } = await ask<{ channels: { id: string; name: string }[] }>('conversations.list')
  const opened = await ask<{ channel: { id: string } }>('conversations.open', { users: people.ada })

  return {
    people,
    channel: channels.find(({ name }) => name === 'incidents')?.id ?? '',
    direct: opened.channel.id,
    act: ask,
    history,
    setUser: (id, fields) => void changes.set(id, fields),
    setChannel: (id, fields) => void changes.set(id, fields),

    async answer(method, token, form) {
      const gate = gates.get(method)
      gates.delete(method)
      gate?.arrive()
      await gate?.open
      const instead = canned.get(method)?.shift()
      if (instead) return instead
      if (token !== (method === 'apps.connections.open' ? APP_TOKEN : BOT_TOKEN)) return failed('invalid_auth')
      if (method === 'apps.connections.open') return { body: { ok: true, url: socketUrl() } }
      if (method === 'assistant.threads.setStatus') return { body: { ok: true } }
      if (method === 'conversations.replies') return replies(form)
      if (method === 'conversations.list' || method === 'users.conversations') return listChannels(method, form)
      if (isRefused(new URLSearchParams(form).get('blocks') ?? '')) return failed('invalid_blocks')
      const { status = 200, body } = await forward(method, token, form)
      return { status, body: withChanges(method, body) }
    },

    async trigger(person, view) {
      const { trigger_id } = await ask<{ trigger_id: string }>('views.generateTriggerId', {
        user_id: person,
        ...(view !== undefined && { view_id: view }),
      })
      return trigger_id
    },

    next: (method, answer) => canned.set(method, [...(canned.get(method) ?? []), answer]),

    hold(method) {
      const arrived = Promise.withResolvers<void>()
      const open = Promise.withResolvers<void>()
      gates.set(method, { arrive: arrived.resolve, open: open.promise })
      return { arrived: arrived.promise, release: open.resolve }
    },

    refuse: (type) => refused.add(type),
    isRefused,

    close: () => emulator.close(),
  }
}
