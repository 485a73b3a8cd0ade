// The deploy gate stays shut after a question below a reported outage, however little of the talk Bolt could read.

import { describe, expect, test } from 'vitest'
import { calls, wrote } from '../../support/model-server.ts'
import { finds } from '../support/readings.ts'
import { at, labelsOf, openTeam, setClock, type Team, textOf } from './calendar.ts'
import type { Channel } from './channels.ts'

async function report(team: Team, channel: Channel, thread?: string): Promise<string> {
  const first = await team.write(channel, at('05-03 19:45'), 'checkout is down since 19:40', thread)
  await team.write(channel, at('05-03 21:31'), 'checkout recovered at 21:30', thread ?? first)
  return thread ?? first
}

const later = (seconds: number): number => at('05-03 21:35') + 1000 * seconds

async function bury(team: Team, thread: string): Promise<[Channel, string]> {
  for (let nth = 0; nth < 310; nth++) await team.write('team', later(nth), 'thanks all', thread)
  return ['team', thread]
}

/** Each resolves to where the question is asked. */
const CASES: Record<string, (team: Team) => Promise<[Channel, string?]>> = {
  '310 replies': async (team) => bury(team, await report(team, 'team')),
  '310 replies that hide the report': async (team) =>
    bury(team, await report(team, 'team', await team.write('team', at('05-03 19:42'), 'anybody around?'))),
  async '21 threads'(team) {
    await report(team, 'incident')
    for (let nth = 0; nth < 20; nth++)
      await team.write('incident', later(60 + nth), 'thanks all', await team.write('incident', later(nth), 'hello'))
    return ['incident']
  },
  async 'a rate limit'(team) {
    const thread = await report(team, 'team')
    team.fail('rate limit', 'team', thread)
    return ['team', thread]
  },
  'two messages': async (team) => ['team', await report(team, 'team')],
}

describe.each(Object.entries(CASES))('with %s', (name, prepare) => {
  describe.each([
    ['can we deploy?', 'slo deploy'],
    ['what did that cost us?', 'slo measure what=cost'],
  ])('"%s" shuts the gate', (question, call) => {
    test.each([
      ['dismissed', false],
      ['logged', false],
      ['dismissed', true],
      ['logged', true],
    ])("until it's %s (model: %s)", async (how, hasModel) => {
      await using team = await openTeam('Slack', { isOpen: true, hasModel })
      setClock('05-03 22:00')
      const [channel, thread] = await prepare(team)
      expect(await team.gate()).toBe(200)

      // This model only finds the outage in a thread that it gets whole.
      if (name === 'two messages') team.model.reads(finds({ outages: ['19:40-21:30'] }))
      const answer = await team.ask(channel, question, thread, calls(call), wrote('I see no problem.'))
      expect(textOf(answer)).not.toMatch(/^Yes/)
      expect(await team.gate()).toBe(409)

      setClock('05-03 22:05')
      if (how === 'dismissed') await team.press(await team.ask('team', '/slo deploy'), /^Don't count/)
      else if (labelsOf(answer).includes('Log…'))
        await team.fill((await team.press(answer, 'Log…'))[0], { [hasModel ? 'phases' : 'other']: '19:40-21:30 10%' })
      else await team.ask(channel, '/slo log name=checkout when="2027-05-03 19:40-21:30 10%"', thread)
      expect(await team.gate()).toBe(200)
      // That dismissal was of talk that Nines hadn't read yet.
      if (name === 'a rate limit' && how === 'dismissed') return

      // Reading the same talk again finds nothing new.
      await team.ask(channel, 'can we deploy?', thread, calls('slo deploy'), wrote('I see no problem.'))
      expect(await team.gate()).toBe(200)
    })
  })
})
