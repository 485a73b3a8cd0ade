// The migration that gives each channel one watch, in place of one for each team.
//
// Version 2.0 read a message if any team's watch could, and held a team's deploys until its own had. So a stop only stays where it
// bound every watch, and talk stays unread if it was for any.

import { createHash } from 'node:crypto'
import type { Kysely } from 'kysely'
import type { Db } from '../table.ts'
import { withColumns } from './30-record/record.ts'
import type { Types } from './types.ts'

const DAY_MS = 86_400_000

/** `place` is the team's channel, and `source` the watched one or a pattern. */
interface OfTeam {
  readonly workspace: string
  readonly place: string
  readonly source: string
}

interface OldWatch extends OfTeam {
  readonly state: string
  readonly pattern: string | null
  readonly since: number
  readonly sweptAt: number
  readonly orderedAt: number | null
}

interface OldCursor extends OfTeam {
  readonly thread: string
  readonly readUntil: number
  readonly unreadSince: number | null
  readonly notedAt: number | null
  readonly unreadFrom: number | null
  readonly editedFrom: number | null
  readonly lastAt: number
  readonly about: string | null
}

interface OldGap extends OfTeam {
  readonly startsAt: number
  readonly endsAt: number | null
  readonly reason?: string
}

interface OldPast extends Omit<OfTeam, 'source'> {
  readonly state: string
  readonly channels: string
  readonly orderedAt: number
  readonly askedFrom: number
  readonly readUntil: number
  readonly recordFrom: number | null
  readonly messages: number
  readonly skipped: number
}

interface OldPastChannel {
  readonly source: string
  readonly name: string
  readonly until: number
  readonly isTold?: true
  readonly obstacle?: string
  readonly hiddenUntil?: number
}

interface Slo extends Omit<OfTeam, 'source'> {
  readonly id: string
  readonly shared: number
  readonly since: number
}

interface Claim {
  readonly workspace: string
  readonly key: string
  readonly at: number
}

type AnyDb = Kysely<Record<string, Record<string, unknown>>>
type Group<T> = readonly [T, ...T[]]

const TABLES = {
  watches: {
    key: '',
    text: 'name state setBy orderedIn zone pattern?',
    ms: 'orderedAt since sweptAt',
    integer: 'isForAll',
  },
  watchCursors: {
    key: 'thread',
    text: 'thread about?',
    ms: 'readUntil lastAt unreadSince? notedAt? unfetchedSince? unreadFrom? editedFrom?',
    integer: 'revision',
  },
  watchStops: { key: 'startsAt', text: '', ms: 'startsAt endsAt?' },
  missedTalk: { key: 'startsAt', text: 'reason', ms: 'startsAt endsAt', integer: 'isForAll' },
  pastReadings: {
    key: '',
    text: 'name state obstacle? setBy orderedIn zone slos ref?',
    ms: 'orderedAt askedFrom startsAt hiddenUntil until readUntil recordFrom?',
    integer: 'isTold messages skipped hasStops isDue',
  },
}

const channelOf = ({ workspace, source }: OfTeam): string => `${workspace} ${source}`
const teamOf = ({ workspace, place }: Omit<OfTeam, 'source'>): string => `${workspace} ${place}`
const isReading = ({ state }: OldWatch): boolean => state === 'on' || state === 'new'
const isUnread = ({ unreadSince }: OldCursor): boolean => unreadSince !== null
const isOfOtherTeam = ({ place, source }: OfTeam): boolean => place !== source
const orderedAtOf = ({ orderedAt, since }: OldWatch): number => orderedAt ?? since
/** These reasons rested on a team. */
const reasonOf = (old: string): string => (old === 'left' || old === 'closed' ? 'stopped' : old)

const groupsOf = <T>(rows: readonly T[], keyOf: (row: T) => string): Group<T>[] =>
  [...Map.groupBy(rows, keyOf).values()] as unknown as Group<T>[]

/** Null if none has a value. */
function pick(among: (...values: number[]) => number, values: readonly (number | null)[]): number | null {
  const known = values.filter((value) => value !== null)
  return known.length > 0 ? among(...known) : null
}

/** A channel's own "off" wins, and after that whatever reads most. */
const STATES = ['barred', 'on', 'new', 'off', 'found', 'idle']

function joinWatches(all: Group<OldWatch>) {
  const state = STATES.find((each) => all.some((watch) => watch.state === each))
  const isRead = state === 'on' || state === 'new'
  const meant = all.filter((watch) => (isRead ? isReading(watch) : watch.state === state))
  const byRank = meant.toSorted((a, b) => Number(isOfOtherTeam(a)) - Number(isOfOtherTeam(b)) || a.since - b.since)
  const { source, ...first } = byRank.find((watch) => watch.state === state) as OldWatch
  return {
    ...first,
    place: source,
    orderedIn: first.place,
    pattern: meant.every(({ pattern }) => pattern) ? first.pattern : null,
    // Its talk held another team's deploys, and goes on doing that even if it has SLOs of its own.
    isForAll: Number(isRead && meant.some(isOfOtherTeam)),
    orderedAt: Math.min(...meant.map(orderedAtOf)),
    since: Math.min(...meant.map(({ since }) => since)),
    sweptAt: Math.min(...meant.map(({ sweptAt }) => sweptAt)),
  }
}

