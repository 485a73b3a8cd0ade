// A review and its incidents as the model reads them, in the names and formats that its calls take.

import { estimateLinesTokens } from '../../assistant/size.ts'
import { seenPhase } from '../../assistant/talk/reading/seen.ts'
import { CLOSE_ENOUGH_MS } from '../../assistant/talk/reading/told-phase.ts'
import type { Clock } from '../../core/read/values.ts'
import { uncapitalized } from '../../format/text.ts'
import { splitIntoPhases } from '../../imports/flat-incident.ts'
import { DETAILS, type Ms, type ReviewLine } from '../../store/schema.ts'
import { LINE_KINDS } from '../../values/review/kinds.ts'
import { dateTimeText, lengthText } from '../../values/time.ts'
import {
  affectedService,
  detectedAt,
  type Facts,
  fieldEntries,
  hasSeveralServices,
  knownFactsText,
  missingSlots,
  placeMoment,
  REVIEW_FIELDS,
  type Review,
  slotQuestion,
  toldOutagesOf,
  toldTraffic,
} from '../features/review/reading.ts'
import { extentText } from '../features/slo/incident.ts'
import { isShareOpen } from '../features/slo/phases.ts'
import { chatSizeOf } from '../features/slo/seen.ts'
import { firstSeenAt, seenText } from '../features/slo/seen-text.ts'
import { sizeOutage } from '../features/slo/size.ts'
import { EXCLUDED, type Incident, type Size } from '../store/slos.ts'

const joinWithCommas = (parts: readonly unknown[]): string => parts.filter(Boolean).join(', ')

/** Prints a time with its day, unless `after` falls on the same day. */
function timeText(at: Ms, { zone }: Clock, after?: Ms): string {
  const text = dateTimeText(at, zone)
  return after !== undefined && text.startsWith(dateTimeText(after, zone).slice(0, 10)) ? text.slice(11) : text
}

/** @param isMeasured a burn that goes on has another share by now than when it was stored */
function phaseText(phase: Incident, clock: Clock, isMeasured: boolean): string {
  const { startsAt, endsAt, clocked, share } = phase
  const start = timeText(startsAt, clock)
  const when =
    endsAt === null
      ? `since ${start}`
      : clocked
        ? `${start} to ${timeText(endsAt, clock, startsAt)}`
        : `${start.slice(0, 10)} for ${lengthText(Math.round((endsAt - startsAt) / 1000))}`
  if (isMeasured && endsAt === null) return `${when}, with Prometheus' share`
  return share === '1/1' ? when : `${when}, ${extentText(phase)}`
}

/** A model takes a seen end for the moment of recovery, though people may have noticed that well after the fix. */
function isEndNoticedLate({ phases }: Size): boolean {
  const last = phases.at(-1)
  const { end, isPartial } = last ? seenPhase(last) : {}
  return !isPartial && end !== undefined && end - (last?.lastSign ?? end) > CLOSE_ENOUGH_MS
}

function vagueText(size: Size, clock: Clock): string {
  const day = timeText(firstSeenAt(size), clock).slice(0, 10)
  const seen = uncapitalized(seenText(size, clock.zone)).replace(/\.$/, '')
  return `${day}, ${seen}${isEndNoticedLate(size) ? '. That end is only when people saw that it was over' : ''}`
}

export function incidentText(incident: Incident, clock: Clock): string {
  const { startsAt, endsAt, clocked, planned } = incident
  const details = DETAILS.map((name) => incident[name] && `${name} ${incident[name]}`)
  const size = chatSizeOf(incident, clock.now.epochMilliseconds)
  if (size)
    return joinWithCommas([
      vagueText(size, clock),
      planned && (planned === EXCLUDED ? 'excluded' : 'planned'),
      ...details,
    ])
  const isMeasured = incident.read?.match?.found === 'burn'
  const phases = splitIntoPhases(incident).map((phase) => phaseText(phase, clock, isMeasured))
  const hasLength = phases.length === 1 && clocked && endsAt !== null
  return joinWithCommas([
    phases.length > 1 ? phases.map((text, at) => `phase ${at + 1} (${text})`).join(', ') : phases[0],
    hasLength && `lasted ${lengthText(Math.round((endsAt - startsAt) / 1000))}`,
    endsAt === null && 'still running',
    planned && (planned === EXCLUDED ? 'excluded' : 'planned'),
    isShareOpen(incident) && 'share unknown (its cost is an upper bound)',
    incident.read?.rough[0] && `nobody has typed ${incident.read.rough.join(' or ')}, so say about`,
    incident.proposed && 'not confirmed (nor is its cost)',
    ...details,
  ])
}

