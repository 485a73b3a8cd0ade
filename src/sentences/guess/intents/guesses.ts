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

/** After three parts with their figures, the "three" of "we need all three" counts no copies. */
function withoutCountOfAll(text: string): string {
  const values = numbersIn(text)
  const count = values.at(-1)
  const isOfAll =
    count?.kind === 'number' && count.value === values.length - 1 && words(text.slice(0, count.from)).at(-1) === 'all'
  return isOfAll && values.slice(0, -1).every(percentIn) ? replaceRange(text, count, 'of them') : text
}

const spelled = cacheRecent((unquotedText) =>
  spellOut(withoutCountOfAll(withoutRetracted(withSpokenInFigures(unquotedText))), SENTENCE_RULES),
)
/** The words as the learned models know them. */
const sentenceOf = ({ unquotedText }: Message): string => spelled(unquotedText)
const isCalculator = (call: Call): boolean => call.command === 'calc' && !isBudgetCall(call)
const hasNumbers = (message: Message): boolean => quantitiesIn(sentenceOf(message)).length > 0
/** "One day off from the quiz" is no outage. */
const isQuiz = ({ unquotedText }: Message): boolean =>
  /\bquiz\b/i.test(unquotedText) && !/\b(?:down|outage|sl[oa]|budget|9\d)\b/i.test(unquotedText)
/** "What's an SLO" of "What's an SLO? I'm new here". */
const openingOf = ({ unquotedText }: Message): string => /^what\D{0,80}?(?=[?,] \D+$)/i.exec(unquotedText)?.[0] ?? ''

const CONDITIONS = ['when', 'if', 'once', 'after']

/** "What do we do if the budget is gone?" has the words of a sum, but no figure answers it. */
export function asksWhatToDo(message: Message): boolean {
  const said = words(message.unquotedText)
  const condition = said.findIndex((word) => CONDITIONS.includes(word))
  const [subject = '', verb] = said.slice(0, Math.max(0, condition)).slice(-2)
  return said.includes('what') && ['we', 'i', 'to'].includes(subject) && verb === 'do' && !hasNumbers(message)
}

const asksForTerm = (message: Message, { library }: Context): boolean =>
  library.isName(openingOf(message)) ||
  EXPLAIN.test(message.unquotedText) ||
  (/^\W*what is (?!the|our|that|it)\D*$/i.test(message.unquotedText) &&
    library.mentioned(message.unquotedText).length > 0)

/** Whether a message has numbers to work with. One with a slip in a number ("47mni") is left to the router, which refuses it. */
function isCalculation(message: Message): boolean {
  const text = sentenceOf(message)
  if (!hasNumbers(message) || isQuiz(message)) return false
  return !findMistypedValue(text, withoutQuantities(text.replace(/\d\d?:\d\d:\d\d/g, ' ')), false)
}

/** "Did we break the SLO?" has to remember that an outage is still to be told. */
function awaitingValues(candidate: Candidate, message: Message, readerContext: ReaderContext): Candidate {
  const open =
    isBudgetCall(candidate.call) && !hasNumbers(message)
      ? readWithoutNumbers(sentenceOf(message), readerContext)
      : undefined
  return open?.call.form === candidate.call.form ? open : candidate
}

/** Reads a message that goes on with the thread's sum, such as "and for 99.95?". */
function followUp(message: Message, readerContext: ReaderContext): Candidate | undefined {
  const { clock, context } = readerContext
  const before = questionBefore(message, readerContext)
  if (!before || isQuiz(message) || asksForTerm(message, context)) return undefined
  const { unquotedText } = message
  const speech = speechIn(message)
  const text = sentenceOf(message)
  // "Is that a split brain?" doesn't go on with the numbers.
  const least = unquotedText.split(' ').length > 8 && !/\d/.test(unquotedText) ? 0.15 : 0.02
  const isUnlikely = speech.numbers + speech.talk + speech.live < least
  if (isUnlikely && !isRelative(unquotedText) && !factsAfterChange(unquotedText, before, clock)[0]) return undefined
  try {
    return readFollowUp(text, clock, before)
  } catch (error) {
    // A whole question for a calculator has nothing to do with the outage before it.
    const [first] = routesIn(text, readerContext)
    const isWhole = first && isCalculator(first.call) && first.probability > 0.55 && Object.keys(first.call.raw)[1]
    if (isWhole && error instanceof Refusal) return undefined
    throw error
  }
}

/** Whether the library takes the text to be on this calculator's topic. */
function isOnTopicOf(call: Call, text: string, { commands, library }: Context): boolean {
  const term = isCalculator(call) ? findSubcommand(commands, call)?.explains : undefined
  const topic = library.concept(term ?? '')?.topic
  return topic !== undefined && likelyEntries(text, 1, library).some(({ id }) => library.concept(id)?.topic === topic)
}

/** What "five nines" means is a figure, which the definition of nines doesn't have. */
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

