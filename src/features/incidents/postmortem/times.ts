// Finds when a postmortem's outage was, as people would type it. It's all pure.

import type { TimedPhase } from '../../../store/record.ts'
import { DAY_MS, dateTimeText } from '../../../values/time.ts'
import { cuesOf, END, isDetectionField, START } from '../../../values/timeline/cues.ts'
import { type Layout, readLayout } from '../../../values/timeline/layout.ts'
import { openQuestions } from '../../../values/timeline/questions.ts'
import { readTimeline, type Timeline, zoneNameOf } from '../../../values/timeline/timeline.ts'
import type { Clock } from '../../../values/types.ts'
import { phasesOf } from '../paste/phases.ts'
import type { Postmortem } from './parse/postmortem.ts'

export interface FoundTimes {
  readonly when: string
  readonly phases: readonly TimedPhase[]
  readonly timeline: Timeline
  /** Its lines say in so many words when it began and ended. */
  readonly isStated: boolean
}

/** A document with more outages than this is a list of incidents. */
const MOST_OUTAGES = 4
/** A timeline this far from its document's date has a mistyped year. */
const FURTHEST_MS = 60 * DAY_MS

/** After a recovery, people who look into the outage name its symptoms again. */
function looksBack(text: string): boolean {
  const { responded, causeFound, comesBack } = cuesOf(text)
  return (responded || causeFound) && !comesBack
}

/** An alert or a deploy only suggests a start, and a fix an end. */
function isStatedBy({ lines }: Timeline, { start, lacksStart, end, ending }: TimedPhase): boolean {
  const saysStart = lines.some(
    ({ at, text }) => at === start && (cuesOf(text).start >= START.symptom || isDetectionField(text)),
  )
  const saysEnd = lines.some(({ at, until, text }) => until === end || (at === end && cuesOf(text).end >= END.closed))
  const mayBeSequel = lines.some(({ at, role }) => role === 'end' && at < start)
  if (mayBeSequel && lines.some(({ at, text }) => at === start && looksBack(text))) return false
  return !lacksStart && ending === 'known' && saysStart && saysEnd
}

const hasOneReading = (layout: Layout, clock: Clock): boolean =>
  !(clock.isAssumed && zoneNameOf(layout) === undefined) && openQuestions(layout, clock).length === 0

/**
 * Undefined if it has no times, or nothing gives their year.
 * @param date the document's own, as 'YYYY-MM-DD'
 */
export function findTimes(postmortem: Postmortem, date: string | undefined, clock: Clock): FoundTimes | undefined {
  const noon = date ? Temporal.PlainDateTime.from(`${date}T12:00`).toZonedDateTime(clock.zone) : undefined
  const near = noon?.epochMilliseconds
  const setting = { ...clock, now: noon?.add({ months: 1 }).toInstant() ?? clock.now, near }
  const layout = readLayout(postmortem.timeline)
  const timeline = readTimeline(layout, setting)
  const phases = timeline ? phasesOf(timeline, null) : []
  if (!timeline || phases.length === 0 || phases.length > MOST_OUTAGES) return undefined
  const isUsable = ({ start, ending }: TimedPhase): boolean =>
    ending !== 'none' && Math.abs(start - (near ?? start)) < FURTHEST_MS
  if (!phases.every(isUsable)) return undefined

  const { zone } = timeline
  const when = phases
    .map(({ start, end }) => `${dateTimeText(start, zone)} to ${dateTimeText(end, zone)} ${zone}`)
    .join('; ')
  if (!noon && !postmortem.timeline.includes(when.slice(0, 4))) return undefined
  // A page's own date may be when it was written, so the outage's day has to stand in its text.
  const hasDay = layout.entries.some(({ stamp, heading }) => (stamp.day ?? heading) !== undefined)
  const isStated = hasDay && hasOneReading(layout, setting) && phases.every((phase) => isStatedBy(timeline, phase))
  return { when, phases, timeline, isStated }
}
