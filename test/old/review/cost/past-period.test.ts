// An outage that was told with a past period, and no day, counts in that period when the review goes on.

import { expect, test } from 'vitest'
import { openChat } from '../../../support/channel.ts'

test.each([
  ['down 25 minutes last month, slo 99.9', /19\.6 minutes/],
  ['We had two outages last month, 25 minutes and 40 minutes. Did we meet 99.9%?', /20\.4 minutes/],
])('the summary has the balance of the answer: %s', async (told, balance) => {
  const chat = openChat()
  // October has an hour more in Berlin.
  const utc = { zone: async () => 'UTC' }
  expect((await chat.say(told, utc)).text).toMatch(balance)
  expect((await chat.say('summary', utc)).text).toMatch(balance)
})
