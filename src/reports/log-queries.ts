// The queries that read the log of changes for the audit log and for reports.

import { sql } from 'kysely'
import { matching } from '../record/queries.ts'
import { decode, untyped } from '../record/tables.ts'
import type { Entry } from '../store/record.ts'
import type { Db, Ms } from '../store/schema.ts'

/** A review's own lines stay out, since each has readers of its own. audit-actions.ts adds the actions that have moved. */
const AUDITED: readonly Entry['kind'][] = [
  'incident',
  'suggestion',
  'hold',
  'override',
  'slo',
  'policy',
  'tracker',
  'sharing',
  'watch',
]

export interface AuditQuery {
  readonly columns: Pick<Entry, 'workspace' | 'place'> & Partial<Pick<Entry, 'slo' | 'number'>>
  readonly during?: { readonly from: Ms; readonly to: Ms } | undefined
  /** Only changes with a lower `sequence`. */
  readonly before?: number | undefined
}

export function logQueries(db: Db) {
  const applied = (columns: object) =>
    untyped(db)
      .selectFrom('changes')
      .where(matching({ ...columns, isWaiting: false }))
  return {
    /** The entries of the latest changes, the latest change first. */
    async latest({ columns, during, before }: AuditQuery, changes: number): Promise<Entry[]> {
      let fitting = applied({ ...columns, kind: AUDITED })
      if (during) fitting = fitting.where('at', '>=', during.from).where('at', '<', during.to)
      if (before !== undefined) fitting = fitting.where('sequence', '<', before)
      const sequences = fitting.select('sequence').distinct().orderBy('sequence', 'desc').limit(changes)
      const entries = fitting.selectAll().where('sequence', 'in', sequences).orderBy('sequence', 'desc').orderBy('nth')
      return decode('entry', await entries.execute())
    },
    /** What these channels have decided or corrected since a time, in order. */
    async revisions(workspace: string, places: readonly string[], since: Ms): Promise<Entry[]> {
      const entries = applied({ workspace, place: places, kind: ['incident', 'override', 'slo'] })
        .where('at', '>=', since)
        .where(sql<boolean>`(kind = 'override' or ${sql.ref('before')} is not null)`)
      return decode('entry', await entries.selectAll().orderBy('sequence').orderBy('nth').execute())
    },
  }
}
