// Takes what people saw from an outage whose figures were ranges, for migrate-doubts.ts. It's all pure.
//
// A released migration never changes, so this has its own sums and words.

import { isDeepStrictEqual } from 'node:util'
import type * as Old from './ranges.ts'
import type { Figures, Fraction, Phase, Share, TimedPhase } from './record.ts'
import type { Ms } from './schema.ts'
import { shareAsNumber } from './to-record/phases.ts'

const MINUTE_MS = 60_000
/** An all-clear that came later after the last sign of trouble doesn't tell when it ended. */
const LATE_MS = 60 * MINUTE_MS

/** A stated range counts at its high end, and a model's guess is unknown. */
function seenShare({ low, high, isStated, of }: Old.Share, isLogged: boolean): Share | null {
  const isKnown = isLogged || (isStated && !(low === '0/1' && high === '1/1'))
  if (!isKnown) return null
  return of ? { value: high, of } : { value: high }
}

function seenEnd({ end: { low, high, isStated }, isRunning }: Old.TimedPhase): Pick<TimedPhase, 'end' | 'ending'> {
  if (isRunning || (high === null && !isStated)) return { end: low, ending: 'none' }
  return isStated && high !== null && high - low <= LATE_MS
    ? { end: high, ending: 'known' }
    : { end: low, ending: 'unknown' }
}

function seenPhase(phase: Old.Phase, next: Old.Phase | undefined, isAlone: boolean, isLogged: boolean): Phase {
  const share = seenShare(phase.share, isLogged)
  if (phase.kind === 'untimed') {
    const { low, high, isStated } = phase.length
    return { kind: 'untimed', day: phase.day, length: ((isStated || isLogged) && (high ?? low)) || null, share }
  }
  const seen = seenEnd(phase)
  // Only a model has put it at that time of day.
  const isGuessed = phase.isUnseen && !phase.start.isStated && !isLogged
  if (isGuessed && isAlone && seen.ending !== 'known' && !phase.isRunning)
    return { kind: 'untimed', day: phase.start.high, length: null, share }
  const start = isGuessed ? seen.end : phase.start.high
  const end = Math.max(start, next?.kind === 'timed' ? Math.min(seen.end, next.start.high) : seen.end)
  const ending = next && seen.ending === 'none' ? 'unknown' : seen.ending
  return { kind: 'timed', start, end, ending, share, ...(!phase.start.isStated && !isLogged && { lacksStart: true }) }
}

export function toSeen({ phases, failed, counts, counted = null }: Old.Figures, isLogged = false): Figures {
  const seen = phases.map((phase, at) => seenPhase(phase, phases[at + 1], phases.length === 1, isLogged))
  return { phases: seen, failed, counts, counted }
}

const startOf = (phase: Phase): Ms => (phase.kind === 'timed' ? phase.start : phase.day)
const endOf = (phase: Phase): Ms => (phase.kind === 'timed' ? phase.end : phase.day + (phase.length ?? 0))
const isOpen = (phase: Phase): boolean => phase.kind === 'timed' && phase.ending === 'none'

export const extentOf = (phases: readonly Phase[], isLogged: boolean): { startsAt: Ms; endsAt: Ms | null } => ({
  startsAt: Math.min(...phases.map(startOf)),
  endsAt: isLogged && phases.some(isOpen) ? null : Math.max(...phases.map(endOf)),
})

