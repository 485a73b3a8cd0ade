// Makes the calls for an alert that is pasted with a question.

import { type Call, homeCall, sloCall } from '../../../core/call.ts'
import type { Input } from '../../../core/input.ts'
import { LONGEST_TEXT } from '../../../format/text.ts'
import { isForLedger, type PastedAlert, pastedAlert } from '../../../sentences/alerts/pasted.ts'
import { stateOfAlert } from '../../../values/alert.ts'
import { isIdentified, namesAndLinks, readAlert, searchableText } from '../../../values/alert-names.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { Context } from '../../declarations/context.ts'
import { writerOf } from '../../replies/writer.ts'

/** With a model, Nines searches by itself, and only the request that answers gets the alert. */
export function searchFor(text: string, words: string, mayShow: boolean, context: Context): Call {
  const alert = readAlert(text)
  if (!alert || !isIdentified(alert) || !mayShow || words === '' || !writerOf(context))
    return homeCall('search', { words: text })
  return sloCall('ask', { question: words, search: namesAndLinks(alert).replaceAll(';', '%3B').slice(0, LONGEST_TEXT) })
}

/** Opens the form of Log as incident. */
export const logCall = ({ alert, words }: PastedAlert, { asker }: Context): Call =>
  sloCall('draft', { text: `${alert}\n${words}`.trim(), sent: String(asker.now.epochMilliseconds) })

/** An alert that is over may just as well have been pasted to log it. */
export function readPasted(pasted: PastedAlert, context: Context): Candidate {
  const call = searchFor(pasted.alert, pasted.words, true, context)
  if (stateOfAlert(pasted.alert) !== 'resolved' || context.asker.readOnly) return { call }
  return { call, also: { question: 'Was it an outage?', label: 'Log as incident', call: logCall(pasted, context) } }
}

/** A group of alerts may be longer than any message that the bot takes, so only its names and links are kept. */
export function withAlertShortened(input: Input): Input {
  if ('call' in input && input.call.form === 'search') {
    const { words = '' } = input.call.raw
    return words.length > LONGEST_TEXT && readAlert(words)
      ? { ...input, call: homeCall('search', { words: searchableText(words) }) }
      : input
  }
  const pasted = 'say' in input && input.say.length > LONGEST_TEXT && pastedAlert(input.say)
  return pasted && !isForLedger(pasted)
    ? { ...input, say: `${searchableText(pasted.alert)}\n${pasted.words}`.trim() }
    : input
}
