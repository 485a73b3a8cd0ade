// Deleting a person's data, a channel or a workspace, moving a channel and expiry all reach the record and its log.

import { sql } from 'kysely'
import { afterAll, describe, expect, test } from 'vitest'
import { mention } from '../../src/lib/format/mentions.ts'
import { RECORD_TABLES } from '../../src/store/record-rows.ts'
import type { Db } from '../../src/store/table.ts'
import { openCompany } from '../support/company.ts'
import { hasPostgres, type PostgresServer, startPostgres } from '../support/postgres.ts'
import { GUEST } from '../support/team.ts'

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
    const env = engine === 'postgres' && server ? { DATABASE_URL: await server.fresh() } : {}
    const team = await openCompany({ env })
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
    await team.say('/slo set diary 99 private', direct)
    await team.say('/slo log diary 10:00-10:20 note="the walrus"', direct)
    await team.say('/slo note cause the zebra', direct)
    expect(await stored()).toContain(mention('mia'))

    expect(await store.placesOnlyOf('acme', 'mia', 'team')).toContain('dm')
    expect(await store.removePerson('acme', 'mia', ['dm'])).toMatchObject({ slos: 1, incidents: 1, reviewLines: 1 })
    expect(await stored()).not.toMatch(new RegExp(`"mia|${mention('mia')}|walrus|zebra`))
    expect(await stored()).toMatch(/kestrel.*heron/)
  })

  test('a deleted channel leaves nothing', async () => {
    const { store, stored } = await openWithIncident()
    await store.places.remove('acme', 'team')

    expect(await stored()).toBe('[]')
  })

  test('a deleted private thread takes its words, and leaves the figures that it logged', async () => {
    const { team, store, stored } = await openWithIncident()
    const secret = { place: 'secret', channel: 'team', thread: 'secret', isPrivateThread: true }
    await team.say('/slo log checkout 10:00-10:20 note="the walrus"', secret)
    await team.say('/slo note cause the zebra', secret)
    expect(await stored()).toContain('zebra')
    await store.places.remove('acme', 'secret')

    expect(await stored()).not.toMatch(/zebra|walrus/)
    expect((await team.say('/slo incidents')).answer.incidents).toHaveLength(2)
  })

  async function openWithWords(place: string) {
    const opened = await openWithIncident()
    const { team } = opened
    await team.say('/slo log checkout 10:00-10:20 note="the walrus"', { place })
    await team.say('/slo note #2 cause: the zebra lost all of its stripes', { place })
    const write = (words: string) => team.say(`/slo write postmortem incident=2 text="${words}"`, { place })
    const written = await write('An ibis saw that the zebra lost all of its stripes.')
    const read = async (line: string) => JSON.stringify((await team.say(line, { place: 'leads' })).reply)
    return { ...opened, write, written, read }
  }

  test.for(['at once', 'after the sweep has missed it'])(
    'an open channel that is deleted %s leaves its words on what stays',
    async (when) => {
      const { team, store, read } = await openWithWords('reviews')
      team.states.set('reviews', 'missing')
      if (when !== 'at once') await team.wait(4)
      await store.places.remove('acme', 'reviews')
      await store.places.remove('acme', 'reviews')

      expect(await read('/slo review 2')).toMatch(/zebra/)
      expect(await read('/slo review 2')).toMatch(/walrus/)
      expect(await read('/slo postmortem 2')).toMatch(/ibis saw that the zebra/)
    },
  )

  test.for(['private', 'off', 'long hidden'])(
    'a deleted channel that was %s leaves no words, but its figures',
    async (how) => {
      const place = how === 'private' ? 'x-security' : 'reviews'
      const { team, store, stored } = await openWithWords(place)
      if (how === 'off') await team.say('/slo share off', { place })
      if (how === 'long hidden') team.states.set(place, 'missing')
      for (const minutes of [4, 60]) await team.wait(minutes)
      await store.places.remove('acme', place)

      expect(await stored()).not.toMatch(/walrus|zebra|ibis/)
      expect((await team.say('/slo incidents')).answer.incidents).toHaveLength(2)
    },
  )

  test('a shared postmortem outlives its channel whole, and a later version goes', async () => {
    const { team, store, stored, write, written, read } = await openWithWords('x-security')
    await team.press(await team.press(written, 'Share with the workspace'), 'Yes')
    await write('The okapi version')
    await store.places.remove('acme', 'x-security')

    expect(await read('/slo postmortem 2')).toMatch(/ibis saw that the zebra/)
    expect(await read('/slo review 2')).not.toMatch(/zebra/)
    expect(await stored()).not.toContain('okapi')
  })

  test.for(['name=checkout', ''])(
    'deleting the channel that has reported an outage with "%s" opens no gate',
    async (name) => {
      const { team, store } = await openWithIncident()
      await team.say(`/slo tell ${name} when="today 09:00-11:00" share=100%`, { place: 'incidents', thread: 'T' })
      const before = await team.gate('checkout')
      expect(before.verdict).not.toBe('yes')
      await team.say('/slo share off', { place: 'incidents' })
      await store.places.remove('acme', 'incidents')

      expect((await team.gate('checkout')).verdict).toBe(before.verdict)
    },
  )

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
