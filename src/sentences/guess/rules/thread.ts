// Rules that keep a thread's numbers right when a message was read by itself, or not at all. A thread only holds figures, so they also
// keep each value in the role that it was stated in.

import { budgetCall, HOME, withArguments } from '../../../core/call.ts'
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
import { MORE, wordsAround } from '../../sum-facts/parts.ts'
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

const isAside = ({ call, next, ask, isCertain }: Candidate): boolean =>
  !ask && !isCertain && !next?.question && (call.command === HOME || call.command === 'concept')

export const THREAD_RULES: readonly Rule[] = [
  {
    name: 'the weights may not contradict the rules',
    after: ['guess'],
    catches: 'SLO 99.9, down at 14:02, rolled back at 14:20, recovered at 14:30',
    leaves: 'SLO 99.9, down at 14:02, recovered at 14:30',
    apply({ call, ask, next }, message, { thread }) {
      const { outages, excluded } = next?.question?.facts ?? {}
      const isFirstBudget = !ask && !thread.question && call.form === 'left'
      if (!isFirstBudget || !outages || excluded || message.text !== message.unquotedText) return undefined
      const [span] =
        /(?<![\d:.-])\b\d\d?(?: ?[-–] ?| to | or )\d+ ?(?:m|mins?|minutes|h|hours)\b/i.exec(message.text) ?? []
      if (span && outages[1])
        return questionCandidate(unplacedIn([span], [], { ...call, raw: { ...call.raw, outages: '' } }))
      // Which clock times are the start and the end is what the weights know least.
      if (message.values.filter(isTimeOfDay).length < 2) return undefined
      const { outages: ruled, doubts, problem } = message.report
      if (doubts[0] || problem || !ruled[0] || Math.abs(weightedSeconds(ruled) - weightedSeconds(outages)) < 60)
        return undefined
      const choices = [ruled, outages].map((each) => ({
        label: inWords({ wanted: 'budget', facts: { outages: each } }),
        call: { ...call, raw: { ...call.raw, outages: outagesText(each) } },
      }))
      return questionCandidate(offer(choices, '/budget 99.9 30d 14:02-14:49'))
    },
  },
  {
    name: 'a question keeps what its thread knows',
    after: ['guess'],
    catches: 'down 47m, slo 99.9 || and for 99.95?',
    leaves: 'down 47m, slo 99.9 || thanks',
    apply(candidate, message, readerContext) {
      const before = questionBefore(message, readerContext)
      if (!before || candidate.ask) return undefined
      const whole = withThread(candidate, message.unquotedText, before, readerContext.clock)
      const question = whole.next?.question
      return question && { ...whole, carried: carriedOver(before, question, message.text) }
    },
  },
  {
    name: 'no earlier outage is dropped in silence',
    after: ['guess'],
    catches: "down 47m, slo 99.9 || we were down 12 minutes on Monday, what's left of 99.9 over 30 days?",
    leaves: 'down 47m, slo 99.9 || sorry, it was 12 minutes',
    apply(candidate, message, readerContext) {
      const before = questionBefore(message, readerContext)
      const { call, ask, next: { question } = {} } = candidate
      const earlier = before && knownIn(before).outages
      const { outages = [], target } = question?.facts ?? {}
      if (ask || !before || !earlier?.[0] || before.isSaved || call.form !== 'left' || !target || !outages[0])
        return undefined
      const [{ change } = {}] = readQuestion(message.unquotedText, { ...readerContext.clock, before })
      const isKept = earlier.some(({ seconds }) => outages.some((each) => each.seconds === seconds))
      if (isKept || (change && MORE.has(change)) || ANEW.test(message.text)) return undefined
      const lengths = earlier.map(({ seconds }) => aboutText(ratio(Math.round(1000 * seconds), 1000)))
      const also = {
        question: `That leaves out the ${listText(lengths)} from earlier.`,
        label: earlier[1] ? 'Add them' : 'Add it',
        call: withArguments(call, { outages: outagesText([...earlier, ...outages]) }),
      }
      return { ...candidate, also }
    },
  },
]

