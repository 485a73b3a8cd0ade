// Adds up what Prometheus has measured of a connected SLO in a period, without planned work and exclusions. It's all pure.
//
// Failed requests become the seconds of a full outage that would spend as much, so that every reply can treat all budgets alike:
// if 1 in 10,000 requests has failed in 30 days, that's 259 seconds. series.ts loads the steps, and spent.ts adds the incidents.

import type { Counts, Indicator, Step } from '../../../core/services/prometheus.ts'
import { addUp } from '../../../lib/lists.ts'
import { add, complement, div, mul, ONE, type Ratio, ratio, toNumber } from '../../../lib/math/rational.ts'
import type { Incident } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { countedBetween, countedLength } from '../../../values/hours/counted.ts'
import type { Period } from '../../../values/periods/period.ts'
import { HOUR_MS } from '../../../values/time.ts'
import type { TimeSpan } from '../../../values/types.ts'
import { type Burn, findBurns, findWorsening } from '../../prometheus/burns.ts'
import {
  blindSpans,
  countedSpan,
  errorRate,
  inCountedTime,
  overlapOf,
  sumOf,
  touches,
} from '../../prometheus/counts.ts'
import { impactRatio, type Spell, sizeOf } from '../../record/size.ts'
import { asMeasured, type Counters, spentInGaps } from '../ledger.ts'
import { countedSeconds, targetAsRatio } from '../objective.ts'
import { type Evidence, LAG_MS, matchAll } from './match.ts'

/** What Prometheus has for some time, which may be more than a period. */
export interface Series {
  readonly indicator: Indicator
  readonly steps: readonly Step[]
  /** The share of the budget that Sloth or Pyrra says is spent. */
  readonly recordedFigure?: number | undefined
  /** Set if its incidents were matched with more of the data than a period has. */
  readonly matched?: ReadonlyMap<string, Incident> | undefined
  /** A what-if's incidents, whose errors are in the steps. `seconds` is what those without a time of day add. */
  readonly imagined?: { readonly ids: ReadonlySet<string>; readonly seconds: Ratio } | undefined
}

/** Why there are no steps, as a sentence. */
export interface Problem {
  readonly problem: string
}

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
interface Measuring {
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

/** The spells of these incidents, at the times that Prometheus shows for them. */
export const measuredSpells = (
  incidents: readonly Incident[],
  basis: { readonly measured?: Measured | undefined; readonly now: Ms },
): Spell[] => incidents.flatMap((incident) => sizeOf(asMeasured(incident, basis), basis.now))

function nothingCountedText(steps: readonly Step[], counted: readonly Step[], { name, period }: Measuring): string {
  if (steps.length === 0) return `Prometheus shows no data for ${name} ${period.text}.`
  if (inCountedTime(steps, period).length === 0)
    return `Prometheus has no data in the hours that count for ${name} ${period.text}.`
  return `Prometheus shows ${counted.length === 0 ? 'only planned work' : 'no requests'} for ${name} ${period.text}.`
}

/** How many seconds a budget is a share of, and how many one error spends. For a gauge it's the time that is known. Requests stand for the whole period. */
function scaleOf(
  known: Pick<Measured, 'total' | 'coveredMs' | 'passedMs' | 'gaps' | 'indicator'>,
  { period, incidents, now, withTimeToCome }: Measuring,
): Pick<Measured, 'whole' | 'wholeSoFar' | 'secondsEach'> {
  const { total, coveredMs, passedMs, gaps } = known
  const aheadMs = withTimeToCome ? countedLength(period) - passedMs : 0
  if (countsRequests(known)) {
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

/** Adds up a period's errors and requests without planned work, and finds its burns and gaps. It's a Problem if nothing was counted. */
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
    steps.map(({ from, to }) =>
      countedBetween(Math.max(from, passed.from), Math.min(to, passed.to), period.schedule),
    ),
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

/** The work's share is only a rough mean, so it takes this much more to be an outage. */
const WORK_LEEWAY = 0.5
/** Trouble that begins later in running work is a new outage. */
const LONGEST_WORK_MS = 4 * HOUR_MS

/** A time that doesn't count. */
interface Work extends TimeSpan {
  /** The largest share of errors that it covers. */
  readonly rate: number
}

type Shown = Pick<Evidence, 'steps' | 'allowedRate'>

/**
 * Until when planned work or an exclusion hides errors. Somebody may have forgotten to end it, so a running one stops at a new burn,
 * and an excluded one also if it gets far worse.
 */
function coveredUntil({ phases, counts }: Incident, { steps, allowedRate }: Shown): Ms {
  const last = phases.at(-1)
  if (last?.kind !== 'timed' || last.ending !== 'none') return Infinity
  const known = Math.max(last.end + LAG_MS, counts === 'planned' ? last.start + LONGEST_WORK_MS : 0)
  const next = findBurns(steps, allowedRate).find(({ from }) => from > known)
  const worse = counts === 'excluded' ? findWorsening(steps, { from: last.start, to: known }, allowedRate) : undefined
  return Math.min(next?.from ?? Infinity, worse?.from ?? Infinity)
}

/** The times of planned work and of excluded incidents. */
export function workIn(incidents: readonly Incident[], shown: Shown, now: Ms): Work[] {
  return incidents
    .filter(({ isLogged, counts }) => isLogged && counts !== 'yes')
    .flatMap((incident) => {
      const until = coveredUntil(incident, shown)
      const spans = sizeOf(incident, now)
        .filter(({ isTimed }) => isTimed)
        .map(({ from, to, share }) => ({
          from,
          to: Math.min(to, until),
          rate: toNumber(impactRatio(share)) + WORK_LEEWAY,
        }))
      if (incident.counts !== 'excluded') return spans
      // An exclusion is about the very errors that had been measured when its outage was reported, whatever their rate.
      const seen = spans.map(({ from, to }) => ({ from, to: Math.min(to, incident.toldAt), rate: Infinity }))
      return [...spans, ...seen.filter(({ from, to }) => from < to)]
    })
}

/** Drops the steps in planned or excluded time, unless more fails in them than that work explains. */
export function withoutWork(steps: readonly Step[], work: readonly Work[]): readonly Step[] {
  if (work.length === 0) return steps
  return steps.filter((step) => !work.some((each) => touches(step, each) && errorRate(step) <= each.rate))
}
