// Reads an outage's start, end, length and detection out of an answer. A time that says nothing of itself is the one that was asked for.

import type { PartOfDay } from '../../../core/thread.ts'
import { hasStart } from '../../../features/incidents/interview/phases.ts'
import { isLowerBound, mayBeOfEach, rangeStartOf } from '../../../features/incidents/phrases.ts'
import { startOf } from '../../../features/record/size.ts'
import { hasAnyOf } from '../../../lib/format/phrases.ts'
import { unlessRefused } from '../../../lib/refusal.ts'
import { keywords } from '../../../lib/search/terms.ts'
import { words } from '../../../lib/search/words.ts'
import type { Ms } from '../../../store/schema.ts'
import { mayBePm, minutesOf, startBefore } from '../../../values/clock-time.ts'
import { hasOtherTopic, withoutValues } from '../../../values/outage/vocabulary.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'
import { DAY_MS, HOUR_MS, localOf, readTime, readTimeAfter } from '../../../values/time.ts'
import { cuesOf, END, START } from '../../../values/timeline/cues.ts'
import type { ScannedValue } from '../../../values/types.ts'
import { isTimed, valuesIn, withoutDenied } from '../../../values/values.ts'
import { isJustNow } from '../../interview/assumed.ts'
import type { Setting } from '../../interview/lead.ts'
import { chanceOfMeaning, surelyMeans } from '../../meanings/review.ts'
import { ENDED, STARTED } from '../../trouble/cues.ts'
import { edgesIn, isTerse } from '../../trouble/edges.ts'
import { type Clause, takesBack, textOf } from './clauses.ts'

type Parts = NonNullable<ScannedValue['parts']>
export type Moment = 'start' | 'end' | 'detected'
/** An `event` is some other step. A `bare` time has no words that say what it is, and a `corrected` one only says that it replaces one. */
type Role = Moment | 'event' | 'bare' | 'corrected'

interface Timed {
  readonly clause: Clause
  readonly role: Role
  /** A time of day, or else how long after the time before it, or after the start. */
  readonly parts?: Parts | undefined
  readonly offset?: Ms
}

export interface StatedTimes extends Partial<Record<Moment | 'length' | 'corrected', Ms>> {
  /** The clauses that they're from. */
  readonly used: readonly Clause[]
  /** The words that told of the detection, if they say how it came. */
  readonly noticed?: string | undefined
  /** Its start as it was written, which may not say am or pm. */
  readonly written?: string | undefined
}

const BEFORE_TIMES = wordSet('at by around about from to til till until since like maybe roughly was')

/** Rewrites loose times in an answer as clock times: "2ish" gives "2:00", and "9.15" and "1405" get a colon. Other values stay as they are. */
function withClockTimes(text: string): string {
  const others = valuesIn(text).flatMap((each) =>
    each.kind === 'number' ? [] : [each, rangeStartOf(each, text) ?? each],
  )
  const isBare = !hasOtherTopic(text.replace(/\d\w*/g, ''))
  return text.replace(
    /(?<![\w.:/,])([01]?\d|2[0-3])(?:[.h]?([0-5]\d))?(?:-?[a-z]{3}(?<=sh))?(?![\w:%/]|[.,]\d)/g,
    (written, hour: string, minute: string | undefined, at: number) => {
      const isTaken = others.some(({ from, to }) => from <= at && at < to)
      const [next = ''] = words(text.slice(at + written.length))
      const isPlaced = BEFORE_TIMES.has(words(text.slice(0, at)).at(-1) ?? '') && !hasOtherTopic(next)
      return !isTaken && (isBare || isPlaced) ? `${hour}:${minute ?? '00'}` : written
    },
  )
}

const LIKELY = 0.6

/** Whether cue words such as "began" or "until" make a time the start or the end. Undefined if there are none. */
function cuedRole(text: string): Role | undefined {
  const { start, end } = edgesIn(text)
  if (start) return 'start'
  if (end || ['until', 'till', 'til'].includes(words(text)[0] ?? '')) return 'end'
  if (STARTED.test(text)) return 'start'
  return ENDED.test(text) || cuesOf(text).end >= END.works ? 'end' : undefined
}

/** Whether the words around a time say that the outage was noticed then, as in "we got paged at 14:05". */
function isDetection(text: string): boolean {
  const { start, end } = edgesIn(text)
  const { noticed } = cuesOf(text)
  if (surelyMeans(text, 'detected')) return noticed || !isTerse(text)
  return noticed && !(start?.isNamed ?? end?.isNamed)
}

