// Widens a verdict to all the SLOs that a question names, because most readers only see the first. Other answers say which they cover.

import { type Call, sloCall } from '../../../core/call.ts'
import type { Message } from '../../../core/read/message.ts'
import { listText } from '../../../format/text.ts'
import { isWrite } from '../../../sentences/is-write.ts'
import { findName } from '../../../values/slo-names.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { ReaderContext } from '../../declarations/context.ts'

/** Whether a call asks about a deploy or a freeze, from the ledger or from a review. */
export const verdictAsked = ({ form, raw }: Call): 'deploy' | 'freeze' | undefined =>
  (['deploy', 'freeze'] as const).find((each) => each === form || each === raw.what)

export function forAllNamed<T extends Candidate>(read: T, { names }: Message, { slos, context }: ReaderContext): T {
  const { call, ask, following = [], readings = [] } = read
  const named = [...new Set(names.flatMap((name) => findName(name, slos)?.name ?? []))]
  if (named.length < 2 || ask || following.length > 0 || isWrite(call, context)) return read
  const verdict = verdictAsked(call)
  // Without a name, a verdict goes by the context's `namedSlos`.
  if (verdict) return { ...read, call: sloCall(verdict) }
  const covered = findName(call.raw.name ?? '', slos)?.name
  if (!covered || call.raw.about) return read
  const others = listText(named.filter((name) => name !== covered))
  return { ...read, readings: [...readings, `That's only for ${covered}, and not for ${others}.`] }
}
