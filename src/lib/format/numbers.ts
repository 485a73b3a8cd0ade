// Formats durations, shares, counts and targets: exact for the working, rounded (`about…`) for sentences.
// A missed target is never rounded into a met one.

import {
  abs,
  compare,
  complement,
  decimal,
  div,
  floor,
  fromNumber,
  magnitude,
  mul,
  powerOfTen,
  type Ratio,
  ratio,
  round,
  sub,
  toFixed,
  toNumber,
  toPrecision,
} from '../math/rational.ts'

const HUNDRED = ratio(100)
const UNITS = [
  ['day', 86_400n],
  ['hour', 3600n],
  ['minute', 60n],
] as const
const SMALL_UNITS = [
  ['ms', 3],
  ['µs', 6],
] as const
/** From here on seconds say nothing. */
const LONG = ratio(30 * 86_400)

/** A number with its unit, before the two are joined. A duration in words is a list of these. */
interface Amount {
  readonly count: string
  readonly unit: string
}

/** A positive duration of less than a second, in the unit that suits it. */
function fractionOfSecond(size: Ratio): Amount {
  const power = magnitude(size) ?? 0
  if (power < -12) return { count: numberText(size, 3), unit: 's' }
  const [unit, scale] = SMALL_UNITS.find(([, digits]) => power >= -digits) ?? ['ns', 9]
  return { count: toPrecision(mul(size, powerOfTen(scale)), 3), unit }
}

/** "43m12s", "8h45m36s", "25.92s", "864ms": seconds, exact to a hundredth below an hour and to a second above. */
export function durationText(seconds: Ratio): string {
  const minus = seconds.n < 0n ? '−' : ''
  const size = abs(seconds)
  if (size.n === 0n) return '0s'
  if (size.n < size.d) {
    const { count, unit } = fractionOfSecond(size)
    return `${minus}${count}${unit}`
  }
  const places = compare(size, ratio(3600)) < 0 ? 2 : 0
  const scale = 10n ** BigInt(places)
  // Rounded first, so that 59.999 s is a minute and not "60s".
  let left = round(mul(size, ratio(scale)))
  if (compare(size, LONG) >= 0) left = round(ratio(left, 60n)) * 60n
  const parts: string[] = []
  for (const [unit, length] of UNITS) {
    const whole = left / (length * scale)
    left -= whole * length * scale
    if (whole > 0n) parts.push(`${whole}${unit[0]}`)
  }
  const rest = toFixed(ratio(left, scale), places)
  if (rest !== '0') parts.push(`${rest}s`)
  return `${minus}${parts.join('')}`
}

const isBelow = (value: Ratio, limit: number | bigint): boolean => compare(value, ratio(limit)) < 0
const toStep = (value: Ratio, step: Ratio, rounding = round): Ratio => mul(ratio(rounding(div(value, step))), step)
const withUnit = (count: Ratio, unit: string): Amount => ({
  count: countText(count),
  unit: `${unit}${count.n === count.d ? '' : 's'}`,
})

const amountsText = (amounts: readonly Amount[]): string =>
  amounts.map(({ count, unit }) => `${count} ${unit}`).join(' ')

/** Joins two durations. If both are one number of the same unit, the unit appears once, as in "12 of 43 minutes". */
function pairText(first: readonly Amount[], second: readonly Amount[]): string {
  const sharesUnit = first.length === 1 && second.length === 1 && first[0]?.unit === second[0]?.unit
  return `${sharesUnit ? first[0]?.count : amountsText(first)} of ${amountsText(second)}`
}

