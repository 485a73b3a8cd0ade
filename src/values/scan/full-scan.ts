// Scans a text with every zone, date and count that we can read.
//
// The learned weights depend on the scanner, so it knows only the spellings that they were trained with. Any other gets a stand-in that
// it knows, and the values come back with the words that were written.

import { cacheRecent } from '../../lib/runtime/recent.ts'
import { MERIDIEM } from '../clock-time.ts'
import { ABBREVIATION, IANA_NAME, leadingPlace, UTC_OFFSET, ZONE_NAME } from '../time-zones.ts'
import type { ScannedValue, TextRange } from '../types.ts'
import { matchesOf } from './patterns.ts'
import { scan } from './scan.ts'
import { DAY, MONTH, WEEKDAY } from './times.ts'

/** A part of a text, and what the scanner gets instead. */
export interface Respelling extends TextRange {
  readonly spelled: string
}

/** Scans the text with these parts replaced. The places are those in the text as it was. Of two that overlap, the first counts. */
export function scanRespelled(
  text: string,
  parts: readonly Respelling[],
  scanner: typeof scan,
): readonly ScannedValue[] {
  if (parts.length === 0) return scanner(text)
  let whole = ''
  let end = 0
  const shifts: (readonly [at: number, by: number])[] = []
  for (const { from, to, spelled } of parts.toSorted((a, b) => a.from - b.from)) {
    if (from < end) continue
    whole += text.slice(end, from) + spelled
    end = to
    shifts.push([whole.length, to - whole.length])
  }
  let passed = 0
  /** The values come in order, so each shift is passed once. */
  function typedAt(at: number): number {
    while ((shifts[passed]?.[0] ?? Number.POSITIVE_INFINITY) <= at) passed++
    return at + (shifts[passed - 1]?.[1] ?? 0)
  }
  return scanner(whole + text.slice(end)).map((each) => ({ ...each, from: typedAt(each.from), to: typedAt(each.to) }))
}

const rangeOf = ({ index, 0: whole }: RegExpExecArray): TextRange => ({ from: index, to: index + whole.length })

/** In characters. */
export const LONGEST_ZONE = 60
const BEHIND_TIME = new RegExp(String.raw`(?<=:\d\d(?:\.\d{1,9})?|\d${MERIDIEM}|noon|midnight) ?[a-z]`, 'gi')
const ZONE_FIRST = new RegExp(`^ ?${ZONE_NAME}`, 'i')
/** Behind a name, these show that it doesn't begin a note: "10:00 Berlin to 10:30", "10:00-10:30 Berlin yesterday". */
export const AFTER_ZONE = new RegExp(
  String.raw`^(?:\s*(?:$|[,;:.!?)–—-])| (?:\d|(?:to|until|till|for|on|and|yesterday|today|last|this|planned|${WEEKDAY})\b))`,
  'i',
)

/** The zones behind clock times, and the words there that only the scanner would take for one: "14:02 west region fails". */
function zonesAndOthers(text: string): { readonly zones: TextRange[]; readonly others: TextRange[] } {
  const [zones, others]: [TextRange[], TextRange[]] = [[], []]
  for (const { index: from } of matchesOf(text, BEHIND_TIME)) {
    const rest = text.slice(from, from + LONGEST_ZONE)
    const [name] = ZONE_FIRST.exec(rest) ?? []
    // "09:00 UTC-10:00" may be a range, which the scanner tells.
    if (name && /-\d+:/.test(name)) continue
    const place = name ? undefined : leadingPlace(rest)
    const isZone = place && (place.isSure || AFTER_ZONE.test(text.slice(from + place.length, from + LONGEST_ZONE)))
    const length = name?.length ?? (isZone ? place.length : 0)
    if (length > 0) zones.push({ from, to: from + length })
    else if (/^ (?:west|wet|central)\b/i.test(rest)) others.push({ from: from + 1, to: from + 2 })
  }
  return { zones, others }
}

