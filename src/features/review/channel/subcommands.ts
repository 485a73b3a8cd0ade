// Lets the subcommands of /slo see the channel's unlogged reviews, whether a person or a model calls them.

import { type Call, defined } from '../../../declarations/call.ts'
import type { Command, Subcommand } from '../../../declarations/command.ts'
import type { Context } from '../../../declarations/context.ts'
import { Refusal } from '../../../declarations/refusal.ts'
import type { Reply } from '../../../declarations/reply.ts'
import { clockOf } from '../../../values/asker-zone.ts'
import { findName } from '../../../values/slo-names.ts'
import { statusAsTold } from '../../slo/as-told.ts'
import { loadStatus } from '../../slo/budget-status.ts'
import { loadSlos, slosMeant } from '../../slo/command-context.ts'
import { statusWithIncidents } from '../../slo/cost.ts'
import { hasUncountedPart, incidentAtWorst } from '../facts/doubts.ts'
import { proposals } from '../offers/proposals.ts'
import { findListed, referredKey } from '../record/channel.ts'
import { threadReview } from '../record/load.ts'
import { askElsewhere, asksAboutReview, withMeantIncident } from './ask.ts'
import { statesBudget, withUnloggedBalances, withUnloggedBudgets } from './budgets.ts'
import { undoInOwnThread } from './settle.ts'

/** What the thread's review leaves open that could spend the budget, unless it's on another SLO than the one that is asked about. */
async function findOpenPart(name: string | undefined, context: Context): Promise<string | undefined> {
  const { subject } = context.thread
  if (subject?.review === undefined) return undefined
  const review = await threadReview(context)
  const [isPartial, worst] = [hasUncountedPart(review), incidentAtWorst(review)]
  if (!isPartial && !worst) return undefined
  const asked = name && review.slo && !subject.hasOthers && findName(name, await loadSlos(context))
  if (asked && asked.key !== review.slo?.key) return undefined
  if (isPartial) return "a part that isn't counted yet"
  if (worst?.endsAt === null) return "whether it's still down"
  if (!worst || !review.slo || review.slo.indicator) return undefined
  const status = statusWithIncidents(await loadStatus(review.slo, context, review.clock), [worst])
  return status.met ? undefined : 'how long the outage really was'
}

/** Whether a direct chat has told of enough to overspend a budget. A typed verdict goes by the record, and would say yes. */
async function isSpentAsTold({ form, raw }: Call, context: Context): Promise<boolean> {
  if (form !== 'deploy' || !context.asker.direct || context.isInWords) return false
  const [copy, slos, clock] = await Promise.all([
    proposals.withProposals(context),
    slosMeant(raw.name, context),
    clockOf(context),
  ])
  for (const slo of slos.filter(({ indicator }) => !indicator && copy.thread.subject))
    if (!(await statusAsTold(await loadStatus(slo, copy, clock), copy)).met) return true
  return false
}

async function withUncounted(call: Call, context: Context): Promise<Context> {
  const uncounted = await findOpenPart(call.raw.name ?? call.raw.slo, context)
  if (uncounted) return { ...context, uncounted }
  return (await isSpentAsTold(call, context))
    ? { ...context, uncounted: "what you've told me, which isn't logged" }
    : context
}

async function runWithBudgets(subcommand: Subcommand, call: Call, context: Context): Promise<Reply> {
  const run = (each: Context): Promise<Reply> => subcommand.call(call.raw, each)
  // If one subcommand calls another, the outer one says what's left out.
  if (context.budgets) return run(context)
  if (subcommand.changes) return withUnloggedBalances(call, context, run)
  if (call.form === 'gate') return run(await withUncounted(call, await proposals.withProposals(context)))
  return statesBudget(call) ? withUnloggedBudgets(call, await withUncounted(call, context), run) : run(context)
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
