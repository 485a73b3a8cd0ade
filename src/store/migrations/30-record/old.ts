// A workspace's record as schema 29 has it: the rows of its six tables, and as much of their JSON as the migration reads.

import { sql } from 'kysely'
import type { EntryKind } from '../../record.ts'
import type { Flag, InPlace, Ms, RevisedRow } from '../../schema.ts'
import { type Db, table } from '../../table.ts'

/** A stretch of an incident with one share. */
export interface OldPhase {
  readonly startsAt: Ms
  /** Null while it is running. */
  readonly endsAt: Ms | null
  /** 0 if only its day and length are known: then `startsAt` is any time of that day, and it overlaps nothing. */
  readonly clocked: Flag
  /** The part of users or requests that it hit, such as '3/10'. */
  readonly share: string
  /** What the share was said to be of; empty if nobody said. */
  readonly shareOf?: '' | 'requests' | 'users' | undefined
}

type Details = { readonly [Name in 'severity' | 'lead' | 'failed']?: string | null | undefined }

/** An incident that spent some of an SLO's budget. If it has several phases, it has their first start, last end and worst share. */
export interface IncidentRow extends InPlace, RevisedRow, OldPhase, Details {
  /** The channel whose lines on it are shared with the SLO's channel as they're written. */
  readonly linesFrom?: string | null | undefined
  /** Its number in the lists of the channel. */
  readonly number: number
  /** The id of its SLO. */
  readonly slo: string
  /** JSON of its phases, if there are several. */
  readonly phases?: string | null | undefined
  /** The same for all incidents of one outage that hit several services: the key of the review that logged them. */
  readonly outage?: string | null | undefined
  /** When its channel was asked whether it's still running. */
  readonly askedAt?: Ms | null | undefined
  /** 1 for planned work, and 2 if it's excluded for another reason. Neither spends anything. */
  readonly planned: Flag | 2
  readonly note: string
  readonly loggedBy: string
  readonly changedAt: Ms
}

/** An incident that only its review knows. Logging moves it to `incidents`, so no list, export or budget has to leave it out. */
export interface UnloggedRow extends InPlace, RevisedRow {
  readonly review: string
  /** -1, -2 and so on, in the order in which the review was told of them. */
  readonly number: number
  /** What it hit and, if that has no saved SLO, its target in percent. Null while the review has only one service. */
  readonly service: string | null
  readonly target: string | null
  /** The id of that service's SLO. */
  readonly sloId?: string | null | undefined
  /** JSON of its phases as they were told, since its day or its zone may still be unknown. */
  readonly outages: string
  /** When its review was last added to. */
  readonly at: Ms
  /** Null for a row from before 1.10. */
  readonly changedAt?: Ms | null | undefined
}

/**
 * These are outages, and get a number:
 * - `review`: a review has its figures and lines. A `sum` only has a length, and is hidden unless it was reported or has a line.
 * - `report`: somebody has told of it, and Nines has asked back.
 * - `guess`: the built-in reader has found it in a thread.
 * - `counted`: time that an excluded outage has gained since.
 *
 * These amend an outage, and the worst case covers both versions:
 * - `correction`: a change that waits for a yes.
 * - `doubt`: a review's unresolved questions.
 * - `talk`: later messages that put it in doubt, such as a relapse.
 * - `update`: a language model's other figures for an outage that people have set. The likely figure counts them.
 * - `held-cost`: what it cost before it was lowered by values that no member has typed.
 * - `larger-share`: a share in the talk that whoever logged it may have missed.
 *
 * `unread` is whatever may be in talk that couldn't be read.
 */
type OutageKind =
  | 'review'
  | 'sum'
  | 'report'
  | 'guess'
  | 'counted'
  | 'correction'
  | 'doubt'
  | 'talk'
  | 'update'
  | 'held-cost'
  | 'larger-share'
  | 'unread'

/** The `countsIn` of a row that is on the SLOs of several channels, or may be on any of them. */
export const SEVERAL = '*'

/** An unconfirmed outage, or an amendment to an outage, as its writer gives it. The outages of one review share these values. */
interface OutageRow extends InPlace {
  /** The row's key, which buttons hold. For a `review` or a `sum`, it's the key of that review. */
  readonly review: string
  readonly kind: OutageKind
  /** The key of the review that it amends or belongs to. */
  readonly ofReview?: string | null | undefined
  /** Who may see it, and whose verdicts count it. */
  readonly audience: 'channel' | 'direct' | 'thread'
  /** Another channel that counts it too, because the SLO is there. With `SEVERAL`, each SLO that it names counts it. */
  readonly countsIn?: string | null | undefined
  /** 1 if it never expires. It's null for a row from before 1.9, which keeps the date that people were given. */
  readonly isLasting: Flag | null
  /** When to ask its thread about it. It's 0 once that's done, and null if there's nothing to ask yet. */
  readonly remindAt?: Ms | null | undefined
  /** The conversation that last worked on it. */
  readonly thread: string
  /** JSON of a `Listing`: its service, zone and day, and its figures unless a review has those. */
  readonly subject: string
  /** Who gave its figures. Only those of full members count in full. It's unknown for a calculation's. */
  readonly toldBy: 'members' | 'guests' | 'both' | 'unknown' | 'overheard'
  /** 0 if it's excluded. The outages of a review may differ in this. */
  readonly isCounted: Flag
  readonly listedAt: Ms
  readonly changedAt: Ms
}

