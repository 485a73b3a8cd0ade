// A watched team's three weeks through Bolt and discord.js, in which nobody presses a button.

import { expect, test } from 'vitest'
import { finds } from '../support/readings.ts'
import { PLATFORMS } from '../../adapters/channels.ts'
import { openWatchedTeam, postsOf, textOf } from '../../adapters/watched-team.ts'

const CAUSE = 'v412 dropped the db pool size'
const ACTION = 'add an alert on db pool saturation'

test.each(PLATFORMS)('on %s, the record is right after three weeks without a press', async (platform) => {
  await using team = await openWatchedTeam(platform)
  const { model, setClock, tickAt } = team
  const type = async (line: string): Promise<string> => textOf(await team.ask('team', line))
  await type('/nines zone UTC')
  await type('/slo set checkout 99.9 calendar month open')
  const gate = await team.openGate()
  expect(await type('/slo watch')).toContain('has asked me to watch this channel')
  await type('/slo watch inc-*')

  // A new incident channel
  setClock('05-03 14:05')
  expect(textOf(await team.create('inc-42-checkout'))).toContain('until it has been quiet for 14 days')
  setClock('05-03 14:10')
  await team.say('incident', 'zebrafish')
  model.reads(finds({ outages: ['14:03-running 40%'] }))
  await team.say('new', 'checkout 5xx since 14:03, about 40% of requests failing')
  setClock('05-03 14:11')
  expect(await gate()).toBe(409)
  expect(team.read()).not.toContain('zebrafish')
  expect(postsOf(await tickAt('05-03 14:12')).map(team.whereIs)).toEqual(['team'])
  setClock('05-03 14:33')
  await team.say('new', `back to normal as of 14:31. ${CAUSE}`)
  setClock('05-03 14:34')
  await team.say('new', `I'll ${ACTION}`)
  const lines = [
    { kind: 'cause', text: CAUSE, from: 'normal' },
    { kind: 'action', text: ACTION, owner: '@2', due: '2027-05-07', from: 'alert' },
  ]
  model.reads(finds({ outages: [{ id: 'o1', phases: '14:03-14:31 40%', from: ['5xx', 'normal'] }], lines }))
  const later = await tickAt('05-03 14:50')
  expect(textOf(later)).toContain(CAUSE)
  expect(await gate()).toBe(200)

  // A correction, days later
  setClock('05-06 10:00')
  await team.say('new', 'correction: it was 80% of requests')
  model.reads(finds({ outages: [{ id: 'o1', phases: '2027-05-03 14:03-14:31 80%' }] }))
  later.push(...(await tickAt('05-06 10:20')), ...(await tickAt('05-07 11:20')))

  // A drill
  setClock('05-10 11:00')
  await team.say('team', 'drill: pretend that checkout is down')
  model.reads('{}')
  later.push(...(await tickAt('05-10 11:20')))
  expect(await type('/slo actions')).toContain(ACTION)

  // The action is finished in another thread.
  setClock('05-12 11:00')
  const standup = await team.say('team', 'standup')
  setClock('05-12 11:01')
  await team.say('team', 'the pool alert is merged', standup)
  model.reads(finds({ lines: [{ kind: 'action', was: ACTION, state: 'done', outage: 'o1', from: 'merged' }] }))
  later.push(...(await tickAt('05-12 11:20')))
  expect(postsOf(later).map(({ text }) => text)).toEqual([expect.stringContaining(`is due today: ${ACTION}`)])

  // An outage while the bot is away
  const lost = await team.write('team', Date.parse('2027-05-18T10:05Z'), 'checkout is down since 10:00')
  await team.write('team', Date.parse('2027-05-18T10:42Z'), 'up again at 10:40', lost)
  setClock('05-18 11:00')
  team.restart()
  model.reads(finds({ outages: ['10:00-10:40 100%'] }))
  expect(await gate()).toBe(409)
  expect(postsOf(await tickAt('05-18 11:01')).map(team.whereIs)).toEqual([lost])

  setClock('05-21 11:00')
  expect(await type('/slo report')).toMatch(/has missed its target.*2 unconfirmed.*2 incidents/s)
  expect(JSON.stringify(team.payloads())).toContain('62.4 of 44.6 minutes')
  expect(await type('/slo incidents')).toContain(CAUSE)
  expect(await type('/slo actions')).toContain('No actions are open')
  expect(team.logged).toEqual([])
})
