// A correction of a logged incident, or downtime that's still ahead, never becomes an outage of its own.

import { expect, test } from 'vitest'
import { played } from '../../support/channel.ts'

const LOGGED =
  '/slo set checkout 99.9 || /slo set search 99.5 || /slo log checkout 2026-11-17 09:00-09:12 cache stampede'

test.each([
  ['the cache stampede only affected 50% of requests', 6, 0],
  ['correction: the checkout outage on 17 Nov was 20 minutes, not 12', 20, 0],
  ['sorry, checkout was down 20 minutes, not 12', 20, 0],
  ["actually Tuesday's checkout outage started at 08:55", 17, 0],
  ['incident 1 was on search, not checkout', 0, 12],
])('“%s” corrects the incident after a yes', async (said, checkout, search) => {
  const { chat, press } = await played(`${LOGGED} || ^${said}`)
  expect((await chat.say('/slo incidents search', { conversation: { id: 'other' } })).text).toMatch(/^No incidents/)
  await press('Yes')
  expect([await chat.spent('checkout'), await chat.spent('search')]).toEqual([checkout, search])
})

test('a correction that fits two incidents asks which', async () => {
  const { reply } = await played(
    `${LOGGED} || ^/slo log checkout 2026-11-18 09:00-09:12 || ^sorry, checkout was down 20 minutes, not 12`,
  )
  expect(reply.text).toContain('Which incident should I correct?')
})

test('news of another outage on the same day is no correction', async () => {
  const { reply } = await played(`${LOGGED} || ^actually checkout was down on Tuesday from 15:00 to 15:20`)
  expect(reply.answer.spentSeconds).toBe(32 * 60)
})

test.each([
  'can we afford 15 minutes tonight?',
  'do we have room for 15 minutes of downtime tonight?',
  'checkout will be down tonight from 22:00 to 22:15',
  "we're taking checkout down for 15 minutes this evening",
  'is 15 minutes of downtime at 23:00 ok?',
])('“%s” is a what-if', async (said) => {
  const { chat, reply } = await played(`/slo set checkout 99.9 || ^${said}`)
  expect(reply.answer).toMatchObject({ hypothetical: true, spentSeconds: 900 })
  expect((await chat.say('^/slo checkout')).text).not.toContain('outage')
})
