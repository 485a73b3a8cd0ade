// Real clients list and call every tool, over HTTP and over standard input and output.

import { join } from 'node:path'
import { createMCPClient } from '@ai-sdk/mcp'
import { Experimental_StdioMCPTransport } from '@ai-sdk/mcp/mcp-stdio'
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio'
import { describe, expect, onTestFinished, test } from 'vitest'
import { sloCall } from '../../../src/core/call.ts'
import { runProcess } from '../../cli/running/command-line.ts'
import { FILES, folderWith, openArchive } from '../../features/documents/archive.ts'
import { direct, freshSqlite, rowsIn } from '../../support/stores.ts'
import { asker } from '../../support/world.ts'
import { callTool, clientOf, openApi, REVISIONS } from './run-api.ts'

/** Each tool's arguments, and what its result has. */
const ANYWHERE = {
  explain_term: [{ query: 'split brain' }, 'Consistency in partitioned networks'],
  error_budget: [{ target: 99.9, outages: '47m' }, 'budget = (1 − 0.999) × 30 days = 43m12s'],
  calculate: [{ name: 'littles-law', values: { rate: '250 rps', time: '40ms' } }, '10 in flight'],
} as const
const OF_DOCUMENTS = {
  search_documents: [{ query: 'ORA-01000' }, 'postmortems/2025-03-12-checkout.md'],
  read_document: [{ path: 'runbooks/restore.md' }, 'velero restore create'],
} as const
const OF_CHANNEL = {
  slo_status: [{}, 'Your policy: Fixes only below a quarter.'],
  list_incidents: [{ period: 'all' }, '#1'],
  get_review: [{ incident: 1 }, 'the disk filled up'],
  get_audit_log: [{}, '#1'],
  list_actions: [{ owner: 'Mia' }, 'add a disk alert'],
} as const
const ALL = { ...ANYWHERE, ...OF_DOCUMENTS, ...OF_CHANNEL }

async function openApiWithRecord(files: Record<string, string> = FILES) {
  const store = await freshSqlite()
  const api = await openApi({ store, folder: (await openArchive(files)).folder })
  await api.chat.say(
    '/slo set checkout 99.9 30d || /slo policy Fixes only below a quarter. || /slo log checkout 14:02-14:19 || cause: the disk filled up || /slo note action: add a disk alert owner=Mia',
  )
  return { ...api, store, mine: await api.token() }
}

const stdioOf = (env: Record<string, string>) => ({
  command: process.execPath,
  args: [join(import.meta.dirname, '../../../src/main.ts'), 'mcp'],
  cwd: import.meta.dirname,
  env,
})

async function expectTools(client: ReturnType<typeof clientOf>, revision: string, expected: Partial<typeof ALL>) {
  const { tools } = await client.listTools()

  expect(client.getNegotiatedProtocolVersion()).toBe(revision)
  expect(tools.map(({ name }) => name)).toEqual(Object.keys(expected))
  expect(tools.filter(({ annotations }) => !annotations?.readOnlyHint)).toEqual([])
  expect(JSON.stringify(tools).length).toBeLessThan(12_000)
  for (const [name, [args, shown]] of Object.entries(expected))
    expect(await callTool(client, name, args), name).toMatchObject({
      isError: false,
      text: expect.stringContaining(shown),
      data: { type: expect.any(String), reply: expect.any(String) },
    })
}

describe.each(REVISIONS)('the official client, in revision %s,', (revision) => {
  test('lists and calls every tool over HTTP', async () => {
    const team = await openApiWithRecord()
    await expectTools(await team.connect(team.mine, revision), revision, ALL)
  })

  test('lists and calls the tools that need no channel over stdio', async () => {
    const client = clientOf(revision)
    await client.connect(new StdioClientTransport(stdioOf({ NINES_DOCS_DIR: folderWith(FILES) })))
    onTestFinished(() => client.close())
    await expectTools(client, revision, { ...ANYWHERE, ...OF_DOCUMENTS })
  })
})

