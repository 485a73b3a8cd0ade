// Applies a change's edits, logs them and marks the cards that they outdate, all in one transaction. Only commit.ts calls `write`.

import { setImmediate as letOthersRun } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import { type RawBuilder, sql } from 'kysely'
import { compact } from '../../../core/reply.ts'
import { firstIdOf, isProgress, PROGRESS } from '../../../store/entries.ts'
import { markCardsAround } from '../../../store/queries/card-queue.ts'
import { holdingClosed } from '../../../store/queries/counting.ts'
import type { AuditEntry, BadNews, Edit, Entry, Incident, RowKind, Rows } from '../../../store/record.ts'
import { IS_APART } from '../../../store/record-rows.ts'
import type { Engine, InPlace, Ms } from '../../../store/schema.ts'
import { Conflict, type Db } from '../../../store/table.ts'
import { changesWaiver } from '../coverage.ts'
import {
  decode,
  encode,
  findRows,
  keyOf,
  matching,
  type Stored,
  TABLES,
  type TableKind,
  untyped,
} from '../queries.ts'
import { addedRows, rowsAfter, rowsBefore } from '../rows.ts'
import { mayOverlap } from '../size.ts'
import { checkNothingLeft, followJoins } from './emptied-reviews.ts'

/** What all entries of one change have in common. */
export type Heading = Pick<
  AuditEntry,
  | 'workspace'
  | 'change'
  | 'isWaiting'
  | 'isDecision'
  | 'approver'
  | 'at'
  | 'person'
  | 'madeIn'
  | 'reason'
  | 'undoes'
  | 'purpose'
>

function actOfIncident({ before, after }: Edit<'incident'>): string {
  if (!after || after.isRemoved) return 'remove'
  if (before?.isRemoved) return 'restore'
  if (before && (before.counts === 'excluded') !== (after.counts === 'excluded'))
    return after.counts === 'excluded' ? 'exclude' : 'include'
  if (after.isLogged && !before?.isLogged) return 'log'
  if (before && changesWaiver({ before, after })) return after.postmortemWaiver ? 'waive' : 'unwaive'
  return before ? 'edit' : 'report'
}

/** What the audit log calls a change of a channel's sharing. If its state stays, only the setting for guests has changed. */
function actOfSharing({ before, after }: Edit<'sharing'>): string {
  const oldState = before?.state ?? null
  const newState = after?.state ?? null
  if (newState === oldState) return 'guests'
  const isReopened = newState === null && oldState !== 'opened'
  return newState === 'opened' || isReopened ? 'share' : 'unshare'
}

/** What the audit log calls an edit. */
export function actOf(edit: Edit): string {
  const { kind, before, after } = edit
  if (kind === 'incident') return actOfIncident(edit)
  if (kind === 'line' && isProgress(edit)) return PROGRESS
  if (kind === 'slo' && after?.removed) return 'forget'
  if (kind === 'slo') return before && before.name !== after?.name ? 'rename' : 'set'
  if (kind === 'override') return after ? 'override' : 'end-override'
  if (kind === 'freeze') return after ? 'freeze' : 'end-freeze'
  if (kind === 'sharing') return actOfSharing(edit)
  if (kind === 'hold') return after ? 'hold' : 'go-ahead'
  if (kind === 'news') return after ? 'suggest' : 'settle'
  return kind
}

/**
 * Builds the audit log's entry for one edit.
 * @param nth its position in its change
 * @param sequence the change's number in the workspace
 */
export function auditEntryOf(edit: Edit, nth: number, sequence: number, heading: Heading): AuditEntry {
  const row = (edit.after ?? edit.before) as { place: string; id?: string; slo?: string | null; incident?: string }
  const incident = edit.kind === 'incident' ? (row as Incident) : undefined
  const act = actOf(edit)
  return {
    ...heading,
    kind: edit.kind,
    before: edit.before,
    after: edit.after,
    // The workspace's policy is in the log of the channel that set it.
    place: (edit.kind === 'policy' && (edit.after ?? edit.before)?.setIn) || row.place,
    nth,
    sequence,
    act,
    slo: (edit.kind === 'slo' || edit.kind === 'override' ? row.id : row.slo) ?? null,
    incident: incident?.id ?? row.incident ?? null,
    number: incident?.number || null,
    action: act === PROGRESS ? firstIdOf(row as Entry) : null,
  }
}

