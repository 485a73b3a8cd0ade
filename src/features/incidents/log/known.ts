// Compares a new outage with the incidents that are on the record already.

import { isDeepStrictEqual } from 'node:util'
import { unlessBug } from '../../../core/refusals.ts'
import { buttons, type Reply, text } from '../../../core/reply.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { Figures, Incident } from '../../../store/record.ts'
import type { Ms, SloRow } from '../../../store/schema.ts'
import { DAY_MS, HOUR_MS } from '../../../values/time.ts'
import { saveChange } from '../../record/change.ts'
import type { Turn } from '../../record/confirmation.ts'
import { figuresText, incidentName } from '../../record/describe.ts'
import { reachIfTakenUp } from '../../record/other-teams.ts'
import { mayWriteIncident } from '../../record/permissions.ts'
import { allTimed, endOf, phasesBetween } from '../../record/phases.ts'
import type { Reader } from '../../record/reader.ts'
import { incidentsOn, isGuests, type SeenReview, sloOf } from '../../record/reader.ts'
import { audienceFor, changed } from '../../record/rows.ts'
import {
  EVERYTHING,
  extentOf,
  fullSizeOf,
  isOpen,
  isRunning,
  lengthOf,
  liesWithin,
  mayOverlap,
  openSpellOf,
  type Sized,
  type Spell,
  sizeOf,
  startOf,
} from '../../record/size.ts'
import { changeCall } from '../buttons.ts'
import type { OtherFigures } from '../findings/finding.ts'

/** The record is as somebody wanted it, so nothing is lost by the refusal. */
export class AlreadyKnown extends Refusal {}

export const alreadyKnown = (words: string): Refusal => new AlreadyKnown('changed-since', words, '/slo incidents')

/** An SLO's incidents within a day of these outages. */
export async function nearby(slo: SloRow, outages: readonly Figures[], reader: Reader): Promise<Incident[]> {
  const extents = outages.map(extentOf)
  const from = Math.min(...extents.map(({ startsAt }) => startsAt)) - DAY_MS
  const to = Math.max(...extents.map(({ endsAt }) => endsAt ?? reader.now)) + DAY_MS
  return (await incidentsOn(reader, [slo], from, to)).filter((each) => each.slo === slo.id)
}

export const hasSameFigures = (a: Figures, b: Figures): boolean =>
  a.counts === b.counts && isDeepStrictEqual(a.phases.map(openSpellOf), b.phases.map(openSpellOf))

/** The stretches in which people saw an outage, each at 100%, so that only times are compared. */
export const timesOf = (outage: Sized, now: Ms): Spell[] =>
  sizeOf(outage, now).map((spell) => ({ ...spell, share: EVERYTHING }))

/** Only the phases whose impact somebody has stated. */
export const statedSizeOf = (outage: Sized, now: Ms): Spell[] =>
  sizeOf({ ...outage, phases: outage.phases.filter(({ share }) => share) }, now)

/** Whether the logged times take in all that people saw of an unconfirmed outage. A length does if it's that day's only outage and no shorter. */
export function covers(logged: Figures, known: Figures, now: Ms): boolean {
  const loggedTimes = timesOf({ ...logged, isLogged: true }, now)
  const reportedTimes = timesOf(known, now)
  if (!mayOverlap(logged, known)) return false
  if (reportedTimes.every(({ isTimed }) => isTimed)) return liesWithin(reportedTimes, loggedTimes)
  return reportedTimes.every(({ from, to }) => to - from <= lengthOf(loggedTimes))
}

/** Somebody may have forgotten to end it, and then it mustn't hide every later outage. */
const LONGEST_UNSEEN_MS = 4 * HOUR_MS

/** The time that a planned or excluded incident stands for. */
function coveredBy(known: Incident, now: Ms): Spell[] {
  const lastSigns = known.phases.flatMap((phase) => (phase.kind === 'timed' ? phase.end : []))
  return statedSizeOf(known, Math.min(now, Math.max(...lastSigns) + LONGEST_UNSEEN_MS))
}

/** Whether a report lies wholly in a known incident, at no larger impact. */
export function swallows(known: Incident, report: Figures, now: Ms): boolean {
  if ((report.failed ?? 0) > (known.failed ?? 0)) return false
  const goesOn = report.phases.some(isOpen)
  const reported = goesOn ? report.phases.map(openSpellOf) : fullSizeOf(report, now)
  if (known.counts !== 'yes') return liesWithin(reported, coveredBy(known, now))
  if (known.phases[0]?.kind !== 'timed') return false
  // An unconfirmed outage may go quiet, and then only counts until its last sign.
  const coversFuture = isRunning(known, now) && (known.isLogged || isRunning(report, now))
  return liesWithin(reported, coversFuture ? known.phases.map(openSpellOf) : statedSizeOf(known, now))
}

/**
 * Whether a known incident counts at least as widely as a new report would. What only a thread, a direct chat or a third team's private
 * channel has mustn't swallow a report that more people would see.
 */
