// Rules that keep a thread's numbers right when a message was read by itself, or not at all. A thread only holds figures, so they also
// keep each value in the role that it was stated in.

import { budgetCall, type Call, HOME, withArguments } from '../../../core/call.ts'
import { type Candidate, questionCandidate } from '../../../core/grammar/candidate.ts'
import { type Facts, type Question, without } from '../../../core/question.ts'
import { majorityOf } from '../../../features/budgets/math/system-edits.ts'
import { offer } from '../../../features/budgets/typed/offers.ts'
import { unplacedIn } from '../../../features/budgets/typed/outage-words.ts'
import { aboutText } from '../../../lib/format/numbers.ts'
import { listText } from '../../../lib/format/text.ts'
import { ratio } from '../../../lib/math/rational.ts'
import { Refusal } from '../../../lib/refusal.ts'
import { namesThing, windowSeconds } from '../../../values/calendar.ts'
import { outagesText } from '../../../values/outage/print.ts'
import { exact } from '../../../values/scan/numbers.ts'
import { scan } from '../../../values/scan/scan.ts'
import { blankOut } from '../../../values/values.ts'
import { weightedSeconds } from '../../sum-facts/option-texts.ts'
import { FOLLOW_UPS, wordsAround } from '../../sum-facts/parts.ts'
import { knownIn } from '../../sum-facts/thread.ts'
import type { Rule } from '../intent.ts'
import { inDoubt, notUnderstood } from '../intents/ask-back.ts'
import { askedWith, withThread } from '../intents/in-thread.ts'
import { questionBefore, saysAny } from '../last-sum.ts'
import { EXCEPTS } from '../numbers/doubts.ts'
import { ONLY_GOES_ON } from '../record-questions/topic.ts'
import { isTimeOfDay } from '../statement.ts'
import { askWhichReading, isBare } from '../sums/candidate.ts'
import { ANEW } from '../sums/follow-up.ts'
import { carriedOver, inWords } from '../sums/paraphrase.ts'
import { chanceOfChange, readQuestion } from '../sums/question.ts'

/** How likely a message without a reading must be a change, for the next answer to be confirmed, or to ask at once. */
export const CHANCE_OF_CHANGE = { possible: 0.25, likely: 0.5 }

/** Whether a message was read as beside the thread's sum: as small talk, help or a term. */
const isAside = ({ call, next, ask, isCertain }: Candidate): boolean =>
  !ask && !isCertain && !next?.question && (call.command === HOME || call.command === 'concept')

/**
 * Asks which downtime is meant if the learned weights and the time parser disagree on a first budget question, as they may for
 * "SLO 99.9, down at 14:02, rolled back at 14:20, recovered at 14:30".
 */
const askIfReadersDisagree: Rule['apply'] = ({ call, ask, next }, message, { thread }) => {
  const { outages, excluded } = next?.question?.facts ?? {}
  const isFirstBudget = !ask && !thread.question && call.form === 'left'
  if (!isFirstBudget || !outages || excluded || message.text !== message.unquotedText) return undefined
  const withOutages = (text: string): Call => ({ ...call, raw: { ...call.raw, outages: text } })
  // "10-15 minutes" isn't two outages.
  const span = /(?<![\d:.-])\b\d\d?(?: ?[-–] ?| to | or )\d+ ?(?:m|mins?|minutes|h|hours)\b/i.exec(message.text)?.[0]
  if (span && outages[1]) return questionCandidate(unplacedIn([span], [], withOutages('')))
  // Which clock times are the start and the end is what the weights know least.
  if (message.values.filter(isTimeOfDay).length < 2) return undefined
  const { outages: parsed, doubts, problem } = message.report
  if (doubts[0] || problem || !parsed[0]) return undefined
  if (Math.abs(weightedSeconds(parsed) - weightedSeconds(outages)) < 60) return undefined
  const choices = [parsed, outages].map((each) => ({
    label: inWords({ wanted: 'budget', facts: { outages: each } }),
    call: withOutages(outagesText(each)),
  }))
  return questionCandidate(offer(choices, '/budget 99.9 30d 14:02-14:49'))
}

