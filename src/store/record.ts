// The record of incidents as types. src/features/record/ reads and writes it.

import type { FieldValues } from './incident-fields.ts'
import type { InPlace, Ms, PolicyRow, SharingRow, SloRow, TrackerRow } from './schema.ts'

/** A kind's group decides where its entries are shown, edited and searched. The compiler asks for a new kind's labels and names. */
export const ENTRY_GROUPS = {
  /** Each of these has code of its own. Only its own thread may read an unsorted entry, whose kind nobody has picked. */
  special: ['timeline', 'impact', 'action', 'unsorted'],
  /** The most telling first. */
  causes: ['cause', 'trigger', 'factor'],
  /** What somebody took for the cause. It never counts as one. */
  suspects: ['guess', 'ruled-out'],
  /** What people did about the outage. What was tried didn't help, so it's never the fix. */
  remedies: ['tried', 'fix'],
  lessons: ['well', 'badly', 'lucky', 'lesson'],
  /** Who said one matters, and a later decision may reverse an earlier one. */
  notes: ['decision', 'note'],
  /** A review has one of each. They're rows too, so that each is changed, undone and logged like an entry. */
  fields: ['title', 'zone', 'detected', 'repeats', 'facts'],
} as const

export type EntryKind = (typeof ENTRY_GROUPS)[keyof typeof ENTRY_GROUPS][number]

/** A part of all users or requests, as a fraction such as '3/10'. */
export type Fraction = string

/** An impact that somebody has stated. */
export interface Impact {
  readonly value: Fraction
  readonly of?: 'users' | 'requests' | undefined
}

/** A stretch of an outage as people saw it. */
export interface TimedPhase {
  readonly kind: 'timed'
  readonly start: Ms
  /** Nobody has said when it began, so `start` is only when it was first reported. */
  readonly lacksStart?: true
  /** Its end if that's known, and otherwise the last sign of trouble. */
  readonly end: Ms
  /** `none` until somebody says that it's over, and `unknown` if they have, but nobody knows since when. */
  readonly ending: 'known' | 'unknown' | 'none'
  /** Set if an alert without a resolve keeps it running until then. */
  readonly firingUntil?: Ms
  /** Its impact. Null if nobody has stated it. */
  readonly share: Impact | null
}

/** It has no time of day, so it counts on its day and overlaps nothing. */
export interface UntimedPhase {
  readonly kind: 'untimed'
  /** Stands for its day: noon, or the time of its report if that's earlier. */
  readonly day: Ms
  /** Null if nobody has stated it. */
  readonly length: Ms | null
  /** Its impact. */
  readonly share: Impact | null
}

export type Phase = TimedPhase | UntimedPhase

/** The time that a count of failed events was taken over. */
export interface Counted {
  readonly from: Ms
  readonly to: Ms
}

/** What an outage did to a budget. */
export interface Figures {
  /** In order, and at least one. */
  readonly phases: readonly Phase[]
  /** How many events failed, if somebody counted. */
  readonly failed: number | null
  /** Set if the outage has outgrown that count. The rest of it is estimated from the traffic. Saving sets it. */
  readonly counted?: Counted | null | undefined
  readonly counts: 'yes' | 'planned' | 'excluded'
}

/** Where something was reported, which decides who sees it until it's logged. */
export interface Origin {
  /** The channel where it was reported. */
  readonly toldIn: string
  /** The conversation, or the private thread. */
  readonly thread: string | null
  /**
   * - `thread`: it's from a private thread, or a guest's from a private channel, and only counts there
   * - `place`: it only counts in its channel or direct chat
   * - `public`: it counts for everybody who sees its SLO
   * - `unknown`: the platform hasn't said yet which of those two it is
   */
  readonly audience: 'thread' | 'place' | 'public' | 'unknown'
  /** Who reported it: `model` if a reading wrote it, or `alert` if alerts did, and nobody has touched it since. */
  readonly toldBy: 'member' | 'guest' | 'model' | 'alert'
  /** The person who reported it. Empty for a reading, and once their data is deleted. */
  readonly author: string
  /** When it was reported. */
  readonly toldAt: Ms
}

