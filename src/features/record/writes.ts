// Applies a change's edits and logs them, all or nothing. Only change.ts calls `write`.

import { setImmediate as letOthersRun } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import { sql } from 'kysely'
import { firstIdOf, isProgress, PROGRESS } from '../../store/action-progress.ts'
import { holdingClosed } from '../../store/closing-slos.ts'
import type { AuditEntry, Edit, Entry, Incident, RowKind } from '../../store/record.ts'
import { IS_APART } from '../../store/record-rows.ts'
import type { Db, Engine, Ms } from '../../store/schema.ts'
import { Conflict } from '../../store/table.ts'
import { markCards } from './cards.ts'
import { checkNothingLeft, followJoins } from './emptied-reviews.ts'
import { findRows, matching } from './queries.ts'
import { mayRepeat } from './races.ts'
import { decode, encode, keyOf, type Stored, TABLES, type TableKind, untyped } from './tables.ts'
import { changesWaiver } from './waiver.ts'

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

/** Scheduled posts set these without a change, so they're neither compared nor restored. */
const UNLOGGED = ['remindAt', 'remindedOf', 'isAnnounced']
const ROWS_AT_ONCE = 200

const without = (row: object, names: readonly string[]): Stored =>
  Object.fromEntries(Object.entries(row).filter(([name]) => !names.includes(name)))

/** A row as the log would give it back. */
const comparable = (row: object | null | undefined): unknown =>
  row ? JSON.parse(JSON.stringify(without(row, UNLOGGED), (_, value) => value ?? undefined)) : null

function actOfIncident({ before, after }: Edit<'incident'>): string {
  if (!after || after.isRemoved) return 'remove'
  if (before?.isRemoved) return 'restore'
  if (before && (before.counts === 'excluded') !== (after.counts === 'excluded'))
    return after.counts === 'excluded' ? 'exclude' : 'include'
  if (after.isLogged && !before?.isLogged) return 'log'
  if (before && changesWaiver({ before, after })) return after.postmortemWaiver ? 'waive' : 'unwaive'
  return before ? 'edit' : 'report'
}

function actOfSharing({ before, after }: Edit<'sharing'>): string {
  const state = after?.state ?? null
  if (state === (before?.state ?? null)) return 'guests'
  return state === 'opened' || (state === null && before?.state !== 'opened') ? 'share' : 'unshare'
}

/** What the audit log calls an edit. */
export function actOf(edit: Edit): string {
  const { kind, before, after } = edit
  if (kind === 'incident') return actOfIncident(edit)
  if (kind === 'line' && isProgress(edit)) return PROGRESS
  if (kind === 'slo') return after?.removed ? 'forget' : before && before.name !== after?.name ? 'rename' : 'set'
  if (kind === 'override') return after ? 'override' : 'end-override'
  if (kind === 'freeze') return after ? 'freeze' : 'end-freeze'
  if (kind === 'sharing') return actOfSharing(edit)
  if (kind === 'hold') return after ? 'hold' : 'go-ahead'
  if (kind === 'news') return after ? 'suggest' : 'settle'
  return kind
}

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

/** Throws a Conflict if a row exists already. */
async function insert(db: Db, kind: TableKind, rows: readonly object[]): Promise<void> {
  for (let at = 0; at < rows.length; at += ROWS_AT_ONCE) {
    const part = rows.slice(at, at + ROWS_AT_ONCE).map((row) => encode(kind, row))
    const insertion = untyped(db).insertInto(TABLES[kind].name).values(part)
    const { numInsertedOrUpdatedRows } = await insertion.onConflict((it) => it.doNothing()).executeTakeFirst()
    if (Number(numInsertedOrUpdatedRows) < part.length) throw new Conflict()
  }
}

/** Throws a Conflict unless each row is still as the edit found it. */
async function checkUnchanged(db: Db, workspace: string, kind: RowKind, found: readonly object[]): Promise<void> {
  const [first = ''] = TABLES[kind].key
  const rows = await findRows(db, kind, { workspace, [first]: found.map((row) => (row as Stored)[first]) })
  const stored = new Map(rows.map((row) => [JSON.stringify(keyOf(kind, row)), row]))
  for (const [at, row] of found.entries()) {
    // The Undo of an import may have thousands.
    if (at > 0 && at % ROWS_AT_ONCE === 0) await letOthersRun()
    if (!isDeepStrictEqual(comparable(row), comparable(stored.get(JSON.stringify(keyOf(kind, row))))))
      throw new Conflict()
  }
}

