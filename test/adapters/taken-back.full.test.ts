// What a watch took from a message goes when its author takes it back, through Bolt and discord.js.

import { describe, expect, test } from 'vitest'
import { finds } from '../support/readings.ts'
import { PLATFORMS } from './channels.ts'
import { openWatchedTeam, textOf } from './watched-team.ts'
import { allStored } from './whole-bot.ts'

const CAUSE = 'the zebrafish import filled the pool'
const FOUND = finds({
  outages: [{ phases: '14:00-14:30 100%', title: 'Checkout down after zebrafish import', from: 'was down' }],
  lines: [
    { kind: 'cause', text: 'The zebrafish import exhausted the pool', from: 'filled' },
    { kind: 'action', text: 'restarted the okapi', from: 'okapi' },
  ],
})

describe.each(PLATFORMS)('on %s', (platform) => {
  async function openWithTalk() {
    const team = await openWatchedTeam(platform)
    for (const line of ['/nines zone UTC', '/slo set checkout 99.9 30d open', '/slo watch #outages'])
      await team.ask('team', line)
    team.setClock('05-03 14:31')
    const thread = await team.say('incident', 'checkout was down 14:00-14:30, we restarted the okapi')
    team.setClock('05-03 14:32')
    const cause = await team.say('incident', CAUSE, thread)
    team.model.reads(FOUND, finds({}))
    return { ...team, thread, cause, kept: async () => allStored(await team.store()) }
  }
  async function openWithFinding() {
    const team = await openWithTalk()
    expect(textOf(await team.tickAt('05-03 15:30'))).toContain('zebrafish')
    expect(await team.kept()).toMatch(
      /after zebrafish import.*import exhausted|import exhausted.*after zebrafish import/,
    )
    return team
  }

  describe.each([true, false])('while the watch is on: %s', (isOn) => {
    test.each(['deleted', 'edited away'])('a title and a line go once their words are %s', async (how) => {
      await using team = await openWithFinding()
      if (!isOn) await team.ask('team', '/slo watch off #outages')
      const reads = team.reads()
      const seen = await (how === 'deleted'
        ? team.remove(team.cause)
        : team.edit(team.cause, CAUSE.replace('zebrafish', 'nightly')))
      if (!isOn) expect(team.reads()).toBe(reads)
      const card = textOf([...seen, ...(await team.tickAt('05-03 15:31'))])

      expect(card).toMatch(/^(?!.*zebrafish)checkout was down/s)
      expect(await team.kept()).toMatch(/^(?!.*zebrafish).*okapi/)
    })
  })

  test('an edit that takes none of their words out leaves them', async () => {
    await using team = await openWithFinding()
    await team.edit(team.cause, 'I think the zebrafish imports filled up our pool')
    await team.tickAt('05-03 16:00')

    expect(await team.kept()).toMatch(
      /after zebrafish import.*import exhausted|import exhausted.*after zebrafish import/,
    )
  })

  test('a password or a key reaches no model', async () => {
    await using team = await openWithTalk()
    const secret = ['Maple', 47, 'Tundra'].join('')
    for (const text of [`pw: ${secret}`, `password for the prod db is ${secret}`, `try whsec_${secret}${secret}`])
      await team.say('incident', text)
    await team.tickAt('05-03 15:30')

    expect(team.read().match(/masked-secret/g)).toHaveLength(3)
    expect(team.read()).not.toContain(secret)
  })

  test('they go after Log too', async () => {
    await using team = await openWithTalk()
    const card = (await team.tickAt('05-03 15:30')).find(({ text }) => text.includes('zebrafish'))
    await team.press(card, card?.buttons.find(({ label }) => label.startsWith('Log'))?.label ?? '')
    await team.remove(team.cause)
    const seen = [...(await team.ask('team', '/slo review 1')), ...(await team.ask('team', '/slo incidents'))]

    expect(textOf(seen)).toMatch(/^(?!.*zebrafish).*okapi/s)
  })

  test('an edit during the reading counts too', async () => {
    await using team = await openWithTalk()
    team.model.reads(async (request) => {
      await team.edit(team.cause, 'never mind')
      return FOUND(request)
    }, finds({}))
    for (const time of ['05-03 14:50', '05-03 15:10']) await team.tickAt(time)

    expect(await team.kept()).toMatch(/^(?!.*zebrafish).*okapi/)
  })

  test("a title goes with its author's data", async () => {
    await using team = await openWithFinding()
    await team.askAsWriter('team', '/nines privacy delete')

    expect(await team.kept()).not.toContain('zebrafish')
  })

  if (platform === 'Discord')
    test("a deleted thread takes its messages' lines along", async () => {
      await using team = await openWithFinding()
      await team.removeThread?.(team.thread)

      expect(await team.kept()).not.toContain('zebrafish')
    })
})
