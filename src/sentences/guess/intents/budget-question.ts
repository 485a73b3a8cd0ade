// Turns a question about a budget or an availability into a call. If no reading is sure, it asks back with the likeliest ones as buttons.

import { isDeepStrictEqual } from 'node:util'
import type { Call } from '../../../core/call.ts'
import { findSubcommand, type Subcommand } from '../../../core/command.ts'
import type { ReaderContext } from '../../../core/context.ts'
import type { Candidate } from '../../../core/grammar/candidate.ts'
import { missingOf } from '../../../core/grammar/spotted-values.ts'
import type { Message } from '../../../core/message.ts'
import { factsIn, type Question } from '../../../core/question.ts'
import { offerLine } from '../../../features/budgets/typed/offers.ts'
import { asksForMore, budgetOf, isSloWindow } from '../../../features/budgets/typed/outage-words.ts'
import { unlessRefused } from '../../../lib/refusal.ts'
import { readReport } from '../../../values/outage/report.ts'
import { periodIn } from '../../../values/periods/period.ts'
import { nearestUnit } from '../../../values/scan/lengths.ts'
import { matchesOf } from '../../../values/scan/patterns.ts'
import { scan } from '../../../values/scan/scan.ts'
import { lengthAsTyped } from '../../../values/time.ts'
import { typedTarget } from '../../../values/values.ts'
import { CORRECTS } from '../../analyse.ts'
import { CHECKS } from '../../sum-facts/claims.ts'
import { weightedSeconds } from '../../sum-facts/option-texts.ts'
import { questionOf } from '../../sum-facts/recall.ts'
import { saysAny } from '../last-sum.ts'
import { speechOf } from '../models/speech.ts'
import { markMissingLength, unstatedIn } from '../numbers/unstated.ts'
import { askWhichReading, isBare, toCandidate, unreadOf } from '../sums/candidate.ts'
import { type Answerable, readQuestion, sameNumbers, verdictOn, type WeighedReading } from '../sums/question.ts'
import { askUnstated, askWindow } from './ask-back.ts'
import { ASKS_WHY, routeSentence } from './subcommands.ts'

/** Whether such questions are read here and nowhere else. */
export const isBudgetCall = ({ command, form }: Pick<Call, 'command' | 'form'>): boolean =>
  command === 'budget' || command === 'availability' || (command === 'calc' && form === 'sla-credit')

