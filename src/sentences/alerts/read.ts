// Turns a pasted alert, or a question under one, into a search. An alert is a stranger's text, so it never writes.

import { type Call, homeCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import type { Message } from '../../core/read/message.ts'
import { Refusal } from '../../core/refusal.ts'
import type { Candidate } from '../../core/typed/candidate.ts'
import { plumbingCall } from '../../record/calls.ts'
import { ifAnswered } from '../../runtime/timeout.ts'
import { stateOfAlert } from '../../values/alert.ts'
import { searchableText } from '../../values/alert-names.ts'
import type { Scene } from '../message.ts'
import { withNotes } from '../notes.ts'
import { isForLedger, pastedAlert } from './pasted.ts'
import { pointsAtMessage } from './questions.ts'

export function readAlertQuestion(text: string, context: Context): Candidate | undefined {
  const { asker } = context
  const pasted = pastedAlert(text, asker.forwarded)
  if (!pasted) return undefined
  const call = homeCall('search', { words: pasted.alert })
  // An alert that is over may just as well have been pasted to log it.
  const mayBeOutage = (stateOfAlert(pasted.alert) === 'resolved' || isForLedger(pasted)) && !asker.readOnly
  if (!mayBeOutage) return { call }
  const question = "I haven't counted it. Was it an outage?"
  return withNotes(
    { call, also: { question, label: 'Log as incident', call: plumbingCall('log-form', {}) } },
    undefined,
    context,
  )
}

/** Takes "seen this before?" to be about the message that it stands under. Throws a Refusal if that can't be read. */
export async function callAboutMessageAbove({ text }: Message, { context }: Scene): Promise<Call | undefined> {
  const { asker, thread, overhears } = context
  const hasSubject = thread.subject ?? thread.term ?? thread.question ?? thread.document
  if (hasSubject || !(asker.repliedTo ?? asker.parent) || !pointsAtMessage(text)) return undefined
  const above = asker.repliedTo ?? (overhears ? await ifAnswered(asker.parent?.()) : undefined)
  if (above) return homeCall('search', { words: searchableText(`${above.text}\n${above.forwarded ?? ''}`.trim()) })
  throw new Refusal(
    'no-history',
    "I can't read the message above. Choose “Find the runbook” in its menu, or paste it here.",
  )
}
