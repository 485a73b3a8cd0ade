// Decides whether a text is the timeline of an incident. A log, a schedule, a table of figures and a list of outages aren't.

import { REMEDY } from '../outage/timeline-words.ts'
import { type Cues, cuesOf, END, START } from './cues.ts'
import { type Layout, readLayout, type TimelineEntry } from './layout.ts'

/** Fewer words than this tell of an outage, and aren't a pasted report. */
const SHORTEST_REPORT = 30

/** What a program wrote: a level, a process with its id, a request, or several key=value pairs. */
export const LOGGED =
  /\b(?:TRACE|DEBUG|INFO|WARN(?:ING)?|ERROR|FATAL)\b|\[(?:debug|info|notice|warn|error|crit)\]|\w\[\d+\]:|\bkernel:|HTTP\/\d|\b\w+=\S+ \w+=|"(?:level|msg|message)":|^[IWEF]\d{4} /
const TITLED = /\b(?:timeline|outage|incident|post-?mortem)\b/i
const PLANNED =
  /\b(?:agenda|plan(?:ned)? for|(?:the|our|test|\w+over|migration) plan|schedule|rota|run ?(?:book|sheet)|tomorrow|tonight)\b/i

/** A list of what is to happen has round times, and either says so or has nothing in it that gets better. */
function isSchedule({ entries, title }: Layout, cues: readonly Cues[]): boolean {
  const areAll = (round: RegExp): boolean => entries.every(({ stamp }) => round.test(stamp.time) && !stamp.later)
  const isPlan = PLANNED.test(title) || entries.some(({ text }) => /^(?:we|i)(?: will|'ll)\b/i.test(text))
  if (isPlan) return areAll(/^\d+(?::\d[05])?(?![\d:])/)
  return areAll(/^\d+(?::(?:[03]0|[14]5))?(?![\d:])/) && !cues.some(({ end }) => end > END.none) && !TITLED.test(title)
}

/** Something goes wrong and more follows, or something works after it was changed or repaired. */
function tellsStory(told: readonly TimelineEntry[], cues: readonly Cues[]): boolean {
  const trouble = cues.findIndex(({ start, noticed, responded }) => start >= START.fault || noticed || responded)
  if (trouble >= 0 && (trouble < cues.length - 1 || cues.length === 1)) return true
  const wasWork =
    told.some(({ text }) => REMEDY.test(text) || TITLED.test(text)) ||
    cues.some(({ start, causeFound }) => start > START.none || causeFound)
  return cues.some(({ end, closes }) => closes || end >= END.works) && (trouble >= 0 || wasWork)
}

function isListOfEvents(layout: Layout, told: readonly TimelineEntry[], cues: readonly Cues[]): boolean {
  // A table of figures says the same on every line.
  const isFigures = told.length > 2 && new Set(told.map(({ text }) => text.replace(/[\d.,]+/g, ''))).size === 1
  const isSaidToBe = TITLED.test(layout.title) || /\bmtt[dr]\b/i.test(layout.request)
  if (isFigures || isSchedule(layout, cues) || !(isSaidToBe || tellsStory(told, cues))) return false
  // "Down at 09:00 for 12 minutes" is an outage of its own.
  const outages = told.filter(
    ({ stamp, text }) => stamp.until || /^(?:\S+ ){0,3}\(?\d+ ?(?:m|mins?|minutes|h|hours?)\b/i.test(text),
  )
  // Ranges are the phases of one incident if somebody notices it and it gets better.
  const hasPhases =
    cues.some(({ noticed, responded }) => noticed || responded) && cues.some(({ end }) => end > END.none)
  return (told.filter(isMoment).length >= 2 && outages.length <= told.length / 2) || (hasPhases && told.length > 2)
}

/** Sentences are a timeline if they're a report, or lines that a command has run together. */
function isReport({ request }: Layout, said: string, told: readonly TimelineEntry[], cues: readonly Cues[]): boolean {
  if (!tellsStory(told, cues) || new Set(told.map(({ text }) => text.toLowerCase())).size < told.length) return false
  const moments = told.filter(isMoment).length
  const isRunOn = moments >= 3 && told[0]?.stamp.from === 0 && (request === '' || cues.some(({ noticed }) => noticed))
  const isLong = (said.match(/\S+/g) ?? []).length >= SHORTEST_REPORT
  return isRunOn || (isLong && (moments >= 2 || told.length - moments === 1))
}

const isMoment = ({ stamp }: TimelineEntry): boolean => !stamp.until

/** The layout of a text that is a timeline. */
export function findTimeline(text: string): Layout | undefined {
  if (!/\d[:.h]?\d\d|\d ?[ap]m/i.test(text) || (!text.includes('\n') && (text.match(/\d:\d\d/g) ?? []).length < 2))
    return undefined
  const layout = readLayout(text)
  const entries = layout.entries.filter(({ isRecalled }) => !isRecalled)
  const told = entries.filter((entry) => /\p{L}{2}/u.test(entry.text))
  const logged = text.split('\n').filter((line) => LOGGED.test(line))
  if (told.length < entries.length * 0.7 || logged.length > entries.length * 0.6) return undefined
  // A start and an end beside a share or a target are a question about the budget.
  const said = text.replace(layout.request, '')
  const isSentence = layout.isProse || entries[0]?.stamp.from !== 0
  if (told.filter(isMoment).length < 3 && isSentence && /%|\b99\b|percent/.test(said)) return undefined
  const cues = told.map((entry) => cuesOf(entry.text))
  return (layout.isProse ? isReport(layout, said, told, cues) : isListOfEvents(layout, told, cues)) ? layout : undefined
}
