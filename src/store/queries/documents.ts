// What is listed of a stored document, the digest that tells its versions apart, and the review whose postmortem it is.

import { createHash } from 'node:crypto'
import { sql } from 'kysely'
import type { Incident } from '../record.ts'
import { recordOf } from '../record-rows.ts'
import type { DocumentRow } from '../schema.ts'
import type { Db } from '../table.ts'
import { markCardsOf } from './card-queue.ts'

/** Where a published review is kept. An upload's name has no folder. */
export const REVIEWS_FOLDER = 'reviews/'

export const LISTED_COLUMNS = [
  'workspace',
  'id',
  'place',
  'privateTo',
  'isPublished',
  'path',
  'title',
  'date',
  'link',
  'digest',
  'review',
] as const

/** A document without its text. */
export type ListedDocument = Pick<DocumentRow, (typeof LISTED_COLUMNS)[number]> & DocumentLink

export type DocumentLink = Pick<DocumentRow, 'review' | 'incidentPlace' | 'incident'>

export const documentDigest = ({ title, text }: Pick<DocumentRow, 'title' | 'text'>): string =>
  createHash('sha256').update(`${title}\n${text}`).digest('base64url').slice(0, 16)

const LINK_COLUMNS = [
  'id',
  'place',
  'privateTo',
  'isPublished',
  'path',
  'at',
  'review',
  'incidentPlace',
  'incident',
] as const

type Stored = Pick<DocumentRow, (typeof LINK_COLUMNS)[number]>

/** Its `review` is the one that has its outage now. */
export interface LinkedDocument extends Stored {
  readonly isJoined: boolean
}

type Joined = Pick<Incident, 'review' | 'place' | 'number'> & { readonly joinedInto: string | null }

export const namesIncident = (
  document: DocumentLink,
  { place, number }: Pick<Incident, 'place' | 'number'>,
): boolean => document.incidentPlace === place && document.incident === number

/** Gives a document the review that has its outage now. If A was joined into B, and B into C, then a document of A gets C. */
function followJoins(document: Stored, joined: readonly Joined[], moves: ReadonlyMap<string, string | null>) {
  let review = joined.find((incident) => namesIncident(document, incident))?.joinedInto ?? document.review
  const passed = new Set<string>()
  while (review !== null && moves.has(review) && !passed.has(review)) {
    passed.add(review)
    review = moves.get(review) ?? null
  }
  return { ...document, review, isJoined: review !== document.review }
}

/** All that were published from a review, or uploaded for one, whoever may read them. */
export async function linkedDocuments(db: Db, workspace: string): Promise<LinkedDocument[]> {
  const documents = await db
    .selectFrom('documents')
    .select(LINK_COLUMNS)
    .where('workspace', '=', workspace)
    .where(sql<boolean>`(review is not null or incident is not null)`)
    .execute()
  if (documents.length === 0) return []
  const joined = await recordOf(db)
    .selectFrom('reviewIncidents')
    .select(['review', 'place', 'number', 'joinedInto'])
    .where('workspace', '=', workspace)
    .where('joinedInto', '>', '')
    .execute()
  const moved = joined.filter(({ review, joinedInto }) => review !== joinedInto)
  const moves = new Map(moved.map(({ review, joinedInto }) => [review, joinedInto]))
  return documents.map((document) => followJoins(document, joined, moves))
}

/** A card says whether its postmortem is published, so the next tick edits those of these documents. */
export async function markDocumentCards(db: Db, workspace: string, ids: readonly string[]): Promise<void> {
  const linked = (await linkedDocuments(db, workspace)).filter(({ id }) => ids.includes(id))
  await markCardsOf(db, workspace, linked)
}
