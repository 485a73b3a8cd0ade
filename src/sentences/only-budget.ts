// Says that a yes to deploying only rests on the budget, if the message has words that Nines may not have understood.

import { caveat, withParts } from '../core/parts.ts'
import { NAME } from '../core/read/message.ts'
import type { Reply } from '../core/reply.ts'
import type { Candidate } from '../core/typed/candidate.ts'
import { wordSet } from '../values/scan/chat-words.ts'
import { words } from '../values/scan/words.ts'
import { DEPLOYS } from './reader/cues.ts'

export const ONLY_BUDGET = 'I only checked the budget, so hold off if something is failing.'

/** There's no end to the ways of saying that something is wrong, so these are the words that can't. */
const HARMLESS = wordSet(
  `${NAME} can could may should shall am is are do does we i it the a an to for of on in at with there have any
  ok okay safe good clear fine allowed enough budget error freeze reason hey hi please thanks
  now today tonight this week morning afternoon friday prod production go ahead roll out green light new our my
  still right about all team nines like that id question quick`,
)

export function withOnlyBudget(read: Candidate, text: string): Candidate {
  const { finish = (reply) => reply, message } = read
  if (words(message?.masked ?? text).every((word) => HARMLESS.has(word) || DEPLOYS.test(word))) return read
  const isYes = ({ answer }: Reply): boolean => 'verdict' in answer && answer.verdict === 'yes'
  return { ...read, finish: (reply) => (isYes(reply) ? withParts(finish(reply), caveat(ONLY_BUDGET)) : finish(reply)) }
}
