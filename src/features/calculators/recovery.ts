// Disaster recovery: the data that a restore loses against an RPO, and the time that it takes against an RTO.

import { z } from 'zod'
import { optional } from '../../core/option.ts'
import { table } from '../../core/replies/blocks.ts'
import { bold, compact, text } from '../../core/reply.ts'
import { durationText, shareText, spanText } from '../../lib/format/numbers.ts'
import { listText } from '../../lib/format/text.ts'
import { add, div, equal, most, neg, type Ratio, sign, sub, sum, ZERO } from '../../lib/math/rational.ts'
import { duration } from '../../values/amount.ts'
import { askIfImplied, orNothing, withSynonyms } from '../../values/phrases.ts'
import { askFor } from '../budgets/replies/calculation.ts'
import { calculator } from './calculator.ts'

// Data loss: how much a restore loses at most, against a recovery point objective. The newest usable backup shows the data as it was
// when it began, and counts only once it's finished and has arrived elsewhere, so all three times add up.

const TIMES_A_DAY = String.raw`(?:times|x) (?:a day|per day|daily)\b`

/** How often, as people say it. */
const SPOKEN_INTERVALS: readonly (readonly [RegExp, string])[] = [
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

const BACKUP_TIME_NAMES = ['the interval', 'the backup itself', 'copying it']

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
        SPOKEN_INTERVALS,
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
    const parts = { interval, taking, lag }
    const largest = interval && delays.length > 0 && largestPart(parts)
    const objective = `RPO of ${spanText(rpo ?? ZERO)}`
    return {
      blocks: [
        worst
          ? text(
              bold(`You can lose up to ${spanText(worst)} of writes`),
              partsText(parts),
              spare && verdictText(objective, spare, longest),
            )
          : text(bold(adviceText(longest)), ` to meet an ${objective}${partsText(parts)}`),
      ],
      formula: [lossFormula(parts, rpo, worst ?? longest)],
      assumes: [
        'a backup has the data from when it started, and only counts once it is copied',
        largest && `the largest part is ${largest}`,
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
type BackupTimes = Readonly<Record<'interval' | 'taking' | 'lag', Ratio | undefined>>

/** The name of the longest of the times, unless they're all 0. */
function largestPart({ interval, taking, lag }: BackupTimes): string | undefined {
  const times = [interval, taking, lag]
  const longest = compact(times).reduce(most, ZERO)
  return longest.n > 0n ? BACKUP_TIME_NAMES[times.findIndex((time) => time && equal(time, longest))] : undefined
}

/** Ends the first sentence with the times that were counted. */
function partsText({ interval, taking, lag }: BackupTimes): string {
  const counted = compact([
    interval && `${spanText(interval)} between backups`,
    taking && `${spanText(taking)} for the backup itself`,
    lag && `${spanText(lag)} to copy it`,
  ])
  return counted.length === 0 ? '.' : `, with ${listText(counted)}.`
}

/** Says by how much backups meet or miss an RPO. `spare` is negative for a miss, and `longest` is the longest interval that meets it. */
const verdictText = (objective: string, spare: Ratio, longest: Ratio | undefined): string =>
  sign(spare) >= 0
    ? `\nThat meets your ${objective} with ${spanText(spare)} to spare.`
    : `\nThat misses your ${objective} by ${spanText(neg(spare))}. ${adviceText(longest)} to meet it.`

/** Writes the working: "worst = interval + lag = 6h + 5m = 6h5m". Without an interval, it takes the delays off the RPO instead. */
function lossFormula(
  { interval, taking, lag }: BackupTimes,
  rpo: Ratio | undefined,
  result: Ratio | undefined,
): string {
  const [start, operator] = interval ? ['worst = interval', ' + '] : ['interval = RPO', ' − ']
  const names = compact([start, taking && 'taking', lag && 'lag'])
  const terms = compact([interval ?? rpo, taking, lag]).map(durationText)
  const equals = result && terms.length > 1 ? ` = ${durationText(result)}` : ''
  return `${names.join(operator)} = ${terms.join(operator)}${equals}`
}

/** Says how to meet the RPO. `longest` is the longest interval that meets it, if any does. */
function adviceText(longest: Ratio | undefined): string {
  if (!longest) return 'You need faster backups'
  return longest.n === 0n ? 'You need continuous replication' : `Back up at least every ${spanText(longest)}`
}

// Recovery time: the parts of a failover or restore, added and held against a recovery time objective. The switch itself is rarely
// the long part. Noticing and deciding are, and they're the ones that a plan leaves out.

const PARTS = ['detect', 'decide', 'switch', 'restore', 'verify'] as const

const part = (name: string, sample: string, before: string, after: string) =>
  duration({ name, sample, before, after })

const ACTIVITIES: Readonly<Record<(typeof PARTS)[number], string>> = {
  detect: 'detecting',
  decide: 'deciding',
  switch: 'switching',
  restore: 'restoring data',
  verify: 'verifying',
}

export const rto = calculator({
  name: 'rto',
  about: 'Recovery time from its parts (detect, decide, switch, restore, verify) against an RTO',
  explains: 'rto',
  options: {
    detect: optional(
      part(
        'time to detect',
        '5m',
        'detect\\w*|notic\\w*|alert\\w*|discover\\w*|alarm|monitoring|health checks?|pag(?:ed?|ing)|find out',
        'to (?:detect|notice|alert|discover|find out|page|get paged)|detection|detect',
      ),
      'From the failure until somebody knows: 5m',
    ),
    decide: optional(
      part(
        'time to decide',
        '10m',
        'decid\\w*|decision|declar\\w*|approv\\w*|escalat\\w*|diagnos\\w*|triage|agree',
        'to (?:decide|declare|approve|escalate|diagnose|triage|agree)|approval|decision|decide',
      ),
      'Until you decide what to do: 10m',
    ),
    switch: optional(
      part(
        'time to switch',
        '2m',
        'switch\\w*(?: over)?|fail(?:ing|s)? ?-?over|promot\\w*|cut ?-?over|redirect\\w*|dns|rerout\\w*',
        'to (?:switch(?: over)?|fail ?over|promote|cut over|redirect|reroute)|failover|switchover|switch',
      ),
      'Until traffic goes elsewhere: 2m',
    ),
    restore: optional(
      part(
        'time to restore',
        '1h',
        'restor\\w*|re-?build\\w*|replay\\w*|recover(?:ing)? (?:the )?data|re-?deploy\\w*',
        'to (?:restore|rebuild|replay|redeploy)|restore|rebuild',
      ),
      'Until data is back, if you have to restore it: 1h',
    ),
    verify: optional(
      part(
        'time to verify',
        '10m',
        'verif\\w*|check(?:ing|s)?|test(?:ing|s)?|validat\\w*|smoke tests?',
        'to (?:verify|check|test|validate)|of tests|verification|verify',
      ),
      'Until you know it works: 10m',
    ),
    rto: optional(
      askIfImplied(
        part(
          'RTO',
          '15m',
          'rto|recovery time objective|objective|target|promised?|limit|within|against|inside|fits? in(?:to)?|back (?:up )?in',
          'rto|objective|target|allowed',
        ),
        /\b(?:hit|meet|make|inside|within) (?:the|our) (?:rto|recovery|objective|hour)/i,
        "What's your RTO?",
      ),
      'How long it may take, the recovery time objective: 15m',
    ),
  },
  asked: [
    'will we meet our rto',
    'how long does our failover take in all',
    'detect 5m decide 10m switch 2m verify 10m rto 15m',
    'does our recovery plan fit the rto',
    'can we make an rto of 15m if detection takes 5m and failover 2m',
    'add up detection, decision and failover time',
    '5m to detect, 10m to decide, 1h to restore: do we meet the rto of 1h',
    'is an rto of 1h realistic',
    'recovery time from its steps',
    'total recovery time against the objective',
  ],
  examples: [
    '/calc rto detect 5m decide 10m switch 2m verify 10m rto 15m',
    '/calc rto detect=1m switch=30s rto=5m',
    '/calc rto 5m 10m 2m restore 1h rto 2h',
  ],
  answer: {
    totalSeconds: z.number(),
    rtoSeconds: z.number().nullable(),
    met: z.boolean().nullable(),
    spareSeconds: z.number().nullable(),
    largest: z.enum(PARTS).nullable(),
    missing: z.array(z.enum(PARTS)),
  },
  lacks: ({ rto: _, ...parts }) => (Object.keys(parts).length > 0 ? [] : ['a part of the recovery']),
  run({ rto: objective, ...stated }) {
    const parts = PARTS.flatMap((name) => (stated[name] ? [{ name, seconds: stated[name] }] : []))
    const missing = PARTS.filter((name) => !stated[name])
    if (parts.length === 0)
      throw askFor(
        'detect',
        'How long does it take to detect a failure? You can also give me times to decide, switch, restore and verify.',
        ['5m', '15m', '1h'],
      )
    const times = parts.map(({ seconds }) => seconds)
    const total = sum(times)
    const largest = parts.find(({ seconds }) => seconds.n > 0n && equal(seconds, times.reduce(most)))?.name
    const spare = objective && sub(objective, total)
    const met = spare && sign(spare) >= 0
    const takes = `Recovery takes ${spanText(total)}`
    const verdict =
      spare &&
      (met
        ? `You meet your RTO of ${spanText(objective)} with ${spanText(spare)} to spare`
        : `You miss your RTO of ${spanText(objective)} by ${spanText(neg(spare))}`)
    const skipped = missing.map((name) => ACTIVITIES[name])
    return {
      blocks: [
        text(
          bold(verdict ?? takes),
          verdict && `.\n${takes}`,
          `: ${listText(parts.map(({ name, seconds }) => `${spanText(seconds)} to ${name}`))}.`,
        ),
        table({
          caption: 'The parts of the recovery',
          head: ['part', 'time', 'share'],
          rows: parts.map(({ name, seconds }) => [
            ACTIVITIES[name],
            durationText(seconds),
            total.n === 0n ? '' : shareText(div(seconds, total)),
          ]),
        }),
      ],
      formula: [`${times.map(durationText).join(' + ')} = ${durationText(total)}`],
      assumes: [
        'the steps happen one after another',
        skipped.length > 0 && `you spend no time ${listText(skipped, 'or')}`,
        "you've rehearsed the plan, because otherwise it takes longer",
      ],
      sources: ['nist34'],
      answer: { totalSeconds: total, rtoSeconds: objective, met, spareSeconds: spare, largest, missing },
    }
  },
})
