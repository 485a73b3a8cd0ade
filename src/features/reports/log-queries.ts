// The queries that read the log of changes for the audit log and for reports.

import { type RawBuilder, sql } from 'kysely'
import type { AuditEntry } from '../../store/record.ts'
import type { Db, Ms, SloRow } from '../../store/schema.ts'
import { decode, matching, untyped } from '../record/queries.ts'

/** A review's own entries stay out, since each has readers of its own. audit-actions.ts adds the actions that have moved. */
export const AUDITED: readonly AuditEntry['kind'][] = [
  'incident',
  'news',
  'hold',
  'override',
  'freeze',
  'slo',
  'policy',
  'tracker',
  'sharing',
  'watch',
]

/** A correction is only among them if it has given budget back. */
const IS_DECISION = sql<boolean>`(is_decision = 1 or kind in ('override', 'freeze', 'policy')
  or act in ('exclude', 'include', 'go-ahead', 'hold', 'remove', 'waive'))`

/** An alert that keeps firing would crowd out all else. */
const IS_NO_REPEAT = sql<boolean>`coalesce(purpose, '') <> 'alert-sign'`

export interface AuditQuery {
  readonly isOnlyDecisions?: boolean | undefined
  /** The channels whose logs are read. */
  readonly places: readonly string[]
  /** The SLOs that the viewer sees there, forgotten ones too. */
  readonly slos: readonly SloRow[]
  /** Only what is about the one SLO. */
  readonly isNamed: boolean
  /** Only what is about this incident. One that has expired only has its number left. */
  readonly incident?: { readonly id?: string; readonly place: string; readonly number: number } | undefined
  readonly during?: { readonly from: Ms; readonly to: Ms } | undefined
  /** Only changes with a lower `sequence`. */
  readonly before?: number | undefined
}

/** Entries from before 2.0 may lack its id, and up to 3.0 it got another number when it moved. */
function isAbout({ id, place, number }: NonNullable<AuditQuery['incident']>): RawBuilder<boolean> {
  const hasNumber = matching({ place, number })
  return id === undefined
    ? hasNumber
    : sql`((incident = ${id} and kind = 'incident') or (incident is null and ${hasNumber}))`
}

export function logQueries(db: Db) {
  const applied = (columns: object) =>
    untyped(db)
      .selectFrom('changes')
      .where(matching({ ...columns, isWaiting: false }))
  return {
    /** The entries of the latest changes, the latest change first. */
    async latest(workspace: string, query: AuditQuery, changes: number): Promise<AuditEntry[]> {
      const { places, slos, isNamed, incident, during, before } = query
      const isOnSlo = matching({ slo: slos.map(({ id }) => id) })
      let fitting = applied({ workspace, place: places, kind: AUDITED }).where(IS_NO_REPEAT)
      fitting = fitting.where(isNamed ? isOnSlo : sql<boolean>`(slo is null or ${isOnSlo})`)
      if (incident) fitting = fitting.where(isAbout(incident))
      if (query.isOnlyDecisions) fitting = fitting.where(IS_DECISION)
      if (during) fitting = fitting.where('at', '>=', during.from).where('at', '<', during.to)
      if (before !== undefined) fitting = fitting.where('sequence', '<', before)
      const sequences = fitting.select('sequence').distinct().orderBy('sequence', 'desc').limit(changes)
      const entries = fitting.selectAll().where('sequence', 'in', sequences).orderBy('sequence', 'desc').orderBy('nth')
      return decode('entry', await entries.execute())
    },
    /** Such as "#checkout", for those of these channels that are public. */
    async channelNames(workspace: string, places: readonly string[]): Promise<ReadonlyMap<string, string>> {
      if (places.length === 0) return new Map()
      const isPublic = matching({ workspace, place: places, visibility: 'public' })
      const rows = await db.selectFrom('places').select(['place', 'name']).where(isPublic).execute()
      return new Map(rows.map(({ place, name }) => [place, `#${name}`]))
    },
    /** What these channels have decided or corrected since a time, in order. */
    async revisions(workspace: string, places: readonly string[], since: Ms): Promise<AuditEntry[]> {
      const entries = applied({ workspace, place: places, kind: ['incident', 'override', 'slo'] })
        .where('at', '>=', since)
        .where(sql<boolean>`(kind = 'override' or ${sql.ref('before')} is not null)`)
      return decode('entry', await entries.selectAll().orderBy('sequence').orderBy('nth').execute())
    },
  }
}