/** What the learned weights take a time for, from the words around it: the start, the end, some other event, or nothing. */
function learnedRole(text: string): Role {
  const edge = (['start', 'end'] as const).find((each) => chanceOfMeaning(text, [each]) >= LIKELY)
  if (edge && !isTerse(text)) return edge
  if (cuesOf(text).start >= START.symptom) return 'start'
  return chanceOfMeaning(text, ['event', 'fix', 'cause', 'action']) >= LIKELY ? 'event' : 'bare'
}

/** What a time stands for, from the words around it: "back at 14:30" is the end, and "around 14:30" is bare. */
function roleOf(text: string): Role {
  const cued = isDetection(text) ? 'detected' : cuedRole(text)
  if (cued) return cued
  const saysNoMore = !hasOtherTopic(text) && (isTerse(text) || takesBack(text))
  if (!saysNoMore) return learnedRole(text)
  return words(text)[0] === 'to' ? 'end' : 'bare'
}

const isLater = hasAnyOf('later, after, afterwards, in, into, within')
const isEarlier = hasAnyOf('before, earlier')
const isAtOnce = hasAnyOf('immediately, instantly, right away, straight away, at once, as soon as, same time')

/**
 * A length as an offset in milliseconds: positive for "5 minutes later", negative for "earlier". Undefined for "5 minutes after the
 * deploy".
 */
function offsetIn(text: string, length: ScannedValue): Ms | undefined {
  const after = text.slice(length.to)
  const neighbours = `${words(text.slice(0, length.from)).at(-1)} ${words(after)[0]}`
  const countsFromOther = ['after', 'before'].includes(words(after)[0] ?? '') && words(after).includes('the')
  if (countsFromOther && !words(after).some((word) => word.startsWith('start'))) return undefined
  if (isEarlier(neighbours)) return -1000 * length.value
  return isLater(neighbours) ? 1000 * length.value : undefined
}

/** Completes "ten past" with the hour in which the outage started. */
function withHour(text: string, outage: Setting['outage'], { clock }: Setting['turn']): string {
  const lacksHour = outage && hasStart(outage) && words(text).at(-1) === 'past'
  return lacksHour ? `${text} ${localOf(startOf(outage), clock.zone).hour % 12 || 12}` : text
}

/** Cuts "after it started" off "5 minutes after it started", since the start is only what that time counts from. */
const withoutAnchor = (text: string): string => {
  const [before = '', after] = text.split(' after ')
  return after !== undefined && STARTED.test(after) ? before : text
}

function edgesOfRange(clause: Clause, { fromTime = '', toTime, fromZone, toZone, fromDay, toDay }: Parts): Timed[] {
  return [
    { clause, role: 'start', parts: { time: startBefore(fromTime, toTime), zone: fromZone ?? toZone, day: fromDay } },
    { clause, role: 'end', parts: { time: toTime, zone: toZone ?? fromZone, day: fromDay && toDay } },
  ]
}

/** "14:00 or 14:10" is neither a start nor an end. */
const hasAlternatives = (text: string, values: readonly ScannedValue[]): boolean =>
  values.some(({ to }, at) => at < values.length - 1 && words(text.slice(to, values[at + 1]?.from)).includes('or'))

/** "Down at 2, back 20 minutes later" has a start with a time of day in one clause, and an end with an offset in the other. */
function timesOfClause(clause: Clause, { asked, outage, turn }: Setting): Timed[] {
  const asksTime = ['times', 'start', 'end', 'detected'].includes(asked ?? '') || (asked === 'day' && !outage)
  const kept = withoutDenied(clause.text)
  const text = asksTime ? withClockTimes(withHour(kept, outage, turn)) : kept
  const values = valuesIn(text).filter(isTimed)
  if (asked === 'detected' && values.length === 0 && isAtOnce(text)) return [{ clause, role: 'detected', offset: 0 }]
  if (hasAlternatives(text, values)) return []
  // Asked when it was noticed, a bare "5 minutes" means that long after the start.
  const usualOffset = (length: ScannedValue): Ms | undefined =>
    asked === 'detected' ? 1000 * length.value : undefined
  return values.flatMap((value, at): Timed[] => {
    const { kind, parts = {} } = value
    const nearby = text.slice(values[at - 1]?.to ?? 0, values[at + 1] && value.to)
    if (kind === 'time') return [{ clause, role: roleOf(nearby), parts }]
    // Unless times were asked for, the range in "the migration ran 14:00-14:20" isn't the outage's.
    const isOfOther = !asksTime && surelyMeans(nearby, 'event', 'fix', 'cause', 'action', 'detected')
    if (kind === 'range') return isOfOther ? [] : edgesOfRange(clause, parts)
    const offset = offsetIn(text, value) ?? usualOffset(value)
    return offset === undefined ? [] : [{ clause, role: roleOf(withoutAnchor(nearby)), offset }]
  })
}

