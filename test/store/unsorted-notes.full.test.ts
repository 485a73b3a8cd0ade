// An unsorted note stays in its thread and goes with its author's data.

import { afterAll, describe, expect, onTestFinished, test } from 'vitest'
import type { Bot } from '../../src/core/bot.ts'
import { sloCall } from '../../src/core/call.ts'
import { FRIDAY, openChat } from '../support/channel.ts'
import { openModelBot, serveModel } from '../support/model-server.ts'
import { direct, ENGINES, rowsIn } from '../support/stores.ts'
import { asker, openBot, remembering } from '../support/world.ts'

/** Too long for a button. */
const NOTE =
  'the zebra walked all the way over to the other side of the building and chewed through the only cable there'
const HIDDEN = /chewed/
const HERE = { workspace: 'W1', place: 'C1', person: 'U1', direct: false, conversation: { id: 'T0' } }
const OTHER_THREAD = { conversation: { id: 'T9' } }

async function withKeptNote(bot: Bot, placeOfSlo = HERE.place) {
  const chat = openChat(HERE, bot)
  await chat.say('/slo set checkout 99.9 30d shared=open', { ...OTHER_THREAD, place: placeOfSlo })
  await chat.say('/slo tell name=checkout when="yesterday 14:05-14:41" share=50%')
  await chat.say('cause: a retry loop')
  const kept = await chat.say(NOTE)
  expect(kept.text).toContain('zebra')
  /** All of a reply, with its files and its JSON. */
  const whole = async (say: string, more = {}) =>
    JSON.stringify((await bot.answer({ say }, asker({ ...HERE, now: FRIDAY.now, ...more }))).reply)
  return { ...chat, kept, whole }
}

describe.each(ENGINES)('on $name', ({ fresh }) => {
  async function open(placeOfSlo?: string) {
    const config = await fresh()
    const parts = remembering({ store: config })
    onTestFinished(parts.close)
    const store = await parts.store()
    async function everyRow(): Promise<string> {
      const tables = Object.keys(await rowsIn(config))
      return JSON.stringify(await Promise.all(tables.map((table) => direct(config, `select * from ${table}`))))
    }
    return { ...(await withKeptNote(await openBot(parts), placeOfSlo)), config, store, everyRow }
  }

  test('another thread gets the review without it', { tags: 'guessing' }, async () => {
    const { say, whole } = await open()
    await say('log it')
    await say('/slo review 1', OTHER_THREAD)

    for (const line of ['/slo review', '/slo review summary', '/slo postmortem']) {
      const reply = await whole(line, OTHER_THREAD)
      expect(reply, line).toContain('retry loop')
      expect(reply, line).not.toMatch(HIDDEN)
    }
  })

  test('no file has it and no search finds it, even in its own thread', { tags: 'guessing' }, async () => {
    const { say, whole } = await open()
    await say('log it')
    expect((await say('/slo postmortem')).text).not.toMatch(HIDDEN)
    for (const line of ['/slo export', '/slo report this month', '/slo incidents', '/slo similar zebra Berlin'])
      expect(await whole(line), line).not.toMatch(HIDDEN)
  })

  test("it isn't shared", { tags: 'guessing' }, async () => {
    const { say, press, config } = await open('C2')
    await say('log it')
    const asked = await press((await say('/slo review')).tokenOf('Share with the workspace'))
    await press(asked.tokenOf(asked.labels[0] ?? ''))

    expect(await direct(config, 'select kind from lines where shared_with is not null')).toEqual([{ kind: 'cause' }])
    expect((await say('/slo review')).labels).not.toContain('Share with the workspace')
  })

  test("it isn't published", { tags: 'guessing' }, async () => {
    const { send, press, config } = await open()
    const asked = await send({ call: sloCall('publish') })
    await press(asked.tokenOf(asked.labels[0] ?? ''))
    const published = JSON.stringify(await direct(config, 'select title, text from documents'))

    expect(published).toContain('retry loop')
    expect(published).not.toMatch(HIDDEN)
  })

  test.each([false, true])(
    "a note goes with its author's data (a colleague has dropped it: %s)",
    { tags: 'guessing' },
    async (isDropped) => {
      const { say, send, press, kept, everyRow } = await open()
      if (isDropped) await send({ call: sloCall('line', { line: 'zebra', to: 'drop' }) }, { person: 'U2' })
      await say('/nines privacy delete', { ...OTHER_THREAD, person: 'U2' })
      expect(await everyRow()).toContain('zebra')

      await say('/nines privacy delete', OTHER_THREAD)
      expect((await everyRow()).match(/.{0,90}zebra/g)).toBeNull()

      await say('lesson: test the failover')
      await press(kept.tokenOf('Undo'))
      expect((await say('/slo review')).answer.lines).toMatchObject([{ kind: 'cause' }, { kind: 'lesson' }])
    },
  )

  test('a note that gets a kind is a line like any other', { tags: 'guessing' }, async () => {
    const { say, press, kept, whole } = await open()
    await press(kept.tokenOf('Cause'))
    await say('log it')

    expect(await whole('/slo postmortem 1', OTHER_THREAD)).toContain('chewed')
  })
})

const model = await serveModel()
afterAll(model.close)

test.each(['customers', 'managers', 'postmortem'])(
  "a model doesn't get it for a draft: %s",
  { tags: 'guessing' },
  async (draft) => {
    const parts = remembering()
    onTestFinished(parts.close)
    await withKeptNote(await openBot(parts))
    const { say } = openChat(HERE, (await openModelBot(model.env, {}, parts)).bot)
    model.says({ text: 'Checkout had errors.' })
    await say(`/slo write ${draft}`)

    expect(model.requests.join()).toContain('retry loop')
    expect(model.requests.join()).not.toMatch(HIDDEN)
  },
)