/** The same with its number and state. */
interface StoredOutage extends OutageRow {
  /** The number of its review's row in `unloggedIncidents`, which has its figures with their history. 0 if it never had one. */
  readonly part: number
  readonly state: 'open' | 'logged' | 'dropped'
  /** The 3 of "U3", and the channel that has given it out. */
  readonly number: number | null
  readonly numberedIn: string | null
  /** Another key that buttons of an earlier release have for it. */
  readonly alias: string | null
}

/** A number that a channel has given out. It outlasts its outage's row, so it's never used again. */
interface OutageNumberRow extends InPlace {
  readonly number: number
  /** What it was logged as. */
  readonly incidentPlace: string | null
  readonly incident: number | null
}

/** What somebody did to an outage, an SLO, a policy or a watch. Its place is the channel that owns the budget. */
export interface DecisionRow extends InPlace {
  /** Counts the channel's decisions. */
  readonly id: number
  readonly at: Ms
  /** Empty if it's from before 1.12, or that person has had their data deleted. */
  readonly person: string
  readonly act: Act
  /** The id of its SLO, the number of its unconfirmed outage, and that of its logged incident. */
  readonly slo: string | null
  readonly outage: number | null
  readonly incident: number | null
  readonly reason: string
  /** JSON of figures, such as those before and after. It has none of anybody's words. */
  readonly details: string
  /** What it's in force for, which is unique in its channel. Null once it has ended, or if it's only a change. */
  readonly governs: string | null
}

/** `settle` ends an amendment, and `go-ahead` keeps an unknown size or unread talk from holding deploys. */
type Act =
  | 'report'
  | 'log'
  | 'edit'
  | 'remove'
  | 'restore'
  | 'exclude'
  | 'include'
  | 'settle'
  | 'import'
  | 'unimport'
  | 'go-ahead'
  | 'hold'
  | 'override'
  | 'end-override'
  | 'set'
  | 'rename'
  | 'forget'
  | 'policy'
  | 'watch'
  | 'unwatch'
  | 'share'
  | 'unshare'

/** One line of an incident review. */
export interface ReviewLine extends InPlace, RevisedRow {
  readonly id: number
  /** The private thread that wrote it, which is the only place that may read it. */
  readonly privateTo?: string | null | undefined
  /** The channel of its SLO, once somebody has chosen to show it there too. */
  readonly sharedWith?: string | null | undefined
  /** Holds a thread's lines together until their incident is logged. */
  readonly review: string
  readonly incidentPlace: string | null
  readonly incident: number | null
  readonly kind: EntryKind
  /** Counts the review's lines of this kind. It stays the same if others are dropped. */
  readonly number: number
  readonly text: string
  /** A timeline's line has a time, the zone it was written in, and maybe a role. Another has a time if it was told during the incident. */
  readonly happenedAt: Ms | null
  readonly zone: string | null
  readonly role: 'start' | 'detected' | 'responded' | 'cause' | 'end' | null
  readonly done: Flag
  /** Of an action: a mention, or a name as it was typed. */
  readonly owner?: string | null | undefined
  /** Of an action: its day, 'YYYY-MM-DD'. */
  readonly due?: string | null | undefined
  /** Of an action: the key or the address of its ticket. */
  readonly ticket?: string | null | undefined
  /** The due day that its owner was last reminded of. */
  readonly remindedOf?: string | null | undefined
  /** Since when it has kept its unlogged review from expiring. */
  readonly keptSince?: Ms | null | undefined
  /** Of a line that was taken from a message: a mention of who wrote that, or their name, and its address. */
  readonly author?: string | null | undefined
  readonly link?: string | null | undefined
  /** A language model chose its words. */
  readonly isWorded?: 1 | null | undefined
  /** JSON of what a language model's reading has done to it, and by which messages. */
  readonly reading?: string | null | undefined
  readonly setBy: string
  /** When its review was last added to. Null once it has an incident, because then it doesn't expire. */
  readonly at: Ms | null
  /** When it loses its earlier versions, and its text if it's dropped. */
  readonly tidyAt?: Ms | null | undefined
}

type OldTables = {
  readonly incidents: IncidentRow
  readonly unloggedIncidents: UnloggedRow
  readonly reviewLines: ReviewLine
  readonly outages: StoredOutage
  readonly outageNumbers: OutageNumberRow
  readonly decisions: DecisionRow
}

/** A phase as a reading left it. */
export interface OldRange {
  readonly day?: string
  readonly earliest?: Ms
  readonly from?: Ms
  readonly lastSign?: Ms
  readonly to?: Ms | null
  readonly settlesAt?: Ms
  readonly shortest?: number
  readonly seconds?: number
  readonly began?: readonly [earliest: Ms, latest: Ms]
  readonly percent?: number
  readonly shares?: readonly [low: number, high: number]
  readonly isEstimate?: true
  readonly guessed?: readonly string[]
}

