// The migration to schema 24, which gives each unconfirmed outage a row and a number. Never change it.
//
// Until then, `channel_reviews` had one row for a review with all its outages, and none for a private one. A thread had one row for
// its last report, and the others were only in its JSON. Exclusions and go-aheads were rows there too.

import { type ColumnDefinitionBuilder, type CreateTableBuilder, sql } from 'kysely'
import type { InPlace, Ms } from '../schema.ts'
import type { Db } from '../table.ts'
import type { Types } from './types.ts'

const REQUIRED = (column: ColumnDefinitionBuilder) => column.notNull()

type Columns = readonly (readonly [type: 'text' | 'integer' | Types['ms'], required: string[], optional: string[]])[]

function createTable(db: Db, name: string, key: string[], columns: Columns): CreateTableBuilder<string, string> {
  let created: CreateTableBuilder<string, string> = db.schema.createTable(name)
  for (const [type, required, optional] of [['text', ['workspace', 'place'], []], ...columns] as Columns) {
    for (const column of required) created = created.addColumn(column, type, REQUIRED)
    for (const column of optional) created = created.addColumn(column, type)
  }
  return created.addPrimaryKeyConstraint(`${name}Key`, ['workspace', 'place', ...key])
}

async function createTables(db: Db, { ms, end }: Types): Promise<void> {
  await end(
    createTable(
      db,
      'outages',
      ['review', 'part'],
      [
        [
          'text',
          ['review', 'kind', 'state', 'audience', 'thread', 'subject', 'toldBy'],
          ['ofReview', 'countsIn', 'numberedIn', 'alias'],
        ],
        ['integer', ['part', 'isCounted'], ['number', 'isLasting']],
        [ms, ['listedAt', 'changedAt'], ['remindAt']],
      ],
    ),
  )
  await end(
    createTable(
      db,
      'outageNumbers',
      ['number'],
      [
        ['integer', ['number'], ['incident']],
        ['text', [], ['incidentPlace']],
      ],
    ),
  )
  await end(
    createTable(
      db,
      'decisions',
      ['id'],
      [
        ['integer', ['id'], ['outage', 'incident']],
        [ms, ['at'], []],
        ['text', ['person', 'act', 'reason', 'details'], ['slo', 'governs']],
      ],
    ),
  )
  await db.schema.createIndex('outagesByOwner').on('outages').columns(['workspace', 'countsIn']).execute()
  await db.schema.createIndex('outagesByReminder').on('outages').column('remindAt').execute()
  await sql`create unique index decisions_in_force on decisions (workspace, place, governs) where governs is not null`.execute(
    db,
  )
}

type Json = Record<string, unknown>

/** A row of `channel_reviews` with its JSON parsed, on its way to `outages`. */
interface Row {
  review: string
  kind: string
  thread: string
  json: Json
  toldBy: string
  isCounted: number
  isLasting: number | null
  listedAt: Ms
  changedAt: Ms
  audience?: string
  alias?: string
}

interface Report {
  readonly slo?: string
  readonly outages?: readonly Json[]
  readonly instead?: readonly Json[]
  readonly besides?: readonly Ms[]
}

interface Entry {
  readonly proposal?: Report
  readonly unclear?: Report
  readonly at?: Ms
  outage?: string
}

interface OldThread {
  readonly id: string
  readonly at: Ms
  readonly json: { readonly subject?: Json; readonly waiting?: Entry[] }
}

/** What one channel has stored. */
interface Channel {
  readonly rows: Map<string, Row>
  readonly threads: readonly OldThread[]
  /** Its reviews' unlogged incidents, and the keys of the reviews with a line that the channel may read. */
  readonly figures: ReadonlyMap<string, readonly { number: number; outages: string; at: Ms }[]>
  readonly withLines: ReadonlySet<string>
}

/** A damaged row mustn't stop an upgrade. */
function parsed(text: string): Json {
  try {
    return { ...JSON.parse(text) }
  } catch {
    return {}
  }
}

/** A reading's three amendments were all stored as a `correction`, and differed by their flags. */
function kindOf(kind: string, { isUpdate, holdsOld, of }: Json): string {
  if (kind !== 'correction') return kind
  if (isUpdate) return 'update'
  if (holdsOld) return 'held-cost'
  return of ? 'larger-share' : kind
}

