// A time, a length or a zone that is told in a review ends up where it was meant, or Nines asks.

import { describe, expect, test } from 'vitest'
import { agreed, played } from '../../../support/channel.ts'

const SLO = '/slo set checkout 99.9 30d'
const REVIEW = `${SLO} || 14:02 errors start\n14:10 on-call paged\n14:30 rollback started\n14:49 recovered`

describe('a length that nothing joins to a range', () => {
  const FLAPPED =
    'it kept crashing yesterday between 9:00 and 10:00. it was up and down, 20 minutes of downtime in total'

  test.each([
    ['20 minutes in all', 20],
    ["It's right as it is", 60],
  ])('is a doubt in a review, which %j settles', async (label, minutes) => {
    const { record } = await played(`${SLO} || ${FLAPPED}`, label)
    expect((await record()).incidents).toMatchObject([{ seconds: 60 * minutes }])
  })

  test.each([
    [`${SLO} || down 9:00 to 10:00 (20 minutes), what's left?`, '20 minutes within the 1 hour', 20],
    [
      'flapping from 9:00 to 10:00, down for 20 minutes of it, SLO 99.9 over 30 days',
      '20 minutes within the 1 hour',
      20,
    ],
    ["we were down 14:02-14:49 (57 min), SLO 99.9, what's left?", 'Only the 57 minutes', 57],
    ["we were down 14:02-14:49 (57 min), SLO 99.9, what's left?", 'Both', 104],
    ['flapping from 9:00 to 10:00, 20 minutes down altogether. what does that cost at 99.9?', 'Only the 1 hour', 60],
  ])('is asked about: %j, then %j', async (said, label, minutes) => {
    expect((await played(said)).reply.answer).not.toHaveProperty('spentSeconds')
    expect((await played(said, label)).reply.answer).toMatchObject({ spentSeconds: 60 * minutes })
  })

  test.each([
    "we were down 14:02-14:49 and 20 minutes, SLO 99.9, what's left?",
    "we were down yesterday 20 minutes, today 14:02-14:49, SLO 99.9, what's left?",
    "we were down 14:02-14:49, 20 minutes more after lunch, SLO 99.9, what's left?",
  ])('is not that of %j', async (said) => {
    expect((await played(said)).reply.answer).toMatchObject({ spentSeconds: 67 * 60 })
  })
})

describe('a day', () => {
  test.each([
    'it ended on November 12 at 19:30',
    'No, it ended on Thursday, November 12 at 7:30 PM.',
    'it ended on Thursday at 7:30 PM',
    'it ended Thursday evening at 7:30',
  ])('before the time of an end leaves it the end: %j', async (said) => {
    const { reply } = await played(`on 11 Nov we were down 12:30 to 19:30 || ${said}`)
    expect(reply.text).toMatch(/(?:over at|End 19:30 →) 12 Nov 19:30.* 31 hours/)
  })

  test.each([
    ['on 11 Nov we were down 12:30 to 19:30 || it started on Tuesday at 23:00', '23:00 on Tue 10 Nov'],
    [
      'on 11 Nov we were down 12:30 to 19:30 || timeline: Thursday 09:00 we told the customers',
      'Timeline, 12 Nov 09:00',
    ],
    ['it broke on 11 Nov at 12:30 and we recovered on Thursday at 19:30', '31 hours'],
    ['we were down from Friday 6 Nov 22:10 until Saturday 01:40', '3 hours 30 minutes'],
    ['Postmortem written 16 Nov\nWed 09:00 errors start\nWed 09:10 paged\nWed 09:45 recovered', 'on 11 Nov'],
  ])("of the week is counted from the incident's day, not from today: %j", async (said, reply) => {
    expect((await played(said)).reply.text).toContain(reply)
  })

  test.each([
    ['Thursday', '12 Nov'],
    ['Sunday', '15 Nov'],
  ])('of the week, such as %s, is the one near the date of its timeline', async (weekday, date) => {
    const { reply } = await played(`Outage of 11 Nov\n12:30 errors start\n13:15 paged\n${weekday} 19:30 recovered`)
    expect(reply.text).toContain(`12:30 to ${date} 19:30`)
  })
})

