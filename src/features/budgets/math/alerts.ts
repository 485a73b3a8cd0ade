// Multi-window burn-rate alerts: the long window shows that a problem matters, the short one that it's still going on.
// Both must reach the burn rate. We use `>=`. Tools differ on this, which matters exactly at the threshold.

import {
  add,
  compare,
  complement,
  decimal,
  div,
  least,
  most,
  mul,
  ONE,
  type Ratio,
  ratio,
  sign,
  sub,
  sum,
  ZERO,
} from '../../../lib/math/rational.ts'
import { burnForShare, shareSpent } from './error-budget.ts'

/** What stays when the window is not 30 days: the alert windows and budget shares, or the burn rates and budget shares. */
export type Scaling = 'share' | 'burn'

const HOUR = 3600n
const MONTH = ratio(30n * 24n * HOUR)

/**
 * The pairs of the SRE Workbook, ch. 5, tables 5-6 and 5-8, with the one of its rules (24 h and 2 h, 10%) that the tables
 * leave out. The short window is a twelfth of the long one, and the burn rates are for 30 days.
 */
export const workbookPairs: readonly Pick<Policy, 'severity' | 'long' | 'short' | 'share' | 'burn'>[] = [
  { severity: 'page', long: ratio(HOUR), short: ratio(300n), share: decimal('0.02'), burn: decimal('14.4') },
  { severity: 'page', long: ratio(6n * HOUR), short: ratio(1800n), share: decimal('0.05'), burn: ratio(6n) },
  { severity: 'ticket', long: ratio(24n * HOUR), short: ratio(2n * HOUR), share: decimal('0.1'), burn: ratio(3n) },
  { severity: 'ticket', long: ratio(72n * HOUR), short: ratio(6n * HOUR), share: decimal('0.1'), burn: ratio(1n) },
]

export interface Policy {
  readonly severity: 'page' | 'ticket'
  readonly long: Ratio
  readonly short: Ratio
  readonly burn: Ratio
  /** The share of the budget that is gone when it fires, however bad the errors: `burn * long / W`. */
  readonly share: Ratio
  /** Seconds from the start of a full outage until it fires: `(1 - S) * burn * long`. Null if it can never fire. */
  readonly detection: Ratio | null
  /**
   * Seconds from the fix until it falls silent, after a full outage that filled the long window: the short window clears
   * first, after `short * (1 - (1 - S) * burn)`. That is the longest it can take. Null if it can never fire.
   */
  readonly reset: Ratio | null
  /** Whether a full outage reaches the burn rate: burn <= 1 / (1 - S). */
  readonly feasible: boolean
  /** Whether it also fires on a service that would end the window inside its budget. */
  readonly belowOne: boolean
}

/** A target and a window in seconds. */
type Slo = { readonly target: Ratio; readonly window: Ratio; readonly scaling?: Scaling }

/**
 * The rows of the Workbook for any window. 'share' keeps alert windows and shares and moves the burn rate, `share * W / long`,
 * as Sloth does; 'burn' keeps the burn rate and stretches the alert windows by W / 30 d, as slokit does. At 30 days they
 * agree. No rows for a target of 1: without a budget there is no burn rate.
 */
export function alertPolicy({ target, window, scaling }: Slo): readonly Policy[] {
  if (compare(target, ONE) >= 0) return []
  const stretch = scaling === 'burn' ? div(window, MONTH) : ONE
  return workbookPairs.map((pair) => {
    const long = mul(pair.long, stretch)
    const short = mul(pair.short, stretch)
    const burn = scaling === 'burn' ? pair.burn : burnForShare(pair.share, long, window)
    const threshold = mul(burn, complement(target))
    const feasible = compare(threshold, ONE) <= 0
    return {
      severity: pair.severity,
      long,
      short,
      burn,
      share: shareSpent(burn, long, window),
      detection: feasible ? firesAfter(threshold, ONE, long) : null,
      reset: feasible ? clearsAfter(threshold, ONE, short) : null,
      feasible,
      belowOne: compare(burn, ONE) < 0,
    }
  })
}

/** The seconds until the mean error rate in an alert's window reaches its threshold, with steady errors (SRE Workbook, ch. 5). */
const firesAfter = (threshold: Ratio, errors: Ratio, window: Ratio): Ratio => div(mul(threshold, window), errors)
/** The seconds after the fix until the mean error rate in an alert's window has fallen to its threshold. */
const clearsAfter = (threshold: Ratio, errors: Ratio, window: Ratio): Ratio =>
  sub(window, firesAfter(threshold, errors, window))