/** One outage's story. Its title and its time of detection are entries, because each has readers of its own. */
export interface Review extends InPlace {
  readonly id: string
  /** The conversation where it began. */
  readonly thread: string | null
  /** Whether that conversation is a private thread. */
  readonly isPrivate: boolean
  /** Its times are shown in this zone. */
  readonly zone: string
  /** The address of its first message. */
  readonly link: string | null
}

/** What a review is measured against while it has no saved SLO. The fields are those of an SLO. */
export type Objective = Pick<SloRow, 'target' | 'window' | 'traffic'>

/** What an outage did to one SLO or service. Its `place` is its SLO's channel once it counts there, and until then where it was reported. */
export interface Incident extends InPlace, Figures, Origin, FieldValues {
  readonly id: string
  readonly review: string
  /** Counts the workspace's incidents, and is 0 until it's saved. Before 3.0, each channel counted its own. */
  readonly number: number
  /** The id of its SLO. With neither that nor a `service`, it may be on any SLO of its channel. */
  readonly slo: string | null
  /** The ids of the other teams' SLOs that it counts on until it has one, with spaces between. Saving sets it. */
  readonly mayBeOn?: string | null | undefined
  readonly service: string | null
  readonly objective: Objective | null
  readonly note: string
  /** The channel or private thread that wrote its note, or `WORKSPACE` once that's shared. Null if it goes with the figures. */
  readonly notedIn?: string | null | undefined
  /** A logged incident has an SLO, and exact figures. */
  readonly isLogged: boolean
  readonly isRemoved: boolean
  /** Set if a member has decided that it needs no postmortem. The log has who did, and why. */
  readonly postmortemWaiver?: 'waived' | null | undefined
  /** The review that took over its own when it was joined with another incident. Its documents are that review's now. */
  readonly joinedInto?: string | null | undefined
  /** Its start and its end, for queries. Saving sets them. */
  readonly startsAt: Ms
  readonly endsAt: Ms | null
  readonly expiresAt: Ms | null
  /** When to ask its thread about it. No change records this. */
  readonly remindAt: Ms | null
}

/** An unconfirmed outage that says an incident was worse than its figures. It has no number, and goes wherever that incident goes. */
export interface BadNews extends InPlace, Figures, Origin {
  readonly id: string
  readonly incident: string
}

/** An entry of a review: a cause, an action, an event and so on. Its `place` is the channel that wrote it. */
export interface Entry extends InPlace {
  readonly id: string
  readonly review: string
  /** The private thread that wrote it, or the thread of an unsorted note. Nobody else may read it. */
  readonly privateTo: string | null
  /** WORKSPACE once it's shared. Before 3.0, it could be shared with one channel. */
  readonly sharedWith: string | null
  readonly kind: EntryKind
  /** Counts the review's entries of this kind, and stays if others are dropped. 0 until it's saved. */
  readonly number: number
  readonly text: string
  /** Of an event or the detection, and of any entry that was reported during the outage. */
  readonly happenedAt: Ms | null
  readonly role: 'start' | 'detected' | 'responded' | 'cause' | 'end' | null
  readonly isDone: boolean
  /** Of an action: its owners, which `ownersOf` reads, its day as 'YYYY-MM-DD', and its ticket's key or address. */
  readonly owner: string | null
  readonly due: string | null
  readonly ticket: string | null
  /** Of a `repeats` entry: the id of the earlier incident. Null if somebody has said that there's none. */
  readonly repeats?: string | null | undefined
  /** Of an entry from a message: a mention or the name of who wrote that, and its address. */
  readonly author: string | null
  readonly link: string | null
  /** A language model chose its words. */
  readonly isWorded: boolean
  /** JSON of the messages that a reading took it from. entries.ts reads it. */
  readonly reading: string | null
  readonly setBy: string
  readonly addedAt: Ms
  readonly isRemoved: boolean
  readonly expiresAt: Ms | null
  /** The due day that its owner was last reminded of, with "+2" for the second week after it. No change records this. */
  readonly remindedOf: string | null
}