describe('a zone', () => {
  test.each([
    'can we have that in London time please, nobody here thinks in UTC',
    'show it in London time, not Europe/Berlin',
  ])('can be that of the review with one press: %j', async (said) => {
    const { reply } = await played(`${REVIEW} || ${said}`, 'Show it in London time')
    expect(reply.text).toContain('Berlin time → London time')
  })

  test("isn't saved for a person who names two", async () => {
    const { chat } = await played('can we have that in London time please, nobody here thinks in UTC')
    expect((await chat.send({ command: '/nines zone' })).answer).toMatchObject({ zone: 'Europe/Berlin' })
  })
})

test('a story that begins with "we need to" is no action', async () => {
  const { reply } = await played(
    'hi, we need to do review of yesterday flash sale. Sale opened at 12:00. At 12:05 whole site stopped responding. By 12:25 everything was working again',
  )
  expect(reply.text).toContain('12:05')
})

test.each([
  ['what if it had ended at 14:20?', 'That would have saved 29 minutes of the budget.'],
  [
    '/slo edit share=35% || what if it had been 10 minutes shorter?',
    'That would have saved 3.5 minutes of the budget.',
  ],
  ['log it || what if it had ended at 14:20?', 'That would have saved 29 minutes of the budget.'],
  [
    'it was 50% of requests || what if it had been 10 minutes shorter?',
    'That would have saved 5 minutes of the budget.',
  ],
])('a what-if says what it saves: %j', async (said, saving) => {
  expect((await played(`${REVIEW} || ${said}`)).reply.text).toContain(saving)
})

describe('a form whose times are emptied', () => {
  async function submitted(opening: string, emptied: readonly string[]) {
    const { chat } = await played(`${opening} || /slo tell when=16:00-16:10`)
    const { form } = await chat.send({ call: { command: 'slo', form: 'record', raw: {} } })
    const values = (form?.fields ?? []).map(({ name, value = '' }) => [name, emptied.includes(name) ? '' : value])
    return chat.send({ fill: form?.submit ?? '', values: Object.fromEntries(values) })
  }

  test('removes that outage', async () => {
    const reply = await submitted(REVIEW, ['start2', 'end2'])
    expect(reply.text).toContain('Removed: 10 minutes')
    expect(reply.answer).toMatchObject({ spentSeconds: 47 * 60 })
  })

  test('refuses to lose only one of them', async () => {
    expect((await submitted(REVIEW, ['end2'])).answer).toMatchObject({ type: 'refusal' })
  })
})

test.each([
  ['checkout went down at 10:00 and recovered 25 minutes later', '25 minutes, today 10:00'],
  ['checkout broke at 10:00, we rolled back at 10:20 and it recovered 5 minutes later', '25 minutes, today 10:00'],
  ['checkout went down at 9:10, we got paged at 9:25 and fixed it 20 minutes after that', '35 minutes, today 09:10'],
  ['checkout went down at 13:00, paged at 13:10, recovered 30 minutes after the page', '40 minutes, today 13:00'],
  ['checkout went down at 13:00, recovered 30 minutes after the rollback', 'The end (13:30) is only my guess'],
  ['checkout was down from 4:00 to 4:30 yesterday afternoon', 'yesterday 16:00'],
  ['checkout was down yesterday from 4:00 to 4:30 in the afternoon', 'yesterday 16:00'],
  ['checkout fell over on Tuesday at 10:00 for 20 minutes', '20 minutes, 17 Nov 10:00'],
  ['checkout fell over at 10:00 for 20 minutes', '20 minutes, today 10:00'],
  ['checkout was down from 9 to 9:30 Tuesday night', '17 Nov 21:00'],
  ['checkout was down Tuesday night from 1am to 2am', '18 Nov 01:00'],
  ['checkout was down from 23:40 to 00:20 today', 'yesterday 23:40'],
  ['checkout success rate dropped by 15% for 40 minutes today', '40 minutes, today, 15% of requests'],
  ['checkout success rate was down 5% for an hour today', '1 hour, today, 5% of requests'],
  ['checkout had 50% errors 10:00-10:15 and 11:00-11:20', '25.7 minutes left'],
  ['checkout was down 10:00-10:30 today, the database was down 09:55-10:25', 'Was it from 09:55 to 10:25?'],
  ['checkout was down 10:00-10:30 UTC (11:00-11:30 CET) yesterday', '30 minutes, yesterday 10:00'],
  ['checkout had a 30 minute outage yesterday that ended at 17:00', '30 minutes, yesterday 16:30'],
  ['checkout came back at 10:20 this morning after being down for 35 minutes', '35 minutes, today 09:45'],
])('an outage is counted as it was told: %j', async (said, reply) => {
  expect((await agreed(`${SLO} || ${said}`)).reply.text).toContain(reply)
})

