// What people know when they ask: a percentage instead of minutes, traffic instead of a total, a time on the clock instead of a length.
// Each as a typed line and as a saved call, with the answer worked out by hand or published.

import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { Raw } from '../../../src/core/call.ts'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import type { Reply } from '../../../src/core/reply.ts'
import { asker, openBot } from '../../support/world.ts'

const bot = await openBot()
const typed = async (command: string): Promise<Reply> => (await bot.answer({ command }, asker())).reply
const saved = async (command: string, form: string, raw: Raw): Promise<Reply> =>
  (await bot.answer({ call: { command, form, raw } }, asker())).reply
const answer = async (line: string) => (await typed(line)).answer as unknown as Readonly<Record<string, number>>
const near = (value: number) => expect.closeTo(value, 9)

describe('a typed line', () => {
  test.each([
    // Reached beside promised.
    ['/budget 99.9 30d reached 99.85%', { spentRatio: 1.5, availability: 0.9985, met: false }],
    ['/budget 95 28d reached 99%', { spentRatio: near(0.2), remainingRatio: near(0.8), met: true }],
    ['/budget 99.9 30d reached 99.9%', { spentRatio: 1, remainingSeconds: 0, met: true }],
    // A hair below the target is missed, whatever rounding would say.
    ['/budget 99.9 30d reached 99.89999999%', { met: false }],
    // Planned work.
    ['/budget 99.9 30d 25m excluding 4h', { spentSeconds: 1500, budgetSeconds: 2592 }],
    ['/budget 99.9 30d 20m, 2h planned maintenance', { spentSeconds: 1200 }],
    ['/budget 99.9 30d 06:02-06:49 excluding 06:30-07:00', { spentSeconds: 1680 }],
    ['/availability 25m in 30d excluding 4h', { downSeconds: 1500 }],
    // Traffic: SRE book, ch. 3: 2.5M a day at 99.99 % may fail 250 times.
    ['/budget 99.99 1d 2.5M requests a day', { budgetEvents: 250, totalEvents: 2_500_000 }],
    ['/budget 95 14d 24000 requests a day', { budgetEvents: 16_800 }],
    ['/budget 99 52 requests a day, 2 failed, this month', { totalEvents: 1560, badEvents: 2, budgetEvents: 15 }],
    ['/budget 99.9 october 2M requests a month', { totalEvents: 2_000_000 }],
    // OpenSLO's example: 95 % over 14 days in slices of a minute.
    [
      '/budget 95 14d slice=1m 1008 failed',
      { totalEvents: 20_160, budgetEvents: 1008, remainingEvents: 0, met: true },
    ],
    ['/budget 99 30d 3 bad 5-minute slices', { totalEvents: 8640, badEvents: 3 }],
    // Burn rates: SRE Workbook, ch. 5, tables 5-6 and 5-8.
    ['/budget rate 2% of a 30d budget in 1h', { burnRate: 14.4 }],
    ['/budget rate 5% of a 30d budget in 6h', { burnRate: 6 }],
    ['/budget rate 10% of a 30d budget in 3d', { burnRate: 1 }],
    ['/budget rate 8% of a 7d budget in 1h', { burnRate: 13.44 }],
    ['/budget 60% used after 10 days', { burnRate: 1.8, exhaustsInSeconds: 576_000 }],
    ['/budget burn 99.5 30d 0.4% errors, 15d gone', { burnRate: 0.8, remainingRatio: 0.6, endsAtRatio: 0.8 }],
    ['/budget burn 99.5 30d 99.6% so far, halfway', { burnRate: 0.8, goneSeconds: 1_296_000 }],
    // Credits.
    ['/calc sla-credit 99.9:10 99:25 February down 9:37-13:54', { creditRatio: 0.1, downSeconds: 15_420 }],
    ['/calc sla-credit 99.9:5 99.5:10 99:25 99.62% bill 40000', { creditRatio: 0.05, credit: 2000 }],
    ['/calc sla-credit 99.9:10 99:25 Q3 down 3h', { windowSeconds: 92 * 86_400, creditRatio: 0.1 }],
    ['/calc sla-credit 5% per 30m, down 3h10m', { creditRatio: 0.3 }],
    ['/calc sla-credit 1% per hour, down 200h', { creditRatio: 1 }],
    // 5000 / (625 × 0.7) = 11.43.
    ['/calc capacity 5000 rps 625 rps each 70% utilisation', { needed: 12, headroom: 0.3 }],
    ['/calc quorum RF3 7 nodes', { n: 3, nodes: 7, survivesRead: 1, survivesWrite: 1 }],
    // 0.999^10.
    // A length that repeats a range is no second outage.
    ['/budget 99.9 30d 06:02-06:49 (47 min)', { spentSeconds: 2820 }],
    ['/budget 99.9 30d 06:02-06:49 and 07:00-07:10, 57 minutes in total', { spentSeconds: 3420 }],
    ['/budget 99.9 30d 06:02-06:49 and 47m', { spentSeconds: 5640 }],
    ['/budget 99.9 30d 5:00-6:00 and 7:00-8:00', { spentSeconds: 7200 }],
  ])('%s', async (line, expected) => {
    expect(await answer(line)).toMatchObject(expected)
  })

  test.each([
    [
      '/calc incidents started 1:30 pm detected 1:53 pm resolved 3:15 pm',
      '23 minutes to detect, 105 minutes to recover',
    ],
    [
      '/calc incidents started 14:00 UTC detected 07:10 PDT resolved 07:30 PDT',
      '10 minutes to detect, 30 minutes to recover',
    ],
  ])('%s', async (line, says) => {
    expect(plainReply(await typed(line))).toContain(says)
  })
})