/** Gives a sentence's only time the role that its other clauses suggest: in "we got paged, around 1:30", it's the detection. */
function withRoleOfSentence(timed: Timed, times: readonly Timed[], clauses: readonly Clause[]): Timed {
  const { sentence } = timed.clause
  const nearby = clauses.filter((clause) => clause.sentence === sentence)
  const isOnly = times.every((other) => other === timed || other.clause.sentence !== sentence)
  if (timed.role !== 'bare' || !isOnly || nearby.length === 1) return timed
  const role = roleOf(textOf(nearby))
  return role === 'event' ? timed : { ...timed, role }
}

/** The moments that an answer to the open question may give, in the order in which people say them. */
function momentsAsked({ asked, lacks }: Setting): Moment[] {
  if (asked === 'times' || (asked === 'day' && lacks('times'))) return ['start', 'end']
  if (asked === 'start') return lacks('end') ? ['start', 'end'] : ['start']
  return asked === 'end' || asked === 'detected' ? [asked] : []
}

/** Gives the times that say nothing of themselves to what was asked. A single time is the answer, even if it's some step's. */
function withAskedRoles(times: readonly Timed[], setting: Setting): Timed[] {
  const { asked } = setting
  const open = momentsAsked(setting).filter((moment) => !times.some(({ role }) => role === moment))
  const isOnly = times.length === 1 && asked !== 'times' && asked !== 'day'
  return times.map((time) => {
    // "We saw errors at 14:10" only tells of the start if nobody asked when they saw it.
    const isSighting = asked === 'detected' && time.role === 'start' && !STARTED.test(time.clause.text)
    const isFree = time.role === 'bare' || (isOnly && (time.role === 'event' || isSighting))
    const role = isFree ? open.shift() : undefined
    return role ? { ...time, role } : time
  })
}

/** "Actually 14:10" corrects a time that the record has, and doesn't answer the open question. */
function onlyCorrects(times: readonly Timed[], clauses: readonly Clause[], { outage }: Setting): boolean {
  const [only, other] = times
  const text = textOf(clauses)
  const lead = text.slice(0, text.search(/\d/))
  const isTimed = outage?.phases[0]?.kind === 'timed'
  const isOneBareTime = only?.role === 'bare' && only.parts !== undefined && !other
  return isTimed && isOneBareTime && (takesBack(lead) || withoutDenied(text) !== text)
}

const asCorrected = (timed: Timed): Timed => ({ ...timed, role: 'corrected' })

/** The hours that a part of the day adds to a time without am or pm. The small hours of a night are on the next day. */
export function hoursInPart(written: string, part: PartOfDay | undefined): number {
  const hour = minutesOf(written) / 60
  if (part === 'night' && hour < 7) return 24
  const isLate = part === 'afternoon' ? hour < 8 : part === 'evening' || part === 'night'
  return isLate && mayBePm(written) && hour < 12 ? 12 : 0
}

/** The instant for a time of day that is nearest to `near`. A time such as "2:30" is tried as both am and pm. */
function instantNearest(parts: Parts, near: Ms, { turn: { clock } }: Setting): Ms {
  const { time = '' } = parts
  const readings = (mayBePm(time) ? [`${time}am`, `${time}pm`] : [time]).map((each) =>
    readTime({ ...parts, time: each }, clock, { near }),
  )
  return readings.reduce((best, each) => (Math.abs(each - near) < Math.abs(best - near) ? each : best))
}

/**
 * The instant for a time of day on that day. It's in the afternoon if the part of the day says so, or if that was just now: "8:02" at
 * 20:09.
 */
function instantOnDay(parts: Parts, day: string, { part, turn: { clock, now } }: Setting): Ms {
  const { time = '' } = parts
  const at = readTime(parts, clock, { day })
  const later = at + 12 * HOUR_MS
  const isJustPm = !part && mayBePm(time) && later <= now && isJustNow(later, clock)
  return isJustPm ? later : at + hoursInPart(time, part) * HOUR_MS
}

/** What a time is read against: the outage's day, its start, the message's time before it, and the time that it should be near. */
type Anchors = { readonly day: string } & Readonly<Record<'start' | 'previous' | 'near', Ms | undefined>>

/**
 * The instant of one stated time. An offset counts from an earlier time, an end follows the start, and any other lies near a known
 * time or on the day.
 */
