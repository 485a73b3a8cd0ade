// Adds what only the language model gets to its lookups in reviews: all entries with their authors, and kept postmortems.

import { type Call, sloCall } from '../../core/call.ts'
import { compact, type Reply } from '../../core/reply.ts'
import { pointerTo, viewOf } from '../../features/incidents/views/view.ts'
import type { Turn } from '../../features/record/confirmation.ts'
import { loadReview } from '../../features/record/reader.ts'
import type { Result } from '../dialogue.ts'
import { recallNotes, recallPostmortems } from '../material/recall.ts'
import { loadWholeReview } from '../material/whole-review.ts'

function resultOf(rows: readonly string[], hasSeries: boolean): Result {
  const text = rows.join('\n')
  return { text, facts: text, isFromOutside: true, ...(hasSeries && { measured: { values: [], texts: [text] } }) }
}

/** What the reviews have on a search's words. Undefined if there's nothing. */
export async function recall(words: string, reader: Turn): Promise<Result | undefined> {
  const [notes, passages] = await Promise.all([recallNotes(words, undefined, reader), recallPostmortems(words, reader)])
  const rows = [...notes.rows, ...passages.rows]
  return rows.length > 0 ? resultOf(rows, passages.hasSeries) : undefined
}

export function joinResults(found: Result, more: Result | undefined): Result {
  if (!more) return found
  return {
    ...found,
    ...more,
    text: `${found.text}\n${more.text}`,
    facts: compact([found.facts, more.facts]).join('\n'),
  }
}

interface Whole {
  readonly result: Result
  /** It shows people the postmortem that the result has. */
  readonly postmortem: Call | undefined
}

/** Undefined unless the call is for a review's card, which leaves out most of its entries. */
export async function wholeReviewFor({ form, raw }: Call, { thread }: Reply, reader: Turn): Promise<Whole | undefined> {
  const seen = form === 'review' && !raw.part && thread?.review && (await loadReview(reader, thread.review))
  if (!seen) return undefined
  const view = await viewOf(seen, reader)
  const { rows, postmortem } = await loadWholeReview(view, reader)
  return {
    result: resultOf(rows, postmortem?.sources.hasSeries === true),
    postmortem: postmortem && sloCall('postmortem', pointerTo(view)),
  }
}
