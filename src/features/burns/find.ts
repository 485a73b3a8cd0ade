// Loads the burns of a connected SLO in a period, each with its cost and the incident that accounts for it.

import { div, sign, toNumber } from '../../lib/math/rational.ts'
import type { Incident } from '../../store/record.ts'
import type { SloRow } from '../../store/schema.ts'
import type { Period } from '../../values/budget-period.ts'
import { countedLength } from '../../values/hours/counted.ts'
import { DAY_MS, localOf } from '../../values/time.ts'
import type { Burn } from '../prometheus/burns.ts'
import { overlapOf } from '../prometheus/steps.ts'
import type { Reader } from '../record/reader.ts'
import { type Budget, overWholePeriod } from '../slos/budget.ts'
import { tryBudgets } from '../slos/load-budget.ts'
import { incidentOfBurn } from '../slos/measured/cost.ts'
import type { Measured } from '../slos/measured/measure.ts'
import { SMALLEST_BURN } from '../slos/measured/trouble.ts'
import { periodAt } from '../slos/objective.ts'
import { countsInSpell } from './graph-figures.ts'

export interface CostedBurn extends Burn {
  /** As a share of the budget that the SLO's balance is of, which leaves out time without data. */
  readonly cost: number
  /** As a share of a whole window's budget, as if time without data had the same traffic. */
  readonly wholeCost: number
  readonly incident: Incident | undefined
}

export type MeasuredBudget = Budget & { readonly measured: Measured }

export interface Burns {
  /** The SLO in the period that was asked for. */
  readonly during: MeasuredBudget
  /** The one budget that all costs are shares of. It's today's, unless the period ended before that began. */
  readonly window: MeasuredBudget
  readonly burns: readonly CostedBurn[]
}
/** This much more is read on each side, so that a burn which only partly lies in the period is shown whole. */
const MARGIN_MS = 2 * DAY_MS

const isMeasured = (budget: Budget): budget is MeasuredBudget => budget.measured !== undefined

/** Those that took 1% of `window`'s budget or more, each counted as its incident would be. Pure. */
function costedBurns(budget: MeasuredBudget, window: MeasuredBudget): CostedBurn[] {
  const { measured = window.measured, allowed, period } = overWholePeriod(window)
  const each = sign(allowed) === 0 ? 0 : toNumber(div(measured.secondsEach, allowed))
  const known = 1 - (measured.passedMs - measured.coveredMs) / countedLength(period)
  return budget.measured.burns
    .filter(({ bad }) => bad * each >= SMALLEST_BURN)
    .map((burn) => (burn.isInGap ? burn : { ...burn, ...countsInSpell(burn, budget.measured.counted) }))
    .map((burn) => ({
      ...burn,
      cost: burn.bad * each,
      wholeCost: burn.bad * each * known,
      incident: incidentOfBurn(burn, budget),
    }))
}

function windowFor(slo: SloRow, period: Period | undefined, { clock }: Reader): Period {
  const current = periodAt(slo, clock.now)
  if (!period || period.to > current.from) return current
  return periodAt(slo, localOf(period.to - 1, clock.zone).toInstant())
}

/** The burns of each SLO, in a fixed number of queries. One that Prometheus has no figures for gets a sentence that says why. */
export async function loadBurns(
  slos: readonly SloRow[],
  period: Period | undefined,
  reader: Reader,
): Promise<(Burns | string)[]> {
  const load = (periodOf: (slo: SloRow) => Period): Promise<Budget[]> => tryBudgets(reader, slos, { periodOf })
  const [windows, asked, wider] = await Promise.all([
    load((slo) => windowFor(slo, period, reader)),
    period && load(() => period),
    period && load(() => ({ ...period, from: period.from - MARGIN_MS, to: period.to + MARGIN_MS })),
  ])
  return windows.map((window, at) => {
    const during = asked?.[at] ?? window
    const around = wider?.[at] ?? window
    if (!isMeasured(during) || !isMeasured(window) || !isMeasured(around))
      return during.problem ?? window.problem ?? around.problem ?? ''
    return { during, window, burns: costedBurns(around, window).filter((burn) => overlapOf(burn, during.period) > 0) }
  })
}
