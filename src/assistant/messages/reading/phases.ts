// Parses and prints a phase as a language model writes it. A start of "?..T" is only the first sign of trouble, and an end of "A..B" is
// the last sign and the all-clear.

import { afterAllClear, impactOf, inSequence, noonOf, timedPhase } from '../../../features/record/phases.ts'
import {
  impactRatio,
  isOpen,
  lacksLength,
  largerImpact,
  lengthOf,
  NOTHING,
  spellOf,
  startOf,
} from '../../../features/record/size.ts'
import { toNumber } from '../../../lib/math/rational.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { Impact, Phase, TimedPhase } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { readImpact } from '../../../values/outage/options.ts'
import { scan } from '../../../values/scan/scan.ts'
import { dateOf, dateTimeText, lengthAsTyped } from '../../../values/time.ts'
import { zonesMeant } from '../../../values/time-zones.ts'
import type { Clock } from '../../../values/types.ts'

export interface WrittenPhase {
  readonly start: string
  readonly end: string
  readonly share: string
  /** The words behind those three, with " | " between them. */
  readonly said?: string | undefined
}

export const UNKNOWN = '?'

const unreadable = (what: string): Refusal => new Refusal('bad-when', `I can't read ${JSON.stringify(what)}.`)

export const isUnstated = (value: string): boolean => ['', UNKNOWN].includes(value.trim())

export const minuteText = (at: Ms, zone: string): string => dateTimeText(at, zone).slice(0, 16)

/** An impact in percent, to the four digits that the model is shown. A third is 33.33. */
export const percentOf = ({ value }: Impact): number => Number((100 * toNumber(impactRatio(value))).toPrecision(4))

/** Parses "2026-11-16 19:02", which may be followed by a zone. Undefined for anything else. */
export function parseTime(written: string, clock: Clock): Ms | undefined {
  const [, day, time, zoneName] = /^(\d{4}-\d\d-\d\d)[ T](\d\d:\d\d)(?::\d\d)? ?(.*)$/.exec(written.trim()) ?? []
  const zone = zoneName ? zonesMeant(zoneName, clock.zone)[0] : clock.zone
  try {
    return day && zone
      ? Temporal.PlainDateTime.from(`${day}T${time}`).toZonedDateTime(zone).epochMilliseconds
      : undefined
  } catch {
    return undefined
  }
}

/** Rewrites the spellings that the model wasn't asked for, but that have only one meaning. */
export function inUsualSpelling(phase: WrittenPhase): WrittenPhase {
  const respelled = (value: string): string =>
    value
      .trim()
      .replace(/^(?:about |around |~ ?)/i, '')
      .replace(/\b(?:unknown|n\/a)$/i, UNKNOWN)
      .replace(/\b(?:ongoing|running)$/i, 'running')
      // "9:05"
      .replace(/(?<=^|[ T.])\d:\d\d/g, '0$&')
      // "14:00 to 14:10", "30%...50%"
      .replace(/(?<=[\d%])(?: to | - | ?(?:–|…|\.{3}) ?)(?=\d)/, '..')
      // "30-50%", "10..20m"
      .replace(
        /^(\d+(?:\.\d+)?)( ?[%a-z]*)(?:-|\.\.)(\d+(?:\.\d+)?)( ?[%a-z]+)$/,
        (_, low, ownUnit, high, unit) => `${low}${ownUnit.trim() || unit}..${high}${unit}`,
      )
  const start = respelled(phase.start)
  const end = respelled(phase.end)
  const day = start.match(/\d{4}-\d\d-\d\d/g)?.at(-1)
  return { ...phase, start, end: day && /^\d\d:/.test(end) ? `${day} ${end}` : end, share: respelled(phase.share) }
}

/** Splits "A..B" into A and B, and gives a single value twice. "2026-11-16 19:02..19:34 UTC" gives both sides the day and the zone. */
export function sidesOf(written: string): readonly [string, string] {
  const [first = '', second = first] = written.split('..').map((each) => each.trim())
  const zone = /:\d\d$/.test(first) ? (/:\d\d( \D.*)$/.exec(second)?.[1] ?? '') : ''
  return [first + zone, /^\d\d:/.test(second) ? `${first.slice(0, 10)} ${second}` : second]
}

/** Parses an impact such as "30%" to 30, and a range to its high end. Undefined for "?". Throws a Refusal if it can't be read. */
export function parsePercent(written: string, clock: Clock): number | undefined {
  if (isUnstated(written)) return undefined
  const [low, high] = sidesOf(written)
  // "0.3..0.5" may be fractions or percentages.
  const mayBeFraction = Number(high) > 0 && Number(high) <= 1
  const isBackwards = Number.parseFloat(low) > Number.parseFloat(high)
  if (mayBeFraction || isBackwards) throw unreadable(written)
  if (Number.parseFloat(high) === 0) return 0
  return readImpact(low !== high && Number(high) ? `${high}%` : high, clock).percent
}

interface Start {
  /** Its time, or else the beginning of its day. */
  readonly at: Ms
  readonly kind: 'stated' | 'first-sign' | 'day'
}

/** "2026-11-16 19:02" is stated, "?..2026-11-16 19:02" is the first sign of trouble, and "2026-11-16" is only a day. */
export function parseStart(written: string, clock: Clock): Start {
  const [first, second] = sidesOf(written)
  const at = parseTime(second, clock)
  if (at !== undefined) return { at, kind: first === second ? 'stated' : 'first-sign' }
  const midnight = parseTime(`${second} 00:00`, clock)
  if (midnight === undefined) throw unreadable(written)
  return { at: midnight, kind: 'day' }
}

