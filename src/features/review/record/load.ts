// Loads a review's record from where its parts are stored.
//
// Every incident is a row: of the ledger if it's logged, and else of its review. Lines, the title, the zone and the times of detection are
// rows of `reviewLines`. The thread's subject has the review's key, and says which service and target it's about.

import { createHash } from 'node:crypto'
import type { Asker, Context } from '../../../declarations/context.ts'
import { drop } from '../../../declarations/question.ts'
import type { Subject } from '../../../declarations/thread.ts'
import type { Clock } from '../../../declarations/values.ts'
import { audienceOf, mayRead } from '../../../store/audience.ts'
import type { NewLine } from '../../../store/reviews.ts'
import type { IncidentRow, Ms, ReviewLine, SloRow } from '../../../store/schema.ts'
import type { Incident } from '../../../store/slos.ts'
import type { Store } from '../../../store/store.ts'
import { clockOf } from '../../../values/asker-zone.ts'
import { FIELDS, type LineKind } from '../../../values/review/kinds.ts'
import { isOfSubject, readUnlogged, revisedUnlogged, type Unlogged, withTold } from '../../../values/review/unlogged.ts'
import { findName, placeOf } from '../../../values/slo-names.ts'
import { slosOf, usualSlos, withStore } from '../../slo/command-context.ts'
import { incidentsOfOutages } from '../../slo/incident-time.ts'
import { detectedIn, distanceTo, NO_SUBJECT, type Review, type ReviewedIncident, withNextService } from './review.ts'
import { waitingIn } from './waiting.ts'

export const isShown = (line: NewLine, asker: Asker): boolean => !line.removed && mayRead(audienceOf(asker), line)

/** The key isn't random, so that two replicas that start a thread's review at once agree on it. */
function keyFor({ incidents, told, round }: Subject, { conversation, person }: Asker): string {
  const seed = JSON.stringify([conversation?.id ?? person, incidents, told, ...(round ? [round] : [])])
  return createHash('sha256').update(seed).digest('base64url').slice(0, 10)
}

/** An unlogged incident is the same outage as a logged one if at least this share of its time lies within that. */
const SAME_OUTAGE = 0.8

/** Finds the logged incident that is the same outage as an unlogged one. */
async function findLoggedTwin(
  row: Unlogged,
  { workspace, place, key }: SloRow,
  known: Rows['incidents'],
  clock: Clock,
  store: Store,
) {
  const [own] = incidentsOfOutages(row.outages, clock)
  if (!own?.clocked || own.planned) return undefined
  const [from, to] = [own.startsAt, own.endsAt ?? clock.now.epochMilliseconds]
  const twin = (await store.slos.incidents(workspace, place, key, from, to)).find(
    ({ number, clocked, planned, startsAt, endsAt }) =>
      clocked &&
      !planned &&
      !known.some((each) => each.place === place && each.number === number) &&
      Math.min(to, endsAt ?? to) - Math.max(from, startsAt) >= SAME_OUTAGE * (to - from),
  )
  return twin && store.slos.incident(workspace, place, twin.number)
}

/** The SLO that the subject names, or else the channel's only one, unless the subject has another target. */
function findSubjectSlo({ slo, service, target }: Subject, slos: readonly SloRow[], place: string): SloRow | undefined {
  const name = slo ?? service
  if (name !== undefined) return findName(name, slos)
  const usual = usualSlos(slos, place)
  const isOtherTarget = target !== undefined && target !== Number(usual[0]?.target)
  return usual.length > 1 || isOtherTarget ? undefined : usual[0]
}

export interface Rows {
  readonly incidents: readonly IncidentRow[]
  /** The review's unlogged incidents, including rows that were removed or logged since. */
  readonly unlogged: readonly Unlogged[]
  /** The review's lines, including those that were dropped or that this channel may not read. */
  readonly lines: readonly ReviewLine[]
  /** The SLOs that this channel may read. */
  readonly slos: readonly SloRow[]
}

type Source = Pick<Review, 'key' | 'slo' | 'subject' | 'clock'>

const isOn = (slo: SloRow | undefined, row: IncidentRow): boolean => slo?.place === row.place && slo.key === row.slo

/** An id for a logged incident that is unique in its review. Each channel numbers its own incidents, so those of other channels get an offset. */
export const idOf = (
  { place, number }: { place: string | null; number: number | null },
  { slos }: Pick<Rows, 'slos'>,
  first: SloRow | undefined,
): number => (number ?? 0) + (place === first?.place ? 0 : 1e9 * (1 + slos.findIndex((slo) => slo.place === place)))

