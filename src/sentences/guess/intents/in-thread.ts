// Turns a message that goes on from the question before it into a call, or asks back.

import { isDeepStrictEqual } from 'node:util'
import type { Candidate } from '../../../core/grammar/candidate.ts'
import { type Facts, factsIn, type Question, without } from '../../../core/question.ts'
import { omitUndefined } from '../../../lib/omit-undefined.ts'
import { readReport } from '../../../values/outage/report.ts'
import { ADDS } from '../../../values/outage/roles.ts'
import { periodIn } from '../../../values/periods/period.ts'
import { scan } from '../../../values/scan/scan.ts'
import type { Clock } from '../../../values/types.ts'
import { OF_BUDGET } from '../../analyse.ts'
import { FOLLOW_UPS, saysNothingSpent } from '../../sum-facts/parts.ts'
import { questionOf } from '../../sum-facts/recall.ts'
import { knownIn, tellsCase } from '../../sum-facts/thread.ts'
import { rivalsOf } from '../numbers/doubts.ts'
import { factsAfterChange, isRelative } from '../numbers/relative.ts'
import { markMissingLength } from '../numbers/unstated.ts'
import { askWhichReading, isBare, toCandidate } from '../sums/candidate.ts'
import { ON_TOP } from '../sums/follow-up.ts'
import { matchCall } from '../sums/match-call.ts'
import { carriedOver } from '../sums/paraphrase.ts'
import { type Answerable, readQuestion, sumOf, verdictOn, type WeighedReading } from '../sums/question.ts'
import { askHowLong, notUnderstood } from './ask-back.ts'
import { ASKS_NAME } from './budget-question.ts'
import { ASKS_WHY } from './subcommands.ts'

const ONE_MORE = /\b(?:there was|we had|forgot) (?:also )?(?:a second|a third|another) (?:outage|incident)\b[^?]*$/i
const SUPPOSES =
  /(?:^\W*|\b(?:what|and|but) )(?:if|suppose|imagine|assuming|without|with no|starting from)\b|\bhad (?:\w+ ){1,3}been\b/i
const COUNTS_TIMES = /\b(?:first|second|third|fourth|\d+(?:st|nd|rd|th)) time\b/i

/** A message that goes on with the question before it, such as "and for 99.95?"; undefined if it stands by itself. */
export function readFollowUp(text: string, clock: Clock, before: Question): Candidate | undefined {
  if (isNoFollowUp(text) || isWholeQuestion(text, clock, before)) return undefined
  // The saved SLO's own intents know better what "undo" means after a logged incident.
  const relative = before.isSaved ? undefined : readRelativeChange(text, clock, before)
  return relative ?? readAnnouncedOutage(text, before) ?? readByWeights(text, clock, before)
}

/** Whether the words rule out a change of the thread's numbers, as "that's the second time", "why?" and "what is that called?" do. */
function isNoFollowUp(text: string): boolean {
  // "The second time" counts outages that nobody has described.
  const onlyCounts = COUNTS_TIMES.test(text) && !/\d ?(?:m|h|s)|same|\bif\b|\bwas \d/i.test(text)
  const asksReason = ASKS_WHY.test(text) && !/\d|\b(?:over|budget|left)\b/i.test(text)
  return onlyCounts || asksReason || ASKS_NAME.test(text)
}

/** Whether a message is a complete question that needs nothing from the thread's, as "down 20m, slo 99.9 over 30 days" is. */
function isWholeQuestion(text: string, clock: Clock, before: Question): boolean {
  if (before.awaits || before.open || scan(text).length === 0 || SUPPOSES.test(text)) return false
  const { sure } = verdictOn(readQuestion(text, clock))
  // A system with its own parts, count and target needs nothing from a thread about something else.
  const isWholeSystem = sure?.facts.parts && sure.facts.target && sure.facts.copies
  if (isWholeSystem && !knownIn(before).parts) return true
  if (!sure || sure.missing.length + sure.unused.length > 0) return false
  const { facts, wanted } = sure
  const known = knownIn(before)
  const change = readQuestion(text, { ...clock, before })[0]?.change ?? wanted
  const addsToThread = tellsCase(known) && (ADDS.test(text) || ON_TOP.test(text))
  if (FOLLOW_UPS.has(change) || addsToThread) return false
  // An SLO alone only asks something with its window, and "is that within 99.95 a week?" has the thread's outage in mind.
  if (isBare(facts)) return facts.window !== undefined && wanted === 'allowed' && change === 'allowed'
  return !needsSloOfThread(sure, known)
}

