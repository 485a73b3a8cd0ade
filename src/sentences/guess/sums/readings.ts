// The whole readings of a message (what is wanted, the facts and the call), and the features by which the learned judge weighs them.

import { isDeepStrictEqual } from 'node:util'
import type { Call } from '../../../core/call.ts'
import {
  type FactName,
  type Facts,
  factsIn,
  type Question,
  type QuestionType,
  WANTED,
} from '../../../core/question.ts'
import { windowSeconds } from '../../../values/calendar.ts'
import type { Clock } from '../../../values/types.ts'
import { FOLLOW_UPS } from '../../sum-facts/parts.ts'
import { readFacts } from '../../sum-facts/read.ts'
import { knownIn, tellsCase } from '../../sum-facts/thread.ts'
import type { Models } from '../models/features.ts'
import { speechOf } from '../models/speech.ts'
import { mayPlay, mayWant } from './cues.ts'
import { applyFollowUp, outagesInWindow, type Sentence } from './follow-up.ts'
import { type Labelling, label } from './label.ts'
import { awaitedIn, type MatchedCall, matchCall } from './match-call.ts'

export interface ParsedQuestion extends Question, Pick<MatchedCall, 'missing' | 'spare'> {
  /** How likely the labels are, all labellings that come to the same added up. */
  readonly likely: number
  /** The likeliest labelling that comes to it. */
  readonly labelling: Labelling
  /** The facts of the message alone, without those of its thread. */
  readonly told: Facts
  /** Undefined for what is none of ours. */
  readonly call?: Call
}

/** A key that's equal for two readings that come to the same call. */
export const keyOf = ({ wanted, call }: ParsedQuestion): string => (call ? JSON.stringify(call) : wanted)

/** Makes one labelling into facts and a call. Undefined if the numbers can't play these roles, or no call answers the question. */
export function readingOf(labelling: Labelling, message: Sentence, before?: Question): ParsedQuestion | undefined {
  const known = before && knownIn(before)
  const { wanted, roles } = labelling
  const { text, quantities, ...clock } = message
  const empty = { wanted, facts: {}, told: {}, missing: [], spare: [], labelling, likely: Math.exp(labelling.log) }
  if (wanted === 'other' || wanted === 'adjust') return empty
  if (!mayWant(text, wanted, before?.wanted)) return undefined
  if (known && !roles.every((role) => mayPlay(text, role, known))) return undefined
  const parts = quantities.map((quantity, at) => ({ quantity, role: roles[at] ?? ('none' as const) }))
  const facts = readFacts(text, wanted, parts, clock, known)
  if (!facts) return undefined
  const alone = { wanted: wantedAsWorded({ wanted, facts }, text), facts }
  const matched = before ? applyFollowUp(before, alone, message, roles) : matchCallInWindow(alone, clock)
  return matched && { ...empty, ...alone, told: facts, ...matched }
}

/**
 * All readings of a message, the likeliest first. Labellings that come to the same call become one, and their chances add up.
 * @param before what the thread has asked so far, if there is one
 */
export function readingsOf(models: Models, message: Sentence, before?: Question): readonly ParsedQuestion[] {
  const byKey = new Map<string, ParsedQuestion>()
  for (const labelling of label(models, message.text, message.quantities, before)) {
    const reading = readingOf(labelling, message, before)
    if (!reading) continue
    const same = byKey.get(keyOf(reading))
    byKey.set(keyOf(reading), same ? { ...same, likely: same.likely + reading.likely } : reading)
  }
  return [...byKey.values()].sort((a, b) => b.likely - a.likely)
}

/** Finds a question's call without the outages on days outside its window. Those are set aside for a follow-up on another window. */
function matchCallInWindow({ wanted, facts }: Question, clock: Clock): (MatchedCall & Partial<Question>) | undefined {
  const { outages = [] } = facts
  // "Monthly" doesn't say which month, so only a window on the calendar leaves an outage out.
  const counted = (/[-@ ]/.test(facts.window ?? '') && outagesInWindow(facts, clock)) || []
  // If none is inside, rather the year or the window was misread.
  if (counted.length === outages.length || counted.length === 0) return matchCall({ wanted, facts })
  const inside = { ...facts, outages: counted }
  const matched = matchCall({ wanted, facts: inside })
  return matched && { ...matched, facts: inside, aside: { outages } }
}

/** What fails now is a rate at which a budget goes, and not what has become of it. */
const NOW = /\b(?:is|are|keeps?) failing\b|\bhow (?:fast|quick(?:ly)?)\b/i

