// Finds the days, times, lengths and shares of a statement that an outage's figures don't show, whichever rule has read those.

import type { Clock, ScannedValue } from '../../core/read/values.ts'
import { unlessRefused } from '../../core/refusal.ts'
import { readPhaseList } from '../../incidents/correct.ts'
import { readInstant } from '../../incidents/instants.ts'
import { endOf } from '../../record/phases.ts'
import { isRunning, lengthOf, sizeOf, startOf } from '../../record/size.ts'
import type { Figures } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { monthOf } from '../../values/day.ts'
import { words } from '../../values/scan/words.ts'
import { DAY_MS, localOf } from '../../values/time.ts'
import { isShare, isTimed, valuesIn, withoutDenied } from '../../values/values.ts'
import { pastDayOf } from './told-day.ts'
import { failedPercent, percentOf, statedPercent } from './told-share.ts'

const MINUTE_MS = 60_000

/** The times that people have stated, in order. */
export const statedTimes = ({ phases }: Figures): Ms[] =>
  phases.flatMap((phase) => {
    if (phase.kind === 'untimed') return []
    return [...(phase.start.isStated ? [phase.start.high] : []), ...(phase.end.isStated ? [endOf(phase)] : [])]
  })

/** The instants of a time of day or a range, on the day that puts them nearest to `near`. */
export function instantsOf({ kind, text }: ScannedValue, near: Ms, clock: Clock): Ms[] {
  const read = (): Ms[] =>
    kind === 'time'
      ? [readInstant(text, 'when', near, clock)]
      : statedTimes({ phases: readPhaseList(text, undefined, clock, near, near), failed: null, counts: 'yes' })
  return unlessRefused(read) ?? []
}

/** Its day and its half of the day are values of their own. */
function showsTime(value: ScannedValue, figures: Figures, clock: Clock): boolean {
  const instants = instantsOf(value, startOf(figures), clock)
  const isShown = (at: Ms): boolean =>
    statedTimes(figures).some((edge) => Math.abs(edge - at) % (DAY_MS / 2) < MINUTE_MS)
  return instants.length > 0 && instants.every(isShown)
}

function showsLength({ value }: ScannedValue, figures: Figures, { now }: Clock): boolean {
  const spells = sizeOf(figures, 'seen', now.epochMilliseconds)
  const lengths = [lengthOf(spells), ...spells.map(({ from, to }) => to - from)]
  return lengths.some((length) => Math.abs(length - 1000 * value) < MINUTE_MS)
}

/** The rules for outages know more wordings for the share that was fine, so the rest of a share counts too. */
function showsShare(value: ScannedValue, stated: string, { phases }: Figures): boolean {
  const meant = [failedPercent(value, stated), 100 - percentOf(value)]
  return phases.some(({ share }) => share.isStated && meant.some((it) => Math.abs(it - statedPercent(share)) < 0.5))
}

function showsDay(day: Temporal.PlainDate, figures: Figures, { zone, now }: Clock): boolean {
  const times = [startOf(figures), ...statedTimes(figures), ...(isRunning(figures) ? [now.epochMilliseconds] : [])]
  return times.some((at) => localOf(at, zone).toPlainDate().equals(day))
}

/** "The 18th" beside "from March" isn't the latest 18th. */
function showsMonth({ text }: ScannedValue, figures: Figures, { zone }: Clock): boolean {
  const month = monthOf(words(text).at(-1) ?? '')
  return !month || month === localOf(startOf(figures), zone).month
}

function isShown(value: ScannedValue, stated: string, figures: Figures, clock: Clock): boolean {
  const day = pastDayOf(value, stated, clock)
  if (day && !showsDay(day, figures, clock)) return false
  // No count begins with a zero, so "05-04" and "0402" are a day or a time that the scanner hasn't understood.
  if (value.kind === 'number') return !/^0\d/.test(value.text)
  if (value.kind === 'period') return showsMonth(value, figures, clock)
  if (isShare(value)) return showsShare(value, stated, figures)
  if (value.kind === 'length') return showsLength(value, figures, clock)
  return !isTimed(value) || showsTime(value, figures, clock)
}

/** A correction may name the old values too, so `all` has the figures before it and after it. */
export function unplacedValues(stated: string, all: readonly Figures[], clock: Clock): ScannedValue[] {
  const totals = all.map((figures) => lengthOf(sizeOf(figures, 'seen', clock.now.epochMilliseconds)))
  const isDifference = ({ kind, value }: ScannedValue): boolean =>
    kind === 'length' && Math.max(...totals) - Math.min(...totals) === 1000 * value
  // A length of days or seconds is mostly a setting's.
  const mayBeOfOutage = (value: ScannedValue): boolean =>
    value.kind === 'length'
      ? value.value >= 60 && value.value < DAY_MS / 1000
      : !isShare(value) || (value.value > 0 && value.value <= 1)
  return valuesIn(withoutDenied(stated)).filter(
    (value) =>
      mayBeOfOutage(value) && !isDifference(value) && !all.some((figures) => isShown(value, stated, figures, clock)),
  )
}
