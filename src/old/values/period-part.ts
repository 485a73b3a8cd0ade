// Finds the words that make a period or a day mean other days than its own: "the first week of December", "before 3 Nov".

import type { TextRange } from '../../core/read/values.ts'
import { periodIn } from '../../values/period.ts'
import { wordSet } from '../../values/scan/chat-words.ts'
import { numberOf } from '../../values/scan/numbers.ts'
import { matchesOf } from '../../values/scan/patterns.ts'
import { spanIn } from '../../values/span-in-sentence.ts'
import { blankOut, valuesIn } from '../../values/values.ts'

type Day = Temporal.PlainDate

const CUES = wordSet('early mid late before after until till')
const EDGES = wordSet('start beginning middle end part half weekends weekdays')
const PLACES = ['first', 'second', 'third', 'fourth']
const LAST = ['last', 'final']
const UNITS = wordSet('day days week weeks weekend fortnight month months half part')

export interface PeriodPart extends TextRange {
  /** Such as "first week" or "before", in lower case. `from` and `to` also cover the little words around them. */
  readonly words: readonly string[]
  /** The period that they narrow, as it was written. */
  readonly whole: string
}

/** How many of the last of these words narrow the period that follows them. */
function countNarrowing(before: readonly string[]): number {
  const [joint = '', unit = '', ...earlier] = before.toReversed()
  if (CUES.has(joint)) return 1
  if (joint !== 'of' && joint !== 'in') return 0
  if (CUES.has(unit)) return 2
  const place = earlier.slice(0, 2).findIndex((word) => [...PLACES, ...LAST].includes(word))
  if (place >= 0 && (UNITS.has(unit) || unit.endsWith('day'))) return place + 3
  return EDGES.has(unit) || (unit === 'week' && joint === 'of') ? 2 : 0
}

function periodsAndDaysIn(text: string): TextRange[] {
  const found: TextRange[] = valuesIn(text).filter(({ kind }) => kind === 'day')
  for (let next = periodIn(text); next; next = periodIn(blankOut(text, found))) found.push(next)
  return found
}

export function periodPartIn(text: string): PeriodPart | undefined {
  const tokens = matchesOf(text, /[\p{L}\d]+/gu).map(({ 0: word, index }) => ({ word: word.toLowerCase(), index }))
  if (!tokens.some(({ word }) => CUES.has(word) || EDGES.has(word) || UNITS.has(word) || word.endsWith('day')))
    return undefined
  // "Half of August" would be scanned as a share.
  for (const { from, to } of periodsAndDaysIn(text.replaceAll('half', 'part'))) {
    const before = tokens.filter(({ index }) => index < from)
    const own = before.splice(before.length - countNarrowing(before.map(({ word }) => word)))
    if (own.length === 0 || spanIn(text)?.to === to) continue
    const start = before.findLastIndex(({ word }) => !['the', 'in', 'at', 'on', 'for', 'during'].includes(word)) + 1
    const words = own.map(({ word }) => word).filter((word) => word !== 'of' && word !== 'in')
    return { from: tokens[start]?.index ?? 0, to, words, whole: text.slice(from, to) }
  }
  return undefined
}

const THIRDS: Readonly<Record<string, number>> = {
  early: 0,
  start: 0,
  beginning: 0,
  mid: 1,
  middle: 1,
  late: 2,
  end: 2,
}

/** The first and the last day that these words likely mean within a period. Undefined if there's no telling. */
export function likelyDays(words: readonly string[], first: Day, last: Day): readonly [Day, Day] | undefined {
  const [place = '', count = ''] = words
  const days = first.until(last).days + 1
  const slice = (nth: number, length: number): readonly [Day, Day] | undefined => {
    const from = Math.floor(LAST.includes(place) ? days - length : nth * length)
    const to = LAST.includes(place) ? days : Math.floor((nth + 1) * length)
    return from >= 0 && from < to && to <= days ? [first.add({ days: from }), first.add({ days: to - 1 })] : undefined
  }
  if (place === 'week' && days === 1)
    return [first.add({ days: 1 - first.dayOfWeek }), first.add({ days: 7 - first.dayOfWeek })]
  if (count === 'half' && days === first.daysInYear) {
    const july = first.add({ months: 6 })
    return place === 'first' ? [first, july.subtract({ days: 1 })] : [july, last]
  }
  const third = THIRDS[place]
  if (third !== undefined) return slice(third, days / 3)
  const length = { day: 1, days: 1, week: 7, weeks: 7, fortnight: 14, half: days / 2 }[words.at(-1) ?? '']
  return length ? slice(PLACES.indexOf(place), length * (words.length > 2 ? numberOf(count) : 1)) : undefined
}
