// Joins what a message says to the question before it, and finds the call that answers both together.

import { type Facts, factsIn, type Question, type QuestionType, without } from '../../../core/question.ts'
import { isInWindow } from '../../../values/calendar.ts'
import { dayOf } from '../../../values/day.ts'
import { repeatOutage } from '../../../values/outage/change.ts'
import { ADDS } from '../../../values/outage/roles.ts'
import type { Outage } from '../../../values/outage/types.ts'
import { exact } from '../../../values/scan/numbers.ts'
import type { Clock, ScannedValue } from '../../../values/types.ts'
import { weightedSeconds } from '../../sum-facts/option-texts.ts'
import { FOLLOW_UPS, type QuantityRole, wantsPace } from '../../sum-facts/parts.ts'
import { EACH } from '../../sum-facts/read.ts'
import { factsBeforeChange, knownIn, mergeFacts, tellsCase } from '../../sum-facts/thread.ts'
import { type MatchedCall, matchCall } from './match-call.ts'

export interface Sentence extends Clock {
  readonly text: string
  readonly quantities: readonly ScannedValue[]
}

/** "Next incident: ..." has nothing to do with what happened before. */
export const ANEW =
  /\b(?:next|new|different|separate|unrelated) (?:one|incident|outage|case|svc|service|team|question|topic)\b|\b(?:start (?:over|again|fresh)|forget (?:all|everything)|moving on|next up|on its own)\b|^\W*unrelated\b/i
/** Whatever else the message asks, its outage comes on top. */
export const ON_TOP =
  /\b(?:an[oth]{3}er|there was a (?:second|third|fourth)|plus|adds(?! up)|on top|same thing happened|additional(?:ly)?|one more)\b|(?:\d|\b(?:twice|times|two|three|four|five|six|ten|twenty)) more\b(?! like)|\b(?:second|third) time\b(?! (?:was|only|took|lasted))|^\W*(?:also|and then|\+)/i
const ALL_OF_THEM = /\b(?:both|all of them|each of them|all (?:three|four))\b/i
export const IN_TOTAL = /\b(?:total(?! outage| blackout)|altogether|in all|overall|combined)\b/i
const ORDINALS = [
  'first|1st (?:one|was)|earlier one|former|original (?:one|outage|incident)',
  'the second|second(?= one| wave| time (?:was|only|took|lasted)| outage| incident| was| only| hit| lasted)|2nd (?:one|was)',
  'third one|3rd one',
].map((words) => new RegExp(`\\b(?:${words})\\b`, 'i'))
const THE_LAST =
  /\b(?:last|latest|that|this) (?:one|outage|incident)\b|\blatter\b|\bthe last\W*$|^\W*that \w+ (?:was|only|hit|affected)/i

/** The index of the outage that a message points at, as with "the first one", "the longest", "Monday's" or "not 12 but 15". */
export function pointedAt(
  outages: readonly Outage[],
  message: Sentence,
  roles?: readonly QuantityRole[],
): number | undefined {
  const ordinal = ORDINALS.findIndex((words) => words.test(message.text))
  if (outages[ordinal]) return ordinal
  const size = /\b(?:(long|bigg?)|short|small)(?:est|(?:er)? one)\b/i.exec(message.text)
  const lengths = outages.map(({ seconds }) => seconds)
  // `size[1]` is only set for "long" and "big".
  if (size && lengths.length > 1) return lengths.indexOf(size[1] ? Math.max(...lengths) : Math.min(...lengths))
  const partial = outages.flatMap(({ percent }, at) => (percent ? at : []))
  if (partial.length === 1 && /\bthe (?:partial|degrad|brownout)/i.test(message.text)) return partial[0]
  for (const [at, quantity] of message.quantities.entries()) {
    const index = outageWithValue(outages, quantity, roles?.[at] ?? 'none', message)
    if (index >= 0) return index
  }
  return outages[0] && THE_LAST.test(message.text) ? outages.length - 1 : undefined
}

/** The index of the last outage with this day or length, or -1. A length that has a role of its own only points after "the" or "that". */
function outageWithValue(
  outages: readonly Outage[],
  quantity: ScannedValue,
  role: QuantityRole,
  message: Sentence,
): number {
  const { kind, text, value, from } = quantity
  const date = kind === 'day' ? dayOf(text, message)?.toString() : undefined
  if (date) return outages.findLastIndex(({ day }) => day === date)
  if (role !== 'none' && !/\b(?:the|that|those|these) $/i.test(message.text.slice(0, from))) return -1
  const length = kind === 'number' ? 60 * value : value
  return outages.findLastIndex(({ seconds }) => seconds === length)
}

