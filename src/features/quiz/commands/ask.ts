// The /quiz subcommands that post a question now, and that take an answer to a posted or a practice question.
//
// Answers are imported when they are used, since every start reads this file and a lookup needs no spaced repetition.
// This folder has the subcommands that people use in passing, such as "/quiz practice". ../daily/ has those of the schedule.

import { z } from 'zod'
import { askToConfirm } from '../../../core/ask-first.ts'
import { quizCall, type Raw } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { needed, optional } from '../../../core/option.ts'
import { unlessBug } from '../../../core/refusals.ts'
import { type Block, bold, buttons, compact, main, note, type Reply, text, withParts } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import type { Sitting } from '../../../core/thread.ts'
import { plural } from '../../../lib/format/numbers.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import { ifAnswered, TimeoutError, within } from '../../../lib/runtime/timeout.ts'
import { plainText } from '../../../values/simple-kinds.ts'
import { reportCall } from '../../concepts/calls.ts'
import type { AnswerResult, CheckedAnswer } from '../answer.ts'
import { type Focus, focus, questionLevel, requestOf, shortfallOf } from '../focus.ts'
import { optionWithReason, sourceBlock, workingBlocks } from '../messages.ts'
import { questionOf } from '../questions.ts'
import { postingProblem, withQuiz, withQuizQueries } from '../store.ts'
import { answerCall, EXAMPLE, nextCall, ownPractice, practiceThread, SITTING, sittingIn } from './practice.ts'
import { findOpenQuestion } from './recent-posts.ts'
import { moreButton, noExplanationReply, type WhyReply, why } from './why.ts'

export const postedAnswer = z.strictObject({
  type: z.literal('quiz-posted'),
  outcome: z.enum(['posted', 'sent', 'unknown']),
})
export const markAnswer = z.strictObject({
  type: z.literal('quiz-mark'),
  /** Null for a practice question. */
  post: z.string().nullable(),
  question: z.string(),
  /** Of the answer of this press. */
  right: z.boolean(),
  /** "none" if the person said that they don't know. */
  chosen: z.string(),
  answer: z.string(),
  /** The answer that counts; null if none does. */
  counted: z.string().nullable(),
})

/** The platform may take longer than the asker waits; then the post is sent anyway. */
const POST_TIMEOUT_MS = 1800

export const now = subcommand({
  about: 'Posts a question here now, for everybody',
  assistant: { kind: 'ask' },
  changes: true,
  options: {
    topic: optional({ ...focus, name: 'topic' }, 'A topic or a term (any by default)'),
    level: optional(questionLevel, "easier, harder or mixed (the channel's by default)"),
  },
  example: '/quiz now availability',
  async run({ topic: topicFocus, level }, context): Promise<Reply<z.infer<typeof postedAnswer>>> {
    const { asker } = context
    const wanted = { ...topicFocus, level: level ?? topicFocus?.level }
    if (Number(wanted.count) > 1)
      throw new Refusal(
        'too-many',
        'I post one question at a time, and a round of several is for practice.',
        `${EXAMPLE} ${wanted.count}`,
      )
    const { scheduler } = await withQuiz(context, async (quiz) => {
      // If the store doesn't even answer, this throws, and nobody is told that a question is on its way.
      await quiz.store.schedules.get(asker.workspace, asker.place)
      return quiz
    })
    const posting = scheduler.postNow(asker, requestOf(wanted), asker.person, asker.now)
    const posted = await within(POST_TIMEOUT_MS, posting).catch((error: unknown) =>
      error instanceof TimeoutError ? ({ outcome: 'sent' } as const) : Promise.reject(error),
    )
    if (posted.outcome === 'later') {
      const wait = plural(Math.max(1, Math.ceil(posted.seconds)), 'second')
      throw new Refusal('later', `I can't post here right now. Try again in ${wait}.`, '/quiz now')
    }
    if (posted.outcome === 'refused') throw await postRefusal(posted.reason, context)
    const { outcome } = posted
    const hasWishes = outcome === 'posted' && (wanted.level || wanted.subjects?.some(({ term }) => term))
    const shortfall = hasWishes ? await ifAnswered(shortfallOfPost(wanted, context)) : undefined
    const message = compact([OUTCOMES[outcome], shortfall]).join(' ')
    return { private: true, blocks: [text(message)], answer: { type: 'quiz-posted', outcome } }
  },
})

