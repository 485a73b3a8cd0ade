// Measures what an incident did to its budget: its cost, a breach, how many more would fit, its burn rate, and an SLA's credit.

import { budgetCall, calcCall } from '../../../core/call.ts'
import { delegateTo } from '../../../core/replies/delegate.ts'
import { bold, type Reply, text } from '../../../core/reply.ts'
import { numberText, plural, shareText } from '../../../lib/format/numbers.ts'
import { capitalized, listText } from '../../../lib/format/text.ts'
import {
  compare,
  div,
  floor,
  most,
  mul,
  ONE,
  type Ratio,
  ratio,
  sign,
  sub,
  sum,
  toFixed,
  toNumber,
  ZERO,
} from '../../../lib/math/rational.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { Incident } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { dateText } from '../../../values/day.ts'
import { exact } from '../../../values/scan/numbers.ts'
import { DAY_MS, lengthAsTyped as typedLength } from '../../../values/time.ts'
import { lengthText, phaseText } from '../../record/describe.ts'
import { hasKnownLength, impactRatio, isExact, isRunning, type Spell, sizeOf, startOf } from '../../record/size.ts'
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
import { spentBy } from '../../slos/ledger.ts'
import { withData } from '../../slos/load-budget.ts'
import { objectiveUntil, periodAt, targetAsRatio, windowDays } from '../../slos/objective.ts'
import { loadPolicies } from '../../slos/policies.ts'
import { stricter } from '../../slos/verdict.ts'
import { failingSpells, firstPage } from '../budget.ts'
import { type Cost, knownCost, loadCosts } from '../cost.ts'
import { costText, partText } from '../cost-text.ts'
import {
  holdsSubject,
  isSaved,
  leadOf,
  loadBudgetFor,
  measured,
  type Sentence,
  type Subject,
  subjectJson,
  withTerms,
} from './subject.ts'

/** A subject with the budget of today, or of the period that was named, and with what its incidents cost in their own windows. */
export interface Spending extends Subject {
  readonly budget: Budget
  readonly hasPeriod: boolean
  readonly costs: readonly Cost[]
}

export async function loadSpending(subject: Subject, period: string | undefined): Promise<Spending> {
  const [budget, costs] = await Promise.all([
    loadBudgetFor(subject, period),
    loadCosts(subject.incidents, subject.turn),
  ])
  // This refuses a budget for which Prometheus has no data.
  for (const cost of costs) withData(cost.budget)
  return { ...subject, budget, costs, hasPeriod: period !== undefined }
}

export const haveExactSizes = (incidents: readonly Incident[], now: Ms): boolean =>
  incidents.every((each) => each.phases.every(isExact) && hasKnownLength(each, now))

/** Whether nothing is unknown but the end of a running outage. */
const onlyLacksEnd = ({ incidents, measured: byMetric, now }: Budget): boolean =>
  !byMetric && incidents.some((each) => isRunning(each, now)) && haveExactSizes(incidents, now)

/** When a running outage will have used up the budget. */
const runningOutText = ({ budget, turn }: Spending): string =>
  isCurrent(budget) && onlyLacksEnd(budget) ? runsOutText(budget, turn.clock) : ''

/** The budget that a question on the incident goes by: today's or the named period's, or its own window's once it has left today's. */
export function windowOf(spending: Spending): Budget {
  const { budget, costs, hasPeriod } = spending
  if (hasPeriod || holdsSubject(budget, spending)) return budget
  return costs.at(-1)?.budget ?? budget
}

/** Dates a rolling window that isn't today's. */
export const pastWindowText = ({ period, now }: Budget, { turn }: Subject): string =>
  period.kind === 'rolling' && period.to < now
    ? ` That's for the window that ended on ${dateText(period.to, turn.clock.zone)}.`
    : ''

