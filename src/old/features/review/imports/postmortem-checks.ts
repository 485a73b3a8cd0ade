// Keeps a postmortem from being counted in the wrong year, on the wrong day, or as somebody else's incident.

import { type Raw, sloCall } from '../../../../core/call.ts'
import type { Clock } from '../../../../core/read/values.ts'
import { quoted, Refusal } from '../../../../core/refusal.ts'
import { listText } from '../../../../format/text.ts'
import { NOTE_EXAMPLE } from '../../../../incidents/options.ts'
import { daysMeant, isoDay, todayOf } from '../../../../values/day.ts'
import type { Postmortem } from '../../../../values/postmortem/postmortem.ts'
import { writtenDates } from '../../../../values/timeline/dates.ts'
import type { Layout } from '../../../../values/timeline/layout.ts'
import type { Timeline } from '../../../../values/timeline/timeline.ts'
import { leftOverIn } from '../../../values/timeline/left-over.ts'
import type { Which } from '../record/find.ts'
import { loggedIncidents, type Review } from '../record/review.ts'
import { numbersText } from '../wording/what-happened.ts'

interface Sent {
  readonly postmortem: Postmortem
  readonly layout: Layout
  readonly which: Which
}

/** The options by which the answer to a question goes on with the same postmortem, and with this `timeline`. */
export const carriedPostmortem = (
  { postmortem, layout, which }: Sent,
  timeline = postmortem.timeline,
): Partial<Raw> => ({
  ...which,
  document: postmortem.isAsKept ? undefined : postmortem.source,
  text: postmortem.isAsKept && timeline === postmortem.timeline ? undefined : timeline,
  latest: postmortem.latest,
  kept: postmortem.kept,
  dated: postmortem.isDayPicked ? 'yes' : undefined,
  request: layout.request,
})

const calendarDates = ({ entries }: Layout): string[] => writtenDates(entries).filter((date) => /\d/.test(date))

/** A date has its year if it means the same day whenever it's read. */
const hasYear = (date: string, today: Temporal.PlainDate): boolean =>
  daysMeant(date, today)[0]?.year === daysMeant(date, today.add({ years: 4 }))[0]?.year

function whichYear(sent: Sent, date: string, today: Temporal.PlainDate): Refusal {
  const [day = today] = daysMeant(date, today)
  const choices = [0, 1, 2].map((years) => {
    const then = day.subtract({ years })
    const latest = then.add({ months: 1 }).toString()
    const call = sloCall('paste', { ...carriedPostmortem(sent), latest })
    return { label: String(then.year), call }
  })
  const question = `In which year was ${quoted(date)}? If it's none of these, add the year and send it again.`
  return new Refusal('bad-when', question, NOTE_EXAMPLE).offering(choices)
}

/**
 * The time from which to read a postmortem's dates, since "3 December" is the last one before it was written.
 * Throws a Refusal if it's about to be logged, and its day or its year would be a guess.
 */
export function timeOfWriting(sent: Sent, { clock, incidents }: Review): Temporal.Instant {
  const { postmortem, layout } = sent
  const today = todayOf(clock)
  const dates = calendarDates(layout)
  const mustBeSure = postmortem.kept !== undefined || (incidents.length === 0 && /\blog\b/i.test(layout.request))
  if (mustBeSure && dates.length === 0)
    throw new Refusal('bad-when', 'On which day was it? Add the date, and send it again.', NOTE_EXAMPLE)
  const yearless = dates.find((date) => !hasYear(date, today))
  // If the timeline names just one year, that holds for all of its dates.
  if (yearless === undefined || new Set(dates.join(' ').match(/\b20\d\d\b/g)).size === 1) return clock.now
  const latest = isoDay(postmortem.latest ?? '')
  if (latest && latest.until(today).days > 0) return latest.toZonedDateTime(clock.zone).toInstant()
  const isRecent = latest && latest.subtract({ months: 1 }).year <= today.year
  if (mustBeSure && !isRecent) throw whichYear(sent, yearless, today)
  return clock.now
}

/** Asks for the day if no time has a date of its own, and the postmortem names several. */
export function checkDay(sent: Sent, timeline: Timeline, { now }: Clock): void {
  const { postmortem, layout } = sent
  const [only, second] = calendarDates(layout)
  const isShared = !second && layout.entries.every(({ stamp }) => !stamp.day)
  const taken = postmortem.borrowedDay ?? (isShared ? only : undefined)
  if (!taken || postmortem.isDayPicked || timeline.stretches.length === 0) return
  const left = leftOverIn(timeline, postmortem.passages, now).filter(({ day, text }) => day && text !== taken)
  if (left.length === 0) return
  // The year is only spelled out if the text has it, because it would otherwise be this year.
  const others = left
    .slice(0, 2)
    .map(({ day, text }) =>
      day?.toLocaleString('en-GB', { day: 'numeric', month: 'long', ...(hasYear(text, day) && { year: 'numeric' }) }),
    )
  const days = [taken, ...others.map(String)]
  const choices = days.map((day) => ({
    label: day,
    call: sloCall('paste', { ...carriedPostmortem(sent, postmortem.timeline.replace(taken, day)), dated: 'yes' }),
  }))
  throw new Refusal('bad-when', `On which day was it? It names ${listText(days)}.`, NOTE_EXAMPLE).offering(choices)
}

export const hasOtherTitle = ({ title }: Review, { lines }: Postmortem): boolean =>
  Boolean(title) && !lines.some(({ kind, text }) => kind === 'title' && text === title)

/** Refuses to add a postmortem to a logged incident that only shares its time. */
export function checkOwnIncident(postmortem: Postmortem, review: Review): void {
  if (loggedIncidents(review).length === 0 || !hasOtherTitle(review, postmortem)) return
  const message = `Its times overlap ${numbersText(review)}, which is called ${quoted(review.title ?? '')}. If they're the same incident, send it in that review's thread.`
  throw new Refusal('which', message, '/slo incidents')
}
