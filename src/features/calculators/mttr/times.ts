// Parses the times of incidents: labelled ("detected 14:02 resolved 14:49"), in a table with a header, or in a pasted timeline.
// This finds which milestone each time is. Like the end of any range, it's then read from the time before it.

import { calcCall } from '../../../core/call.ts'
import { quoted, Refusal, unlessRefused } from '../../../lib/refusal.ts'
import { mayBePm, minutesOf, startBefore, timeOfDayText } from '../../../values/clock-time.ts'
import { todayOf } from '../../../values/day.ts'
import { quantitiesIn } from '../../../values/quantity.ts'
import { matchesOf } from '../../../values/scan/patterns.ts'
import { partAskedAbout, readTime, readTimeAfter, refuseBareHour, withReading } from '../../../values/time.ts'
import { leadingPlace, readZone, seasonOf } from '../../../values/time-zones.ts'
import type { Layout } from '../../../values/timeline/layout.ts'
import { lacksZero } from '../../../values/timeline/lines.ts'
import { aboutBareHours, openQuestions } from '../../../values/timeline/questions.ts'
import type { Stretch } from '../../../values/timeline/roles.ts'
import { findTimeline, lineLabel, readTimeline } from '../../../values/timeline/timeline.ts'
import type { Clock } from '../../../values/types.ts'
import {
  hasClockTimes,
  type IncidentLine,
  type IncidentRow,
  isHeader,
  LABELLED,
  labelledMilestone,
  MILESTONES,
  type Milestone,
  type MilestoneTimes,
  type Stamp,
  stampsIn,
  tableRows,
} from './milestones.ts'

/** Replaces a place after a labelled time by its zone: "detected 14:02 Berlin" gets "Europe/Berlin". Refuses an unknown abbreviation. */
const withZones = (line: string): string =>
  matchesOf(line, LABELLED).reduceRight((text, { index, 0: whole, groups }) => {
    const end = index + whole.length
    if (groups?.zone) return text
    const place = leadingPlace(text.slice(end))
    if (place) return `${text.slice(0, end)} ${place.zone}${text.slice(end + place.length)}`
    // This is only called for its refusal.
    readZone(/^ ([A-Z]{1,3}T)\b/.exec(text.slice(end))?.[1])
    return text
  }, line)

/** Where pasted times stand in a text: from the first line of them, or its heading, to the end of the last. */
export function linesWithTimes(text: string): { readonly from: number; readonly to: number } | undefined {
  const labelled = matchesOf(text, LABELLED)
  const lines = text.split('\n')
  const heading = lines.findIndex(isHeader)
  if (heading >= 0 && lines.slice(heading + 1).some((line) => stampsIn(line).length > 1)) {
    const from = lines.slice(0, heading).reduce((sum, line) => sum + line.length + 1, 0)
    return { from, to: text.length }
  }
  const [first] = labelled
  const last = labelled.at(-1)
  if (!first || !last || labelled.length < 2) return undefined
  const end = last.index + last[0].length
  return { from: first.index, to: end + (leadingPlace(text.slice(end))?.length ?? 0) }
}

/**
 * Reads the incidents of a table or of labelled lines. Undefined if the text has no times of day. Throws a Refusal for times that no
 * word names, that don't exist or that aren't in order.
 */
export function readTimelines(text: string, clock: Clock, example: string): readonly MilestoneTimes[] | undefined {
  const rows = tableRows(text) ?? labelledRows(text, example)
  if (rows.length === 0) return undefined
  return rows.map(({ row, line, seconds }) => {
    if (Object.keys(row).length < 2 && seconds === undefined)
      throw new Refusal(
        'bad-times',
        `What happened at the times in ${quoted(line)}? Label at least two with one of ${MILESTONES.join(', ')}.`,
        '/calc incidents detected 14:02 acknowledged 14:05 mitigated 14:30 resolved 14:49',
      )
    try {
      const times = resolveMilestones(row, line, clock, example)
      return seconds === undefined ? times : endingAfter(times, seconds)
    } catch (error) {
      throw error instanceof Refusal ? withWholeList(error, row, text) : error
    }
  })
}

/** Adds the end of an incident that has a length instead. It counts from the start, or else from the detection. */
function endingAfter(times: MilestoneTimes, seconds: number): MilestoneTimes {
  const started = times.started ?? times.detected ?? 0
  return { ...(times.detected === undefined && { started }), ...times, resolved: started + seconds }
}

/** Whether a text labels a time as detected, acknowledged or mitigated, and not only as a start or an end. */
export const hasMilestones = (text: string): boolean =>
  matchesOf(text, LABELLED).some(({ groups = {} }) => !groups.started && !groups.resolved)

