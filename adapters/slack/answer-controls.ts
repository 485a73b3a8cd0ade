// Answers buttons and forms: on their message, in a modal, or both.

import { randomUUID } from 'node:crypto'
import type { App, types, ViewOutput, ViewResponseAction } from '@slack/bolt'
import { LRUCache } from 'lru-cache'
import type { Outcome } from '../../src/core/bot.ts'
import { isShare } from '../../src/core/buttons.ts'
import {
  acknowledgingIfSlow,
  type DeliveryPlan,
  formError,
  notice,
  planDelivery,
  typedAsFile,
} from '../../src/core/platform/respond.ts'
import { withoutButtons } from '../../src/core/replies/layout.ts'
import { formOf, type Reply, spendsItsButton } from '../../src/core/reply.ts'
import { openForm, respondWithUploads, type Services } from './answer.ts'
import { hasUploads, uploadFiles, withUploads } from './files.ts'
import {
  type ButtonPress,
  openedIn,
  readAction,
  readSubmission,
  type Source,
  type Submission,
} from './interactions.ts'
import { DIRECT, type Sender } from './receive.ts'
import { BUTTON_ID } from './render/blocks.ts'
import { FORM_VIEW, renderForm, renderModal, renderRefused, type SlackMessage } from './render/render.ts'
import {
  type Client,
  type Origin,
  post,
  postReply,
  postToPlace,
  removeButtons,
  respondAs,
  retried,
  updateIn,
} from './send.ts'

/** The private message whose button has opened a form. */
interface Opener {
  readonly origin: Origin
  readonly pressed: SlackMessage
  readonly token: string
}

/** A form that was sent, with the modal that it was filled in. */
type SentForm = Submission & { readonly client: Client; readonly view: ViewOutput }

type Ack = (response: ViewResponseAction) => Promise<void>

const RESPONSE_URL_MS = 30 * 60_000
const openerKey = ({ place, person }: Sender, submit: string): string => `${place} ${person} ${submit}`

/** The modal for an outcome: its form, or else its reply, without the buttons that are meant for others. */
function modalFor({ reply, isForOthers }: Outcome, title: string, trail?: readonly string[]): types.ModalView {
  const form = formOf(reply)
  return form ? renderForm(form) : renderModal(isForOthers ? withoutButtons(reply) : reply, title, trail)
}

/** Shows the outcome of a button on a modal or the home tab in a modal. If that doesn't open, the person gets a message. */
async function answerInModal({ client, asker }: Origin, press: ButtonPress, outcome: Outcome): Promise<void> {
  const { sent } = planDelivery(outcome, { on: 'private' })
  const isOnModal = press.on === 'modal'
  await withUploads(client, asker, outcome, async (reply) => {
    const view = openedIn(asker, modalFor({ ...outcome, reply }, 'Nines', press.trail), press.source)
    if (isOnModal && !formOf(reply)) await retried(() => client.views.update({ view_id: press.view ?? '', view }))
    else {
      const opening = client.views[isOnModal ? 'push' : 'open']({ trigger_id: press.trigger, view })
      await opening.catch(() => postReply(client, asker.person, reply))
    }
    if (isOnModal && sent.to === 'place')
      await postToPlace(client, asker, hasUploads(sent.reply) ? reply : sent.reply)
  })
}

/** Brings a form back after a late refusal. If its modal has been closed, the person gets their text in a direct message. */
async function showRefused({ client, input, asker, view }: SentForm, problem: string): Promise<void> {
  try {
    await client.views.update({ view_id: view.id, view: renderRefused(view, problem) })
  } catch {
    const refusal = notice(problem)
    const withText = { ...refusal, blocks: [...refusal.blocks, ...typedAsFile(input)] }
    await withUploads(client, asker, { to: 'asker', reply: withText }, (reply) =>
      postReply(client, asker.person, reply),
    )
  }
}

/** Puts a form's reply in place of the question that opened it, or else posts it. If the bot isn't in the channel, only the modal confirms it. */
async function showToChannel({ client, asker }: SentForm, reply: Reply, question: Source | undefined): Promise<void> {
  const edit = question && (await post(reply, updateIn(client, asker.place, question.ts)))
  if (edit?.outcome !== 'posted') await postToPlace(client, asker, reply)
}

