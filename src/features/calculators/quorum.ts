// Quorum: whether reads meet the last write with N copies, W to write and R to read, and how many may be down (Gifford 1979).
// Overlap is a fact about counting and not yet a consistency model, so the assumptions list what it leaves open.

import { z } from 'zod'
import { needed, optional } from '../../core/option.ts'
import { bold, spans, type Text, text } from '../../core/reply.ts'
import { numberText, plural } from '../../lib/format/numbers.ts'
import { wholeNumber } from '../../values/amount.ts'
import type { Spot, ValueKind } from '../../values/kind.ts'
import { unlabelledIf } from '../../values/labelled-values.ts'
import { askIfImplied, byName } from '../../values/phrases.ts'
import { quantitiesIn } from '../../values/quantity.ts'
import { choice } from '../../values/simple-kinds.ts'
import { majorityOf } from '../budgets/math/system-edits.ts'
import { outOfRange } from '../budgets/replies/calculation.ts'
import { calculator } from './calculator.ts'
import { withDigitPatterns } from './numbers.ts'

/** "how many nodes to survive 2 failures": as many as have a majority without these, 2f + 1. */
const SURVIVING =
  /how many (?:[\p{L}-]+ )?(?:nodes|members|voters|brokers|replicas|copies|managers|masters|peers) (?:[\p{L}-]+ ){0,5}?(?:survive|tolerate|lose|withstand|outlive)s? (?:the (?:loss|failure) of )?(?<count>\d{1,3}|one|two|three|four|five)(?: [\p{L}-]+){0,3}\W*$/iu
/** Lets the number of copies be spotted in "how many nodes to survive 2 failures", as 2 × 2 + 1 = 5. */
const withSizeFromFailures = (kind: ValueKind<number>): ValueKind<number> => ({
  ...kind,
  spot(passage): readonly Spot[] {
    const count = passage.sure ? SURVIVING.exec(passage.whole)?.groups?.count : undefined
    const failures = passage.quantities.find(({ text }) => text === count)
    if (failures?.kind !== 'number' || quantitiesIn(passage.whole).length !== 1) return kind.spot?.(passage) ?? []
    return [{ from: failures.from, to: failures.to, text: String(2n * failures.value.n + 1n) }]
  },
})

/** Without a number of copies beside it, the number of nodes is that. */
const COPIES = /(?<!\p{L})(?:rf\s?[=:]?\s?\d|replication factor|replicated|(?:\d|three|five) (?:copies|replicas))/iu

const nodeCount = wholeNumber({
  name: 'number of nodes',
  sample: '7',
  likely: ['5', '7', '9'],
  most: 100_000,
  before: 'cluster of',
  after: '(?:[\\p{L}-]+ )?(?:nodes?|servers?|machines?|brokers?|hosts?|cluster)',
  labelledOnly: true,
})

const clusterSize: ValueKind<number> = {
  ...nodeCount,
  ...unlabelledIf(nodeCount, (text) => !COPIES.test(text)),
  early: true,
  spot: (passage) => (COPIES.test(passage.whole) ? (nodeCount.spot?.(passage) ?? []) : []),
}

const size = { least: 1, most: 1000 }

const WORD_START = '(?<![\\p{L}\\p{N}])'

const VIEWS = {
  overlap: 'Whether reads see the last write',
  failures: 'How many can fail',
  writes: 'How many can fail before writes stop',
  size: 'How many make a quorum',
}

interface Sizes {
  readonly n: number
  readonly r: number
  readonly w: number
}

/** Whether a read (`r`) and a write (`w`) each need a plain majority of the `n` copies. */
const areMajorities = ({ n, r, w }: Sizes): boolean => r === majorityOf(n) && w === r

const copiesText = (n: number): string => plural(n, 'copy', 'copies')

/** Says what still works while `down` of the copies are down. */
function nodesDownText(sizes: Sizes, down: number): Text {
  const { n, r, w } = sizes
  const up = n - down
  const state = ` with ${up} of ${plural(n, 'node')} up.`
  if (areMajorities(sizes)) {
    const majority = `${state} A majority is ${w}`
    if (up < w) return spans(bold('You lose quorum'), majority, '.')
    const margin = up === w ? ", so you can't lose another." : `, so you can lose ${up - w} more.`
    return spans(bold('You still have quorum'), majority, margin)
  }
  const reads = up >= r ? 'still work' : 'stop'
  const writes = up >= w ? 'still work' : 'stop'
  const verdict = reads === writes ? `Reads and writes ${reads}` : `Reads ${reads}, but writes ${writes}`
  return spans(bold(verdict), `${state} A read needs ${r}, and a write ${w}.`)
}

