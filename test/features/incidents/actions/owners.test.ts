// An action keeps its owner and its day however they're typed.

import { expect, test } from 'vitest'
import { openTeam } from '../../../support/team.ts'

const THREAD = { thread: 'review' }

/** Each action as "text|owner|day". It's Thursday 6 May 2027. */
async function actionsFrom(message: string): Promise<string[]> {
  const team = await openTeam()
  await team.say('/slo set portal 99.9')
  await team.say('/slo log portal yesterday 10:00-10:20', THREAD)
  const { answer } = await team.say(message, THREAD)
  return answer.lines.map(({ text, owner, due }: Record<string, string>) => [text, owner, due].join('|'))
}

test.each([
  ['ines: config check by 19 may', 'ines: config check|Ines|2027-05-19'],
  ['ines, config check, 19 may', 'ines, config check|Ines|2027-05-19'],
  ['ben should add a probe by the 19th', 'ben should add a probe|Ben|2027-05-19'],
  ['by friday, ravi adds a probe', 'ravi adds a probe|Ravi|2027-05-07'],
  ['add a probe (sam, end of month)', 'add a probe|Sam|2027-05-31'],
  ['add a probe. jo has that, due monday', 'add a probe|Jo|2027-05-10'],
  ['the runbook is on Lee, due 3 June', 'the runbook|Lee|2027-06-03'],
  [
    'Sam will add a probe by Friday so that we see it',
    'Sam will add a probe by Friday so that we see it|Sam|2027-05-07',
  ],
  ['add a replica - Redis', 'add a replica - Redis||'],
  ['add a probe (Portal)', 'add a probe (Portal)||'],
  ['add a probe (urgent, friday)', 'add a probe (urgent)||2027-05-07'],
  ['add a probe by Friday or Monday, whichever suits', 'add a probe by Friday or Monday, whichever suits||'],
])('"action: %s" has only the owner and the day that it names', async (text, read) =>
  expect(await actionsFrom(`action: ${text}`)).toEqual([read]),
)

test('a list under a heading has an action for each item, and none for the heading', {
  tags: 'guessing',
}, async () => {
  const list =
    'Action items\n1. Add a queue alert - Kim\n2. Fix the probe (Sam)\n3. Write the runbook @Priya 2027-05-29'

  expect(await actionsFrom(list)).toEqual([
    'Add a queue alert|Kim|',
    'Fix the probe|Sam|',
    'Write the runbook|@Priya|2027-05-29',
  ])
})

test('several actions in one sentence each keep their own', async () => {
  expect(
    await actionsFrom('/slo note kind=action text="kim to add a probe by fri, sam is fixing the alert"'),
  ).toEqual(['kim to add a probe|Kim|2027-05-07', 'sam is fixing the alert|Sam|'])
})

test('an action that is asked for in a sentence keeps its day', async () => {
  expect(await actionsFrom('add an action for Ana to rotate the keys by Friday')).toEqual([
    'rotate the keys|Ana|2027-05-07',
  ])
})

test('an action that lacks its owner and its day is asked for them, and the answer sets both', {
  tags: 'guessing',
}, async () => {
  const team = await openTeam()
  await team.say('/slo set portal 99.9')
  await team.say('/slo log portal yesterday 10:00-10:20', THREAD)
  expect((await team.say('action: add a probe', THREAD)).text).toContain('Who takes it, and by when?')

  const { answer } = await team.press(await team.say('ines, by friday', THREAD), 'Yes')
  expect(answer.lines).toMatchObject([{ owner: 'Ines', due: '2027-05-07' }])
})
