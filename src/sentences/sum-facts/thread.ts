// Applies a message to the question before it in a thread: replaces a fact, adds, corrects or removes an outage, or asks something else.

import { type FactName, type Facts, factsIn, type Question, type QuestionType, without } from '../../core/question.ts'
import { omitUndefined } from '../../lib/omit-undefined.ts'
import { windowSeconds } from '../../values/calendar.ts'
import { repeatOutage, withDuration } from '../../values/outage/change.ts'
import type { Outage } from '../../values/outage/types.ts'
import { exact } from '../../values/scan/numbers.ts'
import { MORE, wantsPace } from './parts.ts'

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
export const tellsCase = (facts: Facts): boolean => HAPPENED.some((name) => facts[name] !== undefined)

/** All that a thread knows, whether its last question used it or not. */
export const knownIn = ({ facts, aside }: Question): Facts => ({ ...facts, ...aside })

/**
 * What a thread knows after another message; undefined if the message doesn't fit what was said. A question of its own is about
 * what happened before, unless it tells a case itself. Then it only takes over the SLO and the agreement.
 * @param which the outage that the message points at, counted from 0; the last one by default
 */
export function merge(known: Facts, wanted: QuestionType, now: Facts, which?: number): Facts | undefined {
  if (MORE.has(wanted) || !tellsCase(now)) return (CHANGES[wanted] ?? replaceFacts)(known, now, which)
  const { target, window, tiers, bill, outages, used, unspent, left } = known
  // What fails now burns what the outages before have left.
  const burns = wantsPace(wanted) && now.target === undefined
  const spent = burns && !SPENT_BEFORE.some((name) => name in now) ? { outages, used, unspent, left } : {}
  return { ...omitUndefined({ target, window, tiers, bill, ...spent }), ...now }
}

const CHANGES: Partial<Record<QuestionType, typeof replaceFacts>> = {
  add: addFacts,
  remove: removeFacts,
  longer: (before, now, which) => shiftOutageLength(before, now, 1, which),
  shorter: (before, now, which) => shiftOutageLength(before, now, -1, which),
  again: (before, now) => (before.outages && !tellsCase(now) ? addFacts(before, { repeats: 1, ...now }) : undefined),
}

/** What the thread knew before its last change. */
export const undone = ({ previous }: Question, now: Facts): Facts | undefined =>
  factsIn(now).length === 0 ? previous : undefined

/** An outage with another length. */
export function resizeOutage(facts: Facts, at: number, to: (seconds: number) => number): Facts | undefined {
  const { outages = [] } = facts
  const last = outages.at(at)
  const seconds = last && !last.times ? exact(to(last.seconds)) : 0
  return seconds > 0 ? { ...facts, outages: outages.with(at, withDuration(last as Outage, seconds)) } : undefined
}

/** "It was 10 minutes longer". The message may say nothing but that length. */
function shiftOutageLength(before: Facts, now: Facts, sign: 1 | -1, which = -1): Facts | undefined {
  const [difference, ...more] = now.outages ?? []
  if (!difference || more.length > 0 || factsIn(now).length !== 1) return undefined
  const isPlainLength = !difference.percent && !difference.from && !difference.times
  return isPlainLength ? resizeOutage(before, which, (seconds) => seconds + sign * difference.seconds) : undefined
}

/** The highest first. A new tier replaces an old one with the same threshold or the same credit. */
function mergeTiers(old: Facts['tiers'] = [], added?: Facts['tiers']): Facts['tiers'] {
  if (!added) return undefined
  const kept = old.filter(([oldBelow, oldCredit]) =>
    added.every(([below, credit]) => below !== oldBelow && credit !== oldCredit),
  )
  return [...kept, ...added].sort(([a], [b]) => b - a)
}

/** "And another 10 minutes" adds an outage, and counts, tiers and planned work add up too. Undefined if they can't be added. */
function addFacts(before: Facts, now: Facts): Facts | undefined {
  if (now.parts) return addParts(before, now, now.parts)
  const sum = (name: 'failed' | 'total' | 'excluded' | 'copies'): number | undefined =>
    now[name] === undefined ? undefined : (before[name] ?? 0) + now[name]
  const newOutages = now.outages ?? repeatedOutage(before, now)
  const totals = omitUndefined({
    outages: newOutages && [...(before.outages ?? []), ...newOutages],
    tiers: mergeTiers(before.tiers, now.tiers),
    failed: sum('failed'),
    total: sum('total'),
    excluded: sum('excluded'),
    copies: sum('copies'),
  })
  // An impact without a length can't be added, and must not take the place of the one before.
  if (factsIn(totals).length === 0) return tellsCase(now) ? undefined : replaceFacts(before, now)
  const merged = { ...before, ...without(now, ['repeats', 'joined']), ...totals }
  const earlier = newOutages && measuredDowntime(before)
  return earlier ? { ...without(merged, ['attained']), outages: [...earlier, ...newOutages] } : merged
}

