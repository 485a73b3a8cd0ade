// Loads the SLOs, outages and entries that some messages may be about, and puts them as a reading shows them to the model.

import { isFromHere } from '../../core/access/rules.ts'
import type { Viewer } from '../../core/access/viewer.ts'
import { latestOf } from '../../features/incidents/detection.ts'
import { mayBeForIncidents } from '../../features/record/other-teams.ts'
import {
  asSeen,
  badNewsFor,
  findEntries,
  findIncidents,
  incidentsOn,
  inOrder,
  type Reader,
} from '../../features/record/reader.ts'
import { isRunning, mayOverlap, startOf } from '../../features/record/size.ts'
import { ownSlos } from '../../features/slos/choose.ts'
import { distinctRows } from '../../lib/lists.ts'
import { filledFields } from '../../store/incident-fields.ts'
import type { AuditEntry, BadNews, Entry, Figures, Incident } from '../../store/record.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import { DAY_MS } from '../../values/time.ts'
import type { Clock } from '../../values/types.ts'
import { slosNamedIn } from '../names.ts'
import { RECORD_DAYS, type ReadEntry, type ReadOutage } from './reading/items.ts'
import { minuteText } from './reading/phases.ts'
import { type ShownRecord, takeWithin } from './reading/request.ts'

interface Around {
  /** When the conversation began. */
  readonly since: Ms
  /** The reviews that it's known to be about, however old they are. */
  readonly reviews: readonly string[]
  /** Its words. */
  readonly text?: string | undefined
}

/** No request has room for more. */
const MOST = { nameCharacters: 2000, ofFocus: 120, running: 10, possiblySame: 4, others: 30, actions: 100 }
const NEAR_MS = 3 * DAY_MS
const JUST_ENDED_MS = DAY_MS / 8

/** The incidents of the last weeks and of the time around `since`, in order: those on these SLOs, removed or not, and this channel's without an SLO. */
async function loadRecent(slos: readonly SloRow[], since: Ms, reader: Reader): Promise<Incident[]> {
  const { queries, workspace, viewer, now } = reader
  const from = Math.min(now - RECORD_DAYS * DAY_MS, since - NEAR_MS)
  const [onSlos, withoutSlo, removed] = await Promise.all([
    incidentsOn(reader, slos, from, now + DAY_MS),
    queries.find('incident', { workspace, toldIn: viewer.place, slo: null }),
    queries.find('incident', { workspace, slo: slos.map(({ id }) => id), isRemoved: true }),
  ])
  const others = asSeen([...withoutSlo, ...removed], reader).filter(
    ({ endsAt, expiresAt }) => (endsAt ?? now) >= from && (expiresAt ?? Infinity) > now,
  )
  return inOrder(distinctRows([...onSlos, ...others]))
}

/** The open actions of any age that messages may call done: those on these SLOs, and those that were written in this channel. */
async function loadOpenActions(slos: readonly SloRow[], reader: Reader): Promise<Entry[]> {
  const incidents = await findIncidents(reader, { slo: slos.map(({ id }) => id) })
  const review = [...new Set(incidents.map((incident) => incident.review))]
  const lists = await Promise.all([
    findEntries(reader, { kind: 'action', isDone: false, review }),
    findEntries(reader, { kind: 'action', isDone: false, place: reader.viewer.place }),
  ])
  return distinctRows(lists.flatMap((entries) => entries.sort((a, b) => b.addedAt - a.addedAt))).slice(
    0,
    MOST.actions,
  )
}

const isNear = (incident: Incident, since: Ms): boolean => Math.abs(startOf(incident) - since) <= NEAR_MS

/** Picks up to `most` incidents: first those within three days of `since`, and then the others, each with the latest first. */
function pickNearest(incidents: readonly Incident[], since: Ms, most: number): Incident[] {
  const latest = incidents.toReversed()
  const near = latest.filter((incident) => isNear(incident, since))
  return [...new Set([...near, ...latest])].slice(0, most)
}

/** Picks other teams' outages that may be the same as one here: they have just ended, or overlap with a recent one of this channel. */
function pickPossiblySame(others: readonly Incident[], ofChannel: readonly Incident[], since: Ms): Incident[] {
  const recent = ofChannel.filter((incident) => isNear(incident, since))
  const mayBeSame = (other: Incident): boolean =>
    (other.endsAt ?? other.toldAt) >= since - JUST_ENDED_MS ||
    recent.some((incident) => incident.review !== other.review && mayOverlap(incident, other))
  return others.filter((other) => isNear(other, since) && mayBeSame(other)).slice(-MOST.possiblySame)
}

