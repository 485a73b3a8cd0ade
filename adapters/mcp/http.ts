// The port for other programs: /mcp, the gate for deploys, and alerts. The SDK checks no token, origin or rate, so that happens here.

import type { IncomingMessage, ServerResponse } from 'node:http'
import { createMcpHandler, localhostAllowedOrigins } from '@modelcontextprotocol/server'
import { LRUCache } from 'lru-cache'
import { type Asker, INSIDER } from '../../src/core/asker.ts'
import type { Bot } from '../../src/core/bot.ts'
import { sloCall } from '../../src/core/call.ts'
import { type Adapter, type Member, PROMPT_THREAD, TERMINAL } from '../../src/core/platform/adapter.ts'
import { createInFlight } from '../../src/core/platform/deduplicate.ts'
import { createHttp, HEALTHZ, type HttpOptions } from '../../src/core/platform/http-server.ts'
import type { LogProblem } from '../../src/lib/log.ts'
import { createBuckets } from '../../src/lib/runtime/throttles.ts'
import { within } from '../../src/lib/runtime/timeout.ts'
import { hashToken } from '../../src/store/queries/credentials.ts'
import type { TokenRow } from '../../src/store/schema.ts'
import type { Store } from '../../src/store/store.ts'
import { createServers } from './app.ts'

export const LIMITS = { bodyBytes: 64 * 1024, alertBytes: 1024 * 1024, atOnce: 20 }

/** The codes of refusals that aren't the request's fault. */
const UNAVAILABLE = ['no-data', 'not-now', 'unchecked']

const WRITE_CHECK_MS = 5000
/** The saving goes on after this, and the sender's retry finds it done. */
const SAVING_MS = 20_000

/** Tokens that haven't worked yet share one rate for each address, so that guessing can't keep the database busy. */
export const RATES = { token: { burst: 60, perMinute: 120 }, unknown: { burst: 100, perMinute: 300 } }
/** A platform's rate limits are shared with the chat, so it's asked about a token's owner once in this time. */
const TRUSTED_MS = 60_000
const PATIENCE_MS = 5000

/** A request that is turned away, with its status. */
export class HttpError extends Error {
  readonly status: number
  readonly headers: Readonly<Record<string, string>>

  constructor(status: number, message: string, headers: Readonly<Record<string, string>> = {}) {
    super(message)
    this.status = status
    this.headers = headers
  }
}

export interface AccessOptions {
  readonly store: () => Promise<Store>
  /** By the prefix of their workspaces' ids. */
  readonly platforms: Readonly<Record<string, Pick<Adapter, 'member'>>>
  readonly now: () => Temporal.Instant
}

interface ApiOptions extends AccessOptions, HttpOptions {
  readonly bot: Bot
  readonly log: LogProblem
  readonly hasPrometheus?: boolean
}

const FOR_READING = '/nines token'
const FOR_ALERTS = '/nines token alerts'

const unauthorized = (message: string, command: string): HttpError =>
  new HttpError(401, `${message} Type ${command} in your channel to get one.`, { 'www-authenticate': 'Bearer' })

/**
 * Finds who a request's token stands for, and whether they're still in its channel. A token for alerts stands for nobody.
 * Its functions reject with an HttpError, or with what the store or the platform threw.
 */
