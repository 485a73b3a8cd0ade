// Finds the question that a message is about, since "why not B?" or "/quiz hint" doesn't name one as a button does.

import { quizCall } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import type { Practice } from '../../../core/thread.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { Post } from '../../../store/schema-quiz.ts'
import { type QuizStore, withQuiz } from '../store.ts'
import { ownPractice } from './practice.ts'

export const MOST_POSTS = 100

export interface RecentPosts {
  /** The post of this thread, or else the newest. */
  readonly latest: Post | undefined
  readonly isInItsThread: boolean
  /** The ids of the questions that are open. */
  readonly open: ReadonlySet<string | null>
  /** Newest first. */
  readonly closed: readonly Post[]
}

/** Loads the latest posts here, and sorts them into open and closed. In a thread, that includes its channel's. */
export async function recentPosts(store: QuizStore, { asker }: Context): Promise<RecentPosts> {
  const { workspace, place, channel, conversation } = asker
  const postsIn = async (where: string): Promise<Post[]> =>
    (await store.posts.ofPlace(workspace, where, { limit: MOST_POSTS })).filter(({ ref }) => ref !== null)
  const posts = [...(await postsIn(place)), ...(channel ? await postsIn(channel) : [])]
  // A small bank can repeat a question while it's open.
  const open = new Set(posts.filter(({ state }) => state !== 'revealed').map(({ question }) => question))
  const thread = conversation?.before ?? conversation?.id
  const isOfThread = ({ ref }: Post): boolean => ref?.split('/').includes(thread ?? '', 1) === true
  return {
    latest: posts.find(isOfThread) ?? posts[0],
    isInItsThread: posts.some(isOfThread),
    open,
    closed: posts.filter(({ question }) => !open.has(question)),
  }
}

type OpenQuestion =
  | { readonly practice: Practice }
  | {
      readonly post: Post
      /** Only a thread remembers a practice question, so anywhere else the asker may mean one of those. */
      readonly isSure: boolean
    }

/** The asker's practice question or the channel's post, whichever came last. Throws a Refusal if neither is open. */
export async function findOpenQuestion(context: Context): Promise<OpenQuestion> {
  const { latest } = await withQuiz(context, ({ store }) => recentPosts(store, context))
  const post = latest?.state === 'posted' ? latest : undefined
  const practice = ownPractice(context)
  if (practice && !practice.isAnswered && practice.at >= (post?.postedAt ?? 0)) return { practice }
  if (post) return { post, isSure: !practice && context.asker.conversation !== undefined }
  const message = "I don't see an open question here. If you have a practice question, press a letter under it."
  throw new Refusal('quiz', message).offering([{ label: 'Practise', call: quizCall('practice') }])
}