/** Splits a repeated outage, such as "twice, 8 minutes each", into single ones once a message speaks of one of them. */
export function oneByOne(facts: Facts, text: string): Facts {
  const [only, other] = facts.outages ?? []
  const meansOne = ORDINALS.some((words) => words.test(text)) || /\b(?:last one|one of (?:th|the))/i.test(text)
  if (!meansOne || !only || other) return facts
  const { times = 1, seconds, ...rest } = only
  if (!Number.isInteger(times) || times <= 1 || times > 12) return facts
  return { ...facts, outages: Array.from({ length: times }, () => ({ ...rest, seconds: seconds / times })) }
}

/** The outages without those whose day is outside the window. Clock ranges stay, since the command cuts them to it. */
export const outagesInWindow = ({ outages, window }: Facts, clock: Clock): Facts['outages'] =>
  outages?.filter(({ day, from }) => from || !day || !window || isInWindow(day, window, clock))

/** One reading of a message, beside the question before it. */
interface Turn {
  readonly before: Question
  /** What the thread knows. */
  readonly known: Facts
  readonly message: Sentence
  readonly text: string
  /** What the reading wants, its facts, and the quantities that it gives no role. */
  readonly wanted: QuestionType
  readonly facts: Facts
  readonly leftOver: readonly ScannedValue[]
}

/**
 * Joins a follow-up's reading to the thread's question, and finds the call for both. "And for 99.95?" after "down 47m, slo 99.9" gives
 * 47 minutes at 99.95. Undefined if the two don't go together.
 */
export function applyFollowUp(
  before: Question,
  reading: Question,
  message: Sentence,
  roles: readonly QuantityRole[],
): (Question & MatchedCall) | undefined {
  const { text } = message
  const { wanted } = reading
  // "An outage like this" isn't the length that was asked about before.
  const asksLikeThis = wanted === 'afford' && knownIn(before).outages
  const known = without(oneByOne(knownIn(before), text), asksLikeThis ? ['mttr'] : [])
  // "Would a full outage have paged us?" has a share without a number.
  const isFull = wanted === 'page' && !tellsCase(reading.facts) && /\b(?:full|total|complete) outage\b/i.test(text)
  const facts: Facts = isFull && tellsCase(known) ? { ...reading.facts, errors: 100 } : reading.facts
  const leftOver = message.quantities.filter((_, at) => roles[at] === 'none')
  const turn = { before, known, message, text, wanted, facts, leftOver }
  if (MISREADINGS.some((applies) => applies(turn))) return undefined
  const restated = restateQuestion(turn)
  if (restated) return applyFollowUp(restated.before, { ...reading, facts: restated.facts }, message, roles)
  const outageIndex = pointedAt(known.outages ?? [], message, roles)
  const merged = mergedFacts(turn, outageIndex)
  return merged && nextQuestion(turn, merged, outageIndex)
}

/** Whether a value such as "twice" or "half" makes an outage larger or smaller. "A third" is more likely an ordinal. */
const scalesOutage = ({ kind, value }: ScannedValue): boolean =>
  kind === 'times' ? value > 1 : /percent|part/.test(kind) && value !== 1 / 3

/** Each of these rules a reading out. */
const MISREADINGS: readonly ((turn: Turn) => unknown)[] = [
  // "99.5?" doesn't ask a new kind of question.
  ({ wanted, before, text }) => !FOLLOW_UPS.has(wanted) && !/[a-z]/i.test(text) && wanted !== before.wanted,
  // "10 more minutes" takes nothing away.
  ({ wanted, text }) => wanted === 'remove' && ON_TOP.test(text),
  // Most changes need a value.
  ({ wanted, facts }) => FOLLOW_UPS.has(wanted) && !/remove|again|undo/.test(wanted) && factsIn(facts).length === 0,
  // After "a fifth of the users", "no, a quarter" isn't a window.
  ({ facts, known, text }) =>
    facts.window === '90d' &&
    known.outages?.at(-1)?.percent &&
    /(?<!over |per |for |in |\d%? )\ba quarter\b/i.test(text),
  // A question about paging needs a length, so it can't leave the only one unused.
  ({ wanted, leftOver, facts, known, text }) =>
    wanted === 'page' &&
    leftOver.some(({ kind }) => kind === 'length') &&
    !facts.outages &&
    !known.outages &&
    !/window|\dx/i.test(text),
  // With a factor or a share, it isn't the same outage once more.
  ({ wanted, leftOver }) => wanted === 'again' && leftOver.some(scalesOutage),
  // The same outage once more would page the same way, so something else was meant.
  ({ wanted, before }) => wanted === 'again' && before.wanted === 'page',
  // "Is there room for another hour?" asks about that hour, and doesn't spend it as well.
  ({ wanted, facts, text }) => wanted === 'afford' && facts.outages && !facts.mttr && !/\bhow many\b/i.test(text),
]

