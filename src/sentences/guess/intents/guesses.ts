// The intents that any message may have, in the order in which they're tried: names of terms, follow-ups, the subcommands' own
// sentences, questions with numbers, and at last the library's search.
// For example, "2% errors at 99.9, when do we run out?" becomes a call of /budget, and "mttr" looks that term up.

import { availabilityCall, type Call, homeCall } from '../../../core/call.ts'
import { findSubcommand } from '../../../core/command.ts'
import type { Context, ReaderContext } from '../../../core/context.ts'
import type { Candidate } from '../../../core/grammar/candidate.ts'
import { withoutQuantities } from '../../../core/grammar/spotted-values.ts'
import { findMistypedValue } from '../../../core/grammar/typos.ts'
import type { Message } from '../../../core/message.ts'
import { SENTENCE_RULES, spellOut } from '../../../features/budgets/typed/shorthand.ts'
import { findAnswer, LEAST, likelyEntries } from '../../../features/concepts/answers/answer.ts'
import { parseQuestion } from '../../../features/concepts/answers/question.ts'
import { Refusal } from '../../../lib/refusal.ts'
import { cacheRecent } from '../../../lib/runtime/recent.ts'
import { words } from '../../../lib/search/words.ts'
import { replaceRange } from '../../../values/kind.ts'
import { quantitiesIn } from '../../../values/quantity.ts'
import { scan } from '../../../values/scan/scan.ts'
import { withSpokenInFigures } from '../../../values/scan/spellings.ts'
import { withoutRetracted } from '../../../values/values.ts'
import { OF_BUDGET, stripCodeAndBlockquoteMarks } from '../../analyse.ts'
import { readFixedPhrase } from '../../forms/fixed-phrases.ts'
import { saysNothingSpent } from '../../sum-facts/parts.ts'
import { type Intent, proposerOf } from '../intent.ts'
import { questionBefore } from '../last-sum.ts'
import { speechIn } from '../models/speech.ts'
import { factsAfterChange, isRelative } from '../numbers/relative.ts'
import { numbersIn, percentIn } from '../results/last.ts'
import { readQuestion, verdictCall } from '../sums/question.ts'
import { notUnderstood } from './ask-back.ts'
import { budgetOfSentence, isBudgetCall, readBudgetQuestion, readWithoutNumbers } from './budget-question.ts'
import { readFollowUp } from './in-thread.ts'
import { readServiceHours } from './service-hours.ts'
import { ASKS_WHY, lookUp, ownSentence, routeSentence, routesIn, withAllNumbers } from './subcommands.ts'

const HELP = /^[\s\p{P}]*help(?:\s+me)?[\s\p{P}]*$/iu
const GREETING =
  /^[\s\p{P}]*(?:hi|hello|hey|yo|hallo|moin|good (?:morning|afternoon|evening)|thanks?|thank you|thx|ok|okay|\+1(?:00)?)?(?:\s+(?:nines|there|bot|all|team))?[\s\p{P}]*$/iu

