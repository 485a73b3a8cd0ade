// Checks a person's answer to a posted or a practice question, and records it. Only the first answer counts.

import type { QuizQuestion } from '../../core/services/quiz.ts'
import type { PersonKey } from './practice.ts'
import { type LetteredOption, letteredOptions, questionOf, shuffleOptions } from './questions.ts'
import { gradeOfAnswer, updateCard } from './spaced-repetition.ts'
import type { QuizData } from './store.ts'

export interface CheckedAnswer {
  readonly right: boolean
  /** Undefined if the person said that they don't know. */
  readonly chosen: LetteredOption | undefined
  readonly answer: LetteredOption
}

/** Checks the option at an index, from 0 in the order shown. Undefined if there's none, as for a button that was tampered with. */
export function checkAnswer(question: QuizQuestion, optionIndex: number | 'none'): CheckedAnswer | undefined {
  const options = letteredOptions(question)
  const answer = options.find((option) => option.right)
  if (optionIndex === 'none') return answer && { right: false, chosen: undefined, answer }
  const chosen = options[optionIndex]
  return chosen && answer && { right: chosen.right, chosen, answer }
}

export interface AnswerResult {
  /** With its options in the order they were shown. */
  readonly question: QuizQuestion
  /** The answer of this press. */
  readonly current: CheckedAnswer
  /** The answer that counts; undefined if none does, since the question is over or was answered before. */
  readonly counted: CheckedAnswer | undefined
  readonly first: boolean
}

/** Answers are shown in the message a little later, so that many answers cause one edit. */
const EDIT_AFTER_MS = 3000

/** Answers a posted question. Undefined if there is no such post, question or option. */
export async function answerPost(
  { store, bank }: QuizData,
  who: PersonKey,
  postId: string,
  optionIndex: number,
  now: Temporal.Instant,
): Promise<AnswerResult | undefined> {
  const { workspace, person } = who
  const post = await store.posts.find(workspace, postId)
  const question = post && questionOf(post, bank)
  const current = question && checkAnswer(question, optionIndex)
  if (!current) return undefined
  if (post.state === 'revealed') return { question, current, counted: undefined, first: false }
  const at = now.epochMilliseconds
  const recorded = await store.answers.add({
    workspace,
    post: postId,
    person,
    option: optionIndex,
    correct: current.right,
    at,
    editAt: at + EDIT_AFTER_MS,
  })
  if (!recorded) return undefined
  const { first, option } = recorded
  if (first) await updateCard(store, who, question.id, gradeOfAnswer(current.right), at)
  return { question, current, counted: first ? current : checkAnswer(question, option), first }
}

/** Answers a practice question, whose options were shown in the order of `seed`. Undefined if there is no such question or option. */
export async function answerPractice(
  { store, bank }: QuizData,
  who: PersonKey,
  practice: { readonly question: string; readonly seed: string },
  optionIndex: number | 'none',
  now: Temporal.Instant,
): Promise<AnswerResult | undefined> {
  const written = bank.byId(practice.question)
  const question = written && shuffleOptions(written, practice.seed)
  const current = question && checkAnswer(question, optionIndex)
  if (!current) return undefined
  const at = now.epochMilliseconds
  const claim = `practice/${who.person}/${practice.question}/${practice.seed}`
  const first = await store.claims.claim(who.workspace, claim, at)
  if (first) await updateCard(store, who, question.id, gradeOfAnswer(current.right), at)
  return { question, current, counted: first ? current : undefined, first }
}
