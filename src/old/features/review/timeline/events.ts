// A review's timeline as it's shown: the kept lines, with the start, the detection and the end of each incident.

import { seenPhase } from '../../../../assistant/talk/reading/seen.ts'
import type { ToldPhase } from '../../../../assistant/talk/reading/told-phase.ts'
import { compact } from '../../../../core/reply.ts'
import { splitIntoPhases } from '../../../../imports/flat-incident.ts'
import type { Ms, ReviewLine } from '../../../../store/schema.ts'
import { sharedWords } from '../../../../values/best-matches.ts'
import { dateText } from '../../../../values/day.ts'
import { REMEDIES } from '../../../../values/review/kinds.ts'
import { clockText } from '../../../../values/time-text.ts'
import { withoutStamp } from '../../../../values/timeline/lines.ts'
import type { LineRole, TimelineLine } from '../../../../values/timeline/roles.ts'
import { type Stamp, stampsIn } from '../../../../values/timeline/stamps.ts'
import type { Incident } from '../../../store/slos.ts'
import { extentText } from '../../slo/incident.ts'
import { detectedAt, nearestIncident } from '../../slo/incidents/detection.ts'
import { isShareOpen } from '../../slo/phases.ts'
import { chatSizeOf } from '../../slo/seen.ts'
import { seenShareText } from '../../slo/seen-text.ts'
import { hasVagueStart } from '../../slo/size.ts'
import {
  affectedService,
  hasSeveralServices,
  linesOfKind,
  type Review,
  type ReviewedIncident,
} from '../record/review.ts'
import { effectText } from '../wording/what-happened.ts'

export interface TimelineEvent extends TimelineLine {
  /** The stored line behind the event. It's undefined for an event that is derived from the incident's own times. */
  readonly line?: ReviewLine
  /** It's only the first sign of a start or an end, which may have come earlier. */
  readonly isSign?: boolean
}

const serviceName = (review: Review, incident: ReviewedIncident): string =>
  affectedService(review, incident).name || 'the service'

/** A service only "went down" if somebody has said that everybody was hit. */
function startText(review: Review, incident: ReviewedIncident): string {
  const first = splitIntoPhases(incident)[0] as Incident
  if (!isShareOpen(incident) || first.share !== '1/1') return effectText(first, serviceName(review, incident), 'began')
  return hasSeveralServices(review) ? `the incident on ${serviceName(review, incident)} began` : 'the incident began'
}

export const isSameMinute = (a: Ms, b: Ms): boolean => Math.floor(a / 60_000) === Math.floor(b / 60_000)

const sign = (role: 'start' | 'end', at: Ms | undefined, text: string): TimelineEvent | undefined =>
  at === undefined ? undefined : { role, at, text, isSign: true }

/** Undefined if only the model has guessed it, and no message stands in for it. */
function startOf(review: Review, incident: ReviewedIncident, phase: ToldPhase | undefined): TimelineEvent | undefined {
  const name = serviceName(review, incident)
  const { start, reportedAt } = phase ? seenPhase(phase) : { start: incident.startsAt, reportedAt: undefined }
  if (start === undefined) return sign('start', reportedAt, `trouble on ${name} was reported`)
  if (phase?.earliest) return sign('start', start, `the first sign of trouble on ${name}`)
  return { role: 'start', at: start, text: startText(review, incident) }
}

function endOf(review: Review, incident: ReviewedIncident, phase: ToldPhase | undefined): TimelineEvent | undefined {
  const name = serviceName(review, incident)
  const over = phase ? seenPhase(phase).overBy : incident.endsAt
  if (!over) return undefined
  const isSign = phase?.lastSign !== undefined || over !== incident.endsAt
  return isSign
    ? sign('end', over, `the first sign that ${name} was back`)
    : { role: 'end', at: over, text: `${name} was back` }
}

function milestonesOf(review: Review, incident: ReviewedIncident): TimelineEvent[] {
  const { phases = [] } = chatSizeOf(incident, review.clock.now.epochMilliseconds) ?? {}
  const detected = detectedAt(review, incident)
  return compact<TimelineEvent>([
    startOf(review, incident, phases[0]),
    detected !== undefined && { role: 'detected', at: detected, text: 'it was detected' },
    incident.endsAt !== null && endOf(review, incident, phases.at(-1)),
  ])
}

/** The timeline's events, with each line at its own time. A start, a detection or an end without a line at its time gets an event too. */
export function timelineEvents(review: Review, lines = linesOfKind(review, 'timeline')): readonly TimelineEvent[] {
  const milestones = review.incidents
    .filter(({ clocked }) => clocked)
    .flatMap((incident) => milestonesOf(review, incident))
  const events: TimelineEvent[] = lines.map((line) => {
    const { text, role, happenedAt } = line
    const isOfField = milestones.length > 0 && (role === 'start' || role === 'detected' || role === 'end')
    return { at: happenedAt ?? 0, text, role: isOfField ? undefined : (role ?? undefined), line }
  })
  for (const milestone of milestones) {
    const there = events.filter(({ at, line }) => line && isSameMinute(at, milestone.at))
    const match = there.find(({ line }) => line?.role === milestone.role) ?? there.find(({ role }) => !role) ?? there[0]
    const isTaken = match?.role === 'start' || match?.role === 'detected'
    if (!match || milestone.isSign) events.splice(milestone.role === 'start' ? 0 : events.length, 0, milestone)
    else if (!isTaken || milestone.role === 'end') events[events.indexOf(match)] = { ...match, role: milestone.role }
  }
  return events.sort((a, b) => a.at - b.at)
}

