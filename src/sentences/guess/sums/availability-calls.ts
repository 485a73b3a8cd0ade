// Questions about systems of parts, repairs and what an agreement pays back, and the calls that answer them.

import { type Arguments, availabilityCall, type Call, calcCall } from '../../../core/call.ts'
import type { Facts } from '../../../core/question.ts'
import { windowSeconds } from '../../../values/calendar.ts'
import { lengthAsTyped } from '../../../values/time.ts'
import {
  type CallTemplate,
  count,
  goal,
  percent,
  remainingBudgetCall,
  weightedSeconds,
} from '../../sum-facts/option-texts.ts'
import { systemText } from '../../sum-facts/system.ts'

const repair = (raw: Arguments<'availability', 'repair'>): Call => availabilityCall('repair', raw)

/** Agreements that promise so much mostly look like this; the answer says that they are examples. */
const USUAL: Readonly<Record<string, string>> = { 99.9: 'three-nines', 99.99: 'four-nines', 99.5: 'one-instance' }

function credit({ tiers, bill, window, target }: Facts, had: Arguments<'calc', 'sla-credit'>): Call {
  const given = tiers?.map(([below, share]) => `${goal(below)}:${goal(share)}`).join(' ')
  return calcCall('sla-credit', { tiers: given ?? USUAL[target ?? ''], bill: bill?.toString(), month: window, ...had })
}

export const AVAILABILITY_CALLS: readonly CallTemplate[] = [
  // Systems of parts.
  {
    for: ['copies', 'together'],
    needs: ['parts', 'target'],
    takes: ['copies', 'need', 'joined'],
    call: (f) => {
      const [part, ...more] = f.parts ?? []
      // More of a chain's parts make it worse, so its target is only held against it.
      if (f.joined === 'all' && f.copies > 1 && f.need === undefined) return undefined
      // Without a target it would have to be known whether one of them is enough.
      if (!part || more[0] || (f.target === undefined && f.copies !== undefined)) return undefined
      // "One region gives 99.95" says what a part is, and not how many there are.
      const counts = { count: f.copies > 1 ? count(f.copies) : undefined, need: f.need ? count(f.need) : undefined }
      return availabilityCall('redundancy', { part: goal(part.percent), target: goal(f.target), ...counts })
    },
  },
  {
    for: ['together', 'copies', 'had'],
    needs: ['parts'],
    takes: ['copies', 'need', 'joined'],
    spares: ['target', 'window'],
    call: (f) => {
      const system = systemText(f)
      return system === undefined ? undefined : availabilityCall('compose', { system })
    },
  },
  {
    for: ['depend'],
    needs: ['target', 'copies'],
    takes: ['joined'],
    call: (f) => availabilityCall('dependencies', { target: goal(f.target), count: count(f.copies) }),
  },
  // Repairs.
  {
    for: ['mend', 'had'],
    needs: ['mtbf', 'mttr'],
    spares: ['target', 'window'],
    call: (f) => repair({ mtbf: lengthAsTyped(f.mtbf), mttr: lengthAsTyped(f.mttr) }),
  },
  {
    for: ['mend', 'allowed'],
    needs: ['target', 'mtbf'],
    call: (f) => repair({ target: goal(f.target), mtbf: lengthAsTyped(f.mtbf) }),
  },
  {
    for: ['mend', 'allowed'],
    needs: ['target', 'mttr'],
    takes: ['window'],
    call: (f) => repair({ target: goal(f.target), mttr: lengthAsTyped(f.mttr) }),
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
    call: (f) => repair({ target: goal(f.target), mtbf: lengthAsTyped(windowSeconds(f.window) / f.repeats) }),
  },
  {
    for: ['had', 'mend', 'budget'],
    needs: ['mttr', 'repeats', 'window'],
    takes: ['target'],
    call: (f) =>
      f.target === undefined
        ? availabilityCall('observed', { outages: lengthAsTyped(f.mttr * f.repeats), window: f.window })
        : remainingBudgetCall(f, { outages: lengthAsTyped(f.mttr * f.repeats) }),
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
    call: (f) => credit(f, { downtime: f.outages[0] && lengthAsTyped(weightedSeconds(f.outages)) }),
  },
  {
    for: ['credit'],
    needs: ['attained'],
    takes: ['tiers', 'bill', 'window', 'target'],
    call: (f) => credit(f, { availability: percent(f.attained) }),
  },
]
