// A language model on loopback that says what a test tells it to, and a bot that uses it.

import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { json } from 'node:stream/consumers'
import type { ModelConfig } from '../../src/assistant/config.ts'
import { type ModelOptions, openModel } from '../../src/assistant/model.ts'
import type { Round } from '../../src/assistant/prompt.ts'
import { readEnvironment } from '../../src/cli/config.ts'
import type { Event } from '../../src/lib/log.ts'
import { openBot, remembering } from './world.ts'

/** A reply of the assistant or for a draft. */
export type Said = Partial<Omit<Round, 'queries'>> & { readonly queries?: readonly object[] }
/** A reply's exact text, an HTTP status, an error with its message, or a reply that was cut off. */
type Raw = string | number | { status: number; message: string } | { cutOff: string }
/** A function gets the request's messages, with the system prompt first. */
export type Script = Said | Raw | ((messages: readonly string[]) => Said | Raw | Promise<Said | Raw>)
/** What the model finds in talk. A function gets the request without its system prompt. */
export type Reading = Record<string, unknown> | Raw | ((request: string) => object | Raw | Promise<object | Raw>)

const NOTHING_FOUND = { about: '', outages: [], lines: [] }

/** The HTTP response for a reply. `usual` has the fields that a reply in JSON may leave out. */
function responseTo(said: object | Raw, usual: object): { status: number; body: object } {
  const choice = (content: unknown, finish_reason = 'stop') => ({
    status: 200,
    body: { choices: [{ finish_reason, message: { role: 'assistant', content } }] },
  })
  if (typeof said === 'number') return { status: said, body: { error: { message: 'no' } } }
  if (typeof said === 'string') return choice(said)
  if ('status' in said) return { status: Number(said.status), body: { error: said } }
  if ('cutOff' in said) return choice(said.cutOff, 'length')
  return choice(JSON.stringify({ ...usual, ...said }))
}

/** Takes the next reply, and leaves the last one to be repeated. */
const nextOf = <T>(replies: T[]): T | undefined => (replies.length > 1 ? replies.shift() : replies[0])

/** The caller closes it. Without a script it fails each request with a 500, and finds nothing in talk. */
export async function serveModel() {
  /** Those of the assistant and of drafts, each with the system prompt first. */
  const requests: string[][] = []
  /** The same for the readings of talk, which have a script of their own. */
  const readings: string[][] = []
  let script: Script[] = []
  let readingScript: Reading[] = []
  let promptTokens: number | undefined
  let retryAfter = '0'

  async function answer(messages: string[]) {
    requests.push(messages)
    const next = nextOf(script) ?? 500
    return responseTo(typeof next === 'function' ? await next(messages) : next, {})
  }

  async function read(messages: string[]) {
    readings.push(messages)
    const next = nextOf(readingScript) ?? {}
    return responseTo(typeof next === 'function' ? await next(messages[1] ?? '') : next, NOTHING_FOUND)
  }

  const server = createServer(async (request, response) => {
    const sent = (await json(request)) as { messages: { content: string }[] }
    const messages = sent.messages.map(({ content }) => content)
    const { status, body } = await (messages[0]?.includes('"outages":') ? read(messages) : answer(messages))
    const usage = { prompt_tokens: promptTokens ?? Math.ceil(messages.join('').length / 4), completion_tokens: 20 }
    response.writeHead(status, { 'content-type': 'application/json', 'retry-after': retryAfter })
    response.end(JSON.stringify({ ...body, usage }))
  })
  await once(server.listen(0, '127.0.0.1').unref(), 'listening')
  const env = {
    NINES_MODEL: 'stub',
    NINES_MODEL_URL: `http://127.0.0.1:${(server.address() as AddressInfo).port}/v1`,
  }
  return {
    env: { ...env, NINES_MODEL_TIMEOUT: '100' },
    requests,
    readings,
    /** Its next replies. The last one is repeated. */
    says(...replies: readonly Script[]): void {
      script = [...replies]
      retryAfter = '0'
      requests.length = 0
    },
    /** Its next readings of talk. The last one is repeated, and without any it finds nothing. */
    reads(...replies: Reading[]): void {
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
