// Capacity: how many replicas a load needs. Headroom is the part of each replica that's kept free for peaks, and spares are whole
// replicas kept for failures. The two are separate because losing one replica and meeting a peak are separate events.

import { z } from 'zod'
import { needed, optional, otherwise } from '../../core/option.ts'
import { sentences } from '../../core/replies/blocks.ts'
import { bold, text } from '../../core/reply.ts'
import { aboutShare, countText, plural, shareText } from '../../lib/format/numbers.ts'
import {
  ceil,
  compare,
  complement,
  div,
  equal,
  mul,
  ONE,
  type Ratio,
  ratio,
  sub,
  toFixed,
} from '../../lib/math/rational.ts'
import { Refusal } from '../../lib/refusal.ts'
import { share, wholeNumber } from '../../values/amount.ts'
import type { Spot, ValueKind } from '../../values/kind.ts'
import { labelMatcher } from '../../values/labelled-values.ts'
import { withSynonyms } from '../../values/phrases.ts'
import { perSecond } from '../../values/rates.ts'
import { outOfRange, refusal } from '../budgets/replies/calculation.ts'
import { sizeOf, swappedIf } from '../budgets/typed/offers.ts'
import { calculator } from './calculator.ts'
import { checkAboveZero, checkMagnitude, perSecondText, withDigitPatterns } from './numbers.ts'

/** The part in use; found by its words only. */
const inUse: ValueKind<Ratio> = {
  ...share({
    name: 'utilisation',
    sample: '70%',
    likely: ['60%', '70%', '80%'],
    before:
      'utili[sz]ation(?: of)?|(?:run|running|load|fill)(?: (?:it|them|each|one))?(?: at| to)?|keep(?: \\w+)? (?:at|to|under|below)|loaded(?: to)?|up to|at most|max(?:imum)?',
    after: 'utili[sz]ation|utili[sz]ed|load(?:ed)?|max(?:imum)?|full|busy|cpu|in use|used',
    labelledOnly: true,
  }),
  early: true,
}

/** From here on a bare share is more often what is in use. */
const HALF = ratio(1, 2)
const UNSURE = /^(.+) of each$/

const FREE = {
  before: 'headroom(?: of)?|reserve|spare capacity|free|buffer',
  after: 'headroom|reserve|spare capacity|free|buffer',
}
const isLabelledFree = labelMatcher(FREE)
const anyHeadroom = share({ name: 'headroom', sample: '20%', ...FREE, usual: () => true })

/** The part kept free. A bare "80%" may be the part in use, so it's spotted as "80% of each", which reading asks about. */
const keptFree: ValueKind<Ratio> = {
  ...anyHeadroom,
  spot: (passage): Spot[] =>
    (anyHeadroom.spot?.(passage) ?? []).map((spot) => {
      const quantity = passage.quantities.find(({ from }) => from === spot.from)
      const isLarge = quantity?.kind === 'percent' && compare(quantity.share, HALF) > 0
      return isLarge && !isLabelledFree(passage, quantity) ? { ...spot, text: `${spot.text} of each` } : spot
    }),
  read(text, context) {
    const [, unsure] = UNSURE.exec(text.trim()) ?? []
    const value = anyHeadroom.read(unsure ?? text, context)
    if (unsure === undefined) return value
    throw new Refusal(
      'ambiguous',
      `Is ${unsure} kept free, or in use? I need the part that's free.`,
      '/calc capacity 5000 rps 625 rps each 70% utilisation',
      [complement(value), value].map((part) => `${toFixed(mul(part, ratio(100)), 6)}% free`),
    )
  },
}

const THING =
  '(?:replica|pod|instance|node|server|host|machine|worker|task|gpu|backend|proxy|box|vm|container|broker|shard)'
const EACH = `each|(?<!los(?:e|ing) )(?:one|a|an|per|every) ${THING}|${THING}s? (?:can|do|does|handles?|takes?|serves?|manages?)|${THING}s (?:of|with)|one (?:can|does|handles|takes|serves|manages|sustains)`

const USUAL_HEADROOM = ratio(1, 5)

