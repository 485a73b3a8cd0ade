// Questions about a budget, and the calls that answer them: what a target allows, what was spent, how fast it goes and whether that pages.

import { type Arguments, availabilityCall, budgetCall, type Call } from '../../../core/call.ts'
import type { FactName, Facts } from '../../../core/question.ts'
import { windowSeconds } from '../../../values/calendar.ts'
import { outagesText, printPercent } from '../../../values/outage/print.ts'
import {
  type CallTemplate,
  count,
  length,
  onlyOutageLengthText,
  percent,
  remainingBudgetCall,
  spentBeforeText,
  spentText,
  targetOptionText,
  trafficOptionText,
  weightedSeconds,
} from '../../sum-facts/option-texts.ts'

const BUDGET = ['window', 'used', 'left', 'excluded'] as const

/** The options for what was spent of a budget: its outages, what was used before them, and planned downtime. */
const spentIn = (facts: Required<Facts>) => ({
  outages: outagesText(facts.outages),
  used: spentBeforeText(facts),
  excluded: length(facts.excluded),
})

/** The call for the burn rate that spends this share of the budget in this time. Undefined without the time. */
const spendRateCall = ({ window }: Facts, spends: string, lasts: string | undefined) =>
  lasts === undefined ? undefined : budgetCall('rate', { spends, lasts, window })

const observedCall = ({ window }: Facts, outages: string, excluded?: string) =>
  availabilityCall('observed', { outages, window, excluded })

/** The call for the budget that these percentages of good and bad requests leave. If most failed, it's given the used budget instead. */
const attainedCall = (facts: Required<Facts>, good: number, bad: number) =>
  remainingBudgetCall(facts, good >= 50 ? { attained: percent(good) } : { used: spentText(bad, facts.target) })

