// Reads downtime that is still ahead as a what-if on its day. As an outage, "on Saturday" would be last Saturday.

import { sloCall } from '../../../core/call.ts'
import type { ReaderContext } from '../../../core/context.ts'
import { type Candidate, questionCandidate } from '../../../core/grammar/candidate.ts'
import type { Message } from '../../../core/message.ts'
import { Refusal } from '../../../lib/refusal.ts'
import { words } from '../../../lib/search/words.ts'
import { minutesOf } from '../../../values/clock-time.ts'
import { dayOf, MONTH_IN, todayOf, weekdayText } from '../../../values/day.ts'
import { dueDaysMeant } from '../../../values/due-day.ts'
import { daysInMessage } from '../../../values/messages.ts'
import { PLANNED, plannedIn } from '../../../values/outage/planned.ts'
import { TROUBLE } from '../../../values/outage/roles.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'
import type { Clock, ScannedValue, TextRange } from '../../../values/types.ts'
import { blankOut, isShare, namesDay } from '../../../values/values.ts'
import { isReview, sloAskedAbout } from '../../thread.ts'
import type { Intent } from '../intent.ts'

const DOWNTIME = wordSet('down downtime outage offline maintenance migration upgrade afford')
/** These put the downtime that follows them into the future. */
const AHEAD = wordSet('will going gonna plan plans planning want need needs upcoming taking')
/** These only do so in a question. */
const MAY_WE = wordSet('afford can could if would room')
/** What may stand between those and the length. With any other verb, as in "need to report", it may be about a real outage. */
const LEADS_ON = wordSet(
  'we i it is are be go goes take takes have do lose schedule to a an the of for on about around another still down downtime offline maintenance migration upgrade',
)
const ALLOWED = wordSet('ok okay fine')
/** With one of these, the downtime has happened or begun. */
const PAST = wordSet('was were had did went been last ago yesterday took lasted happened since log logged record')
const OF_PLANS = wordSet('has window work there at from in this our')
const HALF_YEAR_DAYS = 182
const COMING_DAYS = 60
const DEADLINES = wordSet('by until till before')
const BREAKS = [', ', '. ', '; ', ': ', '? ', ' - ', ' — ', ' and ', ' but ', ' so ']

const isAfterToday = (day: Temporal.PlainDate, clock: Clock): boolean => todayOf(clock).until(day).days > 0

/** The range of the clause that a value stands in, between the nearest punctuation or words such as "and". */
function clauseAround(text: string, value: TextRange): TextRange {
  const starts = BREAKS.map((mark) => text.lastIndexOf(mark, value.from) + 1)
  const ends = BREAKS.map((mark) => text.indexOf(mark, value.to)).filter((at) => at >= 0)
  return { from: Math.max(...starts), to: Math.min(...ends, text.length) }
}

/**
 * Whether the words before the downtime, in its own clause, say that it's ahead. "50 minute outage on Monday, need a summary" doesn't,
 * and "the 50 minute outage" is one that everybody knows of.
 */
function isAnnounced({ text, asks, names }: Message, length: TextRange, clause: TextRange): boolean {
  const lead = text.slice(clause.from, length.from).replaceAll('’', "'").replaceAll("'ll ", ' will ')
  const before = words(lead).filter((word) => !words(names.join(' ')).includes(word))
  const after = words(text.slice(length.to, clause.to))
  if (before.at(-1) === 'the' && after.includes('outage')) return false
  const asksIfAllowed = asks && after.some((word) => ALLOWED.has(word))
  const marker = before.findLastIndex(
    (word) => AHEAD.has(word) || (asks && MAY_WE.has(word)) || (asksIfAllowed && word === 'is'),
  )
  return marker >= 0 && before.slice(marker + 1).every((word) => LEADS_ON.has(word))
}

/**
 * Whether a message says no more than that work is planned, as in "maintenance api 30m sunday". With any other word, as in "maintenance
 * overran", something may have gone wrong.
 * @param end where its length and its day have both been said
 */
