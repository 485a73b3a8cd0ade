// Tells whether an outage only says another one again, so that it isn't counted twice.

import { JOINS, type OutageValues, type PlacedOutage, textBetween } from './types.ts'

/** Of "10:00-10:30 (11:00-11:30 CET)", the first one with a zone counts. */
function isInSecondZone(range: PlacedOutage, all: readonly PlacedOutage[], { text, times }: OutageValues): boolean {
  const hasZone = ({ from, to }: PlacedOutage): boolean =>
    times.some((time) => from <= time.from && time.from < to && (time.parts?.toZone ?? time.parts?.fromZone))
  // With a zone of its own it gives way to the range before it, and without one to the range after it.
  const twin = all[all.indexOf(range) + (hasZone(range) ? -1 : 1)]
  if (twin?.outage.from === undefined || twin.outage.seconds !== range.outage.seconds) return false
  return hasZone(twin) && /^ ?[(/] ?$/.test(textBetween(text, range, twin))
}

const clockRanges = (all: readonly PlacedOutage[]): PlacedOutage[] =>
  all.filter(({ outage }) => outage.from !== undefined)

function isSumOf(parts: readonly PlacedOutage[], { outage: { seconds } }: PlacedOutage): boolean {
  const sum = parts.reduce((total, { outage }) => total + outage.seconds, 0)
  return parts.length > 1 && Math.abs(sum - seconds) < 1
}

/** In an option's list, a length has to repeat one range or their sum exactly, and nothing may join it to them. */
function isRestatedInList(length: PlacedOutage, all: readonly PlacedOutage[], text: string): boolean {
  const isJoinedTo = (other: PlacedOutage | undefined): boolean =>
    other !== undefined && JOINS.test(textBetween(text, other, length))
  const ranges = clockRanges(all)
  if (ranges.some((range) => range.outage.seconds === length.outage.seconds && !isJoinedTo(range))) return true
  return isSumOf(ranges, length) && !isJoinedTo(all[all.indexOf(length) - 1])
}

/** "14:02-14:49, so 47 minutes". It has to agree to the minute. */
const repeatsRange = (length: PlacedOutage, range: PlacedOutage, text: string): boolean =>
  Math.abs(range.outage.seconds - length.outage.seconds) <= 60 &&
  !/\+|^ and $|\b(?:plus|another|again)\b/i.test(textBetween(text, length, range))

/** "Plus 6, sorry, 6 minutes" */
const isCorrectedBy = (length: PlacedOutage, next: PlacedOutage | undefined, text: string): boolean =>
  next?.outage.seconds === length.outage.seconds && /\b(?:sorry|i mean)\W*$/i.test(textBetween(text, length, next))

/** A sum needs a word or a sign, because "5, 7 and 12 minutes" are three outages. */
function isCalledSum({ from, to }: PlacedOutage, text: string): boolean {
  const around = `${text.slice(Math.max(0, from - 16), from)}#${text.slice(to, to + 24)}`
  return /total|together|in all|overall|combined|\bsum|(?:=|\bso|makes|that['’]?s) ?#|#[^\d,]*[:(]/i.test(around)
}

function isRestatedInSentence(length: PlacedOutage, all: readonly PlacedOutage[], text: string): boolean {
  if (clockRanges(all).some((range) => repeatsRange(length, range, text))) return true
  if (isCorrectedBy(length, all[all.indexOf(length) + 1], text)) return true
  const others = all.filter((each) => each !== length)
  return isCalledSum(length, text) && isSumOf(others, length)
}

/** A range in a second zone, or a length that repeats a range or is the sum of the others. */
export function isRestatement(placed: PlacedOutage, all: readonly PlacedOutage[], values: OutageValues): boolean {
  const { from, written } = placed.outage
  if (from !== undefined) return isInSecondZone(placed, all, values)
  if (written !== undefined) return false
  return values.isList ? isRestatedInList(placed, all, values.text) : isRestatedInSentence(placed, all, values.text)
}
