// Words that change a request about a saved SLO are used, or the reply says that they can't be.

import { describe, expect, test } from 'vitest'
import { played } from '../support/channel.ts'

const RECORD = '/slo set api 99.9 30d || /slo log api 2026-11-18 14:00-14:20 || ^/slo log api 2026-11-18 14:25-14:40'
const ask = (message: string) => played(`${RECORD} || ^${message}`)

describe('a condition on a figure', () => {
  test.each([
    'during business hours',
    'including planned maintenance',
    'excluding weekends',
    'for enterprise customers',
    'in Frankfurt',
    'according to Pingdom',
  ])('is named, and the plain figure takes a press: %s', async (condition) => {
    const { reply, press } = await ask(`api uptime in November ${condition}?`)

    expect(reply.text).toContain(`I can't apply “${condition}”`)
    expect((await press('Show it anyway')).answer.spentSeconds).toBe(35 * 60)
  })

  test.each([
    'api uptime in November excluding planned maintenance',
    'api uptime in November for the QBR',
    'api uptime during November',
  ])("isn't seen in %j", async (message) => {
    expect((await ask(message)).reply.answer.spentSeconds).toBe(35 * 60)
  })
})

test.each([
  ['increase the api budget by 30 minutes', "can't add to a budget"],
  ['give api 20 more minutes of budget', "can't add to a budget"],
  ['pause the api SLO until Monday', 'or pause it'],
  ['tell me when api has used 75% of its budget', "can't warn you"],
  ['notify me when api is down', "can't warn you"],
  ['longest time without an incident?', 'not the times between them'],
  ['second longest incident?', 'not the ones after it'],
  ['export the November report as PDF', 'Markdown, not “PDF”'],
])("%j is told what can't be done, and holds no deploy", async (message, reason) => {
  const { chat, reply } = await ask(message)

  expect(reply.text).toContain(reason)
  expect((await chat.say('^can we deploy?')).text).toMatch(/^Yes.*35 spent/s)
})

describe('several incidents', () => {
  test('are joined from any thread after a yes', async () => {
    const { press } = await ask('merge #2 into #1')

    expect((await press('Yes')).text).toContain('35 minutes in 2 phases')
  })
})

test("another thread's incident is only reopened after a yes", async () => {
  const { chat, press } = await ask('reopen #2')

  expect(await chat.spent('api')).toBe(35)
  expect((await press('Yes')).text).toContain('down since 18 Nov 14:25')
})
