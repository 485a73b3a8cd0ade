// The outages and entries that a language model is shown and returns, and the messages that they rest on.

import type { SomeFields } from '../../../store/incident-fields.ts'
import type { Figures } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import type { Item, SuggestedEntry } from './message-items.ts'

/** A message, or a part of one, as a reading gets it. */
export interface Said extends Item {
  readonly isToNines?: boolean
  /** It's from a guest or another company, or it was forwarded. */
  readonly isForeign?: boolean
  /** What a member wrote in that message themselves, without quotes and code. */
  readonly ownWords?: string
  /** Its channel and thread, if the reading has several. */
  readonly room?: string
  /** The channel and the thread in which a watch has found it. */
  readonly in?: { readonly source: string; readonly thread: string }
  /** It's from a thread that has nothing new. */
  readonly isContext?: boolean
  /** The id of the outage whose card or question it stands below, and what Nines last asked there. */
  readonly question?: string | undefined
  readonly answers?: string | undefined
}

/** One figure of an outage. A time and a length are in ms, and an impact is in percent. */
export interface Value {
  readonly kind: 'time' | 'length' | 'share'
  readonly amount: number
}

/** What one incident did to one SLO. */
export interface ReadOutage extends Figures, SomeFields {
  readonly id: string
  /** The name of its SLO. Empty if that's unclear. */
  readonly slo: string
  /** What failed, if that has no saved SLO, and the objective that people gave for it. */
  readonly service?: string | undefined
  readonly target?: number | undefined
  readonly window?: string | undefined
  /** The id of the outage that the same incident caused on another SLO. */
  readonly with?: string | undefined
  readonly isWithdrawn?: boolean | undefined
  readonly title?: string | undefined
  /** The watched messages beside its own that the title has a word from. */
  readonly titleSources?: readonly Said[] | undefined
  readonly detected?: Ms | undefined
  /** For the model: who set its figures, and when. */
  readonly remark?: string | undefined
  /** The messages that it rests on. The record's own items have none. */
  readonly sources: readonly Said[]
  /** The values that a member has put into words which only the model can read. */
  readonly inWords?: readonly Value[] | undefined
  /** The phases as the model gave them, if a time failed its check. They only tell which outage it meant. */
  readonly unchecked?: Figures['phases'] | undefined
  /** It only holds by the words of a guest, another company or a forward. */
  readonly isForeign?: boolean
  /** The model gave a time, or an SLO, that couldn't be used. That's no sign that the talk lacks it. */
  readonly hasLostTime?: boolean | undefined
  readonly hasLostSlo?: true | undefined
  /** The id of the withdrawn outage whose place it takes, on another SLO. */
  readonly movesFrom?: string | undefined
}

export interface ReadEntry extends SuggestedEntry {
  readonly id: string
  /** The id of its outage. Empty for the thread's own review. */
  readonly outage: string
  readonly isDropped?: boolean
  readonly sources: readonly Said[]
}

/** What a reply below a card or a question can say, besides figures. */
export const REPLY_KINDS = [
  'planned',
  'nothing-failed',
  'exclude',
  'include',
  'not-us',
  'count',
  'unknown',
  'override',
  'yes',
  'no',
] as const

export interface ReadReply {
  readonly message: Said
  readonly says: (typeof REPLY_KINDS)[number]
}

/** People have said that an outage repeats an earlier one. */
export interface ReadRepeat extends Pick<ReadEntry, 'outage' | 'sources'> {
  /** Its id, or the number that people gave. */
  readonly earlier: string | number
}

/** A team's record as the model sees it, or the items of it that a reading has changed. */
export interface Findings {
  /** The id of the outage that the asker's thread is about. */
  readonly about?: string | undefined
  /** The oldest first. */
  readonly outages: readonly ReadOutage[]
  readonly entries: readonly ReadEntry[]
  readonly replies?: readonly ReadReply[]
  readonly repeats?: readonly ReadRepeat[]
}

/** Replaces the items that have changed, and adds the new ones. */
export function withFindings<T extends Findings>(all: T, changed: Findings): T {
  const merge = <I extends { id: string }>(a: readonly I[], b: readonly I[]): I[] => [
    ...new Map([...a, ...b].map((each) => [each.id, each])).values(),
  ]
  const about = changed.about ?? all.about
  const replies = [...(all.replies ?? []), ...(changed.replies ?? [])]
  return {
    ...all,
    about,
    replies,
    repeats: [...(all.repeats ?? []), ...(changed.repeats ?? [])],
    outages: merge(all.outages, changed.outages),
    entries: merge(all.entries, changed.entries),
  }
}

export const lastSourceAt = ({ sources }: Pick<ReadOutage, 'sources'>): Ms =>
  Math.max(0, ...sources.flatMap(({ at, editedAt = at, isToNines }) => (isToNines ? [] : editedAt)))
