// Checks that each value which a language model gives for an outage comes from the record or from people's messages.
//
// It can't tell whether a value has the right role. That's why the Log button shows what was counted.

import type { ThreadMessage } from '../../../core/platform/history.ts'
import { compact } from '../../../core/reply.ts'
import { saysAllFailed, withoutNames } from '../../../features/incidents/log/extent.ts'
import { extentOf, hasSize, isExact, isOpen, lacksEnd, spellOf } from '../../../features/record/size.ts'
import { inDays, readWindow } from '../../../features/slos/definition.ts'
import { unlessRefused } from '../../../lib/refusal.ts'
import type { Figures, Incident, Phase } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { dayOf, todayOf } from '../../../values/day.ts'
import {
  clockTimesOf,
  daysInMessage,
  lowerEndsIn,
  typedSecondsOf,
  valuesInMessage,
} from '../../../values/messages.ts'
import { scan } from '../../../values/scan/scan.ts'
import { DAY_MS, dateOf, localOf, MINUTE_MS } from '../../../values/time.ts'
import { clockText } from '../../../values/time-text.ts'
import type { Clock } from '../../../values/types.ts'
import { sharesIn } from '../../check/common-figures.ts'
import { type MessageItem, type ReadOutage, sharePhase, type Value } from './items.ts'
import { percentOf } from './phases.ts'

const HALF_DAY_MINUTES = 720
/** Of a longer message only this much is searched for values. It's a log, whose times are found as they're written. */
export const LONGEST_SCANNED = 2000

const fullTextOf = ({ text, forwarded = '' }: ThreadMessage): string => `${text}\n${forwarded}`
const scannedOf = (message: ThreadMessage): string => fullTextOf(message).slice(0, LONGEST_SCANNED)
const valuesIn = (message: ThreadMessage) => valuesInMessage(scannedOf(message))

/** Whether a message has this time of day. One without a zone may be on the team's clock, or a machine's. */
export function isTypedIn(at: Ms, messages: readonly ThreadMessage[], { zone }: Pick<Clock, 'zone'>): boolean {
  return messages
    .flatMap(valuesIn)
    .flatMap(clockTimesOf)
    .some((time) => {
      const zones = time.zone ? [time.zone] : [zone, 'UTC']
      return zones.some((possibleZone) => {
        const { hour, minute } = localOf(at, possibleZone)
        const gap = Math.abs(60 * hour + minute - Math.floor(time.minutes))
        return time.mayBePm ? gap % HALF_DAY_MINUTES === 0 : gap === 0
      })
    })
}

/** Turns a day such as "Monday" into its ISO date. Undefined for "tomorrow", and for words that fit two days, such as "3/11". */
function pastDateOf(day: string, clock: Clock): string | undefined {
  const date = dayOf(day, clock)
  return date && Temporal.PlainDate.compare(date, todayOf(clock)) <= 0 ? date.toString() : undefined
}

/** The days that a message names, as dates. One that could be any, such as "last week", is undefined. */
function daysNamedIn(message: ThreadMessage, zone: string): (string | undefined)[] {
  const clock = { now: Temporal.Instant.fromEpochMilliseconds(message.at), zone }
  const isVague =
    valuesIn(message).some((value) => 1000 * (typedSecondsOf(value) ?? 0) >= DAY_MS) ||
    scan(scannedOf(message)).some(({ kind }) => kind === 'period')
  const named = daysInMessage(scannedOf(message)).map(({ day }) => pastDateOf(day, clock))
  return isVague ? [undefined] : named
}

/**
 * Whether an outage may have begun on that day: a message names it, or people wrote then. Messages after the last one that
 * has its time of day don't count, or a question on Monday would move Friday's outage.
 */
function isOnKnownDay(at: Ms, messages: readonly ThreadMessage[], zone: string): boolean {
  const typedAt = messages.flatMap((message) => (isTypedIn(at, [message], { zone }) ? message.at : []))
  const until = typedAt.length > 0 ? Math.max(...typedAt) : Infinity
  const isWrittenThen = (message: ThreadMessage): boolean => at > message.at - DAY_MS && at < message.at + DAY_MS / 2
  if (messages.some((message) => message.at <= until && isWrittenThen(message))) return true
  // "Thursday night" goes on after midnight.
  const dates = [at, at - DAY_MS / 4].flatMap((time) => [`${dateOf(time, zone)}`, `${dateOf(time, 'UTC')}`])
  return messages.some(
    (message) =>
      dates.some((date) => fullTextOf(message).includes(date)) ||
      daysNamedIn(message, zone).some((day) => day === undefined || dates.includes(day)),
  )
}

