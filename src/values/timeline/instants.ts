// Turns the timestamps of a timeline into instants: newest first, past midnight, with a date or a zone that is stated only once.

import { dayOf, weekdayNear } from '../day.ts'
import { minutesOf } from '../time.ts'
import { cuesOf, END } from './cues.ts'
import type { Entry, Layout } from './layout.ts'
import type { Stamp } from './stamps.ts'

/** Times are in epoch milliseconds. */
export interface TimedLine {
  readonly at: number
  readonly until?: number
  readonly text: string
  /** Its index among the layout's entries. */
  readonly entry?: number | undefined
  /** It's a message of a chat. */
  readonly isReport?: boolean | undefined
  /** Another line tells of it in hindsight: "failing since 13:50". */
  readonly isRecalled?: boolean | undefined
}

export interface Setting {
  readonly now: Temporal.Instant
  /** For times that name no zone. */
  readonly zone: string
  /** A timeline without a date is on the day nearest to this instant. By default it's the latest that has passed. */
  readonly near?: number | undefined
}

const HOUR_MS = 3_600_000
const DAY_MS = 24 * HOUR_MS
/** A line that is earlier than the one before it by less than this is out of order, and not on the next day. */
const SLIP_MS = 6 * HOUR_MS

const dateAt = (at: number, zone: string): Temporal.PlainDate =>
  Temporal.Instant.fromEpochMilliseconds(at).toZonedDateTimeISO(zone).toPlainDate()

const instantOf = (day: Temporal.PlainDate, minutes: number, zone: string): number =>
  day
    .toPlainDateTime()
    .add({ seconds: Math.round(minutes * 60) })
    .toZonedDateTime(zone).epochMilliseconds

/** Of the two ways to read "03/04/2026", the one that was more recently. */
function readDate(written: string, { now, zone }: Setting, statedYear?: string): Temporal.PlainDate | undefined {
  // Jira writes "18/Mar/26".
  const spelled = /^(\d\d?)[/-](\p{L}+)[/-](?:20)?(\d\d)$/u.exec(written)
  if (spelled) return dayOf(`${spelled[1]} ${spelled[2]} 20${spelled[3]}`, { now, zone })
  const [, a = '', b = '', c] = /(\d+)[-/.](\d+)(?:[-/.](\d+))?/.exec(written) ?? []
  if (a === '') return dayOf(statedYear && /\d/.test(written) ? `${written} ${statedYear}` : written, { now, zone })
  const today = dateAt(now.epochMilliseconds, zone)
  const year = c?.padStart(4, '20') ?? statedYear
  const readings =
    a.length === 4
      ? [[a, b, c ?? '']]
      : (year ? [year] : [today.year, today.year - 1]).flatMap((each) => [
          [each, b, a],
          ...(written.includes('.') ? [] : [[each, a, b]]),
        ])
  const dates = readings
    .flatMap((parts) => dayOf(parts.map((part) => String(part).padStart(2, '0')).join('-'), { now, zone }) ?? [])
    .sort(Temporal.PlainDate.compare)
  return dates.findLast((date) => Temporal.PlainDate.compare(date, today) <= 0) ?? dates[0]
}

/** The first instant that a clock shows this time, from `earliest` on. "1:10" after "12:50" is in the afternoon. */
function nextAfter(earliest: number, stamp: Stamp, zone: string, hasPm: boolean): number {
  const day = dateAt(earliest, zone)
  const mayBePm = hasPm && /^(?:[1-9]|1[0-2]):[\d:]+$/.test(stamp.time)
  const times = (mayBePm ? [-720, 0, 720, 1440] : [0, 1440]).map((more) => instantOf(day, startOf(stamp) + more, zone))
  return times.find((at) => at >= earliest) ?? earliest
}

const startOf = ({ time, until }: Stamp): number => {
  // "2:10-2:40 PM" starts in the afternoon, "11:50-1:15 PM" doesn't.
  const borrowed = minutesOf(time, until?.time)
  return until && borrowed <= minutesOf(until.time) ? borrowed : minutesOf(time)
}

interface Dated extends Entry {
  readonly index: number
  readonly date: Temporal.PlainDate | undefined
}

/** Each step between two lines votes. So does the end at which the recovery stands, which settles short timelines around midnight. */
function isNewestFirst(entries: readonly Dated[]): boolean {
  if (entries.length < 2) return false
  const steps = entries.slice(1).map((entry, at) => {
    const before = entries[at] as Dated
    const days = entry.date && before.date ? Temporal.PlainDate.compare(entry.date, before.date) : 0
    if (entry.stamp.zone !== before.stamp.zone && entry.stamp.zone && before.stamp.zone) return days
    return days || Math.sign(startOf(entry.stamp) - startOf(before.stamp))
  })
  const ends = (entry?: Entry): number => (entry && cuesOf(entry.text).end > END.better ? 2 : 0)
  return steps.reduce((sum, step) => sum + step, ends(entries.at(-1)) - ends(entries[0])) < 0
}

