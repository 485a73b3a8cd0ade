// What happens to a postmortem if its review is removed, or joined with another.

import { mayRead } from '../../../core/access/rules.ts'
import { linkedDocuments, namesIncident } from '../../../store/document-reviews.ts'
import type { Change, Edit } from '../../../store/record.ts'
import type { Db } from '../../../store/schema.ts'
import { editsOf } from '../../record/confirmation.ts'
import type { Reader } from '../../record/reader.ts'
import { changed, deleted } from '../../record/rows.ts'
import { isFromHere } from './kept.ts'

const documentQueries = (db: Db) => ({ linked: (workspace: string) => linkedDocuments(db, workspace) })

/** Drops those that were written here. Another channel's stays in that channel's list. */
export async function droppedPostmortems(review: string, reader: Reader): Promise<Edit[]> {
  const rows = await reader.queries.find('postmortem', { workspace: reader.workspace, review })
  return rows.filter((row) => isFromHere(row, reader)).map((row) => deleted('postmortem', row))
}

/** Says so if a removed outage has a document as its postmortem, since only /nines documents deletes that. Empty otherwise. */
export async function stayingPostmortemText(edits: readonly Edit[], reader: Reader): Promise<string> {
  const removed = editsOf('incident', { edits }).flatMap(({ before, after }) =>
    before && !before.isRemoved && after?.isRemoved && !after.joinedInto ? before : [],
  )
  if (removed.length === 0) return ''
  const documents = (await reader.store.use(documentQueries).linked(reader.workspace)).filter((document) =>
    removed.some((incident) => document.review === incident.review || namesIncident(document, incident)),
  )
  const isPublished = documents.some((document) => document.isPublished)
  if (!isPublished && !documents.some((document) => mayRead(reader.viewer, document))) return ''
  return `The ${isPublished ? 'published' : 'uploaded'} postmortem stays, until somebody removes it under /nines documents.`
}

/** The review that stays gets them all, and its readers get the latest. */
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
  const { length } = rows.filter((row) => isFromHere(row, reader))
  return length > 1
    ? `Its review has ${length} postmortems now. You get the latest, and /slo postmortems has them all.`
    : ''
}
