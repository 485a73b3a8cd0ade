// The messages that the scheduler posts: an open question, the revealed answer, and the notice that a schedule was paused.

import { z } from 'zod'
import type { Answer } from '../../core/answer.ts'
import { quizCall } from '../../core/call.ts'
import { chart } from '../../core/replies/blocks.ts'
import {
  asChoices,
  type Block,
  bold,
  buttons,
  code,
  divider,
  link,
  type Reply,
  rows,
  spans,
  type Text,
  text,
} from '../../core/reply.ts'
import { plural } from '../../lib/format/numbers.ts'
import { reportCall } from '../concepts/calls.ts'
import { type LetteredOption, letteredOptions, MIN_PLAYERS, type QuizQuestion } from './questions.ts'
import type { Recap } from './recap.ts'
import { recapBlocks, rightShare, toButton } from './recap-blocks.ts'

export const questionShown = z.strictObject({
  type: z.literal('quiz-question'),
  /** Null for a practice question. */
  post: z.string().nullable(),
  question: z.string(),
  topic: z.string(),
  concept: z.string(),
  options: z.array(z.string()),
  answered: z.number(),
})
type QuestionAnswer = z.infer<typeof questionShown>

interface RevealAnswer extends Answer {
  readonly type: 'quiz-reveal'
  readonly question: string
  readonly topic: string
  readonly concept: string
  /** A to D. */
  readonly right: string
  /** By place. */
  readonly counts: readonly number[]
  readonly answered: number
}

/** An open question with its answer buttons. The options of `question` are in the order shown. */
export function questionMessage(given: {
  readonly post: { readonly id: string; readonly key: string }
  readonly question: QuizQuestion
  readonly answered: number
  readonly recap?: Recap
}): Reply<QuestionAnswer> {
  const { post, question, answered, recap = {} } = given
  return {
    blocks: [
      ...questionBlocks(question),
      ...buttons(
        asChoices(
          letteredOptions(question).map(({ letter }) =>
            toButton(letter, quizCall('answer', { post: post.id, choice: letter })),
          ),
        ),
      ),
      questionFooter(
        question,
        answered === 0 ? 'Nobody has answered yet.' : `${plural(answered, 'person has', 'people have')} answered.`,
        'Your first answer counts, and only you see the result.',
      ),
      ...recapBlocks(recap, post),
    ],
    answer: questionAnswer(question, post.id, answered),
  }
}

/** The line under the letters. Report stands beside it, because in their row it would look like a fifth option. */
export const questionFooter = (question: QuizQuestion, line: string, note?: string): Block =>
  rows([{ text: spans(line), note: spans(note), buttons: [toButton('Report', reportCall(question.id))] }])

export const optionWithReason = ({ letter, text: option, why }: LetteredOption): Text =>
  spans(bold(`${letter}: ${option}`), `${/[.!?]$/.test(option) ? '' : '.'} ${why}`)

export const questionAnswer = (question: QuizQuestion, post: string | null, answered: number): QuestionAnswer => ({
  type: 'quiz-question',
  post,
  question: question.id,
  topic: question.topic,
  concept: question.concept,
  options: question.options.map((option) => option.text),
  answered,
})

/** The same message once the question is over: the answer, how many chose what, and why. It has no buttons. */
export function revealMessage(given: {
  readonly question: QuizQuestion
  readonly counts: readonly number[]
  readonly answered: number
  /** What else the message said, and keeps saying. */
  readonly after?: Block | undefined
}): Reply<RevealAnswer> {
  const { question, answered } = given
  const options = letteredOptions(question)
  const counts = options.map((_, optionIndex) => given.counts[optionIndex] ?? 0)
  const right = options.find((option) => option.right)
  return {
    blocks: [
      ...askBlocks(question),
      ...(right ? [text('The answer is ', bold(`${right.letter}: ${right.text}`), '\n', right.why)] : []),
      ...workingBlocks(question),
      ...answerChart(options, counts, answered),
      reasons(options.filter((option) => !option.right)),
      sourceBlock(question),
      ...(given.after ? [divider, given.after] : []),
    ],
    answer: {
      type: 'quiz-reveal',
      question: question.id,
      topic: question.topic,
      concept: question.concept,
      right: right?.letter ?? '',
      counts,
      answered,
    },
  }
}

