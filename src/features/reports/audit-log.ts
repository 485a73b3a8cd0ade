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
  readonly places: readonly string[]
  /** The SLOs that the viewer sees there, forgotten ones too. */
  readonly slos: readonly SloRow[]
  /** Only what is about the one SLO. */
  readonly isNamed: boolean
  /** Only what is about this incident. One that has expired only has its number left. */
  readonly incident?: { readonly id?: string; readonly place: string; readonly number: number } | undefined
  readonly during?: { readonly from: Ms; readonly to: Ms } | undefined
  readonly before?: number | undefined
}

/** The SQL condition for one incident's entries. Those from before 2.0 may lack its id, and up to 3.0 a move changed its number. */
function isAbout({ id, place, number }: NonNullable<AuditQuery['incident']>): RawBuilder<boolean> {
  const hasNumber = matching({ place, number })
  return id === undefined
    ? hasNumber
    : sql`((incident = ${id} and kind = 'incident') or (incident is null and ${hasNumber}))`
}

export function logQueries(db: Db) {
  const selectApplied = (columns: object) =>
    untyped(db)
      .selectFrom('changes')
      .where(matching({ ...columns, isWaiting: false }))
  return {
    /** The entries of the latest changes, the latest change first. */
    async latest(workspace: string, query: AuditQuery, changes: number): Promise<AuditEntry[]> {
      const { places, slos, isNamed, incident, during, before } = query
      const isOnSlo = matching({ slo: slos.map(({ id }) => id) })
      let matches = selectApplied({ workspace, place: places, kind: AUDITED }).where(IS_NO_REPEAT)
      matches = matches.where(isNamed ? isOnSlo : sql<boolean>`(slo is null or ${isOnSlo})`)
      if (incident) matches = matches.where(isAbout(incident))
      if (query.isOnlyDecisions) matches = matches.where(IS_DECISION)
      if (during) matches = matches.where('at', '>=', during.from).where('at', '<', during.to)
      if (before !== undefined) matches = matches.where('sequence', '<', before)
      const sequences = matches.select('sequence').distinct().orderBy('sequence', 'desc').limit(changes)
      const entries = matches
        .selectAll()
        .where('sequence', 'in', sequences)
        .orderBy('sequence', 'desc')
        .orderBy('nth')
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
      const entries = selectApplied({ workspace, place: places, kind: ['incident', 'override', 'slo'] })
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
type ActionState = Progress & Partial<Pick<Entry, 'owner'>>
type ActionChange = Omit<AuditEntry, 'before' | 'after'> & {
  readonly before: ActionState
  readonly after: ActionState
}

const hasOtherDueDay = ({ before, after }: ActionChange): boolean => before.due !== null && before.due !== after.due

function hasOtherOwner({ before, after }: ActionChange): boolean {
  if (before.owner !== undefined) return before.owner !== null && before.owner !== after.owner
  // The log has kept it, and nothing else has changed.
  return before.due === after.due && before.isDone === after.isDone
}

function actionChangeText(change: ActionChange, name: string, { clock }: Reader): string {
  const dayOf = ({ due }: ActionState): string => (due === null ? 'none' : dueText(due, clock))
  const fields = compact([hasOtherOwner(change) && 'owner', hasOtherDueDay(change) && 'due day'])
  const days = hasOtherDueDay(change) ? ` (${dayOf(change.before)} → ${dayOf(change.after)})` : ''
  return `changed the ${listText(fields)} of ${name}${days}`
}

async function loadAuditedActions({ places, slos, isNamed, incident }: AuditQuery, reader: Reader): Promise<Actions> {
  if (incident) {
    const found = incident.id === undefined ? [] : await findIncidents(reader, { id: incident.id })
    return loadActions(reader, { review: found.map(({ review }) => review) })
  }
  const covered = slos.filter(({ place }) => places.includes(place))
  return loadActionsOn(covered, isNamed ? 'none' : othersFor(covered, reader), {}, reader)
}

/** The log's rows for actions that got another owner or due day, each under an incident that the reader sees. */
export async function actionAuditRows(query: AuditQuery, reader: Reader): Promise<AuditRow[]> {
  const { slos, during, before } = query
  const { actions, incidents } = await loadAuditedActions(query, reader)
  const history = await loadHistory(actions, reader)
  const isAsked = ({ at, sequence }: ActionChange): boolean =>
    sequence < (before ?? Infinity) && (!during || (during.from <= at && at < during.to))
  const changes = actions.flatMap((action) =>
    (history.get(firstIdOf(action)) ?? [])
      .filter((change) => isAsked(change) && (hasOtherDueDay(change) || hasOtherOwner(change)))
      .map((change) => ({ action, change })),
  )
  return changes.map(({ action, change }) => {
    const seen = seenIncidentsOf(action, incidents, reader)
    // A review may have several incidents, so this prefers the one that was asked for, and then one on an SLO of the query.
    const incident =
      seen.find(({ id }) => id === query.incident?.id) ??
      seen.find(({ slo }) => slos.some(({ id }) => id === slo)) ??
      seen[0]
    return {
      ...(change as AuditEntry),
      // Whoever asked when the messages were read didn't make the change.
      person: change.purpose === 'reading' ? '' : change.person,
      slo: incident?.slo ?? null,
      number: incident?.number ?? null,
      words: actionChangeText(change, entryName(action, incidents, reader), reader),
    }
  })
}
