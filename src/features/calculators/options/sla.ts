// Parses the terms of an SLA: the billing period, credit tiers ("99.9:10 99:25"), credit steps ("5% per 30 minutes") and the bill.
// A billing month is a calendar month or 28 to 31 days. Shorter durations beside it are downtime, unless the downtime is "in" them.

import { compare, decimal, mul, ONE, type Ratio, ratio, sign, toFixed } from '../../../lib/math/rational.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import { words } from '../../../lib/search/words.ts'
import { hasThousandsPoint, real } from '../../../values/amount.ts'
import type { Spot, ValueKind, ValueSource } from '../../../values/kind.ts'
import { wordsAround } from '../../../values/nearby-words.ts'
import { quantitiesIn } from '../../../values/quantity.ts'
import { unitOf } from '../../../values/scan/lengths.ts'
import { readNumber } from '../../../values/scan/numbers.ts'
import { matchesOf } from '../../../values/scan/patterns.ts'
import { overlap, replaceRange, spotOfMatch } from '../../../values/spots.ts'
import { refuseStrayWords } from '../../../values/stray-words.ts'
import type { Quantity } from '../../../values/types.ts'
import { blankOut } from '../../../values/values.ts'
import { type Window, window } from '../../../values/window.ts'
import type { Tier } from '../../budgets/math/error-budget.ts'

const DAY = 86_400

/** Whether a length is so many days. A clock change makes it an hour shorter or longer. */
const lasts =
  (least: number, most: number) =>
  (seconds: Ratio): boolean =>
    compare(seconds, ratio(least * DAY - 3600)) >= 0 && compare(seconds, ratio(most * DAY + 3600)) <= 0
const [isMonth, isQuarter] = [lasts(28, 31), lasts(90, 92)]

/** A plain length that is too short for a month. It may be the month's service hours, which the calculator asks. */
export const isPartOfMonth = ({ kind, seconds, text }: Window): boolean =>
  kind === 'rolling' && lasts(0, 28)(seconds) && !isMonth(seconds) && quantitiesIn(text).length > 0

