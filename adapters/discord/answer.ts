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
import type { Bot, Outcome } from '../../src/core/bot.ts'
import type { Input } from '../../src/core/input.ts'
import { CLAIMED_MS } from '../../src/core/platform/deduplicate.ts'
import { isBlank } from '../../src/core/platform/history.ts'
import { MESSAGE_MENU } from '../../src/core/platform/message-menu.ts'
import { type MessageHandler, notice } from '../../src/core/platform/respond.ts'
import type { Conversations } from './conversations.ts'
import { failureOf, isRefused } from './errors.ts'
import { askerOfForm, fieldText, reopenForm, withButtonBack } from './forms.ts'
import { authorOf, downloadFile, hasPicture, readOwnMessage, readParent, readThreadMessage } from './history.ts'
import { addLookups, permissionToPost } from './people.ts'
import {
  type CommandOption,
  readAsker,
  readCall,
  readCommand,
  readFocused,
  readMessage,
  readTarget,
  readWhole,
} from './receive.ts'
import { choices, type DiscordMessage } from './render.ts'
import { respond } from './respond.ts'
import { nonceOf, send, sendReply } from './send.ts'

const now = (): Temporal.Instant => Temporal.Now.instant()
/** The parent channel of a thread, and whether it's private. Empty for any other channel. */
const threadFieldsOf = (channel: Channel | null) =>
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

export function answerInteraction(interaction: Interaction, answering: Answering): Promise<void> {
  if (interaction.isChatInputCommand()) return answerCommand(interaction, answering)
  if (interaction.isAutocomplete()) return autocomplete(interaction, answering)
  if (interaction.isMessageContextMenuCommand()) return answerMessageMenu(interaction, answering)
  if (interaction.isButton() || interaction.isStringSelectMenu()) return answerPress(interaction, answering)
  return interaction.isModalSubmit() ? answerForm(interaction, answering) : Promise.resolve()
}

/** Suggests values for the option that somebody is typing, with the stored ones first. */
async function autocomplete(interaction: AutocompleteInteraction, { asker, bot, prefix }: Answering): Promise<void> {
  const options = interaction.options.data as readonly CommandOption[]
  const focused = readFocused(options)
  if (!focused) return interaction.respond([])
  const call = readCall(interaction.commandName, options, bot.commands, prefix)
  const builtIn = bot.suggest(call, focused.name, focused.typed, asker)
  const stored = await bot.suggestStored(call, focused.name, focused.typed, asker)
  await interaction.respond(choices([...stored, ...builtIn]))
}

async function answerCommand(interaction: ChatInputCommandInteraction, answering: Answering): Promise<void> {
  const { asker, bot, prefix, conversations } = answering
  const options = interaction.options.data as readonly CommandOption[]
  const input = readCommand(interaction.commandName, options, bot.commands, prefix)
  const sender = asker.channel === undefined ? asker : await conversations.ofCommand(asker)
  await respond(interaction, sender, input, bot.answer(input, sender))
}

/** Answers an item of a message's menu, such as "Log as incident". */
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

