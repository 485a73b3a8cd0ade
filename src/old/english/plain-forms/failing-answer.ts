// Reads an answer to "Is checkout failing right now?" that repeats the question's words, such as "yes it is" or "it's not failing".

import type { Message } from '../../../core/read/message.ts'
import { matchWhole } from '../../../sentences/templates/template.ts'
import { findName } from '../../../values/slo-names.ts'
import type { ReaderContext } from '../../declarations/context.ts'

const IT = '(it|{service})'
const FAILING = '[failing] [now|right now]'
const YES = `[yes|yep|yeah|yup] [,] ${IT} (is|'s) [still] ${FAILING}`
const NO = `[no|nope|nah] [,] ${IT} (is not|'s not|isn't) ${FAILING}`

/** Like a message's `agrees`. Words about another service than `slo` are no answer. */
export function agreesThatItFails(
  slo: string | undefined,
  message: Message,
  readerContext: ReaderContext,
): boolean | undefined {
  const isOfOther = message.names.some((name) => findName(name, readerContext.slos)?.name !== slo)
  if (message.asks || isOfOther) return undefined
  if (matchWhole(YES, message, readerContext)) return true
  return matchWhole(NO, message, readerContext) ? false : undefined
}