test.each([
  ['we noticed at 10:12 || no, 10:15', 'Detection 10:12 → 10:15'],
  ['it ended at 10:50 || no sorry, 10:52', 'End 10:50 → 10:52'],
  ['10:45, not 10:40', 'End 10:40 → 10:45'],
  ['we noticed at 10:12 || actually we noticed 5 minutes earlier', 'Detection 10:12 → 10:07'],
  ['action: add fencing, Mia, by Friday || assign action 1 to Tom by Monday', '(Tom, due Mon 23 Nov)'],
])('%j changes %j', async (said, change) => {
  const { reply } = await played(`${SLO} || checkout was down from 10:00 to 10:40 yesterday || ${said}`)
  expect(reply.text).toContain(change)
})

describe('with two outages', () => {
  const TWICE = `${SLO} || /slo tell when="yesterday 10:00-10:15" || /slo tell when=16:30-16:50`

  test('a share of both reaches both', async () => {
    expect((await played(`${TWICE} || both were 50% of requests`, 'Both')).reply.answer).toMatchObject({
      spentSeconds: 1050,
    })
  })

  test('a detection counts from the start of its own', async () => {
    expect((await played(`${TWICE} || we were paged at 16:35 || how long to detect?`)).reply.answer).toMatchObject({
      seconds: 300,
    })
  })
})

test('the time from detection to recovery leaves out the time to detect', async () => {
  expect((await played(`${REVIEW} || how long from detection to recovery?`)).reply.answer).toMatchObject({
    seconds: 39 * 60,
  })
})

test('the end of a logged incident that has run for days is the latest such time', async () => {
  const { reply } = await played(`${SLO} || /slo log checkout since Monday 09:00 || /slo edit end=14:55`)
  expect(reply.text).toContain('4 days')
})

describe('an outage that is told again', () => {
  const LOGGED = `${SLO} || checkout was down yesterday from 14:02 to 14:49 || log it`

  test.each([
    'impact: checkout was down for 47 minutes',
    'so checkout was down for 47 minutes',
    'we were down for 53 minutes in total',
    'checkout went down at 13:55',
  ])("isn't counted twice: %j", async (said) => {
    const { chat } = await played(`${LOGGED} || ${said}`)
    expect((await chat.say("what's left?")).answer).toMatchObject({ spentSeconds: 47 * 60 })
  })

  test('under a label is kept as that kind of line', async () => {
    const { reply } = await played(`${LOGGED} || impact: checkout was down for 47 minutes`)
    expect(reply.text).toContain('Impact: checkout was down')
  })
})

test.each([
  ['Last week we had an outage on Monday from 10:00 to 10:30', '9 Nov 10:00'],
  ['checkout was down last week on Wednesday from 10:00 to 10:30', '11 Nov 10:00'],
  ['checkout was down from 10:00 to 10:30 (10:00 to 10:30 CET)', '30 minutes, today 10:00'],
  ['checkout went down at 10:00 UTC and came back at 11:30 UTC || it ended at 11:20 UTC', '90 → 80 minutes'],
  [
    'checkout went down at 10:00 UTC and came back at 11:30 UTC || it ended at 11:20',
    'Is 11:20 in UTC, like the review',
  ],
  ['log Monday 09:00-09:20 || log Monday 14:00-14:15 || the earlier one ran 5 minutes longer', 'Corrected #1'],
])('the words around the times count: %j', async (said, reply) => {
  expect((await agreed(`${SLO} || ${said}`)).reply.text).toContain(reply)
})

