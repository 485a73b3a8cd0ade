// A thread whose logged incident is joined to another one somewhere else.

import { expect, test } from 'vitest'
import { FRIDAY, openChat } from '../../support/chat.ts'

/** #1 and #2 each have a thread, and #2 has a cause. Each message comes a second after the last. */
async function withTwoIncidents(second = '10:00-10:10') {
  const chat = openChat()
  let seconds = 0
  const who = (id: string) => ({ conversation: { id }, now: FRIDAY.now.add({ seconds: seconds++ }) })
  const say = (thread: string, said: string) => chat.say(said, who(thread))
  const press = (thread: string, token: string) => chat.press(token, who(thread))
  await say('aside', '/slo set api 99.9 30d')
  await say('first', '/slo log api 09:00-09:20')
  const logged = await say('second', `/slo log api ${second}`)
  await say('second', '/slo note cause: the disk filled up')
  const numbersIn = async (thread: string) =>
    (((await say(thread, '/slo review')).answer.incidents ?? []) as { id: number }[]).map(({ id }) => id)
  return { chat, say, press, logged, numbersIn }
}

test.each(['10:00-10:10', '09:20-09:30', '09:10-09:30 50%'])(
  'the thread of %s goes on with the whole',
  async (when) => {
    const { say, numbersIn } = await withTwoIncidents(when)
    await say('aside', '/slo join 1, 2')

    expect(await numbersIn('second')).toEqual([1])
    await say('second', '/slo note lesson: watch the disk')
    expect((await say('first', '/slo review')).answer.lines).toMatchObject([
      { text: 'the disk filled up' },
      { text: 'watch the disk' },
    ])
  },
)

test('Undo of the join gives the thread its own incident back', async () => {
  const { say, press, numbersIn } = await withTwoIncidents()
  await press('aside', (await say('aside', '/slo join 1, 2')).tokenOf('Undo'))

  expect(await numbersIn('second')).toEqual([2])
})

test("the old Undo of logging it doesn't remove the whole", async () => {
  const { chat, say, press, logged } = await withTwoIncidents()
  await say('aside', '/slo join 1, 2')

  expect((await press('second', logged.tokenOf('Undo'))).answer.type).toBe('refusal')
  expect(await chat.spent('api')).toBe(30)
})

test.each(['09:05-09:10', '10:00-10:10'])('one of %s that was only removed leads to no other', async (when) => {
  const { say, numbersIn } = await withTwoIncidents(when)
  await say('aside', '/slo remove 2')

  expect(await numbersIn('second')).toEqual([])
})
