// What verdicts and the channel learn of talk that a watch can't read, and that such talk keeps nothing else from being read.

import { describe, expect, onTestFinished, test } from 'vitest'
import { readEnvironment } from '../../../src/cli/config.ts'
import { open } from '../../../src/cli/open.ts'
import { sloCall } from '../../../src/core/call.ts'
import type { ChannelSource } from '../../../src/core/platform/watching.ts'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import { finds } from '../../support/readings.ts'
import { asker } from '../../support/world.ts'
import { at, openWatchingTeam, textOf } from './team.ts'

const DOWN = 'checkout was down 13:00-14:30'
const FOUND = finds({ outages: [{ phases: '2027-05-03 13:00-14:30 100%', from: DOWN }] })
const COUNTS_IT = { allowed: false, message: expect.stringContaining('Over budget by 47 minutes') }
const LATE = "haven't been able to read what people have written in this channel since"
type Team = Awaited<ReturnType<typeof openWatchingTeam>>

/** Such as "05-03 15:05", every so many minutes. */
const timesFrom = (time: string, count: number, minutes: number): string[] =>
  Array.from({ length: count }, (_, nth) =>
    new Date(at(time) + nth * minutes * 60_000).toISOString().slice(5, 16).replace('T', ' '),
  )

function failSearches({ main }: Team): void {
  const channels = main.watcher.poster.channels?.('W1') as ChannelSource
  channels.activity = () => Promise.reject(new Error('refused'))
}

/** A process on the team's database that either may not watch, or doesn't have the platform. */
async function openOther(team: Team, mayWatch: boolean) {
  const { core } = readEnvironment(mayWatch ? { NINES_READ_THREADS: 'watch' } : {})
  const options = { lazyIndex: true, ...(!mayWatch && { poster: team.main.watcher.poster }) }
  const { bot, parts } = await open({ core, store: team.config }, options)
  onTestFinished(parts.close)
  const who = () => asker({ place: 'team', now: Temporal.Instant.fromEpochMilliseconds(team.state.now) })
  return {
    bot,
    ask: async (say: string) => plainReply((await bot.answer({ say }, who())).reply),
    gate: async () => (await bot.read(sloCall('gate', { slo: 'checkout' }), who())).answer,
  }
}

describe.each([
  ['that may not watch', false],
  ['without the platform', true],
])('a process %s', (_, mayWatch) => {
  test('gives no yes while talk is unread', async () => {
    const team = await openWatchingTeam()
    const other = await openOther(team, mayWatch)
    expect(await other.gate()).toMatchObject({ allowed: true })

    await team.say('05-03 14:31', 'lunch?')
    expect(await other.gate()).toMatchObject({
      allowed: false,
      message: expect.stringContaining("messages that I couldn't read"),
    })
    await team.tickAt('05-03 14:50')
    expect(await other.gate()).toMatchObject({ allowed: true })
  })

  test("doesn't lift the hold of a search that has failed", async () => {
    const team = await openWatchingTeam()
    failSearches(team)
    team.setClock('05-03 14:31')
    await team.gate()

    expect(await (await openOther(team, mayWatch)).gate()).toMatchObject({ allowed: false })
  })
})

test('once the operator turns watching off, no watch begins, but one with unread talk can be ended', async () => {
  const team = await openWatchingTeam()
  const other = await openOther(team, false)
  await team.say('05-03 14:31', 'lunch?')
  expect(other.bot.watching).toBeUndefined()
  expect(await other.ask('/slo watch #random')).toContain('Watching is off')
  expect(await other.gate()).toMatchObject({ allowed: false })

  expect(await other.ask('/slo watch off')).toContain("I've stopped watching")
  expect(await other.gate()).toMatchObject({ allowed: true })
})

describe.each([
  ['refuses', 400],
  ['has no usable reply for', 'sorry'],
])('a message that the model always %s', (_, failure) => {
  async function withBadMessage() {
    const team = await openWatchingTeam()
    await team.tickAt('05-03 12:00')
    team.model.reads((request) => {
      if (request.includes('zebrafish')) return failure
      return request.includes(DOWN) ? FOUND(request) : '{}'
    })
    for (const time of timesFrom('05-03 12:01', 5, 1)) await team.say(time, 'hm')
    const bad = await team.say('05-03 12:10', 'zebrafish')
    await team.say('05-03 12:11', 'hm')
    return { team, bad, posts: await team.tickAt(...timesFrom('05-03 12:20', 12, 5)) }
  }

  test('is left out, also as an earlier message, so later talk is read', async () => {
    const { team } = await withBadMessage()
    expect(await team.ask('/slo watch')).toMatch(/this channel. I never read some messages .*12:10/)
    await team.say('05-03 14:31', DOWN)

    expect(await team.gate()).toMatchObject(COUNTS_IT)
  })

  test('is linked in one notice, and holds up deploys for a day', async () => {
    const { team, bad, posts } = await withBadMessage()

    expect(posts.map(({ place }) => place)).toEqual(['team'])
    expect(JSON.stringify(posts)).toContain(bad.link)
    expect(await team.gate()).toMatchObject({ allowed: false })
    await team.tickAt('05-04 14:00')
    expect(await team.gate()).toMatchObject({ allowed: true })
  })
})

test('no message is left out because the model fails now and then', async () => {
  const team = await openWatchingTeam()
  team.model.reads(400, 400, 400, '{}', 400, 400, FOUND)
  await team.say('05-03 14:31', DOWN)
  await team.tickAt(...timesFrom('05-03 14:50', 8, 5))

  expect(await team.gate()).toMatchObject(COUNTS_IT)
})

test('if only the search for lost events fails, deploys are held for a day, and then the channel is told', async () => {
  const team = await openWatchingTeam()
  failSearches(team)
  await team.tickAt('05-03 14:00')
  expect(await team.gate()).toMatchObject({ allowed: false })

  expect((await team.tickAt('05-04 14:10', '05-04 14:20')).map(textOf)).toEqual([expect.stringContaining(LATE)])
  expect(await team.gate()).toMatchObject({ allowed: true })
})

describe('while the model fails, a gate that is asked every minute', () => {
  async function poll(from: string) {
    const team = await openWatchingTeam()
    team.model.reads(400)
    await team.say('05-03 14:31', DOWN)
    for (const time of timesFrom(from, 12, 1)) {
      team.setClock(time)
      await team.gate()
      await team.tickAt(time)
    }
    return team
  }

  test('causes one request in five minutes', async () => {
    const team = await poll('05-03 14:32')

    expect(team.model.readings).toHaveLength(3)
    expect(await team.gate()).toMatchObject({ allowed: false })
  })

  test("doesn't keep the channel from being told", async () => {
    expect((await poll('05-04 14:32')).posts.map(textOf).filter((each) => each.includes(LATE))).toHaveLength(1)
  })
})
