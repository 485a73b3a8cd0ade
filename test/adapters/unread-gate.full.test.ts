// The deploy gate stays shut after a question below a reported outage, however little of the talk Bolt could read.

import { expect, test } from 'vitest'
import { finds } from '../support/readings.ts'
import { at, openCalendarTeam, setClock, type Team } from './calendar.ts'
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

test.each(Object.entries(CASES))(
  'with %s, a question shuts the gate until a member settles it',
  async (name, prepare) => {
    await using team = await openCalendarTeam('Slack')
    setClock('05-03 22:00')
    const [channel, thread] = await prepare(team)
    expect(await team.gate()).toBe(200)

    // This model only finds the outage in a thread that it gets whole.
    if (name === 'two messages') team.model.reads(finds({ outages: ['19:40-21:30'] }), {})
    await team.ask(channel, 'can we deploy?', thread, { text: 'I see no problem.' })
    expect(await team.gate()).toBe(409)

    setClock('05-03 22:05')
    await team.press(await team.ask('team', '/slo deploy'), /^Don't count|^Go ahead|^It was nothing/)
    expect(await team.gate()).toBe(200)
    // That answer was about talk that Nines hadn't read yet.
    if (name === 'a rate limit') return

    // Reading the same talk again finds nothing new.
    await team.ask(channel, 'can we deploy?', thread, { text: 'I see no problem.' })
    expect(await team.gate()).toBe(200)
  },
)