async function loadChannel(db: Db, { workspace, place }: InPlace): Promise<Channel> {
  const select = async <T>(columns: string, name: string, condition = 'true'): Promise<T[]> =>
    (
      await sql<T>`select ${sql.raw(columns)} from ${sql.table(name)}
      where workspace = ${workspace} and place = ${place} and ${sql.raw(condition)}`.execute(db)
    ).rows
  const listed = await select<Row & { subject: string }>('*', 'channel_reviews')
  const threads = await select<{ thread: string; question: string; at: Ms }>(
    '*',
    'threads',
    `(question like '%"review":%' or question like '%"waiting":%')`,
  )
  const figures = await select<{ review: string; number: number; outages: string; at: Ms }>(
    '*',
    'unlogged_incidents',
    'removed = 0',
  )
  const lines = await select<{ review: string }>(
    'distinct review',
    'review_lines',
    "incident is null and removed = 0 and private_to is null and kind <> 'unsorted'",
  )
  const rows = listed.map(
    (row): Row => ({ ...row, json: parsed(row.subject), kind: kindOf(row.kind, parsed(row.subject)) }),
  )
  return {
    rows: new Map(rows.map((row) => [row.review, row])),
    threads: threads
      .sort((a, b) => b.at - a.at)
      .map(({ thread, at, question }) => ({ id: thread, at, json: parsed(question) })),
    figures: Map.groupBy(figures, ({ review }) => review),
    withLines: new Set(lines.map(({ review }) => review)),
  }
}

const NO_SUBJECT = { incidents: [], told: [] }

function privateRow(review: string, kind: string, at: Ms, json: Json, thread: OldThread | undefined): Row {
  const { zone, firstZone = 'UTC' } = thread?.json.subject ?? {}
  const times = { listedAt: at, changedAt: at, isLasting: 0 }
  return {
    review,
    kind,
    json: { zone: zone ?? firstZone, ...json },
    thread: thread?.id ?? '',
    audience: 'thread',
    toldBy: 'unknown',
    isCounted: 1,
    ...times,
  }
}

function addPrivateReviews({ rows, threads, figures }: Channel): void {
  const byReview = Map.groupBy(threads, ({ json }) => json.subject?.review)
  for (const [review, own] of figures) {
    const [thread] = byReview.get(review) ?? []
    // A logged incident stands for these, which is why they were taken off the list.
    if (rows.has(review) || thread?.json.subject?.loggedElsewhere) continue
    const kind = own.some(({ outages }) => outages.includes('"from"')) ? 'review' : 'sum'
    const subject = { ...NO_SUBJECT, ...thread?.json.subject, told: [] }
    rows.set(review, privateRow(review, kind, own[0]?.at ?? 0, { subject }, thread))
  }
}

const timesOf = (outages: unknown): string =>
  Array.isArray(outages)
    ? outages
        .map(({ from, running, seconds }) => `${from} ${running || seconds}`)
        .sort()
        .join()
    : ''

/** A bare length had two rows, a hidden one for its review and its thread's report. They become one. */
function mergeReportedSum({ id, json }: OldThread, { rows, figures, withLines }: Channel): void {
  const report = rows.get(`reported/${id}`)
  const sum = rows.get(`${json.subject?.review}`)
  if (!report?.json.reported || sum?.kind !== 'sum' || sum.toldBy === 'guests') return
  const told = figures.get(sum.review)?.flatMap(({ outages }) => Object.values(parsed(outages)))
  const hasLines = withLines.has(sum.review)
  if (timesOf(told) !== timesOf(report.json.reported) || (hasLines && sum.audience === 'thread')) return
  const merged = {
    ...(hasLines ? sum : report),
    review: sum.review,
    kind: 'sum',
    toldBy: sum.toldBy,
    alias: report.review,
  }
  rows.set(sum.review, {
    ...merged,
    json: { ...merged.json, subject: sum.json.subject, reported: undefined, isReported: true },
  })
  rows.delete(report.review)
}

/** The row of a waiting report. One that its channel didn't count gets a private row. */
function rowForReport(
  { slo, outages, besides }: Report,
  at: Ms,
  nth: number,
  thread: OldThread,
  rows: Channel['rows'],
): Row {
  const listed = rows.get(`reported/${thread.id}`)
  if (listed && timesOf(listed.json.reported) === timesOf(outages)) return listed
  const json = { subject: { ...NO_SUBJECT, slo }, reported: outages, about: at, besides }
  const row = privateRow(`reported/${thread.id}/${nth}`, 'report', at, json, thread)
  rows.set(row.review, row)
  return row
}

/** Makes each of a thread's waiting entries point at its row. True if any does. */
function pointAtRows(thread: OldThread, { rows }: Channel): boolean {
  const entries = Array.isArray(thread.json.waiting) ? thread.json.waiting : []
  for (const [nth, entry] of entries.entries()) {
    const { proposal, unclear, at = thread.at } = entry
    const isNewOutage = proposal?.slo && proposal.outages && !proposal.instead?.length
    const report = isNewOutage ? proposal : unclear
    const row = report ? rowForReport(report, at, nth, thread, rows) : proposal && rows.get(`corrected/${thread.id}`)
    if (row) entry.outage = row.review
  }
  return entries.some(({ outage }) => outage)
}