/** The subject's logged incidents, and those of other services that were logged with them. */
async function readLogged(
  store: Store,
  { key, slo, subject }: Source,
  slos: readonly SloRow[],
): Promise<IncidentRow[]> {
  const found = slo
    ? await Promise.all(subject.incidents.map((number) => store.slos.incident(slo.workspace, slo.place, number)))
    : []
  const named = found.flatMap((row) => (row && !row.removed && isOn(slo, row) ? row : []))
  const outages = [...named.flatMap(({ outage }) => outage ?? []), ...(subject.hasOthers ? [key.review] : [])]
  const linked = outages.length > 0 ? await store.slos.ofOutages(key.workspace, outages) : []
  const isNew = (row: IncidentRow): boolean => !(isOn(slo, row) && subject.incidents.includes(row.number))
  return [...named, ...linked.filter((row) => isNew(row) && slos.some((each) => isOn(each, row)))]
}

/** Reads a review's rows. If somebody has logged one of its unlogged incidents elsewhere, the logged one replaces it, so it counts once. */
export async function readRows(store: Store, source: Source, slos: readonly SloRow[]): Promise<Rows> {
  const { key, slo, subject, clock } = source
  const incidents = await readLogged(store, source, slos)
  const unlogged = await readUnlogged(store, key, subject, clock.now)
  for (const [at, row] of subject.isApart ? [] : unlogged.entries()) {
    const isFirst = isOfSubject(row, subject)
    // Only look on the row's own SLO. Services often fail together, so the same time on another SLO doesn't make it the same incident.
    const hit = isFirst ? slo : findName(row.service ?? '', slos)
    const twin = hit && !row.removed && (await findLoggedTwin(row, hit, incidents, clock, store))
    if (!twin) continue
    incidents.push(twin)
    // The subject only lists incidents of the first service. So another service's row is kept, and finds its logged twin again on each
    // load.
    unlogged[at] = isFirst ? revisedUnlogged(row, { removed: 1 }) : { ...row, outages: [] }
  }
  return { incidents, unlogged, lines: await store.reviews.lines(key, incidents), slos }
}

type Row = Pick<ReviewLine, 'kind' | 'text' | 'happenedAt' | 'incident'>

/** The row of a title or a zone. If two people set one at once, the later counts. */
export const fieldRow = <T extends Row>(rows: readonly T[], kind: LineKind): T | undefined =>
  rows.findLast((row) => row.kind === kind)

/** The row that says when one of these incidents was detected. Its text is `UNKNOWN` if nobody knows. */
export const detectionRow = <T extends Row>(
  rows: readonly T[],
  incidents: readonly Incident[],
  incident: Incident,
): T | undefined => rows.findLast((row) => row.kind === 'detected' && detectedIncident(row, incidents) === incident)

/** Incidents that were reviewed apart may overlap. A detection that fits both stays with the one that it was told of. */
function detectedIncident({ happenedAt, incident }: Row, incidents: readonly Incident[]): Incident | undefined {
  const at = happenedAt ?? 0
  const [found, own] = [detectedIn(incidents, at), incidents.find(({ number }) => number === incident)]
  const fitsAsWell = found && own?.slo === found.slo && distanceTo(own, at) <= distanceTo(found, at)
  return fitsAsWell ? own : found
}

export const UNKNOWN = 'none'

/** What these incidents and the rows of their lines say together. The rows are those that may be shown. */
export function recordOf<T extends Row>(
  incidents: readonly (Incident & Partial<ReviewedIncident>)[],
  rows: readonly T[],
): Pick<Review, 'incidents' | 'title' | 'zone'> & { readonly lines: readonly T[] } {
  const sorted = incidents.toSorted((a, b) => a.startsAt - b.startsAt)
  const reviewed = sorted.map((incident): ReviewedIncident => {
    const row = detectionRow(rows, sorted, incident)
    return { id: incident.number, ...incident, detected: row?.text === UNKNOWN ? null : row?.happenedAt }
  })
  return {
    incidents: reviewed,
    lines: rows.filter(({ kind }) => !FIELDS.includes(kind)),
    title: fieldRow(rows, 'title')?.text,
    zone: fieldRow(rows, 'zone')?.text,
  }
}

