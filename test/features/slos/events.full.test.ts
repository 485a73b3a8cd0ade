// SLOs that count events: `traffic` and `failed`, from the command to the exports.

import { describe, expect, test } from 'vitest'
import { openChat, played } from '../../support/channel.ts'

const SET = '/slo set name=hooks target=99.9 window=30d traffic="2M a day"'
const LOGGED = `${SET} || /slo log when=10:07-12:19 failed=171400`
const slo = (form: string, raw: Record<string, string>) => ({ call: { command: 'slo', form, raw } })

test.each([
  '/slo hooks',
  '/slo',
  '/slo deploy',
  '/slo review card',
  '/slo review summary',
  '/slo postmortem',
  'what did that cost us?',
  'did we breach the SLO?',
  'when do we get the budget back?',
])('the budget is in events: %s', { tags: 'guessing' }, async (asked) => {
  const { text, answer } = (await played(`${LOGGED} || ${asked}`)).reply
  const said = String(answer.markdown ?? text)

  expect(said).toMatch(
    asked === '/slo report' ? /Events used.*Missed.*171,400 \| 60,000/s : /over budget by 111,400 events/i,
  )
  expect(said).not.toMatch(/minutes left|budget by [\d.]+ minutes|estimate|full outage/)
})

test('JSON has the fields of a budget in events', async () => {
  expect((await played(`${LOGGED} || /slo hooks`)).reply.answer).toMatchObject({
    basis: 'events',
    budgetEvents: 60_000,
    badEvents: 171_400,
    remainingEvents: -111_400,
    totalEvents: 60_000_000,
    incidents: [{ failed: 171_400, spentSeconds: 7404.48 }],
  })
})

test.each(['/slo review card', '/slo postmortem'])(
  'an incident without a count is an estimate: %s',
  async (asked) => {
    const { text, answer } = (await played(`${SET} || /slo log 14:00-15:00 30% || ${asked}`)).reply

    expect(answer.markdown ?? text).toMatch(/estimated.*35,000|35,000.*estimated/s)
  },
)

test.each([
  ['add up although they overlap', 'log 10:00-11:00 failed=100 || /slo log 10:30-11:30 failed=50', 150],
  ['add up in a join', 'log 10:00-11:00 failed=100 || /slo log 10:30-11:30 failed=50 || /slo join 1, 2', 150],
  ["are split at a window's edge", 'log 2026-10-21 15:30-17:30 UTC failed=1000', 750],
  ['may be none at all', 'log 10:00-11:00 failed=0', 0],
  ['stay if the times change', 'log 10:00-11:00 failed=1.2k || /slo edit 1 end=12:00', 1200],
  ['can be taken away', 'log 10:00-10:18 failed=5 || /slo edit 1 failed=none', 25_000],
  ['spend nothing if they were planned', 'log 10:00-11:00 failed=100 planned=yes', 0],
  ['go along when an outage is logged', 'tell when=10:00-11:00 failed=700 || log it', 700],
])('counts %s', async (_, commands, badEvents) => {
  expect((await played(`${SET} || /slo ${commands} || ^/slo hooks`)).reply.answer).toMatchObject({ badEvents })
})

test.each([
  'log 10:00-11:00 failed=30%',
  'log 10:00-11:00 failed=-3',
  'log 10:00-11:00 failed=1.5',
  'log 10:00-11:00 failed=99999999999',
  'log when="3 x 10m" failed=100',
  'set hooks 99.9 traffic=2M',
  'set hooks 99.9 traffic="0 a day"',
])('/slo %s is refused, and changes nothing', async (command) => {
  const { chat, reply } = await played(`${SET} || /slo ${command}`)

  expect(reply.answer.type).toBe('refusal')
  expect((await chat.say('^/slo hooks')).answer).toMatchObject({ budgetEvents: 60_000, badEvents: 0 })
})

test("an incident with a count isn't joined to one without", async () => {
  const { reply } = await played(`${LOGGED} || /slo log 13:00-13:10 || /slo join 1, 2`)

  expect(reply.text).toContain('Only some of those have a count')
})

test.each([
  ['500 rpm', '30d', 21_600],
  ['100 rps', '7d', 60_480],
  ['10 million requests a month', 'calendar quarter', (10_000 * (92 + 1 / 24)) / 30],
])('a traffic of %s over %s', async (traffic, window, events) => {
  const { reply } = await played(`/slo set name=api target=99.9 window="${window}" traffic="${traffic}" || /slo api`)

  expect(reply.answer.budgetEvents).toBeCloseTo(events)
})

test('a traffic for a month holds for any calendar month', async () => {
  const { reply } = await played(
    '/slo set name=api target=99.9 window="calendar month" traffic="10M a month" || /slo api October',
  )

  expect(reply.answer.budgetEvents).toBe(10_000)
})

describe.each([
  ['logged', LOGGED],
  ['only told', `${SET} || /slo tell when=10:07-12:19 failed=171400`],
])('a what-if on a count that is %s', (_, opening) => {
  test.each([
    [{ length: '66m' }, 85_700],
    [{ failed: '10k' }, 10_000],
    [{ times: '0' }, 0],
    [{ target: '99' }, 171_400],
  ])('%o', async (raw, badEvents) => {
    const { chat } = await played(opening)

    expect((await chat.send(slo('what-if', raw))).answer).toMatchObject({ badEvents, hypothetical: true })
  })
})

test('a burn rate goes by the count', async () => {
  const { chat } = await played(LOGGED)

  expect((await chat.send(slo('measure', { what: 'burn' }))).text).toContain('The burn rate was 935')
})

test('the exports bring the traffic and the counts to another channel', async () => {
  const { reply } = await played(`${LOGGED} || /slo log 14:00-15:00 30% || /slo export`)
  const { text: yaml, csv } = reply.answer as Record<'text' | 'csv', string>
  const other = openChat()
  for (const file of [yaml, csv]) {
    const preview = await other.send(slo('import', { text: file }))
    if (preview.labels.includes('Import')) await other.press(preview.tokenOf('Import'))
  }

  expect(csv.split('\n')[0]).toMatch(/,failed$/)
  expect(yaml).toContain('budgetingMethod: Occurrences')
  expect((await other.say('/slo hooks')).answer).toMatchObject({ budgetEvents: 60_000, badEvents: 196_400 })
})

test('a tier that is missed by one event is never rounded into a met one', async () => {
  const { chat } = await played('/slo set hooks 99.9 traffic="2000M a day" || /slo log 10:00-11:00 failed=60000001')

  expect((await chat.send(slo('measure', { what: 'credit', tiers: '10% below 99.9' }))).answer.creditRatio).toBe(0.1)
})

test('logging without a count says how to give one', async () => {
  expect((await played(`${SET} || /slo log 14:00-15:00`)).reply.text).toContain('/slo edit 1 failed=')
})

test('Undo names the traffic that is back', async () => {
  const { reply } = await played(`${SET} || /slo set hooks 99.9 traffic="3M a day"`, 'Undo')

  expect(reply.text).toContain('2,000,000 events a day')
})

describe('a budget of 1.5 events allows one', () => {
  const TINY = '/slo set name=jobs target=99.9 window=30d traffic="50 a day"'

  test.each([['/slo jobs', /of 1\b|1 allowed/]])('%s', async (asked, allowed) => {
    const { text, answer } = (await played(`${TINY} || ${asked}`)).reply
    const said = `${text}\n${answer.markdown ?? ''}`

    expect(said).toMatch(allowed)
    expect(said).not.toMatch(/\b(?:2|1\.5) (?:events|allowed)/)
  })
})
