// Writes the list of commands that Discord shows in its menus, and uploads it.
//
// Every option is text, so that the same words mean the same as in a typed line.

import { isDeepStrictEqual } from 'node:util'
import {
  type APIApplication,
  ApplicationIntegrationType,
  DiscordAPIError,
  OAuth2Scopes,
  PermissionsBitField,
  REST,
  type RESTPutAPIApplicationCommandsJSONBody,
  Routes,
} from 'discord.js'
import { HOME } from '../../src/core/call.ts'
import {
  type Command,
  type Commands,
  hasSubcommands,
  MENU_SIZE,
  menusOf,
  type Subcommand,
  VALUES,
} from '../../src/core/command.ts'
import { menuName } from '../../src/core/grammar/command-line.ts'
import type { Option } from '../../src/core/option.ts'
import { Unreachable } from '../../src/core/platform/adapter.ts'
import { MESSAGE_MENU } from '../../src/core/platform/message-menu.ts'
import { cut } from '../../src/lib/format/text.ts'
import { ConfigError } from '../../src/lib/runtime/config.ts'
import { type DiscordConfig, TOKEN_REJECTED } from './config.ts'
import { reasonOf } from './errors.ts'
import { LIMITS } from './limits.ts'

// Numbers of the API: interactions/application-commands.
const SUBCOMMAND = 1
const GROUP = 2
const TEXT = 3
const CHAT = 1
const MESSAGE = 3
/** Installed by servers and by people; used in servers, in the bot's direct messages and in other conversations. */
const EVERYWHERE = { integration_types: [0, 1], contexts: [0, 1, 2] }

/** An item of Discord's menu: a group, a subcommand or an option. */
interface Entry {
  readonly type: number
  readonly name: string
  readonly description: string
  readonly options?: readonly Entry[]
  readonly required?: true
  readonly autocomplete?: true
  readonly choices?: readonly { readonly name: string; readonly value: string }[]
}

/**
 * Builds all that Discord's menus show: the slash commands, extra ones for subcommands that don't fit, and the items of a message's menu.
 */
export function commandList(commands: Commands, prefix: string): RESTPutAPIApplicationCommandsJSONBody {
  const chatCommand = (name: string, description: string, options: readonly Entry[]) => ({
    type: CHAT,
    name: menuName(name, prefix),
    description,
    options: shortenedToFit(options, LIMITS.commandCharacters - menuName(name, prefix).length - description.length),
    ...EVERYWHERE,
  })
  const furtherCommands = (command: Command) => {
    const [, ...further] = menusOf(command)
    const description = `The rest of /${menuName(command.name, prefix)}, since a menu only holds ${MENU_SIZE}`
    return further.map(({ name, subcommands }) => chatCommand(name, description, subcommands.map(subcommandEntry)))
  }
  return [
    ...commands.map((command) => chatCommand(command.name, command.about, entriesOf(command, commands))),
    ...commands.flatMap(furtherCommands),
    ...MESSAGE_MENU.map(({ name }) => ({ type: MESSAGE, name, ...EVERYWHERE })),
  ] as RESTPutAPIApplicationCommandsJSONBody
}

/** Counts an entry's characters as Discord does: its name, description and choices, and those of all entries inside it. */
function charactersOf({ name, description, options = [], choices = [] }: Entry): number {
  const ofChoices = choices.reduce((sum, choice) => sum + choice.name.length + choice.value.length, 0)
  return options.reduce((sum, option) => sum + charactersOf(option), name.length + description.length + ofChoices)
}

const withShortDescriptions = (entry: Entry, longest: number): Entry => ({
  ...entry,
  description: cut(entry.description, longest),
  ...(entry.options && { options: entry.options.map((option) => withShortDescriptions(option, longest)) }),
})

/** Cuts the longest descriptions, so that a new option pushes no subcommand out of the menu where people know it. */
function shortenedToFit(entries: readonly Entry[], room: number): readonly Entry[] {
  const fits = (all: readonly Entry[]): boolean => all.reduce((sum, entry) => sum + charactersOf(entry), 0) < room
  let shortened = entries
  for (let longest = LIMITS.commandDescription; longest > 1 && !fits(shortened); longest--)
    shortened = entries.map((entry) => withShortDescriptions(entry, longest))
  return shortened
}

