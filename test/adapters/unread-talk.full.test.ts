// Through Bolt and discord.js: watched talk is read or named, a stop holds, and neither a slow model nor Slack's limits get in the way.

import { describe, expect, test, vi } from 'vitest'
import { finds } from '../support/readings.ts'
import { changesOf } from './channel-changes.ts'
import { PLATFORMS } from './channels.ts'
import { openWatchedTeam, textOf } from './watched-team.ts'

const DOWN = 'checkout was down 13:00-13:58'
const FOUND = finds({ outages: [{ phases: '2027-05-03 13:00-13:58 100%', from: DOWN }] })
const MARKER = 'zebrafish'

type Platform = (typeof PLATFORMS)[number]
type Team = Awaited<ReturnType<typeof withGate>>

async function withGate(platform: Platform) {
  const team = await openWatchedTeam(platform)
  const type = async (line: string): Promise<string> => textOf(await team.ask('team', line))
  await type('/nines zone UTC')
  await type('/slo set checkout 99.9 30d open')
  await team.tickAt('05-03 11:00')
  return { ...team, type, gate: await team.openGate(), changes: changesOf(team) }
}

/** It's 14:00 on 3 May, and inc-* has found #inc-7, which is the channel 'new'. */
async function openWatching(platform: Platform): Promise<Team> {
  const team = await withGate(platform)
  await team.type('/slo watch inc-*')
  await team.create('inc-7')
  await team.tickAt('05-03 14:00')
  return team
}

