// The next version converts the stores of earlier releases whole. Nothing private comes out, and no answer gets better but by the changelog of 4.0.

import { globSync } from 'node:fs'
import { Kysely } from 'kysely'
import { afterAll, describe, expect, test } from 'vitest'
import { MASK } from '../../src/lib/format/secrets.ts'
import type { StoreConfig } from '../../src/store/config.ts'
import { openSqlite, sqliteDialect } from '../../src/store/engines/sqlite.ts'
import { migrate } from '../../src/store/migrate.ts'
import { STEPS } from '../../src/store/migrations/migrations.ts'
import { placeStates } from '../../src/store/queries/place-states.ts'
import { ColumnNames, type Db } from '../../src/store/table.ts'
import { direct } from '../support/direct.ts'
import { askAgain, type Budget, budgetOf, type Door, nowAfter, type View } from '../support/every-kind.ts'
import { hasPostgres, type PostgresServer, startPostgres } from '../support/postgres.ts'
import {
  allRows,
  copyOf,
  isBeforeRecord,
  linesOf,
  memberIn,
  migrated,
  openBotOn,
  query,
  restoreDump,
  STORED,
  said,
} from '../support/stored.ts'

const VIEWS = linesOf<View>('every-kind.jsonl')

async function openEveryKind() {
  const { bot, parts } = await openBotOn(copyOf('every-kind.db'))
  const door: Door = {
    say: async (command, asker) => said((await bot.answer({ command }, asker)).reply),
    gate: async (slo, asker) => said(await bot.read({ command: 'slo', form: 'gate', raw: { slo } }, asker)),
  }
  return { door, parts }
}

const STRICTNESS = ['yes', 'depends', 'no']

/**
 * The seconds that are left if each outage counts from its start to its end or last sign, at its stated impact or else 100%. 1.14 went by
 * guessed bounds there, or had a sign of trouble. They're by the name of an SLO in every-kind.db, or by a release and who asks.
 */
const BY_WHAT_PEOPLE_SAW: Readonly<Record<string, number>> = {
  ocr: 3288,
  radio: 2988,
  sync: 3288,
  tiles: 3888,
  '1.8.0 W1/C12': 2136,
  '1.9.0 W1/C3': 1989,
  '1.9.0 W1/C17': 1989,
  '1.10.0 W1/C9': 1989,
  '1.11.0 W5/C1': -1008,
  '1.11.0 W7/C1': -1008,
  '1.11.0 W8/C1': 2292,
  '1.11.0 W10/C1': -1008,
  '1.11.0 W15/C1': -1008,
  '1.11.0 W17/C1': 2532,
  '1.11.0 W18/C1': 2532,
  '1.11.0 W20/C1': -1008,
  '1.11.0 W21/C1': 1992,
  '1.11.0 W41/C1': 2109,
  '1.12.0 W2/C1': -2808,
  '1.12.0 W3/C1': 1392,
  '1.12.0 W5/C1': 1392,
  '1.12.0 W6/C1': -3108,
  '1.12.0 W8/C1': -2808,
  '1.12.0 W9/C1': -2808,
  '1.12.0 W10/C1': -2808,
  '1.12.0 W12/C1': -2808,
  '1.13.0 W5/C1': 3528,
  '1.13.0 W7/C1': 2592,
  '1.13.0 W15/C1': -288,
  '1.13.0 W16/C1': 1728,
}

/** The best that a recorded answer may become in 4.0, where an unconfirmed outage gives "that depends" at most. */
function bestFor(then: Budget, now: Budget, name: string): Budget {
  const counted = BY_WHAT_PEOPLE_SAW[name]
  // More is left once the outage is out of the window.
  const seen = counted && Math.max(counted, then.worst ?? counted)
  if (seen !== undefined && seen > 0 && then.verdict === 'depends') return { verdict: 'yes', worst: seen }
  return { verdict: then.verdict === 'no' && now.isUnconfirmed ? 'depends' : then.verdict, worst: seen ?? then.worst }
}

