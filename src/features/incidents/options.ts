// The kinds of values that a review's subcommands take: texts, points in time, and the parts of a review.

import { quoted, Refusal } from '../../lib/refusal.ts'
import type { Ms } from '../../store/schema.ts'
import { dateText } from '../../values/day.ts'
import type { ValueKind } from '../../values/kind.ts'
import { foreignWords } from '../../values/outage/vocabulary.ts'
import { dateTimeText, readTimeOption } from '../../values/time.ts'
import { clockText } from '../../values/time-text.ts'
import type { Clock } from '../../values/types.ts'
import { hasTime, valuesIn } from '../../values/values.ts'
import { ENTRY_KINDS, kindOfLabel } from '../record/entry-kinds.ts'
import { SET_EXAMPLE } from '../slos/choose.ts'
import { oneOf } from '../slos/options.ts'

export const NOTE_EXAMPLE = '/slo note cause: the disk filled up'

export const freeText: ValueKind<string> = {
  name: 'text',
  expects: 'a few words',
  example: SET_EXAMPLE,
  mentions: true,
  read: String,
}

/** Text that is kept with the review. */
export const prose: ValueKind<string> = { ...freeText, prose: true }

/** A point in time in epoch milliseconds. Only buttons and menus send such a value. */
export const instant: ValueKind<Ms> = {
  ...freeText,
  name: 'instant',
  read(given) {
    if (/^\d{1,13}$/.test(given)) return Number(given)
    throw new Refusal('bad-when', `I can't read ${quoted(given)} as a time.`, NOTE_EXAMPLE)
  },
}

export const entryKind = oneOf('kind', ENTRY_KINDS, kindOfLabel)

export const LONGEST_NOTE = 300

/** Puts an incident's note on one line. Throws a Refusal if the note is too long. */
export function wholeNote(given: string): string {
  const line = given.replace(/\s+/g, ' ')
  if (line.length <= LONGEST_NOTE) return line
  const message = `An incident's note can have ${LONGEST_NOTE} characters, so I've changed nothing. Shorten it, and keep the rest with the review.`
  throw new Refusal('too-long', message, NOTE_EXAMPLE, [], 'note')
}

/**
 * Parses one point in time. A time without a day falls on `day`, or else on the day that puts it nearest to `near`.
 * Throws a Refusal unless the text is exactly one time.
 */
export function readInstant(given: string, option: string, near: Ms | undefined, clock: Clock, day?: string): Ms {
  // "8 in the evening" is only a time after "at".
  const [value, other] = valuesIn(hasTime(given) || !given.includes(' ') ? given : `at ${given}`)
  if (value?.kind === 'time' && !other && foreignWords(given).length === 0) {
    return readTimeOption(value, option, clock, { near, day })
  }
  const message = `I can't read ${quoted(given)} as a time. Write it like 14:02 or 2026-11-02 14:02.`
  throw new Refusal('bad-when', message, '/slo edit end=14:55', [], option)
}

/** Parses when an incident was detected, given as a time or as an offset such as "3 minutes after the start". */
export function readDetection(given: string, { startsAt }: { startsAt: Ms }, old: Ms | undefined, clock: Clock): Ms {
  const [length, other] = valuesIn(given)
  const isLater = length?.kind === 'length' && !other && given === `${length.text} after the start`
  return isLater ? startsAt + length.value * 1000 : readInstant(given, 'detected', old ?? startsAt, clock)
}

/** Formats an instant in UTC, so that every option parses it the same way in any zone. */
export const utcText = (at: Ms): string => `${dateTimeText(at, 'UTC')} UTC`

/** Formats a time such as "14:02", and adds its day if that differs from the day of `beside`. */
export const timeBeside = (at: Ms, beside: Ms, zone: string): string =>
  `${dateText(at, zone) === dateText(beside, zone) ? '' : `${dateText(at, zone)} `}${clockText(at, zone)}`

export const isPart = (word: string): boolean => PARTS.includes(word.toLowerCase() as Part)

/** The parts of a review that people can ask for. */
export const PARTS = [
  'summary',
  'timeline',
  'cause',
  'actions',
  'lessons',
  'notes',
  'missing',
  'customers',
  'times',
  'card',
] as const
export type Part = (typeof PARTS)[number]
