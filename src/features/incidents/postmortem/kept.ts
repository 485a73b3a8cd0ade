// This folder keeps, edits, publishes and parses postmortems, and tells whether one is owed. This file finds a review's kept
// postmortems, tells what has changed since one was written, and takes them along when the review is removed or joined:
//
//   const { current } = await loadKept(view) // the latest one that the asker may read

import { mayRead, reachBeyond } from '../../../core/access/rules.ts'
import { seesPublished } from '../../../core/access/viewer.ts'
import { compact } from '../../../core/reply.ts'
import { digestOf } from '../../../core/shown.ts'
import { listText, oneLine, shortened } from '../../../lib/format/text.ts'
import { privateTo } from '../../../store/audience.ts'
import { firstIdOf } from '../../../store/entries.ts'
import { fieldFacts, filledFields } from '../../../store/incident-fields.ts'
import { documentDigest, linkedDocuments, namesIncident } from '../../../store/queries/documents.ts'
import type { Change, Edit, Entry, Incident, Postmortem, Sources } from '../../../store/record.ts'
import type { Db } from '../../../store/table.ts'
import { dateTimeText } from '../../../values/time.ts'
import { loadIsWorkspaces, readableRows } from '../../documents/readable.ts'
import { editsOf, type Turn } from '../../record/confirmation.ts'
import { figuresText } from '../../record/describe.ts'
import { entryTitle, FIELDS } from '../../record/entry-kinds.ts'
import {
  hereOf,
  hidesNote,
  loadReview,
  type Reader,
  type SeenReview,
  seesIncident,
  sloOf,
} from '../../record/reader.ts'
import { changed, deleted } from '../../record/rows.ts'
import { entryText } from '../entries/describe.ts'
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

export const isWrittenHere = (row: Postmortem, { viewer }: Reader): boolean =>
  row.place === viewer.place && row.privateTo === privateTo(viewer)

/** Those of these entries that still have their words, whoever may read them. */
export async function storedEntries(ids: readonly string[], { queries, workspace }: Reader): Promise<Entry[]> {
  const entries = ids.length > 0 ? await queries.find('line', { workspace, id: ids }) : []
  return entries.filter(({ text }) => text !== '')
}

export const documentId = (version: string): string => version.split(':')[0] ?? ''

const STORED_ID_LENGTH = 12
/** Whether a document's version is of an upload in the database. The ids of those in the operator's folder are longer. */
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

/**
 * Whether this very text is published for its review. `document` is the id of a published one that may have been another
 * review's before a join.
 */
export async function isPublished(
  { review, text }: Pick<Postmortem, 'review' | 'text'>,
  { context }: Turn,
  document?: string,
): Promise<boolean> {
  const { rows } = await readableRows(context)
  const own = rows.filter((row) => row.review === review || row.id === document)
  return own.some((row) => row.digest === documentDigest({ title: row.title, text }))
}

/** Whether a model wrote it, while the operator has since turned off a model's writing. */
const isHiddenModelText = ({ isWorded }: Postmortem, { context }: Turn): boolean =>
  isWorded && context.model?.mayWrite === false

/** A model may have put label values in it. Those are for members, also in the channel where it was written. */
const maySeeLabelValues = async ({ sources }: Postmortem, { context: { asker } }: Turn): Promise<boolean> =>
  !sources.hasSeries || ((await seesPublished(asker)) && reachBeyond(asker))

/** Undefined if the asker may not read it. Once it's published, anybody who has that document may. */
async function asReadable(row: Postmortem, reader: Turn): Promise<Postmortem | undefined> {
  if (isHiddenModelText(row, reader)) return undefined
  if (mayRead(reader.viewer, row) && (await maySeeLabelValues(row, reader))) return row
  return (await isPublished(row, reader)) ? { ...row, sources: NO_SOURCES } : undefined
}

/** Whether the reader may learn that this text exists: it was written here, or not privately in one of the review's own channels. */
const isKnownOf = (row: Postmortem, { review, incidents }: SeenReview, reader: Reader): boolean =>
  isWrittenHere(row, reader) ||
  (row.privateTo === null && [review, ...incidents].some(({ place }) => place === row.place))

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
  const own = rows.filter((row) => isWrittenHere(row, reader) && !isHiddenModelText(row, reader))
  const areSeen = await Promise.all(own.map((row) => maySeeLabelValues(row, reader)))
  return own.filter((_, at) => areSeen[at]).sort((a, b) => b.writtenAt - a.writtenAt)
}

/** Loads a review's kept postmortems, and finds the latest one that the asker may read. */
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
    own: rows.find((row) => isWrittenHere(row, reader) && !row.sharedWith),
    ownShared: rows.filter((row) => isWrittenHere(row, reader) && row.sharedWith),
    hidden: current ? await loadHidden(review.id, reader) : new Set(),
    isWithheld: later.some((row) => mayRead(viewer, row) || isKnownOf(row, seen, reader)),
    mayKeep: hasIncident && mayChangeReview(seen, reader) && !context.asker.readOnly,
  }
}

const documentQueries = (db: Db) => ({ linked: (workspace: string) => linkedDocuments(db, workspace) })

/** For a review that is removed: drops the postmortems that were written here. Another channel's stays in that channel's list. */
export async function droppedPostmortems(review: string, reader: Reader): Promise<Edit[]> {
  const rows = await reader.queries.find('postmortem', { workspace: reader.workspace, review })
  return rows.filter((row) => isWrittenHere(row, reader)).map((row) => deleted('postmortem', row))
}

