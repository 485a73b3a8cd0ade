// Which message answers the open question of a thread, and which takes back its last change.
//
// Anybody may answer a question about numbers. A write can only be confirmed by the person who was asked, within ten minutes.

import { type Call, type Choice, homeCall, isSeveral } from '../../declarations/call.ts'
import { findForm } from '../../declarations/command.ts'
import type { Scene } from '../../declarations/context.ts'
import type { Message } from '../../declarations/message.ts'
import { confirmation, Refusal } from '../../declarations/refusal.ts'
import type { Pending } from '../../declarations/thread.ts'
import { words } from '../../values/scan/words.ts'
import type { Intent } from '../intent.ts'
import { chanceOf } from '../models/ledger.ts'
import { formOf } from '../numbers/forms.ts'
import { asking } from '../readers/ask-back.ts'
import { withoutGuess } from './question.ts'

/** A button's label, "the second one", or only words of one button: "no, a different one". */
function chosen({ text, asks, agrees, values }: Message, choices: readonly Choice[]): Choice | undefined {
  const named = choices.find(({ label }) => label !== '' && label.toLowerCase() === text.trim().toLowerCase())
  if (named) return named
  if (/^(?:the )?(?:second|other|latter)(?: one)?\W*$/i.test(text)) return choices[1]
  const [first, ...all] = words(text).filter((word) => !['the', 'one', 'it', 'a', 'an', 'as', 'please'].includes(word))
  // "Yes, only the cause" is no yes to several steps.
  const after =
    first === 'yes' && all[0] && choices.find(({ label }) => all.every((word) => words(label).includes(word)))
  if (after && !asks) return after
  const isWhole = first === 'no' || (first === 'yes' && !choices.some(({ call }) => isSeveral(call)))
  const said = isWhole ? [first] : [first, ...all]
  const fitting = choices.filter(({ label }) => said.every((word) => word && words(label).includes(word)))
  if (!asks && values.length === 0 && all.length < 3 && fitting.length === 1) return fitting[0]
  return agrees ? choices[0] : undefined
}

function answered(pending: Pending, message: Message, scene: Scene): Call | undefined {
  if (pending.kind === 'confirm')
    return message.agrees || (pending.call.form === 'once' && /^(?:just )?log it\W*$/i.test(message.text))
      ? pending.call
      : undefined
  if (pending.kind === 'choose') return chosen(message, pending.choices)?.call
  const { call, option } = pending
  const { kind } = findForm(scene.context.commands, call)?.options[option] ?? {}
  const value = kind?.answer?.(message, call.raw[option] ?? '', scene)
  return value === undefined ? undefined : { ...call, raw: { ...call.raw, [option]: value } }
}

export const ANSWER: Intent = {
  name: 'the answer to a question back',
  stage: 'plain',
  catches: 'our SLO for checkout is 99.9 || sure',
  leaves: 'our SLO for checkout is 99.9 || no || sure',
  propose(message, scene) {
    const { pending, question } = scene.thread
    const { asker, commands } = scene.context
    if (!pending) return undefined
    const isAsked = pending.waitsFor === asker.person
    const call = answered(pending, message, scene)
    if (!call) {
      if (message.agrees !== false || !isAsked) return undefined
      // A no to a reading takes the thread back to what it knew, and says what that is.
      const known = question && withoutGuess(question)
      const again = known && known !== question && !known.isSaved ? formOf(known)?.call : undefined
      return { call: again ?? homeCall('dropped'), ...(known !== question && { next: { question: known } }) }
    }
    const isLate = asker.now.epochMilliseconds > pending.waitsUntil
    if (findForm(commands, call)?.changes && (!isAsked || isLate)) {
      // Anybody may know the service's name, and gets a button for it.
      const { name } = call.raw
      if (
        !isLate &&
        name &&
        pending.kind === 'value' &&
        pending.call.form === 'log-first' &&
        pending.option === 'name'
      ) {
        const ask = new Refusal('missing', `Should I call the service ${name}, and log this?`, '/slo', [name], 'name')
        return { call: pending.call, ask }
      }
      if (!message.agrees && !(isLate && (isAsked || pending.waitsFor === ''))) return undefined
      const why = isLate ? 'That question has expired' : 'I asked somebody else'
      throw new Refusal(
        'not-yours',
        `${why}, so I've changed nothing. Use its buttons, or tell me again.`,
        '/nines help',
      )
    }
    const { unsure, open, ...settled } = question ?? { wanted: 'other', facts: {} }
    const isSettled = open === 'which' && message.agrees && !settled.isSaved
    return { call, next: { pending: undefined, ...(isSettled && { question: settled }) } }
  },
}

/** "That" is the last exchange, and nothing before it. */
export const UNDO: Intent = {
  name: 'undo',
  stage: 'follow-up',
  catches: '/slo set api 99.9 || log 5 minutes || oh wait, revert it',
  leaves: '/slo set api 99.9 || log 5 minutes || what is a canary release? || scratch that',
  propose(message, { thread: { undo, answered } }) {
    return undo &&
      !message.values[0] &&
      /\b(?:undo|scra(?:tch|p)|revert|restore|back)\b/i.test(message.own) &&
      ((answered === 'review-lines' && /last one/i.test(message.own)) || chanceOf(message, 'undo') > 0.5)
      ? asking(confirmation('Should I undo my last change?', undo))
      : undefined
  },
}
