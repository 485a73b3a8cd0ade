// Two teams have watched the same channels with version 2.0.1. After the upgrade each channel has one watch, which loses no talk.

import { Kysely } from 'kysely'
import { describe, expect, test } from 'vitest'
import type { StoreConfig } from '../../../src/store/config.ts'
import { postgresDialect } from '../../../src/store/engines/postgres.ts'
import { openSqlite, sqliteDialect } from '../../../src/store/engines/sqlite.ts'
import { migrate } from '../../../src/store/migrate.ts'
import { STEPS } from '../../../src/store/migrations/migrations.ts'
import { ColumnNames, type Db } from '../../../src/store/table.ts'
import { linesOf, type Row } from '../../support/stored.ts'
import { direct, ENGINES } from '../../support/stores.ts'
import { type Message, openWatchingTeam, textOf } from './team.ts'

/**
 * #team has checkout, #find has search and the private index, and #platform has db. Both teams watch #incidents and inc-*, and #team
 * watches #platform. #team has stopped #incidents for a while and #ops for good, and #find has ordered #ops later. #random has said
 * off. #team has read the past, and #find has just ordered that.
 */
const RECORDED = linesOf<{ message?: Message; table?: string; row?: Row }>('watches-2.0.1.jsonl')
const UNREAD = RECORDED.flatMap(({ message }) => (message?.text.startsWith('unread') ? message.text : []))

async function fillAsRecorded(config: StoreConfig): Promise<void> {
  const dialect =
    config.engine === 'sqlite' ? sqliteDialect(openSqlite(config.file)) : postgresDialect(config.url, () => {})
  const db = new Kysely<Record<string, Row>>({ dialect, plugins: [new ColumnNames()] })
  await migrate(db as unknown as Db, config.engine, 'the store', STEPS.slice(0, 31))
  for (const { table, row } of RECORDED) if (table && row) await db.insertInto(table).values(row).execute()
  await db.destroy()
}

describe.each(ENGINES)('over $name', ({ fresh }) => {
  async function upgraded(env = {}) {
    const store = await fresh()
    await fillAsRecorded(store)
    const team = await openWatchingTeam({ store, env, orders: [], start: '' })
    Object.assign(team.facts, { find: {}, platform: {}, ops: {}, 'inc-1': {} })
    team.messages.push(...RECORDED.flatMap(({ message }) => message ?? []))
    team.setClock('05-02 12:00')
    team.model.reads('{}')
    const sentAsNew = (): string[] =>
      team.model.readings.flatMap(
        ([, request]) => request?.split('\nNEW\n')[1]?.match(/\b[a-z]+(?:-[a-z]+){2,}|read-already/g) ?? [],
      )
    return { ...team, sentAsNew, verdict: (slo: string, place: string) => team.ask(`/slo deploy ${slo}`, { place }) }
  }

  test('what was unread for any team is read once, and nothing else, without another notice', async () => {
    const team = await upgraded()
    await team.tickAt('05-02 12:00', '05-02 12:30', '05-03 13:00')

    expect(team.sentAsNew().sort()).toEqual(UNREAD.toSorted())
    expect(team.sent()).not.toMatch(/in-the-stop|behind-the-off/)
    expect(team.posts.map(textOf).join()).not.toContain('asked me to watch')
    expect(await team.ask('/slo watch #random')).toContain('Somebody there has stopped')
    expect((await team.send('/slo watch inc-*')).answer).toMatchObject({
      watching: ['inc-*', 'inc-1', 'incidents', 'ops', 'platform'],
    })
  })

  test('every SLO that unread talk has held stays held', async () => {
    const team = await upgraded()
    team.model.reads((request) => (request.includes('unread-in-a-team') ? 400 : '{}'))

    // Only #platform is left unread, and the private index is never read for.
    expect(await team.verdict('checkout', 'team')).toMatch(/^That depends/)
    expect(await team.verdict('index', 'find')).toMatch(/^That depends/)
    expect(await team.verdict('db', 'platform')).toMatch(/^That depends/)
    team.model.reads('{}')
    await team.tickAt('05-02 12:30')
    expect(await team.verdict('checkout', 'team')).toMatch(/^Yes/)
    expect(await team.verdict('index', 'find')).toMatch(/^That depends/)
  })

  test('a running reading of the past goes on, and leaves the stops out', async () => {
    const team = await upgraded({ NINES_READ_PAST_DAYS: '90' })
    await team.tickAt('05-02 12:00', '05-02 12:30', '05-02 13:00')
    const told = team.posts.filter((post) => textOf(post).includes('asked me to read'))

    expect(team.sentAsNew().filter((text) => text === 'from-the-past')).toHaveLength(1)
    expect(team.sent()).not.toMatch(/in-the-stop|behind-the-off/)
    expect(told.map(({ place }) => place).sort()).toEqual(['inc-1', 'incidents', 'ops'])
    expect(await direct(team.config, "select place from past_readings where state <> 'done'")).toEqual([])
  })

  test('a message that was deleted stays left out', async () => {
    const { config } = await upgraded()
    const keys = await direct(config, "select key from claims where key like 'watch-left-out/incidents/%'")

    expect(keys).toEqual([{ key: `watch-left-out/incidents/deleted/${Date.parse('2027-05-02T11:40Z')}` }])
  })
})
