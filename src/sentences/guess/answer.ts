// Finds the one call that answers free words: a guess, checked against what the library, the documents and help offer.

import { askToConfirm, confirmingWrite } from '../../core/ask-first.ts'
import { type Candidate, orQuestionBack } from '../../core/grammar/candidate.ts'
import type { Message } from '../../core/message.ts'
import { askAwaited } from '../../features/budgets/missing-values.ts'
import { listPointerIn } from '../forms/list-pointer.ts'
import type { OpenMessage, Scene } from '../message.ts'
import { guessCall } from './decide.ts'
import { isWrite } from './is-write.ts'
import { callAboutMessageAbove } from './message-above.ts'
import { pointedDocument } from './pointed-document.ts'
import { withChecks } from './record-questions/checks.ts'
import { orFromReview } from './record-questions/lost-question.ts'
import { withBestSource } from './sources/best.ts'

/** A guess never writes by itself. */
async function onlyProposed(read: Candidate, { context }: Scene): Promise<Candidate> {
  if (read.ask || !isWrite(read.call, context)) return read
  const asked = await confirmingWrite(read, context)
  return asked.ask ? asked : { ...read, ask: askToConfirm('Should I save that?', read.call) }
}

/** Asks for a value that a typed command may leave out, but that this question needs. */
async function withAwaitedAsked(read: Candidate, { context }: Scene): Promise<Candidate> {
  const { call, ask, next: { question } = {} } = read
  if (ask || !question) return read
  const isInThread = context.asker.conversation !== undefined
  const asked = askAwaited(question, call, isInThread)
  return asked ? { ...read, ask: asked } : read
}

async function readPointer(message: Message, scene: Scene): Promise<Candidate | undefined> {
  const above = await callAboutMessageAbove(message, scene)
  return above ? { call: above } : pointedDocument(listPointerIn(message.unquotedText), message, scene)
}

export async function answerFor({ message, scene }: OpenMessage): Promise<Candidate> {
  const pointed = await orQuestionBack(() => readPointer(message, scene))
  if (pointed) return pointed
  const { read, stage } = await guessCall(message, scene)
  const isSettled = stage === 'plain' || stage === 'result' || (read.isCertain && read.call.command === 'slo')
  const best = isSettled ? read : await withBestSource(read, message, scene)
  const checked = withChecks(orFromReview(best, message, scene), message, scene)
  return onlyProposed(await withAwaitedAsked(checked, scene), scene)
}
