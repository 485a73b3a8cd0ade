// Whether a company's record slows its teams down: 100 SLOs, 30,000 incidents and 150,000 lines, beside one team's rows and a tenth.

import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { readEnvironment } from '../src/cli/config.ts'
import { open } from '../src/cli/open.ts'
import { type Asker, INSIDER } from '../src/core/asker.ts'
import type { Poster } from '../src/core/platform/adapter.ts'
import { plainReply } from '../src/core/replies/plain-text.ts'
import { encode, recordQueries, TABLES, type TableKind, untyped } from '../src/features/record/queries.ts'
import type { AuditEntry, Entry, Incident, Review } from '../src/store/record.ts'
import type { SloRow } from '../src/store/schema.ts'
import type { Db } from '../src/store/table.ts'
import { DAY_MS, HOUR_MS } from '../src/values/time.ts'
import { median, type Row, table } from './rows.ts'

const TEAMS = 50
const INCIDENTS_OF_SLO = 300
const NOW = Date.parse('2027-05-20T17:00Z')
const WORKSPACE = 'bench'
const ROWS_AT_ONCE = 500
const CAUSES = [
  'a certificate expired',
  'the pool ran out',
  'a disk filled up',
  'a migration locked a table',
  'a bad flag',
]

const logged = (run: number): string => new Date(NOW - (run + 40) * DAY_MS).toISOString().slice(0, 10)
const OWN: Readonly<Record<string, (run: number) => string>> = {
  deploy: () => '/slo deploy',
  log: (run) => `/slo log team0-api ${logged(run)} 03:00-03:01`,
  review: () => '/slo review 5',
  actions: () => '/slo actions',
}
const ACROSS = ['/slo report last month', '/slo similar certificate expired', '/nines search certificate']

const locate = async (_: string, places: readonly string[]) =>
  new Map(places.map((name) => [name, { name, visibility: 'public' }]))
const posted = async () => ({ outcome: 'posted', reference: 'posted' })
const POSTER = { post: posted, edit: posted, channels: () => ({ locate }) } as unknown as Poster

const askerIn = (place: string, thread: string, at = NOW): Asker => ({
  ...INSIDER,
  workspace: WORKSPACE,
  place,
  conversation: { id: thread },
  person: 'mia',
  name: 'Mia',
  direct: false,
  manager: false,
  zone: async () => 'UTC',
  now: Temporal.Instant.fromEpochMilliseconds(at),
})

interface Sample {
  readonly review: Review
  readonly incident: Incident
  readonly entry: AuditEntry
  readonly entries: readonly Entry[]
}

type NewRows = Pick<Record<TableKind, object[]>, 'review' | 'incident' | 'entry' | 'line'>

/** An SLO's past, made of copies of one review. It has an outage every three days, and every tenth action is still open. */
function pastOf(slo: SloRow, firstNumber: number, sample: Sample): NewRows {
  const rows: NewRows = { review: [], incident: [], entry: [], line: [] }
  const { place } = slo
  for (let nth = 0; nth < INCIDENTS_OF_SLO; nth++) {
    const number = firstNumber + nth
    const id = `copy${number}`
    const startsAt = NOW - (nth + 1) * 3 * DAY_MS - (firstNumber % 7) * HOUR_MS
    const endsAt = startsAt + 60_000
    const exactly = (at: number) => ({ low: at, high: at, isStated: true })
    const phases = sample.incident.phases.map((phase) => ({
      ...phase,
      start: exactly(startsAt),
      end: exactly(endsAt),
    }))
    const where = { id, review: id, place, toldIn: place, thread: id, slo: slo.id, number }
    const incident = { ...sample.incident, ...where, phases, startsAt, endsAt, toldAt: endsAt }
    rows.review.push({ ...sample.review, id, place, thread: id })
    rows.incident.push(incident)
    const change = { change: id, nth: 0, sequence: 1000 + number, at: endsAt, madeIn: place, after: incident }
    rows.entry.push({ ...sample.entry, ...change, place, slo: slo.id, incident: id, number })
    for (const line of sample.entries) {
      const text = line.kind === 'cause' ? CAUSES[nth % CAUSES.length] : line.text
      const isDone = line.kind === 'action' && nth % 10 > 0
      rows.line.push({ ...line, id: `${id}${line.kind}`, review: id, place, text, isDone, addedAt: endsAt })
    }
  }
  return rows
}

