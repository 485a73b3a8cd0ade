// What every chat platform does with an outcome: answers a message once, shares an answer, says what's wrong with a form, and decides
// what a button does to its message. The console and JSON lines get every reply whole, without any of this.

import { hash } from 'node:crypto'
import { LRUCache } from 'lru-cache'
import type { LogProblem } from '../../lib/log.ts'
import type { Store } from '../../store/store.ts'
import type { Asker } from '../asker.ts'
import { type Bot, notAllowedToPost, type Outcome } from '../bot.ts'
import { homeCall } from '../call.ts'
import type { Input } from '../input.ts'
import { layOut } from '../replies/layout.ts'
import { plainReply } from '../replies/plain-text.ts'
import { type Block, hasFile, type Look, note, person, type Reply, text, withParts } from '../reply.ts'
import type { Failure } from './adapter.ts'
import { CLAIMED_MS, type Claims } from './deduplicate.ts'

/** What the adapter of every platform is given. */
export interface AdapterOptions {
  readonly bot: Bot
  readonly claims: Claims
  /** For links between messages, for installations, and to delete what's stored when the bot is removed. */
  readonly store?: () => Promise<Store>
  readonly log: LogProblem
  /** Called each time the platform answers 429, "Too Many Requests". */
  readonly onLimited?: () => void
}

/** What an adapter asks the bot when it arrives somewhere. */
export const GREET: Input = { call: homeCall('greeting') }

/** A mention or a direct message. */
export interface ChatMessage {
  readonly input: { readonly say: string }
  readonly asker: Pick<Asker, 'direct' | 'canWhisper' | 'now'>
  /** Identifies the message, and stays the same however often the message is delivered or edited. */
  readonly key: string
  /** For an edited message, the milliseconds between its posting and the edit. */
  readonly editedAfter?: number | undefined
}

interface MessageActions {
  answer(input: Input): Promise<Outcome>
  /** Posts a reply for everybody. */
  toPlace(reply: Reply): Promise<unknown>
  toAsker(reply: Reply): Promise<unknown>
  failureOf(error: unknown): Failure
}

export type MessageHandler = (message: ChatMessage, actions: MessageActions) => Promise<void>

/** A hash of a message's words. A language model would word its answer anew, even if an edit only adds a question mark. */
function hashOfWords(message: string): string {
  const withoutStops = message.replace(/[?!.](?=\s|$)/g, '')
  return hash('sha256', withoutStops.trim().toLowerCase())
}

/** Answers each message once where it was asked, and again if an edit changes what it asks for. */
export function createMessageHandler(claims: Claims): MessageHandler {
  // This cache holds hashes of the latest messages' words, and of their answers.
  const answers = new LRUCache<string, { readonly words: string; readonly hash: string }>({ max: 500 })

  /** Whether a delivery is a new message or a new edit. Undefined if it has been handled already. */
  async function claim({ asker, key, editedAfter }: ChatMessage): Promise<'message' | 'edit' | undefined> {
    if (editedAfter !== undefined && !(await claims.claim(`${key}/${editedAfter}`, asker.now))) return undefined
    // An edit that adds the mention is the first we hear of a message.
    // But claims expire, so after a late edit, a free claim doesn't show that the message is new.
    if ((await claims.claim(key, asker.now)) && (editedAfter ?? 0) < CLAIMED_MS) return 'message'
    return editedAfter === undefined ? undefined : 'edit'
  }

  /** Sends a reply to whoever should see it. If the bot may not post there, the asker gets it privately. */
  async function send(
    reply: Reply,
    outcome: Outcome,
    { asker }: ChatMessage,
    actions: MessageActions,
  ): Promise<void> {
    if (outcome.to === 'asker' && !asker.direct && asker.canWhisper !== false) {
      await actions.toAsker(reply)
      return
    }
    await actions.toPlace(reply).catch(async (error: unknown) => {
      if (asker.direct || actions.failureOf(error).outcome !== 'refused') throw error
      await actions.toAsker(notAllowedToPost(outcome.reply))
    })
  }

  return async (message, actions) => {
    const delivery = await claim(message)
    if (!delivery) return
    const { input, key } = message
    const isEdit = delivery === 'edit'
    const before = answers.get(key)
    const words = hashOfWords(input.say)
    if (isEdit && before?.words === words) return
    const outcome = await actions.answer(isEdit ? { ...input, edited: true } : input)
    const { updateCards, isCard } = outcome
    const reply = forChat(outcome)
    const replyHash = hash('sha256', plainReply(reply))
    answers.set(key, { words, hash: replyHash })
    if (isEdit && before?.hash === replyHash) return

    // If the reply is a card and updating the cards has shown it, sending it too would show it twice.
    if (isCard && (await updateCards?.())) return
    await send(reply, outcome, message, actions)
    if (!isCard) await updateCards?.()
  }
}

