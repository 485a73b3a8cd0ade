// Opens the stores that earlier releases wrote, kept in test/stored, and looks for everything that people had stored in them.

import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest'
import { createInstallations } from '../../adapters/slack/oauth/install.ts'
import { PRIVATE } from '../../src/core/access/rules.ts'
import type { Asker } from '../../src/core/asker.ts'
import { plainReply } from '../../src/core/replies/plain-text.ts'
import { storedTerms } from '../../src/features/concepts/team/queries.ts'
import { storedReports } from '../../src/features/help/report.ts'
import { storedAnswers, storedCards } from '../../src/features/quiz/queries/answers.ts'
import { storedPosts } from '../../src/features/quiz/queries/posts.ts'
import { storedSchedules } from '../../src/features/quiz/queries/schedules.ts'
import type { StoreConfig } from '../../src/store/config.ts'
import { createSeal } from '../../src/store/encryption.ts'
import { SCHEMA_VERSION } from '../../src/store/migrations/migrations.ts'
import { RECORD_TABLES, type RecordTables } from '../../src/store/record-rows.ts'
import type { Engine, InPlace } from '../../src/store/schema.ts'
import { openStore } from '../../src/store/store.ts'
import type { Tables } from '../../src/store/table.ts'
import { query, STORED } from '../support/stored.ts'
import { direct, ENGINES, rowsIn } from '../support/stores.ts'
import { asker, openBot, remembering } from '../support/world.ts'
import { restore } from './sample.ts'

/** `schema-3` stands for schema-3.db and schema-3.sql. */
const NAMES = [...new Set(readdirSync(STORED).flatMap((file) => /^(schema-\d+)\.(?:db|sql)$/.exec(file)?.[1] ?? []))]
/** Made up for these files: the Slack installations in them are encrypted with it. */
const KEY = Buffer.from('a key that only the tests hold!!')

type AllTables = Tables & RecordTables
type Rows = { readonly [Table in keyof AllTables]?: readonly AllTables[Table][] }
type OldRows = Omit<Rows, 'holds' | 'changes'> & {
  readonly suggestions?: readonly { readonly phases: string }[]
  readonly holds?: readonly { readonly reason: string }[]
  readonly changes?: readonly { readonly kind: string }[]
}

/** All rows of a store, with the names that the code has for tables and columns. */
async function rowsOf(config: StoreConfig): Promise<Rows> {
  const named = (column: string): string => column.replace(/_(\w)/g, (_, letter: string) => letter.toUpperCase())
  const read = Object.keys(await rowsIn(config)).map(async (table) => {
    const rows = await query(config, `select * from ${table}`)
    return [
      named(table),
      rows.map((row) => Object.fromEntries(Object.entries(row).map(([column, value]) => [named(column), value]))),
    ]
  })
  return Object.fromEntries(await Promise.all(read))
}

/** Queries for the tables, columns, indexes and constraints that a database has. */
const SHAPE: Readonly<Record<Engine, readonly string[]>> = {
  sqlite: [
    `select t.name as "table", t.strict, t.wr, c.name, c.type, c."notnull", c.dflt_value, c.pk
      from pragma_table_list t, pragma_table_info(t.name) c where t.schema = 'main' order by t.name, c.name`,
    `select t.name as "table", i.name, i."unique", i.partial, c.seqno, c.name as "column"
      from pragma_table_list t, pragma_index_list(t.name) i, pragma_index_info(i.name) c
      where t.schema = 'main' order by t.name, i.name, c.seqno`,
  ],
  postgres: [
    `select table_name, column_name, data_type, is_nullable, column_default
      from information_schema.columns where table_schema = current_schema() order by table_name, column_name`,
    `select indexname, replace(indexdef, current_schema() || '.', '') as definition
      from pg_indexes where schemaname = current_schema() order by indexname`,
    `select conname, pg_get_constraintdef(oid) as definition
      from pg_constraint where connamespace = current_schema()::regnamespace order by conname`,
  ],
}
const shapeOf = (config: StoreConfig) => Promise.all(SHAPE[config.engine].map((text) => direct(config, text)))

