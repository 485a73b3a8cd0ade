// Keeps the default of 30 days from replacing a period that the message names. The period becomes the window, or Nines asks.

import { isDeepStrictEqual } from 'node:util'
import { type Call, withArguments } from '../../../core/call.ts'
import type { Candidate } from '../../../core/grammar/candidate.ts'
import { askForWindow, restsOnWindow } from '../../../features/budgets/typed/offers.ts'
import { aboutText } from '../../../lib/format/numbers.ts'
import { fromNumber } from '../../../lib/math/rational.ts'
import { ITS_LINE, quoted, Refusal } from '../../../lib/refusal.ts'
import { words } from '../../../lib/search/words.ts'
import { TROUBLE } from '../../../values/outage/roles.ts'
import { scan } from '../../../values/scan/scan.ts'
import { overlap } from '../../../values/spots.ts'
import { type StatedPeriod, statedPeriods } from '../../../values/stated-period.ts'
import { lengthAsTyped } from '../../../values/time.ts'
import type { Clock, ScannedValue } from '../../../values/types.ts'
import { isTimed } from '../../../values/values.ts'
import { endingAt } from '../../../values/window.ts'
import { wordsAround } from '../../sum-facts/parts.ts'
import type { Rule } from '../intent.ts'
import { isRemark, overWindow } from '../intents/window.ts'

const SIX_DAYS = 6 * 86_400

/** Whether a question back leaves nothing open but the window. */
const onlyAsksWindow = ({ code, choices }: Refusal, { raw }: Call): boolean =>
  code === 'which' &&
  choices.some(({ call }) => call.raw.window !== raw.window || !(raw.outages ?? raw.excluded)) &&
  choices.every(({ call }) => isDeepStrictEqual({ ...call.raw, window: '' }, { ...raw, window: '' }))

/** In "down 47 minutes yesterday", the day has its part already. */
function datesOutage(period: StatedPeriod, text: string): boolean {
  const clause = wordsAround(text, period, /[,.;?] /)
  const isAsked =
    ['what', 'whats', 'how'].includes(words(clause)[0] ?? '') ||
    /^[^,.;]*\?/.test(text.slice(period.to).replace(/\.\d/g, ''))
  return scan(clause).some(isTimed) || TROUBLE.test(clause) || !isAsked
}

/** Whether the reader has already made the window of a value, which it can for a length and a whole calendar unit. */
function isPlainWindow(value: ScannedValue, periods: readonly StatedPeriod[]): boolean {
  const isWindow =
    value.kind === 'period' || (value.kind === 'length' && (value.value >= 86_400 || !!value.parts?.word))
  return isWindow && !periods.some((period) => period.kind !== 'whole' && overlap(period, value))
}

const isSpent = ({ raw }: Call): boolean => Boolean(raw.outages ?? raw.attained ?? raw.used)

/** The periods that may be the call's window. `isAsked` is false if they may only say when an outage was. */
function possibleWindows(call: Call, text: string, clock: Clock): { periods: StatedPeriod[]; isAsked: boolean } {
  const all = statedPeriods(text, clock)
  const { window } = call.raw
  const isSettled = window && (window.includes('@') || scan(text).some((value) => isPlainWindow(value, all)))
  // A budget is that of its whole window, however much of it has passed.
  const isBalance = call.form === 'left' && isSpent(call)
  const open = isSettled ? [] : all.filter(({ kind }) => !isBalance || kind === 'whole')
  const asked = open.filter((period) => !isSpent(call) || !datesOutage(period, text))
  if (asked[0]) return { periods: asked, isAsked: true }
  // A day is too short to be an SLO's window, and outages on several days name no period.
  const dates = open.filter(({ seconds = 0 }) => !isBalance || seconds > SIX_DAYS)
  return { periods: dates[1] ? [] : dates, isAsked: false }
}

/** Throws a Refusal if the period's length isn't known, or if 30 days may be meant anyway. */
function overPeriod(candidate: Candidate, period: StatedPeriod, text: string, isAsked: boolean): Candidate {
  const { call, ask, next: { question } = {} } = candidate
  const { kind, seconds, ends } = period
  const said = quoted(text.slice(period.from, period.to).replace(/'s$/, ''))
  // A question inside a sentence is a clause of its own.
  const isInPassing = isRemark(wordsAround(text.replaceAll(' how ', ';how '), period, /[,.:?!] |;/))
  const likely = isSpent(call) ? ['30d', '1d'] : [isInPassing ? '30d' : '8h', '14d']
  if (!seconds) throw askForWindow(candidate, `How long a period should I take for ${said}?`, likely)
  // Outages on the clock only count inside their window, so it has to end when the period does.
  const window =
    ends && call.raw.outages?.includes(':') ? endingAt(lengthAsTyped(seconds), ends) : lengthAsTyped(seconds)
  const length = aboutText(fromNumber(seconds))
  const read = overWindow(candidate, window, `I took ${said} as ${length}.`)
  const isMonth = Math.abs(seconds / 86_400 - 30) <= 2
  const isItsUptime = call.form === 'observed' && (isAsked || kind === 'elapsed')
  const isMeant = isSpent(call) ? isItsUptime || ((call.raw.window ?? '30d') !== '30d' && !ask) : !isInPassing
  if (isMeant || isMonth) return read
  const choices = [
    { label: 'Over 30 days', call: withArguments(call, { window: '30d' }) },
    { label: `Over ${length}`, call: read.call },
  ]
  const which = new Refusal('which', `Should I count over 30 days, or only ${said}?`, ITS_LINE)
  throw which.offering(choices, { call, ...(question && { question }) })
}

export const STATED_PERIOD = {
  name: 'a period that was said is the window',
  after: ['guess'],
  catches: 'how much downtime can we have today at 99.9?',
  leaves: "we were down 47 minutes yesterday, slo 99.9, what's left?",
  apply(candidate, { unquotedText: text, targets }, { clock, slos, thread }) {
    const { call, ask, windowNote, next } = candidate
    if (windowNote || !restsOnWindow(call) || (ask && !onlyAsksWindow(ask, call))) return undefined
    const { outages, target } = call.raw
    if (next?.question?.awaits || !(call.form === 'observed' ? outages : target)) return undefined
    const { periods, isAsked } = possibleWindows(call, text, clock)
    // A saved SLO's window is no default, and neither is the one that a thread has counted its outages in.
    const hasWindow = !targets[0] && (slos[0] || (thread.question && isSpent(call)))
    const [period, other] = periods
    if (!period || (hasWindow && (call.form !== 'observed' || (!isAsked && period.kind === 'whole')))) return undefined
    if (other) throw askForWindow(candidate, 'Over how long a period?', ['2d', '30d'])
    return overPeriod(candidate, period, text, isAsked)
  },
} satisfies Rule
