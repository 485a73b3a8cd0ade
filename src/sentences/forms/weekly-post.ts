// Reads the schedule or the state that a sentence gives the weekly post or the monthly report.

import { type Call, sloCall } from '../../core/call.ts'
import { takeSpots } from '../../core/grammar/take-values.ts'
import type { Message } from '../../core/message.ts'
import { optional } from '../../core/option.ts'
import { words } from '../../lib/search/words.ts'
import { zoneBeside } from '../../values/asker-zone.ts'
import { limitIn } from '../../values/dates.ts'
import { days, readDays, timeOfDay } from '../../values/schedule.ts'

const WEEKLY_VALUES = { days: optional(days, ''), time: optional(timeOfDay, ''), zone: optional(zoneBeside, '') }

/** "Monthly" or "every month" makes it the monthly report, unless the weekly post is named too. */
export function isMonthly(text: string): boolean {
  const said = words(text)
  return (
    !said.includes('weekly') &&
    said.some((word, at) => word === 'monthly' || (word === 'month' && ['every', 'each'].includes(said[at - 1] ?? '')))
  )
}

/** The schedule or the state that a sentence gives the weekly post. Without either, the call only shows it. */
export function weeklyCall({ text }: Message): Call {
  const state =
    /\b(?:pause|resume)\b/i.exec(text)?.[0] ?? (/\b(?:stop|off|no more|cancel|disable)\b/i.test(text) && 'off')
  const { raw, left } = takeSpots(WEEKLY_VALUES, text, 'sentence')
  if (isMonthly(text) && !words(raw.days ?? '').some((word) => readDays(word))) {
    // The monthly report has no choice of day or time, and no pause. Its status says what can be done.
    const isPlain = !/\d/.test(text) && !limitIn(left) && !raw.time && !raw.zone
    const turn = state || 'on'
    return sloCall('monthly', { turn: isPlain && ['on', 'off'].includes(turn) ? turn : undefined })
  }
  // What limits the schedule goes along, so that the option refuses it by name.
  const parts = state
    ? [state, limitIn(state.toLowerCase() === 'pause' ? text : left)]
    : [raw.days, raw.time, raw.zone, limitIn(left)]
  return sloCall('weekly', { when: state || raw.days ? parts.filter(Boolean).join(' ').replaceAll(';', ' ') : '' })
}
