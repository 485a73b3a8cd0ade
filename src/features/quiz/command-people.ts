// The /quiz subcommands about people: the scoreboard, the channel's weak topics, and one's own results.
//
// Scores are imported when they are used, since every start reads this file and a lookup needs no spaced repetition.

import { z } from 'zod'
import { quizCall } from '../../declarations/call.ts'
import type { Context } from '../../declarations/context.ts'
import { otherwise } from '../../declarations/option.ts'
import { namesOf } from '../../declarations/people.ts'
import { type Block, bold, buttons, person, type Reply, spans, type Text, text } from '../../declarations/reply.ts'
import { subcommand } from '../../declarations/subcommand.ts'
import { plural } from '../../format/numbers.ts'
import { table } from '../../replies/blocks.ts'
import { namedChoice } from '../../values/choice.ts'
import { DAY_MS } from '../../values/time.ts'
import { withQuiz } from './command-context.ts'
import { MIN_PLAYERS } from './questions.ts'
import type { RankedScore, TopicScore } from './scores.ts'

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
  due: z.number(),
})
const SPANS = [
  { name: 'week', written: '(?:this |last |the )?week|weekly|7 ?d(?:ays)?', days: 7, says: 'the last 7 days' },
  { name: 'month', written: '(?:this |last |the )?month|monthly|30 ?d(?:ays)?', days: 30, says: 'the last 30 days' },
  { name: 'all', written: 'all(?: time)?|ever', days: undefined, says: 'all time' },
] as const
const span = namedChoice('span', SPANS, '/quiz board month')
/** How many ranks are shown; the asker is always shown. */
const SHOWN = 10

export const board = subcommand({
  about: 'Who has the most right answers here this week, this month or ever',
  options: { span: otherwise(span, 'week', 'week, month or all') },
  example: '/quiz board month',
  async run({ span: over }, context): Promise<Reply<z.infer<typeof boardAnswer>>> {
    const { asker } = context
    const now = asker.now.epochMilliseconds
    const since = over.days === undefined ? 0 : now - over.days * DAY_MS
    const { rankPlayers } = await import('./scores.ts')
    const scores = await withQuiz(context, ({ store }) =>
      store.answers.scores(asker.workspace, asker.place, since, now + 1),
    )
    const [ranks, players] = [rankPlayers(scores), scores.length]
    const top = ranks?.filter(({ person: who }, at) => at < SHOWN || who === asker.person) ?? []
    const people = top.map((each) => each.person)
    const names = await namesOf(asker, people)
    const who = players === 0 ? 'nobody has' : `only ${plural(players, 'person has', 'people have')}`
    const when = over.days === undefined ? 'so far' : `in ${over.says}`
    const shown = ranks
      ? [
          text(bold(`Right answers over ${over.says}`), ` (${plural(players, 'player')})`),
          leaderboardBlock(top, names, asker.person),
        ]
      : [text(`A board needs at least ${MIN_PLAYERS} players, and ${who} played ${when}.`)]
    const others = SPANS.filter(({ name }) => name !== over.name).map(({ name, says }) =>
      context.button(`Over ${says}`, quizCall('board', { span: name })),
    )
    return {
      blocks: [...shown, ...buttons(others)],
      answer: {
        type: 'quiz-board',
        span: over.name,
        players,
        ranks: (ranks ?? []).map(({ rank, person: who, right, answered }) => ({ rank, person: who, right, answered })),
      },
    }
  },
})

function leaderboardBlock(top: readonly RankedScore[], names: ReadonlyMap<string, string>, askerId: string): Block {
  const name = (who: string): Text => [person(names.get(who) ?? (who === askerId ? 'you' : who))]
  const rows = top.map((each) => [`${each.rank}`, name(each.person), `${each.right}`, `${each.answered}`])
  return table({ caption: 'Board', head: ['Rank', 'Who', 'Right', 'Answered'], rows })
}

export const me = subcommand({
  about: 'Your streak, your score by topic, and how many questions are due for practice',
  options: {},
  example: '/quiz me',
  async run(_, context): Promise<Reply<z.infer<typeof reachedAnswer>>> {
    const { asker } = context
    const { getPersonalResults } = await import('./scores.ts')
    const { streak, right, answered, topics, due, seen, hidden } = await withQuiz(context, (quiz) =>
      getPersonalResults(quiz, asker, asker.place, asker.now),
    )
    const days = (count: number): string => plural(count, 'quiz day')
    return {
      private: true,
      blocks: [
        answered === 0 && seen === 0
          ? text("You haven't answered any questions yet.")
          : answered === 0
            ? text(`You've practised ${plural(seen, 'question')}, but haven't answered one in a channel yet.`)
            : text('You got ', bold(`${right} of ${answered}`), ` posted questions right${share(right, answered)}.`),
        {
          kind: 'facts',
          facts: [
            {
              label: 'Streak here',
              value: spans(streak ? `${days(streak.current)} (your best is ${streak.best})` : 'no daily question yet'),
            },
            { label: 'Due for practice', value: spans(plural(due, 'question')) },
            ...(hidden ? [{ label: 'Boards', value: spans("you're hidden") }] : []),
          ],
        },
        ...(topics.length > 0 ? [byTopic(topics, context)] : []),
        ...buttons([context.button('Practise', quizCall('practice'))]),
      ],
      answer: {
        type: 'quiz-person',
        streak: streak?.current ?? null,
        best: streak?.best ?? null,
        right,
        answered,
        topics: [...topics],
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
    const { getTopicScores } = await import('./scores.ts')
    const scores = await withQuiz(context, (quiz) => getTopicScores(quiz, context.asker))
    const weak = scores.filter(({ right, answered }) => right < answered).slice(0, 2)
    const title = (topic: string): string => context.library.topic(topic)?.title ?? topic
    const named = weak.map(({ topic, right, answered }) => `${title(topic)} (${right} of ${answered} right)`)
    const lead =
      weak.length > 0
        ? text(bold(`Weakest here: ${named.join(', then ')}.`))
        : text(
            scores.length > 0
              ? "You've got everything right in the topics that have enough answers."
              : `I can't tell yet. I only count closed questions that at least ${MIN_PLAYERS} people answered.`,
          )
    return {
      blocks: [
        lead,
        ...(scores.length > 0 ? [byTopic(scores, context)] : []),
        ...buttons(
          weak.map(({ topic }) => context.button(`Practise ${title(topic)}`, quizCall('practice', { topics: topic }))),
        ),
      ],
      answer: { type: 'quiz-topics', topics: [...scores] },
    }
  },
})

const share = (right: number, answered: number): string =>
  answered === 0 ? '' : ` (${Math.round((100 * right) / answered)}%)`

const byTopic = (topics: readonly TopicScore[], { library }: Context): Block =>
  table({
    caption: 'Right answers by topic',
    head: ['Topic', 'Right', 'Answered'],
    rows: topics.map(({ topic, right, answered }) => [
      library.topic(topic)?.title ?? topic,
      `${right}${share(right, answered)}`,
      `${answered}`,
    ]),
  })
