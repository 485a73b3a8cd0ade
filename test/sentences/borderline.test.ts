// Everyday sentences that the weights are nearly undecided on. Rules settle them, so that retraining doesn't change their answers.

import { expect, test } from 'vitest'
import { played } from '../support/channel.ts'

const SAVED = '/slo set api 99.9'
const DOWN = 'we were down 20 minutes, slo 99.9 over 30 days'

test.each([
  ['what should we do when the budget runs out?', 'You follow your error budget policy'],
  [`${DOWN} || what should we do when the budget runs out?`, 'You follow your error budget policy'],
  ['what do we do if the error budget is gone?', 'policy'],
  ['what do we do if we miss our SLO?', 'policy'],
  ['what do we do if the SLO is missed?', 'policy'],
  ['Anna was offline for a bit', "I don't know that one"],
  ['what caused this?', "I don't know what caused it"],
  ['what caused our outage?', "I don't know what caused it"],
  [`${SAVED} || what caused this?`, "I don't know what caused it"],
])('a message that no figure answers gets none: %s', async (messages, words) => {
  expect((await played(messages)).reply.text).toContain(words)
})

test.each([['checkout success rate dropped by 15% for 40 minutes today || 99.9', 6]])(
  'an outage is counted once the rest is told: %s',
  async (messages, minutes) => {
    expect((await played(messages)).reply.answer.spentSeconds).toBe(60 * minutes)
  },
)

test.each(['what about db99?', 'and web95?', 'and db-99?', 'what about host96x0?'])(
  'the digits in a name are not taken for a new target: %s',
  async (message) => {
    const { reply } = await played(`/budget 99.9 30d 40m || ${message}`)

    expect(reply.answer.type).toBe('refusal')
  },
)

test('a target that is typed without a space after its label is still read', async () => {
  expect((await played('/budget 99.9 30d 40m || slo99.5?')).reply.answer.target).toBe(0.995)
})

test('a question about the runbooks is a search, also after a sum', async () => {
  const { reply } = await played('/budget 99.9 30d 40m || what do our runbooks say about db99?')

  expect(reply.text).toBe((await played('/nines search db99')).reply.text)
})
