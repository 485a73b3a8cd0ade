// What the adapters tell the bot about a message and the end of its thread, through the real SDKs.

import { describe, expect, test } from 'vitest'
import type { Asker } from '../../src/core/asker.ts'
import type { Bot } from '../../src/core/bot.ts'
import { MOST_RECENT, type Recent } from '../../src/core/platform/history.ts'
import { openBot } from '../support/world.ts'
import type { Json } from './discord/check.ts'
import * as people from './discord/people.ts'
import { after, running } from './discord/run-bot.ts'
import {
  ADA,
  CHANNEL,
  BOT as DISCORD_BOT,
  EVE,
  interaction,
  MENTION,
  OTHER_BOT,
  THREAD,
  written,
} from './discord/world.ts'
import { mentioned, run } from './slack/run-bot.ts'
import { BOT, type Fields } from './slack/web-api.ts'

/** A bot that remembers who asked. */
async function watchedBot(): Promise<{ bot: Bot; last(): Asker }> {
  const bot = await openBot()
  const askers: Asker[] = []
  const answer: Bot['answer'] = (input, asker) => {
    askers.push(asker)
    return bot.answer(input, asker)
  }
  return { bot: { ...bot, answer }, last: () => askers.at(-1) as Asker }
}

const textsIn = (recent: Recent | undefined): string[] => recent?.messages.map(({ text }) => text) ?? []
const numbered = (from: number, to: number): string[] => Array.from({ length: to - from }, (_, at) => `m${from + at}`)

