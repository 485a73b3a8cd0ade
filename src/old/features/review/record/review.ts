// Reads the parts of a review's record, such as its services. The record is declared in src/old/declarations/domain/review.ts.
//
// `load.ts` reads the record, `edits.ts` changes it, `changes.ts` describes the changes, and `save.ts` stores them.

import type { IncidentKey } from '../../../../store/card-names.ts'
import type { DocumentLink } from '../../../../store/document-rows.ts'
import type { ReviewLine } from '../../../../store/schema.ts'
import { CAUSES, type LineKind } from '../../../../values/review/kinds.ts'
import { nameKey } from '../../../../values/slo-names.ts'
import type { Review, ReviewedIncident, Service } from '../../../declarations/domain/review.ts'
import type { Subject } from '../../../declarations/thread.ts'
import type { Incident } from '../../../store/slos.ts'
import { isLogged, isUnlogged } from '../../slo/ledger.ts'

export type {
  Review,
  ReviewedIncident,
  ReviewFields,
  Service,
  ServiceFacts,
  Snapshot,
} from '../../../declarations/domain/review.ts'

export const NO_SUBJECT: Subject = { incidents: [], told: [] }

export const loggedIncidents = ({ incidents }: Pick<Review, 'incidents'>): readonly ReviewedIncident[] =>
  incidents.filter(isLogged)

/** Returns the unlogged incidents in the order in which they were added. Their ids count down from -1. */
export const unloggedIncidents = ({ incidents }: Pick<Review, 'incidents'>): readonly ReviewedIncident[] =>
  incidents.filter(isUnlogged).sort((a, b) => b.id - a.id)

type Services = Pick<Review, 'slo' | 'service' | 'target' | 'incidents'>

export const affectedService = (
  { slo, service, target }: Services,
  incident?: Pick<ReviewedIncident, 'service'>,
): Service => incident?.service ?? { name: slo?.name ?? service ?? '', slo, target: target ?? undefined }

/** The usual traffic that people have told of a service, by default the first. */
export const toldTraffic = ({ facts }: Pick<Review, 'facts'>, service?: Service): string | undefined =>
  facts?.find((each) => each.service === (service ? nameKey(service.name) : ''))?.traffic || undefined

/** Each service with its incidents, in the order of their first starts. */
export const byService = (review: Services): readonly (Service & Pick<Review, 'incidents'>)[] =>
  [...Map.groupBy(review.incidents, ({ service }) => service && nameKey(service.name)).values()].map((incidents) => ({
    ...affectedService(review, incidents[0]),
    incidents,
  }))

export const hasSeveralServices = (review: Services): boolean => byService(review).length > 1

export const incidentKeys = (review: Services): readonly IncidentKey[] =>
  loggedIncidents(review).map((incident) => ({
    place: affectedService(review, incident).slo?.place ?? '',
    number: incident.number,
  }))

/** How a stored document points to this review. */
export function documentLink(review: Review): DocumentLink {
  const [logged] = incidentKeys(review)
  return { review: review.key.review, incidentPlace: logged?.place ?? null, incident: logged?.number ?? null }
}

/**
 * Makes the next service the subject's first service if the first has no incident left. Otherwise returns the subject
 * unchanged.
 */
export function withNextService(subject: Subject, review: Services): Subject {
  const [next] = byService(review)
  if (!next || review.incidents.some(({ service }) => !service)) return subject
  const { slo, name, target } = next
  const objective = { slo: slo?.name, service: slo ? undefined : name, target: target ? Number(target) : undefined }
  return {
    ...subject,
    ...objective,
    incidents: loggedIncidents(next).map(({ number }) => number),
    told: [],
  }
}

export const linesOfKind = ({ lines }: Pick<Review, 'lines'>, ...kinds: readonly LineKind[]): readonly ReviewLine[] =>
  kinds.flatMap((kind) => lines.filter((line) => line.kind === kind))

export const isRunning = ({ incidents }: { readonly incidents: readonly Incident[] }): boolean =>
  incidents.some(({ endsAt }) => endsAt === null)

export const openActions = (review: Review): readonly ReviewLine[] =>
  linesOfKind(review, 'action').filter(({ done }) => !done)

export const incidentNotes = ({ incidents }: Review): string =>
  [...new Set(incidents.map(({ note }) => note))].filter(Boolean).join('; ')

/** Joins a review's cause lines and its incidents' notes into one text. */
export const joinedCauses = (review: Review): string =>
  [...linesOfKind(review, ...CAUSES).map((line) => line.text), ...review.incidents.map((incident) => incident.note)]
    .filter(Boolean)
    .join('. ')

/** Somebody has given a share, but it waits for a yes. */
export const isShareDoubted = ({ facts = [] }: Pick<Review, 'facts'>): boolean =>
  facts.some(({ doubts = [] }) => doubts.some(({ share }) => share))
