// The port for other programs: /mcp, the gate for deploys, and alerts. The SDK checks no token, origin or rate, so that happens here.

import type { IncomingMessage, ServerResponse } from 'node:http'
import { createMcpHandler, localhostAllowedOrigins } from '@modelcontextprotocol/server'
import type { Asker } from '../../src/core/asker.ts'
import type { Bot } from '../../src/core/bot.ts'
import { sloCall } from '../../src/core/call.ts'
import { PROMPT_THREAD, TERMINAL } from '../../src/core/platform/adapter.ts'
import { createHttp, HEALTHZ, type HttpOptions } from '../../src/core/platform/http-server.ts'
import { createInFlight } from '../../src/core/platform/in-flight.ts'
import type { LogProblem } from '../../src/lib/log.ts'
import { within } from '../../src/lib/runtime/timeout.ts'
import { type AccessOptions, createAccess, HttpError } from './access.ts'
import { createServers } from './app.ts'

export const LIMITS = { bodyBytes: 64 * 1024, alertBytes: 1024 * 1024, atOnce: 20 }

/** The codes of refusals that aren't the request's fault. */
const UNAVAILABLE = ['no-data', 'not-now', 'unchecked']

const WRITE_CHECK_MS = 5000
/** The saving goes on after this, and the sender's retry finds it done. */
const SAVING_MS = 20_000

interface ApiOptions extends AccessOptions, HttpOptions {
  readonly bot: Bot
  readonly log: LogProblem
  readonly hasPrometheus?: boolean
}

/** Undefined unless the body is JSON. */
async function readJson(request: IncomingMessage, mostBytes: number): Promise<unknown> {
  const tooLarge = new HttpError(413, `A request can have ${mostBytes} bytes at most.`, { connection: 'close' })
  if (Number(request.headers['content-length']) > mostBytes) throw tooLarge
  const chunks: Buffer[] = []
  let size = 0
  for await (const chunk of request.iterator({ destroyOnReturn: false })) {
    size += chunk.length
    if (size > mostBytes) throw tooLarge
    chunks.push(chunk)
  }
  try {
    return JSON.parse(Buffer.concat(chunks).toString())
  } catch {
    return undefined
  }
}

/** A misspelt name or an unset variable mustn't fall back on a default, which may open the gate. */
function readQuery({ searchParams }: URL, names: readonly string[], help: string): Record<string, string | undefined> {
  for (const [name, value] of searchParams)
    if (!names.includes(name) || value.trim() === '' || searchParams.getAll(name).length > 1)
      throw new HttpError(400, help)
  return Object.fromEntries(searchParams)
}

/** The terminal is a direct chat, which no other thread hears of. So its gate has to stand in that chat. */
const gateAsker = (asker: Asker): Asker =>
  asker.workspace === TERMINAL.workspace && asker.place === TERMINAL.place
    ? { ...asker, ...TERMINAL, zone: async () => Temporal.Now.timeZoneId(), conversation: { id: PROMPT_THREAD } }
    : asker

