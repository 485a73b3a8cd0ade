// The made-up team of `demo`: its SLOs, incidents and documents, and what to ask it.

import { join } from 'node:path'
import type { Asker } from '../core/asker.ts'
import type { Bot } from '../core/bot.ts'
import { CONTENT } from '../lib/runtime/paths.ts'
import { IN_MEMORY } from '../store/lazy-store.ts'
import { type Config, readEnvironment } from './config.ts'

/** For the direct chat. Each works by itself, and in any order. */
export const SUGGESTIONS = [
  'can we deploy?',
  '/slo review 3',
  'have we seen "too many clients already" before?',
  '[FIRING:1] CheckoutErrorsHigh (checkout critical) what do I do?',
  'which actions are overdue?',
]

/** How a review of one's own may begin. */
export const STORY = 'search had an outage yesterday at 09:00'

/** It takes none of the operator's settings but the cache, so it can't reach their database, model or documents. */
export const demoConfig = (): Config => ({
  ...readEnvironment({ NINES_CACHE_DIR: process.env.NINES_CACHE_DIR, NINES_DOCS_DIR: join(CONTENT, 'demo') }),
  store: IN_MEMORY,
})

/** What the team said, in one thread on each of these days. */
const HISTORY = [
  { daysAgo: 60, lines: ['/slo set checkout 99.9 30d', '/slo set search 99.5 30d'] },
  {
    daysAgo: 17,
    lines: [
      '/slo log checkout 10:00-10:14 orders table locked',
      'cause: a report query locked the orders table',
      'fix: we cancelled the query',
      '/slo note action: set a statement timeout for reports owner=Mia due=tomorrow',
    ],
  },
  {
    daysAgo: 9,
    lines: [
      '/slo log search 15:10-16:20 40% bad release',
      'cause: a release dropped a field from the index',
      'fix: we rolled back',
    ],
  },
  {
    daysAgo: 3,
    lines: [
      '/slo log checkout 14:02-14:24 payments fail',
      'timeline: 14:08 on-call paged',
      'impact: nobody could pay',
      'cause: Postgres ran out of connections',
    ],
  },
]

/** The same for #payments, counted back from the day of its outage. */
const CHANNEL_HISTORY = [
  {
    daysAgo: 60,
    lines: ['/slo set payments 99.9 30d', '/slo policy Below 25% of the budget left, only fixes ship.'],
  },
  {
    daysAgo: 17,
    lines: [
      '/slo log payments 10:00-10:22',
      '/slo note cause: a config push set the bank timeout too low',
      '/slo note action: reject timeouts under 2s in CI owner=Raj due="in 10 days"',
    ],
  },
]

/** Types each day's lines into the bot. They count back from `day`, so the demo is the same on any date. */
async function typeHistory(
  bot: Bot,
  asker: Asker,
  history: typeof HISTORY,
  day: Temporal.ZonedDateTime,
): Promise<void> {
  for (const { daysAgo, lines } of history) {
    const now = day.withPlainTime('18:00').subtract({ days: daysAgo }).toInstant()
    const conversation = { id: `demo-${asker.place}-${daysAgo}` }
    for (const say of lines) {
      const { writes } = await bot.answer({ say }, { ...asker, now, conversation })
      if (!writes) throw new Error(`The demo's line wasn't saved: ${say}`)
    }
  }
}

/** Types the direct chat's history into an empty bot. */
export async function addDemoTeam(bot: Bot, asker: Asker): Promise<void> {
  await typeHistory(bot, asker, HISTORY, asker.now.toZonedDateTimeISO((await asker.zone?.()) ?? 'UTC'))
}

/** Sets up #payments, and resolves to what an asker has there. `day` is that of the outage that's still to be reported. */
export async function addDemoChannel(bot: Bot, asker: Asker, day: Temporal.ZonedDateTime): Promise<Partial<Asker>> {
  const channel = { place: 'payments', direct: false }
  await bot.notePlace?.({ ...asker, ...channel }, { visibility: 'public', name: channel.place }, asker.now)
  await typeHistory(bot, { ...asker, ...channel }, CHANNEL_HISTORY, day)
  return { ...channel, conversation: { id: 'demo-review' } }
}
