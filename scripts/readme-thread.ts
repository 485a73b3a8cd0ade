// Plays the thread of the README's picture through the real bot, with a language model's recorded replies.
//
// To record them again, run this file with NINES_MODEL_URL and NINES_MODEL set to an OpenAI-compatible server that needs no key.

import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import '../src/runtime/temporal.ts'
import { operator } from '../adapters/console/receive.ts'
import { forChat } from '../src/bot/deliver/calm.ts'
import { addDemoThread, demoConfig, MENTIONS, TALK } from '../src/cli/demo-team.ts'
import { open, readEnvironment } from '../src/cli/open.ts'
import type { Reply } from '../src/declarations/reply.ts'
import type { Said } from './thread-picture.ts'

const RECORDING = new URL('readme-replies.json', import.meta.url)
const ASKED = { ...MENTIONS[0], text: 'can we still ship wallets tonight? and have we had this before?' }

type Completer = (request: string) => Promise<string>

async function serve(complete: Completer) {
  const server = createServer(async (request, response) => {
    const content = await complete(await text(request))
    const choices = [{ finish_reason: 'stop', message: { role: 'assistant', content } }]
    response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify({ choices }))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return { server, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/v1` }
}

function replay(): Completer {
  const replies: unknown[] = JSON.parse(readFileSync(RECORDING, 'utf8'))
  return async () => JSON.stringify(replies.shift())
}

/** What people wrote to each other, the question and its answer. */
export async function playThread(complete = replay()): Promise<(Said | Reply)[]> {
  const { server, url } = await serve(complete)
  const settings = { NINES_MODEL_URL: url, NINES_MODEL_CONTEXT: '32000', NINES_MODEL_TIMEOUT: '600' }
  const { model } = readEnvironment({ NINES_MODEL: process.env.NINES_MODEL ?? 'recorded', ...settings })
  const { bot, parts } = await open({ ...demoConfig(), model }, {})
  // The bot doesn't wait long for the store when it remembers a thread.
  await parts.store()
  const now = Temporal.ZonedDateTime.from(`2026-11-20T${ASKED.time}[UTC]`)
  const asker = { ...operator(now.toInstant()), zone: async () => 'UTC' }
  const thread = await addDemoThread(bot, asker, now)
  const answer = forChat(await bot.answer({ say: ASKED.text }, { ...asker, ...thread }))
  await parts.close()
  server.close().closeAllConnections()
  if (!answer.answer.words || !('spentSeconds' in answer.answer))
    throw new Error("The README's thread has lost its answer")
  return [...TALK, { ...ASKED, text: `@Nines ${ASKED.text}` }, answer]
}

if (import.meta.main) {
  const replies: unknown[] = []
  await playThread(async (body) => {
    const request = { method: 'POST', headers: { 'content-type': 'application/json' }, body }
    const response = await fetch(`${process.env.NINES_MODEL_URL}/chat/completions`, request)
    const { choices } = (await response.json()) as { choices: [{ message: { content: string } }] }
    replies.push(JSON.parse(choices[0].message.content))
    return choices[0].message.content
  })
  writeFileSync(RECORDING, `${JSON.stringify(replies, null, 2)}\n`)
}