/** A date with its year in figures: "2026/11/13", "13.11.2026", "11/13/2026", "13-Nov-26". */
export const FULL_DATE = String.raw`(?:[12]\d{3}[-/.][01]?\d[-/.][0-3]?\d|[0-3]?\d[-/.][0-3]?\d[-/.]20\d\d|[0-3]?\d[/-]${MONTH}[/-](?:20)?\d\d)(?!\d)`
/** A part of each is another day, so the scanner mustn't see these words. */
const RELATIVE_DAY = `(?:next|coming) ${WEEKDAY}|${WEEKDAY},? (?:of )?(?:last|next) week|(?:the )?day (?:before yesterday|after tomorrow)`
/** The days that the scanner's `DAY` doesn't find, or not with their weekday. */
export const OTHER_DAY = String.raw`(?:(?:${WEEKDAY},? )?(?:${FULL_DATE}|(?:\d\d?\/\d\d?(?:\/\d\d)?|[0-3]?\d\.[01]?\d\.)(?=,? (?:at |from )?\d\d?:))|(?:y['’]?day|yest|${RELATIVE_DAY})\b)`
export const OTHER_DAYS = new RegExp(
  String.raw`(?<![\w./-])(?!\d{4}-\d\d-\d\d|\d\d?\.\d\d?\.20|\d\d?\/\d\d?[ ,])${OTHER_DAY}`,
  'gi',
)
/** `day.ts` reads these, but the scanner finds only a part of each. */
export const LONGER_DAY = `(?:${[
  String.raw`(?:${WEEKDAY},? )?the (?=\d\w* (?:of )?${MONTH})${DAY}`,
  String.raw`(?<=\b(?:on|the) )\d\d?/\d\d?(?!/| of\b| \w{3,}s\b)`,
  String.raw`${WEEKDAY},? (?:the )?\d\d?(?:st|nd|rd|th)(?! (?:of )?${MONTH})`,
  // No sentence ends before one of these marks, so the second dot belongs to a date.
  String.raw`[0-3]?\d\.[01]\d\.(?=[),:;?])|(?<=the |${WEEKDAY}, |(?:incident|outage) (?:from|of) )[0-3]?\d\.[01]\d\.`,
].join('|')})`

const ONE_POINT = /(?<![\d.,])[1-9]\d{0,2}\.\d{3}(?![\w%]|[.,]\d| ?%)/g
const TWO_POINTS = /(?<![\d.])\d{1,3}(?:\.\d{3}){2}(?!\.?\d)/
const COUNTED =
  /^ (?:(?:total|failed|bad|good|http|api) )?(?:failed|fails|failures|errors|5xx|timeouts|req(?:uest)?s|calls|events|messages|orders|payments|transactions|jobs|users)\b(?! ?\/| (?:per|an?|each|every) )/i

/**
 * The numbers such as "3.200" that are thousands: they count things, or the text has points between thousands elsewhere.
 * "99.995" is a target, unless it's the total after a number of failures.
 */
function thousands(text: string): RegExpExecArray[] {
  const isUsual = TWO_POINTS.test(text)
  return matchesOf(text, ONE_POINT).filter(({ 0: numeral, index }) => {
    const [before, after] = [
      text.slice(Math.max(0, index - 40), index),
      text.slice(index + numeral.length).slice(0, 40),
    ]
    const isTotal = /\d (?:\w+ )?(?:failed|errors|failures)(?: \w+)? (?:out )?of $/i.test(before)
    const isCount = COUNTED.test(after) || /^ (?:out )?of \d[\d.,]{3}/.test(after)
    const hasUnit = /^ (?:[mµn]?s|sec|min|h|hours?|seconds?|minutes?|days?)\b/i.test(after)
    return isTotal || (!/^9\d\./.test(numeral) && (isCount || (isUsual && !hasUnit)))
  })
}

/** No calendar and no list of zones has these. */
const STAND_IN = /9999-\d\d-\d\d| Etc\/_+/g

