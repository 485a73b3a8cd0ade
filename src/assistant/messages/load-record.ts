// Loads the part of the record that some messages may be about, and puts it as a reading shows it to the model.

import { isFromHere } from '../../core/access/rules.ts'
import type { Viewer } from '../../core/access/viewer.ts'
import { latestOf } from '../../features/incidents/detection.ts'
import { mayBeForIncidents } from '../../features/record/other-teams.ts'
import { badNewsFor, findEntries, findIncidents, inOrder, type Reader } from '../../features/record/reader.ts'
import { ownSlos } from '../../features/slos/choose.ts'
import { filledFields } from '../../store/incident-fields.ts'
import type { AuditEntry, BadNews, Entry, Figures, Incident } from '../../store/record.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import type { Clock } from '../../values/types.ts'
import type { Findings, ReadEntry, ReadOutage } from './reading/items.ts'
import { minuteText } from './reading/phases.ts'
import type { Shown } from './reading/request.ts'
import { type Around, distinctRows, loadRelevant } from './relevant.ts'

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
  readonly relevance?: Shown['relevance']
}

/** Seeing a single SLO doesn't make it a channel's, unless that's for incidents. */
function usualSloOf(slos: readonly SloRow[], { viewer }: Reader): SloRow | undefined {
  const own = ownSlos({ slos, viewer })
  const meant = own.length === 0 && mayBeForIncidents({ viewer }) ? slos : own
  return meant.length === 1 ? meant[0] : undefined
}

const MOST_NUMBERS = 20

async function loadNumbered(text: string, reader: Reader): Promise<Incident[]> {
  const number = [...new Set(text.match(/(?<=#)\d{1,7}\b/g))].slice(-MOST_NUMBERS).map(Number)
  return number.length > 0 ? findIncidents(reader, { number }) : []
}

/** @param all the SLOs that the messages may count on */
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

/** A reading may only change the figures that a reading has written. */
export const isReadings = ({ toldBy, isLogged, counts }: Incident): boolean =>
  toldBy === 'model' && !isLogged && counts !== 'excluded'

/** When the incident last changed, or somebody answered bad news about it. */
export function changedAt({ id, toldAt }: Incident, { auditEntries }: RelevantRecord): Ms {
  const own = auditEntries.filter(({ incident, act }) => incident === id && act !== 'suggest')
  return Math.max(toldAt, ...own.map(({ at }) => at))
}

/** The figures that new messages build on. For people's incident that's its latest bad news, which would otherwise be lost or found again. */
export function latestFigures(incident: Incident, { badNews }: RelevantRecord): Figures {
  const news = isReadings(incident) ? undefined : badNews.findLast((each) => each.incident === incident.id)
  const { phases, failed, counts } = news ?? incident
  return { phases, failed, counts }
}

function remarkOn(incident: Incident, record: RelevantRecord, { zone }: Clock): string | undefined {
  if (incident.counts === 'excluded') return "only give it if there's new trouble"
  return isReadings(incident) ? undefined : `confirmed by people as of ${minuteText(changedAt(incident, record), zone)}`
}

export function outageOf(incident: Incident, record: RelevantRecord, clock: Clock): ReadOutage {
  const { id, review, slo, service } = incident
  const first = record.incidents.find((each) => each.review === review && !each.isRemoved)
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
  return { id, outage, kind, text, happenedAt, isWorded, ...action, author: '', at: 0, isTicked: true, sources: [] }
}

/** @param review the one that the messages have been about so far */
export function shownRecord(
  record: RelevantRecord,
  clock: Clock,
  review?: string,
): Findings & Pick<Shown, 'slos' | 'sloRows' | 'relevance'> {
  const isShown = ({ slo, isRemoved }: Incident): boolean =>
    !isRemoved && (slo === null || record.slos.some(({ id }) => id === slo))
  const incidents = record.incidents.filter(isShown)
  const firstOf = (id: string): string => incidents.find((each) => each.review === id)?.id ?? ''
  return {
    slos: record.slos.map(({ name }) => name),
    sloRows: record.slos,
    relevance: record.relevance,
    about: incidents.findLast((each) => each.review === review)?.id,
    outages: incidents.map((each) => outageOf(each, record, clock)),
    entries: record.entries
      .filter(({ kind, isRemoved }) => !isRemoved && !UNSHOWN.includes(kind))
      .map((entry) => asReadEntry(entry, firstOf(entry.review))),
  }
}
