// Reads what discord.js receives: what was asked, by whom, and where. Pure: each function takes only the fields that it needs.

import { type Asker, INSIDER } from '../../src/core/asker.ts'
import { asCall, type Call, HOME, type Raw } from '../../src/core/call.ts'
import { type Commands, findCommand, menusOf, VALUES } from '../../src/core/command.ts'
import { splitMerged } from '../../src/core/grammar/subcommand-values.ts'
import type { Input } from '../../src/core/input.ts'
import { stripAddressing } from '../../src/core/platform/formatting.ts'
import { compact, type Maybe } from '../../src/core/reply.ts'
import { stateOfAlert } from '../../src/values/alert.ts'
import { hasTime } from '../../src/values/values.ts'
import { LIMITS } from './limits.ts'
import { decode, withMentions, withTimes } from './markup.ts'

/** An option of a command as Discord sends it: a value, or a subcommand with options of its own. */
export interface CommandOption {
  readonly name: string
  readonly value?: string | number | boolean | undefined
  readonly options?: readonly CommandOption[] | undefined
  readonly focused?: boolean | undefined
}

/** The workspace of somebody who uses the app outside of the servers that have it. */
const PERSONAL = 'discord:user:'
export const isPersonal = (workspace: string): boolean => workspace.startsWith(PERSONAL)
export const workspaceOf = (serverId: string): string => `discord:${serverId}`
export const serverIdOf = (workspace: string): string => workspace.replace('discord:', '')

interface From {
  readonly user: { readonly id: string; readonly displayName: string }
  /** The server, if it has installed the app; null if only the asker has. */
  readonly guildId: string | null
  readonly channelId: string | null
  /** In a thread: the channel that it belongs to. */
  readonly parentId?: string | undefined
  readonly isPrivateThread?: boolean
  /** In direct messages with the bot. */
  readonly direct: boolean
  /** Whether the asker may manage the server. */
  readonly manager: boolean
}

/** Builds an asker from Discord's ids. Outside a server that has the app, a person has a workspace of their own and manages it. */
export function readAsker(from: From, now: Temporal.Instant): Asker {
  const { user, guildId, channelId, parentId, isPrivateThread, direct, manager } = from
  return {
    ...INSIDER,
    workspace: guildId === null ? `${PERSONAL}${user.id}` : workspaceOf(guildId),
    person: user.id,
    name: user.displayName,
    place: channelId ?? user.id,
    channel: parentId,
    ...(isPrivateThread && { isPrivateThread }),
    direct,
    isAlone: guildId === null,
    notation: 'named',
    mostFields: LIMITS.modalFields,
    manager: guildId === null || manager,
    now,
  }
}

/**
 * Reads a command with its options as a call. `/slo show name:checkout` and `/nines slo show name:checkout` give the same call, since
 * the home command repeats all others. A subcommand that doesn't fit into its own command's menu comes under a further command.
 */
export function readCall(name: string, options: readonly CommandOption[], commands: Commands, prefix: string): Call {
  const inMenu = prefix !== '' && name.startsWith(prefix) ? name.slice(prefix.length) : name
  const declared =
    findCommand(commands, inMenu) ?? commands.find((each) => menusOf(each).some((menu) => menu.name === inMenu))
  const command = declared?.name ?? inMenu
  const [first] = options
  // No subcommand was sent, so the options are plain values. One of them may pick the subcommand, or else it's the usual one.
  if (!first?.options || first.value !== undefined) {
    const raw = readRaw(options)
    // A pasted command brings the label of a completion instead of its value (discord-api-docs#7916): "littles-law: How many ...".
    const picked = raw[declared?.picks ?? ''] ?? declared?.usual ?? ''
    const [form = ''] = picked.split(':')
    return asCall({ command, form, raw })
  }
  const isSubcommand = command !== HOME || Object.hasOwn(declared?.subcommands ?? {}, first.name)
  if (isSubcommand) return asCall({ command, form: first.name, raw: readRaw(first.options) })
  // In `/nines slo show`, "slo" is a command of its own, so the rest is read as `/slo show`.
  return readCall(first.name, first.options, commands, '')
}

/** A command as input: its call, or a typed line if the subcommand is itself an option. */
export function readCommand(
  name: string,
  options: readonly CommandOption[],
  commands: Commands,
  prefix: string,
): Input {
  const call = readCall(name, options, commands, prefix)
  const picks = findCommand(commands, call.command)?.picks
  // A pasted command may come with all that follows an option inside of it (discord-api-docs#4602).
  if (picks === undefined) return { call: splitMerged(call, commands) }
  return { command: `/${call.command} ${picks in call.raw ? call.form : ''} ${call.raw[VALUES] ?? ''}`.trim() }
}

/** The values of a command's options as texts, by name, with Discord's mentions and timestamps decoded. */
const readRaw = (options: readonly CommandOption[]): Raw =>
  Object.fromEntries(options.map(({ name, value }) => [name, withTimes(withMentions(String(value ?? '')))]))

/** The option that is being typed, wherever it is nested. */
export function readFocused(options: readonly CommandOption[]): { name: string; typed: string } | undefined {
  for (const option of options) {
    if (option.focused) return { name: option.name, typed: String(option.value ?? '') }
    const inner = readFocused(option.options ?? [])
    if (inner) return inner
  }
  return undefined
}

type Ids = Pick<ReadonlySet<string>, 'has'>

export interface MessageFields {
  readonly content: string
  readonly guildId: string | null
  readonly author: { readonly bot: boolean; readonly system: boolean }
  readonly webhookId: string | null
  readonly system: boolean
  readonly mentions: { readonly roles: Ids; readonly users?: Ids }
  readonly attachments?: { readonly size: number }
  readonly messageSnapshots?: TargetFields['messageSnapshots']
}

