// Words the reliability report's page, as Markdown.

import { type Block, bold, compact, heading, list, type Maybe, spans, text } from '../../../declarations/reply.ts'
import { countText, plural } from '../../../format/numbers.ts'
import { capitalized, listText, shortened } from '../../../format/text.ts'
import { zoneLabel } from '../../../format/zone.ts'
import { actionText } from '../../../replies/action-text.ts'
import { chartText } from '../../../replies/chart-text.ts'
import { markdownReply } from '../../../replies/markdown.ts'
import type { Ms, ReviewLine, SloRow } from '../../../store/schema.ts'
import { dateText } from '../../../values/day.ts'
import { dueText } from '../../../values/due-day.ts'
import { soFarText } from '../../../values/period-before.ts'
import { tookText } from '../../slo/incident.ts'
import { incidentLength, isCalendar, isLogged, isUntracked, periodDowntime, trackedSince } from '../../slo/ledger.ts'
import { isMeasured } from '../../slo/measured.ts'
import { gapsText, unloggedGaps } from '../../slo/measured-text.ts'
import { countingText } from '../../slo/pending/text.ts'
import { hasVagueTimes, lengthRangeText } from '../../slo/size-text.ts'
import { pastOutageLine } from '../record/channel.ts'
import { longDate } from '../record/time-text.ts'
import { comparedText, outagesText, TIMES } from './figures.ts'
import { hiddenText } from './filter.ts'
import { worstIncidents } from './listing.ts'
import { outageLine, pastLine } from './listing-text.ts'
import { byOutage, type PastIncident } from './load-period.ts'
import { causesOrNote, type RecurringCause, recordedCauses } from './recurring.ts'
import { budgetRow, incidentRow, openQuestions } from './report-rows.ts'
import {
  areOftenVague,
  fewText,
  headline,
  isRunning,
  periodName,
  type ReliabilityReport,
  reportTime,
  summaryLines,
} from './report-summary.ts'

/** A page is read in a meeting, so each list stops early and says how many it leaves out. */
const MOST = { worst: 5, inTable: 12, causes: 8, examples: 3, actions: 25, unreviewed: 10, severities: 10 }

/** Puts people's names in place of their mentions. */
type Named = (text: string) => string

/** The severity words that teams use, the worst first. Numbered severities such as SEV1 are sorted by name. */
const SEVERITY_WORDS = ['critical', 'major', 'high', 'medium', 'moderate', 'minor', 'low']

/** Groups incidents by severity, the worst first. Those without one come last, under null. */
export function bySeverity(incidents: readonly PastIncident[]): Map<string | null, PastIncident[]> {
  const rank = (word: string): number =>
    word === '' ? Infinity : SEVERITY_WORDS.indexOf(word) + 1 || (/\d/.test(word) ? 0 : 99)
  const groups = [...Map.groupBy(incidents, ({ severity }) => severity?.toLowerCase() ?? '')]
  return new Map(
    groups
      .sort(([a], [b]) => rank(a) - rank(b) || a.localeCompare(b))
      .map(([, group]) => [group[0]?.severity ?? null, group]),
  )
}

const table = (caption: string, head: readonly string[], rows: readonly (readonly string[])[]): Block => ({
  kind: 'table',
  caption,
  head,
  rows: rows.map((cells) => cells.map((cell) => spans(cell))),
})

const more = (count: number, most: number, where: string): Maybe<Block> =>
  count > most && text(`There ${count - most === 1 ? 'is' : 'are'} ${countText(count - most)} more. ${where}`.trim())

const outageList = (
  outages: ReturnType<typeof byOutage>,
  { clock, budgetStatuses }: ReliabilityReport,
  named: Named,
): Block =>
  list(
    outages.map((all) => {
      const slos = budgetStatuses.length > 1 ? fewText([...new Set(all.map(({ owner }) => owner.name))]) : undefined
      if (!all[0].outage || !all[1]) return spans(named(pastLine(all[0], clock, slos)))
      return spans(named(outageLine(all, clock)))
    }),
  )