function createAccess({ store, platforms, now }: AccessOptions) {
  const clock = (): number => now().epochMilliseconds
  const byToken = createBuckets(RATES.token, clock)
  const byAddress = createBuckets(RATES.unknown, clock)
  const known = new LRUCache<string, { readonly at: number; readonly member: Partial<Member> }>({ max: 10_000 })

  /** Asks the token's platform whether its owner is still a member of its channel. Undefined if they aren't. */
  async function findMember({ workspace, place, person }: TokenRow): Promise<Partial<Member> | undefined> {
    // The console's workspaces have no prefix, and nobody leaves them.
    if (!workspace.includes(':')) return {}
    const platform = platforms[workspace.split(':')[0] ?? '']
    if (!platform?.member) throw new HttpError(503, "I'm not connected to that token's chat, so I can't check it.")
    return platform.member(workspace, place, person)
  }

  /** Finds the stored token of a request, within the rate limits. A refusal names `command` as the way to get one. */
  async function findToken({ headers, socket }: IncomingMessage, command: string): Promise<TokenRow> {
    const [scheme, token] = headers.authorization?.split(' ').filter(Boolean) ?? []
    if (scheme?.toLowerCase() !== 'bearer' || !token)
      throw unauthorized('Send a token as "Authorization: Bearer …".', command)
    const hash = hashToken(token)
    // A token that hasn't worked yet is limited by address, since each guess would otherwise get an allowance of its own.
    const wait = known.has(hash) ? byToken.take(hash) : byAddress.take(socket.remoteAddress ?? '')
    if (wait > 0) throw new HttpError(429, `Too many requests. Try again in ${wait} s.`, { 'retry-after': `${wait}` })
    const row = await (await store()).tokens.find(hash, clock())
    if (row) return row
    known.delete(hash)
    throw unauthorized('That token is wrong, or has ended.', command)
  }

  /** The asker that a request's token stands for. If its owner has left the channel, the token is deleted and refused. */
  async function readerOf(request: IncomingMessage): Promise<Asker> {
    const row = await findToken(request, FOR_READING)
    if (row.scope) throw new HttpError(403, `That token only sends alerts. Type ${FOR_READING} for one that reads.`)
    const { workspace, place, person, hash } = row
    const last = known.get(hash)
    const isFresh = last && Math.abs(clock() - last.at) < TRUSTED_MS
    const member = isFresh ? last.member : await findMember(row)
    if (!member) {
      await (await store()).tokens.remove({ workspace, place, person, scope: null })
      throw unauthorized(
        'That token has ended, because its owner is no longer a full member of its channel.',
        FOR_READING,
      )
    }
    if (!isFresh) known.set(hash, { at: clock(), member })
    return { ...INSIDER, ...member, workspace, place, person, name: '', direct: false, manager: false, now: now() }
  }

  /** The token of a request that sends alerts. A token for reading is refused. */
  async function senderOf(request: IncomingMessage): Promise<TokenRow> {
    const row = await findToken(request, FOR_ALERTS)
    if (!row.scope) throw new HttpError(403, `That token only reads. Type ${FOR_ALERTS} for one that sends alerts.`)
    // This only marks the token as known, so that it gets its own rate limit.
    known.set(row.hash, { at: clock(), member: {} })
    return row
  }

  return {
    readerOf: (request: IncomingMessage): Promise<Asker> => within(PATIENCE_MS, readerOf(request)),
    senderOf: (request: IncomingMessage): Promise<TokenRow> => within(PATIENCE_MS, senderOf(request)),
  }
}

/** Parses a request's body, and gives undefined if it isn't JSON. Throws a 413 if it's longer than `mostBytes`. */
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

/**
 * Reads a URL's parameters, and throws a 400 with `help` if one is unknown, empty or repeated. A misspelt name or an unset variable mustn't
 * fall back on a default, which may open the gate.
 */
function readQuery(
  { searchParams }: URL,
  names: readonly string[],
  help: string,
): Record<string, string | undefined> {
  for (const [name, value] of searchParams)
    if (!names.includes(name) || value.trim() === '' || searchParams.getAll(name).length > 1)
      throw new HttpError(400, help)
  return Object.fromEntries(searchParams)
}

/** Puts a token of the terminal into the terminal's own conversation. That's a direct chat, whose outages no other thread hears of. */
const gateAsker = (asker: Asker): Asker =>
  asker.workspace === TERMINAL.workspace && asker.place === TERMINAL.place
    ? { ...asker, ...TERMINAL, zone: async () => Temporal.Now.timeZoneId(), conversation: { id: PROMPT_THREAD } }
    : asker