/** Finds the event of a stored line at exactly this time. Among several, the one with this role wins. */
export function lineAt(events: readonly TimelineEvent[], at: Ms | null, role: LineRole): TimelineEvent | undefined {
  const there = events.filter((event) => event.line && event.at === at)
  return there.find((event) => event.role === role) ?? there[0]
}

/** Finds an incident's first event with this role, from its start on. An incident without times of day has none. */
export const findEvent = (review: Review, incident: Incident, role: LineRole): TimelineEvent | undefined =>
  incident.clocked
    ? timelineEvents(review).find(
        (event) =>
          event.role === role &&
          event.at >= incident.startsAt &&
          nearestIncident(review.incidents, event.at) === incident,
      )
    : undefined

/**
 * Returns how long an incident took to detect. Returns undefined if the detection is unknown or isn't after the start,
 * as when the start is only known from the detection.
 */
export function timeToDetect(review: Review, incident: Incident): Ms | undefined {
  const at = detectedAt(review, incident) ?? 0
  const isStartKnown = !hasVagueStart(incident)
  return isStartKnown && at > incident.startsAt ? at - incident.startsAt : undefined
}

/**
 * Returns the mark shown in brackets after a line, such as "start". A line that reads like the start or the end, but no
 * longer counts as such, gets a mark that says so.
 */
export function roleMark({ line, role }: TimelineEvent): string | undefined {
  if (line && (role === 'start' || role === 'detected' || role === 'end')) return role
  return !role && (line?.role === 'start' || line?.role === 'end') ? `not the ${line.role} of the impact` : undefined
}

/** Builds an event for each point within an incident where one phase ends or the next begins. */
function phaseEvents(review: Review): TimelineEvent[] {
  return review.incidents.flatMap((incident) =>
    splitIntoPhases(incident).flatMap((phase, at, all) => {
      const ended = all[at - 1]?.endsAt
      if (!ended) return []
      const name = serviceName(review, incident)
      const told = chatSizeOf(incident, review.clock.now.epochMilliseconds)?.phases
      const next = told?.map(seenPhase).find(({ start }) => start === phase.startsAt)
      const share = next?.share ? ` for ${seenShareText(next)}` : ' for an unknown share'
      if (told) return next ? { at: phase.startsAt, role: undefined, text: `by then, ${name} was failing${share}` } : []
      if (ended === phase.startsAt)
        return {
          at: ended,
          role: undefined,
          text: `the impact${hasSeveralServices(review) ? ` on ${name}` : ''} changed to ${extentText(phase, '')}`,
        }
      return [
        { at: ended, role: undefined, text: `${name} was back for a while` },
        { at: phase.startsAt, role: undefined, text: `${effectText(phase, name, 'began')} again` },
      ]
    }),
  )
}

/** The words "at 10:42" of a line that is stored with that time. A line may also have the time at which it was written. */
const ownStamp = ({ happenedAt, text }: ReviewLine, zone: string): Stamp | undefined =>
  happenedAt === null
    ? undefined
    : stampsIn(text).find(({ from, to }) => text.slice(from, to) === `at ${clockText(happenedAt, zone)}`)

export const isTimedFix = (line: ReviewLine, zone: string): boolean =>
  line.kind === 'fix' && ownStamp(line, zone) !== undefined

/** The timeline shows the time in front, so the text does without it. A fix that isn't somebody's quote gets its label back. */
function stepEvent(line: ReviewLine, zone: string): TimelineEvent {
  const at = line.happenedAt ?? 0
  const stamp = ownStamp(line, zone)
  const said = stamp ? withoutStamp(line.text, stamp) : line.text
  const text = line.author ? said : `Fix: ${said}`
  return { at, text, role: undefined, line: { ...line, text } }
}

/**
 * Lists the events to show, plus any change of phase that has no event in the same minute. Each comes with its
 * formatted time, which includes the day if the timeline spans several days.
 */
export function timelineItems(review: Review): readonly { readonly time: string; readonly event: TimelineEvent }[] {
  const recorded = timelineEvents(review)
  const { zone } = review.clock
  const implied = phaseEvents(review).filter((change) => !recorded.some(({ at }) => isSameMinute(at, change.at)))
  const isRecorded = ({ happenedAt, text }: ReviewLine): boolean =>
    recorded.some((event) => event.line && isSameMinute(event.at, happenedAt ?? 0) && sharedWords(event.text, text) > 0)
  // A thread's findings and remedies are whole messages, and its story has gaps without them.
  const steps = linesOfKind(review, 'impact', 'cause', ...REMEDIES)
    .filter((line) => (line.author ? line.happenedAt !== null : isTimedFix(line, zone) && !isRecorded(line)))
    .map((line) => stepEvent(line, zone))
  // Each team's copy of an outage has the same detection.
  const isRepeated = (event: TimelineEvent, nth: number): boolean =>
    !event.line &&
    recorded.slice(0, nth).some(({ at, role }) => at === event.at && role === 'detected' && role === event.role)
  const events = [...recorded.filter((event, nth) => !isRepeated(event, nth)), ...implied, ...steps].sort(
    (a, b) => a.at - b.at,
  )
  const days = events.map(({ at }) => dateText(at, zone))
  return events.map((event, nth) => ({
    event,
    time: `${new Set(days).size > 1 ? `${days[nth]} ` : ''}${clockText(event.at, zone)}`,
  }))
}
