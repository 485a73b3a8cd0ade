// Questions about a budget, and the calls that answer them: what a target allows, what was spent, how fast it goes and whether that pages.

import { type Arguments, availabilityCall, budgetCall, type Call } from '../../../core/call.ts'
import type { FactName, Facts } from '../../../core/question.ts'
import { windowSeconds } from '../../../values/calendar.ts'
import { outagesText, printPercent } from '../../../values/outage/print.ts'
import {
  type CallTemplate,
  count,
  goal,
  length,
  onlyOutageLengthText,
  percent,
  remainingBudgetCall,
  spentBeforeText,
  spentText,
  traffic,
  weightedSeconds,
} from '../../sum-facts/option-texts.ts'

const BUDGET = ['window', 'used', 'left', 'excluded'] as const

const spentIn = (f: Required<Facts>) => ({
  outages: outagesText(f.outages),
  used: spentBeforeText(f),
  excluded: length(f.excluded),
})

const spendRateCall = ({ window }: Facts, spends: string, lasts: string | undefined) =>
  lasts === undefined ? undefined : budgetCall('rate', { spends, lasts, window })

const observedCall = ({ window }: Facts, outages: string, excluded?: string) =>
  availabilityCall('observed', { outages, window, excluded })

/** What is left after these percentages of good and bad requests. If most failed, it's given as the budget that was used. */
const attainedCall = (f: Required<Facts>, good: number, bad: number) =>
  remainingBudgetCall(f, good >= 50 ? { attained: percent(good) } : { used: spentText(bad, f.target) })

export const BUDGET_CALLS: readonly CallTemplate[] = [
  // What is left of a budget.
  {
    for: ['budget', 'allowed', 'had', 'page'],
    needs: ['target', 'unitless'],
    takes: ['window'],
    call: (f) => remainingBudgetCall(f, { outages: String(f.unitless) }),
  },
  {
    for: ['budget', 'allowed', 'burn', 'runout', 'had'],
    needs: ['target', 'outages'],
    takes: BUDGET,
    spares: ['rate'],
    call: (f) => remainingBudgetCall(f, spentIn(f)),
  },
  {
    for: ['budget', 'allowed', 'had'],
    needs: ['target', 'failed', 'total'],
    takes: ['window', 'used'],
    call: (f) =>
      remainingBudgetCall(f, { outages: `${count(f.failed)} of ${count(f.total)}`, used: spentBeforeText(f) }),
  },
  {
    for: ['budget', 'allowed', 'had'],
    needs: ['target', 'failed', 'rate'],
    takes: ['window'],
    call: (f) => remainingBudgetCall(f, { outages: `${count(f.failed)} failed`, traffic: traffic(f) }),
  },
  {
    // The command asks of how many.
    for: ['budget'],
    needs: ['target', 'failed'],
    takes: ['window'],
    call: (f) => remainingBudgetCall(f, { outages: `${count(f.failed)} failed` }),
  },
  {
    for: ['budget', 'allowed'],
    needs: ['target', 'errors', 'total'],
    takes: ['window'],
    call: (f) => remainingBudgetCall(f, { outages: `${count((f.errors * f.total) / 100)} of ${count(f.total)}` }),
  },
  {
    for: ['budget', 'allowed', 'had'],
    needs: ['target', 'attained'],
    takes: ['window'],
    spares: ['used', 'total'],
    call: (f) => attainedCall(f, f.attained, 100 - f.attained),
  },
  {
    for: ['budget'],
    needs: ['target', 'errors'],
    takes: ['window'],
    call: (f) => attainedCall(f, 100 - f.errors, f.errors),
  },
  {
    for: ['afford'],
    needs: ['target'],
    takes: [...BUDGET, 'outages', 'mttr', 'attained', 'failed', 'total'],
    call: (f) => {
      // "An outage like this" is the last one.
      const last = f.outages.at(-1)
      const each = length(f.mttr ?? (last && weightedSeconds([last]) / (last.times ?? 1)))
      if ((f.failed === undefined) !== (f.total === undefined)) return undefined
      const bad = f.attained === undefined ? (100 * f.failed) / f.total : 100 - f.attained
      const gone = Number.isNaN(bad) ? spentIn(f) : { used: spentText(bad, f.target) }
      return each ? remainingBudgetCall(f, { ...gone, each }) : undefined
    },
  },
  {
    for: ['recover'],
    needs: ['target', 'outages'],
    takes: BUDGET,
    call: (f) => remainingBudgetCall(f, { ...spentIn(f), show: 'recovery' }),
  },
  // How much goes at a burn rate, and which one it was.
  {
    for: ['budget', 'burn', 'runout'],
    needs: ['burn', 'outages'],
    takes: ['window', 'target', 'used'],
    call: (f) => {
      const lasts = onlyOutageLengthText(f.outages)
      if (!lasts) return undefined
      return budgetCall('rate', { rate: `${f.burn}x`, window: f.window, lasts, left: spentBeforeText(f) })
    },
  },
  {
    for: ['burn', 'runout'],
    needs: ['used', 'outages'],
    takes: ['window', 'target', 'burn'],
    call: (f) => spendRateCall(f, percent(f.used), onlyOutageLengthText(f.outages)),
  },
  {
    for: ['runout', 'burn'],
    needs: ['used', 'gone'],
    takes: ['window', 'target'],
    call: (f) => spendRateCall(f, percent(f.used), length(f.gone) ?? ''),
  },
  // What a target allows.
  {
    for: ['allowed'],
    needs: ['target'],
    takes: ['window'],
    call: (f) => availabilityCall('table', { target: goal(f.target), window: f.window }),
  },
  {
    for: ['allowed', 'budget'],
    needs: ['target', 'total'],
    takes: ['window'],
    call: (f) => remainingBudgetCall(f, { outages: `0 of ${count(f.total)}` }),
  },
  {
    for: ['allowed', 'budget'],
    needs: ['target', 'rate'],
    takes: ['window'],
    call: (f) => remainingBudgetCall(f, { traffic: traffic(f) }),
  },
  {
    for: ['budget', 'allowed'],
    needs: ['target'],
    takes: BUDGET,
    call: (f) => remainingBudgetCall(f, { used: spentBeforeText(f), excluded: length(f.excluded) }),
  },
  // What was had.
  {
    for: ['had', 'allowed'],
    needs: ['attained'],
    takes: ['window'],
    call: (f) => availabilityCall('table', { target: goal(f.attained), window: f.window }),
  },
  {
    for: ['had'],
    needs: ['outages'],
    takes: ['window', 'excluded'],
    call: (f) => observedCall(f, outagesText(f.outages), length(f.excluded)),
  },
  {
    for: ['had'],
    needs: ['failed', 'total'],
    takes: ['window'],
    call: (f) => observedCall(f, `${count(f.failed)} of ${count(f.total)}`),
  },
  {
    for: ['had'],
    needs: ['failed', 'rate', 'window'],
    call: (f) => observedCall(f, `${count(f.failed)} of ${count(f.rate * windowSeconds(f.window))}`),
  },
]

