// Finds the timestamps of a timeline's line, and the dates and zones that its headings state once for all lines.

import { matchesOf } from '../scan/patterns.ts'
import { MONTH, TIME, WEEKDAY } from '../scan/times.ts'
import { zoneNamed } from '../time-zones.ts'

/** A time as it's written. `zone` is an IANA name or an offset. */
export interface Stamp {
  readonly from: number
  readonly to: number
  readonly time: string
  readonly day?: string | undefined
  readonly zone?: string | undefined
  /** The end of a range. */
  readonly until?: Stamp
  /** "T+5" is the time of T, and these seconds later. */
  readonly later?: number
}

/** Postmortems write "PST" and "CET" all year round, so an abbreviation stands for its region and not for an offset. */
const REGIONS: Readonly<Record<string, string>> = {
  UTC: 'Z UTC GMT Zulu',
  'Europe/London': 'BST UK',
  'Europe/Lisbon': 'WET WEST',
  'Europe/Berlin': 'CET CEST MEZ MESZ',
  'Europe/Athens': 'EET EEST',
  'Europe/Moscow': 'MSK',
  'America/New_York': 'ET EST EDT Eastern',
  'America/Chicago': 'CT CST CDT Central',
  'America/Denver': 'MT MST MDT Mountain',
  'America/Los_Angeles': 'PT PST PDT Pacific',
  'America/Sao_Paulo': 'BRT',
  'Asia/Jerusalem': 'IDT Israel',
  'Asia/Kolkata': 'IST India',
  'Asia/Bangkok': 'ICT WIB',
  'Asia/Singapore': 'SGT HKT AWST Beijing',
  'Asia/Tokyo': 'JST KST Japan',
  'Australia/Brisbane': 'AEST',
  'Australia/Sydney': 'AEDT AET',
  'Pacific/Auckland': 'NZT NZST NZDT',
  'Africa/Johannesburg': 'SAST',
}
const ZONES = new Map(
  Object.entries(REGIONS).flatMap(([zone, names]) => names.split(' ').map((name) => [name.toLowerCase(), zone])),
)
const OFFSET = String.raw`(?:UTC|GMT)(?:[+−-]| [+−-])[01]?\d(?::?[034][05])?(?![\d:])`
const AREA = String.raw`(?:Africa|America|Asia|Atlantic|Australia|Canada|Europe|Pacific|US)\/[a-z_]+`
/** Beside a time, these are more often the start of the text: "14:02 central database fails". */
const WORDY = /^(?:central|mountain|west|wet|uk|india|israel|japan|beijing)$/
const ABBREVIATION = [...ZONES.keys()].filter((name) => !WORDY.test(name)).join('|')
const ZONE = String.raw`${OFFSET}|${AREA}|(?:${ABBREVIATION})(?![a-z\d])(?: time\b)?|\+[01]\d:?[034][05](?!\d)|(?<=:\d\d:\d\d(?:\.\d+)? ?)-[01]\d:?[03]0(?![\d:])`

const NTH = String.raw`\d{1,2}(?:st|nd|rd|th)?`
const DATE = [
  String.raw`\d{4}[-/.]\d\d?[-/.]\d\d?(?!\d)`,
  String.raw`\d\d?[-/.]\d\d?[-/.]20\d\d(?!\d)`,
  String.raw`\d\d?\/\d\d?\/\d\d(?!\d)`,
  String.raw`(?<=(?:incident|outage) (?:from|of|on) )[0-3]?\d\.[01]?\d\.(?!\d)`,
  String.raw`\d\d?[/-]${MONTH}[/-](?:20)?\d\d(?!\d)`,
  String.raw`(?:\d\d?\/\d\d?|\d\d-\d\d|\d\d?\.\d\d?\.)(?=[, |]+~?\d\d?:\d\d)`,
  String.raw`(?:${NTH}\.?[ -](?:of )?${MONTH}|${MONTH} +${NTH}(?![\d%a-z]|:\d))(?:,?[ -]20\d\d(?!\d))?`,
].join('|')
const DAY = String.raw`(?<![\w:])(?:(?:${WEEKDAY},? )?(?:${DATE})|(?:last |this )?${WEEKDAY}(?: last week)?|yesterday|today)`
const APPROXIMATE = String.raw`(?:(?:at|by|from|between|since|around|about|roughly|approx(?:imately|\.)?|ca?\.|@) |[~≈] ?)*`

