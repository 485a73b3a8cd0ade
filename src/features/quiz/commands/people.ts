// The /quiz subcommands about people: the scoreboard, the channel's weak topics, and one's own results.
//
// Scores are imported when they are used, since every start reads this file and a lookup needs no spaced repetition.

import { z } from 'zod'
import type { Asker } from '../../../core/asker.ts'
import { quizCall } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { otherwise } from '../../../core/option.ts'
import { namesOf } from '../../../core/people.ts'
import { table } from '../../../core/replies/blocks.ts'
import {
  type Block,
  type Button,
  bold,
  buttons,
  compact,
  person,
  type Reply,
  spans,
  text,
} from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { plural } from '../../../lib/format/numbers.ts'
import { namedChoice } from '../../../values/simple-kinds.ts'
import { DAY_MS } from '../../../values/time.ts'
import { MIN_PLAYERS } from '../questions.ts'
import type { PersonalResults, RankedScore, TopicScore } from '../scores.ts'
import { withQuiz } from '../store.ts'

export const boardAnswer = z.strictObject({
  type: z.literal('quiz-board'),
  span: z.enum(['week', 'month', 'all']),
  players: z.number(),
  /** Empty with fewer than three players. */
  ranks: z.array(z.strictObject({ rank: z.number(), person: z.string(), right: z.number(), answered: z.number() })),
})
const topicScores = z.array(z.strictObject({ topic: z.string(), right: z.number(), answered: z.number() }))
/** The weakest first. */
export const topicsAnswer = z.strictObject({ type: z.literal('quiz-topics'), topics: topicScores })
export const reachedAnswer = z.strictObject({
  type: z.literal('quiz-person'),
  streak: z.number().nullable(),
  best: z.number().nullable(),
  right: z.number(),
  answered: z.number(),
  topics: topicScores,
  /** The latest answer to each question, posted or practised. The weakest topic comes first. */
  latest: topicScores,
  due: z.number(),
})
const SPANS = [
  { name: 'week', written: '(?:this |last |the )?week|weekly|7 ?d(?:ays)?', days: 7, says: 'the last 7 days' },
  { name: 'month', written: '(?:this |last |the )?month|monthly|30 ?d(?:ays)?', days: 30, says: 'the last 30 days' },
  { name: 'all', written: 'all(?: time)?|ever', days: undefined, says: 'all time' },
] as const
const span = namedChoice('span', SPANS, '/quiz board month')
/** How many ranks are shown; the asker's is shown too. */
const MOST_RANKS = 10
/** A thread only shows the first line, so that names so many. */
const MOST_LEADERS = 3
/** A longer backlog would only put people off. */
const MOST_DUE_SHOWN = 10

export const board = subcommand({
  about: 'Who has the most right answers here this week, this month or ever',
  assistant: { kind: 'show' },
  options: { span: otherwise(span, 'week', 'week, month or all') },
  example: '/quiz board month',
  async run({ span: chosen }, context): Promise<Reply<z.infer<typeof boardAnswer>>> {
    const { asker } = context
    const now = asker.now.epochMilliseconds
    const since = chosen.days === undefined ? 0 : now - chosen.days * DAY_MS
    const { rankPlayers } = await import('../scores.ts')
    const scores = await withQuiz(context, ({ store }) =>
      store.answers.scores(asker.workspace, asker.place, since, now + 1),
    )
    const players = scores.length
    const ranks = rankPlayers(scores) ?? []
    const otherSpans = SPANS.filter(({ name }) => name !== chosen.name).map(({ name, says }) =>
      context.button(`Over ${says}`, quizCall('board', { span: name })),
    )
    return {
      blocks: [...(await boardBlocks(ranks, players, chosen, asker)), ...buttons(otherSpans)],
      answer: {
        type: 'quiz-board',
        span: chosen.name,
        players,
        ranks: ranks.map(({ rank, person: id, right, answered }) => ({ rank, person: id, right, answered })),
      },
    }
  },
})

/** The leaders and their table, or why there's no board. `ranks` is empty with too few players. */
async function boardBlocks(
  ranks: readonly RankedScore[],
  players: number,
  { days, says }: (typeof SPANS)[number],
  asker: Asker,
): Promise<Block[]> {
  // The channel may see the board, and nobody wants to be named there for getting none right.
  const shownRanks = ranks.filter(
    (score, at) => score.right > 0 && (at < MOST_RANKS || score.person === asker.person),
  )
  const people = shownRanks.map((score) => score.person)
  const names = await namesOf(asker, people)
  const when = days === undefined ? 'so far' : `in ${says}`
  if (ranks.length === 0) {
    const who = players === 0 ? 'nobody has' : `only ${plural(players, 'person has', 'people have')}`
    return [text(`A board needs at least ${MIN_PLAYERS} players, and ${who} played ${when}.`)]
  }
  if (shownRanks.length === 0)
    return [text(`${plural(players, 'person', 'people')} played ${when}, but nobody has a right answer yet.`)]
  const nameOf = ({ person: id }: RankedScore) => person(names.get(id) ?? (id === asker.person ? 'you' : id))
  const leaders = shownRanks
    .slice(0, MOST_LEADERS)
    .flatMap((score, at) => spans(at > 0 && ', ', nameOf(score), ` ${score.right}`))
  const rows = shownRanks.map((score) => [`${score.rank}`, [nameOf(score)], `${score.right}`, `${score.answered}`])
  return [
    text(bold(`Right answers over ${says}`), ` (${plural(players, 'player')}): `, ...leaders, '.'),
    table({ caption: 'Board', head: ['Rank', 'Who', 'Right', 'Answered'], rows }),
  ]
}

