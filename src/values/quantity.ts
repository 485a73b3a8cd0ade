// Turns what the scanner found into the exact values that options take. Neighbours that say one thing ("8,300 of 12M", "3 x 14m")
// are joined, and digits inside names ("p99") are left out.

import { add, compare, div, mul, neg, ONE, type Ratio, ratio } from '../lib/math/rational.ts'
import { cacheRecent } from '../lib/runtime/recent.ts'
import { scanFully } from './scan/full-scan.ts'
import { UNIT, unitOf } from './scan/lengths.ts'
import { NUMBER, readNumber } from './scan/numbers.ts'
import { matchesOf } from './scan/patterns.ts'
import type { AmountInText, Quantity, ScannedValue } from './types.ts'

/** All quantities of a text, in order. None overlaps another. */
export const quantitiesIn = cacheRecent(parseQuantities, 32)

/** Undefined if the text has none, or several. */
export function onlyQuantity(text: string): Quantity | undefined {
  const [found, other] = quantitiesIn(text)
  return other ? undefined : found
}

/** The only quantity of a text, if all that stands beside it matches `idle`, which needs the `g` flag. */
export function quantityAmid(text: string, idle: RegExp): Quantity | undefined {
  const found = onlyQuantity(text)
  return found && text.replace(found.text, '').replace(idle, '') === '' ? found : undefined
}

/** "1:30" is an hour and a half, or a minute and a half. */
export function colonReadings(text: string): string[] {
  const [high, low] = text.split(':').map(Number)
  return [`${high}h${low}m`, `${high}m${low}s`]
}

/** "30%" or "a third" */
export const shareOf = (quantity: Quantity | undefined): Ratio | undefined =>
  quantity && 'share' in quantity ? quantity.share : undefined

/** The same, or "1 of 3". */
export const partOf = (quantity: Quantity): Ratio | undefined =>
  quantity.kind === 'of' && quantity.whole.n > 0n ? div(quantity.part, quantity.whole) : shareOf(quantity)

function parseQuantities(text: string): readonly Quantity[] {
  const values = scanFully(text)
    .filter(({ to }) => !/^xx/i.test(text.slice(to, to + 2)))
    .flatMap((token) => parseValue(token, text) ?? numbersIn(token))
  const found: Quantity[] = []
  for (const [at, first] of values.entries()) {
    const end = found.at(-1)?.to ?? 0
    if (first.from < end) continue
    const second = values[at + 1]
    const whole = (second && joinPair(first, second, text, end)) ?? withUnit(first, text, end) ?? first
    if (standsFree(whole, text)) found.push({ ...whole, text: text.slice(whole.from, whole.to) })
  }
  return found
}

/** How far the words beside a value are looked at, in characters. */
const REACH = 80
const textBefore = (text: string, from: number): string => text.slice(Math.max(0, from - REACH), from)
const textAfter = (text: string, to: number): string => text.slice(to, to + REACH)
const lengthOf = (pattern: RegExp, text: string): number => pattern.exec(text)?.[0].length ?? 0

