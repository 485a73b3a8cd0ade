// Questions about how fast a budget goes and whether that pages, and the calls that answer them.

import { type Arguments, budgetCall, type Call } from '../../../core/call.ts'
import type { FactName, Facts } from '../../../core/question.ts'
import { windowSeconds } from '../../../values/calendar-names.ts'
import { printPercent } from '../../../values/outage/print.ts'
import {
  type CallTemplate,
  count,
  goal,
  length,
  onlyOutageLengthText,
  percent,
  spentBeforeText,
  spentText,
  weightedSeconds,
} from '../../sum-facts/option-texts.ts'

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
      call: (f) =>
        ALERTS.has(f.burn)
          ? wouldPageCall(f, errors(f), f.outages[0] || burnRateWindow(f.window) ? undefined : f.window)
          : undefined,
    }),
  ),
  {
    for: ['alerts'],
    needs: ['target'],
    takes: ['window', 'burn'],
    call: (f) => budgetCall('alerts', { target: goal(f.target), window: burnRateWindow(f.window) }),
  },
]
