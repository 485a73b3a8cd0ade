// The migration that keeps what people saw of each outage, and ends ranges, suggestions, signs of trouble and Go ahead.

import { hash, randomBytes } from 'node:crypto'
import { sql } from 'kysely'
import type * as Old from './ranges.ts'
import type { Figures, Origin, Postmortem } from './record.ts'
import { type Fields, recordOf, rewriteEntries } from './record-rows.ts'
import type { Db } from './schema.ts'
import { costsMore, doubtsIn, extentOf, figuresText, merged, statedRangesIn, toSeen } from './to-seen.ts'
import { updateRows } from './update-rows.ts'

/** A row with its flags and its JSON as they're stored. */
type Stored = Readonly<Record<string, string | number | null>>

const parsed = (json: Stored[string] | undefined) => JSON.parse(`${json ?? null}`)

function oldFigures(row: Stored): Old.Figures {
  const { failed, counts } = row as unknown as Old.Figures
  return { phases: parsed(row.phases), failed, counts, counted: parsed(row.counted) }
}

async function select(db: Db, table: string, workspace: string): Promise<Stored[]> {
  const { rows } = await sql<Stored>`select * from ${sql.table(table)} where workspace = ${workspace}`.execute(db)
  return rows
}

/** Gives a review a note, which only those read who could see the report that it comes from. */
async function addNote(db: Db, incident: Stored, told: Stored, text: string): Promise<void> {
  const { workspace, review } = incident
  const { toldIn, thread, audience, author, toldAt } = told as unknown as Origin
  await sql`insert into lines
      (workspace, place, id, review, private_to, kind, number, text, set_by, added_at, is_done, is_worded, is_removed)
    select ${workspace}, ${toldIn}, ${randomBytes(9).toString('base64url')}, ${review}, ${audience === 'thread' ? thread : null},
      'note', coalesce(max(number), 0) + 1, ${text}, ${author}, ${sql.lit(toldAt)}, 0, 0, 0
    from lines where workspace = ${workspace} and review = ${review} and kind = 'note'`.execute(db)
}

/** A doubt had no figures of its own, only the values that Nines had asked about. */
function noteOn(old: Old.Figures, said: Figures, number: Stored[string] | undefined, zone: string): string {
  const doubts = doubtsIn(old)
  if (doubts) return `Somebody mentioned ${doubts} about #${number}, and nobody said what that changes.`
  if (said.counts === 'yes') return `Somebody gave other figures for #${number}: ${figuresText(said, zone)}.`
  return `Somebody said that #${number} was ${said.counts === 'planned' ? 'planned' : 'no outage'}.`
}

/** Suggestions counted together, so each piece of bad news builds on the one before it from the same place. */
async function convertSuggestions(db: Db, workspace: string, incidents: readonly Stored[]): Promise<void> {
  const suggestions = (await select(db, 'badNews', workspace)).sort((a, b) => Number(a.toldAt) - Number(b.toldAt))
  const zones = new Map((await select(db, 'reviews', workspace)).map(({ id, zone }) => [id, `${zone}`]))
  const byId = new Map(incidents.map((each) => [each.id, each]))
  const latest = new Map<string, Figures>()
  for (const row of suggestions) {
    const incident = byId.get(row.incident) as Stored
    const old = oldFigures(row)
    const scope = [
      row.incident,
      row.audience === 'public' || [row.toldIn, row.audience === 'thread' && row.thread],
    ].join()
    const own = toSeen(oldFigures(incident), incident.isLogged === 1)
    const basis = row.basis ? toSeen(parsed(row.basis)) : own
    const said = merged(basis, toSeen(old), own)
    const isIt = sql`workspace = ${workspace} and id = ${row.id}`
    if (doubtsIn(old) || !costsMore(said, own)) {
      await addNote(db, incident, row, noteOn(old, said, incident.number, zones.get(incident.review) ?? 'UTC'))
      await sql`delete from bad_news where ${isIt}`.execute(db)
      continue
    }
    const together = merged(basis, toSeen(old), latest.get(scope) ?? own)
    const news = costsMore(together, said) ? together : said
    latest.set(scope, news)
    await sql`update bad_news set phases = ${JSON.stringify(news.phases)}, failed = ${sql.lit(news.failed)}, counts = 'yes'
      where ${isIt}`.execute(db)
  }
}

/** An incident's digest in a postmortem's `basis`, as 3.0 and 4.0 work it out. */
function digestOf(incident: Stored, phases: unknown, slo: unknown, length: number): string {
  const { failed, counts, severity, lead, note, isLogged } = incident
  const facts = [severity, lead && `led by ${lead}`, isLogged === 0 && 'unconfirmed', note]
  return hash('sha256', JSON.stringify([phases, failed, counts, slo, facts]), 'base64url').slice(0, length)
}

