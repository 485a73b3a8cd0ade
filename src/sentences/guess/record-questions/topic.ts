// Decides whether plain words ask about the saved SLOs, and what: "can we deploy?", "how often were we down in November?".

import { type Call, sloCall, withArguments } from '../../../core/call.ts'
import type { ReaderContext } from '../../../core/context.ts'
import type { Message } from '../../../core/message.ts'
import { Refusal } from '../../../lib/refusal.ts'
import { isStop, words } from '../../../lib/search/words.ts'
import { calendarWindowsIn } from '../../../values/calendar.ts'
import { foreignWords, isCommonWord, withoutValues } from '../../../values/outage/vocabulary.ts'
import { splitPeriods } from '../../../values/periods/in-sentence.ts'
import { pointerIn } from '../../../values/pointer.ts'
import { findName, NAME } from '../../../values/slo-names.ts'
import { targetsIn, valuesIn } from '../../../values/values.ts'
import { asksForSteps } from '../../alerts/questions.ts'
import { ASKS_WHEN, OF_BUDGET, RECOVERS } from '../../analyse.ts'
import { hasOutageOnSlo, hasOwnTarget, threadSlo } from '../../thread.ts'
import type { Rule } from '../intent.ts'
import { saysAny } from '../last-sum.ts'
import { chanceOf } from '../models/ledger.ts'
import { speechIn } from '../models/speech.ts'

/** What can be asked of the record. */
const TOPICS = ['left', 'deploy', 'list', 'export', 'policy'] as const
type Topic = (typeof TOPICS)[number]

export interface Query {
  readonly message: Message
  readonly readerContext: ReaderContext
  /** The message with the names of SLOs masked, and the same without its periods. */
  readonly text: string
  readonly rest: string
  readonly period: string | undefined
  /** It has a target, a length or another number besides its period. */
  readonly hasNumbers: boolean
  /** The SLO that the message itself names. */
  readonly named: string | undefined
  /** That SLO, or else the thread's. */
  readonly name: string | undefined
  /** The last call to the record, if the message only gives it another period or SLO: "and last month?". */
  readonly followed: Call | undefined
}

/** Words that ask nothing new. */
export const ONLY_GOES_ON =
  /^(?:\b(?:and|what|how|about|in|for|over|on|the|of|then|last|past|just|only|now|ok|same|so|far|whole|all|please|since)\b|\W)*$/i
/** "The third outage" has no number to calculate with. */
const ORDINAL = /\b(?:\d+(?:st|nd|rd|th)|first|second|third|fourth|fifth) (?=time|outage|incident|one)/gi
const ALL_SLOS = /\b(?:slos|budgets|services|overall|everything|all of them|overview|which (?:one|service|slo))\b/i

/** Whether a question is empty without its period and its SLO, as "and last month?" is. `undated` is its text without the period. */
function asksNothingNew({ masked, names, asks }: Message, undated: string, named: string | undefined): boolean {
  const sloWord = names.length > 0 ? NAME : (named ?? NAME)
  return ONLY_GOES_ON.test(withoutValues(undated).replace(sloWord, '')) && (asks || /^and\b/i.test(masked))
}

/** Takes a question apart: which SLO and period it's about, and whether it only follows up the last one. */
export function parseQuery(message: Message, readerContext: ReaderContext): Query {
  const { masked: text, names } = message
  const { thread } = readerContext
  const { periods, rest } = splitPeriods(text.replace(ORDINAL, ''))
  const period = periods[0]?.period
  const hasNumbers =
    targetsIn(text).length > 0 ||
    valuesIn(pointerIn(rest).rest).some((value) => /\d/.test(value.text) || value.kind === 'length')
  const isAboutAllSlos = names.length > 1 || ALL_SLOS.test(text)
  const named = isAboutAllSlos && names.length !== 1 ? undefined : message.name
  const givesPeriodOrSlo = (period !== undefined || named !== undefined) && !hasNumbers
  const isFollowUp = thread.about !== undefined && givesPeriodOrSlo && asksNothingNew(message, rest, named)
  const followed = isFollowUp ? thread.about : undefined
  const usualName = followed ? followed.raw.name : threadSlo(thread)
  const name = named ?? (isAboutAllSlos ? undefined : usualName)
  return { message, readerContext, text, rest, period, hasNumbers, named, name, followed }
}

