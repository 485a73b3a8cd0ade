// Nines, installed by npm outside the checkout, answers from any folder and writes to nobody's.
//
// npm takes the dependencies from its cache, or else from the registry.

import { execFile, execFileSync, spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import { Client } from '@modelcontextprotocol/client'
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { TOUR } from '../../src/cli/demo.ts'
import { SUGGESTIONS } from '../../src/cli/demo-team.ts'
import { OLDEST_NODE, tooOld } from '../../src/lib/runtime/node-version.ts'
import { DEMO_ANSWERS, TOUR_ANSWERS } from '../support/demo.ts'
import { serveModel } from '../support/model-server.ts'

const ROOT = join(import.meta.dirname, '../..')
const ground = mkdtempSync(join(tmpdir(), 'nines-package-'))
afterAll(() => rmSync(ground, { recursive: true, force: true }))

const exec = (cwd: string, file: string, ...args: string[]): string =>
  execFileSync(file, args, { cwd, encoding: 'utf8', stdio: 'pipe' }).trim()
const files = (folder: string): string[] => readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort()

const tarball = (): string => join(ground, exec(ROOT, 'npm', 'pack', '--silent', '--pack-destination', ground))

/** A repository of its own, so that it has what isn't committed yet. */
function gitUrl(): string {
  const repository = join(ground, 'nines.git')
  exec(ground, 'git', 'init', '--bare', repository)
  const git = (...args: string[]) => exec(ROOT, 'git', '--git-dir', repository, '--work-tree', ROOT, ...args)
  git('add', '--all')
  git('-c', 'user.name=Ada', '-c', 'user.email=ada@example.org', 'commit', '--no-gpg-sign', '--message', 'Nines')
  return `git+${pathToFileURL(repository)}`
}

describe.each([
  ['the tarball', tarball],
  ['a git URL', gitUrl],
])('installed from %s', (_, source) => {
  const own = mkdtempSync(join(ground, 'install-'))
  const [app, elsewhere, home] = [join(own, 'app'), join(own, 'elsewhere'), join(own, 'home')]
  const installed = join(app, 'node_modules/nines')
  const packageJson = () => JSON.parse(readFileSync(join(installed, 'package.json'), 'utf8'))

  beforeAll(() => {
    for (const folder of [app, elsewhere, home]) mkdirSync(folder)
    writeFileSync(join(app, 'package.json'), '{}')
    exec(app, 'npm', 'install', '--prefer-offline', '--no-audit', source())
  })

  function run(args: readonly string[], input = '', env: NodeJS.ProcessEnv = {}) {
    const { status, stdout, stderr } = spawnSync(join(app, 'node_modules/.bin/nines'), args, {
      cwd: elsewhere,
      input,
      encoding: 'utf8',
      env: { PATH: dirname(process.execPath), HOME: home, LOCALAPPDATA: home, ...env },
    })
    return { status, stdout, stderr }
  }
  const nines = (...args: string[]) => run(args)

  test('serves MCP', async () => {
    const client = new Client({ name: 'test', version: '1' })
    const env = { PATH: dirname(process.execPath), HOME: home, LOCALAPPDATA: home }
    const command = join(app, 'node_modules/.bin/nines')
    await client.connect(new StdioClientTransport({ command, args: ['mcp'], cwd: elsewhere, env }))
    const result = await client.callTool({ name: 'explain_term', arguments: { query: 'cap' } })
    await client.close()

    expect(result.structuredContent).toMatchObject({ type: 'concept', id: 'cap' })
  })

  test('answers from another folder, and writes neither there nor into its own', () => {
    const before = files(installed)

    expect(nines('ask', '/concept cap')).toMatchObject({
      status: 0,
      stderr: '',
      stdout: expect.stringMatching(/^CAP/),
    })
    expect(nines('ask', '/budget 99.9 30d 47m')).toMatchObject({
      status: 0,
      stderr: '',
      stdout: expect.stringMatching(/^Over budget/),
    })
    // Only a symptom needs the search index, and building it would be said on stderr.
    expect(nines('ask', '/concept two nodes both think they are the primary')).toMatchObject({
      stderr: '',
      stdout: expect.stringContaining('Split brain'),
    })
    expect(files(elsewhere)).toEqual([])
    expect(files(installed)).toEqual(before)
    // It was made with a package, so nobody waits for it, and a question that only reads makes no store.
    expect(files(home).filter((path) => /library|quiz-|\.db/.test(path))).toEqual([])
  })

  test('answers all that the demo suggests, and stores nothing', () => {
    const typed = [...TOUR.map(({ say }) => say), 'yes', '/new', ...SUGGESTIONS]
    const { status, stdout, stderr } = run(['demo'], typed.join('\n'))

    expect([status, stderr]).toEqual([0, ''])
    for (const answer of [...TOUR_ANSWERS, ...DEMO_ANSWERS]) expect(stdout).toMatch(answer)
    expect([...files(elsewhere), ...files(home)].filter((path) => path.includes('nines.db'))).toEqual([])
  })

  test('has its help', () => {
    expect(nines('ask', 'do you integrate with jira?').stdout).toContain('tracker')
  })

  test.each([
    ['queue.md', 'by hand'],
    ['queue.pdf', 'from a PDF'],
    ['queue.docx', 'from Word'],
  ])('answers a question from a folder with %s', (name, words) => {
    const folder = mkdtempSync(join(ground, 'our runbooks-'))
    if (name.endsWith('.md')) writeFileSync(join(folder, name), '# Queues\n\nDrain the zebra queue by hand.')
    else cpSync(join(ROOT, 'test/features/documents', name), join(folder, name))

    expect(run(['ask', 'how do I drain the zebra queue?'], '', { NINES_DOCS_DIR: folder })).toMatchObject({
      status: 0,
      stderr: '',
      stdout: expect.stringContaining(`Drain the zebra queue ${words}`),
    })
  })

  test("keeps what it's told in the user's home", () => {
    expect(nines('ask', '/quiz daily 09:00 Europe/Berlin')).toMatchObject({ status: 0, stderr: '' })
    expect(nines('ask', 'remember: checkout is 99.9 over 30 days')).toMatchObject({ status: 0, stderr: '' })
    expect(nines('ask', '/slo').stdout).toContain('checkout')
    expect(nines('ask', '/quiz show').stdout).toContain('09:00')
    expect(files(elsewhere)).toEqual([])
    expect(files(home).filter((path) => path.endsWith('nines.db'))).toHaveLength(1)
  })

  test('logs a pasted timeline and writes its postmortem', () => {
    const said = [
      '/slo set payments 99.9 30d',
      'payments, 2026-01-15 UTC\n14:02 site down\n14:10 on-call paged\n14:30 rollback started\n14:49 recovered',
      'log it',
      'the root cause was that two primaries took writes',
      'write the postmortem',
    ]
    const lines = said.map((say) => JSON.stringify({ say, thread: 'review', now: '2026-01-15T16:00:00Z' }))
    const { status, stdout, stderr } = run(['console', '--jsonl', '--store', ':memory:'], lines.join('\n'))
    const [, , logged, , postmortem] = stdout.split('\n')

    expect([status, stderr]).toEqual([0, ''])
    expect(logged).toContain('Logged #1 on payments: 47 minutes')
    for (const part of ['47 minutes', 'rollback started', 'wo primaries took writes'])
      expect(postmortem).toContain(part)
  })

  test('lets a language model run a command, draft the postmortem and answer a question', async () => {
    const model = await serveModel()
    onTestFinished(model.close)
    model.says(
      { commands: ['/slo write for=postmortem'] },
      { text: 'The ledger was down for 47 minutes.' },
      { text: 'Probably not.' },
    )
    const said = [
      '/concept cap',
      '/slo set ledger 99.9 30d',
      '/slo log ledger 47m',
      'turn that into a write-up',
      'would retries have helped?',
    ]
    const answered = promisify(execFile)(join(app, 'node_modules/.bin/nines'), ['console', '--jsonl'], {
      cwd: elsewhere,
      env: { PATH: dirname(process.execPath), HOME: home, LOCALAPPDATA: home, ...model.env },
    })
    answered.child.stdin?.end(said.map((say) => JSON.stringify({ say, thread: 'review' })).join('\n'))
    const [card, , , postmortem, answer] = (await answered).stdout.split('\n')

    expect(card).toContain('CAP theorem')
    expect(postmortem).toMatch(/# Postmortem.*Drafted by a language model.*The ledger was down for 47 minutes/)
    expect(answer).toMatch(/Probably not.*A language model wrote this answer/)
    expect(model.requests).toHaveLength(3)
  })

  test('knows the commit that it was made from', () => {
    expect(nines('--version').stdout).toMatch(/^nines [\d.]+ \([\da-f]{7,}(?:-dirty)?\)\n$/)
  })

  test('speaks of `nines`, not of `npm start`', () => {
    for (const args of [['help'], ['ask'], ['backup'], ['dance']]) {
      const { stdout, stderr } = nines(...args)
      expect(stdout + stderr).toContain('nines')
      expect(stdout + stderr).not.toContain('npm start')
    }
  })

  test('has neither tests nor training lines, and asks for the Node that it checks for', () => {
    expect(files(installed).filter((path) => /^(?:test|src|weights\/training)|\.ts$/.test(path))).toEqual([])
    expect(packageJson().engines.node).toBe(`>=${OLDEST_NODE}`)
    expect(tooOld('24.9.0')).toBe('Nines needs Node 26 or later, and this is Node 24.9.0.')
    expect(tooOld('26.0.0')).toBeUndefined()
  })
})

test('an old Node refuses to build the package, and says why', () => {
  const old = 'data:text/javascript,Object.defineProperty(process.versions, "node", { value: "20.20.2" })'
  const { status, stderr } = spawnSync(process.execPath, ['--import', old, 'scripts/prepare.js'], {
    cwd: ROOT,
    encoding: 'utf8',
    env: { npm_package_resolved: 'git+file:///nines' },
  })

  expect([status, stderr.trim()]).toEqual([1, tooOld('20.20.2')])
})