/** Completes a question with what its thread knows. After "down 47m, slo 99.9", "and for 99.95?" keeps the 47 minutes. */
const keepThreadFacts: Rule['apply'] = (candidate, message, readerContext) => {
  const before = questionBefore(message, readerContext)
  if (!before || candidate.ask) return undefined
  const whole = withThread(candidate, message.unquotedText, before, readerContext.clock)
  const question = whole.next?.question
  return question && { ...whole, carried: carriedOver(before, question, message.text) }
}

/**
 * Offers to add the thread's earlier outages if a new budget question drops them, as "we were down 12 minutes on Monday, what's
 * left of 99.9?" does after "down 47m, slo 99.9". A correction such as "sorry, it was 12 minutes" gets no offer.
 */
const offerEarlierOutages: Rule['apply'] = (candidate, message, readerContext) => {
  const before = questionBefore(message, readerContext)
  const earlier = before && knownIn(before).outages
  if (!before || !earlier?.[0] || before.isSaved) return undefined
  const { call, ask, next } = candidate
  const { outages = [], target } = next?.question?.facts ?? {}
  if (ask || call.form !== 'left' || !target || !outages[0]) return undefined
  const change = readQuestion(message.unquotedText, { ...readerContext.clock, before })[0]?.change
  // An outage of the same length is taken for the earlier one, said again.
  const isKept = earlier.some(({ seconds }) => outages.some((each) => each.seconds === seconds))
  if (isKept || (change && FOLLOW_UPS.has(change)) || ANEW.test(message.text)) return undefined
  const lengths = earlier.map(({ seconds }) => aboutText(ratio(Math.round(1000 * seconds), 1000)))
  const also = {
    question: `That leaves out the ${listText(lengths)} from earlier.`,
    label: earlier[1] ? 'Add them' : 'Add it',
    call: withArguments(call, { outages: outagesText([...earlier, ...outages]) }),
  }
  return { ...candidate, also }
}

const afterGuess = (apply: Rule['apply']): Rule => ({ after: ['guess'], apply })

export const THREAD_RULES: readonly Rule[] = [askIfReadersDisagree, keepThreadFacts, offerEarlierOutages].map(
  afterGuess,
)

/**
 * Asks for the downtime if "and for 99.95?" follows a sum that the thread no longer has. That may have expired, or gone in the upgrade
 * from 1.x. Without its downtime, the answer would only look right.
 */
export const LOST_SUM: Rule = {
  after: ['guess'],
  apply(candidate, { text, values, targets }, { thread, context }) {
    const { call, ask } = candidate
    const question = candidate.next?.question
    const rest = blankOut(text, values)
    const goesOn = ONLY_GOES_ON.test(rest) && saysAny(rest, ['and', 'about', 'same'])
    const knowsNothing =
      context.asker.conversation && !(thread.answered ?? thread.question ?? thread.term ?? thread.review)
    if (ask || !question || !goesOn || !knowsNothing || targets.length === 0 || !isBare(question.facts))
      return undefined
    const message = "I don't have an earlier calculation in this thread. How long was it down?"
    const left = budgetCall('left', { target: call.raw.target, window: call.raw.window })
    const refusal = new Refusal('missing', message, '/budget 99.9 30d 47m', [], 'outages')
    const understood = { call: left, question: { ...question, wanted: 'budget', awaits: 'outages' } as const }
    return questionCandidate(refusal.offering([{ label: 'No downtime', call }], understood))
  },
}

/**
 * Catches a message that may change the thread's numbers although no reading says how, such as "I think those overlapped". It asks at
 * once if that's likely, and otherwise has the next answer confirmed.
 */
export const MISSED_CHANGE: Rule = {
  after: ['guess'],
  apply(candidate, message, readerContext) {
    const before = questionBefore(message, readerContext)
    if (!before || before.isSaved || !isAside(candidate)) return undefined
    const chance = chanceOfChange(message.unquotedText, { ...readerContext.clock, before })
    if (chance < CHANCE_OF_CHANGE.possible) return undefined
    return chance < CHANCE_OF_CHANGE.likely
      ? { ...candidate, next: { question: inDoubt(before) } }
      : questionCandidate(notUnderstood(message.text, before))
  },
}

