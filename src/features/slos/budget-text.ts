// Words what's left of a budget, and which unconfirmed outages that counts.

import { bold, compact, type Span, spans } from '../../core/reply.ts'
import { aboutBalance, aboutShare, aboutText, countText, plural, roughly } from '../../lib/format/numbers.ts'
import { capitalized, listText, uncapitalized } from '../../lib/format/text.ts'
import { abs, add, ceil, div, equal, floor, mul, type Ratio, ratio, sign, sub, ZERO } from '../../lib/math/rational.ts'
import type { Incident } from '../../store/record.ts'
import { lacksLength, lacksShare } from '../record/size.ts'
import { type Budget, isMet, leftAfter, newsAsOutages } from './budget.ts'
import { limitText } from './hours/text.ts'
import { countsRequests, type Measured } from './measured/measure.ts'
import { countsText, sourceText } from './measured/text.ts'

/** Minutes would mislead for measured requests, since a busy one costs more than a quiet one. */
export const goesByShare = ({ measured, allowed }: Pick<Budget, 'measured' | 'allowed'>): boolean =>
  measured !== undefined && countsRequests(measured) && sign(allowed) > 0

/** Seconds of budget in the SLO's own unit, without a sign. */
export function amountText(budget: Pick<Budget, 'traffic' | 'measured' | 'allowed'>, seconds: Ratio): string {
  if (goesByShare(budget)) return `${aboutShare(div(abs(seconds), budget.allowed))} of the budget`
  return budget.traffic ? plural(ceil(mul(abs(seconds), budget.traffic)), 'event') : aboutText(seconds)
}

/** Like `amountText`, for what an unconfirmed outage costs. Such as "about 47 minutes". */
export const roughAmountText = (budget: Parameters<typeof amountText>[0], seconds: Ratio): string =>
  `about ${amountText(budget, budget.traffic || goesByShare(budget) ? seconds : roughly(seconds))}`

/** Whether this figure counts unconfirmed outages. */
const isRough = (budget: Budget, spent: Ratio): boolean => !equal(spent, budget.spent.logged)

/** Such a figure gets two digits, unless those would turn its result. */
function asShown(budget: Budget, spent: Ratio, isRounded = isRough(budget, spent)): Ratio {
  if (!isRounded || budget.traffic || budget.measured) return spent
  return sign(leftAfter(budget, roughly(spent))) === sign(leftAfter(budget, spent)) ? roughly(spent) : spent
}

/** What was spent, what's allowed and the gap, rounded so that they add up. A part of an event can't fail. */
export function balanceParts({ allowed, traffic }: Budget, spent: Ratio): ReturnType<typeof aboutBalance> {
  if (!traffic) return aboutBalance(spent, allowed)
  const [failed, most] = [ceil(mul(spent, traffic)), floor(mul(allowed, traffic))]
  return {
    spent: countText(failed),
    allowed: countText(most),
    gap: plural(failed > most ? failed - most : most - failed, 'event'),
  }
}

/** Such as "29 minutes left" or "Over budget by 4 minutes". */
export function leftText(budget: Budget, spent: Ratio, isRounded?: boolean): string {
  const shown = balanceParts(budget, asShown(budget, spent, isRounded)).gap
  const gap = shown === balanceParts(budget, spent).gap ? shown : `about ${shown}`
  const side = sign(leftAfter(budget, spent))
  if (side === 0) return 'No budget left'
  if (goesByShare(budget)) {
    const left = leftAfter(budget, spent)
    return side > 0
      ? `${capitalized(amountText(budget, left))} left`
      : `Over budget by ${aboutShare(div(abs(left), budget.allowed))}`
  }
  return side > 0 ? `${capitalized(gap)} left` : `Over budget by ${gap}`
}

/** Whether an SLO that counts events has an incident without a count, whose events come from the usual traffic. */
export const hasEstimatedEvents = ({ traffic, incidents }: Budget): boolean =>
  traffic !== undefined &&
  incidents.some(({ counts, failed, counted }) => counts === 'yes' && (failed === null || counted))

/** Such as "47 spent, 43 allowed". */
export function spentText(budget: Budget, spent: Ratio): string {
  if (budget.measured && goesByShare(budget)) return countsText(budget.measured, budget.measured)
  const parts = balanceParts(budget, asShown(budget, spent))
  const hedge = hasEstimatedEvents(budget) ? 'an estimated ' : isRough(budget, spent) ? 'about ' : ''
  const amount = sign(spent) === 0 ? 'nothing' : hedge + parts.spent
  return `${amount} spent, ${parts.allowed} allowed`
}

