// A question about an RTO or an RPO tells of an outage too, and the reader of budgets would count the objective as more downtime.

import { calcCall } from '../../../core/call.ts'
import { findSubcommand } from '../../../core/command.ts'
import { questionCandidate } from '../../../core/grammar/candidate.ts'
import { takeSpots } from '../../../core/grammar/take-values.ts'
import { Refusal } from '../../../lib/refusal.ts'
import { words } from '../../../lib/search/words.ts'
import { UNSAID } from '../../../values/kind.ts'
import { withoutText } from '../../sum-facts/bare-call.ts'
import type { Rule } from '../intent.ts'
import { isOurs } from '../intents/budget-question.ts'
import { CERTAIN } from '../intents/guesses.ts'
import { routesIn } from '../intents/subcommands.ts'

/** The objectives that aren't an SLO, each with its calculator. There it's the option of the same name. */
const OBJECTIVES = [
  ['rto', 'rto'],
  ['rpo', 'data-loss'],
] as const
const OF_BUDGET = ['budget', 'slo', 'sla', 'left', 'availability', 'uptime', 'credit']

export const OTHER_OBJECTIVE: Rule = {
  name: 'an RTO or an RPO gets its calculator, and not a budget',
  after: ['write', 'ledger', 'guess'],
  catches: 'the db was down for 3 hours, did we meet our 2 hour RTO?',
  leaves: 'the db was down for 3 hours, past our RTO. how much budget is left?',
  apply({ call: read, ask }, { unquotedText, asks, values, targets }, readerContext) {
    const said = words(unquotedText)
    const [objective, form] = OBJECTIVES.find(([name]) => said.includes(name)) ?? []
    if (!objective || !form || !values[0] || targets[0] || OF_BUDGET.some((word) => said.includes(word)))
      return undefined
    const isOfLedger = read.command === 'slo' && asks && ask
    if (!isOfLedger && !isOurs(read) && ask?.code !== 'not-understood') return undefined
    const [best] = routesIn(unquotedText, readerContext)
    if (best?.call.form === form && best.probability >= CERTAIN && !best.over[0]) return { call: best.call }
    const { options = {}, example = '/calc' } =
      findSubcommand(readerContext.context.commands, { command: 'calc', form }) ?? {}
    const given = takeSpots(options, unquotedText, 'sentence').raw[objective] ?? UNSAID
    const call = calcCall(form, given === UNSAID ? {} : { [objective]: given })
    const message = `I can check that against your ${objective.toUpperCase()}. Which numbers should I use?`
    const kept = withoutText(call, readerContext.context)
    return {
      ...questionCandidate(new Refusal('missing', message, example).offering([], { call })),
      next: { calculation: kept && { call: kept } },
    }
  },
}
