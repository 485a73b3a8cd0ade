// What becomes of a message in a review that the table has no call for. The other intents may answer it, but not with just anything.

import { type Call, homeCall, sloCall } from '../../../core/call.ts'
import { isCalculation } from '../../../core/command.ts'
import type { Message } from '../../../core/read/message.ts'
import { ITS_LINE, Refusal } from '../../../core/refusal.ts'
import { answerCall } from '../../../core/replies/calls.ts'
import { questionCandidate } from '../../../core/typed/candidate.ts'
import { hasQuestionMark } from '../../../format/text.ts'
import { OF_BUDGET } from '../../../sentences/cues.ts'
import { isUnanswered } from '../../../sentences/readers/ask-back.ts'
import { EDITING_ORDER } from '../../../sentences/rules/silence.ts'
import { likeliestOf } from '../../../sentences/rules/weak-guess.ts'
import { matchWhole } from '../../../sentences/templates/template.ts'
import { claimAsked } from '../../../sentences/yes-or-no/question.ts'
import { findAnswer, toldIn } from '../../../terms/answer.ts'
import { parseQuestion } from '../../../terms/question.ts'
import { beginsWithVerb } from '../../../values/actions.ts'
import { wordSet } from '../../../values/scan/chat-words.ts'
import { scan } from '../../../values/scan/scan.ts'
import { words } from '../../../values/scan/words.ts'
import { isShare } from '../../../values/values.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import { matchingLines } from '../../features/review/calls.ts'
import type { Review } from '../../features/review/reading.ts'
import { analyse } from '../analyse.ts'
import { gistOf } from '../tagger/gist.ts'
import type { PartKind } from '../tagger/kinds.ts'
import { isOf } from '../tagger/kinds.ts'
import { LIKELY, partsOf } from '../tagger/parts.ts'
import { tellsFurther } from '../topic/subject.ts'
import { asksAboutSystem, isAboutSomethingElse } from './asked.ts'
import { unsortedCall } from './lines.ts'
import { offerReadings, readingsOf } from './readings.ts'
import { quoteCall } from './requests.ts'
import { withCodeAsWord } from './sentences.ts'

/** A longer message without a question is no follow-up on a term. */
const FEW_WORDS = 8

const hasKind = (message: Message, ...kinds: readonly PartKind[]): boolean =>
  partsOf(message.text).some(({ ranked }) => ranked.some(({ kind, chance }) => kinds.includes(kind) && chance >= 0.3))

/** Only a sum goes to the reader of sums and only a question about Nines to help, and nothing else may guess at the outage. */
function isWelcome({ call, ask }: Candidate, message: Message, { context, thread }: ReaderContext): boolean {
  const { commands, library } = context
  const asks = message.asks || partsOf(message.text).some((part) => isOf('request', part))
  if (isCalculation(commands, call) || ['would', 'balance'].includes(call.form)) {
    const isFollowUp = asks && (message.targets[0] ?? message.period ?? thread.calculation) !== undefined
    return (
      isFollowUp ||
      (hasKind(message, 'slo') && message.targets.length > 0 && hasKind(message, 'outage')) ||
      tellsFurther(message, []) ||
      (call.raw.again ?? call.raw.recovery) !== undefined ||
      (message.targets.length > 0 && message.report.outages.length > 0) ||
      hasKind(message, 'sum', 'cost', 'whatif', 'availability', 'credit', 'deploy', 'ledger') ||
      (asks && call.command === 'calc')
    )
  }
  if (call.command === 'concept')
    return (
      asks ||
      library.isName(message.unquotedText.split('?')[0] ?? '') ||
      (thread.answered === 'concept' && words(message.text).length < FEW_WORDS) ||
      library.isNearName(message.unquotedText) ||
      call.form.startsWith('term-')
    )
  if (call.form === 'edit')
    return (
      hasKind(message, 'change') ||
      (call.raw.move ?? call.raw.planned) !== undefined ||
      gistOf(message.text).corrects >= LIKELY
    )
  if (call.form === 'help' || call.form === 'help-entry')
    return hasKind(message, 'nines') || words(message.text).length < 3
  return (
    !isUnanswered({ call, ...(ask && { ask }) }) ||
    (asks && (call.form.startsWith('no-') || call.raw.name !== undefined))
  )
}

