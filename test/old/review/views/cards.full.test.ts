// A review's card and its actions on both engines: through restarts, on two replicas, and when the platform fails.

import { StatementSync } from 'node:sqlite'
import fc from 'fast-check'
import { describe, expect, test, vi } from 'vitest'
import type { Input } from '../../../../src/core/input.ts'
import { withNames } from '../../../../src/core/names.ts'
import type { Poster, PostOutcome } from '../../../../src/core/platform/adapter.ts'
import { plainReply } from '../../../../src/core/replies/plain-text.ts'
import { buttonsIn, formOf } from '../../../../src/core/reply.ts'
import { mention } from '../../../../src/format/mentions.ts'
import type { Asker } from '../../../../src/core/asker.ts'
import type { Reply } from '../../../../src/core/reply.ts'
import { TimeoutError } from '../../../../src/runtime/timeout.ts'
import type { StoreConfig } from '../../../../src/store/config.ts'
import { expectFaults } from '../../../support/faults.ts'
import { AS_OF_1_8, direct, ENGINES, freshSqlite } from '../../../support/stores.ts'
import { asker, openBot, remembering } from '../../../support/world.ts'

/** A Monday. */
const NOW = Temporal.Instant.from('2026-11-23T10:00Z')
const later = (hours: number): Temporal.Instant => NOW.add({ seconds: Math.round(hours * 3600) })
const FRIDAY = 4 * 24
const TIMELINE = '2026-11-22 UTC\n14:02 checkout starts returning errors\n14:49 checkout recovered'
const MIA = mention('mia')
const names = async () => new Map([['mia', 'Mia']])
const tokenOf = ({ blocks }: Reply, label: string): string =>
  blocks.flatMap(buttonsIn).find((each) => each.label === label)?.token ?? ''

