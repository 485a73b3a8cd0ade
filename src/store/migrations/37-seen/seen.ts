// The migration that keeps what people saw of each outage, and ends ranges, suggestions, signs of trouble and Go ahead.

import { sql } from 'kysely'
import type { Known, Override, Postmortem } from '../../record.ts'
import { type Fields, type RecordTables, recordOf, rewriteAuditEntries } from '../../record-rows.ts'
import { type Db, inBatches, updateRows } from '../../table.ts'
import type { Figures, Incident, Suggestion } from '../ranges.ts'
import { extentOf, isWorse, knownAfter, knownIn, type Told, toSeen } from './figures.ts'
import { type AddedLine, addNotes, basisAfter, type Note } from './notes.ts'
import { applied, doubtsIn, noteOnBadNews, noteOnOutage, noteOnSuggestion } from './wording.ts'

interface Workspace {
  readonly db: Db
  readonly workspace: string
  /** As they were before the upgrade, by their ids. */
  readonly incidents: ReadonlyMap<string, Incident>
  /** By their reviews' ids. */
  readonly zones: ReadonlyMap<string, string>
}

const KEY = ['workspace', 'id']
const JSON_COLUMNS = ['phases', 'counted', 'basis', 'known']
const FLAGS = ['isLogged', 'isRemoved']

/** A table's rows as the log has them. */
async function load<Row>(db: Db, table: string, workspace: string): Promise<Row[]> {
  const query = sql<Record<string, unknown>>`select * from ${sql.table(table)} where workspace = ${workspace}`
  const { rows } = await query.execute(db)
  for (const row of rows) {
    for (const name of JSON_COLUMNS) if (row[name]) row[name] = JSON.parse(`${row[name]}`)
    for (const name of FLAGS) if (name in row) row[name] = row[name] === 1
  }
  return rows as Row[]
}

const zoneOf = ({ review }: Incident, { zones }: Workspace): string => zones.get(review) ?? 'UTC'

/** What a suggestion makes of these figures. Nobody has confirmed the result, even if its incident is logged. */
const outcomeOf = (suggestion: Suggestion, incident: Incident, figures: Figures = incident): Told => ({
  ...applied(suggestion, suggestion.basis ?? incident, figures),
  toldBy: suggestion.toldBy,
})

const isBadNews = (suggestion: Suggestion, incident: Incident): boolean =>
  !doubtsIn(suggestion) && isWorse(toSeen(outcomeOf(suggestion, incident)), toSeen(incident), incident.isLogged)

/** The same for suggestions that the same people see. */
function readersKey({ audience, toldIn, thread }: Suggestion, { id, slo }: Incident): string {
  if (audience === 'public' && slo !== null) return id
  return [id, toldIn, audience === 'thread' && thread].join()
}

/** Bad news with the figures of several suggestions, and the last of those. */
interface Combined {
  readonly last: Suggestion
  readonly figures: Told
}

/** Suggestions counted together, so each piece of bad news builds on the one before it, unless that would lose some of it. */
async function keepAsBadNews(suggestions: readonly Suggestion[], old: Workspace): Promise<Combined[]> {
  const { db, workspace, incidents } = old
  const combined: Combined[] = []
  const latest = new Map<string, Told>()
  for (const suggestion of suggestions) {
    const incident = incidents.get(suggestion.incident) as Incident
    const key = readersKey(suggestion, incident)
    const alone = outcomeOf(suggestion, incident)
    const together = outcomeOf(suggestion, incident, latest.get(key))
    const news = isWorse(toSeen(alone), toSeen(together)) ? alone : together
    if (latest.has(key) && news === together) combined.push({ last: suggestion, figures: news })
    latest.set(key, news)
    const { phases, failed, counted } = toSeen(news)
    await recordOf(db)
      .updateTable('badNews')
      .set({
        phases: JSON.stringify(phases),
        failed,
        counts: 'yes',
        counted: counted ? JSON.stringify(counted) : null,
      })
      .where((eb) => eb.and({ workspace, id: suggestion.id }))
      .execute()
  }
  return combined
}