test.each(['partially down', 'down for a handful of customers'])('%j leaves the share open', async (words) => {
  const { chat, reply } = await played(`${SLO} || checkout was ${words} from 10:00 to 10:30`)
  expect(reply.text).toMatch(/as a full outage\?|what percentage/)
  expect((await chat.say("what's left?")).text).toContain('at most 30')
})

test("a dependency's outage around the team's own is asked about", async () => {
  const said = `${SLO} || Stripe was down from 10:00 to 11:00, but checkout only failed from 10:20 to 10:35`
  expect((await played(said, 'From 10:20 to 10:35')).reply.answer).toMatchObject({ spentSeconds: 15 * 60 })
})

test.each(['checkout went down at 10:00 on Tuesday', 'checkout went down at 14:02 yesterday'])(
  "%j isn't logged as still running",
  async (said) => {
    const { chat, reply } = await played(`${SLO} || ${said}`)
    expect(reply.labels).not.toEqual([])
    expect(await chat.spent('checkout')).toBe(0)
  },
)

test.each([
  ['how long was it down after the rollback?', 19],
  ['/slo edit detected=14:06 || how long from the page to the end?', 39],
])('%j is measured between the right lines', async (said, minutes) => {
  expect((await played(`${REVIEW} || ${said}`)).reply.answer).toMatchObject({ seconds: 60 * minutes })
})

test("a timeline that stays behind on another day doesn't give the detection", async () => {
  const { reply } = await played(`${REVIEW} || it was yesterday || yes || write the postmortem`)
  expect(reply.answer.markdown).toContain('19 November')
  expect(reply.answer.markdown).not.toContain('24 hours')
})

test.each([
  [
    'we have to review the auth incident of last wednesday (11 nov). From 15:11 until 17:37 the logins were failing || show the review',
    '11 Nov',
  ],
  [
    'We look at the incident from 4.11. on the proxy. At 02:50 the customers could not reach their clusters. The alarm came at 02:54. At 09:28 the traffic was normal.',
    'Wed 4 Nov, 02:50 to 09:28',
  ],
  [
    'On Nov 6 at 22:52 errors started. Alerts fired at 22:54. We recovered at 23:03 the next day.',
    '6 Nov, 22:52 to 7 Nov 23:03',
  ],
  [
    'On Friday 13 November the wikis became unreachable for readers in Europe at 19:45, when a large DDoS attack filled our links. Our monitoring paged us at 19:48. Our provider began scrubbing the traffic at 01:50, and the sites were fully available again at 02:40 on Saturday.',
    '13 Nov, 19:45 to 14 Nov 02:40',
  ],
])('a story keeps its days: %j', async (said, reply) => {
  expect((await played(said)).reply.text).toContain(reply)
})

test.each([
  ['checked the logs, last site actually came back at 16:20 on the 13th not 18:00', '→ 13 Nov 16:20'],
  ['it actually ended at 14:00 the next day', '→ 12 Nov 14:00'],
  ['actually it began the night before, at 11pm', 'Tue 10 Nov, start 12:30 → 23:00'],
])('the correction %j has the day that was named', async (said, change) => {
  expect((await played(`on 11 Nov we were down 12:30 to 19:30 || ${said}`)).reply.text).toContain(change)
})

test('a later time with a day of its own keeps that day', async () => {
  const { reply } = await played(
    'review for the mysql thing. on Nov 6 at 22:52 UTC optics maintenance cut the link to the east DC for 43 seconds. alerts started firing 22:54. we ran degraded, stale data and no webhooks, until 23:03 the next day when we went green || 23:10 on Nov 7',
  )
  expect(reply.text).toMatch(/7 Nov 23:10/)
})
