// Receives Slack's requests over HTTP: checks the signature, refuses replays, and hands the rest to Bolt.
//
// Bolt's own receiver (5.1.0) would not await the handling of a request, so that a signed body which it can't read ends the process.

import { createHmac, timingSafeEqual } from 'node:crypto'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { setTimeout as pause } from 'node:timers/promises'
import {
  type App,
  type BufferedIncomingMessage,
  HTTPReceiver,
  HTTPResponseAck,
  HTTPModuleFunctions as http,
  type ReceiverEvent,
} from '@slack/bolt'
import { createHttp, type HttpOptions } from '../../../src/core/platform/http-server.ts'
import { createFirstSeen } from '../../../src/lib/runtime/throttles.ts'
import { EVENTS_DROPPED } from '../errors.ts'
import { EVENTS_PATH } from '../manifest.ts'
import type { Install } from '../oauth/install.ts'
import { CLOSE_TIMEOUT_MS, type Connection, isObject, isReadable, type Wiring } from './connection.ts'

/**
 * Creates the connection that takes Slack's requests on a port. The port also serves `pages` for the operator, and with `install` the
 * installation in further workspaces.
 */
export function connectByHttp(
  signingSecret: string,
  { logger, log }: Wiring,
  address: HttpOptions,
  install?: Install,
): Connection {
  // It only serves installations: Slack's requests are handled below.
  const receiver = new HTTPReceiver({ signingSecret, endpoints: [], logger, ...install?.options })
  let answering = false
  let app: App | undefined
  receiver.init = (boltApp) => {
    app = boltApp
  }
  const handleRequest = createRequestHandler({ signingSecret, logger, log })
  const server = createHttp(address, (request, response) => {
    const isFromSlack = request.method === 'POST' && request.url?.split('?', 1)[0] === EVENTS_PATH
    if (!isFromSlack)
      // The receiver throws for a path that it doesn't serve.
      Promise.try(() => receiver.requestListener(request, response)).catch((error) =>
        http.defaultDispatchErrorHandler({ error, logger, request, response }),
      )
    else if (!answering) response.writeHead(503).end()
    else void handleRequest(request, response, async (event) => app?.processEvent(event))
  })
  return {
    receiver,
    connected: () => answering && server.port() !== undefined,
    port: () => server.port() ?? address.port,
    listen: server.start,

    async open() {
      answering = true
    },

    async close(idle) {
      await server.stop(async (closed) => {
        await idle()
        // What is still open after this has sent no whole request, and may never do so.
        await Promise.race([closed, pause(CLOSE_TIMEOUT_MS, undefined, { ref: false })])
      })
      answering = false
    },
  }
}

const MAX_BODY_BYTES = 1_000_000
/** Slack hangs up after three seconds. */
const UNANSWERED_MS = 2500
/** How far the signed time of a request may lie in the past or in the future. */
const MAX_SKEW_MS = 5 * 60 * 1000

/**
 * Says what's wrong with a request's signature, or gives undefined if Slack has signed it lately
 * (https://docs.slack.dev/authentication/verifying-requests-from-slack). Bolt's check takes any time in the future and any text after a
 * second "=", so a recorded request could pass as a new one. It also computes three HMACs where one will do.
 */
function faultOfSignature({ headers, rawBody }: BufferedIncomingMessage, secret: string): string | undefined {
  const time = String(headers['x-slack-request-timestamp'])
  if (!(Math.abs(Number(time) * 1000 - Date.now()) <= MAX_SKEW_MS)) return 'its timestamp is more than 5 minutes off'
  const signature = Buffer.from(String(headers['x-slack-signature']))
  const hmac = createHmac('sha256', secret).update(`v0:${time}:`).update(rawBody)
  const expected = Buffer.from(`v0=${hmac.digest('hex')}`)
  const isEqual = signature.length === expected.length && timingSafeEqual(signature, expected)
  return isEqual ? undefined : 'signature mismatch'
}

/**
 * Signatures that were seen, until their requests would be refused for their time alone. Slack signs the time and the body, and each
 * body names its trigger or event, so no two of Slack's requests have the same signature: the second one was recorded on its way
 * and sent again, or is one that Slack repeats.
 *
 * Each replica has its own. A replay at another one does little: messages and removals are claimed in the store by all replicas, an
 * answer to a question counts once there, and a lookup gives the same answer again. Asking the store would cost each command a write.
 */