/** A term's card is no answer to a sum, so a message that seems to be one is asked about. */
function refuseUnreadSum(text: string, message: Message, readerContext: ReaderContext): void {
  const { clock, context } = readerContext
  const numbers = quantitiesIn(text).filter((each) => /\d/.test(each.text))
  if (numbers.length <= 1) return
  const calculator = likelyCalculator(text, message, readerContext)
  if (calculator) throw notUnderstood(text, undefined, calculator)
  const isSum = speechIn(message).numbers > (message.asks ? 0.5 : 0.3) && !isKnownSymptom(text, context)
  if (isSum) throw notUnderstood(text, undefined, readQuestion(text, clock).find(({ call }) => call)?.call)
}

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

const INTENTS: readonly Omit<Intent, 'stage'>[] = [
  {
    name: 'help or a greeting',
    catches: 'hello',
    leaves: 'help me with quorum',
    propose({ unquotedText }, { thread }) {
      if (HELP.test(unquotedText)) return { call: homeCall('help') }
      const asksIfFine = thread.question && /^ok(?:ay)?\?/i.test(unquotedText)
      return GREETING.test(unquotedText) && !asksIfFine ? { call: homeCall('greeting') } : undefined
    },
  },
  {
    name: 'the name of a term',
    catches: 'mttr',
    leaves: 'mttr of 12m 30m',
    propose(message, { context: { library, asker, commands } }) {
      const { unquotedText } = message
      const isExample = commands.some(({ asked }) => Object.values(asked).some((texts) => texts.includes(unquotedText)))
      if (isExample && library.namesIn(unquotedText)[0]?.entry.isShort) return undefined
      if (!hasNumbers(message) && library.isName(sentenceOf(message))) return lookUp(sentenceOf(message))
      const name = openingOf(message)
      const isOnly =
        asker.conversation && name && !/\b(?:vs|versus|differ\w*|and|or|now|then|ours?)\b/i.test(unquotedText)
      return isOnly && library.isName(name) && speechIn(message).numbers < 0.5 ? lookUp(name) : undefined
    },
  },
  {
    name: 'an SLO for service hours',
    catches: '99.9 counts only business hours, how much downtime?',
    leaves: 'down 20 minutes in business hours, slo 99.9',
    propose: (message, readerContext) =>
      isCalculation(message) ? readServiceHours(sentenceOf(message), readerContext) : undefined,
  },
  {
    name: 'what to do about the budget',
    catches: 'what should we do when the budget runs out?',
    leaves: 'when does the budget run out?',
    propose: (message) =>
      asksWhatToDo(message) && OF_BUDGET.test(message.unquotedText) ? lookUp(sentenceOf(message)) : undefined,
  },
  {
    name: 'a follow-up',
    catches: 'down 47m, slo 99.9 || and for 99.95?',
    leaves: 'down 47m, slo 99.9 || is that a split brain?',
    propose: followUp,
  },
  {
    name: "a form's own sentence",
    catches: 'when is the next quiz?',
    leaves: "don't pause the quiz",
    propose(message, readerContext) {
      const candidate = ownSentence(sentenceOf(message), readerContext)
      return candidate && awaitingValues(candidate, message, readerContext)
    },
  },
  {
    name: 'a calculator',
    catches: 'eight cores, 90% parallel, what speedup?',
    leaves: 'two replicas of 99.5 in parallel',
    propose(message, readerContext) {
      const text = sentenceOf(message)
      const [first] = isCalculation(message) && !ASKS_WHY.test(text) ? routesIn(text, readerContext) : []
      if (!first || first.probability < CERTAIN || !isCalculator(first.call)) return undefined
      // Another reader may have a part for the numbers that this one leaves over.
      const isPartial =
        first.over.length > 0 && (/\bslo\b|budget/i.test(text) || verdictCall(text, readerContext.clock))
      return isPartial ? undefined : withAllNumbers(first, text, readerContext)
    },
  },
  {
    name: 'an outage and its SLO',
    catches: 'down at 08:40 for 18 minutes, our SLO is 99.9%, how much budget is left?',
    leaves: 'down 18 minutes, our SLO is 99.9%, would that page?',
    propose: (message, readerContext) =>
      isCalculation(message) ? budgetOfSentence(message, readerContext) : undefined,
  },
  {
    name: 'a question with numbers',
    catches: '2% errors at 99.9, when do we run out?',
    leaves: 'when do we run out?',
    propose: numbersQuestion,
  },
  {
    name: 'the router or the search',
    catches: 'both nodes think they are the primary',
    leaves: 'split brain',
    propose: (message, readerContext) =>
      awaitingValues(routeSentence(sentenceOf(message), readerContext), message, readerContext),
  },
]

export const GUESSES: readonly Intent[] = INTENTS.map((each) => ({ ...each, stage: 'guess' }))

/** The fixed phrases come first, also in what is left of a longer message. */
export const ACTIONS: Intent = {
  name: 'the fixed words for actions and catching up',
  stage: 'plain',
  catches: 'who owns what?',
  leaves: 'who owns the checkout SLO?',
  propose: proposerOf(({ text }) => readFixedPhrase(text)),
}
