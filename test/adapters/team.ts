// A team in one thread of Slack or Discord, through the real SDK, with a bot that posts cards and may read threads.

import { expect } from 'vitest'
import type { Store } from '../../src/store/store.ts'
import type { Seen } from './contract.ts'
import type { Json } from './discord/check.ts'
import { type Handle as DiscordHandle, seen } from './discord/driver.ts'
import { typedInto } from './discord/one-box.ts'
import * as people from './discord/people.ts'
import { running } from './discord/run-bot.ts'
import type { Discord } from './discord/server.ts'
import { ADA, EVE, OTHER_BOT, snowflake, THREAD, written } from './discord/world.ts'
import { overLimits } from './slack/check.ts'
import { mentioned, type Running, run } from './slack/run-bot.ts'
import { type Handle, see } from './slack/seen.ts'
import { BOT_TOKEN, type Fields } from './slack/web-api.ts'
import { openWholeBot } from './whole-bot.ts'

interface Written {
  /** In epoch milliseconds. Now by default. */
  readonly at?: number
  /** The platform's own fields. */
  readonly more?: Json
}

/** Each action resolves to what is seen after it. */
export interface Team extends AsyncDisposable {
  /** The id and the name of Ada's colleague. */
  readonly colleague: { readonly id: string; readonly name: string }
  /** Ada mentions the bot. "@colleague" mentions her colleague. */
  say(text: string): Promise<Seen[]>
  /** In the channel. */
  command(line: string): Promise<Seen[]>
  press(on: Seen | undefined, label: string): Promise<Seen[]>
  /** The same on a message that isn't in the thread. */
  pressInChannel(on: Seen | undefined, label: string): Promise<Seen[]>
  /** Submits a form as it's filled in, but for these values. */
  fill(form: Seen | undefined, changes?: Readonly<Record<string, string>>): Promise<Seen[]>
  remove(message: Seen | undefined): Promise<void>
  tick(now: Temporal.Instant): Promise<Seen[]>
  /** What people and apps write without mentioning the bot. */
  talk(messages: readonly (readonly ['colleague' | 'app', string, Written?])[]): Promise<void>
  /** Its author edits one of those messages, or without a new text deletes it. */
  rewrite(old: string, text?: string): void
  /** No request for the thread's messages is answered until the function that it returns is called. */
  stallReading(): () => void
  /** The bodies of all that the bot has sent. */
  payloads(): unknown[]
  /** The next request for the thread's messages meets this. */
  failReading(how: 'rate limit' | 'not allowed'): void
  /** How many requests for the thread's messages came. */
  reads(): number
  /** How often the bot has shown that it's working. */
  signs(): number
  /** The bot's messages that everybody sees by now, each as it was last edited. */
  screen(): Seen[]
  /** The text of the last file that the bot sent. */
  file(): Promise<string>
  /** All files and pictures that the bot has shared. */
  uploads(): Promise<Buffer[]>
  /** The next upload isn't allowed. */
  refuseUpload(): void
}

function screenOf(all: readonly Seen[], idOf: (seen: Seen) => string | undefined): Seen[] {
  const messages = new Map<string | undefined, Seen>()
  for (const each of all.filter(({ to }) => to === 'place'))
    if (each.how === 'removed') messages.delete(idOf(each))
    else messages.set(idOf(each), each)
  return [...messages.values()]
}

function rewriteIn(history: Json[], field: string, old: string, text: string | undefined, edited: Json): void {
  const at = history.findIndex((message) => message[field] === old)
  if (at < 0) throw new Error(`nobody wrote ${old}`)
  history.splice(at, 1, ...(text === undefined ? [] : [{ ...history[at], [field]: text, ...edited }]))
}

export const READS_THREADS = { NINES_READ_THREADS: 'questions' }