/** The question with its options, without buttons. */
export const questionBlocks = (question: QuizQuestion): Block[] => [
  ...askBlocks(question),
  {
    kind: 'facts',
    facts: letteredOptions(question).map(({ letter, text: option }) => ({ label: letter, value: spans(option) })),
  },
]

/** The calculation behind the answer, unless its reason contains it already. */
export const workingBlocks = ({ options, working: sum }: QuizQuestion): Block[] =>
  sum === undefined || options.some(({ right, why }) => right && why.includes(sum))
    ? []
    : [{ kind: 'formula', text: sum }]

/** Why each of these is wrong. */
const reasons = (wrong: readonly LetteredOption[]): Block => ({
  kind: 'facts',
  facts: wrong.map(({ letter, text: option, why }) => ({
    label: `Why not ${letter}`,
    value: spans(bold(option), '. ', why),
  })),
})

export const sourceBlock = ({ source: { who, year, title, url } }: QuizQuestion): Block =>
  text('Source: ', `${who} (${year}), `, link(title, url))

const askBlocks = (question: QuizQuestion): Block[] => [
  text(`Quiz: ${question.subject ?? question.topic.replaceAll('-', ' ')}`, '\n', bold(question.ask)),
  ...codeBlocks(question),
]

export const codeBlocks = ({ code: shown }: QuizQuestion): Block[] => (shown ? [{ kind: 'code', text: shown }] : [])

/** A chart of fewer people would count half ones on its axis. */
const LEAST_CHARTED = 4

/** Undefined if enough people have answered to show how. */
function fewAnswersText(answered: number): string | undefined {
  if (answered === 0) return 'Nobody answered.'
  if (answered >= MIN_PLAYERS) return undefined
  return `${plural(answered, 'person', 'people')} answered. I show results from ${MIN_PLAYERS} answers on, so that each stays private.`
}

/** How many chose which option. */
function answerChart(options: readonly LetteredOption[], counts: readonly number[], answered: number): Block[] {
  const few = fewAnswersText(answered)
  if (few) return [text(few)]
  const said = describeCounts(options, counts, answered)
  if (Math.max(...counts) < LEAST_CHARTED) return [text(said)]
  const labels = options.map(({ letter, right }) => (right ? `${letter} (right)` : letter))
  const series = [{ name: 'People', values: counts }]
  return [chart({ title: 'Who chose what', shape: 'bar', unit: 'people', labels, series, alt: said })]
}

/** "5 of 8 got it right", with the wrong answer that most chose, if there is one. `counts` are in the order of the options. */
function describeCounts(options: readonly LetteredOption[], counts: readonly number[], answered: number): string {
  const right = counts[options.findIndex((option) => option.right)] ?? 0
  const [first, second] = options
    .map((option, at) => ({ ...option, count: counts[at] ?? 0 }))
    .filter((option) => !option.right && option.count > 0)
    .sort((a, b) => b.count - a.count)
  const mistake = first && first.count > (second?.count ?? 0) ? ` The most common mistake was ${first.letter}.` : ''
  return `${rightShare(right, answered)}.${mistake}`
}

interface PausedAnswer extends Answer {
  readonly type: 'quiz-paused'
  readonly place: string
  readonly reason: string
}

/** For the person who set the schedule. The platform refused `tries` posts in a row, with this `reason`. */
export const pausedMessage = (given: {
  readonly place: string
  readonly reason: string
  readonly tries: number
}): Reply<PausedAnswer> => ({
  private: true,
  blocks: [
    text(bold('The daily question is paused'), ' in the channel ', code(given.place), ', where you set it.'),
    text(
      `I tried to post there ${given.tries} times and was turned away (${given.reason}). The channel may be archived or deleted, `,
      "or I may not be in it. Once that's fixed, type ",
      code('/quiz resume'),
      ' in that channel.',
    ),
  ],
  answer: { type: 'quiz-paused', place: given.place, reason: given.reason },
})
