// Installs the app in any number of workspaces (OAuth v2), and finds each one's bot token.
//
// An admin opens /slack/install and agrees. The workspace's token is then stored encrypted, is cached for a few seconds when it's
// used, and is refreshed by rotation.ts. Bolt is given no refresh tokens. It would refresh by itself, on every replica at once, and a
// refresh token works only once.

import type { ServerResponse } from 'node:http'
import { type HTTPReceiverOptions, type Installation, type InstallationQuery, webApi } from '@slack/bolt'
import { LRUCache } from 'lru-cache'
import type { PostOutcome } from '../../../src/core/platform/adapter.ts'
import { ConfigError } from '../../../src/lib/runtime/config.ts'
import { within } from '../../../src/lib/runtime/timeout.ts'
import { createSeal, type Sealed } from '../../../src/store/encryption.ts'
import type { Store } from '../../../src/store/store.ts'
import type { OAuthMode } from '../config.ts'
import type { Wiring } from '../connection/connection.ts'
import { INSTALL_PATH, REDIRECT_PATH } from '../manifest.ts'
import { workspaceOf } from '../receive.ts'
import type { Client } from '../send.ts'
import {
  createRotation,
  type InstallationData,
  type Rotation,
  type StoredInstallation,
  type TokenStorage,
} from './rotation.ts'

export type Install = ReturnType<typeof createInstall>

/** Sets up installing by OAuth: the options for Bolt's receiver, the store of tokens, and their refreshing. */
export function createInstall(
  mode: OAuthMode,
  wiring: Wiring,
  store: (() => Promise<Store>) | undefined,
  scopes: string[],
) {
  if (!store) throw new TypeError('many workspaces need a store for their tokens')
  const { clientId, clientSecret, stateSecret, keys } = mode
  const { clientOptions, log } = wiring
  const storage = { store, seal: createSeal(keys), now: () => Temporal.Now.instant().epochMilliseconds }
  const rotation = createRotation(storage, mode, wiring)
  const installations = createInstallations({ ...storage, rotation })

  // What the receiver needs to serve installations.
  const options: Partial<HTTPReceiverOptions> = {
    clientId,
    clientSecret,
    stateSecret,
    scopes,
    installationStore: installations,
    installerOptions: {
      installPath: INSTALL_PATH,
      redirectUriPath: REDIRECT_PATH,
      stateVerification: true,
      clientOptions,
      // With another SLACK_API_URL the consent page is there too.
      authorizationUrl: new URL('/oauth/v2/authorize', clientOptions.slackApiUrl).href,
      callbackOptions: {
        failure(error, _, __, response) {
          log('warn', `an installation failed (${error.code})`, error)
          writeFailurePage(response, error.code)
        },
      },
    },
  }
  return { options, installations, idle: rotation.idle }
}

/**
 * Tells the browser that an installation failed. `code` is the SDK's error code. The page links to a new start because an installation that
 * was begun in Slack's administration pages comes without a state, which is refused.
 */
function writeFailurePage(response: ServerResponse, code: string): void {
  response.writeHead(400, { 'content-type': 'text/html; charset=utf-8' })
  response.end(
    `<!doctype html><meta charset="utf-8"><title>Nines</title><h1>Nines wasn't installed</h1><p>${code.replace(/\W/g, ' ')}</p>` +
      `<p><a href="${INSTALL_PATH}">Try again</a></p>`,
  )
}

/** The app isn't installed there, or no longer. */
class NotInstalled extends Error {
  override readonly name = 'NotInstalled'
  constructor(workspace: string) {
    super(`the app is not installed in ${workspace}`)
  }
}

export type Installations = ReturnType<typeof createInstallations>
type Query = InstallationQuery<boolean>

/** How long a refresh or removal by another replica may go unnoticed. The old token works for longer than that. */
const CACHED_MS = 10_000
/** A command is acknowledged within 3 s, so the store gets less. */
const STORE_TIMEOUT_MS = 1500
/** A token counts as expired this long before its end: a request with it has to arrive. */
const EXPIRY_MARGIN_MS = 30_000

