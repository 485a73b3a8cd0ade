// Applies a message to the question before it in a thread: replaces a fact, adds, corrects or removes an outage, or asks something else.

import { type FactName, type Facts, factsIn, type Question, type QuestionType, without } from '../../core/question.ts'
import { omitUndefined } from '../../lib/omit-undefined.ts'
import { windowSeconds } from '../../values/calendar.ts'
import { repeatOutage, withDuration } from '../../values/outage/change.ts'
import type { Outage } from '../../values/outage/types.ts'
import { exact } from '../../values/scan/numbers.ts'
import { FOLLOW_UPS, wantsPace } from './parts.ts'

/** The ways to say how much of the budget was spent before. */
const SPENT_BEFORE: readonly FactName[] = ['used', 'unspent', 'left']

/** Facts of which only one can hold at a time: a new one takes the place of the others. */
const EITHER: readonly (readonly FactName[])[] = [
  ['attained', 'errors', 'outages', 'failed', 'burn', 'unitless'],
  SPENT_BEFORE,
  ['total', 'rate'],
]

/** A message with one of these tells a case of its own. */
const HAPPENED: readonly FactName[] = ['attained', 'errors', 'outages', 'failed', 'burn', 'parts', 'mtbf', 'unitless']
/** Whether the facts say what has happened, such as an outage or an error rate, and so are a case of their own. */
export const tellsCase = (facts: Facts): boolean => HAPPENED.some((name) => facts[name] !== undefined)

/** All that a thread knows, whether its last question used it or not. */
export const knownIn = ({ facts, aside }: Question): Facts => ({ ...facts, ...aside })

/**
 * What a thread knows after another message; undefined if the message doesn't fit what was said. A question of its own is about
 * what happened before, unless it tells a case itself. Then it only takes over the SLO and the agreement.
 * @param which the outage that the message points at, counted from 0; the last one by default
 */
export function mergeFacts(known: Facts, wanted: QuestionType, stated: Facts, which?: number): Facts | undefined {
  if (FOLLOW_UPS.has(wanted) || !tellsCase(stated)) return (CHANGES[wanted] ?? replaceFacts)(known, stated, which)
  const { target, window, tiers, bill, outages, used, unspent, left } = known
  // What fails now burns what the outages before have left.
  const burns = wantsPace(wanted) && stated.target === undefined
  const spent = burns && !SPENT_BEFORE.some((name) => name in stated) ? { outages, used, unspent, left } : {}
  return { ...omitUndefined({ target, window, tiers, bill, ...spent }), ...stated }
}

const CHANGES: Partial<Record<QuestionType, typeof replaceFacts>> = {
  add: addFacts,
  remove: removeFacts,
  longer: (before, stated, which) => shiftOutageLength(before, stated, 1, which),
  shorter: (before, stated, which) => shiftOutageLength(before, stated, -1, which),
  again: (before, stated) =>
    before.outages && !tellsCase(stated) ? addFacts(before, { repeats: 1, ...stated }) : undefined,
}

/** The facts before the thread's last change, for "undo". Undefined if the message states new ones too. */
export const factsBeforeChange = ({ previous }: Question, stated: Facts): Facts | undefined =>
  factsIn(stated).length === 0 ? previous : undefined

/** The facts with another length for the outage at this index. Undefined if there's none, it repeats, or nothing would be left of it. */
export function resizeOutage(facts: Facts, at: number, newLength: (seconds: number) => number): Facts | undefined {
  const { outages = [] } = facts
  const outage = outages.at(at)
  if (!outage || outage.times) return undefined
  const seconds = exact(newLength(outage.seconds))
  return seconds > 0 ? { ...facts, outages: outages.with(at, withDuration(outage, seconds)) } : undefined
}

