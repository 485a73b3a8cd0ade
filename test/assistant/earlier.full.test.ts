// With a model, an earlier outage is also found in other words, and a postmortem's model gets it.

import { expect, test } from 'vitest'
import { finding, openTalkingTeam, phase } from './talking.ts'

const PAY = { place: 'pay' }
const OTHER_WORDS = 'our PSP had a bad afternoon'
const SAME_WORDS = 'Stripe had an outage in Europe'

async function company(setting: 'questions' | 'watch' = 'questions') {
  const team = await openTalkingTeam(setting)
  await team.say('/slo set billing 99.9 30d', PAY)
  await team.say('/slo log billing 2027-04-12 14:00-14:30', PAY)
  await team.say(`/slo note #1 cause: ${SAME_WORDS}`, PAY)
  await team.say('/slo note #1 action: add a second provider', PAY)
  return team
}

async function giveCause(team: Awaited<ReturnType<typeof company>>, cause: string, answer: object) {
  await team.say('/slo log checkout 09:00-09:30', { thread: 'T' })
  team.model.reads({ about: 'o1', lines: [{ id: 'l9', outage: 'o1', kind: 'cause', text: cause, from: [1] }] })
  return team.ask(`it turns out that ${cause}`, [answer])
}

test.each(['-', 'Noted.'])('the model picks a cause in other words, beside the text "%s"', async (text) => {
  const team = await company()
  const reply = await giveCause(team, OTHER_WORDS, { text, sources: ['same as #1'] })
  expect(reply.sent).toContain(`#1: ${SAME_WORDS}`)
  expect(team.model.requests).toHaveLength(1)
  expect(reply.text).toMatch(/looks like #1 on billing.*add a second provider/)
  expect((await team.say('/slo review 2')).answer.repeats).toBeUndefined()

  await team.press(reply, 'It repeats #1')
  expect((await team.say('/slo review 2')).answer.repeats).toBe(1)
})

test("it can only pick what it was offered, and isn't asked again", async () => {
  const team = await company()
  expect((await giveCause(team, OTHER_WORDS, { text: 'Noted.', sources: ['#1'] })).text).not.toContain('looks like')
  const later = await team.ask('what now?', [{ text: 'Wait.', sources: ['same as #1'] }])
  expect(`${later.sent} ${later.text}`).not.toMatch(/Earlier causes|looks like/)
})

test("the same words are brought up once, and need no model's help", async () => {
  const { text, sent } = await giveCause(await company(), SAME_WORDS, { text: '-', sources: ['same as #1'] })
  expect(text.match(/looks like #1/g)).toHaveLength(1)
  expect(sent).not.toContain('Earlier causes')
})

test('a cause that a watch has found is brought up on the card', async () => {
  const team = await company('watch')
  await team.say('/slo watch on', { manager: true })
  team.model.reads(finding('down', { phases: [phase('16:00', '16:20')] }, { kind: 'cause', text: SAME_WORDS }))
  await team.talk(`checkout was down from 16:00 to 16:20. ${SAME_WORDS}`)
  for (const minutes of [10, 10, 1]) await team.wait(minutes)

  const card = [...team.posts, ...team.edits].findLast(({ text }) => text.includes('#2 on checkout'))
  expect(card?.text).toContain('This looks like #1 on billing')
  expect(card?.buttons.map(({ label }) => label)).toContain('It repeats #1')
})

test.each([
  ['open', true],
  ['closed', false],
])("a postmortem's model gets the outage like it from an %s channel: %s", async (state, isGiven) => {
  const team = await company()
  await team.say('/slo exclude 1 the quokka clause', PAY)
  if (state === 'closed') await team.say('/slo share off', PAY)
  const thread = { ...PAY, thread: 'T' }
  await team.say('/slo log billing 09:00-09:30', thread)
  await team.say(`/slo note cause: ${SAME_WORDS}`, thread)
  const { sent } = await team.ask('/slo write postmortem', [{ text: '# Postmortem' }], thread)

  expect(sent).toContain('#2 on billing')
  for (const words of ['seems to have had the same cause', 'add a second provider', 'quokka clause'])
    expect(sent.includes(words), words).toBe(isGiven)
})
