// Finds every quantity in a typed line or in plain words: shares, lengths, clock ranges, dates, windows, counts, rates, money, each with its place and value.
//
// It doesn't decide what a quantity is for: "2 of 3" is two numbers, and whether they are regions that failed or nodes that are needed is
// learned from the words around them. So digits inside names ("p99", "us-east-1") are found too.

import { fromNumber, toNumber } from '../../lib/math/rational.ts'
import { cacheRecent } from '../../lib/runtime/recent.ts'
import type { ScannedValue } from '../types.ts'
import { exact, isThousands, WORDS } from './numbers.ts'
import { RULES, type Rule } from './rules.ts'
import { MONTH, WEEKDAY } from './times.ts'

/** Where a quantity may begin. */
const START = new RegExp(
  String.raw`\d|[$€£¥½]|[-−.%](?=\d)|(?<![a-zà-ž])(?:[x×]\s?\d|PT?\d|(?:an?|this|current|last|previous|past|next|that|the|every|half|thirds?|quarters?|qtr|fifth|tenth|(?:two|three) (?:thirds|quarters)|once|twice|thrice|few|couple|seconds?|sec|minutes?|min|hour|day|week|wk|month|mo|year|yr|calendar|overnight|pair|fortnight|fortnightly|night|morning|evening|weekend|first|second|fourth|yesterday|today|tomorrow|tonight|noon|midday|midnight|hourly|daily|nightly|weekly|monthly|quarterly|yearly|annual|annually|[mqy]td|Q[1-4]|H[12]|USD|EUR|GBP|CHF|${MONTH}|${WEEKDAY}|${WORDS})(?:['’]s)?(?![a-zà-ž]))`,
  'gi',
)

/** The patterns for times are large, and most questions need none: they are compiled when the first time is said. */
const CLOCKED = /\d[:T]\d|\d\s?[ap]\.?m|noon|midday|midnight|(?:from|between) \d/i

const TIMELESS = RULES.filter(({ kind }) => kind !== 'range' && kind !== 'time')

/** All quantities of a text, in order; none overlaps another. Several readers scan the same message, and each of its clauses. */
export const scan = cacheRecent(scanAnew, 16)

function scanAnew(text: string): readonly ScannedValue[] {
  const rules = CLOCKED.test(text) ? RULES : TIMELESS
  const found: ScannedValue[] = []
  let at = 0
  for (;;) {
    START.lastIndex = at
    const start = START.exec(text)
    if (!start) return found
    const next = quantityAt(text, start.index, rules)
    if (next) found.push(next)
    at = next ? next.to : start.index + Math.max(1, /^[a-zà-ž]+/i.exec(start[0])?.[0].length ?? 1)
  }
}

function quantityAt(text: string, from: number, rules: readonly Rule[]): ScannedValue | undefined {
  for (const { kind, pattern, parse } of rules) {
    pattern.lastIndex = from
    const match = pattern.exec(text)
    if (!match || match[0] === '') continue
    const taken = parse(match, text.slice(Math.max(0, from - 24), from))
    if (taken === undefined) continue
    // A parser returns a length too if it may take less than its pattern matched.
    const [read, length] = Array.isArray(taken) ? taken : [taken, match[0].length]
    if (length === 0) continue
    const valueText = text.slice(from, from + length)
    const amount = typeof read === 'number' ? exactAmount(read) : read
    const scale = (kind === 'number' || kind === 'money' || kind === 'rate') && isThousands(valueText) ? 1000 : 1
    const value = amount ? exact(toNumber(amount) * scale) : Number.NaN
    return {
      kind,
      from,
      to: from + length,
      text: valueText,
      value,
      ...(amount && { amount }),
      ...(match.groups && { parts: match.groups }),
    }
  }
  return undefined
}

const exactAmount = (value: number) => (Number.isFinite(value) ? fromNumber(value) : undefined)