/** The lines in the order in which they happened. Those with a time or a date that doesn't exist are left out. */
export function placeInTime({ entries }: Pick<Layout, 'entries'>, setting: Setting): readonly TimedLine[] {
  const days = entries.map(({ stamp, heading }) => `${heading} ${stamp.day}`).join(' ')
  const [year, otherYear] = new Set(days.match(/\b20\d\d\b/g))
  // A whole paste may be about another incident than the one at hand.
  const around = setting.near === undefined || entries[1] ? undefined : dateAt(setting.near, setting.zone)
  let before: Temporal.PlainDate | undefined
  const dated = entries.flatMap((entry, index): Dated[] => {
    const { stamp, heading } = entry
    // Under a date, "Tuesday" isn't last Tuesday.
    const isUnderDate = /\d/.test(heading ?? '') && !/\d/.test(stamp.day ?? '')
    const named = isUnderDate ? heading : (stamp.day ?? heading)
    // A chat's "Today" may have been copied before midnight.
    const written = /^today$/i.test(named ?? '') && entry.isReport && !/yesterday/i.test(days) ? undefined : named
    const read = written === undefined ? undefined : readDate(written, setting, otherYear ? undefined : year)
    // After "Tuesday last week", "Wednesday" is of that week too.
    const weeks =
      read && before && !/[\d ]|^(?:to|y)/i.test(written ?? '') ? Math.floor(before.until(read).days / 7) : 0
    // A heading's date is rarely before the first line's, and the lines go on from there.
    const [anchor, back] = isUnderDate ? [before ?? read, before ? 2 : 5] : [around, 3]
    const near = anchor && weekdayNear(stamp.day ?? '', anchor, back, setting)
    const date = near ?? read?.subtract({ weeks: Math.max(0, weeks) })
    before = date ?? before
    if (Number.isNaN(startOf(stamp) + startOf(stamp.until ?? stamp)) || (written && !date)) return []
    return [{ ...entry, stamp: near || written === stamp.day ? stamp : { ...stamp, day: undefined }, date, index }]
  })
  const { listed = [], recalled = [] } = Object.groupBy(dated, (entry) => (entry.isRecalled ? 'recalled' : 'listed'))
  const ordered = isNewestFirst(listed) ? listed.toReversed() : listed
  const hasPm = !entries.some(({ stamp }) => /^(?:0|1[3-9]|2\d)[\d:]+$/.test(stamp.time))

  const lineAt = (at: number, { stamp, text, isReport, isRecalled, index }: Dated): TimedLine => {
    const { zone = setting.zone, until } = stamp
    const line = { at: at + (stamp.later ?? 0) * 1000, text, isReport, isRecalled, entry: index }
    if (!until) return line
    const day = until.day === undefined || until.day === stamp.day ? undefined : readDate(until.day, setting, year)
    const endZone = until.zone ?? zone
    return {
      ...line,
      until: day ? instantOf(day, minutesOf(until.time), endZone) : nextAfter(at, until, endZone, hasPm),
    }
  }
  const walk = (firstDay: Temporal.PlainDate): TimedLine[] => {
    let last: number | undefined
    return ordered.map((entry, index) => {
      const { stamp, heading, date } = entry
      const { zone = setting.zone } = stamp
      // A line of an earlier day doesn't take those below it along.
      const isBehind =
        date && ordered[index - 1]?.stamp.day && Temporal.PlainDate.compare(dateAt(last ?? 0, zone), date) < 0
      const isNewDay = date && (stamp.day !== undefined || heading !== ordered[index - 1]?.heading || isBehind)
      last =
        last === undefined || isNewDay
          ? instantOf(date ?? firstDay, startOf(stamp), zone)
          : entry.isNextDay
            ? instantOf(dateAt(last, zone).add({ days: 1 }), startOf(stamp), zone)
            : nextAfter(last - (hasPm ? SLIP_MS / 2 : SLIP_MS), stamp, zone, hasPm)
      return lineAt(last, entry)
    })
  }

  // Lines before the first date end by that date, and a timeline without any ends by now.
  const now = setting.now.epochMilliseconds
  const known = ordered.findIndex(({ date }) => date)
  const guess = ordered[known]?.date ?? dateAt(setting.near ?? now, setting.zone)
  const lines = walk(guess)
  const atOf = (index: number): number => lines.at(index)?.at ?? now
  const late =
    known > 0
      ? Math.ceil((atOf(known - 1) - atOf(known)) / DAY_MS)
      : setting.near === undefined
        ? Math.ceil((atOf(-1) - now - HOUR_MS / 6) / DAY_MS)
        : Math.round((atOf(0) - setting.near) / DAY_MS)
  const placed = known === 0 || late === 0 ? lines : walk(guess.subtract({ days: late }))
  // A time that is recalled lies around the first line, unless it has a date.
  const [first] = placed
  const added = recalled.flatMap((entry) => {
    const { stamp, date } = entry
    const { zone = setting.zone } = stamp
    if (!first) return []
    const at =
      date && stamp.day
        ? instantOf(date, startOf(stamp), zone)
        : nextAfter(first.at - (hasPm ? SLIP_MS : 2 * SLIP_MS), stamp, zone, hasPm)
    return lineAt(at, entry)
  })
  return [...added, ...placed].sort((a, b) => a.at - b.at)
}