const inserts = (db: Db) => ({
  add: (all: NewRows): Promise<void> =>
    db.transaction().execute(async (step) => {
      for (const [kind, rows] of Object.entries(all) as [TableKind, object[]][])
        for (let at = 0; at < rows.length; at += ROWS_AT_ONCE) {
          const part = rows.slice(at, at + ROWS_AT_ONCE).map((row) => encode(kind, row))
          await untyped(step).insertInto(TABLES[kind].name).values(part).execute()
        }
    }),
})

const SAMPLE = [
  'log team0-api today 10:00-10:05',
  'edit title="A failover"',
  'note cause: a certificate expired',
  'note fix: rolled back',
  'note lesson: test the failover',
  'note action: add an alert',
]

/** Each team has two SLOs. */
async function openCompany(teams: number, folder: string) {
  const store = { engine: 'sqlite', file: join(folder, `${teams}.db`) } as const
  const { bot, parts } = await open({ ...readEnvironment({}), store }, { poster: POSTER })
  async function say(command: string, asker: Asker): Promise<number> {
    const began = performance.now()
    const { reply } = await bot.answer({ command }, asker)
    if (['refusal', 'bug'].includes(reply.answer.type)) throw new Error(`${command}: ${plainReply(reply)}`)
    return performance.now() - began
  }
  for (let team = 0; team < teams; team++)
    for (const part of ['api', 'web'])
      await say(`/slo set team${team}-${part} 99.9 30d`, askerIn(`team${team}`, 'set', NOW - 1000 * DAY_MS))
  for (const words of SAMPLE) await say(`/slo ${words}`, askerIn('team0', 'sample'))

  const opened = await parts.store()
  const { find } = opened.use(recordQueries)
  const all = { workspace: WORKSPACE }
  const [[review], [incident], [entry]] = await Promise.all([
    find('review', all),
    find('incident', all),
    find('entry', { ...all, act: 'log' }),
  ])
  const sample = { review, incident, entry, entries: await find('line', all) } as Sample
  const slos = (await find('slo', all)).toSorted((a, b) => a.key.localeCompare(b.key))
  for (const [at, slo] of slos.entries())
    await opened.use(inserts).add(pastOf(slo, 2 + at * INCIDENTS_OF_SLO, sample))
  // The daily upkeep gives the database its statistics.
  await opened.deleteExpired(NOW)
  return { say, close: () => parts.close() }
}

type Company = Awaited<ReturnType<typeof openCompany>>

/** The two take turns, so that a busy machine slows both alike. The first fifth of the runs warms them up. */
async function compare(
  what: string,
  companies: readonly [Company, Company],
  place: string,
  lineFor: (run: number) => string,
  runs: number,
): Promise<Row> {
  const times = companies.map((): number[] => [])
  for (let run = 0; run < runs; run++)
    for (const [at, { say }] of companies.entries())
      times[at]?.push(await say(lineFor(run), askerIn(place, `${what} ${run}`)))
  const [whole = 0, part = 0] = times.map((each) => median(each.slice(runs / 5)))
  return { what, ours: `${whole.toFixed(1)} ms p50`, peer: `${part.toFixed(1)} ms`, ratio: whole / part }
}

export async function benchTeams(): Promise<readonly Row[]> {
  const folder = mkdtempSync(join(tmpdir(), 'nines-teams-'))
  const whole = await openCompany(TEAMS, folder)
  const tenth = await openCompany(TEAMS / 10, folder)
  const alone = await openCompany(1, folder)
  const rows: Row[] = []
  try {
    for (const [name, lineFor] of Object.entries(OWN))
      rows.push({
        ...(await compare(`a team's ${name}`, [whole, alone], 'team0', lineFor, 100)),
        note: 'only its own rows',
      })
    for (const line of ACROSS)
      rows.push({ ...(await compare(line, [whole, tenth], 'leads', () => line, 10)), note: 'a tenth of the rows' })
  } finally {
    for (const each of [whole, tenth, alone]) await each.close()
    rmSync(folder, { recursive: true })
  }
  console.log(table(rows))
  return rows
}
