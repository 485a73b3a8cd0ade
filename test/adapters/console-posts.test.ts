// In the console's JSON lines, the writing model sees Nines' posts as it does on a platform.

import { PassThrough, Readable } from 'node:stream'
import { expect, test } from 'vitest'
import { answerJsonLines } from '../../adapters/console/json-lines.ts'
import { createOutbox } from '../../adapters/console/send.ts'
import type { Reply } from '../../src/core/reply.ts'
import { text } from '../../src/core/reply.ts'
import { openWholeBot, startModel } from './whole-bot.ts'

const saying = (words: string): Reply => ({ blocks: [text(words)], answer: { type: 'help' } })

test.each([
  ['its thread', { thread: 'ops/notice' }, true],
  ['another thread', { thread: 'other' }, false],
  ['another workspace', { thread: 'ops/notice', workspace: 'elsewhere' }, false],
])('a first question in %s', async (_, where, isSeen) => {
  const model = await startModel()
  const { bot } = await openWholeBot({
    ...model.env,
    NINES_MODEL_WORKSPACES: 'console,elsewhere',
    NINES_READ_THREADS: 'channels',
  })
  const outbox = createOutbox()
  await outbox.poster.post('console', 'ops', saying('I watch the okapi.'), 'notice')
  await outbox.poster.edit?.('console', 'ops/notice', saying('I watch the zebrafish.'))
  model.says({ text: 'It means that I read along.' })
  const line = JSON.stringify({ say: 'what does that mean', place: 'ops', direct: false, ...where })
  await answerJsonLines(bot, Readable.from([`${line}\n`]), new PassThrough().resume(), {
    outbox,
    tick: async () => {},
  })

  expect(model.requests).toHaveLength(1)
  expect(model.requests[0]?.join().includes('Nines: I watch the zebrafish.')).toBe(isSeen)
})
