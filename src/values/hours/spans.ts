// Reads and writes a list of weekly spans of time, such as "Mon-Fri 08:00-18:00, Sat 9am-1pm" or "daily 23:30-00:30".

import { capitalized } from '../../lib/format/text.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import { DAY_MINUTES, MERIDIEM, mayBePm, minutesOf, startBefore, timeOfDayText } from '../clock-time.ts'
import { DAYS } from '../day.ts'
import { WEEKDAY } from '../scan/times.ts'
import { type Day, readDays } from '../schedule.ts'
import { zonesIn } from '../stamps.ts'

/** A pattern for what stands between the two ends of a range. */
export const UNTIL = String.raw`(?: ?[-–—] ?| to | until | till |(?<=between \S+) and )`
const TIME = String.raw`\d\d?(?:[:.h]\d\d)?(?:${MERIDIEM})?`
const WHOLE_DAY = '00:00-24:00'

const SPELLED = new Map(
  Object.entries({
    '12 noon': '12:00',
    noon: '12:00',
    midnight: '00:00',
    'all day': WHOLE_DAY,
    '24 hours': WHOLE_DAY,
    'm-f': 'Mon-Fri',
    thru: 'through',
  }),
)
const SPELLING = new RegExp(String.raw`\b(?:${[...SPELLED.keys()].join('|')})\b`, 'gi')
const ROUND_THE_CLOCK: Readonly<Record<string, string>> = { 5: 'Mon-Fri', 6: 'Mon-Sat', 7: 'daily' }
const TWO_LETTERS = new Map(DAYS.map((day) => [capitalized(day).slice(0, 2), capitalized(day)]))

/** "0800-1700" or "0800-17:00", but not the years "2026-2027". */
const FOUR_DIGITS = new RegExp(
  String.raw`(?<![\w:./])(?!202\d)([01]\d|2[0-3]|\d(?=:)):?([0-5]\d)(${UNTIL}(?:${WEEKDAY} )?)([01]\d|2[0-4]|\d(?=:)):?([0-5]\d)(?![\w:/]|-\d)`,
  'gi',
)

const DAY = String.raw`(?<![\w–-] ?[-–—] ?(?=[a-z])|\w)(${WEEKDAY})`
/** A range whose end has a day of its own, before or after its time. */
const ACROSS_DAYS = [
  `${DAY},? (?:from |at )?(${TIME})${UNTIL}(${WEEKDAY}),? (?:at )?(${TIME})(?![\\w:]|${UNTIL}\\d)`,
  `${DAY},? (?:from |at )?(${TIME})${UNTIL}(?=${TIME} (?:on )?(${WEEKDAY})(?: ?[,;.]|$| and))(${TIME}) (?:on )?${WEEKDAY}`,
  `(?<![\\w:.-])(?=${TIME} (?:on )?(${WEEKDAY}))(${TIME}) (?:on )?${WEEKDAY}${UNTIL}(?=${TIME} (?:on )?(${WEEKDAY}))(${TIME}) (?:on )?${WEEKDAY}`,
].map((source) => new RegExp(source, 'gi'))

const dayIndex = (name: string): number => DAYS.findIndex((day) => name.toLowerCase().startsWith(day))

/** "Fri 22:00-Mon 06:00" as spans of at most a day. */
function acrossDays(said: string, first: string, start: string, last: string, end: string): string {
  const apart = (dayIndex(last) - dayIndex(first) + 7) % 7
  const isOvernight = minutesOf(end) < minutesOf(start)
  // "Mon-Fri 9-17 Sat" and "Mon 9-17 Tue" name another day, and not the end of this range.
  if (
    /\D$/.test(said) &&
    !said.endsWith(end) &&
    said.indexOf(first) === 0 &&
    (apart !== 1 || minutesOf(end) >= minutesOf(startBefore(start, end)))
  )
    return said
  if (apart === 0) return isOvernight ? said : `${first} ${start}-${end}`
  const between = Array.from(
    { length: apart - 1 },
    (_, nth) => `${DAYS[(dayIndex(first) + nth + 1) % 7]} ${WHOLE_DAY}`,
  )
  // Hours get two digits and minutes, so that `minutesIn` doesn't take an early end for the afternoon.
  const padded = (time: string): string =>
    /^\d\d?$/.test(time) ? `${time.padStart(2, '0')}:00` : time.replace(/^\d(?=:\d\d$)/, '0$&')
  const from = padded(start)
  const to = padded(end)
  if (apart === 1 && isOvernight) return `${first} ${from}-${to}`
  return [`${first} ${from}-24:00`, ...between, ...(minutesOf(end) === 0 ? [] : [`${last} 00:00-${to}`])].join(', ')
}