function standsFor(known: Incident, slo: SloRow, reportedIn: string, reader: Reader): boolean {
  const { isLogged, audience, toldIn } = known
  if (isGuests(known)) return false
  if (isLogged || audience === 'public') return true
  // Its channel may have turned public since, or its SLO open.
  const countsWider = audienceFor(slo, 'member', reader) === 'public'
  return audience === 'place' && (toldIn === slo.place || (toldIn === reportedIn && !countsWider))
}

/** Finds the known incident that a report lies wholly in, at no larger impact, and so is taken for. */
export async function findSame(
  figures: Figures,
  affected: Pick<Incident, 'slo'>,
  reader: Reader,
  toldIn = reader.viewer.place,
): Promise<Incident | undefined> {
  const slo = sloOf(affected, reader)
  if (!slo) return undefined
  const known = await nearby(slo, [figures], reader)
  return known.find((each) => standsFor(each, slo, toldIn, reader) && swallows(each, figures, reader.now))
}

/** People remember a start this far off. */
const SAME_START_MS = 15 * 60_000

/** Finds the known incident that a person's report is about: one that it lies in, or a running one with about its start, which it ends. */
export async function findMeant(
  figures: Figures,
  on: Pick<Incident, 'slo'>,
  reader: Reader,
): Promise<Incident | undefined> {
  const slo = sloOf(on, reader)
  const same = await findSame(figures, on, reader)
  if (same || !slo) return same
  const mayEnd = (known: Incident): boolean => {
    const isOneRun = known.phases.some(isOpen) && known.phases.length === 1 && known.counts === 'yes'
    const isNear = Math.abs(startOf(known) - startOf(figures)) <= SAME_START_MS
    return isOneRun && isNear && figures.failed === null && repeatedFigures(known, figures) !== undefined
  }
  return (await nearby(slo, [figures], reader)).find(
    (each) => standsFor(each, slo, reader.viewer.place, reader) && mayEnd(each),
  )
}

/** The figures that a known incident would have with the times of a report. Undefined if the report lacks exact times, or changes nothing. */
function repeatedFigures(known: Incident, report: Figures): Figures | undefined {
  const [reported, secondPhase] = report.phases
  const last = known.phases.at(-1)
  const hasTimes = reported?.kind === 'timed' && !reported.lacksStart && reported.ending === 'known'
  if (!hasTimes || secondPhase || last?.kind !== 'timed' || report.counts !== 'yes') return undefined
  const cutAtReportedEnd = isOpen(last)
    ? phasesBetween(allTimed(known.phases), -Infinity, endOf(reported))
    : known.phases
  const phases = known.phases.length > 1 ? cutAtReportedEnd : [{ ...reported, share: reported.share ?? last.share }]
  const figures = { phases, failed: known.failed, counts: known.counts }
  // Only the same outage again stays planned or excluded.
  return hasSameFigures(figures, known) ? undefined : { ...figures, counts: 'yes' }
}

/** What a report that lies within a known incident would make of that. Undefined if it tells nothing new. */
export function findRepeated(incident: Incident, report: Figures, reader: Reader): OtherFigures | undefined {
  const figures = repeatedFigures(incident, report)
  const counting = incident.counts === 'yes' ? '' : ', and a Yes makes that count'
  const why = `That lies within #${incident.number} (${figuresText(incident, reader.clock)})${counting}.`
  return figures && { kind: 'figures', incident, figures, isBacked: true, why }
}

/** Says that a report lies within a known incident. The thread's next change asks first, since it may only mean that report. */
export async function knownReply(
  known: Incident,
  report: Figures,
  ofThread: SeenReview | undefined,
  reader: Turn,
): Promise<Reply> {
  await keepLastSign(known, report, reader)
  const repeatsThreadsOutage = isRunning(report, reader.now) && ofThread?.review.id === known.review
  const message = `That lies within ${incidentName(known, reader)} (${figuresText(known, reader.clock)}), so I've added nothing.`
  const change = mayWriteIncident(known, reader) && reader.context.button('Change', changeCall(known))
  return {
    blocks: [text(message), ...buttons([change])],
    answer: { type: 'refusal', code: 'known', message, example: '/slo incidents' },
    thread: { ...(!repeatsThreadsOutage && { hasUnsavedReport: true }), ...(!ofThread && { review: known.review }) },
  }
}

/**
 * Stores that a running outage goes on, so that an older Undo or Yes can't end or remove it unasked. Nobody has asked for this change,
 * so it's left out wherever it would need a Yes or be refused.
 */
async function keepLastSign(known: Incident, report: Figures, reader: Reader): Promise<void> {
  const last = known.phases.at(-1)
  const goesOn = known.counts === 'yes' && isRunning(report, reader.now) && last?.kind === 'timed' && isOpen(last)
  const reach = reachIfTakenUp(known, reader)
  if (!(goesOn || reach) || reader.context.screen) return
  const phases = goesOn ? known.phases.with(-1, { ...last, end: Math.max(last.end, reader.now) }) : known.phases
  const edits = [changed('incident', known, { phases, ...reach })]
  await saveChange({ edits, summary: 'keep that it goes on', purpose: 'last-sign' }, reader).catch(unlessBug)
}
