// Plays the thread of the README's picture through the real bot, with a language model's recorded replies.
//
// Run this file to record them again, as recorded-model.ts says.

import { operator } from '../adapters/console/receive.ts'
import { addDemoThread, demoConfig, TALK } from '../src/cli/demo-team.ts'
import { open } from '../src/cli/open.ts'
import { forChat } from '../src/core/platform/plan-delivery.ts'
import type { Reply } from '../src/core/reply.ts'
import { record, replay, serveModel } from './recorded-model.ts'
import type { Said } from './thread-picture.ts'

const RECORDING = new URL('readme-replies.json', import.meta.url)
const ASKED = { time: '14:50', name: 'Mia', text: 'can we still ship wallets tonight? and have we had this before?' }

/** What people wrote to each other, the question and its answer. */
export async function playThread(complete = replay(RECORDING)): Promise<(Said | Reply)[]> {
  const { model, close } = await serveModel(complete)
  const { bot, parts } = await open({ ...demoConfig(), model }, {})
  // The bot doesn't wait long for the store when it remembers a thread.
  await parts.store()
  const now = Temporal.ZonedDateTime.from(`2026-11-20T${ASKED.time}[UTC]`)
  const asker = { ...operator(now.toInstant()), zone: async () => 'UTC' }
  const thread = await addDemoThread(bot, asker, now)
  const answer = forChat(await bot.answer({ say: ASKED.text }, { ...asker, ...thread }))
  await parts.close()
  close()
  if (!answer.answer.words) throw new Error("The README's thread has lost its answer")
  return [...TALK, { ...ASKED, text: `@Nines ${ASKED.text}` }, answer]
}

if (import.meta.main) await record(RECORDING, playThread)
