// Tells values of the same kind apart by their labels: "in 200/s out 250/s", "5m to detect, 10m to decide".
//
// A word between two values could label either, so all options are matched at once. Each value and each word is used only once, and the
// matching with the closest labels wins.

import { firstThat } from '../lib/math/search.ts'
import { type Claim, overlap, TAKEN, type ValueKind, type ValueSource, type Wants } from './kind.ts'
import { matchesOf } from './scan/patterns.ts'
import type { Quantity } from './types.ts'

type Lazy = () => RegExp

/** Builds a pattern when it's first used, since most calculators never are. */
function lazy(source: string, flags: string): Lazy {
  let pattern: RegExp | undefined
  return () => {
    pattern ??= new RegExp(source, flags)
    return pattern
  }
}

/** How far the words around a quantity are looked at, in characters. */
const REACH = 48
const BREAK = new RegExp(String.raw`[,;\n()|>${TAKEN}]|[.?!](?=\s)|\s(?:and|then|but|plus)\s`, 'gi')

/** The words on both sides of a quantity that may say what it measures. They reach to the next quantity, comma or "and". */
export function wordsAround({ text, quantities }: ValueSource, quantity: Quantity): Words {
  // Quantities stand in order and do not overlap, so only its two neighbours matter.
  const at = quantityIndexAt(quantities, quantity.from)
  const isListed = quantities[at]?.from === quantity.from
  const previous = Math.max(0, quantity.from - REACH, quantities[at - 1]?.to ?? 0)
  const next = Math.min(text.length, quantity.to + REACH, quantities[isListed ? at + 1 : at]?.from ?? text.length)
  const head = text.slice(previous, quantity.from)
  const tail = text.slice(quantity.to, next)
  const breaks = matchesOf(head, BREAK).at(-1)
  const start = breaks ? breaks.index + breaks[0].length : 0
  const end = tail.search(BREAK)
  return {
    before: normalizeLabelText(head.slice(start)),
    after: normalizeLabelText(end < 0 ? tail : tail.slice(0, end)),
  }
}

export interface Words {
  readonly before: string
  readonly after: string
}

/** "window=7d" names its value as "window 7d" does. */
const normalizeLabelText = (text: string): string => text.toLowerCase().replaceAll('=', ' ')

/** Where the first quantity stands that begins at `from` or after it. */
const quantityIndexAt = (quantities: readonly Quantity[], from: number): number =>
  firstThat(0, quantities.length - 1, (at) => (quantities[at] as Quantity).from >= from) ?? quantities.length

/**
 * Words that may stand between a label and its value: "rebuild takes about 6h". They are grammar beside a number, and no list of words
 * without meaning: "most", "quorum" and "size" carry one anywhere else.
 */
const BETWEEN =
  'of|is|are|was|were|be|being|must be|should be|takes?|taking|took|in|at|after|within|for|to|with|by|about|around|only|just|up to|time|a|an|the|every|each|our|its|from|than|most|less|under|below|quorum|size|set|needs?|means?|it|them|this|that|all|those'
/** A few words may stand between: "mtbf is about 1000h", "50 parallel calls". */
const labelBeforePattern = (words: string): Lazy =>
  lazy(
    `(?<![\\p{L}])(?:${words})(?![\\p{L}])(?:[^\\p{L}\\p{N}]+(?:${BETWEEN}))*(?:[^\\p{L}\\p{N}]+[\\p{L}'-]+){0,3}[^\\p{L}\\p{N}]*$`,
    'iu',
  )
const labelAfterPattern = (words: string): Lazy =>
  lazy(
    `^[^\\p{L}\\p{N}]*(?:(?:${BETWEEN})[^\\p{L}\\p{N}]+)*(?:[\\p{L}'-]+[^\\p{L}\\p{N}]+){0,2}?(?:${words})(?![\\p{L}])`,
    'iu',
  )

export interface Label {
  /** Words, as a pattern, that stand before such a quantity: "mtbf 1000h". */
  readonly before?: string
  /** Words that stand after it: "50 calls". */
  readonly after?: string
  /** On a typed line, such a word between two bare values goes with the first: "800/s out 500/s". */
  readonly trails?: true
}

/** All words of a label, as one pattern. */
export const patternOf = ({ before, after }: Label): string =>
  [before, after].filter((each) => each !== undefined).join('|')

