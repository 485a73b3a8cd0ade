// The record's tables, and the queries that read them. They know nothing of who may see a row, so features read through reader.ts.

import { type Kysely, type RawBuilder, sql } from 'kysely'
import { type Audience, openPlacesOf, readableIn } from '../../store/audience.ts'
import type { AuditEntry, Entry, Incident, RowKind, Rows } from '../../store/record.ts'
import { contains, IS_APART } from '../../store/record-rows.ts'
import type { InPlace, Ms } from '../../store/schema.ts'
import { type Db, prepared } from '../../store/table.ts'

export type Stored = Record<string, unknown>

interface Table {
  readonly name: string
  /** The columns of its primary key, behind the workspace. */
  readonly key: readonly string[]
  readonly json?: readonly string[]
  /** Booleans, which are stored as 1 and 0. */
  readonly flags?: readonly string[]
}

export const TABLES: Readonly<Record<RowKind | 'entry', Table>> = {
  review: { name: 'reviews', key: ['id'], flags: ['isPrivate'] },
  incident: {
    name: 'reviewIncidents',
    key: ['id'],
    json: ['phases', 'objective', 'counted'],
    flags: ['isLogged', 'isRemoved'],
  },
  news: { name: 'badNews', key: ['id'], json: ['phases', 'counted'] },
  line: { name: 'lines', key: ['id'], flags: ['isDone', 'isWorded', 'isRemoved'] },
  postmortem: { name: 'postmortems', key: ['id'], json: ['sources', 'basis', 'quotes'], flags: ['isWorded'] },
  hold: { name: 'holds', key: ['id'] },
  override: { name: 'overrides', key: ['id'], json: ['known', 'passes'] },
  freeze: { name: 'freezes', key: ['id'], flags: ['isAnnounced'] },
  slo: { name: 'slos', key: ['id'] },
  policy: { name: 'policies', key: ['place'] },
  tracker: { name: 'trackers', key: ['place'] },
  sharing: { name: 'sharing', key: ['place'] },
  muted: { name: 'muted', key: ['place'] },
  entry: { name: 'changes', key: ['change', 'nth'], json: ['before', 'after'], flags: ['isWaiting', 'isDecision'] },
}

type AllRows = Rows & { readonly entry: AuditEntry }
export type TableKind = keyof AllRows
type RowOf<K extends TableKind> = AllRows[K]

/** The record's tables hold JSON and flags, so `encode` and `decode` give their rows a type. */
export const untyped = (db: Db): Kysely<Record<string, Stored>> => db as never

export function encode(kind: TableKind, row: object): Stored {
  const { json = [], flags = [] } = TABLES[kind]
  const stored: Stored = { ...row }
  for (const name of json) {
    const value = stored[name] ?? null
    stored[name] = value === null ? null : JSON.stringify(value)
  }
  for (const name of flags) stored[name] = stored[name] ? 1 : 0
  return stored
}

/** Converts the rows in place, since there may be thousands. */
export function decode<K extends TableKind>(kind: K, rows: readonly Stored[]): RowOf<K>[] {
  const { json = [], flags = [] } = TABLES[kind]
  for (const row of rows) {
    for (const name of json) row[name] &&= JSON.parse(row[name] as string)
    for (const name of flags) row[name] = row[name] === 1
  }
  return rows as never
}

/** The values of a row's primary key. */
export const keyOf = (kind: TableKind, row: object): Stored =>
  Object.fromEntries(['workspace', ...TABLES[kind].key].map((name) => [name, (row as Stored)[name]]))

/** The values that columns must have. A list stands for any of its values. */
export type Filter<K extends TableKind> = { readonly workspace: string } & {
  readonly [C in keyof RowOf<K>]?: RowOf<K>[C] | readonly RowOf<K>[C][]
}

/** A longer list is read in parts, because a statement can only have so many values. */
const MOST_VALUES = 10_000

function conditionFor(column: string, value: unknown): RawBuilder<boolean> {
  const name = sql.ref(column)
  if (value === null) return sql`${name} is null`
  if (Array.isArray(value)) return value.length > 0 ? sql`${name} in (${sql.join(value)})` : sql`false`
  return sql`${name} = ${typeof value === 'boolean' ? Number(value) : value}`
}

