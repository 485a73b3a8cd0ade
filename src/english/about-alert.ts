// What people ask about an alert that they paste, or in a question under it.

import type { Message } from '../declarations/message.ts'
import { identifiersIn } from '../features/documents/identifiers.ts'
import { isSubject } from '../features/documents/query.ts'
import { hasAnyOf, termsOf, wordsIn } from '../features/documents/terms.ts'
import { isAlertName } from '../values/review/alert-names.ts'

export const asksOfPast = hasAnyOf('before, last time, familiar, seen this, seen it, seen that')
export const asksForRunbook = hasAnyOf('runbook, runbooks, playbook')
const asksHowToAct =
  hasAnyOf(`what do i do, what do we do, what should i do, what should we do, what to do, what now, now what,
  fix this, fix it, fix that, resolve this, handle this, where do i start, where do we start,
  what does this mean, any idea, any ideas, help with this, should i check`)
export const asksForSteps = (words: string): boolean => asksForRunbook(words) || asksHowToAct(words)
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

const lacksSubject = (words: string): boolean =>
  termsOf(words).every((term) => !isSubject(term) || FILLERS.includes(term))

/** Whether a question has no subject of its own, as in "seen this before?". */
export const pointsAtMessage = (words: string): boolean =>
  words.length < LONGEST_QUESTION &&
  !words.startsWith('/') &&
  (asksOfPast(words) || asksWhatToDo(words)) &&
  lacksSubject(words)

export const isInPastTense = hasAnyOf('was, were, did')
const pointsBack = hasAnyOf('this, it, that, these')
const addressesBot = hasAnyOf('you, your, nines, bot')

/** Whether a question may be about an alert that it doesn't name, as "can I ignore this?" is. */
export const mayMeanAlert = ({ text, asks, values }: Message): boolean =>
  asks &&
  text.length < LONGEST_QUESTION &&
  values.length + identifiersIn(text).length === 0 &&
  !wordsIn(text).some(isAlertName) &&
  !addressesBot(text) &&
  !asksToCount(text) &&
  (pointsBack(text) || lacksSubject(text))

/** The rule that marks a reading as a weak guess. */
export const WEAK_GUESS = 'a weak guess gets no card'
