// Words what's left of a budget, and which unconfirmed outages that counts.

import { bold, compact, type Span, spans } from '../../core/reply.ts'
import { aboutBalance, aboutShare, aboutText, countText, plural, roughly } from '../../lib/format/numbers.ts'
import { capitalized, listText } from '../../lib/format/text.ts'
import type { Ratio } from '../../lib/math/rational.ts'
import {
  abs,
  add,
  ceil,
  compare,
  decimal,
  div,
  equal,
  floor,
  mul,
  ratio,
  sign,
  sub,
  toPrecision,
  ZERO,
} from '../../lib/math/rational.ts'
import type { Incident } from '../../store/record.ts'
import { isRunning, lacksImpact, lacksLength } from '../record/size.ts'
import { type Budget, countedIn, isMet, leftAfter, newsAsOutages } from './budget.ts'
import { limitText } from './hours/text.ts'
import { asMeasured } from './ledger.ts'
import { countsRequests, type Measured } from './measured/measure.ts'
import { countsText, sourceText } from './measured/text.ts'

/** What decides whether a budget is worded in time, in events or as a percentage. */
type Unit = Pick<Budget, 'traffic' | 'measured' | 'allowed'>

/** Whether a budget is worded as a percentage. Minutes would mislead for measured requests, since a busy one costs more than a quiet one. */
export const goesByShare = ({ measured, allowed }: Pick<Budget, 'measured' | 'allowed'>): boolean =>
  measured !== undefined && countsRequests(measured) && sign(allowed) > 0

/** Words seconds of budget in the SLO's own unit and without a sign: "47 minutes", "120 events" or "14% of the budget". */
export function amountText(budget: Unit, seconds: Ratio): string {
  if (goesByShare(budget)) return `${aboutShare(div(abs(seconds), budget.allowed))} of the budget`
  return budget.traffic ? plural(ceil(mul(abs(seconds), budget.traffic)), 'event') : aboutText(seconds)
}

/** Rounds seconds of budget to two digits of the SLO's own unit, so that 1,234 events become 1,200. A percentage has no more anyway. */
function inTwoDigits(budget: Unit, seconds: Ratio): Ratio {
  const { traffic } = budget
  if (goesByShare(budget)) return seconds
  return traffic ? div(decimal(toPrecision(mul(seconds, traffic), 2)), traffic) : roughly(seconds)
}

/** Like `amountText`, for what an unconfirmed outage costs. Such as "about 47 minutes". */
export const roughAmountText = (budget: Unit, seconds: Ratio): string =>
  `about ${amountText(budget, inTwoDigits(budget, seconds))}`

/** Whether an amount that is spent counts unconfirmed outages, and so is only an estimate. */
const isRough = (budget: Budget, spent: Ratio): boolean => !equal(spent, budget.spent.logged)

/** Rounds an estimated amount to two digits. It stays exact if rounding would overstate an "at least", or change whether budget is left. */
export function asShown(budget: Budget, spent: Ratio): Ratio {
  if (!isRough(budget, spent)) return spent
  const rough = inTwoDigits(budget, spent)
  if (!isSettled(budget) && compare(rough, spent) > 0) return spent
  return sign(leftAfter(budget, rough)) === sign(leftAfter(budget, spent)) ? rough : spent
}

const MINUTE = ratio(60)

/** Rounds a running outage's first two minutes up to whole ones, since seconds would be out of date when they're read. A budget under 10 minutes keeps them. */
function roundWhileRunning({ incidents, allowed, now }: Budget, spent: Ratio): Ratio {
  const isTicking = compare(spent, ratio(120)) < 0 && incidents.some((incident) => isRunning(incident, now))
  const isTinyBudget = compare(allowed, ratio(600)) < 0
  return isTicking && !isTinyBudget ? mul(ratio(ceil(div(spent, MINUTE))), MINUTE) : spent
}

