// Splits a thread's messages into quotes that a review could keep, and finds those that need no guess.

import {
  type Item,
  itemToProposal,
  MOST_LINES,
  type SuggestedLine,
  splitMessage,
  startsWithTime,
} from '../../../../assistant/talk/reading/message-items.ts'
import type { ThreadMessage } from '../../../../core/platform/history.ts'
import { mapInSlices } from '../../../../runtime/time-slices.ts'
import { stateOfAlert, titleOfAlert } from '../../../../values/alert.ts'

export type { Item } from '../../../../assistant/talk/reading/message-items.ts'

/** Three letters, or one of a script without case, in which a whole word may be shorter. */
const WORD = /\p{L}{3}|\p{Lo}/u
/** How many lines a thread's messages may have besides their first, before the longest of them stay whole. */
const MOST_FURTHER_LINES = 500

/** A message's lines besides its first. A long line counts as several. */
function furtherLines({ text, forwarded = '' }: ThreadMessage): number {
  const whole = `${text}${forwarded}`
  const breaks = whole.split('\n', MOST_LINES + 1).length - 1
  return breaks > 0 && breaks < MOST_LINES ? Math.max(breaks, whole.length / 100) : 0
}

/** The items of a thread. Their number is limited, because every one of them is tagged and weighed against the others. */
export async function itemsOf(messages: readonly ThreadMessage[]): Promise<Item[]> {
  const further = messages.map(furtherLines)
  let room = MOST_FURTHER_LINES
  let tooMany = Number.POSITIVE_INFINITY
  for (const count of further.toSorted((a, b) => a - b)) {
    room -= count
    if (room < 0) tooMany = Math.min(tooMany, count)
  }
  const items = await mapInSlices(messages, (message, nth) => splitMessage(message, (further[nth] ?? 0) >= tooMany))
  return items.flat()
}

/** Proposes a labelled line, a line that starts with a time, and an alert when it first fires and when it's last resolved. */
export function exactProposal(item: Item, at: number, items: readonly Item[], zone: string): SuggestedLine | undefined {
  const { label, text, isApp, author } = item
  if (isApp) {
    const [state, title] = [stateOfAlert(text), titleOfAlert(text)]
    const isSame = (each: Item): boolean =>
      each.author === author && stateOfAlert(each.text) === state && titleOfAlert(each.text) === title
    const isRepeat = !state || (state === 'firing' ? items.findIndex(isSame) : items.findLastIndex(isSame)) !== at
    return isRepeat ? undefined : itemToProposal(item, 'timeline', zone)
  }
  if (item.isLog || text.endsWith('?') || !(label || startsWithTime(text))) return undefined
  const proposal = itemToProposal(item, label?.kind ?? 'timeline', zone)
  if (!label && !WORD.test(proposal.text.replace(/^\S*\d\S*/, ''))) return undefined
  // If a later message names a cause too, this one may have been a guess. Untick it, or drop it if the later one replaces it.
  const successor = label?.kind === 'cause' && items.slice(at + 1).find((each) => each.label?.kind === 'cause')
  return successor ? (successor.label?.replaces ? undefined : { ...proposal, isTicked: false }) : proposal
}