/** Whether the library would only say that it doesn't know. */
function isEmptyLookUp({ call }: Candidate, { context }: ReaderContext): boolean {
  const { query } = call.raw
  if (call.command !== 'concept' || !query || context.library.isNearName(query)) return false
  const { best, topic } = findAnswer({ question: parseQuestion(query), told: toldIn(context) }, context.library)
  return !best && !topic
}

/** A term that the message names, or else the review's lines that have its words. */
function secondTry(message: Message, { context }: ReaderContext, review: Review): Call | undefined {
  const { unquotedText: text, asks } = message
  // "Iker says that it's idempotent. What does that mean?" has its term outside the question.
  const [term, other] =
    hasKind(message, 'term') || (text.includes('? ') && context.library.isName(text.split('?', 1).join()))
      ? context.library.mentioned(text)
      : []
  if (term && !other) return answerCall({ term })
  const isRecall = asks && matchingLines(text, review)[0] && !hasKind(message, 'howto', 'nines')
  return isRecall && !context.library.asksMeaning(text) ? sloCall('recall', { question: text }) : undefined
}

/** What a message lacks that gets no answer. Undefined for talk. */
function unmetKind(message: Message, readerContext: ReaderContext): string | undefined {
  const { unquotedText: text, mood } = message
  const asks = message.asks || analyse(text.slice(text.lastIndexOf(',') + 1).trim(), readerContext).asks
  if (hasKind(message, 'change') && (words(text).length > 2 || partsOf(text).some(({ chance }) => chance >= LIKELY)))
    return 'guess'
  if (asks && hasKind(message, 'action')) return 'do'
  // A long statement may open like a question, as in "when the cache filled up, …".
  if (asks && !hasQuestionMark(text) && words(text).length > 2 * FEW_WORDS) return 'place'
  if (asks) return hasKind(message, 'howto') || parseQuestion(text).aspect === 'check' ? 'steps' : 'know'
  const isRequest = partsOf(message.text).some((part) => isOf('request', part) && part.chance >= LIKELY)
  // "Take care" is too short to be an order.
  const isOrder = mood === 'order' || ((beginsWithVerb(text) || text.endsWith('?')) && words(text).length > 2)
  return isRequest || isOrder || (hasKind(message, 'task', 'other') && words(text).length > 2) ? 'do' : undefined
}

/** A reading has to be this likely to replace a plain "I don't know". */
const WORTH_ASKING = 0.25

/** Offers what an unanswered request may have asked for. One that names the postmortem may want it written. */
function mayHaveMeant(message: Message, readerContext: ReaderContext, review: Review): Call | undefined {
  if (!review.incidents[0]) return undefined
  const parts = partsOf(message.text)
  const readings = parts
    .filter(({ kind }) => kind !== 'recall')
    .flatMap((part) => readingsOf(part, { ...readerContext, message, parts, review }, WORTH_ASKING))
  // Any question about the team's systems is a little like one about its past.
  if (readings[0] && readings[0].call.form !== 'similar') return offerReadings(readings)
  const isNamed =
    !parts.some(({ chance }) => chance >= LIKELY) &&
    readerContext.context.library.mentioned(message.text).includes('postmortem')
  return isNamed ? offerReadings([{ label: 'the postmortem', call: sloCall('postmortem') }]) : undefined
}

/** The call that keeps a statement about the incident which no reader had a use for. Undefined for talk and for questions. */
export function keepLeftover({ call }: Candidate, { text }: Message): Call | undefined {
  const prose = withCodeAsWord(text)
  const hasLog = text.includes('```') && !prose.includes('?')
  if (hasLog && ['quiet', 'cannot'].includes(call.form)) return sloCall('note', { text, kind: 'note' })
  return call.form === 'quiet' && gistOf(prose).tells >= LIKELY
    ? unsortedCall(text, partsOf(text)[0]?.ranked)
    : undefined
}

