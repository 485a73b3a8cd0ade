// Watching and reading the past under Slack's limits: the free plan, 15 messages a minute, and 50 looks at channels a minute.

import { expect, test } from 'vitest'
import { finds } from '../../support/readings.ts'
import { at } from '../calendar.ts'
import { changesOf } from '../channel-changes.ts'
import { textOf } from '../watched-team.ts'
import { openSlackTeam, RATE_LIMITED, type SlackTeam } from './watching-team.ts'
import type { Fields } from './web-api.ts'

const numbers = (count: number): number[] => Array.from({ length: count }, (_, nth) => nth)
const notesRead = (team: SlackTeam): number => new Set(team.read().match(/note \d+/g)).size

/** Resolves to all that was posted or edited. */
async function tickFor(team: SlackTeam, ticks: number, seconds = 61): Promise<string> {
  const texts: string[] = []
  for (const _ of numbers(ticks))
    texts.push(textOf(await team.tickAt(new Date(Date.now() + seconds * 1000).toISOString().slice(5, -1))))
  return texts.join('\n')
}

function allowEachMinute(team: SlackTeam, method: string, most: number): { refused: number } {
  const times: number[] = []
  const counts = { refused: 0 }
  team.alter(method, (usual) => {
    const hasRoom = times.filter((time) => Date.now() - time < 60_000).length < most
    if (hasRoom) times.push(Date.now())
    else counts.refused += 1
    return hasRoom ? usual : RATE_LIMITED
  })
  return counts
}

async function openOutsideMarketplace(): Promise<SlackTeam> {
  const team = await openSlackTeam()
  await team.ask('team', '/slo watch')
  for (const method of ['conversations.history', 'conversations.replies']) {
    team.alter(method, ({ body }, { ts, oldest }) => {
      const all = (body.messages as Fields[]).filter((each) => each.ts === ts || Number(each.ts) > Number(oldest))
      if (!ts) all.sort((a, b) => Number(b.ts) - Number(a.ts))
      const response_metadata = { next_cursor: all.length > 15 ? '15' : '' }
      return { body: { ok: true, messages: all.slice(0, 15), response_metadata } }
    })
    allowEachMinute(team, method, 1)
  }
  return team
}

test.each(['a channel', 'a thread'])('at 15 messages a minute, all of %s is read, and an edit too', async (where) => {
  await using team = await openOutsideMarketplace()
  const gate = await team.openGate()
  const thread = where === 'a thread' ? await team.say('team', 'good morning') : undefined
  const ids: string[] = []
  for (const nth of numbers(35)) {
    team.setClock(`05-01 09:10:${nth + 10}`)
    ids.push(await team.say('team', `note ${nth}`, thread))
  }
  expect(await gate()).toBe(409)
  team.setClock('05-01 09:30')
  await tickFor(team, 10)
  expect([notesRead(team), await gate()]).toEqual([35, 200])

  await team.edit(ids[1] ?? '', 'note 35')
  await team.say('team', 'note 36', thread)
  team.setClock('05-01 10:00')
  await tickFor(team, 6)
  expect([notesRead(team), await gate()]).toEqual([37, 200])
})

test('at 15 messages a minute, the past is read to its end', async () => {
  await using team = await openOutsideMarketplace()
  for (const nth of numbers(250)) await team.write('team', at('04-10 10:00') + nth * 1000, `note ${nth}`)
  await team.orderPast(30)

  expect(await tickFor(team, 90)).toContain('in 250 messages')
  expect(notesRead(team)).toBe(250)
})

test("the record begins where the free plan's history does", async () => {
  await using team = await openSlackTeam()
  await team.write('team', at('03-10 10:00'), 'good morning')
  team.alter('conversations.history', ({ body }) => ({ body: { ...body, is_limited: true } }))
  await team.ask('team', '/slo watch')
  await team.orderPast(180)

  expect(await tickFor(team, 2)).toMatch(/1 message since 31 Jan.*begins on 31 Jan.*no longer shows older messages/s)
  expect(textOf(await team.ask('team', '/slo report checkout 2026-12'))).toContain('No record: checkout')
})

test("40 channels' past stays within the limit on looks at channels, and one that turns shared is left out", async () => {
  await using team = await openSlackTeam()
  const changes = changesOf(team)
  for (const nth of numbers(40)) {
    team.setClock(`05-01 09:${nth + 10}`)
    await changes.sayIn(await changes.add(`inc-${nth}`), `note ${nth}`)
  }
  team.setClock('05-20 09:00')
  for (const line of ['/slo watch', '/slo watch inc-*']) await team.ask('team', line)
  await team.orderPast(30)
  team.alter('conversations.info', ({ body }) => {
    const channel = body.channel as Fields
    return { body: { ...body, channel: { ...channel, is_ext_shared: channel.name === 'inc-39' } } }
  })
  const looks = allowEachMinute(team, 'conversations.info', 50)

  expect(await tickFor(team, 55, 21)).toMatch(/in 39 messages.*#inc-39 \(another company/s)
  expect([looks.refused, team.model.readings.length, notesRead(team)]).toEqual([0, 39, 39])
})

test.each([
  ['public', 'I found 1 outage'],
  ['shared', 'I found no new outage'],
] as const)('a paid reading waits until Slack says that its channel is %s', async (state, expected) => {
  await using team = await openSlackTeam()
  await team.write('incident', at('04-20 10:21'), 'checkout was down 10:00-10:20')
  for (const line of ['/slo watch', '/slo watch #outages']) await team.ask('team', line)
  await team.orderPast(30)
  team.model.reads(async (turns) => {
    await team.turn('incident', 'unknown')
    return finds({ outages: ['2027-04-20 10:00-10:20 100%'] })(turns)
  })
  await tickFor(team, 2)
  await team.turn('incident', state)

  expect(await tickFor(team, 2)).toContain(expected)
  expect(team.model.readings).toHaveLength(1)
})
