// Recognises and reads a pasted timeline: its layout (`layout.ts`), when each line happened (`instants.ts`), and its role (`roles.ts`).
//
// "14:02 errors start", "14:10 paged" and "14:49 back to normal" give an outage from 14:02 to 14:49 that was detected at 14:10.

import { cut } from '../../lib/format/text.ts'
import { REMEDY } from '../outage/timeline-words.ts'
import { withIanaName, zoneFor } from '../time-zones.ts'
import { type Cues, cuesOf, END, START } from './cues.ts'
import { placeInTime, type TimedLine, type TimelineContext } from './instants.ts'
import { type Layout, readLayout, type TimelineEntry } from './layout.ts'
import { findRoles, pickedRoles, type Roles } from './roles.ts'

export interface Timeline extends Roles {
  /** The zone that its times are in. */
  readonly zone: string
  /** How many lines have a time or a date that doesn't exist. */
  readonly unread: number
}

/** The zone that a timeline names for its times, as it's written. */
export const zoneNameOf = ({ zoneName, entries }: Layout): string | undefined =>
  zoneName ?? entries.find(({ stamp }) => stamp.zoneName)?.stamp.zoneName

/** Places a layout's lines in time, and gives them their roles. Undefined if no line has a real time. */
export function readTimeline(layout: Layout, setting: TimelineContext): Timeline | undefined {
  const zoneName = zoneNameOf(layout)
  const zone = withIanaName(zoneFor(zoneName, setting.zone))
  const timed = placeInTime(layout, { ...setting, zoneName })
  if (timed.length === 0) return undefined
  const found = findRoles(timed, layout.isProse)
  const roles = layout.picks ? pickedRoles(layout.picks, found) : found
  return { ...roles, zone, unread: layout.entries.length - timed.length }
}

const LONGEST_LABEL = 60

/** "14:02 errors start", short enough for a button. */
export function lineLabel({ at, text }: TimedLine, zone: string): string {
  const local = Temporal.Instant.fromEpochMilliseconds(at).toZonedDateTimeISO(zone)
  const time = local.toPlainTime().toString({ smallestUnit: 'minute' })
  // A step that was only tried keeps its time in its words.
  const label = `${text.includes(`at ${time}`) ? '' : `${time} `}${text.replace(/\.$/, '')}`
  return label.length > LONGEST_LABEL ? `${cut(label, LONGEST_LABEL - 1)}…` : label
}

/** Fewer words than this tell of an outage, and aren't a pasted report. */
const SHORTEST_REPORT = 30

/** What a program wrote: a level, a process with its id, a request, or several key=value pairs. */
export const LOGGED =
  /\b(?:TRACE|DEBUG|INFO|WARN(?:ING)?|ERROR|FATAL)\b|\[(?:debug|info|notice|warn|error|crit)\]|\w\[\d+\]:|\bkernel:|HTTP\/\d|\b\w+=\S+ \w+=|"(?:level|msg|message)":|^[IWEF]\d{4} /
const ON_FIVE_MINUTES = /^\d+(?::\d[05])?(?![\d:])/
const ON_QUARTER_HOUR = /^\d+(?::(?:[03]0|[14]5))?(?![\d:])/
const TITLED = /\b(?:timeline|outage|incident|post-?mortem)\b/i
const PLANNED =
  /\b(?:agenda|plan(?:ned)? for|(?:the|our|test|\w+over|migration) plan|schedule|rota|run ?(?:book|sheet)|tomorrow|tonight)\b/i