/** The question and the new facts in other terms, if the thread gives the message's length a meaning of its own. */
function restateQuestion({
  before,
  known,
  wanted,
  facts,
  text,
}: Turn): { before: Question; facts: Facts } | undefined {
  const [first, second] = facts.outages ?? []
  const only = second ? undefined : first
  // "It crashed 4 times", then "6 minutes each".
  if (before.awaits && known.repeats && only && !only.times && !IN_TOTAL.test(text)) {
    const all = EACH.test(text) ? repeatOutage(only, known.repeats) : only
    return {
      before: { ...before, aside: without(before.aside ?? {}, ['repeats']) },
      facts: { ...facts, outages: [all] },
    }
  }
  // After "how many 5 minute outages fit?", another length is that of each.
  const isEach = before.facts.mttr && before.wanted === 'afford' && wanted === 'follow'
  if (isEach && only && !/\bdown\b|already|so far/i.test(text))
    return { before, facts: { ...without(facts, ['outages']), mttr: weightedSeconds([only]) } }
  // After a success rate, "does two hours of that page?" is about the share that failed.
  const asksPage = (FOLLOW_UPS.has(wanted) ? before.wanted : wanted) === 'page'
  if (known.attained === undefined || !facts.outages || !asksPage) return undefined
  const failing = { ...without(known, ['attained']), errors: exact(100 - known.attained) }
  return { before: { ...before, facts: failing, aside: {} }, facts }
}

/**
 * All that the thread knows after the message. Undefined if the new facts don't fit the old ones.
 * @param outageIndex the outage that the message points at
 */
function mergedFacts(turn: Turn, outageIndex: number | undefined): Facts | undefined {
  const { before, known, facts, text } = turn
  const { outages = [] } = known
  const change = changeOf(before, turn, text)
  // A part that is added mustn't take the place of the one before it.
  if (change !== 'add' && facts.parts && known.parts && /\badd\b/i.test(text)) return undefined
  const isSum = change === 'sum' || (!/add|longer|shorter/.test(change) && IN_TOTAL.test(text))
  // "40 minutes in total" replaces all of the thread's outages, not only the last one.
  const replacesAll = isSum && facts.outages && (outages[1] || outages[0]?.times)
  const kept = replacesAll ? without(known, ['outages']) : known
  const merged = change === 'undo' ? factsBeforeChange(before, facts) : mergeFacts(kept, change, facts, outageIndex)
  const { errors: percent } = facts
  // Among three or more outages, "both" doesn't say which two are meant.
  if (!merged || (percent && outages.length > 2 && /\bboth\b/i.test(text))) return undefined
  return percent !== undefined && merged.outages && ALL_OF_THEM.test(text)
    ? { ...merged, outages: merged.outages.map((each) => ({ ...each, percent })) }
    : merged
}

