// Turns the readings of a sum into the call to make, or into the question which of them was meant.

import type { Candidate } from '../../../core/grammar/candidate.ts'
import { WHICH_ONE } from '../../../core/grammar/candidate.ts'
import type { Question } from '../../../core/question.ts'
import { offer } from '../../../features/budgets/typed/offers.ts'
import { ITS_LINE, Refusal } from '../../../lib/refusal.ts'
import { doubtText } from '../../../values/outage/report.ts'
import { unusedTexts } from '../../../values/unused.ts'
import { inWords } from './paraphrase.ts'
import type { Answerable } from './question.ts'
import { sameNumbers } from './question.ts'

/** The call of a reading, with the numbers that it leaves unused and the question for the thread to remember. */
export const toCandidate = (reading: Answerable): Candidate & { readonly next: { readonly question: Question } } => {
  const { call, wanted, facts, aside, claims = [] } = reading
  return { call, unread: unreadOf(reading), claims, next: { question: { wanted, facts, ...(aside && { aside }) } } }
}

/** Whether these facts or options say nothing but the SLO. */
export const isBare = (values: object): boolean =>
  Object.keys(values).every((name) => /^(?:target|window)$/.test(name))

/** The numbers of a message that its reading doesn't use, as they were typed. */
export const unreadOf = ({ unused, call }: Answerable): readonly string[] => unusedTexts(unused, call.raw)

/** Asks which reading was meant. The thread goes on from the first, marked as unsure if it's unlikely or another has other numbers. */
export function askWhichReading(readings: readonly Answerable[], more: Partial<Question> = {}): Refusal {
  const [first] = readings as [Answerable]
  const { wanted, facts, aside = {} } = first
  const isUnsure = first.probability < 0.5 || readings.some((each) => sameNumbers(each) !== sameNumbers(first))
  const choices = readings.map((reading) => ({
    label: reading.label ?? inWords(reading, readings),
    call: reading.call,
  }))
  const asked = offer(choices, ITS_LINE, { wanted, facts, aside, ...(isUnsure && { unsure: true }), ...more })
  const unclear = readings.find((each) => each.unclear)?.unclear
  if (!unclear) return asked
  const message = `${doubtText([unclear])} ${choices[1] ? WHICH_ONE : 'Which numbers should I use?'}`
  return new Refusal('which', message, ITS_LINE).offering(choices, asked.understood)
}
