// Two turns that begin a thread's review at once don't undo each other.

import { expect, test } from 'vitest'
import { subjectWrite } from '../../../src/old/bot/thread/conversation.ts'
import { asker } from '../../support/world.ts'

const subject = { review: 'one', slo: 'checkout', incidents: [], told: [] }
const write = (changes: object, row?: string) =>
  subjectWrite(asker({ conversation: { id: 'T' } }), {}, { ...subject, ...changes })?.change(row) ?? ''

test.each([
  ['one', [1]],
  ['another', []],
])('after one review has logged #1, a slower turn that began %s leaves the thread with %j', (review, incidents) => {
  const row = write({ review }, write({ incidents: [1] }))
  expect(JSON.parse(row).subject).toMatchObject({ review, incidents })
})
