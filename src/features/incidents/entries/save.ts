// Saves changes to a review's entries, within a review's limits. New words of a guest or from a forward wait for a Yes.

import { isGuest } from '../../../core/access/viewer.ts'
import { compact, type Reply } from '../../../core/reply.ts'
import { listText } from '../../../lib/format/text.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import type { Edit, Entry } from '../../../store/record.ts'
import { askFirst, saveChange } from '../../record/change.ts'
import { editsOf, type Turn } from '../../record/confirmation.ts'
import { KINDS } from '../../record/entry-kinds.ts'
import type { Reader, SeenReview } from '../../record/reader.ts'
import { added, newEntry } from '../../record/rows.ts'
import { NOTE_EXAMPLE } from '../options.ts'
import { entriesConfirmation } from './confirmation.ts'
import type { EntryDraft } from './drafts.ts'
import { withoutFormerOwner } from './former-owner.ts'

export const MOST_ENTRIES = 500
export const LONGEST_ENTRY = 1000
const MOST_QUOTED = 5

export const addedEntry = (draft: EntryDraft, { review }: Pick<SeenReview, 'review'>, reader: Reader): Edit =>
  added('line', newEntry({ ...draft, review: review.id }, reader))

/** Throws a Refusal unless the review has room for the entries that these edits add. */
export function checkRoom(edits: readonly Edit[], { entries }: SeenReview): void {
  const growth = editsOf('line', { edits }).reduce(
    (sum, { before, after }) => sum + Number(!before) - Number(after?.isRemoved),
    0,
  )
  if (growth > 0 && entries.length + growth > MOST_ENTRIES)
    throw new Refusal(
      'too-long',
      `A review can have ${MOST_ENTRIES} entries, so I've added nothing. Drop some first.`,
      '/slo line note 1 drop',
    )
}

function keepingText(entries: readonly Entry[]): string {
  const quotes = entries.slice(0, MOST_QUOTED).map(({ text, kind }) => `${quoted(text, 300)} as ${KINDS[kind].phrase}`)
  const rest = entries.length > MOST_QUOTED ? [`${entries.length - MOST_QUOTED} more`] : []
  return `keep ${listText([...quotes, ...rest])}`
}

/** It may be shown in another channel, so it has no words of an entry. */
const SUMMARY = 'change an entry of a review'

/**
 * The edits as they're to be saved. Throws a Refusal if their words are too long, or have to wait for a Yes.
 * @param figures what they do besides, to follow "Should I"
 */
export async function checkedEntries(given: readonly Edit[], turn: Turn, figures?: string): Promise<Edit[]> {
  const { asker } = turn.context
  const edits = await Promise.all(given.map((edit) => withoutFormerOwner(edit, turn)))
  const worded = editsOf('line', { edits }).flatMap(({ before, after }) =>
    after && after.text !== before?.text ? after : [],
  )
  if (worded.some(({ text }) => text.length > LONGEST_ENTRY))
    throw new Refusal(
      'too-long',
      "An entry can have 1,000 characters, so I've changed nothing. Split it into several.",
      NOTE_EXAMPLE,
    )
  const quotable = worded.filter(({ text }) => text !== '')
  if (quotable.length === 0 || (asker.forwarded === undefined && !(await isGuest(asker)))) return edits
  const question = `Should I ${compact([figures, keepingText(quotable)]).join(', and ')}?`
  throw await askFirst({ edits, summary: figures ?? SUMMARY }, turn, question)
}

/** Resolves to the confirmation. Throws a Refusal if the change has to wait, or can't be made. */
export async function saveEntries(given: readonly Edit[], turn: Turn): Promise<Reply> {
  const edits = await checkedEntries(given, turn)
  return entriesConfirmation(await saveChange({ edits, summary: SUMMARY }, turn), turn)
}
