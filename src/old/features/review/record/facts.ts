// What people have said of an outage so far, and the times that follow from it.
//
// Facts are kept as they were told: "4:10" has no day and no half of the day until `placeFacts` works them out. So the order in which
// they arrive doesn't matter, and a corrected day moves everything.

import { omitUndefined } from '../../../../core/read/question.ts'
import type { Clock } from '../../../../core/read/values.ts'
import { compact } from '../../../../core/reply.ts'
import { incidentToOutage, splitIntoPhases, withPhases } from '../../../../imports/flat-incident.ts'
import { detailsOf, type Ms } from '../../../../store/schema.ts'
import { atMinutes } from '../../../../values/clock-time.ts'
import type { DayPart } from '../../../../values/scan/chat-words.ts'
import { dateOf, HOUR_MS, localOf } from '../../../../values/time.ts'
import type { ClockMoment, Facts, Moment, Review, Share, Slot, Spell } from '../../../declarations/domain/review.ts'
import type { Outage } from '../../../declarations/outage.ts'
import type { Incident } from '../../../store/slos.ts'
import { outageToIncident } from '../../slo/incident-time.ts'
import { isShareOpen } from '../../slo/phases.ts'

export {
  type Facts,
  type Moment,
  type Share,
  SLOTS,
  type Slot,
  type Spell,
} from '../../../declarations/domain/review.ts'

const MINUTE_MS = 60_000
const HALF_DAY = 720
/** People round up, and clocks differ. */
const LEEWAY_MS = 5 * MINUTE_MS
/** A deploy or a warning may come this long before the start. */
const LEAD_MS = 4 * HOUR_MS
const RECENT_MS = 5 * HOUR_MS

/** The middle of each part, in hours since midnight. A night belongs to the day on which it begins. */
const MIDDLES: Readonly<Record<DayPart, number>> = { morning: 7, midday: 12.5, afternoon: 15, evening: 20, night: 24.5 }
const MIDDLE_OF_OFFICE_HOURS = 12.9

/** Whether an instant is within five hours of the part of the day that was told, such as "in the evening". */
export const isInPartOfDay = (at: Ms, { part, zone }: Facts): boolean =>
  !part || Math.cos((Math.PI * (localOf(at, zone).hour - MIDDLES[part])) / 12) > 0.25

/** Each instant that a time may mean on these days, the earliest first. */
function instantsOf(moment: ClockMoment, days: readonly Temporal.PlainDate[], usualZone: string): Ms[] {
  const { minutes, mayBePm, zone = usualZone, day } = moment
  const times = mayBePm ? [minutes % HALF_DAY, (minutes % HALF_DAY) + HALF_DAY] : [minutes]
  return (day ? [Temporal.PlainDate.from(day)] : days).flatMap((date) =>
    times.map((time) => atMinutes(date, time).toZonedDateTime(zone).epochMilliseconds),
  )
}

const daysAround = (at: Ms, zone: string): Temporal.PlainDate[] =>
  [-1, 0, 1].map((days) => dateOf(at, zone).add({ days }))

const nearest = (instants: readonly Ms[], to: Ms): Ms =>
  instants.reduce((best, each) => (Math.abs(each - to) < Math.abs(best - to) ? each : best))

/** Whether a time leaves no doubt about its half of the day. */
export const isExact = (moment: Moment): boolean => 'at' in moment || ('minutes' in moment && !moment.mayBePm)

/** Of the instants that a time may mean, the nearest to this one. */
export const placeNear = (at: Ms, moment: ClockMoment, zone: string): Ms =>
  nearest(instantsOf(moment, daysAround(at, zone), zone), at)

/** The same time, in the half of the day that brings it nearest to an instant. */
export function inHalfNear(at: Ms, moment: ClockMoment, zone: string): ClockMoment {
  const { hour, minute } = localOf(placeNear(at, moment, zone), moment.zone ?? zone)
  return moment.mayBePm ? { ...moment, minutes: 60 * hour + minute, mayBePm: false } : moment
}

/**
 * Places a time by the day and its part alone. Failing those, it goes by office hours, or is the latest that has passed.
 * @param lasting the minutes of the range that begins at this time, since it's the whole range that has to fit
 */