/** Says so if a removed outage has a document as its postmortem, since only /nines documents deletes that. Empty otherwise. */
export async function stayingPostmortemText(edits: readonly Edit[], reader: Reader): Promise<string> {
  const removed = editsOf('incident', { edits }).flatMap(({ before, after }) => {
    const isRemovedForGood = after?.isRemoved && !after.joinedInto
    return before && !before.isRemoved && isRemovedForGood ? [before] : []
  })
  if (removed.length === 0) return ''
  const documents = (await reader.store.use(documentQueries).linked(reader.workspace)).filter((document) =>
    removed.some((incident) => document.review === incident.review || namesIncident(document, incident)),
  )
  const isPublished = documents.some((document) => document.isPublished)
  if (!isPublished && !documents.some((document) => mayRead(reader.viewer, document))) return ''
  return `The ${isPublished ? 'published' : 'uploaded'} postmortem stays, until somebody removes it under /nines documents.`
}

/** For a join: the review that stays gets all postmortems, and its readers get the latest. */
export async function movedPostmortems(from: readonly string[], to: string, reader: Reader): Promise<Edit[]> {
  const rows = await reader.queries.find('postmortem', { workspace: reader.workspace, review: from })
  return rows.map((row) => changed('postmortem', row, { review: to }))
}

/** Says where the other text is, if a change has brought two of this channel's together. Empty otherwise. */
export async function joinedPostmortemsText(change: Change, reader: Reader): Promise<string> {
  const review = editsOf('postmortem', change).flatMap(({ before, after }) =>
    before && after && before.review !== after.review ? after.review : [],
  )
  if (review.length === 0 || change.isUndo) return ''
  const rows = await reader.queries.find('postmortem', { workspace: reader.workspace, review })
  const { length } = rows.filter((row) => isWrittenHere(row, reader))
  return length > 1
    ? `Its review has ${length} postmortems now. You get the latest, and /slo postmortems has them all.`
    : ''
}

const LONGEST_VALUE = 120
const WORDS_GO = ', so the sentences with its words go within 30 days'

interface Item {
  readonly id: string
  readonly name: string
  readonly digest: string
  /** What it says now. */
  readonly value: string
}

/**
 * Stored postmortems have this digest, so its input mustn't change. It has a place for the severity and the lead. Any other field only
 * counts once it has a value, or declaring one would make every postmortem look outdated.
 */
function incidentDigest(incident: Incident, slo: string | undefined): string {
  const { phases, failed, counts, severity, lead, note, isLogged } = incident
  const others = filledFields({ ...incident, severity: null, lead: null })
  const facts = [severity, lead && `led by ${lead}`, !isLogged && 'unconfirmed', note]
  return digestOf([phases, failed, counts, slo, facts, ...Object.entries(others).sort()])
}

function incidentItem(incident: Incident, reader: Reader): Item {
  const { id, number, note, isLogged } = incident
  const facts = [figuresText(incident, reader.clock), ...fieldFacts(incident), !isLogged && 'unconfirmed', note]
  return {
    id,
    name: `#${number}`,
    digest: incidentDigest(incident, sloOf(incident, reader)?.id),
    value: facts.filter(Boolean).join(', '),
  }
}

function entryItem(entry: Entry, reader: Reader): Item {
  const { id, kind, number, text, happenedAt, isDone, owner, due, ticket } = entry
  const detection = kind === 'detected' && happenedAt !== null && dateTimeText(happenedAt, reader.clock.zone)
  return {
    id,
    name: FIELDS.includes(kind) ? entryTitle(kind) : `${entryTitle(kind)} ${number}`,
    digest: digestOf([kind, text, happenedAt, isDone, owner, due, ticket]),
    value: detection || entryText(entry, reader),
  }
}

function itemsOf({ incidents, entries }: SeenReview, reader: Reader): Item[] {
  const sorted = entries.filter((entry) => entry.kind !== 'unsorted')
  return [...incidents.map((each) => incidentItem(each, reader)), ...sorted.map((entry) => entryItem(entry, reader))]
}

/** What a postmortem stores of its review, to tell later what has changed: a name and a digest for each incident and entry, by id. */
export const basisOf = (seen: SeenReview, reader: Reader): Postmortem['basis'] =>
  Object.fromEntries(itemsOf(seen, reader).map(({ id, name, digest }) => [id, [name, digest]]))

/** A sentence for each incident or entry that is new, different or gone since the postmortem was written. What's hidden from the reader isn't gone. */
export function changesSince({ basis, quotes }: Postmortem, { seen, hidden }: Kept, reader: Reader): string[] {
  const items = itemsOf(seen, reader)
  const newOrDifferent = items.flatMap(({ id, name, digest, value }) => {
    const [, earlierDigest] = basis[id] ?? []
    const isNew = earlierDigest === undefined
    if (!isNew && (earlierDigest === digest || hidden.has(id))) return []
    return `${name} is ${isNew ? 'new' : 'now'}: ${shortened(oneLine(value), LONGEST_VALUE)}`
  })
  const originalIds = new Set(items.map(firstIdOf))
  const removed = Object.entries(basis).flatMap(([id, [name]]) => {
    if (hidden.has(id) || items.some((item) => item.id === id)) return []
    const losesQuotes = id in quotes && !originalIds.has(firstIdOf({ id }))
    return `${name} has been removed${losesQuotes ? WORDS_GO : ''}`
  })
  return [...newOrDifferent, ...removed]
}
