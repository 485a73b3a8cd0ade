// The bot that the benchmarks ask, whole and as it runs, and somebody who asks it.

import { join } from 'node:path'
import { INSIDER } from '../src/core/asker.ts'
import type { Event } from '../src/core/platform/adapter.ts'
import { LIMITS, withRateLimits } from '../src/core/platform/rate-limits.ts'
import { type Bot, createBot } from '../src/core/bot.ts'
import { openParts } from '../src/cli/open.ts'
import { commands } from '../src/features.ts'
import type { Asker } from '../src/core/asker.ts'
import { createMetrics } from '../src/ops/metrics.ts'
import { IN_MEMORY } from '../src/store/lazy-store.ts'
import type { Library } from '../src/terms/library.ts'
import { readLibrary } from '../src/terms/read-library.ts'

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

export async function openBot(more: Partial<Parameters<typeof createBot>[0]> = {}): Promise<Bot> {
  const library = await openLibrary()
  return createBot({
    commands,
    library: () => library,
    onEvent: ({ outcome, error }) => outcome === 'bug' && console.error(error),
    ...openParts({ library: () => library, content: CONTENT, store: IN_MEMORY }),
    ...more,
  })
}

/** As it stands behind an adapter, counted and guarded, but for the limits of a person and a workspace: here one asks all. */
export async function openGuarded(): Promise<Bot> {
  const { event: onEvent } = createMetrics({ connected: () => ({}), store: async () => ({ ready: true }) }, [])
  return guarded(await openBot({ onEvent }), onEvent)
}

export function guarded(bot: Bot, onEvent: (event: Event) => void = () => {}): Bot {
  const endless = { burst: 1e9, perMinute: 1e9 }
  return withRateLimits(bot, { onEvent, limits: { ...LIMITS, person: endless, workspace: endless } })
}

let spaces = 0
/** The same question anew: spaces around it mean nothing, and keep its reading from being one that is remembered. */
export const anew = (query: string): string =>
  ' '.repeat(Math.floor(++spaces / 120) % 60) + query + ' '.repeat(spaces % 120)
