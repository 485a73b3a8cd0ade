// Words that only resemble a question or a fact of a review never get its figure, or change its record.

import { expect, test } from 'vitest'
import { played } from '../../../support/channel.ts'

const SAVED = '/slo set shop 99.9 30d'
const TOLD = `${SAVED} || shop was down yesterday from 14:00 to 14:30, 40% of requests failed`
const RELAPSED = `${TOLD} || it went down again from 15:00 to 15:10`
const UNCONFIRMED = `${SAVED} || log shop 18 Nov 09:00-09:10 UTC, 50% of requests failing || same review. log shop 18 Nov 20:00-20:40 UTC, 50% of requests again`
const COST = 'what did it cost?'

const replyTo = async (...said: string[]) => (await played(said.join(' || '))).reply

test.each([
  ['imagine the second outage never happened, what would be left?', 5, UNCONFIRMED],
  ["what if the first one hadn't happened?", 20, UNCONFIRMED],
  ['budget without the second outage?', 5, UNCONFIRMED],
  ['what if the second one had been 10 minutes?', 10, UNCONFIRMED],
  ["what if the relapse hadn't happened?", 12, RELAPSED],
  ['what if the first one had never happened', 10, RELAPSED],
  ['what if the first one had been 5 minutes?', 12, RELAPSED],
])('%j leaves %d minutes spent', async (question, minutes, before) => {
  expect((await replyTo(before, question)).answer).toMatchObject({ spentSeconds: 60 * minutes, hypothetical: true })
})

test.each(["what if the third one hadn't happened?", 'suppose the failover had worked. where would the budget be?'])(
  '%j gets a question back',
  async (question) => {
    expect((await replyTo(UNCONFIRMED, question)).answer.type).toBe('review-offer')
  },
)

test.each(['what did the second one cost?', 'did the second one breach the SLO?'])(
  'the balance for %j has the first outage too',
  async (question) => {
    expect((await replyTo(UNCONFIRMED, question)).answer).toMatchObject({ spentSeconds: 25 * 60 })
  },
)

test.each([
  ['how many minutes from the records being back until it actually worked?', /^10 minutes/],
  ['how many minutes from the tunnel being back until it actually worked?', /doesn't say when “the tunnel/],
  ['how long from the vendor call to recovery?', /doesn't say when “the vendor/],
  ['when would you say it ended?', /ended at 14:30/],
])('%j goes by the event that it names', async (question, answer) => {
  const { text } = await replyTo(TOLD, 'timeline: 14:04 alarm', 'timeline: 14:20 records rebuilt', question)

  expect(text).toMatch(answer)
})

test.each(['how big is the dlq now', 'how big is the backlog now?', 'how much disk is left?'])(
  "%j doesn't get the budget",
  async (question) => {
    expect((await replyTo(TOLD, question)).text).toMatch(/can't|don't know/)
  },
)

test("a lead-in doesn't take back an order to log", async () => {
  const { text } = await replyTo(TOLD, 'by the way, we never wrote this down: log 6 min on shop November 10')

  expect(text).toContain('Should I log this on shop: 6 minutes, 10 Nov')
})

test.each([
  'alerts fired right after the 14:02 deploy',
  '13:58 deployed the new alert rules',
  'we noticed that the deploy at 13:58 was the cause',
])("%j doesn't say when it was detected", async (said) => {
  expect((await replyTo(TOLD, said, 'how long to detect?')).text).toContain("doesn't say when it was detected")
})

test("a postmortem's rounded minutes add up to the budget", async () => {
  const { text } = await replyTo(SAVED, '/slo log shop yesterday 14:00-14:55 25%', '/slo postmortem')

  expect(text).toMatch(/13\.8 of 43\.2.*29\.4 minutes left after/s)
})

test('a new share at the end of a remark counts', async () => {
  const { text } = await replyTo(
    SAVED,
    'shop is failing for 20% of requests since 14:30',
    'restarted the auth service and that made it worse, now NOBODY can get in',
  )

  expect(text).toContain('100%')
})

test.each(["no it wasn't that bad", "did we breach the slo? || no it wasn't"])('%j leaves the cause', async (said) => {
  const { lines } = await played(`${TOLD} || cause: bad config push || ${said}`)

  expect(await lines('cause')).toHaveLength(1)
})

test.each(['should we stop the freeze?', 'should we go into a freeze?', 'do we need to push the release back?'])(
  '%j gets no yes or no that reads backwards',
  async (question) => {
    expect((await replyTo(TOLD, question)).text).toMatch(/^There's budget to deploy/)
  },
)

test.each([
  ['shop broke at 14:00, 60% for the first ten minutes, then 10% until 14:30', 8],
  ['shop broke at 14:00, 60% for the first ten minutes, then 10% from 14:10 || it was over at 14:30', 8],
  [
    'yesterday shop failed 60% from 14:00, nobody noticed for the first ten minutes, dropped to 10% at 14:20, over at 14:40',
    14,
  ],
])('%j costs %d minutes', async (said, minutes) => {
  expect((await replyTo(SAVED, said, COST)).answer).toMatchObject({ spentSeconds: 60 * minutes })
})
