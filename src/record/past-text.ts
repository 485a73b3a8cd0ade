// Says how far back a reading of past talk has made the record whole.

import { compact } from '../core/reply.ts'
import { plural } from '../format/numbers.ts'
import { listText } from '../format/text.ts'
import { channelsOf } from '../store/past-readings.ts'
import type { PastReadingRow } from '../store/schema.ts'
import { dateText } from '../values/day.ts'

/** It names no channel, so anybody may see it. */
export function pastRecordText(reading: PastReadingRow, zone: string): string | undefined {
  const { state, recordFrom, skipped, hasStops } = reading
  if (state === 'removed') return undefined
  if (state === 'running') return "I'm still reading past talk, so outages may be missing."
  if (state === 'stopped' || recordFrom === null) return 'My reading of past talk was stopped, so the record has gaps.'
  const unread = channelsOf(reading).filter(({ obstacle }) => obstacle).length
  const gaps = compact([
    unread > 0 && plural(unread, 'channel'),
    skipped > 0 && plural(skipped, 'message'),
    hasStops === 1 && 'the times in which watching was stopped',
  ])
  const why = recordFrom > reading.startsAt ? ', because the chat no longer shows older messages' : ''
  const begins = `The record from chat begins on ${dateText(recordFrom, zone)}${why}.`
  return gaps.length > 0 ? `${begins} It has gaps, because I couldn't read ${listText(gaps)}.` : begins
}