/** Rewrites the ways in which people write weekly times into the one that `readSpans` reads: "Mo-Fr 0800-1700", "Sat 22:00-Sun 02:00". */
function respelled(given: string): string {
  const text = given
    .replace(/\s*\n\s*/g, '; ')
    .replace(/\s+/g, ' ')
    .replace(SPELLING, (word) => SPELLED.get(word.toLowerCase()) ?? word)
    .replace(/\b24 ?[x×/] ?([567])\b/gi, (_, days) => `${ROUND_THE_CLOCK[days]} ${WHOLE_DAY}`)
    .replace(/\b[A-Z][a-z]\b(?=[-–,]|:? \d)/g, (word) => TWO_LETTERS.get(word) ?? word)
    .replace(/(?<=[a-z]{3})\.(?=[ –-])/gi, '')
    .replace(/(?<=[a-z]{3})\/(?=[a-z]{3})/gi, (slash, at, all) =>
      new RegExp(`^${WEEKDAY}`, 'i').test(all.slice(at + 1)) ? ',' : slash,
    )
    .replace(FOUR_DIGITS, '$1:$2$3$4:$5')
    .replace(/(?<=\d)([ap])\b(?!\.m)/g, '$1m')
    .replace(/(?<=\d)h(?= ?[-–] ?\d)|(?<=[-–] ?\d\d?(?::\d\d)?)h\b|(?<=\d:\d\d):00\b/g, '')
  return ACROSS_DAYS.reduce((all, pattern) => all.replace(pattern, acrossDays), text)
}

/** `from` and `to` are minutes after the midnight of each of its days. `to` is over 1440 if it ends on the next day. */
export interface WeeklySpan {
  readonly days: readonly Day[]
  readonly from: number
  readonly to: number
}

const MOST_SPANS = 20
/** Longer text is refused unread. */
const LONGEST_LIST = 60 * MOST_SPANS

export const HOURS_EXAMPLE = '/slo set portal 99.5 hours="Mon-Fri 08:00-18:00" zone=UTC'

const USUAL_HOURS = 'Mon-Fri 09:00-17:00'

const RANGE = new RegExp(String.raw`(?<![\w:.])(${TIME})${UNTIL}(${TIME})(?![\w:])`, 'gi')
const FILLERS = ['and', 'on', 'every', 'each', 'at', 'from', 'between', 'only', 'weekly']
const NOON = DAY_MINUTES / 2

const badHours = (message: string, likely: readonly string[] = []): Refusal =>
  new Refusal('bad-hours', message, HOURS_EXAMPLE, likely)

/** The days that the words beside a range name. Empty if they only join two ranges. Throws a Refusal that names any other words. */
function daysIn(text: string): readonly Day[] {
  const said = text.replace(/^[\s,;:&]+|[\s,;:&.]+$/g, '')
  const words = said.split(/\s+/).filter((word) => word !== '' && !FILLERS.includes(word.toLowerCase()))
  if (words.length === 0) return []
  const days = readDays(said) ?? readDays(words.join(' '))
  if (days) return days
  if (words.at(-1) === 'hours' && words.length === 2 && Number.isNaN(Number(words[0])))
    throw badHours(`Which days and times are ${quoted(said)}?`, [USUAL_HOURS])
  if (zonesIn(said).length > 0)
    throw badHours(`I can't take ${quoted(said)} among the times. Give the zone by itself, as in zone=Europe/Berlin.`)
  throw badHours(`I can't do ${quoted(said)}. I can only keep the same times every week, such as Sun 02:00-04:00.`)
}