const scratch = mkdtempSync(join(tmpdir(), 'nines-stored-'))
afterAll(() => rmSync(scratch, { recursive: true, force: true }))

/** The migration to the record replaces these. to-record.full.test.ts looks for their rows. */
const REPLACED = 'incidents unlogged_incidents review_lines channel_reviews outages outage_numbers decisions'.split(
  ' ',
)
/** 3.0 gives these other rows. upgrade.long.test.ts and the tests of watching look at what those mean. */
const REWRITTEN = 'sharing watches watch_cursors watch_stops missed_talk past_readings'.split(' ')
/** Schema 37 renames the first, and deletes the signs of trouble in the second. */
const ENDED = ['suggestions', 'holds']

/** Schema 37 gives these columns other values, or drops them. upgrade-doubts.long.test.ts looks at what those mean. */
const OF_RANGES = ['phases', 'startsAt', 'endsAt', 'isWaived', 'basis', 'known']

/** The record's rows as far as schema 37 keeps them. */
function withoutRanges({ suggestions = [], holds = [], changes = [], ...stored }: OldRows): Rows {
  const without = (names: readonly string[], all: readonly object[] = []): never[] =>
    all.map((row) => Object.fromEntries(Object.entries(row).filter(([name]) => !names.includes(name))) as never)
  // One without a length only stood for an outage's missing end. All others cost more than their incidents.
  const costlier = suggestions.filter(({ phases }) => !phases.includes('"length":{"low":0,"high":null'))
  const renamed = changes.map((row) => (row.kind === 'suggestion' ? { ...row, kind: 'news' } : row))
  return {
    ...stored,
    reviewIncidents: without(OF_RANGES, stored.reviewIncidents),
    postmortems: without(OF_RANGES, stored.postmortems),
    overrides: without(OF_RANGES, stored.overrides),
    badNews: without([...OF_RANGES, 'expiresAt'], costlier),
    holds: holds.filter(({ reason }) => reason !== 'trouble') as never[],
    changes: without(['nth'], renamed),
  }
}

async function openBotIn(store: StoreConfig) {
  const parts = remembering({ store })
  await parts.store()
  const bot = await openBot(parts)
  return { parts, bot, say: (say: string, who: Partial<Asker>) => bot.answer({ say }, asker(who)) }
}

test('the latest schema has its files', () => {
  expect(NAMES).toContain(`schema-${SCHEMA_VERSION}`)
})