/** A platform, and as many replicas on one database as a test starts. */
function openWorld(config: StoreConfig) {
  const posts: { reply: Reply; thread: string | undefined }[] = []
  const world = {
    posts,
    edits: 0,
    hasOutsiders: false,
    members: ['U1', 'mia'],
    before: async (): Promise<PostOutcome | undefined> => undefined,
  }
  const poster: Poster = {
    names,
    hasOutsiders: async () => world.hasOutsiders,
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

type World = ReturnType<typeof openWorld>
type Replica = Awaited<ReturnType<World['replica']>>

const inThread = (id: string, place = 'C1'): Partial<Asker> => ({ place, thread: id, conversation: { id } })
const timeline = (day: string, end = '14:12'): string =>
  `2026-${day} UTC\n14:02 checkout starts returning errors\n${end} checkout recovered`

/** Lets the ticks finish, and then expects that drawing every card again changes none. */
async function expectUpToDate(world: World, { store, tick }: Replica): Promise<void> {
  await tick(0.01)
  const shown = world.texts()
  await store.reviewCards.changeAll('W1', 0)
  await tick(0.01)
  expect(shown).toEqual(world.texts())
}

/** The statements that SQLite runs for some work. */
async function statementsOf(work: () => Promise<unknown>): Promise<string[]> {
  const spies = [vi.spyOn(StatementSync.prototype, 'all'), vi.spyOn(StatementSync.prototype, 'run')]
  await work()
  const statements = spies.flatMap(({ mock }) => mock.contexts.map((each) => (each as StatementSync).sourceSQL))
  for (const spy of spies) spy.mockRestore()
  return statements
}

describe('a card names an earlier outage with the same cause', () => {
  const CAUSE = 'cause: the connection pool was exhausted'
  const LOG = '/slo log checkout 2026-11-10 14:02-14:12'
  const NAMED = 'A similar cause on 10 Nov'
  async function reviewed({ say }: Replica, day: string, lines: readonly string[], where = inThread(day)) {
    for (const line of lines[0] === LOG ? lines : [timeline(`11-${day}`), ...lines]) await say(line, where)
  }

  test.each([
    ['logged', [LOG], '#1 on checkout'],
    ['unconfirmed', [], 'U1'],
  ])('if that is %s, with its action until that is done', async (_, more, label) => {
    await using world = openWorld(await freshSqlite())
    const one = await world.replica()
    await one.command('/slo set checkout 99.9 30d')
    await reviewed(one, '10', [...more, CAUSE, 'action: raise the pool size'])
    await reviewed(one, '20', ['cause: connection pool exhausted again'])
    expect(world.texts().at(-1)).toContain(
      `${NAMED} (${label}): the connection pool was exhausted. Its action is still open: raise the pool size.`,
    )
    await one.say('action 1 is done', inThread('10'))
    expect(world.texts().at(-1)).toContain(NAMED)
    expect(world.texts().at(-1)).not.toContain('still open')
    expect(world.texts()[0]).not.toContain('A similar cause')
    await expectUpToDate(world, one)
  })

  test.each([
    ['has another cause', ['cause: the connection to the bank timed out'], inThread('10')],
    [
      'only has the words in an action',
      ['cause: a bad deploy', 'action: alert when the connection pool is exhausted'],
      inThread('10'),
    ],
    ['is in another channel', [CAUSE], inThread('10', 'C2')],
    ['is in a private thread', [CAUSE], { ...inThread('10', 'P1'), channel: 'C1', isPrivateThread: true }],
  ])('but not if that %s', async (_, lines, where) => {
    await using world = openWorld(await freshSqlite())
    const one = await world.replica()
    await one.command('/slo set checkout 99.9 30d shared=open')
    await reviewed(one, '10', [LOG, ...lines], where)
    await reviewed(one, '20', [CAUSE])
    expect(world.texts().at(-1)).toContain('pool was exhausted')
    expect(world.texts().at(-1)).not.toContain('A similar cause')
  })

  test('but not where another company reads along', async () => {
    await using world = openWorld(await freshSqlite())
    world.hasOutsiders = true
    const one = await world.replica()
    await one.command('/slo set checkout 99.9 30d')
    await reviewed(one, '10', [LOG, CAUSE])
    await reviewed(one, '20', [CAUSE])
    expect(world.texts().at(-1)).toContain('pool was exhausted')
    expect(world.texts().at(-1)).not.toContain('A similar cause')
  })
})

describe('only a card that may change is redrawn', () => {
  test("after /slo log, the statements don't grow with reviews outside the SLO's window", async () => {
    async function statementsWith(older: number): Promise<number> {
      await using world = openWorld(await freshSqlite())
      const { say, command, tick } = await world.replica()
      await command('/slo set checkout 99.9 30d')
      for (let day = 10; day < 10 + older; day++) {
        await command(`/slo log checkout 2026-08-${day} 14:00-14:05`)
        await say(timeline(`09-${day}`), inThread(`${day}`))
      }
      await command('/slo log checkout 2026-11-20 14:00-14:05')
      await tick(0.01)
      const statements = await statementsOf(async () => {
        await command('/slo log checkout 2026-11-19 14:00-14:10')
        for (const hours of [0.02, 0.03]) await tick(hours)
      })
      expect(world.texts()).toHaveLength(2 * older + 2)
      expect(world.texts().at(-2)).toContain('28 minutes left after it')
      // The team's terms are read again every few seconds of real time.
      return statements.filter((each) => !each.includes('"terms"')).length
    }
    expect(await statementsWith(8)).toBe(await statementsWith(1))
  })

  test('a line draws its own card alone, and the turn and that card each read the SLOs once', async () => {
    await using world = openWorld(await freshSqlite())
    const { say, command, tick } = await world.replica()
    await command('/slo set checkout 99.9 30d')
    for (const day of ['11-20', '11-21', '11-19']) await say(timeline(day), inThread(day))
    await tick(0.01)
    const statements = await statementsOf(() => say('cause: two primaries', inThread('11-19')).then(() => tick(0.02)))
    const count = (part: string): number => statements.filter((each) => each.includes(part)).length
    // Claiming and releasing a card each translate between its SLO's id and name.
    expect([count('set "claimed_at"'), count('from "slos"')]).toEqual([1, 2 + 2])
    expect(world.texts()[2]).toContain('two primaries')
  })
})

describe.each(ENGINES)("another review's change reaches a card, on $name", ({ fresh }) => {
  const OTHER = inThread('other')
  const ELSEWHERE = inThread('elsewhere', 'C2')
  const LOGGED = '/slo log checkout 2026-11-10 09:00-09:20'
  const COUNTS_OTHERS = "counts the channel's earlier unconfirmed outages"
  /** A line that begins with a slash is a command in the channel, and any other is said in another thread. */
  const send = ({ say, command }: Replica, line: string) => (line.startsWith('/') ? command(line) : say(line, OTHER))

  test.for<[what: string, before: string[], change: string, from: string, to: string]>([
    ['an incident in its window', [], LOGGED, '33 minutes left', '13 minutes left'],
    ['its removal', [LOGGED], '/slo remove 2', '13 minutes left', '33 minutes left'],
    ['the Undo of that', [LOGGED, 'delete the last one'], 'undo that', '33 minutes left', '13 minutes left'],
    ['one that moves out', [LOGGED], '/slo edit 2 2026-08-10 09:00-09:20', '13 minutes left', '33 minutes left'],
    [
      'a review that is logged',
      [timeline('11-10', '14:22')],
      '/slo log',
      COUNTS_OTHERS,
      '13 minutes left after it.\n\nStill',
    ],
    ['an unlogged review', [], timeline('11-10'), 'after it.\n\nStill', COUNTS_OTHERS],
    ['one that moves out too', [timeline('11-10')], 'it was on 2026-08-10', COUNTS_OTHERS, 'after it.\n\nStill'],
  ])('%s', async ([, before, change, from, to]) => {
    await using world = openWorld(await fresh())
    const [one, two] = [await world.replica(), await world.replica()]
    await one.command('/slo set checkout 99.9 30d')
    await one.command('/slo log checkout 2026-11-20 14:00-14:10')
    for (const line of before) await send(one, line)
    await one.tick(0.01)
    expect(world.texts()[0]).toContain(from)
    await (change === '/slo log' ? two.say(change, OTHER) : send(two, change))
    await expectUpToDate(world, one)
    expect(world.texts()[0]).toContain(to)
  })

  test("a shared SLO's incident and the end of its sharing, in another channel", async () => {
    await using world = openWorld(await fresh())
    const one = await world.replica()
    await one.command('/slo set checkout 99.9 30d shared')
    await one.say(timeline('11-20'), ELSEWHERE)
    await one.command(LOGGED)
    await expectUpToDate(world, one)
    expect(world.texts()[0]).toContain('13 minutes left')
    await one.command('/slo set checkout 99.9 30d private')
    await expectUpToDate(world, one)
    expect(world.texts()[0]).toContain('once I know its SLO')
  })

  test('a question in its own thread, which changes nothing yet', async () => {
    await using world = openWorld(await fresh())
    const one = await world.replica()
    await one.command('/slo set checkout 99.9 30d')
    for (const said of [timeline('11-20'), 'it ended at 14:40']) await one.say(said)
    expect(world.texts()[0]).toMatch(/10 minutes.*Not counted/s)
    await one.say('no')
    expect(world.texts()[0]).not.toContain('Not counted')
  })

  test('an incident that is logged while the card is first posted', async () => {
    await using world = openWorld(await fresh())
    const [one, two] = [await world.replica(), await world.replica()]
    await one.command('/slo set checkout 99.9 30d')
    world.before = async () => {
      world.before = async () => undefined
      await two.begin({ command: LOGGED })
      return undefined
    }
    await one.command('/slo log checkout 2026-11-20 14:00-14:10')
    expect(world.texts()[0]).toContain('13 minutes left')
  })

  test('an incident whose replica fails before it marks any card', async () => {
    expectFaults()
    await using world = openWorld(await fresh())
    const [one, two] = [await world.replica(), await world.replica()]
    await one.command('/slo set checkout 99.9 30d')
    await one.command('/slo log checkout 2026-11-20 14:00-14:10')
    vi.spyOn(two.store.reviewCards, 'named').mockRejectedValue(new Error('no answer'))
    await two.command(LOGGED)
    expect(world.texts()).toEqual([expect.stringContaining('33 minutes left')])
    for (const hours of [0.2, 0.21]) await one.tick(hours)
    expect(world.texts()).toEqual([expect.stringContaining('13 minutes left')])
    expect(await one.store.reviewCards.due(later(24).epochMilliseconds, 1)).toEqual([])
  })

  test('an incident, if an earlier release drew the card', async () => {
    const config = await fresh()
    await using world = openWorld(config)
    const { command } = await world.replica()
    await command('/slo set checkout 99.9 30d')
    await command('/slo log checkout 2026-11-20 14:00-14:10')
    const call = { command: 'slo', form: 'card', raw: { name: 'checkout', incident: '1' } }
    await direct(config, `update review_cards set call = '${JSON.stringify(call)}'`)
    await command(LOGGED)
    expect(world.texts()[0]).toContain('13 minutes left')
  })

  test('any change, in any order', { timeout: 240_000 }, async () => {
    const day = fc.constantFrom('08-10', '09-30', '10-20', '10-31', '11-01', '11-19', '11-20', '11-22')
    const number = fc.integer({ min: 1, max: 3 })
    const line = fc.oneof(
      { weight: 3, arbitrary: day.map((each) => timeline(each)) },
      { weight: 2, arbitrary: day.map((each) => `/slo log checkout 2026-${each} 14:00-14:15`) },
      day.map((each) => `it was on 2026-${each}`),
      fc.tuple(number, day).map(([nth, each]) => `/slo edit ${nth} 2026-${each} 13:00-14:05`),
      number.map((nth) => `/slo remove ${nth}`),
      {
        weight: 6,
        arbitrary: fc.constantFrom(
          ...['/slo log', 'undo that', 'yes', 'start over', 'it ended at 14:40', 'cause: dns', 'action: page'],
          ...['1 is done', 'checkout is down', 'checkout was down 5 minutes on Friday', '/slo set checkout 99.5 month'],
          ...['/slo set checkout 99.9 private', '/slo set checkout 99.9 open', 'half of the requests failed'],
        ),
      },
    )
    const where = fc.constantFrom(inThread('a'), inThread('b'), inThread('c'), ELSEWHERE)
    const steps = fc.array(fc.tuple(line, where), { minLength: 25, maxLength: 25 })
    for (const sample of fc.sample(steps, { numRuns: process.env.THOROUGH ? 12 : 2 })) {
      await using world = openWorld(await fresh())
      const [one, two] = [await world.replica(), await world.replica()]
      await one.command('/slo set checkout 99.9 30d open')
      for (const [say, there] of sample) {
        await one.say(say, there)
        await expectUpToDate(world, two)
      }
      expect(world.edits).toBeGreaterThan(0)
    }
  })
})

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
    for (const more of [{}, { workspace: 'alone', cannotPost: true } as const]) {
      await command('/slo set checkout 99.9', more)
      await command('/slo log checkout yesterday 14:02-14:49', more)
      const reply = await command('/slo note cause: two primaries', more)
      expect(/Still missing.*no reminder/s.test(reply)).toBe('cannotPost' in more)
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
      '- @Mia, action 1 is due today: add fencing',
      "- somebody, action 2 is due today: page sooner · They can't read this, so somebody has to tell them.",
    ])

    const press = tokenOf(
      world.posts[world.texts().findIndex((text) => text.startsWith('- @Mia'))]?.reply as Reply,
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

  test('an open action keeps an unlogged review of 1.8, for up to a year', async () => {
    const config = await fresh()
    await using world = openWorld(config)
    const { say, tick } = await world.replica()
    const other = { conversation: { id: 'other' } }
    for (const said of [TIMELINE, 'action: add fencing']) await say(said)
    for (const said of [TIMELINE, 'action: page sooner', '1 is done']) await say(said, other)
    await direct(config, AS_OF_1_8)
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
    const [button] = offer.reply.blocks.flatMap(buttonsIn)
    expect([offer.text, world.texts()[0]]).toEqual([expect.stringContaining('?'), expect.stringContaining('Mia')])

    expect((await say('/nines privacy delete', mia)).text).toContain('1 open action of yours now has no owner')
    await tick(0.01)
    expect(world.texts()[0]).not.toContain('Mia')
    expect((await send({ press: button?.token ?? '', on: 'public' })).text).toContain('expired')
    await say('yes')
    for (const { owner } of await store.actions.open({ workspace: 'W1', place: 'C1' })) expect(owner).toBeNull()
  })
})
