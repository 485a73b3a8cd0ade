// Picks the unconfirmed outages that a list of incidents counts. They're those of the likely figure, so that lists and budgets agree.

import type { Clock } from '../../../declarations/values.ts'
import type { SloRow } from '../../../store/schema.ts'
import type { Incident } from '../../../store/slos.ts'
import type { Period } from '../../../values/period.ts'
import { computeSpending } from '../ledger.ts'
import type { UnloggedOutage } from './impact.ts'
import { assessBudget } from './verdict.ts'

/** Cuts each down to the time that no other incident has. Prometheus plays no part, since a list has a measured SLO's incidents too. */
export function countedAmong<T extends UnloggedOutage>(
  outages: readonly T[],
  logged: readonly Incident[],
  slo: SloRow,
  period: Period,
  clock: Clock,
): readonly (T & { readonly incident: Incident })[] {
  if (!outages[0]) return []
  const of = { slo, target: slo.target, period, traffic: undefined, incidents: logged, clock }
  return assessBudget({ ...of, ...computeSpending(of) }, outages).counted as (T & { incident: Incident })[]
}
