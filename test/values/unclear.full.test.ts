// Values that used to be dropped or misread: each is now used, or asked about.

import { describe, expect, test } from 'vitest'
import { sloCall } from '../../src/core/call.ts'
import { mention } from '../../src/lib/format/mentions.ts'
import { valuesIn } from '../../src/values/values.ts'
import { openChat, played } from '../support/channel.ts'

const SET = '/slo set api 99.9 30d'
const LOGGED = `${SET} || /slo log api 14:00-14:30 db failover`

// It's Friday 20 November 2026 at 17:00 in Berlin.
describe('a typed line', () => {
  test.each([
    ['10:00-10:30 Tokyo', '20T01:00', ''],
    ['10:00-10:30 Tokyo 30% db failover', '20T01:00', 'db failover'],
    ['10:00-10:30 in KST bad deploy', '20T01:00', 'bad deploy'],
    ['10:00-10:30 30% KST', '20T01:00', ''],
    ['10:00-10:30 yesterday (Tokyo time)', '19T01:00', ''],
    ['KST 10:00-10:30', '20T01:00', ''],
    ['10:00-10:30 yday', '19T09:00', ''],
    ['10:00-10:30 on Monday deploy went wrong', '16T09:00', 'deploy went wrong'],
    ['10:00-10:30: Tokyo datacenter lost power', '20T09:00', 'Tokyo datacenter lost power'],
    ['10:00-10:30 west region failed', '20T09:00', 'west region failed'],
    ['10:00-10:30 canary', '20T09:00', 'canary'],
    // These are the same instant either way.
    ['10:00-10:30 Paris datacenter lost power', '20T09:00', 'Paris datacenter lost power'],
    ['10:00-10:30 Friday deploy went wrong', '20T09:00', 'Friday deploy went wrong'],
    ['10:30 until 11h db', '20T09:30', 'db'],
    ['at 13h for 30m', '20T12:00', ''],
    ['10:00-10:30 lag was at 2h', '20T09:00', 'lag was at 2h'],
    ['10:00-10:30 ports 1000-2000 closed', '20T09:00', 'ports 1000-2000 closed'],
  ])('logs %s without a question', async (values, from, note) => {
    const { reply } = await played(`${SET} || /slo log api ${values}`)
    expect(reply.answer).toMatchObject({ from: `2026-11-${from}:00Z`, seconds: 1800, note })
  })

  test.each([
    ['10:00-10:30 Tokyo datacenter lost power', 'Tokyo time', '20T01:00', 'datacenter lost power'],
    ['10:00-10:30 Tokyo datacenter lost power', 'Part of the note', '20T09:00', 'Tokyo datacenter lost power'],
    ['10:00-10:30 Monday deploy went wrong', 'Mon 16 Nov', '16T09:00', 'deploy went wrong'],
    ["10:00-10:30 Monday's deploy went wrong", 'Part of the note', '20T09:00', "Monday's deploy went wrong"],
    ['10:00-10:30 yesteday', 'Yesterday', '19T09:00', ''],
    ['2:10-2:40 db', '2:10am-2:40', '20T01:10', 'db'],
    ['2:10-2:40 db', '2:10pm-2:40', '20T13:10', 'db'],
    ['3/11 10:00-10:30 db', '3 Nov 2026 10:00-10:30', '03T09:00', 'db'],
    ['Mon 17 Nov 10:00-10:30', '16 Nov 2026 10:00-10:30', '16T09:00', ''],
    ['10:00 IST for 30m', '10:00 Asia/Kolkata for 30m', '20T04:30', ''],
    ['13.00-13.30 db', '13:00-13:30', '20T12:00', 'db'],
    ['yesterday 1430-1500', '14:30-15:00', '19T13:30', ''],
    ['13h-13:30', '13:00-13:30', '20T12:00', ''],
    ['from 13h30 to 14h', '13:30 to 14:00', '20T12:30', ''],
    ['since 1630', '16:30', '20T15:30', ''],
  ])('asks about %s, and takes %s', async (values, label, from, note) => {
    const { chat, press } = await played(`${SET} || /slo log api ${values}`)
    expect(await chat.spent('api')).toBe(0)
    expect((await press(label)).answer).toMatchObject({ from: `2026-11-${from}:00Z`, seconds: 1800, note })
  })

  test.each([
    ['since 13h', 'since 13:00', 240],
    ['since 2h', 'since 2 hours ago', 120],
    ['13h-15h', '13:00-15:00', 120],
  ])('asks whether the hours of %s are a time of day, and takes %s', async (values, label, minutes) => {
    const { chat, press } = await played(`${SET} || /slo log api ${values}`)
    expect(await chat.spent('api')).toBe(0)
    await press(label)
    expect(await chat.spent('api')).toBe(minutes)
  })

  test.each([
    ['/slo edit 1 until 15h', 60],
    ['/slo edit 1 until 16h 50%', 60],
    ['/slo edit 1 2h', 120],
    ['/slo edit 1 when="until 15h"', 60],
    ['/slo log api 2h - 50%', 90],
    ['/slo log api 10m x 3 50%', 45],
    ['/slo edit 1 since 13h', 30],
    ['/slo log name=api when="since 13h"', 30],
    ['/slo log api until 15h', 30],
  ])('after a half-hour outage, %s leaves %d minutes spent', async (line, minutes) => {
    const chat = openChat()
    await chat.agree(`${LOGGED} || ${line}`)
    expect(await chat.spent('api')).toBe(minutes)
  })

  test.each(['yesterday since 13h', 'since 13h until 14h'])(
    'offers no answer that drops a part of %s',
    async (when) => {
      const { reply } = await played(`${SET} || /slo log api ${when}`)
      expect(reply.text).toContain('Do you mean “since 13:00”, or “since 13 hours ago”?')
      expect(reply.labels.join()).not.toContain('since')
    },
  )

  test.each([
    ['10m x2 db failover', 'x2'],
    ['20m 10-20%', '10'],
    ['20m 10 to 20% of users', '10'],
  ])('asks before it logs %s without its %s', async (values, unused) => {
    const { chat, reply } = await played(`${SET} || /slo log api ${values}`)
    expect(reply.text).toContain(`I can't tell how “${unused}” fits in.`)
    expect(await chat.spent('api')).toBe(0)
  })

  test('shows the note that it kept', async () => {
    expect((await played(`${SET} || /slo log api 20m ystrdy`)).reply.text).toContain('“ystrdy”')
  })

  test('asks whether 3/11 is a day, but takes 1/3 for a share', async () => {
    expect((await played(`${SET} || /slo log api 3/11 20m`, 'Tue 3 Nov')).reply.text).toContain('20 minutes, 3 Nov.')
    expect((await played(`${SET} || /slo log api 1/3 20m`)).reply.answer).toMatchObject({ share: 1 / 3 })
  })
})

