// Slack's environment variables, and the way to connect that they choose.
//
// Two tokens mean Socket Mode. A bot token and a signing secret mean HTTP for one workspace. A client id and secrets in place of the
// bot token mean HTTP for any number of workspaces that install the app.

import { z } from 'zod'
import { part } from '../../src/lib/runtime/config.ts'
import { readKeys } from '../../src/store/encryption.ts'

/** Any number of workspaces: each has its own tokens, which are in the store. */
export interface OAuthMode {
  readonly kind: 'oauth'
  readonly signingSecret: string
  readonly clientId: string
  readonly clientSecret: string
  readonly stateSecret: string
  /** 32 bytes each. The first encrypts, all decrypt. */
  readonly keys: readonly Buffer[]
}

export type SlackConfig = { readonly apiUrl: string } & (
  | {
      readonly botToken: string
      readonly mode:
        | { readonly kind: 'socket'; readonly appToken: string }
        | { readonly kind: 'http'; readonly signingSecret: string }
    }
  | { readonly botToken?: undefined; readonly mode: OAuthMode }
)

const token = (prefix: string, what: string) =>
  z.string().startsWith(prefix, `must be ${what}, which begins with ${prefix}`).optional()

/** What to do if Slack rejects a token. */
export const HOW_TO_FIX = {
  SLACK_BOT_TOKEN:
    'Copy it again from the "OAuth & Permissions" page of the app, after installing the app to the workspace',
  SLACK_APP_TOKEN:
    'Make an app-level token with the scope connections:write on the "Basic Information" page of the app, and check that Socket Mode is on',
} as const

const BASIC_INFORMATION = 'Copy it from the "Basic Information" page of the Slack app'
const OAUTH_PAGE = 'Copy it from the "OAuth & Permissions" page of the Slack app'
const MAKE_KEY = 'Make one with: openssl rand -base64 32'
/** Needed with SLACK_CLIENT_ID, and where to find each. */
const NEEDED_WITH_CLIENT_ID = {
  SLACK_CLIENT_SECRET: BASIC_INFORMATION,
  SLACK_STATE_SECRET: 'Use any secret of 16 characters or more, the same on every replica',
  SLACK_SIGNING_SECRET: BASIC_INFORMATION,
  NINES_SECRET_KEY: `It encrypts the workspaces' tokens. ${MAKE_KEY}`,
} as const

export const slackConfig = part(
  {
    SLACK_BOT_TOKEN: {
      about: 'Bot token of the Slack app (`xoxb-...`). Turns Slack on for one workspace',
      read: token('xoxb-', 'a bot token'),
    },
    SLACK_APP_TOKEN: {
      about: 'App-level token with connections:write (`xapp-...`), for Socket Mode',
      read: token('xapp-', 'an app-level token'),
    },
    SLACK_SIGNING_SECRET: {
      about: 'Signing secret, for HTTP at `/slack/events`',
      read: z.string().min(16, 'must be the signing secret of the app').optional(),
    },
    SLACK_CLIENT_ID: {
      about: 'Client id of the Slack app, in place of the bot token. Turns Slack on for many workspaces',
      read: z
        .string()
        .regex(/^\d+\.\d+$/, 'must be the client id of the app: two numbers with a dot between')
        .optional(),
    },
    SLACK_CLIENT_SECRET: {
      about: 'Client secret of the Slack app, with SLACK_CLIENT_ID',
      read: z.string().min(16, 'must be the client secret of the app').optional(),
    },
    SLACK_STATE_SECRET: {
      about: 'Signs the OAuth state of an installation, with SLACK_CLIENT_ID; the same on every replica',
      read: z.string().min(16, 'must have at least 16 characters').optional(),
    },
    NINES_SECRET_KEY: {
      about: 'Encrypts the tokens of workspaces: 32 bytes in base64 or hex. `new,old` replaces a key',
      read: z
        .string()
        .transform((text, context) => {
          const keys = readKeys(text)
          if (keys) return keys
          // The message doesn't quote the value: it may be nearly right.
          context.addIssue(`must be 32 bytes in base64 or hex, or several keys separated by commas. ${MAKE_KEY}`)
          return z.NEVER
        })
        .optional(),
    },
    SLACK_API_URL: {
      about: "Base URL of Slack's Web API",
      read: z
        .url('must be a URL')
        .default('https://slack.com/api/')
        .transform((url) => (url.endsWith('/') ? url : `${url}/`)),
      fallback: 'https://slack.com/api/',
    },
  },
  (values, report): SlackConfig | undefined => {
    if (values.SLACK_CLIENT_ID !== undefined) return forManyWorkspaces(values, values.SLACK_CLIENT_ID, report)
    return forOneWorkspace(values, report)
  },
)