/** What one team's watch has read only comes along as earlier talk, in which the model still finds another team's outage. */
function joinCursors(all: Group<OldCursor>) {
  const [{ workspace, source, thread }] = all
  const unread = all.filter(isUnread)
  const earliest = (name: 'unreadSince' | 'unreadFrom' | 'editedFrom') =>
    pick(
      Math.min,
      unread.map((each) => each[name]),
    )
  return {
    workspace,
    place: source,
    thread,
    revision: 1,
    readUntil: Math.max(...all.map(({ readUntil }) => readUntil)),
    unreadSince: earliest('unreadSince'),
    unreadFrom: earliest('unreadFrom'),
    editedFrom: earliest('editedFrom'),
    notedAt: pick(
      Math.max,
      all.map(({ notedAt, unreadSince }) => notedAt ?? unreadSince),
    ),
    lastAt: Math.max(...all.map(({ lastAt }) => lastAt)),
    about: all.find(({ about }) => about)?.about ?? null,
  }
}

/** One team's stop only bound another team's watch until that was ordered. Undefined if it never did. */
function asBinding(stop: OldGap, watches: readonly OldWatch[]): OldGap | undefined {
  const ends = watches.map((watch) => (watch.place === stop.place ? null : orderedAtOf(watch)))
  const endsAt = pick(Math.min, [stop.endsAt, ...ends])
  return endsAt === null || endsAt > stop.startsAt ? { ...stop, endsAt } : undefined
}

/** Of those that begin together, the longest stays. */
function joinGaps<G extends OldGap>(gaps: readonly G[]) {
  return groupsOf(gaps, (gap) => `${channelOf(gap)} ${gap.startsAt}`).map((all) => {
    const { source, ...longest } = all.reduce((a, b) => ((b.endsAt ?? Infinity) > (a.endsAt ?? Infinity) ? b : a))
    return { ...longest, place: source }
  })
}

/** A report on an SLO that isn't open only asks its own channel from now on, so that one keeps a copy. */
function missedTalkOf(gaps: readonly OldGap[], slos: ReadonlyMap<string, readonly Slo[]>) {
  const forAll = new Set(gaps.filter(isOfOtherTeam).map(channelOf))
  const hasClosedSlo = (gap: OldGap): boolean => slos.get(teamOf(gap))?.some(({ shared }) => shared !== 2) ?? false
  const copies = gaps.filter(hasClosedSlo).map((gap) => ({ ...gap, source: gap.place }))
  return joinGaps([...gaps, ...copies]).map((gap) => ({
    ...gap,
    reason: reasonOf(gap.reason ?? ''),
    isForAll: Number(forAll.has(teamOf(gap))),
  }))
}

/** Another channel's watch only looks for open SLOs from now on, so its unread talk will never be read for a team's others. */
function holdsOf(cursors: readonly OldCursor[], slos: ReadonlyMap<string, readonly Slo[]>, claims: readonly Claim[]) {
  return groupsOf(cursors.filter(isUnread).filter(isOfOtherTeam), teamOf).flatMap((unread) => {
    const [{ workspace, place }] = unread
    const since =
      pick(
        Math.max,
        unread.map(({ notedAt, unreadSince }) => notedAt ?? unreadSince),
      ) ?? 0
    const passed = claims.find((claim) => claim.workspace === workspace && claim.key === `unread-passed/${place}`)
    if (passed && passed.at >= since) return []
    const held = slos.get(teamOf(unread[0]))?.filter(({ shared }) => shared !== 2) ?? []
    return held.map(({ id: slo }) => {
      const id = createHash('sha256').update(`unread ${slo}`).digest('base64url').slice(0, 12)
      return { workspace, place, id, slo, reason: 'unread', since, until: since + DAY_MS }
    })
  })
}

function splitPast({ channels, place, ...order }: OldPast, slos: readonly Slo[]) {
  return (JSON.parse(channels) as OldPastChannel[]).map((channel) => ({
    ...order,
    place: channel.source,
    orderedIn: place,
    name: channel.name,
    state: channel.obstacle && order.state !== 'removed' ? 'stopped' : order.state,
    obstacle: channel.obstacle ? reasonOf(channel.obstacle) : null,
    isTold: channel.isTold ? 1 : 0,
    until: channel.until,
    hiddenUntil: channel.hiddenUntil ?? 0,
    slos: slos.flatMap(({ id, since }) => (since <= order.orderedAt ? id : [])).join(' '),
  }))
}

const PAST_STATES = ['running', 'done', 'stopped', 'removed']

