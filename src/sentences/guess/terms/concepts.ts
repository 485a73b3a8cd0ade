// Decides which plain words are a question for the library: follow-ups on the thread's term, and questions that it has a sure answer to.
// For example, "how do we prevent that?" after the card on split brain gets that term's passage on prevention.

import { type Call, HOME, homeCall } from '../../../core/call.ts'
import type { ReaderContext } from '../../../core/context.ts'
import type { Candidate } from '../../../core/grammar/candidate.ts'
import type { Message } from '../../../core/message.ts'
import type { Library } from '../../../core/services/library.ts'
import { findAnswer, likelyEntries, namesNumber, shownIn } from '../../../features/concepts/answers/answer.ts'
import { parseQuestion } from '../../../features/concepts/answers/question.ts'
import { answerCall } from '../../../features/concepts/calls.ts'
import { proposeTerm } from '../../forms/channel.ts'
import type { Intent, Rule } from '../intent.ts'
import { ownSentence, routesIn } from '../intents/subcommands.ts'
import { speechIn } from '../models/speech.ts'
import { isOwnState } from '../rules/weak-guess.ts'

export const LONGEST = 300
/** The score that a passage needs to go before the record and the calculators: more if they may have an answer too. */
const SURE = { other: 1.5, calculated: 3.5, route: 0.9, symptom: 2.5 }
/** The highest chances of being something else at which a message still goes to the library. */
export const MOST = { talk: 0.97, remark: 0.45, live: 0.6, unknown: 0.85 }
/** These can only be about a term, so they still are after a detour. "Why?" could be about any answer. */
const LASTING = new Set('prevent fix check downside trap when-not would-help example'.split(' '))

export const followsTerm = ({ thread }: ReaderContext): boolean =>
  ['concept', 'comparison', 'topic'].includes(thread.answered ?? '')

/** Has the library answer these words. */
export const askLibrary = (query: string): Candidate => ({ call: answerCall({ query }) })

/** Reads a follow-up on the thread's term, such as "how do we prevent that?" or "and quorum?" after the card on split brain. */
export const FOLLOW_UP: Intent = {
  stage: 'follow-up',
  propose({ unquotedText, names }, readerContext) {
    if (!readerContext.thread.term?.ids.length || names.length > 0 || unquotedText.length > LONGEST) return undefined
    const next =
      followsTerm(readerContext) && /^(?:and|what about|how about) (?!the |our )(.+?)\??$/i.exec(unquotedText)?.[1]
    if (next && readerContext.context.library.isName(next)) return askLibrary(next)
    const { aspect, subject, asks } = parseQuestion(unquotedText)
    if (!aspect || subject.length > 0) return undefined
    if (LASTING.has(aspect)) return askLibrary(unquotedText)
    const isAsked = asks || aspect !== 'how'
    return followsTerm(readerContext) && isAsked && !isOwnState(unquotedText) ? askLibrary(unquotedText) : undefined
  },
}

/** Whether the library has a passage for the message that is sure enough to go before the record and the calculators. */
function hasSureAnswer(message: Message, readerContext: ReaderContext): boolean {
  const { unquotedText } = message
  const speech = speechIn(message)
  const question = parseQuestion(unquotedText)
  const isApplied = question.aspect === 'would-help' || question.aspect === 'is-this'
  if (!question.asks || (!isApplied && isOwnState(unquotedText))) return false
  if (speech.talk > MOST.talk || speech.live > MOST.live || speech.unknown > MOST.unknown) return false
  // A number that the written question doesn't have is probably there to be calculated with. Most calculations end here, before the slow ranking.
  const figures = unquotedText.match(/\b\d+/g) ?? []
  if (figures.length > 0 && !readerContext.context.library.answers().asksAbout(figures)) return false
  // So is a target in words, if a length stands beside it: "seconds a day at four nines".
  const kinds = message.values.map(({ kind }) => kind)
  if (kinds.includes('nines') && kinds.includes('length')) return false
  const lastShown = followsTerm(readerContext) ? shownIn(readerContext.context) : undefined
  const { best } = findAnswer({ question, lastShown }, readerContext.context.library)
  if (!best || best.score < SURE.other) return false
  if (figures.some((figure) => !best.passage.question?.includes(figure))) return false
  // "Would a cache help?" needs a passage on the term that it names, and a mere definition doesn't answer it.
  if (isApplied) return best.by === 'name' && !canBeCalculated(best) && best.passage.section !== 'definition'
  return best.by === 'thread' || beatsCalculators(best, message, readerContext)
}

type BestPassage = NonNullable<ReturnType<typeof findAnswer>['best']>

/** Whether a passage is on a subject that Nines can also work out, as for "is that an SLA breach?" or "would an alert have caught it?". */
const canBeCalculated = ({ passage }: BestPassage): boolean =>
  passage.entries.some(
    (entry) =>
      entry.type === 'concept' &&
      (entry.topic === 'service-levels' || entry.kind === 'metric' || entry.id === 'alerting'),
  )

