// Durability: the chance that a year loses all copies of a piece of data, from how often one fails and how fast it is rebuilt.

import { z } from 'zod'
import { needed } from '../../core/option.ts'
import { chart } from '../../core/replies/blocks.ts'
import { bold, text } from '../../core/reply.ts'
import { durationText, numberText, plural, shareText, spanText } from '../../lib/format/numbers.ts'
import { type Ratio, toNumber } from '../../lib/math/rational.ts'
import { duration, share, wholeNumber } from '../../values/amount.ts'
import { withSynonyms, withTrailingWords } from '../../values/phrases.ts'
import { calculator } from './calculator.ts'
import { roughText, withBounds } from './numbers.ts'

// The chance to lose data that is kept in r copies: all of them must be down at once, before any is rebuilt. Copies are taken
// to fail independently and at a constant rate, each being rebuilt at once and beside the others, in exponential times. Shared
// causes (one rack, one bug, one operator) break the first assumption and usually decide the matter: this is a bound from below.
//
// The number of lost copies is a birth-death chain: from j to j + 1 at (r - j) * lambda, back at j * mu, with mu = 1 / repair.
// Its mean time to r is a sum of positive terms, so it is computed to full precision. All floats: it starts with a logarithm.

/** A year of 365 days, in seconds. */
export const YEAR = 31_536_000

/**
 * The mean years to data loss, its chance in a year (1 - exp(-1 / mean), with lambda = -ln(1 - afr)), and that chance in nines.
 * `thumb` is the rule of thumb r * lambda^r * T^(r-1) for losses a year, which is close if a repair is much shorter than a lifetime.
 *
 * The chance takes losses as evenly spread over time. A system that starts whole is safer for its first few repairs' time, so
 * this errs to the careful side, by about that share of a year. With one copy it is the annual failure itself. The rule of thumb is for
 * parallel repair; if one copy at a time is rebuilt, r! takes the place of r.
 * Source: Patterson, Gibson & Katz, "A Case for Redundant Arrays of Inexpensive Disks (RAID)", SIGMOD 1988, for two copies
 * MTTF^2 / (2 * MTTR); the chain generalises it.
 */
export function lossOfAllCopies(replicas: number, annualFailure: Ratio, repair: Ratio) {
  const lambda = -Math.log1p(-toNumber(annualFailure))
  const repairYears = toNumber(repair) / YEAR
  let step = 0
  let meanYears = 0
  for (let lost = 0; lost < replicas; lost++) {
    // The mean time from `lost` to one more: to leave at all, and the way back up where a repair came first.
    const failing = (replicas - lost) * lambda
    step = (1 + (lost / repairYears) * step) / failing
    meanYears += step
  }
  const yearlyLoss = -Math.expm1(-1 / meanYears)
  const thumb = replicas * lambda ** replicas * repairYears ** (replicas - 1)
  return { meanYears, yearlyLoss, nines: -Math.log10(yearlyLoss), thumb }
}

const YEARLY = /\s*(?:\/|(?:a|an|per|each|every|in a|in one)\s)\s*(?:year|yr|annum)(?![\p{L}])/iu

