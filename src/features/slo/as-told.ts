// A budget by all that one conversation has told. A direct chat needs it, because it leaves no traces for a verdict to find.

import type { Context } from '../../declarations/context.ts'
import { toldOn } from './assumptions.ts'
import { placeKey, withStore } from './command-context.ts'
import { statusWithIncidents } from './cost.ts'
import { incidentsOfOutages } from './incident-time.ts'
import type { SloStatus } from './ledger.ts'

/** Adds the thread's unlogged outages. After "Don't count it", it only adds those that wait for a yes. */
export async function statusAsTold(status: SloStatus, context: Context): Promise<SloStatus> {
  const { subject } = context.thread
  const told = incidentsOfOutages(toldOn(status.slo, subject), status.clock)
  if (!told[0]) return status
  const key = { ...placeKey(context.asker), review: subject?.review ?? '' }
  const listed = await withStore(context, ({ channelReviews }) => channelReviews.find(key))
  return statusWithIncidents(status, listed?.isCounted === 0 ? told.filter(({ proposed }) => proposed) : told)
}
