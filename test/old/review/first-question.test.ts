// In a channel, Nines' first question back says that its answer needs a mention.

import { expect, test } from 'vitest'
import { openChat } from '../../support/channel.ts'

const REPORT = "ok starting the review for yesterday's checkout incident"
const TIMES = 'errors started 14:05, recovered by 14:41'

test('it says so once in each thread', async () => {
  const chat = openChat()

  expect((await chat.say(REPORT)).text).toMatch(/When did it start and end\? Mention me in your answer\.$/)
  expect((await chat.say(TIMES)).text).toMatch(/What share of requests failed\?$/)
  expect((await chat.say(`^${REPORT.replace('checkout', 'search')}`)).text).toContain('Mention me in your answer.')
})

test('it never says so in a direct chat', async () => {
  expect((await openChat({ direct: true }).say(REPORT)).text).toMatch(/When did it start and end\?$/)
})

test('a reply without a question leaves it for the first that has one', async () => {
  const chat = openChat()
  const told = await chat.send({ call: { command: 'slo', form: 'facts', raw: { day: 'yesterday', ask: 'no' } } })

  expect(told.text).not.toContain('Mention me')
  expect((await chat.say(TIMES)).text).toMatch(/What share of requests failed\? Mention me in your answer\.$/)
})
