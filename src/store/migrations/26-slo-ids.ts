// The migration that gives each SLO an id, and stores that id wherever a row named the SLO.
//
// It resolves each name as version 1.12 did, so it has its own copy of those rules. An SLO's key becomes its id where it can, and then
// its incidents and decisions stay as they are.

import { type RawBuilder, sql } from 'kysely'
import type { Db } from '../table.ts'

interface Slo {
  readonly workspace: string
  readonly place: string
  readonly key: string
  readonly name: string
  readonly shared: number
  readonly removed: number
  readonly formerKeys: string | null
  readonly id: string
}

type Row = Readonly<Record<string, string | null>> & { readonly place: string }

const keyOf = (name: string): string =>
  name.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase().replace(/\s+/g, ' ').trim()

function findIn(slos: readonly Slo[], name: string): Slo | undefined {
  const key = keyOf(name)
  return slos.find((slo) => slo.key === key) ?? slos.find((slo) => slo.formerKeys?.split('\n').includes(key))
}

/** A channel's own came first, and then the first other one of each name. */
function seenIn(slos: readonly Slo[], place: string): Slo[] {
  const kept = slos.filter(({ removed }) => !removed)
  const all = [
    ...kept.filter((slo) => slo.place === place),
    ...kept.filter((slo) => slo.place !== place && slo.shared),
  ]
  return [...Map.groupBy(all, ({ key }) => key).values()].flatMap(([first]) => first ?? [])
}

const NAME = /"(slo|service|name)":("(?:[^"\\]|\\.)+")/g

const withIds = (json: string, find: (name: string) => Slo | undefined): string =>
  json.replace(NAME, (field, _, name: string) => {
    const slo = find(JSON.parse(name))
    return slo ? `${field},"sloId":${JSON.stringify(slo.id)}` : field
  })

/** Gives each row of a workspace the values that `change` returns for it. */
async function rewrite(
  db: Db,
  [table, ...key]: readonly string[],
  which: RawBuilder<unknown>,
  change: (row: Row) => Readonly<Record<string, string | null | undefined>>,
): Promise<void> {
  const name = sql.table(table ?? '')
  const { rows } = await sql<Row>`select * from ${name} where ${which}`.execute(db)
  const equals = (column: string, value: unknown): RawBuilder<unknown> => sql`${sql.ref(column)} = ${value}`
  for (const row of rows) {
    const changed = Object.entries(change(row)).filter(([column, value]) => (value ?? row[column]) !== row[column])
    if (changed.length === 0) continue
    const values = changed.map(([column, value]) => equals(column, value))
    const hasKey = ['workspace', ...key].map((column) => equals(column, row[column]))
    await sql`update ${name} set ${sql.join(values)} where ${sql.join(hasKey, sql` and `)}`.execute(db)
  }
}

/** An SLO that isn't the workspace's first with its key needs another id, and so do its incidents and decisions. */
async function storeId(db: Db, { workspace, place, key, id }: Slo): Promise<void> {
  const here = sql`workspace = ${workspace} and place = ${place}`
  await sql`update slos set id = ${id} where ${here} and key = ${key}`.execute(db)
  if (id === key) return
  const from = `"slo":${JSON.stringify(key)}`
  const to = `"slo":${JSON.stringify(id)}`
  await sql`update incidents set history = replace(history, ${from}, ${to}) where ${here}`.execute(db)
  for (const table of ['incidents', 'decisions'])
    await sql`update ${sql.table(table)} set slo = ${id} where ${here} and slo = ${key}`.execute(db)
}

/** What an override or a go-ahead governs ended in the SLO's name. A move named the key that its SLO had then. */
function decisionWithIds({ place, governs, details }: Row, slos: readonly Slo[]) {
  const own = slos.filter((slo) => slo.place === place)
  const governed = own
    .filter(({ name }) => governs?.endsWith(`/${name}`))
    .sort((a, b) => b.name.length - a.name.length)
  const { movedFrom, ...others } = JSON.parse(details ?? '{}')
  const left = movedFrom && findIn(own, movedFrom)
  return {
    governs: governed[0] && governs?.slice(0, -governed[0].name.length) + governed[0].id,
    details: left && JSON.stringify({ ...others, movedFrom: left.id }),
  }
}

