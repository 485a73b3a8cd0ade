// Decides which calls of /slo read other teams' shared reviews. All others never get them, whoever makes the call, and are told where to go.

import type { Call } from '../../../declarations/call.ts'
import { hasTrait } from '../../../declarations/command.ts'
import type { Context } from '../../../declarations/context.ts'
import { Refusal } from '../../../declarations/refusal.ts'
import type { Reply } from '../../../declarations/reply.ts'
import { hasUsedOtherThan } from '../../../store/turn-reads.ts'
import { findName, placeOf } from '../../../values/slo-names.ts'
import { loadSlos } from '../../slo/command-context.ts'
import { loadChannelList } from '../../slo/pending/channel-list.ts'
import { isSharedReview, referredKey } from '../../slo/pending/impact.ts'
import { withJointReviews, withoutSharedReviews, withSharedReviews } from '../../slo/sharing.ts'
import { findActions } from '../actions/find-action.ts'
import { loadOtherSlos } from '../actions/origin.ts'

/** A channel with SLOs means its own, unless the call or its thread says otherwise. A search is of all. */
async function meansOtherTeams(call: Call, context: Context): Promise<boolean> {
  const { asker, commands, thread, meansAllTeams } = context
  const { name, incident } = call.raw
  if (meansAllTeams || hasTrait(commands, call, 'findsSimilar') || referredKey(incident)) return true
  const slos = await loadSlos(context)
  const isOfThread = incident !== 'all' && !hasTrait(commands, call, 'ignoresReview')
  const named = name ?? (isOfThread && thread.subject?.slo)
  const meant = named && findName(named, slos)
  return meant ? meant.place !== placeOf(asker) : slos.every(({ place }) => place !== placeOf(asker))
}

export async function runWithSharing(
  call: Call,
  asked: Context,
  run: (context: Context) => Promise<Reply>,
): Promise<Reply> {
  const context = call.raw.teams ? { ...asked, meansAllTeams: true } : asked
  const reads = hasTrait(context.commands, call, 'readsShared') && !context.store.isEmpty?.()
  if (!reads) return run(withoutSharedReviews(context))
  const isOfOthers = await meansOtherTeams(call, context)
  const reader = await (isOfOthers ? withSharedReviews(context) : withJointReviews(context))
  const reply = await run(reader)
  // Sharing may end, so no copy is kept for the language model. A joint outage's lines can be read without using the other SLO.
  const mayQuoteOthers = reader.asker.sharing && (!isOfOthers || hasUsedOtherThan(placeOf(asked.asker)))
  return mayQuoteOthers ? { ...reply, hasOtherReviews: true } : reply
}

const changeItThere = (slo: string | undefined): Refusal =>
  new Refusal(
    'not-here',
    `That's in another team's review, so I've changed nothing. Tell me in ${slo ? `the channel of ${slo}` : 'their channel'}.`,
  )

/** Refuses a change to an unconfirmed review that can be read here, but is another team's. */
export async function checkNotSharedReview(key: string, context: Context): Promise<void> {
  const listed = await loadChannelList(await withSharedReviews(context))
  const shared = listed.find((each) => each.review === key && isSharedReview(each))
  if (shared) throw changeItThere(shared.name)
}

/** The refusal for a change to an action that isn't this channel's, if a shared review has one of that name. */
export async function sharedActionRefusal(name: string, context: Context): Promise<Refusal | undefined> {
  const reader = await withSharedReviews(context)
  if (!reader.asker.sharing) return undefined
  const { actions, isWhole } = await findActions(name, reader)
  const [action, other] = actions
  if (!action || !isWhole || action.place === placeOf(context.asker)) return undefined
  return changeItThere(other ? undefined : (await loadOtherSlos(actions, reader)).get(action))
}
