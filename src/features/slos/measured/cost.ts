// What Prometheus has of an incident: its errors, the balance around it, and its share of the budget. It's all pure.

import { compact } from '../../../core/reply.ts'
import type { Counts } from '../../../core/services/prometheus.ts'
import { percentText } from '../../../lib/format/numbers.ts'
import { add, mul, type Ratio, ratio, toNumber } from '../../../lib/math/rational.ts'
import type { Incident } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { countedBetween, countedLength } from '../../../values/hours/counted.ts'
import { HOUR_MS } from '../../../values/time.ts'
import type { TimeSpan } from '../../../values/types.ts'
import { countedSpan, countsDuring, overlapOf, SCRAPE_MS, sumOf } from '../../prometheus/counts.ts'
import { lengthOf, type Spell, sizeOf, spellOf } from '../../record/size.ts'
import type { Budget } from '../budget.ts'
import { asMeasured, partsIn, spentInGaps } from '../ledger.ts'
import { isCalendar, objectiveUntil, periodAt, targetAsRatio, withSchedule } from '../objective.ts'
import { spanAround } from './match.ts'
import { countsRequests, type Measured } from './measure.ts'
import { countsText, coveredText } from './text.ts'

const timedSpells = (incidents: readonly Incident[], now: Ms): Spell[] =>
  incidents.flatMap((each) => sizeOf(each, now)).filter(({ isTimed }) => isTimed)

/** A burn up to this long belongs to any outage that overlaps it. */
const SHORT_BURN_MS = 4 * HOUR_MS

/** The incident that overlaps a burn, a logged one first. A short outage during a slow burn doesn't account for that. */
export function incidentOfBurn(burn: TimeSpan, budget: Budget): Incident | undefined {
  const fitting = budget.incidents.filter((incident) => {
    const spells = incident.counts === 'yes' ? timedSpells([asMeasured(incident, budget)], budget.now) : []
    const overlaps = spells.some(({ from, to }) => from < burn.to && to >= burn.from)
    return overlaps && burn.to - burn.from <= Math.max(SHORT_BURN_MS, 2 * lengthOf(spells))
  })
  return fitting.find(({ isLogged }) => isLogged) ?? fitting[0]
}

/** When all of an outage's errors had been scraped. After missed scrapes, that's the first step which has them. */
export function scrapedBy(end: Ms, { steps }: Measured): Ms {
  const catchingUp = steps.find(({ since, to }) => since !== undefined && since < end && end < to)
  return Math.max(end + SCRAPE_MS, catchingUp?.to ?? 0)
}

/** What was spent before an outage began, or by its end. The step with that moment is a part of the outage. */
export function measuredUntil(
  at: Ms,
  edge: 'start' | 'end',
  incidents: readonly Incident[],
  { period, now, measured }: Budget & { readonly measured: Measured },
): Ratio {
  const steps = measured.counted.filter((step) =>
    edge === 'start' ? step.to <= at : countedSpan(step).from < at + SCRAPE_MS,
  )
  const spells = partsIn(timedSpells(incidents, now), [{ from: period.from, to: at }])
  const bad = Math.max(0, Math.round(sumOf(steps).bad))
  return add(mul(ratio(bad), measured.secondsEach), spentInGaps(spells, measured.gaps, period))
}

/** Gives a spell the impact that Prometheus shows for its time. It stays as it is if the data has a gap then, or no unusual errors. */
export function atMeasuredImpact(spell: Spell, { steps, gaps, allowedRate }: Measured): Spell {
  if (!spell.isTimed || partsIn([spell], gaps).length > 0) return spell
  const { bad, total } = countsDuring(steps, [spell])
  if (total < 1 || bad <= allowedRate * total) return spell
  return { ...spell, share: `${Math.round(Math.min(bad, total))}/${Math.round(total)}` }
}

/** What Prometheus has for the time of some incidents. */
type MeasuredErrors =
  /** They have no time of day. */
  | { readonly kind: 'untimed' }
  | { readonly kind: 'gap' }
  /** Scrapes were missed and the counters ran on, so their errors are only known together with others. */
  | { readonly kind: 'unscraped' }
  | { readonly kind: 'nothing' }
  | ({ readonly kind: 'errors' } & Counts)

