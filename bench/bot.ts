// The bot that the benchmarks ask, whole and as it runs, and somebody who asks it.

import { join } from 'node:path'
import { type BotOptions, createBot } from '../src/cli/bot.ts'
import { readEnvironment } from '../src/cli/config.ts'
import { createMetrics } from '../src/cli/metrics.ts'
import { type OpenedBot, type OpenOptions, open, type Settings } from '../src/cli/open.ts'
import { openParts } from '../src/cli/parts.ts'
import { type Asker, INSIDER } from '../src/core/asker.ts'
import type { Bot } from '../src/core/bot.ts'
import { LIMITS, withRateLimits } from '../src/core/platform/rate-limits.ts'
import type { Library } from '../src/core/services/library.ts'
import { readLibrary } from '../src/features/concepts/read-library.ts'
import type { Event } from '../src/lib/log.ts'
import { IN_MEMORY } from '../src/store/lazy-store.ts'

const CONTENT = [join(import.meta.dirname, '../content')]

export const openLibrary = (): Promise<Library> => readLibrary(CONTENT)

export const asker: Asker = {
  workspace: 'W',
  person: 'U',
  name: 'Ada',
  place: 'C',
  direct: false,
  ...INSIDER,
  manager: false,
  now: Temporal.Instant.from('2026-11-22T09:00:00Z'),
}

const printBugs = ({ outcome, error }: Event): unknown => outcome === 'bug' && console.error(error)

/** The bot as the service opens it. By default its store is in memory. */
export const openWhole = (settings: Partial<Settings> = {}, options: OpenOptions = {}): Promise<OpenedBot> =>
  open({ ...readEnvironment({}), store: IN_MEMORY, ...settings }, { onEvent: printBugs, ...options })

/** The bot without a model, cards or watches, for benchmarks that bring a part of their own. */
export async function openBot(more: Partial<BotOptions> = {}): Promise<Bot> {
  const library = await openLibrary()
  return createBot({
    library: () => library,
    onEvent: printBugs,
    prefix: '',
    allowsOverrides: true,
    ...openParts(IN_MEMORY, { library: () => library, content: CONTENT }),
    ...more,
  })
}

/** As it stands behind an adapter, counted and guarded, but for the limits of a person and a workspace: here one asks all. */
export async function openGuarded(): Promise<Bot> {
  const { event: onEvent } = createMetrics({ connected: () => ({}), store: async () => ({ ready: true }) }, [])
  return guarded((await openWhole({}, { onEvent })).bot, onEvent)
}

export function guarded(bot: Bot, onEvent: (event: Event) => void = () => {}): Bot {
  const endless = { burst: 1e9, perMinute: 1e9 }
  return withRateLimits(bot, { onEvent, limits: { ...LIMITS, person: endless, workspace: endless } })
}

let spaces = 0
/** The same question anew: spaces around it mean nothing, and keep its reading from being one that is remembered. */
export const anew = (query: string): string =>
  ' '.repeat(Math.floor(++spaces / 120) % 60) + query + ' '.repeat(spaces % 120)
