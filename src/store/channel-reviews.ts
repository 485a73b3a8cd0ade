// The list of a channel's unlogged reviews. Another thread only finds a review through this list, so one without a row stays private.

import { type RawBuilder, sql } from 'kysely'
import type { ReviewKey } from './reviews.ts'
import type { ChannelReviewRow, Db, InPlace, Ms, ReviewLine } from './schema.ts'
import { HAS_THE_APP } from './schema.ts'
import { table } from './table.ts'
import { THREAD_RETENTION_MS } from './threads.ts'
import { readOnce } from './turn-reads.ts'

/** One unlogged incident of a listed review. `outages` is null for a review that has none. */
export interface ListedOutage extends Omit<ChannelReviewRow, keyof InPlace> {
  readonly service: string | null
  readonly outages: string | null
}

const isOfReview = sql`workspace = r.workspace and place = r.place and review = r.review`
/** A mere length may be a sum. But not once it has been taken for another incident, or told apart from one. */
const isCompared = sql`(r.subject like '%"joined":%' or r.subject like '%"isApart":true%')`
const isPublicLine = sql<boolean>`incident is null and removed = 0 and private_to is null and kind <> 'unsorted'`

export function storedChannelReviews(db: Db) {
  const reviews = table(db, 'channelReviews', 'place', 'review')
  const listedIf = (test: (place: string) => RawBuilder<boolean>) =>
    readOnce(
      db.withoutPlugins(),
      ['channel_reviews', 'unlogged_incidents', 'review_lines'],
      (workspace: string, place: string, oldest: Ms) => sql<ListedOutage>`
      select r.review, r.thread, r.subject, r.told_by as "toldBy", r.is_counted as "isCounted",
        r.listed_at as "listedAt", r.changed_at as "changedAt", u.service, u.outages
      from channel_reviews r left join unlogged_incidents u
        on u.workspace = r.workspace and u.place = r.place and u.review = r.review and u.removed = 0 and u.at >= ${oldest}
      where r.workspace = ${workspace} and ${test(place)} and r.told_by <> 'guests' and (u.outages like '%"from"%'
        or (u.outages is not null and ${isCompared})
        or (r.told_by = 'overheard' and r.listed_at >= ${oldest})
        or exists (select 1 from review_lines where ${isOfReview} and ${isPublicLine} and at >= ${oldest}))
      order by r.changed_at desc, r.review, u.number desc`,
    )
  const listed = listedIf((place) => sql`r.place = ${place}`)
  const listedElsewhere = listedIf((place) => sql`r.place <> ${place} and r.subject like '%"countsIn"%'`)
  return {
    find: (key: ReviewKey): Promise<ChannelReviewRow | undefined> => reviews.find(key),
    /** An existing row keeps its `isCounted` and `listedAt`. */
    put({ isCounted, listedAt, ...changed }: ChannelReviewRow): Promise<unknown> {
      return reviews.put({ ...changed, isCounted, listedAt }, changed)
    },
    remove: (key: ReviewKey): Promise<boolean> => reviews.remove(key),
    count: (key: ReviewKey, isCounted: boolean): Promise<unknown> =>
      reviews.update(key, { isCounted: isCounted ? 1 : 0 }),
    /** What is neither logged, removed nor expired, the last changed first. Every budget reads this, so it's one query. */
    outages: ({ workspace, place }: InPlace, now: Ms): Promise<ListedOutage[]> =>
      listed(workspace, place, now - THREAD_RETENTION_MS),
    /** The same of the other channels, if it's marked to count outside its own. */
    outagesElsewhere: ({ workspace, place }: InPlace, now: Ms): Promise<ListedOutage[]> =>
      listedElsewhere(workspace, place, now - THREAD_RETENTION_MS),
    /** The lines of these reviews (at least one) that the whole channel may read, the oldest first. */
    lines: ({ workspace, place }: InPlace, keys: readonly string[]): Promise<ReviewLine[]> =>
      table(db, 'reviewLines')
        .select({ workspace, place })
        .where('review', 'in', keys)
        .where(isPublicLine)
        .orderBy('id')
        .execute(),
    /** The listed reviews of all workspaces with an outage whose retention began within this time. */
    async keptBetween(from: Ms, to: Ms): Promise<(ReviewKey & { readonly at: Ms })[]> {
      const { rows } = await sql<ReviewKey & { at: Ms }>`
        select workspace, place, review, min(at) as at from unlogged_incidents r
        where at between ${from} and ${to} and removed = 0 and ${HAS_THE_APP}
          and exists (select 1 from channel_reviews where ${isOfReview})
        group by workspace, place, review`.execute(db)
      return rows
    },
    /** Deletes the rows of reviews that have nothing unlogged left, not even for Undo. One that was only overheard goes by its age. */
    async deleteEmpty(before: Ms): Promise<number> {
      await sql`delete from channel_reviews as r
        where (told_by <> 'overheard' or listed_at < ${before}) and not exists (select 1 from unlogged_incidents where ${isOfReview})
          and not exists (select 1 from review_lines where ${isOfReview} and incident is null)`.execute(db)
      return 0
    },
  }
}