test.each(['2:10-2:40', '10:00-10:30 Tokyo datacenter', 'all times IST: 10:00-10:30'])(
  'a call with when=%s logs nothing',
  async (when) => {
    const { chat } = await played(SET)
    expect((await chat.send({ call: sloCall('log', { when }) })).answer).toMatchObject({ type: 'refusal' })
  },
)

test.each([
  'down 10:00 Tokyo time to 01:30 UTC, slo 99.9 over 28 days, how much is left?',
  'down 10:00 KST to 01:30 UTC, slo 99.9 over 28 days, how much is left?',
  '/budget 99.9 28d 10:00 Tokyo to 01:30 UTC',
])('%s counts 30 minutes', { tags: 'guessing' }, async (said) => {
  expect((await played(said)).reply.answer).toMatchObject({ spentSeconds: 1800 })
})

test.each([
  ['started 10:00 IST resolved 05:00 UTC', 'Asia/Kolkata', '30 minutes'],
  ['started 2026-10-25 02:30 resolved 2026-10-25 03:30', '02:30 +01:00', '1 hour'],
])('the calculator asks about %s, and keeps the other times', async (times, reading, length) => {
  const { reply, press } = await played(`/calc incidents ${times}`)
  const label = reply.labels.find((each) => each.includes(reading)) ?? reading
  expect((await press(label)).text).toContain(`${length} to recover`)
})

