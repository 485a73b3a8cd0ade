// The words for a measured budget: its numbers, where they come from, what's missing from them, and the working.

import { workingBlocks } from '../../../budgets/replies/working.ts'
import { type Block, compact } from '../../../core/reply.ts'
import type { Step, TimeSpan } from '../../../core/services/prometheus.ts'
import {
  aboutText,
  achievedText,
  countText,
  durationText,
  percentText,
  plural,
  shareText,
} from '../../../format/numbers.ts'
import { div, ratio, sign, sub, toNumber } from '../../../math/rational.ts'
import { holdsDeploys } from '../../../prometheus/burns.ts'
import { countedSpan, findDataGaps, SCRAPE_MS } from '../../../prometheus/gaps.ts'
import { isBucket, queriesOf, STEP_MS } from '../../../prometheus/indicator.ts'
import { overlapOf, sumOf } from '../../../prometheus/steps.ts'
import { countedTimeAssumed } from '../../../slos/hours/text.ts'
import { targetAsRatio } from '../../../slos/objective.ts'
import type { Ms } from '../../../store/schema.ts'
import { countedLength, maintenanceIn } from '../../../values/hours/counted.ts'
import { DAY_MS, HOUR_MS } from '../../../values/time.ts'
import { timeText } from '../../../values/time-text.ts'
import type { Incident } from '../../store/slos.ts'
import { amountText } from './amounts.ts'
import { matchText } from './burn-text.ts'
import { tookText } from './incident.ts'
import type { SloPeriod, SloStatus } from './ledger.ts'
import {
  allowedErrorRate,
  countsRequests,
  elapsedLength,
  elapsedSpan,
  incidentSpan,
  isMeasured,
  isPace,
  isUnmatched,
  type MeasuredStatus,
  measuredImpact,
  partlyCovered,
  shareSpentBy,
  spentDuringGaps,
  withIncidents,
  withoutPlannedWork,
} from './measured.ts'
import { mayLieInGap, placedInGaps, unplacedName, unplacedOutages } from './unplaced.ts'

/** Returns the verb for bad requests, which is "were too slow" for a latency bucket and otherwise "failed". */
export const failedText = ({ measured: { indicator } }: MeasuredStatus): string =>
  isBucket(indicator.selector) ? 'were too slow' : 'failed'

/** Words what Prometheus counted, as in "1,204 of 3.1 million requests failed" or "12 minutes of downtime". */
export function countsText(status: MeasuredStatus, bad: number, total: number): string {
  if (!countsRequests(status)) return bad === 0 ? 'no downtime' : `${aboutText(ratio(bad))} of downtime`
  const all = total.toLocaleString('en', { maximumSignificantDigits: 3, notation: 'compact', compactDisplay: 'long' })
  return `${bad === 0 ? 'none' : countText(bad)} of ${total < 1e6 ? plural(total, 'request') : `${all} requests`} ${failedText(status)}`
}

/** Follows "the budget" in a cost, if that's only the budget of a part of its window. It has a space before it. */
export function coveredText(covered: Ms | undefined): string {
  if (covered === undefined) return ''
  const unit = [DAY_MS, HOUR_MS].find((each) => covered > 2 * each) ?? STEP_MS
  return ` for the ${tookText(Math.max(1, Math.round(covered / unit)) * unit)} with data`
}

/** Says how much of the window has data, as in "only 9 days of data" or "data for 99.5% of the window". */
export function coverageText(status: MeasuredStatus): string {
  const { coveredRatio } = status.measured
  const elapsed = elapsedLength(status)
  const covered = coveredRatio * elapsed
  if (elapsed - covered < STEP_MS) return 'data for the whole window'
  if (coveredRatio >= 0.9) return `data for ${Math.floor(coveredRatio * 1000) / 10}% of the window`
  return `only ${tookText(covered > 5 * DAY_MS ? Math.round(covered / DAY_MS) * DAY_MS : covered)} of data`
}

export const periodText = (status: SloStatus): string =>
  `${status.period.text}${isPace(status) ? ', at the pace so far' : ''}`

/** What's wrong with a service right now. A sentence needs the verb, and a list leaves it out. */
export interface Trouble {
  readonly verb: 'is' | 'has had'
  readonly what: string
  /** Prometheus only shows silence, which may be a broken scrape as well as a dead service. */
  readonly isSilence?: true
}

export const BURNING: Trouble = { verb: 'is', what: 'burning its budget fast right now' }

export function measuredTrouble(status: MeasuredStatus): Trouble | undefined {
  const { period, clock } = status
  const now = clock.now.epochMilliseconds
  if (period.to < now) return undefined
  const trouble = troubleAt(status, now)
  const window = trouble && maintenanceIn({ ...period, from: now - 7 * DAY_MS, to: now }).find(({ to }) => to === now)
  // Trouble in a maintenance window only counts if it was there before.
  return window && !troubleAt(status, window.from) ? undefined : trouble
}

