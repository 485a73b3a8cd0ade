// Finds the timestamps of a timeline's line, and the dates and zones that its headings state once for all lines.

import { TIME } from './clock-time.ts'
import { FULL_DATE } from './scan/full-scan.ts'
import { DAY_AFTER, matchesOf } from './scan/patterns.ts'
import { MONTH, WEEKDAY, YEAR_IN_WORDS } from './scan/times.ts'
import { wordSet, wordsOf } from './scan/words-beside.ts'
import {
  ABBREVIATION,
  IANA_NAME,
  leadingPlace,
  UTC_OFFSET,
  withIanaName,
  ZONE_NAME,
  zoneFor,
  zonesMeant,
} from './time-zones.ts'

/** A time as it's written. */
export interface Stamp {
  readonly from: number
  readonly to: number
  readonly time: string
  readonly day?: string | undefined
  /** What it means may depend on who asks: see `zoneFor`. */
  readonly zoneName?: string | undefined
  /** The end of a range. */
  readonly until?: Stamp
  /** "T+5" is the time of T, and these seconds later. */
  readonly later?: number
}

const NTH = String.raw`\d{1,2}(?:st|nd|rd|th)?`
const DATE = [
  FULL_DATE,
  String.raw`\d\d?\/\d\d?\/\d\d(?!\d)`,
  String.raw`(?<=(?:incident|outage|timeline) (?:from|of|on|for) )[0-3]?\d(?:\.[01]?\d\.|\/[0-3]?\d)(?![\d/])`,
  String.raw`^[0-3]?\d\/[0-3]?\d(?=:?$)`,
  String.raw`(?:\d\d?\/\d\d?|\d\d-\d\d|\d\d?\.\d\d?\.)(?=[, |]+~?\d\d?:\d\d)`,
  String.raw`(?:${NTH}\.?[ -](?:of )?${MONTH}|${MONTH} +${NTH}(?![\d%a-z]|:\d))(?:,?[ -]20\d\d(?!\d)| ${YEAR_IN_WORDS})?`,
].join('|')
const DAY = String.raw`(?<![\w:])(?:(?:${WEEKDAY},? )?(?:${DATE})|(?:last |this )?${WEEKDAY}(?: last week)?|yesterday|y['’]?day|today)`
const APPROXIMATE = String.raw`(?:(?:at|by|from|between|since|around|about|roughly|approx(?:imately|\.)?|ca?\.|@) |[~≈] ?)*`

/** Compiled on first use, because most messages hold no timeline. */
let pattern: RegExp | undefined
const stampPattern = (): RegExp => {
  pattern ??= new RegExp(
    String.raw`(?<![a-z])(?:(?:on )?(?<day>${DAY})(?:T|[\s,|:–—-]{1,5}))?${APPROXIMATE}(?<![\d]|\d[:.])(?<time>${TIME})(?:,\d{3,9})?(?:ish|h\b)?` +
      String.raw`(?: ?(?<zone>${ZONE_NAME})| \((?<inBrackets>${ZONE_NAME})\))?(?:,? (?:on )?(?<dayAfter>${DAY})(?!['’]s|,? ?T?\d\d?:\d))?`,
    'gi',
  )
  return pattern
}

const knownZoneName = (name: string | undefined): string | undefined =>
  name && zonesMeant(name)[0] ? name : undefined

const RANGE_GAP = /^ ?(?:[-–—→]|->|to|until|till|through) ?$/i
const OTHER_ZONE_GAP = /^[ (/|,[=\t]+$/

function readStamp({ 0: whole, index: from, groups = {} }: RegExpExecArray, line: string): Stamp {
  const { time = '', day = groups.dayAfter, zone = groups.inBrackets } = groups
  const to = from + whole.length
  // Without "time", a place begins the line's text: "14:02 Berlin loses power".
  const place = zone === undefined ? leadingPlace(line.slice(to)) : undefined
  if (place?.isSure) return { from, to: to + place.length, time, day, zoneName: place.name }
  return { from, to, time, day, zoneName: knownZoneName(zone) }
}

/** "14:02 to 14:49", "between 14:02 and 14:49", or two columns of a table. */
function isRange(start: Stamp, end: Stamp, line: string): boolean {
  if (start.until) return false
  const gap = line.slice(start.to, end.from)
  if (gap === ' and ') return /between/i.test(line.slice(start.from, start.to))
  return RANGE_GAP.test(gap) || (/^ ?[|\t] ?$/.test(gap) && !isSameMoment(start, end))
}

/** "14:02 UTC (15:02 CET)" */
const isInOtherZone = (first: Stamp, second: Stamp, line: string): boolean =>
  OTHER_ZONE_GAP.test(line.slice(first.to, second.from)) && isSameMoment(first.until ?? first, second)

/** One stamp for a moment that is given twice. The second only counts if the first is a bare time, and it has a zone. */
function mergeZones(first: Stamp, second: Stamp, line: string): Stamp {
  const isBare = !first.zoneName && !first.day && !first.until
  const hasBracket = /[)\]]/.test(line.charAt(second.to))
  return { ...(isBare && second.zoneName ? second : first), from: first.from, to: second.to + Number(hasBracket) }
}

