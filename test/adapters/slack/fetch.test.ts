// What the requests to Slack make of an answer that breaks off.

import { once } from 'node:events'
import { createServer } from 'node:http'
import { expect, onTestFinished, test } from 'vitest'
import { createFetch } from '../../../adapters/slack/connection/connection.ts'

async function fetchCutOff(status: number) {
  const server = createServer((_, response) => {
    response.writeHead(status, { 'retry-after': '17', 'content-length': 100 })
    response.write('{"ok":', () => response.destroy())
  }).listen(0, '127.0.0.1')
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  return createFetch()(`http://127.0.0.1:${(server.address() as { port: number }).port}/`)
}

test('a rate limit keeps its wait', async () => {
  const { status, headers } = await fetchCutOff(429)

  expect([status, headers.get('retry-after')]).toEqual([429, '17'])
})

test('any other answer fails', async () => {
  await expect(fetchCutOff(200)).rejects.toThrow()
})
