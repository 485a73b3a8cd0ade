// Renders a question: while it's open, with the recap of earlier ones under it, and once its answer is revealed.

import { z } from 'zod'
import { quizCall } from '../../core/call.ts'
import { chart } from '../../core/replies/blocks.ts'
import {
  asChoices,
  type Block,
  type Button,
  bold,
  buttons,
  compact,
  divider,
  link,
  person,
  type Reply,
  type Row,
  rows,
  spans,
  type Text,
  text,
} from '../../core/reply.ts'
import { postButton } from '../../core/schedule/jobs.ts'
import type { QuizQuestion } from '../../core/services/quiz.ts'
import { plural } from '../../lib/format/numbers.ts'
import type { Post } from '../../store/schema-quiz.ts'
import { reportCall } from '../concepts/calls.ts'
import { mondayOf } from './posting/due.ts'
import type { Group, PastQuestion, Recap, Week } from './posting/recap.ts'
import { type LetteredOption, letteredOptions, MIN_PLAYERS } from './questions.ts'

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

/** An open question with its answer buttons. The options of `question` are in the order shown. */
export function questionMessage(shown: {
  readonly post: Pick<Post, 'id' | 'key'>
  readonly question: QuizQuestion
  readonly answered: number
  readonly recap?: Recap
}): Reply<QuestionAnswer> {
  const { post, question, answered, recap = {} } = shown
  const count =
    answered === 0 ? 'Nobody has answered yet.' : `${plural(answered, 'person has', 'people have')} answered.`
  return {
    blocks: [
      ...questionBlocks(question),
      ...letterButtons(question, (choice) => postButton(choice, quizCall('answer', { post: post.id, choice }))),
      questionFooter(question, count, 'Your first answer counts, and only you see the result.'),
      ...recapBlocks(recap, post),
    ],
    answer: questionAnswer(question, post.id, answered),
  }
}

export const letterButtons = (question: QuizQuestion, buttonFor: (letter: string) => Button | undefined): Block[] =>
  buttons(asChoices(letteredOptions(question).map(({ letter }) => buttonFor(letter))))

/** The line under the letters. Report stands beside it, because in their row it would look like a fifth option. */
export const questionFooter = (question: QuizQuestion, line: string, note?: string): Block =>
  rows([{ text: spans(line), note: spans(note), buttons: [postButton('Report', reportCall(question.id))] }])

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
export function revealMessage(closed: {
  readonly question: QuizQuestion
  readonly counts: readonly number[]
  readonly answered: number
  /** What else the message said, and keeps saying. */
  readonly after?: Block | undefined
}) {
  const { question, answered } = closed
  const options = letteredOptions(question)
  const counts = options.map((_, optionIndex) => closed.counts[optionIndex] ?? 0)
  const right = options.find((option) => option.right)
  return {
    blocks: [
      ...askBlocks(question),
      ...(right ? [text('The answer is ', bold(`${right.letter}: ${right.text}`), '\n', right.why)] : []),
      ...workingBlocks(question),
      ...answerChart(options, counts, answered),
      wrongOptionsBlock(options.filter((option) => !option.right)),
      sourceBlock(question),
      ...(closed.after ? [divider, closed.after] : []),
    ],
    answer: {
      type: 'quiz-reveal',
      question: question.id,
      topic: question.topic,
      concept: question.concept,
      right: right?.letter ?? '',
      counts,
      answered,
    } as const,
  }
}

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

