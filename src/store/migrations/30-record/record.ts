// Step 30, which makes the record's tables and fills them from those of schema 29, one workspace at a time. It then drops those.
//
// For example, a logged incident and the lines about it become a review with an incident and entries.

import { type CreateTableBuilder, sql } from 'kysely'
import { maskSecrets } from '../../../lib/format/secrets.ts'
import { documentDigest } from '../../queries/documents.ts'
import { type RecordTables, recordOf } from '../../record-rows.ts'
import { type Db, table } from '../../table.ts'
import type { Types } from '../types.ts'
import { convertLog, convertOverrides } from './decisions.ts'
import { type Converted, convertLogged } from './logged.ts'
import { KEPT_MS, loadOld, loggedName, type Old, type OldOutage, type OldSubject, reviewName } from './old.ts'
import { withOpenFacts } from './open-facts.ts'
import { convertLines, convertReviews, type ReviewIds, reviewIds } from './reviews.ts'
import { convertUnconfirmed } from './unconfirmed.ts'

// Masks the secrets that earlier releases stored in documents, once, so that nothing has to mask them on reading.

/** The earlier text that waits for an Undo. */
function maskReplaced(json: string): string {
  const replaced: { readonly text: string } = JSON.parse(json)
  return JSON.stringify({ ...replaced, text: maskSecrets(replaced.text) })
}

async function maskStoredSecrets(db: Db): Promise<void> {
  const documents = table(db, 'documents', 'id')
  // One at a time, since all of them together may not fit in memory.
  for (const key of await db.selectFrom('documents').select(['workspace', 'id']).execute()) {
    const row = await documents.select(key).executeTakeFirstOrThrow()
    const masked = { title: maskSecrets(row.title), text: maskSecrets(row.text) }
    const replaced = row.replaced && maskReplaced(row.replaced)
    if (masked.title !== row.title || masked.text !== row.text || replaced !== row.replaced)
      await documents.update(key, { ...masked, replaced, digest: documentDigest(masked) })
  }
  // A model may have repeated a secret in the words that these buttons show again.
  await db.deleteFrom('calls').where('text', 'like', '%cites%').execute()
}

// Gives rows to the outages that only their thread had. Up to 1.2, it held the figures of a review that wasn't logged.

type ThreadRow = Old['threads'][number]

interface OldThread {
  readonly version?: number
  readonly subject?: OldSubject
  readonly calculation?: object
  readonly result?: object
  readonly term?: object
  readonly practice?: object
}

/** A damaged row counted as empty. */
function parseThread(json: string): OldThread {
  try {
    return JSON.parse(json) ?? {}
  } catch {
    return {}
  }
}

const FIRST_PART = -1

/** A review that its channel didn't list only counted in its thread. */
function unlistedRow({ workspace, place, thread, at }: ThreadRow, review: string, subject: OldSubject): OldOutage {
  return {
    workspace,
    place,
    thread,
    review,
    kind: 'review',
    part: 0,
    state: 'open',
    subject: '',
    audience: 'thread',
    toldBy: 'unknown',
    isCounted: 1,
    isLasting: 0,
    listedAt: at,
    changedAt: at,
    number: null,
    numberedIn: null,
    alias: null,
    listing: { subject, zone: subject.zone ?? subject.firstZone ?? 'UTC' },
  }
}

/** Adds the rows that schema 29 would have written once somebody went on in the thread. */
function withThreadFigures(old: Old): Old {
  const withRows = new Set(old.everUnlogged.map(({ place, review }) => reviewName(place, review)))
  const listed = Map.groupBy(old.outages, ({ place, review }) => reviewName(place, review))
  const withFacts = new Set(
    old.lines.filter(({ kind }) => kind === 'facts').map(({ place, review }) => reviewName(place, review)),
  )
  const figured = new Set<OldOutage>()
  const added: OldOutage[] = []
  const parts: Old['unlogged'] = []
  for (const thread of old.threads) {
    const { workspace, place, at } = thread
    const { subject = {} } = parseThread(thread.question)
    const { review, told = [] } = subject
    const name = reviewName(place, review ?? '')
    if (review === undefined || withRows.has(name) || old.lastUsedAt - at > KEPT_MS) continue
    if (told.length === 0 && !withFacts.has(name)) continue
    withRows.add(name)
    const row = listed.get(name)?.[0] ?? unlistedRow(thread, review, subject)
    if (!listed.has(name)) added.push(row)
    if (told.length === 0) continue
    figured.add(row)
    parts.push({
      workspace,
      place,
      review,
      at,
      number: FIRST_PART,
      service: null,
      target: null,
      outages: JSON.stringify(told),
      removed: 0,
      revision: 1,
      history: '[]',
      changedAt: null,
      sloId: null,
    })
  }
  const outages = [...old.outages, ...added].map((row) => (figured.has(row) ? { ...row, part: FIRST_PART } : row))
  return { ...old, outages, unlogged: [...old.unlogged, ...parts] }
}