/** One row for each incident in lines such as "detected 14:02 resolved 14:49". */
function labelledRows(text: string, example: string): IncidentRow[] {
  const lines = text.split('\n').map(withZones).flatMap(splitIntoIncidents).filter(hasClockTimes)
  return lines.map((line) => {
    const row = labelledIn(line)
    // A table may have other columns, but a figure among labelled times would be lost.
    const [other] = quantitiesIn(line.replace(LABELLED, ' ')).filter(({ kind }) => kind !== 'number')
    if (other && Object.keys(row).length > 1)
      throw new Refusal('left-over', `I can't tell how ${quoted(other.text)} fits into ${quoted(line)}.`, example)
    return { row, line }
  })
}

/** Splits a line wherever its first label comes again after another: "started 1:00 resolved 2:00 started 5:00 …" is two incidents. */
function splitIntoIncidents(line: string): string[] {
  const labels = matchesOf(line, LABELLED)
  const milestones = labels.map(({ groups }) => labelledMilestone(groups))
  const starts = labels.flatMap(({ index }, at) =>
    at > 0 && milestones[at] === milestones[0] && milestones[at - 1] !== milestones[0] ? index : [],
  )
  return [0, ...starts].map((from, at) => line.slice(from, starts[at]))
}

/** The time of each milestone that a line labels, as in "detected 14:02 resolved 14:49". Of two with one label, the first counts. */
function labelledIn(line: string): IncidentLine {
  const row: IncidentLine = {}
  for (const { groups = {} } of matchesOf(line, LABELLED)) {
    const milestone = labelledMilestone(groups)
    if (milestone) row[milestone] ??= groups
  }
  return row
}

/** Rewrites a question about one day, zone or time so that each suggested answer is the whole pasted text, with that part replaced. */
function withWholeList(question: Refusal, row: IncidentLine, text: string): Refusal {
  const stamps = Object.values(row)
  const part = partAskedAbout(
    question,
    stamps.flatMap(({ date, onDay, zone, clock }) => [date, onDay, zone, clock]),
  )
  const twice = stamps.find(({ clock = '' }) => question.message.startsWith(timeOfDayText(minutesOf(clock))))?.clock
  return question.suggesting((reading) =>
    part ? withReading(text, part, reading) : text.replace(twice ?? '', `${twice} ${reading.split(' ').at(-1)}`),
  )
}

/** A day for times that have no date: today, or half a year ago if they name a summer zone ("07:10 PDT") and it's winter there now. */
function dayForUndatedTimes(stamps: readonly Stamp[], clock: Clock): Temporal.PlainDate {
  const today = todayOf(clock)
  const offsetOn = (day: Temporal.PlainDate, zone: string): number => day.toZonedDateTime(zone).offsetNanoseconds
  const other = today.subtract({ months: 6 })
  const isOutOfSeason = stamps.some(({ zone: name }) => {
    const zone = readZone(name, clock.zone)
    return zone !== undefined && seasonOf(name, zone) === 'summer' && offsetOn(today, zone) < offsetOn(other, zone)
  })
  return isOutOfSeason ? other : today
}

/** Turns the written times of one incident into instants. A time without a day is read as the next after the one before it. */
function resolveMilestones(row: IncidentLine, line: string, asker: Clock, example: string): MilestoneTimes {
  const instants: Partial<Record<Milestone, number>> = {}
  const refuse = (why: string): never => {
    throw new Refusal('bad-times', `In ${quoted(line)}, ${why}`, example)
  }
  const stamps = Object.values(row)
  const dayOn = ({ date, onDay }: Stamp): string | undefined => date ?? onDay
  const zone = stamps.find((stamp) => stamp.zone !== undefined)?.zone
  const firstDay = stamps.map(dayOn).find(Boolean)
  // Without a day or a zone, no clock change can lie between the times.
  const clock = (firstDay ?? zone) === undefined ? { ...asker, zone: 'UTC' } : asker
  const day = firstDay ?? dayForUndatedTimes(stamps, clock).toString()
  const times = MILESTONES.flatMap((milestone) => row[milestone]?.clock ?? [])
  // The first am or pm says in which half of the day it began, as in "2:00-2:30pm".
  const start = startBefore(
    times[0] ?? '',
    times.find((time) => !mayBePm(time)),
  )
  let last: { readonly milestone: Milestone; readonly at: number } | undefined
  let first: number | undefined
  for (const milestone of MILESTONES.filter((name) => row[name])) {
    const stamp = row[milestone] as Stamp
    const time = last ? (stamp.clock ?? '') : start
    if (Number.isNaN(minutesOf(time))) refuse(`${quoted(time)} isn't a real time.`)
    const parts = { day: dayOn(stamp) ?? day, time, zone: stamp.zone ?? zone }
    // A time with a day of its own needs no earlier time to place it.
    const before = dayOn(stamp) ? undefined : last
    const at = before ? readTimeAfter(before.at, parts, clock) : readTime(parts, clock)
    if (before) refuseBareHour(start, time, { from: first ?? at, to: at })
    // The fraction of a second, as in 14:02:03.5, is added back from the text.
    const seconds = at / 1000 + Number(/(?<=:\d\d:\d\d)\.\d+/.exec(time)?.[0] ?? 0)
    if (last && seconds < Math.max(...Object.values(instants)))
      refuse(`${milestone} is before ${last.milestone}. Put them in order, and add dates if they're days apart.`)
    instants[milestone] = seconds
    last = { milestone, at }
    first ??= at
  }
  return instants
}