/** "It was 10 minutes longer". The message may say nothing but that length. */
function shiftOutageLength(before: Facts, stated: Facts, sign: 1 | -1, which = -1): Facts | undefined {
  const [difference, ...more] = stated.outages ?? []
  if (!difference || more.length > 0 || factsIn(stated).length !== 1) return undefined
  const isPlainLength = !difference.percent && !difference.from && !difference.times
  return isPlainLength ? resizeOutage(before, which, (seconds) => seconds + sign * difference.seconds) : undefined
}

/** The highest first. A new tier replaces an old one with the same threshold or the same credit. */
function mergeTiers(old: Facts['tiers'] = [], newTiers?: Facts['tiers']): Facts['tiers'] {
  if (!newTiers) return undefined
  const kept = old.filter(([oldBelow, oldCredit]) =>
    newTiers.every(([below, credit]) => below !== oldBelow && credit !== oldCredit),
  )
  return [...kept, ...newTiers].sort(([a], [b]) => b - a)
}

/** "And another 10 minutes" adds an outage, and counts, tiers and planned work add up too. Undefined if they can't be added. */
function addFacts(before: Facts, stated: Facts): Facts | undefined {
  if (stated.parts) return addParts(before, stated, stated.parts)
  const sum = (name: 'failed' | 'total' | 'excluded' | 'copies'): number | undefined =>
    stated[name] === undefined ? undefined : (before[name] ?? 0) + stated[name]
  const newOutages = stated.outages ?? repeatedOutage(before, stated)
  const totals = omitUndefined({
    outages: newOutages && [...(before.outages ?? []), ...newOutages],
    tiers: mergeTiers(before.tiers, stated.tiers),
    failed: sum('failed'),
    total: sum('total'),
    excluded: sum('excluded'),
    copies: sum('copies'),
  })
  // An impact without a length can't be added, and must not take the place of the one before.
  if (factsIn(totals).length === 0) return tellsCase(stated) ? undefined : replaceFacts(before, stated)
  const merged = { ...before, ...without(stated, ['repeats', 'joined']), ...totals }
  const earlier = newOutages && measuredDowntime(before)
  return earlier ? { ...without(merged, ['attained']), outages: [...earlier, ...newOutages] } : merged
}

/** Parts can only be added to a system without copies, and in the way that its parts are joined. */
function addParts(before: Facts, stated: Facts, newParts: NonNullable<Facts['parts']>): Facts | undefined {
  const { parts, joined = 'all' } = before
  const hasCopies = before.copies !== undefined || stated.copies !== undefined
  if (!parts || hasCopies || (stated.joined ?? 'all') !== joined) return undefined
  return { ...without(before, ['need']), parts: [...parts, ...newParts], joined }
}

/** "It happened again" is the last outage once more. */
function repeatedOutage(before: Facts, { repeats }: Facts): Outage[] | undefined {
  const last = before.outages?.at(-1)
  return last && repeats !== undefined ? [repeatOutage(last, repeats)] : undefined
}

/** A measured availability as so much downtime, so that an outage can be added to it. Only for a window of days. */
function measuredDowntime({ attained, window = '30d' }: Facts): Outage[] | undefined {
  if (attained === undefined || !/^\d+d$/.test(window)) return undefined
  const seconds = Math.round(10 * (100 - attained) * windowSeconds(window)) / 1000
  return seconds > 0 ? [{ seconds }] : []
}