/** The timestamps of a line, in order. A range is one, and so is a time that is given in two zones. */
export function stampsIn(line: string): readonly Stamp[] {
  const found: Stamp[] = []
  for (const match of matchesOf(line, stampPattern())) {
    const stamp = readStamp(match, line)
    const last = found.at(-1)
    if (last && isRange(last, stamp, line)) {
      const day = last.day ?? match.groups?.dayAfter
      found[found.length - 1] = {
        ...last,
        day,
        zoneName: last.zoneName ?? stamp.zoneName,
        to: stamp.to,
        until: stamp,
      }
    } else if (last && isInOtherZone(last, stamp, line)) found[found.length - 1] = mergeZones(last, stamp, line)
    else found.push(stamp)
  }
  return found
}

/** Zones are whole or half hours apart. */
function isSameMoment(a: Stamp, b: Stamp): boolean {
  const minute = ({ time }: Stamp): number => Number(/:(\d\d)/.exec(time)?.[1] ?? 0) % 30
  return minute(a) === minute(b) && (a.zoneName === undefined || a.zoneName !== b.zoneName)
}

const DAY_ALONE = new RegExp(DAY, 'gi')
/** Every date and weekday of a line, as it's written. */
export const daysIn = (line: string): readonly string[] => line.match(DAY_ALONE) ?? []

/** The day that a heading names. A date says more than a weekday or "today". */
export function dayIn(line: string): string | undefined {
  const days = daysIn(line)
  return days.find((day) => /\d/.test(day)) ?? days[0]
}

const BEFORE_NUMBER = wordSet('incident inc ticket issue case no id pr build port')

/** The year that a title ends with, as "Timeline 2025" does. In "Incident 2025" it may be the incident's number. */
export function yearOfTitle(line: string): number | undefined {
  const [, before = '', year] = /(?:^|(\S*) \(?)(20\d\d)[):*]*$/.exec(line.slice(-40).trim()) ?? []
  return year && !BEFORE_NUMBER.has(wordsOf(before)[0] ?? '') ? Number(year) : undefined
}

const STATED_ZONE = new RegExp(String.raw`\b(?:${UTC_OFFSET}|${IANA_NAME}|(?!z\b)${ABBREVIATION})`, 'i')

/** The zones that a heading names, as IANA names or offsets. */
export const zonesIn = (line: string): readonly string[] => [
  ...new Set(zoneNamesIn(line).map((name) => withIanaName(zoneFor(name, 'UTC')))),
]
export const zoneIn = (line: string): string | undefined => zonesIn(line)[0]

/** The same as they're written: "All times in CET", "Time (UTC)", "Israel time". */
export function zoneNamesIn(line: string): readonly string[] {
  const named = matchesOf(
    line,
    /((?:new |los |hong |san |sao |tel )?\p{L}+) (?:standard |daylight )?time\b|times (?:are )?(?:in )?(\p{L}+)/giu,
  )
  // This is short for "estimated".
  const stated = STATED_ZONE.exec(line.replace(/\b[Ee]st\.(?=.)/g, ''))?.[0]
  const written = /central europe/i.test(line)
    ? ['CET']
    : [stated, ...named.map(([, before, after]) => before ?? after)]
  return written.flatMap((each) => knownZoneName(each) ?? [])
}

/** By how many days a time lies after the day that its story is on: "23:03 the next day", "the night before". */
export const daysLaterIn = (text: string): number =>
  Number(new RegExp(String.raw`\b${DAY_AFTER}\b`, 'i').test(text)) -
  Number(/\b(?:day|night|evening) before\b(?! \w)/i.test(text))

/** Whether a line may be a remark such as "all times UTC". */
export const isAboutZone = (line: string): boolean => /\btimes\b|time ?zone/i.test(line)