/** The entries below a slash command: its subcommands, or else its options. `/nines` also has all other commands. */
function entriesOf(command: Command, commands: Commands): Entry[] {
  if (command.name !== HOME) return hasSubcommands(command) ? subcommandEntries(command) : optionsOf(command)
  const others = commands.filter((each) => each !== command)
  return [...subcommandEntries(command), ...others.map(nestedCommandEntry)]
}

/** The options of a command without a menu of subcommands. One that `picks`, such as /calc, takes the subcommand's name as an option. */
const optionsOf = (command: Command): Entry[] =>
  command.picks === undefined
    ? subcommandOptions(command.subcommands[command.usual] as Subcommand)
    : [
        { type: TEXT, name: command.picks, description: command.about, required: true, autocomplete: true },
        { type: TEXT, name: VALUES, description: 'The numbers for that calculator', autocomplete: true },
      ]

const subcommandEntry = ([name, subcommand]: readonly [string, Subcommand]): Entry => ({
  type: SUBCOMMAND,
  name,
  description: subcommand.about,
  options: subcommandOptions(subcommand),
})
const subcommandEntries = (command: Command): Entry[] => menusOf(command)[0].subcommands.map(subcommandEntry)

/** The entry for a command inside `/nines`, as in `/nines slo show`. */
const nestedCommandEntry = (command: Command): Entry =>
  hasSubcommands(command)
    ? {
        type: GROUP,
        name: command.name,
        description: command.about,
        options: subcommandEntries(command).map(withoutOptionHints),
      }
    : withoutOptionHints({
        type: SUBCOMMAND,
        name: command.name,
        description: command.about,
        options: optionsOf(command),
      })

/** Replaces the descriptions of an entry's options by "…", because `/nines` repeats all other commands within one limit of characters. */
const withoutOptionHints = (entry: Entry): Entry => ({
  ...entry,
  options: (entry.options ?? []).map((option) => ({ ...option, description: '…' })),
})

/** A subcommand's options as entries, with the required ones first, as Discord wants them. */
const subcommandOptions = (subcommand: Subcommand): Entry[] =>
  Object.entries(subcommand.options)
    .map(([name, option]) => toOption(name, option))
    .sort((a, b) => Number(!a.required) - Number(!b.required))

/**
 * Turns an option into a text entry, with fixed choices or with autocompletion. People don't type into an optional option, and Discord
 * drops what stands behind the command (discord-api-docs#2626).
 */
function toOption(name: string, { kind, about, needed, none }: Option<unknown>): Entry {
  const choices = kind.choices
    ?.slice(0, LIMITS.choices)
    .map(({ label, value }) => ({ name: cut(label, LIMITS.choiceName), value }))
  const canComplete = !choices && Boolean(kind.suggest || kind.stored)
  return {
    type: TEXT,
    name,
    description: about,
    ...((needed || none !== undefined) && { required: true }),
    ...(choices && { choices }),
    ...(canComplete && { autocomplete: true }),
  }
}

const restFor = ({ token, apiUrl }: DiscordConfig): REST =>
  new REST({ version: '10', api: apiUrl, retries: 1, timeout: 15_000 }).setToken(token)

/** Uploads the list if it differs from Discord's. An upload replaces the whole list. Resolves to a line that says what was done. */
export async function uploadCommands(config: DiscordConfig, commands: Commands, prefix: string): Promise<string> {
  const rest = restFor(config)
  const route = Routes.applicationCommands(config.applicationId)
  const wanted = commandList(commands, prefix)
  try {
    const uploaded = (await rest.get(route)) as Listed[]
    if (isSameList(uploaded, wanted)) return `Discord has these ${wanted.length} commands already: nothing uploaded.`
    await rest.put(route, { body: wanted })
    return `Uploaded ${wanted.length} commands to Discord.`
  } catch (error) {
    throw explainUploadError(error as NodeJS.ErrnoException, config)
  }
}

