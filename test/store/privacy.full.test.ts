// The promises of docs/privacy.md and docs/reference/stored-data.md, checked against every row of both engines.

import { readFileSync } from 'node:fs'
import { setTimeout as pause } from 'node:timers/promises'
import { beforeEach, describe, expect, test, vi } from 'vitest'
import { rememberForm, reopenForm, withButtonBack } from '../../adapters/discord/forms.ts'
import type { Bot } from '../../src/core/bot.ts'
import { MESSAGE_MENU } from '../../src/core/platform/message-menu.ts'
import { notice } from '../../src/core/platform/respond.ts'
import { plainReply } from '../../src/core/replies/plain-text.ts'
import type { Reply } from '../../src/core/reply.ts'
import { mention } from '../../src/lib/format/mentions.ts'
import type { StoreConfig } from '../../src/store/config.ts'
import { storedUploads } from '../../src/store/queries/short-lived.ts'
import type { Store } from '../../src/store/store.ts'
import { direct, ENGINES, rowsIn } from '../support/stores.ts'
import { asker, openBot, remembering } from '../support/world.ts'

const WHO = asker({
  person: 'U0GRACE',
  name: 'Hopper',
  manager: true,
  zone: async () => 'UTC',
  conversation: { id: 'T' },
})
/** Too long for a button. */
const LONG =
  'the zebra walked all the way over to the other side of the building and chewed through the only cable there'
const NOW = WHO.now.epochMilliseconds

test('what was typed into a refused form on Discord is kept for 15 minutes', async () => {
  const form = {
    kind: 'form',
    title: '',
    about: '',
    fields: [{ name: 'when', label: '' }],
    submit: 'a',
    open: 'b',
  } as const
  rememberForm(WHO, form)
  const wrong = { field: 'when', message: 'When?' }
  const refused = { to: 'asker', act: 'post', reply: notice(''), wrong } as const
  const { reply } = withButtonBack(WHO, '1', { fill: 'a', values: { when: 'zebra' } }, refused)
  const token = reply.blocks.find((block) => block.kind === 'buttons')?.buttons[0]?.token ?? ''
  const real = performance.now.bind(performance)
  async function reopenedAfter(minutes: number): Promise<string> {
    // The cache reads the clock once in a millisecond.
    await pause(5)
    using _ = vi.spyOn(performance, 'now').mockImplementation(() => real() + minutes * 60_000)
    return JSON.stringify(reopenForm(WHO, token))
  }
  expect(await reopenedAfter(0)).toContain('zebra')
  expect(await reopenedAfter(15)).not.toContain('zebra')
  await pause(5)
})

