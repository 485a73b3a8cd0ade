// Finds what people have said of an outage so far (its facts), and decodes new facts into an update for the planner.

import type { Answer } from '../../../../core/answer.ts'
import type { Raw } from '../../../../core/call.ts'
import { omitUndefined } from '../../../../core/read/question.ts'
import { unlessRefused } from '../../../../core/refusal.ts'
import { compact } from '../../../../core/reply.ts'
import { haveSamePhases, splitIntoPhases } from '../../../../imports/flat-incident.ts'
import type { Ms, SloRow } from '../../../../store/schema.ts'
import { mayBePm, minutesOf } from '../../../../values/clock-time.ts'
import { findName, nameKey } from '../../../../values/slo-names.ts'
import { dateOf, localOf } from '../../../../values/time.ts'
import { isoText } from '../../../../values/time-text.ts'
import type { Thread } from '../../../declarations/thread.ts'
import { isReview } from '../../../declarations/thread.ts'
import type { Incident } from '../../../store/slos.ts'
import { checkTime } from '../../slo/incident-time.ts'
import { detectedAt } from '../../slo/incidents/detection.ts'
import { isShareOpen } from '../../slo/phases.ts'
import type { Edit } from '../record/edits.ts'
import type { Facts } from '../record/facts.ts'
import { factsOfIncident, missingSlots, placeFacts, placeMoment, placeSpells } from '../record/facts.ts'
import { type OutageUpdate, planEdits } from '../record/planner.ts'
import type { Review, ReviewedIncident, Service } from '../record/review.ts'
import { affectedService } from '../record/review.ts'
import { serviceNamed } from '../record/services.ts'
import type { SlotTexts } from './slots.ts'
import { addDays, withSlots } from './slots.ts'

/** One outage of a review. It has no incident until its facts make one. */
export interface ToldOutage {
  readonly review: Review
  /** Undefined for the review's first service. */
  readonly service: Service | undefined
  readonly incident: ReviewedIncident | undefined
  readonly facts: Facts
}

const keyOf = (service: Service | undefined): string => (service ? nameKey(service.name) : '')

/** Whether the thread is reviewing an incident. An unlogged outage with only a length may just be calculator input. */
export const isUnderReview = ({ facts, lines, incidents }: Review, thread: Thread): boolean =>
  facts !== undefined ||
  lines.length > 0 ||
  (isReview(thread) && incidents.some(({ number, clocked }) => number > 0 || clocked))

/** The stored facts, unless a paste, a form or a command has changed the incident since. Then the incident is right. */
function currentFacts(stored: Facts | undefined, incident: ReviewedIncident | undefined, review: Review): Facts {
  const { clock } = review
  const made = stored && placeFacts(stored)
  if (!incident) return stored && !made ? stored : { toldAt: clock.now.epochMilliseconds, zone: clock.zone }
  const at = detectedAt(review, incident)
  const isCurrent = stored && made && haveSamePhases(made, incident) && isShareOpen(made) === isShareOpen(incident)
  if (isCurrent && (!incident.clocked || at === (stored.detected && placeMoment(stored.detected, stored))))
    return stored
  const detected = at === undefined ? undefined : { at }
  if (isCurrent) return { ...stored, detected }
  const isSettled = (doubt: Raw): boolean =>
    'share' in doubt
      ? made?.share !== incident.share
      : made?.startsAt !== incident.startsAt || made.endsAt !== incident.endsAt
  return {
    ...factsOfIncident(incident, clock),
    detected,
    asked: stored?.asked,
    doubts: stored?.doubts?.filter((each) => !isSettled(each)),
  }
}

/** Returns a service's outage with its current facts. Without `meant`, that's the service's last incident. */
export function toldOutageOf(review: Review, service?: Service, meant?: ReviewedIncident): ToldOutage {
  const incident = meant ?? review.incidents.findLast((each) => keyOf(each.service) === keyOf(service))
  const stored = review.facts?.find((each) => each.service === keyOf(service))
  const details = incident && { failed: incident.failed ?? undefined, severity: incident.severity ?? undefined }
  const facts = {
    ...currentFacts(stored, incident, review),
    ...details,
    traffic: stored?.traffic,
    failedBefore: stored?.failedBefore,
  }
  return { review, service, incident, facts }
}

