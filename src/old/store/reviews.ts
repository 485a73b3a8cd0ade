// The rows of incident reviews: timelines, causes, lessons, actions, and the incidents that aren't logged.
//
// Each line is a row of its own, so two people who add lines at once never overwrite each other.

import { type RawBuilder, sql } from 'kysely'
import { type Audience, readableIn } from '../../store/audience.ts'
import type { IncidentKey } from '../../store/card-names.ts'
import { LINE_GROUPS } from '../../store/line-groups.ts'
import { isFromWatch } from '../../store/line-sources.ts'
import { advancePast, type PastStep } from '../../store/past-readings.ts'
import { prepared } from '../../store/prepared.ts'
import type { Db, Engine, IncidentRow, InPlace, Ms, ReviewLine, UnloggedRow } from '../../store/schema.ts'
import { allOrNothing, Conflict, table } from '../../store/table.ts'
import { type ThreadWrite, writeThread } from '../../store/threads.ts'
import { forgetReads, readOnce } from '../../store/turn-reads.ts'
import { type CursorMove, moveCursor } from '../../store/watches.ts'
import { auditingOutages } from './audit-outages.ts'
import type { Actor } from './decisions.ts'
import {
  type Exclusion,
  followReview,
  keysOf,
  type LoggedOutage,
  markLogged,
  type OutageKey,
  type OutageWrite,
  putOutage,
  setCounted,
} from './outage-writes.ts'
import { addIncident, changeIncident } from './slos.ts'

/** A review in the channel that writes it. */
export type ReviewKey = Pick<ReviewLine, 'workspace' | 'place' | 'review'>

export type NewLine = Omit<ReviewLine, 'id'>

/** The rows of one change to a review. Each changed one replaces the revision before. */
export interface Writes {
  readonly incidents?: readonly IncidentRow[]
  /** New in the ledger, with the numbers that follow `lastNumber`. */
  readonly logged?: readonly IncidentRow[]
  /** Each replaces the revision that it was read with, which is 0 if it's new. */
  readonly unlogged?: readonly (UnloggedRow & { readonly readAt: number })[]
  readonly lines?: readonly ReviewLine[]
  /** With the ids that follow `lastId`. */
  readonly added?: readonly ReviewLine[]
  /** The review's lines that have no incident get this one. With a time, they stay without, and expire from then on. */
  readonly attach?: { readonly review: ReviewKey; readonly to: IncidentKey | Ms } | undefined
  /** Incidents that become one outage, or get another channel's lines. */
  readonly link?: readonly Pick<IncidentRow, 'workspace' | 'place' | 'number' | 'outage' | 'linesFrom'>[]
  /** Lines that another channel may now read, under their numbers there. Their earlier versions go, or Undo would show those. */
  readonly shared?: readonly ReviewLine[]
  /** Rows of unconfirmed outages to delete, those to add or update, and those that `logged` takes over. */
  readonly unlisted?: readonly ReviewKey[]
  readonly listed?: readonly OutageWrite[]
  readonly confirmed?: readonly LoggedOutage[]
  /** Nothing is written if it's like that already. */
  readonly exclusion?: Exclusion
  /** For a reading: the members whose replies have changed a review, by its key. */
  readonly actors?: ReadonlyMap<string, Actor>
  /** The thread that leads to these rows. */
  readonly thread?: ThreadWrite | undefined
  /** How far a watch has read to find these rows. */
  readonly cursors?: readonly CursorMove[]
  readonly past?: PastStep
}

/** A line whose incident was removed counts as having none. Resolves to how many lines it changed. */
async function attach(db: Db, { workspace, place, review }: ReviewKey, to: IncidentKey | Ms): Promise<number> {
  const set =
    typeof to === 'number'
      ? { incidentPlace: null, incident: null, sharedWith: null, at: to }
      : { incidentPlace: to.place, incident: to.number, at: null }
  const update = table(db, 'reviewLines').updating({ workspace, place, review }).set(set).where(hasNoIncident)
  return Number((await update.executeTakeFirst()).numUpdatedRows)
}

