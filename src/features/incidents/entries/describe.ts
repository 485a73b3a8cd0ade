// Names and describes an entry for replies, buttons and JSON, so that it reads the same everywhere: "#3, action 1".

import { z } from 'zod'
import { type Call, defined, sloCall } from '../../../core/call.ts'
import { compact } from '../../../core/reply.ts'
import { mention } from '../../../lib/format/mentions.ts'
import { ownersOf } from '../../../lib/format/owners.ts'
import { listText } from '../../../lib/format/text.ts'
import type { Entry, Incident } from '../../../store/record.ts'
import { todayOf } from '../../../values/day.ts'
import { dueText } from '../../../values/due-day.ts'
import { dateOf } from '../../../values/time.ts'
import { isoText, shortTimeText } from '../../../values/time-text.ts'
import { incidentName } from '../../record/describe.ts'
import { entryTitle } from '../../record/entry-kinds.ts'
import { hereOf, inOrder, type Reader, type SeenReview, seesIncident } from '../../record/reader.ts'
import { type History, NO_HISTORY, slipOf, slipText } from '../actions/history.ts'

export const BY_ID = 'id:'

/** The value of `incident` for an action that has none. */
export const NO_INCIDENT = 'none'

export const namesNoIncident = ({ incident }: { readonly incident?: string | undefined }): boolean =>
  incident?.toLowerCase() === NO_INCIDENT

/** The value of `line` for a button. It means the same in any thread. */
export const entryRef = ({ id }: Pick<Entry, 'id'>): string => `${BY_ID}${id}`

export const entriesRef = (entries: readonly Entry[]): string => `${BY_ID}${entries.map(({ id }) => id).join(' ')}`

export const actionCall = (action: Entry, values: Readonly<Record<string, string | undefined>> = {}): Call =>
  sloCall('change-action', defined({ line: entryRef(action), ...values }))

/** The incidents of some entries' reviews, by the review's id. They include removed ones, and those that the viewer doesn't see. */
export type IncidentsByReview = ReadonlyMap<string, readonly Incident[]>

export async function loadIncidentsOf(
  entries: readonly Entry[],
  { queries, workspace }: Pick<Reader, 'queries' | 'workspace'>,
): Promise<IncidentsByReview> {
  const reviews = [...new Set(entries.map(({ review }) => review))]
  const incidents = reviews.length > 0 ? await queries.find('incident', { workspace, review: reviews }) : []
  return Map.groupBy(inOrder(incidents), ({ review }) => review)
}

export const seenIncidentsOf = ({ review }: Entry, incidents: IncidentsByReview, reader: Reader): Incident[] =>
  (incidents.get(review) ?? []).filter((incident) => !incident.isRemoved && seesIncident(incident, reader))

/** The first incident of each service, and the channel's own before the others. A review is as much one team's as another's. */
export function onePerService(incidents: readonly Incident[], reader: Reader): Incident[] {
  const isOwn = ({ place }: Incident): number => Number(place === reader.viewer.place)
  const byService = Map.groupBy(incidents, ({ slo, service }) => slo ?? service)
  return [...byService.values()].flatMap(([first]) => first ?? []).sort((a, b) => isOwn(b) - isOwn(a))
}

/** "#3" for the channel's own, and "#3 on search and #4 on api" for other teams'. Empty if the viewer sees no incident of its review. */
export function incidentLabel(entry: Entry, incidents: IncidentsByReview, reader: Reader): string {
  const seen = seenIncidentsOf(entry, incidents, reader)
  const own = seen.find(({ place }) => place === reader.viewer.place || place === hereOf(reader.viewer))
  if (own) return `#${own.number}`
  return listText(onePerService(seen, reader).map((incident) => incidentName(incident, reader)))
}

/** Such as "#3, action 1". */
export function entryName(entry: Entry, incidents: IncidentsByReview, reader: Reader): string {
  const incident = incidentLabel(entry, incidents, reader)
  return `${incident && `${incident}, `}${entryTitle(entry.kind).toLowerCase()} ${entry.number}`
}

/** False for a review that a thread has begun, but in which the viewer sees nothing. */
export const hasContent = ({ incidents, entries }: SeenReview): boolean => incidents.length + entries.length > 0

export const entryFields = z.strictObject({
  kind: z.string(),
  number: z.number(),
  text: z.string(),
  at: z.string().optional(),
  role: z.string().optional(),
  done: z.boolean().optional(),
  /** The first of its owners. */
  owner: z.string().optional(),
  owners: z.array(z.string()).optional(),
  due: z.string().optional(),
  /** Only of an action that has had another day. */
  firstDue: z.string().optional(),
  moves: z.number().optional(),
  ticket: z.string().optional(),
})
type EntryJson = z.infer<typeof entryFields>

export function ownersJson(entry: Pick<Entry, 'owner'>): Pick<EntryJson, 'owner' | 'owners'> {
  const [owner, ...others] = ownersOf(entry)
  return owner === undefined ? {} : { owner, owners: [owner, ...others] }
}

export function entryJson({ kind, number, text, happenedAt, role, isDone, owner, due, ticket }: Entry): EntryJson {
  return {
    kind,
    number,
    text,
    ...(happenedAt !== null && { at: isoText(happenedAt) }),
    ...(role !== null && { role }),
    ...(kind === 'action' && { done: isDone }),
    ...ownersJson({ owner }),
    ...(due !== null && { due }),
    ...(ticket !== null && { ticket }),
  }
}

export const entriesJson = (entries: readonly Entry[], history: History): EntryJson[] =>
  entries.map((entry) => ({ ...entryJson(entry), ...slipOf(entry, history) }))

type Timed = Pick<Reader, 'clock'>

export const isOpenAction = ({ kind, isDone }: Entry): boolean => kind === 'action' && !isDone

export const isOverdue = ({ due, isDone }: Entry, { clock }: Timed): boolean =>
  !isDone && due !== null && due < todayOf(clock).toString()

/** Such as "Ben, due Fri 12 Feb, first 5 Feb, moved once, OPS-412", or "no owner". */
export function actionState(action: Entry, reader: Timed, history = NO_HISTORY): string {
  const { owner, due, ticket, isDone } = action
  if (isDone) return compact([owner, 'done', ticket]).join(', ')
  const slip = slipText(action, history)
  const day = due && `${isOverdue(action, reader) ? 'overdue since' : 'due'} ${dueText(due, reader.clock)}`
  return compact([owner ?? 'no owner', day ?? (slip && 'no due day'), slip, ticket]).join(', ')
}

/** Its words without its kind. An event has its time in front, and an action its state behind. */
export function entryText(entry: Entry, reader: Timed, history = NO_HISTORY): string {
  if (entry.kind === 'action') return `${entry.text} (${actionState(entry, reader, history)})`
  if (entry.kind !== 'timeline' || entry.happenedAt === null) return entry.text
  return `${shortTimeText(entry.happenedAt, reader.clock)} ${entry.text}`
}

/** Who made a decision and when, such as "Kai, 6 May 2027". One that a model found without an author only has its day. */
export function decidedText({ author, setBy, reading, happenedAt, addedAt }: Entry, { clock }: Timed): string {
  const who = author ?? (reading === null && setBy !== '' && mention(setBy))
  const day = dateOf(happenedAt ?? addedAt, clock.zone).toLocaleString('en-GB', { dateStyle: 'long' })
  return compact([who, day]).join(', ')
}
