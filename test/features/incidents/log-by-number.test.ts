// /slo log and /slo end with a number where the times would be.

import { expect, test } from 'vitest'
import { GUEST, openTeam, type Team } from '../../support/team.ts'

async function withUnconfirmed(when = '14:00-14:30'): Promise<Team> {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9 30d')
  await team.say(`/slo tell name=checkout when="${when}" share=100%`, { thread: 'told' })
  return team
}

test.each([
  '/slo log #1',
  '/slo log incident 1',
  '/slo log outage #1',
  '/slo log checkout #1',
  '/slo incident log #1',
])('%s logs that outage, and adds no second', async (line) => {
  const { say } = await withUnconfirmed()

  expect((await say(line)).text).toContain('Logged #1 on checkout: 30 minutes')
  expect((await say('/slo incidents')).answer.count).toBe(1)
  expect((await say(line)).text).toContain('logged already')
})

test('a share after the number is used', async () => {
  const { say } = await withUnconfirmed()
  await say('/slo log #1 30%')

  expect((await say('/slo checkout')).answer.spentSeconds).toBe(9 * 60)
})

test('the lines that it suggests for a vague outage are about that one, though a later one is on record', async () => {
  const { say } = await withUnconfirmed()
  await say('/slo tell name=checkout when=yesterday', { thread: 'vague' })
  await say('/slo log checkout 16:00-16:05')
  const forTimes = String((await say('/slo log #2')).answer.example)
  expect((await say(forTimes)).text).toContain('#2 on checkout')
  const forShare = String((await say('/slo log #2')).answer.example)

  expect([forTimes, forShare]).toEqual(['/slo edit #2 14:02-14:49', '/slo log #2 share=30%'])
  expect((await say(forShare)).text).toMatch(/Logged #2 on checkout: 47 minutes.*30%/)
})

test("a number that isn't on that SLO logs nothing", async () => {
  const { say } = await withUnconfirmed()
  await say('/slo set search 99 30d')

  for (const line of ['/slo log #7', '/slo log search #1']) expect((await say(line)).answer.code).toBe('no-incident')
  expect((await say('/slo incidents')).answer.count).toBe(0)
})

test("a guest can't log a member's outage at a smaller share", async () => {
  const { say } = await withUnconfirmed()

  expect((await say('/slo log #1 30%', GUEST)).answer.type).toBe('refusal')
  expect((await say('/slo incidents')).answer.count).toBe(0)
})

test("a ticket's number beside times stays a note", async () => {
  const { say } = await withUnconfirmed()

  expect((await say('/slo log #4512 failover 10:00-10:05')).text).toMatch(/Logged #2 on checkout: 5 minutes.*#4512/)
})

test('/slo end with a number asks in plain words', async () => {
  const { say, press } = await withUnconfirmed('since 14:00')
  const asked = await say('/slo end 1')

  expect(asked.text).toContain('Should I end #1 now?')
  await press(asked, 'Yes')
  expect((await say('/slo review part=card incident=1')).text).toContain('ended')
})

test.each([
  ['20', '20 minutes'],
  ['1', '1 minute'],
])("a bare %s is asked about as a length, and isn't kept as a note too", async (number, length) => {
  const { say, press } = await withUnconfirmed()
  const asked = await say(`/slo log checkout ${number}`)

  expect(asked.text).toContain(`Is that ${length}?`)
  expect((await press(asked, length)).text).not.toContain('Note')
})

test.each(['/slo exclude U2 the CDN', '/slo exclude U1, U2 the CDN'])('%s excludes nothing', async (line) => {
  const { say } = await withUnconfirmed()

  expect((await say(line)).text).toContain("I can't tell which incident")
})
