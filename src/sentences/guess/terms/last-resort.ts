// Answers a message that names one term and asks about it, however it's worded: with the passage that answers, or else the definition.
//
// The nearest passage is never a fallback. A definition may be beside the point, but a passage on another question misleads.

import { conceptCall } from '../../../core/call.ts'
import type { ReaderContext } from '../../../core/context.ts'
import type { Candidate } from '../../../core/grammar/candidate.ts'
import type { Message } from '../../../core/message.ts'
import type { NameInText } from '../../../core/services/library.ts'
import type { Thread } from '../../../core/thread.ts'
import { hasAnyOf } from '../../../lib/format/phrases.ts'
import { isReview } from '../../thread.ts'
import { speechIn } from '../models/speech.ts'
import { isOnTerm, isOwnState, likeliestOf, wantsFigure } from '../rules/weak-guess.ts'
import { isRequest } from '../statement.ts'
import { LONGEST } from './concepts.ts'
import {
  answerOn,
  asksInGeneral,
  followUpOn,
  isNoQuestionOnTerm,
  isOnUnknownProduct,
  isRefused,
  termsIn,
} from './named.ts'

const wantsMeaning = hasAnyOf('explain, tldr, tl dr, summary, summarize, summarise, eli5, mean, means, rundown, primer')

function asksAboutTerm(message: Message, name: NameInText, thread: Thread): boolean {
  if (isNoQuestionOnTerm(message, name)) return false
  const kind = likeliestOf(speechIn(message))
  if (kind === 'term' || wantsMeaning(message.unquotedText)) return true
  // "And what if ...?" sounds like a follow-up on a sum, which it can't be in a thread that has none.
  const hasNoSum = isOnTerm(thread) || (message.asks && !thread.answered)
  return kind === 'numbers' && hasNoSum && !wantsFigure(message)
}

function mayBeOnTerm(read: Candidate, message: Message, readerContext: ReaderContext): boolean {
  const { unquotedText: text, names, values } = message
  const { library, thread } = readerContext.context
  // In a review, "did the failover help?" is about the incident.
  if (text.length > LONGEST || names.length > 0 || isReview(thread)) return false
  // A message with several figures wants them worked out.
  if (values.filter((value) => /\d/.test(value.text)).length > 1) return false
  const isAsked = isRequest(message) || wantsMeaning(text) || likeliestOf(speechIn(message)) === 'term'
  return isAsked && isRefused(read, message, readerContext) && !isOnUnknownProduct(text, library)
}

/** What to answer in place of "I don't know", once no source has anything better. Undefined if the reading stands. */
export function termInstead(read: Candidate, message: Message, readerContext: ReaderContext): Candidate | undefined {
  if (!mayBeOnTerm(read, message, readerContext)) return undefined
  const { unquotedText: text } = message
  const { library, thread } = readerContext.context
  const [name, other, third] = termsIn(text, library, wantsMeaning)
  if (!name) return followUpOn(message, readerContext)
  if (third || !asksAboutTerm(message, name, thread)) return undefined
  if (isOwnState(text) && !asksInGeneral(message, name)) return undefined
  if (!other) return answerOn(name.entry, message, readerContext, wantsMeaning)
  const pair = { term: name.entry.id, other: other.entry.id }
  return library.comparison(pair.term, pair.other) ? { call: conceptCall('answer', pair) } : undefined
}
