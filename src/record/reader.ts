// Reads the record for one asker, and only gives them what they may see. docs/privacy.md has the rules as a table.

import { seesPublished } from '../core/access/checks.ts'
import { mayRead, maySee, OPEN } from '../core/access/rules.ts'
import { type Viewer, viewerOf } from '../core/access/viewer.ts'
import { roomOf } from '../core/asker.ts'
import type { Context } from '../core/context.ts'
import { isIncidentChannel } from '../core/platform/history.ts'
import { describeChannels, isInternalAndPublic } from '../core/platform/watching.ts'
import type { Clock } from '../core/read/values.ts'
import type { SharedReviews } from '../store/audience.ts'
import { cardQueue } from '../store/card-queue.ts'
import { sourcesOf } from '../store/line-sources.ts'
import type { Incident, Line, Origin, Review, Suggestion } from '../store/record.ts'
import { type Ms, NO_TEXT_FIELDS, type SloRow } from '../store/schema.ts'
import type { Store } from '../store/store.ts'
import { clockOf } from '../values/asker-zone.ts'
import { isCalled, readableBy } from '../values/slo-names.ts'
import { type Filter, type RecordQueries, recordQueries } from './queries.ts'
import { liesWithin, startOf, widestOf } from './size.ts'
import { rebased } from './suggested.ts'

export type ReadContext = Pick<
  Context,
  'asker' | 'store' | 'thread' | 'prometheus' | 'channels' | 'screen' | 'threadLines'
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

export async function openReader<C extends ReadContext>(context: C): Promise<Reader<C>> {
  const { asker } = context
  const viewer = viewerOf(asker)
  const store = await context.store()
  const queries = store.use(recordQueries)
  const [storedSlos, clock] = await Promise.all([queries.slos(viewer.workspace, viewer.place), clockOf(context)])
  const { workspace, now } = asker
  const slos = readableBy(asker, storedSlos)
  return { context, viewer, workspace, clock, now: now.epochMilliseconds, store, queries, slos, storedSlos }
}

/** The same reader with the reviews that other teams share. The platform is asked each time, so sharing pauses once a channel turns private. */
export async function withSharedReviews<R extends Reader>(reader: R): Promise<R> {
  const { context, viewer, workspace, slos, queries } = reader
  const others = [...new Set(slos.map(({ place }) => place))].filter((place) => place !== viewer.place)
  const rows = others.length > 0 ? await queries.find('sharing', { workspace, place: others }) : []
  if (rows.length === 0 || !(await seesPublished(context.asker))) return reader
  const places = new Set(rows.map(({ place, source }) => source || place))
  const facts = await describeChannels(context.channels, workspace, [...places])
  const sharing = new Map<string, SharedReviews>()
  for (const [team, ofTeam] of Map.groupBy(rows, ({ place }) => place)) {
    if (ofTeam.every(({ source }) => source) || !isInternalAndPublic(facts.get(team))) continue
    const withheld = ofTeam.filter(
      ({ source, isTold }) => source && !(isTold && isInternalAndPublic(facts.get(source))),
    )
    sharing.set(team, { unconfirmed: new Set(), withheld: withheld.map(({ source }) => source) })
  }
  return { ...reader, viewer: { ...viewer, sharing } }
}

/** The same reader with what the private channels of these SLOs haven't logged, if they're open and their incidents are handled here. */
export async function withHandledTeams<R extends Reader>(reader: R, slos: readonly SloRow[]): Promise<R> {
  const { context, viewer, workspace, queries } = reader
  const teams = slos.filter(({ place, shared }) => place !== viewer.place && shared === OPEN).map(({ place }) => place)
  if (teams.length === 0 || viewer.isPrivate) return reader
  const here = await context.asker.channelReader?.describe(viewer.place, true)
  const handlesFor = here && isIncidentChannel(here.name) ? teams : await queries.watchersOf(workspace, viewer.place)
  return { ...reader, viewer: { ...viewer, handlesFor } }
}

/** The channel, or else the private thread, that the viewer is in. */
export const hereOf = ({ place, thread, isPrivate }: Viewer): string => (isPrivate && thread ? thread : place)

export const sloOf = ({ slo: id }: Pick<Incident, 'slo'>, { slos }: Reader): SloRow | undefined =>
  slos.find((slo) => slo.id === id)

/** Whether the viewer sees something that isn't logged, by where it was told. */
function seesTold({ toldIn, thread, audience }: Origin, slo: SloRow | undefined, viewer: Viewer): boolean {
  if (audience === 'thread') return viewer.place === toldIn && viewer.thread === thread
  if (slo?.place === toldIn && viewer.place !== toldIn && maySee(viewer, { slo }) === 'review') return true
  if (viewer.isPrivate) return false
  if (viewer.place === toldIn) return true
  const isKnownHere = audience === 'public' || (slo?.place === toldIn && viewer.handlesFor?.includes(toldIn) === true)
  return isKnownHere && slo !== undefined && (viewer.place === slo.place || slo.shared === OPEN)
}