/** If the channel that counted a row took its name for another SLO than its own channel did, both go on counting it. */
function outageWithIds({ place, countsIn, subject }: Row, slos: readonly Slo[]) {
  const seen = seenIn(slos, place)
  const ofOwner = slos.filter((slo) => slo.place === countsIn && !slo.removed)
  function find(name: string): Slo | undefined {
    const slo = findIn(seen, name)
    return (findIn(ofOwner, name) ?? slo) === slo ? slo : undefined
  }
  const withNamesake = (subject ?? '').replace(
    /"namesake":("(?:[^"\\]|\\.)+")/,
    (_, name: string) => `"namesake":${JSON.stringify(findIn(ofOwner, JSON.parse(name))?.id ?? JSON.parse(name))}`,
  )
  return { subject: withIds(withNamesake, find) }
}

async function migrateWorkspace(db: Db, workspace: string, slos: readonly Slo[]): Promise<void> {
  const all = sql`workspace = ${workspace}`
  const seen = new Map<string, Slo[]>()
  function finder({ place }: Row): (name: string) => Slo | undefined {
    if (!seen.has(place)) seen.set(place, seenIn(slos, place))
    return (name) => findIn(seen.get(place) ?? [], name)
  }
  const inColumn = (column: string) => (row: Row) => ({ [column]: row[column] && withIds(row[column], finder(row)) })
  for (const slo of slos) await storeId(db, slo)
  const mayName = sql`${all} and (governs is not null or details like '%"movedFrom"%')`
  await rewrite(db, ['decisions', 'place', 'id'], mayName, (row) => decisionWithIds(row, slos))
  await rewrite(db, ['threads', 'place', 'thread'], all, inColumn('question'))
  await rewrite(db, ['reviewCards', 'place', 'id'], all, inColumn('call'))
  await rewrite(db, ['watchCursors', 'place', 'source', 'thread'], all, inColumn('about'))
  await rewrite(db, ['reviewLines', 'id'], sql`${all} and kind = 'facts'`, inColumn('text'))
  await rewrite(db, ['outages', 'place', 'review', 'part'], all, (row) => outageWithIds(row, slos))
  await rewrite(db, ['unloggedIncidents', 'place', 'review', 'number'], all, (row) => ({
    ...inColumn('outages')(row),
    ...inColumn('history')(row),
    sloId: row.service && finder(row)(row.service)?.id,
  }))
}

/** Only the first SLO's channel counted a review of several. It was told in public if any other channel counted it. */
async function countInEachChannel(db: Db): Promise<void> {
  await sql`update outages as r set counts_in = '*' where counts_in is not null and exists (
    select 1 from unlogged_incidents u join slos s on s.workspace = u.workspace and s.id = u.slo_id
    where u.workspace = r.workspace and u.place = r.place and u.review = r.review and u.removed = 0
      and s.place <> r.counts_in and s.place <> r.place) and subject not like '%"namesake"%'`.execute(db)
}

export async function sloIds(db: Db): Promise<void> {
  await db.schema
    .alterTable('slos')
    .addColumn('id', 'text', (column) => column.notNull().defaultTo(''))
    .execute()
  await db.schema.alterTable('unloggedIncidents').addColumn('sloId', 'text').execute()
  const { rows } = await sql<Omit<Slo, 'id'>>`select * from slos order by workspace, key, place`.execute(db)
  for (const [workspace, stored] of Map.groupBy(rows, (row) => row.workspace)) {
    // A key has no capitals, so no other SLO has such an id.
    const slos = stored.map((slo, at) => ({ ...slo, id: stored[at - 1]?.key === slo.key ? `SLO${at}` : slo.key }))
    await migrateWorkspace(db, workspace, slos)
  }
  await countInEachChannel(db)
  await db.schema.createIndex('slosById').unique().on('slos').columns(['workspace', 'id']).execute()
}
