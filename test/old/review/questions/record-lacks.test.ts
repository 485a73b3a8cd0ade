// An answer says what the record lacks. It never claims that nobody has told it, since it may stand in a line of another kind.

import { expect, test } from 'vitest'
import { openChat } from '../../../support/channel.ts'

const REVIEW = 'incident review: api was down today 08:10 to 08:50'

test('a fix that only stands in the timeline is quoted from there', async () => {
  const { text } = await openChat().say(`${REVIEW} || timeline: 08:45 the okapi flag is off || what fixed it?`)

  expect(text).toMatch(/^No line is marked as the fix\..*okapi flag/s)
})

test.each([
  ['what fixed it?', /^No fix is recorded\./],
  ['what was the cause?', /No cause is recorded/],
  ['when was it detected?', /^I have no record of when it was detected\./],
])('“%s” says what the review lacks', async (question, answer) => {
  expect((await openChat().say(`${REVIEW} || ${question}`)).text).toMatch(answer)
})
