// Words an incident for the language model. Without an impact it gets times and no sums, because it would repeat any figure that it's given.

import { compact } from '../../core/reply.ts'
import type { Cost } from '../../features/incidents/cost.ts'
import { costText, partText } from '../../features/incidents/cost-text.ts'
import { phaseImpactText } from '../../features/record/describe.ts'
import type { Reader } from '../../features/record/reader.ts'
import {
  EVERYTHING,
  hasExactLength,
  hasSize,
  impactRatio,
  isOpen,
  isRunning,
  lacksEnd,
  lengthOf,
  type Sized,
  sizeOf,
  startOf,
} from '../../features/record/size.ts'
import { type Budget, isMet, leftAfter } from '../../features/slos/budget.ts'
import { aboutShare, countText, plural, roughly } from '../../lib/format/numbers.ts'
import { abs, ceil, div, floor, mul, type Ratio, ratio, sign, toFixed } from '../../lib/math/rational.ts'
import type { Figures, Incident, Phase, TimedPhase } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { DAY_MS, dateTimeText } from '../../values/time.ts'
import { dayStamp } from '../thread/text.ts'

/** Such as "Thu 2027-05-06 14:04", or only the time on the day of `after`. */
export function stamp(at: Ms, zone: string, after?: Ms): string {
  const day = dayStamp(at, zone)
  const time = dateTimeText(at, zone).slice(11, 16)
  return after !== undefined && dayStamp(after, zone) === day ? time : `${day} ${time}`
}

function minutesText(seconds: Ratio): string {
  const minutes = toFixed(div(abs(seconds), ratio(60)), 1)
  return `${minutes} ${minutes === '1' ? 'minute' : 'minutes'}`
}

/** Seconds of budget in the SLO's own unit, without a sign. */
export const amountText = ({ traffic }: Pick<Budget, 'traffic'>, seconds: Ratio): string =>
  traffic ? `${countText(ceil(mul(abs(seconds), traffic)))} requests` : minutesText(seconds)

/** Such as "14.1 minutes (33% of the budget)". `shown` is the amount to print, if that is rounded. */
export function costWithShare(budget: Budget, seconds: Ratio, shown = seconds): string {
  if (budget.measured) return partText(budget, seconds)
  const impact = sign(budget.allowed) > 0 ? ` (${aboutShare(div(abs(seconds), budget.allowed))} of the budget)` : ''
  return amountText(budget, shown) + impact
}

export function budgetLeftText(budget: Budget, spent: Ratio): string {
  const left = leftAfter(budget, spent)
  return sign(left) < 0 ? `over budget by ${amountText(budget, left)}` : `${costWithShare(budget, left)} left`
}

/** Rounds down to whole minutes from ten minutes on, so that an "at least" stays true. */
function roundedDown(seconds: Ratio): Ratio {
  const minutes = floor(div(seconds, ratio(60)))
  return minutes < 10n ? seconds : ratio(60n * minutes)
}

const estimateText = (seconds: Ratio, isLeast: boolean): string =>
  isLeast ? `at least ${minutesText(roundedDown(seconds))}` : `about ${minutesText(roughly(seconds))}`

function timesText({ start, lacksStart, end, ending }: TimedPhase, isLogged: boolean, zone: string): string {
  const from = lacksStart
    ? `first reported ${stamp(start, zone)}, and nobody knows when it began,`
    : `from ${stamp(start, zone)}`
  const to = stamp(end, zone, start)
  if (ending === 'known') return `${from} to ${to}`
  if (ending === 'unknown') return `${from} and over, but nobody knows since when (last seen failing ${to})`
  return isLogged ? `${from} and it's still failing` : `${from} with no all-clear so far (last seen failing ${to})`
}

/** A phase's length, with its cost if `hasSum` is set: "47 minutes × 30% = 14.1 minutes". An inexact one gets "at least". */
function sizeText(phase: Phase, isLogged: boolean, hasSum: boolean, now: Ms): string {
  const { share } = phase
  const seconds = ratio(Math.round(lengthOf(sizeOf({ phases: [phase], isLogged }, now))), 1000)
  if (sign(seconds) === 0 && !isLogged) return 'its length is unknown'
  const least = hasExactLength(phase) && (isLogged || !isOpen(phase)) ? '' : 'at least '
  const soFar = isLogged && isOpen(phase) ? ' so far' : ''
  // Without an impact, or at 100%, there's nothing to multiply.
  if (!hasSum || !share || share.value === EVERYTHING) return `${least}${minutesText(seconds)}${soFar}`
  const cost = mul(seconds, impactRatio(share.value))
  const product = isLogged ? minutesText(cost) : estimateText(cost, least !== '')
  return `${least}${minutesText(seconds)} × ${phaseImpactText({ value: share.value })} = ${product}${soFar}`
}