/** The sum may have expired, or gone in the upgrade from 1.x. Without its downtime, the answer would only look right. */
export const LOST_SUM: Rule = {
  name: 'a follow-up asks for a sum that its thread has lost',
  after: ['guess'],
  catches: 'and for 99.95?',
  leaves: 'what does 99.95 allow?',
  apply(candidate, { text, values, targets }, { thread, context }) {
    const { call, ask, next: { question } = {} } = candidate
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

export const MISSED_CHANGE: Rule = {
  name: 'a change that no reading found',
  after: ['guess'],
  catches: 'down 47m and 12m, slo 99.9 || I think those overlapped',
  leaves: 'down 47m and 12m, slo 99.9 || thanks',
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

/** @param replaces the code of a question back whose first reading is checked too, since a yes takes that one */
const onTurn =
  (check: (turn: Turn) => Candidate | undefined, replaces?: Refusal['code']): Rule['apply'] =>
  (candidate, message, readerContext) => {
    const question = candidate.next?.question
    if ((candidate.ask && candidate.ask.code !== replaces) || !question || question.isSaved) return undefined
    return check({ text: message.unquotedText, candidate, before: questionBefore(message, readerContext), question })
  }

/** Offers other facts before those that were read, or undefined if no call takes them. */
function askBetween({ question, before }: Turn, meant: Facts, labels: readonly string[] = []): Candidate | undefined {
  const readings = [meant, question.facts].flatMap((facts) => askedWith(question, { ...question.aside, ...facts }))
  if (!readings[1]) return undefined
  const labelled = readings.map((reading, at) => (labels[at] ? { ...reading, label: labels[at] } : reading))
  return questionCandidate(askWhichReading(labelled, { unsure: true, ...(before && { previous: knownIn(before) }) }))
}

const isSaid = (count: number, text: string): boolean => scan(text).some(({ value }) => value === count)

/** Two of three is a count and a majority, and the two part ways with five. */
function needOfOtherCount(turn: Turn): Candidate | undefined {
  const { text, before, question } = turn
  const old = before ? knownIn(before) : {}
  const { copies, need } = question.facts
  if (!old.copies || !copies || !need || need === 1 || need !== old.need || copies === old.copies) return undefined
  const isAll = need === old.copies
  const meant = isAll ? copies : majorityOf(copies)
  const isRepeated = isSaid(need, text) && /\b(?:need\w*|still|of|must|enough)\b/i.test(text)
  if ((!isAll && need !== majorityOf(old.copies)) || meant === need || isRepeated) return undefined
  const labels = [isAll ? `All ${copies} needed` : `A majority, ${meant} of ${copies}`, `Still ${need} of ${copies}`]
  return askBetween(turn, { ...question.facts, need: meant }, labels)
}

/** "900 of those were retries" names a part of a count. Whether that part stays or goes is in words that the labels don't weigh. */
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

/** The failures so far are a share of the requests so far, and not of the whole window's. */
function failuresSoFar(turn: Turn): Candidate | undefined {
  const { text, candidate, before, question } = turn
  const { failed, total, gone, window = '30d' } = question.facts
  if (candidate.call.form !== 'burn' || !failed || !total) return undefined
  const isToldApart = isSaid(total, text)
    ? /\d\w* (?:\w+ ){0,2}(?:an?|per|each|every) (?:week|month|quarter|year)\b/i.test(text)
    : [before && knownIn(before), before?.previous].some((each) => each?.total === total && each.failed === undefined)
  if (!gone) {
    if (!isToldApart) return undefined
    const example = "it's day 12, will we make it?"
    const refusal = new Refusal('not-understood', `How far into the window are you? Try “${example}”`, example)
    return questionCandidate(refusal.offering([], { call: candidate.call, question }))
  }
  const soFar = Math.round((total * gone) / windowSeconds(window))
  const isNewlyPartial = before && !knownIn(before).gone && !isSaid(total, text)
  if (soFar >= total || soFar < failed || !(isToldApart || isNewlyPartial)) return undefined
  const requests = `${total.toLocaleString('en')} requests`
  const labels = [`${requests} in the whole window`, `${requests} so far`]
  return askBetween(turn, { ...question.facts, total: soFar }, labels)
}

const LIMITS =
  /\b(?:allow\w*|permit\w*|tolera\w+|afford|accept\w*|budget|limit\w*|cap(?:ped)?|max(?:imum)?|at most|up to|(?:no|not|never|\w+n['’]t)\b.{0,30}\b(?:more than|exceed))\b/i
const HAPPENED = /\b(?:was|were|been|had|went|lasted|used|spent)\b(?! (?:told|allowed|given))/i

/** A limit on downtime is a target. Kept as an outage, it would be spent from every later budget. */
function limitAsTarget({ text, candidate, question }: Turn): Candidate | undefined {
  const { outages = [], window = '30d' } = question.facts
  if (candidate.call.form !== 'observed' || outages.length !== 1) return undefined
  const length = scan(text).find(({ kind, value }) => kind === 'length' && value === outages[0]?.seconds)
  const clause = length ? wordsAround(text, length, /[,.;?] /) : ''
  const down = (100 * weightedSeconds(outages)) / windowSeconds(window)
  if (!LIMITS.test(clause) || HAPPENED.test(clause) || down <= 0 || down >= 50) return undefined
  // Rounded so that the limit itself still meets the target.
  const scale = 10 ** (5 - Math.floor(Math.log10(down)))
  const facts = { ...without(question.facts, ['outages']), target: exact(100 - Math.ceil(down * scale) / scale) }
  return { ...candidate, next: { ...candidate.next, question: { wanted: 'allowed', facts } } }
}

/** The "H2" of "our H2 database" isn't a half year. */
const isThingAsPeriod = (period: string | undefined, text: string): boolean =>
  /h[12]/i.test(period ?? '') && scan(text).some((each) => namesThing(each, text))

/** The same sum over the usual window, if its window was the name of a thing. */
function thingAsWindow({ text, candidate, question }: Turn): Candidate | undefined {
  const isMistaken = isThingAsPeriod(question.facts.window, text)
  const [reading] = isMistaken ? askedWith(question, without(question.facts, ['window'])) : []
  return reading && { ...candidate, call: reading.call, next: { question: { ...question, facts: reading.facts } } }
}

export const KEPT_ROLES: readonly Rule[] = [
  {
    name: 'a database or a host is no half year',
    catches: 'our H2 database was down 20 minutes, slo 99.9',
    leaves: 'down 20 minutes in H2, slo 99.9',
    apply: onTurn(thingAsWindow),
  },
  {
    name: 'a majority may grow with its cluster',
    catches: '3 nodes at 99 each, a majority must be up, what availability? || and with 7 nodes?',
    leaves: '3 nodes at 99 each, one is enough, what availability? || and with 7 nodes?',
    apply: onTurn(needOfOtherCount),
  },
  {
    name: 'a part of a count may be taken off it',
    catches: '900 of 1M requests failed, slo 99.9 || 600 of those came from one client. how does it look without that?',
    leaves: '900 of 1M requests failed, slo 99.9 || sorry, 600 failed',
    apply: onTurn(partOfCount, 'which'),
  },
  {
    name: "failures so far aren't a share of the whole window's requests",
    catches: '5M requests a month at 99.9, how many can fail? || 3000 failed so far || will we make it at this rate?',
    leaves: '3000 of 5M requests failed in the first 10 days, slo 99.9, will we make it?',
    apply: onTurn(failuresSoFar),
  },
  {
    name: 'allowed downtime is no outage',
    catches: 'at most 2 hours of downtime a year, what availability is that?',
    leaves: 'we had 2 hours of downtime in a year, what availability is that?',
    apply: onTurn(limitAsTarget),
  },
].map((rule) => ({ ...rule, after: ['guess'] }))

export const THING_AS_PERIOD: Rule = {
  name: 'a database or a host is no period of a saved SLO',
  after: ['ledger', 'guess'],
  catches: '/slo set api 99.9 || the H2 database was down 20 minutes, how much is left?',
  leaves: '/slo set api 99.9 || how much is left in H2?',
  apply(candidate, { unquotedText: text }) {
    const { period, ...raw } = candidate.call.raw
    if (candidate.ask || !isThingAsPeriod(period, text)) return undefined
    return { ...candidate, call: { ...candidate.call, raw } }
  },
}
