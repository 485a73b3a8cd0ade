// Finds the words that limit an SLO to a part of the week, such as "business hours only" or "Mon-Fri 9-17 excluding Wed 12-13",
// and turns them into lists of hours and maintenance.

import { unlessRefused } from '../../../lib/refusal.ts'
import { words } from '../../../lib/search/words.ts'
import { DAY_MINUTES, MERIDIEM } from '../../../values/clock-time.ts'
import { DAYS } from '../../../values/day.ts'
import { readSpans, spansText, UNTIL, type WeeklySpan } from '../../../values/hours/spans.ts'
import { TROUBLE } from '../../../values/outage/roles.ts'
import { compile, matchesOf } from '../../../values/scan/patterns.ts'
import { WEEKDAY } from '../../../values/scan/times.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'
import { ZONE_NAME } from '../../../values/time-zones.ts'

const HOUR = String.raw`(?:[01]?\d|2[0-4])(?::[0-5]\d)?(?:${MERIDIEM})?`
const TIME_OFF = '(?:the )?(?:weekends?|nights?|(?:public |bank )?holidays|saturdays?|sundays?)'
const OPEN = '(?:business|office|work(?:ing)?|trading|market|opening|core|peak|support|service|daytime)'
/** A pattern. An outage in peak hours is only a bad one, so they're left out. */
const NAMED_HOURS = `(?!peak)${OPEN}[ -]hours`
const DAY_RANGE = `${WEEKDAY} ?(?:-|–|to|through|until) ?${WEEKDAY}`
// "99.9-30d" and "7 to 14 days" aren't hours.
const HOURS = String.raw`(?<![\d.,])${HOUR}${UNTIL}${HOUR}(?: ?${ZONE_NAME})?(?![\d.,]\d| ?(?:%|[dw]\b|days?|weeks?\b|months?|nines))`
const LEAD = '(?:(?:but|only|just|during|in|on|for|from|between|within|our|normal|regular) )*'
const THEN_HOURS = `,? ${LEAD}${HOURS}`
/** "Sunday 02:00-04:00" is one outage, but "Sundays" and "every Sunday" come round. */
const EACH_WEEK = `(?:${DAY_RANGE}|every (?:${WEEKDAY}|day)|[a-z]+days|daily)`
const EXCEPT = '(?:excluding|excl\\.?|except|not(?: counting| including)?|no|without|minus)(?: for| on| at)?'
const LIMITS = [
  `(?:${EXCEPT} )?(?:maintenance(?: \\w+){0,2}:? )?${EACH_WEEK}${THEN_HOURS}`,
  `${EXCEPT} ${WEEKDAY}${THEN_HOURS}`,
  `${OPEN}[ -](?:hours|hrs|time)`,
  '(?:week|work|working|business|trading) ?days?',
  `${EXCEPT} ${TIME_OFF}(?:(?:,| and| or) ${TIME_OFF})*`,
  `${TIME_OFF}(?: and ${TIME_OFF})? (?:are )?(?:excluded|excepted|off|(?:do not|don['’]?t) count)`,
  DAY_RANGE,
  'm-f',
  HOURS,
  '(?:8|9|10|12|24) ?[x×/] ?[56]',
  'daytime|during the day',
].join('|')
const LIMIT = new RegExp(String.raw`(?<![\w./-])${LEAD}(?:${LIMITS})(?: only)?(?![\w/-])`, 'gi')

export interface BusinessHours {
  /** As they're written. */
  readonly words: string
  /** The same, one limit at a time. */
  readonly limits: readonly string[]
  /** They have a name, such as "office hours". */
  readonly isNamed: boolean
  /** The text without them. */
  readonly rest: string
}

/** Whether it's only a range on the clock, without days or a name. */
export const isBareRange = (limit: string): boolean => compile(`^${LEAD}${HOURS}$`, 'i').test(limit)
const hasRange = (limit: string): boolean => compile(HOURS, 'i').test(limit)

/** Finds the phrases that limit the hours. In "Mon-Fri 9-17, down 14-15" the second range is an outage's, and is dropped. */
function limitsIn(text: string) {
  const all = matchesOf(text, LIMIT)
  const ends = all.map(({ 0: limit, index }) => index + limit.length)
  const others = all.filter(
    ({ 0: limit, index }, at) => !isBareRange(limit) || !TROUBLE.test(text.slice(ends[at - 1], index)),
  )
  return others.some(([limit]) => hasRange(limit)) ? others : all
}

