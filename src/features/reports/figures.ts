// Counts a period's incidents, their downtime, and their times to detect and repair, and words those figures. It's all pure.
//
// "Across incidents" in docs/reference/counting.md has the rules.

import { z } from 'zod'
import { aboutText, countText, plural, roughly } from '../../lib/format/numbers.ts'
import { addUp } from '../../lib/lists.ts'
import { add, type Ratio, ratio, sum, toNumber } from '../../lib/math/rational.ts'
import type { Incident } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import type { Period } from '../../values/periods/period.ts'
import { detectionOf } from '../incidents/detection.ts'
import { minutesText } from '../incidents/views/story.ts'
import { lengthText } from '../record/describe.ts'
import { hasExactLength, hasSize, isOpen, lengthOf, mayOverlap, type Spell, sizeOf, startOf } from '../record/size.ts'
import { accountOf, isOnAnySlo } from '../slos/budget.ts'
import { downtime, spentBy, spentByTime } from '../slos/ledger.ts'
import { hasHadSchedule, periodTraffic, withSchedule } from '../slos/objective.ts'
import { incidentsOf, inPeriod, isCounted, isLogged, type Listed } from './rows.ts'

/** Times in milliseconds, and how many incidents they rest on. */
interface Spread {
  readonly count: number
  readonly mean: Ms
  readonly median: Ms
  readonly longest: Ms
}

function summarizeTimes(times: readonly Ms[]): Spread | undefined {
  const sorted = new Float64Array(times).sort()
  const count = sorted.length
  if (count === 0) return undefined
  return {
    count,
    mean: sorted.reduce((sum, each) => sum + each) / count,
    median: ((sorted[(count - 1) >> 1] ?? 0) + (sorted[count >> 1] ?? 0)) / 2,
    longest: sorted.at(-1) ?? 0,
  }
}

const seconds = z.number().nullable()

export const figuresAnswer = z.strictObject({
  count: z.number(),
  totalSeconds: z.number(),
  meanSeconds: seconds,
  medianSeconds: seconds,
  longestSeconds: seconds,
  /** How many incidents the times to repair rest on. */
  repairCount: z.number(),
  meanDetectSeconds: seconds,
  medianDetectSeconds: seconds,
  detectCount: z.number(),
})

/** A trend needs this many incidents in each period. With fewer, a single one decides the mean. */
const LEAST_FOR_TREND = 5
/** A change of less than this share is noise, and counts as "about the same". */
const LEAST_CHANGE = 0.1

const trendField = z.enum(['faster', 'slower', 'same', 'mixed', 'too-few'])
type Trend = z.infer<typeof trendField>
export const trendFields = z.strictObject({ repair: trendField, detect: trendField })

/** Says whether times got faster or slower. One long incident can move the mean alone, so the median has to agree. */
function compareSpreads(now: Spread | undefined, before: Spread | undefined): Trend {
  if (!now || !before || Math.min(now.count, before.count) < LEAST_FOR_TREND) return 'too-few'
  const change = (part: 'mean' | 'median'): number =>
    Math.abs(now[part] - before[part]) <= LEAST_CHANGE * before[part] ? 0 : Math.sign(now[part] - before[part])
  if (change('mean') !== change('median')) return 'mixed'
  if (change('mean') === 0) return 'same'
  return change('mean') < 0 ? 'faster' : 'slower'
}

export const TIMES = ['repair', 'detect'] as const
export type ResponseMetric = (typeof TIMES)[number]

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

export const isTimed = ({ phases }: Incident): boolean => phases[0]?.kind === 'timed'

/** Groups the rows of a review that hit several services into one outage. Any other row is an outage of its own. */
export function asOutages(rows: readonly Listed[]): Outage[] {
  const byReview = Map.groupBy(rows, ({ incident }) => incident.review)
  const hitSeveral = ({ incident, name }: Listed): boolean =>
    byReview.get(incident.review)?.some((other) => other.name !== name) ?? false
  const outages = Map.groupBy(rows, (row) => (hitSeveral(row) ? row.incident.review : row))
  return [...outages.values()] as [Listed, ...Listed[]][]
}

