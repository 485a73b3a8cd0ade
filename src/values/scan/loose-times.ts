// Spells loose clock times in figures, so that the scanner can read them: "9.15", "20h35", "1405", "at 9", "ten to five", "from 9 to half ten", ":45".
//
// One pattern finds whatever could be a time. The words beside it, or the other end of its range, decide whether it is one.

import { DAY_MINUTES, MERIDIEM, mayBePm, minutesOf, timeOfDayText } from '../clock-time.ts'
import { ABBREVIATION, leadingPlace, ZONE_NAME, zonesMeant } from '../time-zones.ts'
import type { TextRange } from '../types.ts'
import { AFTER_ZONE, LONGER_DAY, LONGEST_ZONE, leadingZone, OTHER_DAY, type Respelling } from './full-scan.ts'
import { UNIT, unitOf } from './lengths.ts'
import { numberOf, ONE_TO_TWELVE } from './numbers.ts'
import { matchesOf } from './patterns.ts'
import { scan } from './scan.ts'
import { DAY } from './times.ts'
import {
  endsNumber,
  isPlural,
  MASK,
  withoutHedges,
  wordSet,
  wordsAfter,
  wordsBefore,
  wordsOf,
} from './words-beside.ts'

type DayPart = 'morning' | 'midday' | 'afternoon' | 'evening' | 'night'

const PARTS: ReadonlyMap<string, DayPart> = new Map([
  ['morning', 'morning'],
  ['lunchtime', 'midday'],
  ['lunch', 'midday'],
  ['afternoon', 'afternoon'],
  ['arvo', 'afternoon'],
  ['evening', 'evening'],
  ['night', 'night'],
  ['nite', 'night'],
  ['overnight', 'night'],
  ['tonight', 'night'],
])
export const DAY_PART = `(?:${[...PARTS.keys()].join('|')})`
const dayPartIn = (text: string): DayPart | undefined => wordsOf(text).flatMap((word) => PARTS.get(word) ?? [])[0]

