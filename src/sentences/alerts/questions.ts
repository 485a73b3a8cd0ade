// What people ask about an alert that they paste, or in a question under it.

import type { Message } from '../../core/message.ts'
import { isSubject } from '../../features/documents/query.ts'
import { hasAnyOf } from '../../lib/format/phrases.ts'
import { termsOf } from '../../lib/search/terms.ts'

export const asksOfPast = hasAnyOf('before, last time, familiar, seen this, seen it, seen that')

const asksHowToAct =
  hasAnyOf(`what do i do, what do we do, what should i do, what should we do, what to do, what now, now what,
  fix this, fix it, fix that, resolve this, handle this, where do i start, where do we start,
  what does this mean, any idea, any ideas, help with this, should i check`)
const asksForRunbook = hasAnyOf('runbook, runbooks, playbook')
export const asksForSteps = (words: string): boolean => asksForRunbook(words) || asksHowToAct(words)
const asksWhatItIs = hasAnyOf('what is this, what s this, whats this')
export const asksWhatToDo = (words: string): boolean => asksForSteps(words) || asksWhatItIs(words)
/** These don't say what a question is about. */
const FILLERS = termsOf(
  'alert alarm page paged fire fired firing start mean help handle next first check last got just one hey root',
)
/** Somebody who writes one of these with an alert wants it counted, and not its runbook. */
export const asksToCount = hasAnyOf(
  'log this, log it, log that, record this, record it, count this, count it, add this, add it, cost, costing, budget, downtime',
)
export const asksToLog = hasAnyOf('log this, log it, log that')
const LONGEST_QUESTION = 120

/** What people want to know of any alert. */
const TRIAGE =
  termsOf(`known issue problem ignore silence mute safe debug investigate diagnose troubleshoot serious urgent worry worried
  impact impacting affect affected customer user wake escalate action trigger noise flaky false positive real normal expected ugh wtf`)

const hasNoSubjectBut = (known: readonly string[], words: string): boolean =>
  termsOf(words).every((term) => !isSubject(term) || known.includes(term))

/** Whether a question has no subject of its own, as in "seen this before?". */
export const pointsAtMessage = (words: string): boolean =>
  words.length < LONGEST_QUESTION &&
  !words.startsWith('/') &&
  (asksOfPast(words) || asksWhatToDo(words)) &&
  hasNoSubjectBut(FILLERS, words)

export const asksOfOldFix = hasAnyOf('was the cause, was the root cause, was the fix, did we fix, did we do')
const addressesBot = hasAnyOf('you, your, nines, bot')

/** Whether a message names nothing, so that it may be about an alert, as "can I ignore this?" is. */
export const namesNothing = ({ text, values }: Message): boolean =>
  text.length < LONGEST_QUESTION &&
  values.length === 0 &&
  !addressesBot(text) &&
  hasNoSubjectBut([...FILLERS, ...TRIAGE], text)
