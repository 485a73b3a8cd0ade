// **Don't count it**: a member lets their team's deploys pass over the watched talk that is unread so far. Later talk holds them again.

import { type Reply, text } from '../../core/reply.ts'
import { Refusal } from '../../lib/refusal.ts'
import type { Ms } from '../../store/schema.ts'
import { saveChange } from '../record/change.ts'
import { confirmation, type Turn } from '../record/confirmation.ts'
import { loadUnreadHolds, passedKey } from '../record/holds.ts'
import { added, deleted, newId } from '../record/rows.ts'
import { checkDecider } from '../slos/meant.ts'

/** @param until the last unread message that the button knew of */
export async function passUnread(until: Ms, turn: Turn): Promise<Reply> {
  await checkDecider(turn)
  const { workspace, viewer, store } = turn
  const unread = (await loadUnreadHolds(turn)).find(({ place }) => place === viewer.place)
  if (!unread) throw new Refusal('changed-since', 'Unread messages no longer block deploys.', '/slo deploy')
  if (unread.since > until)
    throw new Refusal(
      'changed-since',
      "People have written more since, so I've changed nothing. Ask again.",
      '/slo deploy',
    )
  // A stored Hold takes its place, so that lifting it is in the audit log and can be undone.
  const hold = { ...unread, id: newId(), slo: null }
  const summary = 'let deploys pass despite unread messages'
  await saveChange({ edits: [added('hold', hold)], summary }, turn)
  await store.claims.release(workspace, passedKey(viewer.place))
  await store.claims.claim(workspace, passedKey(viewer.place), unread.since)
  const change = await saveChange({ edits: [deleted('hold', hold)], summary }, turn)
  const blocks = [
    text("The messages that I haven't read so far no longer block this team's deploys. Later ones will again."),
  ]
  return confirmation(change, blocks, { type: 'watch', watching: [] } as Reply['answer'], turn)
}
