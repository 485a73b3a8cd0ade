// Where an answer will be shown, and `mayRead` of src/core/access/rules.ts in SQL.

import { type RawBuilder, sql } from 'kysely'

/** Stands for the whole workspace where a channel's id would: in a shared row's `sharedWith`, and as the place of its policy. */
export const WORKSPACE = '*'

/** Where an answer will be shown. */
export interface Audience {
  readonly workspace: string
  /** The channel. */
  readonly place: string
  /** The id of the conversation, if there is one. */
  readonly thread?: string | undefined
  readonly isPrivate?: boolean | undefined
  /** It may have what's written in open channels, and what's shared. Otherwise it only has what was written right there. */
  readonly readsWorkspace?: boolean | undefined
}

/** The `privateTo` of whatever is written there. */
export const privateTo = ({ thread, isPrivate }: Audience): string | null => (isPrivate && thread) || null

/** For a row of `places` that is joined with its row of `sharing`. A channel that the platform hasn't described is closed. */
export const IS_OPEN = sql<boolean>`((visibility = 'public' and coalesce(state, 'opened') = 'opened')
  or (visibility = 'private' and coalesce(state, '') = 'opened'))`

/** A subquery for the ids of a workspace's open channels. */
export const openPlacesOf = (workspace: string): RawBuilder<string> =>
  sql`(select place from places left join sharing using (workspace, place) where workspace = ${workspace} and ${IS_OPEN})`

/**
 * The rows that may be read there, of a table with `place` and `privateTo`.
 * @param sharedWith the column or expression that says whom a row is shared with
 */
export function readableIn(
  audience: Audience,
  sharedWith: RawBuilder<unknown> = sql`shared_with`,
): RawBuilder<boolean> {
  const { workspace, place, thread = '', isPrivate, readsWorkspace } = audience
  const isFromHere = isPrivate
    ? sql<boolean>`(place = ${place} and private_to = ${thread})`
    : sql<boolean>`((place = ${place} and coalesce(private_to, ${thread}) = ${thread}) or ${sharedWith} = ${place})`
  if (!readsWorkspace) return isFromHere
  const open = openPlacesOf(workspace)
  return sql`(${isFromHere} or ${sharedWith} = ${WORKSPACE} or (private_to is null and place in ${open}) or ${sharedWith} in ${open})`
}
