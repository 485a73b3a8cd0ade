// Finds a number on a typed line that may change the outage's figure, or may only be a part of the note: "20m 95% disk full",
// "10m each x3", "1h ignoring 10m". After a colon, it's the note for sure.

import { isStop, words } from '../../lib/search/words.ts'
import { replaceRange } from '../kind.ts'
import { lengthAsTyped, withReading } from '../time.ts'
import type { ScannedValue, TextRange } from '../types.ts'
import { isTimed } from '../values.ts'
import { isEnd } from './build.ts'
import { CAUSE, indexOfNoteColon } from './clauses.ts'
import { findDivision, withDivision } from './partly-planned.ts'
import { type Placement, placeValues } from './place.ts'
import { doubtText, MOST_OUTAGES } from './report.ts'
import { METRIC, RESPONSE, TROUBLE, takesOff } from './roles.ts'
import { JOINS } from './types.ts'
import { asImpact, IN_NOTE, inNoteOr, type UnclearWord } from './unclear-word.ts'

type NumberMeaning = UnclearWord['readings'][number]

/** The place of a percentage and the word beside it, if that names a gauge: "95% disk", "cpu at 95%". */
export function gaugeAround(text: string, { from, to }: TextRange): TextRange | undefined {
  const [next = ''] = /^ \p{L}+/u.exec(text.slice(to, to + 20)) ?? []
  if (METRIC.test(next)) return { from, to: to + next.length }
  const [last = ''] = /\p{L}+ (?:at )?$/u.exec(text.slice(Math.max(0, from - 20), from)) ?? []
  return METRIC.test(last) && next !== ' of' ? { from: from - last.length, to } : undefined
}

/** In "20m 95% disk full", the percentage may be the share that was hit, or the gauge's. */
function impactOrGauge(text: string, { role, value }: Placement): UnclearWord | undefined {
  const isPartialImpact = role === 'hit' && value.kind === 'percent' && value.value < 1
  return isPartialImpact && gaugeAround(text, value) ? inNoteOr(text, value, asImpact(value.text)) : undefined
}

/** These tie a length to the words of the note: "timeout after 30s", "the job ran for 3 hours". */
const TIES: ReadonlySet<string> = new Set(
  'after at by every for from in of over ran than to took under was within'.split(' '),
)

/** The line with the outage's time in other words, and without the number. */
const rewritten = (text: string, time: ScannedValue, number: TextRange, by: string): string =>
  replaceRange(replaceRange(text, number, ''), time, by)

/** Reads "10m, x3" or "10m, 3 blips" as that many outages of this length. Empty if the value can't be such a count. */
function asFactor(text: string, time: ScannedValue, { value, before, after }: Placement): NumberMeaning[] {
  const [sign = ''] = /(?<!\p{L})[x×*] ?$/iu.exec(before) ?? []
  const count = value.value
  const saysHowOften =
    sign !== '' || words(before).at(-1) === 'times' || ['outages', 'blips'].includes(words(after)[0] ?? '')
  const isFactor = value.kind === 'times' || (value.kind === 'number' && saysHowOften)
  if (!isFactor || time.kind !== 'length' || !Number.isInteger(count) || count < 2 || count > MOST_OUTAGES) return []
  const number = { from: value.from - sign.length, to: value.to }
  return [{ label: `${count} × ${time.text}`, text: rewritten(text, time, number, `${count} x ${time.text}`) }]
}