/** Finds the call for the merged facts, and sets aside those that it doesn't use. */
function nextQuestion(
  turn: Turn,
  merged: Facts,
  outageIndex: number | undefined,
): (Question & MatchedCall) | undefined {
  const { before, known, facts, message, text } = turn
  const isChange = FOLLOW_UPS.has(turn.wanted)
  const wanted = isChange ? before.wanted : turn.wanted
  const inWindow = facts.window || before.aside?.outages ? outagesInWindow(merged, message) : merged.outages
  // "Would that have paged us?" is about one outage.
  const counted = wanted === 'page' ? merged.outages?.slice(outageIndex ?? -1).slice(0, 1) : inWindow
  // "And 99.99?" after "what does 99.95 allow?" leaves the thread's outages aside.
  const isDetour = isChange && wanted === 'allowed' && !tellsCase(before.facts) && !tellsCase(facts)
  const withCounted = counted ? { ...merged, outages: counted } : merged
  const asked = isDetour ? without(merged, ['outages']) : withCounted
  // What was said for another question may stay out of this one.
  const carried = factsIn(isChange ? without(known, factsIn(before.facts)) : known)
  const optional = carried.filter((name) => facts[name] === undefined)
  const matched = matchCall({ wanted, facts: asked }, optional)
  if (!matched || (isChange && matched.spare.length > 0)) return undefined
  const used = without(asked, matched.unneeded)
  const needsWhatHappened =
    ['budget', 'afford', 'recover'].includes(wanted) ||
    (wanted === 'allowed' && /\b(?:that|left|more|still)\b/i.test(text))
  // An answer on what's left would mislead if its call ignored all that the thread says has happened.
  if (needsWhatHappened && !isDetour && tellsCase(merged) && !tellsCase(used) && !merged.parts) return undefined
  // If only some of the outages counted, the whole list is kept aside for later questions.
  const usedInFull = factsIn(used).filter((name) => name !== 'outages' || counted?.length === merged.outages?.length)
  return { ...matched, wanted, facts: used, aside: without(merged, usedInFull) }
}

/** What a message does to the facts, which may differ from what it asks: "another 10 minutes, are we over now?" adds. */
function changeOf(before: Question, reading: Question, text: string): QuestionType {
  const { wanted, facts } = reading
  // A specific change, such as an undo, stands as it was read. The others are checked against the message's words.
  if (FOLLOW_UPS.has(wanted) && !/follow|add|correct/.test(wanted)) return wanted
  const addsToo = wanted === 'add' && ADDS.test(text)
  const startsOver = ANEW.test(text) && !ON_TOP.test(text) && !addsToo && tellsCase(facts)
  if (startsOver) return FOLLOW_UPS.has(wanted) ? before.wanted : wanted
  if (addsToThread(before, reading, text)) return 'add'
  return !FOLLOW_UPS.has(wanted) && completesThread(before, reading, text) ? 'follow' : wanted
}

/** Whether the new facts come on top of the thread's. */
function addsToThread(before: Question, { wanted, facts }: Question, text: string): boolean {
  const known = knownIn(before)
  if (facts.tiers && known.tiers && /\b(?:also|second|too)\b/i.test(text) && wanted === 'follow') return true
  // "We've already spent 25 minutes" doesn't say how long the errors last.
  const isSpent =
    /\b(?:spent|used|burn(?:ed|t)|outage|downtime)\b/i.test(text) && !/\b(?:going|running|been)\b/i.test(text)
  if (wantsPace(before.wanted) && known.errors && !known.outages && facts.outages && isSpent) return true
  // In a question about the pace of a burn, an error rate is the current one, and isn't added to anything.
  const isRate = facts.errors && wantsPace(wanted)
  if (wanted !== 'correct' && ON_TOP.test(text) && facts.target === undefined && !isRate) return true
  if (!known.outages || !facts.outages) return false
  // A message that names the thread's outage too has added them up itself.
  const isFurther = !facts.outages.some(({ seconds }, _, all) => all[1] && known.outages?.[0]?.seconds === seconds)
  return before.awaits === 'outages' || (wanted !== 'correct' && isFurther && ADDS.test(text))
}

/** Whether a question of its own only fills in what the thread knows, and doesn't describe another case. */
function completesThread(before: Question, { wanted, facts }: Question, text: string): boolean {
  const known = knownIn(before)
  // After a question about paging, "and 2 minutes?" keeps the share that failed.
  const mentionsOutage = /\b(?:down|outage)\b/i.test(text)
  const isAboutPaging =
    before.wanted === 'page'
      ? wanted === 'page' || (facts.outages && !facts.target)
      : wanted === 'page' && !facts.target
  if ((isAboutPaging && !mentionsOutage) || !tellsCase(known)) return true
  if (facts.target !== undefined) return false
  // An impact beside an outage weighs it, and a length beside an impact says for how long.
  if (known.outages) return facts.errors !== undefined && wanted !== 'burn' && wanted !== 'runout'
  return Boolean(known.errors && facts.outages) && (wanted === 'page' || !mentionsOutage)
}
