// Puts a window and a budget's balance into words, and offers other windows as buttons.

import { type Call, type Raw, withArguments } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { plainTime } from '../../../core/replies/plain-text.ts'
import { type Button, bold, type Span, spans, type Text } from '../../../core/reply.ts'
import { aboutShare, countText, spanText, targetText } from '../../../lib/format/numbers.ts'
import { zoneName } from '../../../lib/format/time-names.ts'
import { compare, equal, ONE, type Ratio, ratio, round } from '../../../lib/math/rational.ts'
import type { Window } from '../../../values/window.ts'

/** "30 days" or "November 2026". */
export const windowName = (window: Window): string =>
  window.kind === 'calendar' ? window.name : spanText(window.seconds)

/** "over 30 days", "in November 2026", or "assuming 30 days" if the call names no window. */
export function overText(window: Window, raw: Raw): string {
  if (window.kind === 'calendar') return `in ${window.name}`
  return `${raw.window === undefined ? 'assuming' : 'over'} ${windowName(window)}`
}

/** "99.9% over 30 days" */
export const sloText = (target: Ratio, window: Window, raw: Raw): string =>
  `${targetText(target)}${raw.window === undefined ? ',' : ''} ${overText(window, raw)}`

/** The window, for the list of assumptions: "the window is a rolling 30 days, because you didn't name one". */
export function windowClause(window: Window, raw: Raw): string {
  const length = spanText(window.seconds)
  if (window.kind === 'calendar') {
    const why = window.assumed ? ", because I don't know your time zone" : ''
    const range = `${plainTime(window.from)} to ${plainTime(window.to)}`
    return `${window.name} has ${length} in ${zoneName(window.zone)}${why} (${range})`
  }
  const end = window.ends === undefined ? '' : ` up to ${plainTime(window.ends)}`
  const why = raw.window === undefined ? ", because you didn't name one" : ''
  return `the window is a rolling ${length}${end}${why}`
}

export const DAY_SECONDS = 86_400
const DAYS = [28, 30]

/** The same call over 28 days, 30 days and this month in `zone`, except for the window it already has. */
export function windowButtons(
  context: Context,
  call: Call,
  over: Window,
  zone: string = over.kind === 'calendar' ? over.zone : 'UTC',
  /** How a length of days is written, where it does not end now. */
  ending: (length: string) => string = (length) => length,
): (Button | undefined)[] {
  const ask = (label: string, window: string): Button | undefined =>
    context.button(label, withArguments(call, { window }))
  const is = (days: number): boolean =>
    over.kind === 'rolling' && compare(over.seconds, ratio(days * DAY_SECONDS)) === 0
  const month = context.asker.now.toZonedDateTimeISO(zone).toPlainDate().toPlainYearMonth().toString()
  return [
    ...DAYS.filter((days) => !is(days)).map((days) => ask(`Over ${days} days`, ending(`${days}d`))),
    over.kind === 'calendar' ? undefined : ask('This month', `${month}@${zone}`),
  ]
}

/** Words a share for "You've used … the budget": "42% of", or "36 times" from ten budgets on, since nobody can picture 3,600%. */
export const budgetFactor = (share: Ratio): string =>
  compare(share, ratio(10)) < 0 ? `${aboutShare(share)} of` : `${countText(round(share))} times`

/**
 * The first lines of a balance: "Over budget by 4 minutes: 47 down, 43 allowed (99.9% over 30 days)", then how much is used.
 * @param remarks further sentences, each with a space before it
 */
export function balanceLead(
  { gap, spent, allowed }: { gap: string; spent: string; allowed: string },
  slo: string,
  spentRatio: Ratio | null,
  met: boolean,
  remarks: string,
): Text {
  const lead = (ifMet: string): Span => bold(met ? ifMet : `Over budget by ${gap}`)
  if (spentRatio === null)
    return spans(lead('No error budget'), `: your SLO allows no failures at all (${slo}).`, remarks)
  const figures = `: ${spent}, ${allowed} allowed (${slo}).\n`
  if (equal(spentRatio, ONE)) return spans(lead('No budget left'), figures, "You've only just met the SLO.", remarks)
  const usage = `You've used ${budgetFactor(spentRatio)} the budget${met ? '' : ' and missed the SLO'}.`
  return spans(lead(`${gap} left`), figures, usage, remarks)
}
