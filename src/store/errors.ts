// Errors of the store: what an operator can fix (StoreError), what comes and goes (StoreUnavailable), and our own bugs, which keep the
// error of the database.

import { beforeRetry, currentAttempt } from './attempt.ts'

/** The store can't be used. The message says what is wrong and what to do, and holds no password. */
export class StoreError extends Error {
  override readonly name = 'StoreError'
}

/** A query failed for a reason outside the program: the database is gone, locked, full, or can't be written. */
class StoreUnavailable extends Error {
  override readonly name = 'StoreUnavailable'
}

/** The judge of the audit log has rolled a change back. */
export class Veto extends Error {
  override readonly name = 'Veto'
}

/** Whether the store is the problem, so that asking in another way would change nothing. */
export const isStoreDown = (error: unknown): boolean =>
  error instanceof StoreError || error instanceof StoreUnavailable

/** The primary result code of https://sqlite.org/rescode.html, or 0 for another error. The higher bits tell more. */
export const sqliteCode = (error: unknown): number =>
  ((error as { errcode?: number } | undefined)?.errcode ?? 0) & 0xff

const causeOf = (error: unknown): Partial<NodeJS.ErrnoException & { errcode: number }> =>
  (error as Error | undefined)?.cause ?? {}

/** Network errors and a full disk, then SQLSTATE for a lost connection, no resources, and a server that is starting or stopping. */
const TEMPORARY_CODES = /^E(?:CONN|HOST|NET|AI_AGAIN|NOTFOUND|TIMEDOUT|PIPE|NOSPC|DQUOT)|^(?:08|53|57)/
/** SQLite's primary result codes. */
export const SQLITE = { busy: 5, readOnly: 8, ioError: 10, corrupt: 11, full: 13, cantOpen: 14, notADatabase: 26 }

/** Whether a store that couldn't be opened may come back by itself. A wrong password or a newer schema won't. */
export function isTemporary(error: unknown): boolean {
  if (!isStoreDown(error)) return false
  const { code, syscall, message = '' } = causeOf(error)
  const sqlite = sqliteCode(causeOf(error))
  if (sqlite) return [SQLITE.busy, SQLITE.ioError, SQLITE.full].includes(sqlite)
  // The timeouts of `pg` have no code.
  return code === undefined
    ? /timeout|terminated/i.test(message)
    : syscall === 'connect' || TEMPORARY_CODES.test(code)
}

/** IOERR_WRITE, which is what a quota or a limit on a file's size gives. */
const SQLITE_WRITE_FAILED = 778
const POSTGRES_READ_ONLY = '25006'
const POSTGRES_DISK_FULL = '53100'

/** Names a database failure that waiting won't fix: a full disk, no right to write, or another refused write. */
export function lastingProblem(error: unknown): 'full' | 'read-only' | 'refused' | undefined {
  const { code = '', errcode } = causeOf(error)
  const sqlite = sqliteCode(causeOf(error))
  if (sqlite === SQLITE.full || ['ENOSPC', 'EDQUOT', POSTGRES_DISK_FULL].includes(code)) return 'full'
  if (errcode === SQLITE_WRITE_FAILED || code === POSTGRES_READ_ONLY) return 'refused'
  const isReadOnly =
    [SQLITE.readOnly, SQLITE.cantOpen].includes(sqlite) || ['EACCES', 'EROFS', 'EPERM'].includes(code)
  return isReadOnly ? 'read-only' : undefined
}

/** What to do about a damaged SQLite file. Undefined for other errors. */
export const damageAdvice = (error: unknown): string | undefined =>
  [SQLITE.corrupt, SQLITE.notADatabase].includes(sqliteCode(error))
    ? 'Restore a backup, or move the file away to start with an empty database'
    : undefined

/** The StoreError for a database that can't be opened. */
export const openingError = (place: string, cause: unknown): StoreError =>
  new StoreError([`${place} can't be used: ${messageOf(cause)}`, damageAdvice(cause)].filter(Boolean).join('. '), {
    cause,
  })

/** SQLite's codes for a statement that is wrong in itself: ERROR, CONSTRAINT, MISMATCH, MISUSE, RANGE. */
const SQLITE_BUGS = new Set([1, 19, 20, 21, 25])
/** The same as classes of https://www.postgresql.org/docs/current/errcodes-appendix.html: data, integrity, syntax and access. */
const SQLSTATE_BUGS = /^(?:22|23|42)[0-9A-Z]{3}$/

/** True if the program asked for something impossible; false if the database failed. */
function isProgramError(error: unknown): boolean {
  if (error instanceof TypeError || error instanceof RangeError || error instanceof SyntaxError) return true
  if (sqliteCode(error)) return SQLITE_BUGS.has(sqliteCode(error))
  const { code } = (error ?? {}) as { readonly code?: unknown }
  return typeof code === 'string' && SQLSTATE_BUGS.test(code)
}

type Methods = Readonly<Record<string, (...args: never[]) => Promise<unknown>>>

let failures = 0

/** How often a database has failed in this process. */
export const countStoreFailures = (): number => failures

/** Throws a StoreUnavailable if the database fails. A call that has stored a part doesn't stop half-way, but waits for it to come back. */
async function withStoreRetries(use: () => Promise<unknown>): Promise<unknown> {
  const attempt = currentAttempt()
  for (;;) {
    const commits = attempt?.commits
    try {
      return await use()
    } catch (cause) {
      if (isStoreDown(cause) || isProgramError(cause) || cause instanceof Veto) throw cause
      failures++
      const error = new StoreUnavailable(messageOf(cause), { cause })
      const isRepeatable = attempt?.commits === commits && isTemporary(error) && !lastingProblem(error)
      if (!attempt?.mustFinish || !isRepeatable) throw error
      await beforeRetry()
    }
  }
}

/** The same methods, except that they throw a StoreUnavailable when the database fails. Other errors pass through. */
export function withStoreErrors<M extends object>(methods: M): M {
  const wrapped = Object.entries(methods as Methods).map(([name, method]) => [
    name,
    (...args: never[]) => withStoreRetries(() => method.apply(methods, args)),
  ])
  return Object.fromEntries(wrapped) as M
}

/** When every address of a host refuses, Node's error has no message of its own. */
export function messageOf(error: unknown): string {
  if (error instanceof AggregateError && error.message === '') return error.errors.map(messageOf).join('; ')
  return error instanceof Error ? error.message : String(error)
}