/** What went into a postmortem. Its words go if one of those is erased. */
export interface Sources {
  /** The ids of its entries. */
  readonly lines: readonly string[]
  readonly slos: readonly string[]
  /** Their versions. */
  readonly documents: readonly string[]
  /** Label values from Prometheus. */
  readonly hasSeries: boolean
  /** It was kept without one, so it doesn't go for want of one. */
  readonly hasNoIncident?: true
}

/** A review's postmortem as a model or a member has written it. Its `place` is the channel that wrote it, which keeps one, or several after a join. */
export interface Postmortem extends InPlace {
  readonly id: string
  readonly review: string
  /** The private thread that wrote it. */
  readonly privateTo: string | null
  /** WORKSPACE once it's shared. */
  readonly sharedWith?: string | null | undefined
  /** Markdown, with its mentions. */
  readonly text: string
  /** A language model wrote some of it, and had its channel's thread for that. */
  readonly isWorded: boolean
  readonly sources: Sources
  /** The review as the text knows it: what each incident and entry was called, and a digest of its values, by its id. */
  readonly basis: Readonly<Record<string, readonly [name: string, digest: string]>>
  /** The keys of the sentences that have a source's words, by an entry's id or a stored document's version. */
  readonly quotes: Readonly<Record<string, readonly string[]>>
  readonly setBy: string
  readonly writtenAt: Ms
}

/** Something that may tell of an outage, and wasn't read or saved. Its `place` is the channel whose deploys it holds. */
export interface Hold extends InPlace {
  readonly id: string
  /** Null if it may be about any SLO of the channel. */
  readonly slo: string | null
  /** Messages that couldn't be read, or a message that couldn't be saved. `unsettled` is never stored. */
  readonly reason: 'unread' | 'unsaved' | 'unsettled'
  /** Set if it only holds in this conversation. */
  readonly onlyIn: string | null
  /** The channel where it was reported, if that's another one. It can be answered there too. */
  readonly toldIn?: string | null | undefined
  /** Set until the platform says whether its channel is public. If it is, the Hold moves to its SLO's. */
  readonly audience?: 'unknown' | null | undefined
  readonly link: string | null
  readonly since: Ms
  readonly until: Ms
}

/** What was known of an incident when an override was made. */
export interface Known {
  readonly incident: string
  readonly from: Ms
  /** Both are null if it had no end. */
  readonly to: Ms | null
  readonly length: Ms | null
  /** Its impact. */
  readonly share: Fraction
  readonly failed: number | null
  readonly isTimed: boolean
  /** It had ended or gone quiet by then, so a later sign of trouble is a relapse. */
  readonly overBy?: Ms
}

/** A member's decision to open an SLO's gate for a while. It has that SLO's id and channel. */
export interface Override extends InPlace {
  readonly id: string
  readonly since: Ms
  readonly until: Ms
  readonly known: readonly Known[]
  /** Until when it passes each freeze that was in force then, by that one's id. */
  readonly passes?: Readonly<Record<string, Ms>> | null | undefined
  readonly person: string
  readonly reason: string
}

/** A No for a time. Its `place` is the channel that has ordered it. */
export interface Freeze extends InPlace {
  readonly id: string
  /** Null if it's for all teams. */
  readonly slo: string | null
  readonly since: Ms
  /** Null if it lasts until somebody ends it. */
  readonly until: Ms | null
  readonly person: string
  readonly reason: string
  /** Its channel has heard that it has begun. No change records this. */
  readonly isAnnounced: boolean
}

