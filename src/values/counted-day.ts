// Reads a day that is counted from another: "2 days before 20 Jan", "in 5 business days", "the first Monday in February".

import { daysMeant } from './day.ts'
import { numberOf } from './scan/numbers.ts'
import { wordSet } from './scan/words-beside.ts'

type Day = Temporal.PlainDate

const OPENERS = wordSet('by due date deadline is on in within the')
const WORKING = wordSet('business working work')
const DIRECTIONS = new Map([
  ['before', -1],
  ['after', 1],
  ['from', 1],
])
const PLACES = ['first', 'second', 'third', 'fourth']
const WEEKDAYS = ['monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday', 'sunday']
const FRIDAY = 5
const LARGEST_COUNT = 366

/** From 1 for Monday, or 0. */
export const weekdayNamed = (word: string): number =>
  WEEKDAYS.findIndex((each) => word.length > 2 && each.startsWith(word)) + 1

export const isWorkingWord = (word: string): boolean => WORKING.has(word)

/** Skips weekends. Holidays differ by team, so they count. */
function addWorkingDays(start: Day, count: number): Day {
  let day = start
  for (let left = Math.abs(count); left > 0; left -= Number(day.dayOfWeek <= FRIDAY))
    day = day.add({ days: Math.sign(count) })
  return day
}

function shiftedDays([first = '', ...others]: readonly string[], today: Day): readonly Day[] {
  const isWorking = WORKING.has(others[0] ?? '')
  const [unit = '', joint = '', ...base] = others.slice(Number(isWorking))
  const units = ['days', 'weeks', 'months'].find((each) => each === unit || each === `${unit}s`)
  if (!units || (isWorking && units !== 'days')) return []
  const count = first === 'a' ? 1 : numberOf(first)
  if (!Number.isInteger(count) || count > LARGEST_COUNT) return []
  if (joint === '') return isWorking ? [addWorkingDays(today, count)] : []
  // "A week on Monday" is a week after it.
  const sign = joint === 'on' && units === 'weeks' ? 1 : DIRECTIONS.get(joint)
  if (sign === undefined) return []
  // A week before March is counted from its start, and a week after it from its end.
  return daysMeant(base.join(' '), today, sign < 0 ? 'future' : 'deadline').map((day) =>
    isWorking ? addWorkingDays(day, sign * count) : day.add({ [units]: sign * count }),
  )
}

function weekdayOfMonth([place = '', name = '', joint = '', ...month]: readonly string[], today: Day): readonly Day[] {
  const weekday = weekdayNamed(name)
  if (weekday === 0 || ![...PLACES, 'last'].includes(place) || !['in', 'of'].includes(joint)) return []
  return daysMeant(`${place === 'last' ? 'end' : 'start'} of ${month.join(' ')}`, today, 'deadline').map((edge) =>
    place === 'last'
      ? edge.subtract({ days: (edge.dayOfWeek - weekday + 7) % 7 })
      : edge.add({ days: ((weekday - edge.dayOfWeek + 7) % 7) + 7 * PLACES.indexOf(place) }),
  )
}

/** "The Friday before 20 Nov" is never that day itself. */
function weekdayBeside([name = '', joint = '', ...base]: readonly string[], today: Day): readonly Day[] {
  const weekday = weekdayNamed(name)
  const sign = DIRECTIONS.get(joint)
  if (weekday === 0 || sign === undefined || joint === 'from') return []
  return daysMeant(base.join(' '), today, sign < 0 ? 'future' : 'deadline').map((day) =>
    day.add({ days: sign * ((sign * (weekday - day.dayOfWeek) + 7) % 7 || 7) }),
  )
}

/** Every day that the whole text may mean. None for a day that isn't counted from another. */
export function countedDays(text: string, today: Day): readonly Day[] {
  const all = text.toLowerCase().replaceAll(': ', ' ').split(' ').filter(Boolean)
  const said = all.slice(all.findIndex((word) => !OPENERS.has(word)))
  return [...shiftedDays(said, today), ...weekdayOfMonth(said, today), ...weekdayBeside(said, today)]
}
