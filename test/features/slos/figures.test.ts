// Commands whose figures or words once left something out.

import { expect, test } from 'vitest'
import { played } from '../../support/channel.ts'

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

test.each(['06:05-06:10 10%', '08:00-08:10'])('a join with %s names the incident that stays', async (times) => {
  const { reply } = await played(`${SET} || /slo log 06:00-06:50 || /slo log ${times} || /slo join 1, 2`)

  expect(reply.text).toMatch(/^Joined #2 with #1 on api, which is now (?:50 minutes|1 hour)/)
})

test.each([
  ['when=08:00-09:00', '08:10'],
  ['when=12:00-12:30', '12:10'],
  ['when="yesterday 08:00-09:00"', '08:10'],
  ['when=10:58-11:58', '11:10'],
  ['start=10:00', '11:10'],
  ['start=11:15', '11:10'],
])('the detection at 11:10 after %s is at %s', async (values, time) => {
  const { chat } = await played(
    `${SET} || /slo log 11:00-12:00 || /slo edit 1 detected=11:10 || /slo edit 1 ${values}`,
  )

  expect((await chat.say('/slo review card')).text).toContain(`detected at ${time}`)
})

test('a phase that begins in the repeated hour is asked about, and the answer takes its place', async () => {
  const { chat, reply, press } = await played(
    `${SET} || /slo log 2026-10-25 01:49-02:29 UTC || /slo edit 1 phase="2026-10-25 02:53 - 2026-10-25 03:29" share=50%`,
  )
  await press(reply.labels[1] ?? '')

  expect(await chat.spent('api')).toBe(4 + 18)
})
