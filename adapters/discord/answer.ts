// Answers commands, buttons, forms, autocompletion, mentions and direct messages.

import {
  ApplicationIntegrationType,
  type Attachment,
  type AutocompleteInteraction,
  type ButtonInteraction,
  type Channel,
  ChannelType,
  type ChatInputCommandInteraction,
  type Client,
  ComponentType,
  type Interaction,
  InteractionContextType,
  type Message,
  type MessageContextMenuCommandInteraction,
  type MessageCreateOptions,
  MessageFlags,
  MessageType,
  type ModalSubmitInteraction,
  PermissionFlagsBits,
  RESTJSONErrorCodes,
  type StringSelectMenuInteraction,
} from 'discord.js'
import type { Asker } from '../../src/core/asker.ts'
import type { Bot } from '../../src/core/bot.ts'
import type { Input } from '../../src/core/input.ts'
import type { Outcome } from '../../src/core/outcome.ts'
import { CLAIMED_MS } from '../../src/core/platform/deduplicate.ts'
import { isBlank } from '../../src/core/platform/history.ts'
import { MESSAGE_MENU } from '../../src/core/platform/message-menu.ts'
import { type MessageHandler, notice } from '../../src/core/platform/respond.ts'
import type { Conversations } from './conversations.ts'
import { failureOf, isRefused } from './errors.ts'
import { downloadFile } from './files.ts'
import { askerOfForm, reopenForm, withWayBack } from './forms.ts'
import { authorOf, hasPicture, readOwnMessage, readParent, readThreadMessage } from './history.ts'
import { lookupsFor } from './profiles.ts'
import {
  type CommandOption,
  fieldText,
  readAsker,
  readCall,
  readCommand,
  readFocused,
  readMessage,
  readTarget,
  readWhole,
} from './receive.ts'
import { choices, type DiscordMessage } from './render.ts'
import { mayWrite, respond } from './respond.ts'
import { nonceOf, send, sendReply } from './send.ts'

const now = (): Temporal.Instant => Temporal.Now.instant()
const threadOf = (channel: Channel | null) =>
  channel?.isThread()
    ? { parentId: channel.parentId ?? undefined, isPrivateThread: channel.type === ChannelType.PrivateThread }
    : {}

/** What it takes to answer an interaction of any kind. */
interface Answering {
  readonly asker: Asker
  readonly bot: Bot
  readonly prefix: string
  readonly conversations: Conversations
}

export async function answerInteraction(
  interaction: Interaction,
  bot: Bot,
  prefix: string,
  conversations: Conversations,
): Promise<void> {
  const answering = { asker: askerOf(interaction), bot, prefix, conversations }
  if (interaction.isAutocomplete()) await autocomplete(interaction, answering)
  else if (interaction.isChatInputCommand()) await answerCommand(interaction, answering)
  else if (interaction.isMessageContextMenuCommand()) await answerMessageMenu(interaction, answering)
  else if (interaction.isButton() || interaction.isStringSelectMenu()) await answerPress(interaction, answering)
  else if (interaction.isModalSubmit()) await answerForm(interaction, answering)
}

async function autocomplete(interaction: AutocompleteInteraction, { asker, bot, prefix }: Answering): Promise<void> {
  const options = interaction.options.data as readonly CommandOption[]
  const focused = readFocused(options)
  const call = readCall(interaction.commandName, options, bot.commands, prefix)
  const found = focused ? bot.suggest(call, focused.name, focused.typed, asker) : []
  const stored = focused ? await bot.suggestStored(call, focused.name, focused.typed, asker) : []
  await interaction.respond(choices([...stored, ...found]))
}

async function answerCommand(interaction: ChatInputCommandInteraction, answering: Answering): Promise<void> {
  const { asker, bot, prefix, conversations } = answering
  const options = interaction.options.data as readonly CommandOption[]
  const input = readCommand(interaction.commandName, options, bot.commands, prefix)
  const sender = asker.channel === undefined ? asker : await conversations.ofCommand(asker)
  await respond(interaction, sender, input, bot.answer(input, sender))
}

async function answerMessageMenu(
  interaction: MessageContextMenuCommandInteraction,
  answering: Answering,
): Promise<void> {
  const { asker, bot, conversations } = answering
  const item = MESSAGE_MENU.find(({ name }) => name === interaction.commandName)
  if (!item) return
  const target = interaction.targetMessage
  const sender = await conversations.ofCommand(asker, item.inThread ? target.id : undefined)
  const input = item.input({
    text: readTarget(target),
    whole: readWhole(target),
    sent: target.createdTimestamp,
    author: authorOf(target),
    link: target.url,
  })
  await respond(interaction, sender, input, bot.answer(input, sender))
}