export const BUDGET_CALLS: readonly CallTemplate[] = [
  // What is left of a budget.
  {
    for: ['budget', 'allowed', 'had', 'page'],
    needs: ['target', 'unitless'],
    takes: ['window'],
    call: (facts) => remainingBudgetCall(facts, { outages: String(facts.unitless) }),
  },
  {
    for: ['budget', 'allowed', 'burn', 'runout', 'had'],
    needs: ['target', 'outages'],
    takes: BUDGET,
    spares: ['rate'],
    call: (facts) => remainingBudgetCall(facts, spentIn(facts)),
  },
  {
    for: ['budget', 'allowed', 'had'],
    needs: ['target', 'failed', 'total'],
    takes: ['window', 'used'],
    call: (facts) =>
      remainingBudgetCall(facts, {
        outages: `${count(facts.failed)} of ${count(facts.total)}`,
        used: spentBeforeText(facts),
      }),
  },
  {
    for: ['budget', 'allowed', 'had'],
    needs: ['target', 'failed', 'rate'],
    takes: ['window'],
    call: (facts) =>
      remainingBudgetCall(facts, { outages: `${count(facts.failed)} failed`, traffic: trafficOptionText(facts) }),
  },
  {
    // The command asks of how many.
    for: ['budget'],
    needs: ['target', 'failed'],
    takes: ['window'],
    call: (facts) => remainingBudgetCall(facts, { outages: `${count(facts.failed)} failed` }),
  },
  {
    for: ['budget', 'allowed'],
    needs: ['target', 'errors', 'total'],
    takes: ['window'],
    call: (facts) =>
      remainingBudgetCall(facts, {
        outages: `${count((facts.errors * facts.total) / 100)} of ${count(facts.total)}`,
      }),
  },
  {
    for: ['budget', 'allowed', 'had'],
    needs: ['target', 'attained'],
    takes: ['window'],
    spares: ['used', 'total'],
    call: (facts) => attainedCall(facts, facts.attained, 100 - facts.attained),
  },
  {
    for: ['budget'],
    needs: ['target', 'errors'],
    takes: ['window'],
    call: (facts) => attainedCall(facts, 100 - facts.errors, facts.errors),
  },
  {
    for: ['afford'],
    needs: ['target'],
    takes: [...BUDGET, 'outages', 'mttr', 'attained', 'failed', 'total'],
    call: (facts) => {
      // "An outage like this" is the last one.
      const last = facts.outages.at(-1)
      const each = length(facts.mttr ?? (last && weightedSeconds([last]) / (last.times ?? 1)))
      if ((facts.failed === undefined) !== (facts.total === undefined)) return undefined
      const bad = facts.attained === undefined ? (100 * facts.failed) / facts.total : 100 - facts.attained
      const spent = Number.isNaN(bad) ? spentIn(facts) : { used: spentText(bad, facts.target) }
      return each ? remainingBudgetCall(facts, { ...spent, each }) : undefined
    },
  },
  {
    for: ['recover'],
    needs: ['target', 'outages'],
    takes: BUDGET,
    call: (facts) => remainingBudgetCall(facts, { ...spentIn(facts), show: 'recovery' }),
  },
  // How much goes at a burn rate, and which one it was.
  {
    for: ['budget', 'burn', 'runout'],
    needs: ['burn', 'outages'],
    takes: ['window', 'target', 'used'],
    call: (facts) => {
      const lasts = onlyOutageLengthText(facts.outages)
      if (!lasts) return undefined
      return budgetCall('rate', { rate: `${facts.burn}x`, window: facts.window, lasts, left: spentBeforeText(facts) })
    },
  },
  {
    for: ['burn', 'runout'],
    needs: ['used', 'outages'],
    takes: ['window', 'target', 'burn'],
    call: (facts) => spendRateCall(facts, percent(facts.used), onlyOutageLengthText(facts.outages)),
  },
  {
    for: ['runout', 'burn'],
    needs: ['used', 'gone'],
    takes: ['window', 'target'],
    call: (facts) => spendRateCall(facts, percent(facts.used), length(facts.gone) ?? ''),
  },
  // What a target allows.
  {
    for: ['allowed'],
    needs: ['target'],
    takes: ['window'],
    call: (facts) => availabilityCall('table', { target: targetOptionText(facts.target), window: facts.window }),
  },
  {
    for: ['allowed', 'budget'],
    needs: ['target', 'total'],
    takes: ['window'],
    call: (facts) => remainingBudgetCall(facts, { outages: `0 of ${count(facts.total)}` }),
  },
  {
    for: ['allowed', 'budget'],
    needs: ['target', 'rate'],
    takes: ['window'],
    call: (facts) => remainingBudgetCall(facts, { traffic: trafficOptionText(facts) }),
  },
  {
    for: ['budget', 'allowed'],
    needs: ['target'],
    takes: BUDGET,
    call: (facts) => remainingBudgetCall(facts, { used: spentBeforeText(facts), excluded: length(facts.excluded) }),
  },
  // What was had.
  {
    for: ['had', 'allowed'],
    needs: ['attained'],
    takes: ['window'],
    call: (facts) => availabilityCall('table', { target: targetOptionText(facts.attained), window: facts.window }),
  },
  {
    for: ['had'],
    needs: ['outages'],
    takes: ['window', 'excluded'],
    call: (facts) => observedCall(facts, outagesText(facts.outages), length(facts.excluded)),
  },
  {
    for: ['had'],
    needs: ['failed', 'total'],
    takes: ['window'],
    call: (facts) => observedCall(facts, `${count(facts.failed)} of ${count(facts.total)}`),
  },
  {
    for: ['had'],
    needs: ['failed', 'rate', 'window'],
    call: (facts) =>
      observedCall(facts, `${count(facts.failed)} of ${count(facts.rate * windowSeconds(facts.window))}`),
  },
]

/** The window, if it's long enough to be an SLO's. One under two days only says what a burn rate was measured over. */
const burnRateWindow = (window: string | undefined): string | undefined =>
  window !== undefined && windowSeconds(window) >= 2 * 86_400 ? window : undefined

/** The burn rates of the usual alerts, all of which /budget paged looks at. */
const ALERTS = new Set([undefined, 14.4, 6, 3, 1])

