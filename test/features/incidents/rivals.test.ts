// An incident channel's report that may be about either of two SLOs with one name holds the deploys of both.

import { expect, test } from 'vitest'
import { openTeam, type Who } from '../../support/team.ts'

const THIRD: Who = { place: 'incidents', thread: 'outage' }
const TEAMS = ['blue', 'red']

async function withTwoApis() {
  const team = await openTeam()
  for (const place of TEAMS) await team.say('/slo set api 99.9 30d open', { place })
  const verdicts = () =>
    Promise.all(TEAMS.map(async (place) => (await team.say('/slo deploy', { place })).answer.verdict))
  return { ...team, verdicts }
}

test.each([
  'api was down today 14:00-15:00',
  '/slo tell service=api when=14:00-15:00',
  '/slo tell name=api when=14:00-15:00',
])('"%s" holds both until somebody says which', { tags: 'guessing' }, async (say) => {
  const team = await withTwoApis()
  const question = await team.send({ say }, THIRD)
  expect(await team.verdicts()).toEqual(['depends', 'depends'])

  await team.press(question, 'api (#red)')
  expect(await team.verdicts()).toEqual(['yes', 'depends'])
  await team.press(question, 'api (#blue)')
  expect(await team.verdicts()).toEqual(['yes', 'depends'])
})

test('so does a running one, until somebody says whose it is', { tags: 'guessing' }, async () => {
  const team = await withTwoApis()
  const question = await team.send({ say: 'api is completely down since 16:00' }, THIRD)
  expect(await team.verdicts()).toEqual(['depends', 'depends'])

  await team.press(question, 'api (#red)')
  expect(await team.verdicts()).toEqual(['yes', 'depends'])
})
