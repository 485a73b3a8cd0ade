// A question back holds up only what depends on it, and nobody has to say the rest again.

import { afterAll, describe, expect, test } from 'vitest'
import { allOf, sloCall } from '../../../src/core/call.ts'
import { FRIDAY, openChat } from '../../support/channel.ts'
import { calls, openModelBot, serveModel } from '../../support/model-server.ts'
import { remembering } from '../../support/world.ts'

const model = await serveModel()
const parts = remembering()
const { bot } = await openModelBot(model.env, {}, parts)
afterAll(model.close)

const BOB = { person: 'U2', name: 'Bob' }
const LATER = { now: FRIDAY.now.add({ minutes: 30 }) }
const MESSAGE = 'wibble wobble, the pool was too small'
const CAUSE = 'slo note kind=cause text="the pool was too small"'
let workspaces = 0

/** A thread in a channel with the SLO api. */
async function thread(before = '') {
  const workspace = `asking-${workspaces++}`
  const chat = openChat({ workspace }, bot)
  await chat.say(`/slo set api 99.9 30d${before}`)
  return {
    ...chat,
    ask(message: string, translated: string, who = {}) {
      model.says(calls(translated))
      return chat.say(message, who)
    },
    record: async () => (await chat.say('/slo postmortem 1', { conversation: { id: 'aside' } })).text,
    row: async () => (await parts.store()).threads.find({ workspace, place: 'C1', thread: 'T0' }, 0),
  }
}

const review = () => thread(' || /slo log api 2026-11-18 14:02-14:49 failover || /slo review 1')

/** It has been asked how long the outage was, and the cause waits for that. */
async function askedForLength() {
  const chat = await thread()
  return { ...chat, asked: await chat.ask(MESSAGE, `slo log when=?; ${CAUSE}`) }
}

describe('a call that needs the answer', () => {
  test('is named, and made after a typed answer', async () => {
    const chat = await askedForLength()
    expect(chat.asked.text).toContain("Then I'll go on with the cause.")

    await chat.ask('20 minutes', 'slo log when=20m')
    expect(await chat.record()).toMatch(/20 minutes.*pool was too small/s)
    expect(await chat.row()).not.toContain('heldUp')
  })

  test('is made after a press, by anybody and at any time', async () => {
    const chat = await thread()
    const asked = await chat.ask(MESSAGE, `slo log name=api; ${CAUSE}`)
    await chat.press(asked.tokenOf('30m'), { ...BOB, ...LATER })

    expect(await chat.record()).toMatch(/30 minutes.*pool was too small/s)
  })

  test('is made after its form is filled in', async () => {
    const chat = await askedForLength()
    const { form } = await chat.press(chat.asked.tokenOf('Fill it in'))
    await chat.send({ fill: form?.submit ?? '', values: { when: '20m' } })

    expect(await chat.record()).toMatch(/20 minutes.*pool was too small/s)
  })

  test('is made once if the model repeats it with the answer', async () => {
    const chat = await askedForLength()
    const reply = await chat.ask('wibble 20 minutes, and yes, the pool was too small', `slo log when=20m; ${CAUSE}`)

    expect(model.requests[0]?.join()).toContain("don't repeat: slo note cause")
    expect(reply.text).not.toMatch(/already/i)
    expect((await chat.say('/slo review')).answer.lines).toHaveLength(1)
  })

  test('is named after a no, and never made', async () => {
    const chat = await askedForLength()
    expect((await chat.say('no')).text).toContain("I've left out the cause.")

    await chat.ask('20 minutes', 'slo log when=20m')
    expect(await chat.record()).toContain('20 minutes')
    expect(await chat.record()).not.toContain('pool')
  })

  test('outlasts a detour, whose reply says so', async () => {
    const chat = await askedForLength()
    expect((await chat.say('/concept quorum')).text).toMatch(/earlier question.*holds up the cause/)

    await chat.ask('20 minutes', 'slo log when=20m')
    expect(await chat.record()).toContain('pool was too small')
  })

  test('is named once its question has expired', async () => {
    const chat = await askedForLength()

    expect((await chat.say('/concept quorum', LATER)).text).toContain("I've left out the cause.")
    expect(await chat.row()).not.toContain('heldUp')
  })

  test('goes with the data of whoever said it', async () => {
    const chat = await askedForLength()
    expect(await chat.row()).toContain('pool was too small')
    const elsewhere = { conversation: { id: 'aside' } }
    const sure = await chat.say('/quiz privacy delete', elsewhere)
    await chat.press(sure.tokenOf(sure.row[0] ?? ''), elsewhere)

    expect(await chat.row()).not.toMatch(/pool was too small|U1/)
  })

  test('is named where no thread can keep it', async () => {
    const chat = await thread()
    const reply = await chat.ask(MESSAGE, `slo log when=?; ${CAUSE}`, { conversation: undefined })

    expect(reply.text).toContain("I've left out the cause.")
  })

  test('still needs its own yes if it removes something', async () => {
    const chat = await review()
    await chat.ask('wibble wobble 1', 'slo edit end=?; slo remove incident=1')
    const reply = await chat.ask('14:55', 'slo edit end=14:55')
    expect(await chat.spent('api')).toBe(53)

    await chat.press(reply.tokenOf('Yes'))
    expect(await chat.spent('api')).toBe(0)
  })

  test('outlasts a question that comes after Yes', async () => {
    const chat = await thread()
    const both = allOf([sloCall('log', { name: 'api' }), sloCall('note', { kind: 'cause', text: 'the pool' })])
    const asked = await chat.send({ call: both })
    expect(asked.text).toContain("Then I'll go on with the cause.")

    await chat.ask('20 minutes', 'slo log when=20m')
    expect(await chat.record()).toMatch(/20 minutes.*the pool/is)
  })
})

