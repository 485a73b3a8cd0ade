// What the commands offer for a message: the call that it was read as, and how sure that reading is.

import { type Call, HOME } from '../../../core/call.ts'
import { findSubcommand } from '../../../core/command.ts'
import type { ReaderContext } from '../../../core/context.ts'
import type { Candidate } from '../../../core/grammar/candidate.ts'
import type { Message } from '../../../core/message.ts'
import { isSubject } from '../../../features/documents/query.ts'
import { termsOf } from '../../../lib/search/terms.ts'
import { words } from '../../../lib/search/words.ts'
import { isReview } from '../../thread.ts'
import { isWrite, missingOptions } from '../call-kinds.ts'
import { ownSentence } from '../intents/subcommands.ts'
import { speechIn } from '../models/speech.ts'
import { asksAboutUse, asksHow, asksPolitely, hasAny, isTechnical, namesBot } from './about.ts'
import type { SourceOffer } from './choose.ts'

/** "Status?" and "what's left?" are never meant for anybody else. */
const FEW_WORDS = 4
const LIKELY = 0.5
const OTHER_POSTS = ['summary', 'report', 'digest']
/** A pasted error has times and numbers too, and may be taken for one of these. */
const OF_OUTAGE: readonly Call['form'][] = ['log', 'tell']

/** Whether the message is, word for word, one of the sentences that the call's subcommand was written for. */
function isWrittenFor({ command, form }: Call, { unquotedText }: Message, readerContext: ReaderContext): boolean {
  const sentences = readerContext.context.commands.find(({ name }) => name === command)?.asked[form] ?? []
  return sentences.includes(words(unquotedText).join(' '))
}

/** Whether a call only shows the budget or the incidents. With a saved SLO, a word such as "failed" is enough to get that. */
const isBareStatus = ({ command, form, raw }: Call): boolean =>
  command === 'slo' && ['show', 'list', 'incidents'].includes(form) && Object.keys(raw).length === 0

/**
 * Whether a call of the quiz rests on too little. The router takes any post with a schedule for the quiz, and most questions about the
 * quiz for one about its schedule.
 */
function isVagueQuiz({ command, form }: Call, message: Message, readerContext: ReaderContext): boolean {
  if (command !== 'quiz') return false
  if (form === 'help' || (hasAny(OTHER_POSTS, message) && !hasAny(['quiz', 'question'], message))) return true
  return (
    form === 'show' && message.asks && !asksPolitely(message) && !ownSentence(message.unquotedText, readerContext)
  )
}

/** How well a question back answers the message, compared with what the library, the documents or help may have. */
function fitOfQuestionBack(
  { call, ask }: Candidate,
  message: Message,
  { context, thread }: ReaderContext,
): SourceOffer['fit'] {
  // In a review, most of what's said is meant for the record.
  const isForRecord = isReview(thread) && !asksAboutUse(message) && !(message.asks && isTechnical(message))
  if (isForRecord) return 'exact'
  if (ask?.code === 'not-understood') return message.asks ? 'weak' : 'fair'
  if (asksHow(message)) return 'fair'
  if (message.asks) return message.values.length > 0 ? 'good' : 'fair'
  // A question back about a write goes first, except for an outage or a note, which a pasted error may be mistaken for.
  return isWrite(call, context) && !OF_OUTAGE.includes(call.form) && call.form !== 'note' ? 'exact' : 'good'
}

/** How well the call that a message was read as answers it. The first case that applies decides. */
function fitOf(candidate: Candidate, message: Message, readerContext: ReaderContext): SourceOffer['fit'] {
  const { call, ask } = candidate
  const { context, slos, thread } = readerContext
  const { unquotedText, text } = message
  const speech = speechIn(message)
  if (isVagueQuiz(call, message, readerContext)) return call.form === 'show' ? 'fair' : 'weak'
  if (ask) return fitOfQuestionBack(candidate, message, readerContext)
  if (isBareStatus(call) && (text.includes('"') || (speech.numbers < LIKELY && !message.asks))) return 'good'
  // Doing a thing is better than saying how, unless that's the question.
  if (/\d/.test(unquotedText)) return asksHow(message) ? 'good' : 'exact'
  if (words(unquotedText).length < FEW_WORDS || call.form === 'similar') return 'exact'
  if (ownSentence(unquotedText, readerContext)?.call.command === HOME) return 'exact'
  const lacksSlo = call.command === 'slo' && slos.length === 0 && !thread.subject
  const lacksValue = missingOptions(call, context).length > 0
  if (asksHow(message)) return 'fair'
  // An order that can be carried out as it stands beats any explanation, even if it's put as a polite question.
  const isOrder = !message.asks || asksPolitely(message) || isWrittenFor(call, message, readerContext)
  if (isOrder && !lacksSlo && !lacksValue) return 'exact'
  return namesBot(message) ? 'fair' : 'good'
}

/** Whether a search for similar incidents has lost the subject that the message names. It would look for the review's cause instead. */
const dropsSubject = ({ form, raw }: Call, { unquotedText }: Message): boolean =>
  form === 'similar' && !raw.text && termsOf(unquotedText).filter(isSubject).length > 1

/** The offer of the call that a message was read as, with a button for when another source answers. */
export function commandOffer(candidate: Candidate, message: Message, readerContext: ReaderContext): SourceOffer {
  const { call, ask } = candidate
  const subcommand = findSubcommand(readerContext.context.commands, call)
  const fit = dropsSubject(call, message) ? 'weak' : fitOf(candidate, message, readerContext)
  // A button mustn't write what its label doesn't show.
  const hasNoButton = ask || fit === 'weak' || subcommand?.changes || subcommand?.hidden === 'plumbing'
  const label = hasNoButton ? undefined : subcommand?.about
  return {
    source: 'command',
    fit,
    call,
    buttons: (context) => (label ? [context.button(label.split(/[:,;]/)[0] ?? label, call)] : []),
  }
}