/** Whether a question lacks a window or a target that it needs and that the thread knows. */
function needsSloOfThread({ facts, wanted }: Question, known: Facts): boolean {
  const needsWindow = !facts.window && (facts.outages ?? facts.target) !== undefined
  const needsTarget = facts.target === undefined && ['budget', 'page'].includes(wanted)
  return (needsWindow && known.window !== undefined) || (needsTarget && known.target !== undefined)
}

const hasSameFacts = (one: Question, other: Question): boolean => isDeepStrictEqual(knownIn(one), knownIn(other))

/** Marks the thread's facts as a guess until somebody picks a reading, and keeps the last sure ones for "undo that". */
const asGuess = (before: Question): Partial<Question> =>
  omitUndefined({
    unsure: true,
    previous: (before.unsure && before.previous) || knownIn(before),
    isSaved: before.isSaved,
  } as const)

/** Answers a reading, and keeps the facts from before the last change for "undo that". */
function answerWithUndo(reading: Answerable, question: Question, before: Question): Candidate {
  const previous = (hasSameFacts(reading, before) && before.previous) || knownIn(before)
  return { ...toCandidate(reading), next: { question: { ...question, previous } }, isCertain: true }
}

/** A change that is given relative to what the thread knows, such as "twice as long". Throws a Refusal if it's unclear. */
function readRelativeChange(text: string, clock: Clock, before: Question): Candidate | undefined {
  const changes = factsAfterChange(text, before, clock).flatMap((facts) => askedWith(before, facts))
  const [change, other] = changes
  if (change && (before.unsure || other)) throw askWhichReading(changes, asGuess(before))
  if (change) return answerWithUndo(change, toCandidate(change).next.question, before)
  if (isRelative(text)) throw notUnderstood(text, before)
  return undefined
}

/** "There was another outage" keeps the call, and waits for the length. */
function readAnnouncedOutage(text: string, before: Question): Candidate | undefined {
  const isAnnounced = knownIn(before).outages && ONE_MORE.test(text) && scan(text).every(({ kind }) => kind === 'day')
  const matched = isAnnounced && matchCall(before)
  if (!matched) return undefined
  const { unsure, open, ...settled } = before
  return { call: matched.call, next: { question: { ...settled, awaits: 'outages' } }, isCertain: true }
}

/** The readings without those that the words rule out, which the weights can't always tell. */
function possibleReadings(text: string, clock: Clock, before: Question): readonly WeighedReading[] {
  const readings = readQuestion(text, { ...clock, before })
  const { outages, target, attained, window } = knownIn(before)
  // After an outage, "75% of users were fine" says whom it spared. It isn't a target or an uptime.
  const isOfSpared = outages && tellsSparedUsers(text, clock)
  // "How much was left last month?" isn't asked about the window that the thread had.
  const namesWindow =
    readings[0]?.call && knownIn(readings[0]).window !== window && scan(text).length === 1 && periodIn(text)
  function isRuledOut(reading: WeighedReading): boolean {
    if (!reading.call) return false
    if (isOfSpared) return knownIn(reading).target !== target || knownIn(reading).attained !== attained
    return Boolean(namesWindow) && hasSameFacts(reading, before)
  }
  const remainingChance = 1 - sumOf(readings.filter(isRuledOut))
  return readings
    .filter((reading) => !isRuledOut(reading))
    .map((reading) => ({ ...reading, probability: reading.probability / remainingChance }))
}

/** Whether the only value of a text says how many users an outage didn't hit, as in "75% of users were fine". */
function tellsSparedUsers(text: string, clock: Clock): boolean {
  const { roles, change } = readReport(text, clock)
  return roles.length === 1 && roles[0]?.role === 'spared' && change.of === 'users' && !OF_BUDGET.test(text)
}

