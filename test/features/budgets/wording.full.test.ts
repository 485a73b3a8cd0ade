// Short answers: they fit a phone, show every value that decided them, and their rounding never misleads.

import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import type { Reply } from '../../../src/core/reply.ts'
import {
  aboutBalance,
  aboutShare,
  achievedText,
  availabilityText,
  limitText,
} from '../../../src/lib/format/numbers.ts'
import { decimal, ratio } from '../../../src/lib/math/rational.ts'
import { asker, openBot, remembering, withWorking } from '../../support/world.ts'

const parts = remembering()
// Opened ahead, so that no answer runs into the time limit for lookups.
await Promise.all([parts.store(), parts.quiz()])
const bot = await openBot(parts)
let threads = 0

/** The reply to the last of these messages, in a thread of their own. */
async function inThread(...says: string[]): Promise<Reply> {
  const who = asker({ conversation: { id: `T${++threads}` } })
  for (const say of says.slice(0, -1)) await bot.answer({ say }, who)
  return (await bot.answer({ say: says.at(-1) ?? '' }, who)).reply
}
const buttonsOf = ({ blocks }: Reply) => blocks.flatMap((block) => (block.kind === 'buttons' ? block.buttons : []))
const examples = bot.commands
  .flatMap((each) => (each.calculates ? each.examples : []))
  .filter((line) => line !== '/calc')

describe('a calculation', () => {
  test.each(examples)('is short, with its working a press away: %s', async (command) => {
    const said = await inThread(command)
    // The third line is for numbers that were ignored.
    expect(plainReply(said).split('\n').length).toBeLessThanOrEqual(2)
    expect(buttonsOf(said).length).toBeLessThanOrEqual(3)
    expect(plainReply(said)).not.toMatch(/\d %|\d[dhm]\d|[@=≈]|undefined|NaN/)

    const typed = (await bot.answer({ command }, asker())).reply
    expect(typed.blocks[0]).toEqual(said.blocks[0])
    expect(plainReply(typed)).not.toContain('Assumptions')
    expect(plainReply(await withWorking(bot, typed))).toMatch(/Assumptions.*Source/s)
  })

  test.each([
    [['/budget 99.9 30d 47m'], 'Over budget by 4 minutes: 47 down, 43 allowed (99.9% over 30 days).'],
    [['/budget 99.9 47m'], 'assuming 30 days'],
    [['/budget 99.9 30d 30% 47m;12m'], '47 minutes at 30% impact and 12 minutes in full'],
    [['/budget 99.9 30d 5m;5m;5m'], '3 × 5 minutes'],
    [['/budget 99.9 30d 12m 60% used'], '60% used earlier'],
    [['/budget 99.9 30d 14:00-14:20;14:10-14:30'], 'Overlaps count once'],
    [['/availability 99.9 || 99.5'], '99.9% and 99.5% in parallel'],
    [['/budget 99.9 28d 47m', 'and for 99.95?'], '47 down, 20 allowed (99.95% over 28 days)'],
    [['/budget 99.9 28d 30% 47m', 'would that have paged us?'], '(99.9% over 28 days).\n30% errors for 47 minutes'],
  ])('shows what decided it: %j', { tags: 'guessing' }, async (says, shown) => {
    expect(plainReply(await inThread(...says))).toContain(shown)
  })
})

describe('rounding', () => {
  const UNITS: Readonly<Record<string, number>> = { day: 86_400, hour: 3600, minute: 60, second: 1, ms: 0.001 }
  const secondsIn = (text: string): number =>
    [...text.replaceAll(',', '').matchAll(/([\d.]+)(?: (day|hour|minute|second|ms))?/g)].reduce(
      (sum, [, count, unit = 'minute']) => sum + Number(count) * (UNITS[unit] ?? 0),
      0,
    )
  const hundredths = fc.oneof(fc.nat(10_000), fc.nat(1_000_000), fc.nat(100_000_000))

  test('adds up as printed, and keeps the verdict', async () => {
    await fc.assert(
      fc.property(hundredths, hundredths, fc.boolean(), (allowed, other, isClose) => {
        const spent = isClose ? Math.abs(allowed + (other % 6000) - 3000) : other
        const shown = aboutBalance(ratio(spent, 100), ratio(allowed, 100))
        const over = secondsIn(shown.spent) - secondsIn(shown.allowed)
        expect(secondsIn(shown.gap)).toBeCloseTo(Math.abs(over), 4)
        expect(Math.sign(over)).toBe(Math.sign(spent - allowed))
        for (const limit of [shown.allowed, limitText(ratio(allowed, 100))])
          expect(secondsIn(limit)).toBeLessThanOrEqual(allowed / 100 + 1e-6)
      }),
      { seed: 1, numRuns: 1000 },
    )
  })

  test('never turns a near miss into the target', () => {
    expect(['1.001', '0.999', '1'].map((each) => aboutShare(decimal(each)))).toEqual([
      'just over 100%',
      'just under 100%',
      '100%',
    ])
    expect(availabilityText(decimal('0.99989996'))).toBe('99.989996%')
    expect(achievedText(decimal('0.998996'), decimal('0.998998'))).toBe('99.8996%')
  })
})

test('what the help suggests works, one line after another', { tags: 'guessing' }, async () => {
  const help = await inThread('/help')
  const lines = help.blocks
    .flatMap((block) => (block.kind === 'list' ? block.items.flat() : block.kind === 'text' ? block.text : []))
    .flatMap((span) => (span.kind === 'code' ? span.text : []))
  const types = []
  const who = asker({ place: 'help', manager: true, zone: async () => 'UTC', conversation: { id: 'help' } })
  for (const say of lines) types.push((await bot.answer({ say }, who)).reply.answer.type)
  for (const { token } of buttonsOf(help))
    types.push((await bot.answer({ press: token, on: 'private' }, asker())).reply.answer.type)
  expect(types).toEqual([
    'error-budget',
    'concept',
    'quiz-schedule',
    'error-budget',
    'slo',
    'help',
    'help',
    'review-form',
    'setup',
    'help',
  ])
})
