// When to speak in a conversation: talk among people gets nothing, and a question or an instruction always gets a reply.

import { HOME, homeCall } from '../../../core/call.ts'
import type { ReaderContext } from '../../../core/context.ts'
import type { Candidate } from '../../../core/grammar/candidate.ts'
import type { Message } from '../../../core/message.ts'
import { isDirectMessage } from '../../../core/people.ts'
import type { Question } from '../../../core/question.ts'
import { parseQuestion } from '../../../features/concepts/answers/question.ts'
import { unsureCall } from '../../../features/help/quiet.ts'
import { words } from '../../../lib/search/words.ts'
import { OPENING } from '../../forms/first-steps.ts'
import { matchWhole } from '../../forms/templates/template.ts'
import { hasRecord, isReview } from '../../thread.ts'
import { isWrite } from '../call-kinds.ts'
import type { Rule } from '../intent.ts'
import { isBudgetCall, readWithoutNumbers } from '../intents/budget-question.ts'
import { asksWhatToDo, EXPLAIN } from '../intents/guesses.ts'
import { lookUp } from '../intents/subcommands.ts'
import { questionBefore } from '../last-sum.ts'
import { speechIn } from '../models/speech.ts'
import { isRelative } from '../numbers/relative.ts'
import { wantsQuiz } from '../quiz/requests.ts'
import { asksForService } from '../sources/about.ts'
import { chanceOfChange } from '../sums/question.ts'
import { CHANCE_OF_CHANGE } from './thread.ts'
import { ASKS, isOnTerm, likeliestOf, QUIET, TALK, wantsCard, wantsFigure, withoutCard } from './weak-guess.ts'

/** From here on a message without a number is taken to ask for one. */
const LEAST_NUMBERS = 0.7
const SURELY_TERM = 0.95
const OF_SLOS =
  /\b(?:budget|sl[ao]|downtime|outage|be (?:down|broken|offline)|breach|burn|paged?|credit|rebate|refund|owe|target)\b/i
const ORDERS =
  /^\W*(?:please )?(?:change|set|move|make|switch|skip|pause|stop|post|give|ask|quiz)\b.*\b(?:quiz|questions?|us)\b/i
const HELLO = /^\W*(?:hi|hello|hey|hallo|moin)\b/i

const isLookUp = ({ call, ask }: Candidate): boolean =>
  !ask && call.command === 'concept' && call.raw.term !== undefined

/** Limits rules to conversations, unless one `holdsAnywhere`. Elsewhere only the asker sees the reply, so the best guess stands. */
const inConversation = (
  rules: readonly (Omit<Rule, 'after'> & { readonly holdsAnywhere?: true })[],
): readonly Rule[] =>
  rules.map((rule) => ({
    ...rule,
    after: ['guess'],
    apply: (candidate, message, readerContext) =>
      readerContext.context.asker.conversation || rule.holdsAnywhere
        ? rule.apply(candidate, message, readerContext)
        : undefined,
  }))

/** Whether a message that would get the help, or hear what the bot can't do, only tells the team something. */
function isRemark(message: Message, before: Question | undefined): boolean {
  if (message.mood === 'order') return false
  const { unquotedText } = message
  const speech = speechIn(message)
  const isStatedInThread = before !== undefined && !ASKS.test(unquotedText) && speech.act < 0.9
  // "Restarting the pods"
  const tellsActivity = /^\w{3,}ing\b[^?]*$/.test(unquotedText)
  return likeliestOf(speech) === 'talk' || isStatedInThread || tellsActivity
}

/** Whether a message that was read as a greeting, a call for help or a sum is only talk between people. */
function isOnlyTalk({ call, next }: Candidate, message: Message, { thread, context }: ReaderContext): boolean {
  const { command, form, raw } = call
  const { unquotedText } = message
  if (command === HOME && form === 'greeting') {
    // A greeting is only for Nines if it has no words of its own, or is a hello in a direct message.
    const greetsBot = unquotedText === '' || (context.asker.direct && HELLO.test(unquotedText))
    return !greetsBot
  }
  const isGuessedHelp = form === 'help' && !/^\W*help\b/i.test(unquotedText)
  if (command === HOME && (form.startsWith('no-') || isGuessedHelp)) return isRemark(message, thread.question)
  const isSum = next?.question || command === 'calc' || isBudgetCall(call)
  if (!isSum) return false
  const mayBeFollowUp = thread.question && (next?.question || Object.keys(raw).length === 0)
  return speechIn(message).talk >= (mayBeFollowUp ? TALK.overQuestionBack : TALK.overNumbers)
}

