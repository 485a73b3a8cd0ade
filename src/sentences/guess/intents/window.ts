// Gives a sum another window, or asks for one.

import { withArguments } from '../../../core/call.ts'
import type { Candidate } from '../../../core/grammar/candidate.ts'
import { words } from '../../../lib/search/words.ts'
import { withoutValues } from '../../../values/outage/vocabulary.ts'

/** The same reading over another window. */
export function overWindow({ ask, ...candidate }: Candidate, window: string, windowNote: string): Candidate {
  const { unsure, ...question } = candidate.next?.question ?? { wanted: 'allowed', facts: {} }
  return {
    ...candidate,
    call: withArguments(candidate.call, { window }),
    ...(candidate.next && { next: { question: { ...question, facts: { ...question.facts, window } } } }),
    windowNote,
  }
}

const OF_SUM = words('how what whats downtime down budget allow allows allowed uptime availability')
const LINKS = words('for over during per in on at of and just only the a an our slo sla target please')

/** Whether a clause, without its period or its hours, is about something else than the sum, as "we launch tomorrow" is. */
export function isRemark(clause: string): boolean {
  const said = words(withoutValues(clause)).filter((word) => !LINKS.includes(word) && Number.isNaN(Number(word)))
  return said.length > 0 && !said.some((word) => OF_SUM.includes(word))
}