function troubleAt(status: MeasuredStatus, now: Ms): Trouble | undefined {
  const { period, clock } = status
  const steps = status.measured.steps.filter(({ from }) => from < now)
  const stopped = findDataGaps(steps, { from: period.from, to: now }).find(({ to }) => to === now)
  if (stopped) return { verb: 'has had', what: `no data since ${timeText(stopped.from, clock)}`, isSilence: true }
  const latest = steps.filter(({ to }) => to > now - STEP_MS)
  // A dead service gets no requests and so counts no errors, which would look healthy.
  const silent = steps.findLastIndex(({ total }) => total > 0)
  const before = steps.slice(0, silent + 1)
  if (sumOf(latest).total === 0 && before.every(({ total }, at) => total > 0 || at === 0))
    return { verb: 'has had', what: `no requests since ${timeText(before.at(-1)?.to ?? now, clock)}`, isSilence: true }
  const counted = withoutPlannedWork(latest, status)
  // The last steps are still half healthy while a burn is young.
  const recent = compact([sumOf(counted), counted.at(-1)?.rateNow])
  return recent.some((counts) => holdsDeploys(counts, allowedErrorRate(status))) ? BURNING : undefined
}

/**
 * Says what's wrong right now that the budget doesn't show, such as "has had no data since 14:02". The text goes after
 * the SLO's name.
 */
export function troubleText(status: MeasuredStatus): string | undefined {
  const trouble = measuredTrouble(status)
  return trouble && `${trouble.verb} ${trouble.what}`
}

/** Gaps in the middle of the data for which nothing is logged, the longest first. The service may have been dead. */
export function unloggedGaps(status: MeasuredStatus, steps = status.measured.steps): readonly TimeSpan[] {
  const now = status.clock.now.epochMilliseconds
  return findDataGaps(steps, { from: steps[0]?.from ?? 0, to: steps.at(-1)?.to ?? 0 })
    .filter((gap) => countedLength({ ...status.period, ...gap }) > SCRAPE_MS)
    .filter((gap) => !status.incidents.some((each) => overlapOf(incidentSpan(each, now), gap) > 0))
    .sort((a, b) => b.to - b.from - (a.to - a.from))
}

/** Says how much more the outages that may lie in a gap can have cost. Empty without any. */
function unplacedText(status: MeasuredStatus): string {
  const outages = unplacedOutages(status)
  if (!outages[0]) return ''
  const more = sub(
    withIncidents(
      status,
      placedInGaps(status).toSorted((a, b) => a.startsAt - b.startsAt),
    ).spent,
    status.spent,
  )
  return `If ${unplacedName(outages)} was during a gap in the data, it took up to another ${amountText(status, more)}.`
}

export function gapsText([gap, ...others]: readonly TimeSpan[], status: MeasuredStatus): string {
  const unplaced = unplacedText(status)
  if (!gap) return unplaced
  const more = others.length > 0 ? ` and in ${plural(others.length, 'other gap')}` : ''
  const counted = `Nothing was counted for ${tookText(gap.to - gap.from)} from ${timeText(gap.from, status.clock)}${more}`
  return unplaced ? `${counted}. ${unplaced}` : `${counted}, so log it if that was an outage.`
}

/**
 * Quotes Sloth's or Pyrra's own figure and explains why it differs from ours. If the two are close, the figure is only
 * quoted for an SLO that we read as an error ratio.
 */
export function recordedFigureText(status: MeasuredStatus): string {
  const {
    indicator: { origin, kind },
    recordedFigure,
  } = status.measured
  if (!origin || recordedFigure === undefined) return ''
  const ours = toNumber(div(status.spent, status.budget))
  const says = `${origin.tool} says ${percentText(recordedFigure)} is spent`
  if (Math.abs(recordedFigure - ours) < 0.03) return kind === 'ratio' ? `${says}.` : ''
  const byCounters = sumOf(status.measured.steps).bad * toNumber(div(status.measured.secondsEach, status.budget))
  const isLogged = Math.abs(recordedFigure - byCounters) < 0.03
  const why = isLogged
    ? "it doesn't know what you've logged"
    : kind === 'ratio'
      ? 'it adds up the window in its own way'
      : origin.tool === 'Sloth'
        ? 'it weighs quiet and busy minutes the same'
        : 'it estimates the counts with increase()'
  return `${says} and I say ${percentText(ours)}, because ${why}.`
}

/** Where the numbers come from, and how much of the window they cover. */
export function sourceText(status: MeasuredStatus): string {
  const { indicator, estimated, supposed } = status.measured
  const from = indicator.kind === 'ratio' ? `${indicator.origin?.tool}'s error ratio in Prometheus` : 'Prometheus'
  return [
    `That's from ${from}, with ${coverageText(status)}.`,
    status.measured.counted.some(({ isRough }) => isRough) &&
      "I couldn't read all burns sample by sample, so errors may be a few percent low if pods restarted.",
    sign(estimated) > 0 && `I added an estimated ${amountText(status, estimated)} for incidents at times without data.`,
    sign(supposed) !== 0 &&
      `I ${sign(supposed) > 0 ? 'added' : 'took off'} ${amountText(status, supposed)} for the what-if, at average traffic.`,
  ]
    .filter(Boolean)
    .join(' ')
}

