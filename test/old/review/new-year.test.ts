// Outages, timelines, tables, reports and the quiz around New Year.

import { expect, test } from 'vitest'
import { openChat } from '../../support/channel.ts'

const on = (day: string) => ({ now: Temporal.Instant.from(`${day}T12:00Z`), zone: async () => 'UTC' })
const DECEMBER = on('2026-12-30')
const JANUARY = on('2027-01-04')

test.each([
  ['api was down on 9 Nov last year from 11:00 to 11:25', 'Sun 9 Nov 2025, 11:00 to 11:25'],
  ['last year on 9 Nov api was down from 11:00 to 11:25', 'Sun 9 Nov 2025, 11:00 to 11:25'],
  ['last year was fine and then api went down on 28 Dec from 10:00 to 10:30', 'Mon 28 Dec, 10:00'],
  ['Last year we moved to AWS and on 28 Dec api was down from 10:00 to 10:30', 'Mon 28 Dec, 10:00'],
  ['api was down on 9 Nov two years ago from 11:00 to 11:25', 'Sat 9 Nov 2024'],
  ['api was down on 9 Nov from 11:00 to 11:25, like last year', 'Mon 9 Nov, 11:00'],
  ['api was down from 31 Dec 2024 23:45 to 1 Jan 00:25', '31 Dec 2024, 23:45 to 1 Jan 00:25 (40 minutes)'],
  ['api was down from 31 Dec 23:45 to 1 Jan 2025 00:25', '31 Dec 2024, 23:45 to 1 Jan 00:25 (40 minutes)'],
  ['/slo set api 99.9 || /slo log api 9 Nov last year 11:00-11:25', '25 minutes, 9 Nov 2025'],
  ['/slo set api 99.9 || /slo log api 31 Dec 2024 23:45 to 1 Jan 00:25', '40 minutes, 31 Dec 2024'],
  ['/slo set api 99.9 || /slo log api 31 Dec 23:45 to 1 Jan 2025 00:25', '40 minutes, 31 Dec 2024'],
  ['/budget 99.9 Q4 last year 47m', 'in Q4 2025'],
  ['/budget 99.9 H2 47m', 'in H2 2026'],
  ['99.9 H2 budget, 20 minutes down', 'in H2 2026'],
  ['our H2 database was down 20 minutes, SLO 99.9, how much budget is left', '43 allowed'],
  ["node h1 was down for 10 minutes with slo 99.9, what's left?", '43 allowed'],
  ['/slo set api 99.9 || the H2 database was down 20 minutes, how much is left?', '43 allowed'],
  ['/budget 99.9 week 53 7m', 'in week 53 of 2026'],
])('on 30 December, %j gets %j', async (said, text) =>
  expect((await openChat(DECEMBER).say(said)).text).toContain(text),
)

test.each([
  ['31 Dec 2026 23:45 api down\n1 Jan 00:02 paged\n1 Jan 00:25 recovered', '31 Dec 23:45 to 1 Jan 00:25 UTC (40 min'],
  ['31 Dec 23:45 api down\n1 Jan 00:02 paged\n1 Jan 00:25 recovered', '31 Dec 23:45 to 1 Jan 00:25 UTC (40 min'],
  [
    '31 Dec 23:45 api down\n1 Jan 00:02 paged\n1 Jan 2026 00:25 recovered',
    '31 Dec 2025 23:45 to 1 Jan 00:25 UTC (40 min',
  ],
  [
    '1 Jan 00:25 recovered\n1 Jan 00:02 paged\n31 Dec 2025 23:45 api down',
    '31 Dec 2025 23:45 to 1 Jan 00:25 UTC (40 min',
  ],
  [
    'Notes, 4 January 2026\nDec 28 09:10 api down\nDec 28 09:15 paged\nDec 28 09:35 recovered',
    'on 28 Dec 2025 (25 min',
  ],
  [
    'Timeline 2025\n31 Dec 23:45 api down\n1 Jan 00:02 paged\n1 Jan 00:25 recovered',
    '31 Dec 2025 23:45 to 1 Jan 00:25',
  ],
  ['Incident 2025\nDec 28 09:10 api down\nDec 28 09:15 paged\nDec 28 09:35 recovered', 'on 28 Dec 2026'],
  ['Timeline for 2 Jan last year\n09:10 api down\n09:15 paged\n09:35 recovered', 'on 2 Jan 2026 (25 min'],
])('on 4 January, the timeline %j is %j', async (said, text) =>
  expect((await openChat(JANUARY).say(said)).text).toContain(text),
)

