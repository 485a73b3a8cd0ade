// Finds who a request's token stands for, and whether they're still in its channel. One for alerts stands for nobody.

import type { IncomingMessage } from 'node:http'
import { LRUCache } from 'lru-cache'
import { type Asker, INSIDER } from '../../src/core/asker.ts'
import type { Adapter, Member } from '../../src/core/platform/adapter.ts'
import { within } from '../../src/lib/runtime/timeout.ts'
import { createBuckets } from '../../src/lib/runtime/token-buckets.ts'
import type { TokenRow } from '../../src/store/schema.ts'
import type { Store } from '../../src/store/store.ts'
import { hashToken } from '../../src/store/tokens.ts'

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

const FOR_READING = '/nines token'
const FOR_ALERTS = '/nines token alerts'

const unauthorized = (message: string, command: string): HttpError =>
  new HttpError(401, `${message} Type ${command} in your channel to get one.`, { 'www-authenticate': 'Bearer' })

export interface AccessOptions {
  readonly store: () => Promise<Store>
  /** By the prefix of their workspaces' ids. */
  readonly platforms: Readonly<Record<string, Pick<Adapter, 'member'>>>
  readonly now: () => Temporal.Instant
}

/** Its functions reject with an HttpError, or with what the store or the platform threw. */
export function createAccess({ store, platforms, now }: AccessOptions) {
  const clock = (): number => now().epochMilliseconds
  const [byToken, byAddress] = [createBuckets(RATES.token, clock), createBuckets(RATES.unknown, clock)]
  const known = new LRUCache<string, { readonly at: number; readonly member: Partial<Member> }>({ max: 10_000 })

  async function lookUp({ workspace, place, person }: TokenRow): Promise<Partial<Member> | undefined> {
    // The console's workspaces have no prefix, and nobody leaves them.
    if (!workspace.includes(':')) return {}
    const platform = platforms[workspace.split(':')[0] ?? '']
    if (!platform?.member) throw new HttpError(503, "I'm not connected to that token's chat, so I can't check it.")
    return platform.member(workspace, place, person)
  }

  async function findToken({ headers, socket }: IncomingMessage, command: string): Promise<TokenRow> {
    const [scheme, token] = headers.authorization?.split(' ').filter(Boolean) ?? []
    if (scheme?.toLowerCase() !== 'bearer' || !token)
      throw unauthorized('Send a token as "Authorization: Bearer …".', command)
    const hash = hashToken(token)
    const wait = known.has(hash) ? byToken.take(hash) : byAddress.take(socket.remoteAddress ?? '')
    if (wait > 0) throw new HttpError(429, `Too many requests. Try again in ${wait} s.`, { 'retry-after': `${wait}` })
    const row = await (await store()).tokens.find(hash, clock())
    if (row) return row
    known.delete(hash)
    throw unauthorized('That token is wrong, or has ended.', command)
  }

  async function readerOf(request: IncomingMessage): Promise<Asker> {
    const row = await findToken(request, FOR_READING)
    if (row.scope) throw new HttpError(403, `That token only sends alerts. Type ${FOR_READING} for one that reads.`)
    const { workspace, place, person, hash } = row
    const last = known.get(hash)
    const isFresh = last && Math.abs(clock() - last.at) < TRUSTED_MS
    const member = isFresh ? last.member : await lookUp(row)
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

  async function senderOf(request: IncomingMessage): Promise<TokenRow> {
    const row = await findToken(request, FOR_ALERTS)
    if (!row.scope) throw new HttpError(403, `That token only reads. Type ${FOR_ALERTS} for one that sends alerts.`)
    known.set(row.hash, { at: clock(), member: {} })
    return row
  }

  return {
    readerOf: (request: IncomingMessage): Promise<Asker> => within(PATIENCE_MS, readerOf(request)),
    senderOf: (request: IncomingMessage): Promise<TokenRow> => within(PATIENCE_MS, senderOf(request)),
  }
}
