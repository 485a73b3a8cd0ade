// Words a report's results and its summary, for the chat and for its file.

import { type Block, compact, text } from '../../core/reply.ts'
import { aboutShare, countText, plural } from '../../lib/format/numbers.ts'
import { capitalized, listText, uncapitalized } from '../../lib/format/text.ts'
import { div, type Ratio, sign } from '../../lib/math/rational.ts'
import { recordFromOf } from '../../store/queries/past-readings.ts'
import type { Incident } from '../../store/record.ts'
import { DAY_MS } from '../../values/time.ts'
import { figuresText, incidentName, questionOn } from '../record/describe.ts'
import { pastRecordText } from '../record/gaps.ts'
import type { Reader } from '../record/reader.ts'
import type { Budget } from '../slos/budget.ts'
import { amountText, hedgeOf, lacksFigure, unconfirmedText, uncountedIn, uncountedText } from '../slos/budget-text.ts'
import { excludedIn, excludedText, spentIfCounted } from '../slos/exclusions.ts'
import { countedTimeText } from '../slos/hours/text.ts'
import { caveatsText, coverageText } from '../slos/measured/text.ts'
import { savedAt } from '../slos/objective.ts'
import type { Recurring } from './causes.ts'
import { countAndDowntimeText, outagesText, weightedText } from './figures.ts'
import type { Report, Standing } from './gather.ts'
import { burnCountText } from './measured-rows.ts'
import { slippingText } from './open-actions.ts'
import { overlapsText } from './overlaps.ts'
import { OWED_DAYS, owedAmong, owedCountText } from './owed.ts'
import { LABELS, resultOf } from './result.ts'
import { bullets, namesText, unseenText } from './scope.ts'

const monthsText = (months: readonly Budget[]): string =>
  listText(months.map(({ period }) => (period.name ?? '').replace(/ \d{4}$/, '')))

/** Such as "missed in May, off track in June". Empty without any. */
export const badMonthsText = (months: readonly Budget[]): string =>
  [...Map.groupBy(months, resultOf)]
    .map(([each, all]) => `${uncapitalized(LABELS[each])} in ${monthsText(all)}`)
    .join(', ')

/** Such as "Missed", "Met so far" or "Met*". The star marks a result that rests on a decision. */
export function resultLabel({ budget, result, decisions }: Standing): string {
  const soFar = result === 'met' && budget.period.to > budget.now ? ' so far' : ''
  return `${LABELS[result]}${soFar}${decisions.effect ? '*' : ''}`
}

/** Such as "Missed in May", "Met, but missed in May" or "Met so far*". */
export function resultText(standing: Standing): string {
  const months = badMonthsText(standing.badMonths)
  if (months && standing.budget.slo.window === 'month')
    return `${capitalized(months)}${standing.decisions.effect ? '*' : ''}`
  return `${resultLabel(standing)}${months && `, but ${months}`}`
}

/** Such as "33%", "about 33%" or "at least 20%". */
export function usedText(budget: Budget): string {
  const { spent, allowed } = budget
  if (lacksFigure(budget)) return 'unknown'
  return (
    hedgeOf(budget) + (sign(allowed) === 0 ? amountText(budget, spent.seen) : aboutShare(div(spent.seen, allowed)))
  )
}

export const reportName = ({ figures: { period } }: Report, { now }: Reader): string =>
  `${period.name}${period.to > now ? ' so far' : ''}`

/** Says which results rest on a decision. Empty if none does. */
export function effectText({ standings }: Report): string {
  const sentences = standings.flatMap(({ budget, decidedMonths, decisions: { effect, grounds } }) => {
    if (!effect) return []
    const when = decidedMonths.length > 0 ? ` in ${monthsText(decidedMonths)}` : ''
    return `Without ${namesText(grounds)}, ${budget.slo.name} ${effect === 'changed' ? 'would' : 'might'} have missed${when}.`
  })
  return sentences.join(' ')
}

/** The outages that an SLO's budget leaves out. A dismissed report was no outage, unless the result turns on it. */
const excludedOutages = ({ budget, decisions }: Standing): Incident[] =>
  excludedIn(budget).filter(({ isLogged }) => isLogged || decisions.effect)

/** The seconds of budget that an SLO's exclusions have given back. Undefined if that's nothing. */
export function excludedAmount(standing: Standing): Ratio | undefined {
  const amount = spentIfCounted(standing.budget, excludedOutages(standing))
  return sign(amount) > 0 ? amount : undefined
}

/** Such as "30 minutes excluded". Empty if nothing is. */
export function excludedAmountText(standing: Standing): string {
  const amount = excludedAmount(standing)
  return amount ? `${amountText(standing.budget, amount)} excluded` : ''
}

/** Such as "search (30 minutes excluded) and api". A long list is cut short, so those with an exclusion come first. */
function sloNames(standings: readonly Standing[]): string {
  const all = standings.map((each) => ({ name: each.budget.slo.name, excluded: excludedAmountText(each) }))
  const sorted = all.toSorted((a, b) => Number(!a.excluded) - Number(!b.excluded))
  return namesText(sorted.map(({ name, excluded }) => (excluded ? `${name} (${excluded})` : name)))
}

/** Such as "March 2027. Missed: checkout. Met: search (30 minutes excluded) and api." */
export function headline(report: Report, reader: Reader): string {
  const groups = [...Map.groupBy(report.standings, (each) => resultText(each).replace('*', ''))].map(
    ([result, all]) => `${result}: ${sloNames(all)}.`,
  )
  return compact([`${reportName(report, reader)}.`, ...groups, effectText(report)]).join(' ')
}

