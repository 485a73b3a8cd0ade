// Turns a phase of schema 29, whether it's exact or has ranges, into one of the record.

import { fractionOf } from '../../../lib/math/rational.ts'
import type { Fraction } from '../../record.ts'
import type { Ms } from '../../schema.ts'
import type { Phase, Range, Share } from '../ranges.ts'
import { DAY_MS, type OldFacts, type OldPhase, type OldRange } from './old.ts'

/** When something was told, and in which zone. */
export interface Then {
  readonly at: Ms
  readonly zone: string
}

const stated = <T>(value: T): Range<T> => ({ low: value, high: value, isStated: true })

export const ANY_SHARE: Share = { low: '0/1', high: '1/1', isStated: false }

/** Noon of that day, or the time of its report if that's earlier on the same day. */
export function noonOf(day: string | undefined, { at, zone }: Then): Ms {
  const today = Temporal.Instant.fromEpochMilliseconds(at).toZonedDateTimeISO(zone).toPlainDate()
  const date = day === undefined ? today : Temporal.PlainDate.from(day)
  const noon = date.toZonedDateTime({ timeZone: zone, plainTime: '12:00' }).epochMilliseconds
  return date.equals(today) ? Math.min(noon, at) : noon
}

/** @param lastSign when somebody last said that it's running */
export function exactPhase({ startsAt, endsAt, clocked, share: fraction, shareOf }: OldPhase, lastSign: Ms): Phase {
  const share = { ...stated(fraction), ...(shareOf && { of: shareOf }) }
  if (!clocked && endsAt !== null) return { kind: 'untimed', day: startsAt, length: stated(endsAt - startsAt), share }
  const end = endsAt === null ? { low: Math.max(startsAt, lastSign), high: null, isStated: false } : stated(endsAt)
  return { kind: 'timed', start: stated(startsAt), end, isRunning: endsAt === null, share }
}

function shareOf({ percent, shares, isEstimate, guessed = [] }: OldRange): Share {
  if (percent === undefined && !shares) return ANY_SHARE
  const [low = 0, high = 100] = shares ?? [percent, percent]
  return {
    low: fractionOf(low / 100),
    high: fractionOf(high / 100),
    isStated: !isEstimate && !guessed.includes('percent'),
  }
}

export function toldShare(share: OldFacts['share']): Share {
  if (!share) return ANY_SHARE
  return { ...shareOf({ percent: share.percent ?? 100 }), ...(share.of && { of: share.of }) }
}

/** Nobody has said how long it was, so its most never gets a bound. */
export function unboundedPhase(then: Then, percent?: number): Phase {
  const share = percent === undefined ? ANY_SHARE : shareOf({ percent })
  return { kind: 'untimed', day: then.at, length: { low: 0, high: null, isStated: false }, share }
}

function untimedPhase(range: OldRange, seconds: number, then: Then): Phase {
  const { day, from, shortest, guessed = [] } = range
  const isStated = !guessed.includes('seconds')
  const least = shortest ?? (isStated ? seconds : 0)
  const length = { low: Math.round(1000 * least), high: Math.round(1000 * seconds), isStated }
  return { kind: 'untimed', day: day === undefined && from ? from : noonOf(day, then), length, share: shareOf(range) }
}

function timedPhase(range: OldRange, then: Then): Phase {
  const { earliest, from, to, settlesAt, began, guessed = [] } = range
  const lastSign = range.lastSign ?? to ?? Math.max(from ?? 0, then.at)
  // A single sign of trouble stood for a minute.
  const low = earliest ?? from ?? (to ?? lastSign) - 60_000
  // These times only placed a length as early as it could be.
  const isPlaced = began !== undefined && began[0] < began[1]
  const isStartStated = from !== undefined && !isPlaced && !guessed.includes('from')
  const start = { low, high: from ?? lastSign, isStated: isStartStated }
  const end = {
    low: lastSign,
    high: to ? (settlesAt ?? to) : null,
    isStated: Boolean(to) && !settlesAt && !guessed.includes('to'),
  }
  return { kind: 'timed', start, end, isRunning: false, share: shareOf(range) }
}

export const rangedPhase = (range: OldRange, then: Then): Phase =>
  range.seconds === undefined ? timedPhase(range, then) : untimedPhase(range, range.seconds, then)

export function extentOf(phases: readonly Phase[]): { readonly startsAt: Ms; readonly endsAt: Ms | null } {
  const spans = phases.map((phase) => {
    if (phase.kind === 'untimed') return { from: phase.day, to: phase.day + (phase.length.high ?? phase.length.low) }
    return { from: phase.start.low, to: phase.isRunning ? Infinity : (phase.end.high ?? phase.end.low + DAY_MS) }
  })
  const endsAt = Math.max(...spans.map(({ to }) => to))
  return { startsAt: Math.min(...spans.map(({ from }) => from)), endsAt: endsAt === Infinity ? null : endsAt }
}

export function shareAsNumber(share: Fraction): number {
  const [part = 1, whole = 1] = share.split('/').map(Number)
  return part / whole
}

/** Its longest length times its largest share. */
export function mostMsOf(phases: readonly Phase[]): Ms {
  const costs = phases.map((phase) => {
    const length = phase.kind === 'timed' ? (phase.end.high ?? Infinity) - phase.start.low : phase.length.high
    return length === null || length === Infinity ? Infinity : length * shareAsNumber(phase.share.high)
  })
  return Math.floor(costs.reduce((total, each) => total + each, 0))
}
