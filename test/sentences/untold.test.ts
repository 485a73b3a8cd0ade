// What a question leaves open in words is asked for, so that no answer goes out without it.

import { describe, expect, test } from 'vitest'
import { asker, openBot } from '../support/world.ts'

const bot = await openBot()
const answerTo = async (say: string) => (await bot.answer({ say }, asker())).reply.answer

describe('asked for before any number is given', () => {
  test.each([
    ['how long it was', 'we were down for 20 min and again, nobody knows when that ended. slo 99.9, budget left?'],
    ['how many users', 'some users had errors for an hour, slo 99.9, how much budget did that take?'],
    [
      'how many users of how many',
      '2,000 customers couldn’t log in for 30 minutes, SLO 99.9%. What did that cost us?',
    ],
    ['how long a sprint is', 'we measure 99.5 per sprint and were down 2 hours. ok?'],
    ['how often', 'the restart takes the app down for 2 minutes every weekday. slo 99.9 over 30 days. ok?'],
  ])('%s', async (_, say) => {
    expect(await answerTo(say)).toMatchObject({ type: 'refusal', code: expect.stringMatching(/^(?:missing|which)$/) })
  })
})

test('an outage in a quote is not left out', async () => {
  const quoted =
    '> Nov 19, 13:04 UTC - The API is down.\n> Nov 19, 13:33 UTC - The API is back.\nslo 99.95, what’s left?'
  expect(await answerTo(quoted)).toMatchObject({ spentSeconds: 29 * 60 })
})

test('half a million and half a dozen are halves', async () => {
  expect(await answerTo('half a million requests, 200 failed, slo 99.9, budget left?')).toMatchObject({
    budgetEvents: 500,
  })
  expect(await answerTo('half a dozen outages of 3 min each, slo 99.9, budget left?')).toMatchObject({
    spentSeconds: 1080,
  })
})

test('each end of a range may have a zone of its own', async () => {
  expect(await answerTo('outage 09:50 EST to 15:20 UTC on the 18th, slo 99.9, budget left?')).toMatchObject({
    spentSeconds: 1800,
  })
})
