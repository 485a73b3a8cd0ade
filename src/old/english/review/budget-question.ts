// Reads "can we deploy?" and "what's left?" in words that the ledger's intents don't know. The tagger has seen many more ways to ask them.

import { type Call, sloCall } from '../../../core/call.ts'
import type { Message } from '../../../core/read/message.ts'
import { splitPeriods } from '../../../sentences/record/history.ts'
import { turnedForFreeze } from '../../../sentences/record/topic.ts'
import { otherServiceAsked } from '../../../sentences/yes-or-no/question.ts'
import { words } from '../../../values/scan/words.ts'
import { findName } from '../../../values/slo-names.ts'
import { isTimed } from '../../../values/values.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import { hasOutage } from '../../features/review/reading.ts'
import { isOf } from '../tagger/kinds.ts'
import { partsOf, SURE } from '../tagger/parts.ts'

/** Without one of these, "is it safe to deploy on a Friday?" asks for advice. */
const OURS = ['we', 'i', 'us', 'our', 'my']

/** Undefined unless the intents have found nothing to answer from the ledger, and the message brings no outage or target of its own. */
export function askedOfBudget(read: Candidate, message: Message, { slos, thread }: ReaderContext): Call | undefined {
  const { text, names, targets, values, mood } = message
  const { command, raw } = read.call
  // A question back about one of its values has to stand.
  const isOpen = read.ask
    ? read.ask.code !== 'confirm' && !values[0]
    : command !== 'slo' || (raw.name && !findName(raw.name, slos))
  const hasOwnNumbers = targets[0] || values.some(isTimed) || thread.question?.facts.target || hasOutage(thread.subject)
  if (!slos[0] || !isOpen || hasOwnNumbers || mood === 'hypothetical') return undefined
  const requests = partsOf(text).filter((part) => isOf('request', part))
  const isOfBudget = requests.every(({ kind }) => kind === 'deploy' || kind === 'cost')
  const asked = requests.find(
    ({ kind, detail, chance }) => chance >= SURE && (kind === 'deploy' || ['left', 'met'].includes(detail)),
  )
  if (!asked || !isOfBudget || !(names[0] || words(text).some((word) => OURS.includes(word)))) return undefined
  // A word that stands where a name would may be a service without an SLO.
  if (!names[0] && message.name && asked.text.includes(message.name)) return undefined
  if (asked.kind === 'cost')
    return sloCall('show', {
      name: names[0] ?? (slos[1] ? undefined : slos[0].name),
      period: splitPeriods(asked.text).periods[0]?.period,
    })
  const call = sloCall('deploy', { name: names[0] ?? otherServiceAsked(message) })
  return turnedForFreeze(call, asked.text) ?? call
}
