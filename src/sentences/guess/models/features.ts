// models/ has the reader's learned models. In "down 47m, slo 99.9", they find that a budget is wanted and that 99.9 is the target.
// This file opens the weights for such questions, and has their features: each number's words, kind, size and neighbours.
//
// Every feature is a hash, so that no text is put together while a question is read. The weights belong to these numbers:
// whoever changes something here has to run `npm run learn -- questions` again, which a test makes sure of.

import type { LinearModel } from '../../../lib/math/regression.ts'
import { weightsPath } from '../../../lib/runtime/paths.ts'
import { openModels } from '../../../lib/runtime/weights.ts'
import type { ScannedValue } from '../../../values/types.ts'
import { EDGE, hashOf, KINDS, kindOf, mix, type Tokens } from '../../meanings/tokens.ts'

const ROUND = new Set([90, 95, 98, 99, 99.5, 99.8, 99.9, 99.95, 99.99, 99.995, 99.999])
const WINDOW_DAYS = new Set([7, 14, 28, 30, 31, 90, 365])
const ALERT_BURNS = new Set([14.4, 6, 3, 1, 2, 10])
/** Where one size class ends and the next begins. Lengths are in seconds. */
const LENGTH_BOUNDS = [1, 60, 3600, 86_400, 7 * 86_400]
const COUNT_BOUNDS = [10, 100, 1000, 100_000]

/** How many of the bounds a value reaches, which is its size class. 500 reaches two of 10, 100 and 1000. */
function boundsReached(value: number, bounds: readonly number[]): number {
  let count = 0
  for (const bound of bounds) if (value >= bound) count++
  return count
}

/** The id of a percentage's size class. Usual targets such as 99.9 have one of their own. The ids are only labels for the weights. */
function percentSize(percent: number): number {
  if (percent > 100) return 2
  if (percent >= 90) return ROUND.has(percent) ? 3 : 4
  if (percent >= 50) return 5
  return percent >= 5 ? 6 : 7
}

/** The id of a length's size class: from 10 for the usual windows such as 30 days, and from 20 for any other length. */
function lengthSize(seconds: number): number {
  const days = seconds / 86_400
  return WINDOW_DAYS.has(days) ? 10 + Math.min(4, Math.floor(days / 28)) : 20 + boundsReached(seconds, LENGTH_BOUNDS)
}

/** The id of the size class of a number without a unit: a year, a percentage without its sign, a fraction or a count. */
function bareNumberSize(value: number, text: string): number {
  const isYear = value >= 1900 && value < 2100 && /^\d{4}$/.test(text)
  if (isYear) return 40
  if (value >= 90 && value <= 100) return percentSize(value)
  if (value > 0 && value < 1) return value >= 0.9 ? 43 : 44
  return Number.isInteger(value) ? 46 + boundsReached(value, COUNT_BOUNDS) : 45
}

/** The id of a quantity's size class: roughly how large it is, and whether it's a figure that people choose or one that they measure. */
export function sizeOf({ kind, value, text }: ScannedValue): number {
  if (Number.isNaN(value)) return 1
  if (kind === 'percent' || kind === 'nines' || kind === 'part')
    return percentSize(Number((value * 100).toPrecision(12)))
  if (kind === 'length') return lengthSize(value)
  if (kind === 'times') return ALERT_BURNS.has(value) ? 30 : 31
  return bareNumberSize(value, text)
}

/** The quantity whose features are collected. */
interface Focus {
  readonly quantity: ScannedValue
  /** Its index among the quantities, and among the words. */
  readonly at: number
  readonly tokenIndex: number
  readonly kind: number
  readonly size: number
}

/** The features of one quantity that don't depend on what is wanted, or on the roles of the others. */
export function quantityFeatures(
  text: string,
  quantities: readonly ScannedValue[],
  tokens: Tokens,
  at: number,
): number[] {
  const quantity = quantities[at] as ScannedValue
  const focus = {
    quantity,
    at,
    tokenIndex: tokens.tokenIndexes[at] as number,
    kind: kindOf(quantity),
    size: sizeOf(quantity),
  }
  const out = neighbourFeatures(focus, text, tokens)
  addWordsUpToNextNumber(out, focus, tokens, -1)
  addWordsUpToNextNumber(out, focus, tokens, 1)
  addWordClasses(out, focus, tokens)
  addRivals(out, focus, quantities, tokens)
  addRank(out, focus, quantities)
  // What the whole message speaks of.
  for (const each of new Set(tokens.classes)) out.push(mix(28, each, focus.kind))
  return out
}

/** What touches a quantity: nothing (0), a letter or digit (1), a character beyond ASCII (128), or else that very sign. */
function adjacentCharClass(code: number): number {
  if (code === 32 || code === 0) return 0
  if (code > 127) return 128
  return /\w/.test(String.fromCharCode(code)) ? 1 : code
}