/** Splits "portal 99.5, Mon-Fri 9-17" into the limit "Mon-Fri 9-17" and the rest. Undefined if there is no limit. */
export function businessHoursIn(text: string): BusinessHours | undefined {
  const found = limitsIn(text)
  if (found.length === 0) return undefined
  const rest = found
    .reduceRight((left, { 0: limit, index }) => left.slice(0, index) + left.slice(index + limit.length), text)
    .replace(/\([\s,]*\)/g, '')
    .replace(/\s+/g, ' ')
  const limits = found.map(([limit]) => limit)
  const words = limits.join(' ')
  const isNamed = compile(NAMED_HOURS, 'i').test(words)
  return { words, limits, isNamed, rest: rest.replace(/^[\s,;]+|[\s,;]+$/g, '') }
}

export interface StatedHours {
  /** As `spansText` writes them. */
  readonly hours: string | undefined
  readonly maintenance: string | undefined
  /** The words lack the days or the times, so those are an office's usual ones. */
  readonly isGuess: boolean
  /** They say when in the day the hours are, which "8x5" doesn't. */
  readonly isPlaced: boolean
  /** A zone that they name, as it's written. */
  readonly zone: string | undefined
}

const LEAVES_OUT = wordSet('excluding excl except not no without minus excluded excepted off count maintenance')
/** These only say that the days and times beside them are a limit. */
const FRAME = wordSet(
  `but only just during in for at within our normal regular with counting including are do don t dont is has a the window windows
   business office work working trading market opening core peak support service daytime hours hrs time`,
)

const ZONE = `(?<![a-z])${ZONE_NAME}`
const USUAL = { days: 'Mon-Fri', times: '09:00-17:00' }

const leavesOut = (limit: string): boolean => words(limit).some((word) => LEAVES_OUT.has(word))

/** Only the days and the times: "Mon-Fri 9-17" of "only during Mon-Fri 9-17 CET". */
function bareList(limits: readonly string[]): string {
  const isFrame = (word: string): boolean => words(word).every((each) => FRAME.has(each) || LEAVES_OUT.has(each))
  return limits
    .join(' ')
    .replace(compile(ZONE, 'gi'), '')
    .replaceAll(' days', 'days')
    .split(' ')
    .filter((word) => /\d/.test(word) || !isFrame(word))
    .join(' ')
}

const spansIn = (list: string): readonly WeeklySpan[] | undefined => unlessRefused(() => readSpans(list))
const isWholeDay = ({ from, to }: WeeklySpan): boolean => to - from === DAY_MINUTES

/** The hours that count, with an office's usual days or times for what isn't said. */
function openSpans(limits: readonly string[], isNamed: boolean) {
  const list = bareList(limits)
  const [, perDay, perWeek] = /^(8|9|10|12) ?[x×/] ?([56])$/.exec(list) ?? []
  if (perDay) {
    const spans = spansIn(`${perWeek === '6' ? 'Mon-Sat' : USUAL.days} 09:00-${9 + Number(perDay)}:00`)
    return { spans, isGuess: false, isPlaced: false }
  }
  const stated = list ? spansIn(list) : undefined
  if (stated && !(isNamed && stated.every(isWholeDay))) return { spans: stated, isGuess: false, isPlaced: true }
  const whole = stated ? `${list} ${USUAL.times}` : `${USUAL.days} ${list || USUAL.times}`
  return { spans: spansIn(whole), isGuess: true, isPlaced: false }
}

/** Turns "Mon-Fri 9-17 excluding Wed 12-13" into hours and maintenance. Undefined if the words hold more than weekly times, such as "except holidays". */
export function statedHours({ limits, isNamed }: BusinessHours): StatedHours | undefined {
  const { open = [], closed = [] } = Object.groupBy(limits, (limit) => (leavesOut(limit) ? 'closed' : 'open'))
  // A second range by itself may as well be an outage's, or that of a day which isn't among the words.
  if (open.filter(hasRange).length > 1 && open.some(isBareRange)) return undefined
  // If the words only leave times out, as "excluding Wed 12-13" does, the rest of the week counts.
  const allWeek = { spans: [{ days: DAYS, from: 0, to: DAY_MINUTES }], isGuess: false, isPlaced: true }
  const { spans, isGuess, isPlaced } = open.length > 0 ? openSpans(open, isNamed) : allWeek
  const leftOut = closed.length > 0 ? spansIn(bareList(closed)) : []
  if (!spans || !leftOut) return undefined
  // "Except weekends" are days without service, and no maintenance.
  const daysOff = leftOut.filter(isWholeDay).flatMap(({ days }) => days)
  const hours = spans
    .map((span) => ({ ...span, days: span.days.filter((day) => !daysOff.includes(day)) }))
    .filter(({ days }) => days.length > 0)
  if (hours.length === 0) return undefined
  const [zone] = compile(ZONE, 'i').exec(limits.join(' ')) ?? []
  return {
    hours: open.length > 0 || daysOff.length > 0 ? spansText(hours) : undefined,
    maintenance: spansText(leftOut.filter((span) => !isWholeDay(span))) || undefined,
    isGuess,
    isPlaced: isPlaced && !zone,
    zone,
  }
}
