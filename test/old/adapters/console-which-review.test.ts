// A first message in a new thread of the console's JSON lines, while two reviews are going on in its channel.

import { PassThrough, Readable } from 'node:stream'
import { text as textOf } from 'node:stream/consumers'
import { afterAll, expect, test } from 'vitest'
import { answerJsonLines } from '../../../adapters/console/json-lines.ts'
import { createOutbox } from '../../../adapters/console/send.ts'
import { buttonsOf } from '../../../src/core/replies/layout.ts'
import { calls, openModelBot, serveModel, wrote } from '../../support/model-server.ts'
import { remembering } from '../../support/world.ts'

const model = await serveModel()
afterAll(model.close)

const WHICH = 'Which review is that for?'

async function openChannel() {
  const outbox = createOutbox()
  const parts = {
    ...remembering(),
    overhears: true,
    readsChannels: true,
    cards: { poster: outbox.poster, settleMs: 0 },
  }
  const { bot } = await openModelBot(model.env, {}, parts)
  async function send(line: object) {
    const output = new PassThrough()
    const usual = { place: 'ops', direct: false, person: 'U1', zone: 'UTC', now: '2026-11-20T15:00:00Z' }
    const written = textOf(output)
    const input = Readable.from([`${JSON.stringify({ ...usual, ...line })}\n`])
    await answerJsonLines(bot, input, output, { outbox, tick: async () => {} })
    output.end()
    return JSON.parse(await written)
  }
  await send({ say: '/slo set checkout 99.9', thread: 'set' })
  await send({ say: '/slo log checkout 10:00-10:10', thread: 'one' })
  await send({ say: '/slo log checkout 12:00-12:20', thread: 'two' })
  return send
}

test.each([
  'what actions are still open?',
  'what happened to checkout on november 8?',
  'give me three lines for the leadership update on how november is going',
  'write a summary of this month for the board',
  'who excluded the 5 November outage and why? it was our own cert, that should count',
  'the report says checkout missed November at 123%, but its rows only make 62%. can we still make November?',
])('a model answers "%s" from the whole channel', async (say) => {
  const send = await openChannel()
  model.says((turns) => (turns[1]?.startsWith('TASK') ? wrote('I looked it up.') : calls('slo actions incident=all')))
  const { text } = await send({ say, thread: 'new', person: 'U2' })

  expect(text).not.toMatch(/Which review|for the review/)
  expect(model.requests.length).toBeGreaterThan(0)
})

test('a line asks for its review, and stays with the one that is picked', async () => {
  const send = await openChannel()
  const inThread = { thread: 'new', person: 'U2' }
  const asked = await send({ ...inThread, say: 'cause: a bad push' })
  expect(asked.text).toBe(WHICH)
  await send({ ...inThread, press: buttonsOf(asked.reply).find(({ label }) => label.includes('#1'))?.token })
  await send({ ...inThread, say: 'action: add fencing' })

  expect((await send({ say: '/slo postmortem 1', thread: 'one' })).answer.markdown).toMatch(/bad push.*add fencing/is)
})

test("a review without actions counts the channel's open ones", async () => {
  const send = await openChannel()
  await send({ say: 'action: add fencing', thread: 'one' })

  expect((await send({ say: '/slo actions', thread: 'two' })).text).toContain(
    'This review has no actions yet, but 1 action is open in this channel.',
  )
})
