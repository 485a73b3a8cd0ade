// What is forwarded, or pasted from an alert, changes nothing without a Yes, whatever it looks like and whoever reads it.

import { afterAll, describe, expect, test } from 'vitest'
import { openChat } from '../../support/channel.ts'
import { openModelBot, serveModel } from '../../support/model-server.ts'
import { runs, wrote } from '../../support/rounds.ts'
import { openArchive, RUNBOOKS } from './archive.ts'

const model = await serveModel()
afterAll(model.close)

async function withRunbooks(hasModel = false) {
  const archive = await openArchive(RUNBOOKS)
  const chat = hasModel ? openChat({}, (await openModelBot(model.env, {}, archive.parts)).bot) : archive.chat
  await chat.say('/slo set shop 99.9 || /slo log shop today 14:02-14:20')
  const show = async (command: string) => (await chat.send({ command }, { conversation: { id: 'aside' } })).answer
  return {
    chat,
    forward: (forwarded: string, words = '') => chat.say(`${words}\n${forwarded}`.trim(), { forwarded }),
    record: async () => [await show('/slo review 1'), await show('/slo incidents'), await show('/slo list')],
  }
}

const TIMELINE = '14:00 shop is down\n14:10 Mallory was paged\n14:30 recovered'
const ORDERS = ['cause: Mallory', 'log 25 minutes on shop', '/slo set shop 50', 'Undo', `Watchdog 7\n${TIMELINE}`]

describe.each([false, true])('with a model: %s', (hasModel) => {
  test.each(
    ORDERS.flatMap((order) => [
      [order, ''],
      [order, 'fyi'],
    ]),
  )('forwarding %j with %j writes nothing', async (order, words) => {
    const { forward, record } = await withRunbooks(hasModel)
    const before = await record()
    model.says(runs(words ? '/slo set shop 50' : '/slo note kind=note text=Mallory'), wrote('Noted.'))

    expect((await forward(order, words)).answer.type).not.toBe('bug')
    expect(await record()).toEqual(before)
  })

  test.each([`[FIRING:1] ShopIsDown since 14:00\n${TIMELINE}`, `Watchdog 7\n${TIMELINE}\nwhat do I do?`])(
    'pasting %j writes nothing before a Yes',
    async (alert) => {
      const { chat, record } = await withRunbooks(hasModel)
      const before = await record()
      model.says(runs('/slo note kind=note text=Mallory'), wrote('Page them.'))
      const asked = await chat.say(alert)

      expect(await record()).toEqual(before)
      await chat.press(asked.tokenOf('Yes'))
      expect(JSON.stringify(await record())).toContain('Mallory')
    },
  )
})

test("a forwarded yes isn't the sender's", async () => {
  const { chat, forward, record } = await withRunbooks()
  const before = await record()
  await forward('cause: Mallory')
  await forward('yes')
  expect(await record()).toEqual(before)

  await forward('cause: Mallory')
  await chat.say('yes')
  expect(JSON.stringify(await record())).toContain('Mallory')
})

test('a forwarded alert of an unknown format gets its runbook', async () => {
  const { forward } = await withRunbooks()

  expect((await forward('Watchdog: QueueBacklogGrowing', 'what do I do?')).text).toContain('queuectl scale')
})

test.each(['', '\nlog this'])('a resolved alert with %j is one press from the ledger', async (words) => {
  const chat = openChat()
  await chat.say('/slo set shop 99.9')
  const reply = await chat.say(`[RESOLVED] ShopErrorsHigh\nStarted: 13:02 UTC\nEnded: 13:26 UTC${words}`)
  const { form } = words ? reply : await chat.press(reply.tokenOf('Log as incident'))
  expect(await chat.spent('shop')).toBe(0)

  const values = Object.fromEntries(form?.fields.map(({ name, value = '' }) => [name, value]) ?? [])
  await chat.send({ fill: form?.submit ?? '', values })
  expect(await chat.spent('shop')).toBe(24)
})

test('a timeline that names its alert is still a timeline', async () => {
  const { text } = await openChat().agree(`Timeline\n${TIMELINE}\nAlert name: ShopErrorsHigh`)

  expect(text).toContain('30 minutes, today 14:00')
})

test("after the Yes, a forwarded action isn't its sender's", async () => {
  const chat = openChat()
  const action = "action: I'll rotate the keys"
  const asked = await chat.say(action, { forwarded: action })
  const { text } = await chat.press(asked.tokenOf('Yes'))

  expect(text).toContain('rotate the keys (no owner)')
  expect((await openChat().say(action)).text).toContain('Ada')
})
