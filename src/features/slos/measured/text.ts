// Words what Prometheus measured: the counts, how much data they rest on, and what's wrong right now.

import { compact } from '../../../core/reply.ts'
import type { Counts } from '../../../core/services/prometheus.ts'
import { aboutText, countText, percentText, plural } from '../../../lib/format/numbers.ts'
import { div, ratio, sign, toNumber } from '../../../lib/math/rational.ts'
import { countedLength } from '../../../values/hours/counted.ts'
import { DAY_MS, HOUR_MS, lengthAsTyped } from '../../../values/time.ts'
import { isoText, timeText } from '../../../values/time-text.ts'
import type { Clock, TimeSpan } from '../../../values/types.ts'
import type { Burn } from '../../prometheus/burns.ts'
import { overlapOf, SCRAPE_MS, sumOf } from '../../prometheus/counts.ts'
import { isBucket, STEP_MS } from '../../prometheus/indicator.ts'
import { lengthText } from '../../record/describe.ts'
import type { Budget } from '../budget.ts'
import { failedPercent, innerGaps } from './match.ts'
import { countsRequests, type Measured, measuredSpells } from './measure.ts'
import { burnRateNow, type Trouble } from './trouble.ts'

/** Such as "1,204 of 3.1 million requests failed" or "12 minutes of downtime". */
export function countsText(measured: Pick<Measured, 'indicator'>, { bad, total }: Counts): string {
  if (!countsRequests(measured)) return bad === 0 ? 'no downtime' : `${aboutText(ratio(bad))} of downtime`
  const millions = total.toLocaleString('en', {
    maximumSignificantDigits: 3,
    notation: 'compact',
    compactDisplay: 'long',
  })
  const all = total < 1e6 ? plural(total, 'request') : `${millions} requests`
  return `${bad === 0 ? 'none' : countText(bad)} of ${all} ${isBucket(measured.indicator.selector) ? 'were too slow' : 'failed'}`
}

type Coverage = Pick<Measured, 'coveredMs' | 'passedMs'>

/** Less missing time than this changes no figure that is shown by much. */
const NEARLY_ALL = 0.95

/** Such as " for the 3 days with data", to follow "the budget" in a cost. Empty if nearly all of the window has data. */
export function coveredText({ measured }: { readonly measured?: Coverage | undefined }): string {
  if (!measured || measured.coveredMs >= NEARLY_ALL * measured.passedMs) return ''
  const { coveredMs } = measured
  const unit = [DAY_MS, HOUR_MS].find((each) => coveredMs > 2 * each) ?? STEP_MS
  return ` for the ${lengthText(Math.max(1, Math.round(coveredMs / unit)) * unit)} with data`
}

/** Such as "only 9 days of data" or "data for 99.5% of the window". */
export function coverageText({ coveredMs, passedMs }: Measured): string {
  if (passedMs - coveredMs < STEP_MS) return 'data for the whole window'
  if (coveredMs >= 0.9 * passedMs) return `data for ${Math.floor((1000 * coveredMs) / passedMs) / 10}% of the window`
  const rounded = coveredMs > 5 * DAY_MS ? Math.round(coveredMs / DAY_MS) * DAY_MS : coveredMs
  return `only ${lengthText(rounded)} of data`
}

/** Where the figures come from, and how much of the window they cover. */
export function sourceText(measured: Measured): string {
  const { indicator, counted } = measured
  const from = indicator.kind === 'ratio' ? `${indicator.origin?.tool}'s error ratio in Prometheus` : 'Prometheus'
  const isRough = counted.some((step) => step.isRough)
  const rough = " I couldn't read all burns sample by sample, so errors may be a few percent low if pods restarted."
  return `That's from ${from}, with ${coverageText(measured)}.${isRough ? rough : ''}`
}

/** The options that give an incident a burn's times and impact. */
export function burnOptions(burn: Burn, { isRunning = false } = {}): Record<'when' | 'share', string> {
  const start = `${isoText(burn.from).slice(0, 19).replace('T', ' ').replace(/:00$/, '')} UTC`
  return {
    when: isRunning ? `since ${start}` : `${start} for ${lengthAsTyped((burn.to - burn.from) / 1000)}`,
    share: `${failedPercent(burn)}% of requests`,
  }
}

/** Such as "has had no data since 14:02", to follow the SLO's name. */
export const troubleText = (trouble: Trouble, clock: Clock): string =>
  trouble.kind === 'burning'
    ? 'is burning its budget fast right now'
    : `has had no ${trouble.lacks} since ${timeText(trouble.since, clock)}`

/** Empty unless a burn still goes faster than the SLO allows. */
export function stillBurningText(budget: Budget): string {
  const rate = burnRateNow(budget)
  if (rate <= 1) return ''
  return `${budget.slo.name} is still burning its budget, at ${Number(rate.toFixed(1))} times the rate that its SLO allows.`
}

/** The gaps in the middle of the data that no incident lies in, the longest first. The service may have been dead. */
export function unexplainedGaps(budget: Budget): TimeSpan[] {
  const { measured, period, incidents } = budget
  const spells = measuredSpells(incidents, budget)
  return innerGaps(measured?.steps ?? [])
    .filter((gap) => countedLength({ ...period, ...gap }) > SCRAPE_MS)
    .filter((gap) => !spells.some((spell) => spell.isTimed && overlapOf(spell, gap) > 0))
    .sort((a, b) => b.to - b.from - (a.to - a.from))
}

/** Asks to log the longest gap in the data if it was an outage. Empty if every gap has an incident. */
export function gapsText(budget: Budget, clock: Clock): string {
  const [gap, ...others] = unexplainedGaps(budget)
  if (!gap) return ''
  const more = others.length > 0 ? ` and in ${plural(others.length, 'other gap')}` : ''
  return `Nothing was counted for ${lengthText(gap.to - gap.from)} from ${timeText(gap.from, clock)}${more}, so log it if that was an outage.`
}

/** Figures that differ by less than this share of the budget agree. */
const AGREES_WITHIN = 0.03

/** Why Sloth's or Pyrra's own figure differs from ours, to follow "because". */
function differenceReason(measured: Measured, recorded: number, { allowed }: Budget): string {
  const byCounters = sumOf(measured.steps).bad * toNumber(div(measured.secondsEach, allowed))
  if (Math.abs(recorded - byCounters) < AGREES_WITHIN) return "it doesn't know what you've logged"
  if (measured.indicator.kind === 'ratio') return 'it adds up the window in its own way'
  return measured.indicator.origin?.tool === 'Sloth'
    ? 'it weighs quiet and busy minutes the same'
    : 'it estimates the counts with increase()'
}

/** Quotes Sloth's or Pyrra's own figure if it's far from ours, or if ours only comes from its error ratio. */
function recordedFigureText(budget: Budget): string {
  const { measured, allowed, spent } = budget
  if (measured?.recordedFigure === undefined || sign(allowed) === 0) return ''
  const { indicator, recordedFigure } = measured
  const ours = toNumber(div(spent.seen, allowed))
  const says = `${indicator.origin?.tool} says ${percentText(recordedFigure)} is spent`
  if (Math.abs(recordedFigure - ours) < AGREES_WITHIN) return indicator.kind === 'ratio' ? `${says}.` : ''
  return `${says} and I say ${percentText(ours)}, because ${differenceReason(measured, recordedFigure, budget)}.`
}

/** What a measured balance doesn't show. Empty if there's nothing. */
export const caveatsText = (budget: Budget, clock: Clock): string =>
  compact([gapsText(budget, clock), recordedFigureText(budget)]).join(' ')
