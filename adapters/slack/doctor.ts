// `doctor` for Slack: checks that the tokens work, have all scopes, and that Socket Mode is on. For many workspaces it checks the client
// secret, and the key that the tokens in the store need.

import {
  type CheckResult,
  type Finding,
  fine,
  type ProbeResponse,
  probe,
  probeFailureFinding,
  wrong,
} from '../../src/core/platform/doctor-checks.ts'
import { shellLine } from '../../src/lib/runtime/installation.ts'
import { createSeal } from '../../src/store/encryption.ts'
import { HOW_TO_FIX, type OAuthMode, type SlackConfig } from './config.ts'
import { FILE_SCOPES, scopesOf } from './manifest.ts'

const SLACK = { name: 'Slack', statusPage: 'https://slack-status.com' }

const call = (apiUrl: string, method: string, token?: string, form: Readonly<Record<string, string>> = {}) =>
  probe(apiUrl + method, {
    method: 'POST',
    headers: {
      ...(token && { authorization: `Bearer ${token}` }),
      'content-type': 'application/x-www-form-urlencoded',
    },
    body: new URLSearchParams(form),
  })

/** Whether Slack has answered: each of its methods says "ok" or names an error. A proxy may answer with anything. */
const isFromSlack = ({ status, body: { ok, error } }: ProbeResponse): boolean =>
  status !== 429 &&
  status < 500 &&
  (ok === true || (ok === false && typeof error === 'string' && /^[a-z]\w*$/.test(error)))

/** How many installations each key has encrypted, by the id of the key. Throws if the store can't be read. */
type CountByKey = () => Promise<ReadonlyMap<string, number>>

/**
 * Calls auth.test, and with an app token apps.connections.open, which opens no socket but only gives its address. For many workspaces
 * it calls oauth.v2.access with an invalid code, and compares the keys with those that the tokens in the store need.
 */
export async function checkSlack(
  config: SlackConfig,
  countByKey: CountByKey,
  readsThreads = false,
  watches = false,
): Promise<CheckResult> {
  const { apiUrl, botToken, mode } = config
  if (mode.kind === 'oauth') {
    const form = { client_id: mode.clientId, client_secret: mode.clientSecret, code: 'doctor' }
    const response = await call(apiUrl, 'oauth.v2.access', undefined, form)
    return {
      findings: [clientFinding(response, apiUrl), SIGNING_SECRET, await keyFinding(mode, countByKey)],
      date: response.headers.get('date'),
    }
  }
  const response = await call(apiUrl, 'auth.test', botToken)
  const connectionFinding =
    mode.kind === 'socket'
      ? appFinding(await call(apiUrl, 'apps.connections.open', mode.appToken), apiUrl)
      : SIGNING_SECRET
  return {
    findings: [...botFindings(response, apiUrl, scopesOf(readsThreads, watches)), connectionFinding],
    date: response.headers.get('date'),
  }
}

/** The variable that is wrong, by Slack's error code. */
const WRONG_VARIABLE: Readonly<Record<string, string>> = {
  invalid_client_id: 'SLACK_CLIENT_ID',
  bad_client_secret: 'SLACK_CLIENT_SECRET',
}

/** Judges the client id and secret by the error that Slack gives for a made-up OAuth code. */
function clientFinding(response: ProbeResponse, apiUrl: string): Finding {
  const { error } = response.body
  // With an invalid code the call can't have worked.
  if (!isFromSlack(response) || typeof error !== 'string')
    return probeFailureFinding(SLACK, 'Slack', apiUrl, response)
  const variable = WRONG_VARIABLE[error]
  if (variable !== undefined)
    return wrong(
      variable,
      `Slack rejected it (${error})`,
      'Copy it again from the "Basic Information" page of the app',
    )
  // A wrong client or secret has its own error codes. It isn't documented which Slack checks first.
  if (error === 'invalid_code') return fine('SLACK_CLIENT_ID', 'Slack accepts it and its secret')
  return fine(
    'Slack',
    `${apiUrl} answers, but doesn't say whether SLACK_CLIENT_ID and its secret are right (${error})`,
  )
}

/** Reports whether the configured keys can decrypt all stored tokens. */
async function keyFinding({ keys }: OAuthMode, countByKey: CountByKey): Promise<Finding> {
  const about = 'NINES_SECRET_KEY'
  const { keyIds } = createSeal(keys)
  const needed = await countByKey().catch(() => undefined)
  if (needed === undefined) return fine(about, "is set, but I can't read the stored tokens to check it")
  const unknown = [...needed].filter(([id]) => !keyIds.includes(id))
  const listed = unknown.map(([id, count]) => `key ${id} (${count})`).join(', ')
  if (unknown.length > 0)
    return wrong(
      about,
      `tokens in the store were encrypted with ${listed}, which isn't one of your keys (${keyIds.join(', ')})`,
      'Add that key after the others, with a comma. If you lost it, those workspaces have to install the app again',
    )
  const all = [...needed.values()].reduce((sum, many) => sum + many, 0)
  if (all === 0) return fine(about, 'is set, and nobody has installed the app yet')
  return fine(about, `decrypts the stored tokens (${all})`)
}

const SIGNING_SECRET = fine(
  'SLACK_SIGNING_SECRET',
  'is set, but only a request from Slack can prove it ("Verify" on the "Event Subscriptions" page)',
)

/** Judges the bot token and its scopes by the response of auth.test. */
function botFindings(response: ProbeResponse, apiUrl: string, scopes: readonly string[]): Finding[] {
  const about = 'SLACK_BOT_TOKEN'
  if (!isFromSlack(response)) return [probeFailureFinding(SLACK, about, apiUrl, response)]
  const { ok, error, team, user } = response.body
  if (ok !== true) return [wrong(about, `Slack rejected it (${String(error)})`, HOW_TO_FIX.SLACK_BOT_TOKEN)]
  if (typeof user !== 'string' || typeof team !== 'string')
    return [probeFailureFinding(SLACK, about, apiUrl, response)]
  return [fine(about, `works as ${user} in ${team}`), scopesFinding(response.headers.get('x-oauth-scopes'), scopes)]
}

/** Compares the header that lists a token's scopes, such as "commands,chat:write", with those that the app needs. */
function scopesFinding(header: string | null, needed: readonly string[]): Finding {
  const about = 'Slack scopes'
  if (header === null) return fine(about, "Slack doesn't say which scopes the token has")
  const held = new Set(header.split(',').map((scope) => scope.trim()))
  const missing = needed.filter((scope) => !held.has(scope))
  if (missing.length === 0) return fine(about, 'the token has every scope it needs')
  if (missing.every((scope) => FILE_SCOPES.includes(scope)))
    return fine(about, `the token works, but for files you need to reinstall the app with ${missing.join(' and ')}`)
  const fix = `Paste the manifest (\`${shellLine('manifest')}\`) into the app again and reinstall it, because scopes only change when you install`
  return wrong(about, `the token lacks ${missing.join(', ')}`, fix)
}

/** Judges the app-level token by the response of apps.connections.open. */
function appFinding(response: ProbeResponse, apiUrl: string): Finding {
  const about = 'SLACK_APP_TOKEN'
  const { ok, url } = response.body
  if (!isFromSlack(response) || (ok && typeof url !== 'string'))
    return probeFailureFinding(SLACK, about, apiUrl, response)
  if (ok) return fine(about, 'opens a socket, so Socket Mode is on')
  return wrong(about, `Slack won't open a socket for it (${String(response.body.error)})`, HOW_TO_FIX.SLACK_APP_TOKEN)
}