describe.each(ENGINES)('on $name', ({ fresh }) => {
  let config: StoreConfig
  let store: Store
  let bot: Bot
  beforeEach(async () => {
    config = await fresh()
    const parts = remembering({ store: config })
    store = await parts.store()
    await parts.quiz()
    bot = await openBot(parts)
    await say('/slo set checkout 99.9 30d')
    return parts.close
  })

  const say = async (line: string): Promise<Reply> => (await bot.answer({ say: line }, WHO)).reply
  const pressFirst = ({ blocks }: Reply) =>
    bot.answer(
      { press: blocks.find((block) => block.kind === 'buttons')?.buttons[0]?.token ?? '', on: 'public' },
      WHO,
    )

  /** All that is stored after so many days. */
  async function storedAfter(days: number): Promise<string> {
    await store.deleteExpired(NOW + days * 86_400_000)
    const tables = Object.keys(await rowsIn(config))
    return JSON.stringify(await Promise.all(tables.map((table) => direct(config, `select * from ${table}`))))
  }

  test("a message's words and a display name aren't stored, and its numbers go after 30 days", {
    tags: 'guessing',
  }, async () => {
    await say('we were down 47 minutes because of the zebra, SLO 99.93 over 30 days')
    expect(await storedAfter(0)).not.toMatch(/zebra|Hopper/)
    expect(await storedAfter(29)).toContain('99.93')
    await storedAfter(31)
    expect((await rowsIn(config)).threads).toEqual({})
    expect(await storedAfter(91)).not.toContain('99.93')
  })

  test('outside a review, sums, questions, remarks and forms that were only opened leave no words', async () => {
    for (const line of [
      `checkout was down 12 minutes because ${LONG}, SLO 99.9 over 30 days`,
      `what is a quorum, ${LONG}?`,
      `lol, ${LONG}`,
    ])
      await say(line)
    const text = `[FIRING:1] checkout quorum, ${LONG}`
    for (const item of MESSAGE_MENU)
      await bot.answer(item.input({ text, whole: text, sent: NOW, author: 'Grafana', link: undefined }), WHO)
    expect(await storedAfter(0)).toContain('checkout')
    expect(await storedAfter(0)).not.toContain('zebra')
  })

  test.each([
    ["as long as it's unconfirmed", [], 400, undefined],
    ['as long as its incident', ['log it'], 400, undefined],
    ['30 days after its incident is removed', ['log it', '/slo remove 1'], 29, 31],
  ])('a review is kept %s', async (_, then, kept, gone) => {
    for (const line of [`08:02 checkout is down, ${LONG}\n08:49 recovered`, 'root cause: a giraffe', ...then])
      await say(line)
    for (const word of ['zebra', 'giraffe']) expect(await storedAfter(kept)).toContain(word)
    if (gone) expect(await storedAfter(gone)).not.toMatch(/zebra|giraffe/)
  })

  test('a deleted channel leaves no words behind', async () => {
    const lines = [
      '/slo log 5m zebra',
      'root cause: a zebra',
      '/slo policy text=zebra',
      '/slo import day,minutes,note\n2026-11-20,5,zebra',
    ]
    for (const line of lines) await say(line)
    expect(await storedAfter(0)).toContain('zebra')
    await store.places.remove('W1', 'C1')
    expect(await storedAfter(0)).not.toMatch(/zebra|checkout/)
  })

  test.each(['/nines', '/quiz'])(
    "%s privacy delete leaves no id behind, and keeps the team's data",
    async (command) => {
      for (const line of [
        '/nines zone Asia/Tokyo',
        '/slo log 5m zebra',
        'action item: add fencing',
        '/slo weekly mon 09:00 UTC',
        '/quiz now',
        '57 minutes',
      ])
        await say(line)
      await pressFirst(await say('/quiz practice'))
      expect(await storedAfter(0)).toContain('practice/U0GRACE')
      await say(`${command} privacy delete`)
      // A review's zone is the team's, and names nobody.
      const stored = (await storedAfter(0)).replace(/\bzone\W+Asia\/Tokyo(?!\W+hidden)/g, '')
      expect(stored.match(/.{0,90}(?:U0GRACE|Tokyo)/g)).toBeNull()
      expect(stored).not.toContain(mention('U0GRACE'))
      expect(await storedAfter(0)).toContain('zebra')
    },
  )

  test('privacy delete empties your direct messages, but for an SLO that you shared from there', async () => {
    const who = { ...WHO, isDirect: async (place: string) => place.startsWith('D') }
    const tell = async (line: string, more = {}) =>
      plainReply((await bot.answer({ say: line }, { ...who, ...more })).reply)
    for (const line of [
      '/slo set giraffe 99.9 30d',
      '/slo log giraffe 5m a zebra',
      'lesson: feed the zebra',
      '/slo policy no zebra',
      '/slo set okapi 99.9 30d shared',
      '/slo log okapi 7m a hippo',
    ])
      await tell(line, { place: 'D1', direct: true, conversation: { id: line.includes('okapi') ? 'shared' : 'own' } })
    await tell('/slo set walrus 99 30d', { place: 'D2', direct: true, person: 'U0ALAN' })
    expect(await storedAfter(0)).toContain('feed the zebra')

    expect(await tell('/nines privacy delete')).toContain('gone too: 1 SLO, 1 incident and 1 review entry.')
    const stored = await storedAfter(0)
    expect(stored).not.toMatch(/zebra|giraffe|U0GRACE/)
    for (const word of ['checkout', 'okapi', 'hippo', 'walrus']) expect(stored).toContain(word)
  })

  test('where direct messages are a workspace of their own, privacy delete says so, and empties it from within', async () => {
    const alone = { ...WHO, workspace: 'own', place: 'D1', direct: true, isAlone: true }
    for (const line of ['/slo set giraffe 99.9 30d', 'remember that ZBR means our zebra service'])
      await bot.answer({ say: line }, alone)
    expect(plainReply(await say('/nines privacy delete'))).toContain('run the command there too')
    expect(await storedAfter(0)).toMatch(/giraffe.*zebra|zebra.*giraffe/)
    await bot.answer({ say: '/nines privacy delete' }, alone)
    expect(await storedAfter(0)).not.toMatch(/zebra|giraffe/)
  })

  test.each(['/slo edit 1 a bad deploy', '/slo remove 1'])('after %s the old note goes in 30 days', async (line) => {
    for (const each of [`/slo log 5m ${LONG}`, '/slo set search 99.9 30d', '/slo log search 5m giraffe', line])
      await say(each)
    expect(await storedAfter(29)).toContain('zebra')
    expect(await storedAfter(31)).not.toContain('zebra')
    expect(await storedAfter(400)).toContain('giraffe')
  })

  test('a dropped review line goes in 30 days', async () => {
    await say('/slo log 5m')
    await say('/slo note kind=action text="feed the zebra" owner=Zebra')
    await say('/slo line line="action 1" to=drop')
    expect(await storedAfter(0)).toContain('zebra')
    expect(await storedAfter(31)).not.toMatch(/zebra/i)
  })

  test.each([
    ['/slo policy no zebra deploys', '/slo policy default', 'policies', 'zebra'],
    ['/slo weekly mon 09:00 UTC', '/slo weekly off', 'weekly_posts', 'U0GRACE'],
    ['/quiz daily 09:00 UTC', '/quiz off', 'schedules', 'U0GRACE'],
    ['remember that ZBR means our zebra service', 'forget ZBR', 'terms', 'zebra'],
  ])('what %s stores, %s removes', async (set, remove, table, word) => {
    const rows = async () => JSON.stringify(await direct(config, `select * from ${table}`))
    const reply = await say(set)
    if (reply.answer.type === 'refusal') await pressFirst(reply)
    expect(await rows()).toContain(word)
    await say(remove)
    expect(await rows()).not.toContain(word)
  })

  test('a waiting file and the id of a message go after a day', async () => {
    await store.use(storedUploads).hold({ workspace: 'W1', place: 'C1', id: 'file', at: NOW, text: 'zebra' })
    await store.claims.claim('W1', 'giraffe', NOW)
    expect(await storedAfter(0.9)).toContain('zebra')
    expect(await storedAfter(1.1)).not.toMatch(/zebra|giraffe/)
  })

  test('after the app is removed its tokens go at once, and the rest in 90 days', async () => {
    await say('/slo log 5m zebra')
    await store.installations.put('W1', { keyId: 'k', sealed: 'giraffe' }, NOW)
    await store.appRemoved('W1', NOW)
    expect(await storedAfter(0)).not.toContain('giraffe')
    expect(await storedAfter(89.9)).toContain('zebra')
    expect(await storedAfter(90.1)).not.toContain('W1')
    if (config.engine === 'sqlite')
      for (const file of [config.file, `${config.file}-wal`]) expect(readFileSync(file).includes('zebra')).toBe(false)
  })
})
