// Parses simple amounts: durations, shares, counts, rates and sizes. Each kind declares the quantities it takes and their labels.

import { countText } from '../lib/format/numbers.ts'
import { compare, decimal, ONE, type Ratio, ratio, toNumber } from '../lib/math/rational.ts'
import { quoted, Refusal } from '../lib/refusal.ts'
import type { Spot, ValueKind, ValueSource } from './kind.ts'
import { claimsOf, type Label, labelMatcher, patternOf } from './labelled-values.ts'
import { colonReadings, partOf, quantitiesIn, quantityAmid } from './quantity.ts'
import { compile } from './scan/patterns.ts'
import type { Quantity } from './types.ts'
import { refuseStrayWords } from './unused.ts'

export interface AmountSpec extends Label {
  /** As it is called in a refusal: "round-trip time". */
  readonly name: string
  /** A text that is of this kind. */
  readonly sample: string
  /** What is offered where it is missing; the sample where left out. */
  readonly likely?: readonly string[]
  /** Completes "I need", where the kind alone says too little. */
  readonly expects?: string
  /** Taken only where its words stand beside it. */
  readonly labelledOnly?: true
  /** Which values without a label are this one in a sentence, even if another option could take them. */
  usual?(quantity: Quantity): boolean
  /** Taken only where nothing else claims it, whatever its words. */
  unsure?(quantity: Quantity): boolean
  /** Words beside which it is something else. */
  readonly not?: Label
}

interface Taking<T> {
  /** Completes "I need": "a duration such as 47m". */
  readonly expects: string
  /** The value of a quantity; undefined where it is of another kind. */
  take(quantity: Quantity): T | undefined
  /** Whether to look for such a quantity in this text. Always, by default. */
  fits?(quantity: Quantity, passage: ValueSource): boolean
  /** What is wrong with a value of the right kind, said after it: "is negative." */
  fault?(value: T): string | undefined
  /** The units that a bare number may have been meant to have. */
  readonly units?: readonly string[]
}

/** Declares a kind of value that is one quantity, such as "47m". `spec` has its name and labels, and `given` converts the quantity. */
export function amount<T>(spec: AmountSpec, given: Taking<T>): ValueKind<T> {
  const taking = { ...given, expects: spec.expects ?? given.expects }
  const isOther = spec.not && labelMatcher(spec.not)
  const takes = (each: Quantity, passage: ValueSource): boolean =>
    taking.take(each) !== undefined && (taking.fits?.(each, passage) ?? true) && !isOther?.(passage, each)
  const words = patternOf(spec)
  const known = words !== ''
  return {
    name: spec.name,
    expects: taking.expects,
    example: '/nines help',
    known,
    ...(known && { words }),
    likely: spec.likely ?? [spec.sample],
    read: (text) => readOne(text, spec, taking),
    wants: { takes, claims: known ? claimsOf(spec) : () => [], labelledOnly: spec.labelledOnly, usual: spec.usual },
    spot(passage): Spot[] {
      // Without words of its own it takes its kind at once. With them, order only counts on a typed line, after all labels.
      const byOrder = !known || (passage.origin === 'line' && !passage.sure && !spec.labelledOnly)
      const assigned = passage.quantities.find(
        (each) => each === passage.assignedQuantity && !(passage.sure && spec.unsure?.(each)),
      )
      const found = assigned ?? (byOrder ? passage.quantities.find((each) => takes(each, passage)) : undefined)
      return found ? [found] : []
    },
  }
}

interface ListSpec extends AmountSpec {
  readonly atMost?: number
}

/** Declares a kind of value that is a list of quantities, such as "12m 30m 2h". */
export function amounts<T>(spec: ListSpec, taking: Taking<T>): ValueKind<readonly T[]> {
  const { atMost = 200 } = spec
  return {
    name: spec.name,
    expects: taking.expects,
    example: '/nines help',
    ...(spec.likely && { likely: spec.likely }),
    read(text) {
      const found = quantitiesIn(text)
      const values = found.map(({ text: one }) => readOne(one, spec, taking))
      if (values.length === 0) throw refusal('bad-list', `I can't read ${quoted(text)}. I need ${taking.expects}.`)
      if (values.length > atMost)
        throw refusal('bad-list', `I need 1 to ${atMost} values, and that's ${values.length}.`)
      refuseStrayWords(text, found, 'at away apart then plus')
      return values
    },
    spot: (passage): Spot[] => passage.quantities.filter((each) => taking.take(each) !== undefined),
  }
}

const refusal = (code: string, message: string, likely?: readonly string[]): Refusal =>
  new Refusal(code, message, '/nines help', likely)

