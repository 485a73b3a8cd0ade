// The question bank: finds questions by id and topic, shuffles their options, and gives those their letters.

import type { Services } from '../../core/context.ts'
import type { Bank, LoadedQuestions, QuizOption, QuizQuestion } from '../../core/services/quiz.ts'
import { createRandom } from '../../lib/math/random.ts'
import type { Post } from '../../store/schema-quiz.ts'

/** With fewer players, a result would tell who answered what, and a scoreboard would only name a winner and a loser. */
export const MIN_PLAYERS = 3

/** Orders a question's options by the seed and its id alone. So two questions differ, and a corrected text keeps a post's order. */
export const shuffleOptions = (question: QuizQuestion, seed: string): QuizQuestion => ({
  ...question,
  options: createRandom(`${seed}\n${question.id}`).order(question.options),
})

export interface LetteredOption extends QuizOption {
  readonly letter: string
}

export const letteredOptions = (question: QuizQuestion): readonly LetteredOption[] =>
  question.options.map((option, optionIndex) => ({ ...option, letter: 'ABCD'.charAt(optionIndex) }))

export type EntryLookup = Pick<Services['library'], 'entry' | 'topic'>

export function openBank({ questions: written, faults }: LoadedQuestions, library: EntryLookup): Bank {
  const withTitles = (question: QuizQuestion): QuizQuestion => {
    const subject = library.topic(question.topic)?.title
    return subject === undefined ? question : { ...question, subject, term: library.entry(question.concept)?.title }
  }
  const questions = written.map(withTitles)
  const byId = new Map(questions.map((question) => [question.id, question]))
  const byTopic = Map.groupBy(questions, ({ topic }) => topic)
  return {
    questions,
    faults,
    byId: (id) => byId.get(id),
    byTopic: (topic) => byTopic.get(topic) ?? [],
  }
}

/** The question of a post, with its options in the order shown. Undefined if it has none, or that has been removed. */
export function questionOf({ id, question, seed }: Post, bank: Bank): QuizQuestion | undefined {
  const written = bank.byId(question ?? '')
  return written && shuffleOptions(written, seed ?? id)
}
