// Lets a language model answer or draft from a thread by itself. Nines only adds the buttons that keep what was counted.

import { type Call, sloCall, withArguments } from '../../../declarations/call.ts'
import type { Hearing } from '../../../declarations/command.ts'
import type { Context } from '../../../declarations/context.ts'
import { ranked, withParts } from '../../../declarations/parts.ts'
import { Refusal } from '../../../declarations/refusal.ts'
import type { Reply } from '../../../declarations/reply.ts'
import { hasNewTalk, loadTalk } from '../../../declarations/team-thread.ts'
import { writerOf } from '../../../replies/model-words.ts'
import { mayBeOutage } from '../imports/picked.ts'
import { NEW } from '../record/find.ts'
import { threadReview } from '../record/load.ts'
import { POSTMORTEM } from '../views/draft-calls.ts'
import { type Copy, copyOf } from './copy.ts'
import { keepButtons } from './keep-outage.ts'
import { listen } from './listen.ts'
import { countingNote, leaveTrace } from './trace.ts'

const UNKEPT = "That's from this thread, and isn't kept yet."
const UNCOUNTED = 'These fields may lack what people have written in this thread.'

/** What the built-in reader makes of the thread, which is all that other threads learn if the answer has no cost. */
async function guessFrom(context: Context): Promise<Copy | undefined> {
  const recent = (await loadTalk(context))[0] && (await context.asker.recent?.())
  if (!recent) return undefined
  const record = await threadReview(context)
  return copyOf(await listen(recent, record, context), record, context)
}

async function withKeeping(reply: Reply, guess: Copy | undefined, context: Context): Promise<Reply> {
  const { counted, answer } = reply
  const isUnkept = counted?.hasNews
  const isAhead = await hasNewTalk(context)
  const isOfOutage = guess && (counted !== undefined || guess.isOutage || mayBeOutage(guess.heard))
  if (guess && isUnkept) await leaveTrace({ ...guess, ...counted }, context)
  else if (guess?.isOutage) await leaveTrace(guess, context)
  const row = isUnkept
    ? await keepButtons(counted, context)
    : [isAhead && isOfOutage && context.answerButton('Keep this review', sloCall('offer-lines'))]
  const doubt = isUnkept ? UNKEPT : isAhead && !counted && UNCOUNTED
  const doubts = doubt ? { doubts: [...(answer.doubts ?? []), { slot: 'thread', text: doubt }] } : {}
  // The thread only gets a review by a press.
  const subject = guess ? { subject: context.thread.subject } : {}
  const thread = { ...reply.thread, ...subject, ...(isOfOutage && { wasHeard: true as const }) }
  const whole = { ...reply, answer: { ...answer, ...doubts }, thread }
  if (context.asker.readOnly || reply.private || reply.awaits) return whole
  return withParts(whole, isUnkept && countingNote(counted.review, context), ranked('answer', ...row))
}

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
  const guess = await guessFrom(context)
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
      if (reply && !(guess && writer.failure())) return withKeeping(reply, guess, context)
      return ((await hearAlone()) as Hearing).answer(call, known, run)
    },
  }
}