/** The reading of the learned weights. Throws a Refusal that offers the likeliest ones if there's any doubt. */
function readByWeights(text: string, clock: Clock, before: Question): Candidate | undefined {
  const readings = possibleReadings(text, clock, before)
  if (readings[0]?.wanted === 'adjust' && !before.isSaved) throw notUnderstood(text, before)
  const { sure, offered } = verdictOn(readings, before)
  const changesNothing = (reading: Question): boolean => hasSameFacts(reading, before)
  if (offered.length > 0) {
    const factsStayCertain = !before.unsure && offered.every(changesNothing)
    throw askWhichReading(offered, factsStayCertain ? {} : asGuess(before))
  }
  if (!sure) return undefined
  // A what-if that changes nothing wasn't understood.
  const supposesInWords = SUPPOSES.test(text) && !/\d/.test(text)
  if (supposesInWords && /budget|credit/.test(sure.wanted) && changesNothing(sure)) throw notUnderstood(text, before)
  return answerUnlessInDoubt(sure, text, clock, before)
}

/** Answers the weights' sure reading. Asks which is meant if the words allow other facts too, or if it builds on an unconfirmed guess. */
function answerUnlessInDoubt(sure: Answerable, text: string, clock: Clock, before: Question): Candidate | undefined {
  const rivals = rivalsOf(before, sure, { text, quantities: scan(text), ...clock })
  if (rivals && before.isSaved) return undefined
  const restsOnGuess = before.unsure && (sure.change === 'remove' || carriedOver(before, sure, text).length > 0)
  if (rivals || restsOnGuess) {
    const rivalReadings = (rivals ?? []).flatMap((facts) => askedWith(sure, facts))
    throw askWhichReading([sure, ...rivalReadings], asGuess(before))
  }
  const { question } = toCandidate(sure).next
  askHowLong(text, sure.call, question)
  return answerWithUndo(sure, markMissingLength(question, text, before), before)
}

/** The same question with other facts, as a list of one reading, or of none if no subcommand answers it. Unneeded facts are set aside. */
export function askedWith({ wanted, aside = {} }: Question, facts: Facts): Answerable[] {
  const matched = matchCall({ wanted, facts }, factsIn(aside))
  if (!matched) return []
  const used = without(facts, matched.unneeded)
  return [{ ...matched, wanted, facts: used, aside: without(facts, factsIn(used)), probability: 1, unused: [] }]
}

/** Whether a question is only a fragment without its thread: it lacks a fact that the thread has, or leaves out the thread's downtime. */
function isFragmentOfThread(question: Question, known: Facts): boolean {
  if (matchCall(question)?.missing.some((name) => name in known)) return true
  return Boolean(tellsCase(known)) && !known.parts && saysNothingSpent(question.facts)
}

/** Fits a question that was read by itself into its thread. "What's left?" gets the thread's facts, and the thread forgets none of them. */
export function withThread(alone: Candidate, text: string, before: Question, clock: Clock): Candidate {
  const question = alone.next?.question ?? questionOf(alone.call, clock)
  if (!question || alone.isCertain) return alone
  const known = knownIn(before)
  const keepingAside = (aside: Facts): Candidate => ({ ...alone, next: { question: { ...question, aside } } })
  if (isWholeQuestion(text, clock, before)) {
    // What an SLO allows is a detour, after which "what's left?" is about the thread's outages again.
    const isDetour = isBare(question.facts) && !before.isSaved
    return isDetour && known.outages ? keepingAside({ outages: known.outages }) : alone
  }
  if (factsIn(question.facts).length > 0) {
    // It didn't fit its thread, and isn't whole without it. An answer would drop what the thread knows.
    if (!before.isSaved && isFragmentOfThread(question, known)) throw notUnderstood(text, before)
    return alone
  }
  // The question has no facts of its own, so it's asked with the thread's.
  const [reading] = askedWith({ ...question, aside: known }, known)
  if (!reading) return keepingAside(known)
  if (before.unsure) throw askWhichReading([reading], { unsure: true })
  return { ...alone, ...toCandidate(reading) }
}
