// An outage counts at once, whatever else the message that tells it asks for.

import { describe, expect, test } from 'vitest'
import { calls, wrote } from '../../support/model.ts'
import { openTeam } from './team.ts'

describe.each(['team', 'incidents'])('an outage that is told along with the question, in #%s', (place) => {
  test.each([
    ['was down 09:00-09:50', 'slo tell name=checkout when=09:00-09:50'],
    ['has been down since 09:55', 'slo tell name=checkout when="since 09:55"'],
    ['went down at 03:00', 'slo tell name=checkout when=03:00'],
    ['was down for 50 minutes', 'slo tell name=checkout when=50m'],
  ])('gets no bare yes from the model: %s', async (words, told) => {
    const team = await openTeam()
    team.setClock('05-03 10:00')
    team.model.says(calls(`${told}; slo deploy`), wrote('Go for it.'))
    const reply = await team.ask(`checkout ${words} today, so can we still deploy?`, { place, thread: 't2' })

    expect(reply).toMatch(/^(Hold releases|That depends)/)
    expect(team.sent()).not.toContain("Yes, there's budget")
    expect(await team.ask('/slo deploy checkout')).not.toMatch(/^Yes/)
  })
})

test.each([
  'slo note kind=cause text=DNS',
  'slo ask',
  'slo actions',
  'concept answer query=DNS',
  'slo write for=managers',
  'slo write for=customers',
])('a told outage holds other threads, if its message goes on with %s', async (next) => {
  const team = await openTeam()
  team.setClock('05-03 10:00')
  team.model.says(calls(`slo tell name=checkout when=09:00-09:50; ${next}`), wrote('Here it is.'))
  await team.send('checkout was down 09:00-09:50 today because of DNS, what do we tell managers and customers?', {
    thread: 't2',
  })

  expect(await team.ask('/slo deploy checkout')).toMatch(/^No\./)
})
