// No value is dropped or added unseen. If no word gives it its role, Nines asks or refuses.

import { describe, expect, test } from 'vitest'
import { openChat, played } from '../support/channel.ts'

const say = (messages: string) => openChat().say(messages)

describe('an SLA credit', () => {
  test('a sentence with a cap gets no figure', { tags: 'guessing' }, async () =>
    expect((await say("our sla pays 5% per 30m, max 10h, we were down 2h, what's the credit?")).text).toContain(
      'Which numbers should I use?',
    ),
  )

  test('a sentence is asked about such a bill, with the thousands first', { tags: 'guessing' }, async () => {
    const { reply, press } = await played('sla credit 10% below 99.9, down 2h, bill €2.400')
    expect(reply.text).toContain('2.400')
    expect((await press(reply.labels[0] ?? '')).answer).toMatchObject({ credit: 240 })
  })
})

describe("the quiz's schedule", () => {
  const DAILY = '/quiz daily 09:00 weekdays || ^'

  test.each(['run the quiz until 31 March', 'keep the quiz going until 31 March'])(
    '“%s” is no pause',
    { tags: 'guessing' },
    async (said) => expect((await say(`${DAILY}${said}`)).text).toContain('run or pause'),
  )

  test.each(['no quiz until 31 March', 'pause the quiz until 31 March', 'stop the quiz until 31 March'])(
    'but “%s” is one',
    { tags: 'guessing' },
    async (said) => expect((await say(`${DAILY}${said}`)).text).toContain('Paused until 31 March'),
  )
})

describe("a team's term", () => {
  test.each([
    ['P&L means profit and loss', 'P&L: profit and loss'],
    ['R&D means research and development', 'R&D: research and development'],
  ])('“%s” is saved', async (said, term) => expect((await say(`${said} || yes`)).text).toContain(`Saved. ${term}\n`))
})

describe('an earlier uptime', () => {
  test.each([
    '20 minutes down, slo 99.5 over 28 days, 99.8 last month',
    '20 minutes down, slo 99.5 over 28 days, we had 99.8% last month',
    '/budget 20 minutes down, slo 99.5 over 28 days, 99.8 last month',
    '20 minutes down, slo 99.5, last quarter we were at 99.8%',
    'slo 99.5, 20 minutes down and 99.8 last month',
  ])("in “%s” isn't the outage's share", { tags: 'guessing' }, async (said) => {
    const { reply, press } = await played(said)
    expect(reply.answer.type).toBe('refusal')
    const windowSeconds = (said.includes('28 days') ? 28 : 30) * 86_400
    expect((await press(reply.labels[0] ?? '')).answer).toMatchObject({ spentSeconds: 1200, windowSeconds })
  })

  test.each([
    ['slo 99.5, 20 minutes at 99.8% availability', 2.4],
    ['slo 99.5, availability dropped to 80% for 20 minutes last month', 240],
  ])('but “%s” has a share', { tags: 'guessing' }, async (said, spentSeconds) =>
    expect((await say(said)).answer).toMatchObject({ spentSeconds }),
  )
})

describe('after a sum on copies', () => {
  const HOW_MANY = 'how many copies at 99% for 99.99%?'
  const TWO = 'two copies at 99% each'

  test.each([
    `${HOW_MANY} || and the dns has 99.95`,
    `${HOW_MANY} || we also have a load balancer at 99.95`,
    `${TWO} || and a database at 99.95%`,
    `${TWO} || the load balancer is 99.95`,
    `${TWO} || behind a gateway with 99.95%`,
  ])('“%s” asks about a further part', { tags: 'guessing' }, async (said) => {
    const { reply, press } = await played(said)
    expect(reply.text).toContain('a further part')
    expect((await press(reply.labels[0] ?? '')).answer.availability).toBeCloseTo(0.9999 * 0.9995, 9)
  })

  test.each([
    [`${HOW_MANY} || and for 99.999?`, 'You need 3 copies'],
    [`${HOW_MANY} || the target is 99.999`, 'misses 99.999%'],
    [`${TWO} || what if each is 99.5`, '2 × 99.5%'],
    [`${TWO} || what's the error budget of 99.9`, '43 minutes'],
    [`${TWO} || and the dns has 99.5 || what if each is 99.5?`, '2 × 99.5%'],
    [`${TWO} || is that enough for 99.9?`, 'meets 99.9%'],
  ])('but “%s” is answered', { tags: 'guessing' }, async (said, answer) =>
    expect((await say(said)).text).toContain(answer),
  )
})
