// What an outage in a maintenance window does to deploys.

import { expect, test } from 'vitest'
import { openTeam } from '../../support/team.ts'

async function failingSince(start: string) {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9 30d maintenance="Thu 16:00-18:00"')
  await team.say(`/slo tell name=checkout when="since ${start}"`)
  return team
}

test('an unconfirmed outage holds no deploy until its window ends', async () => {
  const team = await failingSince('16:45')
  expect(await team.gate()).toMatchObject({ verdict: 'yes' })
  await team.wait(61)

  expect(await team.gate()).toMatchObject({ verdict: 'depends' })
})

test('one that began before the window holds deploys', async () => {
  expect(await (await failingSince('15:55')).gate()).toMatchObject({ verdict: 'depends' })
})