/** A test of whether a quantity is labelled so. */
export function labelMatcher({ before, after }: Label): (passage: ValueSource, quantity: Quantity) => boolean {
  const head = before === undefined ? undefined : labelBeforePattern(before)
  const tail = after === undefined ? undefined : labelAfterPattern(after)
  return (passage, quantity) => {
    const near = wordsAround(passage, quantity)
    return (head?.().test(near.before) || tail?.().test(near.after)) ?? false
  }
}

/** A subcommand's options by their names. */
type Options = Readonly<Record<string, { readonly kind: ValueKind<unknown>; readonly needed: boolean }>>

/** Labels that are everyday grammar too. Any other label beats them. */
const WEAK = /^(?:for|with|on|at|of|to|in|the|from|over|after|until|times|need|do|out of|[a-z])$/
const FILLER = new RegExp(`^(?:${BETWEEN})$`)
/** A label doesn't reach past these. */
const OTHER_CLAUSE = /\b(?:if|when|while|vs|versus|against|because)\b/
/** "Retry storm across 3 proxies" counts proxies. */
const PLURAL = /^ (?!times)\p{L}{2,}[^\P{L}su]s\b/u

/** These follow their value: "75 rps per pod 4500 rps". */
const POSTFIX = /^(?:per |each$|apiece$)/