/** Compiled on first use, because most messages hold no timeline. */
let pattern: RegExp | undefined
const stampPattern = (): RegExp => {
  pattern ??= new RegExp(
    String.raw`(?<![a-z])(?:(?:on )?(?<day>${DAY})(?:T|[\s,|:–—-]{1,5}))?${APPROXIMATE}(?<![\d]|\d[:.])(?<time>${TIME})(?:[.,]\d{3,9})?(?:ish|h\b)?` +
      String.raw`(?: ?(?<zone>${ZONE})| \((?<inBrackets>${ZONE})\))?(?:,? (?:on )?(?<dayAfter>${DAY})(?!['’]s|,? ?T?\d\d?:\d))?`,
    'gi',
  )
  return pattern
}

function zoneOf(written: string | undefined): string | undefined {
  if (written === undefined) return undefined
  const name = written.toLowerCase().replace(/ time$/, '')
  const [, sign, hours = '', minutes = '00'] = /([+−-])(\d\d??)(?::?(\d\d))?$/.exec(name) ?? []
  if (!sign) return ZONES.get(name) ?? zoneNamed(name)
  if (Number(hours + minutes) === 0) return 'UTC'
  // The names of this area count the other way round.
  const named = minutes === '00' ? zoneNamed(`Etc/GMT${sign === '+' ? '-' : '+'}${Number(hours)}`) : undefined
  return named ?? `${sign === '+' ? '+' : '-'}${hours.padStart(2, '0')}:${minutes}`
}

const RANGE_GAP = /^ ?(?:[-–—→]|->|to|until|till|through) ?$/i
const OTHER_ZONE_GAP = /^[ (/|,[=\t]+$/

/** The timestamps of a line, in order. A range is one, and so is a time that is given in two zones. */
export function stampsIn(line: string): readonly Stamp[] {
  const found: Stamp[] = []
  for (const { 0: whole, index: from, groups = {} } of matchesOf(line, stampPattern())) {
    const { time = '', day = groups.dayAfter, zone = groups.inBrackets } = groups
    const stamp: Stamp = { from, to: from + whole.length, time, day, zone: zoneOf(zone) }
    const last = found.at(-1)
    const gap = line.slice(last?.to, from)
    const isBetween = gap === ' and ' && /between/i.test(line.slice(last?.from, last?.to))
    const isColumns = last !== undefined && /^ ?[|\t] ?$/.test(gap) && !isSameMoment(last, stamp)
    if (last && !last.until && (RANGE_GAP.test(gap) || isBetween || isColumns))
      found.splice(-1, 1, {
        ...last,
        day: last.day ?? groups.dayAfter,
        zone: last.zone ?? stamp.zone,
        to: stamp.to,
        until: stamp,
      })
    else if (last && OTHER_ZONE_GAP.test(gap) && isSameMoment(last.until ?? last, stamp)) {
      const zoned = last.zone || last.day || last.until || !stamp.zone ? last : stamp
      found.splice(-1, 1, { ...zoned, from: last.from, to: stamp.to + (/[)\]]/.test(line.charAt(stamp.to)) ? 1 : 0) })
    } else found.push(stamp)
  }
  return found
}

/** Zones are whole or half hours apart. */
function isSameMoment(a: Stamp, b: Stamp): boolean {
  const minute = ({ time }: Stamp): number => Number(/:(\d\d)/.exec(time)?.[1] ?? 0) % 30
  return minute(a) === minute(b) && (a.zone === undefined || a.zone !== b.zone)
}

const DAY_ALONE = new RegExp(DAY, 'gi')
/** The day that a heading names. A date says more than a weekday or "today". */
export function dayIn(line: string): string | undefined {
  const days = line.match(DAY_ALONE) ?? []
  return days.find((day) => /\d/.test(day)) ?? days[0]
}

const STATED_ZONE = new RegExp(String.raw`\b(?:${OFFSET}|${AREA}|(?!z\b)(?:${ABBREVIATION})\b)`, 'i')
/** The zone that a heading names: "All times in CET", "Time (UTC)", "Israel time". */
export const zoneIn = (line: string): string | undefined => zonesIn(line)[0]

export function zonesIn(line: string): readonly string[] {
  const named = matchesOf(
    line,
    /((?:new |los |hong )?\p{L}+) (?:standard |daylight )?time\b|times (?:are )?(?:in )?(\p{L}+)/giu,
  )
  const written = /central europe/i.test(line)
    ? ['cet']
    : [STATED_ZONE.exec(line)?.[0], ...named.map(([, before, after]) => before ?? after)]
  return [...new Set(written.flatMap((each) => zoneOf(each) ?? []))]
}

/** By how many days a time lies after the day that its story is on: "23:03 the next day", "the night before". */
export const daysLaterIn = (text: string): number =>
  Number(/\b(?:next|following) (?:day|morning)\b/i.test(text)) -
  Number(/\b(?:day|night|evening) before\b(?! \w)/i.test(text))
