// Parses the parts of a recurring schedule: weekdays ("mon-fri except wed") and a time of day ("9am").

import { quoted, Refusal } from '../lib/refusal.ts'
import { DAY_MINUTES, minutesOf, TIME, timeOfDayText, WITHOUT_COLON } from './clock-time.ts'
import { DAYS, WEEKDAY } from './day.ts'
import { type Spot, spotOfMatch, type ValueKind } from './kind.ts'
import { matchesOf } from './scan/patterns.ts'

const WORKING_DAYS = '(?:week|work|working|business) ?days?'

export type Day = (typeof DAYS)[number]

const WEEKDAYS: readonly Day[] = ['mon', 'tue', 'wed', 'thu', 'fri']
const WEEKEND: readonly Day[] = ['sat', 'sun']

const NAMES: readonly (readonly [RegExp, readonly Day[]])[] = [
  [/^(?:daily|(?:every|each) ?day|all(?: ?days)?|7 days)$/, DAYS],
  [new RegExp(`^(?:(?:on )?${WORKING_DAYS}|every (?:week|work) ?day)$`), WEEKDAYS],
  [/^(?:(?:on |at )?(?:the )?weekends?)$/, WEEKEND],
]
const DAY = new RegExp(`^(?:on )?${WEEKDAY}s?$`)
const SHORT_DAY = '(?:mo?|tu|we?|th|fr?|sa|su)'
/** "m-f" or "mo,we,fr". By itself, such a short name is more likely another word. */
const SHORT_DAYS = String.raw`\b${SHORT_DAY}(?:[-–,/]${SHORT_DAY}){1,6}\b`

const withDaysSpelled = (text: string): string =>
  text.replace(new RegExp(SHORT_DAYS, 'g'), (list) =>
    list.replace(/[a-z]+/g, (short) => DAYS.find((day) => day.startsWith(short)) ?? short),
  )

/**
 * The days that a text names, from Monday to Sunday, each once. Undefined where it is no list of days.
 *
 * Single days, short or in full, ranges that may run over the end of the week ("fri-mon"), and "daily", "weekdays" and
 * "weekends", joined by commas, spaces, "and", "&", "+" or "/". Case does not count.
 */
export function readDays(text: string): readonly Day[] | undefined {
  const low = withDaysSpelled(text.trim().toLowerCase().replace(/\s+/g, ' '))
  const whole = daysNamed(low)
  if (whole) return whole
  const joined = low.replace(/\s*(?:[-–—]|\bto\b|\bthrough\b|\buntil\b)\s*/g, '-')
  const parts = joined.split(/\s*[,;&+/]\s*|\s+/).filter((each) => each !== '' && each !== 'and')
  const lists = parts.map((part) => daysNamed(part) ?? range(part) ?? [])
  return parts.length > 0 && lists.every(({ length }) => length > 0) ? inWeekOrder(lists.flat()) : undefined
}

function daysNamed(text: string): readonly Day[] | undefined {
  const group = NAMES.find(([pattern]) => pattern.test(text))
  if (group) return group[1]
  const day = DAY.exec(text)?.[1]
  return day === undefined ? undefined : DAYS.filter((each) => day.startsWith(each))
}

function range(text: string): readonly Day[] | undefined {
  const [from, to, more] = text.split('-').map(daysNamed)
  if (more !== undefined || from?.length !== 1 || to?.length !== 1) return undefined
  // In "fri until friday", the second is a date.
  if (from[0] === to[0]) return undefined
  const round = [...DAYS, ...DAYS].slice(DAYS.indexOf(from[0] as Day))
  return round.slice(0, round.indexOf(to[0] as Day) + 1)
}

/** The shortest usual name of these days, which `readDays` reads: "daily", "weekdays", "mon-thu", "mon,wed". */
export function writeDays(days: Iterable<Day>): string {
  const list = inWeekOrder([...days])
  const text = list.join(',')
  if (list.length === DAYS.length) return 'daily'
  if (text === WEEKDAYS.join(',')) return 'weekdays'
  if (text === WEEKEND.join(',')) return 'weekends'
  const first = list[0]
  const last = list.at(-1)
  const isRun = first && last && DAYS.indexOf(last) - DAYS.indexOf(first) === list.length - 1
  return isRun && list.length > 2 ? `${first}-${last}` : text
}

/** The day of the week of a date. */
export const dayOf = (date: Temporal.PlainDate): Day => DAYS[date.dayOfWeek - 1] ?? 'mon'

const inWeekOrder = (days: readonly Day[]): readonly Day[] => DAYS.filter((day) => days.includes(day))

