// A day, a time or planned work that would go unused gets a question, and nothing is logged until it's answered.

import { expect, test } from 'vitest'
import { played } from '../support/chat.ts'

const LOG = '/slo set api 99.9 || /slo log api'

test.each([
  ['20m 15 Okt', 'Thu 15 Oct', '20 minutes, 15 Oct'],
  ['20m 3 de noviembre', 'Tue 3 Nov', '20 minutes, 3 Nov'],
  ['gestern 14:00-14:20', 'Thu 19 Nov', 'yesterday 14:00'],
  ['20m вчера', 'Thu 19 Nov', '20 minutes, yesterday'],
  ['20m lundi', 'Mon 16 Nov', '20 minutes, 16 Nov'],
  ['20m hier kaputt', 'Part of the note', 'hier kaputt'],
  ['20m planned no disk full', 'Not planned', '23 minutes left'],
  ['20m planned no impact', 'Planned', '43 minutes left'],
])('a word with two readings has a button for each: %s', async (line, label, words) => {
  const { chat, press } = await played(`${LOG} ${line}`)

  expect(await chat.spent('api')).toBe(0)
  expect((await press(label)).text).toContain(words)
})

test.each([
  ['20m ten to 3pm', 'ten to 3pm'],
  ['20m at five past 3pm', 'five past 3pm'],
  ['1.30h 30m', '1.30h'],
  ['14:00-15:00, maintenance window 14:30-15:30', '14:30-15:30'],
])('the question names what is unclear: %s', async (line, words) => {
  const { chat, reply } = await played(`${LOG} ${line}`)

  expect(reply.text).toContain(`“${words}”`)
  expect(await chat.spent('api')).toBe(0)
})

test.each([
  '20m 3 out of memory',
  '20m 15 pods crashed',
  '20m: gestern',
  '14:00-14:20, maintenance window 14:20-15:00',
])('a line that only looks like those is logged: %s', async (line) =>
  expect(await (await played(`${LOG} ${line}`)).chat.spent('api')).toBe(20),
)

test.each([
  ['1.30h 30m 2h', '1h30m 30m 2h'],
  ['1.5h 30m 2h', '1.5h, 30m 2h'],
])('a length with a fraction is not added to the next: %s', async (list, label) => {
  expect((await played(`/calc incidents ${list}`, label)).reply.text).toContain('80 minutes over 3 incidents')
})

test.each([
  '/budget 99.9 30d 14:00-15:00, maintenance 14:40-15:30',
  '/budget 99.9 30d down 14:00-15:00, planned maintenance 14:40-15:30',
  '/availability 14:00-15:00, maintenance 14:40-15:30',
  'planned maintenance was 02:00-04:00, we were down 03:40-04:40. slo 99.9, how much budget is left?',
  'yesterday we were down 03:40-04:40 during the maintenance window 02:00-04:00, slo 99.9, budget left?',
])('an outage may count with or without its time in a maintenance window: %s', async (message) => {
  for (const [label, minutes] of Object.entries({ 'Only outside the window': 40, 'The whole outage': 60 })) {
    const { answer } = (await played(message, label)).reply
    expect(answer.spentSeconds ?? answer.downSeconds).toBe(60 * minutes)
  }
})
