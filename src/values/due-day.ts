// The day on which an action is due: finds it among the words around it, and writes it for people.

import { quoted, Refusal } from '../lib/refusal.ts'
import { daysMeant, todayOf, weekdayText, whichDay } from './day.ts'
import type { ValueKind } from './kind.ts'
import { namedDaysIn } from './scan/named-days.ts'
import { numberOf } from './scan/numbers.ts'
import { TIME, ZONE } from './scan/times.ts'
import { wordSet, wordsOf } from './scan/words-beside.ts'
import { ANY_TIME, isoDayOf } from './time.ts'
import type { Clock } from './types.ts'

/** In words: "deadline is the end of next week". */
const LONGEST_DAY = 9

/** "Now" and "for 2 weeks" say when or how long something is done, and not by when. */
const withoutFiller = (text: string): string =>
  text
    .replace(
      /\b(?:(?:deadline|due date)(?: is)?|due|by|before|until|on|too|instead)\b|(?<!\d):|:(?!\d)|(?<!\d\.\d+)\.\s*$/gi,
      ' ',
    )
    .replace(/^\s*(?:now|for .*|.*(?:morning|afternoon|evening|night|['’]s)(?<!tonight))\s*$/i, '')

const INSTANT = /\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:?\d\d)/i
const TIME_OF_DAY = new RegExp(`(?:(?<=\\d)T|(?<=\\S),? (?:at )?)${TIME}(?:\\.\\d+)?${ZONE}?\\s*$`, 'i')

/** An action is due on a day. An instant falls on that of the review's zone, and any other time on the day that it's written with. */
function withoutTime(text: string, { zone }: Clock): string {
  const onDay = (instant: string): string => {
    const at = Date.parse(instant)
    return Number.isNaN(at) ? instant : isoDayOf(at, zone)
  }
  return text.replace(INSTANT, onDay).replace(TIME_OF_DAY, '')
}

const CLOSING_TIMES = ['eod', 'cob', 'end of day', 'end of the day']

/** "EOD" before or after a day says nothing more, except that "Friday EOD" is today on a Friday. */
function withoutClosingTime(text: string, today: Temporal.PlainDate): string {
  const said = text.toLowerCase()
  const closing = CLOSING_TIMES.find((each) => said.startsWith(`${each} `) || said.endsWith(` ${each}`))
  if (!closing) return text
  const day = said.replace(closing, '').replaceAll(',', '').trim()
  return daysMeant(`eod ${day}`, today, 'deadline')[0] ? `eod ${day}` : day
}

/** Every day that the whole text may mean. "By January" is its last day, but "before January" the day before its first. */
export function dueDaysMeant(text: string, clock: Clock): readonly Temporal.PlainDate[] {
  const today = todayOf(clock)
  const counted = countedDays(text, today)
  if (counted.length > 0) return counted
  const words = withoutClosingTime(withoutTime(withoutFiller(text).trim(), clock), today)
  const days = daysMeant(words, today, 'deadline')
  const cue = ['before', 'until'].find((word) => wordsOf(text).includes(word))
  const [start] = cue ? daysMeant(words, today, 'future') : []
  return start && !days[0]?.equals(start) ? [start.subtract({ days: cue === 'before' ? 1 : 0 })] : days
}

/** The day as 'YYYY-MM-DD', if the whole text names one. 3/4 is two different days, so it names none. */
export function dueDayIn(text: string, clock: Clock): string | undefined {
  const [day, other] = dueDaysMeant(text, clock)
  return other ? undefined : day?.toString()
}

/** These months are people too. */
export const ALSO_NAMES = wordSet('jan april may june august')

/** Tells "for Friday" from "for Jan", where an owner may stand. */
export const isDayAndNoName = (text: string): boolean =>
  !ALSO_NAMES.has(text.toLowerCase()) && dueDaysMeant(text, ANY_TIME).length > 0

function dayAtEnd(text: string, clock: Clock): { readonly due: string; readonly from: number } | undefined {
  const starts = [...text.matchAll(/(?<=[ (])[^ (]/g)].slice(-LONGEST_DAY).map(({ index }) => index)
  for (const from of starts) {
    const words = text.slice(from).replace(/\)?[.?!]?$/, '')
    const [day, other] = ALSO_NAMES.has(words.toLowerCase()) ? [] : dueDaysMeant(words, clock)
    // If the 27th isn't a Thursday, the end of "Thu 27 Nov" isn't its day either.
    if (day) return other ? undefined : { due: day.toString(), from }
  }
  return undefined
}

const JOINTS = wordSet('in of before after from')
const CALENDAR_WORDS = wordSet('day days week weeks weekend fortnight month months half sprint')
const SHIFTS = wordSet('early late mid')
const DEADLINES = wordSet('by due deadline')

/** Whether the day at this offset is only the end of a longer phrase, such as "the second week of March" or "Good Friday". */
function endsLongerPhrase(text: string, from: number): boolean {
  if (namedDaysIn(text).some(({ weekday }) => weekday.from === from) && !/\d/.test(text.slice(from))) return true
  const before = wordsOf(text.slice(0, from))
  const [first = ''] = wordsOf(text.slice(from))
  const [joint = '', head = ''] = (JOINTS.has(first) ? [...before, first] : before).toReversed()
  return (
    SHIFTS.has(joint) ||
    (JOINTS.has(joint) && (CALENDAR_WORDS.has(head) || SHIFTS.has(head) || weekdayNamed(head) > 0))
  )
}

/** The day that a text ends with, and where its words begin. */
export function lastDayIn(text: string, clock: Clock): ReturnType<typeof dayAtEnd> {
  const found = dayAtEnd(text, clock)
  return found && !endsLongerPhrase(text, found.from) ? found : undefined
}

/** The deadline that a text ends with, if only its last words can be read as a day. */
export function partlyReadDeadline(text: string, clock: Clock): string | undefined {
  const found = dayAtEnd(text, clock)
  if (!found || !endsLongerPhrase(text, found.from)) return undefined
  const last = text.split(' ').slice(-LONGEST_DAY)
  const at = last.findLastIndex((word, nth) => word.startsWith('(') || DEADLINES.has(last[nth - 1] ?? ''))
  return at < 0 ? undefined : last.slice(at).join(' ').replace(/[()]/g, '')
}

/** What takes an owner or a due day away. */
export const NONE = /^(?:none|nobody|no one|never|unassigned|tbd|-)$/i

const EXAMPLE = '/slo actions'

/** The day as 'YYYY-MM-DD', or null for "none". Throws a Refusal for anything else. */
export function dueDay(text: string, clock: Clock): string | null {
  const day = NONE.test(text) ? null : dueDayIn(text, clock)
  if (day !== undefined) return day
  const today = todayOf(clock)
  const days = dueDaysMeant(text, clock)
  if (days.length > 1) throw whichDay(text, days, today, EXAMPLE).at('due')
  throw new Refusal(
    'bad-when',
    `I can't read ${quoted(text)} as a day. Say Friday, 27 Nov or in 2 weeks.`,
    EXAMPLE,
    [],
    'due',
  )
}

/** Its value is still text, because `dueDay` needs the review's zone. */
export const due: ValueKind<string> = {
  name: 'day',
  expects: 'a day such as Friday or 27 Nov',
  example: EXAMPLE,
  read: String,
}

/** "Fri 27 Nov", with the year if it's another one, or if it would be read as another one. */
export function dueText(day: string, clock: Clock): string {
  const date = Temporal.PlainDate.from(day)
  const text = weekdayText(date, todayOf(clock))
  return dueDayIn(text, clock) === day ? text : `${text} ${date.year}`
}

type Day = Temporal.PlainDate

const OPENERS = wordSet('by due date deadline is on in within the')
const WORKING = wordSet('business working work')
const DIRECTIONS = new Map([
  ['before', -1],
  ['after', 1],
  ['from', 1],
])
const PLACES = ['first', 'second', 'third', 'fourth']
const WEEKDAYS = ['monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday', 'sunday']
const FRIDAY = 5
const LARGEST_COUNT = 366

/** From 1 for Monday, or 0. */
export const weekdayNamed = (word: string): number =>
  WEEKDAYS.findIndex((each) => word.length > 2 && each.startsWith(word)) + 1

export const isWorkingWord = (word: string): boolean => WORKING.has(word)

/** Skips weekends. Holidays differ by team, so they count. */
function addWorkingDays(start: Day, count: number): Day {
  let day = start
  for (let left = Math.abs(count); left > 0; left -= Number(day.dayOfWeek <= FRIDAY))
    day = day.add({ days: Math.sign(count) })
  return day
}

/** The days that "3 working days", "a week on Monday" or "2 days before Friday" may mean. Empty for any other words. */
function shiftedDays([first = '', ...others]: readonly string[], today: Day): readonly Day[] {
  const isWorking = WORKING.has(others[0] ?? '')
  const [unit = '', joint = '', ...base] = others.slice(Number(isWorking))
  const units = ['days', 'weeks', 'months'].find((each) => each === unit || each === `${unit}s`)
  if (!units || (isWorking && units !== 'days')) return []
  const count = first === 'a' ? 1 : numberOf(first)
  if (!Number.isInteger(count) || count > LARGEST_COUNT) return []
  if (joint === '') return isWorking ? [addWorkingDays(today, count)] : []
  // "A week on Monday" is a week after it.
  const sign = joint === 'on' && units === 'weeks' ? 1 : DIRECTIONS.get(joint)
  if (sign === undefined) return []
  // A week before March is counted from its start, and a week after it from its end.
  return daysMeant(base.join(' '), today, sign < 0 ? 'future' : 'deadline').map((day) =>
    isWorking ? addWorkingDays(day, sign * count) : day.add({ [units]: sign * count }),
  )
}

function weekdayOfMonth(
  [place = '', name = '', joint = '', ...month]: readonly string[],
  today: Day,
): readonly Day[] {
  const weekday = weekdayNamed(name)
  if (weekday === 0 || ![...PLACES, 'last'].includes(place) || !['in', 'of'].includes(joint)) return []
  return daysMeant(`${place === 'last' ? 'end' : 'start'} of ${month.join(' ')}`, today, 'deadline').map((edge) =>
    place === 'last'
      ? edge.subtract({ days: (edge.dayOfWeek - weekday + 7) % 7 })
      : edge.add({ days: ((weekday - edge.dayOfWeek + 7) % 7) + 7 * PLACES.indexOf(place) }),
  )
}

/** "The Friday before 20 Nov" is never that day itself. */
function weekdayBeside([name = '', joint = '', ...base]: readonly string[], today: Day): readonly Day[] {
  const weekday = weekdayNamed(name)
  const sign = DIRECTIONS.get(joint)
  if (weekday === 0 || sign === undefined || joint === 'from') return []
  return daysMeant(base.join(' '), today, sign < 0 ? 'future' : 'deadline').map((day) =>
    day.add({ days: sign * ((sign * (weekday - day.dayOfWeek) + 7) % 7 || 7) }),
  )
}

/** Every day that the whole text may mean. None for a day that isn't counted from another. */
function countedDays(text: string, today: Day): readonly Day[] {
  const all = text.toLowerCase().replaceAll(': ', ' ').split(' ').filter(Boolean)
  const said = all.slice(all.findIndex((word) => !OPENERS.has(word)))
  return [...shiftedDays(said, today), ...weekdayOfMonth(said, today), ...weekdayBeside(said, today)]
}
