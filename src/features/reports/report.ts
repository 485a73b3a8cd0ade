// /slo report: a month, a quarter or a year for the reliability meeting, as a summary, a picture and a file.
//
// This folder looks back on the record, with lists (incidents.ts), the audit log (audit.ts), reports and scheduled posts. For example,
// `/slo report last month` has gather.ts load a `Report`, and says "March 2027. Missed: checkout. Met: search and api."

import { z } from 'zod'
import { type Call, sloCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { optional } from '../../core/option.ts'
import { loadMentionReplacer } from '../../core/people.ts'
import {
  type Block,
  type Button,
  bold,
  buttons,
  caveat,
  code,
  compact,
  type Reply,
  smallText,
  text,
  withParts,
} from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { toNumber } from '../../lib/math/rational.ts'
import { Refusal } from '../../lib/refusal.ts'
import type { Entry } from '../../store/record.ts'
import { calendarUnit, readPeriod } from '../../values/periods/read.ts'
import { isoText } from '../../values/time-text.ts'
import { entriesJson, entryFields } from '../incidents/entries/describe.ts'
import { mayBeOwed, type PostmortemState, stateFields, stateJson } from '../incidents/postmortem/state.ts'
import { openReader, type Reader } from '../record/reader.ts'
import { balanceFields, balanceJson, sourceJson } from '../slos/budget-json.ts'
import { correctedNameText } from '../slos/choose.ts'
import { excludedIn } from '../slos/exclusions.ts'
import { targetAsRatio } from '../slos/objective.ts'
import { period as periodKind, sloName, TEAMS } from '../slos/options.ts'
import { recordingLine, recurringText, relapsesTitle, relapseText } from './causes.ts'
import { figuresAnswer, figuresJson, trendFields, trendJson } from './figures.ts'
import { gatherReport, periodId, type Report, type ReportRequest, type Standing } from './gather.ts'
import { joinChoice } from './overlaps.ts'
import { reportPage, severityCounts } from './report-page.ts'
import { reportPicture } from './report-picture.ts'
import {
  excludedAmount,
  followUpText,
  headline,
  incidentsSummary,
  limitsText,
  otherRecurring,
  settleBlocks,
} from './report-text.ts'
import { resultOf } from './result.ts'
import { isLogged } from './rows.ts'
import { bullets, type Scope, slosIn, zoneFor } from './scope.ts'

const postmortemFields = stateFields.extend({ incidents: z.array(z.number()) })

export const reportAnswer = figuresAnswer.extend({
  type: z.literal('slo-report'),
  period: z.string(),
  from: z.string(),
  to: z.string(),
  slos: z.array(
    balanceFields.extend({
      name: z.string(),
      target: z.number(),
      /** It's false if the period or one of its months was missed, and null if Nines can't tell. */
      met: z.boolean().nullable(),
      source: z.enum(['ledger', 'prometheus']),
      /** The numbers of its excluded incidents, if its result rests on a decision. */
      excluded: z.array(z.number()).optional(),
      /** What its excluded outages would have spent, if anything. */
      excludedSeconds: z.number().optional(),
    }),
  ),
  severities: z.array(z.strictObject({ severity: z.string().nullable(), count: z.number() })),
  before: figuresAnswer,
  months: z.array(figuresAnswer.extend({ period: z.string() })),
  trend: trendFields,
  recurring: z.array(z.strictObject({ cause: z.string(), count: z.number(), before: z.number() })),
  /** The causes that came back while these actions were open. */
  relapses: z.array(z.strictObject({ cause: z.string(), count: z.number(), actions: z.array(entryFields) })),
  /** What people have recorded: the first incident's number, the period's that repeat it, and their open actions. */
  repeats: z.array(z.strictObject({ first: z.number(), again: z.array(z.number()), actions: z.array(entryFields) })),
  /** The downtime of the logged outages, each weighed by its share. */
  weightedSeconds: z.number(),
  overdue: z.number(),
  postponed: z.number(),
  unreviewed: z.number(),
  /** Those that are needed or written, each with the numbers of its incidents. */
  postmortems: z.array(postmortemFields),
  owedBefore: z.array(postmortemFields),
  markdown: z.string(),
  draft: z.string().optional(),
})
type ReportJson = z.infer<typeof reportAnswer>

const EXAMPLE = '/slo report last month'
const LIKELY = ['this month', 'last month', 'this quarter', 'last quarter', 'this year']
const MOST_RECURRING = 20

function wasMet({ result, badMonths }: Standing, hasHold: boolean): boolean | null {
  const results = [result, ...badMonths.map(resultOf)]
  if (results.includes('missed')) return false
  return !hasHold && results.every((each) => each === 'met') ? true : null
}

function standingJson(standing: Standing, { hasHold }: Report): ReportJson['slos'][number] {
  const { budget, result, decisions } = standing
  const excluded = excludedIn(budget).map(({ number }) => number)
  const amount = excludedAmount(standing)
  const named = { name: budget.slo.name, target: toNumber(targetAsRatio(budget.target)) }
  const noBalance = { budgetSeconds: null, spentSeconds: null, remainingSeconds: null }
  if (result === 'unmeasured') return { ...named, ...noBalance, met: null, source: 'prometheus' }
  return {
    ...named,
    ...balanceJson(budget),
    met: wasMet(standing, hasHold),
    source: sourceJson(budget).source,
    ...(decisions.effect && excluded.length > 0 && { excluded }),
    ...(amount && { excludedSeconds: toNumber(amount) }),
  }
}

const postmortemJson = (state: PostmortemState): z.infer<typeof postmortemFields> => ({
  incidents: state.incidents.map(({ number }) => number),
  ...stateJson(state),
})

const isUnfinished = ({ isDone }: Entry): boolean => !isDone

function reportJson(report: Report, markdown: string): ReportJson {
  const { figures, before, months, recurring, request } = report
  const relapses = report.relapses.slice(0, MOST_RECURRING)
  return {
    type: 'slo-report',
    period: report.id,
    from: isoText(figures.period.from),
    to: isoText(figures.period.to),
    slos: report.standings.map((each) => standingJson(each, report)),
    ...figuresJson(figures),
    severities: severityCounts(figures.logged.outages),
    before: figuresJson(before),
    months: months.map((month) => ({ period: periodId('month', month.period, request.zone), ...figuresJson(month) })),
    trend: trendJson(figures, before),
    recurring: recurring.slice(0, MOST_RECURRING).map(({ cause, count, before }) => ({ cause, count, before })),
    relapses: relapses
      .filter(({ actions }) => actions.length > 0)
      .map(({ cause, again, actions }) => ({
        cause,
        count: again.length,
        actions: entriesJson(actions, report.history),
      })),
    repeats: report.relapses
      .filter(({ isRecorded }) => isRecorded)
      .map(({ first, again, actions }) => ({
        first: first.row.incident.number,
        again: again.map(({ row }) => row.incident.number),
        actions: entriesJson(actions.filter(isUnfinished), report.history),
      })),
    weightedSeconds: figures.logged.weighted / 1000,
    overdue: report.actions.overdue.length,
    postponed: report.actions.postponed.length,
    unreviewed: report.unreviewed.filter(isLogged).length,
    postmortems: report.postmortems
      .filter(({ need, progress }) => need !== 'none' || progress !== 'none-seen')
      .map(postmortemJson),
    owedBefore: report.owedBefore.map(postmortemJson),
    markdown,
  }
}

const MOST_RELAPSES = 3

function relapseBlocks({ relapses, history }: Report, reader: Reader): Block[] {
  if (relapses.length === 0) return []
  const rows = relapses.slice(0, MOST_RELAPSES).map((each) => relapseText(each, reader, history))
  const more = relapses.length > MOST_RELAPSES && 'The file has the others.'
  const guess = relapses.slice(0, MOST_RELAPSES).find(({ isRecorded }) => !isRecorded)
  return [
    text(bold(`${relapsesTitle(relapses)}.`)),
    ...bullets(compact([...rows, more])),
    ...(guess ? smallText('I only went by the words. If that was a repeat, type ', code(recordingLine(guess))) : []),
  ]
}

export async function reportReply(
  report: Report,
  { name, teams }: Scope,
  reader: Reader,
  button: (label: string, call: Call) => Button | undefined,
): Promise<Reply<ReportJson>> {
  const { request, id, before, actions, unreviewed } = report
  const [recurring] = otherRecurring(report)
  const page = reportPage(report, reader)
  const withNames = await loadMentionReplacer(reader.context.asker, [page])
  const markdown = withNames(page)
  const lines = compact([
    incidentsSummary(report, reader),
    recurring && `A cause came back: ${recurringText(recurring)}.`,
    followUpText(report),
    limitsText(report, reader),
  ])
  const earlier = periodId(request.unit, before.period, request.zone)
  const owedIn = report.owedBefore.length > 0 ? undefined : id
  const joining = joinChoice(report.overlaps, reader)
  return {
    blocks: [
      ...relapseBlocks(report, reader),
      text(bold(headline(report, reader)), ...lines.map((line) => `\n${line}`)),
      ...settleBlocks(report, reader),
      ...reportPicture(report, reader),
      { kind: 'file', name: `reliability-${id}.md`, text: markdown },
      ...buttons([
        joining && button(joining.label, joining.call),
        button(before.period.name ?? earlier, sloCall('report', { name, period: earlier, teams })),
        actions.overdue.length > 0 &&
          button('Overdue actions', sloCall('actions', { incident: 'all', name, overdue: 'yes', teams })),
        [...report.postmortems, ...report.owedBefore].some(mayBeOwed) &&
          button('Owed postmortems', sloCall('incidents', { name, period: owedIn, missing: 'postmortem', teams })),
        unreviewed.length > 0 &&
          button('Without a review', sloCall('incidents', { name, period: id, missing: 'review', teams })),
      ]),
    ],
    answer: reportJson(report, markdown),
  }
}

/** Throws a Refusal unless the period is a whole month or more, and has begun. */
async function requestFor(scope: Scope, typed: string, reader: Reader<Context>): Promise<ReportRequest> {
  const { context, now } = reader
  const slos = slosIn(scope, reader)
  const zone = zoneFor(slos, reader)
  const period = await readPeriod(/^(?:month|quarter|year)$/i.test(typed) ? `this ${typed}` : typed, context, zone)
  const unit = calendarUnit(period, zone)
  const askBack = (question: string): Refusal => new Refusal('bad-window', question, EXAMPLE, LIKELY, 'period')
  const listing = { label: 'Only list the incidents', call: sloCall('incidents', { ...scope, period: typed }) }
  if (unit === undefined || unit === 'week')
    throw askBack('A report is for a month, a quarter or a year. Which one?').offering([listing])
  if (period.from > now) throw askBack("That hasn't begun yet. Which period do you mean?")
  return { slos, isNamed: scope.name !== undefined, unit, at: period.from, zone }
}

export const report = subcommand({
  about: 'A month, a quarter or a year on one page: budgets, incidents, times, causes and overdue actions',
  assistant: { kind: 'read', usage: 'PERIOD' },
  takesLong: true,
  options: {
    name: optional(sloName, 'Which SLO. All by default'),
    period: optional(
      { ...periodKind, likely: LIKELY },
      'A month, a quarter or a year, such as November, Q3 or 2026. This month by default',
    ),
    ...TEAMS,
  },
  example: EXAMPLE,
  job: 'Look back',
  unnamed: ['name', 'period'],
  answers: [reportAnswer],
  async run({ period = 'this month', ...scope }, context): Promise<Reply<ReportJson>> {
    const reader = await openReader(context)
    const request = await requestFor(scope, period, reader)
    const reply = await reportReply(await gatherReport(request, reader), scope, reader, context.button)
    const [first] = request.slos
    return withParts(reply, first && caveat(correctedNameText(scope.name, first).trim()))
  },
})
