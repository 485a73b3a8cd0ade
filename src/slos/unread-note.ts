// Says under a budget or a list that some talk wasn't read.

import { caveat, withParts } from '../core/parts.ts'
import type { Reply } from '../core/reply.ts'
import type { Reader } from '../record/reader.ts'
import type { Hold } from '../store/record.ts'
import type { SloRow } from '../store/schema.ts'

/** The stored Holds that haven't lapsed, and those for watched talk that is unread. */
export async function loadHolds({ queries, workspace, now }: Reader): Promise<Hold[]> {
  return (await Promise.all([queries.holds(workspace, now), queries.unreadHolds(workspace, now)])).flat()
}

export async function withUnreadNote(reply: Reply, slos: readonly SloRow[], reader: Reader): Promise<Reply> {
  const isMeant = ({ reason, onlyIn, place }: Hold): boolean =>
    reason === 'unread' && [null, reader.viewer.thread].includes(onlyIn) && slos.some((slo) => slo.place === place)
  const hasUnread = (await loadHolds(reader)).some(isMeant)
  return hasUnread ? withParts(reply, caveat("There's talk that I couldn't read, so an outage may be missing.")) : reply
}
