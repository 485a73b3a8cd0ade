// Says how far back readings of past messages have made the record whole.

import { compact } from '../../core/reply.ts'
import { plural } from '../../lib/format/numbers.ts'
import { listText } from '../../lib/format/text.ts'
import { isRunning, recordFromOf, totalOf } from '../../store/past-readings.ts'
import type { PastReadingRow } from '../../store/schema.ts'
import { dateText } from '../../values/day.ts'

/** It names no channel, so anybody may see it. */
export function pastRecordText(all: readonly PastReadingRow[], zone: string): string | undefined {
  const readings = all.filter(({ state }) => state !== 'removed')
  if (readings.length === 0) return undefined
  if (readings.some(isRunning)) return "I'm still backfilling from older messages, so outages may be missing."
  const recordFrom = recordFromOf(readings)
  if (recordFrom === null || readings.some(({ state, obstacle }) => state === 'stopped' && !obstacle))
    return 'The backfill was stopped, so the record has gaps.'
  const unread = readings.filter(({ obstacle }) => obstacle).length
  const skipped = totalOf(readings, 'skipped')
  const gaps = compact([
    unread > 0 && plural(unread, 'channel'),
    skipped > 0 && plural(skipped, 'message'),
    readings.some(({ hasStops }) => hasStops) && 'the times in which watching was stopped',
  ])
  const isHidden = readings.some(({ hiddenUntil }) => hiddenUntil === recordFrom)
  const why = isHidden ? ', because the chat no longer shows older messages' : ''
  const begins = `The record from chat begins on ${dateText(recordFrom, zone)}${why}.`
  return gaps.length > 0 ? `${begins} It has gaps, because I couldn't read ${listText(gaps)}.` : begins
}
