// Writes a report's Markdown file, which gets passed on.

import { markdownReply } from '../../core/replies/markdown.ts'
import { type Block, compact, heading, spans, text } from '../../core/reply.ts'
import { countText, plural } from '../../lib/format/numbers.ts'
import { uncapitalized } from '../../lib/format/text.ts'
import { compare, type Ratio, sign, toNumber } from '../../lib/math/rational.ts'
import { titleEntryOf } from '../incidents/detection.ts'
import { decidedText } from '../incidents/entries/describe.ts'
import { isOutage } from '../record/counts-on.ts'
import { figuresText, incidentName, lengthText } from '../record/describe.ts'
import type { Reader } from '../record/reader.ts'
import { hasSize } from '../record/size.ts'
import { type Budget, uptimeOf } from '../slos/budget.ts'
import { MOST_LISTED } from '../slos/budget-json.ts'
import {
  amountText,
  asShown,
  goesByShare,
  hasEstimatedEvents,
  hedgeOf,
  lacksFigure,
  roughAmountText,
} from '../slos/budget-text.ts'
import { uptimeText } from '../slos/figures.ts'
import { limitText } from '../slos/hours/text.ts'
import { targetAsRatio } from '../slos/objective.ts'
import { recurringText, relapsesTitle, relapseText, shownActions } from './causes.ts'
import { asOutages, comparedText, downtimeText, type Outage, TIMES } from './figures.ts'
import type { Report, Standing } from './gather.ts'
import { burnLines } from './measured-rows.ts'
import type { ListedAction } from './open-actions.ts'
import { rowsText } from './overlaps.ts'
import { postmortemLines } from './owed.ts'
import {
  effectText,
  excludedAmount,
  incidentsSummary,
  limitsText,
  otherRecurring,
  reportName,
  resultText,
} from './report-text.ts'
import { costsIn, isCounted, isLogged, type Listed, textsOf } from './rows.ts'
import { bullets } from './scope.ts'

/** A heading and a table, without the columns that are empty. */
function table(caption: string, head: readonly string[], rows: readonly (readonly string[])[]): Block[] {
  if (rows.length === 0) return []
  const isFilled = head.map((_, column) => rows.some((row) => row[column]))
  const filled = (cells: readonly string[]): string[] => cells.filter((_, column) => isFilled[column])
  const cells = rows.map((row) => filled(row).map((cell) => spans(cell)))
  return [heading(caption), { kind: 'table', caption, head: filled(head), rows: cells }]
}

function section(title: string, lines: readonly string[]): Block[] {
  if (lines.length === 0) return []
  const more = lines.length > MOST_LISTED && `and ${countText(lines.length - MOST_LISTED)} more`
  return [heading(title), ...bullets(compact([...lines.slice(0, MOST_LISTED), more]))]
}

/** The worst first. Numbered severities sort by their names. */
const SEVERITY_ORDER = ['critical', 'major', 'high', 'medium', 'moderate', 'minor', 'low']

/** How many outages had each severity, the worst first and those without one last. */
export function severityCounts(outages: readonly Outage[]): { severity: string | null; count: number }[] {
  const rank = (severity: string | null): number =>
    severity === null ? SEVERITY_ORDER.length : SEVERITY_ORDER.indexOf(severity.toLowerCase())
  return [...Map.groupBy(outages, ([{ incident }]) => incident.severity)]
    .map(([severity, all]) => ({ severity, count: all.length }))
    .sort((a, b) => rank(a.severity) - rank(b.severity) || (a.severity ?? '').localeCompare(b.severity ?? ''))
}

/** An amount of budget for the table. Times are all in minutes, so that the rows can be compared. */
const cellText = (budget: Budget, amount: Ratio): string =>
  budget.traffic || goesByShare(budget)
    ? amountText(budget, amount)
    : `${(toNumber(amount) / 60).toLocaleString('en-US', { maximumFractionDigits: 2 })} min`

function usedCell(budget: Budget): string {
  return `${hedgeOf(budget)}${cellText(budget, asShown(budget, budget.spent.seen))}${hasEstimatedEvents(budget) ? ' (estimated)' : ''}`
}

/** Whether a result is "Met so far" beside an uptime below the target, which would look like a mistake. */
const isBehindSoFar = ({ budget, result }: Standing): boolean =>
  result === 'met' &&
  budget.period.to > budget.now &&
  compare(uptimeOf(budget, budget.spent.seen), targetAsRatio(budget.target)) < 0

function budgetTable(report: Report): Block[] {
  const { standings } = report
  const rows = standings.map((standing) => {
    const { budget } = standing
    const hasFigures = standing.result !== 'unmeasured' && standing.result !== 'untracked' && !lacksFigure(budget)
    const uptime = hasFigures ? uptimeText(budget) : 'unknown'
    const used = hasFigures ? usedCell(budget) : 'unknown'
    const allowed = standing.result === 'unmeasured' ? 'unknown' : cellText(budget, budget.allowed)
    const target = `${budget.target}%${limitText(budget.period)}`
    const excluded = excludedAmount(standing)
    const leftOut = excluded ? cellText(budget, excluded) : ''
    return [budget.slo.name, resultText(standing), uptime, target, used, allowed, leftOut]
  })
  const effect = effectText(report)
  const notes = compact([
    effect && `* ${effect}`,
    standings.some(isBehindSoFar) &&
      "Uptime only covers the time so far, so it can be below a target whose budget for the whole period isn't spent.",
  ])
  const head = ['Service', 'Result', 'Uptime', 'Target', 'Used', 'Allowed', 'Excluded']
  return [...table('Error budgets', head, rows), ...notes.map((note) => text(note))]
}

