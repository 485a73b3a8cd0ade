// What differs between the places where messages are read: a thread that asks, a watched channel, or a transcript.

import type { Affected } from '../../features/incidents/log/affected.ts'
import type { Entry, Figures, Origin, Review } from '../../store/record.ts'
import type { SloRow } from '../../store/schema.ts'
import type { Clock } from '../../values/types.ts'
import type { Reach } from './entry-reach.ts'
import type { RelevantRecord } from './load-record.ts'
import type { ReadOutage, Said } from './reading/items.ts'

export interface Setting {
  readonly record: RelevantRecord
  readonly clock: Clock
  /** Whether no reading has had this message before. What only rests on others changes nothing that is stored. */
  isFresh(message: Said): boolean
  /** Whether it was said to Nines. */
  isDirect(message: Said): boolean
  /** Whether words that rest on these messages may be stored. */
  keepsWords(words: string, sources: readonly Said[]): boolean
  /** What these messages may do to an entry that a reading wrote. */
  reach(entry: Entry): Reach
  /** Where an outage was reported. One whose SLO is unclear counts in each of these. */
  originsOf(slo: SloRow | undefined, sources: readonly Said[]): readonly Origin[]
  /** The review that a new outage joins, or else the key and the beginning of a new one. Undefined is the thread's. */
  reviewOf(outage: ReadOutage, figures: Figures, on: Affected): Story
}

export interface Story {
  readonly review: string | undefined
  readonly begins?: Partial<Review>
}
