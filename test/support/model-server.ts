// A language model on loopback that says what a test tells it to, and a bot that uses it.

import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { json } from 'node:stream/consumers'
import type { ModelConfig } from '../../src/assistant/config.ts'
import { type ModelOptions, openModel } from '../../src/assistant/model.ts'
import { readEnvironment } from '../../src/cli/config.ts'
import type { Event } from '../../src/core/platform/adapter.ts'
import { openBot, remembering } from './world.ts'

/** The reply's text, an HTTP status, or an error or a reply that was cut off with its text. */
type Said = string | number | { status: number; message: string } | { cutOff: string }
export type Script = Said | ((turns: readonly string[]) => Said | Promise<Said>)

export async function serveModel() {
  /** Each with the shared instructions first. Those of a task start its first turn. */
  const requests: string[][] = []
  /** The same for the readings of talk, which have a script of their own. */
  const readings: string[][] = []
  let script: Script[] = []
  let readingScript: Script[] = []
  let promptTokens: number | undefined
  let retryAfter = '0'
  const server = createServer(async (request, response) => {
    const { messages } = (await json(request)) as { messages: { content: string }[] }
    const turns = messages.map(({ content }) => content)
    const isReading = turns[0]?.startsWith("You keep a software team's record")
    const [log, own, otherwise] = isReading ? [readings, readingScript, '{}'] : [requests, script, 500]
    log.push(turns)
    const next = (own.length > 1 ? own.shift() : own[0]) ?? otherwise
    const content = typeof next === 'function' ? await next(turns) : next
    const status =
      typeof content === 'number' ? content : typeof content === 'object' && 'status' in content ? content.status : 200
    response.writeHead(status, { 'content-type': 'application/json', 'retry-after': retryAfter })
    if (status !== 200) return response.end(JSON.stringify({ error: typeof content === 'object' ? content : {} }))
    const usage = { prompt_tokens: promptTokens ?? Math.ceil(turns.join('').length / 4), completion_tokens: 20 }
    const [finish_reason, text] =
      typeof content === 'object' && 'cutOff' in content ? ['length', content.cutOff] : ['stop', content]
    return response.end(
      JSON.stringify({ choices: [{ finish_reason, message: { role: 'assistant', content: text } }], usage }),
    )
  })
  await once(server.listen(0, '127.0.0.1').unref(), 'listening')
  const env = { NINES_MODEL: 'stub', NINES_MODEL_URL: `http://127.0.0.1:${(server.address() as AddressInfo).port}/v1` }
  return {
    env: { ...env, NINES_MODEL_TIMEOUT: '100' },
    requests,
    readings,
    /** Its next replies. The last one is repeated. */
    says(...replies: Script[]): void {
      script = replies
      retryAfter = '0'
      requests.length = 0
    },
    /** Its next readings of talk. The last one is repeated, and without any it finds nothing. */
    reads(...replies: Script[]): void {
      readingScript = replies
      readings.length = 0
    },
    asksToWait(seconds: number): void {
      retryAfter = String(seconds)
    },
    countsTokens(count: number | undefined): void {
      promptTokens = count
    },
    close(): void {
      server.closeAllConnections()
      server.close()
    },
  }
}

export async function openModelBot(
  env: Record<string, string>,
  more: Partial<Pick<ModelOptions, 'now'>> = {},
  parts: ReturnType<typeof remembering> = remembering(),
) {
  const events: Event[] = []
  const onEvent = (event: Event): void => void events.push(event)
  const config = readEnvironment(env).model as ModelConfig
  await parts.store()
  const withModel = await openModel({ config, store: parts.store, onEvent, ...more })
  return {
    bot: await openBot({ ...parts, withModel, onEvent }),
    events,
    fallbacks: () => events.flatMap(({ outcome, code }) => (outcome === 'fallback' ? code : [])),
  }
}