function exclusionsText({ standings }: Report, reader: Reader): string {
  const names = standings.flatMap(excludedOutages).map((each) => incidentName(each, reader))
  return names.length > 0 ? `That leaves out ${excludedText([...new Set(names)])}.` : ''
}

/** Says which unconfirmed outages the budgets count, and which they don't. */
function pendingText({ standings }: Report): string {
  const budgets = standings.flatMap(({ budget }) => (budget.problem ? [] : budget))
  const counted = unconfirmedText(budgets.flatMap(({ sized }) => sized))
  const leftOut = uncountedText(...budgets)
  const clauses = compact([counted && `count ${counted}`, leftOut && `leave out ${leftOut}`])
  return clauses.length > 0 ? `The results ${clauses.join(', and ')}.` : ''
}

export function incidentsSummary(report: Report, reader: Reader): string {
  const { figures, before, request } = report
  // Having no record of a period, or only of its end, doesn't mean that it had no incident.
  const hasBefore =
    before.outages.length > 0 || request.slos.some((slo) => savedAt(slo) < before.period.from + DAY_MS)
  const whole =
    figures.period.to > reader.now ? { ...before.period, text: `in all of ${before.period.name}` } : before.period
  const earlier = weightedText(before) && ` (${weightedText(before)})`
  const clauses = compact([
    outagesText(figures),
    weightedText(figures),
    hasBefore && `against ${countAndDowntimeText({ ...before, period: whole }, earlier)}`,
  ])
  return compact([
    `${clauses.join(', ')}.`,
    overlapsText(report.overlaps, reader),
    exclusionsText(report, reader),
    pendingText(report),
  ]).join(' ')
}

/** The causes that came back, except those that the report leads with. */
export const otherRecurring = ({ recurring, relapses }: Report): Recurring[] =>
  recurring.filter(({ kind }) => !relapses.some((each) => each.kind === kind))

/** What's still to do. Empty if nothing is. */
export function followUpText({ actions, unreviewed, postmortems, owedBefore }: Report): string {
  const owed = owedAmong([...postmortems, ...owedBefore])
  const earlier = owedBefore.length > 0 ? ` (${countText(owedBefore.length)} from the ${OWED_DAYS} days before)` : ''
  const slipping = slippingText(actions, { withNoun: true })
  return compact([
    slipping && `${slipping}.`,
    owed.length > 0 && `${owedCountText(owed)}${earlier}.`,
    unreviewed.length > 0 && `${plural(unreviewed.length, 'incident has', 'incidents have')} no review.`,
  ]).join(' ')
}

/** How much of the period a connected SLO's result covers, or why it has none. */
function measuredText(budget: Budget, { clock }: Reader): string {
  const { slo, measured, problem } = budget
  if (problem) return `I have no result for ${slo.name}. ${problem}`
  if (!measured) return ''
  const source = `${slo.name} goes by Prometheus, with ${coverageText(measured)}.`
  return compact([source, caveatsText(budget, clock)]).join(' ')
}

/** What the report can't know of. */
export function limitsText(report: Report, reader: Reader): string {
  const { actions, standings, measurements, hasHold, hasUnreadMessages, past } = report
  const { slos } = report.request
  const { period } = report.figures
  const savedDuringPeriod = slos.filter(
    (slo) => !slo.indicator && savedAt(slo) >= period.from + DAY_MS && savedAt(slo) < period.to,
  )
  return compact([
    hasHold && "There may be an outage that I don't know of. /slo deploy says why.",
    hasUnreadMessages &&
      !hasHold &&
      "There are messages from that time that I couldn't read, so an outage may be missing.",
    pastRecordText(past, reader.clock.zone),
    savedDuringPeriod.length > 0 &&
      (recordFromOf(past) ?? Infinity) > period.from &&
      `The record of ${namesText(savedDuringPeriod.map(({ name }) => name))} began during this period, so earlier outages may be missing.`,
    ...standings.map(({ budget }) => countedTimeText(budget.slo.name, budget.period)),
    ...standings.map(({ budget }) => measuredText(budget, reader)),
    burnCountText(measurements),
    unseenText(slos, reader),
    actions.elsewhere,
  ]).join(' ')
}

const MOST_QUESTIONS = 5

function questionsOn(budget: Budget, reader: Reader): string[] {
  const { incidents, lapsed, badNews } = budget
  const about = (incident: Incident, words: string): string =>
    `${capitalized(incidentName(incident, reader))} (${figuresText(incident, reader.clock)}): ${words}`
  const leftOut = [...uncountedIn(budget), ...lapsed.filter(({ counts }) => counts === 'yes')]
  const onNews = badNews.flatMap((news) =>
    incidents
      .filter(({ id }) => id === news.incident)
      .map((each) => about(each, `Was it ${figuresText(news, reader.clock)}?`)),
  )
  return [...leftOut.map((each) => about(each, questionOn(each, reader.now) ?? 'Does it count?')), ...onNews]
}

/** Asks what would make the results certain, which stays out of the file. Each SLO gets one question before any gets a second. */
export function settleBlocks({ standings }: Report, reader: Reader): Block[] {
  const bySlo = standings.map(({ budget, badMonths }) =>
    [budget, ...badMonths].filter((each) => resultOf(each) === 'open').flatMap((each) => questionsOn(each, reader)),
  )
  const rounds = Array.from({ length: MOST_QUESTIONS }, (_, round) => bySlo.flatMap((each) => each[round] ?? []))
  const questions = [...new Set(rounds.flat())].slice(0, MOST_QUESTIONS)
  return questions.length > 0 ? [text('Still to settle:'), ...bullets(questions)] : []
}
