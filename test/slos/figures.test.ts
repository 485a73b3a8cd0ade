// Commands whose figures or words once left something out.

import { expect, test } from 'vitest'
import { played } from '../support/channel.ts'

const SET = '/slo set api 99.9 30d'

test.each(['/slo set api 99.9 12 months', `${SET} || /slo api 12 months`])(
  'twelve months are a year: %s',
  async (messages) => {
    expect((await played(messages)).reply.answer.windowSeconds).toBe(365 * 86_400)
  },
)

test('a number too small for a float keeps its digits', async () => {
  expect((await played('/availability app 99.9 x120 need 2')).reply.text).toContain('100% minus 1.2 × 10^-353%')
})

test('a long incident in phases imports again without a question', async () => {
  const { reply } = await played(
    `${SET} || /slo log phases="2026-10-05 11:00-11:10 UTC; 2026-10-05 11:10 to 2026-10-30 23:29 UTC 10%" || /slo export csv`,
  )
  const { chat } = await played(SET)
  const call = { command: 'slo', form: 'import', raw: { text: String(reply.answer.text) } }

  expect((await chat.send({ call })).answer.added).toBe(1)
})
