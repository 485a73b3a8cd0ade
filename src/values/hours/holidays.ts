// Reads a list of holidays, such as "2027-05-06, 17 May" or "24 Dec to 31 Dec".

import { quoted, Refusal } from '../../declarations/refusal.ts'
import { daysMeant, isoDay, whichDay } from '../day.ts'

export const MOST_HOLIDAYS = 100
/** Longer text is refused unread. */
const LONGEST_LIST = 30 * MOST_HOLIDAYS

export const HOLIDAYS_EXAMPLE = '/slo set portal 99.5 holidays="2027-05-06, 2027-05-17" zone=UTC'

const tooMany = (): Refusal => new Refusal('over-limit', `A list can have up to ${MOST_HOLIDAYS} holidays.`)

function readDate(text: string, today: Temporal.PlainDate): Temporal.PlainDate {
  const exact = isoDay(text)
  if (exact) return exact
  // Somebody who writes "Sunday" probably means every Sunday, so a weekday alone isn't read as a date.
  const days =
    /\d/.test(text) || ['today', 'tomorrow'].includes(text.toLowerCase()) ? daysMeant(text, today, 'future') : []
  if (days.length > 1) throw new Refusal('bad-date', whichDay(text, days, today, '').message, HOLIDAYS_EXAMPLE)
  if (days[0]) return days[0]
  const message = `I can't tell which day ${quoted(text)} is. I have no calendar of holidays, so list their dates.`
  throw new Refusal('bad-date', message, HOLIDAYS_EXAMPLE)
}

function readDates(text: string, today: Temporal.PlainDate): string[] {
  const [start = '', ...ends] = text.replaceAll(' to ', ' - ').split(/ [-–] /)
  const first = readDate(start, today)
  const length = ends.length > 0 ? first.until(readDate(ends.join(' to '), today)).days + 1 : 1
  if (length < 1) throw new Refusal('bad-date', `${quoted(text)} ends before it starts.`, HOLIDAYS_EXAMPLE)
  if (length > MOST_HOLIDAYS) throw tooMany()
  return Array.from({ length }, (_, days) => first.add({ days }).toString())
}

/** Returns them in order, as in '2027-05-06'. Throws a Refusal that names whatever isn't one date. */
export function readHolidays(given: string, today: Temporal.PlainDate): readonly string[] {
  if (given.length > LONGEST_LIST) throw tooMany()
  const items = given
    .replace(/\s+/g, ' ')
    .replaceAll(' and ', ',')
    .split(/[,;](?! ?\d{4}(?![-/.]))|(?<=-\d\d) (?=\d{4}-)/)
    .map((item) => item.trim())
    .filter(Boolean)
  if (items.length > MOST_HOLIDAYS) throw tooMany()
  const days = [...new Set((items.length > 0 ? items : [given]).flatMap((item) => readDates(item, today)))]
  if (days.length > MOST_HOLIDAYS) throw tooMany()
  return days.sort()
}