/** "Both were primary for 5 min, what is that called?" */
export const ASKS_NAME =
  /\b(?:what(?:['’]?s| is| are| do you call) (?:that|this|it|those)|called|(?:name|term|word) for (?:that|this|it))(?: called)?(?: again)?\W*$/i

/** "Down 1h of 2h" may be one outage or a part of one: it is asked about. */
const LENGTH_OF_LENGTH =
  /\d\s?(?:h|hrs?|hours?|m|mins?|minutes?) (?:out )?of (?:the |an? )?\d+\s?(?:h|hrs?|hours?|m|mins?|minutes?)\b/i

/** What is written as a system is read as one: "lb 99.99 > (app 99.9 x3 need 2)". So are a typed list of outages, and a fraction of a nine, which has two meanings. */
const EXPRESSION = /^[\d.% ]+(?:>[\d.% ]+)+$|\w;\d|\|\||>\s*\(|\)\s*>|x\d+ need \d|-> ?\(|\d\.\d+ nines/

/** What a target asks of dependencies, and what they make of it, differ by a word. */
const DEPENDS = /\b(?:depend\w*|deps|upstreams?)\b/i
/** How likely a reading without numbers must be, for its first missing value to be asked for. */
const LEAST_ASKED = 0.1
/** How likely a term must be wanted, for numbers that make no whole question to be left to the library. */
const ABOUT_TERM = { short: 0.75, prose: 0.05 }
/** So likely a reading is answered even if the message sounds like a question about a term. */
const BEYOND_DOUBT = 0.9
/** From this probability on, a message without a reading isn't taken for a calculation. */
const LEAST_OFF_TOPIC = 0.5

/** The call of a question with numbers in it. Throws a Refusal that offers the likeliest readings where none is sure. */
export function readBudgetQuestion(text: string, readerContext: ReaderContext): Candidate {
  const understood = likeliestCandidate(text, readerContext)
  const { call, next: { question } = {} } = understood
  if (!question) return understood
  askUnstated(text, call, question)
  return { ...understood, next: { question: markMissingLength(question, text) } }
}

/** "Did we break the SLO?": the call that asks for the first missing value; undefined if it isn't clear what is wanted. */
export function readWithoutNumbers(text: string, readerContext: ReaderContext): Candidate | undefined {
  const best = readQuestion(text, readerContext.clock).find(({ missing }) => missing.length > 0)
  if (!best?.call || best.probability < LEAST_ASKED || best.unused.length > 0) return undefined
  const { wanted, facts, call } = best
  return { call, next: { question: markMissingLength({ wanted, facts }, text) } }
}

/** The router's best call among the commands that aren't about budgets or availability. */
const routedElsewhere = (text: string, readerContext: ReaderContext): Candidate =>
  routeSentence(text, readerContext, isBudgetCall)

const hasManyWords = (text: string): boolean => text.split(' ').length >= 10
const hasClockTime = (text: string): boolean => /\d:\d/.test(text)

/** Many words for each number. */
const isProse = (text: string): boolean => text.split(' ').length >= Math.max(12, 5 * scan(text).length)

/** Decides between the readings of the learned weights and the call of the router, which goes by the subcommands' own sentences. */
function likeliestCandidate(text: string, readerContext: ReaderContext): Candidate {
  if (ASKS_NAME.test(text) && !CHECKS.test(text)) return routedElsewhere(text, readerContext)
  if (EXPRESSION.test(text) || LENGTH_OF_LENGTH.test(text) || hasMistypedUnit(text))
    return routeSentence(text, readerContext)
  const readings = readQuestion(text, readerContext.clock).filter(
    ({ facts, wanted }) => wanted === 'other' || factsIn(facts)[0],
  )
  const { sure, offered } = verdictOn(readings)
  // "Why does nobody aim at 100%?" has a number in it, and asks about a term.
  const isComplete = sure && !isBare(sure.facts) && sure.missing.length === 0
  const isBeyondDoubt = sure && sure.probability >= BEYOND_DOUBT && !ASKS_WHY.test(text)
  if (readings[0] && !isComplete && !isBeyondDoubt && !DEPENDS.test(text) && isForLibrary(text))
    return routedElsewhere(text, readerContext)
  if (sure) return fromSureReading(sure, text, readerContext)
  if (readings[0] && isConfirmedByRules(readings[0], text, readerContext)) return toCandidate(readings[0])
  const offTopicChance = readings.find(({ wanted }) => wanted === 'other')?.probability ?? 0
  return offered[0]
    ? fromUnsureReadings(offered, offTopicChance, text, readerContext)
    : fromRouter(offTopicChance, text, readerContext)
}

/** The rules for outages place every value, and find the same length and impact. Then only the SLO is left to ask for. */
function isConfirmedByRules(reading: WeighedReading, text: string, { clock }: ReaderContext): reading is Answerable {
  const { wanted, missing, unused, doubt, facts } = reading
  if (wanted !== 'budget' || !missing.includes('target') || unused.length > 0 || doubt) return false
  const { outages, doubts, aside, problem } = readReport(text, clock)
  if (problem || doubts.length > 0 || aside.length > 0) return false
  // A length without an impact may be that of anything.
  return outages.some(({ percent }) => percent) && weightedSeconds(outages) === weightedSeconds(facts.outages ?? [])
}

/** "6 dependencies at 99.95" says how good they are, but in "99.95 with 6 dependencies" that's the target. */
function ratesDependencies({ facts }: Question, text: string): boolean {
  const [first, second, third] = scan(text)
  const isTarget = !third && second?.value === facts.copies && text.slice(first?.to, second?.from).endsWith(' with ')
  return facts.parts !== undefined && !isTarget
}

function fromSureReading(sure: Answerable, text: string, readerContext: ReaderContext): Candidate {
  const mayBeOther = isBare(sure.facts) || (DEPENDS.test(text) && !ratesDependencies(sure, text))
  const other = mayBeOther && unlessRefused(() => routeSentence(text, readerContext))
  // "Will we make 99.9 this month?" has a target and a window, and no arithmetic answers it.
  if (other && (other.call.command === 'nines' || other.call.form === 'dependencies')) return other
  const candidate = withNames(toCandidate(sure), text, readerContext)
  return !readerContext.thread.question && /\d/.test(text) ? { ...candidate, isCertain: true } : candidate
}

/** For a message without a reading to offer. */
function fromRouter(offTopicChance: number, text: string, readerContext: ReaderContext): Candidate {
  const other = routeSentence(text, readerContext)
  if (!isBudgetCall(other.call) || asksBack(other.call, text, readerContext)) return other
  if (offTopicChance >= LEAST_OFF_TOPIC || (isProse(text) && !hasClockTime(text)))
    return routedElsewhere(text, readerContext)
  // It may be a calculation, but only the router could read it, so its guess is only offered.
  throw offerLine(other.call, readerContext.context.commands)
}

/** Throws a Refusal that offers the readings, unless the router knows better or the likeliest has to ask back anyway. */
function fromUnsureReadings(
  offered: readonly Answerable[],
  offTopicChance: number,
  text: string,
  readerContext: ReaderContext,
): Candidate {
  const [first, second] = offered as readonly [Answerable, ...Answerable[]]
  // Many words, no target and no likely reading: that's a story with numbers in it.
  const isStory = first.probability < 0.4 && hasManyWords(text) && !/9\d[.,%]\S|nines|budget|\bsl[oa]\b/i.test(text)
  if (isStory) return routedElsewhere(text, readerContext)
  askWindow(first)
  // A correction that says its number again leaves nothing to ask.
  const isRestated = first.unused[0] && !unreadOf(first)[0] && first.probability > 0.5 && CORRECTS.test(text)
  const settled = isRestated ? first : asSpending(offered, text)
  if (settled) return toCandidate(settled)
  // Readings to press help more than the router's "I don't know what 70 means".
  const other = unlessRefused(() => routeSentence(text, readerContext))
  if (!other) throw askWhichReading(offered)
  if (routerWins(other.call, offered, text, readerContext)) return other
  // Whichever was meant, the target comes first.
  const isClear = !second || isDeepStrictEqual(first.facts, second.facts) || first.probability > 2 * second.probability
  if (isClear && first.missing.includes('target') && unreadOf(first).length === 0) return toCandidate(first)
  if (first.facts.unitless !== undefined || markMissingLength(first, text).awaits) return toCandidate(first)
  // Many words around nothing but a target are a question about targets.
  const isOffTopic = isProse(text)
    ? offered.every(({ facts, unclear }) => isBare(facts) && !unclear) || offTopicChance > 0.05
    : offTopicChance > 0.15
  if (hasManyWords(text) && isBare(first.facts) && isOffTopic && !hasClockTime(text))
    return routedElsewhere(text, readerContext)
  throw askWhichReading(offered)
}

/**
 * The balance, if the other reading only looks at the same numbers in another way. "Can we afford 20 minutes?" needn't offer how many
 * of them fit, nor "we're at 99.6, do we make it?" how fast 0.4% errors burn.
 */
function asSpending(offered: readonly Answerable[], text: string): Answerable | undefined {
  const whole = offered.filter(({ doubt, unused, missing }) => !doubt && unused.length + missing.length === 0)
  const spending = whole.find(({ wanted }) => wanted === 'budget')
  if (!spending || saysAny(text, ['how', 'when', 'burn'])) return undefined
  const isSame = (other: Answerable): boolean =>
    (other.wanted === 'afford' || (other.wanted === 'runout' && other.facts.attained !== undefined)) &&
    (sameNumbers(spending) === sameNumbers(other) || isDeepStrictEqual(spending.facts, other.facts))
  return whole.some(isSame) ? spending : undefined
}

/** Whether the router's call goes before the readings that could be offered. */
function routerWins(call: Call, offered: readonly Answerable[], text: string, readerContext: ReaderContext): boolean {
  if (!isBudgetCall(call)) return call.command !== 'concept'
  // The router takes the availability of the dependencies for the target.
  if (call.form === 'dependencies' && offered.some((each) => ratesDependencies(each, text))) return false
  // The router's question back would forget an outage that only the readings have found.
  const readingsKnowMore =
    call.form !== 'dependencies' && offered.some(({ missing, facts }) => (missing[0] ? facts.outages : !isBare(facts)))
  return !readingsKnowMore && asksBack(call, text, readerContext)
}

/** Facts hold no names, so "cdn 99.95 > app 99.9" is taken from the other reader if it has found the same system. */
function withNames(candidate: Candidate, text: string, readerContext: ReaderContext): Candidate {
  if (candidate.call.form !== 'compose') return candidate
  const shape = ({ raw }: Call): string | undefined =>
    raw.system?.match(/(?<!\w)x?\d[\d.]*|\bneed\b|>|\|\||[()]/g)?.join(' ')
  const call = unlessRefused(() => routeSentence(text, readerContext))?.call
  return call && shape(call) === shape(candidate.call) ? { ...candidate, call } : candidate
}

/** "Down 47" and "1500 failed" are asked for the unit and for the total. */
const UNFINISHED = /^(?:\d+|\d+:\d\d|\S+ failed)$/

/** Whether the router's call asks for what it lacks. Questions on dependencies and alerts count too, since their few words are all their own. */
const asksBack = (call: Call, text: string, readerContext: ReaderContext): boolean =>
  call.form === 'dependencies' ||
  (call.form === 'alerts' && /alert|page|polic|threshold/i.test(text)) ||
  missingOf(findSubcommand(readerContext.context.commands, call) as Subcommand, call.raw).length > 0 ||
  (call.raw.traffic === undefined && UNFINISHED.test(call.raw.outages ?? ''))

/** "The last 3 mnths" is asked about. */
const hasMistypedUnit = (text: string): boolean =>
  matchesOf(text, /(?<![\p{L}\d.,])\d[\d.,]*\s?(\p{L}{3,})/gu).some(([, word = '']) => nearestUnit(word) !== undefined)

function isForLibrary(text: string): boolean {
  const { term, unknown } = speechOf(text)
  return ASKS_WHY.test(text) || term + unknown >= (isProse(text) ? ABOUT_TERM.prose : ABOUT_TERM.short)
}

const ASKS_LEFT = /\bbudget\b[^.,]*\b(?:left|used|remain\w*)\b|\bwhat'?s left\b/i

/**
 * The plainest question: one outage, one SLO, what's left? The rules for a logged incident read it, so both give the same number.
 * Undefined unless the SLO has a clause of its own, and those rules place every other value.
 */
export function budgetOfSentence(message: Message, { clock }: ReaderContext): Candidate | undefined {
  const { text, unquotedText, mood, clauses, report } = message
  if (text !== unquotedText || !ASKS_LEFT.test(text) || asksForMore(text, report) || mood === 'hypothetical')
    return undefined
  const [target, other] = message.targets
  const sloClause = clauses.find(({ values }) => values.some(({ from }) => from === target?.from))
  if (!target || other || !sloClause || !/\b(?:sl[oa]|target)\b/i.test(sloClause.text)) return undefined
  const rest = text.replace(sloClause.text, '')
  const [window, ...otherValues] = scan(sloClause.text).filter((each) => each.text !== target.text)
  if (otherValues[0] || (window && !isSloWindow(window)) || /calendar/i.test(text) || periodIn(rest)) return undefined
  // Whether planned work counts, and what was spent before, is for the learned reader.
  if (/\b(?:counts?|already|before|had .{1,20} left)\b/i.test(rest)) return undefined
  if (clauses.flatMap(({ values }) => values).length < message.values.length) return undefined
  const candidate = budgetOf(report, typedTarget(target).replace('%', ''), window && lengthAsTyped(window.value))
  const question = candidate && questionOf(candidate.call, clock)
  if (!question || unstatedIn(text, question.facts)) return undefined
  // The question's own outages already lack their time in planned work.
  if (candidate.call.raw.excluded?.includes(':')) return { ...candidate, isCertain: true, next: { question } }
  const outages = report.outages.filter(({ planned }) => !planned)
  return { ...candidate, isCertain: true, next: { question: { ...question, facts: { ...question.facts, outages } } } }
}
