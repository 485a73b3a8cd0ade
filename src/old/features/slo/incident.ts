// Describes one incident: in words, as JSON, and as the topic for a thread's next messages.

import { z } from 'zod'
import { seenPhase } from '../../../assistant/talk/reading/seen.ts'
import type { Call } from '../../../core/call.ts'
import type { Clock } from '../../../core/read/values.ts'
import { compact } from '../../../core/reply.ts'
import { aboutText, plural, shareText } from '../../../format/numbers.ts'
import { incidentLength, meanShare, shareAsRatio, splitIntoPhases } from '../../../imports/flat-incident.ts'
import { div, ratio, sign, toNumber } from '../../../math/rational.ts'
import { countedSeconds, objectiveUntil, periodTraffic, windowAsTyped, withSchedule } from '../../../slos/objective.ts'
import { DETAILS, type Detail, detailsOf, type Ms, type SloRow } from '../../../store/schema.ts'
import type { Period } from '../../../values/budget-period.ts'
import { dayText } from '../../../values/time.ts'
import { isoText, timeText } from '../../../values/time-text.ts'
import type { Thread } from '../../declarations/thread.ts'
import { EXCLUDED, type Incident } from '../../store/slos.ts'
import { roughText } from './assumptions.ts'
import { countedPartText } from './hours/text.ts'
import { budgetBalance, leavesAt, scheduleFor, spentAlone, windowOf } from './ledger.ts'
import { isShareOpen } from './phases.ts'
import { chatSizeOf } from './seen.ts'
import { firstSeenAt, seenSizeText } from './seen-text.ts'

/** The JSON answer lists only this many of the latest incidents. Its totals still cover all of them. */
export const MOST_LISTED = 200

const optionalText = z.string().optional()
const detailFields = Object.fromEntries(DETAILS.map((name) => [name, optionalText])) as Record<
  Detail,
  typeof optionalText
>

export const incidentFields = z.strictObject({
  id: z.number(),
  name: z.string(),
  from: z.string().optional(),
  to: z.string().optional(),
  seconds: z.number(),
  share: z.number(),
  planned: z.literal(true).optional(),
  running: z.literal(true).optional(),
  note: z.string(),
  phases: z.array(z.strictObject({ from: z.string(), to: optionalText, share: z.number() })).optional(),
  ...detailFields,
  /** How many events failed, if somebody counted. */
  failed: z.number().optional(),
})
export const listedAnswer = incidentFields.extend({ spentSeconds: z.number(), leaves: z.string().optional() })

export function incidentToJson(incident: Incident, name: string, now: Ms): z.infer<typeof incidentFields> {
  const { number, startsAt, endsAt, clocked, planned, note } = incident
  const { failed, ...details } = detailsOf(incident)
  return {
    id: number,
    name,
    ...(clocked === 1 && { from: isoText(startsAt) }),
    ...(clocked === 1 && endsAt !== null && { to: isoText(endsAt) }),
    seconds: incidentLength(incident, now) / 1000,
    share: toNumber(meanShare(incident, now)),
    ...(planned > 0 && { planned: true }),
    ...(endsAt === null && { running: true }),
    note,
    ...(clocked === 1 && {
      phases: splitIntoPhases(incident).map((phase) => ({
        from: isoText(phase.startsAt),
        ...(phase.endsAt !== null && { to: isoText(phase.endsAt) }),
        share: toNumber(shareAsRatio(phase)),
      })),
    }),
    ...details,
    ...(failed !== undefined && { failed: Number(failed) }),
  }
}

/** An incident's JSON fields, with what it spent in `period` and when it leaves `window`. */
export function incidentWithCostToJson(
  incident: Incident,
  slo: SloRow,
  period: Period,
  window: Period,
  now: Ms,
): z.infer<typeof listedAnswer> {
  const leaves = leavesAt(incident, window)
  return {
    ...incidentToJson(incident, slo.name, now),
    spentSeconds: toNumber(spentAlone(incident, withSchedule(slo, period, now), now, periodTraffic(slo, period, now))),
    ...(leaves !== undefined && { leaves: isoText(leaves) }),
  }
}

/**
 * What an incident cost, as a share of the budget of the window that it ended in. Undefined for a measured SLO, whose budget doesn't
 * go by what was logged, and for a window without counted time.
 */
export function budgetShare(incident: Incident, slo: SloRow, now: Ms): number | undefined {
  if (slo.indicator) return undefined
  const window = windowOf(slo, incident, now)
  const whole = countedSeconds(window)
  if (sign(whole) === 0) return undefined
  const { target } = objectiveUntil(slo, window.to, now)
  const spent = spentAlone(incident, { ...window, from: incident.startsAt }, now, periodTraffic(slo, window, now))
  const { budget } = budgetBalance(target, whole, spent)
  return sign(budget) === 0 ? undefined : toNumber(div(spent, budget))
}

