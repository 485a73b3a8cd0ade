// What people do during or after a reading of the past still counts: a stop, a new SLO, a log.

import { expect, test } from 'vitest'
import { FEBRUARY, openNewTeam } from './past-team.ts'

test.each(['past', 'new'])("a request for %s talk that got a 429 isn't sent again after a stop", async (talk) => {
  const team = await openNewTeam()
  team.model.reads(async () => {
    await team.send('/slo watch off')
    return 429
  })
  await (talk === 'past' ? team.order() : team.say('05-01 10:00', 'checkout is down'))
  await team.tickAt('05-01 10:40')
  expect(team.model.readings).toHaveLength(1)
})

test('a quiet channel can follow its notice and stop, also once the reading is over', async () => {
  const team = await openNewTeam()
  await team.order('30d')
  await team.finish()
  expect(await team.ask('/slo watch off', { place: 'inc-1' })).toContain('Only a member here can change that')
  await team.order('90d', '05-01 11:00')
  await team.finish()
  expect(team.sent()).not.toContain(FEBRUARY)
})

test('what a quiet channel writes during its stop is never read', async () => {
  const team = await openNewTeam()
  await team.order('30d')
  await team.send('/slo watch off', { place: 'inc-1' })
  await team.finish()
  team.write('05-01 11:00', 'a quagga', { place: 'inc-1' })
  team.setClock('05-01 12:00')
  await team.send('/slo watch on', { place: 'inc-1' })
  await team.send('/slo watch #inc-1')
  await team.order('90d', '05-01 13:00')
  await team.finish()
  expect(team.sent()).toContain(FEBRUARY)
  expect(team.sent()).not.toContain('quagga')
})

test("a new SLO's record only goes back as far as was read for it", async () => {
  const team = await openNewTeam()
  await team.order()
  await team.finish()
  await team.send('/slo set search 99.9 30d open')
  await team.order('7d', '05-01 12:00')
  await team.finish()
  expect(await team.ask('/slo report search March')).toMatch(/no record|only saved/i)
})

test('Remove leaves a finding that somebody has logged, with its cause and its action', async () => {
  const team = await openNewTeam()
  await team.order()
  await team.finish()
  await team.send('/slo confirm 2')
  await team.press(await team.press(team.posts[0]?.reply, /^Remove/), 'Yes')
  const record = await team.record()
  expect(record).toMatch(/certificate expired.*add an alert/is)
  expect(record).not.toContain('renewal')
})