describe("a call that doesn't need the answer", () => {
  test('is made at once, also after a question that nobody saw coming', async () => {
    const chat = await review()
    const both = allOf([sloCall('edit', { end: '25:99' }), sloCall('note', { kind: 'cause', text: 'the pool' })])

    expect((await chat.send({ call: both })).answer.type).toBe('refusal')
    expect(await chat.record()).toMatch(/the pool/i)
  })

  test.each(['14:55', 'no'])('asks its own question after "%s"', async (answer) => {
    const chat = await review()
    const first = await chat.ask('wibble wobble, trivia in UTC', 'slo edit end=?; quiz daily time=? zone=UTC')
    expect(first.text).not.toContain('time of day')

    expect((await chat.ask(answer, 'slo edit end=14:55')).text).toContain('time of day')
  })
})

describe('a second question', () => {
  const removal = (chat: Awaited<ReturnType<typeof review>>) => chat.ask('wibble, bin 1', 'slo remove incident=1')
  const POLICY = ['our rule is: freeze all releases', 'slo policy text="freeze all releases"'] as const

  test('brings the first one back once it is answered', async () => {
    const chat = await review()
    await removal(chat)
    await chat.ask(...POLICY)

    expect((await chat.say('yes')).text).toContain('What about my earlier question on a removal?')
    expect(await chat.spent('api')).toBe(47)
    await chat.say('yes')
    expect(await chat.spent('api')).toBe(0)
  })

  test('to somebody else leaves each with their own', async () => {
    const chat = await review()
    await removal(chat)
    await chat.ask(...POLICY, BOB)

    expect((await chat.say('yes', BOB)).text).toContain('freeze all releases')
    expect(await chat.spent('api')).toBe(47)
    await chat.say('yes')
    expect(await chat.spent('api')).toBe(0)
  })

  test('at the same moment leaves both open', async () => {
    const chat = await review()
    const asks = (text: string, who = {}) => chat.send({ call: sloCall('remark', { text, kind: 'cause' }) }, who)
    await Promise.all([asks('the pool was small'), asks('the probe was missing', BOB)])

    expect(await chat.row()).toMatch(/pool was small/)
    expect(await chat.row()).toMatch(/probe was missing/)
  })

  test('that corrects the first takes its place', async () => {
    const chat = openChat()
    await chat.say('our SLO for checkout is 99.9 || our SLO for checkout is 99.5')

    expect((await chat.say('yes')).text).toBe('Saved: checkout is 99.5% over 30 days.')
  })

  test('is closed with the first by any other message, so that a stray yes changes nothing', async () => {
    const chat = await review()
    await removal(chat)
    await chat.ask(...POLICY)
    await chat.say('/concept quorum')
    await chat.ask('yes', '')

    expect(await chat.spent('api')).toBe(47)
  })
})

test('a whole number answers the question for a target, also beside another SLO', async () => {
  const { answer } = await openChat().say('/slo set api 99.9 || /slo set shop || 99')

  expect(answer).toMatchObject({ type: 'slo', name: 'shop', target: 0.99 })
})

const LOGGING = ['/slo log name=api when=06:05-06:45', "Please log this morning's incident and write the postmortem."]

test.each(LOGGING)("a doubt about an outage's end isn't settled by: %s", async (logging) => {
  const chat = openChat()
  await chat.say('/slo set api 99.9 || /slo tell name=api when=06:05-06:45 || timeline: 06:45 Clean')
  const offer = await chat.send({ call: sloCall('facts', { doubts: JSON.stringify([{ end: '06:41' }]) }) })
  expect(offer.row[0]).toMatch(/06:41/)
  await chat.agree(logging)

  expect((await chat.say('what did that cost us?')).text).toMatch(/over at 06:41\?/)
})
