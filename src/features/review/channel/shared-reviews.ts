// Decides which calls of /slo read other teams' shared reviews. All others never get them, whoever makes the call.

import type { Call } from '../../../declarations/call.ts'
import { hasTrait } from '../../../declarations/command.ts'
import type { Context } from '../../../declarations/context.ts'
import type { Reply } from '../../../declarations/reply.ts'
import { hasUsedOtherThan } from '../../../store/turn-reads.ts'
import { findName, placeOf } from '../../../values/slo-names.ts'
import { loadSlos } from '../../slo/command-context.ts'
import { referredKey } from '../../slo/pending/impact.ts'
import { withoutSharedReviews, withSharedReviews } from '../../slo/sharing.ts'

/** A channel with SLOs means its own, unless the call or its thread says otherwise. A search is of all. */
async function meansOtherTeams(call: Call, context: Context): Promise<boolean> {
  const { asker, commands, thread, meansAllTeams } = context
  const { name, incident } = call.raw
  if (meansAllTeams || hasTrait(commands, call, 'findsSimilar') || referredKey(incident)) return true
  const slos = await loadSlos(context)
  const isOfThread = incident !== 'all' && !hasTrait(commands, call, 'ignoresReview')
  const meant = findName(name ?? ((isOfThread && thread.subject?.slo) || ''), slos)
  return meant ? meant.place !== placeOf(asker) : slos.every(({ place }) => place !== placeOf(asker))
}

export async function runWithSharing(
  call: Call,
  asked: Context,
  run: (context: Context) => Promise<Reply>,
): Promise<Reply> {
  const context = call.raw.teams ? { ...asked, meansAllTeams: true } : asked
  const reads = hasTrait(context.commands, call, 'readsShared') && !context.store.isEmpty?.()
  if (!reads || !(await meansOtherTeams(call, context))) return run(withoutSharedReviews(context))
  const reader = await withSharedReviews(context)
  const reply = await run(reader)
  // Sharing may end, so no copy is kept for the language model.
  return reader.asker.sharing && hasUsedOtherThan(placeOf(asked.asker)) ? { ...reply, hasOtherReviews: true } : reply
}
