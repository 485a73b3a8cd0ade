// Fills the record's tables from those of schema 29, one workspace at a time, and drops those.

import { sql } from 'kysely'
import { type RecordTables, recordOf } from '../record-rows.ts'
import type { Db } from '../schema.ts'
import { convertLog } from './decisions.ts'
import { type Converted, convertLogged } from './logged.ts'
import { loadOld } from './old.ts'
import { withOpenFacts } from './open-facts.ts'
import { convertOverrides } from './overrides.ts'
import { repoint } from './repoint.ts'
import { convertLines, convertReviews, type ReviewIds, reviewIds } from './reviews.ts'
import { withThreadFigures } from './thread-figures.ts'
import { convertUnconfirmed } from './unconfirmed.ts'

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

export async function convertRecord(db: Db): Promise<void> {
  const { rows } = await sql<{ workspace: string }>`select workspace from incidents union select workspace from outages
    union select workspace from review_lines union select workspace from decisions
    union select workspace from threads union select workspace from review_cards`.execute(db)
  for (const { workspace } of rows) await convertWorkspace(db, workspace)
  // A second copy of people's words would outlive whatever they delete or correct from now on.
  for (const name of OLD_TABLES) await db.schema.dropTable(name).execute()
}