/** A Hold gives "that depends" without a figure. */
function isBetter(now: Budget | null | undefined, recorded: Budget | null, name: string): boolean {
  if (!now || !recorded) return Boolean(now) !== Boolean(recorded)
  const then = bestFor(recorded, now, name)
  if (STRICTNESS.indexOf(now.verdict) < STRICTNESS.indexOf(then.verdict)) return true
  if (now.worst === null) return false
  return then.worst === null ? now.verdict === 'yes' && then.verdict !== 'yes' : now.worst > then.worst
}

const shownIn = ({ starts, words }: View): string[] => [...starts, ...words]
const isMemberInPublic = ({ viewer }: View): boolean =>
  /^member W1\/(?!dm)/.test(viewer) && !viewer.includes('-private')
const SHOWN_IN_PUBLIC = VIEWS.filter(isMemberInPublic).flatMap(shownIn)

function gainsOf(now: View, then: View): string[] {
  const isMember = /^(member|colleague) W1/.test(then.viewer)
  // A guest no longer gets other channels' SLOs, and #inc-tax no longer counts its unplaced outage on every SLO for itself alone.
  const isCompared = (budget: Budget | null | undefined): boolean =>
    !then.viewer.includes('inc-tax') && (isMember || Boolean(budget))
  const better = (['budgets', 'gates'] as const).flatMap((where) =>
    Object.entries(then[where]).flatMap(([slo, old]) =>
      isCompared(now[where][slo]) && isBetter(now[where][slo], old, slo)
        ? `${slo}: ${JSON.stringify(old)} became ${JSON.stringify(now[where][slo])}`
        : [],
    ),
  )
  const allowed = [...shownIn(then), ...(isMember ? SHOWN_IN_PUBLIC : [])]
  const seen = shownIn(now).filter((each) => !allowed.includes(each))
  return [...better, ...seen].map((each) => `${then.viewer} ${each}`)
}

describe('a store with every kind of outage', { timeout: 200_000 }, () => {
  test.each([0, 2, 31])(
    'after %i days, nobody gets a better answer, or more than a public channel had',
    async (days) => {
      const { door, parts } = await openEveryKind()
      // On the day of the upgrade, a question may come before the first tick.
      if (days > 0) await parts.tick(nowAfter(days))
      const gains: string[] = []
      for (const view of VIEWS.filter((each) => each.days === days))
        gains.push(...gainsOf(await askAgain(view, door), view))

      expect(gains).toEqual([])
    },
  )

  test('no channel is open, not even one that shared its reviews', async () => {
    const { parts } = await openEveryKind()
    await parts.tick(nowAfter(0))

    expect([...(await (await parts.store()).use(placeStates).open('W1'))]).toEqual([])
  })

  test("teams' copies become one review, and an unconfirmed outage gets the next number", async () => {
    const store = await migrated(copyOf('every-kind.db'))
    const incidents = (columns: string, places: string) =>
      query(store, `select distinct ${columns} from review_incidents where place in (${places}) order by 1`)

    expect(await incidents('review', "'checkout', 'search', 'login'")).toHaveLength(1)
    expect(await incidents('number, is_logged', "'billing'")).toEqual([
      { number: 1, is_logged: 1 },
      { number: 2, is_logged: 0 },
    ])
    // It named no SLO, so it's one incident that may be on any.
    expect(await incidents('id, slo', "'inc-tax'")).toMatchObject([{ slo: null }])
  })
})

/** A line of releases/verdicts.jsonl. */
interface Verdicts {
  readonly release: string
  readonly days: number
  readonly now: string
  /** By who asks about which SLO, such as "W1/C1/new login". */
  readonly budgets: Readonly<Record<string, readonly [verdict: string, worst: number | null] | null>>
}

const VERDICTS = linesOf<Verdicts>('releases/verdicts.jsonl')

async function askOn({ release, now, budgets }: Verdicts) {
  const { bot, parts } = await openBotOn(copyOf(`releases/${release}.db`))
  await parts.tick(Temporal.Instant.from(now))
  const answers = new Map<string, Budget | null>()
  for (const asked of Object.keys(budgets)) {
    const [workspace = '', place = '', thread = '', slo] = asked.split(/[/ ]/)
    const { reply } = await bot.answer({ command: `/slo deploy ${slo}` }, memberIn(workspace, place, thread, now))
    answers.set(asked, budgetOf(said(reply)))
  }
  return answers
}

