// The path of a message: each step may answer it, and the first that does wins.

import type { Context } from './core/context.ts'
import { Refusal } from './core/refusal.ts'
import { type Answered, type AnswerTurn, answerCall, answerRequest } from './core/run/answer.ts'
import { readCommand } from './core/run/request.ts'
import { readShortAnswer } from './core/run/short-answer.ts'
import { type Candidate, orQuestionBack } from './core/typed/candidate.ts'
import { readLabelledLines } from './incidents/lines/labelled.ts'

/** Reads a message into a call. It may throw a Refusal, which is then the question back. */
type Step = (text: string, context: Context) => Candidate | undefined | Promise<Candidate | undefined>

/** What needs no understanding, and so never reaches a language model. */
const EXACT: readonly Step[] = [readLabelledLines]
/** Without a model: the wordings that are listed in the manual. */
const PLAIN_FORMS: readonly Step[] = []
/** Without a model: whatever only asks. */
const QUESTIONS: readonly Step[] = []

async function readBy(steps: readonly Step[], text: string, context: Context): Promise<Candidate | undefined> {
  for (const step of steps) {
    const read = await orQuestionBack(() => step(text, context))
    if (read) return read
  }
  return undefined
}

async function withoutModel(text: string, turn: AnswerTurn): Promise<Answered> {
  const read = await readBy([...PLAIN_FORMS, ...QUESTIONS], text, turn.context)
  if (read) return answerCall(read, turn)
  throw new Refusal('not-understood', "I didn't understand that, so I've changed nothing.", '/nines commands')
}

export async function route(text: string, turn: AnswerTurn): Promise<Answered> {
  const request = (await readShortAnswer(text, turn)) ?? (await readCommand(text, turn))
  if (request) return answerRequest(request, turn)
  const exact = await readBy(EXACT, text, turn.context)
  if (exact) return answerCall(exact, turn)
  return withoutModel(text, turn)
}