/** A guest has told it, and it only counts in its own thread. */
export const isGuests = ({ toldBy, audience, isLogged }: Incident): boolean =>
  toldBy === 'guest' && audience === 'thread' && !isLogged

export function seesIncident(incident: Incident, reader: Reader): boolean {
  const slo = sloOf(incident, reader)
  if (incident.slo !== null && !slo) return false
  return incident.isLogged || seesTold(incident, slo, reader.viewer)
}

/** Other channels only get the figures of an unconfirmed incident, unless its team shares its reviews. */
export function seesOnlyFigures(incident: Incident, reader: Reader): boolean {
  const { viewer } = reader
  if (incident.isLogged || viewer.place === incident.toldIn || viewer.place === incident.place) return false
  const slo = sloOf(incident, reader)
  return !(slo?.place === incident.toldIn && maySee(viewer, { slo }) === 'review')
}

const figuresOnly = (incident: Incident): Incident => ({ ...incident, note: '', ...NO_TEXT_FIELDS })

/** Those that the viewer may see, as far as they may, in order. */
export const asSeen = (incidents: readonly Incident[], reader: Reader): Incident[] =>
  inOrder(
    incidents
      .filter((each) => seesIncident(each, reader))
      .map((each) => (seesOnlyFigures(each, reader) ? figuresOnly(each) : each)),
  )

export const seesSuggestion = (suggestion: Suggestion, incident: Incident, reader: Reader): boolean =>
  seesTold(suggestion, sloOf(incident, reader), reader.viewer)

/** By their starts. Of two that start together, the one that was told first comes first. */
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

/** Whether an incident without an SLO counts on one: it names no service, or its channel has saved that one's SLO since. */
export const isNamedFor = ({ toldIn, service }: Incident, slo: SloRow): boolean =>
  service === null || (toldIn === slo.place && isCalled(slo, service))

async function findOn(reader: Reader, slos: readonly SloRow[], from: Ms, to: Ms): Promise<Incident[]> {
  const ids = slos.map(({ id }) => id)
  const all = await reader.queries.incidentsOn(reader.viewer, ids, from, to)
  return all.filter((each) => each.slo !== null || slos.some((slo) => isNamedFor(each, slo)))
}

/** The incidents that may lie on these SLOs between two times, in order. */
export const incidentsOn = async (reader: Reader, slos: readonly SloRow[], from: Ms, to: Ms): Promise<Incident[]> =>
  asSeen(await findOn(reader, slos, from, to), reader)

/** Like `incidentsOn`, with the figures of what another team's public channel has without an SLO, since that may be on its open ones. */
export async function incidentsToCount(reader: Reader, slos: readonly SloRow[], from: Ms, to: Ms): Promise<Incident[]> {
  const { context, viewer, workspace } = reader
  const all = await findOn(reader, slos, from, to)
  const mayCount = (each: Incident): boolean =>
    each.slo === null &&
    each.audience === 'place' &&
    each.toldIn !== viewer.place &&
    slos.some(
      (slo) =>
        slo.place === each.toldIn && isNamedFor(each, slo) && seesTold({ ...each, audience: 'public' }, slo, viewer),
    )
  const ofTeams = all.filter(mayCount)
  const facts = await describeChannels(context.channels, workspace, [...new Set(ofTeams.map(({ toldIn }) => toldIn))])
  const known = ofTeams
    .filter(({ toldIn }) => facts.get(toldIn)?.isPrivate === false || viewer.handlesFor?.includes(toldIn))
    .map(figuresOnly)
  return known.length > 0 ? inOrder([...asSeen(all, reader), ...known]) : asSeen(all, reader)
}

/** The suggestions for these incidents, the latest last. Each has the figures that its Yes would give the incident now. */
export async function suggestionsFor(reader: Reader, incidents: readonly Incident[]): Promise<Suggestion[]> {
  const all = incidents.length > 0 ? await reader.queries.suggestions(reader.workspace) : []
  const byId = new Map(all.length > 0 ? incidents.map((each) => [each.id, each]) : [])
  const seen = all.flatMap((suggestion) => {
    const incident = byId.get(suggestion.incident)
    return incident && seesSuggestion(suggestion, incident, reader) ? rebased(suggestion, incident, reader.now) : []
  })
  return seen.sort((a, b) => a.toldAt - b.toldAt)
}

