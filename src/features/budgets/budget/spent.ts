// Parses how much of a budget is spent ("60% used", "10m left", "a fifth") and how much of its window has passed ("after 10 days").

import { compare, complement, mul, ONE, type Ratio, ratio } from '../../../lib/math/rational.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import { type Spot, spotOfMatch, type ValueKind, type ValueSource } from '../../../values/kind.ts'
import { wordsAround } from '../../../values/labelled-values.ts'
import { onlyQuantity, quantitiesIn, shareOf } from '../../../values/quantity.ts'
import { SPENT } from '../../../values/scan/patterns.ts'
import type { Quantity } from '../../../values/types.ts'
import { refuseStrayWords } from '../../../values/unused.ts'
import { type Window, windowOfRate } from '../../../values/window.ts'

export type Prior =
  /** Share of the budget; above 1 where it was overspent. */
  | { readonly basis: 'share'; readonly used: Ratio }
  /** Seconds of the budget. */
  | { readonly basis: 'time'; readonly left: Ratio }

/** A million times the budget: what is above was not measured. */
const MOST = ratio(1_000_000)

const USED = `used|${SPENT}|through`
const LEFT = 'left|remaining|remains|unspent'
const PRIOR_AFTER = new RegExp(
  `^\\s*(?:of )?(?:(?:the |our |my |error )*budget )?(?:(?:is|was|has been|have been|already|had been|still) )*(${USED}|${LEFT})(?![\\p{L}])`,
  'u',
)
const USED_BEFORE = new RegExp(`(?<!\\p{L})(?:${USED})(?: (?:already|up|about|only|another|still))*\\s*$`, 'u')

const OF_BUDGET =
  'used spent burned burnt consumed gone eaten up left remaining remains unspent already earlier error budget'

export const prior: ValueKind<Prior> = {
  name: 'budget used',
  expects: 'a share of the budget such as "60% used" or "40% left", or the time that was left, such as "10m left"',
  example: '/budget 99.9 30d 12m 60% used',
  early: true,
  likely: ['50% used', '50% left'],
  // Finds "60% of the budget is gone" or "already used 60%", and rewrites it as "60% used". A length only counts if it's "left".
  spot(passage): Spot[] {
    for (const quantity of passage.quantities) {
      const { before, after } = wordsAround(passage, quantity)
      const [words, word = ''] = PRIOR_AFTER.exec(after) ?? []
      const isShare = shareOf(quantity) !== undefined
      const isLeft = LEFT.split('|').includes(word)
      const isAmount = isShare || (quantity.kind === 'duration' && isLeft)
      const text = `${quantity.text} ${isLeft ? 'left' : 'used'}`
      if (words !== undefined && isAmount) return [{ from: quantity.from, to: quantity.to + words.length, text }]
      if (isShare && USED_BEFORE.test(before) && /budget|already/.test(passage.text))
        return [{ ...quantity, text: `${quantity.text} used` }]
    }
    return []
  },
  read(text) {
    const quantity = onlyQuantity(text)
    if (quantity) refuseStrayWords(text, [quantity], OF_BUDGET)
    const left = /left|remain|unspent/i.test(text)
    const share = shareOf(quantity)
    if (share !== undefined && share.n >= 0n && compare(share, MOST) <= 0)
      return { basis: 'share', used: left ? complement(share) : share }
    if (quantity?.kind === 'duration' && left && quantity.seconds.n >= 0n)
      return { basis: 'time', left: quantity.seconds }
    throw new Refusal(
      'bad-prior',
      `I can't read ${quoted(text)}. I need something like "60% used", "40% left" or "10m left".`,
      prior.example,
    )
  },
}

/** For an option that is called "left", where a bare "40%" is what remains. */
export const budgetLeft: ValueKind<Prior> = {
  ...prior,
  read(text, context) {
    const isBare = quantitiesIn(text)[0]?.text === text.trim()
    return prior.read(isBare ? `${text} left` : text, context)
  },
}

const PART_EXPECTS = 'a part of the budget, such as 2%'
const PART_EXAMPLE = '/budget rate 2% of a 30d budget in 1h'
const PART_BEFORE = /(?<!\p{L})(?:spend(?:s|ing)?|spent|uses?|used|burns?|burned|eats?|takes?|costs?)(?:\s+up)?\s*$/iu
const PART_AFTER = /^\s*(?:of (?:an?|the|our|its)\s?(?:\p{L}+ )?(?:error )?(?:budget)?|budget|in(?!\p{L}))/iu