async function answerPress(
  interaction: ButtonInteraction | StringSelectMenuInteraction,
  answering: Answering,
): Promise<void> {
  const { asker, bot, conversations } = answering
  const on = interaction.message.flags.has(MessageFlags.Ephemeral) ? 'private' : 'public'
  const press = interaction.isButton() ? interaction.customId : (interaction.values[0] ?? '')
  const reopened = reopenForm(asker, press)
  const sender =
    (reopened && askerOfForm(asker, press)) ?? (await conversations.ofPress(asker, interaction.message, press))
  const input = { press, on } as const
  // Unlike a command, a press that is deferred shows nothing.
  const showWorking = () => showTyping(interaction.channel)
  const answered = Promise.resolve(reopened ?? bot.answer(input, { ...sender, showWorking }))
  const shared = await respond(interaction, sender, input, answered)
  if (shared) await conversations.posted(sender, shared)
}

/** Downloads the files that people send. A long paste arrives as one too, called message.txt. */
async function withFiles(input: Input, attachments: readonly Attachment[], client: Client): Promise<Input> {
  if (attachments.length === 0) return input
  return { ...input, files: await Promise.all(attachments.map((file) => downloadFile(file, client))) }
}

async function answerForm(
  interaction: ModalSubmitInteraction,
  { asker, bot, conversations }: Answering,
): Promise<void> {
  const fields = [...interaction.fields.fields.values()]
  const values = Object.fromEntries(
    fields.flatMap((field) => (field.type === ComponentType.FileUpload ? [] : [[field.customId, fieldText(field)]])),
  )
  const uploads = fields.flatMap((field) => ('attachments' in field ? [...field.attachments.values()] : []))
  const input = { fill: interaction.customId, values }
  const { message, id } = interaction
  // A public message says which conversation it's in. That beats what we remember, which may be of a form opened on another device.
  const isOnPublic = message !== null && !message.flags.has(MessageFlags.Ephemeral)
  const sender =
    (isOnPublic ? undefined : askerOfForm(asker, input.fill)) ??
    (await (message ? conversations.ofPress(asker, message, input.fill) : conversations.ofCommand(asker)))
  const answered = withFiles(input, uploads, interaction.client).then(async (whole) =>
    withWayBack(sender, id, input, await bot.answer(whole, sender)),
  )
  await respond(interaction, sender, input, answered)
}

function askerOf(interaction: Interaction): Asker {
  // If only the asker has installed the app, and not the server, the answer belongs to them and not to the server.
  const inServer = interaction.authorizingIntegrationOwners[ApplicationIntegrationType.GuildInstall] !== undefined
  const direct = interaction.guildId === null && interaction.context !== InteractionContextType.PrivateChannel
  const asker = readAsker(
    {
      user: interaction.user,
      guildId: inServer ? interaction.guildId : null,
      channelId: interaction.channelId,
      ...threadOf(interaction.channel),
      direct,
      manager: interaction.memberPermissions?.has(PermissionFlagsBits.ManageGuild) ?? false,
    },
    now(),
  )
  const lookups = lookupsFor(asker, interaction.client, inServer ? interaction.guild : null, interaction.appPermissions)
  const readOnly = mayWrite(interaction)
    ? undefined
    : "You're not allowed to write here, so I haven't changed anything."
  return Object.assign(asker, lookups, { cannotPost: !inServer && !direct, readOnly })
}

/** Discord also reports a message as updated when it's pinned or gets a link preview, however long after its last edit. */
export const isFreshEdit = ({ partial, editedTimestamp }: Message): boolean =>
  !partial && now().epochMilliseconds - (editedTimestamp ?? 0) < CLAIMED_MS

