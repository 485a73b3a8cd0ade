// While Nines can't save what it's told, the gate and /readyz answer 503. Both recover by themselves.

import { execFileSync, spawnSync } from 'node:child_process'
import { setTimeout as sleep } from 'node:timers/promises'
import { sql } from 'kysely'
import { describe, expect, onTestFinished, test } from 'vitest'
import type { Db } from '../../../src/store/table.ts'
import { byHttp, SIGNING_SECRET } from '../../adapters/slack/deliver.ts'
import { payload } from '../../adapters/slack/payloads.ts'
import { startSlack } from '../../adapters/slack/server.ts'
import { BOT_TOKEN } from '../../adapters/slack/web-api.ts'
import { direct } from '../../support/direct.ts'
import { openPort } from '../../support/port.ts'
import { hasPostgres, startPostgres } from '../../support/postgres.ts'
import { openTeam } from '../../support/team.ts'
import { type Program, startProgram } from './child.ts'

const hasPrlimit = spawnSync('prlimit', ['--version']).status === 0

interface Database {
  readonly env: Record<string, string>
  setWritable(isWritable: boolean, program: Program): Promise<unknown>
}

const sqliteWithSizeLimit = async (): Promise<Database> => ({
  env: {},
  setWritable: async (isWritable, { pid }) =>
    execFileSync('prlimit', [`--pid=${pid}`, `--fsize=${isWritable ? 'unlimited' : 40_000}:`]),
})

/** The setting holds for a whole server, so the shared one won't do. */
async function readOnlyPostgres(): Promise<Database> {
  const server = await startPostgres()
  onTestFinished(server.stop)
  const config = { engine: 'postgres', url: await server.fresh() } as const
  return {
    env: { DATABASE_URL: config.url },
    async setWritable(isWritable) {
      await direct(config, `alter system set default_transaction_read_only = ${!isWritable}`)
      await direct(config, 'select pg_reload_conf()')
    },
  }
}

async function serve({ env }: Database) {
  const slack = await startSlack()
  onTestFinished(() => slack.close())
  const { channel, people } = slack.api
  await slack.api.act('conversations.join', { channel })
  const { answer } = slack.api
  slack.api.answer = async (method, ...rest) =>
    method === 'conversations.members' ? { body: { ok: true, members: [people.ada] } } : answer(method, ...rest)
  const program = await startProgram({
    ...env,
    SLACK_API_URL: slack.apiUrl,
    SLACK_BOT_TOKEN: BOT_TOKEN,
    SLACK_SIGNING_SECRET: SIGNING_SECRET,
    NINES_API_PORT: '0',
  })
  onTestFinished(() => program[Symbol.asyncDispose]() as Promise<void>)
  const { api } = await program.logged('ready')

  /** Resolves to the reply, which comes in the acknowledgement or after it. */
  async function type(command: string, text: string): Promise<string> {
    const before = slack.sent.length
    const response_url = slack.responseUrl({ person: people.ada })
    const fields = { command, text, response_url, channel_id: channel, user_id: people.ada }
    const acknowledged = await byHttp(() => program.port).command(payload('slash-command', fields))
    if (acknowledged.text) return JSON.stringify(acknowledged)
    // The bot's lookups of the channel come before its reply.
    const replies = () => slack.sent.slice(before).filter(({ via }) => via !== 'api')
    await expect.poll(() => replies().length).toBeGreaterThan(0)
    return JSON.stringify(replies())
  }

  return {
    program,
    type,
    readyz: async () => (await fetch(`http://127.0.0.1:${program.port}/readyz`)).status,
    gate: async (token = '') =>
      (await fetch(`http://127.0.0.1:${api}/v1/deploy?slo=shop`, { headers: { authorization: `Bearer ${token}` } }))
        .status,
  }
}

describe.each([
  ...(hasPrlimit ? [{ name: "SQLite whose files can't grow", open: sqliteWithSizeLimit }] : []),
  ...(hasPostgres ? [{ name: 'a read-only PostgreSQL', open: readOnlyPostgres }] : []),
])('on $name', ({ open }) => {
  test('the gate and /readyz answer 503, and deploys wait for a word on the lost report', async () => {
    const database = await open()
    const { program, type, readyz, gate } = await serve(database)
    await type('/nines', 'zone UTC')
    await type('/slo', 'set shop 99.9')
    const token = (await type('/nines', 'token')).match(/nines_pat_\w+/)?.[0]
    expect([await gate(token), await readyz()]).toEqual([200, 200])

    await database.setWritable(false, program)
    await expect.poll(readyz).toBe(503)
    expect(await gate(token)).toBe(503)
    expect(await type('/slo', 'log shop 2h')).toContain("I haven't saved that")
    expect(await type('/slo', 'deploy')).toContain('I may have missed an outage')
    expect(await type('/concept', 'cap')).toContain('CAP theorem')
    expect([await gate(token), await readyz()]).toEqual([503, 503])

    await database.setWritable(true, program)
    await expect.poll(readyz).toBe(200)
    expect(await gate(token)).toBe(409)
    expect(await type('/slo', 'deploy')).toContain('It was nothing')
    expect(await type('/slo', 'log shop 2h')).toContain('Logged')
  })

  test('a tick that keeps failing is logged once', async () => {
    const database = await open()
    const { program } = await serve(database)
    await database.setWritable(false, program)
    await sleep(7000)

    const problems = program.lines.flatMap(({ msg, message }) => (message ? `${msg}: ${message}` : []))
    expect(problems).toEqual([...new Set(problems)])
  })
})

describe('on a full SQLite file, in which small changes still fit', () => {
  // The limit belongs to a connection, so it has to be set on the bot's own.
  const pragmas = (db: Db) => ({ run: (statement: string) => sql.raw(statement).execute(db) })

  test('the gate says why it has no verdict, until there is room again', async () => {
    const team = await openTeam({}, { expectsFaults: true })
    const { run } = (await team.parts.store()).use(pragmas)
    await team.say('/slo set shop 99.9')
    const { gate } = await openPort(team, { owner: team.askerOf({}), now: () => team.askerOf({}).now })

    await run('vacuum')
    await run('pragma max_page_count = 1')
    const refused = await gate()
    expect(refused.status).toBe(503)
    expect(await refused.text()).toContain("can't save")

    await run('pragma max_page_count = 1000000')
    expect((await gate()).status).toBe(200)
  })
})
