// Parses a target ("99.9", "0.999", "three nines") and the availability reached against it ("SLI 99.85").
// Digits become an exact ratio. Only a fraction of a nine, such as 3.5 nines, is rounded.

import {
  compare,
  complement,
  equal,
  fromNumber,
  mul,
  ONE,
  powerOfTen,
  type Ratio,
  ratio,
  sign,
  toFixed,
  toNumber,
} from '../lib/math/rational.ts'
import { quoted, Refusal } from '../lib/refusal.ts'
import { overlap, type Spot, type ValueKind, type ValueSource } from './kind.ts'
import { type Label, labelMatcher, patternOf, wordsAround } from './labelled-values.ts'
import { sparedIn } from './outage/list.ts'
import { onlyQuantity, quantitiesIn, quantityAmid } from './quantity.ts'
import { SPENT } from './scan/patterns.ts'
import type { Quantity } from './types.ts'
import { refuseStrayWords } from './unused.ts'

const ATTAINED = 'attained|achieved|reached|measured'

const UP_TO_VALUE = String.raw`(?:\s+(?:is|was|of|at|only|about|currently))*\W*$`

export interface Target {
  /** 0 to 1. */
  readonly ratio: Ratio
  /** The decimal, all digits: "0.999". */
  readonly text: string
  /** Set where a fraction of a nine was asked for: how many, and what people usually mean by it. */
  readonly fractional?: { readonly nines: number; readonly usual: string }
}

const EXPECTS = 'an SLO such as 99.9, 99.95%, 0.999 or "three nines"'
const HALF = ratio(1, 2)
const HUNDRED = ratio(100)

/** The ratio of a quantity, where it may stand for a target. */
function ratioOf(quantity: Quantity): Ratio | undefined {
  switch (quantity.kind) {
    case 'percent':
      return quantity.share
    case 'nines':
      return targetOfNines(toNumber(quantity.nines))
    case 'number':
      if (compare(quantity.value, ONE) < 0)
        return quantity.value.n <= 0n || /\./.test(quantity.digits) ? quantity.value : undefined
      return mul(quantity.value, ratio(1, 100))
    default:
      return undefined
  }
}

const isHalfOrMore = (value: Ratio): boolean => compare(value, HALF) >= 0 && compare(value, ONE) <= 0

const isNinetyOrMore = (quantity: Quantity): boolean => compare(ratioOf(quantity) ?? HALF, ratio(9, 10)) >= 0

/** What follows or precedes a share that is no target. */
const NOT_AFTER = new RegExp(
  String.raw`^\s*(?:%|percent)?\s*(?:errors?|used|left|remain(?:ing|s)|${SPENT}|fail(?:ed|ing|ures?)?|los[st]|impact|degrad(?:ed|ation)|headroom|shared|parallel(?:izable)?|utili[sz]ation|slow|5xx|of (?:(?:the|our|all) )?(?:budget|users|customers|traffic))\b`,
)
/** "1% per hour" is a rate, "99.9 % per 30 days" a target over a window. */
const PER = /^\s*(?:%|percent)?\s*per\b/
const NOT_BEFORE =
  /\b(?:error rate|errors?|burned|burnt|used|spent|impact|affect\w*|degraded(?: for)?|fail(?:ed|ing|s)?|headroom|serial|at most|p|below|under)\W*(?:is|of|at|was)?\W*$/
const NAMED = labelMatcher({
  before: 'slo|sla|target|objective|goal|promise|aim(?:ing)?(?: for| at)?|nines',
  after: 'slo|sla|target|objective|goal|uptime|availability|nines',
})

function candidates(passage: ValueSource): Quantity[] {
  return passage.quantities.filter((quantity) => {
    const value = ratioOf(quantity)
    if (value === undefined || !isHalfOrMore(value)) return false
    const { before, after } = wordsAround(passage, quantity)
    return !NOT_AFTER.test(after) && (isNinetyOrMore(quantity) || !(NOT_BEFORE.test(before) || PER.test(after)))
  })
}

/** Written as only a target is: with a percent sign, as nines, or 9x with decimals. */
const looksLikeTarget = (quantity: Quantity): boolean =>
  isNinetyOrMore(quantity) && (quantity.kind !== 'number' || /[.,]/.test(quantity.digits) || quantity.digits === '99')

/** A target that is known by its words (`label`) where there are several in one text. */
export function targetKind(name: string, label?: Label): ValueKind<Target> {
  const hasLabel = label && labelMatcher(label)
  return {
    name,
    expects: EXPECTS,
    example: '/availability 99.9',
    known: label !== undefined,
    ...(label && { words: patternOf(label) }),
    likely: ['99.9', '99.95', '99.99', '99.5', '99'],
    read: (text) => readTarget(text, name),
    spot(passage): Spot[] {
      const all = candidates(passage)
      const sure = hasLabel ? all.find((each) => hasLabel(passage, each)) : sureTarget(all, passage)
      const found = sure ?? (passage.sure ? undefined : likelyTarget(all, passage))
      return found ? [found] : []
    },
  }
}

