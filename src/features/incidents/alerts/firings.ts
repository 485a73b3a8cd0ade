// Turns an SLO's stored alerts into outages and their phases. It's all pure, so the order in which they arrived can't matter.

import type { TimedPhase } from '../../../store/record.ts'
import type { AlertRow, Ms } from '../../../store/schema.ts'
import { MOST_PHASES } from '../../../values/outage/types.ts'
import { HOUR_MS } from '../../../values/time.ts'
import { impactOf } from '../../record/phases.ts'
import { FIRING_MS } from '../../record/size.ts'

/** Alerts that come this close are one outage. */
export const GAP_MS = HOUR_MS / 2
/** Alertmanager repeats an alert every four hours by default. So one that was silent for longer had stopped firing. */
const REPEATED_MS = 4 * HOUR_MS + GAP_MS
/** An alert may arrive in the instant in which it begins, and still has to have a phase. */
const SHORTEST_MS = 1000
/** A webhook takes up to this long to arrive. So a sign that comes no later only tells that the alert has begun. */
const DELIVERY_MS = 20_000

/** An impact of 100%, in an alert's hundredths of a percent. */
export const FULL_IMPACT = 10_000

/** The time in which an alert fired, up to its end or else its last sign. */
export interface Firing extends Pick<AlertRow, 'id' | 'outage' | 'impact'> {
  readonly from: Ms
  readonly to: Ms
  readonly ending: TimedPhase['ending']
}

const isOnlyResolve = ({ startsAt, endsAt }: AlertRow): boolean => endsAt === startsAt

/**
 * How an alert without a resolve of its own has ended, going by what came next under its key. Alertmanager sends no resolve for a short
 * flap or in a silence, and only shows that by a new start.
 */
function endBefore(next: AlertRow | undefined, { startsAt, at }: AlertRow): Pick<Firing, 'to' | 'ending'> {
  if (next && (isOnlyResolve(next) || next.startsAt - at <= REPEATED_MS))
    return { to: next.startsAt, ending: 'known' }
  return { to: Math.max(at, startsAt + SHORTEST_MS), ending: next ? 'unknown' : 'none' }
}

/** Turns the rows of one alert, in order, into the times in which it fired. */
function firingsOfKey(rows: readonly AlertRow[]): Firing[] {
  const firings: Firing[] = []
  let resolvedAt = 0
  for (const [at, row] of rows.entries()) {
    const { id, outage, impact, startsAt, endsAt } = row
    if (isOnlyResolve(row)) continue
    resolvedAt = Math.max(resolvedAt, endsAt ?? 0)
    // Two replicas of Prometheus give one alert two starts, and only one of those gets the resolve.
    const end = resolvedAt > startsAt ? { to: resolvedAt, ending: 'known' as const } : endBefore(rows[at + 1], row)
    firings.push({ id, outage, impact, from: startsAt, ...end })
  }
  return firings
}

/** Turns stored alerts into the times in which each fired, in the order of their starts. */
export function firingsOf(rows: readonly AlertRow[]): Firing[] {
  const inOrder = rows.toSorted((a, b) => a.startsAt - b.startsAt)
  const byKey = Map.groupBy(inOrder, ({ key }) => key)
  return [...byKey.values()].flatMap(firingsOfKey).sort((a, b) => a.from - b.from)
}

/** The end of a phase without a resolve. One that was only seen to begin has no length, which the gate takes for too long. */
export const seenUntil = (start: Ms, lastSign: Ms): Ms => (lastSign - start < DELIVERY_MS ? start : lastSign)

/** The latest end or sign. */
export const lastOf = (firings: readonly Firing[]): Ms => firings.reduce((last, { to }) => Math.max(last, to), 0)

/** Until when those without a resolve are running. Undefined if all are over. */
export function firingUntil(firings: readonly Firing[]): Ms | undefined {
  const open = firings.filter(({ ending }) => ending === 'none')
  return open.length > 0 ? lastOf(open) + FIRING_MS : undefined
}

