// Explains a quiz question ("why not B?", "what was yesterday's answer?") without giving an open one away, and replies to remarks on it.

import { z } from 'zod'
import { type Call, quizCall } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { needed, optional, otherwise } from '../../../core/option.ts'
import { type Block, type Button, buttons, type Reply, text } from '../../../core/reply.ts'
import type { QuizQuestion } from '../../../core/services/quiz.ts'
import { subcommand } from '../../../core/subcommand.ts'
import type { Practice } from '../../../core/thread.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { Post } from '../../../store/schema-quiz.ts'
import { choice, plainText } from '../../../values/simple-kinds.ts'
import { reportCall, showCall } from '../../concepts/calls.ts'
import { questionLevel } from '../focus.ts'
import { codeBlocks, optionWithReason, sourceBlock, workingBlocks } from '../messages.ts'
import { isDaily } from '../posting/due.ts'
import { letteredOptions, questionOf, shuffleOptions } from '../questions.ts'
import { type OpenQuiz, withQuiz } from '../store.ts'
import { answerCall, EXAMPLE, lastAnswered, nextCall, ownPractice } from './practice.ts'
import { findOpenQuestion, MOST_POSTS, type RecentPosts, recentPosts } from './recent-posts.ts'

export const whyAnswer = z.strictObject({
  type: z.literal('quiz-why'),
  /** Null if nothing was explained. */
  question: z.string().nullable(),
})
export type WhyReply = Reply<z.infer<typeof whyAnswer>>

const LETTERS = { a: 'A', b: 'B', c: 'C', d: 'D' }
const WHICH = { latest: 'The latest question', closed: 'The last closed one', daily: 'The last closed daily one' }
const WHICH_OR_PREVIOUS = { ...WHICH, previous: 'The last one that was answered or closed' }
type Which = keyof typeof WHICH_OR_PREVIOUS

export const whyCall = (which: Which, letter?: string): Call => quizCall('why', { which, letter })

export const why = subcommand({
  about: 'Explains the answer to a posted question',
  hidden: 'askable',
  options: {
    letter: optional(choice('letter', LETTERS, EXAMPLE), 'The option to explain'),
    which: otherwise(choice('question', WHICH_OR_PREVIOUS, EXAMPLE), 'latest', 'Which question'),
    post: optional(plainText('post', 60, EXAMPLE), 'Id of the post, which only a button knows'),
  },
  example: EXAMPLE,
  run: ({ letter, which, post: id }, context) =>
    withQuiz(context, async (quiz): Promise<WhyReply> => {
      const recent = await recentPosts(quiz.store, context)
      const post =
        id === undefined ? postMeant(which, recent) : await quiz.store.posts.find(context.asker.workspace, id)
      const practice = id === undefined && ['latest', 'previous'].includes(which) ? ownPractice(context) : undefined
      if (practice && practice.at >= (recent.latest?.postedAt ?? 0))
        return explainPractice(practice, which, letter, quiz, context)
      if (!post) return noExplanationReply(text("I haven't posted a quiz question here yet."))
      const isOver = post.state === 'revealed' && !recent.open.has(post.question)
      if (isOver) return explain(questionOf(post, quiz.bank), [letter], context)
      return explainOpenPost(post, letter, recent, quiz, context)
    }),
})

/** Only somebody who has answered an open question gets its explanation, and only in private. */
async function explainOpenPost(
  post: Post,
  letter: string | undefined,
  { closed }: RecentPosts,
  { store, bank }: OpenQuiz,
  context: Context,
): Promise<WhyReply> {
  const { workspace, person, canWhisper } = context.asker
  const answers = await store.answers.ofPerson(workspace, person, { place: post.place, limit: MOST_POSTS })
  const hasAnswered = answers.some((answer) => answer.post === post.id)
  if (hasAnswered && canWhisper !== false)
    return { ...explain(questionOf(post, bank), [letter], context), private: true }
  return noExplanationReply(
    text(
      "That question is still open, so I won't give it away.",
      !hasAnswered && " Pick a letter under it, and I'll explain in private.",
    ),
    ...buttons([
      hasAnswered && context.button('Tell me in private', whyCall('latest', letter)),
      closed[0] && context.button('The question before', whyCall('closed', letter)),
    ]),
  )
}

export const complain = subcommand({
  about: 'Offers to report a posted question as wrong or unfair',
  hidden: 'askable',
  options: { which: otherwise(choice('question', WHICH, EXAMPLE), 'latest', 'Which question') },
  example: EXAMPLE,
  run: ({ which }, context): Promise<WhyReply> =>
    withQuiz(context, async (quiz): Promise<WhyReply> => {
      const chosen = postMeant(which, await recentPosts(quiz.store, context))
      const question = chosen && questionOf(chosen, quiz.bank)
      if (!question)
        return noExplanationReply(
          text('Sorry about that. Press Report under the question to tell me what is wrong with it.'),
        )
      return noExplanationReply(
        text(`Sorry about that. If you mean this one, tell me what's wrong with it:\n${question.ask}`),
        ...buttons([context.button('Report', reportCall(question.id))]),
      )
    }),
})