/** Splits seconds into 3 hours and 12 minutes. The largest unit needs two of it or exactly one, as people say "90 minutes". */
function inUnits(seconds: Ratio, last: 'minute' | 'second' = 'second'): Amount[] {
  if (seconds.n < 0n)
    return inUnits(abs(seconds), last).map((part, at) => (at === 0 ? { ...part, count: `−${part.count}` } : part))
  if (seconds.n > 0n && isBelow(seconds, 1)) return [fractionOfSecond(seconds)]
  const parts: Amount[] = []
  let rest = seconds
  for (const [unit, length] of [...UNITS, ['second', 1n] as const]) {
    const exact = div(rest, ratio(length))
    // An hour and a half skips the hours, and comes out as 90 minutes.
    if (unit !== last && parts.length === 0 && isBelow(exact, 2) && exact.n !== exact.d) continue
    const count = unit === last ? exact : ratio(floor(exact))
    if (count.n > 0n) parts.push(withUnit(count, unit))
    rest = sub(rest, mul(count, ratio(length)))
  }
  return parts.length > 0 ? parts : [{ count: '0', unit: `${last}s` }]
}

const unitsText = (seconds: Ratio, last?: 'minute' | 'second'): string => amountsText(inUnits(seconds, last))

/** A duration that somebody gave, in words and not rounded: "30 days", "1,000 hours", "47 minutes 30 seconds". */
export function spanText(seconds: Ratio): string {
  const isHours = seconds.d === 1n && seconds.n % 3600n === 0n && seconds.n % 86_400n !== 0n
  return isHours ? plural(seconds.n / 3600n, 'hour') : unitsText(seconds)
}

/** Below so many seconds, round to this step. */
type Steps = readonly (readonly [below: number, step: string])[]
const COARSE: Steps = [
  [10, '0.1'],
  [180, '1'],
  [2 * 86_400, '60'],
  [10 * 86_400, '3600'],
]
const FINE: Steps = [
  [60, '0.1'],
  [3600, '1'],
  [2 * 86_400, '60'],
  [100 * 86_400, '3600'],
]
const YEAR = 365 * 86_400

function roundDuration(size: Ratio, steps: Steps, rounding: typeof round): Amount[] {
  if (isBelow(size, 1)) return inUnits(size)
  if (!isBelow(size, 3 * YEAR))
    return [{ count: numberText(toStep(div(size, ratio(YEAR)), ratio(1, 10), rounding)), unit: 'years' }]
  const step = steps.find(([below]) => isBelow(size, below))?.[1] ?? '86400'
  return inUnits(toStep(size, decimal(step), rounding))
}

/** A duration as people say it, rounded and without its sign: "43 minutes", "3 hours 12 minutes", "26 seconds". */
export const aboutText = (seconds: Ratio): string => amountsText(roundDuration(abs(seconds), COARSE, round))

/** A limit, rounded so that keeping to it is safe: down, or with `ceil` up. "43 minutes 12 seconds", "8 hours 45 minutes". */
export const limitText = (seconds: Ratio, rounding = floor): string =>
  amountsText(roundDuration(seconds, FINE, rounding))

/**
 * What was spent, what is allowed and the gap between them, rounded together so that they add up as printed. It takes the coarsest step
 * that keeps the first two within 1% and the gap within 10%, and never rounds the allowance up.
 */
function roundedBalance(spent: Ratio, allowed: Ratio) {
  const isNear = (shown: Ratio, exact: Ratio, parts: number): boolean =>
    compare(mul(abs(sub(shown, exact)), ratio(parts)), abs(exact)) <= 0
  const left = sub(allowed, spent)
  for (const step of ['60', '6', '1', '0.1', '0.01'].map(decimal)) {
    const shownSpent = toStep(spent, step)
    const most = toStep(allowed, step, floor)
    const gap = sub(most, shownSpent)
    // A gap that looks better than it is gets only 1% of leeway.
    const flatters = compare(gap, left) > 0
    if (!isNear(shownSpent, spent, 100) || !isNear(most, allowed, 100) || !isNear(gap, left, flatters ? 100 : 10))
      continue
    // The gap's last digit is its own rounding, and not what two other roundings add up to.
    if (compare(abs(sub(gap, left)), step) >= 0) continue
    // Half a minute would be rounded up in what was spent and down in what's left, as in 71 and 145 for 70.5 and 145.5.
    if (compare(sub(shownSpent, spent), ratio(30)) === 0) continue
    const all = [shownSpent, most, abs(gap)]
    const last = isBelow(step, 6) ? 'second' : 'minute'
    if (last === 'minute' && all.some((each) => each.n !== 0n && isBelow(each, 60))) continue
    const inMinutes = last === 'minute' && gap.n !== 0n && all.every((each) => isBelow(each, 36_000))
    return { down: shownSpent, most, gap: abs(gap), last, inMinutes } as const
  }
  return { down: spent, most: allowed, gap: abs(left), last: 'second', inMinutes: false } as const
}