/** Says whether reads of `r` copies always see a write to `w` of the `n` copies. */
function overlapText({ n, r, w }: Sizes): Text {
  const overlaps = r + w > n
  return spans(
    bold(overlaps ? 'Reads see the last finished write' : 'Reads can miss the last write'),
    `, because reading ${r} and writing ${w} of ${copiesText(n)} ${overlaps ? 'always overlap' : "don't always overlap"}.\nYou can lose ${n - r} and still read, or ${n - w} and still write.`,
  )
}

const writeFailuresText = ({ n, w }: Sizes): Text =>
  spans(bold(`You can lose ${n - w} and still write`), `, because a write needs ${w} of ${copiesText(n)}.`)

/** Says how many of `n` copies can fail, if a read needs `r` and a write `w`. */
function failuresText(sizes: Sizes): Text {
  const { n, r, w } = sizes
  if (!areMajorities(sizes))
    return spans(...writeFailuresText(sizes), ` Reads need ${r}, so they survive the loss of ${n - r}.`)
  return spans(
    bold(`You can lose ${plural(n - w, 'node')}`),
    `, because a majority of ${n} is ${w}.`,
    n % 2 === 0 && ` That's no better than with ${plural(n - 1, 'node')}.`,
  )
}

function quorumSizeText(sizes: Sizes): Text {
  const { n, r, w } = sizes
  return areMajorities(sizes)
    ? spans(bold(`The quorum is ${w}`), `, a majority of ${n}. So you can lose ${plural(n - w, 'node')}.`)
    : spans(bold(`A write needs ${w} and a read ${r}`), ` of the ${copiesText(n)}.`)
}

const TEXT_OF_VIEW = {
  overlap: overlapText,
  failures: failuresText,
  writes: writeFailuresText,
  size: quorumSizeText,
}

