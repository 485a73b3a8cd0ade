// Reads the record for one asker, and only gives them what they may see. docs/privacy.md has the rules as a table.

import { mayRead, type Row, reachBeyond } from '../../core/access/rules.ts'
import { loadViewer, type Viewer } from '../../core/access/viewer.ts'
import { roomOf } from '../../core/asker.ts'
import type { Context } from '../../core/context.ts'
import type { Audience } from '../../store/audience.ts'
import { cardQueue } from '../../store/card-queue.ts'
import { placeStates } from '../../store/place-states.ts'
import type { BadNews, Entry, Incident, Origin, Phase, Review } from '../../store/record.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import type { Store } from '../../store/store.ts'
import { clockOf } from '../../values/asker-zone.ts'
import { slosCalled } from '../../values/slo-names.ts'
import type { Clock } from '../../values/types.ts'
import { inStepWith, isWorse } from './bad-news.ts'
import { countsOn, reaches } from './counts-on.ts'
import { type Filter, type RecordQueries, recordQueries } from './queries.ts'
import { FIRING_MS, liesWithin, openSpellOf, quietAt, spellOf, startOf } from './size.ts'
import { placesOfNamesakes, readableBy } from './visible-slos.ts'

export type ReadContext = Pick<
  Context,
  'asker' | 'store' | 'thread' | 'prometheus' | 'channels' | 'screen' | 'weigh' | 'onSaved' | 'said'
> & {
  readonly zones: Pick<Context['zones'], 'get'>
}

export interface Reader<C extends ReadContext = ReadContext> {
  readonly context: C
  readonly viewer: Viewer
  readonly workspace: string
  readonly clock: Clock
  readonly now: Ms
  readonly store: Store
  readonly queries: RecordQueries
  /** The SLOs that the viewer may see, by the names that they have here, and with any target whose day has come. */
  readonly slos: readonly SloRow[]
  /** The rows as they're stored, which a change begins from. They include forgotten ones. */
  readonly storedSlos: readonly SloRow[]
  /** The number of the workspace's last change before the record was read. `untilSaved` sets it. */
  readonly lastSeen?: number | undefined
}

/** It only looks up channels' names if two teams' SLOs have the same name. */
export async function loadSlos(viewer: Viewer, store: Store, now: Ms): Promise<Pick<Reader, 'slos' | 'storedSlos'>> {
  const storedSlos = await store.use(recordQueries).slos(viewer)
  const places = placesOfNamesakes(storedSlos, viewer.place)
  const names = places.length > 0 ? await store.use(placeStates).publicNames(viewer.workspace, places) : undefined
  return { slos: readableBy(viewer, storedSlos, now, names), storedSlos }
}

export async function openReader<C extends ReadContext>(context: C): Promise<Reader<C>> {
  const { asker } = context
  const store = await context.store()
  const queries = store.use(recordQueries)
  const { workspace, now } = asker
  const [viewer, clock] = await Promise.all([loadViewer(context), clockOf(context)])
  const { slos, storedSlos } = await loadSlos(viewer, store, now.epochMilliseconds)
  return { context, viewer, workspace, clock, now: now.epochMilliseconds, store, queries, slos, storedSlos }
}

/** The channel, or else the private thread, that the viewer is in. */
export const hereOf = ({ place, thread, isPrivate }: Audience): string => (isPrivate && thread ? thread : place)

export const sloOf = ({ slo: id }: Pick<Incident, 'slo'>, { slos }: Reader): SloRow | undefined =>
  slos.find((slo) => slo.id === id)

/** Whether the viewer sees something that isn't logged, by where it was reported. */
function seesReported(origin: Origin, slo: SloRow | undefined, viewer: Viewer): boolean {
  if (slo) return reaches(origin, slo, viewer)
  const { toldIn, thread, audience } = origin
  return audience === 'thread'
    ? viewer.place === toldIn && viewer.thread === thread
    : mayRead(viewer, { place: toldIn })
}

/** A guest has reported it, so it only bears on a verdict, and can't stand for a member's report. */
export const isGuests = ({ toldBy, isLogged }: Incident): boolean => toldBy === 'guest' && !isLogged

/** Whoever sees an SLO gets the figures of an outage without one that counts on it. */
function countsInSight(incident: Incident, reader: Reader): boolean {
  const counted = reader.slos.filter((slo) => countsOn(incident, slo, reader))
  return (
    counted.some(({ place }) => place === reader.viewer.place) || (counted.length > 0 && reachBeyond(reader.viewer))
  )
}