const outageTable: typeof outageList = (outages, { clock }, named) =>
  table(
    'Incidents',
    ['Day', 'SLO', 'What happened', 'Size', 'Budget spent', 'Cause'],
    outages.flat().map((each) => incidentRow(each, clock).map(named)),
  )

function budgetBlocks(report: ReliabilityReport, charts: ReadonlyMap<SloRow, readonly Block[]>): Maybe<Block>[] {
  const { budgetStatuses, unit, figures } = report
  const { tracked = [], untracked = [] } = Object.groupBy(budgetStatuses, (each) =>
    isUntracked(each) ? 'untracked' : 'tracked',
  )
  const rows = tracked.map((each) => budgetRow(each, isRunning(report)))
  const achieved = isRunning(report) ? 'Achieved so far' : 'Achieved'
  const hasOwnWindow = tracked.some(({ slo }) => !isCalendar(slo.window) || slo.window !== unit)
  const elsewhere = tracked.filter(({ period }) => period.from !== figures.period.from)
  return [
    rows.length > 0 && table('Error budgets', ['SLO', 'Target', achieved, 'Budget used', 'Result', 'Source'], rows),
    hasOwnWindow &&
      text(
        `Each budget is for all of ${periodName(figures)}, so it may differ from the one over the SLO's own window.`,
      ),
    elsewhere.length > 0 &&
      text(
        `A calendar SLO goes by its own time zone: ${listText(elsewhere.map(({ slo }) => `${slo.name} by ${zoneLabel(slo.zone)}`))}.`,
      ),
    untracked.length > 0 &&
      text(`Nothing is logged for ${listText(untracked.map(({ slo }) => slo.name))}, which you only saved later.`),
    ...tracked.flatMap((each): Maybe<Block>[] => {
      if ('problem' in each) return [text(bold(each.slo.name), `: ${each.problem}`)]
      const gaps = isMeasured(each) && gapsText(unloggedGaps(each), each)
      const drawn = (charts.get(each.slo) ?? []).flatMap((block) =>
        block.kind === 'chart' ? chartText(block.chart) : [],
      )
      // Without a chart or a gap in the data, there's nothing to add to the SLO's row in the table.
      if (drawn.length === 0 && !gaps) return []
      return [
        text(bold(each.slo.name), gaps && `: ${gaps}`),
        ...drawn.map((picture): Block => ({ kind: 'formula', text: picture })),
      ]
    }),
  ]
}

function monthBlocks(report: ReliabilityReport): Maybe<Block>[] {
  const { months, budgetStatuses, clock } = report
  const firstSaved = Math.min(...budgetStatuses.map(trackedSince))
  const rows = months.map(({ figures }) => {
    const { period, began, downtime, downtimeRange, repair } = figures
    const name = `${periodName(figures)}${period.to > reportTime(report) ? ' so far' : ''}`
    // A month before the first SLO wasn't free of incidents, for all we know.
    if (period.to <= firstSaved && began.length === 0 && downtime === 0) return [name, 'not tracked yet', '', '', '']
    const [mean, longest] = [repair?.mean, repair?.longest].map((ms) => (ms === undefined ? '' : tookText(ms)))
    return [
      name,
      countText(began.length),
      downtime > 0 ? lengthRangeText(...downtimeRange) : 'none',
      mean ?? '',
      longest ?? '',
    ]
  })
  return [
    table(
      countingText({ incidents: report.figures.began }) ? 'Logged and unconfirmed incidents' : 'Logged incidents',
      ['Month', 'Incidents', 'Downtime', 'Mean time to repair', 'Longest'],
      rows,
    ),
    text(
      `An incident counts in the month in which it began (${zoneLabel(clock.zone)}), and its downtime where it fell.`,
    ),
  ]
}

