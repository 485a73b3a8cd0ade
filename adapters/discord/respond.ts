// Responds to a command, a button or a form: at once, or later if the answer takes long.

import {
  type BaseMessageOptions,
  type Interaction,
  type Message,
  type MessageComponentInteraction,
  MessageFlags,
  type ModalMessageModalSubmitInteraction,
  type ModalSubmitInteraction,
  RESTJSONErrorCodes,
  type RepliableInteraction,
} from 'discord.js'
import type { Asker } from '../../src/core/asker.ts'
import type { Outcome } from '../../src/core/bot.ts'
import type { Input } from '../../src/core/input.ts'
import {
  acknowledgingIfSlow,
  forChat,
  type IsSpent,
  notice,
  planDelivery,
  share,
} from '../../src/core/platform/respond.ts'
import { formOf, type Reply, spendsItsButton } from '../../src/core/reply.ts'
import { failureOf, isRefused } from './errors.ts'
import { openerOf, rememberForm, rememberOpener, renderForm } from './forms.ts'
import { type DiscordMessage, lookOf, render, withoutSpentButtons } from './render.ts'
import { retried, send, sendReply } from './send.ts'

/** An interaction has to be answered within 3 seconds. */
const FIRST_ANSWER_SECONDS = 2
const FOR_ALL = MessageFlags.IsComponentsV2
const FOR_ASKER = MessageFlags.IsComponentsV2 | MessageFlags.Ephemeral

/**
 * The flags of a message that only the asker sees. In direct messages nobody else is there, and an ephemeral answer would be gone after a
 * restart of the client.
 */
const privateFlags = ({ direct }: Asker) => (direct ? FOR_ALL : FOR_ASKER)
const mayWrite = ({ readOnly }: Asker): boolean => readOnly === undefined

/** An outcome is late if its interaction has been acknowledged already. */
type Timed = Outcome & { readonly isLate?: true }

type OnMessage = MessageComponentInteraction | ModalMessageModalSubmitInteraction

/** A button, or a form that one has opened. Either can change the button's message. */
const isOnMessage = (interaction: RepliableInteraction): interaction is RepliableInteraction & OnMessage =>
  interaction.isMessageComponent() || (interaction.isModalSubmit() && interaction.isFromMessage())

const componentsOf = ({ message }: OnMessage) => message.components.map((each) => each.toJSON())

/** Sends the outcome once it's there. Resolves to the message of an answer that was shared. */
export async function respond(
  interaction: RepliableInteraction,
  asker: Asker,
  input: Input,
  answered: Promise<Outcome>,
): Promise<Message | undefined> {
  const outcome = await acknowledgingIfSlow(answered, () => defer(interaction, asker))
  const isFromControl = 'press' in input || 'fill' in input
  const shared =
    isFromControl && mayWrite(asker)
      ? await respondToControl(interaction, asker, input, outcome)
      : await sendOutcome(interaction, asker, { ...outcome, reply: forChat(outcome) })
  await outcome.updateCards?.()
  return shared
}

/** Waits for the first response to an interaction. Discord refuses a second try if the first got through and only its confirmation was lost. */
async function awaitAcknowledgement(interaction: RepliableInteraction, response: Promise<unknown>): Promise<void> {
  try {
    await response
  } catch (error) {
    if (!isRefused(error, RESTJSONErrorCodes.InteractionHasAlreadyBeenAcknowledged)) throw error
    interaction.replied = true
  }
}

/** Acknowledges an interaction whose answer comes later. */
async function defer(interaction: RepliableInteraction, { direct }: Asker): Promise<void> {
  if (interaction.deferred || interaction.replied) return
  const request = (): Promise<unknown> =>
    isOnMessage(interaction)
      ? interaction.deferUpdate()
      : interaction.deferReply(direct ? {} : { flags: MessageFlags.Ephemeral })
  await awaitAcknowledgement(interaction, retried(request, FIRST_ANSWER_SECONDS))
}

/** Responds to a button or a form, and takes the buttons that this has spent off their message. */
async function respondToControl(
  interaction: RepliableInteraction,
  asker: Asker,
  input: Extract<Input, { press: string } | { fill: string }>,
  outcome: Timed,
): Promise<Message | undefined> {
  const onMessage = isOnMessage(interaction) ? interaction : undefined
  const isPrivate = onMessage?.message.flags.has(MessageFlags.Ephemeral)
  const token = 'press' in input ? input.press : onMessage && openerOf(asker, input.fill)
  const form = formOf(outcome.reply)
  if (form && token && spendsItsButton(form)) rememberOpener(asker, form, token)
  const look = isPrivate ? 'private' : onMessage && lookOf(componentsOf(onMessage))
  const { sent, isSpent } = planDelivery(outcome, { on: look, token })
  if (!isSpent) return sendOutcome(interaction, asker, { ...outcome, ...sent })
  await defer(interaction, asker)
  if (onMessage) await removeButtons(onMessage, isSpent)
  return sendOutcome(interaction, asker, { ...sent, isLate: true })
}

