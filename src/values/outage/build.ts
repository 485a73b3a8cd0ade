// Builds outages from values whose roles are known. The learned reader gives the roles in a free question, and `place.ts` everywhere else.

import { omitUndefined } from '../../lib/omit-undefined.ts'
import { Refusal, unlessRefused } from '../../lib/refusal.ts'
import { dayOf, readDay } from '../day.ts'
import { PART_OF_DAY } from '../scan/patterns.ts'
import { WEEKDAY } from '../scan/times.ts'
import {
  isAbsolute,
  localOf,
  partAskedAbout,
  type Range,
  rangeBetween,
  readRange,
  readTime,
  refuseBareHour,
  withReading,
} from '../time.ts'
import { readZone, ZONE_NAME } from '../time-zones.ts'
import type { Clock, ScannedValue, TextRange } from '../types.ts'
import { isUsed } from '../unused.ts'
import type { Placement } from './place.ts'
import { isRestatement } from './restatement.ts'
import { timeOrLengthQuestion } from './time-or-length.ts'
import { type Impact, type Outage, type OutageValues, type PlacedOutage, textBetween } from './types.ts'

/** The values of one outage: a range, a length with or without a time of day, a start and an end, or only a start. */
type ValueGroup = readonly [ScannedValue, ScannedValue?]

/** Before a time, these make it the end. What falls over or blows up has only begun. */
const ENDS = new RegExp(
  String.raw`(?<!\b(?:fell|falls?|fallen|keeled|tipped|blew|piled|backed|showed) )\b(?:until|till?|end(?:ed|ing|s)?|finished|back|over|recover(?:ed|y)|resolved|restored|fixed|mitigated|up|clear|normal|(?:working|serving|healthy|fine) again|stopped)(?:\s+(?:again|at|on|\w+day|${PART_OF_DAY}|since|by|around|about|as of|was|is|it|time|to|only|already|should|be))*:?\s+$`,
  'i',
)
export const isEnd = (text: string, { from }: TextRange): boolean =>
  ENDS.test(text.slice(Math.max(0, from - 60), from))

