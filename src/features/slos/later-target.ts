// Reads and words the day on which a new target begins.

import { Refusal, unlessRefused } from '../../lib/refusal.ts'
import { words } from '../../lib/search/words.ts'
import type { SloRow } from '../../store/schema.ts'
import { clockOf } from '../../values/asker-zone.ts'
import { dateText, daysMeant, todayOf } from '../../values/day.ts'
import { dueDaysMeant } from '../../values/due-day.ts'
import type { ValueKind } from '../../values/kind.ts'
import { scanFully } from '../../values/scan/full-scan.ts'
import { scan } from '../../values/scan/scan.ts'
import { wordSet } from '../../values/scan/words-beside.ts'
import { localOf } from '../../values/time.ts'
import type { Clock } from '../../values/types.ts'
import { SET_EXAMPLE } from './choose.ts'

const BEGINS = wordSet('from starting beginning effective as of on in')

/** Splits off the day on which a change is to begin, as in "starting 1 March" or "next quarter". */
export function firstDayIn(text: string): { readonly day: string; readonly rest: string } | undefined {
  for (const value of scanFully(text).filter(({ kind }) => kind === 'day' || kind === 'period')) {
    const before = text.slice(0, value.from).trimEnd().split(' ')
    const cueAt = before.findLastIndex((word) => !BEGINS.has(word.toLowerCase())) + 1
    const cue = before.slice(cueAt).join(' ').toLowerCase()
    // "In March" and "on Friday" may only be about that time, and "until next month" is an end.
    const isStart = cue ? !['of', 'on', 'in'].includes(cue) : isAhead(value.text) && !isLimit(before.at(-1) ?? '')
    if (isStart) return { day: value.text, rest: `${before.slice(0, cueAt).join(' ')}${text.slice(value.to)}`.trim() }
  }
  return undefined
}

const isAhead = (day: string): boolean => ['next', 'tomorrow'].includes(words(day)[0] ?? '')
const isLimit = (word: string): boolean => ['until', 'till', 'for', 'before', 'after'].includes(word.toLowerCase())

/** Throws a Refusal unless it's today or one later day. A target can't be changed for the past. */
export function readFirstDay(given: string, clock: Clock): Temporal.PlainDate {
  const [due, other] = unlessRefused(() => dueDaysMeant(given, clock)) ?? []
  // As a deadline, "March" would be its last day.
  const [day = due] = scan(given)[0]?.kind === 'period' ? daysMeant(given, todayOf(clock), 'future') : []
  if (day && !other && Temporal.PlainDate.compare(day, todayOf(clock)) >= 0) return day
  const nextMonth = `${todayOf(clock).add({ months: 1 }).with({ day: 1 })}`
  throw new Refusal(
    'bad-when',
    'A change can begin today or on a later day. Which date do you mean?',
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

type Scheduled = Pick<SloRow, 'scheduled' | 'zone'>

function changeText(scheduled: string, zone: string): string {
  const { target, since } = JSON.parse(scheduled)
  return `to ${target}% on ${dateText(since, zone)} ${localOf(since, zone).year}`
}

/** Such as " Its target changes to 99% on 1 Jun 2027." Empty if none is scheduled, or was `before`. */
export function scheduledText({ scheduled, zone }: Scheduled, before?: Scheduled): string {
  // An SLO only has one later target.
  const replaced = before?.scheduled && before.scheduled !== scheduled && changeText(before.scheduled, zone)
  if (!scheduled) return replaced ? ` Its target no longer changes ${replaced}.` : ''
  return ` Its target changes ${changeText(scheduled, zone)}${replaced ? `, instead of ${replaced}` : ''}.`
}
