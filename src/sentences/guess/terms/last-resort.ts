// Answers a message that names one term and asks about it, however it's worded: with the passage that answers, or else the definition.
//
// The nearest passage is never a fallback. A definition may be beside the point, but a passage on another question misleads.

import { conceptCall } from '../../../core/call.ts'
import type { ReaderContext } from '../../../core/context.ts'
import type { Candidate } from '../../../core/grammar/candidate.ts'
import type { Message } from '../../../core/message.ts'
import type { Concept, Library, NameInText } from '../../../core/services/library.ts'
import type { Thread } from '../../../core/thread.ts'
import { findAnswer, isForeignWord, isSpecific, shownIn } from '../../../features/concepts/answers/answer.ts'
import { parseQuestion } from '../../../features/concepts/answers/question.ts'
import { chooseWording } from '../../../features/concepts/answers/wording.ts'
import { answerCall } from '../../../features/concepts/calls.ts'
import { isFraming } from '../../../features/concepts/lookup/mentions.ts'
import { findSystemAnswer } from '../../../features/concepts/systems/answer.ts'
import { hasAnyOf } from '../../../lib/format/phrases.ts'
import { isStop, words } from '../../../lib/search/words.ts'
import { isReview } from '../../thread.ts'
import { asksWhatToDo } from '../intents/guesses.ts'
import { saysAny } from '../last-sum.ts'
import { speechIn } from '../models/speech.ts'
import {
  CLEARLY_TERM,
  isOnTerm,
  isOwnState,
  isWithTime,
  likeliestOf,
  TALK,
  wantsFigure,
} from '../rules/weak-guess.ts'
import { isLookUp } from '../sources/library.ts'
import { isRequest } from '../statement.ts'
import { askLibrary, LONGEST } from './concepts.ts'

const LIKELY = 0.5
/** The score from which a passage goes before the definition. */
const GOOD_PASSAGE = 1.5

const wantsMeaning = hasAnyOf(
  'explain, tldr, tl dr, summary, summarize, summarise, eli5, mean, means, rundown, primer',
)

const ARTICLES = ['a', 'an', 'the']
/** "The failover" and "our cache" are one particular thing. */
const PARTICULAR = ['the', 'this', 'that', 'our', 'my']

/** Whether the name is only the end of a longer one, as in "a Kinesis partition". */
function endsLongerName({ from, isEveryday }: NameInText, text: string, library: Library): boolean {
  const article = words(text)[from - 2] ?? ''
  const before = words(text)[from - 1] ?? ''
  if (before === '' || isStop(before)) return false
  if (ARTICLES.includes(article)) return true
  const products = isEveryday ? library.answers().productsIn(text) : []
  return products.some((product) => product.toLowerCase() === before)
}

/** Whether the name only begins the thing that is asked for, as in "what is a quorum queue?". */
function beginsLongerName({ from, to }: NameInText, text: string, { search }: Library): boolean {
  const wordList = words(text)
  const [last = '', furtherWord] = wordList.slice(to)
  const isAskedFor = ARTICLES.includes(wordList[from - 1] ?? '') && parseQuestion(text).aspect === 'definition'
  const isLastWord = last !== '' && !furtherWord
  return isAskedFor && isLastWord && !isStop(last) && !isFraming(last) && search.knows(last)
}

/** Whether the name stands for one particular thing, as in "the failover" and "our cache". */
const isParticular = ({ from }: NameInText, text: string): boolean => PARTICULAR.includes(words(text)[from - 1] ?? '')

