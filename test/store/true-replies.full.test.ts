// On a database that is locked or goes away, the rows are exactly those that the replies confirmed.

import { syncBuiltinESMExports } from 'node:module'
import { DatabaseSync } from 'node:sqlite'
import timers from 'node:timers/promises'
import pg from 'pg'
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { homeCall, printJson, sloCall } from '../../src/core/call.ts'
import { plainReply } from '../../src/core/replies/plain-text.ts'
import type { Reply } from '../../src/core/reply.ts'
import { SLOW, stopWaitingForWrites } from '../../src/core/run/dispatch.ts'
import { recordQueries } from '../../src/features/record/queries.ts'
import { recordWrites } from '../../src/features/record/saving/writes.ts'
import { TimeoutError } from '../../src/lib/runtime/timeout.ts'
import { Attempt } from '../../src/store/attempt.ts'
import type { StoreConfig } from '../../src/store/config.ts'
import type { Store } from '../../src/store/store.ts'
import { openChat } from '../support/channel.ts'
import { between } from '../support/database-proxy.ts'
import { expectFaults } from '../support/faults.ts'
import { hasPostgres } from '../support/postgres.ts'
import { direct, ENGINES, freshPostgres } from '../support/stores.ts'
import { openBot, remembering } from '../support/world.ts'

beforeEach(expectFaults)

const { setTimeout: pause } = timers

// The clock runs by itself for the real databases, and a test skips ahead once a write is stuck.
beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'], shouldAdvanceTime: true })
  // Fake timers don't reach the store's pauses between retries, so those are cut short.
  const pauses = vi.spyOn(timers, 'setTimeout').mockImplementation((_, value, options) => pause(1, value, options))
  syncBuiltinESMExports()
  return () => {
    pauses.mockRestore()
    syncBuiltinESMExports()
    vi.useRealTimers()
  }
})

const USUAL_MS = SLOW.moreMs
/** How much longer a slow write is waited for. */
const waitFor = (ms: number) => vi.spyOn(SLOW, 'moreMs', 'get').mockReturnValue(ms)
afterEach(() => void waitFor(USUAL_MS).mockRestore())

/** Keeps everybody else from writing the table, until the function that it gives is called. SQLite can only lock the whole file. */
async function lock(config: StoreConfig, table: string, mode = 'share'): Promise<() => Promise<void>> {
  if (config.engine === 'sqlite') {
    const database = new DatabaseSync(config.file, { timeout: 5000 })
    database.exec('begin immediate')
    vi.mocked(timers.setTimeout).mockClear()
    return async () => database.close()
  }
  const client = new pg.Client({ connectionString: config.url })
  await client.connect()
  await client.query(`begin; lock table ${table} in ${mode} mode`)
  return () => client.end()
}

const BLOCKED = "pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'"

/** Waits until a query has run into the lock. On SQLite, that shows as a pause before its retry. */
async function untilBlocked(config: StoreConfig): Promise<void> {
  if (config.engine === 'sqlite') await expect.poll(() => timers.setTimeout).toHaveBeenCalled()
  else await expect.poll(() => count(config, BLOCKED)).toBeGreaterThan(0)
}

/** Lets a query wait for the lock for three seconds, which is longer than a call's first time limit. */
async function holdUp(config: StoreConfig): Promise<void> {
  await untilBlocked(config)
  await vi.advanceTimersByTimeAsync(3000)
}

async function openOnStore(config: StoreConfig, moreMs = USUAL_MS) {
  const parts = remembering({ store: config })
  const store = await parts.store()
  const notices: Reply[] = []
  const bot = await openBot({
    ...parts,
    tell: (_, __, reply) => void notices.push(reply),
  })
  const chat = openChat({ conversation: undefined as never }, bot)
  const type = (command: string, person = 'U1') => chat.send({ command }, { person })
  await type('/slo set api 99.9')
  waitFor(moreMs)
  return {
    store,
    chat,
    type,
    notices: () => notices.map(plainReply),
    [Symbol.asyncDispose]: () => parts.close(),
  }
}

/** Waits for whatever was waiting for a lock. */
async function untilIdle(config: StoreConfig, store: Store, table: string): Promise<void> {
  if (config.engine === 'postgres') await (await lock(config, table))()
  await store.ready(60_000)
}

const count = async (config: StoreConfig, table: string): Promise<number> =>
  Number((await direct(config, `select count(*) as n from ${table}`))[0]?.n)