export async function onSlack(env: NodeJS.ProcessEnv = READS_THREADS): Promise<Team & { readonly running: Running }> {
  const { routes, parts, bot } = await openWholeBot(env)
  const running = await run('socket', async () => bot, parts.store)
  routes.slack = running.adapter()
  const { slack } = running
  const { api } = slack
  const {
    channel,
    people: { ada, bob },
  } = api
  await api.act('conversations.join', { channel })
  const { ts: thread_ts } = await api.act<{ ts: string }>('chat.postMessage', { channel, text: 'checkout is down' })
  // An edit doesn't name its thread.
  const inThread = (on: Seen | undefined): Seen => {
    const handle = on?.handle as Handle
    return { ...(on as Seen), handle: { ...handle, origin: { ...handle.origin, thread: thread_ts } } }
  }
  const initialOf = ({
    initial_value,
    initial_user,
    initial_date,
    initial_option,
    initial_options = [initial_option],
  }: Fields) =>
    initial_value ??
    initial_user ??
    initial_date ??
    (initial_options as Fields[]).map((each) => each?.value).join(';')
  return {
    colleague: { id: bob, name: 'bob' },
    say: (text) =>
      running.event('app-mention', { text: mentioned(text).replace('@colleague', `<@${bob}>`), channel, thread_ts }),
    running,
    command: running.command,
    pressInChannel: (on, label) => running.press(on as Seen, label, ada),
    press: (on, label) => running.press(inThread(on), label, ada),
    fill(form, changes) {
      const values = (inThread(form).handle as Handle).blocks.flatMap(({ block_id, element }) =>
        element ? [[block_id, initialOf(element as Fields)]] : [],
      )
      return running.fill(form as Seen, { ...Object.fromEntries(values), ...changes })
    },
    async remove(message) {
      await api.act('chat.delete', { channel, ts: (inThread(message).handle as Handle).ts })
    },
    tick: (now) => running.after(() => parts.tick(now)),
    async talk(messages) {
      for (const [who, text, { at = Date.now(), more = {} } = {}] of messages)
        api.history.push({
          ts: (at / 1000 + api.history.length / 1000).toFixed(6),
          text,
          ...(who === 'app' ? { bot_id: 'B1', username: 'Deploys' } : { user: bob }),
          ...more,
        })
    },
    rewrite: (old, text) => rewriteIn(api.history, 'text', old, text, { edited: { ts: `${Date.now() / 1000}` } }),
    stallReading: () => api.hold('conversations.replies').release,
    payloads: () => slack.sent.map(({ body }) => body),
    failReading: (how) =>
      api.next(
        'conversations.replies',
        how === 'rate limit'
          ? { status: 429, headers: { 'retry-after': '1' }, body: { ok: false, error: 'ratelimited' } }
          : { body: { ok: false, error: 'missing_scope' } },
      ),
    screen: () =>
      screenOf(
        slack.sent.flatMap((each) => see(each, ada)),
        ({ handle }) => (handle as Handle | undefined)?.ts,
      ),
    signs: () => slack.calls('assistant.threads.setStatus').length,
    reads: () => slack.calls('conversations.replies').length,
    uploads() {
      const files = slack
        .calls('files.completeUploadExternal')
        .flatMap(({ answer }) => answer.files as { url_private: string }[])
      const headers = { authorization: `Bearer ${BOT_TOKEN}` }
      return Promise.all(
        files.map(async (each) => Buffer.from(await (await fetch(each.url_private, { headers })).bytes())),
      )
    },
    refuseUpload: () => slack.api.next('files.getUploadURLExternal', { body: { ok: false, error: 'missing_scope' } }),
    async file() {
      const shared = slack.calls('files.completeUploadExternal')
      const last = shared.findLast(({ body }) => !JSON.stringify(body.files).includes('.png'))
      const files = last?.answer.files as [{ url_private: string }]
      return (await fetch(files[0].url_private, { headers: { authorization: `Bearer ${BOT_TOKEN}` } })).text()
    },
    async [Symbol.asyncDispose]() {
      await running.stop()
      expect(running.problems).toEqual([])
      expect(slack.sent.flatMap(overLimits)).toEqual([])
    },
  }
}

interface OnDiscord extends Team, Pick<Discord, 'fail' | 'heal' | 'history'> {
  send(event: string, data: Json): Promise<Seen[]>
  store(): Promise<Store>
}

