// Lets the subcommands of /slo see the channel's unlogged reviews, whether a person or a model calls them.

import { type Call, defined } from '../../../declarations/call.ts'
import type { Command, Subcommand } from '../../../declarations/command.ts'
import type { Context } from '../../../declarations/context.ts'
import { Refusal } from '../../../declarations/refusal.ts'
import type { Reply } from '../../../declarations/reply.ts'
import { hasUncountedPart } from '../facts/doubts.ts'
import { proposals } from '../offers/proposals.ts'
import { findListed, referredKey } from '../record/channel.ts'
import { threadReview } from '../record/load.ts'
import { askElsewhere, asksAboutReview, withMeantIncident } from './ask.ts'
import { statesBudget, withUnloggedBalances, withUnloggedBudgets } from './budgets.ts'
import { undoInOwnThread } from './settle.ts'

async function withUncounted(context: Context): Promise<Context> {
  const isOpen = context.thread.subject?.review !== undefined && hasUncountedPart(await threadReview(context))
  return isOpen ? { ...context, uncounted: "a part that isn't counted yet" } : context
}

async function runWithBudgets(subcommand: Subcommand, call: Call, context: Context): Promise<Reply> {
  const run = (each: Context): Promise<Reply> => subcommand.call(call.raw, each)
  // If one subcommand calls another, the outer one says what's left out.
  if (context.budgets) return run(context)
  if (subcommand.changes) return withUnloggedBalances(call, context, run)
  if (call.form === 'gate') return run(await withUncounted(await proposals.withProposals(context)))
  return statesBudget(call) ? withUnloggedBudgets(call, await withUncounted(context), run) : run(context)
}

async function runInChannel(subcommand: Subcommand, given: Call, context: Context): Promise<Reply> {
  const run = (call: Call, each: Context): Promise<Reply> => runWithBudgets(subcommand, call, each)
  if (given.form === 'undo-lines') return undoInOwnThread(given, context, (each) => run(given, each))
  const call = asksAboutReview(given) ? await withMeantIncident(given, context) : given
  const key = referredKey(call.raw.incident)
  if (key === undefined) return run(call, context)
  if (key === context.thread.subject?.review)
    return run({ ...call, raw: defined({ ...call.raw, incident: undefined }) }, context)
  if (asksAboutReview(call)) return askElsewhere(call, await findListed(key, context), context, run)
  throw new Refusal('not-here', "That review isn't logged, so I can only do that in its own thread.", '/slo incidents')
}

export function withChannelReviews<T extends Command['subcommands']>(subcommands: T): T {
  const wrapped = Object.entries(subcommands).map(([form, subcommand]): [string, Subcommand] => [
    form,
    { ...subcommand, call: (raw, context) => runInChannel(subcommand, { command: 'slo', form, raw } as Call, context) },
  ])
  return Object.fromEntries(wrapped) as T
}
