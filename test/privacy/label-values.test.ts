// A postmortem for which a model saw Prometheus' label values is only for members.

import { sql } from 'kysely'
import { expect, test } from 'vitest'
import { GUEST, openTeam, type Who } from '../support/team.ts'

const THREAD = { thread: 'outage' }
const POD = 'pod-quokka-7'

async function openPostmortem(hasSeries: boolean) {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9 30d')
  await team.say('/slo log checkout 14:00-14:30', THREAD)
  const files = [{ name: 'final.md', text: `# Only ${POD} failed\n\nIt ran out of memory.\n` }]
  await team.send({ say: 'here is our final postmortem', files }, THREAD)
  const sources = JSON.stringify({ lines: [], slos: [], documents: [], hasSeries })
  await (await team.parts.store()).use((db) => sql`update postmortems set sources = ${sources}`.execute(db))
  return team
}

async function shownTo(who: Who, hasSeries = true): Promise<string[]> {
  const team = await openPostmortem(hasSeries)
  const shown: string[] = []
  for (const input of [{ say: 'send me the final postmortem' }, { command: '/slo postmortems' }]) {
    const { reply, to } = await team.send(input, { ...THREAD, ...who })
    if (JSON.stringify(reply).includes(POD)) shown.push(to)
  }
  return shown
}

test.each<[string, Who]>([
  ['a guest', GUEST],
  ["another company's user", { isOutsider: true, hasOutsiders: async () => true }],
])('%s only gets a postmortem without them', async (_, who) => {
  expect(await shownTo(who, false)).toHaveLength(2)
  expect(await shownTo(who)).toEqual([])
})

test("a member gets it, but it isn't posted where another company reads", async () => {
  expect(await shownTo({})).toEqual(['place', 'asker'])
  expect(await shownTo({ hasOutsiders: async () => true }, false)).toContain('place')
  expect(await shownTo({ hasOutsiders: async () => true })).not.toContain('place')
})
