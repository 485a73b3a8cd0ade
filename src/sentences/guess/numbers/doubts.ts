// numbers/ checks a sum's numbers against its words. After "down 47m", "the Redis one was 7 minutes" may correct an outage or add one.
//
// This file guards follow-ups. One misread message makes every later answer in its thread wrong, so a likely reading is still asked
// back if the words leave room for another.

import { isDeepStrictEqual } from 'node:util'
import type { Facts, Question } from '../../../core/question.ts'
import { omitUndefined } from '../../../lib/omit-undefined.ts'
import type { Outage } from '../../../values/outage/types.ts'
import { SHORTER } from '../../../values/scan/patterns.ts'
import { unusedValues } from '../../../values/unused.ts'
import { knownIn, resizeOutage } from '../../sum-facts/thread.ts'
import { ANEW, IN_TOTAL, oneByOne, pointedAt, type Sentence } from '../sums/follow-up.ts'
import { matchCall } from '../sums/match-call.ts'
import type { WeighedReading } from '../sums/question.ts'

/** Says that a value takes the place of another. */
const REPLACES =
  /\b(?:no|nope|not|actually|so?rr?y|oops|typo|wrong|correct\w*|instead|rather|if|meant?|really|only|just(?! now)|closer|like|make|call|says?|said|shows?|should|(?:has|puts) it|measured|duration|revised|grown|edit|nearer|use|with|now|updated?|assum\w+|suppos\w+|exact\w*|precise\w*|round|lasted|took|ended|began|started|until|back|original|each|(?<!there )was|is|it['’]?s|would|had it)\b|[*?→]|[-=]>|^s\//i
/** The number beside these is a difference or a factor, with # for the number. */
const DIFFERENCE = new RegExp(
  String.raw`# (?:longer|${SHORTER}|slower|fewer|higher|lower|off|too (?:many|much|long|high|low)|as (?:long|many|much|bad))\b|\b(?:(?<!followed |caused |hit )by|minus|subtract|deduct|except(?: for)?|all but) (?:about |the )?#`,
  'i',
)
const SEPARATE = /\b(?:also|another|plus|too|separate\w*|on top|as well|there was|we had)\b/i
/** Takes something out of what was counted. */
export const EXCEPTS =
  /\b(?:without|except|exclud\w+|ignor\w+|apart from|(?:n['’]?t|not) count|leave out|(?<!minute |min |second |a )drop(?! of)|remove)\b/i

/** From here on the labels are trusted without a word that says "instead". */
const CERTAIN = 0.88

const weightedDowntime = ({ outages = [] }: Facts): number =>
  outages.reduce((sum, { seconds, percent = 100 }) => sum + seconds * percent, 0)

/** A follow-up, with the thread's facts before it and after its likeliest reading. */
interface FollowUp extends Sentence {
  readonly before: Question
  readonly reading: WeighedReading
  /** The text with # in place of each number. Times, days and periods stay. */
  readonly masked: string
  readonly known: Facts
  readonly next: Facts
}

/** The same in a thread that has an outage. */
interface OutageChange extends FollowUp {
  readonly old: readonly Outage[]
  readonly outages: readonly Outage[]
  /** The outages that only the old facts have, and those that only the next have. */
  readonly lost: readonly Outage[]
  readonly gained: readonly Outage[]
  /** Above 0 if the reading adds downtime. */
  readonly growth: number
  /** The message says which outage it means. */
  readonly isPointed: boolean
}

/** Other facts that a message may have meant. Empty if its reading only needs a yes, and undefined if there's no doubt. */
type Rivals = Facts[] | undefined

/**
 * The other facts that a follow-up may have meant, to offer beside its likeliest reading. The first doubt that applies decides. It's
 * an empty list if the reading only needs a yes, and undefined if there's no doubt.
 */
export function rivalsOf(before: Question, reading: WeighedReading, message: Sentence): Rivals {
  const { text, quantities } = message
  const masked = quantities.reduceRight(
    (rest, { kind, from, to }) => (/time$|day|period/.test(kind) ? rest : `${rest.slice(0, from)}#${rest.slice(to)}`),
    text,
  )
  const known = oneByOne(knownIn(before), text)
  const next = knownIn(reading)
  const followUp = { ...message, before, reading, masked, known, next }
  // The other doubts are about the thread's own outages, and a saved SLO's come from its ledger.
  if (before.isSaved) return windowIsInPassing(followUp)
  const rivals = newNumberIsUnused(followUp) ?? windowIsInPassing(followUp) ?? targetMayBeImpact(followUp)
  if (rivals) return rivals
  const startsOver = ANEW.test(text) || quantities.some((each) => Number.parseFloat(each.text) === next.target)
  return startsOver ? undefined : (totalMayBeFailures(followUp) ?? outageRivals(followUp))
}

/** Asks for a yes (an empty list of rivals) if the message has a new number, and yet its call is the same as before. */
function newNumberIsUnused({ before, reading, known, quantities }: FollowUp): Rivals {
  if (before.open || !isDeepStrictEqual(matchCall(before)?.call, matchCall(reading)?.call)) return undefined
  const { target, window, attained, errors, burn, failed, total, outages = [] } = known
  const sizes = outages.map(({ seconds, percent }) => [seconds, percent])
  const knownNumbers =
    JSON.stringify([target, window, attained, errors, burn, failed, total, sizes]).match(/[\d.]+/g) ?? []
  const stated = quantities
    .filter(({ kind, text }) => ['number', 'percent', 'length'].includes(kind) && /\d/.test(text))
    .map(({ text, value }) => ({ text, numbers: [value, 60 * value, Number.parseFloat(text)] }))
  return unusedValues(stated, { numbers: knownNumbers.map(Number) }).length > 0 ? [] : undefined
}

/** Offers the old facts as a rival if a new window comes from a remark, such as "same procedure as every year". */
function windowIsInPassing({ text, masked, known, next }: FollowUp): Rivals {
  const hasNewWindow = /^\d+d$/.test(next.window ?? '') && next.window !== known.window
  const isInPassing =
    !/[\d?]|\b(?:over|per|window|rolling|calendar|sl[oa]|budget|what|how|instead|use|measure\w*|\w+ly)\b/i.test(text)
  const opensAsFollowUp = /^\W*(?:and|for|in|an?|the|just|ok|now|try|make)\b/i.test(text)
  const isLong = masked.split(' ').length > (opensAsFollowUp ? 4 : 2)
  return hasNewWindow && isInPassing && isLong ? [known] : undefined
}

/** Offers a low new target as the last outage's impact instead. After "90% of users", "95% really" may correct that impact. */
function targetMayBeImpact({ text, known, next: { target = 100 } }: FollowUp): Rivals {
  const { outages = [] } = known
  const last = outages.at(-1)
  const isLow = known.target && target !== known.target && target < 99
  if (!last?.percent || !isLow || /sl[oa]|target|objective|goal/i.test(text)) return undefined
  return [{ ...known, outages: outages.with(-1, { ...last, percent: target }) }]
}

/** Offers a new total of requests as the failed ones instead. "That cost us 210k requests" is unlikely to replace the traffic. */
function totalMayBeFailures({ text, known, next }: FollowUp): Rivals {
  const replacesTraffic = known.rate && !next.rate && !next.failed && !IN_TOTAL.test(text)
  return next.total && replacesTraffic ? [{ ...known, failed: next.total }] : undefined
}

const notAmong = (outages: readonly Outage[], others: readonly Outage[]): Outage[] =>
  outages.filter((outage) => !others.some((other) => isDeepStrictEqual(other, outage)))

/** Compares the thread's outages before and after a follow-up, and returns the rivals of the first doubt about that change. */
function outageRivals(followUp: FollowUp): Rivals {
  const { known, next } = followUp
  const old = known.outages ?? []
  const outages = next.outages ?? []
  if (old.length === 0) return undefined
  const change = {
    ...followUp,
    old,
    outages,
    lost: notAmong(old, outages),
    gained: notAmong(outages, old),
    growth: weightedDowntime(next) - weightedDowntime(known),
    isPointed: pointedAt(old, followUp) !== undefined,
  }
  return (
    plannedMayBeInside(change) ??
    wordsSayOtherwise(change) ??
    anotherMayBeRemoved(change) ??
    twoMayBeOne(change) ??
    rivalsOfReplacing(change)
  )
}

/** Offers to shorten the last outage by newly planned time, since "15 minutes were planned" may be a part of it. */
function plannedMayBeInside({ text, known, next, growth }: OutageChange): Rivals {
  const planned = known.excluded ? 0 : (next.excluded ?? 0)
  if (!(planned > 0) || growth !== 0 || SEPARATE.test(text)) return undefined
  const shortened = resizeOutage(known, -1, (seconds) => seconds - planned)
  return shortened ? [shortened] : []
}

/** Asks for a yes (no rivals) if the words speak of a difference, an exception, a repeat or a sum, and the reading doesn't. */
function wordsSayOtherwise(change: OutageChange): Rivals {
  const { text, masked, reading, known, next, old, outages, growth, isPointed } = change
  const missesDifference =
    !/longer|shorter/.test(reading.change ?? '') && DIFFERENCE.test(masked) && outages.length >= old.length
  const missesException =
    EXCEPTS.test(text) && growth >= 0 && next.excluded === known.excluded && next.bill === known.bill
  const missesRepeat = /\bhappened again\b/i.test(text) && growth <= 0
  // "So 30" after several outages may be the last one, or their sum.
  const mayBeSum = old[1] && outages.length === old.length && growth > 0 && /, so #/.test(masked) && !isPointed
  return missesDifference || missesException || missesRepeat || mayBeSum ? [] : undefined
}

/** Offers to remove one of the earlier outages instead. Names aren't kept, so "drop the Redis one" can be any of them. */
function anotherMayBeRemoved({ text, before, reading, next, old, lost, gained, isPointed }: OutageChange): Rivals {
  const meansJustAdded = before.previous?.outages?.length === old.length - 1 && /\b(?:it|that|this)\b/i.test(text)
  if (reading.change !== 'remove' || !lost[0] || gained[0] || isPointed || meansJustAdded) return undefined
  return old.slice(-3, -1).map((removed) => ({ ...next, outages: old.filter((each) => each !== removed) }))
}

/** Offers a single outage where the reading has replaced one by two. "Closer to an hour, say 58 minutes" is one outage. */
function twoMayBeOne({ text, next, old, outages, lost: [lost], gained: [, second] }: OutageChange): Rivals {
  if (!lost || !second || outages.length <= old.length || /\b(?:and|plus|then|two)\b|\+/i.test(text)) return undefined
  return [{ ...next, outages: [{ ...lost, ...second }] }]
}

/** The other readings, if this one puts an outage in the place of another and the message doesn't say which. */
function rivalsOfReplacing(change: OutageChange): Rivals {
  const { text, reading, known, next, isPointed } = change
  const [lost] = change.lost
  const [fresh, second] = change.gained
  const replacesAll = IN_TOTAL.test(text) || reading.change === 'sum' || reading.change === 'undo'
  if (!lost || !fresh || second || replacesAll || isPointed || next.excluded !== known.excluded) return undefined
  return mayBeAdded(change, lost, fresh) ?? anotherMayBeReplaced(change, lost, fresh)
}

/** Offers to add the new outage to the old ones, if the reading replaces one although no word says "instead". */
function mayBeAdded(change: OutageChange, lost: Outage, fresh: Outage): Rivals {
  const { text, masked, quantities, reading, next, old } = change
  const isInMessage = quantities.some(({ kind, value }) => kind === 'range' || value === fresh.seconds)
  const isBare = (masked.match(/\p{L}+/gu) ?? []).length < 2
  const replaces = change.lost.length === 1 && (isBare || reading.probability >= CERTAIN || REPLACES.test(text))
  if (!isInMessage || replaces || reading.wanted === 'page') return undefined
  const percent = fresh.percent === lost.percent ? undefined : fresh.percent
  return [{ ...next, outages: [...old, omitUndefined({ ...fresh, percent })] }]
}

/** Offers to correct each of the other outages instead. Names aren't kept, so "the Redis one was 7 minutes" can be any of them. */
function anotherMayBeReplaced({ masked, next, old }: OutageChange, lost: Outage, fresh: Outage): Rivals {
  const isNamed =
    /\b(?!it |that |this |which |there |sorry |actually |no )\p{L}+ (?:#\s)?(?:was|lasted|took|hit|only)\b/iu.test(
      masked.replace(/\b(was|lasted|took|hit|but|and) only|only (?=hit|took|lasted)/gi, '$1'),
    )
  if (old.length < 2 || !isNamed) return undefined
  const correction =
    fresh.seconds === lost.seconds ? { percent: fresh.percent } : { seconds: fresh.seconds, from: fresh.from }
  return old.flatMap((each, at) =>
    each === lost ? [] : { ...next, outages: old.with(at, omitUndefined({ ...each, ...correction }) as Outage) },
  )
}