/** @param otherDays finds the days that need a stand-in */
export function scanWithStandIns(text: string, otherDays = OTHER_DAYS): readonly ScannedValue[] {
  const standIns = new Map<string, string>()
  const standingIn = (ranges: readonly TextRange[], nth: (count: number) => string): Respelling[] =>
    ranges.map(({ from, to }) => ({ from, to, spelled: standInFor(text.slice(from, to), nth) }))
  function standInFor(written: string, nth: (count: number) => string): string {
    if (!standIns.has(written)) standIns.set(written, nth(standIns.size))
    return standIns.get(written) as string
  }
  const { zones, others } = zonesAndOthers(text)
  const parts = [
    ...standingIn(zones, (count) => ` Etc/${'_'.repeat(count + 1)}`),
    ...standingIn(matchesOf(text, otherDays).map(rangeOf), (count) =>
      String(count)
        .padStart(4, '0')
        .replace(/(..)(..)/, '9999-$1-$2'),
    ),
    ...others.map((range) => ({ ...range, spelled: '_' })),
    ...thousands(text).map((match) => ({ ...rangeOf(match), spelled: match[0].replace('.', '') })),
  ]
  if (parts.length === 0) return scan(text)
  const written = new Map([...standIns].map(([words, standIn]) => [standIn, words]))
  const restored = (part: string | undefined) => part?.replace(STAND_IN, (standIn) => written.get(standIn) ?? standIn)
  return scanRespelled(text, parts, scan).map((each) => ({
    ...each,
    text: text.slice(each.from, each.to),
    ...(each.parts && {
      parts: Object.fromEntries(Object.entries(each.parts).map(([name, part]) => [name, restored(part)])),
    }),
  }))
}

/** All quantities of a text, as `scan` gives them. */
export const scanFully = cacheRecent(scanWithStandIns, 4)

const NAME = `(?:${UTC_OFFSET}|${IANA_NAME}|(?!z\\b)${ABBREVIATION})`
/** What may stand before the zone. The "hrs" of "14:30 hrs IST" belongs to the time. */
const LEAD = /^(?: ?h(?:rs)?)?,?(?: in)? \(?/i
const NAME_FIRST = new RegExp(String.raw`^(${NAME})(?: time\b)?`, 'i')
const NAME_LAST = new RegExp(String.raw`(?<!\S)(${NAME}) $`, 'i')

/** The zone that a text begins with, and its length with the comma or the brackets around it. */
export function leadingZone(text: string): { readonly name: string; readonly length: number } | undefined {
  const [lead] = LEAD.exec(text) ?? []
  if (lead === undefined) return undefined
  const rest = text.slice(lead.length)
  const [whole, written] = NAME_FIRST.exec(rest) ?? []
  const place = whole === undefined && /\btime\b/i.test(rest) ? leadingPlace(` ${rest}`) : undefined
  const name = place?.isSure ? place.zone : written
  // A place's length includes the space that was put before `rest`, so one is taken off.
  const length = lead.length + (whole?.length ?? (place?.length ?? 1) - 1)
  // "CT" and "Eastern" may begin a note.
  const isSure =
    place !== undefined || /^[A-Z]{2,3}T$|\/|^UTC/.test(name ?? '') || AFTER_ZONE.test(text.slice(length))
  return name && isSure ? { name, length: length + Number(lead.endsWith('(') && text[length] === ')') } : undefined
}

const isClocked = ({ parts = {} }: ScannedValue): boolean => (parts.time ?? parts.fromTime) !== undefined
/** The scanner takes the "Uhr" of "14:00 Uhr CET" for the zone, but it names none. */
const hasZone = ({ parts = {} }: ScannedValue): boolean =>
  [parts.zone, parts.fromZone, parts.toZone].some((name) => name !== undefined && name.trim().toLowerCase() !== 'uhr')

/** If no clock time has a zone, one that stands beside any value holds for all of them. That value then covers it. */
export function withLooseZone(values: readonly ScannedValue[], text: string): readonly ScannedValue[] {
  const clocked = values.filter(isClocked)
  if (clocked.length === 0 || clocked.some(hasZone)) return values
  const [found] = values.flatMap((value, at) => {
    const after = leadingZone(text.slice(value.to, value.to + LONGEST_ZONE))
    if (after) return { value, name: after.name, from: value.from, to: value.to + after.length }
    // A zone may also stand before the first value, as in "UTC 14:02", if that's a clock time.
    const [whole, name] = at === 0 ? (NAME_LAST.exec(text.slice(0, value.from).slice(-LONGEST_ZONE)) ?? []) : []
    return whole && name && isClocked(value) ? { value, name, from: value.from - whole.length, to: value.to } : []
  })
  if (!found) return values
  const { name, from, to } = found
  return values.map((each) => ({
    ...each,
    ...(each === found.value && { from, to }),
    ...(isClocked(each) && {
      text: `${each.text} ${name}`,
      parts: { ...each.parts, [each.kind === 'time' ? 'zone' : 'toZone']: ` ${name}` },
    }),
  }))
}
