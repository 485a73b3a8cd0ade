// Who asks too much is told so, kindly and privately; what is asked beside them goes on; nobody is told too late.

import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { Bot } from '../../../src/core/bot.ts'
import type { Input } from '../../../src/core/input.ts'
import { createQueue, LIMITS, type Limits, withRateLimits } from '../../../src/core/platform/rate-limits.ts'
import type { Event } from '../../../src/lib/log.ts'
import { createBuckets } from '../../../src/lib/runtime/throttles.ts'
import { onSlack } from '../../adapters/slack/run-bot.ts'
import { asker, openBot } from '../../support/world.ts'

const CAP: Input = { command: '/concept cap' }
const ENDLESS = { burst: 1e9, perMinute: 1e9 }

async function guarded(limits: Partial<Limits> = {}, base?: Bot) {
  const events: Event[] = []
  const time = { now: 0 }
  const onEvent = (event: Event): void => void events.push(event)
  const bot = withRateLimits(base ?? (await openBot()), {
    onEvent,
    limits: { ...LIMITS, ...limits },
    now: () => time.now,
  })
  const ask = async (person: string, workspace = 'W1', input = CAP) =>
    (await bot.answer(input, asker({ person, workspace }))).reply.answer
  return { bot, events, time, ask }
}

test('a second large file is turned away until the first has been read, and small ones go on', async () => {
  const { ask } = await guarded()
  const upload = (size: number) => ask('ada', 'W1', { ...CAP, files: [{ name: 'a.csv', text: 'x'.repeat(size) }] })
  const busy = expect.objectContaining({ code: 'busy' })
  const read = expect.not.objectContaining({ code: 'busy' })

  expect(await Promise.all([5e6, 5e6, 1000].map(upload))).toEqual([read, busy, read])
  expect(await upload(5e6)).toEqual(read)
})

describe('a person', () => {
  test('may ask a burst at once, then so many a minute, and others may go on', async () => {
    const { ask, time, events } = await guarded()
    const { burst, perMinute } = LIMITS.person
    for (let n = 0; n < burst; n++) expect(await ask('ada')).toMatchObject({ type: 'concept' })

    expect(await ask('ada')).toMatchObject({ type: 'refusal', code: 'too-many' })
    expect(await ask('bob')).toMatchObject({ type: 'concept' })
    expect(await ask('ada', 'W2')).toMatchObject({ type: 'concept' })
    expect(events).toMatchObject([{ outcome: 'refusal', code: 'too-many', limit: 'person' }])

    time.now += 60_000 / perMinute
    expect(await ask('ada')).toMatchObject({ type: 'concept' })
    expect(await ask('ada')).toMatchObject({ code: 'too-many' })
  })

  test('who is turned away is told privately and politely when to ask again, and keeps what they had', async () => {
    const { bot } = await guarded({ person: { burst: 1, perMinute: 6 } })
    await bot.answer(CAP, asker())

    const { to, act, reply } = await bot.answer({ press: '1:concept.show?term=cap', on: 'private' }, asker())

    expect([to, act, reply.private]).toEqual(['asker', 'post', true])
    expect(reply.answer).toMatchObject({
      message: expect.stringContaining('Try again in 10 seconds'),
      example: '/nines help',
    })
  })

  test(
    'sees it on Slack as an answer for them alone',
    onSlack(
      'http',
      async (slack) => {
        await slack.command('/concept cap')
        const [seen] = await slack.command('/concept cap')

        expect(seen).toMatchObject({ text: expect.stringContaining('Try again in') })
        expect(slack.problems).toEqual([])
      },
      async () => (await guarded({ person: { burst: 1, perMinute: 1 } })).bot,
    ),
  )
})

describe('a workspace', () => {
  test('has a limit of its own, which lets a whole channel answer at once', async () => {
    const { ask, events } = await guarded()
    const { burst } = LIMITS.workspace
    for (let n = 0; n < burst; n++) expect(await ask(`person-${n}`)).toMatchObject({ type: 'concept' })

    expect(await ask('one-more')).toMatchObject({ type: 'refusal', code: 'too-many' })
    expect(await ask('one-more', 'W2')).toMatchObject({ type: 'concept' })
    expect(events).toMatchObject([{ limit: 'workspace' }])
  })
})

