// Plays the thread of the README's picture through the real bot, with the demo's team and no language model.

import { operator } from '../adapters/console/receive.ts'
import { forChat } from '../src/bot/deliver/calm.ts'
import { addDemoThread, demoConfig, QUESTION, TALK } from '../src/cli/demo-team.ts'
import { open } from '../src/cli/open.ts'
import type { Reply } from '../src/declarations/reply.ts'
import type { Said } from './thread-picture.ts'

/** What people wrote to each other, the question and its answer. */
export async function playThread(): Promise<(Said | Reply)[]> {
  const { bot, parts } = await open(demoConfig(), {})
  // The bot doesn't wait long for the store when it remembers a thread.
  await parts.store()
  const now = Temporal.ZonedDateTime.from(`2026-11-20T${QUESTION.time}[UTC]`)
  const asker = { ...operator(now.toInstant()), zone: async () => 'UTC' }
  const thread = await addDemoThread(bot, asker, now)
  const answer = forChat(await bot.answer({ say: QUESTION.text }, { ...asker, ...thread }))
  await parts.close()
  if (!('spentSeconds' in answer.answer)) throw new Error("The README's thread has lost its cost")
  return [...TALK, { ...QUESTION, text: `@Nines ${QUESTION.text}` }, answer]
}
