// Finds a word that may be a value of an outage, or the start of its note: "10:00-10:30 Berlin datacenter lost power".

import { distance } from '../../lib/format/distance.ts'
import { capitalized } from '../../lib/format/text.ts'
import { quoted, unlessRefused } from '../../lib/refusal.ts'
import { isStop } from '../../lib/search/words.ts'
import { PART_OF_HOUR } from '../clock-time.ts'
import { DAYS, daysMeant, MONTHS, todayOf, weekdayText } from '../day.ts'
import { replaceRange } from '../kind.ts'
import { namedDaysIn, whichDateText, withDateForName } from '../scan/named-days.ts'
import { matchesOf } from '../scan/patterns.ts'
import { WEEKDAY } from '../scan/times.ts'
import { isAbsolute, lengthAsTyped, readRange, readTime } from '../time.ts'
import { leadingPlace } from '../time-zones.ts'
import type { Clock, ScannedValue, TextRange } from '../types.ts'
import { isShare, isTimed, namesDay, valuesIn } from '../values.ts'
import { indexOfNoteColon } from './clauses.ts'
import { type Placement, placeValues } from './place.ts'
import { AUDIENCE, TROUBLE } from './roles.ts'
import { WORD_BEFORE_TIME } from './time-or-length.ts'
import { foreignWords, isCommonWord } from './vocabulary.ts'

export interface UnclearWord extends TextRange {
  readonly question: string
  /** The text with each reading made plain. With only one there's nothing to ask. `note` goes in front of the note that it has then. */
  readonly readings: readonly { readonly label: string; readonly text: string; readonly note?: string }[]
  /** The likelier reading is one that can't be offered, so even a single one is asked about. */
  readonly isOpen?: boolean
}

type Finder = (text: string, values: readonly ScannedValue[], clock: Clock) => UnclearWord | undefined

export const IN_NOTE = 'Part of the note'

/** What a word means if it isn't part of the note. */
interface Meaning {
  /** Its name in the question, such as "the day". */
  readonly what: string
  readonly label: string
  /** The words that say it beyond doubt. */
  readonly plain: string
}

export const asImpact = (percent: string): Meaning => ({
  what: 'the percentage affected',
  label: `${percent} were hit`,
  plain: percent,
})

const asDay = (day: Temporal.PlainDate, today: Temporal.PlainDate, plain = day.toString()): Meaning => ({
  what: 'the day',
  label: weekdayText(day, today),
  plain,
})

/** Asks whether the word at `range` has this meaning, or is part of the note. */
export function inNoteOr(text: string, range: TextRange, { what, label, plain }: Meaning): UnclearWord {
  const word = text.slice(range.from, range.to)
  return {
    ...range,
    question: `Is ${quoted(word)} ${what}, or part of the note?`,
    readings: [
      { label, text: replaceRange(text, range, plain) },
      { label: IN_NOTE, text: replaceRange(text, range, ''), note: word },
    ],
  }
}

/** A place behind a clock time, where its clocks differ from the asker's. */
export const unclearPlace: Finder = (text, values, clock) => {
  const time = values.find((each) => !isAbsolute(each) && leadingPlace(text.slice(each.to)))
  const { name, zone } = (time && leadingPlace(text.slice(time.to))) ?? {}
  if (!time || !name || !zone) return undefined
  const { kind, parts = {}, to } = time
  const [inAskerZone, theirs] = [clock.zone, zone].map((each) => {
    const there = { now: clock.now, zone: each }
    return unlessRefused(() => (kind === 'range' ? readRange(parts, there).from : readTime(parts, there)))
  })
  if (inAskerZone === theirs && inAskerZone !== undefined && !clock.isAssumed) return undefined
  const range = { from: to + 1, to: to + 1 + name.length }
  return inNoteOr(text, range, { what: 'the time zone', label: `${capitalized(name)} time`, plain: zone })
}

/** A fraction sign, or "half past" and the like. */
const MAY_CHANGE_VALUE = new RegExp(String.raw`[¼¾⅐-⅞]|\b(?i:${PART_OF_HOUR})(?= \d)`, 'gu')

