// Data loss: how much a restore loses at most, against a recovery point objective. The newest usable backup shows the data as it was
// when it began, and counts only once it's finished and has arrived elsewhere, so all three times add up.

import { z } from 'zod'
import { optional } from '../../core/option.ts'
import { bold, compact, text } from '../../core/reply.ts'
import { durationText, spanText } from '../../lib/format/numbers.ts'
import { listText } from '../../lib/format/text.ts'
import { add, equal, most, neg, type Ratio, sign, sub, sum, ZERO } from '../../lib/math/rational.ts'
import { duration } from '../../values/amount.ts'
import { orNothing, withSynonyms } from '../../values/phrases.ts'
import { askFor } from '../budgets/replies/calculation.ts'
import { calculator } from './calculator.ts'

const TIMES_A_DAY = String.raw`(?:times|x) (?:a day|per day|daily)\b`

/** How often, as people say it. */
const OFTEN: readonly (readonly [RegExp, string])[] = [
  [/(?<![\p{L}\d-])(?:every minute|each minute)(?![\p{L}])/iu, '1m'],
  [new RegExp(String.raw`\b(?:three|3) ?${TIMES_A_DAY}`, 'iu'), '8h'],
  [new RegExp(String.raw`\b(?:four|4) ?${TIMES_A_DAY}`, 'iu'), '6h'],
  [/\bevery (?:other|second) (?:day|night)\b/iu, '48h'],
  ...[2, 3, 4, 6, 8, 12].map((hours) => [new RegExp(`(?<![\\d.])${hours}-hourly\\b`, 'iu'), `${hours}h`] as const),
  [/\btwice (?:a day|daily)\b/iu, '12h'],
  [/(?<![\p{L}\d-]|\d )(?:hourly|every hour|each hour|once an hour)(?![\p{L}])/iu, '1h'],
  [/(?<![\p{L}\d-])(?:nightly|daily|every (?:night|day)|each (?:night|day)|once a day)(?![\p{L}])/iu, '24h'],
  [/(?<![\p{L}\d-])(?:weekly|every week|each week|once a week)(?![\p{L}])/iu, '7d'],
]

const PART_NAMES = ['the interval', 'the backup itself', 'copying it']

