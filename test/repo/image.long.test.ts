// What the image is made of and what it runs, as its Dockerfile has it, without a container: from the folders that it copies alone.

import { execSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, globSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { CLOSED } from '../support/closed-port.ts'

const ROOT = join(import.meta.dirname, '../..')
const [bundling = [], lines = []] = readFileSync(join(ROOT, 'Dockerfile'), 'utf8')
  .replace(/\\\n\s*/g, '')
  .split(/^FROM /m)
  .slice(1)
  .map((stage) => stage.split('\n'))
const of = (keyword: string, stage = lines): string[] =>
  stage.filter((line) => line.startsWith(`${keyword} `)).map((line) => line.slice(keyword.length + 1))
const commandOf = (json = ''): string[] => JSON.parse(json.slice(json.indexOf('['))) as string[]

let bundled: string
let app: string
let data: string
const env = (more: Readonly<Record<string, string>> = {}): Record<string, string> => ({
  PATH: `${dirname(process.execPath)}:${process.env.PATH ?? ''}`,
  HOME: data,
  NODE_ENV: 'production',
  DATA_DIR: data,
  ...more,
})

/** A folder with what a stage copies, and with this checkout's packages. */
function copyStage(stage: string[]): string {
  const folder = mkdtempSync(join(tmpdir(), 'nines-app-'))
  for (const copy of of('COPY', stage)) {
    const source = copy.startsWith('--from=bundle ') ? bundled : ROOT
    const patterns = copy.replace('--from=bundle /app/', '').split(' ').slice(0, -1)
    for (const each of globSync(patterns, { cwd: source }))
      cpSync(join(source, each), join(folder, each), { recursive: true })
  }
  mkdirSync(join(folder, 'node_modules'))
  for (const name of readdirSync(join(ROOT, 'node_modules')))
    if (name !== '.cache') symlinkSync(join(ROOT, 'node_modules', name), join(folder, 'node_modules', name))
  return folder
}

beforeAll(() => {
  data = mkdtempSync(join(tmpdir(), 'nines-data-'))
  bundled = copyStage(bundling)
  for (const step of of('RUN', bundling)) if (step.startsWith('node ')) execSync(step, { cwd: bundled, env: env() })
  app = copyStage(lines)
})
afterAll(() => {
  for (const folder of [bundled, app, data]) rmSync(folder, { recursive: true, force: true })
})

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address() as { port: number }
  server.close()
  await once(server, 'close')
  return port
}

test('the bundle of the first stage fits the sources of the second', () => {
  const script = "console.log((await import('./src/lib/runtime/bundle.ts')).findBundle())"

  expect(spawnSync(process.execPath, ['-e', script], { cwd: app, encoding: 'utf8' }).stdout).toContain(
    'subcommands.js',
  )
})

test('the build warms every cache, as the user who runs the bot', () => {
  const steps = of('RUN').filter((step) => step.includes('node src/'))

  expect(steps.length).toBeGreaterThan(0)
  for (const step of steps) {
    const { status, stderr } = spawnSync('sh', ['-c', step], { cwd: app, env: env(), encoding: 'utf8' })
    expect([step, status, stderr]).toEqual([step, 0, ''])
    expect(lines.indexOf(`RUN ${step}`)).toBeGreaterThan(lines.indexOf('USER 1000:1000'))
  }
  expect(readdirSync(join(app, 'node_modules/.cache/nines')).map((name) => name.split('-')[0])).toEqual([
    'compiled',
    'library',
    'questions',
  ])
})

test("its user is a number, as Kubernetes' runAsNonRoot needs", () => {
  expect(of('USER')).toEqual([expect.stringMatching(/^[1-9]\d*:\d+$/)])
})

test("Compose doesn't take PostgreSQL's temporary first server for the real one", () => {
  expect(readFileSync(join(ROOT, 'compose.yaml'), 'utf8')).toContain('pg_isready -h 127.0.0.1')
})

test('what it runs starts, is found healthy by its own check, and ends well when it is told to', async () => {
  const port = await freePort()
  // A platform that is not there: what starts does not wait for it.
  const given = env({
    PORT: `${port}`,
    SLACK_BOT_TOKEN: 'xoxb-0-image',
    SLACK_SIGNING_SECRET: 'a'.repeat(32),
    SLACK_API_URL: `http://${CLOSED}/api/`,
  })
  const [file = '', ...args] = commandOf(of('CMD')[0])
  const [check = '', ...checked] = commandOf(of('HEALTHCHECK')[0])
  const healthy = (): boolean => spawnSync(check, checked, { cwd: app, env: given }).status === 0

  expect(healthy()).toBe(false)
  const child = spawn(file, args, { cwd: app, env: given, stdio: 'ignore' })
  const ended = once(child, 'close')
  try {
    let tries = 0
    while (!healthy() && ++tries < 100) await pause(100)
    expect(healthy()).toBe(true)
  } finally {
    child.kill('SIGTERM')
  }
  expect(await ended).toEqual([0, null])
})
