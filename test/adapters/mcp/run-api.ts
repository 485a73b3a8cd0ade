// A team's bot with its port for assistants open, and the official client on that port.

import { Client, StreamableHTTPClientTransport } from '@modelcontextprotocol/client'
import { onTestFinished } from 'vitest'
import { type AccessOptions, createApi } from '../../../adapters/mcp/http.ts'
import type { Asker } from '../../../src/core/asker.ts'
import type { Bot } from '../../../src/core/bot.ts'
import { FRIDAY, openChat } from '../../support/channel.ts'
import { type BotOptions, openBot, remembering } from '../../support/world.ts'

export const REVISIONS = ['2025-11-25', '2026-07-28'] as const

export const clientOf = (revision: string): Client =>
  new Client(
    { name: 'test', version: '1' },
    revision === REVISIONS[1] ? { versionNegotiation: { mode: 'auto' } } : {},
  )

export async function callTool(client: Client, name: string, args: Record<string, unknown> = {}) {
  const result = await client.callTool({ name, arguments: args })
  const text = result.content.map((each) => (each.type === 'text' ? each.text : '')).join('\n')
  return { text, isError: result.isError, data: result.structuredContent, size: JSON.stringify(result).length }
}

type ApiOptions = Parameters<typeof createApi>[0]

export async function serveApi(
  bot: Bot,
  store: ApiOptions['store'],
  more: Pick<ApiOptions, 'now' | 'hasPrometheus'>,
) {
  const platforms: Record<string, AccessOptions['platforms'][string]> = {}
  const problems: string[] = []
  const api = createApi({
    bot,
    store,
    platforms,
    host: '127.0.0.1',
    port: 0,
    log: (_, message, error) => problems.push(`${message} ${error}`),
    ...more,
  })
  await api.start()
  onTestFinished(() => api.stop())
  const url = `http://127.0.0.1:${api.port()}`
  const headersOf = (token: string) => ({ authorization: `Bearer ${token}` })
  return {
    url,
    platforms,
    problems,
    headersOf,
    async gate(token: string, query = '') {
      const response = await fetch(`${url}/v1/deploy?${query}`, { headers: headersOf(token) })
      return { status: response.status, ...((await response.json()) as { message: string; reason?: string }) }
    },
    async connect(token: string, revision: string = REVISIONS[1]) {
      const client = clientOf(revision)
      const requestInit = { headers: headersOf(token) }
      await client.connect(new StreamableHTTPClientTransport(new URL(`${url}/mcp`), { requestInit }) as never)
      onTestFinished(() => client.close())
      return client
    },
  }
}

export async function openApi(given: Parameters<typeof remembering>[0] = {}, more: Partial<BotOptions> = {}) {
  const parts = remembering(given)
  await parts.store()
  onTestFinished(() => parts.close())
  const bot = await openBot({ ...parts, ...more })
  let now = FRIDAY.now
  const chat = openChat({ workspace: 'W1' }, bot)
  return {
    ...(await serveApi(bot, parts.store, { now: () => now, hasPrometheus: given.prometheus !== undefined })),
    bot,
    parts,
    chat,
    setClock(instant: Temporal.Instant) {
      now = instant
    },
    /** Types the command for a token. */
    token: async (who?: Partial<Asker>) => String((await chat.send({ command: '/nines token' }, who)).answer.token),
  }
}
