// Measures what an incident did to its budget: its cost, a breach, what was left before, and how many more would fit.

import { bold, type Reply, text } from '../../../core/reply.ts'
import { plural } from '../../../lib/format/numbers.ts'
import { capitalized } from '../../../lib/format/text.ts'
import { div, floor, most, type Ratio, ratio, sign, sum, ZERO } from '../../../lib/math/rational.ts'
import type { Incident } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { dateText } from '../../../values/day.ts'
import { lengthText } from '../../record/describe.ts'
import { hasKnownLength, isExact, isRunning, startOf } from '../../record/size.ts'
import { type Budget, incidentCosts, isMet, isUntracked, leftAfter, overWholePeriod } from '../../slos/budget.ts'
import { balanceJson, leavesAt, loggedJson } from '../../slos/budget-json.ts'
import { balanceSpans, isSettled, leftText, objectiveText } from '../../slos/budget-text.ts'
import {
  figureText,
  isCurrent,
  minimumBackText,
  outlookText,
  recoveryText,
  runsOutText,
  untrackedText,
  youngRecordText,
} from '../../slos/figures.ts'
import { withData } from '../../slos/load-budget.ts'
import { objectiveUntil, periodAt } from '../../slos/objective.ts'
import { loadPolicies } from '../../slos/policies.ts'
import { stricter } from '../../slos/verdict.ts'
import { type Cost, knownCost } from '../cost.ts'
import { costText, partText } from '../cost-text.ts'
import { measured, type Sentence } from './answer.ts'
import { holdsSubject, loadBudgetFor, loadCostsOf, type Subject, subjectJson } from './subject.ts'

/** A subject with the budget of today, or of the period that was named, and with what its incidents cost in their own windows. */
export interface Spending extends Subject {
  readonly budget: Budget
  readonly hasPeriod: boolean
  readonly costs: readonly Cost[]
}

export async function loadSpending(subject: Subject, period: string | undefined): Promise<Spending> {
  const [budget, costs] = await Promise.all([loadBudgetFor(subject, period), loadCostsOf(subject)])
  for (const cost of costs) withData(cost.budget)
  return { ...subject, budget, costs, hasPeriod: period !== undefined }
}

export const haveExactSizes = (incidents: readonly Incident[], now: Ms): boolean =>
  incidents.every((each) => each.phases.every(isExact) && hasKnownLength(each, now))

/** Whether nothing is unknown but the end of a running outage. */
const onlyLacksEnd = ({ incidents, measured: byMetric, now }: Budget): boolean =>
  !byMetric && incidents.some((each) => isRunning(each, now)) && haveExactSizes(incidents, now)

/** When a running outage will have used up the budget. */
export const runningOutText = ({ budget, turn }: Spending): string =>
  isCurrent(budget) && onlyLacksEnd(budget) ? runsOutText(budget, turn.clock) : ''

/** The budget that a question on the incident goes by: its own window's once it has left today's. */
export const windowOf = (spending: Spending): Budget =>
  spending.hasPeriod || holdsSubject(spending.budget, spending)
    ? spending.budget
    : (spending.costs.at(-1)?.budget ?? spending.budget)

/** Dates a rolling window that isn't today's. */
export const pastWindowText = ({ period, now }: Budget, { turn }: Subject): string =>
  period.kind === 'rolling' && period.to < now
    ? ` That's for the window that ended on ${dateText(period.to, turn.clock.zone)}.`
    : ''

function budgetReply(what: string, budget: Budget, subject: Subject, ...sentence: Sentence): Reply {
  const shown = isUntracked(budget) ? [untrackedText(budget, subject.turn.clock)] : sentence
  if (budget.slo.id !== '') return { blocks: [text(...shown)], answer: subjectJson(budget, subject) }
  const met = isMet(budget)
  const balance = { ...balanceJson(budget, budget.spent.seen), without: loggedJson(budget) }
  return measured({ what, ...(met !== undefined && { met }), ...balance }, ...shown)
}