export function seesIncident(incident: Incident, reader: Reader): boolean {
  const { viewer } = reader
  if (incident.slo === null) return countsInSight(incident, reader) || seesReported(incident, undefined, viewer)
  const slo = sloOf(incident, reader)
  if (!slo || !(incident.isLogged || seesReported(incident, slo, viewer))) return false
  return slo.place === viewer.place || reachBeyond(viewer)
}

/** A note that was shared has `WORKSPACE` in place of its channel. */
export const noteRow = (notedIn: string): Row => ({ place: notedIn, sharedWith: notedIn })

/** Its figures belong to its SLO, but its note to where that was written. */
export const hidesNote = ({ note, notedIn }: Incident, { viewer }: Reader): boolean =>
  note !== '' && !!notedIn && notedIn !== hereOf(viewer) && !mayRead(viewer, noteRow(notedIn))

/** An outage from a closed incident channel counts for other teams, but the name that it gave the service is that channel's. */
function hidesService({ slo, service, toldIn }: Incident, { viewer, slos }: Reader): boolean {
  if (slo !== null || service === null || toldIn === viewer.place) return false
  return !mayRead(viewer, { place: toldIn }) && slosCalled(service, slos).length === 0
}

export const HIDDEN_SERVICE = 'another service'

export function withReadableWords(incident: Incident, reader: Reader): Incident {
  const noted = hidesNote(incident, reader) ? { ...incident, note: '' } : incident
  return hidesService(incident, reader) ? { ...noted, service: HIDDEN_SERVICE } : noted
}

/** Those that the viewer may see, as far as they may, in order. */
export const asSeen = (incidents: readonly Incident[], reader: Reader): Incident[] =>
  inOrder(incidents.filter((each) => seesIncident(each, reader)).map((each) => withReadableWords(each, reader)))

/** Whoever counts an outage without an SLO also counts the bad news from the channel that reported it. */
export function seesNews(news: BadNews, incident: Incident, reader: Reader): boolean {
  const goesAlong = !!incident.mayBeOn && news.toldIn === incident.toldIn && news.audience !== 'thread'
  return (goesAlong && countsInSight(incident, reader)) || seesReported(news, sloOf(incident, reader), reader.viewer)
}

/** By their starts. Of two that start together, the one that was reported first comes first. */
export const inOrder = (incidents: readonly Incident[]): Incident[] =>
  incidents.toSorted((a, b) => startOf(a) - startOf(b) || a.toldAt - b.toldAt || a.number - b.number)

/** The incidents that fit a filter and aren't removed, in order. */
export async function findIncidents(
  reader: Reader,
  filter: Omit<Filter<'incident'>, 'workspace'>,
): Promise<Incident[]> {
  const all = await reader.queries.find('incident', { workspace: reader.workspace, isRemoved: false, ...filter })
  return asSeen(all, reader)
}

/** One that nobody saw end may have gone on after its last sign. */
const mayLastUntil = (phase: Phase, time: Ms): boolean =>
  phase.kind === 'timed' && phase.ending !== 'known' && quietAt(phase) >= time

/** Those that may lie on these SLOs between two times, in order. So may one without an SLO that was reported here, although it doesn't count yet. */
export async function incidentsOn(reader: Reader, slos: readonly SloRow[], from: Ms, to: Ms): Promise<Incident[]> {
  const ids = slos.map(({ id }) => id)
  const near = await reader.queries.incidentsOn(reader.viewer, ids, from - FIRING_MS, to)
  const all = near.filter(
    ({ endsAt, phases }) => (endsAt ?? from) >= from || phases.some((it) => mayLastUntil(it, from)),
  )
  const mayLieOnOne = (incident: Incident): boolean => {
    const isUnplacedHere = incident.service === null && incident.toldIn === reader.viewer.place
    return incident.slo !== null || isUnplacedHere || slos.some((slo) => countsOn(incident, slo, reader))
  }
  return asSeen(all.filter(mayLieOnOne), reader)
}

/** The bad news that these incidents haven't caught up with, the latest last. */
export async function badNewsFor(reader: Reader, incidents: readonly Incident[]): Promise<BadNews[]> {
  return incidents.length > 0 ? openAmong(await reader.queries.badNews(reader.workspace), incidents, reader) : []
}