describe('on Slack', () => {
  const MINUTE = 60
  const tsAgo = (seconds: number): string => (Date.now() / 1000 - seconds).toFixed(6)
  const RATE_LIMITED = { status: 429, headers: { 'retry-after': '60' }, body: { ok: false, error: 'ratelimited' } }

  /** A thread that began two days ago with an alert. Slack gives its oldest replies first. */
  async function open(replies: readonly Fields[], { pageSize = 1000, mostRequests = 99 } = {}) {
    const { bot, last } = await watchedBot()
    const slack = await run('socket', async () => bot)
    const { api } = slack.slack
    const thread_ts = tsAgo(48 * 60 * MINUTE)
    const all = [...replies, { ts: tsAgo(0), user: api.people.ada, text: mentioned('is she right?') }]
    const counts = { reply_count: all.length, latest_reply: all.at(-1)?.ts }
    const first = {
      ts: thread_ts,
      subtype: 'bot_message',
      bot_id: 'B1',
      username: 'Alerts',
      text: 'alert',
      ...counts,
    }
    const requests = () => slack.slack.calls('conversations.replies').length
    const { answer } = api
    api.answer = async (method, token, form) => {
      const usual = method === 'conversations.replies' ? undefined : await answer(method, token, form)
      if (usual) return usual
      if (requests() >= mostRequests) return RATE_LIMITED
      const { oldest = 0, limit } = Object.fromEntries(new URLSearchParams(form))
      const later = all.filter(({ ts }) => Number(ts) > Number(oldest))
      const page = later.slice(0, Math.min(pageSize, Number(limit)))
      return { body: { ok: true, messages: [first, ...page], has_more: page.length < later.length } }
    }
    async function ask(event: Fields = { thread_ts }, outer: Fields = {}): Promise<Asker> {
      await slack.event(
        'app-mention',
        { text: mentioned('what is a quorum?'), channel: api.channel, ...event },
        outer,
      )
      return last()
    }
    return { ask, api, answer, requests, slack, last, [Symbol.asyncDispose]: slack.stop }
  }
  const talk = (count: number, secondsAgo: (at: number) => number): Fields[] =>
    numbered(0, count).map((text, at) => ({ ts: tsAgo(secondsAgo(at)), user: 'U1', text }))

  test('a short thread comes whole, without what the bot said or was told', async () => {
    await using thread = await open([
      ...talk(3, (at) => (90 - at) * MINUTE),
      { ts: tsAgo(80), user: BOT, text: 'an answer' },
      { ts: tsAgo(70), user: 'U1', text: '', subtype: 'file_share', files: [{ id: 'F1', mimetype: 'image/png' }] },
      { ts: tsAgo(60), user: 'U1', text: 'look', attachments: [{ is_share: true, text: 'theirs' }] },
    ])
    const recent = await (await thread.ask()).recent?.()

    expect(textsIn(recent)).toEqual(['alert', 'm0', 'm1', 'm2', '', 'look'])
    expect(recent?.messages.slice(-2)).toMatchObject([{ hasPicture: true }, { forwarded: 'theirs' }])
    expect([recent?.missing, thread.requests()]).toEqual([undefined, 1])
  })

  test.each([
    ['that goes on', (at: number) => (5000 - at) * 5],
    ['that has been quiet for a day', (at: number) => 24 * 60 * MINUTE + (5000 - at) * 5],
    ['of the last minute', (at: number) => (5000 - at) / 100],
  ])('a thread of 5,000 %s gives its first message and its latest in three requests', async (_, secondsAgo) => {
    await using thread = await open(talk(5000, secondsAgo))
    const recent = await (await thread.ask()).recent?.()

    expect(textsIn(recent)).toEqual(['alert', ...numbered(5000 - MOST_RECENT, 5000)])
    expect(recent?.missing).toBe('part')
    expect(thread.requests()).toBeLessThanOrEqual(3)
  })

  test('an app that gets one request a minute reads all of a short thread, however old', async () => {
    await using thread = await open(
      talk(6, (at) => (300 - at) * MINUTE),
      { pageSize: 15, mostRequests: 1 },
    )
    const recent = await (await thread.ask()).recent?.()

    expect([textsIn(recent), recent?.missing]).toEqual([['alert', ...numbered(0, 6)], undefined])
  })

  test.each([
    ['commands,channels:history,groups:history', "I don't read group DMs."],
    ['commands,channels:history', 'can add the scope groups:history to'],
  ])('a token with %s is told what it lacks, and no more', async (provided, refusal) => {
    await using thread = await open([])
    const { history } = await thread.ask()
    thread.api.answer = thread.answer
    thread.api.next('conversations.replies', { body: { ok: false, error: 'missing_scope', provided } })

    await expect(history?.()).rejects.toThrow(refusal)
  })

  test('a status line that Slack refuses is logged once', async () => {
    await using thread = await open([])
    const { showWorking } = await thread.ask()
    const refusal = { body: { ok: false, error: 'method_deprecated' } }
    for (let nth = 0; nth < 4; nth++) thread.api.next('assistant.threads.setStatus', refusal)
    showWorking?.()()
    showWorking?.()()

    await expect.poll(() => thread.slack.slack.calls('assistant.threads.setStatus').length).toBe(4)
    expect(thread.slack.problems).toEqual([expect.stringMatching(/^warn: Slack refused .*method_deprecated/)])
  })

  test('without the status line, somebody who waits gets a private note in the thread', async () => {
    await using thread = await open([])
    const { showWorking, thread: thread_ts } = await thread.ask()
    const { slack } = thread.slack
    const statuses = () => slack.calls('assistant.threads.setStatus').length
    const notes = () => slack.calls('chat.postEphemeral').filter(({ body }) => body.text === 'Working on it…')
    const stopWithStatus = showWorking?.()
    await expect.poll(statuses).toBe(1)
    for (let nth = 0; nth < 3; nth++)
      thread.api.next('assistant.threads.setStatus', { body: { ok: false, error: 'unknown_method' } })
    showWorking?.()()
    const stop = showWorking?.()

    await expect.poll(() => notes().length, { timeout: 20_000 }).toBeGreaterThan(0)
    stop?.()
    stopWithStatus?.()
    await expect.poll(statuses).toBe(6)
    expect(notes().map(({ body }) => body.thread_ts)).toEqual([thread_ts])
  })

  test('an app that gets 15 messages a minute gets a part of a longer one, and does not wait for more', async () => {
    const replies = talk(100, (at) => (99.5 - at) * MINUTE)
    await using thread = await open(replies, { pageSize: 15, mostRequests: 1 })
    const recent = await (await thread.ask()).recent?.()

    expect(textsIn(recent)).toEqual(['alert', ...numbered(0, 15)])
    expect([recent?.missing, thread.requests()]).toEqual(['part', 2])
  })

  test('it says that Slack refused or was slow', async () => {
    await using thread = await open([])
    const { recent } = await thread.ask()
    thread.api.answer = thread.answer
    thread.api.next('conversations.replies', { body: { ok: false, error: 'missing_scope' } })
    expect(await recent?.()).toEqual({ messages: [], missing: 'refused' })

    const held = thread.api.hold('conversations.replies')
    thread.api.next('conversations.replies', RATE_LIMITED)
    expect(await recent?.()).toEqual({ messages: [], missing: 'slow' })
    held.release()
  })

  test('a mention in the channel has no thread to read, and an edit keeps its id', async () => {
    await using thread = await open([])
    const ts = tsAgo(5)
    const asker = await thread.ask({ ts, files: [{ id: 'F1', mimetype: 'image/png' }] })
    const edited = await thread.ask({ ts, text: mentioned('and now?'), edited: { ts: tsAgo(0) } })

    expect([asker.recent, asker.messageId, asker.hasPicture]).toEqual([undefined, ts, true])
    expect([edited === asker, edited.messageId, edited.hasPicture]).toEqual([false, ts, undefined])
  })

  test("it's unknown whether a channel has outsiders while Slack is slow to say, and no longer", async () => {
    await using thread = await open([])
    const inChannel = async () => (await thread.ask({}, { is_ext_shared_channel: false })).hasOutsiders?.()
    const held = thread.api.hold('conversations.info')
    await expect(inChannel()).rejects.toThrow()
    held.release()
    expect(await inChannel()).toBe(false)
  })

  test('a channel has outsiders if Slack says so, or has last said so', async () => {
    await using thread = await open([])
    const inChannel = async (is_ext_shared_channel?: boolean) =>
      (await thread.ask({}, { is_ext_shared_channel })).hasOutsiders?.()
    expect([await inChannel(true), await inChannel(false), await inChannel()]).toEqual([true, false, false])
    thread.api.next('conversations.info', { body: { ok: true, channel: { is_pending_ext_shared: true } } })
    expect(await inChannel(false)).toBe(true)
    for (const body of [{ ok: false, error: 'internal_error' }, { ok: true }]) {
      thread.api.next('conversations.info', { body })
      expect(await inChannel(false)).toBe(true)
    }

    await thread.slack.command('/concept quorum')
    thread.api.next('conversations.info', { body: { ok: false, error: 'missing_scope' } })
    await expect(thread.last().hasOutsiders?.()).rejects.toThrow()
    await thread.slack.event('message-im', { text: 'what is a lease?', channel: thread.api.direct })
    expect(await thread.last().hasOutsiders?.()).toBe(false)
  })
})