/** A label right beside its value scores 10, and less with each word between them. */
function closeness(gap: string, reach: number): number {
  const words = gap.match(/\p{L}[\p{L}\d'-]*/gu) ?? []
  const others = words.filter((word) => !FILLER.test(word)).length
  return others > reach || OTHER_CLAUSE.test(gap) ? 0 : 10 - 2 * others - 0.25 * words.length
}

/** A value with the text on either side of it. */
interface Setting {
  readonly quantity: Quantity
  readonly before: string
  readonly after: string
  /** How many words other than fillers may stand between the value and its label. */
  readonly reach: number
}

/** Makes the function that finds and scores the words of a label around a value. */
export function claimsOf(label: Label): Wants['claims'] {
  const wordPattern = (words = '(?!)'): Lazy => lazy(`(?<!\\p{L})(?:${words})(?![\\p{L}\\p{N}])`, 'giu')
  const leading = wordPattern(label.before)
  const trailing = wordPattern(label.after)
  return (quantity, passage) => {
    const { before, after } = wordsAround(passage, quantity)
    const setting = { quantity, before, after, reach: isOne(quantity) ? 0 : 3 }
    return [
      ...labelsBefore(setting, leading()),
      ...labelsAfter(setting, trailing(), label.trails === true && passage.origin === 'line'),
      ...namesAfter(setting, leading()),
    ]
  }
}

/** The claim that the word at `from` labels the value. It's an empty list if the score is too low. */
function toClaim({ quantity, reach }: Setting, from: number, word: string, score: number): Claim[] {
  // A phrase is more specific than a word in it: "deregistration delay".
  const bonus = (word.includes(' ') ? 0.22 : 0) - (reach ? 0 : 3)
  return score > 1 ? [{ quantity, from, to: from + word.length, score: score + bonus }] : []
}

/** Scores the labels that stand before a value, as in "mtbf 1000h". */
function labelsBefore(setting: Setting, label: RegExp): Claim[] {
  const { quantity, before, after, reach } = setting
  return matchesOf(before, label).flatMap(({ 0: word, index }) => {
    const gap = before.slice(index + word.length)
    const isTight = /^\W*(?:of )?$/.test(gap)
    if (!isTight && (!reach || (quantity.kind === 'number' && PLURAL.test(after)))) return []
    const score = WEAK.test(word) ? closeness(gap, 1) - 3 : closeness(gap, reach)
    return toClaim(setting, quantity.from - before.length + index, word, score)
  })
}

/**
 * Scores the labels that follow a value, as in "50 calls".
 * @param trails between two bare values, the label goes with the first
 */
function labelsAfter(setting: Setting, label: RegExp, trails: boolean): Claim[] {
  const { quantity, before, after, reach } = setting
  // In a tie, a count goes with the word after it ("retry 3 layers") and a measure with the word before it ("100ms cap 10s").
  const tieBreak = (word: string): number => {
    if (quantity.kind === 'number') return 0.1
    if (before.trim() !== '') return -0.1
    if (POSTFIX.test(word)) return 0.3
    return trails ? 0.05 : -0.1
  }
  return matchesOf(after, label).flatMap(({ 0: word, index }) => {
    const gap = after.slice(0, index)
    if (/\b(?:with|after)\b/.test(gap)) return []
    const score = closeness(gap, Math.min(reach, 2)) + tieBreak(word)
    return toClaim(setting, quantity.to + index, word, word === 'times' ? score - 3 : score)
  })
}

/** Scores the labels that usually stand before a value, but follow it here: "40s promotion", "30m to heal". */
function namesAfter(setting: Setting, label: RegExp): Claim[] {
  const { quantity, after, reach } = setting
  if (!reach) return []
  return matchesOf(after, label).flatMap(({ 0: word, index }) => {
    const isName = !WEAK.test(word) && !FILLER.test(word) && /^ (?:(?:to|of|for) )?$/.test(after.slice(0, index))
    return isName ? toClaim(setting, quantity.to + index, word, 9.5) : []
  })
}

/** Returns a kind's `wants`, changed so that its labels claim no value in a text for which `hasNone` is true. */
export function unlabelledIf({ wants }: ValueKind<unknown>, hasNone: (text: string) => boolean): { wants?: Wants } {
  if (!wants) return {}
  const claims: Wants['claims'] = (quantity, passage) =>
    hasNone(passage.whole) ? [] : wants.claims(quantity, passage)
  return { wants: { ...wants, claims } }
}

/** "Which one", "one pod handles": rarely a value. */
export const isOne = ({ text }: Quantity): boolean => /^one$/i.test(text)
/** "A second", "a year": often just a manner of speaking. */
export const isVague = (quantity: Quantity): boolean => isOne(quantity) || /^an? \p{L}+$/iu.test(quantity.text)

/** These bound the search, whatever is pasted. */
const MOST_VALUES = 40
const MOST_CLAIMS = 3

/** The value that its label gives to each option. */
export function matchLabels(options: Options, passage: ValueSource): ReadonlyMap<string, Quantity> {
  const values = passage.quantities.slice(0, MOST_VALUES)
  const near = { ...passage, quantities: values.filter((each) => !isOne(each)) }
  const rivals = Object.entries(options).map(([name, { kind }]) =>
    values
      .flatMap((each) => (kind.wants?.takes(each, passage) ? kind.wants.claims(each, near) : []))
      // "Minimum 20 calls": an option that only goes by its words has the more specific ones.
      .map((claim) => ({ ...claim, name, score: claim.score + (kind.wants?.labelledOnly ? 0.2 : 0) }))
      .sort((a, b) => b.score - a.score)
      .slice(0, MOST_CLAIMS),
  )
  type Chosen = (typeof rivals)[number]
  let best = { chosen: [] as Chosen, score: 0 }
  // Tries each option with each of its claims that no earlier option has taken, and without any.
  const search = (at: number, chosen: Chosen, sum: number): void => {
    const claims = rivals[at]
    if (!claims) {
      // People tend to label values of one kind on the same side.
      const styles = new Set(chosen.map(({ from, quantity }) => `${quantity.kind} ${from < quantity.from}`))
      const score = sum + 0.4 * (chosen.length - styles.size)
      if (score > best.score + 1e-9) best = { chosen, score }
      return
    }
    for (const claim of claims) {
      const isFree = chosen.every((other) => other.quantity !== claim.quantity && !overlap(other, claim))
      if (isFree) search(at + 1, [...chosen, claim], sum + claim.score)
    }
    search(at + 1, chosen, sum)
  }
  search(0, [], 0)
  return new Map(best.chosen.map(({ name, quantity }) => [name, quantity]))
}

/**
 * The unlabelled value of a sentence that can only be this option's. Order says nothing there, and a number that merely fits an optional
 * option is often something else: "would 10 retries from 100ms outlast a 60s failover" has no cap.
 */
export function onlyFit(name: string, open: Options, passage: ValueSource): Quantity | undefined {
  const { needed, kind: { wants } = {} } = open[name] ?? {}
  const [only, other] = passage.quantities.filter((each) => !isVague(each) && wants?.takes(each, passage))
  if (!only || other) return undefined
  if (wants?.usual) return wants.usual(only) ? only : undefined
  const takers = Object.values(open).filter(
    ({ kind }) => !kind.wants?.labelledOnly && kind.wants?.takes(only, passage),
  )
  return needed && !wants?.labelledOnly && takers.length === 1 ? only : undefined
}