interface End {
  readonly length?: Ms
  /** Its stated end, or else its last sign of trouble. */
  readonly at?: Ms | undefined
  /** `running` has no time of its own, and stands for that of the last message. */
  readonly ending?: TimedPhase['ending'] | 'running'
  /** When somebody first said that it's over. */
  readonly allClear?: Ms
}

const ENDINGS: Readonly<Record<string, End['ending']>> = {
  '': 'none',
  '?': 'none',
  running: 'running',
  over: 'unknown',
}

/** "20m" is a length, "2026-11-16 19:34" a known end, and "2026-11-16 19:34..19:40" the last sign of trouble and the all-clear. */
export function parseEnd(written: string, clock: Clock): End {
  const [first, second] = sidesOf(written)
  const at = parseTime(first, clock)
  const later = parseTime(second, clock)
  const ending = Object.hasOwn(ENDINGS, second) && ENDINGS[second]
  // What is neither a time nor one of `ENDINGS`, such as "running", can only be a length.
  if (!ending && later === undefined) {
    const seconds = scan(second).find(({ kind }) => kind === 'length')?.value
    if (!seconds) throw unreadable(written)
    return { length: Math.round(1000 * seconds) }
  }
  // `sidesOf` gives a single value twice, so this is an end without "..".
  if (first === second) return { at, ending: ending || 'known' }
  const isUnreadable = at === undefined && !isUnstated(first)
  const isBackwards = at !== undefined && later !== undefined && at > later
  if (isUnreadable || isBackwards) throw unreadable(written)
  return { at, ending: ending || 'none', ...(later && { allClear: later }) }
}

/** Parses one phase that the model wrote. It's `timed` if it has a time of day to go by, and otherwise only has its day and any length. */
function parsePhase(written: WrittenPhase, toldAt: Ms, clock: Clock): Phase {
  const start = parseStart(written.start, clock)
  const { length, at, ending = 'none', allClear } = parseEnd(written.end, clock)
  const percent = parsePercent(written.share, clock)
  const share = percent === undefined ? null : impactOf({ percent })
  const firstSign = start.kind === 'day' ? undefined : start.at
  // Without a stated end, a running phase counts up to when it was reported, and any other only up to its first sign.
  const end = at ?? (ending === 'running' ? Math.max(start.at, toldAt) : firstSign)
  if (length && start.kind === 'stated') return timedPhase(start.at, start.at + length, share, toldAt)
  // A length without a stated start can't be placed within its day, and neither can a phase without any time.
  if (length || end === undefined)
    return { kind: 'untimed', day: noonOf(dateOf(start.at, clock.zone), clock), length: length ?? null, share }
  const seen: TimedPhase = {
    kind: 'timed',
    // Told afterwards, an outage's first report comes after its end.
    start: start.kind === 'stated' ? start.at : Math.min(firstSign ?? end, end),
    ...(start.kind !== 'stated' && { lacksStart: true }),
    end,
    ending: ending === 'running' ? 'none' : ending,
    share,
  }
  return allClear === undefined ? seen : afterAllClear(seen, allClear)
}

/** Phases can't be put in order without their times of day, so they become one with their total length and their largest impact. */
function asOneLength(phases: readonly Phase[], clock: Clock): Phase {
  const spells = phases.map(spellOf)
  const value = spells.map(({ share }) => share).reduce(largerImpact, NOTHING)
  return {
    kind: 'untimed',
    day: noonOf(dateOf(startOf({ phases }), clock.zone), clock),
    length: phases.some((phase) => lacksLength({ phases: [phase] })) ? null : lengthOf(spells),
    share: phases.every(({ share }) => share) ? { value } : null,
  }
}

/**
 * Parses an outage's phases and puts them in order, without those at 0%. Throws a Refusal if a value can't be read, or if they can't be one
 * outage.
 * @param toldAt when the last message that they rest on was written
 */
export function parsePhases(written: readonly WrittenPhase[], toldAt: Ms, clock: Clock): Phase[] {
  const phases = written
    .filter(({ share }) => parsePercent(share, clock) !== 0)
    .map((each) => parsePhase(each, toldAt, clock))
  const timed = phases.filter((phase) => phase.kind === 'timed').sort((a, b) => a.start - b.start)
  if (timed.length < phases.length) return inSequence(phases.some(isOpen) ? phases : [asOneLength(phases, clock)])
  // The next phase shows that one is over.
  const ended = timed.map((phase, nth) => {
    const next = timed[nth + 1]
    return next && isOpen(phase) ? afterAllClear(phase, next.start) : phase
  })
  return inSequence(ended)
}

/** The reverse of parsing: an open phase is { start: "2026-11-16 19:02", end: "2026-11-16 19:34..?", share: "30%" }. */
export function printPhase(phase: Phase, zone: string): WrittenPhase {
  const share = phase.share ? `${percentOf(phase.share)}%` : UNKNOWN
  if (phase.kind === 'untimed')
    return {
      start: `${dateOf(phase.day, zone)}`,
      end: phase.length ? lengthAsTyped(phase.length / 1000) : UNKNOWN,
      share,
    }
  const startMark = phase.lacksStart ? '?..' : ''
  const endMark = { known: '', unknown: '..over', none: '..?' }[phase.ending]
  return { start: startMark + minuteText(phase.start, zone), end: minuteText(phase.end, zone) + endMark, share }
}