/** Bolt's store of installations, with what the adapter needs besides. */
export function createInstallations({ store, seal, rotation, now }: TokenStorage & { readonly rotation: Rotation }) {
  // No ttl: while the store doesn't answer, an older entry is still good.
  const cache = new LRUCache<string, { readonly installation: StoredInstallation; readonly at: number }>({
    max: 10_000,
  })
  /** Teams whose workspace is known to use its organisation's installation. */
  const linkedTeams = new Set<string>()

  const open = (workspace: string, sealed: Sealed): StoredInstallation => ({
    workspace,
    sealed,
    data: JSON.parse(seal.open(sealed, workspace)) as InstallationData,
  })

  /** Loads and decrypts a workspace's installation, or that of its organisation. Throws NotInstalled if there's none. */
  async function loadInstallation(workspace: string): Promise<StoredInstallation> {
    const { installations } = await store()
    let row = await installations.find(workspace)
    // A row with an owner has no token of its own, and points to its organisation's installation.
    if (row && row.owner !== null) row = await installations.find(row.owner)
    if (!row || row.keyId === null || row.sealed === null) throw new NotInstalled(workspace)
    return open(row.workspace, { keyId: row.keyId, sealed: row.sealed })
  }

  const isUsable = ({ data: { bot } }: StoredInstallation): boolean =>
    bot.expiresAt === undefined || bot.expiresAt * 1000 - EXPIRY_MARGIN_MS > now()

  /** Gives a workspace's installation with a token that works. While the store fails, a cached one stands in. */
  async function find(workspace: string): Promise<StoredInstallation> {
    const cached = cache.get(workspace)
    if (cached && now() - cached.at < CACHED_MS && isUsable(cached.installation)) return cached.installation
    try {
      const stored = await within(STORE_TIMEOUT_MS, loadInstallation(workspace))
      const installation = await rotation.refresh(stored, () => loadInstallation(workspace))
      cache.set(workspace, { installation, at: now() })
      return installation
    } catch (error) {
      if (error instanceof NotInstalled) cache.delete(workspace)
      else if (cached && isUsable(cached.installation)) return cached.installation
      throw error
    }
  }

  /** The workspace that Bolt asks about: the organisation if that has installed the app, and otherwise the team. */
  function queriedWorkspace({ teamId, enterpriseId, isEnterpriseInstall }: Query): string {
    const id = isEnterpriseInstall ? enterpriseId : teamId
    if (!id) throw new Error('a request names neither a workspace nor an organisation')
    return workspaceOf(id)
  }

  /** Lets these teams' workspaces use their organisation's installation. */
  async function addTeams(teams: readonly string[], owner: string): Promise<void> {
    const opened = await store()
    for (const team of teams) {
      await opened.installations.link(workspaceOf(team), owner, now())
      await opened.appAdded(workspaceOf(team))
      linkedTeams.add(team)
    }
  }

  return {
    addTeams,

    async storeInstallation(installation: Installation) {
      const data = toData(installation)
      const workspace = workspaceOf((data.org ? data.enterprise : data.team) ?? '')
      await (await store()).installations.put(workspace, seal.seal(JSON.stringify(data), workspace), now())
      await (await store()).appAdded(workspace)
      cache.clear()
    },

    async fetchInstallation(query: Query) {
      const workspace = queriedWorkspace(query)
      const { data } = await find(workspace)
      // Scheduled posts know only the workspace, so it's linked to its organisation when it is first heard of.
      if (data.org && query.teamId !== undefined && !linkedTeams.has(query.teamId))
        await addTeams([query.teamId], workspace)
      return fromData(data)
    },

    async deleteInstallation(query: Query) {
      const workspace = queriedWorkspace(query)
      const opened = await store()
      for (const each of [...(await opened.installations.linked(workspace)), workspace]) {
        await opened.appRemoved(each, now())
        cache.delete(each)
      }
      linkedTeams.clear()
    },

    /** Removes the app from these teams' workspaces, except those that have installed the app for themselves. */
    async deleteTeams(teams: readonly string[]) {
      const opened = await store()
      for (const team of teams) {
        const workspace = workspaceOf(team)
        if (!(await opened.installations.find(workspace))?.owner) continue
        await opened.appRemoved(workspace, now())
        cache.delete(workspace)
        linkedTeams.delete(team)
      }
    },

    /** The bot token of a workspace. Throws NotInstalled if there is none, and what the store throws. */
    token: async (workspace: string) => (await find(workspace)).data.bot.token,
    /** Drops the cached token of a workspace, because Slack has refused it. */
    forget: (workspace: string) => void cache.delete(workspace),

    /** Encrypts the installations with an older key again. Throws a ConfigError that names the missing keys if one can't be decrypted. */
    async check() {
      const { installations } = await store()
      const rows = await installations.all()
      const missing = new Set(rows.map(({ keyId }) => keyId).filter((id) => !seal.keyIds.includes(id)))
      if (missing.size > 0)
        throw new ConfigError([
          `NINES_SECRET_KEY: tokens in the store were encrypted with ${[...missing].map((id) => `key ${id}`).join(', ')}, ` +
            `which isn't one of your keys (${seal.keyIds.join(', ')}). Add that key after the others, with a comma`,
        ])
      for (const { workspace, ...sealed } of rows) {
        if (sealed.keyId === seal.keyId) continue
        const resealed = seal.seal(seal.open(sealed, workspace), workspace)
        await installations.replace(workspace, sealed, resealed, now())
      }
    },
  }
}

