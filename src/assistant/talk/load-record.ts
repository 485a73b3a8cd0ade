// Loads the part of the record that some talk may be about, and puts it as a reading shows it to the model.

import type { Clock } from '../../core/read/values.ts'
import {
  asSeen,
  findIncidents,
  findLines,
  incidentsOn,
  inOrder,
  type Reader,
  suggestionsFor,
} from '../../record/reader.ts'
import { startOf } from '../../record/size.ts'
import { slosForReading } from '../../slos/choose.ts'
import type { Entry, Incident, Line, Suggestion } from '../../store/record.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import { DAY_MS } from '../../values/time.ts'
import { toTalkFigures } from './figures.ts'
import type { Findings, TalkLine, TalkOutage } from './reading/items.ts'
import { minuteText } from './reading/phases.ts'
import { RECORD_DAYS, type Shown } from './reading/request.ts'

export interface TalkRecord {
  /** Those whose outages the model looks for. */
  readonly slos: readonly SloRow[]
  /** In order, with the removed ones, whose time no reading may bring back. */
  readonly incidents: readonly Incident[]
  readonly suggestions: readonly Suggestion[]
  /** With the dropped ones. */
  readonly lines: readonly Line[]
  /** What the log has of those incidents and their suggestions. */
  readonly entries: readonly Entry[]
}

export interface Around {
  /** When the talk began. */
  readonly since: Ms
  /** The reviews that it's known to be about, however old they are. */
  readonly reviews: readonly string[]
}

/** No request has room for more. */
const MOST_INCIDENTS = 120
const NEAR_MS = 3 * DAY_MS

export const distinctRows = <T extends { readonly id: string }>(rows: readonly T[]): T[] => [
  ...new Map(rows.map((row) => [row.id, row])).values(),
]

/** Talk may finish an action of any age, so the reviews with open actions belong to it too. */
export async function loadTalkRecord(
  reader: Reader,
  { since, reviews }: Around,
  slos = slosForReading(reader.slos, reader.viewer.place),
): Promise<TalkRecord> {
  const { queries, workspace, viewer, now } = reader
  const from = Math.min(now - RECORD_DAYS * DAY_MS, since - NEAR_MS)
  const [onSlos, withoutSlo, removed, actions] = await Promise.all([
    incidentsOn(reader, slos, from, now + DAY_MS),
    queries.find('incident', { workspace, toldIn: viewer.place, slo: null }),
    queries.find('incident', { workspace, slo: slos.map(({ id }) => id), isRemoved: true }),
    findLines(reader, { kind: 'action', isDone: false }),
  ])
  const others = asSeen([...withoutSlo, ...removed], reader).filter(
    ({ endsAt, expiresAt }) => (endsAt ?? now) >= from && (expiresAt ?? Infinity) > now,
  )
  const all = inOrder(distinctRows([...onSlos, ...others]))
  const nearby = all.filter((each) => Math.abs(startOf(each) - since) <= NEAR_MS)
  const named = await findIncidents(reader, { review: [...reviews, ...actions.map(({ review }) => review)] })
  const incidents = inOrder(distinctRows([...all.slice(-MOST_INCIDENTS), ...nearby.slice(-MOST_INCIDENTS), ...named]))
  const review = [...new Set([...reviews, ...incidents.map((each) => each.review)])]
  const [kept, dropped, suggestions, entries] = await Promise.all([
    findLines(reader, { review }),
    findLines(reader, { review, isRemoved: true }),
    suggestionsFor(reader, incidents),
    queries.find('entry', { workspace, incident: incidents.map(({ id }) => id), isWaiting: false }),
  ])
  return { slos, incidents, suggestions, lines: distinctRows([...kept, ...actions, ...dropped]), entries }
}

/** A reading may only change the figures that a reading has written. */
export const isReadings = ({ toldBy, isLogged, counts }: Incident): boolean =>
  toldBy === 'model' && !isLogged && counts !== 'excluded'

/** When the incident last changed, or somebody answered a suggestion for it. */
export function changedAt({ id, toldAt }: Incident, { entries }: TalkRecord): Ms {
  const own = entries.filter(({ incident, act }) => incident === id && act !== 'suggest')
  return Math.max(toldAt, ...own.map(({ at }) => at))
}

function remarkOn(incident: Incident, record: TalkRecord, { zone }: Clock): string | undefined {
  if (incident.counts === 'excluded') return "people don't count it, so only give it if there's new trouble"
  return isReadings(incident) ? undefined : `confirmed by people as of ${minuteText(changedAt(incident, record), zone)}`
}

export function outageOf(incident: Incident, record: TalkRecord, clock: Clock): TalkOutage {
  const { id, review, slo, service, severity, lead } = incident
  const first = record.incidents.find((each) => each.review === review && !each.isRemoved)
  const field = (kind: Line['kind']): Line | undefined =>
    record.lines.findLast((line) => line.review === review && line.kind === kind && !line.isRemoved)
  return {
    ...toTalkFigures(incident, clock),
    id,
    slo: record.slos.find((each) => each.id === slo)?.name ?? '',
    service: service ?? undefined,
    with: first && first.slo !== slo ? first.id : undefined,
    title: field('title')?.text,
    detected: field('detected')?.happenedAt ?? undefined,
    severity: severity ?? undefined,
    lead: lead ?? undefined,
    remark: remarkOn(incident, record, clock),
    sources: [],
    rough: [],
  }
}

const UNSHOWN: readonly Line['kind'][] = ['title', 'detected', 'unsorted']

function talkLine(line: Line, outage: string): TalkLine {
  const { id, kind, text, happenedAt, owner, due, ticket, isDone, isWorded } = line
  const action = kind === 'action' && { action: { owner, due, ticket, done: isDone ? (1 as const) : (0 as const) } }
  return { id, outage, kind, text, happenedAt, isWorded, ...action, author: '', at: 0, isTicked: true, sources: [] }
}

/** @param review the one that the talk has been about so far */
export function shownRecord(
  record: TalkRecord,
  clock: Clock,
  review?: string,
): Findings & Pick<Shown, 'slos' | 'sloRows'> {
  const isShown = ({ slo, isRemoved }: Incident): boolean =>
    !isRemoved && (slo === null || record.slos.some(({ id }) => id === slo))
  const incidents = record.incidents.filter(isShown)
  const firstOf = (id: string): string => incidents.find((each) => each.review === id)?.id ?? ''
  return {
    slos: record.slos.map(({ name }) => name),
    sloRows: record.slos,
    about: incidents.findLast((each) => each.review === review)?.id,
    outages: incidents.map((each) => outageOf(each, record, clock)),
    lines: record.lines
      .filter(({ kind, isRemoved }) => !isRemoved && !UNSHOWN.includes(kind))
      .map((line) => talkLine(line, firstOf(line.review))),
  }
}
