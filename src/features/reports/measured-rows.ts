// Adds what Prometheus measured to a list or a report: each row's cost, and the burns that no outage accounts for.

import { compact } from '../../core/reply.ts'
import { percentText, plural } from '../../lib/format/numbers.ts'
import { toNumber } from '../../lib/math/rational.ts'
import type { Incident } from '../../store/record.ts'
import type { SloRow } from '../../store/schema.ts'
import { dateText } from '../../values/day.ts'
import { DAY_MS } from '../../values/time.ts'
import { timeText } from '../../values/time-text.ts'
import type { Clock, TimeSpan } from '../../values/types.ts'
import { type Burn, largestBurns } from '../prometheus/burns.ts'
import { countsDuring, errorRate, overlapOf } from '../prometheus/counts.ts'
import { lengthText } from '../record/describe.ts'
import type { Reader } from '../record/reader.ts'
import { sizeOf } from '../record/size.ts'
import type { Budget } from '../slos/budget.ts'
import { asMeasured, spentInGaps } from '../slos/ledger.ts'
import { tryBudgets } from '../slos/load-budget.ts'
import { incidentOfBurn, shareOfWindow, type WindowShare } from '../slos/measured/cost.ts'
import { hasExactTimes } from '../slos/measured/match.ts'
import type { Measured } from '../slos/measured/measure.ts'
import { windowDays } from '../slos/objective.ts'
import { namesText } from './scope.ts'

/** A list is useful without Prometheus, so it doesn't wait as long as a budget does, or read as far back. */
const WAIT_MS = 10_000
const MOST_DAYS = 92
/** As a share of the budget. */
const SMALLEST_BURN = 0.02
const MOST_BURNS = 10

interface UnreportedBurn extends Burn {
  readonly name: string
  /** In the window that ended with it. */
  readonly cost: WindowShare
}

export interface Measurements {
  /** Like a burn's cost. Undefined if Prometheus can't tell. */
  readonly costOf: (incident: Incident) => WindowShare | undefined
  /** In order. */
  readonly burns: readonly UnreportedBurn[]
  /** What they leave out, for the small print. */
  readonly limits: string
}

/** What Prometheus measured during an incident. Undefined unless its times are known, and it ended after `since`. */
function measuredCostOf(
  reported: Incident,
  budget: Budget,
  measured: Measured,
  since: number,
): WindowShare | undefined {
  const { now, period } = budget
  const incident = asMeasured(reported, budget)
  const spells = sizeOf(incident, now)
  const end = spells.at(-1)?.to ?? 0
  const isLoggedWithTimes = incident.isLogged && spells.every(({ isTimed }) => isTimed)
  const isKnown = isLoggedWithTimes || hasExactTimes(incident) || measured.matched.has(incident.id)
  if (!isKnown || end < since || budget.unseen.some(({ id }) => id === incident.id)) return undefined
  if (incident.counts !== 'yes') return { seconds: 0, share: 0, text: 'nothing' }
  const bad = Math.max(0, Math.round(countsDuring(measured.counted, spells).bad))
  return shareOfWindow({ bad, seconds: toNumber(spentInGaps(spells, measured.gaps, period)) }, end, budget, measured)
}

function unreportedBurnsIn(budget: Budget, span: TimeSpan): UnreportedBurn[] {
  const { measured, slo } = budget
  if (!measured) return []
  return measured.burns.flatMap((burn) => {
    if (overlapOf(burn, span) === 0) return []
    const cost = shareOfWindow({ bad: burn.bad, seconds: 0 }, burn.to, budget, measured)
    const isUnreported = cost && cost.share >= SMALLEST_BURN && !incidentOfBurn(burn, budget)
    return isUnreported ? { ...burn, name: slo.name, cost } : []
  })
}

export async function loadMeasurements(
  slos: readonly SloRow[],
  period: TimeSpan,
  reader: Reader,
): Promise<Measurements> {
  const connected = slos.filter(({ indicator }) => indicator)
  const to = Math.min(period.to, reader.now)
  const from = Math.max(period.from, to - MOST_DAYS * DAY_MS)
  // A cost is a share of its own window, which reaches beyond the period.
  const periodOf = ({ window }: SloRow) => {
    const margin = (windowDays(window) + 2) * DAY_MS
    const end = Math.min(reader.now, to + margin)
    return { from: Math.max(from - margin, end - 400 * DAY_MS), to: end, kind: 'rolling', text: 'then' } as const
  }
  const budgets =
    connected.length > 0 && from < to ? await tryBudgets(reader, connected, { periodOf, waitMs: WAIT_MS }) : []
  const unmeasured = budgets.filter(({ problem }) => problem)
  const limits = compact([
    unmeasured[0] &&
      `I can't list the burns of ${namesText(unmeasured.map(({ slo }) => slo.name))}. ${unmeasured[0].problem}`,
    budgets.length > unmeasured.length &&
      from > period.from &&
      `I only looked for burns since ${dateText(from, reader.clock.zone)}.`,
  ])
  return {
    costOf(incident) {
      const budget = budgets.find(({ slo }) => slo.id === incident.slo)
      return budget?.measured && measuredCostOf(incident, budget, budget.measured, from)
    },
    burns: budgets.flatMap((budget) => unreportedBurnsIn(budget, { from, to })).sort((a, b) => a.from - b.from),
    limits: limits.join(' '),
  }
}

export const burnCountText = ({ burns }: Measurements): string =>
  burns.length > 0 ? `Prometheus also shows ${plural(burns.length, 'burn')} that I have no outage for.` : ''

export function burnLines({ burns }: Measurements, clock: Clock): string[] {
  return largestBurns(burns, MOST_BURNS, ({ cost }) => cost.share).map((burn) => {
    const when = `${lengthText(burn.to - burn.from)} from ${timeText(burn.from, clock)}`
    const size = burn.isInGap ? `some time in the ${when}` : `${when} at ${percentText(errorRate(burn))}`
    return `Only in Prometheus: ${burn.name}, ${size}, which took ${burn.cost.text}`
  })
}