/** Registers the listeners for buttons and forms. */
export function addControlListeners(app: App, { answer, publishHome, locate, respond, links }: Services): void {
  // A submission doesn't bring the message whose button opened the form. If another replica gets it, that button stays.
  const openers = new LRUCache<string, Opener>({ max: 500, ttl: RESPONSE_URL_MS })
  // A form may be sent long after somebody else's answer has replaced the question that opened it. That answer has to stay.
  const replacedQuestions = new LRUCache<string, true>({ max: 5000 })

  /** Plans the delivery for a press or a form that came from a public message. Only its first answer replaces a question. */
  function planPublicDelivery(outcome: Outcome, { place }: Sender, source?: Source, token?: string): DeliveryPlan {
    const key = `${place}/${source?.ts}`
    if (source?.look === 'question' && replacedQuestions.has(key)) return planDelivery(outcome, {})
    const plan = planDelivery(outcome, { on: source?.look, token })
    if (source && replacesPublicly(plan)) replacedQuestions.set(key, true)
    return plan
  }

  /**
   * Publishes the home tab again after a change that was made from it. The home tab stays open behind a modal, and would go on showing an
   * action as it was.
   */
  async function refreshHome(client: Client, { conversation, ...onHome }: Sender, { writes }: Outcome) {
    if (writes && conversation?.id === DIRECT) await publishHome(client, onHome)
  }

  /**
   * Gives the sender the conversation of the card that they pressed. A card in the channel may be the first message of its review's thread.
   * Then a press on it belongs to that conversation.
   */
  async function inThreadOfCard(sender: Sender, card: Source | undefined): Promise<Sender> {
    if (!card || sender.conversation) return sender
    const isLinked = (await links.resolve(sender, card.ts)) !== card.ts
    return isLinked ? { ...sender, conversation: { id: card.ts } } : sender
  }

  /** Answers a press on a message, and takes its spent buttons away. If the answer is a form, it opens that. */
  async function answerOnMessage(origin: Origin, press: ButtonPress, outcome: Outcome): Promise<void> {
    const { client, asker } = origin
    const { input, source, pressed } = press
    const { sent, isSpent } =
      input.on === 'private'
        ? planDelivery(outcome, { on: 'private' })
        : planPublicDelivery(outcome, asker, source, input.press)
    const form = formOf(outcome.reply)
    if (form) {
      if (pressed && !source && spendsItsButton(form))
        openers.set(openerKey(asker, form.submit), { origin, pressed, token: input.press })
      await openForm(client, press.trigger, asker, form, source).catch(() => respondAs(origin, outcome))
      return
    }
    await respondWithUploads(origin, sent)
    if (pressed && isSpent) await removeButtons(origin, pressed, isSpent)
  }

  /** Shows an accepted form's outcome in its modal, and in the channel if it's for everybody. `ack` is missing if it has been used. */
  async function showAccepted(form: SentForm, outcome: Outcome, ack?: Ack): Promise<void> {
    const { client, asker, source } = form
    const opener = openers.get(openerKey(asker, form.input.fill))
    const plan = planPublicDelivery(outcome, asker, source, opener?.token)
    const view = openedIn(asker, modalFor(outcome, form.title), source)
    const question = replacesPublicly(plan) ? source : undefined
    // The modal closes if the question behind it shows what came of it.
    if (ack) await ack(question ? { response_action: 'clear' } : { response_action: 'update', view })
    else {
      // The modal may have been closed in the meantime.
      const updating = client.views.update({ view_id: form.view.id, view })
      await updating.catch(() => postReply(client, asker.person, outcome.reply))
    }
    if (opener && plan.isSpent) await removeButtons(opener.origin, opener.pressed, plan.isSpent)
    if (plan.sent.to === 'place') await showToChannel(form, plan.sent.reply, question)
  }

  app.action(BUTTON_ID, async ({ body, ack, client, context }) => {
    await ack()
    const press = readAction(body, Temporal.Now.instant())
    const asker = await inThreadOfCard(await locate({ client, body, context }, press.asker), press.source)
    // A shared answer starts a conversation before its message has an id.
    const conversation = isShare(press.input.press) && !asker.conversation ? { id: randomUUID() } : undefined
    const onShared = conversation && ((message: string) => links.link(asker, message, conversation.id))
    const outcome = await answer(client, press.input, conversation ? { ...asker, conversation } : asker)
    const origin = { client, respond, asker, url: press.url, thread: press.thread, onShared }
    const isOnMessage = press.on === 'message'
    if (isOnMessage) await answerOnMessage(origin, press, outcome)
    else await answerInModal(origin, press, outcome)
    await outcome.updateCards?.()
    if (!isOnMessage) await refreshHome(client, asker, outcome)
  })

  app.view(FORM_VIEW, async ({ body, ack, client, context }) => {
    const form = { ...readSubmission(body, Temporal.Now.instant()), client, view: body.view }
    const locating = locate({ client, body, context }, form.asker)
    async function answerAndUpload() {
      const answered = await answer(client, form.input, await locating, form.files)
      return { ...answered, ...(await uploadFiles(client, form.asker, answered)) }
    }
    const showWaiting = () =>
      ack({ response_action: 'update', view: renderModal(notice('Working on it…'), form.title) })
    const { sendPictures, ...outcome } = await acknowledgingIfSlow(answerAndUpload(), showWaiting)
    const error = formError(form.input, outcome)
    // A slow answer has spent its one `ack` on "Working on it…", so the error can't go back that way.
    if (error && outcome.isLate) return showRefused(form, error.message)
    // The form stays as it was filled in.
    if (error) return ack({ response_action: 'errors', errors: { [error.field]: error.message } })
    await showAccepted(form, outcome, outcome.isLate ? undefined : (ack as Ack))
    await sendPictures()
    await outcome.updateCards?.()
    await refreshHome(client, await locating, outcome)
  })
}

/** Whether the reply takes the place of a message that everybody sees. */
const replacesPublicly = ({ sent }: DeliveryPlan): boolean => sent.to === 'place' && sent.act === 'replace'
