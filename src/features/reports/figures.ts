// Counts a period's incidents, their downtime, and their times to detect and repair. It's all pure.
//
// "Across incidents" in docs/reference/counting.md has the rules.

import type { z } from 'zod'
import { add, type Ratio, sum, toNumber } from '../../lib/math/rational.ts'
import type { Incident } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import type { Period } from '../../values/budget-period.ts'
import { detectionOf } from '../incidents/detection.ts'
import { hasExactLength, hasSize, isOpen, lengthOf, mayOverlap, type Spell, sizeOf, startOf } from '../record/size.ts'
import { accountOf, isOnAnySlo } from '../slos/budget.ts'
import { downtime, spentBy, spentByTime } from '../slos/ledger.ts'
import { hasHadSchedule, periodTraffic, withSchedule } from '../slos/objective.ts'
import { inPeriod, isCounted, isLogged, type Listed } from './rows.ts'
import { compareSpreads, type figuresAnswer, type Spread, summarizeTimes, type trendAnswer } from './spread.ts'

/** One incident, or those of a review that hit several services. The earliest comes first. */
export type Outage = readonly [Listed, ...Listed[]]

interface Totals {
  /** The counted ones that began in the period. */
  readonly outages: readonly Outage[]
  /** How long anything was down in it, also because of an incident that began before. */
  readonly downtime: Ms
  /** That time with each outage weighed by its share. It only has the outages that a budget would count. */
  readonly weighted: Ms
  /** Nobody saw all of some outage, so the downtime may be longer. */
  readonly mayBeLonger: boolean
  /** Whether `weighted` has all outages. */
  readonly isAllWeighed: boolean
  readonly repair: Spread | undefined
  readonly detect: Spread | undefined
}

/** They count unconfirmed outages too. */
export interface PeriodFigures extends Totals {
  readonly period: Period
  /** Only what's logged, for the JSON. */
  readonly logged: Totals
}

export const lengthSeen = ({ incident }: Listed, now: Ms): Ms => lengthOf(sizeOf(incident, now))

export const endSeen = (incident: Incident, now: Ms): Ms => sizeOf(incident, now).at(-1)?.to ?? now

const isTimed = ({ phases }: Incident): boolean => phases[0]?.kind === 'timed'

export function asOutages(rows: readonly Listed[]): Outage[] {
  const byReview = Map.groupBy(rows, ({ incident }) => incident.review)
  const hitSeveral = ({ incident, name }: Listed): boolean =>
    byReview.get(incident.review)?.some((other) => other.name !== name) ?? false
  return [...Map.groupBy(rows, (row) => (hitSeveral(row) ? row.incident.review : row)).values()].flatMap(
    ([first, ...rest]): Outage[] => (first ? [[first, ...rest]] : []),
  )
}

/** Whether it's over, and people know how long it lasted. */
export const hasFinalLength = ({ phases }: Incident): boolean =>
  phases.every((phase) => hasExactLength(phase) && !isOpen(phase))

function timeToRepair(outage: Outage, now: Ms): Ms | undefined {
  if (!outage.every(({ incident }) => hasFinalLength(incident))) return undefined
  // Without a time of day, its start only stands for the day.
  if (!outage.every(({ incident }) => isTimed(incident))) return Math.max(...outage.map((row) => lengthSeen(row, now)))
  return Math.max(...outage.map(({ incident }) => endSeen(incident, now))) - startOf(outage[0].incident)
}