/** "Ten to 3pm". The scanner finds a number and a time, and the time by itself is the wrong one. */
export const minutesBesideHour = (text: string, placed: readonly Placement[]): TextRange[] =>
  placed.flatMap(({ role, value: minutes }, at) => {
    const hour = placed[at + 1]?.value
    if (role !== 'aside' || minutes.kind !== 'number' || minutes.value >= 60 || !hour || !isTimed(hour)) return []
    const isLinked = [' to ', ' past '].includes(text.slice(minutes.to, hour.from).toLowerCase())
    return isLinked && hour.kind !== 'length' ? { from: minutes.from, to: hour.to } : []
  })

/** The words that would change a figure, and that no value has taken. */
export const unreadWords = (text: string, placed: readonly Placement[]): TextRange[] =>
  matchesOf(text, MAY_CHANGE_VALUE)
    .map(({ 0: words, index }) => ({ from: index, to: index + words.length }))
    .filter(({ from }) => !placed.some(({ value }) => value.from <= from && from < value.to))

/** "Cyber Monday 14:00-14:30". With a date beside it, or another day anywhere, its name is part of the note. */
const namedDay: Finder = (text, values) => {
  const [day] = namedDaysIn(text)
  if (!day) return undefined
  const { from, to, name } = day
  const others = values.filter((each) => each.to <= from || to <= each.from)
  const dated = withDateForName(text, day)
  const lastTime = others.findLast(isTimed)
  // Further into a note, the name keeps its place, and a weekday there is asked about anyway.
  if (!dated && lastTime && foreignWords(text.slice(lastTime.to, from)).length > 0) return undefined
  const readings = [{ label: IN_NOTE, text: dated ?? replaceRange(text, day, ''), note: name }]
  return { from, to, question: whichDateText(day), readings, isOpen: !dated && !others.some(namesDay) }
}

const LAST_WEEKDAY = new RegExp(
  String.raw`(?<=[\w%] )(?<!\b(?:on|last|this|since|until|to) )${WEEKDAY}(?:['’]s)?$`,
  'i',
)

