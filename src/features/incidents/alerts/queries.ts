// The queries for alerts. An SLO may have thousands, so long lists go in batches, and other people's messages are answered in between.

import { setImmediate as letOthersRun } from 'node:timers/promises'
import { type RawBuilder, sql } from 'kysely'
import { markReviewCards } from '../../../store/queries/card-queue.ts'
import type { Incident } from '../../../store/record.ts'
import type { AlertRow, Ms } from '../../../store/schema.ts'
import { type Db, HAS_THE_APP, table } from '../../../store/table.ts'
import { decode, matching, TABLES, untyped } from '../../record/queries.ts'

const WRITTEN_AT_ONCE = 200
const READ_AT_ONCE = 1000

async function inBatches<T>(all: readonly T[], write: (batch: readonly T[]) => Promise<unknown>): Promise<void> {
  for (let at = 0; at < all.length; at += WRITTEN_AT_ONCE) {
    await write(all.slice(at, at + WRITTEN_AT_ONCE))
    await letOthersRun()
  }
}

/** The larger of a column's stored and new value. The two engines have no function for that in common. */
function larger(column: string): RawBuilder<number> {
  const stored = sql.ref(`alerts.${column}`)
  const given = sql.ref(`excluded.${column}`)
  return sql`case when ${stored} is null or ${given} > ${stored} then ${given} else ${stored} end`
}

export function alertQueries(db: Db) {
  const alerts = table(db, 'alerts')
  const latest = {
    endsAt: larger('endsAt'),
    impact: larger('impact'),
    at: larger('at'),
  }
  return {
    /** A known alert only ever gets larger values, so duplicates and their order change nothing. No two may have the same id. */
    keep: (rows: readonly AlertRow[]): Promise<void> =>
      inBatches(rows, (batch) =>
        db
          .insertInto('alerts')
          .values(batch)
          .onConflict((conflict) => conflict.columns(['workspace', 'id']).doUpdateSet(latest))
          .execute(),
      ),
    async on(workspace: string, slo: string): Promise<AlertRow[]> {
      const rows: AlertRow[] = []
      for (;;) {
        const later = alerts.select({ workspace, slo }).where('id', '>', rows.at(-1)?.id ?? '')
        const batch = await later.orderBy('id').limit(READ_AT_ONCE).execute()
        rows.push(...batch)
        if (batch.length < READ_AT_ONCE) return rows
        await letOthersRun()
      }
    },
    async count(workspace: string, slo: string): Promise<number> {
      const counting = alerts.select({ workspace, slo }).clearSelect().select(db.fn.countAll<number>().as('rows'))
      return Number((await counting.executeTakeFirstOrThrow()).rows)
    },
    link: (workspace: string, ids: readonly string[], outage: string): Promise<void> =>
      inBatches(ids, (batch) => alerts.updating({ workspace }).set({ outage }).where('id', 'in', batch).execute()),
    /** The ids of a review's incidents, also of those that were joined into it, and all alerts with the keys of theirs. */
    async ofReview(workspace: string, review: string): Promise<{ rows: AlertRow[]; outages: Set<string | null> }> {
      const incidents = await sql<Pick<Incident, 'id' | 'slo'>>`
        select id, slo from review_incidents where workspace = ${workspace} and review = ${review}
        union select id, slo from review_incidents where workspace = ${workspace} and joined_into = ${review}`.execute(
        db,
      )
      const outage = incidents.rows.map(({ id }) => id)
      const slo = incidents.rows.flatMap((each) => each.slo ?? [])
      const keys = sql`select key from alerts where ${matching({ workspace, slo, outage })}`
      const related = alerts.select({ workspace }).where(matching({ slo })).where(sql<boolean>`key in (${keys})`)
      return { rows: await related.execute(), outages: new Set(outage) }
    },
    markCard: (workspace: string, review: string): Promise<void> => markReviewCards(db, workspace, [review]),
    /** The outages of all workspaces that only alerts have told of, and whose teams want a card but have none. */
    async withoutCard(since: Ms): Promise<Incident[]> {
      const isTeams = sql`workspace = i.workspace and place = i.place`
      const query = untyped(db)
        .selectFrom(`${TABLES.incident.name} as i`)
        .selectAll()
        .where(sql<boolean>`told_by = 'alert' and ends_at > ${since} and is_removed = 0`)
        .where(sql<boolean>`not exists (select 1 from review_cards where ${isTeams} and id = i.review)`)
        .where(sql<boolean>`not exists (select 1 from muted where ${isTeams})`)
        .where(HAS_THE_APP)
      return decode('incident', await query.execute())
    },
  }
}