/** Scheduled posts set these without a change, so they're neither compared nor restored. */
const UNLOGGED = ['remindAt', 'remindedOf', 'isAnnounced']
const ROWS_AT_ONCE = 200

const without = (row: object, names: readonly string[]): Stored =>
  Object.fromEntries(Object.entries(row).filter(([name]) => !names.includes(name)))

/** A row as the log would give it back, without nulls and the fields that aren't logged. */
const comparable = (row: object | null | undefined): unknown =>
  row ? JSON.parse(JSON.stringify(without(row, UNLOGGED), (_, value) => value ?? undefined)) : null

/** Throws a Conflict if a row exists already. */
async function insert(db: Db, kind: TableKind, rows: readonly object[]): Promise<void> {
  for (let at = 0; at < rows.length; at += ROWS_AT_ONCE) {
    const part = rows.slice(at, at + ROWS_AT_ONCE).map((row) => encode(kind, row))
    const insertion = untyped(db).insertInto(TABLES[kind].name).values(part)
    const { numInsertedOrUpdatedRows } = await insertion
      .onConflict((conflict) => conflict.doNothing())
      .executeTakeFirst()
    if (Number(numInsertedOrUpdatedRows) < part.length) throw new Conflict()
  }
}

/** Throws a Conflict unless each row is still as the edit found it. */
async function checkUnchanged(db: Db, workspace: string, kind: RowKind, expected: readonly object[]): Promise<void> {
  const [column = ''] = TABLES[kind].key
  const keyIn = (row: object): unknown => (row as Stored)[column]
  const rows = await findRows(db, kind, { workspace, [column]: expected.map(keyIn) })
  const stored = new Map(rows.map((row) => [keyIn(row), row]))
  for (const [at, row] of expected.entries()) {
    // The Undo of an import may have thousands.
    if (at > 0 && at % ROWS_AT_ONCE === 0) await letOthersRun()
    if (!isDeepStrictEqual(comparable(row), comparable(stored.get(keyIn(row))))) throw new Conflict()
  }
}

/** Updates, deletes and inserts the rows of one kind. */
async function apply(db: Db, workspace: string, kind: RowKind, edits: readonly Edit[]): Promise<void> {
  const { name } = TABLES[kind]
  await checkUnchanged(db, workspace, kind, rowsBefore(kind, edits))
  for (const { before, after } of edits) {
    if (!before) continue
    const byKey = matching(keyOf(kind, before))
    const values = after && without(encode(kind, after), UNLOGGED)
    if (values) await untyped(db).updateTable(name).set(values).where(byKey).execute()
    else await untyped(db).deleteFrom(name).where(byKey).execute()
  }
  await insert(db, kind, addedRows(kind, edits))
}

/** The highest value of a column in the rows that fit, or 0 if none do. */
async function highest(
  db: Db,
  kind: TableKind,
  column: string,
  filter: object,
  condition = sql<boolean>`true`,
): Promise<number> {
  const query = untyped(db).selectFrom(TABLES[kind].name).where(matching(filter)).where(condition)
  const { last } = await query
    .select(sql<number | null>`max(${sql.ref(column)})`.as('last'))
    .executeTakeFirstOrThrow()
  return Number(last ?? 0)
}

const nextSequence = async (db: Db, workspace: string): Promise<number> =>
  (await highest(db, 'entry', 'sequence', { workspace })) + 1

/** The log remembers the numbers of incidents that have expired, so none is used twice. */
const lastIncidentNumber = async (db: Db, workspace: string): Promise<number> =>
  Math.max(
    await highest(db, 'incident', 'number', { workspace }),
    await highest(db, 'entry', 'number', { workspace }),
  )