/** How far apart two values stand. Another clause is far. */
function distance(text: string, impact: TextRange, time: TextRange): number {
  const gap = textBetween(text, impact, time)
  if (time.from < impact.to && /^ ?(?:at|[@(]) ?$/.test(gap)) return 0
  return gap.length + 30 * (gap.match(/[;.?!](?!\d)|;|\band\b|,(?!\d)|\bthen\b|\bplus\b|[\n+|•]/gi)?.length ?? 0)
}

/** Gives each time the value that stands closest to it, the closest pair first. */
function pairUp<T extends TextRange, V extends TextRange>(
  text: string,
  times: readonly T[],
  values: readonly V[],
): Map<T, V> {
  const pairs = values
    .flatMap((value) => {
      const next = times.findIndex(({ from }) => from >= value.to)
      // Only neighbours are compared, so that a long list stays quick.
      const near = next < 0 ? times.slice(-3) : times.slice(Math.max(0, next - 3), next + 3)
      return near.map((time) => ({ time, value, far: distance(text, value, time) }))
    })
    .sort((a, b) => a.far - b.far)
  const paired = new Map<T, V>()
  const taken = new Set<V>()
  for (const { time, value } of pairs) {
    if (paired.has(time) || taken.has(value)) continue
    paired.set(time, value)
    taken.add(value)
  }
  return paired
}

function groupValuesByOutage({ text, times }: OutageValues): ValueGroup[] {
  const moments = times.filter(({ kind }) => kind === 'time')
  const lengths = times.filter(({ kind }) => kind === 'length')
  const anchors = pairUp(text, lengths, moments.length <= lengths.length ? moments : [])
  const unpaired = moments.filter((each) => ![...anchors.values()].includes(each))
  return times.flatMap((each): ValueGroup[] => {
    const anchor = anchors.get(each)
    if (each.kind !== 'time') return [anchor ? [anchor, each] : [each]]
    // The times of day without a length are a start and an end in turn.
    const at = unpaired.indexOf(each)
    const end = unpaired[at + 1]
    if (at % 2 !== 0) return []
    return [end ? [each, end] : [each]]
  })
}

/** "All times are US/Pacific" */
const ZONE_OF_ALL = new RegExp(
  `(?:times?(?: are| is)?(?: all)?(?: in)?|\\((?:in )?)(?<zone> ?${ZONE_NAME}| Central\\b)`,
  'iu',
)

/** The start and the length that a group of values gives: a length, a range, two times, or a time with or without a length. */
function timeOf(
  [first, second]: ValueGroup,
  text: string,
  hints: { readonly day: string | undefined; readonly isForLength: boolean },
  clock: Clock,
): Outage {
  const lasting = ({ from, to }: Range): Outage => ({ seconds: (to - from) / 1000, from })
  const at = ({ parts = {} }: ScannedValue): number => readTime(parts, clock, hints)
  function ranging(parts: NonNullable<ScannedValue['parts']>): Outage {
    const range = readRange(parts, clock, hints)
    refuseBareHour(parts.fromTime ?? '', parts.toTime ?? '', range)
    return lasting(range)
  }
  if (first.kind === 'length') return { seconds: first.value }
  if (first.kind === 'range') return ranging(first.parts ?? {})
  // A time alone is the start of an outage that is still going on.
  if (!second) return { ...lasting({ from: at(first), to: clock.now.epochMilliseconds }), running: true }
  if (second.kind === 'length')
    // "20 minutes until 15:00" counts back from its end.
    return { seconds: second.value, from: at(first) - (isEnd(text, first) ? Math.round(second.value * 1000) : 0) }
  // A status page has its newest line first.
  const [start, end] = isEnd(text, first) && !isEnd(text, second) ? [second, first] : [first, second]
  if (start.parts?.ago ?? end.parts?.ago) return lasting({ from: at(start), to: at(end) })
  return ranging(rangeBetween(start.parts ?? {}, end.parts ?? {}))
}

/** The outage's values as one text that reads as the same outage: "until 14:49 for 47m", "yesterday 14:02 to 14:49". */
function outageAsWritten([first, second]: ValueGroup, text: string, day: string | undefined): string {
  const dated = day === undefined || ownDay(first) ? first.text : `${day} ${first.text}`
  const isUntil = first.kind === 'time' && isEnd(text, first)
  const opening = isUntil ? `until ${dated}` : dated
  if (!second) return first.kind === 'time' && !isUntil ? `since ${dated}` : opening
  if (second.kind === 'length') return `${opening} for ${second.text}`
  return `${opening} ${isUntil ? 'from' : 'to'} ${second.text}`
}

/** A question about one part of a time, such as its day or its zone, offers each answer as the whole time. */
function withWholeReadings(problem: Refusal, group: ValueGroup, day: string | undefined, written: string): Refusal {
  const asked = partAskedAbout(problem, [day, ...group.flatMap((each) => Object.values(each?.parts ?? {}))])
  const [{ kind, text }, second] = group
  // Two times that happened twice are offered as a range already.
  const part = asked ?? (kind === 'time' && second?.kind !== 'time' ? text : undefined)
  if (!asked && problem.code === 'bad-range') return problem.suggesting((zone) => `${written} ${zone}`)
  return part === undefined ? problem : problem.suggesting((reading) => withReading(written, part, reading))
}

const ownDay = ({ parts = {} }: ScannedValue): string | undefined =>
  parts.fromDay ?? parts.day ?? parts.fromOnDay ?? parts.onDay ?? parts.toOnDay

/** The parts of a value that change by a part of the day: its day takes it in, or else a time that may be either gets its pm. */
function partsWith(partOfDay: string, { parts = {} }: ScannedValue): Record<string, string> | undefined {
  const day = ['onDay', 'toOnDay'].find((name) => parts[name])
  if (day) return { [day]: `${parts[day]} ${partOfDay}` }
  const time = ['toTime', 'time'].find((name) => /^[1-9](?::\d\d)?$|^1[01]\b(?!.*m)/i.test(parts[name] ?? ''))
  const isAfterNoon = ['afternoon', 'evening'].includes(partOfDay.toLowerCase())
  return time && isAfterNoon ? { [time]: `${parts[time]}pm` } : undefined
}

/** The scanner ends a value before "in the afternoon", and at the day of "yesterday evening". */
function withPartOfDay(value: ScannedValue, text: string): ScannedValue {
  const [words, partOfDay] =
    new RegExp(String.raw`^ (?:in the )?(${PART_OF_DAY})\b`, 'i').exec(text.slice(value.to)) ?? []
  const changed = partOfDay && partsWith(partOfDay, value)
  return changed ? { ...value, text: value.text + words, parts: { ...value.parts, ...changed } } : value
}

const BARE_WEEKDAY = new RegExp(`^${WEEKDAY}$`, 'i')
const inLastWeek = (day = ''): string => day.replace(BARE_WEEKDAY, '$& last week')

function ofLastWeek(value: ScannedValue): ScannedValue {
  const parts = Object.entries(value.parts ?? {}).map(([name, part]) => [name, part && inLastWeek(part)])
  return { ...value, text: inLastWeek(value.text), parts: Object.fromEntries(parts) }
}

/** "Last Wednesday (9 Dec)" is one day, and its date says which. */
function onlyDay(days: readonly ScannedValue[], clock: Clock): string | undefined {
  const [first, second] = days
  if (!first || !second) return first?.text
  const [weekday, date] = /\d/.test(first.text) ? [second, first] : [first, second]
  const isPair = days.length === 2 && second.from - first.to < 4 && !/\d/.test(weekday.text)
  const agree = dayOf(weekday.text, clock)?.dayOfWeek === dayOf(date.text, clock)?.dayOfWeek
  return isPair && agree ? date.text : undefined
}

/** An outage whose times can't be placed yet keeps its length if that was given, and otherwise counts as an hour. */
const standIn = ({ kind, value }: ScannedValue, written: string): Outage =>
  kind === 'length' ? { seconds: value } : { seconds: 3600, written }

/** The nearest day in the same clause. */
const dayBeside = (range: TextRange, days: readonly ScannedValue[], text: string): string | undefined =>
  days
    .filter((each) => !/[,;.?\n]|\b(?:and|plus)\b/i.test(textBetween(text, each, range)))
    .sort((a, b) => textBetween(text, a, range).length - textBetween(text, b, range).length)[0]?.text

/**
 * Adds an outage's date, and its zone if it has a clock time.
 * @param named the day and the zone that the text names outside the outage's own value
 */
function withDayAndZone(
  outage: Outage,
  { parts = {} }: ScannedValue,
  named: { readonly day: string | undefined; readonly zone: string | undefined },
  clock: Clock,
): Outage {
  const { from } = outage
  const date = from === undefined ? named.day && readDay(named.day, clock) : localOf(from, clock.zone).toPlainDate()
  const zone = readZone(parts.toZone ?? parts.fromZone ?? parts.zone, clock.zone) ?? named.zone
  return { ...outage, ...(date && { day: date.toString() }), ...(zone && from !== undefined && { zone }) }
}

/** The zone that a text names once, which holds for its other times too. */
function zoneNamedOnce({ text, times }: OutageValues): string | undefined {
  if (times.every(isAbsolute)) return undefined
  return ZONE_OF_ALL.exec(text)?.groups?.zone ?? times.flatMap(({ parts }) => parts?.toZone ?? parts?.zone ?? [])[0]
}

const rangeOf = ([first, last = first]: ValueGroup): TextRange => ({
  from: Math.min(first.from, last.from),
  to: Math.max(first.to, last.to),
})

/** The day of each group. One that is named once holds for the next ones too: "yesterday 10:04-10:16 and 15:40-15:58". */
function daysOfGroups(groups: readonly ValueGroup[], { text, times, days }: OutageValues, clock: Clock) {
  const startsWithDay = (days[0]?.from ?? 0) < (times[0]?.from ?? 0)
  let sharedDay = onlyDay(days, clock) ?? times.at(-1)?.parts?.onDay ?? times.at(-1)?.parts?.toOnDay
  return groups.map((group) => {
    const [first] = group
    const takesShared = first.kind !== 'length' || groups.length === 1 || startsWithDay
    const day = dayBeside(rangeOf(group), days, text) ?? (takesShared ? sharedDay : undefined)
    sharedDay = ownDay(first) ?? sharedDay
    return day
  })
}

/** What holds for all times of a text. */
interface Setting {
  readonly values: OutageValues
  readonly asker: Clock
  /** The zone that the text names once, as it's written and as it was read. An unclear one only has its name. */
  readonly zoneName: string | undefined
  readonly zone: string | undefined
  /** The asker's, in that zone. */
  readonly clock: Clock
}

/** Throws a Refusal if its times can't be placed. */
function readGroup(group: ValueGroup, day: string | undefined, setting: Setting): Outage {
  const { values, asker, zoneName, zone, clock } = setting
  const [first, last = first] = group
  // An unclear zone that holds for all times is asked about like any other.
  if (first.kind !== 'length') readZone(zoneName, asker.zone)
  // A lone time that isn't an outage changes one, and is then read near it.
  const isChange = first.kind === 'time' && group.length === 1 && !values.isRunning
  const time = timeOf(group, values.text, { day, isForLength: !values.isReport || isChange }, clock)
  const outage = withDayAndZone(time, first, { day, zone }, clock)
  const isZoneGuessed = clock.isAssumed && !(isAbsolute(first) && isAbsolute(last))
  return isZoneGuessed ? { ...outage, written: outageAsWritten(group, values.text, day) } : outage
}

function placeGroup(group: ValueGroup, day: string | undefined, setting: Setting): PlacedOutage<never> {
  const { text, isReport, isList, isRunning } = setting.values
  const [first, last = first] = group
  const place = { ...rangeOf(group), length: last.kind === 'length' ? last : undefined }
  const written = outageAsWritten(group, text, day)
  const question = timeOrLengthQuestion(group, text, {
    day,
    isStrict: isReport ?? isList,
    hasEnd: isEnd(text, first),
  })
  if (question) return { ...place, problem: question, outage: standIn(first, written) }
  try {
    return { ...place, outage: readGroup(group, day, setting) }
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    const problem = withWholeReadings(error, group, day, isRunning ? written : written.replace(/^since /, ''))
    return { ...place, problem, outage: standIn(first, written) }
  }
}

/** The one impact before a list of clock ranges holds for each: "50% errors 10:00-10:15 and 11:00-11:20". */
function impactOfAll<S extends Impact>(outages: readonly PlacedOutage[], values: OutageValues<S>): S | undefined {
  const { text, shares, isList } = values
  const [impact] = shares
  if (isList || !impact || shares.length > 1 || impact.to > (outages[0]?.from ?? 0)) return undefined
  const gaps = outages.slice(1).map((each, at) => textBetween(text, outages[at] as TextRange, each))
  const isListed = gaps.every((gap) => /^,? and (?:again )?(?:from )?$/i.test(gap))
  return isListed && outages.every(({ length }) => !length) ? impact : undefined
}

interface Built<S extends Impact> {
  readonly placed: PlacedOutage<S>[]
  /** The impacts that belong to no outage. */
  readonly loose: S[]
}

function assignImpacts<S extends Impact>(outages: readonly PlacedOutage<never>[], values: OutageValues<S>): Built<S> {
  const paired = pairUp(values.text, outages, values.shares)
  const common = impactOfAll(outages, values)
  const placed = outages.map((each) => {
    const share = paired.get(each) ?? common
    if (!share) return each
    return { ...each, share, outage: omitUndefined({ ...each.outage, percent: share.percent, of: share.of }) }
  })
  const used = [...paired.values()]
  // "One of four shards, so 25%" says it twice.
  const isSaidTwice = ({ percent }: S): boolean => outages.length === 1 && percent === used[0]?.percent
  return { placed, loose: values.shares.filter((impact) => !used.includes(impact) && !isSaidTwice(impact)) }
}

/** Each outage with its day and its impact. */
export function buildOutages<S extends Impact>(given: OutageValues<S>, asker: Clock): Built<S> {
  const inItsWeek = (value: ScannedValue): ScannedValue => (given.isLastWeek ? ofLastWeek(value) : value)
  const times = given.times.map((each) => withPartOfDay(inItsWeek(each), given.text))
  const values = { ...given, times, days: given.days.map(inItsWeek) }
  const zoneName = zoneNamedOnce(values)
  const zone = unlessRefused(() => readZone(zoneName, asker.zone))
  const clock = zone === undefined ? asker : { now: asker.now, zone }
  const groups = groupValuesByOutage(values)
  const days = daysOfGroups(groups, values, clock)
  const all = groups.map((group, at) => placeGroup(group, days[at], { values, asker, zoneName, zone, clock }))
  const distinct = all.filter((each) => !isRestatement(each, all, given))
  return assignImpacts(distinct, values)
}

/** "2h until 01:00 yesterday" only ends on that day. */
function lastDayOf({ length, outage: { from, seconds } }: PlacedOutage, { zone }: Clock): string | undefined {
  const isShort = length !== undefined && seconds < 86_400
  if (!isShort || from === undefined) return undefined
  const end = from + 1000 * seconds
  return localOf(end, zone).toPlainDate().toString()
}

/** Whether a day in the text has become the day of an outage. A night has two. */
export function isDayOfAny({ text }: ScannedValue, placed: readonly PlacedOutage[], clock: Clock): boolean {
  const day = dayOf(text, clock)?.toString()
  if (/night/i.test(text)) return true
  if (day === undefined) return placed.some(({ outage }) => outage.day === undefined)
  const days = placed
    .flatMap((each) => [each.outage.day, lastDayOf(each, clock)])
    .filter((each) => each !== undefined)
  return isUsed({ text, day }, { days })
}

interface Line<S extends Impact> {
  readonly text: string
  readonly roles: readonly Pick<Placement, 'role' | 'value'>[]
  readonly shares: readonly S[]
  readonly use: 'report' | 'list'
}

/**
 * The one reader of an outage's times on a line. `report.ts` makes a note of the words that are left, and `list.ts` asks about them.
 * @param written the text before any of it was blanked
 */
export function readTimes<S extends Impact>({ text, roles, shares, use }: Line<S>, clock: Clock, written = text) {
  const valuesOf = (wanted: string): ScannedValue[] =>
    roles.flatMap(({ role, value }) => (role === wanted ? value : []))
  const isLastWeek = /(?<!\b(?:like|as|than|since|from|unlike) )\blast week\b(?!['’]s)/i.test(written)
  // A start alone is only a running outage after "since".
  const isRunning = /\b(?:since|ongoing|still (?:down|going))\b/i.test(text)
  const values = { text, times: valuesOf('time'), days: valuesOf('day'), shares, isLastWeek, isRunning }
  const built = buildOutages(use === 'list' ? { ...values, isList: true } : { ...values, isReport: true }, clock)
  return { ...built, times: values.times, days: values.days, isRunning }
}