export const stuck = subcommand({
  about: "Helps somebody who doesn't know the answer to a question",
  hidden: 'plumbing',
  options: { post: optional(plainText('post', 60, EXAMPLE), 'Id of the post (the open question by default)') },
  example: EXAMPLE,
  run: ({ post: id }, context): Promise<WhyReply> =>
    withQuiz(context, async ({ store, bank }): Promise<WhyReply> => {
      const meant = id
        ? { post: await store.posts.find(context.asker.workspace, id) }
        : await findOpenQuestion(context)
      if ('practice' in meant) return practiceHint(meant.practice, bank, context)
      const question = meant.post && questionOf(meant.post, bank)
      const { open } = await recentPosts(store, context)
      if (!question || !open.has(question.id)) return explain(question, [], context)
      const entry = context.library.entry(question.concept)
      // The entry's title could be the answer, so the button doesn't have it.
      return noExplanationReply(
        text(
          "I won't give it away while it's open. Have a guess: any letter keeps your streak going, and I'll explain the answer in private.",
        ),
        ...buttons([entry && context.button('Read up first', showCall(entry, 'card'))]),
      )
    }),
})

/** Rules out one wrong option. It's the same one each time, and its place says nothing about the right one. */
function practiceHint(practice: Practice, bank: OpenQuiz['bank'], context: Context): WhyReply {
  const question = bank.byId(practice.question)
  const options = question ? letteredOptions(shuffleOptions(question, practice.seed)) : []
  const [wrong] = options.filter(({ right }) => !right).sort((a, b) => a.why.length - b.why.length)
  if (!wrong) return explain(undefined, [], context)
  const giveUp = context.button('Show the answer', answerCall(practice, 'none'))
  return {
    ...noExplanationReply(text(`Here's a hint: it isn't ${wrong.letter}.`), ...buttons([giveUp])),
    private: true,
  }
}

export const offerLevel = subcommand({
  about: 'Offers questions of another level, in private or for the channel',
  hidden: 'plumbing',
  options: { level: needed(questionLevel, 'easier or harder') },
  example: EXAMPLE,
  async run({ level }, context): Promise<WhyReply> {
    const { workspace, place } = context.asker
    const schedule = await withQuiz(context, ({ store }) => store.schedules.get(workspace, place))
    const mayChange = schedule !== undefined && schedule.level !== level
    const channelHint = mayChange ? ` Whoever set up the quiz can make it ${level} for everybody.` : ''
    return noExplanationReply(
      text(`I can ask you ${level} ones in private.${channelHint}`),
      ...buttons([
        context.button(`Practise ${level} ones`, quizCall('practice', { level })),
        mayChange ? context.button(`Make the quiz ${level}`, quizCall('level', { level })) : undefined,
      ]),
    )
  },
})

/** The post that `which` names. If there's none of that kind, it's the last closed one, or else the latest. */
function postMeant(which: Which, { latest, closed }: RecentPosts): Post | undefined {
  if (which === 'latest') return latest
  const daily = which === 'daily' ? closed.find(isDaily) : undefined
  return daily ?? closed[0] ?? latest
}

export const noExplanationReply = (...blocks: Block[]): WhyReply => ({
  blocks,
  answer: { type: 'quiz-why', question: null },
})

export function moreButton({ concept }: QuizQuestion, context: Context): Button | undefined {
  const entry = context.library.entry(concept)
  return entry && context.button(`More: ${entry.title}`, showCall(entry, 'card'))
}

/** Explains the last practice question. The verdict gave the right option's reason, so a bare "why?" gets all the others' too. */
function explainPractice(
  practice: Practice,
  which: Which,
  letter: string | undefined,
  { bank }: OpenQuiz,
  context: Context,
): WhyReply {
  const shown = which === 'previous' || practice.isAnswered ? lastAnswered(practice) : undefined
  if (!shown) throw new Refusal('quiz', 'Pick a letter first, and I\'ll explain. You can also say "I don\'t know".')
  const question = bank.byId(shown.question)
  const next = practice.isAnswered ? context.button('Next question', nextCall(practice)) : undefined
  const letters = letter ? [letter] : Object.keys(LETTERS)
  return { ...explain(question && shuffleOptions(question, shown.seed), letters, context, next), private: true }
}

/** Explains the right option, and the wrong ones among `letters`, which are in lower case. */
function explain(
  question: QuizQuestion | undefined,
  letters: readonly (string | undefined)[],
  context: Context,
  next?: Button,
): WhyReply {
  if (!question) return noExplanationReply(text("Sorry, I don't have that question any more."))
  const options = letteredOptions(question)
  const wrong = options.filter((option) => !option.right && letters.includes(option.letter.toLowerCase()))
  return {
    blocks: [
      text(
        ...wrong.flatMap((option) => ["It isn't ", ...optionWithReason(option), '\n']),
        ...options.flatMap((option) => (option.right ? ['The answer is ', ...optionWithReason(option), '\n'] : [])),
        `The question was: ${question.ask}`,
      ),
      ...codeBlocks(question),
      ...workingBlocks(question),
      sourceBlock(question),
      ...buttons([moreButton(question, context), next, context.button('Report', reportCall(question.id))]),
    ],
    answer: { type: 'quiz-why', question: question.id },
  }
}
