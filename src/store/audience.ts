// Who may read a review's lines and its card. Every read of them goes through `mayRead` or its SQL twin, `readableIn`.
//
// A line stays where it was written: in its channel, direct message or private thread. We can't tell which channels are private, so all
// count as such. Sharing an SLO or logging on one shares incidents, never lines. Only a button that says so sets `sharedWith`.
// An unsorted note is private to its thread, even if that is public.
// A stored document stays there too, until somebody publishes it to the workspace.

import { type RawBuilder, sql } from 'kysely'
import type { ReviewLine } from './schema.ts'

/** Where an answer will be shown. */
export interface Audience {
  readonly workspace: string
  /** The channel. */
  readonly place: string
  /** The id of the conversation, if there is one. */
  readonly thread?: string | undefined
  readonly isPrivate?: boolean | undefined
}

/** The parts of an Asker that say where they are. */
interface Asker {
  readonly workspace: string
  readonly place: string
  readonly channel?: string | undefined
  readonly conversation?: { readonly id: string }
  readonly isPrivateThread?: boolean | undefined
}

export const audienceOf = ({ workspace, place, channel = place, conversation, isPrivateThread }: Asker): Audience => ({
  workspace,
  place: channel,
  thread: isPrivateThread ? place : conversation?.id,
  isPrivate: isPrivateThread,
})

/** The `privateTo` of whatever is written there. */
export const privateTo = ({ thread, isPrivate }: Audience): string | null => (isPrivate && thread) || null

type Row = Pick<ReviewLine, 'place' | 'privateTo' | 'sharedWith'>

export function mayRead({ place, thread, isPrivate }: Audience, row: Row): boolean {
  if (row.sharedWith === place && !isPrivate) return true
  return row.place === place && (row.privateTo ? row.privateTo === thread : !isPrivate)
}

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