const DAYS_EXAMPLE = '/quiz daily 09:00 Europe/Berlin mon,wed,fri'
const DAY_WORD = '(?:mon|tue|tues|wed|wednes|thu|thur|thurs|fri|sat|satur|sun)(?:days?)?s?'
const GROUP = `every ?day|each day|all days|(?:every )?${WORKING_DAYS}|every (?:week|work)day|weekends?`
const JOIN = String.raw`\s*(?:,|;|&|\+|/|-|–|\band\b|\bto\b|\b(?:through|until)\b|,\s*and\b)\s*(?:on )?|\s+`
const LISTED = `(?:${GROUP}|${DAY_WORD}|${SHORT_DAYS})`
const LIST = `${LISTED}(?:(?:${JOIN})${LISTED})*`
const EXCEPT =
  'except(?: for)?|but not|but(?! on| only| every)|not|no|without|excluding|minus|other than|apart from|skipping|instead of'
const ALSO = 'plus|also|add'
const DAYS_SPOT = new RegExp(
  String.raw`(?<![\p{L}\p{N}-])(?:(?:${EXCEPT}|${ALSO}) (?:on |every |the )*)?(${LIST})(?![\p{L}\p{N}'’])(?: too\b| as well\b)?`,
  'giu',
)
/** After these a weekday is one date, and no day of a schedule. */
const BEFORE_DATE = /\b(?:until|till|starting|beginning|next|this|after|before) (?:on |from )?$/i

const NTH = String.raw`first|second|third|fourth|last|\d\d?(?:st|nd|rd|th)`
const UNIT = `(?:${DAY_WORD}|(?:week|work|working |business )?days?|weeks?)`
/** Rhythms that a list of weekdays can't hold. */
const OTHER_RHYTHM = new RegExp(
  String.raw`\b(?:(?:every (?:other|${NTH}|\d+|two|three|four|few)|alternat(?:e|ing)|odd|even) ${UNIT}|(?:${NTH})(?: and (?:${NTH}))?(?: ${UNIT})? (?:of|in) (?:the|every|each|a) (?:month|quarter)|(?:first|last) ${DAY_WORD}|(?:once |twice )?(?:every|each|a|per) (?:fortnight|quarter|hour)|(?:once a|twice a|every|each|per) (?:other )?(?:month|year)|(?:twice|\w+ times) (?:a day|per day|daily)|bi-?weekly|fortnightly|(?<!\bour |\bthe )(?:monthly|quarterly|hourly))\b`,
  'i',
)
const WEEKLY = /\b(?:weekly|(?:once a|twice a|\w+ times a|every|each) week)\b/i

/** Throws a Refusal that names the rhythm if the text asks for one that isn't the same every week. */
export function refuseOtherRhythm(text: string, example: string, option?: string): void {
  const [rhythm] = OTHER_RHYTHM.exec(text) ?? []
  if (rhythm === undefined) return
  const on = readDays(new RegExp(String.raw`\b${LIST}\b`, 'i').exec(text)?.[0] ?? '')
  const message = `I can't do ${quoted(rhythm)}. I can only post on the same days every week, and once on each.`
  throw new Refusal('other-rhythm', message, example, on ? [`every ${writeDays(on)}`] : [], option)
}

/** The days of a schedule, given those that it has now: "except fri" and "plus sat" depend on them. */
type DayChange = (current: readonly Day[]) => readonly Day[]

/** Undefined unless every word of the text is used. */
function readDayChange(text: string): DayChange | undefined {
  const low = text.toLowerCase().replace(/(?<=^|;)([^;]+?) (?:too|as well)\b/g, 'plus $1')
  const [first = '', ...rest] = low.split(new RegExp(String.raw`\b(${EXCEPT}|${ALSO})\b`))
  const listIn = (part: string): readonly Day[] | undefined => {
    const bare = part
      .replace(/\b(?:on|the|only|(?:every|each)(?! ?day))\b/g, ' ')
      .replace(/^[\s,;]+|(?:[\s,;]|\band)+$/g, '')
    return bare === ''
      ? []
      : readDays(bare.replace(/\b(every|each|all|week|work|working|business) (?=days?\b)/g, '$1'))
  }
  const base = listIn(first)
  const dropped: Day[] = []
  const added: Day[] = []
  for (let at = 0; at < rest.length; at += 2) {
    const list = listIn(rest[at + 1] ?? '')
    if (!list?.length) return undefined
    if (ALSO.split('|').includes(rest[at] ?? '')) added.push(...list)
    else dropped.push(...list)
  }
  if (!base || base.length + rest.length === 0) return undefined
  // "Tuesday instead of Monday" leaves the other days alone.
  const isSwap = rest.includes('instead of')
  return (current) => {
    const kept = (base.length === 0 || isSwap ? current : base).filter((day) => !dropped.includes(day))
    return inWeekOrder([...kept, ...added, ...(isSwap ? base : [])])
  }
}

