// The messages, outages and entries that a language model is shown and returns, and whether two accounts are of the same outage.

import type { ThreadMessage } from '../../../core/platform/history.ts'
import { lacksLength, spellOf } from '../../../features/record/size.ts'
import { distinctRows } from '../../../lib/lists.ts'
import type { SomeFields } from '../../../store/incident-fields.ts'
import type { Entry, EntryKind, Figures, Phase, TimedPhase } from '../../../store/record.ts'
import type { Flag, Ms } from '../../../store/schema.ts'
import { dateOf, MINUTE_MS } from '../../../values/time.ts'

/** The most characters of one piece of a message, of a line of the record, and of all that a request has besides its instructions. */
export const FOR_MODEL = { item: 900, line: 200, request: 60_000 }
/** How many days of outages the model is shown. */
export const RECORD_DAYS = 45
export const MOST_EARLIER = 40

/** A message, or a part of one, as a reading gets it. */
export interface MessageItem extends ThreadMessage {
  /** It's the start of a pasted log. */
  readonly isLog?: true
  /** All of an app's message, of which `text` has the gist. */
  readonly body?: string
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
  /** The id of the outage whose card or question it stands below. */
  readonly answers?: string | undefined
}

export interface Messages {
  /** They're only there for context. */
  readonly earlier: readonly MessageItem[]
  readonly fresh: readonly MessageItem[]
}

/** The text of all messages that a reading may show the model. */
export const wordsOf = ({ earlier, fresh }: Messages): string =>
  [...earlier.slice(-MOST_EARLIER), ...fresh].map(({ text, body = text }) => body).join('\n')

export const lastEditedAt = ({ at, editedAt = at }: ThreadMessage): Ms => editedAt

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
  readonly titleSources?: readonly MessageItem[] | undefined
  readonly detected?: Ms | undefined
  /** For the model: who set its figures, and when. */
  readonly remark?: string | undefined
  /** The messages that it rests on. The record's own items have none. */
  readonly sources: readonly MessageItem[]
  /** The values that a member has put into words which only the model can read. */
  readonly inWords?: readonly Value[] | undefined
  /** The phases as the model gave them, if a time failed its check. They only tell which outage it meant. */
  readonly unchecked?: Figures['phases'] | undefined
  /** It only holds by the words of a guest, another company or a forward. */
  readonly isForeign?: boolean
  /** The model gave a time, or an SLO, that couldn't be used. That's no sign that the messages lack it. */
  readonly hasLostTime?: boolean | undefined
  readonly hasLostSlo?: true | undefined
  /** The id of the withdrawn outage whose place it takes, on another SLO. */
  readonly movesFrom?: string | undefined
}

