// An action needs no incident, and then works like any other.

import { describe, expect, test } from 'vitest'
import { openCompany } from '../../../support/company.ts'
import { beginReview } from '../../../support/review.ts'
import { GUEST, openTeam, type Who } from '../../../support/team.ts'

const DAY = 24 * 60
const LEADS = { place: 'leads' }
const POOLER = '/slo action add one shared pooler for all teams, Ben and Kai, by Friday'

async function withOutage() {
  const team = await openCompany({ teams: { team: ['portal 99.9'] }, visibility: { secret: 'private' } })
  await beginReview(team, ['/slo log portal yesterday 10:00-10:20'], { thread: 'review' })
  const texts = async (line: string, who?: Who): Promise<string[]> =>
    (await team.say(line, who)).answer.actions.map(({ text }: { text: string }) => text)
  return { ...team, texts }
}

describe('where a new action goes', () => {
  test.each([LEADS, { ...LEADS, thread: 'T' }])("it stays out of another team's review (%o)", async (who) => {
    const team = await withOutage()
    const added = await team.say(POOLER, who)
    await team.wait(1)

    expect(added.text).toContain('Added action 1, without an incident')
    expect(await team.texts('/slo actions 1')).toEqual([])
    expect(team.posts.filter(({ place }) => place === 'leads')).toEqual([])
  })

  test('a workspace needs no incident at all', async () => {
    const team = await openTeam()
    expect((await team.say(POOLER)).answer.lines).toMatchObject([{ owners: ['Ben', 'Kai'], due: '2027-05-07' }])
  })

  test('it goes to the incident that the channel has just logged, and a button takes it out', async () => {
    const team = await withOutage()
    const added = await team.say(POOLER)
    expect(added.text).toContain('Added #1, action 1')

    expect((await team.press(added, 'Not for this incident')).text).toContain('without an incident')
    expect(await team.texts('/slo actions 1')).toEqual([])
    expect(await team.texts('/slo actions')).toHaveLength(1)
  })

  test('days later it has no incident, and a button moves it there', async () => {
    const team = await withOutage()
    await team.wait(3 * DAY)
    const added = await team.say(POOLER)
    expect(added.text).toContain('without an incident')

    await team.press(added, 'Move to #1')
    expect(await team.texts('/slo actions 1')).toHaveLength(1)
  })

  test("in a review's thread it's that review's however old, unless it says none", async () => {
    const team = await withOutage()
    await team.wait(30 * DAY)
    const who = { thread: 'review' }

    expect((await team.say('/slo action add hire a DBA incident=none', who)).text).toContain('without an incident')
    expect((await team.say(POOLER, who)).text).toContain('Added #1, action 1')
  })
})

describe('an action without an incident', () => {
  test('has a number that no other like it has, by which it can be changed', async () => {
    const team = await withOutage()
    await team.say(POOLER, LEADS)
    await team.say('/slo action add book an offsite', { place: 'random' })
    expect((await team.say('/slo action add hire a DBA', { ...LEADS, thread: 'T' })).text).toContain('action 3')

    expect((await team.say('/slo action done 1', { ...LEADS, thread: 'T' })).text).toContain(
      'Closed action 1: one shared',
    )
    expect((await team.say('/slo line incident=none line="action 2" owner=Ana')).text).toContain('offsite (Ana)')
    expect((await team.say('/slo action postpone DBA to Monday', LEADS)).text).toContain('due Mon 10 May')
    await team.press(await team.say('/slo action drop 3', LEADS), 'Undo')
    expect(await team.texts('/slo actions incident=none')).toEqual(['hire a DBA', 'book an offsite'])
  })

  test("isn't taken for an incident's action of the same number", async () => {
    const team = await withOutage()
    await team.say('/slo note #1 action: add fencing')
    await team.say('/slo action add hire a DBA incident=none')

    expect((await team.say('/slo action done 1')).buttons.map(({ label }) => label)).toEqual([
      'action 1: hire a DBA',
      '#1, action 1: add fencing',
    ])
  })

  test('is in reminders, the weekly post, the report and the export, and stays for years', async () => {
    const team = await withOutage()
    await team.say('/slo weekly mon 09:00', LEADS)
    await team.say(POOLER, LEADS)
    const posted = (): string | undefined => team.posts.findLast(({ place }) => place === 'leads')?.text
    await team.wait(17 * 60)
    expect(posted()).toMatch(/due today.*pooler/s)
    await team.wait(3 * DAY - 59)

    expect(posted()).toMatch(/portal.*Action 1: one shared pooler/s)
    expect((await team.say('/slo report', LEADS)).text).toContain('Action 1: one shared pooler')
    await team.wait(800 * DAY)
    expect((await team.say('/slo actions csv', LEADS)).text).toContain(
      ',1,one shared pooler for all teams,Ben and Kai',
    )
  })

  test("isn't denied by a team's empty list", async () => {
    const team = await withOutage()
    await team.say(POOLER, LEADS)
    expect((await team.say('/slo actions Ben')).text).toContain('This team has no open actions for Ben.')
  })

  test('stays in a private channel, and a guest only gets those of their channel', async () => {
    const team = await withOutage()
    await team.say('/slo action add rotate the zebra key', { place: 'secret' })
    await team.say(POOLER, LEADS)

    expect(await team.texts('/slo actions incident=none')).toEqual(['one shared pooler for all teams'])
    expect((await team.say('/slo line incident=none line="action 1" to=done')).text).not.toContain('zebra')
    expect(await team.texts('/slo actions incident=none', GUEST)).toEqual([])
    expect(await team.texts('/slo actions incident=none', { ...GUEST, ...LEADS })).toHaveLength(1)
  })
})
