// Lets a calculation start from what a saved SLO has left.

import { type Call, withArguments } from '../../declarations/call.ts'
import type { Context } from '../../declarations/context.ts'
import { div, sign, toNumber } from '../../math/rational.ts'
import type { SloRow } from '../../store/schema.ts'
import { clockOf } from '../../values/asker-zone.ts'
import { loadStatus } from './budget-status.ts'
import { windowAsTyped } from './ledger.ts'

/** Adds the SLO's real balance to a calculation of a burn rate or of repeated outages, which would otherwise start from a full budget. */
export async function withWhatIsLeft(call: Call, slo: SloRow, context: Context): Promise<Call> {
  const { left: given, gone, spends, target = slo.target, window } = call.raw
  const drainsBudget = ['burn', 'rate'].includes(call.form) || call.raw.each
  const statesBalance = given ?? gone ?? spends
  const hasSavedObjective = target === slo.target && window === windowAsTyped(slo)
  if (!drainsBudget || statesBalance || !hasSavedObjective) return call
  const { left, spent, budget } = await loadStatus(slo, context, await clockOf(context))
  if (call.raw.each) {
    const used = sign(spent) === 0 ? '' : `${Number((toNumber(div(spent, budget)) * 100).toFixed(9))}% used`
    return withArguments(call, { outages: '', used })
  }
  const percent = Number((Math.max(0, toNumber(div(left, budget))) * 100).toFixed(6))
  return sign(spent) === 0 ? call : withArguments(call, { left: `${percent}% left` })
}
