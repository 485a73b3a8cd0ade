// The window of a question, and how often something repeats in it.

import { factsIn } from '../../core/question.ts'
import { periodOf, windowSeconds } from '../../values/calendar.ts'
import { dayOf, MONTH_IN } from '../../values/day.ts'
import { exact } from '../../values/scan/numbers.ts'
import { lengthAsTyped } from '../../values/time.ts'
import type { ScannedValue } from '../../values/types.ts'
import { countOf, impossible, type LabelledMessage, wordsAround } from './parts.ts'

/** "Day 9 of 30", "rolling 28" */
const HELD_DAYS = new Set([7, 14, 28, 30, 31, 90, 365])

const isYear = (text: string): boolean => /^20\d\d$/.test(text)

/** "Every night": the period in which something repeats. */
const cycleOf = (message: LabelledMessage): ScannedValue | undefined =>
  message.of('repeats').find(({ kind }) => kind === 'length')

/** How often an outage happens in the window: "twice" gives 2, and "every night" gives 30 in 30 days. */
export function repeatsOf(message: LabelledMessage, window: string | undefined): number | undefined {
  const cycle = cycleOf(message)
  const repeats = message.of('repeats')
  const counts = [
    ...new Set(repeats.filter((repeat) => repeat !== cycle && repeat.value !== cycle?.value).map(countOf)),
  ]
  if (counts.length > 1) return impossible('two counts of repeats')
  if (!cycle) return counts[0]
  // "Monthly, 12 times a year" says the same twice.
  if (counts[0] && repeats.includes(cycle) && repeats.some(({ kind, to }) => kind === 'times' && to > cycle.to))
    return impossible('two ways to say how often')
  if (!(cycle.value > 0)) return impossible('no period')
  const cycles = windowSeconds(window ?? '30d') / cycle.value
  // A year has 12 months and 52 weeks, whatever its days come to.
  const isWhole = cycle.value >= 604_800 && Math.abs(Math.round(cycles) / cycles - 1) < 0.04
  return exact((counts[0] ?? 1) * (isWhole ? Math.round(cycles) : cycles))
}

const NO_WINDOW = /^(?:that hour|monthly (?:charge|fee|bill|invoice|spend))/i
const IN_PASSING = /\bof the $|\b(?!(?:per|the|each|every|whole|full|entire|rolling|over|for|and|one)\b)[a-z]{3,} $/i
const OF_SLO = /\b(?:budget|sl[oa]|target|objective|window|left|nines|9\d)|^\W*(?:(?:and|for|over|just|only) )*\W*$/i

/** Whether a word only refers to the thread's window, as "left for the quarter" does after Q4. */
function isKnownWindow(message: LabelledMessage, quantity: ScannedValue): boolean {
  const { window } = message.known
  const { text, value, from } = quantity
  const words = message.before(quantity) + text
  if (window === undefined) return false
  // "Rough month" and "the rest of the month" don't move a thread to another window either.
  if (/^that /i.test(text) || (/^month$/i.test(text) && IN_PASSING.test(message.text.slice(0, from)))) return true
  return /\bthe (?:whole )?[a-z]+$/i.test(words) && Math.abs(value / windowSeconds(window) - 1) < 0.08
}

/** A day as a window: "1d", or its date if outages have dated times, since a part of one may lie outside that day. */
function dayWindow(message: LabelledMessage, text: string, year: string | undefined): string {
  const hasDatedOutage = message.of('outage').some(({ kind, parts }) => kind === 'range' && parts?.fromDay)
  if (!MONTH_IN.test(text) || !hasDatedOutage) return '1d'
  const day = dayOf(year && !text.includes(year) ? `${text} ${year}` : text, message.clock)
  return day ? `${day}@${message.clock.zone}` : '1d'
}

/** One value as the option `window` takes it: "30 days" gives "30d", and "2026" gives "2026@UTC". Undefined if it's no window. */
function windowText(
  message: LabelledMessage,
  { kind, text, value, parts = {} }: ScannedValue,
  year?: string,
): string | undefined {
  if (kind === 'length' && /calendar (?:month|quarter|year)$/i.test(text))
    return periodOf({ which: 'this', unit: text.split(' ').at(-1) }, message.clock)
  if (kind === 'length' && value > 0) return lengthAsTyped(value)
  if (kind === 'period') return periodOf({ ...parts, year: parts.year ?? parts.year2 ?? year }, message.clock)
  if (kind === 'number' && isYear(text)) return `${value}@${message.clock.zone}`
  if (kind === 'number' && HELD_DAYS.has(value)) return `${value}d`
  return kind === 'day' ? dayWindow(message, text, year) : undefined
}

