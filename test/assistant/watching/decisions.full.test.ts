// A watch keeps a review's decisions, each with who made it and where.

import { expect, test } from 'vitest'
import { mention } from '../../../src/lib/format/mentions.ts'
import { type FoundLine, finds } from '../../support/readings.ts'
import { direct } from '../../support/stores.ts'
import { openWatchingTeam } from './team.ts'

const RULE = 'No migrations during the day'
const REVERSAL = "I'm reversing my call, daytime migrations are fine"

async function afterDecision() {
  const team = await openWatchingTeam()
  await team.send('/slo log checkout 08:00-08:30')
  team.model.reads(finds({ about: 'o1', lines: [{ kind: 'decision', text: RULE }] }))
  await team.say('05-03 10:00', 'should we allow migrations during the day?', { thread: 'r' })
  const { link } = await team.say('05-03 10:01', 'no, migrations only at night', { thread: 'r', by: 'U3' })
  await team.tickAt('05-03 10:20')
  const decisions = () =>
    direct(
      team.config,
      "select text, author, link from lines where kind = 'decision' and is_removed = 0 order by number",
    )
  return { ...team, link, decisions }
}

test("a decision has its maker and their message, and not the question's", async () => {
  const team = await afterDecision()

  expect(await team.decisions()).toEqual([{ text: RULE, author: mention('U3'), link: team.link }])
})

test.each<[string, FoundLine[]]>([
  ['rewords it', [{ kind: 'decision', was: RULE, text: REVERSAL }]],
  ['drops it', [{ kind: 'decision', was: RULE, text: RULE, state: 'dropped' }]],
  [
    'drops it and adds another',
    [
      { kind: 'decision', was: RULE, text: '', state: 'dropped' },
      { kind: 'decision', text: 'Daytime migrations are fine' },
    ],
  ],
])('its reversal stands beside it if the model %s', async (_, lines) => {
  const team = await afterDecision()
  team.model.reads(finds({ about: 'o1', lines }))
  const { link } = await team.say('05-04 10:00', REVERSAL, { thread: 'r', by: 'U3' })
  await team.tickAt('05-04 10:20')

  expect(await team.decisions()).toMatchObject([{ text: RULE }, { text: expect.stringContaining('are fine'), link }])
})

test("one that rests on two people's words is credited to neither", async () => {
  const team = await openWatchingTeam()
  await team.send('/slo log checkout 08:00-08:30')
  const text = 'Objection: platform lacks the people to own all certs'
  team.model.reads(finds({ about: 'o1', lines: [{ kind: 'decision', text }] }))
  await team.say('05-03 10:00', "I'd rather platform owned all certs", { thread: 'r' })
  await team.say('05-03 10:01', 'objection, we lack the people for that', { thread: 'r', by: 'U3' })
  await team.tickAt('05-03 10:20')

  expect(await direct(team.config, "select text, author from lines where kind = 'decision'")).toEqual([
    { text, author: null },
  ])
})
