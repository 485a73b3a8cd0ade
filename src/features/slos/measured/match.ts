// Finds the burn or the gap that an unconfirmed outage was, and gives the outage its times. It's all pure.
//
// A dead service counts no errors. So a match never ends an outage at a gap in the data, or well before the last sign of trouble.

import type { Step } from '../../../core/services/prometheus.ts'
import type { Incident, Phase, TimedPhase } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { DAY_MS, HOUR_MS } from '../../../values/time.ts'
import type { TimeSpan } from '../../../values/types.ts'
import { type Burn, isFastBurn } from '../../prometheus/burns.ts'
import { findDataGaps, overlapOf, sumOf } from '../../prometheus/counts.ts'
import { STEP_MS } from '../../prometheus/indicator.ts'
import { impactOf, phasesBetween, startingAt } from '../../record/phases.ts'
import { isRunning, type Sized, spellOf } from '../../record/size.ts'

/** How far people's times may lag behind the counters, or run ahead of them. */
export const LAG_MS = 10 * 60_000
/** How long a burn may go on before anybody notices. */
const UNNOTICED_MS = 30 * 60_000
/** Errors only show at the next scrape, so this much calm at the end of the data is no recovery. */
const UNSCRAPED_MS = 2 * 60_000
/** A reading has the times at which people noticed the trouble and the recovery. Each may have come this much earlier. */
const NOTICING_MS = 20 * 60_000
/** An outage whose start nobody has stated may have begun this long before its first report. */
const UNREPORTED_MS = 3 * HOUR_MS

/** What Prometheus has around some outages. */
export interface Evidence {
  readonly steps: readonly Step[]
  readonly burns: readonly Burn[]
  readonly allowedRate: number
  /** What the steps were read for. */
  readonly span: TimeSpan
  readonly now: Ms
}

/** Without `toldBy`, its times are taken as a person has stated them. */
export type Reported = Sized & Partial<Pick<Incident, 'toldBy'>>

/** Whether only a language model has read this outage from chat, so that its times are rough. */
const isReadByModel = ({ toldBy, isLogged }: Reported): boolean => toldBy === 'model' && !isLogged

/** Whether it has a start and an end. */
export const hasBothTimes = ({ phases }: Reported): boolean =>
  phases.every((phase) => phase.kind === 'timed' && !phase.lacksStart && phase.ending === 'known')

/** Whether a person has stated its start and its end, so that no burn replaces them. */
export const hasExactTimes = (outage: Reported): boolean => hasBothTimes(outage) && !isReadByModel(outage)

/** Where to look for a phase in the data. It has a margin at an edge that nobody saw, so it's never a single moment. */
export function spanAround(phase: TimedPhase, { isLogged = false }: Sized, now: Ms): TimeSpan {
  const from = phase.start - (phase.lacksStart ? LAG_MS : 0)
  if (isRunning({ phases: [phase], isLogged }, now)) return { from, to: now }
  return { from, to: Math.min(now, phase.end + (phase.ending === 'known' ? 0 : LAG_MS)) }
}

/** An outage's times as people stated them. */
interface ReportedTimes {
  /** When it may have begun. */
  readonly start: TimeSpan
  /** When they're sure that there was trouble. */
  readonly sure: TimeSpan | undefined
  /** Its latest end. */
  readonly until: Ms
  readonly hasAllClear: boolean
  readonly hasExactEnd: boolean
}

/** Turns an outage's reported times into bounds: when it may have begun, when it surely failed, and its latest end. */
export function reportedTimesOf(outage: Reported): ReportedTimes {
  const first = outage.phases[0] as Phase
  const last = outage.phases.at(-1) as Phase
  if (first.kind === 'untimed' || last.kind === 'untimed') {
    // Its day stands at noon in its teller's zone, or earlier if it was reported before then.
    const { from: noon, to } = spellOf(first)
    const start = { from: noon - DAY_MS / 2, to: noon + DAY_MS / 2 }
    return { start, sure: undefined, until: to + DAY_MS / 2, hasAllClear: true, hasExactEnd: false }
  }
  const lag = isReadByModel(outage) ? NOTICING_MS : 0
  const hasEnd = last.ending === 'known'
  return {
    start: { from: first.start - (first.lacksStart ? UNREPORTED_MS : lag), to: first.start },
    sure: { from: first.start, to: Math.max(last.start, last.end - (hasEnd ? lag : 0)) },
    until: hasEnd ? last.end : Infinity,
    hasAllClear: last.ending !== 'none',
    hasExactEnd: hasEnd && !isReadByModel(outage),
  }
}

