// Turns stored reviews and rows into the outages that a reading is shown, each with who has set it.

import type { Figures } from '../../../assistant/talk/reading/items.ts'
import { minuteText } from '../../../assistant/talk/reading/phases.ts'
import { sharePhase } from '../../../assistant/talk/reading/told-phase.ts'
import type { Clock } from '../../../core/read/values.ts'
import type { Ms, ReviewLine, UnloggedRow } from '../../../store/schema.ts'
import { dateOf } from '../../../values/time.ts'
import type { Context } from '../../declarations/context.ts'
import type { Outage } from '../../declarations/outage.ts'
import type { ReadMark } from '../../store/slos.ts'
import { hasUncountedPart } from '../review/facts/doubts.ts'
import { type ToldOutage, toldOutageOf, toldOutagesOf } from '../review/facts/told-outage.ts'
import { detectedWithoutIncident, type Facts } from '../review/record/facts.ts'
import { incidentId, type Rows } from '../review/record/load.ts'
import { affectedService, type Review } from '../review/record/review.ts'
import { incidentsOfOutages } from '../slo/incident-time.ts'
import { detectedAt } from '../slo/incidents/detection.ts'
import type { UnloggedOutage } from '../slo/pending/impact.ts'
import { figuresOfFacts, figuresOfIncident, withDays } from './findings.ts'
import { type Entry, isAbout, type RecordOutage } from './record.ts'

/** A reading goes on from what chat said, and not from the burn that has taken its place. */
function figuresBeforeMatch(mark: ReadMark | undefined): Figures | undefined {
  const told = mark?.match?.told
  return told && { phases: told.phases, failed: told.failed, isPlanned: false }
}

function figuresOfOutages(outages: readonly Outage[], clock: Clock): Figures | undefined {
  const [incident] = incidentsOfOutages(outages, clock)
  return incident && (figuresBeforeMatch(incident.read) ?? figuresOfIncident(incident, clock))
}

/** An outage's figures as people or a reading have given them. */
export function figuresAsTold(told: ToldOutage, clock: Clock): Figures {
  const { incident, facts } = told
  if (!incident || hasUncountedPart(told))
    return figuresBeforeMatch(incident?.read ?? facts.read) ?? figuresOfFacts(facts, clock)
  return (!incident.number && figuresOfOutages(incident.reported ?? [], clock)) || figuresOfIncident(incident, clock)
}

const BLANK = { sources: [], rough: [], since: 0 }

/** What a reading once wrote into a row that no longer has it. Undefined if it's still the reading's. */
export function formerReading(
  { review, number, removed, outages, history }: UnloggedRow,
  clock: Clock,
): RecordOutage | undefined {
  const states: Outage[][] = [
    ...JSON.parse(history).map((state: { outages: unknown }) => state.outages),
    JSON.parse(outages),
  ]
  const last = states.findLast((each) => each?.[0]?.read)
  const mark = last?.[0]?.read
  const figures = last && figuresOfOutages(last, clock)
  const isCurrent = last === states.at(-1)
  if (!mark || !figures || (isCurrent && !removed)) return undefined
  const isWithdrawn = isCurrent && mark.isWithdrawn
  const holder = isWithdrawn ? 'reading' : 'gone'
  return { ...BLANK, ...figures, id: `${review}/${number}`, slo: mark.slo, holder, isWithdrawn, mark, since: mark.at }
}

export function droppedFacts({ id, text }: ReviewLine, clock: Clock): RecordOutage[] {
  return (JSON.parse(text) as Facts[]).flatMap(({ read, ...facts }) =>
    read
      ? { ...BLANK, ...figuresOfFacts(facts, clock), id: `facts/${id}`, slo: read.slo, holder: 'gone', since: read.at }
      : [],
  )
}

/** When people last set an outage's figures, and whether that was their first go at them. */
function lastSet({ incident, review, facts }: ToldOutage, rows: Rows): { at: Ms; isFirst: boolean } {
  const row =
    rows.incidents.find((each) => incidentId(each, rows, review.slo) === incident?.id) ??
    rows.unlogged.find(({ number }) => number === incident?.id)
  const at = row?.changedAt ?? (row && 'at' in row ? row.at : facts.toldAt)
  return { at, isFirst: (row?.revision ?? 1) === 1 }
}

/** The thread that it's from may take back what it said, but no other may put older talk in its place. */
function heldByReading(mark: ReadMark, { zone }: Clock, { asker }: Context) {
  const isElsewhere = mark.thread !== asker.conversation?.id
  const remark = isElsewhere ? `as of ${minuteText(mark.at, zone)}` : undefined
  return {
    holder: 'reading',
    mark,
    rough: (mark.match?.told ?? mark).rough,
    remark,
    since: isElsewhere ? mark.at - 1 : 0,
  } as const
}

