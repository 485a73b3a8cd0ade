// Explains a quiz question ("why not B?", "what was yesterday's answer?") without giving an open one away, or offers to report it.

import { z } from 'zod'
import { type Call, quizCall } from '../../declarations/call.ts'
import type { Context } from '../../declarations/context.ts'
import { optional, otherwise } from '../../declarations/option.ts'
import { Refusal } from '../../declarations/refusal.ts'
import { type Block, type Button, buttons, type Reply, text } from '../../declarations/reply.ts'
import { subcommand } from '../../declarations/subcommand.ts'
import type { Thread } from '../../declarations/thread.ts'
import { reportCall, showCall } from '../../replies/calls.ts'
import type { Post } from '../../store/schema.ts'
import { choice } from '../../values/choice.ts'
import { plainText } from '../../values/literals.ts'
import { questionOf } from './bank.ts'
import { withQuiz } from './command-context.ts'
import { isDaily } from './due.ts'
import { codeBlocks, optionWithReason, sourceBlock, workingBlocks } from './messages.ts'
import { letteredOptions, type QuizQuestion, shuffleOptions } from './questions.ts'
import type { Quiz } from './quiz.ts'

export const whyAnswer = z.strictObject({
  type: z.literal('quiz-why'),
  /** Null if nothing was explained. */
  question: z.string().nullable(),
})
type WhyReply = Reply<z.infer<typeof whyAnswer>>

/** The last practice question of a thread. It doesn't say what was picked. */
interface Practice {
  readonly question: string
  readonly seed: string
  readonly topics?: string | undefined
  readonly isAnswered: boolean
  /** In epoch milliseconds. */
  readonly at: number
  /** Whose it is. The store blanks this field by name when that person's data is deleted. */
  readonly waitsFor: string
}

declare module '../../declarations/thread.ts' {
  interface Thread {
    readonly practice?: Practice | undefined
  }
}

export const practiceThread = (shown: Omit<Practice, 'at' | 'waitsFor'>, { asker }: Context): Thread => ({
  practice: { ...shown, at: asker.now.epochMilliseconds, waitsFor: asker.person },
})

export const ownPractice = ({ thread: { practice }, asker }: Context): Practice | undefined =>
  practice?.waitsFor === asker.person ? practice : undefined

const EXAMPLE = '/quiz practice'
const LETTERS = { a: 'A', b: 'B', c: 'C', d: 'D' }
const WHICH = { latest: 'The latest question', closed: 'The last closed one', daily: 'The last closed daily one' }
const MOST_POSTS = 100

export const whyCall = (which: keyof typeof WHICH, letter?: string): Call => quizCall('why', { which, letter })

export const why = subcommand({
  about: 'Explains the answer to a posted question',
  hidden: 'askable',
  options: {
    letter: optional(choice('letter', LETTERS, EXAMPLE), 'The option to explain'),
    which: otherwise(choice('question', WHICH, EXAMPLE), 'latest', 'Which question'),
    post: optional(plainText('post', 60, EXAMPLE), 'Id of the post, which only a button knows'),
  },
  example: EXAMPLE,
  run: ({ letter, which, post: id }, context) =>
    withQuiz(context, async (quiz): Promise<WhyReply> => {
      const { workspace, person, canWhisper } = context.asker
      const { chosen, open, closed } = await recentPosts(which, quiz, context)
      const post = id === undefined ? chosen : await quiz.store.posts.find(workspace, id)
      const practice = id === undefined && which === 'latest' ? ownPractice(context) : undefined
      if (practice && practice.at >= (post?.postedAt ?? 0)) return explainPractice(practice, letter, quiz, context)
      if (!post) return noExplanationReply(text("I haven't posted a quiz question here yet."))
      if (post.state === 'revealed' && !open.has(post.question))
        return explain(questionOf(post, quiz.bank), [letter], context)

      const answers = await quiz.store.answers.ofPerson(workspace, person, { place: post.place, limit: MOST_POSTS })
      const hasAnswered = answers.some((each) => each.post === post.id)
      if (hasAnswered && canWhisper !== false)
        return { ...explain(questionOf(post, quiz.bank), [letter], context), private: true }
      return noExplanationReply(
        text(
          "That question is still open, so I won't give it away.",
          hasAnswered ? '' : " Pick a letter under it, and I'll explain in private.",
        ),
        ...buttons([
          hasAnswered ? context.button('Tell me in private', whyCall('latest', letter)) : undefined,
          closed[0] && context.button('The question before', whyCall('closed', letter)),
        ]),
      )
    }),
})

export const complain = subcommand({
  about: 'Offers to report a posted question as wrong or unfair',
  hidden: 'askable',
  options: { which: otherwise(choice('question', WHICH, EXAMPLE), 'latest', 'Which question') },
  example: EXAMPLE,
  run: ({ which }, context): Promise<WhyReply> =>
    withQuiz(context, async (quiz): Promise<WhyReply> => {
      const { chosen } = await recentPosts(which, quiz, context)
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

/** The post that `which` means here, the ids of the open questions, and the closed posts, newest first. */
async function recentPosts(which: keyof typeof WHICH, quiz: Quiz, context: Context) {
  const { workspace, place, channel, conversation } = context.asker
  const postsIn = async (where: string): Promise<Post[]> =>
    (await quiz.store.posts.ofPlace(workspace, where, { limit: MOST_POSTS })).filter(({ ref }) => ref !== null)
  const posts = [...(await postsIn(place)), ...(channel ? await postsIn(channel) : [])]
  // A small bank can repeat a question while it's open.
  const open = new Set(posts.filter(({ state }) => state !== 'revealed').map(({ question }) => question))
  const closed = posts.filter(({ question }) => !open.has(question))
  const thread = conversation?.before ?? conversation?.id
  const isOfThread = ({ ref }: Post): boolean => ref?.split('/').includes(thread ?? '', 1) === true
  const latest = posts.find(isOfThread) ?? posts[0]
  const chosen = { latest, closed: closed[0], daily: closed.find(isDaily) ?? closed[0] }[which] ?? latest
  return { chosen, open, closed }
}

const noExplanationReply = (...blocks: Block[]): WhyReply => ({ blocks, answer: { type: 'quiz-why', question: null } })

/** The verdict has already given the reason for the right option, so a bare "why?" gets those of all the others too. */
function explainPractice(practice: Practice, letter: string | undefined, { bank }: Quiz, context: Context): WhyReply {
  if (!practice.isAnswered) throw new Refusal('quiz', "Pick a letter first, and I'll explain.")
  const question = bank.byId(practice.question)
  const next = context.button('Next question', quizCall('practice', { topics: practice.topics }))
  const letters = letter ? [letter] : Object.keys(LETTERS)
  return { ...explain(question && shuffleOptions(question, practice.seed), letters, context, next), private: true }
}

/** @param letters the wrong options to explain too, in lower case */
function explain(
  question: QuizQuestion | undefined,
  letters: readonly (string | undefined)[],
  context: Context,
  next?: Button,
): WhyReply {
  if (!question) return noExplanationReply(text("Sorry, I don't have that question any more."))
  const options = letteredOptions(question)
  const wrong = options.filter((option) => !option.right && letters.includes(option.letter.toLowerCase()))
  const entry = context.library.entry(question.concept)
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
      ...buttons([
        entry && context.button(`More: ${entry.title}`, showCall(entry, 'card')),
        next,
        context.button('Report', reportCall(question.id)),
      ]),
    ],
    answer: { type: 'quiz-why', question: question.id },
  }
}
