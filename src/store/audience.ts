// Where an answer will be shown, and the documents that may be read there, by the rules of src/core/access/rules.ts in SQL.

import { type RawBuilder, sql } from 'kysely'

/** Where an answer will be shown. */
export interface Audience {
  readonly workspace: string
  /** The channel. */
  readonly place: string
  /** The id of the conversation, if there is one. */
  readonly thread?: string | undefined
  readonly isPrivate?: boolean | undefined
  /** Only an answer that just reads has this. */
  readonly sharing?: Sharing | undefined
}

/** The other channels whose reviews may be read, each with what it shares. */
export type Sharing = ReadonlyMap<string, SharedReviews>

export interface SharedReviews {
  /** The keys of its unconfirmed reviews on shared SLOs. */
  readonly unconfirmed: ReadonlySet<string>
  /** The channels that it has watched whose lines it can't pass on. */
  readonly withheld: readonly string[]
  /** If it's set, only the reviews of the incidents with these numbers (at least one) are read. */
  readonly only?: readonly number[]
}

/** Whether all that a team shares is read, and not just its reviews of outages that also hit the reader's team. */
export const readsAllOf = (team: string, sharing: Sharing | undefined): boolean =>
  sharing?.has(team) === true && !sharing.get(team)?.only

/** The `privateTo` of whatever is written there. */
export const privateTo = ({ thread, isPrivate }: Audience): string | null => (isPrivate && thread) || null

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
