// The queries that read the record. They know nothing of who may see a row, so features read through reader.ts.

import { type RawBuilder, sql } from 'kysely'
import { type Audience, openPlacesOf, readableIn } from '../../store/audience.ts'
import { prepared } from '../../store/prepared.ts'
import type { AuditEntry, BadNews, Entry, Freeze, Hold, Incident, Override } from '../../store/record.ts'
import { contains, IS_APART } from '../../store/record-rows.ts'
import type { Db, InPlace, Ms, PolicyRow, SloRow } from '../../store/schema.ts'
import { decode, type RowOf, type Stored, TABLES, type TableKind, untyped } from './tables.ts'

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

export const matching = (filter: object): RawBuilder<boolean> =>
  sql`${sql.join(
    Object.entries(filter).map(([column, value]) => conditionFor(column, value)),
    sql` and `,
  )}`

export async function findRows<K extends TableKind>(db: Db, kind: K, filter: Filter<K>): Promise<RowOf<K>[]> {
  const [column = '', long] =
    Object.entries(filter).find(([, it]) => Array.isArray(it) && it.length > MOST_VALUES) ?? []
  if (Array.isArray(long)) return inParts(long, (part) => findRows(db, kind, { ...filter, [column]: part }))
  return decode(kind, await untyped(db).selectFrom(TABLES[kind].name).selectAll().where(matching(filter)).execute())
}

/** The review that has an emptied one's outage now, after one join or several. Undefined if it wasn't joined, or that outage is gone. */
export async function findSuccessor(db: Db, workspace: string, emptied: string): Promise<string | undefined> {
  const purpose = ['join-reviews', 'join', 'same'] as const
  const joins = await findRows(db, 'entry', { workspace, purpose, kind: 'incident', isWaiting: false, undoes: null })
  const movedFrom = Map.groupBy(joins, ({ before }) => (before as Incident | null)?.review)
  // A set's loop also visits what's added to it meanwhile.
  const reviews = new Set([emptied])
  for (const review of reviews) {
    const [live] = await findRows(db, 'incident', { workspace, review, isRemoved: false })
    if (live) return review === emptied ? undefined : review
    const id = movedFrom.get(review)?.flatMap(({ incident }) => incident ?? []) ?? []
    for (const { isRemoved, joinedInto, review: now } of await findRows(db, 'incident', { workspace, id }))
      reviews.add((isRemoved && joinedInto) || now)
  }
  return undefined
}

/** That a public channel has something for a review, without its words. */
export interface ReviewPart extends Pick<Entry, 'review' | 'place'> {
  readonly kind: Entry['kind'] | 'postmortem'
  readonly hasOpenAction: boolean
  /** The channel's. */
  readonly name: string
}

const partOf = ({ review, place, kind, isDone, name }: Stored): ReviewPart =>
  ({ review, place, kind, name, hasOpenAction: kind === 'action' && Number(isDone) === 0 }) as ReviewPart

/** The reviews of the incidents that fit a filter. */
export type OfIncidents = Omit<Filter<'incident'>, 'workspace'>

const hasIncident = (workspace: string, filter: OfIncidents): RawBuilder<boolean> =>
  sql`review in (select review from review_incidents where ${matching({ workspace, isRemoved: false, ...filter })})`

/** A member misses nothing while all public channels are open. The database finds that out once, and then reads no row. */
const mayMissPublicChannel = ({ workspace, readsWorkspace }: Audience): RawBuilder<boolean> =>
  readsWorkspace
    ? sql`exists (select 1 from places p where p.workspace = ${workspace} and p.visibility = 'public'
        and p.place not in ${openPlacesOf(workspace)})`
    : sql`true`