/** A channel keeps the reading that has most left to read, or else the one that went furthest back. */
function pastReadingsOf(orders: readonly OldPast[], slos: ReadonlyMap<string, readonly Slo[]>) {
  const all = orders.flatMap((order) => splitPast(order, slos.get(teamOf(order)) ?? []))
  const rankOf = ({ state }: { state: string }): number => PAST_STATES.indexOf(state)
  const fromOf = (each: (typeof all)[number]): number => (each.state === 'running' ? each.readUntil : each.askedFrom)
  const kept = groupsOf(all, teamOf).flatMap((rivals) =>
    rivals.toSorted((a, b) => rankOf(a) - rankOf(b) || fromOf(a) - fromOf(b)).slice(0, 1),
  )
  // An order's counts are the sums of its channels'.
  return groupsOf(kept, ({ workspace, orderedIn }) => `${workspace} ${orderedIn}`).flatMap((ofOrder) =>
    ofOrder.map((each, nth) => (nth === 0 ? each : { ...each, messages: 0, skipped: 0 })),
  )
}

/** A deleted or unreadable message was left out for a team, and is for its channel now. */
function leftOutOf(claims: readonly Claim[]): Claim[] {
  return claims.flatMap((claim) => {
    const [, why, source, at] = /^watch-left-out\/.+\/(deleted|unreadable)\/(.+)\/([\d.]+)$/.exec(claim.key) ?? []
    return why ? { ...claim, key: `watch-left-out/${source}/${why}/${at}` } : []
  })
}

const ROWS_AT_ONCE = 500

async function insert(db: AnyDb, table: string, rows: readonly object[]): Promise<void> {
  for (let from = 0; from < rows.length; from += ROWS_AT_ONCE)
    await db
      .insertInto(table)
      .values(rows.slice(from, from + ROWS_AT_ONCE) as never)
      .onConflict((conflict) => conflict.doNothing())
      .execute()
}

/** Resolves to the rows that the table had. */
async function rebuild<T>(db: AnyDb, name: keyof typeof TABLES, types: Types): Promise<T[]> {
  const rows = await db.selectFrom(name).selectAll().orderBy('workspace').orderBy('place').execute()
  await db.schema.dropTable(name).execute()
  const { key, ...columns } = TABLES[name]
  const text = `workspace place ${columns.text}`.trim()
  const table = withColumns(db.schema.createTable(name), { ...columns, text }, types)
  await types.end(table.addPrimaryKeyConstraint(`${name}Key`, `workspace place ${key}`.trim().split(' ')))
  return rows as T[]
}

export async function oneWatchForEachChannel(typed: Db, types: Types): Promise<void> {
  const db = typed as unknown as AnyDb
  const watches = (await rebuild<OldWatch>(db, 'watches', types)).filter(({ state }) => STATES.includes(state))
  const allCursors = await rebuild<OldCursor>(db, 'watchCursors', types)
  const stops = await rebuild<OldGap>(db, 'watchStops', types)
  const missed = await rebuild<OldGap>(db, 'missedTalk', types)
  const orders = await rebuild<OldPast>(db, 'pastReadings', types)
  await db.schema.createIndex('watchCursorsByUnread').on('watchCursors').column('unreadSince').execute()
  const isOfWatching = db
    .selectFrom('claims')
    .where((eb) => eb('key', 'like', 'watch-left-out/%').or('key', 'like', 'unread-passed/%'))
  const claims = (await isOfWatching.selectAll().execute()) as unknown as Claim[]
  const saved = db.selectFrom('slos').select(['workspace', 'place', 'id', 'shared', 'since']).where('removed', '=', 0)
  const slos = Map.groupBy((await saved.orderBy('id').execute()) as Slo[], teamOf)

  const barred = new Set(watches.filter(({ state }) => state === 'barred').map(channelOf))
  const reading = Map.groupBy(
    watches.filter((watch) => isReading(watch) && !barred.has(channelOf(watch))),
    channelOf,
  )
  const readersOf = (row: OfTeam): OldWatch[] => reading.get(channelOf(row)) ?? []
  const cursors = allCursors.filter((cursor) => readersOf(cursor).length > 0)
  const threads = groupsOf(cursors, (cursor) => `${channelOf(cursor)} ${cursor.thread}`)
  const joined = groupsOf(watches, channelOf).map(joinWatches)

  await insert(db, 'watches', joined)
  await insert(db, 'watchCursors', threads.map(joinCursors))
  await insert(db, 'watchStops', joinGaps(stops.flatMap((stop) => asBinding(stop, readersOf(stop)) ?? [])))
  await insert(db, 'missedTalk', missedTalkOf(missed, slos))
  await insert(db, 'pastReadings', pastReadingsOf(orders, slos))
  await insert(db, 'holds', holdsOf(cursors, slos, claims))
  await insert(db, 'claims', leftOutOf(claims))
  for (const { workspace, place } of joined.filter(({ isForAll }) => isForAll))
    await db
      .updateTable('places')
      .set({ isForIncidents: 1 })
      .where((eb) => eb.and({ workspace, place }))
      .execute()
}