/** An incident that is removed, or without a number all those of an SLO that is forgotten. */
type Leaving = Pick<IncidentRow, 'workspace' | 'place' | 'slo'> & { readonly number?: number }

/** The services of one outage share its lines, so those of an incident that leaves go to one that stays. */
async function handOver(db: Db, { workspace, place, slo, number }: Leaving): Promise<void> {
  const heir = sql`
    select heir.place, heir.number from incidents gone
      join incidents heir on heir.workspace = gone.workspace and heir.outage = gone.outage and heir.removed = 0
      join slos s on s.workspace = heir.workspace and s.id = heir.slo and s.removed = 0
    where gone.workspace = ${workspace} and gone.place = ${place} and gone.number = review_lines.incident and gone.slo = ${slo}
      ${number === undefined ? sql`and not (heir.place = ${place} and heir.slo = ${slo})` : sql``}
    order by heir.place = ${place} desc, heir.number limit 1`
  await sql`update review_lines set (incident_place, incident) = (${heir})
    where workspace = ${workspace} and incident_place = ${place}
      ${number === undefined ? sql`` : sql`and incident = ${number}`} and exists (${heir})`.execute(db)
}

/** Writes the rows of one change, inside a transaction. Throws a Conflict if somebody else has changed one first. */
async function write(db: Db, writes: Writes): Promise<void> {
  const { incidents = [], logged = [], unlogged = [], lines = [], added = [], link = [] } = writes
  const must = async (step: Promise<boolean | number>): Promise<void> => {
    if (!(await step)) throw new Conflict()
  }
  // First, so that waiting for the thread holds no lock on the other rows.
  if (writes.thread) await writeThread(db, writes.thread)
  if (writes.past) await advancePast(db, writes.past)
  for (const move of writes.cursors ?? []) await moveCursor(db, move)
  // Everybody tries the same first id, so whoever gets it has the ids after it too.
  if (added[0]) await must(table(db, 'reviewLines').add(added[0]))
  if (added[1]) await db.insertInto('reviewLines').values(added.slice(1)).execute()
  for (const row of logged) await must(addIncident(db, row))
  for (const row of incidents) await must(changeIncident(db, row))
  for (const { readAt, ...row } of unlogged) {
    const isAsRead = sql<boolean>`unlogged_incidents.revision = ${readAt}`
    await must(table(db, 'unloggedIncidents', 'place', 'review', 'number').put(row, row, isAsRead))
  }
  for (const line of lines) await must(changeLine(db, line))
  for (const { sharedWith, number, revision, ...line } of writes.shared ?? []) {
    const set = { sharedWith, number, revision, history: '[]' }
    await must(table(db, 'reviewLines', 'id').revise({ ...line, ...set }, set))
  }
  for (const { workspace, place, number, ...set } of link)
    await table(db, 'incidents').update({ workspace, place, number }, set)
  for (const row of incidents) if (row.removed && row.outage) await handOver(db, row)
  if (writes.attach) await attach(db, writes.attach.review, writes.attach.to)
  await writeOutages(db, writes)
}

/** No change to a review's figures can leave its outages' rows behind, because they all pass through here. */
async function writeOutages(db: Db, writes: Writes): Promise<void> {
  const { confirmed = [], unlisted = [], listed = [], unlogged = [], lines = [], added = [], attach } = writes
  for (const each of confirmed) await markLogged(db, each)
  for (const key of unlisted) await table(db, 'outages').remove(key)
  for (const row of listed) await putOutage(db, row)
  if (writes.exclusion && !(await setCounted(db, writes.exclusion))) throw new Conflict()
  const unattached = [...lines, ...added].filter(({ incident }) => incident === null)
  const changed = new Map(
    [...unlogged, ...unattached, ...(attach ? [attach.review] : [])].map((key) => [key.review, key]),
  )
  for (const { review } of listed) changed.delete(review)
  for (const key of changed.values()) await followReview(db, key)
}

