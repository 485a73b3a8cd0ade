// Finds the words that limit an SLO to a part of the week: "business hours only", "excluding weekends", "Mon-Fri 9-17".

import { MERIDIEM, mayBePm, minutesOf } from './clock-time.ts'
import { compile, matchesOf } from './scan/patterns.ts'
import { WEEKDAY } from './scan/times.ts'
import { words } from './scan/words.ts'
import { readDays } from './schedule.ts'
import { ZONE_NAME } from './time-zones.ts'

const HOUR = String.raw`(?:[01]?\d|2[0-4])(?::[0-5]\d)?(?:${MERIDIEM})?`
const TIME_OFF = '(?:the )?(?:weekends?|nights?|(?:public |bank )?holidays|saturdays?|sundays?)'
const OPEN = '(?:business|office|work(?:ing)?|trading|market|opening|core|peak|support|service|daytime)'
/** A pattern. An outage in peak hours is only a bad one, so they're left out. */
const NAMED_HOURS = `(?!peak)${OPEN}[ -]hours`
const DAY_RANGE = `${WEEKDAY} ?(?:-|–|to|through|until) ?${WEEKDAY}`
const LIMITS = [
  `${OPEN}[ -](?:hours|hrs|time)`,
  '(?:week|work|working|business|trading) ?days?',
  `(?:excluding|excl\\.?|except(?: for| on| at)?|not(?: on| at| counting| including)?|no|without|minus) ${TIME_OFF}(?:(?:,| and| or) ${TIME_OFF})*`,
  `${TIME_OFF}(?: and ${TIME_OFF})? (?:are )?(?:excluded|excepted|off|(?:do not|don['’]?t) count)`,
  DAY_RANGE,
  'm-f',
  // "99.9-30d" and "7 to 14 days" aren't hours.
  String.raw`(?<![\d.,])${HOUR}(?: ?[-–] ?| to | until | till |(?<=between \S+) and )${HOUR}(?: ?${ZONE_NAME})?(?![\d.,]\d| ?(?:%|[dw]\b|days?|weeks?|months?|nines))`,
  '(?:8|9|10|12|24) ?[x×/] ?[56]',
  'daytime|during the day',
].join('|')
const LIMIT = new RegExp(
  String.raw`(?<![\w./-])(?:(?:but|only|just|during|in|on|for|from|between|within|our|normal|regular) )*(?:${LIMITS})(?: only)?(?![\w/-])`,
  'gi',
)

export interface BusinessHours {
  /** As they're written. */
  readonly words: string
  /** The text without them. */
  readonly rest: string
}

export function businessHoursIn(text: string): BusinessHours | undefined {
  const found = matchesOf(text, LIMIT)
  if (found.length === 0) return undefined
  const rest = text
    .replace(LIMIT, '')
    .replace(/\([\s,]*\)/g, '')
    .replace(/\s+/g, ' ')
  return { words: found.map(([said]) => said).join(' '), rest: rest.replace(/^[\s,;]+|[\s,;]+$/g, '') }
}

export interface WeeklyHours {
  /** The weekdays that count, and the hours of each. Undefined if the words don't say. */
  readonly days: readonly string[] | undefined
  readonly hours: number | undefined
  /** They have a name, such as "office hours". */
  readonly isNamed: boolean
  /** No other words limit them further, such as "except holidays". */
  readonly isWhole: boolean
}

const FIVE_DAYS = words('f weekday weekdays workdays day days weekend weekends')
const OTHER_LIMITS = words('night nights holidays saturdays sundays the')

/** @param said the words that `businessHoursIn` found */
export function weeklyHours(said: string): WeeklyHours {
  const [range, otherRange] = said.match(compile(DAY_RANGE, 'gi')) ?? []
  const hasOneOf = (list: readonly string[]): boolean => words(said).some((word) => list.includes(word))
  const [, perDay, perWeek] = /(\d+) ?[x×/] ?([56])/.exec(said) ?? []
  const usual = perWeek === '6' ? 'mon-sat' : (perWeek || hasOneOf(FIVE_DAYS)) && 'mon-fri'
  const [opens, closes, more] = said.match(compile(`${HOUR}(?!\\d)`, 'gi')) ?? []
  return {
    days: readDays(range ?? (usual || '')),
    hours: perDay ? Number(perDay) : opens && closes ? hoursBetween(opens, closes) : undefined,
    isNamed: compile(NAMED_HOURS, 'i').test(said),
    isWhole: !otherRange && !more && !hasOneOf(OTHER_LIMITS),
  }
}

/** "9-5" ends in the afternoon, and "22:00-06:00" on the next day. */
function hoursBetween(opens: string, closes: string): number {
  const hourOf = (time: string): number => (/^\d+$/.test(time) ? Number(time) : minutesOf(time) / 60)
  const hours = hourOf(closes) - hourOf(opens)
  return hours > 0 ? hours : hours + (mayBePm(closes) && hourOf(opens) <= 12 ? 12 : 24)
}