/** A topic is only guessed if the message has one of its words. */
const NEEDS: Partial<Record<Topic, RegExp>> = {
  left: OF_BUDGET,
  deploy: /deploy|releas|ship|roll|push|freez|frozen|launch|merge|\bgo\b|green light|migrat/i,
  export: /export|csv|ya?ml|openslo|prometheus|spreadsheet|excel|download|dump|file/i,
  policy: /\b(?:our|the|we)\b/i,
}
/** What a follow-up asks after one of these subcommands. After any other it's what is left. */
const TOPIC_BY_SUBCOMMAND: Readonly<Record<string, Topic>> = { incidents: 'list', deploy: 'deploy' }
const ASKS_LEFT =
  /\bbudgets?\b.*\b(?:left|remaining)\b|\b(?:left|remaining)\b.*\bbudgets?\b|\bdowntime\b.*\b(?:allow|permit)/i
const OF_LEDGER =
  /\b(?:incidents?|outages?|down\w*|times?|often|mtt\w|worst|longest|history|logged|ledger|budgets?)\b/i
export const ASKS_ADVICE =
  /\b(?:should|shall|do|can|must) (?:we|i) (?:\w+ ){0,2}(?:(?:roll|fail|fall|switch|scale) ?(?:\w+ )?(?:back|over)|back (?:off|up|out)|revert)\b/i
const ASKS_REST = /\b(?:left|leaves?|stays?|remain\w*|room|afford|allow\w*|fits?|spare|can we have)\b/i
/** "When will it be back up?" asks about the service, unless the budget is named. */
export const SERVICE_RETURNS =
  /^(?!.*\b(?:budgets?|sl[oa]s?|target|minutes|green|back (?:within|inside|under))\b).*\b(?:back (?:up|on ?line|to normal)|(?:be|(?:is|are) (?:the )?\w+|theservice(?: is| com\w+)?) back)\b/i

/** What a message asks of the record. `saved` asks for SLOs where there are none, and `return` when a service will be back. */
export interface Asked {
  readonly topic: Topic | 'recovery' | 'saved' | 'return'
  readonly query: Query
}

/**
 * What a message asks about the saved SLOs, such as 'deploy' for "can we ship?". Undefined for nothing, or if it has numbers that the
 * answer wouldn't use.
 */
export function askedOfLedger(message: Message, readerContext: ReaderContext): Asked | undefined {
  if (asksSomethingElse(message, readerContext)) return undefined
  const query = parseQuery(message, readerContext)
  const isRecovery = asksRecovery(query)
  if (isRecovery && SERVICE_RETURNS.test(query.text)) return { topic: 'return', query }
  refuseOtherDay(query)
  // A question on when the budget recovers goes through the same checks as one on what's left.
  const topic = isRecovery ? 'left' : (certainTopic(query) ?? guessedTopic(query))
  if (!topic || onlySoundsLike(topic, query)) return undefined
  if (topic === 'list' && asksUnloggedCause(query)) return undefined
  if (readerContext.slos.length === 0 && !readerContext.thread.question && asksForOurSlos(topic, query))
    return { topic: 'saved', query }
  return isForCalculator(topic, query) ? undefined : { topic: isRecovery ? 'recovery' : topic, query }
}