/** The keys of the outages that these writes may change. */
function auditedKeys({ listed = [], unlisted = [], unlogged = [], lines = [], exclusion }: Writes): OutageKey[] {
  const unattached = lines.filter(({ incident }) => incident === null)
  return [...listed.flatMap(keysOf), ...unlisted, ...unlogged, ...(exclusion ? [exclusion] : []), ...unattached]
}

/** What an edit may change of a line. */
export const LINE_COLUMNS = [
  'text',
  'isWorded',
  'happenedAt',
  'done',
  'owner',
  'due',
  'ticket',
  'incident',
  'removed',
] as const

/** Only these columns, so that a reminder that is claimed meanwhile stays claimed. */
function changeLine(db: Db, line: ReviewLine): Promise<boolean> {
  const columns = [...LINE_COLUMNS, 'number', 'setBy', 'reading', 'revision', 'history'] as const
  // Logging gives a line its incident without a new revision, and that mustn't be taken back.
  const set = columns
    .filter((column) => column !== 'incident' || line.incident !== null)
    // An unsorted note is deleted with its author's data, whoever has changed it since.
    .filter((column) => column !== 'setBy' || line.kind !== 'unsorted')
    .map((column) => [column, line[column]])
  // The time for Undo starts again, or a line that was reworded a month ago would be erased as soon as it's dropped.
  return table(db, 'reviewLines', 'id').revise(line, {
    ...Object.fromEntries(set),
    ...(line.sharedWith === null && { sharedWith: null }),
    ...(line.removed && { tidyAt: null }),
  })
}

/** The note of an incident, or a line of its review. */
export interface IncidentText extends IncidentKey {
  readonly kind: ReviewLine['kind'] | 'incident'
  readonly text: string
}

/** What questions across incidents need of a line. Only the title, a cause and the detection come with their text. */
export type PastLine = Pick<ReviewLine, 'incident' | 'review' | 'kind' | 'text' | 'happenedAt' | 'role'>

/** A channel, and the SLOs that it may read (at least one). */
export interface Reader extends Audience {
  readonly slos: readonly { readonly place: string; readonly id: string }[]
}