/** Any language has loose words for the last few days, and a date without its year means one of the last months. */
const NEEDS = { dateAfterMs: 7 * DAY_MS, yearAfterMs: 330 * DAY_MS }

/**
 * Whether the messages back a time that's a week or more before them, by naming its day or year. A wrong month or year would take an outage
 * out of its window.
 * @param sources the messages that the outage rests on
 */
export function mayBeThatOld(
  at: Ms,
  sources: readonly MessageItem[],
  messages: readonly MessageItem[],
  known: Figures | undefined,
  { zone }: Clock,
): boolean {
  const recorded = (known?.phases ?? []).map((phase) => spellOf(phase).from)
  const age = Math.min(...sources.map((message) => message.at), ...recorded) - at
  if (age < NEEDS.dateAfterMs) return true
  const { year, day } = dateOf(at, zone)
  const says = (some: readonly MessageItem[], pattern: string): boolean =>
    some.some((each) => new RegExp(pattern, 'i').test(fullTextOf(each)))
  if (age > NEEDS.yearAfterMs) return says(messages, `${year}|last year|years? ago`)
  // The day's number alone is enough, as in "am 3. März", unless it's a part of a time or a share.
  return says(sources, `(?<![\\d:])0?${day}(?![\\d:%])`) || isOnKnownDay(at, messages, zone)
}

const wholeDays = (seconds: number): number => Math.round((seconds * 1000) / DAY_MS)

/** The days in a window such as "4w". A calendar month counts as 30, since people rarely say which they mean. */
const windowDays = (window: string): number =>
  wholeDays(scan(unlessRefused(() => readWindow(inDays(window))) ?? '')[0]?.value ?? Number.NaN)

/** Whether the messages have this target, in digits or as "three nines", and this window. One of 30 days needs no message. */
export function hasObjective(
  target: number,
  window: string | undefined,
  messages: readonly ThreadMessage[],
): boolean {
  const values = messages.flatMap((message) => scan(scannedOf(message)))
  const { nines = [], length = [] } = Object.groupBy(values, ({ kind }) => kind)
  const numbers = messages.flatMap(
    (message) =>
      fullTextOf(message)
        .replaceAll(',', '.')
        .match(/\d+(?:\.\d+)?/g) ?? [],
  )
  const targets = [...numbers, ...nines.map(({ value }) => (100 * value).toPrecision(12))].map(Number)
  const windows = [...length.map(({ value }) => wholeDays(value)), 30]
  return targets.includes(target) && (!window || windows.includes(windowDays(window)))
}

/** The figures of some phases. "14:00 to 14:20 at 30%" has two times and an impact. */
export const valuesOf = (phases: readonly Phase[]): Value[] =>
  phases.flatMap((phase) =>
    compact<Value>([
      ...(phase.kind === 'timed'
        ? [phase.start, phase.end].map((amount) => ({ kind: 'time' as const, amount }))
        : []),
      phase.kind === 'untimed' && phase.length !== null && { kind: 'length', amount: phase.length },
      phase.share && { kind: 'share', amount: percentOf(phase.share) },
    ]),
  )

/** Whether two values agree as far as the model writes them: times to the minute, and "33%" for a third, but not "30%". */
export function isSameValue(value: Value, { kind, amount }: Value): boolean {
  const leeway = { time: MINUTE_MS - 1, length: 0, share: Number.isInteger(amount) ? 0.5 : 0.05 }[kind]
  return value.kind === kind && Math.abs(value.amount - amount) <= leeway
}

interface Surroundings {
  readonly clock: Clock
  readonly slos: readonly string[]
}

