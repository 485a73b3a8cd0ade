// The outages and the team that the tests of decisions share. checkout's budget is 43.2 minutes.

import { openDecidingTeam, type Team } from './team.ts'

export const LOGGED = '/slo log checkout yesterday 09:00-11:00'
export const TOLD = 'checkout was completely down yesterday from 12:00 to 14:00'
export const WITHOUT_SIZE = 'checkout had an outage on Tuesday at 11:00'
export const SUM = '99.9% over 30 days, we were down 90 minutes, how much budget is left?'
export const FIRST_NEWS = 'From 14:00 it was 50%'
/** An incident of 40 minutes in two phases. */
export const JOINED = [
  '/slo log checkout yesterday 09:00-09:30',
  '/slo log checkout yesterday 15:00-15:10',
  '/slo join 1, 2',
]
export const OVERRIDE = '/slo override checkout 2h shipping the okapi fix'

export async function teamAfter(...lines: string[]): Promise<Team> {
  const team = await openDecidingTeam({ isOpen: true })
  for (const line of lines) await team.aside(line)
  return team
}

/** Says these lines in one thread of a new team. */
export async function threadAfter(lines: readonly string[]) {
  const team = await teamAfter()
  const thread = team.thread()
  let reply = await thread.say('/slo')
  for (const line of lines) reply = await thread.say(line)
  return { team, thread, reply }
}

export const entriesOf = async (team: Team, which = '') =>
  (
    (await team.aside(`/slo audit ${which}`)).answer as unknown as {
      entries: { id: number; act: string; person: string }[]
    }
  ).entries
export const actsOf = async (team: Team, which = '') => (await entriesOf(team, which)).map(({ act }) => act).reverse()

export const HOLDS = [
  [LOGGED],
  [TOLD],
  ['checkout was down for 50 minutes today'],
  [WITHOUT_SIZE],
  ['we had 55 minutes of downtime on checkout, how much is left?'],
  ['/slo log checkout since 16:55'],
  ['/slo log checkout yesterday 09:00-09:10', 'actually it ended at 11:00'],
  ['/slo log checkout yesterday 30m', '/slo policy min=50'],
]
/** What the thread of `WITHOUT_SIZE` may go on with, and whether that is the same outage. */
export const LATER_FIGURES: [string, boolean][] = [
  ['it ended at 13:00, everything failed', true],
  ['/slo tell name=checkout when="Monday 05:00-07:00"', false],
  ['checkout was also completely down on Monday from 05:00 to 07:00', false],
  ['we had another outage on checkout on Monday, 2 hours', false],
]