/** Runs a query for each part of a long list. */
export async function inParts<T, R>(values: readonly T[], find: (part: readonly T[]) => Promise<R[]>): Promise<R[]> {
  if (values.length <= MOST_VALUES) return find(values)
  return [...(await find(values.slice(0, MOST_VALUES))), ...(await inParts(values.slice(MOST_VALUES), find))]
}

/** The SQL condition for a filter. For example, `{ slo: null, id: ['a', 'b'] }` gives "slo is null and id in ('a', 'b')". */
export const matching = (filter: object): RawBuilder<boolean> =>
  sql`${sql.join(
    Object.entries(filter).map(([column, value]) => conditionFor(column, value)),
    sql` and `,
  )}`

/** Finds the rows that fit a filter, such as `{ workspace, review: ['a', 'b'] }`. An empty list fits none, and takes no query. */
export async function findRows<K extends TableKind>(db: Db, kind: K, filter: Filter<K>): Promise<RowOf<K>[]> {
  for (const [column, values] of Object.entries<unknown>(filter)) {
    if (!Array.isArray(values)) continue
    if (values.length === 0) return []
    if (values.length > MOST_VALUES)
      return inParts(values, (part) => findRows(db, kind, { ...filter, [column]: part }))
  }
  return decode(kind, await untyped(db).selectFrom(TABLES[kind].name).selectAll().where(matching(filter)).execute())
}

/** The review that an emptied one was joined into, after one join or several. Undefined if it wasn't joined, or that outage is gone. */
export async function findSuccessor(db: Db, workspace: string, emptied: string): Promise<string | undefined> {
  const purpose = ['join-reviews', 'join', 'same'] as const
  const joins = await findRows(db, 'entry', { workspace, purpose, kind: 'incident', isWaiting: false, undoes: null })
  const movedFrom = Map.groupBy(joins, ({ before }) => (before as Incident | null)?.review)
  // A set's loop also visits what's added to it meanwhile.
  const reviews = new Set([emptied])
  for (const review of reviews) {
    const [live] = await findRows(db, 'incident', { workspace, review, isRemoved: false })
    if (live) return review === emptied ? undefined : review
    const movedIds = movedFrom.get(review)?.flatMap(({ incident }) => incident ?? []) ?? []
    for (const moved of await findRows(db, 'incident', { workspace, id: movedIds }))
      reviews.add(moved.isRemoved && moved.joinedInto ? moved.joinedInto : moved.review)
  }
  return undefined
}

/** Tells that a public channel has an entry or a postmortem for a review, without its words. */
export interface ReviewPart extends Pick<Entry, 'review' | 'place'> {
  readonly kind: Entry['kind'] | 'postmortem'
  readonly hasOpenAction: boolean
  /** The channel's. */
  readonly name: string
}

/** The reviews of the incidents that fit a filter. */
export type OfIncidents = Omit<Filter<'incident'>, 'workspace'>

const hasIncident = (workspace: string, filter: OfIncidents): RawBuilder<boolean> =>
  sql`review in (select review from review_incidents where ${matching({ workspace, isRemoved: false, ...filter })})`

/**
 * An SQL condition: whether there's a public channel that the audience can't read. The database finds that out once, and reads no row if
 * there's none.
 */
const mayMissPublicChannel = ({ workspace, readsWorkspace }: Audience): RawBuilder<boolean> =>
  readsWorkspace
    ? sql`exists (select 1 from places p where p.workspace = ${workspace} and p.visibility = 'public'
        and p.place not in ${openPlacesOf(workspace)})`
    : sql`true`

const select = (db: Db, kind: TableKind, workspace: string) =>
  untyped(db).selectFrom(TABLES[kind].name).selectAll().where('workspace', '=', workspace)

/** Whether an incident is on one of these SLOs, or has none and may count on one. */
const mayBeOnSlos = (workspace: string, place: string, ids: readonly string[]): RawBuilder<boolean> =>
  sql`(slo in (${sql.join(ids)}) or (slo is null and (told_in = ${place} or may_be_on is not null
      or told_in in (select place from slos where workspace = ${workspace} and id in (${sql.join(ids)})))))`

