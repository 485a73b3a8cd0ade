// Empty databases on both engines, sample rows, and raw SQL for tests.

import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { actingAs } from '../../../src/old/store/decisions.ts'
import type { Store } from '../../../src/old/store/store.ts'
import type { NewPost } from '../../../src/quiz/queries/posts.ts'
import type { SchedulePlan } from '../../../src/quiz/queries/schedules.ts'
import type { StoreConfig } from '../../../src/store/config.ts'
import type { DocumentRow, ScheduleRow } from '../../../src/store/schema.ts'
import { direct } from '../../support/direct.ts'
import { hasPostgres } from '../../support/postgres.ts'

export { direct }

/** An empty database. Its folder is deleted after the run. */
export const freshSqlite = async () =>
  ({ engine: 'sqlite', file: join(mkdtempSync(join(tmpdir(), 'store-')), 'data/nines.db') }) as const

/** An empty schema on the server that all tests share. */
export async function freshPostgres() {
  // Child processes import this file too, and can't load Vitest.
  const { inject } = await import('vitest')
  const answer = await fetch(inject('postgres'))
  const url = await answer.text()
  if (!answer.ok) throw new Error(url)
  return { engine: 'postgres', url } as const
}

/** Not for the quick tests, because each test has to migrate a new schema on PostgreSQL. */
export const ENGINES: readonly { name: string; fresh(): Promise<StoreConfig> }[] = [
  { name: 'SQLite', fresh: freshSqlite },
  ...(hasPostgres ? [{ name: 'PostgreSQL', fresh: freshPostgres }] : []),
]

export const schedule = (given: Partial<ScheduleRow> = {}): ScheduleRow => ({
  workspace: 'W1',
  place: 'C1',
  setBy: 'U1',
  time: '09:00',
  zone: 'Europe/Berlin',
  days: 'mon,tue',
  topics: '',
  level: 'mixed',
  revealTime: null,
  pausedReason: null,
  pausedFrom: null,
  pausedUntil: null,
  failures: 0,
  nextAt: 1000,
  createdAt: 1,
  updatedAt: 1,
  ...given,
})

export const newPost = (given: Partial<NewPost> = {}): NewPost => ({
  workspace: 'W1',
  place: 'C1',
  key: '2026-11-23',
  dueAt: 1000,
  state: 'claimed',
  claimedBy: 'replica-1',
  claimedAt: 1001,
  ...given,
})

export const documentRow = (given: Partial<DocumentRow> = {}): Omit<DocumentRow, 'digest'> => ({
  workspace: 'W1',
  id: 'restore',
  place: 'C1',
  privateTo: null,
  isPublished: 0,
  path: 'restore.md',
  title: 'Restore a namespace',
  date: '2026-03-12',
  link: null,
  review: null,
  incidentPlace: null,
  incident: null,
  setBy: 'U1',
  revision: 1,
  at: 1,
  text: 'Run `velero restore create`.',
  replaced: null,
  ...given,
})

export const DAY_MS = 86_400_000

/** One post on each day since the epoch, the next a day later. */
export const dayPlan =
  (claimedBy: string, now: number) =>
  ({ nextAt }: ScheduleRow): SchedulePlan => ({
    nextAt: (nextAt ?? 0) + DAY_MS,
    posts: [
      { key: `${Math.floor((nextAt ?? 0) / DAY_MS)}`, dueAt: nextAt ?? 0, state: 'claimed', claimedBy, claimedAt: now },
    ],
  })

/** A post that stands in a place. Resolves to its id. */
export async function postTo(store: Store, workspace: string, place: string, key: string): Promise<string> {
  const id = (await store.posts.claim(newPost({ workspace, place, key })))?.id ?? ''
  await store.posts.updateIf(workspace, id, { state: 'claimed' }, { state: 'posted', question: 'availability/one' })
  return id
}