/** A message that is about to be answered, with the thread's question before it and its own. */
interface Turn {
  readonly text: string
  readonly candidate: Candidate
  readonly before: Question | undefined
  readonly question: Question
}

/**
 * Makes a rule of a check on a sum that isn't about a saved SLO. A question back is skipped, unless it has the code `checkedQuestion`:
 * then its first reading is checked too, since a yes takes that one.
 */
const onTurn =
  (check: (turn: Turn) => Candidate | undefined, checkedQuestion?: Refusal['code']): Rule['apply'] =>
  (candidate, message, readerContext) => {
    const question = candidate.next?.question
    if ((candidate.ask && candidate.ask.code !== checkedQuestion) || !question || question.isSaved) return undefined
    return check({ text: message.unquotedText, candidate, before: questionBefore(message, readerContext), question })
  }

/** Asks which is meant: these other facts, or those that were read. Undefined unless both have a call. */
function askBetween({ question, before }: Turn, meant: Facts, labels: readonly string[] = []): Candidate | undefined {
  const readings = [meant, question.facts].flatMap((facts) => askedWith(question, { ...question.aside, ...facts }))
  if (!readings[1]) return undefined
  const labelled = readings.map((reading, at) => (labels[at] ? { ...reading, label: labels[at] } : reading))
  return questionCandidate(askWhichReading(labelled, { unsure: true, ...(before && { previous: knownIn(before) }) }))
}

const hasNumber = (count: number, text: string): boolean => scan(text).some(({ value }) => value === count)

/** Asks how many copies are needed when their number changes. After "2 of 3", "and with 5?" may need a majority, or still two. */
function needOfOtherCount(turn: Turn): Candidate | undefined {
  const { text, before, question } = turn
  const old = before ? knownIn(before) : {}
  const { copies, need } = question.facts
  if (!old.copies || !copies || copies === old.copies) return undefined
  // "One is enough" holds for any number of copies, and a need that the message has changed is settled.
  if (!need || need === 1 || need !== old.need) return undefined
  const isAll = need === old.copies
  if (!isAll && need !== majorityOf(old.copies)) return undefined
  const meant = isAll ? copies : majorityOf(copies)
  const isRepeated = hasNumber(need, text) && /\b(?:need\w*|still|of|must|enough)\b/i.test(text)
  if (meant === need || isRepeated) return undefined
  const labels = [isAll ? `All ${copies} needed` : `A majority, ${meant} of ${copies}`, `Still ${need} of ${copies}`]
  return askBetween(turn, { ...question.facts, need: meant }, labels)
}

/**
 * Offers to take a part off a count of requests, as for "600 of those came from one client. How does it look without that?". The
 * learned weights can't tell whether such a part stays or goes.
 */
function partOfCount(turn: Turn): Candidate | undefined {
  const { text, before, question } = turn
  const old = before ? knownIn(before) : {}
  const isPart = /\d\w* of (?:those|them|these|which)\b/i.test(text) && !/\b(?:only|just|real(?:ly)?)\b/i.test(text)
  if (!isPart && !EXCEPTS.test(text)) return undefined
  for (const name of ['failed', 'total'] as const) {
    const whole = old[name] ?? 0
    const newCount = question.facts[name] ?? 0
    // The part may have been put in the place of the count, or added to it.
    const part = newCount > whole ? newCount - whole : newCount
    // "40 of those were tests, so 272" has done the subtraction, and its first number is the part.
    const isPartSaid = scan(text).find(({ value }) => value === part || value === whole - part)?.value === part
    if (part > 0 && part < whole && whole - part !== newCount && isPartSaid)
      return askBetween(turn, { ...question.facts, [name]: whole - part })
  }
  return undefined
}

/**
 * Keeps a burn rate from dividing the failures so far by the whole window's requests, as in "5M requests a month", "3000 failed so
 * far", "will we make it?". It asks how much of the window has passed, or which total is meant.
 */
