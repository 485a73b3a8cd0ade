// Deletes what has expired in the record, and erases words that were removed or replaced once Undo has had its time.

import { type RawBuilder, sql } from 'kysely'
import { PROGRESS } from './action-progress.ts'
import { DAY_MS } from './expiring.ts'
import { eraseQuotes } from './postmortem-quotes.ts'
import type { Phase } from './record.ts'
import { ERASED_ENTRY } from './record-person.ts'
import {
  deleteEntries,
  deleteIncidents,
  deleteOrphanedPostmortems,
  hasIncident,
  IS_EMPTY_REVIEW,
  markReviewCards,
  recordOf,
  rewriteAuditEntries,
} from './record-rows.ts'
import { emptyLog, REMOVED_TEXT_RETENTION_MS } from './removed-text.ts'
import type { Db, Engine, Ms } from './schema.ts'

/** Deletes those of these reviews that have nothing left, and marks the cards of all. */
async function tidyReviews(db: Db, workspace: string, reviews: readonly string[]): Promise<void> {
  for (const id of new Set(reviews))
    await sql`delete from reviews where workspace = ${workspace} and id = ${id} and ${IS_EMPTY_REVIEW}`.execute(db)
  await markReviewCards(db, workspace, reviews)
}

/** A guest's entries go with their report. Members' entries stay. */
async function expireIncident(db: Db, workspace: string, id: string, now: Ms): Promise<void> {
  const [incident] = await deleteIncidents(db, workspace, sql`id = ${id} and is_logged = 0 and expires_at <= ${now}`)
  if (!incident) return
  const { review, toldBy, author } = incident
  if (toldBy === 'guest')
    await deleteEntries(db, workspace, sql`review = ${review} and set_by = ${author} and not ${hasIncident()}`)
  await deleteOrphanedPostmortems(db, workspace)
  await tidyReviews(db, workspace, [review])
}

/** Deletes the entries that fit, in all workspaces. */
async function expireEntries(db: Db, condition: RawBuilder<boolean>): Promise<void> {
  const workspaces = await recordOf(db).selectFrom('lines').select('workspace').distinct().where(condition).execute()
  for (const { workspace } of workspaces)
    await db.transaction().execute(async (step) => {
      const entries = await deleteEntries(step, workspace, condition)
      await eraseQuotes(step, workspace)
      await tidyReviews(
        step,
        workspace,
        entries.map(({ review }) => review),
      )
    })
}

const CALENDAR_DAYS: Readonly<Record<string, number>> = { week: 7, month: 31, quarter: 92, year: 366 }

/** The longest that something can stay in an SLO's window, and a day more. */
export const windowMs = (window: string): Ms => ((CALENDAR_DAYS[window] ?? Number.parseInt(window, 10)) + 1) * DAY_MS

const endOf = (phase: Phase): Ms => (phase.kind === 'timed' ? phase.end : phase.day + (phase.length ?? 0))

/** Bad news goes once it and its incident have left the window, but never before Undo has had its time. */
async function expireBadNews(db: Db, now: Ms): Promise<void> {
  const candidates = await recordOf(db)
    .selectFrom('badNews as s')
    .innerJoin('reviewIncidents as i', (join) =>
      join.onRef('i.workspace', '=', 's.workspace').onRef('i.id', '=', 's.incident'),
    )
    .select(['s.workspace', 's.id', 's.phases', 'i.review', 'i.endsAt', 'i.objective'])
    .select(
      sql<string | null>`(select o.window from slos o where o.workspace = i.workspace and o.id = i.slo)`.as('span'),
    )
    .where('s.toldAt', '<', now - REMOVED_TEXT_RETENTION_MS)
    .execute()
  for (const { workspace, id, phases, review, endsAt, objective, span } of candidates) {
    const window = span ?? JSON.parse(objective ?? '{}').window ?? 'year'
    const lastEnd = Math.max(endsAt ?? Infinity, ...JSON.parse(phases ?? '[]').map(endOf))
    if (lastEnd + windowMs(window) > now) continue
    await recordOf(db)
      .deleteFrom('badNews')
      .where((eb) => eb.and({ workspace, id }))
      .execute()
    await markReviewCards(db, workspace, [review])
  }
}