/** Words a rounded balance. The gap is said first: if all three are in minutes, only the gap has the unit. */
export function aboutBalance(spent: Ratio, allowed: Ratio): { spent: string; allowed: string; gap: string } {
  const { down: shownSpent, most, gap, last, inMinutes } = roundedBalance(spent, allowed)
  const text = (each: Ratio): string => (inMinutes ? countText(div(each, ratio(60))) : unitsText(each, last))
  return {
    spent: text(shownSpent),
    allowed: text(most),
    gap: inMinutes ? amountsText([withUnit(div(gap, ratio(60)), 'minute')]) : text(gap),
  }
}

/** Rounds seconds to two significant digits of the fitting unit: 43.2 minutes become 43 minutes. */
export function roughly(seconds: Ratio): Ratio {
  const size = abs(seconds)
  const minutesOrHours = isBelow(size, 36_000) ? 60 : 3600
  const unit = ratio(isBelow(size, 60) ? 1 : minutesOrHours)
  return mul(decimal(toPrecision(div(seconds, unit), 2)), unit)
}

/** Words a part of an allowance, as in "60 of 43 minutes". Both are rounded like the balance, so that they add up with it. */
export function aboutPart(part: Ratio, allowed: Ratio): string {
  const { down: shownSpent, most, last, inMinutes } = roundedBalance(part, allowed)
  if (!inMinutes) return pairText(inUnits(shownSpent, last), inUnits(most, last))
  return `${countText(div(shownSpent, ratio(60)))} of ${amountsText([withUnit(div(most, ratio(60)), 'minute')])}`
}

/** A share in two digits, for a label that has no room for "just under". */
const bareShare = (share: Ratio): string => `${numberText(mul(share, HUNDRED), 2)}%`

/** A share for a sentence: "33%", "2.5%", "109%". Only all of it is "100%". */
export function aboutShare(share: Ratio): string {
  const shown = bareShare(share)
  if (shown !== '100%' || share.n === share.d) return shown
  return isBelow(share, 1) ? 'just under 100%' : 'just over 100%'
}

/** A share beside a threshold, with as many digits as show on which side it is: "24.9%" beside 25%. */
export function shareBeside(share: Ratio, threshold: Ratio): string {
  const percent = mul(share, HUNDRED)
  for (let places = 0; places < MOST_PLACES; places++) {
    const shown = toFixed(percent, places)
    const isOnSameSide = compare(decimal(shown), mul(threshold, HUNDRED)) === compare(share, threshold)
    if (isOnSameSide && !['0', '100'].includes(shown)) return `${shown}%`
  }
  return aboutShare(share)
}

/** The digits of a whole number with thousands set apart: "3,663,253". */
export const thousands = (digits: string): string => digits.replace(/\B(?=(?:\d{3})+$)/g, ',')

/** A decimal as it's printed: "-1234.5" is "−1,234.5". */
const formatDecimal = (digits: string): string => digits.replace(/\d+/, thousands).replace('-', '−')

/** Thousands are set apart. A count that is not whole keeps up to two decimals. */
export function countText(count: bigint | number | Ratio): string {
  if (typeof count === 'bigint') return formatDecimal(String(count))
  return formatDecimal(toFixed(typeof count === 'number' ? fromNumber(count) : count, 2))
}

/** "1 request", "3 requests". */
export const plural = (count: bigint | number, one: string, many = `${one}s`): string =>
  `${countText(count)} ${count === 1 || count === 1n ? one : many}`