/** A time on the day that people have told, for a review that has no incident to go by. */
export function onToldDay(time: string, review: Review): Ms | undefined {
  const { facts, incident } = toldOutageOf(review)
  return facts.day && !incident
    ? placeMoment({ minutes: minutesOf(time) || 0, mayBePm: mayBePm(time) }, facts)
    : undefined
}

/** The service with that name, or undefined if that's the review's first one or may become its name. */
export function otherService(name: string | undefined, review: Review, slos: readonly SloRow[]): Service | undefined {
  const first = affectedService(review).name
  const slo = findName(name ?? '', slos)
  const known = serviceNamed(name, review)
  if (known) return known.incidents[0]?.service
  const isFirst = name === undefined || first === '' || nameKey(slo?.name ?? name) === nameKey(first)
  return isFirst || (!review.facts && !review.incidents[0]) ? undefined : { name: slo?.name ?? name, slo }
}

/** Each outage that has facts or an incident, the first service's first. */
export const toldOutagesOf = (review: Review, slos: readonly SloRow[]): ToldOutage[] =>
  [...new Set(['', ...(review.facts ?? []).map(({ service }) => service)])].map((name) =>
    toldOutageOf(review, otherService(name || undefined, review, slos)),
  )

/** Moves the lines that have a time along with the outage's day. */
function movedLines({ review, facts: old }: ToldOutage, facts: Facts): Edit[] {
  const { zone } = review.clock
  const timed = review.lines.flatMap(({ id, happenedAt }) => (happenedAt === null ? [] : { id, happenedAt }))
  const from = placeSpells(old)[0].from ?? timed[0]?.happenedAt
  if (from === undefined || old.day === facts.day || review.incidents.length > 1) return []
  const { hour, minute } = localOf(from, zone)
  const days = dateOf(from, zone).until(dateOf(placeMoment({ minutes: 60 * hour + minute }, facts) ?? from, zone)).days
  return timed.map(({ id, happenedAt }) => ({
    op: 'change-line',
    id,
    set: { happenedAt: addDays(happenedAt, days, zone) },
  }))
}

/** Describes the incident that the facts make. If they no longer make one, the update removes it. */
function decodeFacts({ incident, service, review }: ToldOutage, facts: Facts): OutageUpdate {
  const [existing, made] = [compact([incident]), placeFacts(facts)]
  if (!made) return { existing, outage: null }
  const planned = incident?.planned ?? 0
  for (const phase of splitIntoPhases(made)) checkTime({ ...phase, planned }, review.clock.now.epochMilliseconds)
  const detected = made.clocked ? facts.detected && placeMoment(facts.detected, facts) : undefined
  const fields = incident && {
    failed: facts.failed || null,
    severity: facts.severity || null,
    ...(service?.target && service.target !== incident.service?.target && { service }),
    ...(isShareOpen(made) !== isShareOpen(incident) && { openShare: made.openShare }),
    ...(made.clocked && { detected: detected ?? null }),
  }
  return { existing, outage: { ...made, detected, service }, hasShare: true, fields, skipsUnchanged: true }
}

/** The edits that store new facts, and make the incident and the timeline agree. Throws a Refusal for impossible times. */
export const editsForFacts = (outage: ToldOutage, facts: Facts): Edit[] => [
  { op: 'set-facts', facts: { ...facts, service: keyOf(outage.service) } },
  ...planEdits(outage.review, decodeFacts(outage, facts)),
  ...movedLines(outage, facts),
]

/** The incident that these values would make. Undefined if they make none, or an impossible one. */
export const incidentWith = ({ facts, review }: ToldOutage, texts: SlotTexts): Incident | undefined =>
  unlessRefused(() => placeFacts(withSlots(facts, texts, review.clock)))

/** The JSON field for facts that make no incident yet. */
export function pendingFacts(review: Review): Pick<Answer, 'facts'> {
  const { facts, incident } = toldOutageOf(review)
  if (incident || !review.facts) return {}
  const [{ from, to }] = placeSpells(facts)
  const [start, end, detected] = [from, to, facts.detected && placeMoment(facts.detected, facts)].map(
    (at) => at && isoText(at),
  )
  const share = facts.share && (facts.share.percent ?? 100) / 100
  return {
    facts: omitUndefined({
      day: facts.day,
      part: facts.part,
      from: start,
      to: end,
      share,
      detected,
      missing: missingSlots(facts),
    }),
  }
}
