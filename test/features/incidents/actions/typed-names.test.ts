// A typed name becomes a person if it fits exactly one who can read the action.

import { expect, test } from 'vitest'
import { finding, openTalkingTeam, phase } from '../../../assistant/talking.ts'
import { running } from '../../../support/scripted-model.ts'
import { GUEST } from '../../../support/team.ts'
import { openWithPeople, openWithPeopleAndModel, SECRET, takeReminders } from './people.ts'

const noteFor = (owner: string): string =>
  `/slo note incident=1 kind=action text="add a probe" owner="${owner}" due=2027-05-07`

test.each([
  ['kai', '@kai'],
  ['BEN OKAFOR', '@okafor'],
  ['Benno', '@okafor'],
  ['@b.okafor', '@okafor'],
  ['zoe sorensen', '@zoe'],
  ['Kai and Zoe', '@kai and @zoe'],
  ['Kai and Yuki', '@kai and Yuki'],
  ['Kai and Kai Berg', '@kai'],
  ['Ka', 'Ka'],
  ['Berg', 'Berg'],
  ['Kai at Acme', 'Kai at Acme'],
])('the owner %s is %s, and the receipt pings nobody', async (typed, owner) => {
  const { say } = await openWithPeople()
  const { answer, reply } = await say(noteFor(typed))

  expect(answer.lines[0].owners.join(' and ')).toBe(owner)
  expect(JSON.stringify(reply)).not.toContain('"pings"')
})

test.each([
  ['a sentence', ['/slo note #1 action: add a probe, Kai, by Friday']],
  ['a handover', [noteFor('Yuki'), '/slo action assign 1 Kai']],
  [
    'a note that becomes an action',
    ['/slo note #1 Kai to add a probe by Friday', '/slo line incident=1 line="note 1" kind=action'],
  ],
])('%s gives the person the action', async (_, lines) => {
  const { say } = await openWithPeople()
  for (const line of lines) await say(line)

  expect((await say('/slo actions')).answer.actions).toMatchObject([{ owner: '@kai' }])
})

test("the assistant's name for an owner becomes the person too", async () => {
  const team = await openWithPeopleAndModel()
  await team.ask('Kai will add a probe by 2027-05-07', running(noteFor('Kai')), { thread: 'T' })

  expect((await team.say('/slo actions')).answer.actions).toMatchObject([{ owner: '@kai' }])
})

test("a handover's receipt offers to change who it went to", async () => {
  const { say, press } = await openWithPeople()
  await say(noteFor('Yuki'))

  expect((await press(await say('/slo action assign 1 Kai'), 'Change')).answer.type).toBe('review-form')
})

test("a reading's name becomes the person, and the line still goes if its message is deleted", async () => {
  const team = await openTalkingTeam(
    'watch',
    {},
    { channels: { peopleNamed: async () => [{ id: 'kai', names: ['Kai'] }] } },
  )
  await team.say('/slo watch on')
  await team.wait(2)
  const action = { kind: 'action', text: 'add a probe', owner: 'Kai' }
  team.model.reads(finding('probe', { phases: [phase('14:02', '14:49')] }, action))
  const message = await team.talk('checkout was down from 14:02 to 14:49, and Kai will add a probe')
  await team.gate()
  const names = async () => new Map([['kai', 'Kai Berg']])

  expect((await team.say('/slo actions', { names })).answer.actions).toMatchObject([{ owner: '@Kai Berg' }])
  await team.remove(message)
  await team.wait(10)
  expect((await team.say('/slo actions')).answer.actions).toEqual([])
})

test('the same action with the same name is only added once', async () => {
  const { say } = await openWithPeople()
  await say(noteFor('Kai'))

  expect((await say(noteFor('Kai'))).answer.change).toBe('none')
  expect((await say(noteFor('Zoe'))).answer.change).toBe('added')
})

test("an action that begins with its owner's name loses that in a handover", async () => {
  const { say } = await openWithPeople()
  await say('/slo note #1 action: Kai to add a probe by Friday')

  expect((await say('/slo action assign 1 Zoe')).answer.lines).toMatchObject([{ text: 'add a probe', owner: '@zoe' }])
})

test('the name that gave somebody an action also lists it', async () => {
  const { say } = await openWithPeople()
  await say(noteFor('Benno'))

  expect((await say('/slo actions owner=Benno')).answer.actions).toHaveLength(1)
})

test('two Bens stay a name until somebody picks one, and the other owner stays', async () => {
  const { say, press } = await openWithPeople()
  const added = await say(noteFor('Ben and Kai'))

  expect(added.answer.lines).toMatchObject([{ owners: ['Ben', '@kai'] }])
  expect(added.text).toContain('“Ben” fits several people')
  expect((await press(added, 'Ben Li')).text).not.toContain('no longer')
  expect((await say('/slo actions')).answer.actions).toMatchObject([{ owners: ['@li', '@kai'] }])
})

test("beside guests, the choice doesn't say who else works here", async () => {
  const { say } = await openWithPeople()
  const { buttons } = await say(noteFor('Ben'), { hasGuests: async () => true })

  expect(buttons.map(({ label }) => label)).toEqual(['Pick the person', 'Undo'])
})

test("a guest can't search the workspace's people by assigning an action", async () => {
  const { say } = await openWithPeople()
  await say(noteFor('Yuki'))

  expect((await say('/slo action assign 1 Kai', GUEST)).answer.lines).toMatchObject([{ owner: 'Kai' }])
})

test('in a private channel only its members fit', async () => {
  const { say } = await openWithPeople()

  expect((await say(noteFor('Ben and Kai'), SECRET)).answer.lines).toMatchObject([{ owners: ['@li', 'Kai'] }])
})

test("a name stays while the platform doesn't answer, and its reminder then pings the person", async () => {
  const team = await openWithPeople()
  team.state.isListing = false
  expect((await team.say(noteFor('Kai'))).answer.lines).toMatchObject([{ owner: 'Kai' }])
  team.state.isListing = true
  await team.wait(17 * 60)

  expect(takeReminders(team)).toMatchObject([{ pings: ['kai'] }])
  expect((await team.say('/slo actions')).answer.actions).toMatchObject([{ owner: '@kai' }])
})

test.each(['Lee K.', 'Lee K', 'J. Smith', 'Mary Jane Watson', 'Jan van der Berg', "Pat O'Neill", 'Ian McKay'])(
  'an action can be assigned to %s',
  async (name) => {
    const { say } = await openWithPeople()
    await say(noteFor('Yuki'))

    expect((await say(`assign action 1 to ${name}`)).text).toContain(`(${name}`)
    expect((await say('/slo actions')).answer.actions[0].owners).toEqual([name])
  },
)

test.each([
  ['add an alert (Lee K.)', ['Lee K.']],
  ['Lee K. will add an alert', ['Lee K.']],
  ['add a replica (Region B)', undefined],
])('the action “%s” has the owners %j', async (text, owners) => {
  const { say } = await openWithPeople()

  expect((await say(`/slo note #1 action: ${text}`)).answer.lines[0].owners).toEqual(owners)
})