/** Parses a text that is one quantity. Throws a Refusal if it's of another kind, lacks its unit or is out of range. */
function readOne<T>(text: string, spec: AmountSpec, { take, expects, fault, units }: Taking<T>): T {
  const label = patternOf(spec)
  const idle = compile(`[~≈<>=\\s]|about|around|roughly${label && `|(?<!\\p{L})(?:${label})(?!\\p{L})`}`, 'giu')
  const found = quantityAmid(text, idle)
  const value = found && take(found)
  if (value === undefined) {
    const withUnits = found?.kind === 'number' && units?.map((unit) => found.digits + unit)
    if (withUnits) throw refusal('no-unit', `What unit is ${quoted(text)} in?`, withUnits)
    const likely = found?.kind === 'colon' && units ? colonReadings(found.text) : []
    throw refusal('unreadable', `I can't read ${quoted(text)} as the ${spec.name}. I need ${expects}.`, likely)
  }
  const problem = fault?.(value)
  if (problem !== undefined) throw refusal('out-of-range', `${quoted(text)} ${problem} I need ${expects}.`)
  return value
}

/** Money has two decimals at most, so the point of "€2.400" marks thousands. */
export const hasThousandsPoint = (money: string): boolean => /^\D*[1-9]\d{0,2}\.\d{3}(?![\d.,kM])/i.test(money)

export const HUNDRED_YEARS = ratio(100 * 365 * 86_400)

/** A length of time in seconds; not negative, at most a hundred years. */
const DURATION: Taking<Ratio> = {
  expects: 'a duration with its unit, such as 47m, 1h30m or 200ms',
  take: (quantity) => (quantity.kind === 'duration' ? quantity.seconds : undefined),
  fault(value) {
    if (value.n < 0n) return 'is negative.'
    return compare(value, HUNDRED_YEARS) > 0 ? 'is more than a hundred years.' : undefined
  },
  units: ['m', 'h', 's'],
}
export const duration = (spec: AmountSpec): ValueKind<Ratio> => amount(spec, DURATION)
export const durations = (spec: ListSpec): ValueKind<readonly Ratio[]> =>
  amounts(spec, { ...DURATION, expects: 'durations with their units, such as 12m 30m 2h' })

/** A share of the whole, 0 to 1: "30%", "a third", "1 of 3", and below 1 a bare number. */
const SHARE: Taking<Ratio> = {
  expects: 'a share such as 30%, 1 of 3 or a third',
  take(quantity) {
    const isDecimal = quantity.kind === 'number' && quantity.digits.includes('.')
    return isDecimal && compare(quantity.value, ONE) < 0 ? quantity.value : partOf(quantity)
  },
  fault(value) {
    if (value.n < 0n) return 'is negative.'
    return compare(value, ONE) > 0 ? 'is over 100%.' : undefined
  },
  units: ['%'],
}
export const share = (spec: AmountSpec): ValueKind<Ratio> => amount(spec, SHARE)

/** "3" or "3x" */
function countOf(quantity: Quantity): Ratio | undefined {
  if (quantity.kind === 'number') return quantity.value
  return quantity.kind === 'times' ? quantity.count : undefined
}

export function wholeNumber(
  spec: AmountSpec & { readonly least?: number; readonly most?: number },
): ValueKind<number> {
  const { least = 1, most = 1000 } = spec
  return amount(spec, {
    expects: `a whole number from ${countText(least)} to ${countText(most)}`,
    take: (quantity) => {
      const value = countOf(quantity)
      return value?.d === 1n ? toNumber(value) : undefined
    },
    fault: (value) => (value < least || value > most ? 'is out of range.' : undefined),
  })
}

/** A number above 0, whole or not. */
export function real(spec: AmountSpec & { readonly least?: string; readonly most?: string }): ValueKind<Ratio> {
  const { least = '0', most = '1e15' } = spec
  return amount(spec, {
    expects: `a number${least === '0' ? '' : ` from ${least}`} up to ${most}, such as ${spec.sample}`,
    take: countOf,
    fault: (value) =>
      compare(value, decimal(least)) < 0 || compare(value, decimal(most)) > 0 ? 'is out of range.' : undefined,
  })
}

/** Makes kinds for a quantity that needs its unit. */
const measure =
  (what: string, units: readonly string[], take: Taking<Ratio>['take']) =>
  (spec: AmountSpec): ValueKind<Ratio> =>
    amount(spec, { expects: `a ${what} such as ${spec.sample}`, take, units })

export const rate = measure('rate', ['/s', '/min', '/day'], (each) =>
  each.kind === 'rate' && each.perSecond.n >= 0n ? each.perSecond : undefined,
)
export const bytes = measure('size', ['MB', 'GB'], (each) => (each.kind === 'bytes' ? each.bytes : undefined))
/** Bits a second. */
export const bandwidth = measure('bandwidth', ['Mbit/s', 'Gbit/s'], (each) =>
  each.kind === 'bandwidth' && each.bitsPerSecond.n > 0n ? each.bitsPerSecond : undefined,
)
/** Kilometres. */
export const distance = measure('distance', [' km', ' miles'], (each) =>
  each.kind === 'distance' ? each.km : undefined,
)
