// Works out when a measured budget runs out or comes back. It's all pure.

import { compact } from '../../../core/reply.ts'
import type { Counts, Step } from '../../../core/services/prometheus.ts'
import { percentText } from '../../../lib/format/numbers.ts'
import { sign, toNumber } from '../../../lib/math/rational.ts'
import type { Ms } from '../../../store/schema.ts'
import { dateText } from '../../../values/day.ts'
import { whenCounted } from '../../../values/hours/counted.ts'
import { shortTimeText } from '../../../values/time-text.ts'
import type { Clock } from '../../../values/types.ts'
import { errorRate, overlapOf } from '../../prometheus/counts.ts'
import { isBucket, STEP_MS } from '../../prometheus/indicator.ts'
import { lengthText } from '../../record/describe.ts'
import { type Budget, countedIn, leftAfter, overWholePeriod } from '../budget.ts'
import { partsIn, spentBy } from '../ledger.ts'
import { countsRequests, type Measured, measuredSpells } from './measure.ts'
import { troubleText } from './text.ts'
import { type RunningBurn, runningBurnOf, troubleOf } from './trouble.ts'

/** Seconds of budget that come back at a time, as they leave a rolling window. */
interface Return {
  readonly at: Ms
  readonly seconds: number
}

/** When the errors of these steps and the incidents in gaps leave a rolling window, and how much budget each gives back, in order. */
function returnsOf(steps: readonly Step[], measured: Measured, budget: Budget): Return[] {
  const { period } = budget
  const length = period.to - period.from
  const secondsEach = toNumber(measured.secondsEach)
  const outages = countedIn(budget)
  const inGaps = measured.gaps.map((gap) => {
    const spells = partsIn(measuredSpells(outages, { measured, now: budget.now }), [gap])
    const end = Math.max(gap.from, ...spells.map(({ to }) => to))
    return { at: end + length, seconds: toNumber(spentBy([{ spells, failed: null }], { period })) }
  })
  const ofSteps = steps.map(({ to, bad }) => ({ at: to + length, seconds: bad * secondsEach }))
  return [...ofSteps, ...inGaps].filter(({ seconds }) => seconds > 0).sort((a, b) => a.at - b.at)
}

/** When that many seconds have come back. Undefined if they never do. */
function whenBack(returns: readonly Return[], seconds: number): Ms | undefined {
  let back = 0
  for (const each of returns) {
    back += each.seconds
    if (back >= seconds) return each.at
  }
  return undefined
}

/** When the budget is gone if a burn keeps its rate, allowing for old errors that leave a rolling window. Undefined if that's after the window. */
function runsOutAt({ rate }: RunningBurn, shown: Budget): Ms | undefined {
  const budget = overWholePeriod(shown)
  const { period, now, spent } = budget
  const measured = budget.measured as Measured
  const left = toNumber(leftAfter(budget, spent.seen))
  const allowed = measured.allowedRate * rate.total
  if (left <= 0 || rate.bad <= allowed) return undefined
  const isRolling = period.kind === 'rolling'
  // Until data leaves a rolling window, each request adds to its budget.
  const isGrowing = isRolling && (measured.steps[0]?.from ?? 0) > period.from + STEP_MS
  const perMs = ((rate.bad - (isGrowing ? allowed : 0)) * toNumber(measured.secondsEach)) / 60_000
  const ahead = { ...period, from: now, to: isRolling ? now + period.to - period.from : period.to }
  let available = left
  let at = whenCounted(Math.round(available / perMs), ahead)
  for (const each of isRolling ? returnsOf(measured.counted, measured, budget) : []) {
    if (each.at > at) break
    available += each.seconds
    at = whenCounted(Math.round(available / perMs), ahead)
  }
  return at < ahead.to ? at : undefined
}

const rateText = (counts: Counts): string => percentText(Math.min(1, Math.max(0, errorRate(counts))))

/** Sets the rate now beside the burn's average, and says when the budget runs out. */
function burnText(running: RunningBurn, budget: Budget, clock: Clock): string {
  const { burn, rate } = running
  const measured = budget.measured as Measured
  const average = burn.isInGap
    ? ''
    : `, against ${rateText(burn)} on average since ${shortTimeText(burn.from, clock)}`
  const failing = isBucket(measured.indicator.selector) ? 'too slow' : 'failing'
  const rateNow = `${rateText(rate)} ${countsRequests(measured) ? `of requests are ${failing}` : 'is down'} now${average}.`
  const at = sign(leftAfter(budget, budget.spent.seen)) > 0 ? runsOutAt(running, budget) : undefined
  if (at === undefined) return rateNow
  const which = budget.period.to > budget.now ? `the whole budget ${budget.period.text}` : 'the budget'
  const wait = lengthText(Math.max(60_000, at - budget.now))
  return `${rateNow} At this rate, ${which} runs out in about ${wait}, at ${shortTimeText(at, clock)}.`
}

/** What's wrong right now. Empty if nothing is. */
export function rightNowText(budget: Budget, clock: Clock): string {
  const trouble = troubleOf(budget)
  const running = runningBurnOf(budget)
  return compact([
    trouble && `${budget.slo.name} ${troubleText(trouble, clock)}.`,
    running && burnText(running, budget, clock),
  ]).join(' ')
}

/** Says when a measured budget is within the SLO again. New everyday errors replace the old, so only burns and outages in gaps give budget back. */
export function measuredRecoveryText(budget: Budget, measured: Measured, clock: Clock): string {
  const { period, spent, slo } = budget
  const trouble = troubleOf(budget)
  if (trouble) return `I can't tell, because ${slo.name} ${troubleText(trouble, clock)}.`
  if (period.kind === 'calendar') return `You get a new budget on ${dateText(period.to, slo.zone)}.`
  const all = returnsOf(measured.counted, measured, budget)
  const last = all.at(-1)?.at ?? period.to
  const lacking = -toNumber(leftAfter(budget, spent.seen))
  if (lacking <= 0)
    return `You're within the SLO now, and have the whole budget back on ${dateText(last, clock.zone)}, if nothing more fails.`
  const earliest = dateText(whenBack(all, lacking) ?? last, clock.zone)
  const burning = measured.counted.filter((step) => measured.burns.some((burn) => overlapOf(step, burn) > 0))
  const at = whenBack(returnsOf(burning, measured, budget), lacking)
  if (at === undefined)
    return `You're back within the SLO on ${earliest} at the earliest, and only if everyday errors drop, since they spend too much by themselves.`
  const likely = dateText(at, clock.zone)
  const sooner = likely === earliest ? '' : ` If nothing at all failed, it would be ${earliest}.`
  return `You're back within the SLO on ${likely}, if there's no new burn, and traffic and everyday errors stay the same.${sooner}`
}