function incidentBlocks(report: ReliabilityReport, named: Named): Maybe<Block>[] {
  const { figures, before, planned, uncounted, clock } = report
  const { began } = figures
  const earlier = Map.groupBy(before.began, ({ severity }) => severity?.toLowerCase())
  const current = Map.groupBy(began, ({ severity }) => severity?.toLowerCase())
  const severities = [...bySeverity([...began, ...before.began]).keys()]
  const hasEarlier = before.began.length > 0
  const head = ['Severity', 'Incidents', 'Their length', ...(hasEarlier ? [`Incidents in ${periodName(before)}`] : [])]
  const isRated = severities.some((severity) => severity !== null)
  const linked = Map.groupBy(figures.impacts, ({ outage }) => outage)
  const outageLength = (each: PastIncident): Ms =>
    each.outage
      ? periodDowntime(linked.get(each.outage) ?? [], figures.period, reportTime(report))
      : incidentLength(each, reportTime(report))
  const rows = severities.slice(0, MOST.severities).map((severity) => {
    const these = current.get(severity?.toLowerCase()) ?? []
    const length = these.reduce((sum, each) => sum + outageLength(each), 0)
    const exact = length > 0 ? tookText(length) : 'none'
    return [
      severity ?? 'No severity',
      countText(these.length),
      these.some(({ size }) => size?.isVague && hasVagueTimes(size.phases)) ? 'a range, see below' : exact,
      ...(hasEarlier ? [countText(earlier.get(severity?.toLowerCase())?.length ?? 0)] : []),
    ]
  })
  const worst = byOutage(worstIncidents(figures.impacts, reportTime(report)))
  const shown = began.every(isLogged) ? MOST.worst : MOST.inTable
  const remarks = compact([
    began.length === 0 && `No incident was logged ${soFarText(figures.period, reportTime(report))}.`,
    began.some(isLogged) && !isRated && 'No incident has a severity.',
    outagesText(figures),
    planned > 0 && `${plural(planned, 'planned window')} ${planned > 1 ? "aren't" : "isn't"} counted.`,
  ])
  return [
    isRated && began.length > 0 && table('Incidents by severity', head, rows),
    more(severities.length, MOST.severities, ''),
    remarks.length > 0 && text(remarks.join(' ')),
    worst.length > 1 &&
      text(
        worst.length > shown
          ? 'These took the most of their budgets:'
          : 'Those that took the most of their budgets come first:',
      ),
    worst.length > 0 && (began.every(isLogged) ? outageList : outageTable)(worst.slice(0, shown), report, named),
    uncounted[0] && text("I can't count these:"),
    uncounted[0] && list(uncounted.slice(-MOST.unreviewed).map((each) => spans(named(pastOutageLine(each, clock))))),
    more(uncounted.length, MOST.unreviewed, ''),
  ]
}

function timeBlocks({ figures, before }: ReliabilityReport): Maybe<Block>[] {
  const times = TIMES.toReversed()
  const rows = times.flatMap((time) =>
    [figures, before].flatMap((each) => {
      const spread = each[time]
      if (!spread) return []
      const { mean, median, longest, count } = spread
      const among = count < each.outages ? ` of ${countText(each.outages)}` : ''
      return [
        [
          `To ${time}`,
          periodName(each),
          ...[mean, median, longest].map((ms) => tookText(ms)),
          `${countText(count)}${among}`,
        ],
      ]
    }),
  )
  const compared = times.filter((time) => figures[time] && before[time])
  const isUndetected = figures.outages > (figures.detect?.count ?? 0)
  return [
    table('Times to detect and repair', ['Time', 'Period', 'Mean', 'Median', 'Longest', 'Incidents'], rows),
    compared.length > 0
      ? list(compared.map((time) => spans(comparedText(time, figures, before))))
      : before.began.length > 0 && text(`There's nothing in ${periodName(before)} to compare with.`),
    text(
      'Both times run from the start of the impact.',
      isUndetected && ' The time to detect only counts incidents whose review has a detection apart from the start.',
    ),
  ]
}

