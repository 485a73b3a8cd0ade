// The rows of the database as types. table.ts lists the tables, and record.ts has the rows of the record.
//
// They're the same in SQLite and PostgreSQL: times are milliseconds since the epoch, ids are text, and booleans are 1 and 0. Every row
// belongs to a workspace, which comes first in its primary key.

export type Engine = 'sqlite' | 'postgres'

/** Milliseconds since the epoch. */
export type Ms = number
export type Flag = 0 | 1

export const DAY_MS = 86_400_000

export interface InWorkspace {
  readonly workspace: string
}

export interface InPlace extends InWorkspace {
  readonly place: string
}

/** A row whose changes can be undone. */
export interface RevisedRow {
  readonly removed: Flag
  /** Counts the changes, so that two people who change it at once don't overwrite each other. */
  readonly revision: number
  /** JSON of what it was before each change, the oldest first. */
  readonly history: string
}

export interface PersonRow extends InWorkspace {
  readonly person: string
  readonly zone: string | null
  /** 1 for a person who has left the scoreboards. */
  readonly hidden: Flag
}

export interface ClaimRow extends InWorkspace {
  readonly key: string
  readonly at: Ms
}

export interface CallRow extends InWorkspace {
  readonly hash: string
  readonly text: string
  /** When it was last saved or looked up, to the day. */
  readonly at: Ms
}

/** What a thread remembers between messages. */
export interface ThreadRow extends InPlace {
  readonly thread: string
  /**
   * JSON of the whole `Thread` of core/thread.ts, despite the column's name. Besides numbers, names and people's ids, it can hold
   * people's words: calls that wait for an answer, the values in buttons and the names in an alert.
   */
  readonly question: string
  readonly at: Ms
}

/** A message to Nines and its public reply, which a language model gets with the thread's later messages. */
export interface KeptMessage extends InPlace {
  /** Where it was written: the channel, or a thread that is a place of its own. */
  readonly room: string
  readonly thread: string
  /** The platform's id of the message. */
  readonly id: string
  /** Its place in the thread, from 1. */
  readonly nth: number
  readonly person: string
  /** Empty for a button or a form. */
  readonly text: string
  /** Empty if nobody but its author saw it. */
  readonly reply: string
  /** Its author may write here, and it holds no paste or quote. Only such a message can steer a change without a press. */
  readonly isTrusted: Flag
  readonly at: Ms
}

export interface ReportRow extends InPlace {
  readonly id: string
  /** Who reported it; empty once that person had their data deleted. */
  readonly person: string
  /** The id of the entry or question. */
  readonly about: string
  readonly text: string
  readonly suggestion: string
  readonly at: Ms
}

/** An SLO of a channel, as it is now. */
export interface SloRow extends InPlace, RevisedRow {
  /** Unique in its workspace. It never changes, and every other row refers to the SLO by it. */
  readonly id: string
  /** The name without case and accents: `findName` compares by it. */
  readonly key: string
  /** Its key in its own channel, if it has another here because two teams use that one. It's never stored. */
  readonly plainKey?: string
  /** It's another channel's than the reader's. It's never stored. */
  readonly isOthers?: true
  /** As the team writes it. */
  readonly name: string
  /** What it's an objective of, as the team writes it, such as 'orders' for 'orders-availability'. That finds it too. */
  readonly service?: string | null | undefined
  /** Percent, such as '99.9'. */
  readonly target: string
  /** '30d' is rolling; 'month' and the like are of the calendar in `zone`. */
  readonly window: string
  readonly zone: string
  /** 0 if it follows its channel, -1 if it's private, 1 if other channels may read it, and 2 if they may log incidents on it too. */
  readonly shared: -1 | Flag | 2
  /** JSON of what measures it in Prometheus; null if it isn't connected. */
  readonly indicator?: string | null | undefined
  /** Such as '2000000 a day'. With it, the budget is in events. */
  readonly traffic?: string | null | undefined
  /** The keys that it had before it was renamed, one on each line. They still find it. */
  readonly formerKeys?: string | null | undefined
  /** JSON of a later `target`, and the time `since` which that applies. */
  readonly scheduled?: string | null | undefined
  /** JSON of its service hours, maintenance windows and holidays, which go by `zone`. Null if all time counts. */
  readonly schedule?: string | null | undefined
  /** Who changed it last; empty once that person had their data deleted. */
  readonly setBy: string
  /** Since when it has been like this. */
  readonly since: Ms
}

