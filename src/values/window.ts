// Parses an SLO window: rolling ("30d", "4 weeks", a "month" of 30 days) or by the calendar ("this month", "Q3").

import { compare, type Ratio, toNumber } from '../lib/math/rational.ts'
import { quoted, Refusal } from '../lib/refusal.ts'
import { isStop } from '../lib/search/words.ts'
import { HUNDRED_YEARS } from './amount.ts'
import { type CalendarWindow, calendarWindowsIn, pinCalendar, readCalendar } from './calendar.ts'
import { type Spot, spotOfMatch, type ValueKind, type ValueSource } from './kind.ts'
import { type Words, wordsAround } from './labelled-values.ts'
import { quantitiesIn, quantityAmid } from './quantity.ts'
import { nearestUnit } from './scan/lengths.ts'
import { PERIODIC } from './scan/patterns.ts'
import { scan } from './scan/scan.ts'
import { stampOf } from './time.ts'
import type { Quantity } from './types.ts'

export type Window =
  /** `ends` in epoch milliseconds, where it is not the moment of asking. */
  | { readonly kind: 'rolling'; readonly seconds: Ratio; readonly text: string; readonly ends?: number }
  | CalendarWindow

const DAY = 86_400

/** Windows that are one word, the surest first. The last needs a typed line. */
const IN_A_WORD = [
  /(?<![\p{L}\d-])(?:per|each|every|rolling|a|over the|in the|for the|of the|last|past) (hour|day|week|month|quarter(?! of\b)|year)(?!\p{L})/iu,
  new RegExp(String.raw`(?<!\p{L})(${PERIODIC})(?!\p{L})`, 'iu'),
  /(?<![\p{L}\d-])(week|month|quarter(?! of\b)|year)(?!\p{L})/iu,
]

const EXPECTS = 'a window such as 30d, 4w, quarter, "this month", November or Q3'
const EXAMPLE = '/budget 99.9 30d 47m'

const OVER =
  /(?:^|[^\p{L}])(?:over|per|in|within|windows?(?: of)?|rolling|last|past|every|each|during|across|trailing|out of|on a|for a|previous|period(?: of)?)(?:\s+(?:the|a|an|last|past|rolling|trailing|any|our|one))*\s*$/u
const WINDOW = /^[\s-]*(?:rolling|sliding|window|period|slo|budget|error budget|month window)(?![\p{L}])/u
/** What says that a length of time was an outage. */
const DOWN =
  /(?:^|[^\p{L}])(?:down|outages?|lasted|lasting|after|unavailable|incidents?|downtime|dead|broken|for|another|took|burn(?:ed)?|lost)(?:\s+(?:for|of|about|around|some|nearly|almost|over|the|was|were|is|by))*\s*$|^$/u
const DOWN_AFTER =
  /^\s*(?:of )?(?:down|outage|downtime|incident|unavailab|of errors|degraded|full outage|partial|dead|long)/u

/** Whether the length in "inside 99.9 for 30 days" is a window: it's a week or more, follows "for", and nothing was down. */
const isTargetWindow = (before: string, quantity: Quantity): boolean =>
  /(?:^|\s)for\s*$/.test(before) && !/down|out|unavailable|broken|dead/.test(before) && seconds(quantity) >= 7 * DAY

/** A length with the words on its two sides. */
interface LengthInText {
  readonly quantity: Quantity
  readonly before: string
  readonly after: string
}

function isCalledDowntime({ quantity, before, after }: LengthInText): boolean {
  if (DOWN_AFTER.test(after)) return true
  if (before.trim() === '' || !DOWN.test(before)) return false
  return !isTargetWindow(before, quantity) && !/(?:last|past|over) *$/.test(before)
}

const isCalledWindow = ({ quantity, before, after }: LengthInText): boolean =>
  OVER.test(before) ||
  WINDOW.test(after) ||
  /^(?:a|an|one) (?:month|quarter|year|week|day|hour)$/i.test(quantity.text)

const lastsADay = (length: Quantity): boolean => seconds(length) >= DAY

