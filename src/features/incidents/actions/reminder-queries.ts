// The queries of the job that reminds owners of their actions. They read across all workspaces.

import { type RawBuilder, sql } from 'kysely'
import type { Entry } from '../../../store/record.ts'
import type { Db, Ms } from '../../../store/schema.ts'
import { decode, matching, untyped } from '../../record/queries.ts'
import { markCards } from '../../record/saving/writes.ts'
import { dueDaysFor, WEEKS, weekMark } from './reminder-days.ts'

/** An open action whose owner has had neither that week's reminder of its day nor a later one. */
function isWaiting(week: number): RawBuilder<boolean> {
  const marks = WEEKS.slice(week).map((each) => sql`due || ${sql.lit(weekMark(each))}`)
  return sql`(kind = 'action' and is_done = 0 and is_removed = 0 and owner is not null
    and (reminded_of is null or reminded_of not in (${sql.join(marks)})))`
}

export interface Waiting {
  readonly action: Entry
  /** 0 on its due day. */
  readonly week: number
}

export function reminderQueries(db: Db) {
  const update = ({ workspace, id, due, owner }: Entry, remindedOf: string | null) =>
    untyped(db).updateTable('lines').set({ remindedOf }).where(matching({ workspace, id, due, owner }))

  return {
    /** The reminders that may be due on this day in some zone. */
    async waiting(today: Temporal.PlainDate): Promise<Waiting[]> {
      const days = WEEKS.map((week) => dueDaysFor(week, today))
      const ofWeeks = days.map(({ from, to }, week) => sql`(due between ${from} and ${to} and ${isWaiting(week)})`)
      const query = untyped(db)
        .selectFrom('lines')
        .selectAll()
        .where(sql<boolean>`(${sql.join(ofWeeks, sql` or `)})`)
      const actions = decode('line', await query.orderBy('addedAt').execute())
      return actions.map((action) => ({ action, week: days.findIndex(({ from }) => from <= (action.due ?? '')) }))
    },
    /** Only one replica gets true. */
    async claim({ action, week }: Waiting): Promise<boolean> {
      const claim = update(action, `${action.due}${weekMark(week)}`).where(isWaiting(week))
      return (await claim.executeTakeFirst()).numUpdatedRows > 0n
    },
    async release({ action }: Waiting): Promise<void> {
      await update(action, action.remindedOf).execute()
    },
    /** Gives a typed name its person, which is no handover. False if somebody has changed the action since it was read. */
    async setOwner(before: Entry, after: Entry, now: Ms): Promise<boolean> {
      const { workspace, id, owner, reading } = before
      const lines = untyped(db).updateTable('lines').where(matching({ workspace, id, owner, reading }))
      const { numUpdatedRows } = await lines.set({ owner: after.owner, reading: after.reading }).executeTakeFirst()
      if (numUpdatedRows > 0n) await markCards(db, workspace, [{ kind: 'line', before, after }], now)
      return numUpdatedRows > 0n
    },
    /** The ids of the reviews whose entries or incidents somebody has changed since then. */
    async changedSince(workspace: string, since: Ms): Promise<ReadonlySet<string>> {
      const filter = matching({ workspace, isWaiting: false, kind: ['line', 'incident'] })
      const rows = await untyped(db).selectFrom('changes').selectAll().where(filter).where('at', '>', since).execute()
      return new Set(decode('entry', rows).flatMap(({ after }) => (after && 'review' in after ? after.review : [])))
    },
  }
}
