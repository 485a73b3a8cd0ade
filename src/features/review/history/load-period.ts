// Loads the incidents of a period, logged or unconfirmed, each with the review lines that the channel may read.

import { viewerOf } from '../../../access/viewer.ts'
import type { Context } from '../../../declarations/context.ts'
import { compact } from '../../../declarations/reply.ts'
import { incidentName } from '../../../store/review-cards.ts'
import type { PastLine } from '../../../store/reviews.ts'
import type { Ms, SloRow } from '../../../store/schema.ts'
import type { Incident } from '../../../store/slos.ts'
import { clockOf } from '../../../values/asker-zone.ts'
import type { Period } from '../../../values/period.ts'
import type { LineKind } from '../../../values/review/kinds.ts'
import { DAY_MS } from '../../../values/time.ts'
import { loadSlos, placeKey, withStore } from '../../slo/command-context.ts'
import { exclusiveEnd, isLogged } from '../../slo/ledger.ts'
import { loadChannelList } from '../../slo/pending/channel-list.ts'
import { countedAmong } from '../../slo/pending/history.ts'
import { isOnSlo, isUpdate, type UnloggedOutage } from '../../slo/pending/impact.ts'
import { figuresKey } from '../../slo/phases.ts'
import { hasVagueStart } from '../../slo/size.ts'
import { loadUnloggedHistory, type PastOutage } from '../record/channel.ts'
import { detectedAt } from '../record/detection.ts'
import { assembleRecord, isShown } from '../record/load.ts'
import type { ReviewedIncident } from '../record/review.ts'

export interface PastIncident extends Incident {
  readonly owner: SloRow
  /** The lines of its review. Incidents that were reviewed together have the same array. */
  readonly lines: readonly PastLine[]
  /** Whether the incident may have a review that this channel can't read. If so, don't report anything as missing. */
  readonly isHidden: boolean
  /** Undefined if nobody recorded the detection, or if the start is only known from the detection. */
  readonly timeToDetect: Ms | undefined
  /** Set if it isn't logged. */
  readonly unlogged?: PastOutage
}

/** Incidents are loaded this far beyond the period on each side, to find others that share a review. */
const REVIEW_SPAN_MS = 7 * DAY_MS

/**
 * Groups the incidents that were reviewed together. A review of several outages stores its causes and actions with the
 * first incident. An incident without causes or actions joins that group if its timeline was written in the same
 * review, or if the review's timeline has a line for its start.
 */
function groupByReview(incidents: readonly Incident[], lines: readonly PastLine[]) {
  const byNumber = Map.groupBy(lines, ({ incident }) => incident)
  const findings = lines.filter(({ kind }) => !['timeline', 'detected', 'title'].includes(kind))
  const hasFindings = new Set(findings.map(({ incident }) => incident))
  const byReview = new Map(findings.map(({ review, incident }) => [review, incident]))
  const byStart = new Map(lines.filter(({ role }) => role === 'start').map((line) => [line.happenedAt, line.incident]))
  const groups = Map.groupBy(incidents, ({ number, startsAt }) => {
    const [firstLine] = byNumber.get(number) ?? []
    return hasFindings.has(number)
      ? number
      : ((firstLine ? byReview.get(firstLine.review) : byStart.get(startsAt)) ?? number)
  })
  return [...groups.values()].map((group) => ({
    incidents: group,
    lines: group.flatMap(({ number }) => byNumber.get(number) ?? []),
  }))
}

/** Gives the incidents of one outage the review that they share, even if only some of its services were asked about. */
async function withSharedReviews(all: readonly PastIncident[], context: Context): Promise<PastIncident[]> {
  const { asker } = context
  const outages = [...new Set(all.flatMap(({ outage }) => outage ?? []))]
  if (outages.length === 0) return [...all]
  const readable = await loadSlos(context)
  const linked = await withStore(context, ({ slos }) => slos.ofOutages(asker.workspace, outages))
  const rows = linked.filter((row) => readable.some(({ id }) => id === row.slo))
  const shared = new Map<unknown, Partial<PastIncident>>()
  for (const [outage, outageRows] of Map.groupBy(rows, (row) => row.outage)) {
    const found = await withStore(context, ({ reviews }) =>
      reviews.lines({ ...placeKey(asker), review: '' }, outageRows),
    )
    const lines = found.filter((line) => isShown(line, asker) && line.kind !== 'facts' && line.kind !== 'unsorted')
    // Giving each row a service makes the record treat them as one outage of several services, which has one detection.
    const record = assembleRecord(
      outageRows.map((row) => ({ ...row, service: { name: row.slo } })),
      lines,
    )
    const severity = outageRows.find((row) => row.severity)?.severity
    shared.set(outage, { lines, severity, timeToDetect: timeToDetect(record, record.incidents[0] as ReviewedIncident) })
  }
  return all.map((incident) => (incident.outage ? { ...incident, ...shared.get(incident.outage) } : incident))
}

/** The time from the start to the detection. It's 0 if the alert fired before the impact began. */
function timeToDetect(record: Parameters<typeof detectedAt>[0], incident: ReviewedIncident): Ms | undefined {
  const at = detectedAt(record, incident)
  const isKnown = at !== undefined && at !== incident.startsAt && incident.clocked === 1 && !hasVagueStart(incident)
  return isKnown ? Math.max(0, at - incident.startsAt) : undefined
}