export const days: ValueKind<DayChange> = {
  takesWords: true,
  name: 'days',
  expects: 'days such as weekdays, daily, mon-thu or mon,wed,fri',
  example: DAYS_EXAMPLE,
  early: true,
  read(text) {
    refuseOtherRhythm(text, DAYS_EXAMPLE)
    const found = readDayChange(text)
    if (found) return found
    if (WEEKLY.exec(text)?.[0] === text)
      throw new Refusal('missing', 'On which days of the week?', DAYS_EXAMPLE, ['mon', 'tue,thu', 'mon,wed,fri'])
    throw new Refusal('unknown-days', `I can't read ${quoted(text)}. I need ${days.expects}.`, DAYS_EXAMPLE)
  },
  spot({ text, origin }): Spot[] {
    const rhythm = OTHER_RHYTHM.exec(text)
    if (rhythm) return spotOfMatch(rhythm)
    const lists = [...text.matchAll(DAYS_SPOT)].filter(({ 0: said, 1: list = '', index }) => {
      const before = text.slice(0, index)
      return !(
        BEFORE_DATE.test(before) ||
        (/\bfrom $/i.test(before) && said === list && readDays(list)?.length === 1)
      )
    })
    const daily = origin === 'line' && /\bdaily\b/i.exec(text)
    if (daily) lists.unshift(daily)
    const weekly = WEEKLY.exec(text)
    const isEveryDay = lists.every(({ 0: said }) => /^(?:every|each) ?day$/i.test(said))
    return weekly && isEveryDay ? spotOfMatch(weekly) : lists.flatMap((each) => spotOfMatch(each))
  },
  suggest: (typed) =>
    ['weekdays', 'daily', 'mon-thu', 'mon,wed,fri', 'tue,thu', 'mon']
      .filter((each) => each.includes(typed.trim().toLowerCase()))
      .map((each) => ({ label: each, value: each })),
}

const TIME_EXAMPLE = '/quiz daily 09:00 Europe/Berlin weekdays'
const ANY_TIME = `(?:${TIME}|${WITHOUT_COLON})`
const TIME_SPOT = new RegExp(String.raw`(?<![\p{L}\p{N}:.,/-])${ANY_TIME}(?![\p{L}\p{N}:%/-]|[.,]\d)`, 'giu')
/** "From 9 to 10:30" means the second. */
const MOVED = new RegExp(String.raw`\bfrom (?:${ANY_TIME}|\d\d?) to (${ANY_TIME}|\d\d?(?![\d:]))`, 'iu')
/** A bare hour is one only where a line has it by itself, or after "at". */
const HOUR =
  /(?<![\p{L}\p{N}:.,/=-])(?:(?<=\b(?:at|quiz to) )|(?<=^\s*)(?!.*\bat \d))(\d{1,2})(?:\s*o'clock)?(?=[,;]?\s|$)/iu

/** HH:MM of a text; undefined where it is no time of day. */
export function readTimeOfDay(text: string): string | undefined {
  const minutes = minutesOf(text.trim().replace(/^at\s+/i, ''))
  return Number.isInteger(minutes) && minutes < DAY_MINUTES ? timeOfDayText(minutes) : undefined
}

export const timeOfDay: ValueKind<string> = {
  takesWords: true,
  name: 'time',
  expects: 'a time of day such as 09:00 or 9am',
  example: TIME_EXAMPLE,
  early: true,
  read(text) {
    const found = readTimeOfDay(text)
    if (found !== undefined) return found
    throw new Refusal('unknown-time', `I can't read ${quoted(text)}. I need ${timeOfDay.expects}.`, TIME_EXAMPLE)
  },
  spot({ text, sure, origin }): Spot[] {
    // On a line "25:00" is meant as a time, and is told to be none.
    const found = matchesOf(text, TIME_SPOT).filter(
      ({ index }) => !/(?:UTC|GMT) ?[+−-] ?$/i.test(text.slice(0, index)),
    )
    const first = found.find(([time]) => readTimeOfDay(time)) ?? (origin === 'line' ? found[0] : undefined)
    const moved = origin === 'sentence' ? MOVED.exec(text) : null
    return moved ? spotOfMatch(moved, moved[1]) : spotOfMatch(first ?? (sure ? null : HOUR.exec(text)))
  },
  suggest: (typed) =>
    Array.from({ length: 24 }, (_, hour) => `${String(hour).padStart(2, '0')}:00`)
      .filter((time) => time.includes(typed.trim()))
      .map((time) => ({ label: time, value: time })),
}