/** Words what was spent, what's allowed and the gap, rounded so that they add up. Events are whole: failed ones round up, and allowed ones down. */
export function balanceParts(budget: Budget, spent: Ratio): ReturnType<typeof aboutBalance> {
  const { allowed, traffic } = budget
  if (!traffic) return aboutBalance(roundWhileRunning(budget, spent), allowed)
  const failed = ceil(mul(spent, traffic))
  const most = floor(mul(allowed, traffic))
  return {
    spent: countText(failed),
    allowed: countText(most),
    gap: plural(failed > most ? failed - most : most - failed, 'event'),
  }
}

/**
 * Such as "29 minutes left" or "Over budget by 4 minutes".
 * @param mayBeMore whether the figure leaves out an outage
 */
export function leftText(budget: Budget, spent: Ratio, { mayBeMore = false } = {}): string {
  const left = leftAfter(budget, spent)
  if (sign(left) === 0) return 'No budget left'
  const isShare = goesByShare(budget)
  const gap = isShare ? aboutShare(div(abs(left), budget.allowed)) : balanceParts(budget, spent).gap
  if (sign(left) < 0) return `Over budget by ${mayBeMore ? 'at least ' : ''}${gap}`
  return capitalized(`${mayBeMore ? 'at most ' : ''}${gap}${isShare ? ' of the budget' : ''} left`)
}

/** Whether an SLO that counts events has an incident without a count, whose events come from the usual traffic. */
export const hasEstimatedEvents = ({ traffic, incidents, sized }: Budget): boolean =>
  traffic !== undefined &&
  [...incidents.filter(({ isLogged }) => isLogged), ...sized].some(
    ({ counts, failed, counted }) => counts === 'yes' && (failed === null || counted),
  )

/** Such as "47 spent, 43 allowed". */
export function spentText(budget: Budget, spent: Ratio): string {
  if (budget.measured && goesByShare(budget)) return countsText(budget.measured, budget.measured)
  const parts = balanceParts(budget, asShown(budget, spent))
  const ifLogged = hasEstimatedEvents(budget) ? 'an estimated ' : ''
  const hedge = isRough(budget, spent) ? 'about ' : ifLogged
  const amount = sign(spent) === 0 ? 'nothing' : hedge + parts.spent
  return `${amount} spent, ${parts.allowed} allowed`
}

/** Such as "99.9% over 30 days, in service hours". */
export function objectiveText({ target, period, measured, now, withTimeToCome }: Budget): string {
  const isPace = measured !== undefined && period.to > now && !withTimeToCome
  return `${target}% ${period.text}${isPace ? ', at the pace so far' : ''}${limitText(period)}`
}

const MOST_NAMED = 3

export const numberOf = ({ number }: Incident): string => `#${number}`

/** Such as "#3 and #4", or "7 outages" if there are more than `most`. */
export function numbersText(outages: readonly Incident[], noun: string, most = MOST_NAMED): string {
  const numbers = [...new Set(outages.map(numberOf))]
  return numbers.length > most ? plural(numbers.length, noun) : listText(numbers)
}

/** Such as "the unconfirmed #3 and #4". Empty if there are none. */
export function unconfirmedText(outages: readonly Incident[]): string {
  const named = numbersText(outages, 'unconfirmed outage')
  return named.startsWith('#') ? `the unconfirmed ${named}` : named
}

/** Says why an outage is left out, such as " (impact unknown)". Empty if there are several. */
function whyUncountedText(outages: readonly Incident[], budgets: readonly Budget[]): string {
  const [only] = outages
  if (!only || outages.some(({ id }) => id !== only.id)) return ''
  if (only.toldBy === 'guest') return " (a guest's report)"
  if (only.slo === null && only.service === null) return ' (SLO unknown)'
  if (lacksLength(only)) return ' (length unknown)'
  if (lacksImpact(only)) return ' (impact unknown)'
  return budgets.some(({ slo, measured }) => measured && slo.id === only.slo) ? " (Prometheus doesn't show it)" : ''
}