export const billingPeriod: ValueKind<Window> = {
  ...window,
  name: 'month',
  expects: 'a month or a quarter, such as November, "last month", 30d or Q3',
  example: '/nines help',
  likely: ['30d', 'this month', 'last month'],
  read(text, context) {
    const found = window.read(text, context)
    if (isMonth(found.seconds) || isQuarter(found.seconds) || isPartOfMonth(found)) return found
    const why = `${quoted(text.replace(/@.*$/, ''))} isn't a month. I need ${billingPeriod.expects}.`
    throw new Refusal('out-of-range', why, '/nines help')
  },
  spot(passage) {
    const lengths = passage.quantities.filter((each) => each.kind === 'duration')
    const fits = lengths.some(({ seconds }) => isQuarter(seconds)) ? isQuarter : isMonth
    const found = window.spot?.({ ...passage, quantities: lengths.filter(({ seconds }) => fits(seconds)) }) ?? []
    const holdsDowntime = (each: Quantity): boolean => words(wordsAround(passage, each).before).at(-1) === 'in'
    return found[0] ? found : lengths.slice(1).filter(holdsDowntime).slice(0, 1)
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

const TIERS_EACH = /(\d{1,3}(?:[.,]\d{1,12})?)\s?%?\s?(?::|=|->|→|>)\s?(\d{1,3}(?:\.\d{1,6})?)(?![\d.:])\s?%?/g
const ALL = new RegExp(String.raw`(?<![\p{L}\p{N}.,:])(?:${TIERS_EACH.source}[\s,;]*)+`, 'u')
const NAMED = new RegExp(String.raw`(?<![\p{L}\p{N}-])(?:${TIER_NAMES.join('|')})(?![\p{L}\p{N}-])`, 'iu')
const TIERS_EXPECTS = `tiers such as 99.9:10 99:25 95:100 or "10% below 99.9", or one of ${TIER_NAMES.join(', ')}`
const MOST = 10
const DAYS = 'days'

const HUNDREDTH = ratio(1, 100)
const percent = (text: string): Ratio => mul(decimal(text.replace(',', '.')), HUNDREDTH)
const inPercent = (share: Ratio): string => toFixed(mul(share, ratio(100)), 12)
const isShare = (value: Ratio): boolean => sign(value) > 0 && compare(value, ONE) <= 0

export const tiers: ValueKind<Tiers> = {
  name: 'tiers',
  expects: TIERS_EXPECTS,
  example: '/nines help',
  likely: TIER_NAMES,
  read(given) {
    const example = EXAMPLES[given.trim().toLowerCase()]
    if (example !== undefined) return { name: given.trim().toLowerCase(), list: listOf(example) }
    const text = inFigures(given)
    const list = listOf(text)
    const refuse = (why: string): never => {
      throw new Refusal('bad-tiers', `I can't use ${quoted(given)}. ${why}`, '/nines help')
    }
    if (words(text).includes(DAYS))
      throw new Refusal('bad-tiers', 'I can only work out a credit in percent of the bill, not in days.', '/nines help')
    if (list.length === 0 || text.replaceAll(TIERS_EACH, '').replace(/[\s,;]/g, '') !== '')
      return refuse(`I need ${TIERS_EXPECTS}.`)
    if (list.length > MOST) return refuse(`My limit is ${MOST} tiers.`)
    if (!list.every(({ below, credit }) => isShare(below) && isShare(credit)))
      return refuse('Each tier needs an availability and a credit, both above 0% and at most 100%.')
    return { list }
  },
  spot({ text, quantities }: ValueSource): Spot[] {
    const said = spoken(quantities)
    if (said.length > 0) return said
    const [found] = spotOfMatch(ALL.exec(text) ?? NAMED.exec(text))
    if (!found) return []
    // The unit stays with the tiers, which are then refused. Without it they would pass for percentages.
    const lengths = quantities.filter((each) => !overlap(each, found))
    const from = blankOut(text, lengths).toLowerCase().indexOf(DAYS)
    return from < 0 ? [found] : [found, { from, to: from + DAYS.length, text: DAYS }]
  },
}

/** The tiers that are said in words, each in figures: "10% back below 99.9" is "99.9:10". */
const spoken = (quantities: readonly Quantity[]): Spot[] =>
  quantities.flatMap((each) =>
    each.kind === 'tier' ? { ...each, text: `${inPercent(each.below)}:${inPercent(each.credit)}` } : [],
  )

/** "10% below 99.9 and 25% below 99" -> "99.9:10 99:25" */
const inFigures = (text: string): string =>
  spoken(quantitiesIn(text))
    .reduceRight((out, tier) => replaceRange(out, tier, tier.text), text)
    .replace(/\s+and\s+(?=\d)/gi, ' ')

const listOf = (text: string): Tier[] =>
  matchesOf(text, TIERS_EACH)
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
const SAID = new RegExp(String.raw`(?<![\p{L}\p{N}.,])${STEPS_EACH}`, 'iu')

const CAP = /^,? (?:max(?:imum)?\.?|cap(?:ped)?(?: at)?|up to|at most) (\d{1,3}(?:\.\d{1,6})?)\s?%/i

export const creditSteps: ValueKind<CreditSteps> = {
  name: 'credit for each length of downtime',
  expects: STEPS_EXPECTS,
  example: EXAMPLE,
  early: true,
  likely: ['5% per 30m', '1% per 1h'],
  spot({ text }: ValueSource): Spot[] {
    const found = SAID.exec(text)
    const said = found && found[0] + (CAP.exec(text.slice(found.index + found[0].length))?.[0] ?? '')
    return found && said ? [{ from: found.index, to: found.index + said.length, text: said }] : []
  },
  read(text) {
    const [said = ''] = SAID.exec(text) ?? []
    const [share = '', length = ''] = said.split(/(?<=%.*?)(?:\/|(?<!\p{L})(?:per|an?|each|every)(?!\p{L}))/iu)
    const [credit] = quantitiesIn(share)
    const [step] = quantitiesIn(length.trim())
    const seconds = step?.kind === 'duration' ? step.seconds : unitOf(length.trim())
    if (credit?.kind !== 'percent' || !isShare(credit.share) || !seconds || seconds.n <= 0n)
      throw new Refusal('bad-tiers', `I can't read ${quoted(text)} as ${STEPS_EXPECTS}.`, EXAMPLE)
    const rest = text.replace(said, '')
    const [, cap] = CAP.exec(rest) ?? []
    refuseStrayWords(rest.replace(CAP, ''), [], 'down downtime outage')
    return { credit: credit.share, step: seconds, ...(cap && { cap: percent(cap) }) }
  },
}

const AMOUNT = String.raw`\d(?:[\d,]{0,15}\d)?(?:\.\d{1,4})?[kKM]?`
const SIGNED = new RegExp(
  String.raw`(?:[$€£]\s?|(?:usd|eur|gbp)\s)(${AMOUNT})(?![\p{L}\p{N}])|(?<![\p{L}\p{N}.,])(${AMOUNT})\s?(?:[$€£]|(?:usd|eur|gbp|dollars|euros?|pounds)(?!\p{L}))`,
  'iu',
)

const plain = real({
  name: 'bill',
  sample: '4000',
  before: 'bill|bills|invoice|invoices|pay|spend|spending|costs?|fee|charges?',
  after: 'bill|invoice|a month bill',
  labelledOnly: true,
})

export const money: ValueKind<Ratio> = {
  ...plain,
  read(text, context) {
    const match = SIGNED.exec(text)
    const amount = match && match[0] === text.trim() ? (match[1] ?? match[2] ?? '') : text
    return plain.read(hasThousandsPoint(amount) ? amount.replace('.', '') : amount, context)
  },
  spot(passage): readonly Spot[] {
    const match = SIGNED.exec(passage.text)
    const amount = match?.[1] ?? match?.[2] ?? ''
    return readNumber(amount) ? spotOfMatch(match, amount) : (plain.spot?.(passage) ?? [])
  },
}