const badTimes = (message: string): Refusal =>
  new Refusal('bad-times', message, '/calc incidents started 14:00 detected 14:02 resolved 14:49')

/** The incident of a pasted timeline, or undefined if the text isn't one. Throws a Refusal with lines to pick if they leave a doubt. */
export function readPastedTimeline(text: string, clock: Clock): readonly MilestoneTimes[] | undefined {
  // Lengths need no clock, and from midnight each line shows the time that has passed.
  const layout = findTimeline(lacksZero(text) ? `T0 = 00:00\n${text}` : text)
  const isLabelled = layout?.entries[0]?.stamp.from !== 0 && unlessRefused(() => readTimelines(text, clock, ''))
  const timeline = layout && !isLabelled && readTimeline(layout, clock)
  if (!timeline) return undefined
  askAboutOpenTimes(layout, text, clock)
  const { lines, stretches, doubt, zone } = timeline
  if (lines.some(({ twice }) => twice))
    throw badTimes(
      'Some of those times happened twice, because the clocks went back that night. Give me the times in UTC.',
    )
  if (doubt) {
    const choices = doubt.choices.slice(0, 4).map((line) => ({
      label: lineLabel(line, zone),
      call: calcCall('incidents', {
        list: labelledText(lines, doubt.about === 'start' ? { from: line.at } : { to: line.at }),
      }),
    }))
    throw badTimes(`At which line did the impact ${doubt.about}?`).offering(choices)
  }
  const labelled = stretches.map((stretch) => labelledText(lines, stretch)).join('\n')
  return readTimelines(labelled, clock, '')?.map((times, nth) => {
    const { from, to } = stretches[nth] as Stretch
    const edges = [from, to].flatMap((at) => lines.find((line) => line.at === at && line.role) ?? [])
    return { ...times, taken: edges.map((line) => lineLabel(line, zone)) }
  })
}

/** Throws a Refusal if a day, a zone or an hour can be read in two ways, and that would change a length. */
function askAboutOpenTimes(layout: Layout, text: string, clock: Clock): void {
  // Only a length is wanted, and that's the same on any one day and in any one zone.
  const daysAndZones = new Set(
    layout.entries.map(({ stamp, heading }) => `${stamp.day ?? heading} ${stamp.zoneName}`),
  )
  const [open] = daysAndZones.size > 1 ? openQuestions(layout, clock) : aboutBareHours(layout.entries, clock)
  if (open?.readings.every(({ secondPassFrom }) => secondPassFrom === undefined))
    throw badTimes(open.question).offering(
      open.readings.map(({ label, rewrite }) => ({ label, call: calcCall('incidents', { list: rewrite(text) }) })),
    )
}

/** Writes a stretch of a timeline as labelled times: "started … detected … resolved …". The lines' roles fill in an edge that it lacks. */
function labelledText(
  lines: readonly { readonly at: number; readonly role?: string | undefined }[],
  stretch: { readonly from?: number | undefined; readonly to?: number | undefined },
): string {
  const timeOf = (role: string): number | undefined => lines.find((line) => line.role === role)?.at
  const { from = timeOf('start') ?? timeOf('detected'), to = timeOf('end') } = stretch
  const ifDuring = (at?: number): number | undefined =>
    at && at > (from ?? 0) && at < (to ?? Infinity) ? at : undefined
  const times = {
    started: from,
    detected: ifDuring(timeOf('detected')),
    acknowledged: ifDuring(timeOf('responded')),
    resolved: to,
  }
  return Object.entries(times)
    .flatMap(([milestone, at]) => (at === undefined ? [] : `${milestone} ${new Date(at).toISOString()}`))
    .join(' ')
}
