// What a review mustn't take in silence: a relapse, another service's window, a rewording, an instruction, an answer.

import { describe, expect, test } from 'vitest'
import { openChat, played } from '../../support/channel.ts'

describe('a second timeline', () => {
  const FIRST = '14:02 errors start\n14:10 on-call paged\n14:30 recovered'
  const minutesOf = ({ incidents }: Record<string, unknown>): number[] =>
    (incidents as { seconds: number }[]).map(({ seconds }) => seconds / 60)

  test.each([
    ['15:00 down again\n15:20 recovered', [28, 20]],
    ['15:00 errors are back\n15:05 paged\n15:20 recovered\n15:40 down again\n15:45 recovered', [28, 20, 5]],
    [`${FIRST}\n15:00 down again\n15:20 recovered`, [28, 20]],
  ])('adds a relapse, once: %j', async (second, minutes) => {
    const { chat, record } = await played(`${FIRST} || ${second}`)
    expect(minutesOf(await record())).toEqual(minutes)
    await chat.say(second)
    expect(minutesOf(await record())).toEqual(minutes)
  })

  test('adds a relapse beside a logged incident', async () => {
    const { record } = await played(
      '/slo set api 99.9 || /slo log api 14:02-14:30 || 15:00 down again\n15:20 recovered',
    )
    expect(minutesOf(await record())).toEqual([28, 20])
  })

  test("says that it hasn't counted what may be the same outage in another zone, and offers to", async () => {
    const { reply, record, press } = await played(`${FIRST} || 13:02 errors start\n13:30 recovered`)
    expect(reply.text).toContain("These lines also have an outage from 13:02 to 13:30, which I haven't counted.")
    expect(minutesOf(await record())).toEqual([28])
    await press('Count it too')
    expect(minutesOf(await record())).toEqual([28, 28])
  })

  test("says that it hasn't counted a relapse without an end", async () => {
    const { reply, record } = await played(`${FIRST} || 15:40 down again\n15:45 Bo has a look`)
    expect(reply.text).toContain("an outage from 15:40, which I haven't counted")
    expect(minutesOf(await record())).toEqual([28])
  })

  test("doesn't guess which of several services had the relapse", async () => {
    const { reply, record } = await played(
      '/slo tell service=api when=14:00-14:30 || /slo tell service=search when=14:00-14:20 || 15:00 down again\n15:20 recovered',
    )
    expect(reply.text).toContain("from 15:00 to 15:20, which I haven't counted")
    expect(minutesOf(await record())).toEqual([30, 20])
  })

  test.each(['14:12 Bo has a look\n14:20 rollback started', '15:00 retro booked\n15:10 Ana writes the summary'])(
    'has no outage in %j',
    async (second) => {
      const { reply, record } = await played(`${FIRST} || ${second}`)
      expect(reply.text).not.toContain("haven't counted")
      expect(minutesOf(await record())).toEqual([28])
    },
  )
})

describe("a second service's own window", () => {
  const FIRST = '/slo tell service=checkout target=99.9 window=30d when=14:00-14:30'
  const SECOND = '/slo tell service=search target=99.5 when=14:00-15:20'

  test.each([
    `${FIRST} || ${SECOND} window=7d`,
    `${FIRST} || ${SECOND} || /slo tell service=search window=7d`,
    `${FIRST} || ${SECOND} || ${SECOND} window=7d`,
    `/slo set checkout 99.9 28d || /slo log checkout 14:00-14:30 || ${SECOND} window=7d`,
  ])('is used once its SLO is saved: %s', async (messages) => {
    const { chat, reply, press } = await played(messages)
    expect(reply.text).toContain('Should I save search as 99.5% over 7 days?')
    await press('Yes')
    const { text } = await chat.say('/slo review summary')
    expect(text).toContain('Over budget by 30 minutes (search, 99.5% over 7 days)')
    expect(text).toMatch(/checkout, 99.9% over (?:30|28) days/)
  })

  test("can give way to the review's", async () => {
    const { chat } = await played(`${FIRST} || ${SECOND} window=7d`, "Use the review's window")
    expect((await chat.say('/slo review summary')).text).toContain('search, 99.5% over 30 days')
  })

  test.each(['30d', '"30 days"', 'month'])('needs no question if it is the same: %s', async (window) => {
    expect((await played(`${FIRST} || ${SECOND} window=${window}`)).reply.text).toContain('136 minutes left')
  })
})

