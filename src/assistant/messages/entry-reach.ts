// Decides what later messages may do to an entry that a reading wrote, by who reads each.

import { hasReadersOfHere, isWrittenHere, mayWriteEntry, reachesOthers } from '../../features/record/permissions.ts'
import type { Reader } from '../../features/record/reader.ts'
import { changed } from '../../features/record/rows.ts'
import type { Entry } from '../../store/record.ts'
import type { RelevantRecord } from './load-record.ts'

/** Words stay where they're written. So another channel's entry isn't reworded, but gives way to a new one. */
export type Reach = 'reword' | 'replace' | 'none'

export function reachOn(entry: Entry, { incidents }: RelevantRecord, reader: Reader): Reach {
  if (reachesOthers(changed('line', entry, { isRemoved: true }), reader)) return 'none'
  if (isWrittenHere(entry, reader)) return 'reword'
  const own = incidents.filter(({ review }) => review === entry.review)
  // An action keeps its number and its reminders.
  const mayGiveWay = entry.kind !== 'action' && hasReadersOfHere(entry, reader) && mayWriteEntry(entry, reader, own)
  return mayGiveWay ? 'replace' : 'none'
}
