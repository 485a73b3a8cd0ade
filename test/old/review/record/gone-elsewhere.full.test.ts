// A thread whose logged incident is removed, or joined to another and split again, somewhere else.

import { describe, expect, test } from 'vitest'
import { FRIDAY, openChat } from '../../../support/channel.ts'

/** #1 has a thread and a cause. Each message comes a second after the last. */
async function withIncident(first = '/slo log api 09:05-09:10') {
  const chat = openChat()
  let seconds = 0
  const who = (id: string) => ({ conversation: { id }, now: FRIDAY.now.add({ seconds: seconds++ }) })
  const say = (thread: string, said: string) => chat.say(said, who(thread))
  const press = (thread: string, token: string) => chat.press(token, who(thread))
  await say('aside', '/slo set api 99.9 30d')
  await say('own', first)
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

describe.each([
  ['logged', '/slo log api 10:00-10:10', '2'],
  ['unconfirmed', '/slo tell name=api when=10:00-10:10', 'U1'],
])('the thread of a %s outage that is joined to #1', (_, line, number) => {
  async function withJoined() {
    const all = await withIncident()
    await all.say('other', line)
    const joined = await all.say('aside', `/slo join 1, ${number}`)
    const timesIn = async (thread: string) => (await all.say(thread, '/slo review summary')).text.match(/\d\d:\d\d/g)
    return { ...all, joined, timesIn }
  }

  test('goes on with the whole', async () => {
    const { say, timesIn } = await withJoined()

    await say('other', '/slo note lesson: watch the disk')

    expect(await timesIn('other')).toEqual(['09:05', '09:10', '10:00', '10:10'])
    expect((await say('own', '/slo review')).answer.lines).toMatchObject([{}, { text: 'watch the disk' }])
  })

  test('follows a second join, and each Undo', async () => {
    const { say, press, joined, timesIn } = await withJoined()
    await say('other', '/slo note lesson: watch the disk')
    const { id } = (await say('third', '/slo log api 08:00-08:01')).answer
    const again = await say('aside', `/slo join 1, ${id}`)
    expect(await timesIn('other')).toContain('08:00')

    await press('aside', again.tokenOf('Undo'))
    expect(await timesIn('other')).toEqual(['09:05', '09:10', '10:00', '10:10'])
    await press('aside', joined.tokenOf('Undo'))

    expect(await timesIn('other')).toEqual(['10:00', '10:10'])
  })

  test('follows nothing if its outage is removed after an Undo', async () => {
    const { chat, say, press, joined, timesIn } = await withJoined()
    await timesIn('other')
    await press('aside', joined.tokenOf('Undo'))
    await say('aside', `/slo remove ${number}`)

    expect(await timesIn('other')).toBeNull()
    await say('other', '/slo remove')
    expect(await chat.spent('api')).toBe(5)
  })
})

test("the old Undo of logging an incident doesn't remove the one that it was joined to", async () => {
  const { chat, say, press } = await withIncident()
  const logged = await say('other', '/slo log api 10:00-10:10')
  await say('aside', '/slo join 1, 2')

  expect((await press('other', logged.tokenOf('Undo'))).answer.type).toBe('refusal')
  expect(await chat.spent('api')).toBe(15)
})

describe.each(['aside', 'own', 'other'])('two unconfirmed outages that are joined in the thread %s', (where) => {
  async function withJoined() {
    const all = await withIncident('/slo tell name=api when=09:05-09:10')
    await all.say('other', '/slo tell name=api when=10:00-10:10')
    await all.say('other', '/slo note fix: a restart')
    const joined = await all.say(where, '/slo join U1, U2')
    const timesIn = async (thread: string) =>
      [...new Set((await all.say(thread, '/slo review part=card')).text.match(/\d\d:\d\d/g))].sort()
    return { ...all, joined, timesIn }
  }
  const WHOLE = ['09:05', '09:10', '10:00', '10:10']

  test('go on as one in both threads, also once that is logged', async () => {
    const { chat, say, timesIn } = await withJoined()
    await say('other', '/slo note lesson: watch the disk')
    expect(await timesIn('other')).toEqual(WHOLE)
    expect((await say('own', '/slo review')).answer.lines).toMatchObject([{}, {}, { text: 'watch the disk' }])

    await say('own', '/slo log')

    expect(await timesIn('other')).toEqual(WHOLE)
    expect(await chat.spent('api')).toBe(15)
  })

  test('follow a second join, and its Undo', async () => {
    const { say, press, timesIn } = await withJoined()
    await say('third', '/slo tell name=api when=08:00-08:01')
    const [third] = (await say('third', '/slo review part=card')).text.match(/U\d/) ?? []
    const again = await say('third', `/slo join ${third}, U1`)
    expect(await timesIn('other')).toEqual(['08:00', '08:01', ...WHOLE])

    await press('third', again.tokenOf('Undo'))
    expect(await timesIn('other')).toEqual(WHOLE)
  })

  test('go back to their own threads with Undo', async () => {
    const { say, press, joined, timesIn } = await withJoined()

    await press(where, joined.tokenOf('Undo'))

    expect(await timesIn('own')).toEqual(['09:05', '09:10'])
    expect(await timesIn('other')).toEqual(['10:00', '10:10'])
    expect((await say('other', '/slo review')).answer.lines).toMatchObject([{ text: 'a restart' }])
  })
})

test.each([
  ['/slo tell name=api when=09:05-09:10', 'U1, U2, U3', 'Joined: 16 minutes'],
  ['/slo log api 09:05-09:10', '1, U1, U2', 'Joined as #1 on api: 16 minutes'],
])(
  'after “%s”, the Undo of a join has no balance that lacks the outages it brings back',
  async (first, numbers, lead) => {
    const { say, press } = await withIncident(first)
    await say('other', '/slo tell name=api when=14:00-14:10')
    await say('third', '/slo tell name=api when=16:00-16:01')
    const joined = await say('own', `/slo join ${numbers}`)

    const { text } = await press('own', joined.tokenOf('Undo'))

    expect.soft(joined.text).toContain(lead)
    expect(text).not.toContain('38 minutes left')
    expect(text.match(/brought back 1 outage/g)).toHaveLength(2)
  },
)