// Gives threads, cards and documents the ids of their reviews.

/** The id of the first review that has one of these names of old.ts. */
type FindReview = (...names: string[]) => string | undefined

const THREAD_VERSION = 3

/** Its questions, lists and Undo pointed at rows that are gone. An empty `review` says that it was started over. */
function convertThread(stored: OldThread, review: string | undefined): object {
  const { version, subject = {}, calculation, result, term, practice } = stored
  const kept = { version: THREAD_VERSION, review: review ?? (subject.round === undefined ? undefined : '') }
  if (version !== THREAD_VERSION) return kept
  const told = review === undefined ? (subject.told ?? []) : []
  return { ...kept, subject: { zone: subject.zone, told }, calculation, result, term, practice }
}

async function repointThreads(db: Db, { workspace, slos, threads: rows }: Old, find: FindReview): Promise<void> {
  const threads = table(db, 'threads')
  for (const { place, thread, question } of rows) {
    const stored = parseThread(question)
    const { review: key = '', sloId, incidents = [] } = stored.subject ?? {}
    const home = slos.find(({ id }) => id === sloId)?.place ?? place
    const review = find(reviewName(place, key), ...incidents.map((number) => loggedName(home, number)))
    await threads.update({ workspace, place, thread }, { question: JSON.stringify(convertThread(stored, review)) })
  }
}

/** A review has one card in a channel, which is its latest. Any other is due, and then says that it's out of date. */
async function repointCards(db: Db, { workspace }: Old, find: FindReview): Promise<void> {
  const cards = table(db, 'reviewCards')
  const taken = new Set<string>()
  for (const { place, id, names } of await cards.select({ workspace }).orderBy('at', 'desc').execute()) {
    const review = find(...[id, ...names.split('\n')].flatMap((name) => [reviewName(place, name), name]))
    const isFirst = review !== undefined && !taken.has(reviewName(place, review))
    if (isFirst) taken.add(reviewName(place, review))
    const values = isFirst ? { id: review, call: '{}' } : { dueAt: 0 }
    await cards.update({ workspace, place, id }, values)
  }
}

/** A review may have been logged after its document was stored, and then only its lines said as which incident. */
async function repointDocuments(db: Db, { workspace, lines }: Old, find: FindReview): Promise<void> {
  const documents = table(db, 'documents')
  const rows = documents.select({ workspace }).clearSelect().select(['id', 'place', 'review', 'incident'])
  for (const { id, place, review, incident } of await rows.where('review', 'is not', null).execute()) {
    const line = lines.find((each) => each.place === place && each.review === review && each.incident !== null)
    const logged = incident === null && line && { incidentPlace: line.incidentPlace, incident: line.incident }
    await documents.update({ workspace, id }, { review: find(reviewName(place, review ?? '')) ?? review, ...logged })
  }
}

async function repoint(db: Db, old: Old, find: FindReview): Promise<void> {
  await repointThreads(db, old, find)
  await repointCards(db, old, find)
  await repointDocuments(db, old, find)
}

// Fills the record's tables from those of schema 29, one workspace at a time, and drops those.

const ROWS_AT_ONCE = 200

const OLD_TABLES = ['incidents', 'unloggedIncidents', 'reviewLines', 'outages', 'outageNumbers', 'decisions'] as const

function encoded(value: unknown): unknown {
  if (typeof value === 'boolean') return Number(value)
  if (typeof value === 'number') return Math.round(value)
  return value instanceof Object ? JSON.stringify(value) : value
}

async function insert(db: Db, name: keyof RecordTables | 'suggestions', rows: readonly object[]): Promise<void> {
  const stored = rows.map((row) =>
    Object.fromEntries(Object.entries(row).map(([column, value]) => [column, encoded(value)])),
  )
  for (let at = 0; at < stored.length; at += ROWS_AT_ONCE)
    await recordOf(db)
      .insertInto(name as never)
      .values(stored.slice(at, at + ROWS_AT_ONCE) as never)
      .execute()
}

/** Each unconfirmed incident gets its place's next number. The logged ones come first. */
function numbered(all: readonly Converted[], idOf: ReviewIds): Converted[] {
  const last = new Map<string, number>()
  return all.map(({ incident, ...rest }) => {
    const number = incident.number || (last.get(incident.place) ?? 0) + 1
    last.set(incident.place, number)
    return { ...rest, incident: { ...incident, number, review: idOf(incident.review) } }
  })
}