/** The features for how a quantity is written and for the three words on either side. `mix` hashes a feature's id with its values. */
function neighbourFeatures(
  { quantity, tokenIndex, kind, size }: Focus,
  text: string,
  { words, stems }: Tokens,
): number[] {
  const word = (offset: number): number => words[tokenIndex + offset] ?? EDGE
  const stem = (offset: number): number => stems[tokenIndex + offset] ?? EDGE
  return [
    mix(1, kind),
    mix(2, kind, size),
    mix(3, kind, adjacentCharClass(text.charCodeAt(quantity.from - 1) || 0)),
    mix(4, kind, adjacentCharClass(text.charCodeAt(quantity.to) || 0)),
    mix(5, word(-1), kind),
    mix(6, word(1), kind),
    mix(7, word(-1), word(-2)),
    mix(8, word(1), word(2)),
    mix(9, word(-1), word(1), kind),
    mix(10, stem(-1)),
    mix(11, stem(1)),
    mix(12, stem(-2), kind),
    mix(13, stem(2), kind),
    mix(14, stem(-1), size),
    mix(15, stem(1), size),
    mix(16, word(-3), word(-2), word(-1)),
    mix(17, word(1), word(2), word(3)),
    mix(18, stem(-3)),
    mix(19, stem(3)),
    mix(20, hashOf(quantity.text.toLowerCase().replace(/\d+/g, '9'))),
  ]
}

/** Adds a feature to `out` for each of up to seven words left (-1) or right (1) of the quantity. It stops at another quantity. */
function addWordsUpToNextNumber(
  out: number[],
  { tokenIndex, kind }: Focus,
  { stems }: Tokens,
  direction: -1 | 1,
): void {
  const numberTemplate = direction < 0 ? 21 : 23
  const wordTemplate = direction < 0 ? 22 : 24
  for (let step = 1; step <= 7; step++) {
    const at = tokenIndex + direction * step
    if (at < 0 || at >= stems.length) return
    const stem = stems[at] as number
    const isQuantity = stem <= KINDS.length
    out.push(isQuantity ? mix(numberTemplate, stem, kind, Number(step > 3)) : mix(wordTemplate, stem, kind))
    if (isQuantity) return
  }
}

/** Adds features to `out` for the classes of the words in the quantity's clause, on either side and the nearest first. */
function addWordClasses(out: number[], { tokenIndex, kind, size }: Focus, { words, classes, clauses }: Tokens): void {
  const classesTowards = (step: number): number[] => {
    const found: number[] = []
    for (let each = tokenIndex + step; clauses[each] === clauses[tokenIndex]; each += step)
      if (classes[each]) found.push(classes[each] as number)
    return found
  }
  const left = classesTowards(-1)
  const right = classesTowards(1)
  for (const [side, found] of [left, right].entries()) {
    out.push(
      mix(100 + side, kind, found[0]),
      mix(102 + side, kind, found[0], found[1]),
      mix(104 + side, size, found[0]),
    )
    for (const each of new Set(found)) out.push(mix(106 + side, kind, each))
  }
  out.push(
    mix(108, kind, left[0], right[0]),
    mix(109, kind, classes[tokenIndex - 1]),
    mix(110, kind, classes[tokenIndex + 1]),
    mix(111, kind, words[tokenIndex - 1] ?? EDGE, classes[tokenIndex - 2]),
    mix(112, kind, words[tokenIndex + 1] ?? EDGE, classes[tokenIndex + 2]),
  )
}

/** Adds features to `out` for other quantities that may have a better claim to this one's role: "99.95, and the SLO is 99.9". */
function addRivals(
  out: number[],
  { at, kind, size }: Focus,
  quantities: readonly ScannedValue[],
  { classes, tokenIndexes }: Tokens,
): void {
  for (const [other, each] of quantities.slice(0, 8).entries()) {
    if (other === at) continue
    out.push(mix(113, kind * 100 + size, kindOf(each), sizeOf(each)))
    const beside = tokenIndexes[other] as number
    if (kindOf(each) === kind)
      out.push(mix(114, size, sizeOf(each), classes[beside - 1] || classes[beside + 1] || classes[beside - 2]))
  }
}

/** Adds features to `out` for the quantity's rank among those of its kind, such as being the first and largest of two lengths. */
function addRank(out: number[], { quantity, at, kind, size }: Focus, quantities: readonly ScannedValue[]): void {
  let same = 0
  let earlier = 0
  let larger = 0
  let smaller = 0
  for (let other = 0; other < quantities.length; other++) {
    const { kind: otherKind, value } = quantities[other] as ScannedValue
    if (other === at || otherKind !== quantity.kind) continue
    same++
    if (other < at) earlier++
    if (value > quantity.value) larger++
    if (value < quantity.value) smaller++
  }
  out.push(
    mix(25, kind, Math.min(same, 3), Math.min(earlier, 3)),
    mix(26, kind, size, (larger > 0 ? 1 : 0) + (smaller > 0 ? 2 : 0)),
    mix(27, kind, Math.min(quantities.length, 5)),
  )
}

