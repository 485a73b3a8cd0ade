// Turns a pasted alert, or a question under one, into a search. An alert is a stranger's text, so it never writes.

import { homeCall, sloCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import type { Candidate } from '../../core/grammar/candidate.ts'
import { withReadingNotes } from '../../core/run/answer.ts'
import { tellingLines } from '../../features/documents/query.ts'
import { stateOfAlert } from '../../values/alert.ts'
import { searchableText } from '../../values/alert-names.ts'
import { isForLedger, pastedAlert } from './pasted.ts'
import { asksToLog, pointsAtMessage } from './questions.ts'

export function readAlertQuestion(text: string, context: Context): Candidate | undefined {
  const { asker, files } = context
  const [log] = files
  // A log's lines have times too, but it's no timeline.
  if (log && pointsAtMessage(text))
    return { call: homeCall('search', { words: searchableText(tellingLines(log.text)) }) }
  const pasted = pastedAlert(text, asker.forwarded)
  if (!pasted) return undefined
  const call = homeCall('search', { words: pasted.alert })
  // An alert that is over may just as well have been pasted to log it.
  const mayBeOutage = (stateOfAlert(pasted.alert) === 'resolved' || isForLedger(pasted)) && !asker.readOnly
  if (!mayBeOutage) return { call }
  const form = sloCall('log-form', { text: pasted.alert })
  if (asksToLog(pasted.words)) return { call: form }
  const question = "I haven't counted it. Was it an outage?"
  return withReadingNotes({ call, also: { question, label: 'Log as incident', call: form } }, context)
}