describe('a bucket', () => {
  test('never gives more than its burst and its rate, however time goes', async () => {
    await fc.assert(
      fc.property(fc.array(fc.nat(5000), { maxLength: 200 }), fc.integer({ min: 1, max: 20 }), (steps, burst) => {
        let now = 0
        const buckets = createBuckets({ burst, perMinute: 60 }, () => now)
        let taken = 0
        for (const step of steps) {
          now += step
          if (buckets.take('key') === 0) taken++
        }
        expect(taken).toBeLessThanOrEqual(burst + now / 1000)
      }),
    )
  })

  test('is forgotten once it is full again', () => {
    let now = 1
    const buckets = createBuckets({ burst: 10, perMinute: 60 }, () => now)
    for (let n = 0; n < 1000; n++) buckets.take(`key-${n}`)
    expect(buckets.size).toBe(1000)
    now += 10_001

    buckets.take('late')

    expect(buckets.size).toBe(1)
  })
})

describe('when more is asked than can be worked on', () => {
  const work = { atOnce: 2, waiting: 2, waitMs: 40 }
  const patient = { ...work, waitMs: 600_000 }
  const SLOW: Input = { command: '/nines zone' }

  /** A bot whose answers from the store never come until they are let. */
  async function stuck(limits = work) {
    const bot = await openBot()
    const gate = Promise.withResolvers<void>()
    const begun: Input[] = []
    const slow: Bot = {
      ...bot,
      async answer(input, who) {
        begun.push(input)
        if (!bot.fromMemory?.(input)) await gate.promise
        return bot.answer(input, who)
      },
    }
    return { ...(await guarded({ person: ENDLESS, workspace: ENDLESS, work: limits }, slow)), begun, gate }
  }

  test('who waits too long is told in time, and nothing was begun for them', async () => {
    const { ask, begun, gate, events } = await stuck()
    const first = [ask('a', 'W1', SLOW), ask('b', 'W1', SLOW)]

    const answers = await Promise.all([ask('c', 'W1', SLOW), ask('d', 'W1', SLOW), ask('e', 'W1', SLOW)])

    expect(answers).toEqual(Array(3).fill(expect.objectContaining({ type: 'refusal', code: 'busy' })))
    expect(begun).toHaveLength(2)
    expect(events).toEqual(Array(3).fill(expect.objectContaining({ limit: 'load' })))
    gate.resolve()
    expect(await Promise.all(first)).toMatchObject([{ type: 'zone' }, { type: 'zone' }])
  })

  test('what comes from memory is answered all the same', async () => {
    const { ask, gate } = await stuck()
    const waiting = ['a', 'b', 'c', 'd'].map((person) => ask(person, 'W1', SLOW))

    expect(await ask('e')).toMatchObject({ type: 'concept' })
    expect(await ask('e', 'W1', { say: '/calc amdahl 90% 8' })).not.toMatchObject({ code: 'busy' })
    gate.resolve()
    await Promise.all(waiting)
  })

  test('who waits is answered in turn as soon as there is room', async () => {
    const { ask, gate, begun } = await stuck(patient)
    const all = ['a', 'b', 'c', 'd'].map((person) => ask(person, 'W1', SLOW))
    gate.resolve()

    expect((await Promise.all(all)).map(({ type }) => type)).toEqual(Array(4).fill('zone'))
    expect(begun).toHaveLength(4)
  })
})

test('the longest wait and an answer fit the three seconds that the platforms give', () => {
  expect(LIMITS.work.waitMs).toBeLessThanOrEqual(1500)
})

test('never more is worked on at once than there is room for, and nobody is forgotten', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 5 }), fc.integer({ min: 1, max: 60 }), async (atOnce, calls) => {
      const gate = createQueue({ atOnce, waiting: calls, waitMs: 600_000 })
      let running = 0
      let most = 0
      const work = async (): Promise<boolean> => {
        most = Math.max(most, ++running)
        await new Promise((resolve) => setImmediate(resolve))
        running--
        return true
      }
      const done = await Promise.all(Array.from({ length: calls }, () => gate.run(work, () => false)))

      expect(done).toEqual(Array(calls).fill(true))
      expect(most).toBeLessThanOrEqual(atOnce)
    }),
    { numRuns: 30 },
  )
})

// Node accepts one connection per turn, so a turn that takes on a whole backlog keeps new connections out.
test('ten calls that arrive together are begun at once, and each further one in a turn of the event loop of its own', async () => {
  const queue = createQueue(LIMITS.work)
  let turns = 0
  const count = () => {
    turns++
    counting = setImmediate(count)
  }
  let counting = setImmediate(count)
  const turnOfCall = () =>
    queue.run(
      async () => turns,
      () => false,
    )
  const begun = await Promise.all(Array.from({ length: 20 }, turnOfCall))
  clearImmediate(counting)

  expect(begun.slice(0, 10)).toEqual(Array(10).fill(0))
  expect(begun.filter((turn, at) => at >= 10 && Number(turn) <= Number(begun[at - 1]))).toEqual([])
})