/** The percentage that is called a target ("SLO 99.9"). Without one it's a typed line's first, or in a sentence one that looks like a target. */
function sureTarget(all: readonly Quantity[], passage: ValueSource): Quantity | undefined {
  const named = all.find((each) => NAMED(passage, each))
  if (named) return clarifyingFigure(all, named) ?? named
  return passage.origin === 'line' ? all[0] : all.find(looksLikeTarget)
}

/** For the second pass, which takes what no option has claimed. */
const likelyTarget = (all: readonly Quantity[], passage: ValueSource): Quantity | undefined =>
  passage.origin === 'line' ? (all[0] ?? invalidLeadingTarget(passage)) : all.find(isNinetyOrMore)

/** "two and a half nines, i.e. 99.5": the figure that follows says which of the two is meant. */
function clarifyingFigure(all: readonly Quantity[], named: Quantity): Quantity | undefined {
  if (named.kind !== 'nines' || named.nines.d === 1n) return undefined
  return all.find((each) => each.from > named.to && each.kind !== 'nines' && looksLikeTarget(each))
}

/** The number that a typed line begins with, such as "120". It's taken as the target, so that the refusal can say why it's none. */
function invalidLeadingTarget({ quantities, origin, text }: ValueSource): Quantity | undefined {
  const [first] = quantities
  const leads = first && text.slice(0, first.from).trim() === ''
  return origin === 'line' && leads && (first.kind === 'number' || first.kind === 'percent') ? first : undefined
}

/** The denominator of a target with 28 decimals of a percent: beyond, results are no numbers that a machine can print. */
const FINEST = 10n ** 30n

export const target: ValueKind<Target> = targetKind('target')

/** "0.1% down" is a target of 99.9%. */
const ALLOWANCE = /^(.+%)\s*(?:down(?:time)?|errors|unavailable)$/i

export function readTarget(text: string, name = 'target'): Target {
  const allowed = onlyQuantity(ALLOWANCE.exec(text)?.[1] ?? '')
  if (allowed?.kind === 'percent' && text.startsWith(allowed.text))
    return readTarget(`${toFixed(mul(complement(allowed.share), HUNDRED), 28)}%`, name)
  const found = quantityAmid(text, /slo|sla|target|available|availability|uptime|about|[~≈:=\s]/gi)
  const value = found && ratioOf(found)
  const what = name === 'target' ? 'SLO' : 'availability'
  const refuse = (why: string, likely: readonly string[] = []): never => {
    throw new Refusal('bad-target', why, '/availability 99.9', likely)
  }
  if (value === undefined || !found) return refuse(`I can't read ${quoted(text)} as an ${what}.`)
  if (value.d > FINEST) return refuse(`${quoted(text)} has too many decimals. I can only use 28.`)
  if (value.n <= 0n) return refuse(`An ${what} has to be above 0%, so ${quoted(text)} won't work.`)
  if (compare(value, ONE) > 0) return refuse(`An ${what} can't be over 100%, so ${quoted(text)} won't work.`)
  if (compare(value, HALF) < 0) {
    // "0.1" is most often the allowance that was meant by 99.9, or 10 %.
    const meant =
      found.kind === 'number' && compare(found.value, ONE) < 0 ? [mul(value, ratio(1, 100)), value] : [value]
    return refuse(
      `${quoted(text)} looks too low for an ${what}. Is it an error rate, or a typo?`,
      meant.map((each) => toFixed(mul(complement(each), HUNDRED), 6)),
    )
  }
  // "3.5 nines" commonly means 99.95%, which isn't its exact value, so the usual reading is passed along.
  if (found.kind === 'nines' && found.nines.d !== 1n) {
    const nines = toNumber(found.nines)
    const isUsual = nines > 2 && nines % 1 === 0.5
    const fractional = isUsual && { nines, usual: `99.${'9'.repeat(nines - 2)}5` }
    return { ratio: value, text: String(toNumber(value)), ...(fractional && { fractional }) }
  }
  return { ratio: value, text: toFixed(value, Math.max(12, found.text.length + 2)) }
}

const EXAMPLE = '/budget 99.9 30d reached 99.85%'
const ATTAINED_EXPECTS = 'the percentage you reached, such as 99.85%'
const BEFORE = new RegExp(
  String.raw`(?<!\p{L})(?:${ATTAINED}|actual(?:ly)?|sli|slo status|got|success rate|(?:we|it)(?:['’]re| are| were| is| was) (?:now |currently )?at)${UP_TO_VALUE}`,
  'iu',
)
const AFTER = new RegExp(
  String.raw`^\s*(?:of (?:the |all |our )?(?:requests|calls|checks) )?(?:${ATTAINED}|actual|good|ok|succeeded|successful|success(?: rate)?|so far)(?!\p{L})`,
  'iu',
)
/** These are said of targets too, and count only where another percentage is called the target. */
const WEAK = new RegExp(String.raw`(?<!\p{L})(?:availability|uptime)${UP_TO_VALUE}`, 'iu')
const isTarget = labelMatcher({
  before: 'slo|sla|target|objective|goal|promised?',
  after: 'slo|sla|target|objective|goal',
})
/** Nobody reaches more percentages at once; a pasted list must not be searched pair by pair. */
const MOST_LOOKED_AT = 8

