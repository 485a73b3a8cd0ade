// A length that isn't an outage's gets a question or a refusal, and never a budget.

import { expect, test } from 'vitest'
import { openChat } from '../support/channel.ts'

const SAVED = '/slo set api 99.9 || ^'

test.each([
  'We blew the budget by 20 min',
  `${SAVED}We blew the budget by 20 min`,
  'what does 99.9% allow? || We blew the budget by 20 min',
  "99.9, we're 20 minutes over budget",
  '99.9, we went 20 min over the error budget, what now?',
  'SLO 99.9, 40 seconds of writes were lost, what is left?',
  'SLO 99.9, we dropped 30 seconds worth of orders, what is left?',
  'SLO 99.9, we missed it by 20 minutes',
  'SLO 99.9, we lost about 40 seconds of writes, what is left?',
])('“%s” is asked about', async (messages) => {
  expect((await openChat().say(messages)).text).toContain('How long was it down in all?')
})

test.each([
  '99.9, we lost 20 minutes of uptime, what is left?',
  '99.9, we were hit by 20 minutes of downtime',
  'with a 99.9 SLO, is 20 minutes over budget?',
  '99.9, down 20 minutes over the weekend, budget left?',
])('but “%s” is an outage', async (message) =>
  expect((await openChat().say(message)).answer).toMatchObject({ spentSeconds: 1200 }),
)

test("short outages can't be left out", async () => {
  const said =
    'SLA 99.9%, outages under 5 minutes do not count. We were down 3 minutes and 40 minutes. Did we meet it?'
  expect((await openChat().say(said)).text).toContain("I can't leave out short outages")
})

test.each(["Outages shorter than 5 minutes don't count for api", 'for api, ignore outages under 2 minutes'])(
  'nor on a saved SLO, where “%s” is no list and no outage',
  async (said) => {
    const chat = openChat()
    expect((await chat.say(`${SAVED}${said}`)).text).toContain("I can't leave out short outages")
    expect((await chat.say('^/slo deploy')).text).not.toContain('confirmed')
  },
)

test.each([
  `${SAVED}api was down 10:00-10:20 || lesson: ignore blips under 2 minutes`,
  `${SAVED}list outages shorter than 5 minutes`,
  `${SAVED}api had an outage of under 50 minutes without any alert`,
  'SLO 99.9, we were down for under 50 minutes without any alert',
])('but “%s” is no such rule', async (messages) => {
  expect((await openChat().say(messages)).text).not.toContain("I can't leave out")
})

test.each([
  'No quiz on Good Friday',
  'no quiz good friday',
  'pause the quiz from Good Friday to Easter Monday',
  'no quiz on the Friday after Thanksgiving',
  'skip the quiz on bank holidays',
  'pause the quiz for Diwali',
])('“%s” asks for dates', async (message) => {
  const { text, labels } = await openChat().say(`/quiz daily 09:00 weekdays || ^${message}`)
  expect(text).toContain('I have no calendar of holidays')
  expect(labels).not.toContain('Yes')
})

test.each(['no quiz Monday', 'skip the quiz this Monday', 'skip the quiz on Monday for the offsite'])(
  'but “%s” names a day',
  async (message) =>
    expect((await openChat().say(`/quiz daily 09:00 weekdays || ^${message}`)).text).toMatch(/Mon,? 23 Nov/),
)

const REVIEWED = `${SAVED}api was down today 14:02-14:30, all users || skip || skip || skip || skip || `

test.each([
  'we lost about 40 seconds of writes because the replica was behind',
  '40 seconds of writes were lost because the replica was behind',
  'the replica was behind so we lost the last 2 minutes of orders',
])("“%s” isn't taken for the outage's cause", async (message) => {
  const { text, labels } = await openChat().say(`${REVIEWED}${message}`)
  expect(text).toContain('unsorted note')
  expect(labels).toEqual(expect.arrayContaining(['Cause']))
})

test.each([
  '/budget 99.9 30d 20m in 2 hours',
  '/budget 99.9 30d 20m down in 2 hours',
  '/budget 99.9 30d 20m, in a 2 hour window',
  '/budget 99.9 30d 5m for 3 days',
  '/budget 99.9 30d 5m each 2h',
  '/budget 99.9 30d 10m, 20m, in total 30m',
  '/calc downtime 3h in 20 hours 30d',
  '/calc sla-credit downtime="3h in 210 hours"',
  '/calc sla-credit November 3h in 210h',
])("“%s” doesn't add a length to the one that it's said of", async (line) => {
  expect((await openChat().say(line)).text).toContain('has two durations')
})

test.each(['20m 10m', 'down for 20m down for 10m', '20m and for 10m', '20m at 100% for 10m', '20m in total, 10m'])(
  'but “%s” are two outages',
  async (outages) =>
    expect((await openChat().say(`/budget 99.9 30d ${outages}`)).answer).toMatchObject({ spentSeconds: 1800 }),
)

test.each([
  '/calc sla-credit 3h down in 210 hours 99.9:10 99:25',
  'sla credit 3h down in 210 hours 99.9:10 99:25',
  'SLA credit for 3h down in 210 hours, 10% below 99.9, 25% below 99',
  'SLA credit for 3h down in 210 hours || 10% below 99.9, 25% below 99',
])('“%s” asks whether those hours are all that counts', async (messages) => {
  const chat = openChat()
  const { text, tokenOf } = await chat.say(messages)
  const pressed = async (label: string) => (await chat.press(tokenOf(label))).answer

  expect(text).toContain('Does the SLA only count 210 hours')
  expect(await pressed('Only 210 hours')).toMatchObject({ windowSeconds: 756_000, downSeconds: 10_800 })
  expect(await pressed('All 30 days')).toMatchObject({ windowSeconds: 2_592_000, downSeconds: 10_800 })
})

test.each(['lol, what a day'])('but “%s” is talk', async (message) =>
  expect((await openChat().say(`${REVIEWED}${message}`)).text).toBe(''),
)