/** Resolves to how many incidents it deleted, at most `limit`. */
export async function expireRecord(db: Db, now: Ms, limit: number): Promise<number> {
  const record = recordOf(db)
  for (const name of ['holds', 'overrides'] as const) await record.deleteFrom(name).where('until', '<=', now).execute()
  await expireBadNews(db, now)
  const due = await record
    .selectFrom('reviewIncidents')
    .select(['workspace', 'id'])
    .where('isLogged', '=', 0)
    .where('expiresAt', '<=', now)
    .limit(limit)
    .execute()
  for (const { workspace, id } of due)
    await db.transaction().execute((step) => expireIncident(step, workspace, id, now))
  await expireEntries(db, sql`expires_at <= ${now} and not ${hasIncident(sql`i.is_logged = 1`)}`)
  return due.length
}

/** Erases what was dropped by name. Other entries and postmortems stay, whatever has become of their incident or its SLO. */
async function eraseRemoved(db: Db, before: Ms): Promise<void> {
  await sql`update review_incidents as i set note = '' where note <> '' and is_removed = 1 and not exists (select 1 from changes c
    where c.workspace = i.workspace and c.place = i.place and c.number = i.number and c.at >= ${before})`.execute(db)
  const canBeUndone = sql<boolean>`exists (select 1 from changes c where c.workspace = lines.workspace and c.place = lines.place
    and c.kind = 'line' and c.at >= ${before} and c.after like '%"id":"' || lines.id || '"%')`
  const erased = await recordOf(db)
    .updateTable('lines')
    .set(ERASED_ENTRY)
    .where('isRemoved', '=', 1)
    .where('text', '<>', '')
    .where((eb) => eb.not(canBeUndone))
    .returning('workspace')
    .execute()
  for (const workspace of new Set(erased.map((line) => line.workspace))) await eraseQuotes(db, workspace)
}

/** The field in which a logged row of each kind has somebody's words, or leads to them. */
const WORDS = { incident: 'note', policy: 'text', tracker: 'address', hold: 'link', review: 'link' } as const

const hasWords = (column: string, field: string): RawBuilder<boolean> =>
  sql`(${sql.ref(column)} like ${`%"${field}":"%`} and ${sql.ref(column)} not like ${`%"${field}":""%`})`

/** Erases the words of changes from before `before`, in all workspaces. Resolves to how many entries it rewrote. */
export async function eraseOldWords(db: Db, engine: Engine, before: Ms, limit: number): Promise<number> {
  const record = recordOf(db)
  await record.deleteFrom('changes').where('isWaiting', '=', 1).where('at', '<', before).execute()
  await record
    .updateTable('changes')
    .set({ before: null, after: null })
    .where('kind', 'in', ['line', 'postmortem'])
    .where('act', '<>', PROGRESS)
    .where('at', '<', before)
    .where((eb) => eb('before', 'is not', null).or('after', 'is not', null))
    .execute()
  const progress = await record
    .selectFrom('changes')
    .selectAll()
    .where('act', '=', PROGRESS)
    .where('at', '<', before)
    .where(hasWords('after', 'kind'))
    .limit(limit)
    .execute()
  await rewriteAuditEntries(db, progress, ({ id, due, isDone }) => ({ id, due, isDone }))
  let rewritten = progress.length
  for (const [kind, field] of Object.entries(WORDS) as [keyof typeof WORDS, string][]) {
    const entries = await record
      .selectFrom('changes')
      .selectAll()
      .where('kind', '=', kind)
      .where('at', '<', before)
      .where((eb) => eb.or([hasWords('before', field), hasWords('after', field)]))
      .limit(limit)
      .execute()
    await rewriteAuditEntries(db, entries, (row) => (row[field] ? { ...row, [field]: '' } : row))
    rewritten += entries.length
  }
  await eraseRemoved(db, before)
  await emptyLog(db, engine)
  return rewritten
}
