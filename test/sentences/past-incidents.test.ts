// Questions about past incidents go by when they happened, and their follow-ups by what was just shown.

import { expect, test } from 'vitest'
import { openTeam } from '../support/team.ts'

/** The older and longer incident is logged last, in the thread `old`. */
async function withHistory() {
  const team = await openTeam()
  await team.say('/slo set wallet 99.9 30d')
  for (const line of ['/slo log wallet 09:00-09:10', 'cause: the disk filled up'])
    await team.say(line, { thread: 'new' })
  for (const line of [
    '/slo log wallet 2 May 10:00-10:30',
    'cause: an expired certificate',
    'fix: renewed it by hand',
  ])
    await team.say(line, { thread: 'old' })
  return team
}

test.each([
  [['what was the root cause of our latest outage?'], 'the disk filled up'],
  [['What if we had been back at 09:05?'], 'saved 5 minutes'],
  [['have we had vault incidents before?'], 'no incident like “vault”'],
  [['what was our longest incident?', 'what caused it?'], 'an expired certificate'],
  [['have we had certificate problems before?', 'how did we fix it?'], 'renewed it by hand'],
  [['/nines search certificate', 'how long did it last?'], '30 minutes'],
  [['/slo incidents', 'tell me more about the second one'], 'the disk filled up'],
])('%j', async (lines, expected) => {
  const team = await withHistory()
  const replies = []
  for (const line of lines) replies.push(await team.say(line, { thread: 'later' }))

  expect(replies.at(-1)?.text).toContain(expected)
})

test('in a review, "our MTTR" is the mean of all incidents', async () => {
  const team = await withHistory()

  expect((await team.say("what's our MTTR?", { thread: 'old' })).text).toContain('mean 20 minutes')
})

test('in a review, "been back" tries another end', async () => {
  const team = await withHistory()

  expect((await team.say('What if we had been back at 10:15?', { thread: 'old' })).text).toContain('saved 15 minutes')
})

test('a symptom of a saved service is no question about its budget', async () => {
  const team = await withHistory()

  expect((await team.say('wallet is slow, what should I check?', { thread: 'later' })).text).not.toContain('allowed')
})

test.each([
  ['what was the root cause?', 'locked the charges table'],
  ['what fixed it?', 'rolled back'],
])('without a labelled line, “%s” quotes the timeline', async (question, expected) => {
  const team = await openTeam()
  await team.say('/slo set wallet 99.9 30d')
  const timeline =
    '10:02 wallet down\n10:24 Jon finds the cause: a migration locked the charges table\n10:31 rolled back'
  await team.say(`${timeline}\n10:38 recovered`, { thread: 'review' })

  expect((await team.say(question, { thread: 'review' })).text).toContain(expected)
})
