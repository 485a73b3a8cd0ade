// Answers a question in a review that nothing else has understood: with the lines that share its words, and its likeliest meanings as buttons.

import { isDeclined, sloCall } from '../../../core/call.ts'
import { isCalculation } from '../../../core/command.ts'
import type { Candidate } from '../../../core/grammar/candidate.ts'
import type { Message } from '../../../core/message.ts'
import { ranked, withParts } from '../../../core/reply.ts'
import { keywords } from '../../../lib/search/keywords.ts'
import { asksOfReview, isAsk, meaningsOf, surelyMeans } from '../../meanings/review.ts'
import type { Scene } from '../../message.ts'
import { REVIEW_CALLS } from './review-calls.ts'

const WORTH_A_BUTTON = 0.03
const MOST_BUTTONS = 3

function isLost({ call, ask }: Candidate, { masked, values }: Message, { context, review }: Scene): boolean {
  const [{ meaning }] = meaningsOf(masked)
  // The library has something to say about any words.
  if (call.command === 'concept' && isAsk(meaning) && meaning !== 'prevent') return true
  // Help and the list of all incidents don't answer what is asked of this one.
  const isGeneral =
    call.form.startsWith('help') || (call.form === 'incidents' && !call.raw.severity && meaning === 'recall')
  if (isGeneral && !ask && isAsk(meaning)) return true
  // A sum that has no number to begin with is only a guess.
  const isEmptySum = isCalculation(context.commands, call) && values.length === 0 && !surelyMeans(masked, 'sum')
  if (ask) return ask.code === 'not-understood' || isEmptySum
  if (isDeclined(call) || call.form === 'no-cause') return true
  const said = keywords((review?.entries ?? []).map(({ text }) => text).join('. '))
  return call.form.startsWith('no-') && keywords(masked).filter((word) => said.includes(word)).length > 1
}

export function orFromReview(read: Candidate, message: Message, scene: Scene): Candidate {
  const { asks, text, masked } = message
  const isAsked = asksOfReview(masked) || (asks && (read.call.form !== 'quiet' || text.endsWith('?')))
  if (!scene.review || !isAsked || !isLost(read, message, scene)) return read
  const likely = meaningsOf(masked).flatMap(({ meaning, chance }) =>
    isAsk(meaning) && chance >= WORTH_A_BUTTON ? [REVIEW_CALLS[meaning]] : [],
  )
  const choices = new Map(
    [...likely.slice(0, MOST_BUTTONS - 1), REVIEW_CALLS.summary, ...likely].map(([call, label]) => [label, call]),
  )
  const row = () => [...choices].slice(0, MOST_BUTTONS).map(([label, call]) => scene.context.button(label, call))
  return { call: sloCall('ask', { question: text }), finish: (reply) => withParts(reply, ranked('first', ...row())) }
}
