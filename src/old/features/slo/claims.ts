// Lists since when each connected SLO of a workspace has measured its series, which decides who may see their label values.

import { claimsOf, type SeriesSource } from '../../../burns/claims.ts'
import { seesSeries } from '../../../core/access/checks.ts'
import { asSoleReader } from '../../../core/access/viewer.ts'
import { placeOf } from '../../../core/asker.ts'
import type { Claim } from '../../../core/services/prometheus.ts'
import { withStore } from '../../../core/with-store.ts'
import type { SloRow } from '../../../store/schema.ts'
import type { Context } from '../../declarations/context.ts'
import { withSharedReviews } from './sharing.ts'

/** The earliest first. Empty if no other channel has a connected SLO. The caller has to check `seesSeries` for its own SLO. */
export async function loadClaims(context: Context): Promise<Claim[]> {
  const all = await withStore(context, ({ slos }) => slos.ofWorkspace(context.asker.workspace))
  let withSharing: Promise<Context> | undefined
  async function isOpen(slo: SloRow): Promise<boolean> {
    // The caller has checked who reads along, and may answer the asker alone.
    if (await seesSeries(asSoleReader(context.asker), slo)) return true
    withSharing ??= withSharedReviews(context)
    return seesSeries((await withSharing).asker, slo)
  }
  return claimsOf(all, placeOf(context.asker), isOpen)
}

export const sourceOf = (context: Context): SeriesSource => ({ ...context, claims: () => loadClaims(context) })
