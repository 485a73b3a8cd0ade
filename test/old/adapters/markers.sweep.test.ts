// Runs every command that people can type, and the buttons that it leads to, between random changes of who can read what.
// No marker may leave its audience.

import { describe, expect, test } from 'vitest'
import { createRandom, type Random } from '../../../src/math/random.ts'
import { commands } from '../../../src/features.ts'
import type { Seen } from '../../adapters/contract.ts'
import { sampleOf } from '../../support/sweeps.ts'
import { type Channel, PLATFORMS } from './channels.ts'
import { isDirect, type MarkedTeam, openMarkedTeam, type State } from './marked-team.ts'

const SEED = process.env.SEED ?? '1'
/** Some commands delete what the others need, so each round has a new workspace. */
const ROUNDS = 12
const MOST_PRESSES_IN_A_ROW = 3

const STATES: Record<(typeof PLATFORMS)[number], readonly State[]> = {
  Slack: ['public', 'public', 'private', 'private', 'shared', 'shared', 'invited', 'unknown'],
  Discord: ['public', 'private'],
}

/** Each subcommand that people can type, by its example, and again on the private channel's SLO. */
const COMMANDS = commands.flatMap((command) =>
  Object.entries(command.subcommands).flatMap(([name, { hidden, example, options }]) => {
    if (hidden === 'plumbing') return []
    const bare = `/${command.name} ${name}`
    const line = example ?? bare
    const onPayroll = line.replace(/checkout|(?<= )99\.\d+%?/, 'payroll')
    return [...new Set([line, onPayroll === line && 'name' in options ? `${bare} name=payroll` : onPayroll])]
  }),
)
const QUESTIONS = [
  'so what do you make of all that?',
  'write the postmortem',
  'how much budget is left on payroll?',
  'what is a blorp?',
  '/slo audit checkout',
  '/slo deploy checkout',
  '/slo report checkout',
  '/budget burn payroll',
  '/availability payroll > db 99.9',
]
const WRITES = [
  'lesson: mind the §',
  'action: replace the §',
  'title: the § outage',
  '/slo exclude checkout 1 the § does not count',
  '/slo override checkout 1h shipping the §',
  '/slo line cause 1: the § broke',
  '/slo line lesson 1: watch the §',
  '/slo line action 1: repair the §',
  '/slo line line="action 2" ticket=https://tracker.invalid/§',
]

function createPlayer(team: MarkedTeam, states: readonly State[], random: Random) {
  const pressed = new Set<string>()
  const anyChannel = (): Channel => random.pick(['team', 'incident'])
  const changeReaders = () => team.turn(anyChannel(), random.pick(states))

  /** Share is pressed each time, and any other button once a round. */
  async function pressAll(on: Seen, from: Channel, step: string, left = MOST_PRESSES_IN_A_ROW): Promise<void> {
    const channel = team.channelOf(on) ?? from
    if (channel === 'new' || isDirect(on)) return
    if (on.how === 'form' && on.handle) await team.fill(channel, on, step)
    for (const { label, token } of left > 0 ? on.buttons : []) {
      const key = `${channel} ${token.includes('~') ? label : token.replace(/=[^&]*/g, '')}`
      if (!token || (label !== 'Share' && pressed.has(key))) continue
      pressed.add(key)
      if (random.below(4) === 0) await changeReaders()
      for (const next of await team.press(channel, on, label, step))
        await pressAll(next, channel, `${step} [${label}]`, left - 1)
    }
  }

  /** Somebody writes a marker, and both channels look at the review. */
  async function write(): Promise<void> {
    await changeReaders()
    const channel = anyChannel()
    await team.ask(channel, '/slo review incident=1 name=checkout')
    await team.ask(channel, random.pick(WRITES).replace('§', team.marker(channel)))
    if (random.below(3) === 0) await team.chat(anyChannel())
    if (random.below(3) === 0) await team.wait(random.pick([20, 600]))
    await team.ask(channel === 'team' ? 'incident' : 'team', '/slo review incident=1 name=checkout')
  }
  return { anyChannel, pressAll, write }
}

describe.each(PLATFORMS)('on %s', (platform) => {
  const rounds = Array.from({ length: ROUNDS }, (_, round) => round)

  test.each(sampleOf(rounds, 6))('no marker leaves its audience in round %i', { timeout: 240_000 }, async (round) => {
    const random = createRandom(`${SEED} ${platform} ${round}`)
    await using team = await openMarkedTeam(platform)
    const { anyChannel, pressAll, write } = createPlayer(team, STATES[platform], random)
    // The watch reads before a change of readers can end it.
    await team.chat('incident')
    await team.wait(20)
    const lines = [...COMMANDS.filter((_, at) => at % ROUNDS === round), ...QUESTIONS]

    for (const line of random.order(lines)) {
      await write()
      const channel = anyChannel()
      for (const seen of await team.ask(channel, line)) await pressAll(seen, channel, line)
      // Discord's commands take named options, and its private replies only come from buttons here.
      if (platform === 'Slack' && line.startsWith('/'))
        for (const seen of await team.command(line)) await pressAll(seen, 'team', line)
    }

    expect(team.leaks).toEqual([])
    expect([...team.shown]).toEqual(expect.arrayContaining(['new 37.3%', 'new 99.731', 'team zqcbbc']))
  })
})
