// Finds the outage for **Add to review** in a thread that only a watch has read, and that therefore points at no review.

import type { Call } from '../../../declarations/call.ts'
import type { Context } from '../../../declarations/context.ts'
import { isMember } from '../../slo/command-context.ts'
import { loadChannelList } from '../../slo/pending/channel-list.ts'
import { hasReview, type UnloggedOutage } from '../../slo/pending/impact.ts'
import { hasOwnReview } from '../record/find.ts'

/** **Add** on a card makes the same call, but names its review. */
export const addsMessage = ({ form, raw }: Call): boolean => form === 'added' && raw.review === undefined

export async function findWatchedHere(call: Call, context: Context): Promise<UnloggedOutage | undefined> {
  const { asker } = context
  if (!addsMessage(call) || call.raw.incident || hasOwnReview(context) || !(await isMember(asker))) return undefined
  const listed = await loadChannelList(context)
  return listed.find((each) => each.watched && hasReview(each) && each.thread === asker.conversation?.id)
}
