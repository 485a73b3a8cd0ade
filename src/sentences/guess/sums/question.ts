// sums/ reads a calculation in plain words. In "down 47m, slo 99.9, what's left?", label.ts gives each number a role, readings.ts makes
// facts of those, and match-call.ts finds the call. This file weighs the readings, and decides whether to answer or to ask.

import { isDeepStrictEqual } from 'node:util'
import type { Call } from '../../../core/call.ts'
import type { ClaimedFigure } from '../../../core/grammar/candidate.ts'
import type { Question, QuestionType } from '../../../core/question.ts'
import { weigh } from '../../../lib/math/regression.ts'
import { omitUndefined } from '../../../lib/omit-undefined.ts'
import { windowSeconds } from '../../../values/calendar.ts'
import { scanFully } from '../../../values/scan/full-scan.ts'
import { exact } from '../../../values/scan/numbers.ts'
import { scan } from '../../../values/scan/scan.ts'
import type { Clock, ScannedValue } from '../../../values/types.ts'
import { claimsIn } from '../../sum-facts/claims.ts'
import { weightedSeconds } from '../../sum-facts/option-texts.ts'
import { LabelledMessage, type LabelledQuantity, type QuantityRole } from '../../sum-facts/parts.ts'
import { knownIn } from '../../sum-facts/thread.ts'
import { type LearnedModels, openWeights } from '../models/features.ts'
import type { Sentence } from './follow-up.ts'
import { isTelling, mayMatter, speaksAgainst } from './left-out.ts'
import { matchCall } from './match-call.ts'
import { readingWith } from './other-readings.ts'
import { featuresOfReadings, type ParsedQuestion, readingsOf } from './readings.ts'
import { unusualRole } from './unusual-roles.ts'

export interface WeighedReading extends Question, Pick<ParsedQuestion, 'call' | 'missing'> {
  readonly probability: number
  /** What the message does to its thread, such as "add". */
  readonly change?: QuestionType
  /** Numbers that were said and have no part in the answer, as they were typed. */
  readonly unused: readonly string[]
  /** Those of them that are to be checked. */
  readonly claims?: readonly ClaimedFigure[]
  /** The rule in `left-out.ts` or `unusual-roles.ts` by which it's only offered. */
  readonly doubt?: string
  /** The number that the doubt is about, as it was typed, and the reading that gives it another part. */
  readonly unclear?: string
  readonly instead?: Answerable
  /** For its button, in place of its facts in words. */
  readonly label?: string
}

interface QuestionContext extends Clock {
  /** The question that this message may go on with, as it was kept with the thread. */
  readonly before?: Question
}

/** Longer texts are reports, not questions, and reading time grows with the square of their numbers. */
const LONGEST = 1200
const MOST_NUMBERS = 40
/** Facts are floats, and larger values would overflow. */
const LARGEST = 1e100

/** Reads a text as a sum, and returns its possible readings with their probabilities, the likeliest first. It never throws for a text. */
export function readQuestion(
  text: string,
  asked: QuestionContext,
  learned: LearnedModels = openWeights(),
): readonly WeighedReading[] {
  if (text.length > LONGEST) return []
  const quantities = scanFully(text)
  if (quantities.length > MOST_NUMBERS || quantities.some(({ value }) => value > LARGEST)) return []
  const { before, ...clock } = asked
  const message = { ...clock, text, quantities }
  const readings = readingsOf(learned, message, before)
  const weights = weigh(learned.judge, featuresOfReadings(readings, message, learned, before))
  return (before ? boundChanceOfTalk(weights, readings, text) : weights)
    .map((probability, at) => toWeighedReading(readings[at] as ParsedQuestion, probability, message, before))
    .sort((a, b) => b.probability - a.probability)
}

/**
 * Bounds the probability that a follow-up is only talk (the reading `other`). Two models give one, and the judge of whole readings may
 * only stray so far from the labels of single numbers.
 */