/** Reduces Bolt's installation to what is stored: its ids and the bot's tokens. */
function toData({ bot, team, enterprise, isEnterpriseInstall = false }: Installation): InstallationData {
  if (!bot) throw new Error('the installation has no bot token: the app asks for no bot scopes')
  const { id, userId, scopes, token, refreshToken, expiresAt } = bot
  return {
    org: isEnterpriseInstall,
    team: team?.id,
    enterprise: enterprise?.id,
    bot: { id, userId, scopes, token, refreshToken, expiresAt },
  }
}

/** Turns what is stored back into Bolt's installation, without the refresh token, so that Bolt never refreshes by itself. */
function fromData({ team, enterprise, org, bot }: InstallationData): Installation<'v2', boolean> {
  const { id, userId, scopes, token } = bot
  return {
    team: team === undefined ? undefined : { id: team },
    enterprise: enterprise === undefined ? undefined : { id: enterprise },
    isEnterpriseInstall: org,
    authVersion: 'v2',
    user: { id: '', token: undefined, scopes: undefined },
    bot: { id, userId, scopes: [...scopes], token },
  }
}

/** Posts with the token of a workspace: scheduled posts come from no event that would bring a token along. */
export type WithClient = (
  workspace: string | undefined,
  work: (client: Client) => Promise<PostOutcome>,
) => Promise<PostOutcome>

/** When to try again if the token can't be had. */
const RETRY_SECONDS = 60
/** Errors of a token that another replica may have refreshed a moment ago. */
const OUTDATED_TOKEN = new Set(['token_revoked', 'token_expired', 'invalid_auth'])

/** Makes a function that posts with a workspace's newest token. If Slack refuses that as outdated, it tries once more with a newer one. */
export const createWithClient =
  (installations: Installations, options: webApi.WebClientOptions): WithClient =>
  async (workspace = '', work) => {
    const attempt = (token: string): Promise<PostOutcome> => work(new webApi.WebClient(token, options))
    try {
      const token = await installations.token(workspace)
      const posted = await attempt(token)
      if (posted.outcome !== 'refused' || !OUTDATED_TOKEN.has(posted.reason)) return posted
      installations.forget(workspace)
      const newer = await installations.token(workspace)
      // What Slack has refused was not posted, so a second try can't double it.
      return newer === token ? posted : await attempt(newer)
    } catch (error) {
      if (error instanceof NotInstalled) return { outcome: 'refused', reason: 'not_installed', place: true }
      return { outcome: 'later', seconds: RETRY_SECONDS }
    }
  }
