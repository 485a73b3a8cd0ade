// Decides whether the library's guess is worth a card in a conversation, and what to say if it isn't.

import { homeCall } from '../../../core/call.ts'
import type { Context, ReaderContext } from '../../../core/context.ts'
import { type Candidate, questionCandidate } from '../../../core/grammar/candidate.ts'
import { type Message, SPEECH, type Speech } from '../../../core/message.ts'
import type { Question } from '../../../core/question.ts'
import type { Library } from '../../../core/services/library.ts'
import type { Thread } from '../../../core/thread.ts'
import { findAnswer, isSpecific, shownIn } from '../../../features/concepts/answers/answer.ts'
import { parseQuestion } from '../../../features/concepts/answers/question.ts'
import type { RankedPassage } from '../../../features/concepts/ranking/rank-passages.ts'
import { isLimit } from '../../../features/help/answers.ts'
import { words } from '../../../lib/search/words.ts'
import { isReview } from '../../thread.ts'
import { notUnderstood } from '../intents/ask-back.ts'
import { EXPLAIN } from '../intents/guesses.ts'
import { askWhichReading } from '../sums/candidate.ts'
import { type Answerable, readQuestion } from '../sums/question.ts'

/** How likely a message must be talk to get no reply: more if it reads as numbers than if it would only be asked about. */
export const TALK = { overNumbers: 0.9, overQuestionBack: 0.35 }
export const ASKS =
  /\?|^\W*(?:(?:so|ok|okay|and|but|then)\W+){0,2}(?:whats?|how|why|who|which|when|where|is|are|was|were|do|does|did|can|could|will|would|should|has|have|explain|define|compare)\b/i

export const QUIET: Candidate = { call: homeCall('quiet') }

const MOST_IN_FRAGMENT = 3
/** From this score on, a passage outweighs the words for the team's own state. */
const STRONG_PASSAGE = 2
export const CLEARLY_TERM = 0.8

/** What each kind of speech adds to a passage's score. A remark has the same words as a symptom, so there its tone counts for more. */
const LEAN: Record<'followUp' | 'asked' | 'statedToUs' | 'statedToAll', Partial<Likely>> = {
  followUp: { term: 1, talk: 0, unknown: 0, numbers: 0, cause: 0, self: 0 },
  asked: { term: 1, talk: -1.5, unknown: -4, numbers: -2.5, cause: -1 },
  statedToUs: { term: 3, talk: -10, unknown: -3.5, numbers: -4, cause: -4 },
  statedToAll: { term: -2, talk: -12, unknown: -5, numbers: -8, cause: -5 },
}
/** The other kinds ask for what no library knows. */
const UNKNOWABLE = -7
const DOUBT = 2
/** From this share on, the setting of a question ("for a horse") belongs to another field. */
const FOREIGN_SETTING = 0.8
/** Below this it says "I don't know" instead of naming what it can't do. */
const LEAST_LIMIT = 0.45

/** "Rolling back" is a name of an entry, and what somebody is doing. */
const DOING = /^(?:\w+,? )?\w+(?:ing|ed) (?:back|over|forward|up|out)\b[^?]*$/i
const SUBJECTS = ['it', 'its', 'we']
type Likely = Readonly<Record<Speech, number>>
export const likeliestOf = (speech: Likely): Speech =>
  SPEECH.reduce((best, kind) => (speech[kind] > speech[best] ? kind : best))

/** Words for the team's own systems and events, and those that ask for advice on them. */
const OWN = /\b(?:our|my|are we|did|was|were|who led|(?:have|do) we(?= have| use| run|$)|left)\b/i
const TIMES = /\b(?:so far|right now|currently|today|yesterday|(?:this|last) (?:week|month|quarter|year))\b/i
const ADVICE = /\b(?:why|should|need|can(?! you)|could|would|will|if|how (?:do|to)|good|enough)\b/i

export const isWithTime = (text: string): boolean => TIMES.test(text)

/** Whether a text asks for a fact about the team's own systems, which the library can't know: "did our backup run today?". */
export const isOwnState = (unquotedText: string): boolean =>
  [OWN, TIMES].some((each) => each.test(unquotedText.replace(/^.*[.!] /s, ''))) &&
  !ADVICE.test(unquotedText) &&
  !EXPLAIN.test(unquotedText) &&
  !parseQuestion(unquotedText).isSymptom

