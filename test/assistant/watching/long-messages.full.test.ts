// The model gets all of a long message, and only a reading passes for one.

import { expect, test } from 'vitest'
import { openWatchingTeam } from './team.ts'

const SENTENCES = Array.from({ length: 150 }, (_, nth) => `We went through ticket ${nth} of the week.`)

test.each([
  ['one paragraph', SENTENCES.join(' '), false],
  ['many lines', SENTENCES.join('\n'), false],
  ['a label', `cause: ${SENTENCES.join(' ')}`, false],
  ["an app's post", SENTENCES.join('\n'), true],
])('every sentence of a long message is read: %s', async (_, text, isApp) => {
  const team = await openWatchingTeam()
  await team.say('05-03 14:31', text, { isApp })
  await team.gate()

  expect(SENTENCES.filter((each) => !team.sent().includes(each))).toEqual([])
})

test('a pasted log is shortened, but not the words in the middle of it', async () => {
  const team = await openWatchingTeam()
  const log = '2027-05-03T14:00:01.123Z ERROR pool exhausted\n'.repeat(200)
  await team.say('05-03 14:31', `${log}here checkout went down\n${log}`)
  await team.gate()

  expect(team.sent()).toContain('here checkout went down')
  expect(team.sent().length).toBeLessThan(2000)
})

test.each([
  ['{"error":"overloaded"}', false],
  ['{"error":"overloaded","outages":[]}', false],
  ['{"result":{"outages":[{"id":"o1"}]}}', false],
  ['{"outages":[{"outage":{"id":"o1"}}]}', false],
  ['{"outages":[],"comment":"only small talk"}', true],
  ['{}', true],
])('after the reply %s, talk counts as read: %s', async (reply, allowed) => {
  const team = await openWatchingTeam()
  team.model.reads(reply)
  await team.say('05-03 14:31', 'lunch?')

  expect(await team.gate()).toMatchObject({ allowed })
})
