// The /quiz subcommands that ask one person in private: by topic, term and level, in rounds, or what they got wrong.
//
// The choice of a question is imported when it's used, since every start reads this file and a lookup needs no spaced repetition.

import { z } from 'zod'
import { type Call, defined, quizCall } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { type Args, optional } from '../../../core/option.ts'
import { buttons, type Reply, text } from '../../../core/reply.ts'
import { readArgs, subcommand } from '../../../core/subcommand.ts'
import type { Practice, ShownQuestion, Sitting, Thread } from '../../../core/thread.ts'
import { Refusal } from '../../../lib/refusal.ts'
import { choice, count } from '../../../values/simple-kinds.ts'
import { focus, questionLevel, shortfallOf } from '../focus.ts'
import { letterButtons, questionAnswer, questionBlocks, questionFooter } from '../messages.ts'
import { withQuiz } from '../store.ts'

export const noMistakesAnswer = z.strictObject({ type: z.literal('quiz-no-mistakes') })

export const EXAMPLE = '/quiz practice'
const LONGEST_ROUND = 99

const PRACTICE_OPTIONS = {
  topics: optional(focus, 'Topics or terms, separated by commas (all by default)'),
  level: optional(questionLevel, 'easier, harder or mixed'),
  count: optional(count('number of questions', 1, LONGEST_ROUND, EXAMPLE), 'How many questions to ask in a row'),
}

/** What goes from one practice question to the next. */
export const SITTING = {
  ...PRACTICE_OPTIONS,
  only: optional(choice('kind', { mistakes: 'Mistakes' }, EXAMPLE), 'Asks only what you got wrong'),
  answered: optional(count('number', 0, LONGEST_ROUND, EXAMPLE), 'How many of the round were answered'),
  right: optional(count('number', 0, LONGEST_ROUND, EXAMPLE), 'How many of those were right'),
}

export const sittingIn = ({ topics, level, count, only, answered, right }: Sitting): Sitting => ({
  topics,
  level,
  count,
  only,
  answered,
  right,
})

/** The call for the next question. Mistakes get one without arguments, since only then does a channel without private replies not see it. */
export const nextCall = (sitting: Sitting): Call =>
  sitting.only ? quizCall('mistakes') : quizCall('next', sittingIn(sitting))

export const answerCall = (practice: Practice, choice: string): Call =>
  quizCall('answer', { ...sittingIn(practice), question: practice.question, seed: practice.seed, choice })

export const practiceThread = (shown: Omit<Practice, 'at' | 'waitsFor'>, { asker }: Context): Thread => ({
  practice: { ...shown, at: asker.now.epochMilliseconds, waitsFor: asker.person },
})

/** The practice question that this thread has put to the asker. */
export const ownPractice = ({ thread: { practice }, asker }: Context): Practice | undefined =>
  practice?.waitsFor === asker.person ? practice : undefined

/** The practice question that was answered last: this one, or else the one before it. */
export const lastAnswered = (practice: Practice | undefined): ShownQuestion | undefined =>
  practice?.isAnswered ? { question: practice.question, seed: practice.seed } : practice?.before

const REASONS = {
  due: "You've seen this one before. Do you still know it?",
  new: 'A new one for you.',
  early: "You're up to date, so this one is a refresher.",
  missed: 'You got this one wrong last time.',
} as const

async function askNext(args: Partial<Args<typeof SITTING>>, context: Context, raw: Sitting): Promise<Reply> {
  const { asker } = context
  const wanted = { ...args.topics, level: args.level ?? args.topics?.level }
  const chosen = await withQuiz(context, async (quiz) => {
    const { nextPractice } = await import('../practice.ts')
    return nextPractice(quiz, asker, args.only ?? wanted, asker.now)
  })
  if (!chosen && args.only) return noMistakesReply(context)
  if (!chosen) throw new Refusal('no-question', "I don't have any questions on those topics yet.", EXAMPLE)
  const { question, seed, because } = chosen
  const roundLength = args.count ?? Number(wanted.count ?? 0)
  const sitting = { ...sittingIn(raw), count: roundLength > 1 ? String(roundLength) : undefined }
  const shown = { question: question.id, seed, ...sitting }
  const progress = roundLength > 1 ? `Question ${(args.answered ?? 0) + 1} of ${roundLength}. ` : ''
  return {
    private: true,
    blocks: [
      ...questionBlocks(question),
      ...letterButtons(question, (letter) =>
        context.button(letter, quizCall('answer', { ...shown, choice: letter })),
      ),
      questionFooter(question, `${progress}${shortfallOf(wanted, question) ?? REASONS[because]}`),
    ],
    answer: questionAnswer(question, null, 0),
    thread: practiceThread({ ...shown, isAnswered: false, before: lastAnswered(ownPractice(context)) }, context),
  }
}

const noMistakesReply = (context: Context): Reply<z.infer<typeof noMistakesAnswer>> => ({
  private: true,
  blocks: [text('You have no mistakes to review.'), ...buttons([context.button('Practise', quizCall('practice'))])],
  answer: { type: 'quiz-no-mistakes' },
  thread: { practice: undefined },
})

export const practice = subcommand({
  about: 'Asks you a question in private. The ones you get wrong come back later',
  options: PRACTICE_OPTIONS,
  example: EXAMPLE,
  run: askNext,
})

export const next = subcommand({
  about: 'Asks the next practice question',
  hidden: 'plumbing',
  options: SITTING,
  example: EXAMPLE,
  run(args, context, raw): Promise<Reply> {
    // A typed line doesn't carry the round and its topics, as a button does.
    const ongoing = Object.keys(raw).length === 0 && defined(sittingIn(ownPractice(context) ?? {}))
    return ongoing ? askNext(readArgs(SITTING, ongoing, context), context, ongoing) : askNext(args, context, raw)
  },
})

export const mistakes = subcommand({
  about: 'Asks you the questions again that you got wrong',
  options: {},
  example: '/quiz mistakes',
  run: (_, context): Promise<Reply> => askNext({ only: 'mistakes' }, context, { only: 'mistakes' }),
})
