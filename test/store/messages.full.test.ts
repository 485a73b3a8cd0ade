// The messages that are kept for a language model: only with one, and only until one of the things happens that remove them.

import { afterAll, describe, expect, onTestFinished, test } from 'vitest'
import type { Asker } from '../../src/core/asker.ts'
import { mention } from '../../src/lib/format/mentions.ts'
import type { StoreConfig } from '../../src/store/config.ts'
import { FRIDAY, openChat } from '../support/channel.ts'
import { openModelBot, serveModel } from '../support/model-server.ts'
import { DAY_MS, direct, ENGINES } from '../support/stores.ts'
import { openBot, remembering } from '../support/world.ts'

const model = await serveModel()
afterAll(model.close)

describe.each(ENGINES)('on $name', ({ fresh }) => {
  async function open(env: Record<string, string> | undefined, where: Partial<Asker> = {}) {
    const config: StoreConfig = await fresh()
    const parts = remembering({ store: config })
    onTestFinished(parts.close)
    const bot = env ? (await openModelBot({ ...model.env, ...env }, {}, parts)).bot : await openBot(parts)
    const chat = openChat({ workspace: 'W1', ...where }, bot)
    model.says({ text: 'Ask @2.' })
    await chat.send({ say: `why Zanzibar, ${mention('U2')}?` }, { messageId: 'm1' })
    const rows = async () =>
      (await direct(config, 'select text, reply from messages order by nth')).map(({ text, reply }) => ({
        text,
        // Its first line says what it rests on.
        reply: `${reply}`.split('\n').at(-1),
      }))
    const isKept = async () => JSON.stringify(await rows()).includes('Zanzibar')
    return { bot, chat, rows, isKept, store: await parts.store() }
  }

  test('a message is kept with its reply, and people in both by their ids', async () => {
    const { rows } = await open({})

    expect(await rows()).toEqual([{ text: `why Zanzibar, ${mention('U2')}?`, reply: `Ask ${mention('U2')}.` }])
  })

  test.each([undefined, { NINES_MODEL_MEMORY: '0' }, { NINES_MODEL_WORKSPACES: 'T9' }])(
    'none is with the settings %j',
    async (env) => {
      expect(await (await open(env)).rows()).toEqual([])
    },
  )

  type Opened = Awaited<ReturnType<typeof open>>
  const inThread = { place: 'P1', channel: 'C1' }
  test.each<[string, Partial<Asker>, (opened: Opened) => Promise<unknown>]>([
    ['"start over"', {}, ({ chat }) => chat.send({ call: { command: 'slo', form: 'start-over', raw: {} } })],
    ["its author's data", {}, ({ store }) => store.removePerson('W1', 'U1')],
    ['its channel', {}, ({ store }) => store.places.remove('W1', 'C1')],
    ['the channel of its thread', inThread, ({ store }) => store.places.remove('W1', 'C1')],
    ['its thread', inThread, ({ store }) => store.places.remove('W1', 'P1')],
    ['its workspace', {}, ({ store }) => store.removeWorkspace('W1')],
    ['a deletion', {}, async ({ bot }) => bot.forgetMessages?.({ workspace: 'W1', place: 'C1' }, ['m1'])],
    ['an edit', {}, ({ chat }) => chat.send({ say: 'why Timbuktu?', edited: true }, { messageId: 'm1' })],
    ['30 days', {}, ({ store }) => store.deleteExpired(FRIDAY.now.epochMilliseconds + 30 * DAY_MS + 1)],
  ])('it goes with %s', async (_, where, remove) => {
    const opened = await open({}, where)
    const { store, bot } = opened
    await store.removePerson('W1', 'U3')
    await store.places.remove('W2', 'C1')
    await bot.forgetMessages?.({ workspace: 'W1', place: 'C2' }, ['m1'])
    await store.deleteExpired(FRIDAY.now.epochMilliseconds + 29 * DAY_MS)
    expect(await opened.isKept()).toBe(true)
    await remove(opened)

    expect(await opened.isKept()).toBe(false)
  })

  test('a mention goes with the data of whom it mentions, and asking for that keeps no new message', async () => {
    const { chat, rows } = await open({})
    const asked = await chat.say('/nines privacy delete', { person: 'U2' })
    for (const label of asked.row.slice(0, 1)) await chat.press(asked.tokenOf(label), { person: 'U2' })

    expect(await rows()).toEqual([{ text: `why Zanzibar, ${mention('')}?`, reply: `Ask ${mention('')}.` }])
  })

  test("one that is deleted while it's being answered stays deleted", async () => {
    const { bot, chat, rows } = await open({})
    model.says(async () => {
      await bot.forgetMessages?.({ workspace: 'W1', place: 'C1' }, ['m2'], FRIDAY.now)
      return { text: 'Yes.' }
    })
    await chat.send({ say: 'and my password?' }, { messageId: 'm2' })

    expect(await rows()).toHaveLength(1)
  })

  test('one that orders a private draft for outsiders is kept with that', async () => {
    const { chat, rows } = await open({})
    model.says({ text: 'We are sorry.' })
    await chat.say('/slo set checkout 99.9 || /slo log 14:02-14:49 || /slo write customers')

    expect((await rows()).at(-1)).toEqual({
      text: '/slo write customers',
      reply: expect.stringContaining('We are sorry.'),
    })
  })

  test("a wish for a draft goes with its author's data, and the replies mention kept messages", async () => {
    const { chat, store } = await open({})
    const colleague = { person: 'U2' }
    await chat.say('/slo set checkout 99.9 || /slo log 14:02-14:49', colleague)
    const draft = await chat.say('/slo write for=managers wish="blame Timbuktu"')
    const shorter = await chat.press(draft.tokenOf('Shorter'), colleague)
    expect(model.requests.at(-1)?.join()).toMatch(/blame Timbuktu$/m)

    expect((await chat.say('/nines privacy')).text).toContain('keep your messages')
    await store.removePerson('W1', 'U1')
    for (const each of [draft, shorter])
      expect((await chat.press(each.tokenOf('Shorter'), colleague)).text).toContain('expired')
  })

  test('a chain of replies is one conversation', async () => {
    const { chat } = await open({})
    await chat.say('and second?', { conversation: { id: 'R1', before: 'T0' } })
    await chat.say('and third?', { conversation: { id: 'R2', before: 'R1' } })

    expect(model.requests.at(-1)?.[1]).toMatch(/why Zanzibar.*and second\?.*and third\?/s)
  })
})