export const dataLoss = calculator({
  name: 'data-loss',
  about: 'Worst-case data loss from backup interval, length and copy lag, against an RPO',
  explains: 'rpo',
  options: {
    interval: optional(
      withSynonyms(
        duration({
          name: 'backup interval',
          sample: '6h',
          likely: ['24h', '6h', '1h', '15m'],
          before: 'every|each|interval|apart|backups? at|snapshots? at',
          after: 'apart|interval|between|backups?|snapshots?',
        }),
        OFTEN,
      ),
      'From the start of one backup to the next: 6h, hourly, nightly',
    ),
    rpo: optional(
      orNothing(
        duration({
          name: 'RPO',
          sample: '4h',
          before:
            'rpo|recovery point(?: objective)?|objective|(?:lose|loss)(?: of)?(?: only)? at most|at most|no more than|promised?|afford|tolerate',
          after: 'rpo|of loss allowed|recovery point',
        }),
      ),
      'How much you can afford to lose, the recovery point objective: 4h',
    ),
    taking: optional(
      duration({
        name: 'length of a backup',
        sample: '30m',
        before:
          'tak(?:es?|ing)|needs?|needing|lasts|last(?! (?:good )?(?:backup|snapshot|one))|lasting|runs?(?: for)?|duration',
        after: 'long|to (?:run|finish|take|complete)|run',
      }),
      'How long one backup takes: 30m',
    ),
    lag: optional(
      duration({
        name: 'copy lag',
        sample: '5m',
        before:
          '(?:copy|upload)(?:ing)? takes|lags?(?: of)?|lagging|cop(?:y|ied|ying)(?: lag)?|uploads?|uploaded|ship(?:ped|ping)?|transfer|replicat\\w*|delay|sync\\w*|off-?site',
        after: 'lag|behind|to (?:copy|upload|ship|transfer)|later|delay|off-?site',
      }),
      'How long it takes to copy a finished backup off-site: 5m',
    ),
  },
  asked: [
    'how much data can we lose',
    'worst case data loss with a backup every 6h',
    'backup every 6h takes 30m lag 5m rpo 4h',
    'do we meet our rpo with these backups',
    'do nightly backups meet an rpo of 24h',
    'how much would we lose if we restored from backup',
    'what do these backups lose at worst',
    'how often must we back up for an rpo of 1h',
    'longest backup interval for an rpo of 4h',
    'is our backup interval short enough',
    'check backup schedule against the rpo',
    'snapshots every 15m copied 5m later, how much is lost at worst',
    'can we promise an rpo of 10m with snapshots every 15m',
    'data loss from backup interval',
    'does our rpo hold',
  ],
  examples: [
    '/calc data-loss every 6h takes 30m lag 5m rpo 4h',
    '/calc data-loss hourly takes 10m rpo 1h',
    '/calc data-loss 15m',
  ],
  answer: {
    worstSeconds: z.number().nullable(),
    rpoSeconds: z.number().nullable(),
    met: z.boolean().nullable(),
    spareSeconds: z.number().nullable(),
    longestIntervalSeconds: z.number().nullable(),
  },
  lacks: ({ interval, rpo }) => (interval === undefined && rpo === undefined ? ['interval'] : []),
  run({ interval, rpo, taking, lag }) {
    if (!interval && !rpo)
      throw askFor('interval', 'How often do you back up? Or tell me your RPO.', ['24h', '6h', '1h'])
    const delays = compact([taking, lag])
    const worst = interval && add(interval, sum(delays))
    const spare = rpo && worst && sub(rpo, worst)
    const room = rpo && sub(rpo, sum(delays))
    const longest = room && sign(room) >= 0 ? room : undefined
    const top = compact([interval, taking, lag]).reduce(most, ZERO)
    const largest = PART_NAMES[[interval, taking, lag].findIndex((each) => each && equal(each, top))]
    const parts = { interval, taking, lag }
    const objective = `RPO of ${spanText(rpo ?? ZERO)}`
    return {
      blocks: [
        worst
          ? text(
              bold(`You can lose up to ${spanText(worst)} of writes`),
              partsText(parts),
              spare && verdict(objective, spare, longest),
            )
          : text(bold(cure(longest)), ` to meet an ${objective}${partsText(parts)}`),
      ],
      formula: [formula(parts, rpo, worst ?? longest)],
      assumes: [
        'a backup has the data from when it started, and only counts once it is copied',
        interval && delays.length > 0 && top.n > 0n && `the largest part is ${largest}`,
        !taking && 'a backup takes no time',
        !lag && 'copying a backup takes no time',
        'every backup can be restored, and each failed one would add an interval',
      ],
      sources: ['nist34'],
      answer: {
        worstSeconds: worst,
        rpoSeconds: rpo,
        met: spare && sign(spare) >= 0,
        spareSeconds: spare,
        longestIntervalSeconds: longest,
      },
    }
  },
})

/** The three times that add up to the loss, as far as they were given. */
type Parts = Readonly<Record<'interval' | 'taking' | 'lag', Ratio | undefined>>

/** Ends the first sentence with the times that were counted. */
function partsText({ interval, taking, lag }: Parts): string {
  const counted = compact([
    interval && `${spanText(interval)} between backups`,
    taking && `${spanText(taking)} for the backup itself`,
    lag && `${spanText(lag)} to copy it`,
  ])
  return counted.length === 0 ? '.' : `, with ${listText(counted)}.`
}

const verdict = (objective: string, spare: Ratio, longest: Ratio | undefined): string =>
  sign(spare) >= 0
    ? `\nThat meets your ${objective} with ${spanText(spare)} to spare.`
    : `\nThat misses your ${objective} by ${spanText(neg(spare))}. ${cure(longest)} to meet it.`

/** Adds the delays to the interval. Without an interval, it takes them off the RPO. */
function formula({ interval, taking, lag }: Parts, rpo: Ratio | undefined, result: Ratio | undefined): string {
  const [start, operator] = interval ? ['worst = interval', ' + '] : ['interval = RPO', ' − ']
  const names = compact([start, taking && 'taking', lag && 'lag'])
  const terms = compact([interval ?? rpo, taking, lag]).map(durationText)
  const equals = result && terms.length > 1 ? ` = ${durationText(result)}` : ''
  return `${names.join(operator)} = ${terms.join(operator)}${equals}`
}

/** @param longest the longest interval that meets the objective, if any does */
function cure(longest: Ratio | undefined): string {
  if (!longest) return 'You need faster backups'
  return longest.n === 0n ? 'You need continuous replication' : `Back up at least every ${spanText(longest)}`
}
