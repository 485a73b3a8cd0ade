// Renders what an incident cost as JSON, and as a sentence such as "It took 42% of the budget (18 of 43 minutes)."

import { z } from 'zod'
import { compact } from '../../core/reply.ts'
import { aboutPart, aboutShare, countText, plural, roughly } from '../../lib/format/numbers.ts'
import { listText, uncapitalized } from '../../lib/format/text.ts'
import { ceil, decimal, div, floor, mul, type Ratio, sign, toNumber, toPrecision } from '../../lib/math/rational.ts'
import type { Incident } from '../../store/record.ts'
import { isoText } from '../../values/time-text.ts'
import { hasKnownLength, isRunning, lacksImpact, lacksLength } from '../record/size.ts'
import { type Budget, leftAfter } from '../slos/budget.ts'
import { shareOfBudget } from '../slos/budget-json.ts'
import { goesByShare, leftText } from '../slos/budget-text.ts'
import { measuredErrorsOf, measuredErrorsText } from '../slos/measured/cost.ts'
import { hasBothTimes } from '../slos/measured/match.ts'
import { coveredText } from '../slos/measured/text.ts'
import { targetAsRatio } from '../slos/objective.ts'
import { type Cost, isCounted, knownCost, spentUntil } from './cost.ts'

export const costFields = z.strictObject({
  name: z.string(),
  incidents: z.array(z.number()),
  target: z.number(),
  windowKind: z.enum(['rolling', 'calendar']),
  from: z.string(),
  to: z.string(),
  budgetSeconds: z.number(),
  spentSeconds: z.number(),
  spentRatio: z.number().nullable(),
  remainingAtStartSeconds: z.number(),
  remainingAtEndSeconds: z.number(),
  budgetEvents: z.number().optional(),
  badEvents: z.number().optional(),
  remainingAtStartEvents: z.number().optional(),
  remainingAtEndEvents: z.number().optional(),
  /** An incident has no count, so its events come from its length, its impact and the traffic. */
  estimated: z.literal(true).optional(),
  /** Its impact is unknown, so it's taken at 100%. */
  upperBound: z.literal(true).optional(),
  /** Of the whole window, as it's known today. */
  met: z.boolean(),
})

const isEstimated = ({ budget, incidents }: Cost): boolean =>
  budget.traffic !== undefined &&
  incidents.some((incident) => isCounted(incident) && (incident.failed === null || incident.counted))

export function costJson(cost: Cost): z.infer<typeof costFields> {
  const { budget, incidents, spent } = cost
  const { period, traffic, allowed } = budget
  const leftAtStart = leftAfter(budget, cost.spentAtStart)
  const leftAtEnd = leftAfter(budget, cost.spentAtEnd)
  return {
    name: budget.slo.name,
    incidents: incidents.map(({ number }) => number),
    target: toNumber(targetAsRatio(budget.target)),
    windowKind: period.kind,
    from: isoText(period.from),
    to: isoText(period.to),
    budgetSeconds: toNumber(allowed),
    spentSeconds: toNumber(spent),
    spentRatio: shareOfBudget(budget, spent),
    remainingAtStartSeconds: toNumber(leftAtStart),
    remainingAtEndSeconds: toNumber(leftAtEnd),
    ...(traffic && {
      budgetEvents: toNumber(mul(allowed, traffic)),
      badEvents: toNumber(mul(spent, traffic)),
      remainingAtStartEvents: toNumber(mul(leftAtStart, traffic)),
      remainingAtEndEvents: toNumber(mul(leftAtEnd, traffic)),
    }),
    ...(isEstimated(cost) && { estimated: true }),
    ...(incidents.some(lacksImpact) && { upperBound: true }),
    met: sign(leftAfter(budget, budget.spent.seen)) >= 0,
  }
}

/** Such as "42% of the budget (18 of 43 minutes)". A calendar window is named. */
export function partText(budget: Budget, seconds: Ratio, incidents: readonly Incident[] = []): string {
  const { allowed, traffic, period } = budget
  const isRough = incidents.some(({ isLogged }) => !isLogged)
  const about = isRough ? 'about ' : ''
  const amounts = traffic
    ? `${countText(ceil(mul(seconds, traffic)))} of ${plural(floor(mul(allowed, traffic)), 'event')}`
    : aboutPart(isRough ? roughly(seconds) : seconds, allowed)
  if (sign(allowed) === 0) return about + amounts
  const fraction = isRough ? decimal(toPrecision(div(seconds, allowed), 2)) : div(seconds, allowed)
  const windowName = `${period.kind === 'calendar' ? ` ${period.text}` : ''}${coveredText(budget)}`
  return `${about}${aboutShare(fraction)} of the budget${windowName}${goesByShare(budget) ? '' : ` (${amounts})`}`
}