export async function answerMessage(
  message: Message,
  bot: Bot,
  handle: MessageHandler,
  conversations: Conversations,
): Promise<void> {
  const { guild, channel, author, guildId, channelId, client } = message
  // Discord sends it along, so it is in the SDK's cache.
  const repliedTo = channel.messages.cache.get(message.reference?.messageId ?? '')
  const isReplyToBot = repliedTo?.author.id === client.user.id
  const input = readMessage(message, {
    user: client.user.id,
    role: guild?.roles.botRoleFor(client.user)?.id,
    isReplyToBot,
  })
  const isForOthers = !input && author.id !== client.user.id
  if (isForOthers && message.editedTimestamp === null) return
  const manager = message.member?.permissions.has(PermissionFlagsBits.ManageGuild) ?? false
  const me = guild?.members.me
  const permissions = me && !channel.isDMBased() ? channel.permissionsFor(me) : null
  const direct = guildId === null
  const sender = readAsker({ user: author, guildId, channelId, ...threadOf(channel), direct, manager }, now())
  // The edit may have taken the mention out.
  if (isForOthers) return bot.forgetMessages?.(sender, [message.id])
  // The bot hears its own messages too, also the responses to buttons, whose ids it isn't told otherwise.
  if (!input) return conversations.posted(sender, message)
  const { forwarded } = readThreadMessage(message)
  const pointedAt = repliedTo && !isReplyToBot && message.type === MessageType.Reply && readThreadMessage(repliedTo)
  const hasParent =
    !isReplyToBot && (message.type === MessageType.Reply || (channel.isThread() && !sender.isPrivateThread))
  const asker: Asker = {
    ...sender,
    messageId: message.id,
    ...(forwarded && { forwarded }),
    ...(hasPicture(message) && { hasPicture: true }),
    ...(pointedAt && !isBlank(pointedAt) && { repliedTo: pointedAt }),
    ...(isReplyToBot && { repliedToOwn: readOwnMessage(repliedTo, true) }),
    ...(hasParent && { parent: () => readParent(message) }),
    ...lookupsFor(sender, client, guild, permissions),
    canWhisper: false,
    link: async () => message.url,
    showWorking: () => showTyping(channel),
  }
  const attachments = [message, ...message.messageSnapshots.values()].flatMap((each) => [...each.attachments.values()])
  const editedAfter = message.editedTimestamp ? message.editedTimestamp - message.createdTimestamp : undefined
  await handle(
    { input: input === 'unreadable' ? { say: '' } : input, asker, key: `discord/${message.id}`, editedAfter },
    {
      answer: async (said) =>
        input === 'unreadable'
          ? unreadable(isReplyToBot)
          : bot.answer(
              await withFiles(said, attachments, client),
              await conversations.ofMessage(asker, message.id, isReplyToBot ? repliedTo : undefined),
            ),
      toPlace: (reply) => sendReply(reply, (messages) => replyTo(message, messages)),
      toAsker: (reply) =>
        sendReply(reply, (messages) =>
          send(messages, (each, part) => author.send({ ...each, ...sentOnce(message, 'asker', part) })),
        ),
      failureOf,
    },
  )
}

/** Discord may keep the text of such a message from a bot that hasn't asked for the text of all messages. */
const unreadable = (isReply: boolean): Outcome => ({
  to: 'place',
  act: 'post',
  reply: notice(
    isReply
      ? "Discord doesn't show me the text of that reply. Mention me in it, and I can read it."
      : "I can't read that, because it mentions my role and not me. Type @ and pick me from the members.",
  ),
})

async function replyTo(
  message: Message,
  messages: readonly DiscordMessage[],
): Promise<readonly (Message | undefined)[]> {
  return send(messages, async (each, part) => {
    const options = { ...each, ...sentOnce(message, 'place', part) }
    if (part > 0) return sendTo(message, options)
    return message.reply(options).catch((error: unknown) => {
      // A reply needs one permission more than a plain message.
      if (!isRefused(error, RESTJSONErrorCodes.CannotReplyWithoutPermissionToReadMessageHistory)) throw error
      return sendTo(message, options)
    })
  })
}

const sendTo = async ({ channel }: Message, options: MessageCreateOptions): Promise<Message | undefined> =>
  channel.isSendable() ? channel.send(options) : undefined

/** The nonce comes from the message that is answered, so an answer that the SDK sends again doesn't appear twice. */
const sentOnce = ({ id, editedTimestamp }: Message, where: 'place' | 'asker', part: number) =>
  ({
    flags: MessageFlags.IsComponentsV2,
    allowedMentions: { parse: [], repliedUser: false },
    nonce: nonceOf(`${id}${editedTimestamp ?? ''}/${where}`, part),
    enforceNonce: true,
  }) as const

/** Discord shows it for ten seconds at a time. */
const TYPING_EVERY_MS = 8000

function showTyping(channel: Message['channel'] | null): () => void {
  const type = (): void => void (channel?.isSendable() && channel.sendTyping().catch(() => {}))
  const timer = setInterval(type, TYPING_EVERY_MS)
  type()
  return () => clearInterval(timer)
}
