// Adds up a connected SLO's steps in a period. It's all pure.
//
// Failed requests become the seconds of a full outage that would spend as much, so that every reply can treat all budgets alike.

import type { Counts, Indicator, Step } from '../../../core/services/prometheus.ts'
import { add, complement, div, mul, ONE, type Ratio, ratio, toNumber } from '../../../lib/math/rational.ts'
import type { Incident } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import type { Period } from '../../../values/budget-period.ts'
import { countedBetween, countedLength } from '../../../values/hours/counted.ts'
import type { TimeSpan } from '../../../values/types.ts'
import { type Burn, findBurns } from '../../prometheus/burns.ts'
import { addUp, blindSpans, countedSpan, inCountedTime, overlapOf, sumOf } from '../../prometheus/counts.ts'
import { sizeOf } from '../../record/size.ts'
import { type Counters, spentInGaps } from '../ledger.ts'
import { countedSeconds, targetAsRatio } from '../objective.ts'
import { matchAll } from './match.ts'
import type { Problem, Series } from './series.ts'
import { withoutWork, workIn } from './work.ts'

/** `bad` and `total` add up the counted steps. They're requests, or seconds for a gauge. */
export interface Measured extends Omit<Series, 'matched'>, Counters, Counts {
  /** The share that may fail, 0.001 for 99.9%. */
  readonly allowedRate: number
  /** Of the counted steps, in order and however small. */
  readonly burns: readonly Burn[]
  /** The times without scrapes through which the counters ran on. Their errors are known, but not when they were. */
  readonly unscraped: readonly TimeSpan[]
  /** How much of the counted time that has passed has data. */
  readonly coveredMs: Ms
  readonly passedMs: Ms
  /** The seconds that the budget is a share of. */
  readonly whole: Ratio
  /** As much of those as stands for the time that has passed. */
  readonly wholeSoFar: Ratio
}

/** What a period is measured from. */
export interface Measuring {
  readonly name: string
  readonly target: string
  readonly period: Period
  readonly incidents: readonly Incident[]
  readonly now: Ms
  /** A running period also gets the traffic that is still to come, as an incident's cost does. */
  readonly withTimeToCome: boolean
}

export const countsRequests = ({ indicator }: { readonly indicator: Indicator }): boolean =>
  indicator.total !== undefined

export const passedSpan = ({ from, to }: TimeSpan, now: Ms): TimeSpan => ({ from, to: Math.min(to, now) })

function nothingCountedText(steps: readonly Step[], counted: readonly Step[], { name, period }: Measuring): string {
  if (steps.length === 0) return `Prometheus shows no data for ${name} ${period.text}.`
  if (inCountedTime(steps, period).length === 0)
    return `Prometheus has no data in the hours that count for ${name} ${period.text}.`
  return `Prometheus shows ${counted.length === 0 ? 'only planned work' : 'no requests'} for ${name} ${period.text}.`
}

/** A gauge's budget is a share of the time that is known. Requests stand for the whole period, at the pace so far. */
function scaleOf(
  {
    total,
    coveredMs,
    passedMs,
    gaps,
    indicator,
  }: Pick<Measured, 'total' | 'coveredMs' | 'passedMs' | 'gaps' | 'indicator'>,
  { period, incidents, now, withTimeToCome }: Measuring,
): Pick<Measured, 'whole' | 'wholeSoFar' | 'secondsEach'> {
  const aheadMs = withTimeToCome ? countedLength(period) - passedMs : 0
  if (countsRequests({ indicator })) {
    const whole = countedSeconds(period)
    const soFar = aheadMs > 0 ? ratio(Math.round(coveredMs), Math.round(coveredMs + aheadMs)) : ONE
    const wholeSoFar = mul(soFar, whole)
    return { whole, wholeSoFar, secondsEach: div(wholeSoFar, ratio(total)) }
  }
  const logged = incidents.filter(({ isLogged, counts }) => isLogged && counts === 'yes')
  const spells = logged.flatMap((each) => sizeOf(each, now))
  const wholeSoFar = add(ratio(total), spentInGaps(spells, gaps, period))
  return { whole: add(wholeSoFar, ratio(aheadMs, 1000)), wholeSoFar, secondsEach: ONE }
}

export function measure(series: Series, of: Measuring): Measured | Problem {
  const { period, incidents, now } = of
  const passed = passedSpan(period, now)
  const passedMs = countedLength({ ...period, ...passed })
  if (passedMs <= 0) return { problem: `No time has counted yet ${period.text}, so there's nothing to measure.` }
  const steps = series.steps.filter((step) => overlapOf(step, passed) > 0)
  const allowedRate = toNumber(complement(targetAsRatio(of.target)))
  const counted = withoutWork(inCountedTime(steps, period), workIn(incidents, { steps, allowedRate }, now))
  const sums = sumOf(counted)
  const total = Math.round(sums.total)
  if (total === 0) return { problem: nothingCountedText(steps, counted, of) }

  const burns = findBurns(counted, allowedRate)
  const coveredMs = addUp(
    steps.map(({ from, to }) => countedBetween(Math.max(from, passed.from), Math.min(to, passed.to), period.schedule)),
  )
  const known = { ...series, steps, total, coveredMs, passedMs, gaps: blindSpans(steps, passed) }
  return {
    ...known,
    ...scaleOf(known, of),
    counted,
    allowedRate,
    burns,
    unscraped: steps.filter(({ since }) => since !== undefined).map(countedSpan),
    bad: Math.min(total, Math.max(0, Math.round(sums.bad))),
    matched: series.matched ?? matchAll(incidents, { steps, burns, allowedRate, span: passed, now }),
  }
}
