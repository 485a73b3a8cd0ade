// A quiz question: four options, one of them right, each with the reason why it is right or wrong.

import { createRandom } from '../../math/random.ts'

/** With fewer players, a result would tell who answered what, and a scoreboard would only name a winner and a loser. */
export const MIN_PLAYERS = 3

interface QuizOption {
  readonly text: string
  /** Why it is right, or which mistake leads to it. */
  readonly why: string
  readonly right: boolean
}

interface QuestionSource {
  readonly who: string
  readonly year: number
  readonly title: string
  readonly url: string
}

/** 1 uses the vocabulary, 2 applies it, 3 is a trap that seasoned engineers fall into. */
type Difficulty = 1 | 2 | 3

export interface QuizQuestion {
  /** `<topic>/<slug>`, with the topic that it had first. */
  readonly id: string
  readonly topic: string
  /** The title of the topic, if a bank has looked it up. */
  readonly subject?: string
  /** Id of the entry that explains it: a concept, or the topic itself. */
  readonly concept: string
  /** The title of that entry, if a bank has looked it up. */
  readonly term?: string | undefined
  readonly difficulty: Difficulty
  readonly ask: string
  /** A log, config or query to diagnose, shown under the question. */
  readonly code?: string | undefined
  /** Four, of which exactly one is right. Their order means nothing before `shuffleOptions`. */
  readonly options: readonly QuizOption[]
  readonly source: QuestionSource
  /** The calculation behind the right answer: `expression = result`, with the numbers filled in. */
  readonly working?: string | undefined
}

/**
 * The same question with its options in the order that this seed gives. The order depends on the seed and the id only, so two
 * questions of one seed are ordered differently, and a correction of a text leaves a posted question as it was.
 */
export const shuffleOptions = (question: QuizQuestion, seed: string): QuizQuestion => ({
  ...question,
  options: createRandom(`${seed}\n${question.id}`).order(question.options),
})

export interface LetteredOption extends QuizOption {
  /** A to D. */
  readonly letter: string
}

/** The options with their letters, in the order of the question. */
export const letteredOptions = (question: QuizQuestion): readonly LetteredOption[] =>
  question.options.map((option, optionIndex) => ({ ...option, letter: 'ABCD'.charAt(optionIndex) }))
