// A replica that dies at any step of reading the past leaves the same record behind.

import { expect, test } from 'vitest'
import { expectFaults } from '../../support/faults.ts'
import { direct } from '../../support/stores.ts'
import { sampleOf } from '../../support/sweeps.ts'
import { expectBothOnce, openNewTeam } from './past-team.ts'
import { textOf } from './team.ts'

/** Resolves to how many calls the first replica has made to its store and its platform. */
async function readWithKillAfter(most: number): Promise<number> {
  const team = await openNewTeam()
  team.chatter()
  await team.order()
  let steps = 0
  const doomed = await team.openReplica((work) =>
    steps++ < most ? work() : (Promise.reject(new Error('killed')) as never),
  )
  const now = Temporal.Instant.fromEpochMilliseconds(team.state.now)
  for (let parts = 0; parts < 2; parts++) await doomed.watcher.tickPast(now).catch(() => {})
  await direct(team.config, 'delete from leases')
  await team.finish()

  await expectBothOnce(team)
  expect(team.posts.filter((post) => textOf(post).startsWith('I found 2 outages in 62 messages'))).toHaveLength(1)
  return steps
}

test('a kill after any step gives the same record', { timeout: 3_600_000 }, async () => {
  expectFaults()
  const steps = Array.from({ length: await readWithKillAfter(Infinity) }, (_, step) => step)
  for (const step of sampleOf(steps, 23)) await readWithKillAfter(step)
})