describe('a saved call', () => {
  test.each([
    ['budget', 'left', { target: '99.9', window: '30d', attained: '99.85%' }, { spentRatio: 1.5 }],
    ['budget', 'left', { target: '99.9', outages: '25m', excluded: '45m' }, { spentSeconds: 1500 }],
    ['budget', 'left', { target: '99', outages: '2 failed', traffic: '52 per day' }, { totalEvents: 1560 }],
    ['budget', 'left', { target: '99', outages: '3 failed', slice: '5m' }, { totalEvents: 8640 }],
    ['budget', 'rate', { spends: '2%', lasts: '1h' }, { burnRate: 14.4 }],
    ['budget', 'burn', { target: '99.5', errors: '0.4%', gone: '15d' }, { endsAtRatio: 0.8 }],
    ['availability', 'observed', { outages: '25m', excluded: '45m' }, { downSeconds: 1500 }],
    ['calc', 'sla-credit', { per: '1% per 30 minutes', downtime: '3h', month: 'quarter' }, { creditRatio: 0.06 }],
    ['calc', 'capacity', { load: '5000 rps', each: '625 rps', utilisation: '70%' }, { needed: 12 }],
    // Kept from before: a headroom is the part that is free, however large.
    ['calc', 'capacity', { load: '5000 rps', each: '625 rps', headroom: '70%' }, { needed: 27 }],
    ['calc', 'quorum', { n: '3', nodes: '7' }, { survivesWrite: 1 }],
  ] as const)('of %s %s %o', async (command, form, raw, expected) => {
    expect((await saved(command, form, raw)).answer).toMatchObject(expected)
  })
})

describe('what may mean two things', () => {
  test.each([
    ['/budget 99.9 30d 47m reached 99.9%', 'either that or the outages'],
    ['/budget 99.9 30d 2 failed', 'of how many?'],
    ['/budget 99.9 30d 06:02-06:49 (45 min)', 'Which one is right?'],
    ['/budget 99.9 30d 1M requests a day, 5 of 12M failed', 'Which total is it'],
    ['/calc capacity 5000 rps 625 rps each 70%', 'kept free, or in use?'],
    ['/calc quorum RF7 3 nodes', "don't fit"],
    // Nothing was down in the last 30 days, and yet 100 % would be the wrong answer.
    ['/availability 2026-07-05 16:31-18:08 UTC in 30d', 'Which window do you mean?'],
    ['/calc sla-credit 99.9:10 November down 2026-10-02 9:00-10:00 UTC', 'Which month is billed?'],
  ])('is asked about: %s', async (line, asks) => {
    const { answer } = await typed(line)
    expect(answer).toMatchObject({ type: 'refusal', message: expect.stringContaining(asks) })
    const { example } = answer as unknown as { example: string }
    expect([example, (await typed(example)).answer.type]).not.toContain('refusal')
  })

  test.each([
    ['/budget 99 30d 7h10m excluding 4h', "You've missed the SLO if it takes that time out of the window too."],
    [
      '/budget 99.9 this month 2026-07-05 16:31-18:08 UTC',
      "I counted no downtime, because 5 July 2026 isn't in November 2026.",
    ],
    ['/calc sla-credit 5% per 30m, down 3h10m', "It's 35% if your contract counts a started 30 minutes too."],
  ])('is said where it decides: %s', async (line, says) => {
    expect(plainReply(await typed(line))).toContain(says)
  })
})