describe.each(ENGINES)('on $name', ({ fresh }) => {
  test.each(['share', 'access exclusive'])('with a lock (%s) for three seconds, each reply is true', async (mode) => {
    const config = await fresh()
    await using team = await openOnStore(config)
    const unlock = await lock(config, 'review_incidents', mode)
    const replies = Array.from({ length: 6 }, (_, at) => team.type(`/slo log api ${at + 1}m`))
    await holdUp(config)
    // SQLite counts its retries, and the first write has none left after three seconds.
    if (config.engine === 'sqlite') await Promise.race(replies)
    await unlock()

    const answers = (await Promise.all(replies)).map(({ answer }) => answer)
    await untilIdle(config, team.store, 'review_incidents')
    const rows = await direct(config, 'select ends_at - starts_at as ms from review_incidents order by 1')
    expect(answers.filter(({ type, code }) => type !== 'incident' && code !== 'not-now')).toEqual([])
    expect(rows.map(({ ms }) => Number(ms) / 1000)).toEqual(answers.flatMap(({ seconds }) => seconds ?? []))
  })

  test.each([
    ['review_incidents', '/slo log api 25m'],
    ['slos', '/slo set web 99.9'],
    ['policies', '/slo policy No deploys on Fridays.'],
    ['weekly_posts', '/slo weekly mon 09:00'],
    ['schedules', '/quiz daily 09:00'],
    ['people', '/nines zone Asia/Tokyo'],
  ])('a write to %s that was refused is never stored, and its retry once', async (table, line) => {
    const config = await fresh()
    await using team = await openOnStore(config, 100)
    const before = await count(config, table)
    const unlock = await lock(config, table)
    const reply = team.type(line)
    await holdUp(config)

    expect((await reply).answer).toMatchObject({ code: 'not-now' })
    await unlock()
    await untilIdle(config, team.store, table)
    expect(await count(config, table)).toBe(before)
    waitFor(USUAL_MS)
    await expect.poll(async () => (await team.type(line)).answer.type).not.toBe('refusal')
    expect(await count(config, table)).toBe(before + 1)
  })

  test("a correction that was refused isn't made later", async () => {
    const config = await fresh()
    await using team = await openOnStore(config, 100)
    await team.type('/slo log api 25m')
    await team.type('/slo note cause: a full disk')
    const unlock = await lock(config, 'review_incidents')
    const reply = team.type('/slo edit 1 +10m')
    await holdUp(config)

    expect((await reply).answer).toMatchObject({ code: 'not-now' })
    await unlock()
    await untilIdle(config, team.store, 'review_incidents')
    expect(await count(config, 'review_incidents where ends_at - starts_at = 1500000')).toBe(1)
  })

  test("a change that still waits when the process stops is answered, and isn't stored", async () => {
    const config = await fresh()
    await using team = await openOnStore(config)
    const unlock = await lock(config, 'review_incidents')
    const reply = team.type('/slo log api 25m')
    await holdUp(config)
    stopWaitingForWrites()

    expect((await reply).answer).toMatchObject({ code: 'not-now' })
    await unlock()
    await untilIdle(config, team.store, 'review_incidents')
    expect(await count(config, 'review_incidents')).toBe(0)
  })

  test('an import that was refused stores no row and no line, and its retry stores each once', async () => {
    const config = await fresh()
    await using team = await openOnStore(config, 100)
    const preview = await team.type('/slo import service,start,minutes,root cause\napi,2026-11-18T14:02:00Z,47,dns')
    const press = () => team.chat.press(preview.tokenOf(preview.labels[0] ?? ''))
    const rows = async () => [await count(config, 'review_incidents'), await count(config, 'lines')]
    const unlock = await lock(config, 'lines')
    const reply = press()
    await untilBlocked(config)
    // An import waits until the database gives up. Cancelling gives the same error code as the server's timeout.
    if (config.engine === 'postgres') await direct(config, `select pg_cancel_backend(pid) from ${BLOCKED}`)

    expect((await reply).answer).toMatchObject({ code: 'not-now' })
    await unlock()
    await untilIdle(config, team.store, 'lines')
    expect(await rows()).toEqual([0, 0])
    await expect.poll(async () => (await press()).answer.type).not.toBe('refusal')
    await press()
    expect(await rows()).toEqual([1, 1])
  })

  test("if the second of two calls fails, the reply doesn't ask for both again", async () => {
    const config = await fresh()
    await using team = await openOnStore(config)
    const writes = team.store.use(recordWrites)
    const { write } = writes
    vi.spyOn(writes, 'write').mockImplementationOnce(write).mockRejectedValue(new TimeoutError('no answer'))
    const calls = [sloCall('log', { name: 'api', when: '25m' }), sloCall('policy', { text: 'No deploys.' })]
    const { text } = await team.chat.send({ call: homeCall('several', { calls: printJson(calls) }) })

    expect(text).toContain('Some of it may be stored')
    expect(text).not.toContain('Try this again')
    expect([await count(config, 'review_incidents'), await count(config, 'policies')]).toEqual([1, 0])
  })

  test('a cancelled attempt stores nothing', async () => {
    const config = await fresh()
    await using team = await openOnStore(config)
    const attempt = new Attempt(true)
    attempt.cancel()

    await expect(attempt.run(() => team.store.zones.set('W', 'U1', 'UTC'))).rejects.toMatchObject({
      cause: expect.any(TimeoutError),
    })
    expect(await count(config, 'people')).toBe(0)
  })

  test("a failure after the write isn't reported as a failed write, and its retry asks", async () => {
    const config = await fresh()
    await using team = await openOnStore(config)
    const queries = team.store.use(recordQueries)
    const { incidentsOn } = queries
    const broken = vi.spyOn(queries, 'incidentsOn').mockImplementation(async (...given) => {
      if ((await count(config, 'review_incidents')) > 0) throw new TimeoutError('no answer')
      return incidentsOn(...given)
    })

    expect((await team.type('/slo log api 25m')).text).toContain('Some of it may be stored')
    broken.mockRestore()
    const retry = await team.type('/slo log api 25m')
    expect([retry.labels[0], await count(config, 'review_incidents')]).toEqual(['Yes', 1])
    await team.chat.press(retry.tokenOf('Yes'), { person: 'U1' })
    expect(await count(config, 'review_incidents')).toBe(2)
  })
})

