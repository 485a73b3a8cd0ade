// Opens the stores that earlier releases wrote, kept in test/stored, and looks for everything that people had stored in them.

import { copyFileSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { createInstallations } from '../../../adapters/slack/oauth/tokens.ts'
import { sloCall } from '../../../src/core/call.ts'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import type { Asker } from '../../../src/core/asker.ts'
import { openStore } from '../../../src/store/store.ts'
import type { StoreConfig } from '../../../src/store/config.ts'
import { createSeal } from '../../../src/store/encryption.ts'
import { SCHEMA_VERSION } from '../../../src/store/migrations.ts'
import type { Engine, Tables } from '../../../src/store/schema.ts'
import { openQuizWorld } from '../quiz/world.ts'
import { direct, ENGINES, rowsIn } from '../../support/stores.ts'
import { asker } from '../../support/world.ts'

const FOLDER = join(import.meta.dirname, '../../stored')
/** `schema-3` stands for schema-3.db and schema-3.sql. */
const NAMES = [...new Set(readdirSync(FOLDER).flatMap((file) => /^(schema-\d+)\.(?:db|sql)$/.exec(file)?.[1] ?? []))]
/** Made up for these files: the Slack installations in them are encrypted with it. */
const KEY = Buffer.from('a key that only the tests hold!!')

/** Puts a kept store where the bot looks for its own. */
async function restore(name: string, config: StoreConfig): Promise<void> {
  if (config.engine === 'sqlite') {
    mkdirSync(dirname(config.file), { recursive: true })
    copyFileSync(join(FOLDER, `${name}.db`), config.file)
    return
  }
  const [{ own } = {}] = await direct(config, 'select current_schema() as own')
  await direct(config, readFileSync(join(FOLDER, `${name}.sql`), 'utf8'))
  // A dump goes into the schema "public", and here every store has a schema of its own.
  await direct(config, `drop schema ${own}; alter schema public rename to ${own}; create schema public`)
}

type Rows = { readonly [Table in keyof Tables]?: readonly Tables[Table][] }

/**
 * All rows of a store, with the names that the code has for tables and columns. A column that a later schema renames gets its new
 * name here.
 */
async function rowsOf(config: StoreConfig): Promise<Rows> {
  const named = (column: string): string => column.replace(/_(\w)/g, (_, letter: string) => letter.toUpperCase())
  const read = Object.keys(await rowsIn(config)).map(async (table) => {
    const rows = await direct(config, `select * from ${table}`)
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
const shapeOf = (config: StoreConfig) => Promise.all(SHAPE[config.engine].map((query) => direct(config, query)))

const scratch = mkdtempSync(join(tmpdir(), 'nines-stored-'))
afterAll(() => rmSync(scratch, { recursive: true, force: true }))

test("today's schema has its files", () => {
  expect(NAMES).toContain(`schema-${SCHEMA_VERSION}`)
})

describe.each(ENGINES)('a store on $name', ({ fresh }) => {
  describe.each(NAMES)('written as %s', (name) => {
    /** The SQLite file as it was written. Both engines hold the same rows, so it says what to expect of both. */
    const written: StoreConfig = { engine: 'sqlite', file: join(scratch, name, 'nines.db') }
    let stored: Rows
    const rows = <T extends keyof Tables>(table: T): NonNullable<Rows[T]> => stored[table] ?? []
    let config: StoreConfig

    beforeAll(async () => {
      await restore(name, written)
      stored = await rowsOf(written)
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
      const { channel_reviews: listed = {}, ...kept } = before
      expect(after).toEqual({ ...after, ...kept })
      for (const [workspace, count] of Object.entries(listed))
        expect(after.outages?.[workspace]).toBeGreaterThanOrEqual(count)
    })

    test('has the same tables as a new store', async () => {
      const empty = await fresh()
      for (const each of [config, empty]) await (await openStore(each)).close()

      expect(await shapeOf(config)).toEqual(await shapeOf(empty))
    })

    test('gives back what was stored', async () => {
      const store = await openStore(config)
      const reports = await store.reports.all(1000)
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
      await expectAll('schedules', ({ workspace, place }) => store.schedules.get(workspace, place))
      await expectAll('posts', ({ workspace, id }) => store.posts.find(workspace, id))
      await expectAll('answers', async (row) => {
        const theirs = await store.answers.ofPerson(row.workspace, row.person, { place: row.place })
        const found = theirs.find(({ post }) => post === row.post)
        return found && { ...row, ...found, correct: found.correct ? 1 : 0 }
      })
      await expectAll('cards', async (row) => {
        const owner = row.kind === 'place' ? { place: row.owner } : { person: row.owner }
        const found = await store.cards.get({ workspace: row.workspace, ...owner }, row.key)
        return found && { ...row, ...found }
      })
      await expectAll('reports', async ({ id }) => reports.find((report) => report.id === id))
      await expectAll('installations', ({ workspace }) => store.installations.find(workspace))
      await expectAll('slos', async (row) =>
        (await store.slos.list(row.workspace, row.place)).find(({ key }) => key === row.key),
      )
      await expectAll('incidents', ({ workspace, place, number }) => store.slos.incident(workspace, place, number))
      await expectAll('policies', ({ workspace, place }) => store.slos.policy(workspace, place))
      await expectAll('tokens', ({ hash, at }) => store.tokens.find(hash, at))
      await expectAll('trackers', async ({ workspace, place, setBy }) => {
        return { workspace, place, setBy, address: await store.slos.tracker({ workspace, place }) }
      })
      await expectAll('weeklyPosts', ({ workspace, place, kind }) => store.weeklyPosts.get({ workspace, place, kind }))
      await expectAll('terms', async (row) =>
        (await store.terms.ofWorkspace(row.workspace)).find(({ key }) => key === row.key),
      )
      // A reader gets an SLO's name, and not the id that is stored beside it.
      const withoutIds = (json: string): string => json.replace(/,"sloId":"[^"]*"/g, '')
      for (const row of rows('threads')) expect(await store.threads.find(row, row.at)).toBe(withoutIds(row.question))
      await expectAll('messages', async ({ workspace, place, room, thread, at }) =>
        (await store.messages.latest({ workspace, place, room, thread }, 1, at)).at(0),
      )
      await expectAll('reviewLines', async ({ workspace, place, id, privateTo }) => {
        const unchecked = (await store.uncheckedThreads.list()).map(({ thread }) => thread)
        const found = [privateTo ?? undefined, ...unchecked].map((thread) =>
          store.reviews.find({ workspace, place, thread }, [id]),
        )
        return (await Promise.all(found)).flat().at(0)
      })
      for (const row of rows('outages')) {
        const found = (await store.outages.rowsOf(row)).find(({ part }) => part === row.part)
        expect(found).toMatchObject({ ...row, subject: withoutIds(row.subject) })
      }
      // Up to schema 23, those had another table.
      for (const { subject, ...row } of rows('channelReviews' as 'outages')) {
        const found = await store.outages.find(row)
        expect(found).toMatchObject(row)
        const { isDirect, ...listing } = JSON.parse(subject)
        expect(JSON.parse(found?.subject ?? '')).toEqual(listing)
      }
      await expectAll('uploads', async ({ at, text: _, ...key }) => ({
        ...key,
        at,
        text: await store.imports.held(key, at),
      }))
      await expectAll('documents', (row) => store.documents.find({ ...row, isInternal: false }, row.id))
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
      const world = await openQuizWorld(config)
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

      for (const { workspace, place, thread, question } of rows('threads')) {
        // Threads with a version hold reviews, which have a test of their own below.
        const { version, facts } = JSON.parse(question)
        if (version !== undefined) continue
        const [spentSeconds] = facts.outages.map(({ seconds }: { seconds: number }) => seconds)
        expect(await say('and for 99.5%?', { workspace, place, conversation: { id: thread } })).toMatchObject({
          type: 'error-budget',
          targetText: '0.995',
          spentSeconds,
        })
      }

      // 30% of 50 minutes, and 12 minutes. The planned incident and the removed one spend nothing.
      for (const { workspace, place } of rows('policies'))
        expect(await say('/slo checkout', { workspace, place })).toMatchObject({ target: 0.999, spentSeconds: 27 * 60 })

      // Buttons that were too long to carry their call themselves. An Undo only works in its own thread.
      for (const { workspace, hash, text } of calls.filter(
        (call) => !/question=made\/|undo-lines\?.*name=orders/.test(call.text),
      ))
        expect([text, (await press(`1:~${hash}`, { workspace })).type]).not.toEqual([
          text,
          expect.stringMatching(/^(?:refusal|bug)$/),
        ])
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

  test.each([
    ['slack:T1', 'C60'],
    ['discord:1001', '3060'],
  ])("shows %s another channel's outages in schema-20, months later", async (workspace, place) => {
    const now = Temporal.Instant.from('2027-02-01T12:00:00Z')
    const config = await fresh()
    await restore('schema-20', config)
    const world = await openQuizWorld(config)
    await (await world.parts.store()).deleteExpired(now.epochMilliseconds)
    const { reply } = await world.say('/slo report name=orders period="November 2026"', { workspace, place, now })

    expect(plainReply(reply)).toMatch(/missed its target.*unconfirmed outage from chat.*the queue was full/is)
    await world.parts.close()
  })

  test.each([
    ['slack:T1', 'U1', 'C50'],
    ['discord:1001', '2001', '3050'],
  ])('lets %s complete the facts in schema-18', async (workspace, person, place) => {
    const now = Temporal.Instant.from('2026-11-24T14:00:00Z')
    const config = await fresh()
    await restore('schema-18', config)
    const world = await openQuizWorld(config)
    const who = asker({ workspace, person, place, now, conversation: { id: '450' } })

    const { reply } = await world.bot.answer({ call: sloCall('facts', { end: '14:41' }) }, who)
    expect(plainReply(reply)).toContain('36 minutes')
    await world.parts.close()
  })

  test.each([
    ['slack:T1', 'U1', 'C40'],
    ['discord:1001', '2001', '3020'],
  ])('gives %s its actions and its quiz level in schema-9', async (workspace, person, place) => {
    const who = { workspace, person, now: Temporal.Instant.from('2026-11-24T14:00:00Z') }
    const config = await fresh()
    await restore('schema-9', config)
    const world = await openQuizWorld(config)
    const textOf = async (line: string, place: string) => plainReply((await world.say(line, { ...who, place })).reply)

    expect(await textOf('/slo my-actions', place)).toMatch(/add a disk alert.*27 Nov/i)
    expect(await textOf('/quiz', `${place}1`)).toMatch(/harder/)
    await world.parts.close()
  })

  test.each([
    ['slack:T1', 'U1', 'C10', '1795522200.00010'],
    ['discord:1001', '2001', '3010', '401'],
  ])('lets %s go on with the reviews and the import in schema-7', async (workspace, person, place, threads) => {
    const now = Temporal.Instant.from('2026-11-24T12:15:00Z')
    const config = await fresh()
    await restore('schema-7', config)
    const world = await openQuizWorld(config)
    const thread = (number: number) => async (line: string) =>
      (await world.say(line, { workspace, person, place, now, conversation: { id: threads + number } })).reply.answer
    const [logged, unlogged, importing] = [thread(1), thread(2), thread(3)]

    // The what-if of 99.95% still holds. The incident hit half of the requests for 47 minutes.
    expect(await logged('and over 7 days?')).toMatchObject({
      target: 0.9995,
      windowSeconds: 7 * 86_400,
      spentSeconds: 23.5 * 60,
    })
    // Action 3 was dropped.
    expect(await logged('catch me up')).toMatchObject({
      lines: [
        { role: 'start' },
        { role: 'detected' },
        { text: 'rollback started' },
        { role: 'end' },
        { kind: 'cause', text: 'two primaries took writes' },
        { kind: 'action', number: 1, done: false },
        { kind: 'action', number: 2, done: true },
        { kind: 'lesson' },
      ],
    })

    expect(await unlogged('log it')).toMatchObject({ id: 2, name: 'payments', seconds: 20 * 60 })
    expect(await unlogged('what was the root cause?')).toMatchObject({
      incidents: [{ id: 2 }],
      lines: expect.arrayContaining([{ kind: 'cause', number: 1, text: 'an expired certificate' }]),
    })

    expect(await importing('3 Nov')).toMatchObject({ type: 'slo-import', waiting: 1 })
    expect(await importing('yes')).toMatchObject({ type: 'slo-import', added: 1 })
    await world.parts.close()
  })
})
