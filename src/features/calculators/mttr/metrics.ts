// Incident metrics: MTTD, MTTA and the four meanings of MTTR, each as mean and median, from lengths or times that are pasted.
// For example, `/calc incidents MTTR of 12m 30m 2h` gives 54 minutes. list.ts parses what is pasted.

import { z } from 'zod'
import { needed } from '../../../core/option.ts'
import { chart, table } from '../../../core/replies/blocks.ts'
import { type Block, bold, text } from '../../../core/reply.ts'
import { durationText, limitText, plural, spanText } from '../../../lib/format/numbers.ts'
import { listText } from '../../../lib/format/text.ts'
import { type Ratio, ratio, round, toNumber } from '../../../lib/math/rational.ts'
import { type Summary, summary } from '../../budgets/math/outages.ts'
import { refusal } from '../../budgets/replies/calculation.ts'
import { calculator } from '../calculator.ts'
import { EXAMPLE, incidentList } from './list.ts'
import type { Milestone, MilestoneTimes } from './milestones.ts'

const LEAST_FOR_TREND = 30
const MOST_BARS = 16
const MOST_TERMS = 6

interface MetricDefinition {
  readonly name: string
  readonly from: readonly Milestone[]
  readonly to: readonly Milestone[]
}

/** Of several moments the first that is known. The R of MTTR is the last four. */
const METRICS: readonly MetricDefinition[] = [
  { name: 'MTTD', from: ['started'], to: ['detected'] },
  { name: 'MTTA', from: ['detected'], to: ['acknowledged'] },
  { name: 'MTTR, recovery', from: ['started'], to: ['mitigated', 'resolved'] },
  { name: 'MTTR, respond', from: ['detected'], to: ['mitigated', 'resolved'] },
  { name: 'MTTR, repair', from: ['acknowledged'], to: ['mitigated', 'resolved'] },
  { name: 'MTTR, resolve', from: ['started', 'detected'], to: ['resolved'] },
]
/** The answer leads with the first of these that's known, which is the nearest to what users felt. */
const MAIN_METRICS = ['MTTR, recovery', 'MTTR, respond', 'MTTR, repair', 'MTTR, resolve', 'MTTD', 'MTTA']

interface Measured extends Summary {
  readonly name: string
  /** Between which milestones it was measured: "started to resolved". Plain lengths have none. */
  readonly clock?: string
}

export const incidents = calculator({
  name: 'incidents',
  about: 'MTTD, MTTA, MTTR as mean and median, from durations or times of incidents',
  explains: 'mttr',
  options: {
    list: needed(
      incidentList,
      'Durations, 12m 30m 2h, or lines with detected, acknowledged, mitigated, resolved times',
      'How long did each incident last?',
    ),
  },
  asked: [
    'mttr of 12m 30m 2h',
    'calculate our mttr from these incidents',
    'mean time to recovery of 12m, 45m and 3h',
    'what is the median incident length of 10m 20m 4h',
    'average time to repair of 20m 35m 1h',
    'mttd and mtta from incident timestamps',
    'our incidents took 12, 30 and 120 min, what is the mttr',
    'mtta of 3m 5m 9m',
    'compute mean and median from incident durations',
    'incident metrics from a csv',
    'p90 of our outage lengths 5m 7m 12m 90m',
    'how long do we take to resolve incidents on average',
  ],
  examples: [
    EXAMPLE,
    '/calc incidents 12, 30 and 120 min',
    '/calc incidents started 14:00 detected 14:02 acknowledged 14:05 mitigated 14:30 resolved 14:49',
  ],
  answer: {
    incidents: z.number(),
    metrics: z.array(
      z.strictObject({
        metric: z.string(),
        n: z.number(),
        meanSeconds: z.number(),
        medianSeconds: z.number(),
        p90Seconds: z.number(),
        maxSeconds: z.number(),
      }),
    ),
  },
  run({ list: pasted }) {
    const lengths = pasted.basis === 'lengths' ? pasted.list : undefined
    const timelines = pasted.basis === 'times' ? pasted.list : undefined
    const measured =
      pasted.basis === 'lengths'
        ? measureLengths(pasted.list, pasted.metric?.toUpperCase())
        : measureTimes(pasted.list)
    const main =
      MAIN_METRICS.flatMap((name) => measured.find((metric) => metric.name === name) ?? [])[0] ?? measured[0]
    if (!main)
      throw refusal(
        'bad-times',
        'I need a start and an end, such as detected and resolved, or started and mitigated.',
      )
    const { n, mean, sum } = main
    // A short list is repeated, so that "2h 30m 12m" shows as the two lengths that it is.
    const terms = n > 1 && n <= MOST_TERMS ? lengths : undefined
    return {
      blocks: [
        timelines?.length === 1 ? oneIncidentText(measured, timelines[0]?.taken) : averageText(main, measured, terms),
        table({
          caption: 'Incident metrics, mean and median',
          head: ['metric', 'n', 'mean', 'median', 'p90', 'max'],
          rows: measured.map((metric) => [
            metric.clock ? `${metric.name} (${metric.clock})` : metric.name,
            String(metric.n),
            ...[metric.mean, metric.median, metric.p90, metric.max].map(durationText),
          ]),
        }),
        lengths && n >= 3 && n <= MOST_BARS && lengthsChart(lengths, main),
      ],
      formula: [
        `mean = ${terms ? `(${terms.map(durationText).join(' + ')})` : durationText(sum)} / ${n} = ${durationText(mean)}`,
      ],
      assumes: [
        lengths
          ? 'all durations were measured the same way (the R in MTTR can mean repair, recovery, respond or resolve)'
          : 'times without a zone are all in the same one',
        timelines?.every(({ mitigated }) => mitigated === undefined) &&
          'each incident was mitigated when it was resolved',
        'one long incident moves the mean and not the median',
        n < LEAST_FOR_TREND
          ? `${plural(n, 'incident is', 'incidents are')} too few to show a trend`
          : 'a change between periods can still be chance',
      ],
      sources: ['davidovic', 'incident-metrics'],
      answer: {
        incidents: pasted.list.length,
        metrics: measured.map((metric) => ({
          metric: metric.name,
          n: metric.n,
          meanSeconds: metric.mean,
          medianSeconds: metric.median,
          p90Seconds: metric.p90,
          maxSeconds: metric.max,
        })),
      },
    }
  },
})

