// Narrows a query to the lines or documents that may be read in a place. These are the rules of src/access/rules.ts in SQL.

import { type RawBuilder, sql } from 'kysely'

/** Where an answer will be shown. */
export interface Audience {
  readonly workspace: string
  /** The channel. */
  readonly place: string
  /** The id of the conversation, if there is one. */
  readonly thread?: string | undefined
  readonly isPrivate?: boolean | undefined
}

/** The `privateTo` of whatever is written there. */
export const privateTo = ({ thread, isPrivate }: Audience): string | null => (isPrivate && thread) || null

/** `mayRead` for the lines of a query. */
export function readableIn({ place, thread = '', isPrivate }: Audience, lines = 'review_lines'): RawBuilder<boolean> {
  const line = sql.raw(lines)
  const isOfThread = sql`${line}.private_to = ${thread}`
  if (isPrivate) return sql`(${line}.place = ${place} and ${isOfThread})`
  return sql`(${line}.shared_with = ${place} or (${line}.place = ${place} and (${line}.private_to is null or ${isOfThread})))`
}

export interface DocumentAudience extends Audience {
  /** Only the workspace's own members read along, so they may see what other channels have published. */
  readonly isInternal: boolean
}

/** The documents of a query that may be read there. */
export function documentsReadableIn(audience: DocumentAudience): RawBuilder<boolean> {
  const { place, thread = '', isPrivate, isInternal } = audience
  const isOfThread = isPrivate ? sql`private_to = ${thread}` : sql`private_to is null`
  const isFromHere = sql<boolean>`(place = ${place} and ${isOfThread})`
  return isInternal ? sql`(is_published = 1 or ${isFromHere})` : isFromHere
}
