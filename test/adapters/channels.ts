// A team's channel and an incident's own on Slack or Discord, through the real SDK, with a bot that may read channels.

import { expect, onTestFinished, vi } from 'vitest'
import { createApi } from '../../adapters/mcp/http.ts'
import type { Asker } from '../../src/core/asker.ts'
import type { Bot, Outcome } from '../../src/core/bot.ts'
import type { MenuItem } from '../../src/core/platform/message-menu.ts'
import type { ChannelSource, Watching } from '../../src/core/platform/watching.ts'
import type { LogProblem } from '../../src/lib/log.ts'
import type { Store } from '../../src/store/store.ts'
import type { Seen } from './contract.ts'
import type { Json } from './discord/check.ts'
import { type Handle as DiscordHandle, seen } from './discord/driver.ts'
import { typedInto } from './discord/one-box.ts'
import * as people from './discord/people.ts'
import { running } from './discord/run-bot.ts'
import {
  ADA,
  CHANNEL,
  EVE,
  GUILD,
  guild,
  interaction,
  MENTION,
  snowflake,
  THREAD,
  THREADS,
  written,
} from './discord/world.ts'
import { overLimits } from './slack/check.ts'
import { mentioned, run } from './slack/run-bot.ts'
import type { Handle } from './slack/seen.ts'
import { BOT, type Fields } from './slack/web-api.ts'
import { openWholeBot } from './whole-bot.ts'

export type Channel = 'team' | 'incident' | 'new'
type Failure = 'refused' | 'rate limit' | 'slow'
type ChannelState = keyof typeof SLACK_INFO

const SLACK_INFO = {
  public: { is_private: false },
  private: { is_private: true },
  shared: { is_ext_shared: true },
  invited: { is_pending_ext_shared: true },
  unknown: undefined,
}

export interface Workspace extends AsyncDisposable {
  readonly id: string
  /** The platform's stand-in, for what the methods below can't do. */
  readonly standIn: Awaited<ReturnType<typeof run>> | Awaited<ReturnType<typeof running>>
  /** The channel 'new' only exists after `create`. */
  readonly ids: Readonly<Record<Channel, string>>
  /** Like `write`, but now, and the bot gets the event. */
  say(channel: Channel, text: string, thread?: string, fields?: Json): Promise<string>
  /** Changes a message of `say` or `write`, and the bot gets the event. With the same text, it only gets a link preview. */
  edit(id: string, text: string): Promise<Seen[]>
  remove(id: string): Promise<Seen[]>
  /** Somebody makes the public channel 'new', or renames it. On Slack the bot isn't in it until it joins. */
  create(name: string, discordFields?: Json): Promise<Seen[]>
  /** Only Discord's threads have fields of their own. */
  beginThread?(channel: Channel, id: string, fields: Json): Promise<unknown>
  /** The address of a file with this text. Without one, it's answered with a 500. */
  serveFile(text?: string): string
  /** Slack answers a method with this error, until this is called without one. */
  refuse?(method: string, error?: string): void
  /** How many requests of any kind came. */
  requests(): number
  /** Somebody writes to the others, or "@Nines …" to the bot long ago. Resolves to the id of the thread that it may begin. */
  write(channel: Channel, at: number, text: string, thread?: string): Promise<string>
  ask(channel: Channel, text: string, thread?: string): Promise<Seen[]>
  /** The same from whoever writes the messages of `say`. */
  askAsWriter(channel: Channel, text: string): Promise<Seen[]>
  /** Only Discord deletes a thread as a whole. */
  removeThread?(id: string): Promise<Seen[]>
  /** A slash command in the team's channel. */
  command(line: string): Promise<Seen[]>
  /** Picks an item from the menu of a message of `say`. */
  pick(item: MenuItem, id: string): Promise<Seen[]>
  press(on: Seen | undefined, label: string): Promise<Seen[]>
  fill(form: Seen | undefined, values: Readonly<Record<string, string>>): Promise<Seen[]>
  /** The next request for the channel's top level, or for this thread, meets that. Call the result to end a wait. */
  fail(how: Failure, channel: Channel, thread?: string): () => void
  /** From now on the channel is so. Only on Slack can it have another company, or go undescribed. */
  turn(channel: Channel, state: ChannelState): Promise<unknown>
  /** How many requests for messages came. */
  reads(): number
  /** What is seen after something that no person did. */
  after(act: () => Promise<void>): Promise<Seen[]>
  /** The thread that a message is in, or else its channel. */
  whereIs(message: Seen | undefined): string | undefined
  /** The bodies of all that the bot has sent. */
  payloads(): unknown[]
}

