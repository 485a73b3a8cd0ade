// Charts the remaining budget: over time if the outages have clock times, otherwise after each outage, and ahead at a burn rate.

import { chart } from '../../../core/replies/blocks.ts'
import type { Block, ChartData } from '../../../core/reply.ts'
import { durationText, numberText, shareText } from '../../../lib/format/numbers.ts'
import {
  abs,
  add,
  compare,
  complement,
  div,
  equal,
  mul,
  ONE,
  type Ratio,
  ratio,
  sub,
  sum,
  toNumber,
  ZERO,
} from '../../../lib/math/rational.ts'
import { MONTHS } from '../../../values/day.ts'
import { DAY_MS } from '../../../values/time.ts'
import type { Window } from '../../../values/window.ts'
import type { Piece } from '../math/outages.ts'
import { endOf, outageText } from '../replies/outage-total.ts'
import { DAY_SECONDS } from '../replies/window.ts'

/** Points of a chart over time: few enough for every platform to label. */
const POINTS = 15
const BURN_POINTS = 13
/** Outages that are drawn one by one. */
const BARS = 12

interface ChartInput {
  readonly window: Window
  readonly counted: readonly { readonly seconds: Ratio; readonly impact: Ratio }[]
  readonly pieces: readonly Piece[]
  readonly whole: Ratio
  /** Share of the budget that was gone at the beginning. */
  readonly before: Ratio
  readonly now: Temporal.Instant
}

/** Charts the budget over time if all outages have clock times, and otherwise after each outage, unless there are too many. */
export function budgetChart(input: ChartInput): Block | undefined {
  const { counted, pieces, whole: budget, before } = input
  const areAllTimed = pieces.length > 0 && pieces.length === counted.length
  if (!areAllTimed && counted.length > BARS) return undefined
  const { spent, ...axes } = areAllTimed ? spentOverTime(input) : spentByOutage(input)
  const isInMinutes = compare(budget, ratio(600)) >= 0
  const start = mul(complement(before), budget)
  const left = spent.map((each) => sub(start, each))
  const end = left.at(-1) ?? start
  const share = shareText(div(abs(end), budget))
  const outcome = end.n < 0n ? `which is ${share} over` : `so ${share} is left`
  return chart({
    ...axes,
    unit: isInMinutes ? 'minutes left' : 'seconds left',
    series: [
      {
        name: 'budget left',
        values: left.map((each) => Number((toNumber(each) / (isInMinutes ? 60 : 1)).toPrecision(4))),
      },
    ],
    alt: `The budget goes from ${durationText(start)} to ${durationText(end)}, ${outcome}.`,
  })
}

/** The points of a chart, each with the seconds that were spent by then. */
type Points = Pick<ChartData, 'title' | 'shape' | 'labels'> & { readonly spent: readonly Ratio[] }

/** The budget that was spent by each of 15 evenly spaced times in the window, labelled with their days or their times of day. */
function spentOverTime({ window, pieces, now }: ChartInput): Points {
  const length = toNumber(window.seconds) * 1000
  const from = window.kind === 'calendar' ? window.from : endOf(window, now) - length
  const zone = window.kind === 'calendar' ? window.zone : 'UTC'
  const points = Array.from({ length: POINTS }, (_, at) => Math.round(from + at * (length / (POINTS - 1))))
  const showsDays = length > 3 * DAY_MS
  const label = (ms: number): string => {
    const at = Temporal.Instant.fromEpochMilliseconds(ms).toZonedDateTimeISO(zone)
    return showsDays ? `${MONTHS[at.month - 1]} ${at.day}` : at.toPlainTime().toString({ smallestUnit: 'minute' })
  }
  const spentBy = (ms: number): Ratio =>
    sum(
      pieces.map(({ from, to, impact }) =>
        mul(ratio(Math.max(0, Math.min(Number(to), ms) - Number(from)), 1000), impact),
      ),
    )
  // What is still going on ends after the window does.
  const spent = points.with(-1, Number.POSITIVE_INFINITY).map(spentBy)
  return { title: 'Error budget left over the window', shape: 'line', labels: points.map(label), spent }
}

/** The budget that was spent before the first outage and after each one, as a running total. */
function spentByOutage({ counted }: ChartInput): Points {
  const spent = [ZERO]
  for (const { seconds, impact } of counted) spent.push(add(spent.at(-1) ?? ZERO, mul(seconds, impact)))
  const labels = ['before', ...counted.map((outage) => `after ${outageText(outage)}`)]
  return { title: 'Error budget left after each outage', shape: 'bar', labels, spent }
}

/** Charts how the `remaining` share of the budget falls at this burn rate, beside a rate of 1. `window` and `lasts` are seconds. */
export function burnChart(rate: Ratio, remaining: Ratio, window: Ratio, lasts: Ratio): Block {
  const span = Math.min(toNumber(window), toNumber(lasts) * 1.5)
  const at = Array.from({ length: BURN_POINTS }, (_, step) => (span * step) / (BURN_POINTS - 1))
  const left = (burning: number, seconds: number): number =>
    Number((100 * Math.max(0, toNumber(remaining) - (burning * seconds) / toNumber(window))).toPrecision(4))
  const { unit, size } = axisUnit(span)
  const start = equal(remaining, ONE) ? 'a full budget' : `the remaining ${shareText(remaining)} of the budget`
  return chart({
    title: 'Budget left at this rate',
    shape: 'line',
    unit: '% of budget',
    labels: at.map((seconds) => `${Number((seconds / size).toPrecision(2))}${unit}`),
    series: [
      { name: 'at this rate', values: at.map((seconds) => left(toNumber(rate), seconds)) },
      { name: 'at rate 1', values: at.map((seconds) => left(1, seconds)) },
    ],
    alt: `At a burn rate of ${numberText(rate)} ${start} is gone after ${durationText(lasts)}.`,
  })
}

function axisUnit(seconds: number): { unit: string; size: number } {
  if (seconds > 2 * DAY_SECONDS) return { unit: 'd', size: DAY_SECONDS }
  return seconds > 7200 ? { unit: 'h', size: 3600 } : { unit: 'm', size: 60 }
}
