// Says under a budget or a list that an outage may be missing: some messages weren't read.

import { caveat, type Reply, withParts } from '../../core/reply.ts'
import type { Hold } from '../../store/record.ts'
import type { SloRow } from '../../store/schema.ts'
import { countsOn } from '../record/counts-on.ts'
import { loadUnreadHolds } from '../record/holds.ts'
import type { Reader } from '../record/reader.ts'

/** The stored Holds that haven't lapsed, and those for watched messages that are unread. */
export async function loadHolds(reader: Reader): Promise<Hold[]> {
  const { queries, workspace, now } = reader
  return (await Promise.all([queries.holds(workspace, now), loadUnreadHolds(reader)])).flat()
}

const UNREAD = "There are messages that I couldn't read, so an outage may be missing."

export async function withUnreadNote(reply: Reply, slos: readonly SloRow[], reader: Reader): Promise<Reply> {
  const isMeant = (hold: Hold): boolean => slos.some((slo) => countsOn(hold, slo, reader))
  const holds = (await loadHolds(reader)).filter(isMeant)
  return holds.some(({ reason }) => reason === 'unread') ? withParts(reply, caveat(UNREAD)) : reply
}