function boundChanceOfTalk(weights: readonly number[], readings: readonly ParsedQuestion[], text: string): number[] {
  const other = readings.findIndex(({ wanted }) => wanted === 'other')
  const byJudge = weights[other]
  const byLabels = readings[other]?.likely ?? 0
  if (byJudge === undefined) return [...weights]
  // Numbers that no reading can place don't become talk for that.
  if (/\d/.test(text)) return weights.with(other, Math.min(byJudge, (1 + byLabels) / 2))
  // Nor does "were any patients affected?" ask for the budget, only because nothing else fits.
  const talk = text.split(' ').length > 2 ? Math.max(byJudge, byLabels) : byJudge
  return weights.map((weight, at) => (at === other ? talk : (weight * (1 - talk)) / (1 - byJudge || 1)))
}

/** The numbers without a part in the answer: spare facts, those without a role, and outages outside the window. */
function unusedQuantities(reading: ParsedQuestion, parts: readonly LabelledQuantity[], text: string): ScannedValue[] {
  const { facts, told, aside, spare } = reading
  const outside =
    told.outages?.filter(({ day }) => day && aside?.outages && !facts.outages?.some((each) => each.day === day)) ?? []
  return [
    ...parts.filter(({ role }) => spare.some((name) => (ROLE_OF[name] ?? name) === role)),
    ...parts.filter((each) => isTelling(each, text, facts.outages?.length ?? 0)),
    ...parts.filter(({ quantity }) => outside.some(({ seconds }) => seconds === quantity.value)),
  ].map(({ quantity }) => quantity)
}

/** A reading with the numbers that it leaves out, any doubt about one of them, and the reading to offer beside it. */
function toWeighedReading(
  reading: ParsedQuestion,
  probability: number,
  { text, quantities, ...clock }: Sentence,
  before?: Question,
): WeighedReading {
  const { wanted, facts, told, aside, call, missing, labelling } = reading
  const parts = quantities.map(
    (quantity, at): LabelledQuantity => ({ quantity, role: labelling.roles[at] ?? 'none' }),
  )
  const unused = unusedQuantities(reading, parts, text)
  const claims = call ? claimsIn(text, reading, unused) : []
  const others = parts.filter(({ quantity }) => !claims.some((claim) => claim.text === quantity.text))
  const message = new LabelledMessage(text, labelling.wanted, parts, clock, before ? knownIn(before) : {})
  const doubt = call && (mayMatter(others, message, told, facts) ?? unusualRole(message, call))
  const unclear = probability >= LEAST ? doubt?.value : undefined
  const instead = unclear && alternativeTo(reading, unclear, message, probability)
  return {
    probability: speaksAgainst(doubt?.name) ? Math.min(probability, MOST_OPEN) : probability,
    change: labelling.wanted,
    wanted,
    facts,
    missing,
    unused: unused.map((each) => each.text),
    ...omitUndefined({
      aside,
      call,
      doubt: doubt?.name,
      unclear: unclear?.text,
      instead,
      claims: claims[0] && claims,
    }),
  }
}

/** The same question with an unclear number in another role, if a call answers that. */
function alternativeTo(
  { wanted, facts, aside }: ParsedQuestion,
  unclear: ScannedValue,
  message: LabelledMessage,
  probability: number,
): Answerable | undefined {
  const other = readingWith(unclear, facts, message)
  const matched = other && matchCall({ wanted, facts: other.facts })
  if (!other || !matched) return undefined
  return { ...matched, ...other, ...omitUndefined({ aside }), wanted, probability, unused: [] }
}

/** Facts that aren't named as the role of their numbers is. */
const ROLE_OF: Readonly<Record<string, QuantityRole>> = { outages: 'outage', unspent: 'left' }
const MOST_OPEN = 0.5

export type Answerable = WeighedReading & { readonly call: Call }

/** With neither, it's no question about a budget or availability, but rather one for the library. */
interface Verdict {
  readonly sure?: Answerable
  /** Otherwise two readings at most, to choose from. */
  readonly offered: readonly Answerable[]
}

