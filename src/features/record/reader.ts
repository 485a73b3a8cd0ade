// The record holds a workspace's SLOs, incidents, reviews and decisions. Features read it through this file, which only gives an asker
// what they may see (docs/privacy.md has the rules), and they write to it through change.ts:
//
//   const reader = await openReader(context)
//   const [incident] = await findIncidents(reader, { number: 3 })
//   await saveChange({ edits: [changed('incident', incident, { severity: 'SEV1' })], summary: 'make #3 a SEV1' }, reader)

import { mayRead, type Row, reachBeyond } from '../../core/access/rules.ts'
import { loadViewer, type Viewer } from '../../core/access/viewer.ts'
import { roomOf } from '../../core/asker.ts'
import type { Context } from '../../core/context.ts'
import type { Audience } from '../../store/audience.ts'
import { cardQueue } from '../../store/queries/card-queue.ts'
import { placeStates } from '../../store/queries/place-states.ts'
import type { AuditEntry, BadNews, Edit, Entry, Incident, Origin, Phase, Review } from '../../store/record.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import type { Store } from '../../store/store.ts'
import { clockOf } from '../../values/asker-zone.ts'
import { slosCalled } from '../../values/slo-names.ts'
import type { Clock } from '../../values/types.ts'
import { inStepWith, isWorse } from './bad-news.ts'
import { countsOn, reaches } from './counts-on.ts'
import { type Filter, recordQueries } from './queries.ts'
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
  readonly queries: ReturnType<typeof recordQueries>
  /** The SLOs that the viewer may see, by the names that they have here, and with any target whose day has come. */
  readonly slos: readonly SloRow[]
  /** The rows as they're stored, which a change begins from. They include forgotten ones. */
  readonly storedSlos: readonly SloRow[]
  /** The number of the workspace's last change before the record was read. `untilSaved` sets it. */
  readonly lastSeen?: number | undefined
}

/** Loads the SLOs that the viewer sees. It only looks up channels' names if two teams' SLOs have the same name. */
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
  if (audience === 'thread') return viewer.place === toldIn && viewer.thread === thread
  return mayRead(viewer, { place: toldIn })
}

/** Whether it's a guest's unconfirmed report. That only bears on a verdict, and can't stand for a member's report. */
export const isGuests = ({ toldBy, isLogged }: Incident): boolean => toldBy === 'guest' && !isLogged

/** Whether an outage without an SLO counts on one that the viewer sees. They get its figures then. */
function countsInSight(incident: Incident, reader: Reader): boolean {
  const counting = reader.slos.filter((slo) => countsOn(incident, slo, reader))
  if (counting.length === 0) return false
  return counting.some(({ place }) => place === reader.viewer.place) || reachBeyond(reader.viewer)
}

/** Whether the viewer sees an incident. They see a logged one if they see its SLO. For any other, it also matters where it was reported. */
export function seesIncident(incident: Incident, reader: Reader): boolean {
  const { viewer } = reader
  if (incident.slo === null) return countsInSight(incident, reader) || seesReported(incident, undefined, viewer)
  const slo = sloOf(incident, reader)
  if (!slo || !(incident.isLogged || seesReported(incident, slo, viewer))) return false
  return slo.place === viewer.place || reachBeyond(viewer)
}

/** An incident's note as a row for `mayRead`. A note that was shared has `WORKSPACE` in place of its channel. */
export const noteRow = (notedIn: string): Row => ({ place: notedIn, sharedWith: notedIn })

/** Whether the viewer can't read an incident's note. The figures belong to the SLO, but the note to where it was written. */
export const hidesNote = ({ note, notedIn }: Incident, { viewer }: Reader): boolean =>
  note !== '' && !!notedIn && notedIn !== hereOf(viewer) && !mayRead(viewer, noteRow(notedIn))

/** Whether the viewer mustn't learn an outage's service, because it was named in a closed channel, and isn't an SLO that they see. */
function hidesService({ slo, service, toldIn }: Incident, { viewer, slos }: Reader): boolean {
  if (slo !== null || service === null || toldIn === viewer.place) return false
  return !mayRead(viewer, { place: toldIn }) && slosCalled(service, slos).length === 0
}

export const HIDDEN_SERVICE = 'another service'

export function withReadableWords(incident: Incident, reader: Reader): Incident {
  const noted = hidesNote(incident, reader) ? { ...incident, note: '' } : incident
  return hidesService(incident, reader) ? { ...noted, service: HIDDEN_SERVICE } : noted
}

/** The incidents that the viewer may see, in order, and without the words that they may not read. */
export const asSeen = (incidents: readonly Incident[], reader: Reader): Incident[] =>
  inOrder(incidents.filter((each) => seesIncident(each, reader)).map((each) => withReadableWords(each, reader)))

/** Whether the viewer sees bad news of an incident. If they count an outage without an SLO, they also get its own channel's news of it. */
export function seesNews(news: BadNews, incident: Incident, reader: Reader): boolean {
  const goesAlong = !!incident.mayBeOn && news.toldIn === incident.toldIn && news.audience !== 'thread'
  if (goesAlong && countsInSight(incident, reader)) return true
  return seesReported(news, sloOf(incident, reader), reader.viewer)
}

/** Sorts incidents by their starts. Of two that start together, the one that was reported first comes first. */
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

/** Whether a phase that nobody saw end may have gone on until this time. */
const mayLastUntil = (phase: Phase, time: Ms): boolean =>
  phase.kind === 'timed' && phase.ending !== 'known' && quietAt(phase) >= time