export const quorum = calculator({
  name: 'quorum',
  about: 'Whether reads see the last write with N copies, R to read and W to write, and how many can fail',
  explains: 'quorum',
  options: {
    n: needed(
      withSizeFromFailures(
        withDigitPatterns(
          [
            `${WORD_START}(?:rf|replication factor)(?: of)?\\s*[=:]?\\s*#`,
            `${WORD_START}n\\s*[=:]?\\s*#`,
            `${WORD_START}(?<!\\b[rw]\\s*[=:]?\\s*)#(?=\\s*[rw]\\s*[=:]?\\s*\\d)`,
            `${WORD_START}(?<!(?:read|write|[rw]) quorum )(?:out )?of(?: the| our| all)?\\s*#`,
          ],
          wholeNumber({
            ...size,
            name: 'number of copies',
            sample: '5',
            likely: ['3', '5', '7'],
            before: 'rf|replication factor|replicas|copies|cluster of',
            after: 'replicas?|copies|nodes?|members?|voters?|servers?|brokers?|machines?|(?:[\\p{L}-]+ )?cluster',
          }),
        ),
      ),
      'N, how many copies there are: 5',
      'How many copies are there?',
    ),
    r: optional(
      withDigitPatterns(
        [`${WORD_START}(?:r\\s*[=:]?|reads?(?: from| of| quorum(?: of)?)*)\\s*#`],
        askIfImplied(
          wholeNumber({
            ...size,
            name: 'read quorum',
            sample: '3',
            before: 'r|reads?|reading|read quorum',
            after: 'to read|reads?|for reads?|must answer a read',
          }),
          /\b(?:r|read\w*)\W+(?:\w+ )?(?:all|every|any|one|\d)\b/i,
          'How many copies must answer a read?',
        ),
      ),
      'R, how many must answer a read: 3 (a majority by default)',
    ),
    w: optional(
      withDigitPatterns(
        [`${WORD_START}(?:w\\s*[=:]?|writes?(?: still| go| need| to| of| quorum(?: of)?)*)\\s*#`],
        askIfImplied(
          wholeNumber({
            ...size,
            name: 'write quorum',
            sample: '3',
            before: 'w|writes?|writing|write quorum|acks',
            after: 'to write|writes?|for writes?|acks|must confirm a write',
          }),
          /\b(?:w|writ\w+|acks)\W+(?:\w+ )?(?:all|every|any|one|\d)\b/i,
          'How many copies must confirm a write?',
        ),
      ),
      'W, how many must have a write: 3 (a majority by default)',
    ),
    nodes: optional(clusterSize, 'How many nodes there are, if each record is on N of them only: 7 nodes'),
    down: optional(
      byName(wholeNumber({ least: 0, most: size.most, name: 'number that are down', sample: '2' })),
      'How many of the N are down: down=2',
    ),
    show: optional(byName(choice('view', VIEWS, '/calc quorum n=5 show=size')), 'What to say first: show=size'),
  },
  asked: [
    'do my reads see the last write with n 3 r 2 w 2',
    'is n=5 w=3 r=3 strongly consistent',
    'check quorum with 5 replicas, write 3, read 3',
    'how many nodes are a quorum of 5',
    'how many copies must a read ask to be safe with w=4',
    'quorum size for 5 nodes',
    'what is the majority of 7 nodes',
    'how many nodes may fail in a cluster of 5',
    'can we lose 2 of 5 nodes and still write',
    'does r plus w exceed n',
    'will reads be stale with write 1 read 1 and 3 replicas',
    'how many failures does a 5 node cluster survive',
    'how many nodes to survive 2 failures',
    'how many replicas do we need to tolerate the loss of 1 node',
  ],
  examples: [
    '/calc quorum n=5 r=3 w=3',
    '/calc quorum 3 2 2',
    '/calc quorum 5 replicas, write 3, read 3',
    '/calc quorum n=7',
    '/calc quorum RF3 7 nodes',
  ],
  answer: {
    n: z.number(),
    r: z.number(),
    w: z.number(),
    overlaps: z.boolean(),
    writesOverlap: z.boolean(),
    shared: z.number(),
    survivesRead: z.number(),
    survivesWrite: z.number(),
    nodes: z.number().optional(),
  },
  run({ n, r: read, w: write, nodes, down, show }) {
    if (nodes !== undefined && nodes < n)
      throw outOfRange(`${copiesText(n)} don't fit on ${plural(nodes, 'node')}. Which of the two is it?`)
    const r = read ?? majorityOf(n)
    const w = write ?? majorityOf(n)
    if (r > n || w > n)
      throw outOfRange(
        `${r > n ? `R = ${r}` : `W = ${w}`} can't be more than N = ${n}. I read plain numbers as N, R and W, in that order.`,
      )
    if (down !== undefined && down > n) throw outOfRange(`There are only ${n}, so ${down} can't be down.`)
    const writesOverlap = 2 * w > n
    const hasQuorums = read !== undefined || write !== undefined
    const view = show ?? (hasQuorums ? 'overlap' : 'failures')
    const verdict = down === undefined ? TEXT_OF_VIEW[view]({ n, r, w }) : nodesDownText({ n, r, w }, down)
    const hasMoreNodes = nodes !== undefined && nodes > n
    return {
      blocks: [
        text(
          ...verdict,
          hasMoreNodes && ` Having ${nodes} nodes doesn't change that, because each record is on only ${n}.`,
        ),
        !writesOverlap && text('Two writes at once can succeed on different copies, and then one is lost.'),
      ],
      formula: [`R + W − N = ${r} + ${w} − ${n} = ${numberText(r + w - n)}`],
      assumes: [
        hasQuorums && !(read && write) && `${read ? 'W' : 'R'} is a majority, because you didn't give it`,
        'nodes can crash, but never give false answers',
        "there's no sloppy quorum, and no copy is restored from an older state",
        "something else orders concurrent and half-failed writes, because overlap alone isn't linearizability",
      ],
      sources: ['gifford'],
      answer: {
        n,
        r,
        w,
        overlaps: r + w > n,
        writesOverlap,
        shared: Math.max(0, r + w - n),
        survivesRead: n - r,
        survivesWrite: n - w,
        ...(nodes !== undefined && { nodes }),
      },
    }
  },
})
