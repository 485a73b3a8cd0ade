// Adds a button for the sources that didn't answer, so that a wrong choice costs one press.

import type { Context } from '../../../core/context.ts'
import { isDontKnow } from '../../../core/replies/dont-know.ts'
import { buttonsOf, MOST_BUTTONS } from '../../../core/replies/layout.ts'
import { caveat, compact, note, type Reply, ranked, withParts } from '../../../core/reply.ts'
import type { Alternatives, SourceOffer } from './offer.ts'

export function withAlternatives<R extends Reply>(reply: R, { offers, gap }: Alternatives, context: Context): R {
  const { type } = reply.answer
  const rows = offers.map((offer) => ({ offer, row: compact(offer.buttons(context)) })).filter(({ row }) => row[0])
  const isUnknown = isDontKnow(reply.answer)
  const asksBack = !isUnknown && (type === 'refusal' || type === 'cannot')
  const hasRoom = buttonsOf(reply).length < MOST_BUTTONS
  // Beside a question's answers, a guess without a word on it would pass for one of them.
  const fitsQuestion = ({ hint, fit, source }: SourceOffer): boolean =>
    (hasRoom || source === 'documents') && (hint !== undefined || fit === 'exact' || fit === 'good')
  const clear = rows.filter(({ offer }) => !asksBack || fitsQuestion(offer))
  const shown = isUnknown ? rows : clear.slice(0, 1)
  const parts = shown.flatMap(({ offer, row: [best, ...more] }, at) => {
    if (isUnknown) return [ranked(at === 0 ? 'first' : 'usual', best), ranked('spare', ...more)]
    return asksBack ? [note(...(offer.hint ?? [])), ranked('extra', best)] : [ranked('last', best)]
  })
  const documents = shown.find(({ offer }) => offer.documents)?.offer.documents?.slice(0, isUnknown ? undefined : 1)
  const answer = { ...(documents && { documents }), ...reply.answer }
  return withParts(documents ? { ...reply, answer } : reply, ...parts, caveat(gap))
}