/** Corrects the kind of question by its words: "budget" makes an allowance a budget, and "are failing" makes a budget a burn rate. */
function wantedAsWorded({ wanted, facts }: Question, text: string): Question['wanted'] {
  const isWhole = (other: Question['wanted']): boolean => matchCall({ wanted: other, facts })?.missing.length === 0
  if (wanted === 'allowed' && /\bbudget\b/i.test(text) && isWhole('budget')) return 'budget'
  return wanted === 'budget' && facts.errors !== undefined && NOW.test(text) && isWhole('burn') ? 'burn' : wanted
}

const COMPARED = 5

/** Only these have enough lines for weights of their own. */
const COMMON: readonly QuestionType[] = ['other', 'budget', 'allowed', 'had', 'together', 'credit']

const flag = (holds: boolean): number => (holds ? 1 : 0)

/** The features by which the learned judge compares the first few readings, one row for each. */
export function featuresOfReadings(
  readings: readonly ParsedQuestion[],
  message: Sentence,
  models: Models,
  before?: Question,
): number[][] {
  const speech = speechOf(message.text, before !== undefined, models.speech)
  const numbers = Math.log((speech.numbers + 1e-3) / (1.001 - speech.numbers)) / 3
  const term = Math.log(speech.term + speech.unknown + 1e-3) / 3
  return readings.slice(0, COMPARED).map((each, rank) => {
    const speechFeatures = each.wanted === 'other' ? [numbers, term] : [0, 0]
    const features = [...ownFeatures(each, rank, readings, message), ...speechFeatures]
    // The same features have other weights in a thread.
    return before ? [...features.map(() => 0), ...features, ...threadFitFeatures(each, before, message)] : features
  })
}

/** The judge's features, in a fixed order, for a reading by itself: how likely it is, its unused numbers, and implausible facts. */
function ownFeatures(
  reading: ParsedQuestion,
  rank: number,
  readings: readonly ParsedQuestion[],
  { text, quantities }: Sentence,
): number[] {
  const { told: facts, labelling, likely, missing, spare, wanted } = reading
  const sum = readings.reduce((whole, each) => whole + each.likely, 0)
  const share = likely / (sum || 1)
  // This is the strongest rival: the runner-up for the first reading, and the first for any other.
  const best = readings[rank === 0 ? 1 : 0]?.likely ?? 1e-9
  // The digits of "k8s", a "one" and the count of the listed outages are no values that were left over.
  const unused = quantities.filter(
    ({ from, kind, value, text: valueText }, at) =>
      labelling.roles[at] === 'none' &&
      !/[a-z]-?$/i.test(text.slice(Math.max(0, from - 2), from)) &&
      !/^one$/i.test(valueText) &&
      !(kind === 'number' && value === facts.outages?.length),
  )
  const telling = unused.filter(({ kind }) => /percent|length|range|nines|part/.test(kind))
  const times = quantities.filter(({ kind }, at) => kind === 'time' && labelling.roles[at] !== 'outage')
  const outages = facts.outages ?? []
  const used = facts.used ?? (facts.unspent === undefined ? undefined : 100 - facts.unspent)
  const down = outages.reduce((whole, { seconds }) => whole + seconds, 0)
  const window = facts.window === undefined ? 2_592_000 : windowSeconds(facts.window)
  const isOther = wanted === 'other'
  return [
    Math.log(likely + 1e-6) / 3,
    Math.log(share + 1e-4) / 3,
    Math.log((likely + 1e-6) / (best + 1e-6)) / 3,
    labelling.wantedLog,
    labelling.weakest,
    labelling.log / Math.max(1, quantities.length),
    flag(rank === 0),
    flag(missing.length > 0),
    flag(spare.length > 0),
    isOther ? 0 : Math.min(telling.length, 3),
    isOther ? 0 : Math.min(unused.length, 4),
    flag(isOther && quantities.length > 1),
    flag(isOther && quantities.length > 3),
    flag(!isOther && quantities.length === 0),
    flag(!isOther && times.length > 0 && outages.length === 0),
    flag(outages.length > 1),
    flag(outages.some(({ percent }) => percent !== undefined)),
    flag(down > window / 10),
    flag(down > window),
    flag((used ?? 0) > 100),
    flag(used !== undefined && outages.length > 0),
    flag(facts.target !== undefined && facts.target < 90),
    flag(facts.target === 100),
    flag((facts.errors ?? 0) > 50),
    flag((facts.parts ?? []).some(({ percent }) => percent < 80)),
    flag(facts.excluded !== undefined),
    flag(facts.failed !== undefined && facts.total !== undefined && facts.failed > facts.total / 2),
    flag(window < 86_400),
    flag(window < 7 * 86_400),
    flag(outages.length > 2),
    flag(outages.length > 1 && outages.some(({ from }) => from) && outages.some(({ day }) => !day)),
    1,
    ...COMMON.flatMap((each) => [flag(each === wanted), each === wanted ? Math.log(share + 1e-4) / 3 : 0]),
  ]
}

