// The cards that wait to be posted or edited, and which replica is at each.

import { sql } from 'kysely'
import type { InPlace, Ms, ReviewCard } from '../schema.ts'
import { type Db, HAS_THE_APP, inBatches, table } from '../table.ts'

export type CardKey = Pick<ReviewCard, 'workspace' | 'place' | 'id'>
export type CardState = Pick<ReviewCard, 'ref' | 'shown' | 'dueAt' | 'names'>
type CardPlace = CardKey & Pick<ReviewCard, 'room' | 'thread' | 'privateTo'>

/** The value of `shown` for a card that is to be posted again. */
export const MOVED = 'moved'

/** The value of `shown` until a card that nobody has asked for is posted. */
export const UNASKED = 'unasked'

export const NEXT_REVISION = sql<number>`revision + 1`

/** A replica that has had a card for this long has died. */
const CLAIM_MS = 60_000

/** A channel has opened or closed, or changed what its guests get. So its own cards are due, and those that may show its rows. */
export async function markCardsAround(db: Db, { workspace, place }: InPlace, now: Ms): Promise<void> {
  const reviews = sql`(select review from lines where workspace = ${workspace} and ${place} in (place, shared_with)
    union select review from review_incidents where workspace = ${workspace} and ${place} in (place, told_in, noted_in))`
  await table(db, 'reviewCards')
    .updating({ workspace })
    .set({ dueAt: now, revision: NEXT_REVISION })
    .where(sql<boolean>`(place = ${place} or id in ${reviews} or names in ${reviews})`)
    .execute()
}

/** The next tick edits these reviews' cards. */
export async function markReviewCards(db: Db, workspace: string, reviews: readonly string[]): Promise<void> {
  for (const ids of inBatches([...new Set(reviews)]))
    await db
      .updateTable('reviewCards')
      .set({ dueAt: 0, revision: NEXT_REVISION })
      .where('workspace', '=', workspace)
      .where('id', 'in', ids)
      .execute()
}

/** The same for the reviews that these rows belong to. */
export function markCardsOf(db: Db, workspace: string, rows: readonly { review?: string | null }[]): Promise<void> {
  const reviews = rows.flatMap(({ review }) => review ?? [])
  return markReviewCards(db, workspace, reviews)
}

export function cardQueue(db: Db) {
  const cards = table(db, 'reviewCards')
  const isReady = (now: Ms) =>
    sql<boolean>`due_at <= ${now} and (claimed_at is null or claimed_at < ${now - CLAIM_MS})`
  const updating = ({ workspace, place, id }: CardKey) => cards.updating({ workspace, place, id })

  return {
    /** A review has one card in a channel, so this does nothing if it has that. */
    async want(card: CardPlace, now: Ms, { isUnasked = false } = {}): Promise<void> {
      const shown = isUnasked ? UNASKED : ''
      const blank = { names: '', zone: 'UTC', call: '{}', ref: null, shown, revision: 0, claimedAt: null }
      await cards.add({ ...card, ...blank, dueAt: now, at: now })
    },
    /** Has a card posted again, unless it would enter or leave a private thread. */
    async move({ room, thread, privateTo = null, ...key }: CardPlace, now: Ms): Promise<void> {
      await updating(key)
        .set({ room, thread, shown: MOVED, dueAt: now, revision: NEXT_REVISION })
        .where(sql<boolean>`coalesce(private_to, '') = ${privateTo ?? ''}`)
        .execute()
    },
    /** Makes a thread's cards due whose last edit was refused. */
    async wake(thread: Pick<ReviewCard, 'workspace' | 'place' | 'room'>, now: Ms): Promise<void> {
      await cards
        .updating(thread)
        .where('shown', 'in', ['', UNASKED])
        .set({ dueAt: now, revision: NEXT_REVISION })
        .execute()
    },
    /** Locates the card's message. Null unless it's posted. */
    refOf: async (key: CardKey): Promise<string | null> => (await cards.find(key))?.ref ?? null,
    /** The id of the review whose card a thread stands under. Such a thread has the card's id, or in the console its reference. */
    async reviewAbove(workspace: string, place: string, room: string): Promise<string | undefined> {
      const isAbove = sql<boolean>`room = '' and (ref = ${room} or ref like ${`%/${room}`})`
      return (await cards.select({ workspace, place }).where(isAbove).executeTakeFirst())?.id
    },
    /** A workspace's due cards, that of the review that changed last first. */
    dueIn: (workspace: string, now: Ms, limit: number): Promise<CardKey[]> =>
      cards
        .select({ workspace })
        .where(isReady(now))
        .orderBy('dueAt', 'desc')
        .orderBy('at', 'desc')
        .limit(limit)
        .execute(),
    due: (now: Ms, limit: number): Promise<CardKey[]> =>
      db
        .selectFrom('reviewCards')
        .select(['workspace', 'place', 'id'])
        .where(isReady(now))
        .where(HAS_THE_APP)
        .orderBy('dueAt')
        .limit(limit)
        .execute(),
    /** Undefined if it's up to date, or another replica has it. */
    claim: (key: CardKey, now: Ms): Promise<ReviewCard | undefined> =>
      updating(key).set({ claimedAt: now }).where(isReady(now)).returningAll().executeTakeFirst(),
    /** It stays due if its review has changed since the claim. */
    async release(claimed: ReviewCard, { ref, shown, dueAt, names }: CardState): Promise<void> {
      const next = sql<Ms | null>`case when revision = ${claimed.revision} then ${dueAt} else due_at end`
      await updating(claimed).set({ ref, shown, names, dueAt: next, claimedAt: null }).execute()
    },
    async removeUnchangedSince(time: Ms): Promise<void> {
      await db.deleteFrom('reviewCards').where('at', '<', time).execute()
    },
  }
}