function isPlan({ text, names, values }: Message, end: number): boolean {
  const wordList = words(blankOut(text, values).slice(0, end)).filter(
    (word) => !words(names.join(' ')).includes(word),
  )
  const rest = text.slice(end)
  const isPlain = wordList.every((word) => LEADS_ON.has(word) || OF_PLANS.has(word) || PLANNED.test(word))
  return (
    isPlain && PLANNED.test(wordList.join(' ')) && !TROUBLE.test(rest) && plannedIn(`planned for ${rest}`) === true
  )
}

/** Whether a day is at most half a year ahead. Without a word for the future, "1 September" in November is the one that has passed. */
const isSoon = (day: Temporal.PlainDate, clock: Clock): boolean => todayOf(clock).until(day).days <= HALF_YEAR_DAYS

/** Whether a day or a period can be the downtime's. In "down for 20 minutes, a fix is coming tomorrow", it's the fix's. */
function isOfDowntime({ text }: Message, when: TextRange, clause: TextRange): boolean {
  const wordList = words(text)
  if (wordList.some((word) => PAST.has(word)) || !wordList.some((word) => DOWNTIME.has(word))) return false
  return when.from < clause.to && !DEADLINES.has(words(text.slice(0, when.from)).at(-1) ?? '')
}

/** The days of the downtime, if they're after today. Taking a real outage for a what-if would clear a deploy, so a doubt is a no. */
function daysAhead(message: Message, length: TextRange, clock: Clock): string[] {
  const days = daysInMessage(message.text)
  const [day] = days
  const clause = clauseAround(message.text, length)
  if (!day || !isOfDowntime(message, day, clause)) return []
  const saysItself = day.from >= clause.from && ['next', 'tomorrow'].includes(words(day.day)[0] ?? '')
  const meant = days.flatMap((each) => dueDaysMeant(each.day, clock)[0] ?? [])
  const isLater = meant.length === days.length && meant.every((each) => isAfterToday(each, clock))
  const isPlanned = isPlan(message, Math.max(day.to, length.to)) && meant.every((each) => isSoon(each, clock))
  // In early May, "20 May" is hardly last year's.
  const isComing = MONTH_IN.test(day.day) && meant.every((each) => todayOf(clock).until(each).days <= COMING_DAYS)
  const isAhead = isLater && (saysItself || isComing || isPlanned || isAnnounced(message, length, clause))
  return isAhead ? meant.map(String) : []
}

const LATER_TODAY = ['tonight', 'this evening', 'later today']

const OF_TODAY = wordSet('today tonight goes')

/**
 * Whether the downtime begins later today, as "down today 18:00-18:30" does at 17:00. Without a word for today, the times may be
 * yesterday's.
 */
function isStillToCome({ text, values }: Message, clock: Clock): boolean {
  const wordList = words(text)
  const { time, fromTime = time } = values.find(({ kind }) => kind === 'time' || kind === 'range')?.parts ?? {}
  const { hour, minute } = clock.now.toZonedDateTimeISO(clock.zone)
  const isDowntime = wordList.some((word) => DOWNTIME.has(word)) && !wordList.some((word) => PAST.has(word))
  return isDowntime && wordList.some((word) => OF_TODAY.has(word)) && minutesOf(fromTime ?? '') > 60 * hour + minute
}

/** Whether the downtime is announced for the rest of today. With "another" or "still", it may have begun. */
function isLaterToday(message: Message, length: TextRange, clock: Clock): boolean {
  const { text, asks, values } = message
  const clause = clauseAround(text, length)
  const wordList = words(text)
  if (!asks && (wordList.includes('another') || wordList.includes('still'))) return false
  if (isStillToCome(message, clock)) return true
  const phrases = LATER_TODAY.map((phrase) => {
    const from = text.toLowerCase().indexOf(phrase)
    return { from, to: from + phrase.length }
  })
  // A question whether a time of day would be fine is about its next turn.
  const asksLeave = asks && wordList.some((word) => ALLOWED.has(word) || word === 'afford') && !values.some(namesDay)
  const time = asksLeave ? values.find(({ kind }) => kind === 'time') : undefined
  const when = phrases.find(({ from }) => from >= clause.from) ?? time
  if (!when || !isOfDowntime(message, when, clause)) return false
  return isAnnounced(message, length, clause) || (when.from < length.from && isAnnounced(message, when, clause))
}