function incidentTable({ rows, standings, measurements }: Report, reader: Reader): Block[] {
  const bySlo = Map.groupBy(rows, ({ slo }) => slo?.id)
  const ledgers = new Map(
    standings.map(({ budget }) => {
      const sized = new Set(budget.sized.map(({ id }) => id))
      const charged = (bySlo.get(budget.slo.id) ?? []).filter((row) => isLogged(row) || sized.has(row.incident.id))
      return [budget.slo.id, { budget, sized, costOf: costsIn(charged, budget.period, reader.now) }]
    }),
  )
  function costText(row: Listed): string {
    const ledger = ledgers.get(row.slo?.id ?? '')
    const measured = measurements.costOf(row.incident)
    if (measured) return measured.share === 0 ? 'nothing' : measured.text
    if (!isCounted(row) && !row.slo?.indicator) return 'nothing'
    // An SLO that Prometheus measures isn't charged by reported figures, so without a measurement the cost is unknown.
    if (!ledger || row.slo?.indicator || !hasSize(row.incident)) return 'unknown'
    if (!isLogged(row) && !ledger.sized.has(row.incident.id)) return 'not counted'
    const cost = ledger.costOf(row)
    if (sign(cost) === 0) return 'nothing'
    const isEstimated = ledger.budget.traffic && row.incident.failed === null
    return `${(isLogged(row) ? amountText : roughAmountText)(ledger.budget, cost)}${isEstimated ? ' (estimated)' : ''}`
  }
  const shown = rows.slice(-MOST_LISTED)
  const hasLogged = rows.some(isLogged)
  // The count above has said how many are unconfirmed, so a mark only has to tell them from the others.
  const isMarked = (row: Listed): boolean => hasLogged && !isLogged(row) && isCounted(row)
  const cells = shown.map((row) => [
    `${incidentName(row.incident, reader)}${isMarked(row) ? ' †' : ''}`,
    figuresText(row.incident, reader.clock),
    row.incident.severity ?? '',
    costText(row),
    textsOf(row, ['cause'])[0] ?? titleEntryOf(row.entries)?.text ?? row.incident.note,
  ])
  const earlier = rows.length - MOST_LISTED
  return [
    ...table('Incidents', ['Incident', 'What happened', 'Severity', 'Cost', 'Cause or note'], cells),
    ...(shown.some(isMarked) ? [text('† Nobody has logged it yet.')] : []),
    ...(earlier > 0 ? [text(`This table leaves out ${plural(earlier, 'earlier incident')}. The totals don't.`)] : []),
  ]
}

function monthTable({ months }: Report): Block[] {
  const rows = months.map((month) => [
    month.period.name ?? '',
    countText(month.outages.length),
    downtimeText(month) || 'none',
    month.repair ? lengthText(month.repair.mean) : '',
  ])
  return table('By month', ['Month', 'Incidents', 'Downtime', 'Mean time to repair'], rows)
}

/** The overdue, postponed and unplanned actions, except those that the report leads with. */
function actionSections({ actions, relapses }: Report): Block[] {
  const named = new Set(relapses.flatMap(shownActions).map(({ id }) => id))
  function sectionOf(title: string, all: readonly ListedAction[]): Block[] {
    const others = all.filter(({ id }) => !named.has(id)).map(({ words }) => words)
    return section(others.length < all.length ? `Other ${uncapitalized(title)}` : title, others)
  }
  return [
    ...sectionOf('Overdue actions', actions.overdue),
    ...sectionOf('Postponed actions', actions.postponed),
    ...sectionOf('Actions without an owner or a day', actions.unplanned),
  ]
}

const reviewDecisionLines = ({ rows }: Report, reader: Reader): string[] =>
  asOutages(rows.filter(({ incident }) => isOutage(incident))).flatMap(([{ incident, entries }]) =>
    entries
      .filter(({ kind }) => kind === 'decision')
      .map((entry) => `${incidentName(incident, reader)}: ${entry.text} (${decidedText(entry, reader)})`),
  )

/** Writes a report as Markdown. People are still mentions in it. */
export function reportPage(report: Report, reader: Reader): string {
  const { figures, before, standings, relapses, history, unreviewed } = report
  const times = TIMES.filter((time) => figures[time] ?? before[time]).map((time) =>
    comparedText(time, figures, before),
  )
  const counts = severityCounts(figures.outages)
  const severities = counts.map(({ severity, count }) => `${severity ?? 'No severity'}: ${countText(count)}`)
  const decisions = standings.flatMap((each) => each.decisions.lines)
  const withoutReview = unreviewed.map(({ incident }) => incidentName(incident, reader))
  const summary = compact([incidentsSummary(report, reader), rowsText(figures, reader.now)]).join(' ')
  const relapseLines = relapses.map((relapse) => relapseText(relapse, reader, history))
  const causesTitle = relapses.length > 0 ? 'Other causes that came back' : 'Causes that came back'
  const blocks = [
    ...section(relapsesTitle(relapses), relapseLines),
    ...budgetTable(report),
    ...compact([summary, limitsText(report, reader)]).map((line) => text(line)),
    ...actionSections(report),
    ...section('Postmortems', postmortemLines([...report.postmortems, ...report.owedBefore], reader)),
    ...section('Decisions and uncounted time', decisions),
    ...section('Decided in reviews', reviewDecisionLines(report, reader)),
    ...incidentTable(report, reader),
    ...section('Burns without an outage', burnLines(report.measurements, reader.clock)),
    ...section('Times to repair and detect', times),
    ...section('By severity', counts.some(({ severity }) => severity) ? severities : []),
    ...monthTable(report),
    ...section(causesTitle, otherRecurring(report).map(recurringText)),
    ...section('Without a review', withoutReview),
  ]
  return `# Reliability report: ${reportName(report, reader)}\n\n${markdownReply({ blocks })}\n`
}