/** A burn rate is compared over a window of days; what it was measured over has no part in it. */
const burnRateWindow = (window: string | undefined): string | undefined =>
  window !== undefined && windowSeconds(window) >= 2 * 86_400 ? window : undefined

/** The burn rates of the usual alerts, all of which /budget paged looks at. */
const ALERTS = new Set([undefined, 14.4, 6, 3, 1])

/** The ways to say an error rate. */
const ERROR_RATES: readonly (readonly [needs: readonly FactName[], text: (facts: Required<Facts>) => string])[] = [
  [['errors'], (f) => percent(f.errors)],
  [['attained'], (f) => percent(100 - f.attained)],
  [['failed', 'total'], (f) => `${count(f.failed)} of ${count(f.total)}`],
]

/** A burn rate is an error rate, once the target is known. */
const errorsAt = ({ burn, target }: Required<Facts>): string => percent(Number((burn * (100 - target)).toPrecision(8)))

/** Undefined if its outages don't say how long those errors lasted. */
function wouldPageCall(f: Required<Facts>, errors: string, lasts = onlyOutageLengthText(f.outages)) {
  const raw = { target: goal(f.target), errors, lasts, window: burnRateWindow(f.window) }
  return f.outages[0] && !lasts ? undefined : budgetCall('paged', raw)
}

const burnRateCall = (f: Required<Facts>, errors: string, more: Arguments<'budget', 'burn'> = {}): Call =>
  budgetCall('burn', { target: goal(f.target), errors, window: burnRateWindow(f.window), ...more })

export const BURN_CALLS: readonly CallTemplate[] = [
  // How fast a budget goes. Outages beside it are what was spent before.
  ...ERROR_RATES.map(
    ([needs, errors]): CallTemplate => ({
      for: ['burn', 'runout'],
      needs: ['target', ...needs],
      takes: ['window', 'used', 'left', 'gone', ...(needs.includes('errors') ? (['outages'] as const) : [])],
      spares: ['burn', 'rate', 'outages'],
      call: (f) => {
        if (f.outages.length > 0 && (spentBeforeText(f) || f.errors === undefined)) return undefined
        const bad = (100 * weightedSeconds(f.outages)) / windowSeconds(f.window ?? '30d')
        return burnRateCall(f, errors(f), {
          left: f.outages[0] ? spentText(bad, f.target) : spentBeforeText(f),
          gone: length(f.gone),
        })
      },
    }),
  ),
  {
    // How long it has gone on doesn't change the rate.
    for: ['burn'],
    needs: ['target', 'outages'],
    takes: ['window'],
    call: (f) =>
      f.outages[0]?.percent && !f.outages[1] ? burnRateCall(f, printPercent(f.outages[0].percent)) : undefined,
  },
  {
    // Which error rate that is.
    for: ['burn'],
    needs: ['target', 'burn'],
    takes: ['window', 'used'],
    call: (f) => burnRateCall(f, errorsAt(f), { left: spentBeforeText(f) }),
  },
  {
    for: ['runout', 'burn'],
    needs: ['burn'],
    takes: ['window', 'used', 'target'],
    call: (f) => budgetCall('rate', { rate: `${f.burn}x`, window: burnRateWindow(f.window), left: spentBeforeText(f) }),
  },
  // Whether somebody is paged.
  {
    for: ['page'],
    needs: ['target', 'outages'],
    takes: ['window', 'burn'],
    call: (f) => {
      const [one, other] = f.outages
      return one && !other && ALERTS.has(f.burn)
        ? wouldPageCall(f, percent(one.percent ?? 100), length(one.seconds))
        : undefined
    },
  },
  ...ERROR_RATES.map(
    ([needs, errors]): CallTemplate => ({
      for: ['page'],
      needs: ['target', ...needs],
      takes: ['window', 'burn', ...(needs.includes('errors') ? [] : (['outages'] as const))],
      call: (f) => {
        const lasts = f.outages[0] || burnRateWindow(f.window) ? undefined : f.window
        return ALERTS.has(f.burn) ? wouldPageCall(f, errors(f), lasts) : undefined
      },
    }),
  ),
  {
    for: ['alerts'],
    needs: ['target'],
    takes: ['window', 'burn'],
    call: (f) => budgetCall('alerts', { target: goal(f.target), window: burnRateWindow(f.window) }),
  },
]
