// A review's card and its actions on both engines: through restarts, on two replicas, and when the platform fails.

import { describe, expect, test, vi } from 'vitest'
import type { Input } from '../../../src/bot/turn/input.ts'
import type { Poster, PostOutcome } from '../../../src/declarations/adapter.ts'
import type { Asker } from '../../../src/declarations/context.ts'
import { withNames } from '../../../src/declarations/names.ts'
import { formOf, type Reply } from '../../../src/declarations/reply.ts'
import { mention } from '../../../src/format/mentions.ts'
import { plainReply } from '../../../src/replies/plain-text.ts'
import { TimeoutError } from '../../../src/runtime/timeout.ts'
import type { StoreConfig } from '../../../src/store/config.ts'
import { expectFaults } from '../../support/faults.ts'
import { direct, ENGINES } from '../../support/stores.ts'
import { asker, openBot, remembering } from '../../support/world.ts'

/** A Monday. */
const NOW = Temporal.Instant.from('2026-11-23T10:00Z')
const later = (hours: number): Temporal.Instant => NOW.add({ seconds: Math.round(hours * 3600) })
const FRIDAY = 4 * 24
const TIMELINE = '2026-11-22 UTC\n14:02 checkout starts returning errors\n14:49 checkout recovered'
const MIA = mention('mia')
const names = async () => new Map([['mia', 'Mia']])
const tokenOf = ({ blocks }: Reply, label: string): string =>
  blocks.flatMap((block) => (block.kind === 'buttons' ? block.buttons : [])).find((each) => each.label === label)
    ?.token ?? ''

/** A platform, and as many replicas on one database as a test starts. */
function openWorld(config: StoreConfig) {
  const posts: { reply: Reply; thread: string | undefined }[] = []
  const world = {
    posts,
    edits: 0,
    members: ['U1', 'mia'],
    before: async (): Promise<PostOutcome | undefined> => undefined,
  }
  const poster: Poster = {
    names,
    isIn: async (_, __, person) => world.members.includes(person),
    post: async (_, __, reply, ___, within) =>
      (await world.before()) ?? {
        outcome: 'posted',
        reference: String(posts.push({ reply: await withNames(reply, names), thread: within?.thread }) - 1),
      },
    async edit(_, reference, reply) {
      const failure = await world.before()
      if (failure) return failure
      world.edits++
      Object.assign(posts[Number(reference)] ?? {}, { reply: await withNames(reply, names) })
      return { outcome: 'posted', reference }
    },
  }
  const opened: { close(): Promise<void> }[] = []
  async function replica() {
    const parts = remembering({ store: config, poster })
    opened.push(parts)
    const store = await parts.store()
    const bot = await openBot({ ...parts, cards: { poster, settleMs: 0 } })
    const begin = (input: Input, more: Partial<Asker> = {}) =>
      bot.answer(
        input,
        asker({ now: NOW, zone: async () => 'UTC', names, thread: 'T', conversation: { id: 'T' }, ...more }),
      )
    async function send(input: Input, more?: Partial<Asker>) {
      const outcome = await begin(input, more)
      await outcome.updateCards?.()
      return { ...outcome, text: plainReply(outcome.reply) }
    }
    return {
      store,
      begin,
      send,
      say: (say: string, more?: Partial<Asker>) => send({ say }, more),
      async command(command: string, more: Partial<Asker> = {}) {
        const outcome = await bot.answer({ command }, asker({ now: NOW, zone: async () => 'UTC', names, ...more }))
        await outcome.updateCards?.()
        return plainReply(outcome.reply)
      },
      tick: (hours: number) => parts.tick(later(hours)).then(() => bot.tick(later(hours))),
    }
  }
  return Object.assign(world, {
    replica,
    texts: () => posts.map(({ reply }) => plainReply(reply)),
    [Symbol.asyncDispose]: async () => void (await Promise.all(opened.map((each) => each.close()))),
  })
}