const balanceOf = (budget: Budget, subject: Subject): Sentence => [
  ...balanceSpans(budget),
  pastWindowText(budget, subject),
]

function costInPeriodText({ budget, incidents }: Spending): string {
  if (!haveExactSizes(incidents, budget.now))
    return "I can't tell what it cost in that period without knowing its size."
  const whole = overWholePeriod(budget)
  const costOf = incidentCosts(budget.incidents, whole, budget.now)
  return `It took ${partText(whole, sum(incidents.map(({ id }) => costOf(id))), incidents)}.`
}

export function costReply(spending: Spending): Reply {
  const { budget, costs, hasPeriod } = spending
  const took = hasPeriod ? costInPeriodText(spending) : costs.map(costText).join(' ')
  const lead = hasPeriod ? '\n' : '\nToday: '
  return budgetReply('cost', windowOf(spending), spending, took, lead, ...balanceSpans(budget))
}

export async function recoveryReply(spending: Spending): Promise<Reply> {
  const { budget, turn, slo } = spending
  const policy = slo.id === '' ? undefined : stricter((await loadPolicies([slo], turn))(slo))
  const minimum = policy?.minimum ? minimumBackText(budget, policy.minimum, turn.clock) : ''
  const next = recoveryText(budget, turn.clock) || runningOutText(spending)
  return budgetReply('recovery', budget, spending, `${minimum} ${next}`.trim(), '\n', ...balanceSpans(budget))
}

export function leftReply(what: 'left' | 'used', spending: Spending): Reply {
  const { budget, turn } = spending
  const next = outlookText(budget, turn.clock) || runningOutText(spending)
  const used = what === 'used' ? [bold(figureText(budget, 'used')), '. '] : []
  return budgetReply(what, budget, spending, ...used, ...balanceSpans(budget), next && ` ${next}`)
}

export function availabilityReply(spending: Spending): Reply {
  const budget = windowOf(spending)
  const young = youngRecordText(budget, spending.turn.clock)
  const lead = bold(figureText(budget, 'uptime'))
  return budgetReply('availability', budget, spending, lead, '. ', ...balanceOf(budget, spending), young && ` ${young}`)
}

export function beforeReply(spending: Spending): Reply {
  const sentence = spending.costs.flatMap((cost, at) => [
    at > 0 && ' ',
    bold(leftText(cost.budget, cost.spentAtStart)),
    ` before this incident (${objectiveText(cost.budget)}).`,
    !cost.isBalanceExact && ' That only counts the outages whose size is known.',
  ])
  return budgetReply('before', (spending.costs.at(-1) as Cost).budget, spending, ...sentence)
}

type Question = 'breach' | 'met' | 'verdict'

/** "Did we breach?" and "are we within the SLO?" get opposite answers. A record that begins inside the window gives no yes. */
function verdictText(what: Question, budget: Budget, { turn }: Subject): string {
  const { target, period, now } = budget
  const met = isMet(budget)
  if (met === undefined) return 'That depends.'
  if (!met) return `${{ breach: 'Yes, you', met: 'No, you', verdict: 'You' }[what]} breached ${target}%.`
  const young = youngRecordText(budget, turn.clock)
  if (young) return young
  const stands = `${period.to < now ? 'you were' : "you're"} within ${target}%.`
  if (what === 'verdict') return capitalized(stands)
  const isOpen = period.to > now || budget.incidents.some((each) => each.counts === 'yes' && isRunning(each, now))
  if (isOpen) return `${what === 'breach' ? 'Not so far' : 'So far'}, ${stands}`
  return `${what === 'breach' ? 'No' : 'Yes'}, ${stands}`
}

/** A miss is worse than a doubt, and that's worse than a met target. */
const severityOf = (budget: Budget): number => [true, undefined, false].indexOf(isMet(budget))