/** The lengths and impacts in a message. An impact may be typed in any spelling, be the rest of one or a quotient of counts. "Down" states 100%. */
function amountsIn(message: ThreadMessage, slos: readonly string[]): Value[] {
  const text = scannedOf(message)
  const lengths = compact([...valuesIn(message), ...lowerEndsIn(text)].map(typedSecondsOf))
  const hasAllFailed = /\b100 ?%/.test(text) || saysAllFailed([withoutNames(text, slos)])
  return [
    ...lengths.map((seconds): Value => ({ kind: 'length', amount: Math.round(1000 * seconds) })),
    ...[...sharesIn(text), ...(hasAllFailed ? [1] : [])].map(
      (part): Value => ({ kind: 'share', amount: 100 * part }),
    ),
  ]
}

/**
 * Returns a test of whether a value is known or in the messages. A time may also be a message's own, or a typed length away from another.
 * @param since a message's own time only counts if it's later than this
 */
export function backingOf(
  messages: readonly ThreadMessage[],
  known: readonly Value[],
  { clock, slos }: Surroundings,
  since: Ms = 0,
): (value: Value) => boolean {
  const written = messages.flatMap(({ at, editedAt = at }) => [at, editedAt]).filter((at) => at > since)
  const typed = messages.flatMap((message) => amountsIn(message, slos))
  const stated = [...known, ...typed, ...written.map((amount): Value => ({ kind: 'time', amount }))]
  const has = (value: Value): boolean => stated.some((other) => isSameValue(other, value))
  const hasTime = (amount: Ms): boolean => has({ kind: 'time', amount }) || isTypedIn(amount, messages, clock)
  const isInLog = (at: Ms): boolean =>
    messages.some((message) =>
      [clock.zone, 'UTC'].some((zone) => fullTextOf(message).includes(`${clockText(at, zone)}:`)),
    )
  const lengths = new Set(
    typed.flatMap(({ kind, amount }) => (kind === 'length' && amount >= MINUTE_MS ? amount : [])),
  )
  return (value) => {
    const { kind, amount } = value
    if (kind !== 'time') return has(value)
    const isLengthAway = (length: Ms): boolean => hasTime(amount - length) || hasTime(amount + length)
    return hasTime(amount) || isInLog(amount) || lengths.values().some(isLengthAway)
  }
}

/** Whether a message has this number in any spelling, such as "21k" for 21000. */
export const hasCount = (count: string, messages: readonly ThreadMessage[]): boolean =>
  messages.some((message) => scan(scannedOf(message)).some(({ value }) => value === Number(count)))

/** Whether a share is written as "120 of 400", and the messages have both counts. */
export function hasQuotient(written: string, messages: readonly ThreadMessage[]): boolean {
  const counts = /^([\d.]+)(?:\/| of )([\d.]+)$/.exec(written.replaceAll(',', ''))?.slice(1)
  return counts?.every((count) => hasCount(count, messages)) === true
}

/** Drops an open phase's last sign of trouble if it's after the incident's end. That lowers nothing, so nobody has to have typed its time. */
function withoutLaterSign(phase: Phase, incident: Incident): Phase {
  const isLater = phase.kind === 'timed' && isOpen(phase) && phase.end >= (extentOf(incident).endsAt ?? Infinity)
  return isLater ? { ...phase, end: phase.start } : phase
}

/** Whether members have given each value that the incident lacks. Only a figure that they've typed or put in words replaces an exact one. */
export function areGivenByMembers(found: ReadOutage, incident: Incident, around: Surroundings): boolean {
  const { phases, failed, inWords = [] } = found
  const { zone, now } = around.clock
  const membersWords = found.sources.flatMap(({ ownWords: text, at }) =>
    text?.trim() ? { author: '', text, at } : [],
  )
  const isVague = !incident.phases.every(isExact) || !hasSize(incident) || lacksEnd(incident, now.epochMilliseconds)
  const old = valuesOf(incident.phases)
  const isGiven = backingOf(membersWords, [...old, ...inWords], around, isVague ? incident.toldAt : Infinity)
  const values = valuesOf(phases.map((phase) => withoutLaterSign(phase, incident)))
  const newValues = values.filter((value) => !old.some((stored) => isSameValue(stored, value)))
  const checks = newValues.map(isGiven)
  if (failed !== incident.failed) checks.push(hasCount(`${failed}`, membersWords))
  // Leaving out a phase changes no value, and nothing shows that a member meant it.
  const dropsPhase = incident.phases[1] && incident.phases.some((phase) => !sharePhase([phase], phases, zone))
  return checks.length > 0 && checks.every(Boolean) && !dropsPhase
}
