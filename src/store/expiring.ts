// Rows that expire: claims, which let only one replica do a job, and the calls behind buttons that are too long for the button.
//
// A call holds what somebody typed, so it is deleted once nobody has used it for a while.

import { sql } from 'kysely'
import { prepared } from './prepared.ts'
import type { Db, Ms } from './schema.ts'
import { table } from './table.ts'

export const DAY_MS = 86_400_000
/** A claim on a delivery is kept for a day, longer than any platform repeats one. */
export const CLAIM_RETENTION_MS = DAY_MS
/** A call is kept for ninety days after it was last saved or looked up. */
export const CALL_RETENTION_MS = 90 * DAY_MS
/** The time of a call is updated at most once a day, so that pressing a button is only a read. */
const TOUCH_EVERY_MS = DAY_MS

export function storedClaims(db: Db) {
  const insert = prepared(db, (workspace: string, key: string, at: Ms) =>
    db
      .insertInto('claims')
      .values({ workspace, key, at })
      .onConflict((it) => it.doNothing())
      .returning('key'),
  )
  return {
    /** True for whoever asks first with this key, for as long as the claim is kept. */
    claim: async (workspace: string, key: string, at: Ms): Promise<boolean> =>
      (await insert(workspace, key, at)).length > 0,
    has: async (workspace: string, key: string): Promise<boolean> =>
      (await table(db, 'claims').find({ workspace, key })) !== undefined,
    /** False if there was no such claim. */
    release: (workspace: string, key: string): Promise<boolean> => table(db, 'claims').remove({ workspace, key }),
    /** How many claims have a key that starts like this. The start may not hold % or _. */
    async count(workspace: string, start: string): Promise<number> {
      const found = table(db, 'claims').select({ workspace }).where('key', 'like', `${start}%`).clearSelect()
      return (await found.select(db.fn.countAll<number>().as('claims')).executeTakeFirstOrThrow()).claims
    },
    /** The keys that start like this, of the claims that are dated after `since`. */
    async keys(workspace: string, start: string, since: Ms = 0): Promise<string[]> {
      const found = table(db, 'claims').select({ workspace }).where('key', 'like', `${start}%`).where('at', '>', since)
      return (await found.execute()).map(({ key }) => key)
    },
  }
}

export function storedCalls(db: Db) {
  const calls = table(db, 'calls', 'hash')
  const put = prepared(db, (workspace: string, hash: string, text: string, at: Ms, touchedBefore: Ms) =>
    calls.putting({ workspace, hash, text, at }, { at }, sql`calls.at < ${touchedBefore}`),
  )
  /** Saving the same hash again restarts its retention. */
  async function keep(workspace: string, hash: string, text: string, at: Ms): Promise<void> {
    await put(workspace, hash, text, at, at - TOUCH_EVERY_MS)
  }
  return {
    keep,
    /** Undefined if there is none, or it has expired. Finding a call restarts its retention. */
    async find(workspace: string, hash: string, at: Ms): Promise<string | undefined> {
      const row = await calls.find({ workspace, hash })
      if (row === undefined || row.at < at - CALL_RETENTION_MS) return undefined
      // The button works even if the time can't be updated.
      if (row.at < at - TOUCH_EVERY_MS) await keep(workspace, hash, row.text, at).catch(() => {})
      return row.text
    },
  }
}

/** The tables whose rows expire by their column `at`, each with the rest of its primary key behind the workspace. */
const KEYS = {
  calls: ['hash'],
  claims: ['key'],
  threads: ['place', 'thread'],
  messages: ['room', 'id'],
  reviewCards: ['place', 'id'],
  uploads: ['place', 'id'],
  tokens: ['hash'],
  alerts: ['id'],
}
export type ExpiringTable = keyof typeof KEYS

/** Deletes up to `limit` rows from before `before`, in all workspaces, so that nobody waits long. Resolves to how many it deleted. */
export async function deleteOldest(db: Db, name: ExpiringTable, before: Ms, limit: number): Promise<number> {
  const columns = sql.join(['workspace', ...KEYS[name]].map((column) => sql.ref(column)))
  const { numAffectedRows = 0n } = await sql`
    delete from ${sql.table(name)} where (${columns}) in (
      select ${columns} from ${sql.table(name)} where at < ${before} order by at limit ${limit}
    )`.execute(db)
  return Number(numAffectedRows)
}

/** A step of `createExpiry` that reads whole tables, and so only runs at the start and then once a day. Its retention is 0. */
export function onceADay(work: () => Promise<void>): (now: Ms) => Promise<number> {
  let doneAt = 0
  return async (now) => {
    if (Math.abs(now - doneAt) < DAY_MS) return 0
    await work()
    doneAt = now
    return 0
  }
}

export type ExpiryStep = readonly [retentionMs: Ms, deleteBefore: (before: Ms, limit: number) => Promise<number>]

const EXPIRY_EVERY_MS = 600_000
const BATCH = 500

/**
 * Deletes what has expired. Call it often: it only looks every ten minutes, deletes one batch, and goes on at the next call if there
 * was more than a batch.
 */
export function createExpiry(steps: readonly ExpiryStep[]): (now: Ms) => Promise<void> {
  let doneAt = 0
  return async (now) => {
    // The clock may have been set back since.
    if (Math.abs(now - doneAt) < EXPIRY_EVERY_MS) return
    let isDone = true
    for (const [retentionMs, deleteBefore] of steps)
      if ((await deleteBefore(now - retentionMs, BATCH)) >= BATCH) isDone = false
    if (isDone) doneAt = now
  }
}

export const UPLOAD_RETENTION_MS = DAY_MS
/** A day longer than an alert can change its outage. */
export const ALERT_RETENTION_MS = 31 * DAY_MS
