// Finds times, days, lengths and shares as people type them in incident chat: "9ish", "half ten", "last thurs", "one call in five".
//
// It doesn't decide what a value is for. Days are found first, then times, and the scanner gets what they leave.

import type { Clock } from '../../core/read/values.ts'
import { cacheRecent } from '../../runtime/recent.ts'
import { dayOf, todayOf } from '../day.ts'
import { findAmounts } from './chat-amounts.ts'
import { findDayParts, findDays } from './chat-days.ts'
import { findTimes } from './chat-times.ts'
import { type ChatValue, maskRanges } from './chat-words.ts'
import { matchesOf } from './patterns.ts'

export type { ChatValue } from './chat-words.ts'

/** Links, mentions, emoji and long IDs hold no values. */
const OPAQUE = /https?:\/\/\S+|<[@#!][^\s<>]+>|(?<!\S):[\w+-]+:(?!\w)|[\w.,]{40,}/g

/** All values of a message, in order. None overlaps another. */
export const chatValuesIn = cacheRecent((text): readonly ChatValue[] => {
  const opaque = matchesOf(text, OPAQUE).map(({ index, 0: whole }) => ({ from: index, to: index + whole.length }))
  let rest = maskRanges(text, opaque)
  return [findDays, findTimes, findDayParts, findAmounts]
    .flatMap((find) => {
      const found = find(rest)
      rest = maskRanges(rest, found)
      return found
    })
    .map((value) => ({ ...value, text: text.slice(value.from, value.to) }))
    .sort((a, b) => a.from - b.from)
})

/** A range such as "20 to 40%" is read as its upper end. This adds the lower one, in the unit of `upper`. */
export function endsOf(
  { text, isUpperEnd }: { text: string; isUpperEnd?: boolean | undefined },
  upper: number,
): number[] {
  const [low, high] = (isUpperEnd && text.match(/\d+(?:\.\d+)?/g)) || []
  return high ? [Number(((upper * Number(low)) / Number(high)).toPrecision(12)), upper] : [upper]
}

/** The latest such day that isn't in the future. Undefined for "tomorrow", and for words that fit two days, such as "3/11". */
export function pastDayOf(day: string, clock: Clock): Temporal.PlainDate | undefined {
  const date = dayOf(day, clock)
  return date && Temporal.PlainDate.compare(date, todayOf(clock)) <= 0 ? date : undefined
}