function scoreText({ right, answered, seen }: PersonalResults): Block {
  if (answered > 0)
    return text(
      'You got ',
      bold(`${right} of ${answered}`),
      ` posted questions right${percentText(right, answered)}.`,
    )
  if (seen === 0) return text("You haven't answered any questions yet.")
  return text(`You've practised ${plural(seen, 'question')}, but haven't answered one in a channel yet.`)
}

function personalFacts({ streak, due, hidden }: PersonalResults): Block {
  const streakText = streak && `${plural(streak.current, 'quiz day')} (your best is ${streak.best})`
  const facts = compact([
    { label: 'Streak here', value: spans(streakText ?? 'no daily question yet') },
    due > 0 && due <= MOST_DUE_SHOWN && { label: 'Due for practice', value: spans(plural(due, 'question')) },
    hidden && { label: 'Boards', value: spans("you're hidden") },
  ])
  return { kind: 'facts', facts }
}

export const me = subcommand({
  about: 'Your weak topics, your score and your streak',
  options: {},
  example: '/quiz me',
  async run(_, context): Promise<Reply<z.infer<typeof reachedAnswer>>> {
    const { asker } = context
    const { getPersonalResults } = await import('../scores.ts')
    const results = await withQuiz(context, (quiz) => getPersonalResults(quiz, asker, asker.place, asker.now))
    const { streak, right, answered, topics, latest, due } = results
    const weak = weakTopics(latest)
    return {
      private: true,
      blocks: [
        ...(weak.length > 0 ? [text(bold(`You're weakest at ${namedScores(weak, context)}.`))] : []),
        scoreText(results),
        personalFacts(results),
        ...topicTable(latest, 'Your latest answer to each question', context),
        ...buttons([
          weak[0] && context.button('Review my mistakes', quizCall('mistakes')),
          weak[0] && practiseButton(weak[0], context),
          context.button('Practise', quizCall('practice')),
        ]),
      ],
      answer: {
        type: 'quiz-person',
        streak: streak?.current ?? null,
        best: streak?.best ?? null,
        right,
        answered,
        topics: [...topics],
        latest: [...latest],
        due,
      },
    }
  },
})

export const topics = subcommand({
  about: 'Shows which topics this channel gets wrong most',
  options: {},
  example: '/quiz topics',
  async run(_, context): Promise<Reply<z.infer<typeof topicsAnswer>>> {
    const { getTopicScores } = await import('../scores.ts')
    const scores = await withQuiz(context, (quiz) => getTopicScores(quiz, context.asker))
    const weak = weakTopics(scores)
    const noneWeak =
      scores.length > 0
        ? "You've got everything right in the topics that have enough answers."
        : `I can't tell yet. I only count closed questions that at least ${MIN_PLAYERS} people answered.`
    return {
      blocks: [
        text(weak.length > 0 ? bold(`Weakest here: ${namedScores(weak, context)}.`) : noneWeak),
        ...topicTable(scores, 'Right answers by topic', context),
        ...buttons(weak.map((score) => practiseButton(score, context))),
      ],
      answer: { type: 'quiz-topics', topics: [...scores] },
    }
  },
})

const weakTopics = (scores: readonly TopicScore[]): TopicScore[] =>
  scores.filter(({ right, answered }) => right < answered).slice(0, 2)

const titleOf = (topic: string, { library }: Context): string => library.topic(topic)?.title ?? topic

const namedScores = (scores: readonly TopicScore[], context: Context): string =>
  scores
    .map(({ topic, right, answered }) => `${titleOf(topic, context)} (${right} of ${answered} right)`)
    .join(', then ')

const practiseButton = ({ topic }: TopicScore, context: Context): Button | undefined =>
  context.button(`Practise ${titleOf(topic, context)}`, quizCall('practice', { topics: topic }))

const percentText = (right: number, answered: number): string => ` (${Math.round((100 * right) / answered)}%)`

function topicTable(scores: readonly TopicScore[], caption: string, context: Context): Block[] {
  const rows = scores.map(({ topic, right, answered }) => [
    titleOf(topic, context),
    `${right}${percentText(right, answered)}`,
    `${answered}`,
  ])
  return rows.length > 0 ? [table({ caption, head: ['Topic', 'Right', 'Answered'], rows })] : []
}
