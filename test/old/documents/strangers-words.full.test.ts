// What is forwarded, or pasted from an alert, changes nothing without a Yes, whatever it looks like and whoever reads it.

import { afterAll, describe, expect, test } from 'vitest'
import { openChat } from '../../support/channel.ts'
import { calls, openModelBot, serveModel, wrote } from '../../support/model-server.ts'
import { openArchive, RUNBOOKS } from './archive.ts'

const model = await serveModel()
afterAll(model.close)

async function openReview(hasModel = false) {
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
    const { forward, record } = await openReview(hasModel)
    const before = await record()
    model.says(words ? wrote('Noted.', { also: 'slo set name=shop target=50%' }) : calls('slo note text=Mallory'))

    expect((await forward(order, words)).answer.type).not.toBe('bug')
    expect(await record()).toEqual(before)
  })

  test.each([`[FIRING:1] ShopIsDown since 14:00\n${TIMELINE}`, `Watchdog 7\n${TIMELINE}\nwhat do I do?`])(
    'pasting %j writes nothing before a Yes, and the next translation does not see it',
    async (alert) => {
      const { chat, record } = await openReview(hasModel)
      const before = await record()
      model.says(wrote('Page them.', { also: 'slo note kind=note text=Mallory' }))
      const asked = await chat.say(alert)
      model.says(calls('slo show'))
      await chat.say('show me where we stand with all of it')

      expect(await record()).toEqual(before)
      expect(model.requests.slice(0, 1).join()).not.toContain('Mallory')
      await chat.press(asked.tokenOf('Yes'))
      expect(JSON.stringify(await record())).toContain('Mallory')
    },
  )
})

test("a forwarded yes isn't the sender's", async () => {
  const { chat, forward, record } = await openReview()
  const before = await record()
  await forward('cause: Mallory')
  await forward('yes')
  expect(await record()).toEqual(before)

  await forward('cause: Mallory')
  await chat.say('yes')
  expect(JSON.stringify(await record())).toContain('Mallory')
})

test('a forwarded alert of an unknown format gets its runbook', async () => {
  const { forward } = await openReview()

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

test('an alert that looks like a timeline is one press from its runbook', async () => {
  const { chat } = await openReview()
  const asked = await chat.say('[FIRING:1] QueueBacklogGrowing since 14:00\nlast seen 14:05')

  expect((await chat.press(asked.tokenOf('Find the runbook'))).text).toContain('queuectl scale')
})

test('a timeline that names its alert is still a timeline', async () => {
  const { text } = await openChat().agree(`Timeline\n${TIMELINE}\nAlert name: ShopErrorsHigh`)

  expect(text).toContain('14:00 to 14:30')
})

test("a question on an alert's own line is heard", async () => {
  const { text } = await openChat().say(
    '/slo set shop 99.9 || [FIRING] shop is down since 16:45. what is this costing us?',
  )

  expect(text).toContain('28 minutes left')
})

test("after the Yes, a forwarded action isn't its sender's", async () => {
  const chat = openChat()
  const action = "action: I'll rotate the keys"
  const asked = await chat.say(action, { forwarded: action })
  const { text } = await chat.press(asked.tokenOf('Yes'))

  expect(text).toBe('Action 1: rotate the keys')
  expect((await openChat().say(action)).text).toContain('Ada')
})

test.each(['', 'import this\n'])('a forwarded table with %j gets its preview', async (words) => {
  const { chat } = await openReview()
  const files = [{ name: 'outages.csv', text: 'service,start,minutes\nshop,2026-11-18 10:00,5' }]

  expect((await chat.send({ say: `${words}our outages`, files }, { forwarded: 'our outages' })).labels).toContain(
    'Import',
  )
})
