// A thread whose logged incident is removed, or joined to another and split again, somewhere else.

import { expect, test } from 'vitest'
import { FRIDAY, openChat } from '../../support/chat.ts'

/** #1 has a thread and a cause. Each message comes a second after the last. */
async function withIncident() {
  const chat = openChat()
  let seconds = 0
  const who = (id: string) => ({ conversation: { id }, now: FRIDAY.now.add({ seconds: seconds++ }) })
  const say = (thread: string, said: string) => chat.say(said, who(thread))
  const press = (thread: string, token: string) => chat.press(token, who(thread))
  await say('aside', '/slo set api 99.9 30d')
  await say('own', '/slo log api 09:05-09:10')
  await say('own', '/slo note cause: the disk filled up')
  return { chat, say, press }
}

test("a removed incident's thread neither changes a later one that covers its time, nor gives it a cause", async () => {
  const { chat, say } = await withIncident()
  await say('aside', '/slo remove 1')
  await say('other', '/slo log api 08:00-10:00')
  await say('other', '/slo note cause: a bad deploy')

  await say('own', '/slo review')
  await say('own', '/slo remove')

  expect(await chat.spent('api')).toBe(120)
  expect((await say('other', '/slo review')).answer.lines).toMatchObject([{ text: 'a bad deploy' }])
})

test('after Undo of a join, a thread that was used in between reviews only its own incident', async () => {
  const { say, press } = await withIncident()
  await say('other', '/slo log api 10:00-10:10')
  const joined = await say('aside', '/slo join 1, 2')
  await say('other', '/slo review')

  await press('aside', joined.tokenOf('Undo'))

  expect((await say('other', '/slo review')).answer.incidents).toMatchObject([{ id: 2 }])
})
