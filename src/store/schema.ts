// The database schema as types. It is the same in SQLite and PostgreSQL: times are milliseconds since the epoch, ids are text, booleans
// are 1 and 0. Every row belongs to a workspace, which comes first in its primary key.

import { type CreateTableBuilder, type Kysely, type RawBuilder, sql } from 'kysely'

export type Engine = 'sqlite' | 'postgres'

/** Milliseconds since the epoch. */
export type Ms = number
export type Flag = 0 | 1

interface InWorkspace {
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

interface PersonRow extends InWorkspace {
  readonly person: string
  readonly zone: string | null
  /** 1 for a person who has left the scoreboards. */
  readonly hidden: Flag
}

interface ClaimRow extends InWorkspace {
  readonly key: string
  readonly at: Ms
}

interface CallRow extends InWorkspace {
  readonly hash: string
  readonly text: string
  /** When it was last saved or looked up, to the day. */
  readonly at: Ms
}

/** What a thread remembers between messages. */
interface ThreadRow extends InPlace {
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

/** The daily question of a place; a place has at most one. */
export interface ScheduleRow extends InPlace {
  /** The person who set it; empty once that person had their data deleted. */
  readonly setBy: string
  /** Local time in `zone`, 'HH:MM'. */
  readonly time: string
  readonly zone: string
  /** Such as 'mon,tue,wed'. */
  readonly days: string
  /** Topic ids separated by commas; empty means all. */
  readonly topics: string
  readonly level: 'easier' | 'mixed' | 'harder'
  /** The local time at which a question closes on its own day. Without one, it's open until the next. */
  readonly revealTime?: string | null | undefined
  /** Why it is or will be paused; null if there's no pause. */
  readonly pausedReason: string | null
  /** When a planned pause begins; null if it began at once. */
  readonly pausedFrom: Ms | null
  readonly pausedUntil: Ms | null
  /** How many posts in a row have failed. */
  readonly failures: number
  /** When the next post is due; null means never, until somebody changes the schedule. Nothing else makes a schedule due. */
  readonly nextAt: Ms | null
  readonly createdAt: Ms
  readonly updatedAt: Ms
}

/**
 * due: waits for a retry at `retryAt`. claimed: a replica is sending it; `sendingAt` says whether the request may have left.
 * posted, revealed: the message is there. skipped: it was never posted. unknown: it may have been. `reason` says why it was not posted
 * or not revealed.
 */
export type PostState = 'due' | 'claimed' | 'posted' | 'skipped' | 'unknown' | 'revealed'

export interface Post extends InPlace {
  /** 22 letters, digits, "-" and "_" made of workspace, place and key: short enough for a button or a nonce. */
  readonly id: string
  /** The local date 'YYYY-MM-DD' of a daily post, or any name of a reveal or of a post that was asked for. Unique in a place. */
  readonly key: string
  readonly state: PostState
  readonly reason: string | null
  readonly question: string | null
  readonly seed: string | null
  /** When it should be posted. */
  readonly dueAt: Ms
  /** The replica that is sending or editing it. */
  readonly claimedBy: string | null
  readonly claimedAt: Ms | null
  /** Set just before the request to the platform: a claim without it can be taken over without posting twice. */
  readonly sendingAt: Ms | null
  readonly retryAt: Ms | null
  readonly postedAt: Ms | null
  /** The adapter's reference to the message. */
  readonly ref: string | null
  readonly revealAt: Ms | null
  readonly revealedAt: Ms | null
  /** How many answers the message shows. */
  readonly shown: number
  /** From when the message may be edited; null if it shows all answers. */
  readonly editAt: Ms | null
}

/** The first answer of a person to a post. Ids only: names are the platform's to show. */
export interface AnswerRow extends InPlace {
  readonly post: string
  readonly person: string
  readonly option: number
  readonly correct: Flag
  readonly at: Ms
}

export interface CardRow extends InWorkspace {
  readonly kind: 'place' | 'person'
  readonly owner: string
  readonly key: string
  readonly due: Ms
  /** JSON of the card. */
  readonly state: string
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

interface LeaseRow extends InWorkspace {
  readonly name: string
  readonly holder: string
  /** By the clock of the database. */
  readonly deadline: Ms
}

/** A workspace that has removed the app, and whose data is kept for some days in case it adds it again. */
interface RemovalRow extends InWorkspace {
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

/** The watch of a channel. Its `place` may also be a pattern for such channels, such as "inc-*". */
export interface WatchRow extends InPlace {
  readonly name: string
  /** The pattern that has found it. */
  readonly pattern: string | null
  /**
   * - `found`: it fitted when its pattern was ordered, and is taken if it turns out to be in use
   * - `new`: its notice hasn't been posted yet
   * - `idle`: it has ended or was silent, and a pattern takes it if the bot is added there
   * - `off`: a pattern mustn't take it
   * - `barred`: a member there has said off, so it can only be turned on from inside
   */
  readonly state: 'found' | 'new' | 'on' | 'idle' | 'off' | 'barred'
  /** It's a pattern or a public incident channel, whose unread messages hold all open SLOs. That outlasts the channel's own row. */
  readonly isForAll: Flag
  readonly setBy: string
  /** The channel that hears of it if the watch fails or ends. It's empty if the order came from a direct chat. */
  readonly orderedIn: string
  /** When a member ordered it, or its pattern. */
  readonly orderedAt: Ms
  readonly zone: string
  /** Nothing older is read at its top level. */
  readonly since: Ms
  /** When it was last searched for messages whose events were lost. */
  readonly sweptAt: Ms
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

/** A time in which the watch of a channel or a pattern was stopped. What people wrote in it is never read. */
export interface WatchStopRow extends InPlace {
  readonly startsAt: Ms
  /** Null until it's watched again. */
  readonly endsAt: Ms | null
}

/** Why a watch ends without anybody turning it off. */
export type EndReason = 'gone' | 'archived' | 'shared' | 'private' | 'renamed' | 'no-slo' | 'quiet'

/** Watched messages that will never be read, from the first to the last. */
export interface MissedMessagesRow extends InPlace, Pick<WatchRow, 'isForAll'> {
  readonly startsAt: Ms
  readonly endsAt: Ms
  readonly reason: EndReason | 'skipped' | 'stopped'
}

export type PastObstacle = EndReason | 'stopped' | 'untold' | 'platform'

/** The last reading of a channel's past. Those of one order have the same `orderedIn` and `orderedAt`, and share a message. */
export interface PastReadingRow extends InPlace {
  readonly name: string
  /** `removed` if a member has had its findings deleted. */
  readonly state: 'running' | 'done' | 'stopped' | 'removed'
  /** Why it was given up, unless a member has stopped the whole order. */
  readonly obstacle: PastObstacle | null
  /** Its notice has been posted. */
  readonly isTold: Flag
  readonly setBy: string
  readonly orderedIn: string
  readonly orderedAt: Ms
  readonly zone: string
  /** The ids of the SLOs whose outages it looks for, between spaces. */
  readonly slos: string
  readonly askedFrom: Ms
  /** Later than `askedFrom` if there were too many messages. */
  readonly startsAt: Ms
  /** The platform no longer showed all messages from before then. 0 if it did. */
  readonly hiddenUntil: Ms
  /** What was written from then on is left to its watch. */
  readonly until: Ms
  /** The time of the last message that it has read. */
  readonly readUntil: Ms
  /** The earliest start of the channel's finished readings. */
  readonly recordFrom: Ms | null
  readonly messages: number
  /** How many messages the model kept failing on. */
  readonly skipped: number
  /** It has left out a time in which watching was stopped. */
  readonly hasStops: Flag
  /** The platform's reference of its order's message. */
  readonly ref: string | null
  /** It's running, or that message is out of date. */
  readonly isDue: Flag
}

/** How far a thread of a watched channel is read. Its times are those of messages, unless they say when something was noted. */
export interface CursorRow extends InPlace {
  /** Empty for the top level. */
  readonly thread: string
  readonly readUntil: Ms
  /** When the first unread message was noted. Null if all is read. */
  readonly unreadSince: Ms | null
  /** When the last message or edit was noted. Version 1.10 didn't store that. */
  readonly notedAt: Ms | null
  /** When the first message was noted that came after the last fetch began. */
  readonly unfetchedSince: Ms | null
  readonly unreadFrom: Ms | null
  /** The oldest message that has been edited since the last reading. */
  readonly editedFrom: Ms | null
  readonly lastAt: Ms
  /** JSON of the outage that the thread has last told of. */
  readonly about: string | null
  /** Counts the events, so that a reading can tell whether it has missed one. */
  readonly revision: number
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

export interface Tables {
  readonly ninesSchema: { readonly version: number }
  readonly people: PersonRow
  readonly claims: ClaimRow
  readonly calls: CallRow
  readonly threads: ThreadRow
  readonly messages: KeptMessage
  readonly schedules: ScheduleRow
  readonly posts: Post
  readonly answers: AnswerRow
  readonly cards: CardRow
  readonly reports: ReportRow
  readonly slos: SloRow
  readonly reviewCards: ReviewCard
  readonly uncheckedThreads: UncheckedThread
  /** The channels and private threads that have turned off the reminders of their actions. */
  readonly muted: InPlace
  readonly policies: PolicyRow
  readonly weeklyPosts: WeeklyRow
  readonly terms: TermRow
  readonly installations: Installation
  readonly leases: LeaseRow
  readonly removals: RemovalRow
  /** The workspace that a channel of several workspaces is stored under. */
  readonly homes: InPlace
  readonly uploads: UploadRow
  readonly documents: DocumentRow
  readonly tokens: TokenRow
  readonly alerts: AlertRow
  readonly trackers: TrackerRow
  readonly watches: WatchRow
  readonly places: PlaceRow
  readonly sharing: SharingRow
  readonly watchCursors: CursorRow
  readonly watchStops: WatchStopRow
  readonly missedTalk: MissedMessagesRow
  readonly pastReadings: PastReadingRow
  readonly breakdowns: BreakdownRow
  /** Who has deleted their data in a workspace that watches, so that no reading brings their id back. */
  readonly forgottenPeople: InWorkspace & { readonly hash: string; readonly at: Ms }
}

export type Db = Kysely<Tables>

/** SQL for the clock of the database, in milliseconds since the epoch: one clock for all replicas. */
export const CLOCK: Readonly<Record<Engine, RawBuilder<Ms>>> = {
  sqlite: sql<Ms>`cast(unixepoch('subsec') * 1000 as integer)`,
  postgres: sql<Ms>`cast(extract(epoch from clock_timestamp()) * 1000 as bigint)`,
}

/** Whether a row's workspace still has the app. Nothing is posted to the others. */
export const HAS_THE_APP = sql<boolean>`workspace not in (select workspace from removals)`

/** What a step of the migrations needs to know of its engine. */
export interface Types {
  /** Eight bytes: SQLite's strict tables know them as integer. */
  readonly ms: RawBuilder<unknown>
  /** Now, by the clock of the database. */
  readonly now: RawBuilder<Ms>
  /** Ends a table. SQLite holds columns to their type, and the row inside the primary key where that is asked for. */
  end<T extends string, C extends string>(table: CreateTableBuilder<T, C>, inKey?: 'in-key'): Promise<void>
}
