// A reply covers every SLO, incident and figure that a message names, and only a report leaves an outage behind.

import { describe, expect, test } from 'vitest'
import { played } from '../support/channel.ts'

const SLOS = '/slo set checkout 99.9 30d || /slo set search 99.9 30d || /slo set pay-eu-2 99.95 30d'
const withSlos = (messages: string) => played(`${SLOS} || ^${messages}`)

describe('a question that names several SLOs', () => {
  test.each([
    ['can we deploy checkout and search?', /^No.*search: Over budget/s],
    ['can we deploy checkout? and search?', /^No.*search: Over budget/s],
    ['is it safe to release checkout along with search', /^No.*search: Over budget/s],
    ['do we need to freeze checkout or search?', /^Freeze releases/],
    ['can we deploy everything except checkout and pay-eu-2?', /^No.*search: Over budget/s],
    ['can we deploy everything except checkout?', /^No.*search: Over budget/s],
    ['can checkout and search afford 10 minutes of downtime?', /only for checkout.*search/s],
  ])('is answered for each, or says which it left out: %s', async (question, answer) => {
    expect((await withSlos(`/slo log search 01:00-11:30 || ^${question}`)).reply.text).toMatch(answer)
  })

  test.each([
    'checkout was down from 10:00 to 10:05 || can we deploy checkout and search?',
    'checkout was down for 5 minutes, can we deploy checkout and search?',
  ])('gets no yes beside an outage: %s', async (messages) => {
    const { reply } = await withSlos(`/slo log search 01:00-11:30 || ^${messages}`)

    expect(reply.text).not.toMatch(/\bYes[,.:]/)
    expect(reply.text).toContain('search')
  })
})

test.each([
  ["what was checkout's uptime between 9am and 5pm?", "can't apply “between 9am and 5pm”"],
  ['was checkout down between 9am and 11am?', "can't apply"],
  ['checkout status without the dns outage', "can't apply “without the dns outage”"],
  ['give checkout another hour', "can't add to a budget"],
  ["reserve 50 minutes of checkout's budget", "can't add to a budget"],
  ['can you mute checkout for 2 hours?', "can't do that"],
  ['freeze checkout deploys for 2 hours', 'Should I freeze'],
  ['please block releases on checkout from 09:00 to 11:00', 'Should I freeze'],
  ['watch checkout for the next 2 hours', "can't do that"],
  ['let checkout through for 2 hours', '/slo override'],
  ["bump checkout's allowance by an hour", "can't add to a budget"],
  ['can we deploy checkout including planned maintenance?', "haven't applied “including planned maintenance”"],
])('%j says what it leaves out, and writes no outage', async (message, reason) => {
  const { chat, reply } = await withSlos(message)

  expect(reply.text).toContain(reason)
  expect((await chat.say('^/slo deploy checkout')).text).toMatch(/^Yes.*nothing spent/s)
})

test.each([
  "checkout was down between 9am and 11am, what's its uptime?",
  'pay-eu-2 was down for 30 to 40 minutes yesterday',
  'search was down 50-70 min',
  'can we deploy? checkout down for 2 hours',
  'checkout was down for 10 minutes || #1 is still down',
])('%j holds deploys', async (report) => {
  expect((await withSlos(`${report} || ^/slo deploy`)).reply.text).toMatch(/^(No|That depends)/)
})

test.each([
  'let it through, checkout is down',
  'unfreeze checkout, it was down for 50 minutes this morning',
  'freeze checkout deploys, it was down for 2 hours',
])('%j keeps its thread from a yes', async (report) => {
  expect((await withSlos(`${report} || /slo deploy`)).reply.text).toMatch(/^(No|That depends)/)
})

describe('/slo edit', () => {
  const LOGGED = '/slo log checkout 10:00-10:10 dns || ^/slo log checkout 11:00-11:10'

  test.each(['#1 and #2', '#1 #2', '#1, #2', '1 and 2', '1,2', '#1 & #2'])('refuses %j', async (list) => {
    const { chat, reply } = await withSlos(`${LOGGED} || ^/slo edit ${list} 50%`)

    expect(reply.text).toContain('one incident at a time')
    expect((await chat.say('^/slo incidents')).text).toContain('dns')
  })

  test('keeps a number in a note', async () => {
    expect((await withSlos(`${LOGGED} || ^/slo edit #1 same as #2`)).reply.text).toContain('Note: “same as #2”')
  })
})

test('"write up" a period gets its report', async () => {
  const { chat, reply } = await withSlos('Write up November for our investor')

  expect(reply.answer).toEqual((await chat.say('^/slo report November')).answer)
})
