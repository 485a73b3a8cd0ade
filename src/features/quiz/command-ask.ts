// The /quiz subcommands that ask questions: post one now, practise alone, and answer.
//
// Practice and answers are imported when they are used, since every start reads this file and a lookup needs no spaced repetition.

import { z } from 'zod'
import { quizCall } from '../../declarations/call.ts'
import type { Context } from '../../declarations/context.ts'
import { needed, optional } from '../../declarations/option.ts'
import { Refusal } from '../../declarations/refusal.ts'
import { type Block, bold, buttons, type Reply, text } from '../../declarations/reply.ts'
import { subcommand } from '../../declarations/subcommand.ts'
import { plural } from '../../format/numbers.ts'
import { reportCall, showCall } from '../../replies/calls.ts'
import { TimeoutError, within } from '../../runtime/timeout.ts'
import { plainText } from '../../values/literals.ts'
import type { AnswerResult, CheckedAnswer } from './answer.ts'
import { postingProblem, withQuiz } from './command-context.ts'
import { practiceThread } from './command-why.ts'
import { questionAnswer, questionBlocks, sourceBlock, workingBlocks } from './messages.ts'
import { letteredOptions } from './questions.ts'
import { topic, topics } from './topics.ts'

export const postedAnswer = z.strictObject({
  type: z.literal('quiz-posted'),
  outcome: z.enum(['posted', 'sent', 'unknown']),
})
export const markAnswer = z.strictObject({
  type: z.literal('quiz-mark'),
  /** Null for a practice question. */
  post: z.string().nullable(),
  question: z.string(),
  /** Of the answer given now. */
  right: z.boolean(),
  chosen: z.string(),
  answer: z.string(),
  /** The answer that counts; null if none does. */
  counted: z.string().nullable(),
})

const EXAMPLE = '/quiz practice'
/** The platform may take longer than the asker waits; then the post is sent anyway. */
const POST_TIMEOUT_MS = 1800

export const now = subcommand({
  about: 'Posts a question here now, for everybody',
  changes: true,
  options: { topic: optional(topic, 'A topic (any by default)') },
  example: '/quiz now availability',
  async run({ topic: about }, context): Promise<Reply<z.infer<typeof postedAnswer>>> {
    const { asker } = context
    const { scheduler } = await withQuiz(context, async (quiz) => {
      // If the store doesn't even answer, this throws, and nobody is told that a question is on its way.
      await quiz.store.schedules.get(asker.workspace, asker.place)
      return quiz
    })
    const posted = await within(POST_TIMEOUT_MS, scheduler.postNow(asker, about, asker.person, asker.now)).catch(
      (error: unknown) => (error instanceof TimeoutError ? ({ outcome: 'sent' } as const) : Promise.reject(error)),
    )
    if (posted.outcome === 'later') {
      const wait = plural(Math.max(1, Math.ceil(posted.seconds)), 'second')
      throw new Refusal('later', `I can't post here right now. Try again in ${wait}.`, '/quiz now')
    }
    if (posted.outcome === 'refused') {
      if (posted.reason === 'no-question')
        throw new Refusal('no-question', "I don't have any questions on that topic yet.", '/quiz now')
      const why = `I can't post here (${posted.reason}). Check that I'm in this channel and allowed to send messages.`
      throw new Refusal('barred', (await postingProblem(context)) ?? why, EXAMPLE)
    }
    const { outcome } = posted
    return { private: true, blocks: [text(OUTCOMES[outcome])], answer: { type: 'quiz-posted', outcome } }
  },
})

const OUTCOMES = {
  posted: "I've posted the question.",
  sent: 'The question is on its way.',
  unknown: "I sent the question but got no confirmation. If you don't see it, ask again.",
}

export const practice = subcommand({
  about: 'Asks you a question in private. The ones you get wrong come back later',
  options: { topics: optional(topics, 'Topics, separated by commas (all by default)') },
  example: EXAMPLE,
  async run({ topics: about }, context, raw): Promise<Reply> {
    const { asker } = context
    const found = await withQuiz(context, async (quiz) => {
      const { nextPractice } = await import('./practice.ts')
      return nextPractice(quiz, asker, about ?? [], asker.now)
    })
    if (!found) throw new Refusal('no-question', "I don't have any questions on those topics yet.", EXAMPLE)
    const { question, seed, because } = found
    const call = (choice: string) => quizCall('answer', { question: question.id, seed, choice, topics: raw.topics })
    return {
      private: true,
      blocks: [
        ...questionBlocks(question),
        text(BECAUSE[because]),
        ...buttons([
          ...letteredOptions(question).map(({ letter }) => context.button(letter, call(letter))),
          context.button('Report', reportCall(question.id)),
        ]),
      ],
      answer: questionAnswer(question, null, 0),
      thread: practiceThread({ question: question.id, seed, topics: raw.topics, isAnswered: false }, context),
    }
  },
})