/** The first and the last day of a period that is still ahead, such as "next month", if the downtime is in that. */
function edgesAhead(message: Message, length: TextRange, clock: Clock): string[] {
  const period = message.values.find(({ kind }) => kind === 'period')
  const clause = clauseAround(message.text, length)
  if (!period || !isOfDowntime(message, period, clause)) return []
  const [first, last] = (['future', 'deadline'] as const).map((tense) => dayOf(period.text, clock, tense))
  if (!first || !last || first.equals(last) || !isAfterToday(first, clock) || !isSoon(first, clock)) return []
  const isAhead = isAnnounced(message, length, clause) || isPlan(message, Math.max(period.to, length.to))
  return isAhead ? [first, last].map((day) => weekdayText(day, todayOf(clock))) : []
}

/** The name of a service that has no SLO, in "downtime on billing" or "can billing afford". What follows "for" or "of" is the work itself. */
function unknownName({ text, name, names }: Message): string | undefined {
  if (!name || names.length > 0) return undefined
  return text.includes(` on ${name}`) || text.includes(`${name} afford`) ? name : undefined
}

/** A length in seconds, or a range as "18:00-18:30". */
function downtimeText({ kind, value, text, parts: { fromTime, toTime } = {} }: ScannedValue): string {
  if (kind === 'length') return `${value}s`
  return fromTime && toTime ? `${fromTime}-${toTime}` : text
}

const WHICH_DAY = 'On which day? What you have left depends on that.'
const SEVERAL_DAYS =
  "I can only look ahead to one day at a time, so I've stored nothing. Ask me about each day, or about their total."

/** The days on which the downtime will be, as 'YYYY-MM-DD'. Empty if it isn't ahead, or has no day. */
const plannedDays = (message: Message, length: TextRange, clock: Clock): string[] =>
  isLaterToday(message, length, clock) ? [todayOf(clock).toString()] : daysAhead(message, length, clock)

/** The saved SLO that downtime ahead would be tried on. Undefined if the message names several, or brings its own target. */
function sloToTry({ names, asks, targets }: Message, readerContext: ReaderContext) {
  // In a review, what somebody will do on a day is an action.
  const mayBeAction = !asks && isReview(readerContext.thread)
  return names.length > 1 || targets.length > 0 || mayBeAction ? undefined : sloAskedAbout(names[0], readerContext)
}

/** Reads "api will be down for 15 minutes on Saturday, what does that leave?" as a what-if. For "next month", it asks for the day. */
function readDowntimeAhead(message: Message, readerContext: ReaderContext): Candidate | undefined {
  const { values } = message
  const { clock } = readerContext
  const slo = sloToTry(message, readerContext)
  const figures = values.filter((value) => value.kind !== 'day' && value.kind !== 'time' && !isShare(value))
  const [length, otherFigure] = figures.filter(({ kind }) => kind !== 'period')
  if (!slo || (length?.kind !== 'length' && length?.kind !== 'range')) return undefined
  const [day, otherDay] = plannedDays(message, length, clock)
  if (otherDay && otherFigure) throw new Refusal('too-long', SEVERAL_DAYS, '/slo')
  const [impact, otherImpact] = values.filter(isShare)
  if (otherDay || otherFigure || otherImpact) return undefined

  const another = impact ? `${downtimeText(length)} at ${impact.text}` : downtimeText(length)
  const call = sloCall('what-if', { name: unknownName(message) ?? slo.name, another, on: day })
  // Apart from the one length, all figures that are left are periods, such as "next month".
  const periodCount = figures.length - 1
  if (day) return periodCount === 0 ? { call } : undefined
  if (periodCount > 1 || values.some(({ kind }) => kind === 'day')) return undefined
  const edges = edgesAhead(message, length, clock)
  if (edges.length === 0) return undefined
  return questionCandidate(new Refusal('missing', WHICH_DAY, '/slo', edges, 'on').offering([], { call }))
}

export const DOWNTIME_AHEAD: Intent = { stage: 'plain', propose: readDowntimeAhead }