export function recordQueries(db: Db) {
  const select = (kind: TableKind, workspace: string) =>
    untyped(db).selectFrom(TABLES[kind].name).selectAll().where('workspace', '=', workspace)
  const slos = prepared(db, (workspace: string, place: string) =>
    select('slo', workspace)
      .where(sql<boolean>`(place = ${place} or shared >= 1 or (shared = 0 and place in ${openPlacesOf(workspace)}))`)
      .orderBy('key')
      .orderBy('place'),
  )
  const isOn = (workspace: string, place: string, ids: readonly string[]): RawBuilder<boolean> =>
    sql`(slo in (${sql.join(ids)}) or (slo is null and (told_in = ${place} or may_be_on is not null
      or told_in in (select place from slos where workspace = ${workspace} and id in (${sql.join(ids)})))))`
  const onSlos = prepared(db, (workspace: string, place: string, from: Ms, to: Ms, ...ids: string[]) =>
    select('incident', workspace)
      .where(isOn(workspace, place, ids))
      .where(sql<boolean>`is_removed = 0 and starts_at <= ${to} and (ends_at is null or ends_at >= ${from})`),
  )
  const reviewIds = prepared(db, (workspace: string, place: string) =>
    select('review', workspace)
      .clearSelect()
      .select('id')
      .where('place', '=', place)
      .where(sql<boolean>`is_private = 0`),
  )
  /** What can't be read there, outside private threads. */
  const beyond = (kind: 'line' | 'postmortem', audience: Audience) =>
    select(kind, audience.workspace)
      .clearSelect()
      .select(['review', 'place'])
      .where(sql<boolean>`private_to is null and ${readableIn(audience)} is not true`)
      .where(mayMissPublicChannel(audience))
  const entriesBeyond = (audience: Audience) =>
    beyond('line', audience)
      .select(['kind', 'isDone'])
      .distinct()
      .where(sql<boolean>`is_removed = 0 and kind <> 'unsorted'`)
  async function inPublicChannels(workspace: string, parts: ReturnType<typeof beyond>): Promise<ReviewPart[]> {
    const { rows } = await sql<Stored>`select parts.*, name from ${parts} as parts cross join places
      where workspace = ${workspace} and places.place = parts.place and visibility = 'public'`.execute(db)
    return rows.map(partOf)
  }
  const badNews = prepared(db, (workspace: string) => select('news', workspace))
  const unsettled = prepared(db, (workspace: string) =>
    select('incident', workspace).where(sql<boolean>`audience = 'unknown' and is_logged = 0 and is_removed = 0`),
  )
  const holds = prepared(db, (workspace: string, now: Ms) =>
    select('hold', workspace).where('until', '>', now).orderBy('since', 'desc'),
  )
  const overrides = prepared(db, (workspace: string, now: Ms) => select('override', workspace).where('until', '>', now))
  const freezes = prepared(db, (workspace: string, now: Ms) =>
    select('freeze', workspace).where(sql<boolean>`(until is null or until > ${now})`).orderBy('since'),
  )
  const policies = prepared(db, (workspace: string, ...places: string[]) =>
    select('policy', workspace).where('place', 'in', places),
  )

  return {
    find: <K extends TableKind>(kind: K, filter: Filter<K>): Promise<RowOf<K>[]> => findRows(db, kind, filter),
    /** Those of a channel, and those of others that are open or shared. Forgotten ones too. */
    slos: async ({ workspace, place }: InPlace): Promise<SloRow[]> => decode('slo', await slos(workspace, place)),
    /** Those that may lie in a stretch of time, on at least one of these SLOs. */
    incidentsOn: async (
      { workspace, place }: InPlace,
      ids: readonly string[],
      from: Ms,
      to: Ms,
    ): Promise<Incident[]> =>
      ids.length > 0 ? decode('incident', await onSlos(workspace, place, from, to, ...ids)) : [],
    /** The latest that were reported in a place, or that lie on these SLOs. */
    async latestIncidents(
      workspace: string,
      place: string,
      ids: readonly string[],
      limit: number,
    ): Promise<Incident[]> {
      const latest = select('incident', workspace)
        .where(sql<boolean>`is_removed = 0 and (told_in = ${place} or ${matching({ slo: ids })})`)
        .orderBy('toldAt', 'desc')
        .orderBy('number', 'desc')
      return decode('incident', await latest.limit(limit).execute())
    },
    /** The ids of the reviews that began in a channel, outside its private threads. */
    reviewsOf: async (workspace: string, place: string): Promise<string[]> =>
      (await reviewIds(workspace, place)).map(({ id }) => id as string),
    /** A workspace has little, since it waits for an answer. */
    badNews: async (workspace: string): Promise<BadNews[]> => decode('news', await badNews(workspace)),
    /** Those that were reported in a channel which the platform hasn't described yet. */
    unsettled: async (workspace: string): Promise<Incident[]> => decode('incident', await unsettled(workspace)),
    /** The latest first. */
    holds: async (workspace: string, now: Ms): Promise<Hold[]> => decode('hold', await holds(workspace, now)),
    overrides: async (workspace: string, now: Ms): Promise<Override[]> =>
      decode('override', await overrides(workspace, now)),
    /** Those in force and to come, the earliest first. */
    freezes: async (workspace: string, now: Ms): Promise<Freeze[]> => decode('freeze', await freezes(workspace, now)),
    policies: async (workspace: string, places: readonly string[]): Promise<PolicyRow[]> =>
      decode('policy', await policies(workspace, ...places)),
    /** Those that may be read there, and open channels' unsorted notes, which `mayRead` leaves out. */
    async lines(audience: Audience, filter: Filter<'line'>): Promise<Entry[]> {
      const rows: Stored[] = await select('line', filter.workspace)
        .where(matching(filter))
        .where(readableIn(audience))
        .execute()
      return decode('line', rows)
    },
    /** The same for the reviews of some incidents, which may be too many to name. */
    async linesOf(audience: Audience, filter: Filter<'line'>, incidents: OfIncidents): Promise<Entry[]> {
      const lines = select('line', filter.workspace).where(matching(filter)).where(readableIn(audience))
      return decode('line', await lines.where(hasIncident(filter.workspace, incidents)).execute())
    },
    /** The same for the reviews that have no incident. */
    async linesApart(audience: Audience, filter: Filter<'line'>): Promise<Entry[]> {
      const lines = select('line', filter.workspace).where(matching(filter)).where(readableIn(audience))
      return decode('line', await lines.where(IS_APART).execute())
    },
    /** The actions that have this mention among their owners, or a typed name. The caller checks who may read them. */
    async actionsMaybeOf(them: string, filter: Filter<'line'>): Promise<Entry[]> {
      const actions = select('line', filter.workspace).where(matching({ kind: 'action', isRemoved: false, ...filter }))
      const hasTypedName = sql<boolean>`owner not like ${`${them.at(0)}%${them.at(-1)}`}`
      return decode('line', await actions.where((eb) => eb.or([contains('owner', them), hasTypedName])).execute())
    },
    /** What public channels have for these reviews, and can't be read there. */
    partsBeyond(audience: Audience, reviews: readonly string[]): Promise<ReviewPart[]> {
      const { workspace } = audience
      const isOfThem = matching({ review: reviews })
      const postmortems = beyond('postmortem', audience).select([sql`'postmortem'`.as('kind'), sql`0`.as('isDone')])
      return inPublicChannels(workspace, entriesBeyond(audience).where(isOfThem).unionAll(postmortems.where(isOfThem)))
    },
    /** The same for the open actions of some incidents. */
    openActionsBeyond(audience: Audience, incidents: OfIncidents): Promise<ReviewPart[]> {
      const { workspace } = audience
      const actions = entriesBeyond(audience).where(matching({ kind: 'action', isDone: false }))
      return inPublicChannels(workspace, actions.where(hasIncident(workspace, incidents)))
    },
    successorOf: (workspace: string, review: string): Promise<string | undefined> =>
      findSuccessor(db, workspace, review),
    /** 0 if the workspace has had none. */
    async lastChange(workspace: string): Promise<number> {
      const last = select('entry', workspace).clearSelect().select('sequence').orderBy('sequence', 'desc')
      return Number((await last.limit(1).executeTakeFirst())?.sequence ?? 0)
    },
    /** What has been saved since a time, the latest first. */
    async savedSince(workspace: string, since: Ms, kinds: readonly AuditEntry['kind'][]): Promise<AuditEntry[]> {
      const saved = select('entry', workspace).where(matching({ kind: kinds, isWaiting: false }))
      return decode(
        'entry',
        await saved.where('at', '>=', since).orderBy('sequence', 'desc').orderBy('nth', 'desc').execute(),
      )
    },
    entries: async (workspace: string, change: string): Promise<AuditEntry[]> =>
      decode('entry', await select('entry', workspace).where('change', '=', change).orderBy('nth').execute()),
  }
}

export type RecordQueries = ReturnType<typeof recordQueries>