/** Gives new incidents and entries their numbers. Incidents count through the workspace, and entries through their review and kind. */
async function numbered(db: Db, workspace: string, edits: readonly Edit[]): Promise<Edit[]> {
  const newReviews = new Set(addedRows('review', edits).map(({ id }) => id))
  const withIncident = new Set(rowsAfter('incident', edits).map(({ review }) => review))
  const counters = new Map<string, number>()
  async function next(counter: string, loadLast: () => Promise<number>): Promise<number> {
    const number = (counters.get(counter) ?? (await loadLast())) + 1
    counters.set(counter, number)
    return number
  }
  const nextOfIncident = (): Promise<number> => next('incident', () => lastIncidentNumber(db, workspace))
  async function nextOfEntry({ review, kind }: Entry): Promise<number> {
    const isNew = newReviews.has(review)
    const counter = `${review} ${kind}`
    const mayBeApart = kind === 'action' && !withIncident.has(review) && !counters.has(counter)
    // With no incident in its name, an action's number has to tell it from all others like it.
    if (mayBeApart && (isNew || (await highest(db, 'incident', 'number', { workspace, review })) === 0))
      return next('action', () => highest(db, 'line', 'number', { workspace, kind }, IS_APART))
    return next(counter, async () => (isNew ? 0 : highest(db, 'line', 'number', { workspace, review, kind })))
  }
  async function withNumber(edit: Edit): Promise<Edit> {
    // A row with the number 0 is one that has no number yet.
    if ((edit.kind !== 'incident' && edit.kind !== 'line') || edit.after?.number !== 0) return edit
    const number = await (edit.kind === 'line' ? nextOfEntry(edit.after) : nextOfIncident())
    return { ...edit, after: { ...edit.after, number } } as Edit
  }
  return Array.fromAsync(edits, withNumber)
}

const mayBeSame = (one: Incident, other: Incident): boolean =>
  (one.slo === other.slo || one.slo === null || other.slo === null) && mayOverlap(one, other)

/** Whether an edit adds a row that it might not have added, had it known of this audit entry. */
function mayRepeat(edit: Edit, { kind, after: saved }: AuditEntry): boolean {
  if (edit.before || !edit.after || !saved || edit.kind !== kind) return false
  switch (edit.kind) {
    case 'incident':
      return mayBeSame(edit.after, saved as Incident)
    case 'news':
      return edit.after.incident === (saved as BadNews).incident
    case 'line':
      return edit.after.review === (saved as Entry).review
    default:
      return false
  }
}

/** Throws a Conflict if a change that the edits don't know of may have added one of their new rows. */
async function checkNoRepeat(db: Db, workspace: string, edits: readonly Edit[], lastSeen: number): Promise<void> {
  const since = untyped(db)
    .selectFrom('changes')
    .selectAll()
    .where(matching({ workspace, isWaiting: false }))
    .where('sequence', '>', lastSeen)
  const entries = decode('entry', await since.execute())
  if (entries.some((entry) => edits.some((edit) => mayRepeat(edit, entry)))) throw new Conflict()
}

interface Conditions {
  /** Since when the change has been waiting, if it has. Only one Yes may apply it. */
  readonly askedAt?: Ms | undefined
  readonly lastSeen?: number | undefined
}

/** Deletes a change that waits for a Yes from the log. False if somebody has answered it already. */
async function dropWaiting(db: Db, workspace: string, change: string, at: Ms): Promise<boolean> {
  const waiting = untyped(db)
    .deleteFrom('changes')
    .where(matching({ workspace, change, at, isWaiting: true }))
  return (await waiting.executeTakeFirst()).numDeletedRows > 0n
}

const MOST_IDS = 10_000

const distinct = (ids: readonly (string | null)[]): string[] => [...new Set(compact(ids))].slice(0, MOST_IDS)

const bothVersions = <K extends RowKind>(kind: K, edits: readonly Edit[]): Rows[K][] =>
  rowsBefore(kind, edits).concat(rowsAfter(kind, edits))

/** A query for the reviews whose cards show bad news or a balance that these edits change. */
function reviewsShowingChange(workspace: string, edits: readonly Edit[]): RawBuilder<unknown> {
  const incidents = bothVersions('incident', edits)
  const earliest = incidents.reduce((first, { startsAt }) => Math.min(first, startsAt), Number.MAX_SAFE_INTEGER)
  const spentOn = distinct(incidents.map(({ slo }) => slo))
  const conditions = [
    matching({ id: distinct(bothVersions('news', edits).map(({ incident }) => incident)) }),
    matching({ slo: distinct(rowsBefore('slo', edits).map(({ id }) => id)) }),
    sql`${matching({ slo: spentOn })} and (ends_at is null or ends_at >= ${earliest})`,
  ]
  // Joined by "or", they would use no index.
  const queries = conditions.map(
    (condition) => sql`select review from review_incidents where workspace = ${workspace} and ${condition}`,
  )
  return sql.join(queries, sql` union all `)
}

function reviewsOf({ kind, before, after }: Edit): string[] {
  if (kind === 'review') return compact([before?.id])
  const isInReview = kind === 'incident' || kind === 'line' || kind === 'postmortem'
  return isInReview ? compact([before?.review, after?.review]) : []
}

