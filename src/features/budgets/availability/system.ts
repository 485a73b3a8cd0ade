// Parses and prints a system of parts: "lb 99.99 > (app 99.9 x3 need 2)", or "two replicas of 99.5 in parallel".
//
//   series  = group { (">" | "->" | "," | "+" | "and" | "then" | "behind") group }
//   group   = item { ("||" | "or") item }
//   item    = [count "of"] [count ("x" | "replicas of")] part ["x" count ["need" count]]
//   part    = name target | target name | "(" series ")"
//
// Filler words are skipped. "in parallel" makes every part of the list an alternative, "in series" is the default.

import { countText, targetText } from '../../../lib/format/numbers.ts'
import { cut } from '../../../lib/format/text.ts'
import type { Ratio } from '../../../lib/math/rational.ts'
import { amendingRefusal, quoted, Refusal } from '../../../lib/refusal.ts'
import { type Spot, spotsOfOneValue, type ValueKind, type ValueSource } from '../../../values/kind.ts'
import { readTarget } from '../../../values/target.ts'
import type { SystemPart } from '../math/system.ts'
import { childrenOf } from '../math/system-edits.ts'
import { EXPRESSION, MOST_PARTS, refuse, type SystemToken, tokens } from './system-tokens.ts'

/** Prints a system so that `readExpression` reads it back: "lb 99.99 > (db 99.95 || 99.9)". A group `inside` another gets brackets. */
export function writeExpression(part: SystemPart, inside = false): string {
  switch (part.kind) {
    case 'part':
      return [part.name, targetText(part.availability).replace('%', '')].filter(Boolean).join(' ')
    case 'repeat': {
      const need = part.need === 1 ? '' : ` need ${part.need}`
      const copied = writeExpression(part.part, true)
      // Two counts in a row wouldn't read back.
      const isCounted =
        part.part.kind === 'repeat' ? part.part.need === 1 : part.part.kind === 'choose' && part.part.need > 1
      const one = `${brackets(copied, isCounted)} x${part.times}${need}`
      return inside && need !== '' ? `(${one})` : one
    }
    case 'series':
      return brackets(part.parts.map((node) => writeExpression(node, true)).join(' > '), inside)
    case 'choose': {
      const all = part.of.map((node) => writeExpression(node, true)).join(' || ')
      return part.need === 1 ? brackets(all, inside) : `${part.need} of ${part.of.length} (${all})`
    }
  }
}
const brackets = (text: string, needed: boolean): string => (needed ? `(${text})` : text)

/** Draws a system as a tree, with a line for each group ("all of", "any one of") and its parts indented below. */
export function drawExpression(part: SystemPart): string {
  // `head` stands before its own line, and `indent` before those below it.
  const draw = (node: SystemPart, head: string, indent: string): string[] => {
    if (node.kind === 'repeat' && node.part.kind === 'part')
      return [`${head}${nodeLabel(node)} ${nodeLabel(node.part)}`]
    const below = childrenOf(node).flatMap((child, at, all) =>
      at === all.length - 1
        ? draw(child, `${indent}└─ `, `${indent}   `)
        : draw(child, `${indent}├─ `, `${indent}│  `),
    )
    return [head + nodeLabel(node), ...below]
  }
  return draw(part, '', '').join('\n')
}

/** A node's line in a drawn system: "db 99.9%", "all of" or "2 of 3 ×". */
function nodeLabel(node: SystemPart): string {
  if (node.kind === 'part') return [node.name, targetText(node.availability)].filter(Boolean).join(' ')
  if (node.kind === 'series') return 'all of'
  if (node.kind === 'choose') return node.need === 1 ? 'any one of' : `${node.need} of these ${node.of.length}`
  return node.need === 1 ? `any one of ${node.times} ×` : `${node.need} of ${node.times} ×`
}

const DEEPEST = 32
const LONGEST_NAME = 30
/** Words and commas may stand at the end of a sentence; a sign joins something. */
const ENDS_OPEN = /(?:>|→|\||∥)\s*$/

/** Reads one part's availability. A refusal loses its suggested answers, because pressing one would replace the whole system. */
const availabilityOf = (text: string): Ratio =>
  amendingRefusal(
    () => readTarget(text, 'availability').ratio,
    ({ code, message, example }) => new Refusal(code, message, example),
  )

type TokenOf<K extends SystemToken['kind']> = Extract<SystemToken, { kind: K }>