/** Not a part of a name, a version or a path. A window may follow its target after a slash: "99.9/30d". */
function standsFree({ kind, from, to }: AmountInText, text: string): boolean {
  const ahead = text.slice(Math.max(0, from - 4), from)
  if (kind === 'clock' || (kind === 'duration' && /\d\s?%?\/$/.test(ahead))) return true
  // "40m@25%" is an outage and its share.
  if ((kind === 'percent' || kind === 'duration') && ahead.endsWith('@')) return true
  if (/(?:[\p{L}\p{N}_/@#$]|[\p{L}\p{N}][.:'-]|\p{N},)$/u.test(ahead)) return false
  return (kind !== 'number' && kind !== 'times') || !/^(?:[\p{L}\p{N}_]|['’]s(?!\p{L}))/u.test(textAfter(text, to))
}

const FIRST_NUMBER = new RegExp(`^(?:${NUMBER}|twice|thrice)`, 'iu')
const FRACTION = /^.*?(?:half|½|third|quarter|th)s?\b/i
/** "A third outage" isn't a share. */
const AFTER_FRACTION =
  /^\s*(?:$|[;,)\d]|(?:of|the|our|all|used|gone|left|spent|remaining|burned|for|users|traffic|requests|customers|down|loaded|busy|free|spare|headroom|is|utili[sz]ed)\b)/i

function parseValue(token: ScannedValue, text: string): AmountInText | undefined {
  const { kind, from, to, amount, parts = {} } = token
  if (kind === 'range') return parseRange(token, text)
  if (kind === 'time') return parseTime(token, text)
  if (!amount) return undefined
  switch (kind) {
    case 'length': {
      // "Monthly" and "per day" hold no number. The options that take them know these words.
      if (parts.word !== undefined) return undefined
      const signed = withSign(amount, from, text)
      return { kind: 'duration', seconds: signed.amount, from: signed.from, to }
    }
    case 'percent':
      return { kind, share: amount, from, to }
    case 'nines':
      return parseNines(token, amount)
    case 'part':
      return parseFraction(token, amount, text)
    case 'rate':
      return { kind, perSecond: amount, from, to }
    case 'bytes':
      return { kind, bytes: amount, from, to }
    case 'bandwidth':
      return { kind, bitsPerSecond: amount, from, to }
    case 'distance':
      return { kind, km: amount, from, to }
    default:
      return parseCount(token, amount, text)
  }
}

/** Takes in a minus sign before the value. A hyphen after a word or a number isn't one. */
function withSign(amount: Ratio, from: number, text: string): { amount: Ratio; from: number } {
  const minus = lengthOf(/(?<![\p{L}\p{N}_/])[-−]$/u, text.slice(Math.max(0, from - 2), from))
  return { amount: minus ? neg(amount) : amount, from: from - minus }
}

const parseRange = ({ from, to }: ScannedValue, text: string): AmountInText => ({
  kind: 'clock',
  from: from - lengthOf(/\b(?:from|between|started|began)(?: at)? $/i, textBefore(text, from)),
  // A zone that doesn't exist belongs to the range too, so that it's refused.
  to: to + lengthOf(/^ [A-Z][a-z]+\/[A-Z]\w+/, textAfter(text, to)),
})

/** Without "at", am, pm or a zone, "1:30" may be a length as well as a time. */
function parseTime(token: ScannedValue, text: string): AmountInText | undefined {
  const { time = '', zone = '' } = token.parts ?? {}
  const start = token.from + token.text.indexOf(time)
  const at = lengthOf(/(?:\bat |@ ?)$/i, textBefore(text, start))
  if (at === 0 && /^[\d:]+$/.test(time + zone))
    return time.length > 5 ? undefined : { kind: 'colon', from: start, to: start + time.length }
  return /\d/.test(time) ? { kind: 'time', from: start - at, to: start + time.length + zone.length } : undefined
}

function parseNines({ from, to, parts = {} }: ScannedValue, share: Ratio): AmountInText {
  const nines = parts.five === undefined ? readNumber(parts.count ?? '') : undefined
  if (!nines) return { kind: 'percent', share, from, to }
  return { kind: 'nines', nines: parts.half ? add(nines, ratio(1, 2)) : nines, from, to }
}

function parseFraction({ from, text: written }: ScannedValue, share: Ratio, text: string): AmountInText | undefined {
  const to = from + lengthOf(FRACTION, written)
  const isShare = share.n > 1n || AFTER_FRACTION.test(textAfter(text, to))
  return to > from && isShare ? { kind: 'fraction', share, from, to } : undefined
}

/** "3x" is a factor. Anything else is a plain number, and the word in "3 times" or "500 EUR" is left as a label. */
function parseCount(
  { kind, from, to, text: written }: ScannedValue,
  amount: Ratio,
  text: string,
): AmountInText | undefined {
  if (kind === 'times' && /^[x×]|[x×]$/i.test(written)) return { kind, count: amount, from, to }
  const number = kind === 'number' && /\d/.test(written) ? written : written.slice(0, lengthOf(FIRST_NUMBER, written))
  if (!number) return undefined
  const signed = withSign(amount, from, text)
  const digits = number.replace(/(?<=\d)\s?\p{L}+$/u, '')
  return { kind: 'number', value: signed.amount, digits, from: signed.from, to: from + number.length }
}

/** The numbers in "day 20" or "€800" are still there for an option to take, so none is dropped in silence. */
function numbersIn({ kind, from, text }: ScannedValue): AmountInText[] {
  if (kind !== 'day' && kind !== 'period' && kind !== 'money') return []
  return matchesOf(text, /(?<=^|[\s€£])\d[\d.,']*(?<=\d)[kKM]?(?![^\s,])/g).flatMap(({ 0: digits, index }) => {
    const value = readNumber(digits)
    return value ? { kind: 'number', value, digits, from: from + index, to: from + index + digits.length } : []
  })
}

/** What is counted. */
const THINGS =
  'req(?:uest)?s?|quer(?:y|ies)|calls?|events?|messages?|msgs?|jobs?|writes?|reads?|ops|operations?|transactions?|tx|txns?|orders?|items?|users?|tasks?|failures?|errors?|incidents?|outages?|guess(?:es)?|attempts?|tries|hits|ids?|uuids?|updates?|rows?|records?'
const BAD = 'failed|failing|bad|5xx|errored|broken|dropped|lost|down|failures?|errors?|timeouts?|exceptions?'
const pattern = (source: string): RegExp => new RegExp(source, 'iu')

const PER = pattern(
  String.raw`^\s*(?:(?:(?:[a-z]+ )?(?:${THINGS}))?\s*\/\s?|(?:\s(?!in |of |over )[a-z]{3,})?\s?per |a (?=sec)|(?:[a-z]+ )?(?:${THINGS}) (?:an? |each |every |per )|(?:[a-z]{2,}[^\Wsuw]s )?an? (?=sec|minute|hour))(${UNIT})`,
)

type PlainNumber = Extract<AmountInText, { kind: 'number' }>

const isWhole = ({ value }: PlainNumber): boolean => value.d === 1n

/** "14.4x 30d", "10m x 3". With a space beside its x, only a whole number is a factor. @param end where the quantity before it ends */
function asFactor(number: PlainNumber, text: string, end: number): AmountInText | undefined {
  const { value: count, from, to } = number
  const signLength = lengthOf(/^\s?[x×](?= )/i, textAfter(text, to))
  if (signLength === 1 || (signLength > 1 && isWhole(number)))
    return { kind: 'times', count, from, to: to + signLength }
  const hasSignBefore = from - 2 >= end && /(?:^|\s)[x×] $/i.test(textBefore(text, from))
  return hasSignBefore && isWhole(number) ? { kind: 'times', count, from: from - 2, to } : undefined
}

/** "250 requests a second" */
function asRate({ value, digits, from, to }: PlainNumber, text: string): AmountInText | undefined {
  const [words, unit = ''] = PER.exec(textAfter(text, to)) ?? []
  const seconds = unitOf(unit)
  if (!words || !seconds) return undefined
  // "99.97 allow per month" is a target and its window, and "99.9 an hour and a half" one and its outage.
  const looksLikeTarget = /^9\d[.,]\d/.test(digits)
  if (looksLikeTarget && (compare(seconds, DAY) >= 0 || words.startsWith(' an '))) return undefined
  return { kind: 'rate', perSecond: div(value, seconds), from, to: to + words.length }
}

const withUnit = (value: AmountInText, text: string, end: number): AmountInText | undefined =>
  value.kind === 'number' ? (asFactor(value, text, end) ?? asRate(value, text)) : undefined

/** Two values and the words before, between and after them. */
interface Pair {
  readonly first: AmountInText
  readonly second: AmountInText
  readonly ahead: string
  readonly gap: string
  readonly behind: string
}

/** @param end where the quantity before them ends */
function joinPair(first: AmountInText, second: AmountInText, text: string, end: number): AmountInText | undefined {
  if (second.from - first.to > REACH) return undefined
  const ahead = text.slice(Math.max(end, first.from - REACH), first.from)
  const pair = { first, second, ahead, gap: text.slice(first.to, second.from), behind: textAfter(text, second.to) }
  return partOfWhole(pair) ?? creditTier(pair) ?? multiplyLength(pair)
}

const OF = pattern(
  String.raw`^(?: (?:${THINGS}|${BAD}|regions?|zones?|shards?|customers|tenants|have|has|had|were|was|are|been)){0,3}(?:\s*\/\s*| (?:of|out of|(?:from|in) (?:a )?total of) (?:the |all |our |my |these |its |every |a total of )*)$`,
)
const ONE_IN =
  /^\s*(?:$|[;,]|for\b)|^ (?:of )?(?:(?:our|all|the|my) )?(?:users|customers|requests|calls|people|sessions|logins|checkouts|tenants|hosts|pods|shards|payments|orders|jobs|queries|messages|uploads|emails)/i
const FAILED_IN = pattern(
  String.raw`^ (?:\p{L}+ )?(?:${BAD})(?: \p{L}+)? (?:in|from|over|on|across) (?:the |all |our |a total of )*$`,
)
const COUNTED = pattern(String.raw`^ (?:total )?(?:${THINGS})\b`)
const FAILED = pattern(`^[^,.;?!]{0,60}(?:${BAD})`)

/** "One request in five", but not "one user in five regions". */
export const isOneIn = (count: number, gap: string, behind: string): boolean =>
  count === 1 &&
  /^ (?:request|call|user|customer) in (?:every )?$/i.test(gap) &&
  !/^ (?!was|has)\p{L}+s\b/u.test(behind)

const isCount = (value: AmountInText): value is PlainNumber =>
  value.kind === 'number' && isWhole(value) && value.value.n >= 0n
const mayBeTarget = (count: bigint): boolean => count >= 90n && count < 100n

/** "97 of 3663253 requests" is a target and a total, unless they failed. "2 of 99" is two parts of 99% each. */
function hasTarget(part: bigint, whole: bigint, words: string): boolean {
  if (mayBeTarget(part) && whole >= 1000n) return !FAILED.test(words)
  return part <= 10n && mayBeTarget(whole)
}

/** "12 of 5000", "1 in 500 requests", "45 failed calls in 60000" */
function partOfWhole({ first, second, gap, behind }: Pair): AmountInText | undefined {
  if (!isCount(first) || !isCount(second) || /^[\p{L}_]/u.test(behind)) return undefined
  const part = first.value.n
  const whole = second.value.n
  if ((part > whole && gap.includes('/')) || hasTarget(part, whole, gap + behind)) return undefined
  const joined = { kind: 'of', part: first.value, whole: second.value, from: first.from, to: second.to } as const
  // A bare "in" only joins small counts, as in "3 in 100", since it may as well lead to a year or a place.
  const isFewIn = part < 100n && whole < 10_000n && /^ in (?:every )?$/i.test(gap) && ONE_IN.test(behind)
  if (OF.test(gap) || isFewIn || isOneIn(Number(part), gap, behind)) return joined
  if (!FAILED_IN.test(gap)) return undefined
  // "3 errors in 2 zones" and "2 failures in 2026" have no total.
  const nounLength = lengthOf(COUNTED, behind)
  const isBareTotal = whole >= 100n && part < whole && !/^20\d\d$/.test(second.digits)
  return nounLength > 0 || isBareTotal ? { ...joined, to: second.to + nounLength } : undefined
}

const UNDER = /(?:\b(?:below|under|beneath|less than|lower than)|<)\s*$/i
const PAID_IF = pattern(
  String.raw`^\s*(?:(?:credits?|back|refunds?|refunded|off|discount|of|the|our|their|your|an?|on|in|for|to|monthly|bill|fees?|invoice|spend|charges?|if|when|whenever|once|where|as soon as|uptime|availability|we|you|they|it|is|are|be|goes|go|falls?|drops?|was|anything|service|month)\b[\s,]*){0,10}${UNDER.source}`,
)
const PAYS =
  /^\s*(?:[:=→]|-?>|,?\s*(?:(?:we|you|they|customers|it's|it|the|sla|provider|then|gets?|pays?|gives?|is|are|earns?|means|owes?|back|an?)\b\s*){1,5})\s*$/i
const PAID = /^\s*(?:(?:service )?credits?|back|refund|of the bill|off)\b/i

function availabilityOf(limit: AmountInText): Ratio | undefined {
  if (limit.kind === 'percent') return limit.share
  return limit.kind === 'number' ? div(limit.value, ratio(100)) : undefined
}

function asTier(limit: AmountInText, credit: Ratio, from: number, to: number): AmountInText | undefined {
  const below = availabilityOf(limit)
  // No agreement has a tier under 90%, so "75% under 80" is about something else.
  if (!below || compare(below, ratio(9, 10)) < 0 || compare(below, ONE) >= 0) return undefined
  return credit.n > 0n && compare(credit, ONE) <= 0 ? { kind: 'tier', below, credit, from, to } : undefined
}

/** "10% back below 99.9", "below 99.9 we get 10%" */
function creditTier({ first, second, ahead, gap, behind }: Pair): AmountInText | undefined {
  if (second.kind === 'percent' && PAYS.test(gap) && UNDER.test(ahead))
    return asTier(first, second.share, first.from - lengthOf(UNDER, ahead), second.to + lengthOf(PAID, behind))
  return first.kind === 'percent' && PAID_IF.test(gap)
    ? asTier(second, first.share, first.from, second.to)
    : undefined
}

const DAY = ratio(86_400)
const OUTAGES_OF =
  /^\s(?:[a-z]+\s)?(?:outages|incidents|blips|downtimes)\s(?:of|lasting|at)\s(?:about |around |roughly |~)?$/i

/** In "two outages of 10m and 20m", the count only announces the list. */
function listsMore(behind: string): boolean {
  const [next] = scanFully(behind)
  return next?.kind === 'length' && next.value < 86_400 && [',', 'and'].includes(behind.slice(0, next.from).trim())
}

/** Whether the words around a length make the count before it a factor. */
function isRepeated(seconds: Ratio, { gap, behind }: Pair): boolean {
  // "6x 30d" is a burn rate and its window.
  if (/^\s?[x×]\s?$/i.test(gap)) return compare(seconds, DAY) < 0
  if (gap === ' ') return /^ (?:outages|incidents|blips|failures|downtimes)\b/i.test(behind)
  const isTotal = /^\s(?:in total|total|altogether|combined|together)/i.test(behind)
  return OUTAGES_OF.test(gap) && !isTotal && !listsMore(behind)
}

/** "3 x 14m", "two outages of 14 minutes", "two 14 minute outages": all of them together. */
function multiplyLength(pair: Pair): AmountInText | undefined {
  const { first: count, second: length } = pair
  if (!isCount(count) || count.value.n > 999n || length.kind !== 'duration') return undefined
  if (!isRepeated(length.seconds, pair)) return undefined
  return { kind: 'duration', seconds: mul(count.value, length.seconds), from: count.from, to: length.to }
}
