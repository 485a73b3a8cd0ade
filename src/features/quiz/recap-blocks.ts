// Renders what stands under a daily question: the last one's answer, once a week the result, and an offer to pause.

import { encodePress } from '../../core/buttons.ts'
import { type Call, quizCall } from '../../core/call.ts'
import {
  type Block,
  type Button,
  bold,
  compact,
  divider,
  person,
  type Row,
  rows,
  type Span,
  spans,
  type Text,
  text,
} from '../../core/reply.ts'
import { plural } from '../../lib/format/numbers.ts'
import type { Post } from '../../store/schema.ts'
import { mondayOf } from './due.ts'
import { MIN_PLAYERS } from './questions.ts'
import type { Group, PastQuestion, Recap, Week } from './recap.ts'

/** A post has no command's context to make its buttons, since nobody asked for it. */
export function toButton(label: string, call: Call): Button | undefined {
  const token = encodePress({ act: 'call', call })
  return token === undefined ? undefined : { label, token }
}

export const rightShare = (right: number, answered: number): string =>
  right === 0
    ? 'Nobody got it right'
    : right === answered
      ? 'Everybody got it right'
      : `${right} of ${answered} got it right`

const weekdayOf = ({ post }: { readonly post: Pick<Post, 'key'> }): string =>
  Temporal.PlainDate.from(post.key).toLocaleString('en', { weekday: 'long' })

/** People see the new question, not the older message in which the answer is revealed. */
export function recapBlocks({ last, week, quietPosts }: Recap, post: Pick<Post, 'key'>): Block[] {
  const explain = (past: PastQuestion) => toButton('Explain', quizCall('why', { post: past.post.id }))
  const hardest = week?.hardest
  const all = compact<Row>([
    last && { text: lastLine(last, post), buttons: [explain(last)] },
    week && { text: weekText(week, post), buttons: [toButton('Board', quizCall('board', { span: 'month' }))] },
    hardest && { text: spans(hardestLine(hardest)), buttons: [hardest.post.id !== last?.post.id && explain(hardest)] },
    quietPosts
      ? {
          text: spans(`Nobody answered the last ${quietPosts} questions.`),
          note: spans('Whoever set up the quiz can pause it.'),
          buttons: [toButton('Pause the quiz', quizCall('pause'))],
        }
      : undefined,
  ])
  return all.length > 0 ? [divider, rows(all)] : []
}

/** Repeating the question would crowd out today's, so that waits behind the button. */
function lastLine(last: PastQuestion, { key }: Pick<Post, 'key'>): Text {
  const { question, right, answered } = last
  const day = Temporal.PlainDate.from(last.post.key).add({ days: 1 }).equals(key) ? 'Yesterday' : weekdayOf(last)
  const answer = question.options.find((each) => each.right)?.text.replace(/\.$/, '') ?? ''
  const share = answered >= MIN_PLAYERS && ` ${rightShare(right, answered)}.`
  return spans(`${day}'s answer${termText(last)}: `, bold(answer), '.', share)
}

const termText = ({ question: { term } }: PastQuestion): string => (term ? ` (${term})` : '')

const hardestLine = (hardest: PastQuestion): string =>
  `The hardest question was ${weekdayOf(hardest)}'s${termText(hardest)}, which ${hardest.right === 0 ? 'nobody' : `${hardest.right} of ${hardest.answered}`} got right.`

/** "Ana, Ben and 2 others". Names ping nobody. */
function namesOf({ names, size }: Group): (Span | string)[] {
  const others = size - names.length
  const rest = others === 0 ? [] : [plural(others, names.length > 0 ? 'other' : 'player')]
  return [...names.map(person), ...rest].flatMap((each, at, all) => [
    at === 0 ? '' : at === all.length - 1 ? ' and ' : ', ',
    each,
  ])
}

function weekText({ monday, questions, best, streaks }: Week, post: Pick<Post, 'key'>): Text {
  const since = monday.toLocaleString('en-GB', { day: 'numeric', month: 'long' })
  const title = monday.add({ weeks: 1 }).equals(mondayOf(post)) ? 'Last week' : `The week of ${since}`
  const lines = [
    best && [...namesOf(best), ` did best, with ${best.figure} of ${questions} right.`],
    streaks.length > 0 &&
      streaks.flatMap((each, at) => [
        at === 0 ? '' : ' ',
        ...namesOf(each),
        at === 0
          ? ` ${each.size > 1 ? 'have' : 'has'} played ${each.figure} quiz days in a row.`
          : ` ${each.size > 1 ? 'are' : 'is'} at ${each.figure}.`,
      ]),
  ]
  return spans(bold(title), ...lines.flatMap((line) => (line ? ['\n', ...line] : [])))
}

/** The week's result without buttons, for a question that is over. */
export const weekBlock = (week: Week, post: Pick<Post, 'key'>): Block =>
  text(...weekText(week, post), week.hardest && `\n${hardestLine(week.hardest)}`)
