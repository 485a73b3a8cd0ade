// The quantities of a typed line that has outages among its values. Options take quantities one by one, so all the words of an outage's
// time have to be one: "14h02-14h49", "20 Dec 14:02 for 47m". This only finds where they begin and end, and `list.ts` reads them.

import { isDeepStrictEqual } from 'node:util'
import { cacheRecent } from '../../lib/runtime/recent.ts'
import { overlap } from '../kind.ts'
import { quantitiesIn } from '../quantity.ts'
import type { Quantity, ScannedValue, TextRange } from '../types.ts'
import { isTimed, valuesIn } from '../values.ts'
import { placeValues } from './place.ts'
import { TROUBLE } from './roles.ts'
import { WORD_BEFORE_TIME } from './time-or-length.ts'
import { textBetween } from './types.ts'
import { unclearTimeIn } from './unclear-word.ts'

const LINKS: ReadonlySet<string> = new Set([
  '',
  ...'at on for from since to until till starting started ending ended each'.split(' '),
])

/** The kinds of neighbours that can belong to one outage. */
const PAIRS: ReadonlySet<string> = new Set([
  'time time',
  'time day',
  'day time',
  'time length',
  'length time',
  'length day',
  'day length',
  'range day',
  'day range',
  'length times',
])

/** Whether a value can only be a part of an outage, if it stands beside another one. */
function mayJoin(value: ScannedValue, text: string): boolean {
  const { kind, from, text: written } = value
  // Whole days are the window, "today" may be one too, and "6x" is a burn rate.
  if (kind === 'length') return value.value % 86_400 > 0 || text.endsWith('for ', from)
  if (kind === 'times') return !/[x×]$/i.test(written)
  return kind !== 'day' || /\d/.test(written)
}

/** Whether `next` is part of the same time as the values before it, as in "yesterday at 14:02 for 20 minutes". */
function continues(group: readonly ScannedValue[], next: ScannedValue, text: string): boolean {
  const last = group.at(-1) as ScannedValue
  const gap = textBetween(text, last, next).toLowerCase().replace(/^\)/, '')
  // "14:02-14:49 (47m)"
  if (last.kind === 'range' && next.kind === 'length')
    return gap === ' (' && text[next.to] === ')' && mayJoin(next, text)
  const pair = [last, next]
  if (!PAIRS.has(`${last.kind} ${next.kind}`) || !gap.split(' ').every((word) => LINKS.has(word))) return false
  // "47m 1:30" may be two lengths.
  if (gap === ' ' && pair.some((each) => /^\d:\d\d$/.test(each.text))) return false
  // In "20m at 14:00 for 5m", the time belongs to the length after it.
  if (last.kind === 'length' && text.startsWith(' for ', next.to)) return false
  const isOnClock = [...group, next].some(({ kind }) => kind === 'time')
  const isFull = isTimed(next) && group.filter(isTimed).length > 1
  return !isFull && pair.every((each) => mayJoin(each, text) || (each.kind === 'day' && isOnClock))
}

function timesIn(text: string): TextRange[] {
  const groups: ScannedValue[][] = []
  for (const value of valuesIn(text)) {
    const group = groups.at(-1)
    if (group && continues(group, value, text)) group.push(value)
    else groups.push([value])
  }
  return groups.flatMap((group) => {
    const [first, second] = group as [ScannedValue, ...ScannedValue[]]
    // Some spellings are only times after their word, so that belongs to them.
    const before = text.slice(Math.max(0, first.from - 12), first.from)
    const [lead = ''] = WORD_BEFORE_TIME.exec(before) ?? /\b(?:at|on) $/i.exec(before) ?? []
    const isRunning = lead.toLowerCase() === 'since ' && isTimed(first) && mayJoin(first, text)
    // "2 days ago" must not pass for a length.
    const isAgo = first.kind === 'day' && text.endsWith(' ago', first.to)
    // A single value is left out, unless it's a range, "since 14:00" or "2 days ago".
    if (!second && first.kind !== 'range' && !isRunning && !isAgo) return []
    const { to } = group.at(-1) as ScannedValue
    // The closing bracket of "14:02-14:49 (47m)" belongs to the time too.
    const isOpen = text[to] === ')' && text.slice(first.from, to).includes('(')
    return { from: first.from - lead.length, to: to + Number(isOpen) }
  })
}

/** A count that only announces the lengths after it, and where those end: "2 outages of 10m and 20m". */
export function announcedList(text: string): (TextRange & { readonly count: ScannedValue }) | undefined {
  const count = placeValues(text).find(({ role, after }) => role === 'repeats' && TROUBLE.test(after))?.value
  if (count?.kind !== 'number' || count.value < 2) return undefined
  const listed = valuesIn(text)
    .filter(({ from }) => from > count.from)
    .slice(0, count.value)
  const isList =
    listed.length === count.value && listed.every((each) => each.kind === 'length' && mayJoin(each, text))
  return isList ? { count, from: count.from, to: (listed.at(-1) as ScannedValue).to } : undefined
}

/** Whether the plain scanner, which the learned reader uses, would see other times in a text. */
export const hasOwnSpelling = (text: string): boolean =>
  !isDeepStrictEqual(outageQuantitiesIn(text), quantitiesIn(text))

/** In order, and none overlaps another. */
export const outageQuantitiesIn = cacheRecent((text): readonly Quantity[] => {
  const unclear = unclearTimeIn(text)
  // A length by itself may be the window, and is only asked about once it's an outage.
  const isLength = quantitiesIn(text).some(
    ({ kind, from, to }) => kind === 'duration' && from === unclear?.from && to >= unclear.to,
  )
  let quantities = quantitiesIn(text)
  for (const range of [timesIn(text), announcedList(text) ?? [], unclear && !isLength ? unclear : []].flat()) {
    const parts = [range, ...quantities.filter((each) => overlap(each, range))]
    const from = Math.min(...parts.map((each) => each.from))
    const to = Math.max(...parts.map((each) => each.to))
    const others = quantities.filter((each) => !parts.includes(each))
    quantities = [...others, { kind: 'clock', from, to, text: text.slice(from, to) }]
  }
  return quantities.toSorted((a, b) => a.from - b.from)
})
