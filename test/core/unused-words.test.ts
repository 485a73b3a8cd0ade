// A typed change uses its dates, times and option words, or asks.

import { describe, expect, test } from 'vitest'
import { openChat, played } from '../support/channel.ts'

const SAVED = '/slo set api 99.9 30d'
const LOGGED = `${SAVED} || /slo log api 14:00-15:20`

describe('a word that no call uses', () => {
  test.each([
    ['/slo exclude 1 from 14:10 the CDN', '“14:10”'],
    ['/slo override api 2h from 18:00 the fix', '“18:00”'],
    ['/slo log api every Sunday 02:00-04:00 planned', '“every Sunday”'],
    ['/slo log api weekly 20m', '“weekly”'],
  ])('is asked about, and nothing changes: %s', async (said, word) => {
    const { chat, reply } = await played(`${LOGGED} || ^${said}`)

    expect(reply.text).toContain(`I can't tell how ${word}`)
    expect(reply.labels).toContain('Yes')
    expect(await chat.spent('api')).toBe(80)
    expect((await chat.send({ command: '/slo api' })).answer.target).toBe(0.999)
  })

  test('is left out after a yes', async () => {
    const { chat } = await played(`${SAVED} || /slo log api weekly 20m || yes`)

    expect(await chat.spent('api')).toBe(20)
  })

  test("isn't used by a start that was only assumed", { tags: 'guessing' }, async () => {
    const { reply } = await played(`${SAVED} || ^api is down because of a bad deploy since 16:30`)

    expect([reply.text, ...reply.labels].join()).toContain('16:30')
  })

  test.each([
    ['/slo end api 16:30 planned', 'That only takes the time'],
    ['/slo end api 16:30 30%', 'That only takes the time'],
    ['/slo override api until 18:00 hotfix', 'How long do you need?'],
  ])("is refused by an option that can't hold it: %s", async (said, expected) => {
    const { chat, reply } = await played(`${SAVED} || /slo log api since 16:00 || ${said}`)

    expect(reply.text).toContain(expected)
    expect(await chat.spent('api')).toBe(60)
  })
})

test.each([
  '/slo log api 20m: the nightly maintenance job hung until Monday',
  '/slo log api 20m today, not planned',
  '/slo log api 09:00-10:00, of which 09:00-09:20 planned',
  '/slo exclude 1 the CDN was down from 14:00, as scheduled',
  'start a review || action: Mia checks the pool every Monday',
  '/slo log api 09:00-09:10 || mark #1 and #2 as maintenance',
  'post our SLOs every Monday at 9',
])('words in a note, a reason, a line or an option are used: %s', async (said) => {
  expect((await played(`${LOGGED} || ^${said}`)).reply.text).not.toContain("can't tell how")
})

describe('words that used to be dropped', () => {
  test.each([
    ['change the api SLO to 99.5 starting 1 March || yes', '1 Mar'],
    ['set api to 99.5 from next month || yes', '1 Dec'],
    ['api is 99.5 as of tomorrow || yes', '21 Nov'],
    ['/slo set api 99.5 from 1 December', '1 Dec'],
    ['/slo set api 99.5 from=December', '1 Dec'],
  ])('a later target leaves the gate closed: %s', { tags: 'guessing' }, async (said, day) => {
    const { chat, reply } = await played(`${LOGGED} || ^${said}`)

    expect(reply.text).toContain(`Its target changes to 99.5% on ${day}`)
    expect((await chat.say('^can we deploy?')).text).toMatch(/^No/)
  })

  test('running planned work spends nothing', async () => {
    const { chat, reply } = await played(`${SAVED} || /slo log api since 16:00 planned`)

    expect(reply.text).toContain('planned')
    expect(await chat.spent('api')).toBe(0)
  })

  test("a maintenance window isn't a share", { tags: 'guessing' }, async () => {
    const { reply } = await played(`${SAVED} || api was down yesterday 02:00-04:00, outside the maintenance window`)

    expect(reply.text).toContain('120 spent')
  })

  test("a cap on planned work isn't an outage", async () => {
    const { reply } = await played(
      '6 hours of maintenance, but only 4 hours a month are excluded. Did we meet 99.9%?',
    )

    expect(reply.answer.type).toBe('refusal')
  })

  test('an import reads a column of any name that says SCHEDULED', async () => {
    const chat = openChat()
    await chat.say(SAVED)
    const text =
      'Class,Start,End\nSCHEDULED,2026-11-12 02:00,2026-11-12 06:00\nUNSCHEDULED,2026-11-14 10:00,2026-11-14 10:10'

    const preview = await chat.send({ say: 'import this', files: [{ name: 'outages.csv', text }] })
    await chat.press(preview.tokenOf('Import'))

    expect(await chat.spent('api')).toBe(10)
  })

  test("the audit log of a month has that month's changes", async () => {
    const chat = openChat()
    await chat.say(SAVED, { now: Temporal.Instant.from('2026-09-01T10:00:00Z') })
    await chat.say('/slo set api 99.5', { now: Temporal.Instant.from('2026-10-10T10:00:00Z') })
    await chat.say('/slo log api 2026-10-03 10:00-10:30')

    const { answer, text } = await chat.say('/slo audit October')

    expect(answer.entries).toHaveLength(1)
    expect(text).toContain('99.5%')
  })

  test("the incidents' file doesn't pass for the audit log", { tags: 'guessing' }, async () => {
    const { reply } = await played(`${LOGGED} || ^export the audit log as csv`)

    expect(reply.answer.type).toBe('audit')
  })
})

test('words for planned work that an outage leaves out get one doubt', { tags: 'guessing' }, async () => {
  const { reply } = await played(`${SAVED} || ^api is down for planned maintenance since 14:00`)

  expect([reply.text, ...reply.labels].join().match(/planned|maintenance/g)).toEqual(['planned'])
})

describe('the words after /slo edit', () => {
  test.each([
    ['it ended at 15:00', 60],
    ['it was only 20 minutes', 20],
    ['actually 14:00-14:30', 30],
    ['it was planned', 0],
  ])('ask before “%s” becomes a note', async (words, minutes) => {
    const { chat, reply } = await played(`${LOGGED} || /slo edit 1 ${words}`)
    expect(await chat.spent('api')).toBe(80)
    await chat.send({ press: reply.tokenOf('A correction'), on: 'public' })

    expect(await chat.spent('api')).toBe(minutes)
  })

  test.each(['db failover at 14:05', 'it was the cache', 'it was'])('are a note for “%s”', async (words) => {
    expect((await played(`${LOGGED} || /slo edit 1 ${words}`)).reply.text).toContain(`Note: “${words}”`)
  })
})
