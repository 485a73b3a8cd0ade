// Lets the subcommands of /slo see the channel's unlogged reviews, whether a person or a model calls them.

import { type Call, defined } from '../../../declarations/call.ts'
import type { Command, Subcommand } from '../../../declarations/command.ts'
import type { Context } from '../../../declarations/context.ts'
import { Refusal } from '../../../declarations/refusal.ts'
import { compact, type Reply } from '../../../declarations/reply.ts'
import { mentionsIn } from '../../../values/slo-names.ts'
import { placeKey, withStore } from '../../slo/command-context.ts'
import type { OpenPart } from '../../slo/open-parts.ts'
import { partsOfCopy, partsOfReview } from '../facts/open-parts.ts'
import { partsOfCorrections } from '../offers/open-corrections.ts'
import { counts, proposals } from '../offers/proposals.ts'
import { findListed, referredKey } from '../record/channel.ts'
import { loadReview } from '../record/load.ts'
import { askElsewhere, asksAboutReview, withMeantIncident } from './ask.ts'
import { isVerdict, statesBudget, withUnloggedBalances, withUnloggedBudgets } from './budgets.ts'
import { undoInOwnThread } from './settle.ts'

/** A direct chat leaves no traces, so a verdict that goes by the record would miss what it has told. */
async function findToldParts(context: Context): Promise<OpenPart[]> {
  if (!context.asker.direct || context.isInWords) return []
  const key = { ...placeKey(context.asker), review: context.thread.subject?.review ?? '' }
  const listed = await withStore(context, ({ channelReviews }) => channelReviews.find(key))
  // "Don't count it" wasn't said of what still waits for a yes.
  return partsOfCopy(await proposals.withProposals(context), ({ proposed }) => !!proposed || listed?.isCounted !== 0)
}

async function findOldParts(context: Context): Promise<OpenPart[]> {
  const { thread } = context
  const waiting = thread.waiting?.filter((each) => each.proposal && !counts(each, context))
  return waiting?.[0] ? partsOfCorrections({ ...context, thread: { ...thread, waiting } }) : []
}

async function findOwnParts({ form, raw }: Call, context: Context): Promise<OpenPart[]> {
  const { thread, exchange } = context
  if (thread.subject?.review === undefined) return []
  // A correction that waits would hide the stored facts, and their doubts with them.
  const review = await loadReview({ ...thread.subject, corrected: undefined }, context)
  const parts = await partsOfReview(review, context)
  const isNamed = raw.name ?? mentionsIn(exchange?.message ?? '', compact([review.slo]))[0]
  if (form !== 'measure' || isNamed) return parts
  // The verdict is on all of the review's services, and one without times has no figure of its own.
  return parts.map((part) => (part.during ? { what: part.what } : part))
}

async function withOpenParts(call: Call, context: Context): Promise<Context> {
  const found = await Promise.all([findOwnParts(call, context), findToldParts(context), findOldParts(context)])
  return { ...context, openParts: [...found.flat(), ...(context.openParts ?? [])] }
}

async function runWithBudgets(subcommand: Subcommand, call: Call, context: Context): Promise<Reply> {
  const run = (each: Context): Promise<Reply> => subcommand.call(call.raw, each)
  // If one subcommand calls another, the outer one says what's left out.
  if (context.budgets) return run(context)
  if (subcommand.changes) return withUnloggedBalances(call, context, run)
  const known = isVerdict(call) ? await withOpenParts(call, context) : context
  return statesBudget(call) ? withUnloggedBudgets(call, known, run) : run(known)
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