/** The judge's features for how a reading fits its thread. The weights depend on their order. */
function threadFitFeatures(reading: ParsedQuestion, before: Question, message: Sentence): number[] {
  const { text, quantities } = message
  const { labelling, call } = reading
  const awaited = awaitedIn(before)
  const isBare =
    quantities.length > 0 && !/\p{L}{4}/u.test(quantities.reduce((rest, each) => rest.replace(each.text, ''), text))
  // Each of these speaks against a reading that makes no call.
  const needsAnswer = [
    isBare,
    text.includes('?'),
    /\b99[.,]\d/.test(text),
    awaited !== undefined && quantities.length > 0,
  ]
  const changes = [
    ...questionChanges(reading, before, message, awaited),
    ...factChanges(reading, before, message, awaited),
  ]
  return [
    ...needsAnswer.map((each) => flag(!call && each)),
    ...changes.map((each) => flag(call !== undefined && each)),
    ...WANTED.map((each) => flag(each === labelling.wanted)),
  ]
}

/** The judge's features for whether a reading goes on with the thread's question, and gives the value that was asked for. */
function questionChanges(
  reading: ParsedQuestion,
  before: Question,
  { text, quantities }: Sentence,
  awaited?: FactName,
): boolean[] {
  const { wanted, told: stated, missing } = reading
  const hasSameFacts = isDeepStrictEqual(knownIn(before), knownIn(reading))
  const goesOn = wanted === before.wanted
  const givesFacts = factsIn(stated).length > 0
  const asks = text.includes('?')
  return [
    goesOn,
    goesOn && givesFacts,
    goesOn && hasSameFacts,
    goesOn && hasSameFacts && asks,
    hasSameFacts && /\d/.test(text),
    hasSameFacts && givesFacts,
    !goesOn && givesFacts && !asks,
    !goesOn && quantities.length > 0 && text.split(' ').length < 3 * quantities.length + 2,
    awaited !== undefined && awaited in stated,
    awaited !== undefined && missing.length > 0,
    awaited === undefined && missing.length > 0,
  ]
}

/** The judge's features for which of the thread's facts a reading drops, adds or changes by a lot, and which numbers it leaves unused. */
function factChanges(
  reading: ParsedQuestion,
  before: Question,
  { text, quantities }: Sentence,
  awaited?: FactName,
): boolean[] {
  const { told: stated, labelling } = reading
  const known = knownIn(before)
  const next = knownIn(reading)
  const outagesBefore = known.outages?.length ?? 0
  const outagesAfter = next.outages?.length ?? 0
  // A count is far off if it changes about twentyfold (10^1.3). A missing one gives NaN, which is never far.
  const isFar = (name: 'failed' | 'total'): boolean =>
    Math.abs(Math.log10((next[name] ?? Number.NaN) / (known[name] ?? Number.NaN))) > 1.3
  const isWholeCase = stated.target !== undefined && tellsCase(stated)
  return [
    !stated.target && factsIn(known).some((name) => !(name in next)),
    factsIn(stated).some((name) => !(name in known) && name !== 'window'),
    outagesAfter > outagesBefore,
    outagesAfter < outagesBefore && !stated.target,
    outagesBefore > 0 && outagesAfter === 0,
    outagesBefore > 0 && stated.outages !== undefined && !stated.target && !FOLLOW_UPS.has(labelling.wanted),
    known.target !== undefined && next.target !== known.target && (next.target ?? 100) < 99,
    next.window !== known.window,
    next.window !== known.window && !/\d/.test(text),
    (stated.attained ?? 100) < 90,
    isFar('failed') || isFar('total'),
    reading.spare.length > 0,
    isWholeCase,
    isWholeCase && !FOLLOW_UPS.has(labelling.wanted),
    factsIn(stated).length === 0 &&
      quantities.some((each) => /length|percent/.test(each.kind) && /\d/.test(each.text)),
    awaited !== undefined && labelling.roles.includes('none'),
    stated.outages?.some(({ seconds }) => seconds >= 86_400) === true,
  ]
}
