// Watching gives no yes while talk is unread, stays off once it's off, and keeps a team's words from other channels.

import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { finds } from '../../support/readings.ts'
import { openWatchingTeam } from './team.ts'

const MARKER = 'zebrafish'
const SET = '/slo set checkout 99.9 30d open'
const THERE = { place: 'incidents', thread: 't1' }
const DOWN = 'checkout was down 13:00-14:30'
const FOUND = finds({ outages: [{ phases: '2027-05-03 13:00-14:30 100%', from: DOWN }] })
const COUNTS_IT = { allowed: false, message: expect.stringContaining('That depends on #1') }
const PATTERN = { orders: [SET, '/slo watch inc-*'] }
const NEW_CHANNEL = { place: 'inc-1', name: 'inc-1', isIn: true }
type Team = Awaited<ReturnType<typeof openWatchingTeam>>

const nowOf = ({ state }: Team) => Temporal.Instant.fromEpochMilliseconds(state.now)

function createChannel(team: Team, { watcher } = team.main): Promise<void> {
  team.facts['inc-1'] = {}
  return watcher.noteChannel('W1', NEW_CHANNEL, nowOf(team))
}

describe('the gate is closed', () => {
  test('if the events of more threads were lost than one fetch takes', async () => {
    const team = await openWatchingTeam()
    team.model.reads(FOUND)
    for (let count = 10; count < 50; count++) team.write(`05-03 12:${count}`, 'hm', { thread: `a${count}` })
    team.write('05-03 14:31', DOWN, { thread: 'z' })

    expect(await team.gate()).toMatchObject(COUNTS_IT)
  })

  test("if the event of a pattern's new channel was lost", async () => {
    const team = await openWatchingTeam(PATTERN)
    team.model.reads(FOUND)
    team.facts['inc-1'] = {}
    team.write('05-03 14:31', DOWN, { place: 'inc-1' })

    expect(await team.gate()).toMatchObject(COUNTS_IT)
  })

  test("if a replica didn't know of a new channel yet, and dropped its first message", async () => {
    const team = await openWatchingTeam(PATTERN)
    team.model.reads(FOUND)
    await team.tickAt('05-03 14:00', '05-03 14:31')
    await createChannel(team)
    await team.tickAt('05-03 14:31')
    team.write('05-03 14:31', DOWN, { place: 'inc-1' })
    await team.tickAt('05-03 14:32')

    expect(await team.gate()).toMatchObject(COUNTS_IT)
  })

  test("while a new channel's notice may not have gone out, and that isn't posted on every tick", async () => {
    const team = await openWatchingTeam(PATTERN)
    await team.tickAt('05-03 14:00')
    const post = vi.spyOn(team.main.watcher.poster, 'post').mockResolvedValue({ outcome: 'unknown' } as never)
    await createChannel(team)
    await team.tickAt('05-03 14:01', '05-03 14:02', '05-03 14:03', '05-03 14:04')

    expect(post).toHaveBeenCalledTimes(2)
    expect(await team.gate()).toMatchObject({ allowed: false })
  })
})

test.each(['team', 'incidents'])('unread talk holds up a verdict in #%s if the team has two SLOs', async (place) => {
  const team = await openWatchingTeam()
  await team.send('/slo set search 99.9 30d open')
  team.model.reads(400)
  await team.say('05-03 14:31', DOWN, THERE)

  expect(await team.ask('/slo deploy checkout', { place })).toMatch(/^That depends/)
})

test("a channel that can't be searched for lost events doesn't keep the others from it", async () => {
  const team = await openWatchingTeam()
  const channels = team.main.watcher.poster.channels?.('W1')
  if (!channels) throw new Error('the platform has no channels')
  const { activity } = channels
  channels.activity = (workspace, place, from) =>
    place === 'incidents' ? Promise.reject(new Error('refused')) : activity(workspace, place, from)
  team.write('05-03 14:31', DOWN)
  await team.tickAt('05-03 15:00', '05-03 15:20')

  expect(team.sent()).toContain(DOWN)
})

test('a replica learns of a new watch during a long reading', async () => {
  const team = await openWatchingTeam()
  const other = await team.openReplica()
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  onTestFinished(() => void vi.useRealTimers())
  await team.say('05-03 14:31', 'hm')
  let knows = false
  team.model.reads(async () => {
    await team.send('/slo watch #random')
    await vi.advanceTimersByTimeAsync(30_000)
    knows = other.watcher.isWatched('W1', 'random')
    return '{}'
  })
  team.setClock('05-03 15:00')
  await other.tick()

  expect(knows).toBe(true)
})

test("a channel that was quiet for months isn't read again from its start", async () => {
  const team = await openWatchingTeam()
  team.model.reads('{}')
  await team.say('05-03 14:31', MARKER)
  await team.tickAt('05-03 15:00', '07-03 15:00')
  await team.say('07-03 16:00', 'hello')
  await team.tickAt('07-03 16:20')

  expect(team.sent().split('\nNEW\n').at(-1)).toContain('hello')
  expect(team.sent().split('\nNEW\n').at(-1)).not.toContain(MARKER)
})

describe('after /slo watch off', () => {
  test("a pattern doesn't take a channel that was also watched by its name", async () => {
    const team = await openWatchingTeam(PATTERN)
    await createChannel(team)
    for (const line of ['/slo watch #inc-1', '/slo watch off #inc-1']) await team.send(line)
    await team.say('05-03 14:31', MARKER, { place: 'inc-1' })
    await team.tickAt('05-03 15:00', '05-03 15:01', '05-03 15:30')

    expect(team.sent()).not.toContain(MARKER)
  })

  test('a replica that still knows the pattern takes no new channel', async () => {
    const team = await openWatchingTeam(PATTERN)
    const other = await team.openReplica()
    await other.tick()
    await team.send('/slo watch off inc-*')
    await createChannel(team, other)

    expect(other.watcher.isWatched('W1', 'inc-1')).toBe(false)
  })
})

describe("a channel's words stay out of another's lines", () => {
  const CAUSE = { kind: 'cause', text: 'the pool was full', from: 'pool' }
  async function sharedLines(team: Team): Promise<string> {
    const { lines } = (await team.send('/slo review', THERE)).answer as unknown as { lines: { text: string }[] }
    return lines.map(({ text }) => text).join('\n')
  }

  async function corrected({ isClosed }: { isClosed: boolean }): Promise<Team> {
    const team = await openWatchingTeam()
    await team.say('05-03 14:31', `${DOWN}, the pool was full`, THERE)
    team.model.reads(finds({ outages: ['13:00-14:30 100%'], lines: [{ ...CAUSE, text: 'a full pool' }] }), '{}')
    await team.tickAt('05-03 15:30')
    expect(await sharedLines(team)).toContain('full pool')

    if (isClosed) await team.send('/slo share off')
    await team.say('05-03 16:00', `${MARKER} is why the pool was full`)
    const lines = [{ kind: 'cause', was: 'full pool', text: `a full pool, from ${MARKER}` }]
    team.model.reads(finds({ about: 'o1', lines }))
    await team.tickAt('05-03 16:30')
    return team
  }

  test("if a closed channel's reading adds them to a line from there", async () => {
    expect(await sharedLines(await corrected({ isClosed: true }))).toBe('a full pool')
  })

  test("if an open one's does, since its own line takes that one's place", async () => {
    const team = await corrected({ isClosed: false })
    expect(await sharedLines(team)).toBe(`a full pool, from ${MARKER}`)

    await team.send('/slo share off')
    expect(await sharedLines(team)).not.toContain(MARKER)
  })
})