/**
 * Words a count out of a total with its verb, as in "1 of 3 incidents has", "All 3 incidents have" or "No incident
 * has".
 */
function shareText(count: number, all: number, noun: string, [one, several]: readonly [string, string]): string {
  if (count === 0) return `No ${noun} ${one}`
  if (count < all) return `${countText(count)} of ${plural(all, noun)} ${count > 1 ? several : one}`
  return all > 1 ? `${all > 2 ? `All ${plural(all, noun)}` : `Both ${noun}s`} ${several}` : `The one ${noun} ${one}`
}

const timesText = (count: number): string => ['once', 'twice'][count - 1] ?? plural(count, 'time')

function causeBlocks(report: ReliabilityReport, named: Named): Maybe<Block>[] {
  const { recurring, figures, before, clock } = report
  const item = ({ name, isAlike, incidents, earlier }: RecurringCause) => {
    const examples = [...earlier.slice(-1), ...incidents].slice(-MOST.examples).map((each) => {
      const cause = isAlike ? ` “${shortened(named(causesOrNote(each).join(' ')), 80)}”` : ''
      return `${each.number ? `#${each.number}` : 'an unconfirmed outage'} on ${dateText(each.startsAt, clock.zone)}${cause}`
    })
    const counts = `${timesText(incidents.length)}${earlier.length > 0 ? `, and ${timesText(earlier.length)} in ${periodName(before)}` : ''}`
    const isAll = examples.length === incidents.length + earlier.length
    return spans(
      bold(shortened(named(name), 100).replace(/\.$/, '')),
      `${isAlike ? ' (by my reading)' : ''}: ${counts}. ${isAll ? 'See' : 'The latest are'} ${listText(examples)}.`,
    )
  }
  const { causes = [], notes = [] } = Object.groupBy(recurring, ({ isOfNotes, isAlike }) =>
    isOfNotes && !isAlike ? 'notes' : 'causes',
  )
  const explained = figures.began.filter((each) => recordedCauses(each).length > 0).length
  return [
    text(
      causes.length === 0 && (explained === 0 ? "I can't tell. " : 'I found none. '),
      `${shareText(explained, figures.began.length, 'incident', ['has', 'have'])} a recorded cause.`,
      hiddenText(figures.began) && ` ${hiddenText(figures.began)}`,
    ),
    causes.length > 0 && list(causes.slice(0, MOST.causes).map(item)),
    more(causes.length, MOST.causes, ''),
    notes.length > 0 && text('These have no recorded cause, but the same note:'),
    notes.length > 0 && list(notes.slice(0, MOST.causes).map(item)),
    more(notes.length, MOST.causes, ''),
  ]
}

/** An unconfirmed outage has no number, so it goes by its SLO and its day. */
function outageOfAction({ incident, review }: ReviewLine, { figures, before, clock }: ReliabilityReport): string {
  if (incident) return `#${incident}`
  const outage = [...figures.began, ...before.began].find(({ unlogged }) => unlogged?.review === review)
  return outage ? `${outage.owner.name}, ${dateText(outage.startsAt, clock.zone)}` : 'Unconfirmed'
}