export const SILENCE_RULES = inConversation([
  {
    // Small talk gets no question back: "no quiz for me today, too busy". "Can you stop posting the quiz?" does get one.
    apply({ call, ask }, message, readerContext) {
      const { unquotedText } = message
      const speech = speechIn(message)
      const isOffer = ask ? ask.code === 'confirm' : isWrite(call, readerContext.context)
      if (!isOffer && !ask) return undefined
      if (isOffer && (ASKS.test(unquotedText) || ORDERS.test(unquotedText) || wantsQuiz(message))) return undefined
      const before = questionBefore(message, readerContext)
      if (before && isRelative(unquotedText)) return undefined
      const changeChance = before ? chanceOfChange(unquotedText, { ...readerContext.clock, before }) : 0
      const isUnclearRemark = before && ask?.code === 'not-understood' && !ASKS.test(unquotedText)
      if (isUnclearRemark && changeChance < CHANCE_OF_CHANGE.possible) return QUIET
      return speech.talk < TALK.overQuestionBack || changeChance >= CHANCE_OF_CHANGE.likely ? undefined : QUIET
    },
  },
  {
    // Talk that was read as a request gets no reply: "thanks", but not "help".
    apply(candidate, message, readerContext) {
      const { call, ask, isCertain } = candidate
      if (ask || isCertain || call.command === 'concept') return undefined
      return isOnlyTalk(candidate, message, readerContext) ? QUIET : undefined
    },
  },
  {
    // "Are random uuids bad as primary keys" is for the library, and only "how many uuids until a collision?" for a calculator.
    apply({ call, ask }, message) {
      const { unquotedText, values } = message
      const isOfTerm = values.length === 0 && speechIn(message).term >= SURELY_TERM
      return !ask && call.command === 'calc' && isOfTerm ? lookUp(unquotedText) : undefined
    },
  },
  {
    // "How many more minutes can we be down" wants a number, and not the card on error budgets.
    holdsAnywhere: true,
    apply(candidate, message, readerContext) {
      const { unquotedText } = message
      if (!isLookUp(candidate) || readerContext.thread.question) return undefined
      if (!OF_SLOS.test(unquotedText) || EXPLAIN.test(unquotedText)) return undefined
      if (asksWhatToDo(message) || parseQuestion(unquotedText).aspect === 'difference') return undefined
      if (speechIn(message).numbers < LEAST_NUMBERS || readerContext.context.library.isName(unquotedText))
        return undefined
      return readWithoutNumbers(unquotedText, readerContext)
    },
  },
  {
    // After "what is durability?", "so after an outage the files are still there?" stays with the library, and gets no budget.
    apply({ call, ask }, message, { thread, slos }) {
      const lacksTarget = !ask && call.command === 'budget' && !call.raw.target && !message.targets[0] && !slos[0]
      return lacksTarget && isOnTerm(thread) && !wantsFigure(message) ? lookUp(message.unquotedText) : undefined
    },
  },
  {
    // A weak guess gets no card: "who is on call?". A symptom such as "two nodes both think they are the primary" gets one.
    apply(candidate, message, readerContext) {
      if (!isLookUp(candidate)) return undefined
      const { unquotedText } = message
      const speech = speechIn(message)
      const before = questionBefore(message, readerContext)
      const isWanted = message.mood !== 'order' && wantsCard(unquotedText, speech, readerContext.context, before)
      return isWanted ? undefined : withoutCard(unquotedText, speech, before, readerContext)
    },
  },
])

/** A template for instructions that are only usual in a review, such as "split the outage" or "swap 1 and 2". */
const EDITING_ORDER = `(join|merge|combine|split|separate|swap|reorder|sort|rewrite|reword|replace|correct|shorten|clear|link|reopen|count|export) (the|that|this|these|those|it|them|both|all|action|actions|incident|incidents|line|lines|[#] {number}) [{text}]`

export const REPLY_RULES = inConversation([
  {
    // A question or an instruction always gets a reply: "Sara could you update the wiki pls", but not "lol, what a day".
    apply({ call, ask, next }, message, readerContext) {
      const { thread, context } = readerContext
      if (ask || call.command !== HOME || (call.form !== 'quiet' && call.form !== 'unsure')) return undefined
      const isInReview = hasRecord(thread)
      const isOrder = message.mood === 'order' || (isInReview && matchWhole(EDITING_ORDER, message, readerContext))
      if (isOrder) return { call: homeCall('unable') }
      // In a review, hardly any question is small talk.
      const mostTalk = isInReview ? 0.99 : TALK.overNumbers
      const isAsked = call.form === 'quiet' ? message.asks && speechIn(message).talk < mostTalk : !call.raw.name
      return isAsked ? { call: unsureCall(message.unquotedText, context), ...(next && { next }) } : undefined
    },
  },
])

const NOD = '(ok|okay|k|cool|nice|great|good|perfect|got it|makes sense|I see|lol|haha|bye|never mind|nvm) [,|!|.]'
/** A template for what ends a conversation, and needs no reply. */
export const CLOSING = `${NOD} [${NOD}]|[${NOD}] [many] (thanks|thank you|thx|ty|cheers) [{text}]`
/** How likely a message must be talk to get no reply. People say more to each other where an outage or a sum is being discussed. */
const CLEARLY_TALK = { atFirst: 0.55, inDiscussion: 0.2 }

/** Whether a message is meant for Nines, by where it was written and how much it sounds like small talk. */
async function isForUs(message: Message, { thread, context: { asker } }: ReaderContext): Promise<boolean> {
  const { isCommand, unquotedText } = message
  const speech = speechIn(message)
  if (isCommand || (await isDirectMessage(asker))) return true
  const isDiscussion = isReview(thread) || thread.calculation || (thread.question && !thread.question.isSaved)
  if (isDiscussion) return asker.direct && speech.talk < CLEARLY_TALK.inDiscussion
  const asksUs = unquotedText.endsWith('?') && words(unquotedText).slice(0, 3).includes('you')
  return asksUs || asksForService(message) || speech.talk < CLEARLY_TALK.atFirst
}

/** Replies to words that are meant for Nines and would get silence, such as "purple monkey dishwasher". "Thanks" still gets none. */
export const ADDRESSED: Rule = {
  after: ['guess'],
  async apply({ call, ask, next }, message, readerContext) {
    // An emoji may arrive as its name between colons.
    const hasWords = /\p{L}|^\d/u.test(message.text.replace(/:[\w+-]+:/g, ''))
    if (ask || call.command !== HOME || !hasWords) return undefined
    if (!readerContext.thread.answered && matchWhole(OPENING, message, readerContext))
      return { call: homeCall('greeting') }
    if (call.form !== 'quiet' || matchWhole(CLOSING, message, readerContext)) return undefined
    if (!(await isForUs(message, readerContext))) return undefined
    return { call: unsureCall(message.unquotedText, readerContext.context), ...(next && { next }) }
  },
}
