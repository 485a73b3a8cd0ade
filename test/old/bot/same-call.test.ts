// A call's reply has nothing of the thread or the workspace where the same call was made before.

import { expect, test } from 'vitest'
import { openChat } from '../../support/channel.ts'
import { openBot } from '../../support/world.ts'

const OUTAGE = 'checkout was down 14:00-14:30 today, all users'
const TWO_PARTS = 'the cause was the zebra pool. how does a circuit breaker work?'

test.each([
  [true, false],
  [false, true],
])('only a review keeps the statement beside a question (in a review: %s, then %s)', async (...order) => {
  const bot = await openBot()
  for (const isReview of order) {
    const { text } = await openChat({}, bot).say(isReview ? `${OUTAGE} || ${TWO_PARTS}` : TWO_PARTS)
    expect(text.includes('Cause: the zebra pool')).toBe(isReview)
  }
})

test('a review never reaches another workspace that makes the same call', async () => {
  const bot = await openBot()
  const denver = openChat({ zone: async () => 'America/Denver' }, bot)
  await denver.say(
    '/slo set forms 99.9 || ^deployed at 3:14pm, broke immediately, had it reverted by 3:36 || not a single one went through',
  )
  const { answer } = await openChat({}, bot).say(`lol nice one || ${OUTAGE} || /slo review`)

  expect(answer.zone).toBe('Europe/Berlin')
})
