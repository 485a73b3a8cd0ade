// Answers commands, mentions, direct messages, buttons, shortcuts and forms.

import { randomUUID } from 'node:crypto'
import type { AllMiddlewareArgs, App, SlackCommandMiddlewareArgs, ViewOutput, webApi } from '@slack/bolt'
import { LRUCache } from 'lru-cache'
import type { Bot } from '../../src/core/bot.ts'
import { isShare } from '../../src/core/buttons.ts'
import type { Input } from '../../src/core/input.ts'
import type { Outcome } from '../../src/core/outcome.ts'
import type { Claims } from '../../src/core/platform/deduplicate.ts'
import { type DeliveryPlan, forChat, planDelivery } from '../../src/core/platform/plan-delivery.ts'
import {
  acknowledgingIfSlow,
  createMessageHandler,
  formError,
  notice,
  typedAsFile,
} from '../../src/core/platform/respond.ts'
import type { ThreadLinks } from '../../src/core/platform/thread-links.ts'
import { withoutButtons } from '../../src/core/replies/layout.ts'
import { type BlockOf, formOf, type Reply, spendsItsButton } from '../../src/core/reply.ts'
import { BUTTON_ID } from './blocks.ts'
import type { Channels, Delivery } from './channels.ts'
import { failureOf } from './errors.ts'
import { hasUploads, uploadFiles } from './files.ts'
import { FORM_VIEW, renderForm, renderRefused } from './forms.ts'
import type { Guests } from './guests.ts'
import { msOf } from './history.ts'
import { type ButtonPress, openedIn, readAction, readShortcut, readSubmission, type Source } from './interactions.ts'
import { isPerson, linkTo } from './profiles.ts'
import {
  DIRECT,
  eventWorkspace,
  readAppAuthor,
  readCommand,
  readDeletion,
  readMessage,
  type Sender,
  type SlackFile,
} from './receive.ts'
import { render, renderModal, type SlackMessage } from './render.ts'
import {
  type Origin,
  post,
  postReply,
  postToPlace,
  type Respond,
  removeButtons,
  respondAs,
  respondWith,
  retried,
  sendPrivately,
  toArguments,
  updateIn,
} from './send.ts'

/** The bot's answer to what somebody sent. `client` looks up the rest about them. */
export type AnswerInput = (
  client: webApi.WebClient,
  input: Input,
  sender: Sender,
  files?: readonly SlackFile[],
) => Promise<Outcome>

/** Resolves to false if the bot has too much to do, since what the tab shows already is of more use than a refusal. */
export type PublishHome = (client: webApi.WebClient, sender: Sender) => Promise<boolean>

export interface ListenerServices {
  readonly answer: AnswerInput
  readonly publishHome: PublishHome
  readonly forgetMessages: Bot['forgetMessages']
  readonly locate: Channels['locate']
  readonly home: Channels['home']
  readonly fetchUser: Guests['fetchUser']
  readonly respond: Respond
  readonly claims: Claims
  readonly links: ThreadLinks
}

const now = (): Temporal.Instant => Temporal.Now.instant()

/** Uploads an outcome's files, and sends its reply by the response URL. */
async function respondWithFiles(origin: Origin, outcome: Outcome): Promise<void> {
  const { reply, sendPictures } = await uploadFiles(origin.client, origin.asker, outcome.to, outcome.reply)
  await respondAs(origin, { ...outcome, reply })
  await sendPictures()
}

