// A workspace's record as schema 29 has it, with as much of its JSON as the migration reads.

import { sql } from 'kysely'
import type { Db, Ms } from '../schema.ts'
import { table } from '../table.ts'
import type { Details, OldTables, StoredOutage } from './old-tables.ts'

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
