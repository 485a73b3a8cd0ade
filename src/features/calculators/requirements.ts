// Requirements side by side: which contradict each other by arithmetic alone.

import { z } from 'zod'
import { optional } from '../../core/option.ts'
import { bold, compact, list, spans, text } from '../../core/reply.ts'
import {
  aboutText,
  achievedText,
  limitText,
  numberText,
  plural,
  spanText,
  targetText,
} from '../../lib/format/numbers.ts'
import { add, compare, complement, div, mul, ONE, type Ratio, ratio, sign } from '../../lib/math/rational.ts'
import { distance, duration, rate, wholeNumber } from '../../values/amount.ts'
import type { ValueKind } from '../../values/kind.ts'
import { orNothing } from '../../values/phrases.ts'
import { targetKind } from '../../values/target.ts'
import type { Quantity } from '../../values/types.ts'
import { window } from '../../values/window.ts'
import { majorityOf } from '../budgets/math/system-edits.ts'
import { askFor } from '../budgets/replies/calculation.ts'
import { windowName } from '../budgets/replies/window.ts'
import { calculator } from './calculator.ts'
import { roundTrip } from './network.ts'
import { withBounds } from './numbers.ts'

/** All times in seconds; everything may be left out. */
export interface Requirements {
  readonly availability?: Ratio | undefined
  /** What the availability is measured over; 30 days by default. */
  readonly window?: Ratio | undefined
  readonly rto?: Ratio | undefined
  readonly rpo?: Ratio | undefined
  /** Of the latency of a write. */
  readonly p99?: Ratio | undefined
  /** Between the places that must hold every write. */
  readonly regionsKm?: Ratio | undefined
  readonly mttr?: Ratio | undefined
  /** The mean time between the end of one failure and the next one. */
  readonly mttf?: Ratio | undefined
  /** Writes per second on the busiest single key. */
  readonly throughput?: Ratio | undefined
  /** Copies that vote on a write. */
  readonly replicas?: number | undefined
}

interface Conflict {
  /** `contradicts`: they can't all be kept. `tension`: they can, at a price. */
  readonly severity: 'contradicts' | 'tension'
  readonly kind: string
  readonly between: readonly (keyof Requirements)[]
  readonly says: string
}

function contradiction(kind: string, between: Conflict['between'], says: string): Conflict {
  return { severity: 'contradicts', kind, between, says }
}

function tension(kind: string, between: Conflict['between'], says: string): Conflict {
  return { severity: 'tension', kind, between, says }
}

const MONTH = ratio(30 * 86_400)
const ONE_OUTAGE = {
  rto: 'One outage as long as your RTO',
  mttr: 'One average repair',
}

/** Finds the requirements that contradict each other. The kinds of conflict follow Mairiza, Zowghi and Nurmuliani, ENASE 2010. */
export const conflicts = (wanted: Requirements): Conflict[] => [
  ...budgetConflicts(wanted, 'rto'),
  ...budgetConflicts(wanted, 'mttr'),
  ...repairConflicts(wanted),
  ...distanceConflicts(wanted),
  ...copyConflicts(wanted),
]

/** Checks that two outages as long as the RTO, or the MTTR, fit in the error budget. */
function* budgetConflicts(wanted: Requirements, name: 'rto' | 'mttr'): Generator<Conflict> {
  const { availability, window = MONTH, [name]: outage } = wanted
  if (!availability || !outage) return
  const budget = mul(complement(availability), window)
  const allowed = `error budget of ${limitText(budget)}`
  if (compare(outage, budget) > 0) {
    const breaks = sign(budget) === 0 ? 'breaks an SLO that allows no downtime' : `is more than your whole ${allowed}`
    yield contradiction('outage-over-budget', [name, 'availability'], `${ONE_OUTAGE[name]} ${breaks}.`)
  } else if (compare(mul(ratio(2), outage), budget) > 0) {
    const says = `${ONE_OUTAGE[name]} fits in your ${allowed}, but a second one doesn't.`
    yield tension('few-outages', [name, 'availability'], says)
  }
}

/** Checks that the MTBF and the MTTR reach the availability, and that the MTTR fits in the RTO. */
function* repairConflicts({ availability, rto, mttr, mttf }: Requirements): Generator<Conflict> {
  if (!mttr) return
  const reached = mttf && sign(add(mttr, mttf)) > 0 && div(mttf, add(mttf, mttr))
  if (availability && reached && compare(reached, availability) < 0) {
    const says = `Your MTBF and MTTR only give you ${achievedText(reached, availability)}.`
    yield contradiction('too-little-uptime', ['mttf', 'mttr', 'availability'], says)
  }
  if (rto && compare(mttr, rto) > 0)
    yield contradiction('repair-over-rto', ['mttr', 'rto'], 'An average repair takes longer than your RTO.')
}