async function postRefusal(reason: string, context: Context): Promise<Refusal> {
  if (reason === 'no-question')
    return new Refusal('no-question', "I don't have any questions on that topic yet.", '/quiz now')
  const guess = `I can't post here (${reason}). Check that I'm in this channel and allowed to send messages.`
  return new Refusal('barred', (await postingProblem(context)) ?? guess, EXAMPLE)
}

/** Says so if the question that has just been posted isn't what was asked for. */
async function shortfallOfPost(wanted: Focus, { asker, quiz, store }: Context): Promise<string | undefined> {
  const { bank } = await quiz()
  const { posts } = withQuizQueries(await store())
  const recent = await posts.ofPlace(asker.workspace, asker.place, { since: asker.now.epochMilliseconds })
  const question = bank.byId(recent.find(({ key }) => key.endsWith(asker.person))?.question ?? '')
  return question && shortfallOf(wanted, question)
}

const OUTCOMES = {
  posted: "I've posted the question.",
  sent: 'The question is on its way.',
  unknown: "I sent the question but got no confirmation. If you don't see it, ask again.",
}

const retiredQuestionRefusal = (): Refusal =>
  new Refusal(
    'unknown-question',
    "Sorry, I don't have that question any more. If you answered it earlier, your score stands.",
    EXAMPLE,
  ).offering([{ label: 'Try another question', call: quizCall('practice') }])

/** Finds the question that a typed letter answers, as a button's arguments. Only the first answer counts, so it asks if in doubt. */
async function argsForOpenQuestion(choice: string, context: Context): Promise<Raw> {
  const practice = choice === 'none' && ownPractice(context)
  const open = practice ? { practice } : await findOpenQuestion(context)
  if ('practice' in open) return answerCall(open.practice, choice).raw
  const call = quizCall('answer', { post: open.post.id, choice })
  if (open.isSure) return call.raw
  const question = questionOf(open.post, (await context.quiz()).bank)
  if (!question) throw retiredQuestionRefusal()
  throw askToConfirm(
    `Is ${choice.toUpperCase()} your answer to ${quoted(question.ask, 120)}? For a practice question, press a letter under it.`,
    call,
  )
}

export const answer = subcommand({
  about: 'Answers a question',
  hidden: 'plumbing',
  options: {
    choice: needed(plainText('letter', 4, EXAMPLE), 'A, B, C or D, or none to see the answer to a practice question'),
    post: optional(plainText('post', 60, EXAMPLE), 'Id of the post'),
    question: optional(plainText('question', 200, EXAMPLE), 'Id of a question that is practised'),
    seed: optional(plainText('seed', 30, EXAMPLE), 'Orders its options'),
    ...SITTING,
  },
  example: EXAMPLE,
  async run({ choice }, context, args): Promise<Reply> {
    const { asker } = context
    const optionIndex = ['A', 'B', 'C', 'D'].indexOf(choice.trim().toUpperCase())
    const isPass = choice === 'none' && args.post === undefined
    if (optionIndex < 0 && !isPass) throw new Refusal('not-a-choice', 'Pick A, B, C or D.', '/quiz answer B')
    const isTyped = !args.post && !args.question
    if (isTyped && isPass && ownPractice(context)?.isAnswered !== false) return why.call({}, context)
    const raw = isTyped ? await argsForOpenQuestion(choice, context) : args
    const { post, question, seed = '' } = raw
    const result = await withQuiz(context, async (quiz) => {
      const { answerPost, answerPractice } = await import('../answer.ts')
      if (post !== undefined) return answerPost(quiz, asker, post, optionIndex, asker.now)
      if (question === undefined) return undefined
      return answerPractice(quiz, asker, { question, seed }, isPass ? 'none' : optionIndex, asker.now)
    })
    if (!result) throw retiredQuestionRefusal()
    return post === undefined
      ? practiceReply(result, sittingIn(raw), seed, context)
      : postedReply(result, post, context)
  },
})

