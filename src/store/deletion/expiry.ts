// Deletes what has expired, and erases words that were removed or replaced once Undo has had its time.

import { type RawBuilder, sql } from 'kysely'
import { PROGRESS } from '../entries.ts'
import { markCardsOf, markReviewCards } from '../queries/card-queue.ts'
import { TOKEN_LIFETIME_MS } from '../queries/credentials.ts'
import { CALL_RETENTION_MS, CLAIM_RETENTION_MS, UPLOAD_RETENTION_MS } from '../queries/short-lived.ts'
import { THREAD_RETENTION_MS } from '../queries/threads.ts'
import type { Phase } from '../record.ts'
import {
  deleteEntries,
  deleteIncidents,
  deleteOrphanedPostmortems,
  ERASED_ENTRY,
  hasIncident,
  IS_EMPTY_REVIEW,
  recordOf,
  rewriteAuditEntries,
} from '../record-rows.ts'
import { DAY_MS, type Engine, type Ms } from '../schema.ts'
import { type Db, emptyLog } from '../table.ts'
import { deleteDocumentCopies, eraseQuotes } from './copies.ts'
import { removeWorkspace } from './deletion.ts'

/** How long removed or replaced text stays for Undo. Somebody may have pasted a password. */
const REMOVED_TEXT_RETENTION_MS = 30 * DAY_MS
/** A day longer than an alert can change its outage. */
const ALERT_RETENTION_MS = 31 * DAY_MS
const EXPIRY_EVERY_MS = 600_000
const BATCH = 500

/** The tables whose rows expire by their column `at`, each with the rest of its primary key behind the workspace. */
const EXPIRING_TABLES = {
  calls: { key: ['hash'], retentionMs: CALL_RETENTION_MS },
  claims: { key: ['key'], retentionMs: CLAIM_RETENTION_MS },
  threads: { key: ['place', 'thread'], retentionMs: THREAD_RETENTION_MS },
  messages: { key: ['room', 'id'], retentionMs: THREAD_RETENTION_MS },
  uploads: { key: ['place', 'id'], retentionMs: UPLOAD_RETENTION_MS },
  tokens: { key: ['hash'], retentionMs: TOKEN_LIFETIME_MS },
  alerts: { key: ['id'], retentionMs: ALERT_RETENTION_MS },
}
type ExpiringTable = keyof typeof EXPIRING_TABLES

export function storedExpiry(db: Db, engine: Engine, keepRemovedMs: Ms) {
  const doneAt = { expiry: 0, copies: 0, statistics: 0 }
  // The clock may have been set back since.
  const isDue = (job: keyof typeof doneAt, everyMs: Ms, now: Ms): boolean => Math.abs(now - doneAt[job]) >= everyMs

  /** These jobs read whole tables, so they only run at the start and then once a day. */
  async function runDailyJobs(now: Ms): Promise<void> {
    if (isDue('copies', DAY_MS, now)) {
      await deleteDocumentCopies(db)
      doneAt.copies = now
    }
    // PostgreSQL keeps its statistics by itself. Without any, SQLite reads all of a workspace's rows for one team's.
    if (engine === 'sqlite' && isDue('statistics', DAY_MS, now)) {
      await sql`pragma optimize = 0x10012`.execute(db)
      doneAt.statistics = now
    }
  }

  return {
    deleteOldest: (name: ExpiringTable, before: Ms, limit: number) => deleteOldest(db, name, before, limit),
    /** Call it often. It only looks every ten minutes, deletes one batch of each kind, and goes on at the next call if there was more. */
    async deleteExpired(now: Ms): Promise<void> {
      if (!isDue('expiry', EXPIRY_EVERY_MS, now)) return
      const counts: number[] = []
      for (const name of Object.keys(EXPIRING_TABLES) as ExpiringTable[])
        counts.push(await deleteOldest(db, name, now - EXPIRING_TABLES[name].retentionMs, BATCH))
      counts.push(await deleteRemovedWorkspaces(db, engine, now - keepRemovedMs))
      await runDailyJobs(now)
      counts.push(await eraseReplacedDocuments(db, now - REMOVED_TEXT_RETENTION_MS))
      counts.push(await expireRecord(db, now))
      counts.push(await eraseOldWords(db, engine, now - REMOVED_TEXT_RETENTION_MS))
      if (counts.every((count) => count < BATCH)) doneAt.expiry = now
    },
  }
}