export const tookText = (length: Ms): string => aboutText(ratio(Math.round(length), 1000))

const MOST_SHARES = 4

/**
 * Says how many were affected, as in "30% of users", or "100%, then 50% affected" for phases. The text only says "of
 * requests" or "of users" if somebody said which.
 * @param otherwise follows the share if nobody said which
 */
export function extentText(incident: Incident, otherwise = ' affected'): string {
  const shares = splitIntoPhases(incident).map((phase) => shareText(shareAsRatio(phase)))
  const changes = shares.filter((share, at) => share !== shares[at - 1])
  const [unit, ...others] = new Set(
    splitIntoPhases(incident).flatMap((phase) => (phase.share === '1/1' ? [] : phase.shareOf || '')),
  )
  const sharesText =
    changes.length > MOST_SHARES ? `up to ${shareText(shareAsRatio(incident))}` : changes.join(', then ')
  return `${sharesText}${unit && others.length === 0 ? ` of ${unit}` : otherwise}`
}

/** Whether everybody was affected in every phase of the incident. */
export const isFullOutage = (incident: Incident): boolean =>
  splitIntoPhases(incident).every(({ share }) => share === '1/1')

/** Words a count of failed events, as in "171,400 failed events". */
export const failedEventsText = (failed: string): string => plural(Number(failed), 'failed event')

/**
 * The pieces of `incidentText`. `length` is "down since 14:02" for an incident that is running, and `start` is then empty.
 * @param slo with it, `length` also says how much counts under its schedule
 */
export function incidentWords(
  incident: Incident,
  clock: Clock,
  lengthText = tookText,
  slo?: SloRow,
): { length: string; start: string; details: string[] } {
  const { startsAt, endsAt, clocked, phases, planned, failed } = incident
  const now = clock.now.epochMilliseconds
  const size = chatSizeOf(incident, now)
  if (size) {
    const details = compact([
      failed && failedEventsText(failed),
      planned === 1 && 'planned',
      planned === EXCLUDED && 'excluded',
      size.ending !== 'over' && 'no sign of an end',
    ])
    const [first] = size.phases.map(seenPhase)
    return { length: seenSizeText(size), start: (first?.start ? timeText : dayText)(firstSeenAt(size), clock), details }
  }
  const start = (clocked ? timeText : dayText)(startsAt, clock)
  const inPhases = phases ? ` in ${phases.length} phases` : ''
  const details = [
    isFullOutage(incident) ? '' : extentText(incident),
    isShareOpen(incident) ? 'share unknown' : '',
    incident.proposed && !incident.proposed.isOfChannel ? 'not confirmed' : '',
    failed ? failedEventsText(failed) : '',
    ['', 'planned', 'excluded'][planned] ?? '',
  ].filter(Boolean)
  const took = endsAt === null ? '' : lengthText(incidentLength(incident, endsAt))
  const whole = took ? `${roughText(incident)}${took}` : `down since ${roughText(incident)}${start}`
  const part = countedPartText(incident, scheduleFor(slo, incident, now), now, took)
  return { length: compact([whole + inPhases, part]).join(', '), start: took && start, details }
}

/** Describes an incident, as in "47 minutes, yesterday 14:02, 30% of users". */
export function incidentText(incident: Incident, clock: Clock, slo?: SloRow): string {
  const { length, start, details } = incidentWords(incident, clock, tookText, slo)
  return [length, start, ...details].filter(Boolean).join(', ')
}

/** Like `incidentText`, with the incident's number and note. Give `name` in a list that has several SLOs. */
export function incidentLine(incident: Incident, clock: Clock, name?: string, slo?: SloRow): string {
  const { number, note } = incident
  return `${number === 0 ? 'Unconfirmed' : `#${number}`}${name ? ` on ${name}` : ''}: ${incidentText(incident, clock, slo)}${note && ` – ${note}`}`
}

/** The thread's state for follow-up questions about this SLO. `last` is the incident that "would that have paged us?" refers to. */
export function threadAboutSlo(
  slo: Pick<SloRow, 'target' | 'window'> | undefined,
  about: Call,
  last?: Incident,
): Thread {
  const outages = (last?.endsAt ? splitIntoPhases(last) : []).map((phase) => ({
    seconds: incidentLength(phase, 0) / 1000,
    ...(phase.share !== '1/1' && { percent: Number((toNumber(shareAsRatio(phase)) * 100).toPrecision(12)) }),
  }))
  return {
    about,
    scenario: undefined,
    calculation: undefined,
    question: {
      wanted: 'budget',
      isSaved: true,
      facts: {
        ...(slo && { target: Number(slo.target), window: windowAsTyped(slo) }),
        ...(outages.length > 0 && { outages }),
      },
    },
  }
}