/** Whether the library's best passage goes before the calculators. The likelier one of those could answer, the better it has to match. */
function beatsCalculators(best: BestPassage, message: Message, readerContext: ReaderContext): boolean {
  const { unquotedText, values } = message
  const speech = speechIn(message)
  const { echo, covered, generalAnswer, sameAspect } = best.evidence
  const matchesWrittenQuestion = generalAnswer === true || (Number(echo) > 0.6 && Number(covered) > 0.6)
  const isStrong = best.score >= SURE.calculated
  const [route] = routesIn(unquotedText, readerContext)
  const isRouted = route && route.probability > SURE.route && ['budget', 'calc', 'quiz'].includes(route.call.command)
  // Another command could answer, so only a general answer or the very same written question goes first.
  if (isRouted || ownSentence(unquotedText, readerContext)?.call.command === 'calc') {
    const isSameQuestion = matchesWrittenQuestion && sameAspect === true && isStrong && values.length === 0
    return (generalAnswer === true || isSameQuestion) && !ownSentence(unquotedText, readerContext)
  }
  if (values.length > 0 || parseQuestion(unquotedText).isSymptom) return matchesWrittenQuestion && isStrong
  if (!canBeCalculated(best) && !readerContext.thread.question) return true
  return isStrong && (matchesWrittenQuestion || speech.numbers < 0.3)
}

/** Takes a question that the library has a sure answer to, such as "will more bandwidth lower our latency?". */
export const QUESTION: Intent = {
  stage: 'question',
  propose(message, readerContext) {
    const { unquotedText, names } = message
    const { library } = readerContext.context
    if (names.length > 0 || unquotedText.length > LONGEST) return undefined
    const isForLibrary = library.isName(unquotedText)
      ? !readerContext.thread.question && namesNumber(unquotedText, library)
      : hasSureAnswer(message, readerContext)
    return isForLibrary ? askLibrary(unquotedText) : undefined
  },
}

/** In a thread, turns the look-up for "what is a quorum?" into a short answer, with the term's card behind a button. */
export const IN_THREAD: Rule = {
  after: ['guess'],
  apply(candidate, { unquotedText }, { context: { asker, library } }) {
    const { command, form, raw } = candidate.call
    const isLookUp = command === 'concept' && form === 'show' && !candidate.ask && raw.part === undefined
    if (!isLookUp || !raw.term || !asker.conversation) return undefined
    const query = library.isName(raw.term) ? raw.term : unquotedText
    return { ...candidate, call: answerCall({ query }) }
  },
}

/**
 * The library's answer to a symptom that it's sure of, or else its nearest entries as buttons. `isForUs` says that the message wants
 * an answer from Nines, and `isRemark` that it asks nothing.
 */
function libraryGuess(message: Message, library: Library, isForUs: boolean, isRemark: boolean): Call | undefined {
  const { unquotedText, values } = message
  const speech = speechIn(message)
  const question = parseQuestion(unquotedText)
  const { best } = findAnswer({ question }, library)
  if (isForUs && best?.evidence.symptom && best.score >= SURE.symptom) return answerCall({ query: unquotedText })
  // A remark with no symptom, aspect or passage only shares a word with its nearest entries.
  if (isRemark && !question.isSymptom && !question.aspect && !best) return undefined
  // A symptom may sound like an outage to count, but without a value there's nothing to count.
  const ofTerm = speech.term + (question.isSymptom && values.length === 0 ? speech.numbers : 0)
  const terms = likelyEntries(unquotedText, isRemark ? ofTerm : 1, library).map(({ id }) => id)
  if (!terms[0]) return undefined
  // A passage that was turned down is still worth a button.
  return isForUs && !best ? answerCall({ query: unquotedText }) : homeCall('unsure', { terms: terms.join(' ') })
}

/**
 * Replaces silence or "I'm not sure" with the library's guesses, for a symptom or a question such as "how do I design for high
 * availability?".
 */
export const BEST_GUESS: Rule = {
  after: ['guess'],
  apply({ call, ask }, message, { thread, context: { asker, library } }) {
    const { unquotedText, mood, values } = message
    const speech = speechIn(message)
    if (ask || call.command !== HOME || !['quiet', 'unsure'].includes(call.form)) return undefined
    if (mood === 'order' || unquotedText.length > LONGEST || thread.subject || thread.question) return undefined
    const question = parseQuestion(unquotedText)
    // In a direct message nobody else is meant, so a symptom needn't be a question.
    const isForUs = question.asks || (asker.direct && question.isSymptom)
    const isSilent = call.form === 'quiet'
    const isRemark = isSilent && !isForUs
    const isTalk = speech.talk >= (isRemark ? MOST.remark : MOST.talk)
    if (isSilent && (isTalk || isOwnState(unquotedText) || (thread.calculation && values[0]))) return undefined
    const guess = libraryGuess(message, library, isForUs, isRemark)
    return guess && { call: guess }
  },
}

/** Defines, lists or removes a team's own terms, as for "our terms". */
export const TEAM_TERMS: Intent = {
  stage: 'write',
  propose: proposeTerm,
}
