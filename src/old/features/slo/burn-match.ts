// Finds the burn that an outage from chat was, and gives the outage that burn's times and share. It's all pure.
//
// A dead service counts no errors. So a match never ends an outage at a gap in the data, or well before chat's last sign of trouble.

import {
  type DatedPhase,
  lacksEnd,
  RUNNING_MS,
  settledBy,
  type ToldPhase,
} from '../../../assistant/talk/reading/told-phase.ts'
import type { Step, TimeSpan } from '../../../core/services/prometheus.ts'
import { type Burn, findBurns, isFastBurn } from '../../../prometheus/burns.ts'
import { floorTo } from '../../../prometheus/chunks.ts'
import { findDataGaps } from '../../../prometheus/gaps.ts'
import { STEP_MS } from '../../../prometheus/indicator.ts'
import { overlapOf, sumOf } from '../../../prometheus/steps.ts'
import type { Ms } from '../../../store/schema.ts'
import { HOUR_MS } from '../../../values/time.ts'
import type { BurnMatch } from '../../store/slos.ts'
import { gapBetween, LEEWAY_MS } from './same-outage.ts'

/** How far people's times may lag behind the counters, or run ahead of them. */
const LAG_MS = 10 * 60_000
/** Errors only show at the next scrape, so this much calm at the end of the data is no recovery. */
const UNSCRAPED_MS = 2 * 60_000
/** A question has a button for each. */
const MOST_OFFERED = 3

/** A part of an outage without a recovery in it, as chat tells it. */
interface Stretch {
  readonly phases: readonly ToldPhase[]
  /** When it may have begun. */
  readonly start: TimeSpan
  /** When chat is sure that there was trouble. */
  readonly sure: TimeSpan | undefined
  /** From its earliest start to its latest end. */
  readonly reach: TimeSpan
  /** Its length was told, and not its end. */
  readonly isLength: boolean
}

function stretchOf(phases: readonly DatedPhase[], zone: string, now: Ms): Stretch {
  const first = phases[0] as DatedPhase
  const last = phases.at(-1) as DatedPhase
  const midnight = (later: number): Ms =>
    Temporal.PlainDate.from(first.day).add({ days: later }).toZonedDateTime(zone).epochMilliseconds
  const lastSign = last.lastSign ?? last.to ?? last.from
  const [earliest, latest] = first.began ?? [
    first.earliest ?? first.from ?? midnight(0),
    first.from ?? last.to ?? midnight(1),
  ]
  const isLength = (last.began ?? last.seconds) !== undefined
  const longest = 1000 * (last.seconds ?? 0) || (last.to ?? 0) - (first.from ?? 0)
  const end = isLength ? latest + longest : (last.to ?? Math.max(latest, (lastSign ?? 0) + RUNNING_MS))
  const isSure = !isLength && first.from !== undefined && lastSign !== undefined && lastSign >= first.from
  return {
    phases,
    start: { from: earliest, to: latest },
    sure: isSure ? { from: latest, to: lastSign } : undefined,
    reach: { from: earliest, to: Math.min(end, now) },
    isLength,
  }
}

function stretchesOf(told: readonly DatedPhase[], zone: string, now: Ms): Stretch[] {
  const groups: DatedPhase[][] = []
  for (const each of told) {
    const phase = { ...settledBy(each, now), day: each.day }
    const group = groups.at(-1)
    if (group && group.at(-1)?.to === phase.from) group.push(phase)
    else groups.push([phase])
  }
  return groups.map((group) => stretchOf(group, zone, now))
}

/** All the time in which an outage may have run. */
export function toldSpan(told: readonly DatedPhase[], zone: string, now: Ms): TimeSpan {
  const reaches = stretchesOf(told, zone, now).map(({ reach }) => reach)
  return { from: Math.min(...reaches.map(({ from }) => from)), to: Math.max(...reaches.map(({ to }) => to)) }
}