/** Picks the SLOs, incidents and open actions for a request. The channel's own and named SLOs come first, then failing ones, then recent outages. */
async function loadRelevant(all: readonly SloRow[], { since, reviews, text = '' }: Around, reader: Reader) {
  const { viewer } = reader
  const channelSlos = ownSlos({ slos: all, viewer })
  const focus = [...new Set([...slosNamedIn(text, all), ...channelSlos])]
  const [incidents, known, actions] = await Promise.all([
    loadRecent(all, since, reader),
    findIncidents(reader, { review: reviews }),
    loadOpenActions(focus, reader),
  ])
  const isOfFocus = ({ slo, toldIn }: Incident): boolean =>
    slo === null ? toldIn === viewer.place : focus.some(({ id }) => id === slo)
  const removed = incidents.filter(({ isRemoved }) => isRemoved)
  const ofFocus = incidents.filter((incident) => !incident.isRemoved && isOfFocus(incident))
  const others = incidents.filter((incident) => !incident.isRemoved && !isOfFocus(incident))
  // A team's request mustn't grow with the other teams.
  const othersToShow = others.filter(({ toldIn }) => channelSlos.length === 0 || toldIn === viewer.place)
  const recent = distinctRows([
    ...known,
    ...pickNearest(ofFocus, since, MOST.ofFocus),
    ...others.filter(isRunning).slice(-MOST.running),
    ...pickPossiblySame(others, ofFocus, since),
    ...pickNearest(othersToShow, since, MOST.others),
  ])
  const slosWithOutages = [...recent, ...others.toReversed()].flatMap(
    ({ slo }) => all.find(({ id }) => id === slo) ?? [],
  )
  const leftOut = distinctRows([...recent, ...ofFocus, ...others]).length - recent.length
  const slos = takeWithin(
    [...new Set([...focus, ...slosWithOutages, ...all])],
    MOST.nameCharacters,
    ({ name }) => name.length + ', '.length,
  )
  return { slos, recent, removed, actions, leftOut }
}

export interface RelevantRecord {
  /** Those whose outages the model looks for. */
  readonly slos: readonly SloRow[]
  /** The one that an outage here is on if nobody names another. */
  readonly usualSlo?: SloRow | undefined
  /** In order, with the removed ones, whose time no reading may bring back. */
  readonly incidents: readonly Incident[]
  /** Those of any age whose numbers the messages have. The model isn't shown them. */
  readonly numbered: readonly Incident[]
  readonly badNews: readonly BadNews[]
  /** With the dropped ones. */
  readonly entries: readonly Entry[]
  /** What the log has of those incidents and their bad news. */
  readonly auditEntries: readonly AuditEntry[]
  readonly relevance: ShownRecord['relevance']
}

/** The SLO that an outage here is on if nobody names one: the channel's only one, or in an incident channel the only one that it sees. */
function usualSloOf(slos: readonly SloRow[], { viewer }: Reader): SloRow | undefined {
  const own = ownSlos({ slos, viewer })
  const meant = own.length === 0 && mayBeForIncidents({ viewer }) ? slos : own
  return meant.length === 1 ? meant[0] : undefined
}

const MOST_NUMBERS = 20

