// Merges two turns' changes to a thread's list of what's waiting.

import { isDeepStrictEqual } from 'node:util'
import { closeQuestion, type WaitingEntry } from '../../declarations/question-back.ts'
import type { Thread } from '../../declarations/thread.ts'

/**
 * Applies a turn's changes to the waiting list as it's stored by now, since somebody else may have been asked
 * meanwhile.
 */
export function mergedWaiting(before: Thread, after: Thread, stored: Thread): Thread['waiting'] {
  const has = ({ waiting = [] }: Thread, entry: WaitingEntry): boolean =>
    waiting.some((each) => isDeepStrictEqual(each, entry))
  const lists = ({ waiting = [] }: Thread, entry: WaitingEntry): boolean =>
    has({ waiting: waiting.flatMap(closeQuestion) }, entry)
  const kept = (stored.waiting ?? []).filter((entry) => has(after, entry) || !has(before, entry))
  // An entry that this turn has only closed mustn't come back if the other turn has settled it.
  const isSettledMeanwhile = (entry: WaitingEntry): boolean => lists(before, entry) && !lists(stored, entry)
  const added = (after.waiting ?? []).filter(
    (entry) => !has(before, entry) && !has(stored, entry) && !isSettledMeanwhile(entry),
  )
  const waiting = [...kept, ...added]
  return waiting.length > 0 ? waiting : undefined
}
