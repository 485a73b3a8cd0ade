// Gives the language model all of a review that it has looked up: its figures, its entries, its thread's address and its kept postmortem.

import { compact } from '../../core/reply.ts'
import { loadKept } from '../../features/incidents/postmortem/kept.ts'
import { unreadText, type View } from '../../features/incidents/views/view.ts'
import type { Turn } from '../../features/record/confirmation.ts'
import type { Postmortem } from '../../store/record.ts'
import { indentLaterLines } from '../thread/text.ts'
import { linkRow } from './authors.ts'
import { loadSetting, reviewRows } from './rows.ts'

export interface WholeReview {
  readonly rows: readonly string[]
  readonly postmortem: Postmortem | undefined
}

/** The postmortem comes last, since a long result loses its end. */
export async function loadWholeReview(view: View, reader: Turn): Promise<WholeReview> {
  const { review, entries } = view
  const [setting, { current, isWithheld }] = await Promise.all([
    loadSetting(view, reader, false),
    loadKept({ review, reader }),
  ])
  const rows = compact([
    ...reviewRows({ ...view, elsewhere: [] }, setting),
    unreadText(view),
    linkRow(review.link ? [] : entries, review, reader),
    isWithheld && "Its postmortem has a version that can't be read here.",
    current && `Its kept postmortem:\n  ${indentLaterLines(current.text)}`,
  ])
  return { rows, postmortem: current }
}
