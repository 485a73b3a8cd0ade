// Links, emoji and code in what people tell a review.

import { expect, test } from 'vitest'
import { openChat } from '../../../support/channel.ts'

const OUTAGE = 'api was down yesterday from 09:12 to 09:50'

test.each([
  ['1 is done :x:', false],
  ['1 is done 🤔', false],
])('%j closes the action: %s', async (said, isDone) =>
  expect(
    (await openChat().say(`${OUTAGE} || action: add fencing || ${said}`)).text.includes('Action 1 is done'),
  ).toBe(isDone),
)

test('a code block under a bare label is its list', async () =>
  expect((await openChat().say(`${OUTAGE} || actions:\n\`\`\`\nadd an alert\nraise the limit\n\`\`\``)).text).toMatch(
    /add an alert.*2.*raise the limit/s,
  ))