/** Whether an incident touches the period. One without a time of day belongs only to the period in which it starts. */
export const touches =
  (period: Period) =>
  ({ startsAt, endsAt, clocked }: Incident): boolean =>
    startsAt < exclusiveEnd(period) &&
    (startsAt >= period.from || (clocked === 1 && (endsAt === null || endsAt > period.from)))

function unconfirmedIncident(unlogged: PastOutage, owner: SloRow, all: readonly PastOutage[]): PastIncident {
  const { review, lines, isElsewhere = false } = unlogged
  const others = all.filter((each) => each.review === review && each.startsAt !== unlogged.startsAt)
  const record = assembleRecord(compact([unlogged, ...others].map((each) => each.incident)), lines)
  const incident = record.incidents.find(({ startsAt }) => startsAt === unlogged.incident?.startsAt) as ReviewedIncident
  const outage = all.some((each) => each.review === review && each.name !== unlogged.name) ? review : undefined
  const isHidden = isElsewhere && !lines[0]
  return { ...incident, outage, owner, lines, isHidden, timeToDetect: timeToDetect(record, incident), unlogged }
}

/** Gives an incident the figures of an update that waits for a press, as budgets do. */
function withUpdate(old: PastIncident, list: readonly UnloggedOutage[]): PastIncident {
  const isFor = (row: UnloggedOutage): boolean => isOnSlo(row, old.owner) && row.of === figuresKey(old)
  const update = list.find((row) => isUpdate(row) && !row.isDismissed && isFor(row))
  if (!update?.incident) return old
  const { startsAt, endsAt, clocked, share, phases, planned, failed } = update.incident
  const mark = old.unlogged
    ? { unlogged: { ...old.unlogged, update } }
    : { proposed: { instead: [old], isOfChannel: true } }
  return { ...old, startsAt, endsAt, clocked, share, phases, planned, failed, ...mark }
}

/** Only what the ledger has, without unconfirmed outages and updates. */
export const asLogged = (all: readonly PastIncident[]): PastIncident[] =>
  all.filter(isLogged).map((each) => (each.proposed?.instead[0] as PastIncident | undefined) ?? each)

/** Loads the incidents that touch the period, the earliest first. */
export async function loadHistory(slos: readonly SloRow[], period: Period, context: Context): Promise<PastIncident[]> {
  const audience = viewerOf(context.asker)
  const [from, to] = [period.from - REVIEW_SPAN_MS, exclusiveEnd(period) + REVIEW_SPAN_MS]

  async function load(owner: SloRow): Promise<PastIncident[]> {
    const { workspace, place, id } = owner
    const incidents = await withStore(context, (store) => store.slos.incidents(workspace, place, id, from, to))
    const lines = await withStore(context, ({ reviews }) => reviews.between({ ...audience, slos: [owner] }, from, to))
    const isElsewhere = owner.place !== audience.place || audience.isPrivate === true
    const inPrivate = await withStore(context, ({ reviewCards }) => reviewCards.privateNames(workspace, audience.place))
    const ofGuests = await withStore(context, ({ reviews }) => reviews.reviewedElsewhere(workspace, place))
    const hasHiddenLines = ({ number }: Incident): boolean =>
      inPrivate.has(incidentName({ place, number })) || ofGuests.has(number)
    return groupByReview(incidents, lines).flatMap((review) => {
      const record = assembleRecord(review.incidents, review.lines)
      return record.incidents.filter(touches(period)).map((incident) => ({
        ...incident,
        owner,
        lines: review.lines,
        isHidden: isElsewhere || (review.lines.every(({ kind }) => kind === 'title') && hasHiddenLines(incident)),
        timeToDetect: timeToDetect(record, incident),
      }))
    })
  }
  // The queries run one after the other, because each has a time limit, and on SQLite the time spent waiting for other
  // queries would count towards that limit.
  const all: PastIncident[][] = []
  for (const slo of slos) all.push(await load(slo))
  const [unlogged, clock] = [await loadUnloggedHistory(context, undefined, true), await clockOf(context)]
  const unconfirmed = slos.flatMap((slo, at) =>
    countedAmong(unlogged, all[at] ?? [], slo, period, clock).map((each) => unconfirmedIncident(each, slo, unlogged)),
  )
  const list = await loadChannelList(context)
  const logged = await withSharedReviews(all.flat(), context)
  return [...logged, ...unconfirmed]
    .map((each) => withUpdate(each, list))
    .sort((a, b) => a.startsAt - b.startsAt || a.number - b.number)
}

export const lineTexts = ({ lines }: PastIncident, kinds: readonly LineKind[]): string[] =>
  lines.filter(({ kind }) => kinds.includes(kind)).map(({ text }) => text)

/** Keeps only the first incident of each outage that hit several services, so that the outage counts once. */
export const countedOnce = <T extends Incident>(incidents: readonly T[]): T[] => {
  const seen = new Set<string>()
  return incidents.filter(({ outage }) => !outage || (!seen.has(outage) && seen.add(outage)))
}

/** Groups the incidents of one outage. A review links them by `outage`, and imported ones are matched by their times and note. */
export const byOutage = (incidents: readonly PastIncident[]): readonly (readonly [PastIncident, ...PastIncident[]])[] =>
  [
    ...Map.groupBy(
      incidents,
      (each) => each.outage ?? (each.clocked && each.note ? `${each.startsAt} ${each.endsAt} ${each.note}` : each),
    ).values(),
  ] as [PastIncident, ...PastIncident[]][]