export const durability = calculator({
  name: 'durability',
  about: 'Chance of losing data in a year, from copies, their annual failure rate and repair time',
  explains: 'replication',
  options: {
    replicas: needed(
      withSynonyms(
        wholeNumber({
          name: 'number of replicas',
          sample: '3',
          least: 1,
          most: 10,
          likely: ['3', '2', '5'],
          after: 'replicas?|copies|copy|disks?|drives?|nodes?|mirrors?|way|fold',
          before: 'replicas?|copies|replication factor|rf|factor',
        }),
        [
          [/\bsingle copy\b/i, '1'],
          [/\btriple replicat\w+/i, '3'],
          // Whether the primary is one of the copies is anybody's guess, so nothing is taken.
          [/\b(?:primary|leader|master) (?:and|plus|with|\+) \w+ (?:copies|replicas)\b/i, ''],
        ],
      ),
      'How many whole copies there are, 1 to 10: 3',
      'How many replicas do you have?',
    ),
    afr: needed(
      withTrailingWords(
        withBounds(
          share({
            name: 'annual failure rate',
            sample: '2%',
            likely: ['1%', '2%', '4%'],
            before: 'afr|fail\\w*|failure rate|dies?|lost|break\\w*',
            after: 'afr|annual\\w*|fail\\w*|a year|per year|yearly|die|break',
          }),
          { least: '0.000001', most: '0.99', says: 'The annual failure rate must be from 0.0001% to 99%.' },
        ),
        YEARLY,
      ),
      'Share of copies that fail in a year: 2%',
      'What share of the copies fail in a year?',
    ),
    repair: needed(
      withBounds(
        duration({
          name: 'repair time',
          sample: '6h',
          likely: ['1h', '6h', '24h'],
          before:
            're-?build\\w*|repair\\w*|replac\\w*|re-?replicat\\w*|mttr|recover\\w*|re-?sync\\w*|restor\\w*|heal\\w*',
          after:
            're-?build|to repair|repair|to replace|mttr|to recover|re-?sync|to restore|to re-?replicate|recovery',
        }),
        { least: '1', most: '31536000', says: 'The time to repair a copy must be from a second to a year.' },
      ),
      'How long it takes to rebuild a lost copy: 6h',
      'How long does it take to rebuild a copy?',
    ),
  },
  asked: [
    'how durable is our data',
    'durability of 3 replicas with 2% afr and 6h rebuild',
    'how likely is it to lose data with that many copies',
    'chance of losing all replicas in a year',
    'how many nines of durability do replicas give',
    'probability of data loss with 3 copies, disks fail 4% a year, repair takes 12h',
    'yearly loss probability from annual failure rate and repair time',
    'is a replication factor of 3 enough to not lose data',
    'mean time to data loss',
    'how likely is data loss',
    'what are the odds that all copies die before one is rebuilt',
  ],
  examples: [
    '/calc durability 3 replicas 2% afr 6h repair',
    '/calc durability replicas=2 afr=4% repair=24h',
    '/calc durability 5 replicas 1% a year 30m rebuild',
  ],
  answer: {
    replicas: z.number(),
    annualFailure: z.number(),
    repairSeconds: z.number(),
    yearlyLoss: z.number(),
    nines: z.number(),
    meanYears: z.number(),
  },
  run({ replicas, afr, repair }) {
    const { thumb, ...loss } = lossOfAllCopies(replicas, afr, repair)
    const counts = [1, 2, 3, 4, 5]
    const nines = counts.map((count) => lossOfAllCopies(count, afr, repair).nines)
    const [one = 0, two = 0] = nines
    return {
      blocks: [
        text(
          bold(`About ${numberText(Math.floor(loss.nines * 10) / 10)} nines of durability`),
          `, or one data loss in ${roughText(loss.meanYears)} years.\nThat's with ${plural(replicas, 'independent copy', 'independent copies')}, ${shareText(afr)} failing a year and ${spanText(repair)} to rebuild one.`,
        ),
        chart({
          title: 'Nines of durability by copies',
          shape: 'bar',
          unit: 'nines',
          labels: counts.map((count) => plural(count, 'copy', 'copies')),
          series: [{ name: 'nines a year', values: nines.map((value) => Math.round(value * 100) / 100) }],
          alt: `One copy has ${numberText(one)} nines of durability, two have ${numberText(two)}. Each further copy adds about ${numberText(Math.round((two - one) * 10) / 10)} more.`,
        }),
      ],
      formula: [
        `λ = −ln(1 − ${shareText(afr)}) a year; repair = ${durationText(repair)}`,
        `rule of thumb n × λⁿ × repairⁿ⁻¹ = ${roughText(thumb)} a year; full chain: ${roughText(loss.yearlyLoss)}`,
      ],
      assumes: [
        'copies fail independently, so the real risk is higher (one bug or wrong delete can take them all)',
        'lost copies are noticed at once and rebuilt in parallel',
        "there's no backup",
      ],
      sources: ['raid'],
      answer: { replicas, annualFailure: afr, repairSeconds: repair, ...loss },
    }
  },
})
