// Sending to a bot, and what a test sees of its reply.

import type { Asker } from '../../src/core/asker.ts'
import type { Bot } from '../../src/core/bot.ts'
import type { Input } from '../../src/core/input.ts'
import { plainBlock } from '../../src/core/replies/plain-text.ts'
import { buttonsIn, type Reply } from '../../src/core/reply.ts'

export const viewOfReply = (reply: Reply) => ({
  reply,
  // biome-ignore lint/suspicious/noExplicitAny: a test reads whichever fields its answer has.
  answer: reply.answer as any,
  text: reply.blocks.map(plainBlock).join('\n'),
  buttons: reply.blocks.flatMap(buttonsIn),
})

export async function sendToBot(bot: Bot, input: Input, asker: Asker) {
  const { reply, to, wrong } = await bot.answer(input, asker)
  return { ...viewOfReply(reply), to, wrong }
}
