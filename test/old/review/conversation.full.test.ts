// A review in ordinary words: where it begins and ends, what's written at once, and what stays a doubt.

import { describe, expect, test } from 'vitest'
import { FRIDAY, openChat, played } from '../../support/channel.ts'

const SAVED = '/slo set checkout 99.9 30d'
const OPENED = `${SAVED} || ok starting the review for yesterday's checkout incident`
const TOLD = `${OPENED} || errors started 14:05, recovered by 14:41 || about half of requests were failing`
const CAUSE = 'root cause was the new retry loop hammering the db'
const COST = 'what did that cost us'

test('a cost names its day, its times and its share', async () => {
  const { reply, chat } = await played(`${TOLD} || ${COST}`)

  expect(reply.text).toMatch(/42% of the budget.*Thu 19 Nov, 14:05 to 14:41 at 50%/s)
  expect(reply.answer).not.toHaveProperty('doubts')
  expect(await chat.spent('checkout')).toBe(0)
})

test('a report that ends in an offer to log it has its figures in the JSON, beside those of the ledger', async () => {
  const { reply } = await played(`${SAVED} || a bad config knocked checkout over from 09:30 until 09:41`)

  expect(reply.answer).toMatchObject({ code: 'confirm', budget: { spentSeconds: 660 }, without: { spentSeconds: 0 } })
})

test('a bare value answers the question for the missing slot', async () => {
  expect((await played(`${OPENED} || 14:05 || 14:41 || 50% || ${COST}`)).reply.answer).toMatchObject({
    spentSeconds: 1080,
  })
})

test('another value without a correction stays with the cost until it is settled', async () => {
  const { reply, chat, press } = await played(`${TOLD} || errors started at 13:55 || ${CAUSE} || ${COST}`)
  expect(reply.answer).toMatchObject({ spentSeconds: 1080, doubts: [{ slot: 'start', seconds: 1380 }] })

  await press(reply.labels.find((label) => label.includes('13:55')) ?? '')
  const { answer } = await chat.say(COST)
  expect([answer.spentSeconds, answer.doubts]).toEqual([1380, undefined])
})

test('a typed undo still works after a question', async () => {
  const { reply } = await played(
    `${TOLD} || actually it was closer to a quarter of requests || ${COST} || undo that || ${COST}`,
  )

  expect(reply.answer).toMatchObject({ spentSeconds: 1080 })
})

test('"no, that was the end" moves the time', async () => {
  const { record } = await played(`${OPENED} || 14:41 || no, that was the end || 14:05`)

  expect((await record()).incidents).toMatchObject([{ seconds: 2160 }])
})

test('a corrected day moves the timeline too', async () => {
  const { lines } = await played(`${TOLD} || timeline: 14:30 rollback || sorry, it was Wednesday, not yesterday`)

  expect(await lines('timeline')).toMatchObject([{ at: '2026-11-18T13:30:00Z' }])
})

test('a paste takes the day and the share that were told before it', async () => {
  const { record } = await played(
    `${OPENED} || about half of requests were failing || 14:02 errors start\n14:10 paged\n14:49 recovered`,
  )

  expect((await record()).incidents).toMatchObject([{ from: '2026-11-19T13:02:00Z', share: 0.5 }])
})

test('"went down at" fills the start of a review, and logs nothing', async () => {
  const { reply, chat } = await played(`${OPENED} || checkout went down at 14:02`)

  expect(reply.answer.facts).toMatchObject({ from: '2026-11-19T13:02:00Z' })
  expect(await chat.spent('checkout')).toBe(0)
})

test('a second service gets its own times', async () => {
  const { record } = await played(`/slo set search 99.5 || ${TOLD} || search was also down from 14:10 to 14:20`)

  expect((await record()).incidents).toMatchObject([
    { name: 'checkout', seconds: 2160 },
    { name: 'search', from: '2026-11-19T13:10:00Z', seconds: 600 },
  ])
})