test.for(['HTTP', 'stdio'])('a second client lists and calls every tool over %s', async (way) => {
  const { url, headersOf, mine } = await openApiWithRecord()
  const client = await createMCPClient({
    transport:
      way === 'HTTP'
        ? { type: 'http', url: `${url}/mcp`, headers: headersOf(mine) }
        : new Experimental_StdioMCPTransport(stdioOf({})),
  })
  onTestFinished(() => client.close())
  const tools = await client.tools()
  const expected = way === 'HTTP' ? ALL : ANYWHERE

  expect(Object.keys(tools)).toEqual(Object.keys(expected))
  for (const [name, [args, shown]] of Object.entries(expected))
    expect(JSON.stringify(await tools[name]?.execute(args, {} as never))).toContain(shown)
})

test('stdio only carries the protocol, and answers although its input has ended', async () => {
  const hello = { protocolVersion: REVISIONS[0], capabilities: {}, clientInfo: { name: 'test', version: '1' } }
  const lines = [
    { id: 1, method: 'initialize', params: hello },
    { method: 'notifications/initialized' },
    { id: 2, method: 'tools/call', params: { name: 'search_documents', arguments: { query: 'ORA-01000' } } },
  ].map((message) => `${JSON.stringify({ jsonrpc: '2.0', ...message })}\n`)
  const env = { NINES_DOCS_DIR: folderWith({ ...FILES, 'broken.pdf': 'no PDF' }), NINES_DOCS_CHANNELS: 'C7' }
  const { status, stdout } = await runProcess(['mcp'], env, lines.join(''))
  const answers = stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))

  expect([status, answers.map(({ id }) => id)]).toEqual([0, [1, 2]])
  expect(stdout).toContain('too many open cursors')
})

test('every calculator says what it takes', async () => {
  const team = await openApiWithRecord()
  const client = await team.connect(team.mine)
  const { inputSchema } = (await client.listTools()).tools.find(({ name }) => name === 'calculate') ?? {}
  const names = (inputSchema?.properties?.name as { enum: string[] } | undefined)?.enum ?? []

  expect(names).toEqual(expect.arrayContaining(['quorum', 'budget burn', 'availability compose']))
  for (const name of names) expect((await callTool(client, 'calculate', { name })).text).toMatch(/Its values:\n- \w+/)
})

test('bad arguments get an error that says what is wrong', async () => {
  const team = await openApiWithRecord()
  const client = await team.connect(team.mine)

  for (const [name, args, said] of [
    ['error_budget', {}, 'target'],
    ['error_budget', { target: '99.9', outage: '47m' }, 'Unrecognized key: "outage"'],
    ['error_budget', { target: 120 }, "can't be over 100%"],
    ['calculate', { name: 'quorum', values: { r: 2 } }, '"asks":["n"]'],
    ['calculate', { name: 'quorum', values: { n: 3, colour: 'red' } }, "There's no option “colour”"],
    ['calculate', { name: 'slo forget' }, 'name'],
    ['explain_term', { query: 'blorf' }, "don't know"],
    ['explain_term', { query: 'x'.repeat(5000) }, '4000'],
    ['explain_term', { query: 'cap', page: 2 }, "There's no page 2"],
    ['read_document', { path: '../../etc/passwd' }, 'no document with that path'],
    ['slo_status', { slo: 'billing' }, 'One of: checkout'],
    ['get_review', { incident: 99 }, '99'],
  ] as const)
    expect
      .soft(await callTool(client, name, args), JSON.stringify(args).slice(0, 80))
      .toMatchObject({ isError: true, text: expect.stringContaining(said) })
})