/** The gaps between the first step and the last. */
export const innerGaps = (steps: readonly Step[]): readonly TimeSpan[] =>
  findDataGaps(steps, { from: steps[0]?.from ?? 0, to: steps.at(-1)?.to ?? 0 })

/** The percentage that failed, to two digits. */
export const failedPercent = ({ bad, total }: Burn): number => Number(((100 * bad) / total).toPrecision(2))

const timeBetween = (a: TimeSpan, b: TimeSpan): Ms => Math.max(0, a.from - b.to, b.from - a.to)

/** Whether a burn began around an outage's reported start, and lies near the time in which people saw trouble. */
export const burnFits = (burn: Burn, { start, sure }: ReportedTimes): boolean =>
  !burn.isResumed &&
  burn.from >= start.from - UNNOTICED_MS &&
  burn.from <= start.to + LAG_MS &&
  (!sure || timeBetween(burn, sure) <= LAG_MS)

/** People's lengths are rough, but a burn that is this many times as long is another outage. */
const MOST_TIMES_LONGER = 10

/** Whether a burn lasted from half to ten times as long as an outage without a time of day, which nothing else ties to it. */
function fitsLength({ from, to }: Burn, { phases: [first] }: Reported): boolean {
  if (first?.kind !== 'untimed' || first.length === null) return true
  return 2 * (to - from) >= first.length && to - from <= MOST_TIMES_LONGER * first.length
}

export const fittingBurns = (outage: Reported, { burns }: Pick<Evidence, 'burns'>): Burn[] =>
  burns.filter((burn) => !burn.isInGap && burnFits(burn, reportedTimesOf(outage)) && fitsLength(burn, outage))

/** Whether the service may have been dead after a burn: it had no data, or no requests right away. */
function isSilentAfter(burn: Burn, { until }: ReportedTimes, { steps, span }: Evidence): boolean {
  const answering = steps.filter(({ total }) => total > 0)
  const isBefore = (end: Ms) => (gap: TimeSpan) => gap.to > burn.to && gap.from < end
  const latest = Math.min(until, burn.to + 2 * HOUR_MS)
  return (
    findDataGaps(answering, span).some(isBefore(burn.to + LAG_MS)) || findDataGaps(steps, span).some(isBefore(latest))
  )
}

/** Whether a burn that stopped in the last ten minutes may be going on. It takes five calm minutes since the last sign to end it, or two with an all-clear. */
function isStillBurning(burn: Burn, { sure, hasAllClear }: ReportedTimes, { steps, now }: Evidence): boolean {
  const latest = steps.at(-1)?.to ?? 0
  const hasRecovered = latest - Math.max(burn.to, sure?.to ?? 0) > STEP_MS
  if (now - burn.to >= LAG_MS) return false
  const isCalmTooShort = latest - burn.to < UNSCRAPED_MS
  return isCalmTooShort || !(hasAllClear || hasRecovered)
}

/** Whether an outage can have ended when the data came back: nothing burns then, and nobody saw trouble later. */
function isOverBy(backAt: Ms, { sure }: ReportedTimes, { steps, allowedRate }: Evidence): boolean {
  const after = steps.filter(({ from }) => from >= backAt && from < backAt + LAG_MS)
  const isCalm = sumOf(after).total > 0 && !after.some((step) => isFastBurn(step, allowedRate))
  return isCalm && (sure?.to ?? 0) <= backAt + LAG_MS
}

const phaseAt = ({ from, to }: TimeSpan, share: Phase['share']): TimedPhase => ({
  kind: 'timed',
  start: from,
  end: to,
  ending: 'known',
  share,
})

/** The phases of an outage that went on after its burn. If a gap follows and people gave no later sign, it ends when the data is back. */
function phasesAfterBurn(
  burn: Burn,
  phases: readonly TimedPhase[],
  reported: ReportedTimes,
  evidence: Evidence,
): TimedPhase[] {
  const last = phases.at(-1) as TimedPhase
  const gap = findDataGaps(evidence.steps, evidence.span).find(
    (each) => each.to > burn.to && each.from < burn.to + LAG_MS,
  )
  if (gap && !reported.hasExactEnd && isOverBy(gap.to, reported, evidence))
    return [phaseAt({ from: burn.to, to: gap.to }, last.share)]
  const rest = phasesBetween(phases, burn.to, Infinity)
  return rest.length > 0 || last.ending === 'known' ? rest : [{ ...startingAt(last, burn.to), end: burn.to }]
}