/** Says so if a statement's figure has gone unused, because silence would look as if the review had taken it. */
export function withFigureAnswered(candidate: Candidate, { values, speech, unquotedText: text }: Message): Candidate {
  // "What a day" has a length too, but no figure.
  const hasFigure = values.some((value) => isShare(value) || /\d/.test(value.text))
  const isDropped = candidate.call.form === 'quiet' && hasFigure && likeliestOf(speech) === 'numbers'
  return isDropped ? { call: sloCall('cannot', { what: 'place', text }) } : candidate
}

/** These put a balance before the outage. */
const EARLIER = wordSet('had was were before earlier previously prior')

/** "We have 3 minutes left" may include the review's outage already, and the sum would then count that twice. */
function askWhenBalance({ call, ask }: Candidate, { text, values, report }: Message): Candidate | undefined {
  const { outages, ...withoutOutages } = call.raw
  const [balance] = scan(call.raw.used ?? '')
  const stated = values.find(({ value }) => value === balance?.value)
  const hasOwnOutage = report.outages[0] && values.length > 1
  if (ask || !outages || !stated || hasOwnOutage || words(text).some((word) => EARLIER.has(word))) return undefined
  const choices = [
    { label: 'Yes', call: { ...call, raw: withoutOutages } },
    { label: 'No', call },
  ]
  return questionCandidate(new Refusal('which', 'Does that already include this outage?', ITS_LINE).offering(choices))
}

/** "We missed the SLO" gets the figures, as its question would. Any other remark gets no reply. */
function answerToRemark({ unquotedText: text, values }: Message, readerContext: ReaderContext, review: Review): Call {
  const isOfBudget = review.incidents[0] && !values[0] && OF_BUDGET.test(text)
  const claim = isOfBudget && claimAsked(analyse(`have ${text}?`, readerContext))
  return claim === 'met' || claim === 'missed' ? sloCall('measure', { what: 'verdict' }) : homeCall('quiet')
}

/** A question that nothing answers goes to the review's lines, an order is told that it can't be met, and talk gets no reply. */
export function asLeftover(read: Candidate, message: Message, readerContext: ReaderContext, review: Review): Candidate {
  const { unquotedText: text } = message
  const isBalance = read.call.command === 'slo' && ['would', 'balance', 'show'].includes(read.call.form)
  const isOffTopic =
    isBalance &&
    !message.values[0] &&
    (parseQuestion(text).aspect === 'check' ||
      asksAboutSystem(message) ||
      isAboutSomethingElse(text, { ...readerContext, review }))
  if (isWelcome(read, message, readerContext) && !isOffTopic) {
    const better = isEmptyLookUp(read, readerContext) && secondTry(message, readerContext, review)
    if (better) return { call: better }
    const meant =
      (isUnanswered(read) || isEmptyLookUp(read, readerContext)) && mayHaveMeant(message, readerContext, review)
    if (meant) return { call: meant }
    // A sum's numbers never enter the review.
    const isOwnSum = hasKind(message, 'sum') && isCalculation(readerContext.context.commands, read.call)
    const sum = isOwnSum ? { ...read, next: { ...read.next, subject: readerContext.thread.subject } } : read
    return askWhenBalance(read, message) ?? sum
  }
  const what =
    unmetKind(message, readerContext) ?? (matchWhole(EDITING_ORDER, message, readerContext) ? 'do' : undefined)
  const quote = what === 'know' ? quoteCall(text, review) : undefined
  const unmet = quote ?? (what ? sloCall('cannot', { what, text }) : answerToRemark(message, readerContext, review))
  const meant = what === 'know' || what === 'do' ? mayHaveMeant(message, readerContext, review) : undefined
  return { call: secondTry(message, readerContext, review) ?? meant ?? unmet }
}