/** What a suggestion makes of `current`. It only changes the values that differ from its basis. */
export function merged(basis: Figures, said: Figures, current: Figures): Figures {
  const pick = <T>(old: T, suggested: T, now: T): T => (isDeepStrictEqual(old, suggested) ? now : suggested)
  function mergedPhase(phase: Phase, at: number): Phase {
    const old = basis.phases[at] as Phase
    const now = current.phases[at] as Phase
    const share = pick(old.share, phase.share, now.share)
    if (old.kind !== 'timed' || phase.kind !== 'timed' || now.kind !== 'timed')
      return { ...pick({ ...old, share }, { ...phase, share }, now), share }
    const { end, ending } = old.end === phase.end && old.ending === phase.ending ? now : phase
    const begun = old.start === phase.start ? now : phase
    return begun.start <= end ? { ...begun, end, ending, share } : phase
  }
  const areAlike = [basis, current].every(({ phases }) => phases.length === said.phases.length)
  const phases = areAlike ? said.phases.map(mergedPhase) : pick(basis.phases, said.phases, current.phases)
  const counts = said.counts === basis.counts ? 'yes' : said.counts
  return { ...current, phases, counts, failed: pick(basis.failed, said.failed, current.failed) }
}

/** Whether these figures spend more than the others, or have begun to again. */
export function costsMore(figures: Figures, other: Figures): boolean {
  if (figures.counts !== 'yes') return false
  if ((figures.failed ?? 0) > (other.failed ?? 0) || (figures.phases.some(isOpen) && !other.phases.some(isOpen)))
    return true
  const latest = Math.max(...[...figures.phases, ...other.phases].map(endOf))
  const costOf = (phase: Phase): number =>
    ((isOpen(phase) ? latest : endOf(phase)) - startOf(phase)) * shareAsNumber(phase.share?.value ?? '1/1')
  const weightOf = ({ phases }: Figures): number => phases.reduce((total, phase) => total + costOf(phase), 0)
  return weightOf(figures) > weightOf(other)
}

const percentText = (share: Fraction): string => `${Number((100 * shareAsNumber(share)).toPrecision(6))}%`
const minutesText = (length: Ms): string => `${Number((length / MINUTE_MS).toFixed(2))}`

/** Such as "2027-01-04 14:02 to 2027-01-04 14:30 (UTC) at 30%". */
export function figuresText({ phases, failed }: Figures, zone: string): string {
  const local = (at: Ms): Temporal.PlainDateTime =>
    Temporal.Instant.fromEpochMilliseconds(at).toZonedDateTimeISO(zone).toPlainDateTime()
  const time = (at: Ms): string => local(at).toString({ smallestUnit: 'minute' }).replace('T', ' ')
  function timesText(phase: Phase): string {
    if (phase.kind === 'timed')
      return `from ${time(phase.start)}${phase.ending === 'known' ? ` to ${time(phase.end)}` : ''} (${zone})`
    return `${phase.length ? `${minutesText(phase.length)} minutes ` : ''}on ${local(phase.day).toPlainDate()}`
  }
  const parts = phases.map((phase) => timesText(phase) + (phase.share ? ` at ${percentText(phase.share.value)}` : ''))
  return [...parts, ...(failed === null ? [] : [`${failed} failed events`])].join(', ')
}

/** The values that a doubt was about, such as “4:05” and “30%”. Empty for any other figures. */
export function doubtsIn({ phases }: Old.Figures): string {
  const ranges = phases.flatMap((it) => (it.kind === 'timed' ? [it.start, it.end, it.share] : [it.length, it.share]))
  return [...new Set(ranges.flatMap(({ doubt = [] }) => doubt))].map((value) => `“${value}”`).join(' and ')
}

/** The lengths and impacts that people stated as ranges, whose low ends are no longer stored. Empty if there are none. */
export function statedRangesIn({ phases }: Old.Figures): string {
  const ranges = phases.flatMap((phase) => {
    const { low, high } = phase.share
    const isRange = low !== high && seenShare(phase.share, false) !== null
    const impacts = isRange ? [`an impact of ${percentText(low)} to ${percentText(high)}`] : []
    if (phase.kind === 'timed' || !phase.length.isStated || phase.length.low === phase.length.high) return impacts
    const { low: least, high: most } = phase.length
    const length = most === null ? `at least ${minutesText(least)}` : `${minutesText(least)} to ${minutesText(most)}`
    return [`${length} minutes`, ...impacts]
  })
  return [...new Set(ranges)].join(' and ')
}
