// Picks the lines of a review that its SLO's channel can be shown, and numbers them for that channel.

import { mayRead } from '../../../store/audience.ts'
import type { ReviewLine, SloRow } from '../../../store/schema.ts'
import type { Review } from './review.ts'

/** Only the channel that wrote a line may share it. */
export const isShareable = (line: ReviewLine, { workspace, place }: SloRow, { key }: Review): boolean =>
  line.kind !== 'unsorted' && line.kind !== 'facts' && line.place === key.place && !mayRead({ workspace, place }, line)

/** Returns `lines` as the SLO's channel gets them. If it can read one of `rows` with the same number, the line gets the next free one. */
export function asShared(lines: readonly ReviewLine[], rows: readonly ReviewLine[], slo: SloRow): ReviewLine[] {
  const others = rows.filter((line) => mayRead(slo, line))
  const all = [...others, ...lines]
  return lines.map((line) => {
    const isTaken = others.some(({ kind, number }) => kind === line.kind && number === line.number)
    const number = isTaken
      ? Math.max(...all.map((each) => (each.kind === line.kind ? each.number : 0))) + 1
      : line.number
    all.push({ ...line, number })
    return { ...line, number, sharedWith: slo.place, revision: line.revision + 1 }
  })
}
