// Stores the bot's installations, and the tokens that it gives out.

import { hash, randomBytes } from 'node:crypto'
import type { Sealed } from '../encryption.ts'
import { DAY_MS, type InPlace, type Installation, type Ms, type TokenRow } from '../schema.ts'
import { type Db, table } from '../table.ts'

/**
 * The bot's credentials in each workspace. They arrive here encrypted: this file sees no token and no key.
 *
 * A workspace may use the installation of another one, as an organisation installs once for all its workspaces. Its row then names that
 * owner and holds no credentials itself.
 */
export function storedInstallations(db: Db) {
  const installations = table(db, 'installations')
  return {
    /** The row of this workspace alone. */
    find: (workspace: string): Promise<Installation | undefined> => installations.find({ workspace }),
    /** Creates or replaces the installation of a workspace. */
    async put(workspace: string, { keyId, sealed }: Sealed, at: Ms): Promise<void> {
      await installations.put({ workspace, owner: null, keyId, sealed, updatedAt: at })
    },
    /**
     * Replaces `before` with `after` if it is still there. Resolves to whether it was, so that a later installation is never overwritten.
     * Each encryption uses a new nonce, so the encrypted text serves as the version.
     */
    replace: async (workspace: string, before: Sealed, { keyId, sealed }: Sealed, at: Ms): Promise<boolean> =>
      (await installations.update({ workspace, sealed: before.sealed }, { keyId, sealed, updatedAt: at })) === 1,
    /** Makes a workspace use the owner's installation, unless it has a row already. */
    async link(workspace: string, owner: string, at: Ms): Promise<void> {
      await installations.add({ workspace, owner, keyId: null, sealed: null, updatedAt: at })
    },
    /** The workspaces that use this one's installation. */
    async linked(owner: string): Promise<string[]> {
      const rows = await db.selectFrom('installations').select('workspace').where('owner', '=', owner).execute()
      return rows.map(({ workspace }) => workspace)
    },
    /** All installations with credentials of their own. For startup only: nothing else here reads across workspaces. */
    async all(): Promise<(Sealed & { readonly workspace: string })[]> {
      const rows = await db.selectFrom('installations').select(['workspace', 'keyId', 'sealed']).execute()
      return rows.flatMap(({ workspace, keyId, sealed }) => (keyId && sealed ? { workspace, keyId, sealed } : []))
    },
  }
}

export const TOKEN_LIFETIME_MS = 365 * DAY_MS
/** It lets the log, and scanners for leaked secrets, recognize a token. */
export const TOKEN_PREFIX = 'nines_pat_'

/** A token has 192 random bits, so nobody can guess it from a fast hash either. */
export const hashToken = (token: string): string => hash('sha256', token)

/** The tokens with which assistants and pipelines read a channel's record, and monitoring sends alerts. Only their hashes are stored. */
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
