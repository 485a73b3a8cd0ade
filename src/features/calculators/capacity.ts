// Capacity: how many replicas a load needs. Headroom is the part of each replica that's kept free for peaks, and spares are whole
// replicas kept for failures. The two are separate because losing one replica and meeting a peak are separate events.

import { z } from 'zod'
import { needed, optional, otherwise } from '../../core/option.ts'
import { sentences } from '../../core/replies/blocks.ts'
import { bold, text } from '../../core/reply.ts'
import { aboutShare, countText, numberText, plural, shareText } from '../../lib/format/numbers.ts'
import { ceil, compare, complement, div, equal, mul, ONE, type Ratio, ratio, sub } from '../../lib/math/rational.ts'
import { share, wholeNumber } from '../../values/amount.ts'
import { withSynonyms } from '../../values/phrases.ts'
import { perSecond } from '../../values/rates.ts'
import { outOfRange, refusal } from '../budgets/replies/calculation.ts'
import { sizeOf, swappedIf } from '../budgets/typed/offers.ts'
import { calculator } from './calculator.ts'
import { aboveZero, sensible } from './checks.ts'
import { withDigitPatterns } from './options/cluster.ts'
import { inUse, keptFree } from './options/scaling.ts'

const THING =
  '(?:replica|pod|instance|node|server|host|machine|worker|task|gpu|backend|proxy|box|vm|container|broker|shard)'
const EACH = `each|(?<!los(?:e|ing) )(?:one|a|an|per|every) ${THING}|${THING}s? (?:can|do|does|handles?|takes?|serves?|manages?)|${THING}s (?:of|with)|one (?:can|does|handles|takes|serves|manages|sustains)`

const FREE = {
  before: 'headroom(?: of)?|reserve|spare capacity|free|buffer',
  after: 'headroom|reserve|spare capacity|free|buffer',
}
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
    headroom: optional(
      keptFree(share({ name: 'headroom', sample: '20%', ...FREE, usual: () => true }), FREE),
      'Share of each replica kept free for peaks, 20% by default',
    ),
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
    if (free && used && !equal(free, complement(used)))
      throw refusal(
        'mixed',
        `${shareText(free)} free and ${shareText(used)} in use don't add up to 100%. Leave one of them out.`,
      )
    if (used?.n === 0n) throw outOfRange('Utilisation has to be above 0%. How busy can a replica be?')
    const headroom = free ?? (used ? complement(used) : USUAL_HEADROOM)
    sensible({ load, headroom, 'capacity of one replica': each })
    aboveZero({ load, 'capacity of one replica': each })
    if (compare(headroom, ONE) >= 0) throw outOfRange('Headroom has to be below 100%.')
    const usable = mul(each, complement(headroom))
    const needed = ceil(div(load, usable))
    const total = needed + BigInt(spares)
    const busy = (replicas: bigint): Ratio => div(load, mul(each, ratio(replicas)))
    const oneLost = total > 1n ? busy(total - 1n) : null
    const survivesOne = oneLost !== null && compare(oneLost, ONE) <= 0
    const most = mul(each, ratio(running ?? 1))
    const room =
      compare(load, most) > 0
        ? `you're ${numberText(sub(load, most))}/s short`
        : `you have ${aboutShare(complement(div(load, most)))} headroom`
    const [l, e, h] = [`${numberText(load)}/s`, `${numberText(each)}/s`, shareText(headroom)]
    return {
      blocks: [
        text(
          running !== undefined && `With ${plural(running, 'replica')} ${room}.\n`,
          bold(`You need ${plural(total, 'replica')}`),
          ` for ${l} at ${e} each, with ${h} headroom${spares > 0 ? ` and including ${plural(spares, 'spare')}` : ''}.`,
        ),
        sentences(
          `${running ? `Those ${countText(total)}` : 'They'} run at ${aboutShare(busy(total))} of capacity.`,
          oneLost === null
            ? "If you lose that one, you're down."
            : `If you lose one, that's ${aboutShare(oneLost)}${survivesOne ? '' : ', which overloads the rest'}.`,
        ),
      ],
      formula: [
        `⌈${l} / (${e} × (1 − ${h}))⌉ = ⌈${l} / ${numberText(usable)}/s⌉ = ${countText(needed)}`,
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
        utilisation: busy(total),
        utilisationOneLost: oneLost,
        survivesOne,
      },
    }
  },
})
