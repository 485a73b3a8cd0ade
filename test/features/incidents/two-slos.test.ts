// An outage in a channel with two SLOs.

import { expect, test } from 'vitest'
import { openTeam } from '../../support/team.ts'

const THREAD = { thread: 'a' }

async function withTwo() {
  const team = await openTeam()
  for (const name of ['wallet', 'search']) await team.say(`/slo set ${name} 99.9 30d`)
  return team
}

test('"log it" logs an outage on both SLOs that it hit', async () => {
  const team = await withTwo()
  await team.say('/slo tell name=wallet when=10:00-10:20', THREAD)
  await team.say('/slo tell name=search when=10:00-10:30', THREAD)

  expect((await team.send({ say: 'log it' }, THREAD)).text).toMatch(/Logged #1 on wallet.*Logged #2 on search/s)
})

test.for([
  'confirm 1 on search',
  'edit 1 on search 10:00-10:05',
  'edit #1 on search share=10%',
  'exclude 1 on search',
])('/slo %s changes nothing if #1 is on another SLO', async (line) => {
  const team = await withTwo()
  await team.say('/slo tell name=wallet when=10:00-10:20', THREAD)

  expect((await team.say(`/slo ${line}`)).text).toContain('I have no incident #1 on search here.')
  expect((await team.say(`/slo ${line.replace('search', 'wallet')}`)).text).toMatch(/(Logged|Corrected|excluded) #1/)
})
