// Gives no plain yes to deploying if the message has words that Nines may not have understood.

import { sloCall } from '../core/call.ts'
import type { Context } from '../core/context.ts'
import type { Candidate } from '../core/grammar/candidate.ts'
import { bold, caveat, type Reply, ranked, text, withParts } from '../core/reply.ts'
import { words } from '../lib/search/words.ts'
import { wordSet } from '../values/scan/words-beside.ts'
import { NAME } from '../values/slo-names.ts'
import { DEPLOYS } from './trouble/cues.ts'

const ONLY_BUDGET = 'I only checked the budget, so hold off if something is failing.'

/** There's no end to the ways of saying that something is wrong, so these are the words that can't. */
const HARMLESS = wordSet(
  `${NAME} can could may should shall am is are do does we i it the a an to for of on in at with there have any
  ok okay safe good clear fine allowed enough budget error freeze reason hey hi please thanks
  now today tonight this week morning afternoon friday prod production go ahead roll out green light new our my
  still right about all team nines like that id question quick`,
)

/** Only the first words of a verdict on deploying are its yes. */
function withoutYes(reply: Reply): Reply {
  const [first, ...others] = reply.blocks
  if (first?.kind !== 'text' || first.text[0]?.kind !== 'bold' || !first.text[0].text.startsWith('Yes')) return reply
  const lead = first.text[0].text.replace('Yes, you can deploy', 'Nothing on my record blocks releases')
  return { ...reply, blocks: [text(bold(lead), ...first.text.slice(1)), ...others] }
}

export function withOnlyBudget(read: Candidate, said: string, { button }: Context): Candidate {
  const { finish = (reply) => reply, message, call } = read
  if (words(message?.masked ?? said).every((word) => HARMLESS.has(word) || DEPLOYS.test(word))) return read
  const isYes = ({ answer }: Reply): boolean => 'verdict' in answer && answer.verdict === 'yes'
  const failing = () => button("It's failing now", sloCall('answer-trouble', { failing: 'yes', name: call.raw.name }))
  const qualified = (reply: Reply): Reply =>
    withParts(finish(withoutYes(reply)), caveat(ONLY_BUDGET), ranked('first', failing()))
  return { ...read, finish: (reply) => (isYes(reply) ? qualified(reply) : finish(reply)) }
}