/** Takes out some failed requests, the outage that is pointed at or has that length, or a part of one. Undefined if none fits. */
function removeFacts(before: Facts, stated: Facts, which?: number): Facts | undefined {
  const { outages = [], failed = 0 } = before
  if (stated.failed !== undefined)
    return stated.failed < failed ? { ...before, failed: failed - stated.failed } : undefined
  if (factsIn(stated).some((name) => !/outages|deducted|excluded/.test(name))) return undefined
  const seconds = stated.outages?.[0]?.seconds ?? stated.deducted ?? stated.excluded
  // A length picks the last outage that is just so long. Without one, it's the outage that is pointed at, or else the last.
  const at =
    seconds === undefined
      ? (which ?? outages.length - 1)
      : outages.findLastIndex((outage) => outage.seconds === seconds)
  if ((stated.outages?.length ?? 0) > 1 || (stated.outages?.[0]?.percent && !outages[at]?.percent)) return undefined
  if (at >= 0) return { ...before, outages: outages.toSpliced(at, 1) }
  // "Take 10 minutes off" shortens the outage.
  const shortened = which ?? (outages.length === 1 ? 0 : -1)
  const outage = outages[shortened]
  if (seconds === undefined || !outage || outage.seconds < seconds) return undefined
  return { ...before, outages: outages.with(shortened, withDuration(outage, outage.seconds - seconds)) }
}

/** Puts the new facts in the place of the old ones. A length, a count or an impact corrects the outage that is pointed at. */
function replaceFacts(before: Facts, stated: Facts, which?: number): Facts | undefined {
  const { outages = [] } = before
  const [first, second] = stated.outages ?? []
  // "10 minutes of that were planned" takes time out instead of replacing anything.
  const isPlannedWork =
    stated.deducted !== undefined || (!first && outages.some(({ seconds }) => seconds === stated.excluded))
  if (isPlannedWork) return removeFacts(before, stated, which)
  const at = which ?? outages.length - 1
  const old = outages[at]
  const correction = old && correctedOutage(old, before, stated)
  if (correction) {
    const corrected = { ...before, outages: outages.with(at, correction.outage) }
    return replaceFacts(corrected, without(stated, [correction.uses]), which)
  }
  // The thread has an error rate beside its outage, so a new impact replaces that.
  if (old && !first && stated.errors !== undefined) return { ...before, ...stated }
  // "5% failed", then "for half an hour".
  if (first && !second && first.percent === undefined) {
    if (before.errors !== undefined)
      return replaceFacts(before, { ...stated, outages: [{ ...first, percent: before.errors }] })
    if (before.burn !== undefined || before.failed !== undefined) return { ...before, ...stated }
  }
  return overwriteFacts(before, stated)
}

/** The outage with a new length, count or impact, and the fact that this used up. */
function correctedOutage(old: Outage, before: Facts, stated: Facts): { outage: Outage; uses: FactName } | undefined {
  const [first, second] = stated.outages ?? []
  if (second) return undefined
  if (first) {
    // "No, 57 minutes" says nothing new of how many were hit, how often, or on which day.
    const kept = omitUndefined({ percent: old.percent, day: stated.window === undefined ? old.day : undefined })
    const repeated = old.times && !first.times ? repeatOutage(first, old.times) : first
    return { outage: { ...kept, ...repeated }, uses: 'outages' }
  }
  if (stated.repeats !== undefined && before.repeats === undefined)
    return { outage: repeatOutage(old, stated.repeats), uses: 'repeats' }
  if (stated.errors !== undefined && before.errors === undefined)
    return { outage: { ...old, percent: stated.errors }, uses: 'errors' }
  return undefined
}

/** The new facts over the old ones, without those that can't hold beside them. */
function overwriteFacts(before: Facts, stated: Facts): Facts | undefined {
  if (stated.burn !== undefined && before.burn !== undefined) return { ...before, ...stated }
  // Which of several parts or tiers a new figure stands for isn't known.
  if (stated.tiers?.length === 1 && before.tiers?.[1]) return undefined
  if (stated.parts && stated.parts.length < (before.parts?.length ?? 0)) return undefined
  const displaced = EITHER.flatMap((group) => (group.some((name) => stated[name] !== undefined) ? group : []))
  // "And with three nodes?" doesn't change how they are joined.
  const joined = stated.need === undefined && !stated.parts?.[1] ? omitUndefined({ joined: before.joined }) : {}
  return { ...without(before, stated.outages ? [...displaced, 'repeats'] : displaced), ...stated, ...joined }
}
