// Answers a few made-up messages at the start, so that the first real ones aren't slow.
//
// The first questions open the search index, unpack the models and compile hundreds of regular expressions. That blocks the process
// for seconds, and a platform only waits three.

import { setImmediate } from 'node:timers/promises'
import { INSIDER } from '../core/asker.ts'
import type { Library } from '../core/services/library.ts'
import { unmarkedText } from '../features/concepts/content/entry.ts'
import { commands } from '../features/index.ts'
import { IN_MEMORY } from '../store/lazy-store.ts'
import { createBot } from './bot.ts'
import { openParts } from './parts.ts'

/** V8 compiles a regular expression to machine code on its second use, so similar messages come in pairs. */
const MESSAGES = [
  'two nodes both think they are the primary',
  'we were down 47 minutes yesterday from 14:00, is our 99.9% SLO blown this month?',
  '30% of 2M requests failed today from 01:10 to 01:40, how much budget is left at three nines?',
  'can you send us a weekly report?',
  '/budget 99.9 30d 47m',
  '/availability 99.95',
]
const REVIEW = [
  '09:02 errors start\n09:10 paged\n09:49 recovered',
  'so the cause was a full disk, and we fixed it by adding space',
  'actually it started at 09:05, and about a third of requests failed',
  'how do we prevent that?',
]

/** Without these, the first answer of all would take seconds. */
export const FIRST_MESSAGES = [...MESSAGES, ...REVIEW]

const MOST_SYMPTOMS = 60

/** Each command's examples, and symptoms for the library. They only make a busy bot's first seconds faster. */
export function laterMessages({ concepts }: Library): string[] {
  const symptoms = concepts
    .flatMap(({ looksLike: [first] }) => (first ? unmarkedText(first) : []))
    .slice(0, MOST_SYMPTOMS)
  return [...commands.flatMap(({ examples }) => examples), ...symptoms]
}

/** Uses a bot and a store of its own, so nothing is saved, logged or counted. */
export async function warmUp(messages: readonly string[], library: () => Library, stop: AbortSignal): Promise<void> {
  const parts = openParts(IN_MEMORY, { library, content: [] })
  const bot = createBot({ ...parts, library, prefix: '', allowsOverrides: false })
  const asker = { ...INSIDER, workspace: '', person: '', name: '', place: '', direct: true, manager: false }
  for (const say of messages) {
    if (stop.aborted) break
    const inThread = REVIEW.includes(say) && { conversation: { id: 'review' } }
    await bot.answer({ say }, { ...asker, ...inThread, now: Temporal.Now.instant() })
    // Lets signals and real requests through.
    await setImmediate()
  }
  await parts.close()
}
