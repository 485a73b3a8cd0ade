// JSON lines play private channels, direct messages and channels with guests.

import { PassThrough, Readable } from 'node:stream'
import { text } from 'node:stream/consumers'
import { expect, test } from 'vitest'
import { answerJsonLines } from '../../adapters/console/json-lines.ts'
import { createOutbox } from '../../adapters/console/send.ts'
import type { Bot } from '../../src/core/bot.ts'
import { openBot } from '../support/world.ts'

async function play(...lines: readonly object[]) {
  const [bot, outbox, output] = [await openBot(), createOutbox(), new PassThrough()]
  const events: string[] = []
  const notePlace: Bot['notePlace'] = async ({ place }, { visibility }) => void events.push(`${place} ${visibility}`)
  const input = Readable.from(lines.map((line) => `${JSON.stringify(line)}\n`))
  const printed = text(output)
  await answerJsonLines({ ...bot, notePlace }, input, output, { outbox, tick: async () => {} })
  output.end()
  const answers = (await printed).trim().split('\n')
  return {
    events,
    poster: outbox.poster,
    source: outbox.overheard.channels,
    answers: answers.map((each) => JSON.parse(each)),
  }
}

const inChannel = (place: string, more: object = {}) => ({ say: '/concept cap', place, direct: false, ...more })

test('a channel stays private until a line says otherwise, and the bot hears of each change', async () => {
  const { events } = await play(
    inChannel('ops'),
    inChannel('ops', { private: true }),
    inChannel('ops'),
    { overhear: 'hello', place: 'ops' },
    inChannel('ops', { private: false }),
  )

  expect(events).toEqual(['ops public', 'ops private', 'ops public'])
})

test("only a public channel is found, and a place that no line has used as one isn't located", async () => {
  const { source } = await play(
    inChannel('inc-1'),
    inChannel('inc-2'),
    { say: '/concept cap', place: 'inc-2', private: true },
    { say: '/concept cap', place: 'inc-3', direct: true },
    { say: '/concept cap', place: 'inc-4' },
  )
  const places = ['inc-1', 'inc-2', 'inc-3', 'inc-4', 'inc-5']

  expect(Object.fromEntries((await source.locate?.('console', places)) ?? [])).toEqual({
    'inc-1': { visibility: 'public', name: 'inc-1' },
    'inc-2': { visibility: 'private', name: 'inc-2' },
    'inc-3': { visibility: 'missing', name: '' },
  })
  expect(await source.find('console', 'inc-')).toMatchObject([{ place: 'inc-1' }])
  expect(await source.lookUp('console', '#inc-2')).toBeUndefined()
  expect(await source.describe('console', 'inc-2')).toMatchObject({ isPrivate: true })
  expect(await source.describe('console', 'inc-3')).toBeUndefined()
})

test('a channel has guests once one has written there', async () => {
  const guest = { person: 'gus', guest: true }
  const { poster } = await play(inChannel('a', guest), { overhear: 'hello', place: 'b', ...guest }, inChannel('c'))

  const has = await Promise.all(['a', 'b', 'c'].map((place) => poster.hasGuests?.('console', place)))
  expect(has).toEqual([true, true, false])
})

test('each answer says who gets it', async () => {
  const { answers } = await play(inChannel('ops'), { press: 'expired', place: 'ops', direct: false })

  expect(answers.map(({ to }) => to)).toEqual(['place', 'asker'])
})
