// Single cases in which the record could give a false yes, or show too much.

import { expect, test } from 'vitest'
import { GUEST, openTeam, type Team } from '../../support/team.ts'

async function withCheckout(more = ''): Promise<Team> {
  const team = await openTeam()
  await team.say(`/slo set checkout 99.9 30d ${more}`)
  return team
}

test('an outage counts on an SLO that is saved after it was told', async () => {
  const team = await openTeam()
  await team.say('/slo tell service=checkout when=10:00-12:00', { thread: 'a' })
  await team.say('/slo set checkout 99.9 30d')

  expect(await team.gate()).toMatchObject({ allowed: false, verdict: 'depends' })
})

test.each([
  ['an outage between its phases', '/slo log checkout 12:00-12:30'],
  ["a phase's larger share", '/slo edit 1 phase=2 share=80%'],
])("an override doesn't cover %s", async (_, command) => {
  const team = await withCheckout()
  await team.say('/slo log name=checkout phases="10:00-11:00; 15:00-15:30 10%"')
  await team.say('/slo override checkout 2h the fix')
  expect(await team.gate()).toMatchObject({ allowed: true, reason: 'override' })
  await team.say(command)

  expect(await team.gate()).toMatchObject({ allowed: false })
})

test("an override doesn't cover a first count of failed events", async () => {
  const team = await withCheckout('traffic="1M a day"')
  await team.say('/slo log checkout 10:00-11:00')
  await team.say('/slo override checkout 2h the fix')
  await team.say('/slo edit 1 failed=900000')

  expect(await team.gate()).toMatchObject({ allowed: false, badEvents: 900_000 })
})

test("a guest can't bring a forgotten SLO back with a lower target", async () => {
  const team = await withCheckout()
  await team.say('/slo forget checkout')

  expect((await team.say('/slo set checkout 90', GUEST)).text).toContain("needs a member's Yes")
})

test("another channel can't take its report back once the SLO is no longer open", async () => {
  const team = await withCheckout('shared=open')
  const told = await team.say('/slo tell name=checkout when=10:00-12:00', { place: 'other', thread: 'a' })
  await team.say('/slo set checkout shared=yes')
  await team.press(told, 'Undo')

  expect(await team.gate()).toMatchObject({ allowed: false })
})

test("other channels only get the figures of a closed channel's unconfirmed incident", async () => {
  const team = await withCheckout('shared=open')
  await team.say('/slo share off')
  await team.say('/slo tell name=checkout when=10:00-10:20', { thread: 'a' })
  await team.say('/slo edit 1 note=ransomware', { thread: 'a' })

  expect(JSON.stringify((await team.say('/slo checkout')).reply)).toContain('ransomware')
  expect(JSON.stringify((await team.say('/slo checkout', { place: 'other' })).reply)).not.toContain('ransomware')
  for (const line of ['/slo review', '/slo postmortem', '/slo edit share=100%', '/slo similar'])
    expect(JSON.stringify((await team.say(line, { place: 'other' })).reply)).not.toContain('ransomware')
})

test('planned work can be counted after all, once it has happened', async () => {
  const team = await withCheckout()
  await team.say('/slo log checkout 10:00-10:20 planned=yes')
  await team.say('/slo log name=checkout when="tomorrow 10:00-10:20" planned=yes')
  await team.say('/slo include 1')

  expect((await team.say('/slo include 2')).text).toContain('in the future')
  expect(await team.gate()).toMatchObject({ spentSeconds: 1200 })
})

test("a private thread can't exclude what its channel counts", async () => {
  const team = await withCheckout()
  await team.say('/slo log checkout 10:00-12:00')
  const got = await team.say('/slo exclude 1 the CDN', { place: 'secret', channel: 'team', isPrivateThread: true })

  expect(got.text).toContain('outside this private thread')
})

test("Undo doesn't give an SLO a name that another has taken", async () => {
  const team = await withCheckout()
  const renamed = await team.say('/slo rename checkout shop')
  await team.say('/slo set name=checkout target=99 new=yes')

  expect((await team.press(renamed, 'Undo')).text).toContain('it has changed since')
})

test('an excluded outage counts again with a new phase, but not with an end', async () => {
  const team = await withCheckout()
  await team.say('/slo log checkout since 15:00 10%')
  await team.say('/slo exclude 1 the CDN')
  const ended = await team.say('/slo end checkout')
  expect(await team.gate()).toMatchObject({ spentSeconds: 0 })
  await team.press(ended, 'Undo')
  await team.say('/slo edit 1 phases="15:00-16:00 10%; since 16:00"')

  expect(await team.gate()).toMatchObject({ allowed: false })
})

test("a guest's report in a private channel counts for the gate once a member states its figures", async () => {
  const team = await openTeam({}, { channels: { describe: async (_, id) => ({ id, name: id, isPrivate: true }) } })
  await team.say('/slo set checkout 99.9 30d')
  await team.say('/slo tell when=10:00-11:00', { ...GUEST, thread: 'a' })
  expect(await team.gate()).toMatchObject({ allowed: true })
  await team.say('/slo edit length=2h', { thread: 'a' })

  expect(await team.gate()).toMatchObject({ allowed: false })
})