/** The thread has been told about a term, and has neither a sum nor an incident. */
export const isOnTerm = ({ term, question, calculation, subject }: Thread): boolean =>
  term !== undefined && !question && !calculation && !subject

const HOW_MUCH =
  /\b(?:how (?:much|many|long|fast|soon|often|bad\w*)|when (?:do|does|will|would)|calculate|work out)\b/i
const OF_TARGET =
  /\b(?:budget|sl[ao]s?|target|breach\w*|burn\w*|pag(?:e[ds]?|ing)|alert\w*|credit|refund|owe|afford)\b/i

/** Whether it asks for an amount, tells a measurement, or asks how the team stands against a target. */
export function wantsFigure({ unquotedText: text, values, asks }: Message): boolean {
  // "One in a hundred" is as often a way of saying "rarely".
  const figures = values.filter((value) => /\d/.test(value.text) || value.kind === 'length')
  if (HOW_MUCH.test(text) || figures.some(({ kind }) => kind !== 'part')) return true
  return OF_TARGET.test(text) && (figures.length > 0 || (asks && /\b(?:we|us|our|my|i)\b/i.test(text)))
}

/** Whether the library answers so well that a word such as "we" or "was" doesn't matter. One such as "today" always does. */
function outweighsOwnWords(text: string, speech: Likely, library: Library): boolean {
  const question = parseQuestion(text)
  const { best, isWritten } = findAnswer({ question }, library)
  if (isWithTime(text) || !best || best.score < STRONG_PASSAGE || !isSpecific(best, question)) return false
  const wordList = words(text)
  // "Do we use optimistic locking?" and "how is our cache set up?" share their words with many passages.
  const isOpen = ['what', 'how'].includes(wordList[0] ?? '') && !wordList.includes('our')
  if (speech.term > CLEARLY_TERM) return isOpen || isWritten === true
  const isOfTeam = speech.term < 0.5 && wordList.some((word) => ['we', 'my', 'the'].includes(word))
  return isOpen && !isOfTeam && best.score >= 2 * STRONG_PASSAGE
}

/** Whether a text is only a product and a term's name, such as "Kinesis partition". That can only be a query. */
function isProductsTerm(text: string, library: Library): boolean {
  const [first = '', ...rest] = text.split(' ')
  return library.answers().productsIn(first).length > 0 && library.isName(rest.join(' ').replace('?', ''))
}

/** Whether words that are one slip from a name were meant as that name. */
function isMistypedName(text: string, speech: Likely, before: Question | undefined): boolean {
  const mayBeTypo = before ? speech.talk < 0.5 : speech.talk < TALK.overNumbers || /^[^,]{5,}$/.test(text)
  // "It's back up" is one slip from "backups", but no name begins with its subject.
  return mayBeTypo && !DOING.test(text) && !SUBJECTS.includes(words(text)[0] ?? '')
}

/** Whether a message asks for the library's card. In a channel, "rate limits are in place now" only tells the team something. */
export function wantsCard(text: string, speech: Likely, context: Context, before: Question | undefined): boolean {
  const { library } = context
  // "Who is on call?" holds a name, and asks for a person.
  if (/^\W*whos?\b/i.test(text) && speech.term < 0.5) return false
  if (library.isName(text)) return !DOING.test(text)
  if (library.isNearName(text)) return isMistypedName(text, speech, before)
  if (!before && !isReview(context.thread) && isProductsTerm(text, library)) return true
  if (isOwnState(text) && !outweighsOwnWords(text, speech, library)) return false
  return hasGoodPassage(text, speech, context, before)
}

/** Whether a passage was written for a question that shares no word with this one, and leaves out most of what was asked. */
const answersAnotherQuestion = ({ by, evidence }: RankedPassage): boolean =>
  by === 'search' &&
  Boolean(evidence.written) &&
  !evidence.symptom &&
  !evidence.inQuestion &&
  Number(evidence.covered) < 0.5

/**
 * Whether a passage may only match by chance, and so needs a higher score. A name that it doesn't know may be a colleague's, and
 * whoever names a failure without asking usually knows it.
 */