/** Whether it's over, and people know how long it lasted. */
export const hasFinalLength = ({ phases }: Incident): boolean =>
  phases.every((phase) => hasExactLength(phase) && !isOpen(phase))

function timeToRepair(outage: Outage, now: Ms): Ms | undefined {
  if (!outage.every(({ incident }) => hasFinalLength(incident))) return undefined
  // Without a time of day, its start only stands for the day.
  if (!outage.every(({ incident }) => isTimed(incident)))
    return Math.max(...outage.map((row) => lengthSeen(row, now)))
  return Math.max(...outage.map(({ incident }) => endSeen(incident, now))) - startOf(outage[0].incident)
}

/** The time from an outage's start to its detection. `others` are the outages of its review, as a detection belongs to the nearest. */
function timeToDetect(outage: Outage, others: readonly Outage[]): Ms | undefined {
  const [{ incident, entries }] = outage
  const [first] = incident.phases
  if (first?.kind !== 'timed' || first.lacksStart || entries.length === 0) return undefined
  const start = startOf(incident)
  const at = detectionOf({ incidents: incidentsOf(outage), all: incidentsOf(others.flat()), entries })?.happenedAt
  // An alert exactly at the start means that the real start was probably earlier.
  return at === undefined || at === start ? undefined : Math.max(0, at - start)
}

/** Groups separate incidents with the same times and note into one event, whose time goes into a mean once. */
function asEvents(outages: readonly Outage[]): Outage[][] {
  const events = Map.groupBy(outages, ([{ incident }]) =>
    isTimed(incident) && incident.note ? `${incident.startsAt} ${incident.endsAt} ${incident.note}` : incident.id,
  )
  return [...events.values()]
}

function spreadOf(events: readonly Outage[][], timeOf: (outage: Outage) => Ms | undefined): Spread | undefined {
  return summarizeTimes(events.flatMap((event) => event.map(timeOf).find((time) => time !== undefined) ?? []))
}

interface Down {
  readonly spells: readonly Spell[]
  readonly mayBeLonger: boolean
  readonly isWeighed: boolean
}

function downtimeOf(incident: Incident, now: Ms): Down {
  const { isLogged, toldBy } = incident
  return {
    spells: sizeOf(incident, now),
    mayBeLonger: !isLogged && !hasFinalLength(incident),
    isWeighed: isLogged || (hasSize(incident) && toldBy !== 'guest' && !isOnAnySlo(incident)),
  }
}

/** When each row was down. Without times of day, an unconfirmed outage may be a second account of another, so it adds no time. */
function downtimesOf(counted: readonly Listed[], now: Ms): Down[] {
  const incidents = incidentsOf(counted)
  const mayRepeat = (incident: Incident, at: number): boolean =>
    incidents.some(
      (other, nth) =>
        (other.isLogged || nth < at) && !(isTimed(incident) && isTimed(other)) && mayOverlap(incident, other),
    )
  return incidents.map((each, at) =>
    !each.isLogged && mayRepeat(each, at)
      ? { spells: [], mayBeLonger: true, isWeighed: false }
      : downtimeOf(each, now),
  )
}