/** What Prometheus shows for the time of some incidents: their errors, nothing unusual, or why it can't tell. */
export function measuredErrorsOf(incidents: readonly Incident[], measured: Measured, now: Ms): MeasuredErrors {
  const { steps, gaps, burns, allowedRate } = measured
  const around = incidents.flatMap((each) =>
    each.phases.map((phase) => ({ ...spellOf(phase), ...(phase.kind === 'timed' && spanAround(phase, each, now)) })),
  )
  if (around.some(({ isTimed }) => !isTimed)) return { kind: 'untimed' }
  if (partsIn(around, gaps).length > 0) return { kind: 'gap' }
  const spells = timedSpells(incidents, now)
  if (partsIn(spells, measured.unscraped).length > 0) return { kind: 'unscraped' }
  const counts = countsDuring(steps, spells)
  const bad = Math.max(0, Math.round(counts.bad))
  const total = Math.max(bad, Math.round(counts.total))
  const mayBeBurn = burns.some((burn) => around.some((spell) => overlapOf(spell, burn) > 0))
  return mayBeBurn || bad > allowedRate * total ? { kind: 'errors', bad, total } : { kind: 'nothing' }
}

/** Says whose figures a cost goes by. */
export function measuredErrorsText(
  sight: MeasuredErrors,
  measured: Measured,
  { isExact }: { readonly isExact: boolean },
): string {
  switch (sight.kind) {
    case 'untimed':
      return "It has no time of day, so I can't find it in Prometheus. Tell me when it began."
    case 'gap':
      return 'Prometheus has a gap then, so that part is an estimate.'
    case 'unscraped':
      return "Prometheus missed its scrapes then, so I can't tell these errors from the others of that gap."
    case 'nothing':
      return 'Prometheus shows nothing unusual then, so it may have failed in front of the service.'
    case 'errors':
      return compact(["That's going by Prometheus", isExact && ` (${countsText(measured, sight)})`, '.']).join('')
  }
}

export interface WindowShare {
  readonly seconds: number
  readonly share: number
  /** Such as "14% of the budget for the 3 days with data". */
  readonly text: string
}

/**
 * What errors cost in the window that ended with them, without working out its whole budget. Undefined if it has no data.
 * @param spent the errors that were counted, and the seconds that are estimated for gaps
 * @param measured has the steps of that whole window
 */
export function shareOfWindow(
  spent: { readonly bad: number; readonly seconds: number },
  end: Ms,
  { slo, now }: Budget,
  measured: Measured,
): WindowShare | undefined {
  const at = Math.round(Math.min(end, now))
  // An outage that ends at midnight doesn't touch the next month.
  const last = Temporal.Instant.fromEpochMilliseconds(isCalendar(slo.window) ? at - 1 : at)
  const window = withSchedule(slo, periodAt(slo, last), now)
  const allowedRate = 1 - toNumber(targetAsRatio(objectiveUntil(slo, window.to, now).target))
  let total = 0
  let coveredMs = 0
  for (const step of measured.counted) {
    const overlap = overlapOf(step, window)
    if (overlap > 0) total += step.total
    coveredMs += overlap
  }
  if (total === 0 || allowedRate === 0) return undefined
  const aheadMs = countedBetween(Math.min(now, window.to), window.to, window.schedule)
  const whole = countsRequests(measured) ? countedLength(window) / 1000 : total + spent.seconds + aheadMs / 1000
  const secondsEach = countsRequests(measured) ? (whole * coveredMs) / (coveredMs + aheadMs) / total : 1
  const seconds = spent.bad * secondsEach + spent.seconds
  const share = seconds / (allowedRate * whole)
  const coverage = { coveredMs, passedMs: countedLength(window) - aheadMs }
  return { seconds, share, text: `${percentText(share)} of the budget${coveredText({ measured: coverage })}` }
}