describe('a correction', () => {
  const CHANGES = [
    ['+10m', 40],
    ['10m more', 40],
    ['10 minutes longer', 40],
    ['-10m', 20],
    ['10 minutes less', 20],
    ['10m', 10],
  ] as const

  test.each(CHANGES)('by %s makes 30 minutes %d, typed or as a call, and keeps the note', async (length, minutes) => {
    const expected = { seconds: 60 * minutes, note: 'db failover' }
    expect((await played(`${LOGGED} || /slo edit last ${length}`)).reply.answer).toMatchObject(expected)
    const { chat } = await played(LOGGED)
    expect((await chat.send({ call: sloCall('edit', { length }) })).answer).toMatchObject(expected)
  })

  test.each([
    [sloCall('edit', { when: '14:40' }), 'ended 14:40'],
    [sloCall('edit', { end: '19:10 IST' }), '19:10 Asia/Kolkata'],
    [sloCall('edit', { end: 'Thu 20 Nov 14:40' }), '20 Nov 2026 14:40'],
  ])('by the call %j asks, and takes %s', async (call, label) => {
    const { chat } = await played(LOGGED)
    const asked = await chat.send({ call })
    expect((await chat.press(asked.tokenOf(label))).answer, asked.labels.join()).toMatchObject({ seconds: 2400 })
  })

  test('ends a running outage at the 2:40 after its start', async () => {
    const { reply } = await played(`${SET} || /slo log api since 14:00 || /slo end 2:40`)
    expect(reply.answer).toMatchObject({ seconds: 2400 })
  })

  test('reads 2:40 near the incident', async () => {
    const { reply } = await played(`${LOGGED} || /slo edit last ended 2:40`)
    expect(reply.answer).toMatchObject({ seconds: 2400 })
  })

  test.each(['+10', '+10%', '10% more', '14:40'])('by %s asks, and changes nothing', async (words) => {
    const { chat, reply } = await played(`${LOGGED} || /slo edit last ${words}`)
    expect([reply.answer.type, await chat.spent('api')]).toEqual(['refusal', 30])
  })

  test.each([
    ['14:40', 'ended 14:40', 40],
    ['13:40', 'started 13:40', 50],
  ])('to %s can be that it %s', async (time, label, minutes) => {
    const { reply } = await played(`${LOGGED} || /slo edit last ${time}`, label)
    expect(reply.answer).toMatchObject({ seconds: 60 * minutes, note: 'db failover' })
  })
})

test.each([
  ['/budget 99.9 30d 3.200 failed of 1.000.000', '3,200 of 1,000,000'],
  ['/budget 99.995 30d 3.200 failed of 1000000', '3,200 of 1,000,000 failed, 50 allowed'],
  ['/budget 99.9 30d 32 failed of 95.500', '32 of 95,500'],
  ['/budget 99.9 30d 5.000 failed of 950.500', '5,000 of 950,500'],
  [
    '3.200 of 1.000.000 requests failed, slo 99.995, how much budget is left?',
    '3,200 of 1,000,000 failed, 50 allowed',
  ],
])('a point parts thousands in %s', { tags: 'guessing' }, async (said, counted) => {
  expect((await played(said)).reply.text).toContain(counted)
})

test.each([
  '/slo set web 99.9 28d business hours only',
  '/slo set web 99.9 weekdays only, 28d',
  '/slo set web 99.9 28d excluding weekends',
  '/slo set web 99.9 28d Mon-Fri 9-17 CET',
  '/slo set web 99.9 28d (8x5)',
  '/slo set web during office hours 99.9 28d',
  'remember: web is 99.9 over 28 days, business hours only || yes',
  'remember: web is 99.9 over 28 days excluding weekends || yes',
  'remember: web is 99.9 over 28 days, Mon-Fri 9-17 || yes',
  'remember: web during business hours is 99.9 over 28 days || yes',
])('%s saves nothing until somebody says which hours count', { tags: 'guessing' }, async (said) => {
  const { reply, press } = await played(said)
  expect(reply.text).toContain('Should web only count Mon-Fri')
  const saved = { name: 'web', windowSeconds: 28 * 86_400, saved: 'new' }
  expect((await press('Save it for all hours')).answer).toMatchObject(saved)
})

describe('a mention', () => {
  const sam = mention('U1')

  test('stays in a policy until that person deletes their data', async () => {
    const chat = openChat()
    await chat.say('/slo set checkout 99.9 30d')
    expect((await chat.say(`/slo policy Ask ${sam} before any deploy`)).text).toMatch(/Ask @\w+ before/)
    const asked = await chat.say('/nines privacy delete')
    await chat.press(asked.tokenOf(asked.labels[0] ?? ''))
    expect((await chat.say('/slo policy')).text).toContain('Ask somebody before')
  })

  test("stays in an incident's note", async () => {
    const { reply } = await played(`${SET} || /slo log api 20m ${sam} rolled back`)
    expect(reply.answer.note).toMatch(/^@\w+ rolled back$/)
  })
})

describe('on Tuesday 24 November, a pause', () => {
  const pause = (until: string) =>
    openChat({ now: Temporal.Instant.from('2026-11-24T10:00Z') }).say(
      `/quiz daily 09:00 UTC || /quiz pause until ${until}`,
    )

  test.each([
    ['Fri 27 Nov', '2026-11-27'],
    ['next Friday', '2026-12-04'],
    ['13.12.2026', '2026-12-13'],
    ['3 Jan', '2027-01-03'],
  ])('until %s ends on %s', async (until, day) => {
    expect((await pause(until)).answer).toMatchObject({ schedule: { pausedUntil: `${day}T00:00:00Z` } })
  })

  test.each(['24 Nov', '20 Nov', 'Thu 27 Nov', '3/12'])('until %s is asked about', async (until) => {
    expect((await pause(until)).answer).toMatchObject({ type: 'refusal' })
  })
})

