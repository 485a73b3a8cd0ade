// Finds the parts of a system that a text points at, by their names or their places, and names parts after the words beside their figures.

import { type Call, withArguments } from '../../../core/call.ts'
import { offersOf } from '../../../core/refusals.ts'
import { readExpression, writeExpression } from '../../../features/budgets/availability/system.ts'
import { isNameWord } from '../../../features/budgets/availability/system-tokens.ts'
import type { Leaf, SystemPart } from '../../../features/budgets/math/system.ts'
import { childrenOf, leavesOf, withReplaced } from '../../../features/budgets/math/system-edits.ts'
import { stemsOf } from '../../../features/concepts/answers/question.ts'
import { toNumber } from '../../../lib/math/rational.ts'
import { unlessRefused } from '../../../lib/refusal.ts'
import { words } from '../../../lib/search/words.ts'
import { exact } from '../../../values/scan/numbers.ts'
import type { Rule } from '../intent.ts'
import { numbersIn, ordinalOf, percentIn } from './last.ts'

const MOST_IN_NAME = 3
const SHORTEST_PREFIX = 4

/** What people call a part that was told by its product's name. */
const KINDS = new Map(
  Object.entries({
    database: 'postgres postgresql mysql mariadb aurora rds mongo mongodb dynamodb cassandra',
    cache: 'redis memcached',
    queue: 'kafka rabbitmq sqs',
  }).flatMap(([kind, products]) => words(products).map((product) => [product, stemsOf(kind)[0]] as const)),
)

export const percentOfPart = ({ availability }: Leaf): number => exact(100 * toNumber(availability))

const initialsOf = (list: readonly string[]): string => list.map(([letter]) => letter).join('')

/** Whether a word means this word of a part's name. "db" is "database", "auth" is "authentication", and "cache" fits "redis". */
function isSameWord(word: string, inName: string): boolean {
  const isPrefix = (short: string, long: string): boolean => short.length >= SHORTEST_PREFIX && long.startsWith(short)
  if (word === inName || isPrefix(word, inName) || isPrefix(inName, word)) return true
  const [stem] = stemsOf(word)
  return stem !== undefined && [stemsOf(inName)[0], KINDS.get(inName)].includes(stem)
}

/** The indexes of the words that say a part's name. "lb" and "load balancer" say each other. */
function wordsNaming({ name = '' }: Leaf, wordList: readonly string[]): number[] {
  const nameWords = words(name)
  const [firstWord] = nameWords
  // A name of two letters may be spelled out in two words.
  const pairAt = (at: number): readonly string[] => wordList.slice(at, at + 2)
  const spelledAt = wordList.findIndex((_, at) => firstWord?.length === 2 && initialsOf(pairAt(at)) === firstWord)
  const isSpelled = spelledAt >= 0 && pairAt(spelledAt).every((word) => word.length > 3 && isNameWord(word))
  return [...wordList.keys()].filter((at) => {
    const word = wordList[at] ?? ''
    if (isSpelled && (at === spelledAt || at === spelledAt + 1)) return true
    // A part may be called "A", but the "a" of "add a cache" doesn't mean it.
    if (word === 'a' && isNameWord(wordList[at + 1] ?? '')) return false
    const isInitials = nameWords.length > 1 && word === initialsOf(nameWords)
    return isInitials || nameWords.some((nameWord) => isSameWord(word, nameWord))
  })
}

/** Parts that a text means, and the words that say so. Each entry of `parts` is one mention, with all the parts that it fits. */
export interface Pointed {
  readonly parts: readonly (readonly Leaf[])[]
  readonly at: readonly number[]
}

/** The parts whose names these words say. A part that they name better wins over one that shares a word with it. */
export function partsNamed(whole: SystemPart, wordList: readonly string[]): Pointed {
  const matches = leavesOf(whole).flatMap((leaf) => {
    const at = wordsNaming(leaf, wordList)
    return at.length > 0 ? { leaf, at, unsaid: Math.max(0, words(leaf.name ?? '').length - at.length) } : []
  })
  // "Auth service" isn't the "orders service", and "db" isn't the "db standby".
  const beats = (rival: (typeof matches)[number], match: typeof rival): boolean => {
    const hasAllItsWords = match.at.every((at) => rival.at.includes(at))
    return hasAllItsWords && (rival.at.length > match.at.length || (rival.unsaid === 0 && match.unsaid > 0))
  }
  const best = matches.filter((match) => !matches.some((rival) => beats(rival, match)))
  const mentions = Map.groupBy(best, ({ at }) => at.join())
  return {
    parts: [...mentions.values()].map((each) => each.map(({ leaf }) => leaf)),
    at: best.flatMap(({ at }) => at),
  }
}

