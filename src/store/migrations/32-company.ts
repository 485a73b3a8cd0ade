// The migration to one record for the company. It opens nothing by itself: a channel stays closed unless it shares its reviews.
//
// It can't ask a platform, so every channel begins as unknown, which is closed until the first sweep has found it public.

import { sql } from 'kysely'
import { firstIdOf, PROGRESS } from '../entries.ts'
import type { Db } from '../table.ts'
import { withColumns } from './30-record/record.ts'
import type { Types } from './types.ts'

const NEW_TEXT_COLUMNS = [
  ['reviewIncidents', 'notedIn'],
  ['postmortems', 'sharedWith'],
  ['reviewIncidents', 'mayBeOn'],
  ['holds', 'toldIn'],
  ['holds', 'audience'],
  ['policies', 'setIn'],
  ['changes', 'action'],
] as const

/** Each begins with the workspace. */
const INDEXES = [
  ['reviewIncidents', 'number'],
  ['reviewIncidents', 'audience'],
  ['reviewIncidents', 'audience isLogged'],
  ['changes', 'number'],
  ['lines', 'kind isDone'],
  ['lines', 'review kind isDone'],
  ['lines', 'place kind isDone'],
] as const

/** The columns that name a channel which has something stored, by their tables. */
const STORED_IN = {
  slos: 'place',
  policies: 'place',
  trackers: 'place',
  reviews: 'place',
  review_incidents: 'told_in',
  suggestions: 'told_in',
  lines: 'place shared_with',
  postmortems: 'place',
  documents: 'place',
  breakdowns: 'place',
  changes: 'place made_in',
  holds: 'place',
  watches: 'place source',
}

async function createTables(db: Db, types: Types): Promise<void> {
  await db.schema.alterTable('sharing').renameTo('sharedReviews').execute()
  const tables = {
    places: {
      text: 'workspace place name visibility owedNotice?',
      ms: 'checkedAt missedAt?',
      integer: 'isForIncidents',
    },
    sharing: { text: 'workspace place state?', integer: 'answersGuests' },
  }
  for (const [name, columns] of Object.entries(tables)) {
    const table = withColumns(db.schema.createTable(name), columns, types)
    await types.end(table.addPrimaryKeyConstraint(`${name}ByPlace`, ['workspace', 'place']), 'in-key')
  }
  for (const [table, column] of NEW_TEXT_COLUMNS)
    await db.schema.alterTable(table).addColumn(column, 'text').execute()
  for (const [at, [table, columns]] of INDEXES.entries())
    await db.schema
      .createIndex(`${table}CompanyIndex${at}`)
      .on(table)
      .columns(['workspace', ...columns.split(' ')])
      .execute()
  // Most entries have no action, and SQLite would take an index with all of those for useless.
  await sql`create index changes_by_action on changes (workspace, action) where action is not null`.execute(db)
}

const SHARES_REVIEWS = sql`(workspace, place) in (select workspace, place from shared_reviews where source = '')`

async function closeChannels(db: Db): Promise<void> {
  const named = Object.entries(STORED_IN).flatMap(([table, columns]) =>
    columns.split(' ').map((column) => sql`select workspace, ${sql.ref(column)} as place from ${sql.table(table)}`),
  )
  await sql`insert into places (workspace, place, name, visibility, checked_at, is_for_incidents)
    select workspace, place, '', 'unknown', 0, 0 from (${sql.join(named, sql` union `)}) as named
    where place <> '' and place not like '%*'`.execute(db)
  await sql`insert into sharing (workspace, place, state, answers_guests)
    select workspace, place, 'upgraded', 0 from places where not ${SHARES_REVIEWS}`.execute(db)
  // What a watch finds is its channel's from now on, so the teams only get those lines once that is open.
  const mattersToOthers = sql`(workspace, place) in (select workspace, place from slos where removed = 0
    union select workspace, source from watches where state = 'on')`
  await sql`update places set owed_notice = 'upgrade' where not ${SHARES_REVIEWS} and ${mattersToOthers}`.execute(db)
}

type Fields = Record<string, unknown>

/** A line that several teams had came from a public channel, unless one of them has reworded what a watch found. That stays with two. */
function readersOf({ place, teams, sharedWith, setBy }: Fields): string | undefined {
  const others = `${teams}`.trim().split(' ')
  const isHandedOver = others.includes(`${place}`)
  return isHandedOver || sharedWith || !setBy ? '*' : others[0]
}