function viewerOf({ audience, review, kind, toldBy, json }: Row, { withLines }: Channel): string {
  const isHiddenSum = kind === 'sum' && !json.isReported && !withLines.has(review)
  if (audience === 'thread' || toldBy === 'guests' || isHiddenSum) return 'thread'
  return json.isDirect ? 'direct' : 'channel'
}

/** One row for each of a review's outages. */
function outageRows(row: Row, channel: Channel): Json[] {
  const {
    json: { isDirect, isUpdate, ...json },
    ...columns
  } = row
  const common = {
    ...columns,
    subject: JSON.stringify(json),
    audience: viewerOf(row, channel),
    part: 0,
    state: 'open',
  }
  if (row.kind !== 'review' && row.kind !== 'sum') return [common]
  const figures = channel.figures.get(row.review)
  if (figures) return figures.map(({ number }) => ({ ...common, part: number }))
  return [channel.withLines.has(row.review) ? common : { ...common, state: 'dropped' }]
}

/** Nobody noted who pressed these. */
function decisionRows({ rows }: Channel): Json[] {
  const inForce = [...rows.values()].filter(({ kind, isCounted }) => kind === (isCounted ? 'go-ahead' : 'dismissal'))
  const merged = [...rows.values()].filter(({ alias }) => alias)
  return inForce.map(({ review, kind, changedAt, json: { mostMs, seenAt } }, at) => ({
    id: at + 1,
    at: changedAt,
    person: '',
    reason: '',
    act: kind === 'dismissal' ? 'exclude' : kind,
    details: JSON.stringify({ mostMs, seenAt }),
    governs: merged.reduce((key, sum) => key.replace(`/${sum.alias}/`, `/${sum.review}/`), review),
  }))
}

async function migrateChannel(db: Db, here: InPlace): Promise<void> {
  const channel = await loadChannel(db, here)
  addPrivateReviews(channel)
  for (const thread of channel.threads) {
    mergeReportedSum(thread, channel)
    if (pointAtRows(thread, channel))
      await sql`update threads set question = ${JSON.stringify(thread.json)}
        where workspace = ${here.workspace} and place = ${here.place} and thread = ${thread.id}`.execute(db)
  }
  const insert = (name: 'outages' | 'decisions', row: Json) =>
    db
      .insertInto(name as never)
      .values({ ...here, ...row } as never)
      .execute()
  const outages = [...channel.rows.values()].filter(({ kind }) => kind !== 'go-ahead' && kind !== 'dismissal')
  for (const row of outages.flatMap((each) => outageRows(each, channel))) await insert('outages', row)
  for (const row of decisionRows(channel)) await insert('decisions', row)
}

/** Each channel's outages are numbered in the order in which it learned of them. */
async function giveNumbers(db: Db): Promise<void> {
  await sql`update outages set number = n.nth, numbered_in = n.owner from (
      select workspace, place, review, part, coalesce(counts_in, place) as owner,
        row_number() over (partition by workspace, coalesce(counts_in, place) order by listed_at, place, review, part desc) as nth
      from outages where state = 'open' and audience = 'channel' and kind in ('review', 'sum', 'report', 'guess', 'counted')) n
    where n.workspace = outages.workspace and n.place = outages.place and n.review = outages.review and n.part = outages.part`.execute(
    db,
  )
  await sql`insert into outage_numbers (workspace, place, number)
    select workspace, numbered_in, number from outages where number is not null`.execute(db)
}

export async function oneRowForEachOutage(db: Db, types: Types): Promise<void> {
  await createTables(db, types)
  for (const column of ['formerKeys', 'scheduled'])
    await db.schema.alterTable('slos').addColumn(column, 'text').execute()
  const channels = await sql<InPlace>`select workspace, place from channel_reviews
    union select workspace, place from unlogged_incidents
    union select workspace, place from threads where question like '%"waiting":%'`.execute(db)
  for (const channel of channels.rows) await migrateChannel(db, channel)
  await giveNumbers(db)
  // From here on, a watch's actions get reminders without being logged. These were found while they got none.
  await sql`update review_lines set reading = '{"isUnannounced":true,' || substr(reading, 2)
    where kind = 'action' and incident is null and reading like '{"%'`.execute(db)
  await db.schema.dropTable('channelReviews').execute()
}