/** The incidents that may lie on these SLOs between two times, in order. That includes one from here with no SLO or service yet. */
export async function incidentsOn(reader: Reader, slos: readonly SloRow[], from: Ms, to: Ms): Promise<Incident[]> {
  const ids = slos.map(({ id }) => id)
  const near = await reader.queries.incidentsOn(reader.viewer, ids, from - FIRING_MS, to)
  const mayLastLongEnough = ({ endsAt, phases }: Incident): boolean =>
    endsAt === null || endsAt >= from || phases.some((phase) => mayLastUntil(phase, from))
  const mayLieOnOne = (incident: Incident): boolean => {
    const isUnplacedHere = incident.service === null && incident.toldIn === reader.viewer.place
    return incident.slo !== null || isUnplacedHere || slos.some((slo) => countsOn(incident, slo, reader))
  }
  return asSeen(near.filter(mayLastLongEnough).filter(mayLieOnOne), reader)
}

/** The bad news that these incidents haven't caught up with, the latest last. */
export async function badNewsFor(reader: Reader, incidents: readonly Incident[]): Promise<BadNews[]> {
  if (incidents.length === 0) return []
  const stored = await reader.queries.badNews(reader.workspace)
  return unansweredNews(stored, incidents, reader)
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
  return { incidents, badNews: unansweredNews(stored, incidents, reader) }
}

/** The bad news that the viewer sees, and that is still worse than its incident, the latest last. */
function unansweredNews(all: readonly BadNews[], incidents: readonly Incident[], reader: Reader): BadNews[] {
  if (all.length === 0) return []
  const byId = new Map(incidents.map((incident) => [incident.id, incident]))
  const unanswered = all.flatMap((stored) => {
    const incident = byId.get(stored.incident)
    if (!incident || !seesNews(stored, incident, reader)) return []
    const news = inStepWith(incident, stored, reader.now)
    return isWorse(news, incident, reader.now) ? news : []
  })
  return unanswered.sort((a, b) => a.toldAt - b.toldAt)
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

/** The incident that a review's removed one was joined into, found by its times. A join from before 3.0 didn't store that. */
async function findJoinedByTimes(reader: Reader, review: string): Promise<Incident | undefined> {
  const [removed] = await findIncidents(reader, { review, isRemoved: true })
  const slo = removed && sloOf(removed, reader)
  if (!slo) return undefined
  const spells = removed.phases.map(openSpellOf)
  const near = await incidentsOn(reader, [slo], startOf(removed), startOf(removed) + 1)
  return near.find(({ phases }) => phases.length > 1 && liesWithin(spells, phases.map(openSpellOf)))
}

/** Like `loadReview`, but if a join has emptied the review, it loads the one that has its outage now. */
export async function loadFollowed(reader: Reader, id: string): Promise<SeenReview | undefined> {
  const seen = await loadReview(reader, id)
  if (!seen || seen.incidents.length + seen.entries.length > 0) return seen
  const successor = await reader.queries.successorOf(reader.workspace, id)
  const followed = successor === undefined ? undefined : await loadReview(reader, successor)
  if (followed?.incidents.length) return followed
  const joined = await findJoinedByTimes(reader, id)
  return joined ? loadReview(reader, joined.review) : seen
}

/** The review that the thread last worked on. Once the thread has forgotten that, it's the one that began there, or whose card it stands under. */
export async function threadReview(reader: Reader): Promise<SeenReview | undefined> {
  const { context, viewer, workspace, queries } = reader
  const { review: remembered } = context.thread
  if (remembered !== undefined) return remembered ? loadFollowed(reader, remembered) : undefined
  if (viewer.thread === undefined || context.asker.direct) return undefined
  const begun = await queries.find('review', { workspace, place: viewer.place, thread: viewer.thread })
  if (begun.length > 1) return undefined
  if (begun[0]) return loadFollowed(reader, begun[0].id)
  const id = await reader.store.use(cardQueue).reviewAbove(workspace, viewer.place, roomOf(context.asker))
  return id === undefined ? undefined : loadFollowed(reader, id)
}

/** The edit without the words that its reader may not read. */
export function withReadableEdit(edit: Edit, reader: Reader): Edit {
  if (edit.kind !== 'incident') return edit
  const { before, after } = edit
  return {
    ...edit,
    before: before && withReadableWords(before, reader),
    after: after && withReadableWords(after, reader),
  }
}

export type IncidentEdit = Edit<'incident'> & { readonly after: Incident }

/** An edit as the viewer sees it: an incident that comes into sight is new, and one that leaves it is removed. Undefined if they see neither version. */
export function asSeenBy(edit: Edit<'incident'>, reader: Reader): IncidentEdit | undefined {
  const seen = (version: Incident | null): Incident | null =>
    version && seesIncident(version, reader) ? withReadableWords(version, reader) : null
  const before = seen(edit.before)
  const after = seen(edit.after) ?? (before && { ...before, isRemoved: true })
  return after ? { kind: 'incident', before, after } : undefined
}

/**
 * An audit entry without the reason and the author that the viewer may not learn. The reason stays where the change was made. The author is
 * also known wherever the row's channel is read, since that got a notice. But only members learn who has made it in a closed place.
 */
export function withReadableAuthor<E extends Pick<AuditEntry, 'place' | 'madeIn' | 'person' | 'reason'>>(
  entry: E,
  { viewer }: Reader,
): E {
  if (entry.madeIn === hereOf(viewer) || mayRead(viewer, { place: entry.madeIn })) return entry
  if (!mayRead(viewer, { place: entry.place })) return { ...entry, reason: '', person: '' }
  const learnsAuthor = viewer.open.has(entry.madeIn) || (viewer.readsWorkspace && reachBeyond(viewer))
  return { ...entry, reason: '', person: learnsAuthor ? entry.person : '' }
}
