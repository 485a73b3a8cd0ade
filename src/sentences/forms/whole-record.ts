// Gives a question on history its period if it names none.

import { type Call, withArguments } from '../../core/call.ts'
import { words } from '../../lib/search/words.ts'

/** These words point to the SLO's own window. */
const OF_WINDOW = ['lately', 'recently', 'recent', 'window', 'period', 'budget']

/** A question on history that names no period is about the whole record, while the typed command is about the SLO's window. */
export function overWholeRecord(call: Call, question: string): Call {
  const { period, compare, figure } = call.raw
  if (call.command !== 'slo' || call.form !== 'incidents' || period !== undefined || compare === 'yes') return call
  const isOfWindow = figure !== 'latest' && words(question).some((word) => OF_WINDOW.includes(word))
  return isOfWindow ? call : withArguments(call, { period: 'all' })
}