/** "MTTR 54 minutes over 3 incidents", with the MTTD and the median. `terms` are the lengths, if they're to be repeated. */
function averageText(main: Measured, measured: readonly Measured[], terms: readonly Ratio[] | undefined): Block {
  const { n, mean, median, max } = main
  const basis = terms ? listText(terms.map(spanText)) : main.clock
  const detection = measured.find((metric) => metric.name === 'MTTD' && metric !== main)
  return text(
    bold(`${main.name.replace(/,.*/, '')} ${limitText(mean, round)}`),
    ` over ${plural(n, 'incident')}${basis ? ` (${basis})` : ''}.`,
    detection &&
      ` MTTD is ${limitText(detection.mean, round)}${detection.n < n ? ` for the ${detection.n} with a detection` : ''}.`,
    n > 2 && `\nThe median is ${limitText(median, round)}${terms ? '' : ` and the longest took ${spanText(max)}`}.`,
  )
}

const VERBS: Readonly<Record<string, string>> = {
  MTTD: 'detect',
  MTTA: 'acknowledge',
  'MTTR, recovery': 'recover',
}

/** One incident has no mean, so this says how long each step took. */
function oneIncidentText(measured: readonly Measured[], taken: readonly string[] = []): Block {
  const steps = measured.flatMap(({ name, mean }) => (VERBS[name] ? `${spanText(mean)} to ${VERBS[name]}` : []))
  const [firstMetric = ''] = measured.map(({ name, mean }) => `${name} ${spanText(mean)}`)
  return text(
    bold(steps.join(', ') || firstMetric),
    taken.length > 0
      ? `. I counted from ${taken.map((line) => `“${line}”`).join(' to ')}.`
      : ". That's one incident, so give me more if you want a mean.",
  )
}

const lengthsChart = (lengths: readonly Ratio[], { mean, median }: Summary): Block =>
  chart({
    title: 'Length of each incident',
    shape: 'bar',
    unit: 'min',
    labels: lengths.map((_, at) => `#${at + 1}`),
    series: [{ name: 'length', values: lengths.map((length) => Number((toNumber(length) / 60).toPrecision(4))) }],
    alt: `The mean is ${durationText(mean)} and the median ${durationText(median)}.`,
  })

/** The mean, median and other figures of plain lengths, as a list of one metric. */
function measureLengths(lengths: readonly Ratio[], name = 'Mean length'): Measured[] {
  const figures = summary(lengths)
  return figures ? [{ name, ...figures }] : []
}

/** Works out each metric over the incidents that have both of its milestones. */
const measureTimes = (timelines: readonly MilestoneTimes[]): Measured[] =>
  METRICS.flatMap((metric) => {
    const spans = timelines.flatMap((times) => spanOf(metric, times) ?? [])
    const figures = summary(spans.map(({ seconds }) => seconds))
    const [clock = '', otherClock] = new Set(spans.map((span) => span.clock))
    return figures ? [{ name: metric.name, clock: otherClock ? 'mixed' : clock, ...figures }] : []
  })

/** The seconds between a metric's two milestones in one incident, and their names ("started to detected"). Undefined if it lacks one. */
function spanOf(
  { from, to }: MetricDefinition,
  times: MilestoneTimes,
): { clock: string; seconds: Ratio } | undefined {
  const isKnown = (milestone: Milestone): boolean => times[milestone] !== undefined
  const start = from.find(isKnown)
  const end = to.find(isKnown)
  if (!start || !end) return undefined
  const seconds = (times[end] ?? 0) - (times[start] ?? 0)
  return { clock: `${start} to ${end}`, seconds: ratio(Math.round(seconds * 1000), 1000) }
}