interface IncidentChannel {
  readonly name: string
  readonly isPrivate: boolean
}

const channelOf = (ids: Record<Channel, string>, id: string | undefined): string | undefined =>
  Object.entries(ids).find(([, each]) => each === id)?.[0]

async function onSlack(bot: Bot, store: () => Promise<Store>, { name, isPrivate }: IncidentChannel) {
  // A socket would take a jump of the clock for a lost connection.
  const program = await run('http', async () => bot, store)
  const { api, calls } = program.slack
  const { channel } = await api.act<{ channel: { id: string } }>('conversations.create', {
    name,
    is_private: `${isPrivate}`,
  })
  await api.act('conversations.join', { channel: api.channel })
  const ids = { team: api.channel, incident: channel.id, new: '' }
  const all: (Fields & { ts: string })[] = []
  const deleted = new Set<string>()
  const deliver = (event: Fields) => {
    const channel_type = isPrivate && event.channel === ids.incident ? 'group' : 'channel'
    return program.event('message-im', { text: undefined, channel_type, ...event })
  }
  function change(ts: string, by: Fields): [Fields, Fields] {
    const at = all.findIndex((each) => each.ts === ts)
    const before = all[at] as Fields
    all[at] = { ...before, ...by, ts }
    return [before, all[at]]
  }
  const repliesTo = (ts: unknown) => all.filter(({ thread_ts }) => thread_ts === ts)
  function withReplies(message: Fields): Fields {
    const replies = repliesTo(message.ts)
    const reply_users = [...new Set(replies.map(({ user }) => user))]
    return replies[0]
      ? { ...message, reply_count: replies.length, latest_reply: replies.at(-1)?.ts, reply_users }
      : message
  }
  const failures = new Map<string, Failure | Promise<void>>()
  const undescribed = new Set<unknown>()
  const { answer } = api
  const errors = new Map<string, string | undefined>()
  api.answer = async (method, token, form) => {
    if (errors.get(method)) return { body: { ok: false, error: errors.get(method) } }
    if (method === 'conversations.info' && undescribed.has(new URLSearchParams(form).get('channel')))
      return { body: { ok: false, error: 'internal_error' } }
    if (method === 'users.conversations') {
      const { body } = await answer(method, token, form)
      return { body: { ...body, channels: (body.channels as Fields[]).filter(({ id }) => !undescribed.has(id)) } }
    }
    if (method === 'conversations.members') return { body: { ok: true, members: Object.values(api.people) } }
    if (!['conversations.history', 'conversations.replies'].includes(method)) return answer(method, token, form)
    const {
      channel,
      ts = '',
      oldest = 0,
      latest = Infinity,
      cursor = 0,
    } = Object.fromEntries(new URLSearchParams(form))
    const failure = failures.get(`${channel}${ts}`)
    failures.delete(`${channel}${ts}`)
    if ((await failure) === 'refused') return { body: { ok: false, error: 'not_in_channel' } }
    if (failure) return { status: 429, headers: { 'retry-after': '60' }, body: { ok: false, error: 'ratelimited' } }
    if (deleted.has(ts)) return { body: { ok: false, error: 'thread_not_found' } }
    const top = all.filter((each) => each.channel === channel && !each.thread_ts)
    if (ts)
      return {
        body: { ok: true, messages: [...top.filter((each) => each.ts === ts).map(withReplies), ...repliesTo(ts)] },
      }
    const found = top.filter((each) => Number(oldest) < Number(each.ts) && Number(each.ts) < Number(latest)).reverse()
    // Slack may give less than was asked for.
    const next = Number(cursor) + 400
    const response_metadata = { next_cursor: next < found.length ? `${next}` : '' }
    return { body: { ok: true, messages: found.slice(Number(cursor), next).map(withReplies), response_metadata } }
  }
  const workspace: Workspace = {
    id: 'slack:T0001',
    standIn: program,
    ids,
    refuse: (method, error) => errors.set(method, error),
    serveFile: (text) => program.slack.fileUrl(text ? { body: {}, text } : { status: 500, body: {} }),
    async say(channel, text, thread, fields = {}) {
      const ts = await workspace.write(channel, Date.now(), text, thread)
      await deliver(change(ts, fields)[1])
      return ts
    },
    edit(ts, text) {
      const isSame = all.some((each) => each.ts === ts && each.text === text)
      const preview = { attachments: [{ from_url: 'https://example.org', title: 'Example' }] }
      const [previous_message, message] = change(
        ts,
        isSame ? preview : { text, edited: { ts: `${Date.now() / 1000}` } },
      )
      return deliver({
        subtype: 'message_changed',
        user: undefined,
        channel: message.channel,
        message,
        previous_message,
      })
    },
    remove(deleted_ts) {
      const hasReplies = repliesTo(deleted_ts).length > 0
      const [previous_message, message] = change(
        deleted_ts,
        hasReplies ? { subtype: 'tombstone' } : { channel: '', thread_ts: '' },
      )
      if (!hasReplies) deleted.add(deleted_ts)
      const how = hasReplies ? { subtype: 'message_changed', message } : { subtype: 'message_deleted', deleted_ts }
      return deliver({ ...how, user: undefined, channel: previous_message.channel, previous_message })
    },
    async create(name) {
      const type = ids.new ? 'channel_rename' : 'channel_created'
      const wasIn =
        ids.new && (await api.act<{ channel: Fields }>('conversations.info', { channel: ids.new })).channel.is_member
      // The test acts as the bot, and only a member may rename a channel.
      if (ids.new) {
        await api.act('conversations.join', { channel: ids.new })
        await api.act('conversations.rename', { channel: ids.new, name })
      } else {
        ids.new = (await api.act<{ channel: { id: string } }>('conversations.create', { name })).channel.id
        await api.act('conversations.invite', { channel: ids.new, users: api.people.ada })
      }
      if (!wasIn) await api.act('conversations.leave', { channel: ids.new })
      return program.event('app-mention', { type, channel: { id: ids.new, name } })
    },
    requests: () => program.slack.sent.length,
    async write(channel, at, words, thread_ts) {
      const ts = (at / 1000 + all.length / 1e6).toFixed(6)
      all.push({
        channel: ids[channel],
        ts,
        thread_ts,
        user: api.people.bob,
        text: words.replace('@Nines', `<@${BOT}>`),
      })
      return ts
    },
    async ask(channel, text, thread_ts) {
      const ts = await workspace.write(channel, Date.now(), `@Nines ${text}`, thread_ts)
      if (bot.watching) await deliver(all.at(-1) as Fields)
      return program.event('app-mention', { text: mentioned(text), channel: ids[channel], ts, thread_ts })
    },
    askAsWriter: (channel, text) =>
      program.event('app-mention', { text: mentioned(text), channel: ids[channel], user: api.people.bob }),
    command: program.command,
    pick({ id: callback_id }, message_ts) {
      const message = all.find(({ ts }) => ts === message_ts)
      return program.explain('', { callback_id, message_ts, message, channel: { id: message?.channel } })
    },
    press(on, label) {
      const handle = (on as Seen).handle as Handle
      // An edit doesn't name its message's thread, but a press does.
      const thread = calls('chat.postMessage').find(({ answer }) => answer.ts === handle.ts)?.body.thread_ts
      const origin = { thread, ...handle.origin }
      return program.press({ ...(on as Seen), handle: { ...handle, origin } }, label, api.people.ada)
    },
    fill(form, changes) {
      const values = ((form as Seen).handle as Handle).blocks.flatMap(({ block_id, element }) =>
        element
          ? [
              [
                block_id,
                (element as Fields).initial_value ??
                  (element as Fields).initial_date ??
                  ((element as Fields).initial_option as Fields | undefined)?.value ??
                  '',
              ],
            ]
          : [],
      )
      return program.fill(form as Seen, { ...Object.fromEntries(values), ...changes })
    },
    fail(how, channel, thread = '') {
      const { promise, resolve } = Promise.withResolvers<void>()
      failures.set(`${ids[channel]}${thread}`, how === 'slow' ? promise : how)
      return resolve
    },
    async turn(channel, state) {
      undescribed[state === 'unknown' ? 'add' : 'delete'](ids[channel])
      api.setChannel(ids[channel], SLACK_INFO[state] ?? {})
    },
    reads: () => calls('conversations.history').length + calls('conversations.replies').length,
    after: program.after,
    whereIs: (on) => on && (on.thread ?? channelOf(ids, (on.handle as Handle | undefined)?.origin.channel)),
    payloads: () => program.slack.sent.map(({ body }) => body),
    async [Symbol.asyncDispose]() {
      await program.stop()
      expect(program.problems).toEqual([])
      expect(program.slack.sent.flatMap(overLimits)).toEqual([])
    },
  }
  return [workspace, program.adapter()] as const
}