/** The slots that make no incident yet. */
function slotsText(facts: Facts, clock: Clock): string {
  const { ranges } = facts.read ?? {}
  if (ranges) {
    const { size, startsAt } = sizeOutage(ranges, undefined, clock.now.epochMilliseconds)
    const detected = facts.detected && placeMoment(facts.detected, facts)
    return joinWithCommas([vagueText(size, clock), detected && `detected ${timeText(detected, clock, startsAt)}`])
  }
  const day = facts.day && [`day ${facts.day}`, facts.part].join(' ').trim()
  return joinWithCommas([
    knownFactsText(facts, clock),
    day,
    `open: ${slotQuestion(missingSlots(facts)[0] ?? 'start', facts)}`,
  ])
}

/** What was told of each outage that makes no incident yet. */
export function knownSoFar(review: Review): string[] {
  return toldOutagesOf(review, []).flatMap(({ facts, incident, service }) => {
    const isWhole = incident && missingSlots(facts).every((slot) => slot === 'share')
    return isWhole || !review.facts
      ? []
      : `Known so far${service ? ` of ${service.name}` : ''}: ${slotsText(facts, review.clock)}`
  })
}

/** The review's fields and its incidents. */
export function reviewHeader(review: Review, name = "This thread's review"): string[] {
  const { slo, subject, incidents, lines, clock } = review
  const fields = joinWithCommas([
    ...fieldEntries(REVIEW_FIELDS).map(([name]) => review[name] && `${name} ${JSON.stringify(review[name])}`),
    !slo && subject.window && `window ${subject.window}`,
    !slo && toldTraffic(review) && `traffic ${toldTraffic(review)}`,
    ...(hasSeveralServices(review)
      ? ['several services, so say which with name or nth']
      : [
          slo && `${incidents.length > 0 ? 'counts against' : 'about'} ${slo.name}`,
          !slo && !review.service && 'no service yet',
          !slo && !review.target && 'no target yet',
        ]),
  ])
  if (incidents.length + lines.length === 0 && !review.target && !review.facts)
    return ['Nobody has told Nines of an outage in this thread.']
  const listed = incidents.map((incident, at) => {
    const detected = detectedAt(review, incident)
    const service = hasSeveralServices(review) ? affectedService(review, incident) : undefined
    const labels = [
      incidents.length > 1 && `nth ${at + 1}`,
      service && `name ${JSON.stringify(service.name)}`,
      service?.target && `target ${service.target}`,
      incident.number > 0 ? `#${incident.number}` : 'not logged',
    ]
    return `Outage (${joinWithCommas(labels)}): ${joinWithCommas([
      incidentText(incident, clock),
      detected && `detected ${timeText(detected, clock, incident.startsAt)}`,
      incident.note && `note ${JSON.stringify(incident.note)}`,
    ])}`
  })
  const partial = knownSoFar(review)
  return [
    `${name}: ${fields}`,
    ...(listed[0] || partial[0] ? [...listed, ...partial] : ['It has no outage that counts.']),
  ]
}

/** A line's name as `slo line` takes it, such as "action 2". */
export const lineName = ({ kind, number }: ReviewLine): string => `${kind} ${number}`

export function lineText(line: ReviewLine, { incidents, clock }: Review): string {
  const { text, happenedAt, owner, due, ticket, done } = line
  const details = joinWithCommas([
    happenedAt !== null && timeText(happenedAt, clock, incidents[0]?.startsAt),
    owner && `owner ${owner}`,
    due && `due ${due}`,
    ticket && `ticket ${ticket}`,
    done && 'done',
  ])
  return `${lineName(line)}${details && ` (${details})`}: ${text.replace(/\s+/g, ' ')}`
}

/**
 * Prints a review's lines in full. If they take more than `room` tokens, the oldest timeline lines are dropped first,
 * and open actions last.
 * @param remarkOn what follows a line
 */
export function linesWithin(review: Review, room: number, remarkOn = (_: ReviewLine): string => ''): string[] {
  const worth = ({ kind, done }: ReviewLine): number => (kind === 'timeline' ? 0 : kind === 'action' && !done ? 2 : 1)
  const byWorth = review.lines.toSorted(
    (a, b) => worth(b) - worth(a) || (b.happenedAt ?? 0) - (a.happenedAt ?? 0) || b.id - a.id,
  )
  const notice = (count: number): string => `(${count} older lines are left out. Name one by words that it has.)`
  let used = estimateLinesTokens([notice(byWorth.length)])
  const kept = byWorth.filter((line) => {
    used += estimateLinesTokens([lineText(line, review)])
    return used <= room
  })
  const inOrder = kept.toSorted(
    (a, b) =>
      LINE_KINDS.indexOf(a.kind) - LINE_KINDS.indexOf(b.kind) ||
      (a.kind === 'timeline' ? (a.happenedAt ?? 0) - (b.happenedAt ?? 0) : 0) ||
      a.number - b.number,
  )
  const left = byWorth.length - kept.length
  return [...(left > 0 ? [notice(left)] : []), ...inOrder.map((line) => lineText(line, review) + remarkOn(line))]
}
