// What Socket Mode (socket.ts) and HTTP (http.ts) share: their interface, the check of a payload, Bolt's log lines and outgoing requests.
//
// connection/ gets Slack's payloads to Bolt. For example, http.ts checks a request's signature, refuses it if it's a replay or isn't
// `isReadable`, and otherwise hands it on.

import { type Logger, LogLevel, type Receiver, type webApi } from '@slack/bolt'
import { Agent, EnvHttpProxyAgent, request } from 'undici'
import { z } from 'zod'
import type { LogProblem } from '../../../src/lib/log.ts'
import { usesProxy } from '../../../src/lib/runtime/proxy.ts'
import { action, shortcut, submission } from '../interactions.ts'
import { command } from '../receive.ts'

/** What every part that talks to Slack is given. */
export interface Wiring {
  readonly clientOptions: webApi.WebClientOptions
  readonly logger: Logger
  readonly log: LogProblem
}

export interface Connection {
  readonly receiver: Receiver
  /** The port that is listened on; 0 in Socket Mode. */
  port(): number
  /** Whether Slack can reach the bot: a socket is open, or the port is listened on. */
  connected(): boolean
  /** Listens on the port, if there is one; requests are refused until `open`. Throws a ConfigError if the port can't be had. */
  listen(): Promise<void>
  /** From here on Slack is answered. Throws a ConfigError if it refuses the token. */
  open(): Promise<void>
  /** Takes in nothing new, waits for what is in flight (`idle` resolves then), and frees everything. */
  close(idle: () => Promise<void>): Promise<void>
}

/** How long a connection may take to close by itself. */
export const CLOSE_TIMEOUT_MS = 1000

/** A message of Bolt's may repeat a whole page of whatever stands between Slack and us. */
const MAX_LINE = 200

/**
 * Writes Bolt's warnings and errors to our log, one line each. The rest is dropped: Bolt's debug output contains message bodies and
 * tokens.
 */
export function createBoltLogger(log: LogProblem): Logger {
  const ignore = (): void => {}
  const firstLine = (parts: unknown[]): string => {
    const text = parts.map((part) => (part instanceof Error ? part.message : String(part))).join(' ')
    return (text.split('\n', 1)[0] ?? '').slice(0, MAX_LINE)
  }
  return {
    debug: ignore,
    info: ignore,
    warn: (...parts) => log('warn', firstLine(parts)),
    error: (...parts) => log('error', firstLine(parts)),
    setLevel: ignore,
    getLevel: () => LogLevel.WARN,
    setName: ignore,
  }
}

/** A person or a channel: its id, or an object with the id. */
const reference = z.union([z.string(), z.object({ id: z.string() })]).optional()
const event = z.object({
  event: z.object({
    type: z.string(),
    user: reference,
    channel: reference,
    item: z.object({}).optional(),
    subteam: z.object({}).optional(),
  }),
  authorizations: z.array(z.object({})).nullish(),
})

/**
 * Bolt tells the kinds of payload apart by a field that they have, in this order. One with a `name` is a menu that asks for its
 * options, and the app has none.
 */
const KINDS = Object.entries({
  event,
  command,
  name: z.never(),
  actions: action,
  view: submission,
  message: shortcut,
})

export const isObject = (body: unknown): body is Readonly<Record<string, unknown>> =>
  typeof body === 'object' && body !== null

/**
 * Whether Bolt can read the payload and something here listens to it. A signature says who sent a body, not that it makes sense. Bolt
 * (5.1.0) reads fields of what may be null, and leaves a request that nobody listens to open until Slack hangs up.
 */
export function isReadable(body: unknown): body is Readonly<Record<string, unknown>> {
  if (!isObject(body)) return false
  const [, schema] = KINDS.find(([field]) => field in body) ?? []
  return schema?.safeParse(body).success ?? false
}

/**
 * Makes the part of `fetch` that the SDK asks for, without the web streams that take most of its CPU time. It follows no redirect, so a
 * token only goes where it was sent, and it decompresses nothing.
 */
export function createFetch(): webApi.FetchFunction {
  const dispatcher = new (usesProxy() ? EnvHttpProxyAgent : Agent)({ allowH2: false })
  return async (url, init = {}) => {
    const { method = 'GET', body = null, signal = null } = init
    if (body instanceof FormData) return fetch(url, init)
    const headers = { ...init.headers, 'accept-encoding': 'identity' }
    const response = await request(url, { dispatcher, method, headers, body, signal })
    const reading = response.body.arrayBuffer()
    // A rate limit's headers say it all, even if its body breaks off.
    const bytes = await (response.statusCode === 429 ? reading.catch(() => new ArrayBuffer(0)) : reading)
    const text = new TextDecoder().decode(bytes)
    const received = new Map(Object.entries(response.headers).map(([name, value]) => [name, String(value)]))
    return {
      ok: response.statusCode >= 200 && response.statusCode < 300,
      status: response.statusCode,
      statusText: response.statusText,
      url: String(url),
      headers: { get: (name) => received.get(name.toLowerCase()) ?? null, entries: () => received.entries() },
      text: async () => text,
      json: async () => JSON.parse(text),
      arrayBuffer: async () => bytes,
    }
  }
}