async function onDiscord(bot: Bot, store: () => Promise<Store>, { name, isPrivate: closed }: IncidentChannel) {
  const program = await running({ bot, store })
  const { discord, adapter } = program
  async function after(act: () => unknown): Promise<Seen[]> {
    const before = discord.effects.length
    await act()
    await discord.probe()
    await adapter.idle()
    return discord.effects.slice(before).map(seen)
  }
  const send = (event: string, data: Json) => after(() => discord.deliver(event, data))
  const ids = { team: CHANNEL, incident: '1180000000000000260', new: '1180000000000000261' }
  const [usual] = guild(GUILD, ids.incident, { closed }).channels as [Json]
  const allowsBot = { id: MENTION.slice(2, -1), type: 1, allow: String(1n << 10n), deny: '0' }
  const permission_overwrites = [...(usual.permission_overwrites as Json[]), allowsBot]
  const channels = new Map([[ids.incident, { ...usual, name, permission_overwrites } as Json]])
  await send('CHANNEL_CREATE', channels.get(ids.incident) as Json)
  async function placeOf(
    channel: Channel,
    id: string | undefined,
    at: number,
    fields: Json = { name: '🧵' },
  ): Promise<string> {
    if (id === undefined) return ids[channel]
    const thread = {
      ...THREADS[THREAD],
      id,
      parent_id: ids[channel],
      message_count: 0,
      last_message_id: snowflake(at),
      ...fields,
    }
    if (!channels.has(id)) await send('THREAD_CREATE', thread)
    channels.set(id, thread)
    return id
  }
  /** A form that no message has opened is sent from where the last interaction was. */
  let lastPlace = CHANNEL
  /** An interaction brings its channel along. */
  function interact(data: Json): Promise<Seen[]> {
    lastPlace = String(data.channel_id)
    return send('INTERACTION_CREATE', { ...data, channel: channels.get(lastPlace) ?? data.channel })
  }
  const pathOf = (id: string): RegExp => new RegExp(`^/channels/${id}/messages$`)
  const indexOf = (id: string): number => discord.history.findIndex((each) => each.id === id)
  /** The gateway only sends the text of a message that mentions the bot. */
  const signal = (event: string, message: Json) =>
    send(event, {
      ...message,
      channel_type: channels.get(String(message.channel_id))?.type ?? 0,
      ...(!String(message.content).includes(MENTION) && { content: '' }),
    })
  const workspace: Workspace = {
    id: `discord:${GUILD}`,
    standIn: program,
    ids,
    beginThread: (channel, id, fields) => placeOf(channel, id, Date.now(), fields),
    serveFile(body) {
      const name = snowflake()
      discord.fail({
        method: 'GET',
        path: new RegExp(name),
        answer: { status: body ? 200 : 500, body },
        times: Infinity,
      })
      return `${discord.url}/${name}`
    },
    async say(channel, text, thread, fields) {
      const id = await workspace.write(channel, Date.now(), text, thread)
      await signal('MESSAGE_CREATE', Object.assign(discord.history[indexOf(id)] as Json, fields))
      return id
    },
    edit(id, content) {
      const before = discord.history[indexOf(id)] as Json
      const message =
        before.content === content ? before : { ...before, content, edited_timestamp: new Date().toISOString() }
      discord.history[indexOf(id)] = message
      return signal('MESSAGE_UPDATE', message)
    },
    remove(id) {
      const [message] = discord.history.splice(indexOf(id), 1)
      return send('MESSAGE_DELETE', { id, channel_id: message?.channel_id, guild_id: GUILD })
    },
    create(name, fields) {
      const event = channels.has(ids.new) ? 'CHANNEL_UPDATE' : 'CHANNEL_CREATE'
      const created = { ...usual, id: ids.new, name, permission_overwrites: [], ...fields }
      channels.set(ids.new, created)
      return send(event, created)
    },
    requests: () => discord.requests.length,
    async write(channel, at, text, thread) {
      const id = snowflake(at)
      discord.history.push(written(EVE, text.replace('@Nines', MENTION), await placeOf(channel, thread, at), { id }))
      return id
    },
    async ask(channel, text, thread) {
      const message = people.mention(text, ADA, await placeOf(channel, thread, Date.now()))
      discord.history.push(message)
      return send('MESSAGE_CREATE', { ...message, channel_type: thread ? 11 : 0 })
    },
    askAsWriter: (channel, text) => send('MESSAGE_CREATE', people.mention(text, EVE, ids[channel])),
    removeThread: (id) => send('THREAD_DELETE', channels.get(id) as Json),
    command: (line) => interact(people.command(line)),
    pick({ name }, id) {
      const message = discord.history[indexOf(id)] as Json
      const data = { id: snowflake(), type: 3, name, target_id: id, resolved: { messages: { [id]: message } } }
      return interact(interaction(2, data, ADA, {}, String(message.channel_id)))
    },
    press(on, label) {
      const [{ message }, button] = [on?.handle as DiscordHandle, on?.buttons.find((each) => each.label === label)]
      if (!message || !button) throw new Error(`there is no button ${label} on ${on?.text}`)
      return interact(people.press(message, button.token))
    },
    fill(on, changes) {
      const { form = {}, message } = (on as Seen).handle as DiscordHandle
      const values = (form.components as { component?: Json }[]).flatMap(({ component }) =>
        component
          ? [
              [
                component.custom_id,
                component.value ??
                  (component.options as Json[] | undefined)?.find((each) => each.default)?.value ??
                  '',
              ],
            ]
          : [],
      )
      const filled = people.fill(form, typedInto(Object.fromEntries(values), changes), message)
      return interact({ ...filled, channel_id: message?.channelId ?? lastPlace })
    },
    fail(how, channel, thread) {
      const { promise, resolve } = Promise.withResolvers<void>()
      const path = pathOf(thread ?? ids[channel])
      const answer =
        how === 'refused'
          ? { status: 403, body: { message: 'Missing Access', code: 50001 } }
          : { status: 429, headers: { 'retry-after': '0.05' }, body: { retry_after: 0.05, global: false } }
      if (how === 'slow')
        discord.onRequest((request) => request.method === 'GET' && path.test(request.path) && promise)
      else discord.fail({ method: 'GET', path, answer })
      return resolve
    },
    turn(channel, state) {
      const [hidden] = guild(GUILD, ids[channel], { closed: state !== 'public' }).channels as [Json]
      const overwrites = [...(hidden.permission_overwrites as Json[]), allowsBot]
      channels.set(ids[channel], { ...hidden, ...channels.get(ids[channel]), permission_overwrites: overwrites })
      return send('CHANNEL_UPDATE', channels.get(ids[channel]) as Json)
    },
    reads: () => discord.requests.filter(({ method, path }) => method === 'GET' && pathOf('\\d+').test(path)).length,
    after,
    whereIs(on) {
      const id = (on?.handle as DiscordHandle | undefined)?.message?.channelId
      return channelOf(ids, id) ?? id
    },
    payloads: () => discord.requests.flatMap(({ body }) => body ?? []),
    [Symbol.asyncDispose]: program[Symbol.asyncDispose],
  }
  return [workspace, adapter] as const
}

