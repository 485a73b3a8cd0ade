// A change to actions does all that was named, or nothing and asks.

import { expect, test } from 'vitest'
import { openTeam } from '../../../support/team.ts'

const THREAD = { thread: 'review' }
const AT_FIRST = ['Ana|2027-05-14|open', 'Ben|2027-05-20|open', 'Ana|2027-05-21|open', 'Cy|2027-05-25|open']

async function withActions() {
  const team = await openTeam()
  await team.say('/slo set portal 99.9')
  await team.say('/slo log portal yesterday 10:00-10:20', THREAD)
  for (const action of [
    'add a disk alert, Ana, by 14 May',
    'rotate the logs, Ben, by 20 May',
    'write the runbook, Ana, by 21 May',
    'test the failover, Cy, by 25 May',
  ])
    await team.say(`action: ${action}`, THREAD)
  async function actions(): Promise<string[]> {
    const { answer } = await team.say('/slo review actions 1', THREAD)
    return answer.lines.map(
      ({ owner, due, done }: Record<string, string>) => `${owner}|${due}|${done ? 'done' : 'open'}`,
    )
  }
  return { team, actions, say: (text: string) => team.say(text, THREAD) }
}

test.each([
  ['/slo action done 1-4', [1, 2, 3, 4]],
  ['/slo action done 1..3', [1, 2, 3]],
  ['/slo action done 2 to 4', [2, 3, 4]],
  ['/slo line action 1-3 done', [1, 2, 3]],
  ['actions 1 and 2 are done', [1, 2]],
  ['close actions 2-4', [2, 3, 4]],
  ['/slo action done 3-9', []],
  ['/slo action done 4-1', []],
  ['/slo action done all but 2', []],
])('"%s" closes %j', async (said, numbers) => {
  const { say, actions } = await withActions()
  await say(said)

  expect((await actions()).flatMap((action, at) => (action.endsWith('done') ? at + 1 : []))).toEqual(numbers)
})

test('"drop actions 2 and 3" drops both', async () => {
  const { say, actions } = await withActions()
  await say('drop actions 2 and 3')

  expect(await actions()).toEqual([AT_FIRST[0], AT_FIRST[3]])
})

test.each([
  ['add Di to action 2', { 1: 'Di|2027-05-20|open' }],
  ['add a due date to action 2: 29 May', { 1: 'Ben|2027-05-29|open' }],
  ['action 2: owner ines', { 1: 'Ines|2027-05-20|open' }],
  ['action 2 should be ines, by 19 June', { 1: 'Ines|2027-06-19|open' }],
  ['owner is ines', { 3: 'Ines|2027-05-25|open' }],
  ['ines: disk alert by 19 June', { 0: 'Ines|2027-06-19|open' }],
  ["I'm out next week, Priya is taking the runbook instead", { 2: 'Priya|2027-05-21|open' }],
  ['Ana left, reassign her actions to Di', { 0: 'Di|2027-05-14|open', 2: 'Di|2027-05-21|open' }],
  ['/slo done 1', { 0: 'Ana|2027-05-14|done' }],
])('"%s" asks, and its Yes changes only that', { tags: 'guessing' }, async (said, changed) => {
  const { team, say, actions } = await withActions()
  const asked = await say(said)
  expect(await actions()).toEqual(AT_FIRST)

  await team.press(asked, 'Yes')
  expect(await actions()).toEqual(Object.assign([...AT_FIRST], changed))
})

test.each([
  ['move action 2 up by two days', 'Owner or day'],
  ['move the logs action up by two days', 'Pick a day'],
  ['action 2 is half done', 'Edit the review'],
  ['action 2: compress them too', 'Edit the review'],
])('"%s" changes nothing, and offers a form with that action', { tags: 'guessing' }, async (said, label) => {
  const { team, say, actions } = await withActions()
  const form = await team.press(await say(said), label)

  expect(form.answer.type).toBe('review-form')
  expect(JSON.stringify(form.reply.blocks)).toContain('rotate the logs')
  expect(await actions()).toEqual(AT_FIRST)
})

test('an owner may be named in lower case', async () => {
  const { say, actions } = await withActions()
  await say('assign action 1 to ines')

  expect((await actions())[0]).toBe('ines|2027-05-14|open')
})

test.each(['Sam will test the runbook by Friday', 'action 5: add a canary'])(
  '"%s" is a new action',
  { tags: 'guessing' },
  async (said) => {
    const { say, actions } = await withActions()
    await say(said)

    expect((await actions()).slice(0, -1)).toEqual(AT_FIRST)
  },
)

test('"done 1 incident=N" closes that incident\'s action', async () => {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9')
  for (const [at, task] of ['grow the pool', 'test the failover'].entries()) {
    await team.say(`/slo log checkout 2027-05-0${at + 1} 10:00-10:10`, { thread: task })
    await team.say(`/slo action add ${task}`, { thread: task })
  }
  await team.say('/slo action done 1 incident=1')

  expect((await team.say('/slo actions')).answer.actions).toMatchObject([{ text: 'test the failover' }])
})