/** Deletes up to `limit` rows from before `before`, in all workspaces, so that nobody waits long. Resolves to how many it deleted. */
async function deleteOldest(db: Db, name: ExpiringTable, before: Ms, limit: number): Promise<number> {
  const columns = sql.join(['workspace', ...EXPIRING_TABLES[name].key].map((column) => sql.ref(column)))
  const { numAffectedRows = 0n } = await sql`
    delete from ${sql.table(name)} where (${columns}) in (
      select ${columns} from ${sql.table(name)} where at < ${before} order by at limit ${limit}
    )`.execute(db)
  return Number(numAffectedRows)
}

/** Deletes a batch of the workspaces that removed the app before `before`. Resolves to how many it deleted. */
async function deleteRemovedWorkspaces(db: Db, engine: Engine, before: Ms): Promise<number> {
  const due = await db.selectFrom('removals').select('workspace').where('at', '<', before).limit(BATCH).execute()
  for (const { workspace } of due) await removeWorkspace(db, engine, workspace)
  return due.length
}

/** Erases the versions of documents that were replaced before `before`, in all workspaces. Resolves to how many. */
async function eraseReplacedDocuments(db: Db, before: Ms): Promise<number> {
  const expired = db.updateTable('documents').where('at', '<', before).where(sql<boolean>`replaced is not null`)
  return Number((await expired.set({ replaced: null }).executeTakeFirst()).numUpdatedRows)
}

/** Deletes those of these rows' reviews that have nothing left, and marks the cards of all. */
async function tidyReviews(db: Db, workspace: string, rows: readonly { review: string }[]): Promise<void> {
  for (const id of new Set(rows.map(({ review }) => review)))
    await sql`delete from reviews where workspace = ${workspace} and id = ${id} and ${IS_EMPTY_REVIEW}`.execute(db)
  await markCardsOf(db, workspace, rows)
}

/** Deletes an unconfirmed incident that has expired. If a guest reported it, their entries go too. */
async function expireIncident(db: Db, workspace: string, id: string, now: Ms): Promise<void> {
  const [incident] = await deleteIncidents(db, workspace, sql`id = ${id} and is_logged = 0 and expires_at <= ${now}`)
  if (!incident) return
  const { review, toldBy, author } = incident
  if (toldBy === 'guest')
    await deleteEntries(db, workspace, sql`review = ${review} and set_by = ${author} and not ${hasIncident()}`)
  await deleteOrphanedPostmortems(db, workspace)
  await tidyReviews(db, workspace, [incident])
}

/** Deletes the entries that fit, in all workspaces. */
async function expireEntries(db: Db, condition: RawBuilder<boolean>): Promise<void> {
  const workspaces = await recordOf(db).selectFrom('lines').select('workspace').distinct().where(condition).execute()
  for (const { workspace } of workspaces)
    await db.transaction().execute(async (step) => {
      const entries = await deleteEntries(step, workspace, condition)
      await eraseQuotes(step, workspace)
      await tidyReviews(step, workspace, entries)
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

/** Deletes expired holds, overrides, unconfirmed incidents and entries. Resolves to the number of incidents, which is at most a batch. */
async function expireRecord(db: Db, now: Ms): Promise<number> {
  const record = recordOf(db)
  for (const name of ['holds', 'overrides'] as const)
    await record.deleteFrom(name).where('until', '<=', now).execute()
  await expireBadNews(db, now)
  const due = await record
    .selectFrom('reviewIncidents')
    .select(['workspace', 'id'])
    .where('isLogged', '=', 0)
    .where('expiresAt', '<=', now)
    .limit(BATCH)
    .execute()
  for (const { workspace, id } of due)
    await db.transaction().execute((step) => expireIncident(step, workspace, id, now))
  await expireEntries(db, sql`expires_at <= ${now} and not ${hasIncident(sql`i.is_logged = 1`)}`)
  return due.length
}

/** Erases the words of removed incidents and entries that haven't changed since `before`. Other entries and postmortems stay. */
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
async function eraseOldWords(db: Db, engine: Engine, before: Ms): Promise<number> {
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
    .limit(BATCH)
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
      .limit(BATCH)
      .execute()
    await rewriteAuditEntries(db, entries, (row) => (row[field] ? { ...row, [field]: '' } : row))
    rewritten += entries.length
  }
  await eraseRemoved(db, before)
  await emptyLog(db, engine)
  return rewritten
}