/** The rows that a change can write, by the kind of each. */
export interface Rows {
  readonly review: Review
  readonly incident: Incident
  readonly news: BadNews
  /** A review's entry. */
  readonly line: Entry
  readonly postmortem: Postmortem
  readonly hold: Hold
  readonly override: Override
  readonly freeze: Freeze
  readonly slo: SloRow
  readonly policy: PolicyRow
  readonly tracker: TrackerRow
  readonly sharing: SharingRow
  /** A channel or a private thread that has turned reminders off. */
  readonly muted: InPlace
}
export type RowKind = keyof Rows

/**
 * What somebody has asked to change about an incident. It may get cheaper by that without a question.
 * - `counts`: whether it was planned or is excluded
 * - `unknown`: whatever nobody has stated yet
 * - `running`: the end of a phase that is still failing, and whatever nobody has stated of that phase
 */
export type Named = 'start' | 'end' | 'share' | 'failed' | 'counts' | 'slo' | 'removal' | 'unknown' | 'running'

/** One row before and after a change. Null stands for no row. */
export type Edit<K extends RowKind = RowKind> = {
  readonly [P in K]: {
    readonly kind: P
    readonly before: Rows[P] | null
    readonly after: Rows[P] | null
    /** Only for an incident. It isn't logged. */
    readonly named?: readonly Named[]
  }
}[K]

/** What a whole change is. These are stored, so none may be renamed. */
export type Purpose =
  | 'import'
  | 'unimport'
  | 'reading'
  | 'alert'
  | 'alert-sign'
  | 'join'
  | 'join-reviews'
  | 'same'
  | 'planned-part'
  | 'last-sign'
  | 'share-lines'
  | 'waiver'
  | 'start-over'
  | 'delete-review'
  | 'own-channel'
  | 'other-channel'

/** A change that was saved. */
export interface Change {
  readonly id: string
  readonly edits: readonly Edit[]
  readonly reason: string
  readonly purpose: Purpose | null
  readonly isUndo: boolean
  /** A postmortem was published with it, for the first time. It may have no edits then. */
  readonly published?: { readonly review: string; readonly document: string } | undefined
  /** Set if it gives budget back, or takes such a change back. It has no edits while it waits for an approver, or if one has declined. */
  readonly decision?: Decision | undefined
}

/** What has become of a change that gives budget back. */
export interface Decision {
  readonly state: 'made' | 'waiting' | 'approved' | 'declined' | 'undone'
  readonly entries: readonly AuditEntry[]
  /** The channels that hear of it. */
  readonly places: readonly string[]
}

/** One edit as the audit log holds it. Its `place` is that of its row, and the entries of one change have the same `change`. */
export interface AuditEntry extends InPlace {
  /** Random, so that a button never reaches another change. */
  readonly change: string
  readonly nth: number
  /** Counts the workspace's changes. */
  readonly sequence: number
  /** It waits for a Yes, and hasn't been applied. */
  readonly isWaiting: boolean
  readonly at: Ms
  /** Empty once that person's data is deleted. */
  readonly person: string
  /** Its change gives budget back. If that waits, it's for an approver. */
  readonly isDecision: boolean
  /** Who has approved it, if it has waited for that. Empty once their data is deleted. */
  readonly approver: string | null
  /** The channel or private thread where the change was made. */
  readonly madeIn: string
  readonly act: string
  /** What the whole change was, if its edits don't tell, such as "import". */
  readonly purpose: Purpose | null
  readonly reason: string
  /** The change that it takes back. */
  readonly undoes: string | null
  /** Its SLO's id, its incident's id and that incident's number, as far as it has them. */
  readonly slo: string | null
  readonly incident: string | null
  readonly number: number | null
  /** The first id of the action whose progress it is. */
  readonly action: string | null
  /** A watch is no row of the record, so its entry only has an act and a purpose. */
  readonly kind: RowKind | 'watch'
  readonly before: Rows[RowKind] | null
  readonly after: Rows[RowKind] | null
}