function createSeenSignatures(): (signature: string) => boolean {
  // Full at 80 requests a second for ten minutes; the oldest may go early then.
  const isFirstSeen = createFirstSeen(50_000, 2 * MAX_SKEW_MS + 1000)
  // The first 52 bits after "v0=" tell them apart, and a number is much smaller than the text.
  return (signature) => isFirstSeen(Number.parseInt(signature.slice(3, 16), 16))
}

/** The request is answered with this status and no body. `reason` is for the log; without one there's nothing to log. */
class RequestRefused extends Error {
  readonly status: number
  constructor(status: number, reason?: string) {
    super(reason)
    this.status = status
  }
}

/** `process` is Bolt's part of the work. Always answers, and never throws. */
type RequestHandler = (
  request: IncomingMessage,
  response: ServerResponse,
  process: (event: ReceiverEvent) => Promise<void>,
) => Promise<void>

/** Creates the function that verifies a request, answers Slack's own checks, and hands any other payload to Bolt. */
export function createRequestHandler(
  options: Omit<Wiring, 'clientOptions'> & { signingSecret: string },
): RequestHandler {
  const { signingSecret, logger, log } = options
  const isFirstSeen = createSeenSignatures()

  /** Reads and parses a request's body. Throws a RequestRefused if it's too large, isn't signed by Slack, or isn't JSON. */
  async function readBody(request: IncomingMessage): Promise<unknown> {
    const buffered = await http.bufferIncomingMessage(request, MAX_BODY_BYTES).catch((error: unknown) => {
      throw http.isRawBodyError(error) && error.statusCode === 413
        ? new RequestRefused(413, "because it's too large")
        : new RequestRefused(401, 'because its body is incomplete')
    })
    const fault = faultOfSignature(buffered, signingSecret)
    // Slack doesn't sign the check of our certificate. Nothing else of such a body is read.
    if (fault && new URLSearchParams(buffered.rawBody.toString()).get('ssl_check') === '1') return { ssl_check: '1' }
    if (fault) throw new RequestRefused(401, `because it failed verification (${fault})`)
    try {
      return http.parseHTTPRequestBody(buffered)
    } catch {
      // The parser's own message quotes the body.
      throw new RequestRefused(400, "because its body isn't JSON")
    }
  }

  /** Throws a RequestRefused if this signature has been seen before. Call it once the signature has been checked. */
  function refuseReplay(request: IncomingMessage, { type }: ReceiverEvent['body']): void {
    if (isFirstSeen(String(request.headers['x-slack-signature']))) return
    // Slack repeats an event that it thinks was lost until it gets a 200. It repeats nothing else.
    if (type === 'event_callback') throw new RequestRefused(200)
    throw new RequestRefused(401, 'because it was answered before')
  }

  const handle: RequestHandler = async (request, response, process) => {
    const body = await readBody(request)
    if (isObject(body) && body.ssl_check === '1') return http.buildSSLCheckResponse(response)
    if (isObject(body) && body.type === 'url_verification') return http.buildUrlVerificationResponse(response, body)
    if (isObject(body) && body.type === 'app_rate_limited') {
      log('error', EVENTS_DROPPED)
      throw new RequestRefused(200)
    }
    if (!isReadable(body)) throw new RequestRefused(400, "because this app doesn't handle its body")
    refuseReplay(request, body)
    const answer = new HTTPResponseAck({
      logger,
      processBeforeResponse: false,
      unhandledRequestTimeoutMillis: UNANSWERED_MS,
      httpRequest: request,
      httpRequestBody: body,
      httpResponse: response,
    })
    try {
      await process({ body, ack: answer.bind() })
    } catch (error) {
      // Stops the timer that waits for an answer.
      answer.ack()
      throw error
    }
  }

  return async (request, response, process) => {
    try {
      await handle(request, response, process)
    } catch (error) {
      if (!(error instanceof RequestRefused)) log('error', 'a request failed', error)
      // A refusal without a message only ends the request with 200, as for a repeated event, so it isn't logged.
      else if (error.message !== '') log('warn', `a request was refused ${error.message}`)
      if (!response.headersSent) response.writeHead(error instanceof RequestRefused ? error.status : 500).end()
    }
  }
}