describe('on Discord', () => {
  const PAGES = /^\/channels\/\d+\/messages$/
  const PICTURE = { attachments: [{ id: '1', filename: 'graph.png', size: 9, content_type: 'image/png', url: '' }] }

  async function open(messages: readonly Json[]) {
    const { bot, last } = await watchedBot()
    const program = await running({ bot })
    const { discord } = program
    discord.history.push({ ...written(OTHER_BOT, 'alert', CHANNEL), id: THREAD }, ...messages)
    async function act(event: string, data: Json): Promise<Asker> {
      const before = last()
      await after(program, event, data)
      expect(last()).not.toBe(before)
      return last()
    }
    const ask = (place = THREAD, more: Json = {}) =>
      act('MESSAGE_CREATE', people.mention('what is a quorum?', ADA, place, more))
    const requests = () => discord.requests.filter(({ method, path }) => method === 'GET' && PAGES.test(path)).length
    return { ask, act, last, discord, requests, [Symbol.asyncDispose]: program[Symbol.asyncDispose] }
  }
  const talk = (count: number): Json[] => numbered(0, count).map((text) => written(EVE, text, THREAD))

  test('a short thread comes whole, without what the bot said or was told', async () => {
    const others = [written(DISCORD_BOT, 'an answer', THREAD), written(EVE, `${MENTION} why?`, THREAD)]
    await using thread = await open([...talk(2), ...others, written(EVE, '', THREAD, PICTURE)])
    const recent = await (await thread.ask()).recent?.()

    expect(textsIn(recent)).toEqual(['alert', 'm0', 'm1', ''])
    expect([recent?.messages.at(-1)?.hasPicture, recent?.missing]).toEqual([true, undefined])
    expect((await thread.ask(CHANNEL)).recent).toBeUndefined()
  })

  test("a thread's first message has its text, though the gateway has just sent it without", async () => {
    await using thread = await open(talk(1))
    // `ask` would send a probe into the channel, after which the alert isn't its latest message any more.
    await thread.discord.deliver('MESSAGE_CREATE', { ...written(OTHER_BOT, '', CHANNEL), id: THREAD })
    await thread.discord.deliver('MESSAGE_CREATE', people.mention('what is a quorum?', ADA, THREAD))
    await expect.poll(thread.last).toBeDefined()
    const { recent, parent } = thread.last()

    expect([textsIn(await recent?.()), (await parent?.())?.text]).toEqual([['alert', 'm0'], 'alert'])
  })

  test('a press and a form in a thread can read it too', async () => {
    await using thread = await open(talk(2))
    const inputs = [
      interaction(
        3,
        { custom_id: 'button', component_type: 2 },
        ADA,
        { message: written(DISCORD_BOT, '', THREAD) },
        THREAD,
      ),
      interaction(5, { custom_id: 'form', components: [] }, ADA, {}, THREAD),
    ]
    for (const input of inputs) {
      const { recent } = await thread.act('INTERACTION_CREATE', input)
      expect(textsIn(await recent?.())).toEqual(['alert', 'm0', 'm1'])
    }
  })

  test('a thread of 5,000 gives its first message and its latest in three requests', async () => {
    await using thread = await open(talk(5000))
    const recent = await (await thread.ask()).recent?.()

    expect(textsIn(recent)).toEqual(['alert', ...numbered(5000 - MOST_RECENT, 5000)])
    expect([recent?.missing, thread.requests()]).toEqual(['part', 3])
  })

  test.each([
    ['refused', { status: 403, body: { message: 'Missing Access', code: 50001 } }],
    ['slow', { status: 429, headers: { 'retry-after': '0.05' }, body: { retry_after: 0.05, global: false } }],
  ])('it says that it was %s, and does not try again', async (missing, answer) => {
    await using thread = await open(talk(2))
    const { recent } = await thread.ask()
    thread.discord.fail({ method: 'GET', path: PAGES, answer })

    expect([await recent?.(), thread.requests()]).toEqual([{ messages: [], missing }, 1])
  })

  test('messages that come without their text count as refused', async () => {
    await using thread = await open([written(EVE, '', THREAD)])
    expect(await (await thread.ask()).recent?.()).toEqual({ messages: [], missing: 'refused' })
  })

  test('a reply brings the message that it points at, if Discord sent its text', async () => {
    await using thread = await open([])
    const replyTo = (referenced_message: Json) => {
      const message_reference = { type: 0, channel_id: CHANNEL, message_id: referenced_message.id }
      return thread.ask(CHANNEL, { type: 19, message_reference, referenced_message, ...PICTURE })
    }

    expect(await replyTo(written(EVE, 'it was DNS', CHANNEL))).toMatchObject({
      repliedTo: { text: 'it was DNS', isApp: false },
      hasPicture: true,
      messageId: expect.stringMatching(/^\d+$/),
    })
    expect((await replyTo(written(EVE, '', CHANNEL))).repliedTo).toBeUndefined()
    expect((await replyTo(written(DISCORD_BOT, 'an answer', CHANNEL))).repliedTo).toBeUndefined()
  })
})