/** Any other note could be read with its figures: those are logged, or were told in a public channel for another's SLO. */
const hasOwnNote = ({ note, isLogged, place, toldIn, thread }: Fields): boolean =>
  Boolean(note) && !isLogged && (place === toldIn || place === thread)

/** What 3.0 makes of a row, by its kind. The log's copies get the same, or Undo would find their rows changed. */
function conversions(sharers: ReadonlySet<string>): Record<string, (row: Fields) => Fields> {
  return {
    // 0 follows its channel from now on, and that one is about to open.
    slo: (row) => (row.shared === 0 && sharers.has(`${row.workspace} ${row.place}`) ? { ...row, shared: -1 } : row),
    review: ({ sharedWith: _, ...row }) => row,
    line: ({ teams, ...row }) => (teams ? { ...row, sharedWith: readersOf({ ...row, teams }) } : row),
    incident: (row) => (hasOwnNote(row) ? { ...row, notedIn: row.place } : row),
    hold: (row) => ({ ...row, toldIn: `${row.id}`.split('@')[1] ?? null }),
  }
}

interface LoggedEdit extends Fields {
  readonly kind: string
  readonly before: string | null
  readonly after: string | null
}

const PAGE = 2000

async function convertLog(db: Db): Promise<void> {
  const { rows: sharing } = await sql<Fields>`select workspace, place from shared_reviews where source = ''`.execute(
    db,
  )
  const convert = conversions(new Set(sharing.map(({ workspace, place }) => `${workspace} ${place}`)))
  const converted = (kind: string, json: string | null): string | null =>
    json && JSON.stringify(convert[kind]?.(JSON.parse(json)))
  const text = sql`(coalesce(before, '') || coalesce(after, ''))`
  const mayDiffer = sql`(kind in ('slo', 'review', 'hold') or (kind = 'line' and ${text} like '%"teams":%')
    or (kind = 'incident' and ${text} like '%"isLogged":false%'))`
  let last: Fields = { workspace: '', change: '', nth: 0 }
  for (;;) {
    const { rows } = await sql<LoggedEdit>`select workspace, change, nth, kind, before, after from changes
      where (workspace, change, nth) > (${last.workspace}, ${last.change}, ${last.nth}) and ${mayDiffer}
      order by workspace, change, nth limit ${PAGE}`.execute(db)
    if (rows.length === 0) break
    for (const { workspace, change, nth, kind, before, after } of rows)
      await sql`update changes set before = ${converted(kind, before)}, after = ${converted(kind, after)}
        where workspace = ${workspace} and change = ${change} and nth = ${nth}`.execute(db)
    last = rows.at(-1) as Fields
  }
  // The audit log still tells of these, but they can't be undone.
  await sql`update changes set before = null, after = null where kind = 'sharing'`.execute(db)
}

/** An action's history is looked up by its first id from now on. */
async function nameActions(db: Db): Promise<void> {
  const { rows } = await sql<LoggedEdit>`select workspace, change, nth, after from changes
    where act = ${PROGRESS} and after is not null`.execute(db)
  for (const { workspace, change, nth, after } of rows)
    await sql`update changes set action = ${firstIdOf(JSON.parse(after as string))}
      where workspace = ${workspace} and change = ${change} and nth = ${nth}`.execute(db)
}

async function convertRows(db: Db): Promise<void> {
  await sql`update slos set shared = -1 where shared = 0 and ${SHARES_REVIEWS}`.execute(db)
  const { rows: lines } = await sql<Fields>`select workspace, id, place, teams, shared_with, set_by from lines
    where teams is not null`.execute(db)
  for (const line of lines)
    await sql`update lines set shared_with = ${readersOf(line)} where workspace = ${line.workspace} and id = ${line.id}`.execute(
      db,
    )
  await sql`update review_incidents set noted_in = place
    where note <> '' and is_logged = 0 and (place = told_in or place = thread)`.execute(db)
  const { rows: holds } = await sql<Fields>`select workspace, id from holds where id like '%@%'`.execute(db)
  for (const { workspace, id } of holds)
    await sql`update holds set told_in = ${`${id}`.split('@')[1]} where workspace = ${workspace} and id = ${id}`.execute(
      db,
    )
}

export async function company(db: Db, types: Types): Promise<void> {
  await createTables(db, types)
  await closeChannels(db)
  await convertLog(db)
  await nameActions(db)
  await convertRows(db)
  await db.schema.alterTable('lines').dropColumn('teams').execute()
  await db.schema.alterTable('reviews').dropColumn('sharedWith').execute()
  await db.schema.dropTable('sharedReviews').execute()
}