/** A postmortem that was up to date stays so, although its incidents' phases are stored in another way. */
function withNewDigests(basis: Postmortem['basis'], byId: ReadonlyMap<unknown, Stored>): Postmortem['basis'] {
  const entries = Object.entries(basis).map(([id, [name, digest]]) => {
    const incident = byId.get(id)
    if (!incident) return [id, [name, digest]]
    const old = oldFigures(incident)
    const { phases } = toSeen(old, incident.isLogged === 1)
    // Its writer may not have seen the note.
    const versions = [incident, { ...incident, note: '' }]
    const known = versions.find((each) => digestOf(each, old.phases, each.slo, digest.length) === digest)
    return [id, [name, known ? digestOf(known, phases, known.slo, digest.length) : digest]]
  })
  return Object.fromEntries(entries)
}

/** Undo compares a row with the log's version of it, so both have to change alike. */
function convertLogged(row: Fields, kind: string, byId: ReadonlyMap<unknown, Stored>): Fields | null {
  if (kind === 'hold') return row.reason === 'trouble' ? null : row
  if (kind === 'postmortem') return { ...row, basis: withNewDigests(row.basis as Postmortem['basis'], byId) }
  if (!row.phases) return row
  const old = row as unknown as Old.Figures
  const { phases } = toSeen(old, row.isLogged === true)
  const { isWaived: _, basis: __, ...kept } = row
  if (kind === 'incident') return { ...kept, phases, ...('startsAt' in row && extentOf(phases, row.isLogged === true)) }
  return doubtsIn(old) ? null : { ...kept, phases, expiresAt: undefined }
}

async function convertWorkspace(db: Db, workspace: string): Promise<void> {
  const incidents = await select(db, 'reviewIncidents', workspace)
  const byId = new Map(incidents.map((each) => [each.id, each]))
  await convertSuggestions(db, workspace, incidents)
  for (const incident of incidents.filter(({ isRemoved }) => isRemoved === 0)) {
    const ranges = statedRangesIn(oldFigures(incident))
    if (ranges) await addNote(db, incident, incident, `#${incident.number} was reported as ${ranges}.`)
  }
  const converted = incidents.map((row) => {
    const { phases } = toSeen(oldFigures(row), row.isLogged === 1)
    return { workspace, id: row.id, phases: JSON.stringify(phases), ...extentOf(phases, row.isLogged === 1) }
  })
  const key = ['workspace', 'id']
  await updateRows(db, { table: 'reviewIncidents', key, columns: ['phases', 'startsAt'] }, converted)
  const ended = converted.filter(({ endsAt }) => endsAt !== null)
  await updateRows(db, { table: 'reviewIncidents', key, columns: ['endsAt'] }, ended)
  const postmortems = (await select(db, 'postmortems', workspace)).map((row) => ({
    ...row,
    basis: JSON.stringify(withNewDigests(parsed(row.basis), byId)),
  }))
  await updateRows(db, { table: 'postmortems', key, columns: ['basis'] }, postmortems)
  const entries = await recordOf(db)
    .selectFrom('changes')
    .selectAll()
    .where('workspace', '=', workspace)
    .where('kind', 'in', ['incident', 'news', 'hold', 'postmortem'])
    .execute()
  await rewriteEntries(db, entries, (row, kind) => convertLogged(row, kind, byId))
}

export async function oneKindOfDoubt(db: Db): Promise<void> {
  await db.schema.alterTable('suggestions').renameTo('badNews').execute()
  await sql`delete from bad_news where (workspace, incident) not in (select workspace, id from review_incidents)`.execute(
    db,
  )
  await sql`delete from holds where reason = 'trouble'`.execute(db)
  await sql`update changes set kind = 'news' where kind = 'suggestion'`.execute(db)
  const { rows } = await sql<{ workspace: string }>`
    select workspace from review_incidents union select workspace from changes`.execute(db)
  for (const { workspace } of rows) await convertWorkspace(db, workspace)
  await db.schema.alterTable('reviewIncidents').dropColumn('isWaived').execute()
  for (const name of ['basis', 'expiresAt']) await db.schema.alterTable('badNews').dropColumn(name).execute()
  // Their buttons and figures are of the old kind.
  await sql`update review_cards set due_at = 0, revision = revision + 1 where (workspace, id) in
    (select workspace, review from review_incidents where is_logged = 0 and is_removed = 0
      or (workspace, id) in (select workspace, incident from changes where kind = 'news'))`.execute(db)
}
