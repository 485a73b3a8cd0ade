// Recognises the names of days and months in other languages, from the runtime's locale data. They're only asked about and never read,
// because many are also ordinary words.

import { isStop } from '../../lib/search/words.ts'
import { DAYS, MONTHS } from '../day.ts'
import { isCommonWord } from './vocabulary.ts'

const LANGUAGES = ['de', 'es', 'fr', 'it', 'nl', 'pl', 'pt', 'ru', 'sv', 'tr', 'uk']
/** A year that begins on a Monday. */
const YEAR = 2024

type Translation = readonly [foreign: string, english: string]

const keyOf = (name: string): string => name.toLowerCase().normalize('NFD').replace(/\P{L}/gu, '')

function dayNamesIn(language: string): Translation[] {
  const relative = new Intl.RelativeTimeFormat(language, { numeric: 'auto' })
  const weekday = new Intl.DateTimeFormat(language, { weekday: 'long', timeZone: 'UTC' })
  return [
    [keyOf(relative.format(-1, 'day')), 'yesterday'],
    [keyOf(relative.format(-2, 'day')), '2 days ago'],
    ...DAYS.map((day, at): Translation => [keyOf(weekday.format(Date.UTC(YEAR, 0, at + 1))), day]),
  ]
}

/** As they're written beside a day, which changes their ending in some languages. */
const monthNamesIn = (language: string): Translation[] =>
  (['short', 'long'] as const).flatMap((month) => {
    const format = new Intl.DateTimeFormat(language, { day: 'numeric', month, timeZone: 'UTC' })
    return MONTHS.map((english, at): Translation => {
      const name = format.formatToParts(Date.UTC(YEAR, at)).find(({ type }) => type === 'month')
      return [keyOf(name?.value ?? ''), english]
    })
  })

let days: ReadonlyMap<string, string> | undefined
let months: ReadonlyMap<string, string> | undefined

/** "Gestern" is 'yesterday'. */
export function foreignDayName(name: string): string | undefined {
  days ??= new Map(LANGUAGES.flatMap(dayNamesIn))
  return days.get(keyOf(name))
}

/** "15" and "Okt" are '15 Oct'. An English word is left alone, although "3 out" is a day in Portuguese. */
export function foreignDate(dayOfMonth: string, name: string): string | undefined {
  const key = keyOf(name)
  if (isStop(key) || isCommonWord(key)) return undefined
  months ??= new Map(LANGUAGES.flatMap(monthNamesIn))
  const month = months.get(key)
  return month && `${dayOfMonth} ${month}`
}
