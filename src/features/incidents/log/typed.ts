// Reads the unnamed values of /slo log, such as "checkout 14:02-14:49 30% database failover".

import type { Call, Raw } from '../../../core/call.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import { badImpact } from '../../../values/outage/impact.ts'
import type { Outage } from '../../../values/outage/types.ts'
import type { Clock } from '../../../values/types.ts'
import { valuesIn } from '../../../values/values.ts'
import { figuresText } from '../../record/describe.ts'
import { nameFirst } from '../../slos/unnamed.ts'
import { isLowerBound } from '../lower-bound.ts'
import { readValuesAndNote, withSeverity } from '../typed-outage.ts'
import { leavesSomeOut } from './extent.ts'
import { figuresOf } from './given.ts'
import { checkOneSlo, logCall } from './log-call.ts'

const describeOutages = (outages: readonly Outage[], clock: Clock): string =>
  figuresOf(outages, clock)
    .map((each) => figuresText(each, clock))
    .join('; ')

export const readLog = withSeverity((words) => {
  const [name, values] = nameFirst(words)
  const call = readValuesAndNote(values, words.clock, (report) => logCall(name, report, words.clock, describeOutages))
  checkOneSlo(call, values, words.saved)
  checkExactLength(values)
  checkImpactInNote(call, words.given)
  return call
})

/** A logged incident has exact figures, and its least length would pass for one. */
function checkExactLength(typed: string): void {
  const [first] = valuesIn(typed)
  if (first?.kind !== 'length' || !isLowerBound(first, typed.slice(0, first.to))) return
  const question = "I can only log an exact length, so I haven't logged that. From when to when was it?"
  throw new Refusal('bad-when', question, '/slo log checkout 14:02-14:49')
}

/** The impact is 100% by default, which would be wrong after "for some users". Text in `note=` isn't checked, since programs send it. */
function checkImpactInNote(call: Call, given: Raw): void {
  const { note = '' } = call.raw
  const { share, failed, phases, planned, when = '' } = { ...call.raw, ...given }
  const hasSize = Boolean(share ?? failed ?? phases) || when.includes('%') || planned === 'yes'
  if (hasSize || when === '' || !leavesSomeOut(note)) return
  const question = `I haven't logged that yet, because of ${quoted(note)}. What share of users did it hit?`
  throw badImpact(question).offering([], { call })
}
