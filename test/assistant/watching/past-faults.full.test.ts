// Reading the past gives the same record whatever fails, and sends nothing once it's stopped.

import { describe, expect, test } from 'vitest'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import { direct, ENGINES } from '../../support/stores.ts'
import { APRIL, expectBothOnce, findsBoth, type NewTeam, openNewTeam } from './past-team.ts'
import { textOf } from './team.ts'

describe.each(ENGINES)('over $name', ({ fresh }) => {
  test('two presses and two replicas read it once, and a longer order adds nothing', async () => {
    const team = await openNewTeam({ store: await fresh() })
    const other = await team.openReplica()
    const offer = await team.send('/slo watch since=85d')
    await Promise.all([team.press(offer, /^Read/), team.press(offer, /^Read/)])
    await Promise.all([team.main.tick(), other.tick()])
    expect(plainReply(await team.press(offer, /^Read/))).toContain('already')
    expect([team.model.readings.length, team.posts.length]).toEqual([2, 4])

    await direct(team.config, 'delete from leases')
    await team.order()
    await team.finish()
    expect(team.model.readings).toHaveLength(4)
    await expectBothOnce(team)
  })
})

test("the platform's and the model's rate limits only delay it, and it holds no verdict", async () => {
  const team = await openNewTeam()
  await team.tickAt('05-01 09:30')
  await team.order()
  team.state.isLimited = true
  await team.tickAt('05-01 10:01', '05-01 10:03')
  team.state.isLimited = false
  team.model.reads(429)
  await team.tickAt('05-01 10:05')
  expect(textOf(team.posts[0])).toContain("isn't answering")
  expect((await team.gate()).allowed).toBe(true)
  team.model.reads(findsBoth)
  await team.finish()
  await expectBothOnce(team)
})

test('it leaves requests to new talk, and goes on the next day', async () => {
  const team = await openNewTeam({ env: { NINES_MODEL_DAILY_LIMIT: '4' } })
  team.chatter()
  await team.order()
  await team.tickAt('05-01 10:01', '05-01 10:02')
  expect(textOf(team.posts[0])).toContain('tomorrow')
  await team.say('05-01 10:03', 'good morning')
  expect((await team.gate()).allowed).toBe(true)
  await team.tickAt('05-02 10:00')
  await expectBothOnce(team)
})

test('a message that the model keeps failing on is skipped and counted', async () => {
  const team = await openNewTeam()
  team.write('03-01 10:00', 'a zebra')
  team.write('03-02 10:00', 'good morning')
  team.model.reads((request) => (request.includes('zebra') ? 400 : findsBoth(request)))
  await team.order()
  await team.finish()
  expect(textOf(team.posts[0])).toContain("couldn't read 1 message.")
  await expectBothOnce(team)
})

const STOPS: Record<string, (team: NewTeam) => Promise<unknown>> = {
  Stop: (team) => team.press(team.posts[0]?.reply, 'Stop'),
  'watch off': (team) => team.send('/slo watch off'),
}

test.each(Object.entries(STOPS))('after %s, not even a second try goes to the model', async (_, stop) => {
  const team = await openNewTeam()
  team.chatter()
  team.model.reads(async () => {
    await stop(team)
    return 400
  })
  await team.order()
  await team.finish()
  expect(team.model.readings).toHaveLength(1)
  expect(textOf(team.posts[0])).toContain("I've stopped")
})

const TAKEN_BACK: typeof STOPS = {
  'a stop in a quiet channel': (team) => team.send('/slo watch off', { place: 'inc-1' }),
  'a stop of its pattern': (team) => team.send('/slo watch off inc-*'),
  'a deletion': ({ main, february, state }) =>
    main.watcher.noteActivity(
      { ...february, workspace: 'W1', change: 'deleted' },
      Temporal.Instant.fromEpochMilliseconds(state.now),
    ),
}

test.each(Object.entries(TAKEN_BACK))('%s during a request keeps those words out of the record', async (_, act) => {
  const team = await openNewTeam()
  team.model.reads((request) => act(team).then(() => findsBoth(request)), findsBoth)
  await team.order()
  await team.finish()
  expect(team.model.readings[1]?.[1]).toContain(APRIL)
  expect(team.model.readings[1]?.[1] + (await team.kept())).not.toContain('renewal')
})