/** The length that is most likely a rolling window: one that is called so, or else the longest that isn't called downtime. */
function findRollingWindow(passage: ValueSource): Quantity | undefined {
  const lengths = passage.quantities
    .filter(({ kind }) => kind === 'duration')
    .map((quantity) => ({ quantity, ...wordsAround(passage, quantity) }))
  const unclaimed = lengths.filter((each) => !isCalledDowntime(each)).map(({ quantity }) => quantity)
  const [longest] = unclaimed.filter(lastsADay).toSorted((a, b) => seconds(b) - seconds(a))
  const called = lengths.filter(isCalledWindow)
  const named = (called.findLast(({ after }) => !DOWN_AFTER.test(after)) ?? called.at(-1))?.quantity
  // In "errors over 20 min, 30d", the short one is the outage, although "over" marks a window.
  if (named && (lastsADay(named) || !longest)) return named
  // "0d" is no outage but a window without length, and is told so.
  return longest ?? unclaimed.find(({ text }) => /^0+\s?(?:d|w|y|mo)/i.test(text))
}

/** Spots "rolling 30" as 30 days. "last 3 mnths" is taken with its typo, to be asked about, and "the last 30 requests" isn't taken. */
function bareDays(passage: ValueSource): Spot | undefined {
  for (const each of passage.quantities) {
    if (each.kind !== 'number' || !/(?:rolling|last|past|trailing)\s*$/.test(wordsAround(passage, each).before))
      continue
    const [gap = '', word] = /^\s*(\p{L}+)?/u.exec(passage.text.slice(each.to)) ?? []
    if (word === undefined || isStop(word.toLowerCase()) || WINDOW.test(gap))
      return { ...each, text: `${each.text}d` }
    const to = each.to + gap.length
    if (nearestUnit(word) !== undefined) return { from: each.from, to, text: passage.text.slice(each.from, to) }
  }
  return undefined
}

/** Lengths that targets are held over: one of them beside a longer one may be meant as the window too. */
const USUAL_WINDOW_DAYS = new Set([7, 14, 28, 30, 31, 60, 90, 91, 92, 180, 182, 183, 365, 366])
const isUsualWindow = (quantity: Quantity): boolean => USUAL_WINDOW_DAYS.has(seconds(quantity) / DAY)

/** Spots both lengths of "30d 31d", so that the asker is asked which is the window. Undefined if words tell them apart. */
function rivalWindows(passage: ValueSource, longest: Quantity): Spot[] | undefined {
  const isBare = ({ before, after }: Words): boolean => (before + after).trim() === ''
  const all = passage.quantities.filter(isUsualWindow)
  return all.length > 1 && all.includes(longest) && all.every((each) => isBare(wordsAround(passage, each)))
    ? all
    : undefined
}

/** Turns "30days47m" into "30days, 47m", since that's more likely a window and an outage, and has to be asked about. */
const separateParts = (text: string): string =>
  text.replace(
    /^([\d.,]+\s?(?:days?|d|weeks?|wks?|w|months?|mos?|years?|y)(?:\s?[\d.,]+\s?(?:h|hrs?|hours?))?)\s?((?:[\d.,]+\s?(?:m|mins?|minutes?|s|secs?|seconds?))+)$/iu,
    '$1, $2',
  )

const seconds = (quantity: Quantity): number => (quantity.kind === 'duration' ? toNumber(quantity.seconds) : 0)