/** Such as "99.9% over 30 days, in service hours". */
export function objectiveText({ target, period, measured, now, withTimeToCome }: Budget): string {
  const isPace = measured !== undefined && period.to > now && !withTimeToCome
  return `${target}% ${period.text}${isPace ? ', at the pace so far' : ''}${limitText(period)}`
}

const MOST_NAMED = 3

function numbersText(outages: readonly Incident[], one: string): string {
  const all = [...new Set(outages.map(({ number }) => number))]
  return all.length > MOST_NAMED ? plural(all.length, one) : listText(all.map((number) => `#${number}`))
}

interface Wording {
  /** Its reply says elsewhere which outages are unconfirmed. */
  readonly isBrief?: boolean
}

/** Such as "the unconfirmed #3 and #4". Empty if there are none. */
export function unconfirmedText(outages: readonly Incident[]): string {
  const named = numbersText(outages, 'unconfirmed outage')
  return named && outages.length <= MOST_NAMED ? `the unconfirmed ${named}` : named
}

/** Says why, if one outage is left out for want of a figure. */
function lackText([only, ...others]: readonly Incident[]): string {
  if (!only || others.length > 0) return ''
  if (lacksLength(only)) return ' (length unknown)'
  return lacksShare(only) ? ' (impact unknown)' : ''
}

/** What a budget's figure doesn't count, such as "the unconfirmed #3 (impact unknown)". Empty if it counts all. */
export function uncountedText(budget: Budget): string {
  const outages = budget.unconfirmed.filter((each) => !budget.sized.includes(each))
  const news = numbersText(newsAsOutages(budget), 'incident')
  const unseen = numbersText(budget.unseen, 'logged incident')
  return listText(
    compact([
      outages.length > 0 && unconfirmedText(outages) + lackText(outages),
      news && `an unconfirmed report that ${news} cost more`,
      unseen && `${unseen}, which Prometheus doesn't show`,
    ]),
  )
}

/** Mentions the findings that no longer count. Empty if there are none. */
function lapsedText({ lapsed }: Budget): string {
  const numbers = numbersText(
    lapsed.filter(({ counts }) => counts === 'yes'),
    'outage',
  )
  return numbers && `That leaves out ${numbers}, which nobody has put on an SLO.`
}

/** Whether the budget's figure counts all that may have been spent. */
export const isSettled = ({ spent: { seen, feared } }: Budget): boolean => feared !== undefined && equal(seen, feared)

/** Says which unconfirmed outages a figure counts, and which it doesn't. */
function pendingSentences(budget: Budget, { isBrief = false }: Wording): string[] {
  const counted = !isBrief && !budget.measured && unconfirmedText(budget.sized)
  const leftOut = !(budget.measured && isSettled(budget)) && uncountedText(budget)
  const outcome = isMet(budget) === undefined ? ", so I can't tell whether the budget holds" : ''
  return compact([
    counted && `That counts ${counted}.`,
    leftOut && `${counted ? 'It' : 'That'} leaves out ${leftOut}${outcome}.`,
    lapsedText(budget),
  ])
}

/** Says what a measured balance has beyond the counters, with a space before it. */
function estimateText(budget: Budget, { bad, secondsEach, imagined }: Measured): string {
  const supposed = imagined?.seconds ?? ZERO
  const inGaps = sub(budget.spent.seen, add(mul(ratio(bad), secondsEach), supposed))
  return compact([
    sign(inGaps) > 0 && ` I added an estimated ${amountText(budget, inGaps)} for incidents at times without data.`,
    sign(supposed) > 0 && ` I added ${amountText(budget, supposed)} for the what-if, at average traffic.`,
  ]).join('')
}

/** Such as "**Over budget by 4 minutes**: 47 spent, 43 allowed (99.9% over 30 days)." */
export function balanceSpans(budget: Budget, wording: Wording = {}): readonly Span[] {
  if (budget.problem) return spans(bold("I can't tell what's left"), `. ${budget.problem}`)
  const source = budget.measured && ` ${sourceText(budget.measured)}${estimateText(budget, budget.measured)}`
  const { seen } = budget.spent
  const left = leftText(budget, seen)
  const isOver = sign(leftAfter(budget, seen)) <= 0
  const bounded = isOver ? left.replace(/ by (?:about )?/, ' by at least ') : `At most ${uncapitalized(left)}`
  return spans(
    bold(isSettled(budget) ? left : bounded),
    `: ${spentText(budget, seen)} (${objectiveText(budget)}).`,
    source,
    ...pendingSentences(budget, wording).map((sentence) => ` ${sentence}`),
  )
}
