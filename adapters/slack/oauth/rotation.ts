// Refreshes bot tokens before they expire: Slack's access tokens live twelve hours, and each refresh token works once.
//
// One replica at a time refreshes an installation: it takes a lease, then reads the installation again. So a refresh token is only
// used twice if the first answer was lost or the first replica vanished. Then nobody can tell whether Slack got the first request,
// and asking again is the only way on.

import { randomUUID } from 'node:crypto'
import { setTimeout as pause } from 'node:timers/promises'
import { webApi } from '@slack/bolt'
import { within } from '../../../src/lib/runtime/timeout.ts'
import type { Seal, Sealed } from '../../../src/store/encryption.ts'
import type { Store } from '../../../src/store/store.ts'
import type { OAuthMode } from '../config.ts'
import type { Wiring } from '../connection/connection.ts'

interface BotToken {
  readonly id: string
  readonly userId: string
  readonly scopes: readonly string[]
  readonly token: string
  readonly refreshToken?: string | undefined
  /** Seconds since the epoch; missing if the token doesn't expire. */
  readonly expiresAt?: number | undefined
}

/** What is stored of an installation, encrypted: no names, and nothing about who installed it. */
export interface InstallationData {
  readonly team?: string | undefined
  readonly enterprise?: string | undefined
  /** Whether a whole organisation has installed it. */
  readonly org: boolean
  readonly bot: BotToken
}

export interface StoredInstallation {
  /** The workspace of the row. For a workspace that uses its organisation's installation, that is the organisation. */
  readonly workspace: string
  readonly sealed: Sealed
  readonly data: InstallationData
}

export type Rotation = ReturnType<typeof createRotation>
/** Reads an installation from the store again. */
type Reread = () => Promise<StoredInstallation>

/** A token with less than this left is refreshed. */
const REFRESH_BEFORE_MS = 2 * 60 * 60 * 1000
/** A token with less than this left isn't used any more. */
const UNUSABLE_BEFORE_MS = 60_000
/** Longer than a refresh can take, with all its tries to store the result. */
const LEASE_MS = 60_000
/** How long an answer waits for a refresh while the old token still works. */
const REFRESH_TIMEOUT_MS = 1200
/** How long it waits for another replica's refresh if the old token doesn't. */
const OTHER_REPLICA_TIMEOUT_MS = 12_000
const POLL_MS = 200
const MAX_STORE_TRIES = 6

/** Runs a write until the store takes it, with ever longer pauses. */
export async function withRetries<T>(write: () => Promise<T>, pauseMs: number): Promise<T> {
  for (let tries = 1; ; tries++) {
    try {
      return await write()
    } catch (error) {
      if (tries === MAX_STORE_TRIES) throw error
      await pause(pauseMs * 2 ** (tries - 1))
    }
  }
}

export interface TokenStorage {
  readonly store: () => Promise<Store>
  readonly seal: Seal
  /** Milliseconds since the epoch. */
  readonly now: () => number
}

export function createRotation(
  { store, seal, now }: TokenStorage,
  { clientId, clientSecret }: OAuthMode,
  { clientOptions, log }: Wiring,
) {
  const client = new webApi.WebClient(undefined, clientOptions)
  /** By workspace. */
  const refreshes = new Map<string, Promise<StoredInstallation>>()
  /** The milliseconds until a token expires. Infinite for one that isn't rotated. */
  const timeLeft = ({ data: { bot } }: StoredInstallation): number =>
    bot.refreshToken === undefined || bot.expiresAt === undefined
      ? Number.POSITIVE_INFINITY
      : bot.expiresAt * 1000 - now()

  /** Trades the refresh token for new tokens, and stores those. */
  async function requestToken({ workspace, sealed, data }: StoredInstallation): Promise<StoredInstallation> {
    const answer = await client.oauth.v2.access({
      client_id: clientId,
      client_secret: clientSecret,
      grant_type: 'refresh_token',
      refresh_token: data.bot.refreshToken ?? '',
    })
    const { access_token: token, refresh_token: refreshToken, expires_in: seconds } = answer
    if (token === undefined || refreshToken === undefined || seconds === undefined)
      throw new Error('the token refresh returned no token')
    const bot: BotToken = { ...data.bot, token, refreshToken, expiresAt: Math.floor(now() / 1000) + seconds }
    const renewed = { ...data, bot }
    const resealed = seal.seal(JSON.stringify(renewed), workspace)
    // The old refresh token is used up. If the new one were lost, the app would have to be installed again.
    const replace = async () => (await store()).installations.replace(workspace, sealed, resealed, now())
    if (!(await withRetries(replace, 200)))
      log('warn', `${workspace} was installed or removed during a token refresh`)
    return { workspace, sealed: resealed, data: renewed }
  }

  /** Refreshes a token while holding a lease. If another replica holds that, it goes on with the old token or waits for the new one. */
  async function refreshUnderLease(installation: StoredInstallation, reread: Reread): Promise<StoredInstallation> {
    const { workspace } = installation
    const { leases } = await store()
    const holder = randomUUID()
    const deadline = performance.now() + OTHER_REPLICA_TIMEOUT_MS
    let latest = installation
    while (!(await leases.take(workspace, 'refresh', holder, LEASE_MS))) {
      if (timeLeft(latest) > UNUSABLE_BEFORE_MS) return latest
      if (performance.now() > deadline)
        throw new Error(`the token of ${workspace} has expired and isn't refreshed yet`)
      await pause(POLL_MS)
      latest = await reread()
      if (timeLeft(latest) > REFRESH_BEFORE_MS) return latest
    }
    try {
      // Another replica may have refreshed the token just before we got the lease.
      const current = await reread()
      return timeLeft(current) > REFRESH_BEFORE_MS ? current : await requestToken(current)
    } finally {
      await leases
        .release(workspace, 'refresh', holder)
        .catch((error: unknown) => log('warn', "couldn't release a lease, so it will expire", error))
    }
  }

  return {
    /** The installation with a token that works for a while. Throws if its token has expired and can't be refreshed. */
    async refresh(installation: StoredInstallation, reread: Reread): Promise<StoredInstallation> {
      if (timeLeft(installation) > REFRESH_BEFORE_MS) return installation
      const { workspace } = installation
      let refresh = refreshes.get(workspace)
      if (!refresh) {
        refresh = refreshUnderLease(installation, reread).finally(() => refreshes.delete(workspace))
        refreshes.set(workspace, refresh)
        refresh.catch((error: unknown) => log('error', `the token of ${workspace} couldn't be refreshed`, error))
      }
      if (timeLeft(installation) <= UNUSABLE_BEFORE_MS) return refresh
      // The old token still works, so it stands in if the refresh is slow or fails.
      return within(REFRESH_TIMEOUT_MS, refresh).catch(() => installation)
    },

    /** Resolves once no refresh is under way. */
    async idle(): Promise<void> {
      await Promise.allSettled(refreshes.values())
    },
  }
}
