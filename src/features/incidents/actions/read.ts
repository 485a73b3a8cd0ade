// Splits free text into actions with their owners and days, whether it's a sentence, a list or a form's box.

import { findName } from '../../../values/slo-names.ts'
import type { Turn } from '../../record/confirmation.ts'
import { BULLET, isHeading, saysNothing } from '../entries/parse/labels.ts'
import { type Action, actionsIn, owners } from './parse/action.ts'
import type { IsWord } from './parse/owner.ts'

const LABELS = /^(?:actions?|todo|to do|follow-?up): /i

/** The library's words, its systems and the channel's SLOs are nobody's name. */
export const knownWords =
  ({ context: { library }, slos }: Pick<Turn, 'context' | 'slos'>): IsWord =>
  (word) =>
    library.search.isOrdinary(word) || library.systemsIn(word).length > 0 || findName(word, slos) !== undefined

/** Whoever forwards "I'll do it" hasn't taken it on. */
const speakerOf = ({ context: { asker } }: Turn): string => (asker.forwarded === undefined ? asker.person : '')

/**
 * A heading such as "Action items" is no action. What can't be placed stays in the text, and leaves its field empty.
 *
 * @param zone the review's, in which a day is counted
 */
export function readActions(text: string, turn: Turn, zone = turn.clock.zone, speaker = speakerOf(turn)): Action[] {
  const { context, clock } = turn
  // A block of code stays with its action.
  const lines = text.includes('```') ? [text] : text.split('\n')
  return lines
    .map((line) => line.replace(BULLET, '').trim().replace(LABELS, ''))
    .filter((line) => !saysNothing(line) && !(lines.length > 1 && isHeading(line)))
    .flatMap((line) => actionsIn(line, speaker, { ...clock, zone }, knownWords(turn)))
    .map((action) => ({ ...action, owner: action.owner && (owners.read(action.owner, context) || null) }))
}