/**
 * From here on an answer goes out without asking. On writers that the weights had not seen, a lower bound adds one misreading for every two or three more answers.
 */
export const SURE = 0.75
/** The same for a reading that uses or checks every number, if no other that is beyond doubt has as much as `RIVAL`. */
const SURE_WITHOUT_RIVAL = 0.62
const RIVAL = 0.1
/** The same for a question that changes no number of its thread. Misread, it gets a true answer to another question. */
const SURE_OF_QUESTION = 0.55
/** The labelled threads hold all that people say. What they address to the bot is talk less often. */
const TALK_DISCOUNT = 0.5
/** From here on, a message that gives the value which was asked for isn't talk. */
const LEAST_AWAITED = 0.3
/** Below this a reading isn't worth a button. */
const LEAST = 0.08
/** So likely must it be a question of ours, all readings together, to ask back. */
const OURS = 0.5

/** Questions whose answers tell each other's numbers: a burn rate over the window is the share of the budget that was spent. */
const ALIKE: ReadonlySet<string> = new Set(['budget', 'allowed', 'burn', 'had'])
/** What stands first must be likely enough by itself. */
const FIRST = 0.45

/** A key that's equal for two readings whose answers have the same numbers, so that neither is a wrong answer to the other. */
export function sameNumbers({ wanted, facts }: Question): string {
  // "Can we take another 10 minutes?" is answered by how many fit, and by what they would leave.
  const { mttr: seconds, ...spent } = facts
  if (wanted === 'afford' && seconds)
    return sameNumbers({ wanted: 'budget', facts: { ...spent, outages: [...(facts.outages ?? []), { seconds }] } })
  const { window = '30d', failed, outages, rate, total: statedTotal, ...rest } = facts
  const total = statedTotal ?? (rate && Math.round(rate * windowSeconds(window)))
  // Counts are of the whole window, however long it is.
  const hasCounts = failed !== undefined && total !== undefined
  const counts = hasCounts && wanted !== 'budget' ? { errors: exact((100 * failed) / total) } : { failed, total }
  const each = outages?.map(({ seconds, percent = 100 }) => [seconds, percent])
  const others = omitUndefined({
    ...rest,
    ...counts,
    outages: ALIKE.has(wanted) && outages ? exact(weightedSeconds(outages)) : each,
  })
  // Outages on the clock depend on where the window lies. For others, only its length matters.
  const period = outages?.some(({ from }) => from) ? window : windowSeconds(window)
  const comparedPeriod = hasCounts && wanted === 'budget' ? '' : period
  return JSON.stringify([ALIKE.has(wanted) ? 'budget' : wanted, comparedPeriod, Object.entries(others).sort()])
}

export const sumOf = (readings: readonly WeighedReading[]): number =>
  readings.reduce((sum, { probability }) => sum + probability, 0)