describe('whatever the numbers are', () => {
  const runs = { numRuns: 60, seed: 20_261_218 }
  const target = fc.integer({ min: 5001, max: 9999 }).map((parts) => (parts / 100).toFixed(2))
  const percent = fc.integer({ min: 500_000, max: 1_000_000 }).map((parts) => (parts / 10_000).toFixed(4))

  test('100% reached spends nothing, and the target itself is just met', async () => {
    await fc.assert(
      fc.property(target, async (goal) => {
        const full = { target: goal, attained: '100%' }
        expect((await saved('budget', 'left', full)).answer).toMatchObject({ spentRatio: 0, met: true })
        const just = { target: goal, attained: `${goal}%` }
        expect((await saved('budget', 'left', just)).answer).toMatchObject({ spentRatio: 1, met: true })
      }),
      runs,
    )
  })

  test('a longer outage never spends less, with or without planned work', async () => {
    const spent = async (minutes: number, excluded: string): Promise<number> => {
      const raw = { target: '99.9', outages: `${minutes}m`, ...(excluded && { excluded }) }
      return ((await saved('budget', 'left', raw)).answer as unknown as { spentSeconds: number }).spentSeconds
    }
    await fc.assert(
      fc.property(
        fc.tuple(fc.integer({ min: 1, max: 40_000 }), fc.integer({ min: 1, max: 40_000 })),
        fc.constantFrom('', '2h'),
        async ([a, b], planned) => {
          const [less, more] = [Math.min(a, b), Math.max(a, b)]
          expect(await spent(less, planned)).toBeLessThanOrEqual(await spent(more, planned))
        },
      ),
      runs,
    )
  })

  test('a credit never falls as the availability falls', async () => {
    const credit = async (reached: string, per: boolean): Promise<number> => {
      const raw = {
        availability: `${reached}%`,
        ...(per ? { per: '5% per 30m' } : { tiers: '99.9:10 99:25 95:100' }),
      }
      return ((await saved('calc', 'sla-credit', raw)).answer as unknown as { creditRatio: number }).creditRatio
    }
    await fc.assert(
      fc.property(percent, percent, fc.boolean(), async (a, b, per) => {
        const [low, high] = [a, b].toSorted((x, y) => Number(x) - Number(y)) as [string, string]
        expect(await credit(low, per)).toBeGreaterThanOrEqual(await credit(high, per))
      }),
      runs,
    )
  })

  test('the burn rate that spends a part in a time spends that part in that time', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 100 }), fc.integer({ min: 1, max: 720 }), async (part, hours) => {
        const found = (await saved('budget', 'rate', { spends: `${part}%`, lasts: `${hours}h` })).answer
        const { burnRate } = found as unknown as { burnRate: number }
        expect((burnRate * hours) / 720).toBeCloseTo(part / 100, 12)
      }),
      runs,
    )
  })
})

describe('the outages of a call', () => {
  test('may count the good requests', async () => {
    const { answer } = await saved('budget', 'left', { target: '99.9', outages: '11,997,900 of 12M good' })
    expect(answer).toMatchObject({ badEvents: 2100, totalEvents: 12_000_000 })
  })

  test("don't drop a factor behind a length", async () => {
    expect((await saved('budget', 'left', { target: '99.9', outages: '5m x3' })).answer).toMatchObject({
      spentSeconds: 900,
    })
  })
})

describe('/availability', () => {
  test('holds an SLO against the MTBF and MTTR beside it', async () => {
    const said = async (raw: Raw) => plainReply(await saved('availability', 'repair', raw))
    expect(await said({ mtbf: '1000h', mttr: '1h', target: '99.95' })).toContain('That misses 99.95%.')
    expect(await said({ down: '2h', failures: '2', period: '30d', target: '99.5' })).toContain('That meets 99.5%.')
  })

  test('takes a number of copies that looks like a percentage', async () => {
    expect((await saved('availability', 'redundancy', { part: '50%', count: '99' })).answer.type).toBe('composition')
  })

  test.each([89, 90, 99, 950])('shows a shared cause for %i copies', async (count) => {
    const { blocks } = await saved('availability', 'redundancy', { part: '50%', count: `${count}`, target: '99.9' })
    const [shared] = blocks
      .flatMap((block) => (block.kind === 'buttons' ? block.buttons : []))
      .filter(({ label }) => label.includes('all copies'))
    const { reply } = await bot.answer({ press: shared?.token ?? '', on: 'public' }, asker())
    expect(reply.answer).toMatchObject({ expression: `50 x${count}`, sharedAvailability: near(0.95) })
  })

  test('names the weakest part, and the first of equals', async () => {
    expect(await answer('/availability lb 99.99 > app 99.9 > db 99.9')).toMatchObject({ weakest: 'app' })
  })

  test('offers each other target once', async () => {
    const { blocks } = await typed('/availability 3.5 nines')
    const labels = blocks.flatMap((block) =>
      block.kind === 'buttons' ? block.buttons.map(({ label }) => label) : [],
    )
    expect(labels).toEqual([...new Set(labels)])
  })
})