export function storedReviews(db: Db, engine: Engine) {
  const all = table(db, 'reviewLines', 'id')
  const unlogged = table(db, 'unloggedIncidents')
  const unattachedLines = readOnce(
    db,
    ['review_lines', 'incidents'],
    (workspace: string, place: string, review: string) => all.select({ workspace, place, review }).where(hasNoIncident),
  )
  const incidentLines = readOnce(
    db,
    ['review_lines', 'incidents'],
    (workspace: string, incidentPlace: string, incident: number) => all.select({ workspace, incidentPlace, incident }),
  )
  const unloggedRows = readOnce(db, ['unlogged_incidents'], (workspace: string, place: string, review: string) =>
    unlogged.select({ workspace, place, review }).orderBy('number', 'desc'),
  )
  const touches = [
    prepared(db, (workspace: string, place: string, review: string, at: Ms) =>
      all.updating({ workspace, place, review, incident: null }).set({ at }),
    ),
    prepared(db, (workspace: string, place: string, review: string, at: Ms) =>
      unlogged.updating({ workspace, place, review }).set({ at }),
    ),
  ]
  const lastLine = prepared(db, (workspace: string) =>
    all.select({ workspace }).clearSelect().select('id').orderBy('id', 'desc').limit(1),
  )
  return {
    /** The lines of these incidents from all channels, and the review's lines that have no incident. Removed ones too, the oldest first. Show only what `mayRead` allows. */
    async lines({ workspace, place, review }: ReviewKey, incidents: readonly IncidentKey[]): Promise<ReviewLine[]> {
      const found = await Promise.all([
        unattachedLines(workspace, place, review),
        ...incidents.map((it) => incidentLines(workspace, it.place, it.number)),
      ])
      // A line that is attached right now may be found twice.
      return [...new Map(found.flat().map((line) => [line.id, line])).values()].sort((a, b) => a.id - b.id)
    },
    /** Those of these lines that may be read there. */
    async find(audience: Audience, ids: readonly number[]): Promise<ReviewLine[]> {
      const readable = all.select({ workspace: audience.workspace }).where(readableIn(audience))
      return ids.length === 0 ? [] : readable.where('id', 'in', ids).orderBy('id').execute()
    },
    /** Sums that change with every change to these incidents of a channel, or to their lines. Empty if there are no incidents. */
    async checksums(
      { workspace, place }: InPlace,
      which: { slo: string } | { first: number; last: number },
    ): Promise<number[]> {
      const isMeant =
        'slo' in which ? sql`i.slo = ${which.slo}` : sql`i.number between ${which.first} and ${which.last}`
      const { rows } = await sql<Record<string, unknown>>`
        select sum(i.number) as numbers, sum(i.revision) as incidents, sum(l.revision) as lines from incidents i
          left join review_lines l on l.workspace = i.workspace and l.incident_place = i.place and l.incident = i.number
        where i.workspace = ${workspace} and i.place = ${place} and i.removed = 0 and ${isMeant}`.execute(db)
      return rows[0]?.numbers ? Object.values(rows[0]).map(Number) : []
    },
    /** The highest id of a line, or 0. What is read of a review afterwards is at least as new. */
    async lastId(workspace: string): Promise<number> {
      const [last] = await lastLine(workspace)
      forgetReads(['review_lines', 'unlogged_incidents', 'incidents', 'outages'])
      return last?.id ?? 0
    },
    /** Writes all of these rows. False, and nothing is written, if somebody has changed one or added a line since they were read. */
    commit: (writes: Writes): Promise<boolean> =>
      allOrNothing(db, (step) => auditingOutages(step, auditedKeys(writes), () => write(step, writes), writes.actors)),
    /** The review's incidents that aren't logged, in the order in which they were told. Removed ones too. */
    unlogged: ({ workspace, place, review }: ReviewKey): Promise<UnloggedRow[]> =>
      unloggedRows(workspace, place, review),
    /** A channel's rows that a language model's reading has written since that time, whatever has become of them. Of lines, only dropped facts. */
    async everRead({ workspace, place }: InPlace, since: Ms): Promise<{ outages: UnloggedRow[]; facts: ReviewLine[] }> {
      const has = (column: string) => sql<boolean>`${sql.ref(column)} like '%"read":{%'`
      const outages = unlogged.select({ workspace, place }).where('at', '>=', since)
      const facts = all.select({ workspace, place, kind: 'facts', removed: 1 }).where(has('text'))
      return {
        outages: await outages.where((eb) => eb.or([has('outages'), has('history')])).execute(),
        facts: await facts.execute(),
      }
    },
    /** See `Writes.attach`. */
    attach: (review: ReviewKey, to: IncidentKey | Ms): Promise<number> => attach(db, review, to),
    /** Call it before an SLO is forgotten. */
    handOver: (leaving: Leaving): Promise<void> => handOver(db, leaving),
    /** Restarts the retention of what the review has that isn't logged. */
    async touch({ workspace, place, review }: ReviewKey, at: Ms): Promise<void> {
      for (const touch of touches) await touch(workspace, place, review, at)
    },
    /** The lines of the incidents that touch the time from `from` to `to`, the oldest first. Of a timeline, only those with a role. */
    async between(reader: Reader, from: Ms, to: Ms): Promise<(PastLine & { slo: string })[]> {
      const { rows } = await sql<PastLine & { slo: string }>`
        select i.slo, l.incident, l.review, l.kind, l.happened_at as "happenedAt", l.role,
          case when l.kind in (${sql.join([...LINE_GROUPS.causes, 'detected', 'title'])}) then l.text else '' end as text
        ${readableLines(reader)} and i.starts_at < ${to} and (i.ends_at is null or i.ends_at > ${from})
          and l.kind <> 'zone' and (l.kind <> 'timeline' or l.role is not null)
        order by l.id`.execute(db.withoutPlugins())
      return rows
    },
    /** The lines of the incidents of these outages (at least one), the oldest first. */
    async ofOutages(reader: Reader, outages: readonly string[]): Promise<(ReviewLine & { outage: string })[]> {
      const query = sql<ReviewLine & { outage: string }>`
        select l.*, i.outage ${readableLines(reader)} and i.outage in (${sql.join(outages)}) order by l.id`
      return (await query.execute(db)).rows
    },
    /** The incidents of these channels (at least one) for which another channel has written lines. */
    async reviewedElsewhere(workspace: string, places: readonly string[]): Promise<IncidentKey[]> {
      const { rows } = await sql<IncidentKey>`
        select distinct incident_place as place, incident as number from review_lines
        where workspace = ${workspace} and incident_place in (${sql.join(places)}) and place <> incident_place
          and removed = 0 and kind not in ('facts', 'unsorted')`.execute(db)
      return rows
    },
    /** The titles, causes and fixes that the watches of these channels (at least one) have written. Only their sources may be used. */
    watchedLines: (workspace: string, places: readonly string[]): Promise<ReviewLine[]> =>
      all
        .select({ workspace, removed: 0 })
        .where('kind', 'in', ['title', 'cause', 'fix'])
        .where('place', 'in', places)
        .where(isFromWatch)
        .execute(),
    async openActions(reader: Reader): Promise<ReviewLine[]> {
      const query = sql<ReviewLine>`select l.* ${readableLines(reader)} and l.kind = 'action' and l.done = 0 order by l.id`
      return (await query.execute(db)).rows
    },
    /** Up to `limit` notes and as many lines that hold the most of these LIKE patterns (at least one), whatever their case. */
    async containing(reader: Reader, patterns: readonly string[], limit: number): Promise<IncidentText[]> {
      // SQLite's LIKE ignores case by itself.
      const like = sql.raw(engine === 'postgres' ? 'ilike' : 'like')
      const best = (column: string): RawBuilder<unknown> => {
        const tests = patterns.map((pattern) => sql`${sql.ref(column)} ${like} ${pattern}`)
        const counts = tests.map((test) => sql`cast(${test} as integer)`)
        return sql`and (${sql.join(tests, sql` or `)}) order by ${sql.join(counts, sql` + `)} desc, i.starts_at desc limit ${limit}`
      }
      const queries = [
        sql<IncidentText>`select i.place, i.number, 'incident' as kind, i.note as text from incidents i
          where ${isReadable(reader)} ${best('i.note')}`,
        sql<IncidentText>`select i.place, i.number, l.kind, l.text ${readableLines(reader)} and l.kind not in (${sql.join(['action', 'zone', 'detected', ...LINE_GROUPS.suspects])}) ${best('l.text')}`,
      ]
      const found = await Promise.all(queries.map((query) => query.execute(db.withoutPlugins())))
      return found.flatMap(({ rows }) => rows)
    },
  }
}

const hasNoIncident = sql<boolean>`not exists (
  select 1 from incidents i where i.workspace = review_lines.workspace and i.place = review_lines.incident_place
    and i.number = review_lines.incident and i.removed = 0)`

function isReadable({ workspace, slos }: Reader): RawBuilder<boolean> {
  // PostgreSQL takes no empty list.
  if (slos.length === 0) return sql`false`
  const places = sql.join([...new Set(slos.map(({ place }) => place))])
  const ids = sql.join(slos.map(({ id }) => id))
  return sql`i.workspace = ${workspace} and i.removed = 0 and i.place in (${places}) and i.slo in (${ids})`
}

/** The lines for questions across incidents. Sharing an SLO shares its incidents, but not their lines. */
const readableLines = (reader: Reader): RawBuilder<unknown> => sql`
  from review_lines l cross join incidents i
  where l.workspace = ${reader.workspace} and i.place = l.incident_place and i.number = l.incident and ${isReadable(reader)}
    and l.removed = 0 and l.kind not in ('facts', 'unsorted') and ${readableIn(reader, 'l')}`
