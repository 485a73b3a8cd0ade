// When a saved SLO is met again and when its whole budget is back, if nothing else happens.

import { add, compare, mul, ONE, type Ratio, ratio, sign, sub, ZERO } from '../../math/rational.ts'
import type { Ms } from '../../store/schema.ts'
import { amountText } from './amounts.ts'
import { onDayText } from './incident-time.ts'
import { isLogged, leavesAt, type SloStatus, spendsAny } from './ledger.ts'
import { isMeasured } from './measured.ts'
import { troubleText } from './measured-text.ts'
import { aboveMinimum, hasEnough } from './pending/verdict.ts'
import { backBy, budgetGainBy } from './status.ts'

/**
 * The first moment at which `seconds` of budget have come back. Incidents may overlap, so it's found by bisection.
 * @param usable the share of the budget that may be spent then, since a schedule makes a rolling budget grow and shrink
 */
function whenBack(status: SloStatus, seconds: Ratio, usable = ZERO): Ms {
  const { from, to, kind } = status.period
  if (kind === 'calendar') return to
  let [early, late] = [to, 2 * to - from + 1]
  while (late - early > 1) {
    const middle = Math.floor((early + late) / 2)
    if (compare(add(backBy(status, middle), mul(usable, budgetGainBy(status, middle))), seconds) >= 0) late = middle
    else early = middle
  }
  return late
}

export function recoveryText(status: SloStatus, isForDeploy: boolean): string {
  const { incidents, period, spent, budget, met, clock } = status
  // A review's outages are in the status even if they've already left the window.
  const counted = incidents.filter((each) => !each.planned && (leavesAt(each, period) ?? period.to) >= period.to)
  const running = counted.find(({ endsAt }) => endsAt === null)
  if (running) return `I can't tell while ${isLogged(running) ? `#${running.number}` : 'the outage'} is running.`
  const trouble = isMeasured(status) && troubleText(status)
  if (trouble) return `I can't tell, because ${status.slo.name} ${trouble}.`
  const on = (at: Ms): string => onDayText(at, clock)
  const { minimum } = status
  if (isForDeploy && minimum !== undefined && !hasEnough(status)) {
    const at = whenBack(status, sub(ZERO, aboveMinimum(status, minimum)), ratio(100 - minimum, 100))
    return `You have the policy's ${minimum}% of the budget again ${on(at)}, if nothing else happens.`
  }
  if (isForDeploy && hasEnough(status)) return "Now. There's budget for it."
  if (sign(spent) === 0) return 'You already have the whole budget.'
  if (status.measured) {
    const lead = met ? "You're within the SLO now, and have the whole budget back" : "You're back within the SLO"
    return `${lead} ${on(met ? whenBack(status, spent) : whenBack(status, sub(spent, budget), ONE))}, if nothing more fails and traffic stays the same.`
  }
  const first = met
    ? counted
        .filter((each) => spendsAny(each, period, clock.now.epochMilliseconds))
        .reduce((at, each) => Math.min(at, leavesAt(each, period) ?? period.to), Number.POSITIVE_INFINITY)
    : whenBack(status, sub(spent, budget), ONE)
  const last = on(whenBack(status, spent))
  const isAtOnce = last === on(first)
  const lead = met
    ? `You're within the SLO now. You get ${amountText(status, isAtOnce ? spent : backBy(status, first + 1))} back`
    : "You're back within the SLO"
  return `${lead} ${on(first)}${isAtOnce ? '' : ` and have the whole budget back ${last}`}, if nothing else happens.`
}
