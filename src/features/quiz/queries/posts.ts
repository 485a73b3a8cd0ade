// Quiz posts, each claimed once: whoever inserts the row has the post. Every later step is a compare and set in one statement, so if two
// replicas try, one gets the row back and the other nothing.
//
// This folder has the quiz's queries. For example, `insertPosts` only returns the posts that no other replica has claimed.

import { createHash } from 'node:crypto'
import { sql } from 'kysely'
import type { Ms } from '../../../store/schema.ts'
import type { Post, PostState } from '../../../store/schema-quiz.ts'
import { type Db, table } from '../../../store/table.ts'

export interface NewPost extends Pick<Post, 'workspace' | 'place' | 'key' | 'dueAt' | 'claimedBy' | 'claimedAt'> {
  readonly state: 'claimed' | 'skipped'
  readonly reason?: string
  readonly question?: string
  readonly seed?: string
}

type Fixed = 'workspace' | 'id' | 'place' | 'key' | 'dueAt'
/** What an update expects to find: at least the state, and whatever else another replica could have changed. */
type ExpectedPost = Pick<Post, 'state'> & Partial<Omit<Post, Fixed | 'state'>>
export type PostChange = Partial<Omit<Post, Fixed>>

interface PostFilter {
  readonly state?: PostState
  /** Due at this time or later. */
  readonly since?: Ms
  readonly limit?: number
}

/** Until 4.0, a closed question's thread got its answer, whose row has a key that begins like this. */
const REVEAL_PREFIX = 'reveal/'

/** 132 bits of a hash: the same post has the same id on every replica, and two posts never share one. */
export function postId(workspace: string, place: string, key: string): string {
  return createHash('sha256')
    .update(JSON.stringify([workspace, place, key]))
    .digest('base64url')
    .slice(0, 22)
}

/** Inserts the posts whose key is new, and resolves to these. The columns that they leave out are null. */
export const insertPosts = async (db: Db, posts: readonly NewPost[]): Promise<Post[]> =>
  posts.length === 0
    ? []
    : db
        .insertInto('posts')
        .values(posts.map((post) => ({ ...post, id: postId(post.workspace, post.place, post.key), shown: 0 })))
        .onConflict((conflict) => conflict.doNothing())
        .returningAll()
        .execute()

export function storedPosts(db: Db) {
  const posts = table(db, 'posts')
  // The state is part of the query's text, since SQLite uses a partial index only if it finds the index's condition there.
  const findWaiting =
    (state: PostState, column: 'claimedAt' | 'retryAt' | 'revealAt' | 'editAt') =>
    (until: Ms, limit: number): Promise<Post[]> =>
      db
        .selectFrom('posts')
        .selectAll()
        .where('state', '=', sql.lit(state))
        .where(column, '<=', until)
        .orderBy(column)
        .limit(limit)
        .execute()
  return {
    /** Inserts a post. Resolves to it, or to undefined if the place has a post with this key already. */
    claim: async (post: NewPost): Promise<Post | undefined> => (await insertPosts(db, [post]))[0],
    find: (workspace: string, id: string): Promise<Post | undefined> => posts.find({ workspace, id }),
    /** Whether the place has a post with this key, in any state. */
    exists: (workspace: string, place: string, key: string): Promise<boolean> =>
      posts.find({ workspace, place, key }).then(Boolean),
    removeSkipped: (workspace: string, id: string): Promise<boolean> =>
      posts.remove({ workspace, id, state: 'skipped' }),
    /** The questions of a place, newest first by when they were due. */
    ofPlace(workspace: string, place: string, { state, since, limit }: PostFilter = {}): Promise<Post[]> {
      let query = posts
        .select({ workspace, place, ...(state && { state }) })
        .where('key', 'not like', `${REVEAL_PREFIX}%`)
        .orderBy('dueAt', 'desc')
      if (since !== undefined) query = query.where('dueAt', '>=', since)
      if (limit !== undefined) query = query.limit(limit)
      return query.execute()
    },
    /** Sets `to` if the post still is as `expected` (null means: not set). Resolves to the updated post, or to undefined if it has changed. */
    updateIf: (workspace: string, id: string, expected: ExpectedPost, to: PostChange): Promise<Post | undefined> =>
      posts
        .updating({ ...expected, workspace, id })
        .set({ state: expected.state, ...to })
        .returningAll()
        .executeTakeFirst(),

    // For the scheduler, of all workspaces, the longest waiting first.
    /** Claimed before `before` and not updated since: the replica that had it may have died. */
    abandoned: (before: Ms, limit: number): Promise<Post[]> => findWaiting('claimed', 'claimedAt')(before - 1, limit),
    toRetry: findWaiting('due', 'retryAt'),
    toReveal: findWaiting('posted', 'revealAt'),
    /** Posts with answers that their message doesn't show yet, due for an edit. */
    toEdit: findWaiting('posted', 'editAt'),
  }
}