/** @param others the outages of the same review, since a detection belongs to the nearest */
function timeToDetect(outage: Outage, others: readonly Outage[]): Ms | undefined {
  const [{ incident, entries }] = outage
  const [first] = incident.phases
  if (first?.kind !== 'timed' || first.lacksStart || entries.length === 0) return undefined
  const start = startOf(incident)
  const incidentsOf = (rows: readonly Listed[]): Incident[] => rows.map((row) => row.incident)
  const at = detectionOf({ incidents: incidentsOf(outage), all: incidentsOf(others.flat()), entries })?.happenedAt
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

interface Down {
  readonly spells: readonly Spell[]
  readonly mayBeLonger: boolean
  readonly isWeighed: boolean
}

function downOf(incident: Incident, now: Ms): Down {
  const { isLogged, toldBy } = incident
  return {
    spells: sizeOf(incident, now),
    mayBeLonger: !isLogged && !hasFinalLength(incident),
    isWeighed: isLogged || (hasSize(incident) && toldBy !== 'guest' && !isOnAnySlo(incident)),
  }
}

/** Only times of day show an overlap. Without them, an unconfirmed outage may be a second account of another. */
function downIn(counted: readonly Listed[], now: Ms): Down[] {
  const incidents = counted.map(({ incident }) => incident)
  const mayRepeat = (incident: Incident, at: number): boolean =>
    incidents.some(
      (other, nth) =>
        (other.isLogged || nth < at) && !(isTimed(incident) && isTimed(other)) && mayOverlap(incident, other),
    )
  return incidents.map((each, at) =>
    !each.isLogged && mayRepeat(each, at) ? { spells: [], mayBeLonger: true, isWeighed: false } : downOf(each, now),
  )
}

/** An outage with a count of failed events weighs what that count has cost, whatever its share is. */
function weigh(rows: readonly Listed[], down: readonly Down[], period: Period, now: Ms): Ms {
  const byShare: Spell[] = []
  const byCount: Ratio[] = []
  for (const [at, { incident, slo }] of rows.entries()) {
    const { spells, isWeighed } = down[at] as Down
    if (!isWeighed) continue
    const traffic = slo && incident.failed !== null ? periodTraffic(slo, period, now) : undefined
    if (traffic) byCount.push(spentBy([accountOf(incident, now)], { period, traffic }))
    else byShare.push(...spells)
  }
  return Math.round(1000 * toNumber(add(spentByTime(byShare, period), sum(byCount))))
}

function totalsOf(counted: readonly Listed[], period: Period, now: Ms): Totals {
  const outages = asOutages(counted.filter(({ incident }) => startOf(incident) >= period.from))
  const byReview = Map.groupBy(outages, ([{ incident }]) => incident.review)
  const events = asEvents(outages)
  const down = downIn(counted, now)
  const spells = down.flatMap((each) => each.spells)
  return {
    outages,
    downtime: downtime(spells, period),
    weighted: weigh(counted, down, period, now),
    mayBeLonger: down.some((each) => each.mayBeLonger),
    isAllWeighed: down.every((each) => each.isWeighed),
    repair: spreadOf(events, (outage) => timeToRepair(outage, now)),
    detect: spreadOf(events, (outage) => timeToDetect(outage, byReview.get(outage[0].incident.review) ?? [])),
  }
}

export function figuresIn(rows: readonly Listed[], period: Period, now: Ms): PeriodFigures {
  const counted = inPeriod(rows.filter(isCounted), period, now)
  const all = totalsOf(counted, period, now)
  return { ...all, period, logged: counted.every(isLogged) ? all : totalsOf(counted.filter(isLogged), period, now) }
}

/** The downtime in the SLOs' counted time, added up over the SLOs. Undefined if none of them has a schedule. */
export function countedDowntime(rows: readonly Listed[], period: Period, now: Ms): Ms | undefined {
  if (!rows.some(({ slo }) => slo && hasHadSchedule(slo))) return undefined
  const times = [...Map.groupBy(rows.filter(isCounted), ({ slo }) => slo)].map(([slo, own]) => {
    const spells = downIn(own, now).flatMap((each) => each.spells)
    return downtime(spells, slo ? withSchedule(slo, period, now) : period)
  })
  return times.reduce((total, time) => total + time, 0)
}

const inSeconds = (length: Ms | undefined): number | null => (length === undefined ? null : length / 1000)

export const figuresJson = ({
  logged: { outages, downtime, repair, detect },
}: PeriodFigures): z.infer<typeof figuresAnswer> => ({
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
  { logged: figures }: PeriodFigures,
  { logged: before }: PeriodFigures,
): Record<'repair' | 'detect', z.infer<typeof trendAnswer>> => ({
  repair: compareSpreads(figures.repair, before.repair),
  detect: compareSpreads(figures.detect, before.detect),
})
