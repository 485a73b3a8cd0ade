// Reads the log of changes for the audit log and for reports. Of an action, it only tells who moved it: no words and no owner's name.

import { type RawBuilder, sql } from 'kysely'
import { compact } from '../../core/reply.ts'
import { listText } from '../../lib/format/text.ts'
import { firstIdOf, type Progress } from '../../store/entries.ts'
import type { AuditEntry, Entry } from '../../store/record.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import type { Db } from '../../store/table.ts'
import { dueText } from '../../values/due-day.ts'
import { loadHistory } from '../incidents/actions/history.ts'
import { type Actions, loadActions, loadActionsOn, othersFor } from '../incidents/actions/load.ts'
import { entryName, seenIncidentsOf } from '../incidents/entries/describe.ts'
import { decode, matching, untyped } from '../record/queries.ts'
import { findIncidents, type Reader } from '../record/reader.ts'

/** A review's own entries stay out, since each has readers of its own. `actionAuditRows` adds the actions that have moved. */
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

export interface AuditRow extends AuditEntry {
  /** An action's entry comes with its words, since its rows don't say what it's called today. */
  readonly words?: string
  /** What to call its channel, if that isn't the viewer's. */
  readonly channel?: string | undefined
}

/** After 30 days, it has no owner. */
type Side = Progress & Partial<Pick<Entry, 'owner'>>
type ActionChange = Omit<AuditEntry, 'before' | 'after'> & { readonly before: Side; readonly after: Side }

const hasMoved = ({ before, after }: ActionChange): boolean => before.due !== null && before.due !== after.due

function hasOtherOwner({ before, after }: ActionChange): boolean {
  if (before.owner !== undefined) return before.owner !== null && before.owner !== after.owner
  // The log has kept it, and nothing else has changed.
  return before.due === after.due && before.isDone === after.isDone
}

function actionChangeText(step: ActionChange, name: string, { clock }: Reader): string {
  const dayOf = ({ due }: Side): string => (due === null ? 'none' : dueText(due, clock))
  const what = compact([hasOtherOwner(step) && 'owner', hasMoved(step) && 'due day'])
  return `changed the ${listText(what)} of ${name}${hasMoved(step) ? ` (${dayOf(step.before)} → ${dayOf(step.after)})` : ''}`
}

async function loadCovered({ places, slos, isNamed, incident }: AuditQuery, reader: Reader): Promise<Actions> {
  if (incident) {
    const found = incident.id === undefined ? [] : await findIncidents(reader, { id: incident.id })
    return loadActions(reader, { review: found.map(({ review }) => review) })
  }
  const covered = slos.filter(({ place }) => places.includes(place))
  return loadActionsOn(covered, isNamed ? 'none' : othersFor(covered, reader), {}, reader)
}

export async function actionAuditRows(query: AuditQuery, reader: Reader): Promise<AuditRow[]> {
  const { slos, during, before } = query
  const { actions, incidents } = await loadCovered(query, reader)
  const history = await loadHistory(actions, reader)
  const isAsked = ({ at, sequence }: ActionChange): boolean =>
    sequence < (before ?? Infinity) && (!during || (during.from <= at && at < during.to))
  const steps = actions.flatMap((action) =>
    (history.get(firstIdOf(action)) ?? [])
      .filter((step) => isAsked(step) && (hasMoved(step) || hasOtherOwner(step)))
      .map((step) => ({ action, step })),
  )
  return steps.map(({ action, step }) => {
    const seen = seenIncidentsOf(action, incidents, reader)
    const incident =
      seen.find(({ id }) => id === query.incident?.id) ??
      seen.find(({ slo }) => slos.some(({ id }) => id === slo)) ??
      seen[0]
    return {
      ...(step as AuditEntry),
      // Whoever asked when the messages were read didn't make the change.
      person: step.purpose === 'reading' ? '' : step.person,
      slo: incident?.slo ?? null,
      number: incident?.number ?? null,
      words: actionChangeText(step, entryName(action, incidents, reader), reader),
    }
  })
}
