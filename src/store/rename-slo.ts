// Renames an SLO wherever the store has its name or its key, inside one transaction.

import { type RawBuilder, sql } from 'kysely'
import { audit } from './decisions.ts'
import type { Db, SloRow } from './schema.ts'
import { Conflict, table } from './table.ts'

type Name = Pick<SloRow, 'key' | 'name'>

/** The JSON columns that can name an SLO, with the fields that do. */
const IN_JSON = [
  ['threads', 'question', ['slo', 'service', 'name']],
  ['outages', 'subject', ['slo', 'service', 'namesake']],
  ['unloggedIncidents', 'outages', ['slo']],
  ['unloggedIncidents', 'history', ['service']],
  ['reviewCards', 'call', ['name']],
  ['watchCursors', 'about', ['slo']],
] as const

const field = (name: string, value: string): string => `"${name}":${JSON.stringify(value)}`

async function replaceIn(
  db: Db,
  name: string,
  column: string,
  [from, to]: readonly [string, string],
  which: RawBuilder<unknown>,
): Promise<void> {
  const replaced = sql`replace(${sql.ref(column)}, ${from}, ${to})`
  await sql`update ${sql.table(name)} set ${sql.ref(column)} = ${replaced} where ${which} and ${replaced} <> ${sql.ref(column)}`.execute(
    db,
  )
}

/** The rows of the channels in which the old name means this SLO. One with an SLO of either name goes on with the old name. */
function whereItIsMeant({ workspace, place, key, shared }: SloRow, to: Name): RawBuilder<unknown> {
  if (!shared) return sql`workspace = ${workspace} and place = ${place}`
  return sql`workspace = ${workspace} and (place = ${place} or place not in
    (select s.place from slos s where s.workspace = ${workspace} and s.key in (${key}, ${to.key}) and s.removed = 0))`
}

async function renameInReviews(db: Db, slo: SloRow, to: Name): Promise<void> {
  const meant = whereItIsMeant(slo, to)
  const renamed = (name: string) => [field(name, slo.name), field(name, to.name)] as const
  for (const [name, column, fields] of IN_JSON)
    for (const each of fields) await replaceIn(db, name, column, renamed(each), meant)
  await replaceIn(
    db,
    'outages',
    'subject',
    renamed('namesake'),
    sql`workspace = ${slo.workspace} and counts_in = ${slo.place}`,
  )
  await replaceIn(
    db,
    'reviewLines',
    'text',
    [field('service', slo.key), field('service', to.key)],
    sql`${meant} and kind = 'facts'`,
  )
  await sql`update unlogged_incidents set service = ${to.name} where ${meant} and service = ${slo.name}`.execute(db)
}

/** What an override or a go-ahead governs ends in the SLO's name. */
async function renameInDecisions(db: Db, { workspace, place, key, name }: SloRow, to: Name): Promise<void> {
  const decisions = table(db, 'decisions')
  await decisions.update({ workspace, place, slo: key }, { slo: to.key })
  for (const { id, governs } of await decisions.select({ workspace, place }).where('governs', 'is not', null).execute())
    if (governs?.endsWith(`/${name}`))
      await decisions.update({ workspace, place, id }, { governs: governs.slice(0, -name.length) + to.name })
}

/** Throws a Conflict if the new name is taken, or the SLO has changed. It keeps its revision, so an earlier change can still be undone. */
export async function renameSlo(db: Db, slo: SloRow, to: Name): Promise<void> {
  const { workspace, place, key, name, revision } = slo
  const slos = table(db, 'slos')
  if (to.key !== key && (await slos.find({ workspace, place, key: to.key }))) throw new Conflict()
  const formerKeys = [...(slo.formerKeys?.split('\n') ?? []), key].filter((each) => each && each !== to.key).join('\n')
  if ((await slos.update({ workspace, place, key, name, revision }, { ...to, formerKeys })) === 0) throw new Conflict()
  const here = sql`workspace = ${workspace} and place = ${place}`
  await replaceIn(
    db,
    'slos',
    'history',
    [field('name', name), field('name', to.name)],
    sql`${here} and key = ${to.key}`,
  )
  await replaceIn(db, 'incidents', 'history', [field('slo', key), field('slo', to.key)], here)
  await table(db, 'incidents').update({ workspace, place, slo: key }, { slo: to.key })
  await renameInReviews(db, slo, to)
  await renameInDecisions(db, slo, to)
  await audit(db, { workspace, place, slo: to.key, act: 'rename', details: { from: name, to: to.name } })
}
