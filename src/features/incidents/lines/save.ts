// Saves changes to a review's lines, within a review's limits. New words of a guest or from a forward wait for a Yes.

import { isGuest } from '../../../core/access/viewer.ts'
import type { Reply } from '../../../core/reply.ts'
import { compact } from '../../../core/reply.ts'
import { listText } from '../../../lib/format/text.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import type { Edit, Line } from '../../../store/record.ts'
import { askFirst, saveChange } from '../../record/change.ts'
import { KINDS } from '../../record/line-kinds.ts'
import type { Reader, SeenReview } from '../../record/reader.ts'
import { editsOf, type Turn } from '../../record/receipt.ts'
import { added, newLine } from '../../record/rows.ts'
import { NOTE_EXAMPLE } from '../options.ts'
import type { LineDraft } from './drafts.ts'
import { withoutFormerOwner } from './former-owner.ts'
import { linesReceipt } from './receipt.ts'

export const MOST_LINES = 500
export const LONGEST_LINE = 1000
const MOST_QUOTED = 5

export const addedLine = (draft: LineDraft, { review }: Pick<SeenReview, 'review'>, reader: Reader): Edit =>
  added('line', newLine({ ...draft, review: review.id }, reader))

/** Throws a Refusal unless the review has room for the lines that these edits add. */
export function checkRoom(edits: readonly Edit[], { lines }: SeenReview): void {
  const growth = editsOf('line', { edits }).reduce(
    (sum, { before, after }) => sum + Number(!before) - Number(after?.isRemoved),
    0,
  )
  if (growth > 0 && lines.length + growth > MOST_LINES)
    throw new Refusal(
      'too-long',
      `A review can have ${MOST_LINES} entries, so I've added nothing. Drop some first.`,
      '/slo line note 1 drop',
    )
}

function keepingText(lines: readonly Line[]): string {
  const quotes = lines.slice(0, MOST_QUOTED).map(({ text, kind }) => `${quoted(text, 300)} as ${KINDS[kind].phrase}`)
  const rest = lines.length > MOST_QUOTED ? [`${lines.length - MOST_QUOTED} more`] : []
  return `keep ${listText([...quotes, ...rest])}`
}

/** It may be shown in another channel, so it has no words of a line. */
const SUMMARY = 'change an entry of a review'

/**
 * The edits as they're to be saved. Throws a Refusal if their words are too long, or have to wait for a Yes.
 * @param figures what they do besides, to follow "Should I"
 */
export async function checkedLines(given: readonly Edit[], turn: Turn, figures?: string): Promise<Edit[]> {
  const { asker } = turn.context
  const edits = await Promise.all(given.map((edit) => withoutFormerOwner(edit, turn)))
  const worded = editsOf('line', { edits }).flatMap(({ before, after }) =>
    after && after.text !== before?.text ? after : [],
  )
  if (worded.some(({ text }) => text.length > LONGEST_LINE))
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

/** Resolves to the receipt. Throws a Refusal if the change has to wait, or can't be made. */
export async function saveLines(given: readonly Edit[], turn: Turn): Promise<Reply> {
  const edits = await checkedLines(given, turn)
  return linesReceipt(await saveChange({ edits, summary: SUMMARY }, turn), turn)
}
