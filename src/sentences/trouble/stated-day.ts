// Finds the day that a statement tells of, wherever it stands, and moves times of day there.

import { retimed } from '../../features/incidents/corrected-phases.ts'
import { noonOf } from '../../features/record/phases.ts'
import { startOf } from '../../features/record/size.ts'
import { unlessRefused } from '../../lib/refusal.ts'
import { words } from '../../lib/search/words.ts'
import type { Figures } from '../../store/record.ts'
import { dayOf, todayOf } from '../../values/day.ts'
import type { OutageReport } from '../../values/outage/types.ts'
import { wordSet } from '../../values/scan/words-beside.ts'
import { localOf } from '../../values/time.ts'
import type { Clock, ScannedValue } from '../../values/types.ts'
import { namesDay, valuesIn, withoutDenied } from '../../values/values.ts'
import { clausesOf, edgesIn, isOfOtherEvent } from './edges.ts'

type Day = Temporal.PlainDate

const dayText = ({ kind, text, parts }: ScannedValue): string | undefined =>
  kind === 'day' ? text : (parts?.day ?? parts?.fromDay ?? parts?.onDay)

const SMALL_HOURS = /^(?:0[0-6]|[0-5](?!\d)|12\S* ?am)(?!.*pm)/i

function beginsAfterMidnight(stated: string): boolean {
  const values = valuesIn(stated)
  const first =
    values.find(({ kind }) => kind === 'range') ??
    edgesIn(stated).start?.time ??
    values.find(({ kind }) => kind === 'time')
  const { time, fromTime = '', toTime = '' } = first?.parts ?? {}
  return SMALL_HOURS.test(time ?? `${fromTime} ${toTime}`)
}

/** The day that a value names. The small hours of a night are on the day after it, so "Monday night at 2" is Tuesday. */
function dayIn(value: ScannedValue, stated: string, clock: Clock): Day | undefined {
  const text = dayText(value)
  const day = text && unlessRefused(() => dayOf(text, clock))
  if (!day) return undefined
  return words(text).includes('night') && beginsAfterMidnight(stated) ? day.add({ days: 1 }) : day
}

/** Undefined unless the value names a day that has begun. */
export function pastDayOf(value: ScannedValue, stated: string, clock: Clock): Day | undefined {
  const day = dayIn(value, stated, clock)
  return day && todayOf(clock).until(day).days <= 0 ? day : undefined
}

const statedDays = (stated: string, clock: Clock): Day[] =>
  valuesIn(withoutDenied(stated)).flatMap((value) => dayIn(value, stated, clock) ?? [])

/** Whether it names a day before today, so that its outage is hardly still going on. */
export const namesEarlierDay = (stated: string, clock: Clock): boolean =>
  statedDays(stated, clock).some((day) => todayOf(clock).until(day).days < 0)

/** The day that a statement tells of. Undefined unless all of its words for days mean the same one, which has begun. */
export function statedDay(stated: string, clock: Clock): Day | undefined {
  const days = statedDays(stated, clock)
  const [day] = days
  return day && days.every((each) => each.equals(day)) && todayOf(clock).until(day).days <= 0 ? day : undefined
}

/** Whether its day is the outage's, as in "we had a rough one yesterday", but not in "we deployed yesterday". */
export const isDayOfOutage = (stated: string): boolean =>
  clausesOf(stated).some((clause) => valuesIn(clause).some(namesDay) && !isOfOtherEvent(clause))

/** Whether a report's times were read together with a day, and that day isn't in doubt. */
export const hasReadDay = ({ when = '', doubts }: OutageReport): boolean =>
  valuesIn(when).some(namesDay) && !doubts.some((text) => valuesIn(text).some(namesDay))

export const OF_HOLIDAYS = wordSet('good black cyber easter boxing whit')

/** Whether all of its days are holidays, such as "Good Friday", which isn't last Friday. */
export function namesOnlyHoliday(stated: string): boolean {
  const days = valuesIn(stated).filter(namesDay)
  return days.length > 0 && days.every(({ from }) => OF_HOLIDAYS.has(words(stated.slice(0, from)).at(-1) ?? ''))
}

export const firstDayOf = (figures: Figures, { zone }: Clock): Day => localOf(startOf(figures), zone).toPlainDate()

/** The same times of day, beginning on this day. */
export function onDay(figures: Figures, day: Day, clock: Clock): Figures {
  const { days } = firstDayOf(figures, clock).until(day)
  if (days === 0) return figures
  const phases = figures.phases.map((phase) =>
    phase.kind === 'timed'
      ? retimed(phase, (at) => localOf(at, clock.zone).add({ days }).epochMilliseconds)
      : { ...phase, day: noonOf(day, clock) },
  )
  return { ...figures, phases }
}
