// What the calculators share for their numbers: checks of range, patterns that find them, and formats.

import { numberText } from '../../lib/format/numbers.ts'
import { compare, decimal, type Ratio, ratio, sign } from '../../lib/math/rational.ts'
import { Refusal } from '../../lib/refusal.ts'
import type { Spot, ValueKind } from '../../values/kind.ts'
import { outOfRange } from '../budgets/replies/calculation.ts'

const LARGEST = ratio(10n ** 18n)
/** A denominator of more digits than this comes from a number with more decimals than anybody measures. */
const FINEST = 10n ** 24n

/** The keys are what the values are called in a reply. Values that were left out pass. */
type NamedValues = Readonly<Record<string, Ratio | undefined>>

/** Refuses a value that is absurdly large or precise. */
export function checkMagnitude(values: NamedValues): void {
  for (const [name, value] of Object.entries(values)) {
    if (value && compare(value, LARGEST) > 0) throw outOfRange(`The ${name} is too large. My limit is 10^18.`)
    if (value && value.d > FINEST) throw outOfRange(`The ${name} has too many decimals. I can only use 20.`)
  }
}

export function checkAboveZero(values: NamedValues): void {
  for (const [name, value] of Object.entries(values))
    if (value && sign(value) <= 0) throw outOfRange(`The ${name} has to be above 0.`)
}

/** The bounds are decimals in the unit of the value, and belong to the range. */
export const isWithin = (value: Ratio, least: string, most: string): boolean =>
  compare(value, decimal(least)) >= 0 && compare(value, decimal(most)) <= 0

/** Makes a kind refuse a value outside the range, with the message in `says`. */
export const withBounds = (
  kind: ValueKind<Ratio>,
  range: { least: string; most: string; says: string },
): ValueKind<Ratio> => ({
  ...kind,
  read(text, context) {
    const value = kind.read(text, context)
    if (!isWithin(value, range.least, range.most)) throw new Refusal('out-of-range', range.says, kind.example)
    return value
  },
})

const DIGITS =
  '(?<digits>\\d{1,9})(?![.,]?\\p{N}|\\s*%|\\s*(?:[smhd]|ms|mins?|minutes?|hrs?|hours?|days?|secs?|seconds?)(?!\\p{L}))'

/**
 * Makes a kind try these patterns first, where # stands for its digits. Otherwise "n=5 w=3" would have five weeks in it, and "writes to
 * 2 of 3" a share.
 */
export function withDigitPatterns<T>(patterns: readonly string[], kind: ValueKind<T>): ValueKind<T> {
  const compiled = patterns.map((pattern) => new RegExp(pattern.replace('#', DIGITS), 'iu'))
  return {
    ...kind,
    early: true,
    spot(passage): readonly Spot[] {
      for (const pattern of compiled) {
        const match = pattern.exec(passage.text)
        const digits = match?.groups?.digits
        if (!match || digits === undefined) continue
        const from = match.index + match[0].indexOf(digits)
        return [{ from, to: from + digits.length, text: digits }]
      }
      return kind.spot?.(passage) ?? []
    },
  }
}

/** Three digits of an estimate: "86,200,000,000", and past 10^14 a power of ten. */
export const roughText = (value: number): string =>
  numberText(Number.isFinite(value) ? Number(value.toPrecision(3)) : value)

/** "20/s", or "100/h" if that's less than one a second. */
export const roughRateText = (perSecond: number): string =>
  perSecond >= 1 || perSecond === 0 ? `${roughText(perSecond)}/s` : `${roughText(perSecond * 3600)}/h`

export const perSecondText = (perSecond: Ratio): string => `${numberText(perSecond)}/s`
