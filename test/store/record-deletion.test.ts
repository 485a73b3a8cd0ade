// Deleting a person's data, a channel or a workspace, moving a channel and expiry all reach the record and its log.

import { sql } from 'kysely'
import { afterAll, describe, expect, test } from 'vitest'
import { mention } from '../../src/format/mentions.ts'
import { RECORD_TABLES } from '../../src/store/record-rows.ts'
import type { Db } from '../../src/store/schema.ts'
import { hasPostgres, type PostgresServer, startPostgres } from '../support/postgres.ts'
import { GUEST, openTeam } from '../support/team.ts'

const DAY = 24 * 60

const everything = (db: Db) => ({
  async text(): Promise<string> {
    const tables = RECORD_TABLES.map(async (name) => (await sql`select * from ${sql.table(name)}`.execute(db)).rows)
    return JSON.stringify((await Promise.all(tables)).flat())
  },
})

let server: PostgresServer | undefined
afterAll(() => server?.stop())

describe.each(hasPostgres ? ['sqlite', 'postgres'] : ['sqlite'])('in %s', { timeout: 60_000 }, (engine) => {
  async function openWithIncident() {
    if (engine === 'postgres') server ??= await startPostgres()
    const team = await openTeam(engine === 'postgres' && server ? { DATABASE_URL: await server.fresh() } : {})
    const store = await team.parts.store()
    await team.say('/slo set checkout 99.9')
    await team.say('/slo log checkout 14:00-14:20 note="the kestrel release"')
    const noted = await team.say('/slo note cause the heron certificate expired')
    const stored = store.use(everything).text
    expect(await stored()).toMatch(/kestrel.*heron/)
    return { team, store, stored, noted }
  }

  test("a person's id goes, and so does their direct chat, while the team's record stays", async () => {
    const { team, store, stored } = await openWithIncident()
    await team.say('/slo edit 1 lead=me')
    const direct = { place: 'dm', direct: true }
    await team.say('/slo set diary 99', direct)
    await team.say('/slo log diary 10:00-10:20 note="the walrus"', direct)
    await team.say('/slo note cause the zebra', direct)
    expect(await stored()).toContain(mention('mia'))

    expect(await store.placesOnlyOf('acme', 'mia', 'team')).toContain('dm')
    expect(await store.removePerson('acme', 'mia', ['dm'])).toMatchObject({ incidents: 1, reviewLines: 1 })
    expect(await stored()).not.toMatch(new RegExp(`"mia|${mention('mia')}|walrus|zebra`))
    expect(await stored()).toMatch(/kestrel.*heron/)
  })

  test('a deleted channel leaves nothing', async () => {
    const { store, stored } = await openWithIncident()
    await store.places.remove('acme', 'team')

    expect(await stored()).toBe('[]')
  })

  test('a deleted private thread takes its lines, and leaves what it logged', async () => {
    const { team, store, stored } = await openWithIncident()
    const secret = { place: 'secret', channel: 'team', thread: 'secret', isPrivateThread: true }
    await team.say('/slo log checkout 10:00-10:20 note="the walrus"', secret)
    await team.say('/slo note cause the zebra', secret)
    expect(await stored()).toContain('zebra')
    await store.places.remove('acme', 'secret')

    expect(await stored()).not.toContain('zebra')
    expect(await stored()).toMatch(/walrus.*heron/)
  })

  test('a removed workspace leaves nothing', async () => {
    const { store, stored } = await openWithIncident()
    await store.removeWorkspace('acme')

    expect(await stored()).toBe('[]')
  })

  test('a moved channel keeps its record and its Undo', async () => {
    const { team, store, stored, noted } = await openWithIncident()
    await store.places.move('acme', 'team', 'moved')

    expect(await stored()).not.toMatch(/"team\b/)
    expect((await team.press(noted, 'Undo', { place: 'moved' })).answer.type).not.toBe('refusal')
  })

  test("replaced words, a dropped line and a guest's waiting change go after 30 days", async () => {
    const { team, stored, noted } = await openWithIncident()
    await team.press(noted, 'Undo')
    await team.say('/slo edit 1 note="the walrus"')
    await team.say('/slo remove 1', GUEST)
    await team.wait(29 * DAY)
    expect(await stored()).toMatch(/heron.*kestrel.*"isWaiting":1/)
    await team.wait(2 * DAY)

    expect(await stored()).not.toMatch(/heron|kestrel|"isWaiting":1/)
    expect(await stored()).toContain('walrus')
  })
})
