// Decides what a button or a form does to its message in a chat: an answer replaces a question, and a used button goes.
//
// Only chats go through this. The console and JSON lines get every reply whole.

import type { Outcome } from '../outcome.ts'
import { note, withParts } from '../parts.ts'
import { layOut } from '../replies/layout.ts'
import { hasFile, type Look, person, type Reply } from '../reply.ts'

/** Whether a button of the pressed message is used up, by its token. */
export type IsSpent = (token: string) => boolean

export interface DeliveryPlan {
  /** What to post or replace. */
  readonly sent: Outcome
  /** Undefined if the pressed message keeps all its buttons. */
  readonly isSpent?: IsSpent
}

/** A reply as everybody in a chat sees it, with who pressed. */
export const forChat = ({ reply, to, by }: Outcome): Reply =>
  to === 'place' && by ? layOut(withParts(reply, note('Changed by ', person(by), '.'))) : reply

/** The button or form that led to an outcome. */
export interface PressSource {
  /** What the button's message is. Undefined for an ordinary answer that everybody sees. */
  readonly on?: Look | 'private' | undefined
  /** The button, or the one that opened the form. Undefined if that isn't known. */
  readonly token?: string | undefined
}

/** Where the outcome of a button or a form goes. */
export function planDelivery(outcome: Outcome, { on, token }: PressSource): DeliveryPlan {
  const { to, act, writes, isUndo } = outcome
  const sent = { ...outcome, reply: forChat(outcome) }
  if (to !== 'place' || act !== 'post') return { sent }
  // A file can't be put into a message that is there already.
  if (on === 'question' && !hasFile(sent.reply)) return { sent: { ...sent, act: 'replace' } }
  if (token === undefined) return { sent }
  if (on === 'question') return { sent, isSpent: () => true }
  if (on !== undefined || !writes) return { sent }
  return { sent, isSpent: (each) => isUndo === true || each === token }
}
