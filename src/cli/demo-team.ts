// The made-up team of `demo`: its SLOs, incidents and documents, and what to ask it.

import { join } from 'node:path'
import type { Bot } from '../bot/bot.ts'
import type { Asker } from '../declarations/context.ts'
import { CONTENT } from '../runtime/paths.ts'
import { IN_MEMORY } from '../store/lazy-store.ts'
import { type Config, readEnvironment } from './open.ts'

/** Each works by itself, and in any order. */
export const SUGGESTIONS = [
  'can we deploy?',
  '/slo review 3',
  'have we seen "too many clients already" before?',
  '[FIRING:1] CheckoutErrorsHigh (checkout critical) what do I do?',
  'which actions are overdue?',
  'quiz me',
]

/** How a review of one's own may begin. */
export const STORY = 'search had an outage yesterday morning'

/** It takes none of the operator's settings but the cache, so it can't reach their database, model or documents. */
export const demoConfig = ({ NINES_CACHE_DIR } = process.env): Config => ({
  ...readEnvironment({ NINES_CACHE_DIR, NINES_DOCS_DIR: join(CONTENT, 'demo') }),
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
    daysAgo: 1,
    lines: [
      '/slo log checkout 14:02-14:24 payments fail',
      'timeline: 14:08 on-call paged',
      'impact: nobody could pay',
      'cause: Postgres ran out of connections',
    ],
  },
]

/** Types the team's history into an empty bot. Its days count back from the asker's, so the demo is the same on any date. */
export async function addDemoTeam(bot: Bot, asker: Asker): Promise<void> {
  const evening = asker.now.toZonedDateTimeISO((await asker.zone?.()) ?? 'UTC').withPlainTime('18:00')
  for (const { daysAgo, lines } of HISTORY) {
    const then = { now: evening.subtract({ days: daysAgo }).toInstant(), conversation: { id: `demo-${daysAgo}` } }
    for (const say of lines) {
      const { writes } = await bot.answer({ say }, { ...asker, ...then })
      if (!writes) throw new Error(`The demo's line wasn't saved: ${say}`)
    }
  }
}
