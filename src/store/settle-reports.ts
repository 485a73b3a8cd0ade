// Settles what was reported in a channel before the platform said whether that one is public.

import { sql } from 'kysely'
import type { Db, InPlace } from './schema.ts'

/** Begins an incident's `mayBeOn` if nobody has named those SLOs. */
export const UNNAMED = '*'

interface Found {
  readonly isPublic: boolean
  readonly isForIncidents: boolean
}

/** It counts for its SLO's team from now on, or else only in that channel. A guest's then only counts in its thread. */
export async function settleReports(db: Db, { workspace, place }: InPlace, found: Found): Promise<void> {
  const { isPublic, isForIncidents } = found
  const inPrivate = sql`case when told_by = 'guest' and thread is not null then 'thread' else 'place' end`
  const audience = isPublic ? sql`'public'` : inPrivate
  const isWaiting = sql`workspace = ${workspace} and told_in = ${place} and audience = 'unknown'`
  const home = isPublic ? sql`(select place from slos where workspace = ${workspace} and id = slo)` : sql`null`
  if (!isPublic || !isForIncidents) {
    const isKept = isPublic ? sql`may_be_on not like ${`${UNNAMED}%`}` : sql`false`
    await sql`update review_incidents set may_be_on = null where ${isWaiting} and not (${isKept})`.execute(db)
  }
  await sql`update review_incidents set audience = ${audience}, place = coalesce(${home}, place)
    where ${isWaiting} and is_logged = 0`.execute(db)
  await sql`update bad_news set audience = ${audience} where ${isWaiting}`.execute(db)
  await sql`update holds set audience = null, place = coalesce(${home}, place) where ${isWaiting}`.execute(db)
}