/** Turns a failed upload of the commands into an error that tells the operator what to fix. */
function explainUploadError(error: NodeJS.ErrnoException, { applicationId, apiUrl }: DiscordConfig): Error {
  const { message, code } = error
  if (!(error instanceof DiscordAPIError)) return new Unreachable('Discord', apiUrl, message || String(code))
  const { status } = error as { status: number }
  if (status === 401) return new ConfigError([TOKEN_REJECTED])
  if (status === 403 || status === 404)
    return new ConfigError([
      `DISCORD_APPLICATION_ID: this token has no access to application ${applicationId}. Copy the id from the "General Information" page`,
    ])
  return new ConfigError([
    `Discord refused the commands (${message.replaceAll('\n', ' ')}). Check that both User Install and Guild Install are on, on the application's "Installation" page`,
  ])
}

const PERMISSIONS = new PermissionsBitField([
  'ViewChannel',
  'SendMessages',
  'SendMessagesInThreads',
  'EmbedLinks',
  'AttachFiles',
  'ReadMessageHistory',
])

/**
 * By default, "Add App" on the bot's profile only installs its commands. This makes it add the bot too, and keeps what else is set.
 * Resolves to a line that says what was done, if anything.
 */
export async function setDefaultInstall(config: DiscordConfig): Promise<string | undefined> {
  const rest = restFor(config)
  try {
    const { integration_types_config: types = {} } = (await rest.get(Routes.currentApplication())) as APIApplication
    const { scopes = [], permissions = '0' } =
      types[ApplicationIntegrationType.GuildInstall]?.oauth2_install_params ?? {}
    const needed = [OAuth2Scopes.Bot, OAuth2Scopes.ApplicationsCommands]
    const granted = new PermissionsBitField(BigInt(permissions))
    if (needed.every((scope) => scopes.includes(scope)) && granted.has(PERMISSIONS)) return undefined
    const params = {
      scopes: [...new Set([...scopes, ...needed])],
      permissions: `${granted.add(PERMISSIONS).bitfield}`,
    }
    const forServers = { [ApplicationIntegrationType.GuildInstall]: { oauth2_install_params: params } }
    await rest.patch(Routes.currentApplication(), { body: { integration_types_config: { ...types, ...forServers } } })
    return '"Add App" on the bot\'s profile now adds it to a server.'
  } catch (error) {
    return `I couldn't make "Add App" on the bot's profile add it to a server (${reasonOf(error).replaceAll('\n', ' ')}). Add the scope "bot" under "Default Install Settings", on the application's "Installation" page.`
  }
}

/** Adds the bot to a server, with the scopes and permissions that it needs. */
export const installLink = ({ applicationId }: DiscordConfig): string =>
  `https://discord.com/oauth2/authorize?client_id=${applicationId}&scope=bot+applications.commands&permissions=${PERMISSIONS.bitfield}&integration_type=0`

type Listed = { readonly type?: number | undefined; readonly name: string }

/** Whether everything that we set is equal. Discord adds ids, versions and defaults of its own, and changes the order. */
export function isSameList(uploaded: readonly Listed[], wanted: readonly Listed[]): boolean {
  const keyOf = ({ type, name }: Listed): string => `${type ?? CHAT}:${name}`
  const normalized = (list: readonly Listed[]): unknown[] =>
    list.toSorted((a, b) => keyOf(a).localeCompare(keyOf(b))).map(comparableFields)
  return uploaded.length === wanted.length && isDeepStrictEqual(normalized(uploaded), normalized(wanted))
}

const OWN_FIELDS = [
  'type',
  'name',
  'description',
  'options',
  'required',
  'autocomplete',
  'choices',
  'value',
  'integration_types',
  'contexts',
] as const

/** Reduces a command, at every depth, to the fields that we set. Empty ones go, since they're Discord's defaults. */
function comparableFields(value: unknown): unknown {
  if (Array.isArray(value)) {
    const isSetOfNumbers = value.every((item) => typeof item === 'number')
    return isSetOfNumbers ? value.toSorted() : value.map(comparableFields)
  }
  if (typeof value !== 'object' || value === null) return value
  const fields = OWN_FIELDS.flatMap((key) => {
    const field = (value as Record<string, unknown>)[key]
    const isDefault = !field || (Array.isArray(field) && field.length === 0)
    return isDefault ? [] : [[key, comparableFields(field)]]
  })
  return Object.fromEntries(fields)
}
