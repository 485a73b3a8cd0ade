// The tokens with which assistants and pipelines read a channel's record, and monitoring sends alerts. Only their hashes are stored.

import { createHash, randomBytes } from 'node:crypto'
import { DAY_MS } from './expiring.ts'
import type { Db, InPlace, Ms, TokenRow } from './schema.ts'
import { table } from './table.ts'

export const TOKEN_LIFETIME_MS = 365 * DAY_MS
/** It lets the log, and scanners for leaked secrets, recognize a token. */
export const TOKEN_PREFIX = 'nines_pat_'

/** A token has 192 random bits, so nobody can guess it from a fast hash either. */
export const hashToken = (token: string): string => createHash('sha256').update(token).digest('hex')

export function storedTokens(db: Db) {
  const tokens = table(db, 'tokens', 'hash')
  return {
    /** Resolves to the new token, which can't be looked up again. */
    async create(owner: Omit<TokenRow, 'hash'>): Promise<string> {
      const token = TOKEN_PREFIX + randomBytes(24).toString('hex')
      await tokens.add({ ...owner, hash: hashToken(token) })
      return token
    },
    /** This looks in all workspaces, because a request only has its token to say which one it's for. */
    find: (hash: string, now: Ms): Promise<TokenRow | undefined> =>
      db
        .selectFrom('tokens')
        .selectAll()
        .where('hash', '=', hash)
        .where('at', '>', now - TOKEN_LIFETIME_MS)
        .executeTakeFirst(),
    /** The newest first. */
    list: (channel: InPlace, now: Ms): Promise<TokenRow[]> =>
      tokens
        .select(channel)
        .where('at', '>', now - TOKEN_LIFETIME_MS)
        .orderBy('at', 'desc')
        .execute(),
    async noteIgnored(
      { workspace, hash }: TokenRow,
      alert: Pick<TokenRow, `ignored${'At' | 'For' | 'Name'}`>,
    ): Promise<void> {
      await tokens.update({ workspace, hash }, alert)
    },
    remove: (which: InPlace & Partial<Pick<TokenRow, 'person' | 'hash' | 'scope'>>): Promise<boolean> =>
      tokens.remove(which),
  }
}
