// An outage is only a full one if somebody said so. Until then its cost is an upper bound in every view.

import { describe, expect, test } from 'vitest'
import { leavesShareOpen, saysAllFailed } from '../../../../src/values/outage/extent.ts'
import { played } from '../../../support/channel.ts'

const SAVED = '/slo set shop 99.9 30d'
const timeline = (start: string, end = '14:00'): string => `${SAVED} || 13:00 ${start}\n13:10 paged\n${end} recovered`
const ERRORS = timeline('errors start')
const MENTIONED = timeline('errors for 3 of our 60 tenants')

test.each([
  ['site is down', true],
  ['db CPU at 95%, checkout is down', true],
  ['every request fails', true],
  ['complete outage', true],
  ['elevated error rates', false],
  ['requests time out', false],
  ['partial outage', false],
  ['checkout down for some users', false],
  ['checkout is down for android users', false],
  ['down for a handful of customers for an hour', false],
  ['checkout is down in eu-west-1', false],
  ['host 3 is down', false],
])('whether "%s" says that all failed: %s', (line, isFull) => {
  expect(saysAllFailed([line])).toBe(isFull)
})

test.each([
  ['we had 502s for 20 minutes', true],
  ['search was degraded for an hour', true],
  ['we lost 12 minutes, how much error budget is left?', false],
  ['we were down for 20 minutes with 502s', false],
])('whether the sentence "%s" leaves the share open: %s', (sentence, isOpen) => {
  expect(leavesShareOpen(sentence)).toBe(isOpen)
})

describe('without a share', () => {
  test.each([
    ['what did that cost us?', /at most 139% of the budget/],
    ['how much is left?', /^Up to 17 minutes over budget: at most 60 spent/],
    ['can we deploy?', /^That depends on how many requests failed.*over budget if more than 72% did/s],
    ['did we breach the SLO?', /^That depends on how many requests failed/],
    ['what is our availability?', /^At least 99.86/],
    ['do we owe SLA credits?', /^If all requests failed, the credit is 10%/],
    ['would an alert have paged?', /^If all requests failed, /],
    ['show the card', /share unknown.*at most 139%/s],
    ['write a status update for customers', /shop had an incident/],
    ['write the postmortem', /shop had an incident.*at most 139%.*nobody has said how many requests failed/s],
  ])('%s', async (question, expected) => {
    const { reply } = await played(`${ERRORS} || ${question}`)
    expect(reply.text).toMatch(expected)
    expect(reply.text).not.toMatch(/unavailable|a full outage\.|hold releases/)
  })

  test('the JSON assumes a full outage, and says that it does', async () => {
    expect((await played(`${ERRORS} || how much is left?`)).reply.answer).toMatchObject({
      spentSeconds: 3600,
      upperBound: true,
    })
  })

  test('a yes is plain if even a full outage fits', async () => {
    expect((await played(`${timeline('errors start', '13:20')} || can we deploy?`)).reply.text).toMatch(
      /^Yes, there's budget for it. At least 23/,
    )
  })

  test('a length needs no hedge', async () => {
    const { text } = (await played(`${ERRORS} || how long was it?`)).reply
    expect(text).toMatch(/^60 minutes, from 13:00 to 14:00/)
    expect(text).not.toMatch(/failed|at most/i)
  })

  test('it stays open through a correction of the times', async () => {
    expect((await played(`${ERRORS} || it ended at 13:55 || what did that cost us?`)).reply.text).toContain(
      'at most 127%',
    )
  })

  test('in events it stays an estimate', async () => {
    const { reply } = await played(
      `/slo set shop 99.9 30d traffic="1000000 a day" || 13:00 errors start\n13:10 paged\n14:00 recovered || what did that cost us?`,
    )
    expect(reply.text).toMatch(/^If all requests failed, it took an estimated 139%/)
  })

  test('a sum on errors says what it assumes', async () => {
    const { reply } = await played("we had 502s for 50 minutes, slo is 99.9 over 30 days. what's left?")
    expect(reply.text).toMatch(/^If all requests failed, /)
  })
})

describe('a share that only the timeline mentions', () => {
  test('gives both costs', async () => {
    expect((await played(`${MENTIONED} || what did that cost us?`)).reply.text).toMatch(
      /6.9% of the budget if 5% failed, and 139% if all did/,
    )
  })

  test('gives a verdict if both agree', async () => {
    expect((await played(`${timeline('90% of requests fail')} || can we deploy?`)).reply.text).toMatch(
      /^No, hold releases/,
    )
  })
})

describe('it is settled', () => {
  test.each([
    ['It was 5%', 180, /^Yes/],
    ['All failed', 3600, /^No, hold releases/],
  ])('by the button %s', async (label, spentSeconds, verdict) => {
    const { chat } = await played(`${MENTIONED} || what did that cost us?`, label)
    const { answer, text } = await chat.say('can we deploy?')
    expect([answer.spentSeconds, answer.upperBound]).toEqual([spentSeconds, undefined])
    expect(text).toMatch(verdict)
  })

  test('and opened again by Undo', async () => {
    const { chat, reply } = await played(`${MENTIONED} || what did that cost us?`, 'All failed')
    await chat.press(reply.tokenOf('Undo'))
    expect((await chat.say('how much is left?')).answer.upperBound).toBe(true)
  })

  test.each([
    [MENTIONED, 'Log it at 5%', 3],
    [ERRORS, 'Log as a full outage', 60],
  ])('by logging, whose button names the share', async (messages, label, minutes) => {
    expect(await (await played(messages, label)).chat.spent('shop')).toBe(minutes)
  })

  test('by "log this", which asks for it', async () => {
    const { chat, reply } = await played(`${ERRORS} || log this`)
    expect([reply.text.startsWith('What share of requests failed?'), await chat.spent('shop')]).toEqual([true, 0])
    await chat.say('30%')
    expect(await chat.spent('shop')).toBe(18)
  })

  test('by a typed command without a share', async () => {
    expect(await (await played(`${ERRORS} || /slo log`)).chat.spent('shop')).toBe(60)
  })
})

test.each(['what did that cost us?', 'can we deploy?', 'write the postmortem'])(
  'a plain outage gets no hedge: %s',
  async (question) => {
    const { reply } = await played(`${timeline('site is down')} || ${question}`)
    expect(reply.text).toMatch(/over budget by 1[67]/i)
    expect(reply.text).not.toMatch(/at most|up to|at least|depends|had an incident|how many/i)
  },
)

test.each([
  'shop threw 500s for some customers from 9:10 to 9:55',
  'the EU region was down 13:00-14:10 today',
  "some users couldn't check out between 9:10 and 9:55",
  'shop was partially down for 50 minutes this morning',
  'elevated error rates on shop from 9:10 to 9:55',
  'logins failed for android users for 50 minutes today',
  'the db was down 9:10-9:55',
])('%j counts as an upper bound without a press', async (said) => {
  const { reply } = await played(`/slo set shop 99.9 30d || ${said} || can we deploy?`)

  expect(reply.text).toMatch(/^That depends on how many requests failed/)
})