/**
 * Marks the cards that these edits have outdated. A card shows its own review, what was left of the budget after each of its incidents,
 * and the earlier review in its `names`.
 */
export async function markCards(db: Db, workspace: string, edits: readonly Edit[], now: Ms): Promise<void> {
  for (const { kind, before, after } of edits)
    if (kind === 'sharing') await markCardsAround(db, (after ?? before) as InPlace, now)
  const reviews = distinct(edits.flatMap(reviewsOf))
  const isOwn = matching({ id: reviews })
  const others = reviewsShowingChange(workspace, edits)
  await db
    .updateTable('reviewCards')
    .set({ dueAt: now, revision: sql`revision + 1`, at: sql`case when ${isOwn} then ${now} else at end` })
    .where('workspace', '=', workspace)
    .where(sql<boolean>`(${isOwn} or ${matching({ names: reviews })} or id in (${others}))`)
    .execute()
}

/** Numbers and applies a change's edits, and marks the cards that they outdate. Resolves to the edits as they were applied. */
async function applyAll(db: Db, heading: Heading, planned: readonly Edit[], askedAt?: Ms): Promise<Edit[]> {
  const { workspace, at, purpose } = heading
  const edits = await numbered(db, workspace, await followJoins(db, workspace, planned))
  for (const [kind, ofKind] of Map.groupBy(edits, (edit) => edit.kind)) {
    const applying = (): Promise<void> => apply(db, workspace, kind, ofKind)
    const mayCloseSlo = kind === 'slo' || kind === 'sharing'
    if (mayCloseSlo) await holdingClosed(db, workspace, at, applying)
    else await applying()
  }
  // A transcript's reading may drop an entry beside one of several outages.
  await checkNothingLeft(db, workspace, edits, purpose === 'reading' ? undefined : askedAt)
  await markCards(db, workspace, edits, at)
  return edits
}

/** Logs a change, and applies it unless it waits for a Yes. Throws a Conflict if the record has changed since it was read. */
async function write(db: Db, heading: Heading, planned: readonly Edit[], conditions: Conditions): Promise<Edit[]> {
  const { workspace, change, isWaiting } = heading
  const { askedAt, lastSeen } = conditions
  if (lastSeen !== undefined) await checkNoRepeat(db, workspace, planned, lastSeen)
  if (askedAt !== undefined && !(await dropWaiting(db, workspace, change, askedAt))) throw new Conflict()
  const edits = isWaiting ? [...planned] : await applyAll(db, heading, planned, askedAt)
  const sequence = await nextSequence(db, workspace)
  const entries = edits.map((edit, nth) => auditEntryOf(edit, nth, sequence, heading))
  await insert(db, 'entry', entries)
  return edits
}

/** A watch is no row of the record, so only the log tells that it began or ended. */
type WatchAuditEntry = Pick<AuditEntry, 'workspace' | 'place' | 'change' | 'at' | 'person' | 'act' | 'purpose'>

async function logWatch(db: Db, entry: WatchAuditEntry): Promise<void> {
  const sequence = await nextSequence(db, entry.workspace)
  // A change without its first entry can't be undone.
  const values = { ...entry, nth: 1, sequence, isWaiting: 0, madeIn: entry.place, reason: '', kind: 'watch' }
  await untyped(db).insertInto('changes').values(values).execute()
}

export function recordWrites(db: Db, engine: Engine) {
  /** One change of a workspace at a time. SQLite's transactions hold the whole file anyway. */
  const locked = <T>(workspace: string, work: (step: Db) => Promise<T>): Promise<T> =>
    db.transaction().execute(async (step) => {
      if (engine === 'postgres') await sql`select pg_advisory_xact_lock(hashtext(${workspace}))`.execute(step)
      return work(step)
    })
  return {
    /** Resolves to the edits with their numbers, or to undefined if the record has changed since it was read. */
    write: (heading: Heading, edits: readonly Edit[], conditions: Conditions = {}): Promise<Edit[] | undefined> =>
      locked(heading.workspace, (step) => write(step, heading, edits, conditions)).catch((error: unknown) =>
        error instanceof Conflict ? undefined : Promise.reject(error),
      ),
    dropWaiting: ({ workspace, change, at }: AuditEntry): Promise<boolean> => dropWaiting(db, workspace, change, at),
    logWatch: (entry: WatchAuditEntry): Promise<void> => locked(entry.workspace, (step) => logWatch(step, entry)),
  }
}