/** Slack refuses a field for uploads if the app lacks the files:read scope. */
function openForm(
  client: webApi.WebClient,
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
export const createCommandListener =
  ({ answer, locate, respond }: ListenerServices) =>
  async ({ command, ack, client, body, context }: SlackCommandMiddlewareArgs & AllMiddlewareArgs): Promise<void> => {
    const { input, asker, url, trigger } = readCommand(command, now())
    const outcome = await acknowledgingIfSlow(
      locate({ client, body, context }, asker).then((located) => answer(client, input, located)),
      ack,
    )
    const { to, isLate, updateCards } = outcome
    const reply = forChat(outcome)
    const seenBy = { response_type: to === 'place' ? 'in_channel' : 'ephemeral' } as const
    const messages = render(reply)
    const [first, ...rest] = messages
    const form = to === 'asker' && formOf(reply)
    const asMessages = () => respondWith(respond, url, messages, seenBy)
    if (isLate || hasUploads(reply)) {
      if (!isLate) await ack()
      await respondWithFiles({ client, respond, asker, url, thread: undefined }, { act: 'post', to, reply })
    } else if (form) {
      await ack()
      // A view can only be opened within 3 s, too short to try again. The message has a button that opens it.
      await openForm(client, trigger, asker, form).catch(asMessages)
    } else if (!first || first.undrawn) {
      // Slack may refuse a table or a chart, and in an acknowledgement we wouldn't learn of it.
      await ack()
      await asMessages()
    } else {
      await ack({ ...seenBy, ...toArguments(first) })
      await respondWith(respond, url, rest, seenBy)
    }
    await updateCards?.()
  }

interface Opener {
  readonly origin: Origin
  readonly pressed: SlackMessage
  readonly token: string
}

const RESPONSE_URL_MS = 30 * 60_000
const openerKey = ({ place, person }: Sender, submit: string): string => `${place} ${person} ${submit}`

/** Answers a press on a message, and takes its spent buttons away. */
async function answerOnMessage(
  origin: Origin,
  { pressed }: ButtonPress,
  { sent, isSpent }: DeliveryPlan,
): Promise<void> {
  await respondWithFiles(origin, sent)
  if (pressed && isSpent) await removeButtons(origin, pressed, isSpent)
}

const ownCopy = (reply: Reply, { isForOthers }: Outcome): Reply => (isForOthers ? withoutButtons(reply) : reply)

/** Shows the outcome of a button on a modal or the home tab in a modal. If that doesn't open, it goes to the person as a message. */
async function answerInModal(
  { client, asker }: Origin,
  press: ButtonPress,
  outcome: Outcome,
  { sent }: DeliveryPlan,
): Promise<void> {
  const { on, view, trail, trigger, source } = press
  const form = formOf(outcome.reply)
  const { reply, sendPictures } = await uploadFiles(client, asker, outcome.to, outcome.reply)
  const shown = openedIn(asker, form ? renderForm(form) : renderModal(ownCopy(reply, outcome), 'Nines', trail), source)
  if (on === 'modal' && !form) await retried(() => client.views.update({ view_id: view ?? '', view: shown }))
  else
    await client.views[on === 'modal' ? 'push' : 'open']({ trigger_id: trigger, view: shown }).catch(() =>
      postReply(client, asker.person, reply),
    )
  if (on === 'modal' && sent.to === 'place')
    await postToPlace(client, asker, hasUploads(sent.reply) ? reply : sent.reply)
  await sendPictures()
}

interface SentForm {
  readonly input: Extract<Input, { fill: string }>
  readonly asker: Sender
  readonly view: ViewOutput
}

/** Brings a form back after a late refusal. If its modal has been closed, the person gets their text in a direct message. */
async function showRefused(client: webApi.WebClient, { input, asker, view }: SentForm, problem: string): Promise<void> {
  try {
    await client.views.update({ view_id: view.id, view: renderRefused(view, problem) })
  } catch {
    const refusal = notice(problem)
    const whole = { ...refusal, blocks: [...refusal.blocks, ...typedAsFile(input)] }
    await postReply(client, asker.person, (await uploadFiles(client, asker, 'asker', whole)).reply)
  }
}

/** Registers the handlers for messages, buttons, shortcuts and forms. Commands go to `createCommandListener`. */
export function addListeners(
  app: App,
  { answer, publishHome, forgetMessages, locate, home, fetchUser, respond, claims, links }: ListenerServices,
): void {
  const handleMessage = createMessageHandler(claims)
  // A submission doesn't bring the message whose button opened the form. If another replica gets it, that button stays.
  const openers = new LRUCache<string, Opener>({ max: 500, ttl: RESPONSE_URL_MS })
  // A form may be sent long after somebody else's answer has replaced the question that opened it. That answer has to stay.
  const replaced = new LRUCache<string, true>({ max: 5000 })
  /** Plans the delivery for a press or a form that came from a public message. Only its first answer replaces a question. */
  function planPublicDelivery(
    outcome: Outcome,
    { place }: Sender,
    source: Source | undefined,
    token: string | undefined,
  ): DeliveryPlan {
    const key = `${place}/${source?.ts}`
    if (source?.look === 'question' && replaced.has(key)) return planDelivery(outcome, {})
    const result = planDelivery(outcome, { on: source?.look, token })
    const { sent } = result
    if (source && sent.to === 'place' && sent.act === 'replace') replaced.set(key, true)
    return result
  }

  /** The home tab stays open behind a modal, and would go on showing an action as it was. */
  async function refreshHome(client: webApi.WebClient, { conversation, ...onHome }: Sender, { writes }: Outcome) {
    if (writes && conversation?.id === DIRECT) await publishHome(client, onHome)
  }

  async function onMessage({ event, body, context, client }: Delivery & { readonly event: unknown }): Promise<void> {
    const deleted = readDeletion(event, body)
    if (deleted) {
      const { workspace, place, ts } = deleted
      return forgetMessages?.({ workspace: await home(context, workspace, place), place }, [ts], now(), [msOf(ts)])
    }
    const appAuthor = readAppAuthor(event)
    const lookUp = (person: string) => fetchUser(client, eventWorkspace(body), person)
    // If in doubt it's an app, since two bots could answer each other forever.
    const isKnownPerson = appAuthor !== undefined && (await isPerson(lookUp, appAuthor).catch(() => false))
    const message = readMessage(event, body, context.botUserId, now(), isKnownPerson)
    if (!message) return
    const { asker, replyThread, currentThread } = message
    await handleMessage(
      { ...message, key: `slack/${message.key}` },
      {
        answer: async (input) => {
          const link = () => linkTo(client, asker.place, message.ts)
          const about = { link, messageId: message.ts, ...(message.hasPicture && { hasPicture: true as const }) }
          const located = await locate({ client, body, context }, asker)
          return answer(client, input, { ...located, ...about }, message.files)
        },
        async toPlace(whole) {
          const { reply, sendPictures } = await uploadFiles(client, asker, 'place', whole)
          await postReply(client, asker.place, reply, replyThread)
          await sendPictures()
        },
        async toAsker(whole) {
          const { reply, sendPictures } = await uploadFiles(client, asker, 'asker', whole)
          await sendPrivately(client, asker, currentThread, reply)
          await sendPictures()
        },
        failureOf,
      },
    )
  }
  app.event('app_mention', onMessage)
  app.event('message', onMessage)

  app.action(BUTTON_ID, async ({ body, ack, client, context }) => {
    await ack()
    const press = readAction(body, now())
    const { input, asker: sender, on, trigger, source, pressed, url, thread } = press
    const located = await locate({ client, body, context }, sender)
    // A card in the channel may be the first message of its review's thread.
    const isRoot = source && !sender.conversation && (await links.resolve(located, source.ts)) !== source.ts
    const asker = isRoot ? { ...located, conversation: { id: source.ts } } : located
    // A shared answer starts a conversation before its message has an id.
    const started = isShare(input.press) && !asker.conversation ? { id: randomUUID() } : undefined
    const onShared = started && ((shared: string) => links.link(asker, shared, started.id))
    const outcome = await answer(client, input, { ...asker, ...(started && { conversation: started }) })
    const origin = { client, respond, asker, url, thread, onShared }
    const form = formOf(outcome.reply)
    const placement =
      input.on === 'private' || on !== 'message'
        ? planDelivery(outcome, { on: 'private', token: input.press })
        : planPublicDelivery(outcome, asker, source, input.press)
    if (on !== 'message') await answerInModal(origin, press, outcome, placement)
    else if (!form) await answerOnMessage(origin, press, placement)
    else {
      if (pressed && !source && spendsItsButton(form))
        openers.set(openerKey(asker, form.submit), { origin, pressed, token: input.press })
      await openForm(client, trigger, asker, form, source).catch(() => respondAs(origin, outcome))
    }
    await outcome.updateCards?.()
    if (on !== 'message') await refreshHome(client, asker, outcome)
  })

  app.shortcut({ type: 'message_action' }, async ({ body, ack, client, context }) => {
    await ack()
    const { input, asker, trigger, ...message } = readShortcut(body, now())
    const outcome = await answer(client, input, await locate({ client, body, context }, asker))
    const form = formOf(outcome.reply)
    const asMessage = () => respondAs({ client, respond, asker, ...message }, { ...outcome, reply: forChat(outcome) })
    await (form ? openForm(client, trigger, asker, form).catch(asMessage) : asMessage())
    await outcome.updateCards?.()
  })

  app.view(FORM_VIEW, async ({ body, ack, client, context }) => {
    const { input, asker, title, files, source } = readSubmission(body, now())
    let sendPictures = async (): Promise<void> => {}
    const locating = locate({ client, body, context }, asker)
    const outcome = await acknowledgingIfSlow(
      locating.then(async (located) => {
        const answered = await answer(client, input, located, files)
        const uploaded = await uploadFiles(client, asker, answered.to, answered.reply)
        sendPictures = uploaded.sendPictures
        return { ...answered, reply: uploaded.reply }
      }),
      () => ack({ response_action: 'update', view: renderModal(notice('Working on it…'), title) }),
    )
    const { reply, isLate } = outcome
    const wrong = formError(input, outcome)
    // The form stays as it was filled in.
    if (wrong && !isLate) return ack({ response_action: 'errors', errors: { [wrong.field]: wrong.message } })
    if (wrong) return showRefused(client, { input, asker, view: body.view }, wrong.message)
    const form = formOf(reply)
    const opener = openers.get(openerKey(asker, input.fill))
    const { sent, isSpent } = planPublicDelivery(outcome, asker, source, opener?.token)
    const view = openedIn(asker, form ? renderForm(form) : renderModal(ownCopy(reply, outcome), title), source)
    const isReplaced = source !== undefined && sent.act === 'replace' && sent.to === 'place'
    // The modal closes if the question behind it shows what came of it.
    if (!isLate) await (isReplaced ? ack({ response_action: 'clear' }) : ack({ response_action: 'update', view }))
    // The modal may have been closed in the meantime.
    else await client.views.update({ view_id: body.view.id, view }).catch(() => postReply(client, asker.person, reply))
    if (opener && isSpent) await removeButtons(opener.origin, opener.pressed, isSpent)
    if (sent.to === 'place') {
      const edited = isReplaced ? await post(sent.reply, updateIn(client, asker.place, source.ts)) : undefined
      // If the bot isn't in the channel, the modal is the only confirmation.
      if (edited?.outcome !== 'posted') await postToPlace(client, asker, sent.reply)
    }
    await sendPictures()
    await outcome.updateCards?.()
    await refreshHome(client, await locating, outcome)
  })
}