/**
 * Groups firings, in order, into outages. A new one begins after a long gap, or once there's no phase left for another flap, so that no
 * gap counts.
 */
export function outagesOf(firings: readonly Firing[]): Firing[][] {
  const outages: Firing[][] = []
  let runsUntil = -Infinity
  let lastSeen = -Infinity
  let flaps = 0
  for (const firing of firings) {
    if (firing.from > lastSeen) flaps++
    if (firing.from > runsUntil + GAP_MS || flaps > MOST_PHASES) {
      outages.push([])
      runsUntil = -Infinity
      flaps = 1
    }
    outages.at(-1)?.push(firing)
    lastSeen = Math.max(lastSeen, firing.to)
    runsUntil = Math.max(runsUntil, firingUntil([firing]) ?? firing.to)
  }
  return outages
}

/** An unknown impact may be larger than any but the full one. */
const UNKNOWN_IMPACT = FULL_IMPACT - 0.5

interface Stretch {
  readonly from: Ms
  readonly to: Ms
  readonly impact: number
}

/** The times in which any alert fired, each at the largest impact: 10% for 14:00-14:30 and 50% for 14:20-14:40 give a cut at 14:20. */
function stretchesOf(firings: readonly Firing[]): Stretch[] {
  const edges = [...new Set(firings.flatMap(({ from, to }) => [from, to]))].sort((a, b) => a - b)
  const indexOf = new Map(edges.map((edge, at) => [edge, at]))
  const impacts = new Float32Array(edges.length)
  const weighed = firings.map(({ from, to, impact }) => ({ from, to, impact: impact ?? UNKNOWN_IMPACT }))
  for (const { from, to, impact } of weighed.sort((a, b) => a.impact - b.impact)) {
    impacts.fill(impact, indexOf.get(from), indexOf.get(to))
  }
  const stepIndexes = [...impacts.keys()].filter((at) => impacts[at] !== impacts[at - 1])
  return stepIndexes.flatMap((at, nth) => {
    const impact = impacts[at]
    return impact ? { from: edges[at] as Ms, to: edges[stepIndexes[nth + 1] as number] as Ms, impact } : []
  })
}

/** Joins the stretches that lie closest together, each at its larger impact, until `most` are left. */
function coarsened(stretches: readonly Stretch[], most: number): Stretch[] {
  const gaps = stretches.map(({ from }, at) => ({ at, length: from - (stretches[at - 1]?.to ?? 0) }))
  const widest = gaps.sort((a, b) => b.length - a.length).slice(0, most)
  const cuts = widest.map(({ at }) => at).sort((a, b) => a - b)
  return cuts.map((cut, nth) =>
    stretches
      .slice(cut, cuts[nth + 1])
      .reduce((all, { to, impact }) => ({ from: all.from, to, impact: Math.max(all.impact, impact) })),
  )
}

/** The phases of one outage. The time between two alerts is a gap, and counts for nothing. */
export function phasesOf(firings: readonly Firing[], most: number = MOST_PHASES): TimedPhase[] {
  const stretches = coarsened(stretchesOf(firings), most)
  const beforeGaps = stretches.filter(({ to }, at) => to !== stretches[at + 1]?.from)
  const unresolved = firings.filter(({ ending }) => ending !== 'known')
  const unended = new Set(unresolved.map((firing) => beforeGaps.find(({ to }) => to >= firing.to)))
  const until = firingUntil(firings) ?? 0
  return stretches.map((stretch, at) => {
    const { from: start, to: end, impact } = stretch
    const share = impact === UNKNOWN_IMPACT ? null : impactOf({ percent: impact / 100 })
    const phase = {
      kind: 'timed',
      start,
      end: seenUntil(start, end),
      share,
    } as const
    if (at === stretches.length - 1 && until > end) return { ...phase, ending: 'none', firingUntil: until }
    return unended.has(stretch) ? { ...phase, ending: 'unknown' } : { ...phase, end, ending: 'known' }
  })
}
