// Says why a vague outage has no cost, what each part of its share would take, and what would settle it.

import { type SeenPhase, seenPhase } from '../../../../assistant/talk/reading/seen.ts'
import { compact } from '../../../../core/reply.ts'
import { listText } from '../../../../format/text.ts'
import { compare, div, floor, mul, ONE, type Ratio, ratio, sign, sub } from '../../../../math/rational.ts'
import type { Cost } from '../../slo/cost.ts'
import { seenAmountText } from '../../slo/estimate-text.ts'
import { roundedLeft } from '../../slo/range.ts'
import { seenIncident } from '../../slo/seen.ts'
import { type ChatOutage, chatOutagesOf, seenBudget, withSeen } from '../../slo/seen-budget.ts'
import { seenLengthText } from '../../slo/seen-text.ts'
import { inWholeEvents } from '../../slo/whole-events.ts'
import { lackingBurnText, lacksBurn } from './burn-cost.ts'

const ownOutages = ({ incidents, end }: Cost): ChatOutage[] =>
  chatOutagesOf(end).filter(({ incident }) => incidents.includes(incident))

const phasesOf = (outages: readonly ChatOutage[]): SeenPhase[] =>
  outages.flatMap(({ size }) => size.phases.map(seenPhase))

/** Such as "above 36%" or "above about 30%". It's rounded down, so that any smaller share fits. */
function tippingText(share: Ratio): string {
  const percent = mul(share, ratio(100))
  const whole = floor(percent)
  if (whole === 0n) return 'even at 1%'
  return `above ${percent.d === 1n ? '' : 'about '}${whole}%`
}

/** The time that a break-even share is for, such as "120 minutes". */
function spanText(outages: readonly ChatOutage[]): string {
  const phases = outages.flatMap(({ size }) => size.phases)
  return seenLengthText({ phases: phases.filter((each) => !seenPhase(each).share) })
}

/** Why the outage may have cost more than what people saw of it. Empty if it can't have. */
function longerText(phases: readonly SeenPhase[]): string {
  if (phases.some(({ isPartial, length }) => isPartial || !length || length[0] < length[1])) return 'it lasted longer'
  return phases.some(({ mayBeEarlier }) => mayBeEarlier) ? 'it began earlier' : ''
}

/** Such as "Each 10% costs 12 minutes, so the 43.2 minutes that were left are gone above 36% for 120 minutes." Empty without a seen length. */
function stepText(cost: Cost): string {
  const { end } = cost
  const own = ownOutages(cost)
  const { low } = seenBudget(end)
  const all = chatOutagesOf(end)
  const atFull = withSeen(end, all, (size) =>
    seenIncident(size, 'low', own.some((each) => each.size.phases === size.phases) ? 100 : 0),
  )
  const full = sub(atFull.spent, withSeen(end, all, (size) => seenIncident(size, 'low')).spent)
  if (sign(full) <= 0) return ''
  const longer = longerText(phasesOf(own))
  const step = `Each 10% costs ${longer === 'it lasted longer' ? 'at least ' : ''}${seenAmountText(div(full, ratio(10)), end)}`
  const others = seenBudget({ ...end, incidents: end.incidents.filter((each) => !cost.incidents.includes(each)) })
  const tipping = div(low.left, full)
  // With an unknown end as well, a share at which it tips would only confuse.
  if (sign(low.left) <= 0 || !others.isWhole || longer === 'it lasted longer') return `${step}.`
  const left = seenAmountText(end.traffic ? inWholeEvents(low.left, end) : roundedLeft(low), end)
  if (compare(tipping, ONE) < 0)
    return `${step}, so the ${left} that were left are gone ${tippingText(tipping)} for ${spanText(own)}${longer && `, or less if ${longer}`}.`
  return own.every(({ size }) => size.ending === 'over')
    ? `${step}, so even 100% fits into the ${left} that were left${longer && `, unless ${longer}`}.`
    : `${step}.`
}

/** Empty if people saw the length and stated the share of each of its outages. */
export function unknownCostText(cost: Cost): string {
  if (lacksBurn(cost)) return lackingBurnText(cost)
  const phases = phasesOf(ownOutages(cost))
  const lacksShare = phases.some(({ share }) => !share)
  const part = phases.some(({ share }) => share) ? ' in the rest of it' : ''
  const share = lacksShare && `Nobody has said what share failed${part}.`
  const step = lacksShare && stepText(cost)
  const lacksLength = !step && phases.every(({ length }) => !length) && phases.length > 0
  if (lacksLength) return `Its cost is unknown without its length${share ? ' and the share that failed' : ''}.`
  return compact([share, step]).join(' ')
}

/** For a postmortem. Empty if the cost is known. */
export function settlingText(cost: Cost): string {
  const phases = phasesOf(ownOutages(cost))
  const missing = compact([
    phases.some(({ start, length, mayBeEarlier }) => mayBeEarlier || !(start ?? length)) && 'when it began',
    phases.some(({ isPartial }) => isPartial) && 'when it ended',
    phases.some(({ share }) => !share) && 'what share of requests failed',
  ])
  const isUnknown = phases.some(({ length, share, isPartial }) => !length || !share || isPartial)
  return isUnknown ? `To settle its cost, look up ${listText(missing)} in the service's logs or graphs.` : ''
}
