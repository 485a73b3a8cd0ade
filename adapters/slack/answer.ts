// Answers slash commands, mentions, direct messages and the items of a message's menu.

import type { AllMiddlewareArgs, App, SlackCommandMiddlewareArgs } from '@slack/bolt'
import type { Bot, Outcome } from '../../src/core/bot.ts'
import type { Input } from '../../src/core/input.ts'
import type { Claims } from '../../src/core/platform/deduplicate.ts'
import { acknowledgingIfSlow, createMessageHandler, forChat } from '../../src/core/platform/respond.ts'
import type { ThreadLinks } from '../../src/core/platform/thread-links.ts'
import { type BlockOf, formOf, type Reply } from '../../src/core/reply.ts'
import { failureOf } from './errors.ts'
import { hasUploads, withUploads } from './files.ts'
import { msOf } from './history/history.ts'
import { openedIn, readShortcut, type Source } from './interactions.ts'
import type { Infos } from './lookups/channels.ts'
import { type Guests, isPerson } from './lookups/people.ts'
import { linkTo } from './lookups/profiles.ts'
import type { Delivery, Senders, StoredUnder } from './lookups/senders.ts'
import {
  eventWorkspace,
  readAppAuthor,
  readCommand,
  readDeletion,
  readMessage,
  type Sender,
  type SlackFile,
} from './receive.ts'
import { render, renderForm } from './render/render.ts'
import {
  type Client,
  type Origin,
  postReply,
  type Respond,
  respondAs,
  respondWith,
  sendPrivately,
  toArguments,
} from './send.ts'

/** The bot's answer to what somebody sent. `client` looks up the rest about them. */
export type AnswerInput = (
  client: Client,
  input: Input,
  sender: Sender,
  files?: readonly SlackFile[],
) => Promise<Outcome>

/** Resolves to false if the bot has too much to do, since what the tab shows already is of more use than a refusal. */
export type PublishHome = (client: Client, sender: Sender) => Promise<boolean>

/** What the listeners of all payloads are given. */
export interface Services {
  readonly answer: AnswerInput
  readonly publishHome: PublishHome
  readonly bot: Bot
  readonly locate: Senders['locate']
  readonly storedUnder: StoredUnder
  readonly guests: Guests
  readonly infos: Infos
  readonly respond: Respond
  readonly claims: Claims
  readonly links: ThreadLinks
}

/** Uploads an outcome's files, and sends its reply by the response URL. */
export const respondWithUploads = (origin: Origin, outcome: Outcome): Promise<void> =>
  withUploads(origin.client, origin.asker, outcome, (reply) => respondAs(origin, { ...outcome, reply }))

/** Opens a form as a modal. Slack refuses a field for uploads if the app lacks the files:read scope, so it then opens without. */
export function openForm(
  client: Client,
  trigger: string,
  asker: Sender,
  form: BlockOf<'form'>,
  source?: Source,
): Promise<unknown> {
  const open = (withUpload: boolean) =>
    client.views.open({ trigger_id: trigger, view: openedIn(asker, renderForm(form, withUpload), source) })
  return form.takesFile ? open(true).catch(() => open(false)) : open(false)
}

/** Answers a command, in its acknowledgement if possible, and then sends the cards that it has changed. */
export async function answerCommand(
  { answer, locate, respond }: Services,
  { command, ack, client, body, context }: SlackCommandMiddlewareArgs & AllMiddlewareArgs,
): Promise<void> {
  const { input, asker, url, trigger } = readCommand(command, Temporal.Now.instant())
  const answering = locate({ client, body, context }, asker).then((located) => answer(client, input, located))
  const outcome = await acknowledgingIfSlow(answering, ack)
  const { to, isLate } = outcome
  const reply = forChat(outcome)
  if (isLate || hasUploads(reply)) {
    if (!isLate) await ack()
    await respondWithUploads({ client, respond, asker, url, thread: undefined }, { act: 'post', to, reply })
    await outcome.updateCards?.()
    return
  }
  const seenBy = { response_type: to === 'place' ? 'in_channel' : 'ephemeral' } as const
  const messages = render(reply)
  const [first] = messages
  const form = to === 'asker' && formOf(reply)
  // Slack may refuse a table or a chart, and in an acknowledgement we wouldn't learn of it.
  if (first && !first.undrawn && !form) {
    await ack({ ...seenBy, ...toArguments(first) })
    if (messages.length > 1) await respondWith(respond, url, messages.slice(1), seenBy)
  } else {
    await ack()
    const sendMessages = () => respondWith(respond, url, messages, seenBy)
    // A view can only be opened within 3 s, too short to try again. The message has a button that opens it.
    await (form ? openForm(client, trigger, asker, form).catch(sendMessages) : sendMessages())
  }
  await outcome.updateCards?.()
}

/** Registers the listeners for messages and for the items of their menu. */
export function addMessageListeners(app: App, services: Services): void {
  const { answer, locate, storedUnder, guests, respond } = services
  const { forgetMessages } = services.bot
  const handleMessage = createMessageHandler(services.claims)

  /** Whether a person wrote this message through an app. If in doubt it's the app, since two bots could answer each other forever. */
  async function isPersonBehindApp({ client, body }: Delivery, event: unknown): Promise<boolean> {
    const author = readAppAuthor(event)
    const lookUp = (person: string) => guests.fetchUser(client, eventWorkspace(body), person)
    return author !== undefined && isPerson(lookUp, author).catch(() => false)
  }

  /** Answers a mention or a direct message, or has the bot forget a deleted message. */
  async function onMessage({ event, body, context, client }: Delivery & { readonly event: unknown }): Promise<void> {
    const deletion = readDeletion(event, body)
    if (deletion) {
      if (!forgetMessages) return
      const { place, ts } = deletion
      const workspace = await storedUnder(context, deletion.workspace, place)
      return forgetMessages({ workspace, place }, [ts], Temporal.Now.instant(), [msOf(ts)])
    }
    const delivery = { client, body, context }
    const isKnownPerson = await isPersonBehindApp(delivery, event)
    const message = readMessage(event, body, context.botUserId, Temporal.Now.instant(), isKnownPerson)
    if (!message) return
    const { asker, ts, replyThread, currentThread } = message
    const aboutMessage = {
      link: () => linkTo(client, asker.place, ts),
      messageId: ts,
      ...(message.hasPicture && { hasPicture: true as const }),
    }
    const postPublicly = (reply: Reply) => postReply(client, asker.place, reply, replyThread)
    const postPrivately = (reply: Reply) => sendPrivately(client, asker, currentThread, reply)
    await handleMessage(
      { ...message, key: `slack/${message.key}` },
      {
        answer: async (input) =>
          answer(client, input, { ...(await locate(delivery, asker)), ...aboutMessage }, message.files),
        toPlace: (reply) => withUploads(client, asker, { to: 'place', reply }, postPublicly),
        toAsker: (reply) => withUploads(client, asker, { to: 'asker', reply }, postPrivately),
        failureOf,
      },
    )
  }
  app.event('app_mention', onMessage)
  app.event('message', onMessage)

  app.shortcut({ type: 'message_action' }, async ({ body, ack, client, context }) => {
    await ack()
    const { input, asker, trigger, url, thread } = readShortcut(body, Temporal.Now.instant())
    const outcome = await answer(client, input, await locate({ client, body, context }, asker))
    const form = formOf(outcome.reply)
    const sendMessage = () =>
      respondAs({ client, respond, asker, url, thread }, { ...outcome, reply: forChat(outcome) })
    await (form ? openForm(client, trigger, asker, form).catch(sendMessage) : sendMessage())
    await outcome.updateCards?.()
  })
}
