// What is listed of a stored document, and the digest that tells its versions apart.

import { createHash } from 'node:crypto'
import type { DocumentRow } from './schema.ts'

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
