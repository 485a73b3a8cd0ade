// Lists, reports, the audit log and scheduled posts, through the bot.

import { expect, test } from 'vitest'
import { GUEST, openTeam, type Team } from '../../support/team.ts'

const LEADS = { place: 'leads' }
const DAY = 24 * 60

async function teamWith(...lines: string[]): Promise<Team> {
  const team = await openTeam()
  for (const line of lines) expect((await team.say(line)).answer.type, line).not.toBe('refusal')
  return team
}

test('a list charges an overlap once, whatever its filter', async () => {
  const team = await teamWith(
    '/slo set checkout 99.9 30d',
    '/slo log 10:00-11:00 30% database',
    '/slo log 10:30-11:30 80% network',
  )
  const { answer } = await team.say('/slo incidents about=network')
  expect(answer).toMatchObject({ count: 1, filter: { among: 2 }, incidents: [{ id: 2, spentSeconds: 2340 }] })
})

test('an unconfirmed outage is listed and marked, and a report counts it', async () => {
  const team = await teamWith('/slo set checkout 99.9 30d', '/slo tell name=checkout when=10:00-11:00')
  const listed = await team.say('/slo incidents')
  expect(listed.answer.count).toBe(0)
  expect(listed.text).toMatch(/1 unconfirmed incident .*1 hour down[\s\S]*#1: .*unconfirmed/)
  expect((await team.say('/slo report')).text).toContain('Missed: checkout')
})

test("a list's text and a report count unconfirmed outages in their totals, and their JSON doesn't", async () => {
  const team = await teamWith('/slo set checkout 99.9 30d', '/slo log 10:00-10:30')
  await team.say('/slo tell name=checkout when=12:00-12:10', { thread: 'other' })
  for (const ask of ['/slo incidents', '/slo report']) {
    const { text, answer } = await team.say(ask)
    expect(text, ask).toMatch(/2 incidents \(1 unconfirmed\).*40 minutes down[\s\S]*ime to repair.* 20 minutes/)
    expect(answer, ask).toMatchObject({ count: 1, totalSeconds: 1800, meanSeconds: 1800 })
  }
})

test("a length without a time of day isn't added to an outage that it may repeat", async () => {
  const team = await teamWith('/slo set checkout 99.9 30d', '/slo log 10:00-10:30')
  await team.say('/slo tell name=checkout when=35m', { thread: 'other' })
  expect((await team.say('/slo incidents')).text).toContain('at least 30 minutes down')
})

test("a quarter with a missed month isn't met, and one before the SLO has no result", async () => {
  const team = await teamWith('/slo set checkout 99.9 calendar month', '/slo log 10:00-11:00')
  const quarter = await team.say('/slo report this quarter')
  expect(quarter.text).toContain('Missed in May: checkout')
  expect(quarter.answer.slos[0].met).toBe(false)
  expect((await team.say('/slo report last quarter')).answer.slos[0].met).toBeNull()
})

test("a report's file gives each SLO's uptime, and the minutes used and allowed", async () => {
  const team = await teamWith('/slo set checkout 99.9 calendar month', '/slo log 10:00-10:20')
  const { markdown } = (await team.say('/slo report')).answer
  expect(markdown).toMatch(/\| checkout \| Met so far \| 99\.\d+% \| 99\.9% \| 20 min \| 44\.64 min \|/)
})

test("a report admits an exclusion, and a closed channel's reason stays there", async () => {
  const team = await teamWith('/slo set checkout 99.9 30d shared', '/slo share off', '/slo log 10:00-11:00')
  await team.press(await team.say('/slo exclude 1 a drill'), 'Yes')
  const [own, other] = [await team.say('/slo report'), await team.say('/slo report', LEADS)]
  expect(own.answer.markdown).toContain('a drill')
  expect(own.text).toMatch(/^.*Without @?Mia's exclusion of #1, checkout would have missed/)
  expect(other.text).toContain('Without the exclusion of #1, checkout would have missed')
  expect(other.answer.markdown).toContain('Somebody excluded')
  expect(other.answer.markdown).not.toContain('a drill')
  expect((await team.say('/slo audit')).text).toContain('a drill')
  expect((await team.say('/slo audit checkout', LEADS)).answer.code).toBe('not-here')
  expect((await team.say('/slo audit', LEADS)).answer.entries).toEqual([])
})

test('a report lists a late change that gave budget back', async () => {
  const team = await teamWith('/slo set checkout 99.9 30d', '/slo log 10:00-11:00')
  await team.wait(120)
  await team.say('/slo edit 1 end=10:10')
  const { text, answer } = await team.say('/slo report')
  expect(text).toContain('checkout would have missed')
  expect(answer.markdown).toContain('That gave budget back')
})

test("the audit log has no line's words, and no waiting change", async () => {
  const team = await teamWith('/slo set checkout 99.9 30d', '/slo log 10:00-11:00', '/slo note cause: a leaked key')
  await team.say('/slo remove 1', GUEST)
  const { text, answer } = await team.say('/slo audit')
  expect(answer.entries.map(({ act }: { act: string }) => act)).toEqual(['log', 'set'])
  expect(text).not.toContain('leaked')
})

test('the weekly and the monthly post go out when they are due', async () => {
  const team = await teamWith(
    '/slo set checkout 99.9 30d',
    '/slo log 10:00-10:20',
    '/slo weekly fri 09:00',
    '/slo monthly on',
  )
  await team.wait(16 * 60)
  expect(team.posts.find(({ answer }) => answer.type !== 'review')?.text).toMatch(
    /checkout: 23 minutes left.*#1 \(20 minutes/,
  )
  await team.wait(25 * DAY)
  expect(team.posts.at(-1)?.answer).toMatchObject({ type: 'slo-report', period: '2027-05', count: 1 })
})

test('a report only says met in its JSON if its text has no doubt, and asks what would settle that', async () => {
  const team = await teamWith('/slo set checkout 99.9 30d', '/slo log 10:00-10:10')
  const resultOf = async () => (await team.say('/slo report')).answer.slos[0].met
  expect(await resultOf()).toBe(true)

  await team.say('/slo tell when=2027-05-03', { thread: 'unsized' })
  expect(await resultOf()).toBe(null)
  expect((await team.say('/slo report')).text).toMatch(/Still to settle:.*#2 on checkout.*How long did it last/s)

  await team.say('/slo tell when=12:00-13:00', { thread: 'long' })
  expect(await resultOf()).toBe(false)
})

test('a list has the dated postmortems, with or without an SLO, and can log an unconfirmed outage', async () => {
  const team = await openTeam()
  const text =
    '# Postmortem: the queue stalled\n\nDate: 2026-03-04\n\n## Root cause\n\nA full disk.\n\n## Lessons\n\nWatch it.'
  await team.send({
    say: 'import this',
    files: [{ name: '2026-03-04.md', text }],
  })
  expect((await team.say('/slo incidents period=2026')).text).toContain('the queue stalled')
  expect((await team.send({ call: { command: 'slo', form: 'since-last', raw: {} } })).answer.days).toBe(428)

  await team.say('/slo set checkout 99.9 30d')
  await team.say('/slo tell when=12:00-12:10', { thread: 'told' })
  const listed = await team.say('/slo incidents period=all')

  expect(listed.text).toContain('the queue stalled')
  expect((await team.press(listed, 'Log it')).answer).toMatchObject({ logged: 'new', seconds: 600 })
})

test('logging a part of an unconfirmed outage in another thread asks whether it is the same', async () => {
  const team = await teamWith('/slo set checkout 99.9 30d', '/slo tell name=checkout when=10:40-11:30')
  await team.press(await team.say('/slo log checkout 10:42-11:18', { thread: 'other' }), 'Yes')
  expect((await team.say('/slo incidents')).text).toMatch(/^1 incident logged/)
})

test('/nines search finds an incident by its cause, but only where that can be read', async () => {
  const team = await teamWith('/slo set checkout 99.9 30d shared', '/slo share off', '/slo log 10:00-10:20')
  await team.say('/slo note cause: the quokka disk filled up')
  const { text, answer } = await team.say('/nines search disk filled up')
  expect(text).toContain('quokka')
  expect(answer).toMatchObject({ type: 'documents', incidents: [{ id: 1 }] })
  expect((await team.say('/nines search disk filled up', LEADS)).text).not.toContain('quokka')
})
