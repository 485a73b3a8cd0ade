// Every view of a budget agrees on what a reading has found.

import { Client, InMemoryTransport } from '@modelcontextprotocol/client'
import { expect, test } from 'vitest'
import { createServers } from '../../../adapters/mcp/app.ts'
import { type Tool, toolsOf } from '../../../adapters/mcp/tools.ts'
import type { Call } from '../../../src/core/call.ts'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import { commands } from '../../../src/features/index.ts'
import { finds } from '../../support/readings.ts'
import { openWatchingTeam } from './team.ts'

test.each([
  ['09:00-09:30 50%', 'yes', /^Yes/, 'Met'],
  ['09:00-09:30 ?', 'yes', /^Yes/, 'Met'],
  ['08:00-09:30 50%', 'depends', /^That depends/, 'Missed'],
  ['08:00-09:30 ?', 'depends', /^That depends/, "Can't tell"],
  ['-? ?', 'depends', /^That depends/, "Can't tell"],
])('chat, the report, MCP and the gate agree on %s', async (phases, verdict, opening, result) => {
  const team = await openWatchingTeam({ orders: ['/slo set checkout 99.9 calendar month', '/slo watch'] })
  await team.say('06-03 10:00', '50% failed from 08:00 or 09:00 until 09:30', { thread: 't1' })
  team.model.reads(finds({ outages: [phases] }))
  const gate = await team.gate()
  const calls = (toolsOf(commands).slo_status as Tool).calls({ slo: 'checkout' }) as unknown as Call[]
  const mcp = await Promise.all(calls.map(team.read))
  const report = (await team.send('/slo report')).answer

  expect(gate.verdict).toBe(verdict)
  for (const text of [gate.message, await team.ask('/slo deploy'), ...mcp.slice(1).map((each) => plainReply(each))])
    expect(text).toMatch(opening)
  expect(mcp).toMatchObject(Array(2).fill({ answer: { unconfirmed: gate.unconfirmed } }))
  expect(report).toMatchObject({ slos: [{ unconfirmed: gate.unconfirmed }] })
  expect(JSON.stringify(report)).toContain(`| checkout | ${result}`)
})

test("an assistant's figures count the talk that its verdict has just had read", async () => {
  const team = await openWatchingTeam()
  await team.say('05-03 10:00', 'checkout was down 09:00-09:30')
  team.setClock('05-03 10:01')
  team.model.reads(finds({ outages: ['09:00-09:30 100%'] }))
  const [near, far] = InMemoryTransport.createLinkedPair()
  await createServers(team.main.bot, ['channel'])(() => team.askerIn({})).connect(far)
  const client = new Client({ name: 'test', version: '1' })
  await client.connect(near)
  const { content } = await client.callTool({ name: 'slo_status', arguments: {} })
  await client.close()

  expect(JSON.stringify(content)).toContain('13 minutes left')
  expect(JSON.stringify(content)).not.toContain('no downtime')
})