export async function onDiscord(env: NodeJS.ProcessEnv = READS_THREADS): Promise<OnDiscord> {
  const { routes, parts, bot } = await openWholeBot(env)
  const program = await running({ bot, store: parts.store })
  const { discord, adapter } = program
  routes.discord = adapter
  async function after(act: () => unknown): Promise<Seen[]> {
    const before = discord.effects.length
    await act()
    await discord.probe()
    await adapter.idle()
    return discord.effects.slice(before).map(seen)
  }
  const send = (event: string, data: Json) => after(() => discord.deliver(event, data))
  const handleOf = (on: Seen | undefined) => on?.handle as DiscordHandle
  const initialOf = ({ value, default_values = [], options = [] }: Json) =>
    value ??
    [...(default_values as Json[]), ...(options as Json[]).filter((each) => each.default)]
      .map((each) => each.id ?? each.value)
      .join(';')
  function press(on: Seen | undefined, label: string) {
    const [{ message }, button] = [handleOf(on), on?.buttons.find((each) => each.label === label)]
    if (!message || !button) throw new Error(`there is no button ${label} on ${on?.text}`)
    return send('INTERACTION_CREATE', people.press(message, button.token))
  }
  const path = /^\/channels\/\d+\/messages$/
  return {
    colleague: { id: EVE.id, name: 'eve' },
    send,
    command: (line) => send('INTERACTION_CREATE', people.command(line)),
    say: (text) => send('MESSAGE_CREATE', people.mention(text.replace('@colleague', `<@${EVE.id}>`), ADA, THREAD)),
    press,
    pressInChannel: press,
    fail: discord.fail,
    heal: discord.heal,
    history: discord.history,
    store: parts.store,
    fill(on, changes) {
      const { form = {}, message } = handleOf(on)
      const values = (form.components as Json[]).flatMap(({ component }) =>
        component ? [[(component as Json).custom_id, initialOf(component as Json)]] : [],
      )
      return send('INTERACTION_CREATE', people.fill(form, typedInto(Object.fromEntries(values), changes), message))
    },
    remove: async (on) => discord.remove(handleOf(on).message?.id ?? ''),
    tick: (now) => after(() => parts.tick(now)),
    async talk(messages) {
      for (const [who, text, { at, more } = {}] of messages)
        discord.history.push(written(who === 'app' ? OTHER_BOT : EVE, text, THREAD, { id: snowflake(at), ...more }))
    },
    rewrite: (old, text) =>
      rewriteIn(discord.history, 'content', old, text, { edited_timestamp: new Date().toISOString() }),
    stallReading() {
      const { promise, resolve } = Promise.withResolvers<void>()
      discord.onRequest((request) => request.method === 'GET' && path.test(request.path) && promise)
      return resolve
    },
    payloads: () => discord.requests.flatMap(({ body }) => body ?? []),
    failReading: (how) =>
      discord.fail({
        method: 'GET',
        path,
        answer:
          how === 'rate limit'
            ? {
                status: 429,
                headers: { 'retry-after': '0.1' },
                body: { message: 'You are being rate limited.', retry_after: 0.1, global: false },
              }
            : { status: 403, body: { message: 'Missing Access', code: 50001 } },
      }),
    screen: () => screenOf(discord.effects.map(seen), (each) => handleOf(each).message?.id),
    signs: () => discord.requests.filter((request) => request.path.endsWith('/typing')).length,
    reads: () => discord.requests.filter((each) => each.method === 'GET' && path.test(each.path)).length,
    uploads: async () =>
      discord.effects
        .flatMap((each) => ('message' in each ? each.message.uploads : []))
        .map(({ data }) => Buffer.from(data)),
    refuseUpload: () =>
      discord.fail({
        method: 'POST',
        path,
        answer: { status: 403, body: { message: 'Missing Permissions', code: 50013 } },
      }),
    file: async () =>
      String(discord.effects.flatMap((each) => ('message' in each ? each.message.uploads : [])).at(-1)?.data),
    [Symbol.asyncDispose]: program[Symbol.asyncDispose],
  }
}

export const PLATFORMS = [
  ['Slack', onSlack],
  ['Discord', onDiscord],
] as const
