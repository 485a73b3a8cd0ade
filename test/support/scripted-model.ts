// A team whose language model is a server on loopback, which says what a test tells it to.

import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { json } from 'node:stream/consumers'
import { onTestFinished } from 'vitest'
import type { Round } from '../../src/assistant/prompt.ts'
import { openTeam, type Who } from './team.ts'

/** A reply, or an HTTP status. A function gets the request's messages, with the system prompt first. */
export type Said = Partial<Omit<Round, 'queries'>> & { readonly queries?: readonly object[] }
export type Script = Said | number | ((messages: readonly string[]) => Said | Promise<Said>)

/** What the model finds in a reading's request, or an HTTP status. */
export type Reading = (request: string) => object | number

export async function serveModel() {
  const readings: string[] = []
  let reading: Reading = () => ({})
  /** Those of the assistant and of drafts. A reading of talk isn't among them. */
  const requests: string[][] = []
  let scripts: readonly Script[] = []
  const server = createServer(async (request, response) => {
    const body = (await json(request)) as { messages: { content: string }[] }
    const messages = body.messages.map(({ content }) => content)
    const isReading = messages[0]?.includes('"outages":')
    if (isReading) readings.push(messages[1] ?? '')
    const script = isReading
      ? reading(messages[1] ?? '')
      : (scripts[Math.min(requests.push(messages), scripts.length) - 1] ?? {})
    const said = typeof script === 'function' ? await script(messages) : script
    const content = JSON.stringify(isReading ? { about: '', outages: [], lines: [], ...said } : said)
    const choices = [{ index: 0, finish_reason: 'stop', message: { role: 'assistant', content } }]
    response.writeHead(typeof said === 'number' ? said : 200, { 'content-type': 'application/json' })
    response.end(JSON.stringify(typeof said === 'number' ? { error: { message: 'no' } } : { id: '1', choices }))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => {
    server.closeAllConnections()
    server.close()
  })
  return {
    env: { NINES_MODEL: 'scripted', NINES_MODEL_URL: `http://127.0.0.1:${(server.address() as AddressInfo).port}/v1` },
    requests,
    readings,
    /** What it finds in talk from now on. By default that's nothing. */
    reads(next: Reading): void {
      reading = next
    },
    /** The replies to the next requests, of which the last is repeated. */
    says(...next: readonly Script[]): void {
      requests.length = 0
      scripts = next
    },
  }
}

/** Like `openTeam`, and the channel has the SLO checkout, with 43.2 minutes. */
export async function openTeamWithModel(env: NodeJS.ProcessEnv = {}, options?: Parameters<typeof openTeam>[1]) {
  const model = await serveModel()
  const team = await openTeam({ ...model.env, NINES_MODEL_WORKSPACES: 'acme', ...env }, options)
  await team.say('/slo set checkout 99.9 30d')
  let messages = 0
  return {
    ...team,
    model,
    /** Sends a message, to which the model gives these replies. `sent` is all that it got. */
    async ask(say: string, replies: readonly Script[], who: Who = { thread: 'T' }) {
      model.says(...replies)
      const got = await team.send({ say }, { messageId: `m${++messages}`, ...who })
      return { ...got, sent: model.requests.flat().join('\n'), labels: got.buttons.map(({ label }) => label) }
    },
  }
}

export type TeamWithModel = Awaited<ReturnType<typeof openTeamWithModel>>

/** The replies of a model that runs these commands, and then has nothing to add. */
export const running = (...commands: string[]): Script[] => [{ commands }, {}]
