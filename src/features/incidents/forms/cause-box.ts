// Turns a form's box for the cause into an entry of the review.

import { oneLine } from '../../../lib/format/text.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { Edit } from '../../../store/record.ts'
import type { Turn } from '../../record/confirmation.ts'
import { findEntries } from '../../record/reader.ts'
import { added, newEntry } from '../../record/rows.ts'
import { saysNothing } from '../entries/parse/labels.ts'
import { LONGEST_ENTRY } from '../entries/save.ts'
import { NOTE_EXAMPLE } from '../options.ts'

/** Empty if the box names no cause. */
export function readCauseBox(box: string): string {
  const cause = oneLine(box).trim()
  if (cause.length > LONGEST_ENTRY)
    throw new Refusal('too-long', 'A cause can have 1,000 characters. Shorten it.', NOTE_EXAMPLE, [], 'cause')
  return saysNothing(cause) ? '' : cause
}

/** Adds nothing if the review has that cause already. */
export async function causeEdits(cause: string, review: string, turn: Turn): Promise<Edit[]> {
  if (cause === '') return []
  const known = await findEntries(turn, { review, kind: 'cause' })
  if (known.some(({ text }) => text.toLowerCase() === cause.toLowerCase())) return []
  return [added('line', newEntry({ review, kind: 'cause', text: cause }, turn))]
}