/** A number to `digits` significant digits, thousands set apart, very large and very small ones in powers of ten. */
export function numberText(value: Ratio | number, digits = 3): string {
  if (Number.isNaN(value)) return 'undefined'
  if (typeof value === 'number' && !Number.isFinite(value)) return value > 0 ? '∞' : '−∞'
  const exact = typeof value === 'number' ? fromNumber(value) : value
  const power = magnitude(exact)
  if (power === undefined) return '0'
  if (power > 14 || power < -6) {
    // It's scaled first, because a float can't hold less than 10^-324.
    const scale = ratio(10n ** BigInt(Math.abs(power)))
    const [mantissa = '', carry = ''] = toNumber(power < 0 ? mul(exact, scale) : div(exact, scale))
      .toExponential(digits - 1)
      .split('e')
    return `${mantissa.replace(/\.?0+$/, '').replace('-', '−')} × 10^${power + Number(carry)}`
  }
  // Up to seven digits before the point are all kept, so 12,345 isn't rounded to 12,300.
  const whole = exact.d === 1n && power < 7
  return formatDecimal(whole ? exact.n.toString() : toPrecision(exact, Math.max(digits, Math.min(power + 1, 7))))
}

/** A share of a whole as a percentage: "34.7%", "108.8%", "−8.8%". */
export function shareText(share: Ratio): string {
  const percent = mul(share, HUNDRED)
  const power = magnitude(percent)
  if (power === undefined) return '0%'
  if (power > 11 || power < -4) return `${numberText(percent)}%`
  return `${formatDecimal(power >= 1 ? toFixed(percent, 1) : toPrecision(percent, 3))}%`
}

/** Longest run of digits an availability is written with; past it, the unavailability says more. */
const MOST_PLACES = 24

/** The SLOs that people commonly use, in percent, ascending. */
export const USUAL_TARGETS = ['99', '99.5', '99.9', '99.95', '99.99', '99.999']

/** An availability with three digits of what is missing to 100%: "99.9702%". With more if it would round up to a usual SLO. */
export function availabilityText(availability: Ratio): string {
  const percent = mul(availability, HUNDRED)
  const power = magnitude(mul(complement(availability), HUNDRED))
  if (power === undefined) return '100%'
  if (power < 2 - MOST_PLACES) return `100% minus ${numberText(mul(complement(availability), HUNDRED))}%`
  const shown = toFixed(percent, Math.min(MOST_PLACES, Math.max(1, 2 - power)))
  return USUAL_TARGETS.includes(shown) && compare(percent, decimal(shown)) < 0
    ? achievedText(availability, div(decimal(shown), HUNDRED))
    : `${shown}%`
}

/** An availability beside its target: with as many digits as tell the two apart. */
export function achievedText(availability: Ratio, target: Ratio): string {
  const percent = mul(availability, HUNDRED)
  const wanted = mul(target, HUNDRED)
  const power = magnitude(mul(complement(availability), HUNDRED))
  const start = power === undefined ? 0 : Math.max(1, 2 - power)
  for (let places = start; places < MOST_PLACES; places++) {
    const shown = toFixed(percent, places)
    if (compare(decimal(shown), wanted) === compare(availability, target)) return `${shown}%`
  }
  return `${toFixed(percent, MOST_PLACES)}%`
}

/** A target as it is spoken of: "99.9%", with all of its digits. */
export const targetText = (target: Ratio): string => `${toFixed(mul(target, HUNDRED), MOST_PLACES)}%`

/** Longest exact decimal that is written out. */
const LONGEST_EXACT = 60

/** All digits of a number that has an end to them: "0.9998965023512988501". Undefined if it has none, or too many. */
export function exactText(value: Ratio): string | undefined {
  for (let places = 4; places <= LONGEST_EXACT; places += 4) {
    const text = toFixed(value, places)
    if (compare(decimal(text), value) === 0) return text
  }
  return undefined
}

export const percentText = (share: number): string => aboutShare(fromNumber(share))