function actionBlocks(report: ReliabilityReport, named: Named): Maybe<Block>[] {
  const { open, overdue, clock } = report
  const others = open.length <= MOST.inTable ? open.filter((action) => !overdue.includes(action)) : []
  const undated = open.filter(({ due }) => !due).length
  const rows = overdue
    .slice(0, MOST.actions)
    .map((action) => [
      named(action.ticket ? `${action.text} (${action.ticket})` : action.text),
      named(action.owner ?? 'Nobody'),
      dueText(action.due ?? '', clock),
      outageOfAction(action, report),
    ])
  const today =
    overdue.length > 0
      ? `${shareText(overdue.length, open.length, 'open action', ['is', 'are'])} overdue today.`
      : `${plural(open.length, 'action is', 'actions are')} open, and none is overdue.`
  return [
    text(
      open.length > 0 ? today : 'No actions are open.',
      undated > 0 && ` ${plural(undated, 'has', 'have')} no due day.`,
    ),
    rows.length > 0 && table('Overdue actions', ['Action', 'Owner', 'Was due', 'Incident'], rows),
    more(overdue.length, MOST.actions, 'Export them with /slo actions overdue csv.'),
    rows.length > 0 && others.length > 0 && text('Also open:'),
    others.length > 0 && list(others.map((action) => spans(named(capitalized(actionText(action, clock)))))),
  ]
}

function unreviewedBlocks(report: ReliabilityReport, named: Named): Maybe<Block>[] {
  const { unreviewed, figures, id } = report
  const readable = figures.began.filter(({ isHidden }) => !isHidden).length
  const worst = byOutage([...bySeverity(worstIncidents(unreviewed, reportTime(report))).values()].flat())
  const count =
    unreviewed.length > 0
      ? `${shareText(unreviewed.length, readable, 'incident', ['has', 'have'])} no cause, lesson or action.`
      : `${shareText(readable, readable, 'incident', ['has', 'have'])} a review.`
  return [
    text(
      compact([
        readable > 0 && count,
        hiddenText(figures.began),
        worst.length > 1 && unreviewed.some(({ severity }) => severity) && 'The most severe come first.',
      ]).join(' '),
    ),
    worst.length > 0 && outageList(worst.slice(0, MOST.unreviewed), report, named),
    more(worst.length, MOST.unreviewed, `List them with /slo incidents ${id} missing=review.`),
  ]
}

const MOST_DECISIONS = 100

function decisionBlocks({ decisions: { lines } }: ReliabilityReport, named: Named): Block[] {
  if (lines.length === 0) return []
  const shown = list(lines.slice(0, MOST_DECISIONS).map((each) => spans(named(each))))
  return compact([heading('Decisions'), shown, more(lines.length, MOST_DECISIONS, 'See them with /slo audit.')])
}

export function reportPage(
  report: ReliabilityReport,
  charts: ReadonlyMap<SloRow, readonly Block[]>,
  named: Named,
  unlogged: string,
): string {
  const { figures, clock } = report
  const section = (title: string, blocks: readonly Maybe<Block>[]): Block[] => [heading(title), ...compact(blocks)]
  const hasIncidents = figures.began.length > 0
  const questions = openQuestions(report.budgetStatuses)
  const blocks = [
    heading(`Reliability report: ${periodName(figures)}`),
    text(`Written on ${longDate(reportTime(report), clock.zone)} · ${zoneLabel(clock.zone)}`),
    text(bold(named(headline(report)))),
    list(compact([...summaryLines(report), unlogged]).map((each) => spans(named(each)))),
    ...section('Error budgets', budgetBlocks(report, charts)),
    ...(questions.length > 0 ? section('Open questions', [list(questions.map((each) => spans(named(each))))]) : []),
    ...(report.months.length > 0 ? section('Month by month', monthBlocks(report)) : []),
    ...section('Incidents', incidentBlocks(report, named)),
    ...((figures.repair ?? figures.detect) && !areOftenVague(figures)
      ? section('Time to detect and repair', timeBlocks(report))
      : []),
    ...(hasIncidents ? section('Causes that came back', causeBlocks(report, named)) : []),
    ...decisionBlocks(report, named),
    ...section('Actions', actionBlocks(report, named)),
    ...(report.unreviewed.length > 0 || figures.began.some(isLogged)
      ? section('Incidents without a review', unreviewedBlocks(report, named))
      : []),
  ]
  // Dropping the first "#" puts the title one level above the other headings.
  return markdownReply({ blocks }).slice(1)
}