/** The counts that stand around a part. */
interface Counts {
  /** "2 of 3" */
  readonly of: TokenOf<'of'> | undefined
  /** "3 replicas of" */
  readonly before: TokenOf<'ahead'> | undefined
  /** "x3" */
  readonly after: TokenOf<'times'> | undefined
  /** "need 2" */
  readonly need: TokenOf<'need'> | undefined
}

/**
 * Turns a part into copies of it, or says how many of its alternatives are needed.
 * @param needsAll unless a count says otherwise, all copies are needed and not just one
 */
function withCounts(part: SystemPart, { of, before, after, need }: Counts, needsAll: boolean): SystemPart {
  // "2 of 3 (a || b || c)" counts the alternatives that are named, and makes no copies.
  if (of && part.kind === 'choose' && part.need === 1 && !after) {
    if (part.of.length !== of.count)
      throw refuse(
        `You said ${of.need} of ${of.count}, but named ${part.of.length} parts. Name all ${of.count}, or write "(...) x${of.count} need ${of.need}" for copies of the group.`,
      )
    return choose(of.need, part.of)
  }
  const count = (of ?? before ?? after)?.count
  if (count === undefined) {
    // "(a || b || c) need 2" has no copies either.
    if (need && part.kind === 'choose') return choose(need.count, part.of)
    if (need) throw refuse('"need" only works with several copies, as in "99.9 x3 need 2".')
    return part
  }
  const least = of?.need ?? need?.count ?? (needsAll ? count : 1)
  if (least > count) throw refuse(`You can't need ${least} of ${count} copies.`)
  return { kind: 'repeat', need: least, times: count, part }
}

function choose(need: number, of: readonly SystemPart[]): SystemPart {
  if (need > of.length) throw refuse(`You can't need ${need} of ${of.length} parts.`)
  return { kind: 'choose', need, of }
}