/**
 * Goes by the worst window that the incident lies in, and adds today's if that has another result.
 * @param isOfIncident whether it asks about that incident alone, so that a later outage isn't held against it
 */
export function verdictReply(what: Question, spending: Spending, isOfIncident: boolean): Reply {
  const { budget: today, costs, hasPeriod } = spending
  const windows = hasPeriod ? [] : costs.map(({ budget }) => budget)
  const worst = windows.toSorted((a, b) => severityOf(a) - severityOf(b)).at(-1)
  const gap = worst ? severityOf(worst) - severityOf(today) : 0
  const budget = worst && (gap > 0 || (gap < 0 && isOfIncident) || !holdsSubject(today, spending)) ? worst : today
  const since = isMet(budget) !== isMet(today) ? ['\nToday: ', ...balanceSpans(today)] : []
  const runsOut = isMet(budget) === undefined && runningOutText(spending)
  const lead = runsOut
    ? `You haven't breached ${budget.target}% by what I've been told, but it's still failing. ${runsOut}`
    : verdictText(what, budget, spending)
  return budgetReply(what, budget, spending, lead, ' ', ...balanceOf(budget, spending), ...since)
}

/** Such as "2 more outages", or "at most 2 more outages" if the budget leaves one out. */
function fittingText(budget: Budget, each: Ratio, noun: string): string {
  const count = floor(most(ZERO, div(leftAfter(budget, budget.spent.seen), each)))
  if (count === 0n) return `You can't afford another ${noun}`
  return `You can afford ${isSettled(budget) ? '' : 'at most '}${plural(count, `more ${noun}`)}`
}

export function fitsReply(length: Ms, { budget }: Spending): Reply {
  const lead = bold(`${fittingText(budget, ratio(Math.round(length), 1000), 'outage')} of ${lengthText(length)}`)
  return measured({ what: 'fits', budget: balanceJson(budget, budget.spent.seen) }, lead, '. ', ...balanceSpans(budget))
}

function againText({ budget, costs, incidents, turn }: Spending): string {
  if (!haveExactSizes(incidents, budget.now)) return "I can't tell without knowing this outage's size"
  if (incidents.some((each) => isRunning(each, turn.now))) return "I can't tell while it's running"
  if (!costs.every(knownCost)) return "I can't tell without knowing what it cost"
  const cost = sum(costs.map(({ spent }) => spent))
  return sign(cost) > 0 ? `${fittingText(budget, cost, 'outage')} like it` : 'This one took nothing of the budget'
}

export function againReply(spending: Spending): Reply {
  const { budget } = spending
  return budgetReply('again', budget, spending, bold(againText(spending)), '. ', ...balanceSpans(budget))
}

export function leavesReply({ incidents, costs, turn, slo }: Spending): Reply {
  const what = 'leaves'
  const { now, clock } = turn
  const { budget } = costs.at(-1) as Cost
  // It leaves by today's kind of window, whichever the SLO had then.
  const isSameWindow = objectiveUntil(slo, budget.period.to, now).window === slo.window
  const ended = Temporal.Instant.fromEpochMilliseconds(Math.max(...incidents.map(startOf)))
  const period = isSameWindow ? budget.period : periodAt(slo, ended)
  if (incidents.some((each) => isRunning(each, now))) return measured({ what }, "I can't tell until it's over.")
  if (period.kind === 'calendar') {
    const lead = `It ${period.to > now ? 'stops' : 'stopped'} counting on ${dateText(period.to, slo.zone)}`
    return measured({ what }, bold(lead), ', when the next window begins.')
  }
  const at = Math.max(...incidents.flatMap((each) => leavesAt(each, period, now) ?? []))
  const about = haveExactSizes(incidents, budget.now) ? '' : 'about '
  const lead = `It ${at > now ? 'stops' : 'stopped'} counting on ${about}${dateText(at, clock.zone)}`
  return measured({ what }, bold(lead), `, ${lengthText(period.to - period.from)} after it ended.`)
}