/** Whether Prometheus only has the sum of a longer time without scrapes for an incident. That's the most that it cost. */
export function isUnscraped(status: SloPeriod, incident: Incident): boolean {
  const span = incidentSpan(incident, status.clock.now.epochMilliseconds)
  const isAround = (step: Step): boolean => step.since !== undefined && overlapOf(countedSpan(step), span) > 0
  return isMeasured(status) && status.measured.counted.some(isAround) && !measuredImpact(status, incident)
}

/** Follows an estimate for a gap, with a space before it. A stored 100% doesn't show whether anybody said so. */
export const ifAllFailedText = (incidents: readonly Incident[]): string =>
  incidents.some(({ share }) => share === '1/1') ? ' if everything failed' : ''

function describeImpact(status: SloPeriod, incident: Incident): { readonly text: string; readonly isCounted?: true } {
  if (!isMeasured(status) || (incident.number === 0 && !incident.clocked)) return { text: '' }
  if (!incident.clocked && mayLieInGap(incident, status))
    return { text: "It may have been during a gap in Prometheus' data, so tell me when it began." }
  if (!incident.clocked) return { text: "It has no time of day, so it doesn't change what Prometheus measured." }
  if (incident.planned) return { text: 'I leave that time out of what Prometheus measured.' }
  if (overlapOf(incidentSpan(incident, status.clock.now.epochMilliseconds), elapsedSpan(status)) === 0)
    return { text: '' }
  const estimated = spentDuringGaps({ ...status, incidents: [incident] }, status.measured.blind)
  if (sign(estimated) > 0)
    return {
      text: `Prometheus has a gap then, for which I estimate ${amountText(status, estimated)}${ifAllFailedText([incident])}.`,
    }
  if (isUnscraped(status, incident))
    return {
      text: `Prometheus has a gap then, but the counters ran on, so it spent at most ${percentText(shareSpentBy(status, incident))} of the budget${coveredText(partlyCovered(status, incident.endsAt ?? undefined))}.`,
      isCounted: true,
    }
  if (isUnmatched(incident)) return { text: matchText(incident.read?.match, incident, status.slo, status.clock) }
  const impact = measuredImpact(status, incident)
  if (!impact) return { text: "Prometheus can't tell what failed at exactly that time, so it adds nothing." }
  if (impact.share <= allowedErrorRate(status))
    return {
      text: 'Prometheus shows nothing unusual then, so it adds nothing. The failure may have been in front of the service.',
    }
  return {
    text: `In Prometheus, ${countsRequests(status) ? '' : 'it has '}${countsText(status, impact.badEvents, impact.totalEvents)}, which spent ${percentText(impact.spentRatio)} of the budget${coveredText(impact.covered)}.`,
    isCounted: true,
  }
}

/** What Prometheus saw of an incident, as a sentence. Empty if the SLO isn't measured. */
export const impactText = (status: SloPeriod, incident: Incident): string => describeImpact(status, incident).text

/** Like `impactText`, but only if Prometheus counted failures during the incident. */
export function countedImpactText(status: SloPeriod, incident: Incident): string | undefined {
  const { text, isCounted } = describeImpact(status, incident)
  return isCounted && text
}

export function measuredWorking(status: MeasuredStatus): Block[] {
  const { target, budget, spent, left, availability, measured } = status
  const { bad, total, indicator, estimated, supposed } = measured
  const estimates = [estimated, supposed].filter((each) => sign(each) !== 0).map(durationText)
  const formula =
    countsRequests(status) && sign(budget) > 0
      ? [
          `spent = ${countText(bad)} / ${countText(total)} / (1 − ${target}%)${estimates.map((each) => ` + ${each} / ${durationText(budget)}`).join('')} = ${shareText(div(spent, budget))}`,
        ]
      : [
          `budget = (1 − ${target}%) of the time that is known = ${durationText(budget)}`,
          `left = ${durationText(budget)} − ${durationText(spent)} = ${durationText(left)}`,
        ]
  return workingBlocks({
    formula: [...formula, `availability = ${achievedText(availability, targetAsRatio(target))}`],
    assumes: [
      countsRequests(status)
        ? 'I add up these queries at a step of 5 minutes, add what new or returning series counted before they were scraped, and count burns again from raw samples'
        : 'I add up this query at a step of 5 minutes, and all series weigh the same',
      "a logged incident only counts where there's no data",
      'planned work is left out',
      ...countedTimeAssumed(status.period),
    ],
    sources: ['workbook-slo'],
  }).toSpliced(1, 0, { kind: 'code', text: queriesOf(indicator).join('\n') })
}
