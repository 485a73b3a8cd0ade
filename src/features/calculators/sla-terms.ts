// Parses the terms of an SLA: the billing period, credit tiers ("99.9:10 99:25"), credit steps ("5% per 30 minutes") and the bill.
// A billing month is a calendar month or 28 to 31 days. Shorter durations beside it are downtime, unless the downtime is "in" them.

import { compare, decimal, mul, ONE, type Ratio, ratio, sign, toFixed } from '../../lib/math/rational.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import { words } from '../../lib/search/words.ts'
import { hasThousandsPoint, real } from '../../values/amount.ts'
import { overlap, replaceRange, type Spot, spotOfMatch, type ValueKind, type ValueSource } from '../../values/kind.ts'
import { wordsAround } from '../../values/labelled-values.ts'
import { quantitiesIn } from '../../values/quantity.ts'
import { unitOf } from '../../values/scan/lengths.ts'
import { readNumber } from '../../values/scan/numbers.ts'
import { matchesOf } from '../../values/scan/patterns.ts'
import type { Quantity } from '../../values/types.ts'
import { refuseStrayWords } from '../../values/unused.ts'
import { blankOut } from '../../values/values.ts'
import { type Window, window } from '../../values/window.ts'
import type { Tier } from '../budgets/math/error-budget.ts'

const DAY = 86_400

/** Whether a length is from `least` to `most` days, give or take the hour of a clock change. */
const lastsDays = (seconds: Ratio, least: number, most: number): boolean =>
  compare(seconds, ratio(least * DAY - 3600)) >= 0 && compare(seconds, ratio(most * DAY + 3600)) <= 0
const isMonth = (seconds: Ratio): boolean => lastsDays(seconds, 28, 31)
const isQuarter = (seconds: Ratio): boolean => lastsDays(seconds, 90, 92)

/** Whether a window is a plain length that's too short for a month, such as "210h". It may be the month's service hours. */
export const isPartOfMonth = ({ kind, seconds, text }: Window): boolean =>
  kind === 'rolling' && lastsDays(seconds, 0, 28) && !isMonth(seconds) && quantitiesIn(text).length > 0

export const billingPeriod: ValueKind<Window> = {
  ...window,
  name: 'month',
  expects: 'a month or a quarter, such as November, "last month", 30d or Q3',
  example: '/nines help',
  likely: ['30d', 'this month', 'last month'],
  read(text, context) {
    const period = window.read(text, context)
    if (isMonth(period.seconds) || isQuarter(period.seconds) || isPartOfMonth(period)) return period
    const why = `${quoted(text.replace(/@.*$/, ''))} isn't a month. I need ${billingPeriod.expects}.`
    throw new Refusal('out-of-range', why, '/nines help')
  },
  spot(passage) {
    const lengths = passage.quantities.filter((quantity) => quantity.kind === 'duration')
    const fits = lengths.some(({ seconds }) => isQuarter(seconds)) ? isQuarter : isMonth
    const periods = window.spot?.({ ...passage, quantities: lengths.filter(({ seconds }) => fits(seconds)) }) ?? []
    const holdsDowntime = (quantity: Quantity): boolean =>
      words(wordsAround(passage, quantity).before).at(-1) === 'in'
    return periods[0] ? periods : lengths.slice(1).filter(holdsDowntime).slice(0, 1)
  },
}

interface Tiers {
  /** The highest first. */
  readonly list: readonly Tier[]
  /** The name of the example that they are. */
  readonly name?: string
}

/** Shapes that are common in published agreements; none is anybody's contract. */
const EXAMPLES: Readonly<Record<string, string>> = {
  'three-nines': '99.9:10 99:25 95:100',
  'four-nines': '99.99:10 99:25 95:100',
  'one-instance': '99.5:10 99:30 95:100',
}
const TIER_NAMES = Object.keys(EXAMPLES)