/** "9-5" ends in the afternoon, "22:00-06:00" on the next day, and "18:00-23:59" at midnight. */
function minutesIn([said, start = '', end = '']: RegExpExecArray): Omit<WeeklySpan, 'days'> {
  const from = minutesOf(startBefore(start, end))
  const written = minutesOf(end)
  // "10:00" is how 24-hour clocks write the morning.
  const isAfternoon =
    written <= from && mayBePm(end) && !/^\d\d\D/.test(end) && from < written + NOON && from < 13 * 60
  const ended = isAfternoon ? written + NOON : written
  const to = ended === DAY_MINUTES - 1 ? DAY_MINUTES : ended
  if (!(from < DAY_MINUTES && to <= DAY_MINUTES)) throw badHours(`${quoted(said)} has a time that no clock shows.`)
  if (to === from && from > 0) throw badHours(`${quoted(said)} ends when it starts. A whole day is ${WHOLE_DAY}.`)
  return { from, to: to > from ? to : to + DAY_MINUTES }
}

/** The "1-5" after "8-12" on the same days is in the afternoon. */
function timesIn(
  ranges: readonly RegExpExecArray[],
  around: readonly (readonly Day[])[],
): Omit<WeeklySpan, 'days'>[] {
  return ranges.map(minutesIn).map((span, at, all) => {
    const before = around[at]?.length === 0 ? all[at - 1] : undefined
    const isLater =
      before && span.to <= before.from + 60 && before.to <= span.from + NOON && ranges[at]?.slice(1).every(mayBePm)
    return isLater ? { from: span.from + NOON, to: span.to + NOON } : span
  })
}

const tooMany = (): Refusal => new Refusal('over-limit', `A list can have up to ${MOST_SPANS} spans of time.`)

/**
 * Days stand before their times, or else after them throughout. Times without days have those of the times before, and days without
 * times at the end are whole. Throws a Refusal that names whatever it can't use.
 */
export function readSpans(given: string): readonly WeeklySpan[] {
  if (given.length > LONGEST_LIST) throw tooMany()
  const text = respelled(given)
  const ranges = [...text.matchAll(RANGE)]
  if (ranges.length > MOST_SPANS) throw tooMany()
  const starts = [0, ...ranges.map((range) => range.index + range[0].length)]
  const around = starts.map((start, at) => daysIn(text.slice(start, ranges[at]?.index)))
  const times = timesIn(ranges, around)
  if (around.every(({ length }) => length === 0))
    throw badHours(
      `On which days is ${quoted(given)}?`,
      times.length > 0 ? [`Mon-Fri ${given}`, `daily ${given}`] : [USUAL_HOURS],
    )
  const lists = around[0]?.length === 0 ? daysAfter(around.slice(1), given) : daysBefore(around)
  const spans = lists.map((days, at) => ({ days, ...(times[at] ?? { from: 0, to: DAY_MINUTES }) }))
  if (spans.length > MOST_SPANS) throw tooMany()
  return spans
}

/** "Mon-Fri 9-17, Fri 9-13" means a shorter Friday, and "Mon-Fri 9-17, 12-13" a break. Adding them up would miss both. */
function looksLikeException(later: WeeklySpan, { days, from, to }: WeeklySpan): boolean {
  const isInside = later.days.every((day) => days.includes(day)) && from <= later.from && later.to <= to
  const isShorter = later.to - later.from < to - from
  const sharesAnEnd = later.from === from || later.to === to
  const isDailyBreak = days.length > 1 && later.days.length === days.length
  return isInside && isShorter && (sharesAnEnd || isDailyBreak)
}

