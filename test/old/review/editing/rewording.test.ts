// A line is only replaced if the words ask for that, and new words for a line that doesn't exist aren't lost.

import { expect, test } from 'vitest'
import { played } from '../../../support/channel.ts'

const REVIEW = '/slo tell when="yesterday 14:00-15:00" target=99.9 || cause: dns'

test.each([
  ['update the cause with: also a missing alert', 'cause', ['dns', 'also a missing alert']],
  ['root cause comes down to: a full disk', 'cause', ['dns', 'a full disk']],
  ['fix we agreed to: pin it', 'fix', ['pin it']],
  ['update the timeline with: 14:20 rollback started', 'timeline', ['rollback started']],
  ['replace the cause with: a full disk', 'cause', ['a full disk']],
  ['update the cause to: a full disk', 'cause', ['a full disk']],
])('%s', async (message, kind, expected) => {
  const { lines } = await played(`${REVIEW} || ${message}`)

  expect((await lines(kind)).map(({ text }) => text)).toEqual(expected)
})

test.each([
  ['Update the fix to: roll back', 'fix'],
  ['change the lesson to roll back', 'lesson'],
  ['/slo line fix text="roll back"', 'fix'],
])('offers to keep new words for a kind of line that the review lacks: %s', async (message, kind) => {
  const { lines, press, reply } = await played(`${REVIEW} || ${message}`)

  expect(reply.text).toContain('Should I keep “roll back” as')
  expect(await lines(kind)).toEqual([])
  await press('Yes')
  expect(await lines(kind)).toMatchObject([{ text: 'roll back' }])
})

test.each(['/slo line fix drop', 'update action 3 to: write docs'])('has nothing to offer for: %s', async (message) => {
  expect((await played(`${REVIEW} || ${message}`)).reply.answer.code).toBe('no-line')
})
