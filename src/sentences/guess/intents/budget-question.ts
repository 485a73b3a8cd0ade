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

/** Whether the call calculates a budget, an availability or an SLA credit, which only this file reads from sentences. */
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

/** Whether the text has at least twelve words, and five for each value. */
const isProse = (text: string): boolean => text.split(' ').length >= Math.max(12, 5 * scan(text).length)

/** "Why does nobody aim at 100%?" has a number in it, but asks about a term. A complete or very likely reading is answered all the same. */
function isTermQuestion(sure: Answerable | undefined, text: string): boolean {
  const isComplete = sure && !isBare(sure.facts) && sure.missing.length === 0
  const isBeyondDoubt = sure && sure.probability >= BEYOND_DOUBT && !ASKS_WHY.test(text)
  if (isComplete || isBeyondDoubt || DEPENDS.test(text)) return false
  const { term, unknown } = speechOf(text)
  const leastChance = isProse(text) ? ABOUT_TERM.prose : ABOUT_TERM.short
  return ASKS_WHY.test(text) || term + unknown >= leastChance
}

/** Decides between the readings of the learned weights and the call of the router, which goes by the subcommands' example sentences. */
function likeliestCandidate(text: string, readerContext: ReaderContext): Candidate {
  if (ASKS_NAME.test(text) && !CHECKS.test(text)) return routedElsewhere(text, readerContext)
  const isForRouter = EXPRESSION.test(text) || LENGTH_OF_LENGTH.test(text) || hasMistypedUnit(text)
  if (isForRouter) return routeSentence(text, readerContext)

  // A reading without facts has nothing to calculate. 'other' stays, as it gives the chance that the message is off topic.
  const readings = readQuestion(text, readerContext.clock).filter(
    ({ facts, wanted }) => wanted === 'other' || factsIn(facts)[0],
  )
  const [best] = readings
  const { sure, offered } = verdictOn(readings)
  if (best && isTermQuestion(sure, text)) return routedElsewhere(text, readerContext)
  if (sure) return fromSureReading(sure, text, readerContext)
  if (best && isConfirmedByRules(best, text, readerContext)) return toCandidate(best)

  const offTopicChance = readings.find(({ wanted }) => wanted === 'other')?.probability ?? 0
  if (offered.length === 0) return fromRouter(offTopicChance, text, readerContext)
  return fromUnsureReadings(offered, offTopicChance, text, readerContext)
}

/** Whether an unsure reading only lacks its target, and the outage parser finds the same length and impact in the text. */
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

/** Answers the reading that the weights are sure of, unless the router finds a question about Nines or about dependencies. */
function fromSureReading(sure: Answerable, text: string, readerContext: ReaderContext): Candidate {
  const mayBeOther = isBare(sure.facts) || (DEPENDS.test(text) && !ratesDependencies(sure, text))
  const other = mayBeOther && unlessRefused(() => routeSentence(text, readerContext))
  // "Will we make 99.9 this month?" has a target and a window, and no arithmetic answers it.
  if (other && (other.call.command === 'nines' || other.call.form === 'dependencies')) return other
  const candidate = withPartNames(toCandidate(sure), text, readerContext)
  return !readerContext.thread.question && /\d/.test(text) ? { ...candidate, isCertain: true } : candidate
}

/** Falls back on the router for a message without readings. A whole budget call is thrown as an offer, and not answered. */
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
  if (isStoryWithNumbers(first, text)) return routedElsewhere(text, readerContext)
  askWindow(first)
  // A correction that says its number again leaves nothing to ask.
  const isRestated = first.unused[0] && !unreadOf(first)[0] && first.probability > 0.5 && CORRECTS.test(text)
  const settled = isRestated ? first : budgetReadingIfEquivalent(offered, text)
  if (settled) return toCandidate(settled)
  // Readings to press help more than the router's "I don't know what 70 means".
  const other = unlessRefused(() => routeSentence(text, readerContext))
  if (!other) throw askWhichReading(offered)
  if (routerWins(other.call, offered, text, readerContext)) return other
  if (asksForValueFirst(first, second, text)) return toCandidate(first)
  if (isAboutTargetsInGeneral(first, offered, offTopicChance, text)) return routedElsewhere(text, readerContext)
  throw askWhichReading(offered)
}

/** A message with many words, no target and no likely reading is a story that happens to have numbers. */
const isStoryWithNumbers = ({ probability }: Answerable, text: string): boolean =>
  probability < 0.4 && hasManyWords(text) && !/9\d[.,%]\S|nines|budget|\bsl[oa]\b/i.test(text)

/** Whether the likeliest reading has to ask for a target, a unit or a length anyway, so that choosing between the readings can wait. */
function asksForValueFirst(first: Answerable, second: Answerable | undefined, text: string): boolean {
  const isClear =
    !second || isDeepStrictEqual(first.facts, second.facts) || first.probability > 2 * second.probability
  if (isClear && first.missing.includes('target') && unreadOf(first).length === 0) return true
  return first.facts.unitless !== undefined || Boolean(markMissingLength(first, text).awaits)
}

/** Many words around nothing but a target, such as "how do teams usually get by with 99.9 for internal tools?", ask for no calculation. */
function isAboutTargetsInGeneral(
  first: Answerable,
  offered: readonly Answerable[],
  offTopicChance: number,
  text: string,
): boolean {
  if (!hasManyWords(text) || !isBare(first.facts) || hasClockTime(text)) return false
  if (!isProse(text)) return offTopicChance > 0.15
  return offTopicChance > 0.05 || offered.every(({ facts, unclear }) => isBare(facts) && !unclear)
}

/**
 * Picks the reading "what's left of the budget?" if another one only looks at the same numbers in another way. "Can we afford 20
 * minutes?" needn't offer how many of them fit, nor "we're at 99.6, do we make it?" how fast 0.4% errors burn.
 */
