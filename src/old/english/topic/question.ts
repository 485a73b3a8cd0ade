// What a question about a named SLO may take from its thread.

import type { Message } from '../../../core/read/message.ts'
import { SUPPOSES_ANEW, saysAny } from '../../../sentences/last-sum.ts'
import { words } from '../../../values/scan/words.ts'
import { findName } from '../../../values/slo-names.ts'
import { blankOut } from '../../../values/values.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import type { Thread } from '../../declarations/thread.ts'

/** With one of these, a question goes on from the last answer. */
const REFERS_BACK = words('and about same that it this those them then instead another again too also more other else')

const FEW_WORDS = 4

/**
 * What a question about a named SLO may take from its thread, since its figures come from that SLO's record. A whole question takes
 * nothing from earlier sums, and a follow-up doesn't take another SLO's target or balance. Undefined if it may take everything.
 */
export function threadForNamedSlo(message: Message, { thread, slos }: ReaderContext): Thread | undefined {
  const { names, asks, text } = message
  const { question, calculation, result, about, scenario, answered, verdict, listed, shown, term, ...rest } = thread
  if (!names[0] || !asks || !(question ?? calculation ?? about)) return undefined
  const said = words(blankOut(text, message.values))
  const isSameSlo = findName(names[0], slos)?.name === about?.raw.name
  const goesOn =
    (isSameSlo && SUPPOSES_ANEW.test(text)) || said.length < FEW_WORDS || saysAny(said.join(' '), REFERS_BACK)
  if (!goesOn) return rest
  if (isSameSlo || !question) return undefined
  const { target, window, left, used, unspent, ...facts } = question.facts
  if ((left ?? used ?? unspent) === undefined) return undefined
  return { ...thread, question: { ...question, facts } }
}