async function postedReply(result: AnswerResult, post: string, context: Context): Promise<Reply> {
  const { canWhisper, direct } = context.asker
  if (canWhisper === false && !direct) return discreetReply(result, post, context)
  const reply = { ...answerReply(result, post, context), thread: { practice: undefined } }
  return withParts<Reply>(reply, note(result.counted && (await loadStanding(context))))
}

function practiceReply(result: AnswerResult, sitting: Sitting, seed: string, context: Context): Reply {
  const round = addAnswerToRound(sitting, result)
  const shown = { ...round.sitting, question: result.question.id, seed, isAnswered: true }
  const term = { ids: [result.question.concept], shown: [] }
  return { ...answerReply(result, null, context, round), thread: { ...practiceThread(shown, context), term } }
}

/** The asker's streak and rank. The answer is recorded by now, so a slow store only costs this line. */
const loadStanding = (context: Context): Promise<string | undefined> =>
  withQuiz(context, async ({ store }) => {
    const { standingText } = await import('../scores.ts')
    return standingText(store, context.asker, context.asker.place, context.asker.now)
  }).catch(unlessBug)

interface Round {
  /** What the next question goes on from. */
  readonly sitting: Sitting
  /** The score, if the round has just ended. */
  readonly ending?: string
}

function addAnswerToRound(sitting: Sitting, { first, current }: AnswerResult): Round {
  if (!sitting.count || !first) return { sitting }
  const answered = Number(sitting.answered ?? 0) + 1
  const right = Number(sitting.right ?? 0) + Number(current.right)
  if (answered < Number(sitting.count))
    return { sitting: { ...sitting, answered: String(answered), right: String(right) } }
  return {
    sitting: { ...sitting, answered: undefined, right: undefined },
    ending: `That's the round: you got ${right} of ${answered} right.`,
  }
}

/** For a channel without private replies. The result waits behind a button, which only works for those who have answered. */
function discreetReply({ first, counted, current }: AnswerResult, post: string, context: Context): WhyReply {
  const notCounted = counted ? 'Your first answer counts.' : CLOSED
  const letter = current.chosen?.letter.toLowerCase()
  return noExplanationReply(
    text(first ? "I've counted your answer." : notCounted, ' Only you will see the result.'),
    ...buttons([context.button('Show my result', quizCall('why', { post, letter }))]),
  )
}

const CLOSED = "This question is closed, so your answer doesn't count."

/** Says whether an answer was right and why, to the person who gave it and nobody else. */
function answerReply(
  { question, current, counted, first }: AnswerResult,
  post: string | null,
  context: Context,
  round?: Round,
): Reply<z.infer<typeof markAnswer>> {
  const tooLate = post === null ? "You've already answered this one." : CLOSED
  const repeated = counted ? `You already picked ${counted.chosen?.letter}, and your first answer counts.` : tooLate
  return {
    private: true,
    blocks: [
      ...(first ? [] : [text(repeated)]),
      verdictBlock(counted ?? current),
      ...workingBlocks(question),
      sourceBlock(question),
      ...(round?.ending ? [text(bold(round.ending))] : []),
      ...buttons([
        moreButton(question, context),
        round && main(context.button(round.ending ? 'Another round' : 'Next question', nextCall(round.sitting))),
        context.button('Report', reportCall(question.id)),
      ]),
    ],
    answer: {
      type: 'quiz-mark',
      post,
      question: question.id,
      right: current.right,
      chosen: current.chosen?.letter ?? 'none',
      answer: current.answer.letter,
      counted: counted ? (counted.chosen?.letter ?? 'none') : null,
    },
  }
}

function verdictBlock({ right, chosen, answer }: CheckedAnswer): Block {
  if (!chosen) return text('The answer is ', ...optionWithReason(answer), "\nI'll ask you this one again later.")
  if (right) return text(bold(`Right: ${answer.letter}.`), ' ', answer.text, '\n', answer.why)
  const verdict = bold(`Wrong: you chose ${chosen.letter}, the answer is ${answer.letter}.`)
  return text(verdict, ' ', answer.text, '\n', answer.why, '\n', bold(`Why not ${chosen.letter}:`), ' ', chosen.why)
}