function placeAlone(
  moment: Moment,
  { day, part, zone, toldAt, isRunning, overBy = Number.POSITIVE_INFINITY }: Facts,
  lasting = 0,
): Ms | undefined {
  if (!('minutes' in moment)) return 'at' in moment ? moment.at : undefined
  const date = day ? Temporal.PlainDate.from(day) : undefined
  const isEarly = (moment.mayBePm ? moment.minutes % HALF_DAY : moment.minutes) < 9 * 60
  const days = date ? [date, ...(part === 'night' && isEarly ? [date.add({ days: 1 })] : [])] : daysAround(toldAt, zone)
  const all = instantsOf(moment, days, zone)
  const begun = all.filter((at) => at <= toldAt + LEEWAY_MS)
  const possible =
    [begun.filter((at) => at + lasting * MINUTE_MS <= overBy + LEEWAY_MS), begun].find((each) => each[0]) ?? all
  const middle = part ? 60 * MIDDLES[part] : 60 * MIDDLE_OF_OFFICE_HOURS - Math.round(lasting / 2)
  if (date && !isRunning) return nearest(possible, atMinutes(date, middle).toZonedDateTime(zone).epochMilliseconds)
  const fitsPart = (at: Ms): boolean => Math.cos((Math.PI * (60 * localOf(at, zone).hour - middle)) / HALF_DAY) > 0
  const latest = possible.at(-1) as Ms
  const isRecent = !part && (isRunning || toldAt - latest < RECENT_MS)
  return isRecent ? latest : (possible.findLast(fitsPart) ?? latest)
}

/** The first instant from `earliest` on that a time may mean. */
function placeFrom(moment: Moment, earliest: Ms, start: Ms, zone: string): Ms {
  if (!('minutes' in moment)) return 'at' in moment ? moment.at : start + 1000 * moment.after
  const all = instantsOf(moment, daysAround(earliest, zone), zone)
  return all.find((at) => at >= earliest) ?? nearest(all, earliest)
}

/** How long a spell is by its clock times or its length, up to half a day. */
function minutesOf({ start, end, seconds = 0 }: Spell): number {
  const isRange = start && end && 'minutes' in start && 'minutes' in end
  if (!isRange) return Math.min(seconds / 60, HALF_DAY)
  const minutes = (end.minutes - start.minutes + 2 * HALF_DAY) % HALF_DAY
  // An end shortly before the start is a mistake, and says nothing.
  return start.zone === end.zone && minutes < HALF_DAY - 120 ? minutes : 0
}

function placeStart(facts: Facts): Ms | undefined {
  const { start, end, detected, seconds, part, zone } = facts
  if (!start) {
    const endsAt = end && placeAlone(end, facts)
    return endsAt && seconds ? endsAt - 1000 * seconds : undefined
  }
  const guide = compact([detected, end]).find(isExact)
  const guideAt = guide && !part && !isExact(start) && placeAlone(guide, facts)
  if (!guideAt || !('minutes' in start)) return placeAlone(start, facts, minutesOf(facts))
  // The other time only says which half of the day it was, since it may lie after midnight.
  const near = localOf(placeFrom(start, guideAt - 11 * HOUR_MS, guideAt, zone), start.zone ?? zone)
  return placeAlone(
    { ...start, minutes: (start.minutes % HALF_DAY) + (near.hour < 12 ? 0 : HALF_DAY), mayBePm: false },
    facts,
    minutesOf(facts),
  )
}

/** When a step of the outage happened. Undefined if it counts from a start that isn't known. */
export function placeMoment(moment: Moment, facts: Facts): Ms | undefined {
  const start = placeStart(facts)
  return start === undefined ? placeAlone(moment, facts) : placeFrom(moment, start - LEAD_MS, start, facts.zone)
}

export interface PlacedSpell {
  readonly from: Ms | undefined
  readonly to: Ms | undefined
}

/** The first spell, and then each relapse. */
export function placeSpells(facts: Facts): [PlacedSpell, ...PlacedSpell[]] {
  function place({ end, seconds }: Spell, from: Ms | undefined): PlacedSpell {
    if (from === undefined) return { from, to: end && placeMoment(end, facts) }
    // An end shortly before the start is a mistake to ask about, and not a time on the next day.
    if (end) return { from, to: placeFrom(end, from - 2 * HOUR_MS, from, facts.zone) }
    return { from, to: seconds && from + 1000 * seconds }
  }
  const relapses = (facts.relapses ?? []).map((each) => place(each, each.start && placeMoment(each.start, facts)))
  return [place(facts, placeStart(facts)), ...relapses]
}

