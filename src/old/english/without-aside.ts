// Reads a question about the record without the reason that came with it, as in "List the March incidents. I'm writing the ops review."

import { HOME } from '../../core/call.ts'
import type { Message } from '../../core/read/message.ts'
import { LONGEST_SENTENCE } from '../../sentences/analyse.ts'
import { isWrite } from '../../sentences/is-write.ts'
import { isUnanswered } from '../../sentences/readers/ask-back.ts'
import { TROUBLE } from '../../values/outage/roles.ts'
import type { Candidate } from '../declarations/command.ts'
import { hasTrait } from '../declarations/command.ts'
import type { ReaderContext } from '../declarations/context.ts'
import { isReview } from '../declarations/thread.ts'
import { analyse } from './analyse.ts'
import { readMessage } from './read.ts'
import { sentencesOf } from './review/sentences.ts'

/** The reading has nothing to do with the team's record, or only guesses at a calculator. */
const missesRecord = (read: Candidate): boolean =>
  isUnanswered(read) || read.call.command === 'concept' || (read.ask !== undefined && read.call.command === HOME)

/**
 * Undefined unless the message as a whole wasn't understood, and just one of its two sentences looks something up in the record. The
 * reply names the other sentence as ignored.
 */
export async function readWithoutAside(
  whole: Candidate,
  { text, isCommand }: Message,
  readerContext: ReaderContext,
): Promise<(Candidate & { readonly message: Message }) | undefined> {
  const { slos, thread, context } = readerContext
  if (!slos[0] || isReview(thread) || text.length > LONGEST_SENTENCE || !missesRecord(whole)) return undefined
  const sentences = sentencesOf(text, []).map(({ from, to }) =>
    analyse(text.slice(from, to), readerContext, { isCommand }),
  )
  const [question, other] = sentences.filter((each) => each.text.endsWith('?') || each.mood === 'order')
  const aside = sentences.find((each) => each !== question)
  // An aside that names an SLO or tells of trouble may change the answer.
  if (!question || other || !aside || sentences[2] || aside.names[0] || TROUBLE.test(aside.text)) return undefined
  const read = await readMessage(question, readerContext, false)
  const { call, ask } = read
  const onlyLooks =
    call.command === 'slo' && !ask && !isWrite(call, context) && !hasTrait(context.commands, call, 'reportsOutage')
  return onlyLooks ? { ...read, unread: [...(read.unread ?? []), aside.text], message: question } : undefined
}