export interface AlertResult {
  readonly row: Policy
  readonly fires: boolean
  /** Seconds from the start of the errors; null unless it fires. */
  readonly firesAfter: Ratio | null
  /** Seconds from the end of the errors until it falls silent. */
  readonly resetsAfter: Ratio | null
  /** How long such errors have to last to set it off. Null if they never do. */
  readonly needs: Ratio | null
  /**
   * Why it stays silent: no outage can reach it ('infeasible'), these errors burn below its rate ('too slow'), or they end
   * before the window has seen enough of them ('too short').
   */
  readonly never: 'infeasible' | 'too slow' | 'too short' | null
}

/**
 * Which alerts an outage sets off: `errorRatio` of the traffic fails for `lasts` seconds, evenly, out of a clean past, and is
 * then fixed. Alerts are taken to be evaluated all the time; a rule that runs every minute adds up to a minute.
 */
export function evaluateAlerts(given: Slo & Omit<Stretch, 'from'>): readonly AlertResult[] {
  return alertPolicy(given).map((row) => {
    const threshold = mul(row.burn, complement(given.target))
    const reached = compare(given.errorRatio, threshold) >= 0
    // With steady errors the long window is the last to reach the threshold, and the short one the first to clear.
    const needs = reached ? firesAfter(threshold, given.errorRatio, row.long) : null
    if (needs && compare(given.lasts, needs) >= 0) {
      const resetsAfter = clearsAfter(threshold, given.errorRatio, row.short)
      return { row, needs, fires: true, firesAfter: needs, resetsAfter, never: null }
    }
    const ifFeasible = reached ? 'too short' : 'too slow'
    const never = row.feasible ? ifFeasible : 'infeasible'
    return { row, needs, fires: false, firesAfter: null, resetsAfter: null, never }
  })
}

/** Steady errors for a while. Times are in seconds. */
interface Stretch {
  readonly from: Ratio
  readonly lasts: Ratio
  readonly errorRatio: Ratio
}

/** The seconds of errors in the `window` seconds before `end`, weighted by their ratio: 10 minutes at 50% are 300. */
function errorsIn(stretches: readonly Stretch[], window: Ratio, end: Ratio): Ratio {
  const overlap = ({ from, lasts }: Stretch): Ratio => sub(least(end, add(from, lasts)), most(from, sub(end, window)))
  return sum(stretches.map((stretch) => mul(stretch.errorRatio, most(ZERO, overlap(stretch)))))
}

/** The time in seconds of the first page from the standard alerts, for errors that change over time. Undefined if none comes. */
export function pagesAfter(slo: Slo, errors: readonly Stretch[]) {
  const edges = errors.flatMap(({ from, lasts }) => [from, add(from, lasts)])
  const pages = alertPolicy(slo).filter(({ severity }) => severity === 'page')
  const times = pages.flatMap(({ long, short, burn }) => {
    const threshold = mul(burn, complement(slo.target))
    const excess = (window: Ratio, at: Ratio): Ratio => sub(errorsIn(errors, window, at), mul(window, threshold))
    // Between two bends both windows fill or drain evenly, so it first fires where one of them reaches the threshold.
    const bends = edges.flatMap((at) => [at, add(at, short), add(at, long)]).sort(compare)
    const crossings = [long, short].flatMap((window) => risesToZero((at) => excess(window, at), bends))
    return crossings.filter((at) => sign(excess(long, at)) >= 0 && sign(excess(short, at)) >= 0)
  })
  return times.sort(compare).at(0)
}

/** The times at which a curve rises from below 0 to 0. It runs in a straight line between the sorted times in `bends`. */
function risesToZero(curve: (at: Ratio) => Ratio, bends: readonly Ratio[]): Ratio[] {
  return bends.slice(1).flatMap((to, nth) => {
    const from = bends[nth] as Ratio
    const before = curve(from)
    const after = curve(to)
    if (sign(before) >= 0 || sign(after) < 0) return []
    const shareOfWay = div(before, sub(before, after))
    return add(from, mul(sub(to, from), shareOfWay))
  })
}