function budgetReadingIfEquivalent(offered: readonly Answerable[], text: string): Answerable | undefined {
  const whole = offered.filter(({ doubt, unused, missing }) => !doubt && unused.length + missing.length === 0)
  const spending = whole.find(({ wanted }) => wanted === 'budget')
  if (!spending || saysAny(text, ['how', 'when', 'burn'])) return undefined
  const isOtherView = ({ wanted, facts }: Answerable): boolean =>
    wanted === 'afford' || (wanted === 'runout' && facts.attained !== undefined)
  const hasSameNumbers = (other: Answerable): boolean =>
    sameNumbers(spending) === sameNumbers(other) || isDeepStrictEqual(spending.facts, other.facts)
  return whole.filter(isOtherView).some(hasSameNumbers) ? spending : undefined
}

/** Whether the router's call goes before the readings that could be offered. */
function routerWins(call: Call, offered: readonly Answerable[], text: string, readerContext: ReaderContext): boolean {
  if (!isBudgetCall(call)) return call.command !== 'concept'
  // The router takes the availability of the dependencies for the target.
  if (call.form === 'dependencies') return !offered.some((reading) => ratesDependencies(reading, text))
  // The router's question back would forget an outage that only the readings have found.
  const readingsKnowMore = offered.some(({ missing, facts }) => (missing[0] ? facts.outages : !isBare(facts)))
  return !readingsKnowMore && asksBack(call, text, readerContext)
}

/** Facts hold no names, so the call for "cdn 99.95 > app 99.9" is taken from the router if that has found the same system. */
function withPartNames(candidate: Candidate, text: string, readerContext: ReaderContext): Candidate {
  if (candidate.call.form !== 'compose') return candidate
  const shape = ({ raw }: Call): string | undefined =>
    raw.system?.match(/(?<!\w)x?\d[\d.]*|\bneed\b|>|\|\||[()]/g)?.join(' ')
  const call = unlessRefused(() => routeSentence(text, readerContext))?.call
  return call && shape(call) === shape(candidate.call) ? { ...candidate, call } : candidate
}

/** "Down 47" and "1500 failed" are asked for the unit and for the total. */
const UNFINISHED = /^(?:\d+|\d+:\d\d|\S+ failed)$/

/** Whether the router's call will ask for what it lacks. Calls on dependencies and alerts count too, since their few words are distinctive. */
function asksBack(call: Call, text: string, { context }: ReaderContext): boolean {
  if (call.form === 'dependencies') return true
  if (call.form === 'alerts' && /alert|page|polic|threshold/i.test(text)) return true
  const subcommand = findSubcommand(context.commands, call) as Subcommand
  if (missingOf(subcommand, call.raw).length > 0) return true
  return call.raw.traffic === undefined && UNFINISHED.test(call.raw.outages ?? '')
}

/** Whether a number is followed by a near miss of a unit, as in "the last 3 mnths". */
const hasMistypedUnit = (text: string): boolean =>
  matchesOf(text, /(?<![\p{L}\d.,])\d[\d.,]*\s?(\p{L}{3,})/gu).some(
    ([, word = '']) => nearestUnit(word) !== undefined,
  )

const ASKS_LEFT = /\bbudget\b[^.,]*\b(?:left|used|remain\w*)\b|\bwhat'?s left\b/i

/** The SLO of a message that gives it a clause of its own, as in "our SLO is 99.9% over 28 days", and the text without that clause. */
function splitSloClause({ text, clauses, targets }: Message) {
  const [target, otherTarget] = targets
  if (!target || otherTarget) return undefined
  const clause = clauses.find(({ values }) => values.some(({ from }) => from === target.from))
  if (!clause || !/\b(?:sl[oa]|target)\b/i.test(clause.text)) return undefined
  const [window, otherValue] = scan(clause.text).filter((value) => value.text !== target.text)
  if (otherValue || (window && !isSloWindow(window))) return undefined
  return {
    target: typedTarget(target).replace('%', ''),
    window: window && lengthAsTyped(window.value),
    otherText: text.replace(clause.text, ''),
  }
}

/** Whether a message only asks what an outage leaves of the budget: with no quotes, no what-if and no value outside its clauses. */
function onlyAsksWhatIsLeft({ text, unquotedText, mood, clauses, report, values }: Message): boolean {
  if (text !== unquotedText || mood === 'hypothetical') return false
  if (!ASKS_LEFT.test(text) || asksForMore(text, report) || /calendar/i.test(text)) return false
  return clauses.flatMap((clause) => clause.values).length >= values.length
}

/**
 * Reads the plainest question: "down at 08:40 for 18 minutes, our SLO is 99.9%, how much budget is left?"
 * It uses the rules for a logged incident, so both give the same number.
 */
export function budgetOfSentence(message: Message, { clock }: ReaderContext): Candidate | undefined {
  const { text, report } = message
  const slo = onlyAsksWhatIsLeft(message) && splitSloClause(message)
  if (!slo || periodIn(slo.otherText)) return undefined
  // Whether planned work counts, and what was spent before, is for the learned reader.
  if (/\b(?:counts?|already|before|had .{1,20} left)\b/i.test(slo.otherText)) return undefined
  const candidate = budgetOf(report, slo.target, slo.window)
  const question = candidate && questionOf(candidate.call, clock)
  if (!question || unstatedIn(text, question.facts)) return undefined
  // The question's own outages already lack their time in planned work.
  if (candidate.call.raw.excluded?.includes(':')) return { ...candidate, isCertain: true, next: { question } }
  const facts = { ...question.facts, outages: report.outages.filter(({ planned }) => !planned) }
  return { ...candidate, isCertain: true, next: { question: { ...question, facts } } }
}