/** The notes have what isn't kept as bad news. */
async function convertSuggestions(old: Workspace): Promise<{ notes: Note[]; combined: Combined[] }> {
  const { db, workspace, incidents } = old
  const suggestions = await load<Suggestion>(db, 'badNews', workspace)
  suggestions.sort((a, b) => a.toldAt - b.toldAt || (a.id < b.id ? -1 : 1))
  const incidentOf = ({ incident }: Suggestion): Incident => incidents.get(incident) as Incident
  const bad = new Set(suggestions.filter((each) => isBadNews(each, incidentOf(each))))
  const combined = await keepAsBadNews([...bad], old)
  for (const ids of inBatches(suggestions.filter((each) => !bad.has(each)).map(({ id }) => id)))
    await recordOf(db).deleteFrom('badNews').where('workspace', '=', workspace).where('id', 'in', ids).execute()
  const notes = suggestions.map((source) => {
    const incident = incidentOf(source)
    const suggested = { said: source, basis: source.basis ?? incident, own: incident }
    const word = bad.has(source) ? noteOnBadNews : noteOnSuggestion
    return { source, incident, text: word(suggested, `#${incident.number}`, zoneOf(incident, old)) }
  })
  return { notes, combined }
}

/** Resolves to the notes with what their figures don't keep. */
async function convertIncidents(old: Workspace): Promise<Note[]> {
  const { db, workspace } = old
  const incidents = [...old.incidents.values()].sort((a, b) => a.number - b.number || (a.id < b.id ? -1 : 1))
  const rows = incidents.map((incident) => {
    const { phases } = toSeen(incident)
    return { workspace, id: incident.id, phases: JSON.stringify(phases), ...extentOf(phases, incident.isLogged) }
  })
  // PostgreSQL would take a column of nulls for text.
  const { ended = [], running = [] } = Object.groupBy(rows, ({ endsAt }) => (endsAt === null ? 'running' : 'ended'))
  await updateRows(db, { table: 'reviewIncidents', key: KEY, columns: ['phases', 'startsAt', 'endsAt'] }, ended)
  await updateRows(db, { table: 'reviewIncidents', key: KEY, columns: ['phases'] }, running)
  return incidents
    .filter(({ isLogged }) => !isLogged)
    .map((incident) => {
      const text = noteOnOutage(incident, `#${incident.number}`, zoneOf(incident, old))
      return { source: incident, incident, text }
    })
}

/** An override knew each suggestion that counted for its team, so it also covers what those come to together. */
function knownTogether({ place, since, known }: Override, combined: readonly Combined[]): Known[] {
  const wasKnown = ({ incident, audience, toldIn, toldAt }: Suggestion): boolean =>
    toldAt <= since &&
    (audience === 'public' || (toldIn === place && audience !== 'thread')) &&
    known.some((each) => each.incident === incident)
  return combined.flatMap(({ last, figures }) =>
    wasKnown(last) ? knownIn(toSeen(figures), last.incident, since) : [],
  )
}

/** What becomes of a row, by its kind. The log's copies get the same as the tables, or Undo would find their rows changed. */
function conversions({ incidents }: Workspace, added: readonly AddedLine[], combined: readonly Combined[]) {
  const addedTo = Map.groupBy(added, ({ review }) => review)
  function knownOf(known: Known): Known {
    const incident = incidents.get(known.incident)
    return incident ? knownAfter(known, incident) : known
  }
  return {
    incident({ isWaived: _, ...row }: Fields): Fields {
      const { phases } = toSeen(row as unknown as Told)
      return { ...row, phases, ...extentOf(phases, row.isLogged === true) }
    },
    news: ({ basis: _, expiresAt: __, ...row }: Fields): Fields => ({
      ...row,
      phases: toSeen(row as unknown as Told).phases,
    }),
    postmortem: (row: Fields): Fields => ({
      ...row,
      basis: basisAfter(row.basis as Postmortem['basis'], incidents, addedTo.get(`${row.review}`)),
    }),
    override(row: Fields): Fields {
      const override = row as unknown as Override
      return { ...row, known: [...override.known.map(knownOf), ...knownTogether(override, combined)] }
    },
  }
}