test.each([
  ['Incidents 2025\nService,Start,End\napi,Dec 31 23:40,Jan 1 00:10', '30 minutes, 31 Dec 2025'],
  ['Exported 4 Jan 2027\nService,Start,End\napi,Dec 31 23:40,Jan 1 00:10', '30 minutes, 31 Dec 2026'],
  ['Service,Year,Start,End\napi,2024,Dec 31 23:40,Jan 1 00:10', '30 minutes, 31 Dec 2024'],
  ['Service,Start,End\napi,Dec 31 23:40,Jan 1 2025 00:10', '30 minutes, 31 Dec 2024'],
  ['Service,Start,End\napi,Dec 30 2024 08:00,08:10\napi,Jan 2 09:00,09:20', '20 minutes, 2 Jan 2025'],
])('on 4 January, the table %j has %j', async (table, text) => {
  const chat = openChat(JANUARY)
  await chat.say('/slo set api 99.9')

  expect((await chat.send({ say: '/slo import', files: [{ name: 'i.csv', text: table }] })).text).toContain(text)
})

test("a year's report has a row for each month, and they add up to the year", async () => {
  const chat = openChat(JANUARY)
  await chat.say('/slo set api 99.9', on('2026-02-10'))
  for (const when of [
    '2026-03-10 10:00-10:13',
    '2026-11-30 23:50 for 30m',
    '2026-12-31 23:45 for 40m',
    '2027-01-02 5m',
  ])
    await chat.say(`/slo log api ${when}`)
  const { answer } = await chat.say('^give me our year in review')
  const months = answer.months as { count: number; totalSeconds: number }[]

  expect(answer).toMatchObject({ period: '2026', count: 3, totalSeconds: 58 * 60 })
  expect(months.map(({ count }) => count)).toEqual([0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 1, 1])
  expect(months.map(({ totalSeconds }) => totalSeconds / 60)).toEqual([0, 0, 13, 0, 0, 0, 0, 0, 0, 0, 10, 35])
  expect(answer.markdown).toMatch(
    /January 2026 \| not tracked yet.*\n\| February 2026 \| 0 \| none.*\n\| March 2026 \| 1 \| 13 min/,
  )
  expect((await chat.say('/slo report 2026')).answer).toEqual(answer)
  expect((await chat.say('/slo report YTD')).answer.months).toMatchObject([{ period: '2027-01', count: 1 }])
  expect((await chat.say('/slo report Q4')).answer.months).toEqual([])
})

test.each([
  ['skip the quiz on Jan 1', { skipped: '2027-01-01' }],
  ["no quiz on New Year's Eve", { skipped: '2026-12-31' }],
  ['skip the quiz on the 6th', { skipped: '2027-01-06' }],
  ['/quiz skip 1 Jan', { skipped: '2027-01-01' }],
  ['/quiz skip 2027-01-05', { skipped: '2027-01-05' }],
  ['/quiz skip until Friday', { type: 'refusal' }],
  ['pause the quiz until January', { schedule: { pausedUntil: '2027-01-01T00:00:00Z' } }],
  ['/quiz pause through January', { schedule: { pausedUntil: '2027-02-01T00:00:00Z' } }],
])('on 30 December, %j gives %j', async (said, answer) =>
  expect((await openChat(DECEMBER).say(`/quiz daily 09:00 UTC weekdays || ^${said}`)).answer).toMatchObject(answer),
)
