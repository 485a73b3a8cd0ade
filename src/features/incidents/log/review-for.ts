// Decides which review a new outage goes to: the thread's, or a new one.

import { ifAnswered } from '../../../lib/runtime/timeout.ts'
import type { Edit, Figures, Review } from '../../../store/record.ts'
import type { SloRow } from '../../../store/schema.ts'
import { DAY_MS } from '../../../values/time.ts'
import type { Reader, SeenReview } from '../../record/reader.ts'
import { added, newReview } from '../../record/rows.ts'
import { mayOverlap, startOf } from '../../record/size.ts'

export interface Destination {
  readonly id: string
  /** They begin the review, if it's new. */
  readonly edits: readonly Edit[]
}

/** Without `own`, it's a new review. */
export async function reviewFor(
  own: SeenReview | undefined,
  turn: Reader,
  begins: Partial<Review> = {},
): Promise<Destination> {
  if (own) return { id: own.review.id, edits: [] }
  const { asker } = turn.context
  const isSeenByOthers = !asker.direct && !turn.viewer.isPrivate
  const link = isSeenByOthers ? await ifAnswered(asker.link?.()) : undefined
  const review = { ...newReview(turn, link || null), ...begins }
  return { id: review.id, edits: [added('review', review)] }
}

/** A logged outage belongs to the thread's review if that has no outage yet, or has the same one on another SLO. */
export const takesLogged = ({ incidents }: SeenReview, figures: Figures, slo: SloRow): boolean =>
  incidents.length === 0 || incidents.some((each) => each.slo !== slo.id && mayOverlap(each, figures))

/** A thread keeps one review, but a direct chat goes on for years. */
export const takesReport = ({ incidents }: SeenReview, figures: Figures): boolean =>
  incidents.length === 0 || incidents.some((each) => Math.abs(startOf(each) - startOf(figures)) < DAY_MS)
