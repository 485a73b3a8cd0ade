// Which side of a partitioned cluster keeps a majority. The count is against all members, not against those that can be seen, because
// a group that forgets the missing ones elects a second leader.

import { z } from 'zod'
import { needed, optional } from '../../core/option.ts'
import { sentences } from '../../core/replies/blocks.ts'
import { type Block, bold, text } from '../../core/reply.ts'
import { plural } from '../../lib/format/numbers.ts'
import { listText } from '../../lib/format/text.ts'
import { addUp } from '../../lib/lists.ts'
import { toNumber } from '../../lib/math/rational.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import { type Spot, spotsOfOneValue, type ValueKind, type ValueSource } from '../../values/kind.ts'
import { byName } from '../../values/phrases.ts'
import { quantitiesIn } from '../../values/quantity.ts'
import { readNumber } from '../../values/scan/numbers.ts'
import { choice } from '../../values/simple-kinds.ts'
import type { Quantity } from '../../values/types.ts'
import { refuseStrayWords } from '../../values/unused.ts'
import { majorityOf } from '../budgets/math/system-edits.ts'
import { calculator } from './calculator.ts'

interface Split {
  readonly total: number
  readonly groups: readonly number[]
}

const EXAMPLE = '/calc majority 5 into 3 2'
const EXPECTS = 'a number of nodes and the groups they are split into, such as 5 into 3 2'
const MOST_GROUPS = 50
const MOST_NODES = 1000

/** What follows the number of all nodes: no other number may stand between. */
const WHOLE =
  /^[^\d]{0,40}?(?:(?<!\p{L})(?:into|split(?:s|ting)?(?! (?:from|off))|divid\w*|partition\w*|break\w*|falls?)(?!\p{L})|[:=])/iu

/** "6 nodes split evenly in two": so many groups of one size, as far as they go up. */
const EVENLY =
  /(?<!\p{L})(?:evenly|equally|in half|in halves|half and half|fifty[- ]fifty|50[/ ]50|down the middle)(?!\p{L})(?:\s+(?:in|into|across|over|between|among)\s+(?<count>\d{1,2}|two|three|four|five))?/iu
const MOST_EVEN = 20

/** Splits nodes into groups that are as equal as can be: 7 into 3 gives [3, 2, 2]. Undefined for too few nodes, or not 2 to 20 groups. */
export function splitEvenly(total: number, count: number): readonly number[] | undefined {
  if (!(count >= 2 && count <= MOST_EVEN && total >= count)) return undefined
  return Array.from({ length: count }, (_, at) => Math.floor((total + count - 1 - at) / count))
}

const isNode = (quantity: Quantity): boolean => quantity.kind === 'number' && quantity.value.d === 1n
/** Blanks the mark in "3-2", "3/2", "3,2" and "3:2", which are two groups and not a sum or a share. */
const separateGroups = (text: string): string =>
  text.replace(/(?<=\d)(?:\s*[-–/|+]\s*|:|,(?!\d{3}))(?=\d)/g, (mark) => ' '.repeat(mark.length))
/** "One side" and "3 zones" count no nodes. */
const PLACES =
  /^ (?:sides?|rooms?|racks?|azs?|zones?|dcs?|data ?cent\w+|regions?|sites?|groups?|halves|parts|ways?)\b/i
/** With these words, two numbers may be the whole cluster and one part of it. */
const PART =
  /\b(?:cut off|isolated|unreachable|lose|lost|of them|down|dead|left|alive|up|remain\w*|cluster|ensemble)\b/i

const sizeOf = (quantity: Quantity): number => (quantity.kind === 'number' ? toNumber(quantity.value) : 0)
/** Whether the first number is the sum of two or more others, as in [5, 3, 2]. */
const addsUp = ([total, ...groups]: readonly number[]): boolean => groups.length > 1 && addUp(groups) === total

/** The first number is the total if the others add up to it, or if a word or a colon after it says so. */
const startsWithTotal = (text: string, first: Quantity, sizes: readonly number[]): boolean =>
  addsUp(sizes) || WHOLE.test(text.slice(first.to))

/** Finds a split in a text, and rewrites it as "5 into 3 2" or "3 2". */
function spotSplit(passage: ValueSource): Spot[] {
  const text = separateGroups(passage.text)
  // "3 zones with 2 each" needs multiplying.
  if (/\b(?:each(?! other)|per|apiece|(?:sites|zones|rooms|racks) of)\b/i.test(text)) return []
  const counts = quantitiesIn(text.replace('50 50', '     ')).filter(
    (quantity) =>
      isNode(quantity) &&
      !PLACES.test(text.slice(quantity.to)) &&
      !/\b(?:which|no|that) $/i.test(text.slice(0, quantity.from)),
  )
  return spotEvenSplit(counts, text) ?? spotGroups(numbersOfSplit(counts, text), text, passage.origin)
}

