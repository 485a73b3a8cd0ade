// The sentences that sum up a review's detection, cause and actions.

import { plural } from '../../../format/numbers.ts'
import { capitalized, shortened, withStop } from '../../../format/text.ts'
import { actionText } from '../../../replies/action-text.ts'
import type { ReviewLine } from '../../../store/schema.ts'
import { CAUSES, KINDS, kindOfLabel } from '../../../values/review/kinds.ts'
import { hasSeveralServices, incidentNotes, linesOfKind, openActions, type Review } from '../record/review.ts'
import { minutesText } from '../record/time-text.ts'
import { timeToDetect } from '../timeline/events.ts'
import { hiddenText } from '../wording/caveats.ts'

export function detectionText(review: Review): string {
  const times = review.incidents.map((incident) => timeToDetect(review, incident))
  const [first] = times
  return first
    ? ` ${times.length > 1 && !hasSeveralServices(review) ? 'The first outage' : 'It'} was detected after ${minutesText(first)}.`
    : ''
}

const joinedText = (lines: readonly ReviewLine[], most: number): string =>
  withStop(lines.map((line) => shortened(line.text.replace(/\.$/, ''), Math.max(60, most / lines.length))).join('; '))

/**
 * States the cause in about `most` characters. Without a cause it falls back on the incidents' notes, or says that none
 * is recorded. Returns '' if the cause may be hidden in another channel.
 */
export function causeText(review: Review, most: number): string {
  const kind = CAUSES.find((each) => linesOfKind(review, each).length > 0)
  const causes = kind && joinedText(linesOfKind(review, kind).slice(0, 4), most)
  // A line such as "The reason was that …" already says what it is, so it needs no label.
  if (causes)
    return causes.split(' ', 3).some((word) => kindOfLabel(word) === kind)
      ? capitalized(causes)
      : `${KINDS[kind].title}: ${causes}`
  return incidentNotes(review)
    ? `Noted at the time: ${withStop(incidentNotes(review))}`
    : hiddenText(review)
      ? ''
      : "The cause isn't recorded yet."
}

export function actionsText(review: Review): string {
  const open = openActions(review)
  if (open.length === 0)
    return linesOfKind(review, 'action').length > 0
      ? 'All actions are done.'
      : hiddenText(review) || 'There are no actions yet.'
  return `${plural(open.length, 'action is', 'actions are')} open${open.length > 3 ? ', such as' : ':'} ${joinedText(
    open.slice(0, 3).map((line) => ({ ...line, text: actionText(line, review.clock) })),
    260,
  )}`
}
