// The store with the queries of the half that keeps the record.

import { storedMessages } from '../../assistant/thread/queries.ts'
import { storedBreakdowns } from '../../burns/stored.ts'
import { storedDocuments } from '../../documents/queries.ts'
import { storedReports } from '../../help/queries.ts'
import { withQuizQueries } from '../../quiz/store.ts'
import type { StoreConfig } from '../../store/config.ts'
import { createExpiry, type ExpiringTable } from '../../store/expiring.ts'
import { storedPastReadings } from '../../store/past-readings.ts'
import type { Ms } from '../../store/schema.ts'
import * as base from '../../store/store.ts'
import { THREAD_RETENTION_MS } from '../../store/threads.ts'
import { storedTerms } from '../../terms/queries.ts'
import { RENEW_AFTER_MS, storedActions } from './actions.ts'
import { withTraces } from './card-inputs.ts'
import { storedDecisions } from './decisions.ts'
import { storedImports } from './imports.ts'
import { storedOutages } from './outages.ts'
import { CARD_RETENTION_MS, storedReviewCards } from './review-cards.ts'
import { storedReviewExpiry } from './review-expiry.ts'
import { storedReviews } from './reviews.ts'
import { storedSharing } from './sharing.ts'
import { cardsWithIds, outagesWithIds, reviewsWithIds, threadsWithIds, watchesWithIds } from './slo-ids.ts'
import { storedSlos } from './slos.ts'
import { storedWatchGaps } from './watch-gaps.ts'
import { storedWatches } from './watches.ts'

export type Store = Readonly<Awaited<ReturnType<typeof openStore>>>
export type OpenStore = base.OpenStore<Store>

export async function openStore(config: StoreConfig, onConnectionLost?: (error: Error) => void) {
  const store = await base.openStore(config, onConnectionLost)
  const { use } = store
  const actions = use(storedActions)
  const ledger = use(storedSlos)
  const { namesIn } = ledger
  const { slos, reviews, outages } = withTraces({
    slos: ledger,
    reviews: reviewsWithIds(use(storedReviews), namesIn),
    outages: outagesWithIds(use(storedOutages), ledger),
  })
  const oldest = (name: ExpiringTable) => (before: Ms, limit: number) => store.deleteOldest(name, before, limit)
  return {
    ...withQuizQueries(store),
    documents: use(storedDocuments),
    terms: use(storedTerms),
    reports: use(storedReports),
    threads: threadsWithIds(store.threads, namesIn),
    messages: use(storedMessages),
    slos,
    reviews,
    outages,
    decisions: use(storedDecisions),
    reviewExpiry: use(storedReviewExpiry),
    reviewCards: cardsWithIds(use(storedReviewCards), namesIn),
    actions,
    imports: use(storedImports),
    watches: watchesWithIds(use(storedWatches), namesIn),
    sharing: use(storedSharing),
    pastReadings: use(storedPastReadings),
    breakdowns: use(storedBreakdowns),
    watchGaps: use(storedWatchGaps),
    deleteExpired: createExpiry([
      // First, because it keeps rows from the steps below.
      [RENEW_AFTER_MS, actions.renewBefore],
      [THREAD_RETENTION_MS, oldest('unloggedIncidents')],
      [THREAD_RETENTION_MS, oldest('reviewLines')],
      [THREAD_RETENTION_MS, outages.deleteEmpty],
      [CARD_RETENTION_MS, oldest('reviewCards')],
      ...store.expirySteps,
    ]),
  }
}