export const uncountedIn = ({ unconfirmed, sized }: Budget): Incident[] =>
  unconfirmed.filter((each) => !sized.includes(each))

/** What these budgets' figures don't count, such as "the unconfirmed #3 (impact unknown)". Empty if they count all. */
export function uncountedText(...budgets: readonly Budget[]): string {
  const outages = budgets.flatMap((budget) => uncountedIn(budget).map((each) => asMeasured(each, budget)))
  const news = numbersText(budgets.flatMap(newsAsOutages), 'incident')
  const unseenIncidents = budgets.flatMap((budget) => budget.unseen)
  const unseen = numbersText(unseenIncidents, 'logged incident')
  return listText(
    compact([
      unconfirmedText(outages) + whyUncountedText(outages, budgets),
      news && `an unconfirmed report that ${news} cost more`,
      unseen && `${unseen}, which Prometheus doesn't show`,
    ]),
  )
}

/** Mentions a model's findings that no longer count, since nobody has put them on an SLO. Empty if there are none. */
function lapsedText({ lapsed }: Budget): string {
  const numbers = numbersText(countedIn({ incidents: lapsed }), 'outage')
  return numbers && `That leaves out ${numbers}, which nobody has put on an SLO.`
}

/** Whether the budget's figure counts all that may have been spent. */
export const isSettled = ({ spent: { seen, withUnconfirmed } }: Budget): boolean =>
  withUnconfirmed !== undefined && equal(seen, withUnconfirmed)

/** Whether all that a budget knows of is outages that it can't count. */
export const lacksFigure = (budget: Budget): boolean => sign(budget.spent.seen) === 0 && !isSettled(budget)

/** The word before what a budget has spent: "at least " if that leaves out an outage, and "about " if it counts an unconfirmed one. */
export function hedgeOf(budget: Budget): string {
  if (!isSettled(budget)) return 'at least '
  return isRough(budget, budget.spent.seen) ? 'about ' : ''
}

/** Says which unconfirmed outages a figure counts, and which it doesn't. */
export function pendingSentences(budget: Budget): string[] {
  const counted = unconfirmedText(budget.sized)
  const leftOut = uncountedText(budget)
  const outcome = isMet(budget) === undefined ? ", so I can't tell whether the budget holds" : ''
  return compact([
    counted && `That counts ${counted}.`,
    leftOut && `${counted ? 'It' : 'That'} leaves out ${leftOut}${outcome}.`,
    lapsedText(budget),
  ])
}

/** Says what a measured budget has spent beyond Prometheus' counts: incidents in gaps, and a what-if. Each sentence has a space before it. */
function addedText(budget: Budget, { bad, secondsEach, imagined }: Measured): string {
  const supposed = imagined?.seconds ?? ZERO
  const inGaps = sub(budget.spent.seen, add(mul(ratio(bad), secondsEach), supposed))
  return compact([
    sign(inGaps) > 0 && ` I added an estimated ${amountText(budget, inGaps)} for incidents at times without data.`,
    sign(supposed) > 0 && ` I added ${amountText(budget, supposed)} for the what-if, at average traffic.`,
  ]).join('')
}

/** Such as "**Over budget by 4 minutes**: 47 spent, 43 allowed (99.9% over 30 days)." */
export function balanceSpans(budget: Budget, { namesUnconfirmed = true } = {}): readonly Span[] {
  if (budget.problem) return spans(bold("I can't tell what's left"), `. ${budget.problem}`)
  const source = budget.measured && ` ${sourceText(budget.measured)}${addedText(budget, budget.measured)}`
  const { seen } = budget.spent
  return spans(
    bold(leftText(budget, seen, { mayBeMore: !isSettled(budget) })),
    `: ${spentText(budget, seen)} (${objectiveText(budget)}).`,
    source,
    ...(namesUnconfirmed ? pendingSentences(budget) : []).map((sentence) => ` ${sentence}`),
  )
}