/** "20m Monday deploy went wrong". After "on", or before the times, a weekday is the day for sure. */
const unclearWeekday: Finder = (text, values, clock) => {
  const firstTime = values.find(isTimed)
  const value = values
    .map(({ to }) => ({ to: to + (/^['’]s\b/.test(text.slice(to)) ? 2 : 0) }))
    .find(({ to }) => LAST_WEEKDAY.test(text.slice(0, to)) && /^ \p{L}/u.test(text.slice(to)))
  if (!firstTime || !value || value.to < firstTime.to) return undefined
  const next = values.find(({ from }) => from > value.to)
  const goesOn = /^ (?:at|from|for|and|planned|unplanned|because|due)\b/i.test(text.slice(value.to))
  const [word = ''] = LAST_WEEKDAY.exec(text.slice(0, value.to)) ?? []
  const today = todayOf(clock)
  const [day] = daysMeant(word, today)
  if (goesOn || next?.from === value.to + 1 || !day) return undefined
  const range = { from: value.to - word.length, to: value.to }
  const unclear = inNoteOr(text, range, asDay(day, today, word))
  // Today is the day either way.
  return day.equals(today) ? { ...unclear, readings: unclear.readings.slice(1) } : unclear
}

const DAY_WORDS = ['yesterday', 'monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday', 'sunday']

/** "20m yesteday" */
const mistypedDay: Finder = (text, values) => {
  if (values.some(namesDay)) return undefined
  const found = [...text.matchAll(/(?<!\S)[a-z]{5,10}(?![\w'’-])/gi)].flatMap(({ 0: word, index: from }) => {
    const to = from + word.length
    const isBeside = values.some((each) => each.to + 1 === from || to + 1 === each.from)
    const meant = isBeside && DAY_WORDS.find((each) => distance(word.toLowerCase(), each, 1) === 1)
    return meant ? inNoteOr(text, { from, to }, { what: 'the day', label: capitalized(meant), plain: meant }) : []
  })
  return found[0]
}

/** "20m gestern", "15 Okt 14:00-14:20" */
const foreignDay: Finder = (text, values, clock) => {
  if (values.some(namesDay)) return undefined
  const today = todayOf(clock)
  for (const { 0: words, 1: dayOfMonth, 2: name = '', 3: year = '', index: from } of text.matchAll(LIKE_A_DAY)) {
    const to = from + words.length
    const isBeside = values.some((each) => isNear(text, each.to, from) || isNear(text, to, each.from))
    const english = isBeside && (dayOfMonth ? foreignDate(dayOfMonth, name) : foreignDayName(name))
    const [day] = english ? daysMeant(`${english}${year}`, today) : []
    if (day) return inNoteOr(text, { from, to }, asDay(day, today))
  }
  return undefined
}

/** A word, perhaps with a day of the month before it and a year behind it. "15 de octubre" has a short word in between. */
const LIKE_A_DAY = /(?<!\S)(?:(\d\d?)\.? ?(?:\p{L}{2} )?)?(\p{L}[\p{L}-]{2,})\.?( 20\d\d)?(?![^\s,:])/gu

/** At most a comma and a short word, such as a preposition, stand between the two places. */
const isNear = (text: string, from: number, to: number): boolean =>
  /^,? (?:\p{L}{1,2} )?$/u.test(text.slice(from, to))

/** Nobody writes a share in elevenths, so "3/11 20m" is more likely a date. "1/3" and "3/10" stay shares. */
const unclearFraction: Finder = (text, values, clock) => {
  const value = values.find((each) => isShare(each) && /^\d\d?\/(?:1[1-9]|2[1-46-9]|3[01])$/.test(each.text))
  if (!value || values.some(namesDay) || /^ (?:of|\w+s)\b/.test(text.slice(value.to))) return undefined
  const today = todayOf(clock)
  const days = daysMeant(value.text, today).map((day) => ({
    label: weekdayText(day, today),
    text: replaceRange(text, value, day.toString()),
  }))
  const readings = [...days, { label: 'The percentage', text }]
  const { from, to } = value
  return days[0] && { from, to, question: `Is ${quoted(value.text)} the day, or the percentage affected?`, readings }
}

/** "20m 16.11." and "20m 16.11.26". A version such as "1.2.26" has no two digits in each part. */
const dottedDay: Finder = (text, values, clock) => {
  const found = /(?<!\S)(\d\d?\.\d\d?\.)(?!\S)|(?<!\S)(\d\d\.\d\d\.)(\d\d)(?!\S)/.exec(text)
  if (!found || values.some(namesDay)) return undefined
  const { 0: word, 1: withoutYear, 2: dayAndMonth, 3: year, index: from } = found
  const today = todayOf(clock)
  const [day] = daysMeant(withoutYear ?? `${dayAndMonth}20${year}`, today)
  const isAfterValue = values.some(({ to }) => to + 1 === from)
  if (!day || !isAfterValue) return undefined
  return inNoteOr(text, { from, to: from + word.length }, asDay(day, today))
}

/** "20m 16-11". With the smaller number first, it's rather a range: "10-12 pods". */
const dashedDay: Finder = (text, values, clock) => {
  const found = /(?<!\S)(\d\d)-(\d\d)(?!\S)/.exec(text)
  if (!found || values.some(namesDay)) return undefined
  const { 0: word, 1: dayOfMonth, 2: month, index: from } = found
  if (Number(dayOfMonth) <= Number(month) || !values.some(({ to }) => to + 1 === from)) return undefined
  const today = todayOf(clock)
  const [day] = daysMeant(`${dayOfMonth}.${month}.`, today)
  return day && inNoteOr(text, { from, to: from + word.length }, asDay(day, today))
}

/** "20m 3rd party dns". After "on" or "the", it's the day for sure. */
const unclearOrdinal: Finder = (text, values, clock) => {
  const value = values.find(({ kind, text: word }) => kind === 'day' && /^\d[a-z]{2}$/i.test(word))
  if (!value || !values.some(({ to }) => to + 1 === value.from)) return undefined
  const [, next] = /^[ -](\p{L}+)/u.exec(text.slice(value.to)) ?? []
  const today = todayOf(clock)
  const [day] = daysMeant(value.text, today)
  if (!next || isStop(next) || !day) return undefined
  return inNoteOr(text, { from: value.from, to: value.to }, asDay(day, today))
}

/** "30pc errors". In capitals, "2PC" is two-phase commit. */
const unclearPercent: Finder = (text, values) => {
  const found = /(?<!\S)(\d\d?)pc\b/.exec(text)
  if (!found || values.some(isShare)) return undefined
  const { 0: word, 1: percent, index: from } = found
  const rest = text.slice(from + word.length)
  // An estimate is round, or says what it's a share of. A "24pc bundle" is neither.
  const isNamed =
    foreignWords(rest.trim().split(' ', 1).join()).length > 0 && !TROUBLE.test(rest) && !AUDIENCE.test(rest)
  if (isNamed && Number(percent) % 5 !== 0) return undefined
  return inNoteOr(text, { from, to: from + word.length }, asImpact(`${percent}%`))
}

const LOOSE_TIME = String.raw`(?:(?:[01]?\d|2[0-3])(?:[.:h][0-5]\d|h)|(?:[01]\d|2[0-3])[0-5]\d)`
const LOOSE_TIMES = new RegExp(
  String.raw`(?<!\S)(?:${LOOSE_TIME}(?: ?[-–] ?| (?:to|à) )|(?<=\b(?:since|until|till) )(?!\d+h))${LOOSE_TIME}(?![^\s,])`,
  'gi',
)

/** Times of day that the scanner takes for numbers or lengths: "13.00-15.00", "13h-15h", "since 1430". */
const unclearTimes = (text: string): UnclearWord | undefined => {
  const suspects = placeValues(text, true).filter(
    ({ role, value }) => role !== 'aside' && (value.kind === 'number' || value.kind === 'length'),
  )
  const found = [...text.matchAll(LOOSE_TIMES)].find(({ 0: words, index }) =>
    suspects.some(({ value }) => index <= value.from && value.to <= index + words.length),
  )
  if (!found) return undefined
  const { 0: words, index } = found
  const times = words.replace(/(\d\d?)h\b/gi, '$1:00').replace(/(\d\d?)[.h]?(\d\d)/gi, '$1:$2')
  const range = { from: index, to: index + words.length }
  const unclear = inNoteOr(text, range, { what: 'the time', label: times, plain: times })
  return { ...unclear, question: `Do you mean ${times}?` }
}

interface TwoReadings {
  readonly pattern: RegExp
  /** Gets the pattern's groups. Each reading is a label, and the text that says it plainly if that's another. */
  readings(first: string, second: string): readonly (readonly [label: string, plain?: string])[]
}

const decimalHours = (hours: string): string => lengthAsTyped(Math.round(Number(hours) * 3600))

const UNCLEAR_LENGTHS: readonly TwoReadings[] = [
  // "at 13.30h"
  {
    pattern: /^at ([01]?\d|2[0-3])\.([0-5]\d) ?h[a-z]*$/i,
    readings: (hour, minute) => [[`At ${hour}:${minute}`], [decimalHours(`${hour}.${minute}`)]],
  },
  // "1.30h". Other digits than these, as in "1.25h" and "0.33h", are hardly minutes.
  {
    pattern: /^(\d\d?)[.,](?!00|25)([0-5][05]) ?h[a-z]*\b/i,
    readings: (hours, digits) => [
      [lengthAsTyped(3600 * Number(hours) + 60 * Number(digits))],
      [decimalHours(`${hours}.${digits}`)],
    ],
  },
  // ",5h"
  { pattern: /^,(\d\d?) ?h[a-z]*$/i, readings: (digits) => [[decimalHours(`.${digits}`)], [`${digits}h`]] },
  // "at 13h 20m"
  {
    pattern: /^at ([01]?\d|2[0-3])h (\d\d?) ?m[a-z]*$/i,
    readings: (hour, minutes) => [[`At ${hour}:00 for ${minutes}m`], [`${hour}h${minutes}m`]],
  },
  // "1400 hrs", and "1400 hrs 20m", which the scanner adds up.
  {
    pattern: /^(?:at )?([01]\d|2[0-3])([0-5]\d) ?h(?:rs)?\b/i,
    readings: (hour, minute) => [[`${hour}:${minute}`, `at ${hour}:${minute}`], [`${Number(hour + minute)} hours`]],
  },
]

/** A length that the scanner reads in one way, and many people in another. After "since" or "until", `time-or-length.ts` asks. */
const unclearLength = (text: string): UnclearWord | undefined =>
  placeValues(text, true).flatMap(({ role, value: { kind, from: start, to } }) => {
    const before = text.slice(0, start)
    if (role === 'aside' || kind !== 'length' || WORD_BEFORE_TIME.test(before)) return []
    const from = start - (/(?<!\S)(?:,|at )$/i.exec(before)?.[0].length ?? 0)
    return UNCLEAR_LENGTHS.flatMap(({ pattern, readings: read }) => {
      const [words, first = '', second = ''] = pattern.exec(text.slice(from, to)) ?? []
      if (words === undefined) return []
      const range = { from, to: from + words.length }
      const readings = read(first, second).map(([label, plain = label]) => ({
        label,
        text: replaceRange(text, range, plain),
      }))
      return { ...range, question: `What do you mean by ${quoted(words)}?`, readings }
    })
  })[0]

/** Figures that may be times of day or lengths. */
export const unclearTimeIn = (text: string): UnclearWord | undefined => unclearTimes(text) ?? unclearLength(text)

/** "20m planned: no disk full" answers a question, but "20m planned: no impact" begins a note. */
const unclearNo: Finder = (text, values) =>
  values.flatMap(({ to: from }) => {
    const [whole, word = ''] = /^(,? planned)[:?]? no (?=\p{L})/iu.exec(text.slice(from)) ?? []
    if (whole === undefined) return []
    const range = { from, to: from + whole.length }
    const readings = [
      // A typed "yes" takes the first.
      { label: 'Planned', text: replaceRange(text, range, ' planned: no ') },
      { label: 'Not planned', text: replaceRange(text, range, ' unplanned: ') },
    ]
    return { from, to: from + word.length, question: 'Was that planned work, which spends no budget?', readings }
  })[0]

/** The first such word in the values of a typed line, up to the colon that begins its note for sure. */
export function unclearWordIn(text: string, clock: Clock): UnclearWord | undefined {
  const colon = indexOfNoteColon(text)
  const values = valuesIn(text).filter(({ to }) => to <= colon)
  return [
    namedDay,
    unclearPlace,
    unclearWeekday,
    mistypedDay,
    foreignDay,
    unclearFraction,
    dottedDay,
    dashedDay,
    unclearOrdinal,
    unclearPercent,
    unclearTimeIn,
    unclearNo,
  ]
    .map((find) => find(text, values, clock))
    .find((word) => word && word.to <= colon)
}

/** Names of days and months in these languages are only asked about and never read, because many are also ordinary words. */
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
function foreignDayName(name: string): string | undefined {
  days ??= new Map(LANGUAGES.flatMap(dayNamesIn))
  return days.get(keyOf(name))
}

/** "15" and "Okt" are '15 Oct'. An English word is left alone, although "3 out" is a day in Portuguese. */
function foreignDate(dayOfMonth: string, name: string): string | undefined {
  const key = keyOf(name)
  if (isStop(key) || isCommonWord(key)) return undefined
  months ??= new Map(LANGUAGES.flatMap(monthNamesIn))
  const month = months.get(key)
  return month && `${dayOfMonth} ${month}`
}
