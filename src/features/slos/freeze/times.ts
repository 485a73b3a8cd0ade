// Reads when a freeze begins and ends, such as "Monday 09:00", "15 Jan" or "2h". Both lie ahead.

import { quoted, Refusal } from '../../../lib/refusal.ts'
import type { Ms } from '../../../store/schema.ts'
import { mayBePm, minutesOf } from '../../../values/clock-time.ts'
import { weekdayNamed } from '../../../values/counted-day.ts'
import { daysMeant, todayOf, whichDay } from '../../../values/day.ts'
import { wordSet, wordsOf } from '../../../values/scan/words-beside.ts'
import { amOrPm, DAY_MS, dateOf, hoursImplied, readTimeOption } from '../../../values/time.ts'
import type { Clock, ScannedValue } from '../../../values/types.ts'
import { blankOut, valuesIn } from '../../../values/values.ts'

export const EXAMPLE = '/slo freeze checkout until Monday 09:00 the launch'

type Option = 'from' | 'until'

const FILLERS = wordSet('in at on the next')
const PARTS_OF_DAY = wordSet('morning afternoon evening night tonight')
/** With one of these, a freeze takes in its last day. */
const CLOSING = wordSet('through end eod cob today')
/** "Friday 5:00" is rarely in the morning. */
const FIRST_WORKING_MINUTE = 7 * 60
const LONGEST_MS = 366 * DAY_MS

/** The length, the time or the day and time that a text is, and nothing else. */
function timeValuesIn(text: string): readonly ScannedValue[] {
  const values = valuesIn(text)
  const kinds = values.map(({ kind }) => kind).join(' ')
  const isAll = values.at(-1)?.to === text.length && wordsOf(blankOut(text, values)).every((word) => FILLERS.has(word))
  return isAll && ['length', 'time', 'time day', 'day time'].includes(kinds) ? values : []
}

export const isLength = (text: string): boolean => timeValuesIn(text)[0]?.kind === 'length'

export const isMoment = (text: string, clock: Clock): boolean =>
  text.toLowerCase() === 'now' || timeValuesIn(text).length > 0 || daysMeant(text, todayOf(clock), 'future').length > 0

/** A weekday is the next one after the start. */
function readDay(text: string, option: Option, start: Ms, clock: Clock): Temporal.PlainDate {
  const today = weekdayNamed(text.toLowerCase()) ? dateOf(start, clock.zone) : todayOf(clock)
  const [, lastDay] = /^through (.+)/i.exec(text) ?? []
  const [day, ...others] = daysMeant(lastDay ?? text, today, lastDay ? 'deadline' : 'future')
  if (day && others.length > 0) throw whichDay(text, [day, ...others], today, EXAMPLE).at(option)
  if (day) return day
  const message = `I can't read ${quoted(text)} as a time. Write it like Monday 09:00, 15 Jan or 2h.`
  throw new Refusal('bad-when', message, EXAMPLE, [], option)
}

/** The days to try around the one that was read, since another zone's day may be behind or ahead of the asker's. */
function shiftsFor(day: string | undefined): number[] {
  if (day === undefined) return [-1, 0, 1, 2]
  return weekdayNamed(day.toLowerCase()) ? [-7, 0] : [0]
}

/** The first such time after the start. "Friday 18:00" on a Friday morning is today's. */
function readClockTime(value: ScannedValue, day: string | undefined, option: Option, start: Ms, clock: Clock): Ms {
  // People mean the midnight that ends a day.
  const time = value.parts?.time?.toLowerCase() === 'midnight' ? '24:00' : (value.parts?.time ?? '')
  const minutes = minutesOf(time)
  if (mayBePm(time) && (minutes < FIRST_WORKING_MINUTE || hoursImplied(day ?? '', time, minutes / 60) > 0))
    throw amOrPm(time)
      .suggesting((reading) => `${day ?? ''} ${reading}${value.parts?.zone ?? ''}`.trim())
      .at(option, EXAMPLE)
  const date = day === undefined ? dateOf(start, clock.zone) : readDay(day, option, start, clock)
  const instants = shiftsFor(day).map((days) =>
    readTimeOption({ ...value, parts: { ...value.parts, time, day: `${date.add({ days })}` } }, option, clock, {}),
  )
  return instants.find((at) => at > start) ?? (instants.at(-1) as Ms)
}

const takesInDay = (text: string): boolean => wordsOf(text).some((word) => CLOSING.has(word))

function readMoment(text: string, option: Option, start: Ms, clock: Clock): Ms {
  if (text.toLowerCase() === 'now') return clock.now.epochMilliseconds
  const {
    length: [length] = [],
    time: [time] = [],
    day: [day] = [],
  } = Object.groupBy(timeValuesIn(text), (it) => it.kind)
  if (length) return start + Math.round(1000 * length.value)
  if (time) return readClockTime(time, time.parts?.day ?? time.parts?.onDay ?? day?.text, option, start, clock)
  const date = readDay(text, option, start, clock)
  if (wordsOf(text).some((word) => PARTS_OF_DAY.has(word)))
    throw new Refusal('bad-when', `What time is ${quoted(text)}?`, EXAMPLE, [`${date} 09:00`, `${date} 18:00`], option)
  const isAtItsEnd = takesInDay(text) && (option === 'until' || text.toLowerCase() !== 'today')
  return date.add({ days: isAtItsEnd ? 1 : 0 }).toZonedDateTime(clock.zone).epochMilliseconds
}

/** "Until Monday" ends when Monday begins, which people may not expect. */
export const endsBeforeItsDay = (until: string): boolean => timeValuesIn(until).length === 0 && !takesInDay(until)

/** Throws a Refusal unless it ends after it begins, and within a year. A start earlier today is now. */
export function readSpan(
  from: string | undefined,
  until: string | undefined,
  clock: Clock,
): { since: Ms; until: Ms | null } {
  const now = clock.now.epochMilliseconds
  const refuse = (message: string, option: Option): Refusal => new Refusal('bad-when', message, EXAMPLE, [], option)
  const start = from === undefined ? now : readMoment(from, 'from', now, clock)
  if (start < now - DAY_MS) throw refuse(`${quoted(from ?? '')} is in the past. When should the freeze begin?`, 'from')
  const since = Math.max(start, now)
  const end = until === undefined ? null : readMoment(until, 'until', since, clock)
  if (end !== null && end <= since)
    throw refuse(`The freeze would be over by ${quoted(until ?? '')} before it begins. When should it end?`, 'until')
  if ((end ?? since) > now + LONGEST_MS)
    throw refuse(
      'I can only plan a freeze a year ahead. Leave out its end, and it lasts until you end it.',
      end ? 'until' : 'from',
    )
  return { since, until: end }
}