export const answerTo = (store: Store, workspace: string, post: string, person: string, correct: boolean, at: number) =>
  store.answers.add({ workspace, post, person, option: correct ? 0 : 3, correct, at, editAt: at + 5 })

/** Tables of the steps after `threads`. */
export const SINCE_THREADS = [
  'slos',
  'incidents',
  'policies',
  'weekly_posts',
  'terms',
  'review_lines',
  'removals',
  'homes',
  'uploads',
  'review_cards',
  'muted',
  'unchecked_threads',
  'messages',
  'unlogged_incidents',
  'outages',
  'outage_numbers',
  'decisions',
  'documents',
  'tokens',
  'trackers',
  'sharing',
  'breakdowns',
  'watches',
  'watch_cursors',
  'watch_stops',
  'missed_talk',
  'past_readings',
  'forgotten_people',
]

/** Something of every kind, in one place of a workspace. Resolves to the id of its post. */
export async function furnishIn(store: Store, workspace: string, place = 'C1'): Promise<string> {
  await store.places.home(workspace, place, () => false)
  await store.imports.hold({ workspace, place, id: 'file', at: 1, text: 'slo,from' })
  await store.documents.save(workspace, [documentRow({ place, id: `of-${place}` })])
  await store.zones.set(workspace, 'U1', 'Europe/Berlin')
  await store.people.hide(workspace, 'U9', true)
  await store.claims.claim(workspace, 'event', 1)
  await store.threads.keep({ workspace, place, thread: 'T1' }, '{}', 1)
  const message = {
    room: place,
    thread: 'T1',
    id: '1',
    person: 'U1',
    text: 'why?',
    reply: 'DNS.',
    isTrusted: 1,
  } as const
  await store.messages.keep({ workspace, place, ...message, at: 1 })
  await store.calls.keep(workspace, 'hash', `call of ${workspace}`, 1)
  await store.schedules.put(schedule({ workspace, place }))
  const post = await postTo(store, workspace, place, '2026-11-23')
  await answerTo(store, workspace, post, 'U1', true, 2000)
  await answerTo(store, workspace, post, 'U2', false, 2000)
  await store.cards.put({ workspace, person: 'U1' }, { key: 'q', due: 5, state: '{}' })
  await store.cards.put({ workspace, place }, { key: 'q', due: 5, state: '{}' })
  await store.reports.add({ workspace, place, person: 'U1', about: 'nines', text: 'wrong', suggestion: 'right', at: 1 })
  const line = { workspace, place, review: 'r', incidentPlace: place, incident: 1, number: 1, text: 'dns', setBy: 'U1' }
  const untimed = { happenedAt: null, zone: null, role: null, at: null, revision: 1, history: '[]' }
  const added = [
    {
      ...line,
      ...untimed,
      id: (await store.reviews.lastId(workspace)) + 1,
      kind: 'cause',
      done: 0,
      removed: 0,
    } as const,
  ]
  const told = { workspace, place, review: 'r', number: -1, service: null, target: null, outages: '[{"seconds":60}]' }
  await store.reviews.commit({
    added,
    unlogged: [{ ...told, removed: 0, revision: 1, history: '[]', at: 1, readAt: 0 }],
  })
  const listed = { workspace, place, review: 'r', thread: 'T1', subject: '{}', listedAt: 1, changedAt: 1 }
  await store.outages.put({
    ...listed,
    audience: 'channel',
    kind: 'review',
    isLasting: null,
    toldBy: 'members',
    isCounted: 1,
  })
  await actingAs({ person: '', place, at: 1 }, () =>
    store.decisions.add({ workspace, place, act: 'go-ahead', outage: 1 }),
  )
  const card = { workspace, place, id: 'r', names: '', room: '', thread: null, zone: 'UTC', call: '{}', ref: null }
  await store.reviewCards.add({ ...card, shown: '', revision: 0, dueAt: null, claimedAt: null, at: 1 })
  await store.actions.mute(workspace, place, true)
  await store.sharing.start({ workspace, place }, [])
  const slo = {
    workspace,
    place,
    id: `api-${place}`,
    key: 'api',
    name: 'API',
    target: '99.9',
    window: '30d',
    zone: 'UTC',
    since: 1,
  }
  await store.slos.put({ ...slo, shared: 0, setBy: 'U1', removed: 0, revision: 1, history: '[]' })
  const incident = { workspace, place, slo: slo.id, startsAt: 1, endsAt: 60_001, share: '1/1', note: 'dns' }
  const logged = {
    loggedBy: 'U1',
    changedAt: 1,
    clocked: 1,
    planned: 0,
    removed: 0,
    revision: 1,
    history: '[]',
  } as const
  await store.slos.add({ ...incident, ...logged })
  await store.slos.setPolicy({ workspace, place, text: 'no deploys', minimum: 25, setBy: 'U1' })
  await store.slos.setTracker({ workspace, place }, 'https://linear.app/team/OPS/new', 'U1')
  await store.tokens.create({ workspace, place, person: 'U1', at: 1 })
  const weekly = { workspace, place, kind: 'slo-weekly', day: 'mon', time: '09:00', zone: 'UTC' }
  await store.weeklyPosts.put({ ...weekly, setBy: 'U1', nextAt: null, reason: null, failures: 0 })
  await store.terms.put({ workspace, key: 'foo', title: 'FOO', text: 'our order service', setBy: 'U1', at: 1 })
  const watch = { workspace, place, source: place }
  await store.watches.put({
    ...watch,
    name: 'team',
    pattern: null,
    state: 'on',
    setBy: 'U1',
    zone: 'UTC',
    since: 1,
    sweptAt: 1,
  })
  await store.watches.mark({ ...watch, thread: '' }, 1, false, 1)
  const gap = { ...watch, startsAt: 0, endsAt: 1 }
  await store.pastReadings.begin({
    workspace,
    place,
    state: 'done',
    setBy: 'U1',
    zone: 'UTC',
    channels: '[]',
    orderedAt: 3,
    askedFrom: 1,
    startsAt: 1,
    readUntil: 2,
    recordFrom: 1,
    messages: 1,
    skipped: 0,
    hasStops: 0,
    ref: null,
    isDue: 0,
  })
  await store.breakdowns.put({
    workspace,
    place,
    slo: slo.id,
    indicator: '{}',
    startsAt: 1,
    endsAt: 2,
    result: '{}',
    at: 3,
  })
  await store.watchGaps.add({ stop: gap, missed: { ...gap, reason: 'gone' } })
  await store.removePerson(workspace, 'U404', [], 1)
  await store.installations.put(workspace, { keyId: 'k', sealed: 's' }, 1)
  await store.leases.take(workspace, 'lease', 'holder', 1000)
  return post
}

/** How many rows each table has of each workspace: of all tables that the database knows, the version apart. */
export async function rowsIn(config: StoreConfig): Promise<Record<string, Record<string, number>>> {
  const named =
    config.engine === 'sqlite'
      ? "select name from sqlite_schema where type = 'table' and name not like 'sqlite_%'"
      : 'select table_name as name from information_schema.tables where table_schema = current_schema()'
  const tables = (await direct(config, named)).map(({ name }) => String(name)).filter((name) => name !== 'nines_schema')
  // One statement, because each costs a new connection.
  const counts = tables.map(
    (table) => `select '${table}' as name, workspace, count(*) as rows from ${table} group by workspace`,
  )
  const found = tables.length > 0 ? await direct(config, counts.join(' union all ')) : []
  const byWorkspace = (table: string) =>
    Object.fromEntries(
      found.filter(({ name }) => name === table).map(({ workspace, rows }) => [workspace, Number(rows)]),
    )
  return Object.fromEntries(tables.map((table) => [table, byWorkspace(table)]))
}

/** Leaves the channels' unconfirmed outages as an upgrade finds them, so that they still expire. */
export const AS_OF_1_8 = 'update outages set is_lasting = null, remind_at = null'
