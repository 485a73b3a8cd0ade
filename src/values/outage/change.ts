// Changes an outage. Follow-ups, what-ifs and corrections of the ledger all go through `applyChange`.

import { omitUndefined } from '../../lib/omit-undefined.ts'
import { readDay } from '../day.ts'
import { exact } from '../scan/numbers.ts'
import { DAY_MS, dateTimeText, isAbsolute, lengthAsTyped, localOf, rangeText, readRange, readTime } from '../time.ts'
import type { Clock } from '../types.ts'
import { valuesIn } from '../values.ts'
import type { Outage, OutageChange } from './types.ts'

/** The same outage so many times over. */
export const repeatOutage = ({ seconds, percent, times = 1 }: Outage, count: number): Outage =>
  omitUndefined({ seconds: (seconds / times) * count, percent, times: count === 1 ? undefined : count })

/** If its zone was only assumed, its new times have none either. */
const rewritten = (outage: Outage, isAssumed: boolean): Outage =>
  isAssumed && outage.from !== undefined && !outage.running
    ? { ...outage, written: `${dateTimeText(outage.from, 'UTC')} for ${lengthAsTyped(outage.seconds)}` }
    : outage

/** The outage with another length. It keeps its start, unless no calendar has its end. */
export const withDuration = ({ running, written, from, ...outage }: Outage, seconds: number): Outage =>
  rewritten(
    { ...outage, seconds: exact(seconds), ...(from !== undefined && seconds < 1e9 && { from }) },
    written !== undefined,
  )

/** The change that gives another outage the times and the impact of this one. */
export const changeTo = ({ from, seconds, day, percent, of, planned }: Outage): OutageChange => ({
  ...omitUndefined({ percent, of, planned }),
  ...(from === undefined
    ? omitUndefined({ seconds, day })
    : { start: rangeText({ from, to: from + 1000 * seconds }) }),
})

/** Throws a Refusal for a time that can't be read. The length of the result may be zero or less. */
export function applyChange(outage: Outage, change: OutageChange, clock: Clock): Outage {
  const {
    percent = outage.percent,
    of = outage.of,
    planned = outage.planned,
    startBy = 0,
    endBy = 0,
    factor = 1,
  } = change
  const moved = withTimes(outage, change, { ...clock, zone: outage.zone ?? clock.zone })
  const seconds = (change.seconds ?? moved.seconds) * factor + endBy - startBy
  const keepsEnd = change.seconds === undefined && endBy === 0 && factor === 1
  // "20 minutes, until 15:00" counts back from the end.
  const shift = change.end && !change.start ? moved.seconds - seconds : startBy
  const next = omitUndefined({
    ...(keepsEnd ? { ...moved, seconds } : withDuration(moved, seconds)),
    from: moved.from === undefined ? undefined : moved.from + Math.round(shift * 1000),
    percent,
    of,
    planned: planned || undefined,
  })
  // If no time was given and the start stays, how the times were written still holds.
  if (moved === outage && shift === 0) return next
  const givenTimes = valuesIn(change.start ?? change.at ?? change.end ?? '')
  const getsLocalTime = outage.from === undefined && !givenTimes.every(isAbsolute)
  const isZoneGuessed = outage.written !== undefined || (getsLocalTime && clock.isAssumed === true)
  return rewritten(next, isZoneGuessed)
}

/** Gives an outage the times and the day that a change names. Returns the same object if it names none. */
function withTimes(outage: Outage, { start, end, at, day }: OutageChange, clock: Clock): Outage {
  const { from, seconds } = outage
  const placed = (begins: number, to?: number): Outage => ({
    ...withDuration(outage, to === undefined ? seconds : (to - begins) / 1000),
    from: begins,
    day: localOf(begins, clock.zone).toPlainDate().toString(),
  })
  const [first] = valuesIn(start ?? at ?? '')
  const [last] = valuesIn(end ?? '')
  const hints = { day: day ?? (from === undefined ? outage.day : undefined), near: from }
  const over = from === undefined ? undefined : from + seconds * 1000
  if (first?.kind === 'range') {
    const range = readRange(first.parts ?? {}, clock, hints)
    return placed(range.from, range.to)
  }
  const begins = first && readTime(first.parts ?? {}, clock, hints)
  if (last) {
    const to = readTime(last.parts ?? {}, clock, { ...hints, near: over })
    // A new end keeps the start. If there's none, the start is counted back from the end by the length.
    return placed(begins ?? from ?? to - seconds * 1000, to)
  }
  if (begins !== undefined) {
    if (outage.running) return { ...placed(begins, over), running: true }
    // A new start keeps the end, unless it moves the whole outage.
    // It moves with "at", or if the new start is past the old end, or would make it over 12 hours longer.
    const moves =
      at !== undefined || over === undefined || begins >= over || over - begins > seconds * 1000 + DAY_MS / 2
    return placed(begins, moves ? undefined : over)
  }
  if (day === undefined) return outage
  const date = readDay(day, clock)
  if (from === undefined) return { ...outage, day: date.toString() }
  // Only the day changes, so the outage keeps its time of day.
  const same = date.toZonedDateTime({ timeZone: clock.zone, plainTime: localOf(from, clock.zone).toPlainTime() })
  return outage.running ? { ...placed(same.epochMilliseconds, over), running: true } : placed(same.epochMilliseconds)
}