function isDoubtfulMatch(passage: RankedPassage, isAsked: boolean): boolean {
  const { by, evidence } = passage
  if (answersAnotherQuestion(passage)) return true
  const isOfOtherField = by === 'word' && Number(evidence.foreignSetting) >= FOREIGN_SETTING
  const isOfParticularThing = Boolean(evidence.particular && evidence.meaning)
  const isOnlyNamed = !isAsked && (by === 'word' || Boolean(evidence.symptomNamedFailure))
  return isOfOtherField || isOfParticularThing || isOnlyNamed
}

/** Whether the library's best passage scores high enough, once the kind of speech is weighed in. */
function hasGoodPassage(text: string, speech: Likely, context: Context, before: Question | undefined): boolean {
  const { library, asker } = context
  const question = parseQuestion(text)
  const { best, nearest, missing } = findAnswer({ question, lastShown: shownIn(context) }, library)
  const isAsked = question.asks || (question.aspect !== undefined && !question.isSymptom)
  // Without a passage the library says so, and offers the nearest entries.
  if (!best) return (isAsked || asker.direct) && nearest.length > 0 && speech.term > CLEARLY_TERM
  // A definition doesn't say whether "that" is a SEV-1.
  if (question.aspect === 'is-this' && best.passage.section === 'definition' && best.by !== 'search') return false
  if (!isAsked && best.evidence.remark) return false
  // Outside a calculation, a statement is taken as meant for Nines if it's a direct message or only a few words long.
  const isToUs = !before && (asker.direct || question.stems.length <= MOST_IN_FRAGMENT)
  const leanIfAsked = best.by === 'thread' ? LEAN.followUp : LEAN.asked
  const leanIfStated = isToUs ? LEAN.statedToUs : LEAN.statedToAll
  const lean = isAsked ? leanIfAsked : leanIfStated
  const score = SPEECH.reduce((sum, kind) => sum + speech[kind] * (lean[kind] ?? UNKNOWABLE), best.score)
  const leastScore = missing || isDoubtfulMatch(best, isAsked) ? DOUBT : 0
  return score >= leastScore
}

/** Whether the message is most likely a sum, and looks like one: it asks, or has a figure such as 99.9. */
function seemsToBeSum(text: string, speech: Likely): boolean {
  const looksLikeSum = /\d/.test(text) && (ASKS.test(text) || /9\d/.test(text))
  return looksLikeSum && likeliestOf(speech) === 'numbers' && speech.talk < TALK.overQuestionBack
}

/** Asks back about a message that looks like a sum, although no reading of it was likely enough. */
function askAboutSum(text: string, before: Question | undefined, { clock }: ReaderContext): Candidate {
  // However unlikely, a reading gives the form something to start from.
  const readings = before ? [] : readQuestion(text, clock)
  const reading = readings.find((each): each is Answerable => each.call !== undefined)
  return questionCandidate(reading ? askWhichReading([reading]) : notUnderstood(text, before))
}

/** What to say when the library's guess is too weak for a card: a question back, a word on what Nines can't do, or nothing. */
export function withoutCard(
  text: string,
  speech: Likely,
  before: Question | undefined,
  readerContext: ReaderContext,
): Candidate {
  if (seemsToBeSum(text, speech)) return askAboutSum(text, before, readerContext)
  const { asker, library } = readerContext.context
  const kind = likeliestOf(speech)
  const asks = ASKS.test(text)
  // After a calculation, a remark that asks nothing only gets "I can't do that" if its kind is nearly certain.
  const leastForLimit = before && !asks ? 0.9 : LEAST_LIMIT
  if (isLimit(kind) && speech[kind] >= leastForLimit) return { call: homeCall(`no-${kind}`) }
  if (asks && isOwnState(text) && library.namesIn(text).length > 0) return { call: homeCall('no-systems') }
  const name = library.newName(text)
  if (asks && name !== undefined && speech.talk < TALK.overNumbers) return { call: homeCall('unsure', { name }) }
  if (kind === 'talk') return QUIET
  // A symptom that is told, not asked, deserves a word too.
  const leastForSymptom = asker.direct && !before ? 0.7 : 0.95
  const tellsSymptom = speech.term + speech.unknown > leastForSymptom
  return asks || tellsSymptom ? { call: homeCall('unsure') } : QUIET
}
