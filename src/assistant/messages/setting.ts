// What differs between the places where messages are read: a thread that asks, a watched channel, or a transcript.

import { hasReadersOfHere, isWrittenHere, mayWriteEntry, reachesOthers } from '../../features/record/permissions.ts'
import type { Reader } from '../../features/record/reader.ts'
import { changed } from '../../features/record/rows.ts'
import type { Entry, Figures, Origin, Review } from '../../store/record.ts'
import type { SloRow } from '../../store/schema.ts'
import type { Clock } from '../../values/types.ts'
import type { RelevantRecord } from './load-record.ts'
import type { MessageItem, ReadOutage } from './reading/items.ts'

export interface Setting {
  readonly record: RelevantRecord
  readonly clock: Clock
  /** Whether no reading has had this message before. What only rests on others changes nothing that is stored. */
  isFresh(message: MessageItem): boolean
  /** Whether it was said to Nines. */
  isDirect(message: MessageItem): boolean
  /** Whether words that rest on these messages may be stored. */
  keepsWords(words: string, sources: readonly MessageItem[]): boolean
  /** What these messages may do to an entry that a reading wrote. */
  reach(entry: Entry): Reach
  /** Where an outage was reported. Undefined if it can't count anywhere. */
  originOf(slo: SloRow | undefined, sources: readonly MessageItem[]): Origin | undefined
  /** The review that a new outage joins, or else the key and the beginning of a new one. Undefined is the thread's. */
  reviewOf(outage: ReadOutage, figures: Figures): TargetReview
}

/** The review that a finding goes to, with the fields that it begins with if it's new. */
export interface TargetReview {
  readonly review: string | undefined
  readonly begins?: Partial<Review>
}

/** Words stay where they're written. So another channel's entry isn't reworded, but gives way to a new one. */
export type Reach = 'reword' | 'replace' | 'none'

/** Whether messages in the reader's channel may reword an entry, replace it with a new one, or have to leave it alone. */
export function reachOn(entry: Entry, { incidents }: RelevantRecord, reader: Reader): Reach {
  if (reachesOthers(changed('line', entry, { isRemoved: true }), reader)) return 'none'
  if (isWrittenHere(entry, reader)) return 'reword'
  const ofReview = incidents.filter(({ review }) => review === entry.review)
  // An action keeps its number and its reminders.
  const mayGiveWay =
    entry.kind !== 'action' && hasReadersOfHere(entry, reader) && mayWriteEntry(entry, reader, ofReview)
  return mayGiveWay ? 'replace' : 'none'
}