/** Parts can only be added to a system without copies, and in the way that its parts are joined. */
function addParts(before: Facts, now: Facts, added: NonNullable<Facts['parts']>): Facts | undefined {
  const { parts, joined = 'all' } = before
  const hasCopies = before.copies !== undefined || now.copies !== undefined
  if (!parts || hasCopies || (now.joined ?? 'all') !== joined) return undefined
  return { ...without(before, ['need']), parts: [...parts, ...added], joined }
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
function removeFacts(before: Facts, now: Facts, which?: number): Facts | undefined {
  const { outages = [], failed = 0 } = before
  if (now.failed !== undefined) return now.failed < failed ? { ...before, failed: failed - now.failed } : undefined
  if (factsIn(now).some((name) => !/outages|deducted|excluded/.test(name))) return undefined
  const seconds = now.outages?.[0]?.seconds ?? now.deducted ?? now.excluded
  const at =
    seconds === undefined ? (which ?? outages.length - 1) : outages.findLastIndex((each) => each.seconds === seconds)
  if ((now.outages?.length ?? 0) > 1 || (now.outages?.[0]?.percent && !outages[at]?.percent)) return undefined
  if (at >= 0) return { ...before, outages: outages.toSpliced(at, 1) }
  // "Take 10 minutes off" shortens the outage.
  const shortened = which ?? (outages.length === 1 ? 0 : -1)
  const outage = outages[shortened]
  if (seconds === undefined || !outage || outage.seconds < seconds) return undefined
  return { ...before, outages: outages.with(shortened, withDuration(outage, outage.seconds - seconds)) }
}

/** Puts the new facts in the place of the old ones. A length, a count or an impact corrects the outage that is pointed at. */
function replaceFacts(before: Facts, now: Facts, which?: number): Facts | undefined {
  const { outages = [] } = before
  const [first, second] = now.outages ?? []
  const isPlannedWork =
    now.deducted !== undefined || (!first && outages.some(({ seconds }) => seconds === now.excluded))
  if (isPlannedWork) return removeFacts(before, now, which)
  const at = which ?? outages.length - 1
  const old = outages[at]
  const correction = old && correctedOutage(old, before, now)
  if (correction)
    return replaceFacts(
      { ...before, outages: outages.with(at, correction.outage) },
      without(now, [correction.uses]),
      which,
    )
  // The thread has an error rate beside its outage, so a new impact replaces that.
  if (old && !first && now.errors !== undefined) return { ...before, ...now }
  // "5% failed", then "for half an hour".
  if (first && !second && first.percent === undefined) {
    if (before.errors !== undefined)
      return replaceFacts(before, { ...now, outages: [{ ...first, percent: before.errors }] })
    if (before.burn !== undefined || before.failed !== undefined) return { ...before, ...now }
  }
  return overwritten(before, now)
}

/** The outage with a new length, count or impact, and the fact that this used up. */
function correctedOutage(old: Outage, before: Facts, now: Facts): { outage: Outage; uses: FactName } | undefined {
  const [first, second] = now.outages ?? []
  if (second) return undefined
  if (first) {
    // "No, 57 minutes" says nothing new of how many were hit, how often, or on which day.
    const kept = omitUndefined({ percent: old.percent, day: now.window === undefined ? old.day : undefined })
    return {
      outage: { ...kept, ...(old.times && !first.times ? repeatOutage(first, old.times) : first) },
      uses: 'outages',
    }
  }
  if (now.repeats !== undefined && before.repeats === undefined)
    return { outage: repeatOutage(old, now.repeats), uses: 'repeats' }
  if (now.errors !== undefined && before.errors === undefined)
    return { outage: { ...old, percent: now.errors }, uses: 'errors' }
  return undefined
}

/** The new facts over the old ones, without those that can't hold beside them. */
function overwritten(before: Facts, now: Facts): Facts | undefined {
  if (now.burn !== undefined && before.burn !== undefined) return { ...before, ...now }
  // Which of several parts or tiers a new figure stands for isn't known.
  if (now.tiers?.length === 1 && before.tiers?.[1]) return undefined
  if (now.parts && now.parts.length < (before.parts?.length ?? 0)) return undefined
  const gone = EITHER.flatMap((group) => (group.some((name) => now[name] !== undefined) ? group : []))
  // "And with three nodes?" doesn't change how they are joined.
  const joined = now.need === undefined && !now.parts?.[1] ? omitUndefined({ joined: before.joined }) : {}
  return { ...without(before, now.outages ? [...gone, 'repeats'] : gone), ...now, ...joined }
}
