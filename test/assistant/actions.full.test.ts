// The assistant and its readings with actions that have two owners, or no incident.

import { expect, test } from 'vitest'
import { mention } from '../../src/lib/format/mentions.ts'
import { createChannels } from '../support/company.ts'
import { openTeamWithModel, running } from '../support/scripted-model.ts'
import { finding, openTalkingTeam, phase } from './talking.ts'

const LEADS = { place: 'leads', thread: 'T' }

test('the assistant adds an action for two without an incident, and later knows of it', async () => {
  const team = await openTeamWithModel()
  await team.say('/slo log checkout 14:00-14:10')
  const command = '/slo note incident=none kind=action text="one shared pooler" owner="me and Tom"'
  await team.ask('me and Tom will set up one shared pooler', running(command), LEADS)

  const { answer } = await team.say('/slo actions incident=none')
  expect(answer.actions).toMatchObject([{ text: 'one shared pooler', owners: ['@Mia', 'Tom'] }])
  expect((await team.ask('what does Tom owe?', [{ text: 'One.' }], { thread: 'U' })).sent).toContain(
    '1 open action without an incident',
  )
})

test("the model of another channel gets nothing of a private one's actions, even after their owner's list", async () => {
  const team = await openTeamWithModel({}, createChannels({ visibility: { secret: 'private' } }))
  const who = { ...LEADS, isIn: async () => true }
  await team.say('/slo action add rotate the zebra key, me', { place: 'secret' })
  expect((await team.say('/slo actions mine', who)).text).toContain('zebra')
  const asked = await team.ask('what is on my plate this week?', running('/slo actions owner=me'), who)

  expect(asked.sent).toContain('/slo actions mine')
  expect(`${asked.sent} ${asked.text}`).not.toMatch(/zebra|without an incident/)
})

test.each([
  [`${mention('ben')} and Tom`, { text: 'add a pooler', owners: [expect.any(String), 'Tom'] }],
  ['Tom and Zed', { owners: ['Tom'] }],
  ['Ana, Tom and Priya', { text: 'add a pooler (Ana, Tom and Priya)' }],
])('a reading that gives an action to %s only names people from the talk', async (owner, expected) => {
  const team = await openTalkingTeam('questions')
  await team.talk('checkout was down 14:00-14:10, I will add a pooler with Ana, Tom and Priya')
  const written = owner.replace(mention('ben'), '@1')
  team.model.reads(
    finding(
      'pooler',
      { phases: [phase('14:00', '14:10')] },
      { kind: 'action', text: 'add a pooler', owner: written },
    ),
  )
  await team.askThere('what did that cost?')

  expect((await team.say('/slo actions')).answer.actions).toMatchObject([expected])
})