/** A quantity's features that depend on the kind of question and on the earlier quantities' `roles`, which are indexes into ROLES. */
export function roleFeatures(
  quantities: readonly ScannedValue[],
  { words, tokenIndexes }: Tokens,
  at: number,
  wanted: number,
  roles: readonly number[],
): number[] {
  const quantity = quantities[at] as ScannedValue
  const kind = kindOf(quantity)
  const size = sizeOf(quantity)
  const last = at > 0 ? (roles[at - 1] as number) + 1 : 0
  const gap = at > 0 ? (tokenIndexes[at] as number) - (tokenIndexes[at - 1] as number) : 0
  let sameKind = 0
  // One bit for each role that an earlier quantity has.
  let given = 0
  for (let each = 0; each < at; each++) {
    const role = roles[each] as number
    given |= 1 << role
    if (kindOf(quantities[each] as ScannedValue) === kind) sameKind = role + 1
  }
  const between = gap === 2 ? (words[(tokenIndexes[at] as number) - 1] as number) : gap
  return [
    mix(40, wanted, kind),
    mix(41, wanted, kind, size),
    mix(42, wanted, words[(tokenIndexes[at] as number) - 1] ?? EDGE),
    mix(43, last, kind),
    mix(44, last, kind, between),
    mix(45, last, kind, size),
    mix(46, sameKind, kind, size),
    mix(47, sameKind, last, kind),
    mix(48, kind, size, given & 0b10),
    mix(49, kind, wanted, given & 0b10010),
    mix(50, wanted, kind, last),
    mix(51, kind, given & 0b1000010),
  ]
}

/** The features that say which question is asked: the words, with the numbers taken out. */
export function wantedFeatures(
  text: string,
  quantities: readonly ScannedValue[],
  { words, stems, classes, clauses }: Tokens,
): number[] {
  // The first argument of `mix` only tells the kinds of feature apart. The learned weights depend on these numbers.
  const out = [
    mix(60, Math.min(quantities.length, 6)),
    mix(61, Math.min(Math.floor(words.length / 4), 8)),
    mix(62, text.includes('?') ? 1 : 0),
  ]
  const seen = new Set<number>()
  const add = (feature: number): void => {
    if (!seen.has(feature)) {
      seen.add(feature)
      out.push(feature)
    }
  }
  for (let at = 0; at <= words.length; at++) {
    const word = words[at] ?? EDGE
    const last = words[at - 1] ?? EDGE
    add(mix(63, word))
    add(mix(64, stems[at] ?? EDGE))
    add(mix(65, last, word))
    add(mix(66, stems[at - 1] ?? EDGE, stems[at] ?? EDGE))
    add(mix(67, words[at - 2] ?? EDGE, last, word))
  }
  for (let at = 0; at < 3; at++) add(mix(68 + at, words[at] ?? EDGE))
  // The question itself mostly stands last, or before the question mark.
  const asking = clauses.at(words.lastIndexOf(hashOf('?')))
  for (const [at, clause] of clauses.entries()) {
    const either = (each: number): number => classes[each] || (words[each] ?? EDGE)
    add(mix(74, either(at - 1), either(at)))
    if (clause !== asking) continue
    add(mix(75, stems[at] as number))
    add(mix(76, classes[at] as number))
  }
  // Each pair of word classes in the message is a feature, wherever the two stand.
  const telling = [...new Set(classes)].sort((a, b) => a - b)
  for (const [at, one] of telling.entries()) for (const other of telling.slice(at)) add(mix(77, one, other))
  let kinds = 0
  for (const { kind, value } of quantities) {
    kinds |= 1 << KINDS.indexOf(kind)
    add(mix(72, KINDS.indexOf(kind), sizeOf({ kind, value, text: '' } as ScannedValue)))
  }
  add(mix(73, kinds))
  return out
}

export const weightsFile = weightsPath('questions')

export interface LearnedModels extends Models {
  readonly judge: readonly number[]
}

/** Opens the learned weights for questions: three linear models, and the judge that compares whole readings. */
export function openWeights(): LearnedModels {
  const { head, models } = openModels(weightsFile)
  const [wanted, roles, speech] = models as [LinearModel, LinearModel, LinearModel]
  return { wanted, roles, speech, judge: head.judge }
}

export interface Models {
  readonly wanted: LinearModel
  readonly roles: LinearModel
  readonly speech: LinearModel
}