const fits = (burn: Burn, { start, sure }: Stretch): boolean =>
  !burn.isResumed &&
  burn.from >= start.from - LEEWAY_MS &&
  burn.from <= start.to + LAG_MS &&
  (!sure || gapBetween(burn, sure) <= LAG_MS)

/** What Prometheus has around an outage. */
export interface Evidence {
  readonly steps: readonly Step[]
  /** The span that the steps were read for. */
  readonly span: TimeSpan
  /** The share that may fail, 0.001 for 99.9%. */
  readonly allowed: number
  /** The times of the SLO's other outages. Their burns are only taken on a member's word. */
  readonly others: readonly TimeSpan[]
  readonly zone: string
  readonly now: Ms
}

/** The time after a burn in which the service may have been dead: it had no data, or no requests right away. */
function silenceAfter(burn: Burn, until: Ms, { steps, span }: Evidence): TimeSpan | undefined {
  const answering = steps.filter(({ total }) => total > 0)
  const isWithin = (end: Ms) => (gap: TimeSpan) => gap.to > burn.to && gap.from < end
  return (
    findDataGaps(answering, span).find(isWithin(burn.to + LAG_MS)) ?? findDataGaps(steps, span).find(isWithin(until))
  )
}

/** Whether chat gives no end, or only a range for it. */
const hasOpenEnd = (phase: ToldPhase): boolean => lacksEnd(phase) || phase.lastSign !== undefined

/** Whether an outage can have ended when the data came back: nothing burns then, and chat saw no trouble later. */
function isOverBy(backAt: Ms, { sure }: Stretch, { steps, allowed }: Evidence): boolean {
  const after = steps.filter(({ from }) => from >= backAt && from < backAt + LAG_MS)
  const isCalm = sumOf(after).total > 0 && !after.some((step) => isFastBurn(step, allowed))
  return isCalm && (sure?.to ?? 0) <= backAt + LAG_MS
}

/** Only what chat says of a phase's share. */
function withoutTimes(phase: ToldPhase): ToldPhase {
  const { percent, shares, isEstimate, guessed } = phase
  return { percent, shares, isEstimate, ...(guessed?.includes('percent') && { guessed: ['percent'] }) }
}

/** Chat's phases from a burn's end on, or none if the outage ends with that burn. */
function restAfter(burn: Burn, stretch: Stretch, first: Burn, evidence: Evidence): ToldPhase[] {
  const silence = silenceAfter(burn, stretch.reach.to, evidence)
  if (!silence && (stretch.sure?.to ?? 0) <= burn.to + LAG_MS) return []
  const phases = stretch.isLength ? stretch.phases.map((each) => placedAt(first.from, each, evidence)) : stretch.phases
  const [next, ...later] = phases.filter(({ to }) => (to ?? Infinity) > burn.to)
  // Chat thinks that it was over by then, but nothing shows that until the data is back.
  const backAt = silence && silence.to < evidence.span.to ? silence.to : undefined
  const isOver = backAt !== undefined && !later[0] && isOverBy(backAt, stretch, evidence)
  const { earliest, began, shortest, seconds, reportedAt, ...rest }: ToldPhase = next ?? {
    ...phases.at(-1),
    to: backAt,
  }
  if (isOver && (!next || hasOpenEnd(next))) return [{ ...withoutTimes(rest), from: burn.to, to: backAt }]
  const lastSign = Math.max(burn.to, rest.lastSign ?? (next?.to || 0))
  return [{ ...rest, from: burn.to, lastSign: lastSign === rest.to ? undefined : lastSign }, ...later]
}

/** A phase whose length was told, once its start is known. */
function placedAt(from: Ms, phase: ToldPhase, { now }: Evidence): ToldPhase {
  const longest = 1000 * (phase.seconds ?? 0) || (phase.to ?? 0) - (phase.from ?? 0)
  const shortest = phase.lastSign ? phase.lastSign - (phase.from ?? 0) : 1000 * (phase.shortest ?? longest / 1000)
  return { ...phase, from, lastSign: Math.min(now, from + shortest), to: Math.min(now, from + longest) }
}

