// The audit log says who gave an action another due day or owner, to those who may read that action.

import { expect, test } from 'vitest'
import { openTeam } from '../../support/team.ts'

const BEN = { person: 'ben', name: 'Ben' }
const acts = ({ answer }: { answer: { entries: { act: string }[] } }): string[] =>
  answer.entries.map(({ act }) => act)

async function open(who = {}) {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9 30d shared=open')
  await team.say('/slo log checkout 10:00-10:10', who)
  await team.say('/slo note action: rotate the leaked key', who)
  await team.say('/slo line line="action 1" owner=Priya due=2027-05-14', who)
  await team.say('/slo line incident=1 line="action 1" due=2027-05-21', { ...who, ...BEN })
  await team.say('/slo line incident=1 line="action 1" owner=Tom', who)
  return team
}

test('it names who moved or handed over an action, also after its words have left the log', async () => {
  const team = await open()

  for (const days of [0, 31]) {
    await team.wait(days * 1440)
    const { text, answer } = await team.say('/slo audit')
    expect(text).toMatch(/changed the due day of #1, action 1 \(.*14 May → .*21 May\)/)
    expect(text).toContain('changed the owner of #1, action 1.')
    expect(text).not.toMatch(/leaked|Priya|Tom/)
    expect(answer.entries).toMatchObject([
      { person: 'mia', act: 'progress', incident: 1 },
      { person: 'ben', act: 'progress', incident: 1 },
      { act: 'log' },
      { act: 'set' },
    ])
  }
})

test('an incident, an SLO or a month only gets its own', async () => {
  const team = await open()
  await team.say('/slo set search 99.9 30d')
  await team.say('/slo log search 12:00-12:10')

  expect(acts(await team.say('/slo audit 1'))).toEqual(['progress', 'progress', 'log'])
  expect(acts(await team.say('/slo audit 2'))).toEqual(['log'])
  expect(acts(await team.say('/slo audit search'))).toEqual(['log', 'set'])
  expect(acts(await team.say('/slo audit April'))).toEqual([])
})

test.each([
  ['a direct chat', { place: 'mia', direct: true }],
  ['a private thread', { thread: 'P', isPrivateThread: true }],
])("the SLO's channel learns nothing of an action in %s", async (_, who) => {
  const team = await open(who)

  expect((await team.say('/slo actions', who)).text).toContain('Tom')
  expect(acts(await team.say('/slo audit'))).toEqual(['log', 'set'])
})