describe('a rewording', () => {
  const REVIEW = '/slo tell when=14:00-14:30 || cause: the backfill'

  test.each([
    'ah wait, change that cause to: the index rebuild',
    'no, change that cause to: the index rebuild',
    'actually change the cause to: the index rebuild',
    'update the cause to: the index rebuild',
    'replace the root cause with: the index rebuild',
    'change cause to: the index rebuild',
    'I checked with Bo. Change that cause to: the index rebuild',
  ])('adds no second cause: %j', async (message) => {
    const chat = openChat()
    await chat.agree(`${REVIEW} || ${message}`)
    expect((await chat.say('/slo review')).answer.lines).toMatchObject([{ kind: 'cause', text: 'the index rebuild' }])
  })

  test('says what it asks about if several lines fit', async () => {
    const { reply } = await played(`${REVIEW} || cause: a slow disk || change the cause to: the index rebuild`)
    expect(reply.text).toContain('Which cause do you mean?')
  })
})

describe('an instruction in a review', () => {
  const LOGGED = '/slo set api 99.9 || /slo log api 14:00-14:30 || /slo log api 15:00-15:10'

  test.each(['join 1 and 2', 'merge #1 and #2', 'join incidents 1, 2'])('%j joins the incidents', async (message) => {
    expect((await played(`${LOGGED} || ${message}`)).reply.text).toContain('I joined 2 incidents into one.')
  })

  test.each(['join 1 with the other one', 'combine 1 and 2', 'split the outage', 'swap 1 and 2', 'rewrite it'])(
    '%j gets a reply',
    async (message) => {
      expect((await played(`${LOGGED} || ${message}`)).reply.text).not.toBe('')
    },
  )

  test.each(['lol, what a day', 'thanks', 'talk later', 'take care'])('%j is none', async (message) => {
    expect((await played(`${LOGGED} || ${message}`)).reply.answer.type).toBe('quiet')
  })
})

describe('the answer to "What\'s your SLO?"', () => {
  test.each([
    ['99.9 over 7 days', '99.9% over 7 days'],
    ['99.95%, 28d', '99.95% over 28 days'],
    ['three nines per calendar month', '99.9% over a calendar month'],
    ['99.5 over 4 weeks', '99.5% over 28 days'],
    ['99.9 per quarter', '99.9% over 90 days'],
    ['99.9 per year', '99.9% over 365 days'],
    ['99.9 quarterly', '99.9% over 90 days'],
    ['99.9 weekly', '99.9% over 7 days'],
    ['99.9 monthly', '99.9% over 30 days'],
    ['99.9', '99.9% over 30 days'],
  ])('may have the window too: %s', async (answer, terms) => {
    expect((await played(`/slo set shop || ${answer}`)).reply.text).toContain(`Saved: shop is ${terms}`)
    const logged = await played(`/slo tell service=shop when=14:00-14:30 || log it || ${answer}`)
    expect(logged.reply.text).toContain(`Saved: shop is ${terms}`)
  })

  test.each(['99.9, down for 2 days', 'what is 99.9 over 7 days?', '99.9 over 7 days, down 5 minutes'])(
    'is not %j',
    async (message) => {
      const { text } = (await played(`/slo set shop || ${message}`)).reply
      expect(text).toMatch(/43 minutes allowed|allows 10 minutes|10 allowed/)
      expect(text).not.toContain('Saved')
    },
  )
})
