// Answers a message that names one term and asks about it, however it's worded: with the passage that answers, or else the definition.
//
// The nearest passage is never a fallback. A definition may be beside the point, but a passage on another question misleads.

import { conceptCall } from '../../core/call.ts'
import type { Message } from '../../core/read/message.ts'
import { answerCall } from '../../core/replies/calls.ts'
import type { NameInText } from '../../core/services/library.ts'
import { isLimit } from '../../help/answers.ts'
import { isOnTerm, isOwnState, likeliestOf, wantsFigure } from '../../sentences/rules/weak-guess.ts'
import { LONGEST } from '../../sentences/terms/concepts.ts'
import {
  answerOn,
  asksInGeneral,
  followUpOn,
  isNoQuestionOnTerm,
  isOnUnknownProduct,
  isParticular,
  isRefused,
  termsIn,
} from '../../sentences/terms/named.ts'
import { words } from '../../values/scan/words.ts'
import type { Candidate } from '../declarations/command.ts'
import type { ReaderContext } from '../declarations/context.ts'
import { isReview, type Thread } from '../declarations/thread.ts'
import { hasOutage } from '../features/review/reading.ts'
import type { Intent } from './intent.ts'
import { isOf, type PartKind } from './tagger/kinds.ts'
import { LIKELY, type MessagePart, partsOf } from './tagger/parts.ts'

/** What the tagger takes a request for, whatever it's to be about. */
const WRITE_UPS: readonly PartKind[] = ['summary', 'postmortem', 'customers']

/** If the tagger is unsure, its second choice is as good as its first. */
const mayAskTerm = ({ kind, chance, ranked }: MessagePart): boolean =>
  kind === 'term' || (chance < LIKELY && ranked[1]?.kind === 'term')

const wantsMeaning = (text: string): boolean =>
  partsOf(text).some((part) => mayAskTerm(part) || WRITE_UPS.includes(part.kind))
const wantsExplanation = (text: string): boolean =>
  partsOf(text).some(({ kind }) => kind === 'term' || kind === 'summary')

/** Whether the learned models take a message for a question on a term, rather than for talk or something that Nines can't know. */
function asksAboutTerm(message: Message, name: NameInText, thread: Thread): boolean {
  const { text, speech } = message
  if (isNoQuestionOnTerm(message, name)) return false
  const [part] = partsOf(text)
  if (part && ['term', 'summary'].includes(part.kind) && part.chance >= LIKELY) return true
  const kind = likeliestOf(speech)
  if (kind === 'term') return true
  // "And what if ...?" sounds like a follow-up on a sum, which it can't be in a thread that has none.
  const hasNoSum = isOnTerm(thread) || (message.asks && !thread.answered)
  if (kind === 'numbers' && hasNoSum && !wantsFigure(message)) return true
  return !(isLimit(kind) && speech[kind] > LIKELY) && (!part || mayAskTerm(part))
}

/** What to answer in place of "I don't know", once no source has anything better. Undefined if the reading stands. */
export function termInstead(read: Candidate, message: Message, readerContext: ReaderContext): Candidate | undefined {
  const { unquotedText: text, names } = message
  const { library, thread } = readerContext.context
  // In a review, "did the failover help?" is about the incident.
  if (text.length > LONGEST || names[0] || isReview(thread) || !isRefused(read, message, readerContext))
    return undefined
  // "It's back, but it keeps flapping" tells of an outage, and asks nothing.
  if (!message.asks && partsOf(message.text).some((part) => isOf('fact', part) && part.chance >= LIKELY))
    return undefined
  // A message with several figures wants them worked out.
  if (message.values.filter((value) => /\d/.test(value.text)).length > 1) return undefined
  if (isOnUnknownProduct(text, library)) return undefined
  const [name, other, third] = termsIn(text, library, wantsMeaning)
  if (!name) return followUpOn(message, readerContext)
  if (third || !asksAboutTerm(message, name, thread) || (isOwnState(text) && !asksInGeneral(message, name)))
    return undefined
  if (!other) return answerOn(name.entry, message, readerContext, wantsExplanation)
  const isCompared = library.comparison(name.entry.id, other.entry.id) !== undefined
  return isCompared ? { call: conceptCall('answer', { term: name.entry.id, other: other.entry.id }) } : undefined
}

export const TERM_SUMMARY: Intent = {
  name: 'a summary of a term, and not of an incident',
  stage: 'term',
  catches: 'tldr on paxos',
  leaves: 'tldr on our failover',
  propose(message, readerContext) {
    const { unquotedText: text, names, speech, targets } = message
    const { thread, context } = readerContext
    if (text.length > LONGEST || names[0] || targets[0] || isReview(thread)) return undefined
    const [name, other] = termsIn(text, context.library, wantsMeaning)
    if (!name || name.from === 0) return undefined
    const [part, more] = partsOf(message.text)
    if (!part || more || !WRITE_UPS.includes(part.kind) || isOwnState(text)) return undefined
    // "Draft a status page update" names what is to be written, and not what it's about.
    const isSubject = ['of', 'on', 'about'].includes(words(text)[name.from - 1] ?? '') && !other
    const mayBeIncident =
      isParticular(name, text) && (speech.term < LIKELY || hasOutage(thread.subject) || context.readsThreads)
    if (mayBeIncident || (part.kind !== 'summary' && !isSubject)) return undefined
    return other
      ? { call: answerCall({ query: text }) }
      : answerOn(name.entry, message, readerContext, wantsExplanation)
  },
}