/** The ways to say an error rate. */
const ERROR_RATES: readonly (readonly [needs: readonly FactName[], text: (facts: Required<Facts>) => string])[] = [
  [['errors'], (facts) => percent(facts.errors)],
  [['attained'], (facts) => percent(100 - facts.attained)],
  [['failed', 'total'], (facts) => `${count(facts.failed)} of ${count(facts.total)}`],
]

/** The error rate that a burn rate means at this target: 14.4 at 99.9 gives "1.44%". */
const errorsAt = ({ burn, target }: Required<Facts>): string =>
  percent(Number((burn * (100 - target)).toPrecision(8)))

/** The call that says whether these errors would page somebody. Undefined if there are outages that don't say how long they lasted. */
function wouldPageCall(facts: Required<Facts>, errors: string, lasts = onlyOutageLengthText(facts.outages)) {
  const raw = { target: targetOptionText(facts.target), errors, lasts, window: burnRateWindow(facts.window) }
  return facts.outages[0] && !lasts ? undefined : budgetCall('paged', raw)
}

const burnRateCall = (facts: Required<Facts>, errors: string, more: Arguments<'budget', 'burn'> = {}): Call =>
  budgetCall('burn', {
    target: targetOptionText(facts.target),
    errors,
    window: burnRateWindow(facts.window),
    ...more,
  })

export const BURN_CALLS: readonly CallTemplate[] = [
  // How fast a budget goes. Outages beside it are what was spent before.
  ...ERROR_RATES.map(
    ([needs, errors]): CallTemplate => ({
      for: ['burn', 'runout'],
      needs: ['target', ...needs],
      takes: ['window', 'used', 'left', 'gone', ...(needs.includes('errors') ? (['outages'] as const) : [])],
      spares: ['burn', 'rate', 'outages'],
      call: (facts) => {
        if (facts.outages.length > 0 && (spentBeforeText(facts) || facts.errors === undefined)) return undefined
        const bad = (100 * weightedSeconds(facts.outages)) / windowSeconds(facts.window ?? '30d')
        return burnRateCall(facts, errors(facts), {
          left: facts.outages[0] ? spentText(bad, facts.target) : spentBeforeText(facts),
          gone: length(facts.gone),
        })
      },
    }),
  ),
  {
    // How long it has gone on doesn't change the rate.
    for: ['burn'],
    needs: ['target', 'outages'],
    takes: ['window'],
    call: (facts) =>
      facts.outages[0]?.percent && !facts.outages[1]
        ? burnRateCall(facts, printPercent(facts.outages[0].percent))
        : undefined,
  },
  {
    // Which error rate that is.
    for: ['burn'],
    needs: ['target', 'burn'],
    takes: ['window', 'used'],
    call: (facts) => burnRateCall(facts, errorsAt(facts), { left: spentBeforeText(facts) }),
  },
  {
    for: ['runout', 'burn'],
    needs: ['burn'],
    takes: ['window', 'used', 'target'],
    call: (facts) =>
      budgetCall('rate', {
        rate: `${facts.burn}x`,
        window: burnRateWindow(facts.window),
        left: spentBeforeText(facts),
      }),
  },
  // Whether somebody is paged.
  {
    for: ['page'],
    needs: ['target', 'outages'],
    takes: ['window', 'burn'],
    call: (facts) => {
      const [one, other] = facts.outages
      return one && !other && ALERTS.has(facts.burn)
        ? wouldPageCall(facts, percent(one.percent ?? 100), length(one.seconds))
        : undefined
    },
  },
  ...ERROR_RATES.map(
    ([needs, errors]): CallTemplate => ({
      for: ['page'],
      needs: ['target', ...needs],
      takes: ['window', 'burn', ...(needs.includes('errors') ? [] : (['outages'] as const))],
      call: (facts) => {
        const lasts = facts.outages[0] || burnRateWindow(facts.window) ? undefined : facts.window
        return ALERTS.has(facts.burn) ? wouldPageCall(facts, errors(facts), lasts) : undefined
      },
    }),
  ),
  {
    for: ['alerts'],
    needs: ['target'],
    takes: ['window', 'burn'],
    call: (facts) =>
      budgetCall('alerts', { target: targetOptionText(facts.target), window: burnRateWindow(facts.window) }),
  },
]