describe.runIf(hasPostgres)('on PostgreSQL', () => {
  test('a retry while the first try still waits is not counted', async () => {
    const config = await freshPostgres()
    await using team = await openOnStore(config)
    const unlock = await lock(config, 'review_incidents')
    const first = team.type('/slo log api 25m')
    const waiting = "select 1 from pg_locks where not granted and relation = 'review_incidents'::regclass"
    await expect.poll(() => direct(config, waiting)).toHaveLength(1)
    await vi.advanceTimersByTimeAsync(2600)

    expect((await team.type('/slo log api 25m')).text).toContain("I'm still saving that")
    await unlock()
    expect([(await first).answer.type, await count(config, 'review_incidents')]).toEqual(['incident', 1])
  })

  /** The connection breaks at the commit of an incident, which has reached the server or not. */
  async function breakingAtCommit(hasArrived: boolean, moreMs?: number) {
    const config = await freshPostgres()
    const proxy = await between(config)
    const team = await openOnStore(proxy.config, moreMs)
    const broken = Promise.withResolvers<void>()
    proxy.atNextCommit((pass) => {
      if (hasArrived) pass()
      proxy.leave()
      broken.resolve()
    })
    const reply = team.type('/slo log api 25m')
    await broken.promise
    const close = () => team[Symbol.asyncDispose]().then(proxy.leave)
    return { ...team, proxy, reply, rows: () => count(config, 'review_incidents'), [Symbol.asyncDispose]: close }
  }

  test.each([
    [true, { type: 'incident' }, 1],
    [false, { code: 'not-now' }, 0],
  ])('a lost commit (arrived: %s) is looked up for the reply', async (hasArrived, answer, rows) => {
    await using team = await breakingAtCommit(hasArrived)
    await team.proxy.comeBack()

    expect((await team.reply).answer).toMatchObject(answer)
    expect(await team.rows()).toBe(rows)
  })

  test('a call whose database goes away after its write is finished when that is back', async () => {
    const config = await freshPostgres()
    const proxy = await between(config)
    await using team = await openOnStore(proxy.config)
    const writes = team.store.use(recordWrites)
    const { write } = writes
    vi.spyOn(writes, 'write').mockImplementation(async (...given) => {
      const saved = await write(...given)
      proxy.leave()
      setTimeout(proxy.comeBack, 300)
      return saved
    })

    expect((await team.type('/slo log api 25m')).answer.type).toBe('incident')
    proxy.leave()
  })

  test.each([
    [true, 'is stored now', 'refusal'],
    [false, "wasn't stored", 'incident'],
  ])("if that isn't known in time (arrived: %s), it's settled afterwards", async (hasArrived, notice, ofRetry) => {
    await using team = await breakingAtCommit(hasArrived, 100)
    await vi.advanceTimersByTimeAsync(3000)

    expect((await team.reply).text).toContain("I can't tell yet if it's stored")
    await team.proxy.comeBack()
    await expect.poll(team.notices).toEqual([expect.stringContaining(notice)])
    expect((await team.type('/slo log api 25m')).answer.type).toBe(ofRetry)
    expect(await team.rows()).toBe(1)
  })
})

describe.runIf(hasPostgres)('a thread stays with its incident', () => {
  const incidentsOfLines = async (config: StoreConfig) =>
    (
      await direct(config, 'select i.number from lines l join review_incidents i using (review) where is_logged = 1')
    ).map(({ number }) => number)

  test("the next line finds the incident even if the rest of the thread isn't saved", async () => {
    const config = await freshPostgres()
    await using team = await openOnStore(config)
    const say = (line: string) => team.chat.say(line, { conversation: { id: 'T' } })
    await say('/slo tell when=14:02-14:49 || lesson: test the failover')
    vi.spyOn(team.store.threads, 'swap').mockRejectedValueOnce(new TimeoutError('locked'))
    await say('log it || cause: the disk was full')

    expect(await incidentsOfLines(config)).toEqual([1, 1])
  })
})