function heldByPeople(
  { at, isFirst }: ReturnType<typeof lastSet>,
  settledAt: Ms | undefined,
  loggedAs: Ms | undefined,
  { zone }: Clock,
) {
  const knew = isFirst ? (settledAt ?? loggedAs) : undefined
  const since = knew ?? Math.max(at, settledAt ?? 0)
  return {
    holder: 'people',
    remark: `confirmed by people as of ${minuteText(since, zone)}`,
    since,
    mayLackPhase: isFirst && !knew,
  } as const
}

function idOf({ review, service, incident }: ToldOutage): string {
  const { slo, name } = service ?? affectedService(review)
  return incident?.number ? `#${slo?.place}/${incident.number}` : `${review.key.review}/${incident?.id ?? name}`
}

export function outagesOf(
  { review, rows }: Entry,
  own: Review,
  former: readonly RecordOutage[],
  context: Context,
): RecordOutage[] {
  const { clock } = own
  const untimed = toldOutagesOf(review, rows.slos).filter(({ incident }) => !incident)
  const timed = review.incidents.map((each) => toldOutageOf(review, each.service, each))
  const first = timed.find(({ service }) => !service)
  return [...timed, ...untimed].flatMap((told): RecordOutage | [] => {
    const { incident, facts } = told
    const { slo, name } = told.service ?? affectedService(review)
    const figures = figuresAsTold(told, clock)
    if (!figures.phases[0]) return []
    const id = idOf(told)
    const base = {
      ...BLANK,
      ...figures,
      id,
      slo: slo?.name ?? '',
      service: name,
      title: review.title ?? undefined,
      detected: incident ? detectedAt(review, incident) : detectedWithoutIncident(review),
      severity: incident?.severity ?? undefined,
      lead: incident?.lead ?? undefined,
      with: told.service && first && idOf(first),
      told,
      incident,
    }
    const mark = incident ? incident.read : facts.read
    if (mark) return { ...base, ...heldByReading(mark, clock, context) }
    const settledAt = (review === own && context.thread.settledAt) || undefined
    // Log stores what a reading had found by then, and people may have gone on writing before they pressed it.
    const loggedAs = incident?.number
      ? former.find((each) => sharePhase(each.phases, figures.phases))?.since
      : undefined
    return { ...base, ...heldByPeople(lastSet(told, rows), settledAt, loggedAs, clock) }
  })
}

/** An outage that has no review here: one of another channel, one that 1.9 has counted, or a guess that was dismissed. */
export function outageOfRow(row: UnloggedOutage, clock: Clock): RecordOutage {
  const { key, name, slo, incident, startsAt, during, percent, seenAt = row.changedAt } = row
  const phase = {
    day: `${dateOf(startsAt, clock.zone)}`,
    from: startsAt,
    to: row.kind === 'guess' ? during?.to : undefined,
    percent,
  }
  const figures = incident
    ? figuresOfIncident(incident, clock)
    : { phases: row.ranges ? withDays(row.ranges, startsAt, clock) : [phase], isPlanned: false }
  const holder = row.isDismissed ? 'gone' : row.isElsewhere ? 'people' : 'reading'
  const since = holder === 'reading' ? 0 : seenAt
  return {
    ...BLANK,
    ...figures,
    id: `row/${row.isElsewhere ? `${row.review}/${name}` : key}`,
    slo: slo?.name ?? '',
    service: name,
    holder,
    since,
    incident,
    row,
  }
}

export function withUpdate(outage: RecordOutage, list: readonly UnloggedOutage[], clock: Clock): RecordOutage {
  const update = list.find((row) => outage.holder === 'people' && isAbout(row, outage))
  if (!update?.incident) return outage
  const since = Math.max(outage.since, (update.seenAt ?? 0) - 1)
  const remark = `as of ${minuteText(since + 1, clock.zone)}`
  return { ...outage, ...figuresOfIncident(update.incident, clock), update, since, remark }
}

export const removedOutage = (id: string, slo: string, figures: Figures): RecordOutage => ({
  ...BLANK,
  ...figures,
  id,
  slo,
  holder: 'gone',
})

/** The unlogged outages that people have told in a review and then removed. */
export function removedFrom({ review, rows }: Entry): RecordOutage[] {
  return rows.unlogged.flatMap(({ number, removed, history, outages }) => {
    const figures = removed && history !== '[]' && !outages[0]?.read && figuresOfOutages(outages, review.clock)
    return figures ? removedOutage(`own/${number}`, review.slo?.name ?? '', figures) : []
  })
}

/** Marks an unlogged outage as gone if somebody has pressed **Don't count it** for its review. */
export function withDismissal(outage: RecordOutage, listed: readonly UnloggedOutage[]): RecordOutage {
  const { told, incident, mark, since } = outage
  const isDismissed = listed.some((each) => each.isDismissed && each.review === told?.review.key.review)
  if (!isDismissed || incident?.number) return outage
  return {
    ...outage,
    holder: 'gone',
    since: mark?.at ?? since,
    remark: "people don't count it, so only give it if there's new trouble",
  }
}
