// Finds what a timeline's times leave open: a zone or a date that can be read in two ways, an hour without am or pm, and times
// around a change of the clocks.

import { listText } from '../../lib/format/text.ts'
import { quoted, type Refusal } from '../../lib/refusal.ts'
import { mayBePm, minutesOf, startBefore } from '../clock-time.ts'
import { todayOf, whichDay } from '../day.ts'
import { amOrPm, DAY_MS, dateTimeText, localOf } from '../time.ts'
import { whichZone, ZONE_NAME, zoneFor, zonesMeant } from '../time-zones.ts'
import { dateReader, writtenDates } from './dates.ts'
import { placeInTime, repeatsAfter, type TimedLine, type TimelineContext } from './instants.ts'
import type { Layout, TimelineEntry } from './layout.ts'
import { findRoles } from './roles.ts'

interface OpenReading {
  readonly label: string
  /** Writes this reading out in a text. */
  rewrite(text: string): string
  /** For a reading that no text can say: see `TimelineContext`. */
  readonly secondPassFrom?: number
}

interface OpenQuestion {
  readonly question: string
  /** The likeliest first. Empty for a time that didn't exist. */
  readonly readings: readonly OpenReading[]
  /** Completes "I took …", for whoever goes on without asking. */
  readonly taken: string
}

const standingAlone = (written: string): RegExp => new RegExp(`(?<![\\w/])${RegExp.escape(written)}(?![\\w/])`, 'g')

/** Turns the Refusal for an ambiguous zone or date, such as "IST", into a question whose readings replace those words. */
const aboutWords = (written: string, { message, likely }: Refusal): OpenQuestion => ({
  question: message,
  readings: likely.map((label) => ({ label, rewrite: (text) => text.replace(standingAlone(written), label) })),
  taken: `${quoted(written)} as ${likely[0]}`,
})

const clockText = (at: number, zone: string): string => dateTimeText(at, zone).slice(11)

/** A single time gets its offset. Of several, the answer says from which one on the clocks had gone back. */
function repeatedReadings(twice: readonly number[], entries: readonly TimelineEntry[], zone: string): OpenReading[] {
  const [first = 0, ...later] = twice
  const before = `UTC${localOf(first, zone).offset}`
  const after = `UTC${localOf(first + repeatsAfter(first, zone), zone).offset}`
  const [{ stamp }, other] = entries as [TimelineEntry, ...TimelineEntry[]]
  if (!other && later.length === 0 && !stamp.until)
    return [before, after].map((offset) => {
      const label = `${stamp.time} ${offset}`
      const written = new RegExp(String.raw`${RegExp.escape(stamp.time)}(?: ?${ZONE_NAME}| \(${ZONE_NAME}\))?`, 'i')
      return { label, rewrite: (text) => text.replace(written, label) }
    })
  const changeAt = (secondPassFrom: number, label: string): OpenReading => ({
    label,
    rewrite: String,
    secondPassFrom,
  })
  return [
    changeAt((twice.at(-1) ?? 0) + 1, `Before the change (${before})`),
    changeAt(first, `After the change (${after})`),
    // A question has three buttons, and the length is the same wherever between its ends the change was.
    ...later.slice(-1).map((at) => changeAt(at, `After it from ${clockText(at, zone)} on`)),
  ]
}

/** Whether a time that was written as these minutes after midnight only got its instant because the clocks jumped over it. */
function wasSkipped(at: number, minutes: number, zone: string): boolean {
  const local = localOf(at, zone)
  const isAsWritten = (local.hour * 60 + local.minute - Math.floor(minutes)) % 720 === 0
  return !isAsWritten && local.offsetNanoseconds > local.subtract({ hours: 1 }).offsetNanoseconds
}

/** Asks about a time that the clocks skipped, or about those that happened twice. */
function aboutClockChanges(entries: readonly TimelineEntry[], setting: TimelineContext): OpenQuestion[] {
  const lines = placeInTime({ entries }, setting)
  const stampOf = ({ entry = 0 }: TimedLine) => (entries[entry] as TimelineEntry).stamp
  const zoneOf = (line: TimedLine): string => zoneFor(stampOf(line).zoneName ?? setting.zoneName, setting.zone)
  const skipped = lines.find((line) => {
    const { time, until, later } = stampOf(line)
    return !later && wasSkipped(line.at, minutesOf(startBefore(time, until?.time)), zoneOf(line))
  })
  if (skipped) {
    const { time } = stampOf(skipped)
    const zone = zoneOf(skipped)
    const question = `I can't use that time, because the clocks in ${zone} skipped ${time} that day. Check it and its zone.`
    return [{ question, readings: [], taken: `${time}, which the clocks skipped, as ${clockText(skipped.at, zone)}` }]
  }
  const open = lines.find(({ twice }) => twice)
  if (!open) return []
  const zone = zoneOf(open)
  const twice = [...new Set(lines.flatMap((line) => line.twice ?? []))].sort((a, b) => a - b)
  const shown = twice.map((at) => clockText(at, zone))
  const times = shown.length > 2 ? `The times from ${shown[0]} to ${shown.at(-1)}` : listText(shown)
  const day = localOf(twice[0] ?? 0, zone).toPlainDate()
  return [
    {
      question: `${times} happened twice on ${day} in ${zone}, when the clocks went back. Which do you mean?`,
      readings: repeatedReadings(twice, entries, zone),
      taken: `${times.replace(/^T/, 't')} as before the clocks went back`,
    },
  ]
}