/** A reply with a budget as its JSON. If nothing is tracked for that budget, it says so in place of the sentence. */
function budgetReply(what: string, budget: Budget, subject: Subject, ...sentence: Sentence): Reply {
  const shown = isUntracked(budget) ? [untrackedText(budget, subject.turn.clock)] : sentence
  if (isSaved(budget.slo)) return { blocks: [text(...shown)], answer: subjectJson(budget, subject) }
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

/** Says when the budget comes back, or when a running outage uses it up. */
export async function recoveryReply(spending: Spending): Promise<Reply> {
  const { budget, turn, slo } = spending
  const policy = isSaved(slo) ? stricter((await loadPolicies([slo], turn))(slo)) : undefined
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
  return budgetReply(
    'availability',
    budget,
    spending,
    lead,
    '. ',
    ...balanceOf(budget, spending),
    young && ` ${young}`,
  )
}

/** Says what was left of the budget before the incident. */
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

/** How each question's answer begins. "Did we breach?" and "are we within the SLO?" get opposite ones. */
const OPENINGS = {
  breach: { missed: 'Yes, you', metSoFar: 'Not so far', met: 'No' },
  met: { missed: 'No, you', metSoFar: 'So far', met: 'Yes' },
}

/** Such as "No, you're within 99.9%." A record that begins inside the window can't show that the target was met, and says so. */
function verdictText(what: Question, budget: Budget, { turn }: Subject): string {
  const { target, period, now } = budget
  const openings = what === 'verdict' ? undefined : OPENINGS[what]
  const met = isMet(budget)
  if (met === undefined) return 'That depends.'
  if (!met) return `${openings?.missed ?? 'You'} breached ${target}%.`
  const recordIsTooYoung = youngRecordText(budget, turn.clock)
  if (recordIsTooYoung) return recordIsTooYoung
  const within = `${period.to < now ? 'you were' : "you're"} within ${target}%.`
  if (!openings) return capitalized(within)
  const mayChange = period.to > now || budget.incidents.some((each) => each.counts === 'yes' && isRunning(each, now))
  return `${mayChange ? openings.metSoFar : openings.met}, ${within}`
}

/** Ranks a budget: 0 if its target is met, 1 if that's in doubt, and 2 if it's missed. */
const badnessOf = (budget: Budget): number => [true, undefined, false].indexOf(isMet(budget))

/**
 * Goes by the worst window that the incident lies in, and adds today's if that has another result.
 * @param isOfIncident whether it asks about that incident alone, so that a later outage isn't held against it
 */
export function verdictReply(what: Question, spending: Spending, isOfIncident: boolean): Reply {
  const { budget: today, costs, hasPeriod } = spending
  // A question that names a period is answered for that period alone.
  const windows = hasPeriod ? [] : costs.map(({ budget }) => budget)
  const worst = windows.toSorted((a, b) => badnessOf(a) - badnessOf(b)).at(-1)
  const isWorseThanToday = worst && badnessOf(worst) > badnessOf(today)
  const isBetterThanToday = worst && badnessOf(worst) < badnessOf(today)
  const goesByIncident = isWorseThanToday || (isBetterThanToday && isOfIncident) || !holdsSubject(today, spending)
  const budget = worst && goesByIncident ? worst : today
  const todaysBalance = isMet(budget) !== isMet(today) ? ['\nToday: ', ...balanceSpans(today)] : []
  const runsOut = isMet(budget) === undefined && runningOutText(spending)
  const lead = runsOut
    ? `You haven't breached ${budget.target}% by what I've been told, but it's still failing. ${runsOut}`
    : verdictText(what, budget, spending)
  return budgetReply(what, budget, spending, lead, ' ', ...balanceOf(budget, spending), ...todaysBalance)
}

/** Such as "2 more outages", or "at most 2 more outages" if the budget leaves one out. */
function affordableText(budget: Budget, costOfOne: Ratio): string {
  const count = floor(most(ZERO, div(leftAfter(budget, budget.spent.seen), costOfOne)))
  if (count === 0n) return "You can't afford another outage"
  return `You can afford ${isSettled(budget) ? '' : 'at most '}${plural(count, 'more outage')}`
}

export function fitsReply(length: Ms, { budget }: Spending): Reply {
  const lead = bold(`${affordableText(budget, ratio(Math.round(length), 1000))} of ${lengthText(length)}`)
  return measured(
    { what: 'fits', budget: balanceJson(budget, budget.spent.seen) },
    lead,
    '. ',
    ...balanceSpans(budget),
  )
}

function againText({ budget, costs, incidents, turn }: Spending): string {
  if (!haveExactSizes(incidents, budget.now)) return "I can't tell without knowing this outage's size"
  if (incidents.some((each) => isRunning(each, turn.now))) return "I can't tell while it's running"
  if (!costs.every(knownCost)) return "I can't tell without knowing what it cost"
  const cost = sum(costs.map(({ spent }) => spent))
  return sign(cost) > 0 ? `${affordableText(budget, cost)} like it` : 'This one took nothing of the budget'
}

/** Says how many more outages like this one the budget allows. */
export function againReply(spending: Spending): Reply {
  const { budget } = spending
  return budgetReply('again', budget, spending, bold(againText(spending)), '. ', ...balanceSpans(budget))
}

/** Says when the incident stops counting against its budget. */
export function leavesReply({ incidents, costs, turn, slo }: Spending): Reply {
  const what = 'leaves'
  const { now, clock } = turn
  const { budget } = costs.at(-1) as Cost
  // It leaves by today's kind of window, whichever the SLO had then.
  const isSameWindow = objectiveUntil(slo, budget.period.to, now).window === slo.window
  const lastStart = Temporal.Instant.fromEpochMilliseconds(Math.max(...incidents.map(startOf)))
  const period = isSameWindow ? budget.period : periodAt(slo, lastStart)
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

export const sizeUnknown = (): Refusal =>
  new Refusal(
    'missing',
    "I can't tell without the outage's exact length and impact. Tell me those first.",
    '/slo edit 14:02-14:49 30%',
  )

function exactSpells(incident: Incident, budget: Budget): Spell[] {
  if (!haveExactSizes([incident], budget.now)) throw sizeUnknown()
  return failingSpells(incident, budget)
}

const incidentsBudget = ({ costs }: Spending): Budget => (costs[0] as Cost).budget

/** Gives the burn rate for each of the outage's impacts: the part that failed, divided by the part that the target lets fail. */
export function burnReply(spending: Spending): Reply {
  const budget = incidentsBudget(spending)
  const allowed = sub(ONE, targetAsRatio(budget.target))
  if (sign(allowed) === 0) return measured({ what: 'burn' }, 'A target of 100% has no budget to burn.')
  const spells = spending.incidents.flatMap((each) => exactSpells(each, budget))
  const impacts = [...new Set(spells.map(({ share }) => share))].map((share) => impactRatio(share))
  const rates = impacts.map((share) => div(share, allowed))
  const runsOut = runningOutText(spending)
  return measured(
    { what: 'burn', burnRate: Math.max(...rates.map(toNumber)) },
    bold(`The burn rate was ${rates.map((rate) => numberText(rate)).join(', then ')}`),
    `, because ${listText(impacts.map(shareText))} failed and ${budget.target}% allows ${shareText(allowed)}.`,
    runsOut && ` ${runsOut}`,
  )
}

/** Says whether the usual burn rate alerts would have paged for the outage. */
export async function pagedReply(spending: Spending): Promise<Reply> {
  const budget = incidentsBudget(spending)
  const { target, slo } = budget
  const spells = spending.incidents.flatMap((each) => exactSpells(each, budget))
  const [first] = spells as [Spell]
  const days = windowDays(slo.window)
  if (spells.length === 1) {
    const errors = `${exact(toNumber(impactRatio(first.share)) * 100)}%`
    const lasts = typedLength(Math.round((first.to - first.from) / 1000))
    return delegateTo(budgetCall('paged', { target, window: `${days}d`, errors, lasts }), spending.turn.context)
  }
  // The calculator only takes one error rate.
  const after = firstPage(spells, budget)
  return measured(
    { what: 'paged', ...(after !== null && { seconds: after / 1000 }) },
    bold(after === null ? "It wouldn't have paged" : `It would have paged after ${lengthText(after)}`),
    `, by the SRE Workbook's burn rate alerts over all its phases (${objectiveText(budget)}).`,
  )
}

const COUNTED_TOGETHER = "I can't tell, because its failed events were counted for all phases together."

/** What each phase would cost by itself, the costliest first. */
export function compareReply(spending: Spending): Reply {
  const { incidents, costs, turn } = spending
  if (!haveExactSizes(incidents, turn.now)) throw sizeUnknown()
  if (
    incidentsBudget(spending).traffic &&
    incidents.some(({ failed, phases }) => failed !== null && phases.length > 1)
  )
    return measured({ what: 'compare' }, COUNTED_TOGETHER)
  const parts = incidents.flatMap(({ phases, failed, number, counts, isLogged }) =>
    phases.flatMap((phase) => {
      const account = { spells: sizeOf({ phases: [phase], isLogged }, turn.now), failed }
      const name = `#${number}, ${phaseText(phase, turn.clock)}`
      return costs.map(({ budget }) => ({
        name,
        budget,
        spent: counts === 'yes' ? spentBy([account], budget) : ZERO,
      }))
    }),
  )
  const rows = parts
    .sort((a, b) => compare(b.spent, a.spent))
    .map(({ name, budget, spent }) => `${name}, took ${partText(budget, spent, incidents)}.`)
  return measured({ what: 'compare' }, rows.join('\n'))
}

const availabilityOf = ({ spent, whole }: Budget) => most(ZERO, sub(ONE, div(spent.seen, whole)))

/** Hands one month's downtime to the calculator for SLA credits. */
function creditFor(budget: Budget, tiers: string | undefined, { turn }: Subject): Promise<Reply> {
  const { period, spent, traffic, whole } = budget
  // It's rounded down, so that a missed tier never becomes a met one.
  const percent = ratio(floor(mul(availabilityOf(budget), ratio(10n ** 10n))), 10n ** 8n)
  const raw = {
    tiers,
    month: `${Math.round((period.to - period.from) / DAY_MS)}d`,
    counted: period.schedule && `${exact(toNumber(whole) / 3600)}h`,
    availability: traffic && `${toFixed(percent, 8)}%`,
    downtime: traffic ? undefined : typedLength(toNumber(spent.seen)),
  }
  return delegateTo(calcCall('sla-credit', raw), turn.context)
}

/** A credit is for all the downtime of a month. Each month of the incident gets a line, and the worst comes first. */
export async function creditReply(tiers: string | undefined, subject: Subject): Promise<Reply> {
  const { incidents, turn } = withTerms(subject, { window: 'month' })
  const months = (await loadCosts(incidents, turn))
    .map(({ budget }) => budget)
    .sort((a, b) => compare(availabilityOf(a), availabilityOf(b)))
  if (!months.every(isSettled)) throw sizeUnknown()
  const replies = await Promise.all(months.map((month) => creditFor(month, tiers, subject)))
  const lines = months.flatMap((month, at) => {
    const label = `${at > 0 ? '\n' : ''}${capitalized(month.period.text)}${isCurrent(month) ? ' so far' : ''}: `
    return [label, ...leadOf(replies[at] as Reply)]
  })
  const [worst] = replies as [Reply]
  return { ...worst, blocks: [text(...lines), ...worst.blocks.slice(1)] }
}