/** Links, mentions, emoji and long IDs hold no values. */
export const OPAQUE = String.raw`https?://\S+|<[@#!][^\s<>]+>|(?<!\S):[\w+-]+:(?!\w)|[\w.,]{40,}`
/** A day's figures are no time, but it shows that those beside it may be one. */
const DAYS = String.raw`(?<![\w/]|\d[.:]|[a-z]-)(?!(?<!\b(?:on|last) )sat at)(?:${[
  String.raw`\w+ (?:day|week)s? (?:ago|back)|(?:christmas|boxing|new year['’]?s) (?:day|eve)`,
  `(?:this|last) (?:${DAY_PART}|noon)|overnight`,
  LONGER_DAY,
  OTHER_DAY,
  DAY,
].join('|')})(?:['’]?s)?(?: (?:in the |at |early |late )?${DAY_PART})?(?:T(?=\d)|(?!\w))`
const MASKED = new RegExp(`${OPAQUE}|${DAYS}`, 'gi')

export const withDaysMasked = (text: string): string => text.replace(MASKED, (masked) => MASK.repeat(masked.length))

const NOON = DAY_MINUTES / 2
const MINUTE = `(?:twenty|thirty|forty|fifty)(?:[- ](?:${ONE_TO_TWELVE}))?|fifteen|ten`
/** "From ten to five" and "10 to 11" are ranges, but "at 10 to 5" and "from ten to five until six" aren't. */
const TO_HOUR = String.raw`quarter|(?:(?<!from )|(?=\w+ to \w+ (?:to|till?|until) ))(?:five|ten|twenty(?:[- ]five)?)|(?<=(?:at|since|till?|until|by) )(?:5|10|20|25)`
const SHIFT = String.raw`(?:a )?(?:(?<past>quarter|half|${MINUTE}|${ONE_TO_TWELVE}|[12]?\d)(?:(?: min(?:ute)?s?)? past|(?<=quarter) after)|(?<to>${TO_HOUR}) (?:to|(?<=quarter )(?:till?|before)))`
const CLOCK = [
  '(?:12 )?(?<named>noon|midday|midnight)',
  String.raw`(?<hour>\d\d?)(?:(?<mark>[:.hu]| h | uhr |,(?=\d\dh)|)(?<minute>[0-5]\d)(?:(?<second>:[0-5]\d)(?:\.\d{1,9})?)?)?`,
  `(?<hour>${ONE_TO_TWELVE})(?:[ -](?<spoken>${MINUTE}))?`,
].join('|')
const SUFFIX = String.raw`(?<ish>[ -]?ish)?(?:(?<oclock> ?o['’ ]?clock| uhr)|(?<hours> ?(?:h|hr?s)\b|(?:u|mn)\b))?(?<half>${MERIDIEM}|(?<=:\d\d)[ap]\b)?(?:[ -]?ish)?(?: ?(?<zone>${ZONE_NAME}))?(?<part> (?:in the|of the|of|at|that) ${DAY_PART})?`
const TIMES = new RegExp(
  String.raw`(?<![a-zà-ž\d#$€£/]|\d[.,:'’]|\b[a-z]{1,20}(?<!\b(?:noon|midnight|[ap]m|${ABBREVIATION}))[-_])(?:(?:${SHIFT} |(?<past>half)[ -]|(?!${SHIFT}\b))(?:${CLOCK})${SUFFIX}|${SHIFT}|(?:xx)?:(?<alone>[0-5]\d))(?![a-zà-ž\d%ª]|[.,:'’/]\d|(?<!\d{4}|[:.h]\d\d)-00(?!:)| and (?:a )?(?:half|quarter)(?! (?:past|to|${ONE_TO_TWELVE}|\d))|-${UNIT})`,
  'gi',
)

type Groups = Readonly<Record<string, string | undefined>>

interface Candidate extends TextRange {
  readonly minutes: number
  readonly mayBePm: boolean
  readonly zone: string | undefined
  readonly groups: Groups
  /** `possible` is a time only at one end of a range. */
  readonly verdict: 'sure' | 'possible' | 'no'
  readonly edge?: 'from' | 'to'
}

function shiftOf({ past, to }: Groups): number {
  const word = (past ?? to ?? '0').toLowerCase()
  const direction = to ? -1 : 1
  if (word === 'half') return 30 * direction
  return (word === 'quarter' ? 15 : numberOf(word)) * direction
}

/** "2 at night" is before dawn, and "11 at night" isn't. */
function inDayPart(minutes: number, part: DayPart): number {
  const early = minutes % NOON
  if (part === 'night') return early >= NOON / 2 ? early + NOON : early
  const isLate = part === 'midday' ? early < NOON / 2 : part !== 'morning'
  return early + (isLate ? NOON : 0)
}

function readClock(groups: Groups): Pick<Candidate, 'minutes' | 'mayBePm'> {
  const { hour = '', mark, minute, spoken, second = '', half = '', named, alone } = groups
  // Without an hour, as in "ten past", the result is only the minute within the hour.
  if (!hour && !named) return { minutes: alone ? Number(alone) : (shiftOf(groups) + 60) % 60, mayBePm: false }
  const figures = Number.isNaN(Number(hour)) ? numberOf(hour) : hour
  const written = named ?? `${figures}:${spoken ? numberOf(spoken) : (minute ?? '00')}${second}${half}`
  const part = dayPartIn(groups.part ?? '')
  const minutes =
    (part && mayBePm(written) ? inDayPart(minutesOf(written), part) : minutesOf(written)) + shiftOf(groups)
  // Whoever writes "9h15" or "1040" uses the 24-hour clock.
  const isOpen = mayBePm(written) && !part && mark?.trim() !== 'h' && !(mark === '' && hour.length === 2)
  // "Ten to one" is 12:50.
  return { minutes: isOpen && minutes < 60 ? minutes + NOON : (minutes + DAY_MINUTES) % DAY_MINUTES, mayBePm: isOpen }
}

const BEFORE_TIME = wordSet('at @ since until till til by before after')
const EVENTS = wordSet(
  'start started starting began begin broke died stopped ended end recovered resolved fixed back paged noticed alerted detected',
  MASK,
)
const BEFORE_FIGURES = wordSet('from down up ok page alert')
const BEFORE_LENGTH = wordSet('for lasted lasting took takes duration downtime total within after')
const MEASURES = wordSet(
  'peaked peaking capped sat sitting staying stood set rate cpu load lag latency depth count limit pool score factor ratio',
  'version release build v port ticket pr postgres python node upgraded upgrade bumped scaled',
)
const CHANGES = wordSet('off divided divide multiply multiplied increased grew dropped one')
const UNITS = wordSet('% percent pct procent k x times gb mb tb rps qps million thousand hundred nines € $')
const AFTER_LENGTH = wordSet('ago later earlier long total into')

/** "9.15 s", "4 of 6", "1 in 4" */
function isAmount([next = '', second = '']: readonly string[]): boolean {
  if (UNITS.has(next) || AFTER_LENGTH.has(next) || (next !== 'us' && unitOf(next))) return true
  return next === 'of' || (next === 'out' && second === 'of') || (next === 'in' && numberOf(second) > 1)
}

interface Context {
  /** The nearest word before it that isn't a hedge, and the one before that. */
  readonly cue: string
  readonly subject: string
  readonly isAround: boolean
  readonly next: string
}

/** "9", "nine", "9ish", "14h" */
function isHour({ ish, hours, hour = '' }: Groups, { cue, subject, isAround, next }: Context): boolean {
  // "Load at 9" and "off by 2" are amounts.
  if (MEASURES.has(subject) || (cue === 'by' && CHANGES.has(subject)) || hour === '0') return false
  // "At 14h" is a time of day, but "at 2h" and "for 14h" are more likely lengths.
  if (hours) return hours === 'h' && Number(hour) > 5 && ['at', 'until', 'till'].includes(cue)
  if (ish) return Number.isNaN(Number(hour)) || Number(hour) <= 12 || BEFORE_TIME.has(cue)
  return BEFORE_TIME.has(cue) || (isAround && (EVENTS.has(cue) || next === MASK)) || (cue === 'from' && next !== 'to')
}

/** "9.15", "20h35", "1405" */
function isHourAndMinute(
  { hour = '', mark, ish, hours }: Groups,
  { cue, subject, isAround, next }: Context,
): boolean {
  // No amount is written with a leading zero, so "0915" is a time, unless "the" makes it a name.
  if (hour.length === 2 && hour.startsWith('0')) return cue !== 'the'
  if (MEASURES.has(cue) || (MEASURES.has(subject) && Number(hour) < 13) || BEFORE_LENGTH.has(cue) || hour === '0')
    return false
  const isCued = BEFORE_TIME.has(cue) || EVENTS.has(cue)
  if (mark === '.') return true
  // "20h35" is a time, but "1h30" is a length unless a word such as "at" stands before it.
  if (mark !== '') return isCued || Number(hour) > 5
  const isAlone = (cue === '' || cue === '*') && next === '' && !isAround
  // Bare figures need four digits, and a sign such as "at 1405", "1405ish" or standing alone.
  return hour.length === 2 && (isCued || isAlone || BEFORE_FIGURES.has(cue) || Boolean(ish ?? hours))
}

function contextOf(text: string, { from, to }: TextRange): Context {
  const before = wordsBefore(text, from)
  const [cue = '', subject = ''] = withoutHedges(before)
  const [next = ''] = wordsAfter(text, to)
  return { cue: cue === 'of' && subject === 'as' ? 'at' : cue, subject, isAround: (before[0] ?? '') !== cue, next }
}

/** For a time without a colon or words that only a time has. */
function judgeFigures(groups: Groups, context: Context): Candidate['verdict'] {
  const { hour = '', mark, minute, zone, part } = groups
  if (zone || part) return 'sure'
  const isMilitary = minute && (hour.startsWith('0') || (BEFORE_TIME.has(context.cue) && EVENTS.has(context.next)))
  // Without a separator, figures before a noun count things, as in "at 1400 users".
  if (!mark && !isMilitary && !endsNumber(context.next)) return 'no'
  // "Since 2019" is more likely a year than 20:19.
  const isYear = mark === '' && hour === '20' && ['since', 'from'].includes(context.cue)
  return !isYear && (minute ? isHourAndMinute : isHour)(groups, context) ? 'sure' : 'possible'
}

/** "It took 1:30" and "for 3:12 minutes", but not "planned for 1:30". */
const isColonLength = ({ hours, second }: Groups, { cue, next }: Context): boolean =>
  cue === 'for'
    ? Boolean(hours ?? second ?? ['min', 'mins', 'minutes'].includes(next))
    : cue !== 'after' && BEFORE_LENGTH.has(cue)

function judge(groups: Groups, text: string, range: TextRange): Candidate['verdict'] {
  const { hour, mark, half, oclock, named, past, to, spoken, alone } = groups
  const context = contextOf(text, range)
  const { cue, next } = context
  if (half || oclock || named || alone) return 'sure'
  if (mark === ':') return isColonLength(groups, context) ? 'no' : 'sure'
  if (isAmount(wordsAfter(text, range.to))) return 'no'
  if (!(past || to || spoken)) return judgeFigures(groups, context)
  // What remains is spoken, as in "ten past two". "Five to ten users" counts things.
  const isTime = hour
    ? BEFORE_TIME.has(cue) || !isPlural(next)
    : endsNumber(next) && !['the', 'a', 'an', 'our'].includes(next)
  return isTime ? 'sure' : 'no'
}

/** A zone in brackets, or a place: "9:15 (UTC)", "9:15 Berlin time". */
function zoneBehind(text: string, at: number): { readonly name: string; readonly length: number } | undefined {
  const rest = text.slice(at, at + LONGEST_ZONE)
  const place = leadingPlace(rest)
  return place && (place.isSure || AFTER_ZONE.test(rest.slice(place.length))) ? place : leadingZone(rest)
}

function toCandidate({ 0: whole, index: from, input: text, groups = {} }: RegExpExecArray): Candidate {
  const clock = readClock(groups)
  const end = from + whole.length
  const behind = groups.zone ? undefined : zoneBehind(text, end)
  // The zone may follow the day: "9:15 yesterday UTC".
  const dayEnd = end + text.slice(end, end + LONGEST_ZONE).lastIndexOf(MASK) + 1
  const afterDay = text[end + 1] === MASK ? zoneBehind(text, dayEnd) : undefined
  const name = groups.zone ?? (behind ?? afterDay)?.name
  const range = { from, to: end + (behind?.length ?? 0) }
  const verdict = Number.isNaN(clock.minutes) ? 'no' : judge(groups, text, range)
  return { ...range, ...clock, zone: name && zonesMeant(name)[0], groups, verdict }
}

const JOINS = wordSet('- – — -> → .. to till til until untill through thru bis')
const BESIDE_JOIN = wordSet('on at right up , the a bit little after before', MASK)
const MOVES = wordSet('change changed move moved correct')
const hasHour = ({ groups }: Candidate): boolean => Boolean(groups.hour ?? groups.named)

function isRange(first: Candidate, second: Candidate, text: string): boolean {
  const before = withoutHedges(wordsBefore(text, first.from)).filter((word) => word !== MASK)
  const [cue = '', subject = ''] = before
  const gap = withoutHedges(wordsOf(text.slice(first.to, second.from))).filter((word) => !BESIDE_JOIN.has(word))
  const isJoined = gap.length > 0 && gap.every((word) => JOINS.has(word) || (word === 'and' && cue === 'between'))
  if (!isJoined || first.edge || before.slice(0, 4).some((word) => MOVES.has(word))) return false
  // In "14:05-20", the 20 may be a minute.
  if (first.groups.minute && second.to - second.from === 2 && second.from - first.to === 1) return false
  // One sure time makes the other end a time too. The checks below are for two bare numbers, as in "down 9 to 11".
  if (first.verdict === 'sure' || second.verdict === 'sure') return true
  if (MEASURES.has(subject) || first.groups.hours || second.groups.hours) return false
  // Only figures without a separator are measured here. Three of them, as in "400-500", are more likely amounts.
  const lengths = [first, second].map(({ from, to, groups }) => (groups.mark === '' ? to - from : 0))
  if (lengths.includes(3) || second.groups.hour === '00' || first.groups.hour === '0' || second.groups.hour === '0')
    return false
  const isBesideDay = text[first.from - 2] === MASK || text[second.to + 1] === MASK
  return isBesideDay || lengths.every((length) => length === 4) || ['from', 'between', 'down', 'out'].includes(cue)
}

/** The ends of a range share their zone, and "2-3:30pm" starts in the afternoon. */
function toRange(first: Candidate, second: Candidate): Candidate[] {
  const takesHalf = first.mayBePm && (second.groups.half || second.groups.part) && second.from - first.to < 10
  const length = (second.minutes - first.minutes + DAY_MINUTES) % NOON || NOON
  const start = takesHalf ? { minutes: (second.minutes - length + DAY_MINUTES) % DAY_MINUTES, mayBePm: false } : {}
  return [
    { ...first, ...start, zone: first.zone ?? second.zone, verdict: 'sure', edge: 'from' },
    { ...second, zone: second.zone ?? first.zone, verdict: 'sure', edge: 'to' },
  ]
}

/** "At 7 and 20" may be 7:20, or two times. */
function isCutShort({ to, groups, edge }: Candidate, text: string): boolean {
  const [next, second] = wordsAfter(text, to)
  return !edge && text.endsWith(groups.hour ?? MASK, to) && !groups.minute && next === 'and' && Number(second) > 0
}

const ONLY_IN_TIMES = wordSet('half past clock oclock :')
/** Without such a word, "ten to five" is only a time after one of these. */
const BEFORE_SPOKEN = wordSet('at since from until till til between')
const SPOKEN = wordSet('half quarter past clock oclock ish hrs hs morning afternoon evening night five ten twenty')

export const hasSpokenWord = (text: string): boolean => wordsOf(text).some((word) => SPOKEN.has(word))

function isSpoken({ from, to, edge }: Candidate, text: string): boolean {
  const written = text.slice(from, to)
  if (!hasSpokenWord(written) && (!edge || /\d/.test(written))) return false
  const [scanned] = scan(written)
  if (scanned?.kind === 'time') return false
  if (wordsOf(written).some((word) => ONLY_IN_TIMES.has(word))) return true
  // "Since 1600 hrs" may be a length, and is asked about.
  if (scanned?.text === written) return false
  return edge !== undefined || BEFORE_SPOKEN.has(withoutHedges(wordsBefore(text, from))[0] ?? '')
}

interface LooseTime extends Respelling {
  /** It's in words that can't be anything else, unlike "1405" or "9.15". */
  readonly isSpoken: boolean
}

const ZONE_LAST = new RegExp(`(?<= )${ZONE_NAME}$`, 'i')

/** It says which half of the day it is only if the time did. */
function inFigures({ minutes, mayBePm: isOpen }: Candidate): string {
  const clock = timeOfDayText(minutes)
  if (isOpen) return clock.replace(/^0/, '')
  return mayBePm(clock) ? `${clock}${minutes < NOON ? 'am' : 'pm'}` : clock
}

function toLooseTime(candidate: Candidate, text: string): LooseTime {
  const { from, to } = candidate
  // An abbreviation stays, because it may stand for several zones. A bare "-05:00" would end a range.
  const zone = ZONE_LAST.exec(text.slice(from, to))?.[0] ?? candidate.zone?.replace(/^-(\d\d):/, 'UTC-$1')
  const spelled = [inFigures(candidate), zone].filter(Boolean).join(' ')
  return { from, to, spelled, isSpoken: isSpoken(candidate, text) }
}

export function looseTimesIn(written: string): LooseTime[] {
  const text = withDaysMasked(written)
  const found: Candidate[] = []
  for (const each of matchesOf(text, TIMES).map(toCandidate)) {
    const last = found.at(-1)
    if (each.verdict === 'no' || (last && each.from < last.to)) continue
    if (last && isRange(last, each, text)) found.splice(-1, 1, ...toRange(last, each))
    else found.push(each)
  }
  return found
    .filter((each) => each.verdict === 'sure' && hasHour(each) && !isCutShort(each, text))
    .map((each) => toLooseTime(each, written))
}
