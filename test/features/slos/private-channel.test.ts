// What an open SLO's private channel hasn't logged yet holds deploys wherever that SLO is seen.

import { expect, test } from 'vitest'
import { openTeam, type Who } from '../../support/team.ts'

async function withPrivateTeam(shared: string, ...lines: string[]) {
  const describe = async (_: string, id: string) => ({ id, name: id, isPrivate: id === 'team' })
  const team = await openTeam({}, { channels: { describe } })
  const at = (place: string): Who => ({
    place,
    thread: 'T',
    channelReader: { describe: (id = place) => describe('', id) } as unknown as NonNullable<Who['channelReader']>,
  })
  for (const line of [`/slo set checkout 99.9 30d shared=${shared}`, ...lines]) await team.say(line, at('team'))
  return (place: string) => team.say('/slo deploy checkout', at(place))
}

const DOWN = '/slo tell name=checkout when="since 16:50"'

test("an incident's channel counts its outage", async () => {
  const verdictIn = await withPrivateTeam('open', DOWN)

  expect((await verdictIn('inc-123')).answer.verdict).toBe('depends')
})

test("an incident's channel counts its bad news", { tags: 'guessing' }, async () => {
  const verdictIn = await withPrivateTeam('open', '/slo log checkout 14:00-14:10', 'it actually lasted until 16:00')

  expect((await verdictIn('inc-123')).answer.verdict).toBe('depends')
})

test.each(['open', 'yes'])('with shared=%s, any other channel counts it too', async (shared) => {
  const verdictIn = await withPrivateTeam(shared, DOWN)

  expect((await verdictIn('random')).answer.verdict).toBe('depends')
})