/** "6 nodes split evenly" is "6 into 3 3". */
function spotEvenSplit(counts: readonly Quantity[], text: string): Spot[] | undefined {
  const even = EVENLY.exec(text)
  const [total] = counts
  if (!even || !total || counts.length > 2) return undefined
  const groups = splitEvenly(sizeOf(total), Number(readNumber(even.groups?.count ?? '2')?.n ?? 2n))
  return groups && spotsOfOneValue(counts, `${total.text} into ${groups.join(' ')}`)
}

/**
 * The numbers that describe a split. In "5 nodes split into 3 and 2. What if 1 more fails?", the first sentence has the total and all
 * its groups, so the 1 is left out.
 */
function numbersOfSplit(counts: readonly Quantity[], text: string): readonly Quantity[] {
  // "3 nodes in one room and 2 in the other" counts in digits.
  const inDigits = counts.filter((count) => /\d/.test(count.text))
  const numbers = inDigits.length > 1 ? inDigits : counts
  const inSentence = numbers.filter(({ from }) => !/[.?!] /.test(text.slice(numbers[0]?.to, from)))
  return addsUp(inSentence.map(sizeOf)) ? inSentence : numbers
}

/** Spots numbers as a split, written "5 into 3 2" or "3 2". Spots nothing if they seem to be something else, or to leave a group out. */
function spotGroups(numbers: readonly Quantity[], text: string, origin: ValueSource['origin']): Spot[] {
  const [first, ...others] = numbers
  if (!first || others.length === 0) return []
  // "301 vs 302" compares status codes.
  const isBare = origin === 'sentence' && first.from === 0 && text.split(' ').length < 2 * numbers.length
  if (isBare && numbers.every((number) => sizeOf(number) >= 100)) return []
  // "5 nodes split in two" and "5 nodes, 2 cut off" name the cluster, and not all of its groups.
  const groupsText = others.map((group) => group.text).join(' ')
  if (startsWithTotal(text.slice(0, numbers.at(-1)?.from), first, numbers.map(sizeOf)))
    return others.length === 1 ? [] : spotsOfOneValue(numbers, `${first.text} into ${groupsText}`)
  const isLargest = sizeOf(first) > addUp(others.map(sizeOf))
  const isListed = /\d,? (?:and |vs\.? )? *\d|\bother\b/i.test(text)
  // A first number above the sum of the others may be the cluster's size, unless they're written as a list, as in "5 vs 2".
  const namesCluster = isLargest && !isListed && (others.length > 1 || PART.test(text))
  return namesCluster ? [] : spotsOfOneValue(numbers, `${first.text} ${groupsText}`)
}

/** Parses a split: "5 into 3 2" and "3 vs 2" are both a total of 5 in groups of 3 and 2. Refuses one that doesn't add up. */
function readSplit(written: string): Split {
  const refusal = (why: string) => new Refusal('bad-split', `I can't use ${quoted(written)}, because ${why}`, EXAMPLE)
  const text = separateGroups(written)
  const quantities = quantitiesIn(text)
  const notNodes = quantities.find((quantity) => !isNode(quantity))
  if (notNodes) throw refusal(`${quoted(notNodes.text)} isn't a number of nodes.`)
  refuseStrayWords(text, quantities, 'into in to split splits nodes node members vs versus groups')
  const sizes = quantities.map(sizeOf)
  const [first] = quantities
  if (!first || sizes.length < 2) throw refusal('I need at least two numbers.')
  if (sizes.length > MOST_GROUPS + 1) throw refusal(`my limit is ${MOST_GROUPS} groups.`)
  if (sizes.some((size) => size < 0 || size > MOST_NODES)) throw refusal(`a group has 0 to ${MOST_NODES} nodes.`)
  const hasTotal = startsWithTotal(text, first, sizes)
  const groups = hasTotal ? sizes.slice(1) : sizes
  const inGroups = addUp(groups)
  const total = hasTotal ? sizeOf(first) : inGroups
  if (total < 1 || total > MOST_NODES) throw refusal(`a cluster has 1 to ${MOST_NODES} nodes.`)
  if (inGroups > total) throw refusal(`the groups add up to ${inGroups} nodes, and there are only ${total}.`)
  return { total, groups }
}

const split: ValueKind<Split> = {
  name: 'split',
  expects: EXPECTS,
  example: EXAMPLE,
  rest: true,
  likely: ['5 into 3 2', '4 into 2 2', '3 into 2 1'],
  spot: spotSplit,
  read: readSplit,
}