/** A phase as people told it. The first of an outage has the details. */
export interface OldTold extends Details {
  readonly seconds: number
  readonly from?: Ms
  readonly day?: string
  readonly percent?: number
  readonly of?: 'users' | 'requests'
  readonly running?: true
  readonly planned?: true
  readonly continues?: true
  readonly openShare?: object
  readonly read?: { readonly rough: readonly string[]; readonly mayRepeat?: object }
  readonly ranges?: { readonly of: string; readonly phases: readonly OldRange[] }
}

export interface OldSubject {
  readonly slo?: string
  readonly sloId?: string
  readonly service?: string
  readonly target?: number
  readonly window?: string
  readonly review?: string
  readonly incidents?: readonly number[]
  readonly isApart?: boolean
  readonly round?: number
  readonly zone?: string
  readonly firstZone?: string
  readonly told?: readonly OldTold[]
}

export interface OldSpan {
  readonly from: Ms
  readonly to: Ms
}

export interface OldListing {
  readonly subject: OldSubject
  readonly zone: string
  readonly about?: Ms
  readonly seenAt?: Ms
  readonly link?: string
  readonly origin?: { readonly thread: string }
  readonly namesake?: string
  readonly stranger?: string
  readonly percent?: number
  readonly reported?: readonly OldTold[]
  readonly ranges?: readonly OldRange[]
  readonly joined?: { readonly replaced?: readonly OldTold[] }
  readonly parts?: readonly Partial<OldListing>[]
  readonly open?: 'correction' | 'part'
  readonly replaces?: readonly Ms[]
  readonly corrects?: OldSpan
  readonly during?: OldSpan
  readonly besides?: readonly Ms[]
  readonly unread?: object
  readonly watched?: readonly string[]
  readonly hasLostSlo?: true
  readonly of?: string
  readonly gainedBy?: string
  readonly isPartial?: true
  readonly isReported?: true
  readonly isWithdrawn?: boolean
  readonly hasOnlyFollowUps?: true
}

/** An instant, or a time on the clock in minutes since midnight. */
export interface OldMoment {
  readonly at?: Ms
  readonly minutes?: number
  readonly mayBePm?: boolean
  readonly zone?: string
  readonly day?: string
}

/** What people had said of one service's outage so far. */
export interface OldFacts extends Details {
  /** Empty for the review's first one. */
  readonly service: string
  readonly toldAt: Ms
  readonly zone: string
  readonly day?: string
  readonly part?: string
  readonly start?: OldMoment
  readonly end?: OldMoment
  readonly seconds?: number
  readonly isRunning?: boolean
  readonly share?: Pick<OldTold, 'percent' | 'of'>
}

export type OldOutage = StoredOutage & { readonly listing: OldListing; readonly facts?: OldFacts }

/** The `shared` of an SLO that other channels may log on. */
export const OPEN = 2

export const DAY_MS = 86_400_000
/** How long schema 29 kept what wasn't lasting. */
export const KEPT_MS = 30 * DAY_MS

export async function loadOld(db: Db, workspace: string) {
  const filter = { workspace }
  const old = db.$extendTables<OldTables>()
  const isHere = sql<boolean>`workspace = ${workspace}`
  const outages = await old
    .selectFrom('outages')
    .selectAll()
    .where(isHere)
    .orderBy('listedAt')
    .orderBy('part', 'desc')
    .execute()
  const decisions = await old.selectFrom('decisions').selectAll().where(isHere).orderBy('at').orderBy('id').execute()
  const threads = await table(db, 'threads').select(filter).orderBy('at', 'desc').orderBy('thread').execute()
  const everUnlogged = await old.selectFrom('unloggedIncidents').selectAll().where(isHere).execute()
  return {
    workspace,
    /** It's no earlier than this now. The same store is converted alike on any day, since no clock is asked. */
    lastUsedAt: Math.max(threads[0]?.at ?? 0, decisions.at(-1)?.at ?? 0),
    outages: outages.map(
      (row): OldOutage => ({ ...row, listing: { subject: {}, zone: 'UTC', ...JSON.parse(row.subject) } }),
    ),
    slos: await table(db, 'slos').select(filter).execute(),
    incidents: await old.selectFrom('incidents').selectAll().where(isHere).orderBy('number').execute(),
    threads,
    everUnlogged,
    unlogged: everUnlogged.filter(({ removed }) => !removed),
    numbers: await old.selectFrom('outageNumbers').selectAll().where(isHere).execute(),
    lines: await old.selectFrom('reviewLines').selectAll().where(isHere).orderBy('id').execute(),
    decisions,
    inForce: decisions.filter(({ governs }) => governs !== null),
  }
}

export type Old = Awaited<ReturnType<typeof loadOld>>

/** A review's key is only unique in its channel. */
export const reviewName = (place: string, key: string): string => `${place} ${key}`

export const loggedName = (place: string, number: number): string => `${place}#${number}`
