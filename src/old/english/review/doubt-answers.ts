// Reads the answer to a doubt about an outage: a yes, a no, or that the review's own value is right.

import { type Call, sloCall } from '../../../core/call.ts'
import { toNumber } from '../../../math/rational.ts'
import { saysYes } from '../../../sentences/yes-or-no/question.ts'
import { chatValuesIn } from '../../../values/scan/chat.ts'
import { wordSet } from '../../../values/scan/chat-words.ts'
import { words } from '../../../values/scan/words.ts'
import { blankOut } from '../../../values/values.ts'
import { doubtsOf, placeMoment, toldOutageOf } from '../../features/review/reading.ts'
import { slotTime } from './slot-options.ts'
import type { Tagged } from './tagged.ts'

/** The answers that a doubt's question may stand under. */
const SHOWS_DOUBTS = ['error-budget', 'review-measure', 'review-lines']

/** A bare yes or no answers "Was it over at 10:03?", if that's the only doubt. */
function yesOrNo({ message, review, thread }: Tagged): Call | undefined {
  const said = saysYes(message) ? 'yes' : words(message.text).join(' ')
  if (!['yes', 'no'].includes(said) || message.values[0] || !SHOWS_DOUBTS.includes(thread.answered ?? ''))
    return undefined
  const [doubt, other] = doubtsOf(toldOutageOf(review))
  if (!doubt?.choice || other) return undefined
  // The choice under "Is it a part of checkout?" says that it isn't.
  const takesChoice = said === (doubt.slot === 'name' ? 'no' : 'yes')
  return takesChoice ? doubt.choice.call : sloCall('facts', { settled: 'yes' })
}

const CONFIRMS = wordSet('right correct')
const BESIDE_CONFIRMATION = wordSet('no nope is was the')

/** "No, 40 minutes is right" settles the doubts, if the review has that value and they're all about it. */
function confirmation({ message: { text, asks }, review }: Tagged): Call | undefined {
  const said = words(text)
  if (asks || ['is', 'was'].includes(said[0] ?? '') || !CONFIRMS.has(said.at(-1) ?? '')) return undefined
  const [value, other] = chatValuesIn(text)
  if (!value || other || words(blankOut(text, [value])).filter((word) => !BESIDE_CONFIRMATION.has(word))[1])
    return undefined
  const outage = toldOutageOf(review)
  const { facts, incident } = outage
  const at = (value.kind === 'time' && placeMoment(value, facts)) || false
  const isKnown: Record<string, boolean> = {
    start: at === slotTime('start', facts),
    end: at === slotTime('end', facts),
    length: value.kind === 'length' && 1000 * value.seconds === (incident?.endsAt ?? 0) - (incident?.startsAt ?? 0),
    share: value.kind === 'share' && Math.abs(100 * toNumber(value.share) - (facts.share?.percent ?? 100)) < 1e-6,
  }
  const doubts = doubtsOf(outage)
  return doubts[0] && doubts.every(({ slot }) => isKnown[slot]) ? sloCall('facts', { settled: 'yes' }) : undefined
}

export const answerToDoubt = (tagged: Tagged): Call | undefined => yesOrNo(tagged) ?? confirmation(tagged)
