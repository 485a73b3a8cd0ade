// The queries of the jobs that ask about forgotten incidents. They read across all workspaces.

import { type RawBuilder, sql } from 'kysely'
import type { Incident } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { type Db, HAS_THE_APP } from '../../../store/table.ts'
import { decode, matching, TABLES, untyped } from '../../record/queries.ts'

/** The value of `remindAt` once we've asked whether an incident is over. */
export const ASKED_IF_OVER = 0

const BATCH = 20

export function followUpQueries(db: Db) {
  const { name } = TABLES.incident
  async function find(condition: RawBuilder<boolean>): Promise<Incident[]> {
    const query = untyped(db).selectFrom(name).selectAll().where(condition).where(HAS_THE_APP)
    return decode('incident', await query.orderBy('toldAt').limit(BATCH).execute())
  }

  return {
    due: (now: Ms): Promise<Incident[]> => find(sql`remind_at > ${ASKED_IF_OVER} and remind_at <= ${now}`),
    /** The logged or planned ones that have been running since before then, and that nobody has been asked about. */
    runningSince: (time: Ms): Promise<Incident[]> =>
      find(sql`ends_at is null and starts_at < ${time} and is_removed = 0 and slo is not null
        and (counts = 'planned' or (counts = 'yes' and is_logged = 1))
        and (remind_at is null or remind_at <> ${ASKED_IF_OVER})`),
    /** Sets `remindAt`, unless it has changed since the incident was read. So only one replica gets true. */
    async swap({ workspace, id, remindAt }: Incident, next: Ms | null): Promise<boolean> {
      const update = untyped(db).updateTable(name).set({ remindAt: next }).where(matching({ workspace, id, remindAt }))
      return (await update.executeTakeFirst()).numUpdatedRows > 0n
    },
  }
}
