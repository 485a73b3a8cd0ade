// A bot as it runs, and somebody who asks it.

import { createBot } from '../../src/cli/bot.ts'
import { openParts, type Parts, type PartsOptions } from '../../src/cli/parts.ts'
import { type Asker, INSIDER } from '../../src/core/asker.ts'
import type { Bot } from '../../src/core/bot.ts'
import { decodePress } from '../../src/core/buttons.ts'
import { writeLine } from '../../src/core/grammar/command-line.ts'
import type { Poster } from '../../src/core/platform/adapter.ts'
import type { Reply } from '../../src/core/reply.ts'
import type { RunnerOptions } from '../../src/core/run/runner.ts'
import { commands } from '../../src/features/index.ts'
import type { StoreConfig } from '../../src/store/config.ts'
import { emptyStore } from './empty-store.ts'
import { watchFaults } from './faults.ts'
import { CONTENT, library } from './library.ts'
import { withCheckedSuggestions } from './suggestions.ts'

export type BotOptions = Parts & RunnerOptions

/** A bot of its own, as after a restart. */
export async function openBot(more: Partial<BotOptions> = {}): Promise<Bot> {
  const parts = remembering()
  // A call that is too long for a button is kept in half a second or not at all, and opening a store may take longer.
  if (!more.store) await parts.store()
  const bot = createBot({
    ...parts,
    library: () => library,
    prefix: '',
    allowsOverrides: true,
    ...more,
    onEvent: watchFaults(more).onEvent,
  })
  return withCheckedSuggestions(bot)
}

/** What "Show the working" under a reply shows; the reply itself if it has no such button. */
export async function withWorking(bot: Bot, reply: Reply, who = asker()): Promise<Reply> {
  const press = workingToken(reply)
  return press === undefined ? reply : (await bot.answer({ press, on: 'private' }, who)).reply
}

const workingToken = ({ blocks }: Reply): string | undefined =>
  blocks
    .flatMap((block) => (block.kind === 'buttons' ? block.buttons : []))
    .find(({ label }) => label === 'Show the working')?.token

/** The command that a calculation stands for, as it would be typed. Undefined if its call is too long for a button. */
export function commandOf(reply: Reply): string | undefined {
  const token = workingToken(reply)
  const press = token === undefined ? undefined : decodePress(token)
  return press?.act === 'call' ? writeLine(press.call, commands) : undefined
}

const EVERYWHERE: Poster = {
  post: async (_, place, __, key) => ({ outcome: 'posted', reference: `${place}/${key}` }),
  edit: async (_, reference) => ({ outcome: 'posted', reference }),
}

/** What a bot keeps: in memory, and posting to where nobody looks, unless something else is said. */
export const remembering = ({
  store = emptyStore(),
  ...more
}: Partial<PartsOptions> & { store?: StoreConfig } = {}) =>
  openParts(store, {
    library: () => library,
    content: [CONTENT],
    poster: EVERYWHERE,
    ...more,
    log: watchFaults(more).log,
  })

export const asker = (more: Partial<Asker> = {}): Asker => ({
  workspace: 'W1',
  person: 'U1',
  name: 'Ada',
  place: 'C1',
  direct: false,
  ...INSIDER,
  manager: false,
  now: Temporal.Instant.from('2026-11-22T09:00:00Z'),
  ...more,
})
