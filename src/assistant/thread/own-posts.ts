// Picks the messages of Nines' own that the writing model sees, besides the replies that are kept for it.
//
// A reply only reaches the model as it's kept, because that copy goes with a deleted message, a removed document or "start over".

import { LONGEST_WAIT_MS, type OwnMessage } from '../../core/platform/history.ts'
import type { KeptMessage } from '../../store/schema.ts'
import { MARKS } from '../model-words.ts'

/** How the words end that are stored in place of a reply. */
const NOT_KEPT = "which isn't kept.)"

export const isDraft = ({ text }: Pick<OwnMessage, 'text'>): boolean => text.includes(MARKS.draft)

/** Whether the model gets it as a kept reply already. */
function isKept({ at }: OwnMessage, kept: readonly KeptMessage[]): boolean {
  const asked = kept.findLast((each) => each.reply !== '' && each.at <= at)
  return asked !== undefined && at - asked.at < LONGEST_WAIT_MS && !asked.reply.endsWith(NOT_KEPT)
}

/** Its notices, cards and reminders, its public drafts, and whatever the thread or the message stands under. */
export function postsToShow(own: readonly OwnMessage[], kept: readonly KeptMessage[]): OwnMessage[] {
  // The message that is replied to may be among the thread's too.
  const distinct = new Map(own.map((each) => [`${each.at} ${each.text}`, each]))
  return [...distinct.values()].filter((each) => {
    if (each.text === '' || each.text.includes(MARKS.answer)) return false
    if (each.answers === undefined) return true
    const isWanted = isDraft(each) || (each.isAbove === true && each.answers === 'control')
    return isWanted && !isKept(each, kept)
  })
}