export const EXPLAIN =
  /^\D*\b(?:explain|define|eli5|stands? for|you mean by|is meant (?:by|with)|what(?: even| exactly)?(?: is|['’]?s) an?(?! good| sensible)|(?:word|term|name) for)\b\D*$/i

/** How likely a calculator must be to go before the reader of budget questions. */
export const CERTAIN = 0.9

/** After three parts with their percentages, "we need all three" becomes "we need all of them", since that number counts no copies. */
function withoutCountOfAll(text: string): string {
  const values = numbersIn(text)
  const count = values.at(-1)
  const parts = values.slice(0, -1)
  if (count?.kind !== 'number' || count.value !== parts.length) return text
  const followsAll = words(text.slice(0, count.from)).at(-1) === 'all'
  return followsAll && parts.every(percentIn) ? replaceRange(text, count, 'of them') : text
}

const normalizeSentence = cacheRecent((unquotedText) =>
  spellOut(withoutCountOfAll(withoutRetracted(withSpokenInFigures(unquotedText))), SENTENCE_RULES),
)
/** The words as the learned models know them. */
const sentenceOf = ({ unquotedText }: Message): string => normalizeSentence(unquotedText)
const isCalculator = (call: Call): boolean => call.command === 'calc' && !isBudgetCall(call)
const hasNumbers = (message: Message): boolean => quantitiesIn(sentenceOf(message)).length > 0
/** Whether the message is about the quiz and not about downtime, as "one day off from the quiz" is. */
const isQuiz = ({ unquotedText }: Message): boolean =>
  /\bquiz\b/i.test(unquotedText) && !/\b(?:down|outage|sl[oa]|budget|9\d)\b/i.test(unquotedText)
/** The question that a message opens with: "What's an SLO? I'm new here" gives "What's an SLO". Empty if there's none. */
const openingQuestionOf = ({ unquotedText }: Message): string =>
  /^what\D{0,80}?(?=[?,] \D+$)/i.exec(unquotedText)?.[0] ?? ''

const CONDITIONS = ['when', 'if', 'once', 'after']

/** "What do we do if the budget is gone?" has the words of a calculation, but no figure answers it. */
export function asksWhatToDo(message: Message): boolean {
  const wordList = words(message.unquotedText)
  const condition = wordList.findIndex((word) => CONDITIONS.includes(word))
  const [subject = '', verb] = wordList.slice(0, Math.max(0, condition)).slice(-2)
  return wordList.includes('what') && ['we', 'i', 'to'].includes(subject) && verb === 'do' && !hasNumbers(message)
}

/** Whether the message asks what a term means, as "explain burn rate" and "what is quorum" do. */
function asksForTerm(message: Message, { library }: Context): boolean {
  const { unquotedText } = message
  if (library.isName(openingQuestionOf(message)) || EXPLAIN.test(unquotedText)) return true
  return /^\W*what is (?!the|our|that|it)\D*$/i.test(unquotedText) && library.mentioned(unquotedText).length > 0
}

/** Whether a message has numbers to work with. One with a slip in a number ("47mni") is left to the router, which refuses it. */
function isCalculation(message: Message): boolean {
  const text = sentenceOf(message)
  if (!hasNumbers(message) || isQuiz(message)) return false
  return !findMistypedValue(text, withoutQuantities(text.replace(/\d\d?:\d\d:\d\d/g, ' ')), false)
}

/** For a budget question without numbers, such as "did we break the SLO?", has the thread remember which values are still to come. */
function awaitingValues(candidate: Candidate, message: Message, readerContext: ReaderContext): Candidate {
  if (!isBudgetCall(candidate.call) || hasNumbers(message)) return candidate
  const awaiting = readWithoutNumbers(sentenceOf(message), readerContext)
  return awaiting?.call.form === candidate.call.form ? awaiting : candidate
}

/** Whether the message hardly goes on with the thread's numbers, like "is that a split brain?". A long one without digits needs more proof. */
function isOffNumbers(message: Message): boolean {
  const { unquotedText } = message
  const speech = speechIn(message)
  const isLongAndWordy = unquotedText.split(' ').length > 8 && !/\d/.test(unquotedText)
  const leastChance = isLongAndWordy ? 0.15 : 0.02
  return speech.numbers + speech.talk + speech.live < leastChance && !isRelative(unquotedText)
}

/** Whether the router takes the text for a question to a calculator that brings at least two values of its own. */
function isWholeCalculatorQuestion(text: string, readerContext: ReaderContext): boolean {
  const [route] = routesIn(text, readerContext)
  if (!route || !isCalculator(route.call)) return false
  return route.probability > 0.55 && Object.keys(route.call.raw).length > 1
}

/** Reads a message that goes on with the thread's calculation, such as "and for 99.95?". */
function followUp(message: Message, readerContext: ReaderContext): Candidate | undefined {
  const { clock, context } = readerContext
  const before = questionBefore(message, readerContext)
  if (!before || isQuiz(message) || asksForTerm(message, context)) return undefined
  if (isOffNumbers(message) && !factsAfterChange(message.unquotedText, before, clock)[0]) return undefined
  const text = sentenceOf(message)
  try {
    return readFollowUp(text, clock, before)
  } catch (error) {
    // A whole question for a calculator has nothing to do with the outage before it.
    if (error instanceof Refusal && isWholeCalculatorQuestion(text, readerContext)) return undefined
    throw error
  }
}

/** Whether the library takes the text to be on this calculator's topic. */
function isOnTopicOf(call: Call, text: string, { commands, library }: Context): boolean {
  const term = isCalculator(call) ? findSubcommand(commands, call)?.explains : undefined
  const topic = library.concept(term ?? '')?.topic
  return topic !== undefined && likelyEntries(text, 1, library).some(({ id }) => library.concept(id)?.topic === topic)
}

/** Answers "what does five nines mean?" with that target's downtime table, since the definition of nines has no such figure. */
function meaningOfNines(text: string): Candidate | undefined {
  const [nines, ...otherValues] = scan(text)
  if (nines?.kind !== 'nines' || otherValues.length > 0) return undefined
  if (parseQuestion(text).aspect !== 'definition' || !words(text).includes('mean')) return undefined
  return { call: availabilityCall('table', { target: nines.text, show: 'nines' }), isCertain: true }
}

/** Whether the library knows the symptom. In a direct message nobody else is meant, so that needn't be a question. */
function isKnownSymptom(text: string, { asker, thread, library }: Context): boolean {
  const question = parseQuestion(text)
  if (!asker.direct || !question.isSymptom || thread.question) return false
  const { best } = findAnswer({ question }, library)
  return Boolean(best?.evidence.symptom && best.score >= LEAST.certain)
}

/** The calculator that the message is likely meant for. A statement on that calculator's topic needs no more than to rank first. */
function likelyCalculator(text: string, message: Message, readerContext: ReaderContext): Call | undefined {
  const { context } = readerContext
  const [route] = routesIn(text, readerContext)
  if (route?.call.command !== 'calc') return undefined
  const isOnTopic = !message.asks && isOnTopicOf(route.call, text, context) && !isKnownSymptom(text, context)
  return route.probability > 0.3 || isOnTopic ? route.call : undefined
}

/**
 * Throws "I can't tell what to work out" for a message with several numbers that seems to be a calculation. A term's card is no answer
 * to that.
 */
function refuseUnreadSum(text: string, message: Message, readerContext: ReaderContext): void {
  const { clock, context } = readerContext
  const numbers = quantitiesIn(text).filter((each) => /\d/.test(each.text))
  if (numbers.length <= 1) return
  const calculator = likelyCalculator(text, message, readerContext)
  if (calculator) throw notUnderstood(text, undefined, calculator)
  const leastChance = message.asks ? 0.5 : 0.3
  const isSum = speechIn(message).numbers > leastChance && !isKnownSymptom(text, context)
  if (isSum) throw notUnderstood(text, undefined, readQuestion(text, clock).find(({ call }) => call)?.call)
}

/** Reads a question with numbers, such as "2% errors at 99.9, when do we run out?". It may take missing values from quoted lines. */
function numbersQuestion(message: Message, readerContext: ReaderContext): Candidate | undefined {
  if (!isCalculation(message)) return undefined
  const text = sentenceOf(message)
  const candidate = readBudgetQuestion(text, readerContext)
  const facts = candidate.next?.question?.facts
  const isLookUp = candidate.call.command === 'concept'

  // "> API down 13:04, back 13:33", and under it "what's left of 99.95?"
  const textWithQuotes = stripCodeAndBlockquoteMarks(message.text)
  const quotesValues = textWithQuotes !== message.unquotedText && scan(textWithQuotes).length > scan(text).length
  const lacksValues = facts ? saysNothingSpent(facts) : isLookUp
  if (quotesValues && lacksValues) return readBudgetQuestion(textWithQuotes, readerContext)
  if (!isLookUp) return candidate

  const figure = meaningOfNines(text)
  if (figure) return figure
  refuseUnreadSum(text, message, readerContext)
  return candidate
}

/** Answers a bare "help" or "hello". After a calculation, "ok?" is a question and no greeting. */
function helpOrGreeting({ unquotedText }: Message, { thread }: ReaderContext): Candidate | undefined {
  if (HELP.test(unquotedText)) return { call: homeCall('help') }
  const asksIfFine = thread.question && /^ok(?:ay)?\?/i.test(unquotedText)
  return GREETING.test(unquotedText) && !asksIfFine ? { call: homeCall('greeting') } : undefined
}

/** Looks up a message that is only a term's name, such as "mttr", or that opens with one, such as "What's an SLO? I'm new here". */
function termByName(message: Message, { context }: ReaderContext): Candidate | undefined {
  const { library, asker, commands } = context
  const { unquotedText } = message
  const isExample = commands.some(({ asked }) => Object.values(asked).flat().includes(unquotedText))
  if (isExample && library.namesIn(unquotedText)[0]?.entry.isShort) return undefined
  const text = sentenceOf(message)
  if (!hasNumbers(message) && library.isName(text)) return lookUp(text)

  const opening = openingQuestionOf(message)
  const asksMore = /\b(?:vs|versus|differ\w*|and|or|now|then|ours?)\b/i.test(unquotedText)
  if (!asker.conversation || !opening || asksMore) return undefined
  return library.isName(opening) && speechIn(message).numbers < 0.5 ? lookUp(opening) : undefined
}

/** Reads an SLO for a part of the week: "99.9 counts only business hours, how much downtime?" */
const sloForServiceHours = (message: Message, readerContext: ReaderContext): Candidate | undefined =>
  isCalculation(message) ? readServiceHours(sentenceOf(message), readerContext) : undefined

/** Leaves "what should we do when the budget runs out?" to the library. */
const adviceOnBudget = (message: Message): Candidate | undefined =>
  asksWhatToDo(message) && OF_BUDGET.test(message.unquotedText) ? lookUp(sentenceOf(message)) : undefined

/** Recognises one of the example sentences that a subcommand declares, such as "when is the next quiz?". */
function exampleSentence(message: Message, readerContext: ReaderContext): Candidate | undefined {
  const candidate = ownSentence(sentenceOf(message), readerContext)
  return candidate && awaitingValues(candidate, message, readerContext)
}

/** Picks a calculator that the router is certain of, as for "eight cores, 90% parallel, what speedup?". */
function certainCalculator(message: Message, readerContext: ReaderContext): Candidate | undefined {
  const text = sentenceOf(message)
  if (!isCalculation(message) || ASKS_WHY.test(text)) return undefined
  const [route] = routesIn(text, readerContext)
  if (!route || route.probability < CERTAIN || !isCalculator(route.call)) return undefined
  // The reader of budget questions may have a use for the numbers that this one leaves over.
  const leavesNumbers = route.over.length > 0
  if (leavesNumbers && (/\bslo\b|budget/i.test(text) || verdictCall(text, readerContext.clock))) return undefined
  return withAllNumbers(route, text, readerContext)
}

/** Reads one outage with its SLO by the rules for logged incidents: "down 18 minutes, our SLO is 99.9%, what's left?" */
const outageWithSlo = (message: Message, readerContext: ReaderContext): Candidate | undefined =>
  isCalculation(message) ? budgetOfSentence(message, readerContext) : undefined

/** The last resort is the router's likeliest subcommand, or else the library's search: "both nodes think they are the primary". */
const routerOrSearch = (message: Message, readerContext: ReaderContext): Candidate =>
  awaitingValues(routeSentence(sentenceOf(message), readerContext), message, readerContext)

export const GUESSES: readonly Intent[] = [
  helpOrGreeting,
  termByName,
  sloForServiceHours,
  adviceOnBudget,
  followUp,
  exampleSentence,
  certainCalculator,
  outageWithSlo,
  numbersQuestion,
  routerOrSearch,
].map((propose) => ({ stage: 'guess', propose }))

/** Reads a fixed phrase for actions and catching up, such as "who owns what?". These come first, also in what is left of a longer message. */
export const ACTIONS: Intent = {
  stage: 'plain',
  propose: proposerOf(({ text }) => readFixedPhrase(text)),
}
