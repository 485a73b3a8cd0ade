// A team that installs the bot on 1 May, after two outages in February and April.

import { expect } from 'vitest'
import { type Found, finds } from '../../support/readings.ts'
import { direct } from '../../support/stores.ts'
import { openWatchingTeam } from './team.ts'

export const FEBRUARY = 'checkout was down 14:00-14:30, the certificate expired, I will automate the renewal'
export const APRIL = 'checkout was down 10:00-10:20, the certificate expired again, I will add an alert'

const outage = (id: string, phases: string, from: string, action: string) => ({
  outage: { id, phases, from, title: 'Certificate expired' },
  lines: [
    { kind: 'cause', text: 'the certificate expired', outage: id, from },
    { kind: 'action', text: action, outage: id, from },
  ],
})
const OUTAGES = [
  outage('o90', '2027-02-10 14:00-14:30 100%', FEBRUARY, 'automate the renewal'),
  outage('o91', '2027-04-20 10:00-10:20 100%', APRIL, 'add an alert'),
]

/** A model that finds each outage whose message is new. */
export function findsBoth(request: string): string {
  const told = OUTAGES.filter((each) => request.split('\nNEW\n')[1]?.includes(each.outage.from))
  const found: Found = { outages: told.map((each) => each.outage), lines: told.flatMap(({ lines }) => lines) }
  return finds(found)(request)
}

export async function openNewTeam({ env, ...options }: Parameters<typeof openWatchingTeam>[0] = {}) {
  const team = await openWatchingTeam({ ...options, env: { NINES_READ_PAST_DAYS: '90', ...env } })
  team.facts['inc-1'] = {}
  const february = team.write('02-10 14:31', FEBRUARY, { place: 'inc-1' })
  team.write('04-20 10:21', APRIL, { place: 'incidents', thread: 't1' })
  team.setClock('05-01 09:10')
  await team.send('/slo watch inc-*')
  team.model.reads(findsBoth)
  team.posts.length = 0
  return {
    ...team,
    february,
    async order(since = '90d', time = '05-01 10:00') {
      team.setClock(time)
      return team.press(await team.send(`/slo watch since=${since}`), /^Read the last/)
    },
    /** Ticks until the reading has nothing left to do. */
    async finish(): Promise<void> {
      for (let ticks = 0; ticks < 40; ticks++) {
        team.state.now += 6 * 60_000
        await team.main.tick()
        if ((await direct(team.config, 'select 1 from past_readings where is_due = 1')).length === 0) return
      }
    },
    /** Enough small talk in March for more than one request. */
    chatter(): void {
      for (let day = 10; day < 30; day++)
        for (const hour of [10, 11, 12]) team.write(`03-${day} ${hour}:00`, 'who wants lunch? '.repeat(45))
    },
    record: async (): Promise<string> =>
      `${await team.ask('/slo incidents 2027')}\n${await team.ask('/slo actions')}`,
  }
}

export type NewTeam = Awaited<ReturnType<typeof openNewTeam>>

export async function expectBothOnce(team: NewTeam): Promise<void> {
  expect(await team.ask('/slo checkout')).toMatch(/^23 minutes left/)
  expect(await direct(team.config, 'select 1 from review_incidents')).toHaveLength(2)
  const lines = await direct(team.config, "select text from lines where kind in ('cause', 'action') order by text")
  expect(lines.map(({ text }) => text)).toEqual([
    'add an alert',
    'automate the renewal',
    'the certificate expired',
    'the certificate expired',
  ])
}
