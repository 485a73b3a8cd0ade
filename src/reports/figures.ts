// Counts a period's logged incidents, their downtime, and their times to detect and repair. It's all pure.
//
// "Across incidents" in docs/reference/counting.md has the rules.

import type { z } from 'zod'
import { detectionOf } from '../incidents/detection.ts'
import { isRunning, lengthOf, sizeOf, startOf } from '../record/size.ts'
import { downtime } from '../slos/ledger.ts'
import type { Incident } from '../store/record.ts'
import type { Ms } from '../store/schema.ts'
import type { Period } from '../values/budget-period.ts'
import { inPeriod, isCounted, isLogged, type Listed } from './rows.ts'
import { compareSpreads, type figuresAnswer, type Spread, summarizeTimes, type trendAnswer } from './spread.ts'

/** One incident, or those of a review that hit several services. The earliest comes first. */
export type Outage = readonly [Listed, ...Listed[]]

export interface PeriodFigures {
  readonly period: Period
  /** The logged and counted ones that began in the period. */
  readonly outages: readonly Outage[]
  /** How long anything was down in it, also because of an incident that began before. */
  readonly downtime: Ms
  readonly repair: Spread | undefined
  readonly detect: Spread | undefined
}

export const lengthSeen = ({ incident }: Listed, now: Ms): Ms => lengthOf(sizeOf(incident, 'seen', now))

export const endSeen = (incident: Incident, now: Ms): Ms => sizeOf(incident, 'seen', now).at(-1)?.to ?? now

const isTimed = ({ phases }: Incident): boolean => phases[0]?.kind === 'timed'

export function asOutages(rows: readonly Listed[]): Outage[] {
  const byReview = Map.groupBy(rows, ({ incident }) => incident.review)
  const hitSeveral = ({ incident, name }: Listed): boolean =>
    byReview.get(incident.review)?.some((other) => other.name !== name) ?? false
  return [...Map.groupBy(rows, (row) => (hitSeveral(row) ? row.incident.review : row)).values()].flatMap(
    ([first, ...rest]): Outage[] => (first ? [[first, ...rest]] : []),
  )
}

function timeToRepair(outage: Outage, now: Ms): Ms | undefined {
  if (outage.some(({ incident }) => isRunning(incident))) return undefined
  // Without a time of day, its start only stands for the day.
  if (!outage.every(({ incident }) => isTimed(incident))) return Math.max(...outage.map((row) => lengthSeen(row, now)))
  return Math.max(...outage.map(({ incident }) => endSeen(incident, now))) - startOf(outage[0].incident)
}

/** @param others the outages of the same review, since a detection belongs to the nearest */
function timeToDetect(outage: Outage, others: readonly Outage[]): Ms | undefined {
  const [{ incident, lines }] = outage
  if (!isTimed(incident) || lines.length === 0) return undefined
  const start = startOf(incident)
  const incidentsOf = (rows: readonly Listed[]): Incident[] => rows.map((row) => row.incident)
  const at = detectionOf({ incidents: incidentsOf(outage), all: incidentsOf(others.flat()), lines })?.happenedAt
  // An alert exactly at the start means that the real start was probably earlier.
  return at === undefined || at === start ? undefined : Math.max(0, at - start)
}

/** Separate incidents with the same times and note are one event, whose time goes into a mean once. */
function asEvents(outages: readonly Outage[]): Outage[][] {
  const events = Map.groupBy(outages, ([{ incident }]) =>
    isTimed(incident) && incident.note ? `${incident.startsAt} ${incident.endsAt} ${incident.note}` : incident.id,
  )
  return [...events.values()]
}

function spreadOf(events: readonly Outage[][], timeOf: (outage: Outage) => Ms | undefined): Spread | undefined {
  return summarizeTimes(events.flatMap((same) => same.map(timeOf).find((it) => it !== undefined) ?? []))
}

export function figuresIn(rows: readonly Listed[], period: Period, now: Ms): PeriodFigures {
  const counted = inPeriod(rows.filter(isLogged).filter(isCounted), period, now)
  const outages = asOutages(counted.filter(({ incident }) => startOf(incident) >= period.from))
  const byReview = Map.groupBy(outages, ([{ incident }]) => incident.review)
  const events = asEvents(outages)
  const spells = counted.flatMap(({ incident }) => sizeOf(incident, 'seen', now))
  return {
    period,
    outages,
    downtime: downtime(spells, period),
    repair: spreadOf(events, (outage) => timeToRepair(outage, now)),
    detect: spreadOf(events, (outage) => timeToDetect(outage, byReview.get(outage[0].incident.review) ?? [])),
  }
}

const inSeconds = (length: Ms | undefined): number | null => (length === undefined ? null : length / 1000)

export const figuresJson = ({ outages, downtime, repair, detect }: PeriodFigures): z.infer<typeof figuresAnswer> => ({
  count: outages.length,
  totalSeconds: downtime / 1000,
  meanSeconds: inSeconds(repair?.mean),
  medianSeconds: inSeconds(repair?.median),
  longestSeconds: inSeconds(repair?.longest),
  repairCount: repair?.count ?? 0,
  meanDetectSeconds: inSeconds(detect?.mean),
  medianDetectSeconds: inSeconds(detect?.median),
  detectCount: detect?.count ?? 0,
})

export const trendJson = (
  figures: PeriodFigures,
  before: PeriodFigures,
): Record<'repair' | 'detect', z.infer<typeof trendAnswer>> => ({
  repair: compareSpreads(figures.repair, before.repair),
  detect: compareSpreads(figures.detect, before.detect),
})