const EACH_TIER = /(\d{1,3}(?:[.,]\d{1,12})?)\s?%?\s?(?::|=|->|→|>)\s?(\d{1,3}(?:\.\d{1,6})?)(?![\d.:])\s?%?/g
const TIER_LIST = new RegExp(String.raw`(?<![\p{L}\p{N}.,:])(?:${EACH_TIER.source}[\s,;]*)+`, 'u')
const TIER_NAME = new RegExp(String.raw`(?<![\p{L}\p{N}-])(?:${TIER_NAMES.join('|')})(?![\p{L}\p{N}-])`, 'iu')
const TIERS_EXPECTS = `tiers such as 99.9:10 99:25 95:100 or "10% below 99.9", or one of ${TIER_NAMES.join(', ')}`
const MOST_TIERS = 10
const DAYS = 'days'

const HUNDREDTH = ratio(1, 100)
const percent = (text: string): Ratio => mul(decimal(text.replace(',', '.')), HUNDREDTH)
const inPercent = (share: Ratio): string => toFixed(mul(share, ratio(100)), 12)
const isShare = (value: Ratio): boolean => sign(value) > 0 && compare(value, ONE) <= 0

const badTiers = (message: string): Refusal => new Refusal('bad-tiers', message, '/nines help')

/** Reads an example's name, or tiers such as "99.9:10 99:25" and "10% below 99.9". */
function readTiers(written: string): Tiers {
  const name = written.trim().toLowerCase()
  const example = EXAMPLES[name]
  if (example !== undefined) return { name, list: parseTiers(example) }
  const text = inFigures(written)
  const list = parseTiers(text)
  if (words(text).includes(DAYS)) throw badTiers('I can only work out a credit in percent of the bill, not in days.')
  const unusable = (why: string): Refusal => badTiers(`I can't use ${quoted(written)}. ${why}`)
  const hasOtherText = text.replaceAll(EACH_TIER, '').replace(/[\s,;]/g, '') !== ''
  if (list.length === 0 || hasOtherText) throw unusable(`I need ${TIERS_EXPECTS}.`)
  if (list.length > MOST_TIERS) throw unusable(`My limit is ${MOST_TIERS} tiers.`)
  if (!list.every(({ below, credit }) => isShare(below) && isShare(credit)))
    throw unusable('Each tier needs an availability and a credit, both above 0% and at most 100%.')
  return { list }
}

export const tiers: ValueKind<Tiers> = {
  name: 'tiers',
  expects: TIERS_EXPECTS,
  example: '/nines help',
  likely: TIER_NAMES,
  read: readTiers,
  spot({ text, quantities }: ValueSource): Spot[] {
    const inWords = spotSpokenTiers(quantities)
    if (inWords.length > 0) return inWords
    const [list] = spotOfMatch(TIER_LIST.exec(text) ?? TIER_NAME.exec(text))
    if (!list) return []
    // The unit stays with the tiers, which are then refused. Without it they would pass for percentages.
    const lengths = quantities.filter((quantity) => !overlap(quantity, list))
    const from = blankOut(text, lengths).toLowerCase().indexOf(DAYS)
    return from < 0 ? [list] : [list, { from, to: from + DAYS.length, text: DAYS }]
  },
}

/** The tiers that are said in words, each in figures: "10% back below 99.9" is "99.9:10". */
const spotSpokenTiers = (quantities: readonly Quantity[]): Spot[] =>
  quantities.flatMap((quantity) =>
    quantity.kind === 'tier'
      ? { ...quantity, text: `${inPercent(quantity.below)}:${inPercent(quantity.credit)}` }
      : [],
  )

/** Rewrites tiers in words as figures: "10% below 99.9 and 25% below 99" becomes "99.9:10 99:25". */
const inFigures = (text: string): string =>
  spotSpokenTiers(quantitiesIn(text))
    .reduceRight((out, tier) => replaceRange(out, tier, tier.text), text)
    .replace(/\s+and\s+(?=\d)/gi, ' ')

const parseTiers = (text: string): Tier[] =>
  matchesOf(text, EACH_TIER)
    .map(([, below = '0', credit = '0']) => ({ below: percent(below), credit: percent(credit) }))
    .sort((a, b) => compare(b.below, a.below))

export interface CreditSteps {
  /** Share of the bill for each step. */
  readonly credit: Ratio
  /** Seconds of downtime that make a step. */
  readonly step: Ratio
  /** The largest share that's paid. */
  readonly cap?: Ratio
}