/** The incidents that a text names, as in "same as #14". */
async function loadNumbered(text: string, reader: Reader): Promise<Incident[]> {
  const number = [...new Set(text.match(/(?<=#)\d{1,7}\b/g))].slice(-MOST_NUMBERS).map(Number)
  return number.length > 0 ? findIncidents(reader, { number }) : []
}

/**
 * Loads the part of the record that a conversation may be about: its SLOs and incidents, with their entries, bad news and log.
 * @param all the SLOs that the messages may count on
 */
export async function loadRelevantRecord(reader: Reader, around: Around, all = reader.slos): Promise<RelevantRecord> {
  const { queries, workspace } = reader
  const { slos, recent, removed, actions, leftOut } = await loadRelevant(all, around, reader)
  const review = [...new Set([...around.reviews, ...[...recent, ...actions].map((each) => each.review)])]
  const incidents = inOrder(distinctRows([...recent, ...removed, ...(await findIncidents(reader, { review }))]))
  const [kept, dropped, badNews, auditEntries, numbered] = await Promise.all([
    findEntries(reader, { review }),
    findEntries(reader, { review, isRemoved: true }),
    badNewsFor(reader, incidents),
    queries.find('entry', { workspace, incident: incidents.map(({ id }) => id), isWaiting: false }),
    loadNumbered(around.text ?? '', reader),
  ])
  const relevance = { order: recent.map(({ id }) => id), leftOut }
  return {
    slos,
    usualSlo: usualSloOf(all, reader),
    incidents,
    numbered,
    badNews,
    entries: [...kept, ...dropped],
    auditEntries,
    relevance,
  }
}

/** Beside guests or another company, the model gets the figures that it needs for counting, but nobody's words from elsewhere. */
export const withEntriesFromHere = (record: RelevantRecord, viewer: Viewer): RelevantRecord => ({
  ...record,
  entries: record.entries.filter((entry) => isFromHere(viewer, entry)),
})

/** Whether a model wrote an incident's figures, and nobody has logged or excluded it since. A reading may only change those. */
export const isFromReading = ({ toldBy, isLogged, counts }: Incident): boolean =>
  toldBy === 'model' && !isLogged && counts !== 'excluded'

/** When the incident last changed, or somebody answered bad news about it. */
export function changedAt({ id, toldAt }: Incident, { auditEntries }: RelevantRecord): Ms {
  const changes = auditEntries.filter(({ incident, act }) => incident === id && act !== 'suggest')
  return Math.max(toldAt, ...changes.map(({ at }) => at))
}

/** The figures that new messages build on. For people's incident that's its latest bad news, which would otherwise be lost or found again. */
export function latestFigures(incident: Incident, { badNews }: RelevantRecord): Figures {
  const news = isFromReading(incident) ? undefined : badNews.findLast((news) => news.incident === incident.id)
  return figuresOnly(news ?? incident)
}

export const figuresOnly = ({ phases, failed, counts }: Figures): Figures => ({ phases, failed, counts })

/** What the model is told beside an incident that people have excluded or confirmed. */
function remarkOn(incident: Incident, record: RelevantRecord, { zone }: Clock): string | undefined {
  if (incident.counts === 'excluded') return "only give it if there's new trouble"
  return isFromReading(incident)
    ? undefined
    : `confirmed by people as of ${minuteText(changedAt(incident, record), zone)}`
}

/** A stored incident in the shape in which the model sees and returns outages. */
export function outageOf(incident: Incident, record: RelevantRecord, clock: Clock): ReadOutage {
  const { id, review, slo, service } = incident
  const first = record.incidents.find((incident) => incident.review === review && !incident.isRemoved)
  const field = (kind: Entry['kind']): Entry | undefined =>
    latestOf(record.entries.filter((entry) => entry.review === review && entry.kind === kind && !entry.isRemoved))
  return {
    ...latestFigures(incident, record),
    id,
    slo: record.slos.find((each) => each.id === slo)?.name ?? '',
    service: service ?? undefined,
    with: first && first.slo !== slo ? first.id : undefined,
    title: field('title')?.text,
    detected: field('detected')?.happenedAt ?? undefined,
    ...filledFields(incident),
    remark: remarkOn(incident, record, clock),
    sources: [],
  }
}

const UNSHOWN: readonly Entry['kind'][] = ['title', 'detected', 'repeats', 'unsorted']

function asReadEntry(entry: Entry, outage: string): ReadEntry {
  const { id, kind, text, happenedAt, owner, due, ticket, isDone, isWorded } = entry
  const action = kind === 'action' && { action: { owner, due, ticket, done: isDone ? (1 as const) : (0 as const) } }
  return { id, outage, kind, text, happenedAt, isWorded, ...action, author: '', at: 0, sources: [] }
}

/**
 * Converts the record to the outages and entries that the model sees, without the removed ones.
 * @param review the one that the messages have been about so far
 */
export function shownRecord(record: RelevantRecord, clock: Clock, review?: string): ShownRecord {
  const isShown = ({ slo, isRemoved }: Incident): boolean =>
    !isRemoved && (slo === null || record.slos.some(({ id }) => id === slo))
  const incidents = record.incidents.filter(isShown)
  const firstOf = (id: string): string => incidents.find((incident) => incident.review === id)?.id ?? ''
  return {
    slos: record.slos.map(({ name }) => name),
    sloRows: record.slos,
    relevance: record.relevance,
    about: incidents.findLast((incident) => incident.review === review)?.id,
    outages: incidents.map((incident) => outageOf(incident, record, clock)),
    entries: record.entries
      .filter(({ kind, isRemoved }) => !isRemoved && !UNSHOWN.includes(kind))
      .map((entry) => asReadEntry(entry, firstOf(entry.review))),
  }
}