async function apply(db: Db, workspace: string, kind: RowKind, edits: readonly Edit[]): Promise<void> {
  const { name } = TABLES[kind]
  const found = edits.flatMap(({ before }) => before ?? [])
  if (found.length > 0) await checkUnchanged(db, workspace, kind, found)
  for (const { before, after } of edits) {
    if (!before) continue
    const byKey = matching(keyOf(kind, before))
    if (after)
      await untyped(db)
        .updateTable(name)
        .set(without(encode(kind, after), UNLOGGED))
        .where(byKey)
        .execute()
    else await untyped(db).deleteFrom(name).where(byKey).execute()
  }
  await insert(
    db,
    kind,
    edits.flatMap(({ before, after }) => (before ? [] : (after ?? []))),
  )
}

async function highest(
  db: Db,
  kind: TableKind,
  column: string,
  filter: object,
  condition = sql<boolean>`true`,
): Promise<number> {
  const query = untyped(db).selectFrom(TABLES[kind].name).where(matching(filter)).where(condition)
  const { last } = await query.select(sql<number | null>`max(${sql.ref(column)})`.as('last')).executeTakeFirstOrThrow()
  return Number(last ?? 0)
}

const nextSequence = async (db: Db, workspace: string): Promise<number> =>
  (await highest(db, 'entry', 'sequence', { workspace })) + 1

/** Gives new incidents and entries their numbers. The log remembers those of incidents that have expired, so none is used twice. */
async function numbered(db: Db, workspace: string, edits: readonly Edit[]): Promise<Edit[]> {
  const last = new Map<string, number>()
  const newReviews = new Set(edits.flatMap((it) => (it.kind === 'review' && !it.before ? (it.after?.id ?? []) : [])))
  async function next(key: string, load: () => Promise<number>): Promise<number> {
    last.set(key, (last.get(key) ?? (await load())) + 1)
    return last.get(key) as number
  }
  const withIncident = new Set(edits.map((it) => it.kind === 'incident' && it.after?.review))
  async function nextOfEntry({ review, kind }: Entry): Promise<number> {
    const isNew = newReviews.has(review)
    const key = `${review} ${kind}`
    const mayBeApart = kind === 'action' && !withIncident.has(review) && !last.has(key)
    // With no incident in its name, an action's number has to tell it from all others like it.
    if (mayBeApart && (isNew || (await highest(db, 'incident', 'number', { workspace, review })) === 0))
      return next('action', () => highest(db, 'line', 'number', { workspace, kind }, IS_APART))
    return next(key, async () => (isNew ? 0 : highest(db, 'line', 'number', { workspace, review, kind })))
  }
  const all: Edit[] = []
  for (const edit of edits) {
    if (edit.kind === 'incident' && edit.after?.number === 0) {
      const load = async (): Promise<number> =>
        Math.max(
          await highest(db, 'incident', 'number', { workspace }),
          await highest(db, 'entry', 'number', { workspace }),
        )
      all.push({ ...edit, after: { ...edit.after, number: await next('incident', load) } })
    } else if (edit.kind === 'line' && edit.after?.number === 0) {
      all.push({ ...edit, after: { ...edit.after, number: await nextOfEntry(edit.after) } })
    } else all.push(edit)
  }
  return all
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

/** False if somebody has answered it already. */
async function dropWaiting(db: Db, workspace: string, change: string, at: Ms): Promise<boolean> {
  const waiting = untyped(db)
    .deleteFrom('changes')
    .where(matching({ workspace, change, at, isWaiting: true }))
  return (await waiting.executeTakeFirst()).numDeletedRows > 0n
}

async function write(
  db: Db,
  heading: Heading,
  given: readonly Edit[],
  { askedAt, lastSeen }: Conditions,
): Promise<Edit[]> {
  const { workspace, change, isWaiting } = heading
  if (lastSeen !== undefined) await checkNoRepeat(db, workspace, given, lastSeen)
  if (askedAt !== undefined && !(await dropWaiting(db, workspace, change, askedAt))) throw new Conflict()
  const edits = isWaiting ? [...given] : await numbered(db, workspace, await followJoins(db, workspace, given))
  if (!isWaiting) {
    for (const [kind, ofKind] of Map.groupBy(edits, (edit) => edit.kind)) {
      const applying = (): Promise<void> => apply(db, workspace, kind, ofKind)
      await (kind === 'slo' || kind === 'sharing' ? holdingClosed(db, workspace, heading.at, applying) : applying())
    }
    // A transcript's reading may drop an entry beside one of several outages.
    await checkNothingLeft(db, workspace, edits, heading.purpose === 'reading' ? undefined : askedAt)
    await markCards(db, workspace, edits, heading.at)
  }
  const sequence = await nextSequence(db, workspace)
  await insert(
    db,
    'entry',
    edits.map((edit, nth) => auditEntryOf(edit, nth, sequence, heading)),
  )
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
