// What the library offers for a message: a passage that answers it, or only its nearest entries.

import type { Call } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import type { Message } from '../../../core/message.ts'
import { spans } from '../../../core/reply.ts'
import { findAnswer, likelyEntries, shownIn } from '../../../features/concepts/answers/answer.ts'
import { parseQuestion } from '../../../features/concepts/answers/question.ts'
import { answerCall, openButtons } from '../../../features/concepts/calls.ts'
import { findSystemAnswer } from '../../../features/concepts/systems/answer.ts'
import { isReview } from '../../thread.ts'
import { speechIn } from '../models/speech.ts'
import { LONGEST } from '../terms/concepts.ts'
import { namesBot } from './about.ts'
import type { SourceOffer } from './choose.ts'

/** From this score on, a passage is hardly ever beside the point. */
const STRONG_PASSAGE = 2.5
/** A message that is this likely to be a calculation gets no entries. */
const SURE_SUM = 0.97

/** Whether a call looks something up in the library. */
export const isLookUp = ({ command, form, raw }: Call): boolean =>
  command === 'concept' && ['show', 'answer'].includes(form) && Object.keys(raw).length > 0

/**
 * Whether only the library should answer: a bare term, what it means, or a follow-up on the thread's term. So should "is this a retry
 * storm?", which another incident's postmortem can't answer.
 */
export function isLibraryQuestion(
  { unquotedText }: Message,
  { library, thread }: Context,
  isOfTeam: boolean,
): boolean {
  if (!isOfTeam && (library.isName(unquotedText) || library.asksMeaning(unquotedText))) return true
  const { aspect, subject } = parseQuestion(unquotedText)
  const isFailure = (id: string): boolean => library.concept(id)?.kind === 'failure'
  if (aspect === 'is-this' && library.namesIn(unquotedText).some(({ entry }) => isFailure(entry.id))) return true
  return thread.term !== undefined && subject.length === 0
}

/** The offer for a message that the reader has made a question for the library. */
export function lookUpOffer(call: Call, message: Message, context: Context): SourceOffer {
  const { unquotedText } = message
  const { library } = context
  const question = parseQuestion(unquotedText)
  if (findSystemAnswer({ question, lastShown: shownIn(context) }, library)[0]) return answerOffer(call, 'good')
  const { best, topic, nearest } = findAnswer({ question, lastShown: shownIn(context) }, library)
  const isSameQuestion = best?.passage.question?.toLowerCase() === unquotedText.toLowerCase()
  if (!best && !topic && !call.raw.aspect) {
    // Its other guesses only share a word, which is too little beside another source's answer.
    const named = nearest.filter(({ id }) => library.mentioned(unquotedText).includes(id))
    return { source: 'library', fit: 'weak', call, buttons: (each) => openButtons(named, each) }
  }
  // After a term, the "you" of "how do you test them?" isn't Nines.
  const isFollowUp = namesBot(message) && question.refersBack && best?.by === 'thread' && best.score >= STRONG_PASSAGE
  return answerOffer(call, isSameQuestion || isFollowUp ? 'exact' : 'good')
}

/** Offers the library's written answer to this very question, if it has one. That beats a calculator that would only ask back. */
export function writtenOffer({ unquotedText, asks }: Message, { library, thread }: Context): SourceOffer | undefined {
  if (!asks || thread.question || thread.subject || unquotedText.length > LONGEST) return undefined
  if (!findAnswer({ question: parseQuestion(unquotedText) }, library).isWritten) return undefined
  return answerOffer(answerCall({ query: unquotedText }), 'exact')
}

/**
 * Offers the library's nearest entries for a message that was read as something else, since symptoms have numbers and times too.
 * @param mayLead false if the reader has already turned the library's passage down
 */
export function entriesOffer(message: Message, context: Context, mayLead: boolean): SourceOffer | undefined {
  const { unquotedText, targets, asks } = message
  const speech = speechIn(message)
  const { library, thread } = context
  // A follow-up or a message in a review is about its thread.
  if (thread.question || thread.subject || isReview(thread) || unquotedText.length > LONGEST) return undefined
  if (targets.length > 0 || (speech.numbers > SURE_SUM && asks)) return undefined
  const entries = likelyEntries(unquotedText, speech.term, library)
  if (entries.length === 0) return undefined
  const { best } = findAnswer({ question: parseQuestion(unquotedText) }, library)
  return {
    source: 'library',
    fit: mayLead && asks && best && best.score >= STRONG_PASSAGE ? 'fair' : 'weak',
    call: answerCall({ query: unquotedText }),
    buttons: (each) => openButtons(entries, each),
    hint: spans(`If you're after an explanation, “${entries[0]?.title}” may help.`),
  }
}

function answerOffer(call: Call, fit: SourceOffer['fit']): SourceOffer {
  return { source: 'library', fit, call, buttons: (context) => [context.button('General answer', call)] }
}