export function createApi({ bot, log, host, port, hasPrometheus, ...access }: ApiOptions) {
  const { readerOf, senderOf } = createAccess(access)
  const serverFor = createServers(bot, ['documents', 'channel', ...(hasPrometheus ? (['prometheus'] as const) : [])])
  const inFlight = createInFlight()
  let running = 0

  async function mcp(request: IncomingMessage, url: URL): Promise<Response> {
    const asker = await readerOf(request)
    const parsedBody = await readJson(request, LIMITS.bodyBytes)
    // A batch would get hundreds of calls past the rate limit, and neither revision has batches.
    if (parsedBody === undefined || Array.isArray(parsedBody))
      throw new HttpError(400, 'The body has to be one JSON-RPC message.')
    const headers = Object.entries(request.headers).map(([name, value]): [string, string] => [name, String(value)])
    // No list ever changes, so nothing is worth a stream that stays open.
    const handler = createMcpHandler(() => serverFor(() => asker), { maxSubscriptions: 0 })
    return handler.fetch(new Request(url, { method: 'POST', headers }), { parsedBody })
  }

  /** An outage that somebody has reported may be missing, so no verdict can be trusted. */
  async function refuseUnlessSaving(): Promise<void> {
    const store = await access.store()
    try {
      await within(WRITE_CHECK_MS, store.checkWrites({ isThorough: true }))
    } catch (error) {
      log('warn', "the gate is closed, because the database can't save", error)
      throw new HttpError(503, "My database can't save anything right now, so I may have missed an outage.")
    }
  }

  async function gate(request: IncomingMessage, url: URL): Promise<Response> {
    const asker = await readerOf(request)
    const help = 'I take slo, min, wait and override, each once and with a value, as in ?slo=checkout&min=25.'
    const { slo, min, wait, override } = readQuery(url, ['slo', 'min', 'wait', 'override'], help)
    const { answer } = await bot.read(sloCall('gate', { slo, min, wait, override }), gateAsker(asker))
    if ('allowed' in answer) {
      // After the verdict, which may have waited minutes for watched messages.
      await refuseUnlessSaving()
      return Response.json(answer, { status: answer.allowed ? 200 : 409 })
    }
    if (answer.type === 'bug') return Response.json(answer, { status: 500 })
    throw new HttpError(UNAVAILABLE.includes(answer.code ?? '') ? 503 : 400, answer.message ?? '')
  }

  /** The answer is the same whether or not an alert counted, since this token mustn't learn which SLOs there are. */
  async function alerts(request: IncomingMessage, url: URL): Promise<Response> {
    const token = await senderOf(request)
    const { slo } = readQuery(url, ['slo'], 'I only take slo, once and with a value, as in ?slo=checkout.')
    const body = await readJson(request, LIMITS.alertBytes)
    if (await within(SAVING_MS, bot.takeAlerts({ body, slo, token, now: access.now() })))
      return Response.json({ received: true })
    throw new HttpError(400, 'Send the JSON of Alertmanager, Grafana or PagerDuty, or {"id": "…", "status": "firing"}.')
  }

  const routes = new Map([
    ['/mcp', { method: 'POST', answer: mcp }],
    ['/v1/deploy', { method: 'GET', answer: gate }],
    ['/v1/alerts', { method: 'POST', answer: alerts }],
  ])

  async function route(request: IncomingMessage): Promise<Response> {
    const { origin } = request.headers
    if (origin !== undefined && !localhostAllowedOrigins().includes(URL.parse(origin)?.hostname ?? ''))
      throw new HttpError(403, "I don't answer web pages.")
    const url = URL.parse(request.url ?? '', 'http://nines')
    const found = url && routes.get(url.pathname.replace(/\/$/, ''))
    if (!found) throw new HttpError(404, 'I only serve /mcp, /v1/deploy and /v1/alerts here.')
    if (request.method !== found.method) throw new HttpError(405, `Use ${found.method}.`, { allow: found.method })
    return found.answer(request, url)
  }

  function refusal(error: unknown): Response {
    if (error instanceof HttpError) return Response.json({ message: error.message }, error)
    log('warn', 'a request to the API failed', error)
    return refusal(new HttpError(503, "My database or your chat didn't answer. Try again in a minute."))
  }

  async function respond(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const busy = ++running > LIMITS.atOnce && new HttpError(429, 'Too many requests at once.', { 'retry-after': '1' })
    try {
      const answer = busy ? refusal(busy) : await route(request).catch(refusal)
      // The SDK answers before its tool has run, so a request only ends with its body.
      const body = await answer.text()
      response
        .writeHead(answer.status, { ...Object.fromEntries(answer.headers), 'cache-control': 'no-store' })
        .end(body)
    } catch (error) {
      log('error', 'a response of the API failed', error)
      response.destroy()
    } finally {
      running--
    }
  }

  const http = createHttp({ host, port, pages: [HEALTHZ], setting: 'NINES_API_PORT' }, (request, response) => {
    void inFlight.run(() => respond(request, response))
  })
  return { ...http, stop: () => http.stop(() => inFlight.idle()) }
}
