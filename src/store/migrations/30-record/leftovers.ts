// Finishes what the migration couldn't: it shows a public channel's outages to other channels.

import { sql } from 'kysely'
import type { InPlace } from '../../schema.ts'
import { type Db, HAS_THE_APP } from '../../table.ts'
import { CONVERTED } from './logged.ts'

const IS_UNOPENED = sql<boolean>`audience = 'place' and told_in = place and id like ${`${CONVERTED}%`}`

/** The converted outages and bad news that a team told in its own channel. Others see them if that channel is public. */
export function unopenedOutages(db: Db) {
  return {
    /** The channels that have any, and an open SLO. By default, those of all workspaces. */
    async places(only?: string): Promise<InPlace[]> {
      const { rows } =
        await sql<InPlace>`select distinct workspace, place from slos s where shared = 2 and removed = 0
        and ${only === undefined ? HAS_THE_APP : sql`workspace = ${only}`}
        and (exists (select 1 from review_incidents where workspace = s.workspace and told_in = s.place and is_logged = 0
            and slo is not null and ${IS_UNOPENED})
          or exists (select 1 from bad_news where workspace = s.workspace and place = s.place and ${IS_UNOPENED}))`.execute(
          db,
        )
      return rows
    },
    async open({ workspace, place }: InPlace): Promise<void> {
      const own = sql`(select id from slos where workspace = ${workspace} and place = ${place})`
      const isHere = sql`workspace = ${workspace} and place = ${place} and ${IS_UNOPENED}`
      await sql`update review_incidents set audience = 'public' where ${isHere} and is_logged = 0 and slo in ${own}`.execute(
        db,
      )
      await sql`update bad_news set audience = 'public' where ${isHere}`.execute(db)
    },
  }
}