/** Parses a system such as "lb 99.99 > (app 99.9 x3 need 2)", by the grammar at the top of this file. Refuses what doesn't fit it. */
export function readExpression(text: string): SystemPart {
  const { list, needsAll, needsOne } = tokens(text)
  const namesFirst = list.find(({ kind }) => kind === 'word' || kind === 'target')?.kind === 'word'
  const hasCopies = list.some(({ kind }) => kind === 'ahead' || kind === 'times' || kind === 'of')
  let at = 0
  let depth = 0
  const peek = (): SystemToken | undefined => list[at]
  const hasOnlyWordsLeft = (): boolean => list.slice(at).every(({ kind }) => kind === 'word' || kind === 'series')
  /** Takes the next token if it's of this kind. */
  const accept = <K extends SystemToken['kind']>(kind: K): TokenOf<K> | undefined => {
    const token = list[at]
    if (token?.kind !== kind) return undefined
    at++
    return token as TokenOf<K>
  }
  const words = (): string[] => {
    const out: string[] = []
    for (let word = accept('word'); word; word = accept('word')) out.push(word.text)
    return out
  }

  /** Parses groups up to the end or a closing bracket. They're all needed, unless the text says that one is enough. */
  function series(): SystemPart {
    const parts: SystemPart[] = []
    for (;;) {
      while (accept('series'));
      const isOnlyWords = parts.length > 0 && hasOnlyWordsLeft()
      if (at === list.length || peek()?.kind === 'close' || isOnlyWords) break
      parts.push(group())
    }
    if (parts.length === 0) throw refuse(`I can't find a part in ${quoted(text)}.`)
    if (parts.length === 1) return parts[0] as SystemPart
    // "two copies in parallel behind a proxy": it is the copies that are parallel.
    return depth === 0 && needsOne && !hasCopies ? choose(1, parts) : { kind: 'series', parts }
  }

  /** Parses one item, or alternatives: "db 99.95 || replica 99.9". */
  function group(): SystemPart {
    const parts = [item()]
    while (accept('parallel')) parts.push(item())
    return parts.length === 1 ? (parts[0] as SystemPart) : { kind: 'choose', need: 1, of: parts }
  }

  /** Parses a part or a bracket with the counts around it: "2 of 3 nodes 99.5", "app 99.9 x3 need 2". */
  function item(): SystemPart {
    const ahead = words()
    // In "a database with 99.9", the word between the name and its number joins nothing.
    const between = peek()
    if (ahead.length > 0 && between?.kind === 'series' && between.loose && list[at + 1]?.kind === 'target') at++
    const of = accept('of')
    const before = of ? undefined : accept('ahead')
    // "3 of 5 nodes, each is 99.5"
    if (of || before) while (accept('series'));
    const name = [...ahead, ...words()]
    const part = accept('open') ? bracketed() : single(name)
    const after = accept('times')
    const needsEveryCopy = needsAll || (before?.distinct === true && !needsOne)
    return withCounts(part, { of, before, after, need: laterNeed() }, needsEveryCopy)
  }

  /** Takes a "need 2" that follows, even after words and commas. If there's none, it takes nothing. */
  function laterNeed(): TokenOf<'need'> | undefined {
    const start = at
    do words()
    while (accept('series'))
    const need = accept('need')
    if (!need) at = start
    return need
  }

  function bracketed(): SystemPart {
    if (++depth > DEEPEST) throw refuse(`I can only read brackets ${DEEPEST} deep.`)
    const inner = series()
    depth--
    if (!accept('close')) throw refuse(`A bracket in ${quoted(text)} isn't closed.`)
    return inner
  }

  /** One availability with its name, which stands before it ("lb 99.99") or after it ("a 99.9 api"). */
  function single(ahead: readonly string[]): SystemPart {
    const token = accept('target')
    if (!token) throw missingPart(ahead)
    const availability = availabilityOf(token.text)
    const start = at
    const after = words()
    // If names come first, the words before the next number are the next part's.
    if (namesFirst && ['target', 'ahead', 'of', 'open'].includes(peek()?.kind ?? '')) at = start
    const name = cut((ahead.length > 0 || namesFirst ? ahead : after).join(' '), LONGEST_NAME).trim()
    return { kind: 'part', availability, ...(name !== '' && { name }) }
  }

  function missingPart(name: readonly string[]): Refusal {
    if (name.length > 0) return refuse(`How available is ${quoted(name.join(' '))}?`)
    const next = peek()
    if (!next) return refuse(`${quoted(text)} ends where a part should be.`)
    const fault = next.kind === 'close' ? 'a closing bracket too many' : 'two signs where a part should be'
    return refuse(`${quoted(text)} has ${fault}.`)
  }

  if (ENDS_OPEN.test(text)) throw refuse(`${quoted(text)} ends where a part should be.`)
  const whole = series()
  if (!hasOnlyWordsLeft()) throw refuse(`${quoted(text)} has a closing bracket too many.`)
  const count = partCount(whole)
  if (count > MOST_PARTS) throw refuse(`That's ${countText(count)} parts, and I can handle ${countText(MOST_PARTS)}.`)
  return whole
}

/** How many parts a system has, with every repetition written out. */
function partCount(part: SystemPart): number {
  if (part.kind === 'part') return 1
  if (part.kind === 'repeat') return part.times * partCount(part.part)
  return childrenOf(part).reduce((sum, child) => sum + partCount(child), 0)
}

/** A quick test before parsing: every system has a part that is at least 50% available. */
const HIGH = /[5-9]\d|100|[.,]\d|nines?|9['’]?s/i
/** Numbers that are being compared aren't a system. */
const COMPARING = /(?<!\p{L})(?:differences?|versus|vs|compar(?:e|es|ed|ing)|better than)(?!\p{L})/iu

const SIGNS = /\|\||->|→|>/

export const system: ValueKind<SystemPart> = {
  name: 'system',
  ...EXPRESSION,
  rest: true,
  likely: ['99.9 > 99.95 > 99.99', '99.5 x2'],
  read: readExpression,
  spot(passage: ValueSource): Spot[] {
    // It only looks in the second pass, when the other options have taken their values.
    if (passage.sure || passage.quantities.length === 0 || !HIGH.test(passage.text)) return []
    if (COMPARING.test(passage.text)) return []
    const text = passage.text.replace(/\u0001/g, ' ')
    try {
      const part = readExpression(text)
      // A system needs at least two parts, or several copies of one.
      return partCount(part) > 1 ? spotsOfOneValue(passage.quantities, writeExpression(part)) : []
    } catch {
      // A line with the signs of a system is meant as one, so it's taken, and reading it will say what's wrong.
      return passage.origin === 'line' && SIGNS.test(text) ? spotsOfOneValue(passage.quantities, text) : []
    }
  },
}
