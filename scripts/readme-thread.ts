// Plays the thread of the README's picture through the real bot. The language model's replies were recorded, and are served on loopback.

import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { operator } from '../adapters/console/receive.ts'
import { createOutbox } from '../adapters/console/send.ts'
import { createBot } from '../src/bot/bot.ts'
import { forChat } from '../src/bot/delivery/calm.ts'
import { openParts, readEnvironment } from '../src/cli/open.ts'
import { commands } from '../src/commands.ts'
import type { Reply } from '../src/declarations/reply.ts'
import { readLibrary } from '../src/features/concepts/read-library.ts'
import { IN_MEMORY } from '../src/store/lazy-store.ts'
import type { ModelConfig } from '../src/translator/config.ts'
import { openModel } from '../src/translator/model.ts'

const THREADS = {
  '2026-11-03T12:00Z': [
    '/slo set checkout 99.9 30d',
    '/slo log checkout 2026-11-03 10:00-10:18',
    'cause: a report query locked the orders table',
    '/slo note action: set a statement timeout for reports (Mia, 2026-11-10)',
  ],
  '2026-11-20T16:00Z': [
    '/slo log checkout 14:02-14:24',
    'cause: a slow export held a lock until the connection pool ran dry',
  ],
}
const QUESTION = 'have we seen this before? and can we still take 10 minutes of downtime for the migration on Monday?'

/** What a model replied to the question's two requests, unchanged. */
const RECORDED = [
  {
    calls: [
      { call: 'slo similar', args: [] },
      {
        call: 'slo what-if',
        args: [
          { name: 'another', value: '10m', said: '10 minutes' },
          { name: 'on', value: '2026-11-23', said: 'Monday' },
        ],
      },
    ],
  },
  {
    text: "**Yes, something very like it.** On 3 Nov (#1) a report query locked the orders table. Mia's action, a statement timeout for reports, was due 10 Nov and is still open. I'd extend it to exports.\n\n**No to Monday, if the migration counts against the SLO.** You have 3.2 minutes left, so 10 more puts you 6.8 over. I'd wait until 3 Dec after 10:18, when 18 minutes come back. Work logged as planned spends nothing, if your policy allows that.",
  },
]

/** The end of the thread: the review's card, the question and its answer. */
export async function playThread(): Promise<(string | Reply)[]> {
  const replies = RECORDED.map((reply) => JSON.stringify(reply))
  await using server = createServer((_, response) => {
    const choices = [{ finish_reason: 'stop', message: { role: 'assistant', content: replies.shift() } }]
    response
      .writeHead(200, { 'content-type': 'application/json', connection: 'close' })
      .end(JSON.stringify({ choices }))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/v1`
  const config = readEnvironment({ NINES_MODEL: 'recorded', NINES_MODEL_URL: url, NINES_MODEL_TIMEOUT: '100' }).model

  const content = [join(import.meta.dirname, '../content')]
  const library = await readLibrary(content)
  const parts = openParts({ library: () => library, content, store: IN_MEMORY })
  // The bot doesn't wait long for the store when it remembers a thread.
  await parts.store()
  const outbox = createOutbox()
  outbox.met('operator', 'Ada')
  const withModel = await openModel({ config: config as ModelConfig, commands, store: parts.store })
  const cards = { poster: outbox.poster, settleMs: 0 }
  const bot = createBot({ commands, library: () => library, ...parts, withModel, cards })
  async function send(say: string, time: string): Promise<Reply> {
    const asker = { ...operator(Temporal.Instant.from(time)), direct: false, zone: async () => 'UTC' }
    const outcome = await bot.answer({ say }, { ...asker, conversation: { id: time } })
    await outcome.updateCards?.()
    return forChat(outcome)
  }

  for (const [time, messages] of Object.entries(THREADS)) for (const say of messages) await send(say, time)
  const { posts, edits } = outbox.take()
  const card = [...posts, ...edits].findLast(({ reply }) => JSON.stringify(reply).includes('slow export'))?.reply
  const answer = await send(QUESTION, Object.keys(THREADS).at(-1) ?? '')
  await parts.close()
  if (!card || !('words' in answer.answer)) throw new Error("The README's thread no longer goes as it was recorded")
  return [card, QUESTION, answer]
}
