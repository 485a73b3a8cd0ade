// An assistant gets the verdict that chat and the gate give, at a policy's minimum and past an outage that isn't logged.

import { expect, test } from 'vitest'
import { callTool, openApi, REVISIONS } from './run-api.ts'

async function verdictsAfter(said: string) {
  const api = await openApi()
  await api.chat.say(`/slo set api 99.9 30d || /slo policy Below 25% left, only fixes ship. || ${said}`)
  const token = await api.token()
  return {
    mcp: (await callTool(await api.connect(token, REVISIONS[0]), 'slo_status')).text,
    gate: (await api.gate(token)).status,
    chat: (await api.chat.say('^/slo deploy')).text,
  }
}

// The budget is 2,592 seconds, so 25% is left after 1,944.
test.each([
  [1945, 'No, hold releases. Your policy needs 25%', false],
  [1944, 'Yes, you can deploy', true],
  [1943, 'Yes, you can deploy', true],
])('after %i seconds, all three say "%s"', async (seconds, verdict, isOpen) => {
  const { mcp, gate, chat } = await verdictsAfter(`/slo log api yesterday ${seconds}s`)

  expect([mcp, chat]).toEqual([expect.stringContaining(verdict), expect.stringContaining(verdict)])
  expect(gate === 200).toBe(isOpen)
})

test.each([
  'api was down today 14:00-14:35, all requests failed',
  'log 50 minutes on api today 14:00, outside the maintenance window',
])('none says yes after "%s"', { tags: 'guessing' }, async (told) => {
  const { mcp, gate, chat } = await verdictsAfter(`^${told}`)

  for (const text of [mcp, chat]) expect(text).toContain('That depends on #1.')
  expect(mcp).not.toContain('Yes')
  expect(gate).not.toBe(200)
})
