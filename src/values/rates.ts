// Parses rates: throughput, bandwidth, burn rates ("14.4x") and traffic ("2M a month"). In a typed command a bare throughput is per second.

import { abs, compare, mul, ONE, type Ratio, ratio, sign, sub } from '../lib/math/rational.ts'
import { type AmountSpec, amount, bandwidth, rate, real } from './amount.ts'
import { type Spot, spotOfMatch, type ValueKind, type ValueSource } from './kind.ts'
import { isOne, wordsAround } from './labelled-values.ts'
import { unitOf } from './scan/lengths.ts'
import { readNumber } from './scan/numbers.ts'
import type { Window } from './window.ts'

/** How many a second; on a typed line "1000" is 1000/s. In a sentence a number needs its unit, since it may count anything. */
export function perSecond(
  spec: AmountSpec & {
    /** Beside another rate a number with its words is one too: "each box does 700, for 5000 rps". */
    readonly besideRate?: true
  },
): ValueKind<Ratio> {
  return amount(spec, {
    expects: `a rate such as ${spec.sample}`,
    take(quantity) {
      if (quantity.kind === 'rate') return quantity.perSecond
      return quantity.kind === 'number' ? quantity.value : undefined
    },
    fits(quantity, { origin, sure, quantities }) {
      if (quantity.kind === 'rate') return true
      const rates = quantities.filter(({ kind }) => kind === 'rate')
      // On a typed line, a bare number only stands in for the rate if no rate with a unit is there.
      if (origin === 'line') return rates.length === 0 && (!sure || spec.before !== undefined)
      // Beside "9000/min", a bare 500 is hardly per second.
      const isBesidePerSecond = rates.length === 1 && PER_SECOND.test(rates[0]?.text ?? '')
      return spec.besideRate === true && sure && !isOne(quantity) && isBesidePerSecond
    },
    fault: (value) => (sign(value) < 0 ? 'is negative.' : undefined),
  })
}

const PER_SECOND = /(?:ps|\bs|sec|second)$/i

const LINE =
  /(?<![\p{L}\p{N}.,])(?:(?:\d{1,12}(?:\.\d{1,6})?|an?|one|ten) ?-?)?(?:[kmgt](?:bit)?|kilobit|megabit|gigabit|terabit)(?:(?<=bit)s)?(?: (?=line|link|network|connection|pipe|uplink|nic|card|port)|(?<=bits?)(?![\p{L}/]| per| \/))/iu

/** Declares a kind for the bandwidth of a line in bits a second. It also takes "100 Mbit" and "a gigabit line". */
export function line(spec: AmountSpec): ValueKind<Ratio> {
  const strict = bandwidth(spec)
  return {
    ...strict,
    read: (text, context) => strict.read(inFull(text), context),
    spot(passage): readonly Spot[] {
      const found = strict.spot?.(passage) ?? []
      const match = LINE.exec(passage.text)
      return found.length > 0 ? found : spotOfMatch(match, inFull(match?.[0] ?? ''))
    },
  }
}

/** "a gigabit" -> "1 Gbit/s". */
function inFull(text: string): string {
  const match = /^(\d[\d.]*|an?|one|ten)? ?-?([kmgt])(?:ilo|ega|iga|era)?(?:bits?)?$/i.exec(text.trim())
  if (!match) return text
  const [, count = '', scale = ''] = match
  return `${/\d/.test(count) ? count : (readNumber(count)?.n ?? 1)} ${scale.toUpperCase()}bit/s`
}

const NUMBER = String.raw`(?<![\p{L}\p{N}.,])\d{1,7}(?:\.\d{1,6})?`
const END = String.raw`(?![\p{L}\p{N}%]|[.,]\d)`
const TIMES = new RegExp(String.raw`${NUMBER}\s?(?:[x×]|times)(?![\p{L}\p{N}])`, 'iu')
const NAMED = new RegExp(
  String.raw`(?<!\p{L})(?:burn[ -]?rate|burn(?:s|ing|ed)?)(?: budget)?(?: (?:of|is|was|at|with|about|around|a|rate)){0,4}\s?[:=]?\s?(${NUMBER})${END}(?!\s?(?:%|percent|m|min|minutes?|h|hours?|d|days?|s|seconds?)(?!\p{L}))`,
  'iu',
)
const bareBurnRate = real({
  name: 'burn rate',
  sample: '14.4x',
  least: '0.000001',
  most: '1e9',
  likely: ['14.4x', '6x', '1x'],
})

export const burnRateKind: ValueKind<Ratio> = {
  ...bareBurnRate,
  expects: 'a burn rate such as 14.4x',
  words: 'burn[ -]?rate|burn(?:s|ing|ed)?',
  read: (text, context) => bareBurnRate.read(text.trim().replace(/\s?(?:[x×]|times)$/i, ''), context),
  spot({ text, whole, origin }: ValueSource): Spot[] {
    if (origin === 'sentence' && !/burn/i.test(whole)) return []
    const match = TIMES.exec(text) ?? NAMED.exec(text)
    if (!match) return []
    const [said, named = said] = match
    const to = match.index + said.length
    return [{ from: to - named.length, to, text: named }]
  },
}

export interface Traffic {
  readonly perSecond: Ratio
  /** As it was said: "2M requests a month". */
  readonly text: string
  /** Seconds of the unit that it was said by; a month counts as 30 days. */
  readonly unit: Ratio
}

const DAY = 86_400
/** "3 errors a minute" is what failed, and no traffic. */
const FAILURES = /fail|error|bad|broken|5xx|drop|lost|incident|outage/i

const bareTraffic = rate({ name: 'traffic', sample: '2M a day', likely: ['100 rps', '10k/day', '1M/day'] })

export const traffic: ValueKind<Traffic> = {
  ...bareTraffic,
  expects: 'how many requests come in, such as 100 rps or 2M a day',
  example: '/budget 99.9 28d 2M requests a day',
  early: true,
  read(given, context) {
    const text = given.trim()
    const perSecond = bareTraffic.read(text.replace(/(?<=[\dkmb]) (?:an?|each|every) /i, '/'), context)
    return { perSecond, text, unit: unitOf(/\p{L}*$/u.exec(text)?.[0] ?? '') ?? ONE }
  },
  spot: (passage: ValueSource): Spot[] =>
    passage.quantities
      .filter((each) => each.kind === 'rate' && !FAILURES.test(each.text + wordsAround(passage, each).after))
      .slice(0, 1),
}

/** Months and years by the calendar are not all as long as a month of 30 days. */
const LONGEST_DIFFERENCE = ratio(3 * DAY)

/** All requests of a window. "2M a month" is 2M in any calendar month, whatever its length. */
export function requestsIn({ perSecond, unit }: Traffic, window: Window): Ratio {
  const difference = abs(sub(window.seconds, unit))
  const isMonthOrLonger = compare(unit, ratio(28 * DAY)) >= 0
  const isWindowsUnit = window.kind === 'calendar' && isMonthOrLonger && compare(difference, LONGEST_DIFFERENCE) <= 0
  return mul(perSecond, isWindowsUnit ? unit : window.seconds)
}
