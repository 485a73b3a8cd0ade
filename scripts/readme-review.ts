// Plays the thread of the README's picture through the real bot, as it's installed by default.

import { operator } from '../adapters/console/receive.ts'
import { readEnvironment } from '../src/cli/config.ts'
import { addDemoChannel } from '../src/cli/demo-team.ts'
import { open } from '../src/cli/open.ts'
import { forChat } from '../src/core/platform/respond.ts'
import type { Reply } from '../src/core/reply.ts'
import { IN_MEMORY } from '../src/store/lazy-store.ts'
import type { Said } from './thread-picture.ts'

const MENTIONS = [
  { time: '14:50', name: 'Mia', text: 'payments was down for everybody today from 14:25 to 14:40' },
  { time: '14:51', name: 'Mia', text: 'a config push set the bank timeout to 300ms' },
  { time: '14:53', name: 'Raj', text: 'have we had this before?' },
]

/** Each mention and its answer. */
export async function playReview(): Promise<(Said | Reply)[]> {
  const { NINES_CACHE_DIR } = process.env
  const { bot, parts } = await open({ ...readEnvironment({ NINES_CACHE_DIR }), store: IN_MEMORY }, {})
  await parts.store()
  const day = Temporal.ZonedDateTime.from('2026-11-20T14:00[UTC]')
  const asker = { ...operator(day.toInstant()), zone: async () => 'UTC' }
  const channel = await addDemoChannel(bot, asker, day)
  const thread = { ...asker, ...channel, thread: 'outage', conversation: { id: 'outage' } }
  const messages: (Said | Reply)[] = []
  for (const { time, name, text } of MENTIONS) {
    const now = day.withPlainTime(time).toInstant()
    const outcome = await bot.answer({ say: text }, { ...thread, person: name, name, now })
    messages.push({ time, name, text: `@Nines ${text}` }, forChat(outcome))
  }
  await parts.close()
  return messages
}
