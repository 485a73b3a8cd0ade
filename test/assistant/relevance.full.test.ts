// What the model gets of a whole company's record, for an answer and for a reading.

import { expect, test } from 'vitest'
import { saveChange } from '../../src/features/record/change.ts'
import { openReader } from '../../src/features/record/reader.ts'
import { added, newEntry } from '../../src/features/record/rows.ts'
import { openTalkingTeam } from './talking.ts'

type Team = Awaited<ReturnType<typeof openTalkingTeam>>

const LEADS = { place: 'leads', thread: 'T' }
const BIG = { NINES_MODEL_CONTEXT: '32000' }
const NAMES = Array.from({ length: 58 }, (_, nth) => `api-${nth + 10}`)

/** Beside checkout, 59 teams have an SLO. Each has had a short outage with a cause, and only zebra is over budget. */
async function addTeams(team: Team): Promise<void> {
  for (const name of [...NAMES, 'zebra']) {
    const there = { place: name, thread: 'T' }
    await team.say(`/slo set ${name} 99.9 30d`, there)
    await team.say(`/slo log ${name} ${name === 'zebra' ? '2027-04-20 08:00-10:00' : '08:00-08:01'}`, there)
    await team.say(`/slo note cause: the disk of ${name}`, there)
  }
}

async function materialFor(team: Team, message: string, who = { thread: message }): Promise<string> {
  await team.ask(message, [{ text: 'Noted.' }], who)
  return team.model.requests[0]?.[1] ?? ''
}

async function readingFor(team: Team, words: string, place = 'team'): Promise<string> {
  team.model.reads({})
  await team.talk(words, { place, thread: words })
  await team.askThere('so?', team.inThread(words, place))
  return team.model.readings[0]?.[1] ?? ''
}

test("among 60 SLOs the model gets the named one and the one over budget, and a team's request hardly grows", async () => {
  const team = await openTalkingTeam('questions', BIG)
  await team.say('/slo log checkout 09:00-09:05')
  const alone = [await materialFor(team, 'all well?'), await readingFor(team, 'hello')] as const
  await addTeams(team)

  const forLeads = await materialFor(team, 'what should we look at?', LEADS)
  expect(forLeads).toMatch(/^zebra: 99.9%.*\n.*no, too little is left/m)
  expect(forLeads).toMatch(/look up: .* and 44 more\./)
  expect(forLeads).not.toMatch(/^api-55: /m)
  expect(await materialFor(team, 'and api-55?', LEADS)).toMatch(/^api-55: 99.9%/m)
  expect(await materialFor(team, 'why is that?', LEADS)).toContain('the disk of api-55')

  const forTeam = await materialFor(team, 'all fine?')
  expect(forTeam).toMatch(/^checkout: .*^zebra: /ms)
  expect(forTeam).not.toContain('the disk of api')
  expect(forTeam.length - alone[0].length).toBeLessThan(900)

  const reading = await readingFor(team, 'hi')
  expect(reading).toContain('The record has 59 more outages')
  expect(reading.length - alone[1].length).toBeLessThan(600)
  expect(await readingFor(team, 'api-12 again?', 'incidents')).toContain('the disk of api-12')
})

test("1,500 open actions don't push out outages", async () => {
  const team = await openTalkingTeam('questions')
  const days = ['01', '02', '03', '04', '05']
  for (const day of days) await team.say(`/slo log checkout 2027-05-${day} 09:00-09:01`)
  const context = { asker: team.askerOf({}), store: team.parts.store, thread: {}, zones: { get: async () => 'UTC' } }
  const reader = await openReader(context)
  const edits = (await reader.queries.find('review', { workspace: 'acme' })).flatMap(({ id: review }) =>
    Array.from({ length: 300 }, (_, nth) =>
      added('line', newEntry({ review, kind: 'action', text: `Write runbook number ${nth} for the pager` }, reader)),
    ),
  )
  await saveChange({ edits, summary: 'add actions' }, reader)

  const material = await materialFor(team, 'all well?')
  const reading = await readingFor(team, 'hello')
  for (const [nth, day] of days.entries()) {
    expect(material).toContain(`#${nth + 1} on checkout`)
    expect(reading).toContain(`2027-05-${day} 09:00`)
  }
  for (const request of [material, reading]) expect(request).toContain('Write runbook')
  expect(material).toContain("300 open actions that didn't fit")
})