const wrongOptionsBlock = (wrong: readonly LetteredOption[]): Block => ({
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

function answerChart(options: readonly LetteredOption[], counts: readonly number[], answered: number): Block[] {
  if (answered === 0) return [text('Nobody answered.')]
  if (answered < MIN_PLAYERS) {
    const people = plural(answered, 'person', 'people')
    return [text(`${people} answered. I show results from ${MIN_PLAYERS} answers on, so that each stays private.`)]
  }
  const description = describeCounts(options, counts, answered)
  if (Math.max(...counts) < LEAST_CHARTED) return [text(description)]
  const labels = options.map(({ letter, right }) => (right ? `${letter} (right)` : letter))
  const series = [{ name: 'People', values: counts }]
  return [chart({ title: 'Who chose what', shape: 'bar', unit: 'people', labels, series, alt: description })]
}

/** Such as "5 of 8 got it right. The most common mistake was B." `counts` are in the order of the options. */
function describeCounts(options: readonly LetteredOption[], counts: readonly number[], answered: number): string {
  const right = counts[options.findIndex((option) => option.right)] ?? 0
  const [first, second] = options
    .map((option, at) => ({ ...option, count: counts[at] ?? 0 }))
    .filter((option) => !option.right && option.count > 0)
    .sort((a, b) => b.count - a.count)
  const mistake = first && first.count > (second?.count ?? 0) ? ` The most common mistake was ${first.letter}.` : ''
  return `${rightShareText(right, answered)}.${mistake}`
}

function rightShareText(right: number, answered: number): string {
  if (right === 0) return 'Nobody got it right'
  return right === answered ? 'Everybody got it right' : `${right} of ${answered} got it right`
}

const weekdayOf = ({ post }: { readonly post: Pick<Post, 'key'> }): string =>
  Temporal.PlainDate.from(post.key).toLocaleString('en', { weekday: 'long' })

/** The last answer, the week's result and an offer to pause. They go under the new question, as nobody sees the older message. */
function recapBlocks({ last, week, quietPosts }: Recap, post: Pick<Post, 'key'>): Block[] {
  const explain = (past: PastQuestion) => postButton('Explain', quizCall('why', { post: past.post.id }))
  const hardest = week?.hardest
  const all = compact<Row>([
    last && { text: lastAnswerLine(last, post), buttons: [explain(last)] },
    week && { text: weekText(week, post), buttons: [postButton('Board', quizCall('board', { span: 'month' }))] },
    hardest && {
      text: spans(hardestLine(hardest)),
      buttons: [hardest.post.id !== last?.post.id && explain(hardest)],
    },
    quietPosts
      ? {
          text: spans(`Nobody answered the last ${quietPosts} questions.`),
          note: spans('Whoever set up the quiz can pause it.'),
          buttons: [postButton('Pause the quiz', quizCall('pause'))],
        }
      : undefined,
  ])
  return all.length > 0 ? [divider, rows(all)] : []
}

/** Such as "Yesterday's answer (Quorum): Two of three." Its question would crowd out today's, so that waits behind the button. */
function lastAnswerLine(last: PastQuestion, { key }: Pick<Post, 'key'>): Text {
  const { question, right, answered } = last
  const day = Temporal.PlainDate.from(last.post.key).add({ days: 1 }).equals(key) ? 'Yesterday' : weekdayOf(last)
  const answer = question.options.find((each) => each.right)?.text.replace(/\.$/, '') ?? ''
  const share = answered >= MIN_PLAYERS && ` ${rightShareText(right, answered)}.`
  return spans(`${day}'s answer${termText(last)}: `, bold(answer), '.', share)
}

const termText = ({ question: { term } }: PastQuestion): string => (term ? ` (${term})` : '')

function hardestLine(hardest: PastQuestion): string {
  const who = hardest.right === 0 ? 'nobody' : `${hardest.right} of ${hardest.answered}`
  return `The hardest question was ${weekdayOf(hardest)}'s${termText(hardest)}, which ${who} got right.`
}

/** "Ana, Ben and 2 others". Names ping nobody. */
function groupText({ names, size }: Group): Text {
  const unnamed = size - names.length
  const members = compact([
    ...names.map(person),
    unnamed > 0 && plural(unnamed, names.length > 0 ? 'other' : 'player'),
  ])
  const separatorBefore = (at: number): string => (at === members.length - 1 ? ' and ' : ', ')
  return members.flatMap((member, at) => spans(at > 0 && separatorBefore(at), member))
}

/** "Ana has played 5 quiz days in a row. Ben is at 3." */
function streakText(group: Group, rank: number): Text {
  const { size, figure } = group
  if (rank === 0)
    return spans(...groupText(group), ` ${size > 1 ? 'have' : 'has'} played ${figure} quiz days in a row.`)
  return spans(' ', ...groupText(group), ` ${size > 1 ? 'are' : 'is'} at ${figure}.`)
}

function weekText({ monday, questions, best, streaks }: Week, post: Pick<Post, 'key'>): Text {
  const since = monday.toLocaleString('en-GB', { day: 'numeric', month: 'long' })
  const title = monday.add({ weeks: 1 }).equals(mondayOf(post)) ? 'Last week' : `The week of ${since}`
  const bestLine = best ? ['\n', ...groupText(best), ` did best, with ${best.figure} of ${questions} right.`] : []
  return spans(bold(title), ...bestLine, streaks.length > 0 && '\n', ...streaks.flatMap(streakText))
}

/** The week's result without buttons, for a question that is over. */
export const weekBlock = (week: Week, post: Pick<Post, 'key'>): Block =>
  text(...weekText(week, post), week.hardest && `\n${hardestLine(week.hardest)}`)
