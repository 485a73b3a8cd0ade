// Keeps a chat thread short. A review's card shows all of it, so a button or a form mostly edits the card and its own message.
//
// Only chats go through this. The console and JSON lines get every reply whole.

import { hasTrait } from '../../declarations/command.ts'
import type { Context } from '../../declarations/context.ts'
import { note, withParts } from '../../declarations/parts.ts'
import { isDirectMessage, nameOf } from '../../declarations/people.ts'
import type { OpenQuestion } from '../../declarations/question-back.ts'
import { type Block, type Button, hasFile, type Look, person, type Reply } from '../../declarations/reply.ts'
import type { Thread } from '../../declarations/thread.ts'
import { buttonsOf, withoutButtons } from '../../replies/layout.ts'
import { isAnswerTo, isNo } from '../thread/answered-question.ts'
import type { Input } from '../turn/input.ts'
import type { Outcome } from '../turn/outcome.ts'
import type { TurnResult } from '../turn/turn.ts'

/** An edit to the message whose button was pressed. Its text stays, used buttons go, and `blocks` are added. */
export interface MessageEdit {
  isSpent(token: string): boolean
  readonly blocks: readonly Block[]
}

export interface DeliveryPlan {
  /** What to post or replace. Nothing, if the card or the edit says it all. */
  readonly sent?: Outcome
  readonly messageEdit?: MessageEdit
}

/** These answers only offer something. */
const OFFERS: ReadonlySet<string> = new Set(['review-offer', 'catch-up', 'slo-import'])

export const questionId = (question: Pick<OpenQuestion, 'waitsFor' | 'waitsUntil'> | undefined): string | undefined =>
  question && `${question.waitsFor} ${question.waitsUntil}`

/** A turn's outcome with what a chat has to know to place it. `kept` is what changes in its thread. */
export async function withPlacing(
  answered: TurnResult,
  input: Input,
  { asker, commands }: Context,
  kept: Thread,
): Promise<Outcome> {
  const { outcome, event, writes, awaits } = answered
  const call = answered.pressed ?? answered.request?.call
  // The thread's lines are offered under the receipt of an outage, which the card has too.
  const offersLines = hasTrait(commands, answered.request?.call, 'offersLines')
  const isOffer =
    offersLines ||
    event.code !== undefined ||
    awaits?.kind === 'choose' ||
    (OFFERS.has(outcome.reply.answer.type) && !answered.changes?.undo)
  const asks = outcome.to === 'place' && isOffer && buttonsOf(outcome.reply).length > 0
  // A message may be done in part, and ask about the rest. Replacing its reply would lose what was done.
  const isQuestion = asks && (offersLines || !answered.hasAnswers)
  const isPressed = 'press' in input || 'fill' in input
  const isSigned = writes && isPressed && !isQuestion && outcome.to === 'place' && !(await isDirectMessage(asker))
  const answers = questionId(answered.answered?.find((question) => call && (isNo(call) || isAnswerTo(question, call))))
  const placing = {
    ...(isQuestion && { isQuestion }),
    ...(asks && { asks: questionId(kept.waiting?.at(-1)?.question) }),
    ...(answers && { answers }),
    ...(isSigned && { by: await nameOf(asker) }),
    ...(writes && { writes, isUndo: hasTrait(commands, call, 'undoes') }),
    ...(hasTrait(commands, call, 'submitsNewReview') && 'fill' in input && { keepsButton: true }),
    ...(call?.form === 'dropped' && !asker.readOnly && { isDropped: true }),
  }
  // A cached outcome stays the same object.
  return Object.keys(placing).length > 0 ? { ...outcome, ...placing } : outcome
}

/** A reply as everybody in a chat sees it: without the buttons that the card has, and with who pressed. */
export function forChat({ reply, to, by, onCard, isQuestion }: Outcome): Reply {
  if (to !== 'place') return reply
  // Under a draft, Publish is for that draft. The card's is for the team's own words.
  const keepsAll = isQuestion || 'draft' in reply.answer
  const isOnCard = ({ label }: Button): boolean => !keepsAll && onCard?.includes(label) === true
  const signed =
    by || onCard ? withoutButtons(withParts(reply, by && note('Changed by ', person(by), '.')), isOnCard) : reply
  return isQuestion ? { ...signed, look: 'question' } : signed
}

/** The button or form that led to an outcome. */
export interface PressSource {
  /** What the button's message is. Undefined for an ordinary answer that everybody sees. */
  readonly on?: Look | 'private' | undefined
  /** The button, or the one that opened the form. Undefined if that isn't known. */
  readonly token?: string | undefined
}

/** Where the outcome of a button or a form goes. */
export function planDelivery(outcome: Outcome, { on, token }: PressSource): DeliveryPlan {
  const { to, act, writes, isMinor, isDropped, isQuestion, isUndo, keepsButton, answers } = outcome
  const reply = forChat(outcome)
  if (on === 'question' && isDropped) return { sent: { to: 'place', act: 'replace', reply } }
  const dropsByButton = on === undefined && isDropped && answers && token
  if (dropsByButton) return { messageEdit: { isSpent: () => true, blocks: withoutButtons(reply).blocks } }
  if (to !== 'place' || act !== 'post') return { sent: { ...outcome, reply } }
  // A file can't be put into a message that is there already.
  if (on === 'question' && !hasFile(reply)) return { sent: { ...outcome, act: 'replace', reply } }

  const isAmended = token !== undefined && (on === 'question' || (on === undefined && writes && !keepsButton))
  const isSpent = (each: string): boolean =>
    on === 'question' || isUndo === true || answers !== undefined || each === token
  if (!isMinor || isQuestion)
    return { sent: { ...outcome, reply }, ...(isAmended && { messageEdit: { isSpent, blocks: [] } }) }

  // A receipt with a further line or a next step still has something to tell whoever pressed.
  const elsewhere = [...(outcome.onCard ?? []), 'Show the working', 'Show lines']
  const receipt = withoutButtons(outcome.reply, ({ label }) => elsewhere.includes(label))
  const toPresser: Outcome = { ...outcome, to: 'asker', act: on === 'private' ? 'replace' : 'post' }
  if (!isAmended) return on === 'card' && receipt.blocks.length === 1 ? {} : { sent: toPresser }
  const messageEdit = { isSpent, blocks: withoutButtons(reply).blocks }
  return buttonsOf(receipt).length > 0 ? { messageEdit, sent: toPresser } : { messageEdit }
}