/** The incident that the facts make, without the relapses and shifts that still lack a time. Throws a Refusal if its times contradict each other. */
export function placeFacts(facts: Facts): Incident | undefined {
  const { seconds, share, zone, toldAt, day, shifts = [] } = facts
  const clock = { now: Temporal.Instant.fromEpochMilliseconds(toldAt), zone }
  const spells = placeSpells(facts)
  const extras = { ...detailsOf(facts), ...(!share && { openShare: {} }) }
  if (spells[0].from === undefined)
    return seconds ? outageToIncident(omitUndefined({ seconds, day, ...share, ...extras }), clock) : undefined
  const changes = shifts
    .map((each) => ({ at: (each.since && placeMoment(each.since, facts)) ?? 0, share: each.share }))
    .sort((a, b) => a.at - b.at)
  const ofSpells = spells.map(({ from, to }, nth) => {
    if (from === undefined || (to === undefined && !(facts.isRunning && nth === spells.length - 1))) return []
    const inside = changes.filter(({ at }) => from <= at && at < (to ?? Number.POSITIVE_INFINITY))
    const steps = inside[0]?.at === from ? inside : [{ at: from, share }, ...inside]
    return steps.map((step, index) => ({
      ...outageToIncident({ seconds: 1, from: step.at, ...step.share }, clock),
      endsAt: steps[index + 1]?.at ?? to ?? null,
    }))
  })
  const first = ofSpells[0]?.[0]
  return first && withPhases({ ...first, ...extras }, ofSpells.flat())
}

/** The facts of an incident that a paste, a form or a command has made or changed. */
export function factsOfIncident(
  incident: Incident & { readonly reported?: readonly Outage[] | undefined },
  clock: Clock,
): Facts {
  const { zone } = clock
  const shareOf = (phase: Incident): Share => {
    const { percent = 100, of } = incidentToOutage(phase, clock)
    return omitUndefined({ percent, of })
  }
  const phases = splitIntoPhases(incident)
  const share = shareOf(phases[0] ?? incident)
  const isUndated = !incident.clocked && incident.reported?.every(({ day }) => !day)
  const known: Facts = {
    toldAt: clock.now.epochMilliseconds,
    zone,
    day: isUndated ? undefined : `${dateOf(incident.startsAt, zone)}`,
    share: isShareOpen(incident) ? undefined : share,
    // An incident doesn't say whether its day and a full outage were stated.
    origins: { day: 'derived', ...(share.percent === 100 && { share: 'derived' }) },
  }
  if (!incident.clocked) return { ...known, seconds: incidentToOutage(incident, clock).seconds }
  const spells: Spell[] = []
  const shifts: { since: Moment; share: Share }[] = []
  for (const [nth, phase] of phases.entries()) {
    const since = { at: phase.startsAt }
    const goesOn = phases[nth - 1]?.endsAt === phase.startsAt
    spells.push({ start: goesOn ? spells.pop()?.start : since, end: phase.endsAt ? { at: phase.endsAt } : undefined })
    if (goesOn || phase.share !== phases[0]?.share) shifts.push({ since, share: shareOf(phase) })
  }
  return { ...known, ...spells[0], relapses: spells.slice(1), shifts, isRunning: incident.endsAt === null }
}

/** The slots that a figure still needs, in the order in which to ask for them. */
export function missingSlots(facts: Facts): Slot[] {
  const spells = placeSpells(facts)
  const lacksEnd = spells.some(({ from, to }, nth) => from && !to && !(facts.isRunning && nth === spells.length - 1))
  const needsClock = !facts.seconds || spells.length > 1 || facts.shifts?.[0] !== undefined
  return compact<Slot>([
    !spells[0].from && needsClock && 'start',
    lacksEnd && 'end',
    spells.slice(1).some(({ from }) => !from) && 'relapse',
    facts.shifts?.some(({ since }) => !since) && 'since',
    !facts.share && !facts.failed && 'share',
  ])
}

/** When an outage was detected that makes no incident yet, for lack of a start or an end. */
export function detectedWithoutIncident({ incidents, facts: [facts] = [] }: Review): Ms | undefined {
  return incidents.length === 0 && facts?.detected ? placeMoment(facts.detected, facts) : undefined
}
