// Finds a review's current postmortem: the latest one that the asker may read.

import { seesPublished } from '../../../core/access/checks.ts'
import { mayRead, reachBeyond } from '../../../core/access/rules.ts'
import { compact } from '../../../core/reply.ts'
import { listText } from '../../../lib/format/text.ts'
import { privateTo } from '../../../store/audience.ts'
import { digestOf } from '../../../store/document-rows.ts'
import type { Entry, Postmortem, Sources } from '../../../store/record.ts'
import { loadIsWorkspaces, readableRows } from '../../documents/readable.ts'
import type { Turn } from '../../record/confirmation.ts'
import { hereOf, hidesNote, loadReview, type Reader, type SeenReview, seesIncident } from '../../record/reader.ts'
import { mayChangeReview, type View } from '../views/view.ts'

export const NO_SOURCES: Sources = { lines: [], slos: [], documents: [], hasSeries: false }

export interface Kept {
  /** The review as it's stored now, without what Prometheus adds to a view. */
  readonly seen: SeenReview
  readonly current: Postmortem | undefined
  /** The row that a new version replaces. The asker may be unable to read it. */
  readonly own: Postmortem | undefined
  /** The versions that were shared from here. They stay for the workspace when a new one is written. */
  readonly ownShared: readonly Postmortem[]
  /** The ids of the review's entries and incidents that the asker can't read in full. A text may know of them. */
  readonly hidden: ReadonlySet<string>
  /** A later one exists here or with one of the outage's teams, and can't be shown. */
  readonly isWithheld: boolean
  readonly mayKeep: boolean
}

export const isFromHere = (row: Postmortem, { viewer }: Reader): boolean =>
  row.place === viewer.place && row.privateTo === privateTo(viewer)

/** Those of these entries that still have their words, whoever may read them. */
export async function storedEntries(ids: readonly string[], { queries, workspace }: Reader): Promise<Entry[]> {
  const entries = ids.length > 0 ? await queries.find('line', { workspace, id: ids }) : []
  return entries.filter(({ text }) => text !== '')
}

export const documentId = (version: string): string => version.split(':')[0] ?? ''

const STORED_ID_LENGTH = 12
/** The ids of the folder's documents are longer. */
export const isOfStore = (version: string): boolean => documentId(version).length === STORED_ID_LENGTH

/** What a model has seen for a text that not everybody in the workspace may read, as a sentence. Empty if there's nothing. */
export async function restrictedSourcesText(
  { documents, hasSeries }: Sources,
  { context, viewer }: Turn,
): Promise<string> {
  const [{ rows }, isWorkspaces] = await Promise.all([readableRows(context), loadIsWorkspaces(context)])
  const isRestricted = (version: string): boolean =>
    isOfStore(version)
      ? rows.some((row) => row.id === documentId(version) && !isWorkspaces(row))
      : Boolean(context.documents?.folder?.config.channels.length)
  const seen = compact([
    documents.some(isRestricted) && 'a document that not everybody may read',
    hasSeries && !viewer.open.has(hereOf(viewer)) && 'label values from Prometheus',
  ])
  return seen.length > 0 ? `The model saw ${listText(seen)}, so the text may give that away.` : ''
}

/** @param document the id of a published one that may have been another review's before a join */
export async function isPublished(
  { review, text }: Pick<Postmortem, 'review' | 'text'>,
  { context }: Turn,
  document?: string,
): Promise<boolean> {
  const { rows } = await readableRows(context)
  const own = rows.filter((row) => row.review === review || row.id === document)
  return own.some((row) => row.digest === digestOf({ title: row.title, text }))
}

const isTurnedOff = ({ isWorded }: Postmortem, { context }: Turn): boolean =>
  isWorded && context.model?.mayWrite === false

/** A model may have put label values in it. Those are for members, also in the channel where it was written. */
const seesItsSeries = async ({ sources }: Postmortem, { context: { asker } }: Turn): Promise<boolean> =>
  !sources.hasSeries || ((await seesPublished(asker)) && reachBeyond(asker))

/** Undefined if the asker may not read it. Once it's published, anybody who has that document may. */
async function asReadable(row: Postmortem, reader: Turn): Promise<Postmortem | undefined> {
  if (isTurnedOff(row, reader)) return undefined
  if (mayRead(reader.viewer, row) && (await seesItsSeries(row, reader))) return row
  return (await isPublished(row, reader)) ? { ...row, sources: NO_SOURCES } : undefined
}

/** Nobody learns of a text from a closed place, unless that's one of the review's own channels. */
const isKnownOf = (row: Postmortem, { review, incidents }: SeenReview, reader: Reader): boolean =>
  isFromHere(row, reader) || (row.privateTo === null && [review, ...incidents].some(({ place }) => place === row.place))

async function loadHidden(review: string, reader: Reader): Promise<Set<string>> {
  const { queries, workspace, viewer } = reader
  const [entries, incidents] = await Promise.all([
    queries.find('line', { workspace, review }),
    queries.find('incident', { workspace, review }),
  ])
  const hidden = [
    ...entries.filter((entry) => !mayRead(viewer, entry)),
    ...incidents.filter((each) => !seesIncident(each, reader) || hidesNote(each, reader)),
  ]
  return new Set(hidden.map(({ id }) => id))
}

/** All that were written here and may be read here, the latest first, whatever has become of their incidents. */
export async function loadOwnPostmortems(reader: Turn): Promise<Postmortem[]> {
  const rows = await reader.queries.find('postmortem', { workspace: reader.workspace, place: reader.viewer.place })
  const own = rows.filter((row) => isFromHere(row, reader) && !isTurnedOff(row, reader))
  const areSeen = await Promise.all(own.map((row) => seesItsSeries(row, reader)))
  return own.filter((_, at) => areSeen[at]).sort((a, b) => b.writtenAt - a.writtenAt)
}

export async function loadKept({ review, reader }: Pick<View<Turn>, 'review' | 'reader'>): Promise<Kept> {
  const seen = (await loadReview(reader, review.id)) ?? { review, incidents: [], entries: [] }
  const { queries, workspace, viewer, context } = reader
  const hasIncident = seen.incidents.length > 0
  const stored = hasIncident ? await queries.find('postmortem', { workspace, review: review.id }) : []
  const rows = stored.toSorted((a, b) => b.writtenAt - a.writtenAt)
  const readable = await Promise.all(rows.map((row) => asReadable(row, reader)))
  const current = readable.find(Boolean)
  const later = current ? rows.slice(0, readable.indexOf(current)) : rows
  return {
    seen,
    current,
    own: rows.find((row) => isFromHere(row, reader) && !row.sharedWith),
    ownShared: rows.filter((row) => isFromHere(row, reader) && row.sharedWith),
    hidden: current ? await loadHidden(review.id, reader) : new Set(),
    isWithheld: later.some((row) => mayRead(viewer, row) || isKnownOf(row, seen, reader)),
    mayKeep: hasIncident && mayChangeReview(seen, reader) && !context.asker.readOnly,
  }
}
