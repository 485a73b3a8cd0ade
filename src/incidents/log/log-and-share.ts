// **Log it and share with #orders**: logs an outage, and shows its review's lines to the SLO's channel, later ones too.

import { note, withParts } from '../../core/parts.ts'
import type { Reply } from '../../core/reply.ts'
import { type Draft, saveChange } from '../../record/change.ts'
import { loadReview } from '../../record/reader.ts'
import type { Turn } from '../../record/receipt.ts'
import { changed } from '../../record/rows.ts'
import type { Edit, Incident, Line } from '../../store/record.ts'
import { incidentReceipt } from '../receipt.ts'
import { sharingFor } from './sharing.ts'

const NOT_SHARED = "I couldn't share the review's lines, so they stay here."

/** Empty if the review began elsewhere, or is shared with a channel already. */
async function sharingEdits({ review: id }: Incident, sharedWith: string, turn: Turn): Promise<Edit[]> {
  const { place } = turn.viewer
  const seen = await loadReview(turn, id)
  if (seen?.review.place !== place || seen.review.isPrivate || (seen.review.sharedWith ?? sharedWith) !== sharedWith)
    return []
  const isShareable = (line: Line): boolean =>
    line.place === place && line.privateTo === null && line.sharedWith === null
  return [
    changed('review', seen.review, { sharedWith }),
    ...seen.lines.filter(isShareable).map((line) => changed('line', line, { sharedWith })),
  ]
}

/** Logging also stores the lines that the model has found in the thread. */
function sharingThreadLines(turn: Turn, sharedWith: string): Turn {
  const threadLines = turn.context.threadLines?.map((edit) => ({
    ...edit,
    after: edit.after && { ...edit.after, sharedWith },
  }))
  return threadLines ? { ...turn, context: { ...turn.context, threadLines } } : turn
}

/** @param draft logs the incident */
export async function logAndShare(incident: Incident, draft: Draft, turn: Turn): Promise<Reply> {
  // Either channel may have changed since the button was made.
  const sharing = await sharingFor(incident, turn)
  const shared = sharing ? await sharingEdits(incident, sharing.place, turn) : []
  const saving = sharing && shared.length > 0 ? sharingThreadLines(turn, sharing.place) : turn
  const reply = await incidentReceipt(await saveChange({ ...draft, edits: [...draft.edits, ...shared] }, saving), turn)
  const done = shared.length > 0 && `Everybody in ${sharing?.name} can now read this review's lines, later ones too.`
  return withParts(reply, note(done || NOT_SHARED))
}
