// Parses failed requests, which a budget may count instead of time: "8300 of 12M", "12M requests, 8300 failed".

import { compare, equal, type Ratio, ratio, sub, sum } from '../../lib/math/rational.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import { type Spot, spotsOfOneValue, type ValueSource } from '../kind.ts'
import { wordsAround } from '../labelled-values.ts'
import { NUMBER } from '../scan/numbers.ts'
import type { Quantity } from '../types.ts'
import { refuseStrayWords } from '../unused.ts'
import { textBetween } from './types.ts'

/** Requests that failed, of all in the window. */
export interface EventCounts {
  readonly basis: 'events'
  readonly bad: Ratio
  readonly total: Ratio
}

const EXAMPLE = '/budget 99.9 8300 of 12M'
const MOST_COUNTED = ratio(10n ** 18n)

/** "1 in 200" says how it goes on, and counts nothing. */
const GOES_ON = /^\S+ (?:(?:request|call|user|customer) )?in (?:every )?\S+$/i

const FAILURE =
  "failed|failing|fails?|failures?|errors?|errored|bad|broken|dropped|lost|5xx|timed out|timeouts?|unsuccessful|rejected|crashed|went wrong|did(?:n['’]?t| not) (?:go through|work|succeed|complete|finish|make it)"
const FAILED = new RegExp(
  String.raw`^\s*(?:of (?:them|those|these|which) )?(?:[\p{L}]+ ){0,2}?(?:${FAILURE})(?![\p{L}])`,
  'u',
)
const COUNTED =
  'requests?|reqs?|calls?|events?|quer(?:y|ies)|messages?|orders?|jobs?|transactions?|hits|checkouts?|logins?|payments?|sign-?ups?|page views|pageviews|sessions|uploads?|emails?|responses?|operations?'
const THINGS = new RegExp(String.raw`^\s*(?:total |good |in total |http |api )*(?:${COUNTED})(?![\p{L}])`, 'u')
/** "errors: 9k", "total requests 40M", "out of 2.5M" */
const IS = String.raw`(?:\s+(?:requests|responses|calls|count|number))?\s*(?:is|are|was|were|of|[:=])?\s*$`
const FAILED_BEFORE = new RegExp(String.raw`(?:^|[^\p{L}])(?:errors?|failed|failures?|bad|5xx)${IS}`, 'u')
const TOTAL_BEFORE =
  /(?:^|[^\p{L}])(?:out of|total(?: of)?|of all|total (?:requests|calls|events))(?: (?:is|are|was|were))?\s*[:=]?\s*$/u
const SUBJECT = new RegExp(String.raw`(?<!\p{L})(?:${COUNTED})(?!\p{L})`, 'iu')

/** "2 million requests a month": a total, without the period, which is a window. A rate by the second is none. */
const IN_PERIOD = new RegExp(
  String.raw`^(${NUMBER})\s(?:[a-z]+ )?(?:${COUNTED})(?=\s?(?:\/|per|an?|each|every)\s?(?:d|day|week|month|quarter|year)s?$)`,
  'iu',
)

/** "8300 of 12M", "12M requests, 8300 failed", or a total alone, of which none has failed yet. */
export function inRequests(passage: ValueSource): Spot[] {
  const counted = passage.quantities.find(({ kind, text }) => kind === 'of' && !GOES_ON.test(text))
  // Without the things that are counted a small letter would be minutes.
  if (counted) return [{ ...counted, text: counted.text.replace(/(?<=\d)m$/, 'M') }]
  // "2 million requests a month" is scanned as a rate, but here it's the window's total.
  for (const { kind, text, from } of passage.quantities) {
    const [said, total] = (kind === 'rate' && IN_PERIOD.exec(text)) || []
    if (said !== undefined) return [{ from, to: from + said.length, text: `0 of ${total}` }]
  }
  const numbers = passage.quantities.filter(({ kind }) => kind === 'number')
  const near = numbers.map((each) => ({ each, ...wordsAround(passage, each) }))
  const isTotal = ({ before, after }: { before: string; after: string }): boolean =>
    THINGS.test(after) || TOTAL_BEFORE.test(before)
  const bad = (
    near.find(({ after }) => FAILED.test(after)) ??
    near.find((one) => FAILED_BEFORE.test(one.before) && !isTotal(one) && SUBJECT.test(passage.text))
  )?.each
  const total = (
    near.find(({ each, after }) => each !== bad && THINGS.test(after)) ??
    near.find(({ each, before }) => each !== bad && TOTAL_BEFORE.test(before) && (bad || SUBJECT.test(passage.text)))
  )?.each
  if (total) return spotsOfOneValue(bad ? [total, bad] : [total], `${bad?.text ?? '0'} of ${total.text}`)
  // Failures without a total are only a guess, so they're left out where the reading has to be sure.
  return bad && !passage.sure ? [{ ...bad, text: `${bad.text} failed` }] : []
}

const COUNT_WORDS = 'failed failures failing errors errored bad 5xx timeouts requests calls events checks'

/** "300 + 500 of 1M" and "300 of 1M; 500 of 1M" are two counts against one total. */
function sumCounts(text: string, quantities: readonly Quantity[]): { part: Ratio; whole: Ratio } | undefined {
  const last = quantities.at(-1)
  if (last?.kind !== 'of') return undefined
  const parts = quantities.flatMap((each, at) => {
    const next = quantities[at + 1]
    if (next && !/[+;]|\b(?:and|plus)\b/.test(textBetween(text, each, next))) return []
    if (each.kind === 'number') return each.value
    return each.kind === 'of' && equal(each.whole, last.whole) ? each.part : []
  })
  return parts.length === quantities.length ? { part: sum(parts), whole: last.whole } : undefined
}

/**
 * The failed and all requests that a text holds; undefined where it holds none. Throws a Refusal for more failed than there were, and
 * for failed ones of which it is not said of how many.
 */
export function readCounted(text: string, quantities: readonly Quantity[]): EventCounts | undefined {
  const [first] = quantities
  const counted = sumCounts(text, quantities)
  if (counted) {
    const isGood = quantities.length === 1 && / good$/i.test(text)
    refuseStrayWords(text, quantities, `${COUNT_WORDS} plus then total${isGood ? ' good' : ''}`)
    const refuse = (why: string): Refusal =>
      new Refusal('bad-count', `I can't use ${quoted(text)}, because ${why}`, EXAMPLE)
    if (compare(counted.part, counted.whole) > 0) throw refuse("that's more failures than requests.")
    if (compare(counted.whole, MOST_COUNTED) > 0) throw refuse('I only count up to 10^18.')
    return { basis: 'events', bad: isGood ? sub(counted.whole, counted.part) : counted.part, total: counted.whole }
  }
  if (first?.kind === 'number' && /fail|err|bad/i.test(text))
    throw new Refusal('no-total', `${quoted(text)} out of how many?`, EXAMPLE, [
      `${first.text} of 1M`,
      `${first.text} of 10M`,
    ])
  return undefined
}
