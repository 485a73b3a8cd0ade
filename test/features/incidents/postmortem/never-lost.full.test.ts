// A language model's postmortem is kept, or has a button that keeps it. One message can ask for several drafts.

import { afterAll, expect, test } from 'vitest'
import { serveModel } from '../../../support/model-server.ts'
import { GUEST, openTeam } from '../../../support/team.ts'
import { DAYS, THREAD, withWalrusOutage } from './team.ts'

const model = await serveModel()
afterAll(model.close)

const DRAFT = { text: '# Quokkas\n\nA migration jammed the walrus queue.' }
const SORRY = { text: 'You could not pay. We are sorry.' }
const ORDER = { commands: ['/slo write for=postmortem'] }
const BOTH = { commands: ['/slo write for=customers', '/slo write for=postmortem'] }
const ASKS_FOR_BOTH = { say: 'I need a customer update, and the postmortem too' }

test("one without an incident outlasts an expiry, and becomes that of the thread's outage", async () => {
  const team = await openTeam(model.env)
  await team.say('/slo set checkout 99.9 30d')
  model.says(ORDER, DRAFT)
  const draft = await team.send({ say: 'write a postmortem on the jammed queue' }, THREAD)
  expect((await team.press(draft, 'Keep it', GUEST)).text).toContain('Only a member')
  await team.press(draft, 'Keep it')
  await (await team.parts.store()).places.remove('acme', 'gone')
  await team.say('/slo log checkout 14:02-14:49', THREAD)
  await team.wait(40 * DAYS)

  expect((await team.say('/slo postmortem 1')).answer.markdown).toContain('Quokkas')
})

test("one for a review that only another team may change is kept apart from that team's", async () => {
  const team = await withWalrusOutage(model.env)
  await team.say('/slo set checkout shared=yes')
  model.says(DRAFT)
  await team.press(await team.say('/slo write #1 postmortem', { place: 'leads', thread: 'L' }), 'Keep it')

  expect((await team.say('/slo postmortems', { place: 'leads' })).text).toContain('Quokkas')
  expect(await team.current()).not.toContain('Quokkas')
})

test('one for an edited message waits for a Yes', async () => {
  const team = await withWalrusOutage(model.env)
  model.says(ORDER, DRAFT)
  const draft = await team.send({ say: 'write up the postmortem pls', edited: true }, THREAD)
  expect(await team.current()).not.toContain('Quokkas')

  await team.press(draft, 'Yes')
  expect(await team.current()).toContain('Quokkas')
})

test('one that somebody has overtaken waits for a Yes', async () => {
  const team = await withWalrusOutage(model.env)
  model.says(async () => {
    await team.send({ say: 'use this as the postmortem for #1:\n# Wombats\n\nOurs.' }, { thread: 'U' })
    return DRAFT
  })
  const draft = await team.say('/slo write postmortem', THREAD)
  expect(await team.current()).toContain('Wombats')

  await team.press(draft, 'Yes')
  expect(await team.current()).toContain('Quokkas')
})

test('one that the model gives as its answer has the button', async () => {
  const team = await withWalrusOutage(model.env)
  model.says({ text: `${DRAFT.text}\n\n## Cause\n\nThe migration.\n\n## Actions\n\nNone yet.` })
  await team.press(await team.send({ say: 'we could use a post-mortem' }, THREAD), 'Keep it')

  expect(await team.current()).toContain('Quokkas')
})

test.each(['postmortem draft', 'the internal post-mortem'])('one for "%s" is kept', async (reader) => {
  const team = await withWalrusOutage(model.env)
  model.says({ commands: [`/slo write for="${reader}"`] }, DRAFT)
  await team.send({ say: 'write it all up for the wiki' }, THREAD)

  expect(await team.current()).toContain('Quokkas')
})

test("one message gets the postmortem and a text for customers, which doesn't see the budget", async () => {
  const team = await withWalrusOutage(model.env)
  model.says(BOTH, DRAFT, SORRY)
  const both = await team.send(ASKS_FOR_BOTH, THREAD)

  expect([both.to, both.text]).toEqual([
    'place',
    expect.stringMatching(/I've kept this.*For customers:\s+You could/s),
  ])
  expect(both.buttons.map(({ label }) => label)).toContain('Publish')
  expect(model.requests.at(-1)?.slice(1).join()).not.toMatch(/43\.2|budget/)
  expect(await team.current()).toContain('Quokkas')
})

test('beside guests, the text for customers waits behind a button', async () => {
  const team = await withWalrusOutage(model.env)
  model.says(BOTH, DRAFT, SORRY)
  const first = await team.send(ASKS_FOR_BOTH, { ...THREAD, hasGuests: async () => true })
  expect(first.text).not.toContain('could not pay')

  const second = await team.press(first, 'For customers')
  expect([second.to, second.answer.draft]).toEqual(['asker', SORRY.text])
})

test.each([
  ['/slo publish 1', 'publish it', { state: 'published', owed: false }],
  ['/slo waive 1 reason="a drill"', 'skip the write-up, it was a drill', { owed: false, waived: true }],
])("the model's %s takes one Yes", async (command, say, state) => {
  const team = await withWalrusOutage(model.env)
  const stateNow = async () => (await team.say('/slo review summary 1')).answer.postmortem
  model.says({ commands: [command] }, { text: 'Sure.' })
  const asked = await team.send({ say }, THREAD)
  expect(await stateNow()).toMatchObject({ owed: true })

  await team.press(asked, 'Yes')
  expect(await stateNow()).toMatchObject(state)
})
