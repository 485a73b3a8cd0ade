// The subcommands and the service, through the real process.

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createInterface } from 'node:readline'
import { text } from 'node:stream/consumers'
import { describe, expect, inject, onTestFinished, test } from 'vitest'
import { readEnvironment } from '../../src/cli/config.ts'
import { ROOT } from '../../src/lib/runtime/paths.ts'
import { openStore } from '../../src/store/store.ts'
import { startDiscord } from '../adapters/discord/server.ts'
import { APPLICATION, TOKEN } from '../adapters/discord/world.ts'
import { SIGNING_SECRET } from '../adapters/slack/deliver.ts'
import { startSlack } from '../adapters/slack/server.ts'
import { BOT_TOKEN } from '../adapters/slack/web-api.ts'
import { temporaryFolder, withRunbook } from '../support/chat.ts'
import { tied } from '../support/children.ts'
import { hasPostgres } from '../support/postgres.ts'

type Env = NodeJS.ProcessEnv

const SERVICE = { HOST: '127.0.0.1', PORT: '0', NINES_API_PORT: '0' }

function launch(args: readonly string[], settings: Env) {
  const { NODE_COMPILE_CACHE } = process.env
  const env = { NODE_COMPILE_CACHE, DATA_DIR: temporaryFolder(), ...settings }
  const child = tied(spawn(process.execPath, ['src/main.ts', ...args], { cwd: ROOT, env }))
  onTestFinished(() => void child.kill('SIGKILL'))
  return child
}

async function run(args: readonly string[], env: Env = {}, input = '') {
  const child = launch(args, env)
  child.stdin.end(input)
  const [out, errors, [code]] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'exit')])
  return { code, output: out + errors }
}

async function serve(env: Env) {
  const child = launch([], { ...SERVICE, ...env })
  const [exited, errors] = [once(child, 'exit'), text(child.stderr)]
  for await (const line of createInterface(child.stdout)) {
    const { msg, api } = JSON.parse(line)
    if (msg !== 'ready') continue
    const stop = async (signal: NodeJS.Signals): Promise<number> => child.kill(signal) && (await exited)[0]
    return { api: `http://127.0.0.1:${api}`, stop }
  }
  throw new Error(await errors)
}

const says = (words: string, code = 0) => ({ code, output: expect.stringContaining(words) })

test('the prompt, the manifest, doctor and mcp work', async () => {
  const lines = '/budget 99.9 30d 47m\n/quiz practice\n/nines search disk almost full\n'
  const clientInfo = { name: 'test', version: '1' }
  const requests = [
    { id: 1, method: 'initialize', params: { protocolVersion: '2025-06-18', capabilities: {}, clientInfo } },
    { id: 2, method: 'tools/call', params: { name: 'search_documents', arguments: { query: 'disk almost full' } } },
  ].map((request) => `${JSON.stringify({ jsonrpc: '2.0', ...request })}\n`)
  const [prompt, manifest, doctor, mcp] = await Promise.all([
    run([], withRunbook(), lines),
    run(['manifest']),
    run(['doctor']),
    run(['mcp'], withRunbook(), requests.join('')),
  ])

  expect(prompt).toMatchObject({
    code: 0,
    output: expect.stringMatching(/Over budget.*Quiz.*From Disk almost full/s),
  })
  expect(manifest).toMatchObject(says('/quiz'))
  expect(manifest).toMatchObject(says('/slo'))
  expect(doctor).toMatchObject(says('Everything looks good'))
  expect(mcp).toMatchObject(says('From Disk almost full'))
})

test('the service connects to both platforms, and its gate stays shut without an SLO', async () => {
  const [slack, discord] = await Promise.all([startSlack(), startDiscord()])
  onTestFinished(slack.close)
  onTestFinished(discord.stop)
  const env = {
    DATA_DIR: temporaryFolder(),
    SLACK_API_URL: slack.apiUrl,
    SLACK_BOT_TOKEN: BOT_TOKEN,
    SLACK_SIGNING_SECRET: SIGNING_SECRET,
    DISCORD_API_URL: discord.url,
    DISCORD_APPLICATION_ID: APPLICATION,
    DISCORD_TOKEN: TOKEN,
  }
  const store = await openStore(readEnvironment(env).store)
  const token = await store.tokens.create({ workspace: 'console', place: 'ops', person: 'ada', at: Date.now() })
  await store.close()

  expect(await run(['register'], env)).toMatchObject({ code: 0 })
  expect(discord.commands().map(({ name }) => name)).toContain('quiz')
  const service = await serve(env)
  await discord.probe()
  const gate = await fetch(`${service.api}/v1/deploy`, { headers: { authorization: `Bearer ${token}` } })

  expect([gate.status, await gate.text()]).toEqual([400, expect.stringContaining('Save an SLO first')])
  expect(await service.stop('SIGTERM')).toBe(0)
})

interface Database {
  readonly env: Env
}

async function inSqlite(): Promise<Database> {
  const folder = temporaryFolder()
  return { env: { DATA_DIR: folder } }
}

async function inPostgres(): Promise<Database> {
  const url = await (await fetch(inject('postgres'))).text()
  return { env: { DATABASE_URL: url } }
}

describe.each([
  { engine: 'SQLite', create: inSqlite, skip: false },
  { engine: 'PostgreSQL', create: inPostgres, skip: !hasPostgres },
])('in $engine', ({ create, skip }) => {
  test('a new database works, and survives a killed service', { skip }, async () => {
    const { env } = await create()

    expect(await run(['ask', '/quiz daily 09:00 UTC'], env)).toMatchObject(says('Set.'))
    await (await serve(env)).stop('SIGKILL')
    expect(await run(['ask', '/quiz show'], env)).toMatchObject(says('at 09:00 UTC'))
  })

  test('the service starts on a new database', { skip }, async () => {
    const service = await serve((await create()).env)

    expect(await service.stop('SIGTERM')).toBe(0)
  })
})
