// Plays the thread of the manual's picture through the real bot, with a language model's recorded replies. The first
// paragraph of its answer is edited by hand, to fit an unconfirmed outage.
//
// Run this file to record them again, as recorded-model.ts says.

import { operator } from '../adapters/console/receive.ts'
import { readEnvironment } from '../src/cli/config.ts'
import { addDemoChannel, demoConfig } from '../src/cli/demo-team.ts'
import { open } from '../src/cli/open.ts'
import type { Asker } from '../src/core/asker.ts'
import { forChat } from '../src/core/platform/respond.ts'
import type { Reply } from '../src/core/reply.ts'
import { mention } from '../src/lib/format/mentions.ts'
import { record, replay, serveModel } from './recorded-model.ts'
import type { Said } from './thread-picture.ts'

const RECORDING = new URL('model-thread-replies.json', import.meta.url)

/** What people wrote to each other before the question. */
export const TALK = [
  { time: '14:02', name: 'Ana', text: 'config push for payments is out' },
  { time: '14:09', name: 'Raj', text: 'anyone else seeing card declines?' },
  { time: '14:11', name: 'Ana', text: 'graphs say since 14:05, about a third of charges' },
  { time: '14:15', name: 'Raj', text: 'restarted the workers, no change' },
  { time: '14:24', name: 'Mia', text: 'found it, the push set the bank timeout to 300ms' },
  { time: '14:36', name: 'Ana', text: 'reverted' },
  { time: '14:41', name: 'Raj', text: 'charges are going through again' },
] as const
const ASKED = { time: '14:50', name: 'Mia', text: 'can we still ship wallets tonight? and have we had this before?' }

/** What people wrote to each other, the question and its answer. */
export async function playThread(complete = replay(RECORDING)): Promise<(Said | Reply)[]> {
  const { model, close } = await serveModel(complete)
  const config = demoConfig()
  const { core } = readEnvironment({ NINES_READ_THREADS: 'questions', NINES_CACHE_DIR: process.env.NINES_CACHE_DIR })
  const { bot, parts } = await open({ ...config, core, model }, {})
  // The bot doesn't wait long for the store when it remembers a thread.
  await parts.store()
  const now = Temporal.ZonedDateTime.from(`2026-11-20T${ASKED.time}[UTC]`)
  const asker = { ...operator(now.toInstant()), zone: async () => 'UTC' }
  const messages = TALK.map(({ time, name, text }) => ({
    author: mention(name),
    text,
    at: now.withPlainTime(time).epochMilliseconds,
  }))
  const thread: Partial<Asker> = {
    ...(await addDemoChannel(bot, asker, now)),
    thread: 'outage',
    conversation: { id: 'outage' },
    names: async (people) => new Map(people.map((id) => [id, id === asker.person ? asker.name : id])),
    parent: async () => messages[0],
    recent: async () => ({ messages }),
    history: async (after = 0) => ({ messages: messages.filter(({ at }) => at > after) }),
  }
  const answer = forChat(await bot.answer({ say: ASKED.text }, { ...asker, ...thread }))
  await parts.close()
  close()
  if (!answer.answer.words) throw new Error("The picture's thread has lost its answer")
  return [...TALK, { ...ASKED, text: `@Nines ${ASKED.text}` }, answer]
}

if (import.meta.main) await record(RECORDING, playThread)