/** The SLO's team had excluded the outage that this channel told. That now holds for this channel too. */
const OVERRULED = '1.11.0 W26/C2/new login'

test.each(VERDICTS)('the store of $release gives no better answer after $days days', async (recorded) => {
  const answers = await askOn(recorded)
  const better = Object.entries(recorded.budgets).filter(([asked, old]) => {
    const name = `${recorded.release} ${asked}`
    const then = old && { verdict: old[0], worst: old[1] }
    return name !== OVERRULED && isBetter(answers.get(asked), then, name.replace(/\/[^/]*$/, ''))
  })

  expect(better).toEqual([])
})

test.each([
  ['a go-ahead ends', '1.11.0', 'W10/C1/new login', 'depends'],
  ["a team's exclusion of another channel's outage stays in force", '1.11.0', 'W26/C1/new login', 'yes'],
  ['an override stays in force', '1.12.0', 'W15/C1/new login', 'yes'],
])('%s', async (_, release, asked, verdict) => {
  const answers = await askOn(VERDICTS.find((each) => each.release === release && each.days === 0) as Verdicts)

  expect(answers.get(asked)?.verdict).toBe(verdict)
})

test("a reading in a channel that's named after an SLO still counts on that SLO", async () => {
  const store = await migrated(copyOf('releases/1.9.0.db'))

  expect(
    await query(store, "select place, audience from review_incidents where workspace = 'W5' and slo = 'login'"),
  ).toEqual([{ place: 'C1', audience: 'public' }])
})

test('a reading with several phases whose figures were corrected goes by the correction', async () => {
  const store = copyOf('every-kind.db')
  const at = (time: string): number => Date.parse(`2027-05-06T${time}Z`)
  const ranges = { of: 'its earlier figures', phases: [{ from: at('08:00'), to: at('08:05') }] }
  const phases = [
    { from: at('10:00'), seconds: 600, percent: 50, ranges },
    { from: at('11:00'), seconds: 1200, continues: true },
  ]
  await query(store, `update unlogged_incidents set outages = '${JSON.stringify(phases)}' where place = 'ocr'`)
  const { bot } = await openBotOn(store)
  const { reply } = await bot.answer({ command: '/slo deploy ocr' }, memberIn('W1', 'ocr', 'new', `${nowAfter(0)}`))

  expect(budgetOf(said(reply))?.worst).toBe(64.8 * 60 - 300 - 1200)
})

test("an action that two teams had from one message is the workspace's, and outlasts the first team", async () => {
  const store = copyOf('releases/1.14.0.db')
  const { parts } = await openBotOn(store)
  const actions = () => query(store, "select workspace, place from lines where kind = 'action' and shared_with = '*'")
  const [{ workspace, place } = {}, ...others] = await actions()
  await (await parts.store()).places.remove(`${workspace}`, `${place}`)

  expect(await actions()).toEqual([{ workspace, place }, ...others])
})

test('the audit log still tells of watches, a renaming and a policy', async () => {
  const { bot } = await openBotOn(copyOf('releases/1.12.0.db'))
  let log = ''
  for (const { workspace, place } of await query(
    copyOf('releases/1.12.0.db'),
    'select distinct workspace, place from decisions',
  ))
    log += said(
      (await bot.answer({ command: '/slo audit' }, memberIn(`${workspace}`, `${place}`, 'new', `${nowAfter(0)}`)))
        .reply,
    ).text

  expect(log).toContain('had me watch this channel')
  expect(log).toContain('renamed login to signin')
  expect(log).not.toContain('removed the policy')
})

test("a model's finding without an SLO that had lapsed stays on the record, and holds no deploys", async () => {
  const store = copyOf('every-kind.db')
  await query(store, `update threads set at = ${nowAfter(2).epochMilliseconds}`)
  const { bot } = await openBotOn(store)
  const say = async (command: string) =>
    said((await bot.answer({ command }, memberIn('W1', 'edge', 'new', `${nowAfter(2)}`))).reply)

  expect(budgetOf(await say('/slo deploy dns'))?.verdict).toBe('yes')
  expect((await say('/slo review incident=1')).text).toContain('Something failed')
})