/** "20m, retried 5m": the second length may be another outage, add to the first, or be taken off it. */
function asLength(text: string, time: ScannedValue, { value, before, after }: Placement): NumberMeaning[] {
  const isAdded = JOINS.test(before)
  const isTakenOff = takesOff(before)
  const isOfOutage = isAdded && TROUBLE.test(words(before).slice(-2).join(' ') + after)
  if (TIES.has(words(before).at(-1) ?? '') && !isOfOutage) return []
  // Seconds beside minutes are rather a latency.
  const leastSeconds = time.value < 60 || isTakenOff || isAdded ? 1 : 60
  if (!(value.value >= leastSeconds)) return []
  if (time.kind !== 'length') {
    const both = rewritten(text, time, value, `${time.text} and ${value.text}`)
    return isTakenOff ? [] : [{ label: 'Another outage', text: both }]
  }
  const total = lengthAsTyped(isTakenOff ? time.value - value.value : time.value + value.value)
  const number = isTakenOff ? { from: value.from - before.length, to: value.to } : value
  return total === '0s' ? [] : [{ label: `${total} in all`, text: rewritten(text, time, number, total) }]
}

/** "20m at 1430" */
function asStart(text: string, time: ScannedValue, { value, before }: Placement): NumberMeaning[] {
  const [, hour, minute] = /^([01]\d|2[0-3])([0-5]\d)$/.exec(value.text) ?? []
  if (!hour || time.kind !== 'length' || !['at', 'from', 'around'].includes(before.trim())) return []
  const number = { from: value.from - before.length, to: value.to }
  return [
    { label: `From ${hour}:${minute}`, text: rewritten(text, time, number, `${time.text} at ${hour}:${minute}`) },
  ]
}

function asClockTime(text: string, time: ScannedValue, { value }: Placement): NumberMeaning[] {
  const as = (label: string, by: string): NumberMeaning[] => [{ label, text: rewritten(text, time, value, by) }]
  if (value.kind === 'range')
    return time.kind === 'range'
      ? as('Another outage', `${time.text} and ${value.text}`)
      : as(`It was ${value.text}`, value.text)
  // A time that isn't the end leaves the length as it is.
  if (!isEnd(text, value) || time.kind === 'length') return []
  const end = time.parts?.toTime
  const range = end ? withReading(time.text, end, value.text) : `${time.text} to ${value.text}`
  return as(`It ended at ${value.text}`, range)
}

function readerFor(value: ScannedValue): typeof asLength {
  if (value.kind === 'length') return asLength
  return isTimed(value) ? asClockTime : asFactor
}

/** The question about a value after the outage's time that wasn't counted, but may be a start, a factor or another length. */
function unclearAside(text: string, time: ScannedValue, placement: Placement): UnclearWord | undefined {
  const { role, value, before, after, phrase } = placement
  const isLeftOut = role === 'aside' || (role === 'doubt' && takesOff(before))
  if (!isLeftOut || value.from < time.to || CAUSE.test(phrase)) return undefined
  // The words may say what it measures or counts: "30s timeout", "3x traffic", "paged twice".
  const [, next = ''] = /^[ -]?(\p{L}+)/u.exec(after.toLowerCase()) ?? []
  const isNamed = next !== '' && !isStop(next) && !TROUBLE.test(next)
  const isExplained = !takesOff(before) && (isNamed || RESPONSE.test(before))
  const readings = (isExplained ? [asStart] : [asStart, readerFor(value)]).flatMap((each) =>
    each(text, time, placement),
  )
  if (readings.length === 0) return undefined
  const question = `${doubtText([value.text])} Should I count it, or is it part of the note?`
  const start = value.from - before.length
  // A colon starts the note, so adding one settles that a doubted value is part of it.
  const asNote = role === 'aside' ? text : replaceRange(text, { from: start, to: start }, ':')
  return { from: value.from, to: value.to, question, readings: [...readings, { label: IN_NOTE, text: asNote }] }
}

export function unclearNumberIn(text: string): UnclearWord | undefined {
  const placed = placeValues(text.slice(0, indexOfNoteColon(text)), true)
  const roles = withDivision(placed, findDivision(placed, text))
  const time = roles.findLast(({ role }) => role === 'time')?.value
  return roles
    .values()
    .map((each) => impactOrGauge(text, each) ?? (time && unclearAside(text, time, each)))
    .find(Boolean)
}