function instantOf({ role, parts, offset = 0 }: Timed, anchors: Anchors, setting: Setting): Ms | undefined {
  const { day, start, previous, near } = anchors
  const { clock } = setting.turn
  if (!parts) {
    const from = role === 'detected' ? start : (previous ?? start)
    return from === undefined ? undefined : from + offset
  }
  if (parts.ago ?? parts.day ?? parts.onDay) return readTime(parts, clock)
  if (role === 'end' && start !== undefined) return readTimeAfter(start, parts, clock)
  return near === undefined ? instantOnDay(parts, day, setting) : instantNearest(parts, near, setting)
}

/** Turns the times into instants in their order, and keeps the first one for each role. */
function instantsOf(times: readonly Timed[], day: string, isNewDay: boolean, setting: Setting): StatedTimes {
  const outage = isNewDay ? undefined : setting.outage
  const knownStart = outage && hasStart(outage) ? startOf(outage) : undefined
  const knownTime = outage?.phases[0]?.kind === 'timed' ? startOf(outage) : undefined
  const instants: Partial<Record<Moment | 'corrected', Ms>> = {}
  const used: Clause[] = []
  let previous: Ms | undefined
  for (const timed of times) {
    const { role, clause } = timed
    const at = instantOf(
      timed,
      { day, start: instants.start ?? knownStart, previous, near: previous ?? knownTime },
      setting,
    )
    previous = at ?? previous
    // The time to detect counts from the start, so until there's one, a detection is an event like any other.
    const isEarly = role === 'detected' && knownStart === undefined && !times.some((each) => each.role === 'start')
    if (at === undefined || isEarly || role === 'event' || role === 'bare' || instants[role] !== undefined) continue
    instants[role] = at
    used.push(clause)
  }
  const written = times.find(({ parts }) => parts)?.parts
  const { text = '' } = times.find(({ role }) => role === 'detected')?.clause ?? {}
  // The words of the detection are only kept if they say more than when it was.
  const noticed = keywords(withoutValues(text)).length > 1 && hasOtherTopic(text) ? text : undefined
  return { ...instants, used, noticed, written: written?.day || written?.ago ? undefined : written?.time }
}

const IDIOMS = ['a day', 'a minute', 'a second']
const BEFORE_LENGTHS = wordSet('for lasted about around roughly maybe like down')

/** "What a day" and "wait a minute" measure nothing. */
export function isIdiom({ text, from }: ScannedValue, clause: string): boolean {
  const before = words(clause.slice(0, from)).at(-1)
  return IDIOMS.includes(text.toLowerCase()) && before !== undefined && !BEFORE_LENGTHS.has(before)
}

/** The outage's length, if just one clause states it exactly: "it lasted 40 minutes", but not "the rollback took 40 minutes". */
function lengthIn(clauses: readonly Clause[], { asked }: Setting): Pick<StatedTimes, 'length' | 'used'> {
  if (asked === 'detected' || asked === 'share') return { used: [] }
  const [only, other] = clauses.flatMap((clause) => {
    const affirmed = withoutDenied(clause.text)
    const [value, second] = valuesIn(affirmed).filter((each) => each.kind === 'length' && !isIdiom(each, clause.text))
    if (!value || second || 1000 * value.value >= 2 * DAY_MS || offsetIn(clause.text, value) !== undefined) return []
    const isOfOutage = !hasOtherTopic(clause.text) || chanceOfMeaning(clause.text, ['outage', 'end']) >= LIKELY
    const isExact = !isLowerBound(value, affirmed) && !mayBeOfEach(textOf(clauses))
    return isOfOutage && isExact ? { length: 1000 * value.value, used: [clause] } : []
  })
  return only && !other ? only : { used: [] }
}

/**
 * Reads the start, end, length and detection that an answer states: "from 2 to 2:30" gives two instants.
 * @param day the outage's, as 'YYYY-MM-DD'
 * @param isNewDay the record has it on another day, or has no outage yet
 */
export function timesIn(clauses: readonly Clause[], day: string, isNewDay: boolean, setting: Setting): StatedTimes {
  const all = clauses
    .flatMap((clause) => timesOfClause(clause, setting))
    .map((each, _, found) => withRoleOfSentence(each, found, clauses))
  const timed = onlyCorrects(all, clauses, setting) ? all.map(asCorrected) : withAskedRoles(all, setting)
  const moments = unlessRefused(() => instantsOf(timed, day, isNewDay, setting)) ?? { used: [] }
  const hasBoth = moments.start !== undefined && moments.end !== undefined
  const lasted = setting.lacks('times', 'start', 'end') && !hasBoth ? lengthIn(clauses, setting) : { used: [] }
  return { ...moments, ...lasted, used: [...moments.used, ...lasted.used] }
}
