// Of an outage that was partly planned, only the rest counts.

import { expect, test } from 'vitest'
import { played } from '../../support/channel.ts'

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
  ['09:00-12:00 || 2 hours of that were planned || yes', 60],
  ['09:00-12:00 || 09:00-11:30 was planned maintenance || yes', 30],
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
  [`${SAVED} || the api upgrade was scheduled for 02:00-03:00 but we weren't back until 03:25`, 25],
  [`${SAVED} || api was down 20 minutes yesterday and we had 10 minutes of planned maintenance on Monday`, 20],
  [`${SAVED} || api was down 3 hours, 2 of which were planned maintenance`, 60],
  [`${SAVED} || api was down 3 hours yesterday, 1 hour of which was unplanned`, 60],
  ['down 3 hours, 2 of which were planned maintenance, slo 99.9', 60],
  ['/budget 99.9 3h, of which 2h planned', 60],
  ['/budget 99.9 30d a 20 minute maintenance window that ran 5 minutes over', 5],
  ['maintenance was planned for 09:00-09:30 but overran until 09:50 || 99.9', 20],
])('%s', async (messages, minutes) => {
  expect((await played(messages)).reply.answer.spentSeconds).toBe(60 * minutes)
})

test.each([
  '/slo log api 3h, partly planned',
  'api was down 3 hours, most of which was planned',
  'api had 3 outages of 10 minutes, 2 of which were planned',
  'api had 3 outages totalling 60 minutes, 2 of them planned',
  'api was down 3 hours, most of it planned',
  '/slo log api 1h of which 2h planned',
  'api maintenance started at 10:00, was supposed to end at 10:30, and ended at 10:55',
])('no button drops a time of "%s"', async (message) => {
  expect((await played(`${SAVED} || ${message}`)).reply.labels).toEqual(['Fill it in'])
})

test.each([
  ['1h', 17],
  ['3h', 137],
])('a planned phase without a clock time may lie inside the other, so %s is offered', async (label, over) => {
  const { reply } = await played(`${SAVED} || /slo tell phases="3h; 2h planned"`, label)

  expect(reply.text).toContain(`Over budget by ${over} minutes`)
})