describe.each(ENGINES)('on $name', ({ fresh }) => {
  test('a burst makes one edit, and a change that comes during an edit on another replica shows', async () => {
    await using world = openWorld(await fresh())
    const [one, two] = [await world.replica(), await world.replica()]
    await one.say(TIMELINE)
    const burst = [await one.begin({ say: 'action: add fencing' }), await two.begin({ say: 'action: page sooner' })]
    await Promise.all(burst.map(({ updateCards }) => updateCards?.()))
    expect([world.edits, world.texts()]).toEqual([1, [expect.stringContaining('2 actions open')]])

    world.before = async () => {
      world.before = async () => undefined
      await two.say('it ended at 14:55')
      return undefined
    }
    await one.say('cause: two primaries')
    expect(world.texts()).toEqual([expect.stringMatching(/53 minutes.*two primaries/s)])
  })

  test('two people who edit different fields at once on two replicas lose nothing', async () => {
    await using world = openWorld(await fresh())
    const replicas = [await world.replica(), await world.replica()]
    await replicas[0]?.say('/slo set checkout 99.9')
    for (const said of [TIMELINE, 'log it', `cause: ${MIA} failed over twice`]) await replicas[0]?.say(said)
    const press = tokenOf(world.posts[0]?.reply as Reply, 'Edit')
    const forms = await Promise.all(
      replicas.map(async ({ send }) => formOf((await send({ press, on: 'public' })).reply)),
    )
    const changes = [{ end: '2026-11-22 14:55' }, { share: '50%', title: 'Checkout failed' }]
    await Promise.all(
      replicas.map(({ send }, at) => {
        const shown = Object.fromEntries(forms[at]?.fields.map(({ name, value = '' }) => [name, value]) ?? [])
        return send({ fill: forms[at]?.submit ?? '', values: { ...shown, ...(changes[at] as object) } })
      }),
    )
    expect(world.texts()).toEqual([expect.stringMatching(/Checkout failed.*53 minutes, 50%.*@Mia failed over/s)])
  })

  test('what a replica leaves undone, or the platform puts off, a later tick does once', async () => {
    await using world = openWorld(await fresh())
    await (await world.replica()).begin({ say: TIMELINE })
    const [one, two] = [await world.replica(), await world.replica()]
    await one.tick(0)
    expect(world.posts).toEqual([])
    await Promise.all([one.tick(0.01), two.tick(0.01)])
    expect(world.posts).toMatchObject([{ thread: 'T' }])

    world.before = async () => ({ outcome: 'later', seconds: 30 })
    await one.say('cause: two primaries')
    world.before = async () => undefined
    await two.tick(0.02)
    expect(world.texts()).toEqual([expect.stringContaining('two primaries')])
  })

  test('commands get their card in the channel, or in the reply where nothing can be posted', async () => {
    await using world = openWorld(await fresh())
    const { command } = await world.replica()
    for (const more of [{}, { workspace: 'alone', isGuest: true } as const]) {
      await command('/slo set checkout 99.9', more)
      await command('/slo log checkout yesterday 14:02-14:49', more)
      const reply = await command('/slo note cause: two primaries', more)
      expect(/Still missing.*no reminder/s.test(reply)).toBe('isGuest' in more)
    }
    await command('/slo log checkout yesterday 10:00-10:10')
    expect(world.posts[0]).toMatchObject({ thread: '' })
    expect(world.texts()[0]).toMatch(/Over budget by 14 minutes.*two primaries/s)
  })

  test.each(['/slo remove 1', '/slo log checkout 2026-11-09 09:00-09:30'])(
    '%s reaches the oldest of seven cards',
    async (line) => {
      await using world = openWorld(await fresh())
      const { command, tick } = await world.replica()
      await command('/slo set checkout 99.9')
      for (let day = 10; day < 17; day++)
        await command(`/slo log checkout 2026-11-${day} 14:00-14:05`, { now: later(day / 100) })
      const before = world.texts()
      expect(before).toHaveLength(7)
      await command(line, { now: later(1) })
      await tick(1.01)
      expect(world.texts()[0]).not.toBe(before[0])
    },
  )

  test('a card waits if the store fails while it is rendered', async () => {
    expectFaults()
    await using world = openWorld(await fresh())
    const { begin, store } = await world.replica()
    const berlin = { zone: async () => 'Europe/Berlin' }
    await begin({ command: '/slo set checkout 99.9' }, berlin)
    const { updateCards } = await begin(
      { command: '/slo log checkout yesterday 14:02-14:49' },
      { ...berlin, direct: true },
    )
    vi.spyOn(store.zones, 'get').mockRejectedValueOnce(new Error('no answer'))
    await updateCards?.()
    expect(world.texts()).toEqual([])
    await (await world.replica()).tick(0.1)
    expect(world.texts()).toEqual([expect.stringContaining('14:02 started')])
  })

  test("an outage that is added while another is corrected isn't lost", async () => {
    await using world = openWorld(await fresh())
    const [one, two] = [await world.replica(), await world.replica()]
    await one.say(TIMELINE)
    const { swap } = one.store.threads
    vi.spyOn(one.store.threads, 'swap').mockImplementationOnce(async (...all) => {
      await two.send({ call: { command: 'slo', form: 'tell', raw: { when: '16:00-16:10' } } })
      return swap(...all)
    })
    await one.say('it ended at 14:55')
    expect((await one.say('show the review')).text).toMatch(/53 minutes.*10 minutes/s)
  })

  test('a damaged thread is written over', async () => {
    const config = await fresh()
    await using world = openWorld(config)
    const { say } = await world.replica()
    await say('we were down 5 minutes')
    await direct(config, "update threads set question = '{'")
    await say(TIMELINE)
    expect((await say('how long was it down?')).text).toContain('47 minutes')
  })

  test('a new review says so if its thread could not be saved, and a correction does not depend on that', async () => {
    await using world = openWorld(await fresh())
    const { say, store } = await world.replica()
    const swap = vi.spyOn(store.threads, 'swap').mockRejectedValueOnce(new TimeoutError())
    expect((await say(TIMELINE)).text).toContain("I couldn't save")
    await say(TIMELINE)
    swap.mockRejectedValueOnce(new TimeoutError())
    expect((await say('it ended at 14:55')).text).not.toContain("I couldn't save")
    expect((await say('how long was it down?')).text).toContain('53 minutes')
  })

  test('an owner is reminded once, through a restart and on two replicas, and again after another week', async () => {
    await using world = openWorld(await fresh())
    const first = await world.replica()
    await first.say(TIMELINE)
    await first.say(
      `actions:\n- add fencing, ${MIA}, by Friday\n- page sooner, ${mention('gone')}, by Friday\n- tidy up by Friday`,
    )
    const [one, two] = [await world.replica(), await world.replica()]
    world.before = async () => ({ outcome: 'later', seconds: 1 })
    await one.tick(FRIDAY - 0.5)
    world.before = async () => undefined
    await Promise.all([one.tick(FRIDAY), two.tick(FRIDAY)])
    await (await world.replica()).tick(FRIDAY + 1)
    expect(world.texts().slice(1).sort()).toEqual([
      '@Mia, action 1 is due today: add fencing',
      "somebody, action 2 is due today: page sooner\nThey can't read this, so somebody has to tell them.",
    ])

    const press = tokenOf(
      world.posts[world.texts().findIndex((text) => text.startsWith('@Mia'))]?.reply as Reply,
      'Another week',
    )
    expect((await one.send({ press, on: 'public' }, { now: later(FRIDAY + 2) })).text).toContain('Fri 4 Dec')
    await one.tick(FRIDAY + 7 * 24)
    expect(world.posts).toHaveLength(4)

    await one.say('action 1 is due 2026-12-11')
    await one.command('/slo reminders off')
    await one.tick(FRIDAY + 14 * 24)
    expect(world.posts).toHaveLength(4)
  })

  test('an open action keeps an unlogged review, for up to a year', async () => {
    await using world = openWorld(await fresh())
    const { say, tick } = await world.replica()
    const other = { conversation: { id: 'other' } }
    for (const said of [TIMELINE, 'action: add fencing']) await say(said)
    for (const said of [TIMELINE, 'action: page sooner', '1 is done']) await say(said, other)
    const shown = async (days: number, more = {}) => (await say('/slo review', { now: later(days * 24), ...more })).text
    for (const days of [40, 200, 360]) await tick(days * 24)
    // Its own review has expired, so only the first thread's is left.
    expect(await shown(360, other)).toMatch(/add fencing.*from a review in another thread/s)
    expect(await shown(360)).toMatch(/47 minutes.*1 action/s)
    for (const days of [370, 400]) await tick(days * 24)
    expect((await say('/slo actions all', { now: later(400 * 24) })).text).toBe('No actions are open.')
  })

  test('people see their own actions from their own channels, and deleting their data removes every mention of them', async () => {
    const config = await fresh()
    await using world = openWorld(config)
    const { say, command, tick } = await world.replica()
    await command('/slo set checkout 99.9')
    await command('/slo weekly mon 09:00 UTC')
    for (const said of [
      TIMELINE,
      `cause: ${MIA} failed over`,
      'action: =add fencing, now',
      `assign action 1 to ${MIA}`,
      'action 1 is due Friday',
    ])
      await say(said)
    for (const said of [TIMELINE, `action: a secret, ${MIA}`]) await say(said, { place: 'private' })
    const mia = { person: 'mia', name: 'Mia', place: 'D1', isIn: async (place: string) => place === 'C1' }
    expect(await say('my actions', mia)).toMatchObject({
      to: 'asker',
      text: 'You have 1 open action.\n\n- =add fencing, now (due Fri 27 Nov)',
    })
    expect((await say('my actions', { ...mia, canWhisper: false })).text).not.toContain('fencing')
    expect((await say('/slo actions csv')).text).toContain(`,1,"'=add fencing, now",Mia,2026-11-27,open,`)
    expect((await say('/slo actions checklist')).text).toContain('- [ ] =add fencing, now (Mia, due 2026-11-27)')
    await tick(7 * 24 - 1)
    expect(world.texts().join()).toMatch(/1 is overdue.*add fencing, now \(@Mia, was due Fri 27 Nov\)/s)

    await direct(config, `update review_lines set author = '${MIA}', link = 'https://chat.example/1' where id = 1`)
    await say('/nines privacy delete', mia)
    expect(await direct(config, 'select id from review_lines where link is not null')).toEqual([])
    for (const table of ['review_lines', 'threads', 'calls', 'review_cards'])
      expect(JSON.stringify(await direct(config, `select * from ${table}`))).not.toContain(MIA)
    expect((await say('show the review')).text).toMatch(/somebody failed over.*1 without an owner/s)
  })

  test('deleting your data takes your name off the live card, and an open offer no longer gives you an action', async () => {
    await using world = openWorld(await fresh())
    const { say, send, tick, store } = await world.replica()
    const mia = { person: 'mia', name: 'Mia' }
    for (const said of [TIMELINE, `root cause: a deploy by ${MIA}`, `action: ${MIA} to add fencing`]) await say(said)
    const offer = await send(
      { call: { command: 'slo', form: 'remark', raw: { text: `${MIA} to rewrite the runbook`, kind: 'action' } } },
      mia,
    )
    const [button] = offer.reply.blocks.flatMap((block) => (block.kind === 'buttons' ? block.buttons : []))
    expect([offer.text, world.texts()[0]]).toEqual([expect.stringContaining('?'), expect.stringContaining('Mia')])

    expect((await say('/nines privacy delete', mia)).text).toContain('1 open action of yours now has no owner')
    await tick(0.01)
    expect(world.texts()[0]).not.toContain('Mia')
    expect((await send({ press: button?.token ?? '', on: 'public' })).text).toContain('expired')
    await say('yes')
    for (const { owner } of await store.actions.open({ workspace: 'W1', place: 'C1' })) expect(owner).toBeNull()
  })
})