const shareOf = (quantity: Quantity): Ratio | undefined => {
  if (quantity.kind === 'percent') return quantity.share
  if (quantity.kind !== 'number') return undefined
  // "1" may be 1 % or all of it, and nobody writes 0.9 for 0.9 %.
  if (compare(quantity.value, ONE) > 0) return mul(quantity.value, ratio(1, 100))
  return compare(quantity.value, ONE) < 0 ? quantity.value : undefined
}

/** What may be an availability: half of the time at least. */
const isHigh = (quantity: Quantity): boolean => {
  const share = shareOf(quantity)
  return share !== undefined && isHalfOrMore(share)
}

const isNamed = (passage: ValueSource, quantity: Quantity): boolean => {
  const { before, after } = wordsAround(passage, quantity)
  return BEFORE.test(before) || AFTER.test(after)
}

/** The percentage that its words call reached. @param high all that may be an availability */
function calledAttained(high: readonly Quantity[], passage: ValueSource): Quantity | undefined {
  // In "target 99.9 actual 99.94" the word stands beside both, and names the second.
  const [first, second] = high.filter((each) => isNamed(passage, each))
  if (second && !/^\s*(?:slo|sla|target|objective|goal)/.test(wordsAround(passage, second).after)) return second
  if (first) return first
  const hasTarget = high.some((each) => isTarget(passage, each))
  return hasTarget
    ? high.find((each) => WEAK.test(wordsAround(passage, each).before) && !isTarget(passage, each))
    : undefined
}

/** "99.9% 99.9%" says one thing twice, and not that the target was just reached. */
function isSaidOnce(quantity: Quantity, { whole }: ValueSource): boolean {
  const isSame = (other: Quantity): boolean => isHigh(other) && equal(shareOf(other) ?? ONE, shareOf(quantity) ?? ONE)
  return quantitiesIn(whole).filter(isSame).length === 1
}

/** Finds the availability that was reached: by its words ("actual 99.85"), or on a typed line as the percentage beside the target. */
function attainedIn(passage: ValueSource): Quantity | undefined {
  const high = passage.quantities.filter(isHigh).slice(0, MOST_LOOKED_AT)
  const called = calledAttained(high, passage)
  // In the first pass, a lone percentage is left for the target.
  if (passage.sure) return high.length > 1 ? called : undefined
  if (called || passage.origin !== 'line') return called
  return high.find((each) => each.kind === 'percent' && isSaidOnce(each, passage))
}

/** Whether a percentage has a length of its own, as in "92% good for 50m". That's an outage, since the window has taken its length by now. */
const lasts = ({ text, quantities }: ValueSource, share: Quantity): boolean =>
  quantities.some(({ kind, from }) => kind === 'duration' && /^ \p{L}+ for $/u.test(text.slice(share.to, from))) &&
  sparedIn(text).some((each) => overlap(each, share))

const OF_ATTAINED =
  'attained achieved reached measured actual sli success rate succeeded good uptime availability available so far'

/** A share of 0 to 1. */
export const attained: ValueKind<Ratio> = {
  name: 'attained percentage',
  expects: ATTAINED_EXPECTS,
  example: EXAMPLE,
  early: true,
  words: `${ATTAINED}|actual|sli|success rate|succeeded|so far`,
  likely: ['99.95%', '99.85%', '99.5%'],
  spot(passage): Spot[] {
    const found = attainedIn(passage)
    return found && !lasts(passage, found) ? [found] : []
  },
  read(text) {
    const found = onlyQuantity(text)
    const share = found && shareOf(found)
    if (share === undefined || sign(share) < 0 || compare(share, ONE) > 0)
      throw new Refusal('bad-share', `I can't read ${quoted(text)} as ${ATTAINED_EXPECTS}.`, EXAMPLE)
    refuseStrayWords(text, quantitiesIn(text), OF_ATTAINED)
    return share
  },
}

const GOOD = /(?<!\p{L})(?:good|ok|succeeded|success|reached|attained|available)(?!\p{L})/iu

/** A kind for a share that fails, which also takes the share that went well: "98.7% good" is 1.3 %. */
export const orGood = (kind: ValueKind<Ratio>): ValueKind<Ratio> => ({
  ...kind,
  read: (text, context) =>
    GOOD.test(text) ? complement(attained.read(text.replace(GOOD, ''), context)) : kind.read(text, context),
  spot(passage) {
    const named = attainedIn(passage)
    return named ? [{ ...named, text: `${named.text} good` }] : (kind.spot?.(passage) ?? [])
  },
})

/**
 * `1 - 10^-n`. Exact for a whole n; of 3.5 nines, which is no ratio, to the digits of a floating-point number. Throws a
 * RangeError below 0 and for what is not a finite number.
 */
export function targetOfNines(n: number): Ratio {
  if (!(n >= 0 && Number.isFinite(n))) throw new RangeError(`not a number of nines: ${n}`)
  const whole = Math.floor(n)
  const rest = n === whole ? ONE : fromNumber(10 ** (whole - n))
  return complement(mul(rest, powerOfTen(-whole)))
}