export function createApi({ bot, log, host, port, hasPrometheus, ...access }: ApiOptions) {
  const { readerOf, senderOf } = createAccess(access)
  const serverFor = createServers(bot, ['documents', 'channel', ...(hasPrometheus ? (['prometheus'] as const) : [])])
  const inFlight = createInFlight()
  let running = 0

  /** Answers one JSON-RPC message of an assistant, as the owner of its token. */
  async function answerMcp(request: IncomingMessage, url: URL): Promise<Response> {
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

  /** Throws a 503 if the database can't save. An outage that somebody has reported may then be missing, so no verdict can be trusted. */
  async function refuseUnlessSaving(): Promise<void> {
    const store = await access.store()
    try {
      await within(WRITE_CHECK_MS, store.checkWrites({ isThorough: true }))
    } catch (error) {
      log('warn', "the gate is closed, because the database can't save", error)
      throw new HttpError(503, "My database can't save anything right now, so I may have missed an outage.")
    }
  }

  /** Answers a pipeline's "can we deploy?" with 200 for yes and 409 for no. */
  async function answerGate(request: IncomingMessage, url: URL): Promise<Response> {
    const asker = await readerOf(request)
    const help = 'I take slo, min, wait and override, each once and with a value, as in ?slo=checkout&min=25.'
    const { slo, min, wait, override } = readQuery(url, ['slo', 'min', 'wait', 'override'], help)
    const { answer } = await bot.read(sloCall('gate', { slo, min, wait, override }), gateAsker(asker))
    // Only a verdict has `allowed`. Any other answer is a bug or a refusal.
    if ('allowed' in answer) {
      // After the verdict, which may have waited minutes for watched messages.
      await refuseUnlessSaving()
      return Response.json(answer, { status: answer.allowed ? 200 : 409 })
    }
    if (answer.type === 'bug') return Response.json(answer, { status: 500 })
    throw new HttpError(UNAVAILABLE.includes(answer.code ?? '') ? 503 : 400, answer.message ?? '')
  }

  /**
   * Stores the alerts that monitoring sends. The answer is the same whether or not an alert counted, since this token mustn't learn which
   * SLOs there are.
   */
  async function answerAlerts(request: IncomingMessage, url: URL): Promise<Response> {
    const token = await senderOf(request)
    const { slo } = readQuery(url, ['slo'], 'I only take slo, once and with a value, as in ?slo=checkout.')
    const body = await readJson(request, LIMITS.alertBytes)
    if (await within(SAVING_MS, bot.takeAlerts({ body, slo, token, now: access.now() })))
      return Response.json({ received: true })
    throw new HttpError(
      400,
      'Send the JSON of Alertmanager, Grafana or PagerDuty, or {"id": "…", "status": "firing"}.',
    )
  }

  const routes = new Map([
    ['/mcp', { method: 'POST', answer: answerMcp }],
    ['/v1/deploy', { method: 'GET', answer: answerGate }],
    ['/v1/alerts', { method: 'POST', answer: answerAlerts }],
  ])

  /** Hands a request to the function for its path. Refuses web pages of other origins, unknown paths and wrong methods. */
  async function route(request: IncomingMessage): Promise<Response> {
    const { origin } = request.headers
    if (origin !== undefined && !localhostAllowedOrigins().includes(URL.parse(origin)?.hostname ?? ''))
      throw new HttpError(403, "I don't answer web pages.")
    const url = URL.parse(request.url ?? '', 'http://nines')
    const target = url && routes.get(url.pathname.replace(/\/$/, ''))
    if (!target) throw new HttpError(404, 'I only serve /mcp, /v1/deploy and /v1/alerts here.')
    if (request.method !== target.method) throw new HttpError(405, `Use ${target.method}.`, { allow: target.method })
    return target.answer(request, url)
  }

  /** Turns an error into a response. Any but an HttpError is logged, and becomes a 503. */
  function errorResponse(error: unknown): Response {
    if (error instanceof HttpError) return Response.json({ message: error.message }, error)
    log('warn', 'a request to the API failed', error)
    return errorResponse(new HttpError(503, "My database or your chat didn't answer. Try again in a minute."))
  }

  /** Answers a request unless too many are running, and writes the response. Never rejects. */
  async function respond(request: IncomingMessage, response: ServerResponse): Promise<void> {
    running++
    try {
      const answer =
        running > LIMITS.atOnce
          ? errorResponse(new HttpError(429, 'Too many requests at once.', { 'retry-after': '1' }))
          : await route(request).catch(errorResponse)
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
