// Picks the lines of a review that its outage's picture marks.

import type { GraphFigures } from '../../../../burns/graph-figures.ts'
import { type Marked, MOST_MARKS, outagePicture } from '../../../../burns/graph-picture.ts'
import type { GraphSlice } from '../../../../burns/graph-slice.ts'
import { timeOfLine } from '../../../../burns/marks.ts'
import type { Block } from '../../../../core/reply.ts'
import type { TimeSpan } from '../../../../core/services/prometheus.ts'
import { capitalized } from '../../../../format/text.ts'
import type { Ms, ReviewLine } from '../../../../store/schema.ts'
import { sharedWords } from '../../../../values/best-matches.ts'
import { REMEDIES } from '../../../../values/review/kinds.ts'
import { clockText } from '../../../../values/time-text.ts'
import { titleOfLine } from '../record/cause-and-fix.ts'
import { linesOfKind, type Review } from '../record/review.ts'
import { type TimelineEvent, timelineItems } from '../timeline/events.ts'
import { fileName } from './postmortem-parts.ts'

const FIX_LABEL = 'fix:'

/** The plot shows the start and the end anyway, so their lines come last. */
function importance({ role, line, text }: TimelineEvent): number {
  // A fix that was typed with its time is kept as a line of the timeline.
  if (text.toLowerCase().startsWith(FIX_LABEL)) return 3
  if (role === 'start' || role === 'end') return 0
  return role || line?.kind !== 'timeline' ? 2 : 1
}

/** What set it off and what people did come first. The review only has the lines that may be read where it's asked for. */
function linesIn(shown: TimeSpan, review: Review): Marked[] {
  const { zone } = review.clock
  const turns = linesOfKind(review, 'trigger', ...REMEDIES).flatMap((line) => {
    const at = timeOfLine(line, shown, zone)
    return at === undefined ? [] : { at, line }
  })
  const isTurn = ({ line, at, text }: TimelineEvent): boolean =>
    turns.some((turn) => turn.line.id === line?.id || (turn.at === at && sharedWords(turn.line.text, text) > 0))
  const others = timelineItems(review).flatMap(({ event }) => (event.line && !isTurn(event) ? event : []))
  // Of many tries, the last ones would otherwise push the fix out.
  const isTry = ({ line }: (typeof turns)[number]): number => Number(line.kind === 'tried')
  const wordsOf = (at: Ms, { text }: ReviewLine): string =>
    text.replace(new RegExp(`^(?:at )?${clockText(at, zone)},? | at ${clockText(at, zone)}$`), '')
  return [
    ...turns
      .toSorted((a, b) => isTry(a) - isTry(b))
      .map(({ at, line }) => ({ at, text: `${titleOfLine(line, review)}: ${wordsOf(at, line)}` })),
    ...others.sort((a, b) => importance(b) - importance(a)),
  ]
    .filter(({ at }) => at >= shown.from && at <= shown.to)
    .slice(0, MOST_MARKS)
    .sort((a, b) => a.at - b.at)
}

/** @param review has people's names in place of their mentions */
export function graphPicture(figures: GraphFigures, slice: GraphSlice | undefined, review: Review): Block {
  const marked = linesIn(figures.shown, review).map(({ at, text }) => ({
    at,
    text: text.startsWith(FIX_LABEL) ? capitalized(text) : text,
  }))
  return outagePicture(figures, slice, marked, fileName(review, 'graph').replace(/\.md$/, '.png'))
}
