// A sentence in a thread without a review doesn't change an old incident unless it names it.

import { expect, onTestFinished, test } from 'vitest'
import { FRIDAY, openChat } from '../../../support/channel.ts'
import { calls, openModelBot, serveModel } from '../../../support/model-server.ts'

const LATER = { now: FRIDAY.now.add({ hours: 3 }) }

async function withIncident(chat = openChat()) {
  await chat.say('/slo set checkout 99.9 || /slo log checkout today 10:00-10:47 || action: add fencing')
  const stored = async () => (await chat.send({ command: '/slo review 1' }, { conversation: { id: 'aside' } })).answer
  return { ...chat, stored }
}

test.each(['cause: the pool ran dry', 'action: page sooner', 'action 1 is done'])('%j asks first', async (sentence) => {
  const chat = await withIncident()
  const before = await chat.stored()
  const asked = await chat.say(`^${sentence}`, LATER)

  expect(asked.text).toContain('Which incident do you mean?')
  expect(await chat.stored()).toEqual(before)
})

test('the question leads to the old incident, or to a new review', async () => {
  const chat = await withIncident()
  const fresh = await chat.say('^cause: a full disk', LATER)
  expect(fresh.labels).toEqual([expect.stringMatching(/^#1 checkout/), 'Not logged yet'])
  await chat.press(fresh.tokenOf('Not logged yet'), LATER)
  const old = await chat.say('^cause: the pool ran dry', LATER)
  await chat.press(old.tokenOf(old.labels[0] ?? ''), LATER)

  expect((await chat.stored()).lines).toMatchObject([{ text: 'add fencing' }, { text: 'the pool ran dry' }])
})

test('one that was just logged needs no question, and neither does a typed command', async () => {
  const chat = await withIncident()

  expect((await chat.say('^cause: the pool ran dry')).text).toContain("That's for #1")
  expect((await chat.say('^/slo note lesson: rehearse', LATER)).text).toContain("That's for #1")
})

test('a correction that a language model has read asks too', async () => {
  const model = await serveModel()
  onTestFinished(model.close)
  const chat = await withIncident(openChat({}, (await openModelBot(model.env)).bot))
  model.says(calls('slo edit when=57m<57 minutes>'))
  const asked = await chat.say('^turns out it dragged on for 57 minutes', LATER)
  expect([asked.text, await chat.spent('checkout')]).toEqual([expect.stringContaining('Which incident'), 47])

  await chat.press(asked.tokenOf(asked.labels[0] ?? ''), LATER)
  expect(await chat.spent('checkout')).toBe(57)
})