/** Whether an entry tells of a Go ahead, a sign of trouble, a doubt or a cheaper suggestion. None of those may come back. */
function isOutdated({ kind, act, before, after }: RecordTables['changes'], { incidents }: Workspace): boolean {
  if (kind === 'incident') return act === 'go-ahead' || act === 'hold'
  if (kind !== 'hold' && kind !== 'news') return false
  const row = JSON.parse(after ?? before ?? '{}')
  if (kind === 'hold') return row.reason === 'trouble'
  const incident = incidents.get(row.incident)
  return !incident || !isBadNews(row, { ...incident, ...row.basis })
}

async function convertLog(old: Workspace, convert: ReturnType<typeof conversions>): Promise<void> {
  const { db, workspace } = old
  const log = recordOf(db).selectFrom('changes').selectAll().where('workspace', '=', workspace)
  const entries = await log.where('kind', 'in', ['incident', 'news', 'postmortem', 'override', 'hold']).execute()
  const converted = entries.filter(({ kind }) => kind in convert)
  await rewriteAuditEntries(db, converted, (row, kind) => convert[kind as keyof typeof convert](row))
  // A change without an entry 0 has expired. Its rows have to stay, since they say who may see it in the audit log.
  for (const changes of inBatches(entries.filter((each) => isOutdated(each, old)).map(({ change }) => change)))
    await recordOf(db)
      .updateTable('changes')
      .set({ nth: -1 })
      .where((eb) => eb.and({ workspace, nth: 0 }))
      .where('change', 'in', changes)
      .execute()
}

async function convertColumn(old: Workspace, table: string, column: string, convert: (row: Fields) => Fields) {
  const rows = await load<Fields>(old.db, table, old.workspace)
  const converted = rows.map((row) => ({ ...row, [column]: JSON.stringify(convert(row)[column]) }))
  await updateRows(old.db, { table, key: KEY, columns: [column] }, converted)
}

async function convertWorkspace(db: Db, workspace: string): Promise<void> {
  const incidents = await load<Incident>(db, 'reviewIncidents', workspace)
  const reviews = await load<{ id: string; zone: string }>(db, 'reviews', workspace)
  const old = {
    db,
    workspace,
    incidents: new Map(incidents.map((each) => [each.id, each])),
    zones: new Map(reviews.map(({ id, zone }) => [id, zone])),
  }
  const { notes, combined } = await convertSuggestions(old)
  const added = await addNotes(db, workspace, [...(await convertIncidents(old)), ...notes])
  const convert = conversions(old, added, combined)
  await convertColumn(old, 'postmortems', 'basis', convert.postmortem)
  await convertColumn(old, 'overrides', 'known', convert.override)
  await convertLog(old, convert)
}

export async function oneKindOfDoubt(db: Db): Promise<void> {
  // Their buttons and figures are of the old kind.
  await sql`update review_cards set due_at = 0, revision = revision + 1 where (workspace, id) in
    (select workspace, review from review_incidents where is_logged = 0 and is_removed = 0
      union select i.workspace, i.review from review_incidents i
        join suggestions s on s.workspace = i.workspace and s.incident = i.id)`.execute(db)
  await db.schema.alterTable('suggestions').renameTo('badNews').execute()
  await sql`delete from bad_news where not exists
    (select 1 from review_incidents i where i.workspace = bad_news.workspace and i.id = bad_news.incident)`.execute(
    db,
  )
  await sql`delete from holds where reason = 'trouble'`.execute(db)
  await sql`update changes set kind = 'news' where kind = 'suggestion'`.execute(db)
  const { rows } = await sql<{ workspace: string }>`
    select workspace from review_incidents union select workspace from changes`.execute(db)
  for (const { workspace } of rows) await convertWorkspace(db, workspace)
  await db.schema.alterTable('reviewIncidents').dropColumn('isWaived').execute()
  for (const name of ['basis', 'expiresAt']) await db.schema.alterTable('badNews').dropColumn(name).execute()
}
