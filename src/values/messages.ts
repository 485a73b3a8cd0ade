// Reads people's messages with the spellings that are only likely, such as "paged 0722" or "next thurs", and lists their times, days and lengths.

import { cacheRecent } from '../lib/runtime/recent.ts'
import { mayBePm, minutesOf } from './clock-time.ts'
import { daysMeant, monthOf, namesYear } from './day.ts'
import { LONGER_DAY, OTHER_DAYS, scanRespelled, scanWithStandIns } from './scan/full-scan.ts'
import { exact, numberOf } from './scan/numbers.ts'
import { matchesOf } from './scan/patterns.ts'
import { likelySpellingsIn } from './scan/spellings.ts'
import { YEAR_IN_WORDS } from './scan/times.ts'
import {
  endsNumber,
  isLetter,
  withoutHedges,
  wordSet,
  wordsAfter,
  wordsBefore,
  wordsOf,
} from './scan/words-beside.ts'
import { zonesMeant } from './time-zones.ts'
import type { ScannedValue, TextRange } from './types.ts'
import { isShare, toValues } from './values.ts'

const DAYS = new RegExp(String.raw`(?<![\w.])${LONGER_DAY}(?!\w)|${OTHER_DAYS.source}`, 'gi')

const STATUS_CODES = wordSet('200s 400s 401s 403s 404s 409s 429s')
const NAMES_ONE = wordSet('shard node step part attempt day page')
const NOT_SHARED = wordSet('time party outage incident attempt try one as way asleep')

/** "All 200s", "last_5m", "the month's budget", "a third party", "shard 7 of 10" */
function isNoAmount(scanned: ScannedValue, text: string): boolean {
  const { kind, from, text: written, value, parts } = scanned
  const words = wordsOf(written)
  if (isShare(scanned) && !(value >= 0 && value <= 1)) return true
  // "Shard 7 of 10" names one shard, and "a third party" is no share, although "every third attempt" is.
  if (kind === 'part' && NAMES_ONE.has(wordsBefore(text, from)[0] ?? '')) return true
  if (kind === 'part') return words[0] !== 'every' && NOT_SHARED.has(words.at(-1) ?? '')
  if (kind !== 'length') return false
  const isInName = /[a-z_]/i.test(text[from - 1] ?? '')
  // A bare word for more than a day, such as "the month", is a window and not an outage's length.
  return isInName || STATUS_CODES.has(written) || (parts?.word !== undefined && value > 86_400)
}

/** As `valuesIn` gives them. */
export const valuesInMessage = cacheRecent((text) => {
  const scanned = scanRespelled(text, likelySpellingsIn(text), (spelled) => scanWithStandIns(spelled, DAYS))
  // A value takes in the zone behind it, and so the 2 of "UTC+2".
  return toValues(scanned, text).filter(
    (value, at, all) => value.from >= (all[at - 1]?.to ?? 0) && !isNoAmount(value, text),
  )
})

export interface ClockTime {
  /** Since midnight, as written. Seconds are a fraction. */
  readonly minutes: number
  /** It doesn't say which half of the day: "4:10", but not "04:10" or "4pm". */
  readonly mayBePm: boolean
  /** As Temporal takes it. Of several zones with one abbreviation, it's the likeliest. */
  readonly zone: string | undefined
}

/** A time's own, or both ends of a range. */
export function clockTimesOf({ parts = {} }: ScannedValue): ClockTime[] {
  const { time, zone, fromTime, fromZone, toTime, toZone } = parts
  const written = [
    { time, zone },
    { time: fromTime, zone: fromZone ?? toZone },
    { time: toTime, zone: toZone ?? fromZone },
  ]
  return written.flatMap(({ time = '', zone = '' }) => {
    const minutes = minutesOf(time)
    return Number.isNaN(minutes) ? [] : { minutes, mayBePm: mayBePm(time), zone: zonesMeant(zone)[0] }
  })
}

/** In seconds. The "quarter" of "two and a quarter" isn't 90 days. */
const LONGEST = 90 * 86_400

/** In seconds. "20 minutes ago" has one too. */
export function typedSecondsOf({ kind, value, parts }: ScannedValue): number | undefined {
  const seconds = kind === 'length' ? value : Number(parts?.ago)
  return seconds > 0 && seconds < LONGEST ? seconds : undefined
}

const SPANS = wordSet('- – to or')

