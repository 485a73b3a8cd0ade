// The Discord that the soak and the benchmarks measure against.

import { expect, onTestFinished, test } from 'vitest'
import { openLoopback } from '../../bench/discord-loopback.ts'

test.each([
  ['a command', 5],
  ['a press', 6],
])('%s that is deferred is answered by the edit that follows', async (_, type) => {
  const loopback = await openLoopback()
  onTestFinished(() => loopback.close())
  const send = (method: string, path: string, body: object) =>
    fetch(`${loopback.url}/v10${path}`, {
      method,
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(body),
    })
  const card = { components: [{ type: 10, content: '43 minutes' }] }

  const answered = loopback.interact({ token: 'slow' })
  await send('POST', '/interactions/1/slow/callback', { type, data: { flags: 64 } })
  await send('PATCH', '/webhooks/1/slow/messages/@original', card)

  expect((await answered).card).toEqual(card)
})
