// Lets a language model answer or draft from a thread by itself.

import { type Call, withArguments } from '../../../declarations/call.ts'
import type { Hearing } from '../../../declarations/command.ts'
import type { Context } from '../../../declarations/context.ts'
import { Refusal } from '../../../declarations/refusal.ts'
import { hasNewTalk } from '../../../declarations/team-thread.ts'
import { writerOf } from '../../../replies/model-words.ts'
import { NEW } from '../record/find.ts'
import { POSTMORTEM } from '../views/draft-calls.ts'
import { afterModel } from './after-model.ts'
import { readWithoutModel } from './copy.ts'

/**
 * Undefined unless the call is for the model's own words, and the model is there.
 * @param hearAlone how the thread is read if the model fails
 */
export async function hearForModel(
  { command, form, raw }: Call,
  context: Context,
  hearAlone: () => Promise<Hearing | undefined>,
): Promise<Hearing | undefined> {
  const writer = writerOf(context)
  const isOwn = form === 'ask' || (form === 'write' && (raw.incident ?? NEW) === NEW)
  if (command !== 'slo' || !isOwn || !writer || writer.failure()) return undefined
  // This is all that other threads learn if the answer has no cost.
  const guess = await readWithoutModel(context)
  return {
    context,
    // Whoever chose the call hasn't seen the thread, and would point it at some logged incident.
    meant: (call) =>
      guess && !Number.parseInt(raw.incident ?? '', 10) ? withArguments(call, { incident: NEW, name: '' }) : call,
    async answer(call, known, run) {
      const isPostmortemOfRecord =
        (raw.for ?? context.thread.drafted?.reader) === POSTMORTEM && form === 'write' && !(await hasNewTalk(context))
      const reply = await run({ ...known, guessedReview: guess?.review }, !isPostmortemOfRecord).catch((error) => {
        if (!(error instanceof Refusal && guess && writer.failure())) throw error
      })
      if (reply && !(guess && writer.failure()))
        return afterModel(reply, guess, { ...context, asksDeploy: known.asksDeploy })
      return ((await hearAlone()) as Hearing).answer(call, known, run)
    },
  }
}