type Secret = `SLACK_${'BOT_TOKEN' | 'APP_TOKEN' | 'SIGNING_SECRET' | 'CLIENT_SECRET' | 'STATE_SECRET'}`
type Values = Readonly<Record<Secret, string | undefined>> & {
  readonly NINES_SECRET_KEY: readonly Buffer[] | undefined
  readonly SLACK_API_URL: string
}
type Report = (problem: string) => void

/** Builds the settings for installing by OAuth. Reports each variable that is missing or doesn't belong. */
function forManyWorkspaces(values: Values, clientId: string, report: Report): SlackConfig | undefined {
  if (values.SLACK_BOT_TOKEN !== undefined)
    report(
      'SLACK_CLIENT_ID and SLACK_BOT_TOKEN: only one can be set. The first is for many workspaces, the second for one',
    )
  if (values.SLACK_APP_TOKEN !== undefined)
    report('SLACK_APP_TOKEN: not used with SLACK_CLIENT_ID, because many workspaces need HTTP. Remove it')
  for (const [name, hint] of Object.entries(NEEDED_WITH_CLIENT_ID))
    if (values[name as keyof Values] === undefined) report(`${name}: missing, and SLACK_CLIENT_ID needs it. ${hint}`)
  const { SLACK_CLIENT_SECRET: clientSecret, SLACK_STATE_SECRET: stateSecret } = values
  const { SLACK_SIGNING_SECRET: signingSecret, NINES_SECRET_KEY: keys, SLACK_API_URL: apiUrl } = values
  if (!clientSecret || !stateSecret || !signingSecret || !keys) return undefined
  return { apiUrl, mode: { kind: 'oauth', signingSecret, clientId, clientSecret, stateSecret, keys } }
}

/** Builds the settings for a single bot token, over Socket Mode or HTTP. Undefined if Slack is off, or a variable is missing. */
function forOneWorkspace(values: Values, report: Report): SlackConfig | undefined {
  const { SLACK_BOT_TOKEN: botToken, SLACK_APP_TOKEN: appToken, SLACK_API_URL: apiUrl } = values
  const signingSecret = values.SLACK_SIGNING_SECRET
  for (const name of ['SLACK_CLIENT_SECRET', 'SLACK_STATE_SECRET'] as const)
    if (values[name] !== undefined) report(`SLACK_CLIENT_ID: missing, and ${name} needs it. ${BASIC_INFORMATION}`)
  if (botToken === undefined) {
    for (const name of ['SLACK_APP_TOKEN', 'SLACK_SIGNING_SECRET'] as const)
      if (values[name] !== undefined) report(`SLACK_BOT_TOKEN: missing, and ${name} needs it. ${OAUTH_PAGE}`)
    return undefined
  }
  if (appToken !== undefined) return { botToken, apiUrl, mode: { kind: 'socket', appToken } }
  if (signingSecret !== undefined) return { botToken, apiUrl, mode: { kind: 'http', signingSecret } }
  report(
    'SLACK_APP_TOKEN or SLACK_SIGNING_SECRET: SLACK_BOT_TOKEN needs one of them, the first for Socket Mode or the second for HTTP',
  )
  return undefined
}