function failuresSoFar(turn: Turn): Candidate | undefined {
  const { text, candidate, before, question } = turn
  const { failed, total, gone, window = '30d' } = question.facts
  if (candidate.call.form !== 'burn' || !failed || !total) return undefined
  // A total is of the whole window if it's given as "5M a month", or was given earlier without any failures beside it.
  const isTotalOfWindow = hasNumber(total, text)
    ? /\d\w* (?:\w+ ){0,2}(?:an?|per|each|every) (?:week|month|quarter|year)\b/i.test(text)
    : [before && knownIn(before), before?.previous].some((each) => each?.total === total && each.failed === undefined)
  if (!gone) {
    if (!isTotalOfWindow) return undefined
    const example = "it's day 12, will we make it?"
    const refusal = new Refusal('not-understood', `How far into the window are you? Try “${example}”`, example)
    return questionCandidate(refusal.offering([], { call: candidate.call, question }))
  }
  const soFar = Math.round((total * gone) / windowSeconds(window))
  // Once a follow-up says how much of the window has passed, the earlier total could be meant either way.
  const isNewlyPartial = before && !knownIn(before).gone && !hasNumber(total, text)
  if (soFar >= total || soFar < failed || !(isTotalOfWindow || isNewlyPartial)) return undefined
  const requests = `${total.toLocaleString('en')} requests`
  const labels = [`${requests} in the whole window`, `${requests} so far`]
  return askBetween(turn, { ...question.facts, total: soFar }, labels)
}

const LIMITS =
  /\b(?:allow\w*|permit\w*|tolera\w+|afford|accept\w*|budget|limit\w*|cap(?:ped)?|max(?:imum)?|at most|up to|(?:no|not|never|\w+n['’]t)\b.{0,30}\b(?:more than|exceed))\b/i
const HAPPENED = /\b(?:was|were|been|had|went|lasted|used|spent)\b(?! (?:told|allowed|given))/i

/** Has the thread remember "at most 2 hours of downtime a year" as a target. As an outage, it would be spent from every later budget. */
function limitAsTarget({ text, candidate, question }: Turn): Candidate | undefined {
  const { outages = [], window = '30d' } = question.facts
  if (candidate.call.form !== 'observed' || outages.length !== 1) return undefined
  const length = scan(text).find(({ kind, value }) => kind === 'length' && value === outages[0]?.seconds)
  const clause = length ? wordsAround(text, length, /[,.;?] /) : ''
  const percentDown = (100 * weightedSeconds(outages)) / windowSeconds(window)
  if (!LIMITS.test(clause) || HAPPENED.test(clause) || percentDown <= 0 || percentDown >= 50) return undefined
  // Rounded so that the limit itself still meets the target.
  const scale = 10 ** (5 - Math.floor(Math.log10(percentDown)))
  const facts = {
    ...without(question.facts, ['outages']),
    target: exact(100 - Math.ceil(percentDown * scale) / scale),
  }
  return { ...candidate, next: { ...candidate.next, question: { wanted: 'allowed', facts } } }
}

/** Whether a half year was read from the name of a thing, such as the "H2" of "our H2 database". */
const isThingAsPeriod = (period: string | undefined, text: string): boolean =>
  /h[12]/i.test(period ?? '') && scan(text).some((each) => namesThing(each, text))

/** The same sum over the usual window, if its window was the name of a thing. */
function thingAsWindow({ text, candidate, question }: Turn): Candidate | undefined {
  const isMistaken = isThingAsPeriod(question.facts.window, text)
  const [reading] = isMistaken ? askedWith(question, without(question.facts, ['window'])) : []
  return reading && { ...candidate, call: reading.call, next: { question: { ...question, facts: reading.facts } } }
}

export const KEPT_ROLES: readonly Rule[] = [
  onTurn(thingAsWindow),
  onTurn(needOfOtherCount),
  onTurn(partOfCount, 'which'),
  onTurn(failuresSoFar),
  onTurn(limitAsTarget),
].map(afterGuess)

/** Drops a saved SLO's period if it was the name of a thing: "the H2 database was down 20 minutes, how much is left?". */
export const THING_AS_PERIOD: Rule = {
  after: ['ledger', 'guess'],
  apply(candidate, { unquotedText: text }) {
    const { period, ...raw } = candidate.call.raw
    if (candidate.ask || !isThingAsPeriod(period, text)) return undefined
    return { ...candidate, call: { ...candidate.call, raw } }
  },
}