export const window: ValueKind<Window> = {
  name: 'window',
  expects: EXPECTS,
  example: EXAMPLE,
  early: true,
  likely: ['30d', '28d', 'this month', '90d'],
  spot(passage): Spot[] {
    const { text, quantities, sure, origin } = passage
    // "three outages this week, 99.9 over 30d": what is called the window is it.
    const called = findRollingWindow(passage)
    if (called && /(?:over|rolling|window(?: of)?)\s*$/u.test(wordsAround(passage, called).before)) return [called]
    const isInside = (wanted: Quantity['kind'], at: number): boolean =>
      quantities.some(({ kind, from, to }) => kind === wanted && from <= at && at < to)
    const named = calendarWindowsIn(text).find(({ from }) => !isInside('clock', from))
    if (named)
      return [{ from: named.from, to: named.to, text: text.slice(named.from, named.to).replace(/['’]s$/, '') }]
    if (called) return rivalWindows(passage, called) ?? [{ ...called, text: separateParts(called.text) }]
    for (const pattern of IN_A_WORD.slice(0, origin === 'line' ? 3 : 2)) {
      const match = pattern.exec(text)
      // The quarter of "an hour and a quarter" is a part of that length.
      if (match && isInside('duration', match.index) && isInside('duration', match.index - 3)) continue
      // "2 million requests a month" may be a count, whose month is left for the window.
      if (match && !(sure && isInside('rate', match.index))) return spotOfMatch(match, match[1]?.toLowerCase())
    }
    const days = bareDays(passage)
    if (days) return [days]
    // What nothing else has taken is the window, however short.
    return sure ? [] : quantities.filter(({ kind }) => kind === 'duration').slice(0, 1)
  },
  pin: pinCalendar,
  read(text) {
    const word = text.trim().replace(/^(?:per|each|every) /i, '')
    const [found] = scan(`per ${word}`)
    if (found?.amount && found.parts?.word === word && found.value >= 3600)
      return { kind: 'rolling', seconds: found.amount, text: word }
    return readCalendar(text.trim()) ?? readEnding(text.trim()) ?? readRolling(text)
  },
}

/** A window beside a rate, where "for 50m" and "over 2h" say how long it went on. Less than a day has to be bare, or be called a window. */
export const windowOfRate: ValueKind<Window> = {
  ...window,
  spot(passage) {
    const isLasting = (each: Quantity): boolean => {
      const { before, after } = wordsAround(passage, each)
      const isCalled = /window|rolling|period/.test(before) || WINDOW.test(after)
      return each.kind === 'duration' && seconds(each) < DAY && before.trim() !== '' && !isCalled
    }
    return window.spot?.({ ...passage, quantities: passage.quantities.filter((each) => !isLasting(each)) }) ?? []
  },
}

const ENDING = /^(.+)@(\d{8}T\d{6}Z)$/

/** Pins a rolling window to its end, so that it never moves: "30d@20261122T130200Z". */
export const endingAt = (length: string, ends: number): string => `${length}@${stampOf(ends)}`

function readEnding(text: string): Window | undefined {
  const [, length = '', stamp = ''] = ENDING.exec(text) ?? []
  if (length === '') return undefined
  const window = readRolling(length)
  try {
    return { ...window, ends: Temporal.Instant.from(stamp).epochMilliseconds } as Window
  } catch {
    throw new Refusal('bad-window', `I can't tell when ${quoted(text)} ends. I need ${EXPECTS}.`, EXAMPLE)
  }
}

function readRolling(text: string): Window {
  const all = quantitiesIn(text)
  if (all.length > 1 && all.every(({ kind }) => kind === 'duration')) throw severalLengths(text, all)
  const found = quantityAmid(text, /rolling|window|last|past|[-\s]/gi)
  const refuse = (why: string): Refusal => new Refusal('bad-window', why, EXAMPLE)
  if (found?.kind !== 'duration') {
    const slip = nearestUnit(/^[\d.,]+\s*(\p{L}+)$/u.exec(text.trim())?.[1] ?? '')
    const usualUnits = found?.kind === 'number' ? ['d', 'h', 'w'] : []
    const units = slip ? [` ${slip}`] : usualUnits
    const likely = all[0] ? units.map((unit) => all[0]?.text + unit) : []
    if (likely.length > 0) throw new Refusal('no-unit', `What unit is ${quoted(text)} in?`, EXAMPLE, likely)
    throw refuse(`${quoted(text)} isn't a window. I need ${EXPECTS}.`)
  }
  if (found.seconds.n <= 0n) throw refuse(`A window has to be longer than zero, so ${quoted(text)} won't work.`)
  if (compare(found.seconds, HUNDRED_YEARS) > 0)
    throw refuse(`${quoted(text)} is more than a hundred years. I need ${EXPECTS}.`)
  return { kind: 'rolling', seconds: found.seconds, text: text.trim() }
}

function severalLengths(text: string, lengths: readonly Quantity[]): Refusal {
  const texts = lengths.map((each) => each.text)
  const said = quoted(texts.join(' '))
  const glued = quantitiesIn(text.replace(/[\s,]/g, '')).length === 1
  const whichOne = `Which of ${said} is the window? Put "outages=" before the outage.`
  if (!glued || text.includes(';')) return new Refusal('bad-window', whichOne, EXAMPLE, texts)
  const question = `Is ${said} one duration, or a window and an outage? Put a comma between them if it's both.`
  return new Refusal('bad-window', question, EXAMPLE)
}

/** Hardly any SLO has a window under a day, so such a length may have been meant as an outage. */
export const mayBeOutage = ({ kind, seconds }: Window): boolean =>
  kind !== 'calendar' && seconds.n < 86_400n * seconds.d