/** The channels that a line belongs to. */
export const teamsOf = ({ place, teams }: Pick<Line, 'place' | 'teams'>): string[] =>
  teams ? [place, ...teams.trim().split(' ')] : [place]

/** Whether a member of its channel has handed it to the teams that the outage hit. */
export const isHandedOver = ({ place, teams }: Pick<Line, 'place' | 'teams'>): boolean =>
  teams?.includes(` ${place} `) === true

/** Whether the line is this channel's to reword or publish. One that was only shared with it, or handed to it, isn't. */
export const isOwnLine = (line: Line, reader: Reader): boolean =>
  (isHandedOver(line) ? [line.place] : teamsOf(line)).includes(reader.viewer.place) && isLineFromHere(line, reader)

/** Whether the line was written where the viewer is, or shared with their channel. */
export const isLineFromHere = (line: Line, { viewer }: Reader): boolean =>
  mayRead({ ...viewer, sharing: undefined }, line) ||
  (!viewer.isPrivate && line.privateTo === null && teamsOf(line).includes(viewer.place))

/** @param incidents all of its review, since one on an SLO of the team that isn't shared keeps the lines at home */
export function isSharedBy(
  team: string,
  line: Pick<Line, 'privateTo' | 'kind' | 'reading'>,
  incidents: readonly Incident[],
  reader: Reader,
): boolean {
  const shared = reader.viewer.sharing?.get(team)
  if (!shared || line.privateTo !== null || line.kind === 'unsorted') return false
  if (sourcesOf(line).some(({ place = '' }) => shared.withheld.includes(place))) return false
  const ofTeam = incidents.filter(({ place, slo }) => place === team && slo !== null)
  return ofTeam.length > 0 && ofTeam.every((each) => sloOf(each, reader) && seesIncident(each, reader))
}

/** The lines that fit a filter and aren't dropped, by their kinds' numbers. It takes two queries at most. */
export async function findLines(reader: Reader, filter: Omit<Filter<'line'>, 'workspace'>): Promise<Line[]> {
  const { viewer, workspace, queries } = reader
  const places = [viewer.place, ...(viewer.sharing?.keys() ?? [])] as const
  const all = await queries.lines(places, { workspace, isRemoved: false, ...filter })
  const others = new Set(all.flatMap((line) => (isLineFromHere(line, reader) ? [] : line.review)))
  const incidents =
    viewer.sharing && others.size > 0
      ? await queries.find('incident', { workspace, review: [...others], isRemoved: false })
      : []
  const byReview = Map.groupBy(incidents, ({ review }) => review)
  const isShared = (line: Line): boolean =>
    teamsOf(line).some((team) => isSharedBy(team, line, byReview.get(line.review) ?? [], reader))
  return all.filter((line) => isLineFromHere(line, reader) || isShared(line)).sort((a, b) => a.number - b.number)
}

/** The ids of the reviews that may have a note or a line of these kinds that fits. The viewer may not be allowed to read that text. */
export async function reviewsWith(
  reader: Reader,
  kind: readonly Line['kind'][],
  fits: (text: string) => boolean,
): Promise<string[]> {
  const { viewer, workspace, queries, slos } = reader
  const places = [viewer.place, ...(viewer.sharing?.keys() ?? [])] as const
  const texts = await queries.texts(
    places,
    { workspace, isRemoved: false, kind },
    slos.map(({ id }) => id),
  )
  return [...new Set(texts.filter(({ text }) => fits(text)).map(({ review }) => review))]
}

/** A review with as much of it as the viewer may see. */
export interface SeenReview {
  readonly review: Review
  readonly incidents: readonly Incident[]
  readonly lines: readonly Line[]
}

export async function loadReview(reader: Reader, id: string): Promise<SeenReview | undefined> {
  const [[review], incidents, lines] = await Promise.all([
    reader.queries.find('review', { workspace: reader.workspace, id }),
    findIncidents(reader, { review: id }),
    findLines(reader, { review: id }),
  ])
  return review && { review, incidents, lines }
}

/** A review whose incident was joined with another one is empty, so its thread goes on with the one that now has those times. */
async function loadFollowed(reader: Reader, id: string): Promise<SeenReview | undefined> {
  const seen = await loadReview(reader, id)
  if (!seen || seen.incidents.length + seen.lines.length > 0) return seen
  const [gone] = await findIncidents(reader, { review: id, isRemoved: true })
  const slo = gone && sloOf(gone, reader)
  if (!slo) return seen
  const spells = gone.phases.map(widestOf)
  const near = await incidentsOn(reader, [slo], startOf(gone), startOf(gone) + 1)
  const kept = near.find(({ phases }) => phases.length > 1 && liesWithin(spells, phases.map(widestOf)))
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
