// A local Slack server: Web API, response URLs and sockets on one port. It records everything that it receives.

import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { type SocketSide, serveSockets } from './socket.ts'
import { type Answer, BOT_TOKEN, type Fields, startWebApi, type WebApi } from './web-api.ts'

/** Where an interaction came from: what a response URL or an acknowledgement answers. */
export interface Origin {
  /** Of the message whose button was pressed. */
  readonly ts?: string
  readonly person: string
  readonly channel?: string
  readonly thread?: string
  /** True where the message that was pressed is seen by one person alone. */
  readonly ephemeral?: boolean
  readonly view?: string
}

/** Something that the bot has sent. */
export type Sent =
  | { readonly via: 'api'; readonly method: string; readonly body: Fields; readonly answer: Fields }
  | { readonly via: 'response' | 'ack'; readonly body: Fields; readonly origin: Origin }

export interface Slack {
  readonly api: WebApi
  readonly socket: SocketSide
  readonly apiUrl: string
  /** All that was sent, in order of arrival. */
  readonly sent: Sent[]
  /** The calls of one method. */
  calls(method: string): Extract<Sent, { via: 'api' }>[]
  responseUrl(origin: Origin): string
  /** The next message to a response URL is answered so. */
  nextResponse(answer: Answer): void
  /** The address of a file that is answered so, if the bot's token comes along. */
  fileUrl(answer: Answer): string
  close(): Promise<void>
}

export async function startSlack(): Promise<Slack> {
  const sent: Sent[] = []
  const origins: Origin[] = []
  const files: Answer[] = []
  const responses: Answer[] = []

  async function handle(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { pathname } = new URL(request.url ?? '/', 'http://slack.test')
    const text = await textOf(request)
    const [, door, rest = ''] = pathname.split('/')
    if (door === 'api') {
      const token = (request.headers.authorization ?? '').replace(/^Bearer /, '')
      const answer = await api.answer(rest, token, text)
      sent.push({ via: 'api', method: rest, body: fieldsOf(text), answer: answer.body })
      reply(response, answer)
    } else if (door === 'files') {
      const file = request.headers.authorization === `Bearer ${BOT_TOKEN}` && files[Number(rest)]
      reply(response, file || { status: 403, body: {} })
    } else {
      const body = JSON.parse(text) as Fields
      const refused: Answer | undefined = api.isRefused(text)
        ? { status: 400, body: { ok: false, error: 'invalid_blocks' } }
        : responses.shift()
      if (refused) return reply(response, refused)
      sent.push({ via: 'response', body, origin: origins[Number(rest)] ?? { person: '' } })
      response.end('ok')
    }
  }

  const server = createServer((request, response) => {
    handle(request, response).catch((error) => response.destroy(error))
  })
  // A busy worker would send its next request on an idle connection just as that times out.
  server.keepAliveTimeout = 0
  const socket = serveSockets(server)
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const { port } = server.address() as AddressInfo
  const api = await startWebApi(() => `ws://127.0.0.1:${port}${socket.path}`)

  return {
    api,
    socket,
    apiUrl: `http://127.0.0.1:${port}/api/`,
    sent,
    calls: (method) => sent.filter((each) => each.via === 'api').filter((each) => each.method === method),
    responseUrl: (origin) => `http://127.0.0.1:${port}/response/${origins.push(origin) - 1}`,
    fileUrl: (answer) => `http://127.0.0.1:${port}/files/${files.push(answer) - 1}`,
    nextResponse: (answer) => responses.push(answer),

    async close() {
      await socket.close()
      const closed = new Promise((resolve) => server.close(resolve))
      server.closeAllConnections()
      await closed
      await api.close()
    },
  }
}

function reply(response: ServerResponse, { status = 200, headers = {}, body, text }: Answer): void {
  response.writeHead(status, { 'content-type': 'application/json', ...headers })
  response.end(text ?? JSON.stringify(body))
}

async function textOf(request: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = []
  for await (const chunk of request) chunks.push(chunk)
  return Buffer.concat(chunks).toString()
}

/** A form's fields; those that hold JSON are read. */
function fieldsOf(form: string): Fields {
  return Object.fromEntries(
    [...new URLSearchParams(form)].map(([name, value]) => [name, /^[[{]/.test(value) ? JSON.parse(value) : value]),
  )
}