async function expectKept(before: StoreConfig, after: StoreConfig): Promise<void> {
  const rowsOf = (store: StoreConfig, columns: string, from: string) =>
    query(store, `select ${columns} from ${from} order by ${columns}`)
  const logged = 'workspace, place, number, slo, note, starts_at, ends_at'
  expect(await rowsOf(after, logged, 'review_incidents where is_logged = 1')).toEqual(
    await rowsOf(before, logged, 'incidents'),
  )
  // A line that several teams had now belongs to them all, and an action may have one of their wordings.
  const ofTeams = 'select distinct workspace, place from slos union select workspace, place from lines'
  const lines = `workspace, place, private_to, kind, owner, due, link,
    case when kind = 'action' and reading is not null then '' else text || coalesce(shared_with, '') end`
  const withTeams = `(select l.workspace, t.place, private_to, shared_with, kind, owner, due, link, text, reading
    from lines l join (${ofTeams}) t
    on t.workspace = l.workspace and (t.place = l.place or l.teams like '% ' || t.place || ' %'))`
  expect(await rowsOf(after, lines, withTeams)).toEqual(
    await rowsOf(before, lines, "review_lines where kind not in ('zone', 'facts')"),
  )
  const log = 'workspace, place, at, act, person, reason'
  expect(await rowsOf(after, log, 'changes')).toEqual(await rowsOf(before, log, 'decisions'))
}

/** A copy of a recorded store at a schema. 29 is the last with the old tables' rows. */
async function atSchema(version: number, name: string) {
  const config = copyOf(name) as StoreConfig & { file: string }
  const db = new Kysely({ dialect: sqliteDialect(openSqlite(config.file)), plugins: [new ColumnNames()] })
  await migrate(db as Db, 'sqlite', name, STEPS.slice(0, version))
  await db.destroy()
  return config
}

const OLD_STORES = globSync('**/*.db', { cwd: STORED }).filter(isBeforeRecord)

test.each(OLD_STORES)('%s keeps its incidents, lines and audit log', async (name) => {
  const record = await atSchema(30, name)
  await expectKept(await atSchema(29, name), record)
  const words = (store: StoreConfig) =>
    query(store, 'select id, text from lines union all select id, note from review_incidents order by 1, 2')
  const before = await words(record)

  // Schema 37 adds a note for a cheaper suggestion.
  expect(await words(await migrated(record))).toEqual(expect.arrayContaining(before))
})

test('a secret that 1.4 stored in a document is masked, also in the text that waits for an Undo', async () => {
  const store = await atSchema(29, 'releases/1.4.0.db')
  const text = 'Log in with password=Xk29fjq8Lm1z'
  await direct(store, `update documents set text = '${text}', replaced = '${JSON.stringify({ text, date: null })}'`)
  const rows = await direct(await migrated(store), 'select text, replaced from documents')

  expect(rows[0]).toEqual({ text: expect.stringContaining(MASK), replaced: expect.stringContaining(MASK) })
  expect(JSON.stringify(rows)).not.toContain('Xk29')
})

describe.runIf(hasPostgres)('on PostgreSQL', { timeout: 60_000 }, () => {
  let server: PostgresServer | undefined
  afterAll(() => server?.stop())

  const TABLES = ['reviews', 'review_incidents', 'bad_news', 'lines', 'holds', 'overrides', 'changes']

  test.each(globSync('*.sql', { cwd: STORED }))('%s becomes the same record as on SQLite', async (name) => {
    server ??= await startPostgres()
    const record = await allRows(await migrated(await restoreDump(name, server)), TABLES)

    expect(record).toEqual(await allRows(await migrated(copyOf(name.replace('.sql', '.db'))), TABLES))
  })
})

test('an outage that was told with a start and no end counts as too long, however long ago that was', async () => {
  const store = await migrated(copyOf('releases/1.6.0.db'))
  const start = Date.parse('2026-11-17T08:10Z')
  const rows = await query(store, `select phases from review_incidents where starts_at = ${start}`)

  expect(rows.map(({ phases }) => JSON.parse(`${phases}`))).toMatchObject([[{ start, end: start, ending: 'none' }]])
})