function phaseOf({ from, to, bad, total }: Burn): ToldPhase {
  return { from, to, percent: Number(((100 * bad) / total).toPrecision(2)) }
}

/** Up to five healthy minutes only end an outage if chat says that it's over too. They count from chat's last sign of trouble. */
function isStillBurning(burn: Burn, { phases, sure }: Stretch, { steps, now }: Evidence): boolean {
  const latest = steps.at(-1)?.to ?? 0
  const isLatest = burn.to + UNSCRAPED_MS > latest
  const hasRecovered = latest - Math.max(burn.to, sure?.to ?? 0) > STEP_MS
  return now - burn.to < LAG_MS && (isLatest || (lacksEnd(phases.at(-1) as ToldPhase) && !hasRecovered))
}

/** The outage's phases with these burns in place of what chat says of their time. A stretch without a burn stays as it was told. */
function phasesWith(burns: readonly Burn[], stretches: readonly Stretch[], evidence: Evidence): ToldPhase[] {
  const nearest = (burn: Burn): Stretch | undefined =>
    stretches.toSorted((a, b) => gapBetween(burn, a.reach) - gapBetween(burn, b.reach))[0]
  const phases = burns.map(phaseOf)
  for (const stretch of stretches) {
    const own = burns.filter((burn) => nearest(burn) === stretch || gapBetween(burn, stretch.reach) === 0)
    const [first, last] = [own[0], own.at(-1)]
    phases.push(...(first && last ? restAfter(last, stretch, first, evidence) : stretch.phases))
  }
  phases.sort((a, b) => (a.from ?? 0) - (b.from ?? 0))
  const [burn, last] = [burns.at(-1) as Burn, phases.at(-1) as ToldPhase]
  if (last.from !== burn.from || !isStillBurning(burn, stretches.at(-1) as Stretch, evidence)) return phases
  // Whole steps, so that the record changes once in five minutes and not with every question.
  return phases.with(-1, { ...last, to: null, lastSign: Math.max(burn.from, floorTo(burn.to, STEP_MS)) })
}

/** The burns to take without asking: one for each stretch at most, and none that is another outage's. */
function certainBurns(burns: readonly Burn[], stretches: readonly Stretch[], { others }: Evidence): Burn[] {
  const fitting = burns.filter((burn) => stretches.some((stretch) => fits(burn, stretch)))
  const isDoubtful =
    stretches.some((stretch) => fitting.filter((burn) => fits(burn, stretch)).length > 1) ||
    fitting.some((burn) => others.some((other) => other.from < burn.to && burn.from < other.to))
  return isDoubtful ? [] : fitting
}

/** The burns that fit, or else those within an hour. Of many, it's the largest. */
function offeredBurns(burns: readonly Burn[], stretches: readonly Stretch[]): Burn[] {
  const fitting = burns.filter((burn) => stretches.some((stretch) => fits(burn, stretch)))
  const near = burns.filter((burn) => stretches.some(({ reach }) => gapBetween(burn, reach) <= HOUR_MS))
  const largest = (fitting[0] ? fitting : near).toSorted((a, b) => b.bad - a.bad).slice(0, MOST_OFFERED)
  return burns.filter((burn) => largest.includes(burn))
}

/** A start that is vaguer than this says too little about which gap it was. */
const PLACED_WITHIN_MS = 3 * HOUR_MS

/** Whether a gap agrees with all that chat says of an outage's times. */
function fitsGap(gap: TimeSpan, stretch: Stretch, evidence: Evidence): boolean {
  const { start, reach, phases, isLength } = stretch
  const phase = phases[0] as ToldPhase
  const begins = gap.from >= start.from - LAG_MS && gap.from <= start.to + LAG_MS
  if (!begins || start.to - start.from > PLACED_WITHIN_MS || !isOverBy(gap.to, stretch, evidence)) return false
  if (!isLength) return lacksEnd(phase) || gap.to <= reach.to + LAG_MS
  const { lastSign = 0, to = 0 } = placedAt(gap.from, phase, evidence)
  return gap.to >= lastSign - LAG_MS && gap.to <= (to ?? 0) + LAG_MS
}