/** Takes the spent buttons off the pressed message. If Discord refuses that, they stay. */
async function removeButtons(interaction: OnMessage, isSpent: IsSpent): Promise<void> {
  const message = withoutSpentButtons(componentsOf(interaction), isSpent)
  if (message) await retried(() => interaction.editReply({ ...message, flags: FOR_ALL, files: [] })).catch(() => {})
}

/** Opens a form, shares or retracts an answer, or sends a reply. Resolves to the message of an answer that was shared. */
async function sendOutcome(
  interaction: RepliableInteraction,
  asker: Asker,
  outcome: Timed,
): Promise<Message | undefined> {
  const { act, reply, isLate } = outcome
  const form = formOf(reply)
  if (form && !isLate && !interaction.isModalSubmit()) {
    rememberForm(asker, form)
    const opening = retried(() => interaction.showModal(renderForm(form)), FIRST_ANSWER_SECONDS)
    await awaitAcknowledgement(interaction, opening)
  } else if (interaction.isMessageComponent() && (act === 'share' || act === 'retract')) {
    await defer(interaction, asker)
    if (act === 'share') return shareAnswer(interaction, asker, reply)
    await retried(() => interaction.deleteReply())
  } else {
    await sendReply(reply, (messages) => sendMessages(interaction, asker, outcome, messages))
  }
  return undefined
}

/**
 * Sends a reply's messages, for everybody or only for the asker. The first message is the interaction's response, and any others follow it.
 */
async function sendMessages(
  interaction: RepliableInteraction,
  asker: Asker,
  { to, act, isLate }: Timed,
  messages: readonly DiscordMessage[],
): Promise<void> {
  const flags = to === 'place' && mayWrite(asker) ? FOR_ALL : privateFlags(asker)

  const sendAtOnce = (message: BaseMessageOptions): Promise<unknown> =>
    act === 'replace' && isOnMessage(interaction)
      ? interaction.update({ ...message, flags: FOR_ALL })
      : (interaction as Exclude<RepliableInteraction, ModalSubmitInteraction>).reply({ ...message, flags })

  /** Sends the first message after the interaction has been deferred: in place of the placeholder, or as a follow-up. */
  async function sendLate(message: BaseMessageOptions): Promise<unknown> {
    if (isOnMessage(interaction) && act !== 'replace') return interaction.followUp({ ...message, flags })
    await interaction.editReply({ ...message, flags: FOR_ALL })
    if (isOnMessage(interaction) || flags === privateFlags(asker)) return
    // What was deferred in private stays private, so the channel gets a message of its own.
    await interaction.followUp({ ...message, flags })
    return interaction.deleteReply().catch(() => {})
  }

  const first = messages.slice(0, 1)
  await awaitAcknowledgement(
    interaction,
    isLate ? send(first, sendLate) : send(first, sendAtOnce, FIRST_ANSWER_SECONDS),
  )
  if (messages.length > 1) await send(messages.slice(1), (message) => interaction.followUp({ ...message, flags }))
}

/** Posts a private answer for everybody, and removes the private copy. Resolves to the first message that was posted. */
async function shareAnswer(
  interaction: Extract<Interaction, MessageComponentInteraction>,
  asker: Asker,
  answer: Reply,
): Promise<Message | undefined> {
  const toAsker = (reply: Reply) =>
    send(render(reply), (message) => interaction.followUp({ ...message, flags: FOR_ASKER }))
  if (!mayWrite(asker)) {
    await toAsker(notice("You're not allowed to write here, so nothing was shared."))
    return
  }
  let shared: Message | undefined
  await share({
    async post() {
      const posted = await sendReply(answer, (messages) =>
        send(messages, (message) => interaction.followUp({ ...message, flags: FOR_ALL })),
      )
      shared = posted[0]
      // If only the asker has installed the app, a server may allow it nothing but ephemeral messages.
      const unseen = posted.filter(({ flags }) => flags.has(MessageFlags.Ephemeral))
      for (const message of unseen) await interaction.deleteReply(message)
      return unseen.length === 0
    },
    removePrivateCopy: () => retried(() => interaction.deleteReply()),
    toAsker,
    failureOf,
  })
  return shared
}