describe('an hour that may be a time of day or a length', () => {
  test.each([
    ['/slo log api from 13h until 14h', 'from 13:00 until 14:00', 90],
    ['/slo log api 12h until 13h db', 'from 12:00 until 13:00', 90],
    ['/slo log api 12h30 until 13:00', 'from 12:30 until 13:00', 60],
    ['/slo log name=api when="12h until 13h"', 'from 12:00 until 13:00', 90],
    ['/slo log api 8h until 13:00', 'for 8 hours until 13:00', 510],
    ['/slo log api since 15h UTC', 'since 15:00 UTC', 90],
    ['/slo log api since 16:00h', 'since 16:00', 90],
    ['/slo log api since 1600 hrs', 'since 16:00', 90],
    ['/slo log api since 16.30h', 'since 16:30', 60],
    ['/slo log api de 12h à 13h', '12:00 à 13:00', 90],
    ['/slo edit 1 ended 15h', 'ended 15:00', 60],
    ['/slo edit 1 end 15h10', 'end 15:10', 70],
    ['/slo edit 1 start 13h', 'start 13:00', 90],
    ['/slo edit 1 from 13h', 'from 13:00', 90],
    ['/slo edit 1 until 15 hrs', 'until 15:00', 60],
    ['/slo edit 1 until 15:00h', 'until 15:00', 60],
    ['/slo log api from 12h until 13h 50%', 'from 12:00 until 13:00', 60],
  ])('%s is asked about, and %s leaves %d minutes spent', async (line, label, minutes) => {
    const { chat, press } = await played(`${LOGGED} || ${line}`)
    expect(await chat.spent('api')).toBe(30)
    await press(label)
    expect(await chat.spent('api')).toBe(minutes)
  })

  test.each([
    ['/slo log api 2h until 13:00', 150],
    ['/slo log api for 8h until 13:00', 510],
    ['/slo log api 8h', 510],
    ['/slo log api 8h, back at 13:00', 510],
    ['/slo log api since 2 hrs', 150],
    ['/slo edit 1 started 8h earlier || yes', 510],
  ])('%s is a length for sure', async (line, minutes) => {
    const { chat } = await played(`${LOGGED} || ${line}`)
    expect(await chat.spent('api')).toBe(minutes)
  })

  test('a share after the hour is not taken for its minutes', async () => {
    const { reply } = await played(`${SET} || /slo log api 20m at 9h 30%`)
    expect(reply.answer).toMatchObject({ from: '2026-11-20T08:00:00Z', seconds: 1200 })
  })

  test.each(['how long until 2h of budget is gone', "we're at 6h of downtime"])('%s has a length', (text) => {
    expect(valuesIn(text)).toMatchObject([{ kind: 'length' }])
  })
})

describe('a correction with a time of day', () => {
  test.each([
    ['length=1:30', '1h30m', 90],
    ['length=0:45', '45m', 45],
    ['length=01:30:00', '1h30m', 90],
    ['length=12:30', '12m30s', 12.5],
    ['to 14:45', 'ended 14:45', 45],
  ])('%s changes nothing, until %s is picked', async (values, label, minutes) => {
    const { chat, press, record } = await played(`${LOGGED} || /slo edit 1 ${values}`)
    const { record: untouched } = await played(LOGGED)
    expect(await record()).toEqual(await untouched())
    await press(label)
    expect(await chat.spent('api')).toBe(minutes)
  })
})

describe('a value that used to end up in the note', () => {
  test.each([
    ['10m x 3', 30],
    ['10m*3', 30],
    ['10 min x 3', 30],
    ['10m × 3, db failover', 30],
    ['10m x 3 replicas', 10],
    ['20m 30％', 6],
  ])('%s spends %d minutes', async (values, minutes) => {
    const { chat } = await played(`${SET} || /slo log api ${values}`)
    expect(await chat.spent('api')).toBe(minutes)
  })

  test.each(['10:00-10:30 hrs KST', '10:00-10:30h KST'])('%s is in that zone', async (values) => {
    const { reply } = await played(`${SET} || /slo log api ${values}`)
    expect(reply.answer).toMatchObject({ from: '2026-11-20T01:00:00Z', note: '' })
  })

  test.each(['20m 16.11.', '20m 16.11.26 db'])('asks whether %s has the day', async (values) => {
    const { chat, press } = await played(`${SET} || /slo log api ${values}`)
    expect(await chat.spent('api')).toBe(0)
    expect((await press('Mon 16 Nov')).text).toContain('16 Nov')
  })

  test.each(['20m 1.2.26', '20m upgrade to 16.11.26'])('%s keeps its version in the note', async (values) => {
    const { reply } = await played(`${SET} || /slo log api ${values}`)
    expect(reply.answer.note).toBe(values.slice(4))
  })
})