/** The burn as a phase, and what people reported of the time after it if the outage may have gone on. */
function phasesWithBurn(
  burn: Burn,
  phases: readonly Phase[],
  reported: ReportedTimes,
  evidence: Evidence,
): Phase[] | undefined {
  const ofBurn = phaseAt(burn, impactOf({ percent: failedPercent(burn) }))
  const goesOn = isSilentAfter(burn, reported, evidence) || (reported.sure?.to ?? 0) > burn.to + LAG_MS
  if (!goesOn) return [isStillBurning(burn, reported, evidence) ? { ...ofBurn, ending: 'none' } : ofBurn]
  if (!phases.every((phase) => phase.kind === 'timed')) return undefined
  return [ofBurn, ...phasesAfterBurn(burn, phases, reported, evidence)]
}

/** Whether a gap agrees with all that people said of an outage's times. */
function gapFits(gap: TimeSpan, reported: ReportedTimes, evidence: Evidence): boolean {
  const { start, until } = reported
  const begins = gap.from >= start.from - LAG_MS && gap.from <= start.to + LAG_MS
  return begins && gap.to <= until + LAG_MS && isOverBy(gap.to, reported, evidence)
}

/** The phase with the times that people left open taken from the one gap that fits. */
function phaseInGap(
  phase: TimedPhase,
  reported: ReportedTimes,
  others: readonly TimeSpan[],
  evidence: Evidence,
): Phase | undefined {
  const fitting = innerGaps(evidence.steps).filter((gap) => gapFits(gap, reported, evidence))
  const [gap] = fitting
  if (!gap || fitting.length > 1 || others.some((each) => overlapOf(each, gap) > 0)) return undefined
  const from = reported.start.from === phase.start ? phase.start : gap.from
  const to = reported.hasExactEnd ? phase.end : gap.to
  return from < to ? phaseAt({ from, to }, phase.share) : undefined
}

/** The times of the outages other than this one, whose burns and gaps it can't take. */
export const takenTimes = (incidents: readonly Incident[], id: string | undefined): TimeSpan[] =>
  incidents
    .filter((each) => each.id !== id && each.counts === 'yes' && hasBothTimes(each))
    .flatMap(({ phases }) => phases.map(spellOf))

/**
 * An outage's phases going by the one burn or gap that fits. Undefined if there's none, or several.
 * @param others the times of the SLO's other outages, whose burns aren't taken
 */
export function matchPhases(outage: Reported, others: readonly TimeSpan[], evidence: Evidence): Phase[] | undefined {
  const { phases } = outage
  const reported = reportedTimesOf(outage)
  const fitting = fittingBurns(outage, evidence)
  const [burn] = fitting
  if (!burn) {
    const [phase] = phases
    const inGap = phases.length === 1 && phase?.kind === 'timed' && phaseInGap(phase, reported, others, evidence)
    return inGap ? [inGap] : undefined
  }
  if (fitting.length > 1 || others.some((other) => overlapOf(other, burn) > 0)) return undefined
  // It may have begun in a gap, and nobody knows what failed in one between the burn's edges.
  const before = { from: Math.min(reported.start.from, burn.from), to: burn.to }
  if (findDataGaps(evidence.steps, evidence.span).some((gap) => overlapOf(gap, before) > 0)) return undefined
  return phasesWithBurn(burn, phases, reported, evidence)
}

/** The unconfirmed incidents whose open times Prometheus settles, with those times, by their ids. */
export function matchAll(incidents: readonly Incident[], evidence: Evidence): Map<string, Incident> {
  const matched = new Map<string, Incident>()
  for (const incident of incidents.filter(
    (each) => each.counts === 'yes' && !each.isLogged && !hasExactTimes(each),
  )) {
    const phases = matchPhases(incident, takenTimes(incidents, incident.id), evidence)
    if (phases) matched.set(incident.id, { ...incident, phases })
  }
  return matched
}