/** Platforms hang up after three seconds. */
const ACKNOWLEDGE_MS = 2000

/** Waits for an outcome. If that takes long, it calls `acknowledge` in the meantime and reports `isLate`. */
export async function acknowledgingIfSlow<Answered extends Outcome>(
  answered: Promise<Answered>,
  acknowledge: () => Promise<unknown>,
): Promise<Answered & { readonly isLate?: true }> {
  let acknowledged: Promise<unknown> | undefined
  const timer = setTimeout(() => {
    acknowledged = acknowledge()
    // The acknowledgement may fail before it's awaited below, which would be an unhandled rejection.
    acknowledged.catch(() => {})
  }, ACKNOWLEDGE_MS)
  try {
    const outcome = await answered
    return acknowledged ? acknowledged.then(() => ({ ...outcome, isLate: true })) : outcome
  } finally {
    clearTimeout(timer)
  }
}

/** Builds a one-line reply in which an adapter says why it can't do something. */
export const notice = (message: string): Reply => ({ blocks: [text(message)], answer: { type: 'refusal' } })

interface ShareActions extends Pick<MessageActions, 'toAsker' | 'failureOf'> {
  /** Resolves to whether everybody can see the post. */
  post(): Promise<boolean>
  removePrivateCopy(): Promise<unknown>
}

/** Posts an answer for everybody. If that fails, the asker is told and keeps their own copy. */
export async function share({ post, removePrivateCopy, toAsker, failureOf }: ShareActions): Promise<void> {
  const isShared = await post().catch(async (error: unknown) => {
    if (failureOf(error).outcome === 'refused') return false
    await toAsker(notice("I'm not sure that was shared. If you don't see it here, press Share again."))
    throw error
  })
  await (isShared ? removePrivateCopy() : toAsker(notAllowedToPost()))
}

/** Why a form was refused, and beside which field to say it. Undefined if the reply should replace the form. */
export function formError({ values }: Extract<Input, { fill: string }>, { reply, wrong }: Outcome): Outcome['wrong'] {
  if (wrong && wrong.field in values) return wrong
  const [field] = Object.keys(values)
  // A refusal with buttons is a question, and its buttons carry what was typed.
  const isOnlyText = reply.blocks.every(({ kind }) => kind === 'text')
  const isDeadEnd = isOnlyText && ['refusal', 'bug'].includes(reply.answer.type)
  return isDeadEnd && field !== undefined ? { field, message: plainReply(reply) } : undefined
}

/** Anything shorter is quicker to type again than to copy from a file. */
const WORTH_A_FILE = 300

/** Hands back a long text from a refused form, in a way that outlasts the form. */
export function typedAsFile({ values }: Extract<Input, { fill: string }>): Block[] {
  const typed = Object.values(values).filter(Boolean).join('\n\n')
  return typed.length < WORTH_A_FILE ? [] : [{ kind: 'file', name: 'your-text.md', text: typed }]
}

/** Whether a button of the pressed message is used up, by its token. */
export type IsSpent = (token: string) => boolean

export interface DeliveryPlan {
  /** What to post or replace. */
  readonly sent: Outcome
  /** Undefined if the pressed message keeps all its buttons. */
  readonly isSpent?: IsSpent
}

/** An outcome's reply as it's shown in a chat. If a press has changed something for everybody, it adds a note such as "Changed by Mia." */
export const forChat = ({ reply, to, by }: Outcome): Reply =>
  to === 'place' && by ? layOut(withParts(reply, note('Changed by ', person(by), '.'))) : reply

/** The button or form that led to an outcome. */
interface PressSource {
  /** What the button's message is. Undefined for an ordinary answer that everybody sees. */
  readonly on?: Look | 'private' | undefined
  /** The button, or the one that opened the form. Undefined if that isn't known. */
  readonly token?: string | undefined
}

/** Decides what a button or a form does to its message: an answer replaces a question, and a button that has changed something goes. */
export function planDelivery(outcome: Outcome, { on, token }: PressSource): DeliveryPlan {
  const { to, act, writes, isUndo } = outcome
  const sent = { ...outcome, reply: forChat(outcome) }
  if (to !== 'place' || act !== 'post') return { sent }
  // A file can't be put into a message that is there already.
  if (on === 'question' && !hasFile(sent.reply)) return { sent: { ...sent, act: 'replace' } }
  if (token === undefined) return { sent }
  if (on === 'question') return { sent, isSpent: () => true }
  const isOrdinaryAnswer = on === undefined
  if (!isOrdinaryAnswer || !writes) return { sent }
  return { sent, isSpent: (button) => isUndo === true || button === token }
}
