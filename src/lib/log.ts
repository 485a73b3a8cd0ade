// The log: one JSON line for each call, with what was done and how it ended. It never holds message text, names or tokens.
//
// An error message may quote what somebody typed ("... is not valid JSON" does). So a message is logged only if it comes from us, the
// system, a database or a platform. Other errors are logged by their stack trace alone.

import { type DestinationStream, type Logger, pino } from 'pino'
import { maskSecrets } from './format/secrets.ts'
import { createFirstSeen } from './runtime/throttles.ts'

/** Anything that looks like a credential, wherever a library puts it into a message. */
const SECRET = /xox[a-z]-[\w-]+|xapp-[\w-]+|[\w-]{23,28}\.[\w-]{6,7}\.[\w-]{27,}/g
const HIDDEN = '***'
/** Shorter values are words that stand everywhere. */
const SHORTEST_SECRET = 6
/** A database that is down or full fails every call and every tick. Each cause is logged once in this time. */
const REPEAT_MS = 10 * 60 * 1000

/** Logs a problem that nobody in the chat sees. */
export type LogProblem = (level: 'warn' | 'error', message: string, error?: unknown) => void

/** One line of the log: what was done, never what was said. */
export interface Event {
  readonly command?: string
  readonly form?: string
  readonly outcome: string
  /** The refusal's code. */
  readonly code?: string
  /** Which limit turned the call away. */
  readonly limit?: 'person' | 'workspace' | 'load'
  /** From its arrival to its answer, in milliseconds. */
  readonly ms?: number
  /** The tokens that a request to the language model used. `reason` says why it failed. */
  readonly tokens?: { readonly input: number; readonly cached: number; readonly output: number }
  readonly reason?: string
  readonly reference?: string
  readonly error?: Error
}

export interface Log {
  readonly log: Logger
  event(event: Event): void
  readonly problem: LogProblem
}

interface LogOptions {
  /** Values that must never be written, whatever they look like. */
  readonly secrets?: readonly string[]
  readonly destination?: DestinationStream
}

export function createLog(level: string, { secrets = [], destination }: LogOptions = {}): Log {
  const options = { level, base: null, timestamp: pino.stdTimeFunctions.isoTime }
  const log = pino(options, destination ?? pino.destination({ sync: true }))
  const known = secrets.filter(({ length }) => length >= SHORTEST_SECRET)
  const redact = (text: string): string =>
    maskSecrets(known.reduce((left, secret) => left.replaceAll(secret, HIDDEN), text.replace(SECRET, HIDDEN)))
  const errorFields = (given: unknown): object => {
    const error = unwrapError(given)
    if (!(error instanceof Error)) return {}
    // A platform's further lines go through what was sent, value by value.
    const message = isSafeToLog(error) ? redact(error.message.split('\n', 1)[0] ?? '') : undefined
    // A stack trace doesn't help an operator fix the database.
    const saysAll = message !== undefined && (isStoreDown(given) || isStoreDown(error))
    return { error: error.name, ...(message && { message }), ...(!saysAll && { trace: redact(stackFrames(error)) }) }
  }
  const isNew = createFirstSeen(100, REPEAT_MS)
  const isRepeat = (error: unknown): boolean => isStoreDown(error) && !isNew((error as Error).message)
  // A tick runs every few seconds, whatever it fails on.
  const isNewProblem = createFirstSeen(100, REPEAT_MS)
  let calls = 0
  return {
    log,
    event({ error, ms, ...rest }) {
      if (isRepeat(error)) return
      const line = { call: ++calls, ...rest, ...(ms !== undefined && { ms: Math.round(ms * 1000) / 1000 }) }
      if (rest.outcome === 'model') log[rest.reason ? 'warn' : 'info'](line, 'asked the model')
      else if (rest.outcome === 'reading')
        log[rest.code === 'read' ? 'info' : 'warn'](line, 'a reading of watched talk ended')
      else if (rest.outcome === 'fallback') log.info(line, 'the built-in reader took over')
      else if (!error) log.info(line, 'answered')
      // A failure of the store is logged without the call's number and time.
      else if (rest.outcome === 'store') log.warn({ ...rest, ...errorFields(error) }, 'the store failed')
      else log.error({ ...line, ...errorFields(error) }, 'bug')
    },
    problem(at, message, error) {
      if (!log.isLevelEnabled(at) || isRepeat(error)) return
      if (at === 'error' && error instanceof Error && !isNewProblem(`${message} ${error.message}`)) return
      log[at](errorFields(error), redact(message))
    },
  }
}

const isStoreDown = (error: unknown): boolean =>
  error instanceof Error && ['StoreError', 'StoreUnavailable'].includes(error.name)

/** Errors of ours that quote nobody. */
const OURS = new Set(['StoreError', 'Unreachable', 'TimeoutError', 'ConfigError', 'ContentError'])

/** The error inside a library's wrapper or a StoreUnavailable. Any other error is returned as it is. */
function unwrapError(error: unknown): unknown {
  const { name, cause, original } = (error ?? {}) as Error & { original?: unknown }
  const inner = name === 'StoreUnavailable' ? cause : original
  return inner instanceof Error ? inner : error
}

/** Whether an error's message can't quote what somebody typed. */
function isSafeToLog(error: Error): boolean {
  if (OURS.has(error.name)) return true
  // Whatever stands between us and the platform may have answered with anything; the platform's own error code is one word.
  if (error.name === 'ResponseError') return /: [a-z_]+$/.test(error.message)
  const { code } = error as { code?: unknown }
  if (typeof code === 'number') return true
  // Node's argument errors quote the argument; so do PostgreSQL's data exceptions, SQLSTATE class 22.
  return typeof code === 'string' && !code.startsWith('ERR_INVALID') && !/^22[0-9A-Z]{3}$/.test(code)
}

/** The lines of a trace without the message above them. */
function stackFrames({ stack = '' }: Error): string {
  return stack
    .split('\n')
    .filter((line) => /^\s+at /.test(line))
    .join('\n')
}
