// What an upgrade does with a channel that shared its reviews before 3.0. In the stored databases, that's C10.

import { Kysely } from 'kysely'
import { describe, expect, test } from 'vitest'
import type { StoreConfig } from '../../src/store/config.ts'
import { postgresDialect } from '../../src/store/engines/postgres.ts'
import { openSqlite, sqliteDialect } from '../../src/store/engines/sqlite.ts'
import { migrate } from '../../src/store/migrate.ts'
import { STEPS } from '../../src/store/migrations/migrations.ts'
import { ColumnNames, type Db } from '../../src/store/table.ts'
import { copyOf } from '../support/stored.ts'
import { direct, ENGINES } from '../support/stores.ts'
import { openTeam } from '../support/team.ts'
import { restore } from './sample.ts'

const SHARER = { workspace: 'slack:T1', place: 'C10' }
const LEADS = { workspace: 'slack:T1', place: 'leads' }

async function migrateAs300(config: StoreConfig): Promise<void> {
  const dialect =
    config.engine === 'sqlite' ? sqliteDialect(openSqlite(config.file)) : postgresDialect(config.url, () => {})
  const db: Db = new Kysely({ dialect, plugins: [new ColumnNames()] })
  await migrate(db, config.engine, 'the store', STEPS.slice(0, 34))
  await db.destroy()
}

/** An entry on sharing. Without `after`, it's as 3.0.0 has left those of earlier releases. */
const log = (config: StoreConfig, place: string, act: string, after = 'null') =>
  direct(
    config,
    `insert into changes (workspace, place, change, person, made_in, act, reason, kind, after, at, nth, sequence, is_waiting)
    values ('slack:T1', '${place}', '${place}-${act}', 'U1', '${place}', '${act}', '', 'sharing', ${after}, 1, 0, 1, 0)`,
  )

/** Starts the bot twice, and lets it send all that's due. */
async function start(config: StoreConfig) {
  const env =
    config.engine === 'sqlite' ? { DATA_DIR: config.file.replace(/nines\.db$/, '') } : { DATABASE_URL: config.url }
  const [first, second] = [await openTeam(env), await openTeam(env)]
  for (const minutes of [1, 4, 4, 4]) await Promise.all([first.wait(minutes), second.wait(minutes)])
  const notices = [...first.posts, ...second.posts].filter(({ answer }) => answer.type === 'sharing')
  const readsUpload = async () => (await first.say('/nines documents', LEADS)).text.includes('Restore a namespace')
  return { ...first, notices, readsUpload }
}

describe.each(ENGINES)('on $name', ({ fresh }) => {
  test('coming from 2.0, it is closed, and gets one notice whose button opens it', async () => {
    const team = await start(await restore('schema-31', await fresh()))
    const own = team.notices.filter(({ place }) => place === SHARER.place)

    expect(await team.readsUpload()).toBe(false)
    expect(own).toMatchObject([{ answer: { on: false } }])
    await team.press(await team.press(own[0] as never, 'Open this channel', SHARER), 'Yes')
    expect(await team.readsUpload()).toBe(true)
  })

  test('if 3.0.0 has opened it, it stays open, and gets one notice whose button closes it', async () => {
    const config = await restore('schema-34', await fresh())
    await log(config, 'C10', 'share')
    const team = await start(config)
    const warnings = team.notices.filter(({ answer }) => answer.on)

    expect(await team.readsUpload()).toBe(true)
    expect(warnings).toMatchObject([{ place: 'C10', text: expect.stringContaining('uploads') }])
    await team.press(warnings[0] as never, 'Close this channel', SHARER)
    expect(await team.readsUpload()).toBe(false)
  })

  test('a choice in 3.0.0 spares it the notice, unless that was only about guests', async () => {
    const config = await restore('schema-34', await fresh())
    // C901 answers guests, C902 has closed itself, and C90 has closed itself and undone that.
    for (const place of ['C901', 'C902', 'C90']) await log(config, place, 'share')
    await log(config, 'C90', 'unshare', `'{}'`)
    // C904 was opened while it was private. Turning public has emptied its entry.
    await log(config, 'C904', 'share')
    await direct(config, "insert into sharing values ('slack:T1', 'C904', null, 0)")
    const { notices } = await start(config)

    expect(notices.filter(({ answer }) => answer.on).map(({ place }) => place)).toEqual(['C901'])
  })
})

test("a release's own log tells which channels 3.0.0 has opened", async () => {
  const config = copyOf('releases/1.14.0.db')
  await migrateAs300(config)
  const { notices } = await start(config)

  expect(notices.flatMap(({ answer, place }) => (answer.on ? place : [])).sort()).toEqual(['C1', 'C2'])
})
