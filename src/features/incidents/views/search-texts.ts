// Loads the bare words that a search goes through. Whole rows take far longer to load.

import { sql } from 'kysely'
import { type Audience, readableIn } from '../../../store/audience.ts'
import type { EntryKind } from '../../../store/entry-groups.ts'
import type { Entry, Incident } from '../../../store/record.ts'
import type { Db, Ms } from '../../../store/schema.ts'

export interface ReviewText extends Pick<Entry, 'review' | 'text'> {
  /** A note has none. */
  readonly id: string | null
  /** When it was written. */
  readonly at: Ms
}

export const searchTexts = (db: Db) => ({
  /**
   * The readable entries of these kinds, and all notes. So whatever fits has to be read again through the reader.
   * @param before only the other reviews with an incident that began before this one are searched
   */
  async load(audience: Audience, kinds: readonly EntryKind[], before?: Incident): Promise<ReviewText[]> {
    const { workspace } = audience
    const isEarlier = before ? sql`starts_at < ${before.startsAt} and review <> ${before.review}` : sql`true`
    const incidents = sql`from review_incidents where workspace = ${workspace} and is_removed = 0 and ${isEarlier}`
    const isInScope = before ? sql`review in (select review ${incidents})` : sql`true`
    // The empty text keeps SQLite from taking the index on kinds, which has every team's entries.
    const { rows } = await sql<ReviewText>`select id, review, text, added_at as at from lines
      where workspace = ${workspace} and ${isInScope} and is_removed = 0 and kind || '' in (${sql.join(kinds)})
        and ${readableIn(audience)}
      union all select null, review, note, told_at ${incidents} and note <> ''`.execute(db)
    return rows
  },
})
