// The one table of time zones, and the reader of their names: "CET", "PT", "UTC+2", "Berlin", "Europe/Berlin".
//
// People write "PST" and "CET" all year round, so an abbreviation stands for its region and not for an offset. Only in the hour that
// repeats in autumn does it say which of the two is meant.

import { quoted, Refusal } from '../lib/refusal.ts'
import { IANA_AREAS } from './scan/times.ts'

/** Each list is parted by commas. If regions share a name, it means the asker's own, or else the first. */
interface Region {
  /** IANA names. The first stands for the region. */
  readonly zones: string
  readonly winter?: string
  readonly summer?: string
  /** Names that hold all year. */
  readonly always?: string
  /** Names that a note may begin with too. The cities in IANA names needn't be listed. */
  readonly places?: string
  /** For askers whose zone matches, this region is as likely as the first, so they're asked. */
  readonly rivalsFor?: RegExp
}

const ANYBODY = /./
const REGIONS: readonly Region[] = [
  { zones: 'UTC', always: 'UTC,GMT,Z,Zulu' },
  { zones: 'Europe/Berlin,Europe/Paris', winter: 'CET,MEZ', summer: 'CEST,MESZ', places: 'Germany,Munich,Frankfurt' },
  { zones: 'Europe/London', summer: 'BST', places: 'UK' },
  { zones: 'Europe/Lisbon', winter: 'WET', summer: 'WEST' },
  { zones: 'Europe/Athens,Europe/Helsinki', winter: 'EET', summer: 'EEST' },
  { zones: 'Europe/Moscow', always: 'MSK' },
  { zones: 'Europe/Istanbul', always: 'TRT' },
  { zones: 'America/New_York', winter: 'EST', summer: 'EDT', always: 'ET,Eastern', places: 'NYC,Boston' },
  { zones: 'America/Chicago', winter: 'CST', summer: 'CDT', always: 'CT', places: 'Central,Austin,Dallas' },
  { zones: 'America/Denver', winter: 'MST', summer: 'MDT', always: 'MT', places: 'Mountain' },
  {
    zones: 'America/Los_Angeles',
    winter: 'PST',
    summer: 'PDT',
    always: 'PT,Pacific',
    places: 'San Francisco,Seattle,California',
  },
  { zones: 'America/Anchorage', winter: 'AKST', summer: 'AKDT' },
  { zones: 'America/Halifax', summer: 'ADT', places: 'Atlantic' },
  { zones: 'America/St_Johns', winter: 'NST', summer: 'NDT' },
  { zones: 'America/Sao_Paulo', always: 'BRT' },
  { zones: 'America/Argentina/Buenos_Aires', places: 'ART,Argentina' },
  { zones: 'America/Santiago', winter: 'CLT', summer: 'CLST' },
  { zones: 'America/Bogota', places: 'COT' },
  { zones: 'Pacific/Honolulu', always: 'HST' },
  { zones: 'Africa/Lagos', always: 'WAT' },
  { zones: 'Africa/Maputo', always: 'CAT' },
  { zones: 'Africa/Nairobi', always: 'EAT' },
  { zones: 'Africa/Johannesburg', always: 'SAST' },
  { zones: 'Asia/Dubai', places: 'GST' },
  { zones: 'Asia/Karachi', always: 'PKT' },
  { zones: 'Asia/Kolkata,Asia/Calcutta', winter: 'IST', places: 'India,Kolkata,Bangalore,Bengaluru,Delhi,Mumbai' },
  { zones: 'Europe/Dublin', summer: 'IST', places: 'Ireland', rivalsFor: ANYBODY },
  { zones: 'Asia/Jerusalem', winter: 'IST', summer: 'IDT', places: 'Israel,Tel Aviv', rivalsFor: ANYBODY },
  { zones: 'Asia/Kathmandu', always: 'NPT' },
  { zones: 'Asia/Bangkok', always: 'ICT' },
  { zones: 'Asia/Jakarta', always: 'WIB' },
  { zones: 'Asia/Singapore', always: 'SGT' },
  { zones: 'Asia/Kuala_Lumpur', always: 'MYT' },
  { zones: 'Asia/Manila', always: 'PHT' },
  { zones: 'Asia/Hong_Kong', always: 'HKT' },
  { zones: 'Asia/Shanghai,Asia/Taipei', winter: 'CST', places: 'China,Beijing', rivalsFor: /^(?:Asia|Australia)\// },
  { zones: 'Asia/Seoul', always: 'KST', places: 'Korea' },
  { zones: 'Asia/Tokyo', always: 'JST', places: 'Japan' },
  { zones: 'Australia/Perth', always: 'AWST' },
  { zones: 'Australia/Adelaide', winter: 'ACST', summer: 'ACDT' },
  { zones: 'Australia/Brisbane', winter: 'AEST' },
  { zones: 'Australia/Sydney,Australia/Melbourne,Australia/Hobart', winter: 'AEST', summer: 'AEDT', always: 'AET' },
  { zones: 'Pacific/Auckland', winter: 'NZST', summer: 'NZDT', always: 'NZT', places: 'New Zealand,Wellington' },
  // These share an abbreviation with a region above, and never change their clocks.
  { zones: 'Africa/Algiers,Africa/Tunis', winter: 'CET' },
  { zones: 'America/Panama,America/Jamaica,America/Cancun', winter: 'EST' },
  {
    zones: 'America/Mexico_City,America/Monterrey,America/Regina,America/Costa_Rica,America/Guatemala',
    winter: 'CST',
  },
  { zones: 'America/Phoenix', winter: 'MST' },
  { zones: 'Australia/Darwin', winter: 'ACST' },
  { zones: 'Asia/Dhaka', winter: 'BST' },
]

const COLUMNS = ['winter', 'summer', 'always', 'places'] as const
const ENTRIES = REGIONS.flatMap(({ zones, rivalsFor, ...names }) =>
  COLUMNS.flatMap((column) =>
    (names[column]?.split(',') ?? []).map((name) => ({ name, column, zones: zones.split(','), rivalsFor })),
  ),
)
type Entry = (typeof ENTRIES)[number]

const lookupKey = (name: string): string =>
  name
    .trim()
    .toLowerCase()
    .replace(/(?: standard| daylight)? time$/, '')
    .replaceAll(' ', '_')
const BY_NAME = Map.groupBy(ENTRIES, ({ name }) => lookupKey(name))

let names: readonly string[] | undefined

/** All IANA zone names that this runtime knows, with UTC. */
export function zoneNames(): readonly string[] {
  names ??= ['UTC', 'GMT', ...Intl.supportedValuesOf('timeZone').filter((name) => name !== 'UTC' && name !== 'GMT')]
  return names
}

let cities: ReadonlyMap<string, readonly string[]> | undefined

function zoneOfCity(word: string): string | undefined {
  cities ??= Map.groupBy(zoneNames(), (name) => lookupKey(name.replace(/.*\//, '')))
  const [only, other] = cities.get(lookupKey(word)) ?? []
  return other === undefined ? only : undefined
}

/** Whether a word is the name of exactly one zone's city, or "UTC". */
export const isCity = (word: string): boolean => zoneOfCity(word) !== undefined

/** The IANA name for a name that says when its clocks change, in any case: "Europe/Berlin", "Berlin" or "PT", but not "CET". */
export function zoneNamed(text: string): string | undefined {
  const key = lookupKey(text)
  const listed = BY_NAME.get(key)?.find(({ column }) => column === 'always' || column === 'places')
  const found = zoneOfCity(text) ?? listed?.zones[0]
  if (found !== undefined || !/^[a-z]+(?:[/_+-][a-z0-9]+)+$/.test(key)) return found
  try {
    // Temporal knows older names too, and keeps the one that was meant. Intl would answer Asia/Katmandu to Asia/Kathmandu.
    return Temporal.Instant.fromEpochMilliseconds(0).toZonedDateTimeISO(key).timeZoneId
  } catch {
    return undefined
  }
}

/** "+02:00" for "UTC+2" and "+0200". Undefined for what isn't an offset. */
export function readOffset(text: string): string | undefined {
  const [, sign, hours = '', minutes = '00'] =
    /^(?:utc|gmt)? ?([+−-]) ?(0?\d|1[0-4])(?::?([0-5]\d))?$/i.exec(text.trim()) ?? []
  if (!sign) return undefined
  return Number(hours + minutes) === 0 ? 'UTC' : `${sign === '+' ? '+' : '-'}${hours.padStart(2, '0')}:${minutes}`
}

/** An offset of whole hours by its IANA name, which counts the other way round: "+02:00" is Etc/GMT-2. Other zones stay as they are. */
export function withIanaName(zone: string): string {
  const [, sign, hours] = /^([+-])(\d\d):00$/.exec(zone) ?? []
  return (sign && zoneNamed(`Etc/GMT${sign === '+' ? '-' : '+'}${Number(hours)}`)) || zone
}

/** One zone for each region of the table. */
export const REGION_ZONES: readonly string[] = REGIONS.map(({ zones }) => zones.split(',')[0] as string)

/** The zones that anybody may mean by an abbreviation, the likeliest first. */
export const zonesUsing = (name: string): readonly string[] =>
  (BY_NAME.get(lookupKey(name)) ?? []).flatMap(({ zones, rivalsFor }, at) =>
    at === 0 || rivalsFor ? zones.slice(0, 1) : [],
  )

/** The zones or the offset that a name may mean to somebody in the zone `askerZone`, the likeliest first. Empty if it's unknown. */
export function zonesMeant(name: string, askerZone = 'UTC'): readonly string[] {
  const entries = BY_NAME.get(lookupKey(name))
  if (!entries) return [readOffset(name) ?? zoneNamed(name) ?? []].flat()
  if (entries.some(({ zones }) => zones.includes(askerZone))) return [askerZone]
  const isLikely = ({ rivalsFor }: Entry, at: number): boolean => at === 0 || rivalsFor?.test(askerZone) === true
  return entries.filter(isLikely).map(({ zones }) => zones[0] as string)
}

/** The likeliest zone for a name, or `askerZone` if there's no name. For whoever can't ask back. */
export const zoneFor = (name: string | undefined, askerZone: string): string =>
  zonesMeant(name ?? '', askerZone)[0] ?? askerZone

/** These say that a time is on the asker's own clock. */
export const isLocal = (name: string): boolean => /^(?:local|uhr|)$/.test(lookupKey(name))

/**
 * The zone or offset that stands behind a clock time; undefined if none does. Throws a Refusal if it's unknown or ambiguous.
 * @param askerZone the asker's zone
 */
export function readZone(written = '', askerZone?: string): string | undefined {
  if (isLocal(written)) return undefined
  const zones = zonesMeant(written, askerZone)
  if (zones.length === 1) return zones[0]
  throw whichZone(written, zones)
}

/** The question for a name that means these zones, or none. */
export function whichZone(written: string, zones: readonly string[]): Refusal {
  const message =
    zones.length > 1
      ? `Is ${quoted(written)} ${zones.slice(0, -1).join(', ')} or ${zones.at(-1)}?`
      : `I can't tell which time zone ${quoted(written)} is. Use UTC, or a name like Europe/Berlin.`
  return new Refusal('bad-range', message, '/budget 99.9 28d 14:02-14:49 UTC', zones)
}

/** The half of the year that an abbreviation is for. Undefined for any other name. */
export function seasonOf(name: string | undefined, zone: string): 'winter' | 'summer' | undefined {
  const column = BY_NAME.get(lookupKey(name ?? ''))?.find(({ zones }) => zones.includes(zone))?.column
  return column === 'winter' || column === 'summer' ? column : undefined
}

/** In small letters these are English words, so only `leadingPlace` finds them. V8 may forget the `i` flag after a `(?-i:)` group. */
const WORDS = ['WET', 'WEST', 'WAT', 'CAT', 'EAT']
const NAMES = [...new Set(ENTRIES.flatMap(({ name, column }) => (column === 'places' ? [] : name)))]

/** A pattern, like the three below. It needs the `i` flag. */
export const ABBREVIATION = `(?:${NAMES.filter((name) => !WORDS.includes(name)).join('|')})(?![a-zà-ž\\d])`
/** "14:02 UTC - 14:49" is a range, so only a plus may have a space after it. */
export const UTC_OFFSET = String.raw`(?:UTC|GMT) ?(?:\+ ?|[−-])[01]?\d(?::?[034][05])?(?!\d|:\d)`
export const IANA_NAME = String.raw`(?:${IANA_AREAS})(?:\/(?:GMT[+-]\d\d?|[a-z_]+(?:-au-prince|-sablon|-nera)?)){1,2}`
/** What can only be a zone if it stands behind a clock time. "14:02-08:00" is a range, so a bare minus needs seconds before it. */
export const ZONE_NAME = String.raw`(?:${UTC_OFFSET}|${IANA_NAME}|(?!(?:UTC|GMT)[−-]\d\d?(?![\d:]| ?[ap]m))${ABBREVIATION}(?:(?: standard| daylight)? time\b)?|\+[01]\d:?[034][05](?!\d)|(?<=:\d\d:\d\d(?:\.\d+)? ?)-[01]\d:?[03]0(?![\d:]))`

/** A place that may be the zone of the clock time before it. */
interface PlaceName {
  /** As it's written, without "time". */
  readonly name: string
  /** In characters, with the space before it and with "time". */
  readonly length: number
  readonly zone: string
  /** "Berlin time" and "WEST" can't begin a note. */
  readonly isSure: boolean
}

/** The place that the text behind a clock time begins with: " Berlin", " new york time". */
export function leadingPlace(text: string): PlaceName | undefined {
  const [, first, second] = /^ (\p{L}+)(?![\p{L}\d/_'’-])(?: (\p{L}+)(?![\p{L}\d/_'’-]))?/u.exec(text) ?? []
  const zoneOf = (name: string): string | undefined => (WORDS.includes(name) ? zonesMeant(name)[0] : zoneNamed(name))
  // Two words are tried first, so that "new york" is found whole.
  const name = [second && `${first} ${second}`, first].find((each) => each && !/ time$/i.test(each) && zoneOf(each))
  const zone = name && zoneOf(name)
  if (!name || !zone) return undefined
  const time = /^(?: standard| daylight)? time\b/i.exec(text.slice(name.length + 1))?.[0] ?? ''
  // A place that is also an everyday word only counts with "time" after it.
  if (time === '' && isOrdinaryWord(name)) return undefined
  return { name, zone, length: name.length + 1 + time.length, isSure: time !== '' || WORDS.includes(name) }
}

/** These name an island, a station or a zone too, but hardly ever in a report. */
const isOrdinaryWord = (word: string): boolean =>
  /^(?:canary|casey|davis|dawson|palmer|stanley|wake|center|easter|christmas|reunion|midway|troll|oral|resolute)$/i.test(
    word,
  ) || /^(?:[Aa]rt|[Cc]ot|[Ww]at|[CcEe]at)$/.test(word)
