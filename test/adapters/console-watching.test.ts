// The console's JSON lines as a platform that can be watched.

import { PassThrough, Readable } from 'node:stream'
import { expect, test } from 'vitest'
import { answerJsonLines } from '../../adapters/console/json-lines.ts'
import { createOutbox } from '../../adapters/console/send.ts'
import { openBot } from '../support/world.ts'
import { recordingWatching } from './recording-watching.ts'

const at = (minute: number): number => Date.UTC(2026, 10, 20, 14, minute)
const said = (minute: number, place: string, more: object = {}) => ({
  overhear: `minute ${minute}`,
  place,
  now: new Date(at(minute)).toISOString(),
  ...more,
})

async function play(...lines: readonly object[]) {
  const [watching, outbox] = [recordingWatching('ops', 'D1'), createOutbox()]
  const input = Readable.from(lines.map((line) => `${JSON.stringify(line)}\n`))
  await answerJsonLines({ ...(await openBot()), watching }, input, new PassThrough().resume(), {
    outbox,
    tick: async () => {},
  })
  return { watching, source: outbox.poster.channels?.('console') }
}

test('only overheard lines of a watched channel are talk', async () => {
  const { watching } = await play(
    said(1, 'ops'),
    said(2, 'ops', { thread: 't' }),
    said(3, 'random'),
    said(4, 'D1', { direct: true }),
    { say: '/concept cap', place: 'ops', direct: false },
  )

  expect(watching.talk).toEqual([
    { workspace: 'console', place: 'ops', thread: '', at: at(1), change: 'new' },
    { workspace: 'console', place: 'ops', thread: 't', at: at(2), change: 'new' },
  ])
})

test('a channel is announced when it is first seen, and when it gets another name', async () => {
  const named = { placeName: 'inc-42' }
  const { watching, source } = await play(said(1, 'C1'), said(2, 'C1', named), said(3, 'C1', named), said(4, 'C1'))

  expect(watching.channels.map(({ name }) => name)).toEqual(['C1', 'inc-42'])
  expect(await source?.find('console', 'inc-')).toEqual([{ place: 'C1', name: 'inc-42', isIn: true }])
  expect(await source?.find('other', 'inc-')).toEqual([])
  expect(await source?.lookUp('console', '#new')).toEqual({ place: 'new', name: 'new', isIn: true })
})

test('talk is read by thread, from a time on', async () => {
  const [old, fresh] = [{ thread: 'old' }, { thread: 'fresh' }]
  const { source } = await play(said(1, 'ops', old), said(2, 'ops'), said(3, 'ops', fresh), said(4, 'ops', old))

  expect(await source?.read('console', 'ops', 'old', at(4))).toMatchObject({ messages: [{ text: 'minute 4' }] })
  expect(await source?.activity('console', 'ops', at(2))).toEqual([
    { thread: '', lastAt: at(2) },
    { thread: 'old', lastAt: at(4) },
    { thread: 'fresh', lastAt: at(3) },
  ])
})