export const PLATFORMS = ['Slack', 'Discord'] as const

interface Options extends Partial<IncidentChannel> {
  readonly env?: NodeJS.ProcessEnv
  readonly log?: LogProblem
  /** Gets the adapter's events in place of the bot's watcher. */
  readonly watching?: Watching
}

export async function openWorkspace(
  platform: (typeof PLATFORMS)[number],
  { isPrivate = false, name = 'inc-2026-12-21-checkout', env, log, watching }: Options = {},
) {
  const opened = await openWholeBot({ NINES_READ_THREADS: 'channels', ...env }, { ...(log && { log }) })
  const { routes, poster, parts } = opened
  const bot = { ...opened.bot, ...(watching && { watching }) }
  const posts = vi.spyOn(poster, 'post')
  let current = { bot, parts }
  let last: Asker
  const outcomes: Outcome[] = []
  const answer: Bot['answer'] = async (input, asker) => {
    last = asker
    const outcome = await current.bot.answer(input, asker)
    outcomes.push(outcome)
    // The bot doesn't wait for its notices to other channels, so they could turn up among the next input's replies.
    await Promise.all(posts.mock.results.map(({ value }) => value))
    return outcome
  }
  const [workspace, route] = await (platform === 'Slack' ? onSlack : onDiscord)({ ...bot, answer }, parts.store, {
    name,
    isPrivate,
  })
  routes[platform.toLowerCase()] = route
  /** Opens the port for pipelines and assistants, with a token for the last input's channel. */
  async function openPort() {
    const platforms = { [platform.toLowerCase()]: route }
    const api = createApi({
      bot,
      store: parts.store,
      platforms,
      host: '127.0.0.1',
      port: 0,
      now: () => Temporal.Now.instant(),
      log: () => {},
    })
    await api.start()
    onTestFinished(() => api.stop())
    const owner = { workspace: last.workspace, place: last.place, person: last.person, at: Date.now() }
    const headers = { authorization: `Bearer ${await (await parts.store()).tokens.create(owner)}` }
    return { url: `http://127.0.0.1:${api.port()}`, headers }
  }
  /** Call the result for the deploy gate's HTTP status. */
  async function openGate(): Promise<(query?: string) => Promise<number>> {
    const { url, headers } = await openPort()
    return async (query = '') => (await fetch(`${url}/v1/deploy?${query}`, { headers })).status
  }
  return {
    ...workspace,
    openPort,
    openGate,
    source: poster.channels?.(workspace.id) as ChannelSource,
    /** The asker of the last input, as the adapter made it. */
    asker: () => last,
    /** What the bot has given the adapter so far. */
    outcomes,
    tick: (now = Temporal.Now.instant()) => workspace.after(() => current.parts.tick(now)),
    /** From now on a new process answers and does what's due, and it only knows what's stored. */
    async restart(): Promise<void> {
      current = await opened.start()
    },
    store: parts.store,
  }
}
