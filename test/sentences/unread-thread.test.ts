// In a thread that Nines may not read, an answer on the budget or on deploying says so.

import { expect, test } from 'vitest'
import { openTeam, type Who } from '../support/team.ts'

const UNREAD = "I haven't read what you said to each other here"
const BELOW_TALK: Who = { thread: 'talk', parent: async () => undefined }

async function say(line: string, who: Who) {
  const team = await openTeam()
  await team.say('/slo set wallet 99.9 30d')
  return (await team.say(line, who)).text
}

test.each(['what did that cost?', 'can we deploy?', '/slo deploy', 'how much budget is left?'])(
  '“%s” says that the talk is unread',
  async (question) => {
    expect(await say(question, BELOW_TALK)).toContain(UNREAD)
  },
)

test.each(['what is a quorum?', '/budget 99.9 30d 47m'])('“%s” does not rest on the talk', async (question) => {
  expect(await say(question, BELOW_TALK)).not.toContain(UNREAD)
})

test('a question that begins its thread has no talk before it', async () => {
  expect(await say('can we deploy?', { thread: 'own' })).not.toContain(UNREAD)
})
