// What a reliability report holds, and its headline and summary, which chat and the page share.

import { quoted } from '../../../declarations/refusal.ts'
import { compact } from '../../../declarations/reply.ts'
import type { Clock } from '../../../declarations/values.ts'
import { countText, plural } from '../../../format/numbers.ts'
import { listText } from '../../../format/text.ts'
import type { Ms, ReviewLine } from '../../../store/schema.ts'
import { tookText } from '../../slo/incident.ts'
import { type BudgetStatus, isLogged, trackedSince } from '../../slo/ledger.ts'
import { hasVagueTimes, lengthRangeText } from '../../slo/size-text.ts'
import type { PastOutage } from '../record/channel.ts'
import { compareSpreads, type PeriodStats, TIMES } from './figures.ts'
import type { PastIncident } from './load-period.ts'
import type { RecurringCause } from './recurring.ts'
import { resultOf } from './report-rows.ts'

export interface ReportMonth {
  /** "2026-11" */
  readonly id: string
  readonly figures: PeriodStats
}

export interface ReportDecisions {
  /** One for each decision. */
  readonly lines: readonly string[]
  /** For each SLO that is only met because of one. */
  readonly admissions: readonly string[]
}

export interface ReliabilityReport {
  /** The period's name, such as "2026-11", "2026-Q4" or "2026". */
  readonly id: string
  readonly unit: 'month' | 'quarter' | 'half' | 'year'
  readonly clock: Clock
  /** Where each SLO stands, the worst first. */
  readonly budgetStatuses: readonly BudgetStatus[]
  readonly figures: PeriodStats
  readonly before: PeriodStats
  /** Empty for a month or a quarter. */
  readonly months: readonly ReportMonth[]
  readonly planned: number
  readonly decisions: ReportDecisions
  /** The unconfirmed outages that no figure counts. */
  readonly uncounted: readonly PastOutage[]
  readonly recurring: readonly RecurringCause[]
  /** The actions that are open today, whichever period the report is for. */
  readonly open: readonly ReviewLine[]
  readonly overdue: readonly ReviewLine[]
  readonly unreviewed: readonly PastIncident[]
}

export const periodName = ({ period }: PeriodStats): string => period.name ?? period.text
export const reportTime = ({ clock }: ReliabilityReport): Ms => clock.now.epochMilliseconds
export const isRunning = (report: ReliabilityReport): boolean => report.figures.period.to > reportTime(report)

const MOST_NAMES = 3

export function fewText(names: readonly string[]): string {
  const more = names.length - MOST_NAMES
  return listText(more > 1 ? [...names.slice(0, MOST_NAMES), `${more} more`] : names)
}

/** Words the report's headline, as in "November 2026: checkout was over budget; search was within budget." */
export function headline(report: ReliabilityReport): string {
  const { budgetStatuses, figures } = report
  const names = (group: readonly BudgetStatus[]): string => fewText(group.map(({ slo }) => slo.name))
  const { met = [], missed = [], open = [], unknown = [], untracked = [] } = Object.groupBy(budgetStatuses, resultOf)
  const verb = (group: readonly BudgetStatus[]): string =>
    (isRunning(report) ? ['is', 'are'] : ['was', 'were'])[Number(group.length > 1)] ?? ''
  const all = met.length === 2 ? 'both SLOs' : `all ${met.length} SLOs`
  const parts = compact([
    missed.length > 0 && `${names(missed)} ${verb(missed)} over budget`,
    open.length > 0 && `${names(open)} may ${isRunning(report) ? 'be' : 'have been'} over budget`,
    met.length > 0 &&
      `${met.length > 1 && met.length === budgetStatuses.length ? all : names(met)} ${verb(met)} within budget`,
    unknown.length > 0 && `I have no numbers for ${names(unknown)}`,
    untracked.length > 0 && `nothing is logged for ${names(untracked)}, which you only saved later`,
  ])
  const result = `${periodName(figures)}${isRunning(report) ? ' so far' : ''}: ${parts.join('; ')}.`
  return [result, ...report.decisions.admissions].join(' ')
}

/** Says once where the figures come from, with a space before it. */
function originText(incidents: readonly PastIncident[]): string {
  const count = incidents.filter(({ proposed }) => proposed).length
  if (count === 0) return ''
  const which = count === incidents.length ? 'The figures' : `The figures for ${countText(count)} of them`
  return ` ${which} come from chat, and are unconfirmed.`
}

/** Vague outages tend to be the long ones, so a mean of only half of all would mislead. */
export const areOftenVague = ({ began }: PeriodStats): boolean =>
  began.length > 0 && 2 * began.filter(({ size }) => size?.isVague && hasVagueTimes(size.phases)).length >= began.length

export function summaryLines(report: ReliabilityReport): readonly string[] {
  const { figures, before, recurring, overdue, unreviewed } = report
  const down = ({ downtime, downtimeRange, began }: PeriodStats): string =>
    downtime > 0 ? ` (${lengthRangeText(...downtimeRange)} ${began.every(isLogged) ? 'down' : 'in all'})` : ''
  const trends = TIMES.flatMap((time) => {
    const current = figures[time]
    const trend = compareSpreads(current, before[time])
    const change = trend === 'faster' || trend === 'slower' ? `, ${trend} than before` : ''
    if (!current || areOftenVague(figures)) return []
    return ` ${current.count > 1 ? 'Mean time' : 'Time'} to ${time}: ${tookText(current.mean)} (${plural(current.count, 'incident')})${change}.`
  })
  const count = figures.began.length
  const earlier = before.began.length
  const logged = `${count > 0 ? plural(count, 'incident') : 'No incidents'}${figures.began.every(isLogged) ? ' logged' : ''}${down(figures)}`
  // A time before the first SLO wasn't free of incidents, for all we know.
  const wasTracked = report.budgetStatuses.some((each) => trackedSince(each) <= before.period.from)
  const none = wasTracked ? `, and none in ${periodName(before)}${count > 0 ? '' : ' either'}` : ''
  const against = `, against ${countText(earlier)}${down(before)} in ${isRunning(report) ? 'all of ' : ''}${periodName(before)}`
  const compared = earlier > 0 ? against : none
  const causes = recurring.filter(({ isOfNotes, isAlike }) => isAlike || !isOfNotes)
  const owed = compact([
    causes[0] &&
      `${plural(causes.length, 'cause')} came back (${causes.length > 1 ? 'most often ' : ''}${quoted(causes[0].name, 50)})`,
    overdue.length > 0 && `${plural(overdue.length, 'action is', 'actions are')} overdue`,
    unreviewed.length > 0 && `${plural(unreviewed.length, 'incident has', 'incidents have')} no review`,
  ])
  return compact([
    `${logged}${compared}.${originText(figures.began)}${trends.join('')}`,
    owed.length > 0 && `${listText(owed)}.`,
  ])
}
