// Plans a change again if somebody else's was saved first, on this replica or another. So neither is lost, and no outage is added twice.

import { Refusal } from '../../lib/refusal.ts'
import type { AuditEntry, BadNews, Edit, Entry, Incident } from '../../store/record.ts'
import type { Reader } from './reader.ts'
import { mayOverlap } from './size.ts'

/** Nothing was saved, because the record has changed since it was read. */
export class LostRace extends Refusal {
  constructor(message: string) {
    super('changed-since', message)
  }
}

const mayBeSame = (one: Incident, other: Incident): boolean =>
  (one.slo === other.slo || one.slo === null || other.slo === null) && mayOverlap(one, other)

/** Whether an edit adds a row that it might not have added, had it known of this entry. */
export function mayRepeat(edit: Edit, { kind, after: saved }: AuditEntry): boolean {
  if (edit.before || !edit.after || !saved || edit.kind !== kind) return false
  switch (edit.kind) {
    case 'incident':
      return mayBeSame(edit.after, saved as Incident)
    case 'news':
      return edit.after.incident === (saved as BadNews).incident
    case 'line':
      return edit.after.review === (saved as Entry).review
    default:
      return false
  }
}

/** Somebody wins each round, so this many can write at once. */
const MOST_TRIES = 10

/** Runs `work` until its change is saved. It has to read the record itself, and save with the reader that it gets. */
export async function untilSaved<R extends Reader, T>(reader: R, work: (reader: R) => Promise<T>): Promise<T> {
  for (let tries = 1; tries < MOST_TRIES; tries++) {
    const lastSeen = await reader.queries.lastChange(reader.workspace)
    try {
      return await work({ ...reader, lastSeen })
    } catch (error) {
      if (!(error instanceof LostRace)) throw error
    }
  }
  // The last try may repeat an outage, which is better than losing it.
  return work(reader)
}