test.each(['write the postmortem', 'log it'])('%j shows what was read, with Edit', async (said) => {
  const { reply } = await played(`${TOLD} || ${CAUSE} || ${said}`)

  expect(reply.text).toMatch(/Thu 19 Nov, 14:05 to 14:41 at 50%.*retry loop/)
  expect(reply.labels).toContain('Edit')
})

test('the postmortem calls an assumed day assumed', async () => {
  const { reply } = await played('we had an outage || errors started 14:05, recovered by 14:41 || write the postmortem')

  expect(reply.text).toMatch(/# Postmortem.*20 November 2026 \(assumed\)/s)
})

test('a secret in a line is masked', async () => {
  const { lines } = await played(`${TOLD} || cause: we used postgres://app:s3cretpw9@db/orders`)

  expect(JSON.stringify(await lines('cause'))).toContain('<masked-secret>')
})

test('a long list of lengths neither opens a review nor changes one', async () => {
  const list = `checkout was down ${Array.from({ length: 200 }, (_, at) => `${at + 2}m`).join(' ')}`
  const [alone, inReview] = [await played(list), await played(`${TOLD} || ${list}`)]

  expect(alone.reply.answer.type).toBe('refusal')
  expect(inReview.reply.answer).toMatchObject({ code: 'over-limit' })
})

test('a message that is too long is refused, and changes nothing', async () => {
  const { reply, lines } = await played(`${TOLD} || the cause was ${'a slow query and '.repeat(100)}more`)

  expect(reply.answer).toMatchObject({ code: 'over-limit' })
  expect(await lines('cause')).toEqual([])
})

describe('a sum', () => {
  const SUM = 'we were down 47 minutes, SLO 99.9 over 30 days'

  test.each([
    'we had an outage yesterday || it was down from 14:00 to 14:10',
    '14:00 site down\n14:02 paged\n14:10 recovered',
  ])('stays out of the next review: %j', async (said) => {
    expect((await (await played(`${SUM} || ${said}`)).record()).incidents).toMatchObject([{ seconds: 600 }])
  })

  test('becomes a review if somebody tells more of it', async () => {
    expect(await (await played(`${SUM} || ${CAUSE}`)).record()).toMatchObject({
      incidents: [{ seconds: 2820 }],
      lines: [{ kind: 'cause' }],
    })
  })

  test.each([SUM, 'unrelated, how much downtime does 99.99% allow per year?'])(
    'leaves a review alone: %s',
    async (sum) => {
      const told = 'we had an outage yesterday || it was down from 14:00 to 14:10 || our SLO is 99.5'

      expect((await played(`${told} || ${sum} || ${COST}`)).reply.answer).toMatchObject({
        spentSeconds: 600,
        budgetSeconds: 12_960,
      })
    },
  )
})

describe('a direct chat', () => {
  const later = { now: FRIDAY.now.add({ hours: 72 }) }
  async function withNext(said: string) {
    const chat = openChat({ direct: true })
    await chat.say(`${TOLD} || ${CAUSE}`)
    const reply = await chat.say(said, later)
    return { chat, reply, record: async () => (await chat.say('/slo review', later)).answer }
  }

  test.each(['checkout was down from 9:00 to 9:10 this morning', '09:00 site down\n09:02 paged\n09:10 recovered'])(
    'begins another review days later, which can be joined: %j',
    async (said) => {
      const { chat, reply, record } = await withNext(said)
      expect(await record()).toMatchObject({
        incidents: [{ from: '2026-11-23T08:00:00Z' }],
        missing: expect.arrayContaining(['the root cause']),
      })

      await chat.press(reply.tokenOf('Same incident'), later)
      expect(await record()).toMatchObject({
        incidents: [{ seconds: 2160 }, { seconds: 600 }],
        lines: expect.arrayContaining([expect.objectContaining({ kind: 'cause' })]),
      })
    },
  )

  test('moves on without deleting, and finds the earlier review by its day', async () => {
    const { chat, record } = await withNext('new conversation')
    expect(await record()).toMatchObject({ code: 'no-incident' })

    await chat.say("let's go back to the review of Thursday's outage", later)
    expect(await record()).toMatchObject({ incidents: [{ seconds: 2160 }], lines: [{ kind: 'cause' }] })
  })
})

describe('a doubtful opening', () => {
  const OPENING = 'my host suspended me on Wednesday because the card on file expired'
  const DOUBTFUL = `${SAVED} || ${OPENING}`
  const TIMES = 'errors started 14:05, recovered by 14:41'

  test('is asked about, and changes no figure', async () => {
    const { reply, chat } = await played(DOUBTFUL)

    expect(reply.text).toContain('Is that an incident to review?')
    expect((await chat.say('how much budget is left?')).answer).toMatchObject({ spentSeconds: 0 })
  })

  test.each(['', 'yes || '])('is kept if people go on with "%s…"', async (answer) => {
    const { record } = await played(`${DOUBTFUL} || ${answer}${TIMES}`)

    expect((await record()).incidents).toMatchObject([{ from: '2026-11-18T13:05:00Z' }])
  })

  test.each([{ forwarded: OPENING }, { readOnly: 'Only leads may write here.' }, { isRestricted: async () => true }])(
    'is not kept without a yes if it came with %o',
    async (origin) => {
      const { chat, record } = await played(SAVED)
      await chat.say(OPENING, { ...origin, person: 'U9' })
      await chat.say(TIMES)

      expect((await record()).incidents).toMatchObject([{ from: '2026-11-20T13:05:00Z' }])
    },
  )

  test('is dropped after a no', async () => {
    const { record } = await played(`${DOUBTFUL} || no || ${TIMES}`)

    expect((await record()).incidents).toMatchObject([{ from: '2026-11-20T13:05:00Z' }])
  })
})

test('a target that is told in passing counts while the review has none', async () => {
  const { reply } = await played(`${TOLD.replace(`${SAVED} || `, '')} || the brochure has 99.5% in it || ${COST}`)

  expect(reply.text).toContain('18 of 216 minutes')
})

test('times without a name answer the question about a second service', async () => {
  const { record } = await played(`/slo set search 99.5 || ${TOLD} || search was down too || 14:10 to 14:20`)

  expect((await record()).incidents).toMatchObject([{ seconds: 2160 }, { seconds: 600 }])
})

test("a service's bare name says what the review is about", async () => {
  const { reply } = await played(
    `${SAVED} || /slo set search 99.5 || we had an outage yesterday || search || 14:05 to 14:41 || 50% || ${COST}`,
  )

  expect(reply.text).toContain('18 of 216 minutes')
})

test('a holiday is a day, and no service', async () => {
  expect((await played("we had an outage on new year's day")).reply.text).toMatch(/^Thu 1 Jan/)
})

test.each([
  'for the drill, imagine checkout went down at 16:30',
  'false alarm, checkout was never down at 16:30',
  'checkout went down at 16:30 on staging',
  "a competitor's checkout was down from 10:00 to 10:30",
])('%j gives its thread no outage', async (said) => {
  expect((await played(`${SAVED} || ${said} || how much budget is left?`)).reply.answer).toMatchObject({
    spentSeconds: 0,
  })
})

test('news of a logged incident that is running begins no second one', async () => {
  const { chat, reply } = await played(`${SAVED} || /slo log checkout since 16:20 || ^checkout is still not back`)

  expect((await chat.say('/slo incidents')).text).toMatch(/^One incident logged/)
  expect(reply.text).not.toContain('since 17:00')
})

test("a promise without a subject is its writer's", async () => {
  expect((await played(`${TOLD} || going to add an alert on retries tomorrow`)).reply.text).toMatch(/^Action 1: .*\(@/)
})

test("an outage that was followed live doesn't have an assumed day", async () => {
  const { reply } = await played(`${SAVED} || checkout errors started at 16:20 || recovered at 16:50 || ${COST}`)

  expect(reply.text).toContain('Fri 20 Nov, 16:20 to 16:50')
})

test('a first report is never taken for a second service', async () => {
  const { record } = await played('payments broke yesterday 14:00 to 14:30 for 30% of users')

  expect((await record()).incidents).toMatchObject([{ seconds: 1800, share: 0.3 }])
})