/** Answers a button, or a choice in a menu. "Back to the form" is answered from memory, without the bot. */
async function answerPress(
  interaction: ButtonInteraction | StringSelectMenuInteraction,
  answering: Answering,
): Promise<void> {
  const { asker, bot, conversations } = answering
  const on = interaction.message.flags.has(MessageFlags.Ephemeral) ? 'private' : 'public'
  const press = interaction.isButton() ? interaction.customId : (interaction.values[0] ?? '')
  const reopened = reopenForm(asker, press)
  const formsAsker = reopened && askerOfForm(asker, press)
  const sender = formsAsker ?? (await conversations.ofPress(asker, interaction.message, press))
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

/** Answers a form that was sent, with its uploads. If the bot refuses it, the reply gets a button back to the form. */
async function answerForm(interaction: ModalSubmitInteraction, answering: Answering): Promise<void> {
  const fields = [...interaction.fields.fields.values()]
  const values = Object.fromEntries(
    fields.flatMap((field) => (field.type === ComponentType.FileUpload ? [] : [[field.customId, fieldText(field)]])),
  )
  const uploads = fields.flatMap((field) => ('attachments' in field ? [...field.attachments.values()] : []))
  const input = { fill: interaction.customId, values }
  const sender = await senderOfForm(interaction, answering)
  const answered = withFiles(input, uploads, interaction.client).then(async (whole) =>
    withButtonBack(sender, interaction.id, input, await answering.bot.answer(whole, sender)),
  )
  await respond(interaction, sender, input, answered)
}

/** The asker, in the conversation that their form belongs to. */
async function senderOfForm(
  { message, customId }: ModalSubmitInteraction,
  { asker, conversations }: Answering,
): Promise<Asker> {
  // A public message says which conversation it's in. That beats what we remember, which may be of a form opened on another device.
  const isOnPublic = message !== null && !message.flags.has(MessageFlags.Ephemeral)
  const remembered = isOnPublic ? undefined : askerOfForm(asker, customId)
  if (remembered) return remembered
  return message ? conversations.ofPress(asker, message, customId) : conversations.ofCommand(asker)
}

/** Says who has used a command, a button or a form, where that was, and what they may do there. */
export function askerOf(interaction: Interaction): Asker {
  const { user, guildId, channelId, channel, memberPermissions } = interaction
  // If only the asker has installed the app, and not the server, the answer belongs to them and not to the server.
  const inServer = interaction.authorizingIntegrationOwners[ApplicationIntegrationType.GuildInstall] !== undefined
  const direct = guildId === null && interaction.context !== InteractionContextType.PrivateChannel
  const manager = memberPermissions?.has(PermissionFlagsBits.ManageGuild) ?? false
  const from = {
    user,
    guildId: inServer ? guildId : null,
    channelId,
    direct,
    manager,
    ...threadFieldsOf(channel),
  }
  /** Discord lets people press buttons in channels where they may not write. */
  const mayWrite = memberPermissions?.has(permissionToPost(channel?.isThread() ?? false).flag) ?? true
  const asker = Object.assign(readAsker(from, now()), {
    cannotPost: !inServer && !direct,
    readOnly: mayWrite ? undefined : "You're not allowed to write here, so I haven't changed anything.",
  })
  return addLookups(asker, interaction.client, inServer ? interaction.guild : null, interaction.appPermissions)
}

/**
 * Whether a message was edited within the last hour. Discord also reports a message as updated when it's pinned or gets a link preview,
 * however long after its last edit.
 */
export const isFreshEdit = ({ partial, editedTimestamp }: Message): boolean =>
  !partial && now().epochMilliseconds - (editedTimestamp ?? 0) < CLAIMED_MS

/** Answers a mention, a reply or a direct message. Of other messages, it links the bot's own and forgets edited ones. */
export async function answerMessage(
  message: Message,
  bot: Bot,
  handle: MessageHandler,
  conversations: Conversations,
): Promise<void> {
  const { guild, channel, author, guildId, channelId, client } = message
  // Discord sends the message that is replied to along, so it is in the SDK's cache.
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
  const direct = guildId === null
  const sender = readAsker({ user: author, guildId, channelId, ...threadFieldsOf(channel), direct, manager }, now())
  // The edit may have taken the mention out.
  if (isForOthers) return bot.forgetMessages?.(sender, [message.id])
  // The bot hears its own messages too, also the responses to buttons, whose ids it isn't told otherwise.
  if (!input) return conversations.posted(sender, message)
  const asker = withMessageContext(sender, message, repliedTo)
  const attachments = [message, ...message.messageSnapshots.values()].flatMap((each) => [
    ...each.attachments.values(),
  ])
  const editedAfter = message.editedTimestamp ? message.editedTimestamp - message.createdTimestamp : undefined
  async function answer(text: Input): Promise<Outcome> {
    if (input === 'unreadable') return explainUnreadable(isReplyToBot)
    const whole = await withFiles(text, attachments, client)
    const botMessage = isReplyToBot ? repliedTo : undefined
    return bot.answer(whole, await conversations.ofMessage(asker, message.id, botMessage))
  }
  await handle(
    // The handler needs some text to pass on. For an unreadable message, `answer` ignores it and explains the problem.
    { input: input === 'unreadable' ? { say: '' } : input, asker, key: `discord/${message.id}`, editedAfter },
    {
      answer,
      toPlace: (reply) => sendReply(reply, (messages) => replyTo(message, messages)),
      toAsker: (reply) =>
        sendReply(reply, (messages) =>
          send(messages, (options, part) => author.send({ ...options, ...onceOnlyOptions(message, 'asker', part) })),
        ),
      failureOf,
    },
  )
}

/** Adds what a message brings along: what it forwards or replies to, its picture and its link. */
function withMessageContext(sender: Asker, message: Message, repliedTo: Message | undefined): Asker {
  const { guild, channel, client } = message
  const isReply = message.type === MessageType.Reply
  const isReplyToBot = repliedTo?.author.id === client.user.id
  const { forwarded } = readThreadMessage(message)
  const pointedAt = repliedTo && !isReplyToBot && isReply && readThreadMessage(repliedTo)
  const hasParent = !isReplyToBot && (isReply || (channel.isThread() && !sender.isPrivateThread))
  const asker: Asker = {
    ...sender,
    messageId: message.id,
    ...(forwarded && { forwarded }),
    ...(hasPicture(message) && { hasPicture: true }),
    ...(pointedAt && !isBlank(pointedAt) && { repliedTo: pointedAt }),
    ...(isReplyToBot && { repliedToOwn: readOwnMessage(repliedTo, true) }),
    ...(hasParent && { parent: () => readParent(message) }),
    canWhisper: false,
    link: async () => message.url,
    showWorking: () => showTyping(channel),
  }
  const me = guild?.members.me
  const permissions = me && !channel.isDMBased() ? channel.permissionsFor(me) : null
  return addLookups(asker, client, guild, permissions)
}

/**
 * Says that the bot can't read a message. Discord may keep the text of a reply, or of a mention of its role, from a bot that hasn't asked
 * for all texts.
 */
const explainUnreadable = (isReply: boolean): Outcome => ({
  to: 'place',
  act: 'post',
  reply: notice(
    isReply
      ? "Discord doesn't show me the text of that reply. Mention me in it, and I can read it."
      : "I can't read that, because it mentions my role and not me. Type @ and pick me from the members.",
  ),
})

/** Sends the first of the messages as a reply to `message`, and the others as plain messages after it. */
const replyTo = (message: Message, messages: readonly DiscordMessage[]): Promise<readonly (Message | undefined)[]> =>
  send(messages, async (content, part) => {
    const options = { ...content, ...onceOnlyOptions(message, 'place', part) }
    if (part > 0) return sendTo(message, options)
    return message.reply(options).catch((error: unknown) => {
      // A reply needs one permission more than a plain message.
      if (!isRefused(error, RESTJSONErrorCodes.CannotReplyWithoutPermissionToReadMessageHistory)) throw error
      return sendTo(message, options)
    })
  })

const sendTo = async ({ channel }: Message, options: MessageCreateOptions): Promise<Message | undefined> =>
  channel.isSendable() ? channel.send(options) : undefined

/**
 * The options for sending one part of an answer. The nonce comes from the message that is answered, so an answer that the SDK sends again
 * doesn't appear twice.
 */
const onceOnlyOptions = ({ id, editedTimestamp }: Message, where: 'place' | 'asker', part: number) =>
  ({
    flags: MessageFlags.IsComponentsV2,
    allowedMentions: { parse: [], repliedUser: false },
    nonce: nonceOf(`${id}${editedTimestamp ?? ''}/${where}`, part),
    enforceNonce: true,
  }) as const

/** Discord shows it for ten seconds at a time. */
const TYPING_EVERY_MS = 8000

/** Shows "Nines is typing…" until the returned function is called. */
function showTyping(channel: Message['channel'] | null): () => void {
  function sendTyping(): void {
    if (channel?.isSendable()) channel.sendTyping().catch(() => {})
  }
  const timer = setInterval(sendTyping, TYPING_EVERY_MS)
  sendTyping()
  return () => clearInterval(timer)
}
