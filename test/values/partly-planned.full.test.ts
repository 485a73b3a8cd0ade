// Of an outage that was partly planned, only the rest counts.

import { expect, test } from 'vitest'
import { played } from '../support/channel.ts'

const SAVED = '/slo set api 99.9'

test.each([
  ['09:00-10:00, of which 09:00-09:15 planned', 45],
  ['09:00-10:00 50%, of which 09:20-09:40 planned', 20],
  ['09:00-10:00, planned until 09:15', 45],
  ['09:00-12:00, 2 hours planned', 60],
  ['4 hours of which 3 were planned', 60],
  ['three hours, one of them planned', 120],
  ['1h of which 2h planned || 40 minutes', 40],
  ['3h (2h planned)', 60],
  ['09:00-09:30 planned, overran until 09:50', 20],
  ['2h, of which 2h planned', 0],
  ['20m planned, backup took 50 minutes', 0],
  ['09:00-10:00, maintenance window 09:40-10:30 || Only outside the window', 40],
])('/slo log api %s', async (line, minutes) => {
  const { chat } = await played(`${SAVED} || /slo log api ${line}`)

  expect(await chat.spent('api')).toBe(minutes)
})

test.each([
  [`${SAVED} || api was down 3 hours, half of it planned`, 90],
  [`${SAVED} || api was down 3 hours, 2 planned and 1 unplanned`, 60],
  [`${SAVED} || api was down yesterday, 2 of the 3 hours were planned`, 60],
  [`${SAVED} || api was down for 1 hour, 20 minutes of it unplanned`, 20],
  [`${SAVED} || api maintenance was planned for 30 minutes but took 50`, 20],
  [`${SAVED} || api was down 20 minutes yesterday and we had 10 minutes of planned maintenance on Monday`, 20],
  [`${SAVED} || api was down 3 hours, 2 of which were planned maintenance`, 60],
  [`${SAVED} || api was down 3 hours yesterday, 1 hour of which was unplanned`, 60],
  ['down 3 hours, 2 of which were planned maintenance, slo 99.9', 60],
  ['/budget 99.9 3h, of which 2h planned', 60],
  ['/budget 99.9 30d a 20 minute maintenance window that ran 5 minutes over', 5],
  ['maintenance was planned for 09:00-09:30 but overran until 09:50 || 99.9', 20],
])('%s', { tags: 'guessing' }, async (messages, minutes) => {
  expect((await played(messages)).reply.answer.spentSeconds).toBe(60 * minutes)
})

test('an upgrade that ran over is asked about, and then only its overrun counts', { tags: 'guessing' }, async () => {
  const said = `${SAVED} || the api upgrade was scheduled for 02:00-03:00 but we weren't back until 03:25`

  expect((await played(`${said} || yes`)).reply.text).toContain('#1 on api is unconfirmed: 25 minutes')
})

test.each(['3h, partly planned', '1h of which 2h planned'])('/slo log api %s is asked about', async (line) => {
  const { chat, reply } = await played(`${SAVED} || /slo log api ${line}`)

  expect([reply.answer.code, await chat.spent('api')]).toEqual(['bad-when', 0])
})
