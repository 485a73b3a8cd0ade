// The bot keeps going when the database is away at the start, the disk is full or the clock jumps, and it stops when it is told to.

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { DatabaseSync } from 'node:sqlite'
import { text } from 'node:stream/consumers'
import { expect, test } from 'vitest'
import { createLog } from '../../../src/lib/log.ts'
import { coreConfig, readConfig, secretsOf } from '../../../src/lib/runtime/config.ts'
import { ROOT } from '../../../src/lib/runtime/paths.ts'
import { storeConfig } from '../../../src/store/config.ts'
import { isTemporary, withStoreErrors } from '../../../src/store/errors.ts'
import { openStore } from '../../../src/store/store.ts'
import { byHttp, SIGNING_SECRET } from '../../adapters/slack/deliver.ts'
import { payload } from '../../adapters/slack/payloads.ts'
import { startSlack } from '../../adapters/slack/server.ts'
import { BOT_TOKEN } from '../../adapters/slack/web-api.ts'
import { at, openQuizWorld } from '../../features/quiz/world.ts'
import { tied } from '../../support/children.ts'
import { between } from '../../support/database-proxy.ts'
import { hasPostgres } from '../../support/postgres.ts'
import { freshPostgres } from '../../support/stores.ts'
import { environment, startProgram } from './child.ts'

test.runIf(hasPostgres)(
  'without its database the bot starts, answers lookups, logs once, and is ready when the database is back',
  async () => {
    const [slack, database] = [await startSlack(), await between(await freshPostgres())]
    database.leave()
    await using program = await startProgram({
      SLACK_API_URL: slack.apiUrl,
      SLACK_BOT_TOKEN: BOT_TOKEN,
      SLACK_SIGNING_SECRET: SIGNING_SECRET,
      DATABASE_URL: database.config.url,
    })
    const readyz = async () => (await fetch(`http://127.0.0.1:${program.port}/readyz`)).status
    const response_url = slack.responseUrl({ person: slack.api.people.ada })
    const ask = (command: string, text: string) =>
      byHttp(() => program.port).command(payload('slash-command', { command, text, response_url }))

    await ask('/quiz', 'show')
    const acknowledged = await ask('/concept', 'cap')
    await expect.poll(() => JSON.stringify([acknowledged, slack.sent])).toContain('CAP theorem')
    expect(await readyz()).toBe(503)
    await database.comeBack()
    await expect.poll(readyz).toBe(200)
    expect(program.lines.filter(({ message }) => String(message).includes('ECONNREFUSED'))).toHaveLength(1)
    database.leave()
    await slack.close()
  },
)

test.runIf(hasPostgres).each([{ username: 'nobody' }, { pathname: '/missing' }])(
  'a database URL with %j is not worth waiting for',
  async (wrong: object) => {
    const url = Object.assign(new URL((await freshPostgres()).url), wrong).href
    expect(await openStore({ engine: 'postgres', url }).catch(isTemporary)).toBe(false)
  },
)

test('a full disk is logged once, without a stack trace', async () => {
  using database = new DatabaseSync(':memory:')
  database.exec('create table t (x); pragma max_page_count = 2')
  const { write } = withStoreErrors({ write: async () => database.exec('insert into t values (zeroblob(100000))') })
  const lines: string[] = []
  const { event, problem } = createLog('info', { destination: { write: (line) => void lines.push(line) } })
  for (let n = 0; n < 50; n++) {
    await write().catch((error) => event({ outcome: 'store', error }))
    await write().catch((error) => problem('error', 'a tick failed', error))
  }

  expect(lines).toEqual([expect.stringContaining('disk is full')])
  expect(lines[0]).not.toContain('trace')
})

test.runIf(hasPostgres).each(['2026-11-30T15:00Z', '2036-01-01T00:00Z', '2026-11-22T09:30Z', '1970-01-02T09:00Z'])(
  'one tick with the clock at %s neither skips nor repeats a daily question',
  async (wrong) => {
    const { say, parts, posts } = await openQuizWorld(await freshPostgres())
    await say('/quiz daily 09:00 UTC', { now: at('2026-11-22T08:00Z') })
    for (const time of ['22T09:00', '23T09:00', '', '23T09:01', '24T09:00', '25T09:00'])
      await parts.tick(at(time ? `2026-11-${time}Z` : wrong))
    await parts.close()

    expect(posts.map(({ key }) => key)).toEqual(['2026-11-22', '2026-11-23', '2026-11-24', '2026-11-25'])
  },
)

test.each(['pa#ss', 'pa/ss', '12#ss', '12?ss'])(
  'the password %s in DATABASE_URL gets advice that fits',
  (password) => {
    expect(() => readConfig({ DATABASE_URL: `postgres://u:${password}@h/x` }, { storeConfig })).toThrow(
      'percent-encode',
    )
  },
)

test('a password with a bare percent sign is kept out of the log too', () => {
  expect(secretsOf({ DATABASE_URL: 'postgres://u:100%sure@h/x' })).toContain('100%sure')
})

test('new caches go to NINES_CACHE_DIR', () => {
  expect(readConfig({ NINES_CACHE_DIR: '/cache' }, { coreConfig }).coreConfig.caches.at(-1)).toBe('/cache')
})

test('the start script replaces its shell, so that a signal from npm reaches the bot', async () => {
  const { start } = JSON.parse(readFileSync(`${ROOT}/package.json`, 'utf8')).scripts
  const shell = tied(spawn('sh', ['-c', start.replace('src/main.ts', '-p process.pid')], { env: environment({}) }))
  expect(Number(await text(shell.stdout))).toBe(shell.pid)
})

test('a closed pipe ends the program quietly', async () => {
  const child = tied(
    spawn(process.execPath, [`${ROOT}/src/main.ts`, 'help'], { cwd: import.meta.dirname, env: environment({}) }),
  )
  child.stdout.destroy()
  expect(await Promise.all([text(child.stderr), once(child, 'close')])).toEqual(['', [0, null]])
})