const BECAUSE = {
  due: "You've seen this one before. Do you still know it?",
  new: 'A new one for you.',
  early: "You're up to date, so this one is a refresher.",
} as const

const retiredQuestionRefusal = (): Refusal =>
  new Refusal(
    'unknown-question',
    "Sorry, I don't have that question any more. If you answered it earlier, your score stands.",
    EXAMPLE,
  ).offering([{ label: 'Try another question', call: quizCall('practice') }])

export const answer = subcommand({
  about: 'Answers a question',
  hidden: 'plumbing',
  options: {
    choice: needed(plainText('letter', 4, EXAMPLE), 'A, B, C or D'),
    post: optional(plainText('post', 60, EXAMPLE), 'Id of the post'),
    question: optional(plainText('question', 200, EXAMPLE), 'Id of a question that is practised'),
    seed: optional(plainText('seed', 30, EXAMPLE), 'Orders its options'),
    topics: optional(topics, 'Topics that are practised'),
  },
  example: EXAMPLE,
  async run({ choice, post, question, seed }, context, raw): Promise<Reply<z.infer<typeof markAnswer>>> {
    const { asker } = context
    const optionIndex = 'ABCD'.indexOf(choice.trim().toUpperCase())
    if (optionIndex < 0 || choice.trim().length !== 1) throw new Refusal('not-a-choice', 'Pick A, B, C or D.', EXAMPLE)
    const result = await withQuiz(context, async (quiz) => {
      const { answerPost, answerPractice } = await import('./answer.ts')
      if (post !== undefined) return answerPost(quiz, asker, post, optionIndex, asker.now)
      if (question === undefined) return undefined
      return answerPractice(quiz, asker, { question, seed: seed ?? '' }, optionIndex, asker.now)
    })
    if (!result) throw retiredQuestionRefusal()
    const reply = answerReply(result, post ?? null, context, raw.topics)
    if (post !== undefined) return { ...reply, thread: { practice: undefined } }
    const shown = { question: result.question.id, seed: seed ?? '', topics: raw.topics, isAnswered: true }
    return { ...reply, thread: practiceThread(shown, context) }
  },
})

/** For the person who answered, and nobody else. */
function answerReply(
  { question, given, counted, first }: AnswerResult,
  post: string | null,
  context: Context,
  about: string | undefined,
): Reply<z.infer<typeof markAnswer>> {
  const over =
    post === null ? "You've already answered this one." : "This question is closed, so your answer doesn't count."
  const note = counted ? `You already picked ${counted.chosen.letter}, and your first answer counts.` : over
  const entry = context.library.entry(question.concept)
  return {
    private: true,
    blocks: [
      ...(first ? [] : [text(note)]),
      verdictBlock(counted ?? given),
      ...workingBlocks(question),
      sourceBlock(question),
      ...buttons([
        entry && context.button(`More: ${entry.title}`, showCall(entry, 'card')),
        post === null ? context.button('Next question', quizCall('practice', { topics: about })) : undefined,
        context.button('Report', reportCall(question.id)),
      ]),
    ],
    answer: {
      type: 'quiz-mark',
      post,
      question: question.id,
      right: given.right,
      chosen: given.chosen.letter,
      answer: given.answer.letter,
      counted: counted?.chosen.letter ?? null,
    },
  }
}

/** Right or wrong and why, in two lines. */
function verdictBlock({ right, chosen, answer }: CheckedAnswer): Block {
  if (right) return text(bold(`Right: ${answer.letter}.`), ' ', answer.text, '\n', answer.why)
  const verdict = bold(`Wrong: you chose ${chosen.letter}, the answer is ${answer.letter}.`)
  return text(verdict, ' ', answer.text, '\n', answer.why, '\n', bold(`Why not ${chosen.letter}:`), ' ', chosen.why)
}
