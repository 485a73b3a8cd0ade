// Reads and words the day on which a new target begins.

import type { ValueKind } from '../../declarations/option.ts'
import { Refusal, unlessRefused } from '../../declarations/refusal.ts'
import type { Clock } from '../../declarations/values.ts'
import type { SloRow } from '../../store/schema.ts'
import { clockOf } from '../../values/asker-zone.ts'
import { dateText, todayOf } from '../../values/day.ts'
import { dueDaysMeant } from '../../values/due-day.ts'
import { SET_EXAMPLE } from './command-context.ts'

/** Throws a Refusal unless it's today or one later day. A target can't be changed for the past. */
export function readFirstDay(given: string, clock: Clock): Temporal.PlainDate {
  const [day, other] = unlessRefused(() => dueDaysMeant(given, clock)) ?? []
  if (day && !other && Temporal.PlainDate.compare(day, todayOf(clock)) >= 0) return day
  const nextMonth = `${todayOf(clock).add({ months: 1 }).with({ day: 1 })}`
  throw new Refusal(
    'bad-when',
    'A target can begin today or on a later day. Which date do you mean?',
    `/slo set checkout 99.9 from=${nextMonth}`,
    ['today', nextMonth],
    'from',
  )
}

export const firstDay: ValueKind<string> = {
  name: 'day',
  expects: 'today or a later day',
  example: SET_EXAMPLE,
  read: (given) => given,
  pin: async (given, context) => `${readFirstDay(given, await clockOf(context))}`,
}

/** Such as " Its target changes to 99% on 1 Jun." Empty if none is scheduled. */
export function scheduledText({ scheduled, zone }: Pick<SloRow, 'scheduled' | 'zone'>): string {
  if (!scheduled) return ''
  const { target, since } = JSON.parse(scheduled)
  return ` Its target changes to ${target}% on ${dateText(since, zone)}.`
}