/** The values whose unit stands after a later number: 30% for "30-40%", and 10 minutes for "between 10 and 15 min". */
export function lowerEndsIn(text: string): ScannedValue[] {
  return valuesInMessage(text).flatMap((low, at, values) => {
    const upper = values[at + 1]
    if (low.kind !== 'number' || !upper) return []
    const [cue] = withoutHedges(wordsBefore(text, low.from))
    const join = withoutHedges(wordsOf(text.slice(low.to, upper.from))).join(' ')
    const isSpan = cue === 'between' ? join === 'and' : cue !== 'from' && SPANS.has(join)
    const high = numberOf(/^[\d.]+|^[a-z]+/i.exec(upper.text)?.[0] ?? '')
    if (!isSpan || !(low.value <= high)) return []
    const kind = upper.parts?.ago ? 'length' : upper.kind
    return { ...low, kind, value: exact((upper.value * low.value) / high) }
  })
}

const BEFORE_DAY = wordSet('on last this since from until till to was not')
const INCIDENTS = wordSet('outage incident around about between')
const ALSO_WORDS = wordSet('sat sun wed')
/** These repeat a day, or move it by an amount that `day.ts` doesn't read: "a week last Friday". */
const NO_SINGLE_DAY = wordSet('every each per week weeks')

/** "The 2nd attempt", "it sat at zero", "every Friday", "two Mondays ago" */
function isNoDay({ kind, from, to, text: written }: ScannedValue, text: string): boolean {
  const [before = ''] = wordsBefore(text, from)
  const [after = '', second] = wordsAfter(text, to)
  if (NO_SINGLE_DAY.has(before) || after === 'ago' || (after === 'before' && second === 'last')) return true
  if (kind !== 'day') return false
  // "Sat", "sun" and "wed" are only days after a word such as "on", or as the whole message.
  if (ALSO_WORDS.has(written)) return !BEFORE_DAY.has(before) && text.trim() !== written
  const [, nth] = /^(?:the )?(\d+)(?:st|nd|rd|th)$/i.exec(written) ?? []
  // An ordinal before a noun counts things, but "the 14th outage" is more likely the outage of that date.
  return nth !== undefined && !endsNumber(after) && !(Number(nth) > 4 && INCIDENTS.has(after))
}

/** In a leap year, so that every date exists. */
const ANY_DAY = '2024-12-31'

/** "31 Feb" has the shape of a day, but no year has it. */
const exists = (day: string): boolean =>
  daysMeant(day, Temporal.PlainDate.from(ANY_DAY), day.includes('next') ? 'future' : 'past').length > 0

/** In characters. */
const LONGEST_GAP = 60
const MOST_YEARS = 10
const YEARS = new RegExp(String.raw`\b${YEAR_IN_WORDS}`, 'gi')
const BESIDE_TIMES = wordSet('on the from to until till at between and around am pm utc , : - –')
/** After these, a sentence has left the year that it began with. */
const MOVES_ON = /\b(?:but|now|and (?:then|on))\b/i
const COMPARES = wordSet('like as than since')

/** Adds the year that goes with a date although it stands apart: "last year, on 2 Jan", "on 2 Jan at 11:00 last year". */
function withYearApart(day: string, { from, to }: TextRange, text: string): string {
  if (monthOf(day) === 0 || namesYear(day)) return day
  const years = matchesOf(text, YEARS).slice(0, MOST_YEARS)
  const apart = years.find(({ 0: year, index }) => {
    const between = index < from ? text.slice(index + year.length, from) : text.slice(to, index)
    if (between.length > LONGEST_GAP) return false
    const [before = '.'] = wordsBefore(text, index)
    const words = wordsOf(between)
    // "Last year the api went down on 2 Jan" is one clause.
    const opensClause =
      index < from && before === '.' && words.slice(1).every((word) => isLetter(word[0])) && !MOVES_ON.test(between)
    return (
      opensClause || (!COMPARES.has(before) && words.every((word) => BESIDE_TIMES.has(word) || Number(word) >= 0))
    )
  })
  return apart ? `${day} ${apart[0].toLowerCase()}` : day
}

/** A day in the words that `day.ts` reads, at the place of the value that names it. */
export interface NamedDate extends TextRange {
  readonly day: string
}

function daysOf({ kind, text, parts = {} }: ScannedValue): string[] {
  const { day, fromDay, fromOnDay, toDay, toOnDay, onDay, from, to } = parts
  return kind === 'day'
    ? [text]
    : [day, fromDay, fromOnDay, toDay, toOnDay, onDay, from, to].flatMap((each) => each || [])
}

/** Those of times and ranges too. */
export const daysInMessage = (text: string): NamedDate[] =>
  valuesInMessage(text).flatMap((value) =>
    daysOf(value)
      .map((day) => day.toLowerCase())
      .filter((day) => !isNoDay(value, text) && exists(day))
      .map((day) => ({ from: value.from, to: value.to, day: withYearApart(day, value, text) })),
  )

/** One day in the words that `day.ts` reads, if the text is nothing else. */
export function dateIn(text: string): string | undefined {
  const [value] = valuesInMessage(text)
  return value?.kind === 'day' && value.from === 0 && value.to === text.length
    ? daysInMessage(text)[0]?.day
    : undefined
}
