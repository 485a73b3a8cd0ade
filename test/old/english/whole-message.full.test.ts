// A reply covers every SLO, incident and figure that a message names, and only a report leaves an outage behind.

import { describe, expect, test } from 'vitest'
import { played } from '../../support/channel.ts'

const SLOS = '/slo set checkout 99.9 30d || /slo set search 99.9 30d || /slo set pay-eu-2 99.95 30d'
const withSlos = (messages: string) => played(`${SLOS} || ^${messages}`)

describe('a question that names several SLOs', () => {
  test.each([
    ['can we deploy checkout and search?', /^No.*search is over/s],
    ['can we deploy checkout? and search?', /^No.*search is over/s],
    ['is it safe to release checkout along with search', /^No.*search is over/s],
    ['do we need to freeze checkout or search?', /^Yes, hold/],
    [
      'can we ship checkout, pay-eu-2?',
      /^There's budget to deploy checkout and pay-eu-2, but(?!.*(search|Every SLO))/s,
    ],
    ['can we deploy everything except checkout and pay-eu-2?', /^There's budget.*haven't checked any other/],
    ['can we deploy everything except checkout?', /^There's budget.*haven't checked any other/],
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
  ["checkout's uptime between 9 and 5", "can't apply “between 9 and 5”"],
  ['how available was checkout yesterday from 09:00 to 17:00?', "can't apply “from 09:00 to 17:00”"],
  ['was checkout down between 9am and 11am?', "can't apply"],
  ['how much downtime did checkout have from 9am to 11am?', "can't apply"],
  ['can we deploy checkout between 2pm and 4pm?', "can't apply"],
  ['checkout uptime ignoring the dns outage', "can't apply “ignoring the dns outage”"],
  ['checkout budget ignoring the dns outage', "can't apply “ignoring the dns outage”"],
  ['checkout status without the dns outage', "can't apply “without the dns outage”"],
  ['give checkout another hour', "can't add to a budget"],
  ["reserve 50 minutes of checkout's budget", "can't add to a budget"],
  ['can you mute checkout for 2 hours?', "can't do that"],
  ['freeze checkout deploys for 2 hours', "can't do that"],
  ['please block releases on checkout from 09:00 to 11:00', "can't do that"],
  ['watch checkout for the next 2 hours', "can't do that"],
  ['can we pause checkout for an hour?', 'If you mean an outage'],
  ['should we freeze checkout deploys for 2 hours?', 'If you mean an outage'],
  ['let checkout through for 2 hours', '/slo override'],
  ["bump checkout's allowance by an hour", "can't add to a budget"],
  ['can we deploy checkout including planned maintenance?', "haven't applied “including planned maintenance”"],
])('%j says what it leaves out, and writes no outage', async (message, reason) => {
  const { chat, reply } = await withSlos(message)

  expect(reply.text).toContain(reason)
  expect((await chat.say('^/slo deploy checkout')).text).toMatch(/^Yes.*no downtime/s)
})

test.each([
  "checkout was down between 9am and 11am, what's its uptime?",
  "what's checkout's uptime after it crashed from 9am to 11am?",
  "checkout 09:00-11:00, what's the uptime?",
  'can we deploy checkout after the trouble from 9am to 11am?',
  'pay-eu-2 was down for 30 to 40 minutes yesterday',
  'search was down 50-70 min',
  'can we deploy? checkout down for 2 hours',
  'should we freeze checkout after errors for 2 hours?',
  'can we log checkout for 2 hours?',
  'can we please log checkout for 50 minutes?',
  'let it through, checkout is down',
  'unfreeze checkout, it was down for 50 minutes this morning',
  'checkout was down for 10 minutes || U1 is still down',
  'checkout was down from 16:00 to 16:10 || U2 is still down',
  'freeze on checkout for 2 hours',
  'freeze checkout deploys, it was down for 2 hours',
])('%j holds deploys', async (report) => {
  expect((await withSlos(`${report} || ^/slo deploy`)).reply.text).toMatch(/^(No|That depends)/)
})

test('a reply says which end of a range it took', async () => {
  const { reply } = await withSlos('checkout was down for 50 to 70 minutes yesterday')

  expect(reply.text).toContain('upper end of “50 to 70 minutes”')
})

describe('/slo edit', () => {
  const LOGGED = '/slo log checkout 10:00-10:10 dns || ^/slo log checkout 11:00-11:10'

  test.each(['#1 and #2', '#1 #2', '#1, #2', '1 and 2', '1,2', '#1 & U2'])('refuses %j', async (list) => {
    const { chat, reply } = await withSlos(`${LOGGED} || ^/slo edit ${list} 50%`)

    expect(reply.text).toContain('one incident at a time')
    expect((await chat.say('^/slo incidents')).text).toContain('dns')
  })

  test('keeps a number in a note', async () => {
    expect((await withSlos(`${LOGGED} || ^/slo edit #1 same as #2`)).reply.text).toContain('→ “same as #2”')
  })
})

test.each(['search was down from 12:00 to 12:20', '/slo log search 12:00-12:20'])(
  'another thread can correct %j by its service',
  async (report) => {
    const { chat, reply } = await withSlos(`${report} || ^the search outage actually lasted 50 minutes`)

    expect(reply.text).toMatch(/^Should I change .*20 → 50 minutes/)
    expect((await chat.say('^/slo deploy search')).text).not.toMatch(/^Yes/)
  },
)

test('"write up" a period gets its report', async () => {
  const { chat, reply } = await withSlos('Write up November for our investor')

  expect(reply.answer).toEqual((await chat.say('^/slo report November')).answer)
})
