// A whole question stands by itself, no earlier outage is dropped in silence, and what was just shown can be referred to.

import { describe, expect, test } from 'vitest'
import { openChat, played } from '../support/channel.ts'

const DOWN = 'we were down 30 minutes, slo is 99.9 over 30 days'

describe('a whole question', () => {
  test.each([
    'how much downtime does 99.95% allow per year?',
    'what availability is 3 hours of downtime in 90 days?',
    'we were down for an hour yesterday. what is the uptime for that day?',
    'how long does a 28 day budget last at a burn rate of 6?',
  ])('gets the same answer after another sum: %s', async (question) => {
    const [alone, after] = await Promise.all([played(question), played(`${DOWN} || ${question}`)])
    expect(alone.reply.answer.type).not.toBe('refusal')
    expect(after.reply.answer).toEqual(alone.reply.answer)
  })

  test("what an SLO allows is a detour, which the thread's outage outlasts", async () => {
    const chat = openChat()
    const allowed = await chat.say(`${DOWN} || how much downtime does 99.95% allow per year? || and 99.99?`)
    expect(allowed.text).toMatch(/^99.99% allows 52 minutes/)
    expect((await chat.say('so how much is left?')).answer.spentSeconds).toBe(1800)
  })

  test("and so does the team's own SLO", async () => {
    const { reply } = await played(
      `${DOWN} || how much downtime does 99.99% allow per year? || how much do we have left?`,
    )
    expect(reply.text).toMatch(/^13 minutes left/)
  })

  test('about a deploy ends a what-if', async () => {
    const { reply } = await played(`${DOWN} || what if it had been half the users? || ok to deploy?`)
    expect(reply.answer.spentSeconds).toBe(1800)
  })

  test('a follow-up still has the outage in mind', async () => {
    expect((await played(`${DOWN} || what about 99.95 over 7 days?`)).reply.answer.spentSeconds).toBe(1800)
  })
})

describe('an earlier outage', () => {
  test.each([
    'it broke again for 12 min. what is left of 99.9% over 30 days?',
    'we were also down 12 minutes, how much of the 99.9% budget over 30 days is left?',
  ])('is added to: %s', async (message) => {
    expect((await played(`${DOWN} || ${message}`)).reply.answer.spentSeconds).toBe(42 * 60)
  })

  test('that an answer leaves out is named, and one press adds it', async () => {
    const { reply, press } = await played(
      `${DOWN} || we were down 12 minutes on Monday, what's left of 99.9 over 30 days?`,
    )
    expect(reply.answer.spentSeconds).toBe(12 * 60)
    expect(reply.text).toContain('That leaves out the 30 minutes from earlier.')
    expect((await press('Add it')).answer.spentSeconds).toBe(42 * 60)
  })

  test("that was corrected isn't named", async () => {
    const { text } = (await played(`${DOWN} || sorry, it was 12 minutes`)).reply
    expect(text).toMatch(/^31 minutes left: 12 down/)
    expect(text).not.toContain('leaves out')
  })
})

describe("no data isn't 100%", () => {
  test.each(['what was our uptime in October?', '/slo show api October', '/slo show period=October'])(
    'a period before the SLO was saved gets no figure: %s',
    async (question) => {
      const { text } = (await played(`/slo set api 99.9 || ${question}`)).reply
      expect(text).toMatch(/no record.*only saved api/)
      expect(text).not.toMatch(/100%|left|is met/)
    },
  )

  test('unless it has an incident', async () => {
    const { reply } = await played(
      '/slo set api 99.9 || /slo log api 2026-10-05 10m || ^what was our uptime in October?',
    )
    expect(reply.text).toMatch(/^Uptime was 99.9776% in October/)
  })
})

test.each([
  ['should we freeze deploys?', /^You don't need a freeze/],
  ['how long from 10:09 to 10:35', /^26 minutes/],
])('a sure question that only reads gets its answer in a review: %s', async (question, answer) => {
  const { reply } = await played(`/slo set api 99.9 || 10:05 site down\n10:09 paged\n10:35 site up || ${question}`)
  expect(reply.text).toMatch(answer)
})
