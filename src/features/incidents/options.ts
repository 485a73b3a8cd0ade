// The kinds of values that the subcommands of a review take.

import { quoted, Refusal } from '../../lib/refusal.ts'
import type { Ms } from '../../store/schema.ts'
import type { ValueKind } from '../../values/kind.ts'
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
  throw new Refusal('too-long', message, '/slo note cause: the disk filled up', [], 'note')
}
