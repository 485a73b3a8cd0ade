// Judges a value that our parsers don't find in the message, by the words that the model quotes for it.
//
// A model reads "yday" and "half past one" better than we do. A quote can't prove that it read them right, so the reading is shown.

import type { Clock, ScannedValue } from '../../../core/read/values.ts'
import { listText } from '../../../format/text.ts'
import { timeOfDayText } from '../../../values/clock-time.ts'
import { isoDay, todayOf } from '../../../values/day.ts'
import { dueText } from '../../../values/due-day.ts'
import { findExactly } from '../../../values/review/quoting.ts'
import { scanFully } from '../../../values/scan/respell.ts'
import { DAY_MS } from '../../../values/time.ts'
import { blankOut } from '../../../values/values.ts'
import { type Figure, findFigures, matchesMessageFigure } from './numbers.ts'

const anyOf = (words: string): RegExp => new RegExp(String.raw`\d|\b(?:${words.trim().split(/\s+/).join('|')})\b`, 'i')
const NUMBERS = String.raw`zero one two three four five six seven eight nine ten eleven twelve \w+teen(?:th)? \w+t(?:y|ieth)
  first second third fourth fifth sixth seventh eighth ninth tenth twelfth couple few`

/** Words that may name a day. */
const DAY_WORD =
  anyOf(String.raw`${NUMBERS} \w*days? y'?d(?:ay|y)? yest\w* to?mo?r+o?w? tdy tonight \w*nights? morning afternoon arvo
  evening (?:mon|tues?|weds?|thu(?:rs?)?|fri|sat|sun) jan\w* feb\w* mar(?:ch)? apr\w* may june? july? aug\w* sep\w* oct\w* nov\w* dec\w*
  week\w* wks? months? quarters? years? eo[dwmqy] ago`)
/** Words that may give a time of day, a length, a share or a count. */
const QUANTITY_WORD =
  anyOf(String.raw`${NUMBERS} hundred\w* thousand\w* [mb]illion\w* dozen\w* nines half halv\w+ quarters? \w+ths thirds
  pair both twice once again doubl\w+ tripl\w+ percent all every\w* nobody none noon midday midnight o'?clock past now ago before
  after later earlier sooner secs? seconds mins? minutes? h(?:ou)?rs? days? weeks? fortnight months? years?`)

/**
 * Finds a model's quote in the message, and returns the message's own words. A quote may have pieces with "|" between
 * them. Returns undefined unless the message has them all.
 */
export function findQuote(quote: string, message: string): string | undefined {
  const pieces = quote.split(/\||…|\.{3}/).flatMap((each) => each.trim() || [])
  const found = pieces.map((piece) => findExactly(piece, message))
  if (found.length === 0 || found.includes(undefined)) return undefined
  return [...new Set(found.map((range) => message.slice(range?.from, range?.to)))].join(' … ')
}

/** Whether our parsers are sure of a value. They aren't of a bare number, of "a couple of hours", or of "13h20" (a length or a time). */
const isBeyondDoubt = ({ kind, value, text }: ScannedValue): boolean =>
  ['time', 'range'].includes(kind) || (kind !== 'number' && !Number.isNaN(value) && !/^\d\d?h\d\d$/i.test(text))

/** Two days may be the same if their weekday or their day of the month is, since "Tues" names no week and "the 19th" no month. */
function mayBeSameDay(one: Figure, other: Figure): boolean {
  const [a, b] = [one, other].map(({ value }) => isoDay(String(value)))
  return !a || !b || a.dayOfWeek === b.dayOfWeek || a.day === b.day
}

/**
 * Whether a quote may mean a figure. It may if it has words that our parsers can't read, and the parsers find no other
 * figure of that kind in it.
 * @param whole all figures of the value
 */
export function mayMean(quote: string, figure: Figure, whole: readonly Figure[], clock: Clock): boolean {
  const rivals = findFigures(quote, clock).filter(
    (each) => each.kind === figure.kind && !whole.some((used) => matchesMessageFigure(used, each)),
  )
  if (figure.kind === 'zone') return rivals.length === 0
  // "A third" may be written as 33% or 33.3%.
  const isRounded = ({ value, of }: Figure): boolean =>
    of.kind === 'part' && Math.abs(Number(value) - Number(figure.value)) < 1
  if (rivals.some(isRounded)) return true
  // Our parsers read "half four" as a share.
  const mayBeTime = ({ kind, text }: ScannedValue): boolean =>
    figure.kind === 'time' && kind === 'part' && text.startsWith('half ')
  const read = scanFully(quote).filter((each) => isBeyondDoubt(each) && !mayBeTime(each))
  if (!['day', 'month', 'year'].includes(figure.kind))
    return QUANTITY_WORD.test(blankOut(quote, read)) && !rivals.some(({ of }) => isBeyondDoubt(of))
  // Our parsers read "three weeks after the release" as a length, but it names a day, so lengths of days don't count as read.
  const others = read.filter(({ kind, value }) => kind !== 'length' || value * 1000 < DAY_MS)
  return DAY_WORD.test(blankOut(quote, others)) && rivals.every((rival) => mayBeSameDay(rival, figure))
}

const LANGUAGES = 'cs da de es fi fr hi id it ja ko nb nl pl pt ru sv tr uk vi zh'.split(' ')

/** Whether a quote names a day within a week of today in another language, such as "ayer" or "el lunes". */
export function isForeignDay({ kind, value }: Figure, quote: string, clock: Clock): boolean {
  const day = kind === 'day' ? isoDay(String(value)) : undefined
  const days = day && todayOf(clock).until(day).days
  if (!day || days === undefined || Math.abs(days) > 7) return false
  const names = LANGUAGES.flatMap((language) => [
    new Intl.RelativeTimeFormat(language, { numeric: 'auto' }).format(days, 'day'),
    day.toLocaleString(language, { weekday: 'long' }),
  ])
  return names.some((name) => findExactly(name, quote))
}

/**
 * Whether a figure is a day other than today or yesterday. A wrong day moves an incident to another window, which is
 * easy to overlook.
 */
export function isFarDay({ kind, value }: Figure, clock: Clock): boolean {
  const today = todayOf(clock)
  return kind === 'day' && ![today, today.subtract({ days: 1 })].some((day) => day.toString() === value)
}

function figureText({ kind, value, of }: Figure, clock: Clock): string {
  if (kind === 'time' && Number.isFinite(value)) return timeOfDayText(Number(value))
  if (kind === 'day' && isoDay(String(value))) return dueText(String(value), clock)
  return kind === 'zone' ? String(value) : of.text
}

/** Lists what a quote was read as, such as "Wed 11 Nov, 13:30 and 13:50". */
export const readingText = (figures: readonly Figure[], times: readonly string[], clock: Clock): string =>
  listText([...new Set([...figures.map((each) => figureText(each, clock)), ...times])])