/** Like `incidentsOn`, with their bad news. A relapse may reach into that time from an older incident. */
export async function incidentsWithNews(
  reader: Reader,
  slos: readonly SloRow[],
  from: Ms,
  to: Ms,
): Promise<{ readonly incidents: Incident[]; readonly badNews: BadNews[] }> {
  const stored = await reader.queries.badNews(reader.workspace)
  const reaching = stored.filter(({ phases }) => phases.some((phase) => spellOf(phase).to >= from))
  const incidents = await incidentsOn(reader, slos, Math.min(from, ...reaching.map(startOf)), to)
  return { incidents, badNews: openAmong(stored, incidents, reader) }
}

function openAmong(all: readonly BadNews[], incidents: readonly Incident[], reader: Reader): BadNews[] {
  const { now } = reader
  const byId = new Map(all.length > 0 ? incidents.map((each) => [each.id, each]) : [])
  const seen = all.flatMap((stored) => {
    const incident = byId.get(stored.incident)
    if (!incident || !seesNews(stored, incident, reader)) return []
    const news = inStepWith(incident, stored, now)
    return isWorse(news, incident, now) ? news : []
  })
  return seen.sort((a, b) => a.toldAt - b.toldAt)
}

/** The entries that fit a filter and aren't dropped, by their kinds' numbers. */
export async function findEntries(reader: Reader, filter: Omit<Filter<'line'>, 'workspace'>): Promise<Entry[]> {
  const { viewer, workspace, queries } = reader
  const all = await queries.lines(viewer, { workspace, isRemoved: false, ...filter })
  return all.filter((entry) => mayRead(viewer, entry)).sort((a, b) => a.number - b.number || a.addedAt - b.addedAt)
}

/** A review with as much of it as the viewer may see. */
export interface SeenReview {
  readonly review: Review
  readonly incidents: readonly Incident[]
  readonly entries: readonly Entry[]
}

/** It only holds actions that belong to no incident. */
export const hasOnlyActions = ({ incidents, entries }: SeenReview): boolean =>
  incidents.length === 0 && entries.every(({ kind }) => kind === 'action')

export async function loadReview(reader: Reader, id: string): Promise<SeenReview | undefined> {
  const [[review], incidents, entries] = await Promise.all([
    reader.queries.find('review', { workspace: reader.workspace, id }),
    findIncidents(reader, { review: id }),
    findEntries(reader, { review: id }),
  ])
  return review && { review, incidents, entries }
}

/** Whether a review without an incident in sight has one that the viewer knows of, since it was reported in a place that they can read. */
export async function hasOutageOutOfSight({ review, incidents }: SeenReview, reader: Reader): Promise<boolean> {
  if (incidents.length > 0) return false
  const { queries, workspace, viewer } = reader
  const stored = await queries.find('incident', { workspace, review: review.id, isRemoved: false })
  return stored.some((each) => seesReported(each, undefined, viewer))
}

/** A review whose incident was joined with another one is empty, so its thread goes on with the one that now has those times. */
export async function loadFollowed(reader: Reader, id: string): Promise<SeenReview | undefined> {
  const seen = await loadReview(reader, id)
  if (!seen || seen.incidents.length + seen.entries.length > 0) return seen
  const successor = await reader.queries.successorOf(reader.workspace, id)
  const followed = successor === undefined ? undefined : await loadReview(reader, successor)
  if (followed?.incidents.length) return followed
  // A join from before 3.0 didn't store where its incident went.
  const [gone] = await findIncidents(reader, { review: id, isRemoved: true })
  const slo = gone && sloOf(gone, reader)
  if (!slo) return seen
  const spells = gone.phases.map(openSpellOf)
  const near = await incidentsOn(reader, [slo], startOf(gone), startOf(gone) + 1)
  const kept = near.find(({ phases }) => phases.length > 1 && liesWithin(spells, phases.map(openSpellOf)))
  return kept ? loadReview(reader, kept.review) : seen
}

/** The review that the thread last worked on. Once the thread has forgotten that, it's the one that began there, or whose card it stands under. */
export async function threadReview(reader: Reader): Promise<SeenReview | undefined> {
  const { context, viewer, workspace, queries } = reader
  const { review: remembered } = context.thread
  if (remembered !== undefined) return remembered ? loadFollowed(reader, remembered) : undefined
  if (viewer.thread === undefined || context.asker.direct) return undefined
  const begun = await queries.find('review', { workspace, place: viewer.place, thread: viewer.thread })
  if (begun.length > 1) return undefined
  const id =
    begun[0]?.id ?? (await reader.store.use(cardQueue).reviewAbove(workspace, viewer.place, roomOf(context.asker)))
  return id === undefined ? undefined : loadFollowed(reader, id)
}
