// The HTTP server for the health and metrics pages, and for an adapter's requests.

import { once } from 'node:events'
import { createServer, type IncomingMessage, type RequestListener, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { ConfigError } from '../../lib/runtime/config.ts'
import type { Page } from './adapter.ts'

export interface HttpOptions {
  readonly pages?: readonly Page[]
  readonly host: string
  readonly port: number
  /** The variable that has the port. */
  readonly setting?: string
}

/** Writes a page; a page that fails is a 500 without a reason, which is for the log. Never throws. */
async function writePage(page: Page, request: IncomingMessage, response: ServerResponse): Promise<void> {
  const { status, type, body } = await page
    .read()
    .catch(() => ({ status: 500, type: 'text/plain', body: 'this page failed\n' }))
  response.writeHead(status, {
    'content-type': type,
    'content-length': Buffer.byteLength(body),
    'cache-control': 'no-store',
  })
  response.end(request.method === 'HEAD' ? undefined : body)
}

/**
 * Creates an HTTP server that can be started and stopped. Pages take only GET and HEAD, and `others` gets all other paths. A request that
 * is slow to arrive is cut off.
 */
export function createHttp(
  { pages = [], host, port, setting = 'PORT' }: HttpOptions,
  others: RequestListener = (_, response) => response.writeHead(404).end(),
) {
  const server = createServer({ requestTimeout: 10_000, headersTimeout: 5000 }, (request, response) => {
    const [path] = (request.url ?? '').split('?')
    const page = pages.find((each) => each.path === path || `${each.path}/` === path)
    if (!page) others(request, response)
    else if (request.method !== 'GET' && request.method !== 'HEAD')
      response.writeHead(405, { allow: 'GET, HEAD' }).end()
    else void writePage(page, request, response)
  })

  return {
    /** Undefined unless it's listening. */
    port: () => (server.address() as AddressInfo | null)?.port,

    /** Throws a ConfigError if the port can't be had. */
    async start(): Promise<void> {
      if (server.listening) return
      await once(server.listen(port, host), 'listening').catch(({ code = 'unknown' }: NodeJS.ErrnoException) => {
        throw new ConfigError([`${setting}: can't listen on ${host}:${port} (${code})`])
      })
      // A connection that can't be accepted, for want of file descriptors, would end the process.
      server.on('error', () => {})
    },

    /** Takes no new connections, and cuts the open ones once `drain` has resolved. `closed` resolves if none is left before that. */
    async stop(drain?: (closed: Promise<unknown>) => Promise<unknown>): Promise<void> {
      if (!server.listening) return
      const closed = new Promise((resolve) => server.close(resolve))
      await drain?.(closed)
      server.closeAllConnections()
      await closed
    },
  }
}

export const JSON_TYPE = 'application/json'

export const HEALTHZ: Page = {
  path: '/healthz',
  read: async () => ({ status: 200, type: JSON_TYPE, body: '{"alive":true}\n' }),
}