/** Says whether a majority is left if the largest of the sites is lost. */
function siteLossText(total: number, sites: readonly number[]): Block {
  const majority = majorityOf(total)
  const largest = Math.max(...sites)
  const survivors = addUp(sites) - largest
  const spread = `With ${listText(sites.map(String))} nodes, that leaves`
  if (survivors >= majority)
    return text(
      bold('You can lose any one site'),
      `. ${spread} at least ${survivors} of ${total}, and a majority is ${majority}.`,
    )
  const needsAll = total - Math.min(...sites) < majority
  return text(
    bold(
      needsAll ? 'Losing any one site loses quorum' : `Losing the site with ${plural(largest, 'node')} loses quorum`,
    ),
    `. ${spread} ${survivors} of ${total}, and a majority is ${majority}.`,
    !needsAll && ` You'd survive losing ${sites.length === 2 ? 'the other one' : 'the smallest'}.`,
    sites.length === 2 &&
      '\nNo split over two sites survives the loss of either, so put a node or a witness in a third.',
  )
}

/** Says which side keeps working. In "5 into 3 0" there's only one side, and the other nodes are down. */
function partitionText(total: number, groups: readonly number[]): Block {
  const majority = majorityOf(total)
  const winner = groups.find((size) => size >= majority)
  if (groups.length === 2 && groups[1] === 0)
    return text(
      bold(winner ? 'You still have quorum' : "You've lost quorum"),
      ` with ${groups[0]} of ${total} nodes up. A majority is ${majority}.`,
    )
  const because = `, because a majority of ${total} is ${majority} (split into ${listText(groups.map(String))}).`
  if (winner) return text(bold(`Only the side with ${plural(winner, 'node')} keeps working`), because)
  const isTie = groups.filter((size) => size * 2 === total).length === 2
  return text(
    bold('No side keeps working'),
    because,
    isTie && ' A witness or an odd number of nodes would break the tie.',
  )
}

export const majority = calculator({
  name: 'majority',
  about: 'Which side of a network partition keeps working, such as 5 nodes split into 3 and 2',
  explains: 'split-brain',
  options: {
    split: needed(
      split,
      'How many nodes, and how they are split: 5 into 3 2',
      'How many nodes are there, and how are they split?',
    ),
    show: optional(
      byName(choice('view', { sites: 'What the loss of a site does' }, EXAMPLE)),
      'If the groups are sites, and one of them is lost: show=sites',
    ),
  },
  asked: [
    'which side has the majority when 5 nodes split into 3 and 2',
    'which side keeps serving after a 5 into 3 2 partition',
    'which half goes on after a network partition of 4 nodes into 2 and 2',
    'who wins the partition 3 vs 2',
    'do both sides stop if the cluster splits 2 and 2',
    '6 nodes split 3 3, who serves',
    'partition of 5 nodes into 2 2 1',
    'which side elects a leader when 7 nodes split into 4 and 3',
    'does a split of 3 and 2 give a split brain',
    'network split into 2 and 1, which side may write',
    '3 nodes in one room and 2 in the other, which side goes on',
    'nodes split evenly in two rooms, does any side have a majority',
  ],
  examples: [EXAMPLE, '/calc majority 2 2', '/calc majority 5 into 2 2 1', '/calc majority 7 nodes: 3 3'],
  answer: {
    total: z.number(),
    majority: z.number(),
    tolerates: z.number(),
    winner: z.number().nullable(),
    groups: z.array(z.strictObject({ size: z.number(), goesOn: z.boolean() })),
    missing: z.number(),
  },
  run({ split: { total, groups }, show }) {
    const majority = majorityOf(total)
    const sides = groups.map((size) => ({ size, goesOn: size >= majority }))
    const winner = sides.findIndex(({ goesOn }) => goesOn)
    const missing = total - addUp(groups)
    const tolerates = total - majority
    return {
      blocks: [
        show ? siteLossText(total, groups) : partitionText(total, groups),
        sentences(
          "A side without a majority can't elect a leader or write, and its reads may be stale.",
          missing > 0 && `The total includes ${plural(missing, 'node')} on no side.`,
          `This cluster can lose ${plural(tolerates, 'node')}.`,
        ),
      ],
      formula: [`majority = ⌊${total} / 2⌋ + 1 = ${majority}`],
      assumes: [
        'each node has one vote, and unreachable nodes still count towards the total',
        'an old leader on the losing side may still answer until its lease ends',
      ],
      sources: ['gilbert-lynch'],
      answer: { total, majority, tolerates, winner: winner < 0 ? null : winner, groups: sides, missing },
    }
  },
})
