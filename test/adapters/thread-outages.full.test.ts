// What a question makes of the talk in a thread that nobody watches, through Bolt and discord.js.

import { describe, expect, test } from 'vitest'
import { finds } from '../support/readings.ts'
import { at, openCalendarTeam, setClock, type Team, textOf } from './calendar.ts'
import { type Channel, openWorkspace, PLATFORMS } from './channels.ts'
import type { Seen } from './contract.ts'
import { startModel } from './whole-bot.ts'

const ANSWER = { text: 'Go ahead.' }
const REPORT = 'checkout was down 10:00-10:30, 40% of requests failed'
const CAUSE = 'v412 shrank the pool'
const CAUSE_LINE = { kind: 'cause', text: CAUSE, from: 'v412' }

/** Two people talk of an outage, and a third asks for its cost. */
async function askAfterOutage(
  team: Team,
  channel: Channel,
): Promise<{ thread: string; cause: string; answer: Seen[] }> {
  const thread = await team.write(channel, at('05-03 10:35'), REPORT)
  const cause = await team.write(channel, at('05-03 10:40'), `${CAUSE}, see password=hunter2hunter2`, thread)
  setClock('05-03 11:00')
  team.model.reads(finds({ outages: ['10:00-10:30 40%'], lines: [CAUSE_LINE] }))
  return { thread, cause, answer: await team.ask(channel, 'what did that cost us?', thread, ANSWER) }
}

describe.each(PLATFORMS)('on %s', (platform) => {
  test.each(['refused', 'rate limit'] as const)("a thread that can't be read holds deploys: %s", async (how) => {
    await using team = await openCalendarTeam(platform)
    const thread = await team.write('team', at('04-01 07:00'), 'checkout is down')
    team.fail(how, 'team', thread)

    expect(textOf(await team.ask('team', 'can we deploy?', thread, ANSWER))).toMatch(/^That depends.*couldn't read/s)
    expect(await team.gate()).toBe(409)
  })

  test('an edit that makes the outage larger closes the gate at the next question', async () => {
    await using team = await openCalendarTeam(platform)
    const { thread } = await askAfterOutage(team, 'team')
    expect(await team.gate()).toBe(200)

    setClock('05-03 12:00')
    await team.edit(thread, 'checkout was down 10:00-11:00, 90% of requests failed')
    team.model.reads(finds({ outages: [{ phases: '10:00-11:00 90%', from: '90%' }] }))
    await team.ask('team', 'can we deploy?', thread, ANSWER)
    expect(await team.gate()).toBe(409)
  })

  test("a relapse in an incident's own channel holds the team's deploys, though the outage is logged", async () => {
    await using team = await openCalendarTeam(platform)
    const { thread, answer } = await askAfterOutage(team, 'incident')
    await team.press(answer, /^Log \d/)
    expect(await team.gate()).toBe(200)

    await team.write('incident', at('05-03 12:55'), 'down again 12:05-12:52, all requests failed')
    setClock('05-03 13:00')
    team.model.reads(finds({ outages: ['10:00-10:30 40%; 12:05-12:52 100%'] }))
    const verdict = await team.ask('incident', 'can we deploy?', thread, ANSWER)
    expect(await team.gate()).toBe(409)

    await team.press(verdict, /^Update #1/)
    expect(textOf(await team.ask('team', '/slo deploy'))).toMatch(/^No.*Over budget by 16 minutes/)
  })

  test("the team gets a thread's cause without a press or a secret, and the Undo of Log leaves it", async () => {
    await using team = await openCalendarTeam(platform)
    const { answer } = await askAfterOutage(team, 'incident')
    const atHome = async (): Promise<string> => textOf(await team.ask('team', '/slo review summary incident=1'))
    expect(await atHome()).toContain(CAUSE)

    const receipt = await team.press(answer, /^Log \d/)
    await team.press(
      receipt.filter((each) => team.whereIs(each) !== 'team' && textOf([each]).includes('Logged')),
      'Undo',
    )
    expect(await atHome()).toMatch(/30 minutes.*unconfirmed.*v412/s)
    expect(JSON.stringify([team.payloads(), team.model.readings])).not.toContain('hunter2')
  })

  test('deleting a message erases the line that it gave, and leaves the outage', async () => {
    await using team = await openCalendarTeam(platform)
    const { thread, cause } = await askAfterOutage(team, 'team')
    const summary = async (): Promise<string> => textOf(await team.ask('team', '/slo review summary', thread))
    expect(await summary()).toContain(CAUSE)

    await team.remove(cause)
    expect(await summary()).toMatch(/^(?!.*v412).*30 minutes/s)
  })

  test("logging on a private channel's open SLO doesn't name that channel", async () => {
    await using team = await openCalendarTeam(platform)
    await team.create('zebra')
    await team.source.join?.(team.id, team.ids.new)
    await team.turn('new', 'private')
    await team.ask('new', '/slo set search 99.9 30d open')
    const thread = await team.write('team', at('04-01 07:35'), 'search was down 07:00-07:30')
    team.model.reads(finds({ outages: [{ slo: 'search', phases: '07:00-07:30 100%' }] }))
    const answer = await team.ask('team', 'what did that cost us?', thread, ANSWER)
    const seen = [...answer, ...(await team.press(answer, /^Log \d/))]
    const outside = JSON.stringify(seen.filter((each) => team.whereIs(each) !== 'new'))

    expect(outside).toContain('Logged #1')
    expect(outside).not.toMatch(new RegExp(`zebra|${team.ids.new}`))
  })

  test("a retro's postmortem is written from the outage's own thread too", async () => {
    await using team = await openCalendarTeam(platform)
    await askAfterOutage(team, 'team')
    const retro = await team.write('team', at('05-04 10:00'), "Retro for yesterday's outage")
    setClock('05-04 10:30')
    team.model.reads(finds({ about: 'o1' }))
    await team.ask('team', 'write the postmortem', retro, { commands: ['/slo write postmortem'] }, { text: '# Pool' })

    expect(team.model.requests.at(-1)?.join()).toContain(CAUSE)
    expect(team.model.requests.join()).not.toContain('hunter2')
  })

  test('a model alone reads no thread, unless the operator has allowed that', async () => {
    const model = await startModel()
    await using team = await openWorkspace(platform, { env: { ...model.env, NINES_READ_THREADS: undefined } })
    await team.ask('team', '/slo set checkout 99.9 30d')
    const thread = await team.write('team', Date.now() - 60_000, 'the zebra is down')
    model.says({ text: "I can't tell." })
    for (const question of ['what did that cost us?', 'can we deploy?']) await team.ask('team', question, thread)

    expect(textOf(await team.ask('team', '/slo catch-up', thread))).toContain('NINES_READ_THREADS=questions')
    expect(team.reads()).toBe(0)
    expect([...model.requests, ...model.readings].join()).toMatch(/^(?!.*zebra).*can we deploy/s)
  })
})
