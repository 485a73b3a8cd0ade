// Bad news about an incident counts until somebody answers it, whatever happens to that incident. The budget is 43.2 minutes.

import { describe, expect, test } from 'vitest'
import { saveChange } from '../../../src/features/record/change.ts'
import { impactOf, timedPhase } from '../../../src/features/record/phases.ts'
import { findIncidents, openReader } from '../../../src/features/record/reader.ts'
import { updateCall } from '../../../src/features/record/refs.ts'
import { addedNews, originOf } from '../../../src/features/record/rows.ts'
import type { Incident, Phase } from '../../../src/store/record.ts'
import { openCompany } from '../../support/company.ts'
import { GUEST, openTeam, type Team, type Who } from '../../support/team.ts'

const at = (time: string): number => Date.parse(`${time.includes('T') ? time : `2027-05-06T${time}`}Z`)
const ended = (from: string, to: string, percent = 100): Phase =>
  timedPhase(at(from), at(to), impactOf({ percent }), 0)
const goingOn = (from: string, lastSign: string): Phase => timedPhase(at(from), null, impactOf({}), at(lastSign))

async function teamAfter(...lines: string[]): Promise<Team> {
  const team = await openCompany({ visibility: { vault: 'private' } })
  for (const line of ['set checkout 99.9 30d', ...lines])
    expect((await team.say(`/slo ${line}`)).answer.type, line).not.toBe('refusal')
  return team
}

async function find(team: Team, number: number, who: Who = {}) {
  const zones = { get: async () => 'UTC' }
  const reader = await openReader({ asker: team.askerOf(who), store: team.parts.store, thread: {}, zones })
  const [incident] = (await findIncidents(reader, { number })) as [Incident]
  return { reader, incident }
}

/** Saves what a sentence or a reading would. */
async function tell(team: Team, number: number, phases: readonly Phase[], who: Who = {}): Promise<void> {
  const { reader, incident } = await find(team, number, who)
  const edits = [addedNews(incident, { ...incident, phases, counts: 'yes' }, originOf(reader.slos[0], reader))]
  await saveChange({ edits, summary: 'keep that' }, reader)
}

const verdict = async (team: Team): Promise<string> => (await team.gate()).verdict

/** In minutes. */
const feared = async (team: Team): Promise<number> =>
  (2592 - (await team.gate()).unconfirmed.worstRemainingSeconds) / 60

test('news that lies behind another outage makes nothing cheaper', async () => {
  const team = await teamAfter('log checkout 10:00-10:30', 'tell when="yesterday 20m"')
  await tell(team, 2, [ended('10:00', '10:30')])

  expect(await feared(team)).toBe(50)
})

test.for([
  ['a later end', [ended('2027-04-30T23:00', '2027-05-01T02:00')], '2027-04-30 23:00'],
  ['a relapse', [ended('2027-04-20T23:00', '2027-04-20T23:30'), ended('10:00', '11:00')], '2027-04-20 23:00'],
] as const)("%s counts if it reaches from last month's incident into this month", async ([, phases, start]) => {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9 calendar month')
  await team.say(`/slo log name=checkout when="${start} 30m"`)
  await tell(team, 1, phases)

  expect(await verdict(team)).toBe('depends')
})

test.for([
  ['edit 1 end=11:00', 60],
  ['edit 1 end=10:05', 5],
  ['edit 1 phase=15:00-15:20', 50],
])('news on the impact goes for the times that /slo %s gives', async ([line, minutes]) => {
  const team = await teamAfter('log checkout 10:00-10:30 10%')
  await tell(team, 1, [ended('10:00', '10:30')])
  await team.say(`/slo ${line}`)

  expect(await feared(team)).toBe(minutes)
})

test.for(['15:50-15:55', '15:50-16:00', 'yesterday'])(
  'news on the end keeps its length after /slo edit 1 %s',
  async (times) => {
    const team = await teamAfter('log checkout 14:00-14:10')
    await tell(team, 1, [ended('14:00', '16:00')])
    await team.say(`/slo edit 1 ${times}`)

    expect(await feared(team)).toBe(120)
  },
)