/** The parts that the words pick by place: "the second one", "the last", "the weakest". "A second" is a further part, and no place. */
export function partsPlaced(whole: SystemPart, wordList: readonly string[]): Pointed {
  const leaves = leavesOf(whole)
  const lowest = Math.min(...leaves.map(percentOfPart))
  function partsAt(place: string): readonly Leaf[] {
    if (place === 'last') return leaves.slice(-1)
    if (place === 'middle') return leaves.length === 3 ? leaves.slice(1, 2) : []
    if (['weakest', 'worst', 'lowest'].includes(place)) return leaves.filter((leaf) => percentOfPart(leaf) === lowest)
    return leaves.filter((_, at) => at + 1 === ordinalOf(place))
  }
  const matches = wordList.flatMap((word, at) => {
    if (['a', 'an'].includes(wordList[at - 1] ?? '') || (ordinalOf(word) && wordList[at - 1] === 'add')) return []
    const parts = partsAt(word)
    return parts[0] ? { parts, at } : []
  })
  return { parts: matches.map(({ parts }) => parts), at: matches.map(({ at }) => at) }
}

/** The runs of words that could be a part's name, such as "auth service", in order. A word for which `isOther` holds ends a run. */
export function namesAmong(
  wordList: readonly string[],
  isOther: (word: string, at: number) => boolean = () => false,
) {
  const runs: string[][] = [[]]
  for (const [at, word] of wordList.entries())
    if (isNameWord(word) && !isOther(word, at)) runs.at(-1)?.push(word)
    else runs.push([])
  return runs.flatMap((run) => (run[0] ? run.slice(-MOST_IN_NAME).join(' ') : []))
}

/** A key for a system's structure and figures, without its names. */
const shapeOf = (part: SystemPart): string =>
  part.kind === 'part'
    ? `${percentOfPart(part)}`
    : `${part.kind} ${'need' in part && part.need} ${'times' in part && part.times} (${childrenOf(part).map(shapeOf)})`

const withoutNames = (whole: SystemPart): SystemPart =>
  leavesOf(whole).reduce(
    (rest, leaf) => withReplaced(rest, leaf, { kind: 'part', availability: leaf.availability }),
    whole,
  )

/** The system as /availability reads it. A name such as "pair" would be read as a part of the formula, and then all names are left out. */
export function systemOption(whole: SystemPart): string {
  const text = writeExpression(whole)
  const reparsed = unlessRefused(() => readExpression(text))
  return reparsed && shapeOf(reparsed) === shapeOf(whole) ? text : writeExpression(withoutNames(whole))
}

/**
 * Names a system's nameless parts after the words before their figures. "A gateway at 99.99 and a db at 99.9" names them gateway and
 * db. The system stays as it is unless each part gets a name of its own.
 */
function withNamesFrom(text: string, system: string): string {
  const whole = unlessRefused(() => readExpression(system))
  const leaves = whole ? leavesOf(whole) : []
  const figures = numbersIn(text).filter(percentIn)
  const isInOrder = leaves.every((leaf, at) => figures[at] && percentIn(figures[at]) === percentOfPart(leaf))
  if (!whole || leaves.length < 2 || !isInOrder || leaves.every(({ name }) => name)) return system
  const names = leaves.map((_, at) => {
    const before = text.slice(figures[at - 1]?.to ?? 0, figures[at]?.from)
    // Up to a comma, the words still belong to the figure before.
    return namesAmong(words(before.replace(/^.*[,;.] (?=.*\p{L}{2})/su, ''))).at(-1)
  })
  // If the first figure has no name before it, names follow their figures.
  if (names.includes(undefined) || new Set(names).size < names.length) return system
  return systemOption(
    leaves.reduce((rest, leaf, at) => withReplaced(rest, leaf, { name: names[at] as string, ...leaf }), whole),
  )
}

/** Gives a system's parts the names that the message used, in the call and in each button of a question back. */
export const NAMED_PARTS: Rule = {
  after: ['guess'],
  apply(candidate, { unquotedText }) {
    const withNames = (call: Call): Call => {
      const system = call.form === 'compose' && call.raw.system && withNamesFrom(unquotedText, call.raw.system)
      return system && system !== call.raw.system ? withArguments(call, { system }) : call
    }
    const { call, ask } = candidate
    if (!ask) return withNames(call) === call ? undefined : { ...candidate, call: withNames(call) }
    if (offersOf(ask).choices.every((each) => withNames(each.call) === each.call)) return undefined
    const choices = offersOf(ask).choices.map((each) => ({ ...each, call: withNames(each.call) }))
    return { ...candidate, ask: ask.offering(choices, ask.understood) }
  },
}
