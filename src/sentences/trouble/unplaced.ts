// Finds the days, times, lengths and impacts of a statement that an outage's figures don't show, whichever rule has read those.

import { readPhaseList } from '../../features/incidents/corrected-phases.ts'
import { readInstant } from '../../features/incidents/options.ts'
import { isRunning, lengthOf, sizeOf, startOf } from '../../features/record/size.ts'
import { unlessRefused } from '../../lib/refusal.ts'
import { cachePerObject } from '../../lib/runtime/recent.ts'
import { words } from '../../lib/search/words.ts'
import type { Figures } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { monthOf } from '../../values/day.ts'
import { readReport } from '../../values/outage/report.ts'
import { DAY_MS, isoDayOf } from '../../values/time.ts'
import type { Clock, ScannedValue } from '../../values/types.ts'
import { type Meaning, type Result, unusedValues } from '../../values/unused.ts'
import { isShare, isTimed, valuesIn, withoutDenied } from '../../values/values.ts'
import { pastDayOf } from './stated-day.ts'
import { failedPercent, percentOf, statedPercent } from './stated-impact.ts'

/** The times that people have stated, in order. */
export const statedTimes = ({ phases }: Figures): Ms[] =>
  phases.flatMap((phase) => {
    if (phase.kind === 'untimed') return []
    return [...(phase.lacksStart ? [] : [phase.start]), ...(phase.ending === 'known' ? [phase.end] : [])]
  })

/** Several questions about one message ask for the same instants, and a pasted log has hundreds. */
const knownInstants = cachePerObject((_: Clock) => new Map<string, readonly Ms[]>())

/** The instants of a time of day or a range, on the day that puts them nearest to `near`. */
export function instantsOf({ kind, text }: ScannedValue, near: Ms, clock: Clock): readonly Ms[] {
  const read = (): Ms[] =>
    kind === 'time'
      ? [readInstant(text, 'when', near, clock)]
      : statedTimes({ phases: readPhaseList(text, undefined, clock, near, near), failed: null, counts: 'yes' })
  return knownInstants(clock).getOrInsertComputed(`${kind} ${near} ${text}`, () => unlessRefused(read) ?? [])
}

/** Whether no outage would have this value. A length of days or seconds is mostly a setting's. */
function isOutOfRange(value: ScannedValue): boolean {
  if (value.kind === 'length') return value.value < 60 || value.value >= DAY_MS / 1000
  return isShare(value) && !(value.value > 0 && value.value <= 1)
}

/** The percentages that a share may stand for. The rules for outages know more wordings for what was fine, so its remainder may be one. */
function percentsOf(impact: ScannedValue, stated: string, clock: Clock): number[] {
  const { percent = 0 } = readReport(stated, clock).change
  const isRest = Math.round(percent + percentOf(impact)) === 100
  return [failedPercent(impact, stated), ...(isRest ? [percent] : [])]
}

/** What a value would be in an outage's figures: a length, times, a day or an impact. Undefined for one that no outage has. */
function meaningOf(value: ScannedValue, stated: string, near: Ms, clock: Clock): Omit<Meaning, 'text'> | undefined {
  const { kind, text } = value
  if (isOutOfRange(value)) return undefined
  if (kind === 'length') return { seconds: [value.value] }
  const day = pastDayOf(value, stated, clock)?.toString()
  if (isTimed(value)) return { day, times: instantsOf(value, near, clock) }
  if (isShare(value)) return { percents: percentsOf(value, stated, clock) }
  // No count begins with a zero, so "05-04" and "0402" are a day or a time that the scanner hasn't understood.
  if (kind === 'number') return /^0\d/.test(text) ? {} : undefined
  // "The 18th" beside "from March" isn't the latest 18th.
  const month = kind === 'period' ? monthOf(words(text).at(-1) ?? '') : 0
  if (month > 0) return { day: `-${String(month).padStart(2, '0')}-` }
  return day === undefined ? undefined : { day }
}

/** All values that these figures account for. That includes the difference and the sum of their lengths, which people may name too. */
function resultOf(outages: readonly Figures[], { now, zone }: Clock): Result {
  const sizes = outages.map((figures) => sizeOf(figures, now.epochMilliseconds))
  const totals = sizes.map(lengthOf)
  const lengths = [
    ...totals,
    Math.max(...totals) - Math.min(...totals),
    totals.reduce((sum, total) => sum + total, 0),
    ...sizes.flat().map(({ from, to }) => to - from),
  ]
  const times = outages.flatMap(statedTimes)
  const ends = outages.some((figures) => isRunning(figures, now.epochMilliseconds)) ? [now.epochMilliseconds] : []
  return {
    seconds: lengths.map((length) => length / 1000),
    percents: outages.flatMap(({ phases }) => phases.flatMap(({ share }) => (share ? statedPercent(share) : []))),
    times,
    days: [...outages.map(startOf), ...times, ...ends].map((at) => isoDayOf(at, zone)),
  }
}

/** The values of a statement that none of these figures show. They're those before and after a correction, or a first report's. */
export function unplacedValues(stated: string, all: readonly Figures[], clock: Clock): ScannedValue[] {
  const near = Math.min(...all.map(startOf))
  const meanings = valuesIn(withoutDenied(stated)).flatMap((value) => {
    const meaning = meaningOf(value, stated, near, clock)
    return meaning ? { ...meaning, text: value.text, value } : []
  })
  return unusedValues(meanings, resultOf(all, clock)).map(({ value }) => value)
}