export function phaseLines(outage: Figures & Sized, { clock: { zone }, now }: Reader, hasSums = true): string[] {
  const { phases, failed, isLogged = false } = outage
  const lines = phases.map((phase) => {
    const times =
      phase.kind === 'timed' ? timesText(phase, isLogged, zone) : `on ${dayStamp(phase.day, zone)} at an unknown time`
    const impact = phase.share ? `${phaseImpactText(phase.share)} failing` : 'nobody has said what share failed'
    return `${times}, ${impact}: ${sizeText(phase, isLogged, hasSums, now)}`
  })
  return compact([...lines, failed !== null && `${plural(failed, 'request')} failed`])
}

const isOnSavedSlo = ({ incidents }: Cost): boolean => incidents.some(({ slo }) => slo !== null)

/** Names the SLO that a cost is measured against, and what it allows, unless the SLO has its own row that says so. */
function objectiveOf(cost: Cost, hasOwnRow: boolean): string {
  const { budget } = cost
  const whose = budget.slo.name && ` of ${budget.slo.name}`
  const allows = hasOwnRow ? '' : `, which allows ${amountText(budget, budget.allowed)}`
  const caveat = isOnSavedSlo(cost) ? '' : ". That SLO isn't saved, so it may have had other outages"
  return `the ${budget.target}% ${budget.period.text}${whose}${allows}${caveat}`
}

const hasWholeLength = (incident: Incident, now: Ms): boolean =>
  incident.phases.every(hasExactLength) && !lacksEnd(incident, now)

/** Such as "it cost about 14 minutes (33% of the budget)". */
function spentText({ budget, incidents, spent }: Cost): string {
  const { now, traffic } = budget
  const itCost = incidents.some((each) => isRunning(each, now)) ? 'so far it has cost' : 'it cost'
  if (incidents.every(({ isLogged }) => isLogged)) return `${itCost} ${costWithShare(budget, spent)}`
  const hedge = incidents.every((each) => hasWholeLength(each, now)) ? 'about' : 'at least'
  const rounded = hedge === 'about' ? roughly(spent) : roundedDown(spent)
  return `${itCost} ${hedge} ${costWithShare(budget, spent, traffic ? spent : rounded)}`
}

function ledgerCostText(cost: Cost, isRecent: boolean): string {
  const { budget, incidents, spentAtEnd } = cost
  const hasOwnRow = isRecent && isOnSavedSlo(cost)
  const isSettled = incidents.every((each) => each.isLogged && !isRunning(each, budget.now))
  const balance =
    cost.isBalanceExact && !hasOwnRow && isSettled ? `. After it: ${budgetLeftText(budget, spentAtEnd)}` : ''
  return `${spentText(cost)} of ${objectiveOf(cost, hasOwnRow)}${balance}`
}

function unknownCostText({ incidents, budget }: Cost): string {
  const fits =
    isMet(budget) && incidents.every((each) => hasWholeLength(each, budget.now) && !isRunning(each, budget.now))
  return `its cost is unknown${fits ? ', but it fits the budget even if everything failed' : ''}`
}

/** Words what an incident has cost, out of any `costs`. One that covers several incidents of a review goes with the last of them. */
export function costLines(incident: Incident, costs: readonly Cost[], { isBrief = false } = {}): string[] {
  if (incident.counts !== 'yes') return [`it's ${incident.counts}, so it costs no budget`]
  return costs
    .filter(({ incidents }) => incidents.findLast(({ counts }) => counts === 'yes')?.id === incident.id)
    .map((cost) => {
      const { incidents, budget } = cost
      const together = incidents.length > 1 ? `together with this review's earlier ones, ` : ''
      // Its SLO's row has what's left now, and a second balance that's nearly the same would look like a mistake.
      const isRecent = budget.now - startOf(incident) < DAY_MS
      if (budget.slo.indicator) return together + costText(isRecent ? { ...cost, isBalanceExact: false } : cost)
      if (!incidents.every((each) => each.counts !== 'yes' || hasSize(each))) return together + unknownCostText(cost)
      return together + (isBrief ? spentText(cost) : ledgerCostText(cost, isRecent))
    })
}