/** The downtime with each outage weighed by its impact. One with a count of failed events weighs what that count has cost. */
function weightedDowntime(rows: readonly Listed[], down: readonly Down[], period: Period, now: Ms): Ms {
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
  const down = downtimesOf(counted, now)
  const spells = down.flatMap((each) => each.spells)
  return {
    outages,
    downtime: downtime(spells, period),
    weighted: weightedDowntime(counted, down, period, now),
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
  const times = [...Map.groupBy(rows.filter(isCounted), ({ slo }) => slo)].map(([slo, ofSlo]) => {
    const spells = downtimesOf(ofSlo, now).flatMap((each) => each.spells)
    return downtime(spells, slo ? withSchedule(slo, period, now) : period)
  })
  return addUp(times)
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
): z.infer<typeof trendFields> => ({
  repair: compareSpreads(figures.repair, before.repair),
  detect: compareSpreads(figures.detect, before.detect),
})

const incidentsText = (count: number): string => (count === 0 ? 'No incidents' : plural(count, 'incident'))

/** Such as "3 incidents logged" or "3 incidents (1 unconfirmed)". */
export function outagesText({ outages, logged }: PeriodFigures): string {
  const unconfirmed = outages.length - logged.outages.length
  if (unconfirmed <= 0) return `${incidentsText(outages.length)} logged`
  if (logged.outages.length === 0) return plural(outages.length, 'unconfirmed incident')
  return `${incidentsText(outages.length)} (${countText(unconfirmed)} unconfirmed)`
}

/** Words a total: exactly if all of it is logged, with "about" and two digits if not, and with "at least" if it may be more. */
function totalText(total: Ms, logged: Ms, mayBeMore: boolean, exactText: (length: Ms) => string): string {
  if (mayBeMore) return `at least ${total === logged ? exactText(total) : lengthText(total)}`
  return total === logged ? exactText(total) : `about ${aboutText(roughly(ratio(total, 1000)))}`
}

/** Such as "47 minutes", "about 50 minutes" or "at least 47 minutes". Empty if nothing was down. */
export function downtimeText({ downtime, logged, mayBeLonger }: PeriodFigures): string {
  if (downtime === 0) return mayBeLonger ? 'an unknown time' : ''
  return totalText(downtime, logged.downtime, mayBeLonger, lengthText)
}

/** Such as " (47 minutes down)". */
export const downText = (figures: PeriodFigures): string =>
  downtimeText(figures) && ` (${downtimeText(figures)} down)`

/** Such as "47 minutes down" or "the same as 14 minutes fully down". Empty if nothing was down. */
export function weightedText(figures: PeriodFigures): string {
  const { downtime, weighted, logged, mayBeLonger, isAllWeighed } = figures
  if (weighted === downtime) return downtimeText(figures) && `${downtimeText(figures)} down`
  if (weighted === 0 && !isAllWeighed) return `${downtimeText(figures)} of unconfirmed trouble`
  return `the same as ${totalText(weighted, logged.weighted, mayBeLonger || !isAllWeighed, minutesText)} fully down`
}

/** Such as "Time to repair: mean 30 minutes, median 20 minutes, longest 1 hour (3 incidents)." */
export function spreadText(time: ResponseMetric, figures: PeriodFigures): string {
  const spread = figures[time]
  if (!spread && time === 'repair')
    return "I can't tell the time to repair, because no incident has a known start and end."
  if (!spread) return "I can't tell the time to detect, because no review has a detection after its start."
  const { count, mean, median, longest } = spread
  const all = figures.outages.length
  const among = count < all ? `${countText(count)} of ${plural(all, 'incident')}` : plural(count, 'incident')
  if (count === 1) return `Time to ${time}: ${lengthText(mean)} (${among}).`
  return `Time to ${time}: mean ${lengthText(mean)}, median ${lengthText(median)}, longest ${lengthText(longest)} (${among}).`
}

const meanText = ({ mean, count }: Spread, { period }: PeriodFigures): string =>
  `${lengthText(mean)} ${period.text} (${plural(count, 'incident')})`

export function comparedText(time: ResponseMetric, figures: PeriodFigures, before: PeriodFigures): string {
  const current = figures[time]
  const earlier = before[time]
  if (!current && earlier)
    return `No incident ${figures.period.text} has a time to ${time}. The mean was ${meanText(earlier, before)}.`
  if (!current) return `No incident of either period has a time to ${time}.`
  const lead = `Mean time to ${time}: ${meanText(current, figures)}`
  if (!earlier) return `${lead}, with none ${before.period.text} to compare.`
  return `${lead}, against ${meanText(earlier, before)}. ${TRENDS[compareSpreads(current, earlier)]}`
}

/** Such as "4 (2 hours down) in October 2026". */
export function countAndDowntimeText(figures: PeriodFigures, down = downText(figures)): string {
  const { outages, period } = figures
  const count = outages.length > 0 ? countText(outages.length) : 'none'
  return `${count}${down} ${period.text}`
}

const TRENDS: Readonly<Record<Trend, string>> = {
  faster: "That's faster.",
  slower: "That's slower.",
  same: "That's about the same.",
  mixed: "Mean and median disagree, so there's no clear trend.",
  'too-few': "That's too few to call a trend, which takes five incidents in each period.",
}
