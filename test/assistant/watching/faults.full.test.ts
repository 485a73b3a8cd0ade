// Watching loses no talk and posts no card twice, whatever fails.

import { describe, expect, test } from 'vitest'
import { FOR_MODEL } from '../../../src/assistant/messages/reading/items.ts'
import { expectFaults } from '../../support/faults.ts'
import { finds } from '../../support/readings.ts'
import { direct, ENGINES } from '../../support/stores.ts'
import { openWatchingTeam, textOf } from './team.ts'

const DOWN = 'checkout was down 14:00-14:30'
const FOUND = finds({
  outages: [{ phases: '2027-05-03 14:00-14:30 100%', from: DOWN }],
  lines: [{ kind: 'action', text: 'add an alert', from: DOWN }],
})
type Team = Awaited<ReturnType<typeof openWatchingTeam>>

async function expectOnce(team: Team): Promise<void> {
  expect(await team.ask('/slo checkout')).toMatch(/^13 minutes left.*counts the unconfirmed #1\./)
  expect((await team.ask('/slo actions')).split('add an alert')).toHaveLength(2)
  expect(await team.ask('/slo watch')).toContain("I've read all so far")
}

describe.each(ENGINES)('over $name', ({ fresh }) => {
  test('two replicas read a message once, and post one card', async () => {
    const team = await openWatchingTeam({ store: await fresh() })
    const other = await team.openReplica()
    team.model.reads(FOUND)
    await team.say('05-03 14:31', `${DOWN}, I'll add an alert`, { thread: 't1' })
    for (const time of ['05-03 14:50', '05-03 15:10', '05-03 15:20']) {
      team.setClock(time)
      await Promise.all([team.main.tick(), other.tick()])
    }

    expect(team.model.readings).toHaveLength(1)
    expect(team.cards()).toHaveLength(1)
    await expectOnce(team)
  })

  test('a replica that has lost its lease stores nothing a second time', async () => {
    const team = await openWatchingTeam({ store: await fresh() })
    const other = await team.openReplica()
    await team.say('05-03 14:31', `${DOWN}, I'll add an alert`, { thread: 't1' })
    team.model.reads(async (request) => {
      await direct(team.config, 'delete from leases')
      await other.tick()
      return FOUND(request)
    }, FOUND)
    await team.tickAt('05-03 14:50', '05-03 15:10')

    expect(team.model.readings).toHaveLength(2)
    expect(team.cards()).toHaveLength(1)
    await expectOnce(team)
  })
})

test('a kill after any step loses no talk', { timeout: 240_000 }, async () => {
  expectFaults()
  const killed = Promise.reject(new Error('killed'))
  await killed.catch(() => {})
  const cards: number[] = []
  for (let steps = 1, left = -1; left < 0; steps++) {
    const team = await openWatchingTeam()
    left = steps
    const doomed = await team.openReplica((work) => (left-- > 0 ? work() : (killed as never)))
    team.model.reads(FOUND)
    await team.say('05-03 14:31', `${DOWN}, I'll add an alert`, { thread: 't1' })
    team.setClock('05-03 15:10')
    await doomed.tick().catch(() => {})
    await direct(team.config, 'delete from leases')
    await team.tickAt('05-03 15:20', '05-03 15:40', '05-03 16:40')

    await expectOnce(team)
    cards.push(team.cards().length)
  }
  expect(cards.length).toBeGreaterThan(30)
  // Only a kill right around the post itself costs the card, or repeats it.
  expect(cards.filter((count) => count !== 1).length).toBeLessThan(6)
})

test('a message that comes during a reading is left for the next', async () => {
  const team = await openWatchingTeam()
  await team.say('05-03 14:20', 'hm', { thread: 't1' })
  team.model.reads(
    () => team.say('05-03 14:36', `${DOWN}, I'll add an alert`, { thread: 't1' }).then(() => '{}'),
    FOUND,
  )
  await team.tickAt('05-03 14:35', '05-03 14:55')

  await expectOnce(team)
})

test('talk whose events were lost is found within a day', async () => {
  const team = await openWatchingTeam()
  await team.tickAt('05-03 09:00')
  team.model.reads(FOUND)
  team.write('05-03 14:31', `${DOWN}, I'll add an alert`, { place: 'incidents', thread: 't1' })
  await team.tickAt('05-04 09:00', '05-04 09:20')

  await expectOnce(team)
})

describe.each<[string, (team: Team, isDown: boolean) => unknown]>([
  ['the platform answers 429', ({ state }, isLimited) => Object.assign(state, { isLimited })],
  ['the model is down', ({ model }, isDown) => model.reads(isDown ? 400 : FOUND)],
])('while %s', (_, fail) => {
  async function failing(): Promise<Team> {
    const team = await openWatchingTeam()
    team.model.reads(FOUND)
    await team.tickAt('05-03 14:00')
    fail(team, true)
    await team.say('05-03 14:31', `${DOWN}, I'll add an alert`, { thread: 't1' })
    return team
  }

  test('the gate is closed for a day, the channel is told once, and nothing is lost', async () => {
    const team = await failing()
    expect(await team.gate()).toMatchObject({
      allowed: false,
      message: expect.stringContaining("messages that I couldn't read"),
    })
    expect(await team.tickAt('05-03 15:00', '05-04 14:00')).toEqual([])
    expect(await team.gate()).toMatchObject({ allowed: false })

    const late = "haven't been able to read what people have written in"
    expect((await team.tickAt('05-04 14:40', '05-04 15:00', '05-05 15:00')).map(textOf)).toEqual([
      expect.stringContaining(late),
    ])
    expect(await team.gate()).toMatchObject({ allowed: true })
    expect(await team.ask('/slo watch')).not.toContain("I've read all so far")

    fail(team, false)
    await team.tickAt('05-05 15:10', '05-05 15:30')
    await expectOnce(team)
    expect(team.cards()).toHaveLength(1)
  })

  test('the hold ends with the watch', async () => {
    const team = await failing()
    expect(await team.gate()).toMatchObject({ allowed: false })
    await team.send('/slo watch off')

    expect(await team.gate()).toMatchObject({ allowed: true })
  })

  test('a press lifts the hold', async () => {
    const team = await failing()
    const held = await team.send('/slo deploy')
    expect(textOf({ reply: held })).toMatch(/^That depends/)

    await team.press(held, "Don't count it")
    expect(await team.gate()).toMatchObject({ allowed: true })
  })
})

test("a watch's failures and its share of the daily limit leave the model to questions", async () => {
  const team = await openWatchingTeam({ env: { NINES_MODEL_DAILY_LIMIT: '8' } })
  team.model.reads(401)
  await team.say('05-03 10:00', DOWN)
  await team.tickAt(...[11, 12, 13, 14, 15, 16].map((hour) => `05-03 ${hour}:00`))
  team.model.says({ text: 'Fine.' })
  await team.send('how are we looking on that thing with the carts?', { place: 'random' })

  expect(team.model.readings).toHaveLength(4)
  expect(team.model.requests).not.toEqual([])
})

test('a request stays within its limit, however much there is to read', async () => {
  const team = await openWatchingTeam({ env: { NINES_MODEL_CONTEXT: '200000' } })
  for (let count = 0; count < 300; count++) {
    team.state.now += 1000
    await team.say('05-03 14:00', `#${count}. ${'word '.repeat(150)}`, {
      at: Date.parse('2027-05-03T13:00Z') + count * 1000,
    })
  }
  await team.tickAt('05-03 14:20')

  const fresh = team.model.readings.map(([, request = '']) => request.slice(request.lastIndexOf('\nNEW\n'))).join('')
  expect(fresh.match(/#\d+\./g)).toEqual(Array.from({ length: 300 }, (_, count) => `#${count}.`))
  expect(Math.max(...team.model.readings.map(([, request = '']) => request.length))).toBeLessThan(FOR_MODEL.request)
})