/** The list without days such as "Sat-Sun: closed". Throws a Refusal if it also gives such a day times. */
function withoutClosedDays(given: string): readonly WeeklySpan[] {
  const closed: Day[] = []
  const open = respelled(given).replace(/(?<=^|[\d,;]|\d ?[ap]m)(?:(?![ap]m\b)[^\d;])+/gi, (words) => {
    const at = words.toLowerCase().lastIndexOf('closed')
    if (at < 0) return words
    const isAfterDays = /[a-z]/i.test(words.slice(0, at))
    const named = isAfterDays ? words.slice(0, at) : words
    const days = readDays(named.replaceAll(/closed|:|\bon\b/gi, ' ').replace(/^[\s,]+|[\s,.-]+$/g, ''))
    closed.push(...(days ?? []))
    return days ? `, ${words.slice(named.length).replace(/^\w+/, '')}` : words
  })
  const spans = readSpans(open)
  const both = closed.find((day) => spans.some(({ days }) => days.includes(day)))
  if (both) throw badHours(`Is ${capitalized(both)} open or closed? List only the days that count.`)
  return spans
}

/** For a list that somebody gives now. It also asks about what `readSpans` has to take as it is, because a stored list may have it. */
export function readNewSpans(given: string, part: 'hours' | 'maintenance'): readonly WeeklySpan[] {
  if (given.length > LONGEST_LIST) throw tooMany()
  const spans = part === 'hours' ? withoutClosedDays(given) : readSpans(given)
  const ranges = [...respelled(given).matchAll(RANGE)]
  const [last] = ranges.slice(-1).map(({ 0: said, index, input }) => input.slice(index + said.length))
  // Days at the end of the list, with no "and" before them, may lack their own times rather than share the last ones.
  if (spans.length > ranges.length && last && readDays(last) && /^ (?!and)\w/.test(last))
    throw badHours(`Which times go with ${quoted(last.trim())}? Put each day before its times.`)
  for (const [at, later] of spans.entries()) {
    const earlier = spans.slice(0, at).find((each) => looksLikeException(later, each))
    if (earlier && part === 'hours')
      throw badHours(
        `${spanText(later)} overlaps ${spanText(earlier)}. Give each day its own times, as in Mon-Thu 9-17, Fri 9-13.`,
      )
  }
  // Maintenance from 2 to 4 is at night, but service hours hardly are.
  const early = spans.find(({ from, to }, at) => from < 6 * 60 && ranges[at]?.slice(1).every(mayBePm) && to <= NOON)
  if (early && part === 'hours') {
    const inAfternoon = spans.map((span) =>
      span === early ? { ...span, from: span.from + NOON, to: span.to + NOON } : span,
    )
    throw badHours(
      `Is ${quoted(ranges[spans.indexOf(early)]?.[0] ?? '')} in the afternoon, or at night?`,
      [inAfternoon, spans].map(spansText),
    )
  }
  return spans
}

function daysBefore(around: readonly (readonly Day[])[]): (readonly Day[])[] {
  const lists = around.at(-1)?.length === 0 ? around.slice(0, -1) : around
  return lists.map((_, at) => lists.findLast((days, other) => other <= at && days.length > 0) ?? [])
}

function daysAfter(lists: readonly (readonly Day[])[], given: string): (readonly Day[])[] {
  if (lists.at(-1)?.length === 0)
    throw badHours(`I can't tell which days go with which times in ${quoted(given)}. Put the days first.`)
  return lists.map((_, at) => lists.slice(at).find(({ length }) => length > 0) ?? [])
}

/** Such as "Mon-Fri", "daily" or "Mon,Wed". */
function daysText(days: readonly Day[]): string {
  if (days.length === DAYS.length) return 'daily'
  const names = days.map(capitalized)
  const isRun = DAYS.indexOf(days.at(-1) as Day) - DAYS.indexOf(days[0] as Day) === days.length - 1
  return isRun && days.length > 1 ? `${names[0]}-${names.at(-1)}` : names.join(',')
}

function spanText({ days, from, to }: WeeklySpan): string {
  return `${daysText(days)} ${timeOfDayText(from)}-${to === DAY_MINUTES ? '24:00' : timeOfDayText(to)}`
}

/** `readSpans` reads it back as the same spans. */
export const spansText = (spans: readonly WeeklySpan[]): string => [...new Set(spans.map(spanText))].join(', ')