const DISCOUNTS =
  /\b(?:(?:that|it|one) was (?:only |just )?(?:planned|staging)|false alarm|(?:only|not) count|all but|overlap\w*|happen(?:ed|s) (?:again|twice|(?:a )?\w+ time))\b|n['’]?t count\b/i

/** How likely a message changes the numbers of its thread, even if no reading says how. */
export function chanceOfChange(text: string, asked: QuestionContext & { readonly before: Question }): number {
  const known = knownIn(asked.before)
  const readings = readQuestion(text, asked)
  const changes = readings.filter((each) =>
    each.call ? !isDeepStrictEqual(knownIn(each), known) : each.wanted === 'adjust',
  )
  // Training has too few of these to tell them from a story.
  const movesTime = known.outages?.some(({ from }) => from) && scan(text).some(({ kind }) => kind === 'time')
  const mayChange = DISCOUNTS.test(text) || (movesTime && /\b(?:already|still|actually|though)\b/i.test(text))
  const unexplained = readings.length > 0 && scan(text).length > 0 ? 1 - sumOf(readings) : 0
  return (mayChange ? 0.25 : 0) + sumOf(changes) + unexplained
}

/** Whether to answer the likeliest reading, to offer some as buttons, or to do neither. */
export function verdictOn(readings: readonly WeighedReading[], before?: Question): Verdict {
  const answerable = readings.filter((each): each is Answerable => each.call !== undefined)
  const [best, ...rest] = answerable
  if (!best) return { offered: [] }
  const chanceOfTalk = readings.find(({ wanted }) => wanted === 'other')?.probability ?? 0
  if (isSure(best, answerable, chanceOfTalk, before)) return { sure: best, offered: [] }

  const chanceOfQuestion = sumOf(answerable)
  // What tells more of something else, and lacks a target, is a story with numbers in it.
  const isStory = best.missing.length > 0 && best.probability <= chanceOfTalk
  const isTalk = chanceOfQuestion < OURS && (chanceOfQuestion <= chanceOfTalk || isStory)
  return { offered: isTalk || best.probability < LEAST ? [] : toOffer(best, rest) }
}

/** What a follow-up's probabilities are divided by: 1 less half the chance of talk, or less all of it if it gives the awaited value. */
function chanceWithoutTalk(best: Answerable, chanceOfTalk: number, { awaits }: Question): number {
  const givesAwaitedValue = awaits && awaits in best.facts && best.probability >= LEAST_AWAITED
  return 1 - (givesAwaitedValue ? 1 : TALK_DISCOUNT) * chanceOfTalk
}

/** Whether the best reading, together with those that have the same numbers, is likely enough to answer. */
function isSure(
  best: Answerable,
  answerable: readonly Answerable[],
  chanceOfTalk: number,
  before?: Question,
): boolean {
  const chanceOfRequest = before ? chanceWithoutTalk(best, chanceOfTalk, before) : 1
  const standsFirst = best.probability >= FIRST * chanceOfRequest
  if (!standsFirst || best.doubt) return false
  const bestNumbers = sameNumbers(best)
  const chanceOfNumbers = sumOf(answerable.filter((each) => sameNumbers(each) === bestNumbers))
  // A reading that changes no fact only asks something else of the same numbers, so it has a threshold of its own.
  const changesNothing = before && best.unused.length === 0 && isDeepStrictEqual(knownIn(best), knownIn(before))
  if (changesNothing) return chanceOfNumbers >= SURE_OF_QUESTION

  const rivals = answerable.filter((each) => each.probability >= RIVAL && sameNumbers(each) !== bestNumbers)
  const hasRival = rivals.some(({ doubt }) => before || !speaksAgainst(doubt))
  const isComplete = best.missing.length === 0 && best.unused.length <= (best.claims?.length ?? 0)
  return chanceOfNumbers / chanceOfRequest >= (isComplete && !hasRival ? SURE_WITHOUT_RIVAL : SURE)
}

/** The likeliest reading and one more. A "yes" takes the first, so one that places an unclear number goes before it. */
function toOffer(best: Answerable, rest: readonly Answerable[]): Answerable[] {
  // Beside a reading that leaves out a number, even an unlikely one that uses it is worth a button.
  const isWorth = ({ probability, unused }: Answerable): boolean =>
    probability >= (best.doubt && unused.length === 0 ? LEAST / 4 : LEAST)
  const others = rest.filter(isWorth)
  if (!best.instead) return [best, ...others.slice(0, 1)]
  // A reading that the weights found for all numbers is likelier than one that was put together here.
  const whole = others.find(({ doubt, unused, missing }) => !doubt && unused.length + missing.length === 0)
  return whole && best.unused.length > 0 ? [best, whole] : [best.instead, best]
}

/** The call for a text that is surely a whole sum, such as "down 47m, slo 99.9". Undefined if Nines would have to ask. */
export const verdictCall = (text: string, clock: Clock): Call | undefined =>
  verdictOn(readQuestion(text, clock)).sure?.call