/** Above 1 where more than the budget is gone. */
export const budgetPart: ValueKind<Ratio> = {
  name: 'part of the budget',
  expects: PART_EXPECTS,
  example: PART_EXAMPLE,
  words: 'spends?|spending|spent|uses?|used|burns?|burned|budget|up',
  likely: ['2%', '5%', '10%'],
  spot: (passage) => spotByWords(passage, (quantity) => shareOf(quantity) !== undefined, PART_BEFORE, PART_AFTER),
  read(text) {
    if (/^(?:all|all of it|the whole budget)$/i.test(text.trim())) return ONE
    const share = shareOf(onlyQuantity(text))
    if (share === undefined || share.n <= 0n || compare(share, MOST) > 0)
      throw new Refusal('bad-share', `I can't read ${quoted(text)} as ${PART_EXPECTS}.`, PART_EXAMPLE)
    refuseStrayWords(text, quantitiesIn(text), OF_BUDGET)
    return share
  },
}

const BUDGET = /^[\s-]*(?:error )?budget(?!\p{L})/iu

/** The window, which is the length that is said of the budget where there are two: "10% of a 30d budget in 3d". */
export const windowOfBudget: ValueKind<Window> = {
  ...windowOfRate,
  spot(passage: ValueSource) {
    const quantity = passage.quantities.find(
      (each) => each.kind === 'duration' && BUDGET.test(passage.text.slice(each.to)),
    )
    // A single short length is how long it burns: "14.4x 2h".
    const isSingle = quantitiesIn(passage.whole).filter(({ kind }) => kind === 'duration').length === 1
    return quantity ? [quantity] : (windowOfRate.spot?.({ ...passage, sure: passage.sure || isSingle }) ?? [])
  },
}

const ELAPSED_EXPECTS = 'how much of the window has passed, such as 15d or half'
const ELAPSED_EXAMPLE = '/budget burn 99.5 30d 0.4% errors, 15d gone'
const HALFWAY = /(?<!\p{L})half[ -]?way(?: through| in)?(?!\p{L})/iu
const ELAPSED_AFTER =
  /^\s*(?:of (?:it|the (?:window|month|quarter|period)) )?(?:(?:is|are|have|has) )?(?:gone|passed|over|elapsed|into?|so far)(?!\p{L})/iu
const ELAPSED_BEFORE = /(?<!\p{L})(?:after|gone|passed|elapsed|(?:in|over|for) the first)(?: the first)?\s*$/iu

/** The passed seconds of a window of that length. */
type Gone = (window: Ratio) => Ratio

export const gone: ValueKind<Gone> = {
  name: 'time that has passed',
  expects: ELAPSED_EXPECTS,
  example: ELAPSED_EXAMPLE,
  early: true,
  words: 'gone|passed|elapsed|into|so far|after|half ?way',
  likely: ['7d', '15d', 'half'],
  spot(passage: ValueSource): Spot[] {
    const halfway = HALFWAY.exec(passage.text)
    if (halfway) return spotOfMatch(halfway, 'half')
    return spotByWords(passage, ({ kind }) => kind === 'duration', ELAPSED_BEFORE, ELAPSED_AFTER)
  },
  read(text) {
    const quantity = onlyQuantity(text)
    if (quantity?.kind === 'duration' && quantity.seconds.n > 0n) return () => quantity.seconds
    const share = shareOf(quantity)
    if (share && share.n > 0n && compare(share, ONE) <= 0) return (window) => mul(share, window)
    throw new Refusal('bad-window', `I can't read ${quoted(text)} as ${ELAPSED_EXPECTS}.`, ELAPSED_EXAMPLE)
  },
}

/** Spots the first quantity that `fits` and has telling words before or after it, such as the 15d of "15d gone". */
function spotByWords(
  passage: ValueSource,
  fits: (quantity: Quantity) => boolean,
  before: RegExp,
  after: RegExp,
): Spot[] {
  const first = passage.quantities.find((quantity) => {
    const words = wordsAround(passage, quantity)
    return fits(quantity) && (before.test(words.before) || after.test(words.after))
  })
  return first ? [first] : []
}