/** If the RPO makes each write wait for a distant region, checks that wait against the p99, the throughput and the availability. */
function* distanceConflicts({ availability, rpo, p99, regionsKm, throughput }: Requirements): Generator<Conflict> {
  if (!rpo || !regionsKm) return
  const rtt = roundTrip(regionsKm)
  // Only an RPO below the one-way delay forces synchronous copies, because no later copy can keep it.
  if (compare(mul(ratio(2), rpo), rtt) >= 0) return
  const waits = `To meet the RPO, each write has to wait ${aboutText(rtt)} for the other region`
  yield p99 && compare(p99, rtt) < 0
    ? contradiction('sync-over-p99', ['rpo', 'regionsKm', 'p99'], `${waits}, which is over your p99.`)
    : tension('sync-cost', ['rpo', 'regionsKm'], `${waits}.`)
  const perKey = div(ONE, rtt)
  if (throughput && compare(perKey, throughput) < 0) {
    const says = `At that distance one key can only take about ${numberText(perKey)} writes a second.`
    yield tension('sync-over-throughput', ['rpo', 'regionsKm', 'throughput'], says)
  }
  if (availability) {
    const says = "If the regions can't reach each other, you either stop writes or risk losing some (CAP)."
    yield tension('partition', ['rpo', 'regionsKm', 'availability'], says)
  }
}

/** Checks that there are enough copies for an RPO of 0: one can't keep it, and two have no spare. */
function* copyConflicts({ availability, rpo, replicas }: Requirements): Generator<Conflict> {
  if (replicas === undefined || !rpo || sign(rpo) > 0) return
  if (replicas === 1)
    yield contradiction('single-copy', ['rpo', 'replicas'], 'If you lose your only copy, you lose everything.')
  else if (availability && majorityOf(replicas) === replicas) {
    const says = `A majority of ${replicas} is all of them, so writes stop if one is down.`
    yield tension('no-spare', ['rpo', 'replicas', 'availability'], says)
  }
}

const labelledTime = (name: string, sample: string, before: string, after?: string) =>
  duration({ name, sample, before, labelledOnly: true, ...(after !== undefined && { after }) })

/** A pasted list of thousands must not be searched pair by pair. */
const MOST_VALUES = 40
/** Makes a kind only look at the first 40 quantities of a text, and of those at the ones that `fits` accepts. */
const withQuantityFilter = <T>(
  kind: ValueKind<T>,
  fits: (quantity: Quantity, text: string) => boolean = () => true,
): ValueKind<T> => ({
  ...kind,
  spot: (passage) =>
    kind.spot?.({
      ...passage,
      quantities: passage.quantities.slice(0, MOST_VALUES).filter((quantity) => fits(quantity, passage.text)),
    }) ?? [],
})
/** Whether a quantity may be the SLO's window. A length under a day needs a word such as "over", or it's likelier an RTO or an MTTR. */
const mayBeWindow = (quantity: Quantity, text: string): boolean =>
  /(?:\b(?:over|per|window(?: of)?)|% in) $/i.test(text.slice(0, quantity.from)) ||
  /^ window/i.test(text.slice(quantity.to)) ||
  quantity.kind !== 'duration' ||
  quantity.seconds.n >= 86_400n * quantity.seconds.d

/** Other options know their own length by its words, so the window is looked for after them. */
const { early: _, ...lateWindow } = window

