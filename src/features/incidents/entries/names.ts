// What replies and buttons call an entry, such as "#3, action 1".

import { type Call, defined, sloCall } from '../../../core/call.ts'
import { listText } from '../../../lib/format/text.ts'
import type { Entry, Incident } from '../../../store/record.ts'
import { incidentName } from '../../record/describe.ts'
import { entryTitle } from '../../record/entry-kinds.ts'
import { hereOf, inOrder, type Reader, seesIncident } from '../../record/reader.ts'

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
  const all = reviews.length > 0 ? await queries.find('incident', { workspace, review: reviews }) : []
  return Map.groupBy(inOrder(all), ({ review }) => review)
}

export const seenIncidentsOf = ({ review }: Entry, incidents: IncidentsByReview, reader: Reader): Incident[] =>
  (incidents.get(review) ?? []).filter((each) => !each.isRemoved && seesIncident(each, reader))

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
  return listText(onePerService(seen, reader).map((each) => incidentName(each, reader)))
}

/** Such as "#3, action 1". */
export function entryName(entry: Entry, incidents: IncidentsByReview, reader: Reader): string {
  const incident = incidentLabel(entry, incidents, reader)
  return `${incident && `${incident}, `}${entryTitle(entry.kind).toLowerCase()} ${entry.number}`
}
