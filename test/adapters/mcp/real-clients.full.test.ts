// What assistants and people really send: loose arguments, a slash at the end, and a token in place of its id.

import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { FRIDAY } from '../../support/channel.ts'
import { freshSqlite, rowsIn } from '../../support/stores.ts'
import { callTool, openApi } from './run-api.ts'

const VALUES = { rate: '250 rps', time: '40ms' }

async function connected() {
  const api = await openApi()
  await api.chat.say('/slo set checkout 99.9 || /slo log checkout 14:02-14:19 || action: add a disk alert')
  return api.connect(await api.token())
}

test.each([
  ['error_budget', { target: 99.9, window: null, page: null }, { target: '99.9' }],
  ['error_budget', { target: '99.9', page: '1' }, { target: '99.9' }],
  ['list_actions', { overdue: 'true' }, { overdue: true }],
  ['list_actions', { overdue: 'false', owner: null }, {}],
  ['calculate', { name: 'littles-law', values: JSON.stringify(VALUES) }, { name: 'littles-law', values: VALUES }],
  ['calculate', { name: 'littles-law', values: { ...VALUES, count: null } }, { name: 'littles-law', values: VALUES }],
  ['calculate', { name: 'littles-law', values: null }, { name: 'littles-law' }],
])('%s reads %j as it was meant', async (tool, sent, meant) => {
  const client = await connected()

  expect(await callTool(client, tool, sent)).toEqual({ ...(await callTool(client, tool, meant)), isError: false })
})

test.each([
  ['error_budget', { target: null }, 'target'],
  ['error_budget', { target: '99.9', outage: '47m' }, 'outage'],
  ['list_actions', { overdue: 'maybe' }, 'overdue'],
  ['calculate', { name: 'quorum', values: '{"nodes":' }, 'values'],
])('%s still refuses %j', async (tool, sent, named) => {
  expect(await callTool(await connected(), tool, sent)).toMatchObject({
    isError: true,
    text: expect.stringContaining(named),
  })
})

test('the schemas are plain, and the descriptions short', async () => {
  const client = await connected()
  const { tools } = await client.listTools()

  expect(JSON.stringify(tools)).not.toMatch(/"(?:propertyNames|anyOf|oneOf|allOf|\$ref|const|exclusiveMinimum)"/)
  expect(tools.filter(({ description = '' }) => description.length > 2000)).toEqual([])
  expect(tools[0]?.inputSchema).toMatchObject({ properties: { query: { type: 'string' } }, required: ['query'] })
  expect((await callTool(client, 'calculate')).text).toMatch(/^- littles-law: \w/m)
})

test('an address may end in a slash', async () => {
  const { url, token, headersOf } = await openApi()
  const headers = {
    ...headersOf(await token()),
    'content-type': 'application/json',
    accept: 'application/json, text/event-stream',
  }
  const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'tools/list' })

  expect(await (await fetch(`${url}/mcp/`, { method: 'POST', headers, body })).text()).toContain('explain_term')
})

test("the manual's line for stdio has an absolute folder, since npm starts Nines in its checkout", () => {
  const manual = readFileSync(new URL('../../../docs/integrations.md', import.meta.url), 'utf8')

  expect(manual).toMatch(/absolute[^\n]*\n\n.*NINES_DOCS_DIR=\//)
})

test.each(['revoke %', 'revoke id=%', 'revoke `%`'])(
  "/nines token %s ends a leaked token, and doesn't repeat it",
  async (words) => {
    const store = await freshSqlite()
    const { chat, token, gate } = await openApi({ store })
    await chat.say('/slo set checkout 99.9')
    const secret = await token()
    const command = `/nines token ${words.replace('%', secret)}`
    const elsewhere = await chat.send({ command }, { workspace: 'W2' })
    expect((await gate(secret)).status).toBe(200)
    const revoked = await chat.send({ command }, { person: 'U2', place: 'C2' })

    expect([revoked.text, (await gate(secret)).status]).toEqual([expect.stringContaining("I've revoked"), 401])
    expect(JSON.stringify([elsewhere, revoked, await rowsIn(store)])).not.toContain(secret.slice(10, 30))
  },
)

test("a token ends for good if it's used while its owner is away, and otherwise works again once they're back", async () => {
  const { chat, token, gate, platforms, setClock } = await openApi()
  const workspace = 'slack:T1'
  let isIn = false
  platforms.slack = { member: async () => (isIn ? ({} as never) : undefined) }
  await chat.say('/slo set checkout 99.9', { workspace })
  const [used, unused] = [await token({ workspace }), await token({ workspace, person: 'U2' })]
  expect((await gate(used)).status).toBe(401)
  isIn = true
  setClock(FRIDAY.now.add({ minutes: 2 }))

  expect([(await gate(used)).status, (await gate(unused)).status]).toEqual([401, 200])
})
