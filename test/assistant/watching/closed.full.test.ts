// A channel or an SLO that's closed gives nothing away, and loses nothing that was told before.

import { expect, test } from 'vitest'
import { finds } from '../../support/readings.ts'
import { ENGINES } from '../../support/stores.ts'
import { openWatchingTeam } from './team.ts'

const DOWN = 'checkout was down 13:00-14:30, the pool ran dry'
const FOUND = finds({
  outages: [{ slo: 'checkout', phases: '2027-05-03 13:00-14:30 100%', from: DOWN }],
  lines: [{ kind: 'cause', text: 'the pool ran dry', from: DOWN }],
})
const ORDERS = ['/slo set checkout 99.9 30d', '/slo watch #incidents']
type Team = Awaited<ReturnType<typeof openWatchingTeam>>

async function turnPrivate(team: Team): Promise<void> {
  team.facts.team = { isPrivate: true }
  await team.tickAt('05-03 14:36')
}

test.each<[string, (team: Team) => Promise<unknown>]>([
  ['its channel closes', (team) => team.send('/slo share off')],
  ['it becomes private', (team) => team.send('/slo set checkout shared=no')],
  ['its channel turns private', turnPrivate],
])("an incident channel's unread talk goes on holding an SLO for a day if %s", async (_, close) => {
  const team = await openWatchingTeam({ orders: ORDERS })
  await team.send('/slo set search 99.9 30d', { place: 'random' })
  await team.say('05-03 14:31', DOWN, { place: 'incidents' })
  await close(team)
  await team.tickAt('05-03 15:00')
  expect((await team.gate()).verdict).toBe('depends')
  expect(await team.ask('/slo deploy', { place: 'random' })).toMatch(/^Yes/)

  await team.tickAt('05-04 14:40')
  expect((await team.gate()).verdict).toBe('yes')
})

test.each(ENGINES)('on $name, closing an SLO only holds it over talk that is unread', async ({ fresh }) => {
  const team = await openWatchingTeam({ orders: ORDERS, store: await fresh() })
  await team.say('05-03 14:31', 'lunch?', { place: 'incidents' })
  await team.tickAt('05-03 15:00')
  await team.press(await team.send('/slo set checkout shared=no'), 'Undo')
  expect((await team.gate()).verdict).toBe('yes')

  await team.say('05-03 15:31', DOWN, { place: 'incidents' })
  await team.send('/slo share off')
  expect((await team.gate()).verdict).toBe('depends')
})

test('the card of a finding in a closed public channel links there, and says that it has more', async () => {
  const team = await openWatchingTeam({ orders: ORDERS })
  await team.send('/slo share off', { place: 'incidents' })
  team.model.reads(FOUND)
  await team.say('05-03 14:31', DOWN, { place: 'incidents' })
  await team.tickAt('05-03 15:00')

  const card = await team.ask('/slo review 1')
  expect(card).toContain("more in #incidents that I can't show here")
  expect(card).toContain('chat.example/incidents')
})

test('no card elsewhere links into a private channel', async () => {
  const team = await openWatchingTeam({ orders: ['/slo set checkout 99.9 30d open'] })
  await turnPrivate(team)
  await team.send('/slo watch on')
  team.model.reads(FOUND)
  await team.say('05-03 14:40', DOWN)
  await team.tickAt('05-03 15:10')

  const card = await team.ask('/slo review 1', { place: 'random' })
  expect(card).toContain('90 minutes')
  expect(card).not.toContain('chat.example')
})