/** A list of what is to happen has round times, and either says so or has nothing in it that gets better. */
function isSchedule({ entries, title }: Layout, cues: readonly Cues[]): boolean {
  const allTimesMatch = (round: RegExp): boolean =>
    entries.every(({ stamp }) => round.test(stamp.time) && !stamp.later)
  const isCalledPlan = PLANNED.test(title) || entries.some(({ text }) => /^(?:we|i)(?: will|'ll)\b/i.test(text))
  if (isCalledPlan) return allTimesMatch(ON_FIVE_MINUTES)
  return allTimesMatch(ON_QUARTER_HOUR) && !cues.some(({ end }) => end > END.none) && !TITLED.test(title)
}

/** Something goes wrong and more follows, or something works after it was changed or repaired. */
function tellsOfIncident(events: readonly TimelineEntry[], cues: readonly Cues[]): boolean {
  const trouble = cues.findIndex(({ start, noticed, responded }) => start >= START.fault || noticed || responded)
  if (trouble >= 0 && (trouble < cues.length - 1 || cues.length === 1)) return true
  const tellsOfWork =
    events.some(({ text }) => REMEDY.test(text) || TITLED.test(text)) ||
    cues.some(({ start, causeFound }) => start > START.none || causeFound)
  return cues.some(({ end, closes }) => closes || end >= END.works) && (trouble >= 0 || tellsOfWork)
}

/** Whether timed lines are the events of one incident, and not figures, a schedule or a list of outages. */
function isListOfEvents(layout: Layout, events: readonly TimelineEntry[], cues: readonly Cues[]): boolean {
  // A table of figures says the same on every line.
  const isFigures = events.length > 2 && new Set(events.map(({ text }) => text.replace(/[\d.,]+/g, ''))).size === 1
  const isCalledTimeline = TITLED.test(layout.title) || /\bmtt[dr]\b/i.test(layout.request)
  if (isFigures || isSchedule(layout, cues) || !(isCalledTimeline || tellsOfIncident(events, cues))) return false
  // "Down at 09:00 for 12 minutes" is an outage of its own.
  const outages = events.filter(
    ({ stamp, text }) => stamp.until || /^(?:\S+ ){0,3}\(?\d+ ?(?:m|mins?|minutes|h|hours?)\b/i.test(text),
  )
  // Ranges are the phases of one incident if somebody notices it and it gets better.
  const hasPhases =
    cues.some(({ noticed, responded }) => noticed || responded) && cues.some(({ end }) => end > END.none)
  if (hasPhases && events.length > 2) return true
  return events.filter(isMoment).length >= 2 && outages.length <= events.length / 2
}

/** Sentences are a timeline if they're a report, or lines that a command has run together. */
function isTimelineInProse(
  { request }: Layout,
  body: string,
  events: readonly TimelineEntry[],
  cues: readonly Cues[],
): boolean {
  if (!tellsOfIncident(events, cues) || new Set(events.map(({ text }) => text.toLowerCase())).size < events.length)
    return false
  const moments = events.filter(isMoment).length
  const isRunOn =
    moments >= 3 && events[0]?.stamp.from === 0 && (request === '' || cues.some(({ noticed }) => noticed))
  const isLong = (body.match(/\S+/g) ?? []).length >= SHORTEST_REPORT
  return isRunOn || (isLong && (moments >= 2 || events.length - moments === 1))
}

const isMoment = ({ stamp }: TimelineEntry): boolean => !stamp.until

/** The layout of a text that is an incident's timeline. A log, a schedule, figures and a list of outages aren't. */
export function findTimeline(text: string): Layout | undefined {
  // These two cheap checks spare most messages the parsing: it needs a clock time, and two if it's a single line.
  if (!/\d[:.h]?\d\d|\d ?[ap]m/i.test(text)) return undefined
  if (!text.includes('\n') && (text.match(/\d:\d\d/g) ?? []).length < 2) return undefined
  const layout = readLayout(text)
  const entries = layout.entries.filter(({ isRecalled }) => !isRecalled)
  const events = entries.filter((entry) => /\p{L}{2}/u.test(entry.text))
  const logged = text.split('\n').filter((line) => LOGGED.test(line))
  // Many lines without words are figures, and many in a log's format are a log.
  if (events.length < entries.length * 0.7 || logged.length > entries.length * 0.6) return undefined
  // A start and an end beside a share or a target are a question about the budget.
  const body = text.replace(layout.request, '')
  const isSentence = layout.isProse || entries[0]?.stamp.from !== 0
  if (events.filter(isMoment).length < 3 && isSentence && /%|\b99\b|percent/.test(body)) return undefined
  const cues = events.map((entry) => cuesOf(entry.text))
  if (layout.isProse) return isTimelineInProse(layout, body, events, cues) ? layout : undefined
  return isListOfEvents(layout, events, cues) ? layout : undefined
}