/** A month, quarter or year that the message names, in whatever role. */
function datedPeriodIn(message: LabelledMessage): ScannedValue | undefined {
  return [...message.of('window'), ...message.of('when'), ...message.of('none')].find(
    ({ kind, text, parts }) => (kind === 'period' && !/that|week|day|hour/i.test(text) && !parts?.to) || isYear(text),
  )
}

function calendarUnitOf({ text }: ScannedValue): 'year' | 'quarter' | 'month' {
  if (/year/i.test(text) || isYear(text)) return 'year'
  return /quarter|Q\d/i.test(text) ? 'quarter' : 'month'
}

/** The values that are labelled as windows, and are new to the thread. */
function namedWindows(message: LabelledMessage): ScannedValue[] {
  const { text } = message
  const windows = message
    .of('window')
    .filter((window) => !isKnownWindow(message, window))
    .filter(({ from }) => !NO_WINDOW.test(text.slice(from)) && !/\bwhat $/i.test(text.slice(0, from)))
  const dated = datedPeriodIn(message)
  if (!dated) return windows
  // "In 2024, against 99.9 for that year": the window is the period that it points at.
  const pointsAtDated = new RegExp(`(?:calendar|that|the) ${calendarUnitOf(dated)}$`, 'i')
  return windows.map((window) => (pointsAtDated.test(text.slice(0, window.to)) ? dated : window))
}

/** "In October we were down 30 minutes": a thread's first question has that month or quarter as its window. */
function impliedWindows(message: LabelledMessage): ScannedValue[] {
  const periods = message
    .of('when')
    .filter(({ kind, parts }) => kind === 'period' && (parts?.month ?? parts?.quarter) !== undefined)
  const [period] = periods
  if (!period || factsIn(message.known).length > 0) return []
  const areSame = periods.every(({ text }) => text === period.text)
  return areSame && !/since $/i.test(message.before(period)) ? periods : []
}

/** "Twice this week, 99.9 over 30 days": the week only says when it was. */
function onlySaysWhen(message: LabelledMessage, { kind, parts }: ScannedValue, windows: ScannedValue[]): boolean {
  const isShort = kind === 'day' || (kind === 'period' && /^(?:hour|day|week)$/i.test(parts?.unit ?? ''))
  const tellsTrouble = message.has('outage') || ['burn', 'runout', 'page'].includes(message.wanted)
  const hasLongWindow = windows.some((window) => window.kind === 'length' && window.value >= 14 * 86_400)
  return isShort && tellsTrouble && hasLongWindow
}

/** "Down twice this week, are we OK on 99.9?": few SLOs are weekly, so a week is the window only if it's said of the SLO. */
function isWeekInPassing(message: LabelledMessage, window: ScannedValue): boolean {
  if (window.kind !== 'period' || window.parts?.unit !== 'week' || message.has('attained')) return false
  const asksBudget = message.wanted === 'budget' || (message.known.target !== undefined && message.has('outage'))
  return asksBudget && !OF_SLO.test(wordsAround(message.text, window, /[,.;?] |\(/))
}

/** The year of the message's last date. In "2025-06-12 10:51 to 18:18, 99.95 in June", it says which June is meant. */
const lastYearIn = (message: LabelledMessage): string | undefined =>
  message.parts
    .filter(({ quantity }) => /range|time|day/.test(quantity.kind))
    .flatMap(({ quantity }) => /\b20\d\d\b/.exec(quantity.text)?.[0] ?? [])
    .at(-1)

/** Picks the calendar period out of windows that mean the same, as in "this month, 99.9 monthly". Others rule the reading out. */
function calendarAmong(windows: readonly string[]): string {
  const [calendar, ...moreCalendars] = windows.filter((window) => /[-@ ]/.test(window))
  if (!calendar || moreCalendars.length > 0) return impossible('two windows')
  const days = Math.round(windowSeconds(calendar) / 86_400)
  const areAlike = days > 0 && windows.every((window) => Math.abs(windowSeconds(window) / 86_400 - days) <= 3)
  return areAlike ? calendar : impossible('two windows')
}

/** The window as an option takes it, such as "30d". Undefined if the message names no new one. */
export function windowOf(message: LabelledMessage): string | undefined {
  const named = namedWindows(message)
  const candidates = named.length > 0 ? named : impliedWindows(message)
  if (candidates.length === 0) {
    // "Once a quarter" doesn't fit into the usual 30 days.
    const cycle = cycleOf(message)
    return cycle && cycle.value > 30 * 86_400 && !message.known.window ? lengthAsTyped(cycle.value) : undefined
  }
  const year = lastYearIn(message)
  const meant = candidates.filter(
    (each) => !onlySaysWhen(message, each, candidates) && !isWeekInPassing(message, each),
  )
  const windows = [...new Set(meant.map((each) => windowText(message, each, year) ?? impossible('no window')))]
  return windows.length <= 1 ? windows[0] : calendarAmong(windows)
}
