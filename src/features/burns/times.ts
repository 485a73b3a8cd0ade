// Reads the period in which to look for burns.

import type { Context } from '../../core/context.ts'
import { readPeriod } from '../../values/asked-period.ts'
import type { Period } from '../../values/budget-period.ts'
import { dateText, readDay } from '../../values/day.ts'
import { readOutages } from '../../values/outage/options.ts'
import type { Outage } from '../../values/outage/types.ts'
import { PART_OF_DAY } from '../../values/scan/alternatives.ts'
import { HOUR_MS, localOf } from '../../values/time.ts'
import { timeText } from '../../values/time-text.ts'
import type { Clock } from '../../values/types.ts'
import { valuesIn } from '../../values/values.ts'
import { lengthText } from '../record/describe.ts'
import { phaseOf } from '../record/phases.ts'
import { openSpellOf } from '../record/size.ts'

/** The hours at which each part of a day starts and ends. The night runs until 08:00 of the next day. */
const PARTS_OF_DAY: Readonly<Record<string, readonly [number, number]>> = {
  morning: [0, 12],
  afternoon: [12, 18],
  evening: [17, 24],
  night: [18, 32],
}

/**
 * Reads the period to look for burns in. Besides the usual periods, it accepts "yesterday afternoon", "14:00-16:00" and
 * "around 14:30".
 */
export async function readTimes(given: string, context: Context, clock: Clock): Promise<Period> {
  const words = given.replace(/^overnight$/i, 'last night')
  const now = clock.now.epochMilliseconds
  const isSince = /^since /i.test(words)
  const period = (from: number, to: number, label: string): Period =>
    isSince
      ? { from, to: now, kind: 'calendar', text: `since ${timeText(from, clock)}` }
      : { from, to, kind: 'calendar', text: label }
  if (/^(?:since )?(?:the |last |this )?weekend$/i.test(words)) {
    const today = localOf(now, clock.zone).startOfDay()
    const sinceSaturday = (today.dayOfWeek + 1) % 7
    const start = today.subtract({ days: sinceSaturday + (sinceSaturday < 2 && /last/i.test(words) ? 7 : 0) })
    const from = start.epochMilliseconds
    return period(from, start.add({ days: 2 }).epochMilliseconds, `on the weekend of ${dateText(from, clock.zone)}`)
  }
  const found = valuesIn(words)
  if (found.some(({ kind }) => kind === 'time' || kind === 'range')) {
    // The parser for outages needs "since" before a single time, and then gives it no end.
    const [outage] = readOutages(isSince ? words : `since ${words}`, clock)
    const { from: start, to: end } = openSpellOf(phaseOf(outage as Outage, clock))
    if (isSince) return period(start, now, words)
    if (end !== Infinity) return period(start, end, `in the ${lengthText(end - start)} from ${timeText(start, clock)}`)
    return period(start - HOUR_MS, start + HOUR_MS, `within an hour of ${timeText(start, clock)}`)
  }
  const hours = PARTS_OF_DAY[new RegExp(`(?:${PART_OF_DAY})$`, 'i').exec(words)?.[0].toLowerCase() ?? '']
  if (!hours || found[0]?.kind !== 'day') return readPeriod(words, context, clock.zone)
  const midnight = readDay(found[0].text, clock).toPlainDateTime()
  const at = (hour: number): number => midnight.add({ hours: hour }).toZonedDateTime(clock.zone).epochMilliseconds
  return period(at(hours[0]), at(hours[1]), found[0].text)
}