test('news on a part counts beside the other part after a join', async () => {
  const team = await teamAfter('log checkout 10:00-10:20', 'log checkout 15:00-15:10', 'log checkout 16:00-16:01')
  await tell(team, 2, [ended('15:00', '15:30')])
  await team.say('/slo join 1, 2')

  expect(await feared(team)).toBe(51)
})

test('news follows its incident to another SLO', async () => {
  const team = await teamAfter('set search 99.9 30d', 'log checkout 10:00-10:20')
  await tell(team, 1, [ended('10:00', '11:00')])
  await team.say('/slo edit 1 move=search')

  expect([await team.gate('checkout'), await team.gate('search')]).toMatchObject([
    { verdict: 'yes' },
    { verdict: 'depends' },
  ])
})

test("a plan doesn't cover the time that news adds", async () => {
  const team = await teamAfter('log checkout 10:00-10:20')
  await tell(team, 1, [ended('10:00', '11:00')])
  await team.say('/slo edit 1 planned=yes')

  expect(await team.gate()).toMatchObject({ verdict: 'depends', spentSeconds: 0 })
})

test('a later sign of trouble keeps an unconfirmed outage running', async () => {
  const team = await teamAfter('set checkout 99', 'tell when="since 16:55"')
  await team.wait(90)
  await tell(team, 1, [goingOn('16:55', '18:30')])
  await team.wait(60)
  expect(await verdict(team)).toBe('depends')

  await team.wait(61)
  expect(await verdict(team)).toBe('yes')
})

describe('a relapse', () => {
  async function relapsed(from: string, more = ''): Promise<Team> {
    const team = await teamAfter('set checkout traffic="864000 a day"', `log checkout 10:00-10:10 ${more}`)
    await tell(team, 1, [ended('10:00', '10:10'), goingOn(from, '16:50')])
    return team
  }

  test.for(['', 'failed=100'])('without a length counts as too long once it has gone quiet (%s)', async (count) => {
    const team = await relapsed('16:50', count)
    await team.wait(180)

    expect(await team.gate()).toMatchObject({ verdict: 'depends', unconfirmed: { worstRemainingSeconds: null } })
  })

  test.for([
    [101, GUEST],
    [50, {}],
  ] as const)("isn't covered by a count that is corrected to %d", async ([failed, who]) => {
    const team = await relapsed('15:00', 'failed=100')
    await team.wait(180)
    await team.say(`/slo edit 1 failed=${failed}`, who)

    expect(await team.gate()).toMatchObject({ verdict: 'depends', badEvents: failed })
  })

  test("isn't ended by a guest's phase", async () => {
    const team = await relapsed('16:45')

    expect((await team.say('/slo edit 1 phase=16:45-16:55', GUEST)).text).toContain("needs a member's Yes")
    expect(await verdict(team)).toBe('depends')
  })
})

test("a private channel's news only counts there, and the team neither sees nor drops it", async () => {
  const team = await teamAfter('log checkout 10:00-10:10')
  const vault = { place: 'vault' }
  await tell(team, 1, [ended('10:00', '11:37')], vault)
  const replies = []
  for (const line of ['deploy', 'review 1', 'audit', 'report', 'edit 1 end=10:20', 'audit 1'])
    replies.push((await team.say(`/slo ${line}`)).reply)

  expect(JSON.stringify([replies, team.posts])).not.toMatch(/11:37|97 minutes/)
  expect(await verdict(team)).toBe('yes')
  expect((await team.say('/slo deploy checkout', vault)).answer.verdict).toBe('depends')
})

test('a button for other times carries no plan, which may have been taken back when it is pressed', async () => {
  const { incident } = await find(await teamAfter('log checkout 10:00-12:00 planned=yes'), 1)
  const phases = [ended('10:00', '11:30')]

  expect(updateCall(incident, { ...incident, phases }).raw.figures).not.toContain('planned')
  expect(updateCall({ ...incident, counts: 'yes' }, incident).raw.figures).toContain('planned')
})

test("an outage that has gone quiet doesn't swallow a later one in a join", async () => {
  const team = await teamAfter('tell when="since 16:55"')
  await team.wait(240)
  await team.say('/slo tell when=20:00-20:10')
  await team.say('/slo join 1, 2')

  expect((await team.gate()).unconfirmed.count).toBe(1)
  expect(await feared(team)).toBeCloseTo(15, 0)
})
