// What a later request to the model never has: names, private replies, and what its readers may not see.

import { afterAll, expect, test } from 'vitest'
import type { Asker } from '../../../src/core/asker.ts'
import { openModelBot } from '../../support/model-server.ts'
import { serveDrafts } from '../drafts/drafting.ts'

const { model, withFullReview } = await serveDrafts()
afterAll(model.close)

const CUSTOMERS = { commands: ['/slo write for=customers'] }
const sent = (): string => model.requests.flatMap((turns) => turns.slice(1)).join('\n')

async function nextRequest(chat: Awaited<ReturnType<typeof withFullReview>>): Promise<string> {
  model.says({ text: 'No.' })
  await chat.say('anything else?')
  expect(sent()).toContain('anything else?')
  return sent()
}

test("a shared draft leaves no name and no unchecked figure in the thread's next request", async () => {
  const chat = await withFullReview()
  model.says(CUSTOMERS, { text: '@2 is sorry about your 812 orders.' })
  const draft = await chat.say('something for customers')
  const shared = await chat.send({ press: draft.tokenOf('Share'), on: 'private' })

  expect(shared.text).toContain('Marcus is sorry about your 812 orders.')
  expect(await nextRequest(chat)).not.toMatch(/Marcus|812/)
})

test("a reply's names don't reach the model", async () => {
  const chat = await withFullReview()
  await chat.say('/quiz daily 09:00')

  expect((await chat.say('/quiz show')).text).toContain('Ada')
  expect(await nextRequest(chat)).not.toContain('Ada')
})

test('an edit replaces its message', async () => {
  const chat = await withFullReview()
  model.says({ text: 'Hello.' })
  await chat.send({ say: 'who is Zanzibar?' }, { messageId: 'm1' })
  await chat.send({ say: 'who is that?', edited: true }, { messageId: 'm1' })

  expect(await nextRequest(chat)).not.toContain('Zanzibar')
})

test("people's talk stays out unless the operator allows it", async () => {
  const recent = async () => ({ messages: [{ author: 'Mo', text: 'I make it Zanzibar', at: 1 }] })
  const request = await nextRequest(await withFullReview({ recent }))

  expect(request).toContain('not what people said to each other')
  expect(request + model.readings.join()).not.toContain('Zanzibar')
})

test("with another company in the channel, it gets no other channel's SLO and none of the team's terms", async () => {
  const chat = await withFullReview()
  const elsewhere = { place: 'C2', conversation: { id: 'other' } }
  await chat.say('/slo set name=vault target=99 shared=yes || /slo log vault 09:00-09:37', elsewhere)
  const raw = { name: 'ledgerd', meaning: 'our billing daemon' }
  await chat.send({ call: { command: 'concept', form: 'term-save', raw } }, elsewhere)
  await chat.say('yes', elsewhere)
  async function ask(more: Partial<Asker>): Promise<string> {
    model.says({ commands: ['/slo incidents name=vault', '/concept ledgerd'] }, { text: 'No.' })
    await chat.say('anything on vault or ledgerd?', more)
    return sent()
  }

  expect(await ask({ hasOutsiders: async () => true })).not.toMatch(/37 minutes|billing daemon/)
  const inside = await ask({ hasOutsiders: async () => false })
  for (const words of ['37 minutes', 'billing daemon']) expect(inside).toContain(words)
})

test("it gets nothing of a private thread, another channel, another workspace or somebody else's private reply", async () => {
  const chat = await withFullReview()
  model.says({ text: 'Zanzibar it is.' })
  const inPrivate = { place: 'P1', channel: 'C1', isPrivateThread: true }
  for (const where of [inPrivate, { place: 'C2' }, { workspace: 'other' }])
    await chat.say(
      '/slo set checkout 99.9 || /slo log checkout 08:00-08:01 || cause: Zanzibar || why Zanzibar?',
      where,
    )
  model.says(CUSTOMERS, { text: 'We are sorry about Zanzibar.' })
  await chat.say('something for customers')
  model.says({ commands: ['/slo similar again', '/slo review incident=2', '/slo actions'] }, { text: 'No.' })
  await chat.say('have we seen this before?', { person: 'U9' })

  expect(model.requests).toHaveLength(2)
  expect(sent()).not.toContain('Zanzibar')
})

test("each of an answer's requests counts towards the daily limit", async () => {
  const chat = await withFullReview({}, (await openModelBot({ ...model.env, NINES_MODEL_DAILY_LIMIT: '2' })).bot)
  model.says({ commands: ['/slo'] }, { commands: ['/slo actions'] }, { text: 'Yes.' })

  expect((await chat.say('was it the regex?')).answer.words).toBeUndefined()
  expect(model.requests).toHaveLength(2)
})