export interface ReadEntry extends ThreadMessage {
  readonly kind: EntryKind
  /** For a timeline entry, this is the time that the text names, or else the time when the message was written. */
  readonly happenedAt: Ms | null
  /** True if the text doesn't name `happenedAt`, so the model worked it out. */
  readonly isInferred?: boolean | undefined
  readonly action?: Partial<Pick<Entry, 'owner' | 'due' | 'ticket'>> & { readonly done: Flag }
  /** A language model has worded it, so it's no quote of its author. */
  readonly isWorded?: boolean
  readonly id: string
  /** The id of its outage. Empty for the thread's own review. */
  readonly outage: string
  readonly isDropped?: boolean
  readonly sources: readonly MessageItem[]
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
  readonly message: MessageItem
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
export const withFindings = <T extends Findings>(all: T, changed: Findings): T => ({
  ...all,
  about: changed.about ?? all.about,
  replies: [...(all.replies ?? []), ...(changed.replies ?? [])],
  repeats: [...(all.repeats ?? []), ...(changed.repeats ?? [])],
  outages: distinctRows([...all.outages, ...changed.outages]),
  entries: distinctRows([...all.entries, ...changed.entries]),
})

/** When the last of an outage's messages was written or edited, apart from those to Nines. */
export const lastSourceAt = ({ sources }: Pick<ReadOutage, 'sources'>): Ms =>
  Math.max(0, ...sources.flatMap(({ at, editedAt = at, isToNines }) => (isToNines ? [] : editedAt)))

/** An outage whose end nobody has stated mustn't swallow the next one, so it only covers this long after its last sign. */
const WITHOUT_END_MS = 30 * MINUTE_MS
/** Two lengths on one day are the same outage's if the shorter is at least this part of the longer. */
const SAME_LENGTH = 0.8

/** A phase's end, or half an hour after its last sign of trouble if nobody has stated one. */
const coveredUntil = ({ end, ending }: TimedPhase): Ms => (ending === 'known' ? end : end + WITHOUT_END_MS)

const areOnOneDay = (one: Phase, other: Phase, zone: string): boolean =>
  dateOf(spellOf(one).from, zone).equals(dateOf(spellOf(other).from, zone))

/** Whether two phases are close enough for one to correct the other. A single moment may only be the time of its report, so its day is enough. */
function mayTouch(one: Phase, other: Phase, zone: string): boolean {
  if (one.kind === 'untimed' || other.kind === 'untimed') return areOnOneDay(one, other, zone)
  const hasMoment = one.start === one.end || other.start === other.end
  return (
    (one.start <= coveredUntil(other) && other.start <= coveredUntil(one)) ||
    (hasMoment && areOnOneDay(one, other, zone))
  )
}

/** Whether two phases overlap. If one has no time of day, they need the same day, and much the same length if both have one. */
function isSamePhase(one: Phase, other: Phase, zone: string): boolean {
  if (one.kind === 'timed' && other.kind === 'timed')
    return one.start === other.start || (one.start < coveredUntil(other) && other.start < coveredUntil(one))
  const lengths = [one, other].map(spellOf).map(({ from, to }) => to - from)
  const shorter = Math.min(...lengths)
  return areOnOneDay(one, other, zone) && (shorter === 0 || shorter >= SAME_LENGTH * Math.max(...lengths))
}

/** Whether two outages have a phase in common, which makes them the same. */
export const sharePhase = (ones: readonly Phase[], others: readonly Phase[], zone: string): boolean =>
  ones.some((one) => others.some((other) => isSamePhase(one, other, zone)))

/** Whether two outages are on the same SLO, or the SLO of one is unknown. */
export const mayShareSlo = (one: ReadOutage, other: ReadOutage): boolean =>
  one.slo === other.slo || !one.slo || !other.slo

export const hasOnlyDay = ({ phases }: ReadOutage): boolean =>
  phases[0]?.kind === 'untimed' && lacksLength({ phases })

/**
 * Whether a finding with an outage's id may be a second outage just as well as a correction.
 * @param toldAt when people told of the known one
 */
export function mayBeAnother(finding: ReadOutage, known: ReadOutage, toldAt: Ms, zone: string): boolean {
  if (finding.isWithdrawn || known.isWithdrawn) return false
  const hasLostItsTime = finding.hasLostTime && hasOnlyDay(finding) && !hasOnlyDay(known)
  const [first] = finding.phases
  const beginsLongAfter = lacksLength(known) && first?.kind === 'timed' && first.start > toldAt + WITHOUT_END_MS
  const differsInSloAndTime = !mayShareSlo(finding, known) && minutesOf(finding) !== minutesOf(known)
  if (hasLostItsTime || beginsLongAfter || differsInSloAndTime) return true
  return !finding.phases.some((one) => known.phases.some((other) => mayTouch(one, other, zone)))
}

/** The starts and ends of an outage's phases in whole minutes, as a text for comparing. */
const minutesOf = ({ phases }: ReadOutage): string =>
  `${phases.map(spellOf).flatMap(({ from, to }) => [from, to].map((at) => Math.floor(at / MINUTE_MS)))}`