/** Ends a sentence with what was left, such as ", with 25 minutes left after it". Empty if that is uncertain. */
function balanceText(cost: Cost): string {
  const { budget, incidents, spentAtEnd } = cost
  if (!cost.isBalanceExact) return ''
  const left = uncapitalized(leftText(budget, spentAtEnd))
  const isOver = sign(leftAfter(budget, spentAtEnd)) < 0
  if (incidents.some((incident) => isRunning(incident, budget.now)))
    return isOver ? `, and you're ${left}` : `, with ${left}`
  return isOver ? `, and you were ${left} after it` : `, with ${left} after it`
}

const AS_SEEN = ' in the time that people saw it fail'

/** Says why a cost isn't known and what it was at most, such as "I can't tell what it cost without its impact. If everything failed, …". */
function unknownText({ budget, isKnown, atMost }: Cost, counted: readonly Incident[]): string {
  if (budget.problem) return `I can't tell what it cost. ${budget.problem}`
  const missing = compact([counted.some(lacksLength) && 'its length', counted.some(lacksImpact) && 'its impact'])
  const upperBound = atMost && partText(budget, atMost, counted)
  if (isKnown || missing.length === 0)
    return upperBound ? `It took at most ${upperBound}.` : "I can't tell yet what it cost."
  const lead = `I can't tell what it cost without ${listText(missing)}.`
  const hasAllLengths = counted.every((incident) => hasKnownLength(incident, budget.now))
  return upperBound ? `${lead} If everything failed, it took ${upperBound}${hasAllLengths ? '' : AS_SEEN}.` : lead
}

/** The main sentence on a cost, such as "It took 42% of the budget" or, while it's running, "So far it has taken …". */
function sizeText(cost: Cost): string {
  const { budget, incidents } = cost
  const counted = incidents.filter(isCounted)
  if (counted.length === 0) return `It's ${incidents[0]?.counts}, so it costs no budget.`
  const spent = knownCost(cost)
  if (!spent) return unknownText(cost, counted)
  const isRough = counted.some(({ isLogged }) => !isLogged)
  const part = `${isEstimated(cost) && !isRough ? 'an estimated ' : ''}${partText(budget, spent, counted)}`
  if (counted.some((incident) => isRunning(incident, budget.now)))
    return `So far it has taken ${part}${balanceText(cost)}.`
  const isCovered = !budget.measured && sign(spent) === 0 && sign(spentUntil(budget.period.to, counted, budget)) > 0
  if (isCovered) return `It took no more of the budget, because another outage already counts that time.`
  const hasAllLengths = counted.every((incident) => hasKnownLength(incident, budget.now))
  return `It took ${part}${hasAllLengths ? balanceText(cost) : AS_SEEN}.`
}

/** For a measured SLO, a space and a sentence on how far Prometheus has seen the outage. Empty for any other. */
function sourceText({ budget: { measured, series, now }, incidents, fitting = [] }: Cost): string {
  const counted = incidents.filter(isCounted)
  if (!measured || counted.length === 0) return ''
  if (fitting.length > 1) return ' It may be one of several burns in Prometheus.'
  const isExact = counted.every(
    (incident) => hasBothTimes(incident) || (incident.isLogged && isRunning(incident, now)),
  )
  // Its window ends with it, and only the steps after that tell its last errors from everyday ones.
  const { steps } = series && 'steps' in series ? series : measured
  return ` ${measuredErrorsText(measuredErrorsOf(counted, { ...measured, steps }, now), measured, { isExact: isExact })}`
}

/** Says what may still change a cost, with a space before it. */
function disputeText({ budget, incidents }: Cost): string {
  const isDisputed = budget.badNews.some(({ incident }) => incidents.some(({ id }) => id === incident))
  return isDisputed ? ' Somebody reports that it was worse, so that may change.' : ''
}

/** Such as "It took 42% of the budget (18 of 43 minutes), with 25 minutes left after it." */
export const costText = (cost: Cost): string => `${sizeText(cost)}${sourceText(cost)}${disputeText(cost)}`