const HALF_DAY_MS = DAY_MS / 2

/** Writes am or pm behind each of these times, for the instant that it stands for. */
function withAmOrPm(text: string, times: ReadonlyMap<string, number>, zone: string): string {
  return text.replace(/(?<!\d[:.]?)\d\d?[:.h]\d\d(?::\d\d)?(?!\d| ?[ap](?:m\b|\.m|\b(?<=\d.)))/gi, (time) => {
    const at = times.get(time) ?? times.get(time.replace(/[.h]/i, ':'))
    return at === undefined ? time : `${time.replace(/[.h]/i, ':')}${localOf(at, zone).hour < 12 ? 'am' : 'pm'}`
  })
}

/** Asks about hours without am or pm, if they put a gap of 12 hours into the outage that needn't be there: "2:00", "2:10", "2:30pm". */
export function aboutBareHours(entries: readonly TimelineEntry[], setting: TimelineContext): OpenQuestion[] {
  if (!entries.some(({ stamp }) => mayBePm(stamp.time))) return []
  const lines = placeInTime({ entries }, setting)
  const stampOf = ({ entry = 0 }: TimedLine) => (entries[entry] as TimelineEntry).stamp
  const gapBefore = (at: number): number => (lines[at]?.at ?? 0) - (lines[at - 1]?.at ?? Number.NaN)
  const split = lines.findIndex((_, at) => gapBefore(at) > HALF_DAY_MS && gapBefore(at) < DAY_MS)
  const next = lines[split]
  if (!next) return []
  const { stretches } = findRoles(lines, false)
  // A gap outside the outage changes no figure, so it isn't worth a question.
  if (stretches.length > 0 && !stretches.some(({ from, to }) => from < next.at && next.at <= to)) return []
  // Among times on the 24-hour clock, "10:00" is just one more.
  const hasAmOrPm = entries.some(({ stamp }) => /[ap]/i.test(stamp.time))
  const isBare = (line: TimedLine): boolean =>
    mayBePm(stampOf(line).time) && !stampOf(line).later && (hasAmOrPm || minutesOf(stampOf(line).time) < 600)
  const earlier = lines.slice(0, split)
  const startsBare = earlier.every(isBare)
  const isDated = stampOf(next).day ?? new Set(entries.map(({ heading }) => heading)).size > 1
  const [first, ...others] = startsBare ? earlier : lines.slice(split).filter(isBare)
  // If the bare hours follow the gap, they have to begin right after it, and no date may explain the gap.
  if (!first || (!startsBare && (first !== next || isDated))) return []
  const { time, zoneName = setting.zoneName } = stampOf(first)
  const zone = zoneFor(zoneName, setting.zone)
  const readings = [HALF_DAY_MS, 0].map((shift): OpenReading => {
    const times = new Map([first, ...others].map((line) => [stampOf(line).time, line.at + shift]))
    return { label: withAmOrPm(time, times, zone), rewrite: (text) => withAmOrPm(text, times, zone) }
  })
  return [{ question: amOrPm(time).message, readings, taken: `${quoted(time)} as ${readings[1]?.label}` }]
}

/** What to ask, in this order, before these times are kept. `placeInTime` would only take the likelier reading. */
export function openQuestions(
  { entries, zoneName }: Pick<Layout, 'entries' | 'zoneName'>,
  setting: TimelineContext,
): readonly OpenQuestion[] {
  const names = [...new Set([zoneName, ...entries.map(({ stamp }) => stamp.zoneName)])].flatMap((name) => name ?? [])
  const readDate = dateReader(entries, setting)
  const date = writtenDates(entries).find((each) => readDate(each).length > 1)
  return [
    ...names
      .filter((name) => zonesMeant(name, setting.zone).length > 1)
      .map((name) => aboutWords(name, whichZone(name, zonesMeant(name, setting.zone)))),
    ...(date ? [aboutWords(date, whichDay(date, readDate(date), todayOf(setting), ''))] : []),
    ...aboutBareHours(entries, { ...setting, zoneName: names[0] }),
    ...aboutClockChanges(entries, { ...setting, zoneName: names[0] }),
  ]
}
