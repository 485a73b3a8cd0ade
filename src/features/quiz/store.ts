// What the quiz's commands and posts work with: the store with the quiz's own queries, and the questions.

import type { Context } from '../../core/context.ts'
import type { Poster } from '../../core/platform/adapter.ts'
import type { Bank, Quiz } from '../../core/services/quiz.ts'
import type { LogProblem } from '../../lib/log.ts'
import { ifAnswered } from '../../lib/runtime/timeout.ts'
import { unlessSlow } from '../../store/attempt.ts'
import type { Store } from '../../store/store.ts'
import { storedAnswers, storedCards } from './queries/answers.ts'
import { storedPosts } from './queries/posts.ts'
import { storedSchedules } from './queries/schedules.ts'

export type QuizStore = ReturnType<typeof withQuizQueries>

export const withQuizQueries = (store: Store) => ({
  ...store,
  schedules: store.use(storedSchedules),
  posts: store.use(storedPosts),
  answers: store.use(storedAnswers),
  cards: store.use(storedCards),
})

export interface QuizData {
  readonly store: QuizStore
  /** Always the questions that were read last. */
  readonly bank: Bank
}

export interface OpenQuiz extends Quiz, QuizData {}

export interface PostingServices extends QuizData {
  readonly poster: Poster
  /** The id of this process, new at each start. */
  readonly replica: string
  readonly log: LogProblem
}

/** Platforms wait three seconds for an answer. */
const QUIZ_TIMEOUT_MS = 1800

/** Uses the quiz. Throws a TimeoutError if a question takes longer than somebody waits, and whatever the store throws. */
export const withQuiz = <T>({ quiz, store }: Context, use: (quiz: OpenQuiz) => Promise<T>): Promise<T> =>
  unlessSlow(
    QUIZ_TIMEOUT_MS,
    quiz().then(async (opened) => use({ ...opened, store: withQuizQueries(await store()) })),
  )

/** Why the bot can't post here, and what to do about it; undefined if it can. */
export const postingProblem = ({ asker }: Context): Promise<string | undefined> => ifAnswered(asker.barred?.())