/** The message that shows a review in a channel. */
export interface ReviewCard extends InPlace {
  /** The key that its review had first. */
  readonly id: string
  /** The keys of its review and its incidents, each between line breaks. */
  readonly names: string
  /** The platform's id of the thread that it's posted in. Empty in the channel itself. */
  readonly room: string
  /** Set if that thread is private. */
  readonly privateTo?: string | null | undefined
  /** The id of its conversation. Null for a review that is run by commands. */
  readonly thread: string | null
  readonly zone: string
  /** JSON of the call that renders it, and of the times whose incidents that read. */
  readonly call: string
  /** The adapter's reference to the message. */
  readonly ref: string | null
  /** A hash of what the message shows, or a mark that it's to be posted again. */
  readonly shown: string | null
  /** JSON of who changed what last, and the call that takes it back. */
  readonly lastChange?: string | null | undefined
  /** Its own review has changed, so it's posted again if somebody has deleted it. */
  readonly isWanted?: Flag | null | undefined
  /** Counts the changes, so that one that comes while the message is edited isn't lost. */
  readonly revision: number
  /** From when any replica may bring the message up to date. Null if it is. */
  readonly dueAt: Ms | null
  /** Since when a replica has been at it. */
  readonly claimedAt: Ms | null
  /** When its review was last changed. */
  readonly at: Ms
}

/** A thread whose entries are kept from its channel until the platform has said whether it's private. */
export interface UncheckedThread extends InPlace {
  readonly thread: string
}

/** A channel's error budget policy. */
export interface PolicyRow extends InPlace {
  /** In the team's own words; null for the example policy. */
  readonly text: string | null
  /** The percentage of each budget that has to be left for a deploy. Without it, the words are only quoted. */
  readonly minimum: number | null
  readonly setBy: string
  /** The channel that has set it, if it's the workspace's. */
  readonly setIn?: string | null | undefined
  /** Only the workspace's has them. Their mentions, with spaces between. */
  readonly approvers?: string | null | undefined
}

export interface TrackerRow extends InPlace {
  /** Of its form for a new ticket. */
  readonly address: string
  readonly setBy: string
}

/** It reads what `person` could read in a public thread of the channel, unless it's for alerts. */
export interface TokenRow extends InPlace {
  readonly hash: string
  readonly person: string
  /** When it was made. */
  readonly at: Ms
  /** One for alerts only sends those. It's the channel's, so it doesn't depend on `person`. */
  readonly scope?: 'alerts' | null | undefined
  /** Of the latest alert that came with it and didn't count. The name is a stranger's text, which no model may get. */
  readonly ignoredAt?: Ms | null | undefined
  readonly ignoredFor?: IgnoredFor | null | undefined
  readonly ignoredName?: string | null | undefined
}

/** Why an alert didn't count. These are stored, so none may be renamed. */
export type IgnoredFor =
  'unnamed' | 'no-page' | 'unknown-slo' | 'data-source' | 'status' | 'time' | 'format' | 'truncated' | 'too-many'

/** One time that an alert has fired. It has none of the sender's words, and its `place` is its SLO's channel. */
export interface AlertRow extends InPlace {
  /** A digest of its SLO, its key and its start. */
  readonly id: string
  readonly slo: string
  /** A digest of the sender's id for it. */
  readonly key: string
  readonly startsAt: Ms
  /** Null until its resolve. A resolve that doesn't say when its alert began is a row that ends at its start. */
  readonly endsAt: Ms | null
  /** In hundredths of a percent. */
  readonly impact: number | null
  /** When it last arrived. */
  readonly at: Ms
  /** The id of the incident that it's a part of. */
  readonly outage: string | null
}

/** The schedule of a weekly post in a channel. */
export interface WeeklyRow extends InPlace {
  readonly kind: string
  /** Such as 'mon'. */
  readonly day: string
  /** Local time in `zone`, 'HH:MM'. */
  readonly time: string
  readonly zone: string
  readonly setBy: string
  /** When the next post is due; null after too many refusals. */
  readonly nextAt: Ms | null
  /** When the last post that may have gone out was due. 0 before the first. */
  readonly sentAt: Ms
  /** When the last post that certainly arrived was written. 0 before the first. */
  readonly coveredUntil: Ms
  /** Why the last post didn't go out. */
  readonly reason: string | null
  readonly failures: number
}

