// When an action's owner is reminded: on its due day, and then once a week while it's overdue. Also stores which reminders are out.

import { type RawBuilder, sql } from 'kysely'
import type { Entry } from '../../../../store/record.ts'
import type { Ms } from '../../../../store/schema.ts'
import type { Db } from '../../../../store/table.ts'
import { decode, matching, untyped } from '../../../record/queries.ts'
import { markCards } from '../../../record/saving/writes.ts'

export const MORNING = '09:00'
/** After an outage of the bot, a reminder may be this many days late. */
export const LATEST_DAYS = 3
export const LAST_WEEK = 3
/** Each reminder, as the weeks since the due day. */
const WEEKS: readonly number[] = Array.from({ length: LAST_WEEK + 1 }, (_, week) => week)

/** What follows the due day in `remindedOf` once that week's reminder is out. So another day starts afresh. */
export const weekMark = (week: number): string => (week === 0 ? '' : `+${week}`)

/** The `remindedOf` with which nobody is reminded of that day any more. */
export const allReminded = (due: string): string => `${due}${weekMark(LAST_WEEK)}`

/** The due days for which that week's reminder may be due today in some zone. No two weeks share a day. */
function dueDaysFor(week: number, today: Temporal.PlainDate): { readonly from: string; readonly to: string } {
  const day = today.subtract({ weeks: week })
  return { from: day.subtract({ days: LATEST_DAYS }).toString(), to: day.add({ days: 1 }).toString() }
}

/** The channel or the private thread where an action's reminder goes. */
export const homeOf = ({ place, privateTo }: Entry): string => privateTo ?? place

/** An open action whose owner has had neither that week's reminder of its day nor a later one. */
function isWaiting(week: number): RawBuilder<boolean> {
  const marks = WEEKS.slice(week).map((later) => sql`due || ${sql.lit(weekMark(later))}`)
  return sql`(kind = 'action' and is_done = 0 and is_removed = 0 and owner is not null
    and (reminded_of is null or reminded_of not in (${sql.join(marks)})))`
}

export interface Waiting {
  readonly action: Entry
  /** 0 on its due day. */
  readonly week: number
}

/** The queries of the job that reminds owners. They read across all workspaces. */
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