/** Whoever doesn't know what "our RPO" means wants the term, and not the team's figure. */
const LACKS_MEANING =
  /(?:n['’]?t know|\bno (?:idea|clue)|\bnot sure) what (?:(?:that|those|they|these|either)(?: \w+){0,2} (?:is|are)|(?:\w+ ){1,3}means?)\b/i

/** Whether a question that sounds like one about the team's own systems asks in general, as "what are we giving up with sharding?" does. */
function asksInGeneral(message: Message, name: NameInText): boolean {
  const { unquotedText: text } = message
  const speech = speechIn(message)
  const wordList = words(text)
  if (LACKS_MEANING.test(text)) return true
  if (isWithTime(text) || !saysAny(text, ['what', 'whats', 'how'])) return false
  if (asksWhatToDo(message)) return true
  // "How is our async replication set up?", "what load balancer do we use?"
  const beforeName = wordList.slice(0, name.from).slice(-2)
  const isTheirs = beforeName.includes('our') || beforeName.includes('my') || wordList.indexOf('we') > name.from
  const isOfTeam = saysAny(text, ['we', 'my', 'our'])
  return !isTheirs && !isParticular(name, text) && speech.term > (isOfTeam ? CLEARLY_TERM : LIKELY)
}

/** Whether the library would reply to the text with an answer, and not just say that it has none. */
const libraryHasAnswer = (text: string, { context }: ReaderContext): boolean => {
  const inquiry = { question: parseQuestion(text), lastShown: shownIn(context) }
  if (findSystemAnswer(inquiry, context.library)[0]) return true
  const wording = chooseWording(inquiry, context.library.look(text), context.library)
  return !wording || wording.passages.length > 0 || wording.topic !== undefined
}

const AUXILIARIES = words('is are does do should will would did')

const OF_MEANING = ['definition', 'simpler', 'more']

/** The definition of split brain doesn't say whether a product that the library has never heard of can have one. */
const isOnUnknownProduct = (text: string, library: Library): boolean =>
  library.answers().unknownNamesIn(text).length > 0 && !OF_MEANING.includes(parseQuestion(text).aspect ?? '')

/** Answers a question that names no term, such as "give me an example for an API", if the thread's term has a passage for it. */
function askAboutThreadsTerm(message: Message, { context }: ReaderContext): Candidate | undefined {
  const { unquotedText: text } = message
  const speech = speechIn(message)
  const question = parseQuestion(text)
  if (!context.thread.term || !question.asks || speech.talk > TALK.overNumbers || isOwnState(text)) return undefined
  const { best } = findAnswer({ question, lastShown: shownIn(context) }, context.library)
  const isAsked = best?.by === 'thread' && best.score >= 0 && best.evidence.section && isSpecific(best, question)
  return isAsked ? askLibrary(text) : undefined
}

/** Whether the candidate would only say that Nines has no answer. */
function isRefused({ call, ask }: Candidate, { unquotedText }: Message, readerContext: ReaderContext): boolean {
  if (ask) return false
  return isLookUp(call)
    ? !libraryHasAnswer(call.raw.query ?? call.raw.term ?? unquotedText, readerContext)
    : call.form === 'unsure' || call.form.startsWith('no-')
}

/** Whether the words around a name take it out of computing, as in "a bulkhead for my van". "Explain a bulkhead for my grandma" doesn't. */
function hasForeignSetting({ isEveryday, from, to }: NameInText, text: string, library: Library): boolean {
  const [preposition = '', ...setting] = words(text).slice(to, to + 4)
  const isPlaced = isEveryday && ['in', 'on', 'of', 'at'].includes(preposition)
  const { aspect = '' } = parseQuestion(text)
  const isForMeaning = ['definition', 'simpler'].includes(aspect) || wantsMeaning(text)
  if (isForMeaning && words(text)[from - 1] !== 'my')
    return isPlaced && setting.some((word) => isForeignWord(word, library))
  return words(text).some((word) => word === 'my' || isForeignWord(word, library))
}

/** The terms that a text names. An everyday word only counts if there's no other name. */
function termsIn(text: string, library: Library): NameInText[] {
  const all = library.namesIn(text)
  const technical = all.filter(({ isEveryday }) => !isEveryday)
  const names = technical.length > 0 ? technical : all
  const meansOtherThing = (name: NameInText): boolean =>
    endsLongerName(name, text, library) ||
    beginsLongerName(name, text, library) ||
    hasForeignSetting(name, text, library)
  return names.some(meansOtherThing) ? [] : [...new Map(names.map((name) => [name.entry, name])).values()]
}

/** Whether it's talk, or asks for something that no term's entry has. */
function isNoQuestionOnTerm(message: Message, name: NameInText): boolean {
  const { unquotedText } = message
  const speech = speechIn(message)
  if (speech.talk > (isParticular(name, unquotedText) ? LIKELY : TALK.overNumbers)) return true
  // "Who broke the load balancer?" asks for a colleague.
  if (words(unquotedText)[0] === 'who' && isParticular(name, unquotedText)) return true
  // "How many retries does the worker have?" asks for a setting, and no definition has that.
  return unquotedText.toLowerCase().startsWith('how many') && speech.term < CLEARLY_TERM
}

/** The passage that answers the message if there's a good one, and otherwise the term's definition. */
function answerOn(entry: Concept, { unquotedText: text, mood }: Message, readerContext: ReaderContext): Candidate {
  const { library } = readerContext.context
  const question = parseQuestion(text)
  const { best } = findAnswer({ question }, library)
  const isGood = best?.passage.entries.includes(entry) && best.score >= GOOD_PASSAGE && isSpecific(best, question)
  if (isGood && libraryHasAnswer(text, readerContext)) return askLibrary(text)
  // If the message asks for more than the term's meaning, the reply admits that the definition doesn't answer it.
  const asksMore =
    ![undefined, ...OF_MEANING].includes(question.aspect) ||
    mood === 'hypothetical' ||
    library.systemsIn(text).length > 0 ||
    AUXILIARIES.includes(words(text)[0] ?? '')
  const isToExplain = wantsMeaning(text) && ['how', 'cause'].includes(question.aspect ?? '')
  const call = answerCall({ term: entry.id })
  if (!asksMore || isToExplain) return { call }
  return { call, readings: ["That's the term in general. I have nothing on your exact question."] }
}

/** Whether a message asks about the term that it names, going by what kind of speech it is and by its thread. */
function asksAboutTerm(message: Message, name: NameInText, thread: Thread): boolean {
  if (isNoQuestionOnTerm(message, name)) return false
  const kind = likeliestOf(speechIn(message))
  if (kind === 'term' || wantsMeaning(message.unquotedText)) return true
  // "And what if ...?" sounds like a follow-up on a calculation, which it can't be in a thread that has none.
  const hasNoSum = isOnTerm(thread) || (message.asks && !thread.answered)
  return kind === 'numbers' && hasNoSum && !wantsFigure(message)
}

/** Whether a short request that would otherwise get "I don't know" may be answered with a term. */
function mayBeOnTerm(candidate: Candidate, message: Message, readerContext: ReaderContext): boolean {
  const { unquotedText: text, names, values } = message
  const { library, thread } = readerContext.context
  // In a review, "did the failover help?" is about the incident.
  if (text.length > LONGEST || names.length > 0 || isReview(thread)) return false
  // A message with several figures wants them worked out.
  if (values.filter((value) => /\d/.test(value.text)).length > 1) return false
  const isAsked = isRequest(message) || wantsMeaning(text) || likeliestOf(speechIn(message)) === 'term'
  return isAsked && isRefused(candidate, message, readerContext) && !isOnUnknownProduct(text, library)
}

/** What to answer in place of "I don't know", once no source has anything better. Undefined if the reading stands. */
export function termInstead(
  candidate: Candidate,
  message: Message,
  readerContext: ReaderContext,
): Candidate | undefined {
  if (!mayBeOnTerm(candidate, message, readerContext)) return undefined
  const { unquotedText: text } = message
  const { library, thread } = readerContext.context
  const [name, other, third] = termsIn(text, library)
  if (!name) return askAboutThreadsTerm(message, readerContext)
  if (third || !asksAboutTerm(message, name, thread)) return undefined
  if (isOwnState(text) && !asksInGeneral(message, name)) return undefined
  if (!other) return answerOn(name.entry, message, readerContext)
  const pair = { term: name.entry.id, other: other.entry.id }
  return library.comparison(pair.term, pair.other) ? { call: conceptCall('answer', pair) } : undefined
}