export const capacity = calculator({
  name: 'capacity',
  about: 'How many replicas a load needs, with headroom for peaks and spares for failures (N+1)',
  explains: 'auto-scaling',
  options: {
    load: needed(
      perSecond({
        name: 'load',
        trails: true,
        sample: '1000 rps',
        likely: ['1000 rps', '5000 rps', '10000 rps'],
        before: 'load(?: of)?|peak(?: of| load)?|traffic(?: of)?|for|serve|total|need|forecast|expect\\w*',
        after: 'load|peak|at peak|in total|total|traffic',
      }),
      'The load at its peak: 1000 rps',
      "What's your peak load?",
    ),
    each: needed(
      perSecond({
        name: 'capacity of one replica',
        sample: '100 rps',
        likely: ['100 rps', '250 rps', '1000 rps'],
        before: EACH,
        after: `each|apiece|(?:per|a|an|one) ${THING}|(?<=^/)${THING}|(?<=^ )${THING}s(?= (?:cover|do|for|to)\\b)`,
        besideRate: true,
      }),
      'What one replica can take: 100 rps each',
      'How much can one replica handle?',
    ),
    headroom: optional(keptFree, 'Share of each replica kept free for peaks, 20% by default'),
    spares: otherwise(
      withSynonyms(
        wholeNumber({
          name: 'number of spares',
          sample: '1',
          least: 0,
          before: 'n\\s*\\+|spares?|tolerate|survive|los(?:e|ing)|loss of',
          after: 'spares?|extra|to spare|(?:\\w+ )?(?:may fail|can fail|failing)|failures?',
          labelledOnly: true,
        }),
        [[/\b(?:no|without(?: any| a)?) (?:spares?|redundancy)\b/i, '0']],
      ),
      '1',
      'Spare replicas for failures: N+1',
    ),
    utilisation: optional(
      withSynonyms(inUse, [[/\bhalf (?:full|loaded|busy|idle|empty)\b/i, '50%']]),
      'Or the share of each that may be in use: 70%',
    ),
    running: optional(
      withDigitPatterns(
        [`\\b(?:have|run|running|got|are|will|can|do|our) #(?= ${THING}e?s\\b(?! (?:down|fail|spare|extra)))`],
        wholeNumber({
          name: 'number of replicas you run',
          sample: '10',
          most: 1_000_000,
          before: 'running',
          labelledOnly: true,
        }),
      ),
      'How many you run now, to see their headroom: running=10',
    ),
  },
  readingsOf: swappedIf('each', 'load', ({ each, load }) => sizeOf(load) > 0 && sizeOf(each) > sizeOf(load)),
  asked: [
    'how many replicas do we need',
    'how many pods for 1000 rps at 100 rps each',
    'how many instances do we need for that load',
    'how many servers to handle the peak traffic',
    'capacity planning with headroom and n+1',
    'size the fleet for black friday',
    'we have that load and each instance does so much, n+2',
    'peak is that much and each box does so much',
    'what happens to utilisation if one replica fails',
    'how many replicas with 30% headroom',
    'can we lose a node and still carry the load',
  ],
  examples: [
    '/calc capacity 1000 rps 100 rps each 20% headroom N+1',
    '/calc capacity 4500 rps 75 rps per pod N+2',
    '/calc capacity 5000 rps 625 rps each 70% utilisation',
    '/calc capacity load 12k/min each 50/s headroom 0%',
  ],
  answer: {
    loadPerSecond: z.number(),
    eachPerSecond: z.number(),
    headroom: z.number(),
    needed: z.number(),
    spares: z.number(),
    total: z.number(),
    utilisation: z.number(),
    utilisationOneLost: z.number().nullable(),
    survivesOne: z.boolean(),
  },
  run({ load, each, headroom: free, spares, utilisation: used, running }) {
    const headroom = headroomOf(free, used)
    checkMagnitude({ load, headroom, 'capacity of one replica': each })
    checkAboveZero({ load, 'capacity of one replica': each })
    if (compare(headroom, ONE) >= 0) throw outOfRange('Headroom has to be below 100%.')
    const usable = mul(each, complement(headroom))
    const needed = ceil(div(load, usable))
    const total = needed + BigInt(spares)
    const utilisationOf = (replicas: bigint): Ratio => div(load, mul(each, ratio(replicas)))
    const oneLost = total > 1n ? utilisationOf(total - 1n) : null
    const survivesOne = oneLost !== null && compare(oneLost, ONE) <= 0
    const overload = survivesOne ? '' : ', which overloads the rest'
    const loadText = perSecondText(load)
    const eachText = perSecondText(each)
    const freeText = shareText(headroom)
    const withSpares = spares > 0 ? ` and including ${plural(spares, 'spare')}` : ''
    return {
      blocks: [
        text(
          running !== undefined &&
            `With ${plural(running, 'replica')} ${roomText(load, mul(each, ratio(running)))}.\n`,
          bold(`You need ${plural(total, 'replica')}`),
          ` for ${loadText} at ${eachText} each, with ${freeText} headroom${withSpares}.`,
        ),
        sentences(
          `${running ? `Those ${countText(total)}` : 'They'} run at ${aboutShare(utilisationOf(total))} of capacity.`,
          oneLost
            ? `If you lose one, that's ${aboutShare(oneLost)}${overload}.`
            : "If you lose that one, you're down.",
        ),
      ],
      formula: [
        `⌈${loadText} / (${eachText} × (1 − ${freeText}))⌉ = ⌈${loadText} / ${perSecondText(usable)}⌉ = ${countText(needed)}`,
        spares > 0 && `${countText(needed)} + ${countText(spares)} = ${countText(total)}`,
      ],
      assumes: [
        'the load is spread evenly',
        'shared parts, such as the database, can keep up',
        'replicas fail one at a time, not a whole zone at once',
      ],
      sources: ['k8s-hpa'],
      answer: {
        loadPerSecond: load,
        eachPerSecond: each,
        headroom,
        needed,
        spares,
        total,
        utilisation: utilisationOf(total),
        utilisationOneLost: oneLost,
        survivesOne,
      },
    }
  },
})

/** The headroom from the part kept free or the part in use. Refuses two that disagree. */
function headroomOf(free: Ratio | undefined, used: Ratio | undefined): Ratio {
  if (!used) return free ?? USUAL_HEADROOM
  if (free && !equal(free, complement(used)))
    throw refusal(
      'mixed',
      `${shareText(free)} free and ${shareText(used)} in use don't add up to 100%. Leave one of them out.`,
    )
  if (used.n === 0n) throw outOfRange('Utilisation has to be above 0%. How busy can a replica be?')
  return complement(used)
}

/** Compares a load with what all replicas can take: "you're 200/s short" or "you have 20% headroom". */
const roomText = (load: Ratio, available: Ratio): string =>
  compare(load, available) > 0
    ? `you're ${perSecondText(sub(load, available))} short`
    : `you have ${aboutShare(complement(div(load, available)))} headroom`