/** How a message can be for the bot. */
interface Addressed {
  /** The bot's own id. */
  readonly user: string
  /** The role that Discord gives a bot in a server; it has the bot's name, and people pick it instead of the bot. */
  readonly role?: string | undefined
  readonly isReplyToBot?: boolean
}

/**
 * What a message says to the bot: a direct message, one that mentions the bot or its role, or a reply to an answer of the bot. `unreadable` if
 * its text is missing. Undefined for all others; @everyone doesn't count as a mention.
 */
export function readMessage(
  message: MessageFields,
  { user, role, isReplyToBot = false }: Addressed,
): { say: string } | 'unreadable' | undefined {
  if (message.author.bot || message.author.system || message.webhookId !== null || message.system) return undefined
  const isInServer = message.guildId !== null
  const roleMention = role === undefined ? '' : `|<@&${role}>`
  const botMention = new RegExp(`<@!?${user}>${roleMention}`, 'g')
  const isForRole = role !== undefined && message.mentions.roles.has(role)
  // Discord leaves the text out of a reply that doesn't mention the bot: it is meant for the people there. It also does that
  // with every reply to the answer to a command.
  const isPinged = isForRole || (isReplyToBot && message.mentions.users?.has(user))
  const isEmpty = message.content === '' && !message.attachments?.size
  if (isInServer && isEmpty) return isPinged ? 'unreadable' : undefined
  if (isInServer && !isReplyToBot && !botMention.test(message.content)) return undefined
  const text = message.content.replace(botMention, ' ')
  const forwarded = [...(message.messageSnapshots?.values() ?? [])].map((each) => textOf(each, true))
  const say = [stripAddressing(decode(withMentions(text))), ...forwarded].join('\n').trim()
  return { say }
}

/** The fields of a message that hold text. Monitoring writes in embeds, bots like this one in components. */
interface TargetFields {
  readonly content: string
  readonly embeds: readonly {
    readonly data?: { readonly type?: string }
    readonly title: string | null
    readonly url?: string | null
    readonly description: string | null
    readonly author?: { readonly name: string } | null
    readonly footer?: { readonly text: string } | null
    readonly timestamp?: string | null
    readonly fields: readonly { readonly name: string; readonly value: string }[]
  }[]
  readonly components: readonly { toJSON(): unknown }[]
  /** Of a message that was forwarded. */
  readonly messageSnapshots?: ReadonlyMap<string, Omit<TargetFields, 'messageSnapshots'>>
}

/** Apps write rich embeds. The other types are what Discord adds below a link. */
export const isPreview = ({ data }: Pick<TargetFields['embeds'][number], 'data'>): boolean =>
  (data?.type ?? 'rich') !== 'rich'

/** All text of a message, without link previews, mentions or the addresses of links. */
export const readTarget = (message: TargetFields): string => textOf(message, false)

/**
 * The texts of an embed, in the order to read them. Its author stands on top, but an alert is known by its first line. So the author
 * only leads if there's no title, or if it has the alert's state.
 */
function textsOfEmbed(embed: TargetFields['embeds'][number], withAddresses: boolean): Maybe<string>[] {
  const { title, description, fields, url, author, footer, timestamp } = embed
  const authorLeads = !title || stateOfAlert(author?.name ?? '') !== undefined
  const texts = [
    authorLeads && author?.name,
    title ?? undefined,
    description ?? undefined,
    ...fields.flatMap(({ name, value }) => [name, value]),
    !authorLeads && author?.name,
    footer?.text,
  ]
  // Nothing says what the timestamp is the time of. Beside another time, it would be taken for the outage's other end.
  const words = compact(texts).join('\n')
  const addsTime = timestamp && (stateOfAlert(words) === 'firing' || !hasTime(words))
  const time = addsTime ? new Date(timestamp).toJSON() : undefined
  return [...texts, time?.replace(/\.\d+/, ''), withAddresses && (url ?? undefined)]
}

/**
 * Joins the texts of a message's content, embeds and components, and of what it forwards.
 * @param withAddresses adds the addresses of titles and buttons
 * @param rewrite is applied to each text that isn't forwarded
 */
function textOf(message: TargetFields, withAddresses: boolean, rewrite = (text: string): string => text): string {
  const { content, embeds, components, messageSnapshots } = message
  const texts = [
    content,
    ...embeds.filter((embed) => !isPreview(embed)).flatMap((embed) => textsOfEmbed(embed, withAddresses)),
    ...components.flatMap((component) => textsIn(component.toJSON(), withAddresses)),
  ].map((text) => text && rewrite(text))
  const forwarded = [...(messageSnapshots?.values() ?? [])].map((snapshot) => textOf(snapshot, withAddresses))
  return [...texts, ...forwarded].flatMap((text) => (text ? decode(text) : [])).join('\n')
}

interface Component {
  readonly content?: string
  readonly label?: string
  readonly url?: string
  readonly components?: readonly unknown[]
  readonly accessory?: unknown
}

/** The text displays inside of a component, and its buttons that are links. */
function textsIn(component: unknown, withAddresses: boolean): string[] {
  const { content, label = '', url, components = [], accessory = [] } = component as Component
  const ownText = content ?? (withAddresses && url ? `${label} (${url})` : [])
  const children = [components, accessory].flat()
  return [ownText, ...children.map((child) => textsIn(child, withAddresses))].flat()
}

/** All text of a message with its addresses, and with the mentions in its own words. */
export const readWhole = (message: TargetFields): string => textOf(message, true, withMentions)