describe.each(ENGINES)('a store on $name', ({ fresh }) => {
  describe.each(NAMES)('written as %s', (name) => {
    /** The SQLite file as it was written. Both engines hold the same rows, so it says what to expect of both. */
    const written: StoreConfig = { engine: 'sqlite', file: join(scratch, name, 'nines.db') }
    const version = Number(name.replace('schema-', ''))
    const isBeforeCompany = version < 32
    const hasRanges = version < 37
    let stored: Rows
    const rows = <T extends keyof Tables>(table: T): NonNullable<Rows[T]> => stored[table] ?? []
    let config: StoreConfig

    beforeAll(async () => {
      await restore(name, written)
      const all = await rowsOf(written)
      stored = hasRanges ? withoutRanges(all) : all
    })
    beforeEach(async () => {
      config = await fresh()
      await restore(name, config)
    })

    test('keeps every row', async () => {
      const before = await rowsIn(written)
      await (await openStore(config)).close()
      const after = await rowsIn(config)

      // A table without rows would prove nothing.
      expect(Object.keys(before).filter((table) => Object.keys(before[table] ?? {}).length === 0)).toEqual([])
      // Newer tables may have come.
      const changed = [...(isBeforeCompany ? [...REPLACED, ...REWRITTEN] : []), ...(hasRanges ? ENDED : [])]
      const kept = Object.entries(before).filter(([table]) => !changed.includes(table))
      expect(after).toEqual({ ...after, ...Object.fromEntries(kept) })
    })

    test('has the same tables as a new store', async () => {
      const empty = await fresh()
      for (const each of [config, empty]) await (await openStore(each)).close()

      expect(await shapeOf(config)).toEqual(await shapeOf(empty))
    })

    test('gives back what was stored', async () => {
      const store = await openStore(config)
      const reports = await store.use(storedReports).all(1000)
      /** `find` looks a row up through the store. */
      async function expectAll<T extends keyof Tables>(table: T, find: (row: Tables[T]) => Promise<unknown>) {
        const all: readonly Tables[T][] = rows(table)
        expect(await Promise.all(all.map(find)), table).toMatchObject(all)
      }

      await expectAll('people', async (row) => ({
        ...row,
        zone: (await store.zones.get(row.workspace, row.person)) ?? null,
        hidden: (await store.people.hidden(row.workspace, row.person)) ? 1 : 0,
      }))
      await expectAll('calls', async (row) => ({
        ...row,
        text: await store.calls.find(row.workspace, row.hash, row.at),
      }))
      await expectAll('schedules', ({ workspace, place }) => store.use(storedSchedules).get(workspace, place))
      await expectAll('posts', ({ workspace, id }) => store.use(storedPosts).find(workspace, id))
      await expectAll('answers', async (row) => {
        const theirs = await store.use(storedAnswers).ofPerson(row.workspace, row.person, { place: row.place })
        const found = theirs.find(({ post }) => post === row.post)
        return found && { ...row, ...found, correct: found.correct ? 1 : 0 }
      })
      await expectAll('cards', async (row) => {
        const owner = row.kind === 'place' ? { place: row.owner } : { person: row.owner }
        const found = await store.use(storedCards).get({ workspace: row.workspace, ...owner }, row.key)
        return found && { ...row, ...found }
      })
      await expectAll('reports', async ({ id }) => reports.find((report) => report.id === id))
      await expectAll('installations', ({ workspace }) => store.installations.find(workspace))
      const migrated = await rowsOf(config)
      const inAnyOrder = (all: readonly object[]) =>
        expect.arrayContaining(all.map((row) => expect.objectContaining(row)))
      const sharesReviews = ({ workspace, place }: InPlace): boolean =>
        isBeforeCompany && rows('sharing').some((row) => row.workspace === workspace && row.place === place)
      // Its channel opens, so a private one has to say that it is.
      const slos = rows('slos').map((slo) =>
        slo.shared === 0 && sharesReviews(slo) ? { ...slo, shared: PRIVATE } : slo,
      )
      expect(migrated.slos).toEqual(inAnyOrder(slos))
      for (const table of ['policies', 'trackers', 'messages', 'uploads'] as const)
        expect(migrated[table], table).toEqual(inAnyOrder(rows(table)))
      // Who else reads a line or a review is said in another way now.
      const withoutReaders = ({ teams: _, sharedWith: __, ...row }: Record<string, unknown>) => row
      for (const table of RECORD_TABLES.filter((each) => each !== 'changes'))
        expect(migrated[table], table).toEqual(
          inAnyOrder((stored[table] ?? []).map((row) => withoutReaders({ ...row }))),
        )
      expect(migrated.changes).toEqual(inAnyOrder((stored.changes ?? []).map(({ before, after, ...row }) => row)))
      expect(migrated.documents).toEqual(inAnyOrder(rows('documents').map(({ review: _, ...row }) => row)))
      await expectAll('tokens', ({ hash, at }) => store.tokens.find(hash, at))
      await expectAll('weeklyPosts', ({ workspace, place, kind }) =>
        store.weeklyPosts.get({ workspace, place, kind }),
      )
      await expectAll('terms', async (row) =>
        (await store.use(storedTerms).ofWorkspace(row.workspace)).find(({ key }) => key === row.key),
      )
      await expectAll('homes', async (row) => ({
        ...row,
        workspace: await store.places.home('a sibling', row.place, () => true),
      }))
      expect(await store.removedWorkspaces()).toEqual(rows('removals').map(({ workspace }) => workspace))
      for (const { workspace, key, at } of rows('claims'))
        expect([key, await store.claims.claim(workspace, key, at)]).toEqual([key, false])
      for (const { workspace, name: lease, holder } of rows('leases')) {
        expect(await store.leases.take(workspace, lease, 'somebody else', 1000)).toBe(false)
        expect(await store.leases.take(workspace, lease, holder, 1000)).toBe(true)
      }
      await store.close()
    })

    test('lets people go on where they were', async () => {
      const [people, calls, answers] = [rows('people'), rows('calls'), rows('answers')]
      const now = Temporal.Instant.fromEpochMilliseconds(Math.max(...[...calls, ...answers].map(({ at }) => at)))
      const world = await openBotIn(config)
      const say = async (line: string, who: Partial<Asker>) => (await world.say(line, { ...who, now })).reply.answer
      const press = async (token: string, who: Partial<Asker>) =>
        (await world.bot.answer({ press: token, on: 'public' }, asker({ ...who, now }))).reply.answer

      for (const { workspace, person, zone } of people)
        if (zone !== null) expect(await say('/nines zone', { workspace, person })).toEqual({ type: 'zone', zone })

      for (const { workspace, place, time, zone, pausedReason, pausedFrom } of rows('schedules'))
        expect(await say('/quiz', { workspace, place })).toMatchObject({
          schedule: { time, zone, paused: pausedReason !== null && !pausedFrom },
        })

      const isHidden = ({ workspace, person }: { readonly workspace: string; readonly person: string }): boolean =>
        people.some((row) => row.workspace === workspace && row.person === person && row.hidden === 1)
      for (const { workspace, place, person } of answers) {
        const here = answers.filter((row) => row.workspace === workspace && row.place === place && !isHidden(row))
        expect(await say('/quiz board all', { workspace, place })).toMatchObject({
          players: new Set(here.map((row) => row.person)).size,
        })
        const theirs = answers.filter((row) => row.workspace === workspace && row.person === person)
        expect(await say('/quiz me', { workspace, place, person })).toMatchObject({
          answered: theirs.length,
          right: theirs.filter(({ correct }) => correct).length,
        })
      }

      // The buttons of an open question that is no longer in the bank.
      const open = rows('posts').filter((row) => row.state === 'posted' && row.question?.startsWith('made/'))
      const answered = answers.filter(({ post }) => open.some(({ id }) => id === post))
      for (const { workspace, post, person, option } of answered) {
        const letter = 'ABCD'[option]
        expect(await press(`1:quiz.answer?post=${post}&choice=${letter}`, { workspace, person })).toMatchObject({
          code: 'unknown-question',
          message: expect.stringContaining('your score stands'),
        })
      }

      // 30% of 50 minutes, and 12 minutes. The planned incident and the removed one spend nothing.
      for (const { workspace, place } of rows('policies').filter(({ setIn }) => !setIn))
        expect(await say('/slo checkout', { workspace, place })).toMatchObject({
          target: 0.999,
          spentSeconds: 27 * 60,
        })

      // Buttons that were too long to carry their call themselves. Those whose call is gone say that they've expired.
      for (const { workspace, hash, text } of calls.filter((call) => !call.text.includes('question=made/'))) {
        const answer = await press(`1:~${hash}`, { workspace })
        if (answer.type === 'refusal' || answer.type === 'bug')
          expect(answer, text).toMatchObject({ message: expect.stringContaining('expired') })
      }
      await world.parts.close()
    })

    test('has Slack tokens that open with their key', async () => {
      const store = await openStore(config)
      const installations = createInstallations({
        store: async () => store,
        seal: createSeal([KEY]),
        rotation: { refresh: async (installation) => installation, idle: async () => {} },
        now: () => 0,
      })

      for (const { workspace, owner } of rows('installations'))
        expect(await installations.token(workspace)).toBe(`made-up token of ${owner ?? workspace}`)
      await store.close()
    })
  })

  describe.each([
    ['slack:T1', 'U1', 'C70'],
    ['discord:1001', '2001', '3070'],
  ])('with the record of %s in schema-30', (workspace, person, place) => {
    const now = Temporal.Instant.from('2026-11-25T12:15:00Z')

    async function openRecord() {
      const world = await openBotIn(await restore('schema-30', await fresh()))
      onTestFinished(() => world.parts.close())
      return async (line: string, who: Partial<Asker> = {}) =>
        plainReply((await world.say(line, { workspace, person, place, now, ...who })).reply)
    }

    test("has a review's kept postmortem and its moved action", async () => {
      const say = await openRecord()

      expect(await say('/slo postmortem', { conversation: { id: '470' } })).toContain('A migration locked the table')
      expect(await say('/slo actions')).toMatch(/add a queue alert.*Dana.*4 Dec, first 27 Nov, moved once/)
    })

    test('keeps the gate open until the override ends, and tells of it in the audit log', async () => {
      const say = await openRecord()

      expect(await say('/slo deploy tickets')).toMatch(/^Yes.*shipping the fix/s)
      expect(await say('/slo deploy tickets', { now: now.add({ hours: 2 }) })).toMatch(/^No/)
      expect(await say('/slo audit')).toContain('shipping the fix')
    })

    test('counts a suggestion as bad news, and no longer holds deploys for a sign of trouble', async () => {
      const say = await openRecord()

      expect(await say('/slo review incident=1', { place: `${place}1` })).toMatch(/10 minutes.*25 minutes/s)
      expect(await say('/slo deploy maps', { place: `${place}2` })).toMatch(/^Yes/)
    })
  })

  describe.each([
    ['slack:T1', 'U1', 'C90', ['U2', 'U3']],
    ['discord:1001', '2001', '3090', ['2002', '2003']],
  ])('with the company record of %s in schema-34', (workspace, person, place, owners) => {
    const now = Temporal.Instant.from('2026-11-25T12:15:00Z')

    /** A channel's id is `place` and its ending. */
    async function openRecord() {
      const world = await openBotIn(await restore('schema-34', await fresh()))
      onTestFinished(() => world.parts.close())
      return async (line: string, ending = '', who: Partial<Asker> = {}) =>
        plainReply((await world.say(line, { workspace, person, place: place + ending, now, ...who })).reply)
    }

    test("has a review's decision, its repeat and its join", async () => {
      const say = await openRecord()

      expect(await say('/slo review notes incident=6')).toContain('one pool for each region')
      expect(await say('/slo report')).toMatch(/#7 on wallet.*repeats #6/)
      expect(await say('/slo review incident=9', '1')).toMatch(/15 minutes.*a bad certificate/s)
    })

    test('has an action with two owners, and one without an incident', async () => {
      const say = await openRecord()

      for (const owner of owners)
        expect(await say('/slo my-actions', '', { person: owner })).toContain('add a pool alert')
      expect(await say('/slo actions', '2')).toMatch(/write a failover guide.*Dana.*18 Dec/)
    })

    test('owes no postmortem that is published or waived', async () => {
      const say = await openRecord()

      expect(await say('/slo incidents missing=postmortem')).not.toContain('on wallet')
      expect(await say('/slo incidents missing=postmortem', '1')).toContain('#9 on refunds')
      expect(await say('/nines search morning peak', '4')).toContain('The pool ran dry')
      expect(await say('/slo audit only=decisions')).toContain('the first postmortem covers it')
    })

    test('shows other channels what is open or was opened, and nothing closed or private', async () => {
      const say = await openRecord()
      const listed = await say('/slo incidents teams=all', '4')

      for (const name of ['wallet', 'vault']) expect(listed).toContain(name)
      expect(listed).not.toMatch(/payroll|keys/)
    })

    test("goes by the workspace's policy", async () => {
      const say = await openRecord()
      await say('/slo log wallet 2026-11-24 09:00-09:05')

      expect(await say('/slo deploy wallet')).toMatch(/^No.*10%/s)
    })
  })

  test.each([
    ['slack:T1', 'C95'],
    ['discord:1001', '3095'],
  ])('finds an SLO of %s by its service, in schema-36', async (workspace, place) => {
    const world = await openBotIn(await restore('schema-36', await fresh()))
    onTestFinished(() => world.parts.close())
    const who = { workspace, place, now: Temporal.Instant.from('2026-11-25T12:15:00Z') }

    const { reply } = await world.say('/slo incidents parcels', who)

    expect(plainReply(reply)).toMatch(/parcels-availability.*10 minutes.*a label printer/s)
  })

  test.each([
    ['slack:T1', 'U1', 'C80'],
    ['discord:1001', '2001', '3080'],
  ])('knows what a count and a suggestion of %s were made for, in schema-31', async (workspace, person, place) => {
    const world = await openBotIn(await restore('schema-31', await fresh()))
    onTestFinished(() => world.parts.close())
    const who = { workspace, person, place, now: Temporal.Instant.from('2026-11-25T12:15:00Z') }
    await world.say('/slo edit 2 length=20m', who)

    // 10 seconds' worth were counted, the relapse took 600, and the other outage 120 or else 1,200.
    expect((await world.say('/slo ingest', who)).reply.answer).toMatchObject({
      spentSeconds: 730,
      unconfirmed: { worstRemainingSeconds: 2592 - 1810 },
    })
  })

  test.each([
    ['slack:T1', 'C60'],
    ['discord:1001', '3060'],
  ])("shows %s another channel's outages in schema-20, months later", async (workspace, place) => {
    const now = Temporal.Instant.from('2027-02-01T12:00:00Z')
    const config = await fresh()
    await restore('schema-20', config)
    const world = await openBotIn(config)
    await (await world.parts.store()).deleteExpired(now.epochMilliseconds)
    const { reply } = await world.say('/slo report name=orders period="November 2026"', { workspace, place, now })

    expect(plainReply(reply)).toMatch(/Missed: orders.*1 unconfirmed.*the queue was full/s)
    await world.parts.close()
  })

  test.each([
    ['slack:T1', 'U1', 'C50'],
    ['discord:1001', '2001', '3050'],
  ])('lets %s end the outage that only had a start in schema-18', async (workspace, person, place) => {
    const now = Temporal.Instant.from('2026-11-24T14:00:00Z')
    const config = await fresh()
    await restore('schema-18', config)
    const world = await openBotIn(config)
    const { reply } = await world.say('/slo edit end=14:41', {
      workspace,
      person,
      place,
      now,
      conversation: { id: '450' },
    })

    expect(plainReply(reply)).toMatch(/36 minutes.*14:05.*50%/)
    await world.parts.close()
  })

  test.each([
    ['slack:T1', 'U1', 'C40'],
    ['discord:1001', '2001', '3020'],
  ])('gives %s its actions and its quiz level in schema-9', async (workspace, person, place) => {
    const who = { workspace, person, now: Temporal.Instant.from('2026-11-24T14:00:00Z') }
    const config = await fresh()
    await restore('schema-9', config)
    const world = await openBotIn(config)
    const textOf = async (line: string, place: string) => plainReply((await world.say(line, { ...who, place })).reply)

    expect(await textOf('/slo my-actions', place)).toMatch(/add a disk alert.*27 Nov/i)
    expect(await textOf('/quiz', `${place}1`)).toMatch(/harder/)
    await world.parts.close()
  })

  test.each([
    ['slack:T1', 'U1', 'C10', '1795522200.00010'],
    ['discord:1001', '2001', '3010', '401'],
  ])('lets %s go on with the reviews in schema-7', async (workspace, person, place, threads) => {
    const now = Temporal.Instant.from('2026-11-24T12:15:00Z')
    const config = await fresh()
    await restore('schema-7', config)
    const world = await openBotIn(config)
    const thread = (number: number) => async (line: string) =>
      (await world.say(line, { workspace, person, place, now, conversation: { id: threads + number } })).reply.answer
    const logged = thread(1)
    const unlogged = thread(2)

    // Action 3 was dropped.
    const kept = [
      { role: 'start' },
      { kind: 'cause', text: 'two primaries took writes' },
      { kind: 'action', number: 1, done: false },
      { kind: 'lesson' },
      { role: 'detected' },
      { kind: 'action', number: 2, done: true },
      { text: 'rollback started' },
      { role: 'end' },
    ]
    const review = await logged('/slo review')
    expect(review).toMatchObject({ lines: expect.arrayContaining(kept.map((line) => expect.objectContaining(line))) })
    expect(review).toHaveProperty('lines.length', kept.length)

    expect(await unlogged('log it')).toMatchObject({ name: 'payments', seconds: 20 * 60 })
    expect(await unlogged('/slo review')).toMatchObject({
      incidents: [{ name: 'payments' }],
      lines: expect.arrayContaining([{ kind: 'cause', number: 1, text: 'an expired certificate' }]),
    })

    await world.parts.close()
  })
})
