// The figures of a period's incidents: how many, how long they took to detect and to repair, and whether that's a trend.

import type { z } from 'zod'
import { type SeenPhase, seenPhase } from '../../../assistant/talk/reading/seen.ts'
import { plural } from '../../../format/numbers.ts'
import { timeToRecover } from '../../../imports/flat-incident.ts'
import {
  compareSpreads,
  type figuresAnswer,
  type ResponseMetric,
  type Spread,
  summarizeTimes,
  TRENDS,
} from '../../../reports/spread.ts'
import type { Ms } from '../../../store/schema.ts'
import type { Period } from '../../../values/budget-period.ts'
import type { Incident } from '../../store/slos.ts'
import { tookText } from '../slo/incident.ts'
import { byOutage, countedOnce, incidentsOf, type TotalledRecord } from '../slo/incidents/record.ts'
import { inOrder, periodDowntime } from '../slo/ledger.ts'
import { chatSizeOf, seenIncident, seenLength } from '../slo/seen.ts'
import { hasVagueTimes, lengthRangeText } from '../slo/size-text.ts'

export interface PeriodStats {
  readonly period: Period
  /**
   * The unplanned incidents that began in the period, with only one incident for an outage of several services.
   * `impacts` keeps every service's incident.
   */
  readonly began: readonly TotalledRecord[]
  readonly impacts: readonly TotalledRecord[]
  /** The number of outages. An outage that hit several SLOs is several incidents, but its times count once. */
  readonly outages: number
  /**
   * How long anything was down. An incident that began before the period adds to the downtime, but its times to detect
   * and repair belong to the earlier period.
   */
  readonly downtime: Ms
  /** The same with vague outages at their shortest and their longest. */
  readonly downtimeRange: readonly [Ms, Ms]
  /** The same with each at the length that people saw. It's a bound if they didn't see all of one. */
  readonly seenDowntime: { readonly length: Ms; readonly isBound: boolean }
  /** The times to repair, from an outage's first start to its last end. Running and vague ones are left out. */
  readonly repair: Spread | undefined
  readonly detect: Spread | undefined
}

function seenDowntime(incidents: readonly Incident[], period: Period, now: Ms): PeriodStats['seenDowntime'] {
  const sizes = incidents.map((each) => (each.planned ? undefined : chatSizeOf(each, now)))
  const seen = incidents.map((each, at) => (sizes[at] ? seenIncident(sizes[at], 'low', 100) : each))
  const isWhole = ({ length, isPartial }: SeenPhase): boolean =>
    length !== undefined && length[0] === length[1] && !isPartial
  const isBound = sizes.some((size) => size && !size.phases.map(seenPhase).every(isWhole))
  return { length: periodDowntime(inOrder(seen), period, now), isBound }
}

/**
 * Works out a period's counts, its downtime, and its times to detect and repair.
 * @param records the incidents that touch the period, the earliest first
 */
export function periodFigures(records: readonly TotalledRecord[], period: Period, now: Ms): PeriodStats {
  const incidents = incidentsOf(records)
  const impacts = records.filter(({ startsAt, incident }) => startsAt >= period.from && !incident.planned)
  const outages = byOutage(impacts)
  const repairTime = (all: (typeof outages)[number]): Ms[] =>
    all.some(
      ({ incident: { endsAt, size } }) =>
        endsAt === null || hasVagueTimes(size?.phases ?? []) || (size && !seenLength(size)),
    )
      ? []
      : [Math.max(...all.map((each) => each.startsAt - all[0].startsAt + timeToRecover(each.incident, now)))]
  const downtime = periodDowntime(incidents, period, now)
  const downtimeAt = (bound: 'least' | 'most'): Ms =>
    periodDowntime(inOrder(incidents.map((each) => each.size?.[bound] ?? each)), period, now)
  return {
    period,
    outages: outages.length,
    began: countedOnce(impacts),
    impacts,
    downtime,
    downtimeRange: incidents.some(({ size }) => size?.isVague)
      ? [downtimeAt('least'), downtimeAt('most')]
      : [downtime, downtime],
    seenDowntime: seenDowntime(incidents, period, now),
    repair: summarizeTimes(outages.flatMap(repairTime)),
    detect: summarizeTimes(
      outages.flatMap((all) => all.find((each) => each.timeToDetect !== undefined)?.timeToDetect ?? []),
    ),
  }
}

/** Such as "47 minutes". Vague outages count with what people saw of them. */
export function downtimeText({ seenDowntime: { length, isBound } }: Pick<PeriodStats, 'seenDowntime'>): string {
  return isBound && length < 60_000 ? 'an unknown time' : lengthRangeText(length, isBound ? undefined : length)
}

export function figureFields({ began, downtime, repair, detect }: PeriodStats): z.infer<typeof figuresAnswer> {
  const inSeconds = (ms: Ms | undefined): number | null => (ms === undefined ? null : ms / 1000)
  return {
    count: began.length,
    totalSeconds: downtime / 1000,
    meanSeconds: inSeconds(repair?.mean),
    medianSeconds: inSeconds(repair?.median),
    longestSeconds: inSeconds(repair?.longest),
    repairCount: repair?.count ?? 0,
    meanDetectSeconds: inSeconds(detect?.mean),
    medianDetectSeconds: inSeconds(detect?.median),
    detectCount: detect?.count ?? 0,
  }
}

/** Explains how an outage that hit several SLOs is counted. Empty if there was none. */
export const outagesText = ({ began, impacts, outages }: PeriodStats): string =>
  outages < began.length
    ? `Some hit several SLOs at once, so that's ${plural(outages, 'outage')}, and the times count each once.`
    : impacts.length > began.length
      ? 'An incident that hit several services counts once.'
      : ''

/** Describes a mean time, as in "9 minutes in November 2026 (3 incidents)". */
const meanText = ({ mean, count }: Spread, period: Period | false): string =>
  `${tookText(mean)}${period ? ` ${period.text}` : ''} (${plural(count, 'incident')})`

/**
 * Compares a mean time with that of the period before, as in "Mean time to detect: 9 minutes (6 incidents), against 14
 * minutes (8 incidents). That's faster." With `isFirst`, for a reply's first line, the text also names the periods.
 */
export function comparedText(time: ResponseMetric, now: PeriodStats, before: PeriodStats, isFirst = false): string {
  const [current, other] = [now[time], before[time]]
  if (!current)
    return other
      ? `No incident ${now.period.text} has a time to ${time}. The mean was ${meanText(other, before.period)}.`
      : `No incident of either period has a time to ${time}.`
  const lead = `Mean time to ${time}: ${meanText(current, isFirst && now.period)}`
  if (!other) return `${lead}, with none ${before.period.text} to compare.`
  const trend = compareSpreads(current, other)
  const medians = trend === 'mixed' ? ` The medians are ${tookText(current.median)} and ${tookText(other.median)}.` : ''
  return `${lead}, against ${meanText(other, isFirst && before.period)}.${medians} ${TRENDS[trend]}`
}

/** Vague outages tend to be the long ones, so a mean of only half of all would mislead. */
export const areOftenVague = ({ began }: PeriodStats): boolean =>
  began.length > 0 &&
  2 * began.filter(({ incident: { size } }) => size?.isVague && hasVagueTimes(size.phases)).length >= began.length