const STEPS_EXPECTS = 'a credit for each length of downtime, such as 5% per 30m'
const EXAMPLE = '/calc sla-credit 5% per 30m, down 3h'
const STEPS_EACH = String.raw`\d+(?:\.\d+)?\s?%(?: (?:back|credit|of (?:the )?(?:bill|(?:monthly )?fees?)))?\s?(?:/|per|an?|for (?:each|every)|each|every)\s?(?:full )?(?:\d+(?:\.\d+)?[ -]?)?(?:s|secs?|seconds?|m|mins?|minutes?|h|hrs?|hours?|d|days?)(?![\p{L}\p{N}])`
const STEPS = new RegExp(String.raw`(?<![\p{L}\p{N}.,])${STEPS_EACH}`, 'iu')

const CAP = /^,? (?:max(?:imum)?\.?|cap(?:ped)?(?: at)?|up to|at most) (\d{1,3}(?:\.\d{1,6})?)\s?%/i

export const creditSteps: ValueKind<CreditSteps> = {
  name: 'credit for each length of downtime',
  expects: STEPS_EXPECTS,
  example: EXAMPLE,
  early: true,
  likely: ['5% per 30m', '1% per 1h'],
  spot({ text }: ValueSource): Spot[] {
    const match = STEPS.exec(text)
    if (!match) return []
    const cap = CAP.exec(text.slice(match.index + match[0].length))?.[0] ?? ''
    const terms = match[0] + cap
    return [{ from: match.index, to: match.index + terms.length, text: terms }]
  },
  read(text) {
    const [terms = ''] = STEPS.exec(text) ?? []
    const [share = '', length = ''] = terms.split(/(?<=%.*?)(?:\/|(?<!\p{L})(?:per|an?|each|every)(?!\p{L}))/iu)
    const [credit] = quantitiesIn(share)
    const [step] = quantitiesIn(length.trim())
    const seconds = step?.kind === 'duration' ? step.seconds : unitOf(length.trim())
    if (credit?.kind !== 'percent' || !isShare(credit.share) || !seconds || seconds.n <= 0n)
      throw new Refusal('bad-tiers', `I can't read ${quoted(text)} as ${STEPS_EXPECTS}.`, EXAMPLE)
    const afterTerms = text.replace(terms, '')
    const [, cap] = CAP.exec(afterTerms) ?? []
    refuseStrayWords(afterTerms.replace(CAP, ''), [], 'down downtime outage')
    return { credit: credit.share, step: seconds, ...(cap && { cap: percent(cap) }) }
  },
}

const AMOUNT = String.raw`\d(?:[\d,]{0,15}\d)?(?:\.\d{1,4})?[kKM]?`
const SIGNED = new RegExp(
  String.raw`(?:[$€£]\s?|(?:usd|eur|gbp)\s)(${AMOUNT})(?![\p{L}\p{N}])|(?<![\p{L}\p{N}.,])(${AMOUNT})\s?(?:[$€£]|(?:usd|eur|gbp|dollars|euros?|pounds)(?!\p{L}))`,
  'iu',
)

const plainBill = real({
  name: 'bill',
  sample: '4000',
  before: 'bill|bills|invoice|invoices|pay|spend|spending|costs?|fee|charges?',
  after: 'bill|invoice|a month bill',
  labelledOnly: true,
})

/** The bill: "$4,000", "4k EUR" or "bill 4000". */
export const money: ValueKind<Ratio> = {
  ...plainBill,
  read(text, context) {
    const match = SIGNED.exec(text)
    const amount = match && match[0] === text.trim() ? (match[1] ?? match[2] ?? '') : text
    return plainBill.read(hasThousandsPoint(amount) ? amount.replace('.', '') : amount, context)
  },
  spot(passage): readonly Spot[] {
    const match = SIGNED.exec(passage.text)
    const amount = match?.[1] ?? match?.[2] ?? ''
    return readNumber(amount) ? spotOfMatch(match, amount) : (plainBill.spot?.(passage) ?? [])
  },
}
