// The open actions of the channel's other incidents, so that the model can name one in a call that changes it.

import type { Context } from '../declarations/context.ts'
import { incidentKeys, type Review } from '../features/review/record/review.ts'
import { shortened } from '../features/review/views/wording.ts'
import { withStore } from '../features/slo/command-context.ts'
import { mention } from '../format/mentions.ts'
import { audienceOf } from '../store/audience.ts'
import type { ReviewLine, SloRow } from '../store/schema.ts'
import { terms } from '../values/scan/words.ts'
import { lineName, lineText } from './record-text.ts'

const LONGEST_ACTION = 160

export interface OtherAction {
  /** Such as "#3 action 1". */
  readonly name: string
  readonly text: string
  /** Its line in the request. */
  readonly printed: string
}

/** Those that the message has words of come first, then the writer's own, then the newest. Throws if the store fails. */
export async function loadOtherActions(
  message: string,
  review: Review,
  slos: readonly SloRow[],
  context: Context,
): Promise<OtherAction[]> {
  if (slos.length === 0) return []
  const { asker } = context
  const inReview = incidentKeys(review)
  const isElsewhere = ({ incidentPlace, incident }: ReviewLine): boolean =>
    !inReview.some(({ place, number }) => place === incidentPlace && number === incident)
  const open = await withStore(context, ({ reviews }) => reviews.openActions({ ...audienceOf(asker), slos }))
  const words = new Set(terms(message))
  const ranked = open.filter(isElsewhere).map((action) => {
    const shared = terms(`${action.text} ${action.owner ?? ''}`).filter((word) => words.has(word)).length
    return { action, rank: 2 * shared + Number(action.owner === mention(asker.person)) }
  })
  return ranked
    .sort((a, b) => b.rank - a.rank || b.action.id - a.action.id)
    .map(({ action }) => ({
      name: `#${action.incident} ${lineName(action)}`,
      text: action.text,
      printed: `#${action.incident} ${lineText({ ...action, text: shortened(action.text, LONGEST_ACTION) }, review)}`,
    }))
}
