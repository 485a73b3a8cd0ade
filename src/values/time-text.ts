// Writes points in time, for people and for JSON.

import { zoneName } from '../lib/format/time-names.ts'
import { unlessRefused } from '../lib/refusal.ts'
import type { Ms } from '../store/schema.ts'
import { todayOf } from './day.ts'
import { replaceRange } from './kind.ts'
import { dateTimeText, dayText, isAbsolute, localOf, rangeText, readRange, readTime } from './time.ts'
import type { Clock } from './types.ts'
import { valuesIn } from './values.ts'

export const isoText = (at: Ms): string => new Date(at).toISOString().replace(/\.000/, '')

/** Writes a time of day, such as "14:02". */
export const clockText = (at: Ms, zone: string): string =>
  localOf(at, zone).toPlainTime().toString({ smallestUnit: 'minute' })

const isNamedDay = (at: Ms, clock: Clock): boolean =>
  Math.abs(todayOf(clock).until(localOf(at, clock.zone).toPlainDate()).days) <= 1

/** Returns "on " if the day is written as a date, and nothing for "yesterday", "today" or "tomorrow". */
export const prepositionFor = (at: Ms, clock: Clock): string => (isNamedDay(at, clock) ? '' : 'on ')

/** Writes a day with its preposition, such as "tomorrow" or "on 3 Nov". */
export const onDayText = (at: Ms, clock: Clock): string => `${prepositionFor(at, clock)}${dayText(at, clock)}`

/** Writes a day and a time, such as "yesterday 14:02". The zone is added if it may not be the reader's. */
export const timeText = (at: Ms, clock: Clock): string => `${dayText(at, clock)} ${zonedClockText(at, clock)}`

/** Like `timeText`, but without the day if that's today. */
export const shortTimeText = (at: Ms, clock: Clock): string =>
  localOf(at, clock.zone).toPlainDate().equals(todayOf(clock)) ? zonedClockText(at, clock) : timeText(at, clock)

const zonedClockText = (at: Ms, clock: Clock): string =>
  `${clockText(at, clock.zone)}${clock.zone === 'UTC' || clock.isOfThread ? ` ${zoneName(clock.zone)}` : ''}`

/** Turns a pinned value, such as "20261122T1302Z/2820s", back into what somebody would type. */
export function toLocalTimesText(text: string, clock: Clock): string {
  const { zone } = clock
  return valuesIn(text)
    .reduceRight((rest, value) => {
      const { kind, parts = {} } = value
      const isDated = (parts.stamp ?? parts.fromDay ?? parts.day) !== undefined && isAbsolute(value)
      const shown =
        isDated &&
        unlessRefused(() =>
          kind === 'range'
            ? rangeText(readRange(parts, clock), zone)
            : `${dateTimeText(readTime(parts, clock), zone)} ${zone}`,
        )
      return shown ? replaceRange(rest, value, shown) : rest
    }, text)
    .replace(/@(?:\d{8}T\d{6}Z)$/, '')
    .replace(/(?<=^\d{4}-\w+)@(.+?)\??$/, (whole, pinned) => (pinned === zone ? '' : whole))
    .replace(/;(?! )/g, '; ')
}