export const nfrs = calculator({
  name: 'nfrs',
  about: 'Which requirements contradict: availability, RTO, RPO, p99, distance, MTTR, copies',
  explains: 'conflicting-nfrs',
  options: {
    rto: optional(
      labelledTime(
        'RTO',
        '4h',
        'rto|recovery time(?: objective)?|(?:back(?: up)?|recover\\w*) (?:with)?in',
        'rto|recovery time',
      ),
      'Recovery time objective: RTO 4h',
    ),
    rpo: optional(
      orNothing(
        labelledTime(
          'RPO',
          '5m',
          'rpo|recovery point(?: objective)?|(?:data )?loss(?: of)?|lose(?: at most)?',
          'rpo|of data loss',
        ),
      ),
      'Recovery point objective: RPO 0, RPO 5m, no data loss',
    ),
    p99: optional(
      labelledTime(
        'p99 latency',
        '200ms',
        'p99|p95|p999|99th percentile|latency|writes?(?: in)?|respon\\w+(?: in| within)?',
        'p99|latency|writes|response',
      ),
      'The 99th percentile of write latency: p99 200ms',
    ),
    mttr: optional(
      labelledTime('MTTR', '30m', 'mttr|time to repair|repairs?', 'mttr|to repair'),
      'Mean time to repair: MTTR 30m',
    ),
    mttf: optional(
      labelledTime(
        'MTTF',
        '1000h',
        'mttf|mtbf|time (?:to|between) failures?|fails every',
        'mttf|mtbf|between failures',
      ),
      'Mean time between failures, as uptime: MTBF 1000h',
    ),
    km: optional(
      withBounds(distance({ name: 'distance', sample: '6000 km' }), {
        least: '0',
        most: '1e6',
        says: 'The distance must be at most a million kilometres.',
      }),
      'Between places that must hold each write: 6000 km',
    ),
    rate: optional(
      rate({ name: 'rate of writes', sample: '500 writes/s' }),
      'Writes a second on the busiest single key: 500 writes/s',
    ),
    replicas: optional(
      wholeNumber({
        name: 'number of replicas',
        sample: '2',
        before: 'replicas|copies',
        after: 'replicas?|copies|copy|voters?|nodes?',
        labelledOnly: true,
      }),
      'Copies that vote on a write: 2 replicas',
    ),
    availability: optional(
      withQuantityFilter(targetKind('availability')),
      'Share of time or requests that is good: 99.99%',
    ),
    window: optional(
      withQuantityFilter(lateWindow, mayBeWindow),
      'The window of the availability: year (30 days by default)',
    ),
  },
  asked: [
    'do these requirements contradict: 99.99 % availability, rto 4h, rpo 0, p99 200ms, regions 6000 km apart',
    'which of these requirements conflict',
    'check these nfrs: 99.9 %, rto 1h, rpo 0',
    'is rto 4h compatible with 99.99 %',
    'can we promise 99.99 with an rto of 4h',
    'can we have rpo 0 and p99 20ms with regions 6000 km apart',
    'are our nfrs consistent',
    'find contradictions in the requirements',
    'does an mttr of 2h fit 99.95 %',
    'do availability, rto and rpo fit together',
    'is no data loss possible with p99 50ms over 9000 km',
  ],
  examples: [
    '/calc nfrs 99.99% availability, RTO 4h, RPO 0, p99 200ms, regions 6000 km apart',
    '/calc nfrs 99.9% RTO 30m',
    '/calc nfrs RPO 0, 2 replicas, 99.95%, 500 writes/s, 1500 km',
  ],
  answer: {
    given: z.array(z.string()),
    contradictions: z.number(),
    tensions: z.number(),
    conflicts: z.array(
      z.strictObject({
        kind: z.string(),
        between: z.array(z.string()),
        severity: z.enum(['contradicts', 'tension']),
      }),
    ),
  },
  lacks: ({ window: over, ...wanted }) => (Object.keys(wanted).length < 2 ? ['two requirements'] : []),
  run({ availability: slo, window: over, km: regionsKm, rate: throughput, rto, rpo, p99, mttr, mttf, replicas }) {
    const wanted = { availability: slo?.ratio, rto, rpo, p99, mttr, mttf, regionsKm, throughput, replicas }
    const given = Object.entries(wanted).flatMap(([name, value]) => (value ? name : []))
    const needsTwo = 'I need at least two requirements to compare, such as availability, RTO, RPO or p99.'
    if (given.length < 2)
      throw slo
        ? askFor('rpo', `What's your RPO? ${needsTwo}`, ['0', '5m', '1h'])
        : askFor('availability', `What's your availability target? ${needsTwo}`, ['99.9', '99.95', '99.99'])
    const allConflicts = conflicts({ ...wanted, window: over?.seconds })
    const contradictions = allConflicts.filter(({ severity }) => severity === 'contradicts').length
    const tensions = allConflicts.length - contradictions
    const [worst, ...others] = allConflicts.toSorted((a, b) => a.severity.localeCompare(b.severity))
    const times = { RTO: rto, RPO: rpo, p99, MTTR: mttr, MTBF: mttf }
    const values = compact([
      slo && `${targetText(slo.ratio)} over ${over ? windowName(over) : '30 days'}`,
      ...Object.entries(times).map(([name, value]) => value && `${name} ${spanText(value)}`),
      regionsKm && `${numberText(regionsKm)} km`,
      throughput && `${numberText(throughput)} writes/s`,
      replicas !== undefined && plural(replicas, 'copy', 'copies'),
    ])
    return {
      blocks: [
        text(
          bold(contradictions === 0 ? 'No contradiction' : plural(contradictions, 'contradiction')),
          tensions > 0 && `${contradictions === 0 ? ', but' : ' and'} ${plural(tensions, 'trade-off')}`,
          ` (${values.join(', ')}).`,
          worst && `\n${worst.says}`,
        ),
        others.length > 0 && list(others.map(({ says }) => spans(says))),
      ],
      formula: [
        'allowed downtime = (1 − availability) × window',
        regionsKm && 'round trip = 2 × distance / 200,000 km/s',
      ],
      assumes: [
        'outages affect everyone',
        regionsKm && 'the fibre runs in a straight line',
        'only the numbers matter here, though cost, security and usability can conflict too',
      ],
      sources: ['mairiza', allConflicts.some(({ kind }) => kind === 'partition') && 'gilbert-lynch'],
      answer: {
        given,
        contradictions,
        tensions,
        conflicts: allConflicts.map(({ says: _, ...conflict }) => conflict),
      },
    }
  },
})