/** The queries that every verdict needs, which are prepared for speed. */
function verdictQueries(db: Db) {
  function preparedRows<K extends TableKind, V extends (string | number)[]>(
    kind: K,
    narrow: (rows: ReturnType<typeof select>, ...values: V) => ReturnType<typeof select>,
  ) {
    const query = prepared(db, (workspace: string, ...values: V) => narrow(select(db, kind, workspace), ...values))
    return async (workspace: string, ...values: V) => decode(kind, await query(workspace, ...values))
  }
  const slos = prepared(db, (workspace: string, place: string) =>
    select(db, 'slo', workspace)
      .where(sql<boolean>`(place = ${place} or shared >= 1 or (shared = 0 and place in ${openPlacesOf(workspace)}))`)
      .orderBy('key')
      .orderBy('place'),
  )
  const incidents = prepared(db, (workspace: string, place: string, from: Ms, to: Ms, ...ids: string[]) =>
    select(db, 'incident', workspace)
      .where(mayBeOnSlos(workspace, place, ids))
      .where(sql<boolean>`is_removed = 0 and starts_at <= ${to} and (ends_at is null or ends_at >= ${from})`),
  )
  const policies = preparedRows('policy', (rows, ...places: string[]) => rows.where('place', 'in', places))
  return {
    /** A channel's SLOs, and other channels' that are open or shared. Forgotten ones too. */
    slos: async ({ workspace, place }: InPlace) => decode('slo', await slos(workspace, place)),
    /** The incidents that may lie between two times, on at least one of these SLOs. */
    async incidentsOn({ workspace, place }: InPlace, ids: readonly string[], from: Ms, to: Ms) {
      if (ids.length === 0) return []
      return decode('incident', await incidents(workspace, place, from, to, ...ids))
    },
    /** A workspace has little, since it waits for an answer. */
    badNews: preparedRows('news', (rows) => rows),
    /** The outages that were reported in a channel which the platform hasn't described yet. */
    unsettled: preparedRows('incident', (rows) =>
      rows.where(sql<boolean>`audience = 'unknown' and is_logged = 0 and is_removed = 0`),
    ),
    /** The latest first. */
    holds: preparedRows('hold', (rows, now: Ms) => rows.where('until', '>', now).orderBy('since', 'desc')),
    overrides: preparedRows('override', (rows, now: Ms) => rows.where('until', '>', now)),
    /** Those in force and to come, the earliest first. */
    freezes: preparedRows('freeze', (rows, now: Ms) =>
      rows.where(sql<boolean>`(until is null or until > ${now})`).orderBy('since'),
    ),
    policies: (workspace: string, places: readonly string[]) => policies(workspace, ...places),
  }
}

function entryQueries(db: Db) {
  const readable = (audience: Audience, filter: Filter<'line'>) =>
    select(db, 'line', filter.workspace).where(matching(filter)).where(readableIn(audience))
  return {
    /** The entries that the audience may read, and open channels' unsorted notes, which `mayRead` leaves out. */
    lines: async (audience: Audience, filter: Filter<'line'>) =>
      decode('line', await readable(audience, filter).execute()),
    /** The same for the reviews of some incidents, which may be too many to name. */
    linesOf: async (audience: Audience, filter: Filter<'line'>, incidents: OfIncidents) =>
      decode('line', await readable(audience, filter).where(hasIncident(filter.workspace, incidents)).execute()),
    /** The same for the reviews that have no incident. */
    linesApart: async (audience: Audience, filter: Filter<'line'>) =>
      decode('line', await readable(audience, filter).where(IS_APART).execute()),
    /** The actions that have this mention among their owners, or a typed name. The caller checks who may read them. */
    async actionsMaybeOf(mention: string, filter: Filter<'line'>): Promise<Entry[]> {
      const isAction = matching({ kind: 'action', isRemoved: false, ...filter })
      const actions = select(db, 'line', filter.workspace).where(isAction)
      const hasTypedName = sql<boolean>`owner not like ${`${mention.at(0)}%${mention.at(-1)}`}`
      return decode('line', await actions.where((eb) => eb.or([contains('owner', mention), hasTypedName])).execute())
    },
  }
}

