// What a watch finds, and what the controls of its findings do, through Bolt and discord.js.

import { describe, expect, test } from 'vitest'
import { MESSAGE_MENU, type MenuItem } from '../../src/core/platform/message-menu.ts'
import { APRIL, FEBRUARY, findsBoth } from '../assistant/watching/past-team.ts'
import { finds } from '../support/readings.ts'
import { at, labelsOf } from './calendar.ts'
import { PLATFORMS } from './channels.ts'
import type { Seen } from './contract.ts'
import { openWatchedTeam, postsOf, textOf } from './watched-team.ts'

const VAGUE = '-? ?'
const ADD_TO_REVIEW = MESSAGE_MENU.find(({ name }) => name === 'Add to review') as MenuItem

async function open(platform: (typeof PLATFORMS)[number]) {
  const team = await openWatchedTeam(platform, 90)
  for (const line of ['/nines zone UTC', '/slo set checkout 99.9 30d open', '/slo watch on'])
    await team.ask('team', line)
  const press = (seen: readonly Seen[], label: string): Promise<Seen[]> =>
    team.press(
      seen.findLast((each) => labelsOf([each]).includes(label)),
      label,
    )
  /** The watch finds an outage in a new thread. */
  async function find(phases: string) {
    team.setClock('05-01 14:02')
    const thread = await team.say('team', 'is something up?')
    await team.say('team', 'checkout is flaky', thread)
    team.model.reads(finds({ outages: [phases] }), '{}')
    return { thread, card: await team.tickAt('05-01 14:20') }
  }
  return { ...team, press, find, gate: await team.openGate() }
}

describe.each(PLATFORMS)('on %s', (platform) => {
  test("an old It's back doesn't end a relapse", async () => {
    await using team = await open(platform)
    const { thread, card } = await team.find('..14:02-running')
    team.setClock('05-01 15:00')
    await team.say('team', 'it was fine from 14:10, but is down again since 14:58', thread)
    team.model.reads(finds({ outages: ['..14:02-14:10; 14:58-running 100%'] }))
    await team.tickAt('05-01 15:20')

    expect(textOf(await team.press(card, "It's back"))).toContain('has changed since')
    expect(await team.gate()).toBe(409)
  })

  test("Log it… turns no guess into a fact, and logs nothing until it has people's times and share", async () => {
    await using team = await open(platform)
    const { card } = await team.find(VAGUE)
    const send = async (values: Record<string, string>): Promise<string> =>
      textOf(await team.fill((await team.press(card, 'Log it…'))[0], values))

    expect(JSON.stringify(await team.press(card, 'Log it…'))).not.toMatch(/value":"[^"]*(?:1[0-3]:00|\d%)/)
    expect(await send({ share: '1%' })).toContain('When did it start and end?')
    expect(await send({ when: '11:00-11:10' })).toContain('What share')
    expect(await team.gate()).toBe(409)
    expect(await send({ when: '11:00-12:00', share: '30%' })).toMatch(/Logged #1.*25 minutes left/s)
    expect(await team.gate()).toBe(200)
  })

  test("Add to review reaches its thread's outage, and not the latest incident", async () => {
    await using team = await open(platform)
    const { thread } = await team.find(VAGUE)
    await team.ask('team', '/slo log checkout 14:10-14:11')
    const [form] = await team.pick(ADD_TO_REVIEW, await team.say('team', 'it was the pool', thread))

    expect(textOf(await team.fill(form, { kind: 'cause' }))).toMatch(/Added #1, cause 1: .*it was the pool/)
  })

  test('an outage that no event told of closes the gate after a restart, and gets its card', async () => {
    await using team = await open(platform)
    const thread = await team.write('team', at('05-18 10:05'), 'checkout is down since 10:00')
    await team.write('team', at('05-18 10:52'), 'up again at 10:50', thread)
    team.setClock('05-18 11:00')
    await team.restart()
    team.model.reads(finds({ outages: ['10:00-10:50 100%'] }))

    expect(await team.gate()).toBe(409)
    expect(textOf(postsOf(await team.tickAt('05-18 11:01')))).toMatch(/unconfirmed.*50 minutes/)
    expect(team.logged).toEqual([])
  })

  test('a reading of the past loses no thread to a rate limit, and only a Yes removes its findings', async () => {
    await using team = await open(platform)
    await team.write('team', at('02-10 14:31'), FEBRUARY)
    const thread = await team.write('team', at('04-20 10:05'), 'is anything wrong?')
    await team.write('team', at('04-20 10:21'), APRIL, thread)
    team.model.reads(findsBoth)
    await team.press(await team.ask('team', '/slo watch since=90d'), 'Read the last 90 days')
    team.fail('rate limit', 'team', thread)
    const seen: Seen[] = []
    for (const time of ['05-01 09:06', '05-01 09:08', '05-01 11:00']) seen.push(...(await team.tickAt(time)))
    const budget = async (): Promise<string> => textOf(await team.ask('team', '/slo checkout'))

    expect(textOf(seen)).toContain('found 2 outages in 3 messages')
    const asked = await team.press(seen, 'Remove what nobody has touched')
    expect(await budget()).toContain('23 minutes left')
    await team.press(asked, 'Yes')
    expect(await budget()).toContain('43 minutes left')
  })
})
