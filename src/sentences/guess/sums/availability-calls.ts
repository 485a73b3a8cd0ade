// Questions about systems of parts, repairs and what an agreement pays back, and the calls that answer them.

import { type Arguments, availabilityCall, type Call, calcCall } from '../../../core/call.ts'
import type { Facts } from '../../../core/question.ts'
import { windowSeconds } from '../../../values/calendar.ts'
import { lengthAsTyped } from '../../../values/time.ts'
import {
  type CallTemplate,
  count,
  percent,
  remainingBudgetCall,
  targetOptionText,
  weightedSeconds,
} from '../../sum-facts/option-texts.ts'
import { systemText } from '../../sum-facts/system.ts'

const repair = (raw: Arguments<'availability', 'repair'>): Call => availabilityCall('repair', raw)

/** Agreements that promise so much mostly look like this; the answer says that they are examples. */
const USUAL: Readonly<Record<string, string>> = { 99.9: 'three-nines', 99.99: 'four-nines', 99.5: 'one-instance' }

/** The call for an SLA's credit on the `measured` downtime or availability. Without stated tiers, it takes the target's usual ones. */
function creditCall({ tiers, bill, window, target }: Facts, measured: Arguments<'calc', 'sla-credit'>): Call {
  const statedTiers = tiers
    ?.map(([below, share]) => `${targetOptionText(below)}:${targetOptionText(share)}`)
    .join(' ')
  return calcCall('sla-credit', {
    tiers: statedTiers ?? USUAL[target ?? ''],
    bill: bill?.toString(),
    month: window,
    ...measured,
  })
}

export const AVAILABILITY_CALLS: readonly CallTemplate[] = [
  // Systems of parts.
  {
    for: ['copies', 'together'],
    needs: ['parts', 'target'],
    takes: ['copies', 'need', 'joined'],
    call: (facts) => {
      const [part, ...more] = facts.parts ?? []
      // More of a chain's parts make it worse, so its target is only held against it.
      if (facts.joined === 'all' && facts.copies > 1 && facts.need === undefined) return undefined
      // Without a target it would have to be known whether one of them is enough.
      if (!part || more[0] || (facts.target === undefined && facts.copies !== undefined)) return undefined
      // "One region gives 99.95" says what a part is, and not how many there are.
      const counts = {
        count: facts.copies > 1 ? count(facts.copies) : undefined,
        need: facts.need ? count(facts.need) : undefined,
      }
      return availabilityCall('redundancy', {
        part: targetOptionText(part.percent),
        target: targetOptionText(facts.target),
        ...counts,
      })
    },
  },
  {
    for: ['together', 'copies', 'had'],
    needs: ['parts'],
    takes: ['copies', 'need', 'joined'],
    spares: ['target', 'window'],
    call: (facts) => {
      const system = systemText(facts)
      return system === undefined ? undefined : availabilityCall('compose', { system })
    },
  },
  {
    for: ['depend'],
    needs: ['target', 'copies'],
    takes: ['joined'],
    call: (facts) =>
      availabilityCall('dependencies', { target: targetOptionText(facts.target), count: count(facts.copies) }),
  },
  // Repairs.
  {
    for: ['mend', 'had'],
    needs: ['mtbf', 'mttr'],
    spares: ['target', 'window'],
    call: (facts) => repair({ mtbf: lengthAsTyped(facts.mtbf), mttr: lengthAsTyped(facts.mttr) }),
  },
  {
    for: ['mend', 'allowed'],
    needs: ['target', 'mtbf'],
    call: (facts) => repair({ target: targetOptionText(facts.target), mtbf: lengthAsTyped(facts.mtbf) }),
  },
  {
    for: ['mend', 'allowed'],
    needs: ['target', 'mttr'],
    takes: ['window'],
    call: (facts) => repair({ target: targetOptionText(facts.target), mttr: lengthAsTyped(facts.mttr) }),
  },
  {
    for: ['mend', 'had'],
    needs: ['outages', 'repeats', 'window'],
    call: ({ outages: [one, other], repeats, window }) => {
      if (!one || other) return undefined
      const period = lengthAsTyped(windowSeconds(window))
      return repair({ down: lengthAsTyped(one.seconds), failures: count(repeats), period })
    },
  },
  {
    for: ['mend', 'allowed'],
    needs: ['target', 'repeats', 'window'],
    call: (facts) =>
      repair({
        target: targetOptionText(facts.target),
        mtbf: lengthAsTyped(windowSeconds(facts.window) / facts.repeats),
      }),
  },
  {
    for: ['had', 'mend', 'budget'],
    needs: ['mttr', 'repeats', 'window'],
    takes: ['target'],
    call: (facts) =>
      facts.target === undefined
        ? availabilityCall('observed', { outages: lengthAsTyped(facts.mttr * facts.repeats), window: facts.window })
        : remainingBudgetCall(facts, { outages: lengthAsTyped(facts.mttr * facts.repeats) }),
  },
  {
    for: ['mend'],
    needs: ['outages'],
    takes: ['window', 'metric'],
    call: ({ outages, metric }) => {
      const list = outages.map(({ seconds }) => lengthAsTyped(seconds)).join(',')
      return outages[1] && calcCall('incidents', { list: metric ? `${metric.toUpperCase()} of ${list}` : list })
    },
  },
  // What an agreement pays back.
  {
    for: ['credit'],
    needs: ['outages'],
    takes: ['tiers', 'bill', 'window', 'excluded', 'target'],
    call: (facts) =>
      creditCall(facts, { downtime: facts.outages[0] && lengthAsTyped(weightedSeconds(facts.outages)) }),
  },
  {
    for: ['credit'],
    needs: ['attained'],
    takes: ['tiers', 'bill', 'window', 'target'],
    call: (facts) => creditCall(facts, { availability: percent(facts.attained) }),
  },
]