/** Whether a message asks for a term, advice, a postmortem or a calculation, and so not about the saved SLOs. */
function asksSomethingElse(message: Message, { thread, slos, context }: ReaderContext): boolean {
  const { masked: text, names } = message
  // "And backups?" may go on to another SLO.
  const switchesSlo = thread.about && /^and\b/i.test(text) && names.length > 0
  if (context.library.asksMeaning(message.text) && !switchesSlo) return true
  // "What's an api gateway?" isn't about the SLO called api.
  if (/\bwhat(?:'?s| is) an? |\bmt(?:bf|td|ta)\b|\bfrom these\b/i.test(text)) return true
  // The budget doesn't say how to handle an incident, and a postmortem isn't a release.
  if (ASKS_ADVICE.test(text) || /post-?mortem/i.test(text)) return true
  // With nothing logged, the calculator asks for the lengths.
  return slos.length === 0 && /\b(?:average|mean|median)\b/i.test(text)
}

/** Whether the thread calculates with a target that somebody typed, and doesn't review a saved SLO. */
const usesTypedTarget = ({ message, readerContext: { thread } }: Query): boolean =>
  hasOwnTarget(message, thread) && !hasOutageOnSlo(thread.subject)

const hasRareWords = (text: string): boolean => !foreignWords(text).every(isCommonWord)

/** Whether the question is "when does the budget come back?", about a saved SLO and with no numbers or unusual words. */
function asksRecovery(query: Query): boolean {
  const { text, named, hasNumbers } = query
  const { slos } = query.readerContext
  if (slos.length === 0 || hasNumbers || usesTypedTarget(query)) return false
  if (named !== undefined && findName(named, slos) === undefined) return false
  return (
    ASKS_WHEN.test(text) &&
    RECOVERS.test(text.replace(` ${NAME} again`, ' again')) &&
    !/\b(?:an?|you|he|she|they|usually|roll\w* back)\b/i.test(text) &&
    !hasRareWords(text.replace(ASKS_WHEN, '').replace(RECOVERS, ''))
  )
}

const ONLY_WHOLE_PERIODS = "I can only tell what's left now, or what was left of a past week, month or quarter."

/** Throws a Refusal for "what was left on Tuesday?", since the budget is only known for now and for whole calendar periods. */
function refuseOtherDay({ text, period = '', readerContext }: Query): void {
  if (calendarWindowsIn(period)[0] || readerContext.slos.length === 0) return
  const asksOtherTime = /\b(?:was|will(?: \w+){1,2}) left\b/i.test(text)
  if (asksOtherTime && /day|\d|^next/i.test(period)) throw new Refusal('bad-window', ONLY_WHOLE_PERIODS, '/slo')
}

/** The topic of a follow-up, or of a review's question that names the budget outright. Neither needs the learned weights. */
function certainTopic({ message, readerContext, text, followed }: Query): Topic | undefined {
  const isRequest = message.asks || /^(?:give|show|tell) /i.test(text)
  if (isRequest && ASKS_LEFT.test(text) && hasOutageOnSlo(readerContext.thread.subject)) return 'left'
  return followed && (TOPIC_BY_SUBCOMMAND[followed.form] ?? 'left')
}

/** "How much downtime can we have this week?" is about the budget, though its words are those of "how much did we have?". */
function asksAllowance(text: string): boolean {
  const [, rest = ''] = text.toLowerCase().split('how much downtime ')
  return saysAny(rest, ['can', 'may', 'allowed', 'afford'])
}

/** The topic that the learned weights find likeliest, if it's likely enough. */
function guessedTopic(query: Query): Topic | undefined {
  const { message, text } = query
  const [best = 'left'] = TOPICS.filter((topic) => NEEDS[topic]?.test(text) ?? true).sort(
    (a, b) => chanceOf(message, b) - chanceOf(message, a),
  )
  const isOnlyName = /^\W*theservice\W*$/.test(text)
  if (!isOnlyName && chanceOf(message, best) < leastChance(query)) return undefined
  return best === 'list' && asksAllowance(text) ? 'left' : best
}

/** How likely a guessed topic has to be. The more a message looks like a question about a saved SLO, the less. */
function leastChance({ message: { names, asks }, readerContext: { slos, thread }, text }: Query): number {
  if (slos.length === 0) return 0.7
  const isOffTopic =
    names.length === 0 &&
    hasRareWords(text) &&
    !/\b(?:we|our|us|budget|slos?|left|down|incidents?|outages?)\b/i.test(text)
  if (isOffTopic) return 0.7
  if (!asks) return 0.6
  return names.length > 0 || thread.about ? 0.2 : 0.35
}

/** Whether the message has words or numbers that the answer to this topic would ignore. */
function onlySoundsLike(topic: Topic, { readerContext, text, hasNumbers }: Query): boolean {
  const isReviewed = hasOutageOnSlo(readerContext.thread.subject)
  // The real budget doesn't answer a what-if that no intent could read.
  if (isReviewed && topic === 'left' && /\b(?:if(?! (?:nothing|no more|you))|suppose|without the)\b/i.test(text))
    return true
  // "Search is slow, what should I check?" only has an SLO's name in common with a budget.
  if (topic === 'left' && asksForSteps(text) && !OF_BUDGET.test(text.replaceAll(NAME, ''))) return true
  // "Which other certificates expire this year?" doesn't ask for a list of incidents.
  if (isReviewed && topic === 'list' && hasRareWords(text) && !OF_LEDGER.test(text)) return true
  // "What is this?" has no word that could point to the record.
  if (!readerContext.thread.about && words(text).every(isStop)) return topic === 'list'
  // A number does no harm in "can we deploy at 5?".
  return hasNumbers && (topic !== 'deploy' || /down|outage|\d\.\d|%|min/i.test(text))
}

/**
 * Whether the message asks for a cause that the record can't give, as "what caused this?" does unless SLOs are saved and a word points
 * to them.
 */
function asksUnloggedCause({ message, readerContext, text, period }: Query): boolean {
  const pointsToLedger = message.names.length > 0 || period !== undefined || OF_LEDGER.test(text)
  return speechIn(message).cause > 0.5 && (readerContext.slos.length === 0 || !pointsToLedger)
}

/** Whether the question takes saved SLOs for granted, as "how are we doing?" and "what's left for api?" do. */
const asksForOurSlos = (topic: Topic, { text }: Query): boolean =>
  topic === 'left' && /\bleft (?:for|on) \S+$|\bhow are we doing\b|\bour slos\b/i.test(text)

/** Whether the question is better answered from the thread's own numbers than from the record. */
function isForCalculator(topic: Topic, query: Query): boolean {
  const { text, rest, period } = query
  const { slos, thread } = query.readerContext
  // Without saved SLOs, only the team's history can't be answered in another way.
  const asksOurHistory =
    topic === 'list' && (query.followed !== undefined || /\b(?:we|our|us|this|time|incidents|outages)\b/i.test(text))
  if (slos.length === 0 && !asksOurHistory) return true
  const isCalculating = usesTypedTarget(query) || (slos.length === 0 && thread.question !== undefined)
  if (!isCalculating) return false
  if (topic === 'left' || topic === 'deploy' || ONLY_GOES_ON.test(rest)) return true
  const asksRest = ASKS_REST.test(text) || (period === undefined && !/\b(?:often|time|incidents)\b/i.test(text))
  return topic === 'list' && asksRest
}

const FREEZES_OR_SHIPS =
  /\b(?:(freez\w+|frozen|block\w*|(?:hold|stop+|paus|halt|delay|postpon)(?:e|(?<=[bw]e \w+)ing)?)|can|ok|okay|safe|clear|allowed|ship|go)\b/i

/** The same call with yes and no swapped, if it's about a deploy and the words ask about a freeze. */
export function turnedForFreeze(call: Call, text: string): Call | undefined {
  if (!FREEZES_OR_SHIPS.exec(text)?.[1] || /\b(?:lift|end|un)\w* ?(?:the )?fr[eo]/i.test(text)) return undefined
  if (call.form === 'deploy') return sloCall('needs-freeze', call.raw)
  return call.raw.what === 'deploy' ? withArguments(call, { what: 'freeze' }) : undefined
}

/** Gives a question about a freeze, such as "do we have to freeze deploys?", the opposite yes or no to "can we deploy?". */
export const FREEZE: Rule = {
  after: ['ledger'],
  apply({ call, ask }, { unquotedText }) {
    const turned = !ask && turnedForFreeze(call, unquotedText)
    return turned ? { call: turned } : undefined
  },
}
