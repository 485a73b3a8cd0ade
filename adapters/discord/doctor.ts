// `doctor` for Discord: checks the token, the application id, the gateway's limits, and whether the commands are up to date.

import { z } from 'zod'
import type { Commands } from '../../src/core/command.ts'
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
import type { DiscordConfig } from './config.ts'
import { commandList, isSameList } from './manifest.ts'

const DISCORD = { name: 'Discord', statusPage: 'https://discordstatus.com' }
const TOKEN = 'DISCORD_TOKEN'
const ID = 'DISCORD_APPLICATION_ID'
const COMMANDS = 'Discord commands'
const INTENTS = 'Discord intents'
/** An application's flags for Message Content: one if Discord has approved it, and one if it's only switched on. */
const MESSAGE_CONTENT = (1 << 18) | (1 << 19)

/** The fields that are read of Discord's answers. They are checked because a proxy may answer with anything. */
const User = z.object({ id: z.string(), username: z.string() })
const Application = z.object({ id: z.string(), name: z.string(), flags: z.number().default(0) })
const Gateway = z.object({
  url: z.string(),
  session_start_limit: z.object({
    total: z.number(),
    remaining: z.number(),
    reset_after: z.number(),
  }),
})
const CommandList = z.array(z.looseObject({ name: z.string() }))

/** Fetches /users/@me, /applications/@me, /gateway/bot and the commands. Stops if the token is refused. */
export async function checkDiscord(
  config: DiscordConfig,
  commands: Commands,
  prefix: string,
  readsThreads = false,
): Promise<CheckResult> {
  const get = (path: string): Promise<ProbeResponse> =>
    probe(`${config.apiUrl}/v10${path}`, { headers: { authorization: `Bot ${config.token}` } })
  const me = await get('/users/@me')
  const date = me.headers.get('date')
  const user = User.safeParse(me.body)
  if (me.status !== 200 || !user.success) return { findings: [refusalFinding(TOKEN, me, config.apiUrl)], date }
  const [application, gateway, uploaded] = await Promise.all([
    get('/applications/@me'),
    get('/gateway/bot'),
    get(`/applications/${config.applicationId}/commands`),
  ])
  const findings = [
    fine(TOKEN, `works as ${user.data.username}`),
    findingFrom(ID, application, config, Application, (body) => applicationFinding(body, config)),
    findingFrom('Discord gateway', gateway, config, Gateway, gatewayFinding),
    readsThreads
      ? findingFrom(INTENTS, application, config, Application, intentFinding)
      : fine(INTENTS, 'no privileged intents needed'),
    findingFrom(COMMANDS, uploaded, config, CommandList, (body) => commandsFinding(body, commands, prefix)),
  ]
  return { findings, date }
}

/** Judges a response with `finding` if it's a success of the expected shape. Otherwise reports why Discord gave none. */
function findingFrom<T>(
  about: string,
  response: ProbeResponse,
  { apiUrl }: DiscordConfig,
  shape: z.ZodType<T>,
  finding: (body: T) => Finding,
): Finding {
  const parsed = shape.safeParse(response.body)
  return response.status === 200 && parsed.success ? finding(parsed.data) : refusalFinding(about, response, apiUrl)
}

/** Explains a failed request by its status: a bad token, a wrong application id, or no answer from Discord. */
function refusalFinding(about: string, response: ProbeResponse, apiUrl: string): Finding {
  const { status } = response
  if (status === 401)
    return wrong(
      about,
      'Discord rejected the token',
      'Make a new one with "Reset Token" on the "Bot" page of the application',
    )
  if (status === 403 || status === 404)
    return wrong(
      about,
      `Discord doesn't let this token do that (${status})`,
      `Copy ${ID} again from the "General Information" page`,
    )
  return probeFailureFinding(DISCORD, about, apiUrl, response)
}

function applicationFinding({ id, name }: z.infer<typeof Application>, { applicationId }: DiscordConfig): Finding {
  if (id === applicationId) return fine(ID, `belongs to ${name}`)
  return wrong(
    ID,
    `the token belongs to another application (${id})`,
    `Set ${ID} to that id, or use the right application's token`,
  )
}

const intentFinding = ({ flags }: z.infer<typeof Application>): Finding =>
  flags & MESSAGE_CONTENT
    ? fine(INTENTS, 'Message Content is on, for reading threads')
    : wrong(INTENTS, "threads can't be read", 'Turn on "Message Content Intent" on the "Bot" page of the application')

/** Reports whether the bot has any of today's connections to the gateway left. */
function gatewayFinding({ session_start_limit: starts }: z.infer<typeof Gateway>): Finding {
  const { remaining, total, reset_after: resetMs } = starts
  if (remaining > 0) return fine('Discord gateway', `is available (${remaining} of ${total} starts left)`)
  return wrong(
    'Discord gateway',
    "today's session starts are used up",
    `Wait ${Math.ceil(resetMs / 60_000)} minutes, and check the log for why the bot restarted so often`,
  )
}

function commandsFinding(uploaded: z.infer<typeof CommandList>, commands: Commands, prefix: string): Finding {
  const wanted = commandList(commands, prefix)
  if (isSameList(uploaded, wanted)) return fine(COMMANDS, `all ${wanted.length} are up to date`)
  return wrong(
    COMMANDS,
    uploaded.length === 0 ? 'none uploaded yet' : "they're out of date",
    `Run \`${shellLine('register')}\``,
  )
}