async function convertWorkspace(db: Db, workspace: string): Promise<void> {
  const old = await loadOld(db, workspace)
  const found = convertUnconfirmed(withOpenFacts(withThreadFigures(old)), convertLogged(old))
  const idOf = reviewIds(
    old,
    found.incidents.map(({ incident }) => incident),
  )
  const converted = numbered(found.incidents, idOf)
  const incidents = converted.map(({ incident }) => incident)
  const named = new Map(converted.map(({ name, incident }) => [name, incident]))
  const reviews = convertReviews(old, incidents, idOf)
  await insert(db, 'reviews', reviews)
  await insert(db, 'reviewIncidents', incidents)
  await insert(db, 'suggestions', found.suggestions)
  await insert(db, 'lines', convertLines(old, incidents, idOf))
  await insert(db, 'holds', [...new Map(found.holds.map((hold) => [hold.id, hold])).values()])
  await insert(db, 'overrides', convertOverrides(old, named, found.aliases))
  await insert(db, 'changes', convertLog(old, named))
  const ids = new Set(reviews.map(({ id }) => id))
  await repoint(db, old, (...names) => names.map(idOf).find((id) => ids.has(id)))
}

async function convertRecord(db: Db): Promise<void> {
  const { rows } = await sql<{
    workspace: string
  }>`select workspace from incidents union select workspace from outages
    union select workspace from review_lines union select workspace from decisions
    union select workspace from threads union select workspace from review_cards`.execute(db)
  for (const { workspace } of rows) await convertWorkspace(db, workspace)
  // A second copy of people's words would outlive whatever they delete or correct from now on.
  for (const name of OLD_TABLES) await db.schema.dropTable(name).execute()
}

/** Names by their type, with "?" after those that may be null. Times are `ms`, and flags `integer`. */
type Columns = Partial<Record<'text' | 'ms' | 'integer', string>>

const ORIGIN = 'toldIn thread? audience toldBy author'

const TABLES: Readonly<Record<string, Columns>> = {
  reviews: { text: 'id thread? zone link? sharedWith?', integer: 'isPrivate' },
  reviewIncidents: {
    text: `id review slo? service? objective? phases counts severity? lead? note ${ORIGIN}`,
    ms: 'failed? toldAt startsAt endsAt? expiresAt? remindAt?',
    integer: 'number isLogged isRemoved isWaived',
  },
  suggestions: { text: `id incident phases counts ${ORIGIN}`, ms: 'failed? toldAt expiresAt?' },
  lines: {
    text: 'id review privateTo? sharedWith? teams? kind text role? owner? due? ticket? author? link? reading? setBy remindedOf?',
    ms: 'happenedAt? addedAt expiresAt?',
    integer: 'number isDone isWorded isRemoved',
  },
  postmortems: { text: 'id review privateTo? text sources basis quotes setBy', ms: 'writtenAt', integer: 'isWorded' },
  holds: { text: 'id slo? reason onlyIn? link?', ms: 'since until' },
  overrides: { text: 'id known person reason', ms: 'since until' },
  changes: {
    text: 'change person madeIn act purpose? reason undoes? slo? incident? kind before? after?',
    ms: 'at',
    integer: 'nth sequence isWaiting number?',
  },
}

/** Each begins with the workspace. */
const INDEXES = [
  ['reviews', 'place thread'],
  ['reviewIncidents', 'slo endsAt'],
  ['reviewIncidents', 'place number'],
  ['reviewIncidents', 'review'],
  ['reviewIncidents', 'toldIn isLogged'],
  ['suggestions', 'incident'],
  ['lines', 'review'],
  ['lines', 'place kind'],
  ['lines', 'sharedWith'],
  ['changes', 'sequence'],
  ['changes', 'place sequence'],
  ['changes', 'place number'],
  ['changes', 'incident'],
  ['reviewCards', 'id'],
  ['postmortems', 'review'],
] as const

export function withColumns(
  empty: CreateTableBuilder<string, string>,
  columns: Columns,
  { ms }: Types,
): CreateTableBuilder<string, string> {
  let table = empty
  for (const [type, names] of Object.entries(columns) as [keyof Columns, string][])
    for (const name of names.split(' '))
      table = table.addColumn(name.replace('?', ''), type === 'ms' ? ms : type, (column) =>
        name.endsWith('?') ? column : column.notNull(),
      )
  return table
}

export async function record(db: Db, types: Types): Promise<void> {
  for (const [name, columns] of Object.entries(TABLES)) {
    const table = withColumns(
      db.schema.createTable(name),
      { ...columns, text: `workspace place ${columns.text}` },
      types,
    )
    const key = name === 'changes' ? ['change', 'nth'] : ['id']
    await types.end(table.addPrimaryKeyConstraint(`${name}Key`, ['workspace', ...key]))
  }
  for (const [at, [table, columns]] of INDEXES.entries())
    await db.schema
      .createIndex(`${table}Index${at}`)
      .on(table)
      .columns(['workspace', ...columns.split(' ')])
      .execute()
  await convertRecord(db)
  await maskStoredSecrets(db)
}