/** A term that a workspace has defined for itself. */
export interface TermRow extends InWorkspace {
  readonly key: string
  readonly title: string
  readonly text: string
  readonly setBy: string
  readonly at: Ms
}

/** The bot's credentials in a workspace: its own, or those of `owner`. */
export interface Installation extends InWorkspace {
  /** The workspace whose installation this one uses; null if it has its own. */
  readonly owner: string | null
  /** The id of the encryption key. */
  readonly keyId: string | null
  readonly sealed: string | null
  readonly updatedAt: Ms
}

export interface LeaseRow extends InWorkspace {
  readonly name: string
  readonly holder: string
  /** By the clock of the database. */
  readonly deadline: Ms
}

/** A workspace that has removed the app, and whose data is kept for some days in case it adds it again. */
export interface RemovalRow extends InWorkspace {
  /** The workspace whose installation it used, if any. */
  readonly owner: string | null
  readonly at: Ms
}

/** A file whose import waits for an answer. */
export interface UploadRow extends InPlace {
  readonly id: string
  readonly at: Ms
  readonly text: string
}

/** An uploaded file, or the postmortem of a published review. Its place is the channel that stored it. */
export interface DocumentRow extends InPlace {
  /** Short enough for a button. It stays the same when the text is replaced. */
  readonly id: string
  /** The private thread that stored it. */
  readonly privateTo: string | null
  /** 1 if the whole workspace may read it. */
  readonly isPublished: Flag
  /** The file's name. */
  readonly path: string
  readonly title: string
  /** 'YYYY-MM-DD'. */
  readonly date: string | null
  /** The address of the message that it came with. */
  readonly link: string | null
  /** Changes with the title and the text. */
  readonly digest: string
  /** The key of the review that it was published from or logged as. */
  readonly review: string | null
  /** The logged incident that it's about, by the channel of its SLO and its number there. */
  readonly incidentPlace: string | null
  readonly incident: number | null
  /** Who stored it; empty once that person had their data deleted. */
  readonly setBy: string
  readonly revision: number
  /** When its text was stored. */
  readonly at: Ms
  /** Markdown. */
  readonly text: string
  /** JSON of the version that it replaced, for Undo. */
  readonly replaced: string | null
}

/** What the platform last said of a channel. Direct chats and private threads have no row. */
export interface PlaceRow extends InPlace {
  readonly name: string
  /** `missing` if the platform can't find it, and `unknown` if it has never answered. */
  readonly visibility: 'public' | 'private' | 'missing' | 'unknown'
  readonly checkedAt: Ms
  /** It had no SLO when its watch began, so it's an incident channel whatever its name. */
  readonly isForIncidents: Flag
  /**
   * What it hasn't been told yet: it's closed since the `upgrade` to 3.0, has `closed` by turning private, or was `opened` by an admin. Or
   * 3.0.0 has `widened` its sharing of reviews to all that it stores.
   */
  readonly owedNotice: 'upgrade' | 'closed' | 'opened' | 'widened' | null
  /** When it went missing, if it was open until then. The event of its deletion may still be on its way. */
  readonly missedAt?: Ms | null | undefined
}

/** What a channel's members have chosen about who reads what. */
export interface SharingRow extends InPlace {
  /** Null if it's open while it's public. Only a private channel is `opened`. `upgraded` is closed since 3.0, by nobody's choice. */
  readonly state: 'closed' | 'upgraded' | 'opened' | null
  /** Answers that have more than its own may be posted although guests read along. */
  readonly answersGuests: Flag
}

export interface BreakdownRow extends InPlace {
  /** The SLO's id, and its selectors at the time. */
  readonly slo: string
  readonly indicator: string
  /** The outage's times as its review had them. */
  readonly startsAt: Ms
  readonly endsAt: Ms
  /** An `SloBreakdown` as JSON. */
  readonly result: string
  /** When it was read from Prometheus. */
  readonly at: Ms
}