/** These find what public channels have for a review, and the audience can't read. */
function unreadableQueries(db: Db) {
  const unreadable = (kind: 'line' | 'postmortem', audience: Audience) =>
    select(db, kind, audience.workspace)
      .clearSelect()
      .select(['review', 'place'])
      .where(sql<boolean>`private_to is null and ${readableIn(audience)} is not true`)
      .where(mayMissPublicChannel(audience))
  const unreadableEntries = (audience: Audience) =>
    unreadable('line', audience)
      .select(['kind', 'isDone'])
      .distinct()
      .where(sql<boolean>`is_removed = 0 and kind <> 'unsorted'`)
  async function inPublicChannels(workspace: string, parts: ReturnType<typeof unreadable>): Promise<ReviewPart[]> {
    const { rows } = await sql<Stored>`select parts.*, name from ${parts} as parts cross join places
      where workspace = ${workspace} and places.place = parts.place and visibility = 'public'`.execute(db)
    return rows.map(({ review, place, kind, isDone, name }) => {
      const hasOpenAction = kind === 'action' && Number(isDone) === 0
      return { review, place, kind, name, hasOpenAction } as ReviewPart
    })
  }
  return {
    partsBeyond(audience: Audience, reviews: readonly string[]): Promise<ReviewPart[]> {
      const isOfReviews = matching({ review: reviews })
      const postmortems = unreadable('postmortem', audience)
        .select([sql`'postmortem'`.as('kind'), sql`0`.as('isDone')])
        .where(isOfReviews)
      return inPublicChannels(
        audience.workspace,
        unreadableEntries(audience).where(isOfReviews).unionAll(postmortems),
      )
    },
    openActionsBeyond(audience: Audience, incidents: OfIncidents): Promise<ReviewPart[]> {
      const { workspace } = audience
      const actions = unreadableEntries(audience).where(matching({ kind: 'action', isDone: false }))
      return inPublicChannels(workspace, actions.where(hasIncident(workspace, incidents)))
    },
  }
}

function auditQueries(db: Db) {
  return {
    /** The number of the workspace's last change, or 0 if it has had none. */
    async lastChange(workspace: string): Promise<number> {
      const last = select(db, 'entry', workspace).clearSelect().select('sequence').orderBy('sequence', 'desc')
      return Number((await last.limit(1).executeTakeFirst())?.sequence ?? 0)
    },
    /** What has been saved since a time, the latest first. */
    async savedSince(workspace: string, since: Ms, kinds: readonly AuditEntry['kind'][]): Promise<AuditEntry[]> {
      const saved = select(db, 'entry', workspace).where(matching({ kind: kinds, isWaiting: false }))
      const latest = saved.where('at', '>=', since).orderBy('sequence', 'desc').orderBy('nth', 'desc')
      return decode('entry', await latest.execute())
    },
    entries: async (workspace: string, change: string) =>
      decode('entry', await select(db, 'entry', workspace).where('change', '=', change).orderBy('nth').execute()),
  }
}

export function recordQueries(db: Db) {
  const reviewIds = prepared(db, (workspace: string, place: string) =>
    select(db, 'review', workspace)
      .clearSelect()
      .select('id')
      .where('place', '=', place)
      .where(sql<boolean>`is_private = 0`),
  )
  return {
    ...verdictQueries(db),
    ...entryQueries(db),
    ...unreadableQueries(db),
    ...auditQueries(db),
    find: <K extends TableKind>(kind: K, filter: Filter<K>): Promise<RowOf<K>[]> => findRows(db, kind, filter),
    /** The latest incidents that were reported in a place, or that lie on these SLOs. */
    async latestIncidents(workspace: string, place: string, ids: readonly string[], limit: number) {
      const latest = select(db, 'incident', workspace)
        .where(sql<boolean>`is_removed = 0 and (told_in = ${place} or ${matching({ slo: ids })})`)
        .orderBy('toldAt', 'desc')
        .orderBy('number', 'desc')
      return decode('incident', await latest.limit(limit).execute())
    },
    /** The ids of the reviews that began in a channel, outside its private threads. */
    reviewsOf: async (workspace: string, place: string) =>
      (await reviewIds(workspace, place)).map(({ id }) => id as string),
    successorOf: (workspace: string, review: string) => findSuccessor(db, workspace, review),
  }
}
