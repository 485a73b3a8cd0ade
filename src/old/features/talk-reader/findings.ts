// The outages and lines that a language model is shown and returns, and how their figures become a review's incidents and facts.

import type { Figures, TalkPhase } from '../../../assistant/talk/reading/items.ts'
import type { ToldPhase } from '../../../assistant/talk/reading/told-phase.ts'
import { omitUndefined } from '../../../core/read/question.ts'
import type { Clock } from '../../../core/read/values.ts'
import { withPhases } from '../../../imports/flat-incident.ts'
import type { Ms } from '../../../store/schema.ts'
import { dateOf } from '../../../values/time.ts'
import type { Outage } from '../../declarations/outage.ts'
import type { Incident } from '../../store/slos.ts'
import { type Facts, factsOfIncident, placeFacts, placeSpells } from '../review/record/facts.ts'
import { checkTime, incidentToOutages, outageToIncident } from '../slo/incident-time.ts'
import { isShareOpen } from '../slo/phases.ts'
import { rangesOf, withRanges } from '../slo/size.ts'

/** @param startsAt gives the day of a phase that only has a length */
export const withDays = (ranges: readonly ToldPhase[], startsAt: Ms, { zone }: Clock): TalkPhase[] =>
  ranges.map((phase) => ({ ...phase, day: `${dateOf(phase.from ?? phase.earliest ?? startsAt, zone)}` }))

export function figuresOfIncident(incident: Incident, clock: Clock): Figures {
  const ranges = rangesOf(incident)
  const phases = incidentToOutages(incident, clock).map(({ day = '', from, seconds, running, percent }) => ({
    day,
    ...(from === undefined ? { seconds } : { from, to: running ? null : from + 1000 * seconds }),
    percent: percent ?? (isShareOpen(incident) || incident.failed ? undefined : 100),
  }))
  return {
    phases: ranges ? withDays(ranges, incident.startsAt, clock) : phases,
    isPlanned: incident.planned > 0,
    failed: incident.failed ?? undefined,
  }
}

/** For an outage that lacks its start or its last end. */
export function figuresOfFacts(facts: Facts, clock: Clock): Figures {
  const { ranges } = facts.read ?? {}
  if (ranges) return { phases: withDays(ranges, facts.toldAt, clock), isPlanned: false, failed: facts.failed }
  const asRunning = placeFacts({ ...facts, isRunning: true })
  const { phases = [] } = asRunning ? figuresOfIncident(asRunning, clock) : {}
  const [{ to }] = placeSpells(facts)
  const day = facts.day ?? (to && `${dateOf(to, clock.zone)}`)
  const untimed = day ? [{ day, to, percent: facts.share && (facts.share.percent ?? 100) }] : []
  const timed = phases.map((phase) => ({ ...phase, to: phase.to ?? undefined }))
  return { phases: timed[0] ? timed : untimed, isPlanned: false, failed: facts.failed }
}

/** A phase without an end is given as a running one. */
const toOutages = ({ phases, isPlanned }: Figures, { now }: Clock): Outage[] =>
  phases.map(({ day, from, to, seconds, percent }) =>
    omitUndefined({
      day,
      from,
      percent,
      planned: isPlanned || undefined,
      seconds: from === undefined ? (seconds ?? 0) : ((to ?? now.epochMilliseconds) - from) / 1000,
      running: (from !== undefined && !to) || undefined,
    }),
  )

/**
 * What a review stores for these figures. It has facts if the start or the last end is unknown, and an incident as far as the rest makes
 * one. Throws a Refusal if they can't have happened.
 */
export function placeFigures(figures: Figures, clock: Clock): { incident?: Incident | undefined; facts?: Facts } {
  const { phases, failed } = figures
  const first = phases[0] as TalkPhase
  const last = phases.at(-1) as TalkPhase
  if (first.from === undefined && !first.seconds) {
    const share = first.percent === undefined ? undefined : { percent: first.percent }
    const known = { day: first.day, end: first.to ? { at: first.to } : undefined, share, failed }
    return { facts: { toldAt: clock.now.epochMilliseconds, zone: clock.zone, ...omitUndefined(known) } }
  }
  const parts = toOutages(figures, clock).map((each) => outageToIncident(each, clock))
  for (const part of parts) checkTime({ ...part, planned: 0 }, clock.now.epochMilliseconds)
  const openShare = phases.some(({ percent }) => percent === undefined) && !failed ? {} : undefined
  const incident = withPhases({ ...(parts[0] as Incident), failed: failed ?? null, openShare }, parts)
  if (last.from === undefined || last.to !== undefined) return { incident: withRanges(incident, phases) }
  const facts = { ...factsOfIncident(incident, clock), isRunning: false, failed }
  const ended = placeFacts(facts)
  return { facts, incident: ended && withRanges({ ...ended, planned: incident.planned }, phases) }
}

/** The figures as a review would give them back, so that they can be compared with those that it has. */
export function asStored(figures: Figures, clock: Clock): Figures {
  const { incident, facts } = placeFigures(figures, clock)
  return facts ? figures : figuresOfIncident(incident as Incident, clock)
}

/** Whether they're the same, whichever fields are missing or undefined. */
export function haveSameFigures(a: Figures, b: Figures): boolean {
  const print = ({ phases, isPlanned, failed }: Figures): string =>
    JSON.stringify([
      phases.map(({ day, from, to, seconds, percent }) => [from ?? day, `${to}`, seconds, percent]),
      phases.map(({ began, earliest, lastSign, shortest, shares }) => [began, earliest, lastSign, shortest, shares]),
      [isPlanned, failed],
    ])
  return print(a) === print(b)
}
