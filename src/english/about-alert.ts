// What people ask about an alert that they paste, or in a question under it.

import { isSubject } from '../features/documents/query.ts'
import { hasAnyOf, termsOf } from '../features/documents/terms.ts'

export const asksOfPast = hasAnyOf('before, last time, familiar, seen this, seen it, seen that')
export const asksForSteps =
  hasAnyOf(`runbook, runbooks, playbook, what do i do, what do we do, what should i do, what should we do, what to do, what now, now what,
  fix this, fix it, fix that, resolve this, handle this, where do i start, where do we start,
  what does this mean, any idea, any ideas, help with this, next steps, should i check`)
const asksWhatItIs = hasAnyOf('what is this, what s this, whats this')
export const asksWhatToDo = (words: string): boolean => asksForSteps(words) || asksWhatItIs(words)
/** These don't say what a question is about. */
const FILLERS = termsOf(
  'alert alarm page paged fire fired firing start mean help handle next first check last got just one hey',
)
/** Somebody who writes one of these with an alert wants it counted, and not its runbook. */
export const asksToCount = hasAnyOf(
  'log this, log it, log that, record this, record it, count this, count it, add this, add it, cost, costing, budget, downtime',
)
const LONGEST_QUESTION = 120

/** Whether a question has no subject of its own, as in "seen this before?". */
export const pointsAtMessage = (words: string): boolean =>
  words.length < LONGEST_QUESTION &&
  !words.startsWith('/') &&
  (asksOfPast(words) || asksWhatToDo(words)) &&
  termsOf(words).every((term) => !isSubject(term) || FILLERS.includes(term))
