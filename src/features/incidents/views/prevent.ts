// /slo prevent: how to prevent a review's incident, by the library's failure that is nearest to its cause.

import { type Choice, sloCall } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { optional } from '../../../core/option.ts'
import { delegateTo } from '../../../core/replies/delegate.ts'
import { caveat, type Reply, ranked, withParts } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { Refusal } from '../../../lib/refusal.ts'
import { answerCall } from '../../concepts/calls.ts'
import { openReader, threadReview } from '../../record/reader.ts'
import { earlierOutageText, findRepeated } from '../earlier.ts'
import { findReview, WHICH } from '../find.ts'
import { freeText, NOTE_EXAMPLE } from '../options.ts'
import { LIKELY, MOST_OFFERED, rankFailures, worthAGuess } from './failures.ts'
import { causeWords } from './search.ts'
import { HIDDEN_TEXT, type View, viewOf } from './view.ts'

type Failures = ReturnType<typeof rankFailures>

const preventable = (description: string, context: Context): Failures =>
  rankFailures(description, context).filter(({ entry }) => entry.prevent.length > 0)

const choicesFor = (failures: Failures): Choice[] =>
  failures.map(({ entry }) => ({ label: entry.title, call: answerCall({ term: entry.id, aspect: 'prevent' }) }))

/** The failure to lead with, and then the next nearest. Throws a Refusal if the cause is unknown, or fits none. */
function failuresOf(view: View | undefined, context: Context): Failures {
  const cause = view ? causeWords(view) : ''
  if (view?.isHidden && !cause) throw new Refusal('not-known', `That depends on the cause. ${HIDDEN_TEXT}`)
  if (!cause) throw new Refusal('not-known', "That depends on the cause, which I don't know yet.", NOTE_EXAMPLE)
  const failures = preventable(cause, context)
  const best = worthAGuess(failures, cause)
  if (best) return [...new Set([best, ...failures])]
  const message = "I can't tell how to prevent this one. It may be like one of these failures."
  throw new Refusal('not-known', message).offering(choicesFor(failures.slice(0, MOST_OFFERED)))
}

export const prevent = subcommand({
  about: "How to prevent this review's incident",
  hidden: 'askable',
  options: { text: optional(freeText, 'The question, which may say what kind of failure it was'), ...WHICH },
  async run({ text: question = '', ...which }, context, raw): Promise<Reply> {
    const named = preventable(question, context)
    const isNamed = (named[0]?.score ?? 0) >= LIKELY
    const turn = await openReader(context)
    // A question that names its failure needs no review.
    const needsReview = !isNamed || which.incident
    const seen = needsReview ? await findReview(which, sloCall('prevent', raw), turn) : await threadReview(turn)
    const view = seen && (await viewOf(seen, turn))
    const failures = (isNamed ? named : failuresOf(view, context)).slice(0, MOST_OFFERED)
    const term = { ids: failures.slice(0, 1).map(({ entry }) => entry.id), shown: [], isGuess: !isNamed }
    const withTerm = { ...context, thread: { ...context.thread, term } }
    const advice = await delegateTo(answerCall({ aspect: 'prevent' }), withTerm)
    const others = choicesFor(failures.slice(1)).map(({ label, call }) => context.answerButton(label, call))
    // An earlier outage's open actions are the team's own answer.
    const [earlier] = view ? await findRepeated(view) : []
    const repeat = view && earlier && earlierOutageText(earlier, view.reader)
    return withParts(advice, ranked('first', ...others), caveat(repeat))
  },
})