test('a long document comes whole, in pages of at most 40,000 characters, with its secrets masked', async () => {
  const steps = Array.from({ length: 1500 }, (_, at) => `Step ${at} is to run "drain ${at}" on the "blue" pool.`)
  const team = await openApiWithRecord({ 'long.md': `# Drain\n\nUse password=hunter2Xy9z\n\n${steps.join('\n\n')}` })
  const client = await team.connect(team.mine)
  const pages = [await callTool(client, 'read_document', { path: 'long.md' })]
  while (pages.at(-1)?.text.includes('Call again'))
    pages.push(await callTool(client, 'read_document', { path: 'long.md', page: pages.length + 1 }))
  const whole = pages
    .map(({ text }) => text.replace(/\n\n\(Page .*$/, ''))
    .join(' ')
    .replace(/\s+/g, ' ')

  expect(pages.length).toBeGreaterThan(3)
  expect(Math.max(...pages.map(({ size }) => size))).toBeLessThanOrEqual(40_000)
  expect(steps.filter((step) => !whole.includes(step))).toEqual([])
  expect(whole).toContain('password=<masked-secret>')
})

test('the status names an unconfirmed outage', async () => {
  const team = await openApiWithRecord()
  await team.chat.say('^checkout was down yesterday from 09:00 to 09:40')

  expect((await callTool(await team.connect(team.mine), 'slo_status')).text).toContain('the unconfirmed #2')
})

test('the status says what its verdict is about', async () => {
  const api = await openApi()
  await api.chat.say('/slo set checkout 99.9 30d')

  expect((await callTool(await api.connect(await api.token()), 'slo_status')).text).toContain('Can you deploy? Yes')
})

test("each incident has its share of its SLO's budget, and the worst has the largest", async () => {
  const api = await openApi()
  await api.chat.say(
    '/slo set checkout 99.9 30d || /slo set search 99.5 30d || /slo log search yesterday 54m || ^/slo log checkout Monday 21m36s',
  )
  const { text, data } = await callTool(await api.connect(await api.token()), 'list_incidents')

  expect(text).toContain('The worst was #2 on checkout')
  expect(data).toMatchObject({
    incidents: [
      { name: 'checkout', spentRatio: 0.5 },
      { name: 'search', spentRatio: 0.25 },
    ],
  })
})

test('a comparison comes with the sources of both terms', async () => {
  const api = await openApi()
  const { text } = await callTool(await api.connect(await api.token()), 'explain_term', { query: 'rto vs rpo' })

  expect(text).toMatch(/Sources for RTO.*https:.*Sources for RPO.*https:/s)
})

test('no tool or route changes the store, and a call that would is refused', async () => {
  const team = await openApiWithRecord()
  const tables = Object.keys(await rowsIn(team.store))
  const everything = () => Promise.all(tables.map((table) => direct(team.store, `select * from ${table}`)))
  const before = await everything()
  const client = await team.connect(team.mine)
  for (const [name, [args]] of Object.entries(ALL)) await callTool(client, name, args)
  await callTool(client, 'slo_status', { slo: 'checkout', period: 'this month' })
  await team.gate(team.mine, 'min=10')
  const { answer } = await team.bot.read(sloCall('forget', { name: 'checkout' }), asker())

  expect(answer.code).toBe('not-yours')
  expect(await everything()).toEqual(before)
})

test('no tool asks the language model', async () => {
  let asked = 0
  const api = await openApi(
    {},
    {
      withModel(_, use) {
        asked++
        return use(undefined)
      },
    },
  )
  const client = await api.connect(await api.token())
  asked = 0
  for (const [name, [args]] of Object.entries(ALL)) await callTool(client, name, args)

  expect(asked).toBe(0)
})

test("an SLO's status names the exclusion that has opened its gate", async () => {
  const { chat, mine, connect } = await openApiWithRecord()
  await chat.say('/slo policy min=10 || /slo log checkout 10:00-12:00')
  await chat.agree('/slo exclude 2 the CDN')

  expect((await callTool(await connect(mine), 'slo_status')).text).toContain('leaves out the excluded #2')
})