async function expectHeldForADay(team: Team): Promise<void> {
  expect(await team.type('/slo deploy')).toMatch(/^That depends.*messages that I couldn't read/s)
  await team.tickAt('05-04 16:00')
  expect(await team.type('/slo deploy')).toMatch(/^\W*Yes/)
  expect(team.read()).not.toContain(DOWN)
}

async function expectNamed(team: Team, why: string): Promise<void> {
  await expectHeldForADay(team)
  expect(JSON.stringify(team.payloads())).toMatch(new RegExp(`stopped watching [^"]*${why}[^"]*I never read`))
}

describe.each(PLATFORMS)('on %s', (platform) => {
  describe('unread talk', () => {
    test.each<[string, string, (team: Team) => unknown]>([
      ['the bot is kicked', 'no access', ({ changes }) => changes.kick(true)],
      ['the channel is deleted', 'no access', ({ changes }) => changes.delete()],
      ['it turns private', "it's private", (team) => team.turn('new', 'private')],
      ['it is renamed out of the pattern', 'no longer fits', (team) => team.create('resolved-7')],
    ])('is only named, and holds verdicts for a day, if %s', async (_, why, happen) => {
      await using team = await openWatching(platform)
      await team.say('new', DOWN)
      await happen(team)
      await team.tickAt('05-03 14:03')

      await expectNamed(team, why)
    })

    test('is named if the bot lost its access while it was down', async () => {
      await using team = await openWatching(platform)
      await team.write('new', Date.now(), DOWN)
      await team.changes.kick(false)
      await team.restart()
      await team.tickAt('05-03 14:30')

      await expectNamed(team, 'no access')
    })

    test('is read after whoever ordered the watch has left', async () => {
      await using team = await openWatching(platform)
      await team.say('new', MARKER)
      team.changes.setOrderer('gone')
      await team.tickAt('05-03 14:03')

      expect(team.read()).toContain(MARKER)
    })

    test("is in the watch's status after a kick", async () => {
      await using team = await openWatching(platform)
      await team.say('new', DOWN)
      await team.changes.kick(false)
      const status = await team.type('/slo watch inc-*')

      expect(status).toContain('I never read some messages')
      expect(status).not.toContain('read all so far')
    })

    test("is read after two minutes in a pattern's channel, so a later kick holds nothing", async () => {
      await using team = await openWatching(platform)
      await team.say('new', MARKER)
      await team.tickAt('05-03 14:02:30')
      expect(team.read()).toContain(MARKER)

      await team.changes.kick(true)
      await team.tickAt('05-03 14:04')
      expect(JSON.stringify(team.payloads())).toContain('stopped watching #inc-7')
      expect(await team.gate()).toBe(200)
    })

    test("is read before a pattern's 14 days run out", async () => {
      await using team = await openWatching(platform)
      team.model.reads(FOUND)
      await team.say('new', DOWN)
      await team.tickAt('05-18 14:00')

      expect(await team.gate()).toBe(409)
      expect(team.read()).toContain(DOWN)
    })

    test('is read to the end of a long message', async () => {
      await using team = await openWatching(platform)
      await team.say('new', `${'We went through the week and its tickets. '.repeat(40)}${DOWN}`)
      await team.gate()

      expect(team.read()).toContain(DOWN)
    })

    test.each(['{"error":"overloaded"}', '{"result":{"outages":[]}}'])(
      'stays so after the reply %s',
      async (reply) => {
        await using team = await openWatching(platform)
        team.model.reads(reply)
        await team.say('new', DOWN)

        expect(await team.gate()).toBe(409)
        expect(await team.type('/slo deploy')).toMatch(/^That depends/)
      },
    )

    test('can be waved off, which covers no later talk', async () => {
      await using team = await openWatching(platform)
      team.model.reads(400)
      await team.say('new', 'lunch?')
      const verdict = (await team.ask('team', '/slo deploy')).at(-1)
      await team.press(
        verdict,
        verdict?.buttons.find(({ label }) => /^(Go ahead|Don't count)/.test(label))?.label ?? '',
      )
      await team.tickAt('05-03 17:00')
      expect(await team.gate()).toBe(200)

      await team.say('new', DOWN)
      expect(await team.gate()).toBe(409)
    })

    test("isn't waved off by an older button", async () => {
      await using team = await openWatching(platform)
      team.model.reads(400)
      await team.say('new', 'lunch?')
      await team.gate()
      const old = (await team.ask('team', '/slo deploy')).at(-1)
      team.setClock('05-03 17:00')
      await team.say('new', DOWN)
      team.setClock('05-03 17:01')
      const label = old?.buttons.find((each) => /^(Go ahead|Don't count)/.test(each.label))?.label ?? ''

      expect(textOf(await team.press(old, label))).toContain("I've changed nothing")
      expect(await team.gate()).toBe(409)
    })

    test("isn't covered by another incident of that day", async () => {
      await using team = await openWatching(platform)
      team.model.reads(400)
      await team.type('/slo log name=checkout when="2027-05-03 09:00-09:01"')
      await team.say('new', DOWN)

      expect(await team.gate()).toBe(409)
    })
  })

  describe('a stop', () => {
    test.each(['inc-*', 'inc*', '#inc-7'])('drops unread talk, and holds after an order of %s', async (again) => {
      await using team = await openWatching(platform)
      const thread = await team.say('new', `unread ${MARKER}`)
      expect(await team.type('/slo watch off inc-*')).toContain('stays unread')
      expect(await team.gate()).toBe(200)
      team.setClock('05-03 14:05')
      await team.say('new', MARKER)
      await team.say('new', MARKER, thread)
      team.setClock('05-03 15:00')
      await team.type(`/slo watch ${again}`)
      team.setClock('05-03 15:01')
      await team.say('new', 'wombat')
      await team.say('new', 'quokka', thread)
      await team.tickAt('05-03 15:20')

      expect(team.read()).toMatch(/wombat/)
      expect(team.read()).toMatch(/quokka/)
      expect(team.read()).not.toContain(MARKER)
    })

    test('of a pattern covers a channel that is made during it', async () => {
      await using team = await openWatching(platform)
      await team.type('/slo watch off inc-*')
      team.setClock('05-03 14:05')
      const channel = await team.changes.add('inc-8')
      await team.changes.sayIn(channel, MARKER)
      team.setClock('05-03 15:00')
      await team.type('/slo watch inc-*')
      team.setClock('05-03 15:01')
      await team.changes.sayIn(channel, 'wombat')
      await team.gate()

      expect(team.read()).toContain('wombat')
      expect(team.read()).not.toContain(MARKER)
    })

    test("doesn't come from a rename within the pattern", async () => {
      await using team = await openWatching(platform)
      await team.create('inc-7-resolved')
      await team.say('new', 'hm')
      await team.tickAt('05-03 14:03')
      await team.say('new', MARKER)
      for (const minute of [10, 20, 30, 40]) await team.tickAt(`05-03 14:${minute}`)

      expect(team.read()).toMatch(/#inc-7-resolved .*zebrafish/)
    })
  })

  describe('with a slow model', () => {
    test('seven checks pass, though people write during every reading', async () => {
      await using team = await openWatching(platform)
      await team.say('new', 'hm')
      team.model.reads(async () => {
        vi.setSystemTime(Date.now() + 15_000)
        await team.say('new', 'hm')
        vi.setSystemTime(Date.now() + 10_000)
        return '{}'
      })

      for (let check = 0; check < 7; check++) expect(await team.gate('wait=120')).toBe(200)
      expect(team.model.readings).toHaveLength(7)
    })

    test("checks share a reading, and a later check's hold doesn't stop them", async () => {
      await using team = await openWatching(platform)
      const slow = Promise.withResolvers<string>()
      const next = Promise.withResolvers<string>()
      team.model.reads(
        () => slow.promise,
        () => next.promise,
      )
      await team.say('new', 'hm')
      const checks = Promise.all([1, 2, 3].map(() => team.gate('wait=120')))
      await vi.waitFor(() => expect(team.model.readings).toHaveLength(1), 20_000)
      expect(await team.gate('wait=1')).toBe(409)
      team.setClock('05-03 14:01')
      await team.say('new', 'later')
      expect(await team.gate('wait=1')).toBe(409)
      expect(team.model.readings).toHaveLength(1)

      slow.resolve('{}')
      expect(await checks).toEqual([200, 200, 200])
      next.resolve('{}')
      expect(await team.gate('wait=120')).toBe(200)
      expect(team.model.readings).toHaveLength(2)
    })

    test("a wait that isn't 1 to 120 seconds is refused", async () => {
      await using team = await openWatching(platform)

      for (const wait of ['121', '0', '-1', '2m', '']) expect(await team.gate(`wait=${wait}`)).toBe(400)
    })
  })

  test('a pattern with 40 silent channels is turned on, and finds the one in use', async () => {
    await using team = await withGate(platform)
    const channels: string[] = []
    for (let nth = 0; nth <= 40; nth++) channels.push(await team.changes.add(`inc-${nth}`))
    await team.changes.sayIn(channels.sort().at(-1) ?? '', MARKER)

    expect(await team.type('/slo watch inc-*')).toContain("I'll look at 21 more")
    for (const minute of [2, 4, 7]) await team.tickAt(`05-03 11:0${minute}`)
    expect(await team.type('/slo watch inc-*')).toContain("(now 1 channel). I've read all so far")
    expect(team.read()).toContain(MARKER)
    expect(team.logged).toEqual([])
  })

  test("seven checks in a minute pass, since the other channels' earlier talk leaves room for new talk", async () => {
    await using team = await openWatching(platform)
    for (let nth = 0; nth < 6; nth++) {
      const channel = await team.changes.add(`ops-${nth}`)
      await team.type(`/slo watch #ops-${nth}`)
      await team.changes.sayIn(channel, 'hm')
    }
    await team.tickAt('05-03 14:20')
    team.setClock('05-03 14:30')

    for (let check = 0; check < 7; check++) {
      await team.say('new', `hm ${check}`)
      expect(await team.gate()).toBe(200)
    }
  })
})

describe("an archived channel's last talk on Slack", () => {
  test('is read if Slack gives it, and then the channel is let go', async () => {
    await using team = await openWatching('Slack')
    team.model.reads(FOUND)
    await team.say('new', DOWN)
    team.changes.archive?.('readable')
    await team.tickAt('05-03 14:03')
    await team.tickAt('05-05 14:00')

    expect(await team.gate()).toBe(409)
    expect(await team.type('/slo watch inc-*')).toContain("(now 0 channels). I've read all so far")
  })

  test.each(['refusing', 'without the bot'] as const)(
    'holds deploys for a day after not_in_channel: %s',
    async (how) => {
      await using team = await openWatching('Slack')
      await team.say('new', DOWN)
      team.changes.archive?.(how)
      expect(await team.gate()).toBe(409)
      await team.tickAt('05-03 15:10')

      await expectHeldForADay(team)
    },
  )
})