/** An outage of one phase, with the times that chat leaves open taken from the gap in which its service was dead. */
function phaseInGap([stretch, other]: readonly Stretch[], evidence: Evidence): ToldPhase | undefined {
  const [phase, second] = stretch?.phases ?? []
  if (!stretch || other || !phase || second) return undefined
  const { steps, others } = evidence
  const gaps = findDataGaps(steps, { from: steps[0]?.from ?? 0, to: steps.at(-1)?.to ?? 0 })
  const [gap, rival] = gaps.filter((each) => fitsGap(each, stretch, evidence))
  if (!gap || rival || others.some((each) => overlapOf(each, gap) > 0)) return undefined
  const hasStart = stretch.start.from === stretch.start.to
  const hasEnd = stretch.isLength ? hasStart : !hasOpenEnd(phase)
  if (hasStart && hasEnd) return undefined
  const from = hasStart ? stretch.start.from : gap.from
  const to = hasEnd ? (phase.to ?? gap.to) : gap.to
  return from < to ? { ...withoutTimes(phase), from, to } : undefined
}

export interface Matched extends Pick<BurnMatch, 'found' | 'burns'> {
  /** The outage's new phases, if a burn or the times of a gap were taken. */
  readonly phases?: readonly ToldPhase[]
}

const stored = ({ from, to, bad, total }: Burn): BurnMatch['burns'][number] => ({
  from,
  to,
  bad: Math.round(bad),
  total: Math.round(total),
})

/**
 * Matches an outage with the burns around it, however small.
 * @param picked the starts of the burns that a member has said it was
 */
export function matchOutageToBurns(
  told: readonly DatedPhase[],
  picked: readonly Ms[] | undefined,
  evidence: Evidence,
): Matched {
  const { steps, span, allowed, zone, now } = evidence
  const stretches = stretchesOf(told, zone, now)
  const whole = toldSpan(told, zone, now)
  const all = findBurns(steps, allowed)
  const burns = all.filter(({ isInGap }) => !isInGap)
  const blind = [...findDataGaps(steps, span), ...all.filter(({ isInGap }) => isInGap)]
  const hasGap = (from: Ms, to: Ms): boolean => blind.some((gap) => gap.from < to && from < gap.to)

  const taken = picked
    ? burns.filter((burn) => picked.some((from) => gapBetween(burn, { from, to: from }) <= STEP_MS))
    : certainBurns(burns, stretches, evidence)
  const [first, last] = [taken[0], taken.at(-1)]
  if (first && last) {
    // It may have begun in a gap, unless a member says that it didn't. Nobody knows what failed in one between its edges.
    if (hasGap(picked ? first.from : Math.min(whole.from, first.from), last.to)) return { found: 'no-data', burns: [] }
    return { found: 'burn', burns: taken.map(stored), phases: phasesWith(taken, stretches, evidence) }
  }
  const mayBeBurn = picked || burns.some((burn) => stretches.some((stretch) => fits(burn, stretch)))
  const inGap = mayBeBurn ? undefined : phaseInGap(stretches, evidence)
  if (inGap) return { found: 'no-data', burns: [], phases: [inGap] }
  const offered = offeredBurns(burns, stretches).map(stored)
  if (offered[0]) return { found: 'choice', burns: offered }
  // A long time without scrapes thins its errors out, so that they make no burn.
  const isUnscraped = steps.some(({ since, from }) => since !== undefined && since < whole.to && whole.from < from)
  return { found: isUnscraped || hasGap(whole.from, whole.to) ? 'no-data' : 'nothing', burns: [] }
}