/** Builds the record from a review's stored rows, with each incident's service and only the lines that the asker may read. */
export function recordIn(rows: Rows, { slo: first, subject, clock }: Omit<Source, 'key'>, asker: Asker) {
  const logged = rows.incidents.map((row) => {
    const slo = isOn(first, row) ? undefined : rows.slos.find((each) => isOn(each, row))
    return { ...row, id: idOf(row, rows, first), ...(slo && { service: { name: slo.name, slo } }) }
  })
  const unlogged = rows.unlogged.flatMap((row) => {
    const slo = findName(row.service ?? '', rows.slos)
    const service = { name: slo?.name ?? row.service ?? '', slo, target: slo ? undefined : (row.target ?? undefined) }
    const [incident] = row.removed ? [] : incidentsOfOutages(row.outages, clock)
    return incident ? { ...incident, id: row.number, ...(!isOfSubject(row, subject) && { service }) } : []
  })
  // Services that start together are in the same order, whichever of them the review was opened by.
  const serviceName = ({ service }: Partial<ReviewedIncident>): string =>
    service?.name ?? first?.name ?? subject.service ?? ''
  return recordOf(
    [...logged, ...unlogged].sort((a, b) => serviceName(a).localeCompare(serviceName(b), 'en')),
    rows.lines.filter((line) => isShown(line, asker)),
  )
}

/** The subject, brought up to date with the logged and unlogged incidents in these rows. */
function updatedSubject(rows: Rows, { slo, subject }: Source): Subject {
  const incidents = rows.incidents.flatMap((row) => (isOn(slo, row) ? row.number : []))
  const found = incidents.filter((number) => !subject.incidents.includes(number))
  const named = slo && found.length > 0 ? { slo: slo.name, incidents: [...subject.incidents, ...found] } : {}
  return withTold({ ...subject, ...named }, rows.unlogged)
}

export async function reviewOf(given: Subject, context: Context): Promise<Review> {
  const { asker, thread } = context
  const [slos, clock] = await Promise.all([slosOf(context), clockOf(context)])
  const key = { workspace: asker.workspace, place: placeOf(asker), review: given.review ?? keyFor(given, asker) }
  const slo = findSubjectSlo(given, slos, key.place)
  const source = { key, slo, subject: given, clock }
  const rows = await withStore(context, (store) => readRows(store, source, slos))
  const subject = updatedSubject(rows, source)
  const twin = subject.incidents[given.incidents.length]
  if (slo && twin) await withStore(context, ({ reviews }) => reviews.attach(key, { place: slo.place, number: twin }))
  const record = recordIn(rows, source, asker)
  const next = withNextService(subject, { ...record, slo })
  if (next !== subject) return reviewOf({ ...next, review: key.review }, context)
  const hasOthers = record.incidents.some(({ service }) => service) || undefined
  const zone = record.zone ?? record.lines.find((line) => line.zone)?.zone ?? subject.zone ?? subject.firstZone
  // Direct messages go on for weeks and about anything, so they stay on the person's own clock.
  const zones = asker.direct
    ? {}
    : drop({
        zone: record.zone ?? undefined,
        firstZone: subject.firstZone ?? (clock.isAssumed ? undefined : clock.zone),
      })
  const isOfThread = (thread.subject?.review ?? key.review) === key.review
  return {
    ...record,
    key,
    subject: drop({ ...subject, ...zones, hasOthers, review: key.review }),
    slo,
    service: slo ? undefined : (subject.service ?? subject.slo ?? (slos.length === 0 ? thread.service : undefined)),
    target: slo ? undefined : subject.target?.toString(),
    waiting: isOfThread ? waitingIn(thread) : [],
    clock:
      zone === undefined
        ? clock
        : { now: clock.now, zone, ...((clock.isOfThread || zone !== clock.zone) && { isOfThread: true }) },
  }
}

/** The review of the thread, which is empty if it has none. */
export const threadReview = (context: Context): Promise<Review> =>
  reviewOf(context.thread.subject ?? NO_SUBJECT, context)

/** The incidents of some SLOs that touch a time, the earliest first. */
export async function incidentsOf(
  slos: readonly SloRow[],
  from: Ms,
  to: Ms,
  context: Pick<Context, 'store'>,
): Promise<readonly { slo: SloRow; incident: Incident }[]> {
  const found = await withStore(context, (store) =>
    Promise.all(
      slos.map(async (slo) =>
        (await store.slos.incidents(slo.workspace, slo.place, slo.key, from, to)).map((incident) => ({
          slo,
          incident,
        })),
      ),
    ),
  )
  return found
    .flat()
    .filter(({ incident }) => !incident.planned)
    .sort((a, b) => a.incident.startsAt - b.incident.startsAt)
}
