// Every watched message ends up read or named as unread, whatever happens to its channel and the model.

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { watchQueries } from '../../../src/store/queries/watches.ts'
import { openStore } from '../../../src/store/store.ts'
import { DAY_MS } from '../../../src/values/time.ts'
import { runsOf } from '../../support/sweeps.ts'
import { openWatchingTeam, textOf } from './team.ts'
import '../../support/seed.ts'

const ORDERS = { team: '/slo watch on', incidents: '/slo watch #incidents', 'inc-1': '/slo watch inc-*' }
type Place = keyof typeof ORDERS

interface Written {
  readonly marker: string
  readonly place: Place
  readonly at: number
  /** A member has waved it off, or has dropped it with `watch off`. */
  fate?: 'waved' | 'dropped'
}

async function openWorld() {
  const team = await openWatchingTeam({ orders: ['/slo set checkout 99.9 30d open', ...Object.values(ORDERS)] })
  const now = () => Temporal.Instant.fromEpochMilliseconds(team.state.now)
  const announce = (name: string) => team.main.watcher.noteChannel('W1', { place: 'inc-1', name, isIn: true }, now())
  const world = {
    team,
    announce,
    watched: [] as Written[],
    /** The requests that the model has answered well. */
    answered: '',
    reply: '{}' as string | number,
    count: 0,
    unread: (): Written[] =>
      world.watched.filter(({ marker, fate }) => fate !== 'dropped' && !world.answered.includes(marker)),
  }
  team.model.reads((request) => {
    if (request.includes('poison')) return 400
    if (world.reply === '{}') world.answered += request.slice(request.lastIndexOf('\nNEW\n'))
    return world.reply
  })
  team.facts['inc-1'] = {}
  await announce('inc-1')
  return world
}
type World = Awaited<ReturnType<typeof openWorld>>
type Step = (world: World, place: Place) => unknown

async function say(world: World, place: Place, thread: string, words = ''): Promise<void> {
  const { team } = world
  const marker = `marker${world.count++}x`
  const at = team.state.now
  if (team.main.watcher.isWatched('W1', place)) world.watched.push({ marker, place, at })
  await team.say(new Date(at).toISOString().slice(5, 16).replace('T', ' '), `${words} ${marker}`, { place, thread })
}

async function wait({ team }: World, minutes: number, ticks = 1): Promise<void> {
  for (let tick = 0; tick < ticks; tick++) {
    team.state.now += minutes * 60_000
    await team.main.tick()
  }
}

async function expectNoFalseYes(world: World): Promise<void> {
  const { allowed } = await world.team.gate()
  const holding = world.unread().filter(({ at, fate }) => !fate && world.team.state.now - at < DAY_MS)
  if (allowed) expect(holding).toEqual([])
}

const TALK: Record<string, Step> = {
  say: (world, place) => say(world, place, ''),
  reply: (world, place) => say(world, place, 't1'),
}

const EVENTS: Record<string, Step> = {
  poison: (world, place) => say(world, place, '', 'poison'),
  gate: expectNoFalseYes,
  minutes: (world) => wait(world, 3),
  hour: (world) => wait(world, 6, 10),
  day: (world) => wait(world, 1500),
  weeks: (world) => wait(world, 15 * 1440),
  modelRefuses: (world) => Object.assign(world, { reply: 400 }),
  modelGarbles: (world) => Object.assign(world, { reply: '{"error":"overloaded"}' }),
  rateLimit: ({ team }) => Object.assign(team.state, { isLimited: true }),
  kick: ({ team }, place) => delete team.facts[place],
  archive: ({ team }, place) => Object.assign(team.facts, { [place]: { isArchived: true } }),
  makePrivate: ({ team }, place) => Object.assign(team.facts, { [place]: { isPrivate: true } }),
  share: ({ team }, place) => Object.assign(team.facts, { [place]: { isShared: true } }),
  restart: async ({ team }) => Object.assign(team.main, await team.openReplica()).tick(),
  log: ({ team }) => team.send('/slo log checkout 1m'),
  rename({ team, announce }) {
    team.facts['inc-1'] = { name: 'resolved-1' }
    return announce('resolved-1')
  },
  async recover(world, place) {
    world.reply = '{}'
    Object.assign(world.team.state, { isLimited: false })
    Object.assign(world.team.facts, { team: {}, [place]: {} })
    await world.team.send(ORDERS[place])
  },
  async waveOff(world) {
    const verdict = await world.team.send('/slo deploy')
    if (textOf({ reply: verdict }).startsWith('Yes')) return
    await world.team.press(verdict, /^(Go ahead|Don't count|It was nothing)/)
    for (const each of world.unread()) each.fate = 'waved'
  },
  async turnOff(world) {
    const reply = await world.team.ask('/slo watch off #incidents')
    if (!reply.includes('stays unread')) return
    for (const each of world.unread()) if (each.place === 'incidents') each.fate = 'dropped'
  },
}

async function expectAllNamed(world: World): Promise<void> {
  const { team } = world
  const store = await openStore(team.config)
  const watches = store.use(watchQueries)
  const missed = await watches.missed('W1', 0)
  const waiting = (
    await Promise.all(Object.keys(ORDERS).map((place) => watches.unread({ workspace: 'W1', place })))
  ).flat()
  await store.close()
  for (const { marker, place, at } of world.unread()) {
    const isMissed = missed.some((gap) => gap.place === place && gap.startsAt <= at && at <= gap.endsAt)
    const isWaiting = waiting.some((cursor) => cursor.place === place && cursor.readUntil < at)
    expect(isMissed || isWaiting, marker).toBe(true)
    const report = await team.ask(`/slo report period=${new Date(at).toISOString().slice(0, 7)}`)
    expect(report).toMatch(/an outage may be missing|There may be an outage/)
  }
}

const step = fc.tuple(
  fc.oneof(
    { arbitrary: fc.constantFrom(...Object.keys(TALK)), weight: 2 },
    { arbitrary: fc.constantFrom(...Object.keys(EVENTS)), weight: 3 },
  ),
  fc.constantFrom<Place>('inc-1', 'incidents', 'team'),
)

test('a watched message is read, or holds the gate for a day and is named in its report', {
  timeout: 280_000,
}, async () => {
  const totals = { written: 0, unread: 0 }
  const property = fc.property(fc.array(step, { maxLength: 30, size: 'max' }), async (steps) => {
    const world = await openWorld()
    for (const [name, place] of steps) {
      world.team.state.now += 60_000
      await (TALK[name] ?? EVENTS[name])?.(world, place)
    }
    await expectNoFalseYes(world)
    await expectAllNamed(world)
    totals.written += world.watched.length
    totals.unread += world.unread().length
  })
  await fc.assert(property, { numRuns: runsOf(100) })

  // Both fates have to come up.
  expect(totals.unread).toBeGreaterThan(0)
  expect(totals.unread).toBeLessThan(totals.written)
})
